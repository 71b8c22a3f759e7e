/* Opens replication in a fixed order, and passes messages to the higher subsystems. */
#include "daemon/replication/replication.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/note/secret.h"

static int open_transport(struct replication *self, struct fault *f)
{
	uint8_t secret[KEY_SEED_SIZE];
	const int rc = keys_read(self->keys, "link.key", secret, f) < 0
			       ? -1
			       : transport_create(self, secret, f);
	secret_wipe(secret, sizeof secret);
	return rc;
}

static int open_parts(struct replication *self, struct fault *f)
{
	ledger_set_report_reader(self->ledger, segment_open_report, self);
	if (standalone_open(self, f) < 0 || open_transport(self, f) < 0
	    || watermark_begin(self->ledger, f) < 0 || membership_open(self, f) < 0
	    || epoch_open(self, f) < 0 || rekey_open(self, f) < 0 || scope_open(self, f) < 0
	    || watermark_open(self->ledger, f) < 0)
		return -1;
	if (ledger_is_standalone(self->ledger))
		return watermark_check_standalone(self->ledger, f);
	return watermark_check_store(self->ledger, self->founded, rekey_is_misnamed(self), f);
}

static void check_identity(void *ctx)
{
	replication_reopen_if_renamed(ctx);
}

struct replication *replication_create(const struct replication_dependencies *d, struct fault *f)
{
	struct replication *self = malloc(sizeof *self);
	if (!self) {
		fault_set(f, FAULT_FULL, "not enough memory");
		return NULL;
	}
	*self = (struct replication){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	if (open_parts(self, f) < 0) {
		replication_destroy(self);
		return NULL;
	}
	runtime_set_maintenance(self->runtime, MAINTAIN_IDENTITY, check_identity, self);
	return self;
}

void replication_destroy(struct replication *self)
{
	if (!self)
		return;
	job_cancel(&self->epoch_due);
	job_cancel(&self->rekey_due);
	job_cancel(&self->former_due);
	asker_destroy(self);
	transport_destroy(self);
	engine_destroy(self);
	gossip_destroy(self->gossip);
	free(self);
}

/* The member log may have a newer link key for a peer than the settings. */
static void read_dial_keys(const struct replication *self, uint8_t key[DIALS_MAX][LINK_KEY_SIZE])
{
	for (unsigned i = 0; i < self->settings->peer_count; i++) {
		const uint8_t *named = self->settings->peer[i].key;
		const struct member *m = registry_by_link_key(self->registry, named);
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

int replication_create_gossip(struct replication *self, struct fault *f)
{
	const struct settings *s = self->settings;
	uint8_t key[DIALS_MAX][LINK_KEY_SIZE];
	const struct gossip_config c = {
		.member = s->member,
		.network = s->network,
		.peers = { key, s->peer_count },
		.hubs_to_dial = s->hubs_to_dial,
		.starts_in_quarantine = self->own->is_suspect,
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
	if (!self->gossip)
		return fault_set(f, FAULT_FULL, "not enough memory to start replication");
	replication_update_keys(self);
	return 0;
}

struct gossip_node *replication_gossip(const struct replication *self)
{
	return self->gossip;
}

static bool on_members_stored(void *ctx)
{
	return membership_follow(ctx);
}

static void on_log_changed(void *ctx, const struct log_id *log)
{
	replication_notify_log(ctx, log);
}

static void on_members_changed(void *ctx)
{
	engine_members_changed(ctx);
}

int replication_prepare(struct replication *self, struct fault *f)
{
	static const struct ledger_observer observer = {
		.members_stored = on_members_stored,
		.log_changed = on_log_changed,
		.members_changed = on_members_changed,
	};
	if (replication_create_gossip(self, f) < 0 || engine_create(self, f) < 0
	    || asker_create(self, f) < 0)
		return -1;
	ledger_observe(self->ledger, &observer, self);
	epoch_follow(self);
	return 0;
}

void replication_reload(struct replication *self)
{
	rekey_check(self);
	replication_update_keys(self);
	transport_reload(self);
	replication_update_dials(self);
	scope_reload(self);
}

/* --- observers --- */

void replication_observe(struct replication *self, const struct replication_observer *observer,
			 void *ctx)
{
	OBSERVERS_ADD(self->observers, observer, ctx);
}

void replication_link_up(struct replication *self, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			 bool inbound)
{
	const struct member *peer = registry_by_link_key(self->registry, key);
	if (peer || !inbound)
		log_line(LOG_NOTE, "connected to %s",
			 peer ? peer->name : replication_link_address(self, link));
	OBSERVERS_CALL(self->observers, link_up, peer);
	engine_link_up(self, link, key, inbound);
}

void replication_deliver(struct replication *self, uint32_t link, const struct gossip *g)
{
	if (g->type == GOSSIP_ASK)
		OBSERVERS_CALL(self->observers, question, link, g);
	else if (link == 0 || g->answer.nonce == 0)
		OBSERVERS_CALL(self->observers, notice, link, g);
	else
		asker_answer(self, link, g);
}

void replication_import_answer(struct replication *self, const struct gossip *g)
{
	replication_deliver(self, 0, g);
}

/* --- cosignatures --- */

/* By the lines on that head, the earliest first: two hubs held it when the last but one signed. */
static void take_copies(const struct replication *self, struct txn *t, enum head_kind kind,
			struct gossip_copies *one, struct gossip_copies *two)
{
	struct checkpoint c;
	struct span bytes;
	struct vouches v;
	struct note note;
	struct fault f;
	if (!head_get(t, self->own->number, kind, &c, &bytes) || note_parse(&note, bytes, &f)
	    || cosign_read(&v, &note, self->registry, &f))
		return;
	if (v.count > 0 && c.size > one->held)
		*one = (struct gossip_copies){ c.size, 1000 * v.vouch[v.count - 1].time_s };
	if (v.count > 1 && c.size > two->held)
		*two = (struct gossip_copies){ c.size, 1000 * v.vouch[v.count - 2].time_s };
}

void replication_find_copies(const struct replication *self, struct txn *t,
			     struct gossip_copies *one, struct gossip_copies *two)
{
	*one = *two = (struct gossip_copies){ .held = 0 };
	take_copies(self, t, HEAD_PROVED, one, two);
	take_copies(self, t, HEAD_VOUCHED, one, two);
}

unsigned replication_count_undersigned(struct replication *self)
{
	const int64_t start_ms = clock_mono_ms();
	struct fault f;
	struct txn *t;

	/* Anyone who may read the metrics triggers this: spend at most 1 % of the time. */
	if (start_ms < self->few.due_ms && self->few.policy == self->settings->witness_policy)
		return self->few.logs;
	t = txn_begin(self->store, false, &f);
	self->few.logs = 0;
	for (uint32_t log = 1; t && log <= log_last(t); log++)
		self->few.logs += ledger_lacks_cosignatures(self->ledger, t, log);
	txn_abort(t);
	self->few.policy = self->settings->witness_policy;
	self->few.due_ms = start_ms + 100 * (clock_mono_ms() - start_ms);
	return self->few.logs;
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

bool replication_may_cosign(struct replication *self)
{
	struct fault f;
	if (!keys_cosigner(self->keys))
		return false;
	if (replication_check_cosigner(self, &f) < 0) {
		alert_incident(self->runtime, &f);
		return false;
	}
	/* A cosignature is dated. */
	return runtime_check_clock(self->runtime, &f) == 0 || f.code == FAULT_BUSY;
}

uint64_t replication_find_cosigners(struct replication *self, const struct known_log *l)
{
	struct span bytes;
	struct note note;
	struct fault f;
	if (!l->number || !head_get(l->txn, l->number, HEAD_SEEN, NULL, &bytes)
	    || note_parse(&note, bytes, &f) < 0)
		return 0;
	return cosign_marks(&note, self->registry);
}
