/* The home page: the number of devices at each stage, what needs a person, the expected deliveries,
 * and what was recorded today. Failed wipes always come first. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/forms/forms.h"
#include "cli/core/home/home.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/review/review.h"
#include "cli/core/unsent/unsent.h"
#include "cli/render/alarm_rows.h"
#include "cli/render/stock_rows.h"
#include "cli/workshop/app/deliveries.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/disputes.h"
#include "cli/workshop/app/import.h"
#include "cli/workshop/app/page_inbox.h"
#include "cli/workshop/app/page_settings.h"
#include "cli/workshop/app/page_welcome.h"
#include "proto/device/device.h"
#include "proto/wire/unpack.h"

/* Alarms and failed wipes that get a row each. */
#define SHOWN_MAX 20
#define DISKS_MAX 50
struct overview {
	struct stock devices, disks;
	struct deliveries deliveries;
	struct inbox inbox;
};

static void begin_item(struct visit *v, const char *tile, const char *title)
{
	html(v, "<li>%s<p><strong>%s</strong> <small>", tile, title);
}

void todo_begin(struct visit *v, bool is_grave, const char *title)
{
	begin_item(v, ui_tile(is_grave ? UI_RISK : UI_WARN, ""), title);
}

void todo_buttons(struct visit *v)
{
	html(v, "</small></p><div class=\"actions\">");
}

void todo_end(struct visit *v, const char *path, const char *text)
{
	html(v, "%s</div></li>\n", path ? ui_link("", "", path, text) : "");
}

/* Fills in a translated template that has one %s, for a number. */
static const char *with_count(const struct visit *v, const char *template, uint64_t count)
{
	char number[NUMBER_ROOM];
	struct buffer *out = text_new();
	write_format(out, template, html_number(&v->page, count, number));
	return text_end(out);
}

/* --- data that may remain --- */

static void write_failed(struct visit *v, const struct stock *s)
{
	uint64_t shown = 0;
	for (const struct stock_row *r = s->row; r < s->row + s->count && shown < SHOWN_MAX; r++) {
		if (r->data != DATA_FAILED)
			continue;
		struct buffer *title = text_new(), *path = text_new();
		const char *type = word_label(&trac__device_type__descriptor, r->type,
					      v->page.french);
		char model[TEXT_MAX + 1];
		model_name(r->brand, r->model, model);
		write_format(title, _("Failed wipe: %s"),
			     *model ? foreign(model)
			     : type ? type
				    : "");
		write_format(title, " <code>%s</code>", foreign(r->device));
		write_format(path, "/device/%s", coded(*r->device ? r->device : r->reference));
		ui_row_begin(v, ui_tile(UI_RISK, ""), text_end(path), text_end(title),
			     _("Data remain on the disk. Wipe it again, or destroy it."));
		ui_row_end(v);
		shown++;
	}
	if (s->failed <= shown)
		return;
	const uint64_t more = s->failed - shown;
	ui_row_begin(v, ui_tile(UI_RISK, ""), "/devices?step=wipe",
		     with_count(v,
				dngettext("trac", "%s more failed wipe", "%s more failed wipes",
					  more),
				more),
		     "");
	ui_row_end(v);
}

/* Disks in no device: either those whose wipe failed, or the others that hold data. */
static void write_disks(struct visit *v, const struct stock *s, bool have_failed)
{
	const uint64_t count = have_failed ? s->failed : s->found - s->failed;
	unsigned shown = 0;
	if (!count)
		return;
	todo_begin(v, true,
		   with_count(v,
			      have_failed ? dngettext("trac",
						      "The wipe failed on %s disk that is "
						      "not in a device",
						      "The wipe failed on %s disks that are not in "
						      "a device",
						      count)
					  : dngettext("trac", "%s loose disk to wipe",
						      "%s loose disks to wipe", count),
			      count));
	for (const struct stock_row *r = s->row; r < s->row + s->count && shown < DISKS_MAX; r++) {
		if ((r->data == DATA_FAILED) == have_failed)
			html(v, "%s%s", shown++ ? ", " : "",
			     device_link(*r->device ? r->device : r->reference, ""));
	}
	html(v, "%s %s", shown < count ? "…" : ".",
	     have_failed ? _("Data remain on the disk. Wipe it again, or destroy it.") : "");
	todo_buttons(v);
	todo_end(v, NULL, NULL);
}

