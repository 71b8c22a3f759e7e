/* /inbox: the reports that benches have delivered. */
#ifndef TRAC_WEB_PAGE_INBOX_H
#define TRAC_WEB_PAGE_INBOX_H

#include "cli/web/web.h"

extern const struct web_page pages_inbox[];

/* Writes an item of the list "To do" if reports are waiting. */
void inbox_write_todo(struct visit *v);

#endif
