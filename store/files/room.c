/* Decides when a disk is too full for a growing store. */
#include "store/files/room.h"

#include <limits.h>
#include <stdio.h>
#include <sys/statvfs.h>

#define MIB (UINT64_C(1) << 20)
/* Free space below which the disk is low: an import, a rebuilt index or a backup can take as much
 * at once. On a small disk a tenth is enough. */
#define LEFT_MIB 2048
#define LEFT_PART 10
/* Days until the disk is full below which it is low. This leaves time to buy a disk, even if
 * someone only checks once a week. */
#define LEFT_DAYS 30
/* The pace is only known after this time and growth, because the first synchronisation is not
 * typical. */
#define PACE_DAYS 14
#define PACE_MIB 16

int64_t room_days(const struct room_facts *r)
{
	if (r->store_days < PACE_DAYS || r->store_bytes < PACE_MIB * MIB)
		return -1;
	return (int64_t)(r->left_bytes / (r->store_bytes / (uint64_t)r->store_days));
}

bool room_is_low(const struct room_facts *r)
{
	const uint64_t part = r->disk_bytes / LEFT_PART, most = LEFT_MIB * MIB;
	const uint64_t wanted = part < most ? part : most;
	const int64_t days = room_days(r), wanted_days = r->was_low ? 2 * LEFT_DAYS : LEFT_DAYS;
	return r->left_bytes < (r->was_low ? wanted + wanted / 4 : wanted) ||
	       (days >= 0 && days < wanted_days);
}

int room_require(const char *home, uint64_t bytes, struct fault *f)
{
	char path[PATH_MAX + sizeof "/store"];
	struct statvfs v;
	snprintf(path, sizeof path, "%s/store", home);
	/* Some file systems do not report their size. */
	if (statvfs(path, &v) < 0 || v.f_blocks == 0 || v.f_bavail * v.f_frsize >= bytes)
		return 0;
	/* With the bare minimum, the next event would be refused again. */
	const uint64_t missing = 2 * bytes - v.f_bavail * v.f_frsize;
	return fault_set(f, FAULT_FULL,
			 "the disk is full, so no new event is recorded. Free at least %llu MiB on "
			 "the disk of %s, then try again",
			 (unsigned long long)((missing + MIB - 1) / MIB), home);
}
