/* The machine that a report names, and whether the report's dates fit the history of a device. */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/import/evidence.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/fact.h"
#include "proto/history/history.h"

/* Sets *life to the device, or to NULL if it is unknown. The caller clears the view. */
static int look_up(const struct import *i, const struct fields *device, struct view *v,
		   const struct life **life, struct fault *f)
{
	const char *name = fields_device(device);
	*life = NULL;
	if (!name)
		return 0;
	if (batch_look_fields((struct batch *)&i->batch, device, name, v, f) < 0)
		return -1;
	const struct life *found = life_of_fields(&v->lives, device, name);
	*life = found && !life_is_void(found) ? found : NULL;
	return 0;
}

int host_open(const struct import *i, const struct found_device *device, struct host *out,
	      struct fault *f)
{
	*out = (struct host){ 0 };
	if (device_fields(device, &out->identity, f) < 0
	    || look_up(i, &out->identity, &out->view, &out->life, f) < 0)
		return -1;
	out->is_received = out->life
			   && (life_arrival(out->life, i->batch.member)
			       || life_identified(out->life));
	return 0;
}

void host_close(struct host *h)
{
	fields_clear(&h->identity);
	view_clear(&h->view);
}

bool host_is(const struct host *h, const struct fields *device)
{
	const char *name = fields_device(device), *own = fields_device(&h->identity);
	if (!name || !own)
		return false;
	return h->life ? life_is_meant(h->life, name)
		       : value_same(TRAC__IDENTIFIER_KIND__SERIAL, name, "", own, "");
}

/* --- its disks --- */

static bool is_in_host(const struct host *h, const struct stay *s)
{
	return s->device >= 0 && &h->view.lives.life[s->device] == h->life;
}

static bool part_is_disk(const struct part_life *p, const struct report_disk *disk)
{
	struct report_disk known = { 0 };
	const bool is_wwn = p->ident.kind == TRAC__IDENTIFIER_KIND__WWN;
	found_text(is_wwn ? known.wwn : known.serial, p->said, strlen(p->said));
	return p->component == TRAC__COMPONENT__DISK && medium_compare(&known, disk) == MEDIUM_SAME;
}

const struct part_life *host_find_disk(const struct host *h, const struct report_disk *disk)
{
	for (unsigned n = 0; n < h->view.parts.count; n++) {
		const struct part_life *p = &h->view.parts.part[n];
		for (unsigned k = 0; k < p->stay_count; k++) {
			if (is_in_host(h, &p->stay[k]) && part_is_disk(p, disk))
				return p;
		}
	}
	return NULL;
}

/* The arguments are those of a struct stay. */
static void explain_void(const struct import *i, const struct life_line *by,
			 const struct life_line *outdated, struct fault *why)
{
	/* The lowest bit is the gravest doubt. */
	if (by && by->doubts)
		fault_set(why, FAULT_INPUT, "the wipe is in doubt: %s",
			  doubt_label((enum doubt)(by->doubts & -by->doubts), i->c->french));
	else if (!by && outdated)
		fault_set(why, FAULT_INPUT, "the wipe is dated before the device arrived");
}

int wipe_explain_void(const struct import *i, const struct fields *device,
		      const struct report_disk *disk, struct fault *why, struct fault *f)
{
	struct host h = { 0 };
	const int rc = look_up(i, device, &h.view, &h.life, f);
	const struct parts *all = &h.view.parts;
	const struct part_life *p = h.life ? host_find_disk(&h, disk) : NULL;
	if (p)
		explain_void(i, p->stay[p->stay_count - 1].by, p->stay[p->stay_count - 1].outdated,
			     why);
	for (unsigned k = 0; h.life && !medium_key(disk) && k < all->unnamed_count; k++) {
		const struct unnamed *one = &all->unnamed[k];
		if (&h.view.lives.life[one->device] == h.life
		    && size_agrees(one->capacity_bytes, disk->capacity_bytes))
			explain_void(i, one->by, one->outdated, why);
	}
	host_close(&h);
	return rc;
}

bool host_holds(const struct host *h, const struct part_life *p, int64_t from_ms, int64_t to_ms)
{
	for (unsigned k = 0; k < p->stay_count; k++) {
		const struct stay *s = &p->stay[k];
		if (is_in_host(h, s) && s->from->event->time_ms <= from_ms
		    && (!s->to || s->to->event->time_ms > to_ms))
			return true;
	}
	return false;
}

bool host_lists_disk(const struct host *h, const struct report_disk *disk, int64_t ms)
{
	for (unsigned k = 0; h->life && k < h->life->line_count; k++) {
		const Trac__Event *e = h->life->line[k].input->event;
		if (e->body_case != TRAC__EVENT__BODY_IDENTIFIED || e->time_ms != ms
		    || !line_counts(&h->life->line[k]))
			continue;
		for (size_t n = 0; n < e->identified->n_medium; n++) {
			const char *serial = e->identified->medium[n]->serial;
			if (serial && *disk->serial && !strcmp(serial, disk->serial))
				return true;
		}
	}
	return false;
}

