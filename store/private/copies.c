/* Finds and removes the copies of private data. */
#include "store/private/copies.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "store/files/folder.h"

static int remove_entry(const char *path, const struct stat *s, int type, struct FTW *at)
{
	(void)s;
	(void)type;
	(void)at;
	return remove(path);
}

int copies_remove_before(const char *home, struct fault *f)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" COPIES_BEFORE, home);
	if (nftw(path, remove_entry, 4, FTW_DEPTH | FTW_PHYS) < 0)
		return errno == ENOENT ? 0 : folder_fault(f, path, "cannot be removed");
	snprintf(path, sizeof path, "%s/" PRIVATE_DIRECTORY, home);
	return folder_sync_path(path, f);
}

static int is_any(void *ctx, const char *name)
{
	(void)ctx;
	(void)name;
	return 1;
}

bool copies_has_damaged(const char *home)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" COPIES_DAMAGED, home);
	const int directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (directory < 0)
		return false;
	const bool has = folder_each(directory, is_any, NULL) > 0;
	close(directory);
	return has;
}
