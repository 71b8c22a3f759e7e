/* Finds what was typed at the top of a page: a device, several serial numbers, a lot, a donor, a
 * person, or the words of a model, a note or a reservation. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/donor_page.h"
#include "cli/workshop/app/page_requests.h"
#include "proto/ident/code.h"
#include "proto/wire/unpack.h"
#include "store/private/remark_search.h"

#define SEPARATORS ",; \t\r\n"
/* Their page links must fit into an address. */
#define SERIALS_MAX 200

bool search_is_number(const char *typed)
{
	return strlen(typed) >= 5 && strpbrk(typed, "0123456789") && !strpbrk(typed, " \t");
}

/* Whether tracd has events about it. `reach` may be NULL. */
static bool is_known(struct visit *v, const char *typed, Trac__LookupScope scope,
		     struct reach *reach)
{
	struct fault ignored;
	struct query k;
	const bool known = query_ask(&k, v->web->c->home, typed, scope, &ignored) == 0
			   && k.view.count > 0;
	if (reach)
		*reach = k.view.reach;
	query_clear(&k);
	return known;
}

/* Whether it is the name or the whole number of a donor that has a number. */
static bool is_donor(struct visit *v, const char *typed, struct donor *d)
{
	struct fault ignored;
	return donor_find(v->web->c->home, typed, d, &ignored) == 0
	       && strlen(d->number) > SIREN_SIZE
	       && (*d->name || is_known(v, d->number, TRAC__LOOKUP_SCOPE__LOOKUP_DONOR, NULL));
}

/* A result that came from a form gets an address, so that it can be shown again. */
static bool redirect(struct visit *v, const char *typed)
{
	if (!v->is_post || strlen(coded(typed)) + sizeof "/devices?q=" > sizeof v->go)
		return false;
	visit_go(v, "/devices?q=%s", coded(typed));
	return true;
}

/* --- several serial numbers --- */

int search_serials(struct visit *v, const char *typed, bool to_tray, struct fault *f)
{
	char *copy = strdup(typed), *rest = NULL, *serial[SERIALS_MAX];
	struct device_table table = { .title = _("These serial numbers"), .device = serial };
	unsigned words = 0;
	bool is_list = true;
	for (char *one = strtok_r(copy, SEPARATORS, &rest); one && is_list;
	     one = strtok_r(NULL, SEPARATORS, &rest)) {
		is_list = search_is_number(one) && strlen(one) <= TEXT_MAX;
		if (words++ < SERIALS_MAX)
			serial[table.count++] = one;
	}
	int rc = 0;
	is_list &= words > 1;
	if (is_list && words > SERIALS_MAX) {
		rc = fault_set(f, FAULT_LIMIT, "at most %d serial numbers can be looked up at once",
			       SERIALS_MAX);
	} else if (is_list && to_tray) {
		rc = devices_put_on_tray(v, serial, table.count, f);
	} else if (is_list && !redirect(v, typed)) {
		frame_titled(v, _("Search"));
		rc = device_card_write(v, &table, f);
		frame_end(v);
	}
	free(copy);
	return rc < 0 ? -1 : is_list;
}

/* --- everything else --- */

struct results {
	Trac__Reply *like, *begin;
	struct search_inside inside, words;
	struct found_remarks remarks;
	struct party_matches parties;
	struct buffer donors, requests; /* HTML */
	const char *typed;
	struct reach reach;
};

static void add_donor(void *ctx, const char *number, const char *name)
{
	struct results *r = ctx;
	if (people_is_meant(name, r->typed))
		write_format(&r->donors,
			     "<li>%s<p><a href=\"/donors/%s\">%s</a> <small>%s</small></p></li>\n",
			     ui_tile(UI_PLAIN, ICON("building")), coded(number), foreign(name),
			     foreign(number));
}

