/* The fields of an event: typed, in JSON, and made into a checked event. */
#include "cli/core/fields/fields.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/day.h"
#include "cli/core/output/typed_text.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/event/unstated.h"
#include "proto/event/wipe.h"
#include "proto/ident/fold.h"
#include "proto/ident/ident.h"
#include "proto/input/input.h"
#include "proto/input/value.h"
#include "proto/redaction/leaves.h"
#include "proto/wire/unpack.h"

void fields_clear(struct fields *l)
{
	for (unsigned i = 0; i < l->count; i++) {
		free(l->at[i].name);
		free(l->at[i].value);
	}
	if (l->empty)
		fields_clear(l->empty);
	free(l->empty);
	free(l->at);
	*l = (struct fields){ 0 };
}

int fields_add(struct fields *l, const char *name, const char *value, struct fault *f)
{
	if (l->count == FIELDS_MAX)
		return fault_set(f, FAULT_INPUT, "the event has more than %d fields. Split it into "
						 "several events",
				 FIELDS_MAX);
	ARRAY_MORE(l->at, l->count, l->room);
	l->at[l->count++] = (struct field){ strdup(name), strdup(value) };
	return 0;
}

int fields_add_text(struct fields *l, const char *name, const char *value, struct fault *f)
{
	return fields_add(l, name, value, f) < 0
		       ? -1
		       : typed_text_clean(name, l->at[l->count - 1].value, f);
}

void fields_mark_empty(struct fields *l, const char *name)
{
	if (!l->empty)
		l->empty = calloc(1, sizeof *l->empty);
	/* A list that is full already marks more fields than any event has. */
	fields_add(l->empty, name, "", &(struct fault){ 0 });
}

void fields_drop_at(struct fields *l, unsigned place)
{
	free(l->at[place].name);
	free(l->at[place].value);
	l->count--;
	memmove(l->at + place, l->at + place + 1, (l->count - place) * sizeof *l->at);
}

void fields_drop(struct fields *l, const char *name)
{
	for (unsigned i = l->count; i-- > 0;) {
		if (!strcmp(l->at[i].name, name))
			fields_drop_at(l, i);
	}
}

int fields_copy(struct fields *to, const struct fields *from, struct fault *f)
{
	for (unsigned i = 0; from->empty && i < from->empty->count; i++)
		fields_mark_empty(to, from->empty->at[i].name);
	for (unsigned i = 0; i < from->count; i++) {
		if (fields_add(to, from->at[i].name, from->at[i].value, f) < 0)
			return -1;
	}
	return 0;
}

void fields_cut(struct fields *l, unsigned count)
{
	while (l->count > count)
		fields_drop_at(l, l->count - 1);
}

int fields_set(struct fields *l, const char *name, const char *value, struct fault *f)
{
	for (unsigned i = 0; i < l->count; i++) {
		if (strcmp(l->at[i].name, name))
			continue;
		char *copy = strdup(value);
		free(l->at[i].value);
		l->at[i].value = copy;
		return 0;
	}
	return fields_add(l, name, value, f);
}

int fields_add_argument(struct fields *l, const char *name, const char *value, struct fault *f)
{
	static const char *const days[] = { "date", "day", "jour", "due", "until", "échéance" };
	char day[TIME_TEXT];
	const char *suffix = strrchr(name, '_');
	bool is_day = suffix && !strcmp(suffix, "_on");
	for (size_t i = 0; i < sizeof days / sizeof *days; i++)
		is_day |= word_is(name, days[i]);
	return fields_add_text(l, name, is_day ? day_resolve(value, day) : value, f);
}

