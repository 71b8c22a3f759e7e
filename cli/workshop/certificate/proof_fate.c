/* What became of the devices of a proof, in the words of a donor. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/certificate/proof.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/redaction/erases.h"

/* A donor need not know the steps of a workshop. */
static const char *const fate[DONOR_FATES] = {
	[DONOR_NOT_ARRIVED] = N_("not arrived"),
	[DONOR_IN_WORK] = N_("in progress at the workshop"),
	[DONOR_READY] = N_("ready, at the workshop"),
	[DONOR_IN_TRANSIT] = N_("on the way to another workshop"),
	[DONOR_WITH_USER] = N_("handed over to be used"),
	[DONOR_WITH_ORGANISATION] = N_("handed over to be used"),
	[DONOR_RETURNED] = N_("came back to the workshop"),
	[DONOR_REFUSED] = N_("refused at intake"),
	[DONOR_DISMANTLED] = N_("dismantled for parts"),
	[DONOR_WASTE] = N_("handed over as waste (WEEE)"),
	[DONOR_LOST] = N_("lost or stolen"),
};

#define BAR_STEP 16.0f

bool proof_is_abandoned(const struct donation *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	return (d->fate == DONOR_READY || d->fate == DONOR_IN_WORK || d->fate == DONOR_RETURNED)
	       && d->cycle + 1 == l->cycle_count && life_is_abandoned(l);
}

void proof_put_fates(struct pdf *pdf, const struct donation *p, bool fr)
{
	enum { ABANDONED_READY = DONOR_FATES, ABANDONED, ROWS = ABANDONED };
	static const struct { unsigned fate; const char *label; } row[ROWS] = {
		{ DONOR_WITH_USER, N_("Handed over for a new use") },
		{ DONOR_WITH_ORGANISATION, N_("Handed over to an organisation") },
		{ DONOR_READY, N_("Ready, at the workshop") },
		{ ABANDONED_READY, N_("Ready, at a workshop that has closed or left") },
		{ DONOR_IN_WORK, N_("In progress at the workshop") },
		{ DONOR_RETURNED, N_("Returned to the workshop") },
		{ ABANDONED, N_("At a workshop that has closed or left") },
		{ DONOR_IN_TRANSIT, N_("On the way to another workshop") },
		{ DONOR_DISMANTLED, N_("Dismantled for parts") },
		{ DONOR_WASTE, N_("Handed over as waste (WEEE)") },
		{ DONOR_REFUSED, N_("Refused at intake") },
		{ DONOR_LOST, N_("Reported lost or stolen") },
	};
	const struct pdf_style label = { .size = 10 };
	const struct pdf_style number = { .size = 10, .is_bold = true, .align = PDF_RIGHT };
	const float width = PROOF_COLUMN_X - PDF_MARGIN - 10;
	char n[NUMBER_TEXT], heading[160];
	unsigned total[ABANDONED + 1] = { 0 }, count[ROWS], most = 0, rows = 0;
	memcpy(total, p->total.fate, sizeof p->total.fate);
	for (const struct donor_device *d = p->device; d < p->device + p->count; d++) {
		const bool is_abandoned = d->is_in_year && proof_is_abandoned(p, d);
		total[d->fate] -= is_abandoned;
		total[d->fate == DONOR_READY ? ABANDONED_READY : ABANDONED] += is_abandoned;
	}
	for (unsigned i = 0; i < ROWS; i++) {
		count[i] = total[row[i].fate];
		most = count[i] > most ? count[i] : most;
		rows += count[i] > 0;
	}
	if (!rows)
		return;
	snprintf(heading, sizeof heading, p->total.arrived == 1 ? _("What became of the device")
		 : _("What became of the %s devices"), number_text(p->total.arrived, fr, n));
	pdf_section(pdf, (float)rows * BAR_STEP);
	pdf_column_heading(pdf, PDF_MARGIN, PDF_WIDTH, heading);
	for (unsigned i = 0; i < ROWS; i++) {
		const float top = pdf_y(pdf);
		const float bar = PROOF_COLUMN_WIDTH * (float)count[i] / (float)most;
		if (!count[i])
			continue;
		pdf_write(pdf, &label, PDF_MARGIN, width, _(row[i].label));
		pdf_move(pdf, top);
		pdf_write(pdf, &number, PDF_MARGIN, width, number_text(count[i], fr, n));
		const bool is_reuse = row[i].fate == ABANDONED_READY
				      || donor_fate_is_reuse(row[i].fate);
		pdf_fill(pdf, PROOF_COLUMN_X, top + 1.5f, bar < 1 ? 1 : bar, 10,
			 is_reuse ? 0 : 0.6f);
		pdf_move(pdf, top + BAR_STEP);
	}
}

