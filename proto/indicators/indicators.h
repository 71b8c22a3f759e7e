/*
 * Indicators: their definitions, and how cells become rows with a value and a status. Pure.
 *
 * An indicator, which the code calls a figure, is one measure or the ratio of two. A question
 * selects cells and groups them. A sum computes the measures of each group exactly, including
 * medians, and whatever the order of the cells. Totals of households give ranges, and the backlog
 * tells what these still lack. counters_evaluate() carries out these steps on a store.
 */
#ifndef TRAC_PROTO_INDICATORS_H
#define TRAC_PROTO_INDICATORS_H

#include "proto/base/hashtable.h"
#include "proto/calendar/month.h"
#include "proto/counting/counting.h"
#include "proto/wire/control.pb-c.h"

/* --- definitions --- */

enum unit {
	UNIT_COUNT,
	UNIT_PERCENT,
	UNIT_EUROS, /* numerator in cents */
	UNIT_DAYS,
	UNIT_MINUTES,
	UNIT_HOURS, /* numerator in minutes */
	UNIT_SCORE, /* a mean with two decimals */
	UNIT_KG,    /* numerator in grams */
	UNIT_COUNT_OF_UNITS
};

const char *unit_name(enum unit u); /* such as "percent" */

/* The dimensions that an indicator has. An answer that needs another one omits it. */
enum {
	ALONG_TIME = 1,
	ALONG_WORKSHOP = 2,    /* the member, its place, and all dimensions not named here */
	ALONG_ORIGIN = 4,      /* the département of origin, and the type of donor */
	ALONG_DESTINATION = 8, /* the département of the recipient, and the public */
	NEEDS_PEOPLE = 16,     /* needs the file of trac indicators --population */
	/* Answered only by name, because workshops compare full lists with those of version 1.0. */
	NEEDS_NAME = 32,
};

/* The definition of a figure, from which help, tables, CSV and JSON are made. */
struct figure {
	const char *id;               /* I01 */
	const char *label, *label_fr; /* without commas, because they are printed in CSV */
	enum unit unit;
	enum measure numerator;
	enum measure denominator;         /* MEASURE_NONE: no denominator, or target */
	uint64_t target;                  /* constant denominator: 2,000,000 for I04; 0: none */
	unsigned narrowed;                /* ALONG_ and NEEDS_ bits */
	const char *formula, *formula_fr; /* one sentence */
};

extern const struct figure figures[]; /* ends with a NULL id */
/* Accepts "I03" or "i03". Returns NULL if there is no such indicator. */
const struct figure *figure_find(const char *id);
/* Returns true if the indicator needs the households, which only totals bring to a hub. */
bool stated_only(const struct figure *g);
/* Returns true if the indicator can reveal a detail of a household that is not in the log, such as
 * its situation or a price. `by_party`: it is broken down by party. */
bool figure_reveals_households(const struct figure *g, bool by_party);

enum { SOURCE_STRUCTURES = 1 << 28, SOURCE_PARTIES = 1 << 29, SOURCE_DAYS = 1 << 30 };
/* Returns the counters that an indicator reads, as bits, and whether it distinguishes workshops,
 * parties or numbers of days. */
unsigned figure_source(const struct figure *g);
/* Returns true if the indicator counts the contribution. `value` receives what it adds to the
 * numerator, or its days for a median. `today` is in days since 1970. */
bool figure_counts(const struct figure *g, const struct contribution *c, int64_t today,
		   uint64_t *value);
/* Fails, with advice, unless the indicator counts devices or events that can be listed. */
int figure_listed(const struct figure *g, struct fault *f);

/* --- questions --- */

#define FIGURE_DIMENSIONS_MAX 3
#define FIGURE_NAMES_MAX 128

/* An area is a comma-separated list of places, such as "R76,33". A place is a département, a
 * region, AREA_COUNTRY, or "" if it is unknown. */
#define AREA_COUNTRY "FR"
#define AREA_SIZE 512
bool area_contains(const char *area, const char *department);
/* Refuses a text that is not the code of a département. The error begins with `what`. */
int department_check(const char *what, const char *text, struct fault *f);

