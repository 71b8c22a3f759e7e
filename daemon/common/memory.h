/*
 * The rule for lack of memory: a failed allocation ends the process with status 73 and one line.
 *
 * This module defines malloc(), calloc() and realloc() for the whole program, so the rule also
 * covers strdup(), stdio and all libraries. Callers need not check for NULL. They must still limit
 * every size that a peer, a client or a file controls.
 *
 * The process ends as if it were killed, which loses nothing that was acknowledged.
 */
#ifndef TRAC_COMMON_MEMORY_H
#define TRAC_COMMON_MEMORY_H

/* Replaces the line that is written to standard error. The text is borrowed. */
void memory_set_message(const char *line);
/* Names an incomplete file to delete if memory runs out. The path is borrowed, and may be NULL. */
void memory_set_temporary_file(const char *path);

#endif
