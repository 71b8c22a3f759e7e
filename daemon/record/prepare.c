/*
 * Prepares a new event for the log. tracd takes out what others need not know, completes the event
 * from its device's history, and checks a correction. These rules therefore hold for every client.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/record/internal.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/event/state.h"
#include "proto/history/history.h"
#include "proto/ident/ident.h"
#include "proto/members/standalone.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/private/requests.h"
#include "store/private/texts.h"

/*
 * A label without a scope belongs to the author of its event (ident_owned()). A standalone workshop
 * may join a network under another name, so its events never spell out its name as a scope. Its
 * labels then follow it, and cannot be confused with those of a member that has the old name.
 */
static bool unscope(const struct record *self, Trac__Identifier *id)
{
	char scope[TEXT_MAX + 1];
	if (!id || id->kind != TRAC__IDENTIFIER_KIND__LABEL || !id->scope)
		return false;
	ident_scope(id->scope, scope);
	if (!is_standalone_member(self->settings->standalone, scope))
		return false;
	/* in a network, the name means the member that has it */
	if (!ledger_is_standalone(self->ledger) && registry_by_name(self->registry, scope))
		return false;
	id->scope = NULL;
	return true;
}

static bool unscope_all(const struct record *self, Trac__Identifier *const *id, size_t count)
{
	bool changed = false;
	for (size_t i = 0; i < count; i++)
		changed |= unscope(self, id[i]);
	return changed;
}

/* Removes the node's standalone name from the scopes of labels. Returns true if e has changed. */
static bool own_labels_unscope(const struct record *self, Trac__Event *e)
{
	if (!*self->settings->standalone)
		return false;
	bool changed = unscope_all(self, e->device, e->n_device);
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		changed |= unscope_all(self, e->identified->seen, e->identified->n_seen);
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		changed |= unscope_all(self, e->donation_announced->announced,
				       e->donation_announced->n_announced);
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED) {
		changed |= unscope(self, e->identity_linked->a);
		changed |= unscope(self, e->identity_linked->b);
	}
	return changed;
}

/* Collects the events of one device from the store and from the recorder. */

struct recorded_history {
	struct history history;
	const struct life_input *added; /* the new event */
	const struct life *life;        /* its device, or NULL */
};

static void add_stored(struct record *self, struct txn *t, struct position at, struct history *h)
{
	const struct figures_rules rules = ledger_counting_rules(self->ledger);
	char origin[ORIGIN_MAX + 1];
	Trac__Event *e = log_origin(t, at.log, origin) ? event_stored(t, at) : NULL;
	if (!e)
		return;
	history_own(h, e);
	standing_add_event(h, &rules, origin, at.index, e);
}

void add_found_events(struct record *self, struct txn *t, const struct found *found,
		      struct history *h)
{
	for (unsigned i = 0; i < found->count; i++)
		add_stored(self, t, found->at[i], h);
}

bool may_change_delivery(const Trac__Event *e)
{
	const enum movement movement = kind_movement(kind_by_tag(e->body_case));
	return movement == MOVEMENT_ARRIVAL || movement == MOVEMENT_DEPARTURE
	       || e->body_case == TRAC__EVENT__BODY_CORRECTED;
}

/* A correction need not name its device, so it is recognised by the id of its target. */
static bool may_concern(const struct history *h, const char *value, struct span event)
{
	bool is_found = memmem(event.data, event.size, value, strlen(value));
	for (unsigned i = 0; !is_found && i < h->count; i++) {
		const Trac__Event *e = h->input[i].event;
		is_found = may_change_delivery(e) && e->id.len == EVENT_ID_SIZE
			   && memmem(event.data, event.size, e->id.data, EVENT_ID_SIZE);
	}
	return is_found;
}

static void add_waiting(const struct record *self, const char *value, struct history *h)
{
	struct fault ignored; /* The recorder has checked the event. */
	for (unsigned i = 0; i < recorder_count(self); i++) {
		const struct span bytes = recorder_event(self, i);
		Trac__Event *e = may_concern(h, value, bytes) ? event_open(bytes, &ignored) : NULL;
		if (!e)
			continue;
		history_own(h, e);
		history_add_pending(h, e, self->settings->member, i);
	}
}

