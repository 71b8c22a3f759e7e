/* Walks a directory tree for backups and sealed keys, and orders them. */
#include "cli/backup/search.h"

#include <fts.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/backup/backup_dated.h"
#include "cli/backup/backup_private.h"
#include "cli/backup/old_archive.h"
#include "cli/backup/sealed_keys.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/home/drives.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/base/array.h"
#include "proto/event/event.h"
#include "proto/tree/digest.h"
#include "store/upkeep/backup.h"

/* The depth of DRIVE/tracd-NAME/DATE is 2. Users may add directories of their own above it. */
#define DEPTH_MAX 6

/* A place is a directory that holds a backup or sealed keys. */
struct place {
	char *path;
	bool is_inside; /* It is the given directory, or below it. */
	bool is_direct; /* It is the given directory, or a dated backup directly in it. */
	bool has_backup;
	struct hash keys_hash;
	struct timespec sealed; /* This is zero without keys. */
};

struct places {
	struct place *place;
	unsigned count, capacity;
};

/* --- walking --- */

/* Hidden directories include the desktop's trash. */
static bool is_skipped(const FTSENT *e)
{
	const char *suffix = strrchr(e->fts_name, '.');
	return e->fts_level > DEPTH_MAX || *e->fts_name == '.' || !strcmp(e->fts_name, ATTACHMENTS)
	       || (suffix && !strcmp(suffix, ".part"));
}

static void read_keys(struct place *p)
{
	char path[PATH_MAX];
	struct buffer bytes;
	struct digest digest;
	struct stat st;
	if (!home_path(p->path, SEALED_KEYS, path) || stat(path, &st) < 0 || !S_ISREG(st.st_mode))
		return;
	p->sealed = st.st_mtim;
	/* A time in the future comes from a wrong clock, and must not hide later keys. */
	if (st.st_mtime <= 0 || st.st_mtime > clock_now_ms() / 1000 + 86400)
		p->sealed = (struct timespec){ .tv_sec = 1 };
	buffer_init(&bytes, SEALED_KEYS_MAX);
	digest_init(&digest);
	if (file_read(path, &bytes, &(struct fault){ 0 }) == 0)
		digest_add(&digest, bytes.data, bytes.used);
	digest_end(&digest, &p->keys_hash);
	buffer_clear(&bytes);
}

static void add_place(struct places *all, const FTSENT *e, bool is_inside)
{
	const bool has_backup = made_exists(e->fts_path, SEALED_BACKUP)
				|| (made_exists(e->fts_path, "data.mdb")
				    && made_exists(e->fts_path, "tracd.conf"));
	if (!has_backup && !made_exists(e->fts_path, SEALED_KEYS))
		return;
	ARRAY_MORE(all->place, all->count, all->capacity);
	char *path = strdup(e->fts_path);
	struct place *p = &all->place[all->count++];
	*p = (struct place){ .path = path, .is_inside = is_inside, .has_backup = has_backup };
	p->is_direct = is_inside
		       && (e->fts_level == 0 || (e->fts_level == 1 && dated_is_name(e->fts_name)));
	read_keys(p);
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

/* `inside` is NULL for the given directory. Otherwise it names that directory, to be skipped. */
static void walk(struct places *all, const char *root, const char *inside)
{
	char *const roots[] = { (char *)root, NULL };
	FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_COMFOLLOW | FTS_NOCHDIR | FTS_NOSTAT,
			     by_name);
	if (!tree)
		return;
	for (FTSENT *e; (e = fts_read(tree));) {
		if (e->fts_info != FTS_D)
			continue;
		if ((e->fts_level > 0 && is_skipped(e)) || (inside && !strcmp(e->fts_path, inside)))
			fts_set(tree, e, FTS_SKIP);
		else {
			add_place(all, e, !inside);
		}
	}
	fts_close(tree);
}

/* Adds the rest of the drive or, for a dated backup elsewhere, the backups next to it. */
static void walk_around(struct places *all, const char *directory)
{
	char inside[PATH_MAX], root[PATH_MAX];
	if (!realpath(directory, inside))
		return;
	if (drive_containing(inside, root)) {
		walk(all, root, inside);
		return;
	}
	const char *slash = strrchr(inside, '/');
	snprintf(root, sizeof root, "%.*s", (int)(slash - inside), inside);
	if (dated_is_name(slash + 1))
		walk(all, root, inside);
}

/* --- whose backups --- */

static bool read_node(const struct place *p, struct home *out)
{
	return p->has_backup && backup_read_node(p->path, out, &(struct fault){ 0 }) == 0;
}

static bool is_same_node(const struct place *a, const struct home *of_a, const struct place *b,
			 const struct home *of_b)
{
	return saved_is_of(a->path, of_b) || saved_is_of(b->path, of_a);
}

