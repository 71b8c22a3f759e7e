/* A table of devices with their model, facts, step and shelf, as HTML or CSV. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/device_type.h"
#include "cli/core/wording/fne_gap.h"
#include "cli/core/wording/name.h"
#include "cli/render/stock_rows.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/look.h"
#include "cli/workshop/trays/trays.h"
#include "cli/workshop/web/listing.h"
#include "cli/workshop/web/ui.h"
#include "proto/device/device.h"
#include "proto/facts/facts.h"
#include "store/private/placements.h"

#define CELL_SIZE (2 * TEXT_MAX + 2)
#define GIBIBYTE (UINT64_C(1) << 30)
#define GIGABYTE UINT64_C(1000000000)
/* The columns of an export that precede the facts. */
#define OWN_COLUMNS_MAX 12

/* The texts of one device; "" if something is not known. */
struct row {
	char maker[TEXT_MAX + 1], model[CELL_SIZE], memory[NUMBER_TEXT], disk[CELL_SIZE];
	const char *status, *icon, *step;
	char date[NUMBER_ROOM], due[NUMBER_ROOM];
	char place[CELL_SIZE]; /* the shelf, or who has or will get the device */
	struct donor donor;    /* only in an export */
	char fact[DEVICE_FACTS_MAX][TEXT_MAX + 1];
	bool is_late;
};

struct lookup {
	struct visit *visit;
	const struct device_table *table;
	struct query query;
	struct private_db *db;
	bool is_export;
};

/* --- the step --- */

static void set_step(struct row *r, const char *status, const char *icon, const char *step)
{
	r->status = status;
	r->icon = icon;
	r->step = step;
}

static void read_work(const struct life *l, struct row *r)
{
	set_step(r, UI_PLAIN, ICON("clipboard-check"),
		 life_is_tested(l) ? _("To declare") : _("To test"));
}

static void read_step_here(const struct life *l, struct row *r)
{
	const bool is_locked = life_locks(l, l->cycle_count) != 0;
	const enum device_step step = life_step(l);
	if (l->data == DATA_FAILED)
		set_step(r, UI_RISK UI_LOUD, "", _("Wipe failed"));
	else if (step == STEP_WIPE)
		set_step(r, UI_RISK, "",
			 l->data == DATA_DOUBTED ? _("Wipe in doubt") : _("To wipe"));
	else if (l->in_repair)
		set_step(r, UI_OWNED, "", _("After-sales"));
	else if (step == STEP_REPAIR)
		set_step(r, UI_WARN, "", _("To repair"));
	else if (is_locked)
		set_step(r, UI_WARN, ICON("lock-fill"), _("Locked"));
	else if (l->state == STATE_RESERVED)
		set_step(r, UI_OWNED, "", dngettext("trac", "Reserved", "Reserved", 1));
	else if (step == STEP_READY)
		set_step(r, UI_OK, "", _("Ready"));
	else
		read_work(l, r);
}

/* `departure` is NULL for any alarm. The last hand-over of an absent device shows all alarms. */
static bool has_alarm(const struct view *v, const struct life *l,
		      const struct life_input *departure)
{
	const struct life_line *last = life_hand_over(l, ANY_CYCLE);
	const bool is_last = last && last->input == departure;
	for (const struct alarm *a = v->parts.alarm; a < v->parts.alarm + v->parts.alarm_count;
	     a++) {
		if (a->device == l - v->lives.life && !a->healed
		    && (!departure || a->at == departure || (is_last && state_has_left(l->state))))
			return true;
	}
	return false;
}

static void read_step_away(const struct lookup *k, const struct life *l, const Trac__Event *given,
			   struct row *r)
{
	if (l->data == DATA_FAILED)
		set_step(r, UI_RISK UI_LOUD, "", _("Wipe failed"));
	else if (has_alarm(&k->query.view, l, NULL))
		set_step(r, UI_RISK UI_LOUD, "", _("Left without a recorded wipe"));
	else if (l->state == STATE_ANNOUNCED)
		set_step(r, UI_PLAIN, ICON("truck"),
			 life_is_given_up(l) ? _("Will not come") : _("Expected"));
	else if (l->state == STATE_UNKNOWN)
		set_step(r, UI_PLAIN, "", _("Not received"));
	else if (life_loan(l))
		set_step(r, r->is_late ? UI_WARN : UI_OWNED, "",
			 r->is_late ? _("Overdue") : dngettext("trac", "Lent", "Lent", 1));
	else if (l->state == STATE_DISTRIBUTED && given)
		set_step(r, UI_PLAIN, ICON("box-arrow-right"),
			 given->made_available->to_owner
				 ? _("Handed back")
				 : device_hand_over_name(given->made_available));
	else if (life_is_here(l))
		set_step(r, UI_PLAIN, "", _("At another workshop"));
	else
		set_step(r, UI_PLAIN, "", life_state_label(l->state, k->visit->page.french));
}

