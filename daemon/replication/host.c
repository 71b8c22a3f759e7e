/* Connects the replica to the ledger, the transport, the alerts and the daemon's log: struct
 * replica_host for tracd. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/db/tail.h"
#include "store/log/checked.h"
#include "store/log/entries.h"
#include "store/upkeep/aside.h"

/* --- the summary of arriving entries in the daemon's log --- */

#define PAUSE_FIRST_MS 1000
#define PAUSE_MAX_MS 60000
#define NAMED_MAX 5

/* An arrival after a quiet period is logged at once. The pause after a line doubles up to a minute,
 * so a trial shows nearly every event, and a busy hub writes one line a minute. */
struct arrivals {
	struct job job; /* While it is scheduled, arrivals are only counted. */
	int64_t pause_ms;
	uint64_t total;
	unsigned named_count;
	struct {
		char origin[ORIGIN_MAX + 1];
		uint64_t count;
	} named[NAMED_MAX];
};

static void log_arrivals(struct arrivals *a)
{
	struct buffer logs;
	uint64_t others = a->total;
	buffer_init(&logs, NAMED_MAX * (ORIGIN_MAX + 32) + 64);
	for (unsigned i = 0; i < a->named_count; i++) {
		const char *slash = strchr(a->named[i].origin, '/');
		write_format(&logs, "%s%" PRIu64 " of %s", i ? ", " : "", a->named[i].count,
			     slash ? slash + 1 : a->named[i].origin);
		others -= a->named[i].count;
	}
	if (others > 0)
		write_format(&logs, ", %" PRIu64 " of other logs", others);
	log_line(LOG_NOTE, "received %" PRIu64 " %s: %.*s", a->total,
		 a->total == 1 ? "entry" : "entries", (int)logs.used, (const char *)logs.data);
	buffer_clear(&logs);
	a->total = a->named_count = 0;
}

static void on_arrivals_due(void *arrivals)
{
	struct arrivals *a = arrivals;
	if (a->total == 0)
		return;
	log_arrivals(a);
	job_schedule(&a->job, a->pause_ms);
	a->pause_ms = 2 * a->pause_ms < PAUSE_MAX_MS ? 2 * a->pause_ms : PAUSE_MAX_MS;
}

void arrivals_create(struct replication *self)
{
	struct arrivals *a = self->arrivals = calloc(1, sizeof *a);
	a->pause_ms = PAUSE_FIRST_MS;
	job_init(&a->job, self->runtime, "log the arrivals", on_arrivals_due, a);
}

void arrivals_destroy(struct replication *self)
{
	if (self->arrivals->total > 0)
		log_arrivals(self->arrivals);
	job_cancel(&self->arrivals->job);
	free(self->arrivals);
}

static void arrivals_add(struct replication *self, const char *origin, unsigned count)
{
	struct arrivals *a = self->arrivals;
	unsigned i = 0;
	if (count == 0 || origin_is_members(origin))
		return;
	a->total += count;
	if (!job_is_scheduled(&a->job))
		job_schedule(&a->job, 0);
	while (i < a->named_count && strcmp(a->named[i].origin, origin) != 0)
		i++;
	if (i == NAMED_MAX)
		return;
	if (i == a->named_count) {
		snprintf(a->named[i].origin, sizeof a->named[i].origin, "%s", origin);
		a->named[a->named_count++].count = 0;
	}
	a->named[i].count += count;
}

/* --- transactions --- */

/* Returns 1 if the access is possible at present, 0 if the node is stopping, or -1. */
static int prepare_access(struct replication *self, enum replica_access access, struct fault *f)
{
	if (access == REPLICA_APPEND && !ledger_reserve_index(self->ledger))
		return fault_set(f, FAULT_FULL,
				 "cannot write the index, so nothing is accepted from peers. Free "
				 "some space on the disk of %s",
				 self->settings->home);
	if (access == REPLICA_SIGN && ledger_commit_entries(self->ledger, f) < 0)
		return -1;
	/* A node that is stopping may leave the shared transaction open. */
	return access != REPLICA_ALONE || !runtime_is_stopping(self->runtime);
}

