/* The other branch of a forked log. */
#include "store/log/branch.h"

#include "store/log/tree_row.h"

bool branch_is(struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1], main[ORIGIN_MAX + 1];
	return log_origin(t, log, origin) && branch_main(origin, main);
}

uint32_t branch_find(struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1], branch[ORIGIN_MAX + 1];
	if (!log_origin(t, log, origin))
		return 0;
	branch_origin(origin, branch);
	return log_find(t, branch);
}

uint32_t branch_beside(struct txn *t, uint32_t branch)
{
	char origin[ORIGIN_MAX + 1], main[ORIGIN_MAX + 1];
	return log_origin(t, branch, origin) && branch_main(origin, main) ? log_find(t, main) : 0;
}

bool branch_repeats(struct txn *t, uint32_t branch, uint64_t index)
{
	const uint32_t main = branch_beside(t, branch);
	struct hash a, b;
	return main && tree_leaf(t, branch, index, &a) && tree_leaf(t, main, index, &b) &&
	       hash_equal(&a, &b);
}
