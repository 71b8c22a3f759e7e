/* The recovery code or the passphrase that a person gives to a command. It is read only once. */
#ifndef TRAC_BACKUP_SECRET_H
#define TRAC_BACKUP_SECRET_H

#include "proto/base/fault.h"

/* A terminal passes no longer line. */
#define SECRET_MAX 1023

struct secret {
	const char *file; /* Its first line is the secret; "-" is standard input. NULL: ask. */
	bool is_read;
	char text[SECRET_MAX + 1];
};

enum secret_kind { SECRET_CODE, SECRET_PASSPHRASE, SECRET_EITHER };

/* Reads the secret, unless it has been read. The kind chooses the question in a terminal. */
int secret_read(struct secret *s, enum secret_kind kind, struct fault *f);
/* After a refusal of typed text, prints it and returns true, so that the caller asks again. An
 * empty answer ends the attempts. */
bool secret_retry(struct secret *s, const struct fault *why);
void secret_clear(struct secret *s);

#endif
