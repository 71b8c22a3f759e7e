/* /inbox: the reports that benches have delivered. */
#ifndef TRAC_APP_PAGE_INBOX_H
#define TRAC_APP_PAGE_INBOX_H

#include "cli/workshop/import/import.h"
#include "cli/workshop/web/web.h"

extern const struct web_page pages_inbox[];

/* Writes a card for the home page if reports are waiting. */
void inbox_write_card(struct visit *v, const struct inbox *in);

#endif
