/* All clocks of the daemon are read here. */
#ifndef TRAC_COMMON_CLOCK_H
#define TRAC_COMMON_CLOCK_H

#include <stdint.h>

int64_t clock_wall_ms(void);   /* since 1970 UTC; may jump */
int64_t clock_mono_ms(void);   /* monotonic */
int64_t clock_work_us(void);   /* processor time that this thread has used */

#endif
