/*
 * The moves between the own log and the holding log during a quarantine.
 *
 * A restored node may have signed entries without sending them, so that a peer holds their
 * checkpoint but no peer can return them. The backup may hold them as unsigned entries, which are
 * then in the holding log. If they reproduce the checkpoint's root, they return to the own log.
 */
#include "daemon/replica/internal.h"

static int advance_own_log(const struct replica *r, struct fault *f)
{
	struct replica_log own;
	const int opened = access_open(r, &r->own_log, REPLICA_ALONE, &own, f);
	if (opened <= 0)
		return opened;
	log_copy_advance(&own.copy);
	return r->host->close(r->context, &own, f);
}

int replica_hold_unsigned(const struct replica *r, struct fault *f)
{
	/* A target that the unsigned entries covered must be fetched again. */
	return r->host->hold_unsigned(r->context, f) < 0 ? -1 : advance_own_log(r, f);
}

bool holding_has_signed(const struct replica *r)
{
	struct replica_log own;
	struct checkpoint target;
	struct span note;
	struct hash root;
	if (r->host->count_held(r->context) == 0)
		return false;
	r->host->commit(r->context);
	if (!access_read(r, &r->own_log, &own))
		return false;
	const bool is_match = !log_copy_fork_level(&own.copy)
			      && log_copy_read(&own.copy, HEAD_TARGET, &target, &note)
			      && target.size > log_copy_size(&own.copy)
			      && r->host->predict_root(r->context, &own, target.size, &root) == 0
			      && hash_equal(&root, &target.root);
	access_close(r, &own);
	return is_match;
}

static int return_signed(const struct replica *r, struct fault *f)
{
	struct fault ignored;
	access_log_line(r, false,
			"the entries set aside by the quarantine include some that were signed but "
			"never sent");
	const int rc = r->host->return_held(r->context, f) < 0 ? -1 : advance_own_log(r, f);
	/* The entries that the checkpoint does not cover go back to the holding log, even after a
	 * failure. */
	return replica_hold_unsigned(r, rc < 0 ? &ignored : f) < 0 ? -1 : rc;
}

int holding_move(const struct replica *r, enum gossip_effect_type type, struct fault *f)
{
	if (type == GOSSIP_DO_RESUME)
		return r->host->end_holding(r->context, f);
	if (replica_hold_unsigned(r, f) < 0)
		return -1;
	return holding_has_signed(r) ? return_signed(r, f) : 0;
}
