/* The table of reports that benches have delivered; see cli/workshop/import/import.h. */
#ifndef TRAC_PRIVATE_INBOX_REPORTS_H
#define TRAC_PRIVATE_INBOX_REPORTS_H

#include "proto/base/bytes.h"
#include "proto/tree/tree.h"
#include "store/private/db.h"

#define INBOX_BENCH_SIZE 65
#define INBOX_NAME_SIZE 201

/* The values are stored. */
enum inbox_state {
	INBOX_WAITING = 0,
	INBOX_URGENT = 1, /* waiting, and the failed wipes in it are not recorded yet */
	INBOX_DONE = 2,   /* recorded or discarded; only the hash remains */
};

struct inbox_report {
	int64_t number;
	enum inbox_state state;
	int64_t received_ms;
	char bench[INBOX_BENCH_SIZE];
	char name[INBOX_NAME_SIZE];   /* of the file; may be "" */
	char format[32];              /* report_name() */
	char device[INBOX_NAME_SIZE]; /* identifier of the first machine or disk in it; may be "" */
	unsigned parts;               /* a file may contain several reports */
	unsigned wipes, failures;     /* failures: runs that did not succeed */
	uint64_t size;
};

/* The waiting reports of a bench, or of all benches. */
struct inbox_usage {
	uint64_t reports, parts, bytes;
};

/* Finds a report in any state. Returns 1, 0 if there is none, or -1. */
int inbox_reports_find(struct private_db *db, const struct hash *sha256, struct inbox_report *out,
		       struct fault *f);
/* Inserts a report and sets its number. Deletes an earlier, shorter copy of the same file. */
int inbox_reports_insert(struct private_db *db, struct inbox_report *r, const struct hash *sha256,
			 struct span body, struct fault *f);
/* bench: NULL for all. */
int inbox_reports_usage(struct private_db *db, const char *bench, struct inbox_usage *out,
			struct fault *f);

struct inbox_reports {
	unsigned count, room;
	struct inbox_report *at; /* the caller frees it, also after a failure */
};
/* Lists the waiting reports, by bench and then by number. */
int inbox_reports_list(struct private_db *db, struct inbox_reports *out, struct fault *f);
/* Appends the content of a waiting report. Returns 1, 0 if it no longer waits, or -1. */
int inbox_reports_read(struct private_db *db, int64_t number, struct buffer *out, struct fault *f);

/* Returns 1 if a report is INBOX_URGENT, 0 if none is, or -1. */
int inbox_reports_have_urgent(struct private_db *db, struct fault *f);
/* Changes INBOX_URGENT to INBOX_WAITING. */
int inbox_reports_clear_urgent(struct private_db *db, int64_t number, struct fault *f);
/* Deletes the content of a report. Its hash is kept for a day, to recognise a repeated delivery. */
int inbox_reports_finish(struct private_db *db, int64_t number, int64_t now_ms, struct fault *f);

/* Overwrites a name in the content of a report, which must be text. */
int inbox_reports_erase(struct private_db *db, int64_t number, const char *name, struct fault *f);
/* Deletes the content of a report for good: a restore does not undo it (removals.h). */
int inbox_reports_remove(struct private_db *db, int64_t number, struct fault *f);

#endif
