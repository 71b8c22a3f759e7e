/* Folds text one character at a time with libutf8proc, and finds names in it. */
#include "proto/redaction/name.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "proto/base/near.h"

/* A shorter name occurs by chance between the capitals of encoded data, such as base64. */
#define LONG_NAME_MIN 5
#define UNORDERED_WORDS_MAX 64
/* Characters on each side of a name. */
#define EXCERPT_CONTEXT 40
/* The longest decomposition in Unicode is that of U+FDFA. */
#define DECOMPOSED_MAX 18
#define IDEOGRAPH_LENGTH 3
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* --- decoding --- */

enum encoding { ENCODING_BYTES, ENCODING_UTF16_LE, ENCODING_UTF16_BE };

struct source {
	const uint8_t *bytes;
	size_t size;
	enum encoding encoding;
};

static struct source source_of_string(const char *text)
{
	return (struct source){ (const uint8_t *)text, strlen(text), ENCODING_BYTES };
}

static enum encoding detect_encoding(const uint8_t *at, size_t size)
{
	if (size < 4)
		return ENCODING_BYTES;
	if ((at[0] == 0xff && at[1] == 0xfe) || (at[0] && !at[1] && at[2] && !at[3]))
		return ENCODING_UTF16_LE;
	if ((at[0] == 0xfe && at[1] == 0xff) || (!at[0] && at[1] && !at[2] && at[3]))
		return ENCODING_UTF16_BE;
	return ENCODING_BYTES;
}

static int32_t utf16_unit(enum encoding encoding, const uint8_t *at)
{
	return encoding == ENCODING_UTF16_LE ? at[0] | at[1] << 8 : at[1] | at[0] << 8;
}

/* The decoders return the size of the character in bytes. */
static size_t decode_utf16(enum encoding encoding, const uint8_t *at, size_t left, int32_t *code)
{
	*code = left < 2 ? 0 : utf16_unit(encoding, at);
	if (left < 4 || (*code & 0xfc00) != 0xd800)
		return left < 2 ? left : 2;
	const int32_t low = utf16_unit(encoding, at + 2);
	if ((low & 0xfc00) != 0xdc00)
		return 2;
	*code = 0x10000 + ((*code & 0x3ff) << 10 | (low & 0x3ff));
	return 4;
}

/* Decodes "\u00e9", "&#233;" or "&#xe9;". Returns 0 for anything else. */
static size_t decode_escape(const uint8_t *at, size_t left, int32_t *code)
{
	char text[sizeof "&#1114111;"] = "", *end;
	memcpy(text, at, left < sizeof text ? left : sizeof text - 1);
	const bool is_json = !strncmp(text, "\\u", 2), is_hex = !strncmp(text, "&#x", 3);
	if (!is_json && strncmp(text, "&#", 2) != 0)
		return 0;
	if (is_json)
		text[6] = '\0';
	const long value = strtol(text + 2 + is_hex, &end, is_json || is_hex ? 16 : 10);
	if (value <= 0 || value > 0x10ffff || (is_json ? end != text + 6 : *end != ';'))
		return 0;
	*code = (int32_t)value;
	return (size_t)(end - text) + !is_json;
}

/* Windows-1252 is Latin-1 with a few more letters. */
static int32_t decode_windows_1252(uint8_t byte)
{
	static const int32_t letter[0x20] = {
		[0x0a] = 0x160, [0x0c] = 0x152, [0x0e] = 0x17d, [0x1a] = 0x161,
		[0x1c] = 0x153, [0x1e] = 0x17e, [0x1f] = 0x178,
	};
	return byte < 0xa0 ? letter[byte - 0x80] : byte;
}

static size_t decode(const struct source *s, size_t offset, int32_t *code)
{
	const uint8_t *at = s->bytes + offset;
	const size_t left = s->size - offset;
	if (s->encoding != ENCODING_BYTES)
		return decode_utf16(s->encoding, at, left, code);
	if (*at < 0x80) {
		*code = *at;
		const size_t size = *at == '\\' || *at == '&' ? decode_escape(at, left, code) : 0;
		return size ? size : 1;
	}
	const utf8proc_ssize_t size = utf8proc_iterate(at, (utf8proc_ssize_t)left, code);
	if (size > 0)
		return (size_t)size;
	*code = decode_windows_1252(*at);
	return 1;
}

