/* The table of a partner: read, and its rows written, in which text stays text in spreadsheets. */
#include "cli/workshop/export/template.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/csv.h"
#include "cli/workshop/export/reuse.h"
#include "cli/workshop/files/source.h"
#include "proto/base/bytes.h"
#include "proto/event/check.h"
#include "proto/facts/facts.h"

/* Values of one cell: Excel takes 32,767 characters. */
#define VALUE_BYTES_MAX 32767
#define WIDTH_LEAST 12
#define WIDTH_MOST 40

static int find_file(const char *home, const char *name, char out[PATH_MAX], struct fault *f)
{
	char file[300];
	if (access(name, F_OK) == 0 || strchr(name, '/')) {
		snprintf(out, PATH_MAX, "%s", name);
		return 0;
	}
	snprintf(file, sizeof file, "%.200s.csv", name);
	if (home_export(home, file, out))
		return 0;
	return fault_set(f, FAULT_USAGE, "--as \"%s\": no such format or template. The formats are "
					 "json, csv, xlsx and epcis. A template is a file with a "
					 "partner's column titles in line 1 and the matching field "
					 "names in line 2", quote_text(name).text);
}

/* The separator that stands most often in the first line. */
static char find_separator(const char *line)
{
	char best = ',';
	unsigned most = 0;
	for (const char *s = ",;\t"; *s; s++) {
		unsigned count = 0;
		for (const char *at = line; (at = strchr(at, *s)); at++)
			count++;
		if (count > most) {
			most = count;
			best = *s;
		}
	}
	return best;
}

static int take_titles(struct template *t, FILE *in, struct csv *c, struct fault *f)
{
	char line[CSV_ROW_MAX];
	if (!fgets(line, sizeof line, in))
		return fault_set(f, FAULT_INPUT, "the file is empty");
	t->separator = find_separator(line);
	if (csv_open(c, in, t->separator, f) < 0 || csv_next(c, f) < 0)
		return -1;
	for (; t->columns < c->cells; t->columns++) {
		t->column[t->columns].title = strdup(c->cell[t->columns]);
	}
	/* a title may have several lines */
	const long size = ftell(in);
	rewind(in);
	for (long i = 0; i < size; i++)
		write_u8(&t->titles, (uint8_t)getc(in));
	t->line_end = size > 1 && t->titles.data[t->titles.used - 2] == '\r' ? "\r\n" : "\n";
	return csv_again(c, t->separator, f) < 0 || csv_next(c, f) < 0 ? -1 : 0;
}

static int take_paths(struct template *t, struct csv *c, struct fault *f)
{
	const int got = csv_next(c, f);
	if (got <= 0)
		return got < 0 ? -1 : fault_set(f, FAULT_INPUT,
			"the template has no second line. Below each title, write the name of a "
			"field, such as serial, model or graded.grade");
	for (unsigned i = 0; i < t->columns; i++) {
		if (path_read(&t->column[i].path, i < c->cells ? c->cell[i] : "", f) < 0)
			return fault_prefix(f, "line 2, below \"%s\"", quote_text(t->column[i].title).text);
	}
	return 0;
}

static int take_words(struct template *t, struct csv *c, struct fault *f)
{
	const int got = csv_next(c, f);
	for (unsigned i = 0; i < t->columns && got >= 0; i++) {
		const char *words = got && i < c->cells ? c->cell[i] : "";
		if (*words && !strchr(words, '='))
			return fault_set(f, FAULT_INPUT,
				"line 3, below \"%s\": \"%s\" is not a list of translations. Write "
				"it like reuse=Réemploi|weee=DEEE",
					 quote_text(t->column[i].title).text,
					 quote_text(words).text);
		t->column[i].words = strdup(words);
	}
	return got < 0 ? -1 : 0;
}

static enum book_cell holds(const struct path *p)
{
	if (p->from == PATH_REUSE && reuse_is_number((enum reuse_word)p->which))
		return BOOK_NUMBER;
	if (p->from == PATH_FACT && device_facts[p->which].kind == FACT_IS_NUMBER)
		return BOOK_NUMBER;
	switch (p->form) {
	case FORM_DATE:
		return BOOK_DATE;
	case FORM_GIGABYTES:
	case FORM_KILOGRAMS:
	case FORM_EUROS:
		return BOOK_NUMBER;
	case FORM_PLAIN:
	case FORM_FRENCH:
	case FORM_DAY:
	case FORM_MONTH:
	case FORM_COUNT:
		break;
	}
	return BOOK_TEXT;
}

static int begin_book(struct template *t, struct fault *f)
{
	t->book = book_create("trac export", clock_now_ms());
	if (!t->book)
		return fault_words(f, FAULT_IO, book_refusal);
	for (unsigned i = 0; i < t->columns; i++) {
		const size_t width = strlen(t->column[i].title) + 2;
		t->shown[i] = (struct book_column){
			t->column[i].title, (unsigned)(width < WIDTH_LEAST ? WIDTH_LEAST
						       : width > WIDTH_MOST ? WIDTH_MOST : width),
			holds(&t->column[i].path),
		};
	}
	book_table(t->book, "trac", t->shown);
	return 0;
}

