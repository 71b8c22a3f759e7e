/* Finds the present condition of a device: its place, its tests, its locks and its data. */
#include "proto/device/device.h"

#include <string.h>

bool life_is_void(const struct life *l)
{
	bool has_retraction = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		/* A disputed event does not count, but its author has not retracted it. */
		if (line_stands(line)
		    && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED)
			return false;
		has_retraction |= (line->notes & NOTE_CORRECTED) != 0;
	}
	return has_retraction;
}

bool life_is_given_up(const struct life *l)
{
	if (l->state != STATE_ANNOUNCED)
		return false;
	const struct life_line *last =
		life_find_last(l, ANY_CYCLE, EVENT_KIND(DONATION_ANNOUNCED) | EVENT_NO_ARRIVAL);
	return last && last->input->event->body_case == TRAC__EVENT__BODY_RECEIVED;
}

static bool is_held(const char *holder, enum life_state state)
{
	return *holder && state != STATE_UNKNOWN && state != STATE_ANNOUNCED
	       && state != STATE_IN_TRANSFER;
}

bool life_is_here(const struct life *l)
{
	return is_held(l->holder, l->state);
}

bool line_is_here(const struct life_line *line)
{
	return is_held(line->holder, line->state);
}

const struct life_input *life_failure_before_arrival(const struct life *l)
{
	if (l->data != DATA_FAILED || (l->state != STATE_UNKNOWN && l->state != STATE_ANNOUNCED))
		return NULL;
	const struct life_line *wipe = life_find_last(l, ANY_CYCLE, EVENT_KIND(DATA_ERASED));
	return wipe && wipe->state == l->state ? wipe->input : NULL;
}

bool life_is_abandoned(const struct life *l)
{
	const struct life_line *last = life_find_last_by(l, ANY_CYCLE, ANY_KIND, l->holder);
	return life_is_here(l) && last && last->input->is_revoked;
}

const char *life_other_worker(const struct life *l)
{
	for (unsigned i = l->line_count; *l->holder && i-- > 0;) {
		const struct life_line *line = &l->line[i];
		if (!line_counts(line))
			continue;
		if (strcmp(line->input->author, l->holder) == 0)
			break;
		if (line->notes & NOTE_CUSTODY)
			return line->input->author;
	}
	return NULL;
}

const struct life_input *life_since(const struct life *l)
{
	const struct life_input *first = NULL;
	for (unsigned i = l->line_count; i-- > 0 && l->line[i].state == l->state;) {
		if (line_counts(&l->line[i]))
			first = l->line[i].input;
	}
	return first;
}

bool life_is_tested(const struct life *l)
{
	const struct life_line *line = life_find_last(l, l->cycle_count - 1, EVENT_KIND(TESTED));
	if (!line)
		return false;
	while (++line < l->line + l->line_count) {
		if (line_counts(line) && event_requires_retest(line->input->event))
			return false;
	}
	return true;
}

/* A type of lock from a newer version counts as "other". */
static unsigned lock_bits(const Trac__LockType *lock, size_t count)
{
	const int other = TRAC__LOCK_TYPE__LOCK_OTHER;
	unsigned bits = 0;
	for (size_t i = 0; i < count; i++)
		bits |= 1u << ((int)lock[i] > 0 && (int)lock[i] < other ? (int)lock[i] : other);
	return bits;
}

/* An unlocking that lists no lock releases all of them. */
static unsigned locks_after(unsigned before, const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_LOCKED)
		return before | lock_bits(e->locked->lock, e->locked->n_lock);
	if (e->body_case != TRAC__EVENT__BODY_UNLOCKED)
		return before;
	const Trac__Unlocked *b = e->unlocked;
	return b->n_lock ? before & ~lock_bits(b->lock, b->n_lock) : 0;
}

unsigned life_locks(const struct life *l, unsigned cycle)
{
	unsigned locks = 0;
	for (unsigned i = 0; i < l->line_count && l->line[i].cycle <= cycle; i++) {
		if (line_counts(&l->line[i]))
			locks = locks_after(locks, l->line[i].input->event);
	}
	return locks;
}

bool life_holds_user_files(const struct life *l)
{
	const bool is_wipe_begun = l->data == DATA_FAILED || l->data == DATA_DOUBTED
				   || l->data == DATA_WEAK;
	return l->in_repair && device_may_hold_data(l->data, l->type) && !is_wipe_begun;
}

const char *life_data_label(const struct life *l, bool french)
{
	if (life_holds_user_files(l) || (l->handed_back_at >= 0 && l->data == DATA_TO_ERASE))
		return french ? "fichiers de son utilisateur" : "files of its user";
	return data_state_label(l->data, french);
}
