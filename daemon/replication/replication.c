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
			       : transport_create(self, secret, engine_report, f);
	secret_wipe(secret, sizeof secret);
	return rc;
}

static int open_parts(struct replication *self, struct fault *f)
{
	bool is_founding = false;
	ledger_set_report_reader(self->ledger, report_keys_open, self);
	if (standalone_open(self, f) < 0 || open_transport(self, f) < 0
	    || watermark_begin(self->ledger, f) < 0 || membership_open(self, &is_founding, f) < 0
	    || epoch_open(self, f) < 0 || rekey_open(self, f) < 0 || scope_open(self, f) < 0
	    || watermark_open(self->ledger, f) < 0)
		return -1;
	report_keys_create(self);
	if (ledger_is_standalone(self->ledger))
		return watermark_check_standalone(self->ledger, f);
	return watermark_check_store(self->ledger, is_founding, rekey_is_misnamed(self), f);
}

static void maintain(void *ctx)
{
	replication_check_sleep(ctx);
	replication_reopen_if_renamed(ctx);
}

struct replication *replication_create(const struct replication_dependencies *d, struct fault *f)
{
	struct replication *self = malloc(sizeof *self);
	*self = (struct replication){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	arrivals_create(self);
	job_init(&self->recovery.update, self->runtime, "follow the recovery", recovery_update,
		 self);
	if (open_parts(self, f) < 0) {
		replication_destroy(self);
		return NULL;
	}
	runtime_set_maintenance(self->runtime, MAINTAIN_IDENTITY, maintain, self);
	return self;
}

void replication_destroy(struct replication *self)
{
	if (!self)
		return;
	job_cancel(&self->epoch_due);
	job_cancel(&self->rekey_due);
	job_cancel(&self->former_due);
	job_cancel(&self->recovery.update);
	report_keys_destroy(self);
	arrivals_destroy(self);
	asker_destroy(self);
	transport_destroy(self);
	engine_destroy(self);
	gossip_destroy(self->gossip);
	free(self);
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
	report_keys_follow(ctx, log);
}

static void on_members_changed(void *ctx)
{
	struct replication *self = ctx;
	engine_report(self, &(struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	replica_discard_replaced(replication_replica(self));
	epoch_follow(self);
	rekey_follow(self);
}

void replication_prepare(struct replication *self)
{
	static const struct ledger_observer observer = {
		.members_stored = on_members_stored,
		.log_changed = on_log_changed,
		.members_changed = on_members_changed,
	};
	replication_create_gossip(self);
	engine_create(self);
	asker_create(self);
	ledger_observe(self->ledger, &observer, self);
	epoch_follow(self);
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
