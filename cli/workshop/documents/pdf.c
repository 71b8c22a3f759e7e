/* Documents in PDF, made with libharu. */
#include "cli/workshop/documents/pdf.h"

#include <hpdf.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/workshop/documents/pdf_letters.h"
#include "proto/base/arena.h"

#define MM (72.0f / 25.4f)
#define PAGE_HEIGHT (297 * MM)
/* Distances from the top of the page. */
#define TOP 48
#define BOTTOM 780
#define FOOT 786
#define SIZE_TITLE 18
#define SIZE_HEADING 12
#define SIZE_TEXT 9
#define SIZE_FOOT 8.5f
#define SIZE_TABLE 7.5f
#define SIZE_LARGE_TABLE 9.5f
#define LEADING 1.33f
/* The lines of a cell belong together. */
#define TABLE_LEADING 1.15f
/* Points for each of the 170 mm that the columns of a table share. */
#define COLUMN_MM (PDF_WIDTH / 170)
/* Limits for one paragraph or cell. */
#define TEXT_ROOM 4096
#define LINES_MAX 64
/* Table, row and cell. */
#define TAGS_MAX 4
#define GAP (3 * MM)

/* Liberation Sans has almost the widths of Helvetica, which replaces it if it is not installed. */
#define MAIN_FONTS LIBERATION_FONTS "/LiberationSans-"
#define WIDE_FONTS DEJAVU_FONTS "/DejaVuSans"
static const struct {
	const char *standard, *main, *wide;
} font_names[2] = {
	{ "Helvetica", MAIN_FONTS "Regular.ttf", WIDE_FONTS ".ttf" },
	{ "Helvetica-Bold", MAIN_FONTS "Bold.ttf", WIDE_FONTS "-Bold.ttf" },
};

/* The regular or the bold typeface. */
struct face {
	/* Of Helvetica, in thousandths of the size. Lines break by these widths whatever font draws
	 * them, so that every machine makes the same pages. */
	uint16_t width[PDF_WIDE];
	HPDF_Font font;
	bool used[PDF_WIDE];
	HPDF_Dict wide;                   /* the Unicode font; NULL: not needed yet */
	HPDF_FontDef glyphs;              /* its file; NULL: not installed */
	bool wide_used[PDF_CHARACTER_END];
};

/* An element of the structure. A table has six for each row, and objects of libharu would take ten
 * times the memory, so write_element() writes the content of an empty dictionary instead. */
struct element {
	HPDF_Dict object, parent;
	const char *role;
	HPDF_Page page;                   /* on which it begins; NULL: none */
	struct kid {
		struct kid *next;
		HPDF_Dict object;         /* an element, or the page of a piece */
		int piece;                /* its number on that page; -1: an element */
	} *first, **end;
	HPDF_Dict more;                   /* further keys; NULL: none */
};

struct pdf {
	HPDF_Doc doc;
	struct face face[2];              /* indexed by is_bold */
	enum pdf_alphabet alphabet;
	HPDF_Page page;
	unsigned pages;
	float y;                          /* from the top of the page to the next line */
	float size;                       /* of paragraphs */
	float row_size, row_padding;      /* of the current table */
	float keep;                       /* height that must remain below the next row */
	const struct pdf_column *column;  /* borrowed; NULL: no table */
	char first_foot[TEXT_ROOM];       /* "": the same as on other pages */
	struct buffer operators;          /* of the page; not yet given to libharu */
	bool failed;

	/* what screen readers follow */
	struct element *document, *part;  /* the outermost element; its part for this page */
	struct element *tag[TAGS_MAX];    /* the open elements in it; NULL: not read */
	unsigned tags;
	HPDF_Array marks, marks_of;       /* the element of each piece of this page; of all pages */
};

/* Text, broken into lines. */
struct wrapped {
	uint16_t text[TEXT_ROOM];
	unsigned count;
	struct { unsigned from, size; } line[LINES_MAX];
};

/* --- memory. A page has thousands of small objects, which are freed together when the last open
 * document ends. libharu passes no context, and its own pool does not align them --- */

static struct arena *objects;
static unsigned open_documents;

static void *memory_get(HPDF_UINT size)
{
	return arena_alloc(objects, size);
}

static void memory_keep(void *at)
{
	(void)at;
}

static void memory_open(void)
{
	if (!objects)
		objects = arena_create(1 << 20, SIZE_MAX);
	open_documents++;
}

static void memory_close(void)
{
	if (--open_documents > 0)
		return;
	arena_destroy(objects);
	objects = NULL;
}

/* --- the content of a page. Formatting it here takes a fraction of the time of libharu --- */

static void operate(struct pdf *p, const char *operator)
{
	write_bytes(&p->operators, operator, strlen(operator));
}

/* Writes a number with at most two decimals, and a space. */
static void operand(struct pdf *p, float value)
{
	char text[16], *const end = text + sizeof text, *at = end;
	unsigned n = (unsigned)((value < 0 ? -value : value) * 100 + 0.5f);
	*--at = ' ';
	if (n % 100) {
		*--at = (char)('0' + n % 10);
		*--at = (char)('0' + n / 10 % 10);
		*--at = '.';
	}
	n /= 100;
	do {
		*--at = (char)('0' + n % 10);
	} while (n /= 10);
	if (value < 0)
		*--at = '-';
	write_bytes(&p->operators, at, (size_t)(end - at));
}

static void rectangle(struct pdf *p, float x, float top, float width, float height)
{
	operand(p, x);
	operand(p, PAGE_HEIGHT - top - height);
	operand(p, width);
	operand(p, height);
	operate(p, "re\n");
}

