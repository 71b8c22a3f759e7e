/* What events say of a device, as far as the next step depends on it; and that step. */
#include "cli/actions/talk_known.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/actions/act_kind.h"
#include "cli/actions/hand_back.h"
#include "cli/actions/talk_event.h"
#include "cli/actions/talk_say.h"
#include "cli/device/known.h"
#include "proto/device/doubt.h"
#include "proto/device/fold.h"
#include "proto/device/step.h"
#include "proto/wire/unpack.h"

void talk_known_clear(struct talk_known *k)
{
	fields_clear(&k->ident);
	fields_clear(&k->workshops);
	if (k->life && !k->is_shared) {
		query_clear(k->life);
		free(k->life);
	}
	*k = (struct talk_known){ 0 };
}

/* --- its disks --- */

bool talk_disk_same(const char *a, const char *b)
{
	return !strcmp(ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, a, "").value,
		       ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, b, "").value);
}

struct talk_disk *talk_disk_named(struct talk_known *k, const char *serial)
{
	for (unsigned i = 0; serial && i < k->disks && i < TALK_DISKS_MAX; i++) {
		if (talk_disk_same(k->disk[i].serial, serial))
			return &k->disk[i];
	}
	return NULL;
}

int talk_check_serial(struct talk_known *k, const char *name, const char *value, struct fault *f)
{
	const char *own = k->is_new ? NULL : fields_value(&k->ident, name);
	if ((own && !strcmp(own, value)) || talk_disk_named(k, value))
		return 0;
	return fields_check_new_serial(name, value, f);
}

void talk_disk_add(struct talk_known *k, const struct talk_disk *d)
{
	if (k->disks < TALK_DISKS_MAX)
		k->disk[k->disks] = *d;
	else
		k->doubts |= d->doubts;
	k->disks++;
}

unsigned talk_disk_doubts(const struct talk_known *k)
{
	unsigned doubts = k->doubts;
	for (unsigned i = 0; i < k->disks && i < TALK_DISKS_MAX; i++)
		doubts |= k->disk[i].doubts;
	return doubts;
}

bool talk_is_wipe(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_DATA_ERASED
	       || k->tag == TRAC__EVENT__BODY_MEDIUM_DESTROYED;
}

bool talk_is_of_disk(const struct kind *k)
{
	return talk_is_wipe(k) || k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED;
}

/* --- what events say of it --- */

/* As the verdict has it, a defect is settled by a repair and a test after it. */
void talk_learn_work(struct talk_known *k, const Trac__Event *e)
{
	k->broken = defects_after(k->broken, e);
	switch ((unsigned)e->body_case) {
	case TRAC__EVENT__BODY_TESTED:
		k->is_tested = true;
		break;
	case TRAC__EVENT__BODY_AUDITED:
		k->decision = e->audited->decision;
		break;
	case TRAC__EVENT__BODY_UPGRADED:
	case TRAC__EVENT__BODY_RETURNED:
		k->is_tested = k->is_ready = false;
		break;
	case TRAC__EVENT__BODY_REFURBISHED_DECLARED:
		k->is_ready = true;
		break;
	case TRAC__EVENT__BODY_RESERVED:
		k->is_reserved = !e->reserved->cancelled;
		break;
	case TRAC__EVENT__BODY_MADE_AVAILABLE:
	case TRAC__EVENT__BODY_TRANSFER_SENT:
		k->is_reserved = false;
		break;
	case TRAC__EVENT__BODY_REPAIRED:
		if (e->repaired->result == TRAC__OUTCOME__SUCCESS)
			k->is_tested = k->is_ready = false;
		break;
	default:
		break;
	}
}

/* A disk that is named for the first time may be the one that was wiped without its name. */
static void learn_disk(struct talk_known *k, const Trac__Medium *m)
{
	const bool is_wiped = k->data == DATA_ERASED && !k->disks;
	struct talk_disk d = { .type = m->type, .capacity_bytes = m->capacity_bytes };
	if (!m->serial || talk_disk_named(k, m->serial))
		return;
	snprintf(d.serial, sizeof d.serial, "%s", m->serial);
	snprintf(d.model, sizeof d.model, "%s", m->model ? m->model : "");
	d.data = is_wiped ? DATA_ERASED : DATA_TO_ERASE;
	k->data = d.data;
	talk_disk_add(k, &d);
}

/* One disk of several leaves the others as they were; so does the wipe of another one that failed
 * and has no name. */
