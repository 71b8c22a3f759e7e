/*
 * Requests for equipment: their recording, their lists, the devices that are offered to them here
 * or nearby, the devices that partners hold, and the import of lists. The details of a household
 * stay in the workshop's private database.
 */
#ifndef TRAC_CLI_REQUESTS_H
#define TRAC_CLI_REQUESTS_H

#include <jansson.h>

#include "cli/core/actions/actions.h"
#include "cli/core/client/client.h"
#include "cli/core/inventory/inventory.h"
#include "cli/workshop/files/list.h"

/* --- recording --- */

/*
 * Validates a new request. Its fields are device_type, public, urgent, date and
 * request_text_fields; an empty one counts as absent. Fills `out`, except for its code and time.
 */
int request_read(struct batch *r, const struct fields *fields, struct request *out,
		 struct fault *f);
/*
 * Records it, unless it is recorded already. Requests are the same if they have the same reference
 * and prescriber, or else the same `key`. A NULL key matches no other request. Returns 1 if the
 * request is new, 0 if not, or -1. A dry run only tells which.
 */
int request_add(struct batch *r, const struct fields *fields, const char *key,
		char code[REQUEST_CODE_SIZE], struct fault *f);
/* request_add() fails with this message if the reference is that of a different request. */
extern const char request_conflict[];
/* It fails with this one if the person has an open request for that type of device, unless the
 * fields or the batch confirm WARNING_REPEATED. */
extern const char request_duplicate[];
/* Like request_add(), but only `key` identifies the request. */
int request_add_further(struct batch *r, const struct fields *fields, const char *key,
			char code[REQUEST_CODE_SIZE], struct fault *f);
/* Adds the fields of a recorded request, as request_read() takes them. */
int request_write_fields(const struct request *known, struct fields *out, struct fault *f);
/* Returns 1 if these fields would change the request, 0 if not, or -1. */
int request_differs(struct batch *r, const struct request *known, const struct fields *changes,
		    struct fault *f);
/* Changes an open request. An empty field removes its value. */
int request_edit(struct batch *r, const struct request *known, const struct fields *changes,
		 struct fault *f);
/* Withdraws a request that should not have been recorded, so that it leaves the indicators too. */
int request_retract(const char *home, const struct request *r, struct fault *f);

/* --- closing --- */

/* The reason for closing a request that should not have been recorded. */
#define REQUEST_MISTAKE "mistake"
/* The reason for closing a request whose hand-over did not name it. */
#define REQUEST_SERVED "served"

/* Replaces the last hand-over of the device by one that names the request. */
int request_serve(const struct action_context *by, const char *who, const char *code,
		  const char *device, struct fault *f);
/* Closes a request without a hand-over, and cancels its reservation. The reason is the word of a
 * state after REQUEST_MET, or REQUEST_MISTAKE. */
int request_close(const struct action_context *by, const char *who, const char *code,
		  const char *reason, struct fault *f);
/* Undoes such a closure. The request keeps its date, and so its place in the list. */
int request_reopen(const char *home, const char *code, struct fault *f);

/* --- lists --- */

/* Reads the closed requests, the latest closure first. */
int board_list_closed(const char *home, struct requests *out, struct fault *f);
/* Whether the text is the code or reference of the request, or names its household or prescriber.
 * "" matches all. */
bool board_matches(const struct request *r, const char *text);
/* Sets `device` of each waiting request to the ready device of its type that has waited longest,
 * and that no earlier request has. */
int board_offer(const char *home, struct requests *open, struct fault *f);

/* The calendar days from the request to its closure, or to today if it is open. */
unsigned board_wait_days(const struct request *r);
/* The month of the closure, as MONTH_NUMBER(). */
int board_closed_month(const struct request *r);

struct board_waits {
	unsigned met, unmet;
	unsigned median_days, long_days; /* of the met requests; 9 in 10 waited at most long_days */
};
/* Counts the requests that were closed in these months, as board_closed_month() numbers them. */
void board_count_waits(const struct requests *closed, int first_month, int last_month,
		       struct board_waits *out);

struct entrusted {
	char partner[TEXT_MAX + 1]; /* "": not named */
	struct request request;     /* its code is "" if the device has none */
};

struct partners {
	struct stock stock;
	struct entrusted *at; /* owned; one for each row of the stock */
};
/* Lists the devices that partners have, by partner. `most` is at most LOOKUP_LIST_MAX. Call
 * partners_clear() also after a failure. */
int partners_list(struct partners *out, const char *home, unsigned skip, unsigned most,
		  struct fault *f);
void partners_clear(struct partners *p);

/* --- the nearest workshops that have a ready device, from indicator I28 at the hubs --- */

#define NEARBY_MAX 3

/* Set `home` and zero the rest. The network is asked once, when it is first needed. */
struct nearby {
	const char *home;
	bool was_asked;
	Trac__Reply *stock, *members; /* owned */
};

/* The texts are borrowed from the struct nearby. */
struct supplier {
	const char *member, *title;
	const char *contact; /* "": not known */
	char department[4];
	unsigned distance; /* the number of départements to cross */
	uint64_t count;
	int64_t counted_ms; /* 0: not known */
};

/* Returns the number of suppliers, the nearest first, or -1 if no hub has answered. */
int nearby_find(struct nearby *n, int device_type, struct supplier out[NEARBY_MAX]);
void nearby_clear(struct nearby *n);

/* --- a prescriber's list of requests, or a partner's list of hand-overs --- */

/* The titles of such lists, for the `subject` of a map. */
extern const struct list_subject request_subject;
/* The fields to which a column can be mapped, ended by NULL. */
extern const char *const request_columns[];

struct request_list {
	struct list list;
	bool has_devices; /* It identifies devices, so its rows are hand-overs. */
	/* These count the rows that were read so far. */
	unsigned settled, computers;
};

/* What became of a row that is not refused. */
enum row_result {
	ROW_REPEATED,
	ROW_RECORDED,
	ROW_UPDATED,
	ROW_CLOSED,  /* It differs from its request, which is closed. */
	ROW_UNDATED, /* The partner has not passed the device on yet. */
	ROW_RESULTS,
};

struct request_import {
	/* The caller sets these members, and zeroes the rest. */
	struct action_context by;
	const char *who;
	struct map map; /* owned; its fixed fields are for the rows that lack them */
	const char *sheet;
	enum date_order dates;
	bool is_dry_run;

	struct request_list *list; /* owned */
	struct fields defaults;    /* owned; the fixed fields of the map */
	bool has_ambiguous_dates;
	unsigned count[ROW_RESULTS];
	json_t *refused; /* owned; [{"line", "reason"}], with translated reasons */
};

/* Questions go to the observer. A row that is refused does not stop the others. Call
 * request_import_clear() also after a failure. */
int request_import_run(struct request_import *im, const char *path, struct fault *f);
/* Appends the result, a sentence on each line, without the refused rows. */
void request_import_describe(const struct request_import *im, struct buffer *out);
void request_import_clear(struct request_import *im);

#endif
