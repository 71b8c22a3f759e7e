/* The lists of requests, the devices that are offered to them, and the devices with partners. */
#ifndef TRAC_REQUESTS_BOARD_H
#define TRAC_REQUESTS_BOARD_H

#include "cli/core/actions/request.h"
#include "cli/core/inventory/inventory.h"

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
/* The month of the closure, as year * 12 + month - 1. */
int board_closed_month(const struct request *r);

struct board_waits {
	unsigned met, unmet;
	unsigned median_days, long_days; /* of the met requests; 9 in 10 waited at most long_days */
};
/* Counts the requests that were closed in these months, as board_closed_month() numbers them. */
int board_count_waits(const struct requests *closed, int first_month, int last_month,
		      struct board_waits *out, struct fault *f);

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

#endif