int fields_add_typed(struct fields *l, const struct kind *k, const char *word, struct fault *f)
{
	char typed[FIELD_NAME_SIZE], name[FIELD_NAME_SIZE];
	const size_t size = strcspn(word, "=");
	if (!word[size] || !size)
		return fault_set(f, FAULT_USAGE, "\"%s\" is not FIELD=VALUE", quote_text(word).text);
	if (size >= sizeof typed)
		return fault_set(f, FAULT_USAGE, "unknown field \"%s\": the name is too long",
				 quote_text(word).text);
	snprintf(typed, sizeof typed, "%.*s", (int)size, word);
	if (field_typed(k, typed, name, f) < 0)
		return -1;
	return fields_add_argument(l, name, word + size + 1, f);
}

/* The kind of event that these words say; NULL: none of them does. */
static const struct kind *kind_typed(char *const *word, int count)
{
	for (int i = 0; i < count; i++) {
		const size_t size = strcspn(word[i], "=");
		char name[FIELD_NAME_SIZE];
		snprintf(name, sizeof name, "%.*s", (int)size, word[i]);
		if (word[i][size] && (word_is(name, "kind") || word_is(name, field_label("kind", true))))
			return kind_by_name(word[i] + size + 1);
	}
	return NULL;
}

int fields_check_structure(const char *name, const char *value, struct fault *f)
{
	char digits[VALUE_TEXT_SIZE];
	struct fault ignored;
	if ((strcmp(name, "donor") && strcmp(name, "recipient"))
	    || value_text(name, name, value, digits, &ignored) != 0 || siret_is_valid(digits))
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\" is not a valid SIREN or SIRET: its check "
					 "digit does not match. Look for a typing error",
					 name, quote_text(value).text);
}

int fields_check_new_serial(const char *name, const char *value, struct fault *f)
{
	const char *why = !strcmp(name, "serial") || !strcmp(name, "medium.serial")
		? ident_serial_refusal(value) : NULL;
	if (!why)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", name, quote_text(value).text, why);
}

int fields_check_serial(const char *name, const char *value, struct fault *f)
{
	if (strcmp(name, "serial") || !ident_is_several(value))
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\" names several devices. Give the serial of one "
					 "device, and record each one separately",
					 name, quote_text(value).text);
}

int fields_check_typed(const struct fields *l, const struct kind *k, struct fault *f)
{
	char name[FIELD_NAME_SIZE], other[FIELD_NAME_SIZE];
	const char *kind = fields_value(l, "kind");
	if (kind)
		k = kind_by_name(kind);
	for (unsigned i = 0; i < l->count; i++) {
		if (fields_check_structure(l->at[i].name, l->at[i].value, f) < 0
		    || fields_check_serial(l->at[i].name, l->at[i].value, f) < 0)
			return -1;
		if (!field_is_single(k, l->at[i].name, name))
			continue;
		for (unsigned j = 0; j < i; j++) {
			if (field_is_single(k, l->at[j].name, other) && !strcmp(name, other))
				return fault_set(f, FAULT_INPUT,
					"%1s is given twice, as \"%s\" and \"%s\". Remove one of "
					"them", name, quote_text(l->at[j].value).text,
						 quote_text(l->at[i].value).text);
		}
	}
	return 0;
}

int fields_add_words(struct fields *l, const struct kind *k, char *const *word, int count,
		     struct fault *f)
{
	const struct kind *typed = kind_typed(word, count);
	for (int i = 0; i < count; i++) {
		if (fields_add_typed(l, typed ? typed : k, word[i], f) < 0)
			return -1;
	}
	return 0;
}

const char *fields_value(const struct fields *l, const char *name)
{
	for (unsigned i = 0; i < l->count; i++) {
		/* The first letter spares an import most calls of strcmp(). */
		if (*l->at[i].name == *name && !strcmp(l->at[i].name, name))
			return l->at[i].value;
	}
	return NULL;
}

const char *fields_text(const struct fields *l, const char *name)
{
	const char *value = fields_value(l, name);
	return value ? value : "";
}

int fields_say(struct fields *l, struct fault *f, ...)
{
	const char *name, *value;
	va_list args;
	int rc = 0;
	va_start(args, f);
	while (rc == 0 && (name = va_arg(args, const char *))) {
		value = va_arg(args, const char *);
		rc = value && *value ? fields_add(l, name, value, f) : 0;
	}
	va_end(args);
	return rc;
}

