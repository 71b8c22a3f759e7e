/* The cards of a device's page that state facts: hardware, disks, origin and destination. */
#include "cli/workshop/app/device_page.h"

#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/core/wording/name.h"
#include "cli/workshop/app/donor_page.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/device/device.h"
#include "proto/event/fact.h"
#include "proto/history/history.h"

/* --- specifications --- */

void device_write_specifications(struct visit *v, const struct device_page *p)
{
	const struct lives *all = &p->view->lives;
	const struct specs s = life_specs(all, &p->view->parts, (unsigned)(p->life - all->life));
	const unsigned year = edit_service_year(p->view, p->life);
	char size[NUMBER_TEXT];
	const char *grade = word_label(&trac__grade__descriptor, s.grade, v->page.french);
	const struct {
		const char *icon, *name, *value;
	} item[] = {
		{ ICON("cpu"), _("Processor"), foreign(s.processor ? s.processor : "") },
		{ ICON("memory"), _("Memory"),
		  s.memory_bytes ? size_text(s.memory_bytes, v->page.french, size) : "" },
		{ ICON("calendar"), edit_label(EDIT_YEAR), year ? ui_text("%u", year) : "" },
		{ ICON("battery-half"), _("Battery"),
		  s.battery_percent ? ui_text(_("%u%% of original capacity"), s.battery_percent)
				    : "" },
		{ ICON("window"), _("System"),
		  s.system && s.system->system ? foreign(ui_text("%s %s", safe(s.system->system),
								 safe(s.system->version)))
					       : "" },
		{ ICON("stars"), _("Appearance"), grade ? ui_text(_("Grade %s"), grade) : "" },
	};
	bool is_begun = false;
	for (size_t i = 0; i < sizeof item / sizeof *item; i++) {
		if (!*item[i].value)
			continue;
		if (!is_begun) {
			ui_card_begin(v, _("Specifications"),
				      s.inventory ? ui_text("<small>%s</small>",
							    ui_text(_("As of %s"),
								    device_event_day(s.inventory)))
						  : "");
			html(v, "<dl class=\"specs\">\n");
		}
		is_begun = true;
		html(v, "<div><dt%s>%s</dt><dd>%s</dd></div>\n", item[i].icon, item[i].name,
		     item[i].value);
	}
	if (is_begun)
		html(v, "</dl></section>\n");
}

/* --- disks --- */

struct disk {
	const char *serial; /* NULL: unknown */
	Trac__MediumType type;
	uint64_t capacity_bytes;
	enum data_state data;
	const struct life_line *by, *outdated; /* as in struct stay */
	const struct life_input *removed;
};

const char *device_wipe_text(const struct life_input *wipe)
{
	if (event_is_unverified(wipe->event))
		return _("Wiped, not verified");
	return input_report(wipe) ? _("Wiped and verified") : _("Wiped, no report attached");
}

static const char *disk_badge(const struct device_page *p, const struct disk *d)
{
	const bool is_users = p->life && (p->life->in_repair || p->life->handed_back_at >= 0);
	if (d->removed && event_returns_disk(d->removed->event))
		return ui_badge(UI_PLAIN, "", disk_place_label(DISK_RETURNED));
	if (d->data == DATA_FAILED)
		return ui_badge(UI_RISK UI_LOUD, "", _("Wipe failed"));
	if (is_users && !d->removed && data_is_left(d->data) && !p->life->has_foreign_data)
		return ui_badge(UI_OWNED, "", _("Do not wipe"));
	if (disk_data(d->data, d->by) == DATA_DOUBTED)
		return ui_badge(UI_RISK, "", _("Wipe in doubt"));
	if (d->data == DATA_DESTROYED)
		return ui_badge(UI_OK, ICON("shield-fill-check"), _("Destroyed"));
	if (!data_is_gone(d->data))
		return ui_badge(UI_RISK, "",
				d->data == DATA_WEAK ? _("Wipe too weak") : _("To wipe"));
	return ui_badge(UI_OK, ICON("shield-fill-check"),
			d->by ? device_wipe_text(d->by->input) : _("New, without data"));
}

