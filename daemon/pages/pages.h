/*
 * The public pages: facts in, bytes out. Nothing here reads a file, a clock or a socket, so that
 * the process that strangers talk to can call it (daemon/http/), and a test, too.
 *
 *	facts     what tracd tells, as bytes
 *	choice    what the reader chose: language, period, territory
 *	counts    sums of the facts for that choice
 *	dashboard the first page: key figures, chart, map and tables; download its CSV and JSON
 *	outline   the geometry of the map
 *	directory the list of workshops, with its map and its CSV
 *	device    what may be known about a device
 *	data      where open data are, and what they mean
 *	refusal   everything that went wrong
 *	legal     who answers for the pages, and how far they are accessible (rgaa.tsv)
 *	verify_page, verify/   the page that checks proofs in the browser
 *	html      escaping, numbers, dates, the frame of a page
 */
#ifndef TRAC_PAGES_PAGES_H
#define TRAC_PAGES_PAGES_H

#include "daemon/pages/counts.h"
#include "daemon/pages/html.h"

/* The groups of pages that a setting can turn off. */
enum page_group { GROUP_FIGURES = 1, GROUP_DEVICES = 2, GROUP_VERIFY = 4, GROUP_WORKSHOPS = 8 };

void page_home(const struct page *p, const struct facts_figures *g, const struct choice *c);
/* The same figures for programs, with names that stay; CSV is French if the address asks for it. */
void page_years_csv(const struct page *p, const struct facts_figures *g, const struct choice *c,
		    const struct counts *n);
void page_months_csv(const struct page *p, const struct facts_figures *g, const struct choice *c,
		     const struct counts *n);
void page_places_csv(const struct page *p, const struct facts_figures *g, const struct choice *c,
		     const struct counts *n);
void page_json(const struct page *p, const struct facts_figures *g, const struct choice *c,
	       const struct counts *n);

/* code: as it was asked for; foreign. */
void page_device(const struct page *p, const char *code, const struct facts_device *d);
/* Warns of records that are not proved. Returns false if there are none. */
bool page_write_unproved(const struct page *p, const char *lead, uint32_t pending, uint32_t void_,
			 uint32_t doubted);
/* A page that asks for the code of a label. */
void page_label(const struct page *p);

void page_data(const struct page *p, const struct facts_open *d);

/* What the law asks of the site of a public body: legal notice, statement of accessibility. */
void page_legal(const struct page *p);
void page_accessibility(const struct page *p);
/* "partiellement conforme" */
const char *page_conformity(const struct page *p);

/* A page that says in a sentence what went wrong, in both languages as given. */
void page_refusal(const struct page *p, unsigned status, const char *french, const char *english);

/* Takes the place of the contact of a workshop that has left the network. */
void page_write_closed(const struct page *p, const char *workshop);

#endif
