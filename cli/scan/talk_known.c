/* Proposes the next step for a device, and shows the warnings of the chosen one. */
#include "cli/scan/talk_known.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/scan/talk_event.h"
#include "cli/scan/talk_say.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/wire/unpack.h"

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
		[STATE_LOST] = "returned",
	};
	for (unsigned i = 0; i < sizeof after_event / sizeof *after_event; i++) {
		if (kind_by_name(after_event[i][0])->tag == last_tag)
			return kind_by_name(after_event[i][1]);
	}
	return kind_by_name(next[state]);
}

/* What came last, as part of the name of a remembered answer: "after.received". What follows for
 * a broken device is not what follows for others. */
static void after_name(const struct form_known *k, char out[128])
{
	const struct kind *last = k->place.last_tag ? kind_by_tag(k->place.last_tag) : NULL;
	snprintf(out, 128, "after.%s%s", last ? last->name : "nothing", k->status.broken ? ".broken" : "");
}

/* What came of one device is not proposed for the next when it is the end of it, or only its way
 * here. */
void talk_kind_remember(struct talk *s)
{
	char name[128];
	if (form_is_elsewhere(&s->form) || state_is_final(state_step(s->form.kind)->next))
		return;
	after_name(&s->form.known, name);
	talk_remember(s, name, s->form.kind->name);
}

/* --- what speaks against it --- */

/* What is new here has no type yet: what waits says more of it. */
static bool may_have_data(const struct form_known *k)
{
	return data_is_left(k->status.data)
	       || ((k->status.type || k->candidates) && status_holds_data(&k->status));
}

/* Returns the kind of event that meets the donor's requirement. */
static unsigned required_kind(const struct form_known *k)
{
	return k->status.erasure.method == METHOD_DESTRUCTION ? TRAC__EVENT__BODY_MEDIUM_DESTROYED
						       : TRAC__EVENT__BODY_DATA_ERASED;
}

/* What has to come before it by the life of the device; the kind itself if nothing has to. */
static unsigned needed_first(const struct form_known *k, unsigned tag)
{
	const bool declares = tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
	const bool is_for_use = declares || tag == TRAC__EVENT__BODY_MADE_AVAILABLE;
	const bool tests = tag == TRAC__EVENT__BODY_TESTED, is_left = data_is_left(k->status.data);
	const unsigned end = k->decision == TRAC__AUDIT_DECISION__PARTS
		? TRAC__EVENT__BODY_DISMANTLED : k->decision == TRAC__AUDIT_DECISION__WEEE
		? TRAC__EVENT__BODY_WEEE_HANDED_OVER : 0;
	if ((is_for_use || tests) && k->status.data == DATA_WEAK)
		return required_kind(k);
	if (tests && k->place.last_tag == TRAC__EVENT__BODY_DATA_ERASED && is_left)
		return TRAC__EVENT__BODY_DATA_ERASED;      /* it failed, or there is another disk */
	if ((is_for_use || tests) && end)
		return is_left ? TRAC__EVENT__BODY_DATA_ERASED : end;
	if ((is_for_use || tests) && k->status.broken)
		return TRAC__EVENT__BODY_REPAIRED;
	if (is_for_use && (may_have_data(k) || k->status.doubts))
		return TRAC__EVENT__BODY_DATA_ERASED;
	if (is_for_use && k->status.locks)
		return TRAC__EVENT__BODY_UNLOCKED;
	return declares && !k->status.is_tested ? TRAC__EVENT__BODY_TESTED : tag;
}

/* A device that was sent here goes on where it was, but it has a new shelf. */
static const struct kind *next_by_life(const struct form_known *k)
{
	const bool came = k->place.last_tag == TRAC__EVENT__BODY_RECEIVED
			  || k->place.last_tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
	if (!came || k->status.state <= STATE_RECEIVED || k->status.state >= STATE_IN_TRANSFER)
		return talk_kind_after(k->status.state, k->place.last_tag);
	return talk_kind_after(k->status.state >= STATE_REFURBISHED ? STATE_REFURBISHED
								    : k->status.state,
			       0);
}

