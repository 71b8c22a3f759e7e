/* Decides whether an event fits the known history of its device. */
#include "cli/core/recording/misfit.h"

#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/body.h"
#include "cli/core/fields/fields.h"
#include "cli/core/provenance/provenance.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/redaction/recipient.h"

static const struct kind *kind_of(const struct life_input *input)
{
	return kind_by_tag(input->event->body_case);
}

/* --- an unknown device --- */

/* A refusal at the door is the first event of its device, like an arrival. */
static bool may_be_first(const struct kind *k)
{
	return kind_movement(k) == MOVEMENT_ARRIVAL || k->tag == TRAC__EVENT__BODY_INTAKE_REFUSED
	       || k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED
	       || k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED
	       || k->tag == TRAC__EVENT__BODY_IDENTITY_LINKED;
}

static bool is_of_action(const struct life_input *input, const struct life_input *main,
			 unsigned details)
{
	return main && input->epoch == main->epoch && main->index - input->index <= details
	       && !strcmp(input->author, main->author);
}

static bool is_known(const struct life *l, const struct life_input *main, unsigned details)
{
	for (unsigned i = 0; l && i < l->line_count; i++) {
		const struct life_line *line = &l->line[i];
		if (line_stands(line) && !is_of_action(line->input, main, details)
		    && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED)
			return true;
	}
	return false;
}

/* --- an arrival of a device that is expected back --- */

/* Judges an event that follows the first `count` lines. The hand-overs of other workshops are
 * ignored, because this workshop may be their partner or their borrower. */
static enum misfit judge_arrival(const struct life *l, unsigned count, const char *member,
				 const struct kind *k)
{
	if (k->tag != TRAC__EVENT__BODY_RECEIVED && k->tag != TRAC__EVENT__BODY_COLLECTED)
		return MISFIT_NONE;
	while (count-- > 0) {
		const struct life_line *line = &l->line[count];
		const Trac__Event *e = line->input->event;
		if (!line_counts(line))
			continue;
		if (line->state != STATE_DISTRIBUTED)
			break;
		if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
			continue;
		if (strcmp(line->input->author, member) != 0)
			break;
		if (event_goes_to_intermediary(e))
			return MISFIT_WITH_PARTNER;
		if (e->made_available->mode == TRAC__MODE__LOAN)
			return MISFIT_LENT;
		return e->made_available->mode == TRAC__MODE__RENTAL ? MISFIT_RENTED : MISFIT_NONE;
	}
	return MISFIT_NONE;
}

/* --- equal values --- */

/* A repeated command cannot name the same disk by default, because that disk has come out. */
static bool removes_unstated_disk(const Trac__Event *e)
{
	const Trac__Medium *m = event_medium(e);
	return e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED && m && !m->serial && !m->wwn
	       && !medium_cites_entry(m);
}

/* The values that stay at the workshop are left out, because a history may not have them. So is
 * the placeholder of "another disk", which is new each time. */
static void read_values(const Trac__Event *e, enum stays hidden, bool ignores_disk,
			struct fields *out)
{
	struct recipient_draft draft;
	struct fault ignored; /* The event is valid. */
	if (recipient_is_told(e) || recipient_name(e))
		e = recipient_hidden(e, hidden, &draft);
	body_fields(e, out, &ignored);
	if (medium_is_other_disk(event_medium(e)))
		fields_set(out, "medium.wwn", WWN_OTHER_DISK, &ignored);
	for (unsigned i = out->count; ignores_disk && i-- > 0;) {
		if (!strncmp(out->at[i].name, "medium.", strlen("medium.")))
			fields_drop_at(out, i);
	}
}

/* Two reports are two facts, even if they state the same. */
static bool has_same_files(const Trac__Event *a, const Trac__Event *b)
{
	json_t *first = attachments_json(a), *second = attachments_json(b);
	const bool is_same = json_equal(first, second);
	json_decref(first);
	json_decref(second);
	return is_same;
}

static bool has_same_values(const Trac__Event *earlier, const Trac__Event *later)
{
	struct fields a = { 0 }, b = { 0 };
	if (earlier->body_case != later->body_case || !has_same_files(earlier, later))
		return false;
	const enum stays hidden = recipient_stays(earlier) == STAYS_PRICE ? STAYS_PRICE
									  : STAYS_HOUSEHOLD;
	read_values(earlier, hidden, removes_unstated_disk(later), &a);
	read_values(later, hidden, removes_unstated_disk(later), &b);
	bool is_same = a.count == b.count;
	for (unsigned i = 0; is_same && i < a.count; i++) {
		/* A dry run does not replace the name of a person with a code. */
		const bool is_coded = people_code_size(a.at[i].value)
				      && !people_code_size(b.at[i].value);
		is_same = !strcmp(a.at[i].name, b.at[i].name)
			  && (is_coded || !strcmp(a.at[i].value, b.at[i].value));
	}
	fields_clear(&a);
	fields_clear(&b);
	return is_same;
}

