/* Predicts what the import of a register leads to, by the rules of proto/history. */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/workshop/lists/register.h"
#include "proto/counting/counting.h"
#include "proto/event/keys.h"

/* More corrections than this are only counted. */
#define CORRECTIONS_MAX 50

static const struct {
	const char *key, *label;
} counted[REGISTER_COUNTS] = {
	[COUNT_IN_STOCK] = { "in_stock", N_("Devices in stock") },
	[COUNT_SOLD] = { "sold", N_("Devices sold") },
	[COUNT_GIVEN] = { "given", N_("Devices given") },
	[COUNT_LENT] = { "lent", N_("Devices lent or rented") },
	[COUNT_RECYCLED] = { "recycled", N_("Devices recycled") },
	[COUNT_OTHER_EXITS] = { "other_exits", N_("Devices dismantled, lost or transferred") },
	[COUNT_ERASED_BY_RESULT] = { "erased_by_result",
				     N_("Devices that become erased, because a cell states a successful wipe") },
	[COUNT_ERASED_BY_DATE] = { "erased_by_date",
				   N_("Devices that become erased, because a cell has the date of a wipe") },
	[COUNT_RETURNS] = { "returns", N_("Returns, after which a device needs a new wipe") },
	[COUNT_ESTIMATED] = { "estimated", N_("Dates that are estimated") },
	[COUNT_STRUCK] = { "struck", N_("Rows that are struck through, and left out") },
	[COUNT_ALARMS] = { "alarms", N_("Alarms: devices that left without a successful wipe") },
	[COUNT_I01] = { "I01", N_("Devices collected (I01)") },
	[COUNT_I02] = { "I02", N_("Devices declared refurbished (I02)") },
	[COUNT_I03] = { "I03", N_("Given to low-income households (I03, the FNE indicator)") },
	[COUNT_UNDATED_WIPES] = { "undated_wipes",
				  N_("Steps that are not recorded, because they have no date") },
	[COUNT_REFUSED] = { "refused", N_("Rows with an error, which are not recorded") },
	[COUNT_UNDONE] = { "undone",
			   N_("Rows or events that are skipped, because you undid them") },
	[COUNT_MISSING] = { "missing",
			    N_("Devices that are no longer in the list, and stay recorded") },
	[COUNT_NEW] = { "new", N_("New events") },
	[COUNT_CORRECTED] = { "corrected", N_("Corrected events") },
	[COUNT_WITHDRAWN] = { "withdrawn", N_("Withdrawn events") },
	[COUNT_UNCHANGED] = { "unchanged", N_("Unchanged events") },
	[COUNT_KEPT] = { "kept",
			 N_("Events that were recorded in another way, and stay as they are") },
};

/* Each group of indicators needs a cell in some row that has that step. */
static const struct {
	unsigned step;
	const char *cell, *indicators, *subject, *reason;
} needs[] = {
	{ ROW_DECLARATION, "refurbished_on", "I02, I03, I06, I28", N_("Refurbished devices"),
	  N_("the list has no date of refurbishment") },
	{ ROW_ARRIVAL, "", "I02c, I03c", N_("Devices both tested and erased"),
	  N_("the list has no tests") },
	{ ROW_EXIT, "public", "I03, I04", N_("Low-income households"),
	  N_("the list does not state which recipients have a low income") },
	{ ROW_ARRIVAL, "device_type", "I03, I20", N_("Types of devices and CO2e"),
	  N_("the list has no types of devices") },
	{ ROW_WIPE, "wiped_on", "I02e, I19", N_("Recorded wipes"),
	  N_("the list has no dates of wipes") },
	{ ROW_EXIT, "department", "I09", N_("Where devices went"),
	  N_("all recipients count in the workshop's département") },
	{ ROW_ARRIVAL, "", "I03n, I11, I12, I16, I30", N_("Requests, costs and training"),
	  N_("the list has no requests, costs or training") },
};

