/* Opens a list, and settles which of its columns is which field. */
#include "cli/workshop/files/list.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/header.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/files/report.h"

const char *list_fixed(const struct list *l, const char *field)
{
	return fields_value(&l->fixed, field);
}

const struct column *list_column(const struct list *l, const char *field)
{
	for (unsigned i = 0; i < l->columns; i++) {
		if (!l->column[i].passed && !strcmp(l->column[i].is.field, field))
			return &l->column[i];
	}
	return NULL;
}

bool list_overlaps(const struct list *l, const struct column *a, const struct column *b)
{
	const size_t at = (size_t)(b - l->column);
	return a->filled_with[at / 64] >> at % 64 & 1;
}

const char *list_name(const struct list *l, const char *field)
{
	for (unsigned i = 0; l->is_renamed && i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (!c->passed && c->is.exact && !strcmp(c->is.field, field))
			return c->title;
	}
	return field;
}

/* A phone has two IMEIs, and a computer several network cards. A request may have several
 * contacts and notes. */
static bool may_repeat(const char *field)
{
	return !strcmp(field, "imei") || !strcmp(field, "mac") || !strcmp(field, "contact")
	       || !strcmp(field, "note");
}

/* Whether the rows give the number of a donor. */
static bool names_donor(const struct list *l)
{
	char room[CELL_VALUE_SIZE];
	const struct column *c = list_column(l, "donor");
	const char *fixed = list_fixed(l, "donor");
	return (c && c->names_donor) || (fixed && *donor_read_number(fixed, room));
}

/* Of two columns, "Donateur" and "SIRET", that with numbers is the donor. */
static void prefer_numbers(struct list *l)
{
	struct column *name = NULL;
	for (unsigned i = 0; i < l->columns; i++) {
		struct column *c = &l->column[i];
		if (strcmp(c->is.field, "donor"))
			continue;
		if (!c->passed && !c->names_donor && (c->is.how == HOW_NUMBER || !c->filled))
			name = c;
		if (!name || c->passed != PASSED_TWICE || !c->names_donor)
			continue;
		c->passed = PASSED_NOT;
		name->passed = PASSED_TWICE;
		return;
	}
}

bool column_has_donor_names(const struct column *c)
{
	return c->passed == PASSED_TWICE && !strcmp(c->is.field, "donor") && !c->names_donor;
}

/* "Ordinateur portable" is the type of the device, and no model. */
static void take_types(struct list *l, struct column *c)
{
	static const char type[] = "device_type";
	if (!c->filled || c->types < c->filled)
		return;
	const bool is_said = list_column(l, type) || list_fixed(l, type);
	memcpy(c->is.field, type, sizeof type);
	c->holds = cell_holds(type);
	c->passed = is_said ? PASSED_TWICE : PASSED_NOT;
}

void list_find_model(struct list *l)
{
	for (unsigned i = 0; i < l->columns; i++) {
		struct column *loose = &l->column[i];
		if (loose->is.how == HOW_LABEL && !loose->passed && loose->filled && !loose->types)
			loose->passed = PASSED_REMARK;
		if (loose->is.how != HOW_LOOSE)
			continue;
		for (unsigned k = 0; k < l->columns; k++) {
			struct column *c = &l->column[k];
			if (loose->passed || c->passed != PASSED_TWICE || !c->filled
			    || c->is.how == HOW_LOOSE || strcmp(c->is.field, loose->is.field))
				continue;
			c->passed = PASSED_NOT;
			loose->passed = PASSED_TWICE;
		}
		take_types(l, loose);
		if (loose->passed == PASSED_TWICE || strcmp(loose->is.field, "model"))
			l->loose = loose;
		loose->is.how = HOW_PLAIN;
	}
}

void list_find_owner(struct list *l)
{
	const bool is_said = list_column(l, "scope") || list_fixed(l, "scope");
	prefer_numbers(l);
	/* scope would be the owner of both */
	l->donor_owns = !is_said && !list_column(l, "label") && names_donor(l);
	for (unsigned i = 0; i < l->columns; i++) {
		struct column *c = &l->column[i];
		if ((c->passed == PASSED_NOT || c->passed == PASSED_SCOPE) && !c->is.exact
		    && !strcmp(c->is.field, "asset_tag"))
			c->passed = is_said || l->donor_owns ? PASSED_NOT : PASSED_SCOPE;
	}
}

