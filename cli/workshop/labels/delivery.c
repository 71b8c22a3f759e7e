/* A delivery note, which goes with devices to a buyer or another workshop. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/actions/actions.h"
#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/labels/labels.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/private/placements.h"

#define TEXT_SIZE 10
/* A note with more devices has a table in small print. */
#define LARGE_ROWS_MAX 10
#define FRAME_HEIGHT_MM 32
/* Longer ones are lifetimes. */
#define WARRANTY_MAX 120

struct delivery {
	const struct delivery_request *request;
	struct proof_choice choice;
	struct query query;
	struct donation all;
	const char *to;                    /* borrowed; "": left to be written */
	char extras[EXTRAS_MAX + 1];       /* the things without a serial number */
	uint64_t warranty;                 /* months, where nothing is recorded; 0: none */
	unsigned unclean;                  /* devices on whose disks data may be left */
	char (*price)[NUMBER_TEXT];        /* Each device has one text. */
	unsigned loans;                /* These devices are lent or rented out. */
	bool omits_name;               /* The fonts cannot print the recipient's name. */
	bool has_sale;
	uint64_t price_cents;              /* This is the sum of the known prices. */
	unsigned unpriced;                 /* These sales have no known price. */
};

/* --- one device --- */

/* "24 months", as it was recorded, else as given. */
static void put_warranty(const struct delivery *d, const struct donor_device *at,
			 struct buffer *out)
{
	const uint64_t recorded = warranty_months(&d->all.lives->life[at->life], at->cycle);
	const uint64_t months = recorded ? recorded : d->warranty;
	if (d->loans && months)
		write_format(out, "%s%s", _("Warranty"), _(": "));
	if (months)
		write_format(out, dngettext("trac", "%u month", "%u months", months),
			     (unsigned)months);
	else
		write_format(out, "-");
}

/* Appends the kind and the end of a loan. An unknown end is left to be written by hand. */
static int put_loan(const struct delivery *d, const struct life *l, struct buffer *out,
		    struct fault *f)
{
	const Trac__Event *e = life_loan(l)->event;
	char lent_on[TIME_TEXT], end[TIME_TEXT] = "..................";
	struct placement p;
	struct civil due;
	if (action_find_placement(d->request->home, l, "", &p, f) < 0)
		return -1;
	/* A loan from the command line has no placement, so this may be that of an earlier one. */
	date_text(e->time_ms, event_zone(e), false, lent_on);
	if (strcmp(p.due, lent_on) >= 0 && civil_parse(p.due, 0, &due) == 0)
		date_text(civil_to_ms(&due), 0, d->request->french, end);
	write_format(out, e->made_available->mode == TRAC__MODE__RENTAL ? _("Rental until %s")
									: _("Loan until %s"), end);
	return 0;
}

/* The label that a workshop has stuck on it. */
static const char *label_of(const struct life *l)
{
	for (unsigned k = 0; k < l->ident_count; k++) {
		if (l->ident[k].kind == TRAC__IDENTIFIER_KIND__LABEL && !l->ident[k].junk)
			return l->ident[k].value;
	}
	return "-";
}

static bool has_label(const struct delivery *d)
{
	for (unsigned k = 0; k < d->all.count; k++) {
		if (strcmp(label_of(&d->all.lives->life[d->all.device[k].life]), "-") != 0)
			return true;
	}
	return false;
}

static bool is_unclean(const struct donor_device *at)
{
	return at->has_disk && !at->clean;
}

/* The event by which the device has left; NULL: it is still here. */
static const Trac__Event *departure_of(const struct life *l)
{
	const bool has_left = l->state == STATE_DISTRIBUTED || l->state == STATE_IN_TRANSFER;
	const uint64_t kinds = EVENT_KIND(MADE_AVAILABLE) | EVENT_KIND(TRANSFER_SENT);
	const struct life_line *last = has_left ? life_find_last(l, ANY_CYCLE, kinds) : NULL;
	return last ? last->input->event : NULL;
}

