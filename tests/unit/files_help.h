/* File operations for tests: write, read, copy and delete. Any error fails the test. */
#ifndef TRAC_TESTS_UNIT_FILES_HELP_H
#define TRAC_TESTS_UNIT_FILES_HELP_H

#include "proto/base/bytes.h"

/* Writes the file, and creates missing folders. */
void files_put(const char *path, struct span bytes);
/* Replaces the content of b by that of the file. */
void files_get(const char *path, struct buffer *b);
void files_copy(const char *from, const char *to);
/* Deletes the folder with its content. */
void files_drop(const char *folder);

#endif
