/* The forms of the report: an agreement's budget, and events that concern no single device. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/activity/activity.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/report/report.h"
#include "cli/workshop/web/ui.h"

#define QUESTIONS_MAX 4
#define WASTE_FORM "waste"
/* form_read() accepts a weight without a unit if this many devices can have it. */
#define WASTE_DEVICES 20

static const struct entry_form {
	const char *id, *kind, *title;
	struct question {
		const char *field, *label, *proposed;
	} question[QUESTIONS_MAX];
} entry_form[] = {
	{ "cost",
	  "cost_recorded",
	  N_("A cost or a subsidy"),
	  { { "item", N_("Cost item"), "" },
	    { "amount_cents", N_("Amount in euros"), "" },
	    { "tax_included", N_("Tax basis"), "" },
	    { "minutes", N_("Time spent, in minutes"), "" } } },
	{ "training",
	  "training_given",
	  N_("A training session"),
	  { { "type", N_("What kind of training?"), "" },
	    { "frame", N_("On which occasion?"), "" },
	    { "people", N_("How many people?"), "" },
	    { "minutes", N_("Time spent, in minutes"), "" } } },
	{ "satisfaction",
	  "satisfaction_recorded",
	  N_("Answers about satisfaction"),
	  { { "score", N_("Score, from 1 to 5"), "" },
	    { "answers", N_("Number of people who gave this score"), "" } } },
	{ WASTE_FORM,
	  "weee_handed_over",
	  N_("Waste by weight, without devices"),
	  { { "weight_grams", N_("Weight in kg"), "" },
	    { "recipient", N_("Who took it away?"), "" },
	    { "waste_code", N_("Waste code"), "16 02 14" } } },
};
#define FORMS_END (entry_form + sizeof entry_form / sizeof *entry_form)

/* --- inputs --- */

/* value: foreign. */
static void write_input(struct visit *v, const char *label, const char *name, const char *value,
			const char *attributes)
{
	html(v, "<label>%s <input name=\"%s\" value=\"%s\" autocomplete=\"off\"%s></label>\n",
	     label, name, foreign(value), attributes);
}

static void write_option(struct visit *v, const char *value, const char *label, const char *chosen)
{
	html(v, "<option value=\"%s\"%s>%s</option>\n", value,
	     strcmp(value, chosen) == 0 ? " selected" : "", label);
}

/* A list of the words of e, or of the two tax bases if e is NULL. Nothing is proposed. */
static void write_list(struct visit *v, const char *label, const char *name, const char *chosen,
		       const ProtobufCEnumDescriptor *e)
{
	html(v, "<label>%s <select name=\"%s\" required>\n", label, name);
	write_option(v, "", _("Choose…"), chosen);
	for (int i = 1; e && word_of(e, i, false); i++)
		write_option(v, word_of(e, i, false), word_label(e, i, v->page.french), chosen);
	if (!e) {
		write_option(v, "no", _("Before tax"), chosen);
		write_option(v, "yes", _("With tax"), chosen);
	}
	html(v, "</select></label>\n");
}

static void begin_page(struct visit *v, const struct report_scope *s, const char *title)
{
	frame_begin(v, title);
	ui_head(v, title, "",
		ui_link("", "", ui_text("/report?%s", foreign(report_query(s))),
			_("Back to the report")));
}

/* --- costs, training and satisfaction --- */

/* The form that was refused shows its answers again. */
static const char *answer_of(const struct visit *v, const struct entry_form *form, const char *name,
			     const char *proposed)
{
	return v->is_post && !strcmp(visit_arg(v, "entry"), form->id) ? visit_arg(v, name)
								      : proposed;
}

static void write_question(struct visit *v, const struct entry_form *form, const struct question *q)
{
	const ProtobufCFieldDescriptor *d = form_field(kind_by_name(form->kind), q->field);
	const char *name = ui_text(ANSWER "%s", q->field),
		   *value = answer_of(v, form, name, q->proposed);
	const bool is_optional = !strcmp(form->id, "cost") && !strcmp(q->field, "minutes");
	if (d->type == PROTOBUF_C_TYPE_ENUM || d->type == PROTOBUF_C_TYPE_BOOL)
		write_list(v, _(q->label), name, value, d->descriptor);
	else if (d->type == PROTOBUF_C_TYPE_STRING)
		write_input(v, _(q->label), name, value, "");
	else
		write_input(v, _(q->label), name, value,
			    is_optional ? " inputmode=\"decimal\""
					: " inputmode=\"decimal\" required");
}

