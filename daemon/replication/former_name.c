/*
 * Entries that this node recorded under a previous name: the name was taken or misspelled before
 * the node was admitted, or its settings had a wrong one for a while. They were never signed, and
 * are moved to this node's log.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/log/evidence.h"
#include "store/upkeep/aside.h"

/* True if that log is older than the admission of this node. Logs are numbered in the order of
 * their creation. This node's log is created at the first start under its name; logs of others, and
 * proved heads, can only arrive when the node may link. */
static bool is_earlier(const struct replication *self, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	snprintf(origin, sizeof origin, "%s/%s", self->settings->network, self->settings->member);
	if (log == ledger_member_log(self->ledger) || log >= log_find(t, origin))
		return false;
	for (uint32_t before = 1; before <= log; before++) {
		if (before != ledger_member_log(self->ledger)
		    && head_get(t, before, HEAD_PROVED, NULL, NULL))
			return false;
	}
	return true;
}

/* True if this node recorded the entries of that log under another name. Entries of other members
 * are never stored without a head that covers them. If the heads of such a log were lost by damage,
 * it is still not taken for ours, because its name is listed and it is newer. */
static bool is_of_former_name(const struct replication *self, struct txn *t, uint32_t log)
{
	const char *own = strchr(self->own->origin, '/') + 1, *name;
	char origin[ORIGIN_MAX + 1];
	struct log_state s;
	if (log == ledger_member_log(self->ledger) || log_size(t, log) == 0
	    || !log_origin(t, log, origin))
		return false;
	name = strchr(origin, '/') + 1;
	if (strcspn(name, "/") == strcspn(own, "/") && !strncmp(name, own, strcspn(own, "/")))
		return false;
	if (strchr(name, '/'))
		return !strcmp(strchr(name, '/'), "/aside");
	log_state(t, log, &s);
	return s.head[HEAD_PROVED] == 0 && s.head[HEAD_SEEN] == 0
	       && (is_earlier(self, t, log) || !registry_by_name(self->registry, name));
}

/* Returns the next such log, starting at log. 0: none. */
static uint32_t next_of_former_name(struct replication *self, uint32_t log, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	uint32_t last = t ? log_last(t) : 0;
	while (log <= last && !is_of_former_name(self, t, log))
		log++;
	txn_abort(t);
	return log <= last ? log : 0;
}

/* Returns the log to which they are moved: aside if the own name belongs to another member. */
static uint32_t home_log(struct replication *self, struct fault *f)
{
	struct txn *t;
	uint32_t log;
	if (self->own->holding_log || !rekey_is_misnamed(self))
		return self->own->holding_log ? self->own->holding_log : self->own->number;
	t = txn_begin(self->store, true, f);
	if (!t)
		return 0;
	log = aside_open(t, self->own->origin);
	return txn_commit(t, f) < 0 ? 0 : log;
}

static int bring(struct replication *self, uint32_t log, uint32_t home, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	struct txn *t;
	if (ledger_move_entries(self->ledger, log, 0, home, f) < 0)
		return -1;
	t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	ledger_read_sizes(self->ledger, t);
	log_origin(t, log, origin);
	txn_abort(t);
	/* the entries of the real owner of that name must be fetched from the start */
	log_id_of(origin, &id);
	replication_notify_log(self, &id);
	return 0;
}

static int gather(struct replication *self, uint32_t log, struct fault *f)
{
	const uint32_t home = home_log(self, f);
	for (; home && log; log = next_of_former_name(self, log + 1, f)) {
		if (bring(self, log, home, f) < 0)
			return -1;
	}
	/* the figures counted them under the previous name */
	if (!home || figures_discard(self->store, f) < 0)
		return -1;
	ledger_recount(self->ledger);
	replication_notify_log(self, &self->own->id);
	log_line(LOG_NOTE, "events recorded under this node's former name were moved to %s",
		 self->own->origin);
	return 0;
}

static void bring_home(struct replication *self, uint32_t log)
{
	struct fault f = { 0 };
	if (gather(self, log, &f) == 0) {
		alert_clear(self->runtime, TOPIC_STRAYS);
		return;
	}
	if (f.code != FAULT_FULL || !ledger_index(self->ledger)) {
		runtime_fail(self->runtime, &f);
		return;
	}
	fault_prefix(&f, "this node was renamed, and a new name means a new log. The node needs "
			 "more disk space or memory to move its earlier events to that log");
	alert_raise(self->runtime, TOPIC_STRAYS, &f);
}

void former_name_gather(struct replication *self)
{
	struct fault ignored;
	const uint32_t log = next_of_former_name(self, 1, &ignored);
	if (log)
		bring_home(self, log);
}

static void on_rest(void *ctx)
{
	struct replication *self = ctx;
	const uint32_t log = self->former_log;
	self->former_log = 0;
	ledger_settle(self->ledger);
	if (!runtime_is_stopping(self->runtime))
		bring_home(self, log);
}

void former_name_contradicted(struct replication *self, struct txn *t, uint32_t log)
{
	if (self->former_log || log_size(t, log) == 0 || fork_level(t, log)
	    || !is_earlier(self, t, log))
		return;
	self->former_log = log;
	job_init(&self->former_due, self->runtime, "move events of a former name", on_rest, self);
	job_schedule(&self->former_due, 0);
}
