/*
 * Records for each log which revocation and which fork the derived rows include.
 *
 * The row of a log is written before any of its entries is counted. When the membership or a fork
 * no longer agrees with it, one transaction queues the entries that differ and replaces the row.
 */
#include "store/db/guard.h"
#include "store/db/stale.h"
#include "store/derived/internal.h"
#include "store/log/branch.h"

#define BASIS_SIZE (1 + 3 * 8)

/* These properties of the author affect all its events, also the valid ones. */
enum { AUTHOR_IS_REVOKED = 1, AUTHOR_IS_HUB = 2 };

struct basis {
	uint8_t author;
	uint64_t void_from; /* A revocation has made the entries void from this one on. */
	uint64_t from, to;  /* A fork excludes the entries outside this range. */
};

/* --- the row --- */

static void write_row(struct txn *t, uint32_t log, const struct basis *b)
{
	uint8_t room[4], value[BASIS_SIZE + GUARD_SIZE] = { b->author };
	const struct span key = log_key(room, ROW_BASIS, log);
	put_u64(value + 1, b->void_from);
	put_u64(value + 9, b->from);
	put_u64(value + 17, b->to);
	txn_put(t, TABLE_DEVICES, key, guard_put(key, value, BASIS_SIZE));
}

bool basis_is_whole(struct span key, struct span row)
{
	return key.size == 4 && row.size == BASIS_SIZE + GUARD_SIZE && guard_is_good(key, row);
}

/* Returns false if the log has no row. A damaged row differs from every basis. */
static bool read_row(struct txn *t, uint32_t log, struct basis *out)
{
	uint8_t room[4];
	const struct span key = log_key(room, ROW_BASIS, log);
	struct span row;
	if (!txn_get(t, TABLE_DEVICES, key, &row))
		return false;
	*out = (struct basis){ .author = UINT8_MAX };
	if (basis_is_whole(key, row))
		*out = (struct basis){ row.data[0], get_u64(row.data + 1), get_u64(row.data + 9),
				       get_u64(row.data + 17) };
	return true;
}

/* --- the present basis --- */

static uint64_t find_first_void(const struct figures_rules *rules, const char *origin, char *name)
{
	uint64_t low = 0, high = ENTRIES_MAX;
	if (rules->author(rules->ctx, origin, ENTRIES_MAX, name))
		return ENTRIES_MAX;
	while (low < high) {
		const uint64_t middle = low + (high - low) / 2;
		if (rules->author(rules->ctx, origin, middle, name))
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static struct basis compute(const struct figures_rules *rules, const struct contest *forks,
			    struct txn *t, uint32_t log)
{
	const struct contested *fork = contest_row(forks, log);
	char origin[ORIGIN_MAX + 1], name[MEMBER_NAME_MAX + 1] = "";
	struct basis b = { 0 };
	if (!log_origin(t, log, origin) || origin_is_members(origin))
		return b;
	b.void_from = find_first_void(rules, origin, name);
	if (rules->is_revoked && rules->is_revoked(rules->ctx, name))
		b.author |= AUTHOR_IS_REVOKED;
	if (rules->is_hub && rules->is_hub(rules->ctx, name))
		b.author |= AUTHOR_IS_HUB;
	if (fork) {
		b.from = fork->from;
		b.to = fork->to;
	} else if (!branch_is(t, log)) {
		b.to = ENTRIES_MAX;
	}
	return b;
}

/* --- differences --- */

static bool is_same(const struct basis *a, const struct basis *b)
{
	return a->author == b->author && a->void_from == b->void_from && a->from == b->from
	       && a->to == b->to;
}

/* Extends a range by the entries between the old and the new value of a bound. */
static void extend(struct stale_range *range, uint64_t was, uint64_t now)
{
	const uint64_t low = was < now ? was : now, high = was < now ? now : was;
	if (low == high)
		return;
	if (low < range->from)
		range->from = low;
	if (high > range->to)
		range->to = high;
}

/* Returns the indexed entries that count differently. The range may be empty. */
static struct stale_range find_changed(const struct index *x, uint32_t log, const struct basis *was,
				       const struct basis *now)
{
	struct stale_range range = { STALE_SEARCH, log, ENTRIES_MAX, 0 };
	if (was->author != now->author)
		extend(&range, 0, ENTRIES_MAX);
	extend(&range, was->void_from, now->void_from);
	extend(&range, was->from, now->from);
	extend(&range, was->to, now->to);
	if (range.to > index_told(x, log))
		range.to = index_told(x, log);
	if (range.from > range.to)
		range.from = range.to;
	return range;
}

void basis_update(const struct figures *g, struct txn *t)
{
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const struct basis now = compute(&g->rules, &g->forks, t, log);
		struct basis was;
		const bool has_row = read_row(t, log, &was);
		if (has_row && is_same(&was, &now))
			continue;
		if (has_row)
			stale_add(t, find_changed(g->index, log, &was, &now));
		write_row(t, log, &now);
	}
}

uint64_t basis_count_changed(const struct figures *g, struct txn *t)
{
	struct contest forks = { 0 };
	struct fault ignored;
	uint64_t count = 0;
	const uint32_t last = contest_read(&forks, t, &g->rules, &ignored) == 0 ? log_last(t) : 0;
	for (uint32_t log = 1; log <= last; log++) {
		const struct basis now = compute(&g->rules, &forks, t, log);
		struct basis was;
		if (!read_row(t, log, &was))
			continue;
		const struct stale_range changed = find_changed(g->index, log, &was, &now);
		count += changed.to - changed.from;
	}
	contest_clear(&forks);
	return count;
}
