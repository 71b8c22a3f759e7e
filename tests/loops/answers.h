/* Answers of `trac ... --json`. Each different question is asked only once. */
#ifndef TRAC_TESTS_LOOPS_ANSWERS_H
#define TRAC_TESTS_LOOPS_ANSWERS_H

#include <jansson.h>
#include <stddef.h>

struct answers;

/* trac: path of the program; work: folder of the homes. Both are borrowed. */
struct answers *answers_create(const char *trac, const char *work);
void answers_destroy(struct answers *a);

/* The answer, valid until answers_destroy(). NULL: trac failed or its output is not JSON. */
const json_t *answers_ask(struct answers *a, const char *node, const char *const *word,
			  unsigned count);

#define FOUND_MAX 1024

/*
 * Finds the scalars at a path such as "devices.0.events.*.author". A step is a
 * name, an index, * for all, or name=value for the elements with that value. The
 * result is sorted text without duplicates.
 */
struct found {
	unsigned count;
	char text[FOUND_MAX][80];
};
void answers_find(const json_t *j, const char *path, struct found *out);

#endif
