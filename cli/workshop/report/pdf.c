/* Writes a report as a PDF, and has tracd sign it. */
#include "cli/core/output/json.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/documents/pdf.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/workshop/documents/signature.h"
#include "cli/workshop/publish/publish.h"
#include "cli/workshop/report/report.h"
#include "proto/bundle/bundle.h"
#include "proto/calendar/month.h"
#include "proto/members/standalone.h"
#include "proto/note/note.h"
#include "proto/wire/refusals.h"

/* In points. */
#define HEAD_TOP 42.0f
#define QR_SIDE 72.0f
#define QR_X (PDF_MARGIN + PDF_WIDTH - QR_SIDE)
#define BAND_HEIGHT 76.0f
#define PADDING 12.0f

#define HALF_WIDTH ((PDF_WIDTH - 2 * PADDING) / 2)
#define ROW_HEIGHT 17.0f
/* A table of up to two years of months stays on one page. */
#define UNSPLIT_ROWS_MAX 24

#define LINE_SIZE 1024

static const struct pdf_style secondary = { .size = 9, .grey = PDF_GREY };

struct author {
	struct buffer bundle; /* owned */
	struct query members;
	const struct member *member;
	char network[NETWORK_MAX + 1], key[VKEY_TEXT_MAX];
};

static const char *title_of(const struct member *m)
{
	return *m->title ? m->title : m->name;
}

static int find_author(const char *home, struct author *s, struct fault *f)
{
	char name[MEMBER_NAME_MAX + 1];
	struct verifier authority;
	if (home_authority(home, &authority, s->network, f) < 0
	    || publish_members(home, &s->members, &s->bundle, f) < 0)
		return -1;
	verifier_format(&authority, s->key);
	home_member(home, name);
	s->member = registry_by_name(s->members.view.bundle.registry, name);
	return s->member ? 0 : fault_set(f, FAULT_INPUT, refusal_unknown_member, name);
}

/* --- the first page --- */

static void put_head(struct pdf *pdf, const struct author *s, const struct qr *code)
{
	const float width = QR_X - PADDING - PDF_MARGIN;
	char network[LINE_SIZE / 2], line[LINE_SIZE];
	if (is_standalone(s->network))
		snprintf(network, sizeof network, "%s", _("workshop without a network"));
	else
		snprintf(network, sizeof network, _("member of the network %s"), s->network);
	snprintf(line, sizeof line, "%s%s%s", s->member->structure,
		 *s->member->structure ? " · " : "", network);
	pdf_move(pdf, HEAD_TOP);
	const float indent = certificate_put_emblem(pdf) + PADDING;
	pdf_write(pdf, &(struct pdf_style){ .size = 11, .is_bold = true }, PDF_MARGIN + indent,
		  width - indent, title_of(s->member));
	pdf_write(pdf, &secondary, PDF_MARGIN + indent, width - indent, line);
	pdf_move(pdf, HEAD_TOP + 50);
	pdf_write(pdf, &(struct pdf_style){ .size = 25, .is_bold = true, .role = "H1" }, PDF_MARGIN,
		  width, _("Activity and impact report"));
	pdf_move(pdf, HEAD_TOP);
	pdf_qr(pdf, code, QR_X, QR_SIDE, _("Hash of the report"));
	pdf_move(pdf, pdf_y(pdf) + 4);
	pdf_write(pdf, &(struct pdf_style){ .size = 8, .grey = PDF_GREY, .align = PDF_RIGHT },
		  QR_X - QR_SIDE, 2 * QR_SIDE, _("Hash of the report"));
}

