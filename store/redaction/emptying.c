/* Decides whether an entry may be emptied, and does all that follows from it. */
#include "store/redaction/internal.h"

#include <string.h>

#include "proto/event/event.h"
#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"
#include "store/log/tree_row.h"

static bool has_hash(struct txn *t, uint32_t log, uint64_t index, const ProtobufCBinaryData *hash)
{
	struct hash stored;
	return hash->len == HASH_SIZE && tree_leaf(t, log, index, &stored) &&
	       !memcmp(stored.b, hash->data, HASH_SIZE);
}

static Trac__Event *event_of(struct txn *t, uint32_t log, uint64_t index)
{
	struct fault ignored;
	struct span bytes;
	return log_entry(t, log, index, &bytes) ? event_open(bytes, &ignored) : NULL;
}

/* Whether the copy may take the place of the entry. This is decided here alone: a hub has signed it
 * for these very bytes, and both are held and differ in nothing but names. If the copy was emptied
 * since, as another name went, its own copy is compared. */
static enum gap_state judge(const struct emptying *w, const Trac__Gap *g, const Trac__Event *old,
			    const Trac__Event *copy)
{
	char origin[ORIGIN_MAX + 1], main[ORIGIN_MAX + 1];
	if (!old || !copy || old->n_gap > 0 || copy->erases < g->index ||
	    !has_hash(w->txn, w->log, g->index, &g->hash) ||
	    !has_hash(w->txn, w->log, g->copy, &g->copy_hash) ||
	    !erases_only_texts(old, copy) || !log_origin(w->txn, w->log, origin))
		return GAP_VOID;
	branch_main(origin, main);
	return w->rules->confirmed && w->rules->confirmed(w->rules->ctx, main, g) ? GAP_DUE
										  : GAP_UNCONFIRMED;
}

enum gap_state emptying_judge(const struct emptying *w, const Trac__Gap *g)
{
	Trac__Event *old = gap_is_whole(g) ? event_of(w->txn, w->log, g->index) : NULL;
	const uint64_t last = old ? emptied_copy(w->txn, w->log, g->copy) : 0;
	Trac__Event *copy = old ? event_of(w->txn, w->log, last) : NULL;
	const enum gap_state state = judge(w, g, old, copy);
	unpack_free(old);
	unpack_free(copy);
	return state;
}

/* --- emptying --- */

static void empty(const struct emptying *w, uint32_t log, const Trac__Gap *g,
		  const Trac__Event *old)
{
	index_forget_event(w->store, w->txn, (struct position){ log, g->index }, old);
	entry_empty(w->txn, log, g);
	catalog_renew(w->store, w->txn, (struct position){ log, g->index });
}

/* Of a forked log, the other branch may have the same entry. */
static void empty_beside(const struct emptying *w, const Trac__Gap *g, const Trac__Event *old)
{
	const uint32_t other = branch_is(w->txn, w->log) ? branch_beside(w->txn, w->log)
							 : branch_find(w->txn, w->log);
	if (other && has_hash(w->txn, other, g->index, &g->hash))
		empty(w, other, g, old);
}

void emptying_follow(const struct emptying *w, const Trac__Gap *g)
{
	if (emptying_judge(w, g) != GAP_DUE)
		return;
	Trac__Event *old = event_of(w->txn, w->log, g->index);
	empty(w, w->log, g, old);
	empty_beside(w, g, old);
	unpack_free(old);
}
