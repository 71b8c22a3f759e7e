/* Templates and their arguments. */
#include "proto/base/template.h"

#include <assert.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/bytes.h"
#include "proto/base/character.h"

#define ARGUMENTS_MAX 16
/* A longer argument is not translated. */
#define WORDS_MAX 512

/* A conversion of printf(): %[n$][0][width][.precision][length]letter. */
struct conversion {
	unsigned number;               /* of n$, from 1 on; 0: none */
	bool zeros, has_precision;
	int width, precision;          /* -1: given as an argument */
	unsigned longs;                /* 2 for ll, j and z as well */
	char letter;
};

static int read_number(const char **at)
{
	int n = 0;
	while (**at >= '0' && **at <= '9' && n < 10000)
		n = 10 * n + *(*at)++ - '0';
	return n;
}

static int read_size(const char **at)
{
	if (**at != '*')
		return read_number(at);
	(*at)++;
	return -1;
}

/* at: behind the %. Returns what follows the conversion. */
static const char *read_conversion(const char *at, struct conversion *c)
{
	const char *digits = at;
	*c = (struct conversion){ .number = (unsigned)read_number(&digits) };
	if (c->number > 0 && *digits == '$')
		at = digits + 1;
	else
		c->number = 0;
	c->zeros = *at == '0';
	c->width = read_size(&at);
	c->has_precision = *at == '.';
	if (c->has_precision) {
		at++;
		c->precision = read_size(&at);
	}
	for (; *at != '\0' && strchr("lzjh", *at); at++)
		c->longs += *at == 'l' ? 1 : *at == 'h' ? 0 : 2;
	c->letter = *at;
	return *at != '\0' ? at + 1 : at;
}

/* --- writing --- */

struct out {
	char *to;
	size_t room, used;             /* used may exceed room */
};

static void put(struct out *o, const char *text, size_t size)
{
	if (o->used + 1 < o->room) {
		const size_t left = o->room - 1 - o->used;

		memcpy(o->to + o->used, text, size < left ? size : left);
	}
	o->used += size;
}

/* Quoted bytes may be anything: control characters would end the argument. */
static void put_text(struct out *o, const char *text, const struct conversion *c)
{
	size_t size = c->has_precision ? strnlen(text, (size_t)c->precision) : strlen(text);
	bool clean;
	if (c->has_precision && size == (size_t)c->precision)
		size = character_boundary(text, size);
	clean = text_is_clean(text, size);

	for (size_t i = 0; i < size; i++) {
		const bool is_safe = clean || (text[i] >= ' ' && text[i] < 0x7f);

		put(o, is_safe ? &text[i] : "?", 1);
	}
}

static long long take_signed(va_list *v, unsigned longs)
{
	return longs == 0 ? va_arg(*v, int) : longs == 1 ? va_arg(*v, long) : va_arg(*v, long long);
}

static unsigned long long take_unsigned(va_list *v, unsigned longs)
{
	return longs == 0 ? va_arg(*v, unsigned) : longs == 1 ? va_arg(*v, unsigned long) :
		va_arg(*v, unsigned long long);
}

static void put_argument(struct out *o, va_list *v, struct conversion *c)
{
	char number[40];
	int size = 0;
	if (c->width < 0)
		c->width = va_arg(*v, int);
	if (c->precision < 0)
		c->precision = va_arg(*v, int);
	if (c->letter == 's') {
		const char *text = va_arg(*v, const char *);

		put_text(o, text ? text : "(null)", c);
		return;
	}
	if (c->letter == 'c') {
		number[size++] = (char)va_arg(*v, int);
	} else if (c->letter == 'd' || c->letter == 'i') {
		const long long n = take_signed(v, c->longs);
		size = snprintf(number, sizeof number, c->zeros ? "%0*lld" : "%*lld", c->width, n);
	} else {
		const unsigned long long n = take_unsigned(v, c->longs);

		/* of hexadecimal and octal numbers all digits are shown */
		assert(c->letter == 'u' || strchr("xXo", c->letter));
		size = snprintf(number, sizeof number,
				c->letter == 'x' ? "%0*llx" : c->letter == 'X' ? "%0*llX" :
				c->letter == 'o' ? "%0*llo" : c->zeros ? "%0*llu" : "%*llu",
				c->width, n);
	}
	put(o, number, (size_t)size);
}

bool template_write(char *out, size_t room, const char *format, va_list arguments)
{
	struct out o = { out, room, 0 };
	struct conversion c;
	va_list v;
	va_copy(v, arguments);
	put(&o, format, strlen(format));
	for (const char *at = strchr(format, '%'); at; at = strchr(at, '%')) {
		at = read_conversion(at + 1, &c);
		if (c.letter == '%')
			continue;
		put(&o, &(char){ TEMPLATE_ARGUMENT }, 1);
		put_argument(&o, &v, &c);
	}
	va_end(v);
	out[o.used < room ? o.used : 0] = '\0';
	return o.used < room;
}

/* --- filling in --- */

/* Where the argument of that number begins, and its size; "" if there is none. */
static const char *argument(const char *parts, unsigned number, size_t *size)
{
	static const char ends[] = { TEMPLATE_ARGUMENT, TEMPLATE_NEXT, '\0' };
	const char *at = parts;
	for (unsigned i = 0; i < number; i++) {
		at += strcspn(at, ends);
		if (*at != TEMPLATE_ARGUMENT) {
			*size = 0;
			return "";
		}
		at++;
	}
	*size = strcspn(at, ends);
	return at;
}