const char *fields_device(const struct fields *l)
{
	static const char *const names[] = {
		"serial", "label", "imei", "asset_tag", "uuid", "board_serial", "gs1",
	};
	const char *value = NULL;
	for (size_t k = 0; !value && k < sizeof names / sizeof *names; k++)
		value = fields_value(l, names[k]);
	return value;
}

char *fields_row(const struct fields *l)
{
	json_t *row = json_object();
	for (unsigned k = 0; k < l->count; k++) {
		if (!json_object_get(row, l->at[k].name))
			json_object_set_new(row, l->at[k].name, json_array());
		json_array_append_new(json_object_get(row, l->at[k].name),
				      json_string(l->at[k].value));
	}
	char *text = json_dumps(row, JSON_COMPACT);
	json_decref(row);
	return text;
}

/* --- people among them --- */

/* A private donor is a person, all others are structures. */
bool who_is_private(const struct fields *l)
{
	const char *type = fields_value(l, "donor_type");
	const int value = type ? word_value(&trac__donor_type__descriptor, type) : 0;
	return value == TRAC__DONOR_TYPE__INDIVIDUAL;
}

bool who_is_named(const struct fields *l, const struct field *at)
{
	return (!strcmp(at->name, "operator") || !strcmp(at->name, "carrier")
		|| !strcmp(at->name, "witness_role") || (!strcmp(at->name, "donor") && who_is_private(l)))
	       && *at->value && strlen(at->value) <= TEXT_MAX && !leaves_as_role(at->value);
}

/* --- the event --- */

bool says_new(const char *typed)
{
	return !strcmp(typed, "new") || fold_is_same(typed, "nouveau");
}

static bool is_same_day(const struct civil *a, const struct civil *b)
{
	return a->year == b->year && a->month == b->month && a->day == b->day;
}

/* How far the clocks of the workshop are ahead of UTC at that time: its PC may keep UTC. */
static int zone_at(const struct fields *l, const struct defaults *by, int64_t ms)
{
	const char *commune = fields_value(l, "commune");
	commune = commune ? commune : by->commune;
	return commune_zone(commune ? commune : "", ms, clock_zone(ms));
}

/* Sets the time of the event, in the zone given or in that of the workshop. A day alone is
 * its noon, but today is now: else it would stand before or behind what was recorded today. */
static int set_date(struct draft *d, const struct fields *l, const struct defaults *by,
		    struct fault *f)
{
	const char *date = fields_value(l, "date"), *zone = fields_value(l, "zone");
	struct civil t, now;
	if (!date && by->date_needed)
		return fault_set(f, FAULT_INPUT, "the event's date is missing. Give it as "
						 "YYYY-MM-DD, or with a time, as "
						 "2026-03-02T10:04:11+01:00");
	if (!date) {
		draft_time(d, by->now_ms, zone_at(l, by, by->now_ms));
		return 0;
	}
	if (zone)
		return draft_set(d, "zone", zone, f) < 0 ? -1 : draft_set(d, "date", date, f);
	int rc = civil_read("date", date, &t, f);
	if (rc < 0)
		return -1;
	/* the zone of this place at that time: the second look is for the hours around a change */
	for (int i = 0; rc > 0 && i < 2; i++)
		t.zone_minutes = zone_at(l, by, civil_to_ms(&t));
	civil_from_ms(by->now_ms, t.zone_minutes, &now);
	const bool today = !strchr(date, ':') && is_same_day(&t, &now);
	draft_time(d, today ? by->now_ms : civil_to_ms(&t), t.zone_minutes);
	return 0;
}

static bool is_ours(const char *name)
{
	return !strcmp(name, "kind") || !strcmp(name, "date") || !strcmp(name, "zone")
	       || !strcmp(name, FIELD_CONFIRM) || !strcmp(name, FIELD_REMARK);
}

