/* Which actions suit a device, and what speaks against one. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/erasure_text.h"
#include "proto/event/reflect.h"

bool action_can_edit(const struct form *s)
{
	const uint64_t arrivals = EVENT_KIND(COLLECTED) | EVENT_KIND(RECEIVED)
				  | EVENT_KIND(TRANSFER_RECEIVED) | EVENT_KIND(RETURNED);
	const struct life *l = form_life(s);
	return !strcmp(s->known.place.last_holder, s->member)
	       || (l && l->cycle_count
		   && life_find_last_by(l, l->cycle_count - 1, arrivals, s->member));
}

bool action_is_with_partner(const struct form_known *k)
{
	return k->status.state == STATE_DISTRIBUTED
	       && k->status.recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
}

static bool is_here(const struct form *s)
{
	return !strcmp(s->known.status.holder, s->member) && s->known.status.has_arrived;
}

static bool can_come_back(const struct form_known *k)
{
	return k->status.state == STATE_DISTRIBUTED || k->status.state == STATE_LOST;
}

/* Returns true if this workshop had the device last, and no donor has announced it since. */
static bool has_left_here(const struct form *s)
{
	return state_has_left(s->known.status.state)
	       && !strcmp(s->known.place.last_holder, s->member)
	       && s->known.place.last_tag != TRAC__EVENT__BODY_DONATION_ANNOUNCED;
}

static bool is_refused_but_kept(const struct form *s)
{
	return s->known.status.state == STATE_REFUSED && !strcmp(s->known.status.holder, s->member);
}

static bool is_disk_elsewhere(const struct form *s)
{
	return *s->known.place.disk_holder && strcmp(s->known.place.disk_holder, s->member) != 0;
}

static bool has_disk_to_change(const struct form_known *k)
{
	return k->storage.inside || *k->storage.exchanged;
}

static bool is_sent_here(const struct form *s)
{
	return life_awaited_shipment(form_life(s), s->member) && !is_here(s);
}

static bool is_sent_from_here(const struct form *s)
{
	return !strcmp(s->known.status.sender, s->member) && !is_sent_here(s);
}

static bool is_expected(const struct form *s)
{
	const struct form_known *k = &s->known;
	if (k->status.state == STATE_IN_TRANSFER)
		return is_sent_here(s) && !k->place.is_missing;
	return k->status.state == STATE_ANNOUNCED && !k->place.is_given_up;
}

/* --- the actions that usually come next --- */

/* This flag marks an offer that can be recorded with one press. */
#define WITH_USUAL_ANSWER 0x100u

struct offers {
	unsigned count, id[ACTION_OFFERS_MAX];
};
#define OFFERS(...) \
	((struct offers){ sizeof(unsigned[]){ __VA_ARGS__ } / sizeof(unsigned), { __VA_ARGS__ } })

/* Returns the offers for a device that is at this workshop. */
static struct offers offer_work(const struct form *s)
{
	const struct form_known *k = &s->known;
	char ignored[VERDICT_REASON_MAX];
	if (status_holds_user_files(&k->status) && k->is_repaired && !k->status.is_tested
	    && !k->status.broken)
		return OFFERS(ACTION_TESTED | WITH_USUAL_ANSWER, ACTION_TESTED, ACTION_HANDED_BACK,
			      ACTION_REPAIRED);
	if (status_holds_user_files(&k->status))
		return k->status.is_tested && !k->status.broken
			       ? OFFERS(ACTION_HANDED_BACK, ACTION_REPAIRED)
			       : OFFERS(ACTION_REPAIRED, ACTION_TESTED, ACTION_HANDED_BACK);
	if (status_holds_data(&k->status) && k->status.erasure.method == METHOD_DESTRUCTION)
		return k->is_phone
			       ? OFFERS(ACTION_DISK_DESTROYED, ACTION_STORED)
			       : OFFERS(ACTION_DISK_DESTROYED, ACTION_DISK_REMOVED, ACTION_STORED);
	if (status_holds_data(&k->status))
		return k->is_phone ? OFFERS(ACTION_RESET, ACTION_WIPED, ACTION_STORED)
				   : OFFERS(ACTION_WIPED, ACTION_DISK_REMOVED, ACTION_STORED);
	if (k->decision == TRAC__AUDIT_DECISION__PARTS || k->decision == TRAC__AUDIT_DECISION__WEEE)
		return OFFERS(ACTION_RECYCLED, ACTION_DISMANTLED);
	if (k->status.locks)
		return OFFERS(ACTION_UNLOCKED, ACTION_STORED, ACTION_DISMANTLED);
	if (k->status.broken)
		return OFFERS(ACTION_REPAIRED, ACTION_DISMANTLED, ACTION_RECYCLED);
	if (!k->status.type)
		return OFFERS(ACTION_EDITED);
	if (!k->status.is_tested)
		return OFFERS(ACTION_TESTED | WITH_USUAL_ANSWER, ACTION_TESTED, ACTION_STORED);
	if (k->status.in_repair)
		return OFFERS(ACTION_HANDED_BACK, ACTION_STORED, ACTION_SOLD, ACTION_GIVEN);
	return !k->status.is_ready && !form_lacks(s, NULL, ignored)
		       ? OFFERS(ACTION_READY | WITH_USUAL_ANSWER, ACTION_STORED, ACTION_SOLD,
				ACTION_GIVEN)
		       : OFFERS(ACTION_SOLD, ACTION_GIVEN, ACTION_LENT, ACTION_STORED);
}

