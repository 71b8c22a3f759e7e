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

#include <stdint.h>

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

#define FAULT_FIELD_SIZE 64

/* The causes on which a program acts. The review list stores these values. */
enum fault_cause {
	CAUSE_TOO_OLD = 1,         /* The date is before the first one that can be recorded. */
	CAUSE_SEVERAL_SERIALS = 2, /* One cell names several devices. */
	CAUSE_OTHER_TAG = 4,       /* The serial number is known with another inventory number. */
	CAUSE_OPEN_REMARK = 8,     /* A report has a remark that nobody has judged. */
	CAUSE_ONLY_REMARK = 16,    /* Nothing else prevents its wipe from being recorded. */
	CAUSE_WHOSE_DISK = 32,     /* A wiped disk may belong to another device. */
	CAUSE_WIPE_ORDER = 64,     /* The order of a failed and a successful wipe is unknown. */
	CAUSE_OVERTAKEN = 128,     /* Another writer has changed what the action depends on. */
	CAUSE_EMPTY_RESULT = 256,  /* The source has a place for the result, and leaves it empty. */
	CAUSE_FAILED_WIPE = 512,   /* The wipe that cannot be recorded has failed. */
	CAUSE_AWAITS_LOG = 1024,   /* A PDF certificate waits for the log of its wipe. */
	CAUSE_UNDONE = 2048,       /* The event of an accepted item was undone. */
};

/* What a program needs to know about a fault, so that it never reads the message. A new message
 * resets it, and a prefix keeps it. */
struct refusal {
	unsigned line;                /* of the refused action in its input, or 0 */
	char field[FAULT_FIELD_SIZE]; /* by default, the first name that the message marks; or "" */
	uint64_t codes;               /* the rules that refuse it: bits of enum warning */
	unsigned causes;              /* bits of enum fault_cause */
};

struct fault {
	enum fault_code code;
	struct refusal about;
	char text[FAULT_TEXT_MAX];
	char parts[FAULT_PARTS_MAX];      /* of text: template.h */
};

/* Sets code and message, which is cut at FAULT_TEXT_MAX - 1 bytes. Returns -1. */
int fault_set(struct fault *f, enum fault_code code, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

/* The same with a text from a table, which is marked there with FAULT_WORDS(). */
int fault_words(struct fault *f, enum fault_code code, const char *words);

/* These complete a fault that has its message, and return -1. */
int fault_add_cause(struct fault *f, enum fault_cause cause);
int fault_set_field(struct fault *f, const char *field);

/* Puts "PREFIX: " before the message. Returns -1. */
int fault_prefix(struct fault *f, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));

/* Takes that prefix off again, if the message begins with one of this template: "line %u". */
void fault_unprefix(struct fault *f, const char *template);

/*
 * What code asks of a refusal, so that it never searches a sentence: the last piece counts, behind
 * all prefixes. A refusal that is asked about has a name, which is its template:
 *
 *	const char event_id_reused[] = FAULT_WORDS("the id %s belongs to another event");
 */
bool fault_is(const struct fault *f, const char *template);
/* Copies the argument of that number, from 1 on. false: there is none, or it does not fit. */
bool fault_argument(const struct fault *f, unsigned number, char *out, size_t room);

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
