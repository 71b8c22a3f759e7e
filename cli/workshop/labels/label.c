/* Labels with QR codes, of an identifier or new, as SVG and as PDF.
 * label_roll.c draws those for label printers. */
#include <hpdf.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/home/home.h"
#include "cli/core/home/public_address.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/documents/pdf.h"
#include "cli/workshop/documents/qr.h"
#include "cli/workshop/files/list.h"
#include "cli/workshop/labels/label_roll.h"
#include "cli/workshop/labels/labels.h"
#include "daemon/common/random.h"
#include "proto/base/array.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/event/kind.h"
#include "proto/ident/fold.h"
#include "proto/ident/ident.h"
#include "proto/ident/label.h"

/* Large enough for phone cameras, small enough for the back of a phone. */
#define SIDE_MM 30
#define NAMES_MAX 1000
/* 5,000 labels take 10 MB of PDF. */
#define LABELS_MAX 5000
#define MM (72.0f / 25.4f)
#define LABEL_LEADING 1.15f
#define ID_SIZE 14
#define LINE_SIZE 9
/* What one reads at arm's length. */
#define LEAST_SIZE 6
/* One more line must make the letters so much larger. */
#define WORTH_A_LINE 1.3f
#define TEXT_LINES_MAX 4

/* --- one label --- */

/* Adds an empty label; NULL: refused. */
static struct label *label_add(struct labels *l, struct fault *f)
{
	if (l->count == LABELS_MAX)
		fault_set(f, FAULT_LIMIT, "cannot print more than %d labels at once. Print them in "
					  "several batches", LABELS_MAX);
	else {
		ARRAY_MORE(l->at, l->count, l->room);
		return memset(&l->at[l->count++], 0, sizeof *l->at);
	}
	return NULL;
}

static void fill_drawn(const struct labels *l, struct label *at, const char drawn[LABEL_SIZE + 1])
{
	memcpy(at->value, drawn, LABEL_SIZE + 1);
	label_show(drawn, at->shown);
	at->check = drawn[LABEL_SIZE - 1];
	code_make(l->url, drawn, at->code);
}

static void label_draw(char out[LABEL_SIZE + 1])
{
	uint64_t random;
	do {
		random_bytes(&random, sizeof random);
	} while (!label_make(random, out));
}

/* Adds the label of an identifier. One of our labels stays as it is, other values get a check
 * character. The code is an address only of a drawn label, which nobody guesses. */
static int label_of(struct labels *l, const char *typed, struct fault *f)
{
	char bare[TEXT_MAX + 1], label[LABEL_SIZE + 1];
	struct label *at = label_add(l, f);
	if (!at)
		return -1;
	if (strlen(typed) > TEXT_MAX || !text_is_clean(typed, strlen(typed)))
		return fault_set(f, FAULT_USAGE, "an identifier must have at most %d bytes, and no "
						 "control characters",
				 TEXT_MAX);
	if (label_typed(typed, bare) == TYPED_WRONG)
		return fault_set(f, FAULT_INPUT, "the check character of %s is wrong. Scan or type "
						 "the identifier again", typed);
	ident_query(bare, at->value);
	if (!*at->value)
		return fault_set(f, FAULT_USAGE, "\"%s\" contains no identifier", typed);
	if (label_read(at->value, label)) {
		fill_drawn(l, at, label);
		return 0;
	}
	at->check = label_check(at->value);
	snprintf(at->shown, sizeof at->shown, "%s/%c", at->value, at->check);
	code_make("", at->value, at->code);
	return 0;
}

/* Adds the label of a text that is printed as typed, such as a command of trac scan. */
static int label_of_text(struct labels *l, const char *text, struct fault *f)
{
	const unsigned index = l->count;
	const int rc = label_of(l, text, f);
	if (l->count == index || !*text || strlen(text) > TEXT_MAX
	    || !text_is_clean(text, strlen(text)))
		return -1;
	struct label *at = &l->at[index];
	if (rc < 0) {                          /* the text is not a valid identifier */
		snprintf(at->value, sizeof at->value, "%s", text);
		at->check = label_check(text);
	}
	at->is_word = true;
	snprintf(at->shown, sizeof at->shown, "%s", text);
	snprintf(at->code, sizeof at->code, "%s", text);
	return 0;
}

