/* trac: the commands of the core. */
#include "cli/commands/publish.h"
#include "cli/terminal/verb.h"
#include "cli/verify/verify.h"

/* These functions replace those of cli/workshop. They run only if trac-all is not installed. */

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

int verify_pdf(struct context *c, const struct arguments *a, struct span file,
	       const struct verifier *authority, struct fault *f)
{
	(void)c, (void)a, (void)file, (void)authority;
	return trac_refuse_workshop(f);
}

/* The bundle is then shown with codes in place of its donor's texts. */
struct texts *verify_typed(const char *bundle, const struct verifier *authority)
{
	(void)bundle, (void)authority;
	return NULL;
}

#define ROW(name, program, group) IF_##program(&verb_##name)
static const struct verb *const core[] = { VERBS(ROW) NULL };

int main(int argc, char **argv)
{
	return trac_start(argc, argv, core, false);
}
