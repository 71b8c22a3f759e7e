/* The next step on a device's page, and the list of all other actions. */
#include "cli/workshop/app/device_page.h"

#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/app/form.h"

/* For how long the last arrival is offered again: unloading a van may go on after lunch. */
#define AGAIN_MS (INT64_C(4) * 3600 * 1000)

static bool applies_to_any(const struct selection *a, const struct action_type *k)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (action_check(&a->device[i], k->id).is_offered)
			return true;
	}
	return a->count == 0 && k->group != GROUP_NONE;
}

static bool are_all_ready(const struct selection *a)
{
	unsigned ready = 0;
	for (unsigned i = 0; i < a->count; i++)
		ready += a->device[i].known.status.is_ready;
	return ready && ready == a->count;
}

/* An action that has a host is listed only if the form of the host is of no use. */
static bool is_listed(const struct selection *a, const struct action_type *k)
{
	if (!applies_to_any(a, k))
		return false;
	if (!k->host || !applies_to_any(a, k->host))
		return true;
	return k->host->id == ACTION_READY && are_all_ready(a);
}

void device_write_actions(struct visit *v, const struct selection *a, const char *path)
{
	static const char *const title[GROUP_NONE] = {
		N_("Arrival"),   N_("At the bench"), N_("Disks and data"),
		N_("Departure"), N_("Other"),
	};
	const bool is_lent = a->count == 1 && edit_loan(a->device)
			     && !action_is_with_partner(&a->device->known);
	const struct action_type *k;
	html(v, "<div class=\"groups\">\n");
	for (unsigned group = 0; group < GROUP_NONE; group++) {
		unsigned count = 0;
		for (unsigned i = 0; (k = action_get(i)); i++) {
			if (k->group != group || !is_listed(a, k))
				continue;
			if (count++ == 0)
				html(v, "<div><h3>%s</h3>\n",
				     group == GROUP_DEPARTURE && is_lent
					     ? _("Leave it to its borrower")
					     : _(title[group]));
			html(v, "<a class=\"button quiet\" href=\"%s%s\">%s…</a>\n", path,
			     activity_name(k->id), _(k->verb));
		}
		html(v, "%s", count ? "</div>\n" : "");
	}
	html(v, "</div>\n");
}

static const char *next_title(const struct device_page *p, const struct action_type *k)
{
	static const char *const title[ACTIONS_WITH_FORM] = {
		[ACTION_RECEIVED] = N_("Next step: record its arrival"),
		[ACTION_ARRIVED] = N_("Next step: record its arrival"),
		[ACTION_DISK_RECEIVED] = N_("Next step: record its arrival"),
		[ACTION_WIPED] = N_("Next step: wipe it"),
		[ACTION_RESET] = N_("Next step: reset it"),
		[ACTION_DISK_DESTROYED] = N_("Next step: destroy it"),
		[ACTION_EDITED] = N_("Next step: describe it"),
		[ACTION_TESTED] = N_("Next step: test it"),
		[ACTION_REPAIRED] = N_("Next step: repair it"),
		[ACTION_UNLOCKED] = N_("Next step: have its donor unlock it"),
		[ACTION_READY] = N_("Next step: declare it refurbished"),
		[ACTION_RECYCLED] = N_("Next step: recycle it"),
		[ACTION_SOLD] = N_("Next step: hand it over"),
		[ACTION_HANDED_BACK] = N_("Next step: hand it back to its user"),
		[ACTION_PASSED_ON] = N_("Has the household received it?"),
		[ACTION_RETURNED] = N_("Has it come back?"),
	};
	const char *reserved_for = p->form->known.place.is_reserved ? p->placement.reserved_for
								    : "";
	if (k->id == ACTION_HANDED_BACK && p->owner)
		return ui_text(_("Next step: hand it back to %s"), foreign(p->owner));
	if (p->form->known.status.state == STATE_LOST && k->id == ACTION_RETURNED)
		return _("Has it been found?");
	if (k->id == ACTION_TESTED && p->form->known.status.is_ready)
		return _("Declared ready, but its test is not recorded");
	if (k->hands_over && *reserved_for)
		return ui_text(_("Next step: hand it over to %s"), foreign(reserved_for));
	if (p->form->known.is_loose && !p->form->known.is_new
	    && !status_holds_data(&p->form->known.status))
		return _("Nothing is left to do");
	if (!p->form->known.is_loose && k->id == ACTION_DISK_DESTROYED)
		return _("Next step: destroy its storage");
	return title[k->id] ? _(title[k->id]) : _("Next step");
}

/* --- actions that are recorded with one press --- */

static void begin_record(struct visit *v, const struct selection *a, const struct action_type *k,
			 const char *head, const char *rest)
{
	ui_record_begin(v, ui_text("<strong>%s</strong>%s", head, rest));
	act_begin(v, a, k, FORM_ONE);
}

static void end_form(struct visit *v, const char *text)
{
	html(v, "<button class=\"primary\"" ICON("check-lg") ">%s</button></form>\n", text);
}

static bool has_one_type(const struct activity_devices *d)
{
	unsigned types = 0;
	for (unsigned type = 0; type < ACTIVITY_DEVICE_TYPES; type++)
		types += d->of_type[type] > 0;
	return types == 1;
}

