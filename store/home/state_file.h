/* Small files in the home, in which tracd keeps its state for the next start. Backups omit them. */
#ifndef TRAC_HOME_STATE_FILE_H
#define TRAC_HOME_STATE_FILE_H

#include "proto/base/bytes.h"

/* The incidents that the administrator has not cleared. */
#define STATE_INCIDENTS "last-incidents"
/* The answers that a node has received since its quarantine began. */
#define STATE_RECOVERY "last-recovery"

/* Appends the file to `out`. A missing, unreadable or oversized file appends nothing. */
void state_file_read(const char *home, const char *name, struct buffer *out);
/* Replaces the file atomically, or removes it if `content` is empty. Returns -1 on failure. */
int state_file_write(const char *home, const char *name, struct span content);

#endif