static void learn_data(struct talk_known *k, const Trac__Medium *m, enum data_state data,
		       unsigned doubts)
{
	const Trac__MediumType type = m ? m->type : TRAC__MEDIUM_TYPE__MEDIUM_UNSPECIFIED;
	const char *serial = m ? m->serial : NULL;
	struct talk_disk named = { .type = type, .data = DATA_TO_ERASE };
	if (serial && !talk_disk_named(k, serial)) {
		snprintf(named.serial, sizeof named.serial, "%s", serial);
		talk_disk_add(k, &named);
	}
	struct talk_disk *d = serial ? talk_disk_named(k, serial) : k->disks == 1 ? k->disk : NULL;
	bool is_left = k->disks > TALK_DISKS_MAX || (k->disks && !d);
	if (d) {
		d->data = data;
		d->doubts = doubts;
	} else if (!k->disks) {
		k->doubts = doubts;
		k->unnamed_left = data == DATA_FAILED || (k->unnamed_left && type != k->unnamed);
		k->unnamed = data == DATA_FAILED ? type : k->unnamed;
	}
	for (unsigned i = 0; i < k->disks && i < TALK_DISKS_MAX; i++)
		is_left |= k->disk[i].data != DATA_ERASED && k->disk[i].data != DATA_DESTROYED;
	if (data == DATA_FAILED || (!is_left && !k->unnamed_left))
		k->data = data;
}

void talk_learn(struct talk *s, const struct fields *pending)
{
	struct talk_known *k = &s->known;
	struct fault ignored;
	const char *type = fields_value(pending, "device_type");
	Trac__Event *e = talk_event_open(pending, NULL, NULL, &ignored);
	const struct kind *kind = kind_by_name(fields_value(pending, "kind"));
	const struct step *step = state_step(kind);
	k->last_tag = kind->tag;
	if (type)
		k->type = (Trac__DeviceType)word_value(&trac__device_type__descriptor, type);
	if (!e)
		return;
	const bool arrives = e->body_case == TRAC__EVENT__BODY_RECEIVED;
	/* from another workshop: it goes on here as it was */
	const bool passed_on = e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED
			       || (arrives && k->state > STATE_RECEIVED
				   && e->received->origin == TRAC__ORIGIN__NETWORK);
	if (step->custody == CUSTODY_TAKE) {
		snprintf(k->holder, sizeof k->holder, "%s", s->member);
		k->shipment[0] = '\0';
		k->has_arrived = true;
	}
	if (e->body_case == TRAC__EVENT__BODY_RETURNED) {
		k->in_repair = e->returned->reason == TRAC__RETURN_REASON__AFTER_SALES;
		if (k->in_repair && k->data == DATA_ERASED)
			k->data = DATA_TO_ERASE;
	}
	k->in_repair &= e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE;
	if (!passed_on && arrives) {
		k->broken = 0;                     /* another life begins */
		k->decision = 0;
		k->is_tested = k->is_ready = false;
	}
	if (!passed_on && step->next != STATE_UNKNOWN && !(step->keep >> k->state & 1))
		k->state = step->next;
	talk_learn_work(k, e);
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->n_medium)
		learn_disk(k, e->identified->medium[0]);
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		learn_data(k, e->data_erased->medium, erasure_succeeded(e->data_erased)
			   ? DATA_ERASED : DATA_FAILED, erasure_own_doubts(e, 0, 0));
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		learn_data(k, e->medium_destroyed->medium, e->medium_destroyed->result
			   == TRAC__OUTCOME__SUCCESS ? DATA_DESTROYED : DATA_FAILED, 0);
	unpack_free(e);
}

/* --- what it lacks --- */

/* A pending event as it will be recorded; NULL: it is refused, or there is no memory. */
static Trac__Event *open_pending(const struct talk *s, const struct fields *l)
{
	struct defaults d = { .commune = s->commune, .now_ms = s->now_ms };
	struct fault ignored;
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX + 1024);
	Trac__Event *e = fields_event(l, &d, &b, d.id, &ignored) < 0 ? NULL
		: event_open((struct span){ b.data, b.used }, &ignored);
	buffer_clear(&b);
	return e;
}

