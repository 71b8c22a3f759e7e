/*
 * The member log after guardians have replaced its key. From then on the new key signs a single
 * history, and heads signed with the previous key accuse nobody. Otherwise a thief of that key
 * could freeze the member log, which has no epochs, for ever.
 */
#include "daemon/gossip/forks.h"

#include <string.h>

#include "daemon/host/log.h"
#include "daemon/record/writer.h"

static const char went[] = "the fork of the member log is resolved: the guardians have replaced "
			   "the key that signed two histories, and this node follows the log again";

static bool is_later(const struct node *n, const struct verifier *v)
{
	return memcmp(v->key, registry_verifier(n->registry)->key, KEY_SIZE) != 0;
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
static bool knows_later(const struct node *n, struct txn *t)
{
	struct head seen;
	return read_head(t, n->members, HEAD_SEEN, &seen) &&
	       registry_is_succeeded(n->registry, &seen);
}

static bool is_by_later(const struct node *n, const struct evidence_branch *b)
{
	struct fault f;
	struct head h;
	return head_parse(&h, b->note, &f) == 0 && registry_is_succeeded(n->registry, &h);
}

bool forks_blames_author(struct node *n, struct txn *t, uint32_t log,
			 const struct fork_evidence *e)
{
	if (log != n->members)
		return true;
	if (evidence_is_settled(e, n->registry))
		return false;
	return !is_by_later(n, &e->small) && !is_by_later(n, &e->large) && !knows_later(n, t);
}

bool forks_has_replaced_key(struct node *n, struct txn *t, uint32_t log, const struct head *h)
{
	struct log_state s;
	if (log != n->members)
		return false;
	log_state(t, log, &s);
	if (!registry_is_succeeded(n->registry, h) &&
	    (s.held <= s.head[HEAD_PROVED] ||
	     !registry_past_key(n->registry, registry_log(n->registry), 0)))
		return false;
	node_alert_text(n, TOPIC_DAMAGE, "this node's copy of the member log contains invalid "
					 "changes: they were signed with the authority's former "
					 "key, and the new key does not confirm them. Recreate "
					 "this node from its keys with trac restore");
	return true;
}

/* --- heads whose entries are not held --- */

static const enum head_kind only_seen[] = { HEAD_TARGET, HEAD_SEEN };
#define ONLY_SEEN (sizeof only_seen / sizeof only_seen[0])

void forks_set_target(struct node *n, struct txn *t, uint32_t log, const struct head *h,
		      struct span kept)
{
	struct head there;
	bool is = false;
	if (log != n->members)
		return;
	for (unsigned i = 0; i < ONLY_SEEN && !is; i++)
		is = read_head(t, log, only_seen[i], &there) &&
		     registry_supersedes(n->registry, h, &there);
	if (is)
		head_set_target(t, log, &h->c, kept);
}

bool forks_is_superseded(struct node *n, struct txn *t, uint32_t log, const struct head *h)
{
	struct head there;
	bool is = false;
	for (unsigned i = 0; log == n->members && i < ONLY_SEEN && !is; i++)
		is = read_head(t, log, only_seen[i], &there) &&
		     registry_supersedes(n->registry, &there, h);
	return is;
}

static bool opens(const struct node *n, struct txn *t, enum head_kind kind)
{
	struct span note;
	struct fault f;
	struct head h;
	return !head_get(t, n->members, kind, NULL, &note) ||
	       registry_open(n->registry, registry_log(n->registry), note, &h, &f) == 0;
}

/* Replaces stored heads whose key was replaced by those that are still valid. */
static void drop_heads(const struct node *n, struct txn *t, bool target, bool seen)
{
	if (!target)
		head_replace(t, n->members, HEAD_TARGET, seen ? HEAD_SEEN : HEAD_PROVED);
	if (!seen)
		head_replace(t, n->members, HEAD_SEEN, HEAD_TARGET);
}

/* --- end of a fork --- */

bool forks_settled_by(struct node *n, struct txn *t, uint32_t log, const struct head *h,
	       const struct verifier *v, struct span kept)
{
	struct fork_evidence e;
	struct fault f;
	if (log != n->members || h->c.size <= log_size(t, log) || !is_later(n, v) ||
	    registry_key(n->registry, registry_log(n->registry), h->c.size) !=
	    registry_verifier(n->registry))
		return false;
	/* evidence against the new key itself remains valid */
	if (!evidence_kept(t, log, &e) || evidence_check_in(&e, n->registry, &f) < 0)
		return false;
	fork_clear(t, log);
	head_set_target(t, log, &h->c, kept);
	log_line(LOG_ALERT, "%s", went);
	return true;
}

void forks_settle(struct node *n)
{
	bool settled = false, target = true, seen = true;
	struct fork_evidence e;
	struct fault f;
	struct txn *t;
	if (!registry_past_key(n->registry, registry_log(n->registry), 0))
		return;
	t = txn_begin(n->store, false, &f);
	if (t) {
		settled = evidence_kept(t, n->members, &e) && evidence_is_settled(&e, n->registry);
		target = opens(n, t, HEAD_TARGET);
		seen = opens(n, t, HEAD_SEEN);
	}
	txn_abort(t);
	t = settled || !target || !seen ? writer_txn(n, &f) : NULL;
	if (!t)
		return;
	if (settled)
		fork_clear(t, n->members);
	drop_heads(n, t, target, seen);
	writer_changed(n, registry_log(n->registry), n->members, 0, 0, 0);
	if (settled)
		log_line(LOG_ALERT, "%s", went);
}

bool forks_provable(const struct node *n, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	struct fork_evidence e;
	struct fork_row row;
	struct log_id id;
	struct fault f;
	if (!log_origin(t, log, origin))
		return false;
	log_id_of(origin, &id);
	return !registry_past_key(n->registry, &id, 0) || !fork_get(t, log, &row) ||
	       (evidence_parse(&e, row.bytes, &f) == 0 &&
		evidence_check_in(&e, n->registry, &f) == 0);
}
