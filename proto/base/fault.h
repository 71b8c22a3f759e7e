/*
 * A fault: a code for the program and a message for the person.
 *
 * Functions that can refuse return 0 or -1 (or NULL) and fill a struct fault,
 * their last argument, which is never NULL. fault_set() returns -1, so that a
 * refusal takes one line:
 *
 *	return fault_set(f, FAULT_INPUT, "serial is empty: scan the label again");
 *
 * The message says what is wrong, where, why and what to do. It is in English
 * and has no full stop or newline at the end. Logs and JSON show it so; trac shows
 * people fault_translate(). "%1s" marks the name of a field or kind (template.h).
 */
#ifndef TRAC_BASE_FAULT_H
#define TRAC_BASE_FAULT_H

#include "proto/base/template.h"

#define FAULT_TEXT_MAX 512
/* Template and arguments: what fills a text, and a template that is longer than what it fills. */
#define FAULT_PARTS_MAX 1024

/* Marks a text for translation that reaches a fault by a variable. */
#define FAULT_WORDS(text) text

/* name, exit code (from sysexits.h where one fits), meaning for a person */
#define FAULT_CODES(X) \
	X(NONE, 0, "no fault") \
	X(ABSENT, 1, "nothing was found") \
	X(UNPROVED, 2, "verification failed") \
	X(USAGE, 64, "the command line is wrong") \
	X(INPUT, 65, "a file, event or message is invalid") \
	X(UNAVAILABLE, 69, "the daemon or a peer cannot be reached") \
	X(BUG, 70, "internal error: please report it") \
	X(BUSY, 71, "a file is in use, or the node is not ready") \
	X(FULL, 73, "out of disk space or memory") \
	X(IO, 74, "the disk or the system failed") \
	X(LIMIT, 75, "a limit of the network or of this node is reached") \
	X(PROTOCOL, 76, "another node sent an invalid message") \
	X(REFUSED, 77, "not allowed") \
	X(CONFIG, 78, "the settings or key files are wrong")

enum fault_code {
#define X(name, exit, text) FAULT_##name,
	FAULT_CODES(X)
#undef X
	FAULT_COUNT
};

struct fault {
	enum fault_code code;
	char text[FAULT_TEXT_MAX];
	char parts[FAULT_PARTS_MAX];      /* of text: template.h */
};

/* Sets code and message, which is cut at FAULT_TEXT_MAX - 1 bytes. Returns -1. */
int fault_set(struct fault *f, enum fault_code code, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

/* The same with a text from a table, which is marked there with FAULT_WORDS(). */
int fault_words(struct fault *f, enum fault_code code, const char *words);

/* Puts "PREFIX: " before the message. Returns -1. */
int fault_prefix(struct fault *f, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));

/* Takes that prefix off again, if the message begins with one of this template: "line %u". */
void fault_unprefix(struct fault *f, const char *template);

/*
 * What code asks of a refusal, so that it never searches a sentence: the last piece counts, behind
 * all prefixes. A refusal that is asked about has a name, which is its template:
 *
 *	const char cell_several[] = FAULT_WORDS("two serials in one cell, \"%s\": ...");
 */
bool fault_is(const struct fault *f, const char *template);
/* Copies the argument of that number, from 1 on. false: there is none, or it does not fit. */
bool fault_argument(const struct fault *f, unsigned number, char *out, size_t room);
/* Copies the name of the field that the refusal is about. false: it names none. */
bool fault_field(const struct fault *f, char *out, size_t room);

/* Sets a fault that another process reported. An unknown code becomes BUG. Returns -1. */
int fault_copy(struct fault *f, unsigned code, const char *text);
/* The same with the parts that it reported, if it did; else NULL. */
int fault_take(struct fault *f, unsigned code, const char *text, const char *parts);

/* The message in another language, as template_fill() does it. joint stands between pieces, ": " in
 * English. */
void fault_translate(const struct fault *f, translator *translate, const char *joint,
		     char out[FAULT_TEXT_MAX]);

/* The name of a code, such as "INPUT"; never NULL. */
const char *fault_name(enum fault_code code);

/* The meaning of a code as one sentence; never NULL. */
const char *fault_meaning(enum fault_code code);

/* The exit code for a command that ends with this fault. */
int fault_exit(enum fault_code code);

#endif
