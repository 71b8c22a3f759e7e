/* Recognises the commands of the dialogue, as words or as bar codes. */
#include "cli/terminal/talk_command.h"

#include <ctype.h>
#include <stdio.h>
#include <strings.h>

#include "cli/core/forms/forms.h"
#include "proto/event/reflect.h"
#include "proto/ident/code.h"

/* Each word also works as a barcode, for example TRAC-UNDO. */
static const struct {
	enum talk_command command;
	const char *word[6];
} command[] = {
	{ COMMAND_UNDO, { "<", "undo", "annuler", NULL } },
	{ COMMAND_SEND, { "send", "envoyer", NULL } },
	{ COMMAND_SAME, { "=", "same", "idem", NULL } },
	{ COMMAND_LIST, { "list", "liste", NULL } },
	{ COMMAND_HELP, { "?", "help", "aide", NULL } },
	{ COMMAND_QUIT, { "quit", "q", "quitter", "exit", "fin", NULL } },
	{ COMMAND_SKIP, { "-", "skip", "passer", NULL } },
	{ COMMAND_MORE, { "0", "more", "plus", NULL } },
};

/* Converts a barcode to a command word: the text after "TRAC-" in lower case, with '_' for '-'.
 * Returns typed itself if it has no such prefix. */
static const char *code_of(const char *typed, char out[64])
{
	char meant[CODE_MAX + 1];
	const char *line = code_keys(typed, meant);
	if (strncasecmp(line, "TRAC-", 5) != 0)
		return typed;
	snprintf(out, 64, "%s", line + 5);
	for (char *at = out; *at; at++)
		*at = *at == '-' ? '_' : (char)tolower((unsigned char)*at);
	return out;
}

enum talk_command talk_command(const char *line)
{
	char code[64];
	const char *word = code_of(line, code);
	for (unsigned i = 0; i < sizeof command / sizeof *command; i++) {
		for (unsigned k = 0; command[i].word[k]; k++) {
			if (word_is(word, command[i].word[k]))
				return command[i].command;
		}
	}
	return COMMAND_NONE;
}

const struct kind *talk_kind_named(const char *line)
{
	char code[64];
	return form_kind_named(code_of(line, code));
}