static const struct life *find_life(const struct lives *all, const struct life_input *input)
{
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (life_line_of(l, input))
			return l;
	}
	return NULL;
}

/* This many events with one identifier are searched before the history is computed. */
#define SEARCHED_MAX 64

/* Returns the IMEI of a phone whose serial number has so many events that other phones probably
 * share it, and otherwise NULL. */
static const char *find_telling_imei(struct record *self, struct txn *t, const Trac__Event *e)
{
	const char *imei = NULL, *device = event_device(e);
	struct position at[SEARCHED_MAX];
	char value[TEXT_MAX + 1];
	for (size_t i = e->n_device; i-- > 0;) {
		if (e->device[i]->kind == TRAC__IDENTIFIER_KIND__IMEI)
			imei = e->device[i]->value;
	}
	if (!imei || imei == device)
		return imei;
	ident_query(device, value);
	const unsigned count = index_find(ledger_index(self->ledger), t, KEY_VALUE, value,
					  strlen(value), at, SEARCHED_MAX);
	return count > SEARCHED_MAX ? imei : NULL;
}

/* Computes the history of the stored events, those that wait for the same commit, and the new one.
 * `named` is an event that identifies the device. history_clear() is due also after a failure. */
static int recorded_history_fold(struct record *self, struct txn *t, const Trac__Event *e,
				 const Trac__Event *named, struct recorded_history *out,
				 struct fault *f)
{
	const char *imei = find_telling_imei(self, t, named);
	const char *value = imei ? imei : event_device(named);
	struct history *h = &out->history;
	struct found found;
	*out = (struct recorded_history){ 0 };
	if (!value)
		return 0;
	if (lookup_text(ledger_index(self->ledger), t, value, &found, f) < 0)
		return -1;
	add_found_events(self, t, &found, h);
	free(found.at);
	add_waiting(self, value, h);
	history_add_pending(h, e, self->settings->member, recorder_count(self));
	history_compute(h);
	out->added = &h->input[h->count - 1];
	out->life = find_life(&h->lives, out->added);
	return 0;
}

/* An arrival inherits the agreement of its announcement. tracd writes that agreement into the
 * event, so it counts at every entrance, and for nodes of every version. */

/* The establishments of one donor share these first digits of their SIRET. */
#define SIREN_DIGITS 9

static bool is_from_donor(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_COLLECTED
	       || (e->body_case == TRAC__EVENT__BODY_RECEIVED && !event_reports_missing(e)
		   && e->received->origin == TRAC__ORIGIN__EXTERNAL);
}

bool agreement_is_announced(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED && e->agreement;
}

bool agreement_is_awaited(const Trac__Event *e)
{
	return is_from_donor(e) && !e->agreement;
}

/* Most arrivals have no announcement, and this test spares them a fold. */
static bool may_be_announced(struct record *self, struct txn *t, const Trac__Event *arrival)
{
	static const enum event_key type[] = { KEY_ANNOUNCED, KEY_VALUE };
	struct position at[SEARCHED_MAX];
	const bool is_shared = find_telling_imei(self, t, arrival);
	bool is_found = recorder_has_announcement(self);
	for (size_t i = 0; !is_found && i < 2 * arrival->n_device; i++) {
		struct ident id;
		ident_normalise(arrival->device[i / 2], &id);
		if (is_shared && id.kind == TRAC__IDENTIFIER_KIND__SERIAL)
			continue;
		const unsigned count = index_find(ledger_index(self->ledger), t, type[i % 2],
						  id.value, strlen(id.value), at, SEARCHED_MAX);
		is_found = count > SEARCHED_MAX;
		for (unsigned k = 0; !is_found && k < count; k++) {
			Trac__Event *e = event_stored(t, at[k]);
			is_found = e && agreement_is_announced(e);
			unpack_free(e);
		}
	}
	return is_found;
}