/* Writes the price of a device, and adds it to the total. A hand-back after a repair is no sale. */
static int add_price(struct delivery *d, const struct life *l, char out[NUMBER_TEXT],
		     struct fault *f)
{
	const struct life_line *last = life_hand_over(l, l->cycle_count - 1);
	const Trac__Event *e = last ? last->input->event : NULL;
	Trac__Event *details = NULL;
	snprintf(out, NUMBER_TEXT, "-");
	if (!e || e != departure_of(l))
		return 0;
	/* The log does not even show that a household has bought the device. */
	if (!e->made_available->has_mode
	    && parties_read_hand_over(d->request->home, e, &details, f) < 0)
		return -1;
	const Trac__MadeAvailable *b = (details ? details : e)->made_available;
	if (mode_is_sale(b->mode)) {
		if (b->has_price_cents)
			euros_text(b->price_cents, d->request->french, out);
		else
			snprintf(out, NUMBER_TEXT, "%s", _("unknown"));
		d->has_sale = true;
		d->price_cents += b->price_cents;
		d->unpriced += !b->has_price_cents;
	}
	unpack_free(details);
	return 0;
}

static int read_prices(struct delivery *d, struct fault *f)
{
	d->price = calloc(d->all.count, sizeof *d->price);
	for (unsigned k = 0; k < d->all.count; k++) {
		if (add_price(d, &d->all.lives->life[d->all.device[k].life], d->price[k], f) < 0)
			return -1;
	}
	return 0;
}

static int put_devices(struct delivery *d, struct pdf *pdf, struct fault *f)
{
	const bool is_sale = d->has_sale;
	const bool has_labels = has_label(d);
	const unsigned spare_mm = (has_labels ? 0 : 27) + (is_sale ? 0 : 23);
	const char *terms = d->loans ? _("Terms") : _("Warranty");
	struct pdf_column column[7] = { { _("Device"), 30 + spare_mm / 3 }, { _("Serial"), 32 } };
	unsigned columns = 2;
	if (has_labels)
		column[columns++] = (struct pdf_column){ _("Label"), 27 };
	column[columns++] = (struct pdf_column){ _("Disks"), 38 + spare_mm / 2 };
	column[columns++] = (struct pdf_column){ terms,
						 20 + spare_mm - spare_mm / 3 - spare_mm / 2 };
	if (is_sale)
		column[columns] = (struct pdf_column){ _("Price"), 23 };
	char price[NUMBER_TEXT];
	struct proof_line *line = malloc(sizeof *line);
	int rc = 0;
	(d->all.count <= LARGE_ROWS_MAX ? pdf_table_large : pdf_table)(pdf, column);
	for (unsigned k = 0; rc == 0 && k < d->all.count; k++) {
		const struct donor_device *at = &d->all.device[k];
		struct buffer warranty;
		proof_line(&d->all, at, d->request->french, line);
		buffer_init(&warranty, 80);
		if (life_loan(&d->all.lives->life[at->life]))
			rc = put_loan(d, &d->all.lives->life[at->life], &warranty, f);
		else
			put_warranty(d, at, &warranty);
		const char *cell[6] = { line->cell[CELL_MODEL], line->cell[CELL_SERIAL] };
		unsigned n = 2;
		if (has_labels)
			cell[n++] = label_of(&d->all.lives->life[at->life]);
		cell[n++] = line->cell[CELL_DISKS];
		cell[n++] = proof_text(&warranty);
		cell[n] = d->price[k];
		d->unclean += is_unclean(at);
		(is_unclean(at) ? pdf_row_strong : pdf_row)(pdf, cell);
		buffer_clear(&warranty);
	}
	pdf_table_end(pdf);
	pdf_small(pdf, "%s", _("This note covers only the disks that it lists."));
	if (*d->extras) {
		pdf_size(pdf, TEXT_SIZE);
		pdf_text(pdf, _("Also included, without a serial number: %s"), d->extras);
	}
	if (is_sale && !d->unpriced) {
		pdf_size(pdf, TEXT_SIZE);
		pdf_text(pdf, _("Total price: %s"), euros_text(d->price_cents, d->request->french, price));
	}
	if (d->loans) {
		pdf_size(pdf, TEXT_SIZE);
		pdf_text(pdf, "%s", _("Lent or rented devices must be returned by the date shown."));
	}
	free(line);
	return rc;
}

/* --- the page --- */

