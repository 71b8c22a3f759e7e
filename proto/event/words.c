/* Splits texts into words, and looks words up. */
#include "proto/event/words.h"

#include <string.h>

#include "proto/ident/fold.h"

enum class { SIGN, DIGIT, SMALL, CAPITAL };

#define IN(first, last) c >= first && c <= last
static enum class class_of(unsigned char c)
{
	return IN('a', 'z') ? SMALL : IN('0', '9') ? DIGIT : IN('A', 'Z') ? CAPITAL : SIGN;
}

/* Reads the next character of text. Returns its class and sets *c to the folded character. */
static enum class next(const unsigned char **text, char *c)
{
	const unsigned char *at = *text;
	enum class class;
	if (*at >= 0x80) {
		const struct folded wide = fold_wide(at);
		*c = wide.c;
		*text += wide.size;
		return wide.is_capital ? CAPITAL : wide.is_letter ? SMALL : SIGN;
	}
	class = class_of(*at);
	*c = (char)(class == CAPITAL ? *at | 0x20 : *at);
	*text += 1;
	return class;
}

void words_split(const char *text, struct words *out)
{
	const unsigned char *at = (const unsigned char *)text;
	enum class was = SIGN;
	unsigned used = 0;
	bool open = false;
	out->count = out->digits = 0;
	for (; *at != '\0' && used < TEXT_MAX; used++) {
		const enum class class = next(&at, &out->low[used]);
		out->digits += class == DIGIT;
		if (class == SIGN) {
			open = false;
		} else if ((!open || (was == SMALL && class == CAPITAL))
			   && out->count < WORDS_MAX) {
			out->word[out->count].start = (unsigned char)used;
			out->word[out->count++].size = 0;
			open = true;
		}
		if (open)
			out->word[out->count - 1].size++;
		was = class;
	}
	out->low[used] = '\0';
}

bool data_has_word(const struct data_table *sorted, const char *at, size_t size)
{
	unsigned low = 0, high = sorted->count;
	while (low < high) {
		const unsigned middle = (low + high) / 2;
		const char *word = data_row(sorted, middle).cell[0];
		int order = (unsigned char)*at - (unsigned char)*word;

		if (order == 0 || size == 0)
			order = strncmp(at, word, size);
		if (order == 0 && word[size] == '\0')
			return true;
		if (order > 0)
			low = middle + 1;
		else
			high = middle;
	}
	return false;
}
