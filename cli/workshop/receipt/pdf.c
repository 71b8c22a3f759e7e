/* Lays out the PDF of a receipt, and has tracd sign it. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/documents/pdf.h"
#include "cli/workshop/documents/signature.h"
#include "cli/workshop/receipt/internal.h"
#include "daemon/pages/gift.h"
#include "proto/bundle/bundle_said.h"
#include "proto/members/standalone.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"

/* Up to this many devices are listed on the first page. */
#define LISTED_MAX 5
#define SECOND_X 298.0f
#define RIGHT_X (PDF_MARGIN + PDF_WIDTH)
#define CELL_SIZE ((size_t)3 * TEXT_MAX)

/* The groups of lines that follow the types of devices, and the loose disks. */
enum { MISSING = LOT_TYPES + 1, WITHDRAWN, GROUPS };

struct sheet {
	struct pdf *pdf;
	const struct receipt *receipt;
	struct donor donor; /* without a name that the font lacks */
	struct page words;
	char contact[NOTICE_MAX + 1];
	unsigned count;
	struct row {
		unsigned group;
		char what[CELL_SIZE], number[CELL_SIZE];
	} row[EVENT_LIST_MAX];
};

static const struct pdf_style plain = { .size = 9.5f }, strong = { .size = 10, .is_bold = true },
			      secondary = { .size = 9, .grey = PDF_GREY };

__attribute__((format(printf, 5, 6))) static void put(const struct sheet *s,
						      const struct pdf_style *style, float x,
						      float right, const char *format, ...)
{
	char text[1024];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(text, sizeof text, format, arguments);
	va_end(arguments);
	pdf_write(s->pdf, style, x, right - x, text);
}

static void skip(const struct sheet *s, float height)
{
	pdf_move(s->pdf, pdf_y(s->pdf) + height);
}

/* Moves to the top of the next column, and returns the lowest end of the columns so far. */
static float end_column(const struct sheet *s, float top, float bottom)
{
	bottom = pdf_y(s->pdf) > bottom ? pdf_y(s->pdf) : bottom;
	pdf_move(s->pdf, top);
	return bottom;
}

/* --- the lines --- */

static void describe_device(struct sheet *s, const struct donor_device *d)
{
	const struct life *l = &s->receipt->gift.lives->life[d->life];
	const struct ident *id = d->serial ? d->serial : life_imei(l), *tag = NULL;
	const struct life_input *named = life_identified(l);
	const unsigned type = (unsigned)l->type < LOT_TYPES ? l->type : 0;
	struct row *row = &s->row[d->receipt_line - 1];
	char model[TEXT_MAX + 1] = "";
	for (const struct ident *one = l->ident; id && one < l->ident + l->ident_count; one++) {
		if (one->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG && !ident_is_hidden_number(one))
			tag = one;
	}
	if (named)
		event_model_name(named->event, model);
	row->group = d->fate == DONOR_NOT_ARRIVED ? MISSING : type;
	snprintf(row->what, sizeof row->what, "%s %s%s", gift_name_type(&s->words, type, 1),
		 *model ? model : donor_spell_maker(l),
		 device_has_medium(l->type) && d->outcome == OUTCOME_NO_DISK ? _(", without a disk")
									     : "");
	snprintf(row->number, sizeof row->number, tag ? "%s%s (%s)" : "%s%s%s",
		 id && id->kind == TRAC__IDENTIFIER_KIND__IMEI ? "IMEI " : "",
		 id ? donor_spell_ident(l, id) : d->name, tag ? donor_spell_ident(l, tag) : "");
}

static void describe_lines(struct sheet *s)
{
	const struct donation *p = &s->receipt->gift;
	s->count = p->count + p->absent + p->loose_count + p->withdrawn;
	for (unsigned i = 0; i < s->count; i++)
		s->row[i].group = WITHDRAWN;
	for (unsigned i = 0; i < p->count + p->absent; i++)
		describe_device(s, &p->device[i]);
	for (unsigned i = 0; i < p->loose_count; i++) {
		struct row *row = &s->row[p->loose[i].receipt_line - 1];
		row->group = LOT_TYPES;
		snprintf(row->what, sizeof row->what, "%s",
			 gift_name_type(&s->words, LOT_TYPES, 1));
		snprintf(row->number, sizeof row->number, "%s", p->loose[i].part->said);
	}
}