/* "HP EliteBook 840", also when only the model names the maker. Both may be NULL. */
static void set_model(struct label *l, const char *maker, const char *model)
{
	const bool twice = maker && model && !strncasecmp(maker, model, strlen(maker));
	snprintf(l->model, sizeof l->model, "%s%s%s", maker && !twice ? maker : "",
		 maker && model && !twice ? " " : "", model ? model : "");
}

/* --- the devices of a list, which is one that trac import would take, or identifiers alone --- */

/* Cleans an identifier of that kind. false: it identifies nothing. */
static bool read_ident(const char *kind, const char *typed, char out[TEXT_MAX + 1])
{
	const int number = word_value(&trac__identifier_kind__descriptor, kind);
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident is;
	if (!typed || number <= 0 || strlen(typed) > TEXT_MAX
	    || ident_typed((Trac__IdentifierKind)number, typed, out))
		return false;
	i.has_kind = true;
	i.kind = (Trac__IdentifierKind)number;
	i.value = out;
	ident_normalise(&i, &is);
	return !is.junk;
}

/* Adds the label of a row. What is wrong with other cells does not matter here. */
static int take_row(struct labels *l, const struct fields *row, unsigned line, struct fault *f)
{
	static const char *const kinds[] = {
		"label", "serial", "imei", "asset_tag", "uuid", "mac", "board_serial",
	};
	const char *maker = fields_value(row, "maker"), *model = fields_value(row, "model");
	char ident[TEXT_MAX + 1], serial[TEXT_MAX + 1], query[TEXT_MAX + 1];
	unsigned i = 0;
	while (i < sizeof kinds / sizeof *kinds
	       && !read_ident(kinds[i], fields_value(row, kinds[i]), ident))
		i++;
	if (i == sizeof kinds / sizeof *kinds) {
		if (l->nameless++ == 0)
			l->nameless_line = line;
		return 0;
	}
	if (label_of(l, ident, f) < 0)
		return -1;
	struct label *new = &l->at[l->count - 1];
	set_model(new, maker, model);
	if (read_ident("serial", fields_value(row, "serial"), serial)) {
		ident_query(serial, query);
		if (strcmp(query, new->value) != 0)
			memcpy(new->serial, serial, sizeof serial);
	}
	return 0;
}

/* Reads identifiers alone, one a line. Returns 1 if a line has more than one cell. */
static int take_lines(struct labels *l, struct csv *c, struct fault *f)
{
	int got, rc = csv_again(c, ',', f);
	while (rc == 0 && (got = csv_next(c, f)) != 0) {
		if (got < 0)
			return -1;
		if (c->cells > 1 || strpbrk(c->cell[0], ";\t"))
			return 1;
		if (c->cell[0][strspn(c->cell[0], " ")] != '\0')
			rc = label_of(l, c->cell[0], f);
	}
	return rc < 0 ? fault_prefix(f, "line %u", c->row_line) : 0;
}

static int labels_of_list(struct labels *l, const char *path, struct fault *f)
{
	static const struct map nothing;
	struct fault bad;
	struct list *list = malloc(sizeof *list);
	int got = 1, rc = list_open(list, path, NULL, &nothing, f);
	if (rc < 0 && list->is_untitled) {
		rc = take_lines(l, &list->csv, &bad);
		if (rc < 0)
			*f = bad;
	} else {
		while (rc == 0 && got != 0) {
			struct fields row = { 0 };
			got = list_next(list, &row, &bad);
			if (got < 0 && bad.code != FAULT_INPUT)
				rc = fault_take(f, bad.code, bad.text, bad.parts);
			else if (got != 0)
				rc = take_row(l, &row, list->line, f);
			fields_clear(&row);
		}
	}
	list_close(list);
	free(list);
	return rc == 0 ? 0 : fault_prefix(f, "%s", path);
}

