/* Settings, tab Network: a standalone workshop joins by an invitation, and a member sees the state
 * of sending. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/node/join_client.h"
#include "cli/core/node/standalone_state.h"
#include "cli/core/node/status.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/workshop/admin/admin.h"
#include "cli/workshop/app/page_settings.h"
#include "cli/workshop/web/ui.h"
#include "proto/event/kind.h"
#include "proto/wire/unpack.h"
#include "store/home/settings.h"

/* --- sending --- */

static void write_time(struct visit *v, const char *name, int64_t ms)
{
	if (ms)
		ui_fact(v, name, ui_time(ms));
}

static void write_dial(struct visit *v, const Trac__Dial *d)
{
	char why[SAID_ROOM];
	const char *name = d->member && *d->member ? d->member : d->address;
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("hdd-network")), NULL, foreign(name ? name : ""),
		     !d->linked && d->why ? foreign(said(d->why, why)) : "");
	html(v, "%s",
	     d->linked ? ui_badge(UI_OK, "", _("connected"))
		       : ui_badge(UI_WARN, "", _("not connected")));
	ui_row_end(v);
}

static void write_sending(struct visit *v, const Trac__StatusReply *s)
{
	char number[NUMBER_ROOM];
	const uint64_t unsent = status_unsent(s);
	const bool is_known = unsent || s->has_delivered || !s->own_size;
	ui_card_begin(v, _("Sending"), "");
	html(v, "<dl class=\"facts\">\n");
	ui_fact(v, _("Records"), html_number(&v->page, s->own_size, number));
	write_time(v, _("Last record"), s->last_event_ms);
	ui_fact(v, _("To send"),
		is_known ? html_number(&v->page, unsent, number) : _("not known yet"));
	write_time(v, _("Date up to which your records have been copied to two hubs"),
		   s->two_hubs_ms);
	write_time(v, _("No hub reached since"), status_is_hubless(s) ? s->no_hub_ms : 0);
	html(v, "</dl>\n%s", s->n_dial ? "<ul class=\"rows\">\n" : "");
	for (size_t i = 0; i < s->n_dial; i++)
		write_dial(v, s->dial[i]);
	html(v, "%s", s->n_dial ? "</ul>\n" : "");
	ui_card_end(v);
}

/* --- what joining shares --- */

static const char *describe_shared(const struct visit *v, const struct standalone_history *all,
				   unsigned row)
{
	const char *title = _(standalone_shared[row].title);
	char text[NUMBER_ROOM];
	if (row == SHARED_DEVICES && all->events)
		return ui_text(_("%s, since %s"), title,
			       html_month(&v->page, month_at(all->first_ms, 0), text));
	if (row == SHARED_HAND_OVERS)
		return ui_text("%s%s%s", title, _(": "),
			       html_number(&v->page, all->of_tag[TRAC__EVENT__BODY_MADE_AVAILABLE],
					   text));
	return title;
}

static void write_kinds(struct visit *v, const struct standalone_history *all)
{
	char number[NUMBER_ROOM];
	html(v, "<details><summary>%s</summary>\n<dl class=\"facts\">\n",
	     _("Count the records by kind"));
	for (unsigned tag = 0; tag < STANDALONE_TAGS; tag++) {
		const struct kind *k = all->of_tag[tag] ? kind_by_tag(tag) : NULL;
		if (k)
			ui_fact(v, v->page.french ? k->label_fr : k->label,
				html_number(&v->page, all->of_tag[tag], number));
	}
	html(v, "</dl>\n</details>\n");
}

static void write_shared(struct visit *v, const struct standalone_history *all)
{
	ui_card_begin(v, _("What the members will read"), "");
	html(v, "<ul class=\"rows\">\n");
	for (unsigned i = 0; standalone_shared[i].title; i++) {
		ui_row_begin(v, ui_tile(UI_PLAIN, ICON("eye")), NULL, describe_shared(v, all, i),
			     _(standalone_shared[i].details));
		ui_row_end(v);
	}
	html(v, "</ul>\n");
	if (all->events)
		write_kinds(v, all);
	ui_card_end(v);
	ui_card_begin(v, _("What stays at the workshop"), "");
	html(v, "<ul class=\"rows\">\n");
	for (const struct standalone_data *d = standalone_kept; d->title; d++) {
		ui_row_begin(v, ui_tile(UI_OWNED, ""), NULL, _(d->title), _(d->details));
		ui_row_end(v);
	}
	html(v, "</ul>\n");
	ui_card_end(v);
}