/* A selection of cells. Both months are included. 0, "" and NULL select all. */
struct figures_query {
	uint16_t from_month, to_month;
	char area[AREA_SIZE]; /* of the workshops */
	char origin[4], destination[4];
	char structure[MEMBER_NAME_MAX + 1];
	const char *stated_by; /* the only member whose totals count */
	/* Events have the name of an agreement as typed or as a code, so it has two keys. Both are
	 * "" to select what has no agreement. */
	bool has_agreement;
	char agreement[2][AGREEMENT_KEY_MAX + 1];
};
bool figures_asked(const struct figures_query *q, const struct contribution *c);
/* Returns true if the selection includes the workshop of the cell. */
bool figures_asked_of(const struct figures_query *q, const struct contribution *c);

struct indicator_query {
	struct figures_query cells;
	unsigned by_count;
	Trac__GroupBy by[FIGURE_DIMENSIONS_MAX];
	unsigned figure_count; /* 0 selects all that have the dimensions */
	const struct figure *figure[FIGURE_NAMES_MAX];
	/* A grouped answer omits a 0, unless hand-overs may still change it. Answers to other nodes
	 * omit that row too, because they are compared with those of older hubs. */
	bool omits_awaited;
	bool omits_statuses; /* The caller reads only measures, and never evaluation_row(). */
};
/* Refuses an indicator that lacks a dimension of the question. */
int indicator_query_check(const struct indicator_query *q, const struct figure *g, struct fault *f);

/* --- the backlog: hand-overs that await a total, and silent workshops --- */

/* The first month that public numbers cover. */
#define PUBLIC_FIRST_MONTH MONTH_NUMBER(2000, 1)

/* A workshop is silent when no person has recorded an event there for this long. */
#define BACKLOG_SILENT_MS (INT64_C(31) * 24 * 3600 * 1000)

/* Totals are sent on this day of each month, in UTC, so that they include the devices
 * that were recorded late. Months are MONTH_NUMBER(). */
#define REPORT_DAY 3
unsigned report_last_due_month(int64_t now_ms);
int64_t report_due_ms(unsigned month);

struct backlog_counts {
	uint64_t kept;         /* hand-overs whose details are not in a log */
	uint64_t summed;       /* those of them in a total, which has no rows by public */
	uint64_t retained;     /* those of them in the sums of deleted households */
	uint64_t unattributed; /* those of them that no total covers as they are now */
	uint64_t countable;    /* at most so many of these can add to I03 */
	uint64_t withdrawn;    /* in a total, but undone or changed since */
	/* Hand-overs of totals that may have gone to any destination: those without a type, all
	 * that cannot count in I03, and those of which only I03 is listed by destination. */
	uint64_t untyped, unplaced, unlisted;
	uint64_t left_out; /* the unlisted ones that cannot count in I03 */
	bool hides_prices; /* the mode and the price are not in the log either */
	bool is_silent;    /* Events may be missing, because of silence or of a fork. */
	bool is_forked;    /* Events are omitted, because they are in doubt after a fork. */
};

/* One month of a workshop. A silent item applies to all later months too. An item with a
 * destination only limits how many of the withdrawn hand-overs can have gone there. */
struct backlog_item {
	uint16_t month;
	char department[4], destination[4], structure[MEMBER_NAME_MAX + 1];
	struct backlog_counts counts;
	struct {
		uint64_t number, amount;
	} sum[COVERAGE_DESTINATION]; /* of its cells */
};

/* Returns the number of hand-overs that totals or retained sums have of that month. */
uint64_t backlog_covered(const struct backlog_item *at);

/* All zeros is an empty backlog. */
struct backlog {
	unsigned count, room;
	struct backlog_item *item; /* owned */
	struct hashtable index;    /* of the first items */
	bool lacks_destinations;
};

void backlog_clear(struct backlog *b);
/* Adds a cell of COUNT_COVERAGE. Cells must come in the order of month, département and detail. */
void backlog_add_cell(struct backlog *b, const struct contribution *cell);
/* last_ms is the time of the workshop's last event by a person, or 0 if there is none. */
bool workshop_is_silent(int64_t last_ms, int64_t now_ms);
/* Adds a silent workshop. reported_ms is the time of its log's last entry, such as a report. */
void backlog_add_silence(struct backlog *b, const char *structure, const char *department,
			 int64_t last_ms, int64_t reported_ms);
/* Adds a member that has events in doubt. They can concern any month and any destination. */
void backlog_add_fork(struct backlog *b, const char *structure, const char *department);