/* The day on which the last of the devices left, or today if one is still here. */
static const char *delivery_day(const struct delivery *d, char out[TIME_TEXT])
{
	const int64_t now = clock_now_ms();
	const Trac__Event *last = NULL;
	for (unsigned k = 0; k < d->all.count; k++) {
		const Trac__Event *e = departure_of(&d->all.lives->life[d->all.device[k].life]);
		if (!e) {
			last = NULL;
			break;
		}
		last = last && last->time_ms > e->time_ms ? last : e;
	}
	return last ? event_day_text(last, d->request->french, out)
		    : date_text(now, clock_zone(now), d->request->french, out);
}

/* Counts the loans and rentals. Returns true if every device is lent. */
static bool read_loans(struct delivery *d)
{
	unsigned lent = 0;
	for (unsigned k = 0; k < d->all.count; k++) {
		const struct life_input *at = life_loan(&d->all.lives->life[d->all.device[k].life]);
		d->loans += at != NULL;
		lent += at && at->event->made_available->mode == TRAC__MODE__LOAN;
	}
	return lent == d->all.count;
}

static int draw(struct delivery *d, struct buffer *out, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1] = "", date[TIME_TEXT], count[NUMBER_TEXT];
	const char *title = read_loans(d) ? _("Loan note") : _("Delivery note");
	struct pdf *pdf = pdf_create(title, d->request->french);
	home_member(d->request->home, member);
	const struct member *m = registry_by_name(d->query.view.bundle.registry, member);
	const char *from = m && *m->title ? m->title : member;
	certificate_put_letterhead(pdf, &d->query.view.bundle, member, title);
	pdf_size(pdf, TEXT_SIZE);
	pdf_text(pdf, _("From: %s"), from);
	pdf_text(pdf, _("To: %s"), *d->to ? d->to : "........................................");
	pdf_text(pdf, _("Date: %s"), delivery_day(d, date));
	if (d->choice.choice.lot) {
		struct texts *typed = typed_open(d->request->home);
		char lot[TYPED_LOT_SIZE];
		typed_say_lot(typed, d->choice.choice.lot, lot);
		pdf_text(pdf, _("Lot: %s"), lot);
		typed_close(typed);
	}
	pdf_text(pdf, _("Devices: %s"), number_text(d->all.count, d->request->french, count));
	certificate_put_reach(pdf, from, &d->query.view.reach);
	pdf_space(pdf);
	int rc = put_devices(d, pdf, f);
	pdf_sink(pdf, FRAME_HEIGHT_MM + 8);
	pdf_frames(pdf, (const char *const []){ _("Handed over by: name, date, signature"),
						 _("Received by: name, date, signature"), NULL },
		   FRAME_HEIGHT_MM);
	if (rc == 0)
		rc = pdf_finish(pdf, title, out, f);
	pdf_destroy(pdf);
	return rc;
}

/* --- which devices --- */

static int choose(struct delivery *d, struct fault *f)
{
	struct donor_choice *c = &d->choice.choice;
	const struct choice_request *r = &d->request->devices;
	const char *months = d->request->warranty, *to = d->request->to;
	const int ways = !!r->lot + !!r->list + !!r->act + (r->device_count > 0);
	if (!ways)
		return fault_set(f, FAULT_USAGE, "no devices were specified. Run trac delivery "
						 "SERIAL..., or use --lot LOT or --devices FILE");
	if (ways > 1)
		return fault_set(f, FAULT_USAGE, "the devices were specified in two ways. Use only "
						 "one of: serial numbers, --lot, --devices");
	if ((months && choice_number("warranty", months, 1, WARRANTY_MAX, &d->warranty, f) < 0)
	    || choice_read(&d->choice, r, d->request->home, f) < 0)
		return -1;
	c->year = 0;
	c->for_next = true;
	d->to = to && *to ? to : d->choice.known;
	if (strlen(d->to) > TEXT_MAX || !text_is_clean(d->to, strlen(d->to)))
		return fault_set(f, FAULT_USAGE, MESSAGE_RECIPIENT_LENGTH, TEXT_MAX);
	return 0;
}

