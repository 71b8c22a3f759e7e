/* Builds one planned event: resolves its citations, files, names and beneficiary, and queues it. */
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "proto/wire/unpack.h"

/* This hash replaces a file that is not stored yet. */
#define ATTACHMENT_STAND_IN "0000000000000000000000000000000000000000000000000000000000000000"

static Trac__Event *make_event(const struct fields *l, struct defaults *d, struct fault *f)
{
	struct buffer bytes = { .max = ENTRY_SIZE_MAX + 1024 };
	Trac__Event *e = fields_event(l, d, &bytes, d->id, f) < 0
				 ? nullptr
				 : event_open((struct span){ bytes.data, bytes.used }, f);
	buffer_clear(&bytes);
	return e;
}

static struct defaults find_defaults(const struct batch *b)
{
	return (struct defaults){ b->commune, clock_now_ms(), .is_copy = b->options.is_correction,
				  .needs_details = b->options.strictness == REFUSES_NOTICES };
}

/* --- trying --- */

static Trac__Event *try_event(const struct fields *event, struct defaults d, struct fault *f)
{
	struct fields copy = {};
	int rc = fields_copy(&copy, event, f);
	fields_drop(&copy, "beneficiary");
	fields_drop(&copy, "attachment");
	if (recording_ignores_serial(&copy))
		fields_drop(&copy, "serial");
	if (rc == 0 && fields_value(event, "attachment"))
		rc = fields_add(&copy, "attachment", ATTACHMENT_STAND_IN, f);
	Trac__Event *e = rc < 0 || given_id_validate(&copy, f) < 0 ? nullptr
								   : make_event(&copy, &d, f);
	fields_clear(&copy);
	return e;
}

static int check_event(const struct fields *event, struct defaults d, struct fault *f)
{
	if (hand_back_is_incomplete(event))
		return 0;
	Trac__Event *e = try_event(event, d, f);
	const int rc = e ? 0 : -1;
	unpack_free(e);
	return rc;
}

Trac__Event *action_try_event(const struct batch *b, const struct fields *event, struct fault *f)
{
	return try_event(event, find_defaults(b), f);
}

int action_check_event(const struct batch *b, const struct fields *event, struct fault *f)
{
	return check_event(event, find_defaults(b), f);
}

/* --- building --- */

/* One event on its way into the batch. */
struct building {
	struct batch *batch;
	const struct action *action;
	struct fields fields;
	struct defaults defaults;
	struct event_context context;
	struct beneficiary beneficiary;
};

/* The ids of a form are not the user's, so a retry need not equal its first attempt. */
static int set_id(struct building *e, struct fault *f)
{
	const struct action *a = e->action;
	const unsigned date = TRAC__GIVEN__GIVEN_DAY | TRAC__GIVEN__GIVEN_TIME;
	char hex[2 * EVENT_ID_SIZE + 1];
	fields_drop(&e->fields, "id");
	if (a->source == FROM_FORM || a->source == FROM_DIALOGUE || !fields_value(&a->fields, "id"))
		return 0;
	e->context.given = given_id_find_parts(&e->fields) & ~(a->has_assumed_date ? date : 0);
	e->context.made = nullptr;
	hex_write(hex, e->defaults.id, EVENT_ID_SIZE);
	return fields_add(&e->fields, "id", hex, f);
}

/* Released versions dropped the maker of a phone without a serial number, and a retry must equal
 * their event. */
static int keep_phone_maker(struct building *e, struct fault *f)
{
	struct fields *event = &e->fields;
	if (e->action->source != FROM_WORDS || !fields_value(event, "imei")
	    || fields_value(event, "serial") || !fields_value(event, "maker"))
		return 0;
	const struct kind *k = kind_by_name(fields_value(event, "kind"));
	const bool is_description = k->tag == TRAC__EVENT__BODY_IDENTIFIED;
	if (is_description ? fields_value(event, "brand") != NULL
			   : k->tag != TRAC__EVENT__BODY_RECEIVED)
		return 0;
	if (given_id_is_recorded(&e->batch->client, event))
		e->context.given &= ~TRAC__GIVEN__GIVEN_BODY;
	if (is_description)
		return fields_add(event, "brand", fields_value(event, "maker"), f);
	return recording_keep_maker(event, f);
}

