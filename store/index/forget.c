/* Removes entries that are about to be cut or emptied from the index. */
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/db/progress.h"
#include "store/db/row.h"
#include "store/index/internal.h"

struct forgetting {
	struct store *store;
	struct txn *txn;
	struct runs runs;
	struct position at;
};

static void key_forget(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct forgetting *w = ctx;
	const struct tail_row row = {
		.prefix = key_prefix(w->store, type, key, size),
		.type_log = tail_type_log(type, w->at.log), .index = w->at.index,
	};
	uint8_t string[INDEX_KEY_SIZE];
	tail_key(&row, string);
	sorted_remove(&w->runs, w->txn, (struct span){ string, sizeof string });
}

/* --- a single entry --- */

/* Whether any event says this value. */
static bool is_said(struct forgetting *w, enum event_key type, uint64_t prefix)
{
	const struct tail_row first = { .prefix = prefix, .type_log = tail_type_log(type, 0) };
	uint8_t key[INDEX_KEY_SIZE];
	struct sorted_walk walk;
	struct span string;
	tail_key(&first, key);
	sorted_begin(&walk, &w->runs, w->txn, (struct span){ key, SORTED_KEY },
		     (struct span){ key, SORTED_KEY });
	const bool any = sorted_next(&walk, &string);
	sorted_end(&walk);
	return any;
}

/* The same, with the name of a value that nobody else says. */
static void value_forget(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct forgetting *w = ctx;
	const uint64_t prefix = key_prefix(w->store, type, key, size);
	uint8_t name[NAME_KEY_MAX];
	key_forget(ctx, type, key, size);
	if ((type != KEY_VALUE && type != KEY_ANNOUNCED) || is_said(w, KEY_VALUE, prefix) ||
	    is_said(w, KEY_ANNOUNCED, prefix))
		return;
	size = name_key(name, key, size);
	if (size > 0)
		sorted_remove(&w->runs, w->txn, (struct span){ name, size });
}

void index_forget_event(struct store *s, struct txn *t, struct position at, const Trac__Event *e)
{
	struct forgetting w = { .store = s, .txn = t, .at = at };
	event_keys(e, value_forget, &w);
	runs_clear(&w.runs);
}

/* --- a tail --- */

int index_forget(struct store *s, struct txn *t, uint32_t log, uint64_t size)
{
	struct forgetting w = { .store = s, .txn = t, .at = { log, size } };
	struct fault ignored;
	struct span bytes;
	for (uint64_t end = log_size(t, log); w.at.index < end && !txn_failed(t); w.at.index++) {
		Trac__Event *e = log_entry(t, log, w.at.index, &bytes) ? event_open(bytes, &ignored)
				 : NULL;

		if (e)
			event_keys(e, value_forget, &w);
		unpack_free(e);
	}
	runs_clear(&w.runs);
	catalog_forget(t, (struct position){ log, size });
	if (progress_get(t, PROGRESS_INDEXED, log) > size)
		progress_put(t, PROGRESS_INDEXED, log, size);
	return txn_failed(t) ? -1 : 0;
}
