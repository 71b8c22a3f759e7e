/*
 * The table of all requests (proto/wire/control.proto): who may make each, what it waits for, and
 * which handler answers it. A request without a row is refused.
 */
#include "daemon/server/internal.h"
#include "proto/publication/publication.h"

struct request_type {
	unsigned flags;
	/* Returns further flags, for a type whose content decides. */
	unsigned (*find_flags)(const Trac__Request *q);
	/* At most one of these handlers is set. Each is named after its subsystem. */
	admission_handler *admission;
	attachments_handler *attachments;
	indicators_handler *indicators;
	partners_handler *partners;
	privacy_handler *privacy;
	query_handler *query;
	record_handler *record;
	request_handler *server;
	call_handler *start; /* This one may make the call pending. */
	/* If this is set, it answers other members instead. */
	call_handler *serve;
};

/* --- types whose content decides --- */

/* Members may look up devices that they name, that are on their way to a member, or that come from
 * an organisation with a public number. */
static bool is_public_lookup(const Trac__LookupRequest *q)
{
	if (!q->has_scope)
		return true;
	if (q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_WATCH)
		return q->recipient != NULL;
	if (q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR)
		return q->query && query_may_send_donor(q->query);
	return q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE
	       || q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
}

static unsigned lookup_flags(const Trac__Request *request)
{
	const Trac__LookupRequest *q = request->lookup;
	const bool is_large = query_is_large(q);
	unsigned flags = 0;
	if (is_public_lookup(q))
		flags |= FOR_MEMBERS;
	if (is_large && q->scope != TRAC__LOOKUP_SCOPE__LOOKUP_WATCH)
		flags |= USES_WORKER;
	/* trac looks up devices before it records their events. */
	if (!is_large || q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_LIST)
		flags |= SKIPS_COMMIT;
	return flags;
}

/* Members may read the current indicators, but cannot have them counted again. */
static unsigned indicators_flags(const Trac__Request *request)
{
	const Trac__IndicatorRequest *q = request->indicators;
	return q->recompute || q->has_at || q->agreement ? 0
							 : FOR_MEMBERS | USES_WORKER | EVALUATES;
}

/* Servers compare the counts of households that they publish. */
static unsigned snapshot_flags(const Trac__Request *request)
{
	return request->horizon->households ? FOR_SERVERS : 0;
}

/* The report of a workshop needs no other logs. */
static unsigned publication_flags(const Trac__Request *request)
{
	const Trac__PublicationRequest *q = request->sign_publication;
	return q->n_file > 0 && publication_names_report(q->file[0]->name) ? 0 : NEEDS_ALL_LOGS;
}

static unsigned recipients_flags(const Trac__Request *request)
{
	const Trac__RecipientsRequest *q = request->recipients;
	return q->forget || q->has_changed ? 0 : SKIPS_COMMIT;
}

/* --- handlers that need the whole call --- */

static void start_lookup(struct server *self, struct call *c)
{
	query_start_lookup(self->queries, c);
}

static void start_search(struct server *self, struct call *c)
{
	query_start_search(self->queries, c);
}

static void collect_attestations(struct server *self, struct call *c)
{
	query_collect_attestations(self->queries, c);
}

static void start_attestation(struct server *self, struct call *c)
{
	query_start_attestation(self->queries, c);
}

static void start_evaluation(struct server *self, struct call *c)
{
	indicators_start_evaluation(self->indicators, c);
}

static void start_snapshot(struct server *self, struct call *c)
{
	indicators_start_snapshot(self->indicators, c);
}

static void serve_households(struct server *self, struct call *c)
{
	indicators_answer_households(self->indicators, &c->reply);
}

static void serve_listings(struct server *self, struct call *c)
{
	partners_exchange_listings(self->partners, c->request->listings, c->asker, &c->reply);
}

/* --- the table --- */

