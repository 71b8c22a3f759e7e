/* The distance between départements, as the number of borders between them. */
#ifndef TRAC_CALENDAR_NEIGHBOURS_H
#define TRAC_CALENDAR_NEIGHBOURS_H

#include <stdint.h>

/* The distance of a département that is overseas from the first one, or is unknown. */
#define DISTANCE_FAR UINT8_MAX
#define DISTANCES_MAX 128

/* The distances from one département, by row of conf/data/neighbours.tsv. */
struct distances {
	uint8_t to[DISTANCES_MAX];
};

void distances_measure(const char *from, struct distances *out);
unsigned distances_get(const struct distances *d, const char *department);

#endif
