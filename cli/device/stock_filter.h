/*
 * The filters and orders of the device list, for trac stock, GET /devices and the web app.
 *
 * To add a filter:
 * 1. Add a field to StockRequest in proto/wire/control.proto, and a row to STOCK_FILTERS. The row
 *    generates the option, the API parameter and the app's button.
 * 2. Compare the value in daemon/query/device_list.c. If the index lacks it, add it to struct held
 *    (store/derived/held.h) and increment FOLD_ROWS.
 * 3. Add a query to tests/net/web/one_list.py, and run make french man.
 */
#ifndef TRAC_DEVICE_STOCK_FILTER_H
#define TRAC_DEVICE_STOCK_FILTER_H

#include "cli/files/donor_record.h"
#include "cli/output/lang.h"
#include "proto/wire/control.pb-c.h"

/*
 * X(parameter, option, letter, placeholder, kind, maximum, help, members of struct stock_filter).
 * The kind is TEXT, NUMBER or BOOLEAN. Only a NUMBER has a maximum.
 */
// clang-format off
#define STOCK_FILTERS(X) \
	X("step", "step", 0, "LIST", TEXT, 0, \
	  N_("the list to show: here (default), wipe, work, repair, ready, reserved, lent, partner or left"), \
	  .field = "view", .choice = stock_steps) \
	X("stage", "stage", 's', "STAGE", TEXT, 0, \
	  N_("only devices at this stage, such as received, audited or stocked"), \
	  .title = N_("Stage"), .read = read_stage) \
	X("older", "older", 'o', "DAYS", NUMBER, 36500, \
	  N_("only devices that have been at their stage for at least this many days"), \
	  .title = N_("Days"), .read = read_older) \
	X("lot", "lot", 'l', "LOT", TEXT, 0, N_("only devices of this lot"), \
	  .title = N_("Lot"), .field = "lot") \
	X("with_data", "with-data", 'd', NULL, BOOLEAN, 0, N_("only devices that still need a wipe"), \
	  .title = N_("To wipe"), .field = "with_data") \
	X("type", "type", 0, "TYPE", TEXT, 0, N_("only devices of this type, such as laptop"), \
	  .title = N_("Type"), .offered = IN_STOCK_LISTS | IN_DEPARTURE_LISTS, .field = "device_type", \
	  .words = &trac__device_type__descriptor) \
	X("memory", "memory", 0, "N", NUMBER, 9999, N_("only devices with at least this many GB of memory"), \
	  .title = N_("Memory"), .offered = IN_STOCK_LISTS, .field = "memory_gb", \
	  .format = N_("%u GB or more"), .usual = { "4", "8", "16", "32" }) \
	X("disk", "disk", 0, "TYPE", TEXT, 0, N_("only devices whose main disk is ssd, hdd or none"), \
	  .title = N_("Main disk"), .offered = IN_STOCK_LISTS, .field = "disk", .choice = disks) \
	X("shelf", "shelf", 0, "NAME", TEXT, 0, N_("only devices on this shelf"), \
	  .title = N_("Shelf"), .offered = IN_STOCK_LISTS, .field = "shelf") \
	X("way", "way", 0, "TYPE", TEXT, 0, \
	  N_("only departures of this kind: given, sold, lent, recycled or other"), \
	  .title = N_("Departure"), .offered = IN_DEPARTURE_LISTS, .field = "way", .choice = ways) \
	X("from", "from", 0, "DATE", TEXT, 0, \
	  N_("only devices that left, or reached their stage, on or after this day"), \
	  .title = N_("First day"), .offered = IN_DEPARTURE_LISTS, .read = read_from, \
	  .is_day = true) \
	X("to", "to", 0, "DATE", TEXT, 0, \
	  N_("only devices that left, or reached their stage, on or before this day"), \
	  .title = N_("Last day"), .offered = IN_DEPARTURE_LISTS, .read = read_to, \
	  .is_day = true) \
	X("donor", "donor", 0, "NAME", TEXT, 0, N_("only devices of the donor with this name, SIRET, SIREN or RNA"), \
	  .title = N_("Donor"), .offered = IN_STOCK_LISTS | IN_DEPARTURE_LISTS, \
	  .read = read_donor) \
	X("sort", "sort", 0, "NAME", TEXT, 0, \
	  N_("sort by since, date, model, serial, memory, disk, step, shelf or due"), \
	  .field = "order", .choice = stock_orders) \
	X("down", "down", 0, NULL, BOOLEAN, 0, N_("sort in descending order"), .field = "descending")
// clang-format on

/* A request with the texts that it points to. Do not copy it. */
struct stock_filters {
	Trac__StockRequest request;
	const char *home;
	struct donor donor;
	struct donor_names names;
	char code[DONORS_SAME_MAX][TEXT_MAX + 1];
	char *donor_text[2 * DONORS_SAME_MAX + 2];
};

/* The index of a choice is its value in the request. A NULL word ends a list of choices. */
struct stock_choice {
	const char *word;
	const char *label; /* N_() */
};
extern const struct stock_choice stock_steps[], stock_orders[];

enum { IN_STOCK_LISTS = 1, IN_DEPARTURE_LISTS = 2 };

struct stock_filter {
	const char *name, *option; /* a NULL name ends the table */
	enum { FILTER_TEXT, FILTER_NUMBER, FILTER_BOOLEAN } kind;
	unsigned most;
	/* The value is stored in this field of StockRequest, or else by read(). */
	const char *field;
	int (*read)(struct stock_filters *s, const char *text, struct fault *f);
	/* At most one of these lists the valid words. */
	const struct stock_choice *choice;
	const ProtobufCEnumDescriptor *words;
	/* For the web app: */
	const char *title;    /* N_(); NULL: this is no filter, but a tab or an order */
	unsigned offered;     /* the lists that have a button for it */
	const char *format;   /* N_(); shows a number */
	const char *usual[5]; /* the numbers that are offered */
	bool is_day;
};
extern const struct stock_filter stock_filter_table[];

/* Returns what the user gave for a filter, or NULL. Any text sets a BOOLEAN. */
typedef const char *stock_value(const void *ctx, const struct stock_filter *filter);
/* Builds a request, which borrows the values. Returns NULL, or the filter that has caused the
 * fault. FAULT_USAGE: its value is invalid. */
const struct stock_filter *stock_filters_read(struct stock_filters *s, const char *home,
					      stock_value *value, const void *ctx, struct fault *f);
/* Whether the request is for loans or departures. */
bool stock_is_away(const Trac__StockRequest *q);
/* The word for a way of leaving; NULL if it is unknown. */
const struct stock_choice *stock_way(Trac__Way way);

#endif
