/* The weights of devices: as weighed, or else from the table of usual weights. */
#ifndef TRAC_CERTIFICATE_WEIGHTS_H
#define TRAC_CERTIFICATE_WEIGHTS_H

#include "cli/core/provenance/provenance.h"
#include "proto/indicators/indicators.h"

/* What a device of a type usually weighs. */
struct weight {
	int type;                      /* Trac__DeviceType */
	uint16_t month;                /* since when: months since year 0 */
	unsigned grams;
	char source[TEXT_MAX + 1];
};

#define WEIGHED_TYPES (TRAC__DEVICE_TYPE__DEVICE_OTHER + 1)
/* Reads what holds in that month, by type; grams 0: nobody says it. */
int weights_at(const char *home, uint16_t month, struct weight out[WEIGHED_TYPES], struct fault *f);

/* Each type, changed each quarter for six years. */
#define WEIGHTS_MAX 256

struct weights {
	unsigned count;
	struct weight weight[WEIGHTS_MAX];
};

int weights_read(struct weights *w, const char *home, struct fault *f);
/* The one that holds in that month; NULL: the table has none. */
const struct weight *weights_find(const struct weights *w, int type, uint16_t month);

#endif