/* Such a wipe is usually recorded on arrival, but not if its report identifies nothing. */
static void write_inbox_failures(struct visit *v, const struct inbox *in)
{
	unsigned count = 0;
	for (unsigned i = 0; i < in->bench_count; i++)
		count += in->bench[i].failures;
	if (!count)
		return;
	ui_row_begin(v, ui_tile(UI_RISK, ""), "/inbox",
		     with_count(v,
				dngettext("trac",
					  "Reports from benches (wipe stations) contain %s "
					  "failed wipe",
					  "Reports from benches (wipe stations) contain %s failed "
					  "wipes",
					  count),
				count),
		     "");
	ui_row_end(v);
}

/* Devices that left without a recorded wipe. Usually nobody had wiped them, or they never left. */
static int write_alarms(struct visit *v, struct fault *f)
{
	struct query k;
	unsigned shown = 0;
	const int rc = alarms_ask_own(&k, v->web->c->home, SHOWN_MAX, f) < 0
			       ? -1
			       : query_complete(&k, true, f);
	const struct brief b = { .view = &k.view, .french = v->page.french };
	for (unsigned i = rc == 0 ? k.view.parts.alarm_count : 0; i-- > 0 && shown < SHOWN_MAX;) {
		const struct alarm *a = &k.view.parts.alarm[i];
		const struct life *l = a->device >= 0 ? &k.view.lives.life[a->device] : NULL;
		const int ident = l ? life_ident(l) : -1;
		const char *number = ident >= 0 ? l->ident[ident].value : a->said ? a->said : "";
		char entry[REFERENCE_MAX];
		struct buffer *text = text_new();
		if (a->healed || strcmp(a->at->author, v->web->member) != 0)
			continue;
		shown++;
		brief_event(&b, a->at, text);
		todo_begin(v, true, _("A device left without a recorded wipe"));
		html(v, "%s%s%s (%s). %s", device_link(number, ""), _(": "),
		     foreign(text_end(text)), device_event_day(a->at),
		     _("Get the device back and wipe it, or inform its donor. If it was wiped "
		       "before it left, record that wipe."));
		todo_buttons(v);
		bundle_reference(k.view.entry[a->at - k.view.input], entry);
		undo_button(v, "entries", entry, _("It never left"));
		todo_end(v, NULL, NULL);
	}
	query_clear(&k);
	return rc;
}

/* --- announced devices that have not arrived --- */

static unsigned count_deliveries(const struct deliveries *all, bool has_begun)
{
	unsigned count = 0;
	for (unsigned i = 0; i < all->count; i++)
		count += all->at[i].has_begun == has_begun;
	return count;
}

/* Begins the row of a delivery, of which no device has arrived. */
static void begin_delivery(struct visit *v, const char *title, unsigned count)
{
	begin_item(v, ui_tile(UI_PLAIN, ICON("truck")), title);
	html(v, dngettext("trac", "%u device", "%u devices", count), count);
}

static unsigned count_shipped(const json_t *shipment)
{
	return (unsigned)json_array_size(json_object_get(shipment, "devices"));
}

static void write_incoming(struct visit *v, json_t *all)
{
	for (void *at = json_object_iter(all); at; at = json_object_iter_next(all, at)) {
		const json_t *one = json_object_iter_value(at);
		begin_delivery(v, foreign(text_in(one, "title")), count_shipped(one));
		todo_buttons(v);
		tray_button(v, "shipment", json_object_iter_key(at), _("Scan the arrival"));
		tray_button(v, "close_shipment", json_object_iter_key(at),
			    _("Close the delivery…"));
		todo_end(v, NULL, NULL);
	}
}

static void write_outgoing(struct visit *v, json_t *all)
{
	if (!json_object_size(all))
		return;
	ui_card_begin(v, _("Sent, and not received yet"), "");
	html(v, "<ul class=\"rows todo\">\n");
	for (void *at = json_object_iter(all); at; at = json_object_iter_next(all, at)) {
		const json_t *one = json_object_iter_value(at);
		begin_delivery(v, ui_text(_("On its way to %s"), foreign(text_in(one, "title"))),
			       count_shipped(one));
		todo_buttons(v);
		todo_end(v, "/lots", _("Lots and shipments"));
	}
	html(v, "</ul>\n");
	ui_card_end(v);
}

