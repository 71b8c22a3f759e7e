/* Lets every subsystem ask whether the clock is trusted, which a higher subsystem decides. */
#include "daemon/runtime/internal.h"

void runtime_set_clock_check(struct runtime *self, int (*check)(void *owner, struct fault *f),
			     void *owner)
{
	self->clock.check = check;
	self->clock.owner = owner;
}

int runtime_check_clock(const struct runtime *self, struct fault *f)
{
	if (self->clock.check)
		return self->clock.check(self->clock.owner, f);
	return fault_set(f, FAULT_BUSY,
			 "clock: this machine has not compared its time with other nodes yet. Try "
			 "again in a few seconds");
}
