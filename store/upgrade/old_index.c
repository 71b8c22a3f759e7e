/* Each format of the index has stored its progress under a letter of its own. */
#include "store/upgrade/old_index.h"

#include "store/db/progress.h"
#include "store/db/row.h"

/* The first index was a tree, with its progress in TABLE_META. */
#define LETTER_OF_TREE 'i'
/* The next ones had other filters, no keys for medium_received, and event ids without a hash. */
#define LETTERS_OF_RUNS "jkl"

static bool has_rows(struct txn *t, enum table table, char letter)
{
	uint8_t key[4];
	struct row below, above;
	txn_around(t, table, log_key(key, letter, 0), &below, &above);
	return above.key.size == sizeof key && above.key.data[0] == (uint8_t)letter;
}

bool old_index_exists(struct txn *t)
{
	for (const char *letter = LETTERS_OF_RUNS; *letter; letter++) {
		if (has_rows(t, TABLE_SORTED, *letter))
			return true;
	}
	return has_rows(t, TABLE_META, LETTER_OF_TREE);
}

void old_index_drop(struct txn *t)
{
	progress_drop_index(t);
	progress_drop_rows(t, LETTER_OF_TREE);
}
