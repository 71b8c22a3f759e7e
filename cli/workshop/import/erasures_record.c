/* Records the erasures of logs and certificates, each for the device that holds the disk. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/messages.h"
#include "cli/workshop/import/evidence.h"
#include "cli/workshop/import/remarks.h"

/* What another erasure with the same serial says about this one. */
enum other_reading { READING_FREE, READING_TOLD, READING_CLASH };

static enum other_reading compare_wipes(const struct report_wipe *one,
					const struct report_disk *disk,
					const struct report_wipe *other,
					const struct report_disk *other_disk, bool earlier,
					struct fault *f)
{
	static const char *const outcome[] = {
		[TRAC__OUTCOME__SUCCESS] = FAULT_WORDS("succeeded"),
		[TRAC__OUTCOME__PARTIAL] = FAULT_WORDS("is in doubt"),
		[TRAC__OUTCOME__FAILURE] = FAULT_WORDS("failed"),
	};
	/* two runs of one log may wipe a disk twice */
	const bool is_same = one->began.known && other->began.known
		&& !strcmp(disk->name, other_disk->name)
		&& civil_to_ms(&one->began.at) == civil_to_ms(&other->began.at);
	const enum medium_match match = medium_compare(disk, other_disk);
	if (is_same && match == MEDIUM_SAME) {
		if (one->cut != other->cut)
			return one->cut ? READING_TOLD : READING_FREE;
		if (one->result == other->result)
			return earlier ? READING_TOLD : READING_FREE;
		fault_set(f, FAULT_INPUT, "two files disagree about this wipe: one says that it "
					  "%s, the other says that it %s",
			  outcome[one->result ? one->result : TRAC__OUTCOME__FAILURE],
			  outcome[other->result ? other->result : TRAC__OUTCOME__FAILURE]);
		return READING_CLASH;
	}
	if (disk->by_usb && !is_same) {
		medium_by_usb(disk, f);
		return READING_CLASH;
	}
	const bool beside = hash_equal(&one->run, &other->run)
		&& strcmp(disk->name, other_disk->name);
	if (!beside && match != MEDIUM_CLASH)
		return READING_FREE;
	medium_clash(disk, other_disk, f);
	return READING_CLASH;
}

/* Compares an erasure with all others of this import that give its serial. */
static enum other_reading other_readings(const struct import *i, const struct import_file *file,
					 const struct report_wipe *e, struct fault *f)
{
	const struct report_disk *disk = wiped_disk(&file->found, e);
	enum other_reading worst = READING_FREE;
	for (unsigned n = 0; *disk->serial && n < i->files.count; n++) {
		const struct import_file *one = &i->files.at[n];
		if (one != file && hash_equal(&one->hash, &file->hash))
			continue;
		for (unsigned k = 0; k < one->found.wipe_count; k++) {
			const struct report_wipe *other = &one->found.wipe[k];
			const struct report_disk *m = wiped_disk(&one->found, other);
			if (other == e || strcmp(m->serial, disk->serial))
				continue;
			enum other_reading r = compare_wipes(e, disk, other, m, one < file, f);
			worst = r > worst ? r : worst;
		}
	}
	return worst;
}

/* Checks the erasure itself, before the device is looked up. */
static int erasure_check(const struct report_wipe *e, const struct report_disk *disk,
			 unsigned above, struct fault *f)
{
	if (e->by_hand)
		return fault_set(f, FAULT_INPUT, MESSAGE_WIPE_METHOD_UNKNOWN,
				 above + e->line, disk->serial[0] ? disk->serial : disk->name,
				 e->method);
	if (!e->result)
		return fault_set(f, FAULT_INPUT, "the %1s in the wipe certificate is \"%s\", which "
						 "is not a known value. Read the certificate, and "
						 "specify success, partial or failure",
						 "result", e->said);
	return found_check_age(&e->ended, f);
}

/* nwipe writes the PDF of a run at its end. The margin covers the time until the name is made. */
#define PDF_MARGIN_MS 60000

/* Finds the time that nwipe puts into the name of a PDF: "2026-12-01-10-25-00". */
static bool name_time(const char *name, struct civil *out)
{
	char text[20];
	for (; strlen(name) >= sizeof text - 1; name++) {
		snprintf(text, sizeof text, "%.10s %.2s:%.2s:%.2s", name, name + 11, name + 14,
			 name + 17);
		if (found_civil(text, sizeof text - 1, out))
			return true;
	}
	return false;
}

static bool name_has(const char *name, const char *serial)
{
	return strlen(serial) >= 6 && strcasestr(name, serial);
}

/* True if the name of a PDF contains the serial number of the wiped disk, or that of the machine
 * and of none of its disks. */
