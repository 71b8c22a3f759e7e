/*
 * An event is amended in two steps. A draft is built from its fields and the changes, like any new
 * event. Then only the changed fields are taken from that draft, so that the others stay exact.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/fields/body.h"
#include "cli/core/output/clock.h"
#include "proto/calendar/commune.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"
#include "proto/event/reflect.h"
#include "proto/history/history.h"
#include "proto/input/value.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"

static const char *const envelope[] = { "lot", "agreement", "operator" };

static const ProtobufCFieldDescriptor *find_field(const ProtobufCMessage *m, const char *name)
{
	char outer[FIELD_NAME_SIZE];
	snprintf(outer, sizeof outer, "%.*s", (int)strcspn(name, "."), name);
	return protobuf_c_message_descriptor_get_field_by_name(m->descriptor, outer);
}

static bool is_of_envelope(const char *name)
{
	for (size_t i = 0; i < sizeof envelope / sizeof *envelope; i++) {
		if (!strcmp(name, envelope[i]))
			return true;
	}
	return false;
}

/* Returns "price_cents" for "price". */
static const char *stored_name(const char *name, char out[FIELD_NAME_SIZE])
{
	const char *dot = strrchr(name, '.'), *last = dot ? dot + 1 : name;
	if (!value_own_field(last))
		return name;
	snprintf(out, FIELD_NAME_SIZE, "%.*s%s", (int)(last - name), name, value_own_field(last));
	return out;
}

int amend_read_fields(const Trac__Event *e, struct fields *out, struct fault *f)
{
	char date[30];
	civil_format(e->time_ms, event_zone(e), date);
	if (event_has_only_day(e) || event_is_dated_by_day(e))
		date[strlen("2026-03-02")] = '\0';
	int rc = fields_add(out, "date", date, f);
	if (rc == 0 && e->estimated)
		rc = fields_add(out, FIELD_ESTIMATED, "yes", f);
	for (size_t i = 0; rc == 0 && i < sizeof envelope / sizeof *envelope; i++) {
		const ProtobufCFieldDescriptor *field = find_field(&e->base, envelope[i]);
		if (field_count(&e->base, field))
			rc = fields_add(out, envelope[i], field_text(&e->base, field, 0), f);
	}
	return rc < 0 ? -1 : body_fields(e, out, f);
}

static int clear_unless_changed(struct fields *changes, const char *name, struct fault *f)
{
	return fields_value(changes, name) ? 0 : fields_add(changes, name, "", f);
}

/* Clears the fields that the draft derives from a new technique. */
static int complete_technique(const Trac__DataErased *b, struct fields *changes, struct fault *f)
{
	if (clear_unless_changed(changes, "level", f) < 0)
		return -1;
	if (b->has_technique || !fields_are_reset(changes))
		return 0;
	if (!b->has_verification && clear_unless_changed(changes, "verification", f) < 0)
		return -1;
	if (!b->tool && clear_unless_changed(changes, "tool", f) < 0)
		return -1;
	if (!b->medium || !b->medium->type || b->medium->type == TRAC__MEDIUM_TYPE__MEDIUM_OTHER)
		return clear_unless_changed(changes, "medium.type", f);
	return 0;
}

/* Adds the changes that others imply. */
static int complete_changes(const Trac__Event *e, const char *home, struct fields *changes,
			    struct fault *f)
{
	const char *donor = fields_value(changes, "donor"), *mode = fields_value(changes, "mode");
	const char *date = fields_value(changes, "date");
	struct donor known = { 0 };
	if (date && (!*date || (strchr(date, ':') && event_is_dated_by_day(e))))
		return fault_set(f, FAULT_INPUT, "%1s must be a day, such as 2026-03-02", "date");
	/* A date that somebody gives is no longer an estimate. */
	if (date && e->estimated && !fields_value(changes, FIELD_ESTIMATED)
	    && fields_add(changes, FIELD_ESTIMATED, "", f) < 0)
		return -1;
	if (fields_value(changes, "technique") && e->body_case == TRAC__EVENT__BODY_DATA_ERASED
	    && complete_technique(e->data_erased, changes, f) < 0)
		return -1;
	if (mode && word_value(&trac__mode__descriptor, mode) == TRAC__MODE__DONATION
	    && fields_add(changes, "price_cents", "", f) < 0)
		return -1;
	if (donor && *donor && !who_is_private(changes) && donor_find(home, donor, &known, f) < 0)
		return -1;
	if (*known.number && fields_set(changes, "donor", known.number, f) < 0)
		return -1;
	if (fields_value(changes, "donor_type"))
		return 0;
	if (known.type)
		return fields_add(changes, "donor_type",
				  word_of(&trac__donor_type__descriptor, known.type, false), f);
	if (*known.number && event_donor_type(e) == TRAC__DONOR_TYPE__INDIVIDUAL)
		return fault_set(
			f, FAULT_INPUT,
			"the former donor was a private person, so %1s must be corrected too",
			"donor_type");
	return 0;
}

