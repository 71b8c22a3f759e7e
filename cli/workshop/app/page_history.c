/* /acts lists what was recorded here, /undo retracts an action, and the bar under the scan field
 * shows an action on the page that follows it. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/activity.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/form_edit.h"
#include "cli/workshop/web/listing.h"

#define PAGE_ACTIONS 50
#define FOUND_ACTIONS 300
#define TODAY_ACTIONS 4
#define LATER_SHOWN 50

static const char *day_text(const struct visit *v, int64_t ms, char out[NUMBER_ROOM])
{
	return html_day(&v->page, ms + clock_zone(ms) * INT64_C(60000), out);
}

static bool is_undo(const struct activity_entry *one)
{
	return one->action == ACTION_UNDO;
}

/* --- one action --- */

void undo_button(struct visit *v, const char *name, const char *value, const char *text)
{
	const char *query = *visit_arg(v, "q") ? "q" : "before";
	struct buffer *back = text_new();
	write_format(back, "%s%s%s", v->path, *v->rest ? "/" : "", coded(v->rest));
	if (*visit_arg(v, query))
		write_format(back, "?%s=%s", query, coded(visit_arg(v, query)));
	form_about(v, "/undo", FORM_ONE, name, value);
	form_hidden(v, "back", text_end(back));
	html(v, "<button class=\"quiet\" data-records>%s</button></form>\n", text);
}

/* The receipt for who gave the devices, or the delivery note for who received them. */
static void write_paper(struct visit *v, const struct activity_entry *one)
{
	const struct action_type *k = action_get(one->action);
	const char *acquired = fields_value(&one->answers, "acquired");
	if (k && k->is_gift && !(acquired && !strcmp(acquired, "purchase")))
		html(v, "%s",
		     ui_link("quiet", "", ui_text("/receipt?act=%s", coded(one->id)),
			     _("Receipt…")));
	if (!k || !v->who->is_here || !action_has_delivery_note(k))
		return;
	form_about(v, "/print/delivery", FORM_ONE, "act", one->id);
	html(v, "<button class=\"quiet\">%s</button></form>\n", _("Delivery note"));
}

static void write_buttons(struct visit *v, const struct activity_entry *one)
{
	if (one->undone_by) {
		undo_button(v, "act", one->undone_by, _("Restore"));
		return;
	}
	write_paper(v, one);
	undo_button(v, "act", one->id, _("Undo"));
}

static const char *sentence(const struct visit *v, const struct activity *all,
			    const struct activity_entry *one)
{
	struct buffer *text = text_new();
	action_describe(all, one, v->page.french, text);
	return foreign(text_end(text));
}

static const char *icon_of(const struct activity_entry *one)
{
	const struct action_type *k = action_get(one->action);
	if (one->undone_by)
		return ICON("arrow-counterclockwise");
	if (!k)
		return ICON("upload");
	if (k->is_gift)
		return ICON("box-arrow-in-down");
	return k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE ? ICON("box-arrow-right") : ICON("tools");
}

/* `when` is the time or the date. */
static void write_row(struct visit *v, const struct activity *all, const struct activity_entry *one,
		      const char *when)
{
	const char *device = one->devices.number;
	html(v, "<li data-action%s>%s<p>", one->undone_by ? " class=\"undone\"" : "",
	     ui_tile("wide", icon_of(one)));
	html(v, one->undone_by ? "<s>%s</s>" : "<span>%s</span>", sentence(v, all, one));
	html(v, " <small>%s · %s", when,
	     *one->worker ? foreign(ui_worker(one->worker)) : _("command line"));
	if (one->undone_by)
		html(v, " · %s", _("undone"));
	html(v, "</small></p><div class=\"actions\">");
	if (device)
		html(v, "<a class=\"button quiet\" href=\"/device/%s\">%s</a>", coded(device),
		     _("View"));
	write_buttons(v, one);
	html(v, "</div></li>\n");
}

/* --- lists --- */

unsigned acts_write_today(struct visit *v)
{
	struct activity all = { .home = v->web->c->home, .with_recipients = true };
	char today[NUMBER_ROOM], day[NUMBER_ROOM];
	struct fault f;
	unsigned shown = 0;
	day_text(v, clock_now_ms(), today);
	const int rc = activity_find(&all, ACTIONS_EXCEPT_UNDO, NULL, TODAY_ACTIONS, &f);
	if (rc < 0)
		frame_fault(v, &f);
	html(v, "<ul class=\"rows history\">\n");
	for (unsigned i = 0; i < all.count && !strcmp(day_text(v, all.at[i].ms, day), today); i++) {
		if (!*all.at[i].references)
			continue;
		shown++;
		write_row(v, &all, &all.at[i], ui_clock(all.at[i].ms));
	}
	html(v, "</ul>\n");
	activity_clear(&all);
	return shown + (rc < 0);
}

