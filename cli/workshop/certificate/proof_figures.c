/* The figures of a proof on its first page: how many devices came, what became of them, and the
 * rate of the décret. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/certificate/proof.h"
#include "proto/event/law.h"
#include "proto/indicators/indicators.h"

#define WORDS_MAX 240

/* --- weight and CO2e --- */

/* A newer version may know more types; of those, and of unknown ones, grams are 0. */
static const struct weight *usual_of(const struct proof_frame *by, const struct life *l)
{
	return &by->usual[(unsigned)l->type < WEIGHED_TYPES ? l->type : 0];
}

/* What a workshop weighed, else what such a device usually weighs; 0: nobody knows. */
static unsigned grams_of(const struct donation *p, const struct donor_device *d,
			 const struct proof_frame *by, bool *weighed)
{
	const struct life *l = &p->lives->life[d->life];
	const Trac__Event *e = d->decided ? d->decided->input->event : NULL;
	const unsigned grams = e && e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER
			       && e->weee_handed_over->weight_grams
		? e->weee_handed_over->weight_grams : life_weighed(l);
	*weighed = grams > 0;
	return grams ? grams : usual_of(by, l)->grams;
}

struct impact {
	uint64_t reused, waste;            /* grams */
	unsigned weighed, estimated, unknown;
};

static void add_device(const struct donation *p, const struct donor_device *d,
		       const struct proof_frame *by, struct impact *out)
{
	const bool is_waste = d->fate == DONOR_WASTE;
	bool weighed;
	const unsigned grams = grams_of(p, d, by, &weighed);
	if (!donor_fate_is_reuse(d->fate) && !is_waste)
		return;
	*(is_waste ? &out->waste : &out->reused) += grams;
	++*(weighed ? &out->weighed : grams ? &out->estimated : &out->unknown);
}

struct cycle_use proof_use(const struct donation *p)
{
	struct cycle_use use = { 0 };
	for (unsigned i = 0; i < p->count; i++)
		cycle_use_add(&p->lives->life[p->device[i].life], p->device[i].cycle, &use);
	return use;
}

/* A short section of the first page. Two of them stand side by side. */
struct column {
	const char *heading;               /* NULL: there is nothing to say */
	char lead[2 * WORDS_MAX];          /* the first sentence, in bold */
	struct buffer rest;
};

static void describe_impact(const struct donation *p, const struct proof_frame *by,
			    struct column *out)
{
	const struct cycle_use use = proof_use(p);
	struct impact all = { 0 };
	char reused[NUMBER_TEXT], waste[NUMBER_TEXT], carbon[NUMBER_TEXT], n[NUMBER_TEXT];
	const bool fr = by->french;
	for (unsigned i = 0; i < p->count; i++)
		add_device(p, &p->device[i], by, &all);
	if (!all.weighed && !all.estimated && !use.with_factor)
		return;
	out->heading = _("Weight and climate");
	ratio_text(all.reused, 1000, all.reused < 10000, fr, reused);
	ratio_text(all.waste, 1000, all.waste && all.waste < 10000, fr, waste);
	if (all.weighed + all.estimated) {
		snprintf(out->lead, sizeof out->lead, all.estimated || all.unknown
			 ? _("An estimated %s kg reused or ready, and %s kg as waste.")
			 : _("%s kg reused or ready, %s kg as waste."), reused, waste);
		write_format(&out->rest, _("Devices weighed: %s"), number_text(all.weighed, fr, n));
		write_format(&out->rest, _("; estimated: %s"), number_text(all.estimated, fr, n));
		if (all.unknown)
			write_format(&out->rest, _("; weight unknown: %s"),
				     number_text(all.unknown, fr, n));
		write_format(&out->rest, ".\n");
	}
	if (!use.with_factor)
		return;
	write_format(&out->rest, dngettext("trac",
		"About %s kg of CO2e avoided by %s device handed over, if it replaces a new "
		"purchase (%s).",
		"About %s kg of CO2e avoided by %s devices handed over, if each replaces a new "
		"purchase (%s).", use.with_factor),
		     number_text(donor_round_estimate(use.carbon_grams) / 1000, fr, carbon),
		     number_text(use.with_factor, fr, n), use.carbon_source);
	if (use.without_factor)
		write_format(&out->rest, dngettext("trac",
			" %s other device is omitted: no CO2e data for its type.",
			" %s other devices are omitted: no CO2e data for their types.",
			use.without_factor),
			     number_text(use.without_factor, fr, n));
}

