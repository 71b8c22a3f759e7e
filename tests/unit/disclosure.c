/* Solves what is told for what it hides. */
#include "tests/unit/disclosure.h"

#include <assert.h>
#include <glpk.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/calendar/commune.h"

#define CELLS 20000
#define CLAIMS 50000

/* Devices of a month and a département. Its columns of the solver are the households among them,
 * then those with a proved erasure and with complete tests. */
struct cell {
	unsigned edition, month;
	char place[4];
	int given, returned;
	int column;
	const char *region;
};

/* What is told of several cells, or is to be possible of them. */
struct claim {
	unsigned number, first_edition, last_edition, first, last;
	char territory[4];
	int64_t value;
	bool is_bound, can_be_less, can_be_more;
	int least, most;               /* a truth must reach down and up to these */
	int terms, *index;             /* owned */
	bool is_rounded;               /* it lists its columns itself, and lies in least to most */
	int row;                       /* of the solver */
};

struct disclosure {
	unsigned cells, claims;
	unsigned told;                 /* the claims that follow are those about single cells */
	glp_prob *lp;                  /* owned */
	struct cell cell[CELLS];
	struct claim claim[CLAIMS];
};

struct disclosure *disclosure_create(void)
{
	struct disclosure *d = calloc(1, sizeof *d);
	assert(d);
	return d;
}

void disclosure_destroy(struct disclosure *d)
{
	for (unsigned i = 0; i < d->claims; i++)
		free(d->claim[i].index);
	if (d->lp)
		glp_delete_prob(d->lp);
	free(d);
}

void disclosure_given(struct disclosure *d, unsigned edition, unsigned month, const char *place,
		      unsigned given, unsigned returned)
{
	if (edition > 0 && given + returned == 0)
		return;
	for (unsigned i = 0; i < d->cells; i++) {
		const struct cell *c = &d->cell[i];
		if (c->edition == edition && c->month == month && !strcmp(c->place, place))
			return;
	}
	assert(d->cells < CELLS);
	const int column = 1 + (int)d->cells * HOUSEHOLD_NUMBERS;
	struct cell *to = &d->cell[d->cells++];
	*to = (struct cell){ edition, month, "", (int)given, (int)returned, column, NULL };
	snprintf(to->place, sizeof to->place, "%s", place);
	to->region = department_region(to->place);
}

static void claim_add(struct disclosure *d, struct claim k, const char *territory)
{
	for (unsigned i = 0; i < d->claims; i++) {
		const struct claim *c = &d->claim[i];
		if (c->number == k.number && c->first_edition == k.first_edition &&
		    c->last_edition == k.last_edition && c->first == k.first && c->last == k.last &&
		    !strcmp(c->territory, territory) && c->value == k.value &&
		    c->is_bound == k.is_bound)
			return;
	}
	assert(d->claims < CLAIMS);
	snprintf(k.territory, sizeof k.territory, "%s", territory);
	d->claim[d->claims++] = k;
}

void disclosure_add(struct disclosure *d, unsigned number, unsigned first_edition,
		    unsigned last_edition, unsigned first, unsigned last, const char *territory,
		    int64_t value)
{
	claim_add(d, (struct claim){ number, first_edition, last_edition, first, last,
				     .value = value }, territory);
}

void disclosure_add_bound(struct disclosure *d, unsigned number, unsigned first, unsigned last,
			  const char *territory, int64_t bound)
{
	disclosure_add(d, number, 0, 0, first, last, territory, DISCLOSURE_SECRET);
	claim_add(d, (struct claim){ number, 0, 0, first, last, .value = bound, .is_bound = true },
		  territory);
}

void disclosure_add_rounded(struct disclosure *d, unsigned number,
			    const struct disclosure_part *part, unsigned count, int64_t bound,
			    int64_t least, int64_t most)
{
	assert(d->claims < CLAIMS);
	struct claim *k = &d->claim[d->claims++];
	*k = (struct claim){ number, .value = bound, .is_bound = true, .is_rounded = true,
			     .least = (int)least, .most = (int)most };
	k->index = calloc(d->cells + 1, sizeof *k->index);
	assert(k->index);
	for (unsigned i = 0; i < d->cells * count; i++) {
		const struct cell *c = &d->cell[i / count];
		const struct disclosure_part *p = &part[i % count];
		if (c->month == p->month && !strcmp(c->place, p->place) &&
		    c->edition >= p->first_edition && c->edition <= p->last_edition)
			k->index[++k->terms] = c->column + (int)number;
	}
}

/* --- reading --- */

static const struct {
	const char *page, *published;
} column[] = {
	[HOUSEHOLD_ALL] = { "given", "remis_menages_modestes" },
	[HOUSEHOLD_ERASED] = { "given_erased", "menages_modestes_effaces" },
	[HOUSEHOLD_SURE] = { "given_confirmed", "menages_modestes_confirmes" },
	[HOUSEHOLD_NUMBERS] = { "given_all", "appareils_mis_a_disposition" },
};

#define LINE_CELLS 32

