/*
 * What is known of a list and its rows: cli/core/provenance/provenance.h tells what tracd knows,
 * and this file what follows. tracd is asked once for each row, and what the logs say of its device
 * decides:
 *
 *	nothing                        the row is recorded
 *	the same, of another donor     that is corrected: it came once, from the one named now
 *	the same, taken back           nothing, unless somebody says --again
 *	here already                   its arrival gets what it lacks, unless somebody says --again
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/lists/register.h"
#include "proto/base/array.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/event/reflect.h"
#include "proto/history/history.h"
#include "proto/tree/digest.h"
#include "store/private/imported_lists.h"

/* Rows for which tracd is asked before one is found to be known. */
#define ROWS_ASKED_MAX 20
/* The identifiers of this many rows fit into the memory of an old computer. */
#define ANNOUNCED_MAX 100000

/* Returns the serial number or the IMEI, or with by_tag the inventory number of a row without. */
static const char *name_of_row(const struct fields *l, bool by_tag)
{
	const char *name = fields_value(l, "serial");
	name = name ? name : fields_value(l, "imei");
	return name || !by_tag ? name : fields_value(l, "asset_tag");
}

/* --- the same, from another donor --- */

static bool row_is_of_day(const struct fields *l, const Trac__Event *e)
{
	struct civil said, then;
	const char *date = fields_value(l, "date");
	if (!date || civil_parse(date, event_zone(e), &said) < 0)
		return false;
	civil_from_ms(e->time_ms, event_zone(e), &then);
	return said.year == then.year && said.month == then.month && said.day == then.day;
}

/* Whether the row says all that the event does, except whose the device was: what only the event
 * says, as a person did who received the device, must stay. */
static bool says_all(const struct fields *l, const Trac__Event *e)
{
	const struct kind *k;
	const ProtobufCMessage *body = event_body(e, &k);
	const char *model = fields_value(l, "model"), *brand, *said;
	for (size_t n = 0; n < e->n_device; n++) {
		const Trac__Identifier *x = e->device[n];
		if (!row_has_identifier(l, x->kind, x->value, x->maker ? x->maker : ""))
			return false;
	}
	for (unsigned n = 0; n < body->descriptor->n_fields; n++) {
		const ProtobufCFieldDescriptor *field = &body->descriptor->fields[n];
		/* the identifier in announced is that of the device */
		const bool is_changed = !strcmp(field->name, "donor") || !strcmp(field->name, "origin")
			|| !strcmp(field->name, "announced") || !strcmp(field->name, "sensitivity")
			|| (!strcmp(field->name, "device_type") && model
			    && event_device_type(e) == found_type("", model));
		if (!is_changed && field_count(body, field) && !fields_value(l, field->name))
			return false;
	}
	/* other donors have the same numbers in their inventories: the model must agree, too */
	event_model(e, &brand, &said);
	return !e->n_attachment && (!e->operator_ || fields_value(l, "operator"))
	       && (!e->agreement || fields_value(l, "agreement"))
	       && (name_of_row(l, false) || (said && model && model_agrees(said, model)));
}

/* What was answered once stays when the donor is corrected. */
static int keep_answers(const Trac__Event *e, struct fields *l, struct fault *f)
{
	const Trac__Sensitivity is = e->body_case == TRAC__EVENT__BODY_RECEIVED
		? e->received->sensitivity : e->donation_announced->sensitivity;
	const char *word = word_of(&trac__sensitivity__descriptor, (int)is, false);
	const char *type = word_of(&trac__device_type__descriptor, (int)event_device_type(e),
				   false);
	if (type && !fields_value(l, "device_type") && fields_add(l, "device_type", type, f) < 0)
		return -1;
	return word && !fields_value(l, "sensitivity") ? fields_add(l, "sensitivity", word, f) : 0;
}

/* Whether that line of the life says that the device of the row came from outside on that day, or
 * shall come, and names another donor than this one; NULL: any. What was announced, and has not
 * left since, is announced once, on whatever day. */
static bool is_other_donor(const struct list_plan *i, const struct fields *l, const char *donor,
			   const struct life *life, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	const char *lot = fields_value(l, "lot"), *name = fields_value(l, "kind");
	const struct kind *k = name ? kind_by_name(name) : NULL;
	const bool is_announced = e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	if (!k || k->tag != e->body_case || !line_counts(line)
	    || strcmp(line->input->author, i->batch->member) || e->id.len != EVENT_ID_SIZE
	    || !(is_announced || (e->body_case == TRAC__EVENT__BODY_RECEIVED
				  && e->received->origin == TRAC__ORIGIN__EXTERNAL)))
		return false;
	const char *own = event_donor(e);
	const bool is_there = is_announced && line->cycle + 1 == life->cycle_count
		&& life->cycle[line->cycle].ended_at < 0;
	return (donor ? !own || strcmp(own, donor) : own != NULL)
	       && !strcmp(e->lot ? e->lot : "", lot ? lot : "") && (is_there || row_is_of_day(l, e))
	       && says_all(l, e);
}

static const Trac__Event *find_donor(const struct list_plan *i, const struct fields *l,
				     const char *donor, const struct view *v)
{
	const struct life_line *line;
	for (unsigned k = 0, n = 0; (line = lives_next(&v->lives, &k, &n)) && k < v->lives.count;) {
		if (is_other_donor(i, l, donor, &v->lives.life[k], line))
			return line->input->event;
	}
	return NULL;
}

/* The event that the row corrects; NULL: there is none. */
static const Trac__Event *find_wrong(const struct list_plan *i, const struct fields *l,
				     const struct view *v)
{
	char room[CELL_VALUE_SIZE];
	const char *donor = fields_value(l, "donor");
	return donor && *donor_read_number(donor, room) ? find_donor(i, l, room, v) : NULL;
}

/* --- here since another day --- */

