/* The first page: all that waits for a person, the gravest first, each with its likely answer as a
 * button. Beside it: how many devices wait at each step, and what was recorded today. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/device/alarms.h"
#include "cli/device/lot.h"
#include "cli/device/name.h"
#include "cli/home/home.h"
#include "cli/output/clock.h"
#include "cli/output/text.h"
#include "cli/scan/scan_keep.h"
#include "cli/scan/talk_say.h"
#include "cli/web/devices.h"
#include "cli/web/import.h"
#include "cli/web/page_inbox.h"
#include "proto/device/watch.h"

/* Alarms and failed wipes; who settles these sees the others. */
#define SHOWN_MAX 20
#define DISKS_MAX 50
/* Lots and donors of late whose devices are looked for: each is a question to tracd about all of
 * its devices. The page of the lots has the others. */
#define LOTS_MAX 6
#define LOT_MS (60 * 86400 * INT64_C(1000))

void todo_begin(struct visit *v, bool is_grave, const char *title)
{
	html(v, "<li%s><div><strong>%s</strong> <span>", is_grave ? " class=\"grave\"" : "", title);
}

void todo_buttons(struct visit *v)
{
	html(v, "</span></div><div class=\"buttons\">\n");
}

void todo_end(struct visit *v, const char *path, const char *text)
{
	if (path)
		html(v, "<a class=\"button\" href=\"%s\">%s</a>\n", path, text);
	html(v, "</div></li>\n");
}

/* --- data that left, and disks by themselves --- */

/* What left with data on it: mostly nobody had wiped it, or it never left. */
static int write_alarms(struct visit *v, struct fault *f)
{
	struct query k;
	unsigned shown = 0;
	const int rc = alarms_ask_own(&k, v->web->c->home, SHOWN_MAX, f);
	const struct brief b = { .view = &k.view, .french = v->page.french, .out = stdout };
	for (unsigned i = rc == 0 ? k.view.parts.alarm_count : 0; i-- > 0 && shown < SHOWN_MAX;) {
		const struct alarm *a = &k.view.parts.alarm[i];
		const struct life *l = a->device >= 0 ? &k.view.lives.life[a->device] : NULL;
		const int ident = l ? life_ident(l) : -1;
		const char *number = ident >= 0 ? l->ident[ident].value : a->said ? a->said : "";
		char day[TIME_TEXT], entry[REFERENCE_MAX];
		struct buffer *text = text_new();
		if (a->healed || strcmp(a->at->author, v->web->member) != 0)
			continue;              /* others see to theirs */
		shown++;
		brief_event(&b, a->at, text);
		todo_begin(v, true, _("Left with data on it"));
		html(v, "%s : %s (%s). %s", foreign(number), foreign(text_end(text)),
			brief_day(&b, a->at, day),
			_("Get it back and wipe it, or tell its donor. Was it wiped before? Record that."));
		todo_buttons(v);
		bundle_reference(k.view.entry[a->at - k.view.input], entry);
		undo_button(v, "entries", entry, _("It never left"));
		html(v, "<a class=\"button\" href=\"/device/%s\">%s</a>\n", coded(number), _("Look"));
		todo_end(v, NULL, NULL);
	}
	query_clear(&k);
	return rc;
}

/* Disks in no device that nobody wiped, or whose wipe failed. */
static void write_disks(struct visit *v, const struct query *k, bool have_failed)
{
	unsigned count = 0;
	for (unsigned i = 0; i < k->view.parts.count; i++) {
		const struct part_life *p = &k->view.parts.part[i];
		const struct stay *last = part_is_open(p);
		if (!last || strcmp(last->holder, v->web->member) != 0
		    || (last->data == DATA_FAILED) != have_failed)
			continue;
		if (!count++)
			todo_begin(v, true, have_failed ? _("A wipe FAILED") : _("Disks to be wiped"));
		if (count <= DISKS_MAX)
			html(v, "%s%s", count > 1 ? ", " : "", device_link(p->said, ""));
	}
	if (!count)
		return;
	html(v, "%s (%u). %s", count > DISKS_MAX ? "…" : "", count, have_failed
		? _("Data are on these disks by themselves: try again, or destroy them.")
		: _("They are in no device, and data may be on them."));
	todo_buttons(v);
	todo_end(v, NULL, NULL);
}

