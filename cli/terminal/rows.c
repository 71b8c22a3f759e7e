/* Lists for people and for programs. */
#include "cli/terminal/rows.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/csv.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/output/zone.h"
#include "cli/terminal/wrap.h"

void rows_start(struct rows *r, const struct context *c, const struct arguments *a)
{
	*r = (struct rows){ .french = c->french, .detail = a && given(a, "detail") };
	r->as = c->json ? ROWS_JSON : a && given(a, "csv") ? ROWS_CSV : ROWS_TEXT;
	r->list = r->as == ROWS_TEXT ? NULL : json_array();
	table_start(&r->table);
}

void row_next(struct rows *r)
{
	r->count++;
	if (r->list)
		json_array_append_new(r->list, json_object());
	else
		table_line(&r->table);
}

/* Whether the value is for programs; people read it otherwise. */
static bool is_data(const struct rows *r)
{
	return r->list != NULL;
}

void row_json(struct rows *r, const char *key, json_t *value)
{
	if (r->list && key)
		json_object_set_new(json_array_get(r->list, r->count - 1), key, value);
	else
		json_decref(value);
}

static void cell(struct rows *r, const char *title, int flags, const char *text)
{
	if (!title)
		return;
	if (r->count == 1)
		table_column(&r->table, title, flags);
	table_cell(&r->table, "%s", text);
}

void row_name(struct rows *r, const char *key, const char *title, const char *text)
{
	if (is_data(r))
		row_json(r, key, json_text(text));
	else
		cell(r, title, COLUMN_LEFT, safe(text));
}

void row_text(struct rows *r, const char *key, const char *title, const char *text)
{
	if (is_data(r))
		row_json(r, key, json_text(text));
	else
		cell(r, title, COLUMN_WRAP, safe_sentence(text));
}

void row_word(struct rows *r, const char *key, const char *title, const char *word,
	      const char *label)
{
	if (is_data(r))
		row_json(r, key, json_text(word));
	else
		cell(r, title, COLUMN_LEFT, label ? label : "?");
}

void row_count(struct rows *r, const char *key, const char *title, uint64_t n)
{
	char number[NUMBER_TEXT];
	if (is_data(r))
		row_json(r, key, json_integer((json_int_t)n));
	else
		cell(r, title, COLUMN_RIGHT, number_text(n, r->french, number));
}

void row_time(struct rows *r, const char *key, const char *title, int64_t ms, int zone)
{
	char time[TIME_TEXT];
	const bool here = zone == ZONE_HERE;
	if (is_data(r))
		row_json(r, key, ms ? json_time(ms, here ? 0 : zone) : json_null());
	else
		cell(r, title, COLUMN_LEFT, !ms ? "-" : title ? zone_time(ms, r->french, time) : "");
}

void row_day(struct rows *r, const char *key, const char *title, int64_t ms, int zone)
{
	char day[TIME_TEXT];
	const int there = zone == ZONE_HERE ? clock_zone(ms) : zone;
	if (r->as == ROWS_JSON)
		row_time(r, key, title, ms, zone);
	else if (r->as == ROWS_CSV)
		row_json(r, key, json_text(ms ? date_text(ms, there, false, day) : ""));
	else
		cell(r, title, COLUMN_LEFT, ms ? date_text(ms, there, r->french, day) : "-");
}

/* --- the end --- */

json_t *rows_json(struct rows *r)
{
	json_t *list = r->list;
	r->list = NULL;
	return list;
}

static void print_value(const json_t *value, FILE *out)
{
	char *own = json_is_string(value) || json_is_null(value) ? NULL :
		    json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);
	const char *text = own ? own : json_string_value(value);
	/* a word, a number or a day needs no quotes */
	if (text && !strchr("=+-@", *text) && !strpbrk(text, " ,;\"\t\r\n"))
		fputs(text, out);
	else if (text)
		csv_cell(out, text);
	free(own);
}

/* The keys, then the values; all rows have the same. */
static void print_csv(const struct rows *r, FILE *out)
{
	const json_t *list = r->list;
	const char *key, *comma = "";
	json_t *row, *value;
	size_t i;
	json_object_foreach(json_array_get(list, 0), key, value) {
		fprintf(out, "%s%s", comma, key);
		comma = ",";
	}
	json_array_foreach(r->is_blank ? NULL : list, i, row) {
		comma = "\r\n";
		json_object_foreach(row, key, value) {
			fputs(comma, out);
			print_value(value, out);
			comma = ",";
		}
	}
	fprintf(out, "%s\r\n", r->count || !r->keys ? "" : r->keys);
}

int rows_print(struct rows *r, FILE *out, struct fault *f)
{
	if (r->list)
		print_csv(r, out);
	json_decref(r->list);
	r->list = NULL;
	return table_print(&r->table, out, f);
}
