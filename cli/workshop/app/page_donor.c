/* The page of one donor: its figures for a year, its lots, and the devices that it must unlock. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/wording/lock.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/donor_page.h"
#include "cli/workshop/report/report.h"
#include "cli/workshop/web/ui.h"
#include "store/private/certificates.h"

#define LOTS_SHOWN 100
#define CERTIFICATES_SHOWN 20
#define COUNT(array) (sizeof(array) / sizeof *(array))
/* Translators are asked for both forms by the name of this macro. */
#define ngettext(one, many) one, many

enum share { HANDED_OVER, READY, IN_WORK, RECYCLED, ABSENT, SHARES };

static const struct {
	const char *class, *title, *one, *many;
} shares[SHARES] = {
	{ "q4", N_("Handed over"), ngettext("%u handed over", "%u handed over") },
	{ "q3", N_("Ready to leave"), ngettext("%u ready", "%u ready") },
	{ "q1", N_("In the workshop"), ngettext("%u in the workshop", "%u in the workshop") },
	{ "other", N_("Recycled or lost"), ngettext("%u recycled or lost", "%u recycled or lost") },
	{ "unknown", N_("Not arrived"), ngettext("%u not arrived", "%u not arrived") },
};

/* The worst first. A device counts for the first that it has. */
static const struct {
	unsigned bits;
	const char *status, *one, *many;
} troubles[] = {
	{ TROUBLE_LEFT | TROUBLE_UNKNOWN, UI_RISK UI_LOUD,
	  ngettext("%u device left without a recorded wipe",
		   "%u devices left without a recorded wipe") },
	{ TROUBLE_FAILED, UI_RISK UI_LOUD, ngettext("%u failed wipe", "%u failed wipes") },
	{ TROUBLE_DOUBT | TROUBLE_LEVEL, UI_RISK,
	  ngettext("%u doubtful or insufficient wipe", "%u doubtful or insufficient wipes") },
	{ TROUBLE_LOST, UI_WARN, ngettext("%u lost or stolen", "%u lost or stolen") },
	{ TROUBLE_DISPUTED, UI_WARN, ngettext("%u disputed", "%u disputed") },
	{ TROUBLE_WAITING, UI_RISK, ngettext("%u to wipe", "%u to wipe") },
	{ TROUBLE_ABSENT, UI_WARN, ngettext("%u not arrived", "%u not arrived") },
	{ TROUBLE_ON_WAY | TROUBLE_BACK | TROUBLE_SERIAL, UI_WARN,
	  ngettext("%u other remark", "%u other remarks") },
};

/* The bar of a lot has fewer parts than the certificate has fates. */
static const enum share share_of[DONOR_FATES] = {
	[DONOR_WITH_USER] = HANDED_OVER, [DONOR_WITH_ORGANISATION] = HANDED_OVER,
	[DONOR_READY] = READY,           [DONOR_IN_WORK] = IN_WORK,
	[DONOR_RETURNED] = IN_WORK,      [DONOR_IN_TRANSIT] = IN_WORK,
	[DONOR_DISMANTLED] = RECYCLED,   [DONOR_WASTE] = RECYCLED,
	[DONOR_REFUSED] = RECYCLED,      [DONOR_LOST] = RECYCLED,
	[DONOR_NOT_ARRIVED] = ABSENT,
};

/* This page shows loose disks together with the devices. */
static unsigned share_size(const struct donor_summary *s, enum share share)
{
	unsigned size = share == IN_WORK ? s->loose : 0;
	for (unsigned fate = 0; fate < DONOR_FATES; fate++)
		size += share_of[fate] == share ? s->fate[fate] : 0;
	return size;
}

static const char *counted(const char *one, const char *many, unsigned count)
{
	struct buffer *out = text_new();
	write_format(out, lang_plural(one, many, count), count);
	return text_end(out);
}

static const char *share_text(const struct donor_summary *s, enum share share)
{
	return counted(shares[share].one, shares[share].many, share_size(s, share));
}

/* Returns NULL if no device counts for that entry of `troubles`. */
static const char *trouble_text(const struct donor_summary *s, unsigned entry)
{
	const unsigned count = donor_count_troubles(s->worst, troubles[entry].bits);
	return count ? counted(troubles[entry].one, troubles[entry].many, count) : NULL;
}

static unsigned year_of(int64_t civil_ms)
{
	struct civil day;
	civil_from_ms(civil_ms, 0, &day);
	return (unsigned)day.year;
}

/* --- the year --- */

