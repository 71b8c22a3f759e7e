/*
 * An import under way: from what was found in files to events, or to what waits for a person.
 *
 *	import_file.c      files: read, attached, and what becomes of each
 *	waiting_files.c    files that waited for a person or an inventory, taken up again
 *	machines.c         which files are of one machine; whether two readings are of one disk
 *	whose_disk.c       whose is this disk? Asks tracd, too; serials that two disks have
 *	found_event.c      what was found, as the fields of events and in the words of people
 *	machines_record.c  records machines, unless they may be known
 *	erasures_record.c  records the erasures of logs
 *	groups.c           records many reports at once
 *	remarks.h          successes with a remark, which a person judges
 *	evidence.h         what is recorded before any question
 */
#ifndef TRAC_IMPORT_MACHINE_IMPORT_H
#define TRAC_IMPORT_MACHINE_IMPORT_H

#include <jansson.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/observer.h"
#include "cli/core/recording/recording.h"
#include "cli/core/review/review.h"
#include "cli/workshop/import/machines.h"

/* Two disks of one machine with one serial. */
struct shared {
	struct report_disk one, other;
};

/* The reports whose events wait, to be sent together. */
struct import_group {
	struct buffer file[ATTACH_FILES_MAX]; /* Waiting events cite them, and tracd lacks them. */
	unsigned files;
	size_t bytes;
	unsigned new_events;
	bool has_failed;
};

struct import {
	const struct import_caller *c;
	struct batch batch;
	struct files files;
	struct machines machines;
	struct waiting review;
	struct import_group *group; /* NULL while each event is sent at once */
	unsigned shared_count, shared_room;
	struct shared *shared;      /* owned */
	struct lists_options option; /* --date, --again and --no-names also apply to reports */
	const struct map *answers;  /* of a single list; may be NULL */
	const char *path;           /* the first operand; may be NULL */
	enum date_order dates;      /* --date-order */
	bool dates_told;            /* the person has seen which order is used */
	bool dates_unknown;         /* the person was asked and does not know it */
	char ambiguous[FOUND_TEXT]; /* a date whose file does not show the order; may be "" */
	const char *ambiguous_read; /* the --date-order used for that date; NULL: none yet */
	bool dry;                   /* --dry-run: records nothing */
	bool own_disks;             /* disks of an erasure log belong to its machine */
	bool is_own_answer;         /* a person has just placed a wiped disk in that machine */
	bool repeats_undone;        /* undone events are recorded again, as with --again */
	uint64_t confirmed;         /* --confirm */
	char commune[COMMUNE_SIZE + 1];
	uint64_t rows;              /* number of rows from CSV and JSON lines */
	unsigned taken_up;          /* recorded of files that waited for an inventory */
	json_t *result;                /* for the caller of import_run() */
	json_t *unwiped;            /* owned; disks that were seen and still hold data */
	json_t *left_out;           /* owned; storage that was seen and is not recorded */
	json_t *undone;             /* owned; the ids of the events that stay undone */
	json_t *added;              /* owned by reread_run(); the events that it adds, by id */
};

/* --- the events of one run of a wiping tool --- */

/* The final event, and the provisional failures for the machine that the report names and for the
 * disk's holder. A provisional failure has the report's date or else the time of the import.
 * WIPE_GUESSED is the partial wipe that versions up to 1.5.0 recorded for a success with a remark.
 * The final event replaces it like a provisional failure. */
enum wipe_event {
	WIPE_FINAL, WIPE_HOST, WIPE_DISK, WIPE_HOST_UNDATED, WIPE_DISK_UNDATED, WIPE_GUESSED,
	WIPE_IDS
};

struct wipe_ids {
	uint8_t id[WIPE_IDS][EVENT_ID_SIZE];
	bool is_recorded[WIPE_IDS];
};

/* The final event of a run as it is recorded. */
struct recorded_wipe {
	int64_t time_ms;            /* 0: there is no valid one */
	bool succeeded;
};

/* --- whose is a disk? --- */

/* What tracd knows about the device that holds a disk. */
struct disk_holder {
	unsigned count;             /* number of devices that hold it: 0, 1 or more */
	struct fields identity;     /* owned; identifies the device if count is 1 */
	Trac__MediumType medium_type;
	bool clash;                 /* another disk has this serial: see other */
	struct report_disk other;
	bool told;                  /* this wipe is recorded already, from another file */
	bool is_other;              /* the serial came by USB, and stands for another wipe */
	bool is_loose;              /* it is in no device, and still has data */
	bool is_recorded;           /* this wipe is, from this file or another */
	bool is_known, has_data;    /* an event names the disk; it is not erased now */
	bool has_success;           /* a successful wipe is recorded under this serial */
	bool is_assumed;            /* only a provisional failure of this wipe places it there */
	struct wipe_ids ids;        /* of this wipe */
	struct recorded_wipe final;
	int64_t imported_ms;        /* when the first event of this wipe was recorded; 0: never */
};
/* wipe: of that disk, to find out whether it was told before; or NULL. */
int disk_holder_ask(const struct import *i, const struct report_disk *disk,
		    const struct report_wipe *wipe, struct disk_holder *out, struct fault *f);

