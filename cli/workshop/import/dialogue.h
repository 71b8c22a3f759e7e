/* Asks the questions of the module `lists` through the observer. Has no rule about lists. */
#ifndef TRAC_IMPORT_DIALOGUE_H
#define TRAC_IMPORT_DIALOGUE_H

#include "cli/workshop/lists/lists.h"

/* Asks until lists_answer() accepts an answer, and returns its result. */
int dialogue_ask(const char *home, const json_t *question, struct map *answers, struct fault *f);
/* Plans and asks until the user accepts the plan. `answers` must be those of the request. Sets
 * *out as lists_plan() does. */
int dialogue_plan(const struct lists_request *q, struct map *answers, struct list_plan **out,
		  struct fault *f);

#endif
