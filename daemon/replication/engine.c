/*
 * Performs the effects of daemon/core in order. Their results are queued as events and passed to
 * the core after all effects of the current step, so that the core never sees its effects half
 * performed.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/db/tail.h"

/* Queued results: at most one for each effect of a step, and a few from outside. */
#define QUEUE_MAX 4096

struct engine {
	struct core_effects effects;
	struct core_event queue[QUEUE_MAX];
	struct fault fault; /* for queued EV_REJECTED; the latest is enough */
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
	core_effects_clear(&self->engine->effects);
	free(self->engine);
	self->engine = NULL;
}

static void push(struct engine *e, const struct core_event *ev)
{
	if (e->count == QUEUE_MAX) {
		log_line(LOG_BUG, "engine: more than %u results in one step", QUEUE_MAX);
		return;
	}
	e->queue[(e->first + e->count++) % QUEUE_MAX] = *ev;
}

/* Makes an EV_LOG with the stored state of a log. false: the log is unknown. */
static bool log_event(struct replication *self, const struct log_id *log, struct core_event *ev)
{
	struct log_state s = { 0 };
	struct known_log l;
	if (!ledger_read_log(self->ledger, log, &l))
		return false;
	if (l.number)
		log_state(l.txn, l.number, &s);
	*ev = (struct core_event){ .type = EV_LOG, .log = *log };
	ev->state.held = s.held;
	ev->state.proved = s.head[HEAD_PROVED];
	ev->state.target = s.head[HEAD_TARGET];
	ev->state.seen = s.head[HEAD_SEEN];
	replication_find_cosigners(self, &l, &ev->state.vouched, &ev->state.cosigned);
	if (l.number)
		forks_state(self, &l, ev);
	ledger_close_log(&l);
	return true;
}

/* Reports a fork if its last common entry can be searched with the help of that link. */
static void push_forked(struct replication *self, const struct core_event *from)
{
	struct core_event ev = { .type = EV_FORKED, .link = from->link, .log = from->log };
	if (forks_parted(self, &ev.log, &ev.fork.from, &ev.fork.to))
		push(self->engine, &ev);
}

/* Reports the result of taking data from a peer. */
static void push_taken(struct replication *self, const struct core_effect *fx, enum intake_result r,
		       const struct fault *f)
{
	struct core_event ev = { .link = fx->link, .log = fx->log };
	switch (r) {
	case INTAKE_TAKEN:
		alert_update(self->runtime, TOPIC_TAKE, NULL);
		return; /* EV_LOG follows after the commit */
	case INTAKE_STALE:
		ev.type = EV_STALE;
		break;
	case INTAKE_EARLY:
		ev.type = EV_STALE;
		ev.early = true;
		break;
	case INTAKE_FORKED:
	case INTAKE_PARTED:
		if (r == INTAKE_FORKED)
			push_forked(self, &ev);
		ev.type = EV_STALE;
		ev.forked = true;
		ev.has_tail = store_has_tail(self->store);
		break;
	case INTAKE_REJECTED:
		ev.type = EV_REJECTED;
		self->engine->fault = *f;
		ev.fault = &self->engine->fault;
		break;
	case INTAKE_FAILED:
		if (f->code == FAULT_IO)
			runtime_fail(self->runtime, f);
		else
			alert_update(self->runtime, TOPIC_TAKE, f);
		ev.type = EV_STALE;
		break;
	}
	push(self->engine, &ev);
}

static enum intake_result engine_take(struct replication *self, const struct core_effect *fx)
{
	struct fault f = { 0 };
	enum intake_result r;
	if (fx->type == FX_TAKE_HEAD)
		r = intake_head(self, fx, &f);
	else if (fx->type == FX_TAKE_FRAME)
		r = intake_frame(self, fx, &f);
	else
		r = forks_take_evidence(self, fx, &f);
	push_taken(self, fx, r, &f);
	return r;
}

static void take_proof(struct replication *self, const struct core_effect *fx)
{
	struct core_event ev = { .type = EV_COMPARED, .link = fx->link, .log = fx->log };
	struct fault f = { 0 };
	enum intake_result r = forks_take_proof(self, fx, &ev.fork.same, &f);
	ev.fork.from = fx->message->proof.from;
	if (r == INTAKE_TAKEN)
		push(self->engine, &ev);
	else
		push_taken(self, fx, r, &f);
}

static void push_undone(struct replication *self, const struct core_effect *fx)
{
	push(self->engine, &(struct core_event){ .type = EV_UNDONE, .undone = fx->type });
}

static void sign(struct replication *self, const struct core_effect *fx)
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

