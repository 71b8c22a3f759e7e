/* Asks the questions of an import at a terminal. */
#include "cli/workshop/import/dialogue.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "proto/input/value.h"

/* The choices of a question fill lines of about this many bytes. */
#define LINE_BYTES 76

/* The end of the input is an empty answer to a prompt that needs none. */
static int read_answer(struct question *prompt, bool is_needed, char answer[ANSWER_MAX],
		       struct fault *f)
{
	if (observer_ask(prompt, answer, f) == 0)
		return 0;
	*answer = '\0';
	return prompt->is_at_end && !is_needed ? 0 : -1;
}

static bool has_state(const json_t *question, const char *state)
{
	return !strcmp(text_in(question, "state"), state);
}

/* Writes the question with its numbered choices, and the prompt. */
static void write_question(const json_t *question, struct buffer *above, struct buffer *prompt)
{
	const char *examples = text_in(question, "examples");
	const json_t *choice;
	write_format(above, "\n%s", safe(text_in(question, "ask")));
	if (*examples)
		write_format(above, " (%s)", safe(examples));
	else if (number_in(question, "count"))
		write_format(above, " (%u)", (unsigned)number_in(question, "count"));
	/* The user must know what an answer is good for. */
	if (has_state(question, "offered"))
		write_format(above, "\n%s", text_in(question, "help"));
	size_t line = 0;
	for (size_t k = 0; (choice = json_array_get(json_object_get(question, "choices"), k));
	     k++) {
		const char *label = safe(json_string_value(json_array_get(choice, 1)));
		const bool breaks = !k || above->used - line + strlen(label) > LINE_BYTES;
		line = breaks ? above->used : line;
		write_format(above, "%s %zu %s", breaks ? "\n " : " ", k + 1, label);
		if (!strcmp(text_in(question, "proposal"),
			    json_string_value(json_array_get(choice, 0))))
			write_format(prompt, _("(Enter: %d %s): "), (int)k + 1, label);
	}
	write_format(above, "\n");
	if (!prompt->used && !strcmp(text_in(question, "type"), "date"))
		write_format(prompt, "%s", _("Type one date for all rows, such as 12/03/2026: "));
	if (!prompt->used)
		write_format(prompt, "%s",
			     has_state(question, "open") ? ": " : _("(Enter: no answer): "));
}

/* The answer by which the user asks to change a column first. */
#define COLUMNS_KEY "c"
#define ASKED_FOR_COLUMNS 2

/* Returns what lists_answer() does, or ASKED_FOR_COLUMNS if the list `has_columns`. */
static int ask(const char *home, const json_t *question, bool has_columns, struct map *answers,
	       struct fault *f)
{
	struct buffer above = { .max = 16000 }, text = above;
	char answer[ANSWER_MAX];
	int rc;
	write_question(question, &above, &text);
	if (has_columns)
		write_format(&above, "  %s\n", _("Type c to change a column first."));
	struct question prompt = { text_end(&above), text_end(&text),
				   .help = text_in(question,
						   *text_in(question, "help") ? "help" : "ask") };
	while ((rc = read_answer(&prompt, has_state(question, "open"), answer, f)) == 0) {
		rc = has_columns && !strcmp(answer, COLUMNS_KEY)
			     ? ASKED_FOR_COLUMNS
			     : lists_answer(home, question, answer, answers, f);
		if (rc >= 0)
			break;
		observer_refuse_answer(f);
	}
	buffer_clear(&above);
	buffer_clear(&text);
	return rc;
}

int dialogue_ask(const char *home, const json_t *question, struct map *answers, struct fault *f)
{
	return ask(home, question, false, answers, f);
}

