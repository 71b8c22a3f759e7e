/* Turns the bytes of an imported file into text. */
#ifndef TRAC_FILES_PLAIN_H
#define TRAC_FILES_PLAIN_H

#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

#define ENCODING_SIZE 32

/* Composed UTF-8 without a byte order mark. A file with only carriage returns gets line feeds. */
struct plain {
	struct span text;
	struct buffer own;            /* has the text, unless that is part of the given bytes */
	char encoding[ENCODING_SIZE]; /* "" for UTF-8, which is not validated here */
};

/* `encoding` is a name for iconv, or NULL. After a failure, the text is the given bytes. */
int plain_decode(struct span bytes, const char *encoding, struct plain *out, struct fault *f);
void plain_close(struct plain *p);

/* The same for a file. Returns `in` itself, a temporary file, or NULL. */
FILE *plain_decode_file(FILE *in, const char *encoding, char used[ENCODING_SIZE], struct fault *f);

#endif