static const struct kind *find_lacking(const struct talk *s, char why[VERDICT_REASON_MAX])
{
	const struct unsent_events pending = { s->pending, s->pending_count, s->now_ms };
	return form_lacks(&s->form, &pending, why);
}

const struct kind *talk_kind_next(const struct talk *s)
{
	const struct form_known *k = &s->form.known;
	const bool is_wiped = data_is_gone(k->status.data);
	char name[128], ignored[VERDICT_REASON_MAX];
	if (form_is_elsewhere(&s->form))
		return kind_by_tag(TRAC__EVENT__BODY_TRANSFER_RECEIVED);
	/* a device in after-sales is repaired and tested, and goes back with its files */
	if (status_holds_user_files(&k->status))
		return kind_by_name(k->status.broken ? "repaired" : k->status.is_tested ? "made_available"
				    : k->place.last_tag == TRAC__EVENT__BODY_RETURNED ? "repaired" : "tested");
	after_name(k, name);
	const char *then = talk_recall(s, name);
	const struct kind *next = then ? kind_by_name(then) : next_by_life(k);
	/* a disk is not wiped twice */
	if (next->tag == TRAC__EVENT__BODY_DATA_ERASED && is_wiped)
		next = talk_kind_after(k->status.state, next->tag);
	if (next->tag == TRAC__EVENT__BODY_TESTED && k->status.is_tested
	    && k->place.last_tag == TRAC__EVENT__BODY_DATA_ERASED)
		next = talk_kind_after(k->status.state, next->tag); /* nor tested twice for that */
	next = kind_by_tag(needed_first(k, next->tag));
	if (form_lacks_type(&s->form, next))
		return kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	if (next->tag != TRAC__EVENT__BODY_REFURBISHED_DECLARED)
		return next;
	const struct kind *first = find_lacking(s, ignored);
	return first ? first : next;
}

