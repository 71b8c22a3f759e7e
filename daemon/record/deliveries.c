/*
 * Keeps this workshop's requests in step with the delivery errors that other members record.
 * prepare.c does the same for its own events.
 *
 * A job reads each log once. Its position is saved only now and then, because reading an entry
 * again changes nothing.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/record/internal.h"
#include "proto/base/array.h"
#include "proto/wire/unpack.h"
#include "store/private/members.h"
#include "store/private/requests.h"

/* The time for which the job may delay other work. */
#define STEP_MS 5
#define RETRY_MS 10000
/* The number of entries after which the position in a log is saved. */
#define SAVE_EVERY 4096

static int update_requests(struct record *self, struct private_db *db, const struct life *l,
			   struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; rc >= 0 && i < l->hand_over_count; i++) {
		const struct life_input *at = l->line[l->hand_over[i].line].input;
		const bool is_error = l->hand_over[i].status == HAND_OVER_ERROR;
		if (strcmp(at->author, self->settings->member) != 0
		    || at->event->id.len != EVENT_ID_SIZE)
			continue;
		rc = requests_have_event(db, at->event->id.data, f);
		if (rc > 0)
			rc = privatedb_write(self->privatedb, f)
				     ? requests_cancel_step(db, at->event->id.data, is_error, f)
				     : -1;
	}
	return privatedb_commit(self->privatedb, rc < 0 ? -1 : 0, f);
}

static int follow_entry(struct record *self, struct private_db *db, struct txn *t,
			struct position at, struct fault *f)
{
	struct index *index = ledger_index(self->ledger);
	char device[TEXT_MAX + 1];
	struct found found;
	Trac__Event *e = event_stored(t, at);
	const bool is_relevant = e && may_change_delivery(e);
	unpack_free(e);
	if (!is_relevant || !period_device(index, t, at, device))
		return 0;
	if (lookup_text(index, t, device, &found, f) < 0)
		return -1;
	struct history h = { 0 };
	bool is_own = false;
	int rc = 0;
	for (unsigned i = 0; !is_own && i < found.count; i++)
		is_own = ledger_is_author(self->ledger, t, found.at[i].log);
	if (is_own) {
		add_found_events(self, t, &found, &h);
		history_compute(&h);
	}
	for (unsigned i = 0; rc == 0 && i < h.lives.count; i++)
		rc = update_requests(self, db, &h.lives.life[i], f);
	history_clear(&h);
	free(found.at);
	return rc;
}

/* Returns 1 if the time is up, 0 at the end of the log, or -1. */
static int follow_log(struct record *self, struct private_db *db, struct txn *t, uint32_t log,
		      int64_t until_ms, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	const int64_t size = (int64_t)log_size(t, log);
	int64_t *next = &self->deliveries.next[log - 1];
	if (*next >= size || log == ledger_member_log(self->ledger)
	    || ledger_is_author(self->ledger, t, log) || !log_origin(t, log, origin))
		return 0;
	if (!*next && delivery_position_get(db, origin, next, f) < 0)
		return -1;
	while (*next < size && clock_mono_ms() < until_ms) {
		if (follow_entry(self, db, t, (struct position){ log, (uint64_t)*next }, f) < 0)
			return -1;
		if (++*next % SAVE_EVERY == 0) {
			if (!privatedb_write(self->privatedb, f))
				return -1;
			const int noted = delivery_position_set(db, origin, *next, f);
			if (privatedb_commit(self->privatedb, noted, f) < 0)
				return -1;
		}
	}
	return *next < size;
}

static int follow_logs(struct record *self, struct private_db *db, struct fault *f)
{
	struct deliveries *d = &self->deliveries;
	const int64_t until_ms = clock_mono_ms() + STEP_MS;
	struct txn *t = txn_begin(self->store, false, f);
	int rc = t ? 0 : -1;
	while (t && d->count < log_last(t)) {
		ARRAY_MORE(d->next, d->count, d->capacity);
		d->next[d->count++] = 0;
	}
	for (uint32_t log = 1; rc == 0 && log <= d->count; log++)
		rc = follow_log(self, db, t, log, until_ms, f);
	txn_abort(t);
	return rc;
}

static void run(void *ctx)
{
	struct record *self = ctx;
	struct fault f; /* Both databases raise their own alerts. */
	/* A replay of the journal could undo the changes. Its commit schedules the job again. */
	if (recorder_count(self) || ledger_check_rows_saved(self->ledger, &f) < 0)
		return;
	const bool is_ready = ledger_may_append(self->ledger) && ledger_index(self->ledger);
	struct private_db *db = is_ready ? privatedb_read(self->privatedb, &f) : NULL;
	int rc = db ? requests_exist(db, &f) : -1;
	if (rc > 0)
		rc = follow_logs(self, db, &f);
	if (rc != 0)
		job_schedule(&self->deliveries.job, rc < 0 ? RETRY_MS : 0);
}

void deliveries_schedule(struct record *self)
{
	if (self->settings->role == TRAC__ROLE__WORKSHOP
	    && !job_is_scheduled(&self->deliveries.job))
		job_schedule(&self->deliveries.job, 0);
}

void deliveries_start(struct record *self)
{
	job_init(&self->deliveries.job, self->runtime, "follow delivery errors", run, self);
	job_set_idle(&self->deliveries.job);
	deliveries_schedule(self);
}

void deliveries_stop(struct record *self)
{
	job_cancel(&self->deliveries.job);
	free(self->deliveries.next);
}