/* --- folding one character --- */

enum class { CLASS_SEPARATOR, CLASS_ACCENT, CLASS_DIGIT, CLASS_LETTER, CLASS_CAPITAL };

struct character {
	size_t size; /* in the source */
	enum class class;
	bool is_unspaced; /* its script has no spaces between words */
	size_t length;    /* of folded; 0 for separators and accents */
	char folded[4 * DECOMPOSED_MAX];
};

/* Marks that people omit when they type a name. The vowel signs of Indic scripts and of Thai, and
 * the voicing marks of Japanese, distinguish names and are kept. */
static bool is_optional_mark(int32_t code)
{
	static const int32_t range[][2] = {
		{ 0x0300, 0x036f }, { 0x1ab0, 0x1aff }, { 0x1dc0, 0x1dff }, /* accents */
		{ 0x0591, 0x05bd }, { 0x05bf, 0x05c2 },                     /* Hebrew points */
		{ 0x0640, 0x0640 }, { 0x064b, 0x065f }, { 0x0670, 0x0670 }, /* Arabic vowels */
	};
	for (size_t i = 0; i < COUNT(range); i++) {
		if (code >= range[i][0] && code <= range[i][1])
			return true;
	}
	return false;
}

/* The usual spelling of letters that Unicode does not decompose, or NULL. */
static const char *plain_spelling(int32_t code)
{
	static const struct {
		int32_t code;
		const char *plain;
	} letter[] = {
		{ u'æ', "ae" }, { u'œ', "oe" }, { u'þ', "th" }, { u'ø', "o" }, { u'ð', "d" },
		{ u'đ', "d" },  { u'ħ', "h" },  { u'ı', "i" },  { u'ł', "l" }, { u'ŧ', "t" },
	};
	for (size_t i = 0; i < COUNT(letter); i++) {
		if (letter[i].code == code)
			return letter[i].plain;
	}
	return NULL;
}

static enum class classify(int32_t code)
{
	const utf8proc_category_t category = utf8proc_category(code);
	if (is_optional_mark(code) || category == UTF8PROC_CATEGORY_CF)
		return CLASS_ACCENT;
	if (code >= 0x02b9 && code <= 0x02bf) /* apostrophes that Unicode calls letters */
		return CLASS_SEPARATOR;
	if (category == UTF8PROC_CATEGORY_LU || category == UTF8PROC_CATEGORY_LT)
		return CLASS_CAPITAL;
	if (category >= UTF8PROC_CATEGORY_ND && category <= UTF8PROC_CATEGORY_NO)
		return CLASS_DIGIT;
	/* this includes unassigned characters, which may be letters in a later Unicode version */
	return category <= UTF8PROC_CATEGORY_ME ? CLASS_LETTER : CLASS_SEPARATOR;
}

static void append_code(struct character *c, int32_t code)
{
	const char *plain = plain_spelling(code);
	for (const char *at = plain; at && *at; at++)
		c->folded[c->length++] = *at;
	if (!plain && classify(code) > CLASS_ACCENT)
		c->length += (size_t)utf8proc_encode_char(code, (uint8_t *)c->folded + c->length);
}

static void fold_unicode(int32_t code, struct character *c)
{
	/* NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): the values are flags */
	const utf8proc_option_t options = UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD
					  | UTF8PROC_IGNORE;
	utf8proc_int32_t part[DECOMPOSED_MAX];
	int boundary = 0;
	c->class = classify(code);
	if (c->class <= CLASS_ACCENT)
		return;
	const utf8proc_ssize_t count = utf8proc_decompose_char(code, part, DECOMPOSED_MAX, options,
							       &boundary);
	for (utf8proc_ssize_t i = 0; i < count && i < DECOMPOSED_MAX; i++)
		append_code(c, part[i]);
	if (c->length == 0)
		c->class = CLASS_ACCENT;
}

/* Thai and Lao, then the scripts of China, Japan and Korea. */
static bool is_unspaced(int32_t code)
{
	return (code >= 0x0e00 && code <= 0x0eff) || (code >= 0x1100 && code <= 0x11ff)
	       || (code >= 0x3040 && code <= 0xd7af) || code >= 0x20000;
}

