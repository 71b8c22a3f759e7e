/* Opens a list: finds out what it is by its bytes and converts it to CSV in UTF-8. */
#include "cli/workshop/files/source.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/workshop/files/markup.h"
#include "cli/workshop/files/workbook.h"

#define BLOCK 65536

/* Copying stops just above the limit, for which source_open() then refuses the copy. */
static FILE *copy_stream(FILE *from, struct fault *f)
{
	char block[BLOCK];
	size_t got, size = 0;
	FILE *to = tmpfile();
	while (to && size <= SOURCE_BYTES_MAX && (got = fread(block, 1, sizeof block, from)) > 0) {
		fwrite(block, 1, got, to);
		size += got;
	}
	if (to && !ferror(from) && !ferror(to) && fflush(to) == 0)
		return to;
	fault_set(f, FAULT_IO, "cannot be copied to a temporary file: %s", strerror(errno));
	if (to)
		fclose(to);
	return NULL;
}

/* Standard input can be read only once, but a list may be opened several times. */
static FILE *copy_input(struct fault *f)
{
	static FILE *input;
	input = input ? input : copy_stream(stdin, f);
	if (!input)
		return NULL;
	rewind(input);
	return copy_stream(input, f);
}

static FILE *open_file(const char *path, struct fault *f)
{
	struct stat s;
	if (!strcmp(path, "-"))
		return copy_input(f);
	FILE *in = fopen(path, "re");
	if (in && fstat(fileno(in), &s) == 0 && S_ISREG(s.st_mode))
		return in;
	fault_set(f, FAULT_IO, "cannot be opened: %s", in ? FAULT_WORDS("not a file") : strerror(errno));
	if (in)
		fclose(in);
	return NULL;
}

static uint64_t size_of(FILE *in)
{
	struct stat s;
	return fstat(fileno(in), &s) == 0 ? (uint64_t)s.st_size : 0;
}

int source_sheet(struct source *s, unsigned number, struct fault *f)
{
	FILE *text = tmpfile();
	if (!text)
		return fault_set(f, FAULT_IO, "cannot create a temporary file: %s",
					      strerror(errno));
	if (s->in)
		fclose(s->in);
	s->in = text;
	if ((s->is_markup ? markup_text(s->workbook, number, &s->sheet[number], text, f)
			  : workbook_text(s->workbook, &s->sheet[number], text, f)) < 0)
		return -1;
	if (fflush(text) != 0)
		return fault_set(f, FAULT_IO, "cannot write a temporary file: %s", strerror(errno));
	s->in = plain_decode_file(text, "UTF-8", (char[ENCODING_SIZE]){ 0 }, f);
	if (s->in != text)
		fclose(text);
	s->size = s->in ? size_of(s->in) : 0;
	return s->in ? 0 : -1;
}

static bool is_markup(FILE *text)
{
	uint8_t head[MARKUP_HEAD_BYTES];
	rewind(text);
	const size_t size = fread(head, 1, sizeof head, text);
	rewind(text);
	return markup_has_table((struct span){ head, size });
}

static int open_text(struct source *s, FILE *in, const char *encoding, struct fault *f)
{
	FILE *text = plain_decode_file(in, encoding, s->encoding, f);
	if (text != in)
		fclose(in);
	if (text && is_markup(text)) {
		s->workbook = text;
		s->is_markup = true;
		return markup_sheets(text, s, f);
	}
	s->in = text;
	s->size = text ? size_of(text) : 0;
	return text ? 0 : -1;
}

int source_open(struct source *s, const char *path, const char *encoding, struct fault *f)
{
	char first[8] = "";
	*s = (struct source){ .in = NULL };
	FILE *in = open_file(path, f);
	if (!in)
		return -1;
	if (size_of(in) > SOURCE_BYTES_MAX) {
		fclose(in);
		return fault_set(f, FAULT_INPUT, "the file is larger than the limit of %d MiB: split it "
				 "into smaller files", SOURCE_BYTES_MAX >> 20);
	}
	rewind(in);
	const size_t size = fread(first, 1, sizeof first, in);
	rewind(in);
	if (size >= 4 && !memcmp(first, "PK\3\4", 4)) {
		s->workbook = in;
		return workbook_sheets(in, s, f);
	}
	if (size == 8 && !memcmp(first, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", 8)) {
		fclose(in);
		return fault_set(f, FAULT_INPUT, "this Excel workbook is in the old .xls format or "
						 "has a password. Save it as .xlsx without a "
						 "password");
	}
	if (!size) {
		fclose(in);
		return fault_set(f, FAULT_INPUT, "the file is empty");
	}
	/* a copy that was never written; it may be as large as a disk */
	if (size && !first[0] && !first[1]) {
		fclose(in);
		return fault_set(f, FAULT_INPUT, "the file begins with null bytes, so it is not "
						 "text or was copied incompletely. Copy it again");
	}
	return open_text(s, in, encoding, f);
}

static int by_row(const void *a, const void *b)
{
	const unsigned x = *(const unsigned *)a, y = *(const unsigned *)b;
	return x < y ? -1 : x > y;
}

bool row_set_has(const struct row_set *s, unsigned row)
{
	return s->count && bsearch(&row, s->row, s->count, sizeof row, by_row);
}

void source_close(struct source *s)
{
	for (unsigned i = 0; i < s->sheets; i++) {
		free(s->sheet[i].hidden_rows.row);
		free(s->sheet[i].struck_rows.row);
		free(s->sheet[i].partly_struck_rows.row);
	}
	if (s->in)
		fclose(s->in);
	if (s->workbook)
		fclose(s->workbook);
	*s = (struct source){ .in = NULL };
}
