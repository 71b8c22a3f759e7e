/* Names dated backups, finds the newest and removes old ones. */
#include "cli/backup/backup_dated.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/backup/backup_attachments.h"
#include "cli/backup/manifest.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/output/clock.h"
#include "proto/calendar/civil.h"
#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "store/files/folder.h"
#include "store/upkeep/backup.h"

#define DAY_FORM "dddd-dd-dd"
#define TIME_FORM "dddd-dd-dd-dddddd"

/* --- one folder --- */

static bool has_store(const char *folder)
{
	char data[PATH_MAX];
	return backup_find_data(folder, data);
}

static bool is_complete(const char *folder)
{
	int64_t made_ms;
	return manifest_read(folder, &made_ms) >= BACKUP_UNLISTED;
}

bool saved_is_of(const char *folder, const struct home *h)
{
	struct backup_label of;
	struct verifier authority;
	struct fault ignored;
	if (!backup_label_read(folder, &of)) {
		home_member(folder, of.member);
		/* an incomplete backup may lack the authority's key */
		if (home_authority(folder, &authority, of.network, &ignored) < 0)
			return !strcmp(of.member, h->self.name) ||
			       is_standalone_member(h->standalone, of.member);
	}
	return !strcmp(of.network, h->standalone) ||
	       (!strcmp(of.network, h->network) && !strcmp(of.member, h->self.name));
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

static int remove_file(const char *folder, const char *name, struct fault *f)
{
	char path[PATH_MAX], new[32];
	snprintf(new, sizeof new, "%s.new", name);
	if (home_path(folder, new, path))
		unlink(path);
	if (home_path(folder, name, path) && unlink(path) && errno != ENOENT)
		return fault_set(f, FAULT_IO, "%s cannot be removed: %s", name, strerror(errno));
	return 0;
}

/* The file that identifies a backup is deleted last, so that after a crash it is still recognised
 * and deleted later. The first deletion keeps it from being taken for a whole one. */
static int remove_files(const char *folder, struct fault *f)
{
	static const char *const sealed_file[] = { ".new", SEALED_KEYS, SEALED_BACKUP, NULL };
	const bool is_plain = made_exists(folder, "tracd.conf");
	char path[PATH_MAX];
	if (remove_file(folder, made_exists(folder, "data.mdb") ? "data.mdb" : MANIFEST_FILE, f) ||
	    made_path(folder, ATTACHMENTS, path, f) || attachments_remove(path, f))
		return -1;
	for (const char *const *name = is_plain ? backup_file : sealed_file; *name; name++) {
		if (remove_file(folder, *name, f))
			return -1;
	}
	return 0;
}

static int remove_saved(const char *folder, struct fault *f)
{
	struct dirent **foreign = NULL;
	int count = scandir(folder, &foreign, is_foreign, NULL);
	list_free(foreign, count);
	if (count > 0)
		return fault_set(f, FAULT_REFUSED, "the directory contains files that are not part "
						   "of a backup");
	if (remove_files(folder, f))
		return -1;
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

void dated_take(struct dated *d, const struct description *held)
{
	d->is_known = true;
	d->own_entries = held->private.own_entries;
	d->entries = held->label.entries;
	d->private_origin = held->private.state.origin;
	d->private_changes = held->private.state.changes;
}

static void read_description(struct dated *d, const char *folder)
{
	struct buffer text;
	struct description held;
	if (coverage_read(folder, &text, &held, &(struct fault){ 0 }) == 0)
		dated_take(d, &held);
	buffer_clear(&text);
}

void dated_read(struct dated *d, const char *folder, const struct home *of)
{
	char file[PATH_MAX], name[DATED_SIZE];
	const char *slash = strrchr(folder, '/'), *own_name = slash ? slash + 1 : folder;
	struct backup_weight w;
	struct private_held held;
	struct fault ignored;
	struct stat st = { 0 };
	if (backup_find_data(folder, file))
		stat(file, &st);
	name_at((int64_t)st.st_mtime * 1000, TIME_FORM, name);
	dated_init(d, dated_is_name(own_name) ? own_name : name);
	if (made_exists(folder, SEALED_BACKUP)) {
		read_description(d, folder);
		return;
	}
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
		    (has_store(out) || made_exists(out, "tracd.conf") ||
		     access(out, W_OK | X_OK) < 0))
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

void saved_prune(const struct pruning *p, const char *folder)
{
	const size_t size = strlen(folder);
	const bool holds_new = !strncmp(p->new->folder, folder, size) &&
			       p->new->folder[size] == '/';
	struct fault f;
	const bool bad = coverage_check(p->new, folder, &f) ||
			 (holds_new ? remove_files(folder, &f) : remove_saved(folder, &f));
	p->told(p->ctx, folder, bad ? &f : NULL);
}

/* A crash during the first write leaves only a temporary file, which does not name its node. */
static bool is_just_begun(const char *folder)
{
	return !has_store(folder) && !made_exists(folder, "tracd.conf") &&
	       (made_exists(folder, ".new") || made_exists(folder, SEALED_BACKUP ".new"));
}

int dated_prune(const struct pruning *p, const char *parent, struct dated_keep keep,
		struct fault *f)
{
	const struct home *h = p->new->home;
	struct dirent **names = NULL;
	char folder[PATH_MAX];
	unsigned count = 0;
	const int all = scandir(parent, &names, is_dated, by_name);
	if (all < 0)
		return fault_set(f, FAULT_IO, "%s cannot be read: %s", parent, strerror(errno));
	struct dated *list = calloc((size_t)all + 1, sizeof *list);
	for (int i = all; i-- > 0;) {
		if (!home_path(parent, names[i]->d_name, folder) || !strcmp(folder, p->new->folder))
			continue;
		if (is_just_begun(folder))
			saved_prune(p, folder);
		if (!saved_is_of(folder, h))
			continue;
		if (is_complete(folder))
			dated_read(&list[count++], folder, h);
		else
			saved_prune(p, folder);
	}
	list_free(names, all);
	dated_sort(list, count);
	for (unsigned i = 0; i < count; i++) {
		if (dated_is_due(list, count, i, keep) && home_path(parent, list[i].name, folder))
			saved_prune(p, folder);
	}
	free(list);
	return 0;
}
