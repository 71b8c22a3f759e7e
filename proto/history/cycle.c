/*
 * Folds the lines of a device in order, through the table of states, into its life and the cycles
 * that the figures count.
 *
 * A cycle begins with the first collection or external reception. It ends when a final user has the
 * device for good, or when the device is refused, dismantled, waste or lost. A return reopens the
 * cycle, and a hand-back to the same user closes it again. hand_over.c keeps the hand-overs.
 */
#include "proto/history/cycle.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/event/law.h"

static bool is_arrived(enum life_state s)
{
	return s != STATE_UNKNOWN && s != STATE_ANNOUNCED && s != STATE_COLLECTED;
}

static bool is_donated_back(const struct entry *e)
{
	return entry_tag(e) == TRAC__EVENT__BODY_RETURNED
	       && e->input->event->returned->reason == TRAC__RETURN_REASON__DONATED_BACK;
}

/* --- cycles --- */

static void open_cycle(struct fold *f)
{
	struct life *l = f->life;
	if (f->now && !f->closed)
		f->now->fate = l->state;
	f->now = &l->cycle[l->cycle_count++];
	*f->now = (struct cycle){
		.collected_at = -1, .refurbished_at = -1, .distributed_at = -1, .ended_at = -1,
		.counted_at = -1, .passage = NO_PASSAGE,
	};
	f->closed = f->is_cancelled = false;
	f->gift = NULL;
	f->weak_declaration = NULL;
	struct rack *rack = &f->parts->shelf.rack[f->number];
	rack->is_donated = true;
	if (!f->draft)
		return;
	const Trac__Sensitivity own =
		device_sensitivity(f->draft, &f->draft->life[f->number], l->cycle_count - 1).value;
	/* A disk that no event has described still has the data of the previous donor. */
	if (own > rack->sensitivity || !shelf_has_unseen_disk(&f->parts->shelf, f->number))
		rack->sensitivity = own;
}

static void end_cycle(struct fold *f, int at, enum life_state fate)
{
	if (f->closed)
		return;
	f->closed = true;
	f->now->ended_at = at;
	f->now->fate = fate;
}

static void collect(struct fold *f, int at)
{
	if (f->now->collected || f->closed)
		return;
	f->now->collected = true;
	f->now->collected_at = at;
}

/* True if another donor brings a device whose departure nobody has recorded. */
static bool is_from_other_donor(const struct fold *f, const Trac__Event *e)
{
	return f->gift && !f->is_collected && event_donor(e)
	       && event_day(e) > event_day(f->gift->event)
	       && !is_same_donor(event_donor(e), event_donor(f->gift->event))
	       && !is_same_donor(event_donor(f->gift->event), event_donor(e));
}

/* Begins another cycle if this line requires it. This runs before the line is judged. */
static void begin_cycle(struct fold *f, const struct entry *e)
{
	struct life *l = f->life;
	if (!f->now) {
		open_cycle(f);
		return;
	}
	if (!entry_is_from_outside(e))
		return;
	/* A donor can give a device whose shipment is still open. */
	const bool was_shipped = l->state == STATE_IN_TRANSFER
				 && (event_day(e->input->event) > event_day(f->shipment->event)
				     || strcmp(e->input->author, f->shipment->author) != 0);
	if (!f->closed && l->state != STATE_DISTRIBUTED && !was_shipped
	    && !is_from_other_donor(f, e->input->event))
		return;
	open_cycle(f);
	l->state = STATE_UNKNOWN;
	f->holder = "";
}

/* A lost device resumes its cycle when it comes back. A refused device that the workshop has kept
 * resumes it when it leaves. Returns true if this line does either. */
static bool resume_cycle(struct fold *f, const struct entry *e)
{
	struct life *l = f->life;
	const bool is_found = l->state == STATE_LOST && entry_tag(e) == TRAC__EVENT__BODY_RETURNED;
	const bool is_disposed = l->state == STATE_REFUSED && !strcmp(f->holder, e->input->author)
				 && kind_movement(e->kind) == MOVEMENT_DEPARTURE;
	if (!is_found && !is_disposed)
		return false;
	if (f->now->fate == l->state) {
		f->closed = false;
		f->now->ended_at = -1;
	}
	l->state = f->before_end;
	return true;
}