/* The rules question a number that is here under another maker, or that an edit has replaced. */
static bool may_be_other_device(const struct life *life, const struct fields *l)
{
	const char *serial = fields_value(l, "serial");
	if (!serial)
		return false;
	const struct ident row = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial,
					  fields_text(l, "maker"));
	const struct ident *own = life_serial(life, row.value, NULL);
	const struct ident *replaced = life_mistyped_serial(life);
	return (replaced && ident_is(replaced, serial))
	       || (own && *own->scope && *row.scope && !life_serial(life, row.value, row.scope));
}

static bool is_arrival_row(const struct fields *l)
{
	const char *kind = fields_value(l, "kind");
	const struct kind *k = kind ? kind_by_name(kind) : NULL;
	return k && k->tag == TRAC__EVENT__BODY_RECEIVED && name_of_row(l, false);
}

/* Returns the arrival of a device that is here, if the row states an arrival too. */
static const struct life_input *find_arrival(const struct list_plan *i, const struct fields *l,
					     const struct view *v)
{
	const struct life_input *at = NULL;
	for (unsigned n = 0; n < v->lives.count && !at && is_arrival_row(l); n++) {
		const struct life *life = &v->lives.life[n];
		if (life_is_here(life) && !strcmp(life->holder, i->batch->member)
		    && !life_is_other_phone(life, l) && !may_be_other_device(life, l)
		    && (life_imei(life) || !life_shared_serial(life)))
			at = life_arrival(life, life->holder);
	}
	return at;
}

/* Writes the day since which the device of the row is here, if that is another one. */
static bool is_here(const struct list_plan *i, const struct fields *l, const struct view *v,
		    char since[TIME_TEXT])
{
	const struct life_input *at = find_arrival(i, l, v);
	if (!at || row_is_of_day(l, at->event))
		return false;
	date_text(at->event->time_ms, event_zone(at->event), i->request->french, since);
	return true;
}

static bool is_same_arrival(const struct fields *l, const Trac__Event *e)
{
	const char *lot = fields_value(l, "lot");
	return e->body_case == TRAC__EVENT__BODY_RECEIVED && says_all(l, e)
	       && !strcmp(e->lot ? e->lot : "", lot ? lot : "");
}

/* Finds the arrival of a row among those that this workshop's register has recorded, which have
 * other ids. Version 1.3.0 read some lists of arrivals as registers. A row also has another id
 * after an answer has changed the column of its type. */
static const Trac__Event *find_recorded_arrival(const struct list_plan *i, const struct fields *l,
						const struct view *v)
{
	const char *kind = fields_value(l, "kind");
	const struct kind *of_row = kind ? kind_by_name(kind) : NULL;
	const struct life_line *line;
	const struct column *types = list_column(&i->list, "device_type");
	if (!of_row || of_row->tag != TRAC__EVENT__BODY_RECEIVED)
		return NULL;
	for (unsigned k = 0, n = 0; (line = lives_next(&v->lives, &k, &n)) && k < v->lives.count;) {
		const struct life *life = &v->lives.life[k];
		if (line_stands(line) && !strcmp(line->input->author, i->batch->member)
		    && (line_find_marked(&v->lives, line, ROW_ARRIVAL)
			|| (types && types->is.is_mapped && is_same_arrival(l, line->input->event)))
		    && !life_is_other_phone(life, l)
		    && (life_imei(life) || !life_shared_serial(life))
		    && row_is_of_day(l, line->input->event))
			return line->input->event;
	}
	return NULL;
}

/* --- what becomes of the row --- */

/* A phone may be known by any of three identifiers. */
#define ROW_READINGS_MAX (IDENT_READINGS_MAX + 2)

/* These rows are asked about together. */
struct asked_rows {
	unsigned count, values;
	struct made_id id[ALIKE_ASKED_MAX];
	uint64_t name[ALIKE_ASKED_MAX];          /* the hash of name_of_row() */
	struct alike_asked value[ALIKE_ASKED_MAX];
	unsigned row_of[ALIKE_ASKED_MAX];
};

static void add_asked(struct asked_rows *a, const struct fields *l, const char *name)
{
	char reading[ROW_READINGS_MAX][TEXT_MAX + 1];
	unsigned readings = ident_readings(name, reading);
	for (unsigned k = 0; k < l->count && readings < ROW_READINGS_MAX; k++) {
		if (!strcmp(l->at[k].name, "imei") && l->at[k].value != name)
			ident_query(l->at[k].value, reading[readings++]);
	}
	for (unsigned k = 0; k < readings; k++) {
		memcpy(a->value[a->values].value, reading[k], sizeof *reading);
		a->row_of[a->values++] = a->count;
	}
	a->name[a->count] = hash_text(name);
	a->count += readings > 0;
}

static int ask_rows(struct list_plan *i, struct asked_rows *a, struct fault *f)
{
	struct client *c = &i->batch->client;
	bool is_recorded[ALIKE_ASKED_MAX];
	unsigned kept = 0;
	made_ids_read(c, a->id, a->count, NULL, is_recorded, &(struct fault){ 0 });
	for (unsigned k = 0; k < a->count; k++) {
		if (is_recorded[k])
			hashtable_add(&i->known.recorded_names, a->name[k]);
	}
	for (unsigned k = 0; k < a->values; k++) {
		a->value[kept] = a->value[k];
		a->row_of[kept] = a->row_of[k];
		kept += !is_recorded[a->row_of[k]];
	}
	a->count = a->values = 0;
	if (kept && devices_alike(c, a->value, kept, true, f) < 0)
		return -1;
	for (unsigned k = 0; k < kept; k++) {
		if (a->value[k].is_known || a->value[k].has_others)
			hashtable_add(&i->known.names, a->name[a->row_of[k]]);
	}
	return 0;
}

