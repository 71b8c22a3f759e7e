/*
 * Import turns the reports of tools into events, and passes lists to the module `lists`.
 *
 * cli/workshop/files parses the files. This module decides which device they are about, records
 * them through a batch, and puts every doubtful item into the review list. doc/spec/import.md has
 * the rules.
 *
 * Invariants:
 * - Event ids are derived from the content, so a repeated import records nothing twice.
 * - A failed wipe counts at once, even while a question about it waits.
 * - Nothing that a bench sends makes a device count as erased without a person.
 *
 * An import may need a dialogue. Its explanations and questions go to the observer. If the observer
 * cannot ask, an import that lacks an answer fails, and its result lists what is missing.
 */
#ifndef TRAC_CLI_IMPORT_H
#define TRAC_CLI_IMPORT_H

#include <jansson.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/table.h"
#include "cli/core/review/review.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/files/upload.h"
#include "cli/workshop/lists/lists.h"
#include "proto/ident/ident.h"
#include "store/private/inbox_reports.h"

/* The most files in one import, and the deepest nesting of its directories. */
#define IMPORT_FILES_MAX 4096
#define IMPORT_DEPTH_MAX 16

/* A range of indexes in this node's log. It is empty if `end` is 0. */
struct import_range {
	uint64_t first, end;
};

struct import_caller {
	const char *home;
	bool french;
	bool wants_result; /* The caller presents the result, and its errors, by itself. */
	struct import_range *recorded; /* It grows to include the new events. It may be NULL. */
};

/* --- importing --- */

/* The texts are as the user typed them, or NULL. */
struct import_request {
	struct import_caller caller;
	char *const
		*path; /* files or directories; without any, the stored reports are read again */
	int count;
	const char *date; /* for the files without one: a date, or "mtime" */
	const char *date_order;
	const char *map; /* the path of a mapping */
	const char *encoding;
	const char *sheet, *donor, *donor_name, *sensitivity; /* only for a single list */
	/* The answers of a person who sees the questions of a single list, or NULL. */
	const struct map *answers;
	uint64_t confirmed; /* the warnings that are confirmed for all events */
	bool is_dry_run;
	bool again; /* Devices that are here have arrived again, and undone events count again. */
	bool own_disks; /* Each computer has wiped its own disks. */
	bool no_names;  /* No text is a personal name. */
};

/* Sets *result to the object that trac help import describes, or to NULL. The caller frees it, also
 * after a failure. It is JSON because the app imports in a child process. */
int import_run(const struct import_request *q, json_t **result, struct fault *f);

/* --- the question "which disk?", which follows the recording --- */

/* Returns the references of the events in the range that need the question, as
 * [{"reference", "device", "event"}], or NULL. Only the last LOOKUP_LIST_MAX events are read. */
json_t *import_find_disk_questions(const struct import_caller *c, struct import_range range,
				   struct fault *f);
/* Asks about the events in c->recorded if the observer can ask, and records the answers. The
 * import stands without them, so errors go to the observer. */
void import_ask_disks(const struct import_caller *c);

/* --- presenting a result --- */

/* Looks up the whole histories of the devices in a lookup of references. Those events alone can
 * make a device seem erased. query_clear() must follow, also after a failure. */
struct query;
int import_read_devices(const struct query *events, struct query *out, struct fault *f);

/* Names an element of "left_out" or "not_wiped", as in "WL1A2B3C (ST1000LM035)". */
#define DISK_WORDS_SIZE (2 * FOUND_TEXT + 4)
void disk_words(const json_t *one, char out[DISK_WORDS_SIZE]);
/* Returns the translated sentence for an element of "left_out", with %s for its name. */
const char *left_out_format(const json_t *one);

/* --- the rules that lists of requests share --- */

/* Parses "day-first" or "month-first". NULL leaves the order undecided. */
int dates_parse_option(const char *value, enum date_order *out, struct fault *f);
/* Decides the order of day and month in a list, after its first reading. */
int import_order_dates(const char *home, enum date_order answer, bool is_dry_run, const char *path,
		       struct list *l, bool *is_ambiguous, struct fault *f);

