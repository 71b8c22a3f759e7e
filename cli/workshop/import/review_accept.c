/* trac review --accept: records an item, with what a person says of it. */
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/actions/actions.h"
#include "cli/core/activity/activity.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/import/eui.h"
#include "cli/workshop/import/evidence.h"
#include "cli/workshop/import/machine_import.h"
#include "cli/workshop/import/remarks.h"
#include "cli/workshop/import/review.h"
#include "proto/base/shell.h"
#include "proto/event/check.h"

const struct kind *review_kind(const struct waiting_item *item)
{
	struct fields row = { 0 };
	struct fault ignored;
	const char *form = review_form(item);
	const bool is_certificate = form && !strcmp(form, "certificate");
	const char *name = item->line || is_certificate ? "data_erased" : "identified";
	if (item->row && fields_from_json(&row, item->row, strlen(item->row), &ignored) == 0)
		name = fields_value(&row, "kind");
	const struct action_type *action;
	const struct kind *k = name ? statement_find_kind(name, &action, &ignored) : NULL;
	fields_clear(&row);
	return k;
}

/* Adds the fields that the user did not give. A list comes whole from one of them. */
static int add_unsaid(struct fields *l, const struct fields *from, const struct fields *said,
		      struct fault *f)
{
	for (unsigned k = 0; k < from->count; k++) {
		if (!fields_value(said, from->at[k].name)
		    && fields_add(l, from->at[k].name, from->at[k].value, f) < 0)
			return -1;
	}
	return 0;
}

/* Takes the device from another file of the same machine, by its name and their folder, if the file
 * of the item, a report about disks, names none. */
static void review_take_machine(struct acceptance *a)
{
	const struct waiting_item *own = a->item;
	struct report *found = &a->file.found;
	const char *slash = strrchr(own->file, '/');
	const size_t size = slash ? (size_t)(slash - own->file) : 0;
	struct waiting *r = &a->i->review;
	for (unsigned k = 0; k < r->count && !found->has_device; k++) {
		const struct waiting_item *other = &r->item[k];
		const char *end = strrchr(other->file, '/');
		struct import_file file;
		struct fault gone;
		if (other == own || !*own->what || own->row || other->row || own->line
		    || other->line || strcmp(own->what, other->what)
		    || size != (end ? (size_t)(end - other->file) : 0)
		    || strncmp(own->file, other->file, size))
			continue;
		if (waiting_file_open(a->i, other, &file, &gone) == 0 && file.good
		    && file.found.has_device && device_is_named(&file.found.device)) {
			found->device = file.found.device;
			found->has_device = true;
		}
		import_file_clear(&file);
	}
}

/* --- sending it, also what was recorded before and taken back since --- */

/* Returns the acknowledgement of the main event among those from that number on. */
static const struct acknowledgement *find_main(const struct batch *b, uint64_t first,
					       const uint8_t id[EVENT_ID_SIZE])
{
	const struct acknowledgement *one;
	for (uint64_t n = first; (one = batch_acknowledgement(b, n)); n++) {
		if (!memcmp(one->id, id, EVENT_ID_SIZE))
			return one;
	}
	return batch_acknowledgement(b, first);
}

/* A row that was invalid is recorded as it is corrected, unless it has the words of an action. */
static int send_action(struct acceptance *a, const struct fields *row,
		       const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const char *word = fields_value(row, "kind");
	const bool was_valid = a->item->about.codes || !a->item->line;
	struct action action = { FROM_EVENT, .is_report = strcmp(a->item->format, "list") != 0,
				 .needs_date = true, .has_assumed_date = true };
	struct fields own = { 0 };
	int rc = fields_copy(&own, row, f);
	if (!was_valid)
		fields_mark_empty(&own, "result");
	if (rc == 0 && word
	    && (was_valid || !kind_by_name(word) || fields_value(row, STATED_DEVICE)))
		rc = action_read_fields(&action, &own, f);
	else if (rc == 0)
		rc = fields_copy(&action.fields, row, f);
	memcpy(action.id, id, sizeof action.id);
	if (rc == 0)
		rc = batch_add_action(&a->i->batch, &action, f);
	action_clear(&action);
	fields_clear(&own);
	return rc < 0 ? -1 : batch_send(&a->i->batch, f);
}

