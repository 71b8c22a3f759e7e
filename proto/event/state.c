/*
 * The table of states: in which states each kind of event is foreseen, and which state follows. A
 * device that arrived with its identifiers may be audited or erased without a separate
 * identification, and stock may be moved between shelves.
 */
#include "proto/event/state.h"

#include <assert.h>

#include "proto/event/event.h"

#define BIT(name) (1u << STATE_##name)
#define FINAL (BIT(REFUSED) | BIT(DISMANTLED) | BIT(WEEE) | BIT(LOST))
#define WORKED (BIT(IDENTIFIED) | BIT(AUDITED) | BIT(IN_WORK) | BIT(REFURBISHED) | BIT(STOCKED) \
		| BIT(RESERVED) | BIT(RETURNED))
#define ANY UINT32_MAX
/* No change of state; proto/history has other effects. */
#define STAYS STATE_UNKNOWN

#define NONE CUSTODY_NONE
#define TAKE CUSTODY_TAKE
#define HOLD CUSTODY_HOLD

/* In the order of the tags. */
static const struct {
	unsigned tag;
	struct step step;
} steps[KIND_COUNT] = {
	{ TRAC__EVENT__BODY_DONATION_ANNOUNCED, {
		/* a device may be donated again after an earlier life */
		BIT(UNKNOWN) | BIT(DISTRIBUTED) | FINAL, BIT(DISTRIBUTED) | FINAL,
		STATE_ANNOUNCED, NONE } },
	{ TRAC__EVENT__BODY_COLLECTED, {
		BIT(UNKNOWN) | BIT(ANNOUNCED), 0, STATE_COLLECTED, TAKE } },
	{ TRAC__EVENT__BODY_RECEIVED, {
		BIT(UNKNOWN) | BIT(ANNOUNCED) | BIT(COLLECTED), 0, STATE_RECEIVED, TAKE } },
	{ TRAC__EVENT__BODY_IDENTIFIED, {
		/* every report of a wiping tool is an inventory, at any stage of the work */
		BIT(RECEIVED) | BIT(ANNOUNCED) | WORKED, WORKED, STATE_IDENTIFIED, HOLD } },
	{ TRAC__EVENT__BODY_INTAKE_REFUSED, {
		BIT(RECEIVED) | BIT(IDENTIFIED), 0, STATE_REFUSED, HOLD } },
	{ TRAC__EVENT__BODY_AUDITED, {
		BIT(RECEIVED) | BIT(IDENTIFIED) | BIT(RETURNED), 0, STATE_AUDITED, HOLD } },
	{ TRAC__EVENT__BODY_DATA_ERASED, {
		BIT(RECEIVED) | BIT(IDENTIFIED) | BIT(AUDITED) | BIT(IN_WORK) | BIT(RETURNED),
		/* erasure may come before the audit, which is foreseen in these states */
		BIT(UNKNOWN) | BIT(ANNOUNCED) | BIT(RECEIVED) | BIT(IDENTIFIED) | BIT(RETURNED),
		STATE_IN_WORK, NONE } },
	{ TRAC__EVENT__BODY_MEDIUM_REMOVED, {
		BIT(IDENTIFIED) | BIT(AUDITED) | BIT(IN_WORK), BIT(IDENTIFIED),
		STATE_IN_WORK, NONE } },
	{ TRAC__EVENT__BODY_MEDIUM_DESTROYED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_REPAIRED, {
		BIT(AUDITED) | BIT(IN_WORK) | BIT(RETURNED), 0, STATE_IN_WORK, HOLD } },
	{ TRAC__EVENT__BODY_UPGRADED, {
		BIT(AUDITED) | BIT(IN_WORK), 0, STATE_IN_WORK, HOLD } },
	{ TRAC__EVENT__BODY_OS_INSTALLED, {
		BIT(AUDITED) | BIT(IN_WORK), 0, STATE_IN_WORK, HOLD } },
	{ TRAC__EVENT__BODY_TESTED, {
		BIT(AUDITED) | BIT(IN_WORK) | BIT(RETURNED), 0, STATE_IN_WORK, HOLD } },
	{ TRAC__EVENT__BODY_GRADED, {
		BIT(IN_WORK) | BIT(REFURBISHED), 0, STAYS, HOLD } },
	{ TRAC__EVENT__BODY_REFURBISHED_DECLARED, {
		BIT(AUDITED) | BIT(IN_WORK) | BIT(RETURNED), 0, STATE_REFURBISHED, HOLD } },
	/* A device stays reserved when its shelf is counted. */
	{ TRAC__EVENT__BODY_STOCKED, {
		BIT(REFURBISHED) | BIT(AUDITED) | BIT(STOCKED) | BIT(RESERVED), BIT(RESERVED),
		STATE_STOCKED, HOLD } },
	{ TRAC__EVENT__BODY_TRANSFER_SENT, {
		BIT(RECEIVED) | BIT(IDENTIFIED) | BIT(AUDITED) | BIT(IN_WORK) | BIT(REFURBISHED)
		| BIT(STOCKED) | BIT(RETURNED), 0, STATE_IN_TRANSFER, HOLD } },
	/* proto/history restores the state before the shipment */
	{ TRAC__EVENT__BODY_TRANSFER_RECEIVED, { BIT(IN_TRANSFER), 0, STAYS, TAKE } },
	{ TRAC__EVENT__BODY_NEED_REQUESTED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_RESERVED, {
		BIT(STOCKED) | BIT(REFURBISHED), 0, STATE_RESERVED, NONE } },
	{ TRAC__EVENT__BODY_MADE_AVAILABLE, {
		BIT(STOCKED) | BIT(RESERVED) | BIT(REFURBISHED), 0, STATE_DISTRIBUTED, HOLD } },
	{ TRAC__EVENT__BODY_RETURNED, { BIT(DISTRIBUTED), 0, STATE_RETURNED, TAKE } },
	{ TRAC__EVENT__BODY_TRAINING_GIVEN, {
		BIT(DISTRIBUTED) | BIT(UNKNOWN), 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_SATISFACTION_RECORDED, {
		BIT(DISTRIBUTED) | BIT(UNKNOWN), 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_DISMANTLED, {
		BIT(AUDITED) | BIT(RETURNED), 0, STATE_DISMANTLED, HOLD } },
	{ TRAC__EVENT__BODY_WEEE_HANDED_OVER, {
		BIT(AUDITED) | BIT(IN_WORK) | BIT(REFURBISHED) | BIT(STOCKED) | BIT(RESERVED)
		| BIT(RETURNED) | BIT(DISMANTLED), 0, STATE_WEEE, HOLD } },
	{ TRAC__EVENT__BODY_LOST, { ~FINAL, 0, STATE_LOST, HOLD } },
	{ TRAC__EVENT__BODY_IDENTITY_LINKED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_CORRECTED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_COST_RECORDED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_MEDIUM_RECEIVED, { ANY, 0, STAYS, NONE } },
	/* Released nodes do not know these kinds, and must compute the same states and cycles. */
	{ TRAC__EVENT__BODY_LOCKED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_UNLOCKED, { ANY, 0, STAYS, NONE } },
	{ TRAC__EVENT__BODY_RECEIPT_ISSUED, { ANY, 0, STAYS, NONE } },
};

static const struct step nothing = { ANY, 0, STAYS, NONE };

const struct step *state_step(const struct kind *k)
{
	if (!k)
		return &nothing;
	unsigned at = k->tag - steps[0].tag;
	assert(at < KIND_COUNT && steps[at].tag == k->tag);
	return &steps[at].step;
}

bool state_is_final(enum life_state s)
{
	return (1u << s & FINAL) != 0;
}

bool state_has_left(enum life_state s)
{
	return s == STATE_DISTRIBUTED || s == STATE_IN_TRANSFER || state_is_final(s);
}

enum movement kind_movement(const struct kind *k)
{
	const struct step *step = state_step(k);
	if (step->custody == CUSTODY_TAKE)
		return MOVEMENT_ARRIVAL;
	if (state_has_left(step->next))
		return MOVEMENT_DEPARTURE;
	if (step->next > STATE_ANNOUNCED)
		return MOVEMENT_WORK;
	switch (k ? k->tag : 0) {
	case TRAC__EVENT__BODY_MEDIUM_DESTROYED:
	case TRAC__EVENT__BODY_GRADED:
	case TRAC__EVENT__BODY_LOCKED:
	case TRAC__EVENT__BODY_UNLOCKED:
		return MOVEMENT_WORK;
	case TRAC__EVENT__BODY_DONATION_ANNOUNCED:
	case TRAC__EVENT__BODY_TRAINING_GIVEN:
	case TRAC__EVENT__BODY_SATISFACTION_RECORDED:
		return MOVEMENT_OUTSIDE;
	default:
		return MOVEMENT_NONE;
	}
}

static const struct {
	const char *name, *label, *label_fr;
} states[] = {
	[STATE_UNKNOWN] = { "unknown", "unknown", "inconnu" },
	[STATE_ANNOUNCED] = { "announced", "announced", "annoncé" },
	[STATE_COLLECTED] = { "collected", "being collected", "en collecte" },
	[STATE_RECEIVED] = { "received", "received", "reçu" },
	[STATE_IDENTIFIED] = { "identified", "identified", "identifié" },
	[STATE_AUDITED] = { "audited", "audited", "audité" },
	[STATE_IN_WORK] = { "in_work", "in work", "en remise en état" },
	[STATE_REFURBISHED] = { "refurbished", "refurbished", "déclaré reconditionné" },
	[STATE_STOCKED] = { "stocked", "in stock", "en stock" },
	[STATE_RESERVED] = { "reserved", "reserved", "réservé" },
	[STATE_IN_TRANSFER] = { "in_transfer", "in transfer", "en route" },
	[STATE_DISTRIBUTED] = { "distributed", "made available", "remis" },
	[STATE_RETURNED] = { "returned", "returned", "revenu" },
	[STATE_REFUSED] = { "refused", "refused at intake", "refusé" },
	[STATE_DISMANTLED] = { "dismantled", "dismantled for parts", "démonté pour pièces" },
	[STATE_WEEE] = { "weee", "waste (WEEE)", "DEEE" },
	[STATE_LOST] = { "lost", "lost or stolen", "perdu ou volé" },
};

const char *life_state_name(enum life_state s)
{
	assert(s < sizeof states / sizeof *states);
	return states[s].name;
}

const char *life_state_label(enum life_state s, bool fr)
{
	assert(s < sizeof states / sizeof *states);
	return fr ? states[s].label_fr : states[s].label;
}

bool event_goes_to_intermediary(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	       && e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
}

bool hand_over_continues(const Trac__MadeAvailable *last, const Trac__MadeAvailable *next)
{
	return last->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY
	       || (mode_is_lent(last->mode) && !mode_is_lent(next->mode));
}

static const struct {
	const char *name, *label, *label_fr;
} names[] = {
	[DATA_UNKNOWN] = { "unknown", "unknown", "à vérifier" },
	[DATA_NO_MEDIUM] = { "no_medium", "no storage medium", "sans disque" },
	[DATA_TO_ERASE] = { "to_erase", "to be erased", "à effacer" },
	[DATA_ERASED] = { "erased", "erased", "effacé" },
	[DATA_DESTROYED] = { "destroyed", "destroyed", "détruit" },
	[DATA_DOUBTED] = { "doubtful", "ERASURE IN DOUBT", "EFFACEMENT DOUTEUX" },
	[DATA_FAILED] = { "failed", "erasure failed", "échec de l'effacement" },
	[DATA_WEAK] = { "below_level", "WIPE TOO WEAK", "EFFACEMENT INSUFFISANT" },
};

const char *data_state_name(enum data_state s)
{
	assert(s < sizeof names / sizeof *names);
	return names[s].name;
}

const char *data_state_label(enum data_state s, bool fr)
{
	assert(s < sizeof names / sizeof *names);
	return fr ? names[s].label_fr : names[s].label;
}

bool data_is_left(enum data_state d)
{
	return d == DATA_TO_ERASE || d == DATA_FAILED || d == DATA_WEAK;
}

bool data_is_gone(enum data_state d)
{
	return d == DATA_ERASED || d == DATA_DESTROYED || d == DATA_NO_MEDIUM;
}

enum data_state data_worse(enum data_state a, enum data_state b)
{
	static const int rank[] = {
		[DATA_NO_MEDIUM] = 0, [DATA_DESTROYED] = 1, [DATA_ERASED] = 2, [DATA_DOUBTED] = 3,
		[DATA_UNKNOWN] = 4,   [DATA_WEAK] = 5,      [DATA_TO_ERASE] = 6, [DATA_FAILED] = 7,
	};
	return rank[b] > rank[a] ? b : a;
}