static void write_strayed(struct visit *v, json_t *all)
{
	for (void *at = json_object_iter(all); at; at = json_object_iter_next(all, at)) {
		const json_t *one = json_object_iter_value(at);
		const json_t *devices = json_object_get(one, "devices");
		todo_begin(v, false,
			   ui_text(_("%s reports that your shipment is incomplete"),
				   foreign(text_in(one, "title"))));
		for (size_t i = 0; i < json_array_size(devices) && i < DISKS_MAX; i++)
			html(v, "%s%s", i ? ", " : "",
			     device_link(json_string_value(json_array_get(devices, i)), ""));
		todo_buttons(v);
		tray_button(v, "lost_shipment", json_object_iter_key(at), _("Record the loss…"));
		todo_end(v, NULL, NULL);
	}
}

static void write_deliveries(struct visit *v, const struct deliveries *all, bool has_begun)
{
	for (const struct delivery *d = all->at; d < all->at + all->count; d++) {
		if (d->has_begun != has_begun)
			continue;
		if (has_begun) {
			todo_begin(v, false,
				   with_count(v,
					      dngettext("trac",
							"%s announced device has not arrived",
							"%s announced devices have not arrived",
							d->missing),
					      d->missing));
			html(v, "%s · ", foreign(d->title));
			html(v, _("arrived: %u of %u"), d->arrived, d->arrived + d->missing);
		} else {
			begin_delivery(v, foreign(d->title), d->missing);
		}
		todo_buttons(v);
		tray_button(v, d->name.is_donor ? "donor" : "lot", d->name.name,
			    _("Scan the arrival"));
		if (has_begun)
			tray_button(v, d->name.is_donor ? "close_donor" : "close_lot", d->name.name,
				    _("Close the delivery…"));
		todo_end(v, NULL, NULL);
	}
}

static void write_expected(struct visit *v, const struct deliveries *all)
{
	if (!count_deliveries(all, false) && !json_object_size(all->incoming))
		return;
	ui_card_begin(v, _("Expected deliveries"), "");
	html(v, "<ul class=\"rows todo\">\n");
	write_deliveries(v, all, false);
	write_incoming(v, all->incoming);
	html(v, "</ul>\n");
	ui_card_end(v);
}

/* --- what earlier versions of these pages had noted and not recorded --- */

/* Those of one file; once a person has said what becomes of them, the next one is there. */
static void write_left(struct visit *v)
{
	struct fields event[TALK_PENDING_MAX];
	char path[PATH_MAX];
	const unsigned count = scan_kept_read(KEPT_BY_WEB, v->web->c->home, event, path);
	for (unsigned i = 0; i < count; i++) {
		struct buffer *text = text_new();
		if (!i)
			todo_begin(v, false,
				   _("These actions were still unconfirmed when the software was "
				     "updated. Record or discard them"));
		form_append_event(&event[i], v->page.french, text);
		html(v, "%s%s", i ? "<br>" : "", foreign(text_end(text)));
	}
	if (count) {
		todo_buttons(v);
		form_begin(v, "/left", FORM_ONE);
		html(v,
		     "<button data-records>%s</button>\n"
		     "<button data-records name=\"drop\" value=\"1\">%s</button></form>\n",
		     _("Record everything"), _("Discard these actions: they did not happen"));
		todo_end(v, NULL, NULL);
	}
	scan_kept_clear(event, count);
}

struct left_events {
	const char *home;
	const struct fields *event;
};

static bool set_aside(void *left_events, const struct fault *why)
{
	const struct left_events *left = left_events;
	return why->about.codes
	       && waiting_keep_action(left->home, "trac app", &left->event[why->about.line - 1],
				      why, &(struct fault){ 0 })
			  == 0;
}

