/* What lists state about phones: their IMEIs, locks and resets; and about disks. */
#include <stdio.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/lock.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/lists/internal.h"
#include "proto/event/words.h"
#include "proto/history/history.h"
#include "proto/input/value.h"

/* --- identifiers --- */

/* Adds a field for each IMEI in the text that the row does not have yet. */
static int add_imeis(struct fields *row, char imei[2][IMEI_SIZE], unsigned count, struct fault *f)
{
	for (unsigned n = 0; n < count; n++) {
		if (!row_has_identifier(row, TRAC__IDENTIFIER_KIND__IMEI, imei[n], "")
		    && fields_add(row, "imei", imei[n], f) < 0)
			return -1;
	}
	return 0;
}

bool row_has_identifier(const struct fields *row, Trac__IdentifierKind kind, const char *value,
			const char *maker)
{
	const char *name = word_of(&trac__identifier_kind__descriptor, (int)kind, false);
	const char *own = fields_value(row, "maker");
	for (unsigned k = 0; name && k < row->count; k++) {
		if (!strcmp(row->at[k].name, name)
		    && value_same(kind, value, maker, row->at[k].value, own ? own : ""))
			return true;
	}
	return false;
}

/* In French, « portable » is a mobile phone as well as a laptop. */
static bool is_called_portable(const struct list *list, const struct fields *row)
{
	const struct column *c = list_column(list, "device_type");
	const char *model = fields_value(row, "model");
	return c && (title_equal(c->last, "portable") || title_equal(c->last, "portables"))
	       && !(model && found_type("", model));
}

/* A laptop with a modem has an IMEI too, so the maker or the model must be that of a phone. */
static bool names_phone(const struct fields *row)
{
	const char *maker = fields_value(row, "maker"), *model = fields_value(row, "model");
	if (model
	    && (strcasestr(model, "book") || strcasestr(model, "vaio") || strcasestr(model, "gram")
		|| !strncmp(model, "NP", 2)))
		return false;
	if (model && (strcasestr(model, "phone") || strcasestr(model, "fone")))
		return true;
	return maker ? cell_answer("is_phone_maker", maker) == ANSWER_YES
		     : !model && !fields_value(row, "serial");
}

/* One in ten serial numbers of 15 digits has a valid check digit by chance. */
static bool may_be_phone(const struct list *list, const struct fields *row)
{
	const char *word = fields_value(row, "device_type");
	const int type = word ? word_value(&trac__device_type__descriptor, word) : 0;
	return type <= 0 || type == TRAC__DEVICE_TYPE__DEVICE_OTHER
	       || type_is_phone((Trac__DeviceType)type) || is_called_portable(list, row);
}

int lists_take_imeis(const struct list *list, struct fields *row, struct fault *f)
{
	char imei[2][IMEI_SIZE];
	for (unsigned k = row->count; k-- > 0;) {
		const bool is_serial = !strcmp(row->at[k].name, "serial");
		if (!is_serial && strcmp(row->at[k].name, "imei") != 0)
			continue;
		const unsigned count = ident_imeis(row->at[k].value, imei);
		if (!count
		    || (is_serial ? !may_be_phone(list, row)
				  : count == 1 && !strcmp(imei[0], row->at[k].value)))
			continue;
		fields_drop_at(row, k);
		if (add_imeis(row, imei, count, f) < 0)
			return -1;
	}
	if (!fields_value(row, "imei"))
		return 0;
	if (recording_ignores_serial(row))
		fields_drop(row, "serial");
	return is_called_portable(list, row) && names_phone(row)
		       ? fields_set(row, "device_type", "smartphone", f)
		       : 0;
}

/* --- resets --- */

static const struct column *find_reset_column(const struct list *l)
{
	const struct column *c = list_column(l, "result");
	return c && c->is.how == HOW_RESET ? c : NULL;
}

/* A supplier's list describes its devices. A list of resets only identifies them. */
static bool has_only_resets(const struct list *l)
{
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		const bool is_plain = c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER
				      || c->is.how == HOW_RESET || c->passed == PASSED_NOTE
				      || !strcmp(c->is.field, "date")
				      || !strcmp(c->is.field, "operator");
		if (c->filled && !is_plain)
			return false;
	}
	return find_reset_column(l) && !list_has(l, "donor_type");
}

