/*
 * Follows the epoch of this node's log, whose origin is given by the member log. When the authority
 * starts a new epoch, the node continues under the new origin: the state machine is created again,
 * and the entries in the holding log go to the new log (quarantine.c). The old log remains as one
 * of the logs of others.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/note/secret.h"
#include "proto/wire/reason.h"
#include "store/files/keyfile.h"

/* Interval in seconds for retries while the disk is full. */
#define ROOM_S 10

/* Finds a closed log of this member whose unsigned entries were not put aside yet. NULL: none. */
static const struct closed_log *unfinished(struct replication *self, struct txn *t,
					   const struct member *m)
{
	for (unsigned i = registry_closed_count(self->registry); i-- > 0;) {
		const struct closed_log *c = registry_closed(self->registry, i);
		struct log_state s = { .held = 0 };
		const uint32_t log = log_find(t, c->origin);

		if (!log || registry_member(self->registry, c->member) != m)
			continue;
		log_state(t, log, &s);
		/* Without a head that covers the end of the log, it is unknown which entries were
		 * signed. Peers will show it. */
		if (s.head[HEAD_SEEN] >= c->size && s.held > s.head[HEAD_SEEN])
			return c;
	}
	return NULL;
}

static void on_rest(void *ctx);

int epoch_open(struct replication *self, struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	const struct closed_log *closed;
	struct txn *t;
	job_init(&self->epoch_due, self->runtime, "begin an epoch", on_rest, self);
	t = m ? txn_begin(self->store, false, f) : NULL;
	if (m && !t)
		return -1;
	closed = m ? unfinished(self, t, m) : NULL;
	txn_abort(t);
	return ledger_adopt_log(self->ledger,
				closed ? closed->origin
				: m    ? m->origin
				       : self->own->origin,
				f);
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

/* Closes all links. The new state machine knows nothing about the peers; they say what they know
 * when they link again. */
static void drop_links(struct replication *self)
{
	struct gossip_connection l;
	struct fault f;
	reason_set(&f, CLOSE_NEW_EPOCH,
		   registry_by_name(self->registry, self->settings->member)->epoch);
	while (!runtime_is_stopping(self->runtime) && gossip_read_connection(self->gossip, 0, &l))
		transport_drop(self, l.id, &f);
}

int epoch_restart(struct replication *self, struct fault *f)
{
	ledger_settle(self->ledger);
	/* unsigned entries belong to the next epoch */
	if (replica_hold_unsigned(replication_replica(self), f) < 0)
		return -1;
	drop_links(self);
	if (runtime_is_stopping(self->runtime))
		return 0;
	gossip_destroy(self->gossip);
	self->gossip = NULL;
	const int rc = ledger_adopt_log(
		self->ledger, registry_by_name(self->registry, self->settings->member)->origin, f);
	if (rc < 0)
		return -1;
	replication_create_gossip(self);
	/* the new state machine knows nothing of what the old one has told */
	for (enum topic t = TOPIC_OWN_LOG; t <= TOPIC_CLAIM; t++)
		alert_clear(self->runtime, t);
	alert_clear(self->runtime, TOPIC_LINE);
	ledger_set_blocked(self->ledger, false);
	log_line(LOG_NOTE, "this node's log continues as %s", self->own->origin);
	replication_start(self);
	return 0;
}

static void soon(struct replication *self, long seconds)
{
	job_schedule(&self->epoch_due, seconds * 1000);
}

/* The unsigned entries cannot be put aside and would stay in the closed log: try again later. */
static void wait_for_room(struct replication *self, struct fault *f)
{
	ledger_set_blocked(self->ledger, true);
	fault_prefix(f, "this node must start a new log, but is short of disk space or memory. It "
			"will keep trying. The last attempt failed");
	alert_raise(self->runtime, TOPIC_OWN_LOG, f);
	soon(self, ROOM_S);
}

static void on_rest(void *ctx)
{
	const struct member *m;
	struct replication *self = ctx;
	struct fault f = { 0 };
	m = registry_by_name(self->registry, self->settings->member);
	if (runtime_is_stopping(self->runtime) || !m || !strcmp(m->origin, self->own->origin))
		return;
	if (epoch_restart(self, &f) == 0)
		return;
	/* the state machine exists as long as nothing was changed */
	if (f.code == FAULT_FULL && self->gossip && ledger_index(self->ledger))
		wait_for_room(self, &f);
	else
		runtime_fail(self->runtime, &f);
}

void epoch_follow(struct replication *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);

	/* not directly: this may be called from a step of the state machine, which is destroyed */
	if (m && strcmp(m->origin, self->own->origin))
		soon(self, 0);
}
