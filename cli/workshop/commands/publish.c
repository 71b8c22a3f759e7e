/* trac indicators --publish and --population. */
#include "cli/commands/publish.h"

#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/render/indicator_options.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/publish/publish.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"

static int options_check(const struct arguments *a, struct fault *f)
{
	static const char *const other[] = { "by",          "region",    "department", "origin",
					     "destination", "member",    "agreement",  "budget",
					     "target",      "recompute", "csv" };
	for (size_t i = 0; i < sizeof other / sizeof *other; i++) {
		if (given(a, other[i]))
			return fault_set(
				f, FAULT_USAGE,
				"--publish writes all départements and months, and cannot be "
				"combined with --%s",
				other[i]);
	}
	return 0;
}

static int publish_print(struct context *c, const struct publish_result *r, struct fault *f)
{
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:o, s:s, s:s, s:i, s:b}", "folder",
					    json_path(r->path), "from", r->from, "to", r->to,
					    "threshold", (int)r->threshold, "again",
					    r->is_reproduced),
				  f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("%s: the indicators from %s to %s, for an open-data portal\n"),
		safe(r->path), r->from, r->to);
	if (r->is_reproduced)
		fprintf(c->out, _("the files were recomputed from this node's logs, and are "
				  "identical to the published ones\n"));
	else
		fprintf(c->out, _("the publication is signed; anyone can verify it with: %s\n"),
			shell_command("trac verify %s", r->path).text);
	return 0;
}

int indicators_publish(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct publish_request q = {
		.home = c->home,
		.directory = given(a, "publish"),
		.at = given(a, "at"),
		.from = given(a, "from"),
		.to = given(a, "to"),
		.threshold = given(a, "threshold"),
		.shows_progress = !c->quiet && !c->json,
	};
	struct publish_result result;
	if (options_check(a, f) < 0 || publish_write(&q, &result, f) < 0)
		return -1;
	return publish_print(c, &result, f);
}

/* --- indicator I23 --- */

#define FIGURE "I23"

static const char *fragility_text(const struct territory *t, bool french, char out[NUMBER_TEXT])
{
	return ratio_text(t->fragility, t->fragility ? 100 : 0, 1, french, out);
}

static struct shown shown_of(const struct territory *t)
{
	return (struct shown){ .numerator = t->given, .status = t->status, .width = t->width };
}

static int print_table(struct context *c, const struct territories *t, struct fault *f)
{
	const struct figure *d = figure_find(FIGURE);
	char n[4][NUMBER_TEXT];
	struct text_table table;
	fprintf(c->out, "%s  %s\n\n", d->id, c->french ? d->label_fr : d->label);
	table_start(&table);
	table_column(&table, _("DEPARTMENT"), COLUMN_LEFT);
	table_column(&table, _("IFN"), COLUMN_RIGHT);
	table_column(&table, _("WORKSHOPS"), COLUMN_RIGHT);
	table_column(&table, _("DEVICES"), COLUMN_RIGHT);
	table_column(&table, _("INHABITANTS"), COLUMN_RIGHT);
	table_column(&table, _("PER 10,000"), COLUMN_RIGHT);
	table_column(&table, "", COLUMN_LEFT);
	for (unsigned i = 0; i < t->count; i++) {
		const struct territory *one = &t->at[i];
		table_line(&table);
		table_cell(&table, "%s %s", *one->code ? one->code : "-",
			   department_name(one->code));
		table_cell(&table, "%s", fragility_text(one, c->french, n[0]));
		table_cell(&table, "%u", one->workshops);
		const struct shown given = shown_of(one);
		table_cell(&table, "%s", shown_value(&given, c->french, n[1]));
		table_cell(&table, "%s",
			   one->population ? number_text(one->population, c->french, n[2]) : "-");
		table_cell(&table, "%s", territory_rate(one, c->french, n[3]));
		table_cell(&table, "%s",
			   territory_is_unserved(one) ? _("fragile, no workshop") : "");
	}
	return table_print(&table, c->out, f);
}

static json_t *known(const char *text)
{
	return strcmp(text, "-") != 0 ? json_text(text) : json_null();
}

static int print_json(struct context *c, const struct territories *t, struct fault *f)
{
	char n[3][NUMBER_TEXT];
	json_t *list = json_array();
	for (unsigned i = 0; i < t->count; i++) {
		const struct territory *one = &t->at[i];
		const struct shown given = shown_of(one);
		json_array_append_new(
			list,
			json_pack("{s:o, s:o, s:I, s:o, s:o, s:o, s:i, s:b, s:s, s:o}",
				  "department", json_text(one->code), "name",
				  json_text(department_name(one->code)), "devices",
				  (json_int_t)one->given, "population",
				  one->population ? json_integer((json_int_t)one->population)
						  : json_null(),
				  "per_10000", known(territory_rate(one, false, n[0])), "ifn",
				  known(fragility_text(one, false, n[1])), "workshops",
				  (int)one->workshops, "left_alone", territory_is_unserved(one),
				  "status", figure_status_name(one->status), "at_most",
				  json_text(shown_at_most(&given, n[2]))));
	}
	return json_print(c->out, json_pack("{s:s, s:o}", "id", FIGURE, "departments", list), f);
}

static int print_csv(struct context *c, const struct territories *t)
{
	char n[3][NUMBER_TEXT];
	fputs("department,name,devices,population,per_10000,ifn,workshops,left_alone,status,"
	      "at_most\r\n",
	      c->out);
	for (unsigned i = 0; i < t->count; i++) {
		const struct territory *one = &t->at[i];
		const char *rate = territory_rate(one, false, n[0]);
		const char *ifn = fragility_text(one, false, n[1]);
		const struct shown given = shown_of(one);
		fprintf(c->out, "%s,\"%s\",%llu,", one->code, department_name(one->code),
			(unsigned long long)one->given);
		if (one->population)
			fprintf(c->out, "%llu", (unsigned long long)one->population);
		fprintf(c->out, ",%s,%s,%u,%s,%s,%s\r\n", strcmp(rate, "-") != 0 ? rate : "",
			strcmp(ifn, "-") != 0 ? ifn : "", one->workshops,
			territory_is_unserved(one) ? "true" : "false",
			figure_status_name(one->status), shown_at_most(&given, n[2]));
	}
	return 0;
}

int indicators_fragile(struct context *c, const struct arguments *a, struct fault *f)
{
	struct territories t = { .count = 0 };
	if (given(a, "by") || given(a, "recompute") || given(a, "budget") || given(a, "target")
	    || a->count > 1 || (a->count == 1 && figure_find(a->operand[0]) != figure_find(FIGURE)))
		return fault_set(f, FAULT_USAGE,
				 "--population always computes the indicator I23 "
				 "by département. You cannot combine it with "
				 "another indicator, or with --by, --budget, "
				 "--target or --recompute");
	for (unsigned i = 0; given_at(a, "population", i); i++) {
		if (territories_read(&t, given_at(a, "population", i), f) < 0)
			return -1;
	}
	const struct indicator_request selected = indicator_options(c, a);
	if (territories_count(&t, &selected, f) < 0)
		return -1;
	return c->json           ? print_json(c, &t, f)
	       : given(a, "csv") ? print_csv(c, &t)
				 : print_table(c, &t, f);
}
