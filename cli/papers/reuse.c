/* Adds up what devices contribute to the figures, by quarter, workshop, origin and type. */
#include "cli/papers/reuse.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/files/source.h"
#include "cli/home/home.h"
#include "cli/output/csv.h"
#include "cli/papers/figure_options.h"
#include "proto/device/here.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/event/value.h"
#include "proto/figure/figure.h"
#include "proto/wire/array.h"

const char *const reuse_name[REUSE_WORDS] = {
	"quarter", "member", "siret", "department", "origin", "type", "came", "reused", "kilograms",
	"how", "source", "waste_kilograms",
};

/* --- usual weights --- */

/*
 * What a device of each type usually weighs, for those that nobody weighed: a table of four
 * columns, type, grams, since, source. That of the home, export/usual-weights.csv, replaces the one
 * that comes with trac.
 */
/* Each type, changed each quarter for six years. */
#define WEIGHTS_MAX 256

struct weights {
	unsigned count;
	struct weight weight[WEIGHTS_MAX];
};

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
	one->month = (uint16_t)(strtoul(month, NULL, 10) * 12 + strtoul(month + 5, NULL, 10) - 1);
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

static int weights_read(struct weights *w, const char *home, struct fault *f)
{
	char path[PATH_MAX];
	struct source s;
	struct csv c = { .in = NULL };
	w->count = 0;
	if (!home_export(home, "usual-weights.csv", path))
		return fault_set(f, FAULT_CONFIG, "usual-weights.csv is missing. Reinstall the "
						  "package trac-cli");
	int rc = source_open(&s, path, f);
	if (rc == 0 && !s.in)
		rc = source_sheet(&s, 0, f);
	if (rc == 0)
		rc = take_rows(w, s.in, &c, f);
	csv_close(&c);
	source_close(&s);
	return rc < 0 ? fault_prefix(f, "%s", path) : 0;
}

/* The one that holds in that month; NULL: the table has none. */
static const struct weight *weights_find(const struct weights *w, int type, uint16_t month)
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
	int rc = all ? weights_read(all, home, f) : fault_set(f, FAULT_IO, "not enough memory");
	for (int i = 0; rc == 0 && i < WEIGHED_TYPES; i++) {
		const struct weight *one = weights_find(all, i, month);
		out[i] = one ? *one : (struct weight){ .type = i };
	}
	free(all);
	return rc;
}

unsigned life_weighed(const struct life *l)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->weight_grams
		    && line_counts(&l->line[i]))
			return e->identified->weight_grams;
	}
	return 0;
}

/* --- rows --- */

struct reuse {
	const struct export_choice *choice;
	const struct export_row *device;   /* while it contributes */
	struct weights weights;
	struct reuse_row *row;             /* owned; ordered by key */
	unsigned count, room;
	bool failed;                       /* no memory */
};

static struct contribution key_of(const struct contribution *c)
{
	struct contribution key;
	memset(&key, 0, sizeof key);
	key.month = (uint16_t)(c->month - c->month % 3);
	key.device_type = c->device_type;
	memcpy(key.department, c->department, sizeof key.department);
	memcpy(key.origin, c->origin, sizeof key.origin);
	memcpy(key.structure, c->structure, sizeof key.structure);
	return key;
}

static int key_compare(const struct contribution *a, const struct contribution *b)
{
	const int structure = strcmp(a->structure, b->structure);
	const int origin = memcmp(a->origin, b->origin, sizeof a->origin);
	if (a->month != b->month || structure)
		return a->month != b->month ? a->month - b->month : structure;
	if (origin || a->device_type != b->device_type)
		return origin ? origin : a->device_type - b->device_type;
	return memcmp(a->department, b->department, sizeof a->department);
}

/* Finds the row, or puts it into its place. NULL: no memory. */
static struct reuse_row *row_of(struct reuse *r, const struct contribution *key)
{
	unsigned low = 0, high = r->count;
	while (low < high) {
		const unsigned middle = (low + high) / 2;
		const int order = key_compare(&r->row[middle].key, key);
		if (!order)
			return &r->row[middle];
		low = order < 0 ? middle + 1 : low;
		high = order < 0 ? high : middle;
	}
	if (!ARRAY_MORE(r->row, r->count, r->room))
		return NULL;
	memmove(&r->row[low + 1], &r->row[low], (r->count++ - low) * sizeof *r->row);
	r->row[low] = (struct reuse_row){
		.key = *key, .usual = weights_find(&r->weights, key->device_type, key->month),
	};
	const struct member *m = registry_by_name(r->device->view->bundle.registry, key->structure);
	if (m)
		memcpy(r->row[low].siret, m->structure, sizeof r->row[low].siret);
	return &r->row[low];
}

