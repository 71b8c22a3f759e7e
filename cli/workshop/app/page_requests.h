/* /requests has tabs for waiting requests, devices with partners and closed requests. */
#ifndef TRAC_APP_PAGE_REQUESTS_H
#define TRAC_APP_PAGE_REQUESTS_H

#include "cli/workshop/requests/requests.h"
#include "cli/workshop/web/ui.h"

extern const struct web_page pages_requests[];

/* Appends a row for each request that a search text names. */
int requests_write_found(const struct visit *v, const char *typed, struct buffer *out,
			 struct fault *f);

/* --- shared by the files of this page --- */

/* Begins the card of a list with the tabs. End it with "</div>". */
int requests_begin_card(struct visit *v, struct fault *f);
/* These return HTML: "Laptop for Mme Benali", and "6 days". */
const char *request_title(const struct request *r);
const char *request_days(unsigned days);
/* Returns the household's name as HTML, or else the code. */
const char *request_household(const struct request *r);
/* A link that opens an e-mail to the address in `contact`, or to nobody. Only `text` is HTML. */
const char *request_mail_link(const char *contact, const char *subject, const char *body,
			      const char *text);

/* Writes the card of the waiting requests. */
int requests_write_waiting(struct visit *v, struct fault *f); /* requests_waiting.c */

int requests_show_partners(struct visit *v, struct fault *f); /* requests_partners.c */
int requests_show_closed(struct visit *v, struct fault *f);   /* requests_closed.c */
int requests_show_import(struct visit *v, struct fault *f);   /* requests_import.c */

#endif
