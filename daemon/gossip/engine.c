/*
 * Performs the effects of daemon/core in order. Their results are queued as events and passed to
 * the core after all effects of the current step, so that the core never sees its effects half
 * performed.
 */
#include "daemon/gossip/engine.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/gossip/cosigner.h"
#include "daemon/gossip/epoch.h"
#include "daemon/gossip/forks.h"
#include "daemon/gossip/intake.h"
#include "daemon/gossip/known_log.h"
#include "daemon/gossip/letters.h"
#include "daemon/gossip/recovery.h"
#include "daemon/gossip/rekey.h"
#include "daemon/gossip/scope.h"
#include "daemon/gossip/strays.h"
#include "daemon/gossip/unsent.h"
#include "daemon/hooks.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/process/transport.h"

/* Queued results: at most one for each effect of a step, and a few from outside. */
#define QUEUE_MAX 4096

struct engine {
	struct core_effects effects;
	struct core_event queue[QUEUE_MAX];
	struct fault fault;          /* for queued EV_REJECTED; the latest is enough */
	unsigned first, count;
	bool stepping;
	struct event *wake;
};

static void on_wake(evutil_socket_t fd, short what, void *ctx);

int engine_create(struct node *n, struct fault *f)
{
	n->engine = calloc(1, sizeof *n->engine);
	if (n->engine)
		n->engine->wake = evtimer_new(n->base, on_wake, n);
	if (!n->engine || !n->engine->wake)
		return fault_set(f, FAULT_FULL, "not enough memory to start replication");
	return 0;
}

