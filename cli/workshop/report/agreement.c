/* Stores agreements as saved answers. Their keys are hashes, because an erasure searches only the
 * values. */
#include "cli/workshop/report/report.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/text.h"
#include "proto/indicators/indicators.h"
#include "proto/input/value.h"

#define AGREEMENTS_MAX 200
#define TERMS_SIZE 64

int agreements_list(const char *home, struct buffer *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? saved_answers_list(db, SAVED_AGREEMENT, AGREEMENTS_MAX, out, f) : -1;
	private_close(db);
	return rc;
}

static void write_terms_key(const char *name, unsigned year, char out[TERMS_SIZE])
{
	char key[AGREEMENT_KEY_MAX + 1];
	agreement_key(name, key);
	snprintf(out, TERMS_SIZE, "%s/%u", key, year);
}

/* The value is "CENTS PERCENT HAS_TAX". */
int agreement_budget(const char *home, const char *name, unsigned year, struct budget *out,
		     struct fault *f)
{
	struct buffer value = { .max = TERMS_SIZE };
	char key[TERMS_SIZE], *rest;
	write_terms_key(name, year, key);
	const int rc = answer_recall(home, SAVED_AGREEMENT_TERMS, key, &value, f);
	out->cents = strtoull(text_end(&value), &rest, 10);
	out->advance_percent = (unsigned)strtoul(rest, &rest, 10);
	out->has_tax = strtoul(rest, NULL, 10) != 0;
	buffer_clear(&value);
	return rc < 0 ? -1 : out->cents > 0;
}

static int read_terms(const struct agreement_terms *terms, char out[TERMS_SIZE], struct fault *f)
{
	const char *advance = terms->advance_percent;
	uint64_t cents = 0, percent = ADVANCE_PERCENT;
	if (terms->euros && *terms->euros && budget_read(terms->euros, &cents, f) < 0)
		return -1;
	if (advance && *advance
	    && (value_number("advance", advance, &percent, f) < 0 || percent > 100))
		return fault_set(f, FAULT_USAGE,
				 "the advance \"%.40s\" is not a percentage. Enter a whole number "
				 "from 0 to 100",
				 advance);
	snprintf(out, TERMS_SIZE, "%" PRIu64 " %" PRIu64 " %d", cents, percent, terms->has_tax);
	return 0;
}

int agreement_save(const char *home, const char *name, unsigned year,
		   const struct agreement_terms *terms, struct fault *f)
{
	char key[TERMS_SIZE], value[TERMS_SIZE];
	if (!name || !*name)
		return fault_set(f, FAULT_USAGE,
				 "a budget belongs to an agreement. Enter the agreement's name");
	if (read_terms(terms, value, f) < 0)
		return -1;
	agreement_key(name, key);
	if (answer_save(home, SAVED_AGREEMENT, key, name, f) < 0)
		return -1;
	write_terms_key(name, year, key);
	return answer_save(home, SAVED_AGREEMENT_TERMS, key, value, f);
}
