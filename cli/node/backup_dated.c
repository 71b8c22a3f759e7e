/* Names dated backups, finds the newest and removes old ones. */
#include "cli/node/backup_dated.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/home/people.h"
#include "cli/home/remarks.h"
#include "cli/home/sealed_keys.h"
#include "cli/node/backup_attachments.h"
#include "cli/output/clock.h"
#include "proto/event/event.h"
#include "proto/figure/households.h"
#include "store/files/folder.h"
#include "store/home/texts.h"
#include "store/upkeep/backup.h"

#define DAY_MS INT64_C(86400000)
#define DAY_FORM "dddd-dd-dd"
#define TIME_FORM "dddd-dd-dd-dddddd"

/* The files of a backup other than attachments; a crash may leave some as NAME.new. */
static const char *const saved_file[] = {
	"data.mdb", "review.jsonl", PEOPLE_FILE, "notes", TEXTS_FILE, HOUSEHOLDS_FOLDER,
	RECIPIENTS_FILE, SEALED_KEYS, "authority.vkey", "tracd.conf",
};
#define SAVED_FILES (sizeof saved_file / sizeof *saved_file)

/* --- one folder --- */

static bool has_store(const char *folder)
{
	char path[PATH_MAX];
	return home_path(folder, "data.mdb", path) && access(path, F_OK) == 0;
}

bool saved_is_of(const char *folder, const struct home *h)
{
	char member[MEMBER_NAME_MAX + 1], network[NETWORK_MAX + 1];
	struct verifier authority;
	struct fault ignored;
	home_member(folder, member);
	if (strcmp(member, h->self.name) != 0)
		return false;
	/* an incomplete backup may lack the authority's key */
	return home_authority(folder, &authority, network, &ignored) < 0 ||
	       !strcmp(network, h->network);
}

bool saved_is_foreign(const char *name)
{
	for (size_t i = 0; i < SAVED_FILES; i++) {
		size_t size = strlen(saved_file[i]);
		if (!strncmp(name, saved_file[i], size) &&
		    (!name[size] || !strcmp(name + size, ".new")))
			return false;
	}
	return strcmp(name, ".") && strcmp(name, "..") && strcmp(name, ATTACHMENTS);
}

static int is_foreign(const struct dirent *e)
{
	return saved_is_foreign(e->d_name);
}

static void list_free(struct dirent **list, int count)
{
	for (int i = 0; i < count; i++)
		free(list[i]);
	free(list);
}

/* Deletes a backup, its settings last: after a crash it is still recognised as one of this node
 * and deleted later. */
static int remove_saved(const char *folder, struct fault *f)
{
	struct dirent **foreign = NULL;
	char path[PATH_MAX], new[32];
	int count = scandir(folder, &foreign, is_foreign, NULL);
	list_free(foreign, count);
	if (count > 0)
		return fault_set(f, FAULT_REFUSED, "there are other files in it");
	if (made_path(folder, ATTACHMENTS, path, f) || attachments_remove(path, f))
		return -1;
	for (size_t i = 0; i < SAVED_FILES; i++) {
		snprintf(new, sizeof new, "%s.new", saved_file[i]);
		if (home_path(folder, new, path))
			unlink(path);
		if (home_path(folder, saved_file[i], path) && unlink(path) && errno != ENOENT)
			return fault_set(f, FAULT_IO, "%s cannot be removed: %s", saved_file[i],
					 strerror(errno));
	}
	return rmdir(folder) ? fault_set(f, FAULT_IO, "it cannot be removed: %s", strerror(errno)) : 0;
}

/* --- all backups in a folder --- */

static bool has_form(const char *name, const char *form)
{
	size_t i = 0;
	for (; form[i]; i++) {
		bool digit = name[i] >= '0' && name[i] <= '9';
		if (form[i] == 'd' ? !digit : name[i] != form[i])
			return false;
	}
	return name[i] == '\0';
}

bool dated_is_name(const char *name)
{
	return has_form(name, DAY_FORM) || has_form(name, TIME_FORM);
}

static int is_dated(const struct dirent *e)
{
	return dated_is_name(e->d_name);
}

