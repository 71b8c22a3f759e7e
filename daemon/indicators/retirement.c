/*
 * The last report of a workshop that retires, and the end of its log (doc/spec/members.md).
 *
 * The authority sends a request. The workshop sends the totals that wait, signs its log, and
 * answers with the signed size. The request is a relayed message of the kind that carries admission
 * requests, because released nodes forward that kind, and refuse it politely at its destination.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/indicators/internal.h"
#include "store/log/entries.h"
#include "store/log/heads.h"

#define REQUEST_TEXT "tracd retirement v1"
/* A hub that has relayed a request cannot repeat it later than this. */
#define REQUEST_VALID_MS (INT64_C(24) * 3600 * 1000)

enum answer { ANSWER_NONE, ANSWER_BUSY, ANSWER_REFUSED, ANSWER_CLOSED };

struct retirement {
	/* At the workshop: the request that `reply` answers, and its connection. */
	struct job reply;
	uint32_t connection;
	uint64_t received_nonce;

	/* At the authority: the last request. */
	char name[MEMBER_NAME_MAX + 1];
	uint64_t nonce;
	unsigned open_routes; /* the routes on which an answer may still come */
	enum answer answer;
	uint64_t size; /* with ANSWER_CLOSED */
};

/* --- the workshop --- */

static void on_reply(void *ctx)
{
	struct indicators *self = ctx;
	struct gossip g = { GOSSIP_LETTER,
			    .letter = { .kind = LETTER_ANSWER,
					.nonce = self->retirement->received_nonce } };
	const int rc = early_report_write(self, &(struct fault){ 0 });
	ledger_settle(self->ledger);
	g.letter.offset = gossip_signed_size(replication_gossip(self->replication));
	if (rc < 0)
		g.letter.code = LETTER_REFUSED;
	else if (rc > 0 || g.letter.offset < self->own->size)
		g.letter.code = LETTER_BUSY;
	snprintf(g.letter.to, sizeof g.letter.to, "%s", registry_member(self->registry, 0)->name);
	relay_send(self->replication, self->retirement->connection, &g);
}

static bool is_request(const struct gossip *g, const struct member *from)
{
	return g->letter.kind == LETTER_PETITION && from->role == TRAC__ROLE__AUTHORITY
	       && g->letter.body.size == strlen(REQUEST_TEXT)
	       && memcmp(g->letter.body.data, REQUEST_TEXT, strlen(REQUEST_TEXT)) == 0
	       && g->letter.nonce >= (uint64_t)(clock_wall_ms() - REQUEST_VALID_MS);
}

/* --- the authority --- */

static void send_request(struct indicators *self, const char *name)
{
	struct retirement *r = self->retirement;
	const uint64_t now_ms = (uint64_t)clock_wall_ms();
	uint32_t route[ROUTES_MAX];
	struct gossip g = { GOSSIP_LETTER, .letter = { .kind = LETTER_PETITION } };
	g.letter.nonce = r->nonce = now_ms == r->nonce ? now_ms + 1 : now_ms;
	g.letter.body = (struct span){ (const uint8_t *)REQUEST_TEXT, strlen(REQUEST_TEXT) };
	snprintf(g.letter.to, sizeof g.letter.to, "%s", name);
	memcpy(r->name, g.letter.to, sizeof r->name);
	r->answer = ANSWER_NONE;
	r->open_routes = gossip_list_routes(replication_gossip(self->replication), name, route,
					    ROUTES_MAX);
	for (unsigned i = 0, count = r->open_routes; i < count; i++)
		relay_send(self->replication, route[i], &g);
}

static void take_answer(struct retirement *r, const struct gossip *g, const struct member *from)
{
	if (g->letter.nonce != r->nonce || r->answer != ANSWER_NONE)
		return;
	if (g->letter.kind == LETTER_REFUSAL && r->open_routes > 0)
		r->open_routes--;
	if (g->letter.kind != LETTER_ANSWER || strcmp(from->name, r->name) != 0)
		return;
	r->answer = g->letter.code == 0             ? ANSWER_CLOSED
		    : g->letter.code == LETTER_BUSY ? ANSWER_BUSY
						    : ANSWER_REFUSED;
	r->size = g->letter.offset;
}