/* Cuts a line into its cells and returns the next one. No text has quotes within. */
static char *line_cut(char *line, char *cell[LINE_CELLS], unsigned *count)
{
	for (*count = 0;; line++) {
		const bool quoted = *line == '"';
		assert(*count < LINE_CELLS);
		cell[(*count)++] = line += quoted;
		line += strcspn(line, quoted ? "\"" : ",\r");
		if (quoted)
			*line++ = '\0';
		const bool end = *line == '\r';
		*line = '\0';
		if (end)
			return line + 2;
	}
}

static unsigned read_month(const char *text)
{
	unsigned year, month;
	assert(sscanf(text, "%4u-%2u", &year, &month) == 2);
	return year * 12 + month - 1;
}

static void line_take(struct disclosure *d, char *const name[], char *const cell[], unsigned count,
		      unsigned first, unsigned last, const char *territory)
{
	bool is_bound = false;
	for (unsigned i = 0; i < count; i++) {
		if (!strcmp(name[i], "given_status") ||
		    !strcmp(name[i], "remis_menages_modestes_statut"))
			is_bound = !strcmp(cell[i], "at_least");
		else if (!strcmp(name[i], "month"))
			first = last = read_month(cell[i]);
		else if (!strcmp(name[i], "periode_debut"))
			first = read_month(cell[i]);
		else if (!strcmp(name[i], "periode_fin"))
			last = read_month(cell[i]);
		else if (!strcmp(name[i], "department") || !strcmp(name[i], "territoire_code"))
			territory = strcmp(cell[i], "ND") ? cell[i] : "";
	}
	for (unsigned i = 0; i < count; i++) {
		unsigned n = 0;
		while (n <= HOUSEHOLD_NUMBERS && strcmp(name[i], column[n].page) != 0 &&
		       strcmp(name[i], column[n].published) != 0)
			n++;
		if (n > HOUSEHOLD_NUMBERS || !*cell[i])
			continue;
		if (n < HOUSEHOLD_NUMBERS && is_bound && strcmp(cell[i], "secret") != 0)
			disclosure_add_bound(d, n, first, last, territory, atoll(cell[i]));
		else if (n < HOUSEHOLD_NUMBERS)
			disclosure_add(d, n, 0, 0, first, last, territory,
				       strcmp(cell[i], "secret") ? strtoll(cell[i], NULL, 10) :
				       DISCLOSURE_SECRET);
		else if (first == last && *territory != 'R' && *territory != 'F')
			disclosure_given(d, 0, first, territory, (unsigned)atoi(cell[i]), 0);
	}
}

void disclosure_read(struct disclosure *d, const char *csv, unsigned first, unsigned last,
		     const char *territory)
{
	char *const text = strdup(csv), *name[LINE_CELLS], *cell[LINE_CELLS], *line;
	unsigned names, count;
	assert(text);
	for (line = line_cut(text, name, &names); *line;) {
		line = line_cut(line, cell, &count);
		assert(count == names);
		line_take(d, name, cell, count, first, last, territory);
	}
	free(text);
}

/* --- solving --- */

static bool is_of(const struct cell *c, const struct claim *k)
{
	return c->edition >= k->first_edition && c->edition <= k->last_edition &&
	       c->month >= k->first && c->month <= k->last &&
	       (!strcmp(k->territory, "FR") || !strcmp(k->territory, c->place) ||
		(*k->territory == 'R' && !strncmp(c->region, k->territory + 1, 2)));
}

/* Lists the columns that a claim is about. */
static void claim_list(const struct disclosure *d, struct claim *k)
{
	k->index = calloc(d->cells + 1, sizeof *k->index);
	assert(k->index);
	for (unsigned i = 0; i < d->cells; i++) {
		const struct cell *c = &d->cell[i];
		if (is_of(c, k))
			k->index[++k->terms] = c->column + (int)k->number;
	}
}

static int devices_of(const struct disclosure *d, const struct claim *k)
{
	int sum = 0;
	for (unsigned i = 0; i < d->cells; i++)
		sum += is_of(&d->cell[i], k) ? d->cell[i].given - d->cell[i].returned : 0;
	return sum;
}

/* A part is not larger than its whole. */
static void part_enter(glp_prob *lp, int whole)
{
	const int row = glp_add_rows(lp, 1);
	glp_set_mat_row(lp, row, 2, (int[]){ 0, whole, whole + 1 }, (double[]){ 0, 1, -1 });
	glp_set_row_bnds(lp, row, GLP_LO, 0, 0);
}

static void cells_enter(struct disclosure *d, glp_prob *lp)
{
	for (unsigned i = 0; i < d->cells; i++) {
		const struct cell *c = &d->cell[i];
		glp_add_cols(lp, HOUSEHOLD_NUMBERS);
		for (int k = 0; k < HOUSEHOLD_NUMBERS; k++)
			glp_set_col_bnds(lp, c->column + k,
					 c->given + c->returned ? GLP_DB : GLP_FX,
					 -c->returned, c->given);
		for (int k = 0; k + 1 < HOUSEHOLD_NUMBERS && c->given && !c->returned; k++)
			part_enter(lp, c->column + k);
	}
}

