/*
 * The activity report for a funder. report_make() turns indicators into tables and notes, in the
 * current language. The terminal, the page, the workbook and the PDF only lay these out.
 */
#ifndef TRAC_REPORT_REPORT_H
#define TRAC_REPORT_REPORT_H

#include <jansson.h>

#include "cli/core/indicators/indicators.h"

#define REPORT_MONTHS_MAX 120
/* Enough for those months, for all départements, or for the workshops of the country. */
#define REPORT_ROWS_MAX 1024
#define REPORT_COLUMNS_MAX 3
#define REPORT_LABEL_SIZE 96
/* The first rows of the figures, which the PDF shows in large print. */
#define REPORT_HEADLINES 4

/* What a report covers. */
struct report_scope {
	unsigned from, to; /* MONTH_NUMBER(), included */
	bool has_agreement;
	char agreement[VALUE_TEXT_SIZE]; /* "": the activity without an agreement */
	char area[AREA_SIZE], member[MEMBER_NAME_MAX + 1]; /* at a hub; "": all */
	bool is_public; /* a hub then hides what its publications hide */
	/* If nothing was counted until `to`, the period becomes the current year so far. */
	bool avoids_empty_period;
};

/* The same as a person types it. NULL selects the default, and so does "" except for agreement. */
struct report_choice {
	const char *from, *to, *agreement, *department, *member, *region;
};
/* The default period runs from January to the last complete month. FAULT_USAGE. */
int report_scope_read(struct report_scope *s, const struct report_choice *typed, struct fault *f);
unsigned report_this_month(void);
/* Returns the year that reports and certificates propose. In January, it is the past one. */
unsigned report_default_year(void);
/* "January to September 2026", "Year 2025" or "March 2026". Returns out. */
const char *report_period(unsigned from, unsigned to, bool french, char out[REPORT_LABEL_SIZE]);

struct report_cell {
	enum figure_status status;
	uint64_t number;              /* in the indicator's own unit, such as cents */
	char text[NUMBER_TEXT];       /* "7 140 €" or "3 to 5"; "": there is no number */
	char plain[NUMBER_TEXT];      /* "7140.00"; "": there is no number */
	char at_most[NUMBER_TEXT];    /* the same for the upper end; "": there is none */
	char more[REPORT_LABEL_SIZE]; /* "for 119 devices", or why there is no number */
};

/* Returns true if the text of a cell needs "at least". */
bool report_cell_is_minimum(const struct report_cell *cell);

struct report_row {
	char id[MEMBER_NAME_MAX + 1]; /* for programs */
	char label[REPORT_LABEL_SIZE];
	enum unit unit;
	bool is_total;
	bool is_detail; /* only for the workbook and JSON: others have it in `more` of a cell */
	struct report_cell cell[REPORT_COLUMNS_MAX];
};

struct report_table {
	const char *id, *title, *heading; /* heading: of the labels */
	const char *note;                 /* NULL: none */
	bool has_names;                   /* Programs need the labels too, which people typed. */
	unsigned columns, rows;           /* a table without rows is not shown */
	unsigned hidden_columns; /* further columns without numbers, for JSON and the workbook */
	struct report_column {
		const char *id;
		char title[REPORT_LABEL_SIZE];
	} column[REPORT_COLUMNS_MAX];
	struct report_row row[REPORT_ROWS_MAX];
};

enum {
	REPORT_FIGURES,
	REPORT_STOCK,
	REPORT_COSTS,
	REPORT_BALANCE,
	REPORT_MONTHS,
	REPORT_PLACES,
	REPORT_PRESCRIBERS,
	REPORT_WORKSHOPS,
	REPORT_TABLES
};
/* The columns of the tables of months and places. */
enum { REPORT_GIVEN, REPORT_LOW_INCOME, REPORT_GIVEN_EARLIER };

struct report {
	struct report_scope scope;
	bool french, is_hub;
	bool is_compared; /* with the same months one year earlier */
	int64_t made_ms;
	unsigned threshold;
	const char *confidential; /* the warning of a hub's own numbers, or NULL */
	char period[REPORT_LABEL_SIZE], comparison[REPORT_LABEL_SIZE];
	char subject[VALUE_TEXT_SIZE
		     + AREA_NAME_SIZE]; /* the agreement or the territory; typed by a person */
	struct report_table table[REPORT_TABLES];
	struct buffer gaps, method; /* owned; sentences, each followed by a NUL */
};

/* Returns NULL on a fault. */
struct report *report_make(const char *home, const struct report_scope *scope, bool french,
			   struct fault *f);
void report_destroy(struct report *r); /* r may be NULL */

/* Returns the sentence after `at`, or the first one if that is NULL; NULL after the last. */
const char *report_next_sentence(const struct buffer *sentences, const char *at);
/* "at least 870 kg", "148 in 236 h" or "–". Returns out. */
#define REPORT_CELL_SIZE (2 * REPORT_LABEL_SIZE)
const char *report_cell_text(const struct report_cell *cell, char out[REPORT_CELL_SIZE]);

json_t *report_json(const struct report *r);
/* These append a file to out. */
int report_book(const struct report *r, struct buffer *out, struct fault *f);
int report_pdf(const char *home, const struct report *r, struct buffer *out, struct fault *f);

/* --- a workshop's agreements with its funders, and their budgets, in its private database --- */

/* Appends the names in alphabetical order, each followed by a NUL. */
int agreements_list(const char *home, struct buffer *out, struct fault *f);
/* Returns 1 if the agreement has a budget for that year, 0 if not, or -1. */
int agreement_budget(const char *home, const char *name, unsigned year, struct budget *out,
		     struct fault *f);

/* The terms of an agreement as a person types them. NULL or "" selects the default. */
struct agreement_terms {
	const char *euros;           /* default: no budget */
	const char *advance_percent; /* default: ADVANCE_PERCENT */
	bool has_tax;
};
/* Declares an agreement, and replaces its terms for that year. */
int agreement_save(const char *home, const char *name, unsigned year,
		   const struct agreement_terms *terms, struct fault *f);

#endif