static const char *name_group(const struct sheet *s, unsigned group, unsigned count)
{
	if (group == MISSING)
		return dngettext("trac", "announced, but not received",
				 "announced, but not received", count);
	if (group == WITHDRAWN)
		return dngettext("trac", "removed by the workshop", "removed by the workshop",
				 count);
	return gift_name_type(&s->words, group, count);
}

static void put_row(const struct sheet *s, unsigned group, unsigned count, const char *what,
		    const char *detail)
{
	const struct pdf_style number = {
		.size = 10, .is_bold = true, .grey = group >= MISSING, .align = PDF_CENTRE
	};
	pdf_need(s->pdf, pdf_height(s->pdf, &plain, RIGHT_X - SECOND_X, detail) + 26);
	const float top = pdf_y(s->pdf) + 4;
	if (group >= MISSING)
		pdf_fill(s->pdf, PDF_MARGIN, top - 1, 20, 15, 0);
	pdf_move(s->pdf, top);
	put(s, &number, PDF_MARGIN, PDF_MARGIN + 20, "%u", count);
	pdf_move(s->pdf, top);
	put(s, &strong, PDF_MARGIN + 26, SECOND_X - 10, "%s", what);
	const float bottom = end_column(s, top, top);
	pdf_write(s->pdf, &plain, SECOND_X, RIGHT_X - SECOND_X, detail);
	pdf_move(s->pdf, end_column(s, top, bottom) + 6);
	pdf_fill(s->pdf, PDF_MARGIN, pdf_y(s->pdf) - 1, PDF_WIDTH, 0.4f, 0);
}

static void put_group(const struct sheet *s, unsigned group)
{
	struct buffer lines = { .max = (size_t)EVENT_LIST_MAX * 32 };
	unsigned count = 0;
	for (unsigned i = 0; i < s->count; i++)
		count += s->row[i].group == group;
	const bool names_each = group == MISSING && count <= LISTED_MAX;
	for (unsigned i = 0; i < s->count; i++) {
		const unsigned first = i;
		if (s->row[i].group != group)
			continue;
		while (!names_each && i + 1 < s->count && s->row[i + 1].group == group)
			i++;
		write_format(&lines, "%s", !lines.used ? "" : names_each ? "\n" : " · ");
		if (names_each)
			write_format(&lines, _("Line %u: %s"), i + 1, s->row[i].number);
		else if (first == i)
			write_format(&lines, _("Line %u"), i + 1);
		else
			write_format(&lines, _("Lines %u to %u"), first + 1, i + 1);
	}
	if (count)
		put_row(s, group, count, name_group(s, group, count), text_end(&lines));
	buffer_clear(&lines);
}

static void put_devices(const struct sheet *s)
{
	char detail[2 * CELL_SIZE];
	pdf_section(s->pdf, 30);
	pdf_column_heading(s->pdf, PDF_MARGIN, PDF_WIDTH, _("Equipment received"));
	for (unsigned i = 0; s->count <= LISTED_MAX && i < s->count; i++) {
		snprintf(detail, sizeof detail, _("Line %u: %s"), i + 1, s->row[i].number);
		if (s->row[i].group < MISSING)
			put_row(s, s->row[i].group, 1, s->row[i].what, detail);
	}
	for (unsigned group = s->count <= LISTED_MAX ? MISSING : 0; group < GROUPS; group++)
		put_group(s, group);
	if (s->receipt->gift.shortfall)
		put_row(s, MISSING, s->receipt->gift.shortfall,
			dngettext("trac", "announced without a serial number",
				  "announced without a serial number", s->receipt->gift.shortfall),
			_("Missing when the receipt was made"));
	if (!*s->receipt->extras)
		return;
	skip(s, 4);
	put(s, &plain, PDF_MARGIN, RIGHT_X, _("Also included, without a serial number: %s"),
	    s->receipt->extras);
}

