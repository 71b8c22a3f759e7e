/* The sheets of an Excel (.xlsx) or OpenDocument (.ods) workbook as CSV. Dates are written as
 * YYYY-MM-DD, numbers in full where the spreadsheet still has all their digits. */
#ifndef TRAC_FILES_WORKBOOK_H
#define TRAC_FILES_WORKBOOK_H

#include "cli/workshop/files/package.h"
#include "cli/workshop/files/source.h"

/* Lists the sheets in s, in their order; more than SHEETS_MAX are refused. */
int workbook_sheets(FILE *file, struct source *s, struct fault *f);
int workbook_text(FILE *file, struct sheet *sheet, FILE *out, struct fault *f);

bool xlsx_is_workbook(struct package *p);
int xlsx_sheets(struct package *p, struct source *s, struct fault *f);
int xlsx_text(struct package *p, struct sheet *sheet, FILE *out, struct fault *f);
int ods_sheets(struct package *p, struct source *s, struct fault *f);
int ods_text(struct package *p, struct sheet *sheet, FILE *out, struct fault *f);

/* Adds a sheet to the list. */
int sheet_add(struct source *s, const char *name, const char *part, bool hidden, struct fault *f);

#endif
