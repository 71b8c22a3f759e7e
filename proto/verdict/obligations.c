/* Decides which verdicts are breaches of an obligation, and which event causes each. */
#include "proto/verdict/verdict.h"

#include "proto/event/law.h"

/* The rules that bind a workshop or a donor. The others only classify a device. */
static const struct {
	enum rule rule;
	unsigned due_at; /* the kind of event from which on the rule must hold */
} obligations[] = {
	{ RULE_REFURBISHED, TRAC__EVENT__BODY_REFURBISHED_DECLARED },
	{ RULE_DONOR_ERASURE, TRAC__EVENT__BODY_MADE_AVAILABLE },
	{ RULE_DONOR_ERASURE, TRAC__EVENT__BODY_WEEE_HANDED_OVER },
	{ RULE_PRICE_CAP, TRAC__EVENT__BODY_MADE_AVAILABLE },
	{ RULE_UNIT_VALUE, TRAC__EVENT__BODY_DONATION_ANNOUNCED },
};
#define OBLIGATIONS (sizeof obligations / sizeof *obligations)

/* Returns the obligations that an event makes due, as bits by enum rule. */
static unsigned find_due(const struct life_line *line)
{
	unsigned due = 0;
	for (size_t i = 0; i < OBLIGATIONS && line_counts(line) && !line->handed_back; i++) {
		if (obligations[i].due_at == line->input->event->body_case)
			due |= 1u << obligations[i].rule;
	}
	return due;
}

unsigned obligations_broken(const struct life *l, unsigned cycle,
			    const struct verdict all[RULE_COUNT])
{
	unsigned due = 0, failed = 0;
	for (unsigned i = 0; i < l->line_count; i++)
		due |= life_line_cycle(l, i) == cycle ? find_due(&l->line[i]) : 0;
	/* A defect that is found later withdraws the declaration. */
	if (cycle + 1 == l->cycle_count && !life_is_declared(l))
		due &= ~(1u << RULE_REFURBISHED);
	for (unsigned r = 0; r < RULE_COUNT; r++)
		failed |= (unsigned)(all[r].truth == FALSE_) << r;
	return due & failed;
}

unsigned obligations_broken_by(const struct lives *all, const struct parts *p, const struct life *l,
			       const struct life_line *line)
{
	const unsigned due = find_due(line);
	const unsigned cycle = life_line_cycle(l, (unsigned)(line - l->line));
	const struct judged j = { .lives = all, .parts = p, .life = l, .cycle = cycle };
	struct verdict verdicts[RULE_COUNT];
	if (!due || cycle >= l->cycle_count)
		return 0;
	verdicts_judge_as(&j, true, verdicts);
	/* A declaration needs positive evidence. */
	const bool is_unfounded = verdicts[RULE_REFURBISHED].truth != TRUE_;
	unsigned broken = (unsigned)is_unfounded << RULE_REFURBISHED;
	for (const struct verdict *v = verdicts; v < verdicts + RULE_COUNT; v++) {
		for (unsigned i = 0; i < v->count && i < VERDICT_EVENTS_MAX; i++)
			broken |= (unsigned)(v->truth == FALSE_ && v->event[i] == line->input)
				  << v->rule;
	}
	return due & broken;
}

unsigned obligations_broken_alone(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return 0;
	const Trac__DonationAnnounced *gift = e->donation_announced;
	const int64_t limit = law_value("unit_value_max", event_day(e), NULL);
	const bool is_above = donor_is_public(gift->donor_type) && limit >= 0
			      && gift->unit_value_cents > limit;
	return (unsigned)is_above << RULE_UNIT_VALUE;
}
