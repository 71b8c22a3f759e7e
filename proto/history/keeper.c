/* Follows a device from keeper to keeper, and assigns each entry to a version of its history. */
#include "proto/history/keeper.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/fact.h"
#include "proto/event/law.h"

/* The most entries that are searched for a shipment that is dated too late. */
#define LOOK_AHEAD_MAX 64
/* An arrival from a refurbisher after more days is not taken for the one that a member has sent. */
#define TRANSIT_DAYS_MAX 30
#define NO_VERSION (-1)

enum phase {
	PHASE_KEPT,
	PHASE_COLLECTED,
	PHASE_SHIPPED,
	PHASE_WITH_INTERMEDIARY,
	PHASE_LEFT,
};

struct version {
	const char *keeper; /* NULL if no member has had the device */
	enum phase phase;
	const struct life_input *shipment; /* in PHASE_SHIPPED and PHASE_WITH_INTERMEDIARY */
	bool is_abandoned; /* The keeper is revoked, and has recorded nothing further. */
};

struct walk {
	const char *receiver; /* the member whose arrival from outside comes first, or NULL */
	const struct entry *all;
	const struct group_member *group;
	size_t group_size;
	int count;
	struct version version[VERSIONS_MAX];
};

/* What the walk has decided about one entry. */
struct ruling {
	int version;       /* an index, EVERY_VERSION, or NO_VERSION for a stranger */
	bool is_by_keeper; /* the author is the keeper of that version from now on */
	bool is_claim, is_reception;
};

/* --- kinds of entries --- */

static bool is_delivery_error(const struct entry *e)
{
	return entry_tag(e) == TRAC__EVENT__BODY_RETURNED
	       && e->input->event->returned->reason == TRAC__RETURN_REASON__DELIVERY_ERROR;
}

/* Returns true if the entry states that its author has the device. */
static bool states_custody(const struct entry *e)
{
	return state_step(e->kind)->custody != CUSTODY_NONE && !entry_is_missing(e)
	       && !entry_is_refused(e);
}

/* A delivery error only takes back a hand-over, so it is no arrival. */
static bool is_arrival(const struct entry *e)
{
	return states_custody(e) && state_step(e->kind)->custody == CUSTODY_TAKE
	       && !is_delivery_error(e);
}

static bool is_failure(const struct entry *e)
{
	struct fact fact[FACTS_MAX];
	return event_facts(e->input->event, fact) > 0 && fact->kind == FACT_FAILED;
}

static bool needs_keeper(const struct entry *e)
{
	const unsigned tag = entry_tag(e);
	return states_custody(e) || tag == TRAC__EVENT__BODY_DATA_ERASED
	       || tag == TRAC__EVENT__BODY_MEDIUM_REMOVED
	       || tag == TRAC__EVENT__BODY_MEDIUM_DESTROYED || tag == TRAC__EVENT__BODY_UNLOCKED;
}

bool shipment_names(const struct life_input *shipment, const char *member)
{
	const char *recipient = shipment->event->transfer_sent->recipient;
	return recipient && strcmp(recipient, member) == 0;
}

/* A member cannot name a workshop outside the network as the sender, so it records a refurbisher as
 * the donor. */
bool event_is_from_workshop(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_RECEIVED)
		return e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
	return e->received->origin == TRAC__ORIGIN__NETWORK
	       || e->received->donor_type == TRAC__DONOR_TYPE__REFURBISHER;
}

/* --- the walk --- */

/* Work before the first arrival counts from anyone, unless another member then gets the device
 * from a donor. */
static void walk_begin(struct walk *w, const struct entry *all, const struct group_member *m,
		       size_t count)
{
	size_t i = 0;
	while (i < count && !(all[m[i].entry].counted && states_custody(&all[m[i].entry])))
		i++;
	const struct entry *first = i < count ? &all[m[i].entry] : NULL;
	const bool is_from_donor = first && entry_is_from_outside(first)
				   && !event_is_from_workshop(first->input->event);
	*w = (struct walk){ .receiver = is_from_donor ? first->input->author : NULL,
			    .all = all,
			    .group = m,
			    .group_size = count,
			    .count = 1 };
}

static bool is_awaited(const struct version *v, const struct entry *e)
{
	return v->phase == PHASE_SHIPPED
	       && (is_arrival(e) ? shipment_is_for : shipment_names)(v->shipment, e->input->author);
}

static bool is_own(const struct version *v, const struct entry *e)
{
	return v->keeper && strcmp(v->keeper, e->input->author) == 0;
}

static bool is_free(const struct version *v, const struct entry *e)
{
	if (v->phase == PHASE_COLLECTED || v->phase == PHASE_WITH_INTERMEDIARY)
		return states_custody(e) && !is_delivery_error(e);
	if (v->phase == PHASE_LEFT)
		return is_arrival(e) && !entry_is_from_network(e);
	return v->is_abandoned && is_arrival(e);
}

