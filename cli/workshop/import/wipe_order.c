/*
 * Finds a success and a failure of one disk whose order the reports do not prove.
 *
 * A time without a zone is read as local time, but the clock of a bench may be in UTC. East of UTC,
 * such a failure may be later than it seems. West of UTC, such a success may be earlier.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/workshop/import/evidence.h"
#include "proto/history/history.h"

static const char wipe_order_unknown[] = FAULT_WORDS(
	"the disk has a failed wipe (%s) and a successful one (%s). A bench's clock may be in UTC, so "
	"the failure may have come last. If you know that the success came last, accept this item with "
	"%1s=%s. Otherwise dismiss the item, and wipe the disk again");

struct wipe_time {
	int64_t ms;
	int64_t recorded_ms; /* The wipe had ended by then. */
	bool may_be_utc;
};

static int64_t zone_ms(int64_t ms)
{
	return clock_zone(ms) * INT64_C(60000);
}

static int64_t latest_ms(struct wipe_time t)
{
	const int64_t in_utc = t.ms + (t.may_be_utc ? zone_ms(t.ms) : 0);
	const int64_t latest = in_utc < t.recorded_ms ? in_utc : t.recorded_ms;
	return latest > t.ms ? latest : t.ms;
}

static int64_t earliest_ms(struct wipe_time t)
{
	return t.may_be_utc && zone_ms(t.ms) < 0 ? t.ms + zone_ms(t.ms) : t.ms;
}

static bool may_hide(struct wipe_time success, struct wipe_time failure)
{
	return success.ms > failure.ms && earliest_ms(success) <= latest_ms(failure);
}

/* Returns 0 if the report has no time of day. */
static int64_t found_ms(const struct found_time *t)
{
	char date[30];
	int64_t ms = 0;
	if (!t->known || t->is_day_only)
		return 0;
	found_date(t, date);
	date_parse(date, &ms);
	return ms;
}

/* True if one machine has logged the failure, and then this run, in the same file. */
static bool follows_in_log(const struct import_file *file, const struct report_wipe *run,
			   const struct import_file *part, int64_t failure_ms)
{
	if (part != file
	    && (strcmp(part->path, file->path) != 0 || part->above > file->above
		|| strcmp(part->found.device.serial, file->found.device.serial) != 0))
		return false;
	for (unsigned k = 0; k < part->found.wipe_count; k++) {
		const struct report_wipe *other = &part->found.wipe[k];
		if (other->result != TRAC__OUTCOME__SUCCESS && found_ms(&other->ended) == failure_ms
		    && (hash_equal(&other->run, &run->run) || failure_ms <= found_ms(&run->began)))
			return true;
	}
	return false;
}

static bool has_same_clock(const struct import *i, const struct import_file *file,
			   const struct report_wipe *run, int64_t failure_ms)
{
	bool is_same = follows_in_log(file, run, file, failure_ms);
	for (unsigned n = 0; !is_same && n < i->files.count; n++)
		is_same = follows_in_log(file, run, &i->files.at[n], failure_ms);
	return is_same;
}

/* Reads the report of a recorded wipe, if this node has it, to see whether its time has a zone.
 * Returns true if it is another copy of the run's log, one of which ends before the result. */
static bool read_recorded(const struct import *i, const Trac__Event *recorded,
			  const struct report_wipe *run, struct wipe_time *time)
{
	const ProtobufCBinaryData hash = recorded->data_erased->certificate_sha256;
	struct import_file file = { 0 };
	struct buffer bytes = { .max = IMPORT_BYTES_MAX };
	struct fault ignored;
	bool is_same_run = false;
	if (hash.len == HASH_SIZE
	    && attach_read((struct client *)&i->batch.client, hash.data, &bytes, &ignored) == 0
	    && bytes.used)
		import_file_read(&file, (struct span){ bytes.data, bytes.used }, &ignored);
	for (unsigned k = 0; k < file.found.wipe_count; k++) {
		const struct report_wipe *other = &file.found.wipe[k];
		time->may_be_utc &= !other->ended.zoned;
		is_same_run |= other->cut != run->cut && found_ms(&run->began)
			       && found_ms(&other->began) == found_ms(&run->began);
	}
	import_file_clear(&file);
	buffer_clear(&bytes);
	return is_same_run;
}

