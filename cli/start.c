/* What trac and trac-all do alike: language, one verb, its fault and exit code. */
#include <errno.h>
#include <signal.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "daemon/common/memory.h"
#include "daemon/common/random.h"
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

/* The options may have been refused before --json was read. */
static bool asks_for_json(int argc, char **argv)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
		if (!strcmp(argv[i], "--json") || !strcmp(argv[i], "--format=json")
		    || (!strcmp(argv[i - 1], "--format") && !strcmp(argv[i], "json")))
			return true;
	}
	return false;
}

static pid_t command_pid;

static void forward_signal(int number)
{
	kill(command_pid, number);
}

/* LMDB locks by process id, and tracd may be process 1 of another container with the same volume.
 * Process 1 therefore only waits for a child, in which this function returns. */
static void leave_process_one(void)
{
	int status;
	if (getpid() != 1 || (command_pid = fork()) <= 0)
		return;
	signal(SIGTERM, forward_signal);
	signal(SIGINT, forward_signal);
	signal(SIGHUP, forward_signal);
	for (;;) {
		const pid_t ended = wait(&status);
		if (ended == command_pid)
			_exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
		if (ended < 0 && errno != EINTR)
			_exit(fault_exit(FAULT_IO));
	}
}

int trac_start(int argc, char **argv, const struct verb *const *verbs, bool all)
{
	struct context c = {
		.out = stdout, .err = stderr, .home = getenv("TRAC_HOME"),
		.verbs = verbs, .all = all,
	};
	struct fault f = { 0 };
	leave_process_one();
	if (!c.home || !*c.home)
		c.home = SERVICE_HOME;
	c.french = lang_start();
	memory_set_message(_("trac: out of memory. Close other programs, or raise the memory limit"));
	if (sodium_init() < 0) {
		fault_set(&f, FAULT_IO, "cannot initialise libsodium, so random numbers are not "
					"available");
		return start_refuse(&c, &f);
	}
	uint8_t seed[KEYED_HASH_SEED_SIZE];
	random_bytes(seed, sizeof seed);
	keyed_hash_seed(seed);
	const bool is_json = asks_for_json(argc, argv);
	int rc = trac_run(&c, argc, argv, &f);
	c.json |= is_json;
	/* A failed flush is an error: a script would take truncated output for complete. */
	if ((fflush(stdout) || ferror(stdout)) && rc == 0)
		rc = fault_set(&f, FAULT_IO, "cannot write to standard output: the output is "
					     "incomplete");
	rc = rc < 0 ? start_refuse(&c, &f) : 0;
	free(c.details);
	return rc;
}
