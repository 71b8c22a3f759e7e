/* The binary search for the common prefix of two branches. */
#include "daemon/gossip/fork_search.h"

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"

/* A dishonest author can create evidence without end, and each piece is sent to all peers. */
#define EVIDENCE_PER_LOG_MAX 8
#define ANSWER_TIMEOUT_MS 5000

struct search {
	unsigned evidence_count; /* pieces stored since the start */
	bool is_running;
	uint32_t connection;
	uint64_t tree_size;         /* of the other branch */
	uint64_t common, different; /* the largest and smallest prefixes known to be so */
	uint64_t asked;             /* the prefix of the last Prove */
	int64_t asked_ms;
	uint64_t compared; /* the sum of both branches' sizes when they were last compared here */
};

struct fork_search {
	struct context *ctx;
	struct search *search; /* by row */
	bool has_changed;      /* A forked log has changed since fork_search_run(). */
};

struct fork_search *fork_search_create(struct context *ctx)
{
	struct fork_search *s = arena_calloc(ctx->memory, sizeof *s);
	s->ctx = ctx;
	LOG_TABLE_ADD_COLUMN(ctx->logs, s->search);
	return s;
}

void fork_search_handle_change(struct fork_search *s, uint32_t row,
			       const struct gossip_log_state *before)
{
	const uint64_t level = log_table_state(s->ctx->logs, row)->fork_level;
	s->has_changed |= log_table_row(s->ctx->logs, row)->other_branch != NO_ROW;
	if (level > before->fork_level)
		s->search[row].evidence_count++;
	else if (level < before->fork_level)
		s->search[row].is_running = false;
}

bool fork_search_accepts_evidence(const struct fork_search *s, uint32_t row, uint64_t level)
{
	return level > log_table_state(s->ctx->logs, row)->fork_level
	       && s->search[row].evidence_count < EVIDENCE_PER_LOG_MAX;
}

/* Returns true if the prefix is known. One more Prove then fetches the proof for the evidence. */
static bool is_final(const struct search *search)
{
	return search->common + 1 == search->different;
}

static void ask(struct fork_search *s, uint32_t row)
{
	struct search *search = &s->search[row];
	search->asked = search->common + (search->different - search->common) / 2;
	search->asked_ms = s->ctx->now_ms;
	const struct gossip prove = { GOSSIP_PROVE, .prove = { log_table_row(s->ctx->logs, row)->id,
							       search->asked, search->tree_size } };
	/* An empty prefix needs no proof. */
	search->is_running = search->different > search->common && search->asked > 0
			     && connection_find(s->ctx, search->connection)
			     && output_send(s->ctx, search->connection, &prove);
}

static void start(struct fork_search *s, uint32_t row, uint32_t connection, uint64_t different,
		  uint64_t tree_size)
{
	struct search *search = &s->search[row];
	search->connection = connection;
	search->tree_size = tree_size;
	search->common = 0;
	search->different = different;
	ask(s, row);
}

void fork_search_begin(struct fork_search *s, uint32_t row, const struct gossip_event *event)
{
	if (event->prefix.size <= event->prefix.tree_size)
		start(s, row, event->connection, event->prefix.size, event->prefix.tree_size);
}

static bool is_answer(const struct search *search, uint32_t connection, uint64_t prefix)
{
	return search->is_running && search->connection == connection && search->asked == prefix;
}

void fork_search_continue(struct fork_search *s, uint32_t row, const struct gossip_event *event)
{
	struct search *search = &s->search[row];
	if (!is_answer(search, event->connection, event->prefix.size))
		return;
	if (is_final(search)) {
		search->is_running = false;
		return;
	}
	if (event->prefix.is_common)
		search->common = search->asked;
	else
		search->different = search->asked;
	ask(s, row);
}

void fork_search_receive_proof(struct fork_search *s, const struct connection *c,
			       const struct gossip *proof)
{
	const uint32_t row = log_table_find(s->ctx->logs, &proof->proof.log);
	if (row == NO_ROW || !is_answer(&s->search[row], c->id, proof->proof.from)
	    || proof->proof.to != s->search[row].tree_size) {
		s->ctx->counters.ignored++;
		return;
	}
	output_add(s->ctx, (struct gossip_effect){ .type = GOSSIP_DO_CHECK_PROOF,
						   .connection = c->id,
						   .log = proof->proof.log,
						   .message = proof,
						   .is_final = is_final(&s->search[row]) });
}

void fork_search_retry(struct fork_search *s, const struct connection *c)
{
	const struct log_table *logs = s->ctx->logs;
	for (uint32_t row = 0; log_table_count_forks(logs) > 0 && row < log_table_count(logs);
	     row++) {
		const struct gossip_log_state *log = log_table_state(logs, row);
		const struct search *search = &s->search[row];
		const bool is_awaited = search->is_running
					&& s->ctx->now_ms <= search->asked_ms + ANSWER_TIMEOUT_MS;
		if (log->fork_level == 1 && log->conflict_size > 0 && !is_awaited)
			start(s, row, c->id, log->conflict_size, log->other_size);
	}
}

void fork_search_run(struct fork_search *s)
{
	const struct log_table *logs = s->ctx->logs;
	for (uint32_t row = 0; s->has_changed && row < log_table_count(logs); row++) {
		const struct log_row *log = log_table_row(logs, row);
		if (row == ROW_OWN || log->is_second_branch || log->state.fork_level == 0
		    || log->other_branch == NO_ROW)
			continue;
		const uint64_t first = log->state.proved,
			       second = log_table_state(logs, log->other_branch)->proved;
		if (first > 0 && second > 0 && first + second != s->search[row].compared) {
			output_add(s->ctx, (struct gossip_effect){ GOSSIP_DO_COMPARE_BRANCHES,
								   .log = log->id });
			s->search[row].compared = first + second;
		}
	}
	s->has_changed = false;
}
