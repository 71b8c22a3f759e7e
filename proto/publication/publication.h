/*
 * Publication: which indicators anybody may see, how small counts stay secret, and the signed texts
 * that make published numbers reproducible. Pure.
 */
#ifndef TRAC_PROTO_PUBLICATION_H
#define TRAC_PROTO_PUBLICATION_H

#include "proto/indicators/indicators.h"
#include "proto/note/keys.h"
#include "proto/tree/tree.h"

/* --- published indicators --- */

enum published_number {
	PUBLISHED_HOUSEHOLDS,
	PUBLISHED_ERASED,
	PUBLISHED_SURE, /* as HOUSEHOLD_ALL and so on */
	PUBLISHED_GIVEN,
	PUBLISHED_DATA_LEFT,
	PUBLISHED_COLLECTED,
	PUBLISHED_MADE,
	PUBLISHED_MADE_SURE,
	PUBLISHED_PEOPLE,
	PUBLISHED_WASTE,
	PUBLISHED_COUNT
};

struct published {
	const char *id;    /* of figure_table.c */
	bool by_household; /* by the recipient's département; else by the workshop's */
};
extern const struct published published_figure[PUBLISHED_COUNT];

/* The name and the definition of each published indicator, in French and then in English. The
 * formulas of figure_table.c are for analysts, and refer to each other by their codes. */
struct published_text {
	const char *name[2], *meaning[2];
};
extern const struct published_text published_text[PUBLISHED_COUNT];

/* The columns of the figures, in their order. */
struct figure_column {
	enum published_number number;
	const char *name;  /* in CSV */
	const char *title; /* French, for people */
};
extern const struct figure_column figure_column[PUBLISHED_COUNT];

/*
 * --- counts of low-income households (doc/spec/indicators.md#the-count-of-a-year) ---
 *
 * I03 and its parts are published only for years that have ended. The hand-overs of a territory
 * form a remainder, whose count is published as a rounded lower bound. Later hand-overs form more
 * remainders. No hand-over is in two of them, so that no two bounds can be subtracted.
 *
 * The counts are derived from tables that only grow, and therefore never change.
 */

#define HOUSEHOLDS_DAY 10 /* in UTC */
#define HOUSEHOLDS_BYTES_MAX ((size_t)8 * 1024 * 1024)

enum { HOUSEHOLD_ALL, HOUSEHOLD_ERASED, HOUSEHOLD_SURE, HOUSEHOLD_NUMBERS }; /* I03, I03e, I03c */

/* Months are MONTH_NUMBER(). */
struct household_row {
	uint16_t month; /* December for a whole year */
	uint16_t kept;  /* the last month that was over when this was counted */
	char place[4];  /* "31"; "": not known; "R76": recorded late in that region */
	uint32_t given; /* devices, whoever got them (I03t) */
	uint32_t of[HOUSEHOLD_NUMBERS];
};

struct households {
	uint16_t until; /* the last month that was over when it was frozen; 0: never */
	unsigned count, room;
	struct household_row *row; /* owned */
};

void households_clear(struct households *h);
void households_add(struct households *h, const struct household_row *row);
/* Takes the unattributed hand-overs out of a table that has one row for each year and place. */
void households_omit_unattributed(struct households *now, const struct backlog *b);
/* Returns the last month that is due to be counted at this time. */
unsigned households_last(int64_t now_ms);
/* These convert a table to text and back. The second reads the rows that were frozen up to `last`,
 * and returns -1 if the text is malformed. */
void households_write(const struct households *h, struct buffer *out);
int households_read(struct span text, unsigned last, struct households *h);
/* Returns true if a count passes the test of secrecy. */
bool household_is_safe(int64_t given, int64_t households, unsigned threshold);

/* Writes the region of a place, such as "R76", or "" if it is in none. */
void household_region(const char *place, char out[4]);

/* Only releases up to 1.6.0 added to the first two. They published counts by month and quarter. */
enum published_table { TABLE_OF_MONTHS, TABLE_OF_LATE, TABLE_OF_YEARS, PUBLISHED_TABLES };

struct published_tables {
	struct households of[PUBLISHED_TABLES];
};

void published_tables_clear(struct published_tables *t);
/* Reads the tables as they were at the count of `last`. Clear them also after a failure. */
int published_tables_read(const Trac__HorizonReply *r, unsigned last, struct published_tables *out);
/* Returns true if a server must replace its own tables with those of another one. */
bool published_tables_are_newer(const struct published_tables *other,
				const struct published_tables *own);

/* A published count. */
struct household_told {
	uint16_t month; /* the first */
	uint8_t months; /* 12; in the table of months, 1, or 3 for a département */
	char place[4];  /* "FR", "R76", "31"; "": not known, or in no region */
	bool secret;    /* The numbers are only lower bounds. */
	uint32_t of[HOUSEHOLD_NUMBERS];
};

/* Visits the counts that the table of months has published, up to `last`. */
void months_tell(const struct households *h, unsigned last, unsigned threshold,
		 void tell(void *ctx, const struct household_told *t), void *ctx);

