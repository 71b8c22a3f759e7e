/* Writes the questions of the module `lists` as forms, and takes their answers. */
#include <string.h>

#include "cli/workshop/app/import.h"
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/web/ui.h"
#include "proto/base/hashtable.h"

/* --- questions --- */

bool question_has_state(const json_t *question, const char *state)
{
	return !strcmp(text_in(question, "state"), state);
}

const json_t *question_find(const json_t *list, const char *member, const char *value)
{
	const json_t *q;
	for (size_t k = 0; (q = json_array_get(json_object_get(list, "questions"), k)); k++) {
		if (!strcmp(text_in(q, member), value))
			return q;
	}
	return NULL;
}

/* The names of a form are not decoded, so a key with a title or a cell is hashed. */
static const char *control_name(const json_t *question)
{
	const char *key = text_in(question, "key");
	return strchr(key, ':') ? ui_text("q%016llx", (unsigned long long)hash_text(key)) : key;
}

/* The present meaning is the first choice, because it may say more than the label of a choice. */
static void write_choices(struct visit *v, const json_t *q)
{
	const char *answer = text_in(q, "answer");
	const json_t *choice;
	html(v, "<option value=\"%s\">%s</option>\n", foreign(answer),
	     foreign(*answer ? text_in(q, "meaning") : ""));
	for (size_t k = 0; (choice = json_array_get(json_object_get(q, "choices"), k)); k++) {
		const char *word = json_string_value(json_array_get(choice, 0));
		if (strcmp(word, answer) != 0)
			html(v, "<option value=\"%s\"%s>%s</option>\n", foreign(word),
			     !*answer && !strcmp(word, text_in(q, "proposal")) ? " selected" : "",
			     foreign(json_string_value(json_array_get(choice, 1))));
	}
	html(v, "</select>");
}

/* `refused` is the last answer that was not accepted, or NULL. */
static void write_control(struct visit *v, const json_t *q, const json_t *refused,
			  const char *attributes)
{
	const char *key = text_in(q, "key"), *type = text_in(q, "type");
	const bool is_wrong = !strcmp(key, text_in(refused, "key"));
	if (json_object_get(q, "choices") && !strcmp(type, "choice")) {
		html(v, "<select name=\"%s\"%s>\n", control_name(q), attributes);
		write_choices(v, q);
		return;
	}
	html(v, "<input name=\"%s\" value=\"%s\" maxlength=\"%d\" autocomplete=\"off\"%s%s%s>",
	     control_name(q), foreign(is_wrong ? text_in(refused, "typed") : text_in(q, "meaning")),
	     TEXT_MAX,
	     !strcmp(type, "date")        ? " type=\"date\""
	     : !strcmp(type, "donor")     ? " list=\"" DONORS_LIST "\""
	     : !strcmp(type, "agreement") ? " list=\"" AGREEMENTS_LIST "\""
					  : "",
	     is_wrong ? " aria-invalid=\"true\"" : "", attributes);
}

void list_write_questions(struct visit *v, const json_t *list, bool with_optional)
{
	const json_t *q, *refused = json_object_get(list, "refused_answer");
	const char *help = "";
	unsigned count = 0;
	for (size_t k = 0; (q = json_array_get(json_object_get(list, "questions"), k)); k++) {
		const char *examples = text_in(q, "examples");
		if (question_has_state(q, "settled")
		    || (question_has_state(q, "optional") && !with_optional))
			continue;
		html(v, "<label><span>%s", foreign(text_in(q, "ask")));
		if (*examples || number_in(q, "count"))
			html(v, " (%s)",
			     *examples ? foreign(examples)
				       : ui_text("%u", (unsigned)number_in(q, "count")));
		html(v, "</span> ");
		/* Similar questions share one explanation. */
		if (*text_in(q, "help") && strcmp(help, text_in(q, "help")) != 0)
			html(v, "<small>%s</small>", foreign(text_in(q, "help")));
		help = text_in(q, "help");
		write_control(v, q, refused,
			      count++                         ? ""
			      : question_has_state(q, "open") ? " required autofocus"
							      : " autofocus");
		html(v, "</label>\n");
	}
}