static bool is_corrected(const struct row_plan *p, const struct life_line *line)
{
	for (; p; p = p->previous) {
		for (unsigned k = 0; k < ROW_STEPS; k++) {
			if (p->step[k].old == line)
				return true;
		}
	}
	return false;
}

static int add_pending(const struct register_import *r, const struct row_step *s, unsigned order,
		       struct history *h, struct fault *f)
{
	Trac__Event *e = s->is_new ? row_step_try(r, s, f) : s->changes.count ? s->edited : NULL;
	if (!e)
		return s->is_new ? -1 : 0;
	if (s->is_new)
		history_own(h, e);
	history_add_pending(h, e, r->batch->member, order);
	return 0;
}

/* The log lacks the household of a hand-over. */
static int add_recorded(const struct register_import *r, const struct life_line *line,
			struct history *h, struct fault *f)
{
	struct life_input input = *line->input;
	Trac__Event *whole = NULL;
	if (input.event->has_kept && copies_read_whole(r->home, input.event, &whole, f) < 0)
		return -1;
	input.event = whole ? whole : input.event;
	if (whole)
		history_own(h, whole);
	history_add(h, &input);
	return 0;
}

static void count_contribution(void *count, const struct contribution *c)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	measure_cell(c, -1, measure);
	((unsigned *)count)[COUNT_I01] += (unsigned)measure[MEASURE_COLLECTED];
	((unsigned *)count)[COUNT_I02] += (unsigned)measure[MEASURE_REFURBISHED];
	((unsigned *)count)[COUNT_I03] += (unsigned)measure[MEASURE_FNE];
}

/* Computes the history of the row's stay, as it will be. */
static int compute_history(const struct register_import *r, const struct row_plan *p,
			   struct history *h, struct fault *f)
{
	for (unsigned k = p->stay_begin; k < p->stay_end; k++) {
		const struct life_line *line = &p->life->line[k];
		if (line_stands(line) && !is_corrected(p, line) && add_recorded(r, line, h, f) < 0)
			return -1;
	}
	while (p->previous)
		p = p->previous;
	for (unsigned order = 0; p; p = p->next) {
		for (unsigned k = 0; k <= ROW_STEPS; k++) {
			if (add_pending(r, k ? &p->step[k - 1] : &p->comeback, order++, h, f) < 0)
				return -1;
		}
	}
	history_compute(h);
	return 0;
}

static enum register_count fate_of(const struct register_import *r, const struct life *l)
{
	const char *member = r->batch->member;
	const struct life_line *line = life_departure(l, l->cycle_count - 1, member);
	if (!line || (life_is_here(l) && !strcmp(l->holder, member)))
		return COUNT_IN_STOCK;
	const Trac__Event *e = line->input->event;
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER ? COUNT_RECYCLED
									  : COUNT_OTHER_EXITS;
	if (line_is_loan(line))
		return COUNT_LENT;
	return mode_is_sale(parties_read_mode(r->home, e)) ? COUNT_SOLD : COUNT_GIVEN;
}

static void list_correction(struct register_import *r, const struct row_plan *p, const char *kind,
			    bool is_withdrawn, json_t *differences)
{
	if (json_array_size(r->corrections) < CORRECTIONS_MAX)
		json_array_append_new(
			r->corrections,
			json_pack("{s:I, s:o, s:s, s:b, s:o}", "line",
				  (json_int_t)list_row_number(&r->plan->list, p->row->line),
				  "device", json_text(p->row->key), "kind", kind, "withdrawn",
				  is_withdrawn, "changes",
				  differences ? json_incref(differences) : json_array()));
}

/* Returns the difference between an event and one of another kind that replaces it. */
static json_t *kind_difference(const struct kind *old, const struct row_step *s, bool french)
{
	const struct kind *new = kind_by_name(fields_value(&s->event, "kind"));
	return old == new ? NULL
			  : json_pack("[{s:s, s:s, s:s, s:s}]", "field", "kind", "label",
				      _("event"), "from", french ? old->label_fr : old->label, "to",
				      french ? new->label_fr : new->label);
}