static int web_left(struct visit *v, struct fault *f)
{
	char path[PATH_MAX] = "";
	struct fields event[TALK_PENDING_MAX];
	struct batch *b = calloc(1, sizeof *b);
	unsigned count = 0;
	int rc = 0;
	if (v->is_post)
		count = scan_kept_read(KEPT_BY_WEB, v->web->c->home, event, path);
	if (*path && !*visit_arg(v, "drop")) {
		rc = batch_open(b, v->web->c->home, f);
		b->listener.refused = set_aside;
		b->listener.ctx = &(struct left_events){ v->web->c->home, event };
		for (unsigned i = 0; rc == 0 && i < count; i++) {
			const struct action left = action_from_dialogue(&event[i], i + 1);
			rc = batch_add_action(b, &left, f);
		}
		if (rc == 0)
			rc = batch_send(b, f);
		batch_close(b);
	}
	if (*path && rc == 0)
		unlink(path);
	scan_kept_clear(event, count);
	free(b);
	return rc < 0 ? -1 : visit_go(v, "/");
}

/* --- the page --- */

/* look: the attribute for its icon or status. */
static void write_stage(struct visit *v, const char *path, const char *look, const char *name,
			const char *count, const char *line)
{
	html(v, "<li><a href=\"%s\"%s>%s <strong>%s</strong></a> <small>%s</small></li>\n", path,
	     look, name, count, line);
}

/* "including 3 failed", or "" for none. */
static const char *if_any(const struct visit *v, const char *template, uint64_t count)
{
	return count ? with_count(v, template, count) : "";
}

static void write_handed_over(struct visit *v, int64_t now_ms)
{
	const unsigned month = month_at(now_ms, clock_zone(now_ms));
	char name[MONTH_SIZE], *id = "I03t";
	const char *count = "–";
	struct indicator_table t;
	struct fault ignored; /* The page of the report shows errors. */
	month_name(month, name);
	const struct indicator_request q = { .home = v->web->c->home,
					     .names = &id,
					     .name_count = 1,
					     .month = name,
					     .member = v->web->member };
	if (indicators_prepare(&t, &q, &ignored) == 0 && indicators_query(&t, &ignored) == 0
	    && t.count && t.shown->status <= FIGURE_AT_LEAST)
		count = with_count(v, t.shown->status == FIGURE_EXACT ? "%s" : "≥\u00a0%s",
				   t.shown->numerator);
	indicators_clear(&t);
	write_stage(v, "/devices?step=left", ICON("house-heart"),
		    ui_text(_("Handed over in %s"), html_month_short(&v->page, month)), count,
		    _("to final users"));
}

static void write_flow(struct visit *v, const struct overview *o)
{
	const struct stock *s = &o->devices;
	const uint64_t *at = s->at_step, reserved = s->stage[STATE_RESERVED].count;
	const unsigned deliveries = o->deliveries.count
				    + (unsigned)json_object_size(o->deliveries.incoming);
	const size_t awaited = json_object_size(o->deliveries.missing);
	html(v, "<ol class=\"figures flow\" aria-label=\"%s\">\n", _("Devices by stage"));
	write_stage(v, "/devices?step=expected", ICON("truck"), _("Awaited"),
		    !o->deliveries.has_more ? with_count(v, "%s", awaited)
		    : awaited               ? with_count(v, "≥\u00a0%s", awaited)
					    : "–",
		    if_any(v, dngettext("trac", "%s delivery", "%s deliveries", deliveries),
			   deliveries));
	write_stage(v, "/devices?step=wipe", at[STEP_WIPE] ? " class=\"risk\"" : ICON("eraser"),
		    _("To wipe"), with_count(v, "%s", at[STEP_WIPE]),
		    if_any(v, dngettext("trac", "%s wipe failed", "%s wipes failed", s->failed),
			   s->failed));
	write_stage(v, "/devices?step=work", ICON("clipboard-check"), _("To prepare"),
		    with_count(v, "%s", at[STEP_WORK]), _("test, then declare"));
	write_stage(v, "/devices?step=repair", ICON("tools"), _("To repair"),
		    with_count(v, "%s", at[STEP_REPAIR]),
		    if_any(v, _("%s in after-sales"), s->in_repair));
	write_stage(v, "/devices?step=ready", ICON("box-seam"), _("Ready to leave"),
		    with_count(v, "%s", at[STEP_READY]),
		    if_any(v, dngettext("trac", "%s is reserved", "%s are reserved", reserved),
			   reserved));
	write_handed_over(v, s->now_ms);
	html(v, "</ol>\n");
}