static void set_grey(struct pdf *p, float grey)
{
	operand(p, grey);
	operate(p, "g\n");
}

/* Appends the operators to the page. Due before libharu draws, and before the page changes. */
static void flush(struct pdf *p)
{
	p->failed |= p->operators.failed;
	if (!p->failed && p->operators.used) {
		const struct _HPDF_PageAttr_Rec *page = p->page->attr;
		HPDF_Stream_Write(page->stream, p->operators.data, (HPDF_UINT)p->operators.used);
	}
	buffer_reset(&p->operators);
}

/* --- structure, which screen readers follow. libharu has no calls for it, but those from which it
 * makes the other objects of a file --- */

static void put(struct pdf *p, HPDF_Dict in, const char *key, void *value)
{
	if (!p->failed && HPDF_Dict_Add(in, key, value) != HPDF_OK)
		p->failed = true;
}

static void append(struct pdf *p, HPDF_Array to, void *value)
{
	if (!p->failed && HPDF_Array_Add(to, value) != HPDF_OK)
		p->failed = true;
}

static void put_number(struct pdf *p, HPDF_Dict in, const char *key, int value)
{
	put(p, in, key, HPDF_Number_New(p->doc->mmgr, value));
}

/* An object with a number, by which others refer to it. */
static void *numbered(struct pdf *p, void *object)
{
	if (!object || HPDF_Xref_Add(p->doc->xref, object) != HPDF_OK)
		p->failed = true;
	return object;
}

static void *name(const struct pdf *p, const char *text)
{
	return HPDF_Name_New(p->doc->mmgr, text);
}

/* Appends a text, a number that is not negative, and another text. */
static void put_between(struct buffer *b, const char *before, HPDF_INT32 number, const char *after)
{
	char text[12], *const end = text + sizeof text, *digits = end;
	do {
		*--digits = (char)('0' + number % 10);
	} while (number /= 10);
	write_bytes(b, before, strlen(before));
	write_bytes(b, digits, (size_t)(end - digits));
	write_bytes(b, after, strlen(after));
}

static HPDF_INT32 number_of(HPDF_Dict object)
{
	return (HPDF_INT32)(object->header.obj_id & 0xffffff);
}

static void put_kid(struct buffer *b, const struct element *e, const struct kid *k)
{
	if (k->piece < 0) {
		put_between(b, "", number_of(k->object), " 0 R ");
	} else if (k->object == e->page) {
		put_between(b, "", k->piece, " ");
	} else {
		put_between(b, "<<\n/Type /MCR\n/Pg ", number_of(k->object), " 0 R\n");
		put_between(b, "/MCID ", k->piece, "\n>> ");
	}
}

/* After an error, libharu fails the whole document. */
static HPDF_STATUS write_element(HPDF_Dict object, HPDF_Stream out)
{
	const struct element *e = object->attr;
	struct buffer b = { .max = PDF_BYTES_MAX };
	write_bytes(&b, "/S /", strlen("/S /"));
	write_bytes(&b, e->role, strlen(e->role));
	put_between(&b, "\n/P ", number_of(e->parent), " 0 R\n");
	if (e->page)
		put_between(&b, "/Pg ", number_of(e->page), " 0 R\n");
	write_bytes(&b, "/K [ ", strlen("/K [ "));
	for (const struct kid *k = e->first; k; k = k->next)
		put_kid(&b, e, k);
	write_bytes(&b, "]\n", strlen("]\n"));
	if (b.failed)
		HPDF_SetError(out->error, HPDF_INVALID_OBJECT, 0);
	else
		HPDF_Stream_Write(out, b.data, (HPDF_UINT)b.used);
	buffer_clear(&b);
	for (HPDF_UINT i = 0; e->more && i < e->more->list->count; i++) {
		const HPDF_DictElement item = HPDF_List_ItemAt(e->more->list, i);
		HPDF_Stream_WriteEscapeName(out, item->key);
		HPDF_Stream_WriteStr(out, " ");
		HPDF_Obj_Write(item->value, out, NULL);
		HPDF_Stream_WriteStr(out, "\n");
	}
	return HPDF_Error_GetCode(out->error);
}

/* role must be a constant. NULL: the document has failed. */
static struct element *element_new(struct pdf *p, HPDF_Dict parent, const char *role)
{
	HPDF_Dict object = numbered(p, HPDF_Dict_New(p->doc->mmgr));
	struct element *e = memory_get(sizeof *e);
	p->failed |= !e;
	if (p->failed)
		return NULL;
	*e = (struct element){ object, parent, role, p->page, .end = &e->first };
	object->attr = e;
	object->write_fn = write_element;
	return e;
}

static void add_kid(struct pdf *p, struct element *to, HPDF_Dict object, int piece)
{
	struct kid *k = *to->end = memory_get(sizeof *k);
	p->failed |= !k;
	if (!k)
		return;
	*k = (struct kid){ NULL, object, piece };
	to->end = &k->next;
}

/* Adds an element of this page to another. */
static struct element *add(struct pdf *p, struct element *to, const char *role)
{
	struct element *e = element_new(p, to->object, role);
	if (e)
		add_kid(p, to, e->object, -1);
	return e;
}

/* The further keys of the open element; NULL: it is not read. */
static HPDF_Dict more_keys(struct pdf *p)
{
	struct element *e = p->tag[p->tags - 1];
	return e && !p->failed ? e->more = HPDF_Dict_New(p->doc->mmgr) : NULL;
}

/* Opens an element, such as "P" or "Table", in the one that is open. NULL: what it has is not read
 * aloud. */
