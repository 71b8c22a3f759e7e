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

#define WORKSHOPS_NAMED_MAX 15
#define GAP_LINE_MAX 4096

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

/* --- the rows that a terminal omits from the full list --- */

static const struct {
	const char *id, *of;
} left_out[] = {
	{ "I02xd", "I02" }, { "I02xf", "I02" },  { "I03xr", "I03" }, { "I03xt", "I03" },
	{ "I03xp", "I03" }, { "I03qu", "I03q" }, { "I09u", "I09" },  { "I26u", "I26" },
};

const char *summary_left_out_of(const char *id)
{
	for (size_t i = 0; i < sizeof left_out / sizeof *left_out; i++) {
		if (!strcmp(left_out[i].id, id))
			return left_out[i].of;
	}
	return NULL;
}

bool summary_is_unrecorded(const struct shown *row)
{
	const unsigned optional = 1u << COUNT_COST | 1u << COUNT_TRAINING;
	const struct figure *g = figure_find(row->id);
	return g && !row->numerator && (shown_is_blank(row) || !(figure_source(g) & ~optional));
}

/* --- why numbers are not exact --- */

/* The workshop that widens I03 the most comes first. */
static int compare_gaps(const void *left, const void *right)
{
	const struct workshop_gaps *a = left, *b = right;
	const uint64_t x[] = { a->width, a->overdue + a->unspecified + a->withdrawn, a->silent_days,
			       a->is_incomplete };
	const uint64_t y[] = { b->width, b->overdue + b->unspecified + b->withdrawn, b->silent_days,
			       b->is_incomplete };
	for (size_t i = 0; i < sizeof x / sizeof *x; i++) {
		if (x[i] != y[i])
			return x[i] < y[i] ? 1 : -1;
	}
	return (a->row > b->row) - (a->row < b->row);
}

static bool is_selected(const Trac__IndicatorRequest *q, const Trac__Member *m)
{
	char department[4];
	commune_department(m->commune ? m->commune : "", department);
	return (!q->structure || !strcmp(q->structure, m->name))
	       && (!q->territory || area_contains(q->territory, department));
}

/* Returns true if a row is inexact, and may be so because of households. */
static bool lacks_households(const struct indicator_table *t)
{
	for (const struct shown *s = t->shown; s < t->shown + t->count; s++) {
		const struct figure *g = s->status == FIGURE_EXACT ? NULL : figure_find(s->id);
		if (g && (stated_only(g) || s->unattributed || s->withdrawn || s->width))
			return true;
	}
	return t->unattributed > 0; /* An answer from a hub omits the rows that may still grow. */
}

static uint64_t count_explained(const struct workshop_gaps *w)
{
	return w->overdue + w->awaited + w->unspecified + w->withdrawn;
}

static void print_workshop(struct context *c, const struct workshop_gaps *w, const char *reasons)
{
	const Trac__Member *m = w->row->member;
	struct buffer line = { .max = GAP_LINE_MAX };
	char width[NUMBER_TEXT];
	write_format(&line, "- %s", safe(m->title && *m->title ? m->title : m->name));
	if (m->title && *m->title)
		write_format(&line, " (%s)", safe(m->name));
	if (w->width)
		write_format(&line, _(" widens I03 by %s"),
			     number_text(w->width, c->french, width));
	write_format(&line, "%s%s", _(": "), reasons);
	if (w->row->revoked)
		write_format(&line, "%s", _("; it has left the network"));
	wrap_print(c->out, text_end(&line), 0, 2);
	buffer_clear(&line);
}

static void write_reasons(const struct workshop_gaps *w, bool french, struct buffer *out)
{
	gaps_write(w, french, out);
	gaps_append(out, w->awaited,
		    dngettext("trac", "%s recent hand-over waits for a total",
			      "%s recent hand-overs wait for a total", w->awaited),
		    french);
	gaps_append(out, w->width > count_explained(w) ? w->width - count_explained(w) : 0,
		    _("%s more, because a total also covers other months, or another workshop "
		      "has handed the same device over"),
		    french);
}

/* What the named workshops can do. */
struct remedies {
	bool completes, sends, declares;
};

static void print_remedies(struct context *c, struct remedies r)
{
	if (r.completes)
		wrap_format(
			c->out, "%s\n",
			_("A workshop completes its hand-overs from this list: trac stock --step "
			  "incomplete"));
	if (r.sends)
		wrap_format(
			c->out, "%s\n",
			_("A workshop makes its numbers exact once with trac indicators send, or "
			  "every month with its setting monthly_totals."));
	if (r.declares)
		wrap_format(
			c->out, "%s\n",
			_("For a workshop that has left, the authority can record a number from "
			  "paper: trac indicators declare MEMBER YEAR HOUSEHOLDS"));
}

