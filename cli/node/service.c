/* Completes the settings of a new node, gives the calling user access to it, and starts it. */
#include "cli/node/service.h"

#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/program.h"
#include "cli/core/output/said.h"
#include "cli/node/conf_file.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "store/files/beside.h"
#include "store/home/address.h"
#include "store/home/settings.h"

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

static int start_without_systemd(const struct context *c)
{
	char program[PATH_MAX], command[COMMAND_MAX];
	if (!beside_program("tracd-run", program) || setenv("TRAC_HOME", c->home, 1) < 0
	    || !succeeds((const char *const[]){ program, "--background", NULL }))
		return 0;
	wrap_format(c->out,
		    _("tracd is running. This machine does not use systemd, so after each boot "
		      "run: %s\n"),
		    home_start_command(c->home, command));
	return 1;
}

static int add_listen(const char *home, struct fault *f)
{
	static struct settings set;
	char line[ADDRESS_MAX + 32];
	struct fault ignored; /* tracd reports invalid settings when it starts */
	if (settings_read(&set, home, &ignored) < 0 || *set.listen || !*set.address)
		return 0;
	address_derive_listen(set.address, set.listen);
	snprintf(line, sizeof line, "listen = \"%s\"", set.listen);
	return conf_add(home, line, "listen", f);
}

void service_print_start(const struct context *c)
{
	char command[COMMAND_MAX];
	fprintf(c->out, _("To start the node, run: %s\n"), home_start_command(c->home, command));
}

void service_warn_unused(const struct context *c, const struct arguments *a)
{
	static const char *const names[] = { "name",    "title",   "structure",
					     "commune", "address", "http" };
	char trac[COMMAND_MAX];
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		if (given(a, names[i]))
			wrap_format(c->err,
				    _("warning: --%s has no effect, because the node already "
				      "exists. To see its settings, run: %sconfig list\n"),
				    names[i], home_trac_command(c->home, trac));
	}
}

int service_set_up(const struct context *c, bool starts, struct fault *f)
{
	const bool is_attended = !c->json && !c->quiet && person_is_there(c->out);
	if (add_listen(c->home, f) < 0)
		return -1;
	if (getuid() != 0 || !home_is_service(c->home))
		return 0;
	/* the home was created as its owner */
	if (seteuid(0) < 0 || setegid(0) < 0)
		return 0;
	add_caller(c);
	if (!starts)
		return 0;
	if (!home_has_unit(c->home))
		return is_attended ? start_without_systemd(c) : 0;
	if (!succeeds((const char *const[]){ "systemctl", "start", "tracd", NULL }))
		return fault_set(f, FAULT_UNAVAILABLE,
				 "the node was created, but its service did not start. "
				 "For the reason, run: %sjournalctl -u tracd",
				 home_sudo());
	if (!c->json && !c->quiet)
		said_print(c->out, "", _("The service tracd is running."));
	return 1;
}