const struct kind *talk_lacks(const struct talk *s, char why[VERDICT_REASON_MAX])
{
	const struct view *view = s->known.life ? &s->known.life->view : NULL;
	const unsigned recorded = view ? view->count : 0;
	struct life_input *input = calloc(recorded + s->pending_count + 1, sizeof *input);
	struct lives lives = { 0 };
	struct parts parts = { 0 };
	struct verdict all[RULE_COUNT];
	const struct kind *first = NULL;
	unsigned count = recorded;
	if (view && input)
		memcpy(input, view->input, recorded * sizeof *input);
	for (unsigned i = 0; input && i < s->pending_count; i++) {
		Trac__Event *e = open_pending(s, &s->pending[i]);
		if (e)
			input[count++] = (struct life_input){
				.event = e, .author = s->member, .valid = true,
				.index = UINT64_MAX - TALK_PENDING_MAX + i,
			};
	}
	const int rc = input ? devices_fold(input, count, &lives, &parts) : -1;
	const struct life *l = rc == 0 ? life_meant(&lives, s->typed) : NULL;
	if (l && l->cycle_count) {
		verdicts_judge(&lives, &parts, (unsigned)(l - lives.life), l->cycle_count - 1, all);
		const struct verdict *v = &all[RULE_REFURBISHED];
		snprintf(why, VERDICT_REASON_MAX, "%.*s", s->french ? v->size_fr : v->size,
			 s->french ? v->reason_fr : v->reason);
		for (unsigned i = 0; v->truth != TRUE_ && !first && i < KIND_COUNT; i++)
			first = v->lacks & VERDICT_LACKS(kind_at(i)->tag) ? kind_at(i) : NULL;
		/* if nothing helps, it goes on without being called refurbished */
		if (v->truth != TRUE_ && !first)
			first = kind_by_tag(TRAC__EVENT__BODY_STOCKED);
	}
	parts_clear(&parts);
	lives_clear(&lives);
	for (unsigned i = recorded; i < count; i++)
		unpack_free((Trac__Event *)input[i].event);
	free(input);
	return first;
}

/* --- the order of work --- */

const struct kind *talk_kind_after(enum life_state state, unsigned last_tag)
{
	/* from the van to the customer */
	static const char *const after_event[][2] = {
		{ "received", "identified" }, { "transfer_received", "identified" },
		{ "identified", "audited" }, { "returned", "audited" },
		{ "audited", "data_erased" }, { "data_erased", "tested" },
		{ "repaired", "tested" }, { "upgraded", "tested" }, { "os_installed", "tested" },
		{ "tested", "refurbished_declared" }, { "refurbished_declared", "stocked" },
		{ "stocked", "made_available" }, { "reserved", "made_available" },
	};
	static const char *const next[] = {
		[STATE_UNKNOWN] = "received", [STATE_ANNOUNCED] = "received",
		[STATE_COLLECTED] = "received", [STATE_RECEIVED] = "identified",
		[STATE_IDENTIFIED] = "audited", [STATE_AUDITED] = "data_erased",
		[STATE_IN_WORK] = "tested", [STATE_REFURBISHED] = "stocked",
		[STATE_STOCKED] = "made_available", [STATE_RESERVED] = "made_available",
		[STATE_IN_TRANSFER] = "transfer_received", [STATE_DISTRIBUTED] = "returned",
		[STATE_RETURNED] = "audited", [STATE_REFUSED] = "weee_handed_over",
		[STATE_DISMANTLED] = "weee_handed_over", [STATE_WEEE] = "received",
		[STATE_LOST] = "received",
	};
	for (unsigned i = 0; i < sizeof after_event / sizeof *after_event; i++) {
		if (kind_by_name(after_event[i][0])->tag == last_tag)
			return kind_by_name(after_event[i][1]);
	}
	return kind_by_name(next[state]);
}

/* What came last, as part of the name of a remembered answer: "after.received". What follows for
 * a broken device is not what follows for others. */
static void after_name(const struct talk_known *k, char out[128])
{
	const struct kind *last = k->last_tag ? kind_by_tag(k->last_tag) : NULL;
	snprintf(out, 128, "after.%s%s", last ? last->name : "nothing", k->broken ? ".broken" : "");
}

/* What came of one device is not proposed for the next when it is the end of it, or only its way
 * here. */
void talk_kind_remember(struct talk *s)
{
	char name[128];
	if (talk_is_elsewhere(s) || state_is_final(state_step(s->kind)->next))
		return;
	after_name(&s->known, name);
	talk_remember(s, name, s->kind->name);
}

/* --- what speaks against it --- */

