/* The next step on a device's page, and the list of all other actions. */
#include "cli/app/device_page.h"

#include <string.h>

#include "cli/app/form.h"
#include "cli/core/actions/edit.h"
#include "cli/core/actions/form.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"

/* For how long the last arrival is offered again: unloading a van may go on after lunch. */
#define AGAIN_MS (INT64_C(4) * 3600 * 1000)

static bool applies_to_any(const struct act *a, const struct act_kind *k)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (act_applies(&a->device[i], k))
			return true;
	}
	return a->count == 0 && k->group != ACT_GROUPS;
}

void device_write_actions(struct visit *v, const struct act *a, const char *path)
{
	static const char *const title[ACT_GROUPS] = {
		N_("Arrival"),   N_("At the bench"), N_("Disks and data"),
		N_("Departure"), N_("Other"),
	};
	const bool is_lent = a->count == 1 && edit_loan(a->device)
			     && !act_is_with_partner(&a->device->known);
	const struct act_kind *k;
	html(v, "<div class=\"groups\">\n");
	for (unsigned group = 0; group < ACT_GROUPS; group++) {
		unsigned count = 0;
		for (unsigned i = 0; (k = act_kind_at(i)); i++) {
			if (k->group != group || !applies_to_any(a, k))
				continue;
			if (count++ == 0)
				html(v, "<div><h3>%s</h3>\n",
				     group == GROUP_DEPARTURE && is_lent
					     ? _("Leave it to its borrower")
					     : _(title[group]));
			html(v, "<a class=\"button quiet\" href=\"%s%s\">%s…</a>\n", path, k->name,
			     _(k->verb));
		}
		html(v, "%s", count ? "</div>\n" : "");
	}
	html(v, "</div>\n");
}

static const char *next_title(const struct device_page *p, const struct act_kind *k)
{
	static const char *const title[][2] = {
		{ "received", N_("Next step: record its arrival") },
		{ "arrived", N_("Next step: record its arrival") },
		{ "disk_received", N_("Next step: record its arrival") },
		{ "wiped", N_("Next step: wipe it") },
		{ "reset", N_("Next step: reset it") },
		{ "disk_destroyed", N_("Next step: destroy it") },
		{ ACT_EDIT, N_("Next step: describe it") },
		{ "tested", N_("Next step: test it") },
		{ "repaired", N_("Next step: repair it") },
		{ "unlocked", N_("Next step: have its donor unlock it") },
		{ "ready", N_("Next step: declare it refurbished") },
		{ "recycled", N_("Next step: recycle it") },
		{ "sold", N_("Next step: hand it over") },
		{ "handed_back", N_("Next step: hand it back to its user") },
		{ "passed_on", N_("Has the household received it?") },
		{ "returned", N_("Has it come back?") },
	};
	const char *reserved_for = p->form->known.is_reserved ? p->placement.reserved_for : "";
	if (act_hands_back(k) && p->owner)
		return ui_text(_("Next step: hand it back to %s"), foreign(p->owner));
	if (act_hands_over(k) && *reserved_for)
		return ui_text(_("Next step: hand it over to %s"), foreign(reserved_for));
	if (p->form->known.is_loose && !p->form->known.is_new
	    && !status_holds_data(&p->form->known.status))
		return _("Nothing is left to do");
	if (!p->form->known.is_loose && !strcmp(k->name, "disk_destroyed"))
		return _("Next step: destroy its storage");
	for (size_t i = 0; i < sizeof title / sizeof *title; i++) {
		if (!strcmp(title[i][0], k->name))
			return _(title[i][1]);
	}
	return _("Next step");
}

/* --- actions that are recorded with one press --- */

static void begin_record(struct visit *v, const struct act *a, const struct act_kind *k,
			 const char *head, const char *rest)
{
	ui_record_begin(v, ui_text("<strong>%s</strong>%s", head, rest));
	act_begin(v, a, k, FORM_ONE);
}

static void end_form(struct visit *v, const char *text)
{
	html(v, "<button class=\"primary\"" ICON("check-lg") ">%s</button></form>\n", text);
}