bool template_argument(const char *parts, unsigned number, char *out, size_t room)
{
	size_t size;
	const char *at = argument(parts, number, &size);
	if (*at == '\0' || size >= room)
		return false;
	memcpy(out, at, size);
	out[size] = '\0';
	return true;
}

unsigned template_marked(const char *parts)
{
	size_t size;
	const char *at = argument(parts, 0, &size), *const end = at + size;
	unsigned number = 0;
	struct conversion c;
	while ((at = memchr(at, '%', (size_t)(end - at))) != NULL) {
		const bool is_marked = at[1] == '1' && at[2] >= 'a' && at[2] <= 'z';

		at = read_conversion(at + 1, &c);
		number += c.letter != '%';
		if (is_marked)
			return number;
	}
	return 0;
}

/* What the template says of an argument. */
enum origin { OF_PROGRAM, OF_VOCABULARY, OF_PEOPLE };

struct filler {
	struct out *out;
	const char *parts;
	translator *translate;
	enum origin origin[ARGUMENTS_MAX + 1];  /* by the number of the argument */
};

/* Whether an argument may be a text of the program, such as the reason of a refusal, a time or the
 * name of a field, "donor_type" or "lost.nature". Any other word is what a person typed, or a
 * name. */
static bool is_translated(const char *text, size_t size)
{
	static const char time[] = "2026-03-02T10:04";
	return memchr(text, ' ', size) || memchr(text, '_', size) || memchr(text, '.', size)
	       || (size >= sizeof time - 1 && text[4] == '-' && text[10] == 'T' && text[13] == ':');
}

/* Reads the origins from the template in English, and writes it without marks. */
static void read_template(struct filler *f, char *out, size_t room)
{
	size_t used = 0, size;
	const char *at = argument(f->parts, 0, &size), *const end = at + size;
	unsigned number = 0;
	while (at < end && used + 1 < room) {
		struct conversion c;

		out[used++] = *at++;
		if (at[-1] != '%')
			continue;
		const char quote = at - f->parts > 1 && strchr("\"'", at[-2]) ? at[-2] : '\0';
		const bool marked = at[0] == '1' && at[1] >= 'a' && at[1] <= 'z';
		const char *next = read_conversion(at, &c);
		const bool quoted = quote && next < end && *next == quote;

		if (c.letter != '%' && ++number <= ARGUMENTS_MAX)
			f->origin[number] = marked ? OF_VOCABULARY
				: quoted ? OF_PEOPLE : OF_PROGRAM;
		for (at += marked; at < next && at < end && used + 1 < room;)
			out[used++] = *at++;
	}
	out[used] = '\0';
}

/* Copies an argument that is translated. false: it is too long. */
static bool copy_argument(const struct filler *f, unsigned number, char out[WORDS_MAX])
{
	size_t size;
	const char *text = argument(f->parts, number, &size);
	if (size >= WORDS_MAX)
		return false;
	memcpy(out, text, size);
	out[size] = '\0';
	return true;
}

/* The last name of the vocabulary before an argument: values begin with a digit. */
static void field_before(const struct filler *f, unsigned number, char out[WORDS_MAX])
{
	while (--number > 0) {
		if (f->origin[number] == OF_VOCABULARY && copy_argument(f, number, out)
		    && (out[0] < '0' || out[0] > '9'))
			return;
	}
	out[0] = '\0';
}

static void put_words(struct filler *f, unsigned number)
{
	const enum origin origin = number <= ARGUMENTS_MAX ? f->origin[number] : OF_PEOPLE;
	char words[WORDS_MAX], field[WORDS_MAX];
	size_t size;
	const char *text = argument(f->parts, number, &size);
	if (origin == OF_PEOPLE || (origin == OF_PROGRAM && !is_translated(text, size)) ||
	    !copy_argument(f, number, words)) {
		put(f->out, text, size);
		return;
	}
	if (origin == OF_VOCABULARY)
		field_before(f, number, field);
	text = f->translate(words, origin == OF_VOCABULARY ? field : NULL);
	put(f->out, text, strlen(text));
}

static void fill_piece(struct filler *f, const char *template)
{
	unsigned next = 1;
	struct conversion c;
	while (*template != '\0') {
		const size_t size = strcspn(template, "%");

		put(f->out, template, size);
		template += size;
		if (*template == '\0')
			return;
		template = read_conversion(template + 1, &c);
		if (c.letter == '%')
			put(f->out, "%", 1);
		else
			put_words(f, c.number ? c.number : next++);
	}
}

void template_fill(const char *parts, translator *translate, const char *joint, char *out,
		   size_t room)
{
	struct out o = { out, room, 0 };
	char template[1024];
	size_t size;
	for (;;) {
		struct filler f = { .out = &o, .parts = parts, .translate = translate };

		read_template(&f, template, sizeof template);
		fill_piece(&f, translate(template, NULL));
		parts = strchr(parts, TEMPLATE_NEXT);
		if (!parts)
			break;
		parts++;
		put(&o, joint, strlen(joint));
	}
	size = o.used < room ? o.used : room - 1;
	/* the cut may be within the last character, of at most 4 bytes */
	for (unsigned i = 0; i < 3 && o.used >= room && !text_is_clean(out, size); i++)
		size--;
	out[size] = '\0';
}
