/*
 * The inbox: reports that benches have delivered, and that wait until a person records them.
 * doc/import.md describes it for users.
 *
 * A wipe that did not succeed does not wait. It is recorded on arrival as a provisional failure
 * (evidence.h), so that no command, page or other node calls its device erased. Nothing that a
 * bench sends can make a device count as erased without a person.
 *
 *	inbox.c          adds, lists, records and discards reports
 *	inbox_spool.c    takes the files that an SFTP server writes into a directory
 *	inbox_command.c  trac inbox
 */
#ifndef TRAC_IMPORT_INBOX_H
#define TRAC_IMPORT_INBOX_H

#include <jansson.h>

#include "cli/terminal/verb.h"
#include "cli/workshop/files/upload.h"
#include "store/private/inbox_reports.h"

/* One import must be able to take the whole inbox. Each bench may use half of it. */
#define INBOX_PARTS_MAX 4000
#define INBOX_BYTES_MAX (128 * 1024 * 1024)

/* Stores a report durably, and then tries to record its failed wipes; tracd need not run. Returns
 * 1, 0 if the same content was delivered before, or -1. FAULT_FULL: there is no space. */
int inbox_add(struct context *c, const char *bench, const char *name, const struct upload *upload,
	      struct inbox_report *out, struct fault *f);
/* Records the failed wipes that could not be recorded on arrival. */
int inbox_record_failures(struct context *c, struct fault *f);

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
int inbox_record(struct context *c, const struct inbox_selection *which, bool own_disks,
		 struct inbox_result *out, struct fault *f);
/* Deletes the reports. Their failed wipes are recorded first, and remain valid. */
int inbox_discard(struct context *c, const struct inbox_selection *which, struct inbox_result *out,
		  struct fault *f);

/* --- inbox_spool.c --- */

/* Takes the files of DIRECTORY/BENCH/ into the inbox, and calls inbox_record_failures(). Repeats
 * both every second, unless `once` is set. Logs to c->err. */
int inbox_watch(struct context *c, const char *directory, bool once, struct fault *f);

/* --- inbox_command.c, for trac review --- */

/* [{"bench", "reports", "wipes", "failures", "last"}] */
json_t *inbox_benches_json(const struct inbox *in);
/* Prints the same as a table, and how to record the reports. Prints nothing for an empty inbox. */
int inbox_print_benches(struct context *c, const struct inbox *in, struct fault *f);

#endif
