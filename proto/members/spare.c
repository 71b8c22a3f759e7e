/* Decides what becomes of a log that concerns a workshop no longer. */
#include "proto/members/spare.h"

#define HUBS_MIN 2

enum spare_fate spare_judge(const struct spare_facts *f)
{
	if (f->whole >= HUBS_MIN)
		return f->aside_days < 0 || f->aside_days >= SPARE_DAYS ? SPARE_GOES : SPARE_STAYS;
	/* what one hub has, it gives to the others */
	return f->hubs >= HUBS_MIN && f->whole == 0 ? SPARE_IS_LACKING : SPARE_STAYS;
}
