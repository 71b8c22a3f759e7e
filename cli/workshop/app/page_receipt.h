/* The pages that make and show a donor's receipt. */
#ifndef TRAC_APP_PAGE_RECEIPT_H
#define TRAC_APP_PAGE_RECEIPT_H

#include "cli/workshop/web/web.h"

extern const struct web_page pages_receipt[];

#endif