/* French spreadsheets separate cells by semicolons, and field names as titles come from a program
 * that follows the manual. Both write the day first. */
static bool may_be_american(const struct list *l)
{
	bool is_english = false;
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (title_is_french(c->title))
			return false;
		is_english |= strcmp(c->title, c->is.field) && title_is_english(c->title);
	}
	return is_english && l->separator != ';';
}

const char *list_order_dates(struct list *l, enum date_order answer)
{
	const char *ambiguous = NULL;
	for (unsigned i = 0; i < l->columns; i++) {
		struct column *c = &l->column[i];
		if (c->passed || c->date_order || !*c->ambiguous.text)
			continue;
		c->date_order = answer;
		if (!answer && may_be_american(l))
			ambiguous = c->ambiguous.text;
	}
	return ambiguous;
}

static bool is_here(const struct list *l, const char *field)
{
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (l->place[i] != NOWHERE && !c->passed && !strcmp(c->is.field, field))
			return true;
	}
	return false;
}

static enum passed list_judge(const struct list *l, const struct column *c, bool known, bool mapped)
{
	if (!*c->title)
		return PASSED_UNTITLED;
	if (!known)
		return PASSED_UNKNOWN;
	if (!c->is.field[0])
		return c->is.how == HOW_NOTE ? PASSED_NOTE : mapped ? PASSED_MAP
			: c->is.how == HOW_LOCK ? PASSED_LOCK : PASSED_REMARK;
	if (c->is.how == HOW_DISK || c->is.how == HOW_PART)
		return c->is.how == HOW_DISK ? PASSED_DISK : PASSED_PART;
	return !may_repeat(c->is.field) && is_here(l, c->is.field) ? PASSED_TWICE : PASSED_NOT;
}

static uint64_t table_bit(const struct list *l)
{
	return UINT64_C(1) << (l->table < 63 ? l->table : 63);
}

static void pass_over_guesses(struct list *l, const char *field, uint64_t tables)
{
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed && !c->is.is_mapped && c->tables & tables
		    && !may_repeat(field) && !strcmp(c->is.field, field)) {
			c->passed = PASSED_TWICE;
			c->is.how = HOW_PLAIN;
		}
	}
}

void list_assign(struct list *l, struct column *c, const char *field)
{
	pass_over_guesses(l, field, c->tables);
	c->is = (struct meaning){ .is_mapped = true };
	snprintf(c->is.field, sizeof c->is.field, "%s", field);
	c->holds = cell_holds(field);
	c->passed = PASSED_NOT;
	c->optional_in = NULL;
	c->may_be_empty = true;
}

/* Adds a column for the title. */
static int add_column(struct list *l, const struct header *h, unsigned cell, struct fault *f)
{
	struct column *c = &l->column[l->columns];
	if (l->columns == CSV_COLUMNS_MAX)
		return fault_set(f, FAULT_IO, "line %u: the tables in this list exceed the limit "
					      "of 512 columns. Save each table as a separate list",
					      h->line);
	const bool known = header_title(h, l->map, cell, &c->is);
	c->title = strdup(h->title[cell]);
	c->holds = c->is.how == HOW_DISK ? HOLDS_TEXT : cell_holds(c->is.field);
	c->optional_in = c->is.exact || l->map->subject ? NULL : cell_optional_in(c->is.field);
	c->in_workbook = l->source.workbook != NULL;
	if (c->is.is_mapped)
		pass_over_guesses(l, c->is.field, table_bit(l));
	c->passed = list_judge(l, c, known, c->is.is_mapped);
	l->is_renamed |= c->is.exact && strcmp(c->title, c->is.field);
	l->place[l->columns++] = cell;
	return 0;
}

int list_take_titles(struct list *l, const struct header *h, struct fault *f)
{
	for (unsigned i = 0; i < CSV_COLUMNS_MAX; i++)
		l->place[i] = NOWHERE;
	l->width = h->cells;
	l->table += l->columns > 0;
	for (unsigned cell = 0; cell < h->cells; cell++) {
		unsigned i = 0;
		while (i < l->columns && (l->place[i] != NOWHERE
					  || !title_equal(l->column[i].title, h->title[cell])))
			i++;
		if (i < l->columns)
			l->place[i] = cell;
		else if (add_column(l, h, cell, f) < 0)
			return -1;
		l->column[i].tables |= table_bit(l);
	}
	return 0;
}