/* Sends the event of the item, or its action. When an event with that id was recorded and taken
 * back, id becomes another one; while it is valid, an item that was decided before is refused. */
static int accept_send(struct acceptance *a, const struct fields *l, uint8_t id[EVENT_ID_SIZE],
		struct fault *f)
{
	struct batch *b = &a->i->batch;
	struct hash h;
	for (;;) {
		const uint64_t first = b->result.acknowledged;
		const int sent = a->item->row ? send_action(a, l, id, f)
			: import_send(a->i, &a->file, l, id, f);
		if (sent < 0)
			return -1;
		const struct acknowledgement *told = find_main(b, first, id);
		member_reference(b->member, b->epoch, told->index, a->event);
		if (told->is_new)
			return 0;
		/* it is valid unless it was taken back; so is one that cannot be proved */
		struct view v = { 0 };
		const int rc = known_look(&b->client, a->event, &v, f);
		const struct life_line *line = rc == 0 ? known_entry(&v, a->event) : NULL;
		const bool is_valid = !v.count || (line && line_stands(line));
		view_clear(&v);
		if (rc < 0)
			return -1;
		if (is_valid || fields_value(l, "id"))
			return a->item->state == ITEM_WAITS ? 0 : review_decided(a->item, f);
		/* an id that was taken back stays so: the next one is as fixed as the first */
		hash_bytes(id, EVENT_ID_SIZE, &h);
		memcpy(id, h.b, EVENT_ID_SIZE);
	}
}

/* --- a cell that names several devices: each other one waits by itself --- */

/* So much of a cell is told in the reason: the last serial of a longer one may be cut. */
#define CELL_TOLD 100
#define SERIAL TRAC__IDENTIFIER_KIND__SERIAL

/* The next serial in a cell, without the blanks around it; NULL: there is none. */
static char *next_serial(char **rest, const char *between)
{
	char *one;
	while ((one = strsep(rest, between))) {
		one += strspn(one, " ");
		size_t size = strlen(one);
		while (size && one[size - 1] == ' ')
			one[--size] = '\0';
		if (strpbrk(one, "0123456789"))                /* and no "et" */
			return one;
	}
	return NULL;
}

static int wait(struct waiting *r, const struct waiting_item *item, const char *serial, bool is_cut)
{
	char key[2 * HASH_SIZE + CELL_TOLD + 2], what[100];
	struct fault why;
	const bool is_one = !is_cut && !ident_is_several(serial);
	struct waiting_item like = *item;
	hex_write(key, item->hash.b, HASH_SIZE);
	snprintf(key + 2 * HASH_SIZE, sizeof key - 2 * HASH_SIZE, " %s", serial);
	hash_bytes(key, strlen(key), &like.hash);
	like.kept = like.hash;
	snprintf(what, sizeof what, "%.40s %.50s", item->what, serial);
	if (is_one)
		fault_set(&why, FAULT_INPUT, "this serial number was in the same cell as another "
					     "serial number. Accept this item if it is a second "
					     "device, or dismiss it");
	else
		cell_refuse_several(serial, &why);
	like.what = what;
	like.what_parts = NULL;
	like.why = why.text;
	like.why_parts = why.parts;
	like.about = why.about;
	like.at_ms = clock_now_ms();
	json_t *row = json_loads(item->row, 0, NULL);
	if (row && is_one)
		json_object_set_new(row, "serial", json_pack("[s]", serial));
	like.row = row ? json_dumps(row, JSON_COMPACT) : NULL;
	json_decref(row);
	const int rc = like.row && waiting_add(r, &like) ? 0 : -1;
	free(like.row);
	return rc;
}

/* Has each other device wait that the refused cell of the item names. */
static int review_others(struct acceptance *a)
{
	struct waiting *r = &a->i->review;
	const unsigned number = a->item->number;
	const char *serial = fields_value(&a->said, "serial"),
		   *maker = fields_value(&a->said, "maker");
	char cell[CELL_TOLD + 1], *rest = cell, *one;
	struct fault why;
	int rc = 0;
	a->last = r->last;
	waiting_read_reason(a->item, &why);
	if (!a->item->row || !(why.about.causes & CAUSE_SEVERAL_SERIALS)
	    || !fault_argument(&why, 1, cell, sizeof cell))
		return 0;
	const bool is_cut = strlen(cell) == CELL_TOLD;
	const char *between = strpbrk(cell, ",;") ? ",;" : " /|+&";
	maker = maker ? maker : "";
	while (rc == 0 && (one = next_serial(&rest, between))) {
		if (!serial || !value_same(SERIAL, one, maker, serial, maker))
			rc = wait(r, a->item, one, is_cut && !rest);
		a->item = waiting_number(r, number);            /* the list may have moved */
	}
	return rc;
}

