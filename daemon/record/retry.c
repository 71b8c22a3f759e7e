/*
 * Distinguishes a retry from another event that reuses the id of a recorded one.
 *
 * The bytes cannot be compared. The recorded event has a salt, codes in the place of private texts
 * and no household, and it may have been redacted since. The retry has a new time of recording and
 * new defaults. No hash of the original content is stored, because it would outlive a redaction.
 * Data that this node has erased can therefore no longer cause a conflict.
 */
#include <string.h>
#include <strings.h>

#include "daemon/record/internal.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/id.h"
#include "proto/event/reflect.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/recipient.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"
#include "store/private/people.h"
#include "store/private/texts.h"

#define MINUTE_MS INT64_C(60000)
/* Versions below this level stored names, makers and attachments in other forms. */
#define SAME_FORMS_LEVEL 3

struct comparison {
	struct record *record;
	bool has_old_forms;          /* of the recorded event */
	const struct text_row *kept; /* its shortened texts, in full */
	bool kept_differs;
};

static bool is_named(const ProtobufCFieldDescriptor *field, const char *name)
{
	return strcmp(field->name, name) == 0;
}

/* --- texts --- */

static bool is_person_code(const char *text)
{
	return strncmp(text, "p-", 2) == 0 && text[2] && !text[2 + strspn(text + 2, "0123456789")];
}

/* Sets the text that ctx points to to NULL if it is this person's name. */
static void match_name(void *ctx, const char *code, const char *name)
{
	const char **text = ctx;
	(void)code;
	if (strcasecmp(name, *text) == 0)
		*text = NULL;
}

static bool is_other_person(const struct record *self, const char *code, const char *text)
{
	struct fault ignored;
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	return db && person_find(db, code, match_name, &text, &ignored) > 0 && text;
}

/* A code that this node can no longer resolve was erased, and matches any text. */
static bool is_same_text(const struct comparison *c, const char *recorded, const char *sent)
{
	struct alias code;
	if (strcasecmp(recorded, sent) == 0)
		return true;
	if (is_person_code(recorded))
		return !is_other_person(c->record, recorded, sent);
	if (!alias_read(recorded, &code))
		return is_person_code(sent); /* an earlier version recorded the name itself */
	const struct text_row *row = texts_find(privatedb_texts(c->record->privatedb), code.text);
	struct serial_readings serial;
	serial_readings(sent, &serial);
	return !row || strcasecmp(row->text, sent) == 0 || serial_readings_have(&serial, recorded)
	       || (privatedb_find_code(c->record->privatedb, sent, &code)
		   && strcmp(code.text, recorded) == 0);
}

/* The commune of a private donor is now recorded as its department, followed by zeros. */
static bool is_department_of(const char *sent, const char *commune)
{
	char department[4];
	commune_department(commune, department);
	const size_t size = strlen(department);
	return size && strncmp(sent, department, size) == 0
	       && !sent[size + strspn(sent + size, "0")];
}

static bool is_no_member(void *ctx, const char *name)
{
	(void)ctx, (void)name;
	return false;
}

static const char *keep_uncoded(void *ctx, const char *field, const char *text,
				const struct ident *id)
{
	(void)ctx, (void)field, (void)id;
	return text;
}

/* `placed` is "PLACE=TEXT", the full form of a text that is about to be shortened. */
static bool compare_kept(void *ctx, const char *placed)
{
	struct comparison *c = ctx;
	const size_t place = strcspn(placed, "=") + 1;
	for (const struct text_row *row = c->kept; row; row = row->next) {
		if (strncmp(row->text, placed, place) == 0)
			c->kept_differs |= strcasecmp(row->text, placed) != 0;
	}
	return true;
}

/* Shortens the product names of both events by today's word lists, which may not be those with
 * which the first one was recorded. */
static void shorten_texts(struct comparison *c, Trac__Event *recorded, Trac__Event *sent)
{
	const struct leaving how = {
		.is_member = is_no_member, .code = keep_uncoded, .keep = compare_kept, .ctx = c
	};
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, sent->id.data, EVENT_ID_SIZE);
	c->kept = texts_find(privatedb_texts(c->record->privatedb), id);
	leaves_only(sent, &how);
	for (const struct text_row *row = c->kept; row; row = row->next)
		leaves_return(recorded, row->text);
	c->kept = NULL;
	leaves_only(recorded, &how);
}

/* --- fields --- */

static const char *find_difference(const struct comparison *c, const ProtobufCMessage *recorded,
				   const ProtobufCMessage *sent);

static bool is_same_value(const struct comparison *c, const ProtobufCFieldDescriptor *field,
			  const void *recorded, const void *sent)
{
	if (field->type == PROTOBUF_C_TYPE_MESSAGE)
		return !find_difference(c, *(const ProtobufCMessage *const *)recorded,
					*(const ProtobufCMessage *const *)sent);
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		const char *was = *(const char *const *)recorded, *is = *(const char *const *)sent;
		return is_same_text(c, was, is)
		       || (is_named(field, "origin_commune") && is_department_of(is, was));
	}
	if (field->type == PROTOBUF_C_TYPE_BYTES) {
		const ProtobufCBinaryData *was = recorded, *is = sent;
		return was->len == is->len && (!is->len || !memcmp(was->data, is->data, is->len));
	}
	return memcmp(recorded, sent, field_value_size(field)) == 0;
}