static void put_scope(struct pdf *pdf, const struct report *r)
{
	char day[TIME_TEXT];
	const struct {
		float x, width;
		const char *label, *value, *note;
	} fact[] = {
		{ 0, 190, r->is_hub ? _("Territory") : _("Agreement"), r->subject, "" },
		{ 200, 195, _("Period"), r->period, r->comparison },
		{ 405, 94, _("Made on"),
		  date_text(r->made_ms, clock_zone(r->made_ms), r->french, day), "" },
	};
	const float top = pdf_y(pdf) + PADDING;
	float bottom = top;
	for (size_t i = 0; i < sizeof fact / sizeof *fact; i++) {
		const float x = PDF_MARGIN + fact[i].x;
		pdf_move(pdf, top);
		pdf_write(pdf, &secondary, x, fact[i].width, fact[i].label);
		pdf_write(pdf, &(struct pdf_style){ .size = 13, .is_bold = true }, x, fact[i].width,
			  fact[i].value);
		pdf_write(pdf, &secondary, x, fact[i].width, fact[i].note);
		bottom = pdf_y(pdf) > bottom ? pdf_y(pdf) : bottom;
	}
	pdf_move(pdf, bottom + PADDING);
}

static void put_headlines(struct pdf *pdf, const struct report_table *t)
{
	const float top = pdf_y(pdf), last_width = 165;
	const float width = (PDF_WIDTH - PADDING - last_width) / (REPORT_HEADLINES - 1);
	char text[REPORT_CELL_SIZE], line[LINE_SIZE];
	pdf_fill(pdf, PDF_MARGIN, top, PDF_WIDTH, BAND_HEIGHT, 0.93f);
	for (unsigned i = 0; i < REPORT_HEADLINES; i++) {
		const struct report_cell *cell = t->row[i].cell;
		const float x = PDF_MARGIN + PADDING + (float)i * width;
		const float own_width = i + 1 < REPORT_HEADLINES ? width : last_width;
		const bool is_exact = cell->status == FIGURE_EXACT;
		pdf_move(pdf, top + (is_exact ? 8 : 16));
		pdf_write(pdf, &(struct pdf_style){ .size = is_exact ? 26 : 18, .is_bold = true },
			  x, own_width, report_cell_text(cell, text));
		pdf_move(pdf, top + 42);
		pdf_write(pdf, &(struct pdf_style){ .size = 10, .is_bold = true }, x, own_width,
			  t->row[i].label);
		snprintf(line, sizeof line, "%s%s%s", t->column[1].title, _(": "),
			 report_cell_text(&cell[1], text));
		pdf_write(pdf, &secondary, x, own_width, t->columns > 1 ? line : "");
	}
	pdf_move(pdf, top + BAND_HEIGHT);
}

/* --- tables --- */

struct table_layout {
	float x, width, number_width;
	unsigned first_row;
	bool has_rules;   /* A rule follows each row. */
	bool is_compared; /* The first column is this period, and the second the earlier one. */
};

static void put_header(struct pdf *pdf, const struct report_table *t, const struct table_layout *l)
{
	struct pdf_cell cell[REPORT_COLUMNS_MAX + 1] = {
		{ t->title,
		  l->width - (float)t->columns * l->number_width,
		  { .size = 12, .is_bold = true } }
	};
	for (unsigned i = 0; i < t->columns; i++) {
		const bool is_main = l->is_compared && i == 0;
		cell[i + 1] = (struct pdf_cell){ t->column[i].title,
						 l->number_width,
						 { 9, is_main, is_main ? 0 : PDF_GREY, PDF_RIGHT,
						   NULL } };
	}
	pdf_grid_row(pdf, l->x, cell, t->columns + 1, true);
	pdf_fill(pdf, l->x, pdf_y(pdf) + 2, l->width, 1, 0);
	pdf_move(pdf, pdf_y(pdf) + 7);
}

