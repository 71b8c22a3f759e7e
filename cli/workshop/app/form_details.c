/* The questions of a form that a terminal does not ask: facts, the day, and the placement. */
#include "cli/workshop/app/form.h"

#include <string.h>

#include "cli/workshop/web/ui.h"
#include "proto/facts/facts.h"

/* The day on which the form was written. A kept form then moves on to the next day by itself. */
#define WRITTEN_ON "written_on"

static const char *answer(const struct act_form *f, const char *name, const char *proposed)
{
	const char *value = fields_value(f->answers, name);
	return foreign(value ? value : proposed ? proposed : "");
}

static void write_input(struct visit *v, const char *label, const char *name,
			const char *attributes, const char *value, bool is_needed)
{
	html(v,
	     "<div class=\"question\"%s><label>%s<input name=\"" ANSWER
	     "%s\" %s value=\"%s\"></label></div>\n",
	     is_needed ? " data-needed" : "", label, name, attributes, value);
}

static void write_day(struct visit *v, const struct act_form *f)
{
	const char *typed = fields_value(f->answers, ANSWER_DAY),
		   *written = fields_value(f->answers, WRITTEN_ON);
	const enum life_state state = f->s->known.status.state;
	const char *hint = "";
	char today[TIME_TEXT];
	action_today(f->s, today);
	/* Whether it was wiped before or after it left matters to its donor. */
	const bool is_needed = f->kind->tag == TRAC__EVENT__BODY_DATA_ERASED
			       && (state == STATE_IN_TRANSFER || state == STATE_DISTRIBUTED
				   || state >= STATE_WEEE);
	/* An arrival dated today would void an erasure of an earlier day. */
	for (unsigned i = 0; i < f->act->count; i++) {
		if (!strcmp(f->act->device[i].known.place.early_by, v->web->member)
		    && (f->kind->is_gift || f->kind->id == ACTION_ARRIVED))
			hint = _("If you leave this date empty, the arrival gets the date of the "
				 "earliest work recorded on the device.");
	}
	if (!typed || (written && !strcmp(typed, written) && !is_needed && !*hint))
		typed = is_needed || *hint ? "" : today;
	form_hidden(v, ANSWER WRITTEN_ON, today);
	write_input(v, ui_text("<span>%s</span> <small>%s</small>", _("Date"), hint), ANSWER_DAY,
		    ui_text("type=\"date\" max=\"%s\"", today), foreign(typed), is_needed);
}

static void write_warranty(struct visit *v, const struct act_form *f)
{
	static const char *const usual[] = { "6", "12", "24" };
	const char *chosen = answer(f, ANSWER_WARRANTY, "");
	bool is_listed = !*chosen || !strcmp(chosen, "0");
	html(v,
	     "<div class=\"question\"><label><span>%s</span><select name=\"" ANSWER ANSWER_WARRANTY
	     "\">\n"
	     "<option value=\"\">%s</option>\n",
	     _("Warranty"), _("As declared"));
	for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
		const bool is_chosen = !strcmp(chosen, usual[i]);
		html(v, "<option value=\"%s\"%s>%s</option>\n", usual[i],
		     is_chosen ? " selected" : "", ui_text(_("%s months"), usual[i]));
		is_listed |= is_chosen;
	}
	if (!is_listed)
		html(v, "<option value=\"%s\" selected>%s</option>\n", chosen,
		     ui_text(_("%s months"), chosen));
	html(v, "<option value=\"0\"%s>%s</option></select></label></div>\n",
	     strcmp(chosen, "0") ? "" : " selected", _("No warranty"));
}

/* An answer would apply to all the devices, so a fact that one of them has is not asked for. */
static bool is_known(const struct act_form *f, const struct device_fact *fact)
{
	char value[TEXT_MAX + 1] = "";
	for (const struct form *s = f->act->device; !*value && s < f->act->device + f->act->count;
	     s++) {
		if (!form_life(s))
			continue;
		const struct view *view = &s->known.life->view;
		const struct device_fact_source source =
			device_fact_source(&view->lives, &view->parts, form_life(s), s->member);
		device_fact_read(fact, &source, value);
	}
	return *value;
}

static void write_facts(struct visit *v, const struct act_form *f)
{
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		if ((fact->uses & FACT_IN_RECEPTION) && !is_known(f, fact))
			write_input(v, ui_text("<span>%s</span>", _(fact->label)), fact->name,
				    "autocomplete=\"off\"", answer(f, fact->name, ""), false);
	}
}

void form_write_details(struct visit *v, const struct act_form *f)
{
	const struct action_type *k = f->kind;
	const char *replaced = fields_value(f->answers, ANSWER_REPLACES);
	if (replaced)
		form_hidden(v, ANSWER ANSWER_REPLACES, replaced);
	if (k->id == ACTION_RESERVED)
		write_input(v,
			    ui_text("<span>%s</span> <small>%s</small>", _("For whom?"),
				    _("This name is not shared outside the workshop.")),
			    ANSWER_RESERVED_FOR, "autocomplete=\"off\" maxlength=\"100\"",
			    answer(f, ANSWER_RESERVED_FOR, ""), true);
	html(v, "<div class=\"even\">\n");
	if (k->id == ACTION_RECEIVED)
		write_facts(v, f);
	if (k->takes_shelf)
		write_input(v, ui_text("<span>%s</span>", _("Shelf")), ANSWER_SHELF,
			    "autocomplete=\"off\" maxlength=\"30\"",
			    answer(f, ANSWER_SHELF, f->shelf), false);
	write_day(v, f);
	if (k->takes_due)
		write_input(v, ui_text("<span>%s</span>", _("Due back")), ANSWER_DUE,
			    "type=\"date\"", answer(f, ANSWER_DUE, ""), false);
	else if (k->hands_over)
		write_warranty(v, f);
	else if (k->id == ACTION_RECEIVED)
		form_write_disk_count(v, f);
	html(v, "</div>\n");
}
