/*
 * Evidence that a device may still hold data. An import records it before it asks any question, so
 * that a device does not count as erased while a question waits. doc/spec/import.md has the rules.
 *
 * A function that returns -1 while the client is still open was refused by tracd.
 *
 *	host.c        the machine that a report names, and whether its dates fit the history
 *	wipe_order.c  whether a failure may have come after a success that seems to be later
 *	evidence.c    records the disks that a report shows and the wipes that did not succeed
 *	unwiped.c     lists the disks that an import has seen and that still hold data
 *	left_out.c    lists the storage that an import has seen and does not record
 *	reread.c      trac import --again: finds this evidence in the reports that were kept
 */
#ifndef TRAC_IMPORT_EVIDENCE_H
#define TRAC_IMPORT_EVIDENCE_H

#include "cli/core/provenance/provenance.h"
#include "cli/workshop/import/machine_import.h"

/* --- host.c --- */

/* The machine that a report names. For a wipe report this is the machine that ran the tool. */
struct host {
	struct fields identity;  /* owned; empty if the report names no machine */
	struct view view;        /* owned */
	const struct life *life; /* in view; NULL if no event is about the machine */
	bool is_received;        /* it has arrived or was inventoried, so it is no mere bench */
};

/* The caller calls host_close(), also after a failure. */
int host_open(const struct import *i, const struct found_device *device, struct host *out,
	      struct fault *f);
void host_close(struct host *h);
/* True if these fields identify the host. */
bool host_is(const struct host *h, const struct fields *device);
/* The part of the view that is this disk and has been in the host; NULL if there is none. */
const struct part_life *host_find_disk(const struct host *h, const struct report_disk *disk);
/* Sets *why if a successful wipe of the disk is recorded in that device and does not count. */
int wipe_explain_void(const struct import *i, const struct fields *device,
		      const struct report_disk *disk, struct fault *why, struct fault *f);
/* True if the events place the part in the host during the whole period. */
bool host_holds(const struct host *h, const struct part_life *p, int64_t from_ms, int64_t to_ms);
/* True if a valid inventory of the host, of exactly that time, has the disk's serial number. */
bool host_lists_disk(const struct host *h, const struct report_disk *disk, int64_t ms);
/* True if a disk has left the host before that time. */
bool host_lost_disk(const struct host *h, int64_t before_ms);
/* True if the host is known to contain a disk that the report does not list. */
bool host_misses_disk(const struct host *h, const struct report *report);

/* True if a report about the device can be of that time. life may be NULL. */
bool time_is_possible(const struct life *life, int64_t ms);
/* Looks up the device of an event and applies time_is_possible(). */
int device_time_is_possible(const struct import *i, const struct fields *device, int64_t ms,
			    bool *out, struct fault *f);
/* Rejects the fields of a data_erased event if a person has to confirm their date: a failure that
 * is older than its device's arrival, or a success on a day on which the device left and came
 * back. */
int wipe_check_date(const struct import *i, const struct fields *event, struct fault *f);

/* --- wipe_order.c --- */

struct wipe_order {
	/* A success and a failure that may have come after it. Both are 0 if there are none. */
	int64_t success_ms, failure_ms;
	int64_t last_ms; /* the latest possible time of that failure, after the success */
	/* a recorded failure that is dated after the run but may have preceded it, or "" */
	char later_failure[REFERENCE_MAX];
};
/* Compares a run with the recorded wipes of its disk. `device` and `serial` may be empty. */
int wipe_order_find(const struct import *i, const struct import_file *file,
		    const struct report_wipe *run, const struct fields *device, const char *serial,
		    struct wipe_order *out, struct fault *f);
/* Rejects the event of a run if a success would then hide a failure that may have come last. */
int wipe_order_check(const struct import *i, const struct import_file *file,
		     const struct report_wipe *run, const struct fields *event, struct fault *f);

/* --- evidence.c --- */

/* Records the built-in disks that the file shows in the host as an identified event, unless the
 * recorded events already state the same. */
int evidence_record_disks(struct import *i, struct import_file *file, const struct host *h,
			  struct fault *f);
/* Records a provisional failure for a run that is no success, unless the run is recorded with a
 * possible date. Does nothing for other runs. */
int evidence_record_failure(struct import *i, struct import_file *file, const struct host *h,
			    const struct report_wipe *e, struct fault *f);
/* Calls both for a file about that machine. Never records a success, and leaves the review list as
 * it is. */
int evidence_record(struct import *i, struct import_file *file, const struct found_device *device,
		    struct fault *f);
/* Retracts the provisional failures of a run, which the event with that id replaces. Sends the
 * batch, in which that event may still wait. */
int evidence_retract_failure(struct import *i, const struct wipe_ids *ids,
			     const uint8_t replacement[EVENT_ID_SIZE], struct fault *f);
/* Retracts the provisional event of an inventory about that device, likewise. */
int evidence_retract_disks(struct import *i, const struct report *inventory,
			   const struct fields *device, const uint8_t replacement[EVENT_ID_SIZE],
			   struct fault *f);

/* --- unwiped.c --- */

/* Sets i->unwiped when all events of the import are recorded. */
int unwiped_find(struct import *i, struct fault *f);
void unwiped_print(const struct import *i);

/* --- left_out.c --- */

/* Adds the storage to i->left_out, unless the reason is EXCLUDED_NOT. */
void left_out_add(struct import *i, const struct import_file *file, const struct report_disk *disk,
		  enum exclusion reason);
/* Warns of each disk that RAID mode hides, and adds it to the wipe log of its machine. */
int hidden_disks_add(struct import *i, struct fault *f);
/* Adds all storage of the import's files that storage_exclusion() excludes. */
void left_out_find(struct import *i);
void left_out_print(const struct import *i);
/* Names the logs that may not list all disks of their computer. */
void selective_logs_print(const struct import *i);

/* --- reread.c --- */

/* Runs trac import --again. */
int reread_run(struct import *i, struct fault *f);

#endif