/* --- the other cells --- */

static void read_specs(const struct lookup *k, const struct life *l, struct specs s, struct row *r)
{
	const bool french = k->visit->page.french;
	const char *type = word_of(&trac__device_type__descriptor, (int)l->type, false);
	const char *disk = word_label(&trac__medium_type__descriptor, (int)s.disk_type, french);
	char size[NUMBER_TEXT] = "", more[16] = "";
	snprintf(r->maker, sizeof r->maker, "%s", life_maker(l) ? life_maker(l) : "");
	life_model_name(l, r->model);
	if (!*r->model)
		snprintf(r->model, sizeof r->model, "%s",
			 type ? device_type_name(type) : _("device"));
	if (s.memory_bytes)
		size_text(s.memory_bytes, french, r->memory);
	if (s.disk_bytes)
		size_text(s.disk_bytes, french, size);
	if (s.disks > 1)
		snprintf(more, sizeof more, " + %u", s.disks - 1);
	snprintf(r->disk, sizeof r->disk, "%s%s%s%s",
		 s.has_no_disk ? _("No disk")
		 : disk        ? disk
			       : "",
		 disk && *size ? " " : "", size, more);
}

/* `departure` is NULL for the device as it is now. */
static void read_facts(const struct lookup *k, const struct life *l,
		       const struct life_line *departure, struct row *r)
{
	const struct view *v = &k->query.view;
	struct device_fact_source source = device_fact_source(&v->lives, &v->parts, l,
							      k->visit->web->member);
	struct life stay = *l;
	if (departure)
		stay.line_count = (unsigned)(departure - l->line) + 1;
	source.stay = &stay;
	for (unsigned i = 0; device_facts[i].name; i++)
		device_fact_read(&device_facts[i], &source, r->fact[i]);
	read_specs(k, l, source.specs, r);
}

static const Trac__Event *last_event(const struct life *l, uint64_t kinds)
{
	const struct life_line *line = life_find_last(l, ANY_CYCLE, kinds);
	return line ? line->input->event : NULL;
}

static void read_due(const char *day, struct row *r)
{
	const int64_t now_ms = clock_now_ms();
	char today[NUMBER_ROOM];
	struct civil due;
	if (!day || !*day || civil_parse(day, 0, &due) < 0)
		return;
	snprintf(r->due, sizeof r->due, "%s", ui_day(civil_to_ms(&due), 0));
	html_iso_day(now_ms + clock_zone(now_ms) * INT64_C(60000), today);
	r->is_late = strcmp(day, today) < 0;
}

static void read_date(const struct lookup *k, const struct life *l, bool is_here, struct row *r)
{
	const struct life_input *arrival = is_here ? life_arrival(l, l->holder) : NULL;
	const struct life_input *at = life_loan(l) ? life_loan(l)
				      : arrival    ? arrival
						   : life_since(l);
	const struct stock now = { .now_ms = clock_now_ms() };
	if (!at)
		return;
	const unsigned days = stock_age(&now, at->event->time_ms);
	if (is_here)
		snprintf(r->date, sizeof r->date, dngettext("trac", "%u day", "%u days", days),
			 days);
	else if (k->table->kind != TABLE_HERE)
		snprintf(r->date, sizeof r->date, "%s", device_event_day(at));
}

