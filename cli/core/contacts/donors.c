/* Reads and writes the numbers of donors by their names. */
#include "cli/core/contacts/contacts.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "proto/event/check.h"
#include "proto/input/value.h"
#include "store/private/donors.h"

static void take_number(void *ctx, const char *number, const char *name)
{
	struct donor_numbers *out = ctx;
	(void)name;
	if (out->count < DONORS_SAME_MAX && strlen(number) <= SIRET_SIZE)
		memcpy(out->number[out->count++], number, strlen(number) + 1);
}

int donors_find(const char *home, const char *name, struct donor_numbers *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	out->count = 0;
	const int rc = db ? donors_select_by_name(db, name, take_number, out, f) : -1;
	private_close(db);
	return rc;
}

struct only_name {
	char *out;
	unsigned count;
};

static void take_name(void *ctx, const char *number, const char *name)
{
	struct only_name *only = ctx;
	(void)number;
	if (only->count++ == 0 && strlen(name) < DONOR_NAME_SIZE)
		memcpy(only->out, name, strlen(name) + 1);
}

bool donors_name(const char *home, const char *number, char out[DONOR_NAME_SIZE])
{
	struct only_name only = { out, 0 };
	struct fault ignored;                  /* then the number is shown */
	struct private_db *db = private_open(home, PRIVATE_READ, &ignored);
	out[0] = '\0';
	const int rc = db ? donors_select_by_number(db, number, take_name, &only, &ignored) : -1;
	private_close(db);
	return rc == 0 && only.count == 1 && *out;
}

void donors_each(const char *home, void (*tell)(void *ctx, const char *number, const char *name),
		 void *ctx)
{
	struct fault ignored;                  /* then no donor is proposed */
	struct private_db *db = private_open(home, PRIVATE_READ, &ignored);
	if (db)
		donors_select_newest(db, DONORS_TOLD_MAX, tell, ctx, &ignored);
	private_close(db);
}

int donors_keep(const char *home, const char *name, const char *number, struct fault *f)
{
	if (strpbrk(name, "\r\n"))
		return 0;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? donors_add(db, number, name, f) : -1;
	private_close(db);
	return rc;
}

/* --- as people say it --- */

static int refuse_several(const char *name, const struct donor_numbers *all, struct fault *f)
{
	char room[200];
	struct buffer list;
	buffer_init(&list, sizeof room - 1);
	for (unsigned k = 0; k < all->count; k++)
		write_format(&list, "%s%s", k ? ", " : "", all->number[k]);
	fault_set(f, FAULT_USAGE, MESSAGE_AMBIGUOUS_DONOR, quote_text(name).text, text_end(&list));
	buffer_clear(&list);
	return -1;
}

int donors_typed(const char *home, const char *typed, char out[TEXT_MAX + 1], struct fault *f)
{
	struct donor_numbers known;
	const int rc = value_text("donor", "donor", typed, out, f);
	if (rc <= 0)
		return rc;
	if (donors_find(home, typed, &known, f) < 0)
		return -1;
	if (known.count > 1)
		return refuse_several(typed, &known, f);
	snprintf(out, TEXT_MAX + 1, "%s", known.count ? known.number[0] : typed);
	return known.count > 0;
}
