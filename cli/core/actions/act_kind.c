/* The acts that people know, which of them come next for a device, and what speaks against one. */
#include "cli/core/actions/act_kind.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/actions/form_say.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/erasure_text.h"
#include "proto/event/reflect.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"

/* Translators are asked for both forms by the name of this macro, which makes two texts of them. */
#define ngettext(single, several) .one = single, .many = several

/* In the usual order of work. */
static const struct act_kind row[] = {
	{ "received", "received", GROUP_ARRIVAL, N_("Receive"), ngettext("Received", "Received") },
	{ "wiped", "data_erased", GROUP_DISKS, N_("Wipe"), ngettext("Wiped", "Wiped") },
	{ "reset", "data_erased", GROUP_DISKS, N_("Factory reset"),
	  ngettext("Reset to factory settings", "Reset to factory settings"), "technique",
	  "factory_reset" },
	{ "tested", "tested", GROUP_WORK, N_("Test"), ngettext("Tested", "Tested") },
	{ "repaired", "repaired", GROUP_WORK, N_("Repair"), ngettext("Repaired", "Repaired") },
	{ "ready", "refurbished_declared", GROUP_WORK, N_("Declare ready"),
	  ngettext("Refurbished, ready", "Refurbished, ready") },
	{ "stored", "stocked", GROUP_WORK, N_("Store"),
	  ngettext("Put away", "Put away") },
	{ "sold", "made_available", GROUP_DEPARTURE, N_("Sell"),
	  ngettext("Sold", "Sold"), "mode", "solidarity_sale" },
	{ "given", "made_available", GROUP_DEPARTURE, N_("Give"),
	  ngettext("Given", "Given"), "mode", "donation" },
	{ "lent", "made_available", GROUP_DEPARTURE, N_("Lend"),
	  ngettext("Lent", "Lent"), "mode", "loan" },
	{ "sent", "transfer_sent", GROUP_DEPARTURE, N_("Transfer"),
	  ngettext("Sent to a workshop", "Sent to a workshop") },
	{ "recycled", "weee_handed_over", GROUP_DEPARTURE, N_("Recycle"),
	  ngettext("Gone to recycling", "Gone to recycling") },
	{ "dismantled", "dismantled", GROUP_DEPARTURE, N_("Dismantle"),
	  ngettext("Taken apart", "Taken apart") },
	{ "disk_removed", "medium_removed", GROUP_DISKS, N_("Remove a disk"),
	  ngettext("Disk taken out", "Disks taken out") },
	{ "disk_destroyed", "medium_destroyed", GROUP_DISKS, N_("Destroy a disk"),
	  ngettext("Disk destroyed", "Disks destroyed") },
	{ "returned", "returned", GROUP_ARRIVAL, N_("Take back"),
	  ngettext("Came back", "Came back") },
	{ "handed_back", "made_available", GROUP_DEPARTURE, N_("Hand back"),
	  ngettext("Handed back to its user", "Handed back to their users"), "to_owner", "yes" },
	{ "lost", "lost", GROUP_OTHER, N_("Report a loss or theft"),
	  ngettext("Lost or stolen", "Lost or stolen") },
	{ "arrived", "transfer_received", GROUP_ARRIVAL, N_("Receive from a workshop"),
	  ngettext("Arrived from a workshop", "Arrived from a workshop") },
	{ "sorted", "audited", GROUP_WORK, N_("Examine"),
	  ngettext("Sorted", "Sorted") },
	/* Only trac scan describes a device. Pages edit it. */
	{ "described", "identified", ACT_GROUPS, N_("Edit"),
	  ngettext("Described", "Described") },
	{ ACT_EDIT, "identified", GROUP_WORK, N_("Edit"),
	  ngettext("Edited", "Edited") },
	{ "upgraded", "upgraded", GROUP_WORK, N_("Upgrade"),
	  ngettext("Upgraded", "Upgraded") },
	{ "installed", "os_installed", GROUP_WORK, N_("Install a system"),
	  ngettext("System installed", "Systems installed") },
	{ "graded", "graded", GROUP_WORK, N_("Give a grade"),
	  ngettext("Graded", "Graded") },
	{ "reserved", "reserved", GROUP_DEPARTURE, N_("Reserve"),
	  ngettext("Reserved", "Reserved") },
	{ "sold_dear", "made_available", GROUP_DEPARTURE, N_("Sell at the market price"),
	  ngettext("Sold at the market price", "Sold at the market price"), "mode", "market_sale" },
	{ "rented", "made_available", GROUP_DEPARTURE, N_("Rent out"),
	  ngettext("Rented out", "Rented out"), "mode", "rental" },
	{ "refused", "intake_refused", GROUP_ARRIVAL, N_("Refuse"),
	  ngettext("Refused", "Refused") },
	{ "not_coming", "received", GROUP_ARRIVAL, N_("Will not come"),
	  ngettext("Reported missing", "Reported missing"), "discrepancy", "missing" },
	{ "taught", "training_given", GROUP_OTHER, N_("Train its user"),
	  ngettext("Training given to the device's user", "Training given to the devices' users") },
	{ "disk_received", "medium_received", GROUP_ARRIVAL, N_("Receive as a loose disk"),
	  ngettext("Disk received", "Disks received") },
	{ "cost", "cost_recorded", GROUP_OTHER, N_("Add a cost"),
	  ngettext("Cost recorded", "Cost recorded") },
	{ "locked", "locked", GROUP_WORK, N_("Report a lock"),
	  ngettext("Found locked", "Found locked") },
	{ "unlocked", "unlocked", GROUP_WORK, N_("Release the lock"),
	  ngettext("Unlocked", "Unlocked") },
	{ "unreserved", "reserved", GROUP_DEPARTURE, N_("Cancel the reservation"),
	  ngettext("No longer reserved", "No longer reserved"), "cancelled", "yes" },
	{ "passed_on", "made_available", GROUP_DEPARTURE, N_("Handed to the household"),
	  ngettext("Passed on by the partner", "Passed on by the partner"), "recipient_type",
	  "final_user" },
	/* The two halves of a replacement: see ACT_REPLACES. */
	{ "replacement", "made_available", ACT_GROUPS, N_("Replace"),
	  ngettext("Handed over as a replacement", "Handed over as replacements") },
	{ "replaced", "returned", ACT_GROUPS, N_("Replace"),
	  ngettext("Replaced", "Replaced"), "reason", "replaced" },
};

