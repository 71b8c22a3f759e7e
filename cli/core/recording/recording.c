/* Resolves the ids, citations, files and beneficiaries of an event, and adds it to a batch. */
#include "cli/core/recording/recording.h"

#include <string.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/recording/beneficiary.h"
#include "cli/core/recording/household.h"
#include "cli/core/recording/internal.h"

static void acknowledge(void *recording, const uint8_t id[EVENT_ID_SIZE], uint64_t index,
			bool is_new)
{
	struct recording *r = recording;
	char reference[REFERENCE_MAX];
	member_reference(r->batch.member, r->batch.epoch, index, reference);
	if (json_array_size(r->events) < r->options.events_max)
		json_array_append_new(r->events,
				      json_pack("{s:s, s:o, s:b}", "reference", reference, "id",
						json_hex((struct span){ id, EVENT_ID_SIZE }), "new",
						(int)is_new));
	if (r->on_event)
		r->on_event(r->context, reference, is_new);
}

int recording_open(struct recording *r, const char *home, const struct recording_options *options,
		   struct fault *f)
{
	struct batch *b = &r->batch;
	const int rc = (options->waits ? batch_open : batch_try)(b, home, f);
	r->options = *options;
	r->events = json_array();
	r->beneficiaries = json_array();
	b->listener.acknowledged = acknowledge;
	b->listener.ctx = r;
	b->options.no_names = options->no_names ? 2 : 0;
	b->options.is_dry_run = options->is_dry_run;
	b->options.checks_numbers = true;
	b->options.is_strict = options->is_strict;
	return rc;
}

void recording_close(struct recording *r)
{
	batch_close(&r->batch);
	json_decref(r->events);
	json_decref(r->beneficiaries);
	r->events = r->beneficiaries = NULL;
}

static int validate(struct defaults d, const struct fields *event, struct fault *f)
{
	struct fields copy = { 0 };
	struct buffer bytes;
	/* It is completed from the device's history, which earlier events change. */
	if (hand_back_is_incomplete(event))
		return 0;
	int rc = fields_copy(&copy, event, f);
	d.now_ms = clock_now_ms();
	fields_drop(&copy, "beneficiary");
	if (recording_ignores_serial(&copy))
		fields_drop(&copy, "serial");
	buffer_init(&bytes, ENTRY_SIZE_MAX + 1024);
	if (rc < 0 || given_id_validate(&copy, f) < 0
	    || fields_event(&copy, &d, &bytes, d.id, f) < 0)
		rc = -1;
	buffer_clear(&bytes);
	fields_clear(&copy);
	return rc;
}

int recording_validate(const struct batch *b, const struct fields *event, struct fault *f)
{
	return validate((struct defaults){ b->commune, .needs_details = b->options.is_strict },
			event, f);
}

bool recording_is_complete(const char *commune, const struct fields *event)
{
	const struct defaults d = { commune, .needs_details = true };
	const char *kind = fields_value(event, "kind");
	struct fields copy = { 0 };
	struct fault ignored;
	bool is_complete = kind && kind_by_name(kind) && fields_copy(&copy, event, &ignored) == 0;
	fields_drop(&copy, "attachment"); /* It may still be the path of a file. */
	is_complete = is_complete && validate(d, &copy, &ignored) == 0;
	fields_clear(&copy);
	return is_complete;
}

/* A new token is returned if its event is recorded or may be, and is deleted otherwise. */
static int settle_beneficiary(struct recording *r, const struct beneficiary *b, int rc,
			      struct fault *f)
{
	if (rc == 0)
		rc = batch_send(&r->batch, f);
	if (!*b->token)
		return rc;
	if (rc < 0 && !r->batch.result.unsure) {
		beneficiary_undo(&r->batch.client, b);
		return rc;
	}
	json_array_append_new(r->beneficiaries, json_string(b->token));
	if (r->on_token)
		r->on_token(r->context, b->token);
	return rc;
}

/* Released versions dropped the maker of a phone without a serial number, and a retry must equal
 * their event. */
static int keep_phone_maker(struct batch *b, struct fields *event, struct defaults *d,
			    struct fault *f)
{
	if (!fields_value(event, "imei") || fields_value(event, "serial")
	    || !fields_value(event, "maker") || !fields_value(event, "kind"))
		return 0;
	const struct kind *k = kind_by_name(fields_value(event, "kind"));
	const bool is_description = k && k->tag == TRAC__EVENT__BODY_IDENTIFIED;
	if (is_description ? fields_value(event, "brand") != NULL
			   : !k || k->tag != TRAC__EVENT__BODY_RECEIVED)
		return 0;
	if (given_id_is_recorded(&b->client, event))
		d->given &= ~(unsigned)TRAC__GIVEN__GIVEN_BODY;
	if (is_description)
		return fields_add(event, "brand", fields_value(event, "maker"), f);
	return recording_keep_maker(event, f);
}

static int resolve(struct recording *r, struct fields *event, struct defaults *d,
		   struct beneficiary *beneficiary, struct fault *f)
{
	struct batch *b = &r->batch;
	household_id(event, d->id);
	if (given_id_resolve(b, event, d, f) < 0 || keep_phone_maker(b, event, d, f) < 0)
		return -1;
	if (r->options.reads_files) {
		const int files = attach_fields(b->options.is_dry_run ? NULL : &b->client, event,
						f);
		if (files < 0)
			return -1;
		r->files += (unsigned)files;
	}
	return beneficiary_fields(&b->client, event, d->id, b->options.is_dry_run, beneficiary, f);
}

static int add(struct recording *r, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
	       unsigned line, bool needs_details, struct fault *f)
{
	struct defaults d = { r->batch.commune, clock_now_ms(), .needs_details = needs_details };
	struct beneficiary beneficiary;
	struct fields resolved = { 0 };
	memcpy(d.id, id, EVENT_ID_SIZE);
	int rc = fields_copy(&resolved, event, f) < 0 ? -1
						      : resolve(r, &resolved, &d, &beneficiary, f);
	if (rc == 0) {
		rc = batch_add(&r->batch, &resolved, &d, line, f);
		if (beneficiary.is_new)
			rc = settle_beneficiary(r, &beneficiary, rc, f);
	} else if (line) {
		fault_prefix(f, "line %u", line);
	}
	fields_clear(&resolved);
	return rc;
}

int recording_add(struct recording *r, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
		  unsigned line, struct fault *f)
{
	return add(r, event, id, line, false, f);
}

/* Most events are complete, so the check follows a failure, unless the attempt has side effects. */
int recording_add_complete(struct recording *r, const struct fields *event,
			   const uint8_t id[EVENT_ID_SIZE], unsigned line, struct fault *f)
{
	const char *commune = r->batch.commune;
	if (fields_value(event, "beneficiary") && !recording_is_complete(commune, event))
		return 0;
	if (add(r, event, id, line, true, f) == 0)
		return 1;
	return f->code == FAULT_INPUT && !recording_is_complete(commune, event) ? 0 : -1;
}

json_t *recording_result(const struct recording *r)
{
	const struct batch *b = &r->batch;
	json_t *result = json_pack(
		"{s:I, s:I, s:O, s:O, s:O}", "recorded", (json_int_t)b->result.recorded, "repeated",
		(json_int_t)b->result.known_before + (json_int_t)b->result.repeated, "events",
		r->events, "beneficiaries", r->beneficiaries, "warnings", b->result.warnings);
	if (b->options.is_dry_run)
		json_object_set_new(result, "would_record",
				    json_integer((json_int_t)b->result.would_record));
	return result;
}
