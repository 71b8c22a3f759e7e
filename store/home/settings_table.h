/*
 * The table of settings. Each row describes one setting completely. settings.c uses it to parse and
 * check the file and to print the sample, from which tracd.conf(5) is generated.
 */
#ifndef TRAC_HOME_SETTINGS_TABLE_H
#define TRAC_HOME_SETTINGS_TABLE_H

#include <stddef.h>

#include "store/home/settings.h"

enum setting_type {
	SETTING_TEXT,      /* a string; least and most limit its bytes */
	SETTING_ADDRESS,   /* a text that address_read() takes; first is its enum address_use */
	SETTING_NUMBER,
	SETTING_CHOICE,    /* one of the names; the value is first + its index */
	SETTING_PEERS,     /* a list of strings; least and most limit their number */
	SETTING_VKEYS,     /* a list of public keys of logs; likewise */
};

struct setting {
	const char *name;
	enum setting_type type;
	const char *unit;              /* "": none */
	long least, most;
	const char *fallback;          /* default, as in the file; NULL: setting is required */
	const char *example;           /* for the sample, if there is no default */
	const char *sentence;          /* what it does */
	const char *accepted;          /* what a value looks like */
	const char *const *choice;     /* CHOICE: names, NULL at the end */
	unsigned first;
	bool (*is_valid)(const char *text);    /* TEXT: additional check; may be NULL */
	size_t offset, room;           /* offset and size of the field in struct settings */
};

extern const struct setting settings_table[];
extern const unsigned settings_count;

/* Returns NULL if no setting has that name. */
const struct setting *setting_find(const char *name);

bool setting_is_list(const struct setting *t);
/* Checks a value and writes it to its field. false: not accepted, nothing changed. */
bool setting_take(const struct setting *t, struct settings *s, const char *value);
#define SETTING_VALUE_SIZE 1024
/* Writes a value in the form that setting_take() reads. Returns false past the last value. A
 * setting that is no list has one value. */
bool setting_format(const struct setting *t, const struct settings *s, unsigned index,
		    char out[SETTING_VALUE_SIZE]);

#endif
