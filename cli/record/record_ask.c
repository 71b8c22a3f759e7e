/* Asks one question of the forms at a terminal. */
#include "cli/record/record_ask.h"

#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/output/typed_text.h"
#include "cli/scan/scan.h"
#include "cli/scan/talk.h"
#include "cli/scan/talk_say.h"
#include "cli/terminal/person.h"

/* Finds the question, and sets the kind of the form to the one that has it. */
static bool find_question(struct form *form, const char *field, struct form_step *out)
{
	if (!strcmp(field, "device_type"))
		form->kind = kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	form->asked = field;
	if (!strcmp(field, STATED_DISK))
		form->asked = form_may_fit_disk(form->kind) ? "part" : "medium.serial";
	for (unsigned i = 0; form_step_of(form->kind->name, i, out); i++) {
		if (!strcmp(out->field, form->asked))
			return true;
	}
	return false;
}

static void write_question(const struct form *form, const struct form_step *step, bool is_optional,
			   struct buffer *out)
{
	talk_write_choices(form, step, out);
	if (!strcmp(step->field, STATED_FAILED))
		write_format(out, _("%s (0: everything works): "), _(step->ask));
	else if (is_optional)
		write_format(out, _("%s (Enter: not stated): "), _(step->ask));
	else
		write_format(out, "%s%s", _(step->ask),
			     step->ask[strlen(step->ask) - 1] == '?' ? " " : _(": "));
}

/* Tries the answer on a copy of the form, so that a wrong one is asked again. */
static int read_disk(const struct form *form, const char *answer, char out[FORM_LINE_MAX + 1],
		     struct fault *f)
{
	struct form tried = *form;
	tried.event = (struct fields){ 0 };
	const bool is_valid = form_read(form, form->asked, answer, out, f) == 0
			      && fields_copy(&tried.event, &form->event, f) == 0
			      && form_set(&tried, form->asked, out, f) == 0;
	fields_clear(&tried.event);
	return is_valid ? 0 : -1;
}

static int read_answer(const struct form *form, char *answer, char out[FORM_LINE_MAX + 1],
		       struct fault *f)
{
	if (typed_text_clean(form->asked, answer, f) < 0)
		return -1;
	if (!*answer)
		return fault_set(f, FAULT_INPUT, "an answer is needed here");
	if (form_disk_ask(form, form->asked))
		return read_disk(form, answer, out, f);
	if (strcmp(form->asked, STATED_FAILED) != 0)
		return form_read(form, form->asked, answer, out, f);
	snprintf(out, FORM_LINE_MAX + 1, "0");
	if (!strcmp(answer, "0"))
		return 0;
	return form_read_words(form, "results", &trac__function__descriptor, answer, out,
			       FORM_LINE_MAX + 1, f);
}

int record_ask(struct context *c, const struct form *device, const char *field, bool is_optional,
	       struct action *s, struct fault *f)
{
	char answer[ANSWER_MAX], value[FORM_LINE_MAX + 1];
	struct form form = *device; /* The copy borrows everything. */
	struct buffer out = { .max = FORM_TEXT_MAX };
	struct form_step step;
	int rc = find_question(&form, field, &step);
	while (rc > 0) {
		if (form_needs_disk(&form, form.asked))
			talk_ask_disk(&form, form_disk_ask(&form, form.asked), &out);
		else
			write_question(&form, &step, is_optional, &out);
		scan_print(c->out, &out);
		if (person_answer(answer, f) < 0)
			rc = -1;
		else if (talk_command(answer) == COMMAND_QUIT)
			rc = fault_set(f, FAULT_USAGE,
				       "no answer was given, so nothing was recorded");
		else if (!*answer && is_optional)
			rc = 0;
		else if (!strcmp(answer, "?") && step.help)
			form_append_line(&out, _(step.help));
		else if (read_answer(&form, answer, value, f) < 0)
			form_append_fault(f, &out);
		else
			break;
	}
	buffer_clear(&out);
	if (rc <= 0)
		return rc;
	/* Only the field itself accepts the number of a disk that is not listed. */
	const enum disk_ask ask = form_disk_ask(&form, field);
	const bool is_choice = ask == DISK_ASK_IN || form_is_disk_word(&form, ask, value);
	const char *name = is_choice ? field : form.asked;
	return action_add_field(s, name, value, f) < 0 ? -1 : 1;
}