static int take_header(struct list *l, struct header *h, struct fault *f)
{
	if (list_take_titles(l, h, f) < 0)
		return -1;
	l->first_width = l->width;
	l->header_line = h->line;
	for (unsigned i = 0; i < l->map->fixed.count; i++) {
		const struct field *one = &l->map->fixed.at[i];
		if (fields_add(&l->fixed, one->name, one->value, f) < 0)
			return -1;
	}
	return list_again(l, f);
}

/* --- the sheets of a workbook --- */

static bool names_field(const struct header *h, const struct map *map)
{
	struct meaning is;
	for (unsigned i = 0; i < h->cells; i++) {
		if (*h->title[i] && header_title(h, map, i, &is) && *is.field && is.how != HOW_DISK
		    && is.how != HOW_PART)
			return true;
	}
	return false;
}

int list_find_header(struct list *l, struct header *h, struct fault *f)
{
	const char separator = l->source.workbook ? ',' : 0;
	csv_close(&l->csv);
	if (csv_open(&l->csv, l->source.in, ',', f) < 0
	    || header_find(&l->csv, separator, l->map, h, f) < 0)
		return -1;
	if (!l->map->accepts_any_table || names_field(h, l->map))
		return 0;
	return header_guess(&l->csv, separator, h, f);
}

static int sheet_named(const struct source *s, const char *name, struct fault *f)
{
	for (unsigned i = 0; s->workbook && i < s->sheets; i++) {
		if (title_equal(s->sheet[i].name, name))
			return (int)i;
	}
	return fault_set(f, FAULT_INPUT, "there is no sheet \"%.100s\"", name);
}

static int refuse_sheets(struct list *l, struct fault *f)
{
	struct buffer names = { .max = FAULT_TEXT_MAX / 2 };
	for (unsigned i = 0; i < l->tabs; i++)
		write_format(&names, "%s%.31s", i ? ", " : "", l->tab[i].sheet->name);
	l->needs_sheet = true;
	fault_set(f, FAULT_INPUT, "several sheets contain a list: %s. Choose one with --sheet NAME, "
				  "or all with --sheet '*'", text_end(&names));
	buffer_clear(&names);
	return -1;
}

static int choose_sheet(struct list *l, const char *name, struct fault *f)
{
	const bool is_all = name && !strcmp(name, ALL_SHEETS);
	if (!l->source.workbook && (!name || is_all))
		return 0;
	if ((!name || is_all) && tabs_find(l, f) < 0)
		return -1;
	if (l->tabs > 1)
		return is_all ? tabs_join(l, f) : refuse_sheets(l, f);
	const int number = name && !is_all ? sheet_named(&l->source, name, f)
		: l->tabs ? (int)(l->tab->sheet - l->source.sheet) : 0;
	tabs_clear(l);
	if (number < 0 || source_sheet(&l->source, (unsigned)number, f) < 0)
		return -1;
	l->tab[l->tabs++] = (struct tab){ .sheet = &l->source.sheet[number] };
	l->hidden = l->tab->sheet->hidden_rows.count;
	l->is_report = tabs_is_report(&l->source);
	return l->is_report ? fault_set(f, FAULT_INPUT, "this workbook is a list of wipes, not of "
							"devices. Save it as CSV, and import it") : 0;
}

static bool has_field(const struct list *l)
{
	for (unsigned i = 0; i < l->columns; i++) {
		if (!l->column[i].passed)
			return true;
	}
	return false;
}

int list_open(struct list *l, const char *path, const char *sheet, const struct map *map,
	      struct fault *f)
{
	struct header h = { .known = 0 };
	const char *hidden = fields_value(&map->settings, MAP_HIDDEN);
	*l = (struct list){ .map = map, .skips_hidden = hidden && !strcmp(hidden, "skip") };
	if (source_open(&l->source, path, fields_value(&map->settings, MAP_ENCODING), f) < 0
	    || choose_sheet(l, sheet, f) < 0)
		return -1;
	int rc = list_find_header(l, &h, f);
	/* In a joined text, the titles of the second sheet may be among the first rows. */
	struct header *first = l->tabs > 1 ? l->tab->titles : &h;
	l->separator = first->separator;
	l->first = first->first;
	l->lacks_titles = first->is_missing;
	l->is_guessed = first->is_guessed;
	if (rc == 0 && (first->known || l->is_guessed))
		rc = take_header(l, first, f);
	header_clear(&h);
	/* of identifiers alone, a row may be refused with the separator that was tried */
	l->is_untitled = !l->is_guessed && !has_field(l) && (rc == 0 || f->code == FAULT_INPUT);
	if (rc < 0 || !l->is_untitled)
		return rc;
	return header_refuse(&l->csv, l->source.workbook ? ',' : 0, f);
}