static bool is_same_gift(const struct life_input *announcement, const struct life_input *arrival)
{
	const char *announcer = event_donor(announcement->event);
	const char *donor = event_donor(arrival->event);
	return !strcmp(announcement->author, arrival->author)
	       && (!announcer || !donor || !strncmp(announcer, donor, SIREN_DIGITS));
}

/* An announcement is used up by the next arrival from a donor. */
static const char *find_agreement(const struct recorded_history *h)
{
	const char *agreement = NULL;
	bool is_past = false;
	for (unsigned i = 0; h->life && i < h->life->line_count; i++) {
		const struct life_input *at = h->life->line[i].input;
		if (!line_counts(&h->life->line[i]))
			continue;
		if (agreement_is_announced(at->event) && is_same_gift(at, h->added))
			agreement = at->event->agreement;
		else if (at == h->added)
			is_past = true;
		else if (is_from_donor(at->event) && is_past)
			break;
		else if (is_from_donor(at->event))
			agreement = NULL;
	}
	return agreement;
}

/* Returns 1 if the event has inherited an agreement, 0 if not, or -1. The text is valid until the
 * next call. */
static int agreement_inherit(struct record *self, struct txn *t, Trac__Event *e, struct fault *f)
{
	static char text[TEXT_MAX + 1];
	struct recorded_history h;
	if (!agreement_is_awaited(e) || !may_be_announced(self, t, e))
		return 0;
	const int rc = recorded_history_fold(self, t, e, e, &h, f);
	const char *agreement = rc == 0 ? find_agreement(&h) : NULL;
	if (agreement) {
		snprintf(text, sizeof text, "%s", agreement);
		e->agreement = text;
	}
	history_clear(&h.history);
	return rc < 0 ? -1 : agreement != NULL;
}

/* After a delivery error, the request that the hand-over has met waits again. The history decides
 * which hand-overs were errors, so it is read whenever an event can change that. */

/* Limits chains of corrections, which may be circular. */
#define CORRECTIONS_MAX 16

/* Returns this node's stored or waiting event that a correction names, or NULL. The caller frees it
 * with unpack_free(). */
static Trac__Event *open_target(struct record *self, struct txn *t, const Trac__Event *correction)
{
	const ProtobufCBinaryData *id = &correction->corrected->target;
	struct fault ignored; /* The recorder has checked the event. */
	struct position at;
	if (id->len != EVENT_ID_SIZE)
		return NULL;
	if (recipients_find_event(self->privatedb, t, id->data, &at))
		return event_stored(t, at);
	for (unsigned i = 0; i < recorder_count(self); i++) {
		const struct span bytes = recorder_event(self, i);
		Trac__Event *e = memmem(bytes.data, bytes.size, id->data, id->len)
					 ? event_open(bytes, &ignored)
					 : NULL;
		if (e && e->id.len == id->len && memcmp(e->id.data, id->data, id->len) == 0)
			return e;
		unpack_free(e);
	}
	return NULL;
}

/* Like open_target(), but continues through corrections of corrections. */
static Trac__Event *open_subject(struct record *self, struct txn *t, const Trac__Event *correction)
{
	Trac__Event *e = open_target(self, t, correction);
	for (unsigned i = 0; e && e->body_case == TRAC__EVENT__BODY_CORRECTED; i++) {
		Trac__Event *next = i < CORRECTIONS_MAX ? open_target(self, t, e) : NULL;
		unpack_free(e);
		e = next;
	}
	return e;
}

static int follow_deliveries(struct record *self, struct txn *t, const Trac__Event *e,
			     const Trac__Event *named, struct fault *f)
{
	struct recorded_history h;
	int rc = recorded_history_fold(self, t, e, named, &h, f);
	for (unsigned i = 0; rc == 0 && h.life && i < h.life->hand_over_count; i++) {
		const struct hand_over *one = &h.life->hand_over[i];
		const struct life_input *at = h.life->line[one->line].input;
		if (strcmp(at->author, self->settings->member) == 0)
			rc = privatedb_follow_delivery(self->privatedb, at->event,
						       one->status == HAND_OVER_ERROR, e, f);
	}
	history_clear(&h.history);
	return rc;
}

