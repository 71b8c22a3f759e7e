/*
 * What a device of each type usually weighs, for those that nobody weighed: a table of four
 * columns, type, grams, since, source. That of the home, export/usual-weights.csv, replaces the one
 * that comes with trac.
 */
#include "cli/workshop/certificate/proof.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/csv.h"
#include "cli/workshop/files/source.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/input/value.h"

enum { COLUMN_TYPE, COLUMN_GRAMS, COLUMN_SINCE, COLUMN_SOURCE, COLUMNS };
/* A ton: more than any of these devices. */
#define GRAMS_MAX 1000000

static int take_row(struct weights *w, const struct csv *c, struct fault *f)
{
	struct weight *one = &w->weight[w->count];
	char month[MONTH_SIZE];
	uint64_t grams;
	if (c->cells == 1 && !*c->cell[0])
		return 0;
	if (w->count == WEIGHTS_MAX)
		return fault_set(f, FAULT_LIMIT, "the file lists more than the limit of %d device "
						 "weights", WEIGHTS_MAX);
	if (c->cells < COLUMNS || !*c->cell[COLUMN_SOURCE]
	    || !text_is_clean(c->cell[COLUMN_SOURCE], strlen(c->cell[COLUMN_SOURCE])))
		return fault_set(f, FAULT_INPUT, "expected a device type, its weight in grams, the "
						 "month from which the weight applies, and its "
						 "source, such as: laptop,1650,2026-01,weighed by "
						 "us");
	if (value_word("type", &trac__device_type__descriptor, c->cell[COLUMN_TYPE], &one->type,
		       f) < 0
	    || value_number("grams", c->cell[COLUMN_GRAMS], &grams, f) < 0)
		return -1;
	if (!grams || grams > GRAMS_MAX)
		return fault_set(f, FAULT_INPUT, "%s g is not a valid weight for a device",
						 c->cell[COLUMN_GRAMS]);
	if (asked_month("from", c->cell[COLUMN_SINCE], month, f) < 0)
		return fault_set(f, FAULT_INPUT, "\"%s\" is not a month: write it as 2026-03",
				 quote_text(c->cell[COLUMN_SINCE]).text);
	one->month = (uint16_t)month_read(month);
	one->grams = (unsigned)grams;
	snprintf(one->source, sizeof one->source, "%s", c->cell[COLUMN_SOURCE]);
	w->count++;
	return 0;
}

static int take_rows(struct weights *w, FILE *in, struct csv *c, struct fault *f)
{
	int rc = csv_open(c, in, ',', f) < 0 ? -1 : csv_next(c, f);
	/* as a spreadsheet writes it in French */
	if (rc > 0 && c->cells < COLUMNS)
		rc = csv_again(c, ';', f) < 0 ? -1 : csv_next(c, f);
	while (rc > 0 && (rc = csv_next(c, f)) > 0)
		rc = take_row(w, c, f) < 0 ? -1 : 1;
	return rc < 0 ? fault_prefix(f, "line %u", c->row_line) : 0;
}

int weights_read(struct weights *w, const char *home, struct fault *f)
{
	char path[PATH_MAX];
	struct source s;
	struct csv c = { .in = NULL };
	w->count = 0;
	if (!home_export(home, "usual-weights.csv", path))
		return fault_set(f, FAULT_CONFIG, "usual-weights.csv is missing. Reinstall the "
						  "package trac-cli");
	int rc = source_open(&s, path, NULL, f);
	if (rc == 0 && !s.in)
		rc = source_sheet(&s, 0, f);
	if (rc == 0)
		rc = take_rows(w, s.in, &c, f);
	csv_close(&c);
	source_close(&s);
	return rc < 0 ? fault_prefix(f, "%s", path) : 0;
}

const struct weight *weights_find(const struct weights *w, int type, uint16_t month)
{
	const struct weight *best = NULL;
	for (unsigned i = 0; i < w->count; i++) {
		const struct weight *one = &w->weight[i];
		if (one->type == type && one->month <= month && (!best || one->month > best->month))
			best = one;
	}
	return best;
}

int weights_at(const char *home, uint16_t month, struct weight out[WEIGHED_TYPES], struct fault *f)
{
	struct weights *all = malloc(sizeof *all);
	int rc = weights_read(all, home, f);
	for (int i = 0; rc == 0 && i < WEIGHED_TYPES; i++) {
		const struct weight *one = weights_find(all, i, month);
		out[i] = one ? *one : (struct weight){ .type = i };
	}
	free(all);
	return rc;
}