/* Without a typed name, the note is made out to the person who has received all the devices. */
static int find_recipient(struct delivery *d, struct fault *f)
{
	for (unsigned k = 0; (!*d->to || k) && k < d->all.count; k++) {
		const Trac__Event *e = departure_of(&d->all.lives->life[d->all.device[k].life]);
		Trac__Event *typed = NULL;
		if (e && parties_read_hand_over(d->request->home, e, &typed, f) < 0)
			return -1;
		const char *name = parties_recipient_name(typed);
		const bool is_same = name && (!k || !strcmp(name, d->choice.known));
		snprintf(d->choice.known, sizeof d->choice.known, "%s", is_same ? name : "");
		d->to = d->choice.known;
		unpack_free(typed);
	}
	d->omits_name = !pdf_can_print(d->to, pdf_has_unicode_font());
	if (d->omits_name)
		d->to = "";
	return 0;
}

static int find_extras(struct delivery *d, struct fault *f)
{
	const char *extras = d->request->extras, *action = d->request->devices.act;
	struct activity list = { .home = d->request->home };
	int rc = form_check_extras(extras, f);
	if (rc == 0 && !extras && action)
		rc = activity_open(&list, action, f);
	if (list.count)
		extras = fields_value(&list.at->answers, ANSWER_EXTRAS);
	snprintf(d->extras, sizeof d->extras, "%s", extras ? extras : "");
	activity_clear(&list);
	return rc < 0 ? -1 : 0;
}

static int delivery_find(struct delivery *d, struct fault *f)
{
	if (choice_ask(&d->choice, d->request->home, &d->query, f) < 0
	    || view_find_missing_reports(&d->query.view, f) < 0
	    || proof_collect(&d->query, &d->choice.choice, &d->all, f) < 0)
		return -1;
	if (d->query.view.bundle.message->cut)
		return fault_set(f, FAULT_LIMIT, "these devices have too many events for one "
						 "delivery note. Split them into several notes");
	if (!d->all.count)
		return fault_set(f, FAULT_ABSENT, "this node knows no device that matches your "
						  "selection (%s). Check the selection with trac "
						  "lot or trac search",
						  d->choice.label);
	return choice_check_complete(&d->choice, &d->all, f);
}

const char *delivery_warning(uint64_t count, bool french, char out[DELIVERY_WARNING])
{
	char n[NUMBER_TEXT];
	snprintf(out, DELIVERY_WARNING,
		 dngettext("trac", "%s device has a disk that is not proved erased: do not hand it over",
			   "%s devices have disks that are not proved erased: do not hand them over",
			   count), number_text(count, french, n));
	return out;
}

const char *delivery_name_advice(void)
{
	return _("The recipient's name has characters that cannot be printed. Write it on the "
		 "note by hand.");
}

json_t *delivery_json(const struct delivery_note *note)
{
	json_t *all = json_pack("{s:o, s:i, s:i}", "pdf", json_path(note->path), "devices",
				(int)note->devices, "not_erased", (int)note->not_erased);
	json_object_set_new(all, "name_omitted", json_boolean(note->omits_name));
	reach_json(&note->reach, all);
	return all;
}

int delivery_make(const struct delivery_request *r, struct delivery_note *out, struct fault *f)
{
	struct delivery *d = calloc(1, sizeof *d);
	struct buffer pdf;
	d->request = r;
	buffer_init(&pdf, PDF_BYTES_MAX);
	int rc = choose(d, f);
	if (rc == 0)
		rc = delivery_find(d, f);
	if (rc == 0)
		rc = find_recipient(d, f);
	if (rc == 0)
		rc = find_extras(d, f);
	if (rc == 0)
		rc = read_prices(d, f);
	if (rc == 0)
		rc = draw(d, r->out ? r->out : &pdf, f);
	if (rc == 0 && !r->out)
		rc = file_write(r->path, (struct span){ pdf.data, pdf.used }, 0600, FILE_REPLACE,
				f);
	*out = (struct delivery_note){ .path = r->path, .devices = d->all.count,
				       .not_erased = d->unclean, .omits_name = d->omits_name,
				       .reach = d->query.view.reach };
	buffer_clear(&pdf);
	donor_clear(&d->all);
	query_clear(&d->query);
	choice_clear(&d->choice);
	free(d->price);
	free(d);
	return rc;
}