/* clang-format off */
static const struct request_type types[] = {
	/* Recording. */
	[TRAC__REQUEST__BODY_APPEND]         = { RECORDS, .start = control_append },
	[TRAC__REQUEST__BODY_IDS]            = { SKIPS_COMMIT, .record = record_answer_ids },
	[TRAC__REQUEST__BODY_COMMIT_JOURNAL] = { .server = answer_commit_journal },

	/* Queries. */
	[TRAC__REQUEST__BODY_LOOKUP]         = { .find_flags = lookup_flags, .start = start_lookup,
						 .serve = hub_answers_look_up },
	[TRAC__REQUEST__BODY_SEARCH]         = { FOR_MEMBERS | SKIPS_COMMIT,
						 .start = start_search },
	[TRAC__REQUEST__BODY_WORDS]          = { .query = query_answer_words },
	[TRAC__REQUEST__BODY_OWN_EVENTS]     = { .query = query_answer_own_events },
	[TRAC__REQUEST__BODY_STOCK]          = { .query = query_answer_stock },
	[TRAC__REQUEST__BODY_LOTS]           = { .query = query_answer_lots },
	[TRAC__REQUEST__BODY_FEED]           = { .query = query_answer_feed },
	[TRAC__REQUEST__BODY_PROGRESS]       = { SKIPS_COMMIT | POLLS,
						 .start = control_report_progress },

	/* Signed documents. */
	[TRAC__REQUEST__BODY_ATTEST]         = { FOR_MEMBERS | USES_WORKER,
						 .start = collect_attestations,
						 .serve = start_attestation },
	[TRAC__REQUEST__BODY_SIGN_PROOF]     = { SIGNS, .query = query_answer_sign_proof },
	[TRAC__REQUEST__BODY_RECEIPT]        = { SIGNS, .query = query_answer_receipt },
	[TRAC__REQUEST__BODY_SIGN_PUBLICATION] = { SIGNS, .find_flags = publication_flags,
						 .query = query_answer_sign_publication },

	/* Indicators. */
	[TRAC__REQUEST__BODY_INDICATORS]     = { .find_flags = indicators_flags,
						 .start = start_evaluation },
	[TRAC__REQUEST__BODY_HORIZON]        = { NEEDS_ALL_LOGS, .find_flags = snapshot_flags,
						 .start = start_snapshot,
						 .serve = serve_households },
	[TRAC__REQUEST__BODY_DIFFERENCE]     = { NEEDS_ALL_LOGS,
						 .indicators = indicators_answer_difference },
	[TRAC__REQUEST__BODY_EXPLAIN]        = { .indicators = indicators_answer_explain },
	[TRAC__REQUEST__BODY_EXPOSURE]       = { .indicators = indicators_answer_exposure },
	[TRAC__REQUEST__BODY_EARLY_REPORT]   = { .indicators = indicators_answer_early_report },
	[TRAC__REQUEST__BODY_RETIRE]         = { .indicators = indicators_answer_retire },

	/* Personal data. */
	[TRAC__REQUEST__BODY_RECIPIENTS]     = { .find_flags = recipients_flags,
						 .privacy = privacy_answer_recipients },
	[TRAC__REQUEST__BODY_COMMIT]         = { SKIPS_COMMIT, .privacy = privacy_answer_commit },
	[TRAC__REQUEST__BODY_FORGET]         = { .privacy = privacy_answer_forget },
	[TRAC__REQUEST__BODY_ERASE]          = { .privacy = privacy_answer_erase },
	[TRAC__REQUEST__BODY_CONFIRM]        = { FOR_MEMBERS, .privacy = privacy_answer_confirm },
	[TRAC__REQUEST__BODY_HOLDERS]        = { FOR_MEMBERS, .privacy = privacy_answer_holders },
	[TRAC__REQUEST__BODY_SAYERS]         = { .privacy = privacy_answer_sayers },
	[TRAC__REQUEST__BODY_GAPS]           = { .privacy = privacy_answer_gaps },
	[TRAC__REQUEST__BODY_LOG_REMOVALS]   = { .privacy = privacy_answer_log_removals },

	/* Attachments. */
	[TRAC__REQUEST__BODY_ATTACH]         = { SKIPS_COMMIT,
						 .attachments = attachments_answer_attach },
	[TRAC__REQUEST__BODY_READ]           = { .attachments = attachments_answer_read },
	[TRAC__REQUEST__BODY_SHARE]          = { .attachments = attachments_answer_share },
	[TRAC__REQUEST__BODY_FETCH]          = { .attachments = attachments_answer_fetch },

	/* Members and replication. */
	[TRAC__REQUEST__BODY_MEMBERS]        = { FOR_MEMBERS | SKIPS_COMMIT,
						 .server = answer_members },
	[TRAC__REQUEST__BODY_STATE]          = { .server = answer_state },
	[TRAC__REQUEST__BODY_PETITION]       = { .admission = admission_answer_request },
	[TRAC__REQUEST__BODY_INVITE]         = { .admission = admission_answer_invite },
	[TRAC__REQUEST__BODY_PEERS]          = { SKIPS_COMMIT, .server = answer_peers },
	[TRAC__REQUEST__BODY_COMPARE_PEERS]  = { .server = answer_compare_peers },
	[TRAC__REQUEST__BODY_SYNC]           = { .server = answer_sync },
	[TRAC__REQUEST__BODY_PARTNERS]       = { FOR_MEMBERS, .partners = partners_answer_names },
	[TRAC__REQUEST__BODY_SHOW]           = { FOR_MEMBERS, .partners = partners_answer_show },
	[TRAC__REQUEST__BODY_SPARE]          = { .partners = partners_answer_pruning },
	[TRAC__REQUEST__BODY_LISTINGS]       = { FOR_MEMBERS, .serve = serve_listings },

	/* The node. */
	[TRAC__REQUEST__BODY_STATUS]         = { SKIPS_COMMIT, .server = answer_current_status },
	[TRAC__REQUEST__BODY_EVIDENCE]       = { .server = answer_evidence },
	[TRAC__REQUEST__BODY_RECOVER]        = { .server = answer_recover },
	[TRAC__REQUEST__BODY_RELOAD]         = { .server = answer_reload },
	[TRAC__REQUEST__BODY_STOP]           = { .server = answer_stop },
};
/* clang-format on */

