/*
 * Performs the effects of daemon/gossip in order. Their results are queued as events and passed to
 * the core after all effects of the current step, so that the core never sees its effects half
 * performed.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/db/tail.h"

/* Queued results: at most one for each effect of a step, and a few from outside. */
#define QUEUE_MAX 4096

struct engine {
	struct gossip_effects effects;
	struct gossip_event queue[QUEUE_MAX];
	struct fault fault; /* for queued GOSSIP_ON_INVALID; the latest is enough */
	unsigned first, count;
	bool stepping;
	struct job wake;
};

static void on_wake(void *ctx);

int engine_create(struct replication *self, struct fault *f)
{
	self->engine = calloc(1, sizeof *self->engine);
	if (!self->engine)
		return fault_set(f, FAULT_FULL, "not enough memory to start replication");
	job_init(&self->engine->wake, self->runtime, "wake the core", on_wake, self);
	return 0;
}

void engine_destroy(struct replication *self)
{
	if (!self->engine)
		return;
	job_cancel(&self->engine->wake);
	gossip_effects_clear(&self->engine->effects);
	free(self->engine);
	self->engine = NULL;
}

static void push(struct engine *e, const struct gossip_event *ev)
{
	if (e->count == QUEUE_MAX) {
		log_line(LOG_BUG, "engine: more than %u results in one step", QUEUE_MAX);
		return;
	}
	e->queue[(e->first + e->count++) % QUEUE_MAX] = *ev;
}

/* Makes an GOSSIP_ON_LOG with the stored state of a log. false: the log is unknown. */
static bool log_event(struct replication *self, const struct log_id *log, struct gossip_event *ev)
{
	struct log_state s = { 0 };
	struct known_log l;
	if (!ledger_read_log(self->ledger, log, &l))
		return false;
	if (l.number)
		log_state(l.txn, l.number, &s);
	*ev = (struct gossip_event){ .type = GOSSIP_ON_LOG, .log = *log };
	ev->state.held = s.held;
	ev->state.proved = s.head[HEAD_PROVED];
	ev->state.target = s.head[HEAD_TARGET];
	ev->state.seen = s.head[HEAD_SEEN];
	replication_find_cosigners(self, &l, &ev->state.cosigners, &ev->state.cosigned);
	if (l.number)
		forks_state(self, &l, ev);
	ledger_close_log(&l);
	return true;
}

/* Reports a fork if its last common entry can be searched with the help of that link. */
static void push_forked(struct replication *self, const struct gossip_event *from)
{
	struct gossip_event ev = { .type = GOSSIP_ON_FORK,
				   .connection = from->connection,
				   .log = from->log };
	if (forks_parted(self, &ev.log, &ev.prefix.size, &ev.prefix.tree_size))
		push(self->engine, &ev);
}

/* Reports the result of taking data from a peer. */
static void push_taken(struct replication *self, const struct gossip_effect *fx,
		       enum intake_result r, const struct fault *f)
{
	struct gossip_event ev = { .connection = fx->connection, .log = fx->log };
	switch (r) {
	case INTAKE_TAKEN:
		alert_update(self->runtime, TOPIC_TAKE, NULL);
		return; /* GOSSIP_ON_LOG follows after the commit */
	case INTAKE_STALE:
		ev.type = GOSSIP_ON_UNUSED;
		break;
	case INTAKE_EARLY:
		ev.type = GOSSIP_ON_UNUSED;
		ev.unused.cause = GOSSIP_UNUSED_UNKNOWN_KEY;
		break;
	case INTAKE_FORKED:
	case INTAKE_PARTED:
		if (r == INTAKE_FORKED)
			push_forked(self, &ev);
		ev.type = GOSSIP_ON_UNUSED;
		ev.unused.cause = GOSSIP_UNUSED_CONFLICT;
		ev.unused.has_uncommitted = store_has_tail(self->store);
		break;
	case INTAKE_REJECTED:
		ev.type = GOSSIP_ON_INVALID;
		self->engine->fault = *f;
		ev.error = &self->engine->fault;
		break;
	case INTAKE_FAILED:
		if (f->code == FAULT_IO)
			runtime_fail(self->runtime, f);
		else
			alert_update(self->runtime, TOPIC_TAKE, f);
		ev.type = GOSSIP_ON_UNUSED;
		break;
	}
	push(self->engine, &ev);
}

static enum intake_result engine_take(struct replication *self, const struct gossip_effect *fx)
{
	struct fault f = { 0 };
	enum intake_result r;
	if (fx->type == GOSSIP_DO_STORE_CHECKPOINT)
		r = intake_head(self, fx, &f);
	else if (fx->type == GOSSIP_DO_STORE_ENTRIES)
		r = intake_frame(self, fx, &f);
	else
		r = forks_take_evidence(self, fx, &f);
	push_taken(self, fx, r, &f);
	return r;
}

