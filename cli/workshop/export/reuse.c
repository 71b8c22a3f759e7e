/* Adds up what devices contribute to the figures, by quarter, workshop, origin and type. */
#include "cli/workshop/export/reuse.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "proto/base/array.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/indicators/indicators.h"

const char *const reuse_name[REUSE_WORDS] = {
	"quarter", "member", "siret", "department", "origin", "type", "came", "reused", "kilograms",
	"how", "source", "waste_kilograms",
};

/* --- rows --- */

struct reuse {
	const struct export_choice *choice;
	const struct export_row *device;   /* while it contributes */
	struct weights weights;
	struct reuse_row *row;             /* owned; ordered by key */
	unsigned count, room;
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

/* Finds the row, or puts it into its place. */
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
	ARRAY_MORE(r->row, r->count, r->room);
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
	month_name(c->month, month);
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
	if (!counts || !is_asked(r, c))
		return;
	struct reuse_row *row = row_of(r, &key);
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
	(void)f;
	struct reuse *r = ctx;
	const struct lives one = { .count = 1, .life = (struct life *)row->life };
	const struct contribution_sink sink = { .add = add, .ctx = r };
	r->device = row;
	lives_contribute(&one, &row->view->parts, &sink);
	return 0;
}

struct reuse *reuse_begin(const struct export_choice *choice, const char *home, struct fault *f)
{
	struct reuse *r = calloc(1, sizeof *r);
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
