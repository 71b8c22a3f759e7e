/* Decides which warnings an event gets. */
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "cli/core/wording/erasure_text.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"

const char warning_still_lost[] =
	N_("recorded as lost or stolen: first take it back, with the reason \"found\"");
const char warning_arrival_implied[] =
	N_("its arrival from the other workshop is recorded too, with an estimated date");
const char warning_not_arrived[] = N_("has not arrived here");
const char warning_not_checked[] =
	N_("the device's history could not be read, so nothing was checked");

bool warnings_concern(const struct kind *k)
{
	return k
	       && (kind_movement(k) == MOVEMENT_DEPARTURE
		   || k->tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED);
}

/* A lent device can be lost, the remains of a dismantled one are recycled, and a refused one may
 * still be at the workshop. */
static bool may_follow_departure(const struct device_status *device, const struct kind *k,
				 const Trac__MadeAvailable *hand_over)
{
	if (device->state == STATE_REFUSED)
		return *device->holder;
	if (k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE) {
		const Trac__MadeAvailable last = { .mode = device->mode,
						   .recipient_type = device->recipient_type };
		return device->state == STATE_DISTRIBUTED && hand_over_continues(&last, hand_over);
	}
	return state_step(k)->from >> device->state & 1;
}

static const char *find_data_risk(const struct device_status *device)
{
	if (status_holds_user_files(device))
		return N_("the device contains its user's files: wipe it first");
	if (device->data == DATA_FAILED)
		return N_("wipe failed: data remain on the device");
	if (device->data == DATA_DOUBTED)
		return N_("the device's wipe is in doubt, so data may remain");
	return status_holds_data(device) && device->data != DATA_WEAK ? N_("never wiped") : NULL;
}

/* A return ends a loss, and an identification may be an edit. */
bool kind_needs_device(const struct kind *k)
{
	const enum movement movement = kind_movement(k);
	return movement >= MOVEMENT_ARRIVAL && movement <= MOVEMENT_DEPARTURE
	       && k->tag != TRAC__EVENT__BODY_RETURNED && k->tag != TRAC__EVENT__BODY_LOST
	       && k->tag != TRAC__EVENT__BODY_IDENTIFIED;
}

struct warnings warnings_find(const struct device_status *device, const char *member,
			      const struct kind *k, const Trac__MadeAvailable *hand_over)
{
	struct warnings w = { 0 };
	const bool is_here = device->has_arrived && !state_has_left(device->state)
			     && !strcmp(device->holder, member);
	if (is_here
	    && (k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED
		|| (k->tag == TRAC__EVENT__BODY_RECEIVED && !device->is_collected)))
		w.text[WARNING_ALREADY_HERE] = N_("already here");
	/* The user of a device in repair may still give it up. */
	if (k->tag == TRAC__EVENT__BODY_RETURNED && is_here && !device->in_repair)
		w.text[WARNING_NEVER_LEFT] = N_("has not left");
	if (device->state == STATE_LOST && kind_needs_device(k)) {
		w.text[WARNING_ALREADY_GONE] = warning_still_lost;
		return w;
	}
	if (!warnings_concern(k))
		return w;
	const bool is_incoming = *device->sender && strcmp(device->sender, member) != 0;
	if (state_has_left(device->state) && !is_incoming) {
		if (!may_follow_departure(device, k, hand_over))
			w.text[WARNING_ALREADY_GONE] = N_("has already left");
		return w;
	}
	if (*device->holder && strcmp(device->holder, member) != 0)
		w.text[WARNING_HELD_ELSEWHERE] = N_("held by another workshop");
	else if (!device->has_arrived && k->tag != TRAC__EVENT__BODY_INTAKE_REFUSED)
		w.text[WARNING_NEVER_RECEIVED] = N_("not received yet");
	const bool is_for_use = k->tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED
				|| (k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE
				    && !hand_over->to_owner);
	/* A shipment is not a risk: workshops send devices to others for wiping. */
	if (is_for_use || k->tag == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	    || k->tag == TRAC__EVENT__BODY_DISMANTLED) {
		w.text[WARNING_NOT_ERASED] = find_data_risk(device);
		if (device->data == DATA_WEAK)
			w.text[WARNING_BELOW_LEVEL] = erasure_method_advice(device->erasure.method);
	}
	if (is_for_use && device->locks)
		w.text[WARNING_LOCKED] = N_("locked: the donor must unlock the device");
	if (k->tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED && device->broken)
		w.text[WARNING_NOT_WORKING] = N_("does not work");
	return w;
}