/* Whether find_known() checks every row, because the first rows may be the only new ones. */
static bool checks_all_rows(const struct list_plan *i)
{
	const struct kind *k = list_kind(&i->list);
	return *i->option.donor
	       || (i->reading.has_register_columns && k && k->tag == TRAC__EVENT__BODY_RECEIVED);
}

/* Notes which rows are recorded, and of which others something may be known, by hundreds at once:
 * with --donor a list is often imported again, and a lookup for each row takes too long. */
static int find_known(struct list_plan *i, struct fault *f)
{
	struct asked_rows *a = calloc(1, sizeof *a);
	int got = 1, rc = list_again(&i->list, f);
	while (rc == 0 && got != 0) {
		struct fields l = { 0 };
		got = list_next(&i->list, &l, f);
		rc = got < 0 && f->code != FAULT_INPUT ? -1 : 0;
		if (got > 0)
			rc = row_make_id(i, &l, &a->id[a->count], f);
		if (rc == 0 && got > 0 && name_of_row(&l, true))
			add_asked(a, &l, name_of_row(&l, true));
		if (rc == 0 && a->count
		    && (got == 0 || a->values + ROW_READINGS_MAX > ALIKE_ASKED_MAX))
			rc = ask_rows(i, a, f);
		fields_clear(&l);
	}
	free(a);
	return rc;
}

/* The first rows are looked up, and all others only if one of those has shown something. */
static bool needs_lookup(const struct list_plan *i, const char *name)
{
	const bool is_sampled = i->known.rows || i->known.asked < ROWS_ASKED_MAX;
	if (hashtable_find(&i->known.names, hash_text(name)) != HASHTABLE_END)
		return true;
	if (!*i->option.donor)
		return is_sampled;
	return (is_sampled || i->option.again)
	       && hashtable_find(&i->known.recorded_names, hash_text(name)) != HASHTABLE_END;
}

/* Looks up what the row names. Empty: nothing is known, or the first rows were not either. */
static void look(struct list_plan *i, const struct fields *l, bool by_tag, struct view *v)
{
	struct fault ignored;                  /* tracd tells again when the row is sent */
	const char *name = name_of_row(l, by_tag);
	if (!name || fields_value(l, "id") || !(is_arrival_row(l) || needs_lookup(i, name)))
		return;
	i->known.asked++;
	batch_look_fields(i->batch, l, name, v, &ignored);
}

int known_announce(struct list_plan *i, struct fault *f)
{
	struct hashtable devices = { 0 };
	if (i->known.is_announced)
		return 0;
	i->known.is_announced = true;
	int got = list_again(&i->list, f) < 0 ? -1 : 1;
	for (unsigned n = 0; got > 0 && n < ANNOUNCED_MAX; n++) {
		struct fields l = { 0 };
		got = list_next(&i->list, &l, f);
		if (got < 0 && f->code == FAULT_INPUT)
			got = 1;
		batch_expect_fields(i->batch, &l);
		if (got > 0 && action_count_row(&devices, &l, f) < 0)
			got = -1;
		fields_clear(&l);
	}
	hashtable_clear(&devices);
	return got < 0 ? -1 : 0;
}

static int correct(struct list_plan *i, const uint8_t wrong[EVENT_ID_SIZE],
		   const uint8_t right[EVENT_ID_SIZE], struct fault *f)
{
	const struct correction c = { wrong, right, .line = i->list.line, .is_derived = true };
	const int rc = correction_add(i->batch, c, f);
	i->count.mended += rc == 0;
	return rc;
}

/* Adds the action with the id in a->id, instead of the one that its row makes. */
static int add_with_id(struct batch *b, struct action *a, struct fault *f)
{
	a->made.count = 0;
	return batch_add_action(b, a, f);
}

/* Who wipes a device first and then records its arrival of the same day has received it before. */
static int date_before_work(const struct list_plan *i, struct fields *l, const struct view *v,
			    struct fault *f)
{
	const char *kind = fields_value(l, "kind"), *date = fields_value(l, "date");
	const int64_t now_ms = clock_now_ms();
	char text[30];
	int64_t first = 0;
	civil_format(now_ms, clock_zone(now_ms), text);
	if (!kind || strcmp(kind, "received") || !date || strncmp(date, text, 10)
	    || strchr(date, ':'))
		return 0;
	for (unsigned k = 0; k < v->lives.count && !first; k++)
		first = life_worked_ms(&v->lives.life[k], i->batch->member, now_ms,
				       clock_zone(now_ms));
	civil_format(first - 1000, clock_zone(now_ms), text);
	return first ? fields_set(l, "date", text, f) : 0;
}

static int add_row(struct list_plan *i, struct action *a, const struct view *v, struct fault *f)
{
	struct fields *l = &a->fields;
	struct batch *b = i->batch;
	char date[30];
	struct hash h;
	const Trac__Event *wrong = find_wrong(i, l, v);
	const struct life_line *line;
	bool needs_id = wrong != NULL;
	for (unsigned k = 0, n = 0; !needs_id && (line = lives_next(&v->lives, &k, &n));)
		needs_id = line->notes & NOTE_CORRECTED;
	if (needs_id && made_id_ask(&b->client, &a->made, a->id, f) < 0)
		return -1;
	line = needs_id ? known_event(&v->lives, a->id) : NULL;
	const struct life_line *at = line;
	const bool is_back = line && (line->notes & NOTE_CORRECTED)
		&& !view_is_replaced(v, line->input);
	/* the id of an event that was corrected or taken back cannot be used again. The next one is
	 * as fixed, so that who says the same twice records nothing twice; the first bytes are the
	 * time */
	while ((wrong || is_back) && at && !line_stands(at)) {
		hash_bytes(a->id, EVENT_ID_SIZE, &h);
		memcpy(a->id + 6, h.b, EVENT_ID_SIZE - 6);
		at = known_event(&v->lives, a->id);
	}
	i->known.rows += wrong || is_back;
	if (wrong) {
		/* the device came when it was recorded: at another time of the day it would come
		 * after what was done to it since */
		civil_format(wrong->time_ms, event_zone(wrong), date);
		if (wrong->body_case == TRAC__EVENT__BODY_RECEIVED
		    && fields_set(l, "date", date, f) < 0)
			return -1;
		return keep_answers(wrong, l, f) < 0 || add_with_id(b, a, f) < 0
			? -1
			: correct(i, wrong->id.data, a->id, f);
	}
	if (is_back && (i->option.again || at))
		return add_with_id(b, a, f);
	i->count.back += is_back;
	if (is_back)
		return 0;
	const Trac__Event *arrival = find_recorded_arrival(i, l, v);
	if (arrival) {
		/* With the id of that event, the row counts as recorded before. */
		memcpy(a->id, arrival->id.data, EVENT_ID_SIZE);
		i->known.rows++;
		return add_with_id(b, a, f);
	}
	const struct life_input *here = i->option.again ? NULL : find_arrival(i, l, v);
	const int repeats = here ? arrival_repeat(i, a, here, row_is_of_day(l, here->event), v, f)
				 : 0;
	if (repeats)
		return repeats < 0 ? -1 : 0;
	return date_before_work(i, l, v, f) < 0 ? -1 : batch_add_action(b, a, f);
}

