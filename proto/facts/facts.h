/*
 * The table of the facts that describe a device, such as its grade or its system.
 *
 * To add a fact, add a row to the table in facts.c, and increment FOLD_ROWS. The fact is then in
 * trac stock, in the API and in the export of the application, and export templates can name it.
 * The row's `uses` also put it in the list, the search and the form of reception. Names of options
 * and columns of templates are public, so a row of STOCK_FILTERS or a cell in conf/data/export
 * chooses them, and only names the fact.
 *
 * A value has one form for programs, and is "" if it is unknown. The module has no state.
 */
#ifndef TRAC_FACTS_FACTS_H
#define TRAC_FACTS_FACTS_H

#include "proto/device/device.h"

#define DEVICE_FACTS_MAX 16

enum device_fact_kind {
	FACT_IS_TEXT,
	FACT_IS_WORD,   /* one of `words`, in English */
	FACT_IS_NUMBER, /* a whole number */
	FACT_IS_SIZE,   /* a number of bytes */
	FACT_IS_DAY,    /* YYYY-MM-DD */
};

enum device_fact_use {
	FACT_IN_RECEPTION = 1, /* The form asks for the field of `received` with the fact's name. */
	FACT_IN_LIST = 2,      /* The application's list of the stock has a column for it. */
	FACT_IN_SEARCH = 4,    /* The search finds the words of this text. */
};

/* The device whose facts are read. The pointers are borrowed. */
struct device_fact_source {
	const struct life *life;
	struct specs specs;
	const char *member; /* the workshop whose arrival and work count */
	/* The history, or its beginning up to a departure. It decides the origin and the days. */
	const struct life *stay;
};

struct device_fact {
	const char *name; /* the key of JSON and CSV; NULL ends the table */
	const char *label;
	enum device_fact_kind kind;
	unsigned uses;
	const ProtobufCEnumDescriptor *words;
	/* Every kind except a text is computed as a number, which is 0 if it is unknown. */
	uint64_t (*number)(const struct device_fact_source *s);
	/* A text is read from the event that find() returns, because its private parts are restored
	 * only then. text() accepts any event, and writes "" if that lacks the fact. */
	const struct life_input *(*find)(const struct device_fact_source *s);
	void (*text)(const Trac__Event *e, char out[TEXT_MAX + 1]);
	/* Optional. Returns another word by which a text is found, or NULL. */
	const char *(*family)(const char *text);
};
/* In the order of the exported columns, so a new row comes last. */
extern const struct device_fact device_facts[];

/* Returns NULL for an unknown name. */
const struct device_fact *device_fact_named(const char *name);
struct device_fact_source device_fact_source(const struct lives *all, const struct parts *parts,
					     const struct life *l, const char *member);
void device_fact_read(const struct device_fact *fact, const struct device_fact_source *s,
		      char out[TEXT_MAX + 1]);
/* Writes the value for a result of number(). */
void device_fact_format(const struct device_fact *fact, uint64_t number, char out[TEXT_MAX + 1]);
/* Applies a filter. A text must have all the wanted words, a day must be earlier or unknown, and
 * any other value must be equal. */
bool device_fact_matches(const struct device_fact *fact, const char *value, const char *wanted);

#endif
