/* Compares an event with the history of its device, to find its warnings. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/recording/internal.h"
#include "cli/core/wording/disk_question.h"
#include "cli/core/wording/sentences.h"
#include "proto/base/near.h"
#include "proto/event/check.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"
#include "proto/members/member.h"
#include "proto/redaction/erases.h"
#include "proto/verdict/verdict.h"

#define NEAREST_MAX 3

/* Each of these says that the device is not here. */
#define WARNINGS_OF_ABSENCE \
	(WARNING_BIT(WARNING_ALREADY_GONE) | WARNING_BIT(WARNING_HELD_ELSEWHERE) \
	 | WARNING_BIT(WARNING_NEVER_RECEIVED) | WARNING_BIT(WARNING_NOT_ARRIVED) \
	 | WARNING_BIT(WARNING_NOT_COUNTED) | WARNING_BIT(WARNING_DISPUTED) \
	 | WARNING_BIT(WARNING_OTHER_MAKER))

/* One event that is being judged. */
struct trial {
	struct batch *batch;
	const struct queued_event *one;
	unsigned position; /* in the batch, or its size for a recorded event */
	struct finding *found;
	const struct history *history; /* first with the event, and then before it */
	const struct life_input *input;
	bool is_replacement;
	/* These facts are from the history that has the event. */
	unsigned notes, broken;
	bool is_disk_open; /* The event leaves the question "which disk?" open. */
	bool is_of_spare;  /* It is about a disk that has left the device. */
	bool lacks_arrival;
	bool is_donation;
	bool is_confirmed;                     /* Somebody has confirmed that the device is here. */
	const struct life_input *next_arrival; /* It follows the event without a departure. */
};

