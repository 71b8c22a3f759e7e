/*
 * Checks the names: each indexed value has one, and there are no others. Their hashes are read into
 * memory first, 16 to 32 bytes a name, because looking each of them up takes longer than all the
 * rest. A running daemon can remove a name meanwhile, so an unused name is read again before it is
 * reported.
 */
#include "store/index/internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/sorted/scan_all.h"

#define ROOM_MIN 1024

/* Where a hash is, or would be. The lowest bit of a slot says that an event has the value. */
static uint64_t *slot_of(const struct name_set *n, uint64_t hash)
{
	size_t i = hash >> 1 & (n->room - 1);
	while (n->slot[i] && (n->slot[i] | 1) != (hash | 1))
		i = (i + 1) & (n->room - 1);
	return &n->slot[i];
}

/* Doubles the room while more than half of it would be used. */
static void set_reserve(struct name_set *n, uint64_t count)
{
	struct name_set grown = { .count = n->count, .room = n->room ? n->room : ROOM_MIN };
	if (count <= n->room / 2)
		return;
	while (count > grown.room / 2)
		grown.room *= 2;
	grown.slot = calloc(grown.room, sizeof *grown.slot);
	for (size_t i = 0; i < n->room; i++) {
		if (n->slot[i])
			*slot_of(&grown, n->slot[i]) = n->slot[i];
	}
	free(n->slot);
	*n = grown;
}

bool names_have(const struct name_set *n, uint64_t hash)
{
	return n->room > 0 && *slot_of(n, hash) != 0;
}

void names_mark(struct name_set *n, uint64_t hash)
{
	if (names_have(n, hash))
		*slot_of(n, hash) |= 1;
}

/* Reports a name that belongs to nothing. */
static void name_bad(struct index_check *c)
{
	if (c->names_bad++ < FINDINGS_MAX)
		check_bad(c->report, FAULT_WORDS("the search index has a value that belongs to no event: "
					 "run 'trac store repair'"));
	else
		c->report->bad++;
}

/* The value of a row that is as it should be. */
static bool name_read(struct span key, char value[TEXT_MAX + 1])
{
	uint8_t again[NAME_KEY_MAX];
	return name_value(key, value) &&
	       name_key(again, value, strlen(value)) == key.size &&
	       memcmp(again, key.data, key.size) == 0;
}

int names_collect(struct index_check *c, struct fault *f)
{
	struct name_set *n = &c->names;
	static const uint8_t prefix = SORTED_NAME;
	struct span key;
	char value[TEXT_MAX + 1];
	struct scan_all scan;
	uint64_t hash;
	scan_all_begin(&scan, c->store, (struct span){ &prefix, 1 });
	while (scan_all_next(&scan, &key)) {
		c->report->keys++;
		if (!name_read(key, value)) {
			name_bad(c);
			continue;
		}
		set_reserve(n, ++n->count);
		hash = key_prefix(c->store, KEY_VALUE, value, strlen(value)) & ~UINT64_C(1);
		*slot_of(n, hash) = hash;
	}
	return scan_all_end(&scan, f);
}

static bool has_unmarked(const struct name_set *n)
{
	for (size_t i = 0; i < n->room; i++) {
		if (n->slot[i] && !(n->slot[i] & 1))
			return true;
	}
	return false;
}

int names_judge(struct index_check *c, struct fault *f)
{
	static const uint8_t prefix = SORTED_NAME;
	struct span key;
	char value[TEXT_MAX + 1];
	struct scan_all scan;
	if (!has_unmarked(&c->names))
		return 0;
	scan_all_begin(&scan, c->store, (struct span){ &prefix, 1 });
	while (scan_all_next(&scan, &key)) {
		if (!name_read(key, value))
			continue;
		const uint64_t hash = key_prefix(c->store, KEY_VALUE, value, strlen(value));
		const uint64_t slot = *slot_of(&c->names, hash);
		if (slot && !(slot & 1))
			name_bad(c);
	}
	return scan_all_end(&scan, f);
}