/* Returns 1 if the search is left to the page that the visit is redirected to. */
static int find_all(struct visit *v, struct results *r, struct fault *f)
{
	const char *home = v->web->c->home;
	r->like = search_ask(home, r->typed, true, NULL, f);
	r->begin = r->like ? search_ask(home, r->typed, false, NULL, f) : NULL;
	if (!r->begin)
		return -1;
	const bool may_be_device = search_is_number(r->typed) || r->begin->search->n_value == 1;
	if (!may_be_device && redirect(v, r->typed))
		return 1;
	if (remarks_search(home, r->typed, &r->remarks, f) < 0
	    || requests_write_found(v, r->typed, &r->requests, f) < 0)
		return -1;
	const bool has_identifier = r->like->search->n_value + r->begin->search->n_value > 0;
	if (search_is_words(r->typed))
		donors_each(home, add_donor, r);
	if (!strpbrk(r->typed, "0123456789") && parties_search(&r->parties, home, r->typed, f) < 0)
		return -1;
	if (!r->parties.count && (!has_identifier || !search_is_number(r->typed)))
		search_words(home, r->typed, &r->words);
	if (!r->parties.count && !has_identifier && !r->words.found.n_value)
		search_inside(home, r->typed, &r->inside);
	return 0;
}

static int write_devices(struct visit *v, const char *title, const Trac__SearchReply *s,
			 struct fault *f)
{
	const struct device_table table = { .title = title,
					    .count = (unsigned)s->n_value,
					    .device = s->value };
	if (!table.count)
		return 0;
	if (s->more)
		ui_note(v, UI_PLAIN, "", _("There are more results. Type more characters."));
	return device_card_write(v, &table, f);
}

static int write_remarks(struct visit *v, struct found_remarks *found, struct fault *f)
{
	const struct device_table table = { .title = _("In notes and reservations"),
					    .count = found->count,
					    .device = found->device,
					    .remark = found->text };
	for (unsigned i = 0; i < found->count; i++) {
		struct buffer text = { .max = SIZE_MAX };
		if (!found->is_reservation[i])
			continue;
		write_format(&text, _("Reserved for %s"), found->text[i]);
		write_u8(&text, '\0');
		free(found->text[i]);
		found->text[i] = (char *)text.data;
	}
	if (found->has_more)
		ui_note(v, UI_PLAIN, "",
			_("The search did not cover all notes: type more words to "
			  "narrow it."));
	return table.count ? device_card_write(v, &table, f) : 0;
}

static char *describe_match(const struct party_match *m)
{
	const char *day = ui_day(m->day_ms, 0);
	char *text;
	const int size =
		m->is_donor
			? asprintf(&text, _("Donated by %s on %s"), m->name, day)
			: asprintf(&text, _("%s to %s on %s"),
				   device_hand_over_name(&(Trac__MadeAvailable){ .mode = m->mode }),
				   m->name, day);
	return size < 0 ? NULL : text;
}

/* Lists the devices that the person has given or received. */
static int write_parties(struct visit *v, const struct results *r, struct fault *f)
{
	const struct party_matches *found = &r->parties;
	char **text = calloc(2 * (size_t)found->count + 1, sizeof *text);
	struct device_table table = { .title = _("Given or received"),
				      .device = text + found->count,
				      .remark = text };
	for (const struct party_match *m = found->at;
	     table.count < found->count && (text[table.count] = describe_match(m)); m++)
		text[found->count + table.count++] = (char *)m->device;
	if (found->has_more)
		ui_note(v, UI_PLAIN, "", _("There are more results. Type more characters."));
	const int rc = table.count ? device_card_write(v, &table, f) : 0;
	if (table.count)
		html(v, "<p>%s</p>\n",
		     ui_link("quiet", ICON("clock-history"), ui_text("/acts?q=%s", coded(r->typed)),
			     _("Show this name in the history")));
	for (unsigned i = 0; i < table.count; i++)
		free(text[i]);
	free(text);
	return rc;
}