static void write_certificate(struct visit *v, const struct donations *d)
{
	/* Only the name finds the devices that were recorded without the number. */
	const bool by_number = *d->key && strcmp(d->key, d->donor.number) == 0;
	char year[NUMBER_ROOM];
	snprintf(year, sizeof year, "%u", d->year);
	form_about(v, "/print/proof", FORM_ONE, "donor",
		   by_number ? d->donor.number : donor_title(&d->donor));
	form_hidden(v, "year", year);
	if (d->donor.type == TRAC__DONOR_TYPE__INDIVIDUAL && d->count > 1)
		form_check(v, "same_person", _("All gifts under this name are from one person"));
	html(v, "<button class=\"primary\"" ICON("file-earmark-check") ">");
	html(v, _("Create the certificate for %s"), year);
	html(v, "</button></form>");
}

/* Returns false if no announced device is missing. */
static bool write_arrival(struct visit *v, const struct donations *d)
{
	unsigned i = 0;
	while (i < d->count
	       && !(d->at[i].trouble & TROUBLE_ABSENT && d->at[i].source == 0
		    && !d->at[i].is_given_up))
		i++;
	if (i < d->count)
		tray_button(v, "donor", *d->donor.number ? d->donor.number : d->donor.name,
			    _("Scan the arrival"));
	return i < d->count;
}

static void write_head(struct visit *v, const struct donations *d, bool has_year)
{
	const struct donor *donor = &d->donor;
	const char *type = word_label(&trac__donor_type__descriptor, donor->type, v->page.french);
	const bool is_private = donor->type == TRAC__DONOR_TYPE__INDIVIDUAL;
	frame_begin(v, donor_title(donor));
	html(v, "<header class=\"head\">%s<div><h1>%s</h1><p><span class=\"capital\">%s</span>",
	     ui_tile("big", is_private ? ICON("person") : ICON("building")),
	     foreign(donor_title(donor)), type ? type : "");
	if (*donor->number)
		html(v, "%s%s %s", type ? " · " : "",
		     *donor->number == 'W'                 ? "RNA"
		     : strlen(donor->number) == SIRET_SIZE ? "SIRET"
							   : "SIREN",
		     donor_number_text(donor));
	html(v, "</p></div><div class=\"actions\">");
	if (!write_arrival(v, d))
		html(v, "%s", ui_link("", ICON("upload"), "/import", _("Import a list")));
	if (has_year)
		write_certificate(v, d);
	html(v, "</div></header>\n");
}

static void write_years(struct visit *v, const struct donations *d)
{
	unsigned first = d->year, last = d->year;
	char text[NUMBER_ROOM];
	for (unsigned i = 0; i < d->count; i++) {
		const unsigned year = year_of(d->at[i].day_ms);
		first = year < first && year >= 2000 ? year : first;
		last = year > last && year < 2100 ? year : last;
	}
	if (first == last)
		return;
	html(v, "<nav class=\"chips\" aria-label=\"%s\">", _("Year"));
	for (unsigned year = last; year >= first; year--) {
		snprintf(text, sizeof text, "%u", year);
		html(v, "<a href=\"%s\"%s>%s</a>", list_address(v, "year", text),
		     year == d->year ? " aria-current=\"true\"" : "", text);
	}
	html(v, "</nav>\n");
}

static void write_figures(struct visit *v, const struct donations *d, const struct donor_summary *s)
{
	html(v, "<ul class=\"figures\">\n<li>");
	const bool has_other_years = s->arrived_in_year != s->arrived;
	html(v, has_other_years ? _("On the certificate for %u") : _("Arrivals for %u"), d->year);
	html(v, " <strong>%u</strong> <small>", s->arrived + s->loose);
	if (has_other_years) {
		html(v, _("of which %s arrived in %u"),
		     ui_text("%u", s->arrived_in_year + s->loose), d->year);
		html(v, "%s", s->announced || s->loose ? " · " : "");
	}
	if (s->announced)
		html(v, dngettext("trac", "%u announced", "%u announced", s->announced),
		     s->announced);
	if (s->loose)
		html(v, "%s%s", s->announced ? " · " : "",
		     counted(ngettext("%u loose disk", "%u loose disks"), s->loose));
	html(v, "</small></li>\n<li>%s <strong>%u</strong> <small>", _("Data erased"),
	     s->clean + s->loose_clean);
	html(v, _("of %u with storage"), s->with_disk + s->loose);
	html(v, "</small></li>\n<li>%s <strong>%u</strong> <small>%s, %s</small></li>\n",
	     _("Devices reused or ready"), s->used, share_text(s, HANDED_OVER),
	     share_text(s, READY));
	html(v, "<li>%s <strong>%u</strong></li>\n</ul>\n", _("Sent to WEEE recycling"),
	     s->fate[DONOR_WASTE]);
}

