/* trac import: finds the files, and hands each to those who can read it. */
#ifndef TRAC_IMPORT_IMPORT_H
#define TRAC_IMPORT_IMPORT_H

#include "cli/workshop/import/machine_import.h"

/* Reads and recognises the file at path, or all files below a folder. A file that cannot be read
 * is added with a fault. -1: no memory, or too many files. */
int files_add(struct files *l, const char *path, struct fault *f);
/* The same for a PDF or a text in UTF-8 that is in memory, and is copied. `path` only names it. */
int files_add_bytes(struct files *l, const char *path, unsigned folder, struct span bytes,
		    int64_t mtime_ms, struct fault *f);

/* An import without files or options. The caller opens its batch and its review list. */
struct import *import_create(struct context *c, struct fault *f);
void import_destroy(struct import *i);
/* Finds duplicates and machines among the files that were added. Call it before import_record(). */
int files_group(struct import *i, struct fault *f);
/* Records the files, and saves the questions that they raise in the review list. */
int import_record(struct import *i, struct fault *f);

#endif
