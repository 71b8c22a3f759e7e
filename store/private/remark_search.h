/* Finds devices by the words of their notes, and by the name for which they are reserved. */
#ifndef TRAC_PRIVATE_REMARK_SEARCH_H
#define TRAC_PRIVATE_REMARK_SEARCH_H

#include "store/private/db.h"

#define REMARKS_FOUND_MAX 100

struct found_remarks {
	unsigned count;
	bool has_more;
	char *device[REMARKS_FOUND_MAX], *text[REMARKS_FOUND_MAX]; /* owned */
	bool is_reservation[REMARKS_FOUND_MAX];                    /* `text` is then the name */
};

/* Each word of the question must begin a word of the text. A device is found once. Call
 * found_remarks_clear() also after a failure. */
int remarks_search(const char *home, const char *question, struct found_remarks *out,
		   struct fault *f);
void found_remarks_clear(struct found_remarks *found);

#endif