bool warnings_leaves_again(const struct life *l, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	struct device_status after = { .state = line->state };
	if (kind_movement(kind_by_tag(e->body_case)) != MOVEMENT_DEPARTURE
	    || line->state == STATE_REFUSED)
		return false;
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE) {
		after.mode = e->made_available->mode;
		after.recipient_type = e->made_available->recipient_type;
	}
	for (const struct life_line *next = line + 1; next < l->line + l->line_count; next++) {
		const Trac__Event *later = next->input->event;
		const struct kind *k = kind_by_tag(later->body_case);
		if (!k || !line_counts(next))
			continue;
		if (state_step(k)->custody == CUSTODY_TAKE
		    || strcmp(next->input->author, line->input->author) != 0)
			return false;
		if (kind_movement(k) == MOVEMENT_DEPARTURE)
			return !may_follow_departure(&after, k, later->made_available);
	}
	return false;
}

/* The hand-overs of other workshops are ignored, because this one may be their partner or their
 * borrower. */
static const Trac__Event *find_hand_over(const struct life *l, unsigned count, const char *member)
{
	for (const struct life_line *line = l->line + count; line-- > l->line;) {
		if (!line_counts(line))
			continue;
		if (line->state != STATE_DISTRIBUTED)
			break;
		if (line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
			return strcmp(line->input->author, member) ? NULL : line->input->event;
	}
	return NULL;
}

/* A device that was given or sold is a new donation if it has a donor. */
const char *warnings_add_still_away(struct warnings *w, const struct life *l, unsigned count,
				    const char *member, const Trac__Event *e)
{
	const bool arrives = e->body_case == TRAC__EVENT__BODY_RECEIVED
			     || e->body_case == TRAC__EVENT__BODY_COLLECTED;
	const Trac__Event *left = arrives ? find_hand_over(l, count, member) : NULL;
	const char **text = &w->text[WARNING_STILL_AWAY];
	if (!left)
		return NULL;
	if (event_goes_to_intermediary(left))
		*text = N_("still with a partner, so a new arrival may count it twice");
	else if (left->made_available->mode == TRAC__MODE__LOAN)
		*text = N_("still lent, so a new arrival may count it twice");
	else if (left->made_available->mode == TRAC__MODE__RENTAL)
		*text = N_("still rented out, so a new arrival may count it twice");
	else if (e->received && !event_donor(e) && !event_donor_type(e)
		 && !event_is_from_workshop(e))
		*text = N_("still with its user, so an arrival without a donor may count it twice");
	return REASON_UNKNOWN;
}

static bool has_other_event(const struct life *l, const struct life_line *own)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line != own && line_stands(line)
		    && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED)
			return true;
	}
	return false;
}

/* A refusal at the door is the first event of its device, like an arrival. A training or a cost may
 * be about any known device. */
bool warnings_lacks_arrival(const struct life *l, const struct life_line *own, const char *member,
			    const struct kind *k)
{
	if (k->tag == TRAC__EVENT__BODY_RETURNED)
		return !l || !has_other_event(l, own);
	if (kind_movement(k) == MOVEMENT_ARRIVAL || k->tag == TRAC__EVENT__BODY_INTAKE_REFUSED
	    || k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    || k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED
	    || k->tag == TRAC__EVENT__BODY_IDENTITY_LINKED)
		return false;
	if (!l || !has_other_event(l, own))
		return true;
	return kind_movement(k) == MOVEMENT_WORK && !warnings_concern(k) && !life_arrival(l, member)
	       && !life_find_last_by(l, ANY_CYCLE, EVENT_KIND(INTAKE_REFUSED), member);
}

