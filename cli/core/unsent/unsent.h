/*
 * Earlier versions of trac scan and trac web kept what waited in files of the person. Now nothing
 * waits: what is left there is shown once, and recorded or dropped by an answer. Events have fixed
 * ids, so one that is sent again is recorded once.
 */
#ifndef TRAC_CLI_UNSENT_H
#define TRAC_CLI_UNSENT_H

#include <limits.h>

#include "cli/core/forms/forms.h"

/* Unsaved scans, lost on power failure. */
#define TALK_PENDING_MAX 100

/* Whose files: they lie in folders of these names. */
#define KEPT_BY_SCAN "trac-scan"
#define KEPT_BY_WEB "trac-web"

/* Reads the events of the first such file about that home, and returns their number. `path` is
 * empty if there is none. The caller removes the file once the user has decided. */
unsigned scan_kept_read(const char *by, const char *home, struct fields out[TALK_PENDING_MAX],
			char path[PATH_MAX]);
void scan_kept_clear(struct fields *event, unsigned count);
/* How many events are left in all files about that home. */
unsigned scan_kept_count(const char *by, const char *home);

#endif
