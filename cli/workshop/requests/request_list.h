/* Opens a prescriber's list of requests, or a partner's list of hand-overs, with the reader of trac
 * import (cli/workshop/files/list.h). */
#ifndef TRAC_REQUESTS_REQUEST_LIST_H
#define TRAC_REQUESTS_REQUEST_LIST_H

#include "cli/workshop/files/list.h"
#include "cli/workshop/requests/requests.h"

#define REQUEST_ROWS_MAX 5000

/* Opens the list, and reads all cells once. The subject of the map must be request_subject. Call
 * list_close() also after a failure. */
int request_list_open(struct request_list *l, const char *path, const char *sheet,
		      const struct map *map, struct fault *f);
/* Finds two columns with the same field, between which a person must choose. Returns false if there
 * are none. The caller sets `passed` of one to PASSED_MAP, and of the other to PASSED_NOT. */
bool request_list_find_rivals(struct request_list *l, struct column *rival[2]);
/* Refuses a list whose dates would be lost. `defaults` may have a date for all rows. */
int request_list_check_dates(const struct request_list *l, const struct fields *defaults,
			     struct fault *f);
/* Like list_next(). The fields are those of request_read(), "serial" and "imei". Rows that the list
 * marks as settled are skipped. */
int request_list_next(struct request_list *l, const struct fields *defaults, struct fields *row,
		      struct fault *f);

#endif