/* Returns 1, also if the user changes nothing, or -1. */
static int change_column(const char *home, const struct list_plan *plan, struct map *answers,
			 struct fault *f)
{
	struct question prompt = {
		.ask = _("Type the number of the column to change, or press Enter to go back: "),
		.help = _("The numbers are in the first column of the table above."),
	};
	char answer[ANSWER_MAX], *end;
	observer_explain("\n");
	if (lists_show_columns(plan, f) < 0)
		return -1;
	while (read_answer(&prompt, true, answer, f) == 0) {
		const json_t *line = json_array_get(lists_questions(plan),
						    strtoul(answer, &end, 10) - 1);
		if (!*answer)
			return 1;
		if (lists_is_of_column(line) && !*end)
			return dialogue_ask(home, line, answers, f) < 0 ? -1 : 1;
		fault_set(f, FAULT_INPUT, "answer with a number or a word from the list");
		observer_refuse_answer(f);
	}
	return -1;
}

/* Returns 1 if there are new answers, 0 if no question needs one, or -1. */
static int ask_questions(const char *home, struct list_plan *plan, struct map *answers,
			 bool *has_shown_columns, struct fault *f)
{
	const json_t *q;
	int has_answers = 0;
	for (size_t k = 0; (q = json_array_get(lists_questions(plan), k)); k++) {
		if (!has_state(q, "open") && !has_state(q, "offered"))
			continue;
		/* The sheet is chosen before there are columns. */
		if (!*has_shown_columns && k > 0 && lists_show_reading(plan, false, f) < 0)
			return -1;
		*has_shown_columns |= k > 0;
		const int rc = ask(home, q,
				   lists_is_of_column(json_array_get(lists_questions(plan), 0)),
				   answers, f);
		if (rc != 0)
			return rc == ASKED_FOR_COLUMNS ? change_column(home, plan, answers, f) : rc;
		has_answers = 1;
	}
	return has_answers;
}

/* Returns 0 if the user accepts the plan, 1 if they have changed a line, or -1. */
static int confirm(const struct lists_request *q, const struct list_plan *plan, struct map *answers,
		   struct fault *f)
{
	const bool is_needed = lists_needs_consent(plan) == CONSENT_REQUIRED;
	struct question prompt = {
		.ask = _(
			"Record the list as shown? Type yes, no, or the number of a line to change: "),
		.help = _("Check the tables and the warnings above. If you answer no, nothing is "
			  "recorded, and you can correct the list and import it again."),
	};
	char answer[ANSWER_MAX], *end;
	while (read_answer(&prompt, is_needed, answer, f) == 0) {
		const json_t *line = json_array_get(lists_questions(plan),
						    strtoul(answer, &end, 10) - 1);
		bool is_yes = true;
		if (line && !*end)
			return dialogue_ask(q->home, line, answers, f) < 0 ? -1 : 1;
		if (prompt.is_at_end || (end == answer && value_yes("", answer, &is_yes, f) == 0))
			return is_yes ? 0
				      : fault_set(f, FAULT_USAGE, "%s: nothing was recorded",
						  q->path);
		fault_set(f, FAULT_INPUT, "answer yes or no, or with a number from the tables");
		observer_refuse_answer(f);
	}
	return -1;
}

int dialogue_plan(const struct lists_request *q, struct map *answers, struct list_plan **out,
		  struct fault *f)
{
	bool has_shown_columns = false, has_changed = false;
	int rc = 1;
	for (*out = NULL; rc > 0;) {
		lists_free(*out);
		rc = lists_plan(q, out, f) < 0
			     ? -1
			     : ask_questions(q->home, *out, answers, &has_shown_columns, f);
		if (rc != 0)
			continue;
		if (!has_changed && lists_needs_consent(*out) == CONSENT_NEEDLESS)
			return lists_explain(*out, f);
		observer_explain("%s", has_shown_columns ? "\n" : "");
		rc = lists_show_reading(*out, true, f) < 0 || lists_explain(*out, f) < 0
			     ? -1
			     : confirm(q, *out, answers, f);
		has_shown_columns = has_changed = true;
	}
	return rc;
}