int list_imply_reset(struct list *l, struct fault *f)
{
	if (!list_has(l, "kind") && (fields_are_reset(&l->fixed) || has_only_resets(l))
	    && fields_add(&l->fixed, "kind", "data_erased", f) < 0)
		return -1;
	const struct kind *k = list_kind(l);
	if (!k || k->tag != TRAC__EVENT__BODY_DATA_ERASED || !find_reset_column(l)
	    || list_has(l, "technique"))
		return 0;
	return fields_add(&l->fixed, "technique", "factory_reset", f);
}

bool row_states_wipe(const struct fields *row)
{
	const char *kind = fields_value(row, "kind"), *result = fields_value(row, "result");
	return result && kind && kind_by_name(kind) == kind_by_name("data_erased")
	       && word_value(&trac__outcome__descriptor, result) == TRAC__OUTCOME__SUCCESS;
}

bool row_is_not_reset(const struct list *l, const struct fields *row)
{
	const struct column *results = list_column(l, "result"), *dates = list_column(l, "date");
	const char *result = fields_value(row, "result");
	if (!result)
		return find_reset_column(l)
		       || (results && results->is.how == HOW_RESULT && list_kind(l));
	/* A failure without a date must wait in review. */
	return dates && dates->may_be_empty && !fields_value(row, "date")
	       && word_value(&trac__outcome__descriptor, result) == TRAC__OUTCOME__SUCCESS;
}

int event_take_noon(struct fields *event, struct fault *f)
{
	const char *date = fields_value(event, "date");
	char noon[30];
	if (!date || strlen(date) != strlen("2026-03-02"))
		return 0;
	const int64_t now_ms = clock_now_ms();
	civil_format(now_ms, clock_zone(now_ms), noon);
	if (strncmp(date, noon, strlen(date)) != 0)
		return 0;
	snprintf(noon, sizeof noon, "%s%s", date, "T12:00:00");
	return fields_set(event, "date", noon, f);
}

/* --- disks --- */

int row_take_disks(const struct list *l, struct fields *row, struct fault *f)
{
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (c->passed == PASSED_DISK && *c->last && !cell_is_unknown(c->last)
		    && cell_answer("is_locked", c->last) != ANSWER_NO
		    && fields_add(row, c->is.field, c->last, f) < 0)
			return -1;
	}
	return 0;
}

static const char *disk_cell(const struct fields *row, unsigned disk, const char *part)
{
	char name[FIELD_NAME_SIZE];
	snprintf(name, sizeof name, "disk%u.%s", disk + 1, part);
	return fields_value(row, name);
}

bool row_names_disk(const struct fields *row, unsigned disk)
{
	return disk_cell(row, disk, "serial") != NULL;
}

int row_add_disk(const struct fields *row, unsigned disk, struct fields *event, struct fault *f)
{
	const char *serial = disk_cell(row, disk, "serial"), *size = disk_cell(row, disk, "size");
	const char *type = disk_cell(row, disk, "type");
	struct fault ignored;
	uint64_t bytes = 0;
	if (!serial && !type && !size)
		return 0;
	type = !type                      ? "other"
	       : strcasestr(type, "nvme") ? "nvme"
	       : strcasestr(type, "ssd")  ? "ssd"
	       : strcasestr(type, "hdd")  ? "hdd"
					  : "other";
	if (size)
		value_number("capacity_bytes", size, &bytes, &ignored);
	/* A number without a unit is not in bytes. */
	return fields_say(event, f, "medium.type", type, "medium.serial", serial,
			  "medium.capacity_bytes", bytes >> 29 ? size : NULL, NULL);
}

/* Fills the event that lists the disks of the current row, if it has any. Its type is that for the
 * id, which depends on no answer. */
static int describe_disks(const struct list_plan *i, struct fields *row, struct fields *event,
			  struct fault *f)
{
	int rc = row_take_disks(&i->list, row, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++)
		rc = row_add_disk(row, disk, event, f);
	if (rc < 0 || !event->count)
		return rc;
	const char *type = row_guess_type(row);
	rc = fields_say(event, f, "kind", "identified", "device_type", type ? type : "other", NULL);
	return rc < 0 ? -1 : row_take_type(i, row, f);
}

