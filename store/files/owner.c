/* Switches the effective user and group for a while. glibc applies this to all threads. */
#include "store/files/owner.h"

#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static void folder_of(const char *path, char out[PATH_MAX])
{
	size_t size = strlen(path);
	while (size > 1 && path[size - 1] == '/')
		size--;
	while (size > 0 && path[size - 1] != '/')
		size--;
	snprintf(out, PATH_MAX, "%.*s", size ? (int)size : 1, size ? path : ".");
}

void owner_enter(struct owner *was, const char *path)
{
	char folder[PATH_MAX];
	struct stat st;
	*was = (struct owner){ .group = getegid() };
	folder_of(path, folder);
	if (geteuid() != 0 || stat(folder, &st) || st.st_uid == 0 || setegid(st.st_gid))
		return;
	was->changed = true;
	if (seteuid(st.st_uid) == 0 && faccessat(AT_FDCWD, folder, W_OK | X_OK, AT_EACCESS) == 0)
		return;
	owner_leave(was);
	was->changed = false;
}

void owner_leave(const struct owner *was)
{
	if (!was->changed)
		return;
	/* restore the user first, because only root may change the group; continuing as another
	 * user would be unsafe */
	if (seteuid(0) || setegid(was->group))
		abort();
}

int owner_become(const char *folder, struct fault *f)
{
	struct stat st;
	if (geteuid() != 0 || stat(folder, &st) < 0 || st.st_uid == 0)
		return 0;
	const struct passwd *p = getpwuid(st.st_uid);
	if (p && setgid(p->pw_gid) == 0 && initgroups(p->pw_name, p->pw_gid) == 0 &&
	    setuid(p->pw_uid) == 0)
		return 0;
	return fault_set(f, FAULT_REFUSED, "the owner of %s is not a user of this machine", folder);
}
