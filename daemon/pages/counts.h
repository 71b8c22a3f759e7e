/*
 * The sums that a page shows, from the facts of tracd and the choice of a reader. The same sums are
 * on the page, in the pictures and in the files to download.
 *
 * The low-income counts exist only for whole years that have ended.
 */
#ifndef TRAC_PAGES_COUNTS_H
#define TRAC_PAGES_COUNTS_H

#include "daemon/pages/choice.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/html.h"
#include "daemon/pages/places.h"
#include "proto/indicators/indicators.h"

/* From 2023 on, until 2049. A later month is that of a wrong clock and is left out. */
#define COUNTED_MONTHS_MAX (27 * 12)

struct told {
	uint64_t is;                   /* exact or a lower bound; 0 if it is unknown or secret */
	enum figure_status status;
	bool secret;                   /* files have "secret" in its place */
	bool never;                    /* it is not told of such a time, or not yet */
};

struct sums {
	struct told of[FACTS_NUMBERS];
	/* Hand-overs of this period, in the whole network, whose place and household are not yet
	 * reported. Any of them may belong to this territory. */
	uint64_t unattributed;
};

struct counts {
	struct sums programme;         /* since 2023, everywhere */
	struct sums goal;              /* the part of programme that ends with FNE_LAST_MONTH */
	struct sums chosen;            /* the period and the territory that were chosen */
	unsigned now;                  /* the present month */
	unsigned first, months;        /* the months of the period, up to the present one */
	bool is_department;            /* a département was chosen */
	struct sums month[COUNTED_MONTHS_MAX];       /* of the chosen territory */
	struct sums year[COUNTED_MONTHS_MAX / 12 + 1];   /* the same, from the first year on */
	struct sums place[PLACES_MAX];               /* of the chosen period, as place_at() */
	struct sums elsewhere;                       /* unknown, or not on the map */
	/* Which places a page lists: the chosen region, or that around a département; "": all. */
	char around[4];
};

/* Returns the last year up to that month whose low-income counts are published, or 0. */
unsigned counts_last_year(const struct facts_figures *g, unsigned month);
/* If the period of `n` has no low-income count, moves the choice to the last year that has one. */
bool counts_choose_published(const struct facts_figures *g, const struct counts *n,
			     struct choice *c);
void counts_make(const struct facts_figures *g, const struct choice *c, struct counts *out);
/* A number with its status, for people: "1 234", "at least 1 234", "not yet known" or "secret". */
const char *told_text(const struct page *p, const struct told *t, char out[NUMBER_ROOM]);
/* True if a workshop is in the chosen territory and has not reported of late. */
bool counts_is_silent(const struct facts_figures *g, const struct choice *c,
		      const struct facts_workshop *w);

#endif