static void write_rows(struct visit *v, const json_t *list, bool of_columns, bool with_optional)
{
	const char *const titles[][4] = { { N_("Value or question"), N_("Meaning"), N_("Rows") },
					  { N_("Column"), N_("Recorded as"), N_("First values") } };
	const json_t *q;
	unsigned count = 0;
	for (size_t k = 0; (q = json_array_get(json_object_get(list, "questions"), k)); k++) {
		if (lists_is_of_column(q) != of_columns
		    || !(question_has_state(q, "settled")
			 || (with_optional && question_has_state(q, "optional"))))
			continue;
		if (!count++)
			ui_table_begin(v, _(*titles[of_columns]), titles[of_columns]);
		html(v, "<tr><td>%s</td><td>", foreign(text_in(q, "subject")));
		write_control(v, q, json_object_get(list, "refused_answer"),
			      ui_text(" aria-label=\"%s\"", foreign(text_in(q, "subject"))));
		html(v, "</td><td>%s</td></tr>\n",
		     of_columns ? foreign(text_in(q, "examples"))
				: ui_text("%.0u", (unsigned)number_in(q, "count")));
	}
	if (count)
		ui_table_end(v);
}

void list_write_reading(struct visit *v, const struct drop *d, const json_t *list,
			bool with_optional)
{
	form_begin(v, d->page, " class=\"card\" data-reading");
	html(v, "<header><h2>%s</h2></header>\n", _("Column mapping"));
	write_rows(v, list, true, with_optional);
	write_rows(v, list, false, with_optional);
	html(v, "<div class=\"actions\"><button>%s</button></div>\n</form>\n",
	     _("Apply the mapping"));
	if (question_find(list, "type", "donor"))
		donors_offer(v);
	if (question_find(list, "type", "agreement"))
		agreements_offer(v);
}

/* --- answers --- */

static bool is_answer(const json_t *q, const char *typed)
{
	const char *shown = text_in(q, strcmp(text_in(q, "type"), "choice") != 0 ? "meaning"
										 : "answer");
	if (!typed || question_has_state(q, "open"))
		return typed && *typed;
	return question_has_state(q, "offered") || strcmp(typed, shown) != 0;
}

int list_take_answers(const struct visit *v, const struct drop *d, struct fault *f)
{
	json_t *questions = drop_read_json(d, "questions"), *refused = json_null();
	struct map answers = { 0 };
	const json_t *q;
	int rc = drop_read_answers(d, &answers, f);
	for (size_t k = 0; rc == 0 && (q = json_array_get(questions, k)); k++) {
		const char *typed = fields_value(&v->args, control_name(q));
		if (is_answer(q, typed) && lists_answer(v->web->c->home, q, typed, &answers, f) < 0
		    && json_is_null(refused))
			refused = json_pack("{s:s, s:o, s:o, s:o}", "key", text_in(q, "key"),
					    "typed", json_text(typed), "why", json_text(f->text),
					    "why_parts", json_text(f->parts));
	}
	if (rc == 0)
		rc = drop_write_answers(d, &answers, f) < 0
				     || drop_write_json(d, "refused", refused, f) < 0
			     ? -1
			     : json_is_null(refused);
	json_decref(refused);
	json_decref(questions);
	map_clear(&answers);
	return rc;
}

/* --- the outcome of a register --- */

static void write_table(struct visit *v, struct text_table *t)
{
	const char *cell[TABLE_COLUMNS_MAX + 1] = { 0 };
	for (unsigned k = 0; k < t->columns; k++)
		cell[k] = t->column[k].title;
	html(v, "<div class=\"card\">\n");
	ui_table_begin(v, cell[0], cell);
	for (const char *at = NULL; (at = table_next(t, at, cell));) {
		html(v, "<tr>");
		for (unsigned k = 0; k < t->columns; k++)
			html(v, "<td>%s</td>", foreign(cell[k]));
		html(v, "</tr>\n");
	}
	ui_table_end(v);
	html(v, "</div>\n");
}

void list_write_outcome(struct visit *v, const json_t *history)
{
	struct text_table table[LISTS_OUTCOME_TABLES];
	if (!json_object_get(history, "counts"))
		return;
	lists_tabulate_outcome(history, v->who->french, table);
	html(v, "<div class=\"even\">\n");
	for (unsigned k = 0; k < LISTS_OUTCOME_TABLES; k++) {
		if (table[k].text.used)
			write_table(v, &table[k]);
		buffer_clear(&table[k].text);
	}
	html(v, "</div>\n");
}
