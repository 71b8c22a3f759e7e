/* Decides which records of a journal a store still needs. */
#include "store/upkeep/replay.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "proto/event/event.h"
#include "proto/note/gap.h"
#include "proto/wire/unpack.h"
#include "store/db/identity.h"
#include "store/log/log.h"
#include "store/upkeep/aside.h"

bool replay_is_covered(uint64_t mark, uint64_t sequence)
{
	return mark - sequence <= UINT32_MAX;
}

/* A redaction keeps the hash of an entry. At a standalone workshop, it keeps the id instead. */
static bool is_same_event(struct span stored, struct span recorded)
{
	struct hash leaf[2];
	gap_leaf(stored, NULL, &leaf[0]);
	gap_leaf(recorded, NULL, &leaf[1]);
	if (hash_equal(&leaf[0], &leaf[1]))
		return true;
	struct fault ignored;
	Trac__Event *a = event_open(stored, &ignored), *b = event_open(recorded, &ignored);
	const bool is_same = a && b && a->id.len == EVENT_ID_SIZE && b->id.len == EVENT_ID_SIZE
			     && memcmp(a->id.data, b->id.data, EVENT_ID_SIZE) == 0;
	unpack_free(a);
	unpack_free(b);
	return is_same;
}

enum replay_need replay_find_need(struct txn *t, const struct journal_record *r)
{
	const uint32_t log = log_find(t, r->origin);
	uint64_t saved, stored;
	struct span entry;
	const bool has_saved = identity_read_saved(t, &saved);
	if (has_saved && replay_is_covered(saved, r->sequence))
		return REPLAY_NOTHING;

	if (identity_read_journal(t, &stored) && replay_is_covered(stored, r->sequence)) {
		/* Version 1.2.0 could give a new record a number below the mark. */
		const bool is_next = !has_saved && log && log != aside_find(t, r->origin)
				     && log_size(t, log) == r->first;
		return is_next ? REPLAY_ALL : REPLAY_ROWS;
	}
	if (!log || r->count == 0 || !log_entry(t, log, r->first, &entry)
	    || !is_same_event(entry, r->entry[0]))
		return REPLAY_ALL;
	return has_saved ? REPLAY_NOTHING : REPLAY_ROWS;
}

struct journal replay_journal_of(const struct store *s)
{
	struct journal j = { .fd = -1 };
	memcpy(j.store, store_uuid(s), JOURNAL_ID_SIZE);
	memcpy(j.key, store_salt(s), JOURNAL_ID_SIZE);
	return j;
}

static bool expects_journal(struct store *s)
{
	struct txn *t = txn_begin(s, false, &(struct fault){ 0 });
	uint64_t sequence;
	const bool has_mark = t && identity_read_journal(t, &sequence);
	txn_abort(t);
	return has_mark;
}

int replay_load(struct store *s, const char *home, struct buffer *file, struct fault *f)
{
	/* tracd may start or stop meanwhile, so the mark is read before and after the file. */
	const bool was_expected = expects_journal(s);
	if (journal_load(home, file, f) < 0)
		return -1;
	if (file->used >= JOURNAL_BYTES || !was_expected || !expects_journal(s))
		return 0;
	return fault_set(
		f, FAULT_ABSENT,
		"the journal of new events (%s) was deleted or truncated, so the last "
		"events before tracd ended may be lost. Check the last actions, and record "
		"the missing ones again",
		JOURNAL_PATH);
}

struct damage {
	struct txn *txn;
	bool is_found;
	uint64_t before; /* The sequence of the first record that follows lost events. */
};

static int note_damage(void *damage, const struct journal_record *r, bool follows_damage,
		       struct fault *f)
{
	struct damage *d = damage;
	(void)f;
	/* An unreadable record is no loss if the store has the events of a later one. */
	if (follows_damage && !d->is_found && replay_find_need(d->txn, r) == REPLAY_ALL) {
		d->is_found = true;
		d->before = r->sequence;
	}
	return 0;
}