static int read_row(const struct lookup *k, const struct life *l, const char *device, struct row *r,
		    struct fault *f)
{
	const bool is_here = life_is_here(l)
			     && (k->table->is_regional
				 || !strcmp(l->holder, k->visit->web->member));
	const Trac__Event *given = last_event(l, EVENT_KIND(MADE_AVAILABLE));
	const Trac__Event *reserved = last_event(l, EVENT_KIND(RESERVED));
	const struct life_line *user = life_hand_over(l, l->cycle_count - 1);
	const enum table_kind kind = k->table->kind;
	const char *place = NULL;
	struct placement p;
	if (placements_get(k->db, device, &p, f) < 0)
		return -1;
	if (life_loan(l))
		read_due(p.due, r);
	if (kind == TABLE_RESERVED && reserved)
		read_due(reserved->reserved->expires_on, r);
	if (is_here && k->table->is_regional)
		place = member_title(&k->query.view, l->holder);
	else if (is_here)
		place = kind == TABLE_RESERVED ? p.reserved_for : p.shelf;
	else if (kind != TABLE_HERE && l->state == STATE_DISTRIBUTED && given)
		place = parties_recipient_label(user ? user->input->event : given);
	snprintf(r->place, sizeof r->place, "%s", place ? place : "");
	read_date(k, l, is_here, r);
	if (is_here)
		read_step_here(l, r);
	else
		read_step_away(k, l, given, r);
	return 0;
}

/* --- finding the devices --- */

/* The device may have come back since, so these cells come from the departure itself. */
static void read_departure(const struct lookup *k, const struct life *l,
			   const struct life_line *line, const struct stock_row *listed,
			   struct row *r)
{
	const Trac__Event *e = line->input->event;
	const bool is_hand_over = e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
	const bool is_transfer = e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT;
	const char *to = is_transfer ? e->transfer_sent->recipient : parties_recipient_label(e);
	snprintf(r->date, sizeof r->date, "%s", device_event_day(line->input));
	if (!listed->back_ms && life_loan(l)
	    && (life_loan(l) == line->input || life_hand_over(l, ANY_CYCLE) == line))
		return;
	snprintf(r->place, sizeof r->place, "%s",
		 !to           ? ""
		 : is_transfer ? member_title(&k->query.view, to)
			       : to);
	if (listed->data == DATA_FAILED)
		set_step(r, UI_RISK UI_LOUD, "", _("Wipe failed"));
	else if (has_alarm(&k->query.view, l, line->input))
		set_step(r, UI_RISK UI_LOUD, "", _("Left without a recorded wipe"));
	else if (is_transfer && life_since(l) != line->input)
		set_step(r, UI_PLAIN, ICON("box-arrow-right"),
			 dngettext("trac", "Sent to a workshop", "Sent to a workshop", 1));
	else if (!is_hand_over)
		set_step(r, UI_PLAIN, "", life_state_label(line->state, k->visit->page.french));
	else
		set_step(r, UI_PLAIN, ICON("box-arrow-right"),
			 e->made_available->to_owner ? _("Handed back")
			 : listed->is_replacement    ? _("Replacement")
						     : device_hand_over_name(e->made_available));
}

static int read_donor(const struct lookup *k, const struct life *l, unsigned cycle, struct row *r,
		      struct fault *f)
{
	const struct life_line *line = life_origin(l, cycle).donor_line;
	return line ? parties_find_donor(k->visit->web->c->home, line, &r->donor, f) : 0;
}

static int find_row(const struct lookup *k, unsigned i, struct row *r, struct fault *f)
{
	const struct device_table *t = k->table;
	const struct view *v = &k->query.view;
	*r = (struct row){ 0 };
	for (const struct life *l = v->lives.life; l < v->lives.life + v->lives.count; l++) {
		const struct life_line *line = t->reference ? life_find_entry(l, t->reference[i])
							    : NULL;
		if (t->reference ? !line : !life_is_meant(l, t->device[i]) || life_is_void(l))
			continue;
		const struct life_line *departure = t->listed ? line : NULL;
		if (read_row(k, l, t->device[i], r, f) < 0)
			return -1;
		read_facts(k, l, departure, r);
		if (departure)
			read_departure(k, l, departure, &t->listed[i], r);
		const unsigned cycle = departure ? departure->cycle : l->cycle_count - 1;
		return k->is_export ? read_donor(k, l, cycle, r, f) : 0;
	}
	const struct part_life *part = parts_find(&v->parts, t->device[i]);
	const bool is_disk = part && part->component == TRAC__COMPONENT__DISK && part->stay_count;
	const enum data_state data = is_disk ? part->stay[part->stay_count - 1].data : DATA_UNKNOWN;
	snprintf(r->model, sizeof r->model, "%s",
		 is_disk ? device_type_name("disk")
		 : part  ? _("Part")
			 : "–");
	if (is_disk)
		set_step(r, data_is_left(data) ? UI_RISK : UI_PLAIN, "",
			 data_state_label(data, k->visit->page.french));
	else
		set_step(r, part ? UI_PLAIN : UI_WARN, "", part ? _("Part") : _("Not known here"));
	return 0;
}

