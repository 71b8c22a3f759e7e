/* Checks one log: every leaf, every node, the frontier and the heads. */
#include "store/upkeep/checker.h"

#include <string.h>

#include "proto/note/checkpoint.h"
#include "store/db/beside.h"
#include "store/db/row.h"
#include "store/index/index.h"
#include "store/log/branch.h"
#include "store/log/run.h"
#include "store/log/tree_row.h"

#define ROWS TREE_ROWS
#define GROUP TREE_GROUP

struct log_check {
	struct checker *checker;
	uint32_t log;
	char origin[ORIGIN_MAX + 1];
	struct frontier want;        /* as stored */
	struct frontier have;        /* computed */
	struct txn *txn;             /* current transaction */
	unsigned count[ROWS];        /* hashes computed for the current group of a row */
	struct hash group[ROWS][GROUP];
	bool bad_entry;              /* a bad entry was already reported */
};

static unsigned long long ull(uint64_t v)
{
	return v;
}

/*
 * Compares the current group of a row with the stored one, which may be longer if a daemon has
 * continued. A different leaf is reported as a bad entry and then replaced by the stored hash. This
 * shows whether the nodes above agree with it, and one bad entry is counted as one difference.
 */
static void group_compare(struct log_check *k, unsigned row, uint64_t group)
{
	const uint8_t *stored = NULL;
	unsigned count = k->count[row];
	unsigned held = tree_row_get(k->txn, k->log, row, group, &stored);
	k->checker->report->hashes += count;
	if (held < count) {
		if (!txn_failed(k->txn))
			check_bad(k->checker->report,
				  FAULT_WORDS("%s: level %u of the log's hash tree is incomplete; "
					      "hash number %llu and later hashes are missing"),
					      k->origin, 4 * row,
				  ull(group * GROUP + held));
		return;
	}
	for (unsigned i = 0; i < count; i++) {
		struct hash *h = &k->group[row][i];
		if (memcmp(h->b, stored + (size_t)i * HASH_SIZE, HASH_SIZE) == 0)
			continue;
		memcpy(h->b, stored + (size_t)i * HASH_SIZE, HASH_SIZE);
		if (row > 0)
			check_bad(k->checker->report,
				  FAULT_WORDS("%s: in level %u of the log's hash tree, hash number "
					      "%llu does not match the hashes that it is computed "
					      "from"), k->origin, 4 * row,
				  ull(group * GROUP + i));
		else if (k->bad_entry)
			k->checker->report->bad++;
		else
			check_bad(k->checker->report,
				  FAULT_WORDS("%s/%llu is the first bad entry: its content does "
					      "not match its stored hash"),
				  k->origin, ull(group * GROUP + i));
		k->bad_entry = k->bad_entry || row == 0;
	}
}

/* Collects the nodes above the leaves when they are complete. */
static void take_node(void *ctx, unsigned level, uint64_t index, const struct hash *hash)
{
	struct log_check *k = ctx;
	unsigned row = level / 4;
	if (level == 0 || level % 4 != 0)
		return;
	k->group[row][k->count[row]++] = *hash;
	if (k->count[row] < GROUP)
		return;
	group_compare(k, row, index / GROUP);
	k->count[row] = 0;
}

/* Takes a full group of leaves, or the last one: compares it, then adds it to the tree. */
static void take_leaves(struct log_check *k)
{
	unsigned count = k->count[0];
	if (count == 0)
		return;
	group_compare(k, 0, k->have.size / GROUP);
	for (unsigned i = 0; i < count; i++)
		frontier_append(&k->have, &k->group[0][i], take_node, k);
	k->count[0] = 0;
}

static uint64_t next_index(const struct log_check *k)
{
	return k->have.size + k->count[0];
}

static void bad_entry(struct log_check *k, const char *what)
{
	check_bad(k->checker->report, FAULT_WORDS("%s/%llu is the first bad entry: %s"), k->origin,
		  ull(next_index(k)), what);
}

/* Checks that no two entries have the same place. */
static void claim(struct log_check *k, uint64_t arrival)
{
	struct checker *c = k->checker;
	if (arrival >= c->arrivals)
		return;          /* it arrived after the check began */
	uint8_t *at = &c->claimed[arrival / 8], bit = (uint8_t)(1u << arrival % 8);
	if (*at & bit)
		bad_entry(k, FAULT_WORDS("the entry's location in the database overlaps that of "
					 "other entries"));
	*at |= bit;
}

