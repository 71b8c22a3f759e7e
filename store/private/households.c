/* Finds the requests of a person, and changes their personal texts. */
#include "store/private/households.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/redaction/name.h"
#include "proto/tree/tree.h"
#include "store/private/mentions.h"
#include "store/private/sql.h"

/* An import recognises an erased name by this form, and does not bring it back. */
#define ERASED_NAME "xxxxxxxx"

bool household_is_erased(const char *name)
{
	char words[NAME_FOLDED_SIZE];
	name_fold_without(name, NAME_TITLES, words);
	return name_is_cut(name) && !words[strspn(words, "x ")];
}

bool household_loses_name(const struct request *r, const char *erased)
{
	char rest[TEXT_MAX + 1];
	memcpy(rest, r->text[REQUEST_PERSON], sizeof rest);
	name_cut_text(erased, rest, true);
	return household_is_erased(rest);
}

int household_find_met(struct private_db *db, const uint8_t hand_over[EVENT_ID_SIZE],
		       struct request *out, struct fault *f)
{
	const int found = requests_of_event(db, hand_over, out, f);
	if (found <= 0)
		return found;
	return out->last.state == REQUEST_MET && !memcmp(out->last.event, hand_over, EVENT_ID_SIZE);
}

int household_list(struct private_db *db, const char *text, struct requests *out, struct fault *f)
{
	struct mentions found;
	int rc = mentions_find(db, MENTION_REQUEST, text, name_occurs, &found, f);
	for (unsigned i = 0; rc >= 0 && i < found.count; i++) {
		if (strcmp(found.at[i].column, "person") != 0)
			continue;
		ARRAY_MORE(out->at, out->count, out->room);
		rc = requests_get(db, found.at[i].about, &out->at[out->count], f);
		out->count += rc > 0;
	}
	mentions_clear(&found);
	return rc < 0 ? -1 : 0;
}

int household_rename(struct private_db *db, const struct request *r, const char *name,
		     struct fault *f)
{
	const struct sql_value *args = SQL_ARGS(sql_text(name),
						sql_blob(r->last.event, EVENT_ID_SIZE));
	if (sql_run(db,
		    "UPDATE placements SET reserved_for = ? WHERE event = ? AND reserved_for <> ''",
		    args, f)
	    < 0)
		return -1;
	return requests_set_text(db, r->code, REQUEST_PERSON, name, f);
}

/* A telephone number or a note would still identify the household. */
static int erase_contact(struct private_db *db, const char *code, struct fault *f)
{
	if (requests_set_text(db, code, REQUEST_CONTACT, "", f) < 0)
		return -1;
	return requests_set_text(db, code, REQUEST_NOTE, "", f);
}

/* A closure has no event, so its id is derived from the code of the request. */
static int withdraw(struct private_db *db, const struct request *r, int64_t now_ms, struct fault *f)
{
	struct request_step step = { .state = REQUEST_WITHDRAWN,
				     .time_ms = now_ms,
				     .zone_minutes = r->last.zone_minutes };
	struct hash id;
	hash_bytes(r->code, strlen(r->code), &id);
	memcpy(step.event, id.b, EVENT_ID_SIZE);
	return requests_add_step(db, r->code, &step, NULL, f);
}

int household_erase(struct private_db *db, const char *name, int64_t now_ms, struct fault *f)
{
	struct requests all = { 0 };
	int rc = household_list(db, name, &all, f);
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		const struct request *r = &all.at[i];
		rc = erase_contact(db, r->code, f);
		if (rc == 0 && r->last.state < REQUEST_WITH_PARTNER
		    && household_loses_name(r, name))
			rc = withdraw(db, r, now_ms, f);
	}
	free(all.at);
	return rc;
}

int household_erase_met(struct private_db *db, const uint8_t hand_over[EVENT_ID_SIZE],
			const char *name, struct fault *f)
{
	struct request r;
	const int found = household_find_met(db, hand_over, &r, f);
	if (found <= 0 || name_occurs(r.text[REQUEST_PERSON], name))
		return found < 0 ? -1 : 0;
	if (*r.text[REQUEST_PERSON]
	    && requests_set_text(db, r.code, REQUEST_PERSON, ERASED_NAME, f) < 0)
		return -1;
	return erase_contact(db, r.code, f);
}
