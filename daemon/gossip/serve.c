/* The serving side of replication. */
#include "daemon/gossip/serve.h"

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"
#include "proto/fork/evidence.h"

/* A peer that learnt of a fork first may use the id of the second branch for this node's only
 * one. */
static uint32_t find_requested(const struct context *ctx, const struct log_id *id)
{
	struct log_id other;
	const uint32_t row = log_table_find(ctx->logs, id);
	if (row != NO_ROW)
		return row;
	evidence_branch_id(id, &other);
	return log_table_find(ctx->logs, &other);
}

/* The signed entries of the own log are served even in quarantine, since they were advertised. */
static uint64_t count_servable(const struct context *ctx, uint32_t row)
{
	if (row == NO_ROW)
		return 0;
	if (row == ROW_OWN)
		return log_table_state(ctx->logs, row)->proved;
	return log_table_advertise(ctx->logs, row).held;
}

/* Returns why a want is not served, or NULL. The host chooses a fork's branch by the mark. */
static const char *check_want(struct context *ctx, struct connection *c, uint32_t row,
			      const struct gossip *m)
{
	const uint64_t start = m->want.start, end = m->want.end, size = m->want.tree_size;
	if (row == NO_ROW
	    || (size > count_servable(ctx, row)
		&& size > count_servable(ctx, log_table_row(ctx->logs, row)->other_branch)))
		return FAULT_WORDS("the peer asked for log entries that this node never announced");
	if (start >= end || end > size || end - start > FRAME_ENTRIES_MAX)
		return FAULT_WORDS(
			"the peer asked for a range of entries that is empty, outside the log or too long");
	if (!rate_limit_take(&c->limits, RATE_REQUESTS, ctx->now_ms))
		return FAULT_WORDS(
			"the peer asked for more messages per second than a connection allows");
	return NULL;
}

bool serve_entries(struct context *ctx, struct connection *c, const struct gossip *want)
{
	const uint32_t row = find_requested(ctx, &want->want.log);
	if (c->state != CONNECTION_ESTABLISHED && row != ROW_MEMBERS)
		return false;
	if (connection_is_bootstrap(c) && !connection_has_replaced_key(ctx, c))
		return false;
	const char *problem = check_want(ctx, c, row, want);
	if (problem) {
		struct fault f;
		fault_set(&f, FAULT_PROTOCOL, "ignored a request from the peer %s: %s",
			  connection_name(ctx, c), problem);
		connection_count_error(ctx, c, &f);
		ctx->counters.ignored++;
		return false;
	}
	const struct gossip_effect send = { .type = GOSSIP_DO_SEND_ENTRIES,
					    .connection = c->id,
					    .log = want->want.log,
					    .start = want->want.start,
					    .end = want->want.end,
					    .tree_size = want->want.tree_size,
					    .mark = want->want.mark };
	output_add(ctx, send);
	if (row == ROW_OWN && send.end > c->traffic.own_sent)
		c->traffic.own_sent = send.end;
	c->traffic.frames_out++;
	ctx->counters.frames_out++;
	return true;
}

void serve_proof(struct context *ctx, struct connection *c, const struct gossip *prove)
{
	const uint32_t row = log_table_find(ctx->logs, &prove->prove.log);
	if (row == NO_ROW || log_table_row(ctx->logs, row)->is_second_branch
	    || prove->prove.to > log_table_advertise(ctx->logs, row).held
	    || !rate_limit_take(&c->limits, RATE_REQUESTS, ctx->now_ms)) {
		ctx->counters.ignored++;
		return;
	}
	output_add(ctx, (struct gossip_effect){ .type = GOSSIP_DO_SEND_PROOF,
						.connection = c->id,
						.log = prove->prove.log,
						.start = prove->prove.from,
						.tree_size = prove->prove.to });
}