const struct act_kind *act_kind_at(unsigned i)
{
	return i < sizeof row / sizeof *row ? &row[i] : NULL;
}

const struct act_kind *act_kind_named(const char *name)
{
	const struct act_kind *first = NULL;
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++) {
		if (!strcmp(row[i].name, name))
			return &row[i];
		if (!first && !strcmp(row[i].kind, name))
			first = &row[i];
	}
	return first;
}

const struct act_kind *act_kind_typed(const char *word)
{
	for (const struct act_kind *k = row; k < row + sizeof row / sizeof *row; k++) {
		if (word_is(word, k->name) || word_is(word, k->verb) || word_is(word, _(k->verb))
		    || word_is(word, lang_plural(k->one, k->many, 1)))
			return k;
	}
	return NULL;
}

const struct act_kind *act_kind_of(const struct fields *event)
{
	const char *kind = fields_value(event, "kind");
	if (is_hand_back(event))
		return act_kind_named("handed_back");
	if (fields_are_reset(event))
		return act_kind_named("reset");
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++) {
		const char *value = row[i].field ? fields_value(event, row[i].field) : NULL;
		if (!strcmp(row[i].kind, kind)
		    && (!row[i].field || (value && !strcmp(value, row[i].word))))
			return &row[i];
	}
	return act_kind_named(kind);
}

bool act_is_gift(const struct act_kind *k)
{
	return !strcmp(k->name, "received") || !strcmp(k->kind, "medium_received");
}

bool act_gives_up(const struct act_kind *k)
{
	return !strcmp(k->name, "not_coming");
}

bool act_is_reset(const struct act_kind *k)
{
	return !strcmp(k->name, "reset");
}

bool act_is_edit(const struct act_kind *k)
{
	return !strcmp(k->name, ACT_EDIT);
}

bool act_can_edit(const struct form *s)
{
	return !strcmp(s->known.last_holder, s->member);
}

bool act_hands_back(const struct act_kind *k)
{
	return !strcmp(k->name, "handed_back");
}