/* --- effects of single kinds --- */

static void apply_type(struct fold *f, const Trac__Event *e)
{
	struct life *l = f->life;
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->has_device_type) {
		/* "other" is also what an inventory says that cannot tell */
		const bool is_told = e->identified->device_type != TRAC__DEVICE_TYPE__DEVICE_OTHER;
		if (is_told || !l->type)
			l->type = e->identified->device_type;
		f->identified |= is_told;
	} else if (!f->identified && event_device_type(e)) {
		l->type = event_device_type(e);
	}
}

/* True if a known medium still has data. Unknown media are ignored, because many workshops do not
 * list them. */
static bool data_are_left(const struct fold *f)
{
	return shelf_has_data(&f->parts->shelf, f->number);
}

static void lapse(struct fold *f, enum lapse why, int declared_at)
{
	f->now->lapse = why;
	f->now->lapsed_at = declared_at;
}

static void count_declaration(struct cycle *c)
{
	if (c->refurbished && c->counted_at < 0)
		c->counted_at = c->refurbished_at;
}

/* The events of a later month do not change which declaration counts. */
static void close_month(struct fold *f, int at)
{
	const struct life_line *line = f->life->line;
	if (f->now->refurbished
	    && event_day(line[at].input->event) / 100
		       > event_day(line[f->now->refurbished_at].input->event) / 100)
		count_declaration(f->now);
}

static unsigned declare_refurbished(struct fold *f, int at)
{
	if (f->closed)
		return NOTE_OUT_OF_ORDER;
	if (data_are_left(f)) {
		if (!f->now->refurbished)
			lapse(f, LAPSE_DATA, at);
		if (shelf_worst(&f->parts->shelf, f->number) == DATA_WEAK)
			f->weak_declaration = &f->life->line[at];
		return NOTE_OUT_OF_ORDER;
	}
	f->weak_declaration = NULL;
	close_month(f, at);
	lapse(f, LAPSE_NONE, -1);
	f->now->refurbished = true;
	f->now->refurbished_at = at;
	return NOTE_NONE;
}

/* A device that fails a later test or audit is not refurbished any more. */
static void take_back_refurbished(struct fold *f, int at)
{
	f->weak_declaration = NULL;
	if (f->closed)
		return;
	close_month(f, at);
	if (f->now->refurbished)
		lapse(f, LAPSE_FAILED, f->now->refurbished_at);
	f->now->refurbished = false;
	f->now->refurbished_at = -1;
}

static bool is_failed_test(const Trac__Tested *b)
{
	for (size_t i = 0; i < b->n_results; i++) {
		if (b->results[i]->result == TRAC__OUTCOME__FAILURE)
			return true;
	}
	return false;
}

static bool is_failed_audit(const Trac__Audited *b)
{
	return b->decision == TRAC__AUDIT_DECISION__PARTS
	       || b->decision == TRAC__AUDIT_DECISION__WEEE;
}

/* The cycle is again as it was before the device came for repair. */
static void hand_back(struct fold *f, int at)
{
	f->life->line[at].handed_back = true;
	if (f->is_cancelled) {
		close_month(f, at);
		f->given.counted_at = f->now->counted_at;
		*f->now = f->given;
		f->closed = f->was_closed;
	} else if (!f->now->distributed) {
		end_cycle(f, at, STATE_DISTRIBUTED);
	}
	f->is_cancelled = false;
}

static void make_available(struct fold *f, int at, const Trac__MadeAvailable *b)
{
	if (b->to_owner && f->has_user) {
		hand_back(f, at);
		return;
	}
	f->is_cancelled = false;
	if (!f->closed || f->now->fate == STATE_DISTRIBUTED) {
		count_declaration(f->now);
		hand_overs_add(f->life, (unsigned)at, f->parts->device[f->number].passage,
			       f->now->refurbished_at);
	}
	if (f->closed || b->recipient_type != TRAC__RECIPIENT_TYPE__FINAL_USER)
		return;
	f->now->distributed = true;
	f->now->distributed_at = at;
	/* a device that was lent comes back */
	if (b->mode != TRAC__MODE__LOAN && b->mode != TRAC__MODE__RENTAL)
		end_cycle(f, at, STATE_DISTRIBUTED);
}

