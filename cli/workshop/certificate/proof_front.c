/* The first page of a certificate: who made it for whom, and how to verify it. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/output/lang.h"
#include "cli/core/wording/attested_text.h"
#include "cli/workshop/certificate/proof.h"
#include "cli/workshop/documents/qr.h"
#include "proto/bundle/bundle_said.h"
#include "proto/device/device.h"
#include "proto/members/cosign.h"
#include "proto/members/standalone.h"
#include "proto/redaction/erases.h"

/* Positions and sizes in points. */
#define HEAD_TOP 42.0f
#define TITLE_TOP 85.0f
#define QR_SIDE 84.0f
#define QR_X (PDF_MARGIN + PDF_WIDTH - QR_SIDE)
#define LOGO_WIDTH 110.0f
#define LOGO_HEIGHT 34.0f
#define DATE_X 423.0f
#define GAP 10.0f

#define WORKSHOPS_MAX 4
#define LOTS_MAX 100
#define LINE_SIZE (4 * TEXT_MAX)

static const struct pdf_style secondary = { .size = 9, .grey = PDF_GREY };

/* Names a number by its form: "SIRET 213 105 554 00017". Returns false for any other text. */
static bool format_structure(const char *id, char out[LINE_SIZE])
{
	const size_t size = strlen(id), digits = strspn(id, "0123456789");
	*out = '\0';
	if (digits == size && (size == 9 || size == 14))
		snprintf(out, LINE_SIZE, "%s %.3s %.3s %.3s%s%s", size == 9 ? "SIREN" : "SIRET", id,
			 id + 3, id + 6, size == 9 ? "" : " ", id + 9);
	else if (size == 10 && id[0] == 'W' && strspn(id + 3, "0123456789") == 7)
		snprintf(out, LINE_SIZE, "RNA %s", id);
	return *out;
}

/* --- the top of the page --- */

float proof_put_logo(struct pdf *pdf, const struct proof_frame *by)
{
	static const float bar[][2] = { { 7, 3 }, { 12, 1 }, { 15, 2 }, { 18, 1 }, { 21, 2 } };
	if (by->logo.width)
		return pdf_picture(pdf, &by->logo, LOGO_WIDTH, LOGO_HEIGHT, by->title);
	pdf_fill(pdf, PDF_MARGIN + 4, HEAD_TOP + 2, 22, 16, 0);
	pdf_fill(pdf, PDF_MARGIN, HEAD_TOP + 20, 30, 3, 0);
	for (size_t i = 0; i < sizeof bar / sizeof *bar; i++)
		pdf_fill(pdf, PDF_MARGIN + bar[i][0], HEAD_TOP + 5, bar[i][1], 10, 1);
	return 30;
}

float certificate_put_emblem(struct pdf *pdf)
{
	return proof_put_logo(pdf, &(struct proof_frame){ 0 });
}

static void put_maker(struct pdf *pdf, const struct proof_frame *by)
{
	const struct member *m = registry_by_name(by->proved->registry, by->member);
	char structure[LINE_SIZE];
	struct buffer line;
	buffer_init(&line, 2 * LINE_SIZE);
	if (m && format_structure(m->structure, structure))
		write_format(&line, "%s · ", structure);
	if (is_standalone(by->network))
		write_format(&line, "%s", _("workshop without a network"));
	else
		write_format(&line, _("member of the network %s"), by->network);
	pdf_move(pdf, HEAD_TOP);
	const float x = PDF_MARGIN + proof_put_logo(pdf, by) + GAP, width = QR_X - 2 * GAP - x;
	pdf_write(pdf, &(struct pdf_style){ .size = 11, .is_bold = true }, x, width, by->title);
	pdf_write(pdf, &secondary, x, width, proof_text(&line));
	buffer_clear(&line);
}

