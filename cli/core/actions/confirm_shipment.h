/* Records the shipment that a sender forgot, after another workshop has recorded the arrival. */
#ifndef TRAC_ACTIONS_CONFIRM_SHIPMENT_H
#define TRAC_ACTIONS_CONFIRM_SHIPMENT_H

#include "proto/base/fault.h"
#include "proto/base/limits.h"

/* `recipient` names the workshop whose arrival is confirmed. If it is empty, the first such
 * workshop is chosen, and `recipient` receives its name. */
int shipment_confirm(const char *home, const char *device, char recipient[MEMBER_NAME_MAX + 1],
		     struct fault *f);

#endif
