/*
 * The dashboard's chart of devices given by month, and the table with the same numbers. The SVG has
 * no viewBox: x is in percent and y in pixels, so the chart stretches and its text does not.
 */
#include <stdio.h>
#include <stdlib.h>

#include "daemon/pages/dashboard.h"

#define HEIGHT 240
#define BASE 204 /* y of zero */
#define RISE 180 /* pixels of the highest bar */

struct chart {
	const struct page *page;
	unsigned first, months;
	bool has_past;     /* the same months of the year before are shown */
	bool is_dense;     /* a phone has no room for a number on each bar */
	uint64_t top;      /* the largest number */
	double left, step; /* percent of the width: before the first month, and of each month */
	struct counts counts;
};

/* NULL: the month has not begun, or is earlier than all counts. */
static const struct sums *sums_at(const struct chart *c, unsigned month)
{
	const unsigned i = month - c->counts.first;
	return i < c->counts.months ? &c->counts.month[i] : NULL;
}

/* The devices given in a month; NULL: their number is not known. */
static const struct told *given_in(const struct chart *c, unsigned month)
{
	const struct sums *s = sums_at(c, month);
	return s && told_has_number(&s->of[FACTS_OUT]) ? &s->of[FACTS_OUT] : NULL;
}

/* The present month is not over, however exact its number is today. */
static bool is_complete(const struct chart *c, unsigned month)
{
	return given_in(c, month) && told_is_exact(given_in(c, month)) && month != c->counts.now;
}

/* Shows the calendar year of the period, or else its months from the first one with a device. */
static void choose_months(struct chart *c, const struct dashboard *d)
{
	const struct counts *n = &d->counts;
	const unsigned last = n->first + n->months - 1;
	struct choice wide = d->choice;
	c->first = n->first;
	while (c->first < last && !sums_have_devices(&n->month[c->first - n->first]))
		c->first++;
	if (c->first / 12 == last / 12) {
		c->first = last / 12 * 12;
		c->months = 12;
	} else {
		c->months = last - c->first < 12 ? 12 : last - c->first + 1;
	}
	wide.from = c->months == 12 && c->first >= FIRST_MONTH + 12 ? c->first - 12 : c->first;
	wide.to = c->first + c->months - 1;
	counts_make(d->facts, &wide, &c->counts);
}

static void choose_scale(struct chart *c)
{
	unsigned bounds = 0;
	c->top = 1;
	for (unsigned month = c->counts.first; month < c->first + c->months; month++) {
		const struct told *t = given_in(c, month);
		if (!t)
			continue;
		c->top = t->is > c->top ? t->is : c->top;
		c->has_past |= month < c->first && t->is;
		bounds += month >= c->first && !told_is_exact(t);
	}
	c->is_dense = c->top >= 1000 || c->months > 12 || bounds > 1;
	c->left = c->top >= 1000 ? 6 : 4;
	c->step = (100 - c->left) / c->months;
}

static double x_of(const struct chart *c, unsigned month, double part)
{
	return c->left + (month - c->first + part) * c->step;
}

static unsigned y_of(const struct chart *c, uint64_t value)
{
	return BASE - (unsigned)((value * RISE + c->top / 2) / c->top);
}

/* The distance between grid lines: 1, 2, 5, 10, 20 and so on, for five lines at most. */
static uint64_t grid_step(uint64_t top)
{
	uint64_t unit = 1;
	while (top >= 25 * unit)
		unit *= 10;
	return top < 5 * unit ? unit : top < 10 * unit ? 2 * unit : 5 * unit;
}

/* Hatches each run of months that is not complete. */
static void draw_gaps(const struct chart *c)
{
	const struct page *p = c->page;
	const unsigned end = c->first + c->months;
	for (unsigned from = c->first, to; from < end; from = to + 1) {
		unsigned empty = from; /* the months from this one on have no bar */
		for (to = from; to < end && !is_complete(c, to); to++)
			empty = given_in(c, to) ? to + 1 : empty;
		if (to == from)
			continue;
		html_write(p,
			   "<rect class=\"unknown\" x=\"%.2f%%\" width=\"%.2f%%\" "
			   "y=\"2\" height=\"%d\"/>\n",
			   x_of(c, from, .05), (to - from - .1) * c->step, BASE - 2);
		if ((to - empty) * c->step < 15)
			continue;
		const double x = x_of(c, empty, (to - empty) / 2.);
		html_write(p,
			   "<text class=\"value halo%s\"><tspan x=\"%.1f%%\" y=\"104\">%s</tspan> "
			   "<tspan x=\"%.1f%%\" y=\"123\">%s</tspan></text>\n",
			   (to - empty) * c->step < 23 ? " wide" : "", x,
			   say(p, "Pas encore", "Not yet"), x, say(p, "connu", "known"));
	}
}

static void draw_bar(const struct chart *c, unsigned month, uint64_t value)
{
	if (value)
		html_write(
			c->page,
			"<rect class=\"q4\" x=\"%.2f%%\" width=\"%.2f%%\" y=\"%u\" height=\"%u\"/>",
			x_of(c, month, .175), c->step * .65, y_of(c, value), BASE - y_of(c, value));
}

