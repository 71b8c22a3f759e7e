/*
 * The host of a simulated node's replica: the counterpart of daemon/replication/host.c. It has no
 * rules of the protocol. It supplies logs in memory and the simulated network, writes the story,
 * and checks what the node does.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tests/sim/world.h"

static unsigned number_of(const struct node *n, const struct log_id *id)
{
	return world_log(n->world, id);
}

/* --- transactions --- */

static int open_log(void *context, struct replica_log *log, struct fault *f)
{
	struct node *n = context;
	const unsigned number = number_of(n, &log->id);
	(void)f;
	if (!n->up || number == UINT32_MAX)
		return 0;
	log->copy = ram_log_copy(n, number);
	log->copy.storage->read_origin(&log->copy, log->origin);
	log->copy.number = log->copy.storage->find(&log->copy, log->origin,
						   log->access != REPLICA_READ);
	return 1;
}

static int close_log(void *context, struct replica_log *log, struct fault *f)
{
	(void)context, (void)log, (void)f;
	return 0;
}

static void note_change(void *context, const struct replica_log *log,
			const struct replica_change *change)
{
	struct node *n = context;
	const unsigned number = number_of(n, &log->id);
	const struct ram_log *l = &n->log[number];
	const char *name = world_log_name(n->world, number);
	if (change->kind == REPLICA_ENTRIES)
		world_say(n->world, n,
			  "%s [%" PRIu64 ", %" PRIu64 ") is proved, holds %" PRIu64 " of %" PRIu64,
			  name, change->start, l->count, l->count, l->head[HEAD_SEEN].size);
	if (change->kind == REPLICA_EVIDENCE) {
		check_accused(n, number);
		world_say(n->world, n, "knows that %s is forked, %" PRIu64 " are common", name,
			  l->fork_level - 1);
	}
	if (change->kind == REPLICA_COSIGNATURE)
		cosign_record(n, number);
	node_note_change(n, number);
}

static void commit(void *context)
{
	node_commit(context);
}

/* --- the own log --- */

static bool has_uncommitted(void *context)
{
	return ((struct node *)context)->has_journal;
}

static int died(struct fault *f)
{
	return fault_set(f, FAULT_UNAVAILABLE, "the node has died");
}

static int prepare_signature(void *context, const struct replica_log *own,
			     const struct checkpoint *c, struct fault *f)
{
	struct node *n = context;
	if (n->in_aside)
		world_fail(n->world, n, "signs in quarantine");
	(void)own;
	if (n->log[n->own].head[HEAD_SEEN].size > n->log[n->own].head[HEAD_PROVED].size)
		world_fail(n->world, n, "signs %" PRIu64 " while it knows a larger checkpoint",
			   c->size);
	if (!aside_sign(n, c))
		return died(f);
	check_signed(n, n->own, c);
	world_say(n->world, n, "signs %" PRIu64, c->size);
	return 0;
}

static int hold_unsigned(void *context, struct fault *f)
{
	node_commit(context);
	return aside_begin(context) ? 0 : died(f);
}

static int return_held(void *context, struct fault *f)
{
	return aside_return(context) ? 0 : died(f);
}

static int end_holding(void *context, struct fault *f)
{
	node_commit(context);
	return aside_end(context) ? 0 : died(f);
}

static uint64_t count_held(void *context)
{
	return ((struct node *)context)->aside.count;
}

static int predict_root(void *context, const struct replica_log *own, uint64_t size,
			struct hash *out)
{
	(void)own;
	return aside_root(context, size, out);
}

/* --- results --- */

static void send_message(void *context, uint32_t connection, const struct gossip *message)
{
	net_send(context, connection, message);
}

static void update_dials(struct node *n)
{
	const struct member *m[DIALS_MAX];
	const unsigned count = gossip_list_dials(n->core, m, DIALS_MAX);
	for (unsigned i = 0; i < count; i++)
		net_dial(n->world, n->id, number_of(n, &m[i]->log) - 1, 0);
	net_undial(n->world, n->id);
}

