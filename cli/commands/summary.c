/* Prints the summary of the indicators. */
#include "cli/commands/summary.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/calendar/commune.h"

/* A subset is indented below its total. A row with advice is a problem unless its value is 0. */
static const struct {
	const char *id;
	bool is_subset;
	const char *advice;
} summary[] = {
	{ .id = "I01" },
	{ .id = "I02" },
	{ .id = "I03t" },
	{ .id = "I03", .is_subset = true },
	{ .id = "I03d", .is_subset = true, .advice = N_("run trac alarms") },
	{ .id = "I06" },
	{ .id = "I13" },
	{ .id = "I20" },
};

/* The columns of a grouped summary. */
static const struct {
	const char *id, *title;
} column[] = {
	{ "I01", N_("COLLECTED") },         { "I02", N_("REFURBISHED") },
	{ "I03t", N_("HANDED OVER") },      { "I03", N_("TO LOW INCOMES (FNE)") },
	{ "I03d", N_("NO RECORDED WIPE") },
};
#define COLUMNS (sizeof column / sizeof *column)

/* Returns COLUMNS if the row belongs to no column. */
static size_t column_of(const struct shown *row)
{
	size_t i = 0;
	while (i < COLUMNS && strcmp(row->id, column[i].id) != 0)
		i++;
	return i;
}

/* Returns the columns that have rows, as bits. */
static unsigned find_columns(const struct indicator_table *table)
{
	unsigned bits = 0;
	for (unsigned i = 0; i < table->count; i++)
		bits |= 1u << column_of(&table->shown[i]);
	return bits & ~(1u << COLUMNS);
}

bool summary_is_wanted(const struct context *c, const struct arguments *a,
		       const struct indicator_table *table)
{
	static const char *const details[] = { "all", "budget", "target", "csv" };
	for (size_t i = 0; i < sizeof details / sizeof *details; i++) {
		if (given(a, details[i]))
			return false;
	}
	return !table->request.name_count && !c->json && screen_columns(c->out) > 0
	       && (!table->asked.dimension_count || find_columns(table));
}

static void write_filter(struct buffer *out, const char *format, const char *value)
{
	if (!value)
		return;
	write_format(out, "%s", out->used ? ", " : "");
	write_format(out, format, safe(value));
}

static void print_selection(struct context *c, const Trac__IndicatorRequest *q)
{
	struct buffer text;
	char area[AREA_NAME_SIZE];
	buffer_init(&text, 2048);
	write_filter(&text, _("Workshop %s"), q->structure);
	if (q->territory && !is_department(q->territory))
		write_filter(&text, _("Workshops in %s"), area_name(q->territory, area));
	else
		write_filter(&text, _("Workshops in département %s"), q->territory);
	if (!text.used)
		write_format(&text, "%s", _("All workshops"));
	write_filter(&text, _("agreement \"%s\""), q->agreement);
	write_filter(&text, _("devices from département %s"), q->origin);
	write_filter(&text, _("devices to département %s"), q->destination);
	write_filter(&text, _("from %s"), q->from);
	write_filter(&text, _("until %s"), q->to);
	write_filter(&text, "%s", q->from || q->to ? NULL : _("since the first event"));
	wrap_print(c->out, text_end(&text), 0, 2);
	fputc('\n', c->out);
	buffer_clear(&text);
}

static int print_totals(struct context *c, const struct shown *rows, unsigned count,
			struct fault *f)
{
	char value[NUMBER_TEXT];
	struct text_table t;
	table_start(&t);
	table_column(&t, _("INDICATOR"), COLUMN_WRAP);
	table_column(&t, _("VALUE"), COLUMN_RIGHT);
	table_column(&t, _("ID"), COLUMN_LEFT);
	table_column(&t, "", COLUMN_LEFT);
	for (size_t i = 0; i < sizeof summary / sizeof *summary; i++) {
		const struct shown *row = rows;
		while (row < rows + count && strcmp(row->id, summary[i].id) != 0)
			row++;
		if (row == rows + count) /* The filters do not apply to this indicator. */
			continue;
		table_line(&t);
		table_cell(&t, "%s%s", summary[i].is_subset ? "- " : "",
			   c->french ? row->label_fr : row->label);
		table_cell(&t, "%s", shown_value(row, c->french, value));
		table_cell(&t, "%s", row->id);
		table_cell(&t, "%s",
			   summary[i].advice && row->numerator ? _(summary[i].advice) : "");
	}
	return table_print(&t, c->out, f);
}

static int compare_groups(const void *a, const void *b)
{
	return strcmp(((const struct shown *)a)->group, ((const struct shown *)b)->group);
}

