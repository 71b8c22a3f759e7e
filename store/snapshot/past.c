/* Folds devices from the first entries of each log. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/base/array.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/db/row.h"
#include "store/log/branch.h"
#include "store/log/checked.h"
#include "store/log/emptied.h"
#include "store/snapshot/internal.h"

/* What one device counts for, as in device.c. */
#define LIST_BYTES_MAX (4 * 1024 * 1024)

/* --- how far the figures reach now --- */

static int root_at(struct txn *t, uint32_t log, struct log_end *end, struct fault *f)
{
	struct tree_reader tree;
	struct log_tree lt;
	struct frontier whole;
	/* The frontier saves several reads from the disk for each log. */
	if (log_frontier(t, log, &whole) && whole.size == end->size) {
		frontier_root(&whole, &end->root);
		return 0;
	}
	log_tree(&lt, &tree, t, log);
	if (tree_root(&tree, end->size, &end->root) == 0)
		return 0;
	return fault_set(f, FAULT_UNPROVED, "the hash tree of a log is damaged in the database. "
			 "Stop tracd, then run 'trac store repair'");
}

int past_now(struct txn *t, const struct figures_rules *rules, past_visit *visit, void *ctx,
	     struct fault *f)
{
	struct contest c = { 0 };
	char origin[ORIGIN_MAX + 1];
	int rc = contest_read(&c, t, rules, f);
	for (uint32_t log = 1; !rc && log <= log_last(t); log++) {
		const struct contested *main = contest_row(&c, log);
		const uint32_t branch = main ? branch_find(t, log) : 0;
		const struct contested *other = branch ? contest_row(&c, branch) : NULL;
		struct log_end end = { .size = main ? main->to : log_size(t, log) };
		if (branch_is(t, log) || !log_origin(t, log, origin))
			continue;
		if (other)
			end.size = other->to;
		if (end.size == 0)
			continue;
		rc = root_at(t, other ? branch : log, &end, f);
		if (!rc)
			rc = visit(ctx, log, origin, &end, f);
	}
	contest_clear(&c);
	return rc;
}

/* --- making --- */

/* The counters are of no use after this process: their files lose their names at once. */
static struct store *counters_open(const char *dir, struct fault *f)
{
	static const char *const name[] = { "data.mdb", "lock.mdb", "writer.lock" };
	char path[PATH_MAX];
	struct store *s = NULL;
	if (mkdir(dir, 0700) < 0 && errno != EEXIST) {
		fault_set(f, FAULT_IO, "cannot create the directory %s: %s", dir, strerror(errno));
		return NULL;
	}
	for (unsigned round = 0; round < 2; round++) {
		for (unsigned i = 0; i < sizeof name / sizeof *name; i++) {
			snprintf(path, sizeof path, "%s/%s", dir, name[i]);
			unlink(path);
		}
		if (round == 0 && !(s = store_open(dir, STORE_WRITE, f)))
			break;
	}
	rmdir(dir);
	return s;
}

struct past *past_create(struct store *s, struct index *x, const char *dir, bool lists,
			 struct fault *f)
{
	struct past *p = calloc(1, sizeof *p);
	p->lookup = lookup_open(LOOKUP_AT_SNAPSHOT, &p->bound);
	p->store = s;
	p->index = x;
	p->lists = lists;
	p->bound.only = true;
	p->counters = dir ? counters_open(dir, f) : NULL;
	if (p->counters || !dir)
		return p;
	past_destroy(p);
	return NULL;
}

void past_destroy(struct past *p)
{
	if (!p)
		return;
	past_cancel_copy(p);
	lookup_close(p->lookup);
	contest_clear(&p->bound);
	free(p->first);
	free(p->done);
	store_close(p->counters);
	free(p);
}

/* --- bounds --- */

