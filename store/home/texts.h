/*
 * What people typed and no event says: logs are public, so a code stands there for it. The texts
 * are in the home, in bench/texts, a line for each, behind what they are found by:
 *
 *	x-gqmrhmpgnrnf	don Dupont
 *	0198f6a2c4007a10b1c2d3e4f5061728	received.0.model.0=ThinkPad T480 Fatoumata
 *
 * The first is a code. The second is the id of an event, which says less than was typed. tracd
 * alone writes the file; trac reads it to show what was typed. Texts leave the workshop in backups
 * only.
 */
#ifndef TRAC_HOME_TEXTS_H
#define TRAC_HOME_TEXTS_H

#include <stdbool.h>
#include <sys/types.h>

#include "proto/event/event.h"
#include "proto/wire/hashtable.h"

#define TEXTS_FILE "texts"
/* A text that begins so is another code, under which the text of this one stands. */
#define TEXTS_REDIRECT '='
/* Some 150,000 texts: more than the largest workshop types in ten years, read in a moment. */
#define TEXTS_BYTES_MAX (8 * 1024 * 1024)

struct texts {
	char *path;                    /* owned */
	unsigned count, room, saved;   /* the first `saved` ones are in the file */
	struct text_row { char *key, *text; } *at;   /* owned; one block each */
	size_t bytes, size;            /* in memory; of the whole lines of the file */
	ino_t inode;                   /* of the file; 0: there was none */
	struct hashtable by_key;
};

/* Reads the texts of that home; there may be none. texts_close() is due also after a failure. */
int texts_open(struct texts *t, const char *home, struct fault *f);
void texts_close(struct texts *t);

/* The newest text of that key, or the next older one behind `newer`; NULL: there is none. It stays
 * where it is until it is taken out. */
const struct text_row *texts_find(const struct texts *t, const char *key,
				  const struct text_row *newer);

/* Puts what was typed into a message, in the place of its codes; of an event also what it does not
 * say. Returns the number of texts, which live as long as t. */
unsigned texts_return(const struct texts *t, const ProtobufCMessage *m);
unsigned texts_return_event(const struct texts *t, Trac__Event *e);

/* Adds a text, unless it is there; of a code it becomes the newest. texts_save() writes it.
 * NULL: refused. */
const struct text_row *texts_add(struct texts *t, const char *key, const char *text,
				 struct fault *f);
/* Writes what was added, durably. */
int texts_save(struct texts *t, struct fault *f);
/* Reads the file anew if somebody has replaced it, as trac erase does. */
int texts_follow(struct texts *t, const char *home, struct fault *f);
#endif
