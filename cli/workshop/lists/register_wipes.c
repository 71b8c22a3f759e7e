/*
 * Decides which recorded wipe a row is about. A row that no longer states a failure may be an older
 * copy, or be about a second attempt, so only an answer removes that failure.
 */
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/lists/register.h"

/* No event has this id_family(), which is always odd. */
#define NO_FAMILY 2

static bool has_failed(const struct life_line *line)
{
	const Trac__Event *e = line ? line->input->event : NULL;
	return e && e->body_case == TRAC__EVENT__BODY_DATA_ERASED
	       && e->data_erased->result != TRAC__OUTCOME__SUCCESS;
}

/* --- the event of a step --- */

static bool is_stated_by(const struct row_plan *p, unsigned kind, const struct life_line *line)
{
	const struct row_step *s = &p->step[kind];
	return s->event.count && s->stated.from && s->day == line_day(line)
	       && row_step_is_failure(s) == has_failed(line);
}

static bool is_stated_later(const struct row_plan *p, unsigned kind, const struct life_line *line)
{
	do
		p = p->next;
	while (p && !is_stated_by(p, kind, line));
	return p != NULL;
}

/* Prefers the event that the row states, and then the one that its last import has recorded. */
static const struct life_line *choose_event(const char *member, const struct row_plan *p,
					    unsigned kind, const struct life_line *last)
{
	const uint32_t family = p->earlier.of[kind][OWN_FAMILY];
	const struct life_line *recorded = NULL;
	for (unsigned at = p->stay_begin; at < p->stay_end; at++) {
		const struct life_line *line = &p->life->line[at];
		if (line_step(line, member) != (kind == ROW_DECLARATION ? kind : ROW_WIPE))
			continue;
		if (is_stated_by(p, kind, line) && line_find_marked(p->lives, line, kind))
			return line;
		/* Without `last`, the row has left behind the work of its own part. */
		if (id_family(line_id(line)) == family && !is_stated_later(p, kind, line)
		    && (last || at < p->begin || at >= p->end))
			recorded = line;
	}
	if (recorded || !last)
		return recorded;
	if (p->has_part && (p->has_earlier || row_plan_has_opening(p)))
		return NULL;
	return (family && has_failed(last)) || is_stated_later(p, kind, last) ? NULL : last;
}

void stay_choose_work(const char *member, struct row_plan *p, struct logged_stay *stay)
{
	for (unsigned k = ROW_WIPE; k <= ROW_DECLARATION; k++) {
		const struct life_line *own = stay->own[k];
		const bool is_removal = own && line_step(own, member) == ROW_STEPS;
		if (!is_removal && (p->has_part || (own && k != ROW_DECLARATION)))
			stay->own[k] = choose_event(member, p, k, stay->own[k]);
		/* The hashes of an inserted row were those of another row. */
		if (p->has_part && !stay->own[k])
			p->hashes.of[k][OWN_FAMILY] = 0;
	}
}

int stay_keep_failure_days(struct row_plan *p, const struct logged_stay *stay, struct fault *f)
{
	for (unsigned k = ROW_WIPE; k < ROW_DECLARATION; k++) {
		struct row_step *s = &p->step[k];
		const struct life_line *own = stay->own[k];
		if (row_step_is_failure(s) && !s->stated.from && has_failed(own)
		    && line_day(own) < s->day && row_step_set_day(s, line_day(own), f) < 0)
			return -1;
	}
	return 0;
}

/* --- a failure that the row no longer states --- */

/* Returns true if a success would end the failure, were the failure moved back to that day. */
static bool has_success_between(const struct row_plan *p, int64_t day,
				const struct life_line *failure)
{
	for (const struct life_line *line = p->life->line; line < failure; line++) {
		if (line_stands(line)
		    && line->input->event->body_case == TRAC__EVENT__BODY_DATA_ERASED
		    && !has_failed(line) && line_day(line) >= day)
			return true;
	}
	return false;
}