void proof_put_weights(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	bool told[WEIGHED_TYPES] = { false };
	char kilograms[NUMBER_TEXT];
	struct buffer all;
	buffer_init(&all, 2000);
	for (unsigned i = 0; i < p->count; i++) {
		const struct donor_device *d = &p->device[i];
		const struct life *l = &p->lives->life[d->life];
		const bool counts = donor_fate_is_reuse(d->fate) || d->fate == DONOR_WASTE;
		const struct weight *usual = usual_of(by, l);
		if (!counts || !usual->grams || life_weighed(l) || told[l->type])
			continue;
		told[l->type] = true;
		write_format(&all, "%s%s %s kg (%s)", all.used ? ", " : "",
			     word_label(&trac__device_type__descriptor, l->type, by->french),
			     ratio_text(usual->grams, 1000, 2, by->french, kilograms),
			     usual->source);
	}
	if (all.used)
		pdf_small(pdf, _("Estimated weights: %s."), proof_text(&all));
	buffer_clear(&all);
}

/* How sensitive the donor said that all of the data are; NULL: he did not, or of some otherwise. */
static const char *find_sensitivity(const struct donation *p, bool fr)
{
	Trac__Sensitivity all = 0;
	for (unsigned i = 0; i < p->count; i++) {
		const Trac__Sensitivity asks = p->device[i].sensitivity;
		if (!p->device[i].has_disk)
			continue;
		if (!asks || (all && all != asks))
			return NULL;
		all = asks;
	}
	return all ? word_label(&trac__sensitivity__descriptor, (int)all, fr) : NULL;
}

/* --- the large figures --- */

void certificate_write_claim(const struct donation *p, bool french, struct buffer *out)
{
	const struct donor_summary *s = &p->total;
	char devices[NUMBER_TEXT], all[NUMBER_TEXT], erased[NUMBER_TEXT], back[NUMBER_TEXT];
	number_text(s->clean, french, devices);
	number_text(s->disks_erased + s->disks_back, french, all);
	if (s->disks_back)
		write_format(out, dngettext("trac",
			"%s device: every recorded disk (%s) was wiped or destroyed (%s), or "
			"returned to the donor (%s).",
			"%s devices: every recorded disk (%s) was wiped or destroyed (%s), or "
			"returned to the donor (%s).", s->clean),
			devices, all, number_text(s->disks_erased, french, erased),
			number_text(s->disks_back, french, back));
	else if (s->clean)
		write_format(out, dngettext("trac",
			"%s device: every recorded disk (%s) was wiped or destroyed.",
			"%s devices: every recorded disk (%s) was wiped or destroyed.", s->clean),
			devices, all);
	if (s->disks_new)
		write_format(out, dngettext("trac", " %s new disk needed no wipe, and is not counted.",
					    " %s new disks needed no wipe, and are not counted.",
					    s->disks_new),
			     number_text(s->disks_new, french, all));
	write_format(out, "%s%s", s->clean ? " " : "",
		     _("This certificate covers only the disks that it lists."));
}

struct key_figure {
	unsigned number;
	const char *label;
	char note[WORDS_MAX];
	bool is_warning;                   /* the note is printed in bold */
};

/* "of 200 announced", "197 of 200 announced, and 2 others" */
static void describe_arrived(const struct donation *p, const struct proof_frame *by,
			     struct key_figure *out)
{
	const unsigned then = p->total.arrived_in_year;
	char came[NUMBER_TEXT], of[NUMBER_TEXT], others[NUMBER_TEXT];
	struct buffer note;
	buffer_init(&note, WORDS_MAX);
	if (p->total.announced) {
		const unsigned expected = p->total.arrived - p->total.extra;
		number_text(expected, by->french, came);
		number_text(p->total.announced, by->french, of);
		if (p->total.extra)
			write_format(&note, dngettext("trac",
				"%s of %s announced, plus %s unannounced",
				     "%s of %s announced, plus %s unannounced", p->total.extra),
				     came, of, number_text(p->total.extra, by->french, others));
		else
			write_format(&note, dngettext("trac", "of %s announced", "of %s announced",
						      p->total.announced), of);
		write_u8(&note, '\n');
	}
	if (then != p->total.arrived)
		write_format(&note, _("of which %s arrived in "
				      "%u"), number_text(then, by->french, came), p->choice.year);
	out->number = p->total.arrived;
	out->label = dngettext("trac", "device arrived", "devices arrived", p->total.arrived);
	snprintf(out->note, WORDS_MAX, "%s", proof_text(&note));
	buffer_clear(&note);
}

