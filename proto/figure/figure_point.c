/* The points of a sum. One is looked for with nearly each cell, so they are small. */
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/base/limits.h"
#include "proto/figure/sum.h"

/* Points that most groups have, at most. */
#define GROUP_ROOM 64

_Static_assert(FIGURE_POINTS_MAX < 1 << 28, "the number of a name fits into a point");

unsigned figure_name(struct figure_sum *s, const char *name)
{
	const uint64_t hash = keyed_hash_text(name);
	uint32_t i = hashtable_find(&s->by_name, hash);
	while (i != HASHTABLE_END && strcmp(s->name[i], name) != 0)
		i = hashtable_next(&s->by_name, i);
	if (i != HASHTABLE_END)
		return i;
	const unsigned count = s->by_name.count;
	if (s->failed)
		return 0;
	if (!ARRAY_MORE(s->name, count, s->name_room) || hashtable_add(&s->by_name, hash) < 0) {
		s->failed = SUM_NO_MEMORY;
		return 0;
	}
	memcpy(s->name[count], name, strlen(name) + 1);
	return count;
}

/* Another number for each point. Its lowest bits choose the bucket: they keep the points of a group
 * together, since cells come group by group, and memory that was just used is fast. */
static uint64_t point_hash(uint32_t group, enum point_kind kind, unsigned value)
{
	const uint32_t low = group * GROUP_ROOM + value;
	return (uint64_t)(group << 4 | (uint32_t)kind) << 32 | low;
}

struct point *figure_point(struct figure_sum *s, uint32_t group, enum point_kind kind,
			   unsigned value)
{
	const uint64_t hash = point_hash(group, kind, value);
	const uint32_t i = s->failed ? HASHTABLE_END : hashtable_find(&s->by_point, hash);
	if (i != HASHTABLE_END)
		return &s->point[i];
	if (!s->failed && s->point_count == FIGURE_POINTS_MAX)
		s->failed = SUM_POINTS;
	else if (!s->failed && (!ARRAY_MORE(s->point, s->point_count, s->point_room) ||
				hashtable_add(&s->by_point, hash) < 0))
		s->failed = SUM_NO_MEMORY;
	if (s->failed)
		return NULL;
	s->point[s->point_count] = (struct point){
		.group = group, .kind = kind, .value = value & ((1u << 28) - 1),
	};
	return &s->point[s->point_count++];
}
