/*
 * The tables of conf/data, compiled in: data that must be equal on every node, such as junk
 * serials, words and legal thresholds. Each line of conf/data/NAME.tsv is a row; the first lines of
 * the file describe the cells.
 *
 * The tables are not read at run time, so that two nodes of one version cannot judge an event
 * differently and no file can be missing at start.
 */
#ifndef TRAC_IDENT_DATA_H
#define TRAC_IDENT_DATA_H

#include <stdint.h>

#define DATA_CELLS 8

struct data_row {
	unsigned line;                 /* of the file, for messages */
	const char *cell[DATA_CELLS];  /* never NULL; "" when left out */
};

/* A row as it is compiled in: where its cells begin in the text of the table. Thousands of pointers
 * would have to be relocated at each start of each program. */
struct data_places {
	uint32_t line, cell[DATA_CELLS];
};

struct data_table {
	const char *name;
	unsigned count;
	const char *text;
	const struct data_places *place;
};

static inline struct data_row data_row(const struct data_table *t, unsigned i)
{
	const struct data_places *p = &t->place[i];
	struct data_row row = { .line = p->line };

	for (unsigned k = 0; k < DATA_CELLS; k++)
		row.cell[k] = t->text + p->cell[k];
	return row;
}

/* words: enumeration, value, then word and label in English and French; sorted by both */
/* fields: name, English label, French label */
/* examples: kind, then the arguments of a `trac record` example, one field in each cell */
/* junk: kind of value, comparison (is, begins, holds), value */
/* names: first names that texts must not contain */
/* products: words of their names */
/* roles: words that name nobody */
/* law: parameter, first day (YYYY-MM-DD), last day or "", value, unit, source */
/* waste: code of the list of waste, hazardous (yes, no), English, French */
/* grids: grid, version, device type, function, needed (yes, if_present) */
/* cells: field, what is written, word of the field */
/* synonyms: class, scope, words, meaning, implied field */
/* regions: département, code and name of its region, its own name */
extern const struct data_table data_words, data_cells, data_fields, data_junk, data_law,
	data_grids, data_waste, data_examples, data_regions, data_postal, data_products, data_roles,
	data_synonyms;

#endif
