/* Names dated backups, finds the newest and removes old ones. */
#include "cli/backup/backup_dated.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_archive.h"
#include "cli/backup/backup_attachments.h"
#include "cli/backup/backup_private.h"
#include "cli/backup/manifest.h"
#include "cli/core/output/clock.h"
#include "cli/node/sealed_keys.h"
#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "store/files/folder.h"
#include "store/upkeep/backup.h"

#define DAY_MS INT64_C(86400000)
#define DAY_FORM "dddd-dd-dd"
#define TIME_FORM "dddd-dd-dd-dddddd"

/* --- one folder --- */

static bool has_store(const char *folder)
{
	return made_exists(folder, "data.mdb");
}

static bool is_complete(const char *folder)
{
	int64_t made_ms;
	return manifest_read(folder, &made_ms) >= BACKUP_UNLISTED;
}

bool saved_is_of(const char *folder, const struct home *h)
{
	char member[MEMBER_NAME_MAX + 1], network[NETWORK_MAX + 1];
	struct verifier authority;
	struct fault ignored;
	home_member(folder, member);
	/* an incomplete backup may lack the authority's key */
	if (home_authority(folder, &authority, network, &ignored) < 0)
		return !strcmp(member, h->self.name) || is_standalone_member(h->standalone, member);
	return !strcmp(network, h->standalone) ||
	       (!strcmp(network, h->network) && !strcmp(member, h->self.name));
}

bool saved_is_foreign(const char *name)
{
	if (backup_is_file_name(name))
		return false;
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
		return fault_set(f, FAULT_REFUSED, "the directory contains files that are not part "
						   "of a backup");
	/* Without its store, a half-removed backup is never taken for a whole one. */
	if (home_path(folder, "data.mdb", path))
		unlink(path);
	if (made_path(folder, ATTACHMENTS, path, f) || attachments_remove(path, f))
		return -1;
	for (size_t i = 0; backup_file[i]; i++) {
		snprintf(new, sizeof new, "%s.new", backup_file[i]);
		if (home_path(folder, new, path))
			unlink(path);
		if (home_path(folder, backup_file[i], path) && unlink(path) && errno != ENOENT)
			return fault_set(f, FAULT_IO, "%s cannot be removed: %s", backup_file[i],
					 strerror(errno));
	}
	return rmdir(folder) ? fault_set(f, FAULT_IO,
		"the backup directory cannot be removed: %s", strerror(errno)) : 0;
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

void dated_init(struct dated *d, const char *name)
{
	char day[2][DATED_SIZE];
	struct civil then, today;
	*d = (struct dated){ 0 };
	snprintf(d->name, sizeof d->name, "%.*s", DATED_SIZE - 1, name);
	snprintf(day[0], DATED_SIZE, "%.*s", (int)strlen(DAY_FORM), name);
	dated_day(clock_now_ms(), day[1]);
	if (civil_parse(day[0], 0, &then) == 0 && civil_parse(day[1], 0, &today) == 0)
		d->days_old = (civil_to_ms(&today) - civil_to_ms(&then)) / DAY_MS;
}

void dated_read(struct dated *d, const char *folder, const struct home *of)
{
	char file[PATH_MAX], name[DATED_SIZE];
	const char *slash = strrchr(folder, '/'), *own_name = slash ? slash + 1 : folder;
	struct backup_weight w;
	struct private_held held;
	struct fault ignored;
	struct stat st = { 0 };
	if (home_path(folder, "data.mdb", file))
		stat(file, &st);
	name_at((int64_t)st.st_mtime * 1000, TIME_FORM, name);
	dated_init(d, dated_is_name(own_name) ? own_name : name);
	if (store_backup_weigh(&of->self.key, file, &w, &ignored) < 0)
		return;
	d->is_known = true;
	d->own_entries = w.own_entries;
	d->entries = w.own_scope ? 0 : w.entries;
	if (private_read_held(folder, &held, &ignored) == 0) {
		d->private_origin = held.state.origin;
		d->private_changes = held.state.changes;
	}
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

bool dated_previous(const char *parent, const struct home *of, char out[PATH_MAX])
{
	struct dirent **names = NULL;
	struct dated last = { 0 }, one;
	const int count = scandir(parent, &names, is_dated, by_name);
	for (int i = 0; i < count; i++) {
		dated_init(&one, names[i]->d_name);
		if (home_path(parent, one.name, out) && has_store(out) &&
		    (!of || saved_is_of(out, of)) &&
		    (!*last.name || dated_is_named_later(&one, &last)))
			last = one;
	}
	list_free(names, count);
	return *last.name && home_path(parent, last.name, out);
}

struct pruning {
	const char *made, *home_path;
	const struct home *home;
	dated_told *told;
	void *ctx;
};

int saved_covers_keys(const char *made, struct fault *f)
{
	return made_exists(made, SEALED_KEYS) ? 0
		: fault_set(f, FAULT_REFUSED, "the old backup contains the keys, and the new "
					      "backup does not. Make a backup with --keys, or "
					      "remove the old one yourself");
}

/* Checks that the new backup has everything that the old one has. */
static int covers(const struct pruning *p, const char *folder, struct fault *f)
{
	char old[2][PATH_MAX], new[2][PATH_MAX];
	if (!home_path(folder, "data.mdb", old[0]) || !home_path(p->made, "data.mdb", new[0]) ||
	    !home_path(folder, ATTACHMENTS, old[1]) || !home_path(p->made, ATTACHMENTS, new[1]))
		return fault_set(f, FAULT_USAGE, "the backup's path is too long");
	if (store_backup_covers(&p->home->self.key, old[0], new[0], f) ||
	    (has_store(folder) &&
	     private_covers_folder(p->home_path, &p->home->self.key, folder, f)) ||
	    attachments_cover(old[1], new[1], f))
		return -1;
	return made_exists(folder, SEALED_KEYS) ? saved_covers_keys(p->made, f) : 0;
}

/* Removes a backup that is too old or incomplete, unless it has data that the new one lacks. */
static void prune(const struct pruning *p, const char *folder)
{
	struct fault f;
	bool bad = covers(p, folder, &f) || remove_saved(folder, &f);
	p->told(p->ctx, folder, bad ? &f : NULL);
}

int dated_prune(const char *parent, const char *made, struct dated_keep keep, const char *home,
		const struct home *h, dated_told *told, void *ctx, struct fault *f)
{
	const struct pruning p = {
		.made = made, .home_path = home, .home = h, .told = told, .ctx = ctx,
	};
	struct dirent **names = NULL;
	char folder[PATH_MAX];
	unsigned count = 0;
	const int all = scandir(parent, &names, is_dated, by_name);
	if (all < 0)
		return fault_set(f, FAULT_IO, "%s cannot be read: %s", parent, strerror(errno));
	struct dated *list = calloc((size_t)all + 1, sizeof *list);
	for (int i = all; list && i-- > 0;) {
		if (!home_path(parent, names[i]->d_name, folder) || !strcmp(folder, made))
			continue;
		/* A crash during the first write leaves only that temporary file. */
		if (made_exists(folder, ".new") && !made_exists(folder, "tracd.conf") &&
		    !has_store(folder))
			prune(&p, folder);
		if (!saved_is_of(folder, h))
			continue;
		if (is_complete(folder))
			dated_read(&list[count++], folder, h);
		else
			prune(&p, folder);
	}
	list_free(names, all);
	dated_sort(list, count);
	for (unsigned i = 0; i < count; i++) {
		if (dated_is_due(list, count, i, keep) && home_path(parent, list[i].name, folder))
			prune(&p, folder);
	}
	free(list);
	return 0;
}
