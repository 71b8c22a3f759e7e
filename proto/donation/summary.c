/* Decides what became of each device, and computes the numbers that a donor is shown. */
#include <string.h>

#include "proto/donation/internal.h"
#include "proto/verdict/verdict.h"

/* --- One device --- */

/* The legal rules also read the announcement that listed the device under another serial number. */
static struct judged judged_by_law(const struct donation *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	return (struct judged){ .lives = p->lives,
				.parts = p->parts,
				.life = l,
				.cycle = d->cycle,
				.listed = d->listed_life != l ? d->listed_life : NULL };
}

void donor_verdicts(const struct donation *p, const struct donor_device *d,
		    struct verdict out[RULE_COUNT])
{
	const struct judged j = judged_by_law(p, d);
	verdicts_judge_as(&j, false, out);
}

static void apply_legal_rules(const struct donation *p, struct donor_device *d)
{
	const struct judged j = judged_by_law(p, d);
	struct verdict verdict[RULE_COUNT];
	struct origin origin;
	verdicts_judge_as(&j, true, verdict);
	for (unsigned i = 0; i < RULE_COUNT; i++)
		d->truth[i] = verdict[i].truth;
	if (!d->reuse || d->truth[RULE_REUSE_TARGET] != UNDETERMINED
	    || d->truth[RULE_PUBLIC_DONATION] != TRUE_ || reuse_covers_type(j.life->type) != TRUE_)
		return;
	origin_find(&j, &origin);
	d->lacks_year = !origin.service_at;
}

static enum donor_fate find_fate(const struct donation *p, const struct donor_device *d)
{
	static const enum donor_fate of_state[STATE_LOST + 1] = {
		[STATE_IN_TRANSFER] = DONOR_IN_TRANSIT,
		[STATE_RETURNED] = DONOR_RETURNED,
		[STATE_REFUSED] = DONOR_REFUSED,
		[STATE_DISMANTLED] = DONOR_DISMANTLED,
		[STATE_WEEE] = DONOR_WASTE,
		[STATE_LOST] = DONOR_LOST,
	};
	const struct life *l = &p->lives->life[d->life];
	if (d->state <= STATE_COLLECTED)
		return DONOR_NOT_ARRIVED;
	/* A device in after-sales still belongs to its user. */
	if (d->state == STATE_DISTRIBUTED || (d->cycle + 1 == l->cycle_count && l->in_repair))
		return l->cycle[d->cycle].distributed ? DONOR_WITH_USER : DONOR_WITH_ORGANISATION;
	if (d->cycle + 1 == l->cycle_count && life_is_ready(l))
		return DONOR_READY;
	return of_state[d->state] ? of_state[d->state] : DONOR_IN_WORK;
}

static const struct life_line *find_decision(const struct life *l, const struct donor_device *d)
{
	const struct cycle *c = &l->cycle[d->cycle];
	if (d->fate == DONOR_WITH_USER)
		return &l->line[c->distributed_at];
	/* A hand-over to an organisation does not end the cycle. */
	const struct life_line *hand_over = life_hand_over(l, d->cycle);
	if (d->fate == DONOR_WITH_ORGANISATION && hand_over)
		return hand_over;
	return c->ended_at >= 0 && d->state == c->fate ? &l->line[c->ended_at] : NULL;
}

void device_evaluate(const struct donation *p, struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	d->fate = find_fate(p, d);
	d->decided = find_decision(l, d);
	if (d->cycle + 1 == l->cycle_count && !state_is_final(l->state))
		d->locks = life_locks(l, l->cycle_count);
	if (d->fate != DONOR_NOT_ARRIVED || !d->announcement)
		apply_legal_rules(p, d);
	erasure_evaluate(p, d);
	if (d->outcome == OUTCOME_ABSENT)
		d->locks = 0;
}

bool donor_fate_is_reuse(enum donor_fate fate)
{
	return fate == DONOR_WITH_USER || fate == DONOR_WITH_ORGANISATION || fate == DONOR_READY;
}

bool donor_counts(const struct donor_device *d)
{
	return d->reuse && d->truth[RULE_REUSE_TARGET] == TRUE_;
}

/* --- Workshops --- */

/* A member that only passed a device on has not worked on it. */
static bool is_work(const struct life_line *line)
{
	const Trac__Event__BodyCase kind = line->input->event->body_case;
	static const Trac__Event__BodyCase work[] = {
		TRAC__EVENT__BODY_IDENTIFIED,
		TRAC__EVENT__BODY_AUDITED,
		TRAC__EVENT__BODY_DATA_ERASED,
		TRAC__EVENT__BODY_MEDIUM_DESTROYED,
		TRAC__EVENT__BODY_REPAIRED,
		TRAC__EVENT__BODY_UPGRADED,
		TRAC__EVENT__BODY_TESTED,
		TRAC__EVENT__BODY_OS_INSTALLED,
		TRAC__EVENT__BODY_REFURBISHED_DECLARED,
		TRAC__EVENT__BODY_DISMANTLED,
	};
	bool is_listed = false;
	for (size_t i = 0; i < sizeof work / sizeof *work; i++)
		is_listed |= kind == work[i];
	return is_listed && line_counts(line);
}

static bool has_member(const char *const *member, unsigned count, const char *name)
{
	unsigned i = 0;
	while (i < count && strcmp(member[i], name) != 0)
		i++;
	return i < count;
}

unsigned donor_workshops(const struct donation *p, const char **member, unsigned most)
{
	unsigned count = 0;
	for (const struct donor_device *d = p->device; d < p->device + p->count; d++) {
		const struct life *l = &p->lives->life[d->life];
		for (unsigned i = 0; i < l->line_count && count < most; i++) {
			const char *author = l->line[i].input->author;
			if (l->line[i].cycle == d->cycle && is_work(&l->line[i])
			    && !has_member(member, count, author))
				member[count++] = author;
		}
	}
	return count;
}

