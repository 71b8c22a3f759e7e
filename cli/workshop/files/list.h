/*
 * A list that people keep of devices: CSV or a workbook, with titles in French or English,
 * a headline above them, empty rows and a total below. Its rows become the fields of
 * events; what is passed over is counted and told, never dropped in silence.
 *
 *	source.c     the text of the list, whatever the file
 *	header.c     finds the row, or the two rows, with the titles
 *	title.c      what a title means
 *	list.c       opens the list and settles which column is which field
 *	list_rows.c  from rows to fields
 *	list_parts.c the rows that have several devices
 *	cell.c       reads one cell, and refuses what a spreadsheet spoilt
 *	donors.c     the SIRETs of donors whom lists call by name
 */
#ifndef TRAC_FILES_LIST_H
#define TRAC_FILES_LIST_H

#include "cli/core/fields/fields.h"
#include "cli/core/output/csv.h"
#include "cli/workshop/files/date_order.h"
#include "cli/workshop/files/source.h"
#include "cli/workshop/files/title.h"
#include "proto/event/check.h"

/* The values of a column that are shown to a person. */
#define SAMPLES 2

/* Why nothing is recorded of a column. */
enum passed {
	PASSED_NOT,
	PASSED_UNKNOWN, /* nobody knows the title */
	PASSED_UNTITLED,
	PASSED_REMARK, /* no field of any event: remarks, names, places */
	PASSED_NOTE,   /* a note on the device: see cli/core/inventory/inventory.h */
	PASSED_LOCK,   /* It gives an event of its own: see cli/workshop/lists/phones.c. */
	PASSED_DISK,         /* It gives an event of its own, like a lock. */
	PASSED_PART,         /* It shows further devices of its row. */
	PASSED_TWICE,  /* another column is that field */
	PASSED_KIND,   /* events of this kind have no such field */
	PASSED_SCOPE,  /* the number of an inventory, but not whose */
	PASSED_MAP,    /* --map says so */
};

/* What the cells of a column hold: found once, not for each of a million rows. */
enum holds {
	HOLDS_TEXT,
	HOLDS_IDENTIFIER,
	HOLDS_SERIAL,              /* of one device */
	HOLDS_CENTS,
	HOLDS_DATE,
	HOLDS_WORD,                /* one that people write in other ways, too */
};

struct column {
	char *title;               /* owned; as the list has it */
	struct meaning is;
	enum holds holds;
	enum passed passed;
	/* what its cells hold, after a first reading */
	unsigned samples;
	struct quote sample[SAMPLES];
	unsigned rows;             /* of the tables that have the column */
	uint64_t tables;           /* a bit for each of these tables */
	unsigned filled;
	uint64_t filled_with[CSV_COLUMNS_MAX / 64];   /* the bits of list_overlaps() */
	unsigned types;            /* of a loose column, the cells that only say a kind of device */
	bool has_cents, has_whole; /* amounts: 12,50 and 15 */
	unsigned digits_only;      /* serials of digits alone, which may have lost zeros in front */
	unsigned digits_line;      /* the first of them */
	unsigned errors, errors_line;   /* cells where a formula failed, and the first of them */
	unsigned small, large;     /* sizes of memory without a unit that suggest GiB, and MiB */
	const struct kind *optional_in;   /* its events need not have the field; NULL: rows do */
	unsigned unread, unread_line;     /* optional cells of this reading that were left out */
	struct quote unread_text;  /* the first of them */
	char last[TEXT_MAX + 1];   /* the cell of the latest row, for which a ditto mark stands */
	bool keeps_zeros;          /* a serial begins with 0: none was lost */
	bool in_workbook;
	bool may_be_empty;   /* An empty cell is not taken for a merged one. */
	unsigned other_line;       /* the first row that has another serial here, too; 0: none */
	enum date_order date_order;
	struct quote ambiguous;    /* the first date that can be read both ways; "": none */
	bool names_donor;          /* a cell is the SIRET, SIREN or RNA of a donor */
	char *first;               /* owned; of donors and what came from them, the first cell */
	bool differs;              /* and whether another cell says something else */
};

