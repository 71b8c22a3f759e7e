/*
 * The early report: a workshop's totals of households, sent before they are due, for
 * trac indicators send or for a retirement (doc/spec/privacy.md).
 *
 * A month has at most one early report, because the difference of two could describe a single
 * household. The report's entry in the log enforces this limit, also after a restart or a restore.
 *
 * A hub sees only how many hand-overs a month has gained or lost since a report. It would count an
 * undone hand-over again as soon as a new one is recorded. After a correction, the workshop
 * therefore verifies the report, and withdraws it if its totals are no longer true. Only a
 * withdrawn report may be sent again, and only after the user has confirmed that.
 */
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/indicators/internal.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

/* The newest report of a month that is not due yet. */
struct found_report {
	bool exists, is_empty, is_withdrawn;
	struct position at;
	int64_t recorded_ms;
};

static struct found_report find_report(struct indicators *self, struct txn *t, unsigned month)
{
	struct found_report found = { 0 };
	const unsigned count = reports_find(self, t, month, &found.at);
	Trac__Event *e = count ? event_stored(t, found.at) : NULL;
	found.exists = count > 0;
	found.is_empty = !e || !e->hand_overs || e->hand_overs->events == 0;
	found.is_withdrawn = found.is_empty && count > 1;
	found.recorded_ms = e ? e->recorded_ms : 0;
	unpack_free(e);
	return found;
}

static int find_current_report(struct indicators *self, struct found_report *out, struct fault *f)
{
	ledger_settle(self->ledger);
	struct txn *t = ledger_count_now(self->ledger, f) == 0 ? txn_begin(self->store, false, f)
							       : NULL;
	if (!t)
		return -1;
	*out = find_report(self, t, report_month_at(clock_wall_ms()));
	txn_abort(t);
	return 0;
}

/* --- corrections --- */

/* Searches the entries of this node's log that follow a report, and were not searched before. */
static bool find_correction(struct indicators *self, struct txn *t, struct position report)
{
	struct position *at = &self->early.searched;
	bool is_found = false;
	if (at->log != self->own->number)
		*at = (struct position){ self->own->number, 0 };
	if (at->log == report.log && at->index < report.index)
		at->index = report.index;
	for (const uint64_t end = log_size(t, at->log); at->index < end; at->index++) {
		Trac__Event *e = is_found ? NULL : event_stored(t, *at);
		is_found |= e
			    && (e->body_case == TRAC__EVENT__BODY_CORRECTED
				|| e->body_case == TRAC__EVENT__BODY_RETURNED);
		unpack_free(e);
	}
	return is_found;
}

void early_report_verify(struct indicators *self)
{
	if (self->reporting || !ledger_may_append(self->ledger) || !reports_are_needed(self))
		return;
	struct txn *t = txn_begin(self->store, false, &(struct fault){ 0 });
	if (!t)
		return;
	self->early.is_valid = false;
	/* On the first two days of a month, the previous one is not due either. */
	for (unsigned month = indicators_last_due_month() + 1;
	     month <= report_month_at(clock_wall_ms()) && !self->early.is_valid; month++) {
		const struct found_report report = find_report(self, t, month);
		self->early.is_valid = !report.is_empty;
		if (self->early.is_valid && find_correction(self, t, report.at))
			self->pending.has_corrections = true;
	}
	txn_abort(t);
	if (self->early.is_valid && self->pending.has_corrections)
		reports_begin_round(self, ROUND_VERIFY);
}

void indicators_note_corrected_household(struct indicators *self)
{
	self->pending.has_corrections = true;
	job_schedule(&self->early.search, 0);
}

static void on_search(void *ctx)
{
	early_report_verify(ctx);
}

/* --- writing --- */

static int check_state(const struct indicators *self, struct fault *f)
{
	if (!ledger_may_append(self->ledger))
		return fault_set(
			f, FAULT_REFUSED,
			"cannot send a report while this node may not add to its log. Run trac status for the reason");
	return runtime_check_clock(self->runtime, f);
}

