/* The report's chart of hand-overs by month. As on the dashboard, x is in percent and y in pixels,
 * so that the chart stretches and its text does not. */
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/report/report.h"

#define HEIGHT 240
#define BASE 204 /* the y of zero */
#define RISE 180 /* the height of the highest bar */

static unsigned y_of(uint64_t value, uint64_t top)
{
	return BASE - (unsigned)((value * RISE + top / 2) / top);
}

static void draw_bar(struct visit *v, const char *class, double x, double width, unsigned from_y,
		     unsigned to_y)
{
	if (to_y > from_y)
		html(v, "<rect class=\"%s\" x=\"%.2f%%\" width=\"%.2f%%\" y=\"%u\" height=\"%u\"/>",
		     class, x - width / 2, width, from_y, to_y - from_y);
}

static void draw_month(struct visit *v, const struct report_cell *cell, double x, double step,
		       uint64_t top)
{
	const struct report_cell *given = &cell[REPORT_GIVEN], *past = &cell[REPORT_GIVEN_EARLIER];
	const struct report_cell *low = &cell[REPORT_LOW_INCOME];
	if (!*given->text) {
		draw_bar(v, "unknown", x, step * .9, BASE - RISE, BASE);
		return;
	}
	unsigned y = y_of(given->number, top);
	const unsigned split = y_of(low->number < given->number ? low->number : given->number, top);
	const unsigned mark = y_of(past->number, top);
	draw_bar(v, "q2", x, step * .65, y, split);
	draw_bar(v, "q4", x, step * .65, split, BASE);
	if (past->number)
		draw_bar(v, "past", x, step * .78, mark - 1, mark + 1);
	if (mark < y && y - mark < 24) /* the number would cover the mark */
		y = mark;
	html(v, "<text class=\"value halo%s\" x=\"%.1f%%\" y=\"%u\">%s%s</text>\n",
	     top >= 1000 ? " wide" : "", x, y - 8, given->status == FIGURE_AT_LEAST ? "≥" : "",
	     given->text);
}

void report_chart(struct visit *v, const struct report_table *months, unsigned first_month)
{
	const double step = 100.0 / (months->rows < 6 ? 6 : months->rows);
	bool has_past = false, has_unknown = false, is_split = true;
	uint64_t top = 1;
	for (unsigned i = 0; i < months->rows; i++) {
		const struct report_cell *cell = months->row[i].cell;
		for (unsigned k = 0; k < months->columns; k++)
			top = cell[k].number > top ? cell[k].number : top;
		has_past |= cell[REPORT_GIVEN_EARLIER].number > 0;
		has_unknown |= !*cell[REPORT_GIVEN].text;
		is_split &= !cell[REPORT_GIVEN].number
			    || cell[REPORT_LOW_INCOME].status == FIGURE_EXACT;
	}
	html_hatch(&v->page);
	html(v, "<ul class=\"legend\" aria-hidden=\"true\">\n");
	html_legend_item(&v->page, "q4", _("To low-income households"));
	html_legend_item(&v->page, "q2", is_split ? _("To others") : _("To others, or not known"));
	if (has_past)
		html_legend_item(&v->page, "past", _("A year earlier"));
	if (has_unknown)
		html_legend_item(&v->page, "unknown", _("Not known"));
	html(v, "</ul>\n<svg class=\"chart\" height=\"%d\" role=\"img\" aria-label=\"%s\">\n",
	     HEIGHT, _("Devices handed over by month. The following table has the same numbers."));
	html(v, "<line x1=\"0\" x2=\"100%%\" y1=\"%d\" y2=\"%d\"/>\n", BASE, BASE);
	for (unsigned i = 0; i < months->rows; i++) {
		const double x = (i + .5) * step;
		draw_month(v, months->row[i].cell, x, step, top);
		html(v, "<text class=\"month\" x=\"%.1f%%\" y=\"%d\">%s</text>\n", x, BASE + 24,
		     html_month_short(&v->page, first_month + i));
	}
	html(v, "</svg>\n");
}
