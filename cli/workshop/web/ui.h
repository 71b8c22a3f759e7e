/*
 * The common components of the stylesheet (daemon/pages/assets/style.css).
 *
 * Every text argument is HTML: pass text that somebody else wrote through foreign(). An icon is
 * ICON("truck"), or "" for that of the status. Functions that return a string use text_new().
 *
 * A button that records must be inside an element of the class "record", or have the attribute
 * data-records: scanner.js then keeps a scanner's Enter from pressing it.
 */
#ifndef TRAC_WEB_UI_H
#define TRAC_WEB_UI_H

#include "cli/workshop/web/web.h"
#include "daemon/pages/assets.h"

/* A status is one of these classes. Each has a colour and an icon. */
#define UI_PLAIN ""
#define UI_OK "ok"
#define UI_WARN "warn"   /* a person must look or answer */
#define UI_RISK "risk"   /* somebody's data may remain; nothing else is red */
#define UI_OWNED "owned" /* belongs or is promised to somebody */
#define UI_LOUD " loud"  /* appended to a status: UI_RISK UI_LOUD */

/* Formats like printf(). */
const char *ui_text(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Returns a name of visit_who() as plain text. That of an unnamed station is translated. */
const char *ui_worker(const char *name);
/* "6 Oct", with the year unless it is the current one. */
const char *ui_day(int64_t ms, int zone_minutes);
/* In the time zone of this computer: "6 Oct", "14:05", and "6 Oct, 14:05". */
const char *ui_local_day(int64_t ms);
const char *ui_clock(int64_t ms);
const char *ui_time(int64_t ms);

/* A state in a few words. */
const char *ui_badge(const char *status, const char *icon, const char *text);
/* An icon in a square, at the start of a row. */
const char *ui_tile(const char *status, const char *icon);
/* A link that looks like a button. kind: "", "primary" or "quiet". */
const char *ui_link(const char *kind, const char *icon, const char *path, const char *text);

/* The title of a page, with a line beside it and buttons at the right; both may be "". */
void ui_head(struct visit *v, const char *title, const char *line, const char *actions);
/* A message across the page or card. lead is shown in bold before the text, and may be "". */
void ui_note(struct visit *v, const char *status, const char *lead, const char *text);
/* A card about one subject. aside is shown at the right of the title, and may be "". */
void ui_card_begin(struct visit *v, const char *title, const char *aside);
void ui_card_end(struct visit *v);
/* A table with these columns (N_(), ending with NULL), up to the start of its body. It scrolls if
 * it is too wide. name is for screen readers. */
void ui_table_begin(struct visit *v, const char *name, const char *const *column);
void ui_table_end(struct visit *v);
/* An item of a <dl class="facts">. */
void ui_fact(struct visit *v, const char *name, const char *value);
/* What a list shows while it is empty. */
void ui_empty(struct visit *v, const char *icon, const char *title, const char *text);
/* An item of a <ul class="rows">: a tile, a title and a line below it. With a path, the whole row
 * is a link; else path is NULL. Badges or buttons may follow, then ui_row_end(). */
void ui_row_begin(struct visit *v, const char *tile, const char *path, const char *title,
		  const char *line);
void ui_row_end(struct visit *v);
/* The end of a form or card: a sentence on what will be recorded. The caller then writes the
 * buttons, and calls ui_record_end(). */
void ui_record_begin(struct visit *v, const char *sentence);
void ui_record_end(struct visit *v);

#endif
