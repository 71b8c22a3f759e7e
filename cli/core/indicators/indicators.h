/*
 * Indicators answer the second question of the network: how many devices were reused, and for whom?
 *
 * tracd keeps the counters, and asks a hub if it lacks the logs. This module validates a question
 * as people type it, sends it, and returns rows. Each row has a status, because a number may be
 * a range, a lower bound, or not yet known. Front ends format a value only with the functions
 * below, so that the status is never lost.
 */
#ifndef TRAC_CLI_INDICATORS_H
#define TRAC_CLI_INDICATORS_H

#include <stdint.h>

#include "cli/core/client/client.h"
#include "cli/core/output/lang.h"
#include "proto/base/fault.h"
#include "proto/calendar/month.h"
#include "proto/indicators/indicators.h"
#include "proto/input/value.h"
#include "proto/publication/publication.h"
#include "proto/wire/control.pb-c.h"

/* --- rows --- */

/* One line of output. All strings are borrowed. */
struct shown {
	const char *id, *label, *label_fr;
	const char *group; /* the name of its group */
	enum unit unit;
	uint64_t numerator, denominator;
	bool divided;        /* has a denominator, which may be 0 */
	bool towards_target; /* share of a large target: needs more decimals */
	enum figure_status status;
	uint64_t unattributed; /* the hand-overs that it may lack */
	uint64_t withdrawn;    /* part of the numerator that the value omits */
	uint64_t width; /* The upper end of its range exceeds the value by this, or it is 0. */
};

/* Converts an indicator of a reply. Its name is "?" if this version does not know it. */
struct shown shown_figure(const Trac__Figure *figure);
void shown_qualify(struct shown *s, const struct qualified *q);
/* Row i of a reply, with its status. */
struct shown shown_row(const Trac__IndicatorReply *r, size_t i);
/* Writes a value for people with its status: "12", "at least 12" or "not yet known". */
const char *status_text(enum figure_status status, const char *value, char out[NUMBER_TEXT]);
/* Returns true if a row has no value, and does not merely await the monthly reports. */
bool shown_is_blank(const struct shown *s);
/* The value with its unit and status, such as "53.00 EUR" or "431 to 447"; "-" if it is blank. */
const char *shown_value(const struct shown *s, bool french, char out[NUMBER_TEXT]);
/* The same for programs: with a decimal point, without separators, unit or status. "" if there is
 * none. A ratio that is not yet known has the value of the cases that are reported so far. */
const char *shown_plain(const struct shown *s, char out[NUMBER_TEXT]);
/* The upper end of its range in the same form: the value if that is exact, or "" without one. */
const char *shown_at_most(const struct shown *s, char out[NUMBER_TEXT]);
/* Adds a count to another, with its range and its status. */
void shown_add(struct shown *sum, const struct shown *term);
/* "numerator / denominator" of a value; "" for plain sums and for medians. */
const char *shown_parts(const struct shown *s, bool french, char out[2 * NUMBER_TEXT]);

/* --- areas: lists of regions and départements, such as "R76,33" --- */

#define AREA_NAME_SIZE 1024
/* Finds a region, such as "76 Occitanie", by its name or its code. FAULT_USAGE. */
int region_find(const char *typed, const char **region, struct fault *f);
/* Reads two comma-separated lists, which may be NULL. No place of the result contains another. */
int area_read(const char *regions, const char *departments, char out[AREA_SIZE], struct fault *f);
/* Removes the first place from a list. Returns false if there is none. */
bool area_next(const char **area, char place[VALUE_TEXT_SIZE]);
/* Lists the INSEE codes of either the regions or the départements. */
const char *area_codes(const char *area, bool of_regions, char out[AREA_SIZE]);
/* Names an area for people. A long list keeps the codes of its départements. */
const char *area_name(const char *area, char out[AREA_NAME_SIZE]);

/* --- the question --- */

