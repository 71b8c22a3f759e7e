/*
 * Finds and erases a name in all free text of the private database, through the index name_word.
 * Recipients are encrypted, and only tracd can search them.
 */
#ifndef TRAC_PRIVATE_MENTIONS_H
#define TRAC_PRIVATE_MENTIONS_H

#include "proto/tree/tree.h"
#include "store/private/db.h"

/* The values are stored in name_word.source; the triggers in schema.sql use the same numbers. The
 * comments give the meaning of `day` and `about` in struct mention. */
enum mention_source {
	MENTION_PERSON = 1, /* about: the code, or "" for a role */
	MENTION_TEXT,       /* about: the codes and event ids of the text, separated by spaces */
	MENTION_NOTE,       /* day; about: the device */
	MENTION_ACTION,     /* time; about: the kind */
	MENTION_TRAY,
	MENTION_TRAY_ITEM,
	MENTION_DONOR, /* about: the SIRET or RNA */
	MENTION_SAVED_ANSWER,
	MENTION_REVIEW_ITEM, /* about: the file */
	MENTION_PLACEMENT,   /* about: the device */
	MENTION_REPORT,      /* time; about: the bench; the text of a file is an excerpt */
	MENTION_REQUEST,     /* about: the code */
	MENTION_REQUEST_STEP,
	MENTION_SOURCES_END,
};

/* One column of one row. */
struct mention {
	int64_t row;
	const char *column;
	char *text, *day, *about; /* owned */
	int64_t time_ms;          /* the time of a row that has no day, or 0 */
};

struct mentions {
	unsigned count, room;
	struct mention *at; /* owned; ordered by row */
};

/* Whether a text mentions a name, such as name_occurs() or name_has_words(). It must be false for
 * a text that lacks a word of the name. */
typedef bool mention_test(const char *text, const char *name);

/* Finds the texts of one table that pass the test. Call mentions_clear() also after a failure. */
int mentions_find(struct private_db *db, enum mention_source source, const char *name,
		  mention_test *test, struct mentions *out, struct fault *f);
/* Like mentions_find() with name_has_words(), but reads only the matching part of the index. */
int mentions_find_people(struct private_db *db, const char *words, struct mentions *out,
			 struct fault *f);
void mentions_clear(struct mentions *m);

/* Visits all free text. The query is open during each call. */
int mentions_each_text(struct private_db *db, void (*visit)(void *ctx, const char *text), void *ctx,
		       struct fault *f);

/* Visits the texts that an erasure of the name would change, unless `visit` is NULL. Returns the
 * number of their rows, or -1. People in the address book are not among them. */
typedef int mention_visit(void *ctx, enum mention_source source, const struct mention *m,
			  struct fault *f);
int mentions_each(struct private_db *db, const char *name, mention_visit *visit, void *ctx,
		  struct fault *f);
/* Erases the name from those texts in one transaction, and returns the same number. Typed texts,
 * roles and donors are deleted; in other rows the name is overwritten. */
int mentions_erase(struct private_db *db, const char *name, struct fault *f);
/* Makes review items refer to the redacted copy of an attached file. */
int mentions_replace_file(struct private_db *db, const struct hash *old, const struct hash *now,
			  struct fault *f);

/* Registers the SQL function that the triggers call. Returns a result code of SQLite. */
struct sqlite3;
int mentions_register(struct sqlite3 *sqlite);

#endif
