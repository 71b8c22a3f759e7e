/* Compares the store with the fence files at the start. */
#include "daemon/gossip/fence_check.h"

#include <string.h>

#include "daemon/gossip/rekey.h"
#include "daemon/record/fence_internal.h"
#include "store/log/cosigned.h"
#include "store/log/log.h"
#include "store/upkeep/aside.h"

struct held_tree {
	struct txn *txn;
	uint32_t log, aside;
};

static int root_of(void *ctx, uint64_t size, struct hash *out)
{
	const struct held_tree *h = ctx;
	struct tree_reader reader;
	struct log_tree tree;
	if (size > log_size(h->txn, h->log))
		return aside_root(NULL, h->txn, h->log, h->aside, size, out);
	log_tree(&tree, &reader, h->txn, h->log);
	return tree_root(&reader, size, out);
}

static bool is_earlier(const struct node *n, const struct fence *e)
{
	const struct closed_log *closed;
	const struct member *m;
	struct log_id log;
	log_id_of(e->origin, &log);
	m = registry_author(n->registry, &log, &closed);
	return m && closed && !strcmp(m->name, n->settings.member) && strcmp(e->origin, n->origin);
}

enum fence_word fence_compare(const struct node *n, struct txn *t, enum fence_log which)
{
	const struct fences *e = n->fences;
	struct held_tree held = { t, fence_log_number(n, which),
			     which == FENCE_OWN ? aside_find(t, n->origin) : 0 };
	struct fence_store s = { .origin = fence_log_origin(n, which),
				 .held = log_size(t, held.log), .root = root_of, .ctx = &held };
	struct checkpoint c;
	memcpy(s.store, store_uuid(n->store), FENCE_STORE_SIZE);
	if (head_get(t, held.log, HEAD_PROVED, &c, NULL))
		s.signed_size = c.size;
	/* the fence of an earlier epoch does not apply to this one */
	return fence_judge(e->known[which] && !is_earlier(n, &e->last[which]) ? &e->last[which] :
			   NULL, &s);
}

static void check_judge(struct node *n, struct txn *t, enum fence_log which)
{
	struct fences *e = n->fences;
	if (which == FENCE_MEMBERS && n->founded && !e->known[which])
		return;
	const enum fence_word word = fence_compare(n, t, which);
	e->met[which] = word == FENCE_GOOD;
	if (word == FENCE_FRESH || word == FENCE_GOOD)
		return;
	n->doubt = true;
	node_alert_text(n, TOPIC_OWN_LOG, fence_sentence(word));
}

/* More cosignatures than in the fence are no problem: older versions did not update it. */
static void judge_cosigned(struct node *n, struct txn *t)
{
	const struct fences *e = n->fences;
	if (!e->known[FENCE_COSIGNED] || cosigned_sum(t) >= e->last[FENCE_COSIGNED].size)
		return;
	n->doubt = true;
	node_alert_text(n, TOPIC_OWN_LOG, "the database is an old copy: it lacks the latest "
					  "signatures that this hub added to other logs. Nothing "
					  "is published or cosigned until the hub has compared its "
					  "data with that of its peers");
}

/* The size below which quarantine must not end. The fence of another log does not count. Neither
 * does one that the store met at the start: its last signature may never have been sent, so do not
 * wait for peers because of it. */
static uint64_t size_of(const struct node *n, enum fence_log which)
{
	const struct fences *e = n->fences;
	if (!e->known[which] || e->met[which] ||
	    strcmp(e->last[which].origin, fence_log_origin(n, which)))
		return 0;
	return e->last[which].size;
}

uint64_t fence_own_size(const struct node *n)
{
	return size_of(n, FENCE_OWN);
}

uint64_t fence_members_size(const struct node *n)
{
	return n->member_signer ? size_of(n, FENCE_MEMBERS) : 0;
}

/* An authority that is the only member admits no link, so no peer could bring back later
 * statements. Tells the operator what to do. */
static void tell_alone(struct node *n)
{
	if (n->doubt && n->member_signer && registry_count(n->registry) == 1 &&
	    n->settings.peer_count == 0)
		node_alert_text(n, TOPIC_OWN_LOG, "this node is alone in its member list, which "
						  "may be incomplete. If other members exist, add "
						  "a hub to the \"peers\" setting to fetch the "
						  "full list. If this node has always been the "
						  "only member, confirm it with trac recover "
						  "--consent");
}

int fence_check_store(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	n->doubt |= aside_doubt(t, aside_find(t, n->origin));
	n->doubt |= aside_doubt(t, n->own) || n->restored;
	if (n->restored)
		node_alert_text(n, TOPIC_OWN_LOG, "this node was restored. Nothing "
						  "is published until its peers have reported how "
						  "much of this node's log they hold");
	/* the log of that name belongs to another member */
	if (rekey_is_misnamed(n))
		n->doubt = true;
	else
		check_judge(n, t, FENCE_OWN);
	if (n->member_signer)
		check_judge(n, t, FENCE_MEMBERS);
	if (n->cosigner)
		judge_cosigned(n, t);
	txn_abort(t);
	tell_alone(n);
	return fence_keep(n, f);
}
