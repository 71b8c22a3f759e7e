/* Counts what counts by event: costs, training, satisfaction, requests, waste. */
#include "proto/counting/internal.h"

static void count_cost(const struct counting *w, const struct life_input *input, int item,
		       uint64_t minutes, uint64_t cents)
{
	struct contribution c = counting_make(w, COUNT_COST, input);
	if (cents > AMOUNT_COUNTED_MAX || item < 0 || item > UINT8_MAX)
		return;
	const Trac__Event *e = input->event;
	const bool has_tax = e->body_case == TRAC__EVENT__BODY_COST_RECORDED &&
			     e->cost_recorded->tax_included;
	c.detail = (uint16_t)(item | (has_tax ? COST_WITH_TAX : 0));
	c.number = minutes;
	c.amount = cents;
	counting_tell(w, &c);
}

static void count_training(const struct counting *w, const struct life_input *input)
{
	const Trac__TrainingGiven *b = input->event->training_given;
	struct contribution c = counting_make(w, COUNT_TRAINING, input);
	c.detail = b->type == TRAC__TRAINING_TYPE__STAFF_TRAINING
		? TRAC__TRAINING_TYPE__STAFF_TRAINING : TRAC__TRAINING_TYPE__TRAINING_UNSPECIFIED;
	c.number = b->people;
	c.amount = b->minutes;
	counting_tell(w, &c);
}

static void count_satisfaction(const struct counting *w, const struct life_input *input)
{
	const Trac__SatisfactionRecorded *b = input->event->satisfaction_recorded;
	struct contribution c = counting_make(w, COUNT_SATISFACTION, input);
	if (b->score < 1 || b->score > 5)
		return;
	c.detail = (uint16_t)b->score;
	c.number = b->answers;
	c.amount = (uint64_t)b->answers * b->score;
	counting_tell(w, &c);
}

/* Counts waste. Several events for the same cycle count as one device. The number of devices on a
 * pallet is unknown and counts as 0. */
static void count_weee(struct counting *w, const struct life_line *line)
{
	const Trac__WeeeHandedOver *b = line->input->event->weee_handed_over;
	struct contribution c = counting_make(w, COUNT_WEEE, line->input);
	c.number = w->life && w->weee_cycle != (int)line->cycle;
	w->weee_cycle = (int)line->cycle;
	c.amount = b->weight_grams;
	counting_party(c.party, NULL, b->recipient);
	counting_tell(w, &c);
}

/* True for kinds that are counted by event, independently of the device's life. */
static bool is_own_figure(const Trac__Event *e)
{
	return e->hand_overs
	       || e->body_case == TRAC__EVENT__BODY_COST_RECORDED
	       || e->body_case == TRAC__EVENT__BODY_REPAIRED
	       || e->body_case == TRAC__EVENT__BODY_UPGRADED
	       || e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN
	       || e->body_case == TRAC__EVENT__BODY_SATISFACTION_RECORDED
	       || e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	       || e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED;
}

static void count_event(struct counting *w, const struct life_line *line)
{
	const struct life_input *input = line->input;
	const Trac__Event *e = input->event;
	int part = TRAC__COST_ITEM__PART;
	if (e->hand_overs)
		count_total(w, input);
	else if (e->body_case == TRAC__EVENT__BODY_COST_RECORDED)
		count_cost(w, input, e->cost_recorded->item, e->cost_recorded->minutes,
			   e->cost_recorded->amount_cents);
	else if (e->body_case == TRAC__EVENT__BODY_REPAIRED)
		count_cost(w, input, part, e->repaired->minutes, e->repaired->cost_cents);
	else if (e->body_case == TRAC__EVENT__BODY_UPGRADED)
		count_cost(w, input, part, 0, e->upgraded->cost_cents);
	else if (e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN)
		count_training(w, input);
	else if (e->body_case == TRAC__EVENT__BODY_SATISFACTION_RECORDED)
		count_satisfaction(w, input);
	else if (e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER)
		count_weee(w, line);
	else if (e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED) {
		struct contribution c = counting_make(w, COUNT_NEED, input);
		c.public = counting_word(&trac__public__descriptor, e->need_requested->public_);
		counting_tell(w, &c);
	}
}

/* An event about several devices is in the life of each. It counts only in the first. */
static bool is_of_earlier(const struct counting *w, const struct life_input *input)
{
	for (const struct life *l = w->lives->life; l != w->life; l++) {
		for (unsigned i = 0; i < l->line_count; i++) {
			if (l->line[i].input == input)
				return true;
		}
	}
	return false;
}

void count_lines(struct counting *w, const struct life_line *line, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		const struct life_input *input = line[i].input;
		if (!is_own_figure(input->event) || !line_counts(&line[i]) ||
		    !counting_is_here(w, input))
			continue;
		if (!w->life || !is_of_earlier(w, input))
			count_event(w, &line[i]);
	}
}

