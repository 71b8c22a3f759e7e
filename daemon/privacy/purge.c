/*
 * After entries were emptied (store/log/emptied.h), the file of the store may still have their
 * bytes. It is replaced by a copy without them: at once while that takes a second, else in the
 * night, or after a night in which tracd did not run. Then the node records that it has them no
 * more, for trac erase --status of their author.
 */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/notify.h"
#include "daemon/privacy/internal.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"
#include "store/private/facts.h"

/* A disk copies it within a second or two. */
#define AT_ONCE_BYTES ((uint64_t)256 << 20)
#define HOUR_MS INT64_C(3600000)
#define NIGHT_FROM 2
#define NIGHT_TO 5
/* An hour, in microseconds. */
#define COPY_US "3600000000"
/* Files in store/aside/ are numbered. */
#define ASIDE_MAX 100
/* After a failure, such as a full disk. */
#define AGAIN_MS 3600000

/* --- the file --- */

bool purge_is_due(int64_t since_ms, int64_t now_ms, int zone_minutes)
{
	const int64_t local_ms = now_ms + zone_minutes * INT64_C(60000);
	const int64_t since_night_ms = (local_ms - NIGHT_FROM * HOUR_MS) % (24 * HOUR_MS);
	const int64_t night_end_ms = now_ms - since_night_ms + (NIGHT_TO - NIGHT_FROM) * HOUR_MS;
	return now_ms < night_end_ms || since_ms < night_end_ms;
}

/* Stores since when the purge waits, or 0. After a failure, the purge waits for a night. */
static void save_waiting_since(struct privacy *self, int64_t ms)
{
	struct fault ignored;
	struct private_db *db = privatedb_write(self->privatedb, &ignored);
	if (db)
		privatedb_commit(self->privatedb,
				 fact_note_number(db, FACT_STORE_PURGE_SINCE, ms, &ignored),
				 &ignored);
}

static int64_t waiting_since(struct privacy *self)
{
	struct fault ignored;
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	int64_t ms = 0;
	return db && fact_get_number(db, FACT_STORE_PURGE_SINCE, &ms, &ignored) > 0 ? ms : 0;
}

static bool is_time(struct privacy *self)
{
	const int64_t now_ms = clock_wall_ms();
	const time_t now = (time_t)(now_ms / 1000);
	struct tm at;
	if (clock_mono_ms() < self->clear_again_ms)
		return false;
	if (store_bytes(self->store) <= AT_ONCE_BYTES)
		return true;
	const int64_t since_ms = waiting_since(self);
	if (!since_ms)
		save_waiting_since(self, now_ms);
	const int machine_zone = localtime_r(&now, &at) ? (int)(at.tm_gmtoff / 60) : 0;
	return purge_is_due(since_ms ? since_ms : now_ms, now_ms,
			    commune_zone(self->settings->commune, now_ms, machine_zone));
}

/* What trac store repair and trac scope own have put aside is for people to remove. */
static void report_old_file(struct privacy *self)
{
	char path[sizeof self->settings->home + 32];
	struct fault f;
	for (unsigned i = 1; i < ASIDE_MAX; i++) {
		snprintf(path, sizeof path, "%s/store/aside/data-%u.mdb", self->settings->home, i);
		if (access(path, F_OK) < 0)
			continue;
		fault_set(&f, FAULT_REFUSED,
			  "an old copy of the database may still contain erased "
			  "names. Delete %s when you no longer need it",
			  path);
		alert_incident(self->runtime, &f);
	}
}

static void renew(struct privacy *self)
{
	struct fault f;
	struct txn *t;
	/* a large store takes longer than systemd waits for a sign of life */
	ledger_pause(self->ledger);
	notify_systemd("WATCHDOG_USEC=" COPY_US);
	const int rc = store_renew(self->store, &f);
	notify_systemd("WATCHDOG_USEC=30000000");
	if (rc < 0 && store_is_dead(self->store)) {
		runtime_fail(self->runtime, &f);
		return;
	}
	if (rc < 0) {
		fault_prefix(&f, "names that were erased from the logs are still in the database "
				 "file");
		self->clear_again_ms = clock_mono_ms() + AGAIN_MS;
	}
	alert_update(self->runtime, TOPIC_CLEAR, rc < 0 ? &f : NULL);
	t = rc == 0 ? ledger_write(self->ledger, &f) : NULL;
	if (t)
		emptied_clean(t, clock_wall_ms());
	ledger_settle(self->ledger);
	if (t && waiting_since(self))
		save_waiting_since(self, 0);
	if (t)
		report_old_file(self);
}

/* --- telling --- */

struct telling {
	unsigned count;
	struct emptied entry[GAPS_MAX];
	uint64_t index[GAPS_MAX];
	unsigned logs;
	char origin[GAPS_MAX][ORIGIN_MAX + 1];
	Trac__Cleared cleared[GAPS_MAX], *pointer[GAPS_MAX];
};

static void report_one(struct telling *w, struct txn *t, const struct emptied *e)
{
	const bool same = w->count > 0 && w->entry[w->count - 1].log == e->log;
	Trac__Cleared *c = &w->cleared[same ? w->logs - 1 : w->logs];
	if (!same) {
		trac__cleared__init(c);
		log_origin(t, e->log, w->origin[w->logs]);
		c->origin = w->origin[w->logs];
		c->index = &w->index[w->count];
		w->pointer[w->logs++] = c;
	}
	w->index[w->count] = e->index;
	w->entry[w->count++] = *e;
	c->n_index++;
}

static int record_cleared(struct privacy *self, struct telling *w, struct fault *f)
{
	Trac__Event e = TRAC__EVENT__INIT;
	e.n_cleared = w->logs;
	e.cleared = w->pointer;
	return record_own_event(self->record, &e, f);
}

static void tell(struct privacy *self, const struct emptied *first)
{
	struct telling w = { 0 };
	struct emptied e = *first;
	struct fault f;
	struct txn *t = txn_begin(self->store, false, &f);
	bool more = t != NULL;
	while (more && w.count < GAPS_MAX) {
		report_one(&w, t, &e);
		more = emptied_next(t, e.log, e.index + 1, &e);
	}
	txn_abort(t);
	if (!t || record_cleared(self, &w, &f) < 0)
		return; /* tried again with the next look */
	t = ledger_write(self->ledger, &f);
	for (unsigned i = 0; t && i < w.count; i++)
		emptied_forget(t, &w.entry[i]);
	ledger_settle(self->ledger);
	log_line(LOG_NOTE, "erase: %u redacted entries were removed from all database files",
		 w.count);
}

void purge_continue(struct privacy *self)
{
	struct emptied e, first;
	struct fault f;
	struct txn *t;
	bool bytes = false;
	ledger_settle(self->ledger);
	t = runtime_is_stopping(self->runtime) ? NULL : txn_begin(self->store, false, &f);
	if (!t)
		return;
	bool any = emptied_next(t, 0, 0, &first);
	e = first;
	for (bool more = any; more && !bytes; more = emptied_next(t, e.log, e.index + 1, &e))
		bytes = e.bytes;
	bytes = bytes || emptied_is_soiled(t);
	/* The new file must not inherit a name from a derived row. */
	const bool must_wait = bytes && ledger_may_show_redacted(self->ledger, t);
	txn_abort(t);
	if (bytes && !must_wait && is_time(self))
		renew(self);
	else if (any && !bytes && ledger_may_append(self->ledger))
		tell(self, &first);
}