static void put_row(struct pdf *pdf, const struct report_table *t, const struct report_row *row,
		    const struct table_layout *l)
{
	char text[REPORT_COLUMNS_MAX][REPORT_CELL_SIZE];
	struct pdf_cell cell[REPORT_COLUMNS_MAX + 1] = {
		{ row->label,
		  l->width - (float)t->columns * l->number_width,
		  { .size = 9.5f, .is_bold = row->is_total } }
	};
	for (unsigned i = 0; i < t->columns; i++)
		cell[i + 1] = (struct pdf_cell){
			report_cell_text(&row->cell[i], text[i]),
			l->number_width,
			{ 9.5f, row->is_total || (l->is_compared && i == 0),
			  l->is_compared && i > 0 ? PDF_GREY : 0, PDF_RIGHT, NULL }
		};
	pdf_grid_row(pdf, l->x, cell, t->columns + 1, false);
	if (l->has_rules)
		pdf_fill(pdf, l->x, pdf_y(pdf) + 1, l->width, 0.4f, 0.5f);
	pdf_move(pdf, pdf_y(pdf) + (l->has_rules ? 4 : 2));
}

/* A table that continues on another page repeats its header there. */
static void put_table(struct pdf *pdf, const struct report_table *t, const struct table_layout *l)
{
	pdf_grid(pdf);
	put_header(pdf, t, l);
	for (const struct report_row *row = t->row + l->first_row; row < t->row + t->rows; row++) {
		const unsigned page = pdf_page_number(pdf);
		if (row->is_detail)
			continue;
		pdf_need(pdf, 2 * ROW_HEIGHT);
		if (pdf_page_number(pdf) != page)
			put_header(pdf, t, l);
		put_row(pdf, t, row, l);
	}
	const float bottom = pdf_y(pdf);
	pdf_table_end(pdf);
	pdf_move(pdf, bottom);
	pdf_write(pdf, &(struct pdf_style){ .size = 8.5f, .grey = PDF_GREY }, l->x, l->width,
		  t->note ? t->note : "");
}

static void put_wide_table(struct pdf *pdf, const struct report_table *t, bool is_main)
{
	const struct table_layout l = {
		.x = PDF_MARGIN,
		.width = PDF_WIDTH,
		.number_width = t->columns < REPORT_COLUMNS_MAX ? 150 : 110,
		.first_row = is_main ? REPORT_HEADLINES : 0,
		.has_rules = true,
		.is_compared = is_main,
	};
	if (t->rows == 0)
		return;
	const bool stays_whole = !is_main && t->rows <= UNSPLIT_ROWS_MAX;
	pdf_section(pdf, (float)(stays_whole ? t->rows + 2 : 4) * ROW_HEIGHT);
	put_table(pdf, t, &l);
}

/* The costs and the balance are side by side, and on one page. Either alone has the full width. */
static void put_money(struct pdf *pdf, const struct report_table *costs,
		      const struct report_table *balance)
{
	struct table_layout l = { .x = PDF_MARGIN, .width = HALF_WIDTH, .number_width = 62 };
	if (!balance->rows) {
		put_wide_table(pdf, costs, false);
		return;
	}
	pdf_section(pdf,
		    (float)(costs->rows > balance->rows + 3 ? costs->rows + 2 : balance->rows + 5)
			    * ROW_HEIGHT);
	const float top = pdf_y(pdf);
	if (costs->rows)
		put_table(pdf, costs, &l);
	const float bottom = pdf_y(pdf);
	pdf_move(pdf, top);
	if (costs->rows)
		l.x = PDF_MARGIN + PDF_WIDTH - HALF_WIDTH;
	else
		l = (struct table_layout){ PDF_MARGIN, PDF_WIDTH, 150, .has_rules = true };
	put_table(pdf, balance, &l);
	pdf_write(pdf, &(struct pdf_style){ .size = 8.5f, .grey = PDF_GREY }, l.x, l.width,
		  balance->heading);
	pdf_move(pdf, pdf_y(pdf) > bottom ? pdf_y(pdf) : bottom);
}

static void put_sentences(struct pdf *pdf, const char *title, const struct buffer *sentences)
{
	if (sentences->used)
		pdf_heading(pdf, title);
	for (const char *at = NULL; (at = report_next_sentence(sentences, at));)
		pdf_text(pdf, "%s", at);
}

