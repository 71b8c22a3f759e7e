/* An event cites a report by its hash, which anyone can invent. A wipe therefore has a report only
 * if its workshop has stored the file. Only that workshop can tell. */
#ifndef TRAC_DEVICE_MISSING_REPORTS_H
#define TRAC_DEVICE_MISSING_REPORTS_H

#include "cli/device/view.h"

/* Sets `lacks_report` for the wipes and destructions of the node that was asked. */
int view_find_missing_reports(struct view *v, struct fault *f);

#endif
