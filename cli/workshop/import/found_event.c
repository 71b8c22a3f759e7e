/* Converts machines and erasures to the fields of events. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/messages.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/import/machine_import.h"
#include "proto/input/input.h"

int fields_join(struct fields *l, const struct fields *from, struct fault *f)
{
	int rc = 0;
	for (unsigned k = 0; rc == 0 && k < from->count; k++)
		rc = fields_add(l, from->at[k].name, from->at[k].value, f);
	return rc;
}

void found_date(const struct found_time *t, char out[30])
{
	int64_t ms = civil_to_ms(&t->at);
	int zone = t->at.zone_minutes;
	if (!t->zoned) {
		zone = clock_zone_of_local(ms);
		ms -= (int64_t)zone * 60000;
	}
	civil_format(ms, zone, out);
}

int found_check_age(const struct found_time *t, struct fault *f)
{
	char date[30];
	if (!t->known)
		return 0;
	found_date(t, date);
	if (civil_to_ms(&t->at) >= EVENT_TIME_MIN_MS)
		return 0;
	return fault_set(f, FAULT_INPUT, "the report is dated %.4s, and nothing before 2020 can be "
					 "recorded. If the clock was wrong, accept the report with "
					 "the true date. Otherwise dismiss it; the file remains "
					 "stored",
					 date);
}

int date_field(const struct import *i, const struct found_time *t, const struct import_file *file,
	       struct fields *l, struct fault *f)
{
	char date[40];
	/* --date may replace the date of an inventory, but not that of a wipe */
	const bool is_unread = *t->unread && (file->found.wipe_count || !i->option.date);
	if (found_check_age(t, f) < 0)
		return -1;
	if (t->known)
		found_date(t, date);
	else if (is_unread && t->is_ambiguous)
		return fault_set(f, FAULT_INPUT, MESSAGE_AMBIGUOUS_DATE, t->unread);
	else if (is_unread)
		return fault_set(f, FAULT_INPUT, "the report's date \"%s\" is not in a known "
						 "format. Write it as 2026-03-25, or accept the "
						 "wipe in trac review and enter its date",
						 t->unread);
	else if (!i->option.date)
		return fault_set(f, FAULT_INPUT, MESSAGE_NO_DATE);
	else if (!strcmp(i->option.date, "mtime"))
		civil_format(file->mtime_ms, clock_zone(file->mtime_ms), date);
	else
		snprintf(date, sizeof date, "%.39s", i->option.date);
	return fields_add(l, "date", date, f);
}

bool date_parse(const char *date, int64_t *ms)
{
	struct found_time t = { .known = true };
	struct fault ignored;
	char zoned[30];
	const int rc = civil_read("date", date, &t.at, &ignored);
	if (rc < 0)
		return false;
	t.zoned = rc == 0;
	found_date(&t, zoned);
	if (civil_parse(zoned, 0, &t.at) < 0)
		return false;
	*ms = civil_to_ms(&t.at);
	return true;
}

void files_id_add(const char *member, const char *what, const struct hash *hash, unsigned count,
		  const struct found_time *t, struct made_id *id)
{
	struct hash h;
	uint8_t text[MEMBER_NAME_MAX + 1 + 512];
	int size = snprintf((char *)text, sizeof text, "trac import %s %.400s", member, what);
	hash_bytes(text, (size_t)size, &h);
	for (unsigned k = 0; k < count; k++)
		hash_node(&h, &hash[k], &h);
	if (t->was_unread)
		made_id_add_timeless(id, &h);
	/* ignore the zone, so that the same file gives the same id everywhere */
	if (t->known)
		made_id_add(id, &h, civil_to_ms(&t->at));
	else
		made_id_add_timeless(id, &h);
}

bool import_repeats_undone(const struct import *i)
{
	return i->repeats_undone || (i->option.again && i->path);
}

/* The id of an undone event cannot be used again. Its successor is derived from it, so that a
 * further import records nothing twice. The first bytes are the time. */
