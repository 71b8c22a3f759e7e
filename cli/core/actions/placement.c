/* Derives placements from an action. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/day.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "proto/history/history.h"

int action_find_placement(const char *home, const struct life *l, const char *typed,
			  struct placement *out, struct fault *f)
{
	const int best = l ? life_ident(l) : -1;
	const char *name = best < 0 ? typed : l->ident[best].value;
	*out = (struct placement){ .device = "" };
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int found = db ? placements_get(db, name, out, f) : -1;
	/* It may have been placed before its serial number was known. */
	for (unsigned i = 0; found == 0 && l && i < l->ident_count; i++) {
		if ((int)i != best && !ident_is_of_part(l->ident[i].kind))
			found = placements_get(db, l->ident[i].value, out, f);
	}
	private_close(db);
	snprintf(out->device, sizeof out->device, "%s", name);
	return found < 0 ? -1 : 0;
}

int action_read_placement(const char *home, const struct form *s, struct placement *out,
			  struct fault *f)
{
	return action_find_placement(home, form_life(s), s->query, out, f);
}

static const char *answer(const struct fields *answers, const char *name, bool is_asked)
{
	const char *value = is_asked ? fields_value(answers, name) : NULL;
	return value ? value + strspn(value, " ") : "";
}

static int take_text(const char *text, char *out, size_t size, struct fault *f)
{
	if (strlen(text) >= size || !text_is_clean(text, strlen(text)))
		return fault_set(
			f, FAULT_INPUT,
			_("A shelf or a name is too long, or is not one line of text. Shorten it."));
	snprintf(out, size, "%s", text);
	return 0;
}

int action_check_due(const char *due, const char *lent_on, struct fault *f)
{
	if (strcmp(due, lent_on) >= 0)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 _("The due date is before the day of the loan. Choose a later date."));
}

static int take_due(const struct form *s, const char *typed, const char *lent_on,
		    struct placement *out, struct fault *f)
{
	char due[TIME_TEXT], from[TIME_TEXT];
	action_today(s, from);
	if (day_read(typed, due, f) < 0 || (lent_on && *lent_on && day_read(lent_on, from, f) < 0))
		return -1;
	if (action_check_due(due, from, f) < 0)
		return -1;
	return take_text(due, out->due, sizeof out->due, f);
}

static int read_latest(const struct batch *b, const struct form *s, struct placement *out,
		       struct fault *f)
{
	if (action_read_placement(b->client.home, s, out, f) < 0)
		return -1;
	const struct placement *waiting = batch_find_placement(b, out->device);
	if (waiting)
		*out = *waiting;
	return 0;
}

static int placement_after(const struct batch *b, const struct form *s, const struct action *k,
			   const struct fields *answers, struct placement *out, struct fault *f)
{
	const struct step *step = state_step(action_kind(k));
	const char *shelf = answer(answers, ANSWER_SHELF, k->takes_shelf);
	const char *due = answer(answers, ANSWER_DUE, k->takes_due);
	struct placement before;
	if (read_latest(b, s, &before, f) < 0)
		return -1;
	*out = before;
	/* A device that is replaced during its repair stays where it is. */
	if (k->id != ACTION_REPLACED
	    && (step->custody == CUSTODY_TAKE || step->next >= STATE_IN_TRANSFER))
		out->shelf[0] = out->due[0] = out->reserved_for[0] = '\0';
	if ((*shelf || k->id == ACTION_STORED)
	    && take_text(shelf, out->shelf, sizeof out->shelf, f) < 0)
		return -1;
	if (*due && take_due(s, due, fields_value(answers, ANSWER_DAY), out, f) < 0)
		return -1;
	const int rc =
		step->next == STATE_RESERVED
			? take_text(answer(answers, ANSWER_RESERVED_FOR, k->id == ACTION_RESERVED),
				    out->reserved_for, sizeof out->reserved_for, f)
			: 0;
	if (rc < 0)
		return -1;
	if (!strcmp(out->shelf, before.shelf) && !strcmp(out->due, before.due)
	    && !strcmp(out->reserved_for, before.reserved_for))
		out->device[0] = '\0';
	return 0;
}

static int check_private(const struct statement *s, const struct form *form, const struct action *k,
			 struct fault *f)
{
	for (unsigned i = 0; i < s->private.count; i++) {
		const char *name = s->private.at[i].name;
		if (!form->is_open || form->known.is_loose
		    || s->kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED)
			return fault_set(f, FAULT_INPUT,
					 "%1s belongs to one device. Name that device, or remove "
					 "the field",
					 name);
		if ((!strcmp(name, ANSWER_SHELF) && !k->takes_shelf)
		    || (!strcmp(name, ANSWER_DUE) && !k->takes_due))
			return fault_set(f, FAULT_INPUT,
					 "%1s does not apply to \"%s\". Remove the field", name,
					 s->word);
	}
	return 0;
}

static bool states_placement(const struct statement *s)
{
	return fields_value(&s->private, ANSWER_SHELF) || fields_value(&s->private, ANSWER_DUE)
	       || fields_value(&s->private, ANSWER_RESERVED_FOR);
}

int placement_plan(struct action_plan *p, unsigned device, const struct batch *b, struct fault *f)
{
	const struct statement *s = p->statement;
	const struct form *form = &p->selection->device[device];
	const struct action *action = s->action ? s->action : action_of_event(&s->event);
	const char *date = fields_value(&s->event, "date");
	struct action k = action ? *action : (struct action){ 0 };
	struct placement *out = &p->placement[device];
	struct fields answers = { 0 };
	k.takes_shelf = action && !action_takes_away(action);
	if (check_private(s, form, &k, f) < 0)
		return -1;
	/* An event with a date may be older than the present placement. */
	if (!action || !form->is_open || selection_find_event(form, p->device[device].id)
	    || (!states_placement(s) && (form->known.is_new || day_precedes_move(form, date))))
		return 0;
	int rc = fields_copy(&answers, &s->private, f);
	if (rc == 0)
		rc = fields_say(&answers, f, ANSWER_DAY, date, ANSWER_RESERVED_FOR,
				fields_value(&p->answers[device], ANSWER_RESERVED_FOR), NULL);
	if (rc == 0)
		rc = placement_after(b, form, &k, &answers, out, f);
	fields_clear(&answers);
	if (rc < 0)
		out->device[0] = '\0';
	/* A statement without private data is recorded even if that database is damaged. */
	if (rc < 0 && !s->private.count && action_takes_away(action))
		observer_notice(_("warning: %s: %s\n"), safe(form->typed),
				_("if it has a shelf or a reservation, that stays, because the "
				  "private database cannot be read: run trac doctor"));
	return s->private.count ? rc : 0;
}