static void write_troubles(struct visit *v, const struct donor_summary *s)
{
	unsigned written = 0;
	for (unsigned i = 0; i < COUNT(troubles); i++) {
		const char *text = trouble_text(s, i);
		if (!text)
			continue;
		if (!written++)
			html(v, "<div class=\"note warn\"><p><b>%s</b>",
			     _("The certificate will report:"));
		html(v, "%s %s", written > 1 ? "," : "", text);
	}
	if (written)
		html(v, ".</p>%s</div>\n",
		     ui_link("quiet", "", list_address(v, "show", "troubles"),
			     _("Show the devices")));
}

/* --- lots --- */

/* Devices without a lot are grouped by the day of their announcement or arrival. */
static bool is_same_lot(const struct donor_row *a, const struct donor_row *b)
{
	return strcmp(a->lot, b->lot) == 0
	       && (*a->lot || a->listed_ms / INT64_C(86400000) == b->listed_ms / INT64_C(86400000));
}

static int compare_newest_first(const void *left, const void *right)
{
	const struct donor_row *a = left, *b = right;
	if (a->day_ms / INT64_C(86400000) != b->day_ms / INT64_C(86400000))
		return a->day_ms > b->day_ms ? -1 : 1;
	return strcmp(a->device, b->device);
}

static void write_progress(struct visit *v, const struct donor_summary *s)
{
	const unsigned total = s->arrived + s->loose + s->fate[DONOR_NOT_ARRIVED];
	unsigned before = 0;
	html(v, "<svg class=\"bar\" height=\"16\" aria-hidden=\"true\">");
	for (unsigned i = 0; i < SHARES; i++) {
		const unsigned size = share_size(s, i);
		if (size)
			html(v, "<rect class=\"%s\" x=\"%u%%\" width=\"%u%%\" height=\"16\"/>",
			     shares[i].class, before * 100 / total,
			     (before + size) * 100 / total - before * 100 / total);
		before += size;
	}
	html(v, "</svg><small>");
	for (unsigned i = 0, written = 0; i < SHARES; i++) {
		if (share_size(s, i))
			html(v, "%s%s", written++ ? " · " : "", share_text(s, i));
	}
	html(v, "</small>");
}

static const char *lot_badge(const struct donor_summary *s)
{
	if (!s->arrived && !s->loose)
		return ui_badge(UI_PLAIN, ICON("truck"), _("Expected"));
	for (unsigned i = 0; i < COUNT(troubles); i++) {
		const char *text = trouble_text(s, i);
		if (text)
			return ui_badge(troubles[i].status, "", text);
	}
	const bool is_open = share_size(s, READY) || share_size(s, IN_WORK);
	return is_open ? "" : ui_badge(UI_OK, "", _("Finished"));
}

static void write_number(struct visit *v, const char *class, bool is_known, unsigned number)
{
	html(v, is_known ? "<td class=\"%s\">%u</td>" : "<td class=\"%s\">–</td>", class, number);
}

/* `arrival` is the last one of the lot, or NULL. */
static void write_lot(struct visit *v, const struct donor_row *newest,
		      const struct donor_row *arrival, const struct donor_summary *s)
{
	char iso[NUMBER_ROOM];
	html(v, "<tr><th scope=\"row\"><a href=\"%s\">%s</a> <small>",
	     *newest->lot ? list_address(v, "lot", newest->lot)
			  : list_address(v, "day", html_iso_day(newest->listed_ms, iso)),
	     *newest->lot ? foreign(newest->lot)
			  : ui_text(_("Lot of %s"), ui_day(newest->listed_ms, 0)));
	html(v, newest->has_arrived ? _("Received on %s") : _("Announced on %s"),
	     ui_day(newest->day_ms, 0));
	html(v, "</small></th>");
	write_number(v, "num wide", s->announced, s->announced);
	write_number(v, "num", s->arrived + s->loose, s->arrived + s->loose);
	write_number(v, "num wide", s->with_disk + s->loose, s->clean + s->loose_clean);
	html(v, "<td class=\"wide\">");
	write_progress(v, s);
	html(v, "</td><td>%s", lot_badge(s));
	if (arrival)
		html(v, " <a class=\"button quiet\" href=\"/receipt?donor=%s&amp;%s=%s\">%s</a>",
		     coded(v->rest), *arrival->lot ? "lot" : "day",
		     *arrival->lot ? coded(arrival->lot) : html_iso_day(arrival->day_ms, iso),
		     _("Receipt…"));
	html(v, "</td></tr>\n");
}

