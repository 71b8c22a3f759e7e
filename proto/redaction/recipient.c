/* Tells what a log keeps of an event about who got a device. */
#include "proto/redaction/recipient.h"

#include <string.h>

#include "proto/event/event.h"
#include "proto/event/kind.h"
#include "proto/wire/unpack.h"

static bool is_given(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
}

/* What is not named here stays, and so does each field that a later version adds. */
static void hide_given(Trac__MadeAvailable *b, enum stays what)
{
	const Trac__MadeAvailable all = *b;
	trac__made_available__init(b);
	b->has_recipient_type = all.has_recipient_type;
	b->recipient_type = all.recipient_type;
	b->has_warranty_months = all.has_warranty_months;
	b->warranty_months = all.warranty_months;
	b->has_to_owner = all.has_to_owner;
	b->to_owner = all.to_owner;
	b->has_exchange = all.has_exchange;
	b->exchange = all.exchange;
	/* Others have to know that a lent device comes back. */
	if (what < STAYS_PRICE || mode_is_lent(all.mode)) {
		b->has_mode = all.has_mode;
		b->mode = all.mode;
	}
	if (what < STAYS_PRICE) {
		b->has_price_cents = all.has_price_cents;
		b->price_cents = all.price_cents;
	}
}

static bool commits(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN &&
		e->training_given->has_commitment;
}

bool recipient_hides_device(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN ||
	       e->body_case == TRAC__EVENT__BODY_SATISFACTION_RECORDED;
}

bool recipient_is_told(const Trac__Event *e)
{
	if (is_given(e))
		return e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER;
	if (recipient_hides_device(e))
		return e->n_device > 0 || commits(e);
	return e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED ||
	       e->body_case == TRAC__EVENT__BODY_RESERVED;
}

bool recipient_has_details(const Trac__Event *e)
{
	if (!is_given(e))
		return !e->has_kept && recipient_is_told(e);
	const Trac__MadeAvailable *b = e->made_available;
	return b->has_public_ || b->department || b->has_commitment || b->has_prescriber_type ||
	       b->has_priority_district || b->need || b->has_charter_signed || b->prescriber;
}

const char *recipient_name(const Trac__Event *e)
{
	return is_given(e) ? e->made_available->person : NULL;
}

void recipient_hide(Trac__Event *e, enum stays what)
{
	if (is_given(e))
		e->made_available->person = NULL;
	if (what == STAYS_NAME || (!is_given(e) && !recipient_is_told(e)))
		return;
	if (is_given(e)) {
		hide_given(e->made_available, what);
	} else if (e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED) {
		e->need_requested->need = NULL;
		e->need_requested->has_public_ = false;
	} else if (e->body_case == TRAC__EVENT__BODY_RESERVED) {
		e->reserved->need = NULL;
	} else {
		e->n_device = 0;
		if (commits(e))
			e->training_given->has_commitment = false;
	}
}

enum stays recipient_stays(const Trac__Event *logged)
{
	const Trac__MadeAvailable *b = is_given(logged) ? logged->made_available : NULL;
	if (!logged->has_kept)
		return STAYS_NAME;
	return b && !b->has_price_cents && (!b->has_mode || mode_is_lent(b->mode)) ? STAYS_PRICE :
		STAYS_HOUSEHOLD;
}

bool recipient_is_shown(const Trac__Event *logged)
{
	return !logged->has_kept && recipient_is_told(logged);
}

void recipient_complete(Trac__Event *typed, const Trac__Event *logged)
{
	if (logged->n_device > 0) {
		typed->n_device = logged->n_device;
		typed->device = logged->device;
	}
	typed->lot = logged->lot;
	typed->agreement = logged->agreement;
	typed->has_erases = logged->has_erases;
	typed->erases = logged->erases;
	typed->has_moved = logged->has_moved;
	typed->moved = logged->moved;
}

Trac__Event *recipient_hidden(const Trac__Event *e, enum stays what, struct recipient_draft *out)
{
	const struct kind *k;
	const ProtobufCMessage *body = event_body(e, &k);
	memcpy(&out->body, body, body->descriptor->sizeof_message);
	out->event = *e;
	out->event.made_available = &out->body.made_available;
	recipient_hide(&out->event, what);
	return &out->event;
}

void recipient_audited(const Trac__Event *typed, struct buffer *out)
{
	struct recipient_draft d;
	Trac__Event *const e = recipient_hidden(typed, STAYS_NAME, &d);
	e->operator_ = e->lot = e->agreement = NULL;
	e->n_attachment = 0;
	e->has_erases = false;
	pack(e, out);
}

bool event_is_dated_by_day(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	       || e->body_case == TRAC__EVENT__BODY_RETURNED
	       || e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN;
}
