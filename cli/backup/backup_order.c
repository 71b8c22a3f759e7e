/* Orders dated backups by their content, and applies the retention period. */
#include "cli/backup/backup_order.h"

#include <string.h>

/* A longer interval between two backups is more likely a wrong clock than a node that was off. */
#define JUMP_DAYS 366

/* A change of the time zone can put a name one day ahead. */
static bool is_in_future(const struct dated *d)
{
	return d->days_old < -1;
}

bool dated_is_named_later(const struct dated *a, const struct dated *b)
{
	return is_in_future(a) != is_in_future(b) ? is_in_future(b) : strcmp(a->name, b->name) > 0;
}

bool dated_has_more(const struct dated *a, const struct dated *b)
{
	if (a->is_known != b->is_known)
		return a->is_known;
	if (a->own_entries != b->own_entries)
		return a->own_entries > b->own_entries;
	if (a->private_origin == b->private_origin && a->private_changes != b->private_changes)
		return a->private_changes > b->private_changes;
	return a->entries && b->entries && a->entries > b->entries;
}

bool dated_is_newer(const struct dated *a, const struct dated *b)
{
	if (dated_has_more(a, b) || dated_has_more(b, a))
		return dated_has_more(a, b);
	return a->is_incomplete != b->is_incomplete ? b->is_incomplete : dated_is_named_later(a, b);
}

/* Insertion sort: qsort() requires a total order, and not all backups have comparable content. */
void dated_sort(struct dated *list, unsigned count)
{
	for (unsigned i = 1; i < count; i++) {
		const struct dated one = list[i];
		unsigned at = i;
		for (; at > 0 && dated_is_newer(&one, &list[at - 1]); at--)
			list[at] = list[at - 1];
		list[at] = one;
	}
}

/* The age of the oldest backup since the clock last jumped. Backups from before the jump count as
 * that old, so the retention period starts again for them. */
static int64_t days_since_jump(const struct dated *list, unsigned count)
{
	int64_t days = 0;
	for (bool has_grown = true; has_grown;) {
		has_grown = false;
		for (unsigned i = 0; i < count; i++) {
			if (list[i].days_old > days && list[i].days_old <= days + JUMP_DAYS) {
				days = list[i].days_old;
				has_grown = true;
			}
		}
	}
	return days;
}

bool dated_is_due(const struct dated *list, unsigned count, unsigned i, struct dated_keep keep)
{
	if (keep.count && i + 1 >= keep.count)
		return true;
	if (!keep.days || days_since_jump(list, count) <= keep.days)
		return false;
	/* a backup dated in the future expires together with the next newer one */
	while (i > 0 && is_in_future(&list[i]))
		i--;
	return list[i].days_old > keep.days;
}