static void write_lots_head(struct visit *v)
{
	struct buffer *legend = text_new();
	write_format(legend, "<ul class=\"legend wide\">");
	for (unsigned i = 0; i < SHARES; i++)
		write_format(legend,
			     "<li><svg width=\"14\" height=\"14\" aria-hidden=\"true\">"
			     "<rect class=\"%s\" x=\".5\" y=\".5\" width=\"13\" height=\"13\" "
			     "rx=\"3\"/></svg>%s</li>",
			     shares[i].class, _(shares[i].title));
	write_format(legend, "</ul>");
	html(v, "<svg class=\"unseen\" aria-hidden=\"true\"><pattern id=\"hatch\" width=\"6\" "
		"height=\"6\" patternUnits=\"userSpaceOnUse\" patternTransform=\"rotate(45)\">"
		"<path d=\"M3 0v6\"/></pattern></svg>\n");
	ui_card_begin(v, _("Lots"), text_end(legend));
	list_table_begin(v, _("Lots of this donor"));
	html(v,
	     "<th scope=\"col\">%s</th><th scope=\"col\" class=\"num wide\">%s</th>"
	     "<th scope=\"col\" class=\"num\">%s</th><th scope=\"col\" class=\"num wide\">%s</th>"
	     "<th scope=\"col\" class=\"wide\">%s</th><th scope=\"col\">%s</th>"
	     "</tr></thead>\n<tbody>\n",
	     _("Lot"), _("Devices announced"), _("Devices arrived"),
	     dngettext("trac", "Wiped", "Wiped", 2), _("Progress"), _("Remark"));
}

static void write_lots(struct visit *v, const struct donations *d)
{
	bool *is_done = calloc(d->count + 1, sizeof *is_done);
	unsigned lots = 0;
	write_lots_head(v);
	for (unsigned i = 0; i < d->count; i++) {
		struct donor_summary s = { 0 };
		const struct donor_row *arrival = NULL;
		/* The lots of earlier years are shown as long as the table is short. */
		if (is_done[i] || (lots >= LOTS_SHOWN && !d->at[i].is_in_year))
			continue;
		for (unsigned k = 0; k < d->count; k++) {
			if (is_done[k] || !is_same_lot(&d->at[i], &d->at[k]))
				continue;
			donor_summary_add(&s, &d->at[k].summary);
			arrival = !arrival && d->at[k].has_arrived ? &d->at[k] : arrival;
			is_done[k] = true;
		}
		write_lot(v, &d->at[i], arrival, &s);
		lots++;
	}
	ui_table_end(v);
	ui_card_end(v);
	free(is_done);
}

/* --- locks --- */

static const char *lock_names(const struct visit *v, const struct donor_row *one)
{
	struct buffer *out = text_new();
	locks_write(one->locks, v->page.french, out);
	return text_end(out);
}

static void export_locks(struct visit *v, const struct donations *d)
{
	list_csv_begin(v, _("to-unlock.csv"),
		       (const char *const[]){ _("Serial no."), _("Model"), _("Lock"), NULL });
	for (const struct donor_row *one = d->at; one < d->at + d->count; one++) {
		if (one->locks)
			list_csv_row(v, (const char *const[]){ one->device, one->model,
							       lock_names(v, one), NULL });
	}
}

static void show_locks(struct visit *v, const struct donations *d)
{
	struct buffer *line = text_new(), *actions = text_new();
	write_format(line, "<a href=\"%s\">%s</a>", donor_path(&d->donor),
		     foreign(donor_title(&d->donor)));
	write_format(actions,
		     "<a class=\"button\" href=\"%s\" download" ICON(
			     "download") ">%s</a>"
					 "<button class=\"primary\" data-print" ICON(
						 "printer") ">%s</button>",
		     list_address(v, "csv", "1"), _("Download"), _("Print"));
	frame_begin(v, _("Devices to unlock"));
	ui_head(v, _("Devices to unlock"), text_end(line), text_end(actions));
	html(v, "<div class=\"card\"><p>%s</p>\n",
	     _("These devices cannot be reused until they are unlocked. Only the donor can release "
	       "the locks."));
	list_table_begin(v, _("Devices to unlock"));
	html(v,
	     "<th scope=\"col\">%s</th><th scope=\"col\">%s</th><th scope=\"col\">%s</th></tr>"
	     "</thead>\n<tbody>\n",
	     _("Serial no."), _("Model"), _("Lock"));
	for (const struct donor_row *one = d->at; one < d->at + d->count; one++) {
		if (one->locks)
			html(v,
			     "<tr><th scope=\"row\"><code>%s</code></th>"
			     "<td>%s</td><td>%s</td></tr>\n",
			     device_link(one->device, ""), *one->model ? foreign(one->model) : "–",
			     lock_names(v, one));
	}
	ui_table_end(v);
	html(v, "</div>\n");
	frame_end(v);
}

