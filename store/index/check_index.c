/*
 * Checks the index: a sum over the expected keys of all entries is compared with the sum over the
 * rows. Only if they differ is each key looked up, to report the errors.
 */
#include "store/index/internal.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/db/row.h"
#include "store/sorted/scan_all.h"
#include "store/upgrade/old_index.h"

/* Number of entries read in one transaction. */
#define SLICE 1000

static const char lacks_key[] = FAULT_WORDS("the index lacks a key of entry %llu of log %u: run "
					    "'trac store repair'");
static const char false_key[] = FAULT_WORDS("the index has a wrong key for entry %llu of log %u: "
					    "run 'trac store repair'");

/* A sum over keys that does not depend on their order. */
struct key_sum {
	uint64_t count, hashes;
};

/* The keys of one event, without duplicates. */
struct key_set {
	unsigned count, room;
	uint8_t (*key)[INDEX_KEY_SIZE];   /* owned */
	const struct store *store;        /* borrowed */
	struct position at;
	struct key_sum expected;          /* of all events given to index_check_entry() */
	const struct name_set *names;     /* borrowed */
	unsigned nameless;
};

struct index_check *index_check_begin(struct store *s, struct check_report *report, uint32_t logs,
				      const uint64_t *indexed, struct fault *f)
{
	struct index_check *c = malloc(sizeof *c);
	*c = (struct index_check){ s, report, logs, .indexed = indexed };
	for (unsigned i = 0; i < 2; i++) {
		c->set[i] = malloc(sizeof *c->set[i]);
		*c->set[i] = (struct key_set){ .store = s, .names = &c->names };
	}
	if (names_collect(c, f) == 0)
		return c;
	index_check_destroy(c);
	return NULL;
}

void index_check_destroy(struct index_check *c)
{
	if (!c)
		return;
	for (unsigned i = 0; i < 2 && c->set[i]; i++) {
		free(c->set[i]->key);
		free(c->set[i]);
	}
	free(c->names.slot);
	free(c);
}

static bool is_value(enum event_key type)
{
	return type == KEY_VALUE || type == KEY_ANNOUNCED;
}

/* Versions that knew no emptied entries have indexed the events, but not this key. */
static bool is_checked(enum event_key type)
{
	return type != KEY_CLEARED;
}

static void set_take(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct key_set *k = ctx;
	if (!is_checked(type))
		return;
	const uint64_t prefix = key_prefix(k->store, type, key, size);
	k->nameless += is_value(type) && !names_have(k->names, prefix);
	ARRAY_MORE(k->key, k->count, k->room);
	struct tail_row r = {
		.prefix = prefix,
		.index = k->at.index,
		.type_log = tail_type_log(type, k->at.log),
	};
	tail_key(&r, k->key[k->count++]);
}

static int key_compare(const void *a, const void *b)
{
	return memcmp(a, b, INDEX_KEY_SIZE);
}

static void set_fill(struct key_set *k, struct position at, struct span entry)
{
	struct fault ignored;
	k->count = 0;
	k->at = at;
	Trac__Event *e = event_open(entry, &ignored);
	if (e)
		event_keys(e, set_take, k);
	unpack_free(e);
	k->count = array_sort_unique(k->key, k->count, sizeof *k->key, key_compare);
}

static void sum_add(struct key_sum *s, const uint8_t key[INDEX_KEY_SIZE])
{
	uint64_t part[2];                      /* no matter in which order of bytes */
	memcpy(part, key, sizeof part);
	s->count++;
	s->hashes += hash_number(hash_number(hash_number(part[0]) ^ part[1]) ^ key[sizeof part]);
}

static bool sum_equal(const struct key_sum *x, const struct key_sum *y)
{
	return x->count == y->count && x->hashes == y->hashes;
}

unsigned index_check_entry(struct index_check *c, unsigned thread, struct position at,
			   struct span entry)
{
	struct key_set *k = c->set[thread];
	k->nameless = 0;
	set_fill(k, at, entry);
	for (unsigned i = 0; i < k->count; i++)
		sum_add(&k->expected, k->key[i]);
	return k->nameless;
}

/* True if the entry was indexed when the check began. */
static bool was_indexed(const struct index_check *c, struct position at)
{
	return at.log > 0 && at.log <= c->logs && at.index < c->indexed[at.log];
}

/* True if the entry at this position has this key. */
static bool is_expected(struct index_check *c, struct txn *t, struct position at,
			const uint8_t key[INDEX_KEY_SIZE])
{
	struct span entry;
	if (!log_entry(t, at.log, at.index, &entry))
		return false;
	set_fill(c->set[0], at, entry);
	for (unsigned i = 0; i < c->set[0]->count; i++) {
		if (memcmp(c->set[0]->key[i], key, INDEX_KEY_SIZE) == 0)
			return true;
	}
	return false;
}

static struct position position_of(struct span string)
{
	return (struct position){ get_u24(string.data + INDEX_KEY_LOG - 3),
				  get_u40(string.data + INDEX_KEY_LOG) };
}

/* Adds a string to the sum. Positions that were added since the check began are verified one by
 * one. */
