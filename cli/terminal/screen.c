/* The terminal: its width and colours, and a pager for long output, as with git. */
#include "cli/terminal/screen.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/core/output/lang.h"

/* Standard output as it was before a pager took its place. */
static struct { bool known; unsigned columns; } first;

static unsigned columns_of(int fd)
{
	struct winsize size;
	if (fd < 0 || !isatty(fd) || ioctl(fd, TIOCGWINSZ, &size) < 0)
		return 0;
	return size.ws_col;
}

unsigned screen_columns(FILE *out)
{
	if (out != stdout)
		return columns_of(fileno(out));
	if (!first.known) {
		first.columns = columns_of(STDOUT_FILENO);
		first.known = true;
	}
	return first.columns;
}

const char *ink(FILE *out, enum ink i)
{
	static const char *const code[] = {
		[INK_PLAIN] = "\033[0m", [INK_STRONG] = "\033[1m", [INK_ALARM] = "\033[1;31m",
		[INK_GOOD] = "\033[32m", [INK_FAINT] = "\033[2m",
	};
	const char *no = getenv("NO_COLOR"), *term = getenv("TERM");
	if ((no && *no) || !term || !strcmp(term, "dumb") || screen_columns(out) == 0)
		return "";
	return code[i];
}

/* --- the pager --- */

static pid_t pager;
static int terminal = -1;

static const char *command(void)
{
	const char *own = getenv("TRAC_PAGER"), *common = getenv("PAGER");
	return own ? own : common ? common : "less";
}

#define PROMPT_MAX 200

/* Writes a sentence for the prompt of less, where some characters are commands. It shows no letter
 * with an accent there, nor a no-break space. */
static const char *prompt(const char *sentence, char out[PROMPT_MAX])
{
	size_t used = 0;
	for (; *sentence && used + 3 < PROMPT_MAX; sentence++) {
		const bool is_blank = !strncmp(sentence, "\u00a0", 2);
		if (strchr(":?.%\\", *sentence))
			out[used++] = '\\';
		out[used++] = is_blank ? ' ' : *sentence;
		sentence += is_blank;
	}
	out[used] = '\0';
	return out;
}

/* Ends when all fits (F), shows colours (R), leaves the text on the screen (X), is left by going on
 * at the end (e) and by Ctrl-C (K), and says how. */
static void set_less(void)
{
	char end[PROMPT_MAX], more[PROMPT_MAX], options[3 * PROMPT_MAX];
	snprintf(options, sizeof options, "FRXeKPs?e%s:%s.", prompt(_("End; q: quit"), end),
		 prompt(_("Space: next page; q: quit"), more));
	setenv("LESS", options, 0);
	setenv("LESSCHARSET", "utf-8", 0);
	/* who types the next command here must not write a file by it */
	setenv("LESSSECURE", "1", 0);
}

/* A machine without the pager gets the text as it is. */
static void become_pager(int from)
{
	char script[1024];
	const char *word = command();
	dup2(from, STDIN_FILENO);
	close(from);
	set_less();
	const int size = snprintf(script, sizeof script, "command -v %.*s >/dev/null || exec cat\n%s",
				  (int)strcspn(word, " "), word, word);
	execl("/bin/sh", "sh", "-c", size < (int)sizeof script ? script : "cat", (char *)NULL);
	_exit(127);
}

void pager_start(void)
{
	int end[2];
	if (screen_columns(stdout) == 0 || !*command() || !strcmp(command(), "cat")
	    || pipe(end) < 0)
		return;
	fflush(stdout);
	pager = fork();
	if (pager == 0) {
		close(end[1]);
		become_pager(end[0]);
	}
	close(end[0]);
	if (pager > 0) {
		terminal = dup(STDOUT_FILENO);
		dup2(end[1], STDOUT_FILENO);
		/* ctrl-C is for the pager; who leaves it ends trac by SIGPIPE */
		signal(SIGINT, SIG_IGN);
	}
	close(end[1]);
}

void pager_end(void)
{
	if (pager <= 0)
		return;
	fflush(stdout);
	dup2(terminal, STDOUT_FILENO);
	close(terminal);
	while (waitpid(pager, NULL, 0) < 0)
		;
	pager = 0;
	signal(SIGINT, SIG_DFL);
}
