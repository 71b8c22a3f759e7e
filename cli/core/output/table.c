/* Tables of text. */
#include "cli/core/output/table.h"

#include <stdarg.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "proto/base/limits.h"

void table_start(struct text_table *t)
{
	*t = (struct text_table){ 0 };
	buffer_init(&t->text, BUNDLE_WIDE_BYTES_MAX);   /* what tracd may answer at most */
}

static void measure(struct table_column *c, const char *text)
{
	size_t width = text_width(text, strlen(text)), size;
	if (width > c->width)
		c->width = width;
	for (const char *word = text; *word; word += size + (word[size] == ' ')) {
		size = strcspn(word, " ");
		width = text_width(word, size);
		if (width > c->word)
			c->word = width;
	}
}

void table_column(struct text_table *t, const char *title, int flags)
{
	if (t->columns == TABLE_COLUMNS_MAX) {
		t->text.failed = true;
		return;
	}
	t->column[t->columns] = (struct table_column){ .title = title, .flags = flags };
	measure(&t->column[t->columns++], title);
}

static void cell_add(struct text_table *t, const char *text)
{
	if (t->filled >= t->columns) {
		t->text.failed = true;
		return;
	}
	measure(&t->column[t->filled++], text);
	write_bytes(&t->text, text, strlen(text) + 1);
}

void table_line(struct text_table *t)
{
	while (t->filled && t->filled < t->columns)
		cell_add(t, "");
	t->filled = 0;
}

void table_cell(struct text_table *t, const char *fmt, ...)
{
	char text[TABLE_CELL_MAX];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	cell_add(t, text);
}

const char *table_next(struct text_table *t, const char *at, const char *cell[TABLE_COLUMNS_MAX])
{
	if (!at)
		table_line(t);
	at = at ? at : (const char *)t->text.data;
	if (t->text.failed || at == (const char *)t->text.data + t->text.used)
		return NULL;
	for (unsigned i = 0; i < t->columns; i++) {
		cell[i] = at;
		at += strlen(at) + 1;
	}
	return at;
}