static bool is_asked(const struct reuse *r, const struct contribution *c)
{
	char month[MONTH_SIZE];
	snprintf(month, sizeof month, "%04u-%02u", c->month / 12u % 10000, c->month % 12u + 1);
	return (!r->choice->member || !strcmp(r->choice->member, c->structure))
	       && (!*r->choice->from || strcmp(month, r->choice->from) >= 0)
	       && (!*r->choice->to || strcmp(month, r->choice->to) <= 0);
}

static void add(void *ctx, const struct contribution *c)
{
	struct reuse *r = ctx;
	const struct contribution key = key_of(c);
	const bool counts = c->counter == COUNT_COLLECTED || c->counter == COUNT_REFURBISHED
			    || c->counter == COUNT_WEEE;
	struct reuse_row *row = counts && is_asked(r, c) ? row_of(r, &key) : NULL;
	if (!row) {
		r->failed = r->failed || (counts && is_asked(r, c));
		return;
	}
	if (c->counter == COUNT_COLLECTED) {
		row->came += c->number;
	} else if (c->counter == COUNT_WEEE) {
		row->waste_grams += c->amount;
	} else {
		const unsigned grams = life_weighed(r->device->life);
		row->reused += c->number;
		row->grams += grams ? grams : row->usual ? row->usual->grams : 0;
		row->estimated = row->estimated || !grams;
	}
}

int reuse_device(void *ctx, const struct export_row *row, struct fault *f)
{
	struct reuse *r = ctx;
	const struct lives one = { .count = 1, .life = (struct life *)row->life };
	const struct contribution_sink sink = { .add = add, .ctx = r };
	r->device = row;
	lives_contribute(&one, &row->view->parts, &sink);
	return r->failed ? fault_set(f, FAULT_IO, "not enough memory") : 0;
}

struct reuse *reuse_begin(const struct export_choice *choice, const char *home, struct fault *f)
{
	struct reuse *r = calloc(1, sizeof *r);
	if (!r) {
		fault_set(f, FAULT_IO, "not enough memory");
		return NULL;
	}
	r->choice = choice;
	if (weights_read(&r->weights, home, f) == 0)
		return r;
	reuse_end(r);
	return NULL;
}

void reuse_end(struct reuse *r)
{
	if (r)
		free(r->row);
	free(r);
}

int reuse_rows(const struct reuse *r, export_take *take, void *ctx, struct fault *f)
{
	for (unsigned i = 0; i < r->count; i++) {
		const struct export_row row = { .reuse = &r->row[i] };
		if (take(ctx, &row, f) < 0)
			return -1;
	}
	return 0;
}

const char *reuse_without_siret(const struct reuse *r)
{
	for (unsigned i = 0; i < r->count; i++) {
		if (!*r->row[i].siret)
			return r->row[i].key.structure;
	}
	return NULL;
}

bool reuse_is_number(enum reuse_word word)
{
	return word == REUSE_CAME || word == REUSE_REUSED || word == REUSE_KILOGRAMS
	       || word == REUSE_WASTE;
}

void reuse_write(const struct reuse_row *row, enum reuse_word word, struct buffer *out)
{
	const struct contribution *k = &row->key;
	const char *type = word_of(&trac__device_type__descriptor, k->device_type, false);
	const unsigned long long grams = word == REUSE_WASTE ? row->waste_grams : row->grams;
	const char *const how = !row->reused ? "" : !row->estimated ? "weighed"
		: row->usual ? "estimated" : "incomplete";
	const char *const text[REUSE_WORDS] = {
		[REUSE_MEMBER] = k->structure, [REUSE_SIRET] = row->siret,
		[REUSE_DEPARTMENT] = k->department, [REUSE_ORIGIN] = k->origin,
		[REUSE_TYPE] = type ? type : "",
		[REUSE_HOW] = how,
		[REUSE_SOURCE] = row->estimated && row->usual ? row->usual->source : "",
	};
	if (text[word])
		write_format(out, "%s", text[word]);
	else if (word == REUSE_QUARTER)
		write_format(out, "%04u-T%u", k->month / 12u, k->month % 12u / 3 + 1);
	else if (word == REUSE_KILOGRAMS || word == REUSE_WASTE)
		write_format(out, "%llu.%03llu", grams / 1000, grams % 1000);
	else
		write_format(out, "%llu", (unsigned long long)(word == REUSE_CAME ? row->came
							       : row->reused));
}
