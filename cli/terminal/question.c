/* Asks the person at the terminal, who can always have a question explained, and leave. */
#include "cli/terminal/question.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/output/typed_text.h"
#include "cli/terminal/screen.h"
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
		if (typed_text_clean(_("the answer"), answer, f) < 0) {
			observer_refuse_answer(f);
			continue;
		}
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

static void print_notice(void *context, const char *text)
{
	wrap_format(((struct context *)context)->err, "%s", text);
}

static void print_status(void *context, const char *text)
{
	(void)context;
	fprintf(stderr, "\r%s\033[K", text);
}

static void print_explanation(void *context, const char *text)
{
	wrap_format(((struct context *)context)->out, "%s", text);
}

static void print_command(void *context, const char *command)
{
	FILE *out = ((struct context *)context)->out;
	const unsigned columns = screen_columns(out);
	const bool is_long = columns && text_width(command, strlen(command)) > columns;
	for (; *command; command++) {
		if (*command == '\n')
			fputs(is_long ? " \\\n    " : " ", out);
		else
			fputc(*command, out);
	}
	fputc('\n', out);
}

static int print_table(void *context, struct text_table *t, struct fault *f)
{
	return table_print(t, ((struct context *)context)->out, f);
}

static int ask(void *context, struct question *q, char answer[ANSWER_MAX], struct fault *f)
{
	const int rc = question_ask(context, q, answer, f);
	q->is_at_end = feof(stdin);
	return rc;
}

struct observer terminal_observer(struct context *c, bool is_server)
{
	const bool is_read = !c->json && !c->quiet && !is_server;
	return (struct observer){
		.notice = print_notice,
		.status = isatty(STDERR_FILENO) ? print_status : NULL,
		.explain = is_read ? print_explanation : NULL,
		.suggest = is_read ? print_command : NULL,
		.show_table = is_read ? print_table : NULL,
		.ask = is_read && isatty(STDIN_FILENO) && isatty(STDOUT_FILENO) ? ask : NULL,
		.context = c,
	};
}
