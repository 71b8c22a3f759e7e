/* Runs sftp, and says in one sentence why it failed. Its words are English in every language. */
#include "cli/backup/sftp.h"

#include <glob.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/program.h"

/* Some lines for each of the copies that are there. */
#define COMMANDS_MAX ((size_t)1 << 20)
/* A command of a person, with the name of a machine. */
#define TYPED_MAX (PROGRAM_MAX + 200)

/* --- what to type --- */

/* People work as the user of the service only by su: it has no shell of its own. */
static void as_user(const struct sftp *s, const char *command, char out[TYPED_MAX])
{
	const struct passwd *p = getpwuid(geteuid());
	/* without -P there is no terminal on which ssh could ask */
	if (p && !strcmp(p->pw_name, SERVICE_USER))
		snprintf(out, TYPED_MAX, "%ssu -P -s /bin/sh %s -c '%s'", strncmp(s->try, "sudo ", 5) ? "" : "sudo ",
			 SERVICE_USER, command);
	else
		snprintf(out, TYPED_MAX, "%s", command);
}

static bool has_key(void)
{
	const struct passwd *p = getpwuid(geteuid());
	char path[PATH_MAX];
	glob_t found;
	snprintf(path, sizeof path, "%s/.ssh/id_*.pub", p ? p->pw_dir : "");
	const bool has = glob(path, 0, NULL, &found) == 0;
	globfree(&found);
	return has;
}

static int refuse_key(const struct sftp *s, struct fault *f)
{
	const struct remote *to = &s->to;
	char command[TYPED_MAX - 64], typed[TYPED_MAX];
	snprintf(command, sizeof command, "%sssh-copy-id %s%s%s%s",
		 has_key() ? "" : "ssh-keygen -t ed25519 -N \"\" -f ~/.ssh/id_ed25519 && ",
		 *to->port ? "-p " : "", to->port, *to->port ? " " : "", to->host);
	as_user(s, command, typed);
	return fault_set(f, FAULT_REFUSED, "%s does not accept an SSH key of this node. Run %s, "
					   "which asks once for the password of that machine",
					   to->host, typed);
}

/* ssh knows a machine with a port of its own as [HOST]:PORT. */
static int refuse_machine(const struct sftp *s, struct fault *f)
{
	char command[TYPED_MAX - 64], typed[TYPED_MAX];
	const char *at = strrchr(s->to.host, '@'), *name = at ? at + 1 : s->to.host;
	if (*s->to.port && *name != '[')
		snprintf(command, sizeof command, "ssh-keygen -R \"[%s]:%s\"", name, s->to.port);
	else
		snprintf(command, sizeof command, "ssh-keygen -R \"%s%s%s\"", name,
			 *s->to.port ? ":" : "", s->to.port);
	as_user(s, command, typed);
	return fault_set(f, FAULT_REFUSED, "the SSH host key of %s has changed. Ask its "
					   "administrator whether it was reinstalled. If so, run "
					   "%s, then %s", s->to.host, typed, s->try);
}

/* --- why it failed --- */

/* The last line that is not only about the end of the connection. ssh ends lines with CR LF. */
static const char *last_line(char *said)
{
	const char *last = "";
	char *rest;
	for (char *line = strtok_r(said, "\r\n", &rest); line;
	     line = strtok_r(NULL, "\r\n", &rest)) {
		if (strncmp(line, "Connection closed", 17) && strncmp(line, "sftp> ", 6))
			last = line;
	}
	return last;
}

static int explain_ssh(const struct sftp *s, const char *said, struct fault *f)
{
	const char *host = s->to.host;
	if (strstr(said, "IDENTIFICATION HAS CHANGED"))
		return refuse_machine(s, f);
	if (strstr(said, "Host key verification failed"))
		return fault_set(f, FAULT_REFUSED, "the SSH host key of %s is not known yet. Run "
						   "%s in a terminal, verify the fingerprint that "
						   "it shows, and answer yes", host, s->try);
	if (strstr(said, "Permission denied ("))
		return refuse_key(s, f);
	if (strstr(said, "Could not resolve hostname"))
		return fault_set(f, FAULT_UNAVAILABLE,
			"cannot resolve the host name of %s. Check the setting backup_copy and the "
			"network connection", host);
	if (strstr(said, "subsystem request failed"))
		return fault_set(f, FAULT_UNAVAILABLE,
			"%s does not offer SFTP. Enable it in the SSH server of that machine",
				 host);
	return 0;
}

static int explain_files(const struct sftp *s, const char *said, struct fault *f)
{
	const char *host = s->to.host, *folder = *s->to.folder ? s->to.folder : ".";
	if (strstr(said, "Permission denied"))
		return fault_set(f, FAULT_REFUSED, "%s does not let this user write to %s. Change "
						   "the owner of that directory, or choose another "
						   "one in the setting backup_copy", host,
				 folder);
	if (strstr(said, "stat remote"))
		return fault_set(f, FAULT_ABSENT, "%s has no directory %s. Create it there, or "
						  "correct the setting backup_copy", host, folder);
	if (strstr(said, "write remote"))
		return fault_set(f, FAULT_FULL, "%s cannot store the whole backup in %s: its disk "
						"is full, or the user's quota is exceeded. Free "
						"some space there", host, folder);
	return 0;
}

static int explain(struct sftp *s, int code, struct fault *f)
{
	char *said = (char *)s->said.data;
	if (code == PROGRAM_ABSENT)
		return fault_set(f, FAULT_UNAVAILABLE, "the program sftp is missing: install the package "
				 "openssh-client");
	if (code < 0 || !said)
		return fault_set(f, FAULT_IO, "the program sftp was interrupted. Try again");
	if (explain_ssh(s, said, f) < 0 || explain_files(s, said, f) < 0)
		return -1;
	return fault_set(f, FAULT_UNAVAILABLE, "%s is unreachable or closed the connection. Check "
					       "that it is on and runs an SSH server. sftp "
					       "reported: %.150s", s->to.host, last_line(said));
}

int sftp_do(struct sftp *s, const char *commands, struct fault *f)
{
	char place[sizeof s->to.host + 20];
	char *const argv[] = {
		(char *)"sftp",
		(char *)"-C",
		(char *)"-oBatchMode=no",
		(char *)"-oNumberOfPasswordPrompts=0",
		(char *)"-oConnectTimeout=30",
		(char *)"-oServerAliveInterval=30",
		(char *)"-b",
		(char *)"-",
		(char *)"--",
		place,
		NULL,
	};
	struct buffer all;
	buffer_init(&all, COMMANDS_MAX);
	if (*s->to.folder)
		write_format(&all, "cd \"%s\"\n", s->to.folder);
	write_bytes(&all, commands, strlen(commands) + 1);
	snprintf(place, sizeof place, *s->to.port ? "sftp://%s:%s" : "%s%s", s->to.host, s->to.port);
	buffer_reset(&s->said);
	const int code = all.failed ? -1 : program_run(&(struct program){
		.argv = argv, .folder = s->here, .input = (char *)all.data, .file_max = s->file_max,
	}, &s->said);
	buffer_clear(&all);
	return code == 0 ? 0 : explain(s, code, f);
}