/* --- deciding the items of the review list --- */

/* The reasons for a dismissal are fixed words, so that they contain no personal data. */
struct review_reason {
	const char *word, *french;
	const char *text; /* an untranslated sentence */
};
#define REVIEW_REASONS 5
extern const struct review_reason review_reason[REVIEW_REASONS];

struct review_request {
	struct import_caller caller;
	const char *items; /* a number, or a list such as "2-6,8" */
	bool dismisses;
	bool is_retry;      /* An acceptance confirms nothing. */
	const char *reason; /* for a dismissal; the observer is asked if it is NULL */
	char *const *field; /* for an acceptance: "FIELD=VALUE" */
	int count;
	const char *date; /* for the items without a valid one, or NULL */
	json_t *decided;  /* an array that receives the decided items, or NULL */
};
/* Accepts or dismisses the items, until one is refused. */
int review_decide(const struct review_request *q, struct fault *f);
/* Records those of the items that no rule refuses any more. The others go on waiting. */
int review_retry(const struct review_request *q, struct fault *f);
bool review_is_numbers(const char *word);

/* These describe the items that wait, or all of them. */
json_t *review_list(const struct waiting *r, bool all);
void review_tabulate(const struct waiting *r, bool all, struct text_table *t);
/* Suggests the command that imports a list which waits as a whole. */
void review_tell_list(const struct waiting *r, const struct waiting_item *i);
struct waiting_item *review_find_number(struct waiting *r, const char *number, struct fault *f);
/* Guesses the device of a wiped disk: "own" for the computer that wiped it, "none", or "". */
const char *review_likely(const struct waiting_item *i);

/* --- the inbox: the reports that benches have delivered, and that wait for a person --- */

/* One import must be able to take the whole inbox. Each bench may use half of it. */
#define INBOX_PARTS_MAX 4000
#define INBOX_BYTES_MAX (128 * 1024 * 1024)

/* Stores a report durably, and then tries to record its failed wipes; tracd need not run. Returns
 * 1, 0 if the same content was delivered before, or -1. FAULT_FULL: there is no space. */
int inbox_add(const struct import_caller *c, const char *bench, const char *name,
	      const struct upload *upload, struct inbox_report *out, struct fault *f);
/* Records the failed wipes that could not be recorded on arrival. */
int inbox_record_failures(const struct import_caller *c, struct fault *f);

/* The waiting reports of one bench. */
struct inbox_bench {
	const char *name;
	const struct inbox_report *report; /* the oldest first */
	unsigned count, wipes, failures;
	unsigned urgent; /* reports in the state INBOX_URGENT */
	int64_t last_ms;
};

struct inbox {
	struct inbox_reports reports;
	unsigned bench_count;
	struct inbox_bench *bench; /* by name */
	int64_t last_number;
};

/* inbox_clear() must follow, also after a failure. */
int inbox_load(struct inbox *out, const char *home, struct fault *f);
void inbox_clear(struct inbox *in);

/* A zeroed struct selects all waiting reports. */
struct inbox_selection {
	const char *bench;   /* NULL or "": all */
	int64_t first, last; /* numbers; last 0: no limit */
};

struct inbox_result {
	unsigned reports;         /* that have left the inbox */
	unsigned failures;        /* in these reports */
	uint64_t recorded, known; /* events: new, and recorded before */
	unsigned questions;       /* all items that now wait in trac review */
};

/* Imports the reports, as trac import would. own_disks: as its option --own-disks. */
int inbox_record(const struct import_caller *c, const struct inbox_selection *which, bool own_disks,
		 struct inbox_result *out, struct fault *f);
/* Deletes the reports. Their failed wipes are recorded first, and remain valid. */
int inbox_discard(const struct import_caller *c, const struct inbox_selection *which,
		  struct inbox_result *out, struct fault *f);

/* Takes the files of DIRECTORY/BENCH/ into the inbox, and calls inbox_record_failures(). Repeats
 * both every second, unless `once` is set. Errors go to the observer. */
int inbox_watch(const struct import_caller *c, const char *directory, bool once, bool logs_reports,
		struct fault *f);

#endif
