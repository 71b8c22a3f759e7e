/* Sends the event of a request, and stores the texts that stay at the workshop. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/day.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/requests/requests.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/input/value.h"
#include "proto/redaction/name.h"
#include "proto/tree/tree.h"
#include "store/private/households.h"

/* The code of a request is the end of the id of its event. */
#define CODE_BYTES 6
#define NAMESAKES_MAX 1000

/* --- a new request --- */

static int take_text(const struct field *given, enum request_text which, struct request *out,
		     struct fault *f)
{
	const bool is_flag = which == REQUEST_DISTRICT || which == REQUEST_CHARTER;
	bool yes = false;
	if (is_flag ? value_yes(given->name, given->value, &yes, f) < 0
		    : request_check_text(given->name, given->value, f) < 0)
		return -1;
	snprintf(out->text[which], sizeof out->text[which], "%s",
		 !is_flag ? given->value
		 : yes    ? "1"
			  : "0");
	return 0;
}

static int read_field(const struct field *given, struct request *out, struct fault *f)
{
	const char *name = given->name, *value = given->value;
	for (unsigned i = 0; i < REQUEST_TEXTS; i++) {
		if (!strcmp(name, request_text_fields[i]))
			return take_text(given, i, out, f);
	}
	if (!strcmp(name, "device_type"))
		return value_word(name, &trac__device_type__descriptor, value,
				  &out->first.device_type, f);
	if (!strcmp(name, "public"))
		return value_word(name, &trac__public__descriptor, value, &out->first.public, f);
	if (!strcmp(name, "urgent"))
		return value_yes(name, value, &out->first.is_urgent, f);
	if (!strcmp(name, "date") || !strcmp(name, FIELD_CONFIRM))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "a request has no field \"%s\". Its fields are in trac help requests add",
			 quote_text(name).text);
}

static int make_event(const struct request *r, const struct fields *fields, struct fields *event,
		      struct fault *f)
{
	const char *const pair[][2] = {
		{ "kind", "need_requested" },
		{ "need", *r->code ? r->code : "n-0000" },
		{ "device_type",
		  word_of(&trac__device_type__descriptor, r->first.device_type, false) },
		{ "public", word_of(&trac__public__descriptor, r->first.public, false) },
		{ "urgent", r->first.is_urgent ? "yes" : NULL },
		{ "date", fields_value(fields, "date") },
	};
	for (size_t i = 0; i < sizeof pair / sizeof *pair; i++) {
		if (pair[i][1] && *pair[i][1] && fields_add(event, pair[i][0], pair[i][1], f) < 0)
			return -1;
	}
	return 0;
}

int request_read(struct batch *r, const struct fields *fields, struct request *out, struct fault *f)
{
	struct fields event = { 0 };
	*out = (struct request){ .first.public = TRAC__PUBLIC__PUBLIC_NOT_KNOWN };
	for (unsigned i = 0; i < fields->count; i++) {
		if (*fields->at[i].value && read_field(&fields->at[i], out, f) < 0)
			return -1;
	}
	if (!out->first.device_type)
		return fault_set(f, FAULT_INPUT, "%1s: specify which type of device is requested",
				 "device_type");
	const int rc = make_event(out, fields, &event, f) < 0 ? -1
							      : action_check_event(r, &event, f);
	fields_clear(&event);
	return rc;
}

/* The id is hashed with the node's secret, so the log does not reveal the key. */
static int choose_id(struct batch *b, const struct request *r, const char *key, bool by_reference,
		     uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	char prescriber[NAME_FOLDED_SIZE], text[NAME_FOLDED_SIZE + TEXT_MAX + 2];
	char given[GIVEN_ID_MAX] = "request ";
	struct hash hash;
	if (by_reference) {
		name_fold(r->text[REQUEST_PRESCRIBER], prescriber);
		snprintf(text, sizeof text, "%s\t%s", prescriber, r->text[REQUEST_REFERENCE]);
		key = text;
	}
	if (!key) {
		random_event_id(clock_now_ms(), id);
		return 0;
	}
	hash_bytes(key, strlen(key), &hash);
	hex_write(given + strlen(given), hash.b, HASH_SIZE);
	return given_id_read(b, given, id, f);
}

static int store_texts(const char *home, const struct request *r, bool remove, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		for (unsigned i = 0; rc == 0 && i < REQUEST_TEXTS; i++)
			rc = requests_set_text(db, r->code, i, remove ? "" : r->text[i], f);
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc;
}

static int add_event(struct batch *b, const struct request *r, const struct fields *fields,
		     const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct action a = { .source = FROM_EVENT };
	memcpy(a.id, id, sizeof a.id);
	const int rc = make_event(r, fields, &a.fields, f) < 0 ? -1 : batch_add_action(b, &a, f);
	action_clear(&a);
	return rc;
}