static void pdf_tag(struct pdf *p, const char *role)
{
	struct element *in = p->tags ? p->tag[p->tags - 1] : p->part;
	p->tag[p->tags++] = in && role && !p->failed ? add(p, in, role) : NULL;
}

static void pdf_tag_end(struct pdf *p)
{
	p->tags--;
}

/* Says that the open cell is the title of its column. */
static void pdf_tag_titles(struct pdf *p)
{
	HPDF_Dict cell = more_keys(p);
	if (!cell)
		return;
	HPDF_Dict titles = HPDF_Dict_New(p->doc->mmgr);
	put(p, cell, "A", titles);
	put(p, titles, "O", name(p, "Table"));
	put(p, titles, "Scope", name(p, "Column"));
}

/* Opens the element of a picture, and says what is read in its place. */
static void pdf_tag_figure(struct pdf *p, const char *instead, HPDF_Box box)
{
	const HPDF_MMgr memory = p->doc->mmgr;
	uint16_t letter[TEXT_ROOM];
	uint8_t utf16[2 * TEXT_ROOM + 2] = { 0xfe, 0xff };
	pdf_tag(p, "Figure");
	HPDF_Dict figure = more_keys(p), place = HPDF_Dict_New(memory);
	if (!figure)
		return;
	const size_t count = pdf_letters(instead, PDF_UNICODE, letter, TEXT_ROOM);
	for (size_t i = 0; i < count; i++) {
		utf16[2 * i + 2] = (uint8_t)(pdf_character(letter[i]) >> 8);
		utf16[2 * i + 3] = (uint8_t)pdf_character(letter[i]);
	}
	put(p, figure, "Alt", HPDF_Binary_New(memory, utf16, (HPDF_UINT)(2 * count + 2)));
	put(p, figure, "A", place);
	put(p, place, "O", name(p, "Layout"));
	put(p, place, "BBox", HPDF_Box_Array_New(memory, box));
}

/* What is drawn from here to pdf_mark_end() belongs to the open element. If none is, it is not
 * read. */
static void pdf_mark(struct pdf *p)
{
	struct element *to = p->tags ? p->tag[p->tags - 1] : NULL;
	if (p->failed)
		return;
	if (!to) {
		operate(p, "/Artifact BMC\n");
		return;
	}
	const HPDF_UINT number = HPDF_Array_Items(p->marks);
	operate(p, "/P <</MCID ");
	operand(p, (float)number);
	operate(p, ">> BDC\n");
	append(p, p->marks, to->object);
	add_kid(p, to, p->page, (int)number);
}

static void pdf_mark_end(struct pdf *p)
{
	operate(p, "EMC\n");
}

/* --- the Unicode font. That of libharu cannot be searched or copied, and maps all 65,536 codes.
 * Here the code of a letter is its code point --- */

bool pdf_has_unicode_font(void)
{
	return access(font_names[0].wide, R_OK) == 0 && access(font_names[1].wide, R_OK) == 0;
}

static void wide_load(struct pdf *p, struct face *face)
{
	const char *file = font_names[face - p->face].wide;
	face->wide = numbered(p, HPDF_Dict_New(p->doc->mmgr));
	/* without the file, the text can still be compared with that of another document */
	const char *loaded = access(file, R_OK) == 0
		? HPDF_LoadTTFontFromFile(p->doc, file, HPDF_TRUE) : NULL;
	face->glyphs = loaded ? HPDF_GetFontDef(p->doc, loaded) : NULL;
}

static HPDF_Dict stream_new(struct pdf *p, HPDF_Dict in, const char *key)
{
	HPDF_Dict stream = p->failed ? NULL : HPDF_DictStream_New(p->doc->mmgr, p->doc->xref);
	put(p, in, key, stream);
	if (!p->failed)
		stream->filter = HPDF_STREAM_FILTER_FLATE_DECODE;
	return stream;
}

/* Adds the glyph and the width of each letter that was used. */
static void wide_put_glyphs(struct pdf *p, const struct face *face, HPDF_Dict font)
{
	const HPDF_MMgr memory = p->doc->mmgr;
	uint8_t map[2 * PDF_CHARACTER_END] = { 0 };
	HPDF_Array widths = HPDF_Array_New(memory);
	put(p, font, "W", widths);
	for (uint16_t c = 0; c < PDF_CHARACTER_END; c++) {
		if (!face->wide_used[c])
			continue;
		const uint16_t glyph = HPDF_TTFontDef_GetGlyphid(face->glyphs, c);
		const int width = HPDF_TTFontDef_GetCharWidth(face->glyphs, c);
		map[2 * c] = (uint8_t)(glyph >> 8);
		map[2 * c + 1] = (uint8_t)glyph;
		append(p, widths, HPDF_Number_New(memory, c));
		append(p, widths, HPDF_Number_New(memory, c));
		append(p, widths, HPDF_Number_New(memory, width));
	}
	HPDF_Dict stream = stream_new(p, font, "CIDToGIDMap");
	if (!p->failed)
		HPDF_Stream_Write(stream->stream, map, sizeof map);
}

