/* /donors: the donors, the most recent first, and the form that corrects one. */
#include <stdlib.h>
#include <string.h>

#include "cli/app/donor_page.h"
#include "cli/commands/lot.h"
#include "cli/core/actions/actions.h"
#include "cli/core/activity/activity.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "proto/base/array.h"
#include "proto/event/erases.h"

/* Arrivals that are searched for donors without a number, for each page. */
#define ACTIONS_PER_PAGE 500
#define PAGES_MAX 200

struct roster {
	const char *home;
	unsigned count, room;
	struct entry {
		struct donor donor;
		int64_t last_ms;
	} *at;           /* owned */
	json_t *actions; /* [person, type, time] for the first entry of each arrival */
	json_t *seen;    /* for each text that was looked up, its latest time */
	json_t *index;   /* for each donor, the number of its entry */
};

static int add_donor(struct roster *r, const char *text, int type, int64_t ms, struct fault *f)
{
	struct donor d;
	const json_t *seen = json_object_get(r->seen, text);
	if (!*text || (seen && json_integer_value(seen) >= ms))
		return 0;
	json_object_set_new_nocheck(r->seen, text, json_integer(ms));
	/* A name that several donors share is listed under each of their numbers. */
	if (donor_find(r->home, text, &d, f) < 0)
		return f->code == FAULT_USAGE ? 0 : -1;
	/* The name of this code was erased, or is another workshop's. */
	if (!*d.number && (people_code_size(d.name) || alias_is(d.name)))
		return 0;
	const char *key = *d.number ? d.number : d.name;
	const json_t *known = json_object_get(r->index, key);
	if (known && r->count) {
		struct entry *e = &r->at[json_integer_value(known)];
		e->last_ms = ms > e->last_ms ? ms : e->last_ms;
		return 0;
	}
	if (!ARRAY_MORE(r->at, r->count, r->room)
	    || json_object_set_new_nocheck(r->index, key, json_integer(r->count)) < 0)
		return fault_set(f, FAULT_IO, "no memory");
	d.type = d.type ? d.type : type;
	r->at[r->count++] = (struct entry){ d, ms };
	return 0;
}

static int add_from_events(struct roster *r, unsigned most, struct fault *f)
{
	struct lot_names names;
	int rc = lot_donors_ask(&names, r->home, most, f);
	for (unsigned i = 0; rc == 0 && i < names.count; i++)
		rc = add_donor(r, names.at[i].name, names.at[i].donor_type, names.at[i].time_ms, f);
	free(names.at);
	return rc;
}

static void add_from_action(const struct roster *r, const struct activity_entry *e)
{
	const char *type = fields_value(&e->answers, "donor_type");
	const int value = type ? word_value(&trac__donor_type__descriptor, type) : 0;
	char first[REFERENCE_MAX];
	if (*e->person && activity_first_reference(e, first))
		json_object_set_new(r->actions, first,
				    json_pack("[s, i, I]", e->person, value > 0 ? value : 0,
					      (json_int_t)e->ms));
}

/* An action has the time at which it was typed. Only its events have the day of the gift. */
static int date_actions(struct roster *r, void **next, struct fault *f)
{
	char *entry[LOOKUP_LIST_MAX];
	struct query_request q = { .home = r->home, .list = entry, .is_local = true };
	struct query k;
	for (; *next && q.count < LOOKUP_LIST_MAX; *next = json_object_iter_next(r->actions, *next))
		entry[q.count++] = (char *)json_object_iter_key(*next);
	int rc = query_run(&k, &q, f) == 0 || query_awaits_admission(&k, f) ? 0 : -1;
	for (unsigned i = 0; i < k.view.count; i++) {
		char reference[REFERENCE_MAX];
		json_array_set_new(json_object_get(r->actions,
						   bundle_reference(k.view.entry[i], reference)),
				   2, json_integer(k.view.event[i]->time_ms));
	}
	for (unsigned i = 0; rc == 0 && i < q.count; i++) {
		const char *person = "";
		json_int_t ms = 0;
		int type = 0;
		json_unpack(json_object_get(r->actions, entry[i]), "[s, i, I]", &person, &type,
			    &ms);
		rc = add_donor(r, person, type, ms, f);
	}
	query_clear(&k);
	return rc;
}