static void take_proof(struct replication *self, const struct gossip_effect *fx)
{
	struct gossip_event ev = { .type = GOSSIP_ON_COMPARED,
				   .connection = fx->connection,
				   .log = fx->log };
	struct fault f = { 0 };
	enum intake_result r = forks_take_proof(self, fx, &ev.prefix.is_common, &f);
	ev.prefix.size = fx->message->proof.from;
	if (r == INTAKE_TAKEN)
		push(self->engine, &ev);
	else
		push_taken(self, fx, r, &f);
}

static void push_undone(struct replication *self, const struct gossip_effect *fx)
{
	push(self->engine, &(struct gossip_event){ .type = GOSSIP_ON_FAILED, .failed = fx->type });
}

static void sign(struct replication *self, const struct gossip_effect *fx)
{
	struct fault f = { 0 };
	if (replication_sign(self, &f) == 0) {
		alert_update(self->runtime, TOPIC_SIGN, NULL);
		return;
	}
	if (f.code == FAULT_IO || f.code == FAULT_BUG)
		runtime_fail(self->runtime, &f);
	else
		alert_update(self->runtime, TOPIC_SIGN, &f);
	push_undone(self, fx);
}

static void cosign(struct replication *self, const struct gossip_effect *fx)
{
	struct fault f = { 0 };
	if (cosigner_sign(self, &fx->log, &f) == 0)
		return;
	if (f.code == FAULT_IO || f.code == FAULT_BUG)
		runtime_fail(self->runtime, &f);
	else
		alert_incident(self->runtime, &f);
}

/* If the disk is full, the core repeats the effect later. Until then entries may be in both logs,
 * and a new one would get a wrong number, so nothing is recorded. */
static void recover(struct replication *self, const struct gossip_effect *fx)
{
	struct fault f = { 0 };
	int rc = fx->type == GOSSIP_DO_HOLD ? quarantine_begin(self, &f) : quarantine_end(self, &f);
	if (rc == 0 && quarantine_holds_signed(self))
		rc = quarantine_restore_signed(self, &f);
	if (rc < 0
	    && (f.code != FAULT_FULL || !ledger_index(self->ledger)
		|| !ledger_figures(self->ledger))) {
		runtime_fail(self->runtime, &f);
		return;
	}
	ledger_set_blocked(self->ledger, rc < 0);
	if (rc < 0) {
		fault_prefix(&f, "this node cannot record events for now. A quarantine (a pause in "
				 "publishing) starts and ends with a database update, which tracd "
				 "could not finish. It will keep trying. The last attempt failed");
		alert_raise(self->runtime, TOPIC_UNFINISHED, &f);
		push_undone(self, fx);
	} else {
		alert_clear(self->runtime, TOPIC_UNFINISHED);
	}
	replication_notify_log(self, &self->own->id);
}

/* A checkpoint of this node's log may cover entries that only the holding log has. */
static void take_head(struct replication *self, const struct gossip_effect *fx)
{
	if (engine_take(self, fx) == INTAKE_TAKEN
	    && !memcmp(&fx->log, &self->own->id, sizeof self->own->id)
	    && quarantine_holds_signed(self))
		recover(self, &(struct gossip_effect){ .type = GOSSIP_DO_HOLD });
}

static void wake_at(struct replication *self, int64_t at_ms)
{
	const int64_t left_ms = at_ms - clock_mono_ms(), in_ms = left_ms > 0 ? left_ms : 0;
	job_schedule(&self->engine->wake, in_ms);
}

static void perform(struct replication *self, const struct gossip_effect *fx)
{
	switch (fx->type) {
	case GOSSIP_DO_SEND:
		replication_send(self, fx->connection, fx->message);
		break;
	case GOSSIP_DO_SEND_CHECKPOINT:
		intake_send_head(self, fx->connection, &fx->log);
		break;
	case GOSSIP_DO_SEND_ENTRIES:
		intake_serve(self, fx);
		break;
	case GOSSIP_DO_STORE_CHECKPOINT:
		take_head(self, fx);
		break;
	case GOSSIP_DO_STORE_ENTRIES:
	case GOSSIP_DO_STORE_EVIDENCE:
		engine_take(self, fx);
		break;
	case GOSSIP_DO_CHECK_PROOF:
		take_proof(self, fx);
		break;
	case GOSSIP_DO_SEND_EVIDENCE:
		forks_send(self, fx);
		break;
	case GOSSIP_DO_SEND_PROOF:
		forks_prove(self, fx);
		break;
	case GOSSIP_DO_SIGN:
		sign(self, fx);
		break;
	case GOSSIP_DO_COSIGN:
		cosign(self, fx);
		break;
	case GOSSIP_DO_HOLD:
	case GOSSIP_DO_RESUME:
		recover(self, fx);
		break;
	case GOSSIP_DO_STORE_SCOPE:
		scope_changed(self, fx->is_limited);
		break;
	case GOSSIP_DO_UPDATE_DIALS:
		transport_update(self);
		break;
	case GOSSIP_DO_CLOSE:
		transport_drop(self, fx->connection, fx->error);
		break;
	case GOSSIP_DO_DELIVER_RELAYED:
		relay_receive(self, fx->connection, fx->message);
		break;
	case GOSSIP_DO_DELIVER_QUERY:
		replication_deliver(self, fx->connection, fx->message);
		break;
	case GOSSIP_DO_RAISE_ALERT:
		alert_raise(self->runtime, fx->topic, fx->error);
		break;
	case GOSSIP_DO_CLEAR_ALERT:
		alert_clear(self->runtime, fx->topic);
		break;
	case GOSSIP_DO_WAKE:
		wake_at(self, fx->at_ms);
		break;
	}
}