static const char *name_at(const struct device_table *t, unsigned i)
{
	return *t->device[i] || !t->reference ? t->device[i] : t->reference[i];
}

/* --- output --- */

typedef void row_write(struct visit *v, const struct device_table *t, unsigned i,
		       const struct row *r);
static row_write write_csv_row;

static int write_rows(struct visit *v, const struct device_table *t, row_write *write,
		      struct fault *f)
{
	const char *home = v->web->c->home;
	struct lookup k = { .visit = v, .table = t, .is_export = write == write_csv_row };
	char *name[LOOKUP_LIST_MAX];
	struct row row;
	if (!t->count)
		return 0;
	for (unsigned i = 0; i < t->count; i++)
		name[i] = (char *)name_at(t, i);
	int rc = query_run(&k.query,
			   &(struct query_request){ .home = home, .list = name, .count = t->count },
			   f);
	if (rc == 0 && (t->kind == TABLE_LENT || t->kind == TABLE_LEFT))
		rc = query_complete(&k.query, false, f);
	if (rc == 0 && (k.db = private_open(home, PRIVATE_READ, f)) == NULL)
		rc = -1;
	for (unsigned i = 0; rc >= 0 && i < t->count; i++) {
		rc = find_row(&k, i, &row, f);
		if (rc == 0)
			write(v, t, i, &row);
	}
	private_close(k.db);
	query_clear(&k.query);
	return rc < 0 ? -1 : (int)t->count;
}

static const struct {
	const char *date, *place, *due; /* NULL: no such column */
} titles[] = {
	[TABLE_HERE] = { N_("Here for"), N_("Shelf"), NULL },
	[TABLE_RESERVED] = { N_("Here for"), N_("Reserved for"), N_("Until") },
	[TABLE_LENT] = { N_("Lent on"), N_("Recipient"), N_("Due on") },
	[TABLE_LEFT] = { N_("Left on"), N_("Recipient"), NULL },
	[TABLE_EXPECTED] = { N_("Announced on"), N_("Donor or lot"), NULL },
};

static const char *place_title(const struct device_table *t)
{
	return t->is_regional ? _("Workshop") : _(titles[t->kind].place);
}

static const char *cell(const char *text)
{
	return *text ? foreign(text) : "–";
}

/* Memory is sold in powers of 1024, and disks in powers of 1000. */
static void write_gigabytes(uint64_t bytes, bool french, char out[NUMBER_TEXT])
{
	const uint64_t unit = bytes % GIBIBYTE == 0 ? GIBIBYTE : GIGABYTE;
	const uint64_t tenths = (bytes / 10 + unit / 200) / (unit / 100);
	if (tenths % 10)
		snprintf(out, NUMBER_TEXT, "%" PRIu64 "%c%u", tenths / 10, french ? ',' : '.',
			 (unsigned)(tenths % 10));
	else
		snprintf(out, NUMBER_TEXT, "%" PRIu64, tenths / 10);
}

/* Returns a fact for people, in a form that a spreadsheet can sort and add. */
static const char *fact_text(const struct device_fact *fact, const struct row *r, bool french,
			     char room[NUMBER_TEXT])
{
	const char *value = r->fact[fact - device_facts];
	if (*value && fact->words == &trac__device_type__descriptor)
		return device_type_name(value);
	if (*value && fact->words)
		return word_label(fact->words, word_value(fact->words, value), french);
	if (!*value || fact->kind != FACT_IS_SIZE)
		return value;
	write_gigabytes(strtoull(value, NULL, 10), french, room);
	return room;
}