static struct offers find_offers(const struct form *s)
{
	const struct form_known *k = &s->known;
	if (k->is_loose)
		return k->is_new || is_disk_elsewhere(s)
			       ? OFFERS(ACTION_DISK_RECEIVED, ACTION_WIPED, ACTION_DISK_DESTROYED)
		       : k->status.data == DATA_FAILED
			       ? OFFERS(ACTION_DISK_DESTROYED, ACTION_WIPED)
			       : OFFERS(ACTION_WIPED, ACTION_DISK_DESTROYED);
	if (is_sent_from_here(s))
		return k->place.is_sent_back ? OFFERS(ACTION_ARRIVED)
		       : k->place.is_missing ? OFFERS(ACTION_LOST)
					     : (struct offers){ 0 };
	if (k->status.state == STATE_IN_TRANSFER || is_sent_here(s))
		return is_expected(s) ? OFFERS(ACTION_ARRIVED, ACTION_NOT_COMING)
				      : OFFERS(ACTION_ARRIVED);
	if (action_is_with_partner(k))
		return OFFERS(ACTION_PASSED_ON, ACTION_RETURNED);
	if (is_refused_but_kept(s))
		return status_holds_data(&k->status)
			       ? OFFERS(ACTION_REFUSED, ACTION_WIPED, ACTION_RECYCLED)
			       : OFFERS(ACTION_REFUSED, ACTION_RECYCLED);
	if (k->status.state == STATE_LOST)
		return OFFERS(ACTION_RETURNED);
	/* The reason of a return decides whether the device is a new donation. */
	if (has_left_here(s))
		return can_come_back(k) ? OFFERS(ACTION_RETURNED) : (struct offers){ 0 };
	if (k->status.state == STATE_WEEE || k->status.state == STATE_DISMANTLED)
		return (struct offers){ 0 };
	if (state_has_left(k->status.state))
		return can_come_back(k) ? OFFERS(ACTION_RETURNED, ACTION_RECEIVED)
					: OFFERS(ACTION_RECEIVED);
	if (!is_here(s))
		return is_expected(s) ? OFFERS(ACTION_RECEIVED, ACTION_NOT_COMING)
				      : OFFERS(ACTION_RECEIVED);
	return offer_work(s);
}

unsigned action_find_offers(const struct form *device, struct action_offer out[ACTION_OFFERS_MAX])
{
	const struct offers all = find_offers(device);
	for (unsigned i = 0; i < all.count; i++) {
		const enum action_id id = all.id[i] & ~WITH_USUAL_ANSWER;
		if (all.id[i] == id)
			out[i] = (struct action_offer){ .id = id };
		else if (id == ACTION_TESTED)
			out[i] = (struct action_offer){ id, "failed", "" };
		else
			out[i] = (struct action_offer){ id, ANSWER_WARRANTY, "6" };
	}
	return all.count;
}

/* --- the actions that make sense --- */

