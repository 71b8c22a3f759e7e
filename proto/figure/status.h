/*
 * The status of an indicator: exact, a lower bound, not yet known, or secret. Pages, downloads,
 * publications, SQL and trac indicators all get it here. doc/indicators.md explains the rule. Pure.
 */
#ifndef TRAC_FIGURE_STATUS_H
#define TRAC_FIGURE_STATUS_H

#include "proto/figure/backlog.h"

/* These values are sent between nodes and never change. */
enum figure_status { FIGURE_EXACT, FIGURE_AT_LEAST, FIGURE_UNKNOWN, FIGURE_SECRET };
/* "exact", "at_least", "unknown" or "secret". */
const char *figure_status_name(enum figure_status status);
/* The same for French spreadsheets. */
const char *figure_status_french(enum figure_status status);

struct qualified {
	enum figure_status status;
	uint64_t number;       /* the counted number, without hand-overs that may be withdrawn */
	uint64_t unattributed; /* hand-overs that may belong to it once they are reported */
};

/* Why a counted number may differ from the true one. */
struct figure_doubts {
	uint64_t unattributed, withdrawn;
	bool is_partial, is_secret;
	bool is_unbounded; /* the true value may be lower, as with a share or a median */
};

struct qualified figure_status_of(uint64_t counted, const struct figure_doubts *d);

/* --- the numbers of the public pages and of publications --- */

enum public_basis {
	BASIS_WORKSHOP,   /* counted where the workshop is */
	BASIS_RECIPIENT,  /* counted where the device went */
	BASIS_HOUSEHOLDS, /* the same, but published once and subject to secrecy (households.h) */
};

struct public_number {
	enum public_basis basis;
	unsigned from, to; /* months, included */
	const char *place; /* "FR", "R76", "31"; "": unknown */
	uint64_t counted;
	bool is_partial; /* it is known to omit something */
	bool is_secret;  /* it omits a month or quarter that is secret */
};

/* Whether files have "secret" in place of a sum. The network's total is the exception: it keeps its
 * lower bound, so that one secret month does not hide a whole year. */
bool public_number_is_withheld(const struct public_number *n);
/* published: the last month for which households are published. */
struct qualified public_number_qualify(const struct public_number *n, const struct backlog *b,
				       unsigned published);

#endif