/* Returns 1 if the given directory identifies a node, 0 if it has no readable backup, or -1. */
static int identify(const struct places *all, const char *directory, struct home *node,
		    struct fault *f)
{
	char last[PATH_MAX], data[PATH_MAX];
	const struct place *first = NULL;
	struct home other;
	const char *own = dated_previous(directory, NULL, last) ? last : directory;
	if (backup_find_data(own, data) && backup_read_node(own, node, f) == 0)
		return 1;
	for (unsigned i = 0; i < all->count; i++) {
		const struct place *p = &all->place[i];
		if (!p->is_inside || !read_node(p, &other))
			continue;
		if (first && !is_same_node(first, node, p, &other))
			return fault_set(
				f, FAULT_USAGE,
				"%.150s holds the backups of several nodes, such as %.150s "
				"and %.150s. Give the directory of one node",
				directory, first->path, p->path);
		if (!first)
			*node = other;
		first = first ? first : p;
	}
	return first != NULL;
}

/* A workshop that has joined a network also recognises its backups as a standalone workshop. */
static void follow_join(const struct places *all, struct home *node)
{
	struct home other;
	for (unsigned i = 0; i < all->count; i++) {
		if (read_node(&all->place[i], &other) && !strcmp(other.standalone, node->network)
		    && strcmp(other.network, node->network) != 0)
			*node = other;
	}
}

/* --- ordering --- */

/* Nobody has confirmed that an interrupted backup reached the disk, so it is verified first. An
 * encrypted one was read back before it got its name. */
static bool is_readable(const char *folder)
{
	char store[PATH_MAX];
	struct private_counts counts;
	struct fault ignored;
	struct home node;
	struct backup b = {
		.name = folder, .authority = &node.authority, .own = &node.self.key, .keyless = true
	};
	if (made_exists(folder, SEALED_BACKUP))
		return true;
	return home_path(folder, "data.mdb", store)
	       && home_read_keyless(folder, &node, &ignored) == 0
	       && store_backup_look(&b, store, &ignored) == 0
	       && private_verify(folder, &counts, &ignored) == 0 && !old_archive_is_damaged(folder);
}

static void describe(struct found_backup *b, const char *path, const struct home *node)
{
	int64_t made_ms;
	b->state = manifest_read(path, &made_ms);
	dated_read(&b->order, path, node);
	b->order.is_incomplete = b->state < BACKUP_UNLISTED;
	if (b->state == BACKUP_TRUNCATED || (b->order.is_incomplete && !is_readable(path)))
		b->order.is_known = false;
	snprintf(b->made, sizeof b->made, "%.10s", b->order.name);
	if (made_ms)
		civil_format(made_ms, clock_zone(made_ms), b->made);
}

static void add_backup(struct backup_search *s, const char *path)
{
	struct found_backup b = { 0 };
	describe(&b, path, &s->node);
	ARRAY_MORE(s->backup, s->count, s->capacity);
	b.path = strdup(path);
	unsigned at = s->count++;
	for (; at > 0 && dated_is_newer(&b.order, &s->backup[at - 1].order); at--)
		s->backup[at] = s->backup[at - 1];
	s->backup[at] = b;
}

static void choose(struct backup_search *s, const struct places *all)
{
	const struct place *only = NULL;
	unsigned inside = 0;
	for (unsigned i = 0; i < all->count; i++) {
		if (all->place[i].is_inside && all->place[i].has_backup && inside++ == 0)
			only = &all->place[i];
	}
	const bool is_single = inside == 1 && !strcmp(only->path, s->from);
	for (unsigned i = 0; !s->chosen && inside && i < s->count; i++) {
		if (!is_single || !strcmp(s->backup[i].path, s->from))
			s->chosen = &s->backup[i];
	}
	if (!s->chosen)
		return;
	s->is_elsewhere = strncmp(s->chosen->path, s->from, strlen(s->from)) != 0;
	if (is_single && only->sealed.tv_sec)
		home_path(only->path, SEALED_KEYS, s->keys);
	snprintf(s->from, sizeof s->from, "%s", s->chosen->path);
}

/* --- keys --- */

static bool is_earlier(struct timespec a, struct timespec b)
{
	return a.tv_sec != b.tv_sec ? a.tv_sec < b.tv_sec : a.tv_nsec < b.tv_nsec;
}

/* Up to 1.6.0, a dated backup copied the keys of the last one, so the oldest copy dates them. */
static struct timespec first_sealed(const struct places *all, const struct place *p)
{
	struct timespec first = p->sealed;
	for (unsigned i = 0; i < all->count; i++) {
		const struct place *copy = &all->place[i];
		if (copy->sealed.tv_sec && is_earlier(copy->sealed, first)
		    && !memcmp(&copy->keys_hash, &p->keys_hash, sizeof p->keys_hash))
			first = copy->sealed;
	}
	return first;
}

/* Keys are opaque without the passphrase. Outside a backup, only their directory identifies them:
 * trac init names it after the node. */
static bool may_be_keys_of(const struct place *p, const struct home *node)
{
	char folder[NAME_MAX + 1];
	const char *slash = strrchr(p->path, '/'), *name = slash ? slash + 1 : p->path;
	if (p->has_backup)
		return saved_is_of(p->path, node);
	drive_name_folder(node, folder);
	return p->is_direct || !strcmp(name, folder) || !strcmp(name, node->self.name)
	       || !strcmp(name, folder + strlen(BACKUP_FOLDER));
}