bool act_hands_over(const struct act_kind *k)
{
	return !strcmp(k->kind, "made_available") && !act_hands_back(k);
}

bool act_is_exchange(const struct act_kind *k)
{
	return !strcmp(k->name, "replacement") || !strcmp(k->name, "replaced");
}

bool act_passes_on(const struct act_kind *k)
{
	return !strcmp(k->name, "passed_on");
}

bool act_is_with_partner(const struct form_known *k)
{
	return k->status.state == STATE_DISTRIBUTED
	       && k->status.recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
}

/* --- what comes next --- */

static bool is_here(const struct form *s)
{
	return !strcmp(s->known.status.holder, s->member) && s->known.status.has_arrived;
}

bool act_takes_away(const struct act_kind *k)
{
	return state_has_left(state_step(kind_by_name(k->kind))->next);
}

static bool can_come_back(const struct form_known *k)
{
	return k->status.state == STATE_DISTRIBUTED || k->status.state == STATE_LOST;
}

static bool is_refused_but_kept(const struct form *s)
{
	return s->known.status.state == STATE_REFUSED && !strcmp(s->known.status.holder, s->member);
}

static bool is_disk_elsewhere(const struct form *s)
{
	return *s->known.disk_holder && strcmp(s->known.disk_holder, s->member) != 0;
}

static bool is_expected(const struct form_known *k)
{
	return k->status.state == STATE_ANNOUNCED && !k->is_given_up;
}

/* Work and departures need the device. A wipe may be recorded before its arrival or after its
 * departure, and so may a lock, a training or a cost. */
