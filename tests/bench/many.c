/*
 * Runs many commands of trac, of which it reads one a line, each in a copy of this process: loading
 * trac for each of them takes longer than most of them do. Ends with the first that fails.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/terminal/verb.h"

#define WORDS_MAX 32

static int run(char *line)
{
	char *word[WORDS_MAX + 1] = { "trac" }, *next;
	int count = 1;

	while (count < WORDS_MAX && (next = strsep(&line, " \n")) != NULL) {
		if (*next)
			word[count++] = next;
	}
	return trac_start(count, word, verbs_all, true);
}

int main(void)
{
	char *line = NULL;
	size_t room = 0;
	int status = 0;

	while (status == 0 && getline(&line, &room, stdin) > 0) {
		const pid_t pid = fork();
		if (pid == 0)
			exit(run(line));
		if (pid < 0 || waitpid(pid, &status, 0) != pid)
			status = 1;
	}
	free(line);
	return status ? 1 : 0;
}
