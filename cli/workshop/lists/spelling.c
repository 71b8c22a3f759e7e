/* Compares the values of a list as they are written, because a sign or an accent can change their
 * meaning: « oui ? » is no yes, and « Prête » is not « Prêté ». */
#include <ctype.h>
#include <string.h>
#include <utf8proc.h>

#include "cli/core/output/text.h"
#include "cli/workshop/lists/internal.h"
#include "proto/base/character.h"

#define DIGITS "0123456789"
#define HEX_DIGITS DIGITS "abcdefABCDEF"
/* A hash or a UUID has at least this many characters. */
#define HASH_LENGTH_MIN 12

/* A mapping loses the quotes at the end of a value. U+FE0F only colours the sign before it. */
static bool is_blank(uint32_t c)
{
	return c <= ' ' || c == '"' || c == 0xa0 || c == 0x202f || c == 0xfe0f;
}

void spelling_normalise(const char *text, char *out, size_t capacity)
{
	size_t used = 0;
	for (unsigned size; *text; text += size) {
		const uint32_t c = character_at(text, &size);
		if (is_blank(c) || used + size >= capacity)
			continue;
		/* Answers are stored under this text, so only the case of Latin-1 is folded. */
		if (c <= 0xff)
			character_put(out + used, (uint32_t)utf8proc_tolower((utf8proc_int32_t)c));
		else
			memcpy(out + used, text, size);
		used += size;
	}
	out[used] = '\0';
}

const char *spelling_make_key(const char *field, const char *cell, char key[SHOWN_KEY_SIZE])
{
	size_t used = (size_t)snprintf(key, SHOWN_KEY_SIZE, "%s:", field);
	for (unsigned size; *cell; cell += size) {
		if (character_is_hidden(character_at(cell, &size)))
			continue;
		if (used + size >= SHOWN_KEY_SIZE)
			break;
		memcpy(key + used, cell, size);
		used += size;
	}
	key[used] = '\0';
	return key;
}

bool spelling_has_accents(const char *text)
{
	return strchr(text, 0xc3) != NULL;
}

bool spelling_may_mean_ready(const char *text)
{
	return strstr(text, "rête") || strstr(text, "RÊTE");
}

bool spelling_has_reservation(const char *text, bool is_result)
{
	if (!is_result)
		return strchr(text, '?') || spelling_may_mean_ready(text);
	for (unsigned size; *text; text += size) {
		const uint32_t c = character_at(text, &size);
		char sign[5] = "";
		memcpy(sign, text, size);
		if (!is_blank(c) && (c < 0x80 ? !isalnum((int)c) : c >= 0x2000)
		    && !strstr("-_.,:!'\u2019✓✔✅☑", sign))
			return true;
	}
	return false;
}

bool spelling_find_pattern(const char *text, char out[TEXT_MAX + 1])
{
	const size_t length = strlen(text);
	size_t used = 0, digits = 0;
	if (length > TEXT_MAX || strchr(text, '%'))
		return false;
	for (const char *at = text; *at;) {
		const size_t hash = strspn(at, HEX_DIGITS "-");
		const size_t number = hash >= HASH_LENGTH_MIN && !at[hash] ? hash
									   : strspn(at, DIGITS);
		out[used++] = (char)(number ? '#' : *at);
		at += number ? number : 1;
		digits += number;
	}
	out[used] = '\0';
	/* A short number by itself may be a code or a percentage. */
	return digits >= (used > 1 ? 3 : 4);
}
