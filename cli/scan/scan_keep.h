/*
 * Earlier versions of trac scan and trac web kept what waited in files of the person. Now nothing
 * waits: what is left there is shown once, and recorded or dropped by an answer. Events have fixed
 * ids, so one that is sent again is recorded once.
 */
#ifndef TRAC_SCAN_SCAN_KEEP_H
#define TRAC_SCAN_SCAN_KEEP_H

#include <limits.h>

#include "cli/actions/act_commit.h"
#include "cli/actions/talk.h"

/* Whose files: they lie in folders of these names. */
#define KEPT_BY_SCAN "trac-scan"
#define KEPT_BY_WEB "trac-web"

/* Adds the events of the first such file about that home to those that wait, and writes its path;
 * "": there is none. Who has asked what becomes of them removes it. */
void scan_kept_read(const char *by, const char *home, struct talk *s, char path[PATH_MAX]);
/* How many events are left in all files about that home. */
unsigned scan_kept_count(const char *by, const char *home);

/*
 * Sends the pending events; *sent: how many of them are on disk, for talk_sent(), which is due also
 * after a failure. Each has a fixed id, so sending it twice records it once. Opens b again if its
 * connection is closed. act: the action that the events belong to, or NULL.
 */
int scan_send(const struct talk *s, struct batch *b, const char *home, struct act_commit *act,
	      unsigned *sent, struct fault *f);

#endif
