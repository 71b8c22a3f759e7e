/* Runs a command line. */
#include "cli/terminal/verb.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/actions/actions.h"
#include "cli/core/client/client.h"
#include "cli/core/home/group.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/zone.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/grammar.h"
#include "cli/terminal/question.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/wrap.h"
#include "proto/base/bytes.h"
#include "proto/base/near.h"
#include "proto/ident/fold.h"
#include "store/db/library.h"
#include "store/files/beside.h"
#include "store/upgrade/text_files.h"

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

/* The output of a command, while it is collected in memory. */
struct capture {
	FILE *original; /* NULL if nothing is captured */
	char *text;
	size_t size;
};

static void capture_begin(struct context *c, struct capture *k)
{
	FILE *memory = open_memstream(&k->text, &k->size);
	k->original = c->out;
	c->out = memory;
}

/* The help of trac record has JSON of its own, which is printed unchanged. */
static int print_as_json(FILE *out, const char *text, struct fault *f)
{
	json_t *own = json_loads(text, JSON_DISABLE_EOF_CHECK, NULL);
	if (!own)
		return json_print(out, json_pack("{s:o}", "text", json_path(text)), f);
	json_decref(own);
	fputs(text, out);
	return 0;
}

/* Writes the output to `path`, or prints it as JSON if that is NULL. `rc` is the result of
 * the command. An answer such as "one number is unknown" is complete although the command fails. */
static int capture_end(struct context *c, struct capture *k, const char *path, int rc,
		       struct fault *f)
{
	if (!k->original)
		return rc;
	fclose(c->out);
	const bool is_verdict = rc < 0 && (f->code == FAULT_ABSENT || f->code == FAULT_UNPROVED);
	const bool is_answer = rc == 0 || (is_verdict && k->size);
	int written = 0;
	c->out = k->original;
	if (is_answer && path)
		written = file_write(path, (struct span){ (uint8_t *)k->text, k->size }, 0600,
				     FILE_REPLACE, f);
	else if (is_answer && k->size)
		written = print_as_json(c->out, k->text, f);
	free(k->text);
	return written < 0 ? -1 : rc;
}

/* Prints the help of a command, or the first page if `v` is NULL. */
static int print_help(struct context *c, const struct verb *v, const char *topic, struct fault *f)
{
	struct capture capture = { 0 };
	int rc = 0;
	if (c->json)
		capture_begin(c, &capture);
	if (!v)
		help_first(c);
	else if (v->explain)
		rc = v->explain(c, topic, f);
	else
		help_verb(c, v);
	return capture_end(c, &capture, NULL, rc, f);
}

static int check_operands(const struct context *c, const struct verb *v, const struct arguments *a,
			  struct fault *f)
{
	if (a->count < v->least)
		return refuse_few(c, v, a->count, f);
	if (v->most == 0 && a->count)
		return verb_refuse_argument(v, a->operand[0], f);
	if (v->most != OPERANDS_ANY && a->count > v->most)
		return fault_set(f, FAULT_USAGE, "too many arguments, starting at \"%s\". Put "
						 "quotes around a value that contains spaces, or "
						 "see trac %s --help",
				 a->operand[v->most], v->name);
	return 0;
}

static void select_output(struct context *c, const struct verb *v, const struct arguments *a,
			  const char *redirect, struct capture *capture)
{
	const bool lacks_json = c->json && !v->json;
	/* Standard output has only the file, or only JSON. A dialogue cannot be captured. */
	if (fills_output(a) || (lacks_json && v->serves))
		c->out = c->err;
	else if (redirect || lacks_json) {
		capture_begin(c, capture);
		return;
	} else if (v->paged && !c->json)
		pager_start();
}

/* `redirect` is the file for the printed output, or NULL. */
static int execute(struct context *c, const struct verb *v, const struct arguments *a,
		   const char *redirect, struct fault *f)
{
	struct capture capture = { 0 };
	/* trac verify opens no database, and must work on a donor's machine. */
	if (v != &verb_verify && store_check_library(f) < 0)
		return -1;
	if (redirect && *redirect && !redirect[strspn(redirect, "0123456789")])
		return fault_set(f, FAULT_USAGE,
				 "-o takes the name of a file, not a number. For a file with that "
				 "name, write ./%s",
				 redirect);
	select_output(c, v, a, redirect, &capture);
	client_await_derived(v->serves ? CLIENT_DERIVE_SERVING_MS : CLIENT_DERIVE_COMMAND_MS,
			     !v->serves && !c->quiet && !c->json);
	/* A script then finds what it has just recorded signed, if tracd can sign it. */
	if (!v->serves && !v->records)
		client_commit_journal(c->home, &(struct fault){ 0 });
	if (!v->serves)
		client_begin_operation();
	const struct observer outer = observer_set(terminal_observer(c, v->serves));
	const int rc = client_end_operation(v->run(c, a, f), f);
	observer_set(outer);
	if (rc < 0)
		home_blame_settings(c->home, f);
	if (!c->json && !given(a, "csv"))
		zone_print_name(c->out);
	pager_end();
	return capture_end(c, &capture, redirect, rc, f);
}

/* The other commands also work in a home that tracd has yet to convert. */
static bool needs_data(const struct verb *v)
{
	static const struct verb *const others[] = {
		&verb_status,      &verb_doctor,     &verb_stop,        &verb_restore,
		&verb_config_list, &verb_config_get, &verb_config_set,  &verb_store_check,
		&verb_verify,      &verb_version,    &verb_store_repair, &verb_help,
	};
	for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
		if (v == others[i])
			return false;
	}
	return true;
}

static int run_verb(struct context *c, const struct verb *v, int argc, char **argv,
		    char **whole, struct fault *f)
{
	struct arguments a;
	const char *redirect;
	bool help = false;
	char *name = (char *)v->for_devices;
	const struct verb *other = name ? verb_find(c, 1, &name, &(int){ 0 }) : NULL;
	if (other && arguments_read(c, other, argc, argv, &a, &help, &(struct fault){ 0 }) == 0
	    && a.count > v->most)
		v = other;
	else if (arguments_read(c, v, argc, argv, &a, &help, f) < 0)
		return -1;
	char commune[COMMUNE_SIZE + 1];
	home_commune(c->home, commune);
	clock_set_commune(commune);
	if (grammar_apply(c, v, &a, &redirect, f) < 0)
		return -1;
	if (v->prefers_all && v->prefers_all(&a) && become_all(c, whole, f) < 0)
		return -1;
	if (help)
		return print_help(c, v, a.count ? a.operand[0] : NULL, f);
	if (given(&a, "detail"))
		zone_select(commune);
	if (check_operands(c, v, &a, f) < 0
	    || (needs_data(v) && upgrade_check_done(c->home, f) < 0))
		return -1;
	return execute(c, v, &a, redirect, f);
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
	if (!help && argc > 1 && verb_is_action(argv[0]))
		return run_verb(c, &verb_record, argc + 1, argv - 1, whole, f);
	if (become_all(c, whole, f) < 0)
		return -1;
	if (help)
		return print_help(c, NULL, NULL, f);
	if (argc > 0)
		return verb_refuse(c, argc, argv, f);
	if (!c->json)
		help_first(c);
	/* At a terminal, the page itself is the explanation. */
	*f = (struct fault){ .code = FAULT_USAGE };
	if (screen_columns(c->out) > 0 && !c->json)
		return -1;
	return fault_set(f, FAULT_USAGE, "no command was given");
}
