/*
 * Publication: which indicators anybody may see, how small counts stay secret, and the signed texts
 * that make published numbers reproducible. Pure.
 */
#ifndef TRAC_PROTO_PUBLICATION_H
#define TRAC_PROTO_PUBLICATION_H

#include "proto/indicators/indicators.h"
#include "proto/note/keys.h"
#include "proto/tree/tree.h"

/* --- published indicators: by the recipient's place for hand-overs, else by the workshop's --- */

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
	bool by_household; /* else by the département of the workshop */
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
 * --- counts of low-income households (I03 and its parts) ---
 *
 * They are published once: each month for France and its regions, and each quarter for the
 * départements. A count of 2 identifies households, and 12 out of 12 reveals the situation of all.
 * A count is therefore published only if it, and the remaining hand-overs of its place, both reach
 * the threshold. The sum of the hidden counts follows from the total, so it must pass the same
 * test; otherwise another count is hidden. If France fails the test, all counts of that month are
 * secret, and only rounded lower bounds are published.
 *
 * A month is counted on the 10th of the next one and then frozen, so that a later return reveals no
 * household. Late hand-overs of a region are added once they pass the test by themselves.
 */

#define HOUSEHOLDS_DAY 10 /* in UTC */
#define HOUSEHOLDS_BYTES_MAX ((size_t)8 * 1024 * 1024)

enum { HOUSEHOLD_ALL, HOUSEHOLD_ERASED, HOUSEHOLD_SURE, HOUSEHOLD_NUMBERS }; /* I03, I03e, I03c */

/* Months are year * 12 + month - 1. */
struct household_row {
	uint16_t month;
	uint16_t kept;  /* the last month that was over when this was counted */
	char place[4];  /* "31"; "": not known; "R76": recorded late in that region */
	uint32_t given; /* devices, whoever got them (I03t) */
	uint32_t of[HOUSEHOLD_NUMBERS];
};

struct households {
	uint16_t until; /* the last month that was over when it was frozen; 0: never */
	unsigned count, room;
	struct household_row *row; /* owned */
	bool failed;               /* no memory */
};

void households_clear(struct households *h);
/* Adds the row of a month and a département, in any order. */
void households_add(struct households *h, const struct household_row *row);
/* Takes the unattributed hand-overs out of the rows without a place. */
void households_omit_unattributed(struct households *now, const struct backlog *b);
/* Returns the last month that is due to be counted at this time. */
unsigned households_last(int64_t now_ms);
/* Freezes the months up to `last` that `kept` lacks, and the hand-overs that came late. */
void households_keep(struct households *kept, const struct households *now, unsigned last,
		     unsigned threshold);
/* Appends the rows that another hub has counted since kept->until, except those of months for which
 * the two tables already differ. Leaves kept->until unchanged. */
void households_adopt(struct households *kept, const struct households *other);
/* Counts the months up to other->until that households_adopt() left out, and sets kept->until. */
void households_keep_rest(struct households *kept, const struct households *other,
			  const struct households *now, unsigned threshold);
/* Whether two tables have the same rows for a month, up to the last count of both. */
bool households_agree(const struct households *a, const struct households *b, unsigned month);
/* Whether the rows of another hub's table from `first` on count only hand-overs that are counted
 * here now. If so, the table cannot overstate a number, nor make a lower one appear exact. */
bool households_are_supported(const struct households *other, unsigned first,
			      const struct households *now);
/* These convert a table to text and back. The second reads the rows that were frozen up to `last`,
 * and returns -1 if the text is malformed. */
void households_write(const struct households *h, struct buffer *out);
int households_read(struct span text, unsigned last, struct households *h);
/* Returns true if a count passes the test of secrecy. */
bool household_is_safe(int64_t given, int64_t households, unsigned threshold);

/* A published or secret count. */
struct household_told {
	uint16_t month; /* the first */
	uint8_t months; /* 1; 3 for a département; 12 for what a year adds to those */
	char place[4];  /* "FR", "R76", "31"; "": not known, or in no region */
	bool secret;
	bool late;                      /* has more hand-overs than when it was frozen */
	uint32_t of[HOUSEHOLD_NUMBERS]; /* lower bounds if it is secret, usually 0 */
	uint32_t withdrawn;             /* hand-overs that it has lost since */
};

/* Visits the counts of the months up to `last`. */
void households_tell(const struct households *h, unsigned last, unsigned threshold,
		     void tell(void *ctx, const struct household_told *t), void *ctx);
/* Visits, with only `late` and `withdrawn` set, each period and place whose number of hand-overs
 * has changed since it was frozen. That number is public. */
void households_tell_late(const struct households *kept, const struct households *now,
			  unsigned last, void tell(void *ctx, const struct household_told *t),
			  void *ctx);
/* Writes the region of a place, such as "R76", or "" if it is in none. */
void household_region(const char *place, char out[4]);

/*
 * --- the remainders of a year (doc/spec/indicators.md#the-total-of-a-year) ---
 *
 * Once a year has ended, the hand-overs of a territory that none of its exact counts covers form a
 * remainder, whose count is published as a rounded lower bound. Later hand-overs form further
 * remainders. No hand-over is in two of them, so that no two bounds can be subtracted.
 *
 * Remainders are computed from two tables that only grow, and therefore never change. `kept` is the
 * table above. `late` has the hand-overs that each monthly count found in addition to the first
 * count of their month, by département.
 */

/* Adds the hand-overs that neither table has, and sets late->until to kept->until. */
void remainders_keep(struct households *late, const struct households *kept,
		     const struct households *now);
/* Appends the newer rows of another hub, for the months on which both hubs agree, and counts the
 * other months. Returns false, and changes nothing, if those rows would overstate a count. */
bool remainders_adopt(struct households *late, const struct households *kept,
		      const struct households *other_late, const struct households *other_kept,
		      const struct households *now);

/* A term of the total of a year. */
struct year_term {
	uint16_t year;
	uint16_t kept; /* as in struct household_row */
	char place[4];
	uint32_t of[HOUSEHOLD_NUMBERS];
	const struct households *rows; /* of a remainder; NULL for a sum of exact counts */
};

/* Visits the terms of a year, as of late->until, in the order in which they were fixed. */
void remainders_visit(const struct households *kept, const struct households *late, unsigned year,
		      unsigned threshold, void visit(void *ctx, const struct year_term *t),
		      void *ctx);
/* Visits, with `months` set to 12, what each year adds to the counts that households_tell() and
 * households_tell_late() visit for it. */
void remainders_tell(const struct households *kept, const struct households *late,
		     const struct households *now, unsigned threshold,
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
/* -1: no memory. */
int horizon_add(struct horizon_text *h, const struct horizon_log *log);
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