/* What an event says for this field: for the name of a person, a code. */
static const char *value_said(const struct fields *l, const struct field *at,
			      const struct defaults *by, struct fault *f)
{
	return by->coder && who_is_named(l, at) ? by->coder->code(by->coder->book, at->value, f)
	       : at->value;
}

static bool is_same_department(const char *a, const char *b)
{
	char one[4], other[4];
	commune_department(a, one);
	commune_department(b, other);
	return !strcmp(one, other);
}

/* Where one household a month gives or gets a device, its commune names it. */
static bool is_own_commune(const struct fields *l, const struct defaults *by)
{
	const char *commune = fields_value(l, "commune");
	if (!by->commune || !*by->commune)
		return false;
	return !commune || !strcmp(commune, by->commune)
		|| (who_is_private(l) && is_same_department(commune, by->commune));
}

bool fields_are_reset(const struct fields *l)
{
	const char *technique = fields_value(l, "technique");
	return technique && word_value(&trac__erasure_technique__descriptor, technique)
				    == TRAC__ERASURE_TECHNIQUE__FACTORY_RESET;
}

static const char *const reset_default[][2] = {
	{ "medium.type", "flash" }, { "tool", "settings" },
	{ "verification", "no_verification" },
};

bool reset_implies(const char *field)
{
	const size_t size = strlen(field);
	for (size_t i = 0; i < sizeof reset_default / sizeof *reset_default; i++) {
		if (size == strcspn(reset_default[i][0], ".")
		    && !strncmp(reset_default[i][0], field, size))
			return true;
	}
	return false;
}

static int complete_reset(struct draft *d, const struct fields *l, struct fault *f)
{
	for (size_t i = 0; i < sizeof reset_default / sizeof *reset_default; i++) {
		if (!fields_value(l, reset_default[i][0])
		    && draft_set(d, reset_default[i][0], reset_default[i][1], f) < 0)
			return -1;
	}
	return 0;
}

/* The reset of encrypted storage destroys its key, so it is recorded as a cryptographic erase. */
static int find_technique(const struct fields *l, const char **out, struct fault *f)
{
	const char *answer = fields_are_reset(l) ? fields_value(l, FIELD_ENCRYPTED) : NULL;
	bool is_encrypted = false;
	if (answer && value_yes(FIELD_ENCRYPTED, answer, &is_encrypted, f) < 0)
		return -1;
	*out = is_encrypted ? "crypto_erase" : fields_value(l, "technique");
	return 0;
}

/* A level that is not given follows from the technique. Without one, it is the lowest. */
static int complete_wipe(struct draft *d, const struct fields *l, const char *technique,
			 struct fault *f)
{
	const int value = technique ? word_value(&trac__erasure_technique__descriptor, technique)
				    : TRAC__ERASURE_TECHNIQUE__OVERWRITE;
	const char *level = word_of(&trac__erasure_level__descriptor, technique_level(value),
				    false);
	if (!fields_value(l, "level") && draft_set(d, "level", level, f) < 0)
		return -1;
	return fields_are_reset(l) ? complete_reset(d, l, f) : 0;
}

static int set_all(struct draft *d, const struct fields *l, const struct defaults *by,
		   bool is_wipe, struct fault *f)
{
	const bool own = is_own_commune(l, by);
	const char *technique = NULL;
	if (is_wipe && find_technique(l, &technique, f) < 0)
		return -1;
	if (by->keeps_hidden)
		draft_keep_hidden(d);
	if (own)
		draft_commune(d, by->commune);
	draft_id(d, by->id);
	draft_recorded(d, by->now_ms);
	for (unsigned i = 0; i < l->count; i++) {
		const struct field *at = &l->at[i];
		if (is_ours(at->name) || (own && !strcmp(at->name, "commune"))
		    || (!strcmp(at->name, FIELD_ENCRYPTED) && fields_are_reset(l)))
			continue;
		const char *value = is_wipe && !strcmp(at->name, "technique")
			? technique : value_said(l, at, by, f);
		if (!value || draft_set(d, at->name, value, f) < 0)
			return -1;
	}
	if (is_wipe && complete_wipe(d, l, technique, f) < 0)
		return -1;
	if (who_is_private(l))
		draft_origin_coarse(d);
	return set_date(d, l, by, f);
}