static void describe_erased(const struct donation *p, bool fr, struct key_figure *out)
{
	const char *data = find_sensitivity(p, fr);
	char n[NUMBER_TEXT];
	out->number = p->total.clean;
	out->label = dngettext("trac", "recorded as erased", "recorded as erased", p->total.clean);
	const int size = snprintf(out->note, WORDS_MAX, p->total.with_disk == p->total.arrived
		? dngettext("trac", "of %s that arrived", "of %s that arrived", p->total.with_disk)
		: _("out of %s with data storage"), number_text(p->total.with_disk, fr, n));
	if (data && size < WORDS_MAX)
		snprintf(out->note + size, WORDS_MAX - (size_t)size, _(", judged by the "
			"sensitivity level \"%s\""), data);
}

static void describe_used(const struct donation *p, bool fr, struct key_figure *out)
{
	char n[NUMBER_TEXT];
	out->number = p->total.used;
	out->label = dngettext("trac", "reused or ready", "reused or ready", p->total.used);
	out->is_warning = p->total.used_unproved > 0;
	if (p->total.used_unproved)
		snprintf(out->note, WORDS_MAX, _("including %s not proved to be erased"),
			 number_text(p->total.used_unproved, fr, n));
	else if (p->total.used)
		snprintf(out->note, WORDS_MAX, "%s", !p->total.used_without_disk
			 ? dngettext("trac", "and recorded as erased", "all recorded as erased",
				     p->total.used)
			 : dngettext("trac", "recorded as erased, or without a disk",
				     "all recorded as erased, or without a disk", p->total.used));
}

static void put_band(struct pdf *pdf, const struct key_figure *figure, unsigned count, bool fr)
{
	const struct pdf_style number = { .size = 28, .is_bold = true };
	const struct pdf_style label = { .size = 10.5f, .is_bold = true };
	const struct pdf_style note[] = {
		{ .size = 9, .grey = PDF_GREY }, { .size = 9, .is_bold = true },
	};
	const float padding = 14, step = (PDF_WIDTH - padding) / (float)count, width = step - 8;
	const float top = pdf_y(pdf), label_top = top + 39;
	char n[NUMBER_TEXT];
	float tallest = 0;
	for (unsigned i = 0; i < count; i++) {
		const float height = pdf_height(pdf, &label, width, figure[i].label)
			+ pdf_height(pdf, &note[figure[i].is_warning], width, figure[i].note);
		tallest = height > tallest ? height : tallest;
	}
	const float bottom = label_top + tallest + 8;
	pdf_fill(pdf, PDF_MARGIN, top, PDF_WIDTH, bottom - top, 0.93f);
	for (unsigned i = 0; i < count; i++) {
		const float x = PDF_MARGIN + padding + (float)i * step;
		pdf_move(pdf, top + 6);
		pdf_write(pdf, &number, x, width, number_text(figure[i].number, fr, n));
		pdf_move(pdf, label_top);
		pdf_write(pdf, &label, x, width, figure[i].label);
		pdf_write(pdf, &note[figure[i].is_warning], x, width, figure[i].note);
	}
	pdf_move(pdf, bottom);
}

void proof_put_figures(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	struct key_figure figure[4] = { {
		.number = p->total.announced,
		.label = dngettext("trac", "device announced", "devices announced",
				   p->total.announced),
	} };
	snprintf(figure[0].note, WORDS_MAX, by->waiting
		 ? dngettext("trac", "and %u row not yet recorded", "and %u rows not yet recorded",
			     by->waiting)
		 : _("by the donor"), by->waiting);
	describe_arrived(p, by, &figure[1]);
	describe_erased(p, by->french, &figure[2]);
	describe_used(p, by->french, &figure[3]);
	put_band(pdf, p->total.announced ? figure : figure + 1, p->total.announced ? 4 : 3,
		 by->french);
	struct buffer claim = { .max = CERTIFICATE_CLAIM_MAX };
	certificate_write_claim(p, by->french, &claim);
	pdf_move(pdf, pdf_y(pdf) + 5);
	pdf_write(pdf, &(struct pdf_style){ .size = PROOF_TEXT_SIZE, .is_bold = true }, PDF_MARGIN,
		  PDF_WIDTH, proof_text(&claim));
	buffer_clear(&claim);
}

/* --- the rate of the décret --- */

