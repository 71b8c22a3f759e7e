/*
 * Runs the gossip state machine. The results of effects are queued as events, and passed on after
 * all effects of the current step, so that the state machine never sees its effects half executed.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"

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

/* The state machine repeats a cosignature that is skipped here. */
static bool execute(struct replication *self, const struct gossip_effect *effect)
{
	if (effect->type == GOSSIP_DO_COSIGN && !replication_may_cosign(self))
		return false;
	if (effect->type == GOSSIP_DO_STORE_ENTRIES) {
		const struct gossip *m = effect->message;
		ledger_keep_counting(self->ledger,
				     m->frame.start + m->frame.count < m->frame.tree_size);
	}
	return replica_execute(replication_replica(self), effect);
}

void engine_wake_at(struct replication *self, int64_t at_ms)
{
	const int64_t left_ms = at_ms - clock_mono_ms(), in_ms = left_ms > 0 ? left_ms : 0;
	job_schedule(&self->engine->wake, in_ms);
}

void engine_report(struct replication *self, const struct gossip_event *ev)
{
	struct engine *e = self->engine;
	if (e->count == QUEUE_MAX) {
		log_line(LOG_BUG, "engine: more than %u results in one step", QUEUE_MAX);
		return;
	}
	struct gossip_event *queued = &e->queue[(e->first + e->count++) % QUEUE_MAX];
	*queued = *ev;
	if (ev->type == GOSSIP_ON_INVALID) {
		e->fault = *ev->error;
		queued->error = &e->fault;
	}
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
			execute(self, &e->effects.item[i]);
	}
	e->stepping = false;
}

static void on_wake(void *ctx)
{
	engine_report(ctx, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

void replication_start(struct replication *self)
{
	const struct registry *r = self->registry;
	former_name_gather(self);
	replica_discard_replaced(replication_replica(self));
	replication_notify_log(self, registry_log(r));
	replication_notify_log(self, &self->own->id);
	for (unsigned i = 0; i < registry_count(r); i++)
		replication_notify_log(self, &registry_member(r, i)->log);
	for (unsigned i = 0; i < registry_closed_count(r); i++)
		replication_notify_log(self, &registry_closed(r, i)->log);
	scope_start(self);
	engine_report(self, &(struct gossip_event){ .type = GOSSIP_ON_START });
}

void replication_notify_log(struct replication *self, const struct log_id *log)
{
	replica_report_log(replication_replica(self), log);
}

void engine_members_changed(struct replication *self)
{
	engine_report(self, &(struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	replica_discard_replaced(replication_replica(self));
	epoch_follow(self);
	rekey_follow(self);
}

void engine_link_up(struct replication *self, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
		    bool inbound)
{
	struct gossip_event ev = { .type = GOSSIP_ON_CONNECT, .connection = link };
	memcpy(ev.peer.key, key, LINK_KEY_SIZE);
	ev.peer.is_inbound = inbound;
	engine_report(self, &ev);
}

void engine_link_down(struct replication *self, uint32_t link)
{
	engine_report(self,
		      &(struct gossip_event){ .type = GOSSIP_ON_DISCONNECT, .connection = link });
}

void engine_link_watched(struct replication *self, uint32_t link, enum gossip_event_type type)
{
	engine_report(self, &(struct gossip_event){ .type = type, .connection = link });
}

void engine_message(struct replication *self, uint32_t link, const struct gossip *g)
{
	engine_report(self, &(struct gossip_event){
				    .type = GOSSIP_ON_MESSAGE, .connection = link, .message = g });
}

bool replication_import(struct replication *self, const struct gossip_effect *effect)
{
	if (effect->checkpoint && !memcmp(&effect->log, &self->own->id, sizeof effect->log))
		engine_set(self, (struct gossip_event){ GOSSIP_SET_VERIFYING,
							.size = effect->checkpoint->c.size });
	const bool is_stored = execute(self, effect);
	engine_tick(self);
	return is_stored;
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
	engine_report(self, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

void replication_consent(struct replication *self)
{
	engine_report(self, &(struct gossip_event){ .type = GOSSIP_ON_CONSENT });
}
