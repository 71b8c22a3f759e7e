/* Who got a device, and until when its warranty runs. */
#ifndef TRAC_DEVICE_OWNERSHIP_H
#define TRAC_DEVICE_OWNERSHIP_H

#include "proto/device/life.h"

/* The hand-over to the last user in this cycle; a hand-back is none. NULL: there was none. */
const struct life_line *ownership_last(const struct life *l);
/* Asks tracd for a hand-over as it was typed, with its recipient and price, for this workshop's
 * screens only. Free *out with unpack_free(). It is NULL if tracd keeps no more than the log. */
int ownership_details(const char *home, const Trac__Event *logged, Trac__Event **out,
		      struct fault *f);

/* The warranty that was recorded last in this cycle, in months; 0: none. */
unsigned warranty_months(const struct life *l, unsigned cycle);
/* Noon of the last day of a warranty that begins at that time. */
int64_t warranty_end_ms(int64_t from_ms, int zone_minutes, unsigned months);

#endif