/* Reads the character at an offset below s->size. */
static void read_character(const struct source *s, size_t offset, struct character *c)
{
	int32_t code;
	c->size = decode(s, offset, &code);
	c->length = 0;
	c->folded[0] = '\0';
	c->is_unspaced = is_unspaced(code);
	if (code >= 0x80) {
		fold_unicode(code, c);
		return;
	}
	c->class = code >= 'a' && code <= 'z'   ? CLASS_LETTER
		   : code >= 'A' && code <= 'Z' ? CLASS_CAPITAL
		   : code >= '0' && code <= '9' ? CLASS_DIGIT
						: CLASS_SEPARATOR;
	if (c->class != CLASS_SEPARATOR)
		c->folded[c->length++] = (char)(code | 0x20);
}

/* --- words --- */

/* Where a word ends, besides at a separator. */
enum split { SPLIT_WORDS, SPLIT_CAPITALS, SPLIT_CAPITALS_AND_DIGITS };

static bool is_boundary(enum split split, enum class before, enum class now)
{
	if (split >= SPLIT_CAPITALS && before == CLASS_LETTER && now == CLASS_CAPITAL)
		return true;
	return split == SPLIT_CAPITALS_AND_DIGITS
	       && (before == CLASS_DIGIT) != (now == CLASS_DIGIT);
}

static void split_text(const char *text, enum split split, name_word_visit *visit, void *ctx)
{
	const struct source s = source_of_string(text);
	char word[NAME_FOLDED_SIZE];
	enum class before = CLASS_SEPARATOR;
	struct character c;
	size_t used = 0;
	for (size_t at = 0; at < s.size; at += c.size) {
		read_character(&s, at, &c);
		if (c.class == CLASS_ACCENT)
			continue;
		const bool ends = c.class == CLASS_SEPARATOR || is_boundary(split, before, c.class);
		if (used > 0 && (ends || used + c.length >= sizeof word)) {
			word[used] = '\0';
			visit(ctx, word);
			used = 0;
		}
		memcpy(word + used, c.folded, c.length);
		used += c.length;
		before = c.class;
	}
	word[used] = '\0';
	if (used > 0)
		visit(ctx, word);
}

static void append_word(void *ctx, const char *word)
{
	char *out = ctx;
	size_t used = strlen(out);
	const size_t size = strlen(word);
	if (used + (used > 0) + size >= NAME_FOLDED_SIZE)
		return;
	if (used > 0)
		out[used++] = ' ';
	memcpy(out + used, word, size + 1);
}

void name_fold(const char *text, char out[NAME_FOLDED_SIZE])
{
	out[0] = '\0';
	split_text(text, SPLIT_WORDS, append_word, out);
}

void name_fold_without(const char *text, const char *list, char out[NAME_FOLDED_SIZE])
{
	char folded[NAME_FOLDED_SIZE], padded[NAME_FOLDED_SIZE + 2];
	name_fold(text, folded);
	out[0] = '\0';
	for (char *rest = folded; rest;) {
		const char *word = strsep(&rest, " ");

		snprintf(padded, sizeof padded, " %s ", word);
		if (!strstr(list, padded))
			append_word(out, word);
	}
}

static unsigned folded_length(const char *folded)
{
	unsigned length = 0;
	for (const uint8_t *at = (const uint8_t *)folded; *at; at++) {
		if ((*at & 0xc0) != 0x80) /* kana and ideographs begin at U+3000, with this byte */
			length += *at >= 0xe3 ? IDEOGRAPH_LENGTH : 1;
	}
	return length;
}

unsigned name_length(const char *name)
{
	char folded[NAME_FOLDED_SIZE];
	name_fold(name, folded);
	return folded_length(folded);
}

