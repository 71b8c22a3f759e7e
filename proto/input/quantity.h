/* Numbers with units as people write them; used only by quantity.c and value_own.c. */
#ifndef TRAC_INPUT_QUANTITY_H
#define TRAC_INPUT_QUANTITY_H

#include <stdint.h>

/* "1 234,50 €": whole is 1234, part is 50, places is 2, and unit is "€". */
struct quantity {
	uint64_t whole, part;
	unsigned places;               /* number of decimals */
	bool is_grouped;               /* "1 234": thousands are set apart */
	bool is_doubtful;              /* "1.234", read as decimals: these may be thousands */
	const char *unit;              /* the rest of the text, without the space before it */
};

/* false: the text does not begin with a number, or it is too large. */
bool quantity_read(const char *text, struct quantity *out);
/* Multiplies by the size of its unit. false: the result is too large, or no whole number and not
 * rough. */
bool quantity_scale(const struct quantity *q, uint64_t size, bool rough, uint64_t *out);

#endif
