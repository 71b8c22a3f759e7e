/* Watches the free space on the disk, and saves the store if its file is replaced. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/notify.h"
#include "daemon/ledger/internal.h"
#include "proto/calendar/civil.h"
#include "store/files/folder.h"
#include "store/files/room.h"
#include "store/upkeep/repair.h"

/*
 * Free space on the disk of the store. An alert warns the administrator early, with the space left
 * and how long it will last. It is cleared when there is enough space again.
 */

#define MIB (UINT64_C(1) << 20)

static bool read_facts(const struct ledger *self, struct room_facts *r)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	struct statvfs v;
	if (statvfs(self->settings->home, &v) < 0)
		return false;
	*r = (struct room_facts){
		.left_bytes = (uint64_t)v.f_bavail * v.f_frsize,
		.disk_bytes = (uint64_t)v.f_blocks * v.f_frsize,
		.store_bytes = store_bytes(self->store),
		.store_days = me ? (clock_wall_ms() - me->admitted_ms) / DAY_MS : 0,
		.was_low = runtime_is_disk_low(self->runtime),
	};
	return true;
}

/* What lies aside until two hubs have shown it again (daemon/partners/pruning.c). */
static uint64_t aside_bytes(const struct ledger *self)
{
	char path[sizeof self->settings->home + 32];
	uint64_t bytes = 0;
	struct dirent *e;
	struct stat s;
	snprintf(path, sizeof path, "%s/store/aside", self->settings->home);
	DIR *d = opendir(path);
	const int fd = d ? dirfd(d) : -1;
	while (fd >= 0 && (e = readdir(d)) != NULL) {
		if (!strncmp(e->d_name, SHRUNK_PREFIX, strlen(SHRUNK_PREFIX))
		    && fstatat(fd, e->d_name, &s, AT_SYMLINK_NOFOLLOW) == 0)
			bytes += (uint64_t)s.st_size;
	}
	if (d)
		closedir(d);
	return bytes;
}

static void report_space(struct ledger *self, const struct room_facts *r)
{
	const int64_t days = room_days(r);
	const uint64_t aside = runtime_is_disk_low(self->runtime) ? aside_bytes(self) / MIB : 0;
	char lasts[80] = "";
	struct fault f;
	if (days >= 0)
		snprintf(lasts, sizeof lasts,
			 ", enough for %lld days at the current rate of "
			 "growth",
			 (long long)days);
	if (aside > 0)
		fault_set(&f, FAULT_FULL,
			  "disk: %llu MiB are left for %s%s. Nothing is recorded "
			  "on a full disk. Free some space, or move the directory "
			  "to a larger disk. store/aside holds %llu MiB of old "
			  "copies of other members' logs. That space is freed "
			  "automatically after two hubs confirm that they have "
			  "those logs",
			  (unsigned long long)(r->left_bytes / MIB), self->settings->home, lasts,
			  (unsigned long long)aside);
	else
		fault_set(&f, FAULT_FULL,
			  "disk: %llu MiB are left for %s%s. Nothing is recorded "
			  "on a full disk. Free some space, or move the directory to a larger disk",
			  (unsigned long long)(r->left_bytes / MIB), self->settings->home, lasts);
	if (runtime_is_disk_low(self->runtime))
		alert_warn(self->runtime, TOPIC_ROOM, &f);
	else
		alert_clear(self->runtime, TOPIC_ROOM);
}

int disk_require_space(struct ledger *self, uint64_t bytes, struct fault *f)
{
	const int rc = room_require(self->settings->home, bytes, f);
	if (rc < 0 && !self->disk.refused_bytes)
		alert_raise(self->runtime, TOPIC_FULL, f);
	else if (rc < 0)
		alert_warn(self->runtime, TOPIC_FULL, f); /* This only updates its text. */
	else if (self->disk.refused_bytes)
		alert_clear(self->runtime, TOPIC_FULL);
	self->disk.refused_bytes = rc < 0 ? bytes : 0;
	return rc;
}

