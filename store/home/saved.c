/* Reads where a node was saved, and tells one disk from another. */
#include "store/home/saved.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <glob.h>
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
#include "store/home/settings.h"

/* A partition in a volume in an encrypted one, and some more. */
#define LAYERS_MAX 8
/* The name of a dated backup, for glob(). */
#define DATED "[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]*"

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

/* Joining writes the network's key to authority.vkey, and keeps the workshop's own beside it. */
static bool predates_join(const char *home, FILE *note)
{
	char path[PATH_MAX + 32], key[VKEY_TEXT_MAX] = "";
	struct stat noted, joined;
	snprintf(path, sizeof path, "%s/" STANDALONE_VKEY, home);
	if (access(path, F_OK) < 0)
		return false;
	snprintf(path, sizeof path, "%s/authority.vkey", home);
	FILE *file = fopen(path, "re");
	const bool is_read = file && fgets(key, sizeof key, file) &&
			     fstat(fileno(file), &joined) == 0;
	if (file)
		fclose(file);
	key[strcspn(key, "/")] = '\0';
	if (!is_read || is_standalone(key) || fstat(fileno(note), &noted) < 0)
		return false;
	return noted.st_mtim.tv_sec != joined.st_mtim.tv_sec ? noted.st_mtime < joined.st_mtime
		: noted.st_mtim.tv_nsec < joined.st_mtim.tv_nsec;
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

/* The device below, as the kernel names it: the disk of a partition, the first part of a volume. */
static bool find_below(dev_t *device)
{
	char path[80], number[32] = "";
	glob_t found;
	const unsigned a = major(*device), b = minor(*device);
	snprintf(path, sizeof path, "/sys/dev/block/%u:%u/partition", a, b);
	const char *below = access(path, F_OK) == 0 ? "../dev" : "slaves/*/dev";
	snprintf(path, sizeof path, "/sys/dev/block/%u:%u/%s", a, b, below);
	FILE *file = glob(path, 0, NULL, &found) == 0 ? fopen(found.gl_pathv[0], "re") : NULL;
	globfree(&found);
	char *colon = file && fgets(number, sizeof number, file) ? strchr(number, ':') : NULL;
	if (file)
		fclose(file);
	if (colon)
		*device = makedev((unsigned)strtoul(number, NULL, 10),
				  (unsigned)strtoul(colon + 1, NULL, 10));
	return colon;
}

static dev_t disk_of(dev_t device)
{
	for (unsigned i = 0; i < LAYERS_MAX && find_below(&device); i++)
		;
	return device;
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
	return is_memory(b.st_dev, &there) || disk_of(a.st_dev) == disk_of(b.st_dev);
}

/* Whether dated backups beside that folder lie on the disk of the node: so did it, until it went as
 * the oldest. */
static bool was_together(const char *home, const char *folder)
{
	char beside[PATH_MAX + 64];
	glob_t found;
	const char *slash = strrchr(folder, '/');
	snprintf(beside, sizeof beside, "%.*s/" DATED,
		 slash ? (int)(slash - folder) : 0, folder);
	const bool was = glob(beside, 0, NULL, &found) == 0 &&
			 saved_together(home, found.gl_pathv[0]);
	globfree(&found);
	return was;
}

static enum saved_keys look_in(const char *folder)
{
	char path[PATH_MAX + sizeof "/" SEALED_KEYS];
	struct stat there, root;
	snprintf(path, sizeof path, "%s/" SEALED_KEYS, folder);
	if (*folder != '/' || stat(folder, &there) < 0 || stat("/", &root) < 0)
		return KEYS_AWAY;
	if (access(path, F_OK) == 0)
		return KEYS_SEALED;
	/* the mount point of an absent disk is an empty folder of the system disk */
	return errno == ENOENT && there.st_dev != root.st_dev ? KEYS_REMOVED : KEYS_AWAY;
}

/* Sealed keys pass from one dated backup to the next, so the last copy next to that folder counts
 * too. tracd may not list directories outside its home. */
static enum saved_keys look_for_keys(const char *home, const char *folder)
{
	struct saved copy;
	const enum saved_keys found = look_in(folder);
	const char *slash = strrchr(folder, '/');
	saved_read(home, "last-copy", &copy);
	if (found == KEYS_SEALED || !slash || fnmatch(DATED, slash + 1, 0) != 0 ||
	    strncmp(folder, copy.folder, (size_t)(slash + 1 - folder)) != 0)
		return found;
	return look_in(copy.folder);
}

enum saved_keys saved_keys(const char *home, struct saved *out)
{
	char path[PATH_MAX + sizeof "/" SEALED_KEYS];
	struct stat key;
	saved_read(home, "last-keys", out);
	/* released versions also noted those on the disk of the node */
	snprintf(path, sizeof path, "%s/" SEALED_KEYS, out->folder);
	if (!out->at_ms || saved_together(home, path) || was_together(home, out->folder))
		return KEYS_ALONE;
	if (out->predates_join)
		return KEYS_STANDALONE;
	snprintf(path, sizeof path, "%s/keys/sign.key", home);
	return stat(path, &key) == 0 && (int64_t)key.st_mtime * 1000 > out->at_ms ? KEYS_CHANGED
		: look_for_keys(home, out->folder);
}