static const char *disk_line(const struct visit *v, const struct device_page *p,
			     const struct disk *d)
{
	const Trac__Event *e = d->by ? d->by->input->event : NULL;
	if (d->removed)
		return ui_text(_("Removed on %s"), device_event_day(d->removed));
	if (e && d->by->doubts) /* the lowest bit is the gravest */
		return doubt_label((enum doubt)(d->by->doubts & -d->by->doubts), v->page.french);
	if (e && e->body_case == TRAC__EVENT__BODY_DATA_ERASED && e->data_erased->tool)
		return ui_text(_("On %s, tool: %s"), device_event_day(d->by->input),
			       foreign(erasure_tool_text(e->data_erased->tool)));
	if (d->outdated)
		return ui_text(
			p->life && p->life->came_back_at >= 0
				? _("The donor's data were wiped on %s")
				: _("The wipe on %s does not count, because it is dated before the "
				    "device arrived"),
			device_event_day(d->outdated->input));
	return "";
}

static void write_disk(struct visit *v, const struct device_page *p, const struct disk *d,
		       unsigned *count)
{
	const char *type = d->type == TRAC__MEDIUM_TYPE__MEDIUM_OTHER
				   ? NULL
				   : word_label(&trac__medium_type__descriptor, d->type,
						v->page.french);
	char size[NUMBER_TEXT] = "";
	if ((*count)++ == 0) {
		ui_card_begin(v, _("Disks and data"), "");
		html(v, "<ul class=\"rows capitals\">\n");
	}
	if (d->capacity_bytes)
		size_text(d->capacity_bytes, v->page.french, size);
	ui_row_begin(v,
		     ui_tile("", d->type == TRAC__MEDIUM_TYPE__HDD ? ICON("device-hdd")
								   : ICON("device-ssd")),
		     NULL,
		     ui_text("%s %s <code>%s</code>", type ? type : _("Storage"), size,
			     foreign(d->serial ? d->serial : "")),
		     disk_line(v, p, d));
	html(v, "%s", disk_badge(p, d));
	ui_row_end(v);
}

/* The last stay of the part in that device; NULL: it never was in it. */
static const struct stay *stay_in(const struct part_life *part, int life)
{
	for (unsigned i = part->stay_count; i-- > 0;) {
		if (part->stay[i].device == life)
			return &part->stay[i];
	}
	return NULL;
}

void device_write_disks(struct visit *v, const struct device_page *p)
{
	const struct parts *all = &p->view->parts;
	const struct part_life *loose = p->life ? NULL : parts_find(all, p->form->typed);
	const int life = p->life ? (int)(p->life - p->view->lives.life) : -1;
	unsigned count = 0;
	for (const struct part_life *part = all->part; part < all->part + all->count; part++) {
		const struct stay *here = p->life || part == loose ? stay_in(part, life) : NULL;
		if (!here || part->component != TRAC__COMPONENT__DISK)
			continue;
		const struct stay *now = &part->stay[part->stay_count - 1];
		const struct life_input *removal = here->to;
		for (unsigned i = 0; p->life && i < p->life->disk_count; i++) {
			if (p->life->disk[i].serial == part->said
			    && p->life->disk[i].place == DISK_RETURNED)
				removal = p->life->disk[i].moved_by;
		}
		write_disk(v, p,
			   &(struct disk){ part->said, part->medium_type, part->capacity_bytes,
					   now->data, now->by, now->outdated, removal },
			   &count);
	}
	for (const struct unnamed *u = all->unnamed; u < all->unnamed + all->unnamed_count; u++) {
		if ((int)u->device == life)
			write_disk(v, p,
				   &(struct disk){ NULL, u->type, u->capacity_bytes, u->data, u->by,
						   u->outdated, NULL },
				   &count);
	}
	for (unsigned i = 0; p->life && i < p->life->disk_count; i++) {
		const struct disk_entry *d = &p->life->disk[i];
		if (!d->serial && d->place >= DISK_REMOVED)
			write_disk(v, p,
				   &(struct disk){ NULL, d->type, d->capacity_bytes, d->data, d->by,
						   NULL, d->moved_by },
				   &count);
	}
	if (count)
		html(v, "</ul></section>\n");
}

