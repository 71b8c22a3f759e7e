/*
 * The member log after guardians have replaced its key. From then on the new key signs a single
 * history, and heads signed with the previous key accuse nobody. Otherwise a thief of that key
 * could freeze the member log, which has no epochs, for ever.
 */
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/ledger/internal.h"
#include "store/log/evidence.h"

static const char went[] = "the fork of the member log is resolved: the guardians have replaced "
			   "the key that signed two histories, and this node follows the log again";

static bool is_later(const struct ledger *self, const struct verifier *v)
{
	return memcmp(v->key, registry_verifier(self->registry)->key, KEY_SIZE) != 0;
}

static bool evidence_kept(struct txn *t, uint32_t log, struct fork_evidence *e)
{
	struct fork_row row;
	struct fault f;
	return fork_get(t, log, &row) && evidence_parse(e, row.bytes, &f) == 0;
}

static bool read_head(struct txn *t, uint32_t log, enum head_kind kind, struct head *out)
{
	struct span note;
	struct fault f;
	return head_get(t, log, kind, NULL, &note) && head_parse(out, note, &f) == 0;
}

/* True if a head with a key that the registry does not know yet was seen. */
static bool knows_later(const struct ledger *self, struct txn *t)
{
	struct head seen;
	return read_head(t, self->members, HEAD_SEEN, &seen)
	       && registry_is_succeeded(self->registry, &seen);
}

static bool is_by_later(const struct ledger *self, const struct evidence_branch *b)
{
	struct fault f;
	struct head h;
	return head_parse(&h, b->note, &f) == 0 && registry_is_succeeded(self->registry, &h);
}

bool ledger_fork_blames_author(struct ledger *self, struct txn *t, uint32_t log,
			       const struct fork_evidence *e)
{
	if (log != self->members)
		return true;
	if (evidence_is_settled(e, self->registry))
		return false;
	return !is_by_later(self, &e->small) && !is_by_later(self, &e->large)
	       && !knows_later(self, t);
}

bool ledger_holds_replaced_entries(struct ledger *self, struct txn *t, uint32_t log,
				   const struct head *h)
{
	struct log_state s;
	if (log != self->members)
		return false;
	log_state(t, log, &s);
	if (!registry_is_succeeded(self->registry, h)
	    && (s.held <= s.head[HEAD_PROVED]
		|| !registry_past_key(self->registry, registry_log(self->registry), 0)))
		return false;
	alert_raise_text(self->runtime, TOPIC_DAMAGE,
			 "this node's copy of the member log contains invalid "
			 "changes: they were signed with the authority's former "
			 "key, and the new key does not confirm them. Recreate "
			 "this node from its keys with trac restore");
	return true;
}

/* --- heads whose entries are not held --- */

static const enum head_kind only_seen[] = { HEAD_TARGET, HEAD_SEEN };
#define ONLY_SEEN (sizeof only_seen / sizeof only_seen[0])

void ledger_prefer_later_key(struct ledger *self, struct txn *t, uint32_t log, const struct head *h,
			     struct span kept)
{
	struct head there;
	bool is = false;
	if (log != self->members)
		return;
	for (unsigned i = 0; i < ONLY_SEEN && !is; i++)
		is = read_head(t, log, only_seen[i], &there)
		     && registry_supersedes(self->registry, h, &there);
	if (is)
		head_set_target(t, log, &h->c, kept);
}

bool ledger_head_is_superseded(struct ledger *self, struct txn *t, uint32_t log,
			       const struct head *h)
{
	struct head there;
	bool is = false;
	for (unsigned i = 0; log == self->members && i < ONLY_SEEN && !is; i++)
		is = read_head(t, log, only_seen[i], &there)
		     && registry_supersedes(self->registry, &there, h);
	return is;
}

static bool opens(const struct ledger *self, struct txn *t, enum head_kind kind)
{
	struct span note;
	struct fault f;
	struct head h;
	return !head_get(t, self->members, kind, NULL, &note)
	       || registry_open(self->registry, registry_log(self->registry), note, &h, &f) == 0;
}

/* Replaces stored heads whose key was replaced by those that are still valid. */
static void drop_heads(const struct ledger *self, struct txn *t, bool target, bool seen)
{
	if (!target)
		head_replace(t, self->members, HEAD_TARGET, seen ? HEAD_SEEN : HEAD_PROVED);
	if (!seen)
		head_replace(t, self->members, HEAD_SEEN, HEAD_TARGET);
}

/* --- end of a fork --- */

bool ledger_fork_is_ended_by(struct ledger *self, struct txn *t, uint32_t log, const struct head *h,
			     const struct verifier *v, struct span kept)
{
	struct fork_evidence e;
	struct fault f;
	if (log != self->members || h->c.size <= log_size(t, log) || !is_later(self, v)
	    || registry_key(self->registry, registry_log(self->registry), h->c.size)
		       != registry_verifier(self->registry))
		return false;
	/* evidence against the new key itself remains valid */
	if (!evidence_kept(t, log, &e) || evidence_check_in(&e, self->registry, &f) < 0)
		return false;
	fork_clear(t, log);
	head_set_target(t, log, &h->c, kept);
	log_line(LOG_ALERT, "%s", went);
	return true;
}

void ledger_drop_replaced_evidence(struct ledger *self)
{
	bool settled = false, target = true, seen = true;
	struct fork_evidence e;
	struct fault f;
	struct txn *t;
	if (!registry_past_key(self->registry, registry_log(self->registry), 0))
		return;
	t = txn_begin(self->store, false, &f);
	if (t) {
		settled = evidence_kept(t, self->members, &e)
			  && evidence_is_settled(&e, self->registry);
		target = opens(self, t, HEAD_TARGET);
		seen = opens(self, t, HEAD_SEEN);
	}
	txn_abort(t);
	t = settled || !target || !seen ? ledger_write(self, &f) : NULL;
	if (!t)
		return;
	if (settled)
		fork_clear(t, self->members);
	drop_heads(self, t, target, seen);
	ledger_note_change(self, registry_log(self->registry), self->members, 0, 0, 0);
	if (settled)
		log_line(LOG_ALERT, "%s", went);
}

bool ledger_fork_is_provable(const struct ledger *self, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	struct fork_evidence e;
	struct fork_row row;
	struct log_id id;
	struct fault f;
	if (!log_origin(t, log, origin))
		return false;
	log_id_of(origin, &id);
	return !registry_past_key(self->registry, &id, 0) || !fork_get(t, log, &row)
	       || (evidence_parse(&e, row.bytes, &f) == 0
		   && evidence_check_in(&e, self->registry, &f) == 0);
}
