/* Answers that a person types at a terminal. */
#include "cli/terminal/person.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "proto/input/value.h"

bool person_typed_command(const FILE *out)
{
	return person_is_there(out) && getpgrp() == getpid();
}

bool person_is_there(const FILE *out)
{
	return isatty(STDIN_FILENO) && isatty(fileno((FILE *)out));
}

int person_answer(char out[ANSWER_MAX], struct fault *f)
{
	if (!fgets(out, ANSWER_MAX, stdin))
		return fault_set(f, FAULT_USAGE, "no answer was given, so nothing was recorded");
	const size_t blanks = strspn(out, " \t");
	memmove(out, out + blanks, strlen(out + blanks) + 1);
	size_t size = strlen(out);
	while (size && strchr(" \t\r\n", out[size - 1]))
		size--;
	out[size] = '\0';
	return 0;
}

int person_confirm(FILE *out, const char *question, struct fault *f)
{
	char answer[ANSWER_MAX];
	bool yes = false;
	do {
		fputs(question, out);
		fflush(out);
		if (person_answer(answer, f) < 0)
			*answer = '\0';
	} while (*answer && value_yes("", answer, &yes, f) < 0);
	return yes ? 0 : fault_set(f, FAULT_REFUSED, "not confirmed: nothing was changed");
}

int home_confirm(const char *home, bool yes, const char *warning, struct fault *f)
{
	char name[ANSWER_MAX];
	struct home h;
	if (yes)
		return 0;
	if (home_read(home, &h, f) < 0)
		return -1;
	if (!isatty(STDIN_FILENO))
		return fault_set(f, FAULT_USAGE, "this operation needs confirmation. Run the "
						 "command in a terminal, or add --yes");
	fprintf(stderr, "%s\n", warning);
	fprintf(stderr, _("Type the name of this node, %s, to continue: "), h.self.name);
	if (person_answer(name, f) < 0 || strcmp(name, h.self.name))
		return fault_set(f, FAULT_REFUSED, "not confirmed: nothing was changed");
	return 0;
}
