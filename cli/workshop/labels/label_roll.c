/* Lays out labels for rolls, and writes them as PDF or ZPL. Lengths are in dots of the printer. */
#include "cli/workshop/labels/label_roll.h"

#include <hpdf.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <zint.h>

#include "cli/workshop/documents/pdf.h"
#include "cli/workshop/documents/qr.h"
#include "proto/base/character.h"

/* The printers cannot print nearer to the edge. A Dymo misses the first 6 mm of a long label. */
#define MARGIN_MM 3
#define LONG_MARGIN_MM 6
#define LONG_MM 80
/* ISO 15417 requires this many white modules on each side of a Code 128. */
#define BARS_MARGIN 10
/* The width of a module that hand scanners and phones read well. */
#define BAR_MIN_MM 0.25f
#define BAR_MAX_MM 0.43f
#define BARS_MAX 512
#define TEXT_MIN_PT 6
#define TEXT_MAX_PT 11
#define LEADING 1.15f
#define ASCENT 0.8f
#define LINE_SIZE (TEXT_MAX + 16)

struct canvas {
	const struct label_roll *roll;
	struct buffer *zpl; /* NULL: the output is the PDF */
	HPDF_Doc pdf;       /* ZPL uses it to measure texts; Zebra's font is narrower than these */
	HPDF_Page page;
	HPDF_Font plain, bold, fixed;
};

/* The modules of a code, row by row, and the size of one. */
struct modules {
	const uint8_t *dark;
	int columns, rows;
	int width, height;
};

struct line {
	const char *text;
	HPDF_Font font;
	float scale;   /* of its size, relative to the other lines */
	bool is_whole; /* people type it, so it is never shortened */
};

static int dots(const struct canvas *c, float mm)
{
	return (int)lroundf(mm * (float)c->roll->dpi / 25.4f);
}

static float dots_per_point(const struct canvas *c)
{
	return (float)c->roll->dpi / 72;
}

/* --- the two formats --- */

static void begin_label(struct canvas *c)
{
	const float width = (float)c->roll->width_mm, height = (float)c->roll->height_mm;
	const float scale = 1 / dots_per_point(c);
	if (c->zpl) {
		write_format(c->zpl, "^XA^CI28^PW%d^LL%d^LH0,0\n", dots(c, width), dots(c, height));
		return;
	}
	c->page = HPDF_AddPage(c->pdf);
	HPDF_Page_SetWidth(c->page, width * 72 / 25.4f);
	HPDF_Page_SetHeight(c->page, height * 72 / 25.4f);
	/* The origin is the top left corner, so a point on the label has a negative y. */
	HPDF_Page_Concat(c->page, scale, 0, 0, scale, 0, height * 72 / 25.4f);
}

/* A graphic field rather than ^BQ or ^BC, whose size would depend on the printer's encoder. */
static void zpl_modules(struct buffer *out, const struct modules *m, int x, int y)
{
	const int width = m->columns * m->width, row_bytes = (width + 7) / 8;
	const int bytes = row_bytes * m->rows * m->height;
	write_format(out, "^FO%d,%d^GFA,%d,%d,%d,", x, y, bytes, bytes, row_bytes);
	for (int row = 0; row < m->rows; row++) {
		unsigned byte = 0;
		for (int dot = 0; dot < 8 * row_bytes; dot++) {
			byte = byte << 1
			       | (dot < width && m->dark[row * m->columns + dot / m->width]);
			if (dot % 8 == 7)
				write_format(out, "%02X", byte & 0xff);
		}
		for (int i = 1; i < m->height; i++)
			write_format(out, ":"); /* repeats the row */
	}
	write_format(out, "^FS\n");
}

static void draw_modules(struct canvas *c, const struct modules *m, int x, int y)
{
	if (c->zpl) {
		zpl_modules(c->zpl, m, x, y);
		return;
	}
	for (int i = 0; i < m->rows * m->columns; i++) {
		const int left = x + i % m->columns * m->width;
		const int bottom = y + (i / m->columns + 1) * m->height;
		int run = m->dark[i];
		for (; run && (i + 1) % m->columns && m->dark[i + 1]; i++)
			run++;
		if (run)
			HPDF_Page_Rectangle(c->page, (float)left, (float)-bottom,
					    (float)(run * m->width), (float)m->height);
	}
	HPDF_Page_Fill(c->page);
}

