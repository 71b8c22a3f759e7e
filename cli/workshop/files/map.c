/* Reads and writes what a person said of a list. */
#include "cli/workshop/files/map.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "proto/tree/tree.h"

void map_clear(struct map *m)
{
	fields_clear(&m->values);
	fields_clear(&m->settings);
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

static bool is_setting(const char *name)
{
	static const char *const names[] = {
		MAP_SHEET, MAP_DATE_ORDER, MAP_UNDATED, MAP_WIPE_DATE, MAP_STRUCK, MAP_SIRET,
		MAP_DONOR_NAME, MAP_DATA, MAP_TAG_NAMES, MAP_AGAIN, MAP_CHANGE_DONOR, MAP_REOPEN,
		MAP_HIDDEN, MAP_STOCK_EXIT, MAP_IDENTIFIER, MAP_ENCODING, MAP_SALES, MAP_REMARKS,
		MAP_PARTLY_STRUCK,
	};
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		if (!strcmp(name, names[i]))
			return true;
	}
	return false;
}

static int take_pair(struct map *m, const char *line, const char *value, bool arrow,
		     struct fault *f)
{
	if (m->subject && strcmp(line, MAP_ENCODING) != 0)
		return arrow ? map_add_column(m, line, value, f)
			     : fields_add(&m->fixed, line, value, f);
	const char *typed = arrow ? value : line;
	const char *suffix = arrow ? NULL : strstr(line, MAP_COLUMN_OF);
	if (suffix && strcmp(value, MAP_NO_COLUMN) != 0) {
		char name[FIELD_NAME_SIZE];
		snprintf(name, sizeof name, "%.*s", (int)(suffix - line), line);
		return take_pair(m, value, name, true, f);
	}
	if (!arrow && !strcmp(line, MAP_SALES) && !strncmp(value, MAP_COLUMN, strlen(MAP_COLUMN)))
		return take_pair(m, value + strlen(MAP_COLUMN), "sale_kind", true, f);
	if (suffix || (!arrow && is_setting(line)))
		return fields_set(&m->settings, line, value, f);
	if (arrow && (title_in_register(value, true) || list_is_part_field(value)
		      || !strcmp(value, MAP_NOTE)))
		return fields_add(&m->column, line, value, f);
	const struct action_type *action = kind_by_name(value) ? NULL : action_typed(value);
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
	return take_pair(m, trim(line), value, arrow, f);
}

int map_parse(struct map *m, struct buffer *text, const char *source, struct fault *f)
{
	char *rest, *line;
	unsigned number = 1;
	write_u8(text, 0);
	for (rest = (char *)text->data; (line = strsep(&rest, "\n")); number++) {
		if (take_line(m, line, f) < 0)
			return fault_prefix(f, "%s: line %u", source, number);
	}
	return 0;
}

int map_read(struct map *m, const char *path, struct fault *f)
{
	struct buffer bytes = { .max = MAP_BYTES_MAX }, text = { .max = SIZE_MAX };
	struct plain p = { 0 };
	int rc = file_read(path, &bytes, f);
	if (rc == 0 && plain_decode((struct span){ bytes.data, bytes.used }, NULL, &p, f) < 0)
		rc = fault_prefix(f, "%s", path);
	write_bytes(&text, p.text.data, p.text.size);
	if (rc == 0)
		rc = map_parse(m, &text, path, f);
	plain_close(&p);
	buffer_clear(&bytes);
	buffer_clear(&text);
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

int map_set(struct map *m, const char *key, const char *value, struct fault *f)
{
	const bool is_column = !strncmp(key, MAP_COLUMN, strlen(MAP_COLUMN));
	struct map one = { 0 };
	if (strpbrk(key, "\r\n") || strpbrk(value, "\r\n"))
		return fault_set(f, FAULT_INPUT, "an answer must fit on one line");
	int rc = is_column ? take_pair(&one, key + strlen(MAP_COLUMN), value, true, f)
		: strchr(key, ':') ? fields_add(&one.values, key, value, f)
		: take_pair(&one, key, value, false, f);
	if (rc == 0)
		rc = map_complete(&one, m, f);
	map_clear(rc == 0 ? m : &one);
	if (rc == 0)
		*m = one;
	return rc;
}

/* Puts the fields that `to` lacks before its own, so that their order stays that of the answers. */
static int complete_fields(struct fields *to, const struct fields *from, struct fault *f)
{
	struct fields all = { 0 };
	int rc = 0;
	for (const struct field *one = from->at; rc == 0 && one < from->at + from->count; one++)
		rc = fields_value(to, one->name) ? 0 : fields_add(&all, one->name, one->value, f);
	if (rc == 0)
		rc = fields_copy(&all, to, f);
	fields_clear(to);
	*to = all;
	return rc;
}

int map_complete(struct map *to, const struct map *from, struct fault *f)
{
	/* Of two lines about a column, the first one counts. */
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < from->column.count; i++) {
		const struct field *one = &from->column.at[i];
		if (!fields_value(&to->column, one->name))
			rc = fields_add(&to->column, one->name, one->value, f);
	}
	return rc < 0 || complete_fields(&to->values, &from->values, f) < 0
	       || complete_fields(&to->settings, &from->settings, f) < 0
		? -1 : complete_fields(&to->fixed, &from->fixed, f);
}

static void write_fields(const struct fields *l, const char *mark, struct buffer *out)
{
	for (unsigned i = 0; i < l->count; i++)
		write_format(out, "%s%s%s\n", l->at[i].name, mark, l->at[i].value);
}

void map_write(const struct map *m, struct buffer *out)
{
	write_fields(&m->column, " -> ", out);
	write_fields(&m->fixed, "=", out);
	write_fields(&m->settings, "=", out);
	write_fields(&m->values, "=", out);
}
