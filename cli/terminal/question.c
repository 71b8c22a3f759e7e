/* Asks the person at the terminal, who can always have a question explained, and leave. */
#include "cli/terminal/question.h"

#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/terminal/talk_command.h"
#include "cli/terminal/wrap.h"
#include "proto/ident/fold.h"

/* Once in a call of trac. */
static void tell_ways_out(const struct context *c)
{
	static bool is_told;
	if (!is_told)
		said_more(c->out, _("Type ? for help with a question, or quit to leave."));
	is_told = true;
}

void question_about(const struct context *c, const char *what)
{
	tell_ways_out(c);
	fputc('\n', c->out);
	wrap_print(c->out, what, 0, 2);
}

int question_ask(const struct context *c, struct question *q, char answer[ANSWER_MAX],
		 struct fault *f)
{
	for (;;) {
		tell_ways_out(c);
		if (q->above && !q->was_asked)
			wrap_format(c->out, "%s", q->above);
		wrap_format(c->out, "%s", q->ask);
		fflush(c->out);
		q->was_asked = true;
		if (person_answer(answer, f) < 0)
			return -1;
		const enum talk_command command = talk_command(answer);
		if (command == COMMAND_QUIT && q->item)
			return fault_set(f, FAULT_USAGE,
				"item %u was not recorded, and still needs a decision. Run the "
				"same command to resume", q->item);
		if (command == COMMAND_QUIT)
			return fault_set(f, FAULT_USAGE,
				"nothing was recorded. Run the same command to start again");
		if (command != COMMAND_HELP)
			return 0;
		said_print(c->out, "  ", q->help);
		q->was_asked = false;
	}
}

void question_refuse(const struct context *c, const struct fault *why)
{
	char words[FAULT_TEXT_MAX];
	said_print(c->out, "  ", safe_sentence(lang_fault(why, words)));
}

bool answer_is_unknown(const char *answer)
{
	static const char *const word[] = {
		"0", "-", "unknown", "not known", "i do not know", "inconnu", "je ne sais pas",
		"on ne sait pas", "none", "aucun",
	};
	for (size_t k = 0; k < sizeof word / sizeof *word; k++) {
		if (fold_is_same(answer, word[k]))
			return true;
	}
	return false;
}