static bool is_at(struct txn *t, uint32_t log, const struct log_end *end)
{
	struct log_end here = { .size = end->size };
	struct fault ignored;
	return log && log_size(t, log) >= end->size && root_at(t, log, &here, &ignored) == 0 &&
	       hash_equal(&here.root, &end->root);
}

/* The number of entries that both branches have. */
static uint64_t common_size(struct txn *t, uint32_t branch, uint64_t size)
{
	uint64_t least = 0, most = size;
	while (least < most) {
		const uint64_t middle = least + (most - least) / 2;
		if (branch_repeats(t, branch, middle))
			least = middle + 1;
		else
			most = middle;
	}
	return least;
}

static void bound_add(struct past *p, uint32_t log, uint64_t from, uint64_t to)
{
	struct contest *c = &p->bound;
	if (from >= to)
		return;
	ARRAY_MORE(c->row, c->count, c->room);
	c->row[c->count++] = (struct contested){ log, from, to };
	p->entries += to - from;
}

static int not_here(struct txn *t, uint32_t log, const char *origin, const struct log_end *end,
		    struct fault *f)
{
	const uint64_t held = log ? log_size(t, log) : 0;
	if (held < end->size)
		return fault_set(f, FAULT_ABSENT, "log %s is incomplete on this node (%llu of %llu "
				 "entries). Try again when the rest has arrived, or run the "
				 "command on a hub", origin,
				 (unsigned long long)held, (unsigned long long)end->size);
	return fault_set(f, FAULT_UNPROVED, "this node's copy of log %s differs from the version "
					    "used to compute the indicators. Run trac evidence to "
					    "see whether the log is forked (signed in two "
					    "conflicting versions)",
			 origin);
}

int past_bound(struct past *p, struct txn *t, const char *origin, const struct log_end *end,
	       struct fault *f)
{
	const uint32_t log = log_find(t, origin), branch = log ? branch_find(t, log) : 0;
	if (is_at(t, log, end)) {
		bound_add(p, log, 0, end->size);
		return 0;
	}
	if (!is_at(t, branch, end))
		return not_here(t, log, origin, end, f);
	const uint64_t common = common_size(t, branch, end->size);
	bound_add(p, log, 0, common);
	bound_add(p, branch, common, end->size);
	return 0;
}

/* --- counting --- */

struct txn *past_begin(struct past *p, struct fault *f)
{
	return txn_begin(p->counters, false, f);
}

uint64_t past_entries(const struct past *p)
{
	return p->entries;
}

void past_limit_time(struct past *p, int64_t (*clock_ms)(void), int64_t end_ms)
{
	p->clock_ms = clock_ms;
	p->end_ms = end_ms;
}

bool past_is_late(const struct past *p)
{
	return p->clock_ms && p->clock_ms() >= p->end_ms;
}

void past_prepare(struct past *p)
{
	uint64_t bits = 0;
	if (p->done)
		return;
	contest_sort(&p->bound);
	p->first = calloc(p->bound.count + 1, sizeof *p->first);
	p->done = calloc(1, p->entries / 8 + 1);
	for (unsigned i = 0; i < p->bound.count; i++) {
		p->first[i] = bits;
		bits += p->bound.row[i].to - p->bound.row[i].from;
	}
	p->at = p->bound.count ? p->bound.row[0].from : 0;
}

static uint64_t bit_of(const struct past *p, struct txn *t, struct position at)
{
	const struct contested *row = contest_row(&p->bound, at.log);
	return p->first[row - p->bound.row] + emptied_place(t, at.log, at.index) - row->from;
}

bool past_is_due(const struct past *p, struct txn *t, struct position at)
{
	if (!contest_counts(&p->bound, t, at))
		return false;
	const uint64_t bit = bit_of(p, t, at);
	return !(p->done[bit / 8] >> bit % 8 & 1);
}