int known_add_row(struct list_plan *i, struct action *a, struct fault *f)
{
	const struct fields *l = &a->fields;
	struct view v = { 0 };
	look(i, l, i->reading.corrects || row_lacks_donor(l), &v);
	const int rc = add_row(i, a, &v, f);
	if (rc == 0 && row_lacks_donor(l)) {
		const bool is_known = find_donor(i, l, NULL, &v) != NULL;
		i->known.rows += is_known;
		i->count.nameless += !is_known;
	}
	view_clear(&v);
	return rc;
}

void known_explain_rows(const struct list_plan *i)
{
	char n[NUMBER_TEXT];
	if (!observer_explains())
		return;
	if (i->count.here)
		observer_explain(_("devices already received on another day, so no new arrival is "
			      "recorded: %s (if they did arrive again, use --again)\n"),
			    number_text(i->count.here, i->request->french, n));
	if (i->count.completed)
		observer_explain(_("devices already received, whose arrival the list completes: %s\n"),
			    number_text(i->count.completed, i->request->french, n));
	if (i->count.retyped)
		observer_explain(i->request->is_dry_run
			    ? _("devices whose type will be corrected: %s\n")
			    : _("devices whose type is corrected: %s\n"),
			    number_text(i->count.retyped, i->request->french, n));
	if (i->count.locks)
		observer_explain(_("devices recorded as locked: %s\n"),
			    number_text(i->count.locks, i->request->french, n));
	if (i->count.not_reset)
		observer_explain(_("rows skipped because the device is not wiped or reset yet: %s\n"),
			    number_text(i->count.not_reset, i->request->french, n));
	if (i->count.back)
		observer_explain(_("rows skipped because their events were undone: %s (to "
					 "record them again, use --again)\n"),
			    number_text(i->count.back, i->request->french, n));
}

/* --- before anything is recorded --- */

static int ask_change_donor(struct list_plan *i, const struct fields *l, const char *other,
			    struct fault *f)
{
	char ask[400];
	/* A script that gives serial numbers and --donor has stated enough. */
	const bool has_serials = name_of_row(l, false) != NULL;
	if (!has_serials && !plan_setting(i, MAP_CHANGE_DONOR))
		fault_set(question_refusal(i), FAULT_INPUT,
			  "these inventory numbers are already recorded for the donor %s. To "
			  "change the donor, import the list in a terminal and confirm", other);
	snprintf(ask, sizeof ask, _("This list is already recorded with the donor %s. Change the "
				    "donor to %s?"), other, fields_value(l, "donor"));
	question_add(i, (struct list_question){
		MAP_CHANGE_DONOR,
		has_serials && !i->request->is_attended ? NEED_NOTHING : NEED_ANSWER, ask,
		_("Answer yes to replace the recorded donor with the donor that you have just "
		  "specified. Each device still counts as received once. If you answer no, nothing "
		  "changes."), .choices = choices_of("yes", _("yes"), "no", _("no"), NULL) });
	i->reading.corrects = true;
	return plan_setting_is(i, MAP_CHANGE_DONOR, "no")
		? fault_set(f, FAULT_USAGE, "nothing was recorded") : 0;
}

static void ask_again(struct list_plan *i, const char *since)
{
	char ask[400];
	snprintf(ask, sizeof ask, _("Some devices in this list were already received on %s. Did they "
				    "arrive again?"), since);
	question_add(i, (struct list_question){
		MAP_AGAIN, NEED_OFFER, ask,
		_("Answer yes if the devices left the workshop and came back: a new arrival is "
		  "then recorded. If you answer no, their rows are skipped."),
		.choices = choices_of("yes", _("yes"), "no", _("no"), NULL) });
	i->option.again = plan_setting_is(i, MAP_AGAIN, "yes");
}

/* Writes the day of an earlier arrival to `since`, unless that has one. */
static int check_row(struct list_plan *i, const struct fields *l, char since[TIME_TEXT],
		     struct fault *f)
{
	struct view v = { 0 };
	look(i, l, true, &v);
	const Trac__Event *wrong = find_wrong(i, l, &v);
	const char *other = wrong ? event_donor(wrong) : NULL;
	const int rc = other ? ask_change_donor(i, l, other, f) : 0;
	if (!other && !*since && !i->option.again && is_here(i, l, &v, since))
		ask_again(i, since);
	view_clear(&v);
	return rc;
}