/* Offers the worker's last arrival for a new device. Returns false if there is none. */
static bool write_again(struct visit *v, const struct selection *a)
{
	struct activity all = { .home = v->web->c->home, .with_recipients = true };
	struct fault ignored; /* the frame shows it */
	if (!a->device->known.is_new || a->device->known.is_loose)
		return false;
	activity_find(&all, ACTIONS_OF_WORKER, visit_who(v), 1, &ignored);
	struct activity_entry *last = all.count ? all.at : NULL;
	const bool is_offered = last && last->action == ACTION_RECEIVED && !last->is_corrected
				&& has_one_type(&last->devices)
				&& fields_value(&last->answers, "donor_type")
				&& clock_now_ms() - last->ms < AGAIN_MS;
	if (is_offered) {
		struct buffer *text = text_new();
		char name[DONOR_NAME_SIZE];
		fields_drop(&last->answers,
			    ANSWER_DISK_COUNT); /* Somebody must look at each device. */
		action_describe_again(last, all.home, v->page.french, text);
		begin_record(v, a, action_get(last->action), foreign(text_end(text)), "");
		for (unsigned i = 0; i < last->answers.count; i++)
			form_hidden(v, ui_text(ANSWER "%s", last->answers.at[i].name),
				    last->answers.at[i].value);
		form_hidden(v, ANSWER ANSWER_PERSON,
			    activity_person(last, all.home, name) ? name : "");
		end_form(v, _("Record the same as for the previous device"));
	}
	activity_clear(&all);
	return is_offered;
}

/* Returns false if the history of the device lacks something that a hand-back requires. */
static bool write_hand_back(struct visit *v, const struct device_page *p,
			    const struct action_type *k)
{
	struct form_question question[FORM_QUESTIONS_MAX];
	action_choose(p->act, p->form, k);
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
static bool write_one_press(struct visit *v, const struct device_page *p,
			    const struct action_offer *o)
{
	const struct action_type *k = action_get(o->id);
	struct buffer *text = text_new();
	if (k->id == ACTION_HANDED_BACK)
		return write_hand_back(v, p, k);
	if (!o->field)
		return false;
	action_describe_answer(k, strcmp(o->field, "failed") ? o->field : "results", o->value,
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
	const int rc = trays_open_own(&t, v->web->c->home, v->who->station, false, &ignored);
	const unsigned seen = rc == 0 ? tray_count(tray_of(&t, v->who->station), TRAY_SEEN) : 0;
	trays_close(&t);
	if (seen > 1)
		tray_button(v, "gather", "",
			    ui_text(_("Put these %u devices on the tray, to handle them together"),
				    seen));
}

/* Returns the HTML of the page's query, up to the name of an action. */
static const char *action_query(const struct visit *v, const struct device_page *p)
{
	const char *thing = p->act->context.thing, *settled = "";
	if (*thing)
		settled = strcmp(thing, "disk") ? "thing=device&amp;" : "thing=disk&amp;";
	return ui_text("?%s%sact=", settled, *visit_arg(v, "new") ? "new=1&amp;" : "");
}

static const char *tab(const char *path, const struct action_type *k,
		       const struct action_type *current)
{
	return ui_text("<a href=\"%s%s\"%s>%s</a>\n", path, activity_name(k->id),
		       k == current ? " aria-current=\"true\"" : "", _(k->verb));
}

const char *device_action_tabs(const struct visit *v, const struct device_page *p,
			       const struct action_type *k)
{
	const struct action_type *other = action_alternative(k);
	if (!other || !applies_to_any(p->act, other))
		return NULL;
	const char *path = ui_text("/device/%s%s", coded(p->form->typed), action_query(v, p));
	return ui_text("<nav class=\"tabs\" aria-label=\"%s\">%s%s</nav>\n", _("Choose an action"),
		       tab(path, k->host ? other : k, k), tab(path, k->host ? k : other, k));
}

void device_write_next(struct visit *v, const struct device_page *p)
{
	struct action_offer offer[ACTION_OFFERS_MAX];
	const unsigned count = action_find_offers(p->form, offer);
	const char *path = action_query(v, p);
	html(v, "<section class=\"card next\">\n<header><h2>%s</h2></header>\n",
	     count ? next_title(p, action_get(offer->id)) : _("No next step"));
	const bool is_again = write_again(v, p->act);
	const bool records = is_again || (count && write_one_press(v, p, offer));
	if (!records)
		html(v, "<div class=\"actions\">\n");
	for (unsigned i = 0; i < count; i++) {
		const struct action_type *k = action_get(offer[i].id);
		if (i > 0 && k->id == offer->id)
			continue;
		html(v, "<a class=\"button%s\" href=\"%s%s\">%s…</a>\n",
		     i == 0 && !records ? " primary" : "", path, activity_name(k->id),
		     i > 0 || !records || is_again ? _(k->verb)
		     : k->id == ACTION_HANDED_BACK ? _("Another date")
						   : _("Other answers"));
	}
	if (p->form->known.status.in_repair)
		html(v, "<a class=\"button\" href=\"?act=replaced\">%s…</a>\n", _("Replace"));
	const struct life_input *loan = edit_loan(p->form);
	if (loan && !strcmp(loan->author, p->form->member))
		html(v, "%s\n", device_extension_link(p->form, loan));
	write_gather(v);
	html(v, "<details><summary>%s</summary>\n", _("Other actions"));
	device_write_actions(v, p->act, path);
	if (p->life)
		html(v, "<a class=\"button quiet\" href=\"?same=1\">%s</a>\n",
		     _("Is this device recorded twice?"));
	html(v, "</details></div>%s</section>\n", records ? "</div>" : "");
}