/* alphasort() depends on the locale. */
static int by_name(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

static void name_at(int64_t ms, const char *form, char out[DATED_SIZE])
{
	char text[80];
	struct civil c;
	civil_from_ms(ms, clock_zone(ms), &c);
	snprintf(text, sizeof text, "%04d-%02d-%02d-%02d%02d%02d", c.year, c.month, c.day, c.hour,
		 c.minute, c.second);
	snprintf(out, DATED_SIZE, "%.*s", (int)strlen(form), text);
}

void dated_day(int64_t ms, char out[DATED_SIZE])
{
	name_at(ms, DAY_FORM, out);
}

void dated_follow(char name[DATED_SIZE], const char *other)
{
	int64_t ms = clock_now_ms();
	for (; dated_is_same_day(name, other) && strcmp(name, other) <= 0; ms += 1000)
		name_at(ms, TIME_FORM, name);
}

bool dated_is_same_day(const char *a, const char *b)
{
	return !strncmp(a, b, strlen(DAY_FORM));
}

/* Whether the backup in a holds more than that in b, of the same node. */
static bool exceeds(const char *parent, const char *a, const char *b)
{
	char folder[PATH_MAX], file[2][PATH_MAX];
	struct verifier own = { 0 }, authority;
	char member[MEMBER_NAME_MAX + 1], network[NETWORK_MAX + 1];
	struct fault ignored;
	if (!home_path(parent, b, folder) || !home_path(folder, "data.mdb", file[1]) ||
	    !home_path(parent, a, folder) || !home_path(folder, "data.mdb", file[0]) ||
	    home_authority(folder, &authority, network, &ignored) < 0)
		return false;
	home_member(folder, member);
	snprintf(own.name, sizeof own.name, "%s/%s", network, member);
	return store_backup_exceeds(&own, file[0], file[1]);
}

/* Lists the dated folders, the oldest first. Returns their number, or -1. */
static int list_dated(const char *parent, struct dirent ***list)
{
	const int count = scandir(parent, list, is_dated, by_name);
	for (int i = 0; i + 1 < count; i++) {
		struct dirent *one = (*list)[i], *next = (*list)[i + 1];
		if (!has_form(one->d_name, DAY_FORM) ||
		    !dated_is_same_day(one->d_name, next->d_name) ||
		    !exceeds(parent, one->d_name, next->d_name))
			continue;
		(*list)[i] = next;
		(*list)[i + 1] = one;
	}
	return count;
}

int dated_next(const char *parent, char out[PATH_MAX], struct fault *f)
{
	char name[DATED_SIZE];
	struct dirent **list = NULL;
	dated_day(clock_now_ms(), name);
	const int count = scandir(parent, &list, is_dated, by_name);
	for (int i = 0; i < count; i++) {
		if (home_path(parent, list[i]->d_name, out) &&
		    (has_store(out) || access(out, W_OK | X_OK) < 0))
			dated_follow(name, list[i]->d_name);
	}
	list_free(list, count);
	return made_path(parent, name, out, f);
}

bool dated_newest(const char *parent, const struct home *of, char out[PATH_MAX])
{
	struct dirent **list = NULL;
	int count = list_dated(parent, &list);
	bool found = false;
	for (int i = count; i-- > 0 && !found;)
		found = home_path(parent, list[i]->d_name, out) && has_store(out) &&
			(!of || saved_is_of(out, of));
	list_free(list, count);
	return found;
}

static int64_t written_s(const char *folder)
{
	char file[PATH_MAX];
	struct stat st;
	return home_path(folder, "data.mdb", file) && stat(file, &st) == 0 ? st.st_mtime : -1;
}

bool dated_find(const char *folder, char out[PATH_MAX])
{
	if (dated_newest(folder, NULL, out) && written_s(out) >= written_s(folder))
		return true;
	snprintf(out, PATH_MAX, "%s", folder);
	return false;
}

struct pruning {
	const char *made;
	const struct home *home;
	dated_told *told;
	void *ctx;
};

static bool has_keys(const char *folder)
{
	char path[PATH_MAX];
	return home_path(folder, SEALED_KEYS, path) && access(path, F_OK) == 0;
}

int saved_covers_keys(const char *made, struct fault *f)
{
	return has_keys(made) ? 0
		: fault_set(f, FAULT_REFUSED, "it holds the keys, and the new one does not: make "
			    "one with --keys, or remove it yourself");
}

/* Checks that the new backup has everything that the old one has. */
static int covers(const struct pruning *p, const char *folder, struct fault *f)
{
	char old[2][PATH_MAX], new[2][PATH_MAX];
	if (!home_path(folder, "data.mdb", old[0]) || !home_path(p->made, "data.mdb", new[0]) ||
	    !home_path(folder, ATTACHMENTS, old[1]) || !home_path(p->made, ATTACHMENTS, new[1]))
		return fault_set(f, FAULT_USAGE, "its path is too long");
	if (store_backup_covers(&p->home->self.key, old[0], new[0], f) ||
	    attachments_cover(old[1], new[1], f))
		return -1;
	return has_keys(folder) ? saved_covers_keys(p->made, f) : 0;
}

/* Removes a backup that is too old or incomplete, unless it has data that the new one lacks. */
static void prune(const struct pruning *p, const char *folder)
{
	struct fault f;
	bool bad = covers(p, folder, &f) || remove_saved(folder, &f);
	p->told(p->ctx, folder, bad ? &f : NULL);
}

bool dated_is_old(const char *name, unsigned days)
{
	char day[DATED_SIZE];
	const int64_t now = clock_now_ms();
	struct civil c;
	snprintf(day, sizeof day, "%.*s", (int)strlen(DAY_FORM), name);
	if (!days || civil_parse(day, clock_zone(now), &c) < 0)
		return false;
	/* a day alone is its noon */
	return now - civil_to_ms(&c) > days * DAY_MS + DAY_MS / 2;
}

int dated_prune(const char *parent, const char *made, struct dated_keep keep, const struct home *h,
		dated_told *told, void *ctx, struct fault *f)
{
	const struct pruning p = { .made = made, .home = h, .told = told, .ctx = ctx };
	struct dirent **list = NULL;
	char folder[PATH_MAX];
	int count = list_dated(parent, &list);
	unsigned whole = 1;
	if (count < 0)
		return fault_set(f, FAULT_IO, "%s cannot be read: %s", parent, strerror(errno));
	/* count from the newest on; skip the new backup, which a wrong clock may have given
	 * an old date */
	for (int i = count; i-- > 0;) {
		if (!home_path(parent, list[i]->d_name, folder) || !strcmp(folder, made) ||
		    !saved_is_of(folder, h))
			continue;
		if (!has_store(folder) || (++whole > keep.count && keep.count) ||
		    dated_is_old(list[i]->d_name, keep.days))
			prune(&p, folder);
	}
	list_free(list, count);
	return 0;
}
