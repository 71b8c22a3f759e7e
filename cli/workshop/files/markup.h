/* Reads the tables that programs save with the extension .xls although they are text: HTML, and the
 * XML of Excel 2003 (SpreadsheetML). The input is in UTF-8, and need not be well-formed. */
#ifndef TRAC_FILES_MARKUP_H
#define TRAC_FILES_MARKUP_H

#include "cli/workshop/files/source.h"
#include "proto/base/bytes.h"

/* The first table begins within so many bytes. Excel writes its styles before the table. */
#define MARKUP_HEAD_BYTES 262144

/* True if the text begins with a tag, and has a table. */
bool markup_has_table(struct span text);
/* Lists the sheets in s. All tables of an HTML file form one sheet. */
int markup_sheets(FILE *in, struct source *s, struct fault *f);
/* Writes the sheet with that number, from 0, as CSV. */
int markup_text(FILE *in, unsigned number, struct sheet *sheet, FILE *out, struct fault *f);

#endif
