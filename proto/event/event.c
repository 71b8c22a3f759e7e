/* Checks events before they are recorded, and decodes the entries of all logs. */
#include "proto/event/event.h"

#include <string.h>

#include "proto/event/check.h"
#include "proto/event/keys.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "proto/wire/value.h"

static const char event_too_old[] = FAULT_WORDS("%1s is %s, but events before 2020 cannot be recorded. If "
					 "the date is right, skip this event. Otherwise, correct "
					 "the year or this machine's clock");
const char event_needs_device[] = FAULT_WORDS("%1s needs a device: give its serial, imei, uuid, label or "
					      "another identifier");

#define ZONE_MAX 840

Trac__Event *event_open(struct span bytes, struct fault *f)
{
	if (bytes.size > ENTRY_SIZE_MAX) {
		fault_set(f, FAULT_INPUT, "the event has %zu bytes: at most %d fit into an entry "
					  "of the log",
			  bytes.size, ENTRY_SIZE_MAX);
		return NULL;
	}
	return unpack(&trac__event__descriptor, bytes, UNPACK_KEEP_UNKNOWN, f);
}

bool event_has_body(struct span bytes)
{
	struct reader r;
	struct value v;
	reader_init(&r, bytes.data, bytes.size);
	while (r.left > 0 && value_read(&r, &v)) {
		const ProtobufCFieldDescriptor *field =
			protobuf_c_message_descriptor_get_field(&trac__event__descriptor, v.number);
		if (field && field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
			return true;
	}
	return false;
}

/* Checks that a time is not before 2020 and not in the future. zone: in which people read it. */
static int check_moment(const char *name, int64_t ms, int64_t now_ms, int zone, struct fault *f)
{
	char text[30], now[30];
	bool early = ms < EVENT_TIME_MIN_MS;
	if (!early && (ms <= now_ms || ms - now_ms <= EVENT_FUTURE_MAX_MS))
		return 0;
	civil_format(ms, zone, text);
	civil_format(now_ms, zone, now);
	if (early) {
		fault_set(f, FAULT_INPUT, event_too_old, name, text);
		return fault_add_cause(f, CAUSE_TOO_OLD);
	}
	return fault_set(f, FAULT_INPUT, "%1s is %s, which is in the future (the clock here shows "
			 "%s): give the date on which it happened", name, text, now);
}

static int check_times(const Trac__Event *e, int64_t now_ms, struct fault *f)
{
	if (!e->has_time_ms)
		return fault_set(f, FAULT_INPUT, "date is missing: give the date of the event");
	if (!e->has_recorded_ms)
		return fault_set(f, FAULT_INPUT, "recorded_ms, the time of recording, is missing");
	if (!e->has_zone_minutes || e->zone_minutes < -ZONE_MAX || e->zone_minutes > ZONE_MAX)
		return fault_set(f, FAULT_INPUT, "the field zone_minutes is missing or out of "
						 "range (read as %d). Give local time minus UTC, "
						 "in minutes, between -%d and %d",
				 e->zone_minutes, ZONE_MAX, ZONE_MAX);
	if (check_moment("date", e->time_ms, now_ms, e->zone_minutes, f) < 0)
		return -1;
	return check_moment("recorded_ms", e->recorded_ms, now_ms, e->zone_minutes, f);
}

/* Checks the texts and attachments of the envelope. */
static int check_envelope(const Trac__Event *e, struct fault *f)
{
	const struct {
		const char *name, *text;
	} texts[] = {
		{ "commune", e->commune },
		{ "operator", e->operator_ },
		{ "lot", e->lot },
		{ "agreement", e->agreement },
	};
	if (e->has_salt)
		return fault_set(f, FAULT_INPUT, "the field salt is added by tracd: leave it out "
						 "of the event");
	if (e->hand_overs || e->has_kept || e->has_moved)
		return fault_set(f, FAULT_INPUT, "remove the field hand_overs from the event: only "
						 "tracd may set this field");
	if (e->has_erases || e->n_gap || e->n_cleared)
		return fault_set(f, FAULT_INPUT, "you cannot directly record an event that removes "
				 "a name from the log. Run trac privacy erase instead");
	if (!e->commune)
		return fault_set(f, FAULT_INPUT, event_missing_because, "commune",
				 FAULT_WORDS("give the INSEE code of the place"));
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		if (!texts[i].text)
			continue;
		const char *why = text_refusal(texts[i].name, texts[i].text);
		if (why)
			return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", texts[i].name,
					 quote_text(texts[i].text).text, why);
	}
	if (e->n_attachment > EVENT_ATTACHMENTS_MAX)
		return fault_set(f, FAULT_INPUT, "the event has %zu attachments: at most %d fit "
						 "into one event",
				 e->n_attachment, EVENT_ATTACHMENTS_MAX);
	for (size_t i = 0; i < e->n_attachment; i++) {
		const ProtobufCMessage *m = &e->attachment[i]->base;
		if (message_check(m, message_rules(m->descriptor), "attachment", true, f) < 0)
			return -1;
	}
	return 0;
}