static void write_days(struct visit *v, const struct activity *all, unsigned count)
{
	char today[NUMBER_ROOM], open[NUMBER_ROOM] = "", day[NUMBER_ROOM];
	day_text(v, clock_now_ms(), today);
	for (unsigned i = 0; i < count; i++) {
		const struct activity_entry *one = &all->at[i];
		if (!*one->references)
			continue;
		if (strcmp(day_text(v, one->ms, day), open) != 0) {
			html(v, "%s", *open ? "</ul>\n</section>\n" : "");
			ui_card_begin(v, strcmp(day, today) == 0 ? _("Today") : day, "");
			html(v, "<ul class=\"rows history\">\n");
			memcpy(open, day, sizeof open);
		}
		write_row(v, all, one, ui_clock(one->ms));
	}
	html(v, "%s", *open ? "</ul>\n</section>\n" : "");
}

/* Shows the actions for which a name was typed. */
static int show_person(struct visit *v, const char *name, struct fault *f)
{
	struct activity all = { .home = v->web->c->home };
	const int rc = activity_find_by_name(&all, name, FOUND_ACTIONS, f);
	frame_begin(v, _("History"));
	ui_head(v, _("History"), foreign(name), ui_link("quiet", "", "/acts", _("Full history")));
	write_days(v, &all, all.count);
	if (!all.count)
		ui_note(v, UI_PLAIN, "", _("No action at the bench has this name."));
	frame_end(v);
	activity_clear(&all);
	return rc;
}

/* An undo has no row of its own: its action is shown as undone. */
int history_show(struct visit *v, struct fault *f)
{
	const int64_t before = strtoll(visit_arg(v, "before"), NULL, 10);
	if (*visit_arg(v, "q"))
		return show_person(v, visit_arg(v, "q"), f);
	struct activity all = { .home = v->web->c->home,
				.with_recipients = true,
				.query = { .filter = ACTIONS_EXCEPT_UNDO, .before = before } };
	const int rc = activity_find_more(&all, PAGE_ACTIONS + 1, f);
	const unsigned count = all.count < PAGE_ACTIONS ? all.count : PAGE_ACTIONS;
	frame_titled(v, _("History"));
	write_days(v, &all, count);
	if (!count) {
		html(v, "<div class=\"card\">");
		ui_empty(v, ICON("clock-history"), _("Nothing is recorded yet"),
			 _("Actions and imports appear here, and can be undone."));
		html(v, "</div>\n");
	}
	if (before || all.count > count) {
		html(v, "<nav class=\"actions\" aria-label=\"%s\">", _("Pages"));
		if (before)
			html(v, "%s", ui_link("", "", "/acts", _("Newest")));
		if (all.count > count)
			html(v, "<a class=\"button\" href=\"/acts?before=%" PRId64 "\">%s</a>",
			     all.at[count - 1].seq, _("Older"));
		html(v, "</nav>\n");
	}
	frame_end(v);
	activity_clear(&all);
	return rc;
}

/* --- the bar --- */

static void write_bar(struct visit *v, const struct activity *all,
		      const struct activity_entry *last)
{
	struct activity origin = { .home = all->home, .is_offline = all->is_offline };
	const bool is_restored = is_undo(last) && activity_find_origin(&origin, last);
	const struct activity_entry *one = origin.count ? origin.at : last;
	/* Somebody else may have changed the action since. An undo of entries is its own origin. */
	const bool counts = is_undo(one) == (one->undone_by != NULL);
	html(v, "<div class=\"note ok\"><p><b>");
	if (last == one)
		html(v, counts ? _("Recorded at %s:") : _("Recorded at %s, then undone:"),
		     ui_clock(last->ms));
	else if (counts != is_restored)
		html(v, "%s", counts ? _("Restored:") : _("Undone:"));
	else
		html(v, counts ? _("Restored at %s:") : _("Undone at %s:"), ui_clock(last->ms));
	html(v, "</b> <span class=\"what\">%s</span></p>", sentence(v, all, last));
	if (!is_undo(one))
		write_buttons(v, one);
	else if (counts)
		undo_button(v, "entries", one->subject, _("Undo"));
	else
		undo_button(v, "act", one->id, _("Restore"));
	html(v, "</div>");
	activity_clear(&origin);
}

