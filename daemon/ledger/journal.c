/*
 * Makes new entries durable in the journal, and adds them to the tail of the store. The late commit
 * (writer.c) saves their rows, commits the store, and then erases the journal.
 *
 * At the start, the records that the databases lack (store/upkeep/replay.h) return to the tail in
 * the same way. tracd therefore starts, and finds their events, also if it cannot commit them.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "daemon/ledger/internal.h"
#include "store/db/identity.h"
#include "store/db/tail.h"
#include "store/files/folder.h"
#include "store/files/room.h"
#include "store/upkeep/aside.h"
#include "store/upkeep/replay.h"

#define LATE_MS 200
#define RETRY_MS 1000
/* Beyond these limits the late commit runs at once, so that it stays short. */
#define LATE_ENTRIES_MAX 1024
#define LATE_BYTES_MAX (JOURNAL_BYTES * 3 / 4)
#define FOREIGN_PATH JOURNAL_PATH ".foreign"

/* Estimates of the space that the late commit needs: for an entry with its hashes and index keys,
 * and for a row with its search keys in the WAL and in the main file. */
#define SPACE_PER_ENTRY 256
#define SPACE_PER_ENTRY_BYTE 2
#define SPACE_PER_ROW_BYTE 16

struct journaling {
	struct journal file;
	bool is_ready;     /* The file is allocated, and the store has the format that says so. */
	uint64_t sequence; /* the number of the last record; random in a new store */
	struct job late;
	uint32_t log;     /* the log with new entries that are not announced, or 0 */
	unsigned entries; /* the number of those entries */
	uint64_t entry_bytes;
	struct buffer rows; /* the rows of all records that are not erased */
	size_t rows_end;    /* the end of the last record with rows */
	bool has_saved_rows;
	bool retries_rows;       /* Saving them has failed, for another reason than a lock. */
	bool is_only_in_memory;  /* The file has lost its records, and cannot be written again. */
	struct fault failure;    /* This is why the last late commit failed. */
	struct fault unreadable; /* This is why the file could not be replayed. */
};

/* --- replay --- */

struct replay {
	struct ledger *ledger;
	unsigned long long entries;
	bool has_damage, has_moved;
};

static int replay_entries(struct replay *p, const struct journal_record *r, struct fault *f)
{
	struct ledger *self = p->ledger;
	uint64_t size;
	const uint32_t log = ledger_open_log(self, r->origin, &size, f);
	if (!log)
		return -1;
	struct tail_group *g = log_make_tail_group(log, size, r->entry, r->count);
	g->sequence = self->journal->sequence;
	store_add_to_tail(self->store, g);
	self->journal->log = log;
	p->has_moved |= size != r->first;
	p->entries += r->count;
	return 0;
}

static int replay_record(void *replay, const struct journal_record *r, bool follows_damage,
			 struct fault *f)
{
	struct replay *p = replay;
	struct journaling *j = p->ledger->journal;
	struct txn *t = txn_begin(p->ledger->store, false, f);
	if (!t)
		return -1;
	const enum replay_need need = replay_find_need(t, r);
	if (txn_commit(t, f) < 0)
		return -1;
	if (need == REPLAY_NOTHING)
		return 0;

	if (!replay_is_covered(j->sequence, r->sequence))
		j->sequence = r->sequence;
	write_bytes(&j->rows, r->rows.data, r->rows.size);
	if (need != REPLAY_ALL)
		return 0;
	p->has_damage |= follows_damage;
	return replay_entries(p, r, f);
}

static void report_replay(const struct replay *p)
{
	const struct journal *file = &p->ledger->journal->file;
	struct fault f;
	if (file->dirty > file->end)
		log_line(LOG_NOTE, "the last record of the journal is incomplete, and is ignored");
	if (p->entries > 0)
		log_line(LOG_NOTE, "%llu events were recovered from the journal", p->entries);
	if (p->has_damage)
		fault_set(&f, FAULT_IO,
			  "the journal of new events was damaged, so some events from the "
			  "last second before tracd ended are lost. Check the last actions, "
			  "and record the missing ones again. Later events that were "
			  "recovered: %llu",
			  p->entries);
	else
		fault_set(&f, FAULT_IO,
			  "the database was restored or repaired while the journal held new "
			  "events. They were recorded again, but their references have "
			  "changed. Events: %llu",
			  p->entries);
	if (p->has_damage || p->has_moved)
		alert_incident(p->ledger->runtime, &f);
}