static void cosign(struct replication *self, const struct core_effect *fx)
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
static void recover(struct replication *self, const struct core_effect *fx)
{
	struct fault f = { 0 };
	int rc = fx->type == FX_ASIDE ? quarantine_begin(self, &f) : quarantine_end(self, &f);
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
static void take_head(struct replication *self, const struct core_effect *fx)
{
	if (engine_take(self, fx) == INTAKE_TAKEN
	    && !memcmp(&fx->log, &self->own->id, sizeof self->own->id)
	    && quarantine_holds_signed(self))
		recover(self, &(struct core_effect){ .type = FX_ASIDE });
}

static void wake_at(struct replication *self, int64_t at_ms)
{
	const int64_t left_ms = at_ms - clock_mono_ms(), in_ms = left_ms > 0 ? left_ms : 0;
	job_schedule(&self->engine->wake, in_ms);
}

static void perform(struct replication *self, const struct core_effect *fx)
{
	switch (fx->type) {
	case FX_SEND:
		replication_send(self, fx->link, fx->message);
		break;
	case FX_SEND_HEAD:
		intake_send_head(self, fx->link, &fx->log);
		break;
	case FX_SERVE:
		intake_serve(self, fx);
		break;
	case FX_TAKE_HEAD:
		take_head(self, fx);
		break;
	case FX_TAKE_FRAME:
	case FX_TAKE_EVIDENCE:
		engine_take(self, fx);
		break;
	case FX_TAKE_PROOF:
		take_proof(self, fx);
		break;
	case FX_SEND_EVIDENCE:
		forks_send(self, fx);
		break;
	case FX_PROVE:
		forks_prove(self, fx);
		break;
	case FX_SIGN:
		sign(self, fx);
		break;
	case FX_COSIGN:
		cosign(self, fx);
		break;
	case FX_ASIDE:
	case FX_RESUME:
		recover(self, fx);
		break;
	case FX_SCOPE:
		scope_changed(self);
		break;
	case FX_DIAL_ALLOWED:
		transport_update(self);
		break;
	case FX_DROP:
		transport_drop(self, fx->link, &fx->fault);
		break;
	case FX_LETTER:
		relay_receive(self, fx->link, fx->message);
		break;
	case FX_ASKED:
		replication_deliver(self, fx->link, fx->message);
		break;
	case FX_TELL:
		alert_raise(self->runtime, fx->topic, &fx->fault);
		break;
	case FX_ALERT_CLEAR:
		alert_clear(self->runtime, fx->topic);
		break;
	case FX_WAKE:
		wake_at(self, fx->at_ms);
		break;
	}
}

/* Passes this event and all events that result from it to the core. */
static void step(struct replication *self, const struct core_event *ev)
{
	struct engine *e = self->engine;
	push(e, ev);
	if (e->stepping)
		return;
	e->stepping = true;
	while (e->count > 0 && !runtime_is_stopping(self->runtime)) {
		struct core_event next = e->queue[e->first];

		e->first = (e->first + 1) % QUEUE_MAX;
		e->count--;
		next.now_ms = clock_mono_ms();
		core_step(self->core, &next, &e->effects);
		for (unsigned i = 0; i < e->effects.count && !runtime_is_stopping(self->runtime);
		     i++)
			perform(self, &e->effects.item[i]);
	}
	e->stepping = false;
}

static void on_wake(void *ctx)
{
	step(ctx, &(struct core_event){ .type = EV_TICK });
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
	step(self, &(struct core_event){ .type = EV_START });
}

void replication_notify_log(struct replication *self, const struct log_id *log)
{
	struct core_event ev;
	struct log_id branch;
	bool forked;
	if (!log_event(self, log, &ev))
		return;
	forked = ev.state.forked > 0;
	step(self, &ev);
	/* The core has learned from the first event that there is another branch, whose state may
	 * have changed too. */
	evidence_branch_id(log, &branch);
	if (forked && log_event(self, &branch, &ev))
		step(self, &ev);
}

void engine_members_changed(struct replication *self)
{
	step(self, &(struct core_event){ .type = EV_MEMBERS });
	ledger_drop_replaced_evidence(self->ledger);
	epoch_follow(self);
	rekey_follow(self);
}

void engine_link_up(struct replication *self, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
		    bool inbound)
{
	struct core_event ev = { .type = EV_LINK_UP, .link = link };
	memcpy(ev.up.key, key, LINK_KEY_SIZE);
	ev.up.inbound = inbound;
	step(self, &ev);
}

void engine_link_down(struct replication *self, uint32_t link)
{
	step(self, &(struct core_event){ .type = EV_LINK_DOWN, .link = link });
}

void engine_link_watched(struct replication *self, uint32_t link, enum core_event_type type)
{
	step(self, &(struct core_event){ .type = type, .link = link });
}

void engine_message(struct replication *self, uint32_t link, const struct gossip *g)
{
	step(self, &(struct core_event){ .type = EV_MESSAGE, .link = link, .message = g });
}

bool replication_import_head(struct replication *self, const struct log_id *log,
			     const struct head *h)
{
	const struct core_effect fx = { .type = FX_TAKE_HEAD, .log = *log, .head = h };
	const enum intake_result r = engine_take(self, &fx);
	engine_tick(self);
	return r == INTAKE_TAKEN;
}

bool replication_import_frame(struct replication *self, const struct gossip *frame)
{
	const struct core_effect fx = { .type = FX_TAKE_FRAME,
					.log = frame->frame.log,
					.message = frame };
	const enum intake_result r = engine_take(self, &fx);
	engine_tick(self);
	return r == INTAKE_TAKEN;
}

void replication_import_evidence(struct replication *self, const struct gossip *evidence)
{
	const struct core_effect fx = { .type = FX_TAKE_EVIDENCE,
					.log = evidence->evidence.log,
					.message = evidence };
	engine_take(self, &fx);
	engine_tick(self);
}

void engine_tick(struct replication *self)
{
	step(self, &(struct core_event){ .type = EV_TICK });
}

void replication_consent(struct replication *self)
{
	step(self, &(struct core_event){ .type = EV_CONSENT });
}
