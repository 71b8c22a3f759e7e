/*
 * Records the disks that a report shows and the wipes that did not succeed.
 *
 * If the device, the date or the result of such a run is open, it is recorded as a provisional
 * failure, and a question waits. The answer records the final event and retracts the provisional
 * one. An inventory that waits is treated in the same way. All ids are derived from the content of
 * the report, so that importing it again adds nothing. Only --again records an undone event.
 */
#include "cli/workshop/import/evidence.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "proto/device/device.h"

/* --- sending --- */

/* Adds the date with milliseconds, which decide the order of events within one second. */
static int add_date(int64_t ms, struct fields *l, struct fault *f)
{
	char seconds[30], date[40];
	civil_format(ms, clock_zone(ms), seconds);
	snprintf(date, sizeof date, "%.19s.%03d%s", seconds, (int)(ms % 1000), seconds + 19);
	return fields_add(l, "date", date, f);
}

/* Notes an event for the summary of --again. The id is the key, because two files may give it. */
static void note_added(struct import *i, const struct fields *l, const uint8_t id[EVENT_ID_SIZE])
{
	char key[2 * EVENT_ID_SIZE + 1];
	json_t *disks = json_array();
	for (unsigned k = 0; k < l->count; k++) {
		if (!strcmp(l->at[k].name, "medium.serial"))
			json_array_append_new(disks, json_text(l->at[k].value));
	}
	hex_write(key, id, EVENT_ID_SIZE);
	json_object_set_new(i->added, key,
			    json_pack("{s:s, s:o, s:o}", "kind", fields_value(l, "kind"), "device",
				      json_text(fields_device(l)), "disks", disks));
}

/* Adds the event to the batch, with the file attached. */
static int add_event(struct import *i, struct import_file *file, struct fields *l, int64_t ms,
		     const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	if (i->added)
		note_added(i, l, id);
	if (add_date(ms, l, f) < 0 || import_attach(i, file, f) < 0
	    || attachment_field(file, l, f) < 0)
		return -1;
	return import_add(i, l, id, f);
}

/* `before` is the result of import_count_new() before the events were added. */
static int send_events(struct import *i, struct import_file *file, uint64_t before, struct fault *f)
{
	if (import_flush(i, f) < 0)
		return -1;
	for (uint64_t n = before; n < import_count_new(i); n++)
		import_told(file, true);
	return 0;
}

/* Adds the retraction to the batch. */
static int retract(struct import *i, const uint8_t id[EVENT_ID_SIZE],
		   const uint8_t replacement[EVENT_ID_SIZE], struct fault *f)
{
	char target[2 * EVENT_ID_SIZE + 1], by[2 * EVENT_ID_SIZE + 1];
	const struct found_time timeless = { .known = false };
	uint8_t own[EVENT_ID_SIZE];
	struct fields l = { 0 };
	struct hash h;
	hex_write(target, id, EVENT_ID_SIZE);
	hex_write(by, replacement, EVENT_ID_SIZE);
	hash_bytes(id, EVENT_ID_SIZE, &h);
	int rc = fields_say(&l, f, "kind", "corrected", "target", target, "reason",
			    "incorrect_data", "replacement", by, NULL);
	/* An answer that is given again after an undo needs a new retraction. */
	const bool repeats_undone = i->repeats_undone;
	i->repeats_undone = true;
	if (rc == 0
	    && (add_date(clock_now_ms(), &l, f) < 0
		|| import_id(i, "corrected", &h, 1, &timeless, own, f) < 0
		|| import_add(i, &l, own, f) < 0))
		rc = -1;
	i->repeats_undone = repeats_undone;
	fields_clear(&l);
	return rc;
}

/* --- dates and decisions --- */

/* The time that the file or --date gives; 0 if there is none that can be recorded. */
static int64_t stated_ms(const struct import *i, const struct import_file *file,
			 const struct found_time *t)
{
	struct fields l = { 0 };
	struct fault ignored;
	int64_t ms = 0;
	if (date_field(i, t, file, &l, &ignored) == 0)
		date_parse(fields_value(&l, "date"), &ms);
	fields_clear(&l);
	return ms;
}

