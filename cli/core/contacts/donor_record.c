/* Joins the name, number and type of a donor. */
#include <stdio.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/fields.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/input/value.h"
#include "proto/redaction/name.h"
#include "store/private/donors.h"
#include "store/private/people.h"

const char *donor_read_number(const char *text, char out[SIRET_SIZE + 2])
{
	size_t size = 0;
	for (; *text && size <= SIRET_SIZE; text++) {
		if (*text != ' ')
			out[size++] = *text;
	}
	out[size] = '\0';
	const bool is_rna = *out == 'W';
	const size_t digits = strspn(out + is_rna, "0123456789");
	const bool has_size = digits == 9 || (digits == SIRET_SIZE && !is_rna);
	return !*text && has_size && digits + is_rna == size ? out : "";
}

static bool read_number(const char *text, char out[SIRET_SIZE + 1])
{
	char digits[VALUE_TEXT_SIZE], room[SIRET_SIZE + 2];
	struct fault ignored;
	const bool has_digits = value_text("donor", "donor", text, digits, &ignored) == 0;
	snprintf(out, SIRET_SIZE + 1, "%.14s", donor_read_number(has_digits ? digits : text, room));
	return *out;
}

static void take_name(void *ctx, const char *number, const char *name)
{
	struct donor *d = ctx;
	(void)number;
	if (!*d->name)
		snprintf(d->name, sizeof d->name, "%s", name);
}

/* Keeps a name that is already set. */
static int read_record(const char *home, struct donor *d, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int rc = db ? donors_select_by_number(db, d->number, take_name, d, f) : -1;
	if (rc == 0)
		rc = donors_get_type(db, d->number, &d->type, f);
	private_close(db);
	return rc;
}

struct alias_search {
	char key[NAME_FOLDED_SIZE];
	char code[PEOPLE_CODE_SIZE]; /* the result, or "" */
};

static void match_alias(void *search, const char *code, const char *text)
{
	struct alias_search *s = search;
	char key[NAME_FOLDED_SIZE];
	name_sort_key(text, key);
	if (!strcmp(key, s->key))
		snprintf(s->code, sizeof s->code, "%s", code);
}

/* Sets the name, the code and the type from the address book. An unknown text is its own name. */
static int read_entry(const char *home, const char *text, struct donor *out, struct fault *f)
{
	const struct people_row *one = NULL;
	struct alias_search alias = { .code = "" };
	struct people book;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	people_open(&book, home);
	name_sort_key(text, alias.key);
	int rc = db ? people_get(&book, text, &one, f) : -1;
	if (rc == 0)
		rc = donors_select_aliases(db, match_alias, &alias, f);
	if (rc == 0 && *alias.code)
		rc = people_get(&book, alias.code, &one, f);
	/* A merged entry has the name of its main entry, whose code stands for the donor. */
	if (rc > 0)
		rc = people_get(&book, one->name, &one, f);
	snprintf(out->name, sizeof out->name, "%s", one ? one->name : text);
	if (one && strcmp(one->code, PEOPLE_NOBODY) != 0) {
		snprintf(out->code, sizeof out->code, "%s", one->code);
		rc = donors_get_type(db, out->code, &out->type, f);
	}
	people_close(&book);
	private_close(db);
	return rc < 0 ? -1 : 0;
}

static int read_named(const char *home, const char *name, const char *number, struct donor *out,
		      struct fault *f)
{
	*out = (struct donor){ 0 };
	read_number(number, out->number);
	/* An import may have given one number to two names. The user means the one they typed. */
	if (!donors_name(home, out->number, out->name))
		snprintf(out->name, sizeof out->name, "%s", name);
	return read_record(home, out, f);
}

int donor_find(const char *home, const char *text, struct donor *out, struct fault *f)
{
	char number[TEXT_MAX + 1], name[DONOR_NAME_SIZE];
	struct donor_numbers known;
	*out = (struct donor){ 0 };
	if (!*text)
		return 0;
	if (read_number(text, out->number))
		return read_record(home, out, f);
	const int found = donors_typed(home, text, number, f);
	if (found > 0)
		return read_named(home, text, number, out, f);
	struct fault ignored;
	if (read_entry(home, text, out, found < 0 ? &ignored : f) < 0 || found < 0)
		return -1;
	if (!*out->code || out->type == TRAC__DONOR_TYPE__INDIVIDUAL)
		return 0;
	/* The donor may have got its number since its entry was made. */
	memcpy(name, out->name, sizeof name);
	if (donors_find(home, name, &known, f) < 0)
		return -1;
	return known.count == 1 ? read_named(home, name, known.number[0], out, f) : 0;
}

static bool has_number(const struct donor_numbers *all, const char *number)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (strcmp(all->number[i], number) == 0)
			return true;
	}
	return false;
}

/* `out` has the result for the short name. */
static int find_with_short_name(const char *home, const char *name, const char *short_name,
				struct donor *out, struct fault *f)
{
	const struct donor known = *out;
	if (donor_find(home, name, out, f) < 0)
		return -1;
	if (!*known.code || !strcmp(known.code, out->code))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "%s is the number of the donor \"%s\", not of \"%s\". Use the "
			 "name that belongs to this number, or correct the number",
			 short_name, known.name, name);
}

