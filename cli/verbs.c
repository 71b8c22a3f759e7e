/* Runs a command line. */
#include "cli/terminal/verb.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/actions/actions.h"
#include "cli/core/client/client.h"
#include "cli/core/home/group.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/zone.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/question.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/wrap.h"
#include "proto/base/bytes.h"
#include "proto/base/near.h"
#include "proto/ident/fold.h"
#include "store/db/library.h"
#include "store/files/beside.h"

/* Names the first operand that was not given: "REGION" of "HUB REGION". */
static int refuse_few(const struct context *c, const struct verb *v, int count, struct fault *f)
{
	char usage[USAGE_ROOM], missing[USAGE_ROOM];
	const char *at;

	/* JSON is in English */
	snprintf(usage, sizeof usage, "%s", v->operands);
	if (!c->json)
		usage_text(v->operands, usage);
	for (at = usage; count > 0 && strchr(at, ' '); count--)
		at = strchr(at, ' ') + 1;
	snprintf(missing, sizeof missing, "%.*s", (int)strcspn(at, " ."), at);
	return fault_set(f, FAULT_USAGE, "%s is missing. Use trac %s %s, or see trac %s --help",
			 missing, v->name, usage, v->name);
}

/* Whether a file that it writes is standard output, as with -o /dev/stdout. */
static bool fills_output(const struct arguments *a)
{
	for (unsigned i = 0; i < a->given_count; i++) {
		if (file_descriptor(a->given[i].value) == STDOUT_FILENO)
			return true;
	}
	return false;
}

/* Executes trac-all with the same arguments. Returns 0 if this is trac-all or if it is not
 * installed, and -1 if it cannot be started. */
static int become_all(const struct context *c, char **argv, struct fault *f)
{
	char path[PATH_MAX];
	if (c->all || !beside_program("trac-all", path))
		return 0;
	execv(path, argv);
	return fault_set(f, FAULT_IO, "cannot start %s: %s", path, strerror(errno));
}

static int run_verb(struct context *c, const struct verb *v, int argc, char **argv,
		    char **whole, struct fault *f)
{
	struct arguments a;
	bool help = false;
	if (arguments_read(c, v, argc, argv, &a, &help, f) < 0)
		return -1;
	if (v->prefers_all && v->prefers_all(&a) && become_all(c, whole, f) < 0)
		return -1;
	if (help && v->explain)
		return v->explain(c, a.count ? a.operand[0] : NULL, f);
	if (help) {
		help_verb(c, v);
		return 0;
	}
	if (a.count < v->least)
		return refuse_few(c, v, a.count, f);
	if (v->most != OPERANDS_ANY && a.count > v->most)
		return fault_set(f, FAULT_USAGE, "too many arguments, starting at \"%s\". Put "
						 "quotes around a value that contains spaces, or "
						 "see trac %s --help",
				 a.operand[v->most], v->name);
	/* trac verify opens no database, and must work on a donor's machine. */
	if (v != &verb_verify && store_check_library(f) < 0)
		return -1;
	if (fills_output(&a))
		c->out = c->err;               /* the file stands alone there */
	else if (v->paged && !c->json)
		pager_start();
	client_await_derived(v->serves ? CLIENT_DERIVE_SERVING_MS : CLIENT_DERIVE_COMMAND_MS,
			     !v->serves && !c->quiet && !c->json);
	char commune[COMMUNE_SIZE + 1];
	home_commune(c->home, commune);
	clock_set_commune(commune);
	if (given(&a, "detail"))
		zone_select(commune);
	/* A script then finds what it has just recorded signed, if tracd can sign it. */
	if (!v->serves && !v->records)
		client_commit_journal(c->home, &(struct fault){ 0 });
	if (!v->serves)
		client_begin_operation();
	const struct observer outer = observer_set(terminal_observer(c, v->serves));
	const int rc = client_end_operation(v->run(c, &a, f), f);
	observer_set(outer);
	if (rc < 0)
		home_blame_settings(c->home, f);
	if (!c->json && !given(&a, "csv"))
		zone_print_name(c->out);
	pager_end();
	return rc;
}

int trac_run(struct context *c, int argc, char **argv, struct fault *f)
{
	char **const whole = argv;
	int used, words;
	bool help = false;
	/* GNU convention: accept --version as well as the verb */
	if (argc == 2 && !strcmp(argv[1], "--version"))
		return verb_version.run(c, &(struct arguments){ .count = 0 }, f);
	if (argc > 2 && !strcmp(argv[1], COMPLETE_OPTION))
		return become_all(c, whole, f) < 0 ? -1 : complete_line(c, argc - 1, argv + 1);
	if (globals_read(c, argc, argv, &used, &help, f) < 0)
		return -1;
	group_enter(c->home, whole + 1);
	argc -= used;
	argv += used;
	const struct verb *v = help ? NULL : verb_find(c, argc, argv, &words);
	if (v)
		return run_verb(c, v, argc - words + 1, argv + words - 1, whole, f);
	if (become_all(c, whole, f) < 0)
		return -1;
	if (argc > 0 && !help)
		return verb_refuse(c, argv[0], f);
	help_first(c);
	if (help)
		return 0;
	/* At a terminal, the page itself is the explanation. */
	*f = (struct fault){ .code = FAULT_USAGE };
	if (screen_columns(c->out) > 0 && !c->json)
		return -1;
	return fault_set(f, FAULT_USAGE, "no command was given");
}