static void choose_keys_of(struct backup_search *s, const struct places *all)
{
	struct timespec latest = { 0 };
	for (unsigned i = 0; i < all->count; i++) {
		const struct place *p = &all->place[i];
		if (!p->sealed.tv_sec || !may_be_keys_of(p, &s->node)
		    || is_earlier(first_sealed(all, p), latest))
			continue;
		latest = first_sealed(all, p);
		home_path(p->path, SEALED_KEYS, s->keys);
	}
}

/* Keys of an unknown node are used if the directory holds them itself, or holds no others. */
static void choose_only_keys(struct backup_search *s, const struct places *all)
{
	const struct place *found = NULL;
	for (unsigned i = 0; i < all->count; i++) {
		const struct place *p = &all->place[i];
		if (!p->sealed.tv_sec || !p->is_inside || p->has_backup)
			continue;
		if (found && !found->is_direct)
			return;
		found = found ? found : p;
	}
	if (found)
		home_path(found->path, SEALED_KEYS, s->keys);
}

/* --- the search --- */

/* Such a backup is listed as damaged, instead of being passed over in silence. */
static bool has_lost_label(const struct place *p)
{
	struct backup_label label;
	return p->is_inside && made_exists(p->path, SEALED_BACKUP)
	       && !backup_label_read(p->path, &label);
}

static int search(struct backup_search *s, struct places *all, const struct home *node,
		  struct fault *f)
{
	walk(all, s->from, NULL);
	walk_around(all, s->from);
	if (node)
		s->node = *node;
	const int is_identified = node ? 1 : identify(all, s->from, &s->node, f);
	if (is_identified < 0)
		return -1;
	if (is_identified)
		follow_join(all, &s->node);
	for (unsigned i = 0; is_identified && i < all->count; i++) {
		const struct place *p = &all->place[i];
		if (p->has_backup && (saved_is_of(p->path, &s->node) || has_lost_label(p)))
			add_backup(s, p->path);
	}
	choose(s, all);
	if (!*s->keys && is_identified)
		choose_keys_of(s, all);
	if (!*s->keys && !s->chosen)
		choose_only_keys(s, all);
	return 0;
}

int search_backups(struct backup_search *s, const char *directory, const struct home *node,
		   struct fault *f)
{
	struct places all = { 0 };
	*s = (struct backup_search){ 0 };
	size_t size = strlen(directory);
	while (size > 1 && directory[size - 1] == '/')
		size--;
	snprintf(s->from, sizeof s->from, "%.*s", (int)size, directory);
	store_guard(lang_text);
	const int rc = search(s, &all, node, f);
	for (unsigned i = 0; i < all.count; i++)
		free(all.place[i].path);
	free(all.place);
	return rc;
}

void search_clear(struct backup_search *s)
{
	for (unsigned i = 0; i < s->count; i++)
		free(s->backup[i].path);
	free(s->backup);
	*s = (struct backup_search){ 0 };
}

/* --- output --- */

void search_print_choice(const struct backup_search *s, const struct context *c)
{
	const struct found_backup *b = s->chosen;
	char made[sizeof b->made];
	if (!b)
		return;
	snprintf(made, sizeof made, "%.10s%s%.5s", b->made, b->made[10] ? " " : "",
		 b->made[10] ? b->made + 11 : "");
	if (!c->json && !c->quiet)
		fprintf(c->out,
			s->is_elsewhere ? _("the newest backup on that drive is %s, made on %s\n")
			: s->count > 1 && b == s->backup
				? _("the newest backup in that directory is %s, made on %s\n")
				: _("the backup %s was made on %s\n"),
			safe(b->path), made);
	fflush(c->out);
	if (dated_has_more(&s->backup->order, &b->order))
		fprintf(c->err, _("another backup of this node has newer data: %s\n"),
			safe(s->backup->path));
	if (b->state == BACKUP_INTERRUPTED)
		fprintf(c->err, "%s\n",
			_("this backup was interrupted, so attachments may be missing. A restore "
			  "takes them from the node's other backups, where possible"));
	if (b->state == BACKUP_TRUNCATED)
		fprintf(c->err, "%s\n",
			_("this backup lacks files that it once had, so names and notes may be "
			  "missing"));
	for (const struct found_backup *other = b + 1; other < s->backup + s->count; other++) {
		if (!other->order.is_known && dated_is_named_later(&other->order, &b->order))
			fprintf(c->err, _("the later backup %s is damaged, and is not used\n"),
				safe(other->path));
	}
}

json_t *search_json(const struct backup_search *s, json_t *object)
{
	const struct found_backup *b = s->chosen;
	json_object_set_new(object, "made", b ? json_string(b->made) : json_null());
	json_object_set_new(object, "complete",
			    !b || b->state == BACKUP_UNLISTED
				    ? json_null()
				    : json_boolean(b->state == BACKUP_COMPLETE));
	return object;
}
