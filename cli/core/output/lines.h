/* Buffered line reader that can tell beforehand whether a read would block. */
#ifndef TRAC_OUTPUT_LINES_H
#define TRAC_OUTPUT_LINES_H

#include <stddef.h>

#include "proto/base/fault.h"

/* The JSON form of an event is rarely longer than the event, which has at most 65,535 bytes. */
#define LINE_MAX_BYTES (256 * 1024)

struct lines {
	int fd;
	char *text;              /* owned */
	size_t start, end;
	unsigned number;         /* of the last line read */
	int ended;
};

void lines_open(struct lines *l, int fd);
void lines_close(struct lines *l);
/* Whether lines_next() would block. */
int lines_would_wait(const struct lines *l);
/* Returns 1 with a line without its newline, valid until the next call; 0 at the end; -1 on an
 * error. */
int lines_next(struct lines *l, char **line, size_t *size, struct fault *f);

#endif
