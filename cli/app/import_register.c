/* Shows the questions about a workshop's register, and the outcome of its import. */
#include <string.h>

#include "cli/app/import.h"
#include "cli/web/ui.h"
#include "cli/workshop/import/import.h"
#include "proto/ident/ident.h"

/* Further questions follow on the next page. */
#define QUESTIONS_MAX 30

static void write_choices(struct visit *v, const json_t *question, const char *chosen)
{
	const json_t *choice;
	html(v, "<option value=\"\"></option>\n");
	for (size_t k = 0; (choice = json_array_get(json_object_get(question, "choices"), k));
	     k++) {
		const char *word = json_string_value(json_array_get(choice, 0));
		html(v, "<option value=\"%s\"%s>%s</option>\n", word,
		     strcmp(word, chosen) ? "" : " selected",
		     foreign(json_string_value(json_array_get(choice, 1))));
	}
	html(v, "</select></label>\n");
}

static void write_question(struct visit *v, const json_t *q, size_t k)
{
	const char *cell = text_in(q, "cell");
	html(v, "<div class=\"even\"><input type=\"hidden\" name=\"q%zu\" value=\"%s:%s\">\n", k,
	     text_in(q, "field"), foreign(cell));
	html(v, "<label><span>%s <strong>%s</strong></span> <select name=\"a%zu\">\n",
	     foreign(text_in(q, "ask")), foreign(*cell ? cell : _("(empty)")), k);
	write_choices(v, q, text_in(q, "proposal"));
	if (json_is_true(json_object_get(q, "asks_siret")))
		html(v, "<label>%s <input name=\"n%zu\" autocomplete=\"off\"></label>\n",
		     _("Its SIRET, if you know it"), k);
	html(v, "</div>\n");
}

void register_write_questions(struct visit *v, const struct drop *d, const json_t *questions)
{
	const json_t *q, *further_donor = NULL;
	form_begin(v, d->page, " class=\"card next stack\"");
	for (size_t k = 0; (q = json_array_get(questions, k)); k++) {
		if (k < QUESTIONS_MAX)
			write_question(v, q, k);
		else if (!strcmp(text_in(q, "field"), "donor"))
			further_donor = q;
	}
	if (further_donor) {
		html(v, "<label>%s <select name=\"donor_type\">\n",
		     _("Type of all other donors, unless you want to answer for each"));
		write_choices(v, further_donor, "");
	}
	form_hidden(v, "kind", KIND_REGISTER);
	html(v, "<div class=\"actions\"><button class=\"primary\">%s</button></div>\n</form>\n",
	     _("Continue"));
}

int register_read_answers(const struct visit *v, struct fields *values, struct fault *f)
{
	char number[SIRET_SIZE + 1], name[2 * TEXT_MAX];
	for (unsigned k = 0; k < QUESTIONS_MAX; k++) {
		snprintf(name, sizeof name, "%s", visit_arg(v, ui_text("q%u", k)));
		const char *answer = visit_arg(v, ui_text("a%u", k)),
			   *typed = visit_arg(v, ui_text("n%u", k));
		/* A mapping has one answer on each line. */
		for (char *at = name; (at = strpbrk(at, "\r\n"));)
			*at = ' ';
		const char *cell = strchr(name, ':');
		if (!cell || !*answer)
			continue;
		if (fields_add(values, name, answer, f) < 0
		    || (*typed
			&& (donor_typed(v->web->c->home, typed, number, f) < 0
			    || fields_add(values, ui_text("siret%s", cell), number, f) < 0)))
			return -1;
	}
	return 0;
}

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

void register_write_outcome(struct visit *v, const json_t *history)
{
	struct text_table table[REGISTER_TABLES];
	if (!json_object_get(history, "counts"))
		return;
	register_tabulate(history, v->who->french, table);
	html(v, "<div class=\"even\">\n");
	for (unsigned k = 0; k < REGISTER_TABLES; k++) {
		if (table[k].text.used)
			write_table(v, &table[k]);
		buffer_clear(&table[k].text);
	}
	html(v, "</div>\n");
}
