/* Dates and records a forgotten shipment. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/dispute.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/history/history.h"

#define SECOND_MS 1000

/* Returns the time a second before an event, but on the same day. */
static int64_t time_before(const Trac__Event *e)
{
	struct civil c;
	civil_from_ms(e->time_ms, event_zone(e), &c);
	return e->time_ms - (c.hour || c.minute || c.second ? SECOND_MS : e->time_ms % SECOND_MS);
}

/* The shipment precedes the disputed event, unless the sender's own work is later. */
static int64_t choose_time(const struct dispute *d)
{
	const int64_t work_ms = dispute_last_work(d)->input->event->time_ms;
	const int64_t ms = time_before(d->line->input->event);
	return ms > work_ms ? ms : work_ms;
}

/* Unless the sender has stated that the ownership has changed, only the possession is recorded. */
static int describe_device(const struct dispute *d, struct fields *out, struct fault *f)
{
	const struct life_line *wrong = dispute_contradicted(d);
	const Trac__Event *e = wrong ? wrong->input->event : d->line->input->event;
	const char *nature = wrong && e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
				     ? word_of(&trac__transfer_nature__descriptor,
					       (int)e->transfer_sent->nature, false)
				     : NULL;
	if (fields_add(out, "kind", "transfer_sent", f) < 0
	    || life_fields(dispute_kept_life(d), out, f) < 0
	    || fields_add(out, "nature", nature ? nature : "possession", f) < 0)
		return -1;
	return form_add_date(out, wrong ? e->time_ms : choose_time(d), event_zone(e), f);
}

static int describe_disk(const struct view *v, const struct dispute *d, struct fields *out,
			 struct fault *f)
{
	const struct life_input *at = d->line->input;
	const struct part_life *disk = parts_find(&v->parts, d->line->loose_disk);
	const bool is_wwn = disk && disk->ident.kind == TRAC__IDENTIFIER_KIND__WWN;
	const char *type = disk ? word_of(&trac__medium_type__descriptor, disk->medium_type, false)
				: NULL;
	if (fields_add(out, "kind", "medium_removed", f) < 0
	    || fields_add(out, is_wwn ? "medium.wwn" : "medium.serial", d->line->loose_disk, f) < 0
	    || fields_add(out, "medium.type", type ? type : "other", f) < 0)
		return -1;
	return form_add_date(out, at->event->time_ms - at->early_ms - 1, event_zone(at->event), f);
}

static int record(struct batch *b, const struct view *v, const struct dispute *d, struct fault *f)
{
	const struct life_line *wrong = d->line->loose_disk ? NULL : dispute_contradicted(d);
	if (wrong && dispute_is_lost_on_way(d))
		return correction_add(b,
				      (struct correction){ .target = wrong->input->event->id.data },
				      f)
				       < 0
			       ? -1
			       : batch_send(b, f);
	struct action a = { .source = FROM_EVENT };
	random_event_id(clock_now_ms(), a.id);
	int rc = d->line->loose_disk ? describe_disk(v, d, &a.fields, f)
				     : describe_device(d, &a.fields, f);
	if (rc == 0)
		rc = fields_add(&a.fields, "recipient", d->line->input->author, f);
	if (rc == 0)
		rc = batch_add_action(b, &a, f);
	action_clear(&a);
	if (rc == 0 && wrong)
		rc = correction_add(
			b, (struct correction){ wrong->input->event->id.data, .replacement = a.id },
			f);
	return rc < 0 ? -1 : batch_send(b, f);
}

static bool is_meant(const struct view *v, const struct dispute *d, const char *typed)
{
	const struct life *device = life_meant(&v->lives, typed);
	const struct part_life *disk = parts_find(&v->parts, typed);
	if (d->line->loose_disk)
		return disk && disk == parts_find(&v->parts, d->line->loose_disk);
	return device && dispute_is_about(d, device);
}

static int confirm(struct batch *b, const struct view *v, const char *device,
		   char recipient[MEMBER_NAME_MAX + 1], struct fault *f)
{
	for (struct dispute d = { 0 }; dispute_next(v, b->member, &d);) {
		const char *author = d.line->input->author;
		if (!dispute_awaits_shipment(&d, b->member) || !is_meant(v, &d, device)
		    || (*recipient && strcmp(recipient, author) != 0))
			continue;
		snprintf(recipient, MEMBER_NAME_MAX + 1, "%s", author);
		return record(b, v, &d, f);
	}
	return fault_set(
		f, FAULT_ABSENT,
		"no workshop is waiting for you to confirm a shipment of \"%s\". To see the "
		"open disputes, run trac disputes",
		device);
}

int shipment_confirm(const char *home, const char *device, char recipient[MEMBER_NAME_MAX + 1],
		     struct fault *f)
{
	struct batch *b = calloc(1, sizeof *b);
	struct query q = { 0 };
	int rc = batch_open(b, home, f);
	if (rc == 0)
		rc = query_run(&q, &(struct query_request){ .client = &b->client, .text = device },
			       f);
	if (rc == 0)
		rc = confirm(b, &q.view, device, recipient, f);
	query_clear(&q);
	activity_add_command(b, "trac disputes");
	batch_close(b);
	free(b);
	return rc;
}