/* The events may belong to another node, so they are not recorded here. */
static int set_foreign_aside(struct ledger *self, struct fault *f)
{
	char from[sizeof self->settings->home + sizeof FOREIGN_PATH], to[sizeof from];
	snprintf(from, sizeof from, "%s/" JOURNAL_PATH, self->settings->home);
	snprintf(to, sizeof to, "%s/" FOREIGN_PATH, self->settings->home);
	journal_close(&self->journal->file);
	if (rename(from, to) < 0)
		return folder_fault(f, to, "cannot move the new file into place");
	fault_set(f, FAULT_IO,
		  "the journal held the last events of another database, and was "
		  "renamed to %.200s. To recover them, stop tracd, put that database "
		  "back, and rename the file to journal. Otherwise, delete the file",
		  to);
	alert_incident(self->runtime, f);
	return 0;
}

/* A full disk must not prevent the start. The late commit then tries again. */
static int commit_replayed(struct ledger *self, struct fault *f)
{
	if (!store_has_tail(self->store))
		return 0;
	struct txn *t = txn_begin(self->store, true, f);
	if (t && txn_commit(t, f) == 0)
		self->journal->log = 0;
	else if (f->code != FAULT_FULL)
		return fault_prefix(
			f, "cannot recover the last events from the journal, which keeps them");
	return 0;
}

static int replay(struct ledger *self, struct span file, struct fault *f)
{
	struct journaling *j = self->journal;
	struct replay p = { .ledger = self };
	const int is_foreign = journal_scan(&j->file, file, replay_record, &p, f);
	if (is_foreign)
		return is_foreign < 0 ? -1 : set_foreign_aside(self, f);
	if (journal_remember(&j->file, file, f) < 0)
		return -1;
	j->rows_end = j->rows.used ? j->file.end : 0;
	report_replay(&p);
	return commit_replayed(self, f);
}

/* The file may become readable again, so it is left alone, and nothing is recorded meanwhile. */
static void refuse_unreadable(struct ledger *self, const struct fault *why)
{
	struct journaling *j = self->journal;
	journal_close(&j->file);
	j->unreadable = *why;
	fault_prefix(&j->unreadable,
		     "nothing is recorded, and the last events may be missing. Stop tracd, run "
		     "trac store repair, and start tracd again. The cause");
	alert_raise(self->runtime, TOPIC_DAMAGE, &j->unreadable);
}

static int recover(struct ledger *self, struct fault *f)
{
	struct buffer file;
	struct fault why;
	int rc = replay_load(self->store, self->settings->home, &file, &why);
	if (rc < 0 && why.code == FAULT_ABSENT) {
		alert_incident(self->runtime, &why);
		rc = 0;
	}
	if (rc < 0 || journal_open(&self->journal->file, self->settings->home, &why) < 0) {
		refuse_unreadable(self, &why);
		rc = 0;
	} else {
		rc = replay(self, (struct span){ file.data, file.used }, f);
	}
	buffer_clear(&file);
	return rc;
}

/* --- opening and closing --- */

static void on_late(void *ledger)
{
	ledger_commit(ledger);
}

int journaling_create(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal = calloc(1, sizeof *j);
	job_init(&j->late, self->runtime, "commit the journal", on_late, self);
	buffer_init(&j->rows, SIZE_MAX / 2);
	j->file = replay_journal_of(self->store);

	/* Numbers are never used twice, although the records that had them are erased. */
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const bool has_mark = identity_read_journal(t, &j->sequence)
			      || identity_read_saved(t, &j->sequence);
	txn_abort(t);
	if (!has_mark)
		random_bytes(&j->sequence, sizeof j->sequence);
	return recover(self, f);
}

/* Older versions would ignore the journal, so the store gets a format that they refuse. */
int journaling_prepare(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	uint64_t mark;
	if (j->is_ready)
		return 0;
	if (j->unreadable.code) {
		*f = j->unreadable;
		return -1;
	}
	ledger_settle(self);
	struct txn *t = journal_allocate(&j->file, self->settings->home, f) < 0
				? NULL
				: txn_begin(self->store, true, f);
	if (!t)
		return -1;
	if (!identity_read_journal(t, &mark))
		identity_note_journal(t, j->sequence);
	j->is_ready = txn_commit(t, f) == 0;
	return j->is_ready ? 0 : -1;
}