/* Each text is as the user typed it, or NULL. All are borrowed. */
struct indicator_request {
	const char *home;
	char **names; /* the indicators; none selects all */
	unsigned name_count;
	const char *year, *month, *from, *to;
	const char *region, *department; /* comma-separated lists; a workshop may be in either */
	const char *origin, *destination;
	const char *member, *agreement;
	const char *by; /* up to three dimensions, such as "month,department" */
	const char *at; /* the path of a snapshot or of a publication */
	const char *budget, *target;
	bool shows_progress;
};

/* A criterion by which indicators are grouped. */
struct dimension {
	const char *word, *french; /* "month", "mois": both are accepted */
	Trac__GroupBy by;
	const char *title; /* of its column; N_() */
};

/* A NULL word ends the list. */
extern const struct dimension dimensions[];

/* The storage that a message for tracd points to. */
struct asked_room {
	char from[MONTH_SIZE], to[MONTH_SIZE];
	char area[AREA_SIZE], origin[VALUE_TEXT_SIZE], destination[VALUE_TEXT_SIZE];
	char member[MEMBER_NAME_MAX + 1], agreement[VALUE_TEXT_SIZE];
	unsigned dimension_count; /* 0: not grouped */
	const struct dimension *dimension[FIGURE_DIMENSIONS_MAX];
	Trac__GroupBy then_by[FIGURE_DIMENSIONS_MAX];
	/* After a refusal, the member of the request that caused it, such as "from"; or NULL. */
	const char *refused;
};

/* Converts 2026-03, 03/2026 or "mars 2026" to the first form. An error names `option`. */
int asked_month(const char *option, const char *text, char out[MONTH_SIZE], struct fault *f);
/* Writes the name of an agreement as an event would have it. FAULT_INPUT: it is not valid. */
int asked_agreement(const char *text, char out[VALUE_TEXT_SIZE], struct fault *f);
/* Fills the selection and the grouping of a message. */
int asked_fill(Trac__IndicatorRequest *q, const struct indicator_request *a,
	       struct asked_room *room, struct fault *f);

/* --- the answer --- */

#define INDICATOR_NAMES_MAX 128

/* A table points into itself, so do not copy it. */
struct indicator_table {
	/* indicators_prepare() sets these members. */
	struct indicator_request request;
	Trac__IndicatorRequest message;
	struct asked_room asked;
	char *names[INDICATOR_NAMES_MAX];
	uint64_t budget_cents, target;
	/* indicators_query() sets the others. */
	struct buffer horizon;
	Trac__Reply *envelope;
	const Trac__IndicatorReply *reply;
	struct reach reach;
	uint64_t logs, entries, missing; /* sums over the logs that were counted */
	uint64_t unattributed;           /* the hand-overs whose households are not reported */
	unsigned count;
	struct shown *shown;
};

/* Validates a request. It allocates nothing, and does not need tracd. */
int indicators_prepare(struct indicator_table *t, const struct indicator_request *q,
		       struct fault *f);
/* Fills a prepared table. Call indicators_clear() also after a failure. */
int indicators_query(struct indicator_table *t, struct fault *f);
void indicators_clear(struct indicator_table *t);
/* Returns the document of trac indicators --json. */
json_t *indicators_json(const struct indicator_table *a);
/* These write the name of a row's group in dimension i, and in all, as "2026-03 / 31". */
const char *group_part(const char *group, unsigned i, char out[MEMBER_NAME_MAX + 1]);
const char *group_joined(const char *group, char out[2 * GROUP_NAME_SIZE]);
/* Returns such a part for people: in their language, and "-" if it is not known. */
const char *group_text(const struct dimension *d, const char *name, bool french);

/* These return a reply that unpack_free() frees, or NULL. The second has tracd count all events
 * again before it answers the table's question. */
Trac__Reply *indicators_ask(const char *home, Trac__IndicatorRequest *message, struct fault *f);
Trac__Reply *indicators_recompute(const struct indicator_table *t, struct fault *f);

