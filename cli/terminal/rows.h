/*
 * A list, said once: people get a table, programs JSON or CSV.
 *
 *	rows_start(&r, c, a);
 *	for each device {
 *		row_next(&r);
 *		row_name(&r, "device", _("Device"), d->serial);
 *		row_time(&r, "since", _("Since"), d->since_ms, d->zone);
 *	}
 *	rows_print(&r, c->out, f);             or rows_json(&r), for a document with more in it
 *
 * Each call is a column: its key, which programs see, its title, which people see, and the value of
 * this row. NULL: that column is not for them. Text may come from others: it is made safe here.
 */
#ifndef TRAC_TERMINAL_ROWS_H
#define TRAC_TERMINAL_ROWS_H

#include <jansson.h>

#include "cli/core/output/table.h"
#include "cli/terminal/verb.h"

enum rows_as { ROWS_TEXT, ROWS_JSON, ROWS_CSV };

struct rows {
	enum rows_as as;
	bool french, detail;       /* detail: --detail was given */
	unsigned count;
	const char *keys;          /* the first line of a CSV without rows; may be NULL */
	bool is_blank;             /* The only row is there for its keys, and is not printed. */
	struct text_table table;        /* for people */
	json_t *list;              /* for programs; owned */
};

/* An option of verbs that print rows. */
#define ROWS_CSV_OPTION { "csv", 0, NULL, false, \
	N_("print CSV in UTF-8, with commas between fields, CRLF line endings and decimal " \
	   "points") }

/* JSON if the session asks for it, CSV if the arguments do, else text; a may be NULL. */
void rows_start(struct rows *r, const struct context *c, const struct arguments *a);
void row_next(struct rows *r);

/* An identifier, which is never broken in two lines. */
void row_name(struct rows *r, const char *key, const char *title, const char *text);
/* A title, or a sentence. */
void row_text(struct rows *r, const char *key, const char *title, const char *text);
/* One of our words, and what people read for it. */
void row_word(struct rows *r, const char *key, const char *title, const char *word,
	      const char *label);
void row_count(struct rows *r, const char *key, const char *title, uint64_t n);
/* 0: not known. ZONE_HERE: programs get UTC. */
#define ZONE_HERE 10000
void row_time(struct rows *r, const char *key, const char *title, int64_t ms, int zone);
void row_day(struct rows *r, const char *key, const char *title, int64_t ms, int zone);
/* For programs alone; takes ownership. */
void row_json(struct rows *r, const char *key, json_t *value);

/* The rows as an array, once. */
json_t *rows_json(struct rows *r);
/* Prints the table or the CSV. Frees the rows, also after a failure. */
int rows_print(struct rows *r, FILE *out, struct fault *f);

#endif
