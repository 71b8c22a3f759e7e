/*
 * The questions of trac import and trac review to the person at the terminal. To each of them "?"
 * explains what is asked, and quit leaves.
 */
#ifndef TRAC_TERMINAL_QUESTION_H
#define TRAC_TERMINAL_QUESTION_H

#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"

/* All texts are in the language of the reader. */
struct question {
	const char *above;          /* lines before the one that is answered; NULL: none */
	const char *ask;            /* that line, which ends in ": " or "? " */
	const char *help;           /* what "?" says, in a sentence or two */
	unsigned item;              /* of the review list, that waits on who leaves; 0: none */
	bool was_asked;             /* set by question_ask(): the lines above are not repeated */
};

/* Asks until the answer is one to the question. -1: the person leaves, or the input has ended; *f
 * says what is not recorded. */
int question_ask(const struct context *c, struct question *q, char answer[ANSWER_MAX],
		 struct fault *f);
/* Names what the next questions are about, in a line above them. */
void question_about(const struct context *c, const char *what);
/* Says why an answer is not taken, before the question is asked again, or what goes on waiting. */
void question_refuse(const struct context *c, const struct fault *why);
/* Whether the person says not to know it, or that there is none. An empty answer is for the caller
 * to read. */
bool answer_is_unknown(const char *answer);

#endif