/* When the file, or the run at that line, was first imported. */
static int64_t imported_ms(struct import *i, const struct import_file *file, unsigned line)
{
	const struct waiting_item *item = import_waits(i, file, line);
	if (item && item->at_ms)
		return item->at_ms;
	return file->imported_ms ? file->imported_ms : clock_now_ms();
}

static bool item_is(struct import *i, const struct import_file *file, unsigned line,
		    enum item_state state)
{
	const struct waiting_item *item = import_waits(i, file, line);
	return item && item->state == state;
}

/* The number of runs in the file whose item is in that state. */
static unsigned count_runs(struct import *i, const struct import_file *file, enum item_state state)
{
	unsigned count = 0;
	for (unsigned k = 0; k < file->found.wipe_count; k++)
		count += item_is(i, file, file->found.wipe[k].line, state);
	return count;
}

/* True if the host may contain the disk. A machine that no event names is taken for a bench, unless
 * the report or the user states that its disks are its own. */
static bool may_be_in_host(const struct import *i, const struct import_file *file,
			   const struct host *h, const struct report_disk *disk)
{
	return fields_device(&h->identity) && storage_is_part(disk)
	       && (h->life || disk_is_own(&file->found, disk)
		   || (i->own_disks && file->found.is_wipe_log));
}

/* --- the disks of a report --- */

static void disks_id(const struct import *i, const struct report *report,
		     const struct fields *device, const struct report *listed, struct made_id *id)
{
	char text[3 * FOUND_TEXT];
	struct hash h[2] = { 0 }, one;
	for (unsigned k = 0; k < listed->disk_count; k++) {
		const struct report_disk *disk = &listed->disk[k];
		snprintf(text, sizeof text, "%s %s", disk->name, disk->serial);
		hash_bytes(text, strlen(text), &one);
		hash_node(&h[0], &one, &h[0]);
	}
	if (report->wipe_count)
		h[1] = report->wipe[0].run;
	snprintf(text, sizeof text, "disks of %s",
		 ident_of(TRAC__IDENTIFIER_KIND__SERIAL, fields_device(device), "").value);
	files_id_add(i->batch.id_name, text, h, 2, &report->time, id);
}

static bool has_name(const struct report *listed, const char *name)
{
	for (unsigned k = 0; k < listed->disk_count; k++) {
		if (!strcmp(listed->disk[k].name, name))
			return true;
	}
	return false;
}

/* Versions up to 1.3.0 read a time without a zone in the zone of the machine. Returns how much
 * later they would have dated a report whose first run is recorded, or 0 for any other report. */
static int64_t released_shift_ms(const struct import *i, const struct report *report, int64_t ms)
{
	const int minutes = clock_zone(ms) - clock_machine_zone(ms);
	struct wipe_ids ids;
	struct fault ignored;
	if (!minutes || !report->wipe_count || report->time.zoned
	    || wipe_ids_ask(i, wiped_disk(report, report->wipe), report->wipe, &ids, &ignored) < 0)
		return 0;
	for (unsigned k = 0; k < WIPE_IDS; k++) {
		if (ids.is_recorded[k])
			return minutes * INT64_C(60000);
	}
	return 0;
}

/*
 * True if an identified event with these disks would add something to the recorded events. A report
 * without a run always does, because nothing else shows that the device was in the workshop. So
 * does one after the loss of a disk, because it states which disks the device has now. A disk that
 * the tool has left alone is recorded once for each report, because the earlier event about it may
 * be undone.
 */
