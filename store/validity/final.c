/* Compares the stored branches of a log with its final version. */
#include "proto/members/final.h"
#include "store/db/row.h"
#include "store/log/branch.h"
#include "store/validity/validity.h"

static bool holds(struct txn *t, uint32_t log, const struct closed_log *final)
{
	struct tree_reader tree;
	struct log_tree stored;
	struct hash root;
	if (!log || log_size(t, log) < final->size)
		return false;
	log_tree(&stored, &tree, t, log);
	return tree_root(&tree, final->size, &root) == 0 && hash_equal(&root, &final->root);
}

/* Fills `out`, whose origin is set. Returns true if the fork leaves entries in doubt here. */
static bool is_open(struct txn *t, const struct registry *r, uint32_t log, struct open_fork *out)
{
	const uint64_t level = fork_level(t, log);
	const struct closed_log *final = registry_final_of(r, out->origin);
	out->author = log_author(r, t, log);
	out->common = level > 0 ? level - 1 : 0;
	out->is_settled = registry_settles_fork(r, out->origin);
	if (!out->author || !out->is_settled)
		return out->author != NULL;
	return final && final->size > 0 && !holds(t, log, final)
	       && !holds(t, branch_find(t, log), final);
}

void contest_visit_open(struct txn *t, const struct registry *r,
			void (*visit)(void *ctx, const struct open_fork *fork), void *ctx)
{
	char origin[ORIGIN_MAX + 1];
	struct open_fork fork = { .origin = origin };
	struct span key, value;
	struct walk w;
	walk_begin(&w, t, TABLE_EVIDENCE, (struct span){ NULL, 0 });
	while (walk_next(&w, &key, &value)) {
		const uint32_t log = key.size == 3 ? get_u24(key.data) : 0;
		if (log && log_origin(t, log, origin) && is_open(t, r, log, &fork))
			visit(ctx, &fork);
	}
	walk_end(&w);
}

/* A revocation usually begins at the size of the history that the authority had. */
static unsigned rate_fit(uint64_t size, uint64_t revoked_from)
{
	return size == 0 ? 0 : (size >= revoked_from) + (size == revoked_from);
}

bool contest_choose_final(struct txn *t, const struct registry *r, const struct member *m,
			  uint64_t revoked_from, bool other, struct checkpoint *out)
{
	const struct closed_log *final = registry_final(r, &m->log);
	const uint32_t first = log_find(t, m->origin);
	const uint32_t log[2] = { first, first ? branch_find(t, first) : 0 };
	struct checkpoint head[2] = { 0 };
	for (unsigned i = 0; i < 2 && log[i]; i++)
		head_find(t, log[i], HEAD_PROVED, &head[i], NULL);
	if (final && !holds(t, log[0], final) && !holds(t, log[1], final))
		return false;
	const bool prefers_second = final ? !holds(t, log[0], final)
					  : rate_fit(head[1].size, revoked_from)
						    > rate_fit(head[0].size, revoked_from);
	*out = head[prefers_second != other];
	return out->size > 0;
}