/* --- labels that open a page --- */

static bool is_to_tie(const struct label *l)
{
	char drawn[LABEL_SIZE + 1];
	return !l->is_word && !label_read(l->value, drawn);
}

/* Replaces the identifier of a device by the drawn label that it has, or by a new one. */
static int tie_life(struct batch *b, struct labels *l, struct label *at, const struct life *life,
		    struct fault *f)
{
	char drawn[LABEL_SIZE + 1];
	const struct ident *is = &life->ident[life_ident(life)];
	unsigned i = 0;
	while (i < life->ident_count && (life->ident[i].kind != TRAC__IDENTIFIER_KIND__LABEL
					 || !label_read(life->ident[i].value, drawn)))
		i++;
	if (i == life->ident_count) {
		Trac__Identifier new = TRAC__IDENTIFIER__INIT;
		struct ident label;
		label_draw(drawn);
		new.has_kind = true;
		new.kind = TRAC__IDENTIFIER_KIND__LABEL;
		new.value = drawn;
		new.scope = b->member;
		ident_normalise(&new, &label);
		if (same_add(b, is, &label, true, f) < 0)
			return -1;
		at->is_new = true;
		l->tied++;
	}
	if (!*at->serial && is->kind == TRAC__IDENTIFIER_KIND__SERIAL)
		memcpy(at->serial, is->value, sizeof at->serial);
	memcpy(at->device, at->value, sizeof at->device);
	fill_drawn(l, at, drawn);
	return 0;
}

/*
 * Anyone may open the page that a code leads to, and serials can be guessed. So a code with an
 * address has a drawn label, and an event says whose it is. Labels of devices that tracd does not
 * know stay as they are. Without an address nothing is asked or recorded.
 */
static int labels_tie(const char *home, struct labels *l, struct fault *f)
{
	unsigned i = 0;
	while (i < l->count && !is_to_tie(&l->at[i]))
		i++;
	if (!*l->url || i == l->count)
		return 0;
	struct batch *b = calloc(1, sizeof *b);
	int rc = batch_open(b, home, f);
	const bool is_optional = rc < 0 && l->is_url_learned;
	for (unsigned k = i; k < l->count; k++)
		batch_expect(b, is_to_tie(&l->at[k]) ? l->at[k].value : NULL);
	for (; rc == 0 && i < l->count; i++) {
		struct label *at = &l->at[i];
		struct view v = { 0 };
		if (!is_to_tie(at))
			continue;
		rc = batch_reserve(b, 1, f) < 0 ? -1 : batch_look(b, at->value, &v, f);
		const struct life *life = rc < 0 ? NULL : life_meant(&v.lives, at->value);
		const int ident = life ? life_ident(life) : -1;
		if (rc == 0 && ident >= 0 && life->ident[ident].strength != WEAK
		    && (!*life->holder || !life_is_here(life) || !strcmp(life->holder, b->member)))
			rc = tie_life(b, l, at, life, f);
		else if (rc == 0)
			l->unknown++;
		view_clear(&v);
	}
	if (rc == 0)
		rc = batch_send(b, f);
	activity_add_command(b, "trac label");
	batch_close(b);
	free(b);
	if (!is_optional)
		return rc;
	observer_notice(_("tracd does not answer, so the QR codes of serial numbers and IMEIs will not open "
		"a device page. Start tracd, then print the labels again.\n"));
	*f = (struct fault){ 0 };
	return 0;
}

/* Fills in the workshop, and the models that this node knows. Labels are printed without the models
 * if tracd is stopped. */