/* --- Summaries --- */

unsigned donor_count_troubles(const unsigned count[TROUBLES], unsigned troubles)
{
	unsigned sum = 0;
	for (unsigned i = 0; i < TROUBLES; i++)
		sum += troubles & 1u << i ? count[i] : 0;
	return sum;
}

uint64_t donor_round_estimate(uint64_t value)
{
	uint64_t unit = 1;
	while (value / unit >= 100)
		unit *= 10;
	return (value + unit / 2) / unit * unit;
}

static void add_trouble(unsigned count[TROUBLES], unsigned troubles, unsigned devices)
{
	for (unsigned i = 0; i < TROUBLES; i++)
		count[i] += troubles & 1u << i ? devices : 0;
}

/* A dispute or a disk with data needs more attention than its place in the enum suggests. */
static unsigned find_worst(unsigned troubles)
{
	const unsigned worst = troubles & -troubles;
	if (worst < TROUBLE_ABSENT)
		return worst;
	if (troubles & TROUBLE_DISPUTED)
		return TROUBLE_DISPUTED;
	return troubles & TROUBLE_WAITING ? TROUBLE_WAITING : worst;
}

static unsigned count_wipes(const struct life *l, unsigned cycle)
{
	unsigned count = 0;
	for (const struct life_line *line = NULL; (line = donor_next_erasure(l, cycle, line));) {
		const Trac__Event *e = line->input->event;
		count += e->body_case == TRAC__EVENT__BODY_DATA_ERASED
			 && erasure_succeeded(e->data_erased);
	}
	return count;
}

static bool has_arrived_in_year(const struct donation *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	const int arrival = l->cycle[d->cycle].collected_at;
	unsigned year = p->choice.year, month;
	if (choice_has_year(&p->choice) && arrival >= 0)
		line_month(&l->line[arrival], &year, &month);
	return year == p->choice.year;
}

static void summarise_arrival(const struct donation *p, const struct donor_device *d,
			      struct donor_summary *s)
{
	const struct life *l = &p->lives->life[d->life];
	const bool is_unproved = d->outcome == OUTCOME_LEFT || d->outcome == OUTCOME_UNPROVED;
	const bool has_left = d->fate == DONOR_WITH_USER || d->fate == DONOR_WITH_ORGANISATION
			      || d->fate == DONOR_WASTE || d->fate == DONOR_LOST;
	s->arrived = 1;
	s->type[(unsigned)l->type < LOT_TYPES ? l->type : 0] = 1;
	s->left_unproved = d->outcome == OUTCOME_LEFT || (is_unproved && has_left);
	s->extra = !d->is_expected;
	s->arrived_in_year = has_arrived_in_year(p, d);
	s->earlier = d->is_earlier;
	s->with_disk = d->outcome > OUTCOME_NO_DISK;
	s->clean = d->outcome == OUTCOME_ERASED;
	s->disks_erased = s->clean ? d->disks_erased : 0;
	s->disks_back = s->clean ? d->disks_back : 0;
	s->disks_new = s->clean ? d->disks_new : 0;
	s->wipes = count_wipes(l, d->cycle);
	for (unsigned i = 0; i < CAVEATS; i++)
		s->caveat[i] = d->caveats >> i & 1;
	s->used = donor_fate_is_reuse(d->fate);
	s->used_unproved = s->used && is_unproved;
	s->used_without_disk = s->used && !d->has_disk;
	s->distributed = l->cycle[d->cycle].distributed;
	s->refurbished = l->cycle[d->cycle].refurbished;
	s->reused = donor_counts(d);
	s->reused_unproved = s->reused && is_unproved;
	s->lack_year = d->lacks_year;
}

struct donor_summary donor_summary(const struct donation *p, const struct donor_device *d)
{
	struct donor_summary s = { .announced = d ? d->is_expected : p->unlisted };
	const unsigned devices = d ? 1 : p->unlisted, troubles = d ? d->trouble : TROUBLE_ABSENT;
	s.fate[d ? d->fate : DONOR_NOT_ARRIVED] = devices;
	add_trouble(s.trouble, troubles, devices);
	add_trouble(s.worst, find_worst(troubles), devices);
	if (d && d->fate != DONOR_NOT_ARRIVED)
		summarise_arrival(p, d, &s);
	s.under_decree = d && d->truth[RULE_REUSE_TARGET] != NOT_APPLICABLE
			 && d->truth[RULE_PUBLIC_DONATION] == TRUE_;
	return s;
}

struct donor_summary donor_loose_summary(const struct donor_loose *disk)
{
	struct donor_summary s = { .loose = 1, .loose_clean = disk->clean };
	add_trouble(s.worst, disk->trouble, 1);
	return s;
}

void donor_summary_add(struct donor_summary *total, const struct donor_summary *part)
{
	unsigned a[sizeof *total / sizeof(unsigned)], b[sizeof a / sizeof *a];
	memcpy(a, total, sizeof a);
	memcpy(b, part, sizeof b);
	for (size_t i = 0; i < sizeof a / sizeof *a; i++)
		a[i] += b[i];
	memcpy(total, a, sizeof a);
}

void totals_compute(struct donation *p)
{
	p->total = donor_summary(p, NULL);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_summary one = donor_summary(p, &p->device[i]);
		if (p->device[i].is_in_year)
			donor_summary_add(&p->total, &one);
	}
	for (unsigned i = 0; i < p->loose_count; i++) {
		const struct donor_summary one = donor_loose_summary(&p->loose[i]);
		if (p->loose[i].is_in_year)
			donor_summary_add(&p->total, &one);
	}
}
