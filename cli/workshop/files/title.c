/* Compares titles as people write them with those that are known. */
#include "cli/workshop/files/title.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "proto/event/kind.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"
#include "proto/input/value.h"

/* columns: title, field or "-", how, whose */
extern const struct data_table data_columns, data_register_columns;
enum { CELL_TITLE, CELL_FIELD, CELL_HOW };

/* Titles that differ in more letters are not taken for misspelt. */
#define LETTERS_MAX 40

static const char *const envelope[] = {
	"kind", "date", "zone", "commune", "maker", "scope", "operator", "lot", "agreement", "id",
};

bool is_field_of_all(const char *name)
{
	for (unsigned n = 0; n < sizeof envelope / sizeof *envelope; n++) {
		if (!strcmp(name, envelope[n]))
			return true;
	}
	return word_value(&trac__identifier_kind__descriptor, name) > 0;
}

bool is_field(const char *name)
{
	if (is_field_of_all(name) || value_own_field(name))
		return true;
	char outer[FIELD_NAME_SIZE];
	snprintf(outer, sizeof outer, "%.*s", (int)strcspn(name, "."), name);
	for (unsigned n = 0; n < KIND_COUNT; n++) {
		const ProtobufCMessageDescriptor *body = kind_body_type(kind_at(n));
		if (protobuf_c_message_descriptor_get_field_by_name(body, outer))
			return true;
	}
	return false;
}

bool title_has_word(const char *title, const char *words)
{
	while (*title) {
		char word[LETTERS_MAX + 3] = " ", piece[LETTERS_MAX + 1];
		const size_t size = strcspn(title, " _-.'/,;:()");
		const char *at = piece;
		size_t used = 1;
		snprintf(piece, sizeof piece, "%.*s", (int)size, title);
		while ((word[used] = title_next_letter(&at)))
			used++;
		word[used] = ' ';
		if (used > 1 && strstr(words, word))
			return true;
		title += size + (title[size] != '\0');
	}
	return false;
}

bool title_is_english(const char *title)
{
	return title_has_word(title, " serial number manufacturer maker make brand model name asset device "
				  "purchase received pickup collected donor ");
}

bool title_is_french(const char *title)
{
	return title_has_word(title, " de du le serie numero marque modele fabricant constructeur nom "
				  "materiel inventaire donateur recu ");
}

static bool is_listed(const char *title, struct meaning *out)
{
	for (unsigned i = 0; i < data_columns.count; i++) {
		const struct data_row row = data_row(&data_columns, i);
		const char *const *cell = row.cell;
		const char *how = cell[CELL_HOW];
		if (!title_equal(title, cell[CELL_TITLE]))
			continue;
		out->lock = *how ? word_value(&trac__lock_type__descriptor, how) : 0;
		out->how = !strcmp(how, "euros") ? HOW_EUROS : !strcmp(how, "number") ? HOW_NUMBER
			: !strcmp(how, "gib") ? HOW_GIB : !strcmp(how, "loose") ? HOW_LOOSE
			: !strcmp(how, "label") ? HOW_LABEL
			: !strcmp(how, "note") ? HOW_NOTE : !strcmp(how, "disk") ? HOW_DISK
			   : !strcmp(how, "added") ? HOW_ADDED
			   : !strcmp(how, "later") ? HOW_LATER
			   : !strcmp(how, "part") ? HOW_PART
			   : !strcmp(how, "reset") ? HOW_RESET
			: out->lock > 0 ? HOW_LOCK : HOW_PLAIN;
		snprintf(out->field, sizeof out->field, "%s",
			 strcmp(cell[CELL_FIELD], "-") ? cell[CELL_FIELD] : "");
		return true;
	}
	return false;
}

/* "Device Type" and "DEVICE_TYPE" are the field device_type. */
static bool is_field_typed(const char *title, struct meaning *out)
{
	unsigned i = 0;
	for (; title[i] && i + 1 < sizeof out->field; i++) {
		const char c = title[i];
		const bool is_capital = c >= 'A' && c <= 'Z', is_gap = c == ' ' || c == '-';
		out->field[i] = (char)(is_capital ? c - 'A' + 'a' : is_gap ? '_' : c);
	}
	out->field[i] = '\0';
	return is_field(out->field);
}

bool title_is_identifier(const char *title)
{
	const ProtobufCEnumDescriptor *e = &trac__identifier_kind__descriptor;
	const int kind = word_value(e, title);
	return kind > 0 && (word_is(title, word_of(e, kind, false))
			    || word_is(title, word_of(e, kind, true)));
}

/* Identifiers are found in any case, but the same event has the same id only if their name has
 * one form. */