static void labels_describe(const char *home, struct labels *l)
{
	struct batch b;
	struct member self;
	struct fault f;
	/* A node that is not admitted yet has no title. */
	if (home_member_read(home, &self, &f) == 0 && *self.title)
		snprintf(l->workshop, sizeof l->workshop, "%s", self.title);
	else
		home_member(home, l->workshop);
	if (l->drawn == l->count)
		return;
	int rc = batch_open(&b, home, &f);
	for (const struct label *at = l->at; at < l->at + l->count; at++)
		batch_expect(&b, at->is_word ? NULL : *at->device ? at->device : at->value);
	for (unsigned i = 0; rc == 0 && i < l->count; i++) {
		struct label *at = &l->at[i];
		const char *device = *at->device ? at->device : at->value;
		const char *brand = NULL, *model = NULL;
		struct view v = { 0 };
		if (*at->model || at->is_word || (at->is_new && !*at->device))
			continue;
		rc = batch_look(&b, device, &v, &f);
		const struct life *life = rc == 0 ? life_meant(&v.lives, device) : NULL;
		const struct life_input *identified = life ? life_identified(life) : NULL;
		if (identified)
			event_model(identified->event, &brand, &model);
		set_model(at, brand, model);
		view_clear(&v);
	}
	batch_close(&b);
	if (rc < 0)
		observer_notice(_("The labels may lack the device model, because tracd does not answer.\n"));
}

/* --- on paper --- */

/* In millimetres. */
struct label_paper {
	const char *name;              /* "24": labels on a sheet; "": one a page */
	unsigned columns, rows;
	float width, height;           /* of one label */
	float left, top, step;         /* of the first one; from one column to the next */
	float edge;                    /* what printers leave blank, or miss by */
	float code;                    /* side of the QR code, without its white margin */
	float line;                    /* height for each line about the device; 0: none */
};

/* The labels of one PDF, on the A4 sheets that shops sell or one a page, for printers of labels. */
struct print {
	const struct label_paper *paper;
	const char *workshop;
	HPDF_Doc doc;              /* an error in it is told at the end */
	HPDF_Font plain, fixed;    /* ids of one length look alike in letters of one width */
	HPDF_Page page;
	unsigned next;             /* place of the next label, from 0; rises over all sheets */
};

/* name NULL: one label a page. Returns NULL if there is no such paper. */
static const struct label_paper *label_paper(const char *name)
{
	static const struct label_paper paper[] = {
		{ "", 1, 1, 70, 37, 0, 0, 0, 5, 24, 6 },
		{ "24", 3, 8, 70, 37, 0, 0.5f, 70, 5, 24, 6 },
		{ "65", 5, 13, 38.1f, 21.2f, 4.7f, 10.7f, 40.6f, 2, 16.5f, 0 },
	};
	for (size_t i = 0; i < sizeof paper / sizeof *paper; i++) {
		if (strcmp(paper[i].name, name ? name : "") == 0)
			return &paper[i];
	}
	return NULL;
}

/* Text in lines. */
struct divided {
	char text[TEXT_MAX + 4];   /* in the letters of the fonts */
	unsigned count;
	size_t end[TEXT_LINES_MAX];
	float size;                /* of the letters */
};

/* The end of a word that is nearest to the ideal place, or that place. */
static size_t word_end(const char *text, size_t ideal, size_t within)
{
	for (size_t off = 0; off <= within && off < ideal; off++) {
		if (strchr(" -/", text[ideal - off - 1]))
			return ideal - off;
		if (strchr(" -/", text[ideal + off - 1]))
			return ideal + off;
	}
	return ideal;
}

static float width_of(HPDF_Font font, const char *text, size_t size)
{
	return (float)HPDF_Font_TextWidth(font, (const HPDF_BYTE *)text, (HPDF_UINT)size).width
	       / 1000;
}

/* Divides the text into count lines. Their letters are as large as width and height allow. */
static void divide(struct divided *d, HPDF_Font font, unsigned count, float width, float height)
{
	const size_t size = strlen(d->text), part = size / count;
	float widest = 0;
	d->count = count;
	for (unsigned i = 0; i < count; i++) {
		const size_t from = i > 0 ? d->end[i - 1] : 0;
		d->end[i] = i + 1 == count ? size
			: word_end(d->text, size * (i + 1) / count, part / 2);
		const float one = width_of(font, d->text + from, d->end[i] - from);
		widest = one > widest ? one : widest;
	}
	d->size = height / ((float)count * LABEL_LEADING);
	if (widest * d->size > width)
		d->size = width / widest;
}