/* The texts are stored first, so that no request is ever listed without its name. */
static int send_request(struct batch *r, const struct request *request, const struct fields *fields,
			struct fault *f)
{
	const char *home = r->client.home;
	const bool is_real = !r->options.is_dry_run;
	struct fault ignored; /* the caller reports the first failure */
	if (batch_check_space(r, f) < 0 || (is_real && store_texts(home, request, false, f) < 0))
		return -1;
	const int rc = add_event(r, request, fields, request->first.event, f) < 0
			       ? -1
			       : batch_send(r, f);
	if (rc < 0 && is_real && !r->result.unsure)
		store_texts(home, request, true, &ignored);
	return rc;
}

const char request_conflict[] = FAULT_WORDS(
	"this prescriber's reference belongs to the request %s, which has other details. Give "
	"the new request another reference, or edit that one");

const char request_duplicate[] = FAULT_WORDS(
	"this person already has the open request %s for such a device. If they need a second "
	"one, add confirm=repeated");

/* Names are equal whatever their case, their accents and the order of their words. */
static bool is_same_text(const struct request *a, const struct request *b, enum request_text which)
{
	char one[NAME_FOLDED_SIZE], other[NAME_FOLDED_SIZE];
	if (which != REQUEST_PERSON && which != REQUEST_PRESCRIBER)
		return !strcmp(a->text[which], b->text[which]);
	name_sort_key(a->text[which], one);
	name_sort_key(b->text[which], other);
	return !strcmp(one, other);
}

static int check_duplicate(struct batch *r, const struct request *request,
			   const struct fields *fields, struct fault *f)
{
	const char *person = request->text[REQUEST_PERSON];
	uint64_t confirmed = r->options.confirmed;
	struct requests named = { 0 };
	if (warnings_read_codes(fields_value(fields, FIELD_CONFIRM), &confirmed, f) < 0)
		return -1;
	if (!*person || confirmed & WARNING_BIT(WARNING_REPEATED))
		return 0;
	struct private_db *db = private_open(r->client.home, PRIVATE_READ, f);
	int rc = db ? requests_search(db, person, NAMESAKES_MAX, &named, f) : -1;
	private_close(db);
	for (unsigned i = 0; rc == 0 && i < named.count; i++) {
		const struct request *other = &named.at[i];
		if (other->last.state < REQUEST_MET && is_same_text(other, request, REQUEST_PERSON)
		    && other->first.device_type == request->first.device_type)
			rc = fault_set(f, FAULT_INPUT, request_duplicate, other->code);
	}
	free(named.at);
	return rc;
}

static int add_request(struct batch *r, const struct fields *fields, const char *key,
		       bool by_reference, char code[REQUEST_CODE_SIZE], struct fault *f)
{
	struct request request, known = { 0 };
	uint8_t *id = request.first.event;
	if (request_read(r, fields, &request, f) < 0)
		return -1;
	by_reference = by_reference && *request.text[REQUEST_REFERENCE];
	if (choose_id(r, &request, key, by_reference, id, f) < 0)
		return -1;
	memcpy(request.code, "n-", sizeof "n-");
	hex_write(request.code + 2, id + EVENT_ID_SIZE - CODE_BYTES, CODE_BYTES);
	memcpy(code, request.code, REQUEST_CODE_SIZE);
	struct private_db *db = private_open(r->client.home, PRIVATE_READ, f);
	int is_known = db ? requests_have_event(db, id, f) : -1;
	if (is_known > 0 && by_reference && requests_get(db, code, &known, f) < 0)
		is_known = -1;
	private_close(db);
	if (is_known == 0 && check_duplicate(r, &request, fields, f) < 0)
		return -1;
	if (is_known == 0)
		return send_request(r, &request, fields, f) == 0 ? 1 : -1;
	/* A request that was retracted or forgotten has nothing left to compare. */
	if (is_known < 0 || !*known.text[REQUEST_REFERENCE])
		return is_known < 0 ? -1 : 0;
	const int differs = request_differs(r, &known, fields, f);
	return differs > 0 ? fault_set(f, FAULT_INPUT, request_conflict, code) : differs;
}

int request_add(struct batch *r, const struct fields *fields, const char *key,
		char code[REQUEST_CODE_SIZE], struct fault *f)
{
	return add_request(r, fields, key, true, code, f);
}

int request_add_further(struct batch *r, const struct fields *fields, const char *key,
			char code[REQUEST_CODE_SIZE], struct fault *f)
{
	return add_request(r, fields, key, false, code, f);
}

/* --- edits --- */