int known_check_rows(struct list_plan *i, struct fault *f)
{
	char since[TIME_TEXT] = "";
	int rc = known_announce(i, f) < 0 ? -1 : checks_all_rows(i) ? find_known(i, f) : 0;
	if (rc == 0)
		rc = list_again(&i->list, f);
	for (unsigned n = 0; rc == 0 && !i->reading.corrects && n < ROWS_ASKED_MAX; n++) {
		struct fields l = { 0 };
		const int got = list_next(&i->list, &l, f);
		row_make_plain(&l);
		if (got > 0)
			rc = row_take_type(i, &l, f) < 0 || lists_take_imeis(&i->list, &l, f) < 0
				? -1 : check_row(i, &l, since, f);
		fields_clear(&l);
		if (got == 0)
			break;
		if (got < 0 && f->code != FAULT_INPUT)
			rc = -1;
	}
	i->known.asked = 0;
	return rc;
}

/* --- one serial, two devices --- */

/* People keep no longer lists by hand; further rows are not compared. */
#define COMPARED_MAX 100000

struct row_model {
	unsigned line;
	char model[48], tag[48], imei[IMEI_SIZE];
};

/* An inventory number tells two devices apart, even if it is not recorded. */
static const char *find_tag(const struct list *list, const struct fields *row)
{
	for (unsigned k = 0; k < list->columns; k++) {
		if (list->column[k].passed == PASSED_SCOPE && *list_text(list, k))
			return list_text(list, k);
	}
	return fields_value(row, "asset_tag");
}

/* One of both rows is false, or the maker gave one serial to several. */
int known_compare_row(struct list_plan *i, const struct fields *l, struct fault *f)
{
	const struct column *c = list_column(&i->list, "model");
	const char *serial = fields_value(l, "serial"), *tag = find_tag(&i->list, l);
	const char *model = c && !c->is.exact ? fields_value(l, "model") : NULL;
	const char *imei = fields_value(l, "imei");
	if (!serial || (!model && !tag && !imei) || i->known.serials.count == COMPARED_MAX)
		return 0;
	const struct ident x = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial,
					fields_value(l, "maker"));
	const uint64_t hash = hash_text(x.value) ^ hash_text(x.scope);
	const uint32_t at = hashtable_find(&i->known.serials, hash);
	const struct row_model *first = at == HASHTABLE_END ? NULL : &i->known.row_model[at];
	if (first && imei && *first->imei
	    && !row_has_identifier(l, TRAC__IDENTIFIER_KIND__IMEI, first->imei, ""))
		return refuse_other_imei(serial, imei, first->imei, f);
	if (first && model && *first->model && !model_agrees(first->model, model))
		return fault_set(f, FAULT_INPUT, "line %u also has the serial number %.60s, but "
						 "with the model %.48s instead of %.48s. Check the "
						 "labels on both devices",
				 first->line, serial, first->model, model);
	if (first && tag && *first->tag && strncmp(first->tag, tag, sizeof first->tag - 1)) {
		fault_set(f, FAULT_INPUT, "line %u has the serial %.60s, too, with another inventory "
					  "number: look at both labels, and say whether they are one "
					  "device", first->line, serial);
		return fault_add_cause(f, CAUSE_OTHER_TAG);
	}
	if (!first) {
		ARRAY_MORE(i->known.row_model, i->known.serials.count, i->known.row_models);
		struct row_model *row = &i->known.row_model[i->known.serials.count];
		row->line = i->list.csv.row_line;
		snprintf(row->model, sizeof row->model, "%.47s", model ? model : "");
		snprintf(row->tag, sizeof row->tag, "%.47s", tag ? tag : "");
		snprintf(row->imei, sizeof row->imei, "%.15s",
			 imei ? ident_of(TRAC__IDENTIFIER_KIND__IMEI, imei, "").value : "");
		hashtable_add(&i->known.serials, hash);
	}
	return 0;
}

/* --- no device, or one that is known --- */

int known_check_device(const struct list_plan *i, const struct fields *l, struct fault *f)
{
	struct client *c = &i->batch->client;
	const char *serial = fields_value(l, "serial"), *maker = fields_value(l, "maker");
	if (!serial || i->batch->is_offline || i->reading.announces || i->reading.corrects
	    || !ident_is_disk_like(serial, maker ? maker : "") || value_names_device(c, serial))
		return 0;
	return fault_set(f, FAULT_INPUT, "%s looks like a disk rather than a device. Disks are "
					 "recorded with the device that contains them. If it is a "
					 "device, accept the row", serial);
}

/* An event that is about to be sent. */
struct named {
	unsigned at;                   /* in the batch */
	char serial[TEXT_MAX + 1], tag[TEXT_MAX + 1];     /* "": it has none */
	char maker[TEXT_MAX + 1], imei[2][TEXT_MAX + 1];
};

static void take_names(const struct batch *b, struct named *out)
{
	const Trac__Event *e = batch_event(b, out->at);
	out->serial[0] = out->tag[0] = out->maker[0] = out->imei[0][0] = out->imei[1][0] = '\0';
	for (size_t k = 0; k < e->n_device; k++) {
		if (e->device[k]->kind == TRAC__IDENTIFIER_KIND__SERIAL && e->device[k]->maker)
			snprintf(out->maker, sizeof out->maker, "%s", e->device[k]->maker);
		if (e->device[k]->kind == TRAC__IDENTIFIER_KIND__SERIAL)
			snprintf(out->serial, sizeof out->serial, "%s", e->device[k]->value);
		else if (e->device[k]->kind == TRAC__IDENTIFIER_KIND__IMEI)
			snprintf(out->imei[*out->imei[0] != '\0'], sizeof *out->imei, "%s",
				 e->device[k]->value);
		else if (e->device[k]->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG)
			snprintf(out->tag, sizeof out->tag, "%s", e->device[k]->value);
	}
}

/* Refuses an event whose serial only looks like that of a known device, or is that of one with
 * another inventory number or IMEI. */
