/* Sends the totals of households that wait, for trac indicators send or for a retirement. */
#include <string.h>

#include "daemon/indicators/internal.h"

static int check_state(const struct indicators *self, struct fault *f)
{
	if (!ledger_may_append(self->ledger))
		return fault_set(
			f, FAULT_REFUSED,
			"cannot send a report while this node may not add to its log. Run trac status for the reason");
	return runtime_check_clock(self->runtime, f);
}

int early_report_write(struct indicators *self, struct fault *f)
{
	if (check_state(self, f) < 0)
		return -1;
	ledger_settle(self->ledger);
	if (!self->round && totals_are_needed(self) && self->early.sent_size != self->own->size)
		totals_begin_round(self, ROUND_RETIRE);
	if (self->round || !self->early.failure.code)
		return self->round != NULL;
	*f = self->early.failure;
	return -1;
}

/* --- delivery --- */

static bool holds_report(const struct indicators *self, const Trac__Reply *reply)
{
	if (!reply || reply->body_case != TRAC__REPLY__BODY_INDICATORS)
		return false;
	for (size_t i = 0; i < reply->indicators->n_horizon; i++) {
		const Trac__KnownHead *log = reply->indicators->horizon[i];
		if (log->origin && strcmp(log->origin, self->own->origin) == 0)
			return log->held >= self->early.size;
	}
	return false;
}

static void on_answers(void *ctx, const struct hub_answer *answer, unsigned count)
{
	struct indicators *self = ctx;
	struct early_report *early = &self->early;
	early->is_asking = false;
	early->hub_count = 0;
	for (unsigned i = 0; i < count && early->hub_count < HUBS_ASKED; i++) {
		if (holds_report(self, answer[i].reply->reply))
			memcpy(early->hub[early->hub_count++], answer[i].hub, sizeof answer[i].hub);
	}
	early->is_delivered = count > 0 && early->hub_count == count;
}

/* Asks hubs whether they hold the report. Any answer about indicators lists the entries that the
 * hub has counted, in every version. Returns false if no hub can be asked. */
static bool ask_hubs(struct indicators *self)
{
	struct early_report *early = &self->early;
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	char *figure = "I01";
	if (early->size != early->sent_size) {
		early->size = early->sent_size;
		early->hub_count = 0;
		early->is_delivered = false;
	}
	if (early->is_asking || early->is_delivered)
		return true;
	q.structure = (char *)self->settings->member;
	q.n_figure = 1;
	q.figure = &figure;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &q;
	early->is_asking = replication_ask(self->replication, &request, HUBS_ASKED, on_answers,
					   self);
	return early->is_asking;
}

/* --- trac indicators send --- */

static int check_role(const struct indicators *self, struct fault *f)
{
	if (ledger_is_standalone(self->ledger) || own_counters_is_only_member(self))
		return fault_set(
			f, FAULT_REFUSED,
			"this node has no hub to report to. Its own trac indicators already counts all its households");
	if (self->settings->role != TRAC__ROLE__WORKSHOP && !totals_are_needed(self))
		return fault_set(
			f, FAULT_REFUSED,
			"this node receives the reports of households, and has none to send. "
			"Run trac indicators send at a workshop");
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	if (!m || !member_may_link(m))
		return fault_set(
			f, FAULT_REFUSED,
			"cannot send a report, because this node is not a member of the network at present. "
			"Run trac status for the reason");
	return 0;
}

static int begin_work(struct indicators *self, const Trac__EarlyReportRequest *q, struct fault *f)
{
	totals_send_due(self);
	if (self->round)
		return fault_set(
			f, FAULT_BUSY,
			"this node is counting its households. Repeat the command in a minute");
	totals_begin_round(self, q->send ? ROUND_SEND : ROUND_PREVIEW);
	return 0;
}

static void answer_declaration(struct indicators *self, const Trac__Declaration *q,
			       struct buffer *b)
{
	Trac__EarlyReportReply r = TRAC__EARLY_REPORT_REPLY__INIT;
	struct fault f;
	r.has_households = true;
	if (check_state(self, &f) < 0 || declaration_record(self, q, &r.households, &f) < 0)
		reply_refusal(&f, b);
	else
		reply_body(TRAC__REPLY__BODY_EARLY_REPORT, &r, b);
}

void indicators_answer_early_report(struct indicators *self, const Trac__Request *request,
				    struct buffer *b)
{
	const Trac__EarlyReportRequest *q = request->early_report;
	struct early_report *early = &self->early;
	Trac__EarlyReportReply r = TRAC__EARLY_REPORT_REPLY__INIT;
	char *hub[HUBS_ASKED];
	struct fault f;
	if (q->declare) {
		answer_declaration(self, q->declare, b);
		return;
	}
	if (check_role(self, &f) < 0 || check_state(self, &f) < 0
	    || ((q->preview || q->send) && begin_work(self, q, &f) < 0)) {
		reply_refusal(&f, b);
		return;
	}
	if (early->failure.code) {
		reply_refusal(&early->failure, b);
		return;
	}
	r.has_is_pending = r.has_is_counting = r.has_households = r.has_corrected = true;
	r.has_is_few = r.has_has_news = r.has_next_ms = r.has_is_connected = true;
	r.is_counting = self->round != NULL;
	r.households = early->households;
	r.corrected = early->corrected;
	r.is_few = early->is_few;
	r.has_news = early->has_news;
	r.next_ms = report_due_ms(indicators_last_due_month() + 1);
	r.has_written_ms = early->sent_ms > 0;
	r.written_ms = early->sent_ms;
	r.is_connected = r.has_written_ms && !r.is_counting && ask_hubs(self);
	r.is_pending = r.is_connected && !early->is_delivered;
	for (r.hub = hub; r.has_written_ms && r.n_hub < early->hub_count; r.n_hub++)
		hub[r.n_hub] = early->hub[r.n_hub];
	reply_body(TRAC__REPLY__BODY_EARLY_REPORT, &r, b);
}

void early_report_destroy(struct indicators *self)
{
	if (self->early.is_asking)
		replication_cancel_question(self->replication, self);
}