static bool drops_failure(const struct register_import *r, const struct row_plan *p, unsigned kind,
			  const struct life_line *own)
{
	const struct row_step *s = &p->step[kind];
	if (!has_failed(own))
		return false;
	if (row_step_is_failure(s))
		return changes_has(p, kind, "date") && has_success_between(p, s->day, own);
	if (!s->event.count)
		return changes_may_withdraw(r, p, kind, own);
	/* A change of the result alone is a correction. */
	if (s->stated.from ? s->stated.from <= line_day(own) && line_day(own) <= s->stated.until
			   : line_is_estimated(own))
		return false;
	return !p->has_earlier || r->plan->option.again || changes_has(p, kind, "result");
}

static const char *ask(struct register_import *r, const struct row_plan *p, unsigned kind,
		       const struct life_line *own)
{
	const char *device = p->row->key;
	char key[2 * TEXT_MAX], text[4 * TEXT_MAX], subject[2 * TEXT_MAX], day[TIME_TEXT];
	snprintf(key, sizeof key, "failed:%s:%s", device, date_text(line_day(own), 0, false, day));
	const char *answer = register_find_answer(r, key, "failed:*", "real");
	if (!register_may_ask(r, p->row, kind, !answer))
		return answer;
	snprintf(text, sizeof text,
		 _("The wipe of %s failed on %s, but its row no longer has that failure. Was the "
		   "failure a mistake?"),
		 device, event_day_text(own->input->event, r->plan->request->french, day));
	snprintf(subject, sizeof subject, _("The failed wipe of %s"), device);
	if (!answer)
		fault_set(
			question_refusal(r->plan), FAULT_INPUT,
			"the row of %s no longer has its failed wipe, which stays recorded. Import "
			"the list in a terminal, or write in a file for --map %s=real, or "
			"%s=mistake if that wipe did not fail",
			device, key, key);
	return question_add(
		r->plan,
		(struct list_question){
			key, NEED_ANSWER, text,
			_("A mistake is corrected. A real failure stays recorded, and only a "
			  "later wipe makes the device erased. Check that this list is not an "
			  "older copy."),
			subject,
			.choices = choices_of("mistake", _("a mistake"), "real",
					      _("the wipe really failed"), NULL),
			.answer = answer });
}

/* Returns an undated failure that has replaced the success which the row states, or NULL. It came
 * later, although its estimated day may be earlier. */
static const struct life_line *find_undated_successor(const struct row_plan *p, unsigned kind)
{
	const struct life_line *first = p->life->line, *end = first + p->life->line_count;
	for (const struct life_line *failure = first; failure < end; failure++) {
		if (!line_stands(failure) || !has_failed(failure) || !line_is_estimated(failure))
			continue;
		for (const struct life_line *old = first; old < end; old++) {
			if (id_family(line_id(old)) == id_family(line_id(failure))
			    && !has_failed(old) && is_stated_by(p, kind, old))
				return failure;
		}
	}
	return NULL;
}

static void check_failure(struct register_import *r, struct row_plan *p, unsigned kind,
			  struct logged_stay *stay)
{
	if (!drops_failure(r, p, kind, stay->own[kind]))
		return;
	const char *answer = ask(r, p, kind, stay->own[kind]);
	if (answer && !strcmp(answer, "mistake"))
		return;
	if (answer)
		p->hashes.of[kind][OWN_FAMILY] = NO_FAMILY;
	stay->own[kind] = stay->other[kind] = NULL;
	p->step[kind].joins_failure = true;
}

void row_plan_check_failures(struct register_import *r, struct row_plan *p,
			     struct logged_stay *stay)
{
	/* If the device came back, the row is about another wipe anyway. */
	if (!p->life || p->awaits_answer)
		return;
	for (unsigned k = ROW_WIPE; k < ROW_DECLARATION; k++) {
		check_failure(r, p, k, stay);
		if (p->step[k].event.count && !stay->own[k] && !stay->other[k])
			stay->other[k] = find_undated_successor(p, k);
	}
}
