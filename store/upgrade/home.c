/* Converts the main database of a home, and removes what earlier releases kept for a downgrade. */
#include "store/upgrade/home.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "proto/counting/counting.h"
#include "store/db/progress.h"
#include "store/files/folder.h"
#include "store/home/saved.h"
#include "store/private/db.h"
#include "store/upgrade/old_index.h"

static int remove_entry(void *directory, const char *name)
{
	return unlinkat(*(const int *)directory, name, 0);
}

/* Releases 1.0.0 to 1.6.0 kept a copy of the text files for a month. It has names that no erasure
 * would reach. The node's group can write its parent, so a symbolic link is not followed. */
static int remove_copy(const char *home, const char *name, struct fault *f)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" PRIVATE_DIRECTORY "/%s", home, name);
	int directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
	if (directory < 0)
		return 0;
	int rc = 0;
	if (folder_each(directory, remove_entry, &directory) < 0 || rmdir(path) < 0)
		rc = folder_fault(f, path, "cannot remove this directory");
	close(directory);
	return rc;
}

/* The oldest release stored no number for its rules, which therefore reads as 0. */
static bool has_weaker_erasures(struct txn *t, uint32_t own_log)
{
	return progress_get(t, PROGRESS_FOLDED, own_log) > 0
	       && (progress_get(t, PROGRESS_CONTEST, 1) & 0xffff) < FOLD_RULES_EVIDENCE;
}

static int drop_index(struct store *s, struct fault *f)
{
	struct txn *t = txn_begin(s, true, f);
	if (!t)
		return -1;
	old_index_drop(t);
	return txn_commit(t, f);
}

int upgrade_home(const char *home, struct store *s, uint32_t own_log, struct fault *f)
{
	struct txn *t = txn_begin(s, false, f);
	if (!t)
		return -1;
	const bool has_old_index = old_index_exists(t);
	const bool needs_reassessment = has_weaker_erasures(t, own_log);
	txn_abort(t);
	/* The recount that follows removes the evidence that the reminder is due. */
	if (needs_reassessment && saved_create_marker(home, REASSESS_DUE, f) < 0)
		return -1;
	if (has_old_index && drop_index(s, f) < 0)
		return -1;
	if (remove_copy(home, "before-database", f) < 0)
		return -1;
	return remove_copy(home, "before-database.new", f);
}