/* --- wipes --- */

static int check_wipe(const struct acceptance *a, struct fault *f)
{
	const struct report_wipe *e = a->wipe;
	if (!e)
		return 0;
	if (wipe_found_blank(e))
		return fault_set(f, FAULT_INPUT, "the method \"%s\" only reads the disk and does "
						 "not wipe it. Dismiss this item", e->method);
	if (e->by_hand)
		return fault_set(f, FAULT_USAGE, MESSAGE_WIPE_WITHOUT_DETAILS, a->item->number);
	/* all values are checked, because the last one counts if a field is given twice */
	bool says_success = false;
	for (unsigned k = 0; k < a->said.count; k++)
		says_success |= !strcmp(a->said.at[k].name, "result")
			&& word_value(&trac__outcome__descriptor, a->said.at[k].value)
				== TRAC__OUTCOME__SUCCESS;
	/* the user cannot declare a wipe successful if the log does not */
	if (e->result && e->result != TRAC__OUTCOME__SUCCESS && says_success) {
		erasure_doubt(e, f);
		f->code = FAULT_REFUSED;
		return fault_prefix(f, "the wipe log does not report a successful wipe");
	}
	return 0;
}

/* The item may not show the question: it is older, or the answer was undone in the meantime. */
static int refuse_open_remark(struct acceptance *a, struct fault *f)
{
	if (a->item->state != ITEM_WAITS)
		return review_decided(a->item, f);
	waiting_read_reason(a->item, f);
	snprintf(a->file.likely, sizeof a->file.likely, "%s",
		 a->item->likely ? a->item->likely : "");
	if (erasure_wait(a->i, &a->file, a->wipe, f) < 0 || waiting_save(&a->i->review, f) < 0)
		return -1;
	return fault_set(f, FAULT_INPUT, MESSAGE_REMARK_OPEN, a->wipe->remark);
}

/* Sets the result of a wipe with a remark. An item that asks the question needs a new answer. */
static int decide_remark(struct acceptance *a, struct fault *f)
{
	struct report *found = &a->file.found;
	if (!a->wipe || !a->wipe->is_remark_open)
		return 0;
	if (!fields_value(&a->said, "result")) {
		if (!remark_is_asked(a->item) && remarks_apply_answers(a->i, found, f) < 0)
			return -1;
		if (!a->wipe->is_remark_open)
			return 0;
		if (!observer_can_ask())
			return refuse_open_remark(a, f);
		if (review_ask_remark(a, f) < 0)
			return -1;
	}
	const int result = word_value(&trac__outcome__descriptor, fields_value(&a->said, "result"));
	if (result <= 0)
		return refuse_open_remark(a, f);
	wipe_decide_remark(&found->wipe[a->wipe - found->wipe], (Trac__Outcome)result);
	a->answers_remark = true;
	return 0;
}

void accept_without_holder(struct acceptance *a)
{
	fields_clear(&a->asked.identity);
	a->asked.count = 0;
}

int accept_look(struct acceptance *a, struct fault *f)
{
	const char *serial = fields_value(&a->said, "medium.serial");
	if (!a->wipe)
		return 0;
	struct report_disk disk = *a->disk;
	if (serial)
		found_text(disk.serial, serial, strlen(serial));
	if (!disk.serial[0] && !disk.wwn[0])
		return 0;
	if (disk_holder_ask(a->i, &disk, a->wipe, &a->asked, f) < 0)
		return -1;
	if (a->asked.is_assumed && !strcmp(review_likely(a->item), "none"))
		accept_without_holder(a);
	/* the disk is in another device than the one that was said */
	const char *said = fields_device(&a->said), *known = fields_device(&a->asked.identity);
	if (!serial && a->disk->by_usb && said && known && strcasecmp(said, known))
		return medium_by_usb(a->disk, f);
	/* the other disk with this serial would count as erased */
	if (serial || !a->asked.clash || a->wipe->result != TRAC__OUTCOME__SUCCESS)
		return 0;
	medium_clash(&a->asked.other, a->disk, f);
	return fault_prefix(f, "medium.serial=... is missing");
}

