/*
 * Typed texts that events do not contain, because logs are public. A text is found by a key:
 *
 *	x-gqmrhmpgnrnf                     don Dupont
 *	0198f6a2c4007a10b1c2d3e4f5061728   received.0.model.0=ThinkPad T480 Fatoumata
 *
 * The first key is a code that replaces the text in events. The second is the id of an event that
 * contains only a part of the text. tracd adds texts, and trac reads them to show what was typed.
 */
#ifndef TRAC_PRIVATE_TEXTS_H
#define TRAC_PRIVATE_TEXTS_H

#include "proto/base/hashtable.h"
#include "proto/event/event.h"
#include "store/private/db.h"

/* A text that begins with this character is another code, under which the real text is stored. */
#define TEXTS_REDIRECT '='

struct text_row {
	int64_t id; /* increases with each addition */
	char *key, *text;
	struct text_row *next; /* in the same result */
	struct text_row *allocated_before;
};

/* A reader of the texts, which owns the rows that it returns. After an error a query finds nothing,
 * so that codes are shown instead of texts. A caller that cannot accept this tests `fault`. */
struct texts {
	struct private_db *db; /* borrowed; NULL: there are no texts */
	struct text_row *allocated;
	const struct text_row **loaded; /* owned; the newest row of each key, sorted; or NULL */
	size_t loaded_count;
	/* A long-lived reader learns which keys exist, because most events have no text. */
	uint64_t lookups;      /* announced to texts_load() so far */
	struct hashtable keys; /* hashes of the keys of all rows up to last_hashed */
	int64_t last_hashed;
	bool knows_keys;    /* until texts_unload(): a key that is not in keys has no text */
	struct fault fault; /* the first error since texts_release() */
};

/* Frees all rows that were returned, and clears the error. The reader remains usable. */
void texts_release(struct texts *t);
/* Like texts_release(), and also frees what texts_load() has learnt. */
void texts_clear(struct texts *t);

/* Prepares for `lookups` calls of texts_find(), by reading all texts or all keys if that is faster.
 * Until texts_unload() or texts_release(), texts_find() may not see later changes. */
void texts_load(struct texts *t, unsigned lookups);
void texts_unload(struct texts *t);
/* Reads some of the keys that were added since the last call. Returns true if it now knows all of
 * them. Do not call it in a write transaction, whose ids may be used again. */
bool texts_learn_keys(struct texts *t);
/* Whether the key may be one of those. It makes no query. */
bool texts_has_learnt(const struct texts *t, const char *key);

/* These return a list of rows, or NULL. */
/* The texts of a key, the newest first. For a code, only the newest is current. */
const struct text_row *texts_find(struct texts *t, const char *key);
/* The codes whose text equals this one except for case, accents and punctuation, the newest
 * first. */
const struct text_row *texts_find_codes(struct texts *t, const char *text);
/* At most `most` rows with an id above `id`, the oldest first. */
const struct text_row *texts_after(struct texts *t, int64_t id, unsigned most);

int64_t texts_last_id(struct texts *t);
unsigned texts_count_after(struct texts *t, int64_t id);

/* Replaces a code, or the codes in a message, with texts that are borrowed from `t`. For an
 * event, it also restores shortened texts. Returns the number of replacements. */
unsigned texts_return_text(struct texts *t, const char **text);
unsigned texts_return(struct texts *t, const ProtobufCMessage *m);
unsigned texts_return_event(struct texts *t, Trac__Event *e);

/* Adds a text to a key, unless the key has it. For a code, the text becomes the current one. */
int texts_add(struct private_db *db, const char *key, const char *text, struct fault *f);

#endif
