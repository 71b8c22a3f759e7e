/*
 * Is it known already? The one place that answers for lists, files, review, typing and names. It
 * asks tracd, and walks over the events of devices:
 *
 *	a device    by its identifier, or by one that only looks like it
 *	an event    by its id, or by its reference
 *	a text      whether it stands in any event as an identifier
 *
 * Other questions have other answers: whether the same file or row was imported is told by the id
 * that it makes (cli/actions/made_id.h), and who a person is by the address book
 * (cli/home/people.h).
 */
#ifndef TRAC_DEVICE_KNOWN_H
#define TRAC_DEVICE_KNOWN_H

#include "cli/device/query.h"
#include "cli/output/fields.h"

/* --- devices --- */

/* Opens what tracd knows under a value; view_clear() is due in any case. A node that has not been
 * admitted yet can prove nothing, and records all the same: the view is then empty. */
int known_look(const struct client *c, const char *value, struct view *v, struct fault *f);
/* The one device that has the identifier; NULL: none or several have it. */
const struct life *life_meant(const struct lives *all, const char *value);
/* The same, after asking for it; query_clear() is due in any case. */
const struct life *known_device(struct client *c, const char *value, struct query *k);
/* Whether the value names one device, and not a part of one. */
bool value_names_device(struct client *c, const char *value);
/* An O for a zero makes another serial. Writes the identifier of a known device that looks the
 * same; "": none, or the typed one is known itself. */
void device_alike(struct client *c, const char *typed, char out[TEXT_MAX + 1]);
/* The same for many, as ident_query() writes them: something may be known by them, or by what looks
 * the same, also what is no device. */
#define ALIKE_ASKED_MAX 200
struct alike_asked {
	char value[TEXT_MAX + 1];
	bool is_known, has_others;
};
int devices_alike(struct client *c, struct alike_asked *of, unsigned count, struct fault *f);
/* Whether the device has an identifier of that kind, and none that is this one. */
bool life_has_other(const struct life *l, Trac__IdentifierKind kind, const char *value);

/* The next three take the identifiers of a device from the fields of an event. `name` is the one to
 * use if there is no serial number, or no known IMEI. */
int known_look_fields(const struct client *c, const struct fields *device, const char *name,
		      struct view *v, struct fault *f);
/* Returns the device, or NULL. Two makers, or two phones, may have the same serial number. */
const struct life *life_of_fields(const struct lives *all, const struct fields *device,
				  const char *name);
/* True if the device and the fields both have IMEIs, and none in common. */
bool life_is_other_phone(const struct life *l, const struct fields *device);
/* Refuses a phone whose serial number is known only with other IMEIs. */
int known_check_imei(const struct lives *all, const struct fields *device, struct fault *f);
/* Sets that fault, and returns -1. */
int refuse_other_imei(const char *serial, const char *imei, const char *other, struct fault *f);

/* --- events --- */

/* The next event: of each device, then those about none. *life and *line begin at 0; then
 * l->life[*life] has it, if *life is below l->count. NULL: there are no more. */
const struct life_line *lives_next(const struct lives *l, unsigned *life, unsigned *line);
/* The event with that id; NULL: none. */
const struct life_line *known_event(const struct lives *l, const uint8_t id[EVENT_ID_SIZE]);
/* The event with that reference, alpha/12; NULL: none. */
const struct life_line *known_entry(const struct view *v, const char *reference);

/* --- texts --- */

/* Whether an event held here has the text as an identifier, by the word of tracd. */
bool identifier_is_known(struct client *c, const char *text);
/* Applies fields_check_new_serial() to the serial numbers that no event held here contains. */
int known_check_serials(struct client *c, const struct fields *l, struct fault *f);

#endif
