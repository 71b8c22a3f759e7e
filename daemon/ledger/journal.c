/*
 * Makes new entries durable in the journal, and adds them to the tail of the store. The late commit
 * (writer.c) saves their rows, commits the store, and then erases the journal.
 *
 * The store notes the last record that it has. A replay therefore never repeats entries that were
 * moved or cut since, even if their record could not be erased.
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
#include "store/home/journal.h"
#include "store/upkeep/aside.h"

#define LATE_MS 200
#define RETRY_MS 1000
/* Beyond these limits the late commit runs at once, so that it stays short. */
#define LATE_ENTRIES_MAX 1024
#define LATE_BYTES_MAX (JOURNAL_BYTES * 3 / 4)
#define FOREIGN_PATH JOURNAL_PATH ".foreign"

struct journaling {
	struct journal file;
	bool is_ready;     /* The file is allocated, and the store has the format that says so. */
	uint64_t sequence; /* This is that of the last record. Each journal starts at random. */
	struct job late;
	uint32_t log;     /* The observers have not heard of new entries in this log, or it is 0. */
	unsigned entries; /* This counts them. */
	struct buffer rows; /* These are the rows of all records that are not erased. */
	size_t rows_end;    /* The last record with rows ends here. */
	bool has_saved_rows;
	struct fault failure; /* This is why the last late commit failed. */
};

/* --- replay --- */

struct replay {
	struct ledger *ledger;
	struct txn *txn;
	bool has_mark;
	uint64_t mark;
	unsigned long long entries;
	bool has_damage, has_moved;
};

/* Without its mark, as after a restore, the store may still have the entries. */
static bool is_stored(const struct replay *p, uint32_t log, const struct journal_record *r)
{
	struct span there;
	return (p->has_mark && p->mark - r->sequence <= UINT32_MAX)
	       || (r->count > 0 && log_entry(p->txn, log, r->first, &there)
		   && span_equal(there, r->entry[0]));
}

static int replay_record(void *replay, const struct journal_record *r, bool follows_damage,
			 struct fault *f)
{
	struct replay *p = replay;
	struct journaling *j = p->ledger->journal;
	j->sequence = r->sequence;
	write_bytes(&j->rows, r->rows.data, r->rows.size);
	if (j->rows.failed)
		return fault_set(f, FAULT_FULL, "not enough memory");
	if (is_stored(p, log_find(p->txn, r->origin), r))
		return 0;

	const uint32_t log = log_open(p->txn, r->origin);
	p->has_damage |= follows_damage;
	p->has_moved |= log_size(p->txn, log) != r->first;
	p->entries += r->count;
	log_append(p->txn, log, r->entry, r->count, NULL);
	identity_note_journal(p->txn, r->sequence);
	return 0;
}

static void report_replay(const struct replay *p)
{
	struct fault f;
	if (p->entries == 0)
		return;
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

static int replay(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	struct replay p = { .ledger = self, .txn = txn_begin(self->store, true, f) };
	if (!p.txn)
		return -1;
	p.has_mark = identity_read_journal(p.txn, &p.mark);
	const int is_foreign = journal_read(&j->file, replay_record, &p, f);
	if (is_foreign < 0) {
		txn_abort(p.txn);
		return -1;
	}
	if (txn_commit(p.txn, f) < 0)
		return fault_prefix(
			f, "cannot recover the last events from the journal, which keeps them");
	/* Later records may have been erased, and their numbers must not be used again. */
	if (p.has_mark && p.mark - j->sequence <= UINT32_MAX)
		j->sequence = p.mark;
	j->rows_end = j->rows.used ? j->file.end : 0;
	report_replay(&p);
	return is_foreign ? set_foreign_aside(self, f) : 0;
}

/* --- opening and closing --- */

static void on_late(void *ledger)
{
	ledger_commit(ledger);
}

int journaling_create(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal = calloc(1, sizeof *j);
	if (!j)
		return fault_set(f, FAULT_FULL, "not enough memory");
	job_init(&j->late, self->runtime, "commit the journal", on_late, self);
	buffer_init(&j->rows, SIZE_MAX / 2);
	memcpy(j->file.store, store_uuid(self->store), JOURNAL_ID_SIZE);
	memcpy(j->file.key, store_salt(self->store), JOURNAL_ID_SIZE);
	const int exists = journal_open(&j->file, self->settings->home, f);
	if (exists < 0 || random_fill(&j->sequence, sizeof j->sequence, f) < 0)
		return -1;
	return exists ? replay(self, f) : 0;
}

/* Older versions would ignore the journal, so the store gets a format that they refuse. */
int journaling_prepare(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	uint64_t mark;
	if (j->is_ready)
		return 0;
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
	if (self->writer && !journaling_is_due(self)) {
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

int ledger_prepare_append(struct ledger *self, struct fault *f)
{
	struct journaling *j = self->journal;
	if (j->failure.code)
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
	const int rc = j->rows.failed
			       ? fault_set(f, FAULT_FULL, "not enough memory to record events")
		       : store_check_writable(self->store, f) < 0 ? -1
								  : journal_append(&j->file, &r, f);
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
	struct tail_group *g = log_make_tail_group(log, first, b->entry, b->count);
	if (!g)
		return fault_set(f, FAULT_FULL, "not enough memory to record events");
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
void journaling_save_rows(struct ledger *self)
{
	struct journaling *j = self->journal;
	struct fault f;
	j->has_saved_rows = j->rows.used == 0;
	if (j->has_saved_rows || !self->source.calls)
		return;
	j->has_saved_rows =
		self->source.calls->save_rows(self->source.ctx, ledger_unsaved_rows(self), &f) == 0;
	if (!j->has_saved_rows)
		fault_prefix(&f, "the recipients of the last hand-overs are only in the journal. "
				 "tracd will keep trying to save them");
	alert_update(self->runtime, TOPIC_JOURNAL, j->has_saved_rows ? NULL : &f);
}

uint32_t journaling_finish(struct ledger *self, int *rc, struct fault *f)
{
	struct journaling *j = self->journal;
	const uint32_t log = *rc == 0 ? j->log : 0;
	if (*rc == 0) {
		j->log = j->entries = 0;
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
	if (!journaling_is_due(self))
		return 0;
	return fault_set(f, FAULT_BUSY,
			 "tracd cannot move the last events from its journal into its "
			 "databases. Run trac status for the reason");
}
