/* The parsers of the files in which older versions kept private data, for text_files.c. */
#ifndef TRAC_UPGRADE_OLD_FORMATS_H
#define TRAC_UPGRADE_OLD_FORMATS_H

#include "store/upgrade/text_files.h"

/* The state while one file is imported. */
struct old_import {
	struct private_db *db;
	const struct migration *migration;
	const char *name;
	bool is_damaged;            /* a part could not be read, and was skipped */
	int64_t tray;               /* to which the next items belong; 0: none */
	int64_t last_review_number; /* before this file */
	struct fault *fault;
};

struct old_format {
	const char *directory; /* in a home */
	const char *pattern;   /* of the name, for fnmatch() */
	const char *in_backup; /* the name in a backup, if it differs */
	/* Either imports the whole file, */
	int (*file)(struct old_import *x, struct span content);
	/* or one line of it, which returns 1, 0 if the line is malformed, or -1. */
	int (*line)(struct old_import *x, char *line);
	/* What follows a zeroed block is a whole line only if it matches this. NULL: never. */
	const char *line_pattern;
	bool has_torn_end; /* a last line without a newline was never acknowledged */
};

/* Ends with a row of zeros. */
extern const struct old_format old_formats[];

int old_format_import(const struct old_format *format, struct old_import *x, struct span content);

#endif