void disk_check_space(struct ledger *self)
{
	struct room_facts r;
	struct fault f;
	if (!read_facts(self, &r))
		return;
	runtime_set_disk_low(self->runtime, room_is_low(&r));
	report_space(self, &r);
	disk_require_space(self, self->disk.refused_bytes ? self->disk.refused_bytes : ROOM_RESERVE,
			   &f);
}

/*
 * A store whose file has been replaced or removed while tracd has it open, by rsync, tar or tidying
 * up. The store takes no more writes then (store/db/db.h), and what it holds lives in this process
 * alone. So it is copied to HOME/rescued.mdb, and an alert says how to put it back.
 */

/* One for each time that it happened, as the first may still wait. */
#define FILES_MAX 9
/* An hour, in microseconds. */
#define COPY_US "3600000000"

/* Writes the path of the first such file that is there, or that is not yet. */
static bool rescue_find(const struct ledger *self, bool is_there, char out[PATH_MAX])
{
	for (unsigned i = 1; i <= FILES_MAX; i++) {
		snprintf(out, PATH_MAX, i == 1 ? "%s/rescued.mdb" : "%s/rescued-%u.mdb",
			 self->settings->home, i);
		if ((access(out, F_OK) == 0) == is_there)
			return true;
	}
	return false;
}

static int copy(struct ledger *self, const char *path, struct fault *f)
{
	char fresh[PATH_MAX + 8];
	bool compact;
	snprintf(fresh, sizeof fresh, "%s.new", path);
	int fd = open(fresh, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", fresh, strerror(errno));
	/* a large store takes longer than systemd waits for a sign of life, or for the end */
	notify_systemd("WATCHDOG_USEC=" COPY_US "\nEXTEND_TIMEOUT_USEC=" COPY_US);
	int rc = store_copy(self->store, fd, &compact, f);
	if (rc == 0)
		rc = store_finish_copy(self->store, fresh, NULL, NULL, f);
	if (rc == 0 && (fsync(fd) < 0 || rename(fresh, path) < 0))
		rc = fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	close(fd);
	if (rc < 0)
		unlink(fresh);
	return rc < 0 ? -1 : folder_sync_path(self->settings->home, f);
}

/* Until it is put back, or somebody decides that it is not needed. */
static void report_waiting(struct ledger *self, const char *path)
{
	struct fault f;
	fault_set(&f, FAULT_REFUSED,
		  "the database was replaced while tracd was running. The "
		  "former database was saved as the file %s. Stop tracd. To "
		  "return to the former database, move that file to "
		  "%s/store/data.mdb. To keep the new database, delete that "
		  "file. Then start tracd",
		  path, self->settings->home);
	alert_raise(self->runtime, TOPIC_RESCUE, &f);
}

static void rescue(struct ledger *self)
{
	char path[PATH_MAX];
	struct fault f, why;
	if (!rescue_find(self, false, path))
		fault_set(&why, FAULT_LIMIT,
			  "%u saved copies of the database already exist. "
			  "Delete those that you no longer need",
			  FILES_MAX);
	else
		self->disk.rescued = copy(self, path, &why) == 0;
	if (self->disk.rescued) {
		alert_clear(self->runtime, TOPIC_RESCUE); /* that it could not be kept */
		return;
	}
	fault_set(&f, FAULT_REFUSED,
		  "do not stop tracd, or the original database will be lost. "
		  "Another file replaced it while it was in use, and only the "
		  "running tracd can still read the original. tracd could not "
		  "save the original in %s. Fix this error: %s",
		  path, why.text);
	alert_raise(self->runtime, TOPIC_RESCUE, &f);
}

void disk_check_store_file(struct ledger *self)
{
	char path[PATH_MAX];
	const bool is_there = !self->store || store_is_there(self->store);
	if (!is_there && !self->disk.rescued)
		rescue(self);
	if (rescue_find(self, true, path))
		report_waiting(self, path);
	else if (is_there)
		alert_clear(self->runtime, TOPIC_RESCUE);
}
