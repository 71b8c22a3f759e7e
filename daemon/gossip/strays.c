/* Finds entries that this node recorded under another name, and moves them to the own log. */
#include "daemon/gossip/strays.h"

#include <stdio.h>
#include <string.h>

#include "daemon/gossip/engine.h"
#include "daemon/gossip/recovery.h"
#include "daemon/gossip/rekey.h"
#include "daemon/host/log.h"
#include "daemon/record/derive.h"
#include "daemon/record/writer.h"
#include "store/log/evidence.h"
#include "store/upkeep/aside.h"

/* True if that log is older than the admission of this node. Logs are numbered in the order of
 * their creation. The own log is created at the first start under its name; logs of others, and
 * proved heads, can only arrive when the node may link. */
static bool is_earlier(const struct node *n, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	snprintf(origin, sizeof origin, "%s/%s", n->settings.network, n->settings.member);
	if (log == n->members || log >= log_find(t, origin))
		return false;
	for (uint32_t before = 1; before <= log; before++) {
		if (before != n->members && head_get(t, before, HEAD_PROVED, NULL, NULL))
			return false;
	}
	return true;
}

/* True if this node recorded the entries of that log under another name. Entries of other members
 * are never stored without a head that covers them. If the heads of such a log were lost by damage,
 * it is still not taken for ours, because its name is listed and it is newer. */
static bool is_stray(const struct node *n, struct txn *t, uint32_t log)
{
	const char *own = strchr(n->origin, '/') + 1, *name;
	char origin[ORIGIN_MAX + 1];
	struct log_state s;
	if (log == n->members || log_size(t, log) == 0 || !log_origin(t, log, origin))
		return false;
	name = strchr(origin, '/') + 1;
	if (strcspn(name, "/") == strcspn(own, "/") && !strncmp(name, own, strcspn(own, "/")))
		return false;
	if (strchr(name, '/'))
		return !strcmp(strchr(name, '/'), "/aside");
	log_state(t, log, &s);
	return s.head[HEAD_PROVED] == 0 && s.head[HEAD_SEEN] == 0 &&
	       (is_earlier(n, t, log) || !registry_by_name(n->registry, name));
}

/* Returns the next such log, starting at log. 0: none. */
static uint32_t next_stray(struct node *n, uint32_t log, struct fault *f)
{
	struct txn *t = txn_begin(n->store, false, f);
	uint32_t last = t ? log_last(t) : 0;
	while (log <= last && !is_stray(n, t, log))
		log++;
	txn_abort(t);
	return log <= last ? log : 0;
}

/* Returns the log to which they are moved: aside if the own name belongs to another member. */
static uint32_t home_log(struct node *n, struct fault *f)
{
	struct txn *t;
	uint32_t log;
	if (n->aside || !rekey_is_misnamed(n))
		return n->aside ? n->aside : n->own;
	t = txn_begin(n->store, true, f);
	if (!t)
		return 0;
	log = aside_open(t, n->origin);
	return txn_commit(t, f) < 0 ? 0 : log;
}

static int bring(struct node *n, uint32_t log, uint32_t home, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	struct txn *t;
	if (recovery_move(n, log, 0, home, f) < 0)
		return -1;
	t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	n->own_held = log_size(t, n->own);
	n->aside_held = n->aside ? log_size(t, n->aside) : 0;
	log_origin(t, log, origin);
	txn_abort(t);
	/* the entries of the real owner of that name must be fetched from the start */
	log_id_of(origin, &id);
	engine_log_changed(n, &id);
	return 0;
}

static int gather(struct node *n, uint32_t log, struct fault *f)
{
	const uint32_t home = home_log(n, f);
	for (; home && log; log = next_stray(n, log + 1, f)) {
		if (bring(n, log, home, f) < 0)
			return -1;
	}
	/* the figures counted them under the previous name */
	if (!home || figures_drop(n->figures, f) < 0)
		return -1;
	derive_figures(n);
	engine_log_changed(n, &n->log);
	log_line(LOG_NOTE, "events recorded under this node's former name were moved to %s",
		 n->origin);
	return 0;
}

static void bring_home(struct node *n, uint32_t log)
{
	struct fault f = { 0 };
	if (gather(n, log, &f) == 0) {
		node_alert_clear(n, TOPIC_STRAYS);
		return;
	}
	if (f.code != FAULT_FULL || !n->index || !n->figures) {
		node_die(n, &f);
		return;
	}
	fault_prefix(&f, "this node was renamed, and a new name means a new log. The node needs "
		     "more disk space or memory to move its earlier events to that log");
	node_alert(n, TOPIC_STRAYS, &f);
}

void strays_gather(struct node *n)
{
	struct fault ignored;
	const uint32_t log = next_stray(n, 1, &ignored);
	if (log)
		bring_home(n, log);
}

static void on_rest(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	const uint32_t log = n->stray;
	(void)fd;
	(void)what;
	n->stray = 0;
	writer_settle(n);
	if (!n->stopping)
		bring_home(n, log);
}

void strays_contradicted(struct node *n, struct txn *t, uint32_t log)
{
	static const struct timeval now = { 0, 0 };
	if (n->stray || log_size(t, log) == 0 || fork_level(t, log) || !is_earlier(n, t, log))
		return;
	n->stray = log;
	event_base_once(n->base, -1, EV_TIMEOUT, on_rest, n, &now);
}
