/* Free space on the disk of the store. */
#include "daemon/record/room.h"

#include <dirent.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "daemon/host/clock.h"
#include "daemon/node.h"
#include "store/files/room.h"
#include "store/upkeep/repair.h"

#define MIB (UINT64_C(1) << 20)
#define DAY_MS (24 * 3600000)

static bool read_facts(const struct node *n, struct room_facts *r)
{
	const struct member *self = registry_by_name(n->registry, n->settings.member);
	struct statvfs v;
	if (statvfs(n->settings.home, &v) < 0)
		return false;
	*r = (struct room_facts){
		.left_bytes = (uint64_t)v.f_bavail * v.f_frsize,
		.disk_bytes = (uint64_t)v.f_blocks * v.f_frsize,
		.store_bytes = store_bytes(n->store),
		.store_days = self ? (clock_wall_ms() - self->admitted_ms) / DAY_MS : 0,
		.was_low = n->room_low,
	};
	return true;
}

/* What lies aside until two hubs have shown it again (daemon/upkeep/spare.h). */
static uint64_t aside_bytes(const struct node *n)
{
	char path[sizeof n->settings.home + 32];
	uint64_t bytes = 0;
	struct dirent *e;
	struct stat s;
	snprintf(path, sizeof path, "%s/store/aside", n->settings.home);
	DIR *d = opendir(path);
	while (d && (e = readdir(d)) != NULL) {
		if (!strncmp(e->d_name, SHRUNK_PREFIX, strlen(SHRUNK_PREFIX)) &&
		    fstatat(dirfd(d), e->d_name, &s, AT_SYMLINK_NOFOLLOW) == 0)
			bytes += (uint64_t)s.st_size;
	}
	if (d)
		closedir(d);
	return bytes;
}

static void room_tell(struct node *n, const struct room_facts *r)
{
	const int64_t days = room_days(r);
	const uint64_t aside = n->room_low ? aside_bytes(n) / MIB : 0;
	char lasts[80] = "";
	struct fault f;
	if (days >= 0)
		snprintf(lasts, sizeof lasts, ", enough for %lld days at the current rate of "
			 "growth",
			 (long long)days);
	if (aside > 0)
		fault_set(&f, FAULT_FULL, "disk: %llu MiB are left for %s%s. Nothing is recorded "
					  "on a full disk. Free some space, or move the directory "
					  "to a larger disk. store/aside holds %llu MiB of old "
					  "copies of other members' logs. That space is freed "
					  "automatically after two hubs confirm that they have "
					  "those logs",
			  (unsigned long long)(r->left_bytes / MIB), n->settings.home, lasts,
			  (unsigned long long)aside);
	else
		fault_set(&f, FAULT_FULL, "disk: %llu MiB are left for %s%s. Nothing is recorded "
			  "on a full disk. Free some space, or move the directory to a larger disk",
			  (unsigned long long)(r->left_bytes / MIB), n->settings.home, lasts);
	if (n->room_low)
		node_warn(n, TOPIC_ROOM, &f);
	else
		node_alert_clear(n, TOPIC_ROOM);
}

void room_look(struct node *n)
{
	struct room_facts r;
	bool was_low = n->room_low;
	if (!read_facts(n, &r))
		return;
	n->room_low = room_is_low(&r);
	room_tell(n, &r);
	if (was_low && !n->room_low)
		node_can_write(n);
}