/* The file was loaded before this transaction, which therefore has all records that were erased. */
static struct damage find_damage(struct store *s, const struct buffer *file)
{
	struct fault ignored; /* Other checks report an unreadable store. */
	struct journal j = replay_journal_of(s);
	struct damage d = { .txn = txn_begin(s, false, &ignored) };
	if (d.txn)
		journal_scan(&j, (struct span){ file->data, file->used }, note_damage, &d,
			     &ignored);
	txn_abort(d.txn);
	return d;
}

/* Fails as replay_load() does, and also if a record is damaged. A read can miss a record that tracd
 * is appending, and still see the next one, so a second read must find the same gap. */
static int load_undamaged(struct store *s, const char *home, struct buffer *file, struct fault *f)
{
	if (replay_load(s, home, file, f) < 0)
		return -1;
	const struct damage first = find_damage(s, file);
	if (!first.is_found)
		return 0;
	buffer_clear(file);
	if (replay_load(s, home, file, f) < 0)
		return -1;
	const struct damage second = find_damage(s, file);
	if (!second.is_found || second.before != first.before)
		return 0;
	return fault_set(f, FAULT_IO,
			 "the journal of new events (%s) has a damaged record, so some of the last "
			 "events may be lost. Check the last actions, and record the missing ones "
			 "again",
			 JOURNAL_PATH);
}

int replay_check(struct store *s, const char *home, struct fault *f)
{
	char path[2][PATH_MAX + sizeof JOURNAL_PATH];
	struct stat journal, directory;
	struct buffer file;
	const int rc = load_undamaged(s, home, &file, f);
	buffer_clear(&file);
	snprintf(path[0], sizeof path[0], "%s/" JOURNAL_PATH, home);
	snprintf(path[1], sizeof path[1], "%s/store", home);
	if (rc < 0 || lstat(path[0], &journal) < 0 || stat(path[1], &directory) < 0)
		return rc;
	/* The modes are compared because root, who often runs the check, can open any file. */
	if (journal.st_uid == directory.st_uid && (journal.st_mode & 0600) == 0600)
		return 0;
	return fault_set(f, FAULT_IO, "%s is not writable by the owner of its directory",
			 JOURNAL_PATH);
}

/* --- backups --- */

struct visit {
	struct txn *txn;
	struct replay_copy *copy;
};

static int collect_rows(void *visit, const struct journal_record *r, bool follows_damage,
			struct fault *f)
{
	const struct visit *v = visit;
	(void)follows_damage;
	if (replay_find_need(v->txn, r) != REPLAY_NOTHING)
		write_bytes(&v->copy->rows, r->rows.data, r->rows.size);
	return buffer_check(&v->copy->rows, FAULT_WORDS("the row of the database"), f);
}

static int append_entries(void *visit, const struct journal_record *r, bool follows_damage,
			  struct fault *f)
{
	const struct visit *v = visit;
	(void)follows_damage;
	(void)f;
	if (replay_find_need(v->txn, r) == REPLAY_ALL)
		log_append(v->txn, log_open(v->txn, r->origin), r->entry, r->count, NULL);
	return 0;
}

static int scan(struct replay_copy *c, struct txn *t, journal_visit *visit, struct fault *f)
{
	const struct span file = { c->file.data, c->file.used };
	return journal_scan(&c->journal, file, visit, &(struct visit){ t, c }, f) < 0 ? -1 : 0;
}

void replay_copy_read(struct replay_copy *c, struct store *s, const char *home)
{
	*c = (struct replay_copy){ .journal = replay_journal_of(s), .rows.max = SIZE_MAX / 2 };
	load_undamaged(s, home, &c->file, &c->lack);
	struct txn *t = txn_begin(s, false, &c->lack);
	if (!t || scan(c, t, collect_rows, &c->lack) < 0)
		c->file.used = c->rows.used = 0;
	txn_abort(t);
}

int replay_copy_add(void *replay_copy, struct txn *t, struct fault *f)
{
	return scan(replay_copy, t, append_entries, f);
}

void replay_copy_clear(struct replay_copy *c)
{
	buffer_clear(&c->file);
	buffer_clear(&c->rows);
}
