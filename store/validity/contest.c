/* Decides which entries of forked logs count. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/wipe.h"
#include "proto/wire/unpack.h"
#include "store/db/row.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"
#include "store/log/evidence.h"
#include "store/validity/validity.h"

static int contested_compare(const void *left, const void *right)
{
	const struct contested *a = left, *b = right;
	return a->log == b->log ? 0 : a->log < b->log ? -1 : 1;
}

void contest_sort(struct contest *c)
{
	if (c->count > 1)
		qsort(c->row, c->count, sizeof *c->row, contested_compare);
}

const struct contested *contest_row(const struct contest *c, uint32_t log)
{
	const struct contested want = { .log = log };
	return c->count ? bsearch(&want, c->row, c->count, sizeof want, contested_compare) : NULL;
}

enum lead {
	LEAD_NO,
	LEAD_YES,
	LEAD_LATER,                    /* too few entries are held to decide */
	LEAD_DAMAGED,
};

/* True if the root belongs to this tree. A damaged hash must not be mistaken for another
 * history. */
static bool is_sound(struct txn *t, uint32_t log, uint64_t size, const struct hash *root,
		     const struct tree_reader *tree)
{
	struct frontier now;
	struct hash whole;
	struct proof p;
	if (!log_frontier(t, log, &now) || tree_consistency(tree, size, now.size, &p))
		return false;
	frontier_root(&now, &whole);
	return consistency_verify(size, now.size, root, &whole, &p) == 0;
}

static enum lead leads_to(struct txn *t, uint32_t log, const struct log_end *end)
{
	struct tree_reader tree;
	struct log_tree lt;
	struct hash root;
	if (end->size == 0)
		return LEAD_NO;
	if (log_size(t, log) < end->size)
		return LEAD_LATER;
	log_tree(&lt, &tree, t, log);
	if (tree_root(&tree, end->size, &root))
		return LEAD_DAMAGED;
	if (hash_equal(&root, &end->root))
		return LEAD_YES;
	return is_sound(t, log, end->size, &root, &tree) ? LEAD_NO : LEAD_DAMAGED;
}

/* A log that is known to be forked, with its other branch. */
struct fork {
	char origin[ORIGIN_MAX + 1];
	struct fork_evidence evidence;
	struct contested main, other;
};

static int damaged(const struct fork *k, struct fault *f)
{
	return fault_set(f, FAULT_UNPROVED, "the indicators cannot be updated, because the hash "
					    "tree of the forked log %s is damaged in the database. "
					    "Stop tracd, then run 'trac store repair'",
			 k->origin);
}

/* Lets the entries up to an end count, in the first branch that leads there. early: a branch that
 * is still too short to decide belongs to the common beginning, so all of it counts. */
static int lead(struct contest *c, struct txn *t, struct fork *k, const struct log_end *to,
		bool early, struct fault *f)
{
	struct contested *const row[] = { &k->main, &k->other };
	for (unsigned i = 0; i < 2; i++) {
		const enum lead found = leads_to(t, row[i]->log, to);

		if (found == LEAD_DAMAGED)
			return damaged(k, f);
		c->waits = c->waits || found == LEAD_LATER;
		if (found == LEAD_YES || (found == LEAD_LATER && early && i == 0)) {
			row[i]->to = to->size;
			return 0;
		}
	}
	return 0;
}

static void contest_add(struct contest *c, struct contested row)
{
	ARRAY_MORE(c->row, c->count, c->room);
	c->row[c->count++] = row;
}

static int fork_open(struct txn *t, uint32_t log, struct fork *k, struct fault *f)
{
	struct fork_row row;
	int rc;
	*k = (struct fork){ .main = { .log = log }, .other = { .log = branch_find(t, log) } };
	rc = fork_find(t, log, &row, f);
	if (rc < 0 || (rc > 0 && evidence_parse(&k->evidence, row.bytes, f)))
		return fault_prefix(f, "the indicators cannot be updated");
	if (rc == 0 || !log_origin(t, log, k->origin))
		return fault_set(f, FAULT_UNPROVED, "the indicators cannot be updated: the "
						    "database records a fork of log number %u, but "
						    "does not contain that log. Stop tracd, then "
						    "run 'trac store repair'", (unsigned)log);
	return 0;
}

