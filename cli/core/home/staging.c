/* Creates, locks and removes staging directories. */
#include "cli/core/home/staging.h"

#include <dirent.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "store/files/owner.h"
#include "store/files/room.h"

#define PLACES 3
#define OPEN_DIRECTORIES_MAX 16

static void list_places(const char *home, const char *place[PLACES])
{
	const char *chosen = getenv("TMPDIR");
	place[0] = home;
	place[1] = chosen && *chosen ? chosen : "/var/tmp";
	place[2] = "/dev/shm";
}

static int remove_entry(const char *path, const struct stat *st, int type, struct FTW *at)
{
	(void)st;
	(void)type;
	(void)at;
	remove(path);
	return 0;
}

void staging_remove_tree(const char *path)
{
	struct owner was;
	owner_enter(&was, path);
	nftw(path, remove_entry, OPEN_DIRECTORIES_MAX, FTW_DEPTH | FTW_PHYS);
	owner_leave(&was);
}

/* Returns a descriptor, or -1 if another process uses the directory or has just removed it. */
static int lock_directory(const char *path, struct stat *st)
{
	const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0 || (flock(fd, LOCK_EX | LOCK_NB) == 0 && fstat(fd, st) == 0 && st->st_nlink > 0))
		return fd;
	close(fd);
	return -1;
}

/* Root leaves other users' directories in a shared place alone, because they could be traps. */
static void sweep_place(const char *place)
{
	char path[PATH_MAX];
	struct stat parent, st;
	DIR *all = stat(place, &parent) == 0 ? opendir(place) : NULL;
	if (!all)
		return;
	for (const struct dirent *e; (e = readdir(all));) {
		if (strncmp(e->d_name, STAGING_PREFIX, strlen(STAGING_PREFIX)) != 0
		    || !home_path(place, e->d_name, path))
			continue;
		const int lock = lock_directory(path, &st);
		if (lock < 0)
			continue;
		if (st.st_uid == geteuid() || st.st_uid == parent.st_uid)
			staging_remove_tree(path);
		close(lock);
	}
	closedir(all);
}

void staging_sweep(const char *home)
{
	const char *place[PLACES];
	list_places(home, place);
	for (unsigned i = 0; i < PLACES; i++)
		sweep_place(place[i]);
}

static bool create_in(struct staging *s, const char *place, uint64_t bytes)
{
	struct statvfs disk;
	struct stat st;
	struct owner was;
	if (statvfs(place, &disk) < 0 || (uint64_t)disk.f_bavail * disk.f_frsize < bytes
	    || !home_path(place, STAGING_PREFIX "XXXXXX", s->path))
		return false;
	owner_enter(&was, s->path);
	s->lock = mkdtemp(s->path) ? lock_directory(s->path, &st) : -1;
	owner_leave(&was);
	return s->lock >= 0;
}

int staging_open(struct staging *s, const char *home, uint64_t bytes, struct fault *f)
{
	const char *place[PLACES];
	const uint64_t needed = bytes + 2 * ROOM_RESERVE;
	staging_sweep(home);
	list_places(home, place);
	for (unsigned i = 0; i < PLACES; i++) {
		if (create_in(s, place[i], needed))
			return 0;
	}
	*s->path = '\0';
	return fault_set(
		f, FAULT_FULL,
		"this backup needs %llu MB of temporary space, which neither %.150s nor "
		"%.150s has. Free some space, or set TMPDIR to a directory on a larger disk",
		(unsigned long long)needed / 1000000 + 1, home, place[1]);
}

void staging_close(struct staging *s)
{
	if (!*s->path)
		return;
	staging_remove_tree(s->path);
	close(s->lock);
	*s->path = '\0';
}