void list_close(struct list *l)
{
	for (unsigned i = 0; i < l->columns; i++) {
		free(l->column[i].title);
		free(l->column[i].first);
	}
	l->columns = 0;
	free(l->parts.lines.row);
	l->parts.lines = (struct row_set){ 0 };
	tabs_clear(l);
	fields_clear(&l->fixed);
	csv_close(&l->csv);
	source_close(&l->source);
}

bool list_read_report(const char *path, const char *sheet, struct buffer *out)
{
	static const struct map nothing;
	struct list *l = malloc(sizeof *l);
	struct fault ignored;
	uint8_t block[4096];
	size_t size;
	const bool is_report = list_open(l, path, sheet, &nothing, &ignored) < 0 && l->is_report;
	if (is_report)
		rewind(l->source.in);
	while (is_report && (size = fread(block, 1, sizeof block, l->source.in)) > 0)
		write_bytes(out, block, size);
	list_close(l);
	free(l);
	return is_report && !out->failed;
}

int list_check_serials(const struct list *l, struct fault *f)
{
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (c->passed == PASSED_TWICE && c->other_line
		    && (c->is.is_mapped || !list_column(l, "serial")->is.is_mapped))
			return fault_set(f, FAULT_INPUT,
				"line %u has two serial numbers, and the column title \"%.60s\" "
				"does not show which is the computer's. If one belongs to a "
				"monitor, rename its column to \"N° de série écran\"",
				c->other_line, c->title);
	}
	return 0;
}

/* --- the kind of event --- */

/* Google Admin lists "HP Chromebook 11 G8 EE", and no maker. */
static const struct column *column_with_maker(const struct list *l)
{
	if (list_column(l, "maker") || list_fixed(l, "maker"))
		return NULL;
	for (unsigned i = 0; i < l->columns; i++) {
		if (!strcmp(l->column[i].is.field, "model"))
			return &l->column[i];
	}
	return NULL;
}

void list_settle(struct list *l)
{
	const char *name = list_fixed(l, "kind");
	const struct kind *k = name ? kind_by_name(name) : NULL;
	for (unsigned i = 0; k && i < l->columns; i++) {
		struct column *c = &l->column[i];
		/* The column "Brand" of an arrival names the maker. */
		if (!strcmp(c->is.field, "brand") && !cell_rule(k, "brand") && !list_column(l, "maker")
		    && !list_fixed(l, "maker") && c->filled == c->rows)
			memcpy(c->is.field, "maker", sizeof "maker");
		const struct field_rule *rule = cell_rule(k, c->is.field);
		/* No announcement has these fields, but a workshop plans its work by them. */
		const bool is_note = k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED
			&& (!strcmp(c->is.field, "cpu") || !strcmp(c->is.field, "memory_bytes"));
		/* A supplier's word that a phone was reset is not the result of any other event. */
		if (c->is.how == HOW_RESET && k->tag != TRAC__EVENT__BODY_DATA_ERASED)
			rule = NULL;
		if (!c->passed && !is_field_of_all(c->is.field) && !rule)
			c->passed = is_note ? PASSED_NOTE : PASSED_KIND;
		if (rule && rule->required && c->optional_in) {
			c->optional_in = NULL;
			c->unread = 0;
		}
	}
	/* Disks are listed only for devices that are here. */
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (c->passed == PASSED_DISK && (!k || (k->tag != TRAC__EVENT__BODY_RECEIVED
							&& k->tag != TRAC__EVENT__BODY_IDENTIFIED)))
			c->passed = PASSED_KIND;
		/* A screen arrives with its computer, but is not wiped or repaired with it. */
		if (c->passed == PASSED_PART && strcmp(c->is.field, "quantity") != 0
		    && (!k || !cell_rule(k, "device_type")))
			c->passed = PASSED_KIND;
	}
	list_find_owner(l);
	/* lists that say the kind come from programs, and are taken as they are */
	l->maker_in = k ? column_with_maker(l) : NULL;
}
