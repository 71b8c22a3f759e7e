/* Text broken between words. */
#include "cli/terminal/wrap.h"

#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/output/text.h"
#include "cli/terminal/screen.h"

#define COLUMNS_MAX 100
/* What is printed at once: some sentences with what they quote. */
#define LINES_MAX 8192

unsigned wrap_columns(FILE *out)
{
	unsigned columns = screen_columns(out);
	return columns && columns < COLUMNS_MAX ? columns : COLUMNS_MAX;
}

/* Returns the advised command that ends the text, or NULL. A line break in it would split it into
 * two commands when it is pasted. */
static const char *find_command(const char *text)
{
	const char *command = text + strspn(text, " ");
	while (strncmp(command, "trac ", 5) != 0 && strncmp(command, "sudo trac ", 10) != 0) {
		command = strstr(command, ": ");
		if (!command)
			return NULL;
		command += 2;
	}
	/* Punctuation before the first quotation mark belongs to a sentence. */
	for (const char *at = command; *at && *at != '\''; at++) {
		if (strchr(".,;:", *at) && (at[1] == ' ' || !at[1]))
			return find_command(at);
	}
	return command;
}

static void print_words(FILE *out, const char *text, unsigned at, unsigned indent)
{
	size_t most = wrap_columns(out), column = at;
	bool begun = false;               /* a word stands before on this line */
	const char *const command = find_command(text);
	while (*text) {
		size_t size = text == command ? strlen(text) : strcspn(text, " ");
		size_t width = text_width(text, size);
		if (column + begun + width > most && (begun || column > indent)) {
			fprintf(out, "\n%*s", (int)indent, "");
			column = indent;
			begun = false;
		}
		const bool may_cut = column < most && text != command;
		size_t part = may_cut ? text_fit(text, size, most - column, &width) : 0;
		if (part)
			size = part;
		fprintf(out, "%s%.*s", begun ? " " : "", (int)size, text);
		column += begun + width;
		text += size;
		begun = true;
		if (*text == ' ')
			text++;
	}
}

void wrap_print(FILE *out, const char *text, unsigned at, unsigned indent)
{
	print_words(out, text, at, indent);
	fputc('\n', out);
}

void wrap_format(FILE *out, const char *fmt, ...)
{
	char text[LINES_MAX];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	if (!screen_columns(out)) {
		fputs(text, out);
		return;
	}
	for (char *line = text; *line;) {
		const size_t size = strcspn(line, "\n");
		const bool ends = line[size] == '\n', is_open = !ends && line[size - 1] == ' ';
		line[size] = '\0';
		print_words(out, line, 0, (unsigned)strspn(line, " ") + 2);
		if (ends || is_open)
			fputc(ends ? '\n' : ' ', out);
		line += size + ends;
	}
}

void wrap_cell(FILE *out, const char *text, unsigned columns)
{
	size_t size = strlen(text), width = text_width(text, size);
	if (width > columns) {
		size = text_fit(text, size, columns - 3, &width);
		width += 3;
		fprintf(out, "%.*s...", (int)size, text);
	} else {
		fputs(text, out);
	}
	fprintf(out, "%*s", (int)(columns - width), "");
}

void said_more(FILE *out, const char *where)
{
	fprintf(out, "\n%s%s%s\n", ink(out, INK_FAINT), where, ink(out, INK_PLAIN));
}

void said_print(FILE *out, const char *label, const char *text)
{
	const unsigned indent = (unsigned)text_width(label, strlen(label));
	fputs(label, out);
	if (screen_columns(out) > 0)
		wrap_print(out, text, indent, indent);
	else
		fprintf(out, "%s\n", text);
}