/* Divides it into as few lines as leave it legible. */
static void fit(struct divided *best, HPDF_Font font, float most, float width, float height)
{
	struct divided d = *best;
	const size_t size = strlen(d.text);
	best->count = 0;
	best->size = 0;
	for (unsigned count = 1; count <= TEXT_LINES_MAX && count <= size; count++) {
		divide(&d, font, count, width, height);
		d.size = d.size > most ? most : d.size;
		const float worth = best->size < LEAST_SIZE ? 1 : WORTH_A_LINE;
		if (d.size > best->size * worth)
			*best = d;
	}
}

/* Leaves out a letter, and says so. false: too few are left. */
static bool shorten(char *text)
{
	static const char rest[] = "...";
	size_t size = strlen(text);
	if (size > strlen(rest) && !strcmp(text + size - strlen(rest), rest))
		size -= strlen(rest);
	for (size--; size > 0 && (text[size - 1] == ' ' || text[size - 1] == (char)0xa0);)
		size--;
	if (size == 0 || size > TEXT_MAX)
		return false;
	memcpy(text + size, rest, sizeof rest);
	return true;
}

/* Writes the text into a box. Returns the height it took. */
static float put_text(struct print *p, HPDF_Font font, struct divided *d, float x, float top)
{
	HPDF_Page_BeginText(p->page);
	if (d->count)
		HPDF_Page_SetFontAndSize(p->page, font, d->size);
	for (unsigned i = 0, from = 0; i < d->count; i++) {
		char line[sizeof d->text];
		snprintf(line, sizeof line, "%.*s", (int)(d->end[i] - from), d->text + from);
		from = (unsigned)d->end[i];
		HPDF_Page_TextOut(p->page, x, top - d->size * ((float)i * LABEL_LEADING + 0.8f),
				  line);
	}
	HPDF_Page_EndText(p->page);
	return (float)d->count * d->size * LABEL_LEADING;
}

static float put_line(struct print *p, const char *text, float x, float top, float width,
		      float height)
{
	struct divided d;
	pdf_encode(text, d.text, TEXT_MAX + 1);
	fit(&d, p->plain, LINE_SIZE, width, height);
	while (d.count && d.size < LEAST_SIZE && shorten(d.text))
		fit(&d, p->plain, LINE_SIZE, width, height);
	return put_text(p, p->plain, &d, x, top);
}

/* Begins a page when the last one is full. Finds the upper left corner of the next label. */
static void place(struct print *p, float *x, float *top)
{
	const struct label_paper *s = p->paper;
	const unsigned at = p->next++ % (s->columns * s->rows);
	const bool sheet = s->columns > 1;
	const float height = sheet ? 297 * MM : s->height * MM;
	if (!p->page || at == 0) {
		p->page = HPDF_AddPage(p->doc);
		HPDF_Page_SetWidth(p->page, sheet ? 210 * MM : s->width * MM);
		HPDF_Page_SetHeight(p->page, height);
	}
	*x = (s->left + (float)(at % s->columns) * s->step) * MM;
	*top = height - (s->top + (float)(at / s->columns) * s->height) * MM;
}

static void put_code(struct print *p, const struct qr *q, float x, float top, float side)
{
	const float module = side / (float)q->size;
	HPDF_Page_GSave(p->page);
	HPDF_Page_Concat(p->page, module, 0, 0, -module, x, top);
	for (int y = 0; y < (int)q->size; y++) {
		for (int at = 0, run; (run = qr_run(q, &at, y)) > 0; at += run)
			HPDF_Page_Rectangle(p->page, (float)at, (float)y, (float)run, 1);
	}
	HPDF_Page_Fill(p->page);
	HPDF_Page_GRestore(p->page);
}

/* Draws a QR code, beside it the id that people type and, on the larger labels, the device's model
 * and serial number, and the workshop. */
