/* Finds the disputes of a view, and puts them into words. */
#include "cli/core/wording/dispute.h"

#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/wording/name.h"
#include "proto/device/device.h"
#include "proto/history/history.h"

int disputes_ask(struct query *q, const char *home, struct fault *f)
{
	return query_ask(q, home, watch_name(WATCH_DISPUTE), TRAC__LOOKUP_SCOPE__LOOKUP_WATCH, f);
}

/* The lines about no device come after those of the last device. */
static bool step(const struct lives *all, struct dispute *d)
{
	if (d->line)
		d->line++;
	else
		*d = (struct dispute){ all->count ? all->life : NULL,
				       all->count ? all->life->line : all->other };
	if (d->life && d->line == d->life->line + d->life->line_count) {
		d->life = d->life + 1 < all->life + all->count ? d->life + 1 : NULL;
		d->line = d->life ? d->life->line : all->other;
	}
	return d->life || (d->line && d->line < all->other + all->other_count);
}

bool dispute_concerns(const struct dispute *d, const char *member)
{
	return !strcmp(d->line->input->author, member)
	       || (d->line->keeper && !strcmp(d->line->keeper, member));
}

bool dispute_next(const struct view *v, const char *member, struct dispute *d)
{
	while (step(&v->lives, d)) {
		if (!line_is_in_dispute(d->line))
			continue;
		if (!member || dispute_concerns(d, member))
			return true;
	}
	return false;
}

enum dispute_kind dispute_kind(const struct dispute *d)
{
	if (d->line->notes & NOTE_NOT_KEEPER)
		return DISPUTE_NOT_COUNTED;
	const bool is_claim = d->life && d->life->first_version != d->life
			      && d->line == d->life->line;
	return is_claim ? DISPUTE_DEVICE : DISPUTE_DISK;
}

const char *dispute_subject(const struct dispute *d)
{
	const int ident = d->life ? life_ident(d->life) : -1;
	const Trac__Medium *m = brief_medium(d->line->input->event);
	return ident >= 0 ? d->life->ident[ident].value : m && m->serial ? m->serial : "";
}

const char *dispute_shipped_item(const struct dispute *d)
{
	return d->line->loose_disk ? d->line->loose_disk : dispute_subject(d);
}

const struct life *dispute_kept_life(const struct dispute *d)
{
	return d->line->rival ? d->line->rival : d->life;
}

/* A failure belongs to both versions, also if the sender recorded it after a return. */
static bool is_in_claim(const struct dispute *d, const struct life_input *input)
{
	return d->line->rival && life_line_of(d->life, input);
}

/* Returns the keeper's last arrival, work or departure before the device could have gone to the
 * author, or NULL. */
static const struct life_line *find_last(const struct dispute *d, bool is_departure)
{
	const struct life *sender = dispute_kept_life(d);
	const struct life_line *last = NULL;
	if (!sender || !d->line->keeper || dispute_kind(d) == DISPUTE_DISK)
		return NULL;
	for (const struct life_line *l = sender->line; l < sender->line + sender->line_count; l++) {
		const enum movement movement =
			kind_movement(kind_by_tag(l->input->event->body_case));
		if (!line_counts(l) || movement == MOVEMENT_NONE || is_in_claim(d, l->input)
		    || strcmp(l->input->author, d->line->keeper) != 0)
			continue;
		if (movement == MOVEMENT_ARRIVAL && order_compare(l->input, d->line->input) > 0)
			break;
		if (!is_departure || movement == MOVEMENT_DEPARTURE)
			last = l;
	}
	return last;
}

const struct life_line *dispute_last_work(const struct dispute *d)
{
	return find_last(d, false);
}

const struct life_line *dispute_contradicted(const struct dispute *d)
{
	const struct life_line *last = dispute_last_work(d);
	return last && state_has_left(last->state) ? find_last(d, true) : NULL;
}

