/* The questions about a request and its household, which several forms share. */
#include "cli/workshop/app/form.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/web/ui.h"

#define REQUESTS_OFFERED 500
#define PRESCRIBERS_OFFERED 200

/* form.js copies the answers of the option into the form. */
static void write_option(struct visit *v, const struct act_form *f, const struct request *r)
{
	const char *type = word_of(&trac__device_type__descriptor, r->first.device_type, false);
	const char *person = r->text[REQUEST_PERSON], *prescriber = r->text[REQUEST_PRESCRIBER];
	struct fields answers = { 0 };
	struct fault ignored; /* the server fills in what the form lacks */
	action_answer_request(r, f->kind, &answers, &ignored);
	html(v, "<option value=\"%s\"%s data-answers=\"", r->code,
	     strcmp(r->code, fields_text(f->answers, ANSWER_REQUEST)) ? "" : " selected");
	for (unsigned i = 0; i < answers.count; i++)
		html(v, "%s%s=%s", i ? "&amp;" : "", answers.at[i].name,
		     coded(answers.at[i].value));
	html(v, "\">%s · %s%s%s%s</option>\n", *person ? foreign(person) : r->code,
	     device_type_name(type), *prescriber ? " · " : "", foreign(prescriber),
	     r->first.is_urgent ? ui_text(" · %s", _("Urgent")) : "");
	fields_clear(&answers);
}

/* The device's own request comes first, then those for its type. 3: it is not offered. */
static int rank_of(const struct act_form *f, const struct request *r)
{
	if (!strcmp(r->code, fields_text(f->answers, ANSWER_REQUEST)))
		return 0;
	if (r->last.state != REQUEST_WAITING)
		return 3;
	return r->first.device_type == (int)f->s->known.status.type ? 1 : 2;
}

static void write_choice(struct visit *v, const struct act_form *f, const struct requests *all)
{
	const size_t start = v->out.used;
	unsigned count = 0;
	html(v,
	     "<div class=\"question\"><label><span>%s</span><select name=\"" ANSWER ANSWER_REQUEST
	     "\" data-fills=\"" ANSWER_PERSON " " ANSWER_RESERVED_FOR " public " ANSWER_PRESCRIBER
	     " " ANSWER_HOUSEHOLD_COMMUNE " " ANSWER_DISTRICT " " ANSWER_CHARTER
	     "\">\n<option value=\"\">%s</option>\n",
	     _("For which request?"), _("No request"));
	for (int rank = 0; rank < 3; rank++) {
		for (unsigned i = 0; i < all->count && count < REQUESTS_OFFERED; i++) {
			if (rank_of(f, &all->at[i]) != rank)
				continue;
			write_option(v, f, &all->at[i]);
			count++;
		}
	}
	html(v, "</select></label></div>\n");
	if (!count)
		v->out.used = start;
}

void form_write_request(struct visit *v, const struct act_form *f)
{
	struct requests all = { 0 };
	struct fault why;
	if (!f->kind->takes_request)
		return;
	if (request_load_open(v->web->c->home, &all, &why) < 0)
		ui_note(v, UI_WARN, "", foreign(visit_fault(v, &why)));
	else if (!f->is_tray)
		write_choice(v, f, &all);
	else if (all.count && f->kind->hands_over)
		html(v, "<small>%s</small>\n",
		     _("A device that has a request takes the name and target group from it."));
	free(all.at);
}

static void write_prescriber_option(void *visit, const char *name)
{
	struct visit *v = visit;
	html(v, "<option value=\"%s\">\n", foreign(name));
}

void form_write_prescriber(struct visit *v, const struct fields *answers, const char *label)
{
	struct fault ignored; /* the name can still be typed */
	html(v,
	     "<div class=\"question\"><label><span>%s</span><input name=\"" ANSWER ANSWER_PRESCRIBER
	     "\" list=\"prescribers\" autocomplete=\"off\" maxlength=\"100\" value=\"%s\"></label>"
	     "</div>\n<datalist id=\"prescribers\">\n",
	     label, foreign(fields_text(answers, ANSWER_PRESCRIBER)));
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ, &ignored);
	if (db)
		requests_each_prescriber(db, PRESCRIBERS_OFFERED, write_prescriber_option, v,
					 &ignored);
	private_close(db);
	html(v, "</datalist>\n");
}

static void write_flag(struct visit *v, const struct fields *answers, const char *name,
		       const char *label)
{
	const char *value = fields_text(answers, name);
	html(v,
	     "<div class=\"question\"><label><span>%s</span><select name=\"" ANSWER "%s\">"
	     "<option value=\"\">%s</option><option value=\"yes\"%s>%s</option>"
	     "<option value=\"no\"%s>%s</option></select></label></div>\n",
	     label, name, _("not known"), strcmp(value, "yes") ? "" : " selected", _("yes"),
	     strcmp(value, "no") ? "" : " selected", _("no"));
}

void form_write_household(struct visit *v, const struct fields *answers, const char *commune_name)
{
	html(v,
	     "<div class=\"question\"><label><span>%s</span><input name=\"" ANSWER
	     "%s\" autocomplete=\"off\" maxlength=\"100\" value=\"%s\"></label></div>\n"
	     "<div class=\"even\">\n",
	     _("Household's commune"), commune_name, foreign(fields_text(answers, commune_name)));
	write_flag(v, answers, ANSWER_DISTRICT, _("Priority district"));
	write_flag(v, answers, ANSWER_CHARTER, _("Charter signed"));
	html(v, "</div>\n");
}
