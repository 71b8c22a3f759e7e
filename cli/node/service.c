/* Starts the installed service for a new node, and gives the calling user access to it. */
#include "cli/node/service.h"

#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/home/home.h"
#include "cli/output/lang.h"
#include "cli/output/person.h"
#include "cli/output/program.h"
#include "cli/output/said.h"
#include "cli/output/wrap.h"
#include "store/files/beside.h"

#define OUTPUT_MAX 4096

static bool succeeds(const char *const argv[])
{
	struct buffer output;
	buffer_init(&output, OUTPUT_MAX);
	const int code = program_run(&(struct program){ .argv = (char *const *)argv }, &output);
	buffer_clear(&output);
	return code == 0;
}

static void add_caller(const struct context *c)
{
	const char *name = getenv("SUDO_USER");
	const struct passwd *user = name ? getpwnam(name) : NULL;
	char text[SAID_ROOM];
	if (!user || user->pw_uid == 0)
		return;
	const bool added = succeeds((const char *const[]){ "/usr/sbin/usermod", "--append",
							   "--groups", SERVICE_USER, name, NULL });
	if (added)
		snprintf(text, sizeof text, _("The user %s now has access to this node."), name);
	else
		snprintf(text, sizeof text,
			 _("The user %s could not be given access. Run: sudo adduser %s tracd"),
			 name, name);
	if (!c->json && (!added || !c->quiet))
		said_print(added ? c->out : c->err, "", text);
}

/* A script starts tracd in its own way, as it had to with released versions. */
static int start_without_systemd(const struct context *c)
{
	static const char *const place[] = { "../../sbin/tracd-run", "tracd-run", NULL };
	char program[PATH_MAX], command[COMMAND_MAX];
	if (c->json || c->quiet || !person_is_there(c->out) || !beside_find(place, program)
	    || setenv("TRAC_HOME", c->home, 1) < 0
	    || !succeeds((const char *const[]){ program, "--background", NULL }))
		return 0;
	wrap_format(c->out,
		    _("tracd is running. This machine does not use systemd, so after each boot "
		      "run: %s\n"),
		    home_start_command(c->home, command));
	return 1;
}

int service_start(const struct context *c, struct fault *f)
{
	if (getuid() != 0 || !home_is_service(c->home))
		return 0;
	/* the home was created as its owner */
	if (seteuid(0) < 0 || setegid(0) < 0)
		return 0;
	add_caller(c);
	if (!home_has_unit(c->home))
		return start_without_systemd(c);
	if (!succeeds((const char *const[]){ "systemctl", "start", "tracd", NULL }))
		return fault_set(f, FAULT_UNAVAILABLE,
				 "the node was created, but its service did not start. "
				 "For the reason, run: %sjournalctl -u tracd",
				 home_sudo());
	if (!c->json && !c->quiet)
		said_print(c->out, "", _("The service tracd is running."));
	return 1;
}
