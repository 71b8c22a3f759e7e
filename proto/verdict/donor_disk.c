/* The disks of a device of a donor, and what went wrong with it. */
#include <stdlib.h>

#include "proto/device/here.h"
#include "proto/verdict/donor_match.h"
#include "proto/verdict/verdict_judge.h"

static enum data_state data_of(const struct medium_fact *m)
{
	if (m->failed_at)
		return DATA_FAILED;
	if (m->wipe == WIPE_DESTROYED)
		return DATA_DESTROYED;
	if (m->wipe != WIPE_NONE)
		return DATA_ERASED;
	return medium_is_clean(m) ? DATA_NO_MEDIUM : DATA_TO_ERASE;
}

static struct judged judged_of(const struct donor_year *p, const struct donor_device *d)
{
	return (struct judged){
		.lives = p->lives, .parts = p->parts, .life = &p->lives->life[d->life],
		.cycle = d->cycle, .for_donor = !p->for_next, .as_now = p->for_next,
	};
}

static bool is_back(const struct medium_fact *m)
{
	return m->gone && m->destination == TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR
	       && m->wipe == WIPE_NONE && !m->fresh;
}

void donor_disks(const struct donor_year *p, const struct donor_device *d,
		 struct donor_disks *out)
{
	const struct judged j = judged_of(p, d);
	struct media_facts f;
	media_find(&j, &f);
	*out = (struct donor_disks){ .more = f.overflow, .none = f.none_at != NULL };
	for (; out->count < f.count && out->count < DONOR_DISKS_MAX; out->count++) {
		const struct medium_fact *m = &f.item[out->count];
		out->item[out->count] = (struct donor_disk){
			.said = m->said, .type = m->type, .data = data_of(m), .is_back = is_back(m),
			.verified = m->verified,
			.reported = m->wiped_at && input_report(m->wiped_at),
			.by = m->failed_at ? m->failed_at : m->wiped_at,
		};
	}
}

/* Whether the alarm is about this cycle, and was raised before the event until, unless that is
 * NULL. */
static bool is_in_cycle(const struct life *l, unsigned cycle, const struct life_input *until,
			const struct alarm *a)
{
	for (unsigned i = 0; i < l->line_count && l->line[i].input != until; i++) {
		if (l->line[i].input == a->at)
			return l->line[i].cycle == cycle;
	}
	return false;
}

/* A workshop that got a device for good may erase it. Whoever else got one could read the data,
 * whatever happened later. */
static unsigned alarm_trouble(const struct alarm *a, const struct media_facts *f)
{
	const bool unknown = !a->medium.value[0] && (f->count == 0 || f->is_incomplete);
	/* A wipe after the device came back does not show which disks it had when it left. */
	const bool is_explained = unknown ? f->none_at || !f->is_incomplete : a->late != NULL;
	if (a->kind != ALARM_LEFT
	    || (a->healed && (is_explained || a->at->event->body_case
			      == TRAC__EVENT__BODY_TRANSFER_SENT)))
		return 0;
	return a->doubted ? TROUBLE_DOUBT : unknown ? TROUBLE_UNKNOWN : TROUBLE_LEFT;
}

static unsigned find_alarms(const struct donor_year *p, const struct donor_device *d,
			    const struct media_facts *f)
{
	const struct life *l = &p->lives->life[d->life];
	unsigned trouble = 0;
	for (unsigned i = 0; p->parts && i < p->parts->alarm_count; i++) {
		const struct alarm *a = &p->parts->alarm[i];
		if (a->device == (int)d->life && is_in_cycle(l, d->cycle, f->until, a))
			trouble |= alarm_trouble(a, f);
	}
	return trouble & TROUBLE_LEFT ? trouble & ~(unsigned)TROUBLE_UNKNOWN : trouble;
}

static unsigned disk_trouble(const struct medium_fact *m)
{
	const enum data_state data = data_of(m);
	const bool open = data == DATA_FAILED || data == DATA_TO_ERASE;
	unsigned trouble = open ? TROUBLE_WAITING : is_back(m) ? TROUBLE_BACK : 0;
	if (open && m->left_at)
		trouble |= TROUBLE_LEFT;
	if (data == DATA_FAILED)
		trouble |= TROUBLE_FAILED;
	if (m->doubts)
		trouble |= TROUBLE_DOUBT;
	return trouble;
}