bool talk_is_elsewhere(const struct talk *s)
{
	return *s->known.holder && strcmp(s->known.holder, s->member) != 0;
}

/* What is new here has no type yet: what waits says more of it. */
static bool may_have_data(const struct talk_known *k)
{
	return data_is_left(k->data) || ((k->type || k->candidates) && act_holds_data(k));
}

/* What has to come before it by the life of the device; the kind itself if nothing has to. */
static unsigned needed_first(const struct talk_known *k, unsigned tag)
{
	const bool declares = tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
	const bool is_for_use = declares || tag == TRAC__EVENT__BODY_MADE_AVAILABLE;
	const bool tests = tag == TRAC__EVENT__BODY_TESTED, is_left = data_is_left(k->data);
	const unsigned end = k->decision == TRAC__AUDIT_DECISION__PARTS
		? TRAC__EVENT__BODY_DISMANTLED : k->decision == TRAC__AUDIT_DECISION__WEEE
		? TRAC__EVENT__BODY_WEEE_HANDED_OVER : 0;
	if (tests && k->last_tag == TRAC__EVENT__BODY_DATA_ERASED && is_left)
		return TRAC__EVENT__BODY_DATA_ERASED;      /* it failed, or there is another disk */
	if ((is_for_use || tests) && end)
		return is_left ? TRAC__EVENT__BODY_DATA_ERASED : end;
	if ((is_for_use || tests) && k->broken)
		return TRAC__EVENT__BODY_REPAIRED;
	if (is_for_use && (may_have_data(k) || talk_disk_doubts(k)))
		return TRAC__EVENT__BODY_DATA_ERASED;
	if (is_for_use && k->locks)
		return TRAC__EVENT__BODY_UNLOCKED;
	return declares && !k->is_tested ? TRAC__EVENT__BODY_TESTED : tag;
}

/* A device that was sent here goes on where it was, but it has a new shelf. */
static const struct kind *next_by_life(const struct talk_known *k)
{
	const bool came = k->last_tag == TRAC__EVENT__BODY_RECEIVED
			  || k->last_tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
	if (!came || k->state <= STATE_RECEIVED || k->state >= STATE_IN_TRANSFER)
		return talk_kind_after(k->state, k->last_tag);
	return talk_kind_after(k->state >= STATE_REFURBISHED ? STATE_REFURBISHED : k->state, 0);
}

bool talk_lacks_type(const struct talk *s, const struct kind *k)
{
	return talk_is_by_person(s) && k->tag == TRAC__EVENT__BODY_TESTED && !s->known.type;
}

const struct kind *talk_kind_next(const struct talk *s)
{
	const struct talk_known *k = &s->known;
	const bool is_wiped = k->data == DATA_ERASED || k->data == DATA_DESTROYED
			      || k->data == DATA_NO_MEDIUM;
	char name[128], ignored[VERDICT_REASON_MAX];
	if (talk_is_elsewhere(s))
		return kind_by_tag(TRAC__EVENT__BODY_TRANSFER_RECEIVED);
	/* a device in after-sales is repaired and tested, and goes back with its files */
	if (talk_is_by_person(s) && act_holds_user_files(k))
		return kind_by_name(k->broken ? "repaired" : k->is_tested ? "made_available"
				    : k->last_tag == TRAC__EVENT__BODY_RETURNED ? "repaired" : "tested");
	after_name(k, name);
	const char *then = talk_recall(s, name);
	const struct kind *next = then ? kind_by_name(then) : next_by_life(k);
	/* a disk is not wiped twice */
	if (next->tag == TRAC__EVENT__BODY_DATA_ERASED && is_wiped)
		next = talk_kind_after(k->state, next->tag);
	if (next->tag == TRAC__EVENT__BODY_TESTED && k->is_tested
	    && k->last_tag == TRAC__EVENT__BODY_DATA_ERASED)
		next = talk_kind_after(k->state, next->tag);       /* nor tested twice for that */
	next = kind_by_tag(needed_first(k, next->tag));
	if (talk_lacks_type(s, next))
		return kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	if (!talk_is_by_person(s) || next->tag != TRAC__EVENT__BODY_REFURBISHED_DECLARED)
		return next;
	const struct kind *first = talk_lacks(s, ignored);
	return first ? first : next;
}

