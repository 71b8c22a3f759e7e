/* Notes which logs have events about the same devices. */
#include "store/db/guard.h"
#include "store/db/row.h"
#include "store/derived/internal.h"

#define PAIR_SIZE 7
#define INDEX_SIZE 5

/* More workshops than a device ever passes; it limits what one that all of them name costs. */
#define AUTHORS_MAX 32

struct authors {
	unsigned count;
	struct author {
		struct position at;
		bool named;            /* the entry names a device, and not only a disk */
	} author[AUTHORS_MAX];
};

static void add(struct authors *a, const struct lookup_event *d)
{
	const bool named = d->event->n_device > 0;
	unsigned i = 0;
	while (i < a->count && a->author[i].at.log != d->at.log)
		i++;
	if (i == AUTHORS_MAX || (i < a->count && (a->author[i].named || !named)))
		return;
	a->author[i] = (struct author){ d->at, named };
	a->count += i == a->count;
}

void authors_note(struct txn *t, const struct lookup_result *c)
{
	struct authors a = { 0 };
	uint8_t key[PAIR_SIZE] = { ROW_AUTHORS }, value[INDEX_SIZE + GUARD_SIZE];
	const struct span k = { key, sizeof key };
	struct span v;
	for (unsigned i = 0; i < c->count; i++)
		add(&a, &c->event[i]);
	for (unsigned i = 0; a.count > 1 && i < a.count; i++) {
		put_u24(key + 1, a.author[i].at.log);
		put_u40(value, a.author[i].at.index);
		for (unsigned other = 0; other < a.count; other++) {
			put_u24(key + 4, a.author[other].at.log);
			if (i != other && !txn_get(t, TABLE_DEVICES, k, &v))
				txn_put(t, TABLE_DEVICES, k, guard_put(k, value, INDEX_SIZE));
		}
	}
}

bool authors_are_whole(struct span key, struct span row)
{
	return key.size == PAIR_SIZE && row.size == INDEX_SIZE + GUARD_SIZE &&
	       guard_is_good(key, row);
}

void authors_of(struct txn *t, uint32_t log, authors_visit *visit, void *ctx)
{
	uint8_t prefix[4];
	struct span key, value;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, log_key(prefix, ROW_AUTHORS, log));
	while (walk_next(&w, &key, &value)) {
		if (authors_are_whole(key, value))
			visit(ctx, get_u24(key.data + 4), get_u40(value.data));
	}
	walk_end(&w);
}