static int skip_undone(struct import *i, uint8_t id[EVENT_ID_SIZE], bool *is_recorded,
		       struct fault *f)
{
	const bool records_again = import_repeats_undone(i);
	uint8_t next[EVENT_ID_SIZE];
	char key[2 * EVENT_ID_SIZE + 1];
	struct hash h;
	while (*is_recorded) {
		const int is_undone = correction_is_undone(&i->batch, id, f);
		if (is_undone <= 0)
			return is_undone;
		hash_bytes(id, EVENT_ID_SIZE, &h);
		memcpy(next, id, 6);
		memcpy(next + 6, h.b, EVENT_ID_SIZE - 6);
		*is_recorded = made_id_is_recorded(&i->batch.client, next);
		if (!*is_recorded && !records_again) {
			hex_write(key, id, EVENT_ID_SIZE);
			json_object_set_new(i->undone, key, json_true());
			*is_recorded = true;
			return 0;
		}
		memcpy(id, next, EVENT_ID_SIZE);
	}
	return 0;
}

static int import_ids_ask(const struct import *import, const struct made_id *made, unsigned count,
		   uint8_t id[][EVENT_ID_SIZE], bool is_recorded[], struct fault *f)
{
	struct import *i = (struct import *)import; /* Only its connection and its notes change. */
	int rc = made_ids_read(&i->batch.client, made, count, id, is_recorded, f);
	for (unsigned k = 0; rc == 0 && k < count; k++)
		rc = skip_undone(i, id[k], &is_recorded[k], f);
	return rc;
}

int import_id_ask(const struct import *i, const struct made_id *made, uint8_t id[EVENT_ID_SIZE],
		  struct fault *f)
{
	bool is_recorded;
	return import_ids_ask(i, made, 1, (uint8_t(*)[EVENT_ID_SIZE])id, &is_recorded, f) < 0
		       ? -1
		       : is_recorded;
}

int import_id(const struct import *i, const char *what, const struct hash *hash, unsigned count,
	      const struct found_time *t, uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct made_id made = { 0 };
	files_id_add(i->batch.id_name, what, hash, count, t, &made);
	return import_id_ask(i, &made, id, f) < 0 ? -1 : 0;
}

