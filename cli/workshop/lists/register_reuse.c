/*
 * Distinguishes a corrected row from one that is used again for a device that came back. The log
 * then keeps the earlier steps, and gets a return. That return has no mark, so that later imports
 * treat it like one that was typed.
 */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/lists/register.h"
#include "proto/calendar/civil.h"

/* The most such questions of one plan. Further open ones follow after the answers. */
#define QUESTIONS_MAX 50

/* --- the signs of a row that is used again --- */

static bool is_work(unsigned kind)
{
	return kind >= ROW_WIPE && kind <= ROW_DECLARATION;
}

static bool has_step_after(const struct row_plan *p, int64_t day)
{
	for (unsigned k = 0; k < ROW_EXIT; k++) {
		if (p->step[k].stated.from > day)
			return true;
	}
	return false;
}

static bool is_renamed(const struct row_plan *p, unsigned kind)
{
	return changes_had(p, kind, "person") && changes_has(p, kind, "person");
}

/* Returns true if the exit in the row may be a later one than `left`. A single changed cell is a
 * correction, unless it is all that a sheet would show of the next exit. */
static bool may_be_next_exit(const struct row_plan *p, unsigned kind, const struct life_line *left)
{
	const struct row_step *s = &p->step[kind];
	const Trac__Event *e = left->input->event;
	const struct kind *next = kind_by_name(fields_value(&s->event, "kind"));
	const bool was_lent = line_is_loan(left), is_later = s->stated.from > line_day(left);
	const bool lends_again = was_lent && row_step_is_loan(s);
	/* A borrower may keep or lose the device. */
	const bool is_kept = was_lent && !lends_again
			     && (next->tag == e->body_case || next->tag == TRAC__EVENT__BODY_LOST);
	if (s->stated.from && !is_later)
		return false;
	if (next->tag != e->body_case)
		return !is_kept;
	/* The last import was undone, or has stored no hashes. */
	if (p->earlier.of[kind][OWN_FAMILY] != id_family(line_id(left))) {
		const struct life_line *first = line_find_marked(p->lives, left, kind);
		return is_later && !is_kept && (!first || s->stated.from > line_day(first));
	}
	const bool is_moved = is_later && changes_has(p, kind, "date");
	if (is_renamed(p, kind))
		return is_moved || (!is_later && (was_lent || changes_has(p, kind, "mode")));
	/* An exit that had only an estimate gets its true date. */
	if (!is_moved || line_is_estimated(left) || is_kept)
		return false;
	return changes_has_detail(p, kind) || has_step_after(p, line_day(left))
	       || (lends_again && !fields_value(&s->event, "person"));
}

/* Returns true if the row may no longer be about the last exit, which is its step `kind`. */
static bool is_in_doubt(const struct register_import *r, const struct row_plan *p,
			const struct logged_stay *stay, unsigned kind)
{
	const struct life_line *left = stay->left;
	const struct row_step *s = &p->step[kind];
	const Trac__Event__BodyCase tag = left->input->event->body_case;
	/* Waste does not come back. */
	if (stay->own[kind] != left
	    || (tag != TRAC__EVENT__BODY_MADE_AVAILABLE && tag != TRAC__EVENT__BODY_LOST))
		return false;
	if (!s->event.count)
		return changes_may_withdraw(r, p, kind, left);
	if (stay->back && s->stated.from)
		return s->stated.from > line_day(stay->back) && changes_has(p, kind, "date");
	return may_be_next_exit(p, kind, left);
}

/* --- the question --- */

const char *register_find_answer(const struct register_import *r, const char *key,
				 const char *key_of_all, const char *other)
{
	const char *answer = plan_use_value(r->plan, key);
	answer = answer ? answer : plan_use_value(r->plan, key_of_all);
	return answer && (!strcmp(answer, "mistake") || !strcmp(answer, other)) ? answer : NULL;
}

bool register_may_ask(struct register_import *r, struct register_row *row, unsigned step,
		      bool is_open)
{
	if (row->asked >> step & 1
	    || (is_open ? r->plan->open : r->row_questions++) >= QUESTIONS_MAX)
		return false;
	row->asked |= (uint16_t)(1u << step);
	return true;
}

/* The key has the day of the exit, so that an old answer never applies to the next exit. */
static const char *ask(struct register_import *r, const struct row_plan *p,
		       const struct life_line *left)
{
	char key[2 * TEXT_MAX], text[4 * TEXT_MAX], subject[2 * TEXT_MAX], day[TIME_TEXT];
	snprintf(key, sizeof key, "reused:%s:%s", p->row->key,
		 date_text(line_day(left), 0, false, day));
	const char *answer = register_find_answer(r, key, "reused:*", "returned");
	if (!register_may_ask(r, p->row, ROW_EXIT, answer == NULL))
		return answer;
	snprintf(text, sizeof text,
		 _("%s left on %s, but its row no longer has that exit. Was it a mistake, or did "
		   "the device come back?"),
		 p->row->key, event_day_text(left->input->event, r->plan->request->french, day));
	snprintf(subject, sizeof subject, _("The earlier exit of %s"), p->row->key);
	if (!answer)
		fault_set(
			question_refusal(r->plan), FAULT_INPUT,
			"the row of %s no longer has its recorded exit. Import the list in a "
			"terminal, or write in a file for --map %s=mistake, or %s=returned if the "
			"device came back",
			p->row->key, key, key);
	return question_add(
		r->plan,
		(struct list_question){
			key, NEED_ANSWER, text,
			_("A mistake is corrected. If the device came back, its exit stays recorded, and "
			  "it needs a new wipe. A return without a date gets an estimated one."),
			subject,
			.choices = choices_of("mistake", _("a mistake"), "returned",
					      _("the device came back"), NULL),
			.answer = answer });
}

