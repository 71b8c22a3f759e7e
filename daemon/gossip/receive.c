/* The handler of each type of message. receive_message() is at the end. */
#include "daemon/gossip/announce.h"
#include "daemon/gossip/dialer.h"
#include "daemon/gossip/fetch.h"
#include "daemon/gossip/fork_search.h"
#include "daemon/gossip/handshake.h"
#include "daemon/gossip/keepalive.h"
#include "daemon/gossip/log_table.h"
#include "daemon/gossip/node.h"
#include "daemon/gossip/output.h"
#include "daemon/gossip/router.h"
#include "daemon/gossip/serve.h"
#include "daemon/gossip/summary.h"
#include "proto/fork/evidence.h"
#include "proto/members/cosign.h"

static bool is_distrusted(const struct gossip_node *n, const struct connection *c)
{
	return connection_distrusted_until(&n->ctx, c) > n->ctx.now_ms;
}

/* On a bootstrap connection, only the member log exists. */
static bool is_unknown_log(const struct connection *c, uint32_t row)
{
	return row == NO_ROW || (connection_is_bootstrap(c) && row != ROW_MEMBERS);
}

/* --- Greeting, Summary and Bye --- */

static void compare_digest(struct gossip_node *n, struct connection *c, const uint8_t *digest)
{
	struct context *ctx = &n->ctx;
	/* A peer with a limited scope first lists the logs that it follows. */
	if (connection_has_limited_scope(c) && !log_scope_is_limited(n->scope))
		return;
	/* The digest does not show who holds the final version of a forked log. */
	if (summary_is_partial(n->scope, c) || log_table_lacks_any_final(ctx->logs)
	    || memcmp(digest, log_table_summarise(ctx->logs)->digest.b, HASH_SIZE) != 0) {
		summary_send(ctx, n->scope, c);
		return;
	}
	peer_view_record_equal(n->views, c);
	announce_cancel_all(c);
	for (uint32_t row = 0; row < log_table_count(ctx->logs); row++)
		fetch_note_offer(n->fetcher, row);
}

static void receive_hello(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	const bool is_first = !connection_is_ready(c);
	struct fault reason;
	if (handshake_accept_hello(n->handshake, c, m, &reason) < 0) {
		session_fail(n, c, &reason);
		return;
	}
	if (handshake_check_bootstrap(n->handshake, c, &reason) < 0) {
		session_close(n, c, &reason);
		return;
	}
	claims_receive_hello(n->claims, c, m->greeting.your_size, own_log_is_quarantined(n->own));
	handshake_reply(n->handshake, c, is_first);
	if (is_first)
		dialer_invalidate(n->dialer);
	session_switch_scope(n);
	if (c->state != CONNECTION_CLOSED)
		compare_digest(n, c, m->greeting.digest);
}

static void receive_summary(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	peer_view_begin_summary(n->views, c);
	for (uint32_t i = 0; i < m->summary.count; i++) {
		const struct log_size *item = &m->summary.item[i];
		const uint32_t row = log_table_find(n->ctx.logs, &item->log);
		if (is_unknown_log(c, row)) {
			summary_note_unknown(c);
			continue;
		}
		if (row == ROW_OWN)
			claims_receive(n->claims, c, item->seen, own_log_is_quarantined(n->own));
		peer_view_record_summary(n->views, c, row, item);
		fetch_note_offer(n->fetcher, row);
	}
	summary_reply(&n->ctx, n->scope, c);
	announce_after_summary(n->announcer, c);
	fetch_invalidate_plan(n->fetcher);
}

static bool has_argument(const struct fault *f, unsigned number, const char *value)
{
	char argument[FAULT_TEXT_MAX];
	return fault_argument(f, number, argument, sizeof argument) && strcmp(argument, value) == 0;
}