static bool is_news(const struct import *i, const struct import_file *file, const struct host *h,
		    const struct report *listed, int64_t ms)
{
	const struct report *report = &file->found;
	const int64_t end_ms = stated_ms(i, file, &report->time);
	bool any_run = false, is_inventoried = true;
	for (unsigned k = 0; k < listed->disk_count; k++)
		is_inventoried &= host_lists_disk(h, &listed->disk[k], ms);
	if (is_inventoried || i->is_own_answer)
		return !is_inventoried;
	for (unsigned k = 0; k < report->disk_count; k++) {
		if (!report_has_run(report, k) && has_name(listed, report->disk[k].name)
		    && !host_lists_disk(h, &report->disk[k], ms))
			return true;
		any_run |= report_has_run(report, k);
	}
	const int64_t last_ms = end_ms > ms ? end_ms : ms;
	const int64_t shift_ms = released_shift_ms(i, report, ms);
	for (unsigned k = 0; k < listed->disk_count; k++) {
		const struct part_life *p = host_find_disk(h, &listed->disk[k]);
		if (!p
		    || (!host_holds(h, p, last_ms, ms)
			&& !host_holds(h, p, last_ms + shift_ms, ms + shift_ms)))
			return true;
	}
	return !any_run || host_lost_disk(h, ms);
}

/* Adds the fields of the identified event. It has no model, so the device keeps the one it has. */
static int disks_fields(const struct host *h, const struct report *report, struct report *listed,
			struct fields *l, struct fault *f)
{
	listed->device.type = h->life && h->life->type ? h->life->type : report->device.type;
	for (unsigned k = 0; k < listed->disk_count; k++) {
		/* nwipe shortens long serial numbers */
		const struct part_life *p = host_find_disk(h, &listed->disk[k]);
		if (p && p->ident.kind == TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL)
			found_text(listed->disk[k].serial, p->said, strlen(p->said));
	}
	return identified_fields(listed, l, f) < 0 ? -1 : fields_join(l, &h->identity, f);
}

static int disks_send(struct import *i, struct import_file *file, const struct host *h,
		      struct report *listed, int64_t ms, struct fault *f)
{
	struct made_id made = { 0 };
	struct fields l = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	disks_id(i, &file->found, &h->identity, listed, &made);
	const int is_recorded = import_id_ask(i, &made, id, f);
	if (is_recorded < 0)
		return -1;
	if (is_recorded && !file->found.wipe_count && file->found.is_wipe_log)
		import_told(file, false);
	if (is_recorded || !is_news(i, file, h, listed, ms))
		return 0;
	const uint64_t before = import_count_new(i);
	int rc = disks_fields(h, &file->found, listed, &l, f);
	if (rc == 0
	    && (add_event(i, file, &l, ms, id, f) < 0 || send_events(i, file, before, f) < 0))
		rc = -1;
	fields_clear(&l);
	return rc;
}

/* The time for disks whose report has no possible date: that of the import, but before the
 * hand-over of a device that has left. An old report is no evidence that the device came back. */
static int64_t undated_disks_ms(struct import *i, const struct import_file *file,
				const struct host *h)
{
	const int64_t ms = imported_ms(i, file, 0);
	const bool has_left = h->life && h->life->state == STATE_DISTRIBUTED;
	const struct life_input *left = has_left ? life_since(h->life) : NULL;
	return left && left->event->time_ms <= ms ? left->event->time_ms - 1 : ms;
}

/* True for a built-in disk that the tool left alone, and whose serial number is unknown. That of a
 * RAID volume belongs to its controller. */
static bool is_anonymous(const struct report *report, unsigned k)
{
	const struct report_disk *disk = &report->disk[k];
	const bool has_serial =
		!ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, disk->serial, "").junk
		&& !storage_is_volume(disk->model);
	return storage_is_part(disk) && !report_has_run(report, k)
	       && (disk->is_excluded || (report->is_wipe_log && !has_serial && !disk->wwn[0]));
}

/*
 * Adds the anonymous disks, such as those that the tool was told to exclude. The wipe of any other
 * disk could be taken for the wipe of such a disk. The other disks are therefore listed too,
 * without their serial numbers if they may belong to another device.
 */