/* --- the return --- */

/* The earliest possible day lets the work that is recorded since follow the return. An estimated
 * exit may have been as late as its import, and so after such work. */
static int64_t estimate_return(const struct row_plan *p, const struct life_line *left)
{
	const int64_t today = day_of(clock_now_ms()),
		      imported = day_of(left->input->event->recorded_ms);
	int64_t day = line_day(left) + DAY_MS;
	if (line_is_estimated(left) && imported > day)
		day = imported;
	for (const struct row_step *s = p->step; s < p->step + ROW_STEPS; s++) {
		if (s->stated.from > line_day(left) && s->day < day)
			day = s->day;
	}
	return day > today ? line_day(left) : day;
}

static int make_return(struct row_plan *p, const struct life_line *left, struct fault *f)
{
	struct row_step *s = &p->comeback;
	s->is_new = true;
	random_event_id(clock_now_ms(), s->id);
	if (row_step_begin(p, s, "returned", f) < 0
	    || fields_say(&s->event, f, "reason", line_is_loan(left) ? "loan_ended" : NULL, NULL)
		       < 0)
		return -1;
	return row_step_set_day(s, s->stated.from ? p->step->day : estimate_return(p, left), f);
}

/* A tick that has stayed since the last stay would be dated after the new arrival. */
static int check_ticks(const struct row_plan *p, struct fault *f)
{
	for (unsigned k = ROW_WIPE; k < ROW_DECLARATION; k++) {
		if (p->step[k].event.count && !p->step[k].stated.from && changes_had(p, k, "result")
		    && !changes_has(p, k, "result"))
			return fault_set(
				f, FAULT_INPUT,
				"the device came back, but its row still has the earlier wipe. "
				"Empty that cell, or write the date of the new wipe");
	}
	return 0;
}

/* The row has a later arrival, so it counts as if the stay had a row of its own. */
static int begin_stay(struct register_import *r, struct row_plan *p, struct logged_stay *stay,
		      struct fault *f)
{
	if (check_ticks(p, f) < 0)
		return -1;
	/* From another donor, the device is a new gift. */
	if (!stay->back && !changes_has(p, ROW_ARRIVAL, "donor")) {
		p->comeback.stated = p->step->stated;
		if (make_return(p, stay->left, f) < 0)
			return -1;
	}
	*stay = (struct logged_stay){ .from = p->step->day };
	return changes_read(r, p, NULL, f);
}

/* Leaves alone the recorded steps that the row is no longer about. */
static void forget_steps(struct row_plan *p, unsigned exit, struct logged_stay *stay)
{
	const int64_t day = line_day(stay->left);
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++) {
		struct row_step *s = &p->step[k];
		const bool is_next =
			k >= exit || s->stated.from > day
			|| (is_work(k) && !s->stated.from && p->has_earlier
			    && !changes_had(p, k, k == ROW_DECLARATION ? "date" : "kind"));
		if (s->event.count && !is_next)
			continue;
		/* An event after the exit is already one of the next. */
		stay->own[k] = stay->own[k] > stay->left && is_work(k) ? stay->own[k] : NULL;
		stay->other[k] = stay->other[k] > stay->left && is_work(k) ? stay->other[k] : NULL;
		s->follows_return = !stay->own[k] && !stay->other[k];
	}
}

/* After a recorded return, the row needs no question once it has dropped or changed the exit. */
static bool has_moved_on(const struct row_plan *p, const struct logged_stay *stay, unsigned kind)
{
	const struct row_step *s = &p->step[kind];
	const bool has_return = p->step[ROW_RETURN].event.count && kind == ROW_EXIT;
	if (!stay->back || !p->has_earlier || has_return)
		return false;
	if (!s->event.count)
		return stay->back != stay->own[ROW_RETURN] || !changes_had(p, kind, "kind");
	if (s->stated.from)
		return !changes_had(p, kind, "kind") && s->stated.until > line_day(stay->left);
	return (changes_has(p, kind, "kind") || changes_has(p, kind, "mode")
		|| (changes_has(p, kind, "person") && stay->back != stay->own[ROW_RETURN]));
}

int row_plan_check_reuse(struct register_import *r, struct row_plan *p, struct logged_stay *stay,
			 struct fault *f)
{
	if (p->is_only && !p->has_earlier && stay->other[ROW_ARRIVAL]) {
		/* The row has moved to a stay that began with a recorded return. */
		if (changes_read(r, p, p->row->arrival, f) < 0 || check_ticks(p, f) < 0
		    || changes_read(r, p, NULL, f) < 0)
			return -1;
	}
	if (!stay->left)
		return 0;
	const unsigned last = stay->own[ROW_SECOND_EXIT] == stay->left ? ROW_SECOND_EXIT : ROW_EXIT;
	if (has_moved_on(p, stay, last)) {
		char day[TIME_TEXT];
		const int64_t until = p->step[last].stated.until;
		if (until && until < line_day(stay->back))
			return fault_set(
				f, FAULT_INPUT,
				"the exit is before the recorded return on %s. Correct the row, "
				"or edit the date of that return",
				date_text(line_day(stay->back), 0, false, day));
		forget_steps(p, last, stay);
		return 0;
	}
	if (!is_in_doubt(r, p, stay, last))
		return 0;
	const char *answer = ask(r, p, stay->left);
	p->awaits_answer = !answer;
	p->is_mistake = answer && !strcmp(answer, "mistake");
	if (p->awaits_answer || p->is_mistake)
		return 0;
	if (!p->previous && p->step->stated.from > line_day(stay->left)
	    && changes_has(p, ROW_ARRIVAL, "date"))
		return begin_stay(r, p, stay, f);
	forget_steps(p, last, stay);
	return stay->back ? 0 : make_return(p, stay->left, f);
}