static int add_from_actions(struct roster *r, unsigned most, struct fault *f)
{
	struct activity all = { r->home, .is_offline = true, .ignores_undos = true };
	const struct action *k;
	int rc = 0;
	r->actions = json_object();
	for (enum action_id id = 0; rc == 0 && (k = action_get(id)); id++)
		rc = k->is_gift ? activity_find(&all, ACTIONS_OF_KIND, activity_name(id), most, f)
				: 0;
	for (unsigned i = 0; i < all.count; i++)
		add_from_action(r, &all.at[i]);
	activity_clear(&all);
	for (void *next = json_object_iter(r->actions); rc == 0 && next;)
		rc = date_actions(r, &next, f);
	json_decref(r->actions);
	return rc;
}

static int compare_entries(const void *left, const void *right)
{
	const struct entry *a = left, *b = right;
	if (a->last_ms != b->last_ms)
		return a->last_ms > b->last_ms ? -1 : 1;
	return strcmp(donor_title(&a->donor), donor_title(&b->donor));
}

const char *donor_path(const struct donor *d)
{
	struct buffer *out = text_new();
	write_format(out, "/donors/%s", coded(*d->number ? d->number : d->name));
	return text_end(out);
}

const char *donor_number_text(const struct donor *d)
{
	const char *n = d->number;
	struct buffer *out = text_new();
	if (strlen(n) == SIRET_SIZE)
		write_format(out, "<code>%.3s&nbsp;%.3s&nbsp;%.3s&nbsp;%s</code>", n, n + 3, n + 6,
			     n + 9);
	else
		write_format(out, "<code>%s</code>", foreign(n));
	return text_end(out);
}

static void write_entry(struct visit *v, const struct entry *e)
{
	const struct donor *d = &e->donor;
	const char *type = word_label(&trac__donor_type__descriptor, d->type, v->page.french);
	const bool is_private = d->type == TRAC__DONOR_TYPE__INDIVIDUAL;
	html(v, "<tr><th scope=\"row\"><a href=\"%s\">%s</a>", donor_path(d),
	     foreign(donor_title(d)));
	if (!*d->name)
		html(v, " %s", ui_badge(UI_WARN, "", _("Name missing")));
	html(v,
	     "</th><td class=\"capital\">%s</td><td class=\"wide\">%s</td>"
	     "<td class=\"num\">%s</td></tr>\n",
	     type ? type : "–",
	     *d->number   ? donor_number_text(d)
	     : is_private ? "–"
			  : ui_badge(UI_WARN, "", _("SIRET missing")),
	     ui_local_day(e->last_ms));
}

static void write_roster(struct visit *v, const struct roster *r, unsigned skipped)
{
	char page[NUMBER_ROOM];
	list_table_begin(v, _("Donors"));
	html(v,
	     "<th scope=\"col\">%s</th><th scope=\"col\">%s</th>"
	     "<th scope=\"col\" class=\"wide\">%s</th><th scope=\"col\" class=\"num\">%s</th>"
	     "</tr></thead>\n<tbody>\n",
	     _("Donor"), _("Type"), _("SIRET or RNA"), _("Last donation"));
	for (unsigned i = skipped; i < r->count && i < skipped + LIST_PAGE; i++)
		write_entry(v, &r->at[i]);
	list_table_end(v);
	html(v, "<nav class=\"picked\" aria-label=\"%s\"><p><small>%s</small></p>", _("Pages"),
	     _("To find a donor, type its name or SIRET at the top."));
	snprintf(page, sizeof page, "%u", skipped / LIST_PAGE + 2);
	if (skipped)
		html(v, "%s", ui_link("quiet", "", "/donors", _("Newest")));
	if (r->count > skipped + LIST_PAGE)
		html(v, "%s", ui_link("quiet", "", list_address(v, "page", page), _("Older")));
	html(v, "</nav>\n");
}

