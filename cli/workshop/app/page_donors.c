/* /donors: the donors, the most recent first, and the form that corrects one. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/workshop/app/donor_page.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/web/ui.h"
#include "proto/event/check.h"

#define PAGES_MAX 200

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

static void write_entry(struct visit *v, const struct roster_entry *e)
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

static void write_roster(struct visit *v, const struct donor_roster *r, unsigned skipped)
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
	ui_table_end(v);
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
	struct donor_roster r;
	const int rc = parties_list_donors(&r, v->web->c->home, pages * LIST_PAGE + 1, false, f);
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
	free(r.at);
	return rc;
}

/* --- correcting a donor --- */

/* Lists the entries of the address book that were merged into this donor. */
static void write_spellings(struct visit *v, const struct donor *d)
{
	struct donor_names names;
	struct people book;
	struct fault f;
	if (*d->code && donor_list_names(v->web->c->home, d, &names, &f) < 0)
		frame_fault(v, &f);
	people_open(&book, v->web->c->home);
	for (unsigned i = 0; *d->code && i < names.count; i++) {
		const struct people_row *one = people_find(&book, names.name[i]);
		if (!one || !strcmp(one->code, d->code))
			continue;
		form_about(v, "/donor", " class=\"actions\"", "separate", names.name[i]);
		html(v, "<p>%s</p><button class=\"quiet\" data-records>%s</button></form>\n",
		     ui_text(_("Merged with the spelling \"%s\"."), foreign(names.name[i])),
		     _("Separate them again"));
	}
	people_close(&book);
}

void donor_form_write(struct visit *v, const struct donor *d)
{
	const char *word;
	form_about(v, "/donor", " class=\"stack\"", "known", *d->number ? d->number : d->name);
	html(v,
	     "<div class=\"even\"><label>%s <input name=\"name\" required maxlength=\"%d\" "
	     "autocomplete=\"off\" value=\"%s\"></label>\n",
	     _("Name"), TEXT_MAX, foreign(d->name));
	html(v, "<label>%s <input name=\"number\" autocomplete=\"off\" value=\"%s\"%s></label>\n",
	     _("SIRET or RNA"), foreign(d->number), *d->number ? " readonly" : "");
	html(v, "</div>\n<label>%s <select name=\"type\" required><option value=\"\"></option>\n",
	     _("Type"));
	for (int i = 1; (word = word_of(&trac__donor_type__descriptor, i, false)) != NULL; i++) {
		if (i != TRAC__DONOR_TYPE__INDIVIDUAL || !*d->number)
			html(v, "<option value=\"%s\"%s>%s</option>\n", word,
			     i == d->type ? " selected" : "",
			     word_label(&trac__donor_type__descriptor, i, v->page.french));
	}
	html(v,
	     "</select></label>\n<small>%s</small>\n<div class=\"actions\">"
	     "<button data-records>%s</button></div></form>\n",
	     _("The name is printed on documents, but is not shared with the network. The correction "
	       "applies to all devices of this donor, and their receipts stay valid."),
	     _("Save the donor"));
	write_spellings(v, d);
}

static int separate(struct visit *v, const char *name, struct fault *f)
{
	const struct people_row *one;
	struct people book;
	people_open(&book, v->web->c->home);
	int rc = people_get(&book, name, &one, f);
	if (rc > 0)
		rc = people_set_name(&book, one->code, name, f);
	people_close(&book);
	return rc < 0 ? -1 : visit_go(v, "/donors");
}

static int ask_merge(struct visit *v, const struct correction_request *q, const char *name,
		     struct fault *f)
{
	struct donor own;
	if (donor_find(q->by.home, q->target, &own, f) < 0)
		return -1;
	const char *first = ui_text("<a href=\"%s\">%s</a>", donor_path(&own), foreign(own.name));
	const char *second = ui_text("<a href=\"/donors/%s\">%s</a>", coded(name), foreign(name));
	frame_titled(v, _("Merge the two donors?"));
	form_about(v, "/donor", " class=\"card stack\"", "known", q->target);
	form_hidden(v, "name", name);
	form_hidden(v, "merge", "1");
	html(v, "<p>%s</p>\n<p>%s</p>\n",
	     ui_text(_("Another donor already has the name %s. If %s is the same donor, merge them: "
		       "all their gifts then have that name and type, and their receipts stay valid."),
		     second, first),
	     _("If they are different donors, go back and add a word that tells them apart."));
	html(v,
	     "<div class=\"actions\"><button class=\"primary\" data-records>"
	     "%s</button>%s</div></form>\n",
	     _("Merge the donors"),
	     ui_link("quiet", "", ui_text("%s?correct=1#donor", donor_path(&own)), _("Go back")));
	frame_end(v);
	return 0;
}

static int merge(struct visit *v, const struct correction_request *q, const char *name,
		 struct fault *f)
{
	struct donor merged;
	if (!*visit_arg(v, "merge"))
		return ask_merge(v, q, name, f);
	if (correction_merge_donor(q, name, f) < 0 || donor_find(q->by.home, name, &merged, f) < 0)
		return -1;
	return visit_go(v, "%s", donor_path(&merged));
}

int donors_save_form(struct visit *v, struct fault *f)
{
	const struct correction_request q = { act_by(v), visit_who(v),
					      .target = visit_arg(v, "known") };
	const char *name = visit_arg(v, "name"), *number = visit_arg(v, "number");
	struct donor after;
	if (!v->is_post)
		return visit_go(v, "/donors");
	if (*visit_arg(v, "separate"))
		return separate(v, visit_arg(v, "separate"), f);
	name += strspn(name, " ");
	number += strspn(number, " ");
	const int can_merge = *number ? 0 : correction_can_merge_donor(&q, name, f);
	if (can_merge)
		return can_merge < 0 ? -1 : merge(v, &q, name, f);
	if (*visit_arg(v, "merge")) /* The form was sent twice. */
		return visit_go(v, "/donors/%s", coded(name));
	if (donor_find(q.by.home, number, &after, f) < 0)
		return -1;
	if (*number && !*after.number)
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is neither a SIRET of 14 digits nor an RNA (association "
				 "number). Correct it, or leave it empty",
				 quote_text(number).text);
	snprintf(after.name, sizeof after.name, "%s", name);
	after.type = word_value(&trac__donor_type__descriptor, visit_arg(v, "type"));
	return correction_edit_donor(&q, &after, f) < 0 ? -1
							: visit_go(v, "%s", donor_path(&after));
}
