/* Finds out whether a file writes the day or the month first, when its dates do not show it. */
#ifndef TRAC_IMPORT_DATES_H
#define TRAC_IMPORT_DATES_H

#include "cli/workshop/import/machine_import.h"

/* Decides the order for the columns of a list, after its first reading. Refuses the list if the
 * order is ambiguous and nobody gives it. */
int dates_decide_list(struct import *i, const char *path, struct list *l, struct fault *f);
/* Returns the order for a list of certificates whose dates do not show it, or DATES_UNDECIDED. */
enum date_order dates_decide_table(struct import *i, const struct import_file *file,
				   enum report_format format, struct span text);
/* Resolves the ambiguous dates of a report. Without an answer they stay unknown. */
void dates_decide_report(struct import *i, struct import_file *file);

#endif