/* The other kinds of tables need their width for recipients and days. */
static bool has_column(const struct device_table *t, const struct device_fact *fact)
{
	return t->kind == TABLE_HERE && (fact->uses & FACT_IN_LIST);
}

static void write_fne_gaps(struct visit *v, const struct stock_row *d, const char *device)
{
	for (const struct fne_gap_text *t = fne_gap_texts; t->gap; t++) {
		if (!(d->fne_gaps & t->gap))
			continue;
		const char *path = t->gap == FNE_GAP_TYPE
					   ? ui_text("/device/%s?act=edited", coded(device))
					   : ui_text("/event?entry=%s&amp;device=%s",
						     coded(d->reference), coded(device));
		html(v, "<div>%s</div>",
		     ui_link("quiet", "", path, ui_text(_("Enter %s"), _(t->label))));
	}
	if (!d->is_declared)
		html(v, "<small>%s</small>",
		     _("The device also had to be declared refurbished before it left."));
}

static void write_price(struct visit *v, const struct stock_row *d)
{
	char price[NUMBER_TEXT];
	html(v, "<td class=\"num\">%s",
	     d->price_cents < 0 ? "–"
				: euros_text((uint64_t)d->price_cents, v->page.french, price));
	if (d->sale == TRAC__SALE__SALE_UNCOUNTED)
		html(v, "<small>%s</small>", _("not counted"));
	html(v, "</td>");
}

static void write_html_row(struct visit *v, const struct device_table *t, unsigned i,
			   const struct row *r)
{
	const char *name = foreign(name_at(t, i));
	const struct stock_row *left = t->listed ? &t->listed[i] : NULL;
	html(v,
	     "<tr><td><label><input type=\"checkbox\" name=\"device\" value=\"%s\" aria-label=\"",
	     name);
	html(v, _("Select %s"), name);
	html(v, "\"></label></td><th scope=\"row\" class=\"capital\">%s",
	     device_link(name_at(t, i), r->model));
	html(v, "<small class=\"folded\"><code>%s</code></small>", name);
	if (t->remark && *t->remark[i])
		html(v, "<small>%s</small>", foreign(t->remark[i]));
	if (left && left->fne_gaps)
		write_fne_gaps(v, left, name_at(t, i));
	html(v, "</th><td class=\"wide\"><code>%s</code></td>", name);
	if (!left)
		html(v, "<td class=\"num wide\">%s</td><td class=\"wide capital\">%s</td>",
		     cell(r->memory), cell(r->disk));
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		char room[NUMBER_TEXT];
		if (has_column(t, fact))
			html(v, "<td class=\"wide fact\">%s</td>",
			     cell(fact_text(fact, r, v->page.french, room)));
	}
	html(v, "<td>%s", ui_badge(r->status, r->icon, r->step));
	if (left && left->back_ms)
		html(v, "<small>%s</small>",
		     ui_text(_("Back on %s"), ui_day(left->back_ms, left->back_zone_minutes)));
	html(v, "</td><td class=\"num wide\">%s</td><td%s>%s</td>", cell(r->date),
	     left || t->kind == TABLE_LENT ? " class=\"recipient\"" : "",
	     cell(t->source ? t->source[i] : r->place));
	if (titles[t->kind].due)
		html(v, "<td>%s</td>", r->is_late ? ui_badge(UI_WARN, "", r->due) : cell(r->due));
	if (left)
		write_price(v, left);
	html(v, "</tr>\n");
}

/* `sort` is NULL for a column by which the list cannot be sorted. */
static void write_heading(struct visit *v, const struct device_table *t, const char *class,
			  const char *sort, const char *title)
{
	if (!t->sort || !sort) {
		html(v, "<th scope=\"col\" class=\"%s\">%s</th>", class, title);
		return;
	}
	const bool is_current = strcmp(t->sort, sort) == 0;
	/* The earliest arrival has the most days. */
	const bool is_age = strcmp(sort, "date") == 0 && t->kind < TABLE_LENT;
	const char *order = t->is_descending != is_age ? "descending" : "ascending";
	html(v, "<th scope=\"col\" class=\"%s\" aria-sort=\"%s\"><a href=\"%s%s\">%s</a></th>",
	     class, is_current ? order : "none", list_address(v, "sort", sort),
	     is_current && !t->is_descending ? "&amp;down=1" : "", title);
}