static void put_list(const struct sheet *s)
{
	const struct pdf_column column[] = { { _("Line"), 14 },
					     { _("Device"), 54 },
					     { _("Serial no."), 60 },
					     { _("Remark"), 42 },
					     { 0 } };
	char number[NUMBER_ROOM];
	pdf_page(s->pdf);
	pdf_heading(s->pdf, _("List of the devices"));
	pdf_table(s->pdf, column);
	for (unsigned i = 0; i < s->count; i++) {
		const struct row *r = &s->row[i];
		snprintf(number, sizeof number, "%u", i + 1);
		const char *const cell[] = { number, r->what, r->number,
					     r->group < MISSING ? "" : name_group(s, r->group, 1) };
		(r->group < MISSING ? pdf_row : pdf_row_strong)(s->pdf, cell);
	}
	pdf_table_end(s->pdf);
}

/* --- the rest of the first page --- */

static void put_facts(const struct sheet *s)
{
	const struct pdf_style value = { .size = 13, .is_bold = true };
	const struct donor *donor = &s->donor;
	const struct donor_summary *t = &s->receipt->gift.total;
	const float top = pdf_y(s->pdf), third = 423;
	char number[CELL_SIZE], first[NUMBER_ROOM], last[NUMBER_ROOM];
	int64_t first_ms, last_ms;
	certificate_format_number(donor->number, number);
	put(s, &secondary, PDF_MARGIN, SECOND_X, "%s", _("Donor"));
	put(s, &value, PDF_MARGIN, SECOND_X - 10, "%s",
	    *donor->name              ? donor->name
	    : *number                 ? number
	    : *s->receipt->donor.name ? "........................................"
				      : "–");
	const char *type = word_label(&trac__donor_type__descriptor, donor->type, s->words.french);
	put(s, &secondary, PDF_MARGIN, SECOND_X, "%s",
	    *donor->name && *number ? number
	    : type                  ? type
				    : "");
	float bottom = end_column(s, top, top);
	put(s, &secondary, SECOND_X, third, "%s", _("Quantity"));
	if (t->arrived || !t->loose)
		put(s, &value, SECOND_X, third, "%u %s", t->arrived, name_group(s, 0, t->arrived));
	if (t->loose)
		put(s, &value, SECOND_X, third, "%u %s", t->loose,
		    name_group(s, LOT_TYPES, t->loose));
	if (t->announced && !s->receipt->gift.shortfall)
		put(s, &secondary, SECOND_X, third,
		    dngettext("trac", "%u announced", "%u announced", t->announced), t->announced);
	bottom = end_column(s, top, bottom);
	const bool is_estimated = donor_arrival_period(&s->receipt->gift, &first_ms, &last_ms);
	html_day(&s->words, first_ms, first);
	put(s, &secondary, third, RIGHT_X, "%s%s", _("Received on"),
	    is_estimated ? _(" (estimated)") : "");
	put(s, &value, third, RIGHT_X + 10, "%s", first_ms ? first : "–");
	if (strcmp(first, html_day(&s->words, last_ms, last)) != 0)
		put(s, &secondary, third, RIGHT_X + 10, _("and until %s"), last);
	pdf_move(s->pdf, end_column(s, top, bottom) + 15);
}