static bool is_possible_where_it_is(const struct form *s, const struct act_kind *k)
{
	const struct kind *kind = kind_by_name(k->kind);
	const bool is_to_come = s->known.is_new || s->known.status.state <= STATE_ANNOUNCED;
	if (kind->tag == TRAC__EVENT__BODY_RETURNED)
		return can_come_back(&s->known);
	if (kind->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return *s->known.shipment || form_is_elsewhere(s);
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
	       && !act_warnings(s, k).text[WARNING_ALREADY_GONE];
}

bool act_applies(const struct form *s, const struct act_kind *k)
{
	const struct form_known *known = &s->known;
	if (k->group == ACT_GROUPS || !form_kind_fits(s, kind_by_name(k->kind)))
		return false;
	if (act_hands_back(k))
		return known->status.in_repair;
	if (act_passes_on(k))
		return act_is_with_partner(known);
	if (act_is_edit(k))
		return act_can_edit(s);
	if (act_gives_up(k))
		return is_expected(known);
	if (!strcmp(k->name, "unlocked"))
		return known->status.locks;
	if (!is_possible_where_it_is(s, k) || (act_is_reset(k) && !known->is_phone))
		return false;
	if (k->group == GROUP_ARRIVAL && is_here(s) && !state_has_left(known->status.state))
		return !strcmp(k->name, "refused") && known->status.state <= STATE_IDENTIFIED;
	if (!strcmp(k->name, "reserved"))
		return !known->is_reserved;
	return strcmp(k->name, "unreserved") || known->is_reserved;
}

bool act_needs_wipe(const struct form_known *k)
{
	return status_holds_data(&k->status) || k->status.erasure.is_below_level;
}

/* Names of acts that follow, the likeliest first. "=" says that all of it is answered. */
static const char *next_of(const struct form *s)
{
	const struct form_known *k = &s->known;
	char ignored[VERDICT_REASON_MAX];
	if (k->is_loose)
		return k->is_new || is_disk_elsewhere(s) ? "disk_received wiped disk_destroyed"
		       : k->status.data == DATA_FAILED ? "disk_destroyed wiped" : "wiped disk_destroyed";
	if (*k->shipment)
		return "arrived";
	if (act_is_with_partner(k))
		return "passed_on returned";
	if (is_refused_but_kept(s))
		return act_needs_wipe(k) ? "refused wiped recycled" : "refused recycled";
	if (state_has_left(k->status.state))
		return can_come_back(k) ? "returned received" : "received";
	if (!is_here(s))
		return is_expected(k) ? "received not_coming" : "received";
	if (status_holds_user_files(&k->status) && k->is_repaired && !k->status.is_tested
	    && !k->status.broken)
		return "=tested tested handed_back repaired";
	if (status_holds_user_files(&k->status))
		return k->status.is_tested && !k->status.broken ? "handed_back repaired"
						  : "repaired tested handed_back";
	if (act_needs_wipe(k) && k->status.erasure.method == METHOD_DESTRUCTION)
		return k->is_phone ? "disk_destroyed stored" : "disk_destroyed disk_removed stored";
	if (act_needs_wipe(k))
		return k->is_phone ? "reset wiped stored" : "wiped disk_removed stored";
	if (k->decision == TRAC__AUDIT_DECISION__PARTS || k->decision == TRAC__AUDIT_DECISION__WEEE)
		return "recycled dismantled";
	if (k->status.locks)
		return "unlocked stored dismantled";
	if (k->status.broken)
		return "repaired dismantled recycled";
	if (!k->status.type)
		return ACT_EDIT;
	if (!k->status.is_tested)
		return "=tested tested stored";
	if (k->status.in_repair)
		return "handed_back stored sold given";
	return !k->status.is_ready && !form_lacks(s, NULL, ignored) ? "=ready stored sold given"
	       : "sold given lent stored";
}

unsigned act_offers(const struct form *s, struct act_offer out[ACT_OFFERS_MAX])
{
	char list[100], *at = list, *word;
	unsigned count = 0;
	snprintf(list, sizeof list, "%s", next_of(s));
	while ((word = strsep(&at, " ")) != NULL && count < ACT_OFFERS_MAX) {
		const struct act_kind *k = act_kind_named(word + (*word == '='));
		out[count++] = *word != '=' ? (struct act_offer){ .kind = k }
			: !strcmp(k->name, "tested") ? (struct act_offer){ k, "failed", "" }
			: (struct act_offer){ k, "warranty_months", "6" };
	}
	return count;
}

/* --- what speaks against it --- */

static enum against say(struct buffer *why, enum against how, const char *text)
{
	write_format(why, "%s", text);
	return how;
}

static enum against against_place(const struct form *s, unsigned tag, struct buffer *why)
{
	const struct form_known *k = &s->known;
	const bool is_disk = tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED;
	const bool is_again = is_disk ? !k->is_new && data_is_left(k->status.data)
					&& !is_disk_elsewhere(s)
		: is_here(s) && !state_has_left(k->status.state);
	if (is_disk || tag == TRAC__EVENT__BODY_RECEIVED
	    || tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return is_again ? say(why, AGAINST_MUCH, _("already here")) : AGAINST_NOTHING;
	if (tag == TRAC__EVENT__BODY_RETURNED)
		return can_come_back(k) ? AGAINST_NOTHING
					: say(why, AGAINST_MUCH, _("has not left"));
	if (k->is_loose || tag == TRAC__EVENT__BODY_TRAINING_GIVEN
	    || tag == TRAC__EVENT__BODY_COST_RECORDED)
		return AGAINST_NOTHING;
	if (state_has_left(k->status.state))
		return say(why, AGAINST_MUCH, _("has already left"));
	return is_here(s) ? AGAINST_NOTHING : say(why, AGAINST_MUCH, _("not received yet"));
}

static enum against against_data(const struct form_known *k, unsigned tag, struct buffer *why)
{
	if (tag == TRAC__EVENT__BODY_TRANSFER_SENT && status_holds_data(&k->status))
		return say(why, AGAINST_LITTLE, _("the device would leave with its data still on "
						  "it"));
	if (tag == TRAC__EVENT__BODY_TRANSFER_SENT && k->status.erasure.is_below_level)
		return say(why, AGAINST_LITTLE, _(erasure_method_advice(k->status.erasure.method)));
	if (tag != TRAC__EVENT__BODY_DATA_ERASED)
		return AGAINST_NOTHING;
	if (status_holds_user_files(&k->status))
		return say(why, AGAINST_MUCH, _("a wipe would delete files that the device's user "
						"expects to keep"));
	if (k->status.data == DATA_ERASED && !k->status.doubts && !k->status.erasure.is_below_level)
		return say(why, AGAINST_MUCH, _("already wiped"));
	if (k->status.data == DATA_NO_MEDIUM || k->status.data == DATA_DESTROYED)
		return say(why, AGAINST_MUCH, _("has no disk"));
	return AGAINST_NOTHING;
}

static enum against against_work(const struct form *s, unsigned tag, struct buffer *why)
{
	const struct form_known *k = &s->known;
	const bool is_ready = tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
	char reason[VERDICT_REASON_MAX] = "";
	if (!is_ready && tag != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return AGAINST_NOTHING;
	if (k->status.broken) {
		write_format(why, "%s ", _("does not work:"));
		form_say_functions(k->status.broken, s->french, why);
		return is_ready ? AGAINST_MUCH : AGAINST_LITTLE;
	}
	if (!is_ready)
		return k->status.is_ready ? AGAINST_NOTHING
		       : say(why, AGAINST_LITTLE, _("the device is not declared refurbished, so it "
						    "has no warranty"));
	if (k->status.is_ready)
		return say(why, AGAINST_MUCH, _("already declared ready"));
	return form_lacks(s, NULL, reason) || !k->status.is_tested
	       ? say(why, AGAINST_MUCH, *reason ? reason : _("not tested"))
	       : AGAINST_NOTHING;
}

static enum against against_reservation(const struct form_known *known, const struct act_kind *k,
					struct buffer *why)
{
	if (k->field)
		return known->is_reserved ? AGAINST_NOTHING
		       : say(why, AGAINST_MUCH, _("is not reserved"));
	if (known->is_reserved)
		return say(why, AGAINST_MUCH, _("already reserved"));
	return known->status.locks ? say(why, AGAINST_MUCH, _("locked: the donor must unlock the device"))
	       : AGAINST_NOTHING;
}

struct warnings act_warnings(const struct form *s, const struct act_kind *k)
{
	const int mode = k->field ? word_value(&trac__mode__descriptor, k->word) : 0;
	const Trac__MadeAvailable hand_over = { .mode = (Trac__Mode)(mode > 0 ? mode : 0),
						.to_owner = act_hands_back(k) };
	if (act_gives_up(k))
		return (struct warnings){ 0 };
	return warnings_find(&s->known.status, s->member, kind_by_name(k->kind), &hand_over);
}

enum against act_against(const struct form *s, const struct act_kind *k, struct buffer *why)
{
	const unsigned tag = kind_by_name(k->kind)->tag;
	if (!strcmp(k->name, "unlocked"))      /* also after it has left */
		return s->known.status.locks ? AGAINST_NOTHING : say(why, AGAINST_MUCH, _("is not locked"));
	if (act_is_edit(k))
		return act_can_edit(s) ? AGAINST_NOTHING
		       : say(why, AGAINST_MUCH, *s->known.last_holder ? _("held by another workshop")
								      : _("not received yet"));
	if (act_gives_up(k))
		return is_expected(&s->known) ? AGAINST_NOTHING
					      : say(why, AGAINST_MUCH, _("is not expected"));
	if (act_is_reset(k) && !s->known.is_phone)
		return say(why, AGAINST_MUCH, _("is not a phone or a tablet"));
	if (act_passes_on(k) && !act_is_with_partner(&s->known))
		return say(why, AGAINST_MUCH, _("is not with a partner"));
	const struct warnings w = act_warnings(s, k);
	warnings_describe(&w, why);
	if (w.text[WARNING_NOT_WORKING]) {
		write_format(why, "%s", _(": "));
		form_say_functions(s->known.status.broken, s->french, why);
	}
	if (warnings_first(&w) != WARNING_COUNT)
		return AGAINST_MUCH;
	enum against how = warnings_concern(kind_by_tag(tag)) ? AGAINST_NOTHING
			   : against_place(s, tag, why);
	if (how == AGAINST_NOTHING && tag == TRAC__EVENT__BODY_RESERVED)
		return against_reservation(&s->known, k, why);
	if (how == AGAINST_NOTHING && act_hands_back(k))
		return s->known.status.in_repair ? how : say(why, AGAINST_MUCH,
			_("the device is not here for an after-sales repair"));
	if (how == AGAINST_NOTHING)
		how = against_data(&s->known, tag, why);
	return how == AGAINST_NOTHING ? against_work(s, tag, why) : how;
}