int donor_find_both(const char *home, const char *name, const char *number, struct donor *out,
		    struct fault *f)
{
	struct donor_numbers known;
	if (donor_find(home, *number ? number : name, out, f) < 0)
		return -1;
	if (!*name || !*number)
		return 0;
	if (!*out->number)
		return find_with_short_name(home, name, number, out, f);
	if (donors_find(home, name, &known, f) < 0)
		return -1;
	if (has_number(&known, out->number))
		return 0;
	if (known.count)
		return fault_set(f, FAULT_INPUT,
				 "the donor \"%s\" has the number %s, not %s. Correct the number, "
				 "or use another name if this is another donor",
				 name, known.number[0], out->number);
	if (*out->name)
		return fault_set(f, FAULT_INPUT,
				 "%s is the number of the donor \"%s\", not of \"%s\". Use the "
				 "name that belongs to this number, or correct the number",
				 out->number, out->name, name);
	snprintf(out->name, sizeof out->name, "%s", name);
	return 0;
}

bool donor_matches(const char *home, const struct donor *d, const char *text)
{
	char one[NAME_FOLDED_SIZE], other[NAME_FOLDED_SIZE];
	struct donor named;
	struct fault ignored;
	if (is_same_donor(text, d->number))
		return true;
	if (donor_find(home, text, &named, &ignored) < 0)
		return false;
	if (*named.number || *d->number)
		return strcmp(named.number, d->number) == 0;
	name_sort_key(named.name, one);
	name_sort_key(d->name, other);
	return *d->name && strcmp(one, other) == 0;
}

const char *donor_title(const struct donor *d)
{
	return *d->name ? d->name : d->number;
}

static int store(struct private_db *db, const char *home, const struct donor *d, bool replace,
		 struct fault *f)
{
	struct donor known;
	if (donor_find(home, d->number, &known, f) < 0)
		return -1;
	if (replace && donors_rename(db, d->number, d->name, f) < 0)
		return -1;
	if (!*known.name && donors_add(db, d->number, d->name, f) < 0)
		return -1;
	return d->type && (replace || !known.type) ? donors_set_type(db, d->number, d->type, f) : 0;
}

static int save_type(const char *home, const struct donor *d, bool replace, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int known = 0;
	int rc = db ? donors_get_type(db, d->code, &known, f) : -1;
	if (rc == 0 && known != d->type && (replace || !known))
		rc = donors_set_type(db, d->code, d->type, f);
	private_close(db);
	return rc;
}

int donor_add_alias(const char *home, const char *code, const char *text, struct fault *f)
{
	struct donor known;
	if (donor_find(home, text, &known, f) < 0)
		return -1;
	if (*known.number || *known.code)
		return 0;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? donors_add_alias(db, code, text, f) : -1;
	private_close(db);
	return rc;
}

int donor_save(const char *home, const struct donor *d, bool replace, struct fault *f)
{
	if (!*d->number && *d->code && d->type)
		return save_type(home, d, replace, f);
	if (!*d->number || !*d->name)
		return 0;
	if (strlen(d->name) > TEXT_MAX || !text_is_clean(d->name, strlen(d->name)))
		return fault_set(f, FAULT_INPUT,
				 "the name of a donor must be one line of at most %d bytes. "
				 "Shorten it",
				 TEXT_MAX);
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, store(db, home, d, replace, f), f);
	private_close(db);
	return rc;
}

static void add_name(void *ctx, const char *number, const char *name)
{
	struct donor_names *all = ctx;
	(void)number;
	if (all->count < DONORS_SAME_MAX)
		snprintf(all->name[all->count++], DONOR_NAME_SIZE, "%s", name);
}

static void add_spelling(void *names, const char *code, const char *name)
{
	const struct donor_names *all = names;
	char key[NAME_FOLDED_SIZE], listed[NAME_FOLDED_SIZE];
	name_sort_key(name, key);
	for (unsigned i = 0; i < all->count; i++) {
		name_sort_key(all->name[i], listed);
		if (!strcmp(key, listed))
			return;
	}
	add_name(names, code, name);
}

struct alias_list {
	const char *code;
	struct donor_names *out;
};

static void add_alias(void *list, const char *code, const char *text)
{
	const struct alias_list *l = list;
	if (!strcmp(code, l->code) && !name_is_cut(text))
		add_name(l->out, "", text);
}

int donor_list_names(const char *home, const struct donor *d, struct donor_names *out,
		     struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	struct people book;
	int rc = db ? 0 : -1;
	out->count = 0;
	if (rc == 0 && *d->number)
		rc = donors_select_own_names(db, d->number, d->name, add_name, out, f);
	else if (*d->name)
		add_name(out, "", d->name);
	people_open(&book, home);
	for (unsigned i = out->count; rc == 0 && i-- > 0;) {
		const struct people_row *one = people_find(&book, out->name[i]);
		if (one)
			rc = person_each_spelling(db, one->code, add_spelling, out, f);
	}
	for (unsigned i = out->count; rc == 0 && i-- > 0;) {
		const struct people_row *one = people_find(&book, out->name[i]);
		if (one)
			rc = donors_select_aliases(db, add_alias,
						   &(struct alias_list){ one->code, out }, f);
	}
	people_close(&book);
	private_close(db);
	return rc;
}

int donor_typed(const char *home, const char *typed, char out[SIRET_SIZE + 1], struct fault *f)
{
	struct donor known;
	if (donor_find(home, typed, &known, f) < 0)
		return -1;
	const char *number = known.number;
	/* The certificate of an establishment finds no device by a SIREN. */
	if (*number != 'W' && strlen(number) != SIRET_SIZE)
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is neither a SIRET (14 digits) nor an "
				 "association's RNA (W and 9 digits)",
				 quote_text(typed).text);
	if (fields_check_structure("donor", number, f) < 0)
		return -1;
	snprintf(out, SIRET_SIZE + 1, "%s", number);
	return 0;
}