static bool has_capital(const char *title)
{
	return title[strcspn(title, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] != '\0';
}

/* "étiquette" is the field label: one event has one id, whatever the language of its list. */
static void name_plainly(struct meaning *is)
{
	const ProtobufCEnumDescriptor *e = &trac__identifier_kind__descriptor;
	const int kind = word_value(e, is->field);
	if (kind > 0)
		snprintf(is->field, sizeof is->field, "%s", word_of(e, kind, false));
}

/* GLPI puts the name of a group before the titles of its tabs: "Informations financières et
 * administratives - Date de réforme". Only dates and what nobody records are taken: a serial may be
 * that of a monitor. */
static bool is_of_group(const char *title, struct meaning *out)
{
	const char *last = NULL;
	for (const char *at = title; (at = strstr(at, " - ")); at += 3)
		last = at + 3;
	return last && is_listed(last, out)
	       && (!*out->field || !strcmp(out->field, "in_service_on")
		   || !strcmp(out->field, "retired_on"));
}

bool title_find(const char *title, struct meaning *out)
{
	char bare[128];
	const char *begin = title;
	*out = (struct meaning){ .how = HOW_PLAIN };
	if (!title_next_letter(&begin))
		return false;
	if (strlen(title) < sizeof out->field && !has_capital(title) && is_field(title)) {
		snprintf(out->field, sizeof out->field, "%s", title);
		name_plainly(out);
		out->exact = true;
		return true;
	}
	if (is_listed(title, out))
		return true;
	if (is_field_typed(title, out)) {
		name_plainly(out);
		return true;
	}
	/* "Date de collecte (jj/mm/aaaa)" */
	snprintf(bare, sizeof bare, "%.*s", (int)strcspn(title, "("), title);
	begin = bare;
	if (strchr(title, '(') && title_next_letter(&begin)
	    && (is_listed(bare, out) || is_field_typed(bare, out)))
		return true;
	if (is_of_group(title, out))
		return true;
	out->field[0] = '\0';
	return false;
}

bool title_find_typed(const char *title, struct meaning *out)
{
	struct meaning listed = { .how = HOW_PLAIN };
	/* a grade in the first row, and not the field `a` of identity_linked */
	const bool known = title_find(title, out) && strlen(out->field) != 1;
	if (known && out->exact && is_listed(title, &listed))
		*out = listed;
	return known;
}

/* --- misspelt titles --- */

static unsigned letters(const char *text, char out[LETTERS_MAX])
{
	unsigned size = 0;
	char c;
	while (size < LETTERS_MAX && (c = title_next_letter(&text)))
		out[size++] = c;
	return size;
}

unsigned title_distance(const char *a, const char *b)
{
	char x[LETTERS_MAX], y[LETTERS_MAX];
	const unsigned m = letters(a, x), n = letters(b, y);
	unsigned cost[LETTERS_MAX + 1];
	for (unsigned k = 0; k <= n; k++)
		cost[k] = k;
	for (unsigned i = 0; i < m; i++) {
		unsigned diagonal = cost[0];
		cost[0] = i + 1;
		for (unsigned k = 0; k < n; k++) {
			const unsigned change = diagonal + (x[i] != y[k]);
			diagonal = cost[k + 1];
			const unsigned least = cost[k] < diagonal ? cost[k] : diagonal;
			cost[k + 1] = change <= least ? change : least + 1;
		}
	}
	return cost[n];
}

/* One letter in short titles, two in long ones. */
static bool is_like(const char *title, const char *known)
{
	char text[LETTERS_MAX];
	const unsigned size = letters(known, text);
	return size >= 4 && title_distance(title, known) <= (size < 8 ? 1 : 2);
}

const char *title_like(const char *title)
{
	const char *word;
	for (unsigned n = 0; n < sizeof envelope / sizeof *envelope; n++) {
		if (is_like(title, envelope[n]))
			return envelope[n];
	}
	for (int n = 1; (word = word_of(&trac__identifier_kind__descriptor, n, false)); n++) {
		if (is_like(title, word))
			return word;
	}
	for (unsigned n = 0; n < KIND_COUNT; n++) {
		for (const struct field_rule *r = kind_at(n)->field; r->name; r++) {
			if (is_like(title, r->name))
				return r->name;
		}
	}
	for (unsigned i = 0; i < data_columns.count; i++) {
		const struct data_row row = data_row(&data_columns, i);
		const char *const *cell = row.cell;
		if (strcmp(cell[CELL_FIELD], "-") && strcmp(cell[CELL_HOW], "disk")
		    && strcmp(cell[CELL_HOW], "part")
		    && strcmp(cell[CELL_HOW], "added") && is_like(title, cell[CELL_TITLE]))
			return cell[CELL_TITLE];
	}
	return NULL;
}

const char *title_in_register(const char *title, bool is_field)
{
	char bare[TEXT_MAX + 1];
	snprintf(bare, sizeof bare, "%.*s", (int)strcspn(title, "("), title);
	const bool is_planned = title_has_word(title + strlen(bare), TITLE_PLANS);
	for (unsigned i = 0; i < data_register_columns.count; i++) {
		const struct data_row row = data_row(&data_register_columns, i);
		/* Brackets may hold a format, but also say that a step is only planned. */
		const bool is_strict = is_planned || (!strcmp(row.cell[CELL_FIELD], "wiped_on")
						      && !strpbrk(title + strlen(bare), "/-"));
		if (!strcmp(title, row.cell[CELL_FIELD])
		    || (!is_field && title_equal(is_strict ? title : bare, row.cell[CELL_TITLE])))
			return row.cell[CELL_FIELD];
	}
	return NULL;
}
