/* Quotes the words of commands that the user is advised to run. */
#ifndef TRAC_OUTPUT_SHELL_H
#define TRAC_OUTPUT_SHELL_H

#define SHELL_WORD_MAX 4096

/* Returns the word itself if a shell would read it unchanged, or else a quoted copy in `out`. */
const char *shell_word(const char *word, char out[SHELL_WORD_MAX]);

#endif