static void check_one(struct batch *b, struct named *n, const struct alike_asked *asked,
		      const struct lives *known)
{
	char alike[TEXT_MAX + 1] = "";
	struct fault why;
	struct field field[] = { { "serial", n->serial }, { "maker", n->maker },
				 { "imei", n->imei[0] }, { "imei", n->imei[1] } };
	const struct fields phone = { .count = *n->imei[1] ? 4 : 3, .at = field };
	if (asked->is_known && *n->imei[0] && known_check_imei(known, &phone, &why) < 0) {
		batch_refuse(b, n->at, &why);
		return;
	}
	if (asked->has_others)
		device_alike(&b->client, n->serial, alike);
	if (*alike) {
		fault_set(&why, FAULT_INPUT, "%s looks like the known device %s. Check the label, "
					     "and accept the row if it is a different device",
					     n->serial, alike);
		batch_refuse(b, n->at, &why);
	}
	const struct life *l = asked->is_known && *n->tag ? life_meant(known, n->serial) : NULL;
	if (l && life_has_other(l, TRAC__IDENTIFIER_KIND__ASSET_TAG, n->tag)) {
		fault_set(&why, FAULT_INPUT, "%s is known with another inventory number: look at the "
					     "label, and say whether this is the same device", n->serial);
		fault_add_cause(&why, CAUSE_OTHER_TAG);
		batch_refuse(b, n->at, &why);
	}
}

int known_check_alike(void *ctx, struct fault *f)
{
	struct batch *b = ((struct list_plan *)ctx)->batch;
	struct alike_asked asked[ALIKE_ASKED_MAX];
	struct named named[ALIKE_ASKED_MAX];
	bool recorded[BATCH_EVENTS];
	unsigned count = 0;
	made_ids_read(&b->client, batch_made_id(b, 0), b->count, NULL, recorded,
		      &(struct fault){ 0 });
	for (unsigned at = b->count; at-- > 0;) {
		named[count].at = at;
		if (!recorded[at])
			take_names(b, &named[count]);
		if (!recorded[at] && *named[count].serial)
			ident_query(named[count].serial, asked[count].value), count++;
		if (at > 0 && count < ALIKE_ASKED_MAX)
			continue;
		if (devices_alike(&b->client, asked, count, false, f) < 0)
			return -1;
		/* the inventory numbers of known devices are asked for together */
		struct query q = { 0 };
		char *known[ALIKE_ASKED_MAX];
		unsigned knowns = 0;
		for (unsigned k = 0; k < count; k++) {
			if (asked[k].is_known && (*named[k].tag || *named[k].imei[0]))
				known[knowns++] = named[k].serial;
		}
		int rc = knowns ? query_run(&q,
					    &(struct query_request){ .home = b->client.home,
								     .list = known,
								     .count = knowns },
					    f)
				: 0;
		if (rc < 0 && f->code == FAULT_UNPROVED)
			rc = 0; /* what is not proved is not known */
		for (unsigned k = 0; rc == 0 && k < count; k++)
			check_one(b, &named[k], &asked[k], &q.view.lives);
		query_clear(&q);
		if (rc < 0)
			return -1;
		count = 0;
	}
	return 0;
}

/*
 * --- lists that were recorded, so that nobody is asked again what such a list does not say ---
 *
 * They are in the private database (store/private/imported_lists.h). What was said of all rows is
 * there as hashes, since a lot may be called after somebody.
 */

/* The text is that of the sheet: a workbook that was saved again is the same list. */
static void text_hash(const struct list_plan *i, char hex[2 * HASH_SIZE + 1])
{
	char piece[16384];
	struct digest d;
	struct hash h;
	size_t got;
	digest_init(&d);
	rewind(i->list.source.in);
	while ((got = fread(piece, 1, sizeof piece, i->list.source.in)))
		digest_add(&d, piece, got);
	digest_end(&d, &h);
	hex_write(hex, h.b, HASH_SIZE);
}

/* The first half of the SHA-256 of "lot=L-9". */
#define ANSWER_BYTES 16

static void answer_hash(const char *name, const char *value, char hex[2 * ANSWER_BYTES + 1])
{
	struct digest d;
	struct hash h;
	digest_init(&d);
	digest_add(&d, name, strlen(name));
	digest_add(&d, "=", 1);
	digest_add(&d, value, strlen(value));
	digest_end(&d, &h);
	hex_write(hex, h.b, ANSWER_BYTES);
}

static bool was_answered(const char *said, const char *name, const char *value)
{
	char hex[2 * ANSWER_BYTES + 1];
	answer_hash(name, value, hex);
	return strstr(said, hex) != NULL;
}

/* Asks tracd: what was taken back, or is in no log, is not recorded. */
static bool is_recorded(const struct list_plan *i, struct recorded_before *before)
{
	char *name[] = { before->event };
	struct fault ignored;
	struct query k = { 0 };
	const int rc = query_run(
		&k, &(struct query_request){ .home = i->request->home, .list = name, .count = 1 },
		&ignored);
	const struct life_line *line = rc == 0 ? known_entry(&k.view, before->event) : NULL;
	const bool counts = line && line_stands(line);
	if (counts) {
		before->at_ms = line->input->event->recorded_ms;
		before->zone_minutes = event_zone(line->input->event);
	}
	query_clear(&k);
	return counts;
}

/* Earlier imports of the list with the same answers, the newest first. */
struct earlier_imports {
	const struct list_plan *plan;
	unsigned count, room;
	struct recorded_before *at;
};