static bool names_run(const char *name, const struct report *log, const struct report_wipe *e)
{
	bool names_disk = false;
	for (unsigned k = 0; k < log->disk_count; k++)
		names_disk |= name_has(name, log->disk[k].serial);
	return name_has(name, names_disk ? wiped_disk(log, e)->serial : log->device.serial);
}

/* True if the PDF certifies this run. A name without a time must fit no other report. */
static bool certifies_run(const struct import *i, const struct import_file *pdf,
			  const struct import_file *log, const struct report_wipe *e)
{
	const char *name = strrchr(pdf->path, '/');
	struct civil at;
	if (pdf->format != REPORT_PDF || pdf->folder != log->folder || pdf->state == FILE_SETTLED
	    || !name || !names_run(name, &log->found, e))
		return false;
	if (log->format == REPORT_NWIPE && e->began.known && name_time(name, &at))
		return civil_to_ms(&at) >= civil_to_ms(&e->began.at)
		       && civil_to_ms(&at) <= civil_to_ms(&log->found.time.at) + PDF_MARGIN_MS;
	for (unsigned n = 0; n < i->files.count; n++) {
		const struct import_file *other = &i->files.at[n];
		if (other->folder != log->folder || hash_equal(&other->hash, &log->hash))
			continue;
		for (unsigned k = 0; k < other->found.wipe_count; k++) {
			const struct report_wipe *run = &other->found.wipe[k];
			if (names_run(name, &other->found, run)
			    && civil_to_ms(&run->ended.at) != civil_to_ms(&e->ended.at))
				return false;
		}
	}
	return true;
}

/* Writes why a PDF waits. The arguments of that reason identify its wipe. */
static void describe_waiting_pdf(const struct report *log, struct fault *out)
{
	const char *serial = wiped_disk(log, log->wipe)->serial;
	char date[30] = "";
	if (log->wipe->ended.known)
		found_date(&log->wipe->ended, date);
	fault_set(out, FAULT_INPUT,
		  "this certificate belongs to the wipe of %s (%s). It is attached when you answer "
		  "the question about that wipe",
		  *serial ? serial : log->device.serial, date);
	fault_add_cause(out, CAUSE_AWAITS_LOG);
}

/* Returns true if the item waits for the log of the same disk and date as `wanted`. */
static bool awaits_same_log(const struct waiting_item *item, const struct fault *wanted)
{
	char own[FOUND_TEXT], other[FOUND_TEXT];
	struct fault why;
	if (!(item->about.causes & CAUSE_AWAITS_LOG))
		return false;
	waiting_read_reason(item, &why);
	for (unsigned i = 1; fault_argument(wanted, i, other, sizeof other); i++) {
		if (!fault_argument(&why, i, own, sizeof own) || strcmp(own, other) != 0)
			return false;
	}
	return true;
}

int attach_waiting_pdf(struct import *i, const struct report *log, const struct report_wipe *e,
		       struct fields *l, struct fault *f)
{
	struct fault why, gone;
	int rc = 0;
	describe_waiting_pdf(log, &why);
	for (unsigned n = 0; *e->remark && n < i->review.count; n++) {
		const struct waiting_item *item = &i->review.item[n];
		const char *name = strrchr(item->file, '/');
		struct import_file pdf;
		if (!awaits_same_log(item, &why) || !name || !names_run(name, log, e))
			continue;
		if (waiting_file_open(i, item, &pdf, &gone) == 0) {
			rc = import_attach(i, &pdf, f) < 0 ? -1 : attachment_field(&pdf, l, f);
			waiting_done(&i->review, &item->hash, 0);
		}
		import_file_clear(&pdf);
		break;
	}
	return rc;
}

/* Attaches the log, and the PDF certificates of this run that are stored next to it. */
static int attach_proofs(struct import *i, struct import_file *log, const struct report_wipe *e,
			 struct fields *l, struct fault *f)
{
	unsigned left = EVENT_ATTACHMENTS_MAX - 1;
	if (import_attach(i, log, f) < 0 || attachment_field(log, l, f) < 0)
		return -1;
	for (unsigned k = 0; k < i->files.count && left; k++) {
		struct import_file *file = &i->files.at[k];
		if (!certifies_run(i, file, log, e))
			continue;
		if (import_attach(i, file, f) < 0 || attachment_field(file, l, f) < 0)
			return -1;
		file->state = FILE_RECORDED;
		waiting_done(&i->review, &file->hash, 0);
		left--;
	}
	return left == EVENT_ATTACHMENTS_MAX - 1 ? attach_waiting_pdf(i, &log->found, e, l, f) : 0;
}

/* One request records a new final event and retracts the provisional failures that it replaces. A
 * later import could not complete the retraction, because it finds the final event recorded. */
