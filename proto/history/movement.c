/*
 * Follows the movements of a device: who holds it, and when it arrives at the workshops, comes back
 * from use, and leaves. The rule for "erased" (media.h) depends on these moments.
 *
 * A transfer has two sides: the shipment names its recipient, and the reception refers to the
 * shipment. Between them the sender is responsible. A refusal or a missing device changes nothing
 * until another member records that it has the device.
 */
#include "proto/base/limits.h"
#include "proto/history/cycle.h"

#include <string.h>

#include "proto/event/law.h"

/* The most lines that are searched for the record of a return. */
#define LOOK_AHEAD_MAX 64
/* The most lines that are searched for a shipment, which is the most that a lookup returns. */
#define SHIPMENT_LOOK_MAX LOOKUP_EVENTS_MAX

const struct entry *fold_entry(const struct fold *f, unsigned line)
{
	return &f->entry[f->member[line].entry];
}

/* --- shipment and reception --- */

/* Returns true if the author of the entry may confirm that this shipment arrived. The sender may do
 * so after a refusal. */
static bool is_recipient(const struct entry *e, const struct life_input *shipment, bool sent_back)
{
	const char *author = e->input->author;
	if (sent_back && strcmp(author, shipment->author) == 0)
		return true;
	return shipment_is_for(shipment, author);
}

static bool is_shipment(const struct entry *e, const ProtobufCBinaryData *id)
{
	return e->counted && entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_SENT
	       && entry_is_version_of(e, id);
}

/* Finds the shipment of this device with the event id. The search includes later lines, because the
 * clocks of two members differ. Returns NULL if there is none. */
static const struct life_input *find_shipment(const struct fold *f, const ProtobufCBinaryData *id)
{
	unsigned last = f->next < SHIPMENT_LOOK_MAX ? 0 : f->next - SHIPMENT_LOOK_MAX;
	for (unsigned i = f->next; i > last; i--) {
		if (is_shipment(fold_entry(f, i - 1), id))
			return fold_entry(f, i - 1)->input;
	}
	unsigned end = f->life->line_count - f->next < SHIPMENT_LOOK_MAX
			       ? f->life->line_count
			       : f->next + SHIPMENT_LOOK_MAX;
	for (unsigned i = f->next; i < end; i++) {
		if (is_shipment(fold_entry(f, i), id))
			return fold_entry(f, i)->input;
	}
	return NULL;
}

unsigned custody_check_shipment(const struct fold *f, const struct entry *e)
{
	const struct life_input *shipment = f->shipment;
	if (entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_RECEIVED) {
		shipment = find_shipment(f, &e->input->event->transfer_received->shipment);
		if (!shipment)
			return NOTE_SHIPMENT;
	} else if (!entry_is_from_network(e) || f->life->state != STATE_IN_TRANSFER) {
		return NOTE_NONE;
	}
	bool sent_back = f->sent_back && shipment == f->shipment;
	return is_recipient(e, shipment, sent_back) ? NOTE_NONE : NOTE_SHIPMENT;
}

/* --- the holder --- */

/* Updates the holder. Returns NOTE_CUSTODY if another member holds the device. */
unsigned custody_apply(struct fold *f, const struct entry *e, const struct step *step)
{
	const struct life *l = f->life;
	const char *author = e->input->author;
	bool held = f->holder[0] != '\0' && strcmp(f->holder, author) != 0;
	if (step->custody == CUSTODY_NONE)
		return NOTE_NONE;
	if (entry_is_refused(e)) {
		f->sent_back |= l->state == STATE_IN_TRANSFER;
		return NOTE_NONE;
	}
	bool gone = l->state == STATE_DISTRIBUTED || state_is_final(l->state);
	if (step->custody == CUSTODY_HOLD && (held || gone))
		return held ? NOTE_CUSTODY : NOTE_NONE;
	f->holder = author;
	/* A collector or a shipment passes the device on. */
	bool given = l->state == STATE_COLLECTED
		     || (entry_is_from_network(e) && l->state == STATE_IN_TRANSFER);
	return held && !given ? NOTE_CUSTODY : NOTE_NONE;
}