static void receive_bye(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	struct context *ctx = &n->ctx;
	struct fault f;
	if (m->bye.code == FAULT_UNAVAILABLE)
		return; /* The reason is temporary, and the peer will connect again. */
	const enum reason reason = reason_decode(&f, m->bye.code, m->bye.text);
	if (reason == CLOSE_REVOKED && has_argument(&f, 1, ctx->member)
	    && has_argument(&f, 2, ctx->network))
		handshake_note_revocation(n->handshake);
	fault_prefix(&f, "%s closed the connection", connection_name(ctx, c));
	if (reason == CLOSE_MTU && connection_is_ready(c))
		keepalive_receive_mtu_error(n->keepalive, c, &f);
	else
		connection_count_error(ctx, c, &f);
}

/* --- Head --- */

/* Parses a checkpoint, and checks that it belongs to the log. The host verifies the signature. */
static int parse_checkpoint(const struct context *ctx, uint32_t row, struct span bytes,
			    struct head *out, struct fault *f)
{
	const struct log_row *log = log_table_row(ctx->logs, row);
	struct log_id id;
	if (head_parse(out, bytes, f) < 0)
		return fault_prefix(f, "checkpoint");
	log_id_of(out->c.origin, &id);
	if (log->is_second_branch)
		log = log_table_row(ctx->logs, log->other_branch);
	return memcmp(&id, &log->id, sizeof id) == 0
		       ? 0
		       : reason_set(f, CLOSE_WRONG_LOG, out->c.origin);
}

static bool is_missing_final(const struct log_table *logs, uint32_t row, const struct checkpoint *c)
{
	const struct closed_log *final = log_table_final(logs, row);
	return log_table_lacks_final(logs, row) && final->size == c->size
	       && hash_equal(&final->root, &c->root);
}

/* Returns true if the checkpoint would add to what is stored, provided that it is valid. */
static bool is_worth_verifying(const struct gossip_node *n, uint32_t row,
			       const struct head *checkpoint, uint64_t cosigners)
{
	const struct log_row *log = log_table_row(n->ctx.logs, row);
	const struct gossip_log_state *ours = &log->state;
	const uint64_t size = checkpoint->c.size;
	const bool conflicts = size > 0 && size == ours->seen && ours->seen_mark
			       && root_mark(checkpoint->c.root.b) != ours->seen_mark;
	/* A new key of the member log decides which history continues, even after a fork. */
	if (row == ROW_MEMBERS && (ours->fork_level || size != ours->seen || conflicts)
	    && registry_is_succeeded(n->ctx.registry, checkpoint))
		return true;
	if (log->is_second_branch || ours->fork_level)
		return is_missing_final(n->ctx.logs, row, &checkpoint->c);
	const struct log_size advertised = log_table_advertise(n->ctx.logs, row);
	if (conflicts || (size > 0 && size == advertised.seen && (cosigners & ~advertised.vouched)))
		return true;
	return row == ROW_OWN ? own_log_needs_checkpoint(n->own, size) : size > ours->seen;
}

static void store_checkpoint(struct gossip_node *n, struct connection *c, const struct gossip *m,
			     const struct head *parsed, uint32_t row)
{
	const struct log_row *log = log_table_row(n->ctx.logs, row);
	if (log->is_second_branch)
		log = log_table_row(n->ctx.logs, log->other_branch);
	struct head *checkpoint = output_allocate(&n->ctx, sizeof *checkpoint);
	if (!checkpoint)
		return;
	*checkpoint = *parsed;
	output_add(&n->ctx, (struct gossip_effect){ .type = GOSSIP_DO_STORE_CHECKPOINT,
						    .connection = c->id,
						    .log = log->id,
						    .message = m,
						    .checkpoint = checkpoint });
	n->ctx.counters.checkpoints_in++;
	if (row != ROW_OWN)
		return;
	own_log_begin_verification(n->own, parsed->c.size);
	claims_expect_proof(c, parsed->c.size);
}