static int find_last(const struct walk *w, const struct entry *e,
		     bool (*fits)(const struct version *v, const struct entry *e))
{
	int at = w->count - 1;
	while (at >= 0 && !fits(&w->version[at], e))
		at--;
	return at;
}

static int find_version(const struct walk *w, const struct entry *e)
{
	const int own = find_last(w, e, is_own), awaited = find_last(w, e, is_awaited);
	if (awaited != NO_VERSION && (is_arrival(e) || own == NO_VERSION))
		return awaited;
	if (!w->version->keeper)
		return !w->receiver || strcmp(w->receiver, e->input->author) == 0 ? 0 : NO_VERSION;
	return own != NO_VERSION ? own : find_last(w, e, is_free);
}

static enum phase next_phase(const struct version *v, const struct entry *e)
{
	const Trac__Event *event = e->input->event;
	const unsigned tag = entry_tag(e);
	if (tag == TRAC__EVENT__BODY_COLLECTED)
		return PHASE_COLLECTED;
	if (tag == TRAC__EVENT__BODY_TRANSFER_SENT)
		return PHASE_SHIPPED;
	if (entry_is_departure(e))
		return event_goes_to_intermediary(event) ? PHASE_WITH_INTERMEDIARY : PHASE_LEFT;
	/* Work that is dated after a departure does not bring the device back. */
	const bool is_late_work = state_step(e->kind)->custody == CUSTODY_HOLD && is_own(v, e)
				  && v->phase != PHASE_COLLECTED;
	return is_late_work ? v->phase : PHASE_KEPT;
}

/* Returns true if an arrival from a refurbisher comes from the keeper. A member that a shipment
 * names can answer it, so its arrival from a donor is a new donation. */
static bool is_reception(const struct version *v, const struct entry *e)
{
	const Trac__Event *event = e->input->event;
	if (!entry_is_from_outside(e) || !event_is_from_workshop(event) || is_own(v, e))
		return false;
	if (v->phase == PHASE_SHIPPED && shipment_names(v->shipment, e->input->author))
		return false;
	if (v->phase == PHASE_SHIPPED || v->phase == PHASE_WITH_INTERMEDIARY)
		return event->time_ms - v->shipment->event->time_ms
		       <= TRANSIT_DAYS_MAX * INT64_C(86400000);
	return v->phase == PHASE_KEPT && v->is_abandoned;
}

/* Returns true if no later entry of the same author counts only from a keeper. */
static bool is_last_of_author(const struct walk *w, const struct entry *e)
{
	for (size_t i = w->group_size; i-- > 0 && &w->all[w->group[i].entry] != e;) {
		const struct entry *later = &w->all[w->group[i].entry];
		if (later->counted && needs_keeper(later) && !is_failure(later)
		    && strcmp(later->input->author, e->input->author) == 0)
			return false;
	}
	return true;
}

static struct ruling step(struct walk *w, const struct entry *e)
{
	struct ruling r = { .version = find_version(w, e) };
	if (e->counted && is_failure(e))
		return (struct ruling){ .version = EVERY_VERSION };
	if (!e->counted || !needs_keeper(e))
		return (struct ruling){ .version = r.version == NO_VERSION ? 0 : r.version };
	r.is_claim = r.version == NO_VERSION && is_arrival(e) && w->count < VERSIONS_MAX;
	if (r.is_claim)
		r.version = w->count++;
	if (r.version == NO_VERSION)
		return r;
	struct version *v = &w->version[r.version];
	r.is_reception = states_custody(e) && is_reception(v, e);
	if (states_custody(e) || is_own(v, e))
		v->is_abandoned = e->input->is_revoked && is_last_of_author(w, e);
	if (!states_custody(e))
		return r;
	r.is_by_keeper = true;
	v->phase = next_phase(v, e);
	v->keeper = e->input->author;
	if (entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_SENT || entry_is_departure(e))
		v->shipment = e->input;
	return r;
}

/* --- shipments that are dated too late --- */

static const struct entry *find_next_movement(const struct entry *all, const struct group_member *m,
					      size_t count, const struct version *v)
{
	for (size_t i = 0; i < count && i < LOOK_AHEAD_MAX; i++) {
		const struct entry *e = &all[m[i].entry];
		if (e->counted && is_own(v, e)
		    && (is_arrival(e) || kind_movement(e->kind) == MOVEMENT_DEPARTURE))
			return e;
	}
	return NULL;
}

/* The history begins with a reception from a member, so that member's events are dated too late, or
 * the reception too early. Returns the shipment, unless the recipient has answered it again. */
static const struct entry *find_first_shipment(const struct entry *all,
					       const struct group_member *m, size_t count)
{
	const char *recipient = all[m->entry].input->author;
	const struct entry *shipment = NULL;
	for (size_t i = 1; i < count && i < LOOK_AHEAD_MAX; i++) {
		const struct entry *e = &all[m[i].entry];
		const bool is_sent = entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_SENT;
		if (!e->counted)
			continue;
		if (strcmp(e->input->author, recipient) == 0) {
			if (shipment ? entry_is_from_network(e) : is_sent)
				return NULL;
		} else if (!shipment && is_sent && shipment_names(e->input, recipient)) {
			shipment = e;
		}
	}
	return shipment;
}