static void print_workshops(struct context *c, const struct indicator_table *t,
			    struct gap_list *list)
{
	const bool has_households = lacks_households(t);
	struct buffer reasons = { .max = GAP_LINE_MAX };
	struct remedies remedies = { 0 };
	unsigned count = 0;
	for (struct workshop_gaps *w = list->at; !has_households && w < list->at + list->count; w++)
		w->width = w->overdue = w->awaited = w->unspecified = w->withdrawn = 0;
	qsort(list->at, list->count, sizeof *list->at, compare_gaps);
	for (const struct workshop_gaps *w = list->at; w < list->at + list->count; w++) {
		if (!w->row->member || !is_selected(&t->message, w->row->member))
			continue;
		buffer_reset(&reasons);
		write_reasons(w, c->french, &reasons);
		if (!reasons.used)
			continue;
		if (count++ == 0)
			wrap_format(c->out, "\n%s\n", _("Data of these workshops is missing:"));
		if (count <= WORKSHOPS_NAMED_MAX)
			print_workshop(c, w, text_end(&reasons));
		remedies.completes |= !w->row->revoked && w->unspecified;
		remedies.sends |= !w->row->revoked && list->has_reports
				  && (w->width || count_explained(w));
		remedies.declares |= w->row->revoked && w->overdue + w->awaited;
	}
	if (count > WORKSHOPS_NAMED_MAX)
		wrap_format(c->out,
			    _("- and %u more: select a region, or run trac workshops all\n"),
			    count - WORKSHOPS_NAMED_MAX);
	buffer_clear(&reasons);
	if (!t->message.has_at) /* Later totals do not change a snapshot. */
		print_remedies(c, remedies);
}

static bool has_unexplained_range(const struct indicator_table *t, const struct gap_list *list)
{
	bool has_range = false;
	for (unsigned i = 0; i < t->count; i++)
		has_range |= t->shown[i].width > 0;
	for (unsigned i = 0; i < list->count; i++)
		has_range &= !list->at[i].width;
	return has_range && list->has_reports;
}

/* Prints the reasons that belong to no workshop's line. */
static void print_other_reasons(struct context *c, const struct indicator_table *t,
				const struct gap_list *list)
{
	const Trac__IndicatorReply *r = t->reply;
	char text[NUMBER_TEXT];
	bool is_explained = !r->any_silent;
	for (unsigned i = 0; i < list->count; i++)
		is_explained |= list->at[i].silent_days || list->at[i].is_incomplete;
	if (!is_explained) /* A workshop has no row if all its events are in doubt. */
		wrap_format(c->out, "\n%s\n",
			    _("Some records are missing or in doubt (see trac evidence)."));
	if (r->large)
		wrap_format(c->out,
			    _("\nDevices that are left out, because they have too many events: "
			      "%s (see trac status)\n"),
			    number_text(r->large, c->french, text));
	if (!lacks_households(t))
		return;
	if (!list->has_reports && r->all_unattributed)
		wrap_format(c->out, "\n%s\n",
			    _("Only hubs know the households of all workshops. For those of this "
			      "workshop, add --member and its name."));
	else if (has_unexplained_range(t, list))
		wrap_format(
			c->out, "\n%s\n",
			_("Totals do not tell which device went to which household. A number that "
			  "depends on the devices' types, origins, wipes or tests is thus a range."));
}

void summary_print_gaps(struct context *c, const struct indicator_table *table)
{
	struct gap_list list;
	char text[NUMBER_TEXT];
	struct fault ignored; /* The numbers are printed already, so a busy hub is no failure. */
	bool is_complete = !table->missing && !table->unattributed && !table->reply->any_silent
			   && !table->reply->large;
	for (unsigned i = 0; i < table->count; i++)
		is_complete &= table->shown[i].status == FIGURE_EXACT;
	if (table->reply->declared)
		wrap_format(
			c->out,
			_("\nLow-income households declared by the authority, for workshops that "
			  "have left: %s\n"),
			number_text(table->reply->declared, c->french, text));
	if (is_complete)
		return;
	if (gaps_query(table->request.home, &table->message, &list, &ignored) == 0) {
		print_workshops(c, table, &list);
		print_other_reasons(c, table, &list);
	} else {
		wrap_format(c->out, "\n%s\n",
			    _("To see which data is missing, run trac workshops."));
	}
	gaps_clear(&list);
}