void custody_release(struct fold *f, const struct entry *e)
{
	const struct life *l = f->life;
	bool kept = entry_tag(e) == TRAC__EVENT__BODY_INTAKE_REFUSED
		    && !e->input->event->intake_refused->sent_back;
	if (l->state == STATE_DISTRIBUTED || (state_is_final(l->state) && !kept))
		f->holder = "";
}

/* --- arrivals and departures --- */

enum arrival {
	ARRIVAL_NONE,
	ARRIVAL_UNUSED,   /* nobody outside the network has had it since its last arrival */
	ARRIVAL_SIGHTED,  /* an event shows it in a workshop, and no return is recorded */
	ARRIVAL_RECORDED, /* it was collected, received from outside, or returned */
};

static bool is_returned_for(const struct entry *e, Trac__ReturnReason reason)
{
	return entry_tag(e) == TRAC__EVENT__BODY_RETURNED
	       && e->input->event->returned->reason == reason;
}

static bool is_recorded_arrival(const struct entry *e)
{
	return entry_is_from_outside(e) || entry_tag(e) == TRAC__EVENT__BODY_RETURNED;
}

/* True if the event requires a device that has left to be in a workshop. */
static bool shows_device(const struct fold *f, const struct entry *e)
{
	const unsigned tag = entry_tag(e);
	if (tag == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return f->left->event->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE
		       || !hand_over_continues(f->left->event->made_available,
					       e->input->event->made_available);
	if (tag == TRAC__EVENT__BODY_DATA_ERASED || tag == TRAC__EVENT__BODY_MEDIUM_REMOVED)
		return !parts_is_about_removed_disk(f->parts, &f->life->line[f->next - 1]);
	return entry_is_from_network(e)
	       || (state_step(e->kind)->custody == CUSTODY_HOLD && tag != TRAC__EVENT__BODY_LOST);
}

static enum arrival classify(const struct fold *f, const struct entry *e)
{
	/* The device has not left since it came for repair, so a wipe in between stays valid. */
	if (is_returned_for(e, TRAC__RETURN_REASON__REPLACED) && e->input->event->returned->exchange
	    && f->life->in_repair && !f->left)
		return ARRIVAL_UNUSED;
	if (is_recorded_arrival(e)) {
		const bool completes = f->is_collected && f->now->passage != NO_PASSAGE
				       && entry_tag(e) == TRAC__EVENT__BODY_RECEIVED;
		return completes ? ARRIVAL_NONE : ARRIVAL_RECORDED;
	}
	if (!f->left || !shows_device(f, e))
		return ARRIVAL_NONE;
	/* The intermediary is a member, which has received the device from its keeper. */
	if (event_goes_to_intermediary(f->left->event) && entry_is_from_network(e)
	    && strcmp(e->input->author, f->left->author) != 0)
		return ARRIVAL_UNUSED;
	/* Hand-overs have no time of day, so the work of the same day may sort after them. */
	const bool is_later = event_day(e->input->event) > event_day(f->left->event);
	return is_later || entry_tag(e) == TRAC__EVENT__BODY_MADE_AVAILABLE ? ARRIVAL_SIGHTED
									    : ARRIVAL_NONE;
}

/* True if a later line confirms the return that this line implies: the return is recorded on the
 * same day, or the next hand-over goes back to the same user. */
static bool is_return_ahead(const struct fold *f, unsigned at)
{
	const int day = event_day(fold_entry(f, at)->input->event);
	for (unsigned i = at + 1; i < f->life->line_count && i - at <= LOOK_AHEAD_MAX; i++) {
		const struct entry *e = fold_entry(f, i);
		if (e->counted && is_recorded_arrival(e))
			return event_day(e->input->event) == day;
		if (e->counted && entry_tag(e) == TRAC__EVENT__BODY_MADE_AVAILABLE)
			return e->input->event->made_available->to_owner;
	}
	return false;
}

/* Tracks whose device it is. A device sold before the workshop kept records may come for repair. */
static void update_user(struct fold *f, unsigned at, const struct entry *e, enum arrival how)
{
	struct life *l = f->life;
	if (how != ARRIVAL_SIGHTED) {
		f->has_user = is_returned_for(e, TRAC__RETURN_REASON__AFTER_SALES)
			      && (f->has_user || !f->has_arrived);
		l->in_repair = f->has_user;
	}
	if (f->left && l->came_back_at < 0)
		l->came_back_at = (int)at;
	l->handed_back_at = -1;
}

void movement_arrive(struct fold *f, unsigned at, const struct entry *e)
{
	struct device_track *device = &f->parts->device[f->number];
	const enum arrival how = classify(f, e);
	const bool is_return = entry_tag(e) == TRAC__EVENT__BODY_RETURNED && !f->is_sighted;
	const bool is_first = f->now->passage == NO_PASSAGE;
	const bool is_donated_again = is_first && f->life->cycle_count > 1;
	const bool is_back = how != ARRIVAL_NONE && (f->left || is_return || is_donated_again);
	if (is_back)
		hand_overs_close(f->life, at);
	if (is_donated_again && how == ARRIVAL_RECORDED
	    && (!f->left || f->left->event->body_case == TRAC__EVENT__BODY_TRANSFER_SENT))
		passage_leave_unrecorded(f->parts, f->number, e->input);
	if (is_back || is_first)
		passage_end(f->parts, f->number, e->input);
	if (how != ARRIVAL_NONE) {
		update_user(f, at, e, how);
		f->parts->shelf.rack[f->number].away = false;
		if (how != ARRIVAL_UNUSED)
			parts_arrive(f->parts, f->number, e->input, is_back);
		if (how != ARRIVAL_SIGHTED || is_return_ahead(f, at))
			device->departure = NULL;
		f->left = NULL;
		f->has_arrived = true;
		f->is_sighted = how == ARRIVAL_SIGHTED;
	}
	if (is_recorded_arrival(e))
		f->is_collected = entry_tag(e) == TRAC__EVENT__BODY_COLLECTED;
	if (is_back || is_first)
		passage_begin(f->parts, f->number, f->life->cycle_count - 1, e->input);
	/* A sighting does not change how the last hand-over is judged. */
	if (is_first || (how != ARRIVAL_NONE && how != ARRIVAL_SIGHTED))
		f->now->passage = device->passage;
}

void movement_leave(struct fold *f, unsigned at, const struct entry *e)
{
	struct life *l = f->life;
	struct device_track *device = &f->parts->device[f->number];
	const struct life_line *line = &l->line[at];
	const bool departs = entry_is_departure(e);
	f->parts->shelf.rack[f->number].dismantled |= entry_tag(e) == TRAC__EVENT__BODY_DISMANTLED;
	if (entry_tag(e) == TRAC__EVENT__BODY_DISMANTLED)
		l->in_repair = false;
	if (!departs && entry_tag(e) != TRAC__EVENT__BODY_TRANSFER_SENT)
		return;
	f->parts->shelf.rack[f->number].away |= departs;
	alarm_custody(f->parts, f->number, line, l->in_repair);
	if (!line->handed_back)
		passage_leave(f->parts, f->number, e->input);
	if (!departs)
		return;
	f->left = e->input;
	f->is_collected = f->is_sighted = l->in_repair = false;
	f->has_user = entry_tag(e) == TRAC__EVENT__BODY_MADE_AVAILABLE;
	l->handed_back_at = line->handed_back ? (int)at : -1;
	device->departure = line->handed_back ? NULL : e->input;
	if (line->handed_back)
		return;
	l->came_back_at = -1;
	f->now->passage = device->departed = device->passage;
}