static double value_of(glp_prob *lp, const struct claim *k)
{
	double sum = 0;
	for (int i = 1; i <= k->terms; i++)
		sum += glp_get_col_prim(lp, k->index[i]);
	return sum;
}

/* Each solution is a truth that agrees with all that is told. */
static void solution_note(struct disclosure *d, glp_prob *lp)
{
	for (unsigned i = 0; i < d->claims; i++) {
		struct claim *k = &d->claim[i];
		if (k->value != DISCLOSURE_SECRET || (k->can_be_less && k->can_be_more))
			continue;
		const double value = value_of(lp, k);
		k->can_be_less = k->can_be_less || value < k->least + 1e-6;
		k->can_be_more = k->can_be_more || value > k->most - 1e-6;
	}
}

static void claim_try(struct disclosure *d, glp_prob *lp, const struct claim *k, int direction)
{
	glp_smcp how;
	glp_init_smcp(&how);
	how.msg_lev = GLP_MSG_OFF;
	glp_set_obj_dir(lp, direction);
	for (int i = 1; i <= k->terms; i++)
		glp_set_obj_coef(lp, k->index[i], 1);
	const int rc = glp_simplex(lp, &how);
	if (rc || glp_get_status(lp) != GLP_OPT)
		printf("what is told contradicts itself (%d, %d)\n", rc, glp_get_status(lp));
	else
		solution_note(d, lp);
	for (int i = 1; i <= k->terms; i++)
		glp_set_obj_coef(lp, k->index[i], 0);
}

/* Adds what has to be possible of single cells. */
static void cells_claim(struct disclosure *d)
{
	for (unsigned i = 0; i < d->cells; i++) {
		const struct cell *c = &d->cell[i];
		struct claim *k = &d->claim[d->claims];
		if (!*c->place || c->given + c->returned == 0)
			continue;
		assert(d->claims < CLAIMS);
		d->claims++;
		*k = (struct claim){ HOUSEHOLD_ALL, c->edition, c->edition, c->month, c->month,
				     .value = DISCLOSURE_SECRET };
		memcpy(k->territory, c->place, sizeof k->territory);
		k->least = c->given ? c->given - 1 : 0;
		k->most = c->returned ? 1 - c->returned : 0;
	}
}

/* Returns how many of the secret claims from `first` on are known to be out of their range. */
static unsigned claims_try(struct disclosure *d, unsigned first)
{
	unsigned leaks = 0;
	for (unsigned i = first; i < d->claims; i++) {
		const struct claim *k = &d->claim[i];
		if (k->value != DISCLOSURE_SECRET)
			continue;
		if (!k->can_be_less)
			claim_try(d, d->lp, k, GLP_MIN);
		if (!k->can_be_more)
			claim_try(d, d->lp, k, GLP_MAX);
		if ((!k->can_be_less || !k->can_be_more) && leaks++ < 5)
			printf("%s of %u-%02u to %u-%02u, edition %u: known to be %s than %d\n", k->territory,
			       k->first / 12, k->first % 12 + 1, k->last / 12, k->last % 12 + 1,
			       k->last_edition, k->can_be_less ? "less" : "more",
			       k->can_be_less ? k->most : k->least);
	}
	return leaks;
}

unsigned disclosure_find(struct disclosure *d, unsigned threshold, unsigned *secret)
{
	glp_prob *lp = d->lp = glp_create_prob();
	const unsigned told = d->told = d->claims;
	double *one = calloc(d->cells + 1, sizeof *one);
	*secret = 0;
	assert(one);
	for (unsigned i = 0; i <= d->cells; i++)
		one[i] = 1;
	cells_enter(d, lp);
	cells_claim(d);
	for (unsigned i = 0; i < d->claims; i++) {
		struct claim *k = &d->claim[i];
		if (!k->is_rounded)
			claim_list(d, k);
		if (k->value == DISCLOSURE_SECRET) {
			const int all = devices_of(d, k);
			const int most = (int)threshold < all ? (int)threshold : all;
			*secret += i < told;
			if (i < told) {
				k->least = all - most;
				k->most = most;
			}
			k->can_be_less = k->can_be_more = k->number != HOUSEHOLD_ALL;
			continue;
		}
		const int row = k->row = glp_add_rows(lp, 1);
		glp_set_mat_row(lp, row, k->terms, k->index, one);
		glp_set_row_bnds(lp, row, k->is_bound ? GLP_LO : GLP_FX, (double)k->value,
				 (double)k->value);
	}
	glp_std_basis(lp);
	free(one);
	return claims_try(d, 0);
}

unsigned disclosure_find_aware(struct disclosure *d)
{
	for (unsigned i = 0; i < d->claims; i++) {
		struct claim *k = &d->claim[i];
		if (k->is_rounded)
			glp_set_row_bnds(d->lp, k->row, k->least < k->most ? GLP_DB : GLP_FX,
					 k->least, k->most);
		k->can_be_less = k->can_be_more = i < d->told;
	}
	return claims_try(d, d->told);
}
