/* The commands that messages advise, written so that they can be pasted into a shell. */
#ifndef TRAC_BASE_SHELL_H
#define TRAC_BASE_SHELL_H

#define SHELL_COMMAND_MAX 4096

struct shell_command {
	char text[SHELL_COMMAND_MAX];
};

/*
 * Formats a command, or a part of one. The format may contain %s and %u. A shell reads each string
 * argument back unchanged, as one word or a part of one. The result is safe for a terminal, so do
 * not pass the arguments through safe(). It lasts until the end of the caller's expression:
 *
 *	printf(_("To undo this: %s\n"), shell_command("trac undo %s", reference).text);
 *
 * A command that is too long is cut before an argument, and ends with "...".
 */
struct shell_command shell_command(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