static int label_put(struct print *p, const struct label *l, struct fault *f)
{
	const struct label_paper *s = p->paper;
	const float edge = s->edge * MM, side = s->code * MM;
	char serial[TEXT_MAX + 5] = "";
	const char *const line[] = { l->model, serial, p->workshop };
	struct divided id;
	struct qr q;
	float x, top;
	if (qr_make(&q, l->code, f) < 0)
		return -1;
	if (*l->serial)
		snprintf(serial, sizeof serial, "S/N %s", l->serial);
	/* the code needs a white margin */
	const float beside = edge + side + QR_MARGIN * side / (float)q.size;
	const float width = s->width * MM - edge - beside;
	place(p, &x, &top);
	top -= (s->height * MM - side) / 2;
	put_code(p, &q, x + edge, top, side);
	qr_clear(&q);
	x += beside;
	const float bottom = top - side;
	/* the id is typed: no letter of it is left out */
	fold_capitals(l->shown, id.text);
	fit(&id, p->fixed, ID_SIZE, width, side - 2 * s->line * MM);
	top -= put_text(p, p->fixed, &id, x, top) + LINE_SIZE / 2;
	for (unsigned i = 0; s->line > 0 && i < sizeof line / sizeof *line; i++) {
		const float kept = i == 0 && *serial ? s->line * MM : 0;
		top -= put_line(p, line[i], x, top, width, top - bottom - kept);
	}
	return 0;
}

/* Appends a PDF of all labels to out. first: where the first goes on its sheet, from 0. */
static int labels_draw(const struct labels *l, const struct label_paper *paper, unsigned first,
		       struct buffer *out, struct fault *f)
{
	struct print p = { .paper = paper, .workshop = l->workshop, .doc = HPDF_New(NULL, NULL),
			   .next = first };
	int rc = 0;
	HPDF_SetCompressionMode(p.doc, HPDF_COMP_ALL);
	/* readers that shrink a page to the printer's margins would miss the labels */
	HPDF_SetViewerPreference(p.doc, HPDF_PRINT_SCALING_NONE);
	HPDF_SetInfoAttr(p.doc, HPDF_INFO_CREATOR, "trac");
	p.plain = HPDF_GetFont(p.doc, "Helvetica", "WinAnsiEncoding");
	p.fixed = HPDF_GetFont(p.doc, "Courier-Bold", "WinAnsiEncoding");
	for (unsigned i = 0; rc == 0 && i < l->count; i++)
		rc = label_put(&p, &l->at[i], f);
	if (rc == 0)
		rc = pdf_take(p.doc, out, f);
	HPDF_Free(p.doc);
	return rc;
}

/* --- output --- */

static json_t *label_json(const struct label *l)
{
	return json_pack("{s:s, s:s, s:s, s:s%, s:b, s:s?}", "value", l->value, "shown", l->shown,
			 "code", l->code, "check", &l->check, (size_t)1, "new", (int)l->is_new,
			 "device", *l->device ? l->device : NULL);
}

json_t *labels_json(const struct labels *l)
{
	if (!l->path && l->count == 1)
		return label_json(l->at);
	json_t *list = json_array();
	for (unsigned i = 0; i < l->count; i++)
		json_array_append_new(list, label_json(&l->at[i]));
	if (!l->path)
		return json_pack("{s:o}", "labels", list);
	return json_pack("{s:o, s:o, s:i, s:i, s:o*}", "labels", list,
			 l->request->zpl ? "zpl" : "pdf", json_path(l->path),
			 "pages", (int)l->pages, "next", (int)l->next, "without_bars",
			 l->request->roll ? json_integer(l->without_bars) : NULL);
}

struct label_sheet label_sheet_begun(const char *home)
{
	struct label_sheet s;
	struct buffer text;
	struct fault ignored;                  /* then the form proposes the first label */
	buffer_init(&text, TEXT_MAX);
	answer_recall(home, SAVED_LABEL_SHEET, "", &text, &ignored);
	const bool known = sscanf(text_end(&text), "%u %u", &s.labels, &s.next) == 2 && s.next
			   && s.next <= s.labels;
	buffer_clear(&text);
	return known ? s : (struct label_sheet){ 24, 1 };
}