/* The rows of a list are events about devices, unless it is opened with another subject. */
struct list_subject {
	/* Returns false if the title is unknown. */
	bool (*find_title)(const char *title, struct meaning *out);
	/* Returns the field that a mapping names, or NULL. */
	const char *(*find_field)(const char *name, struct fault *f);
};

struct map {                       /* what a person said of the list; see map.h */
	const struct list_subject *subject;
	bool divides_rows;           /* list_next() gives each device of a row in turn. */
	bool accepts_any_table;      /* A table is opened even if none of its titles is known. */
	struct fields values;        /* the meanings of cells, with names such as "status:Parti" */
	struct fields settings;      /* answers that are no fields of events, such as "undated" */
	struct fields column;      /* title and field, "-": pass over */
	struct fields fixed;       /* fields of every row */
};

/* The target of a column whose cells become private notes. */
#define MAP_NOTE "note"

/* A column that only other tables of the list have. */
#define NOWHERE CSV_COLUMNS_MAX

/* The name by which --sheet selects all sheets that hold a list. */
#define ALL_SHEETS "*"

/* A sheet of a workbook that holds a list. */
struct tab {
	const struct sheet *sheet;
	unsigned lines_before;     /* the lines of the earlier sheets in the joined text */
	struct header *titles;     /* owned; may be NULL for the only sheet */
};

/* The devices of a row. Each after the first gets a further line, which list_row_number() omits. */
struct list_parts {
	unsigned next, serials;      /* the next one; how many the cell of serial numbers has */
	bool has_screen, is_screen;  /* One more is a screen; and it is the current one. */
	char *serial;                /* in that cell */
	char *cell[CSV_COLUMNS_MAX]; /* those of the row */
	unsigned added;              /* the further lines so far in this reading */
	struct row_set lines;        /* all of them */
};

struct list {
	struct source source;
	struct csv csv;
	bool is_untitled;          /* refused: no title is known. It may be identifiers alone */
	bool is_guessed;           /* No title is known, but the rows form a table. */
	bool lacks_titles;         /* The table has no titles, so its columns are numbered. */
	bool is_report;            /* refused: it is a list of wipes; see list_read_report() */
	bool is_read;              /* a first reading has seen all cells */
	char separator;
	unsigned first, header_line;   /* the first and the last row with titles */
	char above[128];           /* what stands above the titles, shortened; "": nothing */
	struct quote accented;     /* the first cell that shows how the file was decoded */
	unsigned hidden;           /* rows that a filter of the workbook hides */
	bool skips_hidden;         /* The mapping leaves these rows out. */
	unsigned tabs;             /* the sheets that are read, or among which one must choose */
	struct tab tab[SHEETS_MAX];
	bool needs_sheet;          /* The list is refused, because several sheets hold one. */
	bool reads_struck;         /* list_next() does not refuse rows that are struck through. */
	unsigned table;            /* the number of the current table, from 0 */
	unsigned columns;          /* of all tables: further ones may follow, with own titles */
	struct column column[CSV_COLUMNS_MAX];
	unsigned width;            /* cells that the titles of the current table take */
	unsigned place[CSV_COLUMNS_MAX];   /* of each column in the current table; or NOWHERE */
	unsigned first_width;
	bool has_full_row;         /* a row so far had as many cells as the titles */
	const struct map *map;     /* borrowed; for the titles of further tables */
	bool is_renamed;           /* an exact title has capitals: see list_name() */
	struct fields fixed;       /* fields of every row */
	bool omits_fixed;            /* list_next() does not add those fields. */
	const struct column *loose;    /* older versions read it as a model; or NULL */
	bool donor_owns;           /* numbers of inventories are those of the donor of the row */
	const struct column *maker_in;   /* models that begin with their maker; NULL: not needed */
	struct list_parts parts;
	unsigned heading;          /* the first line that heads a further donation, or 0 */
	unsigned line;             /* of the current row */
	unsigned rows, empty, totals, titles;    /* of this reading; the last three passed over */
};

