/*
 * Shell completion. The scripts in conf/completion run "trac --complete WORD...", where the last
 * word is the one being typed, and may be empty. trac prints one candidate per line. If it prints
 * none, the shell offers file names.
 *
 * Commands, options and operands such as "own|all" come from the command table. A command offers
 * anything else through its `complete` callback.
 */
#ifndef TRAC_TERMINAL_COMPLETE_H
#define TRAC_TERMINAL_COMPLETE_H

#include "cli/terminal/verb.h"
#include "proto/event/kind.h"

#define COMPLETE_OPTION "--complete"

struct completion {
	const struct context *context;
	const struct arguments *before; /* These options and operands precede the word. */
	const char *option;             /* The word is this option's value, or else an operand. */
	const char *word;
	const char *prefix; /* It is printed before each candidate, as in "--kind=". */
};

/* Prints the candidate if the word is its beginning. */
void complete_offer(const struct completion *request, const char *candidate);
/* Offers the words of an enumeration of event.proto. */
void complete_words(const struct completion *request, const ProtobufCEnumDescriptor *words);
/* Offers the next word of each command that begins with the given words. */
void complete_commands(const struct completion *request, int count, char **words);
/* Returns true if the word is the value of that option. */
bool complete_is_option(const struct completion *request, const char *name);

/* Completes the last of argv[1..argc). Returns 0, because a shell has no use for errors. */
int complete_line(struct context *c, int argc, char **argv);

#endif