static void take_back(struct fold *f, int at, const struct entry *e)
{
	bool away = f->life->state == STATE_DISTRIBUTED;
	hand_overs_note_return(f->life, (unsigned)at, f->has_user);
	if (away && is_donated_back(e)) {
		open_cycle(f);
		collect(f, at);
		return;
	}
	if (!away)
		return;
	f->given = *f->now;
	f->was_closed = f->closed;
	f->is_cancelled = true;
	f->closed = false;
	f->now->ended_at = -1;
	f->now->distributed = false;
	f->now->distributed_at = -1;
}

/* Applies the effects of a kind. Returns notes. */
static unsigned apply_kind(struct fold *f, int at, const struct entry *e)
{
	const Trac__Event *event = e->input->event;
	unsigned tag = entry_tag(e);
	if (tag == TRAC__EVENT__BODY_RETURNED)
		take_back(f, at, e);
	movement_arrive(f, (unsigned)at, e);
	parts_apply(f->parts, &f->life->line[at]);
	apply_type(f, event);
	if (entry_is_from_outside(e))
		collect(f, at);
	if (entry_is_from_outside(e) && event_donor(event))
		f->gift = e->input;
	if (tag == TRAC__EVENT__BODY_REFURBISHED_DECLARED)
		return declare_refurbished(f, at);
	/* A declaration after a wipe that was too weak counts once the wipe is made good. */
	if (f->left || entry_is_departure(e))
		f->weak_declaration = NULL;
	if (f->weak_declaration && !data_are_left(f))
		declare_refurbished(f, (int)(f->weak_declaration - f->life->line));
	if (tag == TRAC__EVENT__BODY_OS_INSTALLED && data_are_left(f))
		return NOTE_OUT_OF_ORDER;
	if ((tag == TRAC__EVENT__BODY_TESTED && is_failed_test(event->tested))
	    || (tag == TRAC__EVENT__BODY_AUDITED && is_failed_audit(event->audited)))
		take_back_refurbished(f, at);
	if (tag == TRAC__EVENT__BODY_MADE_AVAILABLE)
		make_available(f, at, event->made_available);
	movement_leave(f, (unsigned)at, e);
	return NOTE_NONE;
}

/* --- state --- */

/* The next state: the table in state.c, with the special cases here. */
static enum life_state next_state(const struct fold *f, const struct entry *e,
				  const struct step *step)
{
	enum life_state s = f->life->state;
	if (entry_is_refused(e))
		return s;         /* the device is on its way back, so it stays in transfer */
	if (entry_is_from_network(e)) {
		if (s == STATE_IN_TRANSFER || (e->is_reception && s == STATE_DISTRIBUTED))
			return f->before_transfer > STATE_ANNOUNCED ? f->before_transfer
								    : STATE_RECEIVED;
		return is_arrived(s) ? s : STATE_RECEIVED;
	}
	if (entry_tag(e) == TRAC__EVENT__BODY_RESERVED && e->input->event->reserved->cancelled)
		return s == STATE_RESERVED ? STATE_STOCKED : s;
	if (step->next == STATE_UNKNOWN || (step->keep & 1u << s))
		return s;
	return step->next;
}

static bool is_foreseen(const struct fold *f, const struct entry *e, const struct step *step)
{
	enum life_state s = f->life->state;
	unsigned tag = entry_tag(e);
	if (e->is_reception || (entry_is_from_network(e) && s == STATE_IN_TRANSFER))
		return true;
	if (tag == TRAC__EVENT__BODY_RESERVED && e->input->event->reserved->cancelled)
		return s == STATE_RESERVED;
	/* a loan may become a gift, and an intermediary on the network may pass the device on */
	if (tag == TRAC__EVENT__BODY_MADE_AVAILABLE && s == STATE_DISTRIBUTED && !f->closed)
		return true;
	return (step->from & 1u << s) != 0;
}

/*
 * An event that the table does not foresee is still a fact and changes the state, with two
 * exceptions: only a return changes the state of a device that has left, and no event moves a
 * device back to a state before its arrival.
 */
static bool is_moved(const struct fold *f, bool foreseen, enum life_state next)
{
	enum life_state s = f->life->state;
	if (foreseen)
		return true;
	if (s == STATE_DISTRIBUTED || state_is_final(s))
		return false;
	return next > STATE_IDENTIFIED || next > s;
}

