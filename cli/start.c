/* What trac and trac-all do alike: language, one verb, its fault and exit code. */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/keyed_hash.h"
#include "store/home/settings.h"

static int start_refuse(const struct context *c, const struct fault *f)
{
	char text[FAULT_TEXT_MAX];
	if (c->json) {
		json_fault(c->err, f);
		return fault_exit(f->code);
	}
	if (!*f->text)
		return fault_exit(f->code);
	fputs("trac: ", c->err);
	if (screen_columns(c->err) > 0)
		wrap_print(c->err, lang_fault(f, text), strlen("trac: "), 2);
	else
		fprintf(c->err, "%s\n", lang_fault(f, text));   /* a log has one line for it */
	if (c->details)
		fputs(c->details, c->err);
	return fault_exit(f->code);
}

int trac_start(int argc, char **argv, const struct verb *const *verbs, bool all)
{
	struct context c = {
		.out = stdout, .err = stderr, .home = getenv("TRAC_HOME"),
		.verbs = verbs, .all = all,
	};
	struct fault f = { 0 };
	if (!c.home || !*c.home)
		c.home = SERVICE_HOME;
	c.french = lang_start();
	if (sodium_init() < 0) {
		fault_set(&f, FAULT_IO, "cannot initialise libsodium, so random numbers are not "
					"available");
		return start_refuse(&c, &f);
	}
	uint8_t seed[KEYED_HASH_SEED_SIZE];
	random_bytes(seed, sizeof seed);
	keyed_hash_seed(seed);
	int rc = trac_run(&c, argc, argv, &f);
	/* A failed flush is an error: a script would take truncated output for complete. */
	if ((fflush(stdout) || ferror(stdout)) && rc == 0)
		rc = fault_set(&f, FAULT_IO, "cannot write to standard output: the output is "
					     "incomplete");
	rc = rc < 0 ? start_refuse(&c, &f) : 0;
	free(c.details);
	return rc;
}