/* --- the page --- */

static void write_locked(struct visit *v, const struct donations *d)
{
	unsigned locked = 0;
	for (unsigned i = 0; i < d->count; i++)
		locked += d->at[i].locks != 0;
	if (locked)
		html(v, "<div class=\"note\"" ICON("key") "><p>%s</p>%s</div>\n",
		     counted(ngettext("%u device is locked: only the donor can release it.",
				      "%u devices are locked: only the donor can release them."),
			     locked),
		     ui_link("quiet", "", list_address(v, "show", "locks"), _("Show the list")));
}

static int compare_years(const void *left, const void *right)
{
	const struct certificate_row *a = left, *b = right;
	return (a->year < b->year) - (a->year > b->year);
}

/* A certificate that is older than the donor's number is stored under the key of its name. */
static int list_certificates(const char *home, const struct donor *d,
			     struct certificate_row row[CERTIFICATES_SHOWN], struct fault *f)
{
	struct donor_names names;
	struct people book;
	struct private_db *db = donor_list_names(home, d, &names, f) < 0
					? NULL
					: private_open(home, PRIVATE_READ, f);
	int count = db ? certificates_list(db, d->number, row, CERTIFICATES_SHOWN, f) : -1;
	char key[CERTIFICATE_KEY_SIZE], before[CERTIFICATE_KEY_SIZE] = "";
	people_open(&book, home);
	for (unsigned i = 0; count >= 0 && i < names.count; i++) {
		const struct people_row *one = people_find(&book, names.name[i]);
		certificate_key(one ? one->code : "", names.name[i], key);
		const int more = strcmp(key, before) == 0
					 ? 0
					 : certificates_list(db, key, row + count,
							     CERTIFICATES_SHOWN - count, f);
		count = more < 0 ? -1 : count + more;
		memcpy(before, key, sizeof before);
	}
	people_close(&book);
	private_close(db);
	if (count > 1)
		qsort(row, (size_t)count, sizeof *row, compare_years);
	return count;
}

static void write_past_certificates(struct visit *v, const struct donor *d)
{
	struct certificate_row row[CERTIFICATES_SHOWN];
	struct fault f;
	const int count = list_certificates(v->web->c->home, d, row, &f);
	if (count < 0)
		frame_note(v, UI_WARN, visit_fault(v, &f));
	if (count <= 0)
		return;
	ui_card_begin(v, _("Certificates already created"), "");
	html(v, "<ul class=\"rows\">\n");
	for (const struct certificate_row *r = row; r < row + count; r++) {
		const char *year = ui_text("%u", r->year);
		const char *devices = counted(ngettext("%u device", "%u devices"), r->devices);
		ui_row_begin(v, ui_tile(UI_PLAIN, ICON("file-earmark-check")),
			     list_address(v, "year", year), ui_text("%s %s", _("Year"), year),
			     ui_text(_("Created on %s · %s"), ui_local_day(r->time_ms), devices));
		ui_row_end(v);
	}
	html(v, "</ul>\n");
	ui_card_end(v);
}

static void write_record(struct visit *v, const struct donor *d, bool is_incomplete)
{
	if (is_incomplete)
		ui_card_begin(v, *d->name ? _("Add the SIRET of this donor") : _("Name this donor"),
			      "");
	else
		html(v, "<details id=\"donor\"%s><summary>%s</summary><div class=\"card\">",
		     *visit_arg(v, "correct") ? " open" : "", _("Change the name or type"));
	donor_form_write(v, d);
	html(v, "%s\n", is_incomplete ? "</section>" : "</div></details>");
}