/* Offers the worker's last arrival for a new device. Returns false if there is none. */
static bool write_again(struct visit *v, const struct act *a)
{
	struct acts all = { .home = v->web->c->home };
	struct fault ignored; /* the frame shows it */
	if (!a->device->known.is_new || a->device->known.is_loose)
		return false;
	acts_find(&all, ACTIONS_OF_WORKER, visit_who(v), 1, &ignored);
	const struct act_done *last = all.count ? all.at : NULL;
	const bool is_offered = last && !strcmp(last->kind, "received") && !strchr(last->what, ' ')
				&& strstr(last->answers, "donor_type=")
				&& clock_now_ms() - last->ms < AGAIN_MS;
	if (is_offered) {
		char copy[FORM_LINE_MAX + 1], *rest = copy, *answer;
		struct buffer *text = text_new();
		struct people book;
		people_open(&book, v->web->c->home);
		act_say_again(last, &book, v->page.french, text);
		people_close(&book);
		begin_record(v, a, act_kind_named(last->kind), foreign(text_end(text)), "");
		snprintf(copy, sizeof copy, "%s", last->answers);
		while ((answer = strsep(&rest, "\t")) != NULL) {
			const char *name = ui_text(ANSWER "%s", strsep(&answer, "="));
			form_hidden(v, name, answer ? answer : "");
		}
		form_hidden(v, ANSWER ACT_PERSON, last->person);
		end_form(v, _("Record the same as for the previous device"));
	}
	acts_clear(&all);
	return is_offered;
}

/* Returns false if the history of the device lacks something that a hand-back requires. */
static bool write_hand_back(struct visit *v, const struct device_page *p, const struct act_kind *k)
{
	struct form_question question[FORM_QUESTIONS_MAX];
	act_choose(p->act, p->form, k);
	if (form_questions(p->form, &(const struct fields){ 0 }, question) > 0)
		return false;
	begin_record(v, p->act, k,
		     p->owner ? ui_text(_("Handed back to %s"), foreign(p->owner))
			      : lang_plural(k->one, k->many, 1),
		     status_holds_user_files(&p->form->known.status) ? _(" today, with their files")
								     : _(" today"));
	end_form(v, _("Record"));
	return true;
}

/* Starts the block of a one-press action, if the offer is one. */
static bool write_one_press(struct visit *v, const struct device_page *p, const struct act_offer *o)
{
	const struct act_kind *k = o->kind;
	struct buffer *text = text_new();
	if (act_hands_back(k))
		return write_hand_back(v, p, k);
	if (!o->field)
		return false;
	act_say_answer(k, strcmp(o->field, "failed") ? o->field : "results", o->value,
		       v->page.french, text);
	begin_record(v, p->act, k, lang_plural(k->one, k->many, 1), text_end(text));
	form_hidden(v, ui_text(ANSWER "%s", o->field), o->value);
	end_form(v, _("Record"));
	return true;
}

/* --- the card --- */

/* For a user who has scanned several devices, and forgot to open the tray first. */
static void write_gather(struct visit *v)
{
	struct trays t;
	struct fault ignored;
	const int rc = trays_open_own(&t, v->web->c->home, visit_who(v), false, &ignored);
	const unsigned seen = rc == 0 ? tray_count(tray_of(&t, visit_who(v)), TRAY_SEEN) : 0;
	trays_close(&t);
	if (seen > 1)
		tray_button(v, "gather", "",
			    ui_text(_("Put these %u devices on the tray, to handle them together"),
				    seen));
}

void device_write_next(struct visit *v, const struct device_page *p)
{
	struct act_offer offer[ACT_OFFERS_MAX];
	const unsigned count = act_offers(p->form, offer);
	char path[TEXT_MAX + 40];
	snprintf(path, sizeof path, "?%s%sact=",
		 !strcmp(p->act->by.thing, "disk") ? "thing=disk&amp;"
		 : *p->act->by.thing               ? "thing=device&amp;"
						   : "",
		 *visit_arg(v, "new") ? "new=1&amp;" : "");
	html(v, "<section class=\"card next\">\n<header><h2>%s</h2></header>\n",
	     next_title(p, offer->kind));
	const bool is_again = write_again(v, p->act);
	const bool records = is_again || write_one_press(v, p, offer);
	if (!records)
		html(v, "<div class=\"actions\">\n");
	for (unsigned i = 0; i < count; i++) {
		const struct act_kind *k = offer[i].kind;
		if (i > 0 && k == offer->kind)
			continue;
		html(v, "<a class=\"button%s\" href=\"%s%s\">%s…</a>\n",
		     i == 0 && !records ? " primary" : "", path, k->name,
		     i > 0 || !records || is_again ? _(k->verb)
		     : act_hands_back(k)           ? _("Another date")
						   : _("Other answers"));
	}
	if (p->form->known.status.in_repair)
		html(v, "<a class=\"button\" href=\"?act=replaced\">%s…</a>\n", _("Replace"));
	write_gather(v);
	html(v, "<details><summary>%s</summary>\n", _("Other actions"));
	device_write_actions(v, p->act, path);
	if (p->life)
		html(v, "<a class=\"button quiet\" href=\"?same=1\">%s</a>\n",
		     _("Is this device recorded twice?"));
	html(v, "</details></div>%s</section>\n", records ? "</div>" : "");
}