static int open_log(void *context, struct replica_log *log, struct fault *f)
{
	struct replication *self = context;
	struct known_log known = { 0 };
	int rc = prepare_access(self, log->access, f);
	if (rc <= 0)
		return rc;
	if (log->access == REPLICA_READ) {
		rc = ledger_read_log(self->ledger, &log->id, &known);
	} else if (log->access == REPLICA_ALONE) {
		known.txn = txn_begin(self->store, true, f);
		known.number = self->own->number;
		rc = known.txn ? 1 : -1;
	} else {
		rc = ledger_write_log(self->ledger, &log->id, &known, f);
	}
	memcpy(log->origin, known.origin, sizeof log->origin);
	log->copy = *STORED_LOG(known.txn, known.number);
	return rc;
}

static int close_log(void *context, struct replica_log *log, struct fault *f)
{
	(void)context;
	if (log->access == REPLICA_ALONE)
		return txn_commit(log->copy.txn, f);
	txn_abort(log->copy.txn);
	return 0;
}

static void note_change(void *context, const struct replica_log *log,
			const struct replica_change *change)
{
	struct ledger *ledger = ((struct replication *)context)->ledger;
	if (change->kind == REPLICA_ENTRIES)
		arrivals_add(context, log->origin, change->count);
	if (change->kind == REPLICA_COSIGNATURE)
		ledger_count_cosignature(ledger);
	if (change->kind != REPLICA_EVIDENCE && change->kind != REPLICA_TARGET)
		ledger_update_cosigned_head(ledger, log->copy.txn, log->copy.number);
	ledger_note_change(ledger, &log->id, log->copy.number, change->start, change->count,
			   change->bytes);
	if (change->kind == REPLICA_ENTRIES)
		ledger_expect_frames(ledger, change->more_follows);
	if (change->kind == REPLICA_EVIDENCE)
		ledger_recount(ledger);
}

static void commit(void *context)
{
	ledger_settle(((struct replication *)context)->ledger);
}

/* --- the own log --- */

static bool has_uncommitted(void *context)
{
	return store_has_tail(((struct replication *)context)->store);
}

static int prepare_signature(void *context, const struct replica_log *own,
			     const struct checkpoint *c, struct fault *f)
{
	const struct replication *self = context;
	const uint64_t signed_size = log_copy_read_size(&own->copy, HEAD_PROVED);
	/* With a damaged entry below its checkpoint, the log could never be sent to anyone. */
	if (checked_log(own->copy.txn, own->copy.number, signed_size, f) < 0)
		return -1;
	return watermark_before_signing(self->ledger, c, f);
}

static int hold_unsigned(void *context, struct fault *f)
{
	return quarantine_begin(context, f);
}

static int return_held(void *context, struct fault *f)
{
	const struct replication *self = context;
	return ledger_move_entries(self->ledger, self->own->holding_log, 0, self->own->number, f);
}

static int end_holding(void *context, struct fault *f)
{
	return quarantine_end(context, f);
}

static uint64_t count_held(void *context)
{
	const struct replication *self = context;
	return self->own->holding_log ? self->own->holding_size : 0;
}

static int predict_root(void *context, const struct replica_log *own, uint64_t size,
			struct hash *out)
{
	const struct replication *self = context;
	if (runtime_is_stopping(self->runtime))
		return -1;
	return aside_root(ledger_index(self->ledger), own->copy.txn, own->copy.number,
			  self->own->holding_log, size, out);
}

/* --- results --- */

static void send_message(void *context, uint32_t connection, const struct gossip *message)
{
	replication_send(context, connection, message);
}

/* The store remembers the authority's doubt about the member log for the next start. */
static void update_transport(struct replication *self)
{
	if (keys_member_signer(self->keys) && !gossip_accepts_any_key(self->gossip)
	    && membership_may_be_outdated(self)) {
		struct txn *t = ledger_write(self->ledger, &(struct fault){ 0 });
		if (t)
			aside_set_doubt(t, ledger_member_log(self->ledger), false);
		ledger_commit_soon(self->ledger);
	}
	transport_update(self);
}

