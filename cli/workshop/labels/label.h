/* What pages and label_roll.c know of trac label. */
#ifndef TRAC_LABELS_LABEL_H
#define TRAC_LABELS_LABEL_H

#include "proto/ident/code.h"

struct label {
	char value[TEXT_MAX + 1];      /* the value to search for */
	char shown[TEXT_MAX + 4];      /* the text to type, with its check character */
	char code[CODE_MAX + 1];       /* the content of the QR code */
	char check;
	bool is_new, is_word;
	char model[TEXT_MAX + 1], serial[TEXT_MAX + 1];    /* "": not given */
	char device[TEXT_MAX + 1];     /* what was asked for; "": the label itself */
};

/* The sheet that was printed last, and its next free label, which is proposed on the next form; 24
 * and 1: none is known. */
struct label_sheet { unsigned labels, next; };
struct label_sheet label_sheet_begun(const char *home);

#endif