static int replace_provisional(struct import *i, struct import_file *file, const struct fields *l,
			       const struct wipe_ids *ids, struct fault *f)
{
	const uint64_t before = import_count_new(i);
	if (import_add(i, l, ids->id[WIPE_FINAL], f) < 0
	    || evidence_retract_failure(i, ids, ids->id[WIPE_FINAL], f) < 0)
		return -1;
	import_told(file, import_count_new(i) > before);
	return 0;
}

/* This question comes last, so that its answer hides no other doubt. If the disk is the host's own,
 * the item keeps that as its likely device. */
static int check_remark(struct import_file *file, const struct host *h, const struct report_wipe *e,
			const struct whose *whose, struct fault *f)
{
	if (!e->is_remark_open)
		return 0;
	if (host_is(h, &whose->device))
		snprintf(file->likely, sizeof file->likely, "%s", fields_device(&whose->device));
	return remark_refuse(e, f);
}

/* Records the final event of a run, and closes its item. -1 with the client open: *f is the
 * question to a person. */
static int erasure_send(struct import *i, struct import_file *file, const struct host *h,
			const struct report_wipe *e, struct fault *f)
{
	const struct batch *b = &i->batch;
	const uint64_t recorded = b->result.recorded;
	const struct report_disk *disk = wiped_disk(&file->found, e);
	char reference[REFERENCE_MAX];
	struct fields l = { 0 };
	struct whose whose;
	int rc = disk_whose(i, file, h, disk, e, &whose, f);
	/* what the run itself leaves open is asked first */
	if (b->client.fd >= 0 && erasure_check(e, disk, file->above, f) < 0)
		rc = -1;
	if (rc == 0 && (fields_join(&l, &whose.device, f) < 0
			|| erasure_fields(e, &whose.disk, file, &l, f) < 0
			|| date_field(i, &e->ended, file, &l, f) < 0
			|| (!whose.is_recorded && wipe_check_date(i, &l, f) < 0)
			|| (!whose.is_recorded && wipe_order_check(i, file, e, &l, f) < 0)
			|| check_remark(file, h, e, &whose, f) < 0
			|| attach_proofs(i, file, e, &l, f) < 0))
		rc = -1;
	if (rc == 0 && !whose.is_told)
		rc = whose.is_recorded ? import_send(i, file, &l, whose.ids.id[WIPE_FINAL], f)
				       : replace_provisional(i, file, &l, &whose.ids, f);
	if (rc < 0 && f->about.codes && host_is(h, &whose.device))
		snprintf(file->likely, sizeof file->likely, "%s", fields_device(&whose.device));
	/* nobody is asked about a wipe that is recorded */
	if ((rc < 0 || whose.is_told) && whose.is_recorded && b->client.fd >= 0) {
		import_told(file, false);
		rc = 0;
	}
	fields_clear(&whose.device);
	fields_clear(&l);
	struct waiting_item *item = rc == 0 ? import_waits(i, file, e->line) : NULL;
	const uint64_t final = b->result.next
			       - (b->result.recorded - recorded); /* the first new entry */
	if (item && b->result.recorded > recorded)
		waiting_became(item, member_reference(b->member, b->epoch, final, reference));
	else if (item)
		waiting_done(&i->review, &item->hash, item->line);
	return rc;
}

/* Has the erasure wait: "erasure of S21H... (SAMSUNG ...): partial: ...". The file tells the first
 * reason. */
int erasure_wait(struct import *i, struct import_file *file, const struct report_wipe *e,
		 struct fault *f)
{
	const struct report_disk *disk = wiped_disk(&file->found, e);
	struct fault what, first = file->waiting ? file->fault : *f;
	file->fault = *f;
	if (e->by_hand)
		fault_copy(&what, FAULT_INPUT, e->method);
	else if (e->is_remark_open)
		remark_describe(e, f, &what);
	else
		erasure_doubt(e, &what);
	if (e->result == TRAC__OUTCOME__FAILURE)
		fault_prefix(&what, "failure");
	else if (e->result == TRAC__OUTCOME__PARTIAL)
		fault_prefix(&what, "partial");
	if (e->result == TRAC__OUTCOME__FAILURE || e->result == TRAC__OUTCOME__PARTIAL)
		fault_add_cause(&what, CAUSE_FAILED_WIPE);
	fault_prefix(&what, "wipe of %.60s (%.40s)", disk->serial[0] ? disk->serial : disk->name,
		     disk->model);
	if (import_wait(i, file, e->line, &what, f) < 0)
		return -1;
	for (unsigned k = 0; e->is_remark_open && k < i->files.count; k++) {
		if (certifies_run(i, &i->files.at[k], file, e))
			describe_waiting_pdf(&file->found, &i->files.at[k].fault);
	}
	file->fault = first;
	file->waiting++;
	return 0;
}