/* ^ and ~ would begin a command of the printer. */
static void zpl_text(struct buffer *out, const char *text, int size, int x, int y)
{
	write_format(out, "^FO%d,%d^A0N,%d,%d^FH^FD", x, y, size, size);
	for (const uint8_t *at = (const uint8_t *)text; *at; at++)
		write_format(out, *at < ' ' || *at > 'z' || strchr("^_\\", *at) ? "_%02X" : "%c",
			     *at);
	write_format(out, "^FS\n");
}

static void draw_text(struct canvas *c, HPDF_Font font, const char *text, float size, int x, int y)
{
	char encoded[LINE_SIZE];
	if (c->zpl) {
		zpl_text(c->zpl, text, (int)size, x, y);
		return;
	}
	pdf_encode(text, encoded, sizeof encoded);
	HPDF_Page_BeginText(c->page);
	HPDF_Page_SetFontAndSize(c->page, font, size);
	HPDF_Page_TextOut(c->page, (float)x, -((float)y + ASCENT * size), encoded);
	HPDF_Page_EndText(c->page);
}

/* --- the layout --- */

/* The size at which the text has that width. */
static float size_for_width(HPDF_Font font, const char *text, int width)
{
	char encoded[LINE_SIZE];
	pdf_encode(text, encoded, sizeof encoded);
	const HPDF_TextWidth measured = HPDF_Font_TextWidth(font, (const HPDF_BYTE *)encoded,
							    (HPDF_UINT)strlen(encoded));
	return 1000 * (float)width / (float)(measured.width + 1);
}

/* A line that is too wide becomes smaller, and then shorter. */
static void draw_line(struct canvas *c, const struct line *l, float size, int x, int y, int width)
{
	const float least = TEXT_MIN_PT * dots_per_point(c);
	char text[LINE_SIZE];
	size_t kept = strlen(l->text);
	snprintf(text, sizeof text, "%s", l->text);
	while (!l->is_whole && kept > 0 && size_for_width(l->font, text, width) < least) {
		kept = character_boundary(l->text, kept - 1);
		snprintf(text, sizeof text, "%.*s...", (int)kept, l->text);
	}
	draw_text(c, l->font, text, fminf(size, size_for_width(l->font, text, width)), x, y);
}

static void draw_lines(struct canvas *c, const struct label *l, const char *id, int x, int y,
		       int width, int height)
{
	char serial[LINE_SIZE] = "";
	if (*l->serial)
		snprintf(serial, sizeof serial, "S/N %s", l->serial);
	const struct line line[] = {
		{ id, c->fixed, 1.3f, true },
		{ l->model, c->bold, 1, false },
		{ serial, c->plain, 0.9f, false },
		{ c->roll->workshop, c->plain, 0.9f, false },
	};
	const size_t count = sizeof line / sizeof *line;
	float scales = 0;
	for (size_t i = 0; i < count; i++)
		scales += *line[i].text ? line[i].scale : 0;
	for (size_t i = 0; i < count; i++) {
		if (!*line[i].text)
			continue;
		const float size = line[i].scale
				   * fminf((float)height / (scales * LEADING),
					   TEXT_MAX_PT * dots_per_point(c));
		draw_line(c, &line[i], size, x, y, width);
		y += (int)(size * LEADING);
	}
}

/* Returns the number of modules, or 0 if scanners would not return exactly this text. */
static int encode_bars(const char *text, uint8_t dark[BARS_MAX])
{
	int count = 0;
	for (const uint8_t *at = (const uint8_t *)text; *at; at++) {
		if (*at > '~')
			return 0;
	}
	struct zint_symbol *s = ZBarcode_Create();
	if (!s)
		return 0;
	s->symbology = BARCODE_CODE128;
	s->show_hrt = 0;
	s->scale = 0.5f; /* one pixel for each module */
	if (ZBarcode_Encode_and_Buffer(s, (const uint8_t *)text, (int)strlen(text), 0) == 0
	    && s->bitmap_width <= BARS_MAX)
		count = s->bitmap_width;
	for (int i = 0; i < count; i++)
		dark[i] = s->bitmap[3 * (size_t)i] == 0;
	ZBarcode_Delete(s);
	return count;
}

/* Draws the widest Code 128 that fits, in the middle. Returns false if none does. */
static bool draw_bars(struct canvas *c, const char *text, int margin, int y, int height)
{
	const int width = dots(c, (float)c->roll->width_mm);
	uint8_t dark[BARS_MAX];
	struct modules m = { dark, encode_bars(text, dark), 1, dots(c, BAR_MAX_MM), height };
	for (; m.columns && m.width >= dots(c, BAR_MIN_MM); m.width--) {
		const int x = (width - m.columns * m.width) / 2;
		if (x < margin || x < BARS_MARGIN * m.width)
			continue;
		draw_modules(c, &m, x, y);
		return true;
	}
	return false;
}

