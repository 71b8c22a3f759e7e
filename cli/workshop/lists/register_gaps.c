/* Asks about what the rows of a register lack: dates, prices, and what the FNE indicator needs. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/lists/register.h"

/* I03 counts no hand-over without these. */
static const struct {
	const char *field, *key, *ask;
} needed[] = {
	{ "device_type", "device_type" MAP_COLUMN_OF,
	  N_("Which column has the types of the devices?") },
	{ "refurbished_on", "refurbished_on" MAP_COLUMN_OF,
	  N_("Which column states that a device is refurbished?") },
	{ "public", "public" MAP_COLUMN_OF, N_("Which column states who has a low income?") },
};
#define NEEDED (sizeof needed / sizeof *needed)

/* Each member is a number of rows. */
struct gaps {
	unsigned dated_wipes, undated, unpriced, unclear_sales, exits_in_stock;
	unsigned hand_overs, stated[NEEDED];
};

/* A failed wipe is recorded even without a date. */
static bool lacks_date(const struct row_plan *p)
{
	for (const struct row_step *s = p->step; s < p->step + ROW_STEPS; s++) {
		if (s->event.count && period_is_vague(s->stated)
		    && (s->stated.from || !row_step_is_failure(s)))
			return true;
	}
	return false;
}

static void count_gaps(const struct register_import *r, struct row_plan *p, struct gaps *g)
{
	const struct fields *cells = &p->row->cells;
	for (unsigned disk = 0; disk < LIST_DISKS_MAX; disk++) {
		const struct row_wipe wipe = row_wipe(r, cells, disk);
		g->dated_wipes += wipe.is_implied && wipe.date;
	}
	/* The row is refused later. */
	if (row_plan_fill(r, p, &(struct fault){ 0 }) == 0) {
		g->undated += lacks_date(p);
		g->unpriced += row_plan_lacks_price(p);
	}
	g->exits_in_stock += row_plan_has_exit_in_stock(r, p);
	g->unclear_sales += !strcmp(register_meaning(r, "status", row_status(cells)), "sold")
			    && !row_sale_kind(r, cells);
	if (!fields_value(&p->step[ROW_EXIT].event, "mode"))
		return;
	g->hand_overs++;
	/* The log has what precedes the exit of a stay that a row only continues. */
	for (size_t i = 0; i < NEEDED; i++)
		g->stated[i] += fields_value(cells, needed[i].field)
				|| (p->row->continues && strcmp(needed[i].field, "public") != 0);
}

/* Appends the columns that nothing reads. The two texts precede the word and the label of each. */
static json_t *add_unread_columns(const struct list *l, const char *prefix, const char *label,
				  json_t *choices)
{
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		struct buffer name = { .max = CSV_ROW_MAX };
		if (!c->filled
		    || (c->passed != PASSED_UNKNOWN && c->passed != PASSED_REMARK
			&& c->passed != PASSED_TWICE))
			continue;
		column_write_name(l, c, &name);
		const char *title = text_end(&name);
		json_array_append_new(choices, json_pack("[s+, s+]", prefix, title, label, title));
		buffer_clear(&name);
	}
	return choices;
}

static void ask_column(struct list_plan *plan, const char *key, const char *ask, unsigned rows)
{
	json_t *choices = add_unread_columns(&plan->list, "", "", json_array());
	if (!json_array_size(choices)) {
		json_decref(choices);
		return;
	}
	json_array_append_new(choices, json_pack("[s, s]", MAP_NO_COLUMN, _("none of them")));
	question_add(
		plan,
		(struct list_question){
			key, NEED_ANSWER, ask,
			_("Without it, no hand-over of this list counts in the FNE indicator."),
			.choices = choices, .count = rows });
}