/* Embeds the glyphs whose widths were asked for. */
static void wide_put_file(struct pdf *p, HPDF_FontDef glyphs, HPDF_Dict font)
{
	const struct _HPDF_TTFontDefAttr_Rec *file = glyphs->attr;
	HPDF_Dict d = numbered(p, HPDF_Dict_New(p->doc->mmgr));
	put(p, font, "FontDescriptor", d);
	put(p, d, "Type", name(p, "FontDescriptor"));
	put(p, d, "FontName", name(p, file->base_font));
	put(p, d, "FontBBox", HPDF_Box_Array_New(p->doc->mmgr, glyphs->font_bbox));
	put_number(p, d, "Flags", HPDF_FONT_SYMBOLIC);
	put_number(p, d, "ItalicAngle", 0);
	put_number(p, d, "Ascent", glyphs->ascent);
	put_number(p, d, "Descent", glyphs->descent);
	put_number(p, d, "CapHeight", glyphs->ascent);
	put_number(p, d, "StemV", glyphs->stemv);
	HPDF_Dict stream = stream_new(p, d, "FontFile2");
	if (!p->failed)
		HPDF_TTFontDef_SaveFontData(glyphs, stream->stream);
	put_number(p, stream, "Length1", (int)file->length1);
}

/* Adds the table by which readers search and copy the text. */
static void wide_put_characters(struct pdf *p, const struct face *face)
{
	const unsigned blocks = PDF_CHARACTER_END / 256 + 1;
	char line[40];
	HPDF_Dict map = stream_new(p, face->wide, "ToUnicode");
	if (p->failed)
		return;
	HPDF_Stream_WriteStr(map->stream,
		"/CIDInit /ProcSet findresource begin 12 dict begin begincmap\n"
		"/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def\n"
		"/CMapName /Adobe-Identity-UCS def /CMapType 2 def\n"
		"1 begincodespacerange <0000> <FFFF> endcodespacerange\n");
	snprintf(line, sizeof line, "%u beginbfrange\n", blocks);
	HPDF_Stream_WriteStr(map->stream, line);
	for (unsigned i = 0; i < blocks; i++) {
		snprintf(line, sizeof line, "<%02X00> <%02XFF> <%02X00>\n", i, i, i);
		HPDF_Stream_WriteStr(map->stream, line);
	}
	HPDF_Stream_WriteStr(map->stream,
		"endbfrange endcmap CMapName currentdict /CMap defineresource pop end end\n");
}

static void wide_finish(struct pdf *p, const struct face *face)
{
	const HPDF_MMgr memory = p->doc->mmgr;
	const struct _HPDF_TTFontDefAttr_Rec *file = face->glyphs->attr;
	HPDF_Dict font = numbered(p, HPDF_Dict_New(memory)), system = HPDF_Dict_New(memory);
	HPDF_Array descendants = HPDF_Array_New(memory);
	put(p, face->wide, "Type", name(p, "Font"));
	put(p, face->wide, "Subtype", name(p, "Type0"));
	put(p, face->wide, "BaseFont", name(p, file->base_font));
	put(p, face->wide, "Encoding", name(p, "Identity-H"));
	put(p, face->wide, "DescendantFonts", descendants);
	append(p, descendants, font);
	put(p, font, "Type", name(p, "Font"));
	put(p, font, "Subtype", name(p, "CIDFontType2"));
	put(p, font, "BaseFont", name(p, file->base_font));
	put(p, font, "CIDSystemInfo", system);
	put(p, system, "Registry", HPDF_String_New(memory, "Adobe", NULL));
	put(p, system, "Ordering", HPDF_String_New(memory, "Identity", NULL));
	put_number(p, system, "Supplement", 0);
	wide_put_glyphs(p, face, font);
	wide_put_file(p, face->glyphs, font);
	wide_put_characters(p, face);
}

/* --- text --- */

static unsigned letter_width(const struct face *face, uint16_t letter)
{
	return face->width[letter < PDF_WIDE ? letter : pdf_similar_byte(letter)];
}

/* In thousandths of the font size. */
static unsigned width_of(const struct face *face, const uint16_t *text, size_t count)
{
	unsigned width = 0;
	for (size_t i = 0; i < count; i++)
		width += letter_width(face, text[i]);
	return width;
}

/* Number of letters that fit into the width: up to a line feed or a space, or part of a word that
 * is too long. */
static size_t fitting(const struct face *face, const uint16_t *at, unsigned width)
{
	size_t end = 0, good = 0;
	unsigned used = 0;
	while (at[end] && at[end] != '\n') {
		used += letter_width(face, at[end++]);
		if (used > width)
			return good ? good : end > 1 ? end - 1 : 1;
		if (at[end] == ' ' || at[end] == '\n' || !at[end])
			good = end;
	}
	return end;
}

static void pdf_wrap(const struct pdf *p, struct wrapped *w, const struct pdf_style *s,
		     const char *text, float width)
{
	const unsigned most = (unsigned)(width * 1000 / s->size);
	unsigned at = 0;
	pdf_letters(text, p->alphabet, w->text, TEXT_ROOM);
	w->count = 0;
	do {
		size_t n = fitting(&p->face[s->is_bold], w->text + at, most);
		w->line[w->count].from = at;
		w->line[w->count++].size = (unsigned)n;
		at += (unsigned)n;
		while (w->text[at] == ' ')
			at++;
		at += w->text[at] == '\n';
	} while (w->text[at] && w->count < LINES_MAX);
}

static void set_font(struct pdf *p, HPDF_Dict font, float size)
{
	const char *local = p->failed ? NULL : HPDF_Page_GetLocalFontName(p->page, font);
	operate(p, "/");
	operate(p, local ? local : "");
	operate(p, " ");
	operand(p, size);
	operate(p, "Tf ");
}