struct whose {
	struct fields device;       /* owned; what names it */
	struct report_disk disk;   /* with all that is known of it */
	bool is_told;               /* this wipe is recorded already, from another file */
	bool is_recorded;           /* the same, from this file or another */
	struct wipe_ids ids;
};
struct host;
/* -1 with the client open: *f is the question to a person, and file->likely its likely answer.
 * fields_clear() is due for out->device in any case. h and wipe are NULL without a wipe. */
int disk_whose(struct import *i, struct import_file *file, const struct host *h,
	       const struct report_disk *disk, const struct report_wipe *wipe, struct whose *out,
	       struct fault *f);
/* Whether a log tells that the disk is a part of the machine which wiped it: those of a laptop are
 * built in, unless they came by USB or are too many. A desktop wipes the disks of others. */
bool disk_is_own(const struct report *log, const struct report_disk *disk);
/* Records which serials two disks have, as the files prove it. */
int shared_record(struct import *i, struct fault *f);
/* Refuses a disk whose serial is one of these. */
int shared_check(const struct import *i, const struct report_disk *disk, struct fault *f);
/* Replaces device=CODE, as it was scanned, by the identifiers of the device that is known so.
 * likely: the serial of one that may be new, as only a log names it; or NULL. */
int named_device_find(const struct import *i, const char *likely, struct fields *l,
		      struct fault *f);

/* --- what was found, as events --- */

/* Formats the time in RFC 3339, in the zone given by the tool, else in the local zone of that
 * day. */
void found_date(const struct found_time *t, char out[30]);
/* Refuses a time of a file before which nothing can be recorded. */
int found_check_age(const struct found_time *t, struct fault *f);
/* Adds the date that the file gives, else the one of --date. */
int date_field(const struct import *i, const struct found_time *t, const struct import_file *file,
	       struct fields *l, struct fault *f);
/* Converts the value of a date field; without a zone it is local time. false: it is no date. */
bool date_parse(const char *date, int64_t *ms);
/* Adds the hash of author, files and content, of which the id of an event is made. */
void files_id_add(const char *member, const char *what, const struct hash *hash, unsigned count,
		  const struct found_time *t, struct made_id *id);