static void remove_journal(struct ledger *self)
{
	char path[sizeof self->settings->home + sizeof JOURNAL_PATH];
	struct fault ignored; /* Both then stay, as after a crash. */
	struct txn *t = txn_begin(self->store, true, &ignored);
	if (!t)
		return;
	identity_forget_journal(t);
	snprintf(path, sizeof path, "%s/" JOURNAL_PATH, self->settings->home);
	if (txn_commit(t, &ignored) == 0)
		unlink(path);
}

void journaling_destroy(struct ledger *self)
{
	struct journaling *j = self->journal;
	if (!j)
		return;
	if (self->writer && !journaling_is_due(self) && !j->unreadable.code) {
		writer_destroy(self);
		remove_journal(self);
	}
	job_cancel(&j->late);
	journal_close(&j->file);
	buffer_clear(&j->rows);
	free(j);
	self->journal = NULL;
}

/* --- appending --- */

static void end_memory_alert(struct ledger *self)
{
	if (self->journal->is_only_in_memory)
		alert_clear(self->runtime, TOPIC_JOURNAL);
	self->journal->is_only_in_memory = false;
}

static int reinstate(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	if (!j->is_ready && j->file.end == 0)
		return 0;
	const int rc = journal_reinstate(&j->file, self->settings->home, f);
	if (rc >= 0)
		end_memory_alert(self);
	if (rc > 0)
		alert_incident_text(self->runtime,
				    FAULT_WORDS(
					    "the journal of new events was deleted or changed "
					    "while tracd was running, and was created again. No "
					    "event is lost. Find the program that did this"));
	if (rc < 0 && j->file.end > 0) {
		struct fault risk = *f;
		fault_prefix(&risk, "do not stop tracd. Its journal was deleted or changed, so the "
				    "last events or their recipients are only in memory. Fix this "
				    "error");
		j->is_only_in_memory = true;
		alert_update(self->runtime, TOPIC_JOURNAL, &risk);
	}
	return rc < 0 ? -1 : 0;
}

int journaling_check_file(struct ledger *self, struct fault *f)
{
	return store_check_writable(self->store, f) < 0 ? -1 : reinstate(self, f);
}

/* Fails unless the late commit would fit, with that many more entries and bytes. */
static int check_space(struct ledger *self, unsigned entries, uint64_t entry_bytes,
		       size_t row_bytes, struct fault *f)
{
	const struct journaling *j = self->journal;
	const uint64_t needed = ROOM_RESERVE + (j->is_ready ? 0 : JOURNAL_BYTES)
				+ SPACE_PER_ENTRY * (uint64_t)(j->entries + entries)
				+ SPACE_PER_ENTRY_BYTE * (j->entry_bytes + entry_bytes)
				+ SPACE_PER_ROW_BYTE * (j->rows.used + row_bytes);
	return disk_require_space(self, needed, f);
}

void ledger_explain_full(struct ledger *self, struct fault *f)
{
	if (f->code == FAULT_FULL && check_space(self, 0, 0, 0, f) < 0)
		disk_check_space(self);
}

int ledger_prepare_append(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	if (j->failure.code || j->retries_rows)
		ledger_commit(self);
	if (j->failure.code) {
		*f = j->failure;
		return -1;
	}
	return journaling_prepare(self, f);
}

static int write_record(struct ledger *self, const struct ledger_batch *b,
			const struct tail_group *g, struct fault *f)
{
	struct journaling *j = self->journal;
	char holding[ORIGIN_MAX + 1];
	struct journal_record r = { g->sequence, self->own.origin, g->first,
				    b->count,    b->entry,         b->rows };
	if (self->own.holding_log) {
		aside_origin(self->own.origin, holding);
		r.origin = holding;
	}
	const size_t before = j->rows.used;
	write_bytes(&j->rows, b->rows.data, b->rows.size);
	const int rc = journaling_check_file(self, f) < 0 ? -1 : journal_append(&j->file, &r, f);
	if (rc < 0) {
		j->rows.used = before;
		j->rows.failed = false;
	} else if (b->rows.size) {
		j->rows_end = j->file.end;
	}
	return rc;
}