/* A person may have accepted the wipe when its remark was not a question yet. */
static int reopen_guessed(struct import *i, const struct import_file *file,
			  const struct report_wipe *e, struct fault *f)
{
	struct waiting_item *item = import_waits(i, file, e->line);
	struct wipe_ids ids;
	if (!*e->remark || !item || item->state != ITEM_ACCEPTED)
		return 0;
	if (wipe_ids_ask(i, wiped_disk(&file->found, e), e, &ids, f) < 0)
		return -1;
	if (ids.is_recorded[WIPE_GUESSED] && !ids.is_recorded[WIPE_FINAL]) {
		waiting_became(item, NULL);
		item->state = ITEM_WAITS;
	}
	return 0;
}

/* refused: why the disks of the report could not be recorded, or NULL. The run then waits. */
static int erasure_record(struct import *i, struct import_file *file, const struct host *h,
			  const struct report_wipe *e, const struct fault *refused, struct fault *f)
{
	const struct waiting_item *before = import_waits(i, file, e->line);
	struct fault later;
	if (reopen_guessed(i, file, e, f) < 0)
		return -1;
	/* already decided by a person */
	if (before && before->state != ITEM_WAITS) {
		if (file->state == FILE_UNREAD)
			file->state = FILE_SETTLED;
		return 0;
	}
	const enum other_reading others = other_readings(i, file, e, f);
	if (others == READING_TOLD)
		import_told(file, false);
	if (others == READING_TOLD || wipe_found_blank(e)) {
		if (before)
			waiting_done(&i->review, &before->hash, before->line);
		return 0;
	}
	if (refused)
		*f = *refused;
	/* To accept the item then records the wipe as it would have been. */
	if (refused && refused->about.codes && fields_device(&h->identity)
	    && (i->own_disks || disk_is_own(&file->found, wiped_disk(&file->found, e))))
		snprintf(file->likely, sizeof file->likely, "%s", fields_device(&h->identity));
	bool waits = refused || others == READING_CLASH || erasure_send(i, file, h, e, f) < 0;
	/* A bench may have hidden sectors on its own disk. The failure counts for the disk,
	 * whichever device has it, so there is nothing to ask. */
	waits &= !e->is_finding || h->life != NULL;
	if (i->batch.client.fd >= 0)
		waits |= evidence_record_failure(i, file, h, e, waits ? &later : f) < 0;
	if (i->batch.client.fd < 0)
		return -1;
	return waits ? erasure_wait(i, file, e, f) : 0;
}

int erasures_record(struct import *i, struct import_file *file, struct fault *f)
{
	const bool is_log = file->found.is_wipe_log;
	struct host h;
	if (remarks_apply_answers(i, &file->found, f) < 0)
		return -1;
	int rc = host_open(i, &file->found.device, &h, f);
	if (rc == 0 && is_log)
		rc = evidence_record_disks(i, file, &h, f);
	const struct fault why = *f, *refused = rc < 0 ? &why : NULL;
	rc = i->batch.client.fd < 0 ? -1 : 0;
	for (unsigned k = 0; rc == 0 && k < file->found.wipe_count; k++)
		rc = erasure_record(i, file, &h, &file->found.wipe[k], refused, f);
	host_close(&h);
	if (rc < 0 || !is_log || file->state == FILE_WAITS)
		return rc;
	if (refused) {
		file->fault = why;      /* import_rest() has it wait */
		return 0;
	}
	waiting_done(&i->review, &file->hash, 0);
	if (file->state == FILE_UNREAD)
		file->state = FILE_PASSED;
	return 0;
}

/* A file may have both a machine or its disks, which are recorded by now, and wipes. */
static bool is_due(const struct import_file *file)
{
	if (!file->good)
		return false;
	if (file->found.is_wipe_log)
		return file->state == FILE_UNREAD;
	return file->found.wipe_count
	       && (file->state == FILE_RECORDED || file->state == FILE_KNOWN);
}

static int record_file(struct import *i, unsigned number, struct fault *f)
{
	struct import_file *file = &i->files.at[number];
	return is_due(file) ? erasures_record(i, file, f) : 0;
}

/* An item in review needs the reference of its event, and a failure is placed among recorded
 * wipes. */
static bool has_only_new_successes(struct import *i, unsigned number)
{
	const struct import_file *file = &i->files.at[number];
	const struct report *r = &file->found;
	bool is_plain = r->wipe_count <= GROUP_WIPES_MAX && !import_waits(i, file, 0);
	for (const struct report_wipe *e = r->wipe; is_plain && e < r->wipe + r->wipe_count; e++)
		is_plain = e->result == TRAC__OUTCOME__SUCCESS && !*e->remark
			   && !import_waits(i, file, e->line);
	return is_plain || !is_due(file);
}

int erasures_record_all(struct import *i, struct progress *p, struct fault *f)
{
	const struct reports all = { i->files.count, has_only_new_successes, record_file };
	return groups_record(i, &all, p, f);
}