/* --- origin and destination --- */

static void write_fact(struct visit *v, const char *name, const char *value, const char *detail)
{
	html(v, "<div><dt>%s</dt><dd>%s", name, value);
	if (*detail)
		html(v, " <small>%s</small>", detail);
	html(v, "</dd></div>\n");
}

static void write_donor(struct visit *v, const struct life *l)
{
	const struct device_origin origin = life_origin(l, l->cycle_count - 1);
	struct donor donor;
	struct fault ignored; /* Only the type is shown then. */
	if (!origin.donor_line) {
		const bool is_returned = origin.arrival
					 && origin.arrival->input->event->body_case
						    == TRAC__EVENT__BODY_RETURNED;
		write_fact(v, _("Donor"), is_returned ? _("Its previous user") : _("Not known yet"),
			   "");
		return;
	}
	parties_find_donor(v->web->c->home, origin.donor_line, &donor, &ignored);
	const char *shown = parties_donor_label(&donor);
	const char *kind = word_label(&trac__donor_type__descriptor, origin.donor_type,
				      v->page.french);
	struct buffer *detail = text_new();
	write_format(detail, "%s", *shown && kind ? kind : "");
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__ASSET_TAG)
			write_format(detail, "%s%s <code>%s</code>", detail->used ? " · " : "",
				     _("Inventory no."), foreign(l->ident[i].value));
	}
	write_fact(v, _("Donor"),
		   *donor_title(&donor)
			   ? ui_text("<a href=\"%s\">%s</a>", donor_path(&donor), foreign(shown))
		   : *shown ? shown
		   : kind   ? kind
			    : _("Not known yet"),
		   text_end(detail));
}

static void write_source(struct visit *v, const struct life *l)
{
	const struct life_input *lot = cycle_lot(l, l->cycle_count - 1);
	write_donor(v, l);
	if (lot)
		write_fact(v, _("Lot"),
			   ui_text("<a href=\"/lots/%s\">%s</a>", coded(lot->event->lot),
				   foreign(lot->event->lot)),
			   "");
}

static void write_sensitivity(struct visit *v, Trac__Sensitivity sensitivity)
{
	const char *label = word_label(&trac__sensitivity__descriptor, sensitivity, v->page.french);
	if (label)
		write_fact(v, _("Sensitivity"), label, "");
}

static void write_user(struct visit *v, const struct device_page *p)
{
	const Trac__MadeAvailable *b =
		(p->details ? p->details : p->hand_over->input->event)->made_available;
	const bool is_lent = b->mode == TRAC__MODE__LOAN || b->mode == TRAC__MODE__RENTAL;
	const char *type = word_label(&trac__recipient_type__descriptor, b->recipient_type,
				      v->page.french);
	char price[NUMBER_TEXT] = "", today[TIME_TEXT];
	struct civil due;
	if (b->price_cents)
		euros_text(b->price_cents, v->page.french, price);
	write_fact(v, is_lent ? _("Borrower") : _("Owner"),
		   parties_recipient_label(p->details)
			   ? foreign(parties_recipient_label(p->details))
		   : type ? type
			  : "–",
		   ui_text(_("%s on %s%s%s"), device_hand_over_name(b),
			   device_event_day(p->hand_over->input), *price ? ", " : "", price));
	if (is_lent && civil_parse(p->placement.due, 0, &due) == 0)
		write_fact(v, _("Due back"),
			   ui_text("%s %s", ui_day(civil_to_ms(&due), 0),
				   strcmp(p->placement.due, action_today(p->form, today)) < 0
					   ? ui_badge(UI_WARN, "", _("Overdue"))
					   : ""),
			   "");
}