void act_last_write(struct visit *v)
{
	struct activity all = { .home = v->web->c->home,
				.with_recipients = true,
				.is_offline = !v->may_wait };
	struct fault f;
	v->has_frame = true;
	const int rc = activity_find(&all, ACTIONS_OF_WORKER, visit_who(v), 1, &f);
	html(v, "<div id=\"said\" role=\"status\" data-last=\"%" PRId64 "\">",
	     all.count ? all.at->seq : 0);
	if (rc < 0)
		ui_note(v, UI_WARN, "", foreign(visit_fault(v, &f)));
	/* While the last action is in doubt, the one before must not be offered instead. */
	if (all.count && *all.at->references && v->sent_ms && all.at->ms >= v->sent_ms)
		write_bar(v, &all, all.at);
	html(v, "</div>\n");
	activity_clear(&all);
}

/* --- undo --- */

struct dependents {
	struct visit *visit;
	unsigned count;
	struct buffer rows;
	json_t *documents; /* the effects on certificates and receipts */
};

static void add_dependent(void *ctx, const struct view *view, const char *device,
			  const struct life_line *line)
{
	struct dependents *d = ctx;
	const struct brief b = { .view = view, .french = d->visit->page.french };
	if (d->count++ >= LATER_SHOWN)
		return;
	struct buffer *text = text_new();
	brief_event(&b, line->input, text);
	write_format(&d->rows,
		     "<li><p><a href=\"/device/%s\"><code>%s</code></a> <small>%s · %s</small></p>"
		     "</li>\n",
		     coded(device), foreign(device), device_event_day(line->input),
		     foreign(text_end(text)));
}

static void write_subject(struct visit *v, const char *what)
{
	struct activity found = { .home = v->web->c->home, .with_recipients = true };
	struct fault ignored; /* the later events name the devices anyway */
	activity_find(&found, ACTIONS_WITH_ID, what, 1, &ignored);
	ui_head(v, _("Undo this action?"), found.count ? sentence(v, &found, found.at) : "", "");
	activity_clear(&found);
}

static void ask_undo(struct visit *v, const char *what, const char *back, struct dependents *d)
{
	struct buffer *lead = text_new();
	write_format(lead,
		     dngettext("trac",
			       "Check before you undo this action: %u later record relies "
			       "on it.",
			       "Check before you undo this action: %u later records rely on "
			       "it.",
			       d->count),
		     d->count);
	frame_begin(v, _("Undo this action?"));
	write_subject(v, what);
	edit_write_effects(v, d->documents);
	if (d->count)
		ui_note(v, UI_WARN, text_end(lead),
			_("Nothing is undone yet. If you undo this action, the records made after it stay "
			  "valid. If those records are wrong too, undo them first."));
	form_about(v, "/undo", " class=\"card\"", "act", what);
	form_hidden(v, "back", back);
	form_hidden(v, "sure", "1");
	if (d->count)
		html(v, "<h2>%s</h2>\n<ul class=\"rows\">\n%s", _("Recorded since"),
		     text_end(&d->rows));
	if (d->count > LATER_SHOWN) {
		html(v, "<li><p>");
		html(v, _("and %u more"), d->count - LATER_SHOWN);
		html(v, "</p></li>\n");
	}
	html(v, "%s", d->count ? "</ul>\n" : "");
	ui_record_begin(v, _("The action will be marked as undone. You can restore it from the "
			     "History page."));
	html(v, "%s<button>%s</button>",
	     ui_link("primary", "", foreign(back), _("Keep the action")), _("Undo it anyway"));
	ui_record_end(v);
	html(v, "</form>\n");
	frame_end(v);
}

static int find_dependents(const char *home, const char *what, struct dependents *d,
			   struct fault *f)
{
	if (activity_each_later(home, what, add_dependent, d, f) < 0
	    || correction_withdraw(home, "", what, true, d->documents, f) < 0)
		return -1;
	for (size_t i = json_array_size(d->documents); i-- > 0;) {
		if (!json_object_get(json_array_get(d->documents, i), "document"))
			json_array_remove(d->documents, i);
	}
	return 0;
}

int history_undo(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home, *back = visit_arg(v, "back");
	const char *what = visit_arg(v, *visit_arg(v, "act") ? "act" : "entries");
	struct dependents d = { .visit = v };
	char import[2 * EVENT_ID_SIZE + 1];
	if (!v->is_post)
		return visit_go(v, "/");
	if (*back != '/' || back[1] == '/' || back[1] == '\\')
		back = "/";
	if (!*visit_arg(v, "act") && activity_find_import(home, what, import))
		what = import;
	buffer_init(&d.rows, WEB_PAGE_MAX);
	d.documents = json_array();
	int rc = *visit_arg(v, "sure") ? 0 : find_dependents(home, what, &d, f);
	if (rc == 0 && (d.count || json_array_size(d.documents)))
		ask_undo(v, what, back, &d);
	else if (rc == 0)
		rc = correction_withdraw(home, visit_who(v), what, false, d.documents, f) < 0
			     ? -1
			     : visit_go(v, "%s", back);
	buffer_clear(&d.rows);
	json_decref(d.documents);
	return rc;
}
