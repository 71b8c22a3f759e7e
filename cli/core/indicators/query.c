/* Requests indicators from tracd, and adds the rows that follow from a budget or a target. */
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "proto/counting/counting.h"
#include "proto/wire/refusals.h"
#include "proto/wire/unpack.h"

#define DERIVED_ROWS_MAX 4
/* The hand-overs of whose households the counting node knows nothing. */
#define UNATTRIBUTED "I03xp"

static int target_read(const char *text, uint64_t *target, struct fault *f)
{
	if (value_number("target", text, target, f) < 0 || *target == 0
	    || *target > AMOUNT_COUNTED_MAX)
		return fault_set(f, FAULT_USAGE,
				 "--target \"%.40s\" is not a number of devices. "
				 "Write it like 1000",
				 text);
	return 0;
}

static void add_euros(struct indicator_table *a, const char *id, const char *label,
		      const char *label_fr, uint64_t cents, enum figure_status status)
{
	a->shown[a->count++] = (struct shown){
		.id = id,
		.label = label,
		.label_fr = label_fr,
		.unit = UNIT_EUROS,
		.numerator = cents,
		.status = status,
	};
}

static struct shown shown_of(const struct indicator_table *a, const char *id)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (a->shown[i].id && !strcmp(a->shown[i].id, id))
			return a->shown[i];
	}
	return (struct shown){ .id = id };
}

/* The balance covers the actual costs, up to the budget. */
static void add_budget(struct indicator_table *a, uint64_t budget)
{
	const struct shown costs = shown_of(a, "I30");
	const struct budget terms = { .cents = budget, .advance_percent = ADVANCE_PERCENT };
	const struct settlement s = budget_settle(&terms, costs.numerator);
	add_euros(a, "I30a", "Advance: 40 % of the budget", "Acompte : 40 % du budget", s.advance,
		  FIGURE_EXACT);
	add_euros(a, "I30b", "Balance", "Solde", s.balance, costs.status);
	if (s.overpaid)
		add_euros(a, "I30r", "To be paid back", "À rembourser", s.overpaid,
			  costs.status == FIGURE_EXACT ? FIGURE_EXACT : FIGURE_UNKNOWN);
}

static void add_target(struct indicator_table *a, uint64_t target)
{
	const struct shown given = shown_of(a, "I03");
	a->shown[a->count++] = (struct shown){
		.id = "I04t",
		.label = "Progress towards the target given",
		.label_fr = "Avancement vers l'objectif donné",
		.unit = UNIT_PERCENT,
		.numerator = given.numerator,
		.denominator = target,
		.divided = true,
		.status = given.status,
		.unattributed = given.unattributed,
		.withdrawn = given.withdrawn,
		.width = given.width,
	};
}

static void sum_horizon(struct indicator_table *a)
{
	const Trac__IndicatorReply *r = a->reply;
	a->logs = r->n_horizon;
	for (size_t i = 0; i < r->n_horizon; i++) {
		const Trac__KnownHead *h = r->horizon[i];
		a->entries += h->held;
		a->missing += h->size > h->held ? h->size - h->held : 0;
	}
}

static int read_goals(struct indicator_table *t, const struct indicator_request *q, struct fault *f)
{
	if ((q->budget || q->target) && q->by)
		return fault_set(f, FAULT_USAGE,
				 "--budget and --target cannot be combined with --by. Remove --by, "
				 "or select one group with --member or --department");
	if ((q->budget || q->target) && q->name_count > 0)
		return fault_set(f, FAULT_USAGE,
				 "--budget and --target need all indicators. Remove the indicator "
				 "names from the command");
	if (q->budget && budget_read(q->budget, &t->budget_cents, f) < 0)
		return -1;
	return q->target ? target_read(q->target, &t->target, f) : 0;
}

/* An indicator about households is meaningful only together with UNATTRIBUTED. */
static bool lacks_unattributed(const struct indicator_request *q)
{
	bool lacks = false;
	for (unsigned i = 0; i < q->name_count; i++) {
		const struct figure *named = figure_find(q->names[i]);
		if (named == figure_find(UNATTRIBUTED))
			return false;
		lacks |= named && stated_only(named);
	}
	return lacks;
}