static void write_after_sales(struct visit *v, uint64_t count)
{
	if (!count)
		return;
	ui_row_begin(v, ui_tile(UI_OWNED, ""), "/devices?step=repair",
		     with_count(v,
				dngettext("trac", "%s device is waiting for an after-sales repair",
					  "%s devices are waiting for an after-sales repair",
					  count),
				count),
		     _("Repair each device and return it to its user. Do not wipe it."));
	ui_row_end(v);
}

/* The list of loans reports errors, so that the other priorities stay visible. */
static void write_late_loans(struct visit *v, const struct stock *s)
{
	if (!s->in_view[TRAC__DEVICE_VIEW__VIEW_LENT])
		return;
	const int count = stock_count_late_loans(v->web->c->home, &(struct fault){ 0 });
	if (count <= 0)
		return;
	ui_row_begin(v, ui_tile(UI_WARN, ""), "/devices?step=lent",
		     ui_text(dngettext("trac", "%s loan is overdue", "%s loans are overdue",
				       (unsigned)count),
			     with_count(v, count == LATE_LOANS_MAX ? "≥\u00a0%s" : "%s",
					(unsigned)count)),
		     _("Contact the borrower, then record the return or extend the loan."));
	ui_row_end(v);
}

/* The task expires, because a household's situation may never become known. */
static void write_incomplete(struct visit *v, const struct stock *s)
{
	const struct incomplete_count incomplete = stock_count_incomplete(v->web->c->home, s, true);
	if (!incomplete.count)
		return;
	struct buffer *title = text_new();
	stock_write_incomplete(incomplete, v->page.french, title);
	ui_row_begin(v, ui_tile(UI_WARN, ""), "/devices?step=incomplete", text_end(title),
		     _("Enter the household's situation or the device's type."));
	ui_row_end(v);
}

static void write_unreceived(struct visit *v, uint64_t count)
{
	if (!count)
		return;
	todo_begin(v, false, _("Arrival not recorded"));
	html(v, "%s",
	     with_count(v,
			dngettext("trac", "%s device is here, but its donor is not recorded.",
				  "%s devices are here, but their donors are not recorded.", count),
			count));
	todo_buttons(v);
	tray_button(v, "unreceived", "", _("Receive on the tray"));
	todo_end(v, NULL, NULL);
}

static bool is_new_workshop(const struct visit *v, const struct overview *o)
{
	return !v->web->is_hub && !o->devices.held
	       && !o->devices.in_view[TRAC__DEVICE_VIEW__VIEW_LEFT] && !o->devices.found
	       && !o->disks.found && !json_object_size(o->deliveries.missing);
}

/* The second of the first steps stays until a device has been wiped or has left. */
static void write_first_wipe(struct visit *v, const struct stock *s)
{
	if (s->held && s->at_step[STEP_WIPE] == s->held && !s->failed
	    && !s->in_view[TRAC__DEVICE_VIEW__VIEW_LEFT])
		welcome_write_wipe_row(v);
}

/* In a new workshop, the card is left out unless it has a row. */
static int write_priorities(struct visit *v, const struct overview *o, struct fault *f)
{
	struct trays trays;
	struct fault ignored;
	const size_t start = v->out.used;
	ui_card_begin(v, _("Priorities"), "");
	html(v, "<ul id=\"priorities\" class=\"rows todo\">\n");
	const size_t empty = v->out.used;
	write_failed(v, &o->devices);
	write_disks(v, &o->disks, true);
	import_questions_write(v, true);
	write_inbox_failures(v, &o->inbox);
	if (write_alarms(v, f) < 0 || disputes_write_todo(v, f) < 0)
		return -1;
	write_disks(v, &o->disks, false);
	import_questions_write(v, false);
	write_deliveries(v, &o->deliveries, true);
	write_strayed(v, o->deliveries.strayed);
	write_after_sales(v, o->devices.in_repair);
	write_late_loans(v, &o->devices);
	write_unreceived(v, o->devices.unreceived);
	write_incomplete(v, &o->devices);
	if (trays_open(&trays, v->web->c->home, false, &ignored) == 0)
		trays_write(v, &trays);
	trays_close(&trays);
	write_left(v);
	write_first_wipe(v, &o->devices);
	settings_write_todo(v);
	const bool is_empty = v->out.used == empty;
	html(v, "</ul>\n");
	if (is_empty)
		ui_empty(v, ICON("upc-scan"), _("Nothing is urgent"),
			 _("Scan a device, or choose a stage above."));
	ui_card_end(v);
	if (is_empty && is_new_workshop(v, o))
		v->out.used = start;
	return 0;
}