void warnings_foresee(struct warnings *w, const struct life *l, const char *member,
		      const struct kind *k)
{
	const Trac__Event without_values = { .body_case = k->tag };
	if (!w->text[WARNING_NEVER_RECEIVED] && !stay_is_assumed(l, member, k)
	    && warnings_lacks_arrival(l, NULL, member, k))
		w->text[WARNING_NOT_ARRIVED] = warning_not_arrived;
	if (l)
		warnings_add_still_away(w, l, l->line_count, member, &without_values);
}

const char *warnings_add_reason(struct warnings *w, const struct device_status *device,
				Trac__ReturnReason reason)
{
	if (!reason || !state_has_left(device->state) || status_fits_return(device, reason))
		return NULL;
	if (device->state == STATE_LOST)
		w->text[WARNING_WRONG_REASON] =
			N_("the device was lost or stolen, so the reason is \"found\"");
	else if (device->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY)
		w->text[WARNING_WRONG_REASON] = N_(
			"the device was with a partner, so the reason is \"given back by the partner\"");
	else
		w->text[WARNING_WRONG_REASON] =
			N_("this reason does not fit the way in which the device left");
	return status_return_reason(device);
}

void warnings_add_disputes(struct warnings *w, unsigned notes)
{
	if (notes & NOTE_NOT_KEEPER && !w->text[WARNING_HELD_ELSEWHERE]
	    && !w->text[WARNING_ALREADY_GONE])
		w->text[WARNING_NOT_COUNTED] = N_(
			"the event does not count, because another workshop had the device or the "
			"disk: check the serial number");
	if (notes & NOTE_AMBIGUOUS)
		w->text[WARNING_AMBIGUOUS_DISK] = N_(
			"the event can mean several disks, so it counts for none: "
			"trac show explains how to state which disk it was");
	if (notes & NOTE_DISPUTED)
		w->text[WARNING_DISPUTED] = N_(
			"another workshop has recorded this device or its disk, and no shipment: "
			"check the serial number");
}

void warnings_add_obligations(struct warnings *w, unsigned broken)
{
	/* The warnings of the device's status name the cause more precisely. They also cover
	 * RULE_DONOR_ERASURE, so that a form can show it in advance. */
	if (broken >> RULE_REFURBISHED & 1 && warnings_first(w) == WARNING_COUNT)
		w->text[WARNING_NOT_REFURBISHED] = N_(
			"the records do not allow the word \"refurbished\" yet: trac show names the "
			"missing step");
	if (broken >> RULE_PRICE_CAP & 1)
		w->text[WARNING_OVER_PRICE_CAP] = N_(
			"the price is above the legal cap for a device that a public body has given");
	if (broken >> RULE_UNIT_VALUE & 1)
		w->text[WARNING_OVER_VALUE_LIMIT] =
			N_("the value is above the legal limit for a donation by a public body");
}

enum warning warnings_first(const struct warnings *w)
{
	enum warning first = 0;
	while (first < WARNING_COUNT && !w->text[first])
		first++;
	return first;
}

void warnings_describe(const struct warnings *w, struct buffer *out)
{
	for (enum warning i = warnings_first(w), first = i; i < WARNING_COUNT; i++) {
		if (w->text[i])
			write_format(out, "%s%s", i == first ? "" : _("; "), _(w->text[i]));
	}
}

uint64_t warnings_set(const struct warnings *w)
{
	uint64_t set = 0;
	for (enum warning i = 0; i < WARNING_COUNT; i++)
		set |= w->text[i] ? WARNING_BIT(i) : 0;
	return set;
}