/* Excel saves a byte order mark, which the decoded text no longer has. */
static bool has_mark(const char *path)
{
	char head[sizeof BYTE_ORDER_MARK];
	FILE *in = fopen(path, "re");
	const size_t size = in ? fread(head, 1, sizeof head, in) : 0;
	if (in)
		fclose(in);
	return text_mark_size(head, size) > 0;
}

int template_open(struct template *t, const char *home, const char *name, bool workbook,
		  FILE *out, struct fault *f)
{
	char path[PATH_MAX];
	struct source s = { .in = NULL };
	struct csv c = { .in = NULL };
	memset(t, 0, sizeof *t);
	t->out = out;
	buffer_init(&t->titles, CSV_ROW_MAX);
	buffer_init(&t->word, VALUE_BYTES_MAX);
	for (unsigned i = 0; i < CSV_COLUMNS_MAX; i++)
		buffer_init(&t->cell[i], VALUE_BYTES_MAX);
	if (find_file(home, name, path, f) < 0)
		return -1;
	const bool is_marked = has_mark(path);
	if (is_marked)
		write_format(&t->titles, BYTE_ORDER_MARK);
	int rc = source_open(&s, path, NULL, f);
	if (rc == 0 && !s.in)
		rc = source_sheet(&s, 0, f);
	if (rc == 0)
		rc = take_titles(t, s.in, &c, f) < 0 || take_paths(t, &c, f) < 0
		     || take_words(t, &c, f) < 0 ? -1 : 0;
	t->is_french = t->separator == ';' && is_marked;
	if (rc < 0)
		fault_prefix(f, "%s", path);
	csv_close(&c);
	source_close(&s);
	return rc == 0 && workbook ? begin_book(t, f) : rc;
}

/* What the partner calls that value. Returns it, or value; room is for the copy. */
static const char *template_word(const struct template_column *c, const char *value,
				 struct buffer *room)
{
	const size_t size = strlen(value);
	for (const char *at = c->words; *at; at += strcspn(at, "|"), at += *at == '|') {
		if (strncmp(at, value, size) || at[size] != '=')
			continue;
		at += size + 1;
		buffer_reset(room);
		write_bytes(room, at, strcspn(at, "|"));
		write_u8(room, 0);
		return room->failed ? value : (const char *)room->data;
	}
	return value;
}

/* Titles wait for the first row: without one there is nothing to write. */
static void begin_lines(struct template *t)
{
	if (!t->begun && !t->book)
		fwrite(t->titles.data, 1, t->titles.used, t->out);
	t->begun = true;
}

int template_row(void *ctx, const struct export_row *row, struct fault *f)
{
	struct template *t = ctx;
	const char *cell[CSV_COLUMNS_MAX];
	begin_lines(t);
	for (unsigned i = 0; i < t->columns; i++) {
		const struct template_column *column = &t->column[i];
		buffer_reset(&t->cell[i]);
		path_write(row, &column->path, &t->cell[i]);
		write_u8(&t->cell[i], 0);
		if (t->cell[i].failed)
			return fault_set(f, FAULT_LIMIT,
				"a cell in the column \"%s\" would exceed the limit of %d bytes. "
				"Edit the template so that this column uses a field with less data",
				quote_text(column->title).text, VALUE_BYTES_MAX);
		/* a French Excel takes 1.5 for text, or for the first of May */
		char *point = !t->book && t->is_french && holds(&column->path) == BOOK_NUMBER
			? strchr((char *)t->cell[i].data, '.') : NULL;
		if (point)
			*point = ',';
		const char *said = (const char *)t->cell[i].data;
		const char *value = template_word(column, said, &t->word);
		if (!t->book) {
			fputs(i ? (const char[]){ t->separator, '\0' } : "", t->out);
			csv_cell(t->out, value);
		} else if (value != said) {
			buffer_reset(&t->cell[i]);
			write_bytes(&t->cell[i], value, strlen(value) + 1);
		}
		cell[i] = (const char *)t->cell[i].data;
	}
	if (t->book)
		book_row(t->book, cell);
	else
		fputs(t->line_end, t->out);
	return 0;
}

int template_finish(struct template *t, struct fault *f)
{
	struct buffer file;
	begin_lines(t);
	if (!t->book)
		return 0;
	buffer_init(&file, BOOK_BYTES_MAX);
	const int rc = book_finish(t->book, &file, f);
	if (rc == 0)
		fwrite(file.data, 1, file.used, t->out);
	buffer_clear(&file);
	return rc;
}

void template_close(struct template *t)
{
	for (unsigned i = 0; i < t->columns; i++) {
		free(t->column[i].title);
		free(t->column[i].words);
	}
	book_destroy(t->book);
	buffer_clear(&t->titles);
	buffer_clear(&t->word);
	for (unsigned i = 0; i < CSV_COLUMNS_MAX; i++)
		buffer_clear(&t->cell[i]);
}
