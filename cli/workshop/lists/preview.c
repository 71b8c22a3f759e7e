/* Presents the reading of a list: a question for each column, and the tables of all questions. */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/lists/internal.h"

static json_t *column_choices(const struct list_plan *plan, const char *present)
{
	static const char *const common[] = {
		"serial",         "imei",         "asset_tag",    "maker",
		"model",          "device_type",  "donor_type",   "lot",
		"origin_commune", "cpu",          "memory_bytes", "in_service_on",
		"retired_on",     "grade",        "quantity",     "screen_serial",
		"screen_maker",   "screen_model", NULL,
	};
	static const char *const of_events[] = {
		"date",   "donor",   "price_cents", "wiped_on", "wipe_result",
		"status", "left_on", MAP_NOTE,      "-",        NULL,
	};
	static const char *const of_register[] = {
		"arrived_on",
		"donor_name",
		"donor_number",
		"wiped_on",
		"wipe_result",
		"wiped2_on",
		"wipe2_result",
		"technique",
		"system",
		"refurbished_on",
		"status",
		"left_on",
		"sold_on",
		"given_on",
		"lent_on",
		"returned_on",
		"recycled_on",
		"recipient",
		"price",
		"sale_kind",
		"public",
		"recipient_type",
		"department",
		"prescriber",
		"warranty_months",
		"shelf",
		MAP_NOTE,
		"-",
		NULL,
	};
	const char *const *const part[] = { common,
					    plan->reading.is_register ? of_register : of_events };
	const bool french = plan->request->french;
	json_t *all = json_array();
	for (unsigned k = 0; k < 2; k++) {
		for (const char *const *field = part[k]; *field; field++) {
			json_array_append_new(all, json_pack("[s, s]", *field,
							     lists_label(*field, french)));
			present = present && !strcmp(present, *field) ? NULL : present;
		}
	}
	if (present)
		json_array_append_new(all,
				      json_pack("[s, s]", present, lists_label(present, french)));
	return all;
}

/* True for a column about wipes in a list that gives no serial numbers of disks. */
static bool is_wipe_of_unnamed_disk(const struct list *l, const struct column *wipe)
{
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if ((!c->passed || c->passed == PASSED_DISK) && strstr(c->is.field, ".serial"))
			return false;
	}
	return !strcmp(wipe->is.field, "wiped_on") || !strcmp(wipe->is.field, "wipe_result");
}

/* A terminal also shows the name that --map takes. */
static void write_meaning(const struct list_plan *plan, const struct column *c, struct buffer *out)
{
	const char *label = lists_label(c->is.field, plan->request->french);
	char words[FAULT_TEXT_MAX], field[200];
	struct fault why;
	if (c->passed == PASSED_UNKNOWN && !plan->reading.is_register
	    && !list_has(&plan->list, "kind") && title_in_register(c->title, false)) {
		write_format(out, "%s", _("recorded only if this is your own list"));
		return;
	}
	if (c->passed && c->passed != PASSED_PART) {
		column_passed(&plan->list, c, &why);
		write_format(out, "%s",
			     c->passed == PASSED_MAP ? _("not recorded") : lang_fault(&why, words));
		return;
	}
	if (plan->request->wants_result)
		snprintf(field, sizeof field, "%s", label);
	else if (plan->request->french && strcmp(label, c->is.field))
		snprintf(field, sizeof field, "%s (%s)", label, c->is.field);
	else
		snprintf(field, sizeof field, "%s", c->is.field);
	if (c->is.how == HOW_NUMBER && !plan->reading.is_register)
		write_format(
			out,
			_("%s: only SIRET numbers are imported from this column, not donors' names"),
			field);
	else if (is_wipe_of_unnamed_disk(&plan->list, c))
		write_format(out, _("%s, for the disk that the device came with"), field);
	else
		write_format(out, "%s", field);
}

/* Returns the field that a doubtful column may have, or NULL. */
static const char *find_suspected(const struct column_doubt *d)
{
	static struct meaning like;
	/* The proposal for a misspelt title is another title. */
	if (!d->proposal || title_in_register(d->proposal, true) || list_is_part_field(d->proposal)
	    || !title_find(d->proposal, &like))
		return d->proposal;
	return *like.field ? like.field : "-";
}