/* A wipe without a serial number may be of any disk of its device. */
static bool may_be_of_disk(const Trac__DataErased *wipe, const char *serial)
{
	const char *other = wipe->medium ? wipe->medium->serial : NULL;
	return !*serial || !other || !*other
	       || value_same(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, other, "", serial, "");
}

static void compare_recorded(const struct import *i, const struct import_file *file,
			     const struct report_wipe *run, const struct life_input *recorded,
			     struct wipe_order *out)
{
	const Trac__Event *e = recorded->event;
	const bool is_success = run->result == TRAC__OUTCOME__SUCCESS;
	const struct wipe_time own = { found_ms(&run->ended), clock_now_ms(), !run->ended.zoned };
	/* Reports have whole seconds, so a time with milliseconds is that of a node. */
	struct wipe_time other = { e->time_ms, e->recorded_ms,
				   e->data_erased->certificate_sha256.len && !(e->time_ms % 1000) };
	if (erasure_succeeded(e->data_erased) == is_success
	    || llabs(own.ms - other.ms) > llabs(zone_ms(own.ms))
	    || (event_has_only_day(e) && !e->data_erased->duration_seconds)
	    || (is_success && has_same_clock(i, file, run, other.ms))
	    || read_recorded(i, e, run, &other))
		return;
	const struct wipe_time success = is_success ? own : other;
	const struct wipe_time failure = is_success ? other : own;
	if (may_hide(success, failure) && success.ms >= out->success_ms) {
		out->success_ms = success.ms;
		out->failure_ms = failure.ms;
		out->last_ms = (latest_ms(failure) > success.ms ? latest_ms(failure) : success.ms)
			       + 1;
	}
	if (is_success && other.ms >= own.ms && earliest_ms(other) < latest_ms(own))
		member_reference(recorded->author, recorded->epoch, recorded->index,
				 out->later_failure);
}

int wipe_order_find(const struct import *i, const struct import_file *file,
		    const struct report_wipe *run, const struct fields *device, const char *serial,
		    struct wipe_order *out, struct fault *f)
{
	const int64_t ms = found_ms(&run->ended);
	const char *const names[] = { fields_device(device), *serial ? serial : NULL };
	int rc = 0;
	*out = (struct wipe_order){ 0 };
	for (unsigned k = 0; rc == 0 && ms && zone_ms(ms) && k < 2; k++) {
		const struct life_line *line;
		struct view v = { 0 };
		rc = names[k] ? import_look(i, names[k], &v, f) : 0;
		for (unsigned life = 0, n = 0;
		     rc == 0 && (line = lives_next(&v.lives, &life, &n));) {
			const Trac__Event *e = line->input->event;
			if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED && line_counts(line)
			    && may_be_of_disk(e->data_erased, serial))
				compare_recorded(i, file, run, line->input, out);
		}
		view_clear(&v);
	}
	return rc;
}

int wipe_order_check(const struct import *i, const struct import_file *file,
		     const struct report_wipe *run, const struct fields *event, struct fault *f)
{
	const char *serial = fields_value(event, "medium.serial");
	char failed[TIME_TEXT], succeeded[TIME_TEXT], date[30];
	struct wipe_order order;
	if (wipe_order_find(i, file, run, event, serial ? serial : "", &order, f) < 0)
		return -1;
	if (!order.last_ms)
		return 0;
	time_text(order.failure_ms, clock_zone(order.failure_ms), i->c->french, failed);
	time_text(order.success_ms, clock_zone(order.success_ms), i->c->french, succeeded);
	found_date(&run->ended, date);
	fault_set(f, FAULT_INPUT, wipe_order_unknown, failed, succeeded, "date", date);
	return fault_add_cause(f, CAUSE_WIPE_ORDER);
}
