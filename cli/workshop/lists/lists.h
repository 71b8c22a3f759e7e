/*
 * Imports one list of devices in three stages: plan, ask, apply.
 *
 * lists_plan() reads the list and records nothing. The titles of the columns only propose a
 * reading. The plan presents that reading, and every point that the list leaves open, as questions.
 * Each answer is a line of a mapping, so the caller adds the answers to its request and plans
 * again. lists_apply() records a plan that has no open question.
 *
 * A register is a workshop's own list, in which a row has the whole stay of a device. In any other
 * list, a row is one event. doc/spec/import.md has the rules.
 */
#ifndef TRAC_CLI_LISTS_H
#define TRAC_CLI_LISTS_H

#include <jansson.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/table.h"
#include "cli/core/recording/recording.h"
#include "cli/core/review/review.h"
#include "cli/workshop/files/map.h"

/* The options of trac import that concern a list. A text is NULL if it is not given. */
struct lists_options {
	const char *map; /* the path of a mapping */
	const char *sheet, *date, *donor_name, *encoding;
	char donor[SIRET_SIZE + 1];
	int sensitivity;
	bool again, no_names;
};

/* All pointers are borrowed until lists_free(). */
struct lists_request {
	const char *home, *path;
	const char *name_in_folder; /* NULL for a list that is imported by itself */
	struct lists_options options;
	const struct map *answers; /* The answers override the mapping. May be NULL. */
	bool french, is_dry_run;
	bool is_attended;  /* A person sees the questions and the proposal before the recording. */
	bool wants_result; /* The caller presents lists_result(), so the observer gets no errors. */
	struct batch *batch;
	struct waiting *review; /* the review queue; opened when a row first needs it */
	/* Opens the batch, unless it is open. In a dry run without tracd, it is then offline. */
	int (*connect)(void *context, struct fault *f);
	/* Decides whether the day or the month comes first. `answer` may be NULL. */
	int (*order_dates)(void *context, struct list *l, const char *answer, struct fault *f);
	void *context;
};

struct list_plan;

/* Open questions are not a failure. Sets *out also after a failure. */
int lists_plan(const struct lists_request *q, struct list_plan **out, struct fault *f);
void lists_free(struct list_plan *plan);

/*
 * A question has one of these states:
 *
 *   open      nothing is recorded without an answer
 *   offered   a person is asked once, and may give no answer
 *   optional  an answer may be added
 *   settled   it has a meaning, from a title, a known word, a proposal or an answer
 */
#define LISTS_QUESTIONS_JSON \
	"\"questions\": [{\"key\", \"state\", \"ask\", \"help\", \"subject\", \"type\",\n" \
	"  \"choices\": [[word, label]], \"proposal\", \"answer\", \"meaning\", \"count\": N, \"examples\"}]"
/* Returns the array of LISTS_QUESTIONS_JSON, which the plan owns. */
json_t *lists_questions(const struct list_plan *plan);
/* Returns the question about a date such as 03/04/2026, which reports raise too. */
json_t *lists_date_question(const char *example);
/* Validates a typed answer, and adds it. An empty text accepts the proposal. Returns 1 if the other
 * questions may have changed, 0 if not, or -1. */
int lists_answer(const char *home, const json_t *question, const char *text, struct map *answers,
		 struct fault *f);
/* Shows the columns to the observer and, for a register or with numbers, the other settled
 * questions. A number is the position of its question, from 1. */
int lists_show_reading(struct list_plan *plan, bool with_numbers, struct fault *f);
/* Shows only the columns, with their numbers. */
int lists_show_columns(const struct list_plan *plan, struct fault *f);
bool lists_is_of_column(const json_t *question);
/* Reports to the observer the skipped rows and columns, the doubts, and a register's outcome. */
int lists_explain(struct list_plan *plan, struct fault *f);

enum lists_consent {
	CONSENT_NEEDLESS, /* Nothing was proposed, or nothing would be recorded. */
	CONSENT_OFFERED,  /* A person should confirm the reading. */
	CONSENT_REQUIRED, /* A person must confirm the outcome, or a doubt. */
};
enum lists_consent lists_needs_consent(const struct list_plan *plan);

/* Records the plan, or only checks its rows in a dry run. Fails if a question is open, and then
 * reports to the observer how a mapping answers it. Rejected rows are not a failure here. */
int lists_apply(struct list_plan *plan, struct fault *f);
/* Reports the results of the rows to the observer. Fails if some rows were rejected. */
int lists_report(struct list_plan *plan, struct fault *f);

/* The answer "kind=history" declares that a list is a register. */
#define KIND_REGISTER "history"
#define REGISTER_JSON \
	"\"history\": {\"questions\": [{\"field\", \"cell\", \"ask\", \"choices\",\n" \
	"   \"proposal\", \"asks_siret\"}],\n" \
	"  \"counts\": {\"in_stock\": N, \"sold\": N, \"given\": N, \"lent\": N,\n" \
	"   \"recycled\": N, \"alarms\": N, \"I01\": N, \"I02\": N, \"I03\": N,\n" \
	"   \"erased_by_result\": N, \"erased_by_date\": N, ...},\n" \
	"  \"corrections\": [{\"line\": N, \"device\", \"kind\", \"withdrawn\",\n" \
	"   \"changes\": [{\"field\", \"label\", \"from\", \"to\"}]}],\n" \
	"  \"unsupported\": [{\"indicators\", \"why\"}]}"
/* Returns the object that trac help import describes, or NULL if the file is not a table. */
json_t *lists_result(const struct list_plan *plan);
/* Converts the member "history" of that object to tables: the counts, the corrections and the
 * indicators. */
#define LISTS_OUTCOME_TABLES 3
void lists_tabulate_outcome(const json_t *history, bool french,
			    struct text_table t[LISTS_OUTCOME_TABLES]);

/* An earlier import of the same list. */
struct recorded_before {
	char event[REFERENCE_MAX]; /* the first event that it recorded */
	uint64_t rows;             /* 0 if there was none */
	int64_t at_ms;             /* the time of that import */
	int zone_minutes;
};

/* The summary of a list that the import of a folder reports. */
struct lists_summary {
	bool is_report; /* The file is a workbook with the wipes of a tool, and was refused. */
	uint64_t rows;
	unsigned rejected, waiting;           /* The waiting rows are among the rejected ones. */
	const struct fault *first;            /* the reason for the first rejected row */
	const struct recorded_before *before; /* NULL unless the whole list was skipped */
};
struct lists_summary lists_summarise(const struct list_plan *plan);

/* Returns true if the titles of a file name an identifier and another field. */
bool lists_recognise(const char *path);

/* --- the rules that lists of requests and other files share --- */

/* Returns the name of a field as people read it. */
const char *lists_label(const char *field, bool french);
/* Gives each IMEI of a row its own field, and removes a placeholder serial number beside them. */
int lists_take_imeis(const struct list *list, struct fields *row, struct fault *f);

#define DOUBTS_MAX 24
struct doubts {
	unsigned count;
	struct fault at[DOUBTS_MAX];
};
/* Finds the doubts that a person should check before a list is recorded. */
void lists_find_doubts(const struct list *l, struct doubts *out);

#endif
