/* Finds the titles of a list. */
#ifndef TRAC_FILES_HEADER_H
#define TRAC_FILES_HEADER_H

#include "cli/workshop/files/list.h"

/* Letterheads and remarks above a table take a few rows. */
#define HEADER_ROWS 30
#define HEADER_SEPARATORS ",;\t"

struct header {
	char separator;
	unsigned first, line;    /* of the row with the titles, or the upper and lower of two */
	unsigned known;          /* titles that mean something; 0: no header */
	bool is_guessed;         /* No title gives a field, but the rows form a table. */
	bool is_missing;         /* That table has no titles, so its columns are numbered. */
	unsigned cells;
	char *title[CSV_COLUMNS_MAX];   /* owned; "": none */
};

/* Looks for the row with the most known titles, with each separator unless one is given (not 0).
 * Titles in two rows, groups above and names below, are joined. */
int header_find(struct csv *c, char separator, const struct map *map, struct header *out,
		struct fault *f);
/* Replaces `out` with the first row of a table, if the text is one. */
int header_guess(struct csv *c, char separator, struct header *out, struct fault *f);
/* Says why there is no header: -1. */
int header_refuse(struct csv *c, char separator, struct fault *f);
/* Takes the current row for titles. */
void header_take(struct header *out, const struct csv *c);
void header_clear(struct header *h);
/* What --map or the tables say of the i-th title. */
bool header_title(const struct header *h, const struct map *map, unsigned i, struct meaning *out);

/* Finds the columns of these titles, and adds those that no table of the list had so far. */
int list_take_titles(struct list *l, const struct header *h, struct fault *f);
/* Opens the text that the source has now, and finds its titles. */
int list_find_header(struct list *l, struct header *out, struct fault *f);

/* --- tabs.c --- */

/* Returns true if the current sheet is a tool's list of wipes. */
bool tabs_is_report(const struct source *s);
/* Sets l->tab to the visible sheets that hold a list. */
int tabs_find(struct list *l, struct fault *f);
/* Replaces the text of the source with that of all these sheets. */
int tabs_join(struct list *l, struct fault *f);
void tabs_clear(struct list *l);

#endif
