/* Quotes a word for a POSIX shell. */
#include "cli/core/output/shell.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

static bool is_plain(const char *word)
{
	const unsigned char *at = (const unsigned char *)word;
	while (*at >= 0x80 || isalnum(*at) || (*at && strchr("%+,-./:=@_", *at)))
		at++;
	return *word && !*at;
}

const char *shell_word(const char *word, char out[SHELL_WORD_MAX])
{
	static const char quote[] = "'\\''";
	size_t used = 0;
	if (is_plain(word))
		return word;
	out[used++] = '\'';
	for (; *word && used + sizeof quote + 1 < SHELL_WORD_MAX; word++)
		used += (size_t)snprintf(out + used, sizeof quote, "%s",
					 *word == '\'' ? quote : (char[]){ *word, '\0' });
	memcpy(out + used, "'", 2);
	return out;
}
