/* Recognises text that was entered as a serial number and is not one. */
#include <string.h>

#include "proto/base/fault.h"
#include "proto/ident/fold.h"
#include "proto/ident/ident.h"

/* In UTF-8, Greek letters begin with the bytes CE and CF, and Cyrillic letters with D0 to D4. */
static bool has_greek_or_cyrillic(const char *text)
{
	return strpbrk(text, "\xce\xcf\xd0\xd1\xd2\xd3\xd4") != NULL;
}

static bool has_accent(const char *text)
{
	for (; *text != '\0'; text++) {
		if ((unsigned char)*text == 0xc3
		    && fold_wide((const unsigned char *)text).is_letter)
			return true;
	}
	return false;
}

/* Counts the parts of the text that consist of letters only and have a vowel. */
static unsigned count_words(const char *text, const char *letters, size_t least)
{
	static const char separators[] = " '.,?!";
	unsigned words = 0;
	while (*text != '\0') {
		const size_t size = strcspn(text, separators);
		/* the first letter may be a capital */
		words += size >= least && *text > '9' && strspn(text + 1, letters) == size - 1
			 && strcspn(text, "aeiouyAEIOUY") < size;
		text += size;
		text += strspn(text, separators);
	}
	return words;
}

#define LOWER "abcdefghijklmnopqrstuvwxyz"
#define UPPER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Serials may consist of letters only (Dell's service tags) and may contain spaces, but not both.
 * Next to digits, only longer words in lower case count: "voir carton 3". */
static bool is_phrase(const char *text)
{
	if (has_accent(text))
		return true;
	if (strpbrk(text, "0123456789"))
		return count_words(text, LOWER, 3) > 1;
	return strpbrk(text, " '") && count_words(text, LOWER UPPER, 2) > 0;
}

const char *ident_serial_refusal(const char *typed)
{
	char serial[TEXT_MAX + 1];
	const char *at = typed;
	/* Nearly all serials end here, which matters in a list of a million rows. */
	while (*at > ' ' && *at < 0x7f && *at != '\'')
		at++;
	if (*at == '\0' || strlen(typed) > TEXT_MAX)
		return NULL;
	/* Placeholders and remarks in brackets have rules and messages of their own. */
	if (ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, typed, serial)
	    || ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial, "").junk)
		return NULL;
	if (has_greek_or_cyrillic(serial))
		return FAULT_WORDS(
			"the serial number contains a Cyrillic or Greek letter, which may look "
			"like a Latin one. Type the serial number again from the label");
	if (is_phrase(serial))
		return FAULT_WORDS("this text is a phrase, not a serial number. If the "
				   "manufacturer's label cannot be read, identify the device by a "
				   "label of your own");
	return NULL;
}
