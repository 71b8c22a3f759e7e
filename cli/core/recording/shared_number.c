/*
 * Keeps one history for a shipped device that has only an inventory number. Each workshop has its
 * own code for that number, so the shipment and the arrival also carry its shared code.
 */
#include <string.h>

#include "cli/core/recording/internal.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"

static bool is_between_workshops(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		return e->received->origin == TRAC__ORIGIN__NETWORK;
	return e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
	       || e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
}

/* Returns a readable inventory number, if the event has no other kind of identifier. */
static const Trac__Identifier *find_only_number(const Trac__Event *e)
{
	const Trac__Identifier *number = NULL;
	struct alias code;
	for (size_t i = 0; i < e->n_device; i++) {
		if (e->device[i]->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG)
			return NULL;
		if (!number && !alias_read(e->device[i]->value, &code))
			number = e->device[i];
	}
	return number;
}

static bool is_identified_otherwise(const struct life *l, const struct ident *number)
{
	bool has_number = false, has_other = false;
	for (const struct ident *id = l->ident; id < l->ident + l->ident_count; id++) {
		has_number |= ident_same(id, number);
		has_other |= !id->junk
			     && (id->kind == TRAC__IDENTIFIER_KIND__SERIAL
				 || id->kind == TRAC__IDENTIFIER_KIND__IMEI);
	}
	return has_number && has_other;
}

/* Returns true if the device has a serial number or an IMEI. */
static bool has_public_identifier(struct batch *b, const Trac__Identifier *number)
{
	struct history h;
	struct ident id;
	bool has_one = false;
	ident_normalise(number, &id);
	event_set_fold(&b->queue->events, number->value, EVENT_SET_ALL, &h);
	for (unsigned i = 0; i < h.lives.count; i++)
		has_one |= is_identified_otherwise(&h.lives.life[i], &id);
	history_clear(&h);
	return has_one;
}

static int add_identifier(struct queued_event *one, Trac__Identifier added, struct fault *f)
{
	Trac__Identifier *list[EVENT_IDENTIFIERS_MAX];
	Trac__Event e = *one->event;
	for (size_t i = 0; i < e.n_device; i++) {
		if (strcmp(e.device[i]->value, added.value) == 0)
			return 0;
		list[i] = e.device[i];
	}
	list[e.n_device++] = &added;
	e.device = list;
	Trac__Event *longer = event_copy(&e, f);
	if (!longer)
		return -1;
	unpack_free(one->event);
	one->event = longer;
	return 0;
}

int share_inventory_number(struct batch *b, struct queued_event *one, struct fault *f)
{
	const Trac__Event *e = one->event;
	const Trac__Identifier *number = is_between_workshops(e) ? find_only_number(e) : NULL;
	struct serial_readings readings;
	if (!number || e->n_device >= EVENT_IDENTIFIERS_MAX)
		return 0;
	serial_readings(number->value, &readings);
	if (readings.count == 0 || has_public_identifier(b, number))
		return 0;
	Trac__Identifier shared = *number;
	shared.value = readings.code[0].text;
	return add_identifier(one, shared, f);
}
