/*
 * What of a lookup may be asked of hubs. Identifiers of devices travel, in their normalised form.
 * Typed text that may be anything else, such as the name of a person, never does. Of a word in
 * capitals, only the codes that it would have as a serial number travel.
 */
#ifndef TRAC_ASK_QUESTION_H
#define TRAC_ASK_QUESTION_H

#include <stdbool.h>

#include "proto/ident/ident.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/limits.h"

struct values {
	unsigned count, room;
	char **value;                      /* owned */
	bool failed;                       /* no memory: some are missing */
};
void values_clear(struct values *v);
/* Adds a copy. */
void values_add(struct values *v, const char *value);

/* Whether typed text may be asked of hubs: it has digits, and no word of more than three letters
 * without one, which could be a name. A code may be sent too, and so may a word in capitals that
 * the text filter accepts as a serial number. */
bool is_identifier_like(const char *typed);
/* Whether hubs may be asked for the devices of this donor: it is a SIREN, SIRET or RNA. */
bool donor_travels(const char *typed);
/* Sets out to an identifier by which hubs find a device. false: this one is weak, junk, or of a
 * part. */
bool ident_travels(const Trac__Identifier *i, struct ident *out);
/*
 * The identifiers for which hubs are asked, each once: those of the request, and the strong ones of
 * the devices in what is held here, as a hub may not know yet that they belong together. Of a lot
 * or donor only the latter. None: nothing may be asked. -1: no memory.
 */
int lookup_values(const Trac__LookupRequest *q, const Trac__Bundle *held, struct values *out);
/* The identifiers of disks and the strong ones of devices in these events, each once. They are for
 * questions to this node itself. */
void event_values(const Trac__Bundle *b, struct values *out);

#endif
