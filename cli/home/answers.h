/* Answers that are proposed again, by the topics of store/private/saved_answers.h. */
#ifndef TRAC_HOME_ANSWERS_H
#define TRAC_HOME_ANSWERS_H

#include "store/private/saved_answers.h"

/* Appends the answer to `out`, if there is one. */
int answer_recall(const char *home, const char *topic, const char *key, struct buffer *out,
		  struct fault *f);
int answer_save(const char *home, const char *topic, const char *key, const char *value,
		struct fault *f);

#endif
