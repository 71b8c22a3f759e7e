/* Recognises the commands of the dialogue, as words or as bar codes. */
#ifndef TRAC_TERMINAL_TALK_COMMAND_H
#define TRAC_TERMINAL_TALK_COMMAND_H

#include "proto/event/kind.h"

enum talk_command {
	COMMAND_NONE,
	COMMAND_UNDO,
	COMMAND_SEND,
	COMMAND_SAME,
	COMMAND_LIST,
	COMMAND_HELP,
	COMMAND_QUIT,
	COMMAND_SKIP,
	COMMAND_MORE,
};

/* Accepts "<", "undo", "annuler" or "TRAC-UNDO". */
enum talk_command talk_command(const char *line);
/* Applies form_kind_named(), also to a bar code such as TRAC-REFURBISHED-DECLARED. */
const struct kind *talk_kind_named(const char *line);

#endif
