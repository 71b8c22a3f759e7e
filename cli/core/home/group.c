/* Gives a new member of the service's group access without a new login. */
#include "cli/core/home/group.h"

#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"

/* The kernel's limit for one argument. */
#define COMMAND_BYTES_MAX 131072

static bool is_new_member(void)
{
	const struct passwd *user = getpwuid(getuid());
	const struct group *group = getgrnam(SERVICE_USER);
	if (!user || !group || getegid() == group->gr_gid || group_member(group->gr_gid))
		return false;
	for (char *const *name = group->gr_mem; *name; name++) {
		if (!strcmp(*name, user->pw_name))
			return true;
	}
	return false;
}

static void write_quoted(struct buffer *out, const char *word)
{
	write_format(out, " '");
	for (; *word; word++) {
		if (*word == '\'')
			write_format(out, "'\\'");
		write_u8(out, (uint8_t)*word);
	}
	write_u8(out, '\'');
}

void group_enter(const char *home, char *const *argv)
{
	char program[PATH_MAX] = "";
	struct buffer command;
	if (!home_is_service(home) || home_state(home) != HOME_CLOSED || !is_new_member()
	    || readlink("/proc/self/exe", program, sizeof program - 1) < 0)
		return;
	buffer_init(&command, COMMAND_BYTES_MAX);
	write_format(&command, "exec");
	write_quoted(&command, program);
	for (; *argv; argv++)
		write_quoted(&command, *argv);
	write_u8(&command, 0);
	if (!command.failed)
		execl("/usr/bin/sg", "sg", SERVICE_USER, "-c", (char *)command.data, (char *)NULL);
	buffer_clear(&command);
}