/* Up to 2.0.0, a disk or a disk's type that nobody stated was recorded as the type "other". */
static bool is_placeholder(const struct comparison *c, const ProtobufCFieldDescriptor *field,
			   const void *recorded)
{
	static const Trac__Medium unstated = TRAC__MEDIUM__INIT;
	if (field->descriptor == &trac__medium_type__descriptor)
		return *(const Trac__MediumType *)recorded == TRAC__MEDIUM_TYPE__MEDIUM_OTHER;
	return field->descriptor == &trac__medium__descriptor
	       && field->label != PROTOBUF_C_LABEL_REPEATED
	       && is_same_value(c, field, recorded, &(const Trac__Medium *){ &unstated });
}

static bool is_same_field(const struct comparison *c, const ProtobufCFieldDescriptor *field,
			  const ProtobufCMessage *recorded, const ProtobufCMessage *sent)
{
	const size_t count = field_count(recorded, field), sent_count = field_count(sent, field);
	if (c->has_old_forms
	    && (is_named(field, "maker") || is_named(field, "brand")
		|| is_named(field, "attachment")))
		return true;
	if (count && !sent_count && is_placeholder(c, field, field_value(recorded, field, 0)))
		return true;
	/* A name and a beneficiary's token may have been forgotten since. */
	if (count != sent_count)
		return is_named(field, "person") || is_named(field, "commitment");
	for (size_t i = 0; i < count; i++) {
		if (!is_same_value(c, field, field_value(recorded, field, i),
				   field_value(sent, field, i)))
			return false;
	}
	return true;
}

/* Returns the name of the first field that differs, or NULL. */
static const char *find_difference(const struct comparison *c, const ProtobufCMessage *recorded,
				   const ProtobufCMessage *sent)
{
	for (unsigned i = 0; i < sent->descriptor->n_fields; i++) {
		if (!is_same_field(c, &sent->descriptor->fields[i], recorded, sent))
			return sent->descriptor->fields[i].name;
	}
	return NULL;
}

/* --- events --- */

/* A date without a zone is another instant after the machine's zone has changed. */
static bool is_same_date(const Trac__Event *recorded, const Trac__Event *sent, unsigned given)
{
	const int64_t unit = (given & TRAC__GIVEN__GIVEN_TIME) && !event_is_dated_by_day(sent)
				     ? 1
				     : DAY_MS;
	const int64_t zone = sent->zone_minutes * MINUTE_MS, local = (sent->time_ms + zone) / unit;
	return (recorded->time_ms + zone) / unit == local
	       || (recorded->time_ms + recorded->zone_minutes * MINUTE_MS) / unit == local;
}

static const char *compare_events(struct comparison *c, Trac__Event *recorded, Trac__Event *sent,
				  unsigned given)
{
	static const char *const envelope[] = { "device", "operator", "lot", "attachment",
						"agreement" };
	const struct kind *kind;
	if ((given & TRAC__GIVEN__GIVEN_DAY) && !is_same_date(recorded, sent, given))
		return "date";
	if ((given & TRAC__GIVEN__GIVEN_COMMUNE) && !event_is_dated_by_day(sent)
	    && recorded->commune && strcmp(sent->commune, c->record->settings->commune) != 0
	    && strcmp(sent->commune, recorded->commune) != 0)
		return "commune";
	shorten_texts(c, recorded, sent);
	if (agreement_is_awaited(sent))
		recorded->agreement = NULL;
	for (size_t i = 0; i < sizeof envelope / sizeof *envelope; i++) {
		const ProtobufCFieldDescriptor *field =
			protobuf_c_message_descriptor_get_field_by_name(&trac__event__descriptor,
									envelope[i]);
		if (!is_same_field(c, field, &recorded->base, &sent->base))
			return envelope[i];
	}
	if (!(given & TRAC__GIVEN__GIVEN_BODY))
		return NULL;
	const char *field = find_difference(c, event_body(recorded, &kind),
					    event_body(sent, &kind));
	return field || !c->kept_differs ? field : "model";
}

/* Compares with the private copy of the event, if there is one: it has the household. */
static const char *compare_with_logged(struct record *self, Trac__Event *logged, Trac__Event *sent,
				       unsigned given)
{
	const unsigned level = logged->has_salt && logged->salt.len ? logged->salt.data[0] : 0;
	struct comparison c = { .record = self,
				.has_old_forms = level < SAME_FORMS_LEVEL || logged->has_erases };
	struct fault ignored;
	if (logged->body_case != sent->body_case)
		return "kind";
	Trac__Recipient *row = logged->has_kept || recipient_name(sent)
				       ? recipients_open(self->privatedb, sent->id.data, &ignored)
				       : NULL;
	Trac__Event *whole = row ? recipients_event(row, &ignored) : NULL;
	if (!whole)
		recipient_hide(sent, recipient_stays(logged));
	const char *field = compare_events(&c, whole ? whole : logged, sent, given);
	unpack_free(whole);
	unpack_free(row);
	return field;
}

int retry_check(struct record *self, Trac__Event *sent, unsigned given, struct span entry,
		uint64_t index, struct fault *f)
{
	char reference[REFERENCE_MAX];
	Trac__Event *logged = event_open(entry, f);
	if (!logged)
		return -1;
	texts_release(privatedb_texts(self->privatedb));
	const char *field = compare_with_logged(self, logged, sent, given);
	unpack_free(logged);
	if (!field)
		return 0;
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	member_reference(self->settings->member, m ? m->epoch : 1, index, reference);
	return fault_set(f, FAULT_INPUT, event_id_reused, "id", reference, field);
}