static void ask_columns(struct list_plan *plan, const struct gaps *g)
{
	/* A column that is in doubt may turn out to have what is missing. */
	if (!g->hand_overs
	    || (!list_has(&plan->list, "department")
		&& doubt_lacking_field(
			plan, "department",
			N_("This column may state where the recipients live. What does "
			   "it contain?"))))
		return;
	for (size_t i = 0; i < NEEDED; i++) {
		if (!g->stated[i] && !list_has(&plan->list, needed[i].field))
			ask_column(plan, needed[i].key, _(needed[i].ask), g->hand_overs);
	}
}

static void ask_gaps(struct list_plan *plan, unsigned dated_wipes, unsigned undated,
		     unsigned unpriced)
{
	if (dated_wipes)
		question_add(
			plan,
			(struct list_question){
				MAP_WIPE_DATE, NEED_ANSWER,
				_("The list has dates of wipes, but no results. Does a date mean "
				  "that the wipe succeeded?"),
				_("If so, the workshop signs that these devices are erased, and "
				  "their donors read it on their certificates. If another column "
				  "has the results, answer no, and then assign that column."),
				_("A wipe that has only a date"), .count = dated_wipes,
				.choices = choices_of("success", _("yes, it succeeded"), "unknown",
						      _("no, do not record it"), NULL) });
	if (undated)
		question_add(
			plan,
			(struct list_question){
				MAP_UNDATED, NEED_ANSWER,
				_("Some rows lack the day of a step, such as a wipe. May "
				  "the nearest date of the row be used?"),
				_("Such a date is shown as estimated. You can write the true one "
				  "in the list later, and import it again. Otherwise the step, or "
				  "the whole row, is not recorded."),
				_("A missing date"), .count = undated,
				.choices = choices_of("estimate", _("yes, as an estimate"), "skip",
						      _("no, leave it out"), NULL) });
	const bool may_have_prices =
		unpriced && !list_has(&plan->list, "price") && !list_has(&plan->list, "price_cents")
		&& doubt_lacking_field(
			plan, "price",
			N_("This column may have the prices of the sales. What does it contain?"));
	if ((unpriced && !may_have_prices) || list_fixed(&plan->list, "price"))
		question_add(
			plan,
			(struct list_question){
				"price", NEED_OFFER,
				_("Some sales have no price. Which price in euros do they get?"),
				_("A sale cannot be recorded without a price. If you give none, "
				  "those rows are left out."),
				_("A missing price"), "text", .count = unpriced });
}

static void ask_exits_in_stock(struct list_plan *plan, unsigned rows)
{
	question_add(
		plan,
		(struct list_question){
			MAP_STOCK_EXIT, NEED_ANSWER,
			_("Some devices are in stock, but have a date of exit. What does it mean?"),
			_("A device that was lent needs a new wipe. If the column only dates each "
			  "status, ignore it for these devices."),
			_("A date of exit of a device in stock"), .count = rows,
			.choices = choices_of("ignore", _("nothing, ignore it"), "loan",
					      _("a loan that has ended"), "refuse",
					      _("an error, leave the row out"), NULL) });
}

static void ask_sales(struct list_plan *plan, unsigned rows)
{
	question_add(
		plan,
		(struct list_question){
			MAP_SALES, NEED_ANSWER, _("At what kind of price were the devices sold?"),
			_("Only a sale at a solidarity price counts in the FNE indicator."),
			_("Sales"), .count = rows,
			.choices = add_unread_columns(&plan->list, MAP_COLUMN, _("see the column "),
						      register_sale_choices()) });
}

void register_ask_gaps(struct register_import *r)
{
	struct gaps g = { 0 };
	struct row_plan *p = calloc(1, sizeof *p);
	for (struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		if (row->is_refused || row->is_repeated)
			continue;
		p->row = row;
		count_gaps(r, p, &g);
		row_plan_clear(p);
	}
	free(p);
	if (g.exits_in_stock)
		ask_exits_in_stock(r->plan, g.exits_in_stock);
	ask_gaps(r->plan, g.dated_wipes, g.undated, g.unpriced);
	if (g.unclear_sales)
		ask_sales(r->plan, g.unclear_sales);
	ask_columns(r->plan, &g);
}
