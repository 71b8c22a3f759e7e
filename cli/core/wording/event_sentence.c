/* One short sentence for each kind of event. */
#include "cli/core/wording/event_sentence.h"

#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/event/keys.h"
#include "proto/event/unstated.h"
#include "proto/history/history.h"

/* A test names this many functions that failed; a further one ends the list with "...". */
#define FAILED_SHOWN 3

struct telling {
	const Trac__Event *event;
	bool has_report;
	const char *other;
	bool french;
	struct buffer *out;
};

static const char *label_of(const struct telling *t, const ProtobufCEnumDescriptor *e, int value)
{
	const char *label = word_label(e, value, t->french);
	return label ? label : "?";
}

/* Says what happened, and which detail nobody stated. */
static void say_gap(const struct telling *t, const char *what, const char *gap)
{
	write_format(t->out, "%s%s%s", what, _("; "), gap);
}

/* --- arrival --- */

const char *donor_text(Trac__DonorType d)
{
	static const char *const from[] = {
		[TRAC__DONOR_TYPE__COMPANY] = N_("from a company"),
		[TRAC__DONOR_TYPE__STATE] = N_("from the State"),
		[TRAC__DONOR_TYPE__LOCAL_AUTHORITY] = N_("from a local authority"),
		[TRAC__DONOR_TYPE__SCHOOL] = N_("from a school"),
		[TRAC__DONOR_TYPE__SOCIAL_BODY] = N_("from a social security body"),
		[TRAC__DONOR_TYPE__HOSPITAL] = N_("from a hospital"),
		[TRAC__DONOR_TYPE__INDIVIDUAL] = N_("from a private person"),
		[TRAC__DONOR_TYPE__RECYCLING_CENTRE] = N_("from a recycling centre"),
		[TRAC__DONOR_TYPE__REFURBISHER] = N_("from a refurbisher"),
	};
	bool known = d > 0 && (size_t)d < sizeof from / sizeof *from;
	return known ? _(from[d]) : _("from a donor");
}

static void say_announced(const struct telling *t)
{
	write_format(t->out, _("donation announced %s"),
		     donor_text(t->event->donation_announced->donor_type));
}

static void say_collected(const struct telling *t)
{
	write_format(t->out, _("collected %s"), donor_text(t->event->collected->donor_type));
}

static void say_received(const struct telling *t)
{
	const Trac__Received *b = t->event->received;
	if (b->discrepancy == TRAC__DISCREPANCY__MISSING)
		write_format(t->out, "%s", _("announced, but did not arrive"));
	else if (b->has_donor_type)
		write_format(t->out, _("received %s"), donor_text(b->donor_type));
	else if (b->origin == TRAC__ORIGIN__EXTERNAL)
		say_gap(t, _("received"),
			b->donor ? _("type of donor not stated") : _("donor not stated"));
	else
		write_format(t->out, "%s", _("received"));
}

static void say_refused(const struct telling *t)
{
	const Trac__IntakeRefused *b = t->event->intake_refused;
	write_format(t->out, _("refused: %s"),
		     b->has_reason ? label_of(t, &trac__refusal_reason__descriptor, b->reason)
				   : _("reason not stated"));
	if (b->sent_back)
		write_format(t->out, "%s", _(", sent back"));
}

static void say_audited(const struct telling *t)
{
	static const char *const what[] = {
		[TRAC__AUDIT_DECISION__REUSE] = N_("audited: to be reused"),
		[TRAC__AUDIT_DECISION__PARTS] = N_("audited: good for parts only"),
		[TRAC__AUDIT_DECISION__WEEE] = N_("audited: to be recycled"),
		[TRAC__AUDIT_DECISION__WAIT] = N_("audited: no decision yet on reuse"),
	};
	Trac__AuditDecision d = t->event->audited->decision;
	bool known = d > 0 && (size_t)d < sizeof what / sizeof *what;
	write_format(t->out, "%s", known ? _(what[d]) : _("audited"));
}

/* --- disks --- */

static void say_erased(const struct telling *t)
{
	const Trac__DataErased *b = t->event->data_erased;
	if (!erasure_succeeded(b))
		write_format(t->out, "%s", _("ERASURE FAILED: data remain on the disk"));
	else if (!b->has_technique && !erasure_is_verified(b))
		write_format(t->out, "%s",
			     t->has_report ? _("data erased; method not stated")
					   : _("data erased; method not stated, no report"));
	else if (!b->has_verification)
		write_format(t->out, "%s", _("data erased; verification not stated"));
	else if (!erasure_is_verified(b))
		write_format(t->out, "%s", _("data erased, NOT verified"));
	else if (t->has_report)
		write_format(t->out, "%s", _("data erased, verified"));
	else
		write_format(t->out, "%s",
			     _("data erased, verified according to the workshop, no report attached"));
}

