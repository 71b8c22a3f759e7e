/*
 * Discards what a replaced key has signed beyond the size that the member log leaves to it. A thief
 * can publish to one node while the authority approves the new keys. No other node accepts those
 * entries afterwards, and they would conflict with the entries that the new key signs.
 */
#include <inttypes.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/log/heads.h"

struct excess {
	uint32_t log;
	struct log_id id;
	char origin[ORIGIN_MAX + 1];
	bool is_void[HEAD_KINDS];
	uint64_t valid_size, held;
};

/* Returns true if a stored checkpoint of the log has lost its key. */
static bool find_excess(const struct replication *self, struct txn *t, uint32_t log,
			struct excess *out)
{
	struct checkpoint c;
	struct span note;
	bool is_found = false;
	*out = (struct excess){ .log = log, .held = log_size(t, log) };
	if (log == ledger_member_log(self->ledger) || !log_origin(t, log, out->origin))
		return false;
	log_id_of(out->origin, &out->id);
	if (!registry_past_key(self->registry, &out->id, 0) || fork_level(t, log) > 0
	    || (log == self->own->number && !self->own->is_suspect))
		return false;
	for (unsigned kind = 0; kind < HEAD_KINDS; kind++) {
		if (!head_get(t, log, kind, &c, &note))
			continue;
		uint64_t valid_size = c.size;
		out->is_void[kind] = replica_is_void_checkpoint(self->registry, note, &valid_size);
		is_found |= out->is_void[kind];
		if ((out->is_void[kind] || kind == HEAD_PROVED) && valid_size > out->valid_size)
			out->valid_size = valid_size;
	}
	return is_found;
}

/* Finds the first such log after `last`. */
static bool find_next(const struct replication *self, uint32_t last, struct excess *out)
{
	struct fault ignored;
	struct txn *t = txn_begin(self->store, false, &ignored);
	bool is_found = false;
	for (uint32_t log = last + 1; t && !is_found && log <= log_last(t); log++)
		is_found = find_excess(self, t, log, out);
	txn_abort(t);
	return is_found;
}

/* Replaces each void checkpoint up to that kind by the next smaller one, if there is any. */
static int drop_checkpoints(const struct replication *self, const struct excess *e,
			    enum head_kind last, struct fault *f)
{
	struct txn *t = txn_begin(self->store, true, f);
	if (!t)
		return -1;
	if (e->is_void[HEAD_VOUCHED])
		head_delete(t, e->log, HEAD_VOUCHED);
	for (enum head_kind kind = HEAD_PROVED; kind <= last; kind++) {
		if (e->is_void[kind])
			log_copy_replace(STORED_LOG(t, e->log), kind,
					 kind == HEAD_PROVED ? HEAD_VOUCHED : kind - 1);
	}
	return txn_commit(t, f);
}

/* Peers would otherwise request the entries that this node has announced. */
static void drop_connections(struct replication *self)
{
	struct gossip_connection c;
	struct fault reason;
	fault_set(&reason, FAULT_UNAVAILABLE,
		  "reconnecting, because this node has discarded the entries of a replaced key");
	while (!runtime_is_stopping(self->runtime) && gossip_read_connection(self->gossip, 0, &c))
		transport_drop(self, c.id, &reason);
}

/* The largest checkpoint goes last, so that the next start completes an interrupted removal. */
static int discard(struct replication *self, const struct excess *e, struct fault *f)
{
	if (drop_checkpoints(self, e, HEAD_TARGET, f) < 0
	    || ledger_move_entries(self->ledger, e->log, e->valid_size, 0, f) < 0
	    || drop_checkpoints(self, e, HEAD_SEEN, f) < 0)
		return -1;
	log_line(LOG_NOTE,
		 "discarded %" PRIu64 " entries of %s, which its replaced key had signed after the "
		 "first %" PRIu64,
		 e->held > e->valid_size ? e->held - e->valid_size : 0, e->origin, e->valid_size);
	ledger_recount(self->ledger);
	drop_connections(self);
	/* The state machine would keep waiting for the discarded entries of the own log. */
	if (e->log == self->own->number)
		return epoch_restart(self, f);
	replication_notify_log(self, &e->id);
	return 0;
}

bool replaced_keys_have_excess(const struct replication *self)
{
	struct excess e;
	return find_next(self, 0, &e);
}

int replaced_keys_discard_excess(struct replication *self, struct fault *f)
{
	struct excess e = { 0 };
	ledger_settle(self->ledger);
	while (!runtime_is_stopping(self->runtime) && find_next(self, e.log, &e)) {
		if (discard(self, &e, f) < 0)
			return -1;
	}
	return 0;
}