const char *proof_month(unsigned month)
{
	static const char *const name[] = {
		N_("January"), N_("February"), N_("March"), N_("April"), N_("May"), N_("June"),
		N_("July"), N_("August"), N_("September"), N_("October"), N_("November"),
		N_("December"),
	};
	return month >= 1 && month <= 12 ? _(name[month - 1]) : "?";
}

/* To whom waste went, and by which papers: what a register of waste asks for. */
static void put_waste(const Trac__WeeeHandedOver *b, bool fr, struct buffer *out)
{
	char kilograms[NUMBER_TEXT];
	const char *to = b->recipient ? b->recipient : "";
	const size_t digits = to[strspn(to, "0123456789")] ? 0 : strlen(to);
	/* only the workshop that recorded a code knows the name */
	if (alias_is(to))
		write_format(out, "%s", _(", to a recipient whose name only the sending workshop "
					  "knows"));
	else if (*to)
		write_format(out, digits == 9 ? _(", to SIREN %s") : digits == 14 ? _(", to SIRET %s")
			     : _(", recipient: %s"), to);
	if (b->consignment_note)
		write_format(out, _(", note %s"), b->consignment_note);
	if (b->waste_code)
		write_format(out, _(", waste code %s"), b->waste_code);
	if (b->weight_grams)
		write_format(out, ", %s kg", ratio_text(b->weight_grams, 1000, 1, fr, kilograms));
}

void proof_fate(const struct donation *p, const struct donor_device *d, bool fr,
		struct buffer *out)
{
	const struct life *l = &p->lives->life[d->life];
	unsigned year, month;
	if (proof_is_abandoned(p, d)) {
		write_format(out, "%s", _("at a workshop that has closed or left the network"));
		return;
	}
	if (!d->decided) {
		write_format(out, "%s", _(fate[d->fate]));
		return;
	}
	line_month(d->decided, &year, &month);
	const Trac__Event *e = d->decided->input->event;
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE) {
		write_format(out, "%s, %s %u",
			     cycle_is_sent_back(l, d->cycle) ? _("refused and sent back")
							     : _(fate[d->fate]),
			     proof_month(month), year);
		write_format(out, "%s", e->estimated ? _(" (estimated)") : "");
		if (e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER)
			put_waste(e->weee_handed_over, fr, out);
		return;
	}
	const Trac__MadeAvailable *b = e->made_available;
	/* In French, the label of a loan also means "ready". */
	const char *mode = b->mode == TRAC__MODE__LOAN
				   ? _("on loan")
				   : word_label(&trac__mode__descriptor, (int)b->mode, fr);
	write_format(out, "%s, %s %u", mode ? mode : _("made available"), proof_month(month), year);
	write_format(out, "%s", e->estimated ? _(" (estimated)") : "");
	if (b->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY)
		write_format(out, "%s",
			     _(", to an organisation that passes the device on to a "
			       "user"));
	if (b->department && !strcmp(b->department, DEPARTMENT_ABROAD))
		write_format(out, "%s", _(", abroad"));
	else if (b->department)
		write_format(out, _(", dept. %s"), b->department);
}
