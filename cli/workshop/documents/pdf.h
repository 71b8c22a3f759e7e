/*
 * Writes A4 documents in PDF with libharu: paragraphs, tables that continue on the
 * next page, a QR code and page numbers. The same calls give the same bytes: the
 * file contains no creation date. It is a tagged PDF: screen readers find its headings,
 * paragraphs and tables in the order of the calls.
 *
 * Text is UTF-8; pdf_letters.h lists the scripts that are printed. Lines and pages break at the
 * same places whatever fonts are installed. Errors are sticky: after a failure further calls do
 * nothing, and pdf_finish() reports it.
 */
#ifndef TRAC_DOCUMENTS_PDF_H
#define TRAC_DOCUMENTS_PDF_H

#include "cli/workshop/documents/picture.h"
#include "cli/workshop/documents/qr.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* 5,000 devices with an annex fill 1,600 pages of about 28 kB. trac verify reads no larger file. */
#define PDF_BYTES_MAX (64 * 1024 * 1024)
#define PDF_COLUMNS_MAX 8

struct pdf;

/* title is set in the document's properties, french is its language. NULL: libharu has failed. */
struct pdf *pdf_create(const char *title, bool french);
/* The same with text that is not compressed, so that pdf_words() can read it. unicode: letters
 * beyond WinAnsi are written as they are; they are visible only if pdf_has_unicode_font(). */
struct pdf *pdf_create_readable(const char *title, bool french, bool unicode);
bool pdf_has_unicode_font(void);
/* Returns false if a document would show a character of the text as its code point. */
bool pdf_can_print(const char *text, bool unicode);
void pdf_destroy(struct pdf *p);   /* p may be NULL */

/* Keeps the heading on the same page as the next few lines. */
void pdf_heading(struct pdf *p, const char *text);
void pdf_strong(struct pdf *p, const char *text);
/* Adds a wrapped paragraph. */
void pdf_text(struct pdf *p, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* The same in small print. */
void pdf_small(struct pdf *p, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Sets the size of the paragraphs that follow, in points; it is 9 at first. */
void pdf_size(struct pdf *p, unsigned points);
void pdf_space(struct pdf *p);
/* Moves down until only this height is left on the page. */
void pdf_sink(struct pdf *p, unsigned height_mm);
/* Begins another page. */
void pdf_page(struct pdf *p);
/* Number of the page that is being written, from 1. */
unsigned pdf_page_number(const struct pdf *p);

/* Free layout. Lengths are points, from the left edge and from the top of the page. */
#define PDF_MARGIN 48.0f
#define PDF_WIDTH 499.0f               /* between the margins */
#define PDF_GREY 0.27f                 /* of secondary text */

struct pdf_style {
	float size;
	bool is_bold;
	float grey;                    /* 0: black; 1: white */
	enum { PDF_LEFT, PDF_CENTRE, PDF_RIGHT } align;
	const char *role;              /* for screen readers, such as "H1"; NULL: a paragraph */
};
/* The top of the next line. */
float pdf_y(const struct pdf *p);
void pdf_move(struct pdf *p, float y);
/* Begins another page unless that height is left on this one. */
void pdf_need(struct pdf *p, float height);
/* Adds a wrapped paragraph in a column, and moves below it. An empty text has no height. */
void pdf_write(struct pdf *p, const struct pdf_style *s, float x, float width, const char *text);
float pdf_height(const struct pdf *p, const struct pdf_style *s, float width, const char *text);
void pdf_fill(struct pdf *p, float x, float top, float width, float height, float grey);
/* Leaves space before a heading, and begins another page unless the heading and that height below
 * it fit on this one. */
void pdf_section(struct pdf *p, float below);
void pdf_column_heading(struct pdf *p, float x, float width, const char *text);

/* Frames for signatures, each with its title; a NULL ends the list. */
void pdf_frames(struct pdf *p, const char *const *title, unsigned height_mm);

/* A column with title NULL ends the list. The widths add up to 170 mm. */
struct pdf_column {
	const char *title;
	unsigned width_mm;
};
/* Starts a table. column must stay valid until pdf_table_end(). */
void pdf_table(struct pdf *p, const struct pdf_column *column);
/* The same in larger print, for a table with few rows. */
void pdf_table_large(struct pdf *p, const struct pdf_column *column);
/* Adds a row with one wrapped cell per column. A line feed in a cell begins another line. */
void pdf_row(struct pdf *p, const char *const *cell);
/* The same in bold print. */
void pdf_row_strong(struct pdf *p, const char *const *cell);
/* Keeps the next row on one page with this height below it. */
void pdf_keep(struct pdf *p, unsigned height_mm);
void pdf_table_end(struct pdf *p);

/* A table in free layout, for a few columns of numbers. Each cell has its own style, and the cells
 * of a row share a baseline. The caller draws the rules, and breaks pages with pdf_need(). */
struct pdf_cell {
	const char *text;
	float width;
	struct pdf_style style;
};
void pdf_grid(struct pdf *p);
/* Adds a row, and moves below it. End the grid with pdf_table_end(). */
void pdf_grid_row(struct pdf *p, float x, const struct pdf_cell *cell, unsigned count,
		  bool is_header);

/* Draws the code without its quiet zone, and moves below it. Screen readers read instead. */
void pdf_qr(struct pdf *p, const struct qr *q, float x, float side, const char *instead);
/* Draws a picture at the left margin, as large as fits, and returns its width. Does not move. */
float pdf_picture(struct pdf *p, const struct picture *picture, float most_width, float height,
		  const char *instead);

/* Gives the first page a foot of its own. */
void pdf_first_foot(struct pdf *p, const char *foot);
/* Adds foot and "PAGE / PAGES" to each page and appends the file to out. A foot is one line: what
 * exceeds it is left out. */
int pdf_finish(struct pdf *p, const char *foot, struct buffer *out, struct fault *f);

/* Appends a document of libharu, an HPDF_Doc, to out. NULL: it has failed before. */
int pdf_take(void *doc, struct buffer *out, struct fault *f);
/* Converts UTF-8 to WinAnsi, the letters of the fonts. A letter that they lack loses its accent;
 * what has no other reading is '?'. */
void pdf_encode(const char *text, char *out, size_t room);

/* Appends the text of a file by pdf_create_readable(): a line for each piece as it was drawn, in
 * order, and a form feed at the end of each page. Works on any bytes. */
void pdf_words(struct span file, struct buffer *out);

#endif