/* --- monthly totals --- */

static void write_consent(struct visit *v, bool is_given)
{
	html(v,
	     "<div class=\"chips\"><label><input type=\"checkbox\" name=\"monthly\" "
	     "value=\"yes\"%s>%s</label></div>\n<p><small>%s</small></p>\n",
	     is_given ? " checked" : "", _("Send monthly totals"),
	     _("Without this, hubs get totals of at least ten households, and show your numbers as "
	       "ranges. With it, your numbers are exact, but the operator of a hub can deduce the "
	       "situation, département and price of single households."));
}

static const char *read_consent(const struct visit *v)
{
	return *visit_arg(v, "monthly") ? "yes" : "no";
}

static void write_totals_form(struct visit *v)
{
	static struct settings s;
	if (settings_read(&s, v->web->c->home, &(struct fault){ 0 }) < 0
	    || s.role != TRAC__ROLE__WORKSHOP || !settings_may_change(v))
		return;
	form_begin(v, "/network/totals", " class=\"card\"");
	html(v, "<header><h2>%s</h2></header>\n", _("Totals of households"));
	write_consent(v, s.monthly_totals);
	html(v, "<p><button>%s</button></p>\n</form>\n", _("Apply"));
}

static int set_totals(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	const char *const value[] = { read_consent(v), NULL };
	return admin_request(v->web->c->home, "totals", value, out, f);
}

static void show_totals(struct visit *v, const struct task *, const json_t *)
{
	settings_write_tabs(v, "/network");
	ui_note(v, UI_OK, _("The setting is saved."), "");
	write_totals_form(v);
}

static int start_totals(struct visit *v, struct fault *f)
{
	return settings_start(v, set_totals, "/network", show_totals, f);
}

/* --- the invitation --- */

struct offer {
	struct invitation invitation;
	char network[NETWORK_MAX + 1];
	Trac__JoinReply *terms; /* owned */
	struct standalone_history history;
};

static int read_offer(const struct visit *v, struct offer *o, struct fault *f)
{
	if (invitation_parse(visit_arg(v, "invitation"), &o->invitation, f) < 0)
		return -1;
	o->terms = join_ask_terms(&o->invitation, o->network, f);
	if (!o->terms)
		return -1;
	if (o->terms->invitation->role == TRAC__ROLE__HUB)
		return fault_set(
			f, FAULT_REFUSED,
			"this invitation is for a hub. Ask for an invitation for a workshop");
	return standalone_read_history(v->web->c->home, &o->history, f);
}

/* The button sends the invitation that was read, whatever the field holds by then. */
static void write_offer(struct visit *v, const struct offer *o)
{
	const Trac__Invitation *in = o->terms->invitation;
	char line[INVITATION_LINE_SIZE], number[NUMBER_ROOM];
	html(v, "<dl class=\"facts\">\n");
	ui_fact(v, _("Network"), foreign(o->network));
	ui_fact(v, _("Invited by"),
		ui_text("%s <small>%s</small>", foreign(o->terms->inviter),
			foreign(o->invitation.address + strlen("tcp://"))));
	ui_fact(v, _("Your identifier"), foreign(in->name));
	if (in->created_ms > 0 && in->created_ms < clock_now_ms() + INVITATION_VALID_MS)
		ui_fact(v, _("Valid until"), ui_local_day(in->created_ms + INVITATION_VALID_MS));
	html(v, "</dl>\n");
	write_consent(v, false);
	ui_note(v, UI_WARN, _("This is permanent."), _("What is shared cannot be taken back."));
	invitation_format(&o->invitation, line);
	form_hidden(v, "accepted", line);
	settings_write_button(
		v, _("Will be shared"),
		ui_text(dngettext(
				"trac",
				"<strong>%s record</strong>, then your daily work. Nothing has been sent yet.",
				"<strong>%s records</strong>, then your daily work. Nothing has been sent yet.",
				o->history.events),
			html_number(&v->page, o->history.events, number)),
		" class=\"primary\" formaction=\"/network/join\"" ICON("people"),
		_("Join and share"));
	html(v, "%s", ui_link("quiet", "", "/backup", _("Stay standalone")));
	ui_record_end(v);
}