/* How many devices count, and the rate when the donor has told its stock. */
static void describe_counted(const struct donation *p, uint64_t stock, bool fr,
			     struct column *out)
{
	char a[NUMBER_TEXT], b[NUMBER_TEXT], rate[NUMBER_TEXT];
	number_text(p->total.reused, fr, a);
	if (p->total.reused)
		snprintf(out->lead, sizeof out->lead, dngettext("trac",
			"%s device counts as reused in %u.",
			 "%s devices count as reused in %u.", p->total.reused), a, p->choice.year);
	else
		snprintf(out->lead, sizeof out->lead,
			_("No device counts as reused in %u."), p->choice.year);
	if (stock)
		write_format(&out->rest, _("Your reuse rate is %s of the %s retired devices that "
					   "you declared in stock on 1 January.\n"),
			     percent_text(p->total.reused, stock, 1, fr, rate),
			     number_text(stock, fr, b));
	else if (p->total.reused)
		write_format(&out->rest, _("Your rate: %s ÷ the number of retired devices that you had in "
					   "stock on 1 January.\n"), a);
	if (p->total.reused_unproved)
		write_format(&out->rest, _("Devices counted, but not proved erased: %s.\n"),
			     number_text(p->total.reused_unproved, fr, a));
}

static void describe_rate(const struct donation *p, const struct proof_frame *by,
			  struct column *out)
{
	const char *source = "";
	const int64_t target = law_value("reuse_target", (int)p->choice.year * 10000 + 1231,
					 &source);
	char n[NUMBER_TEXT];
	if (!p->total.under_decree || by->choice.lot || by->choice.device_count
	    || by->choice.receipt)
		return;
	out->heading = _("Reuse under the décret");
	/* a rate of 0 would say that nothing was reused */
	if (p->total.reused || !p->total.lack_year)
		describe_counted(p, by->stock, by->french, out);
	else
		snprintf(out->lead, sizeof out->lead, "%s", _("No device counts as reused yet."));
	if (p->total.lack_year)
		write_format(&out->rest, dngettext("trac",
			"%s reused device cannot count in your reuse rate without the year it was "
			"put in service. Give that year to the workshop.\n",
			"%s reused devices cannot count in your reuse rate without the year they "
			"were put in service. Give those years to the workshop.\n",
			p->total.lack_year), number_text(p->total.lack_year, by->french, n));
	if (target >= 0)
		write_format(&out->rest, _("Target reuse rate for the year %u: %lld %% "
					   "(%s)."), p->choice.year,
			     (long long)target, source);
	if (p->total.used > p->total.reused + p->total.lack_year)
		write_format(&out->rest, "\n%s", _("Not counted: devices reused outside the "
						   "reporting year, over ten years old, or not "
						   "covered by décret n° 2023-266."));
}

void proof_put_rate(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	const struct pdf_style lead = { .size = 10, .is_bold = true };
	const struct pdf_style plain = { .size = PROOF_TEXT_SIZE };
	struct column column[2] = { { .heading = NULL }, { .heading = NULL } };
	buffer_init(&column[0].rest, 2000);
	buffer_init(&column[1].rest, 2000);
	describe_rate(p, by, &column[0]);
	describe_impact(p, by, &column[1]);
	const bool both = column[0].heading && column[1].heading;
	const float x[] = { PDF_MARGIN, both ? PROOF_COLUMN_X : PDF_MARGIN };
	const float width[] = { both ? PROOF_COLUMN_X - PDF_MARGIN - 18 : PDF_WIDTH,
				both ? PROOF_COLUMN_WIDTH : PDF_WIDTH };
	const char *rest[] = { proof_text(&column[0].rest), proof_text(&column[1].rest) };
	float tallest = 0;
	for (unsigned i = 0; i < 2; i++) {
		const float height = pdf_height(pdf, &lead, width[i], column[i].lead)
				     + pdf_height(pdf, &plain, width[i], rest[i]);
		tallest = height > tallest ? height : tallest;
	}
	if (tallest > 0)
		pdf_section(pdf, tallest);
	const float top = pdf_y(pdf);
	float bottom = top;
	for (unsigned i = 0; i < 2; i++) {
		if (!column[i].heading)
			continue;
		pdf_move(pdf, top);
		pdf_column_heading(pdf, x[i], width[i], column[i].heading);
		pdf_write(pdf, &lead, x[i], width[i], column[i].lead);
		pdf_write(pdf, &plain, x[i], width[i], rest[i]);
		bottom = pdf_y(pdf) > bottom ? pdf_y(pdf) : bottom;
	}
	pdf_move(pdf, bottom);
	buffer_clear(&column[0].rest);
	buffer_clear(&column[1].rest);
}