/* Adds the line of the group that begins at `first`, and returns the end of that group. A reply
 * omits the rows in which nothing was counted, and so does not state their status. */
static const struct shown *add_group(struct text_table *t, const struct asked_room *asked,
				     const struct shown *first, const struct shown *end,
				     unsigned columns, bool french)
{
	char name[MEMBER_NAME_MAX + 1], value[NUMBER_TEXT];
	const struct shown *cell[COLUMNS] = { NULL }, *row = first;
	for (; row < end && compare_groups(row, first) == 0; row++)
		cell[column_of(row)] = row;
	table_line(t);
	for (unsigned i = 0; i < asked->dimension_count; i++)
		table_cell(t, "%s",
			   group_text(asked->dimension[i], group_part(first->group, i, name),
				      french));
	for (size_t i = 0; i < COLUMNS; i++) {
		if (columns & 1u << i)
			table_cell(t, "%s", cell[i] ? shown_value(cell[i], french, value) : "-");
	}
	return row;
}

static int print_groups(struct context *c, const struct indicator_table *table, struct fault *f)
{
	const unsigned columns = find_columns(table);
	struct shown *rows = calloc(table->count, sizeof *rows), *end = rows;
	struct text_table t;
	for (unsigned i = 0; i < table->count; i++) {
		if (column_of(&table->shown[i]) < COLUMNS)
			*end++ = table->shown[i];
	}
	qsort(rows, (size_t)(end - rows), sizeof *rows, compare_groups);
	table_start(&t);
	for (unsigned i = 0; i < table->asked.dimension_count; i++)
		table_column(&t, _(table->asked.dimension[i]->title), COLUMN_WRAP);
	for (size_t i = 0; i < COLUMNS; i++) {
		if (columns & 1u << i)
			table_column(&t, _(column[i].title), COLUMN_RIGHT);
	}
	for (const struct shown *row = rows; row < end;)
		row = add_group(&t, &table->asked, row, end, columns, c->french);
	free(rows);
	return table_print(&t, c->out, f);
}

int summary_print(struct context *c, const struct indicator_table *table, struct fault *f)
{
	print_selection(c, &table->message);
	return table->asked.dimension_count ? print_groups(c, table, f)
					    : print_totals(c, table->shown, table->count, f);
}

/* --- numbers that are not yet known --- */

static bool is_yearly(Trac__GroupBy by)
{
	return by == TRAC__GROUP_BY__BY_TYPE || by == TRAC__GROUP_BY__BY_DONOR_TYPE
	       || by == TRAC__GROUP_BY__BY_ORIGIN;
}

static bool awaits_yearly_report(const Trac__IndicatorRequest *q, const Trac__IndicatorReply *r)
{
	bool needs = q->origin || (q->has_by && is_yearly(q->by)), lacks = false;
	for (size_t i = 0; i < q->n_then_by; i++)
		needs |= is_yearly(q->then_by[i]);
	for (size_t i = 0; i < r->n_unattributed; i++)
		lacks |= r->unattributed[i] > 0;
	return needs && lacks;
}

void summary_print_due(struct context *c, int64_t due_ms)
{
	char day[TIME_TEXT];
	wrap_format(c->out, _("The missing totals of households are due by %s."),
		    date_text(due_ms, 0, c->french, day));
	wrap_format(c->out, "\n%s\n",
		    _("Once a month, a workshop can send them sooner with: trac indicators send"));
}

void summary_print_awaited(struct context *c, const Trac__IndicatorRequest *q,
			   const Trac__IndicatorReply *r)
{
	char day[TIME_TEXT];
	bool is_exact = true;
	for (size_t i = 0; i < r->n_status; i++)
		is_exact &= r->status[i] == FIGURE_EXACT;
	if (is_exact || r->is_workshop || q->has_at)
		return;
	if (awaits_yearly_report(q, r)) {
		wrap_format(c->out, "\n%s\n",
			    _("Workshops report households by type of device, type of donor and "
			      "origin only for whole years, on 3 January."));
	} else if (r->awaited_workshops) {
		wrap_format(
			c->out,
			dngettext("trac",
				  "\n%u workshop has not reported all its households yet.\n",
				  "\n%u workshops have not reported all their households yet.\n",
				  r->awaited_workshops),
			(unsigned)r->awaited_workshops);
		summary_print_due(c, r->reports_due_ms);
	} else if (r->has_early_report) {
		wrap_format(c->out,
			    _("\nThis month is not over, so its households are a lower bound. The "
			      "full reports are due on %s.\n"),
			    date_text(report_due_ms(report_month_at(r->computed_ms)), 0, c->french,
				      day));
	}
}
