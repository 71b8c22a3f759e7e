/* Compares what this version and version 1.4.0 claim about the data of a device. */
#include "proto/donation/internal.h"
#include "proto/event/fact.h"
#include "proto/event/id.h"

struct erasure_claims reassess_claims(const struct history *h, unsigned life, unsigned cycle)
{
	const struct life *l = &h->lives.life[life];
	struct donor_device d = { .life = life, .cycle = cycle };
	erasure_evaluate(&(struct donation){ .lives = &h->lives, .parts = &h->parts }, &d);
	return (struct erasure_claims){
		.holds_no_data = cycle + 1 == l->cycle_count && data_is_gone(l->data),
		.is_certified = d.outcome == OUTCOME_ERASED || d.outcome == OUTCOME_NO_DISK,
	};
}

static void find_all_disks(const struct history *h, unsigned life, unsigned cycle,
			   struct media_facts *out)
{
	const struct judged j = { .parts = &h->parts,
				  .life = &h->lives.life[life],
				  .cycle = cycle,
				  .for_donor = true,
				  .has_all_disks = true };
	media_find(&j, out);
}

struct erasure_claims reassess_former_claims(const struct history *h, unsigned life, unsigned cycle)
{
	const struct history *former = history_former(h);
	struct erasure_claims claims = reassess_claims(former, life, cycle);
	struct media_facts media;
	find_all_disks(former, life, cycle, &media);
	/* The certificate of 1.4.0 differs for disks that went back to the donor. A failure still
	 * counted, unless all known disks went back. Unknown disks were then ignored. */
	bool are_all_back = media.count > 0;
	for (const struct medium_fact *m = media.item; m < media.item + media.count; m++) {
		are_all_back &= medium_data(m) == DATA_NO_MEDIUM && !m->fresh;
		claims.is_certified &= m->disk->data != DATA_FAILED;
	}
	claims.is_certified |= are_all_back;
	return claims;
}

static bool is_edit_of_uncited_event(const struct life *l, const Trac__Event *e)
{
	for (unsigned i = 0; i < l->line_count && e->id.len == EVENT_ID_SIZE; i++) {
		const Trac__Event *old = l->line[i].input->event;
		if (l->line[i].notes & NOTE_CORRECTED && old->id.len == EVENT_ID_SIZE
		    && !medium_cites_entry(event_medium(old))
		    && event_id_is_copy(e->id.data, old->id.data))
			return true;
	}
	return false;
}

/* Only a later version can cite an entry. An edit that adds the citation is not new work. */
static bool has_work_of_later_version(const struct life *l, unsigned cycle)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (line->cycle <= cycle && line_counts(line) && medium_cites_entry(event_medium(e))
		    && !is_edit_of_uncited_event(l, e))
			return true;
	}
	return false;
}

enum lost_erasure reassess_cycle(const struct history *h, unsigned life, unsigned cycle)
{
	const enum lost_erasure cause = cycle_lost_erasure(&h->lives, &h->parts, life, cycle);
	if (has_work_of_later_version(&h->lives.life[life], cycle))
		return cause;
	const struct erasure_claims before = reassess_former_claims(h, life, cycle);
	const struct erasure_claims now = reassess_claims(h, life, cycle);
	if ((before.holds_no_data && !now.holds_no_data)
	    || (before.is_certified && !now.is_certified))
		return LOST_AMBIGUOUS;
	if (now.holds_no_data && now.is_certified)
		return LOST_NOTHING;
	const struct history *former = history_former(h);
	struct media_facts media;
	find_all_disks(h, life, cycle, &media);
	if (cause == LOST_NOTHING && data_is_gone(media_data(&media)))
		return LOST_NOTHING;
	return cycle_lost_erasure(&former->lives, &former->parts, life, cycle);
}

enum lost_erasure reassess_wrong_certificate(const struct history *h, unsigned life, unsigned cycle)
{
	if (data_is_gone(donor_data(&h->parts, &h->lives.life[life], cycle)))
		return LOST_NOTHING;
	const enum lost_erasure cause = cycle_lost_erasure(&h->lives, &h->parts, life, cycle);
	return cause == LOST_NOTHING ? LOST_DISK_MOVED : cause;
}
