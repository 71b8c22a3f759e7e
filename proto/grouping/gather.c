/* Lists the entries and identifiers of each device. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/grouping/internal.h"

/* Limits chains of corrections, which may be circular. */
#define TARGET_DEPTH_MAX 16

/* The entry that determines the devices of e: e itself, or the one that it corrects. */
static uint32_t entry_source(const struct grouping *g, uint32_t e)
{
	for (int i = 0; i < TARGET_DEPTH_MAX; i++) {
		if (g->entry[e].target == NO_ENTRY)
			break;
		e = g->entry[e].target;
	}
	return e;
}

/* Corrections of a donation appear with each announced device. This limits the number of
 * corrections shown for one donation, because otherwise a few bytes could produce hundreds of
 * lines. */
#define CORRECTIONS_SHOWN_MAX 16

/* Sets first to the joins that determine the devices of e, and returns their number. shown counts
 * the corrections of each entry. */
static size_t shown_joins(const struct grouping *g, uint32_t e, uint8_t *shown, size_t *first)
{
	uint32_t from = entry_source(g, e);
	size_t count = g->first[from + 1] - g->first[from];
	*first = g->first[from];
	if (from == e || count <= 2 * EVENT_IDENTIFIERS_MAX)
		return count;
	if (shown[from] == CORRECTIONS_SHOWN_MAX)
		return 0;
	shown[from]++;
	return count;
}

static int compare_members(const void *left, const void *right)
{
	const struct group_member *a = left, *b = right;
	if (a->group != b->group)
		return a->group < b->group ? -1 : 1;
	return (a->entry > b->entry) - (a->entry < b->entry);
}

/* Numbers the devices by their first entry and lists their entries. */
void members_list(struct grouping *g, struct groups *out)
{
	uint32_t *number = calloc((size_t)forest_size(g) + 1, sizeof *number);
	uint8_t *shown = calloc((size_t)g->entry_count + 1, 1);
	size_t room = 0, used = 0, first = 0;
	for (uint32_t e = 0; e < g->entry_count; e++)
		room += shown_joins(g, e, shown, &first);
	out->member = calloc(room + 1, sizeof *out->member);
	memset(shown, 0, g->entry_count);
	for (uint32_t e = 0; e < g->entry_count; e++) {
		size_t end = shown_joins(g, e, shown, &first);
		end += first;
		for (size_t i = first; i < end; i++) {
			struct join *j = &g->join[i];
			if (j->root == NO_NODE)
				continue;
			if (number[j->root] == 0)
				number[j->root] = ++out->count;
			j->group = number[j->root] - 1;
			out->member[used++] = (struct group_member){ j->group, e };
		}
	}
	out->member_count = array_sort_unique(out->member, used, sizeof *out->member,
					      compare_members);
	free(number);
	free(shown);
}

/* --- identifiers of each device --- */

static int compare_joins(const void *left, const void *right)
{
	const struct join *a = left, *b = right;
	if (a->group != b->group)
		return a->group < b->group ? -1 : 1;
	return (a->node > b->node) - (a->node < b->node);
}

/* For each node: whether an entry that counts gives its value, with whatever maker or owner. Free
 * it with free(). */
static bool *values_given(const struct grouping *g)
{
	bool *given = calloc((size_t)g->node_count + 1, sizeof *given);
	for (uint32_t i = 0, end; i < g->node_count; i = end) {
		bool any = false;
		for (end = i; end < g->node_count && node_same_value(g, i, end); end++)
			any |= g->node[end].counted;
		memset(given + i, any, (end - i) * sizeof *given);
	}
	return given;
}

/* Copies the joins whose identifiers are listed: those of entries that count, or all if the device
 * has no such entry. But an entry that was corrected names no device by a value that others have
 * now: the correction may only name another maker or owner. */
static struct join *joins_kept(const struct grouping *g, unsigned group_count, size_t *count)
{
	bool *counted = calloc((size_t)group_count + 1, sizeof *counted), *given = values_given(g);
	struct join *kept = calloc(g->join_count + 1, sizeof *kept);
	*count = 0;
	for (size_t i = 0; i < g->join_count; i++) {
		const struct join *j = &g->join[i];
		if (j->root != NO_NODE)
			counted[j->group] |= g->entry[j->entry].counted;
	}
	for (size_t i = 0; i < g->join_count; i++) {
		const struct join *j = &g->join[i];
		const struct group_entry *e = &g->entry[j->entry];
		const bool may_name = !counted[j->group]
			&& !(e->is_corrected && given[j->node]);
		if (j->root != NO_NODE && (e->counted || may_name))
			kept[(*count)++] = *j;
	}
	free(counted);
	free(given);
	return kept;
}

void idents_list(struct grouping *g, struct groups *out)
{
	size_t count;
	struct join *kept = joins_kept(g, out->count, &count);
	/* reasons_find() needs them ordered by entry, so sort a copy */
	struct join *sorted = calloc(count + 1, sizeof *sorted);
	out->named = calloc(count + 1, sizeof *out->named);
	for (size_t i = 0; i < count; i++)
		sorted[i] = kept[i];
	qsort(sorted, count, sizeof *sorted, compare_joins);
	for (size_t i = 0; i < count; i++) {
		if (i > 0 && compare_joins(&sorted[i - 1], &sorted[i]) == 0)
			continue;
		struct group_ident *n = &out->named[out->named_count++];
		n->group = sorted[i].group;
		n->node = sorted[i].node;
		node_ident(g, sorted[i].node, &n->ident);
	}
	reasons_find(g, kept, count, out);
	free(kept);
	free(sorted);
}
