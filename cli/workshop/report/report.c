/* Reads the scope of a report, and converts a report to JSON. */
#include "cli/workshop/report/report.h"

#include <ctype.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "daemon/pages/html.h"
#include "proto/event/event.h"
#include "proto/wire/refusals.h"

/* The year before the period must be one that indicators can be asked for. */
#define FIRST_MONTH MONTH_NUMBER(2001, 1)

/* --- the scope --- */

unsigned report_this_month(void)
{
	const int64_t now_ms = clock_now_ms();
	return month_at(now_ms, clock_zone(now_ms));
}

unsigned report_default_year(void)
{
	return (report_this_month() - 1) / 12;
}

const char *report_period(unsigned from, unsigned to, bool french, char out[REPORT_LABEL_SIZE])
{
	const struct page names = { .french = french };
	char first[NUMBER_ROOM], last[NUMBER_ROOM];
	html_month(&names, to, last);
	if (from == to)
		snprintf(out, REPORT_LABEL_SIZE, "%s", last);
	else if (from % 12 == 0 && to == from + 11)
		snprintf(out, REPORT_LABEL_SIZE, _("Year %u"), from / 12);
	else
		snprintf(out, REPORT_LABEL_SIZE, "%s %s %s",
			 from / 12 == to / 12 ? html_month_name(&names, from)
					      : html_month(&names, from, first),
			 say(&names, "à", "to"), last);
	out[0] = (char)toupper((unsigned char)out[0]);
	return out;
}

/* Leaves *month unchanged without a text. */
static int read_month(const char *option, const char *text, unsigned *month, struct fault *f)
{
	char name[MONTH_SIZE];
	if (!text || !*text)
		return 0;
	if (asked_month(option, text, name, f) < 0)
		return -1;
	*month = month_read(name);
	return 0;
}

int report_scope_read(struct report_scope *s, const struct report_choice *typed, struct fault *f)
{
	*s = (struct report_scope){ .has_agreement = typed->agreement != NULL };
	if (read_month("from", typed->from, &s->from, f) < 0
	    || read_month("to", typed->to, &s->to, f) < 0)
		return -1;
	if (!s->to)
		s->to = report_this_month() - (s->from != report_this_month());
	if (!s->from)
		s->from = s->to / 12 * 12;
	if (s->from > s->to || s->to - s->from >= REPORT_MONTHS_MAX || s->from < FIRST_MONTH)
		return fault_set(f, FAULT_USAGE,
				 "a report covers 1 to %d months, from 2001 on. Check the first "
				 "and the last month of the period",
				 REPORT_MONTHS_MAX);
	if (typed->member && strlen(typed->member) > MEMBER_NAME_MAX)
		return fault_set(f, FAULT_INPUT, refusal_unknown_member, typed->member);
	snprintf(s->member, sizeof s->member, "%s", typed->member ? typed->member : "");
	if (area_read(typed->region, typed->department, s->area, f) < 0)
		return -1;
	return typed->agreement ? asked_agreement(typed->agreement, s->agreement, f) : 0;
}

/* --- output --- */

static json_t *table_json(const struct report_table *t)
{
	json_t *rows = json_array();
	for (const struct report_row *row = t->row; row < t->row + t->rows; row++) {
		json_t *j = json_pack("{s:s, s:s}", "id", row->id, "unit", unit_name(row->unit));
		if (t->has_names)
			json_object_set_new(j, "name", json_text(row->label));
		for (unsigned i = 0; i < t->columns + t->hidden_columns; i++)
			json_object_set_new(j, t->column[i].id,
					    json_pack("{s:o, s:s, s:o}", "value",
						      json_text(row->cell[i].plain), "status",
						      figure_status_name(row->cell[i].status),
						      "at_most", json_text(row->cell[i].at_most)));
		json_array_append_new(rows, j);
	}
	return rows;
}

json_t *report_json(const struct report *r)
{
	const struct report_scope *s = &r->scope;
	char from[MONTH_SIZE], to[MONTH_SIZE], codes[AREA_SIZE];
	month_name(s->from, from);
	month_name(s->to, to);
	json_t *j = json_pack("{s:s, s:s, s:s?, s:o, s:o}", "from", from, "to", to, "agreement",
			      s->has_agreement ? s->agreement : NULL, "department",
			      json_text(area_codes(s->area, false, codes)), "member",
			      json_text(s->member));
	json_object_set_new(j, "region", json_text(area_codes(s->area, true, codes)));
	json_object_set_new(j, "confidential", json_boolean(r->confidential != NULL));
	for (unsigned i = 0; i < REPORT_TABLES; i++)
		json_object_set_new(j, r->table[i].id, table_json(&r->table[i]));
	return j;
}
