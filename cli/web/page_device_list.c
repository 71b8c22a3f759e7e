/* /devices: the devices that are here, lent or gone, with filters, an order and pages. */
#include <stdlib.h>
#include <string.h>

#include "cli/output/text.h"
#include "cli/web/deliveries.h"
#include "cli/web/devices.h"
#include "cli/web/listing.h"
#include "proto/wire/unpack.h"
#include "store/private/placements.h"

#define EXPORT_PART 500
#define EXPORT_MAX 20000
#define SHELVES_SHOWN 60
/* Requests for one page of departures. Each searches the log for about 20 ms. */
#define DEPARTURE_REQUESTS 100
#define COUNT(array) (sizeof(array) / sizeof *(array))

#define VIEW(name) TRAC__DEVICE_VIEW__VIEW_##name
#define VIEWS (VIEW(REPAIR) + 1)

/* In the order of the page. tracd has no list of the expected devices. */
static const struct tab {
	const char *name, *title;
	enum table_kind kind;
	Trac__DeviceView view;
} tabs[] = {
	{ "", N_("At the workshop"), TABLE_HERE, VIEW(HERE) },
	{ "wipe", N_("To wipe"), TABLE_HERE, VIEW(WIPE) },
	{ "work", N_("To prepare"), TABLE_HERE, VIEW(WORK) },
	{ "repair", N_("To repair"), TABLE_HERE, VIEW(REPAIR) },
	{ "ready", N_("Ready to leave"), TABLE_HERE, VIEW(READY) },
	{ "reserved", N_("Reservations"), TABLE_RESERVED, VIEW(RESERVED) },
	{ "lent", N_("On loan"), TABLE_LENT, VIEW(LENT) },
	{ "expected", N_("Awaited"), TABLE_EXPECTED, VIEW(HERE) },
	{ "left", N_("Gone"), TABLE_LEFT, VIEW(LEFT) },
};
/* In the order of DeviceOrder and of DiskFilter. */
static const char *const orders[] = { "date", "model", "serial", "memory",
				      "disk", "step",  "shelf",  "due" };
static const char *const disks[] = { "", "ssd", "hdd", "none" };

static unsigned find_word(const char *const *word, size_t count, const char *text)
{
	for (unsigned i = 0; i < count; i++) {
		if (strcmp(word[i], text) == 0)
			return i;
	}
	return 0;
}

static unsigned read_memory_gb(const char *text)
{
	const unsigned long gb = strtoul(text, NULL, 10);
	return gb < 10000 ? (unsigned)gb : 0;
}

static const struct tab *read_tab(const struct visit *v)
{
	const char *step = *visit_arg(v, "data") ? "wipe" : visit_arg(v, "step");
	for (const struct tab *t = tabs; t < tabs + COUNT(tabs); t++) {
		if (strcmp(t->name, step) == 0)
			return t;
	}
	return tabs;
}

/* Whether the user has sorted or filtered the departures. */
static bool is_arranged(const struct visit *v)
{
	return read_tab(v)->kind == TABLE_LEFT
	       && (*visit_arg(v, "sort") || *visit_arg(v, "type") || *visit_arg(v, "way"));
}

static Trac__DevicesRequest read_request(const struct visit *v)
{
	const int type = word_value(&trac__device_type__descriptor, visit_arg(v, "type"));
	Trac__DevicesRequest q = TRAC__DEVICES_REQUEST__INIT;
	q.has_view = q.has_order = q.has_descending = q.has_skip = q.has_most = true;
	q.has_device_type = q.has_memory_mb = q.has_disk = true;
	q.view = read_tab(v)->view;
	q.order = q.view == TRAC__DEVICE_VIEW__VIEW_LENT && !*visit_arg(v, "sort")
			  ? TRAC__DEVICE_ORDER__ORDER_DUE
			  : (Trac__DeviceOrder)find_word(orders, COUNT(orders),
							 visit_arg(v, "sort"));
	q.descending = *visit_arg(v, "down") != '\0';
	q.device_type = type > 0 ? (uint32_t)type : 0;
	/* Decimal gigabytes, because an inventory reports a little less than the modules have. */
	q.memory_mb = read_memory_gb(visit_arg(v, "memory")) * 1000;
	q.disk = (Trac__DiskFilter)find_word(disks, COUNT(disks), visit_arg(v, "disk"));
	q.shelf = *visit_arg(v, "shelf") ? (char *)visit_arg(v, "shelf") : NULL;
	q.lot = *visit_arg(v, "lot") ? (char *)visit_arg(v, "lot") : NULL;
	q.skip = q.view == TRAC__DEVICE_VIEW__VIEW_LEFT ? 0 : list_skipped(v);
	q.most = is_arranged(v) ? LIST_ROWS_MAX : LIST_PAGE;
	char *end;
	q.log = (uint32_t)strtoul(visit_arg(v, "before"), &end, 10);
	q.has_log = q.has_before = *end == '-';
	q.before = q.has_log ? strtoull(end + 1, NULL, 10) : 0;
	return q;
}

