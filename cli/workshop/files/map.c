/* Reads and writes what a person said of a list. */
#include "cli/workshop/files/map.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "proto/tree/tree.h"

void map_clear(struct map *m)
{
	fields_clear(&m->values);
	fields_clear(&m->column);
	fields_clear(&m->fixed);
}

static char *trim(char *text)
{
	text += strspn(text, " \t\"");
	size_t size = strlen(text);
	while (size && strchr(" \t\r\"", text[size - 1]))
		text[--size] = '\0';
	return text;
}

int map_add_column(struct map *m, const char *title, const char *name, struct fault *f)
{
	const char *field = strcmp(name, "-") ? m->subject->find_field(name, f) : name;
	return field ? fields_add(&m->column, title, field, f) : -1;
}

static int take_line(struct map *m, char *line, struct fault *f)
{
	char *arrow = strstr(line, "->"), *equals = strchr(line, '=');
	line = trim(line);
	if (!*line || *line == '#')
		return 0;
	/* The text of a cell may contain both marks. */
	const size_t prefix = strspn(line, "abcdefghijklmnopqrstuvwxyz_");
	if (!m->subject && line[prefix] == ':' && equals) {
		equals = strrchr(line, '=');
		*equals = '\0';
		return fields_add(&m->values, trim(line), trim(equals + 1), f);
	}
	char *mark = arrow ? arrow : equals;
	if (!mark)
		return fault_set(f, FAULT_INPUT, "\"%.60s\" is not a valid mapping. Write TITLE -> "
			"FIELD to map a column title to a field, or FIELD=VALUE to set a field for "
			"all rows",
				 line);
	char *value = trim(mark + (arrow ? 2 : 1));
	*mark = '\0';
	line = trim(line);
	if (m->subject)
		return arrow ? map_add_column(m, line, value, f)
			     : fields_add(&m->fixed, line, value, f);
	const char *typed = arrow ? value : line;
	if (arrow && title_in_register(value, true))
		return fields_add(&m->column, line, value, f);
	const struct action *action = kind_by_name(value) ? NULL : action_typed(value);
	if (!arrow && !strcmp(line, "kind") && action && action->id != ACTION_REPLACEMENT)
		return fields_add(&m->fixed, "kind", action_kind(action)->name, f) < 0 ? -1
		       : action->field ? fields_add(&m->fixed, action->field, action->word, f) : 0;
	const char *said = fields_value(&m->fixed, "kind");
	const struct kind *k = said ? kind_by_name(said) : NULL;
	char field[FIELD_NAME_SIZE] = "";
	if (strlen(typed) < sizeof field && field_typed(k, typed, field, f) < 0)
		return -1;
	if (!is_field(field) && strcmp(field, "-"))
		return fault_set(f, FAULT_INPUT, "\"%.60s\" is not a field of any event. To list "
						 "the fields, run trac record --help KIND", typed);
	return fields_add(arrow ? &m->column : &m->fixed, arrow ? line : field,
			  arrow ? field : value, f);
}

static int take_lines(struct map *m, struct buffer *text, const char *source, struct fault *f)
{
	char *rest, *line;
	unsigned number = 1;
	write_u8(text, 0);
	const size_t mark = strncmp((char *)text->data, "\xef\xbb\xbf", 3) ? 0 : 3;
	for (rest = (char *)text->data + mark; (line = strsep(&rest, "\n")); number++) {
		if (take_line(m, line, f) < 0)
			return fault_prefix(f, "%s: line %u", source, number);
	}
	return 0;
}

int map_read(struct map *m, const char *path, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, MAP_BYTES_MAX);
	const int rc = file_read(path, &b, f) < 0 ? -1 : take_lines(m, &b, path, f);
	buffer_clear(&b);
	return rc;
}

const char *list_hash_titles(const struct list *l, char hex[17])
{
	struct buffer b;
	struct hash h;
	buffer_init(&b, CSV_ROW_MAX * 2);
	for (unsigned i = 0; i < l->columns; i++)
		write_bytes(&b, l->column[i].title, strlen(l->column[i].title) + 1);
	hash_bytes(b.data, b.used, &h);
	buffer_clear(&b);
	hex_write(hex, h.b, 8);
	return hex;
}

int map_recall(struct map *m, const struct list *l, const char *home, struct fault *f)
{
	char key[17];
	struct buffer b;
	buffer_init(&b, MAP_BYTES_MAX + 1);
	int rc = answer_recall(home, SAVED_MAP, list_hash_titles(l, key), &b, f);
	if (rc == 0)
		rc = take_lines(m, &b, PRIVATE_PATH, f);
	buffer_clear(&b);
	return rc;
}

int map_keep(const struct list *l, const char *home, struct fault *f)
{
	char key[17];
	struct buffer b;
	buffer_init(&b, MAP_BYTES_MAX);
	write_format(&b, "# what trac import was told of lists with these titles:\n#");
	for (unsigned i = 0; i < l->columns; i++)
		write_format(&b, " %s;", l->column[i].title);
	write_format(&b, "\n");
	for (unsigned i = 0; i < l->fixed.count; i++) {
		const struct field *one = &l->fixed.at[i];
		/* the next list is of another day, and may be of another donor */
		if (strcmp(one->name, "date") && strcmp(one->name, "lot") && strcmp(one->name, "donor"))
			write_format(&b, "%s=%s\n", one->name, one->value);
	}
	const int rc = b.failed ? fault_set(f, FAULT_INPUT,
		"cannot remember your answers for the next import of such a list, because its "
		"column titles are too long")
		: answer_save(home, SAVED_MAP, list_hash_titles(l, key), text_end(&b), f);
	buffer_clear(&b);
	return rc;
}
