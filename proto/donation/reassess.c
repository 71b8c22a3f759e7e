/* Finds the devices that do not count as erased, although a wipe or a certificate says so. */
#include "proto/donation/internal.h"
#include "proto/event/fact.h"

bool reassess_is_certified(const struct history *h, unsigned life, unsigned cycle)
{
	struct donor_device d = { .life = life, .cycle = cycle };
	erasure_evaluate(&(struct donation){ .lives = &h->lives, .parts = &h->parts }, &d);
	return d.outcome == OUTCOME_ERASED || d.outcome == OUTCOME_NO_DISK;
}

static bool is_success(const struct life_line *line)
{
	struct fact fact[FACTS_MAX];
	return line_counts(line) && event_facts(line->input->event, fact) == 1
	       && (fact->kind == FACT_ERASED || fact->kind == FACT_DESTROYED);
}

enum lost_erasure reassess_cycle(const struct history *h, unsigned life, unsigned cycle,
				 bool was_certified)
{
	const struct life *l = &h->lives.life[life];
	const enum data_state data = donor_data(&h->parts, l, cycle);
	bool has_success = false, is_unsure = false, has_moved_disk = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		has_success |= line->cycle == cycle && is_success(line);
		is_unsure |= line->cycle == cycle && line->notes & NOTE_AMBIGUOUS;
	}
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		is_unsure |= d->may_be_duplicate || (d->data == DATA_UNKNOWN && l->disk_count > 1);
		has_moved_disk |= d->is_fitted || d->place != DISK_INSIDE;
	}
	const bool may_hold_data = cycle + 1 == l->cycle_count && !data_is_gone(l->data);
	if (is_unsure && (has_success || was_certified) && (!data_is_gone(data) || may_hold_data))
		return LOST_AMBIGUOUS;
	const enum lost_erasure cause = cycle_lost_erasure(&h->lives, &h->parts, life, cycle);
	/* No version has counted a device while one of its unmoved disks awaited a first wipe. */
	const bool may_have_counted = was_certified
				      || (has_success && (has_moved_disk || data == DATA_FAILED));
	if (cause != LOST_NOTHING || data_is_gone(data) || !may_have_counted)
		return cause;
	return data == DATA_FAILED ? LOST_FAILED : LOST_DISK_MOVED;
}
