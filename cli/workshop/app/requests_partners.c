/* The devices that each partner has, and the form that records a hand-over to a household. */
#include "cli/workshop/app/page_requests.h"

#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/web/listing.h"
#include "proto/device/device.h"

/* After this many days, the partner should be asked for news. */
#define SILENT_DAYS 30

/* Writes the heading for the rows from `first` on. The e-mail names no household. */
static void write_partner(struct visit *v, const struct partners *p, unsigned first)
{
	const char *name = p->at[first].partner;
	struct buffer *body = text_new();
	bool is_silent = false;
	write_format(body, "%s",
		     _("Hello,\n\nOn which day did a household receive each of these devices?\n"));
	for (unsigned i = first; i < p->stock.count && !strcmp(p->at[i].partner, name); i++) {
		is_silent |= stock_age(&p->stock, p->stock.row[i].since_ms) > SILENT_DAYS;
		write_format(body, "%s\n", p->stock.row[i].device);
	}
	const char *title = *name ? foreign(name) : _("Partner not named");
	html(v, "<div class=\"picked\"><h2>%s</h2>%s%s</div>\n<ul class=\"rows\">\n", title,
	     is_silent ? ui_badge(UI_WARN, "", _("No news")) : "",
	     request_mail_link("", _("Devices to hand over to households"), text_end(body),
			       ui_text("%s<span class=\"unseen\"> %s</span>", _("Remind…"),
				       title)));
}

static void write_row(struct visit *v, const struct partners *p, unsigned i)
{
	const struct stock_row *row = &p->stock.row[i];
	const struct request *r = &p->at[i].request;
	const char *type = word_of(&trac__device_type__descriptor, row->type, false);
	const char *person = request_household(r);
	char model[TEXT_MAX + 1];
	model_name(row->brand, row->model, model);
	html(v, "<li>%s<p><strong>%s</strong> <code>%s</code> <small>%s · %s</small></p>",
	     ui_tile(UI_PLAIN, device_type_icon(row->type)),
	     *row->model ? foreign(model) : device_type_name(type ? type : ""),
	     foreign(row->device), *person ? ui_text(_("For %s"), person) : _("No request"),
	     ui_text(_("there for %s"), request_days(stock_age(&p->stock, row->since_ms))));
	if (!strcmp(row->device, visit_arg(v, "device")))
		html(v, "%s", ui_badge(UI_PLAIN, ICON("pencil"), _("In the form")));
	else
		html(v, "<a class=\"button\" href=\"%s\">%s…<span class=\"unseen\"> %s</span></a>",
		     list_address(v, "device", row->device), _("Handed to the household"),
		     foreign(row->device));
	ui_row_end(v);
}

static int write_list(struct visit *v, struct fault *f)
{
	struct partners p;
	const int rc = partners_list(&p, v->web->c->home, list_skipped(v), LIST_PAGE, f);
	for (unsigned i = 0; rc == 0 && i < p.stock.count; i++) {
		if (i == 0 || strcmp(p.at[i].partner, p.at[i - 1].partner) != 0) {
			html(v, "%s", i ? "</ul>\n" : "");
			write_partner(v, &p, i);
		}
		write_row(v, &p, i);
	}
	if (p.stock.count)
		html(v, "</ul>\n");
	else
		ui_empty(v, ICON("people"), _("No device is with a partner."),
			 _("A device that you give to an intermediary is listed here until a "
			   "household has it."));
	if (p.stock.found > LIST_PAGE)
		list_pager(v, p.stock.found);
	partners_clear(&p);
	return rc;
}

static int write_form(struct visit *v, char *device, struct fault *f)
{
	const struct action_context by = act_by(v);
	const struct action_type *k = action_get(ACTION_PASSED_ON);
	struct selection a;
	const int rc = action_select(&a, &by, &device, 1, f);
	if (rc == 0 && action_is_with_partner(&a.device->known) && action_choose(&a, a.device, k))
		form_write(v, &(struct act_form){ .act = &a,
						  .s = a.device,
						  .kind = k,
						  .answers = &(const struct fields){ 0 },
						  .close = "/requests?show=partners",
						  .requests = "partners" });
	if (rc == 0 && action_is_with_partner(&a.device->known))
		html(v, "<p>%s</p>\n",
		     ui_link("quiet", "", ui_text("/device/%s?act=returned", coded(device)),
			     _("It came back…")));
	selection_clear(&a);
	return rc;
}

int requests_show_partners(struct visit *v, struct fault *f)
{
	const char *device = visit_arg(v, "device");
	frame_begin(v, _("Requests"));
	html(v, "<div class=\"cols\">\n<div class=\"stack\">\n");
	ui_head(v, _("Requests"), "",
		ui_link("", ICON("upload"), "/requests/import", _("Import the partner's list")));
	if (requests_begin_card(v, f) < 0 || write_list(v, f) < 0)
		return -1;
	html(v, "</div>\n</div>\n<div class=\"stack\">\n");
	if (*device && write_form(v, (char *)device, f) < 0)
		return -1;
	ui_note(v, UI_PLAIN, "", _("A device counts for a household once the household has it."));
	html(v, "</div>\n</div>\n");
	frame_end(v);
	return 0;
}
