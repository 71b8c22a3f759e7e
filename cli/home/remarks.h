/*
 * Notes on devices, as a workshop writes them into the last column of its lists. They are stored in
 * the private database (store/private/notes.h).
 *
 * They leave the workshop in its backups only: no event has them, as they may say anything of
 * anybody.
 */
#ifndef TRAC_HOME_REMARKS_H
#define TRAC_HOME_REMARKS_H

#include <stdbool.h>

#include "proto/base/fault.h"
#include "proto/history/history.h"

/* A cell of a list holds a sentence or two. */
#define REMARK_MAX 500

struct remark {
	char day[11];                  /* on which it was written, "2026-11-12" */
	char *ident, *text;            /* owned; ident as struct ident has it */
	int64_t id;                    /* of a note that was read; rises in the order of writing */
};

struct remarks {
	unsigned count, room;
	struct remark *at;               /* owned */
};

/* Adds the notes of a device to the list, which stays in the order of writing. */
int remarks_read(struct remarks *n, const char *home, const struct life *l, struct fault *f);
void remarks_clear(struct remarks *n);
/* Stores all of these notes or none. What a device has already is passed over; a longer text is
 * refused. */
int remarks_add(const char *home, const struct remark *more, unsigned count, struct fault *f);
/* Removes a note for good. */
int remarks_remove(const char *home, const struct remark *gone, struct fault *f);

#endif
