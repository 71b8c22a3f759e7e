/*
 * Which texts of an event leave its workshop. Logs are public and permanent, so a text comes from
 * a list, has the form of a number, or is made of words that products have. Nothing is guessed, and
 * nothing refused: what else somebody typed stays at home, and a code stands for it.
 *
 * Of the name of a product the known words leave, and the whole stays at home as well: codes would
 * make two products of one.
 *
 * An inventory number always gets a code, because donors name computers after their users.
 */
#ifndef TRAC_REDACTION_LEAVES_H
#define TRAC_REDACTION_LEAVES_H

#include "proto/event/event.h"
#include "proto/ident/ident.h"

/* The home of texts, as who records an event has it. */
struct leaving {
	/* Whether a member of the network is called so. */
	bool (*is_member)(void *ctx, const char *name);
	/* Keeps a text of that field. Returns its code, or the text itself if it may leave all the
	 * same; either lives as long as the event. NULL: it cannot be kept. If the text is the
	 * value of an identifier, `id` is its normalised form, and otherwise NULL. */
	const char *(*code)(void *ctx, const char *field, const char *text, const struct ident *id);
	/* Keeps "PLACE=TEXT" for leaves_return(): of that text of the event less leaves, or
	 * nothing. false: it cannot be kept. */
	bool (*keep)(void *ctx, const char *placed);
	void *ctx;
	bool has_no_names;             /* The user has confirmed that no text names a person. */
};

/* Leaves in an event only what may leave. Returns the number of texts that changed; -1: one cannot
 * be kept. */
int leaves_only(Trac__Event *e, const struct leaving *l);

/* Puts such a text back, which is borrowed. */
void leaves_return(Trac__Event *e, const char *placed);

/* Whether a serial number leaves as it is, and not as a code. */
bool leaves_as_serial(const char *text);
/* The same for who did something: "tech-2", "p-482193", and not "jdupont". */
bool leaves_as_role(const char *text);
/* Copies the SIREN, SIRET or RNA that stands in a text: "CCAS Labège 263100174". By a code of each
 * workshop one prescriber would count twice. false: there is none. */
bool leaves_structure(const char *text, char out[TEXT_MAX + 1]);

#endif