static void say_removed(const struct telling *t)
{
	static const char *const where[] = {
		[TRAC__MEDIUM_DESTINATION__TO_STOCK] = N_("disk taken out, put in stock"),
		[TRAC__MEDIUM_DESTINATION__TO_DESTRUCTION] = N_("disk taken out, to be destroyed"),
		[TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR] = N_("disk taken out, given back to the donor"),
		[TRAC__MEDIUM_DESTINATION__TO_DEVICE] = N_("disk taken out, for another device"),
	};
	Trac__MediumDestination d = t->event->medium_removed->destination;
	bool known = d > 0 && (size_t)d < sizeof where / sizeof *where;
	if (event_disk_recipient(t->event))
		write_format(t->out, _("disk sent to %s"), safe(event_disk_recipient(t->event)));
	else
		write_format(t->out, "%s", known ? _(where[d]) : _("disk taken out"));
}

static void say_disk_received(const struct telling *t)
{
	write_format(t->out, _("disk received %s"), donor_text(t->event->medium_received->donor_type));
}

static void say_destroyed(const struct telling *t)
{
	bool done = t->event->medium_destroyed->result == TRAC__OUTCOME__SUCCESS;
	write_format(t->out, "%s", done ? _("disk destroyed")
		     : _("DESTRUCTION OF THE DISK FAILED: data remain on it"));
}

/* --- work --- */

static void say_repaired(const struct telling *t)
{
	const Trac__Repaired *b = t->event->repaired;
	const char *what = b->has_operation ? label_of(t, &trac__function__descriptor, b->operation)
					    : _("part not stated");
	if (b->result == TRAC__OUTCOME__SUCCESS)
		write_format(t->out, _("repaired: %s"), what);
	else if (b->result == TRAC__OUTCOME__PARTIAL)
		write_format(t->out, _("repaired in part: %s"), what);
	else
		write_format(t->out, _("could not be repaired: %s"), what);
}

static void say_upgraded(const struct telling *t)
{
	const Trac__Upgraded *b = t->event->upgraded;
	char size[NUMBER_TEXT];
	write_format(t->out, _("upgraded: %s"),
		     b->has_component ? label_of(t, &trac__component__descriptor, b->component)
				      : _("part not stated"));
	if (b->after_bytes)
		write_format(t->out, ", %s", size_text(b->after_bytes, t->french, size));
}

static void say_installed(const struct telling *t)
{
	const Trac__OsInstalled *b = t->event->os_installed;
	if (!b->system)
		write_format(t->out, "%s", _("operating system installed; name not stated"));
	else if (!b->version)
		write_format(t->out, _("%s installed"), safe(b->system));
	else
		write_format(t->out, _("%s %s installed"), safe(b->system), safe(b->version));
}

static void say_tested(const struct telling *t)
{
	const Trac__Tested *b = t->event->tested;
	unsigned failed = 0;
	write_format(t->out, "%s", _("tested"));
	for (size_t i = 0; i < b->n_results; i++) {
		if (b->results[i]->result == TRAC__OUTCOME__SUCCESS)
			continue;
		if (failed++ == FAILED_SHOWN) {
			write_format(t->out, ", ...");
			return;
		}
		write_format(t->out, "%s%s", failed == 1 ? _(", does not work: ") : ", ",
			     label_of(t, &trac__function__descriptor, b->results[i]->function));
	}
}

static void say_graded(const struct telling *t)
{
	write_format(t->out, _("graded %s"),
		     label_of(t, &trac__grade__descriptor, t->event->graded->grade));
}

/* --- where it goes --- */

static void say_sent(const struct telling *t)
{
	write_format(t->out, _("sent to %s"), *t->other ? t->other
		     : safe(t->event->transfer_sent->recipient));
}

/* Whether French writes "d'" before the name. */
static bool is_elided(const char *name)
{
	return text_begins_with(name, "aeiou") || !strncmp(name, "œ", strlen("œ"))
	       || !strncmp(name, "Œ", strlen("Œ"));
}

static void say_arrived(const struct telling *t)
{
	const Trac__TransferReceived *b = t->event->transfer_received;
	if (b->refused)
		write_format(t->out, "%s", _("refused on arrival, sent back"));
	else if (b->discrepancy == TRAC__DISCREPANCY__MISSING)
		write_format(t->out, "%s", _("sent, but did not arrive"));
	else if (!*t->other)
		write_format(t->out, "%s", _("received"));
	else if (t->french && is_elided(t->other))
		write_format(t->out, "reçu d'%s", t->other);
	else
		write_format(t->out, _("received from %s"), t->other);
}

static void say_available(const struct telling *t)
{
	static const char *const how[] = {
		[TRAC__MODE__DONATION] = N_("given"),
		[TRAC__MODE__SOLIDARITY_SALE] = N_("sold at a solidarity price"),
		[TRAC__MODE__MARKET_SALE] = N_("sold at a market price"),
		[TRAC__MODE__LOAN] = N_("lent"),
		[TRAC__MODE__RENTAL] = N_("rented out"),
	};
	static const char *const whom[] = {
		[TRAC__RECIPIENT_TYPE__FINAL_USER] = N_("to its user"),
		[TRAC__RECIPIENT_TYPE__INTERMEDIARY] = N_("to an intermediary"),
		[TRAC__RECIPIENT_TYPE__PUBLIC_BODY] = N_("to a public body"),
	};
	const Trac__MadeAvailable *b = t->event->made_available;
	bool mode = b->mode > 0 && (size_t)b->mode < sizeof how / sizeof *how;
	bool type = b->recipient_type > 0
		    && (size_t)b->recipient_type < sizeof whom / sizeof *whom;
	if (b->to_owner) {
		write_format(t->out, "%s", _("handed back to its user"));
		return;
	}
	write_format(t->out, "%s", mode ? _(how[b->mode]) : _("made available"));
	if (type)
		write_format(t->out, " %s", _(whom[b->recipient_type]));
	if (event_lacks_price(t->event))
		say_gap(t, "", _("price not stated"));
}

