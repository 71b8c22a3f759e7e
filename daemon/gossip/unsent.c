/* Recovers signed entries from the holding log when no peer has them. */
#include "daemon/gossip/unsent.h"

#include "daemon/gossip/recovery.h"
#include "daemon/host/log.h"
#include "daemon/record/writer.h"
#include "store/log/evidence.h"
#include "store/log/heads.h"
#include "store/upkeep/aside.h"

bool unsent_is_aside(struct node *n)
{
	struct checkpoint target;
	struct fault ignored;
	struct hash root;
	if (!n->aside || n->aside_held == 0)
		return false;
	writer_settle(n);
	struct txn *t = n->stopping ? NULL : txn_begin(n->store, false, &ignored);
	const bool is = t && !fork_level(t, n->own)
			&& head_get(t, n->own, HEAD_TARGET, &target, NULL)
			&& target.size > log_size(t, n->own)
			&& aside_root(n->index, t, n->own, n->aside, target.size, &root) == 0
			&& hash_equal(&root, &target.root);
	txn_abort(t);
	return is;
}

static int advance_checkpoint(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, true, f);
	if (!t)
		return -1;
	head_advance(t, n->own);
	return txn_commit(t, f);
}

int unsent_restore(struct node *n, struct fault *f)
{
	struct fault ignored;
	log_line(LOG_NOTE,
		 "the entries set aside by the quarantine include some that were signed but never "
		 "sent");
	int rc = recovery_move(n, n->aside, 0, n->own, f);
	if (rc == 0)
		rc = advance_checkpoint(n, f);
	if (!n->index || !n->figures)
		return -1;
	/* The entries that the checkpoint does not cover return to the holding log. */
	return recovery_aside(n, rc < 0 ? &ignored : f) < 0 ? -1 : rc;
}