/* A change such as medium.serial applies to the only element of a list. Its joined form is
 * therefore replaced with one field for each of its values. */
static int split_element(const Trac__Event *e, const char *name, struct fields *all,
			 struct fault *f)
{
	const struct kind *kind;
	const ProtobufCMessage *body = event_body(e, &kind);
	const ProtobufCFieldDescriptor *list = find_field(body, name);
	if (!strchr(name, '.') || !list || list->label != PROTOBUF_C_LABEL_REPEATED)
		return 0;
	if (field_count(body, list) > 1)
		return fault_set(f, FAULT_INPUT,
				 "%1s could mean several items of this event. Give all of them "
				 "again, with one %1s= for each",
				 name, list->name);
	if (!fields_value(all, list->name))
		return 0;
	fields_drop(all, list->name);
	json_t *whole = body_json(e);
	json_t *element = json_pack("{s:O}", list->name,
				    json_array_get(json_object_get(whole, list->name), 0));
	char *text = json_dumps(element, 0);
	const int rc = fields_from_json(all, text, strlen(text), f);
	free(text);
	json_decref(element);
	json_decref(whole);
	return rc;
}

/* A draft needs an identifier, but that is not taken from it. */
static int merge_fields(const Trac__Event *e, const struct fields *changes, struct fields *out,
			struct fault *f)
{
	char name[FIELD_NAME_SIZE];
	if (fields_add(out, "kind", kind_by_tag(e->body_case)->name, f) < 0
	    || amend_read_fields(e, out, f) < 0
	    || (e->n_device && fields_add(out, "serial", "5CD1234XYZ", f) < 0))
		return -1;
	for (unsigned i = 0; i < changes->count; i++) {
		if (split_element(e, changes->at[i].name, out, f) < 0)
			return -1;
		fields_drop(out, stored_name(changes->at[i].name, name));
	}
	for (const struct field *c = changes->at; c < changes->at + changes->count; c++) {
		if (*c->value && fields_add(out, c->name, c->value, f) < 0)
			return -1;
	}
	return 0;
}

/* Replaces the names of people with their codes. Unless names are stored, only a code that the
 * event has already is used, so that the same person is no change. */
static int code_names(const Trac__Event *e, struct fields *all, const struct fields *changes,
		      struct people *book, bool stores_names, struct fault *f)
{
	struct fields present = { 0 };
	int rc = amend_read_fields(e, &present, f);
	for (const struct field *c = changes->at; rc == 0 && c < changes->at + changes->count;
	     c++) {
		if (!who_is_named(all, c))
			continue;
		const struct people_row *known = people_find(book, c->value);
		const char *code = fields_value(&present, c->name);
		const struct people_row *former = code ? people_find(book, code) : NULL;
		/* Merged entries have different codes, but the same name. */
		if (!known || !former || strcmp(known->name, former->name) != 0)
			code = stores_names ? people_code(book, c->value, f) : c->value;
		else if (!strcmp(known->code, PEOPLE_NOBODY))
			code = c->value;
		rc = code ? fields_set(all, c->name, code, f) : -1;
	}
	fields_clear(&present);
	return rc;
}

/* Returns the event in a buffer, which it frees, or NULL. */
static Trac__Event *open_buffer(struct buffer *bytes, int rc, struct fault *f)
{
	if (rc == 0)
		rc = buffer_check(bytes, FAULT_WORDS("the event"), f);
	Trac__Event *e = rc < 0 ? NULL : event_open((struct span){ bytes->data, bytes->used }, f);
	buffer_clear(bytes);
	return e;
}