static void names_lack(struct checker *c, const struct log_check *k, unsigned values)
{
	for (; values > 0; values--) {
		if (c->names_missing++ < FINDINGS_MAX)
			check_bad(c->report, FAULT_WORDS("the search index lacks a value of entry %llu of "
						 "log %u: run 'trac store repair'"),
				  ull(next_index(k)), (unsigned)k->log);
		else
			c->report->bad++;
	}
}

static bool take_entry(struct log_check *k, const struct leaf *leaf)
{
	struct checker *c = k->checker;
	const uint64_t i = next_index(k);
	if (!leaf->has_run) {
		bad_entry(k, FAULT_WORDS("the entry's location in the database is not recorded"));
		return false;
	}
	if (!leaf->held) {
		bad_entry(k, FAULT_WORDS("the entry is missing"));
		return false;
	}
	claim(k, leaf->arrival);
	if (leaf->size == 0 || leaf->size > ENTRY_SIZE_MAX)
		check_bad(c->report, FAULT_WORDS("entry %s/%llu has the invalid size of %zu bytes"),
			  k->origin, ull(i), leaf->size);
	names_lack(c, k, leaf->nameless);
	k->group[0][k->count[0]++] = leaf->hash;
	if (k->count[0] == GROUP)
		take_leaves(k);
	if (++c->report->entries % 1000 == 0 && c->report->progress)
		c->report->progress(c->report->ctx, c->report->entries);
	return true;
}

static void finish(struct log_check *k)
{
	take_leaves(k);
	for (unsigned row = 1; row < ROWS; row++) {
		if (k->count[row] > 0)
			group_compare(k, row, (k->have.size >> 4 * row) / GROUP);
	}
	for (unsigned level = 0; level < 64; level++) {
		if (k->want.size >> level & 1 &&
		    !hash_equal(&k->want.node[level], &k->have.node[level])) {
			check_bad(k->checker->report,
				  FAULT_WORDS("%s: the top of the stored Merkle tree differs from "
					      "the hashes recomputed from the log's %llu entries"),
					      k->origin, ull(k->want.size));
			return;
		}
	}
}

/* Gives a part the next entries, at most this number. */
static int part_begin(const struct log_check *k, struct part *p, uint64_t from, uint64_t most,
		      struct fault *f)
{
	p->log = k->log;
	p->from = from;
	p->count = (unsigned)(most < PART_MAX ? most : PART_MAX);
	p->indexed = k->checker->indexed[k->log];
	p->txn = txn_begin(k->checker->store, false, f);
	return p->txn ? 0 : -1;
}

/* Ends both transactions. */
static int parts_end(struct part part[2], struct fault *f)
{
	const int rc = txn_commit(part[0].txn, f);
	if (!rc)
		return txn_commit(part[1].txn, f);
	txn_abort(part[1].txn);
	return rc;
}

/* Checks the next entries, half of them in a second thread. *whole becomes false at the first one
 * that is not there. */
static int check_slice(struct log_check *k, bool *whole, struct fault *f)
{
	struct part *part = k->checker->part;
	const uint64_t from = next_index(k), left = k->want.size - from;
	if (part_begin(k, &part[0], from, (left + 1) / 2, f))
		return -1;
	if (part_begin(k, &part[1], from + part[0].count, left - part[0].count, f)) {
		txn_abort(part[0].txn);
		return -1;
	}
	beside_both(part_read, &part[0], &part[1]);
	k->txn = part[0].txn;
	for (unsigned i = 0; i < 2; i++) {
		for (unsigned n = 0; *whole && n < part[i].count; n++)
			*whole = take_entry(k, &part[i].leaf[n]);
	}
	if (*whole && next_index(k) == k->want.size)
		finish(k);
	return parts_end(part, f);
}

/* Checks all entries in short transactions, which do not keep old pages in use. */
static int check_entries(struct log_check *k, struct fault *f)
{
	bool whole = true;
	while (whole && next_index(k) < k->want.size) {
		if (check_slice(k, &whole, f))
			return -1;
	}
	return 0;
}