static void draw_month(const struct chart *c, unsigned month)
{
	const struct page *p = c->page;
	const struct told *given = given_in(c, month);
	const struct told *past = c->has_past ? given_in(c, month - 12) : NULL;
	char text[NUMBER_ROOM];
	if (!given)
		return;
	draw_bar(c, month, given->is);
	if (past && past->is)
		html_write(p,
			   "<rect class=\"past\" x=\"%.2f%%\" width=\"%.2f%%\" "
			   "y=\"%u\" height=\"2\"/>",
			   x_of(c, month, .11), c->step * .78, y_of(c, past->is) - 1);
	/* the number stays below the mark of last year if it fits, and else moves above it */
	unsigned y = y_of(c, given->is);
	const unsigned gap = past && y_of(c, past->is) < y ? y - y_of(c, past->is) : 0;
	if (gap > 0 && gap < 24)
		y = gap < 18 ? y - gap : y + 5;
	if (c->months <= 16)
		html_write(p, "<text class=\"value halo%s\" x=\"%.1f%%\" y=\"%u\">%s</text>",
			   c->is_dense ? " wide" : "", x_of(c, month, .5), y - 8,
			   told_short(p, given, text));
	html_write(p, "\n");
}

static void draw_labels(const struct chart *c)
{
	const struct page *p = c->page;
	char number[NUMBER_ROOM];
	for (uint64_t value = 0; value <= c->top; value += grid_step(c->top))
		html_write(p, "<text class=\"axis halo%s\" y=\"%u\">%s</text>\n",
			   c->is_dense ? "" : " wide", y_of(c, value) + 5,
			   html_number(p, value, number));
	for (unsigned month = c->first; month < c->first + c->months; month++) {
		if (c->months <= 16)
			html_write(p, "<text class=\"month\" x=\"%.1f%%\" y=\"%d\">%s</text>\n",
				   x_of(c, month, .5), BASE + 24, html_month_short(p, month));
		else if (month % 12 == 0 || (month == c->first && month % 12 < 6))
			html_write(p, "<text x=\"%.1f%%\" y=\"%d\">%u</text>\n", x_of(c, month, .5),
				   BASE + 24, month / 12);
	}
}

static void draw_chart(const struct chart *c)
{
	const struct page *p = c->page;
	html_write(
		p, "<svg class=\"chart%s\" height=\"%d\" role=\"img\" aria-label=\"%s\">\n",
		c->is_dense ? " dense" : "", HEIGHT,
		say(p,
		    "Appareils remis par mois. Les mêmes chiffres sont dans le tableau qui suit.",
		    "Devices given by month. The following table has the same numbers."));
	for (uint64_t value = 0; value <= c->top; value += grid_step(c->top))
		html_write(p, "<line x1=\"%.0f%%\" x2=\"100%%\" y1=\"%u\" y2=\"%u\"/>", c->left,
			   y_of(c, value), y_of(c, value));
	draw_gaps(c);
	for (unsigned i = 0; i < c->months; i++)
		draw_month(c, c->first + i);
	draw_labels(c);
	html_write(p, "</svg>\n");
}

static void write_legend(const struct chart *c)
{
	const struct page *p = c->page;
	bool has_bound = false;
	for (unsigned month = c->first; month < c->first + c->months; month++)
		has_bound |= given_in(c, month) && !is_complete(c, month);
	html_write(p, "<ul class=\"legend\" aria-hidden=\"true\">\n");
	html_legend_item(p, "q4", say(p, "Tous publics", "All recipients"));
	if (c->has_past)
		html_legend_item(p, "past", say(p, "Un an plus tôt", "A year earlier"));
	if (has_bound)
		html_legend_item(p, "unknown", say(p, "Incomplet", "Incomplete"));
	html_write(p, "</ul>\n");
}

static void write_months(const struct chart *c)
{
	const struct page *p = c->page;
	char name[NUMBER_ROOM];
	write_table_begin(p, say(p, "Appareils par mois", "Devices by month"));
	html_write(p, "<th scope=\"col\">%s</th>", say(p, "Mois", "Month"));
	write_table_column(p, say(p, "Remis", "Given"));
	write_table_column(p, say(p, "Reconditionnés", "Refurbished"));
	write_table_column(p, say(p, "Collectés", "Collected"));
	if (c->has_past)
		write_table_column(p, say(p, "Remis un an plus tôt", "Given a year earlier"));
	write_table_body(p);
	for (unsigned month = c->first; sums_at(c, month); month++) {
		html_write(p, "<tr><th scope=\"row\">%s%s</th>", html_month(p, month, name),
			   month == c->counts.now ? say(p, " (en cours)", " (so far)") : "");
		write_table_cell(p, &sums_at(c, month)->of[FACTS_OUT]);
		write_table_cell(p, &sums_at(c, month)->of[FACTS_MADE]);
		write_table_cell(p, &sums_at(c, month)->of[FACTS_COLLECTED]);
		if (c->has_past)
			write_table_cell(p, &sums_at(c, month - 12)->of[FACTS_OUT]);
		html_write(p, "</tr>\n");
	}
	html_write(p, "</tbody></table></div>\n");
}

void dashboard_chart(const struct dashboard *d)
{
	const struct page *p = d->page;
	struct chart *c = calloc(1, sizeof *c);
	char period[PERIOD_ROOM];
	c->page = p;
	choose_months(c, d);
	choose_scale(c);
	const unsigned end = c->first + c->months - 1;
	html_write(p, "<section class=\"card\">\n<header><h2>%s, %s</h2>\n",
		   say(p, "Appareils remis par mois", "Devices given by month"),
		   period_phrase(p, c->first,
				 end < c->counts.now || c->first > c->counts.now ? end
										 : c->counts.now,
				 period));
	write_legend(c);
	html_write(p, "</header>\n");
	draw_chart(c);
	html_write(p, "<details><summary>%s</summary>\n",
		   say(p, "Voir les chiffres mois par mois", "See the figures month by month"));
	write_months(c);
	html_write(p, "</details>\n</section>\n");
	free(c);
}
