/* Compares the descriptions of disks. */
#include "proto/history/looks.h"

#include <string.h>

#include "proto/base/limits.h"
#include "proto/history/passes.h"

/* Below this, a size was given in the wrong unit: no disk of a computer is so small. */
#define SIZE_LEAST (UINT64_C(1) << 24)

static void normalise(Trac__IdentifierKind kind, const char *value, char out[TEXT_MAX + 1])
{
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident ident;
	out[0] = '\0';
	if (!value)
		return;
	i.has_kind = 1;
	i.kind = kind;
	i.value = (char *)value;
	ident_normalise(&i, &ident);
	if (!ident.junk)
		memcpy(out, ident.value, sizeof ident.value);
}

void medium_name(const struct same_parts *same, const Trac__Medium *m, char serial[TEXT_MAX + 1],
		 char wwn[TEXT_MAX + 1])
{
	char said[TEXT_MAX + 1];
	normalise(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, m ? m->serial : NULL, said);
	memcpy(serial, part_serial(same, said), sizeof said);
	normalise(TRAC__IDENTIFIER_KIND__WWN, medium_wwn(m), wwn);
}

uint64_t fact_size(const struct fact *f)
{
	uint64_t size = 0;
	if (f->medium)
		size = f->medium->capacity_bytes;
	else if (f->part)
		size = f->part->capacity_bytes;
	return size < SIZE_LEAST ? 0 : size;
}

struct looks looks_of(const struct fact *f, bool named)
{
	struct looks l = { .size = fact_size(f), .listed = f->kind == FACT_SEEN, .last = f->event };
	if (f->medium) {
		l.type = f->medium->type;
		l.model = f->medium->model;
		l.junk = f->medium->serial;
	} else if (f->part) {
		l.model = f->part->model;
		l.junk = f->part->serial;
	}
	if (named)
		l.junk = NULL;
	return l;
}

void looks_merge(struct looks *l, const struct looks *later)
{
	if (!l->type || (l->type == TRAC__MEDIUM_TYPE__MEDIUM_OTHER && later->type))
		l->type = later->type;
	if (!l->size)
		l->size = later->size;
	if (!l->model)
		l->model = later->model;
	if (!l->junk)
		l->junk = later->junk;
	l->listed |= later->listed;
	l->last = later->last;
}

/* --- what contradicts --- */

/* Keeps letters and digits, as capitals: people and tools differ in the rest. */
static void reduce(const char *text, char out[TEXT_MAX + 1])
{
	size_t used = 0;
	for (; *text && used < TEXT_MAX; text++) {
		const char c = *text >= 'a' && *text <= 'z' ? (char)(*text - 'a' + 'A') : *text;
		if ((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'))
			out[used++] = c;
	}
	out[used] = '\0';
}

/* Whether one text may be a part of the other: models are shortened. */
static bool text_agrees(const char *a, const char *b)
{
	char one[TEXT_MAX + 1], other[TEXT_MAX + 1];
	if (!a || !b)
		return true;
	reduce(a, one);
	reduce(b, other);
	return strstr(one, other) || strstr(other, one);
}

/* An inventory names all disks, so that a type may be a word for another one there: NVMe disks are
 * often called SSD, and what a tool does not know "other". */
static bool type_agrees(Trac__MediumType a, Trac__MediumType b, bool listed)
{
	if (!a || !b || a == b)
		return true;
	if (a == TRAC__MEDIUM_TYPE__MEDIUM_OTHER || b == TRAC__MEDIUM_TYPE__MEDIUM_OTHER)
		return true;
	if (!listed)
		return false;
	return (a == TRAC__MEDIUM_TYPE__SSD || a == TRAC__MEDIUM_TYPE__NVME)
	       && (b == TRAC__MEDIUM_TYPE__SSD || b == TRAC__MEDIUM_TYPE__NVME);
}

/* Looser than medium_compare() of cli/workshop/import/whose_disk.c: people typed and rounded what
 * events say, nobody can be asked, and another rule would change what is counted of old events. */
bool looks_agree(const struct looks *a, const struct looks *b)
{
	return type_agrees(a->type, b->type, a->listed || b->listed)
	       && (!a->size || !b->size || size_agrees(a->size, b->size))
	       && text_agrees(a->model, b->model) && text_agrees(a->junk, b->junk);
}