/* sheet: its name, or NULL. map may hold nothing, and is needed until list_close(), which is due
 * also after a failure. */
int list_open(struct list *l, const char *path, const char *sheet, const struct map *map,
	      struct fault *f);
void list_close(struct list *l);
/* Appends the sheet as CSV, if the file is a workbook into which a tool's list of wipes was saved.
 * Returns false for any other file. */
bool list_read_report(const char *path, const char *sheet, struct buffer *out);

/* Returns 1 with the fields of the next row; 0 at the end; -1 if the row, in l->line, is refused:
 * with FAULT_INPUT the next call goes on behind it, and out has the cells that are good. out NULL:
 * only looks at the cells. */
int list_next(struct list *l, struct fields *out, struct fault *f);
/* The same, but only list_text() has the cells, without their blanks. */
int list_skip(struct list *l, struct fault *f);
/* Begins again at the first row. */
int list_again(struct list *l, struct fault *f);
/* What the current row has in that column, as the list has it; "": nothing. */
const char *list_text(const struct list *l, unsigned column);
/* Returns the sheet that has a line of the text, or NULL for CSV. */
const struct tab *list_tab(const struct list *l, unsigned line);
/* Returns the number that such a line has in its sheet. */
unsigned list_row_number(const struct list *l, unsigned line);
/* Returns true if the current row is struck through. */
bool list_is_struck(const struct list *l);
bool list_is_hidden(const struct list *l);
/* Counts a cell of the current row that cannot be read, and without which the row is recorded. */
void list_leave_out(const struct list *l, struct column *c, const char *text);
/* Refuses a list in which two columns have serials that differ, after a first reading: that of a
 * computer and that of its screen are both called "N° de série". */
int list_check_serials(const struct list *l, struct fault *f);

/* The value that all rows have, or NULL; the column of a field, or NULL. */
const char *list_fixed(const struct list *l, const char *field);
const struct column *list_column(const struct list *l, const char *field);
/* Returns true if the first reading has seen a row that fills both columns. */
bool list_overlaps(const struct list *l, const struct column *a, const struct column *b);
/* The name of a field in the ids of events: the title itself in a list of a program, "Serial",
 * because the first release made its ids of the titles as they stood. */
const char *list_name(const struct list *l, const char *field);
/* Finds which column has the model, after a first reading: that called so, before "Désignation",
 * which is the type of the device when it says no more. */
void list_find_model(struct list *l);
/* Finds whose the numbers of inventories are, after a first reading: an event needs that. The list
 * says it, or they are the donor's; else they are passed over. */
void list_find_owner(struct list *l);
/* After a first reading, gives the answer to the columns whose dates do not show their order.
 * Without an answer, returns one of those dates if a person has to be asked; otherwise NULL. */
const char *list_order_dates(struct list *l, enum date_order answer);
/* Passes over the columns that events of the fixed kind do not have. */
void list_settle(struct list *l);

/* Reads a column as that field from now on, in place of any other column of its tables. */
void list_assign(struct list *l, struct column *c, const char *field);

/* --- list_parts.c --- */

bool list_is_part_field(const char *field);
/* Divides the row that was just read, and makes its first device the current row. */
void list_begin_parts(struct list *l);
/* Makes the next device the current row. Returns false if there is none. */
bool list_next_part(struct list *l);
/* Refuses a row that has another quantity, and describes a screen. `out` may be NULL. */
int list_finish_part(const struct list *l, struct fields *out, struct fault *f);
/* Returns the line of the text for a line of the list. */
unsigned list_text_line(const struct list *l, unsigned line);

/* Returns true for the names of donors whose numbers are in another column. */
bool column_has_donor_names(const struct column *c);

#endif