bool kind_is_judged(const struct kind *k)
{
	if (!k || k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return false;
	return kind_movement(k) != MOVEMENT_NONE || k->tag == TRAC__EVENT__BODY_IDENTITY_LINKED
	       || k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED
	       || k->tag == TRAC__EVENT__BODY_COST_RECORDED;
}

static const struct life_input *find_input(const struct history *h, const char *author,
					   const uint8_t id[EVENT_ID_SIZE])
{
	for (const struct life_input *input = h->input; input < h->input + h->count; input++) {
		const ProtobufCBinaryData *its = &input->event->id;
		if (its->len == EVENT_ID_SIZE && !memcmp(its->data, id, EVENT_ID_SIZE)
		    && !strcmp(input->author, author))
			return input;
	}
	return NULL;
}

static bool is_same_entry(const struct life_input *a, const struct life_input *b)
{
	return a->index == b->index && a->epoch == b->epoch && !strcmp(a->author, b->author);
}

/* Two makers may have used one serial number. The event belongs to only one of these devices, so
 * another event of that device identifies it in an earlier history. */
static const struct life *find_life(const struct lives *all, const struct life_input *member)
{
	const struct life_line *line;
	for (unsigned life = 0, n = 0; (line = lives_next(all, &life, &n));) {
		if (is_same_entry(line->input, member))
			return life < all->count ? &all->life[life] : NULL;
	}
	return NULL;
}

static unsigned find_notes(const struct lives *all, const struct life_input *input)
{
	const struct life_line *line;
	unsigned notes = 0;
	for (unsigned life = 0, n = 0; (line = lives_next(all, &life, &n));)
		notes |= line->input == input ? line->notes : 0;
	return notes;
}

/* Lists up to three members, the most similar name first. */
static void find_nearest(const struct batch *b, const char *name, struct finding *out)
{
	const struct registry *all = b->queue->events.members->registry;
	const char *chosen[NEAREST_MAX] = { 0 };
	for (unsigned n = 0; n < NEAREST_MAX; n++) {
		for (unsigned i = 0; i < registry_count(all); i++) {
			const struct member *m = registry_member(all, i);
			bool is_free = member_may_link(m) && strcmp(m->name, b->member) != 0;
			for (unsigned k = 0; k < n; k++)
				is_free &= chosen[k] != m->name;
			if (is_free
			    && (!chosen[n]
				|| near_distance(name, m->name) < near_distance(name, chosen[n])))
				chosen[n] = m->name;
		}
		const size_t used = n ? strlen(out->nearest) : 0;
		snprintf(out->nearest + used, sizeof out->nearest - used, "%s%s",
			 n && chosen[n] ? ", " : "", chosen[n] ? chosen[n] : "");
	}
}

static bool is_title(const struct registry *all, const char *name)
{
	for (unsigned i = 0; i < registry_count(all); i++) {
		if (member_has_title(registry_member(all, i), name))
			return true;
	}
	return false;
}

/* An organisation's number names no member. A standalone workshop knows no other member. */
static void check_addressee(const struct batch *b, struct finding *found, const char *name)
{
	const struct member_log *members = b->queue->events.members;
	if (!members)
		return;
	const struct member *m = registry_by_name(members->registry, name);
	const bool is_number = !name[strspn(name, "0123456789 ")] || rna_is_valid(name);
	if (m && !member_may_link(m)) {
		found->warnings.text[WARNING_REVOKED_RECIPIENT] =
			N_("the addressee has left the network, and cannot record the arrival");
	} else if (!m && registry_count(members->registry) > 1 && !is_number && !alias_is(name)
		   && !is_title(members->registry, name)) {
		found->warnings.text[WARNING_UNKNOWN_RECIPIENT] =
			N_("no member has the addressee's name, so nobody can record the arrival");
		char folded[TEXT_MAX + 1];
		ident_scope(name, folded);
		find_nearest(b, folded, found);
	}
}

/* Returns true if the event is under a number that another device in stock has. */
static bool has_other_maker(const struct lives *all, const struct life *own, const Trac__Event *e,
			    const char *member)
{
	struct ident id;
	for (size_t i = 0; i < e->n_device; i++) {
		ident_normalise(e->device[i], &id);
		for (const struct life *l = all->life; l < all->life + all->count; l++) {
			const struct ident *its = life_serial(l, id.value, NULL);
			if (l != own && id.kind == TRAC__IDENTIFIER_KIND__SERIAL && *id.scope && its
			    && *its->scope && !life_serial(l, id.value, id.scope) && life_is_here(l)
			    && !strcmp(l->holder, member))
				return true;
		}
	}
	return false;
}

/* Returns true if the input is a hand-over that a missing declaration keeps out of I03, and
 * that no stated detail excludes. */
static bool misses_indicator(const struct life *l, const struct life_input *input)
{
	for (unsigned i = 0; l && i < l->hand_over_count; i++) {
		struct hand_over declared = l->hand_over[i];
		if (l->line[declared.line].input != input || declared.declared_at >= 0)
			continue;
		declared.declared_at = 0;
		return hand_over_is_fne(l, &declared)
		       || hand_over_fne_gaps(hand_over_body(l, &declared), l->type);
	}
	return false;
}

/* The old number still leads to the device, because other workshops have used it. */
static void check_replaced_number(const struct trial *t, const struct life *l)
{
	const Trac__Event *e = t->one->event;
	const struct ident *wrong = life_mistyped_serial(l), *right = life_corrected_serial(l);
	if (!wrong || e->body_case != TRAC__EVENT__BODY_RECEIVED || event_is_from_workshop(e)
	    || t->is_replacement || l->state == STATE_IN_TRANSFER
	    || !ident_is(wrong, event_lookup_key(e)))
		return;
	t->found->warnings.text[WARNING_REPLACED_NUMBER] =
		N_("an edit has replaced this number, which still leads to the corrected device");
	snprintf(t->found->similar, sizeof t->found->similar, "%s", right->value);
}

/* --- the history with the event --- */

static void cite_arrival(const struct trial *t, const struct life_input *arrival)
{
	const Trac__Event *e = arrival->event;
	date_text(e->time_ms, event_zone(e), false, t->found->arrival_day);
	if (arrival->index < INDEX_PENDING)
		member_reference(arrival->author, arrival->epoch, arrival->index,
				 t->found->arrival);
}

static bool is_estimate(const struct life_input *arrival)
{
	return arrival && arrival->event->estimated
	       && arrival->event->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
}

static void replace_estimate(const struct trial *t, const struct life_input *estimate)
{
	t->found->replaces_estimate = true;
	memcpy(t->found->estimate, estimate->event->id.data, EVENT_ID_SIZE);
}

/* Returns true if the event is the arrival that was only estimated, and is not later than that. */
static bool check_estimate(const struct trial *t, const struct life *l)
{
	Trac__Event *e = t->one->event;
	const struct life_input *estimate = life_estimated_arrival(l, t->batch->member);
	if (e->body_case != TRAC__EVENT__BODY_TRANSFER_RECEIVED
	    || e->transfer_received->shipment.len != EVENT_ID_SIZE)
		return false;
	memcpy(t->found->shipment, e->transfer_received->shipment.data, EVENT_ID_SIZE);
	if (!estimate || estimate == t->input || t->is_replacement)
		return false;
	if (event_day(e) > event_day(estimate->event)) {
		t->found->warnings.text[WARNING_ALREADY_HERE] =
			N_("earlier work has already recorded its arrival");
		return false;
	}
	if (order_compare(t->input, estimate) > 0) {
		e->time_ms = estimate->event->time_ms;
		e->recorded_ms = estimate->event->recorded_ms;
	}
	replace_estimate(t, estimate);
	t->found->warnings.text[WARNING_REPEATED] = NULL;
	return true;
}

/* Returns true if another workshop's arrival becomes disputed, because this one precedes it. An
 * arrival from a workshop only lacks its shipment. */
static bool disputes_later_arrival(const struct trial *t)
{
	const struct life_line *line;
	for (unsigned life = 0, n = 0; (line = lives_next(&t->history->lives, &life, &n));) {
		if (line->notes & NOTE_DISPUTED && line->keeper
		    && !strcmp(line->keeper, t->batch->member)
		    && order_compare(line->input, t->input) > 0)
			return !event_is_from_workshop(line->input->event);
	}
	return false;
}

static void judge_arrival(struct trial *t, const struct life *l, const struct life_line *line)
{
	if (check_estimate(t, l))
		return;
	if (stay_arrives_twice(l, line)) {
		t->found->warnings.text[WARNING_ALREADY_HERE] =
			N_("a later arrival is recorded, and no departure before it");
		cite_arrival(t, t->next_arrival);
	} else if (t->is_donation && disputes_later_arrival(t)) {
		t->notes |= NOTE_DISPUTED;
		t->found->precedes_dispute = true;
	}
}

static void judge_outcome(struct trial *t, const struct life *l)
{
	const struct history *h = t->history;
	const struct life_line *line = l ? life_line_of(l, t->input) : NULL;
	const char *member = t->batch->member;
	struct warnings *w = &t->found->warnings;
	t->notes = find_notes(&h->lives, t->input);
	if (!t->is_replacement)
		numbers_check_owners(t->one, h, t->input, t->found);
	if (!t->is_replacement && !t->batch->options.is_correction
	    && repetition_find(t->batch, t->position, &h->lives, l, t->input))
		w->text[WARNING_REPEATED] = N_("the same action is already recorded on that day");
	if (!l)
		return;
	t->is_disk_open = disk_question_is_open(l, line);
	t->is_of_spare = line_is_of_spare(l, line);
	t->broken = obligations_broken_by(&h->lives, &h->parts, l, line);
	/* A history that is too long is cut, perhaps before its arrival. */
	t->lacks_arrival = t->one->event->n_device && h->count < LOOKUP_EVENTS_MAX - 1
			   && !(t->batch->options.is_correction && event_is_edit(t->one->event))
			   && warnings_lacks_arrival(l, line, member, t->one->kind);
	t->is_donation = line_is_from_donor(line) && !event_reports_missing(t->one->event);
	t->found->misses_indicator = misses_indicator(l, t->input);
	if (!line->is_reception && !event_reports_missing(t->one->event))
		t->found->reason = warnings_add_still_away(w, l, (unsigned)(line - l->line), member,
							   t->one->event);
	if (warnings_leaves_again(l, line))
		w->text[WARNING_LEAVES_AGAIN] =
			N_("a later departure is already recorded: check the date");
	check_replaced_number(t, l);
	const struct life_line *next = stay_next_arrival(l, line);
	t->next_arrival = next ? next->input : NULL;
	t->is_confirmed = stay_is_confirmed(l, line, member);
	if (line_is_arrival(line))
		judge_arrival(t, l, line);
	if (backlog_holds_back(t->batch, t->one, l))
		w->text[WARNING_BEHIND_REVIEW] = N_("an earlier row about it waits in review");
}

/* --- the history before the event --- */

static void check_disks(const struct trial *t, const struct life *before)
{
	const Trac__Event *e = t->one->event;
	const char **text = t->found->warnings.text;
	const bool is_removal = e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED;
	unsigned inside = 0;
	for (unsigned i = 0; before && i < before->disk_count; i++)
		inside += before->disk[i].place <= DISK_DISPLACED;
	if (is_removal && t->is_disk_open && !medium_is_other_disk(event_medium(e))
	    && !medium_cites_entry(event_medium(e))) {
		text[WARNING_OLD_DISK_UNKNOWN] = N_(
			"the removal does not state which disk came out, so that disk counts as not "
			"wiped: give old_disk=, or run trac show to answer now");
		if (inside < 2)
			text[WARNING_AMBIGUOUS_DISK] = NULL;
	}
	if (!inside || t->one->context.knows_old_disk || t->is_replacement)
		return;
	const bool is_repair = e->body_case == TRAC__EVENT__BODY_REPAIRED && !e->repaired->removed
			       && e->repaired->operation == TRAC__FUNCTION__STORAGE;
	const bool is_fitting = e->body_case == TRAC__EVENT__BODY_UPGRADED && !e->upgraded->removed
				&& e->upgraded->component == TRAC__COMPONENT__DISK
				&& !event_fills_empty_device(e);
	/* A repair with a spare part is a fitting, which keeps the old disk open. */
	if (is_fitting || (is_repair && e->repaired->has_part))
		text[WARNING_OLD_DISK_UNKNOWN] = N_(
			"the fitting does not state whether a disk came out: give old_disk= with "
			"that disk, or old_disk=none");
	else if (is_repair)
		text[WARNING_STORAGE_REPAIRED] = N_(
			"the repair does not state whether the disk was changed: if it was, record "
			"disk_changed; if not, give old_disk=none");
}

/* Such an event would end the alarm about data that have left the workshop. A recycler may still
 * destroy a disk, and those of a dismantled or a refused device may still be here. */
static bool erases_absent_disk(const Trac__Event *e, const struct device_status *device,
			       const char *member)
{
	const bool is_wipe = e->body_case == TRAC__EVENT__BODY_DATA_ERASED;
	const bool is_destruction = e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED;
	if (!(is_wipe || (is_destruction && device->state != STATE_WEEE))
	    || event_counts_despite_fork(e) || !state_has_left(device->state))
		return false;
	if (device->state == STATE_IN_TRANSFER)
		return !strcmp(device->sender, member);
	return device->state != STATE_DISMANTLED
	       && !(device->state == STATE_REFUSED && *device->holder);
}

static void check_departed(const struct trial *t, const struct life *before,
			   const struct device_status *device)
{
	const Trac__Medium *disk = brief_medium(t->one->event);
	const struct history *h = t->history;
	const char **gone = &t->found->warnings.text[WARNING_ALREADY_GONE];
	const struct part_life *part = before && disk && disk->serial
					       ? parts_find(&h->parts, disk->serial)
					       : NULL;
	if (!*gone && erases_absent_disk(t->one->event, device, t->batch->member))
		*gone = N_("has already left: record its return first, or give the earlier date on "
			   "which this was done");
	/* A disk that was taken out has not left with its device. */
	if (t->is_of_spare || (part && !disk_stay_in(part, (int)(before - h->lives.life))))
		*gone = warnings_concern(t->one->kind) ? *gone : NULL;
	if (*gone)
		t->found->reason = status_return_reason(device);
}

/* Only its addressee can end a shipment, unless it has refused the device or reported it
 * missing. */
static bool takes_back_shipment(const struct trial *t, const struct life *before)
{
	const struct member_log *members = t->batch->queue->events.members;
	bool is_refused;
	const struct life_line *sent = before ? life_limbo(before, &is_refused) : NULL;
	if (!sent || is_refused || life_is_reported_missing(before) || !members
	    || kind_movement(t->one->kind) != MOVEMENT_ARRIVAL
	    || strcmp(sent->input->author, t->batch->member) != 0)
		return false;
	const Trac__Event *e = t->one->event;
	const ProtobufCBinaryData *own = &sent->input->event->id;
	/* The addressee has sent it back with a shipment that is not known here yet. */
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED
	    && e->transfer_received->shipment.len == own->len
	    && memcmp(e->transfer_received->shipment.data, own->data, own->len) != 0)
		return false;
	const char *addressee = sent->input->event->transfer_sent->recipient;
	return addressee && registry_by_name(members->registry, addressee)
	       && strcmp(addressee, t->batch->member) != 0;
}