static int write_report(struct indicators *self, bool may_repeat, struct fault *f)
{
	struct found_report report;
	if (check_state(self, f) < 0)
		return -1;
	/* An early report of a due month would keep the regular round from running. */
	indicators_report_due_months(self);
	if (self->reporting || !reports_are_needed(self))
		return self->reporting != NULL;
	if (find_current_report(self, &report, f) < 0)
		return f->code == FAULT_BUSY ? 1 : -1;
	if (report.exists && !(may_repeat && report.is_withdrawn))
		return 0;
	log_line(LOG_NOTE, "reporting this month's households early, on request");
	self->early.changes = (struct report_changes){ 0 };
	reports_begin_round(self, ROUND_EARLY);
	return 1;
}

int early_report_write(struct indicators *self, struct fault *f)
{
	return write_report(self, false, f);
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
static bool ask_hubs(struct indicators *self, struct position report)
{
	struct early_report *early = &self->early;
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	char *figure = "I01";
	/* A report in the log of an earlier epoch counts as held with all of the present log. */
	const uint64_t size = report.log == self->own->number ? report.index + 1 : self->own->size;
	if (early->size != size) {
		early->size = size;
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
	if (self->settings->role != TRAC__ROLE__WORKSHOP && !reports_are_needed(self))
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
	indicators_report_due_months(self);
	if (self->reporting)
		return fault_set(
			f, FAULT_BUSY,
			"this node is writing its monthly reports. Repeat the command in a minute");
	self->early.changes = (struct report_changes){ 0 };
	if (q->send)
		return write_report(self, true, f) < 0 ? -1 : 0;
	if (reports_are_needed(self))
		reports_begin_round(self, ROUND_PREVIEW);
	return 0;
}

void indicators_answer_early_report(struct indicators *self, const Trac__Request *request,
				    struct buffer *b)
{
	const Trac__EarlyReportRequest *q = request->early_report;
	struct early_report *early = &self->early;
	Trac__EarlyReportReply r = TRAC__EARLY_REPORT_REPLY__INIT;
	struct found_report report = { 0 };
	char *hub[HUBS_ASKED];
	struct fault f;
	if (check_role(self, &f) < 0 || check_state(self, &f) < 0
	    || ((q->preview || q->send) && begin_work(self, q, &f) < 0)
	    || (!self->reporting && find_current_report(self, &report, &f) < 0)) {
		reply_refusal(&f, b);
		return;
	}
	if (early->changes.failure.code) {
		reply_refusal(&early->changes.failure, b);
		return;
	}
	r.has_is_pending = r.has_households = r.has_corrected = r.has_is_few = true;
	r.has_threshold = r.has_next_ms = r.has_is_withdrawn = r.has_is_connected = true;
	r.households = early->changes.households;
	r.corrected = early->changes.corrected;
	r.is_few = early->changes.is_few;
	r.threshold = self->settings->publish_threshold;
	r.next_ms = report_due_ms(report_month_at(clock_wall_ms()));
	r.has_written_ms = report.exists;
	r.written_ms = report.recorded_ms;
	r.is_withdrawn = report.is_withdrawn;
	r.is_connected = report.exists && ask_hubs(self, report.at);
	r.is_pending = self->reporting || (r.is_connected && !early->is_delivered);
	for (r.hub = hub; report.exists && r.n_hub < early->hub_count; r.n_hub++)
		hub[r.n_hub] = early->hub[r.n_hub];
	reply_body(TRAC__REPLY__BODY_EARLY_REPORT, &r, b);
}

void early_report_init(struct indicators *self)
{
	job_init(&self->early.search, self->runtime, "verify the early report", on_search, self);
}

void early_report_destroy(struct indicators *self)
{
	job_cancel(&self->early.search);
	if (self->early.is_asking)
		replication_cancel_question(self->replication, self);
}
