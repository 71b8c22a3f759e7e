/* Joins the name, number and type of a donor. */
#include "cli/core/contacts/contacts.h"

#include <stdio.h>
#include <string.h>

#include "proto/device/device.h"
#include "proto/event/name.h"
#include "proto/event/value.h"
#include "store/private/donors.h"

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

static void read_person(const char *home, const char *text, struct donor *out)
{
	struct people book;
	people_open(&book, home);
	const struct people_row *one = people_find(&book, text);
	snprintf(out->name, sizeof out->name, "%s", one && *one->name ? one->name : text);
	people_close(&book);
}

int donor_find(const char *home, const char *text, struct donor *out, struct fault *f)
{
	char number[TEXT_MAX + 1];
	*out = (struct donor){ 0 };
	if (!*text)
		return 0;
	if (read_number(text, out->number))
		return read_record(home, out, f);
	const int found = donors_typed(home, text, number, f);
	if (found <= 0) {
		read_person(home, text, out);
		return found;
	}
	read_number(number, out->number);
	/* An import may have given one number to two names. The user means the one they typed. */
	if (!donors_name(home, out->number, out->name))
		snprintf(out->name, sizeof out->name, "%s", text);
	return read_record(home, out, f);
}

static bool has_number(const struct donor_numbers *all, const char *number)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (strcmp(all->number[i], number) == 0)
			return true;
	}
	return false;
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
		return donor_find(home, name, out, f);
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

int donor_save(const char *home, const struct donor *d, bool replace, struct fault *f)
{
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

int donor_list_names(const char *home, const struct donor *d, struct donor_names *out,
		     struct fault *f)
{
	out->count = 0;
	if (!*d->number) {
		if (*d->name)
			add_name(out, "", d->name);
		return 0;
	}
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? donors_select_own_names(db, d->number, d->name, add_name, out, f) : -1;
	private_close(db);
	return rc;
}