static Trac__Event *duplicate(const Trac__Event *e, struct fault *f)
{
	struct buffer bytes = { .max = SIZE_MAX };
	pack(e, &bytes);
	return open_buffer(&bytes, 0, f);
}

static Trac__Event *make_draft(const Trac__Event *e, const struct fields *all, struct fault *f)
{
	struct defaults d = { .commune = e->commune, .now_ms = clock_now_ms() };
	struct buffer bytes = { .max = SIZE_MAX };
	/* After a restore, a hand-over may have lost its mode. */
	d.is_copy = event_check_mode(e, &(struct fault){}) < 0;
	return open_buffer(&bytes, fields_event(all, &d, &bytes, d.id, f), f);
}

/* The message then borrows the value. */
static void copy_field(ProtobufCMessage *to, const ProtobufCMessage *from,
		       const ProtobufCFieldDescriptor *field)
{
	const bool is_list = field->label == PROTOBUF_C_LABEL_REPEATED;
	memcpy((uint8_t *)to + field->offset, (const uint8_t *)from + field->offset,
	       is_list ? sizeof(void *) : field_value_size(field));
	if (field->quantifier_offset)
		memcpy((uint8_t *)to + field->quantifier_offset,
		       (const uint8_t *)from + field->quantifier_offset,
		       is_list ? sizeof(size_t) : sizeof(protobuf_c_boolean));
}

/* A date is compared as precisely as it was typed. */
static bool is_same_date(const Trac__Event *e, const Trac__Event *draft, const char *typed)
{
	return strchr(typed, ':') ? e->time_ms / 1000 == draft->time_ms / 1000
				  : event_day(e) == event_day(draft);
}

static int take_change(Trac__Event *to, const Trac__Event *draft, const struct field *change,
		       struct fault *f)
{
	const struct kind *kind;
	char room[FIELD_NAME_SIZE];
	const char *name = stored_name(change->name, room);
	ProtobufCMessage *body = (ProtobufCMessage *)event_body(to, &kind);
	if (!strcmp(name, "date")) {
		if (is_same_date(to, draft, change->value))
			return 0;
		to->time_ms = draft->time_ms;
		to->zone_minutes = draft->zone_minutes;
		to->recorded_ms = to->time_ms > to->recorded_ms ? to->time_ms : to->recorded_ms;
	} else if (is_of_envelope(name) || !strcmp(name, FIELD_ESTIMATED)) {
		copy_field(&to->base, &draft->base, find_field(&to->base, name));
	} else if (find_field(body, name)) {
		copy_field(body, event_body(draft, &kind), find_field(body, name));
	} else {
		return fault_set(f, FAULT_INPUT,
				 "%1s cannot be edited. Undo the event, and record it again",
				 change->name);
	}
	return 0;
}

static Trac__Event *take_changes(const Trac__Event *e, const Trac__Event *draft,
				 const struct fields *changes, struct fault *f)
{
	const struct kind *kind;
	const ProtobufCMessage *body = event_body(e, &kind);
	Trac__Event copy = *e;
	void *own_body = malloc(body->descriptor->sizeof_message);
	/* All bodies share one pointer. */
	copy.received = memcpy(own_body, body, body->descriptor->sizeof_message);
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < changes->count; i++)
		rc = take_change(&copy, draft, &changes->at[i], f);
	Trac__Event *result = rc < 0 ? NULL : duplicate(&copy, f);
	free(own_body);
	return result;
}

Trac__Event *amend_event(const Trac__Event *e, const struct fields *changes, struct people *book,
			 bool stores_names, struct fault *f)
{
	struct fields wanted = { 0 }, all = { 0 };
	const bool is_complete = fields_check_typed(changes, kind_by_tag(e->body_case), f) == 0
				 && fields_copy(&wanted, changes, f) == 0
				 && complete_changes(e, book->home, &wanted, f) == 0
				 && merge_fields(e, &wanted, &all, f) == 0
				 && code_names(e, &all, &wanted, book, stores_names, f) == 0;
	Trac__Event *draft = is_complete ? make_draft(e, &all, f) : NULL;
	Trac__Event *result = draft ? take_changes(e, draft, &wanted, f) : NULL;
	unpack_free(draft);
	fields_clear(&all);
	fields_clear(&wanted);
	return result;
}
