/*
 * Counts what a hub compares with a workshop's totals: the private hand-overs, and the later
 * entries that may have changed them.
 *
 * The number of changes only grows. A total states it, so a hub sees each change since that total,
 * also if a new hand-over keeps the number of hand-overs the same. A workshop may lack the entries
 * of other members, so a hub finds their effect by comparing the hand-overs that can count in I03.
 */
#include <string.h>

#include "proto/counting/internal.h"
#include "proto/redaction/recipient.h"

#define INDEX_BITS 40

uint64_t entry_rank(unsigned epoch, uint64_t index)
{
	return (uint64_t)epoch << INDEX_BITS | index;
}

/* A redacted copy has the rank of its original. */
static uint64_t rank_of(const struct life_line *line)
{
	const struct life_input *at = line->input;
	return entry_rank(at->epoch, at->event->has_erases ? at->event->erases : at->index);
}

static bool has_id(const Trac__Event *e, ProtobufCBinaryData id)
{
	return e->id.len == id.len && id.len > 0 && !memcmp(e->id.data, id.data, id.len);
}

static const struct life_line *find_target(const struct life *l, const struct life_line *correction)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (has_id(line->input->event, correction->input->event->corrected->target)
		    && rank_of(line) < rank_of(correction))
			return line;
	}
	return NULL;
}

/* Returns the version that an edit has replaced with this one, or NULL. */
static const struct life_line *find_replaced(const struct life *l, const struct life_line *copy)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (e->body_case != TRAC__EVENT__BODY_CORRECTED
		    || !has_id(copy->input->event, e->corrected->replacement)
		    || strcmp(line->input->author, copy->input->author) != 0)
			continue;
		const struct life_line *target = find_target(l, line);
		if (target && rank_of(target) < rank_of(copy))
			return target;
	}
	return nullptr;
}

/* Returns the rank of the first entry that had the hand-over without its household. */
static uint64_t first_rank(const struct life *l, const struct life_line *hand_over)
{
	const struct life_line *earlier = find_replaced(l, hand_over);
	if (earlier && earlier->input->event->has_kept)
		return first_rank(l, earlier);
	const struct life_input *at = hand_over->input;
	return at->event->has_moved ? entry_rank(at->epoch, at->event->moved) : rank_of(hand_over);
}

static bool is_hand_over(const struct life_line *line)
{
	return line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
}

static bool is_cancelling_return(const struct life_line *line, const struct life_line *hand_over)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case != TRAC__EVENT__BODY_RETURNED
	    || hand_over_status_after(e->returned) == HAND_OVER_VALID)
		return false;
	while (--line > hand_over) {
		if (is_hand_over(line) && line_counts(line))
			return false;
	}
	return true;
}

/* Returns the event that a chain of corrections is about, or NULL. */
static const struct life_line *find_subject(const struct life *l, const struct life_line *line)
{
	while (line && line->input->event->body_case == TRAC__EVENT__BODY_CORRECTED)
		line = find_target(l, line);
	return line;
}

/* Returns true if the event decides how the hand-over counts. */
static bool decides(const struct life_line *line, const struct life_line *hand_over)
{
	if (line == hand_over)
		return true;
	const Trac__Event *e = line->input->event;
	/* The versions of an edited hand-over do not change each other. */
	if (is_hand_over(line) && e->time_ms == hand_over->input->event->time_ms)
		return false;
	return line < hand_over || is_cancelling_return(line, hand_over)
	       || (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->device_type);
}

static bool is_change(const struct life *l, const struct life_line *line,
		      const struct life_line *hand_over)
{
	const Trac__Event *e = line->input->event;
	const struct life_line *subject = find_subject(l, line);
	if (!subject || e->keeps_totals)
		return false;
	if (strcmp(line->input->author, hand_over->input->author) != 0)
		return subject > hand_over && is_cancelling_return(subject, hand_over);
	return rank_of(line) > rank_of(hand_over)
	       && !(e->body_case == TRAC__EVENT__BODY_CORRECTED
		    && has_id(hand_over->input->event, e->corrected->replacement))
	       && decides(subject, hand_over);
}

/* An edit writes several entries in a row, and counts as one change. */
static bool follows_change(const struct life *l, const struct life_line *line,
			   const struct life_line *hand_over)
{
	for (const struct life_line *other = l->line; other < l->line + l->line_count; other++) {
		if (rank_of(other) + 1 == rank_of(line)
		    && !strcmp(other->input->author, line->input->author)
		    && is_change(l, other, hand_over))
			return true;
	}
	return false;
}

static void tell_coverage(const struct counting *w, const struct life_line *hand_over,
			  enum coverage detail, uint64_t amount)
{
	struct contribution c = counting_make(w, COUNT_COVERAGE, hand_over->input);
	c.device_type = 0;
	agreement_key(NULL, c.agreement);
	c.detail = detail;
	c.amount = amount;
	counting_tell(w, &c);
}

static bool has_other_author(const struct life *l, const char *author)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (strcmp(line->input->author, author) != 0)
			return true;
	}
	return false;
}

void count_private(const struct counting *w, const struct life_line *hand_over, unsigned traits)
{
	const bool hides_price = recipient_stays(hand_over->input->event) == STAYS_PRICE;
	const uint64_t rank = first_rank(w->life, hand_over);
	tell_coverage(w, hand_over, hides_price ? COVERAGE_KEPT_PRICE : COVERAGE_KEPT, rank);
	if (!w->life->type)
		tell_coverage(w, hand_over, COVERAGE_UNTYPED, 0);
	else if (traits >> TRAIT_COUNTABLE & 1)
		tell_coverage(w, hand_over, COVERAGE_COUNTABLE, rank);
	if (has_other_author(w->life, hand_over->input->author))
		tell_coverage(w, hand_over, COVERAGE_SHARED, 0);
}

static void count_changes_of(const struct counting *w, const struct life_line *hand_over)
{
	const struct life *l = w->life;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (is_change(l, line, hand_over) && !follows_change(l, line, hand_over))
			tell_coverage(w, hand_over, COVERAGE_CHANGED, first_rank(l, hand_over));
	}
}

void count_changes(const struct counting *w)
{
	const struct life *l = w->life;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (is_hand_over(line) && !(line->notes & (NOTE_INVALID | NOTE_REPEATED))
		    && line->input->event->made_available->recipient_type
			       == TRAC__RECIPIENT_TYPE__FINAL_USER)
			count_changes_of(w, line);
	}
}