int indicators_prepare(struct indicator_table *t, const struct indicator_request *q,
		       struct fault *f)
{
	*t = (struct indicator_table){ .request = *q,
				       .message = TRAC__INDICATOR_REQUEST__INIT,
				       .horizon.max = HORIZON_BYTES_MAX };
	if (asked_fill(&t->message, q, &t->asked, f) < 0 || read_goals(t, q, f) < 0)
		return -1;
	if (lacks_unattributed(q) && q->name_count < INDICATOR_NAMES_MAX) {
		memcpy((void *)t->names, (const void *)q->names, q->name_count * sizeof *t->names);
		t->names[t->message.n_figure++] = (char *)UNATTRIBUTED;
		t->message.figure = t->names;
	}
	return 0;
}

Trac__Reply *indicators_ask(const char *home, Trac__IndicatorRequest *message, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = message;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_INDICATORS, f);
}

/* Of a prepared request, tracd can still refuse the member, or an indicator that is unknown or does
 * not allow the selection. */
static const char *find_refused(const struct indicator_request *q, const struct fault *f)
{
	if (f->code != FAULT_INPUT)
		return NULL;
	if (q->member && (!q->name_count || fault_is(f, refusal_unknown_member)))
		return "member";
	return q->name_count ? "names" : NULL;
}

int indicators_query(struct indicator_table *t, struct fault *f)
{
	if (horizon_ask(&t->request, false, &t->message, &t->horizon, f) < 0)
		return -1;
	t->envelope = indicators_ask(t->request.home, &t->message, f);
	if (!t->envelope) {
		t->asked.refused = find_refused(&t->request, f);
		return -1;
	}
	const Trac__IndicatorReply *r = t->reply = t->envelope->indicators;
	t->reach = reach_of_reply(t->envelope);
	t->shown = calloc(r->n_figure + DERIVED_ROWS_MAX, sizeof *t->shown);
	sum_horizon(t);
	for (size_t i = 0; i < r->n_figure; i++) {
		const bool is_unattributed = r->figure[i]->id
					     && !strcmp(r->figure[i]->id, UNATTRIBUTED);
		t->unattributed += is_unattributed ? r->figure[i]->numerator : 0;
		if (!is_unattributed || !lacks_unattributed(&t->request))
			t->shown[t->count++] = shown_row(r, i);
	}
	if (t->request.budget)
		add_budget(t, t->budget_cents);
	if (t->target)
		add_target(t, t->target);
	return 0;
}

void indicators_clear(struct indicator_table *t)
{
	free(t->shown);
	unpack_free(t->envelope);
	buffer_clear(&t->horizon);
}

/* The request that discards the indicators is sent once, or they would never be complete. */
Trac__Reply *indicators_recompute(const struct indicator_table *t, struct fault *f)
{
	Trac__IndicatorRequest message = t->message;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct client client;
	if (client_open(&client, t->request.home, f) < 0)
		return NULL;
	client.never_waits = true;
	message.has_recompute = message.recompute = true;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &message;
	Trac__Reply *r = client_answer(&client, &request, TRAC__REPLY__BODY_INDICATORS, f);
	client_close(&client);
	message.recompute = false;
	return r || f->code != FAULT_BUSY ? r : indicators_ask(t->request.home, &message, f);
}

/* Returns false if tracd cannot tell. */
static bool ask_costs(const struct indicator_table *t, const char *id, const char *agreement,
		      uint64_t *cents)
{
	Trac__IndicatorRequest message = t->message;
	struct fault ignored;
	message.n_figure = 1;
	message.figure = (char **)&id;
	message.agreement = (char *)agreement;
	Trac__Reply *r = indicators_ask(t->request.home, &message, &ignored);
	const bool is_known = r && r->indicators->n_figure == 1;
	if (is_known)
		*cents = r->indicators->figure[0]->numerator;
	unpack_free(r);
	return is_known;
}

struct budget_doubts indicators_check_budget(const struct indicator_table *t)
{
	struct budget_doubts doubts = { 0 };
	uint64_t all, unassigned;
	if (!t->message.agreement && ask_costs(t, "I30", NULL, &all)
	    && ask_costs(t, "I30", "", &unassigned) && all > unassigned)
		doubts.of_agreements = all - unassigned;
	ask_costs(t, "I30t", t->message.agreement, &doubts.with_tax);
	return doubts;
}