/* A reservation or a lock may be recorded from afar. */
static bool is_work_on_device(const struct queued_event *one)
{
	const unsigned tag = one->event->body_case;
	if (tag == TRAC__EVENT__BODY_IDENTIFIED)
		return !event_is_edit(one->event);
	return kind_needs_device(one->kind) && kind_movement(one->kind) != MOVEMENT_ARRIVAL
	       && tag != TRAC__EVENT__BODY_RESERVED && tag != TRAC__EVENT__BODY_LOCKED
	       && tag != TRAC__EVENT__BODY_UNLOCKED;
}

static void judge_shipment(const struct trial *t, const struct life_line *shipment)
{
	const char **text = t->found->warnings.text;
	const ProtobufCBinaryData *id = &shipment->input->event->id;
	if (t->is_donation) {
		text[WARNING_OPEN_SHIPMENT] = N_(
			"another workshop has sent it here: record the arrival of that shipment, "
			"unless a donor has really brought it since");
		return;
	}
	for (enum warning w = 0; w < WARNING_COUNT; w++)
		text[w] = WARNINGS_OF_ABSENCE & WARNING_BIT(w) ? NULL : text[w];
	if (!is_work_on_device(t->one) || t->is_replacement || t->batch->options.is_correction
	    || id->len != EVENT_ID_SIZE || (t->next_arrival && !is_estimate(t->next_arrival)))
		return;
	text[WARNING_ARRIVAL_IMPLIED] = warning_arrival_implied;
	memcpy(t->found->shipment, id->data, EVENT_ID_SIZE);
	if (t->next_arrival)
		replace_estimate(t, t->next_arrival);
}