/* --- devices that are here --- */

static void write_failed(struct visit *v, const struct stock *s)
{
	for (unsigned i = 0, shown = 0; i < s->count && shown < SHOWN_MAX; i++) {
		const struct stock_row *r = &s->row[i];
		if (r->data != DATA_FAILED)
			continue;
		shown++;
		todo_begin(v, true, _("A wipe FAILED"));
		html(v, "%s %s : %s", device_kind(r, v->page.french), foreign(r->device),
			_("data are on it. Try again, or take the disk out and destroy it."));
		todo_buttons(v);
		html(v, "<a class=\"button\" href=\"/device/%s\">%s</a>\n",
			coded(*r->device ? r->device : r->reference), _("Look"));
		todo_end(v, NULL, NULL);
	}
}

/* --- what was announced, and has not come --- */

static void write_announced(struct visit *v, const struct lot_name *name, struct fields *told)
{
	const struct lot_choice choice = { .lot = name->is_donor ? NULL : name->name,
					   .donor = name->is_donor ? name->name : NULL };
	const char *first = NULL;
	struct lot_report r;
	struct fault ignored;
	struct buffer *sum = text_new();
	if (lot_report_ask(&r, v->web->c->home, &choice, &ignored) == 0
	    && r.lot.number[LOT_MISSING]) {
		const struct brief b = { .view = &r.query.view, .french = v->page.french,
					 .out = stdout };
		for (unsigned i = 0; i < r.lot.count && !first; i++) {
			if (r.lot.row[i].match == LOT_MISSING)
				first = r.lot.row[i].announced.value;
		}
		lot_say_sum(&b, &r, sum);
	}
	/* a donor and his lot have the same devices */
	if (first && !fields_value(told, first) && fields_add(told, first, "", &ignored) == 0) {
		todo_begin(v, false, lot_report_received(&r) ? _("Announced, and not come") : _("Will arrive"));
		html(v, "%s", foreign(text_end(sum)));
		todo_buttons(v);
		tray_button(v, name->is_donor ? "donor" : "lot", name->name, _("They are here: scan them"));
		todo_end(v, NULL, NULL);
	}
	lot_report_clear(&r);
}

static int write_lots(struct visit *v, struct fault *f)
{
	struct lot_names l;
	struct fields told = { 0 };
	const int rc = lot_names_ask(&l, v->web->c->home, LOTS_MAX, f);
	const int64_t since_ms = clock_now_ms() - LOT_MS;
	for (unsigned i = 0; rc == 0 && i < l.count && l.at[i].time_ms > since_ms; i++)
		write_announced(v, &l.at[i], &told);
	fields_clear(&told);
	free(l.at);
	return rc;
}

/* --- what earlier versions of these pages had noted and not recorded --- */

/* Those of one file; once a person has said what becomes of them, the next one is there. */
static void write_left(struct visit *v)
{
	struct talk *s = calloc(1, sizeof *s);
	char path[PATH_MAX];
	if (s)
		scan_kept_read(KEPT_BY_WEB, v->web->c->home, s, path);
	for (unsigned i = 0; s && i < s->pending_count; i++) {
		struct buffer *text = text_new();
		if (!i)
			todo_begin(v, false, _("Noted before an update, and not recorded"));
		talk_say_event(&s->pending[i], v->page.french, text);
		html(v, "%s%s", i ? "<br>" : "", foreign(text_end(text)));
	}
	if (s && s->pending_count) {
		todo_buttons(v);
		form_begin(v, "/left", FORM_ONE);
		html(v, "<button class=\"record\">%s</button>\n"
			"<button class=\"record\" name=\"drop\" value=\"1\">%s</button></form>\n",
			_("Record all of it"), _("It did not happen: drop it"));
		todo_end(v, NULL, NULL);
		talk_clear(s);
	}
	free(s);
}