/* The id of the event: given by the user, or the default. */
static int event_id(const struct fields *l, const struct defaults *by,
		    uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const char *given = fields_value(l, "id");
	memcpy(id, by->id, EVENT_ID_SIZE);
	if (given && hex_read(id, EVENT_ID_SIZE, given) < 0)
		return fault_set(f, FAULT_INPUT, "id \"%.40s\" is not 32 hexadecimal digits", given);
	return 0;
}

/* Serials of an event are those of one device. In an announcement, several are a list that went
 * into the wrong field, and would make one device of many. */
static int check_list(const struct fields *l, const struct kind *k, struct fault *f)
{
	unsigned serials = 0;
	for (unsigned i = 0; i < l->count; i++)
		serials += !strcmp(l->at[i].name, "serial");
	if (k->tag != TRAC__EVENT__BODY_DONATION_ANNOUNCED || serials < 2)
		return 0;
	return fault_set(f, FAULT_INPUT, "the field \"serial\" must name one device, not %u. To "
					 "announce several devices, list each one in the field "
					 "\"announced\", as serial:NUMBER:MAKER",
					 serials);
}

/* Checks the event that begins at `start`, and marks its unstated details. */
static int finish_event(struct buffer *out, size_t start, const struct defaults *by,
			struct fault *f)
{
	const struct span bytes = { out->data + start, out->used - start };
	Trac__LockType storage;
	if (by->needs_details)
		return event_check_complete(bytes, by->now_ms, f);
	Trac__Event *e = event_checked(bytes, by->now_ms, f);
	if (!e)
		return -1;
	const int rc = by->is_copy ? 0 : event_check_mode(e, f);
	if (event_mark_unstated(e, &storage)) {
		out->used = start;
		pack(e, out);
	}
	unpack_free(e);
	return out->failed ? -1 : rc;
}

/* Names the field that makes an event too long for its buffer, if there is one. */
static int refuse_size(const struct fields *l, struct fault *f)
{
	const struct field *longest = l->at;
	for (const struct field *one = l->at; one < l->at + l->count; one++) {
		if (strlen(one->value) > strlen(longest->value))
			longest = one;
	}
	if (strlen(longest->value) <= TEXT_MAX || strchr(longest->value, ','))
		return fault_set(
			f, FAULT_INPUT,
			"the event is too long: an entry of the log holds at most %d bytes",
			ENTRY_SIZE_MAX);
	return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", longest->name,
			 quote_text(longest->value).text, text_refusal("value", longest->value));
}

int fields_event(const struct fields *l, const struct defaults *by, struct buffer *out,
		 uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const char *name = fields_value(l, "kind");
	if (!name)
		return fault_set(f, FAULT_INPUT, "the event's kind is missing: add the field "
						 "\"kind\". Run trac record --help for the kinds "
						 "of events");
	const struct kind *k = kind_by_name(name);
	if (!k)
		return fault_set(f, FAULT_INPUT, "kind \"%.60s\" is unknown. Run trac record "
						 "--help for the kinds of events", name);
	if (check_list(l, k, f) < 0)
		return -1;
	if (fields_value(l, "beneficiary"))
		return fault_set(f, FAULT_INPUT, "the field %1s cannot have one value for a whole "
						 "lot of devices. Record each device separately, "
						 "with trac record and without --lot",
						 "beneficiary");
	struct draft *d = draft_create(k);
	size_t start = out->used;
	int rc = event_id(l, by, id, f);
	if (rc == 0)
		rc = set_all(d, l, by, k->tag == TRAC__EVENT__BODY_DATA_ERASED, f);
	if (rc == 0) {
		draft_write(d, out);
		rc = out->failed ? -1 : finish_event(out, start, by, f);
	}
	if (out->failed) {
		rc = refuse_size(l, f);
		out->failed = false;
		out->used = start;
	}
	draft_destroy(d);
	return rc;
}