static int put_link(const struct sheet *s, struct fault *f)
{
	const struct pdf_style title = { .size = 17, .is_bold = true, .role = "H2" },
			       text = { .size = 11 };
	const char *link = s->receipt->link;
	const float top = pdf_y(s->pdf), x = *link ? 178 : 62, right = RIGHT_X - 10;
	const float height = (*link ? 111.0f : 70.0f)
			     + pdf_height(s->pdf, &strong, right - x, *link ? link : s->contact);
	struct qr code;
	pdf_fill(s->pdf, PDF_MARGIN, top, PDF_WIDTH, height, 0.93f);
	pdf_move(s->pdf, top + 15);
	put(s, &title, x, right, "%s",
	    *link ? _("Thank you! Follow your gift.") : _("Thank you for your gift!"));
	skip(s, 4);
	put(s, &text, x, right, "%s",
	    *link ? _("Scan this code to see which wipes are recorded,\n"
		      "and what becomes of your equipment. You need no account.")
		  : _("Ask the workshop whether your data is erased, and what becomes of your equipment."));
	skip(s, 7);
	put(s, &strong, x, right, "%s", *link ? link : s->contact);
	if (*link) {
		put(s, &secondary, x, right, "%s",
		    _("Anyone who has this link can see the page. Your name is not on it."));
		if (qr_make(&code, link, f) < 0)
			return -1;
		pdf_fill(s->pdf, PDF_MARGIN + 10, top + 10, 104, 104, 1);
		pdf_move(s->pdf, top + 20);
		pdf_qr(s->pdf, &code, PDF_MARGIN + 20, 84,
		       _("QR code of the link to the gift's page"));
		qr_clear(&code);
	}
	pdf_move(s->pdf, top + height + 4);
	return 0;
}

static void put_data(const struct sheet *s)
{
	const struct donation *p = &s->receipt->gift;
	Trac__Sensitivity lowest = p->count ? p->device->sensitivity : 0;
	for (unsigned i = 0; i < p->count; i++)
		lowest = p->device[i].sensitivity < lowest ? p->device[i].sensitivity : lowest;
	pdf_section(s->pdf, 55);
	pdf_column_heading(s->pdf, PDF_MARGIN, PDF_WIDTH, _("Your data"));
	put(s, &strong, PDF_MARGIN, RIGHT_X, "%s", _("This receipt does not prove any erasure."));
	if (lowest == TRAC__SENSITIVITY__PERSONAL_DATA)
		put(s, &plain, PDF_MARGIN, RIGHT_X, "%s",
		    _("You stated: personal data. A hard disk will count as erased only after a "
		      "verified overwrite, and an SSD or a phone only after a purge (NIST SP 800-88) "
		      "or its destruction."));
	else if (lowest > TRAC__SENSITIVITY__PERSONAL_DATA)
		put(s, &plain, PDF_MARGIN, RIGHT_X, "%s",
		    _("At the sensitivity that you stated, a disk will count as erased only once it is destroyed."));
	else if (*s->receipt->link)
		put(s, &plain, PDF_MARGIN, RIGHT_X, "%s",
		    _("The page will show when the workshop has erased or destroyed each recorded disk."));
	if (s->receipt->donor.type == TRAC__DONOR_TYPE__INDIVIDUAL && *s->receipt->donor.name)
		put(s, &plain, PDF_MARGIN, RIGHT_X, "%s",
		    _("Your name stays at the workshop. To have it removed, ask the workshop."));
}

static void put_party(const struct sheet *s, float x, float right, const char *who,
		      const char *terms)
{
	const float top = pdf_y(s->pdf);
	pdf_column_heading(s->pdf, x, right - x, who);
	put(s, &plain, x, right, "%s", terms);
	pdf_move(s->pdf, top + 74);
	put(s, &secondary, x, right, "%s", _("Name and signature"));
	pdf_fill(s->pdf, x, top + 120, right - x, 0.4f, 0);
	pdf_move(s->pdf, top);
}