/* True if a stored branch shows that the common entries are not those of the final version. The
 * author can sign two new histories that share a false beginning. */
static bool is_foreign(struct txn *t, const struct fork *k, const struct log_end *common,
		       const struct log_end *end)
{
	const struct log_end *shorter = common->size < end->size ? common : end;
	const struct log_end *longer = shorter == common ? end : common;
	const uint32_t log[] = { k->main.log, k->other.log };
	for (unsigned i = 0; i < 2 && shorter->size > 0; i++) {
		if (leads_to(t, log[i], longer) == LEAD_YES)
			return leads_to(t, log[i], shorter) == LEAD_NO;
	}
	return false;
}

static int add_fork(struct contest *c, struct txn *t, uint32_t log,
		    const struct figures_rules *rules, struct fault *f)
{
	struct log_end end;
	struct fork k;
	if (fork_open(t, log, &k, f))
		return -1;
	const struct log_end common = { k.evidence.common, k.evidence.common_root };
	const bool has_end = rules->closed && rules->closed(rules->ctx, k.origin, &end);
	if (!(has_end && is_foreign(t, &k, &common, &end)) && lead(c, t, &k, &common, true, f))
		return -1;
	if (has_end && end.size > k.main.to && end.size > k.other.to &&
	    lead(c, t, &k, &end, false, f))
		return -1;
	/* entries that count in the log itself do not count again in its other branch */
	k.other.from = k.main.to;
	contest_add(c, k.main);
	if (k.other.to > k.other.from)
		contest_add(c, k.other);
	return 0;
}

/* A hash of all rows; 0 when there are none. */
static uint64_t mark_of(const struct contest *c)
{
	uint8_t text[3 + 8 + 8 + HASH_SIZE];
	/* Versions that ignored disputed failures began with 0; what they derived is redone. */
	struct hash h = { { 1 } };
	for (unsigned i = 0; i < c->count; i++) {
		put_u24(text, c->row[i].log);
		put_u64(text + 3, c->row[i].from);
		put_u64(text + 11, c->row[i].to);
		memcpy(text + 19, h.b, HASH_SIZE);
		hash_bytes(text, sizeof text, &h);
	}
	return c->count > 0 ? get_u64(h.b) | 1 : 0;
}

int contest_read(struct contest *c, struct txn *t, const struct figures_rules *rules,
		 struct fault *f)
{
	struct span key, value;
	struct walk w;
	int rc = 0;
	c->count = 0;
	c->waits = false;
	walk_begin(&w, t, TABLE_EVIDENCE, (struct span){ NULL, 0 });
	while (rc == 0 && walk_next(&w, &key, &value)) {
		if (key.size == 3)
			rc = add_fork(c, t, get_u24(key.data), rules, f);
	}
	walk_end(&w);
	contest_sort(c);
	c->mark = mark_of(c);
	return rc;
}

void contest_clear(struct contest *c)
{
	free(c->row);
	*c = (struct contest){ 0 };
}

bool contest_counts(const struct contest *c, struct txn *t, struct position at)
{
	const struct contested *row = contest_row(c, at.log);
	/* at a horizon of before, what was erased since counts by its copy */
	const uint64_t index = row && c->only ? emptied_place(t, at.log, at.index) : at.index;
	if (row)
		return index >= row->from && index < row->to;
	return !c->only && !branch_is(t, at.log);
}

bool contest_spares(const struct contest *c, struct txn *t, struct position at)
{
	if (c->only || (branch_is(t, at.log) && branch_repeats(t, at.log, at.index)))
		return false;
	Trac__Event *e = event_at(t, at);
	const bool counts = e && event_counts_despite_fork(e);
	unpack_free(e);
	return counts;
}

Trac__Event *contest_read_event(const struct contest *c, struct txn *t, struct position at)
{
	return contest_counts(c, t, at) || contest_spares(c, t, at) ? event_at(t, at) : NULL;
}
