/* Writes the cells of a sheet as CSV: all in quotes, separated by commas. */
#include "cli/workshop/files/grid.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"

void grid_open(struct grid *g, struct sheet *sheet, FILE *out)
{
	*g = (struct grid){ .out = out, .sheet = sheet };
	sheet->hidden_rows.count = sheet->struck_rows.count = sheet->partly_struck_rows.count = 0;
	buffer_init(&g->row, 2 * CELL_BYTES_MAX);
}

void grid_close(struct grid *g)
{
	buffer_clear(&g->row);
	for (unsigned i = 0; i < GRID_MERGED_MAX; i++)
		free(g->merged[i].text);
}

void grid_merge(struct grid *g, unsigned column, const char *text, size_t size, unsigned last,
		unsigned columns)
{
	for (unsigned i = 0; i < columns && column + i < GRID_MERGED_MAX; i++) {
		struct merged *m = &g->merged[column + i];
		free(m->text);
		m->text = strndup(text, i ? 0 : size);
		m->last = last;
		if (column + i >= g->merged_end)
			g->merged_end = column + i + 1;
	}
}

bool grid_is_covered(const struct grid *g, unsigned column)
{
	return column < GRID_MERGED_MAX && g->merged[column].last
	       && g->merged[column].last >= g->number;
}

static int put_cell(struct grid *g, unsigned column, const char *text, size_t size,
		    struct fault *f)
{
	for (; g->columns < column; g->columns++)
		write_u8(&g->row, ',');
	write_u8(&g->row, '"');
	size_t plain = 0;
	while (plain < size && (uint8_t)text[plain] >= ' ' && text[plain] != '"')
		plain++;
	write_bytes(&g->row, text, plain);
	for (size_t i = plain; i < size; i++) {
		if (text[i] == '"')
			write_u8(&g->row, '"');
		/* one row, one line */
		write_u8(&g->row, strchr("\r\n\t", text[i]) ? ' ' : (uint8_t)text[i]);
	}
	write_u8(&g->row, '"');
	if (!g->row.failed)
		return 0;
	return fault_set(f, FAULT_INPUT, "row %u is longer than the limit of 65,535 bytes",
					 g->rows + 1);
}

/* Columns that a row leaves out may be merged with the row above. */
static int fill_to(struct grid *g, unsigned column, struct fault *f)
{
	for (; g->next < column && g->next < g->merged_end; g->next++) {
		const char *text = grid_is_covered(g, g->next) ? g->merged[g->next].text : "";
		if (*text && put_cell(g, g->next, text, strlen(text), f) < 0)
			return -1;
	}
	return 0;
}

int grid_cell(struct grid *g, unsigned column, const char *text, size_t size, struct fault *f)
{
	if (!size || grid_is_covered(g, column))
		return 0;
	if (fill_to(g, column, f) < 0)
		return -1;
	g->next = column + 1;
	g->filled++;
	return put_cell(g, column, text, size, f);
}

static int write_row(struct grid *g, struct span row, struct fault *f)
{
	g->bytes += row.size + 1;
	g->rows++;
	if (g->bytes > GRID_BYTES_MAX || g->rows > GRID_ROWS_MAX)
		return fault_set(f, FAULT_INPUT, "row %u: the sheet exceeds the limit of 1,048,576 "
						 "rows or 256 MiB. Split the list", g->rows);
	if (fwrite(row.data, 1, row.size, g->out) == row.size && putc('\n', g->out) != EOF)
		return 0;
	return fault_set(f, FAULT_IO, "cannot write a temporary file: %s", strerror(errno));
}

static void add_row(struct row_set *s, unsigned row)
{
	ARRAY_MORE(s->row, s->count, s->room);
	s->row[s->count++] = row;
}

int grid_row(struct grid *g, unsigned times, struct fault *f)
{
	/* empty rows are written only before others: a sheet ends with a million of them */
	if (!g->row.used)
		return 0;
	int rc = fill_to(g, GRID_MERGED_MAX, f);
	const struct span row = { g->row.data, g->row.used }, none = { (const uint8_t *)"", 0 };
	while (rc == 0 && g->rows + 1 < g->number)
		rc = write_row(g, none, f);
	for (unsigned i = 0; rc == 0 && i < times; i++) {
		struct sheet *s = g->sheet;
		rc = write_row(g, row, f);
		if (g->is_hidden)
			add_row(&s->hidden_rows, g->rows);
		if (g->struck >= g->filled)
			add_row(&s->struck_rows, g->rows);
		else if (g->struck)
			add_row(&s->partly_struck_rows, g->rows);
	}
	buffer_reset(&g->row);
	g->columns = g->next = g->filled = g->struck = 0;
	return rc;
}
