/* What became of the devices of a proof, in the words of a donor. */
#include <string.h>

#include "cli/certificate/proof.h"
#include "cli/output/lang.h"
#include "proto/device/here.h"
#include "proto/event/commune.h"
#include "proto/event/erases.h"
#include "proto/event/event.h"

/* A donor need not know the steps of a workshop. */
static const char *const fate[] = {
	[STATE_UNKNOWN] = N_("unknown"),
	[STATE_ANNOUNCED] = N_("announced"),
	[STATE_COLLECTED] = N_("collected"),
	[STATE_RECEIVED] = N_("in progress at the workshop"),
	[STATE_IDENTIFIED] = N_("in progress at the workshop"),
	[STATE_AUDITED] = N_("in progress at the workshop"),
	[STATE_IN_WORK] = N_("in progress at the workshop"),
	[STATE_REFURBISHED] = N_("refurbished, at the workshop"),
	[STATE_STOCKED] = N_("in stock at the workshop"),
	[STATE_RESERVED] = N_("in stock at the workshop"),
	[STATE_IN_TRANSFER] = N_("on the way to another workshop"),
	[STATE_DISTRIBUTED] = N_("handed over to be used"),
	[STATE_RETURNED] = N_("came back to the workshop"),
	[STATE_REFUSED] = N_("refused at intake"),
	[STATE_DISMANTLED] = N_("dismantled for parts"),
	[STATE_WEEE] = N_("handed over as waste (WEEE)"),
	[STATE_LOST] = N_("lost or stolen"),
};

/* The devices in all states that have the name of this one. */
static unsigned count_alike(const struct donor_year *p, enum life_state s)
{
	unsigned count = 0;
	for (unsigned i = STATE_RECEIVED; i <= STATE_LOST; i++)
		count += strcmp(fate[i], fate[s]) ? 0 : p->by_state[i];
	return count;
}

#define BAR_STEP 16.0f

void proof_put_fates(struct pdf *pdf, const struct donor_year *p, bool fr)
{
	/* the first REUSED rows have black bars */
	enum { ROWS = 10, REUSED = 3 };
	static const struct { enum life_state state; const char *label; } row[ROWS] = {
		{ STATE_DISTRIBUTED, N_("Handed over for a new use") },
		{ STATE_STOCKED, N_("In stock at the workshop") },
		{ STATE_REFURBISHED, N_("Declared refurbished, at the workshop") },
		{ STATE_IN_WORK, N_("In progress at the workshop") },
		{ STATE_RETURNED, N_("Returned to the workshop") },
		{ STATE_IN_TRANSFER, N_("On the way to another workshop") },
		{ STATE_DISMANTLED, N_("Dismantled for parts") },
		{ STATE_WEEE, N_("Handed over as waste (WEEE)") },
		{ STATE_REFUSED, N_("Refused at intake") },
		{ STATE_LOST, N_("Reported lost or stolen") },
	};
	const struct pdf_style label = { .size = 10 };
	const struct pdf_style number = { .size = 10, .is_bold = true, .align = PDF_RIGHT };
	const float width = PROOF_COLUMN_X - PDF_MARGIN - 10;
	char n[NUMBER_TEXT], heading[160];
	unsigned count[ROWS], most = 0, rows = 0;
	for (unsigned i = 0; i < ROWS; i++) {
		count[i] = count_alike(p, row[i].state);
		most = count[i] > most ? count[i] : most;
		rows += count[i] > 0;
	}
	if (!rows)
		return;
	snprintf(heading, sizeof heading, p->arrived == 1 ? _("What became of the device")
		 : _("What became of the %s devices"), number_text(p->arrived, fr, n));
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
		pdf_fill(pdf, PROOF_COLUMN_X, top + 1.5f, bar < 1 ? 1 : bar, 10,
			 i < REUSED ? 0 : 0.6f);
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

int proof_deciding(const struct life *l, unsigned cycle)
{
	const struct cycle *c = &l->cycle[cycle];
	if (c->distributed)
		return c->distributed_at;
	/* who passes a device on ends no cycle */
	for (unsigned i = l->line_count; i-- > 0 && c->fate == STATE_DISTRIBUTED;) {
		if (l->line[i].cycle == cycle && line_counts(&l->line[i])
		    && !l->line[i].handed_back
		    && l->line[i].input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
			return (int)i;
	}
	return c->ended_at;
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

void proof_fate(const struct donor_year *p, const struct donor_device *d, bool fr,
		struct buffer *out)
{
	const struct life *l = &p->lives->life[d->life];
	const struct cycle *c = &l->cycle[d->cycle];
	const int at = proof_deciding(l, d->cycle);
	unsigned year, month;
	if (at < 0) {
		write_format(out, "%s", _(fate[d->fate]));
		return;
	}
	line_month(&l->line[at], &year, &month);
	const Trac__Event *e = l->line[at].input->event;
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE) {
		write_format(out, "%s, %s %u",
			     cycle_is_sent_back(l, d->cycle) ? _("refused and sent back")
							     : _(fate[c->fate]),
			     proof_month(month), year);
		if (e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER)
			put_waste(e->weee_handed_over, fr, out);
		return;
	}
	const Trac__MadeAvailable *b = e->made_available;
	const char *mode = word_label(&trac__mode__descriptor, (int)b->mode, fr);
	write_format(out, "%s, %s %u", mode ? mode : _("made available"), proof_month(month), year);
	if (b->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY)
		write_format(out, "%s",
			     _(", to an organisation that passes the device on to a "
			       "user"));
	if (b->department && !strcmp(b->department, DEPARTMENT_ABROAD))
		write_format(out, "%s", _(", abroad"));
	else if (b->department)
		write_format(out, _(", dept. %s"), b->department);
}
