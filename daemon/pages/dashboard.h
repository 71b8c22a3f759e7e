/* The parts of the dashboard, which is the first public page (dashboard.c). */
#ifndef TRAC_PAGES_DASHBOARD_H
#define TRAC_PAGES_DASHBOARD_H

#include "daemon/pages/pages.h"

#define PERIOD_ROOM 96

struct dashboard {
	const struct page *page;
	const struct facts_figures *facts;
	struct choice choice;
	char period[PERIOD_ROOM]; /* "de janvier à septembre 2026" */
	struct counts counts;
};

/* Writes a row with the share of low-income households, in the last published year. */
void dashboard_write_share(const struct page *p, const struct facts_figures *g);

/* --- dashboard_text.c --- */

/* Returns true if the network has workshops in several regions. */
bool network_is_national(const struct facts_figures *g);
/* Names a département or a region. For "", it names the network, which is "France" only if it is
 * national. */
const char *territory_name(const struct facts_figures *g, const char *territory, bool french,
			   char out[64]);

bool told_is_exact(const struct told *t);
/* False if the number is secret or not yet known. */
bool told_has_number(const struct told *t);
/* True if anything was counted. */
bool sums_have_devices(const struct sums *s);
/* "1 234", "≥ 1 234", "secret" or "pas encore connu". */
const char *told_short(const struct page *p, const struct told *t, char out[NUMBER_ROOM]);
/* "en 2026", "en mars 2026", "de janvier à septembre 2026", "depuis 2023". to 0: no end. */
const char *period_phrase(const struct page *p, unsigned from, unsigned to, char out[PERIOD_ROOM]);
/* The address of the dashboard for a period and a territory, escaped for an attribute. */
void write_address(const struct page *p, const char *period, const char *territory);

/* A table that scrolls sideways on a phone. The caller writes its head, starting with a <th>. */
void write_table_begin(const struct page *p, const char *name);
void write_table_column(const struct page *p, const char *title);
void write_table_body(const struct page *p);
void write_table_cell(const struct page *p, const struct told *t);

/* --- dashboard_chart.c, dashboard_map.c, dashboard_form.c --- */

void dashboard_chart(const struct dashboard *d);
/* The map and the table of départements. */
void dashboard_places(const struct dashboard *d);
/* The form for any other period or territory. */
void dashboard_form(const struct dashboard *d);

#endif
