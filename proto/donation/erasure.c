/* Decides what became of a donor's data: the state of each disk, and the troubles of a device. */
#include "proto/donation/internal.h"
#include "proto/event/fact.h"
#include "proto/verdict/verdict.h"

/* --- Wipes --- */

const Trac__Medium *erasure_medium(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (!line_counts(line) || line->notes & NOTE_AMBIGUOUS
	    || e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED)
		return NULL;
	return event_medium(e);
}

const struct life_line *donor_next_erasure(const struct life *l, unsigned cycle,
					   const struct life_line *last)
{
	const struct life_line *line = last ? last + 1 : l->line, *end = l->line + l->line_count;
	while (line < end && (line->cycle != cycle || !erasure_medium(line)))
		line++;
	return line < end ? line : NULL;
}

/* --- Disks --- */

static struct judged judged_for_reader(const struct donation *p, const struct donor_device *d)
{
	return (struct judged){ .lives = p->lives,
				.parts = p->parts,
				.life = &p->lives->life[d->life],
				.cycle = d->cycle,
				.for_donor = !p->choice.for_next,
				.as_now = p->choice.for_next };
}

static struct donor_disk describe_disk(const struct medium_fact *m)
{
	const bool is_with_donor = m->gone
				   && m->destination == TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR;
	return (struct donor_disk){ .serial = m->said,
				    .type = m->type,
				    .data = medium_data(m) == DATA_DOUBTED ? m->disk->data
									   : medium_data(m),
				    .verified = m->verified,
				    .reported = m->wiped_at && input_report(m->wiped_at),
				    .is_back = is_with_donor && m->wipe == WIPE_NONE && !m->fresh,
				    .by = m->failed_at ? m->failed_at : m->wiped_at };
}

void donor_disks(const struct donation *p, const struct donor_device *d, struct donor_disks *out)
{
	const struct judged j = judged_for_reader(p, d);
	struct media_facts media;
	media_find(&j, &media);
	*out = (struct donor_disks){ .more = media.overflow, .none = media.none_at != NULL };
	for (; out->count < media.count && out->count < DEVICE_DISKS_MAX; out->count++)
		out->item[out->count] = describe_disk(&media.item[out->count]);
}

static bool has_data(const struct donor_disk *disk)
{
	return data_is_left(disk->data);
}

static unsigned find_disk_troubles(const struct medium_fact *m, const struct donor_disk *disk)
{
	unsigned troubles = m->doubts ? TROUBLE_DOUBT : 0;
	if (!has_data(disk))
		return troubles | (disk->is_back ? TROUBLE_BACK : 0);
	troubles |= m->left_at && disk->data != DATA_WEAK ? TROUBLE_LEFT : 0;
	troubles |= disk->data == DATA_FAILED ? TROUBLE_FAILED : 0;
	return troubles | (disk->data == DATA_WEAK ? TROUBLE_LEVEL : TROUBLE_WAITING);
}

static unsigned find_disk_caveats(const struct medium_fact *m, const struct donor_disk *disk,
				  Trac__Sensitivity sensitivity)
{
	unsigned caveats = 0;
	if (disk->data == DATA_ERASED && !disk->verified)
		caveats |= 1u << CAVEAT_UNVERIFIED;
	if (m->wiped_at && m->wipe != WIPE_DESTROYED && !disk->reported)
		caveats |= 1u << CAVEAT_UNREPORTED;
	if (!sensitivity && medium_is_short(m, TRAC__SENSITIVITY__PERSONAL_DATA))
		caveats |= 1u << CAVEAT_NOT_PERSONAL;
	return caveats;
}

/* Returns the sensitivity that an announcement under another serial number states. */
static Trac__Sensitivity find_listed_sensitivity(const struct donation *p,
						 const struct donor_device *d)
{
	return d->listed_life ? device_sensitivity(p->lives, d->listed_life, 0).value : 0;
}

/* A device that came without a disk had none of the donor's data, whatever was fitted later. */
static bool is_only_workshops_disk(const struct donation *p, const struct medium_fact *m)
{
	return !p->choice.for_next && m->disk->is_fitted && !m->life->original_disks && !m->left_at
	       && data_is_gone(medium_data(m));
}

/* A disk that went back to the donor is neither erased nor exposed. */
static void judge_disks(const struct donation *p, const struct media_facts *media,
			struct donor_device *d)
{
	const Trac__DeviceType type = p->lives->life[d->life].type;
	bool has_unerased = false;
	const Trac__Sensitivity own =
		device_sensitivity(p->lives, &p->lives->life[d->life], d->cycle).value;
	const Trac__Sensitivity listed = find_listed_sensitivity(p, d);
	d->sensitivity = listed > own ? listed : own;
	d->has_disk = media->count ? media->is_incomplete
				   : !media->none_at && device_has_medium(type);
	for (const struct medium_fact *m = media->item; m < media->item + media->count; m++) {
		const struct donor_disk disk = describe_disk(m);
		d->trouble |= find_disk_troubles(m, &disk);
		if (!p->choice.for_next && listed > own && medium_is_short(m, listed))
			d->trouble |= TROUBLE_LEVEL;
		d->caveats |= find_disk_caveats(m, &disk, d->sensitivity);
		d->has_disk |= !disk.is_back && !is_only_workshops_disk(p, m);
		d->disks_erased += disk.data == DATA_ERASED || disk.data == DATA_DESTROYED;
		d->disks_back += disk.is_back;
		d->disks_new += disk.data == DATA_NO_MEDIUM && !disk.is_back;
		has_unerased |= has_data(&disk);
	}
	if (d->disks_erased && has_unerased)
		d->caveats |= 1u << CAVEAT_PARTLY;
	if (media->overflow || (d->has_disk && media->is_incomplete))
		d->trouble |= TROUBLE_WAITING;
	d->clean = (!d->has_disk || data_is_gone(media_data(media)))
		   && !(d->trouble & TROUBLE_LEVEL);
}