static void receive_checkpoint(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	struct context *ctx = &n->ctx;
	const uint32_t row = log_table_find(ctx->logs, &m->head.log);
	const bool is_unknown = is_unknown_log(c, row);
	struct head checkpoint;
	struct fault reason;
	if (is_unknown)
		summary_note_unknown(c);
	if (is_unknown || is_distrusted(n, c)) {
		ctx->counters.ignored++;
		return;
	}
	if (parse_checkpoint(ctx, row, m->head.checkpoint, &checkpoint, &reason) < 0) {
		session_fail(n, c, &reason);
		return;
	}
	const struct peer_log theirs = { .seen = checkpoint.c.size,
					 .held = m->head.held,
					 .cosigners = cosign_marks(&checkpoint.note,
								   ctx->registry) };
	peer_view_record_received(n->views, c, row, theirs);
	announce_cancel_if_known(n->announcer, c, row);
	fetch_note_offer(n->fetcher, row);
	fetch_note_branch(n->fetcher, c, row, theirs.held);
	if (is_worth_verifying(n, row, &checkpoint, theirs.cosigners))
		store_checkpoint(n, c, m, &checkpoint, row);
}

/* --- Want and Frame --- */

static void receive_want(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	struct context *ctx = &n->ctx;
	struct fault reason;
	if (!serve_entries(ctx, c, m) || c->state != CONNECTION_DRAINING
	    || m->want.end < log_table_state(ctx->logs, ROW_MEMBERS)->held)
		return;
	/* The revoked peer now has the whole member log. */
	reason_set(&reason, CLOSE_REVOKED, connection_name(ctx, c), ctx->network);
	session_close(n, c, &reason);
}

static void receive_frame(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	struct fault reason;
	if (fetch_receive_frame(n->fetcher, c, m, &reason) < 0)
		session_fail(n, c, &reason);
}

/* --- Evidence --- */

static void receive_evidence(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	struct context *ctx = &n->ctx;
	const uint32_t row = log_table_find(ctx->logs, &m->evidence.log);
	struct fork_evidence evidence;
	struct fault reason;
	if (row == NO_ROW)
		summary_note_unknown(c);
	if (row == NO_ROW || log_table_row(ctx->logs, row)->is_second_branch) {
		ctx->counters.ignored++;
		return;
	}
	if (evidence_parse(&evidence, m->evidence.bytes, &reason) < 0) {
		fault_prefix(&reason, "evidence");
		session_fail(n, c, &reason);
		return;
	}
	const uint64_t level = evidence.common + 1;
	peer_view_record_fork(n->views, c, row, level);
	if (!is_distrusted(n, c) && fork_search_accepts_evidence(n->fork_search, row, level))
		output_add(ctx, (struct gossip_effect){ GOSSIP_DO_STORE_EVIDENCE, c->id,
							m->evidence.log, .message = m });
	else
		ctx->counters.ignored++;
}

void receive_message(struct gossip_node *n, struct connection *c, const struct gossip *m)
{
	struct context *ctx = &n->ctx;
	ctx->counters.messages_in++;
	keepalive_note_message(ctx, c);
	switch (m->type) {
	case GOSSIP_GREETING:
		receive_hello(n, c, m);
		break;
	case GOSSIP_SUMMARY:
		receive_summary(n, c, m);
		break;
	case GOSSIP_HEAD:
		receive_checkpoint(n, c, m);
		break;
	case GOSSIP_WANT:
		receive_want(n, c, m);
		break;
	case GOSSIP_FRAME:
		receive_frame(n, c, m);
		break;
	case GOSSIP_PING:
		keepalive_receive_ping(ctx, c, m->ping.nonce);
		break;
	case GOSSIP_PONG:
		keepalive_receive_pong(n->keepalive, c, m->ping.nonce);
		fetch_check_connection(n->fetcher, c);
		break;
	case GOSSIP_BYE:
		receive_bye(n, c, m);
		break;
	case GOSSIP_LETTER:
		router_receive_relayed(ctx, c, m);
		break;
	case GOSSIP_EVIDENCE:
		receive_evidence(n, c, m);
		break;
	case GOSSIP_PROVE:
		serve_proof(ctx, c, m);
		break;
	case GOSSIP_PROOF:
		if (m->proof.checkpoint.size > 0)
			fetch_receive_refusal(n->fetcher, c, m);
		else
			fork_search_receive_proof(n->fork_search, c, m);
		break;
	case GOSSIP_ASK:
	case GOSSIP_ANSWER:
		router_receive_query(ctx, c, m);
		break;
	}
}