static Trac__Reply *ask_once(const struct visit *v, Trac__DevicesRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_DEVICES;
	request.devices = q;
	Trac__Reply *r = client_ask_once(v->web->c->home, &request, TRAC__REPLY__BODY_DEVICES, f);
	if (!r
	    || (r->devices->n_device == r->devices->n_reference && r->devices->n_device <= q->most
		&& r->devices->n_in_view >= VIEWS))
		return r;
	unpack_free(r);
	fault_set(f, FAULT_PROTOCOL, "tracd returned an incomplete list. Restart tracd");
	return NULL;
}

/* Continues while a part of the log has no departure. */
static Trac__Reply *ask(const struct visit *v, Trac__DevicesRequest q, struct fault *f)
{
	Trac__Reply *r = ask_once(v, &q, f);
	for (unsigned i = 1;
	     r && !r->devices->n_device && r->devices->has_next_log && i < DEPARTURE_REQUESTS;
	     i++) {
		q.has_log = q.has_before = true;
		q.log = r->devices->next_log;
		q.before = r->devices->next_before;
		unpack_free(r);
		r = ask_once(v, &q, f);
	}
	return r;
}

/* Whether tracd refuses a simple list by stage, as versions up to 1.0.0 do. */
static bool is_tracd_older(const struct visit *v)
{
	Trac__DevicesRequest q = TRAC__DEVICES_REQUEST__INIT;
	struct fault f;
	q.has_most = q.has_state = true;
	q.most = 1;
	Trac__Reply *r = ask_once(v, &q, &f);
	const bool is_older = !r && f.code == FAULT_INPUT;
	unpack_free(r);
	return is_older;
}

static struct device_table table_of(const struct visit *v, const Trac__DevicesRequest *q,
				    const Trac__DevicesReply *r)
{
	const struct tab *tab = read_tab(v);
	return (struct device_table){
		.kind = tab->kind,
		.title = _(tab->title),
		.count = (unsigned)r->n_device,
		.device = r->device,
		.reference = r->reference,
		.sort = tab->kind == TABLE_LEFT && !*visit_arg(v, "sort") ? "" : orders[q->order],
		.is_descending = q->descending,
		.type = visit_arg(v, "type"),
		.way = visit_arg(v, "way"),
	};
}

/* --- filters --- */

static const char *memory_label(const char *gb)
{
	struct buffer *out = text_new();
	write_format(out, _("%u GB or more"), read_memory_gb(gb));
	return text_end(out);
}

static const char *disk_label(const char *word)
{
	static const char *const label[] = { N_("Any disk"), N_("SSD or flash"), N_("Hard disk"),
					     N_("No disk") };
	return _(label[find_word(disks, COUNT(disks), word)]);
}

static const char *shelf_label(const char *shelf)
{
	struct buffer *out = text_new();
	write_format(out, _("Shelf %s"), foreign(shelf));
	return text_end(out);
}

static const char *way_label(const char *word)
{
	const struct act_kind *k = act_kind_named(word);
	return k ? lang_plural(k->one, k->many, 2) : _("Other");
}

static const char *lot_label(const char *lot)
{
	return ui_text("%s %s", _("Lot"), foreign(lot));
}

static const char *stage_label(const char *stage)
{
	return ui_text("%s%s%s", _("Stage"), _(": "), foreign(stage));
}

enum { OF_STOCK = 1, OF_DEPARTURES = 2 };