static int wipe_fields(const struct acceptance *a, struct fields *l, struct fault *f)
{
	struct report_disk medium = *a->disk;
	if (a->asked.medium_type)
		medium.type = a->asked.medium_type;
	if (fields_device(&a->said) && !fields_value(&a->said, "medium.wwn")
	    && eui_match_disk(a->i, &a->file.found, fields_device(&a->said), &medium, f) < 0)
		return -1;
	if (erasure_fields(a->wipe, &medium, &a->file, l, f) < 0)
		return -1;
	const struct found_device *host = &a->file.found.device;
	const char *serial = fields_value(&a->said, "serial");
	/* of a machine that only the log names, it knows the maker, too */
	if (serial && !fields_value(&a->said, "maker") && !strcmp(serial, host->serial)
	    && *host->maker)
		return fields_add(l, "maker", host->maker, f);
	if (fields_device(&a->said))
		return 0;
	if (a->asked.count > 1)
		return fault_set(f, FAULT_INPUT, "the disk %s is recorded in %u devices. Specify "
						 "which one has it",
				 medium.serial, a->asked.count);
	return add_unsaid(l, &a->asked.identity, &a->said, f);
}

/* --- files --- */

/* A report about a disk does not say what the device is: it stays what it was. */
static int take_type(struct acceptance *a, struct fault *f)
{
	const char *value = fields_device(&a->said);
	struct report *found = &a->file.found;
	struct view v = { 0 };
	if (a->wipe || found->has_device || !value)
		return 0;
	const int rc = known_look(&a->i->batch.client, value, &v, f);
	const struct life *l = rc == 0 ? life_meant(&v.lives, value) : NULL;
	if (l)
		found->device.type = l->type;
	view_clear(&v);
	return rc;
}

static int machine_fields(const struct acceptance *a, struct fields *l, struct fault *f)
{
	const struct report *found = &a->file.found;
	if (fields_value(&a->said, "kind"))
		return 0;
	if (a->file.format == REPORT_ERASE_TEXT)
		return fault_set(f, FAULT_USAGE, MESSAGE_WIPE_WITHOUT_DISK);
	/* a list that has moved is no unknown file, nor is a report that is damaged */
	const bool is_empty = !a->file.good || (!found->has_device && !found->disk_count);
	if (is_empty && !strcmp(a->item->format, report_name(REPORT_UNKNOWN)))
		return fault_set(f, FAULT_USAGE, MESSAGE_NO_DEVICE_IN_FILE,
						 a->item->number, a->item->number);
	if (is_empty)
		return fault_set(f, FAULT_USAGE,
				 "the file contains nothing that can be recorded. Enter the event "
				 "yourself (its type as kind=..., then its fields), or dismiss the "
				 "file");
	if (!fields_device(&a->said) && device_fields(&found->device, l, f) < 0)
		return -1;
	return identified_fields(found, l, f);
}

/* True if the item has its own date, which --date replaces only if it is rejected. For a report
 * that is accepted alone, --date corrects a wrong clock, and therefore always applies. */
static bool has_own_date(const struct acceptance *a)
{
	const struct found_time *t = a->wipe ? &a->wipe->ended : &a->file.found.time;
	if (!a->item->row)
		return a->before->has_several && t->known && !fields_value(&a->said, "kind");
	json_t *row = json_loads(a->item->row, 0, NULL);
	const bool has_date = json_object_get(row, "date");
	json_decref(row);
	return has_date;
}

/* Adds --date to what is said; "mtime" is the time of the file. */
static int say_date(struct acceptance *a, const char *date, struct fault *f)
{
	char time[30];
	if (!date || fields_value(&a->said, "date"))
		return 0;
	if (strcmp(date, "mtime"))
		return fields_add(&a->said, "date", date, f);
	if (!a->file.mtime_ms)
		return fault_set(f, FAULT_INPUT, "%s was removed or changed, so its modification "
						 "time is unknown. Specify the date",
				 a->item->file);
	civil_format(a->file.mtime_ms, clock_zone(a->file.mtime_ms), time);
	return fields_add(&a->said, "date", time, f);
}

