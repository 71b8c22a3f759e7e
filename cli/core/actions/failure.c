/* Signs the failed wipe of a row that is refused for another reason, because bad news must not wait
 * for a correction. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"

/* Each attempt leaves out more of the row. */
enum attempt { WHOLE_ROW, WITH_DATE, WITH_DISK, WITH_MAKER, DEVICE_ALONE, ATTEMPTS };

/* A row that also states another result states no failure. */
static const char *find_failure(const struct fields *row)
{
	const char *word = fields_value(row, statement_action_key(row));
	const struct kind *k = word ? statement_find_kind(word, &(const struct action_type *){ 0 },
							  &(struct fault){})
				    : nullptr;
	const char *failure = nullptr;
	for (unsigned i = 0; k && form_is_wipe(k) && i < row->count; i++) {
		if (!statement_is_result(row->at[i].name))
			continue;
		if (!statement_is_failure(row->at[i].value))
			return nullptr;
		failure = row->at[i].value;
	}
	return failure;
}

static bool is_kept(const char *name, enum attempt attempt)
{
	if (attempt == WHOLE_ROW || word_value(&trac__identifier_kind__descriptor, name) > 0
	    || !strcmp(name, "kind") || !strcmp(name, "action") || !strcmp(name, STATED_DEVICE)
	    || !strcmp(name, "scope"))
		return true;
	if (!strcmp(name, "date"))
		return attempt <= WITH_DATE;
	if (!strcmp(name, "medium.serial") || !strcmp(name, "medium.wwn")
	    || !strcmp(name, STATED_DISK))
		return attempt <= WITH_DISK;
	return !strcmp(name, "maker") && attempt <= WITH_MAKER;
}

static int copy_kept(const struct fields *row, enum attempt attempt, struct fields *out,
		     struct fault *f)
{
	for (const struct field *one = row->at; one < row->at + row->count; one++) {
		if (is_kept(one->name, attempt) && fields_add(out, one->name, one->value, f) < 0)
			return -1;
	}
	return attempt == WHOLE_ROW ? 0 : fields_add(out, "result", find_failure(row), f);
}

/* A row that is refused again gets the same id, so that it does not void a later wipe. A row
 * without a date, or with one such as "today", is the same only on the same day. */
static int make_id(const struct batch *b, const struct fields *row, struct made_id *out,
		   struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	char today[TIME_TEXT];
	struct fields key = {};
	date_text(now_ms, clock_zone(now_ms), false, today);
	const bool is_dated = strpbrk(fields_text(row, "date"), "0123456789");
	const bool is_made = fields_copy(&key, row, f) == 0
			     && fields_add(&key, "refused", is_dated ? "dated" : today, f) == 0
			     && made_id_add_fields(b->id_name, &key, out, f) == 0;
	fields_clear(&key);
	return is_made ? 0 : -1;
}

static int try_to_sign(struct batch *b, const struct fields *row, enum attempt attempt,
		       struct fault *f)
{
	struct fields kept = {};
	struct action a = {};
	const bool is_signed = copy_kept(row, attempt, &kept, f) == 0
			       && make_id(b, row, &a.made, f) == 0
			       && action_read_fields(&a, &kept, f) == 0
			       && batch_add_action(b, &a, f) == 0 && batch_send(b, f) == 0;
	batch_truncate(b, 0);
	action_clear(&a);
	fields_clear(&kept);
	return is_signed ? 0 : -1;
}

int action_sign_failure(const char *home, const struct fields *row, struct fault *f)
{
	if (!find_failure(row))
		return 0;
	struct batch *b = malloc(sizeof *b);
	int rc = batch_open(b, home, f);
	for (enum attempt attempt = WHOLE_ROW; rc == 0 && attempt < ATTEMPTS; attempt++) {
		if (try_to_sign(b, row, attempt, f) == 0)
			rc = 1;
		else if (b->client.fd < 0 || f->code == FAULT_FULL || f->code == FAULT_IO)
			rc = -1;
	}
	if (rc > 0)
		observer_notice(
			_("The failed wipe is recorded all the same, without the values that "
			  "were refused.\n"));
	activity_add_command(b, "trac record");
	batch_close(b);
	free(b);
	return rc;
}