static int compare_words(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

void name_sort_key(const char *name, char out[NAME_FOLDED_SIZE])
{
	char words[NAME_FOLDED_SIZE] = "", *rest = words;
	const char *word[NAME_FOLDED_SIZE / 2 + 1];
	size_t count = 0;
	split_text(name, SPLIT_CAPITALS, append_word, words);
	snprintf(out, NAME_FOLDED_SIZE, "%s", *words ? "" : name);
	while (rest && *rest)
		word[count++] = strsep(&rest, " ");
	qsort((void *)word, count, sizeof *word, compare_words);
	for (size_t i = 0; i < count; i++)
		append_word(out, word[i]);
}

bool name_is_similar(const char *a, const char *b)
{
	char left[NAME_FOLDED_SIZE], right[NAME_FOLDED_SIZE];
	name_fold_without(a, NAME_TITLES, left);
	name_fold_without(b, NAME_TITLES, right);
	if (name_has_words(left, right) || name_has_words(right, left))
		return true;
	const size_t fifth = strlen(left) / 5, most = fifth < 1 ? 1 : fifth < 3 ? fifth : 3;
	if (near_distance(left, right) <= most)
		return true;
	name_sort_key(a, left);
	name_sort_key(b, right);
	return near_distance(left, right) <= most;
}

void name_each_word(const char *text, name_word_visit *visit, void *ctx)
{
	split_text(text, SPLIT_WORDS, visit, ctx);
	split_text(text, SPLIT_CAPITALS_AND_DIGITS, visit, ctx);
}

void name_each_whole_word(const char *text, name_word_visit *visit, void *ctx)
{
	split_text(text, SPLIT_WORDS, visit, ctx);
}

static void keep_longest(void *ctx, const char *word)
{
	if (strlen(word) > strlen(ctx))
		memcpy(ctx, word, strlen(word) + 1);
}

void name_longest_word(const char *name, char out[NAME_FOLDED_SIZE])
{
	out[0] = '\0';
	split_text(name, SPLIT_WORDS, keep_longest, out);
}

struct wanted {
	const char *word;
	bool is_found;
};

static void note_wanted(void *ctx, const char *word)
{
	struct wanted *w = ctx;
	w->is_found |= strcmp(word, w->word) == 0;
}

bool name_has_words(const char *text, const char *name)
{
	char folded[NAME_FOLDED_SIZE], *rest = folded;
	name_fold(name, folded);
	while (rest) {
		struct wanted w = { strsep(&rest, " "), false };

		name_each_word(text, note_wanted, &w);
		if (!w.is_found)
			return false;
	}
	return true;
}

/* --- occurrences --- */

struct pattern {
	char folded[NAME_FOLDED_SIZE];
	unsigned count;
	const char *word[NAME_FOLDED_SIZE / 2 + 1];
	bool is_ordered, is_long;
	bool is_partial; /* it may begin and end inside a word */
};

static void pattern_init(struct pattern *p, const char *name, bool is_partial)
{
	name_fold(name, p->folded);
	p->is_partial = is_partial;
	p->is_long = folded_length(p->folded) >= LONG_NAME_MIN;
	/* The order of numbers matters: lot 1-12 is not lot 12-1. */
	p->is_ordered = strpbrk(p->folded, "0123456789");
	p->count = 0;
	for (char *rest = p->folded; rest && *rest;)
		p->word[p->count++] = strsep(&rest, " ");
	p->is_ordered |= p->count > UNORDERED_WORDS_MAX;
}

/* Whether a word ends between two characters. */
static bool separates(const struct character *before, const struct character *after,
		      bool splits_capitals)
{
	if (before->class == CLASS_SEPARATOR || after->class == CLASS_SEPARATOR
	    || before->is_unspaced || after->is_unspaced)
		return true;
	if (before->class == CLASS_LETTER && after->class == CLASS_CAPITAL)
		return splits_capitals;
	return is_boundary(SPLIT_CAPITALS_AND_DIGITS, before->class, after->class);
}

/* Returns the offset after a word, with the accents of its last letter, if that word begins at this
 * offset. Otherwise returns 0. */
static size_t match_word(const struct source *s, size_t at, const struct pattern *p,
			 const char *word, bool is_last)
{
	struct character c, last = { .class = CLASS_SEPARATOR };
	for (; at < s->size; at += c.size) {
		read_character(s, at, &c);
		if (c.class == CLASS_ACCENT)
			continue;
		if (!*word)
			return (is_last && p->is_partial)
					       || separates(&last, &c, !is_last || p->is_long)
				       ? at
				       : 0;
		if (c.length == 0 || strncmp(word, c.folded, c.length) != 0)
			return 0;
		word += c.length;
		last = c;
	}
	return *word ? 0 : at;
}

static size_t skip_separators(const struct source *s, size_t at)
{
	struct character c;
	for (; at < s->size; at += c.size) {
		read_character(s, at, &c);
		if (c.length > 0)
			break;
	}
	return at;
}

/* Returns the offset after the name if its words begin at this offset. Otherwise returns 0. */
static size_t match_name(const struct source *s, size_t at, const struct pattern *p)
{
	uint64_t matched = 0;
	for (unsigned done = 0; done < p->count; done++) {
		const size_t start = done ? skip_separators(s, at) : at;
		const bool is_last = done + 1 == p->count;
		at = p->is_ordered ? match_word(s, start, p, p->word[done], is_last) : 0;
		for (unsigned i = 0; !p->is_ordered && !at && i < p->count; i++) {
			if (!(matched >> i & 1)
			    && (at = match_word(s, start, p, p->word[i], is_last)))
				matched |= UINT64_C(1) << i;
		}
		if (!at)
			return 0;
	}
	return p->count ? at : 0;
}

/* In JSON, "\n" is a line break although it ends with a letter. */
static bool follows_escape(const struct source *s, size_t at)
{
	return at >= 2 && s->bytes[at - 2] == '\\' && s->bytes[at - 1]
	       && strchr("nrt", s->bytes[at - 1]);
}

/* Finds the first occurrence at or after *start. Sets *start, and returns its end, or 0. */
static size_t find_next(const struct source *s, const struct pattern *p, size_t *start)
{
	struct character c, before = { .class = CLASS_SEPARATOR };
	for (size_t at = *start; at < s->size; at += c.size) {
		read_character(s, at, &c);
		const bool may_begin = c.length > 0
				       && (p->is_partial || separates(&before, &c, p->is_long)
					   || follows_escape(s, at));
		const size_t end = may_begin ? match_name(s, at, p) : 0;
		if (end) {
			*start = at;
			return end;
		}
		if (c.class != CLASS_ACCENT)
			before = c;
	}
	return 0;
}

static bool has_match(const char *text, const char *name, bool is_partial)
{
	const struct source s = source_of_string(text);
	struct pattern p;
	size_t start = 0;
	pattern_init(&p, name, is_partial);
	return find_next(&s, &p, &start) > 0;
}

bool name_occurs(const char *text, const char *name)
{
	return has_match(text, name, false);
}

bool name_contains(const char *text, const char *name)
{
	return has_match(text, name, true);
}

/* Keeps the characters that structure CSV, JSON and XML, which may separate two words of a name. */
static void cross_out(const struct source *s, uint8_t *bytes, size_t start, size_t end)
{
	int32_t code;
	for (size_t at = start, size; at < end; at += size) {
		size = decode(s, at, &code);
		if (code < 0x80 && strchr("\t\r\n\",;:|=/\\<>[]{}", code))
			continue;
		for (size_t i = at; i < at + size; i++) {
			const bool is_low = (i % 2 == 0) == (s->encoding == ENCODING_UTF16_LE);

			bytes[i] = s->encoding == ENCODING_BYTES || is_low ? 'x' : 0;
		}
	}
}

static unsigned cut_matches(const struct pattern *p, uint8_t *bytes, size_t size, bool cut)
{
	const struct source s = { bytes, size, detect_encoding(bytes, size) };
	unsigned count = 0;
	for (size_t start = 0, end; (end = find_next(&s, p, &start)) > 0; start = end) {
		if (cut)
			cross_out(&s, bytes, start, end);
		count++;
	}
	return count;
}

unsigned name_cut(const char *name, uint8_t *bytes, size_t size, bool cut)
{
	struct pattern p;
	pattern_init(&p, name, false);
	return cut_matches(&p, bytes, size, cut);
}

unsigned name_cut_raw(const char *name, uint8_t *bytes, size_t size, bool cut)
{
	struct pattern p;
	pattern_init(&p, name, name_length(name) >= LONG_NAME_MIN);
	return cut_matches(&p, bytes, size, cut);
}

static bool ends_excerpt(const struct source *s, size_t at)
{
	return s->bytes[at] && strchr("\t\r\n\"<>", s->bytes[at]);
}

bool name_excerpt(const char *name, const uint8_t *bytes, size_t size, char out[NAME_EXCERPT_SIZE])
{
	const struct source s = { bytes, size, detect_encoding(bytes, size) };
	const size_t unit = s.encoding == ENCODING_BYTES ? 1 : 2;
	struct pattern p;
	size_t start = 0, used = 0;
	pattern_init(&p, name, false);
	const size_t end = find_next(&s, &p, &start);
	for (unsigned i = 0; i < EXCERPT_CONTEXT && start >= unit && !ends_excerpt(&s, start - 1)
			     && !ends_excerpt(&s, start - unit);
	     i++)
		start -= unit;
	while (end && unit == 1 && (bytes[start] & 0xc0) == 0x80 && start < end)
		start++;
	for (size_t at = start; end && at < size && at < end + unit * EXCERPT_CONTEXT
				&& used + sizeof(int32_t) < NAME_EXCERPT_SIZE;) {
		int32_t code;
		const size_t next = at + decode(&s, at, &code);
		if (at >= end && (ends_excerpt(&s, at) || ends_excerpt(&s, next - 1)))
			break;
		if (code < ' ' || !utf8proc_codepoint_valid(code))
			code = ' ';
		used += (size_t)utf8proc_encode_char(code, (uint8_t *)out + used);
		at = next;
	}
	out[used] = '\0';
	return end > 0;
}

unsigned name_cut_text(const char *name, char *text, bool cut)
{
	return text ? name_cut(name, (uint8_t *)text, strlen(text), cut) : 0;
}

static bool is_word_byte(uint8_t c)
{
	return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c >= 0x80;
}

/* Judges the word of `size` bytes at `word`, which the character `joint` joins to a name. */
static bool continues_name(const char *word, size_t size, char joint, bool needs_capital)
{
	char text[NAME_EXCERPT_SIZE], folded[NAME_FOLDED_SIZE];
	int32_t first = 0;
	snprintf(text, sizeof text, "%.*s", (int)size, word);
	name_fold_without(text, NAME_TITLES, folded);
	utf8proc_iterate((const uint8_t *)text, -1, &first);
	/* Letters such as those of "PC-" are no part of a name. */
	if (!strpbrk(folded, "aeiouy") && size > 1 && first < 0x250)
		return false;
	return *folded && (joint == '-' || !needs_capital || utf8proc_isupper(first));
}

static bool is_continued_before(const char *text, size_t start, bool is_name)
{
	if (start < 2 || !strchr(" -", text[start - 1]))
		return false;
	size_t word = start - 1;
	while (word > 0 && is_word_byte((uint8_t)text[word - 1]))
		word--;
	const bool begins_sentence = word == 0 || (word > 1 && text[word - 2] == '.');
	if (begins_sentence && !is_name && text[start - 1] != '-')
		return false;
	return continues_name(text + word, start - 1 - word, text[start - 1], !is_name);
}

static bool is_continued_after(const char *text, size_t end, bool is_name)
{
	if (!text[end] || !strchr(" -", text[end]))
		return false;
	size_t size = 0;
	const char *word = text + end + 1;
	while (is_word_byte((uint8_t)word[size]))
		size++;
	return continues_name(word, size, text[end], !is_name);
}

bool name_is_part_of_longer(const char *text, const char *name, bool is_name)
{
	const struct source s = { (const uint8_t *)text, strlen(text), ENCODING_BYTES };
	struct pattern p;
	pattern_init(&p, name, false);
	for (size_t start = 0, end; (end = find_next(&s, &p, &start)); start = end) {
		if (is_continued_before(text, start, is_name)
		    || is_continued_after(text, end, is_name))
			return true;
	}
	return false;
}

bool name_may_cut(const uint8_t *bytes, size_t size)
{
	if (size >= 4 && !memcmp(bytes, "%PDF", 4))
		return false;
	return detect_encoding(bytes, size) != ENCODING_BYTES || !memchr(bytes, 0, size);
}

bool name_is_cut(const char *text)
{
	for (size_t size; *text; text += size + strspn(text + size, " -")) {
		size = strcspn(text, " -");
		if (size > 1 && strspn(text, "x") >= size)
			return true;
	}
	return false;
}