static size_t count_exact(const struct results *r)
{
	return r->words.found.n_value + r->remarks.count + r->donors.used + r->parties.count
	       + r->requests.used;
}

static int write_results(struct visit *v, struct results *r, struct fault *f)
{
	const Trac__SearchReply *like = r->like->search, *begin = r->begin->search;
	frame_titled(v, r->typed);
	if (!count_exact(r))
		ui_note(v, UI_PLAIN, "",
			like->n_value + begin->n_value + r->inside.found.n_value
				? _("There is no exact match.")
				: _("Nothing matches. Type only a part of the number or name, or "
				    "scan the label."));
	struct buffer *reach = text_new();
	reach_write(&r->reach, reach);
	if (reach->used && !count_exact(r))
		ui_note(v, UI_PLAIN, "", foreign(text_end(reach)));
	if (r->donors.used) {
		ui_card_begin(v, _("Donors"), "");
		html(v, "<ul class=\"rows\">\n%s</ul>\n", text_end(&r->donors));
		ui_card_end(v);
	}
	if (r->requests.used) {
		ui_card_begin(v, _("Requests"), "");
		html(v, "<ul class=\"rows\">\n%s</ul>\n", text_end(&r->requests));
		ui_card_end(v);
	}
	if (write_parties(v, r, f) < 0 || write_remarks(v, &r->remarks, f) < 0
	    || write_devices(v, _("By maker, model, system, donor, lot or shelf"), &r->words.found,
			     f)
		       < 0
	    || write_devices(v, _("Did you mean one of these similar numbers?"), like, f) < 0)
		return -1;
	const int rc = write_devices(v,
				     _("Devices with an identifier that begins with your search "
				       "text"),
				     begin, f);
	if (rc < 0)
		return -1;
	const int result = write_devices(v,
					 _("Devices with an identifier that contains your search "
					   "text"),
					 &r->inside.found, f);
	if (result < 0)
		return -1;
	if (search_is_number(r->typed))
		html(v, "<p>%s</p>\n",
		     device_link(r->typed, _("None of these results: it is a new device")));
	frame_end(v);
	return 0;
}

static int show_results(struct visit *v, struct results *r, struct fault *f)
{
	const size_t like = r->like->search->n_value, begin = r->begin->search->n_value;
	const bool is_new = search_is_number(r->typed) && !r->inside.found.n_value;
	/* The page of a new device asks whether its number was misread. */
	if (!count_exact(r) && is_new && !begin && like <= 1)
		return visit_go(v, "/device/%s", coded(r->typed));
	if (!count_exact(r) && begin == 1 && !like)
		return visit_go(v, "/device/%s", coded(r->begin->search->value[0]));
	return redirect(v, r->typed) ? 0 : write_results(v, r, f);
}

int devices_find(struct visit *v, const char *typed, struct fault *f)
{
	char room[CODE_MAX + 1];
	struct results r = { .typed = code_serial(typed, room) };
	struct donor donor;
	if (is_known(v, r.typed, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, &r.reach))
		return visit_go(v, "/device/%s", coded(r.typed));
	if (is_known(v, r.typed, TRAC__LOOKUP_SCOPE__LOOKUP_LOT, NULL))
		return visit_go(v, "/lots/%s", coded(r.typed));
	if (is_donor(v, r.typed, &donor))
		return visit_go(v, "%s", donor_path(&donor));
	int rc = search_serials(v, r.typed, false, f);
	if (rc != 0)
		return rc < 0 ? -1 : 0;
	buffer_init(&r.donors, WEB_PAGE_MAX);
	buffer_init(&r.requests, WEB_PAGE_MAX);
	rc = find_all(v, &r, f);
	if (rc == 0)
		rc = show_results(v, &r, f);
	unpack_free(r.like);
	unpack_free(r.begin);
	found_remarks_clear(&r.remarks);
	buffer_clear(&r.donors);
	free(r.parties.at);
	buffer_clear(&r.requests);
	return rc < 0 ? -1 : 0;
}
