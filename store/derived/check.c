/* Checks the paths to devices, and has the other modules check their rows. */
#include <string.h>

#include "store/db/guard.h"
#include "store/db/progress.h"
#include "store/derived/internal.h"

static bool has_path(struct txn *t, struct span device)
{
	uint8_t key[DEVICE_KEY] = { ROW_PATH };
	memcpy(key + 1, device.data + 1, ENTRY_KEY_SIZE);
	return txn_get(t, TABLE_DEVICES, (struct span){ key, sizeof key }, &(struct span){ 0 });
}

static const char *check_row(struct txn *t, struct span key, struct span value)
{
	const char *invalid = FAULT_WORDS("the table of devices has an invalid row");
	if (progress_outlives_figures(key))
		return guard_is_good(key, value) ? NULL : invalid;
	switch ((enum row_prefix)key.data[0]) {
	case ROW_AUTHORS:
		return authors_are_whole(key, value)
			       ? NULL
			       : FAULT_WORDS(
					 "the list of members that handled a device is damaged");
	case ROW_CATALOG_PAGE:
	case ROW_CATALOG_VOLUME:
		return key.size == DEVICE_KEY && catalog_is_whole(key, value)
			       ? NULL
			       : FAULT_WORDS("the list of devices is damaged");
	case ROW_CONTRIBUTIONS:
	case ROW_WATCHES:
	case ROW_STOCK:
		return key.size == DEVICE_KEY && has_path(t, key)
			       ? NULL
			       : FAULT_WORDS(
					 "a device is missing from the database's index of devices");
	case ROW_PATH:
	case ROW_KEPT:
	case ROW_LOT_TERMS:
	case ROW_BLOCK:
		return key.size == DEVICE_KEY ? NULL : invalid;
	case ROW_BASIS:
		return basis_is_whole(key, value) ? NULL : invalid;
	case ROW_STALE:
		return stale_is_whole(key, value) ? NULL : invalid;
	case ROW_COUNTED:
		return key.size + value.size == 1 ? NULL : invalid;
	case ROW_LARGE:
	case ROW_STOCK_CLASS:
	case ROW_STOCK_ORDER:
	case ROW_SUMMARY:
	case ROW_LAST_EVENT:
		return NULL;
	}
	return invalid;
}

static const char *check_devices(struct txn *t)
{
	const char *problem = NULL;
	struct span key, value;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, (struct span){ NULL, 0 });
	while (!problem && walk_next(&w, &key, &value))
		problem = check_row(t, key, value);
	walk_end(&w);
	if (problem)
		return problem;
	return held_is_whole(t) ? counters_check(t) : FAULT_WORDS("the list of devices is damaged");
}

int derived_check(struct store *s, struct check_report *report, struct fault *f)
{
	struct txn *t = txn_begin(s, false, f);
	if (!t)
		return -1;
	/* tracd deletes obsolete rows, such as those of another version. */
	const bool is_current = progress_get(t, PROGRESS_CONTEST, 1) == FOLD_ROWS;
	const char *problem[] = { is_current ? check_devices(t) : NULL, watchlist_check(t) };
	for (size_t i = 0; i < sizeof problem / sizeof *problem; i++) {
		if (problem[i])
			check_bad(report, FAULT_WORDS("%s: run 'trac store repair'"), problem[i]);
	}
	return txn_commit(t, f);
}