static const struct filter {
	const char *name;
	const char *title; /* NULL: the page does not offer the filter, but shows it if it is set */
	unsigned lists;
	const char *(*label)(const char *value);
	const char *choice[9]; /* none: the shelves that are in use */
} filters[] = {
	{ "type",
	  N_("Type"),
	  OF_STOCK | OF_DEPARTURES,
	  act_type_name,
	  { "laptop", "desktop", "smartphone", "tablet", "screen", "printer", "server",
	    "network_device" } },
	{ "memory", N_("Memory"), OF_STOCK, memory_label, { "4", "8", "16", "32" } },
	{ "disk", N_("Main disk"), OF_STOCK, disk_label, { "ssd", "hdd", "none" } },
	{ "shelf", N_("Shelf"), OF_STOCK, shelf_label, { NULL } },
	{ "lot", NULL, OF_STOCK, lot_label, { NULL } },
	{ "stage", NULL, OF_STOCK, stage_label, { NULL } },
	{ "way",
	  N_("Departure"),
	  OF_DEPARTURES,
	  way_label,
	  { "given", "sold", "lent", "recycled", "other" } },
};

static void write_choice(struct visit *v, const struct filter *filter, const char *value)
{
	html(v, "<a href=\"%s\">%s</a>", list_address(v, filter->name, value),
	     filter->label(value));
}

struct shelves {
	unsigned count;
	char name[SHELVES_SHOWN][SHELF_NAME_MAX + 1];
};

static void add_shelf(void *ctx, const char *shelf)
{
	struct shelves *all = ctx;
	for (unsigned i = 0; i < all->count; i++) {
		if (strcasecmp(all->name[i], shelf) == 0)
			return;
	}
	if (all->count < SHELVES_SHOWN)
		snprintf(all->name[all->count++], sizeof *all->name, "%s", shelf);
}

static int compare_shelves(const void *a, const void *b)
{
	return strverscmp(a, b);
}

static int write_shelves(struct visit *v, const struct filter *filter, struct fault *f)
{
	struct shelves all = { 0 };
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ, f);
	const int rc = db ? placements_each_shelf(db, false, add_shelf, &all, f) : -1;
	private_close(db);
	qsort(all.name, all.count, sizeof *all.name, compare_shelves);
	for (unsigned i = 0; i < all.count; i++)
		write_choice(v, filter, all.name[i]);
	if (!all.count)
		html(v, "<small>%s</small>",
		     _("No shelf is recorded yet. Enter a shelf when you record that a device is "
		       "stored."));
	return rc;
}

static int write_choices(struct visit *v, const struct filter *filter, struct fault *f)
{
	html(v, "<a href=\"%s\"" ICON("chevron-left") "><span class=\"unseen\">%s </span>%s</a>",
	     list_address(v, "", ""), _("Close"), _(filter->title));
	for (const char *const *choice = filter->choice; *choice; choice++)
		write_choice(v, filter, *choice);
	return *filter->choice ? 0 : write_shelves(v, filter, f);
}

static int write_filters(struct visit *v, struct fault *f)
{
	const struct filter *end = filters + COUNT(filters);
	const unsigned list = read_tab(v)->kind == TABLE_LEFT ? OF_DEPARTURES : OF_STOCK;
	for (const struct filter *one = filters; one < end; one++) {
		if (one->title && strcmp(one->name, visit_arg(v, "add")) == 0)
			return write_choices(v, one, f);
	}
	for (const struct filter *one = filters; one < end; one++) {
		const char *value = visit_arg(v, one->name);
		if (!(one->lists & list))
			continue;
		if (*value)
			html(v,
			     "<a href=\"%s\" aria-current=\"true\"" ICON(
				     "x-lg") ">"
					     "<span class=\"unseen\">%s </span>%s</a>",
			     list_address(v, one->name, ""), _("Remove the filter"),
			     one->label(value));
		else if (one->title)
			html(v, "<a href=\"%s\"" ICON("plus-lg") ">%s</a>",
			     list_address(v, "add", one->name), _(one->title));
	}
	return 0;
}

/* --- the page --- */