/* Returns true if the count of the month `last` has not been made. */
bool years_are_due(const struct published_tables *t, unsigned last);
/* Adds the hand-overs of ended years that no table has. `now` has a row for each year and place. */
void years_fix(struct published_tables *t, const struct households *now, unsigned last);

/* A term of the total of a year. */
struct year_term {
	uint16_t year;
	uint16_t kept; /* as in struct household_row */
	char place[4];
	uint32_t of[HOUSEHOLD_NUMBERS];
	const struct households *rows; /* of a remainder; NULL for a sum of exact counts */
};

/* Visits the terms of a year, in the order in which they were fixed. */
void years_visit(const struct published_tables *t, unsigned year, unsigned threshold,
		 void visit(void *ctx, const struct year_term *t), void *ctx);
/* Visits all published counts, less what was withdrawn since. A published year has at least the
 * count of AREA_COUNTRY, and is secret in the territories that have none. */
void years_tell(const struct published_tables *t, const struct households *now, unsigned threshold,
		void tell(void *ctx, const struct household_told *t), void *ctx);

/*
 * --- snapshots, which the code calls horizons ---
 *
 * A snapshot gives the size of each log, ordered by origin and including <network>/members. All
 * nodes that hold these entries compute the same indicators.
 *
 *	tracd horizon v1
 *	network <network>
 *	counted <RFC 3339, UTC: 2026-03-02T10:04:11Z>
 *	rules <version> sha256:<hex of the tables by which events are judged>
 *	log <size> sha256:<hex of the root> <origin>
 */

/* 4,096 members with a dozen closed logs each would fit. */
#define HORIZON_BYTES_MAX ((size_t)2 * 1024 * 1024)
#define HORIZON_TIME 21

struct horizon_log {
	char origin[ORIGIN_MAX + 1];
	uint64_t size;
	struct hash root;
};

struct horizon_text {
	char network[NETWORK_MAX + 1];
	char counted[HORIZON_TIME];
	unsigned rules; /* FOLD_RULES */
	struct hash tables;
	unsigned count, room;
	struct horizon_log *log; /* owned */
};

/* The hash of the tables of conf/data that decide what counts: the law, test grids and
 * placeholders. */
void horizon_tables(struct hash *out);
void horizon_add(struct horizon_text *h, const struct horizon_log *log);
/* Orders the logs and appends the text to out. */
void horizon_write(struct horizon_text *h, struct buffer *out);
/* Accepts exactly what horizon_write() writes. FAULT_INPUT. Clear out also after a failure. */
int horizon_parse(struct span text, struct horizon_text *out, struct fault *f);
void horizon_clear(struct horizon_text *h);
/* The log of that name; NULL: none. */
const struct horizon_log *horizon_find(const struct horizon_text *h, const char *origin);

/*
 * --- the signed note of a publication ---
 *
 * It is a C2SP note, signed with the member's log key, that lists the hash of each file. It cannot
 * be mistaken for a checkpoint, because its first line contains spaces.
 *
 *	tracd publication v1
 *	<network>/<member>
 *	made <RFC 3339, UTC: 2026-03-02T10:04:11Z>
 *	months <YYYY-MM> <YYYY-MM>
 *	threshold <N>
 *	sha256:<hex> <file name>
 */

/* The files of a publication that trac reads again: the snapshot, the note, and a bundle with the
 * member log, which proves who signed. The note does not name the last two. */
#define HORIZON_FILE "horizon.txt"
#define PUBLICATION_FILE "publication.txt"
#define MEMBERS_FILE "members.bundle"

/* The note of an activity report names two files: the PDF without its signature, and the report's
 * numbers, whose hash is printed on the first page. */
#define REPORT_PDF_FILE "report.pdf"
#define REPORT_NUMBERS_FILE "report.json"
/* Whether a note with this first file is that of a report. The name may be NULL. */
bool publication_names_report(const char *first_file);

#define PUBLICATION_FILES_MAX 16
#define PUBLICATION_NAME_MAX 63
/* The highest threshold of secrecy. */
#define PUBLICATION_THRESHOLD_MAX 1000

struct publication {
	char origin[ORIGIN_MAX + 1];
	char made[21], from[8], to[8];
	unsigned threshold;
	unsigned count;
	struct published_file {
		char name[PUBLICATION_NAME_MAX + 1]; /* letters, digits, '.', '-' and '_' */
		struct hash hash;
	} file[PUBLICATION_FILES_MAX];
};

/* Appends the text to be signed. FAULT_INPUT: a field is malformed. */
int publication_write(const struct publication *p, struct buffer *out, struct fault *f);
/* Reads a note without checking its signature, so that the caller can find the verifier of the
 * member named in it. FAULT_INPUT when it is no such note. */
int publication_claim(struct span note, struct publication *out, struct fault *f);
/* True if bytes begin like such a note. */
bool publication_is(struct span bytes);
/* Checks the signature with the verifier of the member's log key. FAULT_UNPROVED. */
int publication_check(struct span note, const struct verifier *v, struct fault *f);

#endif
