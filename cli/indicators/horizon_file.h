/* Horizons as files: what --at names, and the figures that tracd computes for it. */
#ifndef TRAC_INDICATORS_HORIZON_FILE_H
#define TRAC_INDICATORS_HORIZON_FILE_H

#include "cli/verb.h"
#include "proto/figure/horizon.h"
#include "proto/figure/publication.h"
#include "proto/wire/control.pb-c.h"

/*
 * Reads a horizon: the file, or the one in the folder of a publication. If it belongs to a
 * publication, its note is appended to note, which may be NULL; else note stays empty.
 */
int horizon_file_read(const char *path, struct buffer *text, struct buffer *note, struct fault *f);

/*
 * Has tracd compute the figures of a horizon, and shows how far it is. An empty text is a horizon
 * of now, which is then appended to it. Returns the reply with the workshops that report in these
 * months; from and to may be NULL. unpack_free() it. NULL: refused.
 */
Trac__Reply *horizon_compute(struct context *c, struct buffer *text, const char *from,
			     const char *to,
			     struct fault *f);

/* Does what --at asks before the figures are: sets q->at, which borrows from text. listed: their
 * devices are asked for, too. */
int horizon_ask(struct context *c, const struct arguments *a, bool listed,
		Trac__IndicatorRequest *q, struct buffer *text, struct fault *f);

#endif