/* Within one day, the order of two members' events proves nothing. */
static bool is_same_day(const struct entry *a, const struct entry *b)
{
	return event_day(a->input->event) == event_day(b->input->event);
}

const struct entry *keeper_find_late_shipment(const struct entry *all, const struct group_member *m,
					      size_t count, const struct entry **arrival)
{
	struct walk w;
	walk_begin(&w, all, m, count);
	for (size_t i = 0; i < count; i++) {
		const struct entry *e = *arrival = &all[m[i].entry];
		const bool is_first = !w.version->keeper && e->counted
				      && (entry_is_from_network(e) || entry_is_from_outside(e));
		const struct entry *first = is_first ? find_first_shipment(all, m + i, count - i)
						     : NULL;
		if (first && (entry_is_from_network(e) || is_same_day(first, e)))
			return first;
		const bool is_stated = event_is_from_workshop(e->input->event);
		if (!step(&w, e).is_claim || !(is_stated || entry_is_from_outside(e)))
			continue;
		for (const struct version *v = w.version; v < w.version + w.count - 1; v++) {
			const struct entry *next = find_next_movement(all, m + i, count - i, v);
			if (next && entry_tag(next) == TRAC__EVENT__BODY_TRANSFER_SENT
			    && v->phase == PHASE_KEPT && (is_stated || is_same_day(next, e))
			    && shipment_names(next->input, e->input->author))
				return next;
		}
	}
	return NULL;
}

/* --- strangers --- */

bool keepers_judge(struct entry *all, const struct groups *g)
{
	struct walk w;
	bool has_marked = false;
	for (size_t i = 0; i < g->member_count; i++) {
		struct entry *e = &all[g->member[i].entry];
		if (i == 0 || g->member[i].group != g->member[i - 1].group)
			walk_begin(&w, all, g->member + i, group_end(g, i) - i);
		e->is_reception = false;
		const struct ruling r = step(&w, e);
		e->is_by_keeper = r.is_by_keeper;
		e->is_reception = r.is_reception;
		if (r.version != NO_VERSION)
			continue;
		e->counted = false;
		e->notes |= NOTE_CUSTODY | NOTE_NOT_KEEPER;
		has_marked = true;
	}
	return has_marked;
}

/* --- claims --- */

struct splitting {
	struct groups *groups;
	struct claims *claims;
	struct group_member *added; /* owned; the failures that claims share */
	unsigned added_count, added_room, claim_room;
};

/* Returns the group of a version. `first_claim` is the group of the device's first claim. */
static uint32_t group_of(uint32_t device, uint32_t first_claim, int version)
{
	return version == 0 ? device : first_claim + (uint32_t)version - 1;
}

static void split_device(struct splitting *s, const struct entry *all, struct group_member *m,
			 size_t count)
{
	struct claims *c = s->claims;
	const uint32_t device = m->group, first_claim = s->groups->count + c->count;
	struct walk w;
	walk_begin(&w, all, m, count);
	for (size_t i = 0; i < count; i++) {
		const struct ruling r = step(&w, &all[m[i].entry]);
		if (r.is_claim) {
			ARRAY_MORE(c->rival, c->count, s->claim_room);
			c->rival[c->count++] = group_of(device, first_claim, r.version - 1);
		}
		if (r.version != EVERY_VERSION && r.version != NO_VERSION)
			m[i].group = group_of(device, first_claim, r.version);
		for (int v = 1; r.version == EVERY_VERSION && v < w.count; v++) {
			ARRAY_MORE(s->added, s->added_count, s->added_room);
			s->added[s->added_count++] = (struct group_member){
				group_of(device, first_claim, v), m[i].entry
			};
		}
	}
}

static int compare_members(const void *left, const void *right)
{
	const struct group_member *a = left, *b = right;
	return a->group != b->group ? (a->group > b->group) - (a->group < b->group)
				    : (a->entry > b->entry) - (a->entry < b->entry);
}

void keepers_split(const struct entry *all, struct groups *g, struct claims *claims)
{
	struct splitting s = { .groups = g, .claims = claims };
	for (size_t i = 0, end; i < g->member_count; i = end) {
		end = group_end(g, i);
		split_device(&s, all, g->member + i, end - i);
	}
	if (s.added_count) {
		const size_t count = g->member_count + s.added_count;
		struct group_member *more = realloc(g->member, count * sizeof *more);
		memcpy(more + g->member_count, s.added, s.added_count * sizeof *more);
		g->member = more;
		g->member_count = count;
	}
	if (claims->count)
		qsort(g->member, g->member_count, sizeof *g->member, compare_members);
	free(s.added);
}