static bool is_connected(const struct indicators *self, const struct member *m)
{
	struct gossip_connection c;
	for (unsigned i = 0; gossip_read_connection(replication_gossip(self->replication), i, &c);
	     i++) {
		if (c.member == m && c.is_ready)
			return true;
	}
	return false;
}

/* Counts and names the members that may hold entries of the workshop that are unknown here. */
static unsigned list_absent(const struct indicators *self, const struct member *workshop,
			    char names[MEMBER_LIST_TEXT])
{
	unsigned count = 0;
	for (unsigned i = 1; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (m == workshop || !member_may_link(m) || is_connected(self, m))
			continue;
		member_list_append(names, m);
		count++;
	}
	return count;
}

static int describe(struct indicators *self, const struct member *m, Trac__RetireReply *out,
		    struct fault *f)
{
	const struct retirement *r = self->retirement;
	const bool is_asked = strcmp(r->name, m->name) == 0;
	struct log_state log = { 0 };
	struct txn *t = ledger_count_now(self->ledger, f) == 0 ? txn_begin(self->store, false, f)
							       : NULL;
	if (!t)
		return -1;
	if (log_find(t, m->origin))
		log_state(t, log_find(t, m->origin), &log);
	struct backlog backlog = { 0 };
	coverage_read_member(t, m->name, COVERAGE_DESTINATION, &backlog);
	out->unreported = backlog_select(&backlog, &(struct backlog_scope){ 0 }).countable;
	backlog_clear(&backlog);
	txn_abort(t);
	out->has_unreported = out->has_size = out->has_absent = out->has_answered =
		out->has_is_pending = true;
	out->size = log.head[HEAD_SEEN];
	out->answered = is_asked && r->answer == ANSWER_CLOSED;
	out->absent = out->answered ? 0 : list_absent(self, m, out->absent_names);
	if (out->answered)
		out->is_pending = log.held < r->size || log.held < out->size;
	else
		out->is_pending = is_asked
				  && (r->answer == ANSWER_BUSY
				      || (r->answer == ANSWER_NONE && r->open_routes > 0));
	return 0;
}

static const struct member *find_workshop(const struct indicators *self, const char *name,
					  struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, name ? name : "");
	if (replication_check_authority(self->replication, f) < 0
	    || replication_check_member_log(self->replication, f) < 0)
		return NULL;
	if (!m)
		fault_set(f, FAULT_ABSENT,
			  "there is no member named \"%s\". Run trac members for the list",
			  name ? name : "");
	return m;
}

void indicators_answer_retire(struct indicators *self, const Trac__Request *request,
			      struct buffer *b)
{
	const Trac__RetireRequest *q = request->retire;
	const struct retirement *r = self->retirement;
	Trac__RetireReply reply = TRAC__RETIRE_REPLY__INIT;
	char absent_names[MEMBER_LIST_TEXT] = "";
	struct fault f;
	reply.absent_names = absent_names;
	const struct member *m = find_workshop(self, q->name, &f);
	if (m && (q->ask || (r->answer == ANSWER_BUSY && strcmp(r->name, m->name) == 0)))
		send_request(self, m->name);
	if (!m || describe(self, m, &reply, &f) < 0)
		reply_refusal(&f, b);
	else
		reply_body(TRAC__REPLY__BODY_RETIRE, &reply, b);
}

/* --- both --- */

static void on_relayed(void *ctx, uint32_t connection, const struct gossip *g,
		       const struct member *from)
{
	struct retirement *r = ((struct indicators *)ctx)->retirement;
	if (!is_request(g, from)) {
		take_answer(r, g, from);
		return;
	}
	/* A report is written outside the step of the state machine. */
	r->connection = connection;
	r->received_nonce = g->letter.nonce;
	job_schedule(&r->reply, 0);
}

void retirement_create(struct indicators *self)
{
	static const struct replication_observer observer = { .relayed = on_relayed };
	self->retirement = calloc(1, sizeof *self->retirement);
	job_init(&self->retirement->reply, self->runtime, "answer a request to retire", on_reply,
		 self);
	replication_observe(self->replication, &observer, self);
}

void retirement_destroy(struct indicators *self)
{
	job_cancel(&self->retirement->reply);
	free(self->retirement);
}
