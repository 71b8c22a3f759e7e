/* What trac backup notes in the home of a node: when and where it was saved last. tracd and trac
 * judge by it what a lost disk would take. */
#ifndef TRAC_HOME_SAVED_H
#define TRAC_HOME_SAVED_H

#include <limits.h>
#include <stdint.h>

#include "proto/base/fault.h"

/* Exists from the first change of a restore to its last. It lists what a repetition removes. */
#define RESTORE_UNFINISHED "restore-unfinished"
/* Fails if a restore into this home has begun and has not ended. */
int saved_refuse_unfinished(const char *home, struct fault *f);

/* Exists while trac backup --copy fails, and names its destination. */
#define COPY_FAILED "copy-failed"
/* There while the alert_program fails. */
#define PROGRAM_FAILED "alerts-failed"
/* tracd creates the first after an upgrade that changes the rule for "erased". trac reassess
 * creates the second, where the users of a node may write; tracd then removes both. */
#define REASSESS_DUE "reassess-due"
#define REASSESS_DONE "bench/reassess-done"
/* trac reassess --acknowledge creates this file, and tracd removes it with the alert. */
#define CERTIFICATES_ACKNOWLEDGED "bench/certificates-acknowledged"

/* This marker is set by any program that finds damage. A check, repair or restore clears it. */
#define STORE_DAMAGED "store-damaged"
void saved_note_damage(const char *home, bool is_damaged);
/* Creates an empty file with this name in the home, unless it exists. */
int saved_create_marker(const char *home, const char *name, struct fault *f);

struct saved {
	int64_t at_ms;                 /* 0: none known */
	char folder[PATH_MAX];
	bool predates_join;            /* it would restore the node as a standalone workshop */
	bool predates_keys;            /* it lacks the current signing key or recovery code */
};

/* Reads the note of that name: "TIME FOLDER". */
void saved_read(const char *home, const char *name, struct saved *out);

/* trac restore writes to this file how many of the node's own entries the backup had. Private data
 * about later entries was lost. */
#define RESTORED_ENTRIES "restored-entries"
/* Exists until tracd has counted and reported that loss. */
#define RESTORED_UNCOUNTED "restored-uncounted"
/* Reads RESTORED_ENTRIES. false: the file is absent, and *out is 0. */
bool saved_restored_entries(const char *home, uint64_t *out);

/* Whether both are there, on one disk: its partitions are lost together. What lies in memory is
 * lost with any. */
bool saved_together(const char *home, const char *path);

#endif