/* Selects a part of the backlog. Months are MONTH_NUMBER() and included. 0 and NULL
 * select all. */
struct backlog_scope {
	unsigned from, to;
	const char *area, *place, *structure; /* of the workshop; the place is that of a group */
	const char *destination;
};
struct backlog_counts backlog_select(const struct backlog *b, const struct backlog_scope *scope);

/* Writes a summary of the months from 2000 to `last`, without the names of workshops. */
void backlog_write(const struct backlog *b, unsigned last, struct buffer *out);
/* Reads a summary. Sets in->failed if it is malformed. Clear b in any case. */
void backlog_read(struct reader *in, struct backlog *b);

/* --- statuses (doc/indicators.md explains the rule) --- */

/* These values are sent between nodes and never change. */
enum figure_status { FIGURE_EXACT, FIGURE_AT_LEAST, FIGURE_UNKNOWN, FIGURE_SECRET };
/* "exact", "at_least", "unknown" or "secret". */
const char *figure_status_name(enum figure_status status);
/* The same for French spreadsheets. */
const char *figure_status_french(enum figure_status status);

#define NO_UPPER_END UINT64_MAX

struct qualified {
	enum figure_status status;
	uint64_t number;       /* the counted number, without hand-overs that may be withdrawn */
	uint64_t unattributed; /* hand-overs that may belong to it once they are reported */
	uint64_t at_most;      /* or NO_UPPER_END */
};

/* Why a counted number may differ from the true one. */
struct figure_doubts {
	uint64_t unattributed, withdrawn;
	bool is_partial, is_secret;
};

struct qualified figure_status_of(uint64_t counted, const struct figure_doubts *d);

struct public_number {
	/* The low-income counts are by the recipient's place, and all others by the workshop's. */
	bool is_of_households;
	unsigned from, to; /* months, included */
	const char *place; /* "FR", "R76", "31"; "": unknown */
	uint64_t counted;
	bool is_partial; /* it is known to omit something */
	bool is_secret;  /* it is published, but omits what could identify a household */
};

struct qualified public_number_qualify(const struct public_number *n, const struct backlog *b);

/* --- sums --- */

/* A term is what a cell adds to one measure, to one day of a histogram, or to the cells that name
 * one party. Terms with the same key add up modulo 2^64, so a list of terms can replace any cells
 * of one month, département and workshop. The key of a measure is its enum measure. The traits of
 * private hand-overs and the columns of totals follow. MEASURE_NONE counts the cells with
 * activity. */
struct term {
	uint64_t key, count;
};
#define TERM_FIRST_TRAIT ((unsigned)MEASURE_COUNT)
#define TERM_FIRST_COLUMN (TERM_FIRST_TRAIT + TRAIT_COUNT)
#define TERM_FIRST_POINT 128
#define CELL_TERMS_MAX (MEASURE_COUNT + 2)
/* Writes the terms of a change of a cell, and returns their number. `presence` is 1 if the change
 * creates the cell, -1 if it removes it, and 0 otherwise. */
unsigned cell_terms(const struct contribution *c, int presence, struct term out[CELL_TERMS_MAX]);

#define GROUP_SEPARATOR '|'
#define GROUP_NAME_SIZE (FIGURE_DIMENSIONS_MAX * (MEMBER_NAME_MAX + 1))
/* The number of sums that a workshop may choose not to record, such as its costs. */
#define OPTIONAL_SUMS 4

/* The number of measures to which totals add a range. */
#define RANGED_MEASURES 27

struct figure_group {
	char name[GROUP_NAME_SIZE];         /* such as "2026-03|31"; "" without dimensions */
	uint64_t measure[TERM_FIRST_POINT]; /* by the key of a term; the lower end of a range */
	struct {
		uint64_t lower, width;
	} added[RANGED_MEASURES]; /* by totals */
	uint64_t in_part;         /* hand-overs of the totals that it has only a part of */
	bool has_activity;        /* more than reports, weights and lapsed declarations */
	unsigned active, recording[OPTIONAL_SUMS]; /* numbers of workshops */
};

/* The inputs of a sum that no cell has. */
struct figure_frame {
	int64_t today;                 /* days since 1970 */
	unsigned workshops, reporting; /* admitted, and with at least one event */
};