/* --- Departures with data --- */

/* A workshop that received the device may still erase it. Any other recipient could read the data,
 * whatever happened later. */
static unsigned find_alarm_trouble(const struct alarm *a, const struct media_facts *media)
{
	const bool has_unknown_disks = !*a->medium.value && (!media->count || media->is_incomplete);
	const bool is_shipment = a->at->event->body_case == TRAC__EVENT__BODY_TRANSFER_SENT;
	/* A wipe after the device came back does not show which disks it had when it left. */
	const bool is_explained = has_unknown_disks ? media->none_at || !media->is_incomplete
						    : a->late != NULL;
	if (a->kind != ALARM_LEFT || (a->healed && (is_explained || is_shipment)))
		return 0;
	if (a->doubted)
		return TROUBLE_DOUBT;
	if (a->is_weak && !a->healed)
		return TROUBLE_LEVEL;
	return has_unknown_disks ? TROUBLE_UNKNOWN : TROUBLE_LEFT;
}

/* The alarms from media->until on are about the data of a later user. */
static unsigned find_alarm_troubles(const struct donation *p, const struct donor_device *d,
				    const struct media_facts *media)
{
	const struct life *l = &p->lives->life[d->life];
	const struct life_line *end = media->until ? life_line_of(l, media->until) : NULL;
	unsigned troubles = 0;
	for (unsigned i = 0; i < p->parts->alarm_count; i++) {
		const struct alarm *a = &p->parts->alarm[i];
		const struct life_line *at = a->device == (int)d->life ? life_line_of(l, a->at)
								       : NULL;
		if (at && at->cycle == d->cycle && (!end || at < end))
			troubles |= find_alarm_trouble(a, media);
	}
	return troubles & TROUBLE_LEFT ? troubles & ~(unsigned)TROUBLE_UNKNOWN : troubles;
}

/* --- The device --- */

static void find_troubles(const struct donation *p, struct donor_device *d)
{
	const unsigned worse_than_waiting = TROUBLE_LEFT | TROUBLE_UNKNOWN | TROUBLE_FAILED
					    | TROUBLE_LOST;
	const struct judged j = judged_for_reader(p, d);
	const bool is_disputed = j.life->cycle[d->cycle].is_disputed;
	struct media_facts media;
	media_find(&j, &media);
	const unsigned alarms = find_alarm_troubles(p, d, &media);
	/* A device that was refused and sent back returned as it came, unless it had left
	 * before. */
	if (cycle_is_sent_back(j.life, d->cycle) && !(alarms & ~(unsigned)TROUBLE_DOUBT))
		return;
	judge_disks(p, &media, d);
	d->trouble |= alarms;
	d->trouble |= d->fate == DONOR_LOST ? TROUBLE_LOST : 0;
	d->trouble |= d->fate == DONOR_IN_TRANSIT ? TROUBLE_ON_WAY : 0;
	d->trouble |= is_disputed ? TROUBLE_DISPUTED : 0;
	/* A workshop certifies its own version of a disputed device. Nobody else can choose one. */
	if (is_disputed && d->has_disk && d->clean && p->choice.issuer
	    && !life_was_held_by(j.life, p->choice.issuer))
		d->trouble |= TROUBLE_DOUBT;
	if (d->trouble & worse_than_waiting)
		d->trouble &= ~(unsigned)TROUBLE_WAITING;
}

static enum donor_outcome find_outcome(const struct donation *p, const struct donor_device *d)
{
	const unsigned past_troubles = p->choice.for_next ? 0 : d->trouble;
	if (!d->has_disk)
		return OUTCOME_NO_DISK;
	if (past_troubles & (TROUBLE_LEFT | TROUBLE_UNKNOWN))
		return OUTCOME_LEFT;
	return d->clean && !(past_troubles & TROUBLE_DOUBT) ? OUTCOME_ERASED : OUTCOME_UNPROVED;
}

void erasure_evaluate(const struct donation *p, struct donor_device *d)
{
	if (d->fate == DONOR_NOT_ARRIVED) {
		d->trouble = TROUBLE_ABSENT;
		d->outcome = OUTCOME_ABSENT;
		return;
	}
	find_troubles(p, d);
	d->outcome = find_outcome(p, d);
	if (d->outcome != OUTCOME_ERASED)
		d->caveats &= 1u << CAVEAT_PARTLY;
}
