/* Reads where a node was saved, and tells one disk from another. */
#include "store/home/saved.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <linux/magic.h>

#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "store/files/disk.h"
#include "store/files/recovery.h"
#include "store/home/settings.h"

int saved_create_marker(const char *home, const char *name, struct fault *f)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/%s", home, name);
	const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0640);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	close(fd);
	return 0;
}

void saved_note_damage(const char *home, bool is_damaged)
{
	char path[PATH_MAX + sizeof "/" STORE_DAMAGED];
	snprintf(path, sizeof path, "%s/" STORE_DAMAGED, home);
	const int fd = is_damaged ? open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640) : -1;
	if (fd >= 0)
		close(fd);
	if (!is_damaged)
		unlink(path);
}

int saved_refuse_unfinished(const char *home, struct fault *f)
{
	char path[PATH_MAX + sizeof "/" RESTORE_UNFINISHED];
	snprintf(path, sizeof path, "%s/" RESTORE_UNFINISHED, home);
	if (access(path, F_OK) < 0)
		return 0;
	return fault_set(f, FAULT_CONFIG, "the restore of %.300s has not finished. If it was "
			 "interrupted, repeat the command trac restore", home);
}

static bool predates(FILE *note, const char *home, const char *name)
{
	char path[PATH_MAX + 32];
	struct stat noted, changed;
	snprintf(path, sizeof path, "%s/%s", home, name);
	if (fstat(fileno(note), &noted) < 0 || stat(path, &changed) < 0)
		return false;
	return noted.st_mtim.tv_sec != changed.st_mtim.tv_sec ? noted.st_mtime < changed.st_mtime
		: noted.st_mtim.tv_nsec < changed.st_mtim.tv_nsec;
}

/* Joining writes the network's key to authority.vkey, and keeps the workshop's own beside it. */
static bool predates_join(const char *home, FILE *note)
{
	char path[PATH_MAX + 32], key[VKEY_TEXT_MAX] = "";
	snprintf(path, sizeof path, "%s/" STANDALONE_VKEY, home);
	if (access(path, F_OK) < 0)
		return false;
	snprintf(path, sizeof path, "%s/authority.vkey", home);
	FILE *file = fopen(path, "re");
	const bool is_read = file && fgets(key, sizeof key, file);
	if (file)
		fclose(file);
	key[strcspn(key, "/")] = '\0';
	return is_read && !is_standalone(key) && predates(note, home, "authority.vkey");
}

void saved_read(const char *home, const char *name, struct saved *out)
{
	char line[PATH_MAX + 64];
	struct civil when;
	*out = (struct saved){ 0 };
	snprintf(line, sizeof line, "%s/%s", home, name);
	FILE *file = fopen(line, "re");
	if (file && fgets(line, sizeof line, file)) {
		char *folder = line + strcspn(line, " \n");
		const bool has_folder = *folder == ' ';
		*folder = '\0';
		if (civil_parse(line, 0, &when) == 0)
			out->at_ms = civil_to_ms(&when);
		out->predates_join = predates_join(home, file);
		out->predates_keys = predates(file, home, "keys/sign.key") ||
				     predates(file, home, RECOVERY_KEY_PATH);
		if (has_folder)
			snprintf(out->folder, sizeof out->folder, "%.*s",
				 (int)strcspn(folder + 1, "\n"), folder + 1);
	}
	if (file)
		fclose(file);
}

bool saved_restored_entries(const char *home, uint64_t *out)
{
	char path[PATH_MAX + sizeof "/" RESTORED_ENTRIES], number[32] = "";
	snprintf(path, sizeof path, "%s/" RESTORED_ENTRIES, home);
	FILE *file = fopen(path, "re");
	const bool has = file && fgets(number, sizeof number, file);
	if (file)
		fclose(file);
	*out = strtoull(number, NULL, 10);
	return has;
}

static bool find_disk(dev_t device, char out[PATH_MAX])
{
	char path[64];
	snprintf(path, sizeof path, "/sys/dev/block/%u:%u", major(device), minor(device));
	return disk_find(path, out);
}

static bool share_disk(dev_t a, dev_t b)
{
	char disk[2][PATH_MAX];
	return a == b
	       || (find_disk(a, disk[0]) && find_disk(b, disk[1]) && !strcmp(disk[0], disk[1]));
}

/* Whether it lies in the memory of the machine, as /tmp does from Debian 13 on. */
static bool is_memory(dev_t device, const struct statfs *fs)
{
	static const char *const place[] = { "/tmp", "/dev/shm", "/run" };
	struct stat s;
	bool is = false;
	for (size_t i = 0; fs->f_type == TMPFS_MAGIC && i < sizeof place / sizeof *place; i++)
		is = is || (stat(place[i], &s) == 0 && s.st_dev == device);
	return is;
}

bool saved_together(const char *home, const char *path)
{
	struct stat a, b;
	struct statfs at, there;
	if (stat(home, &a) < 0 || stat(path, &b) < 0 || statfs(home, &at) < 0 ||
	    statfs(path, &there) < 0)
		return false;
	/* each subvolume has a device of its own: half of the id is that of the whole */
	if (at.f_type == BTRFS_SUPER_MAGIC && there.f_type == BTRFS_SUPER_MAGIC)
		return at.f_fsid.__val[0] == there.f_fsid.__val[0];
	return is_memory(b.st_dev, &there) || share_disk(a.st_dev, b.st_dev);
}