/* True if the answer shows that a device's disk shares its serial number with the disk of this run.
 * An earlier success under that number may then belong to either disk. */
static bool holder_is_in_doubt(const struct acceptance *a, const struct disk_holder *reported)
{
	const char *serial = fields_value(&a->said, "medium.serial");
	return serial && reported->count && reported->has_success && !a->disk->by_usb
	       && !value_same(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, serial, "", a->disk->serial,
			      "");
}

/* Sends the wipe, and retracts the provisional failures that it replaces. */
static int send_wipe(struct acceptance *a, const struct fields *l, struct fault *f)
{
	struct disk_holder reported;
	const char *date = fields_value(&a->said, "date");
	/* A day without a time does not state which of two wipes came last. */
	const bool has_time = date && strchr(date, ':');
	if ((!date && wipe_check_date(a->i, l, f) < 0)
	    || (!has_time && wipe_order_check(a->i, &a->file, a->wipe, l, f) < 0))
		return -1;
	const int rc = disk_holder_ask(a->i, a->disk, a->wipe, &reported, f);
	struct wipe_ids *ids = &reported.ids;
	fields_clear(&reported.identity);
	/* The event that this one replaces would cause a warning about a repeated action. */
	a->i->batch.options.reports_warnings &= !ids->is_recorded[WIPE_GUESSED];
	if (rc < 0 || accept_send(a, l, ids->id[WIPE_FINAL], f) < 0)
		return -1;
	if (a->answers_remark && remark_save_answer(a->i, a->wipe, ids->id[WIPE_FINAL], f) < 0)
		return -1;
	if (holder_is_in_doubt(a, &reported))
		ids->is_recorded[WIPE_DISK] = ids->is_recorded[WIPE_DISK_UNDATED] = false;
	/* An earlier attempt may have recorded the wipe, and lost the retraction. */
	return evidence_retract_failure(a->i, ids, ids->id[WIPE_FINAL], f);
}

/* The same for a whole file. */
static int send_file(struct acceptance *a, const struct fields *l, struct fault *f)
{
	const struct report *found = &a->file.found;
	struct fields own = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	char what[64];
	snprintf(what, sizeof what, "accepted %u", a->item->line);
	const int rc = import_id(a->i, what, &a->item->hash, 1, &found->time, id, f) < 0
		|| accept_send(a, l, id, f) < 0 || device_fields(&found->device, &own, f) < 0
		|| evidence_retract_disks(a->i, found, own.count ? &own : l, id, f) < 0 ? -1 : 0;
	fields_clear(&own);
	return rc;
}

/* Records what the file says, with what the person said. */
static int record_file(struct acceptance *a, struct fault *f)
{
	const struct found_time *t = a->wipe ? &a->wipe->ended : &a->file.found.time;
	struct fields from = { 0 }, l = { 0 };
	char date[30];
	int rc = a->wipe ? wipe_fields(a, &from, f) : machine_fields(a, &from, f);
	if (rc == 0)
		rc = fields_check_typed(&a->said, review_kind(a->item), f);
	if (rc == 0)
		rc = known_check_serials(&a->i->batch.client, &a->said, f);
	if (rc == 0 && t->known && !fields_value(&a->said, "date") && !fields_value(&a->said, "kind")) {
		found_date(t, date);
		rc = fields_add(&from, "date", date, f);
	}
	/* what the file says comes first: a disk serial given by the user must not start a new list
	 * element */
	if (rc == 0)
		rc = add_unsaid(&l, &from, &a->said, f) < 0 || fields_join(&l, &a->said, f) < 0
				|| attachment_field(&a->file, &l, f) < 0
				|| import_attach(a->i, &a->file, f) < 0
			? -1
			: 0;
	if (rc == 0 && a->wipe)
		rc = attach_waiting_pdf(a->i, &a->file.found, a->wipe, &l, f);
	if (rc == 0)
		rc = a->wipe ? send_wipe(a, &l, f) : send_file(a, &l, f);
	fields_clear(&from);
	fields_clear(&l);
	return rc;
}

