/* Resolves the ids, citations, files and beneficiaries of an event, and adds it to a batch. */
#include <string.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/recording/beneficiary.h"
#include "cli/core/recording/internal.h"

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
	return validate((struct defaults){ b->commune, .needs_details = b->options.strictness
									== REFUSES_NOTICES },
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
static int settle_beneficiary(struct batch *b, const struct beneficiary *created, int rc,
			      struct fault *f)
{
	if (rc == 0)
		rc = batch_send(b, f);
	const struct acknowledgement *last = batch_acknowledgement(b, b->result.acknowledged - 1);
	const bool is_recorded = last && !memcmp(last->id, created->event, EVENT_ID_SIZE);
	if (*created->token && (is_recorded || b->result.unsure))
		json_array_append_new(b->result.beneficiaries, json_string(created->token));
	else if (*created->token)
		beneficiary_undo(&b->client, created);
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

static int resolve(struct batch *b, struct fields *event, struct defaults *d,
		   struct beneficiary *beneficiary, struct fault *f)
{
	const bool is_dry_run = b->options.is_dry_run;
	if (given_id_resolve(b, event, d, f) < 0 || keep_phone_maker(b, event, d, f) < 0)
		return -1;
	const int files = b->options.reads_files
				  ? attach_fields(is_dry_run ? NULL : &b->client, event, f)
				  : 0;
	if (files < 0)
		return -1;
	b->result.files += (unsigned)files;
	return beneficiary_fields(&b->client, event, d->id, is_dry_run, beneficiary, f);
}

int batch_add_typed(struct batch *b, const struct fields *event, struct defaults d, struct fault *f)
{
	struct beneficiary beneficiary;
	struct fields resolved = { 0 };
	d.commune = b->commune;
	d.now_ms = clock_now_ms();
	int rc = fields_copy(&resolved, event, f) < 0 ? -1
						      : resolve(b, &resolved, &d, &beneficiary, f);
	if (rc == 0) {
		rc = batch_add(b, &resolved, &d, b->line, f);
		if (beneficiary.is_new && !b->options.is_dry_run)
			rc = settle_beneficiary(b, &beneficiary, rc, f);
	} else if (b->line) {
		fault_prefix(f, "line %u", b->line);
	}
	fields_clear(&resolved);
	return rc;
}
