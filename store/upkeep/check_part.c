/* Reads entries of a log and computes what follows from each of them, in a thread of its own. */
#include "store/upkeep/checker.h"

#include <string.h>

#include "store/db/row.h"
#include "store/log/emptied.h"
#include "store/log/run.h"

/* Finds an entry, which mostly arrived just after the one before it. */
static bool leaf_find(struct part *p, uint64_t index, struct leaf *out, struct span *entry)
{
	struct span key;
	uint64_t arrival;
	*out = (struct leaf){ .has_run = run_arrival(p->txn, p->log, index, &arrival) };
	if (!out->has_run)
		return false;
	if (!p->walk.cursor || arrival != get_u64(p->at) + 1) {
		walk_end(&p->walk);
		walk_from(&p->walk, p->txn, TABLE_ENTRIES, (struct span){ NULL, 0 },
			  arrival_key(p->at, arrival));
	}
	put_u64(p->at, arrival);
	out->arrival = arrival;
	out->held = walk_next(&p->walk, &key, entry) && key.size == sizeof p->at &&
		    memcmp(key.data, p->at, sizeof p->at) == 0;
	return out->held;
}

void part_read(void *ctx)
{
	struct part *p = ctx;
	struct span entry;
	for (unsigned i = 0; i < p->count; i++) {
		const struct position at = { p->log, p->from + i };
		struct leaf *leaf = &p->leaf[i];
		if (!leaf_find(p, at.index, leaf, &entry))
			break;
		leaf->size = entry.size;
		if (at.index < p->indexed)
			leaf->nameless = index_check_entry(p->index, p->thread, at, entry);
		emptied_leaf(p->txn, p->log, at.index, entry, &leaf->hash);
	}
	walk_end(&p->walk);
}