/* Checks an identifier of the device: well formed, not junk, and with a scope where it needs
 * one. */
static int check_identifier(const Trac__Identifier *i, const char *where, struct fault *f)
{
	if (message_check(&i->base, message_rules(i->base.descriptor), where, true, f) < 0)
		return -1;
	struct ident id;
	ident_normalise(i, &id);
	if (!id.junk && (i->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG || i->scope))
		return 0;
	const char *word = word_of(&trac__identifier_kind__descriptor, i->kind, false);
	const char *why = id.junk ? ident_form_refusal(i->kind, i->value) : NULL;
	if (why)
		return fault_set(f, FAULT_INPUT, "%1s %1s \"%s\": %s", where, word,
				 quote_text(i->value).text, why);
	if (id.junk)
		return fault_set(f, FAULT_INPUT, "%1s %1s \"%s\" is a manufacturer's placeholder "
				 "or is malformed, so it identifies nothing. Give another "
				 "identifier, such as a label of your own", where, word,
				 quote_text(i->value).text);
	return fault_set(f, FAULT_INPUT, "%1s %1s \"%s\" is an inventory number. Add the field %1s "
					 "to specify which donor assigned this number",
					 where, word, quote_text(i->value).text, "scope");
}

static int check_device(const Trac__Event *e, const struct kind *k, struct fault *f)
{
	if (k->needs_device && e->n_device == 0 && !event_disk_recipient(e)) {
		fault_set(f, FAULT_INPUT, event_needs_device, k->name);
		return fault_set_field(f, "serial");
	}
	if (e->n_device > EVENT_IDENTIFIERS_MAX)
		return fault_set(f, FAULT_INPUT, "the device has %zu identifiers: at most %d fit "
						 "into one event",
				 e->n_device, EVENT_IDENTIFIERS_MAX);
	for (size_t i = 0; i < e->n_device; i++) {
		if (check_identifier(e->device[i], "device", f) < 0)
			return -1;
	}
	if (k->tag != TRAC__EVENT__BODY_IDENTITY_LINKED)
		return 0;
	if (check_identifier(e->identity_linked->a, "identity_linked.a", f) < 0)
		return -1;
	return check_identifier(e->identity_linked->b, "identity_linked.b", f);
}

static int check_opened(const Trac__Event *e, int64_t now_ms, bool needs_details, struct fault *f)
{
	if (!e->has_id || e->id.len != EVENT_ID_SIZE)
		return fault_set(f, FAULT_INPUT, "the event id has %zu bytes: it must have %d",
				 e->has_id ? e->id.len : 0, EVENT_ID_SIZE);
	const struct kind *k;
	const ProtobufCMessage *body = event_body(e, &k);
	if (!body)
		return fault_set(f, FAULT_INPUT, "the kind of event is missing or unknown: specify "
				 "what happened (collected, received, audited, ...)");
	if (check_times(e, now_ms, f) < 0 || check_envelope(e, f) < 0)
		return -1;
	if (message_check(body, k->field, k->name, needs_details, f) < 0
	    || (needs_details && kind_check_details(e, f) < 0) || kind_check(e, k, f) < 0)
		return -1;
	return check_device(e, k, f);
}

static Trac__Event *open_checked(struct span bytes, int64_t now_ms, bool needs_details,
				 struct fault *f)
{
	if (bytes.size > ENTRY_SIZE_MAX) {
		fault_set(f, FAULT_INPUT, "the event has %zu bytes: at most %d fit into an entry "
					  "of the log",
			  bytes.size, ENTRY_SIZE_MAX);
		return NULL;
	}
	Trac__Event *e = unpack(&trac__event__descriptor, bytes, UNPACK_STRICT, f);
	if (!e) {
		fault_prefix(f, "event");
		return NULL;
	}
	if (check_opened(e, now_ms, needs_details, f) < 0) {
		unpack_free(e);
		return NULL;
	}
	return e;
}

Trac__Event *event_checked(struct span bytes, int64_t now_ms, struct fault *f)
{
	return open_checked(bytes, now_ms, false, f);
}

int event_check_complete(struct span bytes, int64_t now_ms, struct fault *f)
{
	Trac__Event *e = open_checked(bytes, now_ms, true, f);
	unpack_free(e);
	return e ? 0 : -1;
}
