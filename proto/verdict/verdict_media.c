/*
 * The storage media of a device in a cycle, in the terms of the verdicts. The fold has decided what
 * became of their data (proto/device/passage.h); this file only reads the result.
 */
#include "proto/device/phone.h"
#include "proto/verdict/verdict_judge.h"

const char *medium_title(const struct medium_fact *m, bool fr)
{
	if (m->said)
		return m->said;
	return fr ? "(sans numéro)" : "(without serial)";
}

void medium_say_unwiped(struct verdict *v, const struct medium_fact *m)
{
	v->truth = UNDETERMINED;
	/* of one that was taken out, no event of the device says it */
	v->lacks = m->gone ? 0 : VERDICT_LACKS(TRAC__EVENT__BODY_DATA_ERASED);
	verdict_reason(v, false, m->used ? "no erasure of disk %s is recorded since it came back"
		       : "no erasure of disk %s is recorded", medium_title(m, false));
	verdict_reason(v, true, m->used
		       ? "aucun effacement du disque %s n'est enregistré depuis son retour"
		       : "aucun effacement du disque %s n'est enregistré", medium_title(m, true));
}

void media_say_unknown(struct verdict *v, Trac__DeviceType type)
{
	if (type_is_phone(type))
		verdict_say(v, UNDETERMINED, "its erasure is not recorded",
			    "aucun effacement n'est enregistré");
	else
		verdict_say(v, UNDETERMINED, "its disk is not recorded",
			    "son disque n'est pas enregistré");
	/* which names the disk, too */
	v->lacks = VERDICT_LACKS(TRAC__EVENT__BODY_DATA_ERASED);
}

/* Overwriting only reaches the sectors that the interface shows, so it is "clear" at most. The same
 * holds for a factory reset and for any erasure that was not verified, unless it has destroyed the
 * key of a phone, whose storage nobody can read back. */
static enum wipe erasure_level(const struct life *l, const Trac__DataErased *b)
{
	if (phone_is_purged(l, b))
		return WIPE_PURGE;
	bool cleared = b->technique == TRAC__ERASURE_TECHNIQUE__OVERWRITE
		       || b->technique == TRAC__ERASURE_TECHNIQUE__FACTORY_RESET;
	if (b->level != TRAC__ERASURE_LEVEL__PURGE || cleared || !erasure_is_verified(b))
		return WIPE_CLEAR;
	return WIPE_PURGE;
}

bool medium_is_clean(const struct medium_fact *m)
{
	if (m->wipe != WIPE_NONE || m->fresh)
		return true;
	return m->gone && m->destination == TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR;
}

static struct medium_fact describe(const struct life *l, const struct passage_disk *d,
				   const struct life_input *left_at)
{
	const Trac__Event *by = d->by ? d->by->input->event : NULL;
	const Trac__Event *gone = d->gone ? d->gone->event : NULL;
	struct medium_fact m = {
		.item = d->item, .said = d->said, .type = d->type, .used = d->used, .seen = d->seen,
		.gone = d->gone, .left_at = left_at, .fresh = d->data == DATA_ERASED && !by,
	};
	m.outdated = d->outdated ? d->outdated->input : NULL;
	if (gone && gone->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED)
		m.destination = gone->medium_removed->destination;
	if (d->data == DATA_FAILED) {
		m.failed_at = d->by->input;
	} else if (by) {
		m.wiped_at = d->by->input;
		m.doubts = d->by->doubts;
		m.wipe = d->data == DATA_ERASED ? erasure_level(l, by->data_erased)
						: WIPE_DESTROYED;
		m.verified = !event_is_unverified(by);
	}
	return m;
}

/* Adds the disks of a passage. Of an earlier one, only those matter that were removed, or that left
 * with data. */
static void add_disks(const struct judged *j, const struct passage *p, bool is_earlier,
		      struct media_facts *out)
{
	const struct parts *parts = j->parts;
	out->overflow |= p->overflow;
	for (uint32_t at = p->first_disk; at != NO_DISK; at = parts->disk[at].next) {
		const struct passage_disk *d = &parts->disk[at];
		const struct life_input *left_at = j->as_handed_over ? d->handed_at : d->left_at;
		unsigned i = 0;
		if (j->as_handed_over && (is_earlier || (d->gone && !left_at)))
			continue;
		while (i < out->count && out->item[i].item != d->item)
			i++;
		if (i < out->count && left_at)
			out->item[i].left_at = left_at;
		if (i < out->count || (is_earlier && !d->gone && !left_at))
			continue;
		if (out->count == JUDGED_MEDIA_MAX)
			out->overflow = true;
		else
			out->item[out->count++] = describe(j->life, d, left_at);
	}
}

/* Returns the passage before this one in the same cycle, or NULL. */
static const struct passage *earlier(const struct parts *parts, const struct passage *p)
{
	const struct passage *before = p->previous == NO_PASSAGE ? NULL
								 : &parts->passage[p->previous];
	return before && before->cycle == p->cycle ? before : NULL;
}

static void read_passages(const struct judged *j, const struct passage *last,
			  struct media_facts *out)
{
	out->count = 0;
	out->overflow = false;
	out->none_at = last ? last->none_at : NULL;
	out->until = NULL;
	for (const struct passage *p = last; p; p = earlier(j->parts, p))
		add_disks(j, p, p != last, out);
	out->is_incomplete = !last || !last->is_known || out->overflow;
}

static bool all_are_clean(const struct media_facts *f)
{
	for (unsigned i = 0; i < f->count; i++) {
		if (!medium_is_clean(&f->item[i]) || f->item[i].doubts)
			return false;
	}
	return !f->is_incomplete;
}

void media_find(const struct judged *j, struct media_facts *out)
{
	const bool is_now = j->as_now && j->cycle + 1 == j->life->cycle_count;
	const uint32_t at = j->hand_over ? j->hand_over->passage
			    : is_now ? j->life->passage : judged_cycle(j)->passage;
	const struct passage *last = at == NO_PASSAGE ? NULL : &j->parts->passage[at];
	const struct passage *first = last;
	while (first && earlier(j->parts, first))
		first = earlier(j->parts, first);
	/* If the device was clean when it first left, the data of the donor are gone for good. */
	if (j->for_donor && first && first->until) {
		read_passages(j, first, out);
		out->until = first->until;
		if (all_are_clean(out))
			return;
	}
	read_passages(j, last, out);
}