/* Prints the warnings of the chosen kind, and returns the kind that removes the first one. */
static const struct kind *say_warnings(struct talk *s, struct buffer *out)
{
	/* The mode is asked later, so the one with the most warnings is assumed. */
	const Trac__MadeAvailable loan = { .mode = TRAC__MODE__LOAN };
	const struct form *form = &s->form;
	const bool is_assumed = stay_is_assumed(form_life(form), form->member, form->kind);
	const bool is_sent = life_awaited_shipment(form_life(form), form->member);
	const struct device_status status = is_assumed ? status_as_arrived(form->known.status,
									   form->member)
						       : form->known.status;
	struct warnings w = { 0 };
	if (!is_sent || form->kind->tag != TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		w = warnings_find(&status, form->member, form->kind, &loan);
	/* The dialogue has already called an unknown device new. */
	if (form_life(&s->form) && !s->form.known.is_new)
		warnings_foresee(&w, form_life(&s->form), s->form.member, s->form.kind);
	s->foreseen = w;
	for (enum warning i = 0; i < WARNING_COUNT; i++) {
		if (w.text[i]
		    && i != WARNING_NOT_WORKING) /* form_append_broken() names the defects. */
			write_format(out, _("CAREFUL: %s.\n"), _(w.text[i]));
	}
	if (w.text[WARNING_ALREADY_GONE] == warning_still_lost || w.text[WARNING_STILL_AWAY])
		return kind_by_tag(TRAC__EVENT__BODY_RETURNED);
	switch ((unsigned)warnings_first(&w)) {
	case WARNING_ALREADY_HERE:
	case WARNING_NEVER_LEFT:
	case WARNING_ALREADY_GONE:
		return next_by_life(&s->form.known);
	case WARNING_HELD_ELSEWHERE:
	case WARNING_NEVER_RECEIVED:
	case WARNING_NOT_ARRIVED:
		return kind_by_name(*s->form.known.place.shipment ? "transfer_received" : "received");
	case WARNING_NOT_ERASED:
		return kind_by_tag(TRAC__EVENT__BODY_DATA_ERASED);
	case WARNING_BELOW_LEVEL:
		return kind_by_tag(required_kind(&s->form.known));
	case WARNING_LOCKED:
		return kind_by_tag(TRAC__EVENT__BODY_UNLOCKED);
	case WARNING_NOT_WORKING:
		return kind_by_tag(TRAC__EVENT__BODY_REPAIRED);
	default:
		break;
	}
	return NULL;
}

/* Says what speaks against the chosen kind. Returns the kind to record first, or NULL if the choice
 * needs no confirmation. */
static const struct kind *find_first(struct talk *s, struct buffer *out)
{
	const struct form_known *k = &s->form.known;
	const unsigned tag = s->form.kind->tag;
	const bool declares = tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
	const bool is_for_use = declares || tag == TRAC__EVENT__BODY_MADE_AVAILABLE;
	const bool is_shipment = tag == TRAC__EVENT__BODY_TRANSFER_SENT;
	char why[VERDICT_REASON_MAX] = "";
	const struct kind *first = say_warnings(s, out);
	if (is_shipment && may_have_data(k))
		write_format(out, _("CAREFUL: %s.\n"), _("the device would leave without a "
							 "recorded wipe"));
	if (is_for_use)
		form_append_broken(&s->form, out);
	if (first)
		return first;
	first = declares ? find_lacking(s, why) : NULL;
	if (*why && !first)
		return NULL;
	if (data_is_left(k->status.data) && !k->storage.is_wipe_void_by_unsent
	    && (is_for_use || is_shipment || tag == TRAC__EVENT__BODY_WEEE_HANDED_OVER))
		return kind_by_tag(TRAC__EVENT__BODY_DATA_ERASED);
	if (!declares)
		return NULL;
	if (!k->status.is_tested)
		form_append_line(out, _("CAREFUL: no test is recorded since the device's arrival or "
				     "its last repair."));
	if (k->status.broken || !k->status.is_tested)
		return kind_by_name(k->status.broken ? "repaired" : "tested");
	if (first)
		write_format(out, _("CAREFUL: %s.\n"), why);
	return first;
}

bool talk_asks_hand_back(const struct talk *s)
{
	return s->form.known.status.in_repair
	       && s->form.kind->tag == TRAC__EVENT__BODY_MADE_AVAILABLE;
}

bool talk_kind_warn(struct talk *s, struct buffer *out)
{
	const bool is_open = talk_asks_hand_back(s) && !fields_value(&s->form.event, "to_owner");
	if (s->warned == s->form.kind->tag || is_open)
		return false;
	const struct kind *first = find_first(s, out);
	if (!first)
		return false;
	write_format(out, "%s\n", s->form.kind->tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED
		     ? _("The device does not meet all the conditions for being called refurbished "
			 "(decree 2022-190). If the missing steps were done but not recorded, "
			 "repeat your choice to override this warning.")
		     : !warnings_concern(s->form.kind) || state_has_left(s->form.known.status.state)
		     ? _("If the event is true, repeat your choice to record it anyway.")
		     : _("If the device is leaving the workshop despite this warning, repeat your "
			 "choice to confirm."));
	s->warned = s->form.kind->tag;
	s->form.kind = first;
	s->want = WANT_KIND;
	return true;
}

void talk_confirm(struct fields *event, const struct warnings *w)
{
	const char *earlier = fields_value(event, FIELD_CONFIRM);
	struct buffer codes = { .max = FORM_TEXT_MAX };
	warnings_write_set(warnings_set(w), &codes);
	if (codes.used && earlier)
		write_format(&codes, ",%s", earlier);
	if (codes.used)
		fields_set(event, FIELD_CONFIRM, text_end(&codes), &(struct fault){ 0 });
	buffer_clear(&codes);
}
