/* After a restore, reports how many events have lost their private data. */
#ifndef TRAC_UPKEEP_LOSSES_H
#define TRAC_UPKEEP_LOSSES_H

#include "daemon/node.h"

/* Call it regularly. It raises one alert, once the node's log has come back. */
void losses_report(struct node *n);

#endif
