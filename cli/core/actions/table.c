/* The table of the actions that have a form. */
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"

/* xgettext extracts both forms from the calls of this macro. */
#define ngettext(single, several) .one = (single), .many = (several)
#define ROW(name, event, group, ...) \
	[ACTION_##name] = { ACTION_##name, TRAC__EVENT__BODY_##event, GROUP_##group, __VA_ARGS__ }

static const struct action_type table[ACTIONS_WITH_FORM] = {
	ROW(RECEIVED, RECEIVED, ARRIVAL, N_("Receive"), ngettext("Received", "Received"),
	    .is_gift = true),
	ROW(WIPED, DATA_ERASED, DISKS, N_("Wipe"), ngettext("Wiped", "Wiped")),
	ROW(RESET, DATA_ERASED, DISKS, N_("Factory reset"),
	    ngettext("Reset to factory settings", "Reset to factory settings"),
	    .field = "technique", .word = "factory_reset"),
	ROW(TESTED, TESTED, WORK, N_("Test"), ngettext("Tested", "Tested")),
	ROW(REPAIRED, REPAIRED, WORK, N_("Repair"), ngettext("Repaired", "Repaired")),
	ROW(READY, REFURBISHED_DECLARED, WORK, N_("Declare ready"),
	    ngettext("Refurbished, ready", "Refurbished, ready")),
	ROW(STORED, STOCKED, WORK, N_("Store"), ngettext("Put away", "Put away"),
	    .takes_shelf = true),
	ROW(SOLD, MADE_AVAILABLE, DEPARTURE, N_("Sell"), ngettext("Sold", "Sold"), .field = "mode",
	    .word = "solidarity_sale", .hands_over = true, .takes_request = true),
	ROW(GIVEN, MADE_AVAILABLE, DEPARTURE, N_("Give"), ngettext("Given", "Given"),
	    .field = "mode", .word = "donation", .hands_over = true, .takes_request = true),
	ROW(LENT, MADE_AVAILABLE, DEPARTURE, N_("Lend"), ngettext("Lent", "Lent"), .field = "mode",
	    .word = "loan", .hands_over = true, .takes_request = true, .takes_due = true),
	ROW(SENT, TRANSFER_SENT, DEPARTURE, N_("Transfer"),
	    ngettext("Sent to a workshop", "Sent to a workshop")),
	ROW(RECYCLED, WEEE_HANDED_OVER, DEPARTURE, N_("Recycle"),
	    ngettext("Gone to recycling", "Gone to recycling")),
	ROW(DISMANTLED, DISMANTLED, DEPARTURE, N_("Dismantle"),
	    ngettext("Taken apart", "Taken apart")),
	ROW(DISK_REMOVED, MEDIUM_REMOVED, DISKS, N_("Remove a disk"),
	    ngettext("Disk taken out", "Disks taken out")),
	ROW(DISK_DESTROYED, MEDIUM_DESTROYED, DISKS, N_("Destroy a disk"),
	    ngettext("Disk destroyed", "Disks destroyed")),
	ROW(RETURNED, RETURNED, ARRIVAL, N_("Take back"), ngettext("Came back", "Came back"),
	    .takes_shelf = true),
	ROW(HANDED_BACK, MADE_AVAILABLE, DEPARTURE, N_("Hand back"),
	    ngettext("Handed back to its user", "Handed back to their users"), .field = "to_owner",
	    .word = "yes"),
	ROW(LOST, LOST, OTHER, N_("Report a loss or theft"),
	    ngettext("Lost or stolen", "Lost or stolen")),
	ROW(ARRIVED, TRANSFER_RECEIVED, ARRIVAL, N_("Receive from a workshop"),
	    ngettext("Arrived from a workshop", "Arrived from a workshop")),
	ROW(SORTED, AUDITED, WORK, N_("Examine"), ngettext("Sorted", "Sorted"),
	    .host = &table[ACTION_TESTED]),
	/* Only trac scan describes a device. Pages edit it. */
	ROW(DESCRIBED, IDENTIFIED, NONE, N_("Edit"), ngettext("Described", "Described")),
	ROW(EDITED, IDENTIFIED, WORK, N_("Edit"), ngettext("Edited", "Edited")),
	ROW(UPGRADED, UPGRADED, WORK, N_("Upgrade"), ngettext("Upgraded", "Upgraded")),
	ROW(INSTALLED, OS_INSTALLED, WORK, N_("Install a system"),
	    ngettext("System installed", "Systems installed"), .host = &table[ACTION_READY]),
	ROW(GRADED, GRADED, WORK, N_("Give a grade"), ngettext("Graded", "Graded"),
	    .host = &table[ACTION_READY]),
	ROW(RESERVED, RESERVED, DEPARTURE, N_("Reserve"), ngettext("Reserved", "Reserved"),
	    .takes_request = true, .takes_shelf = true),
	ROW(SOLD_DEAR, MADE_AVAILABLE, DEPARTURE, N_("Sell at the market price"),
	    ngettext("Sold at the market price", "Sold at the market price"), .field = "mode",
	    .word = "market_sale", .hands_over = true, .takes_request = true,
	    .host = &table[ACTION_SOLD]),
	ROW(RENTED, MADE_AVAILABLE, DEPARTURE, N_("Rent out"), ngettext("Rented out", "Rented out"),
	    .field = "mode", .word = "rental", .hands_over = true, .takes_request = true,
	    .takes_due = true, .host = &table[ACTION_LENT]),
	ROW(REFUSED, INTAKE_REFUSED, ARRIVAL, N_("Refuse"), ngettext("Refused", "Refused")),
	ROW(NOT_COMING, RECEIVED, ARRIVAL, N_("Will not come"),
	    ngettext("Reported missing", "Reported missing"), .field = "discrepancy",
	    .word = "missing"),
	ROW(TAUGHT, TRAINING_GIVEN, OTHER, N_("Train its user"),
	    ngettext("Training given to the device's user",
		     "Training given to the devices' users")),
	ROW(DISK_RECEIVED, MEDIUM_RECEIVED, ARRIVAL, N_("Receive as a loose disk"),
	    ngettext("Disk received", "Disks received"), .is_gift = true),
	ROW(COST, COST_RECORDED, OTHER, N_("Add a cost"),
	    ngettext("Cost recorded", "Cost recorded")),
	ROW(LOCKED, LOCKED, WORK, N_("Report a lock"), ngettext("Found locked", "Found locked")),
	ROW(UNLOCKED, UNLOCKED, WORK, N_("Release the lock"), ngettext("Unlocked", "Unlocked")),
	ROW(UNRESERVED, RESERVED, DEPARTURE, N_("Cancel the reservation"),
	    ngettext("No longer reserved", "No longer reserved"), .field = "cancelled",
	    .word = "yes"),
	ROW(PASSED_ON, MADE_AVAILABLE, DEPARTURE, N_("Handed to the household"),
	    ngettext("Passed on by the partner", "Passed on by the partner"),
	    .field = "recipient_type", .word = "final_user", .hands_over = true,
	    .takes_request = true),
	ROW(DISK_CHANGED, UPGRADED, DISKS, N_("Change the disk"),
	    ngettext("Disk changed", "Disks changed"), .field = "component", .word = "disk"),
	ROW(DISK_FOUND, IDENTIFIED, DISKS, N_("Add a disk that was found"),
	    ngettext("Further disk found", "Further disks found")),
	/* One action records both halves of a replacement: see ANSWER_REPLACES. */
	ROW(REPLACEMENT, MADE_AVAILABLE, NONE, N_("Replace"),
	    ngettext("Handed over as a replacement", "Handed over as replacements"),
	    .hands_over = true),
	ROW(REPLACED, RETURNED, NONE, N_("Replace"), ngettext("Replaced", "Replaced"),
	    .field = "reason", .word = "replaced"),
};

const struct action_type *action_get(enum action_id id)
{
	return id < ACTIONS_WITH_FORM ? &table[id] : NULL;
}

const struct action_type *action_alternative(const struct action_type *action)
{
	/* The form of a declaration has the questions of the actions that it hosts. */
	if (action->id == ACTION_READY || action->host == &table[ACTION_READY])
		return NULL;
	for (const struct action_type *a = table; a < table + ACTIONS_WITH_FORM; a++) {
		if (a->host == action)
			return a;
	}
	return action->host;
}

const struct kind *action_kind(const struct action_type *action)
{
	return kind_by_tag(action->tag);
}

const struct action_type *action_named(const char *name)
{
	const struct action_type *found = action_get(activity_parse_name(name));
	const struct kind *kind = kind_by_name(name);
	for (enum action_id id = 0; !found && kind && id < ACTIONS_WITH_FORM; id++)
		found = table[id].tag == kind->tag ? &table[id] : NULL;
	return found;
}

const struct action_type *action_of_event(const struct fields *event)
{
	const char *kind = fields_value(event, "kind");
	if (is_hand_back(event))
		return &table[ACTION_HANDED_BACK];
	if (fields_are_reset(event))
		return &table[ACTION_RESET];
	for (const struct action_type *a = table; a < table + ACTIONS_WITH_FORM; a++) {
		const char *value = a->field ? fields_value(event, a->field) : NULL;
		if (action_kind(a) == kind_by_name(kind)
		    && (!a->field || (value && !strcmp(value, a->word))))
			return a;
	}
	return action_named(kind);
}

bool action_takes_away(const struct action_type *action)
{
	return state_has_left(state_step(action_kind(action))->next);
}

bool action_has_delivery_note(const struct action_type *action)
{
	return action->hands_over || action->id == ACTION_SENT;
}
