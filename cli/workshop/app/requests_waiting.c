/* The list of waiting requests, each with a ready device or with the workshops that have one. */
#include "cli/workshop/app/page_requests.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/requests/requests.h"
#include "cli/workshop/web/listing.h"
#include "proto/calendar/commune.h"

struct waiting {
	struct requests all;      /* only those of this tab that match the search */
	struct selection devices; /* of the rows of this page that have one, in their order */
	struct nearby nearby;
	uint32_t explained; /* bits by type: an earlier row has listed the suppliers */
};

static unsigned count_lacking(const struct requests *all, int type)
{
	unsigned count = 0;
	for (unsigned i = 0; i < all->count; i++)
		count += all->at[i].first.device_type == type && !*all->at[i].device;
	return count;
}

/* The e-mail has the type and the number of devices, and nothing about a household. */
static void write_supplier(struct visit *v, const struct supplier *s, int type, unsigned wanted)
{
	const char *name = device_type_name(word_of(&trac__device_type__descriptor, type, false));
	const char *site = *v->web->title ? v->web->title : v->web->member;
	char number[NUMBER_ROOM], address[NOTICE_MAX + 1];
	html_number(&v->page, s->count, number);
	html(v, "<li><p><strong>%s</strong> <small>%s%s", foreign(s->title),
	     department_name(s->department), *department_name(s->department) ? " · " : "");
	if (s->counted_ms)
		html(v, _("%s in stock on %s"), number, ui_local_day(s->counted_ms));
	else
		html(v, _("%s in stock, date not known"), number);
	if (!contact_find_mail(s->contact, address) && *s->contact)
		html(v, " · %s", foreign(s->contact));
	html(v, "</small></p>%s</li>\n",
	     request_mail_link(s->contact, ui_text(_("Request for devices: %s"), name),
			       ui_text(_("Hello,\n\nCould you send us these devices?\nType: %s\n"
					 "Number: %u\n\n%s"),
				       name, wanted, site),
			       ui_text("%s<span class=\"unseen\"> %s</span>", _("Ask…"),
				       foreign(s->title))));
}

static void write_link(struct visit *v, const struct request *r, const char *form, const char *icon,
		       const char *label)
{
	html(v,
	     " <a class=\"button quiet\" href=\"/requests?%s=%s#act\"%s aria-label=\"%s\" "
	     "title=\"%s\"></a>",
	     form, r->code, icon, label, label);
}

static void write_links(struct visit *v, const struct request *r)
{
	write_link(v, r, "edit", ICON("pencil"),
		   ui_text(_("Edit the request: %s…"), request_title(r)));
	write_link(v, r, "close", ICON("x-lg"),
		   ui_text(_("Close the request: %s…"), request_title(r)));
}

static void write_lack(struct visit *v, struct waiting *w, const struct request *r)
{
	const int type = r->first.device_type;
	const uint32_t bit = UINT32_C(1) << (type & 31);
	const bool is_brief = w->explained & bit || home_is_standalone(v->web->c->home);
	struct supplier supplier[NEARBY_MAX];
	const int count = is_brief ? 0 : nearby_find(&w->nearby, type, supplier);
	w->explained |= bit;
	html(v, " <small class=\"warn\">%s</small></p>",
	     is_brief     ? _("None is ready here.")
	     : count > 0  ? _("None is ready here. These workshops are the nearest that have one:")
	     : count == 0 ? _("None is ready here, and no other workshop has one.")
			  : _("None is ready here. No hub has answered, so the stock of the other "
			      "workshops is unknown."));
	write_links(v, r);
	if (count <= 0)
		return;
	html(v, "<ul class=\"rows\">\n");
	for (int i = 0; i < count; i++)
		write_supplier(v, &supplier[i], type, count_lacking(&w->all, type));
	html(v, "</ul>");
}

/* /act refuses the reservation if anything was recorded of the device since it was offered. */
static void write_reserve_button(struct visit *v, const struct request *r,
				 const struct selection *one)
{
	act_begin(v, one, action_get(ACTION_RESERVED), FORM_ONE);
	form_hidden(v, ANSWER ANSWER_REQUEST, r->code);
	form_hidden(v, ANSWER ANSWER_RESERVED_FOR, r->text[REQUEST_PERSON]);
	form_hidden(v, "requests", "waiting");
	html(v, "<button data-records>%s<span class=\"unseen\"> %s</span></button></form>",
	     _("Reserve"), request_title(r));
}