/* The indicators of a snapshot are lower bounds if a device is too large to count. */
static void note_large(const struct lookup_result *c, struct txn *t, struct txn *to,
		       const struct figures_rules *rules)
{
	struct watches large = { 0 };
	if (c->limit != LOOKUP_KNOWN_LARGE)
		device_watch_large(c, t, rules, &large);
	device_mark_large(c, to);
	watches_replace(to, &(struct watches){ 0 }, &large);
	watches_clear(&large);
}

void past_device(struct past *p, struct txn *t, struct txn *to, const struct figures_rules *rules,
		 struct position at, Trac__Event *e, struct tally *tally)
{
	const struct lookup_query q = { at, e, to ? stop_at_large : NULL, to };
	const struct lookup_result *c = &p->closure;
	lookup_run(p->lookup, p->index, t, &q, &p->closure);
	if (c->limit) {
		if (to)
			note_large(c, t, to, rules);
		return;
	}
	for (unsigned i = 0; i < c->own_count; i++) {
		const uint64_t bit = bit_of(p, t, c->event[i].at);
		if (!c->event[i].is_context)
			p->done[bit / 8] |= (uint8_t)(1 << bit % 8);
	}
	device_contribute(c, t, rules, tally);
}

/* Writes what the device of an event adds: the changes from the first-th on. */
static int device_list(struct txn *to, struct position at, const struct tally *all, unsigned first,
		       struct fault *f)
{
	struct tally own = { .count = all->count - first, .change = all->change + first };
	uint8_t key[1 + ENTRY_KEY_SIZE] = { ROW_CONTRIBUTIONS };
	struct buffer row;
	if (!own.count)
		return 0;
	buffer_init(&row, LIST_BYTES_MAX);
	tally_sort(&own);
	tally_write(&own, &row);
	entry_key(key + 1, at.log, at.index);
	if (row.used)
		txn_put(to, TABLE_DEVICES, (struct span){ key, sizeof key },
			(struct span){ row.data, row.used });
	const int rc = buffer_check(&row, FAULT_WORDS("the row of the database"), f);
	buffer_clear(&row);
	return rc;
}

/* Folds the next entry. */
static int fold_next(struct past *p, struct txn *t, struct txn *to,
		     const struct figures_rules *rules, struct tally *tally, struct fault *f)
{
	const uint32_t log = p->bound.row[p->row].log;
	const struct position at = { log, emptied_copy(t, log, p->at) };
	const unsigned first = tally->count;
	struct fault ignored;
	struct span entry;
	int rc = 0;
	if (past_is_due(p, t, at)) {
		if (!checked_entry(t, at.log, at.index, &entry, f))
			return -1;
		Trac__Event *e = event_open(entry, &ignored);
		if (e && !event_is_mere_announcement(e))
			past_device(p, t, to, rules, at, e, tally);
		else
			unpack_free(e);
		if (!rc && p->lists)
			rc = device_list(to, at, tally, first, f);
	}
	p->folded++;
	if (++p->at == p->bound.row[p->row].to && ++p->row < p->bound.count)
		p->at = p->bound.row[p->row].from;
	return rc;
}

int64_t past_fold(struct past *p, const struct figures_rules *rules, unsigned max,
		  struct fault *f)
{
	struct tally tally = { 0 };
	struct txn *t, *to;
	int rc = 0;
	past_prepare(p);
	t = txn_begin(p->store, false, f);
	to = t ? txn_begin(p->counters, true, f) : NULL;
	if (!to) {
		txn_abort(t);
		return -1;
	}
	for (; !rc && max > 0 && p->row < p->bound.count; max--) {
		rc = fold_next(p, t, to, rules, &tally, f);
		if (past_is_late(p))
			break;
	}
	tally_sort(&tally);
	struct summaries summaries = { 0 };
	tally_apply(&tally, to, &summaries);
	summaries_write(&summaries, to);
	tally_clear(&tally);
	txn_abort(t);
	if (rc)
		txn_abort(to);
	else
		rc = txn_commit(to, f);
	return rc ? -1 : (int64_t)(p->entries - p->folded);
}