/* Whether s->kind has happened already: two people note the same arrival, or the same gift. */
static bool is_twice(const struct talk *s)
{
	const struct talk_known *k = &s->known;
	const bool is_here = k->has_arrived && k->state >= STATE_RECEIVED
			     && k->state < STATE_IN_TRANSFER && !strcmp(k->holder, s->member);
	return s->is_typed && ((s->kind->tag == TRAC__EVENT__BODY_RECEIVED && is_here)
			       || (s->kind->tag == TRAC__EVENT__BODY_MADE_AVAILABLE
				   && k->state == STATE_DISTRIBUTED));
}

/* Says what speaks against s->kind, and returns what to note first; NULL: nothing grave. */
static const struct kind *find_first(const struct talk *s, struct buffer *out)
{
	const struct talk_known *k = &s->known;
	const unsigned tag = s->kind->tag;
	const bool declares = tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
	const bool is_for_use = declares || tag == TRAC__EVENT__BODY_MADE_AVAILABLE;
	const bool leaves = is_for_use || tag == TRAC__EVENT__BODY_TRANSFER_SENT
			    || tag == TRAC__EVENT__BODY_WEEE_HANDED_OVER;
	const bool has_data = leaves && may_have_data(k);
	const bool is_left = has_data && data_is_left(k->data);
	const bool is_doubted = is_for_use && !has_data && talk_disk_doubts(k);
	const bool is_broken = is_for_use && k->broken, is_untested = declares && !k->is_tested;
	const bool is_grave = is_left || (declares && is_broken)
			      || (s->is_typed && (is_doubted || is_untested));
	char why[VERDICT_REASON_MAX] = "";
	if (is_twice(s)) {
		write_format(out, "%s\n", tag == TRAC__EVENT__BODY_RECEIVED
			     ? _("CAREFUL: this device has already been received, and has not left "
				 "since.")
			     : _("CAREFUL: this device has already been given, sold or lent."));
		return next_by_life(k);
	}
	if (is_for_use && k->locks && s->is_typed && !is_grave) {
		write_format(out, "%s\n", _("CAREFUL: this device is locked, so nobody else can "
					    "use it."));
		return kind_by_tag(TRAC__EVENT__BODY_UNLOCKED);
	}
	const struct kind *first = declares && s->is_typed ? talk_lacks(s, why) : NULL;
	if (*why && !(first && is_grave)) {
		if (first)
			write_format(out, _("CAREFUL: %s.\n"), why);
		return first;
	}
	if (is_broken)
		talk_say_broken(s, out);
	if (has_data)
		write_format(out, "%s\n", is_left ? _("CAREFUL: the device's disk is not wiped.")
			     : _("CAREFUL: no wipe is recorded for the device's disk."));
	if (is_doubted)
		talk_say_doubt(s, out);
	if (is_untested)
		write_format(out, "%s\n", _("CAREFUL: no test is recorded since the device's "
					    "arrival or its last repair."));
	return !is_grave ? NULL
	       : kind_by_tag(is_left || is_doubted ? TRAC__EVENT__BODY_DATA_ERASED
			     : is_broken ? TRAC__EVENT__BODY_REPAIRED : TRAC__EVENT__BODY_TESTED);
}

bool talk_asks_hand_back(const struct talk *s)
{
	return s->is_typed && s->known.in_repair
	       && s->kind->tag == TRAC__EVENT__BODY_MADE_AVAILABLE;
}

void talk_fill_hand_back(const struct talk *s, struct fields *event)
{
	const struct life *l = s->known.life ? life_meant(&s->known.life->view.lives, s->typed)
					     : NULL;
	struct fault ignored;                  /* the fields that are absent are asked for */
	if (l)
		hand_back_fill(l, event, &ignored);
}

bool talk_kind_warn(struct talk *s, struct buffer *out)
{
	const bool is_open = talk_asks_hand_back(s) && !fields_value(&s->event, "to_owner");
	if (s->warned == s->kind->tag || is_open)
		return false;
	const struct kind *first = find_first(s, out);
	if (!first)
		return false;
	write_format(out, "%s\n", s->kind->tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED
		     ? _("The device does not meet all the conditions for being called refurbished "
			 "(decree 2022-190). If the missing steps were done but not recorded, "
			 "repeat your choice to override this warning.")
		     : is_twice(s) ? _("If this event is not a duplicate, select the same type of "
				       "event again to record it anyway.")
		     : _("If the device is leaving the workshop despite this warning, repeat your "
			 "choice to confirm."));
	s->warned = s->kind->tag;
	s->kind = first;
	s->want = WANT_KIND;
	return true;
}
