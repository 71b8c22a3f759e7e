/* Runs a program of this machine, such as sftp or diff, and reads what it prints. */
#ifndef TRAC_OUTPUT_PROGRAM_H
#define TRAC_OUTPUT_PROGRAM_H

#include "proto/base/bytes.h"

#define PROGRAM_ABSENT 127

struct program {
	char *const *argv;         /* the first is looked for in $PATH, unless it is a path */
	const char *folder;        /* where it runs; NULL: here */
	const char *input;         /* what it reads from standard input; NULL: the bytes */
	struct span bytes;         /* the same of any kind; size 0: nothing */
	int file;                  /* a descriptor to read instead of both; 0: none */
	uint64_t file_max;         /* no file that it writes grows larger; 0: no limit */
	/* Sees each line at once, ended by its newline, and returns true to drop it. Optional. */
	bool (*consume_line)(const char *line);
};

/* Waits for its end. said gets its output and its errors, and a NUL; what is more than fits is
 * dropped. Returns its exit code, PROGRAM_ABSENT if there is no such program, or -1. */
int program_run(const struct program *p, struct buffer *said);

#endif
