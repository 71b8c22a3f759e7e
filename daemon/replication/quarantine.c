/*
 * Moves entries in the store for the quarantine of this node's log. In quarantine, events are
 * recorded in the holding log (store/upkeep/aside.h), and the own log has exactly the signed
 * entries. Clients are told positions behind this node's log; they become valid when quarantine
 * ends.
 */
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/log/heads.h"
#include "store/upkeep/aside.h"

/* Updates the sizes of struct own_log. Sets first to the size from which entries were recorded
 * here and are unsigned; in the log of another member, those that no head covers. */
static int read_sizes(struct replication *self, uint64_t *first, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	struct log_state s;
	if (!t)
		return -1;
	log_state(t, self->own->number, &s);
	ledger_read_sizes(self->ledger, t);
	*first = s.head[rekey_is_misnamed(self) ? HEAD_SEEN : HEAD_PROVED];
	txn_abort(t);
	return 0;
}

static int recovery_begin(struct replication *self, struct fault *f)
{
	struct txn *t = txn_begin(self->store, true, f);
	uint32_t aside;
	if (!t)
		return -1;
	aside = aside_open(t, self->own->origin);
	aside_set_doubt(t, aside, true);
	if (keys_member_signer(self->keys) && !ledger_is_standalone(self->ledger))
		aside_set_doubt(t, ledger_member_log(self->ledger), true);
	if (txn_commit(t, f) < 0)
		return -1;
	ledger_begin_holding(self->ledger, aside);
	return 0;
}

static int hold_unsigned(struct replication *self, struct fault *f)
{
	uint64_t proved = 0;
	if (recovery_begin(self, f) < 0 || read_sizes(self, &proved, f) < 0)
		return -1;
	if (self->own->size <= proved)
		return 0;
	return ledger_move_entries(self->ledger, self->own->number, proved, self->own->holding_log,
				   f);
}

int quarantine_begin(struct replication *self, struct fault *f)
{
	const bool was_holding = self->own->is_suspect && self->own->holding_log;
	uint64_t held, aside, proved;
	struct fault ignored;
	int rc;
	if (!ledger_index(self->ledger))
		return fault_set(f, FAULT_IO, "the index is not available. Restart tracd");
	ledger_settle(self->ledger);
	if (runtime_is_stopping(self->runtime))
		return 0;
	ledger_suspect(self->ledger);
	held = self->own->size;
	aside = self->own->holding_size;
	rc = hold_unsigned(self, f);
	/* also if only a part was done */
	if (read_sizes(self, &proved, rc < 0 ? &ignored : f) < 0 || rc < 0)
		return -1;
	/* After a change of epoch in quarantine nothing has changed, and this was logged before. */
	if (!was_holding || held != self->own->size || aside != self->own->holding_size)
		log_line(LOG_NOTE,
			 "this node is in quarantine: its log has %llu entries, and %llu "
			 "more wait to be added",
			 (unsigned long long)self->own->size,
			 (unsigned long long)self->own->holding_size);
	return 0;
}

static int end(struct replication *self, struct fault *f)
{
	struct txn *t = txn_begin(self->store, true, f);
	if (!t)
		return -1;
	aside_set_doubt(t, self->own->holding_log, false);
	aside_set_doubt(t, self->own->number, false);
	return txn_commit(t, f);
}

static int go_back(struct replication *self, struct fault *f)
{
	if (watermark_renew(self->ledger, f) < 0)
		return -1;
	const int rc = self->own->holding_log && self->own->holding_size > 0
			       ? ledger_move_entries(self->ledger, self->own->holding_log, 0,
						     self->own->number, f)
			       : 0;
	if (rc < 0)
		return -1;
	if (end(self, f) < 0)
		return -1;
	ledger_end_quarantine(self->ledger);
	alert_clear(self->runtime, TOPIC_OWN_LOG);
	return 0;
}

int quarantine_end(struct replication *self, struct fault *f)
{
	struct fault ignored;
	uint64_t proved;
	int rc;
	ledger_settle(self->ledger);
	if (runtime_is_stopping(self->runtime))
		return 0;
	rc = go_back(self, f);
	if (read_sizes(self, &proved, rc < 0 ? &ignored : f) < 0 || rc < 0)
		return -1;
	log_line(LOG_NOTE,
		 "the quarantine is over: this node's log has %llu entries, %llu of them "
		 "signed",
		 (unsigned long long)self->own->size, (unsigned long long)proved);
	return 0;
}