static int list_anonymous(const struct import *i, const struct import_file *file,
			  const struct host *h, struct report *listed, struct fault *f)
{
	const struct report *report = &file->found;
	unsigned count = 0;
	for (unsigned k = 0; k < report->disk_count; k++)
		count += is_anonymous(report, k);
	/* A known disk that the report does not list is the anonymous one. */
	if (!count || (count == 1 && host_misses_disk(h, report)) || !fields_device(&h->identity)
	    || !(h->life || i->own_disks || report->device.type == TRAC__DEVICE_TYPE__LAPTOP))
		return 0;
	for (unsigned k = 0; k < report->disk_count; k++) {
		struct report_disk disk = report->disk[k];
		if (has_name(listed, disk.name) || !storage_is_part(&disk))
			continue;
		if (!host_find_disk(h, &disk))
			disk.serial[0] = '\0';
		if (!report_add_disk(listed, &disk, f))
			return -1;
	}
	return 0;
}

/* Notes the built-in disks that were not wiped and that no event places in the host. */
static void note_bench_disks(struct import *i, const struct import_file *file, const struct host *h,
			     const struct report *listed)
{
	const struct report *report = &file->found;
	for (unsigned k = 0; report->is_wipe_log && !h->life && k < report->disk_count; k++) {
		const struct report_disk *disk = &report->disk[k];
		if (storage_is_part(disk) && !report_has_run(report, k)
		    && !has_name(listed, disk->name))
			left_out_add(i, file, disk, EXCLUDED_BENCH);
	}
}

/* A wipe of a disk without a serial number could be taken for the wipe of a similar disk that the
 * tool left alone. If any disk is listed, such a wiped disk is therefore listed, too. */
static int list_wiped_nameless(const struct import *i, const struct report *report,
			       struct report *listed, struct fault *f)
{
	for (unsigned k = 0; listed->disk_count && k < report->disk_count; k++) {
		const struct report_disk *disk = &report->disk[k];
		const bool is_own = disk_is_own(report, disk)
				    || (i->own_disks && storage_is_part(disk));
		if (is_own && !medium_key(disk) && report_has_run(report, k)
		    && !has_name(listed, disk->name) && !report_add_disk(listed, disk, f))
			return -1;
	}
	return 0;
}

static bool has_open_remark(const struct report *report, unsigned disk_index)
{
	for (unsigned k = 0; k < report->wipe_count; k++) {
		if (report->wipe[k].disk == disk_index && report->wipe[k].is_remark_open)
			return true;
	}
	return false;
}

/* Returns 1 if the user has stated that the host wiped its own disk in that run, 0 if not, or -1.
 * The option --own-disks does not apply to a disk that the events place elsewhere. */
static int is_stated_own(const struct import *i, const struct report *report, const struct host *h,
			 unsigned disk_index, struct fault *f)
{
	const struct report_disk *disk = &report->disk[disk_index];
	const struct report_wipe *run = report->wipe;
	struct disk_holder asked;
	if ((!i->own_disks && !i->is_own_answer) || !medium_key(disk))
		return 0;
	while (wiped_disk(report, run) != disk)
		run++;
	const int rc = disk_holder_ask(i, disk, run, &asked, f);
	const bool is_inside = asked.count == 1 && host_is(h, &asked.identity);
	const bool is_unplaced = !asked.count && !asked.is_loose && !asked.is_recorded;
	fields_clear(&asked.identity);
	const bool is_assumed = i->own_disks || has_open_remark(report, disk_index);
	return rc < 0 ? -1 : !asked.clash && (is_inside || (is_assumed && is_unplaced));
}

/* Lists the built-in disks that the report shows in the host. The event of a run places its disk.
 * Listing that disk too decides whose it is, which is only right if the report leaves no doubt.
 * A run with an open remark has no event, and its device must not count as erased without it. */
