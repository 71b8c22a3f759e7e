/* What the lists of devices, donors and actions share. */
#ifndef TRAC_WEB_LISTING_H
#define TRAC_WEB_LISTING_H

#include "cli/render/stock_rows.h"
#include "cli/workshop/web/ui.h"

#define LIST_PAGE 25
/* The most devices that one form may put on the tray. */
#define LIST_ROWS_MAX 200

/* --- the pages --- */

int devices_show(struct visit *v, struct fault *f);
int devices_put_checked(struct visit *v, struct fault *f);
int donors_show(struct visit *v, struct fault *f);
int donors_save_form(struct visit *v, struct fault *f);
int history_show(struct visit *v, struct fault *f);
int history_undo(struct visit *v, struct fault *f);

/* --- listing.c --- */

/* The address of this page with one argument replaced, or removed if its value is "". The page
 * number is dropped. The result is escaped for an attribute. */
const char *list_address(const struct visit *v, const char *name, const char *value);
/* The number of rows before the page that is asked for. */
unsigned list_skipped(const struct visit *v);
/* Begins a table in a card, up to its first column heading. `title` is HTML. */
void list_table_begin(struct visit *v, const char *title);
/* "1 to 25 of 58", and the links to the other pages. */
void list_pager(struct visit *v, uint64_t total);
/* Makes the answer a CSV file with these column titles, which end with NULL. */
void list_csv_begin(struct visit *v, const char *file, const char *const *title);
/* Appends a row of such a file. */
void list_csv_row(struct visit *v, const char *const *cell);
/* The tabs of the donors' section; `current` is a path. */
void donors_tabs(struct visit *v, const char *current);

/* --- page_search.c --- */

/* Whether the text may be the serial number of a device that is not known yet. */
bool search_is_number(const char *typed);
/* If the text is a list of serial numbers, shows them or puts them on the tray, and returns 1.
 * Returns 0 for any other text. */
int search_serials(struct visit *v, const char *typed, bool to_tray, struct fault *f);

/* --- device_table.c --- */

/* The columns that follow the step. */
enum table_kind { TABLE_HERE, TABLE_RESERVED, TABLE_LENT, TABLE_LEFT, TABLE_EXPECTED };

struct device_table {
	bool is_regional; /* It has the devices of other workshops, and names their holders. */
	enum table_kind kind;
	const char *title; /* HTML */
	unsigned count;
	char *const *device;
	char *const *reference; /* of an event of each device; NULL: they are not known */
	char *const *remark;    /* text that is shown under each model, or NULL */
	char *const *source;    /* TABLE_EXPECTED: the donor or lot of each device */
	const char *sort;       /* the current order; NULL: the columns are not links */
	bool is_descending;
	const struct stock_row *listed; /* TABLE_LEFT: the departure of each device */
};
/* Looks the devices up, and writes their table with a check box for each. Call it inside
 * device_form_begin() and "</form>". Returns the number of rows, or -1. */
int device_table_write(struct visit *v, const struct device_table *t, struct fault *f);
/* The same rows for a CSV file, with the titles if the answer is still empty. */
int device_table_export(struct visit *v, const struct device_table *t, struct fault *f);
/* A card whose checked devices can be put on the tray, and the button for that. */
void device_form_begin(struct visit *v);
void device_form_button(struct visit *v);
/* Such a card with a title and one page of the devices. */
int device_card_write(struct visit *v, const struct device_table *t, struct fault *f);
/* Adds the devices to the user's tray, and goes to it. */
int devices_put_on_tray(struct visit *v, char *const *device, unsigned count, struct fault *f);

#endif