static void wake(struct world *w, struct sim_event *e)
{
	struct node *n = &w->node[e->a];
	if (n->wake == e->c)
		node_step(n, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

static void execute(void *context, const struct gossip_effect *e)
{
	struct node *n = context;
	struct world *w = n->world;
	if (e->type == GOSSIP_DO_STORE_SCOPE) {
		n->own_scope = e->is_limited;
		world_say(w, n, "keeps %s", n->own_scope ? "only what concerns it" : "all");
	} else if (e->type == GOSSIP_DO_UPDATE_DIALS) {
		update_dials(n);
	} else if (e->type == GOSSIP_DO_CLOSE) {
		world_say(w, n, "drops %s: %s", w->node[net_other(w, e->connection)].name,
			  e->error->text);
		net_drop(n, e->connection, e->error);
	} else if (e->type == GOSSIP_DO_RAISE_ALERT) {
		world_say(w, n, "tells: %s", e->error->text);
	} else if (e->type == GOSSIP_DO_CLEAR_ALERT) {
		world_say(w, n, "takes back alert %u", (unsigned)(e->topic & UINT8_MAX));
	} else if (e->type == GOSSIP_DO_WAKE) {
		world_at(w, e->at_ms, wake, n->id, 0, ++n->wake, (struct span){ NULL, 0 });
	}
}

static void report(void *context, const struct gossip_event *event)
{
	node_queue(context, event);
}

/* Memory never fails, so only a hub that refuses to cosign may report an error. */
static void finished(void *context, enum replica_task task, struct fault *error)
{
	struct node *n = context;
	if (error && n->up && task == REPLICA_COSIGNING && error->code == FAULT_REFUSED)
		world_say(n->world, n, "tells: %s", error->text);
	else if (error && n->up)
		world_fail(n->world, n, "%.150s", error->text);
}

static void contradicted(void *context, const struct replica_log *log)
{
	struct node *n = context;
	world_say(n->world, n, "%s has forked", world_log_name(n->world, number_of(n, &log->id)));
}

static void raise_alert(void *context, enum topic topic, const struct fault *f)
{
	struct node *n = context;
	if (topic == TOPIC_DAMAGE)
		world_fail(n->world, n, "%.150s", f->text);
	world_say(n->world, n, "tells: %s", f->text);
}

static void write_log(void *context, bool is_urgent, const char *line)
{
	struct node *n = context;
	(void)is_urgent;
	world_say(n->world, n, "logs: %s", line);
}

static int64_t wall_ms(void *context)
{
	return ((struct node *)context)->world->now;
}

static const struct replica_host host = {
	.open = open_log,
	.close = close_log,
	.changed = note_change,
	.commit = commit,
	.has_uncommitted = has_uncommitted,
	.prepare_signature = prepare_signature,
	.hold_unsigned = hold_unsigned,
	.return_held = return_held,
	.end_holding = end_holding,
	.count_held = count_held,
	.predict_root = predict_root,
	.send = send_message,
	.execute = execute,
	.report = report,
	.finished = finished,
	.contradicted = contradicted,
	.raise_alert = raise_alert,
	.write_log = write_log,
	.wall_ms = wall_ms,
};

struct replica host_replica(const struct node *n)
{
	return (struct replica){ .host = &host,
				 .context = (void *)n,
				 .registry = n->registry,
				 .gossip = n->core,
				 .own_log = n->world->log_id[n->own],
				 .signer = n->signer,
				 .cosigner = n->cosigner,
				 .contact = "" };
}

/* --- executing effects --- */

/* The state machine may only ask for data that is stored and signed. */
static void check_request(struct node *n, const struct gossip_effect *e)
{
	const unsigned log = world_main(n->world, number_of(n, &e->log));
	const struct ram_log *l = &n->log[log], *branch = &n->log[world_branch(n->world, log)];
	const uint64_t held = log == n->own ? l->head[HEAD_PROVED].size : l->count;
	if (e->tree_size > held && e->tree_size > branch->count)
		world_fail(n->world, n, "is to send more than it holds");
	if (e->type == GOSSIP_DO_SEND_CHECKPOINT
	    && !n->log[number_of(n, &e->log)].head[HEAD_SEEN].note)
		world_fail(n->world, n, "is to send a checkpoint that it lacks");
	if (e->type == GOSSIP_DO_SEND_EVIDENCE && !l->fork_level)
		world_fail(n->world, n, "is to send evidence that it lacks");
}

static void store_checkpoint(struct node *n, const struct replica *r, const struct gossip_effect *e)
{
	const unsigned log = number_of(n, &e->log);
	const struct ram_log *l = &n->log[log];
	const uint64_t seen = l->head[HEAD_SEEN].size, size = e->checkpoint->c.size;
	const struct verifier *key = replica_find_key(r, &e->log, size);
	struct fault f;
	if (log != n->own && key && head_check(e->checkpoint, key, &f) == 0)
		check_shown(n, log, &e->checkpoint->c);
	if (replica_execute(r, e) && size > seen)
		world_say(n->world, n, "head of %s grew %" PRIu64 " -> %" PRIu64 ", wants %" PRIu64,
			  world_log_name(n->world, log), seen, size,
			  size > l->count ? size - l->count : 0);
}

void host_execute(struct node *n, const struct gossip_effect *effect)
{
	const struct replica r = host_replica(n);
	const unsigned frame_max = n->world->frame_entries;
	struct gossip_effect e = *effect;
	if (e.type == GOSSIP_DO_SEND_CHECKPOINT || e.type == GOSSIP_DO_SEND_ENTRIES
	    || e.type == GOSSIP_DO_SEND_EVIDENCE || e.type == GOSSIP_DO_SEND_PROOF)
		check_request(n, &e);
	/* Small frames stand for large entries. */
	if (e.type == GOSSIP_DO_SEND_ENTRIES && frame_max && e.end - e.start > frame_max)
		e.end = e.start + frame_max;
	if (e.type == GOSSIP_DO_SIGN)
		node_commit_journal(n);
	if (e.type == GOSSIP_DO_STORE_CHECKPOINT)
		store_checkpoint(n, &r, &e);
	else
		replica_execute(&r, &e);
}
