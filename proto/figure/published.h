/*
 * The figures that anybody may see: sums of devices or people, by month and territory. Devices that
 * were given are counted where the household is, all others where the workshop is. Only those of
 * households can be secret (proto/figure/households.h).
 */
#ifndef TRAC_FIGURE_PUBLISHED_H
#define TRAC_FIGURE_PUBLISHED_H

#include <stdbool.h>

#include "proto/figure/households.h"

enum published_number {
	PUBLISHED_HOUSEHOLDS, PUBLISHED_ERASED, PUBLISHED_SURE,   /* as HOUSEHOLD_ALL and so on */
	PUBLISHED_GIVEN, PUBLISHED_DATA_LEFT, PUBLISHED_COLLECTED, PUBLISHED_MADE,
	PUBLISHED_MADE_SURE, PUBLISHED_PEOPLE, PUBLISHED_WASTE, PUBLISHED_COUNT
};

struct published {
	const char *id;                /* of figure_table.c */
	bool by_household;             /* else by the département of the workshop */
};
extern const struct published published[PUBLISHED_COUNT];

/* The name and the definition of each published indicator, in French and then in English. The
 * formulas of figure_table.c are for analysts, and refer to each other by their codes. */
struct published_text {
	const char *name[2], *meaning[2];
};
extern const struct published_text published_text[PUBLISHED_COUNT];

/* The columns of the figures, in their order. */
struct figure_column {
	enum published_number number;
	const char *name;            /* in CSV */
	const char *title;           /* French, for people */
};
extern const struct figure_column figure_column[PUBLISHED_COUNT];

#endif