static int take_earlier(void *ctx, const struct imported_list *row, struct fault *f)
{
	(void)f;
	struct earlier_imports *all = ctx;
	const struct fields *now = &all->plan->list.fixed;
	const char *donor = all->plan->option.donor;
	/* what is said of it now was said then, too: another date is another arrival */
	bool agrees = !*donor || was_answered(row->answers, "donor", donor);
	for (unsigned k = 0; k < now->count; k++)
		agrees &= was_answered(row->answers, now->at[k].name, now->at[k].value);
	if (!agrees || row->row_count <= 0)
		return 0;
	ARRAY_MORE(all->at, all->count, all->room);
	struct recorded_before *one = &all->at[all->count++];
	*one = (struct recorded_before){ .rows = (uint64_t)row->row_count };
	snprintf(one->event, sizeof one->event, "%s", row->first_entry);
	return 0;
}

static int look_for(struct list_plan *i, struct fault *f)
{
	char hash[2 * HASH_SIZE + 1];
	struct earlier_imports all = { .plan = i };
	text_hash(i, hash);
	struct private_db *db = private_open(i->request->home, PRIVATE_READ, f);
	const int rc = db ? imported_lists_select(db, hash, take_earlier, &all, f) : -1;
	private_close(db);
	for (unsigned k = 0; rc == 0 && k < all.count && !i->known.before.rows; k++) {
		if (is_recorded(i, &all.at[k]))
			i->known.before = all.at[k];
	}
	free(all.at);
	return rc;
}

int known_find_list(struct list_plan *i, struct fault *f)
{
	const struct lists_request *q = i->request;
	const struct recorded_before *b = &i->known.before;
	char ask[400], n[NUMBER_TEXT], day[TIME_TEXT];
	if (!i->option.again && look_for(i, f) < 0)
		return -1;
	if (!b->rows)
		return 0;
	snprintf(ask, sizeof ask, _("This list was already recorded on %s (rows: %s). Is there "
				    "anything new to record or correct for these devices?"),
		 date_text(b->at_ms, b->zone_minutes, q->french, day),
		 number_text(b->rows, q->french, n));
	const char *answer = question_add(i, (struct list_question){
		MAP_REOPEN, q->is_attended ? NEED_ANSWER : NEED_NOTHING, ask,
		_("Answer yes to go through the questions about the list again, for example to "
		  "record a new arrival or another donor. If you answer no, nothing changes."),
		.choices = choices_of("yes", _("yes"), "no", _("no"), NULL) });
	/* earlier answers fill what a list with dates does not say, and programs are told what is
	 * missing */
	const bool would_wait = q->name_in_folder || !q->wants_result;
	i->reading.is_recorded = answer ? !strcmp(answer, "no")
		: !q->is_attended && would_wait && (q->wants_result || !list_has(&i->list, "date"));
	return i->reading.is_recorded;
}

void known_store_list(const struct list_plan *i)
{
	char hash[2 * HASH_SIZE + 1], event[REFERENCE_MAX];
	char said[2 * ANSWER_BYTES + 1];
	struct fault ignored;                   /* then a person is asked again */
	struct buffer b;
	/* the first entry that the list has made, unless too many events of others lie between */
	const struct batch *own = i->batch;
	unsigned run = 0;
	while (run < own->result.runs && run < BATCH_RUNS_MAX
	       && own->result.run[run].first + own->result.run[run].count <= i->known.next)
		run++;
	/* those whose donor is not known, or that have not come, are to be imported again */
	if (!i->count.good || list_kind(&i->list) == kind_by_name("identified")
	    || i->reading.announces || run == own->result.runs
	    || run == BATCH_RUNS_MAX)
		return;
	const uint64_t first = own->result.run[run].first > i->known.next
				       ? own->result.run[run].first
				       : i->known.next;
	member_reference(own->member, own->epoch, first, event);
	text_hash(i, hash);
	buffer_init(&b, (i->list.fixed.count + 1) * sizeof said);
	for (unsigned k = 0; k < i->list.fixed.count; k++) {
		answer_hash(i->list.fixed.at[k].name, i->list.fixed.at[k].value, said);
		write_format(&b, "%s\t", said);
	}
	const struct imported_list row = { hash, event, (int64_t)i->count.good, text_end(&b) };
	struct private_db *db = private_open(i->request->home, PRIVATE_WRITE, &ignored);
	if (db)
		imported_lists_add(db, &row, &ignored);
	private_close(db);
	buffer_clear(&b);
}

void known_explain_list(const struct list_plan *i)
{
	const struct recorded_before *b = &i->known.before;
	char n[NUMBER_TEXT], day[TIME_TEXT];
	if (!observer_explains())
		return;
	observer_explain(_("%s: already recorded on %s (rows: %s); nothing is recorded "
				 "twice\n"),
		    plan_name(i), date_text(b->at_ms, b->zone_minutes, i->request->french, day),
		    number_text(b->rows, i->request->french, n));
	observer_explain(
		_("To see the first event from the earlier import of this list: %s\n"
		  "If the same devices have arrived a second time, import the list with --again.\n"),
		shell_command("trac show %s", b->event).text);
}

json_t *known_list_json(const struct list_plan *i)
{
	const struct recorded_before *b = &i->known.before;
	return !b->rows ? json_null() : json_pack(
		"{s:s, s:I, s:o}", "reference", b->event, "rows", (json_int_t)b->rows,
		"time", json_time(b->at_ms, b->zone_minutes));
}

/*
 * --- rows that wait since a list was imported, and are recorded now from a corrected copy ---
 *
 * Such a row names the same device, event and day; or, if its identifier was what is wrong with it,
 * it stands in the same line of a file of the same name, of which other rows were recorded before,
 * and says the same otherwise. In doubt it waits.
 */

/* Identifiers of a row that are compared: a phone has two IMEIs, a serial and a label. */
#define NAMES_MAX 8

struct old_row {
	struct hash hash;
	unsigned line;
	bool is_of_file;                   /* of a file with the name of this list */
	bool is_done;
	unsigned names;
	uint64_t name[NAMES_MAX];          /* hashes of its identifiers */
	struct fields said;                /* owned */
};