/* Draws letters of WinAnsi, and the space after them. */
static void show(struct pdf *p, struct face *face, float size, const uint16_t *text, size_t count)
{
	char string[4 * TEXT_ROOM], *at = string;
	for (size_t i = 0; i < count; i++) {
		const unsigned c = text[i];
		face->used[c] = true;
		if (c < 0x7f && c != '(' && c != ')' && c != '\\') {
			*at++ = (char)c;
			continue;
		}
		*at++ = '\\';
		*at++ = (char)('0' + (c >> 6));
		*at++ = (char)('0' + (c >> 3 & 7));
		*at++ = (char)('0' + (c & 7));
	}
	set_font(p, face->font, size);
	operate(p, "(");
	write_bytes(&p->operators, string, (size_t)(at - string));
	operate(p, " ) Tj ");
}

/* The same in the Unicode font, narrowed to the width by which the line was broken. */
static void show_wide(struct pdf *p, struct face *face, float size, const uint16_t *text,
		      size_t count)
{
	const unsigned allowed = width_of(face, text, count);
	unsigned natural = 0;
	if (!face->wide)
		wide_load(p, face);
	for (size_t i = 0; i < count; i++) {
		const uint16_t c = (uint16_t)pdf_character(text[i]);
		face->wide_used[c] = true;
		if (face->glyphs)
			natural += (unsigned)HPDF_TTFontDef_GetCharWidth(face->glyphs, c);
	}
	face->wide_used[' '] = true;
	set_font(p, face->wide, size);
	operand(p, natural > allowed ? 100 * (float)allowed / (float)natural : 100);
	operate(p, "Tz <");
	for (size_t i = 0; i < count; i++)
		write_format(&p->operators, "%04X", (unsigned)pdf_character(text[i]));
	operate(p, "0020> Tj 100 Tz ");
}

/* The length of the first word, and whether it needs the Unicode font. */
static size_t first_word(const uint16_t *text, size_t count, bool *is_wide)
{
	size_t size = 0;
	for (*is_wide = false; size < count && text[size] != ' '; size++)
		*is_wide |= text[size] >= PDF_WIDE;
	return size;
}

/* Draws words in as few strings as possible. The font never changes within a word. */
static void show_words(struct pdf *p, const struct pdf_style *s, const uint16_t *text, size_t count)
{
	struct face *face = &p->face[s->is_bold];
	for (size_t from = 0, end; from < count; from = end + 1) {
		bool is_wide, is_next_wide;
		end = from + first_word(text + from, count - from, &is_wide);
		while (end < count) {
			const size_t at = end + 1;
			const size_t size = first_word(text + at, count - at, &is_next_wide);
			if (is_next_wide != is_wide)
				break;
			end = at + size;
		}
		(is_wide ? show_wide : show)(p, face, s->size, text + from, end - from);
	}
}

/* Draws line i of w in a box of that width. */
static void pdf_line(struct pdf *p, const struct wrapped *w, unsigned i, const struct pdf_style *s,
		     float x, float top, float width)
{
	const uint16_t *text = w->text + w->line[i].from;
	if (s->align != PDF_LEFT) {
		const unsigned used = width_of(&p->face[s->is_bold], text, w->line[i].size);
		x += (width - (float)used * s->size / 1000) / (s->align == PDF_CENTRE ? 2 : 1);
	}
	pdf_mark(p);
	if (s->grey > 0)
		set_grey(p, s->grey);
	operate(p, "BT ");
	operand(p, x);
	operand(p, PAGE_HEIGHT - top - s->size);
	operate(p, "Td ");
	show_words(p, s, text, w->line[i].size);
	operate(p, "ET\n");
	if (s->grey > 0)
		set_grey(p, 0);
	pdf_mark_end(p);
}

/* --- pages --- */

/* Begins another page, also in the structure. */
static void page_add(struct pdf *p)
{
	const HPDF_MMgr memory = p->doc->mmgr;
	HPDF_List all = p->doc->xref->entries;
	flush(p);
	/* libharu copies this list of all objects whenever it has grown by so many */
	if (all->items_per_block < all->count)
		all->items_per_block = all->count;
	p->page = HPDF_AddPage(p->doc);
	if (!p->failed) {
		put_number(p, p->page, "StructParents", (int)p->pages);
		p->marks = numbered(p, HPDF_Array_New(memory));
		append(p, p->marks_of, HPDF_Number_New(memory, (HPDF_INT32)p->pages));
		append(p, p->marks_of, p->marks);
	}
	/* a list of libharu holds 32767 objects: fewer than a document has paragraphs */
	if (!p->failed)
		p->part = add(p, p->document, "Div");
	p->pages++;
	HPDF_Page_SetSize(p->page, HPDF_PAGE_SIZE_A4, HPDF_PAGE_PORTRAIT);
	p->y = TOP;
}

void pdf_need(struct pdf *p, float height)
{
	if (p->y + height > BOTTOM)
		pdf_page(p);
}

float pdf_y(const struct pdf *p)
{
	return p->y;
}

void pdf_move(struct pdf *p, float y)
{
	p->y = y;
}

/* Large type needs less space between its lines. */
static float line_height(const struct pdf_style *s)
{
	return s->size * (s->size > SIZE_TITLE ? 1.12f : LEADING);
}

float pdf_height(const struct pdf *p, const struct pdf_style *s, float width, const char *text)
{
	struct wrapped w;
	pdf_wrap(p, &w, s, text, width);
	return *text ? (float)w.count * line_height(s) : 0;
}

void pdf_write(struct pdf *p, const struct pdf_style *s, float x, float width, const char *text)
{
	const float height = line_height(s);
	struct wrapped w;
	if (p->failed || !*text)
		return;
	pdf_wrap(p, &w, s, text, width);
	pdf_need(p, height);
	pdf_tag(p, s->role ? s->role : "P");
	for (unsigned i = 0; i < w.count; i++) {
		pdf_need(p, height);
		pdf_line(p, &w, i, s, x, p->y, width);
		p->y += height;
	}
	pdf_tag_end(p);
}