static void show_overview(struct visit *v, const struct donations *d)
{
	const struct donor *donor = &d->donor;
	struct donor_summary year = d->unlisted;
	for (unsigned i = 0; i < d->count; i++) {
		if (d->at[i].is_in_year)
			donor_summary_add(&year, &d->at[i].summary);
	}
	write_head(v, d, year.arrived + year.loose + year.announced > 0);
	struct buffer *reach = text_new();
	reach_write(&d->reach, reach);
	if (reach->used && !d->reach.kept)
		ui_note(v, UI_PLAIN, "", foreign(text_end(reach)));
	if (d->is_cut)
		ui_note(v, UI_WARN, "",
			_("This donor has more devices than this page can count, so the totals "
			  "omit the oldest devices."));
	write_years(v, d);
	write_figures(v, d, &year);
	write_troubles(v, &year);
	write_locked(v, d);
	if (d->count)
		write_lots(v, d);
	write_past_certificates(v, donor);
	const bool is_private = donor->type == TRAC__DONOR_TYPE__INDIVIDUAL;
	write_record(v, donor, !*donor->name || !(*donor->number || is_private));
	frame_end(v);
}

static bool is_selected(const struct visit *v, const struct donor_row *one)
{
	char day[NUMBER_ROOM];
	if (*visit_arg(v, "lot"))
		return strcmp(one->lot, visit_arg(v, "lot")) == 0;
	if (*visit_arg(v, "day"))
		return !*one->lot
		       && strcmp(html_iso_day(one->listed_ms, day), visit_arg(v, "day")) == 0;
	return one->is_in_year && one->trouble;
}

static int show_selection(struct visit *v, const struct donations *d, struct fault *f)
{
	char **device = calloc(d->count + 1, sizeof *device), title[6 * TEXT_MAX];
	struct device_table table = { .title = title, .device = device };
	for (unsigned i = 0; i < d->count; i++) {
		if (is_selected(v, &d->at[i]))
			device[table.count++] = d->at[i].device;
	}
	snprintf(title, sizeof title, "%s",
		 *visit_arg(v, "show")  ? _("Problems that the certificate will report")
		 : *visit_arg(v, "lot") ? foreign(visit_arg(v, "lot"))
					: _("Without a lot name"));
	frame_begin(v, donor_title(&d->donor));
	ui_head(v, foreign(donor_title(&d->donor)), "",
		ui_link("", ICON("chevron-left"), donor_path(&d->donor), _("Back to the donor")));
	const int rc = device_card_write(v, &table, f);
	frame_end(v);
	free(device);
	return rc;
}

/* Without a choice, the year is that of the report, or else that of the last donation. */
static int ask_year(const struct visit *v, const struct donor *donor, struct donations *d,
		    struct fault *f)
{
	const unsigned long asked = strtoul(visit_arg(v, "year"), NULL, 10);
	const bool is_chosen = asked >= 2000 && asked < 2100;
	unsigned year = is_chosen ? (unsigned)asked : report_default_year();
	if (donations_ask(d, v->web->c->home, donor, year, f) < 0)
		return -1;
	year = 0;
	for (unsigned i = 0; i < d->count; i++) {
		if (d->at[i].is_in_year || is_chosen)
			return 0;
		year = year_of(d->at[i].day_ms) > year ? year_of(d->at[i].day_ms) : year;
	}
	if (!year)
		return 0;
	donations_clear(d);
	return donations_ask(d, v->web->c->home, donor, year, f);
}

int donor_show(struct visit *v, struct fault *f)
{
	const bool wants_locks = strcmp(visit_arg(v, "show"), "locks") == 0;
	struct donations d = { 0 };
	struct donor donor;
	int rc = donor_find(v->web->c->home, v->rest, &donor, f);
	if (rc == 0)
		rc = ask_year(v, &donor, &d, f);
	if (d.count > 1)
		qsort(d.at, d.count, sizeof *d.at, compare_newest_first);
	if (rc == 0 && !d.count && !d.unlisted.announced && !(*donor.name && *donor.number))
		rc = fault_set(
			f, FAULT_ABSENT,
			"no device here came from \"%s\". Choose a donor from the list of donors",
			donor_title(&donor));
	else if (rc == 0 && wants_locks)
		(*visit_arg(v, "csv") ? export_locks : show_locks)(v, &d);
	else if (rc == 0 && (*visit_arg(v, "show") || *visit_arg(v, "lot") || *visit_arg(v, "day")))
		rc = show_selection(v, &d, f);
	else if (rc == 0)
		show_overview(v, &d);
	donations_clear(&d);
	return rc;
}
