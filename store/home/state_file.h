/* Small files in the home, in which tracd keeps its state for the next start. Backups omit them. */
#ifndef TRAC_HOME_STATE_FILE_H
#define TRAC_HOME_STATE_FILE_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* The incidents that the administrator has not cleared. */
#define STATE_INCIDENTS "last-incidents"
/* The answers that a node has received since its quarantine began. */
#define STATE_RECOVERY "last-recovery"

/* Appends the file to `out`. A missing, unreadable or oversized file appends nothing. */
void state_file_read(const char *home, const char *name, struct buffer *out);
/* Replaces the file atomically, or removes it if `content` is empty. Returns -1 on failure. */
int state_file_write(const char *home, const char *name, struct span content);

/* Write and read one record of STATE_INCIDENTS. Reading fails at the end, or at any damage. */
void incident_write(struct buffer *out, const struct fault *incident, int64_t since_ms);
bool incident_read(struct reader *r, struct fault *incident, int64_t *since_ms);
/* Removes the saved incidents whose text contains `advice`. tracd must be stopped. */
void state_file_remove_incidents(const char *home, const char *advice);

#endif
