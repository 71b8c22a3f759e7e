/* Prints the summary of the indicators. */
#include "cli/commands/summary.h"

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

bool summary_is_wanted(const struct context *c, const struct arguments *a)
{
	static const char *const details[] = { "all", "by", "budget", "target", "csv" };
	for (size_t i = 0; i < sizeof details / sizeof *details; i++) {
		if (given(a, details[i]))
			return false;
	}
	return !a->count && !c->json && screen_columns(c->out) > 0;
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

int summary_print(struct context *c, const Trac__IndicatorRequest *request,
		  const struct shown *rows, unsigned count, struct fault *f)
{
	char value[NUMBER_TEXT];
	struct text_table t;
	print_selection(c, request);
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