void engine_destroy(struct node *n)
{
	if (!n->engine)
		return;
	if (n->engine->wake)
		event_free(n->engine->wake);
	core_effects_clear(&n->engine->effects);
	free(n->engine);
	n->engine = NULL;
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
static bool log_event(struct node *n, const struct log_id *log, struct core_event *ev)
{
	struct log_state s = { 0 };
	struct known_log l;
	if (!known_log_open(n, log, &l))
		return false;
	if (l.number)
		log_state(l.txn, l.number, &s);
	*ev = (struct core_event){ .type = EV_LOG, .log = *log };
	ev->state.held = s.held;
	ev->state.proved = s.head[HEAD_PROVED];
	ev->state.target = s.head[HEAD_TARGET];
	ev->state.seen = s.head[HEAD_SEEN];
	cosigner_state(n, &l, &ev->state.vouched, &ev->state.cosigned);
	if (l.number)
		forks_state(n, &l, ev);
	known_log_close(&l);
	return true;
}

/* Reports a fork if its last common entry can be searched with the help of that link. */
static void push_forked(struct node *n, const struct core_event *from)
{
	struct core_event ev = { .type = EV_FORKED, .link = from->link, .log = from->log };
	if (forks_parted(n, &ev.log, &ev.fork.from, &ev.fork.to))
		push(n->engine, &ev);
}

/* Reports the result of taking data from a peer. */
static void push_taken(struct node *n, const struct core_effect *fx, enum intake_result r,
		       const struct fault *f)
{
	struct core_event ev = { .link = fx->link, .log = fx->log };
	switch (r) {
	case INTAKE_TAKEN:
		node_tried(n, TOPIC_TAKE, NULL);
		return;   /* EV_LOG follows after the commit */
	case INTAKE_STALE:
		ev.type = EV_STALE;
		break;
	case INTAKE_EARLY:
		ev.type = EV_STALE;
		ev.early = true;
		break;
	case INTAKE_FORKED:
		push_forked(n, &ev);
		ev.type = EV_STALE;
		ev.forked = true;
		break;
	case INTAKE_PARTED:
		ev.type = EV_STALE;
		ev.forked = true;
		break;
	case INTAKE_REJECTED:
		ev.type = EV_REJECTED;
		n->engine->fault = *f;
		ev.fault = &n->engine->fault;
		break;
	case INTAKE_FAILED:
		if (f->code == FAULT_IO)
			node_die(n, f);
		else
			node_tried(n, TOPIC_TAKE, f);
		ev.type = EV_STALE;
		break;
	}
	push(n->engine, &ev);
}

static enum intake_result engine_take(struct node *n, const struct core_effect *fx)
{
	struct fault f = { 0 };
	enum intake_result r;
	if (fx->type == FX_TAKE_HEAD)
		r = intake_head(n, fx, &f);
	else if (fx->type == FX_TAKE_FRAME)
		r = intake_frame(n, fx, &f);
	else
		r = forks_take_evidence(n, fx, &f);
	push_taken(n, fx, r, &f);
	return r;
}

static void take_proof(struct node *n, const struct core_effect *fx)
{
	struct core_event ev = { .type = EV_COMPARED, .link = fx->link, .log = fx->log };
	struct fault f = { 0 };
	enum intake_result r = forks_take_proof(n, fx, &ev.fork.same, &f);
	ev.fork.from = fx->message->proof.from;
	if (r == INTAKE_TAKEN)
		push(n->engine, &ev);
	else
		push_taken(n, fx, r, &f);
}

static void push_undone(struct node *n, const struct core_effect *fx)
{
	push(n->engine, &(struct core_event){ .type = EV_UNDONE, .undone = fx->type });
}

static void sign(struct node *n, const struct core_effect *fx)
{
	struct fault f = { 0 };
	if (intake_sign(n, &f) == 0) {
		node_tried(n, TOPIC_SIGN, NULL);
		return;
	}
	if (f.code == FAULT_IO || f.code == FAULT_BUG)
		node_die(n, &f);
	else
		node_tried(n, TOPIC_SIGN, &f);
	push_undone(n, fx);
}

static void cosign(struct node *n, const struct core_effect *fx)
{
	struct fault f = { 0 };
	if (cosigner_sign(n, &fx->log, &f) == 0)
		return;
	if (f.code == FAULT_IO || f.code == FAULT_BUG)
		node_die(n, &f);
	else
		node_tell(n, &f);
}

/* If the disk is full, the core repeats the effect later. Until then entries may be in both logs,
 * and a new one would get a wrong number, so nothing is recorded. */
static void recover(struct node *n, const struct core_effect *fx)
{
	struct fault f = { 0 };
	int rc = fx->type == FX_ASIDE ? recovery_aside(n, &f) : recovery_resume(n, &f);
	if (rc == 0 && unsent_is_aside(n))
		rc = unsent_restore(n, &f);
	if (rc < 0 && (f.code != FAULT_FULL || !n->index || !n->figures)) {
		node_die(n, &f);
		return;
	}
	n->unfinished = rc < 0;
	if (rc < 0) {
		fault_prefix(&f, "this node cannot record events for now. A quarantine (a pause in "
				 "publishing) starts and ends with a database update, which tracd "
				 "could not finish. It will keep trying. The last attempt failed");
		node_alert(n, TOPIC_UNFINISHED, &f);
		push_undone(n, fx);
	} else {
		node_alert_clear(n, TOPIC_UNFINISHED);
	}
	engine_log_changed(n, &n->log);
}

/* A checkpoint of this node's log may cover entries that only the holding log has. */
static void take_head(struct node *n, const struct core_effect *fx)
{
	if (engine_take(n, fx) == INTAKE_TAKEN && !memcmp(&fx->log, &n->log, sizeof n->log) &&
	    unsent_is_aside(n))
		recover(n, &(struct core_effect){ .type = FX_ASIDE });
}

static void wake_at(struct node *n, int64_t at_ms)
{
	const int64_t left_ms = at_ms - clock_mono_ms(), in_ms = left_ms > 0 ? left_ms : 0;
	const struct timeval tv = { in_ms / 1000, in_ms % 1000 * 1000 };
	evtimer_add(n->engine->wake, &tv);
}

static void perform(struct node *n, const struct core_effect *fx)
{
	switch (fx->type) {
	case FX_SEND:
		transport_send(n, fx->link, fx->message);
		break;
	case FX_SEND_HEAD:
		intake_send_head(n, fx->link, &fx->log);
		break;
	case FX_SERVE:
		intake_serve(n, fx);
		break;
	case FX_TAKE_HEAD:
		take_head(n, fx);
		break;
	case FX_TAKE_FRAME:
	case FX_TAKE_EVIDENCE:
		engine_take(n, fx);
		break;
	case FX_TAKE_PROOF:
		take_proof(n, fx);
		break;
	case FX_SEND_EVIDENCE:
		forks_send(n, fx);
		break;
	case FX_PROVE:
		forks_prove(n, fx);
		break;
	case FX_SIGN:
		sign(n, fx);
		break;
	case FX_COSIGN:
		cosign(n, fx);
		break;
	case FX_ASIDE:
	case FX_RESUME:
		recover(n, fx);
		break;
	case FX_SCOPE:
		scope_changed(n);
		break;
	case FX_DIAL_ALLOWED:
		transport_update(n);
		break;
	case FX_DROP:
		transport_drop(n, fx->link, &fx->fault);
		break;
	case FX_LETTER:
		letters_read(n, fx->link, fx->message);
		break;
	case FX_ASKED:
		n->hooks->asked(n, fx->link, fx->message);
		break;
	case FX_TELL:
		node_alert(n, fx->topic, &fx->fault);
		break;
	case FX_ALERT_CLEAR:
		node_alert_clear(n, fx->topic);
		break;
	case FX_WAKE:
		wake_at(n, fx->at_ms);
		break;
	}
}

/* Passes this event and all events that result from it to the core. */
static void step(struct node *n, const struct core_event *ev)
{
	struct engine *e = n->engine;
	push(e, ev);
	if (e->stepping)
		return;
	e->stepping = true;
	while (e->count > 0 && !n->stopping) {
		struct core_event next = e->queue[e->first];

		e->first = (e->first + 1) % QUEUE_MAX;
		e->count--;
		next.now_ms = clock_mono_ms();
		core_step(n->core, &next, &e->effects);
		for (unsigned i = 0; i < e->effects.count && !n->stopping; i++)
			perform(n, &e->effects.item[i]);
	}
	e->stepping = false;
}

static void on_wake(evutil_socket_t fd, short what, void *ctx)
{
	(void)fd;
	(void)what;
	step(ctx, &(struct core_event){ .type = EV_TICK });
}

void engine_start(struct node *n)
{
	const struct registry *r = n->registry;
	strays_gather(n);
	forks_settle(n);
	engine_log_changed(n, registry_log(r));
	engine_log_changed(n, &n->log);
	for (unsigned i = 0; i < registry_count(r); i++)
		engine_log_changed(n, &registry_member(r, i)->log);
	for (unsigned i = 0; i < registry_closed_count(r); i++)
		engine_log_changed(n, &registry_closed(r, i)->log);
	scope_start(n);
	step(n, &(struct core_event){ .type = EV_START });
}

void engine_log_changed(struct node *n, const struct log_id *log)
{
	struct core_event ev;
	struct log_id branch;
	bool forked;
	if (!log_event(n, log, &ev))
		return;
	forked = ev.state.forked > 0;
	step(n, &ev);
	/* The core has learned from the first event that there is another branch, whose state may
	 * have changed too. */
	evidence_branch_id(log, &branch);
	if (forked && log_event(n, &branch, &ev))
		step(n, &ev);
}

void engine_members_changed(struct node *n)
{
	step(n, &(struct core_event){ .type = EV_MEMBERS });
	forks_settle(n);
	epoch_follow(n);
	rekey_follow(n);
}

void engine_link_up(struct node *n, uint32_t link, const uint8_t key[LINK_KEY_SIZE], bool inbound)
{
	struct core_event ev = { .type = EV_LINK_UP, .link = link };
	memcpy(ev.up.key, key, LINK_KEY_SIZE);
	ev.up.inbound = inbound;
	step(n, &ev);
}

void engine_link_down(struct node *n, uint32_t link)
{
	step(n, &(struct core_event){ .type = EV_LINK_DOWN, .link = link });
}

void engine_message(struct node *n, uint32_t link, const struct gossip *g)
{
	step(n, &(struct core_event){ .type = EV_MESSAGE, .link = link, .message = g });
}

bool engine_head(struct node *n, const struct log_id *log, const struct head *h)
{
	const struct core_effect fx = { .type = FX_TAKE_HEAD, .log = *log, .head = h };
	const enum intake_result r = engine_take(n, &fx);
	engine_tick(n);
	return r == INTAKE_TAKEN;
}

bool engine_frame(struct node *n, const struct gossip *frame)
{
	const struct core_effect fx = { .type = FX_TAKE_FRAME, .log = frame->frame.log,
					.message = frame };
	const enum intake_result r = engine_take(n, &fx);
	engine_tick(n);
	return r == INTAKE_TAKEN;
}

void engine_evidence(struct node *n, const struct gossip *evidence)
{
	const struct core_effect fx = { .type = FX_TAKE_EVIDENCE, .log = evidence->evidence.log,
					.message = evidence };
	engine_take(n, &fx);
	engine_tick(n);
}

void engine_tick(struct node *n)
{
	step(n, &(struct core_event){ .type = EV_TICK });
}

void engine_consent(struct node *n)
{
	step(n, &(struct core_event){ .type = EV_CONSENT });
}