static void sum_string(struct index_check *c, struct key_sum *sum, struct txn *t,
		       struct span string)
{
	const struct position at = position_of(string);
	if (was_indexed(c, at))
		sum_add(sum, string.data);
	else if (at.index >= log_size(t, at.log))
		check_bad(c->report, FAULT_WORDS("the index points to entry %llu of log %u, which is not "
					 "in the database"),
			  (unsigned long long)at.index, (unsigned)at.log);
	else if (!is_expected(c, t, at, string.data))
		check_bad(c->report, false_key, (unsigned long long)at.index, (unsigned)at.log);
}

static int sum_strings(struct index_check *c, struct key_sum *sum, struct fault *f)
{
	struct span string;
	struct scan_all scan;
	scan_all_begin(&scan, c->store, (struct span){ (const uint8_t *)"", 0 });
	/* The keys of an older version differ. tracd replaces them at its next start. */
	const bool is_outdated = scan.txn && old_index_exists(scan.txn);
	while (scan_all_next(&scan, &string)) {
		if (string.data[0] == SORTED_NAME)
			continue;
		c->report->keys++;
		if (string.size != INDEX_KEY_SIZE) {
			check_bad(c->report, FAULT_WORDS("the index has an invalid row"));
			continue;
		}
		if (!is_checked((enum event_key)string.data[0]))
			continue;
		if (is_value((enum event_key)string.data[0]))
			names_mark(&c->names, get_u64(string.data + 1));
		if (!is_outdated)
			sum_string(c, sum, scan.txn, string);
	}
	if (scan.damaged)
		check_bad(c->report, FAULT_WORDS("the index has an invalid row"));
	return scan_all_end(&scan, f);
}

/* Whether the filters may be trusted: by a false one a lookup misses events. */
static int check_filters(struct index_check *c, struct fault *f)
{
	struct txn *t = txn_begin(c->store, false, f);
	if (!t)
		return -1;
	if (!old_index_exists(t) && !runs_are_whole(t))
		check_bad(c->report, FAULT_WORDS("a Bloom filter, which speeds up lookups in the index, is "
					 "damaged: run 'trac store repair'"));
	return txn_commit(t, f);
}

/* --- reporting differences --- */

static void name_bad(struct index_check *c, unsigned *told, const char *what, struct position at)
{
	if ((*told)++ < FINDINGS_MAX)
		check_bad(c->report, what, (unsigned long long)at.index, (unsigned)at.log);
	else
		c->report->bad++;
}

/* Looks up the keys of the entries from *from on, in one transaction. */
static int name_missing_slice(struct index_check *c, uint32_t log, uint64_t *from, unsigned *told,
			      struct key_sum *reread, struct fault *f)
{
	struct txn *t = txn_begin(c->store, false, f);
	uint64_t end = *from + SLICE < c->indexed[log] ? *from + SLICE : c->indexed[log];
	struct runs runs = { 0 };
	struct span entry;
	if (!t)
		return -1;
	for (; *from < end; ++*from) {
		struct position at = { log, *from };
		if (!log_entry(t, log, *from, &entry))
			continue;
		set_fill(c->set[0], at, entry);
		for (unsigned i = 0; i < c->set[0]->count; i++) {
			const struct span key = { c->set[0]->key[i], INDEX_KEY_SIZE };

			sum_add(reread, key.data);
			if (!sorted_has(&runs, t, key))
				name_bad(c, told, lacks_key, at);
		}
	}
	runs_clear(&runs);
	return txn_commit(t, f);
}

static int name_missing(struct index_check *c, uint32_t log, unsigned *told, struct key_sum *reread,
			struct fault *f)
{
	uint64_t from = 0;
	int rc = 0;
	while (!rc && from < c->indexed[log])
		rc = name_missing_slice(c, log, &from, told, reread, f);
	return rc;
}

static int name_extra(struct index_check *c, unsigned *told, struct fault *f)
{
	struct span string;
	struct scan_all scan;
	scan_all_begin(&scan, c->store, (struct span){ (const uint8_t *)"", 0 });
	while (scan_all_next(&scan, &string)) {
		if (string.data[0] == SORTED_NAME || string.size != INDEX_KEY_SIZE)
			continue;
		if (!is_checked((enum event_key)string.data[0]))
			continue;
		const struct position at = position_of(string);
		if (was_indexed(c, at) && !is_expected(c, scan.txn, at, string.data))
			name_bad(c, told, false_key, at);
	}
	return scan_all_end(&scan, f);
}

int index_check_finish(struct index_check *c, struct fault *f)
{
	const uint64_t bad_before = c->report->bad;
	const struct key_set *one = c->set[0], *other = c->set[1];
	const struct key_sum *x = &one->expected, *y = &other->expected;
	const struct key_sum expected = { x->count + y->count, x->hashes + y->hashes };
	struct key_sum sum = { 0 }, reread = { 0 };
	unsigned told = 0;
	int rc = check_filters(c, f);
	if (!rc)
		rc = sum_strings(c, &sum, f);
	if (!rc && sum_equal(&sum, &expected) && c->report->bad == bad_before)
		rc = names_judge(c, f);
	if (rc || sum_equal(&sum, &expected))
		return rc;
	for (uint32_t log = 1; !rc && log <= c->logs; log++)
		rc = name_missing(c, log, &told, &reread, f);
	if (!rc)
		rc = name_extra(c, &told, f);
	/* A redaction during the check changes the expected keys, and explains the difference. */
	if (!rc && told == 0 && sum_equal(&reread, &expected))
		check_bad(c->report, FAULT_WORDS("the database's index does not match the log entries: run "
					 "'trac store repair'"));
	return rc;
}