/* The strictest one that is named; what was announced under another serial names it, too. */
static Trac__Sensitivity sensitivity_of(const struct donor_year *p, const struct donor_device *d)
{
	struct judged j = judged_of(p, d);
	struct origin own, listed = { 0 };
	origin_find(&j, &own);
	j.life = d->announced;
	j.cycle = 0;
	if (j.life)
		origin_find(&j, &listed);
	return own.sensitivity > listed.sensitivity ? own.sensitivity : listed.sensitivity;
}

/* What its disks are to the donor. One that was given back is neither erased nor left. */
static void judge_media(const struct donor_year *p, struct donor_device *d)
{
	const struct judged j = judged_of(p, d);
	struct media_facts f;
	unsigned kept = 0;
	media_find(&j, &f);
	d->asks = sensitivity_of(p, d);
	for (unsigned i = 0; i < f.count; i++) {
		d->trouble |= disk_trouble(&f.item[i]);
		if (!p->for_next && medium_is_short(&f.item[i], d->asks))
			d->trouble |= TROUBLE_LEVEL;
		d->may_be_short |= !d->asks
			&& medium_is_short(&f.item[i], TRAC__SENSITIVITY__PERSONAL_DATA);
		kept += !is_back(&f.item[i]);
		d->is_unverified |= data_of(&f.item[i]) == DATA_ERASED && !f.item[i].verified;
		d->is_unreported |= f.item[i].wiped_at && !input_report(f.item[i].wiped_at);
	}
	const Trac__DeviceType type = p->lives->life[d->life].type;
	d->has_disk = kept || (!f.count && !f.none_at && device_has_medium(type));
	if (f.overflow || (d->has_disk && f.is_incomplete))
		d->trouble |= TROUBLE_WAITING;
	d->clean = !(d->trouble & (TROUBLE_WAITING | TROUBLE_DOUBT | TROUBLE_LEVEL));
	d->trouble |= find_alarms(p, d, &f);
}

enum life_state donor_fate(const struct life *l, unsigned cycle)
{
	const enum life_state fate = l->cycle[cycle].fate;
	for (unsigned i = 0; i < l->line_count && fate <= STATE_COLLECTED; i++) {
		const Trac__Event *e = l->line[i].input->event;
		if (l->line[i].cycle == cycle && line_counts(&l->line[i])
		    && e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		    && !erasure_succeeded(e->data_erased))
			return STATE_IN_WORK;
	}
	return fate;
}

static void find_troubles(const struct donor_year *p, struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	const enum life_state fate = d->fate;
	const unsigned worse = TROUBLE_LEFT | TROUBLE_UNKNOWN | TROUBLE_FAILED | TROUBLE_LOST;
	if (fate <= STATE_COLLECTED) {
		d->trouble = TROUBLE_ABSENT;
		return;
	}
	if (cycle_is_sent_back(l, d->cycle))
		return;                  /* it went back as it came */
	judge_media(p, d);
	if (fate == STATE_LOST)
		d->trouble |= TROUBLE_LOST;
	if (fate == STATE_IN_TRANSFER)
		d->trouble |= TROUBLE_ON_WAY;
	if (l->cycle[d->cycle].is_disputed)
		d->trouble |= TROUBLE_DISPUTED;
	/* A workshop vouches for its own version. Nobody else knows which version is true. */
	if (d->trouble & TROUBLE_DISPUTED && d->has_disk && d->clean && p->issuer
	    && !life_was_held_by(l, p->issuer))
		d->trouble |= TROUBLE_DOUBT;
	if (d->trouble & worse)
		d->trouble &= ~(unsigned)TROUBLE_WAITING;
}

static enum donor_outcome find_outcome(const struct donor_year *p, const struct donor_device *d)
{
	if (d->trouble & TROUBLE_ABSENT)
		return OUTCOME_ABSENT;
	if (!d->has_disk)
		return OUTCOME_NO_DISK;
	if (!p->for_next && d->trouble & (TROUBLE_LEFT | TROUBLE_UNKNOWN))
		return OUTCOME_LEFT;
	const bool is_doubted = !p->for_next && d->trouble & TROUBLE_DOUBT;
	return d->clean && !is_doubted ? OUTCOME_ERASED : OUTCOME_UNPROVED;
}

void donor_judge_disks(const struct donor_year *p, struct donor_device *d)
{
	find_troubles(p, d);
	d->outcome = find_outcome(p, d);
}