/* Records the row of a list as it was read, with what is said of it. */
static int record_row(struct acceptance *a, struct fault *f)
{
	const char *row = a->item->row;
	struct fields from = { 0 }, l = { 0 };
	struct made_id made = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	int rc = fields_check_typed(&a->said, review_kind(a->item), f) < 0
		|| known_check_serials(&a->i->batch.client, &a->said, f) < 0
		|| fields_from_json(&from, row, strlen(row), f) < 0 ? -1 : 0;
	if (rc == 0 && a->is_other) {
		fields_drop(&from, "serial");
		rc = recording_keep_maker(&from, f);
	}
	if (rc == 0)
		rc = add_unsaid(&l, &from, &a->said, f) < 0 || fields_join(&l, &a->said, f) < 0
				     || made_id_add_fields(a->i->batch.id_name, &l, &made, f) < 0
				     || made_id_ask(&a->i->batch.client, &made, id, f) < 0
				     || accept_send(a, &l, id, f) < 0
			     ? -1
			     : 0;
	fields_clear(&from);
	fields_clear(&l);
	return rc;
}

/* If only the order of two wipes or a remark was open, a built-in disk is in the machine that wiped
 * it. */
static int take_host(struct acceptance *a, struct fault *f)
{
	const struct refusal *why = &a->item->about;
	if (!a->wipe || fields_device(&a->said))
		return 0;
	if ((why->causes & CAUSE_WIPE_ORDER && disk_is_own(&a->file.found, a->disk))
	    || ((why->causes & CAUSE_ONLY_REMARK || why->codes) && a->item->likely))
		return device_fields(&a->file.found.device, &a->said, f);
	return 0;
}

/* Reads the file of the item, and asks for what it cannot say. */
static int open_file(struct acceptance *a, const char *date, struct fault *f)
{
	const bool is_dated = date || fields_value(&a->said, "date") || fields_value(&a->said, "kind");
	const struct report *found = &a->file.found;
	if (waiting_file_open(a->i, a->item, &a->file, f) < 0)
		return -1;
	for (unsigned k = found->wipe_count; a->item->line && k-- > 0;) {
		if (found->wipe[k].line == a->item->line)
			a->wipe = &found->wipe[k];
	}
	a->disk = a->wipe ? wiped_disk(&a->file.found, a->wipe) : NULL;
	if (!a->wipe && a->file.good && a->file.found.disk_count && !fields_device(&a->said))
		review_take_machine(a);
	if (!is_dated && found_check_age(a->wipe ? &a->wipe->ended : &a->file.found.time, f) < 0)
		return -1;
	if (decide_remark(a, f) < 0 || check_wipe(a, f) < 0
	    || (!has_own_date(a) && say_date(a, date, f) < 0) || take_host(a, f) < 0
	    || review_ask(a, f) < 0)
		return -1;
	return take_type(a, f);
}

/* Records the disks that the report of the accepted wipe shows and that were not wiped. */
static int record_other_disks(struct acceptance *a, struct fault *f)
{
	struct host h;
	a->i->option.date = fields_value(&a->said, "date");
	int rc = host_open(a->i, &a->file.found.device, &h, f);
	/* An inventory has the date of the report, so it is wrong if the answer corrects that. */
	a->i->is_own_answer = a->item->likely && host_is(&h, &a->said) && !a->i->option.date;
	if (rc == 0)
		rc = evidence_record_disks(a->i, &a->file, &h, f);
	host_close(&h);
	a->i->is_own_answer = false;
	a->i->option.date = NULL;
	return rc;
}

/* Applies the answer about a remark to the other wipes of the report, and to the other items. */
static int answer_alike(struct acceptance *a, bool was_undone, struct fault *f)
{
	const int settled = remark_record_waiting(a->i, a->wipe, was_undone, f);
	if (settled < 0)
		return -1;
	a->alike = (unsigned)settled;
	return remarks_apply_answers(a->i, &a->file.found, f);
}

/* Records the item. If its own date is rejected, tries again with date, which may be NULL. */
static int record_item(struct acceptance *a, const char *date, struct fault *f)
{
	const int rc = a->item->row ? record_row(a, f) : record_file(a, f);
	if (!date || fields_value(&a->said, "date"))
		return rc;
	if (rc == 0)
		observer_notice(_("Item %u keeps its own date, so --date has no effect "
					    "on it. To replace a valid date, use date=DATE.\n"),
			    a->item->number);
	if (rc == 0 || strcmp(f->about.field, "date"))
		return rc;
	return say_date(a, date, f) < 0 ? -1 : record_item(a, NULL, f);
}

