/* Finds the devices that do not count as erased, although a wipe or a certificate says so. */
#include <stdio.h>

#include "proto/base/hashtable.h"
#include "proto/donation/internal.h"
#include "proto/event/fact.h"

uint64_t claim_hash(const char *device, unsigned cycle, enum claim_type type, unsigned value)
{
	char text[TEXT_MAX + 40];
	snprintf(text, sizeof text, "%u %u %u %s", cycle, type, value, device);
	return hash_text(text);
}

void claim_hash_clean(const char *device, unsigned cycle, uint64_t out[CLEAN_CLAIMS])
{
	out[0] = claim_hash(device, cycle, CLAIM_DATA, OUTCOME_ERASED);
	out[1] = claim_hash(device, cycle, CLAIM_DATA, OUTCOME_NO_DISK);
}

bool reassess_is_certified(const struct history *h, unsigned life, unsigned cycle)
{
	struct donor_device d = { .life = life, .cycle = cycle };
	erasure_evaluate(&(struct donation){ .lives = &h->lives, .parts = &h->parts }, &d);
	return d.outcome == OUTCOME_ERASED || d.outcome == OUTCOME_NO_DISK;
}

/* The event may have been undone since. */
static bool has_good_news(const Trac__Event *e)
{
	struct fact fact[FACTS_MAX];
	const Trac__DeviceType type = event_device_type(e);
	return (type && !device_has_medium(type))
	       || (event_facts(e, fact) && fact_is_good_news(fact));
}

bool reassess_is_suspect(const struct history *h, unsigned life, unsigned cycle)
{
	const struct life *l = &h->lives.life[life];
	/* An undone event may be shown with any phone that has its serial number. */
	bool had_good_news = life_imei(l) != NULL;
	for (unsigned i = 0; !had_good_news && i < l->line_count; i++)
		had_good_news = has_good_news(l->line[i].input->event);
	/* The wipes of a disk may be recorded without its device. */
	for (unsigned i = 0; i < l->disk_count; i++)
		had_good_news |= l->disk[i].by != NULL;
	return had_good_news && !reassess_is_certified(h, life, cycle);
}

static bool is_success(const struct life_line *line)
{
	struct fact fact[FACTS_MAX];
	return line_counts(line) && event_facts(line->input->event, fact) == 1
	       && (fact->kind == FACT_ERASED || fact->kind == FACT_DESTROYED);
}

/* Returns true for an arrival after which earlier versions kept the wipe: a delivery error, or a
 * donation of a device that had not left the network according to the records. */
static bool is_unexpected_arrival(const struct life_line *line, const struct life_line *before)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case == TRAC__EVENT__BODY_RETURNED)
		return e->returned->reason == TRAC__RETURN_REASON__DELIVERY_ERROR;
	return line->cycle > before->cycle && before->state != STATE_DISTRIBUTED
	       && !state_is_final(before->state);
}

/* Returns true if such an arrival in the cycle has voided a wipe, and no new one was in time. */
static bool is_used_again(const struct life *l, unsigned cycle)
{
	const struct life_line *before = l->line;
	bool is_wiped = false, is_void = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const enum movement movement =
			kind_movement(kind_by_tag(line->input->event->body_case));
		if (!line_counts(line) || line->cycle > cycle)
			continue;
		if (is_void && line->state == STATE_DISTRIBUTED)
			return true;
		if (is_success(line)) {
			is_wiped = true;
			is_void = false;
		} else if (line->cycle == cycle && is_unexpected_arrival(line, before)) {
			is_void |= is_wiped;
			is_wiped = false;
		} else if (movement == MOVEMENT_ARRIVAL && before->state == STATE_DISTRIBUTED) {
			is_wiped = false;
		}
		before = line;
	}
	return is_void && !data_is_gone(l->data);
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
	if (cause == LOST_NOTHING && is_used_again(l, cycle))
		return LOST_USED_AGAIN;
	if (cause != LOST_NOTHING || data_is_gone(data) || !may_have_counted)
		return cause;
	return data == DATA_FAILED ? LOST_FAILED : LOST_DISK_MOVED;
}