static void count_step(struct register_import *r, const struct row_plan *p,
		       const struct row_step *s)
{
	const bool stays = s->is_new || s->changes.count;
	if (stays || s->old)
		r->count[!s->old ? COUNT_NEW : stays ? COUNT_CORRECTED : COUNT_WITHDRAWN]++;
	r->count[COUNT_ESTIMATED] +=
		fields_value(s->is_new ? &s->event : &s->changes, FIELD_ESTIMATED) != NULL;
	if (!s->old)
		return;
	const struct kind *k = kind_by_tag(s->old->input->event->body_case);
	json_t *replaced = s->is_new ? kind_difference(k, s, r->plan->request->french) : NULL;
	list_correction(r, p, k->name, !stays, s->is_new ? replaced : s->differences);
	json_decref(replaced);
}

/* Counts a device that a wipe of its row makes erased, by the evidence for that wipe. */
static void count_erasure(struct register_import *r, const struct row_plan *p,
			  const struct life *after)
{
	bool has_wipe = false, has_only_date = false;
	for (unsigned disk = 0; disk < LIST_DISKS_MAX; disk++) {
		const struct row_step *s = &p->step[ROW_WIPE + disk];
		const bool has_result = s->is_new || fields_value(&s->changes, "result");
		has_wipe |= has_result;
		has_only_date |= has_result && row_wipe(r, &p->row->cells, disk).is_implied;
	}
	if (has_wipe && after->data == DATA_ERASED
	    && (p->step->is_new || p->comeback.is_new || !p->life || p->life->data != DATA_ERASED))
		r->count[has_only_date ? COUNT_ERASED_BY_DATE : COUNT_ERASED_BY_RESULT]++;
}

int register_predict(struct register_import *r, const struct row_plan *p, struct fault *f)
{
	struct history h = { 0 };
	bool has_alarm = false;
	/* A device with a row for each loan is counted at its last row. */
	const int rc = p->next ? 0 : compute_history(r, p, &h, f);
	if (rc == 0 && h.lives.count) {
		r->count[fate_of(r, h.lives.life)]++;
		count_erasure(r, p, h.lives.life);
		lives_contribute(&h.lives, &h.parts,
				 &(struct contribution_sink){ count_contribution,
							      .ctx = r->count });
	}
	for (unsigned k = 0; k < h.parts.alarm_count; k++)
		has_alarm |= !h.parts.alarm[k].healed;
	r->count[COUNT_ALARMS] += has_alarm;
	history_clear(&h);
	for (unsigned k = 0; k < ROW_STEPS; k++)
		count_step(r, p, &p->step[k]);
	count_step(r, p, &p->comeback);
	count_step(r, p, &p->naming);
	r->count[COUNT_RETURNS] += p->comeback.is_new + p->step[ROW_RETURN].is_new;
	r->count[COUNT_NEW] += (p->links[0].count > 0) + (p->links[1].count > 0);
	for (unsigned k = 0; k < ROW_FACTS; k++)
		r->count[COUNT_NEW] += p->fact[k].count > 0;
	r->count[COUNT_CORRECTED] += p->renumbering != NULL;
	if (p->renumbering)
		list_correction(r, p, "received", false, p->renumbering);
	for (size_t k = 0; k < sizeof needs / sizeof *needs; k++) {
		if (p->step[needs[k].step].event.count
		    && fields_value(&p->row->cells, needs[k].cell))
			r->supported |= 1u << k;
	}
	return rc;
}