static int put_code(struct pdf *pdf, const struct donation *p, const struct proof_frame *by,
		    struct fault *f)
{
	const struct pdf_style caption = { .size = 8, .grey = PDF_GREY, .align = PDF_RIGHT };
	struct buffer text;
	struct qr q;
	buffer_init(&text, 1024);
	proof_code(p, by, &text);
	const int rc = qr_make(&q, proof_text(&text), f);
	buffer_clear(&text);
	if (rc < 0)
		return -1;
	pdf_move(pdf, HEAD_TOP + 2);
	pdf_qr(pdf, &q, QR_X, QR_SIDE, _("QR code with the hash of this certificate's proof file"));
	qr_clear(&q);
	pdf_move(pdf, pdf_y(pdf) + 6);
	pdf_write(pdf, &caption, QR_X - QR_SIDE, 2 * QR_SIDE, _("Hash of the proof file"));
	return 0;
}

/* One of the three columns below the title. */
struct fact_column {
	const char *label;
	char value[LINE_SIZE], note[LINE_SIZE];
};

bool proof_shows_name(const struct donation *p, const struct proof_frame *by)
{
	const char *id = proof_is_nameless(p, by) ? p->only_donor : p->donor;
	char number[LINE_SIZE];
	return by->name || (id && *id && !format_structure(id, number) && !alias_is(id));
}

static void describe_donor(const struct donation *p, const struct proof_frame *by,
			   struct fact_column *out)
{
	const char *id = proof_is_nameless(p, by) ? p->only_donor : p->donor;
	char shown[LINE_SIZE] = "";
	if (id && !format_structure(id, shown) && !alias_is(id))
		snprintf(shown, sizeof shown, "%s", id);
	out->label = _("Donor");
	snprintf(out->value, LINE_SIZE, "%s", by->name ? by->name : *shown ? shown : "–");
	snprintf(out->note, LINE_SIZE, "%s", strcmp(shown, out->value) ? shown : "");
}

/* The number of lots in which the devices arrived; 0 if there are too many to count. */
static unsigned count_lots(const struct donation *p)
{
	const char *lot[LOTS_MAX];
	unsigned count = 0;
	for (unsigned i = 0; i < p->count; i++) {
		const struct life *l = &p->lives->life[p->device[i].life];
		const int arrival = l->cycle[p->device[i].cycle].collected_at;
		const char *name = arrival < 0 ? NULL : l->line[arrival].input->event->lot;
		unsigned at = 0;
		while (name && at < count && strcmp(lot[at], name))
			at++;
		if (at == LOTS_MAX)
			return 0;
		if (name && at == count)
			lot[count++] = name;
	}
	return count;
}

static void describe_scope(const struct donation *p, const struct proof_frame *by,
			   struct fact_column *out)
{
	const unsigned listed = by->choice.device_count, lots = count_lots(p);
	char lot[TYPED_LOT_SIZE];
	if (by->choice.lot) {
		typed_say_lot(by->typed, by->choice.lot, lot);
		out->label = _("Lot");
		snprintf(out->value, LINE_SIZE, "%s", by->choice.lot);
		/* the name is followed by its code, if it has one */
		snprintf(out->note, LINE_SIZE, "%s",
			 strlen(lot) > strlen(by->choice.lot) ? lot + strlen(by->choice.lot) + 1
							      : "");
	} else if (by->choice.receipt) {
		out->label = _("Receipt");
		snprintf(out->value, LINE_SIZE, "%s", by->choice.receipt);
	} else if (listed) {
		out->label = _("Selection");
		snprintf(out->value, LINE_SIZE,
			 dngettext("trac", "%u device", "%u devices", listed), listed);
		snprintf(out->note, LINE_SIZE, "%s", _("chosen by the workshop"));
	} else {
		out->label = _("Period");
		snprintf(out->value, LINE_SIZE, _("Year %u"), p->choice.year);
		if (lots)
			snprintf(out->note, LINE_SIZE,
				 dngettext("trac", "%u lot received", "%u lots received", lots),
				 lots);
	}
}