/* Returns 1 if the label has no Code 128, 0, or -1. */
static int draw_label(struct canvas *c, const struct label *l, struct fault *f)
{
	const int left = dots(c, c->roll->width_mm >= LONG_MM ? LONG_MARGIN_MM : MARGIN_MM);
	const int right = dots(c, (float)c->roll->width_mm) - left, top = dots(c, MARGIN_MM);
	const int height = dots(c, (float)c->roll->height_mm) - 2 * top;
	const int lower = height / 4, upper = height - lower;
	struct qr q;
	if (qr_make(&q, l->code, f) < 0)
		return -1;
	const int side = (int)q.size;
	const int module = (int)fmaxf(1, fminf((float)upper / (float)(side + QR_MARGIN),
					       (float)top / QR_MARGIN));
	const int x = left + (side + QR_MARGIN) * module;
	begin_label(c);
	draw_modules(c, &(struct modules){ q.dark, side, side, module, module }, left, top);
	qr_clear(&q);
	const bool has_bars = draw_bars(c, l->is_word ? l->code : l->value, left, top + upper,
					lower);
	if (!has_bars)
		draw_line(c, &(struct line){ l->shown, c->fixed, 1, true }, (float)lower * ASCENT,
			  left, top + upper, right - left);
	draw_lines(c, l, has_bars ? l->shown : "", x, top, right - x, upper - dots(c, 1));
	if (c->zpl)
		write_format(c->zpl, "^XZ\n");
	return !has_bars;
}

int label_roll_write(const struct label_roll *roll, const struct label *label, unsigned count,
		     struct buffer *out, struct fault *f)
{
	struct canvas c = { roll, roll->is_zpl ? out : NULL, .pdf = HPDF_New(NULL, NULL) };
	int rc = 0, without_bars = 0;
	HPDF_SetCompressionMode(c.pdf, HPDF_COMP_ALL);
	HPDF_SetViewerPreference(c.pdf, HPDF_PRINT_SCALING_NONE);
	HPDF_SetInfoAttr(c.pdf, HPDF_INFO_CREATOR, "trac");
	c.plain = HPDF_GetFont(c.pdf, "Helvetica", "WinAnsiEncoding");
	c.bold = HPDF_GetFont(c.pdf, "Helvetica-Bold", "WinAnsiEncoding");
	c.fixed = HPDF_GetFont(c.pdf, "Courier-Bold", "WinAnsiEncoding");
	for (unsigned i = 0; rc >= 0 && i < count; i++) {
		rc = draw_label(&c, &label[i], f);
		without_bars += rc > 0;
	}
	if (rc >= 0 && !c.zpl)
		rc = pdf_take(c.pdf, out, f);
	else if (rc >= 0)
		rc = buffer_check(out, FAULT_WORDS("the document"), f);
	HPDF_Free(c.pdf);
	return rc < 0 ? -1 : without_bars;
}

int label_roll_parse(struct label_roll *roll, const char *size, const char *dpi, struct fault *f)
{
	char *end;
	const unsigned long first = strtoul(size, &end, 10);
	const unsigned long second = *end == 'x' || *end == 'X' ? strtoul(end + 1, &end, 10) : 0;
	/* Packages give the two sides in either order. */
	const unsigned long width = first > second ? first : second;
	const unsigned long height = first > second ? second : first;
	if (*end || width < 50 || width > 104 || height < 25 || height > 51
	    || 2 * width < 3 * height)
		return fault_set(
			f, FAULT_USAGE,
			"\"%.40s\" is not the size of a label on a roll. Use 62x29, 89x36, or "
			"another oblong size from 50x25 to 104x51 mm",
			size);
	if (dpi && strcmp(dpi, "203") != 0 && strcmp(dpi, "300") != 0)
		return fault_set(
			f, FAULT_USAGE,
			"\"%.40s\" is not the resolution of a label printer. Use 203 or 300", dpi);
	roll->width_mm = (unsigned)width;
	roll->height_mm = (unsigned)height;
	roll->dpi = (dpi ? !strcmp(dpi, "203") : roll->is_zpl) ? 203 : 300;
	return 0;
}