void pdf_fill(struct pdf *p, float x, float top, float width, float height, float grey)
{
	operate(p, "/Artifact BMC\n");
	set_grey(p, grey);
	rectangle(p, x, top, width, height);
	operate(p, "f 0 g EMC\n");
}

static void paragraph(struct pdf *p, const char *role, bool is_bold, float size, const char *text)
{
	const struct pdf_style s = { .size = size, .is_bold = is_bold, .role = role };
	pdf_write(p, &s, PDF_MARGIN, PDF_WIDTH, text);
}

/* Returning is enough: libharu then fails all later calls. */
static void on_error(HPDF_STATUS code, HPDF_STATUS detail, void *ctx)
{
	struct pdf *p = ctx;
	(void)code;
	(void)detail;
	p->failed = true;
}

static void face_load(struct pdf *p, bool is_bold)
{
	struct face *face = &p->face[is_bold];
	const char *file = font_names[is_bold].main, *standard = font_names[is_bold].standard;
	const HPDF_FontDef helvetica = HPDF_GetFontDef(p->doc, standard);
	for (uint16_t c = ' '; helvetica && c < PDF_WIDE; c++) {
		/* Helvetica has no glyph for the no-break space or the soft hyphen */
		const uint32_t like = c == 0xa0 ? ' ' : c == 0xad ? '-' : pdf_character(c);
		face->width[c] = (uint16_t)HPDF_Type1FontDef_GetWidth(helvetica, (uint16_t)like);
	}
	const char *loaded = access(file, R_OK) == 0
		? HPDF_LoadTTFontFromFile(p->doc, file, HPDF_TRUE) : standard;
	face->font = HPDF_GetFont(p->doc, loaded, "WinAnsiEncoding");
	face->used[' '] = true;
}

static void face_finish(struct pdf *p, const struct face *face)
{
	/* libharu embeds the glyphs that it has measured */
	for (unsigned c = 0; c < PDF_WIDE && !p->failed; c++) {
		if (face->used[c])
			HPDF_Font_TextWidth(face->font, &(HPDF_BYTE){ (HPDF_BYTE)c }, 1);
	}
	if (face->glyphs && !p->failed)
		wide_finish(p, face);
}

/* Says what the document is for screen readers, before its first page. */
static void pdf_tags_start(struct pdf *p, bool french)
{
	const HPDF_MMgr memory = p->doc->mmgr;
	HPDF_Dict root = numbered(p, HPDF_Dict_New(memory)), marked = HPDF_Dict_New(memory);
	HPDF_Dict pages = HPDF_Dict_New(memory), view = HPDF_Dict_New(memory);
	p->doc->pdf_version = HPDF_VER_14;
	put(p, p->doc->catalog, "StructTreeRoot", root);
	put(p, p->doc->catalog, "MarkInfo", marked);
	put(p, marked, "Marked", HPDF_Boolean_New(memory, HPDF_TRUE));
	put(p, p->doc->catalog, "Lang", HPDF_String_New(memory, french ? "fr" : "en", NULL));
	put(p, p->doc->catalog, "ViewerPreferences", view);
	put(p, view, "DisplayDocTitle", HPDF_Boolean_New(memory, HPDF_TRUE));
	put(p, root, "Type", name(p, "StructTreeRoot"));
	HPDF_Array outermost = HPDF_Array_New(memory);
	put(p, root, "K", outermost);
	put(p, root, "ParentTree", pages);
	p->marks_of = HPDF_Array_New(memory);
	put(p, pages, "Nums", p->marks_of);
	p->document = element_new(p, root, "Document");
	if (p->document)
		append(p, outermost, p->document->object);
}

static struct pdf *create(const char *title, bool french, bool unicode, HPDF_UINT compression)
{
	char encoded[TEXT_ROOM];
	struct pdf *p = calloc(1, sizeof *p);
	p->size = SIZE_TEXT;
	p->alphabet = unicode ? PDF_UNICODE : PDF_LATIN;
	buffer_init(&p->operators, PDF_BYTES_MAX);
	memory_open();
	p->doc = HPDF_NewEx(on_error, memory_get, memory_keep, 0, p);
	HPDF_SetCompressionMode(p->doc, compression);
	face_load(p, false);
	face_load(p, true);
	HPDF_SetInfoAttr(p->doc, HPDF_INFO_CREATOR, "trac");
	HPDF_SetInfoAttr(p->doc, HPDF_INFO_PRODUCER, "libharu");   /* without its version */
	/* properties are not in the letters of the fonts: libharu writes them as UTF-16 then */
	HPDF_SetCurrentEncoder(p->doc, "WinAnsiEncoding");
	pdf_encode(title, encoded, sizeof encoded);
	HPDF_SetInfoAttr(p->doc, HPDF_INFO_TITLE, encoded);
	pdf_tags_start(p, french);
	page_add(p);
	return p;
}

struct pdf *pdf_create(const char *title, bool french)
{
	return create(title, french, pdf_has_unicode_font(), HPDF_COMP_ALL);
}

struct pdf *pdf_create_readable(const char *title, bool french, bool unicode)
{
	return create(title, french, unicode, HPDF_COMP_NONE);
}

void pdf_destroy(struct pdf *p)
{
	if (!p)
		return;
	HPDF_Free(p->doc);
	memory_close();
	buffer_clear(&p->operators);
	free(p);
}

void pdf_section(struct pdf *p, float below)
{
	if (p->y > TOP)
		p->y += 13;
	pdf_need(p, SIZE_HEADING * LEADING + 9 + below);
}