static void describe_date(const struct proof_frame *by, struct fact_column *out)
{
	struct civil c;
	civil_from_ms(by->made_ms, 0, &c);
	out->label = _("Issued on");
	snprintf(out->value, LINE_SIZE, "%d%s %s %d", c.day, by->french && c.day == 1 ? "er" : "",
		 proof_month((unsigned)c.month), c.year);
}

static void put_facts(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	const float x[] = { PDF_MARGIN, PROOF_COLUMN_X, DATE_X, PDF_MARGIN + PDF_WIDTH + 2 * GAP };
	const struct pdf_style value = { .size = 13, .is_bold = true };
	struct fact_column column[3] = { 0 };
	const float top = pdf_y(pdf);
	float bottom = top;
	describe_donor(p, by, &column[0]);
	describe_scope(p, by, &column[1]);
	describe_date(by, &column[2]);
	for (unsigned i = 0; i < 3; i++) {
		const float width = x[i + 1] - x[i] - GAP;
		pdf_move(pdf, top);
		pdf_write(pdf, &secondary, x[i], width, column[i].label);
		pdf_write(pdf, &value, x[i], width, column[i].value);
		pdf_write(pdf, &secondary, x[i], width, column[i].note);
		bottom = pdf_y(pdf) > bottom ? pdf_y(pdf) : bottom;
	}
	pdf_move(pdf, bottom + GAP);
}

int proof_put_head(struct pdf *pdf, const struct donation *p, const struct proof_frame *by,
		   struct fault *f)
{
	const struct pdf_style title = { .size = 25, .is_bold = true, .role = "H1" };
	put_maker(pdf, by);
	pdf_move(pdf, pdf_y(pdf) > TITLE_TOP ? pdf_y(pdf) : TITLE_TOP);
	pdf_write(pdf, &title, PDF_MARGIN, QR_X - PDF_MARGIN, _("Proof of erasure\nand reuse"));
	const float below = pdf_y(pdf) + 2 * GAP;
	const int rc = put_code(pdf, p, by, f);
	pdf_move(pdf, below);
	put_facts(pdf, p, by);
	return rc;
}

/* --- the bottom of the page --- */

/* "Atelier Garonne (73282932000074)": a SIRET or an RNA, if the member log has it. */
static void put_workshop(const struct proof_frame *by, const char *member, struct buffer *out)
{
	const struct member *m = registry_by_name(by->proved->registry, member);
	write_format(out, "%s", m && *m->title ? m->title : member);
	if (m && *m->structure)
		write_format(out, " (%s)", m->structure);
}

/* Names the workshops, unless the signer did all the work. */
static void add_workshops(const struct donation *p, const struct proof_frame *by,
			  struct buffer *out)
{
	const char *name[WORKSHOPS_MAX];
	const unsigned count = donor_workshops(p, name, WORKSHOPS_MAX);
	struct buffer all;
	if (!count || (count == 1 && !strcmp(name[0], by->member)))
		return;
	buffer_init(&all, 2048);
	for (unsigned i = 0; i < count; i++) {
		write_format(&all, "%s", i ? ", " : "");
		put_workshop(by, name[i], &all);
	}
	write_format(out, _("Refurbished by: %s"), proof_text(&all));
	write_u8(out, '\n');
	buffer_clear(&all);
}

/* Who has signed the records, who attests that they are complete, and whom to ask about them. */
static void add_signers(const struct donation *p, const struct proof_frame *by, struct buffer *out)
{
	char contact[NOTICE_MAX + 1], attested[ATTESTED_TEXT];
	write_format(out, _("Attestation: %s."),
		     attested_sentence(&by->attested, by->french, attested));
	write_u8(out, '\n');
	add_workshops(p, by, out);
	bundle_contact(by->proved, by->member, contact);
	if (*contact) {
		write_format(out, _("Questions: %s"), contact);
		write_u8(out, '\n');
	}
	if (is_standalone(by->network))
		write_format(out, "%s\n",
			     _("This workshop belongs to no network. It has signed these records "
			       "itself, and no third party has cosigned them."));
	else if (cosign_marks_all(by->proved->registry) == 0)
		write_format(
			out, "%s\n",
			_("Each workshop has signed its own records. This network has no hub that "
			  "cosigns them."));
}

