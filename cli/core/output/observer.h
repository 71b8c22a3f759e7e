/*
 * The observer receives what modules have to tell the user while they work. Modules print nothing,
 * so the front end decides where these messages go. Without an observer, they are discarded.
 */
#ifndef TRAC_OUTPUT_OBSERVER_H
#define TRAC_OUTPUT_OBSERVER_H

#include "cli/core/output/table.h"

#define ANSWER_MAX 512

/* All texts of a question are translated. */
struct question {
	const char *above; /* the lines before the prompt, or NULL */
	const char *ask;   /* the prompt, which ends in ": " or "? " */
	const char *help;  /* the explanation for a user who types "?" */
	unsigned item;     /* the item of the review list that the question is about, or 0 */
	bool was_asked;    /* The lines above are not repeated. */
	bool is_at_end;    /* The input has ended. */
};

struct observer {
	/* Receives a translated message that ends with a newline. */
	void (*notice)(void *context, const char *text);
	/* Replaces the line of progress; "" removes it. It is NULL if nobody would see the line. */
	void (*status)(void *context, const char *text);
	/* These receive the text, the commands and the tables that explain an operation while it
	 * runs. They are NULL if the user wants only its result. */
	void (*explain)(void *context, const char *text);
	void (*suggest)(void *context, const char *command);
	int (*show_table)(void *context, struct text_table *t, struct fault *f);
	/* Fails if the user quits or the input ends. It is NULL if nobody can answer. */
	int (*ask)(void *context, struct question *q, char answer[ANSWER_MAX], struct fault *f);
	void *context;
};

/* Sets the observer of this process, and returns the previous one. */
struct observer observer_set(struct observer o);

void observer_notice(const char *format, ...) __attribute__((format(printf, 1, 2)));
bool observer_shows_status(void);
void observer_status(const char *format, ...) __attribute__((format(printf, 1, 2)));
void observer_clear_status(void);

bool observer_explains(void);
void observer_explain(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Shows a command that the user can copy. It is broken only where it has a newline for a space. */
void observer_suggest(const char *command);
/* Frees the table in any case. */
int observer_show_table(struct text_table *t, struct fault *f);

bool observer_can_ask(void);
int observer_ask(struct question *q, char answer[ANSWER_MAX], struct fault *f);
/* Explains why an answer is not accepted. */
void observer_refuse_answer(const struct fault *why);
/* Returns true for an answer such as "unknown" or "none", but not for an empty one. */
bool answer_is_unknown(const char *answer);

#endif
