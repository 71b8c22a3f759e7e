/*
 * What is told of households that got a device because of their situation (I03 and its parts), once
 * and for all: each month by region and for France, and each quarter by département.
 *
 * That 2 devices of a month went to poor households tells who they are, and that 12 of 12 did
 * tells it of everybody. So a number is told if it and the rest of the devices given there are both
 * at least the threshold. France is known, and so is the sum of all that is hidden: it has to be
 * such a number, too, or another one is hidden with it. If France itself fails the rule in a month,
 * all numbers of that month are secret, and only rounded lower bounds are published.
 *
 * Months are counted on the 10th of the next one and kept as they were (households_keep): no number
 * moves when somebody returns a device. What a region recorded later is added on a 10th by which
 * there is enough of it to be told by itself. Pure.
 */
#ifndef TRAC_FIGURE_HOUSEHOLDS_H
#define TRAC_FIGURE_HOUSEHOLDS_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/base/bytes.h"
#include "proto/figure/backlog.h"

#define HOUSEHOLDS_DAY 10              /* of a month, UTC: the one before is counted */
#define HOUSEHOLDS_EVERYWHERE "FR"

enum { HOUSEHOLD_ALL, HOUSEHOLD_ERASED, HOUSEHOLD_SURE, HOUSEHOLD_NUMBERS };   /* I03, I03e, I03c */

/* Months are year * 12 + month - 1. */
struct household_row {
	uint16_t month;
	uint16_t kept;                 /* the last month that was over when this was counted */
	char place[4];                 /* "31"; "": not known; "R76": recorded late in that region */
	uint32_t given;                /* devices, whoever got them (I03t) */
	uint32_t of[HOUSEHOLD_NUMBERS];
};

struct households {
	uint16_t until;                /* the last month that was over when it was kept; 0: never */
	unsigned count, room;
	struct household_row *row;     /* owned */
	bool failed;                   /* no memory */
};

void households_clear(struct households *h);
/* One row for each month and département, in any order; none before HOUSEHOLDS_FIRST counts. */
#define HOUSEHOLDS_FIRST (2000 * 12)
void households_add(struct households *h, const struct household_row *row);
/* Takes the unattributed hand-overs out of the rows without a place. */
void households_omit_unattributed(struct households *now, const struct backlog *b);
/* The last month that is over and counted at this time. */
unsigned households_last(int64_t now_ms);
/* Adds to what is kept what is counted now: the months up to last that it lacks, and what was
 * recorded late. */
void households_keep(struct households *kept, const struct households *now, unsigned last,
		     unsigned threshold);
/* Appends the rows that another hub has counted since kept->until, except those of months for which
 * the two tables already differ. Leaves kept->until unchanged. */
void households_adopt(struct households *kept, const struct households *other);
/* Counts the months up to other->until that households_adopt() left out, and sets kept->until. */
void households_keep_rest(struct households *kept, const struct households *other,
			  const struct households *now, unsigned threshold);
/* Whether two tables have the same rows for a month, up to the last count of both. */
bool households_agree(const struct households *a, const struct households *b, unsigned month);
/* Whether the rows of another hub's table from `first` on count only hand-overs that are counted
 * here now. If so, the table cannot overstate a number, nor make a lower one appear exact. */
bool households_are_supported(const struct households *other, unsigned first,
			      const struct households *now);
#define HOUSEHOLDS_BYTES_MAX (8 * 1024 * 1024)
/* The text of a file. households_read() takes the rows that were kept up to last. -1: malformed. */
void households_write(const struct households *h, struct buffer *out);
int households_read(struct span text, unsigned last, struct households *h);

/* Whether a number tells of nobody: neither few are meant, nor nearly all. */
bool household_is_safe(int64_t given, int64_t households, unsigned threshold);

/* A number that is told, or that is secret. */
struct household_told {
	uint16_t month;                /* the first */
	uint8_t months;                /* 1, or 3 for a département */
	char place[4];                 /* "FR", "R76", "31"; "": not known, or in no region */
	bool secret;
	bool late;                     /* only from households_tell_late() */
	uint32_t of[HOUSEHOLD_NUMBERS];   /* lower bounds if it is secret, usually 0 */
};
/* Passes on all that is told of the months up to last. */
void households_tell(const struct households *h, unsigned last, unsigned threshold,
		     void tell(void *ctx, const struct household_told *t), void *ctx);
/* Passes on, without numbers, each time and place that has more hand-overs now than when it was
 * counted. This depends only on the numbers of devices given, which are public. */
void households_tell_late(const struct households *kept, const struct households *now,
			  unsigned last, void tell(void *ctx, const struct household_told *t),
			  void *ctx);

#endif