/* --- the verb --- */

/* To accept an item confirms the contradictions that it shows. */
static int take_confirmation(struct acceptance *a, struct fault *f)
{
	uint64_t *confirmed = &a->i->batch.options.confirmed;
	*confirmed = a->item->about.codes;
	const int rc = warnings_read_codes(fields_value(&a->said, FIELD_CONFIRM), confirmed, f);
	fields_drop(&a->said, FIELD_CONFIRM);
	return rc;
}

/* Returns true if a person at a terminal confirms a further contradiction. */
static bool ask_confirmation(struct acceptance *a, struct fault *f)
{
	const uint64_t confirmable = f->about.codes;
	if (!refusal_is_confirmable(&f->about))
		return false;
	if (confirmable & WARNING_BIT(WARNING_SIMILAR_NUMBER))
		fault_prefix(f, "not recorded without confirm=%s",
			     warning_code(WARNING_SIMILAR_NUMBER));
	if (!review_ask_anyway(f))
		return false;
	a->i->batch.options.confirmed |= confirmable;
	return true;
}

static int accept_one(struct acceptance *a, struct waiting_item *item,
		      const struct review_request *args, struct fault *f)
{
	const char *date = args->date;
	if (review_is_list(item)) {
		review_tell_list(&a->i->review, item);
		return fault_set(f, FAULT_USAGE, "nothing was recorded, because review item %u is "
						 "a whole file of devices, not a single row. "
						 "Import that file with trac import", item->number);
	}
	if (item->state != ITEM_WAITS && !item->row && !strcmp(item->format, "list"))
		return review_decided(item, f);
	int rc = fields_add_words(&a->said, review_kind(item), args->field, args->count, f);
	if (rc == 0)
		rc = args->is_retry ? 0 : take_confirmation(a, f);
	const char *serial = fields_value(&a->said, "serial");
	a->is_other = item->row && serial && answer_is_none(serial);
	if (a->is_other)
		fields_drop(&a->said, "serial");
	/* the item is of one device */
	for (unsigned k = 0; rc == 0 && !a->is_other && k < a->said.count; k++) {
		const struct field *one = &a->said.at[k];
		if (!strcmp(one->name, "serial") && strcmp(one->value, serial))
			rc = fault_set(f, FAULT_INPUT,
				       "%1s is given twice, as \"%s\" and \"%s\". Remove one of "
				       "them",
				       "serial", quote_text(serial).text,
				       quote_text(one->value).text);
	}
	if (rc == 0)
		rc = named_device_find(a->i, item->likely, &a->said, f);
	if (rc == 0)
		rc = !item->row ? open_file(a, date, f)
			: !has_own_date(a) && say_date(a, date, f) < 0 ? -1
			: review_ask_other(a, f);
	if (rc < 0)
		return -1;
	do
		rc = waiting_check_unchanged(&a->i->review, item, f) < 0 ? -1
									 : record_item(a, date, f);
	while (rc < 0 && (ask_confirmation(a, f) || review_ask_again(a, review_kind(item), f)));
	if (rc < 0)
		return -1;
	const unsigned number = item->number;
	const bool was_undone = waiting_is_back(item);
	struct waiting *r = &a->i->review;
	rc = review_others(a);
	waiting_became(waiting_number(r, number), a->event);
	if (rc == 0 && a->answers_remark)
		rc = answer_alike(a, was_undone, f);
	/* The answer may be the first event about the machine that the report names. */
	if (rc == 0 && a->wipe && a->file.found.is_wipe_log)
		rc = record_other_disks(a, f);
	/* The successful wipes in a report have waited with the device that it describes. */
	if (rc == 0 && !a->wipe && a->file.good && !a->file.found.is_wipe_log
	    && a->file.found.wipe_count)
		rc = erasures_record(a->i, &a->file, f);
	if (rc == 0 && (!a->wipe || a->file.found.is_wipe_log))
		rc = waiting_files_record(a->i, &a->file.found, f);
	a->item = waiting_number(r, number);                    /* the list may have moved */
	return waiting_save(r, f) < 0 ? -1 : rc;
}

