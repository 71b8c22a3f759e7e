/*
 * The observer receives what modules have to tell the user while they work. Modules print nothing,
 * so the front end decides where these messages go. Without an observer, they are discarded.
 */
#ifndef TRAC_OUTPUT_OBSERVER_H
#define TRAC_OUTPUT_OBSERVER_H

#include <stdbool.h>

struct observer {
	/* Receives a translated message that ends with a newline. */
	void (*notice)(void *context, const char *text);
	/* Replaces the line of progress; "" removes it. It is NULL if nobody would see the line. */
	void (*status)(void *context, const char *text);
	void *context;
};

/* Sets the observer of this process, and returns the previous one. */
struct observer observer_set(struct observer o);

void observer_notice(const char *format, ...) __attribute__((format(printf, 1, 2)));
bool observer_shows_status(void);
void observer_status(const char *format, ...) __attribute__((format(printf, 1, 2)));
void observer_clear_status(void);

#endif