void pdf_column_heading(struct pdf *p, float x, float width, const char *text)
{
	const struct pdf_style s = { .size = SIZE_HEADING, .is_bold = true, .role = "H2" };
	pdf_write(p, &s, x, width, text);
	pdf_fill(p, x, p->y + 2, width, 1, 0);
	p->y += 8;
}

void pdf_heading(struct pdf *p, const char *text)
{
	pdf_section(p, 6 * SIZE_TEXT * LEADING);
	pdf_column_heading(p, PDF_MARGIN, PDF_WIDTH, text);
}

void pdf_strong(struct pdf *p, const char *text)
{
	pdf_need(p, 5 * p->size * LEADING);
	paragraph(p, "H3", true, p->size, text);
}

void pdf_text(struct pdf *p, const char *fmt, ...)
{
	char text[TEXT_ROOM];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	paragraph(p, "P", false, p->size, text);
}

void pdf_small(struct pdf *p, const char *fmt, ...)
{
	char text[TEXT_ROOM];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	paragraph(p, "P", false, SIZE_TABLE, text);
}

void pdf_size(struct pdf *p, unsigned points)
{
	p->size = (float)points;
}

void pdf_space(struct pdf *p)
{
	p->y += SIZE_TEXT * LEADING / 2;
}

void pdf_sink(struct pdf *p, unsigned height_mm)
{
	const float top = BOTTOM - (float)height_mm * MM;
	if (p->y < top)
		p->y = top;
}

void pdf_page(struct pdf *p)
{
	if (!p->failed)
		page_add(p);
}

unsigned pdf_page_number(const struct pdf *p)
{
	return p->pages;
}

/* --- pictures and frames --- */

static HPDF_Box box_of(float x, float top, float width, float height)
{
	return (HPDF_Box){ x, PAGE_HEIGHT - top - height, x + width, PAGE_HEIGHT - top };
}

void pdf_qr(struct pdf *p, const struct qr *q, float left, float side, const char *instead)
{
	/* in whole hundredths of a point, so that rounding leaves no seams between the rows */
	const float module = (float)(int)(100 * side / (float)q->size) / 100;
	pdf_tag_figure(p, instead, box_of(left, p->y, side, side));
	pdf_mark(p);
	for (int y = 0; y < (int)q->size; y++) {
		for (int x = 0, run; (run = qr_run(q, &x, y)) > 0; x += run)
			rectangle(p, left + (float)x * module, p->y + (float)y * module,
				  (float)run * module, module);
	}
	operate(p, "f\n");
	pdf_mark_end(p);
	pdf_tag_end(p);
	p->y += side;
}

float pdf_picture(struct pdf *p, const struct picture *picture, float most_width, float height,
		  const char *instead)
{
	if (p->failed)
		return 0;
	HPDF_Image image = HPDF_LoadRawImageFromMem(p->doc, picture->rgb, picture->width,
						    picture->height, HPDF_CS_DEVICE_RGB, 8);
	float width = height * (float)picture->width / (float)picture->height;
	if (width > most_width) {
		height *= most_width / width;
		width = most_width;
	}
	const HPDF_Box box = box_of(PDF_MARGIN, p->y, width, height);
	pdf_tag_figure(p, instead, box);
	pdf_mark(p);
	flush(p);
	HPDF_Page_DrawImage(p->page, image, box.left, box.bottom, width, height);
	pdf_mark_end(p);
	pdf_tag_end(p);
	return width;
}

void pdf_frames(struct pdf *p, const char *const *title, unsigned height_mm)
{
	const float height = (float)height_mm * MM;
	unsigned count = 0;
	while (title[count])
		count++;
	if (!count)
		return;
	pdf_need(p, height);
	const float top = p->y, width = (PDF_WIDTH + GAP) / (float)count - GAP;
	for (unsigned i = 0; i < count; i++) {
		const float x = PDF_MARGIN + (float)i * (width + GAP);
		operate(p, "/Artifact BMC 0.5 w\n");
		rectangle(p, x, top, width, height);
		operate(p, "S EMC\n");
		p->y = top + GAP;
		pdf_write(p, &(struct pdf_style){ .size = SIZE_TABLE }, x + GAP, width - 2 * GAP,
			  title[i]);
	}
	p->y = top + height;
}

/* --- tables --- */

/* Draws a row, on the next page below the titles if it does not fit here. cell NULL: the titles. */
static void row(struct pdf *p, bool is_bold, const char *const *cell)
{
	const struct pdf_style s = { .size = p->row_size, .is_bold = is_bold };
	const bool titles = !cell;
	struct wrapped w[PDF_COLUMNS_MAX];
	unsigned tallest = 1, n = 0;
	for (; n < PDF_COLUMNS_MAX && p->column[n].title; n++) {
		const float width = (float)p->column[n].width_mm * COLUMN_MM - 6;
		pdf_wrap(p, &w[n], &s, titles ? p->column[n].title : cell[n], width);
		if (w[n].count > tallest)
			tallest = w[n].count;
	}
	const float height = (float)tallest * s.size * TABLE_LEADING + 4 + 2 * p->row_padding;
	const float needed = height + p->keep;
	p->keep = 0;
	if (p->y + needed > BOTTOM) {
		page_add(p);
		if (!titles) {
			pdf_tag(p, NULL);          /* they were read before */
			row(p, true, NULL);
			pdf_tag_end(p);
		}
	}
	float x = PDF_MARGIN;
	pdf_tag(p, "TR");
	for (unsigned c = 0; c < n; c++) {
		pdf_tag(p, titles ? "TH" : "TD");
		if (titles)
			pdf_tag_titles(p);
		for (unsigned i = 0; i < w[c].count; i++)
			pdf_line(p, &w[c], i, &s, x,
				 p->y + p->row_padding + (float)i * s.size * TABLE_LEADING, 0);
		x += (float)p->column[c].width_mm * COLUMN_MM;
		pdf_tag_end(p);
	}
	pdf_tag_end(p);
	p->y += height;
	pdf_fill(p, PDF_MARGIN, p->y - 1.5f, x - PDF_MARGIN, titles ? 0.6f : 0.3f,
		 titles ? 0 : 0.6f);
}