/* --- locks --- */

static unsigned read_locks(const struct list *l)
{
	unsigned locks = 0;
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		if (c->passed == PASSED_LOCK && cell_answer("is_locked", c->last) == ANSWER_YES)
			locks |= 1u << c->is.lock;
	}
	return locks;
}

/* An IMEI alone identifies the phone, whatever a review decides about its serial number. */
static int identify_device(const struct fields *row, struct fields *event, struct fault *f)
{
	if (fields_value(row, "imei"))
		return fields_say(event, f, "imei", fields_value(row, "imei"), NULL);
	if (fields_value(row, "serial"))
		return fields_say(event, f, "serial", fields_value(row, "serial"), "maker",
				  fields_value(row, "maker"), NULL);
	return fields_say(event, f, "label", fields_value(row, "label"), "asset_tag",
			  fields_value(row, "asset_tag"), "scope", fields_value(row, "scope"),
			  NULL);
}

/* The id leaves out a date that is not in the list, so that an import on another day does not
 * restore a lock that was released since. */
static int add_event(struct list_plan *i, const struct fields *row, struct fields *event,
		     struct fault *f)
{
	struct batch *b = i->batch;
	const bool is_dated = list_column(&i->list, "date") || i->option.again;
	const char *date = fields_value(row, i->reading.is_register ? "arrived_on" : "date");
	struct made_id id = { 0 };
	struct fault refusal; /* A row with a bad identifier or date waits in review already. */
	if (identify_device(row, event, f) < 0
	    || fields_say(event, f, "date", is_dated ? date : NULL, NULL) < 0
	    || list_row_id_add(b->id_name, NULL, event, &id, f) < 0
	    || fields_say(event, f, "date", is_dated ? NULL : date, NULL) < 0)
		return -1;
	const char *type = fields_value(row, "device_type");
	if (fields_value(event, "device_type")
	    && fields_set(event, "device_type", type ? type : "other", f) < 0)
		return -1;
	const struct action a = { FROM_EVENT, .fields = *event, .line = i->list.line, .made = id };
	if (batch_add_action(b, &a, &refusal) < 0 && !b->is_offline && b->client.fd < 0)
		return fault_take(f, refusal.code, refusal.text, refusal.parts);
	return 0;
}

static int add_events(struct list_plan *i, enum passed columns, struct fault *f)
{
	int rc = list_again(&i->list, f);
	for (int got = 1; rc == 0 && got != 0;) {
		struct fields row = { 0 }, event = { 0 };
		got = list_next(&i->list, &row, f);
		row_make_plain(&row);
		const unsigned locks = row.count ? read_locks(&i->list) : 0;
		if (got < 0 && f->code != FAULT_INPUT)
			rc = -1;
		else if (columns == PASSED_DISK && got > 0)
			rc = describe_disks(i, &row, &event, f);
		else if (columns == PASSED_LOCK && locks)
			rc = locks_add_fields(locks, &event, f);
		if (rc == 0 && event.count)
			rc = lists_take_imeis(&i->list, &row, f) < 0
				     ? -1
				     : add_event(i, &row, &event, f);
		fields_clear(&row);
		fields_clear(&event);
	}
	return rc < 0 ? -1 : batch_send(i->batch, f);
}

/* The summary counts rows, so these events are counted apart. */
static int record_columns(struct list_plan *i, enum passed columns, unsigned *count,
			  struct fault *f)
{
	struct batch_result *r = &i->batch->result;
	const uint64_t recorded = r->recorded, known = r->known_before, repeated = r->repeated;
	bool is_filled = false;
	for (unsigned k = 0; k < i->list.columns; k++)
		is_filled |= i->list.column[k].passed == columns && i->list.column[k].filled;
	if (!is_filled)
		return 0;
	const int rc = add_events(i, columns, f);
	*count = (unsigned)(r->recorded - recorded);
	r->known_before = known;
	r->repeated = repeated;
	return rc;
}

int record_details(struct list_plan *i, struct fault *f)
{
	if (!i->reading.is_register && record_columns(i, PASSED_DISK, &i->count.described, f) < 0)
		return -1;
	return record_columns(i, PASSED_LOCK, &i->count.locks, f);
}
