/* Checks the tables of a gossip node. Those of the fetcher are private to its source file. */
#include "tests/sim/defects.h"

#include "daemon/gossip/fetch.c" /* NOLINT(bugprone-suspicious-include): see above */
#include "daemon/gossip/node.h"

static const char *fetch_find_defect(const struct fetcher *f)
{
	unsigned in_slots = 0, in_logs = 0;
	for (const struct connection *c = connection_first(f->ctx); c; c = c->next) {
		for (unsigned slot = 0; wants_count(c) > 0 && slot < WANTS_MAX; slot++)
			in_slots += wants_at(c, slot) && wants_at(c, slot)->is_needed;
	}
	for (uint32_t row = 0; row < log_table_count(f->ctx->logs); row++) {
		const struct log_fetch *l = &f->log[row];
		in_logs += wants_count_needed(f->wants, row);
		if (l->next > stored(f, row)->target && l->next > stored(f, row)->held)
			return "entries beyond the target are requested";
	}
	return in_slots == in_logs ? NULL : "the wants in flight are counted wrongly";
}

const char *gossip_find_defect(const struct gossip_node *n)
{
	const struct registry *r = n->ctx.registry;
	if (log_table_count(n->ctx.logs) > 2 * (registry_count(r) + registry_closed_count(r) + 2))
		return "the log table has too many rows";
	return fetch_find_defect(n->fetcher);
}
