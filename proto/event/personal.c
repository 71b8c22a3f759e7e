/* Recognises telephone and social security numbers, however their digits are grouped. */
#include "proto/event/personal.h"

#include <string.h>

#include "proto/base/character.h"
#include "proto/event/words.h"

static bool is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || c == '~';
}

#define NIR_SIZE 13
#define NIR_KEY_SIZE 15

/* A French social security number: sex, year, month, department, commune, rank, and perhaps a key:
 * 1 85 05 78 006 084 36. */
static bool is_nir(const char *n, unsigned size)
{
	unsigned long long number = 0;
	const unsigned month = (unsigned)(n[3] - '0') * 10 + (unsigned)(n[4] - '0');
	if (!strchr("123478", n[0]) || !((month >= 1 && month <= 12) || month == 20
					 || (month >= 30 && month <= 42) || month >= 50))
		return false;
	for (unsigned i = 0; i < NIR_SIZE; i++) {
		/* for the key, Corsica's 2A counts as 19 and 2B as 18 */
		const bool corsica = is_letter(n[i]);
		number = number * 10 + (unsigned)(corsica ? 9 - (n[i] - 'a') : n[i] - '0');
		if (corsica)
			number -= 10;
	}
	return size == NIR_SIZE
	       || (unsigned)(n[13] - '0') * 10 + (unsigned)(n[14] - '0') == 97 - number % 97;
}

/* apart: the first digit stands by itself, as in 10.0.19045.3803 */
static bool is_phone(const char *n, unsigned size, bool plus, bool apart)
{
	return (plus && size >= 9) || (size == 10 && n[0] == '0' && n[1] != '0' && !apart)
	       || (size == 13 && !strncmp(n, "0033", 4));
}

/* The department is 2A or 2B. */
static bool is_corsican(const char *n, char c)
{
	return n[5] == '2' && (c == 'a' || c == 'b');
}

/* Reads groups of digits from here on until they make such a number. */
static bool begins_number(const char *at, bool plus)
{
	char n[NIR_KEY_SIZE + 1] = "";
	const bool apart = !is_digit(at[1]);
	unsigned size = 0;
	for (unsigned groups = 1; is_digit(*at); groups++) {
		for (; is_digit(*at) || (size == 6 && is_corsican(n, *at)); at++) {
			if (size == NIR_KEY_SIZE)
				return false;
			n[size++] = *at;
		}
		/* of 13 digits in one there are many; an IMEI has 15, but begins with others */
		const bool nir = size == NIR_KEY_SIZE ? groups > 1 || n[0] < '3'
				 : size == NIR_SIZE && groups > 2;
		if (!is_letter(*at) && (is_phone(n, size, plus, apart) || (nir && is_nir(n, size))))
			return true;
		for (unsigned signs = 0; signs < 2 && *at && strchr(" .-/()_", *at); signs++)
			at++;
	}
	return false;
}

/* A word has three letters or more, with a vowel. Serial numbers have fewer letters before their
 * digits, or digits before their letters. */
static bool follows_word(const char *start, const char *at)
{
	const char *word = at;
	bool has_vowel = false;
	while (word > start && is_letter(word[-1]))
		has_vowel |= strchr("aeiouy~", *--word) != NULL;
	return at - word >= 3 && has_vowel && (word == start || !is_digit(word[-1]));
}

static bool has_number(const char *text, bool after_words)
{
	struct words w;
	if (strlen(text) > TEXT_MAX)
		return false;
	words_split(text, &w);
	for (const char *at = w.low; w.digits >= 9 && *at; at++) {
		const char before = at > w.low ? at[-1] : ' ';
		/* digits behind a letter belong to a serial, but for those of "tel0612345678" */
		const bool tel = at >= w.low + 3 && !strncmp(at - 3, "tel", 3);
		const bool joined = after_words && *at == '0' && follows_word(w.low, at);
		if (is_digit(*at) && !is_digit(before) && (!is_letter(before) || tel || joined)
		    && begins_number(at, before == '+'))
			return true;
	}
	return false;
}

bool personal_has_number(const char *text)
{
	return has_number(text, true);
}

bool personal_has_separate_number(const char *text)
{
	return has_number(text, false);
}

static void cut_addresses(char *text)
{
	static const char separators[] = " \t\n,;:()<>\"";
	for (size_t size; *text; text += size + strspn(text + size, separators)) {
		size = strcspn(text, separators);
		if (size > 2 && memchr(text + 1, '@', size - 2))
			memset(text, 'x', size);
	}
}

void personal_cut_contacts(char *text)
{
	cut_addresses(text);
	for (char *at = text; *at; at++) {
		const char before = at > text ? at[-1] : ' ';
		if (!is_digit(*at) || is_digit(before) || !begins_number(at, before == '+'))
			continue;
		for (char *end = at + strspn(at, "0123456789 .-/()_"); at + 1 < end; at++)
			*at = is_digit(*at) ? 'x' : *at;
		*at = is_digit(*at) ? 'x' : *at;
	}
}
