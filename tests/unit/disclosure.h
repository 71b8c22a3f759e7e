/*
 * The disclosure check: what can be computed of households from all that is told, whatever rule has
 * hidden numbers. It takes what is told as equations, adds what anybody sees (how many devices were
 * given, returned and recorded late in each month and département), and asks a solver for another
 * truth that agrees with it. There has to be one in which a secret number is not small, one in
 * which the rest of its devices is not, and for each month and département one in which not
 * everybody who got a device there is poor. This also holds for the network's total.
 *
 * A second attempt is that of a reader who also knows how bounds are rounded, and so learns upper
 * bounds. That reader must still be unable to show that everybody in a month and département is
 * poor.
 */
#ifndef TRAC_TESTS_DISCLOSURE_H
#define TRAC_TESTS_DISCLOSURE_H

#include "proto/publication/publication.h"

struct disclosure;

#define DISCLOSURE_SECRET (-1)

struct disclosure *disclosure_create(void);
void disclosure_destroy(struct disclosure *d);
/* Devices given in a month and département, as of the first edition that tells it (edition 0), or
 * what an edition has found in addition: recorded late, and returned. */
void disclosure_given(struct disclosure *d, unsigned edition, unsigned month, const char *place,
		      unsigned given, unsigned returned);
/* What is told of months and a territory, "FR", "R76" or "31": the sum over these editions. */
void disclosure_add(struct disclosure *d, unsigned number, unsigned first_edition,
		    unsigned last_edition, unsigned first, unsigned last, const char *territory,
		    int64_t value);
/* The same for a lower bound on the first count of these months. */
void disclosure_add_bound(struct disclosure *d, unsigned number, unsigned first, unsigned last,
			  const char *territory, int64_t bound);
/* The devices of a month and a département, from one edition to another. */
struct disclosure_part {
	unsigned first_edition, last_edition, month;
	char place[4];
};
/* A published lower bound on a sum of such parts. A reader who knows the rule also learns that the
 * sum lies between `least` and `most`. */
void disclosure_add_rounded(struct disclosure *d, unsigned number,
			    const struct disclosure_part *part, unsigned count, int64_t bound,
			    int64_t least, int64_t most);
/* Reads a table: CSV with a first line of names, as on the pages or in publications. first, last
 * and territory are those of the lines that do not name their own. */
void disclosure_read(struct disclosure *d, const char *csv, unsigned first, unsigned last,
		     const char *territory);
/* Returns how much is known that should not be, and prints some. secret: how many numbers are. */
unsigned disclosure_find(struct disclosure *d, unsigned threshold, unsigned *secret);
/* The second attempt, which may follow the first. */
unsigned disclosure_find_aware(struct disclosure *d);

#endif
