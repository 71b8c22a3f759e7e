/* Cleans typed text. */
#include "cli/core/output/typed_text.h"

#include <string.h>

#include "proto/base/bytes.h"

#define BREAKS "\t\n\v\f\r"

int typed_text_clean(const char *field, char *text, struct fault *f)
{
	char *end = text;
	if (text_is_clean(text, strlen(text)))
		return 0;
	for (const char *at = text + strspn(text, " " BREAKS); *at; at++) {
		if (!strchr(BREAKS, *at))
			*end++ = *at;
		else if (at[0] != '\r' || at[1] != '\n')
			*end++ = ' ';
	}
	while (end > text && end[-1] == ' ')
		end--;
	*end = '\0';
	if (text_is_clean(text, (size_t)(end - text)))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "%1s contains a control character, or is not UTF-8. Type it again", field);
}