static void put_verify(struct pdf *pdf, const struct author *s)
{
	pdf_heading(pdf, _("Verify this document"));
	pdf_text(pdf, "%s %s",
		 _("The signature is in the PDF file. It proves who made this report, but not that "
		   "the costs are justified."),
		 _("Drop the file on the page /verify of a hub, or run trac verify FILE.pdf "
		   "--authority KEY."));
	pdf_text(pdf, proof_key_advice(s->network),
		 title_of(registry_member(s->members.view.bundle.registry, 0)));
	pdf_write(pdf, &(struct pdf_style){ .size = 9, .is_bold = true }, PDF_MARGIN, PDF_WIDTH,
		  s->key);
}

static int write_pages(const struct report *r, const struct author *s, const struct hash *numbers,
		       struct buffer *out, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1], foot[LINE_SIZE];
	struct qr code;
	hex_write(hex, numbers->b, HASH_SIZE);
	if (qr_make(&code, hex, f) < 0)
		return -1;
	struct pdf *pdf = pdf_create(_("Activity and impact report"), r->french);
	put_head(pdf, s, &code);
	put_scope(pdf, r);
	if (r->confidential) {
		pdf_write(pdf, &(struct pdf_style){ .size = 10, .is_bold = true }, PDF_MARGIN,
			  PDF_WIDTH, r->confidential);
		pdf_move(pdf, pdf_y(pdf) + PADDING);
	}
	put_headlines(pdf, &r->table[REPORT_FIGURES]);
	put_wide_table(pdf, &r->table[REPORT_FIGURES], true);
	put_money(pdf, &r->table[REPORT_COSTS], &r->table[REPORT_BALANCE]);
	put_sentences(pdf, _("Missing data"), &r->gaps);
	put_verify(pdf, s);
	put_wide_table(pdf, &r->table[REPORT_WORKSHOPS], false);
	put_wide_table(pdf, &r->table[REPORT_STOCK], false);
	put_wide_table(pdf, &r->table[REPORT_MONTHS], false);
	put_wide_table(pdf, &r->table[REPORT_PLACES], false);
	put_wide_table(pdf, &r->table[REPORT_PRESCRIBERS], false);
	put_sentences(pdf, _("How the numbers are counted"), &r->method);
	snprintf(foot, sizeof foot, "%.200s · %s", r->subject, r->period);
	const int rc = pdf_finish(pdf, foot, out, f);
	pdf_destroy(pdf);
	qr_clear(&code);
	return rc;
}

/* --- the signature --- */

static int hash_numbers(const struct report *r, struct hash *out, struct fault *f)
{
	json_t *j = report_json(r);
	char *text = j ? json_dumps(j, JSON_COMPACT | JSON_SORT_KEYS) : NULL;
	json_decref(j);
	if (!text)
		return json_refuse(f);
	hash_bytes(text, strlen(text), out);
	free(text);
	return 0;
}

int report_pdf(const char *home, const struct report *r, struct buffer *out, struct fault *f)
{
	struct author s = { .bundle.max = BUNDLE_WIDE_BYTES_MAX };
	struct publication p = { .threshold = r->threshold,
				 .count = 2,
				 .file = { { .name = REPORT_PDF_FILE },
					   { .name = REPORT_NUMBERS_FILE } } };
	struct buffer note = { .max = NOTE_BYTES_MAX };
	int rc = -1;
	month_name(r->scope.from, p.from);
	month_name(r->scope.to, p.to);
	if (find_author(home, &s, f) < 0 || hash_numbers(r, &p.file[1].hash, f) < 0
	    || write_pages(r, &s, &p.file[1].hash, out, f) < 0)
		goto out;
	hash_bytes(out->data, out->used, &p.file[0].hash);
	if (publish_sign(home, &p, &note, f) < 0)
		goto out;
	pdf_signature_add(out, (struct span){ note.data, note.used },
			  (struct span){ s.bundle.data, s.bundle.used });
	rc = buffer_check(out, FAULT_WORDS("the document"), f);
out:
	query_clear(&s.members);
	buffer_clear(&s.bundle);
	buffer_clear(&note);
	return rc;
}
