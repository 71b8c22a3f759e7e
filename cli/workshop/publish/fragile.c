/*
 * trac indicators --population FILE: I23, devices for low-income households beside what files of
 * others say of each département: how many people live there, and the index of digital fragility
 * (IFN), from 1 to 10. Neither is known to the program.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"
#include "cli/core/output/said.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/list.h"
#include "cli/workshop/publish/publish.h"
#include "proto/calendar/commune.h"
#include "proto/input/value.h"
#include "proto/wire/unpack.h"

/* The index from which a département without a workshop is marked: 6.0. */
#define FRAGILE 600
/* Rows among which the titles are looked for. */
#define TITLE_ROWS 20
#define POPULATION_MAX 100000000
#define FRAGILITY_MAX 1000

/* The one with this code, which is added if it is missing. NULL: there are too many. */
static struct territory *territory_of(struct territories *t, const char *code)
{
	for (unsigned i = 0; i < t->count; i++) {
		if (!strcmp(t->at[i].code, code))
			return &t->at[i];
	}
	if (t->count == TERRITORIES_MAX)
		return NULL;
	struct territory *one = &t->at[t->count++];
	*one = (struct territory){ .population = 0 };
	snprintf(one->code, sizeof one->code, "%.3s", code);
	return one;
}

/* --- what files say --- */

/* Titles as INSEE and the ANCT write them, and as people do; compared by title_equal(). */
static const char *const codes[] = {
	"code_departement", "departement", "dep", "coddep", "code dep", "insee_dep",
	"code du departement", "numero de departement", "department", "code", NULL
};
static const char *const populations[] = {
	"population", "pmun", "ptot", "population municipale", "population totale", "habitants",
	"nombre d'habitants", "pop", "inhabitants", NULL
};
static const char *const fragilities[] = {
	"ifn", "indice de fragilite numerique", "fragilite numerique", "score", "indice",
	"score global", NULL
};

/* The columns that matter; -1: there is none. */
struct columns {
	int code, population, fragility;
};

static int column_find(const struct csv *c, const char *const *title)
{
	for (; *title; title++) {
		for (unsigned i = 0; i < c->cells; i++) {
			if (title_equal(c->cell[i], *title))
				return (int)i;
		}
	}
	return -1;
}

static bool titles_read(const struct csv *c, struct columns *out)
{
	*out = (struct columns){ column_find(c, codes), column_find(c, populations),
				 column_find(c, fragilities) };
	return out->code >= 0 && (out->population >= 0 || out->fragility >= 0);
}

/* Reads up to the row with the titles, whatever separates the cells. */
static int titles_find(struct csv *c, struct columns *out, struct fault *f)
{
	for (const char *separator = ",;\t"; *separator; separator++) {
		int rc = csv_again(c, *separator, f);
		for (unsigned i = 0; rc >= 0 && i < TITLE_ROWS; i++) {
			rc = csv_next(c, f);
			if (rc == 0)
				break;
			if (rc > 0 && titles_read(c, out))
				return 0;
			if (rc < 0 && f->code == FAULT_INPUT)
				rc = 0;
		}
		if (rc < 0)
			return -1;
	}
	return fault_set(f, FAULT_INPUT, "the file needs a column of départements, and a column of "
					 "inhabitants or of the digital fragility index (IFN). "
					 "Name these columns departement, population and ifn");
}

static const char *cell_at(const struct csv *c, int column)
{
	const char *text = column >= 0 && (unsigned)column < c->cells ? c->cell[column] : "";
	return text + strspn(text, " ");
}

/* Reads "6,3" as 630. */
static int fragility_read(const char *text, unsigned *out, struct fault *f)
{
	char whole[40];
	uint64_t n;
	snprintf(whole, sizeof whole, "%.30s%s", text, strpbrk(text, ".,") ? "" : ".00");
	if (value_number("ifn_cents", whole, &n, f) < 0 || n < 100 || n > FRAGILITY_MAX)
		return fault_set(f, FAULT_INPUT, "'%.30s' is not a valid score for the digital "
						 "fragility index (IFN, a measure of digital "
						 "exclusion): expected a number from 1 to "
						 "10", text);
	*out = (unsigned)n;
	return 0;
}

static int row_read(struct territories *t, const struct csv *c, const struct columns *at,
		    struct fault *f)
{
	const char *population = cell_at(c, at->population), *ifn = cell_at(c, at->fragility);
	const char *typed = cell_at(c, at->code);
	char code[VALUE_TEXT_SIZE];
	uint64_t people = 0;
	/* a total, or a line without anything */
	if (!*typed || (!*population && !*ifn))
		return 0;
	snprintf(code, sizeof code, "%s", typed);
	if (value_department("departement", typed, code, f) < 0)
		return -1;
	struct territory *one = territory_of(t, code);
	if (!one)
		return fault_set(f, FAULT_INPUT, "the file lists more than the limit of %d "
						 "départements", TERRITORIES_MAX);
	if ((*population && one->population) || (*ifn && one->fragility))
		return fault_set(f, FAULT_INPUT, "département %s appears twice. Keep one line for "
						 "each département",
				 code);
	if (*population && (value_number("population", population, &people, f) < 0 ||
			    people == 0 || people > POPULATION_MAX))
		return fault_set(f, FAULT_INPUT, "'%.30s' is not a number of inhabitants",
						 population);
	one->population = people ? people : one->population;
	return *ifn ? fragility_read(ifn, &one->fragility, f) : 0;
}