json_t *register_result(const struct register_import *r)
{
	if (!r->corrections || r->plan->open)
		return json_pack("{s:O}", "questions", r->questions);
	json_t *counts = json_object(), *unsupported = json_array();
	for (unsigned k = 0; k < REGISTER_COUNTS; k++)
		json_object_set_new(counts, counted[k].key, json_integer(r->outcome[k]));
	for (size_t k = 0; k < sizeof needs / sizeof *needs; k++) {
		if (!(r->supported & 1u << k))
			json_array_append_new(unsupported, json_pack("{s:s, s:s}", "indicators",
								     needs[k].indicators, "why",
								     needs[k].reason));
	}
	return json_pack("{s:O, s:o, s:o, s:O}", "questions", r->questions, "counts", counts,
			 "unsupported", unsupported, "corrections", r->corrections);
}

static void tabulate_counts(const json_t *counts, bool french, struct text_table *t)
{
	char number[NUMBER_TEXT];
	table_column(t, _("After this import"), COLUMN_WRAP);
	table_column(t, _("Number"), COLUMN_RIGHT);
	for (unsigned k = 0; k < REGISTER_COUNTS; k++) {
		const uint64_t count = number_in(counts, counted[k].key);
		if (!count && k > COUNT_RECYCLED && k != COUNT_ERASED_BY_RESULT
		    && (k < COUNT_ALARMS || k > COUNT_I03) && k != COUNT_NEW)
			continue;
		table_line(t);
		table_cell(t, "%s", _(counted[k].label));
		table_cell(t, "%s", number_text(count, french, number));
	}
}

static const char *subject_of(const char *indicators)
{
	for (size_t k = 0; k < sizeof needs / sizeof *needs; k++) {
		if (!strcmp(needs[k].indicators, indicators))
			return _(needs[k].subject);
	}
	return "";
}

static void tabulate_correction(const json_t *one, bool french, struct text_table *t)
{
	const struct kind *kind = kind_by_name(text_in(one, "kind"));
	const char *label = french ? kind->label_fr : kind->label;
	struct buffer text = { .max = TABLE_CELL_MAX / 2 };
	const json_t *change;
	for (size_t i = 0; (change = json_array_get(json_object_get(one, "changes"), i)); i++) {
		const char *from = text_in(change, "from"), *to = text_in(change, "to");
		write_format(&text, "%s%s%s%s -> %s", i ? "; " : "", text_in(change, "label"),
			     _(": "), *from ? safe(from) : "-", *to ? safe(to) : "-");
	}
	table_line(t);
	if (text.used)
		table_cell(t, "%s (%s)", label, text_end(&text));
	else
		table_cell(t,
			   json_is_true(json_object_get(one, "withdrawn")) ? _("withdraws: %s")
									   : _("replaces: %s"),
			   label);
	table_cell(t, "%s", safe(text_in(one, "device")));
	table_cell(t, "%u", (unsigned)number_in(one, "line"));
	buffer_clear(&text);
}

void lists_tabulate_outcome(const json_t *outcome, bool french,
			    struct text_table t[LISTS_OUTCOME_TABLES])
{
	const json_t *one;
	for (unsigned k = 0; k < LISTS_OUTCOME_TABLES; k++)
		table_start(&t[k]);
	tabulate_counts(json_object_get(outcome, "counts"), french, t++);
	table_column(t, _("Correction"), COLUMN_WRAP);
	table_column(t, _("Device"), COLUMN_LEFT);
	table_column(t, _("Line"), COLUMN_RIGHT);
	for (size_t k = 0; (one = json_array_get(json_object_get(outcome, "corrections"), k)); k++)
		tabulate_correction(one, french, t);
	table_column(++t, _("Unsupported indicators"), COLUMN_WRAP);
	table_column(t, _("Why"), COLUMN_WRAP);
	for (size_t k = 0; (one = json_array_get(json_object_get(outcome, "unsupported"), k));
	     k++) {
		const char *codes = text_in(one, "indicators");
		table_line(t);
		table_cell(t, "%s (%s)", subject_of(codes), codes);
		table_cell(t, "%s", _(text_in(one, "why")));
	}
}