static int web_left(struct visit *v, struct fault *f)
{
	char path[PATH_MAX] = "";
	struct talk *s = calloc(1, sizeof *s);
	struct batch *b = calloc(1, sizeof *b);
	unsigned sent;
	int rc = 0;
	if (s && b && v->is_post)
		scan_kept_read(KEPT_BY_WEB, v->web->c->home, s, path);
	if (*path && !*visit_arg(v, "drop")) {
		home_commune(v->web->c->home, s->commune);
		rc = batch_try(b, v->web->c->home, f);
		if (rc == 0)
			rc = scan_send(s, b, v->web->c->home, NULL, &sent, f);
		batch_close(b);
	}
	if (*path && rc == 0)
		unlink(path);
	if (s)
		talk_clear(s);
	free(s);
	free(b);
	return rc < 0 ? -1 : visit_go(v, "/");
}

/* --- the page --- */

static int web_todo(struct visit *v, struct fault *f)
{
	const struct stock_query oldest = { .stage = -1, .most = SHOWN_MAX, .by_step = true };
	const char *home = v->web->c->home;
	char number[NUMBER_ROOM];
	struct trays trays;
	struct query disks;
	struct fault ignored;
	struct stock s;
	int rc = stock_ask(&s, home, &oldest, f);
	const uint64_t unwiped = s.at_step[STEP_WIPE] - s.failed, unreceived = s.unreceived;
	frame_begin(v, _("To do"));
	html(v, "<div class=\"two\">\n<div>\n<h1>%s</h1>\n<ul class=\"todo\">\n", _("To do"));
	if (rc == 0)
		rc = write_alarms(v, f);
	if (rc < 0)
		goto out;
	write_failed(v, &s);
	/* an older tracd does not know them */
	if (query_ask(&disks, home, watch_name(WATCH_DISK), TRAC__LOOKUP_SCOPE__LOOKUP_WATCH,
		      &ignored) == 0) {
		write_disks(v, &disks, true);
		write_disks(v, &disks, false);
	}
	query_clear(&disks);
	if (unwiped) {
		todo_begin(v, true, _("To be wiped"));
		html(v, dngettext("trac", "%s device came, and no good wipe of it is recorded since.",
				  "%s devices came, and no good wipe of them is recorded since.", unwiped),
			html_number(&v->page, unwiped, number));
		todo_buttons(v);
		todo_end(v, "/devices?step=wipe", _("Look"));
	}
	inbox_write_todo(v);
	import_questions_write(v);
	rc = write_lots(v, f);
	if (rc < 0)
		goto out;
	if (unreceived) {
		todo_begin(v, false, _("Here, and never received"));
		html(v, dngettext("trac", "Nobody has said who gave %s device.",
				  "Nobody has said who gave %s devices.", unreceived),
			html_number(&v->page, unreceived, number));
		todo_buttons(v);
		tray_button(v, "unreceived", "", _("Say it"));
		todo_end(v, NULL, NULL);
	}
	if (trays_open(&trays, home, false, &ignored) == 0)
		trays_write(v, &trays);
	trays_close(&trays);
	write_left(v);
	html(v, "</ul>\n<p class=\"calm\">%s</p>\n", _("Nothing waits. Scan a device, or search for it."));
	stick_offer(v, NULL);
	node_say(v);
	html(v, "</div>\n<aside>\n<h2>");
	html(v, dngettext("trac", "%s device is here", "%s devices are here", s.held),
		html_number(&v->page, s.held, number));
	html(v, "</h2>\n");
	steps_write(v, s.at_step, STEPS);
	html(v, "<h2>%s</h2>\n", _("Recorded today"));
	acts_write(v, "", true);
	html(v, "<p><a href=\"/acts\">%s</a></p>\n</aside>\n</div>\n", _("All that was recorded"));
	frame_end(v);
out:
	stock_clear(&s);
	return rc;
}

const struct web_page pages_todo[] = {
	{ "/", N_("To do"), WEB_APART, web_todo },
	{ "/left", NULL, WEB_APART, web_left },
	{ 0 },
};