struct figure_sum *figure_sum_create(const Trac__GroupBy *by, unsigned count);
void figure_sum_destroy(struct figure_sum *s);
/* Call these before the first cell. After figure_sum_ask(), other indicators may be wrong. */
void figure_sum_ask(struct figure_sum *s, const struct figure *g);
void figure_sum_frame(struct figure_sum *s, const struct figure_frame *frame);
/* Returns the figure_source() of all that it computes. */
unsigned figure_sum_source(const struct figure_sum *s);
/* Returns true if the month, the département and the workshop decide the group of a cell. */
bool figure_sum_is_coarse(const struct figure_sum *s);
/* Returns false if the sum needs only the terms of measures, and not for each workshop. The caller
 * may then add them directly to the group that figure_group_of() returns. */
bool figure_sum_needs_points(const struct figure_sum *s);
/* Finds or adds the group of a cell, or the unnamed group for NULL. Returns NULL on failure. */
struct figure_group *figure_group_of(struct figure_sum *s, const struct contribution *c);
/* These add a cell, or terms with the dimensions of `like`. A failure is reported at the end. */
void figure_sum_add(struct figure_sum *s, const struct contribution *cell);
void figure_sum_add_terms(struct figure_sum *s, const struct contribution *like,
			  const struct term *term, unsigned count);
/* Ends a sum. Returns its groups, ordered by name; there is at least one. Returns NULL above
 * FIGURE_GROUPS_MAX or FIGURE_POINTS_MAX. */
const struct figure_group *figure_sum_finish(struct figure_sum *s, unsigned *count,
					     struct fault *f);

/*
 * --- ranges ---
 *
 * A question selects hand-overs by what the log shows. If a total has n hand-overs, of which k have
 * a private property and m are selected, between k - (n - m) and the lesser of k and m selected
 * ones have it.
 */

/* The counters whose cells a sum needs only for its ranges. */
#define RANGE_COUNTERS (1U << COUNT_HIDDEN | 1U << COUNT_TOTAL | 1U << COUNT_POOLED)

/* Both arguments are borrowed. */
struct ranges *ranges_create(const struct indicator_query *q, struct figure_sum *sum);
void ranges_destroy(struct ranges *r);
/* Adds any cell of RANGE_COUNTERS of the selected workshops and months. Those of COUNT_POOLED come
 * first, and continue until ranges_last_month(). */
void ranges_add_cell(struct ranges *r, const struct contribution *cell);
/* Returns the last month whose totals are needed, or 0 for all. */
unsigned ranges_last_month(const struct ranges *r);
/* Adds the traits and then the columns of a whole month of a workshop, instead of its cells. */
void ranges_add_month(struct ranges *r, const struct contribution *like, const uint64_t *sums);
/* Adds the ranges to the sum. Returns the households that the authority has declared in them. */
uint64_t ranges_finish(struct ranges *r);

/* --- answers --- */

/* A group of an answer, with all that decides its statuses. */
struct group_backlog {
	struct backlog_counts counts;
	/* The group is a destination, a public or a prescriber, and not the one for which nothing
	 * is known. */
	bool has_destination, has_public, has_party;
	bool is_by_device; /* The question depends on the type or the origin of devices. */
	bool is_partial[OPTIONAL_SUMS]; /* only some of the active workshops record that sum */
};

struct evaluation {
	const struct indicator_query *query; /* borrowed */
	struct figure_sum *sum;
	struct ranges *ranges;    /* NULL unless an indicator needs totals */
	struct figure_sum *total; /* by time and place; only if evaluation_needs_total() */
	struct figure_frame frame;
	struct backlog backlog;
	uint64_t large; /* devices that have too many events to be counted */
	/* evaluation_finish() sets the remaining members. */
	unsigned group_count;
	const struct figure_group *group;
	struct group_backlog *of_group;
	struct backlog_counts open; /* of the whole selection */
	uint64_t declared;          /* see ranges_finish() */
	unsigned along;             /* the ALONG_ bits of the question */
};

struct indicator_row {
	uint64_t numerator, denominator;
	struct qualified value;
};

bool evaluation_needs_total(const struct evaluation *e, struct indicator_query *total);
int evaluation_finish(struct evaluation *e, struct fault *f);
/* Reads an indicator in a group. Returns false if the answer has no such row. */
bool evaluation_row(const struct evaluation *e, const struct figure *g, unsigned group,
		    struct indicator_row *out);
void evaluation_clear(struct evaluation *e);

#endif
