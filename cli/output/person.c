/* Answers that a person types at a terminal. */
#include "cli/output/person.h"

#include <string.h>
#include <unistd.h>

#include "proto/event/value.h"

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
