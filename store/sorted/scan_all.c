/* Reads all strings in short transactions. */
#include "store/sorted/scan_all.h"

#include <string.h>

#include "store/sorted/run.h"

/* Strings of one transaction: some 10 ms. */
#define SCAN_STRINGS 16384

static bool scan_turn(struct scan_all *c)
{
	sorted_end(&c->walk);
	txn_abort(c->txn);
	c->strings = 0;
	c->txn = txn_begin(c->store, false, &c->fault);
	c->failed = !c->txn;
	if (c->txn)
		sorted_begin(&c->walk, &c->runs, c->txn, c->prefix,
			     (struct span){ c->last, c->last_size });
	return !c->failed;
}

void scan_all_begin(struct scan_all *c, struct store *s, struct span prefix)
{
	*c = (struct scan_all){ .store = s, .prefix = prefix };
	scan_turn(c);
}

bool scan_all_next(struct scan_all *c, struct span *string)
{
	struct span next;
	int order;
	if (c->failed || (c->strings++ == SCAN_STRINGS && !scan_turn(c)))
		return false;
	do {
		if (!sorted_next(&c->walk, &next)) {
			c->damaged |= c->walk.damaged;
			return false;
		}
		order = span_compare(next, (struct span){ c->last, c->last_size });
	} while (order == 0);
	if (order < 0) {
		c->damaged = true;     /* it could go on forever */
		return false;
	}
	memcpy(c->last, next.data, next.size);
	c->last_size = next.size;
	c->damaged |= c->walk.damaged;
	*string = (struct span){ c->last, c->last_size };
	return true;
}

int scan_all_end(struct scan_all *c, struct fault *f)
{
	sorted_end(&c->walk);
	runs_clear(&c->runs);
	if (c->txn && txn_commit(c->txn, &c->fault) < 0)
		c->failed = true;
	if (c->failed)
		*f = c->fault;
	return c->failed ? -1 : 0;
}

/* A search finds a page by its key, which must therefore be the page's first string. */
static bool is_named_by_first(struct txn *t, struct span key, struct span page)
{
	struct run_reader r = { .txn = t, .page = page };
	if (page.size == 0)
		return false;
	run_next(&r);
	return r.has && span_equal((struct span){ r.string, r.size },
				   (struct span){ key.data + 4, key.size - 4 });
}

bool runs_are_whole(struct txn *t)
{
	struct span key, value;
	struct walk w;
	bool whole = true;
	walk_begin(&w, t, TABLE_SORTED, (struct span){ (const uint8_t *)"", 0 });
	while (whole && walk_next(&w, &key, &value)) {
		const bool listed = get_u32(key.data) == 0 && get_u32(key.data + 4) > 0;

		if (listed || key.size == 4 || (key.size == 9 && key.data[4] == RUN_FILTER))
			whole = guard_is_good(key, value);
		else if (key.size > 4 && get_u32(key.data) > 0)
			whole = is_named_by_first(t, key, value);
	}
	walk_end(&w);
	return whole;
}