/* With `asks`, a doubt about the column is a question, which has no default. */
static void add_column(struct list_plan *plan, const struct column *c, bool asks)
{
	const struct column_doubt *d = &plan->reading.doubt[c - plan->list.column];
	const bool is_read = !c->passed || c->passed == PASSED_PART;
	const char *field = is_read ? c->is.field : c->passed == PASSED_NOTE ? MAP_NOTE : "-";
	const char *doubt = asks ? d->ask : NULL;
	struct buffer key = { .max = CSV_ROW_MAX }, ask = key, meaning = key, values = key;
	char date[TIME_TEXT];
	write_format(&key, MAP_COLUMN);
	column_write_name(&plan->list, c, &key);
	const char *name = text_end(&key) + strlen(MAP_COLUMN);
	write_format(&ask, "%s %s", doubt ? _(doubt) : _("What does this column contain?"),
		     quote_text(name).text);
	write_meaning(plan, c, &meaning);
	for (unsigned n = 0; n < c->samples; n++)
		write_format(&values, "%s%s", n ? ", " : "",
			     value_label(c->is.field, c->holds == HOLDS_DATE, c->sample[n].text,
					 plan->request->french, date));
	question_add(
		plan,
		(struct list_question){
			name - strlen(MAP_COLUMN), doubt ? NEED_ANSWER : NEED_NOTHING,
			text_end(&ask),
			_("Choose what the cells of this column state. Your answer also applies to later "
			  "lists with the same titles."),
			*name ? name : _("an untitled column"),
			.choices = column_choices(plan, doubt ? find_suspected(d) : field),
			.answer = doubt ? NULL : field, .meaning = text_end(&meaning),
			.count = c->filled, .examples = text_end(&values) });
	buffer_clear(&key);
	buffer_clear(&ask);
	buffer_clear(&meaning);
	buffer_clear(&values);
}

static bool is_open(const json_t *question)
{
	return !strcmp(text_in(question, "state"), "open");
}

void preview_add_columns(struct list_plan *plan)
{
	json_t *others = plan->questions;
	const json_t *last = json_array_get(others, json_array_size(others) - 1);
	/* The doubts about a register wait until a person has confirmed that it is one. */
	const bool waits = plan->reading.is_register && is_open(last)
			   && !strcmp(text_in(last, "key"), "kind");
	plan->questions = json_array();
	for (unsigned k = 0; !plan->list.needs_sheet && k < plan->list.columns; k++) {
		if (plan->list.column[k].filled || !plan->list.column[k].passed)
			add_column(plan, &plan->list.column[k], !waits);
	}
	json_array_extend(plan->questions, others);
	json_decref(others);
}

bool lists_is_of_column(const json_t *question)
{
	return !strncmp(text_in(question, "key"), MAP_COLUMN, strlen(MAP_COLUMN));
}

static int show_table(const json_t *questions, bool of_columns, bool with_numbers, struct fault *f)
{
	struct text_table t;
	const json_t *q;
	table_start(&t);
	if (with_numbers)
		table_column(&t, _("No."), COLUMN_RIGHT);
	table_column(&t, of_columns ? _("Column") : _("Value or question"), COLUMN_WRAP);
	table_column(&t, of_columns ? _("Recorded as") : _("Meaning"), COLUMN_WRAP);
	table_column(&t, of_columns ? _("First values") : _("Rows"),
		     of_columns ? COLUMN_WRAP : COLUMN_RIGHT);
	for (size_t k = 0; (q = json_array_get(questions, k)); k++) {
		const char *meaning = text_in(q, "meaning");
		if (lists_is_of_column(q) != of_columns || (!with_numbers && !*meaning))
			continue;
		table_line(&t);
		if (with_numbers)
			table_cell(&t, "%zu", k + 1);
		table_cell(&t, "%s", safe(text_in(q, "subject")));
		table_cell(&t, "%s", *meaning ? safe(meaning) : "-");
		if (of_columns)
			table_cell(&t, "%s", safe(text_in(q, "examples")));
		else
			table_cell(&t, "%.0u", (unsigned)number_in(q, "count"));
	}
	observer_explain("%s", !of_columns && t.text.used ? "\n" : "");
	return observer_show_table(&t, f);
}