static void put_terms(const struct sheet *s)
{
	const struct receipt *r = s->receipt;
	char terms[CELL_SIZE];
	/* Article L3212-2 of the CG3P restricts the sale of what a public body has given. */
	snprintf(terms, sizeof terms, "%s\n%s%s", _("Will erase the data before any reuse."),
		 donor_is_public((Trac__DonorType)r->donor.type)
			 ? ""
			 : _("May give, lend, sell or recycle the equipment.\n"),
		 _("Will provide a certificate of erasure on request."));
	pdf_section(s->pdf, 135);
	put_party(s, PDF_MARGIN, SECOND_X - 14, _("The donor"),
		  _("Owns this equipment, and gives it.\n"
		    "Agrees that its data is erased for good.\n"
		    "Will release the locks and accounts that block it."));
	put_party(s, SECOND_X, RIGHT_X, _("The workshop"), terms);
	skip(s, 128);
	pdf_sink(s->pdf, 15);
	put(s, &(struct pdf_style){ .size = 9.5f, .is_bold = true }, PDF_MARGIN, RIGHT_X, "%s",
	    _("This document is not a tax receipt. A donation agreement, if there is one, prevails over it."));
	if (*r->hub)
		put(s, &plain, PDF_MARGIN, RIGHT_X,
		    _("The workshop has signed the PDF file. To verify it, drop it on %s/verify."),
		    r->hub);
	else
		put(s, &plain, PDF_MARGIN, RIGHT_X, "%s",
		    _("The workshop has signed the PDF file. To verify it: trac verify FILE.pdf --authority KEY."));
}

/* --- the file --- */

static int lay_out(struct sheet *s, struct buffer *out, struct fault *f)
{
	const struct receipt *r = s->receipt;
	char foot[2 * CELL_SIZE];
	bundle_contact(&r->query.view.bundle, r->gift.receipt->input->author, s->contact);
	describe_lines(s);
	certificate_put_letterhead(s->pdf, &s->receipt->query.view.bundle,
				   s->receipt->gift.receipt->input->author, _("Donation receipt"));
	put_facts(s);
	if (put_link(s, f) < 0)
		return -1;
	put_devices(s);
	put_data(s);
	put_terms(s);
	if (s->count > LISTED_MAX)
		put_list(s);
	snprintf(foot, sizeof foot, "%s %s%s%s", _("Receipt"), r->reference,
		 *donor_title(&s->donor) ? " · " : "", donor_title(&s->donor));
	return pdf_finish(s->pdf, foot, out, f);
}

static int sign(const char *home, struct buffer *pdf, struct fault *f)
{
	Trac__ReceiptRequest q = TRAC__RECEIPT_REQUEST__INIT;
	Trac__Reply *r = NULL;
	struct query members;
	struct buffer bundle = { .max = BUNDLE_BYTES_MAX };
	struct hash hash;
	hash_bytes(pdf->data, pdf->used, &hash);
	q.has_document_sha256 = true;
	q.document_sha256 = (ProtobufCBinaryData){ HASH_SIZE, hash.b };
	/* No receipt has this reference, so the bundle contains only the member log. */
	if (query_ask(&members, home, "members", TRAC__LOOKUP_SCOPE__LOOKUP_RECEIPT, f) == 0
	    && query_write_bundle(&members, &bundle, f) == 0)
		r = receipt_ask(home, &q, f);
	if (r)
		pdf_signature_add(pdf, (struct span){ r->receipt->note.data, r->receipt->note.len },
				  (struct span){ bundle.data, bundle.used });
	const int rc = r ? client_check_operation(f) : -1;
	unpack_free(r);
	query_clear(&members);
	buffer_clear(&bundle);
	return buffer_check(pdf, FAULT_WORDS("the document"), f) < 0 ? -1 : rc;
}

int receipt_write_pdf(const struct receipt *r, bool french, struct buffer *out, struct fault *f)
{
	if (r->is_cancelled)
		return fault_set(f, FAULT_INPUT,
				 "receipt %s is cancelled. Make a new one for this donor",
				 r->reference);
	struct sheet *s = calloc(1, sizeof *s);
	s->pdf = pdf_create(_("Donation receipt"), french);
	s->receipt = r;
	s->donor = r->donor;
	if (!pdf_can_print(s->donor.name, pdf_has_unicode_font()))
		*s->donor.name = '\0';
	s->words.french = french;
	const int rc = lay_out(s, out, f);
	pdf_destroy(s->pdf);
	free(s);
	return rc < 0 ? -1 : sign(r->query.view.home, out, f);
}
