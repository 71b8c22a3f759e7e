/* Random events for tests. There are few identifiers, so that events often share them. */
#ifndef TRAC_TESTS_EVENTS_HELP_H
#define TRAC_TESTS_EVENTS_HELP_H

#include "proto/history/history.h"
#include "store/index/index.h"

#define WORLD_LOGS 4
#define WORLD_EVENTS 4000

/* All generated events in order, with their positions in the logs. */
struct world {
	struct store *store;
	uint32_t log[WORLD_LOGS];
	unsigned values;               /* number of values per kind of identifier */
	unsigned count;
	struct {
		struct position at;
		struct buffer bytes;
		Trac__Event *event;
		char author[16];
	} item[WORLD_EVENTS];
};

void world_begin(struct world *w, struct store *s, unsigned values);
void world_end(struct world *w);
/* Appends count random events to random logs and adds them to the index. x may be NULL. */
void world_grow(struct world *w, struct index *x, unsigned count);
/* The name of the author; the origin of its log is "fne.example/w0" and so on. */
const char *world_author(unsigned log);
/* Sets value to a random normalised identifier value; events may use it. */
void world_value(const struct world *w, char value[TEXT_MAX + 1]);

#endif
