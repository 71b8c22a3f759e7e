/* Derives the private data of an action: its placement, its notes and the commune of a
 * household. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/inventory/inventory.h"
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

/* The private data as the user has stated them. Each is NULL if it is not stated. */
struct stated_data {
	const char *shelf, *due, *reserved_for, *note;
};

/* A form sends its empty answers too. */
static const char *find_answer(const struct fields *answers, const char *name, bool is_asked)
{
	return is_asked && *fields_text(answers, name) ? fields_value(answers, name) : nullptr;
}

static struct stated_data read_stated(const struct planning *q, const struct action_type *k)
{
	const struct fields *own = &q->action->private;
	struct stated_data s = {
		fields_value(own, ANSWER_SHELF),
		fields_value(own, ANSWER_DUE),
		find_answer(q->answers, ANSWER_RESERVED_FOR, k->id == ACTION_RESERVED),
		fields_value(own, STATED_NOTE),
	};
	if (q->action->source == FROM_FORM) {
		s.shelf = find_answer(q->answers, ANSWER_SHELF, k->takes_shelf);
		s.due = find_answer(q->answers, ANSWER_DUE, k->takes_due);
	}
	return s;
}

static const char *trim(const char *text)
{
	return text ? text + strspn(text, " ") : "";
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

static int placement_after(const struct batch *b, const struct form *s, const struct action_type *k,
			   const struct stated_data *stated, struct placement *out, struct fault *f)
{
	const struct step *step = state_step(action_kind(k));
	const char *shelf = trim(stated->shelf), *due = trim(stated->due);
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
	if (*due && take_due(s, due, fields_value(&s->event, "date"), out, f) < 0)
		return -1;
	if (step->next == STATE_RESERVED
	    && take_text(trim(stated->reserved_for), out->reserved_for, sizeof out->reserved_for, f)
		       < 0)
		return -1;
	if (!strcmp(out->shelf, before.shelf) && !strcmp(out->due, before.due)
	    && !strcmp(out->reserved_for, before.reserved_for))
		out->device[0] = '\0';
	return 0;
}

static int check_private(const struct action *s, const struct form *form,
			 const struct action_type *k, struct fault *f)
{
	for (unsigned i = 0; i < s->private.count; i++) {
		const char *name = s->private.at[i].name;
		if (!form->is_open || form->known.is_loose
		    || s->kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED)
			return fault_set(f, FAULT_INPUT,
					 "%1s belongs to one device. Name that device, or remove "
					 "the field",
					 name);
		if ((!strcmp(name, ANSWER_SHELF) && (!k || action_takes_away(k)))
		    || (!strcmp(name, ANSWER_DUE) && !(k && k->takes_due)))
			return fault_set(f, FAULT_INPUT,
					 "%1s does not apply to \"%s\". Remove the field", name,
					 s->word);
	}
	return 0;
}

static int plan_placement(const struct form *form, const struct planning *q,
			  const struct action_type *k, struct planned_event *main, struct fault *f)
{
	const struct stated_data s = read_stated(q, k);
	const bool is_stated = s.shelf || s.due
			       || (s.reserved_for && q->action->source == FROM_FORM);
	struct placement *out = &main->data.placement;
	/* An event with a date may be older than the present placement. */
	if (!form->is_open || selection_find_event(form, main->id)
	    || (!is_stated
		&& (form->known.is_new
		    || day_precedes_move(form, fields_value(&form->event, "date"))))
	    || placement_after(q->batch, form, k, &s, out, f) == 0)
		return 0;
	out->device[0] = '\0';
	if (is_stated || s.note)
		return -1;
	/* An action without private data is recorded even if that database is damaged. */
	if (action_takes_away(k))
		observer_notice(_("warning: %s: %s\n"), safe(form->typed),
				_("if it has a shelf or a reservation, that stays, because the "
				  "private database cannot be read: run trac doctor"));
	return 0;
}

int private_add_remarks(const struct fields *event, struct private_data *out, struct fault *f)
{
	if (!fields_value(event, FIELD_REMARK)
	    || (!*out->device && !recording_find_device(event, out->device)))
		return 0;
	for (const struct field *one = event->at; one < event->at + event->count; one++) {
		if (!strcmp(one->name, FIELD_REMARK)
		    && fields_add(&out->notes, one->name, one->value, f) < 0)
			return -1;
	}
	return 0;
}

int private_plan(const struct form *form, const struct planning *q, struct planned_event *main,
		 struct fault *f)
{
	const struct action *a = q->action;
	const struct action_type *k = a->type ? a->type : action_of_event(&a->fields);
	const char *note = fields_text(&a->private, STATED_NOTE);
	struct private_data *out = &main->data;
	main->is_main = true;
	if (check_private(a, form, k, f) < 0 || remark_check(note, f) < 0
	    || (k && plan_placement(form, q, k, main, f) < 0))
		return -1;
	if (!strcmp(fields_text(&form->event, "recipient_type"), "final_user"))
		snprintf(out->household_commune, sizeof out->household_commune, "%s",
			 fields_text(q->answers, ANSWER_HOUSEHOLD_COMMUNE));
	if (form->is_open)
		selection_device_key(form, out->device);
	if (*note && fields_add(&out->notes, STATED_NOTE, note, f) < 0)
		return -1;
	return private_add_remarks(&main->fields, out, f);
}