int request_write_fields(const struct request *known, struct fields *out, struct fault *f)
{
	const struct request_step *first = &known->first;
	const char *public = word_of(&trac__public__descriptor, first->public, false);
	const char *type = word_of(&trac__device_type__descriptor, first->device_type, false);
	char day[TIME_TEXT];
	if (fields_add(out, "device_type", type ? type : "", f) < 0
	    || fields_add(out, "public", public ? public : "", f) < 0
	    || fields_add(out, "urgent", first->is_urgent ? "yes" : "no", f) < 0)
		return -1;
	const int rc = fields_add(out, "date",
				  date_text(first->time_ms, first->zone_minutes, false, day), f);
	if (rc < 0)
		return -1;
	for (unsigned i = 0; i < REQUEST_TEXTS; i++) {
		const char *text = known->text[i];
		if (*text && (i == REQUEST_DISTRICT || i == REQUEST_CHARTER))
			text = *text == '1' ? "yes" : "no";
		if (fields_add(out, request_text_fields[i], text, f) < 0)
			return -1;
	}
	return 0;
}

/* A recorded request after a change. */
struct edited {
	struct request request;
	struct fields fields; /* owned */
	bool changes_event;
};

static int apply_changes(struct batch *r, const struct request *known, const struct fields *changes,
			 struct edited *out, struct fault *f)
{
	const struct request_step *old = &known->first, *new = &out->request.first;
	const char *date = fields_value(changes, "date");
	char day[TIME_TEXT], old_day[TIME_TEXT], time[30];
	int rc = request_write_fields(known, &out->fields, f);
	for (unsigned i = 0; rc == 0 && i < changes->count; i++)
		rc = fields_set(&out->fields, changes->at[i].name, changes->at[i].value, f);
	date_text(old->time_ms, old->zone_minutes, false, old_day);
	if (rc < 0 || day_read(date && *date ? date : old_day, day, f) < 0)
		return -1;
	const bool keeps_day = !strcmp(day, old_day);
	civil_format(old->time_ms, old->zone_minutes, time);
	if ((keeps_day && fields_set(&out->fields, "date", time, f) < 0)
	    || request_read(r, &out->fields, &out->request, f) < 0)
		return -1;
	memcpy(out->request.code, known->code, REQUEST_CODE_SIZE);
	out->changes_event = !keeps_day || old->device_type != new->device_type
			     || (old->public && old->public != new->public)
			     || old->is_urgent != new->is_urgent;
	return 0;
}

int request_differs(struct batch *r, const struct request *known, const struct fields *changes,
		    struct fault *f)
{
	struct edited e = { 0 };
	int differs = apply_changes(r, known, changes, &e, f) < 0 ? -1 : e.changes_event;
	/* A name that was erased cannot be compared, and must not come back as a change. */
	const bool is_erased = name_is_cut(known->text[REQUEST_PERSON]);
	for (unsigned i = 0; differs == 0 && !is_erased && i < REQUEST_TEXTS; i++)
		differs = !is_same_text(known, &e.request, i);
	fields_clear(&e.fields);
	return differs;
}

/* The new event has the code of the old one, so reservations and hand-overs still name it. */
static int replace_event(struct batch *r, const struct request *known, const struct edited *e,
			 struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	random_event_id(clock_now_ms(), id);
	if (add_event(r, &e->request, &e->fields, id, f) < 0
	    || correction_add(r, (struct correction){ known->first.event, .replacement = id }, f)
		       < 0)
		return -1;
	return batch_send(r, f);
}

/* The other texts are not written, because a colleague may have changed them meanwhile. */
static int store_changed_texts(const char *home, const struct request *known,
			       const struct request *edited, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		for (unsigned i = 0; rc == 0 && i < REQUEST_TEXTS; i++) {
			if (strcmp(known->text[i], edited->text[i]) == 0)
				continue;
			rc = i == REQUEST_PERSON
				     ? household_rename(db, known, edited->text[i], f)
				     : requests_set_text(db, known->code, i, edited->text[i], f);
		}
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc;
}

int request_edit(struct batch *r, const struct request *known, const struct fields *changes,
		 struct fault *f)
{
	struct edited e = { 0 };
	int rc = apply_changes(r, known, changes, &e, f);
	if (rc == 0 && e.changes_event && known->last.state >= REQUEST_MET)
		rc = fault_set(
			f, FAULT_INPUT,
			"this request is already closed, so its date, type of device, target "
			"group and urgency cannot change. Correct only its other details");
	if (rc == 0 && e.changes_event)
		rc = replace_event(r, known, &e, f);
	fields_clear(&e.fields);
	return rc < 0 ? -1 : store_changed_texts(r->client.home, known, &e.request, f);
}

int request_retract(const char *home, const struct request *r, struct fault *f)
{
	struct batch *recording = calloc(1, sizeof *recording);
	int rc = batch_open(recording, home, f);
	if (rc == 0)
		rc = correction_add(recording, (struct correction){ .target = r->first.event }, f);
	if (rc == 0)
		rc = batch_send(recording, f);
	batch_close(recording);
	free(recording);
	return rc < 0 ? -1 : store_texts(home, r, true, f);
}