static void begin_table(struct pdf *p, const struct pdf_column *column, float size, float padding)
{
	p->column = column;
	p->row_size = size;
	p->row_padding = padding;
	if (p->failed)
		return;
	pdf_need(p, 4 * size * LEADING);
	pdf_tag(p, "Table");
	row(p, true, NULL);
}

void pdf_table(struct pdf *p, const struct pdf_column *column)
{
	begin_table(p, column, SIZE_TABLE, 0);
}

void pdf_table_large(struct pdf *p, const struct pdf_column *column)
{
	begin_table(p, column, SIZE_LARGE_TABLE, SIZE_LARGE_TABLE / 2);
}

void pdf_row(struct pdf *p, const char *const *cell)
{
	if (!p->failed)
		row(p, false, cell);
}

void pdf_row_strong(struct pdf *p, const char *const *cell)
{
	if (!p->failed)
		row(p, true, cell);
}

void pdf_grid(struct pdf *p)
{
	if (!p->failed)
		pdf_tag(p, "Table");
}

void pdf_grid_row(struct pdf *p, float x, const struct pdf_cell *cell, unsigned count,
		  bool is_header)
{
	const float top = p->y;
	float largest = 0;
	struct wrapped w;
	if (p->failed)
		return;
	for (unsigned c = 0; c < count; c++)
		largest = cell[c].style.size > largest ? cell[c].style.size : largest;
	pdf_tag(p, "TR");
	for (const struct pdf_cell *c = cell; c < cell + count; x += c++->width) {
		float y = top + largest - c->style.size;
		pdf_wrap(p, &w, &c->style, c->text, c->width);
		pdf_tag(p, is_header ? "TH" : "TD");
		if (is_header)
			pdf_tag_titles(p);
		for (unsigned i = 0; i < w.count; i++) {
			pdf_line(p, &w, i, &c->style, x, y, c->width);
			y += line_height(&c->style);
		}
		pdf_tag_end(p);
		p->y = y > p->y ? y : p->y;
	}
	pdf_tag_end(p);
}

void pdf_keep(struct pdf *p, unsigned height_mm)
{
	p->keep = (float)height_mm * MM;
}

void pdf_table_end(struct pdf *p)
{
	p->column = NULL;
	if (p->tags)
		pdf_tag_end(p);
	pdf_space(p);
}

/* --- the end --- */

static HPDF_STATUS append_output(HPDF_Stream stream, const HPDF_BYTE *bytes, HPDF_UINT size)
{
	write_bytes(stream->attr, bytes, size);
	return HPDF_OK;                        /* pdf_take() reports a full buffer */
}

int pdf_take(void *doc, struct buffer *out, struct fault *f)
{
	const HPDF_Doc d = doc;
	/* libharu saves to this stream, and frees it. Its own would hold a copy of the file. */
	if (d)
		d->stream = HPDF_CallbackWriter_New(d->mmgr, append_output, out);
	if (!d || !d->stream || HPDF_SaveToStream(d) != HPDF_OK)
		return fault_set(f, FAULT_IO, "cannot create the PDF");
	return out->failed ? fault_set(f, FAULT_LIMIT,
		"the PDF is larger than %zu bytes. Create it for fewer devices", out->max) : 0;
}

void pdf_first_foot(struct pdf *p, const char *foot)
{
	snprintf(p->first_foot, sizeof p->first_foot, "%s", foot);
}

static void put_foot(struct pdf *p, const char *foot, unsigned page)
{
	const struct pdf_style text = { .size = SIZE_FOOT, .grey = PDF_GREY };
	const struct pdf_style number = { .size = SIZE_FOOT, .is_bold = true, .align = PDF_RIGHT };
	const float number_width = 20 * MM;          /* of "1000 / 1000", and a gap */
	char pages[40];
	struct wrapped w;
	pdf_fill(p, PDF_MARGIN, FOOT, PDF_WIDTH, 0.4f, 0);
	pdf_wrap(p, &w, &text, foot, PDF_WIDTH - number_width);
	pdf_line(p, &w, 0, &text, PDF_MARGIN, FOOT + 6, PDF_WIDTH);
	snprintf(pages, sizeof pages, "%u / %u", page, p->pages);
	pdf_wrap(p, &w, &number, pages, number_width);
	pdf_line(p, &w, 0, &number, PDF_MARGIN, FOOT + 6, PDF_WIDTH);
}

int pdf_finish(struct pdf *p, const char *foot, struct buffer *out, struct fault *f)
{
	flush(p);
	for (unsigned i = 0; i < p->pages && !p->failed; i++) {
		p->page = HPDF_GetPageByIndex(p->doc, i);
		put_foot(p, i == 0 && *p->first_foot ? p->first_foot : foot, i + 1);
		flush(p);
	}
	face_finish(p, &p->face[false]);
	face_finish(p, &p->face[true]);
	return pdf_take(p->failed ? NULL : p->doc, out, f);
}
