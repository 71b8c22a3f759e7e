/* Finds the sheets of a workbook that hold lists, and joins them to one text. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/header.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/files/report.h"

bool tabs_is_report(const struct source *s)
{
	uint8_t head[CSV_ROW_MAX];
	const size_t size = fseek(s->in, 0, SEEK_SET) == 0 ? fread(head, 1, sizeof head, s->in) : 0;
	return blancco_is_csv((struct span){ head, size });
}

static bool has_identifier(const struct header *h, const struct map *map)
{
	struct meaning is;
	for (unsigned i = 0; i < h->cells; i++) {
		if (!*h->title[i] || !header_title(h, map, i, &is))
			continue;
		if (cell_holds(is.field) == HOLDS_SERIAL
		    || cell_holds(is.field) == HOLDS_IDENTIFIER)
			return true;
	}
	return false;
}

/* Returns true if the kind of the events is stated, and may need no device. */
static bool states_other_kind(const struct header *h, const struct map *map)
{
	const char *name = fields_value(&map->fixed, "kind");
	const struct kind *k = name ? kind_by_name(name) : NULL;
	for (unsigned i = 0; !k && i < h->cells; i++) {
		if (!strcmp(h->title[i], "kind"))
			return true;
	}
	return k && !k->needs_device;
}

/* Beside a list of devices, a sheet without identifiers is a summary, or fills a menu. */
static void drop_summaries(struct list *l, const bool is_list[SHEETS_MAX])
{
	unsigned kept = 0;
	for (unsigned i = 0; i < l->tabs; i++) {
		if (is_list[i]) {
			l->tab[kept++] = l->tab[i];
			continue;
		}
		l->source.sheet[l->tab[i].sheet - l->source.sheet].lacks_identifier = true;
		header_clear(l->tab[i].titles);
		free(l->tab[i].titles);
	}
	l->tabs = kept;
}

int tabs_find(struct list *l, struct fault *f)
{
	struct source *s = &l->source;
	bool is_list[SHEETS_MAX] = { false }, has_devices = false;
	bool is_titled[SHEETS_MAX] = { false }, has_other_kind = false;
	for (unsigned i = 0; i < s->sheets; i++) {
		struct tab *t = &l->tab[l->tabs];
		if (s->sheet[i].hidden)
			continue;
		*t = (struct tab){ .sheet = &s->sheet[i], .titles = calloc(1, sizeof *t->titles) };
		l->tabs++;
		if (source_sheet(s, i, f) < 0 || list_find_header(l, t->titles, f) < 0)
			return -1;
		const bool is_report = tabs_is_report(s);
		is_list[l->tabs - 1] = is_report || has_identifier(t->titles, l->map);
		has_devices |= is_list[l->tabs - 1];
		is_titled[l->tabs - 1] = !t->titles->is_guessed;
		has_other_kind |= t->titles->known && states_other_kind(t->titles, l->map);
		if (!t->titles->known && !t->titles->is_guessed && !is_report) {
			header_clear(t->titles);
			free(l->tab[--l->tabs].titles);
		}
	}
	if ((has_devices || has_other_kind) && !l->map->subject)
		drop_summaries(l, has_devices ? is_list : is_titled);
	return 0;
}

/* Adds the number of its lines to *lines. */
static int append_text(FILE *from, FILE *to, unsigned *lines, struct fault *f)
{
	char block[4096];
	bool is_written = fseek(from, 0, SEEK_SET) == 0;
	while (is_written && !feof(from) && !ferror(from)) {
		const size_t size = fread(block, 1, sizeof block, from);
		for (size_t i = 0; i < size; i++)
			*lines += block[i] == '\n';
		is_written = fwrite(block, 1, size, to) == size;
	}
	++*lines;
	if (!is_written || ferror(from) || fputc('\n', to) == EOF || fflush(to) != 0)
		return fault_set(f, FAULT_IO, "cannot write a temporary file: %s", strerror(errno));
	if (ftell(to) > SOURCE_BYTES_MAX)
		return fault_set(
			f, FAULT_INPUT,
			"the file is larger than the limit of %d MiB: split it into smaller files",
			SOURCE_BYTES_MAX >> 20);
	return 0;
}

int tabs_join(struct list *l, struct fault *f)
{
	struct source *s = &l->source;
	FILE *all = tmpfile();
	unsigned lines = 0;
	int rc = 0;
	if (!all)
		return fault_set(f, FAULT_IO, "cannot create a temporary file: %s",
				 strerror(errno));
	for (struct tab *t = l->tab; rc == 0 && t < l->tab + l->tabs; t++) {
		t->lines_before = lines;
		rc = source_sheet(s, (unsigned)(t->sheet - s->sheet), f) < 0
			     ? -1
			     : append_text(s->in, all, &lines, f);
		l->hidden += t->sheet->hidden_rows.count;
	}
	fclose(s->in);
	s->in = all;
	s->size = (uint64_t)ftell(all);
	return rc;
}

void tabs_clear(struct list *l)
{
	for (struct tab *t = l->tab; t < l->tab + l->tabs; t++) {
		if (t->titles)
			header_clear(t->titles);
		free(t->titles);
	}
	l->tabs = 0;
}

const struct tab *list_tab(const struct list *l, unsigned line)
{
	unsigned i = l->tabs;
	line = list_text_line(l, line);
	while (i > 1 && l->tab[i - 1].lines_before >= line)
		i--;
	return i ? &l->tab[i - 1] : NULL;
}

unsigned list_row_number(const struct list *l, unsigned line)
{
	return list_text_line(l, line) - (l->tabs > 1 ? list_tab(l, line)->lines_before : 0);
}

bool list_is_struck(const struct list *l)
{
	const struct tab *t = list_tab(l, l->line);
	const char *partly = fields_value(&l->map->settings, MAP_PARTLY_STRUCK);
	const unsigned row = list_row_number(l, l->line);
	return t
	       && (row_set_has(&t->sheet->struck_rows, row)
		   || (partly && !strcmp(partly, "skip")
		       && row_set_has(&t->sheet->partly_struck_rows, row)));
}

bool list_is_hidden(const struct list *l)
{
	const struct tab *t = list_tab(l, l->line);
	return t && row_set_has(&t->sheet->hidden_rows, list_row_number(l, l->line));
}