/* --- a line of JSON --- */

#define NAME_ROOM 128
#define VALUE_ROOM 1024

/* A scalar as text, in j or in out. NULL: real number, null, list or object. */
static const char *scalar_text(const json_t *j, char out[VALUE_ROOM])
{
	if (json_is_string(j))
		return json_string_value(j);
	if (json_is_boolean(j))
		return json_is_true(j) ? "true" : "false";
	if (!json_is_integer(j))
		return NULL;
	snprintf(out, VALUE_ROOM, "%" JSON_INTEGER_FORMAT, json_integer_value(j));
	return out;
}

static int refuse_value(const char *name, const json_t *j, struct fault *f)
{
	if (json_is_real(j))
		return fault_set(f, FAULT_INPUT, "%1s: write a decimal number as a string, such as "
						 "\"12.34\"", name);
	return fault_set(f, FAULT_INPUT, "%1s: a %s is not allowed as the value of this field",
					 name,
			 json_is_object(j) ? FAULT_WORDS("nested object") : FAULT_WORDS(
				"nested list"));
}

/* Only an amount in euros may have decimals. Elsewhere they would change a text, or a unit. */
static const char *amount_text(const char *name, const json_t *j, char out[VALUE_ROOM])
{
	if (strcmp(name, "price") != 0 && strcmp(name, "amount") != 0)
		return NULL;
	snprintf(out, VALUE_ROOM, "%.2f", json_real_value(j));
	return strtod(out, NULL) == json_real_value(j) ? out : NULL;
}

static int add_scalar(struct fields *l, const char *name, const json_t *j, struct fault *f)
{
	char text[VALUE_ROOM];
	const char *value = json_is_real(j) ? amount_text(name, j, text) : scalar_text(j, text);
	if (!value)
		return refuse_value(name, j, f);
	if (strlen(value) != (json_is_string(j) ? json_string_length(j) : strlen(value)))
		return fault_set(f, FAULT_INPUT, "%1s contains a NUL character", name);
	return fields_add_text(l, name, value, f);
}

/* The element type of field `name` if it is a list of messages; else NULL. */
static const ProtobufCMessageDescriptor *list_type(const struct kind *k, const char *name)
{
	const ProtobufCFieldDescriptor *d = k ? protobuf_c_message_descriptor_get_field_by_name(
		kind_body_type(k), name) : NULL;
	if (!d || d->type != PROTOBUF_C_TYPE_MESSAGE || d->label != PROTOBUF_C_LABEL_REPEATED)
		return NULL;
	return d->descriptor;
}

/*
 * Joins {"function": "power", "result": "success"} to "power:success", in the order
 * of the fields. Returns 0 if a value contains a separator, is no scalar or is too
 * long, or if all are empty.
 */
static int join(const json_t *object, const ProtobufCMessageDescriptor *type,
		char joined[VALUE_ROOM])
{
	char text[VALUE_ROOM];
	size_t used = 0, kept = 0;
	joined[0] = '\0';
	for (unsigned i = 0; i < type->n_fields; i++) {
		const json_t *j = json_object_get(object, type->fields[i].name);
		const char *value = j && !json_is_null(j) ? scalar_text(j, text) : "";
		if (!value || strpbrk(value, ":,") || used + strlen(value) + 2 > VALUE_ROOM)
			return 0;
		used += (size_t)snprintf(joined + used, VALUE_ROOM - used, "%s%s", i ? ":" : "",
					 value);
		if (*value)
			kept = used;
	}
	joined[kept] = '\0';
	return kept > 0;
}

