/* Settings, tab Public entry: what the hubs' directory shows about this workshop. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/node/status.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/admin/admin.h"
#include "cli/workshop/app/page_settings.h"
#include "cli/workshop/web/ui.h"
#include "daemon/pages/directory.h"
#include "proto/calendar/commune.h"
#include "proto/event/kind.h"
#include "proto/wire/unpack.h"
#include "store/home/settings.h"

#define TYPE(name) (1U << TRAC__DEVICE_TYPE__##name)
/* Other types get a box only if tracd.conf names them. */
#define USUAL_TYPES \
	(TYPE(LAPTOP) | TYPE(DESKTOP) | TYPE(TABLET) | TYPE(SMARTPHONE) | TYPE(SCREEN) \
	 | TYPE(PRINTER))

static const ProtobufCEnumDescriptor *const types = &trac__device_type__descriptor;

static void write_box(struct visit *v, const char *name, bool is_checked, const char *label)
{
	html(v, "<label><input type=\"checkbox\" name=\"%s\" value=\"yes\"%s>%s</label>", name,
	     is_checked ? " checked" : "", label);
}

static void write_field(struct visit *v, const char *name, const char *label, const char *value,
			int most)
{
	html(v, "<label>%s <input name=\"%s\" value=\"%s\" maxlength=\"%d\"></label>\n", label,
	     name, foreign(value), most);
}

static void write_form(struct visit *v, const struct settings *s)
{
	const unsigned accepted = settings_accepted_types(s);
	char label[DIRECTORY_TYPES_SIZE];
	form_begin(v, "/directory/publish", " class=\"card next\"");
	html(v, "<header><h2>%s</h2></header>\n", _("Your entry on the page \"Workshops\""));
	html(v, "<div class=\"stack\">\n<fieldset><legend>%s</legend><div class=\"chips\">",
	     _("You accept"));
	for (unsigned i = 0; i < types->n_values; i++) {
		const unsigned bit = 1U << types->values[i].value;
		if (bit & (USUAL_TYPES | accepted))
			write_box(v, types->values[i].name, bit & accepted,
				  directory_list_types(&v->page, bit, label));
	}
	html(v, "</div></fieldset>\n");
	write_field(v, "contact",
		    _("Contact <small>That of the workshop, not of a person.</small>"), s->contact,
		    NOTICE_MAX);
	write_field(v, "hours", _("Opening hours"), s->directory_hours, TITLE_MAX);
	html(v, "<div class=\"chips\">");
	write_box(v, "public", s->directory_contact,
		  _("Publish the contact and the opening hours"));
	html(v, "</div>\n</div>\n");
	settings_write_button(
		v, _("Will be published"),
		_("<strong>Your entry</strong>, which anybody can see on the Internet."),
		" class=\"primary\"" ICON("check-lg"), _("Publish the entry"));
	ui_record_end(v);
	html(v, "</form>\n");
}

static void write_preview(struct visit *v, const struct settings *s, int64_t last_ms)
{
	static const struct imprint of_hub; /* The hub's own contact is not known here. */
	struct page page = v->page;
	struct facts_entry e = {
		.accepts = (uint16_t)settings_accepted_types(s),
		.last_month = last_ms > 0 ? (uint16_t)month_at(last_ms, 0) : 0,
		.is_active = last_ms > clock_now_ms() - FACTS_SILENT_MS,
	};
	snprintf(e.title, sizeof e.title, "%s", *s->title ? s->title : s->member);
	snprintf(e.commune, sizeof e.commune, "%s", s->commune);
	commune_department(s->commune, e.department);
	if (s->directory_contact) {
		snprintf(e.contact, sizeof e.contact, "%s", s->contact);
		snprintf(e.hours, sizeof e.hours, "%s", s->directory_hours);
	}
	page.imprint = &of_hub;
	html(v, "<div class=\"stack\">\n<h2>%s</h2>\n", _("What the public sees"));
	directory_write_entry(&page, &e);
	ui_note(v, UI_PLAIN, "",
		_("Your stock is never shown. If you do not publish the contact, messages go through the hub."));
	html(v, "</div>\n");
}

static int write_entry(struct visit *v, struct fault *f)
{
	static struct settings s;
	const char *home = v->web->c->home;
	Trac__Reply *r = settings_read(&s, home, f) < 0
				 ? NULL
				 : client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
						    TRAC__REPLY__BODY_STATUS, f);
	if (!r)
		return -1;
	if (status_is_standalone(r->status)) {
		ui_note(v, UI_PLAIN, "", _("Only the members of a network have a public entry."));
		html(v, "<p>%s</p>\n",
		     ui_link("", ICON("people"), "/network", _("Join a network")));
	} else {
		const bool may_change = settings_may_change(v);
		html(v, "<div class=\"even\">\n");
		if (may_change)
			write_form(v, &s);
		write_preview(v, &s, r->status->last_event_ms);
		html(v, "</div>\n");
	}
	unpack_free(r);
	return 0;
}

static int show_directory(struct visit *v, struct fault *f)
{
	frame_titled(v, _("Settings"));
	settings_write_tabs(v, "/directory");
	const int rc = write_entry(v, f);
	frame_end(v);
	return rc;
}

static void show_published(struct visit *v, const struct task *t, const json_t *done)
{
	struct fault f;
	(void)t;
	(void)done;
	settings_write_tabs(v, "/directory");
	ui_note(v, UI_OK, _("The entry is saved."),
		_("The hubs show it as soon as they are connected."));
	if (write_entry(v, &f) < 0)
		frame_fault(v, &f);
}

static int publish(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	struct buffer *accepted = text_new();
	for (unsigned i = 0; i < types->n_values; i++) {
		if (*visit_arg(v, types->values[i].name))
			write_format(accepted, "%s%s", accepted->used ? " " : "",
				     word_of(types, types->values[i].value, false));
	}
	const char *const value[] = { text_end(accepted), visit_arg(v, "contact"),
				      visit_arg(v, "hours"), *visit_arg(v, "public") ? "yes" : "no",
				      NULL };
	return admin_request(v->web->c->home, "directory", value, out, f);
}

static int start_publish(struct visit *v, struct fault *f)
{
	return settings_start(v, publish, "/directory", show_published, f);
}

const struct web_page pages_directory[] = {
	{ "/directory/publish", WEB_HERE, start_publish },
	{ "/directory", WEB_APART, show_directory },
	{ 0 },
};
