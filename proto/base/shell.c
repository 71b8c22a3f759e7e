/* Quotes the arguments of a command for a shell. */
#include "proto/base/shell.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "proto/base/bytes.h"
#include "proto/base/character.h"

static const char cut_mark[] = "...";

static bool is_plain(uint32_t c)
{
	return c >= 0x80 || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z')
	       || (c >= 'a' && c <= 'z') || strchr("%+,-./:=@_", (int)c);
}

/* Within $'...', a shell reads the escapes of C. */
static void write_escaped(const char *word, struct buffer *out)
{
	unsigned size;
	write_format(out, "$'");
	for (; *word; word += size) {
		const uint32_t c = character_at(word, &size);
		const bool is_escaped = character_is_hidden(c) || c == '\'' || c == '\\';
		for (unsigned i = 0; i < size; i++)
			write_format(out, is_escaped ? "\\%03o" : "%c", (unsigned char)word[i]);
	}
	write_u8(out, '\'');
}

static void write_quoted(const char *word, struct buffer *out)
{
	write_u8(out, '\'');
	for (; *word; word++)
		write_format(out, *word == '\'' ? "'\\''" : "%c", *word);
	write_u8(out, '\'');
}

static void write_word(const char *word, struct buffer *out)
{
	bool needs_quotes = !*word, needs_escapes = false;
	unsigned size;
	for (const char *at = word; *at; at += size) {
		const uint32_t c = character_at(at, &size);
		needs_quotes |= !is_plain(c);
		needs_escapes |= character_is_hidden(c);
	}
	if (needs_escapes)
		write_escaped(word, out);
	else if (needs_quotes)
		write_quoted(word, out);
	else
		write_format(out, "%s", word);
}

struct shell_command shell_command(const char *format, ...)
{
	struct shell_command command = { "" };
	struct buffer out = { .max = sizeof command.text - sizeof cut_mark };
	size_t complete = 0;
	va_list args;
	va_start(args, format);
	for (const char *at = format; *at && !out.failed; at++) {
		assert(*at != '%' || at[1] == 's' || at[1] == 'u');
		if (*at != '%')
			write_u8(&out, (uint8_t)*at);
		else if (*++at == 's')
			write_word(va_arg(args, const char *), &out);
		else
			write_format(&out, "%u", va_arg(args, unsigned));
		if (!out.failed)
			complete = out.used;
	}
	va_end(args);
	if (complete)
		memcpy(command.text, out.data, complete);
	if (out.failed)
		memcpy(command.text + complete, cut_mark, sizeof cut_mark);
	buffer_clear(&out);
	return command;
}