/* --- the fold --- */

static void move(struct fold *f, unsigned at, const struct entry *e, enum life_state next)
{
	struct life *l = f->life;
	if (next == STATE_IN_TRANSFER || next == STATE_DISTRIBUTED)
		f->before_transfer = l->state;
	if (next == STATE_IN_TRANSFER) {
		f->shipment = e->input;
		f->sent_back = false;
	}
	if (state_is_final(next)) {
		f->before_end = l->state;
		end_cycle(f, (int)at, next);
	}
	l->state = next;
	custody_release(f, e);
}

/* A claim begins with the type and the disks that the other version has at that time. */
static void begin_claim(struct fold *f, struct life_line *line)
{
	const uint32_t rival = (uint32_t)(line->rival - f->parts->lives->life);
	f->life->type = line->rival->type;
	line->notes |= NOTE_CUSTODY;
	line->keeper = f->parts->device[rival].keeper;
	parts_dispute(f->parts, line, f->number, rival);
	parts_inherit(f->parts, f->number, rival, line->input);
}

static void fold_line(struct fold *f, unsigned at, const struct entry *e)
{
	struct life *l = f->life;
	struct life_line *line = &l->line[at];
	if (f->now && state_step(e->kind)->custody == CUSTODY_TAKE)
		line->data_before = (uint8_t)shelf_worst(&f->parts->shelf, f->number);
	begin_cycle(f, e);
	if (line->rival)
		begin_claim(f, line);
	if (e->is_by_keeper)
		f->parts->device[f->number].keeper = l->keeper = e->input->author;
	line->notes |= custody_check_shipment(f, e);
	if (entry_is_missing(e))
		return;           /* it only records that the device did not come */
	const struct step *step = state_step(e->kind);
	bool foreseen = resume_cycle(f, e) || is_foreseen(f, e, step);
	/* The audit is optional: the usual order is to receive, wipe and test. */
	const bool skips_audit = (l->state == STATE_RECEIVED || l->state == STATE_IDENTIFIED)
				 && step->from & 1u << STATE_AUDITED;
	enum life_state next = next_state(f, e, step);
	bool moved = next != l->state && is_moved(f, foreseen, next);
	line->notes |= custody_apply(f, e, step);
	const unsigned notes = apply_kind(f, (int)at, e);
	line->notes |= notes;
	if (!foreseen && !skips_audit && !line->handed_back)
		line->notes |= NOTE_OUT_OF_ORDER;
	if (moved)
		move(f, at, e, next);
}

/* Upper limit on the number of cycles: the first, and one for each event that can begin another. */
static unsigned cycles_max(const struct fold *f)
{
	unsigned max = 1;
	for (unsigned i = 0; i < f->life->line_count; i++) {
		const struct entry *e = fold_entry(f, i);
		max += entry_is_from_outside(e) || is_donated_back(e);
	}
	return max;
}

static void fold_begin(struct fold *f)
{
	struct life *l = f->life;
	l->came_back_at = l->handed_back_at = -1;
	l->cycle = calloc(cycles_max(f), sizeof *l->cycle);
	unsigned hand_overs = 0;
	for (unsigned i = 0; i < l->line_count; i++)
		hand_overs += entry_tag(fold_entry(f, i)) == TRAC__EVENT__BODY_MADE_AVAILABLE;
	if (hand_overs)
		l->hand_over = calloc(hand_overs, sizeof *l->hand_over);
}

static void fold_end(struct fold *f)
{
	struct life *l = f->life;
	assert(f->next == l->line_count && l->cycle_count <= cycles_max(f));
	if (f->now && !f->closed)
		f->now->fate = l->state;
	l->data = shelf_worst(&f->parts->shelf, f->number);
	parts_list_entries(f->parts, f->number);
	l->has_foreign_data = shelf_has_foreign_data(&f->parts->shelf, f->number);
	l->passage = f->parts->device[f->number].passage;
	strncpy(l->holder, f->holder, MEMBER_NAME_MAX);
	for (unsigned i = 0; i < l->cycle_count; i++)
		count_declaration(&l->cycle[i]);
}