bool host_lost_disk(const struct host *h, int64_t before_ms)
{
	for (unsigned n = 0; n < h->view.parts.count; n++) {
		const struct part_life *p = &h->view.parts.part[n];
		for (unsigned k = 0; p->component == TRAC__COMPONENT__DISK && k < p->stay_count;
		     k++) {
			const struct stay *s = &p->stay[k];
			if (is_in_host(h, s) && s->to && s->to->event->time_ms < before_ms)
				return true;
		}
	}
	return false;
}

bool host_misses_disk(const struct host *h, const struct report *report)
{
	for (unsigned n = 0; n < h->view.parts.count; n++) {
		const struct part_life *p = &h->view.parts.part[n];
		bool is_missing = p->component == TRAC__COMPONENT__DISK
				  && host_holds(h, p, INT64_MAX, INT64_MAX);
		for (unsigned k = 0; is_missing && k < report->disk_count; k++)
			is_missing = !part_is_disk(p, &report->disk[k]);
		if (is_missing)
			return true;
	}
	return false;
}

/* --- dates --- */

bool time_is_possible(const struct life *life, int64_t ms)
{
	if (ms < EVENT_TIME_MIN_MS || ms > clock_now_ms() + EVENT_FUTURE_MAX_MS)
		return false;
	/* A history that begins with an arrival shows when the device first reached a workshop.
	 * Events from reports are skipped, because their clock is in question. The margin of a day
	 * allows for an arrival that was typed after the work. */
	const uint64_t reports = EVENT_KIND(DATA_ERASED) | EVENT_KIND(IDENTIFIED);
	const struct life_line *first = life ? life_find_first(life, ANY_CYCLE, ~reports) : NULL;
	if (!first)
		return true;
	const Trac__Event *e = first->input->event;
	const bool is_arrival = e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
				|| e->body_case == TRAC__EVENT__BODY_COLLECTED
				|| e->body_case == TRAC__EVENT__BODY_RECEIVED;
	return !is_arrival || ms > e->time_ms - DAY_MS;
}

int device_time_is_possible(const struct import *i, const struct fields *device, int64_t ms,
			    bool *out, struct fault *f)
{
	struct view v = { 0 };
	const struct life *life;
	const int rc = look_up(i, device, &v, &life, f);
	*out = time_is_possible(life, ms);
	view_clear(&v);
	return rc;
}

static bool is_on_day(const Trac__Event *e, int64_t ms)
{
	const int64_t zone_ms = event_zone(e) * INT64_C(60000);
	return (e->time_ms + zone_ms) / DAY_MS == (ms + zone_ms) / DAY_MS;
}

/* Hand-overs and returns are stored without their hour, so a wipe of the same day may have been
 * before both. If the device left on an earlier day, it had to come back before it was wiped. */
static bool left_and_returned_on(const struct life *life, int64_t ms)
{
	bool left_earlier = false;
	for (unsigned k = 0; life && k < life->line_count; k++) {
		const Trac__Event *e = life->line[k].input->event;
		if (!line_counts(&life->line[k]))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
			left_earlier = !is_on_day(e, ms);
		if (e->body_case != TRAC__EVENT__BODY_RETURNED)
			continue;
		if (!left_earlier && is_on_day(e, ms))
			return true;
		left_earlier = false;
	}
	return false;
}

int wipe_check_date(const struct import *i, const struct fields *event, struct fault *f)
{
	const char *date = fields_value(event, "date"), *result = fields_value(event, "result");
	struct view v = { 0 };
	const struct life *life;
	int64_t ms;
	if (!date || !result || !date_parse(date, &ms))
		return 0; /* the event's own validation reports that */
	const bool is_success = word_value(&trac__outcome__descriptor, result)
				== TRAC__OUTCOME__SUCCESS;
	int rc = look_up(i, event, &v, &life, f);
	if (rc == 0 && is_success && left_and_returned_on(life, ms))
		rc = fault_set(f, FAULT_INPUT,
			       "the device left the workshop and came back on the day of this wipe "
			       "(%1s: %.10s). If the wipe was done after the return, accept it and "
			       "enter its date and time. If not, dismiss it and wipe the device "
			       "again",
			       "date", date);
	else if (rc == 0 && !is_success && !time_is_possible(life, ms))
		rc = fault_set(f, FAULT_INPUT,
			       "the wipe's %1s (%.10s) looks wrong, because the device was not in "
			       "the workshop that day. The computer's clock may have been set "
			       "incorrectly. Enter the true date when you accept this item",
			       "date", date);
	view_clear(&v);
	return rc;
}