static void execute(void *context, const struct gossip_effect *e)
{
	struct replication *self = context;
	if (e->type == GOSSIP_DO_STORE_SCOPE)
		scope_changed(self, e->is_limited);
	else if (e->type == GOSSIP_DO_UPDATE_DIALS)
		update_transport(self);
	else if (e->type == GOSSIP_DO_CLOSE)
		transport_drop(self, e->connection, e->error);
	else if (e->type == GOSSIP_DO_DELIVER_RELAYED)
		relay_receive(self, e->connection, e->message);
	else if (e->type == GOSSIP_DO_DELIVER_QUERY)
		replication_deliver(self, e->connection, e->message);
	else if (e->type == GOSSIP_DO_RAISE_ALERT)
		alert_raise(self->runtime, e->topic, e->error);
	else if (e->type == GOSSIP_DO_CLEAR_ALERT)
		alert_clear(self->runtime, e->topic);
	else if (e->type == GOSSIP_DO_WAKE)
		engine_wake_at(self, e->at_ms);
}

static void report(void *context, const struct gossip_event *event)
{
	engine_report(context, event);
}

/* After a failed move, entries may be in both logs, and a new one would get a wrong number. Nothing
 * is recorded until the state machine has repeated the move. */
static void finish_move(struct replication *self, struct fault *error)
{
	ledger_set_blocked(self->ledger, error != NULL);
	if (!error) {
		alert_clear(self->runtime, TOPIC_UNFINISHED);
		return;
	}
	fault_prefix(error, "this node cannot record events for now. A quarantine (a pause in "
			    "publishing) starts and ends with a database update, which tracd "
			    "could not finish. It will keep trying. The last attempt failed");
	alert_raise(self->runtime, TOPIC_UNFINISHED, error);
}

static bool is_fatal(const struct replication *self, enum replica_task task,
		     const struct fault *error)
{
	if (task == REPLICA_MOVING)
		return error->code != FAULT_FULL || !ledger_index(self->ledger);
	return error->code == FAULT_IO || (error->code == FAULT_BUG && task != REPLICA_STORING);
}

static void finished(void *context, enum replica_task task, struct fault *error)
{
	struct replication *self = context;
	if (error && is_fatal(self, task, error))
		runtime_fail(self->runtime, error);
	else if (task == REPLICA_MOVING)
		finish_move(self, error);
	else if (task != REPLICA_COSIGNING)
		alert_update(self->runtime, task == REPLICA_SIGNING ? TOPIC_SIGN : TOPIC_TAKE,
			     error);
	else if (error)
		alert_incident(self->runtime, error);
}

static void contradicted(void *context, const struct replica_log *log)
{
	former_name_contradicted(context, log->copy.txn, log->copy.number);
}

static void raise_alert(void *context, enum topic topic, const struct fault *f)
{
	alert_raise(((struct replication *)context)->runtime, topic, f);
}

static void write_log(void *context, bool is_urgent, const char *line)
{
	(void)context;
	log_line(is_urgent ? LOG_ALERT : LOG_NOTE, "%s", line);
}

static int64_t wall_ms(void *context)
{
	(void)context;
	return clock_wall_ms();
}

static const struct replica_host host = {
	.open = open_log,
	.close = close_log,
	.changed = note_change,
	.commit = commit,
	.has_uncommitted = has_uncommitted,
	.prepare_signature = prepare_signature,
	.hold_unsigned = hold_unsigned,
	.return_held = return_held,
	.end_holding = end_holding,
	.count_held = count_held,
	.predict_root = predict_root,
	.send = send_message,
	.execute = execute,
	.report = report,
	.finished = finished,
	.contradicted = contradicted,
	.raise_alert = raise_alert,
	.write_log = write_log,
	.wall_ms = wall_ms,
};

const struct replica *replication_replica(struct replication *self)
{
	self->replica = (struct replica){ .host = &host,
					  .context = self,
					  .registry = self->registry,
					  .gossip = self->gossip,
					  .own_log = self->own->id,
					  .signer = keys_signer(self->keys),
					  .cosigner = keys_cosigner(self->keys),
					  .contact = self->settings->contact };
	return &self->replica;
}