static int write_device(struct visit *v, const struct waiting *w, const struct request *r,
			struct form *s, struct fault *f)
{
	const bool is_reserved = r->last.state == REQUEST_RESERVED;
	const char *device = ui_text("%s <code>%s</code>", device_name(s), foreign(r->device));
	struct placement p;
	if (action_read_placement(v->web->c->home, s, &p, f) < 0)
		return -1;
	html(v, " <small class=\"%s\">", is_reserved ? UI_OWNED : UI_OK);
	html(v, is_reserved ? _("Reserved: %s") : _("Ready here: %s"), device);
	if (*p.shelf)
		html(v, _(", shelf %s"), foreign(p.shelf));
	html(v, "</small></p>");
	if (is_reserved)
		html(v,
		     "<a class=\"button\" href=\"/device/%s?act=given\">%s"
		     "<span class=\"unseen\"> %s"
		     "</span></a>",
		     coded(r->device), _("Hand over…"), request_title(r));
	else
		write_reserve_button(v, r,
				     &(struct selection){ .context = w->devices.context,
							  .count = 1,
							  .device = s });
	write_links(v, r);
	return 0;
}

static void begin_row(struct visit *v, const struct request *r)
{
	static const enum request_text shown[] = { REQUEST_PRESCRIBER, REQUEST_CONTACT,
						   REQUEST_NOTE };
	const unsigned days = board_wait_days(r);
	html(v, "<li>%s<p><strong>%s</strong> %s <small>",
	     ui_tile(UI_PLAIN, device_type_icon(r->first.device_type)), request_title(r),
	     r->first.is_urgent ? ui_badge(UI_WARN, "", _("Urgent")) : "");
	if (days)
		html(v, _("Waiting for %s"), ui_text("<b>%s</b>", request_days(days)));
	else
		html(v, "%s", _("Requested today"));
	for (size_t i = 0; i < sizeof shown / sizeof *shown; i++)
		html(v, "%s%s", *r->text[shown[i]] ? " · " : "", foreign(r->text[shown[i]]));
	html(v, "</small>");
}

static int write_rows(struct visit *v, struct waiting *w, struct fault *f)
{
	const struct action_context by = act_by(v);
	const unsigned first = list_skipped(v);
	const unsigned end = first + LIST_PAGE < w->all.count ? first + LIST_PAGE : w->all.count;
	char *device[LIST_PAGE];
	unsigned count = 0;
	for (unsigned i = first; i < end; i++) {
		if (*w->all.at[i].device)
			device[count++] = w->all.at[i].device;
	}
	int rc = action_select(&w->devices, &by, device, count, f);
	html(v, "<ul class=\"rows\">\n");
	for (unsigned i = first, next = 0; rc == 0 && i < end; i++) {
		const struct request *r = &w->all.at[i];
		begin_row(v, r);
		if (*r->device)
			rc = write_device(v, w, r, &w->devices.device[next++], f);
		else
			write_lack(v, w, r);
		ui_row_end(v);
	}
	html(v, "</ul>\n");
	if (w->all.count > LIST_PAGE)
		list_pager(v, w->all.count);
	selection_clear(&w->devices);
	return rc;
}

int requests_write_waiting(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home;
	struct waiting w = { .nearby.home = v->web->c->home };
	unsigned kept = 0;
	int rc = requests_begin_card(v, f);
	if (rc == 0 && (rc = request_load_open(home, &w.all, f)) == 0)
		rc = board_offer(home, &w.all, f);
	for (unsigned i = 0; i < w.all.count; i++) {
		const struct request *r = &w.all.at[i];
		if (r->last.state != REQUEST_WITH_PARTNER && board_matches(r, visit_arg(v, "q")))
			w.all.at[kept++] = *r;
	}
	w.all.count = kept;
	if (rc == 0 && kept)
		rc = write_rows(v, &w, f);
	else
		ui_empty(v, ICON("person-hearts"), _("No request is waiting"),
			 _("Enter a request, or import a prescriber's list."));
	html(v, "</div>\n");
	nearby_clear(&w.nearby);
	free(w.all.at);
	return rc;
}