static void keep_begun(const char *home, unsigned labels, unsigned next)
{
	char text[40];
	struct fault ignored;                  /* then the next form proposes the first label */
	snprintf(text, sizeof text, "%u %u", labels, next);
	answer_save(home, SAVED_LABEL_SHEET, "", text, &ignored);
}

/* Writes labels.pdf, or labels-2.pdf and so on if that file exists. Returns out. */
static const char *unused_name(char out[32])
{
	snprintf(out, 32, "labels.pdf");
	for (unsigned i = 2; i < NAMES_MAX && access(out, F_OK) == 0; i++)
		snprintf(out, 32, "labels-%u.pdf", i);
	return out;
}

/* Reads --sheet and --from. *from is the position of the first label, from 1. */
static int read_sheet(const struct labels_request *r, uint64_t *from, struct fault *f)
{
	const char *sheet = r->sheet;
	const struct label_paper *paper = label_paper(sheet);
	*from = 1;
	if (!paper || (sheet && paper->columns == 1))
		return fault_set(f, FAULT_USAGE, "--sheet \"%s\" is not supported. Use 24 (labels "
						 "of 70 x 37 mm) or 65 (38.1 x 21.2 mm)", sheet);
	if (r->from && !sheet)
		return fault_set(f, FAULT_USAGE, "--from sets the first position to print on a "
						 "sheet of labels, so it needs --sheet. Add "
						 "--sheet 24 or --sheet 65 (the number of labels "
						 "per sheet)");
	const unsigned places = paper->columns * paper->rows;
	return r->from ? choice_number("from", r->from, 1, places, from, f) : 0;
}

/* Reads --roll, --zpl and --dpi. The width remains 0 without them. */
static int read_roll(const struct labels_request *r, struct label_roll *roll, struct fault *f)
{
	const char *size = r->roll;
	roll->is_zpl = r->zpl;
	if (!size && (roll->is_zpl || r->dpi))
		return fault_set(f, FAULT_USAGE, "the size of the labels is missing: add --roll 62x29, "
				 "--roll 89x36 or another size");
	if (size && (r->sheet || r->from || r->svg
		     || (roll->is_zpl && r->pdf)))
		return fault_set(f, FAULT_USAGE, "--roll writes one file: use it with either --pdf or "
				 "--zpl, and without --sheet, --from and --svg");
	return size ? label_roll_parse(roll, size, r->dpi, f) : 0;
}

/* --- the request --- */

/* Adds labels for what was asked for. */
static int collect(const struct labels_request *r, struct labels *l, struct fault *f)
{
	const char *list = r->list;
	uint64_t count = 1;
	if (!r->device_count && !r->adds_new && !list)
		return fault_set(f, FAULT_USAGE, "no device was specified. Run trac label IDENT, "
						 "trac label new, or trac label --devices FILE");
	if ((r->count && choice_number("count", r->count, 1, LABELS_MAX, &count, f) < 0)
	    || (list && labels_of_list(l, list, f) < 0))
		return -1;
	for (unsigned i = 0; i < r->device_count + r->adds_new; i++) {
		const bool is_word = r->is_verbatim;
		const bool is_new = i == r->device_count || (!is_word && says_new(r->device[i]));
		char drawn[LABEL_SIZE + 1];
		if (!is_new && (is_word ? label_of_text : label_of)(l, r->device[i], f) < 0)
			return -1;
		for (unsigned n = 0; is_new && n < count; n++) {
			struct label *new = label_add(l, f);
			if (!new)
				return -1;
			label_draw(drawn);
			fill_drawn(l, new, drawn);
			new->is_new = true;
			l->drawn++;
		}
	}
	if (r->count && !l->drawn)
		return fault_set(f, FAULT_USAGE, "--count only applies to new labels. Run trac "
						 "label new --count %u",
				 (unsigned)count);
	return l->count || l->nameless ? 0 : fault_set(f, FAULT_INPUT, "%s lists no device", list);
}