/* Asks tracd for that id. */
int import_id(const struct import *i, const char *what, const struct hash *hash, unsigned count,
	      const struct found_time *t, uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* Writes the id that an event of a report has, or will get. Returns 1 if it is recorded, 0 if not,
 * or -1. With --again, an undone event gets a new id, and counts as not recorded. */
int import_id_ask(const struct import *i, const struct made_id *made, uint8_t id[EVENT_ID_SIZE],
		  struct fault *f);
/* The same for an erasure, from the log lines of its run: they do not change when the log grows. */
int wipe_ids_ask(const struct import *i, const struct report_disk *disk,
		 const struct report_wipe *e, struct wipe_ids *out, struct fault *f);
/* Sets the result of this node's wipe with that id, or 0 if it is unknown, undone or replaced. */
int wipe_read_result(struct import *i, const uint8_t id[EVENT_ID_SIZE], Trac__Outcome *out,
		     struct fault *f);
/* Returns true if this import records the events again that a person has undone. */
bool import_repeats_undone(const struct import *i);
/* Adds "serial" and "maker", or another identifier. */
int device_fields(const struct found_device *d, struct fields *l, struct fault *f);
/* Adds the fields of an identified event, without date and device. */
int identified_fields(const struct report *all, struct fields *l, struct fault *f);
/* Adds the fields of a data_erased event of that disk, which the file certifies. */
int erasure_fields(const struct report_wipe *e, const struct report_disk *disk,
		   const struct import_file *file, struct fields *l, struct fault *f);
/* Why it is no success: "Drive Status says "-FAILED-"", or "success". */
void erasure_doubt(const struct report_wipe *e, struct fault *out);
int attachment_field(const struct import_file *file, struct fields *l, struct fault *f);
/* Adds all fields of another list. */
int fields_join(struct fields *l, const struct fields *from, struct fault *f);
/* "HP EliteBook 840 G3 5CG7TEST0V". */
void device_words(const struct found_device *d, char out[200]);

/* Reads and recognises the file at path, or all files below a folder. A file that cannot be read is
 * added with a fault. -1: too many files. */
int files_add(struct files *l, const char *path, struct fault *f);
/* The same for a PDF or a text in UTF-8 that is in memory, and is copied. `path` only names it. */
int files_add_bytes(struct files *l, const char *path, unsigned folder, struct span bytes,
		    int64_t mtime_ms, struct fault *f);

/* An import without files or options. The caller opens its batch and its review list. */
struct import *import_create(const struct import_caller *c);
void import_destroy(struct import *i);
/* Adds the events of the batch to the range that the caller has asked for. */
void import_note_range(const struct import *i);
/* Finds duplicates and machines among the files that were added. Call it before import_record(). */
int files_group(struct import *i, struct fault *f);
/* Records the files, and saves the questions that they raise in the review list. */
int import_record(struct import *i, struct fault *f);
/* Takes the result for the caller. Fails if it is NULL. */
int import_set_result(struct import *i, json_t *result, struct fault *f);

/* --- what becomes of a file --- */

/* Stores the original file in tracd, unless that was done before. */
int import_attach(struct import *i, struct import_file *file, struct fault *f);
/* Adds an event to the batch. */
int import_add(struct import *i, const struct fields *l, const uint8_t id[EVENT_ID_SIZE],
	       struct fault *f);
/* Sends the added events, unless they wait for their group. */
int import_flush(struct import *i, struct fault *f);
/* Returns the number of new events, including those that wait for their group. */
uint64_t import_count_new(const struct import *i);
/* Records one event and counts it for the file; on return of 0 it is on disk. -1 with the client
 * open: the event was refused; with the client closed: the connection to tracd is lost. */
int import_send(struct import *i, struct import_file *file, const struct fields *l,
		const uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* Opens the batch, whose events then form one action in the history. */
int import_connect(struct import *i, struct fault *f);
/* Announces the machines and the disks of all files, so that the hubs are asked once. */
void import_expect(struct import *i);
/* Calls batch_look(). */
int import_look(const struct import *i, const char *identifier, struct view *v, struct fault *f);
/* The path by which the history names the import; "" if there is none. */
const char *import_path(const struct import *i);
/* Counts an event of the file that tracd has recorded, now or before. */
void import_told(struct import_file *file, bool is_new);
/* What it has recorded: [{"first": "alpha/12", "count": 3}]; null: too many events of others lie
 * between. */
json_t *import_entries(const struct import *i);
/* Names one of these runs of events as trac undo accepts it, such as "alpha/12-14". */
#define RANGE_SIZE (REFERENCE_MAX + 24)
const char *import_name_run(const struct batch *b, unsigned index, char out[RANGE_SIZE]);

struct progress;
/* Machines or files, by their numbers. */
struct reports {
	unsigned count;
	/* Returns false if recording that report needs its events to be in the log. */
	bool (*may_join)(struct import *i, unsigned number);
	int (*record)(struct import *i, unsigned number, struct fault *f);
};
#define GROUP_WIPES_MAX 64
int groups_record(struct import *i, const struct reports *all, struct progress *p, struct fault *f);
/* Takes the bytes of a file, which is stored before the events of the group. */
int group_take_file(struct import *i, struct buffer *bytes, struct fault *f);

/* Records all machines; what leaves a doubt waits. */
int machines_record(struct import *i, struct progress *p, struct fault *f);
/* Has the disks wait that hung at a USB port of a machine, when all else is recorded: they are
 * probably none of it. One that hung at several machines is the bench's own. */
int plugged_wait(struct import *i, struct fault *f);
/* Calls erasures_record() for all files that are due. */
int erasures_record_all(struct import *i, struct progress *p, struct fault *f);
/* Records the erasures of an nwipe log; what leaves a doubt waits. */
int erasures_record(struct import *i, struct import_file *file, struct fault *f);
/* Adds a wipe of the file to the review list, or updates its item. *f is the reason. */
int erasure_wait(struct import *i, struct import_file *file, const struct report_wipe *e,
		 struct fault *f);
/* Adds to the event of a wipe the PDF certificate that has waited for its remark, if any. */
int attach_waiting_pdf(struct import *i, const struct report *log, const struct report_wipe *e,
		       struct fields *l, struct fault *f);
/* Records what nobody could assign, or has it wait. */
int import_rest(struct import *i, struct import_file *file, struct fault *f);

/* Adds the file, or the part of it at that line, to the review list; file->fault is the reason, and
 * what is told in the language of the reader. */
int import_wait(struct import *i, struct import_file *file, unsigned line, const struct fault *what,
		struct fault *f);
/* The item of the file, or of the part of it at that line. An earlier version kept all reports of a
 * file together: what a person decided of that holds. NULL: it is not in the list. */
struct waiting_item *import_waits(struct import *i, const struct import_file *file, unsigned line);
/* Reads the file of an item again, from tracd if it is gone or changed. import_file_clear() is due
 * also after a failure. */
int waiting_file_open(struct import *i, const struct waiting_item *item, struct import_file *file,
		      struct fault *f);
/* Records what waits because nobody knew which device has the disk, and the machines of this import
 * now tell, or those that a person has just said to be in a device: learnt, or NULL. If learnt is a
 * wipe report, the items keep waiting, and only their failures are brought up to date. */
int waiting_files_record(struct import *i, const struct report *learnt, struct fault *f);

/* --- lists --- */

/* Imports a single list. Returns 1 if the file is a workbook with the wipes of a tool. */
int import_list(struct import *i, const char *path, struct fault *f);
/* Imports a list that was found among other files. */
int import_list_among(struct import *i, struct import_file *file, struct fault *f);
/* Imports JSON lines found among other files: invalid lines are reported, the others recorded. */
int json_lines_record(struct import *i, struct import_file *file, struct fault *f);

#endif