int device_table_write(struct visit *v, const struct device_table *t, struct fault *f)
{
	list_table_begin(v, t->title);
	html(v,
	     "<th scope=\"col\"><label><input type=\"checkbox\" aria-label=\"%s\"></label>"
	     "<span class=\"unseen\">%s</span></th>",
	     _("Select all"), _("Selection"));
	write_heading(v, t, "", "model", _("Model"));
	write_heading(v, t, "wide", "serial", _("Serial no."));
	if (!t->listed) {
		write_heading(v, t, "num wide", "memory", _("Memory"));
		write_heading(v, t, "wide", "disk", _("Main disk"));
	}
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		if (has_column(t, fact))
			write_heading(v, t, "wide", NULL, _(fact->label));
	}
	write_heading(v, t, "", "step", _("Stage"));
	write_heading(v, t, "num wide", "date", _(titles[t->kind].date));
	const bool has_shelf = t->kind == TABLE_HERE && !t->is_regional;
	write_heading(v, t, "", has_shelf || t->kind == TABLE_LEFT ? "shelf" : NULL,
		      place_title(t));
	if (titles[t->kind].due)
		write_heading(v, t, "", t->kind == TABLE_LENT ? "due" : NULL,
			      _(titles[t->kind].due));
	if (t->listed)
		write_heading(v, t, "num", NULL, _("Price"));
	html(v, "</tr></thead>\n<tbody>\n");
	const int rc = write_rows(v, t, write_html_row, f);
	ui_table_end(v);
	return rc;
}

/* Writes the cells of `own` that are not NULL, and then the facts of the row, or their titles if
 * `r` is NULL. The first cell already has the model. */
static void write_csv_line(struct visit *v, const char *const own[OWN_COLUMNS_MAX],
			   const struct row *r)
{
	const char *cells[OWN_COLUMNS_MAX + DEVICE_FACTS_MAX + 2];
	char room[DEVICE_FACTS_MAX][NUMBER_TEXT];
	unsigned count = 0;
	for (unsigned i = 0; i < OWN_COLUMNS_MAX; i++) {
		if (own[i])
			cells[count++] = own[i];
	}
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		if (strcmp(fact->name, "model") == 0)
			continue;
		if (r)
			cells[count++] = fact_text(fact, r, v->page.french,
						   room[fact - device_facts]);
		else if (fact->kind == FACT_IS_SIZE)
			cells[count++] = ui_text(_("%s (GB)"), _(fact->label));
		else
			cells[count++] = _(fact->label);
	}
	cells[count++] = r ? r->maker : _("Maker");
	cells[count] = NULL;
	if (r)
		list_csv_row(v, cells);
	else
		list_csv_begin(v, _("devices.csv"), cells);
}

static void write_csv_row(struct visit *v, const struct device_table *t, unsigned i,
			  const struct row *r)
{
	const struct stock_row *left = t->listed ? &t->listed[i] : NULL;
	char price[NUMBER_TEXT] = "", day[TIME_TEXT], back[TIME_TEXT] = "";
	if (left && left->price_cents >= 0)
		snprintf(price, sizeof price, "%u%s%02u", (unsigned)(left->price_cents / 100),
			 v->page.french ? "," : ".", (unsigned)(left->price_cents % 100));
	if (left)
		date_text(left->since_ms, left->zone_minutes, v->page.french, day);
	if (left && left->back_ms)
		date_text(left->back_ms, left->back_zone_minutes, v->page.french, back);
	const char *sale = !left || !left->sale                      ? ""
			   : left->sale == TRAC__SALE__SALE_REPORTED ? _("yes")
								     : _("no");
	const char *date = left ? date_mark(day, left->is_estimated) : r->date;
	const char *more = left ? price : titles[t->kind].due ? r->due : NULL;
	const char *const own[OWN_COLUMNS_MAX] = { r->model,
						   name_at(t, i),
						   r->memory,
						   r->disk,
						   r->step,
						   date,
						   r->place,
						   more,
						   left ? left->donor : r->donor.number,
						   r->donor.name,
						   left ? back : NULL,
						   left ? sale : NULL };
	write_csv_line(v, own, r);
}

