/* Compares when the good and the bad news about a device's disks were recorded. */
#include "proto/verdict/lost_erasure.h"

#include "proto/device/looks.h"
#include "proto/verdict/verdict_judge.h"

static bool is_success(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		return e->medium_destroyed->result == TRAC__OUTCOME__SUCCESS;
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED && erasure_succeeded(e->data_erased);
}

/* Earlier versions assumed that such a disk was new, or ignored it if it had no description. */
static bool has_unknown_origin(const struct medium_fact *m)
{
	const Trac__Event *e = m->seen->event;
	const bool is_installed = e->body_case == TRAC__EVENT__BODY_UPGRADED
				  || e->body_case == TRAC__EVENT__BODY_REPAIRED;
	return is_installed && (!event_part_origin(e) || !m->said);
}

static int64_t later(int64_t ms, const struct life_input *at)
{
	return at && at->event->recorded_ms > ms ? at->event->recorded_ms : ms;
}

/* Returns when the last good news was recorded; 0 if there is none. */
static int64_t last_good_news(const struct judged *j, const struct media_facts *f)
{
	int64_t ms = 0;
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		if (is_success(j->life->line[i].input->event))
			ms = later(ms, j->life->line[i].input);
	}
	for (const struct medium_fact *m = f->item; m < f->item + f->count; m++) {
		ms = later(later(ms, m->wiped_at), m->outdated);
		if (has_unknown_origin(m))
			ms = later(ms, m->seen);
	}
	return ms;
}

static bool has_success_at(const struct judged *j, int64_t time_ms)
{
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const Trac__Event *e = j->life->line[i].input->event;
		if (e->time_ms == time_ms && is_success(e))
			return true;
	}
	return false;
}

/* Evaluates a disk that holds data. Returns LOST_NOTHING if that was known before the good news. */
static enum lost_erasure cause_of(const struct judged *j, const struct medium_fact *m,
				  int64_t good_ms)
{
	if (m->failed_at) {
		const Trac__Event *e = m->failed_at->event;
		return e->recorded_ms > good_ms || has_success_at(j, e->time_ms) ? LOST_FAILED
										 : LOST_NOTHING;
	}
	if (m->outdated)
		return LOST_BEFORE_ARRIVAL;
	if (has_unknown_origin(m))
		return LOST_ORIGIN_UNKNOWN;
	return m->seen->event->recorded_ms > good_ms ? LOST_OTHER_DISK : LOST_NOTHING;
}

static bool is_seen_again(const struct judged *j)
{
	const struct life *l = j->life;
	return j->cycle + 1 == l->cycle_count && l->state == STATE_DISTRIBUTED
	       && l->came_back_at >= 0 && l->handed_back_at < 0 && data_is_left(l->data);
}

/* Returns true if another member has recorded a wipe, a destruction or a removal in this cycle, or
 * disputes the cycle. Earlier versions counted such events for every member. */
static bool has_strangers_news(const struct judged *j)
{
	struct fact fact[FACTS_MAX];
	for (unsigned i = 0; i < j->life->line_count; i++) {
		const struct life_line *line = &j->life->line[i];
		if (line->cycle == j->cycle && line->notes & NOTE_NOT_KEEPER
		    && event_facts(line->input->event, fact) && fact->kind >= FACT_ERASED)
			return true;
	}
	return j->life->cycle[j->cycle].is_disputed;
}

/* The same for the events that name only a disk, or another device. */
static bool has_ignored_wipe(const struct parts *p, const struct media_facts *f)
{
	for (const struct medium_fact *m = f->item; m < f->item + f->count; m++) {
		const struct part_life *part = m->said ? parts_find(p, m->said) : NULL;
		if (part && part->has_strangers_wipe && !medium_is_clean(m))
			return true;
	}
	return false;
}

static bool has_data_left(const struct media_facts *f)
{
	for (const struct medium_fact *m = f->item; m < f->item + f->count; m++) {
		if (!medium_is_clean(m))
			return true;
	}
	return f->is_incomplete;
}

enum lost_erasure cycle_lost_erasure(const struct lives *l, const struct parts *p, unsigned life,
				     unsigned cycle)
{
	const struct judged j = {
		.lives = l, .parts = p, .life = &l->life[life], .cycle = cycle, .for_donor = true
	};
	struct media_facts f;
	media_find(&j, &f);
	if (has_data_left(&f) && (has_strangers_news(&j) || has_ignored_wipe(p, &f)))
		return LOST_NOT_KEEPER;
	const int64_t good_ms = last_good_news(&j, &f);
	if (!good_ms)
		return LOST_NOTHING;
	enum lost_erasure worst = f.is_incomplete     ? LOST_DISK_MOVED
				  : is_seen_again(&j) ? LOST_SEEN_AGAIN
						      : LOST_NOTHING;
	for (const struct medium_fact *m = f.item; m < f.item + f.count; m++) {
		if (medium_is_clean(m) && !m->doubts)
			continue;
		const enum lost_erasure cause = m->doubts ? LOST_NOTHING : cause_of(&j, m, good_ms);
		/* One disk that was known to hold data is enough: the device never counted. */
		if (cause == LOST_NOTHING)
			return LOST_NOTHING;
		worst = cause > worst ? cause : worst;
	}
	return worst;
}
