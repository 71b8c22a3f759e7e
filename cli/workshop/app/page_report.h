/* The page of the activity report, its chart and its forms. */
#ifndef TRAC_APP_PAGE_REPORT_H
#define TRAC_APP_PAGE_REPORT_H

#include "cli/workshop/web/web.h"

struct report_scope;
struct report_table;

extern const struct web_page pages_report[];

/* The declared agreements, for an <input list="agreements">. */
#define AGREEMENTS_LIST "agreements"
void agreements_offer(struct visit *v);

/* The arguments of an address that select this scope, for visit_go(). For HTML, pass them through
 * foreign(). */
const char *report_query(const struct report_scope *s);
/* Draws the table of months. */
void report_chart(struct visit *v, const struct report_table *months, unsigned first_month);
/* /report/add: the gaps, and forms for costs, training, satisfaction and waste. */
int report_show_add(struct visit *v, const struct report_scope *s, const struct buffer *gaps,
		    struct fault *f);
/* Writes the form for waste by weight, for an empty tray. */
void report_write_waste_form(struct visit *v);
/* /report/agreement: declares an agreement, or changes its budget. */
int report_show_agreement(struct visit *v, const struct report_scope *s, struct fault *f);

#endif