static int list_built_in(struct import *i, const struct import_file *file, const struct host *h,
			 bool is_dated, struct report *listed, struct fault *f)
{
	const struct report *report = &file->found;
	const enum item_state in_doubt = i->is_own_answer ? ITEM_WAITS : ITEM_ACCEPTED;
	const bool is_certain = is_dated && h->is_received && !count_runs(i, file, ITEM_DISMISSED)
				&& !count_runs(i, file, in_doubt);
	for (unsigned k = 0; k < report->disk_count; k++) {
		const struct report_disk *disk = &report->disk[k];
		const bool is_volume = report->is_wipe_log && storage_is_volume(disk->model);
		if (is_volume || disk->is_excluded || !may_be_in_host(i, file, h, disk))
			continue;
		const bool may_list = is_certain || has_open_remark(report, k);
		int is_listed = !report->is_wipe_log || !report_has_run(report, k)
				|| (may_list && disk_is_own(report, disk));
		if (!is_listed && may_list)
			is_listed = is_stated_own(i, report, h, k, f);
		if (is_listed < 0 || (is_listed && !report_add_disk(listed, disk, f)))
			return -1;
	}
	return 0;
}

int evidence_record_disks(struct import *i, struct import_file *file, const struct host *h,
			  struct fault *f)
{
	const struct report *report = &file->found;
	const unsigned dismissed = count_runs(i, file, ITEM_DISMISSED);
	if (item_is(i, file, 0, ITEM_DISMISSED) || item_is(i, file, 0, ITEM_ACCEPTED)
	    || (dismissed && dismissed == report->wipe_count))
		return 0;
	int64_t ms = stated_ms(i, file, report->is_wipe_log ? &report->began : &report->time);
	const bool is_dated = time_is_possible(h->life, ms);
	/* The event has to sort before the wipes, also if the report has a single time. */
	ms = is_dated ? ms - (report->wipe_count ? 1000 : 0) : undated_disks_ms(i, file, h);
	struct report listed = { 0 };
	int rc = list_built_in(i, file, h, is_dated, &listed, f);
	if (rc == 0)
		rc = list_anonymous(i, file, h, &listed, f);
	if (rc == 0)
		rc = list_wiped_nameless(i, report, &listed, f);
	note_bench_disks(i, file, h, &listed);
	if (rc == 0 && listed.disk_count)
		rc = disks_send(i, file, h, &listed, ms, f);
	report_clear(&listed);
	return rc;
}

int evidence_retract_disks(struct import *i, const struct report *inventory,
			   const struct fields *device, const uint8_t replacement[EVENT_ID_SIZE],
			   struct fault *f)
{
	struct report listed = { 0 };
	struct made_id made = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	int rc = 0;
	for (unsigned k = 0; rc == 0 && k < inventory->disk_count; k++) {
		if (storage_is_part(&inventory->disk[k]))
			rc = report_add_disk(&listed, &inventory->disk[k], f) ? 0 : -1;
	}
	if (rc == 0 && listed.disk_count && fields_device(device)) {
		disks_id(i, inventory, device, &listed, &made);
		rc = import_id_ask(i, &made, id, f);
	}
	report_clear(&listed);
	if (rc <= 0)
		return rc;
	if (retract(i, id, replacement, f) < 0)
		return -1;
	return import_flush(i, f);
}

/* --- runs that are no success --- */

static int failure_add(struct import *i, struct import_file *file, const struct report_wipe *e,
		       const struct fields *device, int64_t ms, const uint8_t id[EVENT_ID_SIZE],
		       struct fault *f)
{
	struct report_wipe run = *e;
	struct fields l = { 0 };
	run.result = e->result ? e->result : TRAC__OUTCOME__FAILURE;
	int rc = erasure_fields(&run, wiped_disk(&file->found, e), file, &l, f);
	if (rc == 0 && (fields_join(&l, device, f) < 0 || add_event(i, file, &l, ms, id, f) < 0))
		rc = -1;
	fields_clear(&l);
	return rc;
}