static void explain_answer(const struct acceptance *a)
{
	const struct batch *b = &a->i->batch;
	char n[NUMBER_TEXT], range[RANGE_SIZE];
	const bool is_range = b->result.runs == 1 && b->result.recorded > 1;
	const char *events = is_range ? import_name_run(b, 0, range) : a->event;
	if (a->alike)
		observer_explain(_("Other wipes with this remark that are now recorded: %s\n"),
				 number_text(a->alike, a->i->c->french, n));
	observer_explain("%s\n",
			 a->wipe->result == TRAC__OUTCOME__SUCCESS
				 ? _("Wipes with this remark now count as successful. To withdraw "
				     "this answer, run:")
				 : _("Wipes with this remark now count as failed. To withdraw this "
				     "answer, run:"));
	observer_suggest(shell_command("trac undo %s", events).text);
}

static void accept_tell(const struct acceptance *a)
{
	const struct import_caller *c = a->i->c;
	const struct waiting_item *item = a->item;
	const struct waiting *r = &a->i->review;
	char what[FAULT_TEXT_MAX], n[NUMBER_TEXT];
	/* what names the device of the wipe; NULL: it is of the disk alone */
	const char *device = fields_device(&a->said);
	device = device ? device : fields_device(&a->asked.identity);
	observer_explain(_("recorded: %s\n"), safe(*item->what
		    ? review_words(item->what, item->what_parts, what) : item->file));
	if (a->wipe && device)
		observer_explain(_("  in the device %s\n"), safe(device));
	if (a->answers_remark)
		explain_answer(a);
	if (a->i->taken_up)
		observer_explain(_("some wipes imported earlier could not be recorded, because "
				      "their devices were unknown. Those devices are now "
				      "identified. Wipes now recorded: %s\n"),
			    number_text(a->i->taken_up, c->french, n));
	for (unsigned k = 0; k < r->count; k++) {
		const struct waiting_item *i = &r->item[k];
		if (i->number > a->last)
			observer_explain(_("  The same cell of the list has another serial "
					      "number: %s. If this number belongs to a second "
					      "device, accept it. Otherwise, dismiss it:\n"
					      "    trac review --accept %u\n"
					      "    trac review --dismiss %u\n"),
				    safe(i->what), i->number, i->number);
	}
}

/* A row that is still refused shows the present reason. Its acceptance does not confirm that,
 * because the user may have read the earlier one. */
static void update_reason(struct waiting *r, const struct waiting_item *item,
			  const struct fault *why)
{
	struct waiting_item like = *item;
	if (!item->row || !why->about.codes)
		return;
	like.why = (char *)why->text;
	like.why_parts = (char *)why->parts;
	like.what_parts = like.likely = NULL;
	waiting_add(r, &like);
	waiting_save(r, &(struct fault){ 0 });
}

int review_accept(const struct review_request *args, struct waiting *list, unsigned number,
		  struct day_said *before, struct fault *f)
{
	struct import *i = calloc(1, sizeof *i);
	struct acceptance a = { .i = i, .before = before };
	const struct import_caller *c = i->c = &args->caller;
	i->batch.client.fd = -1;
	home_commune(c->home, i->commune);
	i->review = *list;
	struct waiting_item *item = waiting_number(&i->review, number);
	char path[PATH_MAX];                   /* the item may move */
	snprintf(path, sizeof path, "%s", item->file);
	a.item = item;
	int rc = batch_open(&i->batch, c->home, f);
	i->batch.options.reports_names = i->batch.options.reports_warnings = observer_explains();
	i->batch.options.is_of_review = true;
	if (rc == 0)
		rc = accept_one(&a, item, args, f);
	if (rc < 0 && args->is_retry)
		update_reason(&i->review, waiting_number(&i->review, number), f);
	if (rc == 0) {
		review_keep_day(&a);
		accept_tell(&a);
		json_array_append_new(args->decided, review_json(a.item));
	}
	activity_add_batch(&i->batch, ACTION_ANSWERED, path, false);
	import_note_range(i);
	import_file_clear(&a.file);
	fields_clear(&a.said);
	fields_clear(&a.asked.identity);
	batch_close(&i->batch);
	*list = i->review;
	free(i);
	return rc < 0 && a.is_left ? 1 : rc;
}
