/*
 * Erasing names from a log that cannot be changed. The author records the event again, with an
 * alias in the place of each name: the copy. When a hub has confirmed that nothing else differs
 * (Gap of event.proto), each node empties the first entry. Its hash stays, so that all proofs hold.
 */
#ifndef TRAC_REDACTION_ERASES_H
#define TRAC_REDACTION_ERASES_H

#include "proto/event/event.h"

/* Stands for a name: "x-" and 12 consonants, which are no name in any language. */
#define ALIAS_SIZE 14
struct alias {
	char text[ALIAS_SIZE + 1];
};
void alias_write(const uint8_t from[6], struct alias *out);
bool alias_is(const char *text);
/* Makes it the number of a need, which has digits: "n-" and 12 of them. */
void alias_as_need(struct alias *a);
/* Reads either of the two, also as identifiers are compared: "XGQMRHMPGNRNF". */
bool alias_read(const char *text, struct alias *out);

/*
 * Whether the copy says what the event said: all is equal but salts, and texts that can hold names,
 * which are the same or an alias. Its author asks this before it records the copy, a hub before it
 * confirms it, and each node before it empties the entry.
 *
 * A copy may also lack what the event says of a household (recipient.h), all of it.
 */
bool erases_only_texts(const Trac__Event *old, const Trac__Event *copy);

/* To whom a device or waste went; "": the event does not say it. */
const char *event_recipient(const Trac__Event *e);

/* Tells of each identifier that the copy says otherwise: of the device, its disks and parts.
 * erases_only_texts() has to be true of both. */
typedef void renamed_visit(void *ctx, const Trac__Identifier *was, const Trac__Identifier *is);
void erases_idents(const Trac__Event *old, const Trac__Event *copy, renamed_visit *tell, void *ctx);

/* Whether an entry may be a copy. Unpacking it would take ten times as long. */
bool copy_is_like(struct span entry);

/*
 * Puts an alias in the place of each text that has this name in it, however it is written. alias()
 * makes it, and keeps it as long as e is used; NULL: the text stays. Returns the number of texts
 * that go. Afterwards e is the copy of entry index, without its salt.
 */
typedef const char *alias_for(void *ctx, const char *text);
unsigned erases_name(Trac__Event *e, uint64_t index, const char *name, alias_for *alias, void *ctx);
/* The same, but offers alias() every text that may contain a name. */
unsigned erases_texts(Trac__Event *e, uint64_t index, alias_for *alias, void *ctx);

#endif