static const struct request_type *find_type(const Trac__Request *q)
{
	static const struct request_type unknown = { .flags = 0 };
	return q->body_case < sizeof types / sizeof *types ? &types[q->body_case] : &unknown;
}

unsigned request_flags(const Trac__Request *q)
{
	const struct request_type *t = find_type(q);
	return t->find_flags ? t->flags | t->find_flags(q) : t->flags;
}

bool request_is_open_to(unsigned flags, const struct member *asker)
{
	return (flags & FOR_MEMBERS)
	       || ((flags & FOR_SERVERS) && asker->role != TRAC__ROLE__WORKSHOP);
}

static void refuse_unknown(struct buffer *b)
{
	struct fault f;
	fault_set(&f, FAULT_PROTOCOL, "this tracd (%s) does not know the request", TRAC_VERSION);
	reply_refusal(&f, b);
}

void request_dispatch(struct server *self, struct call *c, unsigned flags)
{
	const struct request_type *t = find_type(c->request);
	const Trac__Request *q = c->request;
	struct buffer *b = &c->reply;
	if (c->asker && t->serve)
		t->serve(self, c);
	else if ((flags & NEEDS_ALL_LOGS) && ledger_own_log(self->ledger)->keeps_own_scope)
		indicators_refuse_without_logs(self->indicators, b);
	else if (t->start)
		t->start(self, c);
	else if (t->admission)
		t->admission(self->admission, q, b);
	else if (t->attachments)
		t->attachments(self->attachments, q, b);
	else if (t->indicators)
		t->indicators(self->indicators, q, b);
	else if (t->partners)
		t->partners(self->partners, q, b);
	else if (t->privacy)
		t->privacy(self->privacy, q, b);
	else if (t->query)
		t->query(self->queries, q, b);
	else if (t->record)
		t->record(self->record, q, b);
	else if (t->server)
		t->server(self, q, b);
	else
		refuse_unknown(b);
}