/* --- a repeated action --- */

struct lines {
	const struct life_line *line;
	unsigned count;
};

static bool is_same_day(const Trac__Event *a, const Trac__Event *b)
{
	const int64_t minute_ms = 60000, day_ms = minute_ms * 24 * 60;
	return (a->time_ms + event_zone(a) * minute_ms) / day_ms
	       == (b->time_ms + event_zone(b) * minute_ms) / day_ms;
}

static bool was_recorded_before(const struct life_input *a, const struct life_input *b)
{
	return a->epoch != b->epoch ? a->epoch < b->epoch : a->index < b->index;
}

/* Shelving is never a mistake to repeat. A grade or an edit may accompany any action. The log does
 * not connect a training with its device. */
static bool is_passed_over(const Trac__Event *e, const Trac__Event *main)
{
	if (e->body_case == TRAC__EVENT__BODY_GRADED)
		return main->body_case != TRAC__EVENT__BODY_GRADED;
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		return e->identified->edit;
	return e->body_case == TRAC__EVENT__BODY_STOCKED
	       || e->body_case == TRAC__EVENT__BODY_CORRECTED || recipient_hides_device(e);
}

/* Returns the event of that day that the author of `main` recorded last before `end`, or NULL. */
static const struct life_input *find_previous(struct lines all, const struct life_input *main,
					      const struct life_input *end)
{
	const struct life_input *found = NULL;
	for (const struct life_line *line = all.line; line < all.line + all.count; line++) {
		const struct life_input *input = line->input;
		if (line_stands(line) && was_recorded_before(input, end)
		    && (!found || was_recorded_before(found, input))
		    && !strcmp(input->author, main->author)
		    && is_same_day(input->event, main->event)
		    && !is_passed_over(input->event, main->event))
			found = input;
	}
	return found;
}

/* One repair of several functions has an event for each. */
static bool is_other_repair(const Trac__Event *e, const Trac__Event *main)
{
	return e->body_case == TRAC__EVENT__BODY_REPAIRED && main->body_case == e->body_case
	       && e->repaired->operation != main->repaired->operation;
}

static bool is_repeated(struct lines all, const struct life_input *main, unsigned details)
{
	const struct life_input *previous = find_previous(all, main, main), *removal = NULL;
	if (previous && is_of_action(previous, main, details)) {
		removal = previous;
		previous = find_previous(all, main, previous);
	}
	while (previous && is_other_repair(previous->event, main->event))
		previous = find_previous(all, main, previous);
	if (!previous || !has_same_values(previous->event, main->event))
		return false;
	if (!removal)
		return true;
	previous = find_previous(all, main, previous);
	return previous && has_same_values(previous->event, removal->event);
}

/* --- the rule --- */

bool misfit_is_detail(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED || k->tag == TRAC__EVENT__BODY_IDENTIFIED
	       || k->tag == TRAC__EVENT__BODY_GRADED;
}

enum misfit misfit_foresee(const struct life *l, const char *member, const struct kind *k)
{
	if (!is_known(l, NULL, 0))
		return may_be_first(k) ? MISFIT_NONE : MISFIT_UNKNOWN;
	return judge_arrival(l, l->line_count, member, k);
}

enum misfit misfit_find(const struct lives *all, const struct life_input *main, unsigned details)
{
	const struct life_line *line;
	unsigned life = 0, n = 0;
	do
		line = lives_next(all, &life, &n);
	while (line && line->input != main);
	if (!line || !kind_of(main))
		return MISFIT_NONE;
	/* The events of a loose disk belong to no device. */
	struct lines lines = { all->other, all->other_count };
	if (life < all->count) {
		const struct life *l = &all->life[life];
		if (main->event->n_device && !may_be_first(kind_of(main))
		    && !is_known(l, main, details))
			return MISFIT_UNKNOWN;
		const enum misfit away = judge_arrival(l, (unsigned)(line - l->line), main->author,
						       kind_of(main));
		if (away && !line->is_reception && !event_reports_missing(main->event))
			return away;
		lines = (struct lines){ l->line, l->line_count };
	}
	return is_repeated(lines, main, details) ? MISFIT_REPEATED : MISFIT_NONE;
}