static void say_returned(const struct telling *t)
{
	const Trac__Returned *b = t->event->returned;
	write_format(t->out, _("came back: %s"),
		     b->has_reason ? label_of(t, &trac__return_reason__descriptor, b->reason)
				   : _("reason not stated"));
}

static void say_lost(const struct telling *t)
{
	bool theft = t->event->lost->nature == TRAC__LOSS_NATURE__THEFT;
	write_format(t->out, "%s", theft ? _("stolen") : _("lost"));
}

/* --- around the device --- */

static void say_reserved(const struct telling *t)
{
	write_format(t->out, "%s", t->event->reserved->cancelled ? _("no longer reserved")
		     : _("reserved for somebody"));
}

static void say_satisfaction(const struct telling *t)
{
	write_format(t->out, _("satisfaction: %u of 5"), t->event->satisfaction_recorded->score);
}

static void say_linked(const struct telling *t)
{
	bool split = t->event->identity_linked->direction == TRAC__LINK_DIRECTION__SPLIT;
	write_format(t->out, "%s", split ? _("two identifiers declared to belong to different "
		"devices")
		     : t->event->identity_linked->mainboard
			     ? _("new serial number after a change of mainboard")
		     : _("two identifiers recorded as the same device"));
}

static void say_corrected(const struct telling *t)
{
	bool never = t->event->corrected->reason == TRAC__CORRECTION_REASON__DID_NOT_OCCUR;
	if (*t->other)
		write_format(t->out, never ? _("undone: %s") : _("corrected: %s"), t->other);
	else
		write_format(t->out, "%s", never ? _("undid an event that was recorded by mistake")
			     : _("corrected an event"));
}

static void say_cost(const struct telling *t)
{
	char euros[NUMBER_TEXT];
	write_format(t->out, _("cost: %s"),
		     euros_text(t->event->cost_recorded->amount_cents, t->french, euros));
}

static void say_locks(const struct telling *t, const Trac__LockType *lock, size_t count)
{
	for (size_t i = 0; i < count; i++)
		write_format(t->out, "%s%s", i ? ", " : _(": "),
			     label_of(t, &trac__lock_type__descriptor, lock[i]));
}

static void say_locked(const struct telling *t)
{
	write_format(t->out, "%s", _("locked"));
	say_locks(t, t->event->locked->lock, t->event->locked->n_lock);
}

static void say_unlocked(const struct telling *t)
{
	write_format(t->out, "%s", _("unlocked"));
	say_locks(t, t->event->unlocked->lock, t->event->unlocked->n_lock);
}

/* --- all kinds --- */

/* In the order of the tags: the words, or what says them. */
static const struct {
	const char *words;
	void (*say)(const struct telling *t);
} kinds[KIND_COUNT] = {
	{ .say = say_announced }, { .say = say_collected }, { .say = say_received },
	{ .words = N_("identified") }, { .say = say_refused }, { .say = say_audited },
	{ .say = say_erased }, { .say = say_removed }, { .say = say_destroyed },
	{ .say = say_repaired }, { .say = say_upgraded }, { .say = say_installed },
	{ .say = say_tested }, { .say = say_graded }, { .words = N_("declared refurbished") },
	{ .words = N_("put in stock") }, { .say = say_sent }, { .say = say_arrived },
	{ .words = N_("device requested") }, { .say = say_reserved }, { .say = say_available },
	{ .say = say_returned }, { .words = N_("training given") }, { .say = say_satisfaction },
	{ .words = N_("dismantled for parts") }, { .words = N_("handed over as waste (WEEE)") },
	{ .say = say_lost }, { .say = say_linked }, { .say = say_corrected }, { .say = say_cost },
	{ .say = say_disk_received }, { .say = say_locked }, { .say = say_unlocked },
	{ .words = N_("receipt issued") },
};

void event_sentence(const Trac__Event *e, const char *other, bool french, struct buffer *out)
{
	input_sentence(&(struct life_input){ .event = e }, other, french, out);
}

void input_sentence(const struct life_input *input, const char *other, bool french,
		    struct buffer *out)
{
	const Trac__Event *e = input->event;
	struct telling t = { e, input_report(input) != NULL, other, french, out };
	unsigned at = e->body_case - kind_at(0)->tag;
	if (at >= KIND_COUNT)
		write_format(out, "%s", kindless_words(e));
	else if (kinds[at].words)
		write_format(out, "%s", _(kinds[at].words));
	else
		kinds[at].say(&t);
}