/* Folds the next line of a life, which is this entry. */
static void fold_next(struct fold *f, const struct entry *e)
{
	struct life *l = f->life;
	unsigned at = f->next++;
	if (e->counted)
		fold_line(f, at, e);
	if (e->notes & NOTE_NOT_KEEPER) {
		l->line[at].keeper = l->keeper;
		parts_apply_from_stranger(f->parts, f->number, &l->line[at]);
	}
	l->line[at].state = l->state;
	l->line[at].holder = f->parts->device[f->number].holder = f->holder;
	l->line[at].cycle = l->cycle_count ? l->cycle_count - 1 : 0;
}

/* Everything that one call allocates, so that one label frees it. */
struct work {
	struct fold *fold;         /* one for each life */
	struct part_work parts;
	uint32_t *first;           /* for each entry: its first place in about */
	uint32_t *about;           /* numbers of lives, ordered by entry */
};

/* Inverts the list of members, which is sorted by life, to get the lives of each entry. */
static void find_lives(struct work *w, unsigned entry_count, const struct groups *g)
{
	w->first = calloc((size_t)entry_count + 2, sizeof *w->first);
	w->about = calloc(g->member_count + 1, sizeof *w->about);
	for (size_t i = 0; i < g->member_count; i++)
		w->first[g->member[i].entry + 2]++;
	for (unsigned e = 2; e < entry_count + 2; e++)
		w->first[e] += w->first[e - 1];
	for (size_t i = 0; i < g->member_count; i++)
		w->about[w->first[g->member[i].entry + 1]++] = g->member[i].group;
}

static void folds_begin(struct work *w, struct lives *l, const struct lives *draft,
			const struct entry *entry, const struct groups *g)
{
	size_t member = 0;
	w->fold = calloc((size_t)l->count + 1, sizeof *w->fold);
	parts_begin(&w->parts, l);
	for (uint32_t i = 0; i < l->count; i++) {
		w->fold[i] = (struct fold){
			.life = &l->life[i], .number = i, .parts = &w->parts, .entry = entry,
			.member = g->member + member, .holder = "", .draft = draft,
		};
		member += l->life[i].line_count;
		fold_begin(&w->fold[i]);
	}
}

/* Visits the lines in the same order as fold_entries(). */
static void fill_census(struct work *w, struct lives *l, const struct entry *entry, unsigned count)
{
	struct part_work *p = &w->parts;
	struct life_line *other = l->other;
	for (unsigned e = 0; e < count; e++) {
		for (uint32_t i = w->first[e]; i < w->first[e + 1]; i++) {
			struct fold *f = &w->fold[w->about[i]];
			struct life_line *line = &f->life->line[f->next++];
			if (entry[e].counted)
				census_add(&p->census, &p->shelf, f->number, line);
		}
		if (w->first[e] < w->first[e + 1])
			continue;
		if (entry[e].counted)
			census_add(&p->census, &p->shelf, IN_STOCK, other);
		other++;
	}
	for (uint32_t i = 0; i < l->count; i++)
		w->fold[i].next = 0;
	census_link(&p->census, &p->shelf);
}

static void fold_entries(struct work *w, struct lives *l, const struct entry *entry, unsigned count)
{
	struct life_line *other = l->other;
	for (unsigned e = 0; e < count; e++) {
		for (uint32_t i = w->first[e]; i < w->first[e + 1]; i++)
			fold_next(&w->fold[w->about[i]], &entry[e]);
		if (w->first[e] < w->first[e + 1])
			continue;
		/* an event about a disk that is not in a device */
		if (entry[e].counted)
			parts_apply(&w->parts, other);
		other++;
	}
}

void cycles_fold(struct lives *l, const struct lives *draft, const struct entry *entry,
		 unsigned entry_count, const struct groups *g, struct parts *parts)
{
	struct work w = { .fold = NULL };
	find_lives(&w, entry_count, g);
	folds_begin(&w, l, draft, entry, g);
	fill_census(&w, l, entry, entry_count);
	fold_entries(&w, l, entry, entry_count);
	for (uint32_t i = 0; i < l->count; i++)
		fold_end(&w.fold[i]);
	parts_finish(&w.parts, parts);
	free(w.fold);
	free(w.first);
	free(w.about);
	parts_work_clear(&w.parts);
}