static const struct entry_form *find_form(const char *id)
{
	for (const struct entry_form *form = entry_form; form < FORMS_END; form++) {
		if (!strcmp(form->id, id))
			return form;
	}
	return NULL;
}

/* `query` selects the page that follows, and `agreement` is the proposed one. */
static void write_entry_form(struct visit *v, const struct entry_form *form, const char *query,
			     const char *agreement)
{
	char id[2 * EVENT_ID_SIZE + 1], today[TIME_TEXT];
	const struct form_now now = action_now();
	hex_write(id, now.id, EVENT_ID_SIZE);
	date_text(now.ms, now.zone_minutes, false, today);
	form_about(v, ui_text("/report/add?%s", foreign(query)),
		   ui_text(" class=\"card\" id=\"%s\" aria-label=\"%s\"", form->id, _(form->title)),
		   "entry", form->id);
	form_hidden(v, "id", id);
	html(v, "<header><h2>%s</h2></header>\n<div class=\"filter\">\n", _(form->title));
	for (unsigned i = 0; i < QUESTIONS_MAX && form->question[i].field; i++)
		write_question(v, form, &form->question[i]);
	write_input(v, _("Date"), ANSWER "date", answer_of(v, form, ANSWER "date", today),
		    ui_text(" type=\"date\" max=\"%s\" required", today));
	write_input(v, _("Agreement"), ANSWER "agreement",
		    answer_of(v, form, ANSWER "agreement", agreement),
		    " list=\"" AGREEMENTS_LIST "\"");
	html(v, "</div>\n");
	ui_record_begin(v, ui_text("<strong>%s</strong>", _(form->title)));
	html(v, "<button class=\"primary\"" ICON("check-lg") ">%s</button>", _("Record"));
	ui_record_end(v);
	html(v, "</form>\n");
}

void report_write_waste_form(struct visit *v)
{
	write_entry_form(v, find_form(WASTE_FORM), "tray=1", "");
	agreements_offer(v);
}

/* Reads the answers into the event, and describes them for the history. */
static int read_entry(const struct visit *v, const struct entry_form *form, struct fields *event,
		      struct buffer *summary, struct fault *f)
{
	const struct form known = { .french = v->page.french,
				    .kind = kind_by_name(form->kind),
				    .device_count = WASTE_DEVICES };
	char value[FORM_LINE_MAX + 1], agreement[VALUE_TEXT_SIZE];
	write_format(summary, "%s", _(form->title));
	if (fields_add(event, "kind", form->kind, f) < 0)
		return -1;
	for (unsigned i = 0; i < QUESTIONS_MAX && form->question[i].field; i++) {
		const char *field = form->question[i].field;
		const char *typed = visit_arg(v, ui_text(ANSWER "%s", field));
		if (!*typed)
			continue;
		if (form_read(&known, field, typed, value, f) < 0
		    || fields_add(event, field, value, f) < 0)
			return -1;
		write_format(summary, ", %s%s", field_label(field, v->page.french), _(": "));
		form_append_value(form_field(known.kind, field), value, v->page.french, summary);
	}
	/* The event requires the name of a questionnaire. */
	if (form_field(known.kind, "grid") && fields_add(event, "grid", "standard", f) < 0)
		return -1;
	/* Waste without a device needs a lot. */
	if (!strcmp(form->id, WASTE_FORM)
	    && fields_add(event, "lot", ui_text("DEEE-%.10s", visit_arg(v, ANSWER "date")), f) < 0)
		return -1;
	if (asked_agreement(visit_arg(v, ANSWER "agreement"), agreement, f) < 0
	    || (*agreement && fields_add(event, "agreement", agreement, f) < 0))
		return -1;
	return fields_add(event, "date", visit_arg(v, ANSWER "date"), f);
}

/* The form has the event's id, so sending it twice records it once. */
static int record_entry(const struct visit *v, struct fault *f)
{
	const struct entry_form *form = find_form(visit_arg(v, "entry"));
	struct buffer summary = { .max = FORM_LINE_MAX };
	struct action a = { .source = FROM_EVENT };
	if (!form || hex_read(a.id, EVENT_ID_SIZE, visit_arg(v, "id")) < 0)
		return fault_set(f, FAULT_INPUT, "this form is incomplete: reload the page");
	struct batch *r = calloc(1, sizeof *r);
	int rc = batch_open(r, v->web->c->home, f);
	if (rc == 0
	    && (read_entry(v, form, &a.fields, &summary, f) < 0 || batch_add_action(r, &a, f) < 0
		|| batch_send(r, f) < 0))
		rc = -1;
	activity_set_worker(visit_who(v));
	if (rc == 0)
		activity_add_batch(r, ACTION_REPORTED, text_end(&summary), false);
	batch_close(r);
	free(r);
	action_clear(&a);
	buffer_clear(&summary);
	return rc;
}