bool dispute_awaits_shipment(const struct dispute *d, const char *member)
{
	if (!d->line->keeper || strcmp(d->line->keeper, member) != 0)
		return false;
	if (d->line->loose_disk)
		return true;
	const struct life_line *last = dispute_last_work(d);
	const Trac__Event *e = d->line->input->event;
	if (!last || (state_has_left(last->state) && !dispute_contradicted(d)))
		return false;
	/* Work on a device that its user has brought is no sign of a shipment. */
	if (dispute_kind(d) == DISPUTE_NOT_COUNTED && state_has_left(last->state)
	    && last->state != STATE_IN_TRANSFER)
		return false;
	/* An arrival from a donor becomes a transfer only if the shipment is dated before it. */
	return event_is_from_workshop(e) || order_compare(last->input, d->line->input) < 0;
}

bool dispute_is_lost_on_way(const struct dispute *d)
{
	const struct life_line *loss = dispute_contradicted(d);
	const struct life_line *sent =
		loss ? life_awaited_shipment(dispute_kept_life(d), d->line->input->author) : NULL;
	return sent && sent < loss;
}

void dispute_write(const struct brief *b, const struct dispute *d, struct buffer *out)
{
	const struct life_input *at = d->line->input;
	const enum dispute_kind kind = dispute_kind(d);
	char day[TIME_TEXT];
	brief_event(b, at, out);
	write_format(out, " (%s, %s). ", member_title(b->view, at->author), brief_day(b, at, day));
	if (!d->line->keeper)
		write_format(out, "%s",
			     _("This event does not count, because it concerns the device "
			       "of another workshop."));
	else if (kind == DISPUTE_DEVICE && dispute_is_lost_on_way(d))
		write_format(out, _("But %s has given up its shipment to that workshop."),
			     member_title(b->view, d->line->keeper));
	else
		write_format(
			out,
			kind == DISPUTE_DEVICE
				? _("But %s had this device, and has recorded no shipment to that "
				    "workshop.")
			: kind == DISPUTE_DISK
				? _("But %s has recorded a disk with the same serial number.")
				: _("This event does not count, because %s had the device or the "
				    "disk at that time."),
			member_title(b->view, d->line->keeper));
	const struct life_line *departure = dispute_contradicted(d);
	if (!departure)
		return;
	write_format(out, " %s", _("Its last record is: "));
	brief_event(b, departure->input, out);
	write_format(out, " (%s).", brief_day(b, departure->input, day));
}

const char *dispute_advice(const struct dispute *d, const char *member)
{
	const bool is_author = strcmp(d->line->input->author, member) == 0;
	const enum dispute_kind kind = dispute_kind(d);
	if (dispute_awaits_shipment(d, member) && d->line->loose_disk)
		return _("If you sent the disk there, confirm the shipment. If not, ask that "
			 "workshop to check the serial number of the disk.");
	if (dispute_awaits_shipment(d, member) && dispute_is_lost_on_way(d))
		return _(
			"If the device has arrived after all, confirm the shipment, which undoes the loss.");
	if (dispute_awaits_shipment(d, member) && dispute_contradicted(d))
		return _("If the device went there instead, confirm the shipment, which replaces "
			 "that record. If not, ask that workshop to check the serial number.");
	if (dispute_awaits_shipment(d, member))
		return _("If you sent the device there, confirm the shipment. If not, ask that "
			 "workshop to check the serial number.");
	if (!is_author)
		return _(
			"Check your own events, and undo any that are wrong. If they are right, ask "
			"the other workshop to check the serial number.");
	if (d->line->loose_disk)
		return _("Check the serial number of the disk, and undo the event if it is wrong. "
			 "If it is right, ask the other workshop to confirm the shipment.");
	if (kind == DISPUTE_NOT_COUNTED)
		return _(
			"Check the serial number, and undo the event if it is wrong. If you had the "
			"device or the disk, record its arrival with a date before this event.");
	return kind == DISPUTE_DEVICE
		       ? _("Check the serial number, and undo the event if it is wrong. If it is "
			   "right, ask the other workshop to go online, and to confirm the shipment if "
			   "it has recorded none. Your own work counts meanwhile.")
		       : _("Check the serial number of the disk, and undo the event if it is wrong. "
			   "If it is right, ask the other workshop to record the removal of the disk.");
}

bool dispute_is_about(const struct dispute *d, const struct life *l)
{
	return (d->life && d->life->first_version == l->first_version)
	       || (d->line->rival && d->line->rival->first_version == l->first_version);
}