/* A disk that has left a device can be dealt with wherever that device is. */
static bool is_for_spare_disk(const struct form *s, const struct action_type *k)
{
	return s->known.storage.has_open_spare
	       && (k->id == ACTION_WIPED || k->id == ACTION_DISK_DESTROYED
		   || k->id == ACTION_DISK_REMOVED);
}

static struct warnings find_warnings(const struct form *s, const struct action_type *k)
{
	const int mode = k->field ? word_value(&trac__mode__descriptor, k->word) : 0;
	const Trac__MadeAvailable hand_over = { .mode = (Trac__Mode)(mode > 0 ? mode : 0),
						.to_owner = k->id == ACTION_HANDED_BACK };
	if (k->id == ACTION_NOT_COMING || is_for_spare_disk(s, k) || s->known.is_loose
	    || (k->id == ACTION_ARRIVED && is_sent_here(s)))
		return (struct warnings){ 0 };
	return warnings_find(&s->known.status, s->member, action_kind(k), &hand_over);
}

/* Work and departures need the device. A wipe may be recorded before its arrival or after its
 * departure, and so may a lock, a training or a cost. */
static bool is_possible_where_it_is(const struct form *s, const struct action_type *k)
{
	const struct kind *kind = action_kind(k);
	const bool is_to_come = s->known.is_new || s->known.status.state <= STATE_ANNOUNCED;
	if (kind->tag == TRAC__EVENT__BODY_RETURNED)
		return can_come_back(&s->known);
	if (kind->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return (s->known.status.state == STATE_IN_TRANSFER || is_sent_here(s)
			|| form_is_elsewhere(s) || (s->known.is_unchecked && s->known.is_new))
		       && !s->known.is_loose;
	if (kind->tag == TRAC__EVENT__BODY_LOST && is_sent_from_here(s))
		return true;
	if (kind->tag == TRAC__EVENT__BODY_INTAKE_REFUSED && (is_to_come || is_refused_but_kept(s)))
		return true;
	if (kind_movement(kind) == MOVEMENT_ARRIVAL || form_is_of_disk(kind))
		return true;
	if (is_to_come || form_is_elsewhere(s))
		return false;
	if (!state_has_left(s->known.status.state) || kind_movement(kind) == MOVEMENT_OUTSIDE
	    || kind_movement(kind) == MOVEMENT_NONE)
		return true;
	return kind_movement(kind) == MOVEMENT_DEPARTURE
	       && s->known.status.state != STATE_IN_TRANSFER
	       && !find_warnings(s, k).text[WARNING_ALREADY_GONE];
}

static bool is_offered(const struct form *s, const struct action_type *k)
{
	const struct form_known *known = &s->known;
	if (k->group == GROUP_NONE || !form_kind_fits(s, action_kind(k)))
		return false;
	if (k->id == ACTION_HANDED_BACK)
		return known->status.in_repair;
	if (k->id == ACTION_PASSED_ON)
		return action_is_with_partner(known);
	if (k->id == ACTION_EDITED)
		return action_can_edit(s);
	if (k->id == ACTION_NOT_COMING)
		return is_expected(s);
	if (k->id == ACTION_UNLOCKED)
		return known->status.locks;
	if (k->id == ACTION_RECEIVED && has_left_here(s) && can_come_back(known))
		return false;
	if (known->is_loose && k->id == ACTION_SENT)
		return !known->is_new && !is_disk_elsewhere(s)
		       && known->status.data != DATA_DESTROYED;
	if (k->id == ACTION_DISK_FOUND && known->is_phone)
		return false;
	if (k->id == ACTION_DISK_CHANGED && (known->is_phone || !has_disk_to_change(known)))
		return false;
	if (!is_possible_where_it_is(s, k) || (k->id == ACTION_RESET && !known->is_phone))
		return false;
	if (k->group == GROUP_ARRIVAL && is_here(s) && !state_has_left(known->status.state))
		return k->id == ACTION_REFUSED && known->status.state <= STATE_IDENTIFIED;
	if (k->id == ACTION_RESERVED)
		return !known->place.is_reserved;
	return k->id != ACTION_UNRESERVED || known->place.is_reserved;
}

/* --- the reasons against an action --- */

static enum advice_severity object(struct buffer *why, enum advice_severity how, const char *text)
{
	write_format(why, "%s", text);
	return how;
}

static enum advice_severity against_place(const struct form *s, unsigned tag, struct buffer *why)
{
	const struct form_known *k = &s->known;
	const bool is_disk = tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED;
	const bool is_again = is_disk ? !k->is_new && data_is_left(k->status.data)
						&& !is_disk_elsewhere(s)
				      : is_here(s) && !state_has_left(k->status.state);
	if (tag == TRAC__EVENT__BODY_RECEIVED && k->is_unchecked && k->is_new)
		return object(
			why, ADVICE_NOTICE,
			_("no server answers, so a shipment of it would be unknown here. If "
			  "another workshop has sent it, choose \"Receive from a workshop\""));
	if (is_disk || tag == TRAC__EVENT__BODY_RECEIVED
	    || tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return is_again ? object(why, ADVICE_WARNING, _("already here")) : ADVICE_NONE;
	if (tag == TRAC__EVENT__BODY_RETURNED)
		return can_come_back(k) ? ADVICE_NONE
					: object(why, ADVICE_WARNING, _("has not left"));
	if (k->is_loose || tag == TRAC__EVENT__BODY_TRAINING_GIVEN
	    || tag == TRAC__EVENT__BODY_COST_RECORDED)
		return ADVICE_NONE;
	if (state_has_left(k->status.state))
		return object(why, ADVICE_WARNING, _("has already left"));
	return is_here(s) ? ADVICE_NONE : object(why, ADVICE_WARNING, _("not received yet"));
}

static enum advice_severity against_data(const struct form_known *k, unsigned tag,
					 struct buffer *why)
{
	if (tag == TRAC__EVENT__BODY_TRANSFER_SENT && status_holds_data(&k->status))
		return object(why, ADVICE_NOTICE,
			      k->status.data == DATA_WEAK
				      ? _(erasure_method_advice(k->status.erasure.method))
				      : _("the device would leave without a recorded wipe"));
	if (tag != TRAC__EVENT__BODY_DATA_ERASED)
		return ADVICE_NONE;
	if (status_holds_user_files(&k->status))
		return object(why, ADVICE_WARNING,
			      _("a wipe would delete files that the device's user "
				"expects to keep"));
	if (k->status.data == DATA_ERASED && !k->status.doubts)
		return object(why, ADVICE_WARNING, _("already wiped"));
	if (k->status.data == DATA_NO_MEDIUM || k->status.data == DATA_DESTROYED)
		return object(why, ADVICE_WARNING, _("has no disk"));
	return ADVICE_NONE;
}

static enum advice_severity against_work(const struct form *s, unsigned tag, struct buffer *why)
{
	const struct form_known *k = &s->known;
	const bool is_ready = tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
	char reason[VERDICT_REASON_MAX] = "";
	if (!is_ready && tag != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return ADVICE_NONE;
	if (k->status.broken) {
		write_format(why, "%s ", _("does not work:"));
		form_append_functions(k->status.broken, s->french, why);
		return is_ready ? ADVICE_WARNING : ADVICE_NOTICE;
	}
	if (!is_ready)
		return k->status.is_ready
			       ? ADVICE_NONE
			       : object(why, ADVICE_NOTICE,
					_("the device is not declared refurbished, so it "
					  "has no warranty and does not count in the FNE indicator"));
	if (k->status.is_ready)
		return object(why, ADVICE_WARNING, _("already declared ready"));
	return form_lacks(s, NULL, reason) || !k->status.is_tested
		       ? object(why, ADVICE_WARNING, *reason ? reason : _("not tested"))
		       : ADVICE_NONE;
}

static enum advice_severity against_reservation(const struct form_known *known,
						const struct action_type *k, struct buffer *why)
{
	if (k->field)
		return known->place.is_reserved ? ADVICE_NONE
						: object(why, ADVICE_WARNING, _("is not reserved"));
	if (known->place.is_reserved)
		return object(why, ADVICE_WARNING, _("already reserved"));
	return known->status.locks
		       ? object(why, ADVICE_WARNING, _("locked: the donor must unlock the device"))
		       : ADVICE_NONE;
}

static enum advice_severity find_objection(const struct form *s, const struct action_type *k,
					   struct buffer *why)
{
	const unsigned tag = action_kind(k)->tag;
	if (k->id == ACTION_UNLOCKED) /* A lock can be released after the departure too. */
		return s->known.status.locks ? ADVICE_NONE
					     : object(why, ADVICE_WARNING, _("is not locked"));
	if (k->id == ACTION_EDITED)
		return action_can_edit(s)
			       ? ADVICE_NONE
			       : object(why, ADVICE_WARNING,
					*s->known.place.last_holder ? _("held by another workshop")
								    : _("not received yet"));
	if (k->id == ACTION_NOT_COMING)
		return is_expected(s) ? ADVICE_NONE
				      : object(why, ADVICE_WARNING, _("is not expected"));
	if (is_for_spare_disk(s, k))
		return ADVICE_NONE;
	if (k->id == ACTION_DISK_CHANGED && !s->known.is_new && !has_disk_to_change(&s->known))
		return object(why, ADVICE_WARNING, _("has no disk"));
	if (k->id == ACTION_RESET && !s->known.is_phone)
		return object(why, ADVICE_WARNING, _("is not a phone or a tablet"));
	if (k->id == ACTION_PASSED_ON && !action_is_with_partner(&s->known))
		return object(why, ADVICE_WARNING, _("is not with a partner"));
	if (k->id == ACTION_SENT && s->known.is_loose)
		return ADVICE_NONE;
	const struct warnings w = find_warnings(s, k);
	warnings_describe(&w, why);
	if (w.text[WARNING_NOT_WORKING]) {
		write_format(why, "%s", _(": "));
		form_append_functions(s->known.status.broken, s->french, why);
	}
	if (warnings_first(&w) != WARNING_COUNT)
		return ADVICE_WARNING;
	enum advice_severity how = warnings_concern(kind_by_tag(tag)) ? ADVICE_NONE
								      : against_place(s, tag, why);
	if (how == ADVICE_NONE && tag == TRAC__EVENT__BODY_RESERVED)
		return against_reservation(&s->known, k, why);
	if (how == ADVICE_NONE && k->id == ACTION_HANDED_BACK)
		return s->known.status.in_repair
			       ? how
			       : object(why, ADVICE_WARNING,
					_("the device is not here for an after-sales repair"));
	if (how == ADVICE_NONE)
		how = against_data(&s->known, tag, why);
	return how == ADVICE_NONE ? against_work(s, tag, why) : how;
}

static struct warnings foresee(const struct form *s, const struct action_type *k)
{
	struct warnings w = find_warnings(s, k);
	if (!s->known.is_loose && k->id != ACTION_NOT_COMING && k->id != ACTION_EDITED
	    && !is_for_spare_disk(s, k) && (form_life(s) || s->known.is_new))
		warnings_foresee(&w, form_life(s), s->member, action_kind(k));
	return w;
}

static struct action_advice check(const struct form *device, const struct action_type *k)
{
	struct buffer reason = { .max = FORM_LINE_MAX };
	struct action_advice advice = { .is_offered = is_offered(device, k)
						      || is_for_spare_disk(device, k),
					.severity = find_objection(device, k, &reason),
					.warnings = foresee(device, k) };
	if (warnings_first(&advice.warnings) != WARNING_COUNT
	    && advice.severity != ADVICE_WARNING) {
		advice.severity = ADVICE_WARNING;
		buffer_reset(&reason);
		warnings_describe(&advice.warnings, &reason);
	}
	snprintf(advice.reason, sizeof advice.reason, "%s", text_end(&reason));
	buffer_clear(&reason);
	return advice;
}

struct action_advice action_check(const struct form *device, enum action_id id)
{
	const struct action_type *k = action_get(id);
	if (id == ACTION_EDITED
	    || !stay_is_assumed(form_life(device), device->member, action_kind(k)))
		return check(device, k);
	struct form here = *device;
	here.known.status = status_as_arrived(device->known.status, device->member);
	struct action_advice advice = check(&here, k);
	if (is_sent_here(device) && advice.severity == ADVICE_NONE) {
		advice.severity = ADVICE_NOTICE;
		snprintf(advice.reason, sizeof advice.reason, "%s", _(warning_arrival_implied));
	}
	return advice;
}
