/*
 * Deletes obsolete rows in slices, before a full recount. Emptying a table at once would read all
 * its pages, which takes minutes at a large hub.
 *
 * The rows go from the end of each table, so no cursor needs to be stored. This order also keeps
 * the catalog valid, which needs the first pages of each log.
 */
#include <string.h>

#include "store/db/progress.h"
#include "store/derived/internal.h"

/* A slice reads about a thousand pages at most. Its unit is the deletion of a small row. */
#define SLICE_WORK 32768
/* The rows of a watch are on pages of their own, anywhere in TABLE_WATCH. */
#define WORK_OF_WATCH 16
#define BYTES_FOR_WORK 128
#define KEY_MAX 511 /* LMDB's limit */

/* Every version's store check compares the watches of the devices with TABLE_WATCH, even in rows of
 * another version. Both therefore go together. Returns the work done. */
static unsigned delete_watches(struct txn *t, struct span row)
{
	struct watches old = { 0 };
	if (watches_read(&old, row))
		watches_discard(t, &old);
	const unsigned work = old.count * WORK_OF_WATCH;
	watches_clear(&old);
	return work;
}

/* Returns true if the table has no more rows to delete. */
static bool delete_rows(struct txn *t, enum table table, unsigned *work)
{
	uint8_t key[KEY_MAX];
	struct row last;
	while (txn_last(t, table, &last) && last.key.size <= sizeof key) {
		if (table == TABLE_DEVICES && progress_outlives_figures(last.key))
			return true;
		if (*work >= SLICE_WORK)
			return false;
		memcpy(key, last.key.data, last.key.size);
		*work += 1 + last.value.size / BYTES_FOR_WORK;
		if (table == TABLE_DEVICES && key[0] == ROW_WATCHES)
			*work += delete_watches(t, last.value);
		if (!txn_delete(t, table, (struct span){ key, last.key.size })) {
			txn_empty(t, table); /* The order of its keys is damaged. */
			return true;
		}
	}
	return true;
}

bool discard_slice(struct txn *t)
{
	unsigned work = 0;
	progress_disown_figures(t);
	return delete_rows(t, TABLE_DEVICES, &work) && delete_rows(t, TABLE_WATCH, &work)
	       && delete_rows(t, TABLE_COUNTERS, &work);
}

bool discard_has_rows(struct txn *t)
{
	struct row last;
	return txn_rows(t, TABLE_COUNTERS) > 0
	       || (txn_last(t, TABLE_DEVICES, &last) && !progress_outlives_figures(last.key));
}
