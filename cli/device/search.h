/* Searches identifiers known to tracd by beginning, by similar appearance or by any part, and
 * devices by what is said of them. */
#ifndef TRAC_DEVICE_SEARCH_H
#define TRAC_DEVICE_SEARCH_H

#include <jansson.h>
#include <stdbool.h>

#include "cli/verb.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"
#include "proto/wire/control.pb-c.h"

/* Returns the reply with its search results; the caller frees it with unpack_free(). after: the
 * last value of the page before, or NULL. */
Trac__Reply *search_ask(const char *home, const char *text, bool look_alikes, const char *after,
			struct fault *f);

struct search_inside {
	Trac__SearchReply found;           /* its values are below */
	char *value[SEARCH_VALUES_MAX], text[SEARCH_VALUES_MAX][TEXT_MAX + 1];
};

/* Finds the identifiers that have the text anywhere; none if it is too short or tracd does not
 * tell. Nothing is to be freed; s must stay where it is. */
void search_inside(const char *home, const char *text, struct search_inside *s);
/* The same for devices of that maker, model, donor or lot, which may also be of several words. Only
 * what is held here is looked at: the text goes to no hub. */
void search_words(const char *home, const char *text, struct search_inside *s);
/* Whether that may be meant although identifiers begin like the text: it is no part of a serial. */
bool search_is_words(const char *text);

/* Prints what may be meant: identifiers one mistake away, look-alikes, those that begin with query
 * or hold it. false: there are none, or tracd cannot be reached. */
bool suggest_print(struct context *c, const char *query);
/* Adds the lists "look_alikes" and "begin_so" to an object. */
void suggest_json(struct context *c, const char *query, json_t *to);

#endif
