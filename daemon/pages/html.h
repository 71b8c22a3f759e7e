/*
 * Writing HTML. Markup goes through html_write(), and every text that somebody else wrote through
 * html_text(), which alone escapes. Numbers and dates are written as people read them.
 */
#ifndef TRAC_PAGES_HTML_H
#define TRAC_PAGES_HTML_H

#include <stdint.h>

#include "proto/base/bytes.h"
#include "proto/base/limits.h"
#include "proto/calendar/month.h"

/* The largest page: the map and two tables take 150 KiB. */
#define PAGE_BYTES_MAX (1024 * 1024)

/* Who answers for the pages: settings of the node; "" where they do not say. */
struct imprint {
	char publisher[NOTICE_MAX + 1], director[NOTICE_MAX + 1], hosting[NOTICE_MAX + 1],
	     contact[NOTICE_MAX + 1];
};

struct page {
	struct buffer *out;
	bool french;
	const char *site;              /* its name; foreign */
	const char *root;              /* from here to the first page: "./" or "../" */
	const char *lang;              /* "fr" or "en" if the address names it, else "" */
	unsigned groups;               /* that a page may lead to: enum page_group */
	const struct imprint *imprint; /* foreign */
};

/* One of two texts that are ours. */
const char *say(const struct page *p, const char *french, const char *english);
/* Writes markup. %s is for our own texts only. */
void html_write(const struct page *p, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Writes a foreign text, in elements and in quoted attributes alike. */
void html_text(const struct page *p, const char *text);
/* The same; telephone numbers and mail addresses in it can be tapped. */
void html_contact(const struct page *p, const char *text);
/* Writes a button for the first mail address and for the first telephone number in the text. */
void html_contact_buttons(const struct page *p, const char *text);
/* Finds the first mail address in a text. It has no character that HTML interprets. */
bool contact_find_mail(const char *text, char address[NOTICE_MAX + 1]);

#define NUMBER_ROOM 40
/* "1 234 567", "1,234,567" */
const char *html_number(const struct page *p, uint64_t n, char out[NUMBER_ROOM]);
/* "12,3 %"; whole: 0 gives 0. */
const char *html_percent(const struct page *p, uint64_t part, uint64_t whole,
			 char out[NUMBER_ROOM]);
/* "13 mars 2026", of a civil time */
const char *html_day(const struct page *p, int64_t ms, char out[NUMBER_ROOM]);
/* "2026-03-13", of a civil time */
const char *html_iso_day(int64_t ms, char out[NUMBER_ROOM]);
/* "mars 2026"; month: MONTH_NUMBER() */
const char *html_month(const struct page *p, unsigned month, char out[NUMBER_ROOM]);
/* "septembre", "sept." */
const char *html_month_name(const struct page *p, unsigned month);
const char *html_month_short(const struct page *p, unsigned month);
/* "6 oct. 2026", of a civil time */
const char *html_day_short(const struct page *p, int64_t ms, char out[NUMBER_ROOM]);
/* "1er trimestre 2026"; month: the first of it */
const char *html_quarter(const struct page *p, unsigned month, char out[NUMBER_ROOM]);

/* The entries of the menu. */
enum page_tab { TAB_FIGURES, TAB_WORKSHOPS, TAB_DEVICE, TAB_VERIFY, TAB_DATA, TAB_NONE };

/* Everything up to the content of <main>. title: foreign. */
void page_begin(const struct page *p, const char *title, enum page_tab current);
/* Everything after the content. arguments: those of this address except the language, each followed
 * by "&"; foreign. */
void page_end(const struct page *p, const char *arguments);
/* The content of the header or of the footer in both languages, for /verify. */
void page_frame(const struct page *p, bool at_end);
/* The argument that keeps the language in a link: "?lang=en", or "". */
const char *page_lang(const struct page *p, char out[16]);

/* The dark band with the title and one sentence, which the next element overlaps. */
void html_hero(const struct page *p, const char *title, const char *sentence);
/* Begins a card; end it with "</section>". */
void html_card(const struct page *p, const char *title);
/* An item of a <ul class="legend">, for the marks of that class. */
void html_legend_item(const struct page *p, const char *color, const char *text);
/* Defines the pattern of the class "unknown", once for all charts of a page. */
void html_hatch(const struct page *p);

#endif
