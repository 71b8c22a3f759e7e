/* Checks id and salt of a store, and the progress of index and figures. */
#include <string.h>

#include "store/db/guard.h"
#include "store/db/progress.h"
#include "store/db/row.h"
#include "store/log/emptied.h"
#include "store/log/followed.h"
#include "store/log/heads.h"
#include "store/upkeep/checker.h"

#define REBUILD "run 'trac store repair'"
#define REPAIR "stop tracd, then run 'trac store repair'"

static bool is_named(struct span key, const char *name)
{
	return key.size == strlen(name) && !memcmp(key.data, name, key.size);
}

/* True if the value has a valid guard, or the size of a value from before guards were
 * introduced. */
static bool is_whole(struct span key, struct span value, size_t size)
{
	return value.size == size ||
	       (value.size == size + GUARD_SIZE && guard_is_good(key, value));
}

/* Checks a progress row, whose key is a letter and a log. */
static void check_reach(struct checker *c, struct txn *t, struct span key, struct span value)
{
	uint32_t log = get_u24(key.data + 1);
	char origin[ORIGIN_MAX + 1];
	if (log == 0 || log > log_last(t) || !log_origin(t, log, origin))
		check_bad(c->report, FAULT_WORDS("table 'meta' has a row of an unknown log: " REPAIR));
	else if (key.data[0] == 'q' && !is_whole(key, value, 1))
		check_bad(c->report, FAULT_WORDS("the quarantine flag of %s is damaged: " REPAIR),
			  origin);
	else if (key.data[0] == FOLLOWED_ROW && !is_whole(key, value, 1))
		check_bad(c->report, FAULT_WORDS("the replication flag of %s is damaged: " REPAIR), origin);
	else if (key.data[0] == SEARCHED_ROW && !is_whole(key, value, 8))
		check_bad(c->report, FAULT_WORDS("log %s has a damaged counter, which tracks the "
					 "search for partner workshops: " REPAIR),
			  origin);
	else if (key.data[0] == COPIED_ROW && !is_whole(key, value, 8))
		check_bad(c->report, FAULT_WORDS("log %s has a damaged counter (the number of entries "
					 "cosigned by two hubs): " REPAIR), origin);
	else if (!memchr("qfpt", key.data[0], 4) && !is_whole(key, value, 8))
		check_bad(c->report, FAULT_WORDS("log %s has a damaged counter, which tracks progress in "
					 "computing the indicators: " REBUILD), origin);
	else if (key.data[0] == PROGRESS_FOLDED &&
		 progress_get(t, PROGRESS_FOLDED, log) > log_size(t, log))
		check_bad(c->report, FAULT_WORDS("the indicators were computed from more entries than the "
					 "log %s contains: " REBUILD), origin);
}

static void check_said(struct checker *c, struct txn *t, struct span key, struct span value)
{
	if (is_named(key, "format"))
		return;      /* a store with another format cannot be opened */
	if (is_named(key, "uuid") || is_named(key, "salt")) {
		if (!is_whole(key, value, STORE_UUID_SIZE))
			check_bad(c->report, key.data[0] == 'u'
				  ? FAULT_WORDS("the id of the database is damaged: " REPAIR)
				  : FAULT_WORDS("the random value (salt) that the database uses to "
						"hash its index keys is damaged: " REPAIR));
	} else if (key.size == 4 && key.data[0] == PROGRESS_CONTEST && get_u24(key.data + 1) <= 1) {
		if (!is_whole(key, value, 8))
			check_bad(c->report, FAULT_WORDS("the state from which the indicators were "
						 "computed is damaged: " REBUILD));
	} else if (key.size == 4 && key.data[0] == CLEAN_ROW) {
		if (!is_whole(key, value, 8))
			check_bad(c->report, FAULT_WORDS("the record of the last cleanup of the database "
						 "is damaged: " REPAIR));
	} else if (span_equal(key, (struct span){ (const uint8_t *)"journal", 7 })) {
		if (!is_whole(key, value, 8))
			check_bad(c->report, FAULT_WORDS("table 'meta' has an invalid row: " REPAIR));
	} else if (key.size == 4 && memchr("igqfpst", key.data[0], 7)) {
		check_reach(c, t, key, value);
	} else if (key.size == EMPTIED_KEY_SIZE && key.data[0] == EMPTIED_ROW) {
		if (!is_whole(key, value, 1))
			check_bad(c->report, FAULT_WORDS("the record of a redacted entry is damaged: " REPAIR));
	} else {
		check_bad(c->report, FAULT_WORDS("table 'meta' has an invalid row: " REPAIR));
	}
}

int check_self(struct checker *c, struct fault *f)
{
	struct txn *t = txn_begin(c->store, false, f);
	struct span key, value;
	struct walk w;
	if (!t)
		return -1;
	walk_begin(&w, t, TABLE_META, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value))
		check_said(c, t, key, value);
	walk_end(&w);
	return txn_commit(t, f);
}