static void write_join(struct visit *v)
{
	struct offer o = { 0 };
	struct fault f;
	const bool is_read = v->is_post && read_offer(v, &o, &f) == 0;
	html(v, "<div class=\"cols\">\n");
	if (is_read) {
		html(v, "<div class=\"stack\">\n");
		write_shared(v, &o.history);
		html(v, "</div>\n");
	}
	html(v, "<div class=\"stack\">\n");
	form_begin(v, "/network", " class=\"card next\"");
	html(v, "<header><h2>%s</h2></header>\n", _("Join a network"));
	html(v,
	     "<div class=\"filter\"><label>%s <small>%s</small> <input name=\"invitation\" "
	     "value=\"%s\" required spellcheck=\"false\" autocomplete=\"off\" data-scan></label>"
	     "<button>%s</button></div>\n",
	     _("Invitation"), _("Paste it here."), foreign(visit_arg(v, "invitation")), _("Read"));
	if (is_read)
		write_offer(v, &o);
	else if (v->is_post)
		frame_note(v, UI_WARN, visit_fault(v, &f));
	html(v, "</form>\n</div>\n</div>\n");
	unpack_free(o.terms);
}

static int join(void *visit, FILE *out, struct fault *f)
{
	const struct visit *v = visit;
	const char *const value[] = { visit_arg(v, "accepted"), read_consent(v), NULL };
	return admin_request(v->web->c->home, "join", value, out, f);
}

static void show_joined(struct visit *v, const struct task *t, const json_t *done)
{
	(void)t;
	settings_write_tabs(v, "/network");
	if (json_is_true(json_object_get(done, "admitted")))
		ui_note(v, UI_OK, _("This workshop has joined the network."),
			_("Its records are now sent automatically."));
	else
		ui_note(v, UI_WARN, _("The hub has accepted the invitation."),
			_("The network has not confirmed it yet. This workshop will connect by itself."));
	ui_note(v, UI_WARN, _("Make a new backup."),
		_("Earlier backups would restore this workshop as a standalone one."));
	html(v, "<p>%s</p>\n", ui_link("primary", ICON("usb-drive"), "/backup", _("Back up…")));
}

static int start_join(struct visit *v, struct fault *f)
{
	return settings_start(v, join, "/network", show_joined, f);
}

/* --- the page --- */

static void write_member(struct visit *v, const Trac__StatusReply *s)
{
	html(v, "<div class=\"cols\">\n");
	write_sending(v, s);
	html(v, "<div class=\"stack\">\n");
	ui_card_begin(v, foreign(s->network ? s->network : ""),
		      s->admitted && !s->revoked ? ui_badge(UI_OK, "", _("Member"))
						 : ui_badge(UI_WARN, "", _("Not a member")));
	html(v, "<dl class=\"facts\">\n");
	ui_fact(v, _("Your identifier"), foreign(v->web->member));
	html(v, "</dl>\n");
	ui_card_end(v);
	write_totals_form(v);
	stick_offer(
		v,
		_("Without a network, plug in a USB drive to carry records between workshops and "
		  "hubs."));
	html(v, "</div>\n</div>\n");
}

static int show_network(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home;
	if (v->is_post && settings_check_form(v, f) < 0)
		return -1;
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, f);
	if (!r)
		return -1;
	frame_titled(v, _("Settings"));
	settings_write_tabs(v, "/network");
	if (!status_is_standalone(r->status))
		write_member(v, r->status);
	else if (!v->is_post)
		ui_note(v, UI_PLAIN, "",
			_("This workshop is standalone. Its records are only on this computer and in its backups."));
	/* The form stays until the admission, so that an interrupted attempt can be repeated. */
	if (standalone_state(home) != STANDALONE_NO && settings_may_change(v))
		write_join(v);
	frame_end(v);
	unpack_free(r);
	return 0;
}

const struct web_page pages_network[] = {
	{ "/network/join", WEB_HERE, start_join },
	{ "/network/totals", WEB_HERE, start_totals },
	{ "/network", WEB_APART, show_network },
	{ 0 },
};