/* Returns the number of identifiers. */
static unsigned names_of(const struct fields *l, uint64_t name[NAMES_MAX])
{
	unsigned count = 0;
	for (unsigned k = 0; k < l->count && count < NAMES_MAX; k++) {
		const int kind = word_value(&trac__identifier_kind__descriptor, l->at[k].name);
		if (kind <= 0)
			continue;
		const struct ident x = ident_of((Trac__IdentifierKind)kind, l->at[k].value,
						fields_value(l, "maker"));
		if (!x.junk)
			name[count++] = hash_text(x.value) ^ hash_number((uint64_t)kind);
	}
	return count;
}

static const char *name_of(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash ? slash + 1 : path;
}

void old_rows_read(struct list_plan *i)
{
	struct fault ignored;
	struct waiting seen, *r = i->request->review;
	int rc = i->request->name_in_folder
			 ? 0
			 : waiting_open(r = &seen, i->request->home, &ignored);
	i->known.of_others = i->batch->result.known_before;
	if (rc == 0)
		waiting_hold_back(r, i->batch);
	i->known.old = rc == 0 ? calloc(r->count + 1, sizeof *i->known.old) : NULL;
	for (unsigned k = 0; i->known.old && k < r->count; k++) {
		const struct waiting_item *item = &r->item[k];
		struct old_row *old = &i->known.old[i->known.olds];
		if (item->state != ITEM_WAITS || !item->row || !item->line)
			continue;
		*old = (struct old_row){
			.hash = item->hash, .line = item->line,
			.is_of_file = !strcmp(name_of(item->file), name_of(i->request->path)),
		};
		if (fields_from_json(&old->said, item->row, strlen(item->row), &ignored) < 0) {
			fields_clear(&old->said);
			continue;
		}
		row_make_plain(&old->said);
		fields_drop(&old->said, FIELD_REMARK);
		old->names = names_of(&old->said, old->name);
		i->known.olds++;
	}
	if (!i->request->name_in_folder)
		waiting_close(&seen);
}

/* Whether the row says all that the old one says; or at least which event it is. */
static bool row_agrees(const struct list_plan *i, const struct old_row *old, const struct fields *l,
		   bool in_all)
{
	const char *imei = fields_value(&old->said, "imei");
	if (imei && fields_value(l, "imei") && !ident_of(TRAC__IDENTIFIER_KIND__IMEI, imei, "").junk
	    && !row_has_identifier(l, TRAC__IDENTIFIER_KIND__IMEI, imei, ""))
		return false;
	for (unsigned k = 0; k < old->said.count; k++) {
		const struct field *said = &old->said.at[k];
		const char *now = fields_value(l, said->name);
		const bool is_date = !strcmp(said->name, "date");
		const bool is_event = is_date || !strcmp(said->name, "kind") || !strcmp(said->name, "maker");
		/* the day, or a time of it */
		if ((in_all || is_event)
		    && (!now || (is_date ? strncmp(now, said->value, strlen("YYYY-MM-DD"))
				 : strcmp(now, said->value))))
			return false;
		/* a list with other titles; a sticker that was the name of somebody may be
		 * missing */
		if (!now && !list_has(&i->list, said->name)
		    && strcmp(said->name, "asset_tag") && strcmp(said->name, "label")
		    && strcmp(said->name, "scope"))
			return false;
	}
	return true;
}

static bool is_named(const struct old_row *old, const uint64_t *name, unsigned names)
{
	for (unsigned k = 0; k < old->names; k++) {
		for (unsigned n = 0; n < names; n++) {
			if (old->name[k] == name[n])
				return true;
		}
	}
	return false;
}

void old_rows_see(struct list_plan *i, const struct fields *l)
{
	uint64_t name[NAMES_MAX];
	const unsigned names = i->known.olds ? names_of(l, name) : 0;
	for (unsigned k = 0; k < i->known.olds; k++) {
		struct old_row *old = &i->known.old[k];
		const bool is_place =
			!old->names && old->is_of_file && old->line == i->list.csv.row_line;
		if (!old->is_done && (is_place || is_named(old, name, names)))
			old->is_done = row_agrees(i, old, l, is_place);
	}
}

/* Whether the list still has the row as it was. */
static bool is_refused_again(const struct list_plan *i, const struct old_row *old)
{
	struct hash h;
	for (unsigned k = 0; k < i->count.bad && k < ROWS_WAIT_MAX; k++) {
		if (i->reject.wait[k].line != old->line)
			continue;
		bad_row_old_hash(i, &i->reject.wait[k], &h);
		if (hash_equal(&h, &old->hash) || hash_equal(&i->reject.wait[k].hash, &old->hash))
			return true;
	}
	return false;
}

int old_rows_done(struct list_plan *i, struct fault *f)
{
	struct waiting *r = i->request->review;
	const bool is_copy = i->batch->result.known_before > i->known.of_others;
	for (unsigned k = 0; k < i->known.olds; k++) {
		struct old_row *old = &i->known.old[k];
		old->is_done = old->is_done && (old->names || is_copy) && !is_refused_again(i, old);
		i->count.settled += old->is_done;
	}
	if (!i->count.settled || i->request->is_dry_run)
		return 0;
	if (!r->home && waiting_open(r, i->request->home, f) < 0)
		return -1;
	for (unsigned k = 0; k < i->known.olds; k++) {
		if (i->known.old[k].is_done)
			waiting_done(r, &i->known.old[k].hash, i->known.old[k].line);
	}
	/* the import of a folder saves it at its end */
	return i->request->name_in_folder ? 0 : waiting_save(r, f);
}

void known_clear(struct list_plan *i)
{
	for (unsigned k = 0; k < i->known.olds; k++)
		fields_clear(&i->known.old[k].said);
	free(i->known.old);
	free(i->known.row_model);
	hashtable_clear(&i->known.serials);
	hashtable_clear(&i->known.names);
	hashtable_clear(&i->known.recorded_names);
}
