/* Verifies entries again before they are signed, sent, moved or shown. */
#include "store/log/checked.h"

#include <string.h>

#include "store/log/emptied.h"
#include "store/log/tree_row.h"

#define REPAIR "stop tracd, then run 'trac store repair'"

bool checked_entry(struct txn *t, uint32_t log, uint64_t index, struct span *bytes,
		 struct fault *f)
{
	const uint8_t *hashes;
	char origin[ORIGIN_MAX + 1];
	struct hash leaf;
	if (log_entry(t, log, index, bytes)) {
		if (log_is_in_tail(t, log, index))
			return true;
		emptied_leaf(t, log, index, *bytes, &leaf);
		if (tree_row_get(t, log, 0, index / TREE_GROUP, &hashes) > index % TREE_GROUP &&
		    !memcmp(hashes + index % TREE_GROUP * HASH_SIZE, leaf.b, HASH_SIZE))
			return true;
	}
	if (!log_origin(t, log, origin))
		*origin = '\0';
	txn_note_damage(t);
	fault_set(f, FAULT_UNPROVED, "entry %s/%llu is damaged in the database: " REPAIR, origin,
		  (unsigned long long)index);
	return false;
}

int checked_log(struct txn *t, uint32_t log, uint64_t first, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	struct tree_reader reader;
	struct hash root, want;
	struct frontier said;
	struct log_tree lt;
	struct span bytes;
	if (!log_frontier(t, log, &said) || !log_origin(t, log, origin))
		return fault_set(f, FAULT_UNPROVED, "log %u is damaged in the database: " REPAIR,
				 (unsigned)log);
	for (uint64_t i = first; i < said.size; i++) {
		if (!checked_entry(t, log, i, &bytes, f))
			return -1;
	}
	frontier_root(&said, &want);
	log_tree(&lt, &reader, t, log);
	if (tree_root(&reader, said.size, &root) == 0 && hash_equal(&root, &want))
		return 0;
	txn_note_damage(t);
	return fault_set(f, FAULT_UNPROVED, "the hashes of %s are damaged in the database: " REPAIR,
			 origin);
}
