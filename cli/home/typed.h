/*
 * Shows people what was typed at their workshop, where events have a code for it or say less
 * (store/private/texts.h). Others see the codes. Messages are read and proved before.
 */
#ifndef TRAC_HOME_TYPED_H
#define TRAC_HOME_TYPED_H

#include <stdio.h>

#include "proto/event/event.h"
#include "proto/wire/control.pb-c.h"

struct texts;
struct span;

/* While this is set, the process shows codes as if the home had no texts: its output is for
 * programs that must not receive private names. */
void typed_withhold(bool withholds);

/* The texts of that home; NULL: there are none. */
struct texts *typed_open(const char *home);
/* Frees the texts that were read, and reports an error in reading them. t remains open. */
void typed_release(struct texts *t);
void typed_close(struct texts *t);    /* NULL is harmless */

/* How many there are, and says on out which have come since: others do not see them. */
unsigned typed_count(const char *home);
void typed_say_new(const char *home, unsigned before, FILE *out);

/* Both take a message over, and return it, or another one that is as it was typed; NULL: there was
 * no memory for that. t may be NULL. */
Trac__Event *typed_event(struct texts *t, Trac__Event *e);
Trac__Reply *typed_reply(const char *home, Trac__Reply *r);

/* What a lot is called here now, by its code or an earlier name; else lot, which may be NULL. */
const char *typed_lot(const char *home, const char *lot, char room[TEXT_MAX + 1]);
/* Writes the name of a lot for a paper, with its code if it has one. */
#define TYPED_LOT_SIZE (TEXT_MAX + 100)
void typed_say_lot(struct texts *t, const char *lot, char out[TYPED_LOT_SIZE]);

/* --- for others: of the texts of a workshop those that somebody gave himself --- */

bool typed_has_code(struct span entry);
/* Adds what is behind the codes of an entry, of which e was read. -1: no memory. */
int typed_pick(struct texts *from, struct span entry, const Trac__Event *e,
	       struct texts **to);
/* The same for a text, if it has a code. */
int typed_pick_text(struct texts *from, const char *text, struct texts **to);
/* Adds the serial numbers that the user gave, if the events have their shared codes
 * (proto/event/serial_code.h). An event may be NULL. */
int typed_pick_serials(char *const *given, unsigned given_count, Trac__Event *const *event,
		       unsigned event_count, struct texts **to);
/* Writes them, a line for each behind that word, and adds such a line without the word. */
void typed_write(struct texts *t, const char *word, struct buffer *out);
int typed_read(const char *line, struct texts **to);

#endif
