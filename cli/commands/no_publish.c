/* Replaces publish.c in trac. These functions run only if trac-all is not installed. */
#include "cli/commands/publish.h"

int indicators_publish(struct context *c, const struct arguments *a, struct fault *f)
{
	(void)c, (void)a;
	return trac_refuse_workshop(f);
}

int indicators_fragile(struct context *c, const struct arguments *a, struct fault *f)
{
	(void)c, (void)a;
	return trac_refuse_workshop(f);
}
