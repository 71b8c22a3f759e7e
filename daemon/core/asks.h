/* The state of a connection that questions to hubs need besides struct core_link. */
#ifndef TRAC_CORE_ASKS_H
#define TRAC_CORE_ASKS_H

#include "daemon/core/core.h"

/* Returns when the last message arrived on a connection, or -1 if the connection is closed. */
int64_t core_heard_ms(const struct core *c, uint32_t link);

#endif
