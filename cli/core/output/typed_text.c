/* Cleans typed text. */
#include "cli/core/output/typed_text.h"

#include <string.h>

#include "proto/base/bytes.h"
#include "proto/base/character.h"

#define BREAKS "\t\n\v\f\r"

static bool is_direction_control(uint32_t c)
{
	return c == 0x61c || c == 0x200e || c == 0x200f || (c >= 0x202a && c <= 0x202e)
	       || (c >= 0x2066 && c <= 0x2069);
}

static void drop_direction_controls(char *text)
{
	char *end = text;
	unsigned size;
	for (const char *at = text; *at; at += size) {
		if (!is_direction_control(character_at(at, &size)))
			end = (char *)memmove(end, at, size) + size;
	}
	*end = '\0';
}

int typed_text_clean(const char *field, char *text, struct fault *f)
{
	char *end = text;
	/* In UTF-8, each direction control begins with one of these bytes. */
	if (strpbrk(text, "\xd8\xe2"))
		drop_direction_controls(text);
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
