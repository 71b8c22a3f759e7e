/* Answers that a person types at a terminal. */
#ifndef TRAC_TERMINAL_PERSON_H
#define TRAC_TERMINAL_PERSON_H

#include <stddef.h>
#include <stdio.h>

#include "cli/core/output/observer.h"
#include "proto/base/fault.h"

/* Whether a person is at both ends, who can be asked. */
bool person_is_there(const FILE *out);
/* Returns true if that person has also typed this command. A script at a terminal has the same
 * streams, but only an interactive shell gives each command a process group of its own. */
bool person_typed_command(const FILE *out);
/* Reads a line without the blanks around it. Fails with a fault at the end of the input. */
int person_answer(char out[ANSWER_MAX], struct fault *f);
/* Asks whether to do what may not be undone, again until the answer is a yes or a no as events take
 * them (value_yes()); Enter is a no. FAULT_REFUSED: no. */
int person_confirm(FILE *out, const char *question, struct fault *f);

/* Asks the user to type the name of the node, which nobody types by habit, before what could harm
 * its log; not if yes. FAULT_REFUSED: not confirmed. */
int home_confirm(const char *home, bool yes, const char *warning, struct fault *f);

#endif