/* An arrival from a donor cancels an earlier wipe, and follows an earlier departure as a second
 * stay. Other work only looks odd before it. */
static void check_before_arrival(const struct trial *t, const struct life *before)
{
	const Trac__Event *e = t->one->event;
	if (!t->next_arrival || is_estimate(t->next_arrival) || !is_work_on_device(t->one)
	    || e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	    || e->body_case == TRAC__EVENT__BODY_INTAKE_REFUSED
	    || t->next_arrival->event->body_case == TRAC__EVENT__BODY_RETURNED
	    || (before && life_arrival(before, t->batch->member)))
		return;
	const Trac__Event *arrival = t->next_arrival->event;
	const bool is_lost = warnings_concern(t->one->kind)
			     || (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
				 && arrival->body_case != TRAC__EVENT__BODY_TRANSFER_RECEIVED);
	const enum warning w = warnings_concern(t->one->kind) ? WARNING_NEVER_RECEIVED
							      : WARNING_NOT_ARRIVED;
	if (!is_lost && event_day(e) == event_day(arrival))
		return;
	t->found->warnings.text[w] = N_("this is dated before its arrival");
	t->found->excused = is_lost ? t->found->excused & ~WARNING_BIT(w)
				    : t->found->excused | WARNING_BIT(w);
	cite_arrival(t, t->next_arrival);
}

