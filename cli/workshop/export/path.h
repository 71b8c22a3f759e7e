/*
 * What a column of an exported table asks for:
 *
 *	serial, imei, asset_tag ...    an identifier of the device
 *	maker, type, state, data ...   what trac show says of the device
 *	fact.system                    a fact of proto/facts/facts.c
 *	graded.grade                   a field of the last event of that kind that counts
 *	model                          the same of any kind
 *	reuse.quarter                  of trac export reuse (reuse.h)
 *	=Atelier du Nord               that text in each row
 *
 * Words of the French vocabulary are read, too. An ending says in which form:
 * data_erased.time:date, type:fr, identified.memory_bytes/GB.
 */
#ifndef TRAC_EXPORT_PATH_H
#define TRAC_EXPORT_PATH_H

#include "cli/workshop/export/export.h"

#define PATH_MAX_SIZE 160

enum path_from { PATH_TEXT, PATH_IDENT, PATH_DEVICE, PATH_VERDICT, PATH_EVENT, PATH_REUSE,
		 PATH_FACT };
enum path_form {
	FORM_PLAIN, FORM_FRENCH, FORM_DATE, FORM_DAY, FORM_MONTH, FORM_GIGABYTES, FORM_KILOGRAMS,
	FORM_EUROS, FORM_COUNT,
};

struct path {
	enum path_from from;
	int which;                     /* identifier kind, path_device, rule, reuse_word, fact */
	const struct kind *kind;       /* of the event; NULL: any */
	bool envelope;                 /* the field is one that all kinds have */
	char field[PATH_MAX_SIZE];     /* "medium.serial"; PATH_TEXT: the text */
	enum path_form form;
};

/* FAULT_INPUT names the nearest path that exists. "" is an empty column. */
int path_read(struct path *p, const char *text, struct fault *f);
/* Appends the value; nothing if no event says it. Of several values each, " / " between them. */
void path_write(const struct export_row *row, const struct path *p, struct buffer *out);

#endif