int ledger_append(struct ledger *self, const struct ledger_batch *b, struct fault *f)
{
	struct journaling *j = self->journal;
	uint64_t *size = self->own.holding_log ? &self->own.holding_size : &self->own.size;
	const uint32_t log = self->own.holding_log ? self->own.holding_log : self->own.number;
	const uint64_t first = *size;
	uint64_t bytes = 0;
	for (unsigned i = 0; i < b->count; i++)
		bytes += b->entry[i].size;
	if (check_space(self, b->count, bytes, b->rows.size, f) < 0) {
		disk_check_space(self);
		return -1;
	}
	struct tail_group *g = log_make_tail_group(log, first, b->entry, b->count);
	g->sequence = j->sequence + 1;
	if (write_record(self, b, g, f) < 0) {
		free(g);
		ledger_report_failure(self, f);
		return -1;
	}
	store_add_to_tail(self->store, g);
	j->sequence++;
	j->log = log;
	j->entries += b->count;
	j->entry_bytes += bytes;
	*size += b->count;

	/* The clients continue while the index is updated. Their next requests are read later. */
	if (b->acknowledge)
		b->acknowledge(b->ctx);
	derive_entries(self, log, first, first + b->count, b->keys);
	if (j->entries >= LATE_ENTRIES_MAX || j->file.end >= LATE_BYTES_MAX)
		job_activate(&j->late);
	else if (j->entries == b->count)
		job_schedule(&j->late, LATE_MS);
	return 0;
}

struct span ledger_unsaved_rows(const struct ledger *self)
{
	return (struct span){ self->journal->rows.data, self->journal->rows.used };
}

/* --- the late commit --- */

bool journaling_is_due(const struct ledger *self)
{
	return self->journal->file.dirty > 0 || self->journal->log;
}

/* A locked or damaged private database must not stop the store, so its failure is only reported. */
static void save_rows(struct ledger *self)
{
	struct journaling *j = self->journal;
	struct fault f;
	j->has_saved_rows = j->rows.used == 0;
	if (j->has_saved_rows || !self->source.calls)
		return;
	j->has_saved_rows =
		self->source.calls->save_rows(self->source.ctx, ledger_unsaved_rows(self), &f) == 0;
	j->retries_rows = !j->has_saved_rows && f.code != FAULT_BUSY;
	if (!j->has_saved_rows)
		fault_prefix(&f, "private data of the last events, such as their recipients, is "
				 "only in the journal. tracd will keep trying to save it");
	if (!j->is_only_in_memory)
		alert_update(self->runtime, TOPIC_JOURNAL, j->has_saved_rows ? NULL : &f);
}

int journaling_begin(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	save_rows(self);
	if (!j->has_saved_rows)
		return 0;
	struct txn *t = ledger_write(self, f);
	if (t)
		identity_note_saved(t, j->sequence);
	return t ? 0 : -1;
}

uint32_t journaling_finish(struct ledger *self, int *rc, struct fault *f)
{
	struct journaling *j = self->journal;
	const uint32_t log = *rc == 0 ? j->log : 0;
	/* Records will remain, and this may be the last commit before tracd stops. */
	if (*rc < 0 || !j->has_saved_rows)
		reinstate(self, &(struct fault){ 0 });
	else
		end_memory_alert(self);
	if (*rc == 0) {
		j->log = j->entries = 0;
		j->entry_bytes = 0;
		*rc = journal_erase(&j->file, j->has_saved_rows ? 0 : j->rows_end, f);
	}
	if (*rc == 0 && j->has_saved_rows) {
		buffer_clear(&j->rows);
		j->rows_end = 0;
	}
	j->failure = *rc == 0 ? (struct fault){ 0 } : *f;
	job_cancel(&j->late);
	if (journaling_is_due(self))
		job_schedule(&j->late, RETRY_MS);
	return log;
}

int ledger_commit_entries(struct ledger *self, struct fault *f)
{
	if (store_has_tail(self->store))
		ledger_commit(self);
	if (!store_has_tail(self->store))
		return 0;
	*f = self->journal->failure;
	return f->code ? -1
		       : fault_set(f, FAULT_BUSY,
				   "the last events are still being saved. Try again");
}

int ledger_check_saved(const struct ledger *self, struct fault *f)
{
	if (!journaling_is_due(self) && !self->journal->unreadable.code)
		return 0;
	return fault_set(f, FAULT_BUSY,
			 "tracd cannot move the last events from its journal into its "
			 "databases. Run trac status for the reason");
}

int ledger_check_rows_saved(const struct ledger *self, struct fault *f)
{
	const struct journaling *j = self->journal;
	return j->rows.used || j->unreadable.code ? ledger_check_saved(self, f) : 0;
}