static bool is_refusal(const struct fault *f)
{
	return f->code == FAULT_INPUT || f->code == FAULT_USAGE;
}

static void write_refusal(struct visit *v, struct fault *f)
{
	if (v->is_post)
		frame_fault(v, f);
	f->code = FAULT_NONE;
}

int report_show_add(struct visit *v, const struct report_scope *s, const struct buffer *gaps,
		    struct fault *f)
{
	if (v->is_post && record_entry(v, f) == 0)
		return visit_go(v, "%s",
				*visit_arg(v, "tray") ? "/tray"
						      : ui_text("/report/add?%s", report_query(s)));
	if (v->is_post && !is_refusal(f))
		return -1;
	begin_page(v, s, _("Complete the report"));
	write_refusal(v, f);
	for (const char *at = NULL; (at = report_next_sentence(gaps, at));)
		ui_note(v, UI_PLAIN, "", foreign(at));
	if (gaps->used)
		html(v, "<p>%s %s</p>\n",
		     _("To correct an entry, undo it in the history and record it again."),
		     ui_link("quiet", "", "/acts", _("History")));
	for (const struct entry_form *form = entry_form; form < FORMS_END; form++)
		write_entry_form(v, form, report_query(s), s->agreement);
	agreements_offer(v);
	frame_end(v);
	return 0;
}

/* --- an agreement --- */

static int save_agreement(struct visit *v, struct report_scope s, struct fault *f)
{
	const struct agreement_terms terms = { visit_arg(v, "budget"), visit_arg(v, "advance"),
					       !strcmp(visit_arg(v, "tax"), "yes") };
	s.has_agreement = true;
	if (asked_agreement(visit_arg(v, "name"), s.agreement, f) < 0
	    || agreement_save(v->web->c->home, s.agreement, s.to / 12, &terms, f) < 0)
		return -1;
	return visit_go(v, "/report?%s", report_query(&s));
}

static const char *term_of(const struct visit *v, const char *name, const char *saved)
{
	return v->is_post ? visit_arg(v, name) : saved;
}

int report_show_agreement(struct visit *v, const struct report_scope *s, struct fault *f)
{
	struct budget b;
	char euros[NUMBER_TEXT] = "";
	const int found = agreement_budget(v->web->c->home, s->agreement, s->to / 12, &b, f);
	if (found < 0)
		return -1;
	if (v->is_post && save_agreement(v, *s, f) == 0)
		return 0;
	if (v->is_post && !is_refusal(f))
		return -1;
	if (found)
		snprintf(euros, sizeof euros, "%" PRIu64 "%s%02u", b.cents / 100,
			 say(&v->page, ",", "."), (unsigned)(b.cents % 100));
	begin_page(v, s, _("Agreement with a funder"));
	write_refusal(v, f);
	form_begin(v, ui_text("/report/agreement?%s", foreign(report_query(s))), " class=\"card\"");
	html(v, "<div class=\"filter\">\n");
	write_input(v, _("Name of the agreement"), "name", term_of(v, "name", s->agreement),
		    *s->agreement ? " readonly" : " required");
	write_input(v, ui_text(_("Budget for %u, in euros"), s->to / 12), "budget",
		    term_of(v, "budget", euros), " inputmode=\"decimal\"");
	write_input(v, _("Advance, in percent"), "advance",
		    term_of(v, "advance",
			    ui_text("%u", found ? b.advance_percent : ADVANCE_PERCENT)),
		    " inputmode=\"numeric\"");
	write_list(v, _("Tax basis"), "tax", term_of(v, "tax", b.has_tax ? "yes" : "no"), NULL);
	html(v, "</div>\n<p>%s</p>\n",
	     _("Enter this name when you receive devices or add costs. The budget is optional, and "
	       "stays at the workshop."));
	html(v, "<div class=\"actions\"><button class=\"primary\" data-records>%s</button></div>\n",
	     _("Save the agreement"));
	html(v, "</form>\n");
	frame_end(v);
	return 0;
}
