/* Finds comments and quotes by the rules of libconfuse: not inside quotes or inside a word. */
#include "proto/wire/remark.h"

#include <string.h>

#include "proto/base/bytes.h"

/* The characters that end an unquoted word. A slash does not, because of tcp://host:7700. */
static const char ends[] = " #\"'\t\n\r={}()+,*";

static bool begins(const char *text)
{
	return *text == '#' || (*text == '/' && (text[1] == '/' || text[1] == '*'));
}

static char *blank(char *from, size_t size)
{
	for (size_t i = 0; i < size; i++) {
		if (from[i] != '\n')
			from[i] = ' ';
	}
	return from + size;
}

/* Returns the first character after the quoted text that begins at text. */
static char *skip_quoted(char *text)
{
	const char quote = *text++;
	while (*text && *text != quote)
		text += text[0] == '\\' && text[1] ? 2 : 1;
	return *text ? text + 1 : text;
}

static char *blank_long(char *text)
{
	const char *end = strstr(text + 2, "*/");
	return blank(text, end ? (size_t)(end + 2 - text) : strlen(text));
}

/* Size of the kind of space that French typography puts inside quotes; 0 when text does not begin
 * with one. */
static size_t blank_size(const char *text)
{
	static const char *const blanks[] = { " ", "\u00a0", "\u202f" };
	for (unsigned i = 0; i < sizeof blanks / sizeof *blanks; i++) {
		if (!strncmp(text, blanks[i], strlen(blanks[i])))
			return strlen(blanks[i]);
	}
	return 0;
}

/* End of the value in [from, end), without trailing spaces. */
static char *value_end(char *from, char *end)
{
	char *last = from;
	for (char *at = from; at < end; at++) {
		const size_t size = blank_size(at);

		if (size)
			at += size - 1;
		else
			last = at + 1;
	}
	return last;
}

/* Replaces a pair of typographic quotes that begins here and ends on the same line by plain
 * ones. */
static bool straighten(char *text)
{
	static const struct { const char *open, *close; } quotes[] = {
		{ "\u201c", "\u201d" }, { "\u201e", "\u201c" }, { "\u201e", "\u201d" },
		{ "\u201d", "\u201d" }, { "\u00ab", "\u00bb" },
	};
	for (unsigned i = 0; i < sizeof quotes / sizeof *quotes; i++) {
		char *from = text + strlen(quotes[i].open);
		char *end = strstr(text + 1, quotes[i].close);

		if (strncmp(text, quotes[i].open, strlen(quotes[i].open)) != 0 || !end ||
		    end < from || strcspn(text, "\n\"") < (size_t)(end - text))
			continue;
		while (from < end && blank_size(from))
			from += blank_size(from);
		char *last = value_end(from, end);
		blank(text, (size_t)(from - text));
		blank(last, (size_t)(end - last) + strlen(quotes[i].close));
		from[-1] = *last = '"';
		return true;
	}
	return false;
}

void remarks_blank(char *text)
{
	while (*text) {
		if (*text == '"' || *text == '\'')
			text = skip_quoted(text);
		else if (straighten(text))
			continue;
		else if (!begins(text))
			text += strcspn(text, ends) > 0 ? strcspn(text, ends) : 1;
		else if (text[0] == '/' && text[1] == '*')
			text = blank_long(text);
		else
			text = blank(text, strcspn(text, "\n"));
	}
}

int text_unmark(char *text, size_t size, struct fault *f)
{
	const size_t taken = text_mark_size(text, size);
	if (memchr(text, '\0', size))
		return fault_set(f, FAULT_CONFIG, "the file is in UTF-16, or is not text. Save it "
				 "as plain text in UTF-8");
	memmove(text, text + taken, size - taken + 1);
	return 0;
}