const char *certificate_compression_note(void)
{
	return _("The proof in the PDF is compressed, so verifying it needs tracd 1.6 or later.");
}

static void add_instructions(const struct proof_frame *by, struct buffer *out)
{
	const struct member *authority = registry_member(by->proved->registry, 0);
	const bool has_proof = by->embedded.size > 0;
	write_format(
		out, "%s\n",
		has_proof
			? _("Only the PDF file is signed, not a printout. The file contains its proof.")
			: _("Only the PDF file is signed, not a printout. Keep the PDF with the .bundle "
			    "file that came with it."));
	if (by->embedding == EMBEDDED_COMPRESSED)
		write_format(out, "%s\n", certificate_compression_note());
	if (by->pages)
		write_format(
			out,
			has_proof
				? _("Drop the PDF on the page %s/verify. Offline: trac verify FILE.pdf "
				    "--authority KEY.")
				: _("Drop both files on the page %s/verify. Offline: trac verify FILE.pdf "
				    "--authority KEY."),
			by->pages);
	else if (cosign_marks_all(by->proved->registry) != 0)
		write_format(out, "%s",
			     _("Run trac verify FILE.pdf --authority KEY, or ask the workshop for "
			       "the address of a hub's /verify page."));
	else
		write_format(out, "%s", _("Run trac verify FILE.pdf --authority KEY."));
	write_u8(out, '\n');
	write_format(out, proof_key_advice(by->network),
		     *authority->title ? authority->title : authority->name);
}

const char *proof_key_advice(const char *network)
{
	return is_standalone(network)
		       ? _("Do not rely on the key printed here. Ask %s for its key, and check "
			   "that the two match:")
		       : _("Do not rely on the key printed here. Ask %s for the network's key, "
			   "and check that the two match:");
}

void proof_put_verify(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	const struct pdf_style plain = { .size = PROOF_TEXT_SIZE };
	const struct pdf_style strong = { .size = 9, .is_bold = true };
	char name[ORIGIN_MAX + 1], key[VKEY_TEXT_MAX] = "";
	struct verifier v;
	struct fault ignored;
	struct buffer b, signers;
	snprintf(name, sizeof name, "%s/members", by->network);
	if (verifier_init(&v, name, KEY_ED25519, by->authority, &ignored) == 0)
		verifier_format(&v, key);
	buffer_init(&b, 4000);
	buffer_init(&signers, 4000);
	add_signers(p, by, &signers);
	if (signers.used > 0)
		signers.used--; /* the last line break */
	add_instructions(by, &b);
	const char *who = proof_text(&signers), *text = proof_text(&b);
	const float gap = 5;
	pdf_section(pdf, pdf_height(pdf, &plain, PDF_WIDTH, who) + gap
				 + pdf_height(pdf, &plain, PDF_WIDTH, text)
				 + pdf_height(pdf, &strong, PDF_WIDTH, key));
	pdf_column_heading(pdf, PDF_MARGIN, PDF_WIDTH, _("Verify this document"));
	pdf_write(pdf, &plain, PDF_MARGIN, PDF_WIDTH, who);
	pdf_move(pdf, pdf_y(pdf) + gap);
	pdf_write(pdf, &plain, PDF_MARGIN, PDF_WIDTH, text);
	pdf_write(pdf, &strong, PDF_MARGIN, PDF_WIDTH, key);
	buffer_clear(&signers);
	buffer_clear(&b);
}