static void write_tabs(struct visit *v, const Trac__DevicesReply *r)
{
	char number[NUMBER_ROOM];
	html(v, "<nav class=\"tabs many\" aria-label=\"%s\">", _("Stage"));
	for (const struct tab *t = tabs; t < tabs + COUNT(tabs); t++) {
		html(v, "<a href=\"%s\"%s>%s", list_address(v, "step", t->name),
		     t == read_tab(v) ? " aria-current=\"true\"" : "", _(t->title));
		if (t->kind < TABLE_LEFT)
			html(v, " <span class=\"badge\">%s</span>",
			     html_number(&v->page, r->in_view[t->view], number));
		html(v, "</a>\n");
	}
	html(v, "</nav>\n");
}

static void write_older_link(struct visit *v, const Trac__DevicesReply *r, unsigned shown)
{
	const bool is_first = !*visit_arg(v, "before");
	char before[2 * NUMBER_ROOM];
	snprintf(before, sizeof before, "%u-%llu", r->next_log, (unsigned long long)r->next_before);
	html(v, "<nav class=\"picked\" aria-label=\"%s\"><p><b>", _("Pages"));
	html(v, dngettext("trac", "%u device", "%u devices", shown), shown);
	html(v, "</b>");
	if (is_arranged(v) && (r->has_next_log || !is_first))
		html(v,
		     _(" found (this page covers only %u of the devices that left the workshop, so "
		       "other pages may have more matches)"),
		     (unsigned)r->n_device);
	html(v, "</p>");
	if (!is_first)
		html(v, "%s", ui_link("quiet", "", list_address(v, "", ""), _("Newest")));
	if (r->has_next_log)
		html(v, "%s", ui_link("quiet", "", list_address(v, "before", before), _("Older")));
	html(v, "</nav>\n");
}

static int write_list(struct visit *v, const Trac__DevicesRequest *q, const Trac__DevicesReply *r,
		      struct fault *f)
{
	const struct device_table table = table_of(v, q, r);
	struct buffer *export = text_new();
	if (r->found)
		write_format(export,
			     "<a class=\"button wide\" href=\"%s\" download" ICON(
				     "download") ">%s</a>",
			     list_address(v, "csv", "1"), _("Export"));
	ui_head(v, _("Devices"), "", text_end(export));
	device_form_begin(v);
	write_tabs(v, r);
	html(v, "<div class=\"picked\"><nav class=\"chips\" aria-label=\"%s\">", _("Filters"));
	if (write_filters(v, f) < 0)
		return -1;
	html(v, "</nav>");
	if (table.count)
		device_form_button(v);
	html(v, "</div>\n");
	const int shown = table.count ? device_table_write(v, &table, f) : 0;
	if (shown < 0)
		return -1;
	if (!table.count)
		ui_empty(v, ICON("laptop"), _("No device in this list"),
			 r->in_view[q->view] ? _("Remove a filter to see more.") : "");
	if (table.kind == TABLE_LEFT)
		write_older_link(v, r, (unsigned)shown);
	else if (r->found)
		list_pager(v, r->found);
	html(v, "</form>\n");
	return 0;
}

static int write_expected(struct visit *v, const Trac__DevicesReply *r, struct fault *f)
{
	char *device[LIST_PAGE], *source[LIST_PAGE];
	struct device_table table = {
		.kind = TABLE_EXPECTED, .title = _("Awaited"), .device = device, .source = source
	};
	struct deliveries all;
	int rc = deliveries_find(&all, v->web->c->home, f);
	void *at = json_object_iter(all.missing);
	for (unsigned i = 0; at && table.count < LIST_PAGE; i++) {
		device[table.count] = (char *)json_object_iter_key(at);
		source[table.count] = (char *)json_string_value(json_object_iter_value(at));
		table.count += i >= list_skipped(v);
		at = json_object_iter_next(all.missing, at);
	}
	ui_head(v, _("Devices"), "", "");
	device_form_begin(v);
	write_tabs(v, r);
	html(v, "<div class=\"picked\"><p>%s</p>",
	     _("Only recent deliveries are listed here. For older deliveries, open the page of the "
	       "donor."));
	if (table.count)
		device_form_button(v);
	html(v, "</div>\n");
	if (!table.count)
		ui_empty(v, ICON("truck"), _("No device in this list"), "");
	else if (rc == 0 && (rc = device_table_write(v, &table, f)) > 0)
		list_pager(v, json_object_size(all.missing));
	html(v, "</form>\n");
	deliveries_clear(&all);
	return rc < 0 ? -1 : 0;
}

