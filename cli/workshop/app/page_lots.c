/* /lots: what was announced beside what arrived, and the shipments that never arrived. */
#include <stdlib.h>

#include "cli/core/output/text.h"
#include "cli/render/lot_text.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/web/listing.h"
#include "proto/device/device.h"

/* Lots that are shown with their numbers. Each costs a lookup of all its devices. */
#define LOTS_COUNTED 4
#define LOTS_MAX 200

static const char *sum_of(const struct visit *v, const struct lot_report *r)
{
	char announced[NUMBER_ROOM], arrived[NUMBER_ROOM];
	html_number(&v->page, lot_report_received(r), arrived);
	if (!r->lot.promised)
		return ui_text(_("Arrived: %s"), arrived);
	return ui_text(_("Announced: %s · Arrived: %s"),
		       html_number(&v->page, r->lot.promised, announced), arrived);
}

/* --- one lot --- */

static void write_needs(struct visit *v, const struct lot_report *r)
{
	struct answer_lines lines = { .visit = v, .titled = true };
	const struct brief b = { .view = &r->query.view,
				 .french = v->page.french,
				 .sink = &answer_lines,
				 .ctx = &lines };
	brief_tell_reach(&b);
	lot_say_needs(&b, r);
	answer_end(&lines);
}

/* The devices that are missing come first, and those that arrived as announced last. */
static int write_devices(struct visit *v, const struct lot *l, struct fault *f)
{
	char **text = calloc(2 * (size_t)l->count + 1, sizeof *text);
	for (unsigned i = 0; i < l->count; i++) {
		struct lot_row *row = &l->row[(i + l->number[LOT_ARRIVED]) % l->count];
		text[i] = *row->received.value ? row->received.value : row->announced.value;
		text[l->count + i] = row->match == LOT_MISMATCH ? row->announced.value
				     : row->match == LOT_ARRIVED || !l->promised
					     ? ""
					     : (char *)lot_row_text(row);
	}
	const struct device_table table = {
		.title = _("Devices"), .count = l->count, .device = text, .remark = text + l->count
	};
	const int rc = device_card_write(v, &table, f);
	free(text);
	return rc;
}

static int show_lot(struct visit *v, struct fault *f)
{
	struct lot_report r;
	int rc = lot_report_ask(&r, v->web->c->home, &(struct lot_choice){ .lot = v->rest }, f);
	if (rc == 0) {
		frame_begin(v, v->rest);
		ui_head(v, foreign(r.choice.lot), sum_of(v, &r), "");
		write_needs(v, &r);
		if (r.query.view.bundle.message->cut)
			ui_note(v, UI_PLAIN, "", _("Only the newest devices are shown."));
		if (r.lot.count)
			rc = write_devices(v, &r.lot, f);
		frame_end(v);
	}
	lot_report_clear(&r);
	return rc;
}

/* --- all lots --- */

static int write_lot(struct visit *v, const struct lot_name *lot, bool is_counted, struct fault *f)
{
	struct lot_report r = { 0 };
	const int rc = !is_counted ? 0
				   : lot_report_ask(&r, v->web->c->home,
						    &(struct lot_choice){ .lot = lot->name }, f);
	const char *sum = is_counted && rc == 0 ? sum_of(v, &r) : "";
	struct buffer *path = text_new();
	write_format(path, "/lots/%s", coded(lot->name));
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("box-seam")), text_end(path),
		     foreign(lot->name),
		     ui_text("%s%s%s", ui_day(lot->time_ms, lot->zone_minutes), *sum ? " · " : "", sum));
	ui_row_end(v);
	lot_report_clear(&r);
	return rc;
}

static int write_lots(struct visit *v, struct fault *f)
{
	struct lot_names all;
	int rc = lot_names_ask(&all, v->web->c->home, LOTS_MAX, f);
	html(v, "<div class=\"card\">");
	donors_tabs(v, "/lots");
	if (all.count == all.donors)
		ui_empty(v, ICON("box-seam"), _("No named lot yet"),
			 _("A lot is a name for devices that arrive together. The page of a donor "
			   "also groups its other devices by day."));
	html(v, "<ul class=\"rows\">\n");
	for (unsigned i = 0, shown = 0; rc == 0 && i < all.count; i++) {
		if (!all.at[i].is_donor)
			rc = write_lot(v, &all.at[i], shown++ < LOTS_COUNTED, f);
	}
	html(v, "</ul></div>\n");
	if (all.more)
		ui_note(v, UI_PLAIN, "", _("To find an older lot, type its name at the top."));
	free(all.at);
	return rc;
}

static int write_shipments(struct visit *v, struct fault *f)
{
	struct query k;
	struct answer_lines lines = { .visit = v, .titled = true };
	const struct brief b = { .view = &k.view,
				 .french = v->page.french,
				 .sink = &answer_lines,
				 .ctx = &lines };
	int rc = limbo_ask(&k, v->web->c->home, f);
	ui_card_begin(v, _("Sent and never arrived"), "");
	if (rc == 0)
		rc = limbo_say(&b) < 0 ? -1 : 0;
	answer_end(&lines);
	ui_card_end(v);
	query_clear(&k);
	return rc;
}

static int show_lots(struct visit *v, struct fault *f)
{
	if (*v->rest)
		return show_lot(v, f);
	frame_titled(v, _("Lots and shipments"));
	html(v, "<div class=\"cols\">\n");
	const int rc = write_lots(v, f) < 0 ? -1 : write_shipments(v, f);
	html(v, "</div>\n");
	frame_end(v);
	return rc;
}

const struct web_page pages_lots[] = {
	{ .path = "/lots", .where = WEB_APART, .show = show_lots },
	{ .path = "/donors", .where = WEB_APART, .show = donors_show },
	{ .path = "/donor", .where = WEB_APART, .show = donors_save_form },
	{ 0 },
};