/* Passes this event and all events that result from it to the core. */
static void step(struct replication *self, const struct gossip_event *ev)
{
	struct engine *e = self->engine;
	push(e, ev);
	if (e->stepping)
		return;
	e->stepping = true;
	while (e->count > 0 && !runtime_is_stopping(self->runtime)) {
		struct gossip_event next = e->queue[e->first];

		e->first = (e->first + 1) % QUEUE_MAX;
		e->count--;
		next.now_ms = clock_mono_ms();
		gossip_step(self->gossip, &next, &e->effects);
		for (unsigned i = 0; i < e->effects.count && !runtime_is_stopping(self->runtime);
		     i++)
			perform(self, &e->effects.item[i]);
	}
	e->stepping = false;
}

static void on_wake(void *ctx)
{
	step(ctx, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

void replication_start(struct replication *self)
{
	const struct registry *r = self->registry;
	former_name_gather(self);
	ledger_drop_replaced_evidence(self->ledger);
	replication_notify_log(self, registry_log(r));
	replication_notify_log(self, &self->own->id);
	for (unsigned i = 0; i < registry_count(r); i++)
		replication_notify_log(self, &registry_member(r, i)->log);
	for (unsigned i = 0; i < registry_closed_count(r); i++)
		replication_notify_log(self, &registry_closed(r, i)->log);
	scope_start(self);
	step(self, &(struct gossip_event){ .type = GOSSIP_ON_START });
}

void replication_notify_log(struct replication *self, const struct log_id *log)
{
	struct gossip_event ev;
	struct log_id branch;
	bool forked;
	if (!log_event(self, log, &ev))
		return;
	forked = ev.state.fork_level > 0;
	step(self, &ev);
	/* The core has learned from the first event that there is another branch, whose state may
	 * have changed too. */
	evidence_branch_id(log, &branch);
	if (forked && log_event(self, &branch, &ev))
		step(self, &ev);
}

void engine_members_changed(struct replication *self)
{
	step(self, &(struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	ledger_drop_replaced_evidence(self->ledger);
	epoch_follow(self);
	rekey_follow(self);
}

void engine_link_up(struct replication *self, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
		    bool inbound)
{
	struct gossip_event ev = { .type = GOSSIP_ON_CONNECT, .connection = link };
	memcpy(ev.peer.key, key, LINK_KEY_SIZE);
	ev.peer.is_inbound = inbound;
	step(self, &ev);
}

void engine_link_down(struct replication *self, uint32_t link)
{
	step(self, &(struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = link });
}

void engine_link_watched(struct replication *self, uint32_t link, enum gossip_event_type type)
{
	step(self, &(struct gossip_event){ .type = type, .connection = link });
}

void engine_message(struct replication *self, uint32_t link, const struct gossip *g)
{
	step(self,
	     &(struct gossip_event){ .type = GOSSIP_ON_MESSAGE, .connection = link, .message = g });
}

bool replication_import_head(struct replication *self, const struct log_id *log,
			     const struct head *h)
{
	const struct gossip_effect fx = { .type = GOSSIP_DO_STORE_CHECKPOINT,
					  .log = *log,
					  .checkpoint = h };
	if (!memcmp(log, &self->own->id, sizeof *log))
		engine_set(self, (struct gossip_event){ GOSSIP_SET_VERIFYING, .size = h->c.size });
	const enum intake_result r = engine_take(self, &fx);
	engine_tick(self);
	return r == INTAKE_TAKEN;
}

bool replication_import_frame(struct replication *self, const struct gossip *frame)
{
	const struct gossip_effect fx = { .type = GOSSIP_DO_STORE_ENTRIES,
					  .log = frame->frame.log,
					  .message = frame };
	const enum intake_result r = engine_take(self, &fx);
	engine_tick(self);
	return r == INTAKE_TAKEN;
}

void replication_import_evidence(struct replication *self, const struct gossip *evidence)
{
	const struct gossip_effect fx = { .type = GOSSIP_DO_STORE_EVIDENCE,
					  .log = evidence->evidence.log,
					  .message = evidence };
	engine_take(self, &fx);
	engine_tick(self);
}

void engine_set(struct replication *self, struct gossip_event event)
{
	struct gossip_effects none = { 0 };
	event.now_ms = clock_mono_ms();
	gossip_step(self->gossip, &event, &none);
	assert(none.count == 0);
}

void engine_tick(struct replication *self)
{
	step(self, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

void replication_consent(struct replication *self)
{
	step(self, &(struct gossip_event){ .type = GOSSIP_ON_CONSENT });
}
