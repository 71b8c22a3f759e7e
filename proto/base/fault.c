/* Faults: one table of codes, and messages that are always safe to print. */
#include "proto/base/fault.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/bytes.h"
#include "proto/base/character.h"
#include "proto/base/template.h"

struct fault_row {
	const char *name;
	int exit;
	const char *meaning;
};

static const struct fault_row row[FAULT_COUNT] = {
#define X(name, exit, text) [FAULT_##name] = { #name, exit, text },
	FAULT_CODES(X)
#undef X
};

static const struct fault_row *row_of(enum fault_code code)
{
	return (unsigned)code < FAULT_COUNT ? &row[code] : &row[FAULT_BUG];
}

/* A text that is no template: the one argument of "%s". */
static void parts_quote(char out[FAULT_PARTS_MAX], const char *text)
{
	char clean[FAULT_TEXT_MAX + 4];
	size_t size = (size_t)snprintf(clean, sizeof clean, "%s", text);
	if (size > FAULT_TEXT_MAX - 1)
		size = character_boundary(clean, FAULT_TEXT_MAX - 1);
	clean[size] = '\0';
	for (char *at = clean; !text_is_clean(clean, size) && *at; at++)
		*at = *at >= ' ' && *at < 0x7f ? *at : '?';
	snprintf(out, FAULT_PARTS_MAX, "%%s%c%s", TEMPLATE_ARGUMENT, clean);
}

static const char *as_it_is(const char *text, const char *field)
{
	(void)field;
	return text;
}

static const char *last_piece(const struct fault *f)
{
	const char *next = strrchr(f->parts, TEMPLATE_NEXT);
	return next ? next + 1 : f->parts;
}

static void store_message(struct fault *f, const char *parts)
{
	if (f->parts != parts)
		snprintf(f->parts, sizeof f->parts, "%s", parts);
	template_fill(f->parts, as_it_is, ": ", f->text, sizeof f->text);
}

static void reset_refusal(struct fault *f)
{
	const unsigned number = template_marked(last_piece(f));
	f->about = (struct refusal){};
	if (number && !template_argument(last_piece(f), number, f->about.field, FAULT_FIELD_SIZE))
		*f->about.field = '\0';
}

static void fault_store(struct fault *f, enum fault_code code, const char *parts)
{
	store_message(f, parts);
	reset_refusal(f);
	f->code = code;
}

/* Writes the parts, or the beginning of the whole text where they do not fit. */
static void parts_write(char out[FAULT_PARTS_MAX], const char *fmt, va_list args)
{
	char text[FAULT_TEXT_MAX];
	va_list again;
	va_copy(again, args);
	if (!template_write(out, FAULT_PARTS_MAX, fmt, args)) {
		vsnprintf(text, sizeof text, fmt, again);
		parts_quote(out, text);
	}
	va_end(again);
}

int fault_set(struct fault *f, enum fault_code code, const char *fmt, ...)
{
	/* a local buffer, because an argument may point into f */
	char parts[FAULT_PARTS_MAX];
	va_list args;
	assert(f && fmt);
	assert(code > FAULT_NONE && code < FAULT_COUNT);
	va_start(args, fmt);
	parts_write(parts, fmt, args);
	va_end(args);
	fault_store(f, code, parts);
	return -1;
}

int fault_words(struct fault *f, enum fault_code code, const char *words)
{
	assert(!strchr(words, '%') && strlen(words) < FAULT_PARTS_MAX);
	fault_store(f, code, words);
	return -1;
}

int fault_add_cause(struct fault *f, enum fault_cause cause)
{
	f->about.causes |= cause;
	return -1;
}

int fault_set_field(struct fault *f, const char *field)
{
	snprintf(f->about.field, sizeof f->about.field, "%s", field);
	return -1;
}

int fault_prefix(struct fault *f, const char *fmt, ...)
{
	char parts[FAULT_PARTS_MAX], whole[2 * FAULT_PARTS_MAX];
	va_list args;
	assert(f && fmt);
	va_start(args, fmt);
	parts_write(parts, fmt, args);
	va_end(args);
	snprintf(whole, sizeof whole, "%s%c%s", parts, TEMPLATE_NEXT, f->parts);
	if (strlen(whole) < FAULT_PARTS_MAX) {
		store_message(f, whole);
		return -1;
	}
	template_fill(whole, as_it_is, ": ", f->text, sizeof f->text);
	parts_quote(f->parts, f->text);
	return -1;
}

void fault_unprefix(struct fault *f, const char *template)
{
	char parts[FAULT_PARTS_MAX];
	const size_t size = strlen(template);
	const char *next = strchr(f->parts, TEMPLATE_NEXT);
	if (!next || strncmp(f->parts, template, size) || f->parts[size] != TEMPLATE_ARGUMENT)
		return;
	snprintf(parts, sizeof parts, "%s", next + 1);
	store_message(f, parts);
}

bool fault_is(const struct fault *f, const char *template)
{
	const char *piece = last_piece(f);
	const size_t size = strlen(template);
	return !strncmp(piece, template, size) &&
	       (!piece[size] || piece[size] == TEMPLATE_ARGUMENT);
}

bool fault_argument(const struct fault *f, unsigned number, char *out, size_t room)
{
	return template_argument(last_piece(f), number, out, room);
}

int fault_take(struct fault *f, unsigned code, const char *text, const char *parts)
{
	bool known = code > FAULT_NONE && code < FAULT_COUNT;
	char quoted[FAULT_PARTS_MAX];
	assert(f && text);
	parts_quote(quoted, text);
	fault_store(f, known ? (enum fault_code)code : FAULT_BUG, quoted);
	if (parts && strlen(parts) < FAULT_PARTS_MAX)
		snprintf(f->parts, sizeof f->parts, "%s", parts);
	reset_refusal(f);
	return -1;
}

int fault_copy(struct fault *f, unsigned code, const char *text)
{
	return fault_take(f, code, text, NULL);
}

void fault_translate(const struct fault *f, translator *translate, const char *joint,
		     char out[FAULT_TEXT_MAX])
{
	template_fill(f->parts, translate, joint, out, FAULT_TEXT_MAX);
}

const char *fault_name(enum fault_code code)
{
	return row_of(code)->name;
}

const char *fault_meaning(enum fault_code code)
{
	return row_of(code)->meaning;
}

int fault_exit(enum fault_code code)
{
	return row_of(code)->exit;
}