int donors_show(struct visit *v, struct fault *f)
{
	const unsigned skipped = list_skipped(v), pages = skipped / LIST_PAGE + 1;
	if (*v->rest)
		return donor_show(v, f);
	if (pages > PAGES_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "the list cannot show more pages. Search for the donor by name");
	struct roster r = { .home = v->web->c->home,
			    .seen = json_object(),
			    .index = json_object() };
	/* Twice as many, because a donor may be in events under its number and under its name. */
	int rc = add_from_events(&r, 2 * pages * LIST_PAGE + 1, f);
	if (rc == 0)
		rc = add_from_actions(&r, pages * ACTIONS_PER_PAGE, f);
	if (r.count > 1)
		qsort(r.at, r.count, sizeof *r.at, compare_entries);
	frame_begin(v, _("Donors"));
	ui_head(v, _("Donors"), "", ui_link("", ICON("upload"), "/import", _("Import a list")));
	html(v, "<div class=\"card\">");
	donors_tabs(v, "/donors");
	if (r.count)
		write_roster(v, &r, skipped);
	else
		ui_empty(
			v, ICON("building"), _("No donor yet"),
			_("A donor appears here when you import its list or receive its devices."));
	html(v, "</div>\n");
	frame_end(v);
	json_decref(r.seen);
	json_decref(r.index);
	free(r.at);
	return rc;
}

/* --- correcting a donor --- */

void donor_form_write(struct visit *v, const struct donor *d)
{
	const char *word;
	form_about(v, "/donor", " class=\"stack\"", "known", *d->number ? d->number : d->name);
	html(v,
	     "<div class=\"even\"><label>%s <input name=\"name\" required maxlength=\"%d\" "
	     "autocomplete=\"off\" value=\"%s\"></label>\n",
	     _("Name"), TEXT_MAX, foreign(d->name));
	html(v,
	     "<label>%s <input name=\"number\" required autocomplete=\"off\" value=\"%s\"%s>"
	     "</label>\n",
	     _("SIRET or RNA"), foreign(d->number), *d->number ? " readonly" : "");
	html(v, "</div>\n<label>%s <select name=\"type\" required><option value=\"\"></option>\n",
	     _("Type"));
	for (int i = 1; (word = word_of(&trac__donor_type__descriptor, i, false)) != NULL; i++) {
		if (i != TRAC__DONOR_TYPE__INDIVIDUAL)
			html(v, "<option value=\"%s\"%s>%s</option>\n", word,
			     i == d->type ? " selected" : "",
			     word_label(&trac__donor_type__descriptor, i, v->page.french));
	}
	html(v,
	     "</select></label>\n<small>%s</small>\n<div class=\"actions\">"
	     "<button data-records>%s</button></div></form>\n",
	     _("The donor's name is printed on certificates, but is not shared with the network. "
	       "Saving this form does not change earlier records."),
	     _("Save the donor"));
}

/* A new name must not be that of another donor, whose devices it would then find. */
static int check_name(const char *home, const char *name, const char *number, struct fault *f)
{
	struct donor_numbers known;
	if (donors_find(home, name, &known, f) < 0)
		return -1;
	for (unsigned i = 0; i < known.count; i++) {
		if (strcmp(known.number[i], number) == 0)
			return 0;
	}
	if (!known.count)
		return 0;
	return fault_set(
		f, FAULT_INPUT,
		"\"%s\" is already the name of the donor %s. Add a word to the name, so that the "
		"two donors can be told apart",
		name, known.number[0]);
}

int donors_save_form(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home, *name = visit_arg(v, "name");
	const int type = word_value(&trac__donor_type__descriptor, visit_arg(v, "type"));
	struct donor before, after;
	if (!v->is_post)
		return visit_go(v, "/donors");
	if (donor_find(home, visit_arg(v, "known"), &before, f) < 0
	    || donor_find(home, *before.number ? before.number : visit_arg(v, "number"), &after, f)
		       < 0)
		return -1;
	name += strspn(name, " ");
	if (!*after.number || !*name || type <= 0 || type == TRAC__DONOR_TYPE__INDIVIDUAL)
		return fault_set(
			f, FAULT_INPUT,
			"a donor needs a name, a type, and either a SIRET of 14 digits or an RNA "
			"(association number). Go back and complete the form");
	if ((!*before.number && fields_check_structure("donor", after.number, f) < 0)
	    || check_name(home, name, after.number, f) < 0)
		return -1;
	/* A number that has a name can get a second one only if the form confirms the first. */
	if (!*before.number && *after.name
	    && donor_find_both(home, name, after.number, &after, f) < 0)
		return -1;
	after.type = type;
	if (!*before.number) {
		/* Its earlier arrivals are found by the name under which they were recorded. */
		memcpy(after.name, before.name, sizeof after.name);
		if (donor_save(home, &after, true, f) < 0)
			return -1;
	}
	snprintf(after.name, sizeof after.name, "%s", name);
	return donor_save(home, &after, true, f) < 0 ? -1 : visit_go(v, "%s", donor_path(&after));
}