static int rows_read(struct territories *t, struct csv *c, struct fault *f)
{
	struct columns at = { -1, -1, -1 };
	int rc;
	if (titles_find(c, &at, f) < 0)
		return -1;
	while ((rc = csv_next(c, f)) > 0) {
		if (row_read(t, c, &at, f) < 0) {
			rc = -1;
			break;
		}
	}
	return rc < 0 ? fault_prefix(f, "line %u", c->row_line) : 0;
}

int territories_read(struct territories *t, const char *path, struct fault *f)
{
	struct source source;
	struct csv csv = { .in = NULL };
	int rc = source_open(&source, path, NULL, f);
	if (rc == 0 && !source.in)
		rc = source_sheet(&source, 0, f);
	if (rc == 0)
		rc = csv_open(&csv, source.in, ',', f);
	if (rc == 0)
		rc = rows_read(t, &csv, f);
	csv_close(&csv);
	source_close(&source);
	return rc < 0 ? fault_prefix(f, "%s", path) : 0;
}

/* --- what the network says --- */

/* Asks for I03 by destination, narrowed down as the options say. */
static int given_ask(const struct indicator_request *selected, struct territories *t,
		     struct fault *f)
{
	static char id[] = "I03";
	char *figure[] = { id };
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct asked_room room;
	int rc = 0;
	if (asked_fill(&q, selected, &room, f) < 0)
		return -1;
	q.has_by = true;
	q.by = TRAC__GROUP_BY__BY_DESTINATION;
	q.n_figure = 1;
	q.figure = figure;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &q;
	Trac__Reply *r = client_ask_once(selected->home, &request, TRAC__REPLY__BODY_INDICATORS, f);
	for (size_t i = 0; r && i < r->indicators->n_figure; i++) {
		const Trac__Figure *one = r->indicators->figure[i];
		struct territory *at = one->group ? territory_of(t, one->group) : NULL;
		const struct shown row = shown_row(r->indicators, i);
		if (!at) {
			rc = fault_set(f, FAULT_INPUT,
				"the file lists more than the limit of %d départements",
				TERRITORIES_MAX);
			break;
		}
		at->given = row.numerator - row.withdrawn;
		at->status = row.status;
		at->width = row.width;
	}
	if (r) {
		t->doubts.unattributed = r->indicators->all_unattributed;
		t->doubts.is_partial = r->indicators->any_silent || r->indicators->large > 0;
	}
	unpack_free(r);
	return r ? rc : -1;
}

static int workshops_ask(const char *home, struct territories *t, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__Empty nothing = TRAC__EMPTY__INIT;
	char code[4];
	request.body_case = TRAC__REQUEST__BODY_MEMBERS;
	request.members = &nothing;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_MEMBERS, f);
	for (size_t i = 0; r && i < r->members->n_member; i++) {
		const Trac__MemberRow *m = r->members->member[i];
		if (m->revoked || !m->member || m->member->role != TRAC__ROLE__WORKSHOP)
			continue;
		commune_department(m->member->commune, code);
		struct territory *at = *code ? territory_of(t, code) : NULL;
		if (at)
			at->workshops++;
	}
	unpack_free(r);
	return r ? 0 : -1;
}

/* --- the result --- */

/* The most fragile first, then by code. */
static int territory_compare(const void *left, const void *right)
{
	const struct territory *a = left, *b = right;
	if (a->fragility != b->fragility)
		return a->fragility > b->fragility ? -1 : 1;
	return strcmp(a->code, b->code);
}

bool territory_is_unserved(const struct territory *t)
{
	return t->fragility >= FRAGILE && t->workshops == 0;
}

const char *territory_rate(const struct territory *t, bool french, char out[NUMBER_TEXT])
{
	const uint64_t people = t->status == FIGURE_UNKNOWN ? 0 : t->population;
	return ratio_text(t->given * 10000, people, 2, french, out);
}

int territories_count(struct territories *t, const struct indicator_request *selected,
		      struct fault *f)
{
	if (given_ask(selected, t, f) < 0 || workshops_ask(selected->home, t, f) < 0)
		return -1;
	for (unsigned i = 0; i < t->count; i++) {
		struct territory *at = &t->at[i];
		if (at->given || at->status != FIGURE_EXACT)
			continue;
		at->width = t->doubts.is_partial ? 0 : t->doubts.unattributed;
		at->status = at->width ? FIGURE_AT_LEAST : figure_status_of(0, &t->doubts).status;
	}
	qsort(t->at, t->count, sizeof *t->at, territory_compare);
	return 0;
}