static void add_of_status(const struct trial *t, const struct device_status *device)
{
	const char **text = t->found->warnings.text;
	const struct warnings found = warnings_find(device, t->batch->member, t->one->kind,
						    t->one->event->made_available);
	for (enum warning i = 0; i < WARNING_COUNT; i++)
		text[i] = text[i] ? text[i] : found.text[i];
}

/* A history cannot show that a device is elsewhere if no other node was asked. */
static void check_reach(const struct trial *t, const struct device_status *device)
{
	const struct event_set *set = &t->batch->queue->events;
	const bool is_here = device->has_arrived && !strcmp(device->holder, t->batch->member);
	if ((set->awaits_admission && warnings_concern(t->one->kind))
	    || (set->lacks_hubs && !is_here && t->batch->options.strictness == REFUSES_NOTICES))
		t->found->warnings.text[WARNING_NOT_CHECKED] = N_(
			"no hub has answered, so the events of other workshops were not checked");
}

static void judge_status(struct trial *t, const struct life *before)
{
	const Trac__Event *e = t->one->event;
	const struct history *h = t->history;
	const char *member = t->batch->member;
	struct warnings *w = &t->found->warnings;
	const struct device_status device = before ? device_status(&h->lives, before)
						   : (struct device_status){ 0 };
	const struct life_line *shipment = life_awaited_shipment(before, member);
	const struct device_status assumed = status_as_arrived(device, member);
	add_of_status(t, &device);
	if ((shipment || t->is_confirmed) && kind_movement(t->one->kind) != MOVEMENT_ARRIVAL)
		add_of_status(t, &assumed);
	if (t->is_confirmed)
		t->found->excused |= WARNINGS_OF_ABSENCE;
	if (before && stay_has_declaration(before, member))
		t->found->excused |= WARNING_BIT(WARNING_NOT_WORKING);
	/* Only an arrival from a donor begins a new cycle. */
	if (event_reports_missing(e) || t->found->replaces_estimate
	    || (e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED
		&& e->transfer_received->refused)
	    || (event_is_from_workshop(e) && e->body_case == TRAC__EVENT__BODY_RECEIVED
		&& !*t->found->arrival_day))
		w->text[WARNING_ALREADY_HERE] = NULL;
	if (takes_back_shipment(t, before))
		w->text[WARNING_STILL_AWAY] =
			N_("you have sent it to another workshop, which would no longer await it");
	if (e->body_case == TRAC__EVENT__BODY_RETURNED)
		t->found->reason = warnings_add_reason(w, &device, e->returned->reason);
	check_departed(t, before, &device);
	/* A wipe with a number counts for that number, which may still be either of two disks. */
	const bool is_wipe_open = t->is_disk_open && e->body_case == TRAC__EVENT__BODY_DATA_ERASED
				  && erasure_succeeded(e->data_erased);
	warnings_add_disputes(w, t->notes | (is_wipe_open ? NOTE_AMBIGUOUS : 0));
	if (w->text[WARNING_DISPUTED] && e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		w->text[WARNING_DISPUTED] =
			N_("its sender no longer expects this arrival, and must confirm it");
	warnings_add_obligations(w, t->broken);
	check_disks(t, before);
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT && e->transfer_sent->recipient)
		check_addressee(t->batch, t->found, e->transfer_sent->recipient);
	if (event_disk_recipient(e))
		check_addressee(t->batch, t->found, event_disk_recipient(e));
	if (!device.has_arrived && has_other_maker(&h->lives, before, e, member))
		w->text[WARNING_OTHER_MAKER] = N_(
			"this number is in stock under another maker. If that is the same "
			"device, edit its maker");
	const bool is_explained = w->text[WARNING_NOT_COUNTED] || w->text[WARNING_DISPUTED]
				  || w->text[WARNING_NEVER_RECEIVED] || w->text[WARNING_OTHER_MAKER]
				  || w->text[WARNING_ALREADY_GONE];
	if (t->lacks_arrival && !is_explained && !t->is_of_spare
	    && !(before && stay_has_ended(before, member)))
		w->text[WARNING_NOT_ARRIVED] = warning_not_arrived;
	if (shipment)
		judge_shipment(t, shipment);
	check_before_arrival(t, before);
	check_reach(t, &device);
}