int wipe_read_result(struct import *i, const uint8_t id[EVENT_ID_SIZE], Trac__Outcome *out,
		     struct fault *f)
{
	char hex[2 * EVENT_ID_SIZE + 1], reference[REFERENCE_MAX];
	struct view v = { 0 };
	*out = TRAC__OUTCOME__OUTCOME_UNSPECIFIED;
	hex_write(hex, id, EVENT_ID_SIZE);
	const int found = given_id_find(&i->batch, hex, reference, f);
	if (found <= 0)
		return found;
	const int rc = known_look(&i->batch.client, reference, &v, f);
	const struct life_line *line = rc == 0 ? known_entry(&v, reference) : NULL;
	if (line && line_stands(line)
	    && line->input->event->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		*out = line->input->event->data_erased->result;
	view_clear(&v);
	return rc;
}

/* A guessed result that a person has since undone or edited is the final event of its run. */
static int check_guess(struct import *i, struct wipe_ids *ids, struct fault *f)
{
	Trac__Outcome result;
	if (wipe_read_result(i, ids->id[WIPE_GUESSED], &result, f) < 0)
		return -1;
	if (result == TRAC__OUTCOME__PARTIAL)
		return 0;
	if (!ids->is_recorded[WIPE_FINAL])
		memcpy(ids->id[WIPE_FINAL], ids->id[WIPE_GUESSED], EVENT_ID_SIZE);
	ids->is_recorded[WIPE_FINAL] = true;
	ids->is_recorded[WIPE_GUESSED] = false;
	return 0;
}

int wipe_ids_ask(const struct import *i, const struct report_disk *disk,
		 const struct report_wipe *e, struct wipe_ids *out, struct fault *f)
{
	const char *const purpose[WIPE_IDS] = {
		*e->remark ? "judged remark" : "data_erased", "host failure", "disk failure",
		"undated host failure", "undated disk failure", "data_erased",
	};
	const unsigned count = *e->remark ? WIPE_IDS : WIPE_GUESSED;
	struct made_id made[WIPE_IDS] = { 0 };
	char what[FOUND_TEXT + 16];
	*out = (struct wipe_ids){ 0 };
	for (unsigned k = 0; k < count; k++) {
		snprintf(what, sizeof what, "%s %s", purpose[k], disk->name);
		files_id_add(i->batch.id_name, what, &e->run, 1, &e->ended, &made[k]);
	}
	if (import_ids_ask(i, made, count, out->id, out->is_recorded, f) < 0)
		return -1;
	return out->is_recorded[WIPE_GUESSED] ? check_guess((struct import *)i, out, f) : 0;
}

/* A number as text; "" for 0. */
struct number {
	char text[24];
};

static struct number number(uint64_t n)
{
	struct number out = { "" };
	if (n)
		snprintf(out.text, sizeof out.text, "%" PRIu64, n);
	return out;
}

/* A few bytes are a number in another unit, such as 931 for 931 GB: nobody knows which. */
static struct number size_of(uint64_t bytes)
{
	return number(bytes < 1000000 ? 0 : bytes);
}

#define WORD(e, value) word_of(&trac__##e##__descriptor, (int)(value), false)

void device_words(const struct found_device *d, char out[200])
{
	const char *known = d->serial[0] ? d->serial : d->imei[0] ? d->imei
		: d->board_serial[0] ? d->board_serial : d->uuid;
	const char *maker = d->maker;
	if (!strncmp(d->model, maker, strlen(maker)))
		maker = "";
	snprintf(out, 200, "%.50s%s%.60s%s%.60s", maker, *maker ? " " : "", d->model,
		 d->model[0] || *maker ? " " : "", known);
}

int device_fields(const struct found_device *d, struct fields *l, struct fault *f)
{
	if (fields_say(l, f, "imei", d->imei, "imei", d->other_imei, NULL) < 0)
		return -1;
	if (d->serial[0])
		return fields_say(l, f, "serial", d->serial, "maker", d->maker, NULL);
	return fields_say(l, f, "board_serial", d->board_serial, "maker",
			  d->board_serial[0] ? d->board_maker : "", "uuid", d->uuid, NULL);
}

/* Adds a disk. The type must come first: it starts a new list element. */
static int medium_fields(const struct report_disk *m, struct fields *l, struct fault *f)
{
	return fields_say(l, f, "medium.type",
			  WORD(medium_type, m->type ? m->type : TRAC__MEDIUM_TYPE__MEDIUM_OTHER),
			  "medium.serial", m->serial, "medium.capacity_bytes",
			  size_of(m->capacity_bytes).text, "medium.model", m->model, "medium.wwn",
			  m->wwn, "medium.interface", WORD(medium_interface, m->interface), NULL);
}

int identified_fields(const struct report *all, struct fields *l, struct fault *f)
{
	const struct found_device *d = &all->device;
	/* text without digits is usually the name of a maker or person */
	unsigned digits = 0;
	for (const char *at = d->asset_tag; *at; at++)
		digits += *at >= '0' && *at <= '9';
	const struct {
		Trac__IdentifierKind kind;
		const char *value, *maker;
	} seen[] = {
		{ TRAC__IDENTIFIER_KIND__IMEI, d->imei, "" },
		{ TRAC__IDENTIFIER_KIND__IMEI, d->other_imei, "" },
		{ TRAC__IDENTIFIER_KIND__UUID, d->uuid, "" },
		{ TRAC__IDENTIFIER_KIND__BOARD_SERIAL, d->board_serial, d->board_maker },
		{ TRAC__IDENTIFIER_KIND__CHASSIS_SERIAL,
		  strcmp(d->chassis_serial, d->serial) ? d->chassis_serial : "", d->maker },
		{ TRAC__IDENTIFIER_KIND__ASSET_TAG, digits >= 3 ? d->asset_tag : "", "" },
	};
	int rc = fields_say(l, f, "kind", "identified", "device_type",
			    WORD(device_type, d->type ? d->type : TRAC__DEVICE_TYPE__DEVICE_OTHER),
			    "brand", d->maker, "model", d->model, "cpu", d->cpu, "memory_bytes",
			    size_of(d->memory_rough ? 0 : d->memory_bytes).text, NULL);
	/* the kind must come first: it starts a new element */
	for (size_t i = 0; rc == 0 && i < sizeof seen / sizeof *seen; i++)
		rc = !*seen[i].value ? 0
				     : fields_say(l, f, "seen.kind",
						  WORD(identifier_kind, seen[i].kind), "seen.value",
						  seen[i].value, "seen.maker", seen[i].maker, NULL);
	/* Disks without an identifier come last. Otherwise such a disk could be taken for the only
	 * disk that the device is known to have. */
	for (unsigned i = 0; rc == 0 && i < 2 * all->disk_count; i++) {
		const struct report_disk *m = &all->disk[i % all->disk_count];
		if ((medium_key(m) != 0) == (i < all->disk_count)
		    && (!all->has_device || storage_is_part(m)))
			rc = medium_fields(m, l, f);
	}
	for (unsigned i = 0; rc == 0 && i < all->part_count; i++) {
		const struct report_part *p = &all->part[i];
		rc = fields_say(l, f, "part.component", WORD(component, p->component),
				"part.serial", p->serial, "part.maker", p->maker, "part.model",
				p->model, "part.capacity_bytes", size_of(p->capacity_bytes).text,
				"part.health_percent",
				!p->has_health      ? ""
				: p->health_percent ? number(p->health_percent).text
						    : "0",
				NULL);
	}
	return rc;
}

int erasure_fields(const struct report_wipe *e, const struct report_disk *disk,
		   const struct import_file *file, struct fields *l, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1];
	hex_write(hex, file->kept.b, HASH_SIZE);
	if (fields_say(l, f, "kind", "data_erased", NULL) < 0 || medium_fields(disk, l, f) < 0)
		return -1;
	return fields_say(l, f, "technique",
			  WORD(erasure_technique, e->technique ? e->technique
			       : TRAC__ERASURE_TECHNIQUE__OVERWRITE),
			  "tool", e->tool, "tool_version", e->version, "verification",
			  WORD(verification_type, e->verification), "verified_percent",
			  number(e->verified_percent).text,
			  "verification_result", WORD(outcome, e->verified), "result",
			  WORD(outcome, e->result), "hidden_areas", WORD(hidden_areas, e->hidden),
			  "passes", number(e->passes <= 100 ? e->passes : 0).text, "erased_bytes",
			  !e->has_bytes ? "" : e->erased_bytes ? number(e->erased_bytes).text : "0",
			  "duration_seconds", e->duration_seconds ? number(e->duration_seconds).text
			  : e->is_untimed ? "" : "0", "certificate_sha256", hex, NULL);
}

void erasure_doubt(const struct report_wipe *e, struct fault *out)
{
	if (e->result == TRAC__OUTCOME__SUCCESS)
		fault_set(out, FAULT_INPUT, "success");
	else if (e->remark[0])
		fault_set(out, FAULT_INPUT, "the report has the remark \"%s\"", e->remark);
	else if (e->said[0])
		fault_set(out, FAULT_INPUT, "%s \"%s\"", e->doubt, e->said);
	else
		fault_words(out, FAULT_INPUT, e->doubt);
}

int attachment_field(const struct import_file *file, struct fields *l, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1], text[sizeof hex + 60];
	hex_write(hex, file->kept.b, HASH_SIZE);
	snprintf(text, sizeof text, "%s:%" PRIu64 ":%s", hex, file->size, report_media_type(file->format));
	return fields_add(l, "attachment", text, f);
}