/* True if the events of the run need no further failure. is_dated: their time is possible. */
static bool failure_is_recorded(const struct report_wipe *e, const struct disk_holder *asked,
				bool is_dated, bool is_accepted)
{
	const bool *has = asked->ids.is_recorded;
	const bool has_dated = has[WIPE_HOST] || has[WIPE_DISK];
	const struct recorded_wipe *final = &asked->final;
	if (has[WIPE_HOST_UNDATED] || has[WIPE_DISK_UNDATED])
		return true;
	if (!final->time_ms) /* retracted, not found by its serial number, or not recorded */
		return has[WIPE_FINAL] || is_accepted || (has_dated && is_dated);
	/* An earlier version may have accepted an impossible date, or misread the result. */
	return has_dated || (final->succeeded ? !e->result : is_dated);
}

static int failure_send(struct import *i, struct import_file *file, const struct host *h,
			const struct report_wipe *e, const struct disk_holder *asked,
			struct fault *f)
{
	const struct report_disk *disk = wiped_disk(&file->found, e);
	const struct fields none = { 0 }, *holder = asked->count == 1 ? &asked->identity : &none;
	const bool for_host = may_be_in_host(i, file, h, disk) && !asked->final.time_ms;
	const bool for_disk = medium_key(disk)
			      && (!for_host || (holder->count && !host_is(h, holder)));
	int64_t ms = asked->final.time_ms ? asked->final.time_ms : stated_ms(i, file, &e->ended);
	bool is_dated;
	if (device_time_is_possible(i, holder, ms, &is_dated, f) < 0)
		return -1;
	is_dated &= !for_host || time_is_possible(h->life, ms);
	if (failure_is_recorded(e, asked, is_dated, item_is(i, file, e->line, ITEM_ACCEPTED)))
		return 0;
	const struct fields *device = for_host ? &h->identity : holder;
	struct wipe_order order;
	if (wipe_order_find(i, file, e, device, disk->serial, &order, f) < 0)
		return -1;
	if (!is_dated)
		ms = asked->imported_ms ? asked->imported_ms : imported_ms(i, file, e->line);
	else if (order.last_ms)
		ms = order.last_ms;
	is_dated &= !order.last_ms;
	const uint64_t before = import_count_new(i);
	/* The known holder comes last, so that the disk stays in it. */
	const int rc =
		for_host ? failure_add(i, file, e, &h->identity, ms,
				       asked->ids.id[is_dated ? WIPE_HOST : WIPE_HOST_UNDATED], f)
			 : 0;
	if (rc < 0)
		return -1;
	const int result =
		for_disk ? failure_add(i, file, e, holder, ms,
				       asked->ids.id[is_dated ? WIPE_DISK : WIPE_DISK_UNDATED], f)
			 : 0;
	if (result < 0)
		return -1;
	return send_events(i, file, before, f);
}

int evidence_record_failure(struct import *i, struct import_file *file, const struct host *h,
			    const struct report_wipe *e, struct fault *f)
{
	struct disk_holder asked;
	if (e->result == TRAC__OUTCOME__SUCCESS || e->by_hand
	    || item_is(i, file, e->line, ITEM_DISMISSED))
		return 0;
	int rc = disk_holder_ask(i, wiped_disk(&file->found, e), e, &asked, f);
	if (rc == 0)
		rc = failure_send(i, file, h, e, &asked, f);
	fields_clear(&asked.identity);
	return rc;
}

int evidence_retract_failure(struct import *i, const struct wipe_ids *ids,
			     const uint8_t replacement[EVENT_ID_SIZE], struct fault *f)
{
	for (unsigned k = WIPE_FINAL + 1; k < WIPE_IDS; k++) {
		if (ids->is_recorded[k] && retract(i, ids->id[k], replacement, f) < 0)
			return -1;
	}
	return import_flush(i, f);
}

int evidence_record(struct import *i, struct import_file *file, const struct found_device *device,
		    struct fault *f)
{
	struct host h;
	int rc = host_open(i, device, &h, f);
	if (rc == 0)
		rc = evidence_record_disks(i, file, &h, f);
	for (unsigned k = 0; rc == 0 && k < file->found.wipe_count; k++)
		rc = evidence_record_failure(i, file, &h, &file->found.wipe[k], f);
	host_close(&h);
	return rc;
}
