/* What the list of donors (page_donors.c) and the page of one donor (page_donor.c) share. */
#ifndef TRAC_APP_DONOR_PAGE_H
#define TRAC_APP_DONOR_PAGE_H

#include "cli/core/contacts/contacts.h"
#include "cli/workshop/web/listing.h"

/* /donors/NUMBER or /donors/NAME */
int donor_show(struct visit *v, struct fault *f);
/* The address of that page. */
const char *donor_path(const struct donor *d);
/* The number as HTML, with its digits in groups. */
const char *donor_number_text(const struct donor *d);
/* The form for the name, the number and the type. */
void donor_form_write(struct visit *v, const struct donor *d);

#endif
