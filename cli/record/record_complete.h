/* Shell completion for trac record. */
#ifndef TRAC_RECORD_RECORD_COMPLETE_H
#define TRAC_RECORD_RECORD_COMPLETE_H

#include "cli/terminal/complete.h"

void record_complete(const struct completion *request);
/* Offers the fields of a device to trac edit. */
void edit_complete(const struct completion *request);

#endif
