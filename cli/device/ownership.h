/* The private details of a hand-over. */
#ifndef TRAC_DEVICE_OWNERSHIP_H
#define TRAC_DEVICE_OWNERSHIP_H

#include "proto/event/event.h"

/* Asks tracd for a hand-over as it was typed, with its recipient and price, for this workshop's
 * screens only. Free *out with unpack_free(). It is NULL if tracd keeps no more than the log. */
int ownership_details(const char *home, const Trac__Event *logged, Trac__Event **out,
		      struct fault *f);

#endif