/* --- gaps: why each workshop makes indicators inexact --- */

struct workshop_gaps {
	const Trac__MemberRow *row;
	uint64_t width; /* by how much it widens the range of I03 */
	/* Numbers of hand-overs. */
	uint64_t overdue;     /* of months that are over, but in no total */
	uint64_t awaited;     /* of later months */
	uint64_t unspecified; /* without a detail that I03 needs */
	uint64_t withdrawn;   /* reported, but undone or corrected since */
	uint64_t held, known; /* entries of its log */
	unsigned silent_days; /* 0 unless it is silent */
	bool is_incomplete;   /* It has forked, or only hubs know that it is silent. */
};

struct gap_list {
	Trac__Reply *members;
	unsigned count;
	struct workshop_gaps *at; /* one for each member, in the order of `members` */
	bool has_reports; /* This node reads all monthly reports, so it knows who is late. */
};

/* Finds the gaps in the months and at the workshops that a request selects. Call gaps_clear() also
 * after a failure. */
int gaps_query(const char *home, const Trac__IndicatorRequest *selection, struct gap_list *out,
	       struct fault *f);
void gaps_clear(struct gap_list *list);
/* Appends a phrase with its count, after a semicolon if needed. A count of 0 appends nothing. */
void gaps_append(struct buffer *out, uint64_t count, const char *format, bool french);
/* Appends the gaps that somebody can close, beginning with those that widen I03. */
void gaps_write(const struct workshop_gaps *w, bool french, struct buffer *out);

/* --- the early report: a workshop sends its totals of households before they are due --- */

/* Both return a reply that unpack_free() frees, or NULL. The first only counts what a report would
 * contain. The second writes the report, unless this month has one, and waits some seconds for the
 * connected hubs to hold it. */
Trac__Reply *early_report_preview(const char *home, struct fault *f);
Trac__Reply *early_report_send(const char *home, struct fault *f);

/* --- snapshots: the size of each log at one time, which the code calls a horizon --- */

/* Reads a snapshot from its file or from a publication, whose signed note is then appended to
 * `note`. `note` may be NULL. */
int horizon_file_read(const char *path, struct buffer *text, struct buffer *note, struct fault *f);
/* Has tracd count a snapshot. An empty text receives the present one. The reply lists the workshops
 * that report in those months, which may be NULL. */
Trac__Reply *horizon_compute(const char *home, bool shows_progress, struct buffer *text,
			     const char *from, const char *to, struct fault *f);
/* Has tracd count the snapshot of a request, if it names one, and sets q->at, which borrows from
 * `text`. With `listed`, tracd also keeps what each device contributes. */
int horizon_ask(const struct indicator_request *a, bool listed, Trac__IndicatorRequest *q,
		struct buffer *text, struct fault *f);

/* --- the advance and the balance of an agreement that compensates real costs --- */

/* The usual share of the budget that is paid in advance. */
#define ADVANCE_PERCENT 40

struct budget {
	uint64_t cents;
	unsigned advance_percent;
	bool has_tax; /* it covers the costs recorded with tax, not those before tax */
};

/* In cents. At most one of balance and overpaid is above 0. */
struct settlement {
	uint64_t covered; /* the lesser of the costs and the budget */
	uint64_t advance, balance, overpaid;
};

/* Parses an amount such as 150000 or 150000.50. FAULT_USAGE. */
int budget_read(const char *text, uint64_t *cents, struct fault *f);
struct settlement budget_settle(const struct budget *b, uint64_t costs);

/* The costs, in cents, that make the balance of a table doubtful. */
struct budget_doubts {
	uint64_t of_agreements; /* included, although no agreement was selected */
	uint64_t with_tax;      /* omitted */
};
struct budget_doubts indicators_check_budget(const struct indicator_table *t);

#endif