/* --- both --- */

/* Makes `before` the history as it was just before the event. It may already be the history without
 * that event, which is the same if the event comes last. */
static void find_earlier(const struct history *with, const struct life_input *event,
			 struct history *before)
{
	bool is_last = before->count + 1 == with->count
		       && event->event->body_case != TRAC__EVENT__BODY_IDENTITY_LINKED;
	for (unsigned i = 0; is_last && i < with->count; i++)
		is_last = order_compare(&with->input[i], event) <= 0;
	if (is_last)
		return;
	history_clear(before);
	for (unsigned i = 0; i < with->count; i++)
		history_add(before, &with->input[i]);
	history_rewind(before, event);
}

/* Waiting events count if their number is below `limit`. */
static int hold_trial(struct trial *t, uint32_t limit, struct fault *f)
{
	struct batch *b = t->batch;
	const Trac__Event *e = t->one->event;
	const uint32_t number = b->queue->first_unsent + t->position;
	struct history with, before = {};
	int rc = 0;
	if (limit == number + 1)
		event_set_recall(&b->queue->events, event_lookup_key(e), number, &before);
	event_set_fold(&b->queue->events, event_lookup_key(e), limit, &with);
	t->history = &with;
	t->input = find_input(&with, b->member, e->id.data);
	if (t->input) {
		const struct life *l = find_life(&with.lives, t->input);
		const struct life_input *first = l && l->line->input != t->input ? l->line->input
										 : nullptr;
		t->found->is_retry = t->input->index != INDEX_PENDING + number;
		judge_outcome(t, l);
		if (l && b->options.skips_repeats && t->position < b->count && !t->is_replacement)
			rc = repetition_find_twin(b, t->position, l, f);
		if (first) {
			find_earlier(&with, t->input, &before);
			t->history = &before;
		}
		l = first ? find_life(&before.lives, first) : nullptr;
		judge_status(t, l);
		if (rc == 0 && t->position < b->count && !t->one->context.keeps_request)
			rc = requests_judge(b, t->position, l, f);
		if (rc == 0 && t->position < b->count)
			rc = replacement_judge(b, t->position, l, f) < 0
				     ? -1
				     : borrower_judge(b, t->position, l, f);
	}
	t->history = nullptr;
	history_clear(&before);
	history_clear(&with);
	return rc;
}