/* Checks that a file can be created. A pipe is not opened, because closing it ends its reader. */
static int check_path(const char *path, struct fault *f)
{
	struct file_new file;
	struct stat s;
	if (stat(path, &s) == 0 && !S_ISREG(s.st_mode) && !S_ISDIR(s.st_mode))
		return 0;
	if (file_begin(&file, path, 0600, FILE_REPLACE, f) < 0)
		return -1;
	file_drop(&file);
	return 0;
}

/* Chooses the file, and rejects what would prevent the output before any label is recorded. */
static int prepare_output(struct labels *l, uint64_t *from, struct fault *f)
{
	const struct labels_request *r = l->request;
	if (r->pdf || r->sheet || r->from || r->roll) {
		l->path = r->zpl ? r->zpl : r->pdf ? r->pdf : unused_name(l->default_path);
		return read_sheet(r, from, f) < 0 ? -1 : r->out ? 0 : check_path(l->path, f);
	}
	if (l->count > 1 && r->svg)
		return fault_set(f, FAULT_USAGE, "--svg writes only one label, but there are %u. "
						 "Use --pdf FILE or --sheet 24", l->count);
	return r->svg && !r->out ? check_path(r->svg, f) : 0;
}

static int draw_svg(const struct label *l, struct buffer *out, struct fault *f)
{
	struct qr q;
	if (qr_make(&q, l->code, f) < 0)
		return -1;
	qr_svg(&q, SIDE_MM, l->shown, out);
	qr_clear(&q);
	return buffer_check(out, FAULT_WORDS("the document"), f);
}

/* `first` is the position of the first label on its sheet, from 0. */
static int write_output(struct labels *l, const struct label_roll *roll, unsigned first,
			struct fault *f)
{
	const struct labels_request *r = l->request;
	const struct label_paper *paper = label_paper(r->sheet);
	const unsigned places = paper->columns * paper->rows, end = first + l->count;
	struct buffer file, *out = r->out ? r->out : &file;
	buffer_init(&file, PDF_BYTES_MAX);
	int rc = r->roll   ? label_roll_write(roll, l->at, l->count, out, f)
		 : l->path ? labels_draw(l, paper, first, out, f)
			   : draw_svg(l->at, out, f);
	l->without_bars = rc > 0 ? (unsigned)rc : 0;
	l->pages = (end + places - 1) / places;
	l->next = end % places + 1;
	if (rc >= 0 && !r->out)
		rc = file_write(l->path ? l->path : r->svg, (struct span){ file.data, file.used },
				0600, FILE_REPLACE, f);
	buffer_clear(&file);
	if (rc >= 0 && places > 1)
		keep_begun(r->home, places, l->next);
	return rc < 0 ? -1 : 0;
}

int labels_make(const struct labels_request *r, struct labels *l, struct fault *f)
{
	struct label_roll roll = { .workshop = l->workshop };
	uint64_t from = 1;
	*l = (struct labels){ .request = r };
	if (read_roll(r, &roll, f) < 0)
		return -1;
	const int learned = public_address_read(r->home, l->url, f);
	l->is_url_learned = learned > 0;
	if (learned < 0 || collect(r, l, f) < 0)
		return -1;
	if (!l->count)
		return labels_check_rows(l, f);
	if (prepare_output(l, &from, f) < 0 || labels_tie(r->home, l, f) < 0)
		return -1;
	if (l->path)
		labels_describe(r->home, l);
	return l->path || r->svg ? write_output(l, &roll, (unsigned)from - 1, f) : 0;
}

int labels_check_rows(const struct labels *l, struct fault *f)
{
	if (!l->nameless)
		return 0;
	return fault_set(f, FAULT_INPUT, "%s: no label was made for rows without an identifier "
					 "(%u in all, the first is row %u)",
			 l->request->list, l->nameless, l->nameless_line);
}

void labels_clear(struct labels *l)
{
	free(l->at);
	l->at = NULL;
}