static void bad_head(struct log_check *k, const char *head, struct fault *why)
{
	fault_prefix(why, "%s: %s", k->origin, head);
	check_tell(k->checker->report, why);
}

/* Checks a stored head against its note, and against the tree if its entries are held. */
static void check_head(struct log_check *k, enum head_kind kind, uint64_t held)
{
	static const char *const name[HEAD_KINDS] = {
		FAULT_WORDS("the log's verified checkpoint"),
			    FAULT_WORDS("the checkpoint up to which the log is being downloaded"),
		FAULT_WORDS("the log's latest checkpoint"),
			    FAULT_WORDS("the log's cosigned checkpoint"),
	};
	char origin[ORIGIN_MAX + 1];
	struct checkpoint row, told;
	struct tree_reader reader;
	struct log_tree lt;
	struct hash root;
	struct span bytes;
	struct fault f;
	struct note note;
	if (!head_get(k->txn, k->log, kind, &row, &bytes))
		return;
	k->checker->report->heads++;
	branch_main(k->origin, origin);
	if (note_parse(&note, bytes, &f) || checkpoint_parse(&told, note.text, &f)) {
		bad_head(k, name[kind], &f);
		return;
	}
	if (k->checker->report->is_signed &&
	    k->checker->report->is_signed(k->checker->report->ctx, origin, bytes, &f))
		bad_head(k, name[kind], &f);
	if (strcmp(told.origin, origin) != 0 || told.size != row.size ||
	    !hash_equal(&told.root, &row.root))
		check_bad(k->checker->report, FAULT_WORDS("log %s: the database is inconsistent. The size "
						  "or root hash that it stores for %s differs from "
						  "the signed value"),
			  k->origin, name[kind]);
	if ((kind == HEAD_PROVED || kind == HEAD_VOUCHED) && row.size > held)
		check_bad(k->checker->report, FAULT_WORDS("log %s: entries are missing. The database holds "
						  "fewer entries than the number stated in %s"),
			  k->origin, name[kind]);
	if (row.size > held)
		return;
	log_tree(&lt, &reader, k->txn, k->log);
	if (tree_root(&reader, row.size, &root) || !hash_equal(&root, &row.root))
		check_bad(k->checker->report, FAULT_WORDS("log %s: %s of size %llu does not match the "
						  "stored entries"),
			  k->origin, name[kind],
			  ull(row.size));
}

/* Checks that no run begins after the end of the log. */
static void check_runs(struct log_check *k, uint64_t held)
{
	uint8_t prefix[3], from[ENTRY_KEY_SIZE];
	struct span key, value;
	struct walk w;
	put_u24(prefix, k->log);
	entry_key(from, k->log, held);
	walk_from(&w, k->txn, TABLE_RUNS, (struct span){ prefix, sizeof prefix },
		  (struct span){ from, sizeof from });
	if (walk_next(&w, &key, &value))
		check_bad(k->checker->report, FAULT_WORDS("%s: the database lists entries beyond the end "
						  "of this log, which has %llu entries"),
			  k->origin, ull(held));
	walk_end(&w);
}

/* Checks the heads, and that no rows belong to entries after the end. */
static int check_ends(struct log_check *k, struct fault *f)
{
	k->txn = txn_begin(k->checker->store, false, f);
	if (!k->txn)
		return -1;
	uint64_t held = log_size(k->txn, k->log);
	for (unsigned kind = 0; kind < HEAD_KINDS; kind++)
		check_head(k, (enum head_kind)kind, held);
	check_runs(k, held);
	return txn_commit(k->txn, f);
}

int check_log(struct checker *c, uint32_t log, struct fault *f)
{
	struct log_check k = { .checker = c, .log = log };
	struct txn *t = txn_begin(c->store, false, f);
	if (!t)
		return -1;
	frontier_init(&k.have);
	bool known = log_origin(t, log, k.origin) && log_frontier(t, log, &k.want);
	/* check_known() has already reported a missing row */
	if (txn_commit(t, f))
		return -1;
	if (!known)
		return 0;
	return check_entries(&k, f) || check_ends(&k, f) ? -1 : 0;
}