static int add_object(struct fields *l, const char *name, json_t *object, struct fault *f)
{
	const char *key;
	json_t *j;
	json_object_foreach(object, key, j) {
		char full[NAME_ROOM];
		if (snprintf(full, sizeof full, "%s.%s", name, key) >= (int)sizeof full)
			return fault_set(f, FAULT_INPUT,
				"the field name that begins with \"%.40s\" is too long", name);
		if (!json_is_null(j) && add_scalar(l, full, j, f) < 0)
			return -1;
	}
	return 0;
}

/* Adds an element of a list of messages: joined if possible, else field by field, in order. */
static int add_element(struct fields *l, const char *name, const json_t *object,
		       const ProtobufCMessageDescriptor *type, struct fault *f)
{
	char joined[VALUE_ROOM];
	size_t known = 0;
	for (unsigned i = 0; i < type->n_fields; i++)
		known += json_object_get(object, type->fields[i].name) != NULL;
	if (known != json_object_size(object))
		return fault_set(f, FAULT_INPUT, "the field %1s contains a JSON object with an "
						 "unknown key", name);
	if (join(object, type, joined))
		return fields_add_text(l, name, joined, f);
	for (unsigned i = 0; i < type->n_fields; i++) {
		char full[NAME_ROOM];
		const json_t *j = json_object_get(object, type->fields[i].name);
		snprintf(full, sizeof full, "%s.%s", name, type->fields[i].name);
		if (j && !json_is_null(j) && add_scalar(l, full, j, f) < 0)
			return -1;
	}
	return 0;
}

static int add_list(struct fields *l, const struct kind *k, const char *name, json_t *list,
		    struct fault *f)
{
	size_t i;
	json_t *j;
	const ProtobufCMessageDescriptor *type = list_type(k, name);
	/* An edit names no kind. Lists of the same name have the same type in all kinds. */
	for (unsigned n = 0; !k && !type && n < KIND_COUNT; n++)
		type = list_type(kind_at(n), name);
	json_array_foreach(list, i, j) {
		int rc = !json_is_object(j) ? add_scalar(l, name, j, f)
			: type ? add_element(l, name, j, type, f)
			: refuse_value(name, j, f);
		if (rc < 0)
			return -1;
	}
	return 0;
}

int fields_from_json(struct fields *l, const char *text, size_t size, struct fault *f)
{
	json_error_t e;
	json_t *line = json_loadb(text, size, JSON_REJECT_DUPLICATES, &e);
	if (!line && json_error_code(&e) == json_error_stack_overflow)
		return fault_set(f, FAULT_INPUT, "the JSON is nested deeper than the limit of %d levels",
				 JSON_PARSER_MAX_DEPTH);
	if (!line)
		return fault_set(f, FAULT_INPUT, "invalid JSON at column %d. Each line must be one "
						 "object, {\"kind\": \"received\", ...}, without "
						 "duplicate keys", e.column);
	if (!json_is_object(line)) {
		json_decref(line);
		return fault_set(f, FAULT_INPUT, "the line is not a JSON object such as {\"kind\": "
						 "...}");
	}
	const char *kind_name = json_string_value(json_object_get(line, "kind"));
	const struct kind *k = kind_name ? kind_by_name(kind_name) : NULL;
	const char *name;
	json_t *j;
	int rc = 0;
	json_object_foreach(line, name, j) {
		const unsigned count = l->count;
		if (json_is_object(j))
			rc = add_object(l, name, j, f);
		else if (json_is_array(j))
			rc = add_list(l, k, name, j, f);
		else if (!json_is_null(j))
			rc = add_scalar(l, name, j, f);
		if (rc < 0)
			break;
		if (l->count == count)
			fields_mark_empty(l, name);
	}
	json_decref(line);
	return rc;
}

bool fields_read_name(const char *text, char name[FIELD_NAME_SIZE])
{
	char typed[FIELD_NAME_SIZE];
	const size_t size = strcspn(text, "=");
	struct fault ignored;
	if (!text[size] || !size || size >= sizeof typed)
		return false;
	snprintf(typed, sizeof typed, "%.*s", (int)size, text);
	return field_typed(NULL, typed, name, &ignored) == 0;
}