/* A correction need not confirm again what its original already contradicted. */
static int find_inherited(struct batch *b, const uint8_t *target, struct finding *found,
			  struct fault *f)
{
	struct finding earlier = { 0 };
	struct version v = { 0 };
	int rc = version_read(b, target, b->queue->first_unsent, &v, f);
	const Trac__Event *e = v.line ? v.line->input->event : NULL;
	char *device = event_lookup_key(e);
	if (rc == 0 && e && device && kind_is_judged(kind_by_tag(e->body_case))) {
		const struct queued_event original = { (Trac__Event *)e,
						       .kind = kind_by_tag(e->body_case) };
		struct trial t = { b, &original, b->count, &earlier, .is_replacement = true };
		rc = histories_read(b, device, false, f) < 0
			     ? -1
			     : hold_trial(&t, b->queue->first_unsent, f);
	}
	found->excused |= warnings_set(&earlier.warnings);
	history_clear(&v.history);
	return rc;
}

/* The row of an earlier stay or loan also has its end, which is added after its beginning. */
static int check_whole_row(const struct trial *t, struct fault *f)
{
	struct batch *b = t->batch;
	const uint32_t limit = b->queue->first_unsent + batch_action_end(b, t->position);
	struct finding whole = { 0 };
	struct trial again = { b, t->one, b->count, &whole, .is_replacement = true };
	const int rc = hold_trial(&again, limit, f);
	if (!whole.warnings.text[WARNING_LEAVES_AGAIN])
		t->found->warnings.text[WARNING_LEAVES_AGAIN] = NULL;
	if (!whole.warnings.text[WARNING_ALREADY_HERE]
	    && batch_action_end(b, t->position) > t->position + 1)
		t->found->warnings.text[WARNING_ALREADY_HERE] = NULL;
	return rc;
}

int judge_event(struct batch *b, unsigned position, struct fault *f)
{
	const struct queued_event *one = &b->queue->event[position];
	const Trac__Corrected *c = batch_find_replacing(b, one->event);
	struct trial t = { b, one, position, batch_finding(b, position), .is_replacement = c };
	const char *const *text = t.found->warnings.text;
	/* The copies of an edit make sense only together. */
	const uint32_t limit = b->options.is_correction ? EVENT_SET_ALL
							: b->queue->first_unsent + position + 1;
	if (hold_trial(&t, limit, f) < 0)
		return -1;
	if ((text[WARNING_LEAVES_AGAIN] || (text[WARNING_ALREADY_HERE] && *t.found->arrival_day))
	    && !b->options.is_correction && check_whole_row(&t, f) < 0)
		return -1;
	if (!(t.found->is_retry && one->context.is_report) && !*t.found->arrival_day
	    && !t.is_confirmed && (text[WARNING_NOT_ARRIVED] || text[WARNING_NEVER_RECEIVED]))
		numbers_find_similar(b, position);
	if (!c || warnings_first(&t.found->warnings) == WARNING_COUNT)
		return 0;
	return find_inherited(b, c->target.data, t.found, f);
}
