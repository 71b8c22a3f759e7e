/* The columns of a request that trac requests and the API share. */
#ifndef TRAC_RENDER_REQUEST_ROWS_H
#define TRAC_RENDER_REQUEST_ROWS_H

#include "cli/terminal/rows.h"
#include "store/private/requests.h"

/* Starts a row with the columns that say nothing about the household. */
void request_write_row(struct rows *rows, const struct request *r);

#endif
