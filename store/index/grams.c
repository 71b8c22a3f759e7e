/* Sets and tests the bits of n-grams. Chosen collisions only make a search read more. */
#include <stddef.h>

#include "proto/base/hashtable.h"
#include "store/index/internal.h"

/* Runs of three digits occur in any large set of serial numbers; runs of five do not. */
static const unsigned lengths[] = { 3, 5 };
#define LENGTHS (sizeof lengths / sizeof *lengths)

/* A window holds the last bytes of a text, the newest in its lowest bits. */
static uint64_t slide(uint64_t window, char byte)
{
	return window << 8 | (uint8_t)byte | 0x20;
}

static size_t bit_of(uint64_t window, unsigned length)
{
	return hash_number(window & ((UINT64_C(1) << 8 * length) - 1)) % ((size_t)GRAMS_SIZE * 8);
}

void grams_add(uint8_t filter[GRAMS_SIZE], const char *string)
{
	uint64_t window = 0;
	for (size_t i = 0; string[i]; i++) {
		window = slide(window, string[i]);
		for (unsigned k = 0; k < LENGTHS && lengths[k] <= i + 1; k++) {
			const size_t bit = bit_of(window, lengths[k]);
			filter[bit / 8] |= (uint8_t)(1U << bit % 8);
		}
	}
}

bool grams_may_have(const uint8_t filter[GRAMS_SIZE], const char *text)
{
	uint64_t window = 0;
	for (size_t i = 0; text[i]; i++) {
		window = slide(window, text[i]);
		for (unsigned k = 0; k < LENGTHS && lengths[k] <= i + 1; k++) {
			const size_t bit = bit_of(window, lengths[k]);
			if (!(filter[bit / 8] >> bit % 8 & 1))
				return false;
		}
	}
	return true;
}