static int resolve(struct building *e, struct fault *f)
{
	struct batch *b = e->batch;
	const bool is_dry_run = b->options.is_dry_run;
	if (warnings_read_codes(fields_value(&e->fields, FIELD_CONFIRM), &e->context.confirmed, f)
		    < 0
	    || set_id(e, f) < 0 || given_id_resolve(b, &e->fields, f) < 0
	    || keep_phone_maker(e, f) < 0 || recording_drop_placeholder(b, &e->fields, f) < 0
	    || (hand_back_is_incomplete(&e->fields) && hand_back_complete(b, &e->fields, f) < 0))
		return -1;
	const int files = b->options.reads_files
				  ? attach_fields(is_dry_run ? nullptr : &b->client, &e->fields, f)
				  : 0;
	if (files < 0)
		return -1;
	b->result.files += (unsigned)files;
	if (!b->options.gives_tokens)
		return 0;
	return beneficiary_fields(&b->client, &e->fields, e->defaults.id, is_dry_run,
				  &e->beneficiary, f);
}

static struct defaults find_own_defaults(struct batch *b, const struct action *a,
					 const struct planned_event *planned)
{
	const bool is_answered = a->source == FROM_FORM || a->source == FROM_DIALOGUE;
	const int64_t last_ms = b->count ? batch_event(b, b->count - 1)->recorded_ms : 0;
	struct defaults d = find_defaults(b);
	d.is_copy |= a->is_copy;
	d.date_needed = a->needs_date;
	memcpy(d.id, planned->id, sizeof d.id);
	/* A form asks for the commune if the node has none. */
	if (is_answered && !*b->commune)
		d.commune = fields_value(&planned->fields, "commune");
	/* The events of a form or of an edit keep their order within one date. */
	if ((is_answered || b->options.is_correction) && d.now_ms <= last_ms)
		d.now_ms = last_ms + 1;
	return d;
}

static Trac__Event *build(struct building *e, struct fault *f)
{
	e->defaults.coder = &(const struct coder){ batch_code_name, e->batch };
	e->defaults.now_ms = household_next_ms(e->batch, &e->fields, e->defaults.now_ms);
	Trac__Event *built = make_event(&e->fields, &e->defaults, f);
	e->defaults.coder = nullptr;
	if (!built || household_hide(e->batch, built, f) == 0)
		return built;
	unpack_free(built);
	return nullptr;
}

/* A new token is returned if its event is recorded or may be, and is deleted otherwise. */
static int settle_beneficiary(struct batch *b, const struct beneficiary *created, int rc,
			      struct fault *f)
{
	const struct acknowledgement *one;
	uint64_t next = b->result.acknowledged;
	bool is_recorded = false;
	if (rc == 0)
		rc = batch_send(b, f);
	while ((one = batch_acknowledgement(b, next++)))
		is_recorded |= !memcmp(one->id, created->event, EVENT_ID_SIZE);
	if (is_recorded || b->result.unsure)
		json_array_append_new(b->result.beneficiaries, json_string(created->token));
	else
		beneficiary_undo(&b->client, created);
	return rc;
}

int build_event(struct batch *b, const struct action *a, const struct planned_event *planned,
		struct event_context c, struct fault *f)
{
	struct building e = { b, a, .defaults = find_own_defaults(b, a, planned), .context = c };
	if (b->is_offline)
		return check_event(&planned->fields, e.defaults, f);
	int rc = fields_copy(&e.fields, &planned->fields, f) < 0 ? -1 : resolve(&e, f);
	Trac__Event *built = rc == 0 ? build(&e, f) : nullptr;
	fields_clear(&e.fields);
	if (!built && c.action)
		c.action->destroy(c.action);
	rc = built ? batch_add_event(b, built, e.context, f) : -1;
	return e.beneficiary.is_new && *e.beneficiary.token
		       ? settle_beneficiary(b, &e.beneficiary, rc, f)
		       : rc;
}
