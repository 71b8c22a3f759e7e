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
#include "proto/members/former_keys.h"

/* Queued results: at most one for each effect of a step, and a few from outside. */
#define QUEUE_MAX 4096
/* Peers close a silent connection after 45 s at the earliest. */
#define SLEEP_MS 45000

struct engine {
	struct gossip_effects effects;
	struct gossip_event queue[QUEUE_MAX];
	struct fault fault; /* for queued GOSSIP_ON_INVALID; the latest is enough */
	unsigned first, count;
	bool stepping;
	struct job wake;
	int64_t clock_offset_ms; /* the wall clock minus the monotonic one, at the last check */
};

static void on_wake(void *ctx);

void engine_create(struct replication *self)
{
	self->engine = calloc(1, sizeof *self->engine);
	job_init(&self->engine->wake, self->runtime, "wake the state machine", on_wake, self);
	self->engine->clock_offset_ms = clock_wall_ms() - clock_mono_ms();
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

int replication_check_cosigner(const struct replication *self, struct fault *f)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	if (me && me->cosigns
	    && !memcmp(me->cosign_key, signer_verifier(keys_cosigner(self->keys))->key, KEY_SIZE))
		return 0;
	return fault_set(f, FAULT_CONFIG,
			 "nothing is cosigned: keys/cosign.key is not the key "
			 "that the member log lists for this hub. Restore the correct file");
}

/* Returns true if this hub's cosigning key and its clock allow a cosignature. */
static bool may_cosign(struct replication *self)
{
	struct fault f;
	if (!keys_cosigner(self->keys))
		return false;
	if (replication_check_cosigner(self, &f) < 0) {
		alert_raise(self->runtime, TOPIC_SIGN_KEY, &f);
		return false;
	}
	/* A cosignature is dated. */
	return runtime_check_clock(self->runtime, &f) == 0 || f.code == FAULT_BUSY;
}

/* The state machine repeats a cosignature that is skipped here. */
static bool execute(struct replication *self, const struct gossip_effect *effect)
{
	if (effect->type == GOSSIP_DO_COSIGN && !may_cosign(self))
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
	recovery_follow(self);
}

void replication_check_sleep(struct replication *self)
{
	const int64_t offset_ms = clock_wall_ms() - clock_mono_ms();
	const bool has_slept = offset_ms - self->engine->clock_offset_ms >= SLEEP_MS;
	self->engine->clock_offset_ms = offset_ms;
	if (has_slept)
		engine_report(self, &(struct gossip_event){ .type = GOSSIP_ON_RESUME });
}

static void on_wake(void *ctx)
{
	replication_check_sleep(ctx);
	engine_report(ctx, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

void replication_notify_log(struct replication *self, const struct log_id *log)
{
	replica_report_log(replication_replica(self), log);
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
	recovery_update(self);
}

void replication_inquire(struct replication *self, uint32_t link)
{
	engine_report(self, &(struct gossip_event){ GOSSIP_ON_INQUIRY, .connection = link });
}

/* The member log may have a newer link key for a peer than the settings. */
static void read_dial_keys(const struct replication *self, uint8_t key[DIALS_MAX][LINK_KEY_SIZE])
{
	for (unsigned i = 0; i < self->settings->peer_count; i++) {
		const uint8_t *named = self->settings->peer[i].key;
		const struct member *m = registry_by_any_link_key(self->registry, named);
		memcpy(key[i], m ? m->link_key : named, LINK_KEY_SIZE);
	}
}

void replication_update_dials(struct replication *self)
{
	uint8_t key[DIALS_MAX][LINK_KEY_SIZE];
	read_dial_keys(self, key);
	engine_set(self, (struct gossip_event){ GOSSIP_SET_PEERS,
						.peers = { key, self->settings->peer_count } });
	transport_update(self);
}

void replication_update_keys(struct replication *self)
{
	engine_set(self, (struct gossip_event){ GOSSIP_SET_SUSPENDED,
						.is_set = !ledger_may_sign(self->ledger) });
}

void replication_create_gossip(struct replication *self)
{
	const struct settings *s = self->settings;
	uint8_t key[DIALS_MAX][LINK_KEY_SIZE];
	const struct gossip_config c = {
		.member = s->member,
		.network = s->network,
		.peers = { key, s->peer_count },
		.hubs_to_dial = s->hubs_to_dial,
		.starts_in_quarantine = self->own->is_suspect,
		.doubts_member_log = membership_may_be_outdated(self),
		.own_watermark = watermark_own_size(self->ledger),
		.members_watermark = watermark_members_size(self->ledger),
		.is_authority = keys_member_signer(self->keys) != NULL,
		.is_cosigner = keys_cosigner(self->keys) != NULL,
		.has_limited_scope = self->own->keeps_own_scope,
		.is_standalone = ledger_is_standalone(self->ledger),
		.wants_limited_scope = scope_is_wanted(self) && !self->own->keeps_own_scope,
		/* The seed only decides such things as whom to greet, so it need not be secret. */
		.seed = (uint64_t)clock_wall_ms()
			^ get_u64(signer_verifier(keys_signer(self->keys))->key),
	};
	read_dial_keys(self, key);
	self->gossip = gossip_create(&c, self->registry);
	replication_update_keys(self);
	recovery_load(self);
}