static int export_list(struct visit *v, Trac__DevicesRequest q, struct fault *f)
{
	uint64_t found = 1;
	int rc = 0;
	q.most = EXPORT_PART;
	for (q.skip = 0; rc == 0 && q.skip < found; q.skip += EXPORT_PART) {
		Trac__Reply *r = ask(v, q, f);
		if (!r)
			return -1;
		const struct device_table table = table_of(v, &q, r->devices);
		found = r->devices->found;
		rc = found <= EXPORT_MAX ? device_table_export(v, &table, f)
					 : fault_set(f, FAULT_LIMIT,
						     "a list of more than %d devices cannot be "
						     "exported here: add a filter",
						     EXPORT_MAX);
		unpack_free(r);
	}
	return rc;
}

/* Shows a plain list by stage and lot, which an older tracd can provide. */
static int show_selection(struct visit *v, struct fault *f)
{
	const char *stage = visit_arg(v, "stage"), *lot = visit_arg(v, "lot");
	struct stock_query q = { .stage = -1, .lot = *lot ? lot : NULL, .most = LOOKUP_LIST_MAX };
	char *device[LOOKUP_LIST_MAX], *reference[LOOKUP_LIST_MAX];
	struct device_table table = { .device = device, .reference = reference };
	struct stock s;
	if (*stage && (q.stage = stock_stage(stage, f)) < 0)
		return -1;
	int rc = stock_ask(&s, v->web->c->home, &q, f);
	for (; rc == 0 && table.count < s.count; table.count++) {
		device[table.count] = s.row[table.count].device;
		reference[table.count] = s.row[table.count].reference;
	}
	char title[6 * TEXT_MAX];
	snprintf(title, sizeof title, "%s", foreign(*lot ? lot : stage));
	table.title = *title ? title : _("At the workshop");
	frame_titled(v, _("Devices"));
	ui_note(v, UI_WARN, "",
		_("The software update on this computer is not finished. This list cannot "
		  "be filtered or sorted until tracd is restarted."));
	if (s.found > s.count)
		ui_note(v, UI_PLAIN, "",
			_("The list is incomplete: only the oldest devices are shown."));
	if (rc == 0)
		rc = device_card_write(v, &table, f);
	frame_end(v);
	stock_clear(&s);
	return rc;
}

int devices_show(struct visit *v, struct fault *f)
{
	Trac__DevicesRequest q = read_request(v);
	const char *stage = visit_arg(v, "stage");
	if (*visit_arg(v, "q"))
		return devices_find(v, visit_arg(v, "q"), f);
	const int state = *stage ? stock_stage(stage, f) : 0;
	if (state < 0)
		return -1;
	q.has_state = *stage != '\0';
	q.state = (uint32_t)state;
	if (*visit_arg(v, "csv") && read_tab(v)->kind < TABLE_LEFT)
		return export_list(v, q, f);
	Trac__Reply *r = ask(v, q, f);
	if (!r && f->code == FAULT_INPUT && is_tracd_older(v)) {
		*f = (struct fault){ 0 };
		return show_selection(v, f);
	}
	if (!r)
		return -1;
	frame_begin(v, _("Devices"));
	const int rc = read_tab(v)->kind == TABLE_EXPECTED ? write_expected(v, r->devices, f)
							   : write_list(v, &q, r->devices, f);
	frame_end(v);
	unpack_free(r);
	return rc;
}

int devices_put_checked(struct visit *v, struct fault *f)
{
	char *device[LIST_ROWS_MAX];
	unsigned count = 0;
	if (!v->is_post)
		return visit_go(v, "/devices");
	for (unsigned i = 0; i < v->args.count && count < LIST_ROWS_MAX; i++) {
		if (strcmp(v->args.at[i].name, "device") == 0)
			device[count++] = v->args.at[i].value;
	}
	if (!count)
		return fault_set(f, FAULT_INPUT,
				 "no device is selected. Go back to the list and select some");
	return devices_put_on_tray(v, device, count, f);
}