static struct device_table part_of(const struct device_table *t, unsigned first, unsigned most)
{
	struct device_table part = *t;
	part.count = t->count - first < most ? t->count - first : most;
	part.device += first;
	if (t->reference)
		part.reference += first;
	if (t->listed)
		part.listed += first;
	if (t->remark)
		part.remark += first;
	return part;
}

/* Each row is searched among all devices of its lookup, so lookups must be short. */
#define EXPORT_ROWS 50

int device_table_export(struct visit *v, const struct device_table *t, struct fault *f)
{
	const char *more = t->listed ? N_("Price") : titles[t->kind].due;
	const char *const own[OWN_COLUMNS_MAX] = {
		_("Model"),
		_("Serial no."),
		_("Memory"),
		_("Main disk"),
		_("Stage"),
		_(titles[t->kind].date),
		place_title(t),
		more ? _(more) : NULL,
		_("Donor"),
		_("Donor's name"),
		t->listed ? _("Back on") : NULL,
		t->listed ? _("Sale counted in the report") : NULL,
	};
	if (!v->out.used)
		write_csv_line(v, own, NULL);
	/* All parts share this connection, so that the schema is read only once. */
	struct texts *typed = typed_open(v->web->c->home);
	int rc = 0;
	for (unsigned first = 0; rc >= 0 && first < t->count; first += EXPORT_ROWS) {
		const struct device_table part = part_of(t, first, EXPORT_ROWS);
		rc = write_rows(v, &part, write_csv_row, f);
	}
	typed_close(typed);
	return rc < 0 ? -1 : 0;
}

/* --- the form around a table --- */

void device_form_begin(struct visit *v)
{
	form_begin(v, "/devices/tray", " class=\"card\" data-checks");
}

void device_form_button(struct visit *v)
{
	html(v,
	     "<p role=\"status\"><b data-one=\"%s\" data-many=\"%s\"></b>&ensp;</p>"
	     "<button class=\"primary\"" ICON("inbox") ">%s</button>",
	     dngettext("trac", "%u selected", "%u selected", 1),
	     dngettext("trac", "%u selected", "%u selected", 2), _("Put on the tray"));
}

int device_card_write(struct visit *v, const struct device_table *t, struct fault *f)
{
	const unsigned skipped = list_skipped(v) < t->count ? list_skipped(v) : 0;
	const struct device_table page = part_of(t, skipped, LIST_PAGE);
	device_form_begin(v);
	html(v, "<div class=\"picked\"><h2>%s</h2>", t->title);
	device_form_button(v);
	html(v, "</div>\n");
	const int rc = device_table_write(v, &page, f) < 0 ? -1 : 0;
	if (t->count > LIST_PAGE)
		list_pager(v, t->count);
	html(v, "</form>\n");
	return rc;
}

int devices_put_on_tray(struct visit *v, char *const *device, unsigned count, struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	const struct query_request q = {
		.home = v->web->c->home, .list = device, .count = count, .is_local = true
	};
	struct query k = { 0 };
	struct fault ignored; /* The devices then keep the numbers that were typed. */
	struct trays all;
	if (count && count <= LOOKUP_LIST_MAX)
		query_run(&k, &q, &ignored);
	int rc = trays_open_own(&all, v->web->c->home, v->who->station, true, f);
	struct tray *mine = rc == 0 ? tray_for(&all, visit_tray_owner(v)) : NULL;
	const enum tray_place place = mine && tray_sleeps(mine, now_ms) ? TRAY_LATE : TRAY_ON;
	if (mine && tray_load(mine) + count > LOOKUP_LIST_MAX)
		rc = fault_set(f, FAULT_LIMIT,
			       "a tray (list of scanned devices) holds at most %d devices: finish "
			       "with the devices on the tray, then empty it",
			       LOOKUP_LIST_MAX);
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		const bool is_unlisted = tray_count(mine, TRAY_DUE)
					 && !tray_find(mine, device[i], true);
		const char *due = is_unlisted
					  ? look_due_as(mine, life_meant(&k.view.lives, device[i]))
					  : NULL;
		rc = tray_put(mine, due ? ui_text("%s", due) : device[i], place, now_ms, f);
	}
	query_clear(&k);
	if (rc == 0)
		rc = trays_save(&all, f);
	trays_close(&all);
	return rc < 0 ? -1 : visit_go(v, "/tray");
}