static void write_warranty(struct visit *v, const struct device_page *p)
{
	const int64_t now_ms = clock_now_ms(), end_ms = device_warranty_end_ms(p);
	const int zone = clock_zone(now_ms);
	const unsigned months = warranty_months(p->life, p->life->cycle_count - 1);
	if (end_ms && p->hand_over)
		write_fact(v, _("Warranty"),
			   ui_text(_("Until %s"),
				   ui_day(end_ms, event_zone(p->hand_over->input->event))),
			   "");
	else if (p->hand_over || p->life->in_repair)
		write_fact(v, _("Warranty"), _("None is recorded"), "");
	else if (months && p->form->known.status.is_ready && !device_has_left(p->form))
		write_fact(v, _("Warranty"),
			   ui_text(_("Until %s"), ui_day(month_add_ms(now_ms, zone, months), zone)),
			   _("if it leaves today"));
}

static void write_place(struct visit *v, const struct device_page *p)
{
	const struct life *l = p->life;
	const char *shelf = p->placement.shelf;
	bool is_refused;
	const struct life_line *sent = life_limbo(l, &is_refused);
	if (sent)
		write_fact(v, _("Location"),
			   ui_text(is_refused ? _("Refused by %s") : _("On its way to %s"),
				   foreign(member_title(
					   p->view, sent->input->event->transfer_sent->recipient))),
			   "");
	else if (life_is_here(l) && strcmp(l->holder, v->web->member) != 0)
		write_fact(v, _("Location"), foreign(member_title(p->view, l->holder)),
			   life_is_abandoned(l) ? _("has closed or left the network") : "");
	else if (life_is_here(l))
		write_fact(v, _("Location"),
			   *shelf ? ui_text(_("At the workshop, shelf %s"), foreign(shelf))
				  : _("At the workshop"),
			   "");
}

/* Whether the rules allow the word, and if not, why. */
static void write_verdict(struct visit *v, const struct device_page *p)
{
	struct verdict all[RULE_COUNT];
	const struct verdict *d = &all[RULE_REFURBISHED];
	const bool french = v->page.french;
	verdicts_judge(&p->view->lives, &p->view->parts, (unsigned)(p->life - p->view->lives.life),
		       p->life->cycle_count - 1, all);
	if (d->truth != TRUE_)
		write_fact(v, _("Can be called refurbished"),
			   d->truth == FALSE_ ? _("No") : _("Not yet"),
			   foreign(ui_text("%.*s", french ? d->size_fr : d->size,
					   french ? d->reason_fr : d->reason)));
}

void device_write_origin(struct visit *v, const struct device_page *p)
{
	const struct form_known *k = &p->form->known;
	const bool is_here = !device_has_left(p->form);
	ui_card_begin(v,
		      k->status.in_repair ? _("Owner and warranty") : _("Origin and destination"),
		      "");
	html(v, "<dl class=\"facts capitals\">\n");
	if (!k->status.in_repair) {
		write_source(v, p->life);
		write_sensitivity(v, k->status.erasure.sensitivity);
	}
	if (p->hand_over)
		write_user(v, p);
	write_place(v, p);
	if (k->place.is_reserved && is_here)
		write_fact(v, _("Reserved for"),
			   *p->placement.reserved_for ? foreign(p->placement.reserved_for) : "–",
			   "");
	write_warranty(v, p);
	if (k->status.broken && is_here) {
		struct buffer *broken = text_new();
		form_append_functions(k->status.broken, v->page.french, broken);
		write_fact(v, _("Defects"), text_end(broken), "");
	}
	if (k->status.in_repair)
		write_source(v, p->life);
	else if (is_here && k->status.state != STATE_ANNOUNCED)
		write_verdict(v, p);
	html(v, "</dl>\n");
	ui_card_end(v);
}
