/* Finds mounted drives, and tells removable media from fixed disks. */
#include "cli/core/home/drives.h"

#include <dirent.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/drive_files.h"
#include "store/files/disk.h"

static FILE *open_mounts(void)
{
	return setmntent("/proc/self/mounts", "re");
}

static void close_mounts(FILE *mounts)
{
	if (mounts)
		endmntent(mounts);
}

/* Returns NULL after the last drive. Optical discs are skipped, because they are read-only. */
static const struct mntent *next_drive(FILE *mounts)
{
	const struct mntent *m;
	while (mounts && (m = getmntent(mounts))) {
		const bool is_media = !strncmp(m->mnt_dir, "/media/", 7)
				      || !strncmp(m->mnt_dir, "/run/media/", 11);
		if (is_media && strcmp(m->mnt_type, "iso9660") && strcmp(m->mnt_type, "udf"))
			return m;
	}
	return NULL;
}

static bool has_attribute(const char *disk, const char *attribute, const char *expected)
{
	char path[PATH_MAX], value[16] = "";
	FILE *file = home_path(disk, attribute, path) ? fopen(path, "re") : NULL;
	if (!file)
		return false;
	const bool has = fgets(value, sizeof value, file) && !strcmp(value, expected);
	fclose(file);
	return has;
}

/* The kernel does not set the flag "removable" for a card in a built-in reader. */
static bool is_removable(const char *source)
{
	char resolved[PATH_MAX], device[PATH_MAX], disk[PATH_MAX];
	const char *slash = strrchr(realpath(source, resolved) ? resolved : source, '/');
	if (!slash || !home_path("/sys/class/block", slash + 1, device) || !disk_find(device, disk))
		return false;
	return has_attribute(disk, "removable", "1\n")
	       || has_attribute(disk, "device/type", "SD\n");
}

static bool has_been_used(const char *mount_point)
{
	DIR *top = opendir(mount_point);
	bool is_used = false;
	if (!top)
		return false;
	for (const struct dirent *e; !is_used && (e = readdir(top));)
		is_used = !strcmp(e->d_name, "tracd")
			  || !strncmp(e->d_name, BACKUP_FOLDER, strlen(BACKUP_FOLDER));
	closedir(top);
	return is_used;
}

void drives_find(struct drives *out, bool with_unconfirmed)
{
	FILE *mounts = open_mounts();
	const struct mntent *m;
	out->count = 0;
	while (out->count < DRIVES_MAX && (m = next_drive(mounts))) {
		struct drive *d = &out->drive[out->count];
		if (access(m->mnt_dir, R_OK | X_OK) < 0)
			continue;
		snprintf(d->path, sizeof d->path, "%s", m->mnt_dir);
		d->needs_confirmation = !is_removable(m->mnt_fsname) && !has_been_used(d->path);
		out->count += with_unconfirmed || !d->needs_confirmation;
	}
	close_mounts(mounts);
}

unsigned drives_count(void)
{
	FILE *mounts = open_mounts();
	unsigned count = 0;
	while (next_drive(mounts))
		count++;
	close_mounts(mounts);
	return count;
}

bool drive_containing(const char *path, char mount_point[PATH_MAX])
{
	FILE *mounts = open_mounts();
	*mount_point = '\0';
	for (const struct mntent *m; (m = next_drive(mounts));) {
		const size_t size = strlen(m->mnt_dir);
		if (size > strlen(mount_point) && !strncmp(path, m->mnt_dir, size)
		    && (path[size] == '/' || path[size] == '\0'))
			snprintf(mount_point, PATH_MAX, "%s", m->mnt_dir);
	}
	close_mounts(mounts);
	return *mount_point != '\0';
}

bool drive_is_mounted(const char *mount_point)
{
	char found[PATH_MAX];
	return drive_containing(mount_point, found) && !strcmp(found, mount_point);
}
