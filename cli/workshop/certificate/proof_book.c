/* A proof as a workbook: the figures, what went wrong, and a line for each device. */
#include <stdlib.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/certificate/proof.h"
#include "cli/workshop/documents/book.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"

#define DAY_ROOM 16

/* "2026-03-12" */
static const char *day_of(int64_t ms, int zone_minutes, char out[DAY_ROOM])
{
	struct civil c;
	civil_from_ms(ms, zone_minutes, &c);
	snprintf(out, DAY_ROOM, "%04d-%02d-%02d", (int)c.year % 10000, c.month, c.day);
	return out;
}

/* Of whom and when the workbook is, which stands beside the PDF and may be sent alone. */
static void put_head(struct book *b, const struct donation *p, const struct proof_frame *by)
{
	char subject[2 * TEXT_MAX], day[DAY_ROOM];
	proof_subject(p, by, subject);
	book_row(b, (const char *const []){ _("donor"), subject });
	if (!by->choice.lot && !by->choice.device_count && !by->choice.receipt)
		book_figure(b, _("year"), p->choice.year);
	book_date(b, _("made on"), day_of(by->made_ms, 0, day));
}

static void put_figures(struct book *b, const struct donation *p, const struct proof_frame *by)
{
	if (p->total.announced)
		book_figure(b, _("devices announced"), p->total.announced);
	if (by->waiting)
		book_figure(b, _("rows of the donor's lists that are not yet recorded"), by->waiting);
	book_figure(b, _("devices that arrived"), p->total.arrived);
	if (p->total.arrived_in_year != p->total.arrived)
		book_figure(b, _("devices that arrived in this year"), p->total.arrived_in_year);
	book_figure(b, _("devices with a disk"), p->total.with_disk);
	book_figure(b, _("devices recorded as erased"), p->total.clean);
	book_figure(b, _("devices reused"), p->total.used);
	if (p->total.used_unproved)
		book_figure(b, _("devices reused without a proved erasure"), p->total.used_unproved);
}

static void put_rate(struct book *b, const struct donation *p, const struct proof_frame *by)
{
	if (p->total.under_decree)
		book_figure(b, _("devices reused according to décret n° 2023-266 (A in the reuse "
				 "rate A/B)"), p->total.reused);
	if (by->stock)
		book_figure(b, _("retired devices in stock on 1 January, as declared by the donor "
				 "(the denominator B in the reuse rate A/B)"),
			    by->stock);
}

static void put_troubles(struct book *b, const struct donation *p, bool fr)
{
	struct buffer title;
	buffer_init(&title, 512);
	for (unsigned i = 0; i < TROUBLES; i++) {
		const unsigned count = trouble_count(p, 1u << i);
		if (!count)
			continue;
		trouble_title(p, 1u << i, fr, &title);
		book_figure(b, proof_text(&title), count);
		buffer_reset(&title);
	}
	buffer_clear(&title);
}

/* The day on which the device came, "" if it never did. */
static const char *arrival(const struct donation *p, const struct donor_device *d,
			   char out[DAY_ROOM])
{
	const struct life *l = &p->lives->life[d->life];
	const int at = l->cycle[d->cycle].collected_at;
	if (at < 0 || d->trouble & TROUBLE_ABSENT)
		return "";
	const Trac__Event *e = l->line[at].input->event;
	return day_of(e->time_ms, event_zone(e), out);
}

static const char *yes_or_no(bool yes)
{
	return yes ? _("yes") : _("no");
}

/* Three cells of a line say in which totals it counts. */
static void put_lines(struct book *b, const struct donation *p, bool fr)
{
	struct proof_line *line = malloc(sizeof *line);
	char day[DAY_ROOM];
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		proof_line(p, d, fr, line);
		book_row(b,
			 (const char *const[]){
				 line->cell[CELL_INVENTORY], line->cell[CELL_MODEL], line->serial,
				 arrival(p, d, day), line->cell[CELL_DISKS], line->cell[CELL_FATE],
				 d->has_disk ? yes_or_no(d->outcome == OUTCOME_ERASED) : "",
				 yes_or_no(donor_fate_is_reuse(d->fate)),
				 yes_or_no(donor_counts(d)), line->imeis });
	}
	free(line);
}

int proof_book(const struct donation *p, const struct proof_frame *by, struct buffer *out,
	       struct fault *f)
{
	const struct book_column totals[] = {
		{ _("Figure"), 70, BOOK_TEXT },
		{ _("Devices"), 30, BOOK_TEXT },
		{ NULL, 0, BOOK_TEXT },
	};
	const struct book_column lines[] = {
		{ _("Inventory"), 16, BOOK_TEXT },
		{ _("Device"), 36, BOOK_TEXT },
		{ _("Serial"), 22, BOOK_TEXT },
		{ _("Came on"), 12, BOOK_DATE },
		{ _("Disks"), 48, BOOK_TEXT },
		{ _("Fate"), 44, BOOK_TEXT },
		{ _("Erased"), 10, BOOK_TEXT },
		{ _("Reused or ready"), 16, BOOK_TEXT },
		{ _("Counts for the décret"), 20, BOOK_TEXT },
		{ "IMEI", 32, BOOK_TEXT },
		{ NULL, 0, BOOK_TEXT },
	};
	struct book *b = book_create(_("Proof of erasure and reuse"), by->made_ms);
	if (!b)
		return fault_words(f, FAULT_IO, book_refusal);
	book_table(b, _("Totals"), totals);
	put_head(b, p, by);
	put_figures(b, p, by);
	put_rate(b, p, by);
	put_troubles(b, p, by->french);
	struct buffer claim = { .max = CERTIFICATE_CLAIM_MAX };
	certificate_write_claim(p, by->french, &claim);
	book_row(b, (const char *const []){ proof_text(&claim), "" });
	buffer_clear(&claim);
	book_table(b, _("Device by device"), lines);
	put_lines(b, p, by->french);
	int rc = book_finish(b, out, f);
	book_destroy(b);
	return rc;
}