static int requests_follow_history(struct record *self, struct txn *t, const Trac__Event *e,
				   bool meets_request, struct fault *f)
{
	if (meets_request || e->body_case == TRAC__EVENT__BODY_RETURNED)
		return follow_deliveries(self, t, e, e, f);
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED) {
		/* A movement that is recorded late can separate an error from its hand-over. */
		if (may_change_delivery(e) && privatedb_may_have_cancelled_step(self->privatedb))
			return follow_deliveries(self, t, e, e, f);
		return 0;
	}
	Trac__Event *subject = open_subject(self, t, e);
	const int rc = subject && may_change_delivery(subject)
			       ? follow_deliveries(self, t, e, subject, f)
			       : 0;
	unpack_free(subject);
	return rc;
}

/* Compares the identifiers of a correction with those of its target. */

struct comparison {
	const char *value;
	bool is_equal;
};

static void compare(void *comparison, const struct ident *id)
{
	struct comparison *c = comparison;
	c->is_equal |= !strcmp(c->value, id->value);
}

/* Returns 1 if the identifier is in the event or leads to it through others, 0 if not, or -1. */
static int identifies(struct record *self, struct txn *t, const Trac__Identifier *identifier,
		      const Trac__Event *target, struct position at, struct fault *f)
{
	struct ident id;
	struct found all;
	ident_normalise(identifier, &id);
	struct comparison c = { id.value, false };
	event_idents(target, compare, &c);
	if (c.is_equal || !*id.value)
		return c.is_equal;
	if (lookup_text(ledger_index(self->ledger), t, id.value, &all, f) < 0)
		return -1;
	for (unsigned i = 0; i < all.count; i++)
		c.is_equal |= all.at[i].log == at.log && all.at[i].index == at.index;
	free(all.at);
	return c.is_equal || all.cut;
}

int corrections_check(struct record *self, struct txn *t, const Trac__Event *e, struct fault *f)
{
	char reference[REFERENCE_MAX];
	struct position at;
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || e->n_device == 0
	    || e->corrected->target.len != EVENT_ID_SIZE
	    || !recipients_find_event(self->privatedb, t, e->corrected->target.data, &at))
		return 0;
	Trac__Event *target = event_stored(t, at);
	int rc = target ? 0 : 1;
	for (size_t i = 0; rc == 0 && i < e->n_device; i++)
		rc = identifies(self, t, e->device[i], target, at, f);
	unpack_free(target);
	if (rc != 0)
		return rc < 0 ? -1 : 0;
	reference_write(t, at, reference);
	return fault_set(f, FAULT_INPUT,
			 "%1s: the event %s is not about the device that this correction names. "
			 "Check it with %s. A reference can change when a node is restored, so "
			 "a program should cite the event's id",
			 "target", reference, shell_command("trac show %s", reference).text);
}

int prepare_event(struct record *self, struct txn *reader, Trac__Event *e, bool no_names,
		  bool *changed, struct fault *f)
{
	texts_release(privatedb_texts(self->privatedb));
	const bool unscoped = own_labels_unscope(self, e);
	const bool meets_request = e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
				   && e->made_available->need;
	/* first, as the list has what was typed */
	const int household = recipients_extract(self->privatedb, e, f);
	*changed = household > 0 || unscoped;
	if (household < 0
	    || privatedb_encode_texts(self->privatedb, reader, e, no_names, changed, f) < 0)
		return -1;
	/* These two look the device up, which needs its identifiers as the log has them. */
	const int has_inherited = agreement_inherit(self, reader, e, f);
	*changed |= has_inherited > 0;
	if (has_inherited < 0 || requests_follow_history(self, reader, e, meets_request, f) < 0)
		return -1;
	return household;
}