static void write_head(struct visit *v, const struct stock *s)
{
	char day[NUMBER_ROOM];
	struct buffer *line = text_new();
	write_format(line, "%s · %s",
		     html_day(&v->page, s->now_ms + clock_zone(s->now_ms) * INT64_C(60000), day),
		     with_count(v,
				dngettext("trac", "%s device is here", "%s devices are here",
					  s->held),
				s->held));
	ui_head(v, _("To do"), text_end(line), "");
}

/* A standalone workshop has nobody to exchange with; its USB drive is for backups. */
static void write_stick(struct visit *v)
{
	if (!home_is_standalone(v->web->c->home))
		stick_offer(v, NULL);
}

static int write_empty_home(struct visit *v, const struct overview *o, struct fault *f)
{
	welcome_write_steps(v);
	if (write_priorities(v, o, f) < 0)
		return -1;
	inbox_write_card(v, &o->inbox);
	write_stick(v);
	html(v, "<div class=\"%s\">\n", *v->who->name ? "stack" : "cols");
	welcome_write_later(v);
	if (!*v->who->name)
		who_ask(v);
	html(v, "</div>\n");
	frame_end(v);
	return 0;
}

static int write_home(struct visit *v, const struct overview *o, struct fault *f)
{
	frame_begin(v, _("To do"));
	if (is_new_workshop(v, o))
		return write_empty_home(v, o, f);
	write_head(v, &o->devices);
	write_flow(v, o);
	html(v, "<div class=\"cols\">\n<div class=\"stack\">\n");
	if (write_priorities(v, o, f) < 0)
		return -1;
	write_expected(v, &o->deliveries);
	write_outgoing(v, o->deliveries.outgoing);
	html(v, "</div>\n<div class=\"stack\">\n");
	if (!*v->who->name)
		who_ask(v);
	inbox_write_card(v, &o->inbox);
	write_stick(v);
	ui_card_begin(v, _("Today"), ui_link("quiet", "", "/acts", _("Full history")));
	if (!acts_write_today(v))
		html(v, "<p><small>%s</small></p>\n",
		     _("What you record on these pages today appears here."));
	ui_card_end(v);
	html(v, "</div>\n</div>\n");
	frame_end(v);
	return 0;
}

/* /priorities is only that card, whose rows the menu counts (priorities.js). */
static int show_home(struct visit *v, struct fault *f)
{
	const struct stock_query devices = { .most = SHOWN_MAX, .by_step = true };
	const struct stock_query disks = { .most = DISKS_MAX, .by_step = true, .disks = true };
	const char *home = v->web->c->home;
	struct overview o = { 0 };
	if (home_state(home) != HOME_GOOD)
		return welcome_show_without_node(v, f);
	inbox_load(&o.inbox, home, &(struct fault){ 0 }); /* the page of the inbox reports errors */
	const bool is_read = stock_ask(&o.devices, home, &devices, f) == 0
			     && stock_ask(&o.disks, home, &disks, f) == 0
			     && deliveries_find(&o.deliveries, home, f) == 0;
	const bool is_whole = strcmp(v->path, "/") == 0;
	if (is_read && is_whole)
		deliveries_add_shipments(&o.deliveries, home);
	const int rc = is_read ? (is_whole ? write_home : write_priorities)(v, &o, f) : -1;
	deliveries_clear(&o.deliveries);
	inbox_clear(&o.inbox);
	stock_clear(&o.devices);
	stock_clear(&o.disks);
	return rc;
}

const struct web_page pages_todo[] = {
	{ "/", WEB_APART, show_home },
	{ "/priorities", WEB_APART, show_home },
	{ "/left", WEB_APART, web_left },
	{ 0 },
};
