/* Prints a table so that it fits the terminal. */
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/wrap.h"

/* Minimum column width; narrower ones would hold one word per line. */
#define COLUMN_LEAST 14

/* Narrows the widest column that may wrap, again and again, until the table fits. A word is never
 * broken: a serial or a path must stay one. */
static void fit(struct text_table *t, size_t terminal)
{
	size_t sum = 0;
	for (unsigned i = 0; i < t->columns; i++)
		sum += t->column[i].width + 1;
	for (; sum > terminal; sum--) {
		struct table_column *widest = NULL;
		for (struct table_column *c = t->column; c < t->column + t->columns; c++) {
			if (c->flags & COLUMN_WRAP && c->width > COLUMN_LEAST && c->width > c->word
			    && (!widest || c->width > widest->width))
				widest = c;
		}
		if (!widest)
			return;
		widest->width--;
	}
}

/* Takes the words that fit in width columns from the front of a cell. */
static struct span take_words(const char **cell, size_t width)
{
	const char *text = *cell;
	size_t used = strcspn(text, " ");
	while (text[used]) {
		size_t more = used + 1 + strcspn(text + used + 1, " ");
		if (text_width(text, more) > width)
			break;
		used = more;
	}
	*cell += used + (text[used] == ' ');
	return (struct span){ (const uint8_t *)text, used };
}

/* Prints words in their column, behind the blanks that are due, and returns those due next: no line
 * ends with a blank. */
static size_t print_words(const struct table_column *c, struct span words, size_t blank, FILE *out)
{
	const char *text = (const char *)words.data;
	size_t rest = c->width - text_width(text, words.size);
	bool right = c->flags & COLUMN_RIGHT;
	if (words.size == 0)
		return blank + rest + 1;
	fprintf(out, "%*s%.*s", (int)(blank + (right ? rest : 0)), "", (int)words.size, text);
	return (right ? 0 : rest) + 1;
}

/* Prints a row, in as many lines as its longest cell needs. */
static void print_row(const struct text_table *t, const char *cell[TABLE_COLUMNS_MAX], FILE *out)
{
	bool more;
	do {
		size_t blank = 0;
		more = false;
		for (unsigned i = 0; i < t->columns; i++) {
			struct span words = take_words(&cell[i], t->column[i].width);
			blank = print_words(&t->column[i], words, blank, out);
			more |= *cell[i] != '\0';
		}
		fputc('\n', out);
	} while (more);
}

/* Prints the titles and the rows; nothing if there are only titles. */
static void print_rows(struct text_table *t, FILE *out)
{
	const char *cell[TABLE_COLUMNS_MAX], *at = NULL;
	struct buffer title[TABLE_COLUMNS_MAX];
	for (unsigned i = 0; i < t->columns; i++) {
		buffer_init(&title[i], TABLE_CELL_MAX);
		text_capitals(&title[i], t->column[i].title);
		cell[i] = text_end(&title[i]);
	}
	if (t->text.used)
		print_row(t, cell, out);
	for (unsigned i = 0; i < t->columns; i++)
		buffer_clear(&title[i]);
	while ((at = table_next(t, at, cell)))
		print_row(t, cell, out);
}

int table_print(struct text_table *t, FILE *out, struct fault *f)
{
	const size_t terminal = screen_columns(out);
	table_line(t);
	if (terminal)
		fit(t, terminal);
	const int rc = buffer_check(&t->text, FAULT_WORDS("the table"), f);
	if (rc == 0)
		print_rows(t, out);
	buffer_clear(&t->text);
	return rc;
}
