/* Checks a store: the tables of logs, then each log, then the derived tables. */
#include "store/upkeep/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/template.h"
#include "store/db/progress.h"
#include "store/db/row.h"
#include "store/derived/derived.h"
#include "store/index/index.h"
#include "store/log/run.h"
#include "store/upgrade/old_index.h"
#include "store/upkeep/checker.h"

/* Smallest size that an entry takes in LMDB with its number and its place. */
#define ENTRY_ROW_MIN 16

void check_join(struct fault *f, const struct fault *next)
{
	char text[2 * FAULT_TEXT_MAX + 2], parts[2 * FAULT_PARTS_MAX];
	snprintf(text, sizeof text, "%s: %s", f->text, next->text);
	snprintf(parts, sizeof parts, "%s%c%s", f->parts, TEMPLATE_NEXT, next->parts);
	fault_take(f, f->code, text, strlen(parts) < FAULT_PARTS_MAX ? parts : NULL);
}

/* Checks that number and origin of a log lead to each other, and reads how far it is indexed. */
static void check_known(struct checker *c, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	if (!log_origin(t, log, origin)) {
		if (!txn_failed(t))
			check_bad(c->report, FAULT_WORDS("log %u: the log's record is missing from the "
						 "database"), (unsigned)log);
		return;
	}
	if (log_find(t, origin) != log)
		check_bad(c->report, FAULT_WORDS("the database is inconsistent: log %u is named %s, but "
					 "the index of log names does not point to that log"),
			  (unsigned)log,
			  origin);
	c->indexed[log] = old_index_exists(t) ? 0 : progress_get(t, PROGRESS_INDEXED, log);
	if (c->indexed[log] > log_size(t, log)) {
		check_bad(c->report, FAULT_WORDS("log %u (%s): the index lists more entries than the log "
					 "contains"),
					 (unsigned)log,
			  origin);
		c->indexed[log] = log_size(t, log);
	}
}

/* Checks that the rows of runs and trees belong to known logs. */
static void check_strays(struct checker *c, struct txn *t, enum table table, const char *name)
{
	struct span key, value;
	uint8_t from[3];
	struct walk w;
	put_u24(from, c->logs + 1);
	walk_from(&w, t, table, (struct span){ NULL, 0 }, (struct span){ from, sizeof from });
	if (c->logs < LOG_NUMBER_MAX && walk_next(&w, &key, &value))
		check_bad(c->report, FAULT_WORDS("table '%s' has rows of an unknown log"), name);
	walk_end(&w);
	put_u24(from, 0);
	walk_begin(&w, t, table, (struct span){ from, sizeof from });
	if (walk_next(&w, &key, &value))
		check_bad(c->report, FAULT_WORDS("table '%s' has rows that belong to no log"), name);
	walk_end(&w);
}

/* Reads the number of arrivals. Entries arrive without gaps, so their rows are numbered from 0. */
static void check_arrivals(struct checker *c, struct txn *t)
{
	c->arrivals = txn_rows(t, TABLE_ENTRIES);
	if (c->arrivals <= store_bytes(c->store) / ENTRY_ROW_MIN)
		return;
	check_bad(c->report, FAULT_WORDS("table 'entries' claims more rows than the database can hold"));
	c->arrivals = 0;
}

/* True for the empty row that log_cut() leaves for an entry. */
static bool was_cut(struct txn *t, uint64_t arrival)
{
	uint8_t key[ARRIVAL_KEY_SIZE];
	struct span v;
	return txn_get(t, TABLE_ENTRIES, arrival_key(key, arrival), &v) && v.size == 0;
}

/* Finds rows of entries that belong to no log, after all logs were read. */
static void check_claims(struct checker *c, struct txn *t)
{
	for (uint64_t i = 0, told = 0; i < c->arrivals; i++) {
		if (c->claimed[i / 8] >> i % 8 & 1 || was_cut(t, i))
			continue;
		if (told++ == 0)
			check_bad(c->report, FAULT_WORDS("row %llu of table 'entries' is missing or "
						 "belongs to no log"), (unsigned long long)i);
		else
			c->report->bad++;
	}
}

static int check_strayed(struct checker *c, struct fault *f)
{
	struct txn *t = txn_begin(c->store, false, f);
	if (!t)
		return -1;
	check_claims(c, t);
	return txn_commit(t, f);
}

static int check_tables(struct checker *c, struct fault *f)
{
	struct txn *t = txn_begin(c->store, false, f);
	if (!t)
		return -1;
	c->logs = log_last(t);
	check_arrivals(c, t);
	c->indexed = calloc((size_t)c->logs + 1, sizeof *c->indexed);
	c->claimed = calloc(c->arrivals / 8 + 1, 1);
	for (uint32_t log = 1; log <= c->logs; log++)
		check_known(c, t, log);
	check_strays(c, t, TABLE_RUNS, "runs");
	check_strays(c, t, TABLE_TREE, "tree");
	check_strays(c, t, TABLE_HEADS, "heads");
	return txn_commit(t, f);
}

int store_check(struct store *s, struct check_report *r, struct fault *f)
{
	struct checker c = { .store = s, .report = r };
	r->logs = r->entries = r->hashes = r->heads = r->keys = r->bad = 0;
	struct index_check *index = check_tables(&c, f) ? NULL
				    : index_check_begin(s, r, c.logs, c.indexed, f);
	int rc = index ? 0 : -1;
	c.part[0].index = c.part[1].index = index;
	c.part[1].thread = 1;
	for (uint32_t log = 1; !rc && log <= c.logs; log++) {
		rc = check_log(&c, log, f);
		r->logs++;
	}
	if (!rc)
		rc = check_strayed(&c, f);
	if (!rc)
		rc = check_each(&c, TABLE_COSIGNED, check_cosigned_row, f);
	if (!rc)
		rc = check_each(&c, TABLE_EVIDENCE, check_evidence_row, f);
	if (!rc)
		rc = check_self(&c, f);
	if (!rc)
		rc = index_check_finish(index, f);
	if (!rc)
		rc = derived_check(s, r, f);
	index_check_destroy(index);
	free(c.claimed);
	free(c.indexed);
	return rc;
}

int store_rebuild(struct store *s, struct fault *f)
{
	struct txn *t = txn_begin(s, true, f);
	if (!t)
		return -1;
	progress_drop(t);
	if (txn_commit(t, f))
		return -1;
	struct index *x = index_create(s, f);
	if (!x)
		return -1;
	int rc = index_flush(x, f);
	index_destroy(x);
	return rc;
}