int lists_show_reading(struct list_plan *plan, bool with_numbers, struct fault *f)
{
	plan->has_shown_columns = true;
	if (show_table(plan->questions, true, with_numbers, f) < 0)
		return -1;
	return with_numbers || plan->history ? show_table(plan->questions, false, with_numbers, f)
					     : 0;
}

int lists_show_columns(const struct list_plan *plan, struct fault *f)
{
	return show_table(plan->questions, true, true, f);
}

static bool has_column(const struct list *l, const char *name)
{
	char title[TEXT_MAX + 1];
	const char *number = strstr(name, " #");
	snprintf(title, sizeof title, "%.*s", number ? (int)(number - name) : TEXT_MAX, name);
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (title_equal(c->title, name) || title_equal(c->title, title))
			return true;
	}
	return false;
}

static void write_line(const struct field *line, const char *mark, struct buffer *out)
{
	if (out->used < FAULT_TEXT_MAX / 3)
		write_format(out, "%s%s%s%s", out->used ? "; " : "", quote_text(line->name).text,
			     mark, quote_text(line->value).text);
}

void preview_warn_of_unused_lines(struct list_plan *plan)
{
	const struct fields *columns = &plan->file.column, *values = &plan->file.values;
	struct buffer lines = { .max = FAULT_TEXT_MAX };
	unsigned count = 0;
	for (const struct field *line = columns->at; line < columns->at + columns->count; line++) {
		if (has_column(&plan->list, line->name))
			continue;
		write_line(line, " -> ", &lines);
		count++;
	}
	for (const struct field *line = values->at; line < values->at + values->count; line++) {
		/* A line for all rows is meant for whichever need it. */
		if (json_object_get(plan->used_lines, line->name) || strstr(line->name, ":*"))
			continue;
		write_line(line, "=", &lines);
		count++;
	}
	if (count)
		fault_set(
			plan_warning(plan), FAULT_INPUT,
			"lines of the mapping that apply to nothing in this list: %u. Check their "
			"spelling, or remove them: %s",
			count, text_end(&lines));
	buffer_clear(&lines);
}

/* Only the first questions with the same choices list them. */
int preview_open_questions(struct list_plan *plan, struct fault *f)
{
	const json_t *q, *listed = NULL;
	if (!plan->has_shown_columns && lists_show_reading(plan, false, f) < 0)
		return -1;
	report_doubts(plan);
	observer_explain("\n%s\n",
			 _("# To answer, write these lines in a file, and give it to --map."));
	for (size_t k = 0; (q = json_array_get(plan->questions, k)); k++) {
		const json_t *choices = json_object_get(q, "choices"), *one;
		struct buffer words = { .max = 4000 };
		if (!is_open(q))
			continue;
		for (size_t n = 0;
		     !json_equal(choices, listed) && (one = json_array_get(choices, n)); n++)
			write_format(&words, " %s",
				     safe(json_string_value(json_array_get(one, 0))));
		observer_explain("# %s\n", safe(text_in(q, "ask")));
		if (words.used)
			observer_explain("#%s\n", text_end(&words));
		if (lists_is_of_column(q))
			observer_explain("%s -> %s\n", safe(text_in(q, "key") + strlen(MAP_COLUMN)),
					 _("FIELD"));
		else
			observer_explain("%s=%s\n", safe(text_in(q, "key")), _("ANSWER"));
		buffer_clear(&words);
		listed = choices;
	}
	return 0;
}

int lists_explain(struct list_plan *plan, struct fault *f)
{
	const bool needs_table = plan->history
				 || (plan->request->is_dry_run && !plan->request->name_in_folder);
	if (plan->reading.is_recorded && !plan->request->is_attended)
		report_doubts(plan);
	if (plan->open || plan->reading.is_recorded)
		return 0;
	for (unsigned k = 0; !plan->history && k < plan->reject.spoilt && k < ROWS_SHOWN_MAX; k++)
		reject_show(plan, k + 1, plan->reject.unreadable[k].line,
			    &plan->reject.unreadable[k].why);
	if (needs_table && !plan->has_shown_columns && lists_show_reading(plan, false, f) < 0)
		return -1;
	report_reading(plan);
	return plan->history ? report_outcome(plan, f) : 0;
}
