/*
 * The questions of trac import and trac review to the person at the terminal. To each of them "?"
 * explains what is asked, and quit leaves.
 */
#ifndef TRAC_TERMINAL_QUESTION_H
#define TRAC_TERMINAL_QUESTION_H

#include "cli/core/output/observer.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"

/* Asks until the answer is one to the question. -1: the person leaves, or the input has ended; *f
 * says what is not recorded. */
int question_ask(const struct context *c, struct question *q, char answer[ANSWER_MAX],
		 struct fault *f);

/* Returns the observer of a command. That of a server neither explains nor asks. */
struct observer terminal_observer(struct context *c, bool is_server);

#endif
