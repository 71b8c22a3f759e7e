/* Whether a disk without identifiers is one that other events name. */
#include "proto/history/looks.h"

#include <string.h>

#include "proto/base/limits.h"
#include "proto/history/passes.h"

/* Below this, a size was given in the wrong unit: no disk of a computer is so small. */
#define SIZE_LEAST (UINT64_C(1) << 24)

/* An inventory of more disks than this settles nothing about one without a name. */
#define COMPARED_MAX 64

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
	normalise(TRAC__IDENTIFIER_KIND__WWN, m ? m->wwn : NULL, wwn);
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

static struct looks looks_of(const struct fact *f)
{
	const Trac__Medium *m = f->medium;
	return (struct looks){
		.type = m ? m->type : TRAC__MEDIUM_TYPE__MEDIUM_UNSPECIFIED,
		.size = fact_size(f),
		.model = m ? m->model : f->part ? f->part->model : NULL,
		.junk = m ? m->serial : f->part ? f->part->serial : NULL,
	};
}

void looks_learn(struct looks *l, const struct fact *f, bool named)
{
	const struct looks said = looks_of(f);
	if (!l->type)
		l->type = said.type;
	if (!l->size)
		l->size = said.size;
	if (!l->model)
		l->model = said.model;
	if (!l->junk && !named)
		l->junk = said.junk;
	l->named |= named;
	l->listed |= f->kind == FACT_SEEN;
	l->last = f->event;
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
static bool may_be_one(const struct looks *a, const struct looks *b, bool listed)
{
	return type_agrees(a->type, b->type, listed)
	       && (!a->size || !b->size || size_agrees(a->size, b->size))
	       && text_agrees(a->model, b->model);
}

bool looks_confusable(const struct looks *a, const struct looks *b)
{
	return !(a->named && b->named) && may_be_one(a, b, a->listed || b->listed);
}

/* --- what fits --- */

static bool is_wipe(enum fact_kind k)
{
	return k == FACT_ERASED || k == FACT_FAILED || k == FACT_DESTROYED;
}

/* Of several disks that a fact can be about, the one is taken that leaves the most data. */
static unsigned caution(enum data_state data, enum fact_kind kind)
{
	if (kind == FACT_TAKEN)
		return data == DATA_FAILED ? 1 : data_is_left(data) ? 2 : 3;
	if (kind == FACT_SEEN)
		return data == DATA_FAILED ? 3 : data_is_left(data) ? 2 : 1;
	return data == DATA_FAILED ? 2 : data_is_left(data) ? 3 : 1;
}

unsigned looks_fit(const struct looks *l, enum data_state data, const struct fact *f, bool named,
		   bool alone)
{
	const struct looks said = looks_of(f);
	const bool failure = data == DATA_FAILED || (f->kind == FACT_FAILED && l->named);
	const bool alike = l->named == named && l->type == said.type;
	if (f->kind == FACT_USED || f->kind == FACT_NEW || l->last == f->event)
		return 0;
	if (l->named && (named || !alone))
		return 0;
	if (is_wipe(f->kind) && failure && !alike && !(l->listed && alone))
		return 0;
	if (f->kind == FACT_TAKEN && named && !alone && !data_is_left(data))
		return 0;
	if (!may_be_one(l, &said, l->listed || f->kind == FACT_SEEN)
	    || (!named && !text_agrees(l->junk, said.junk)))
		return 0;
	return caution(data, f->kind) + (l->type == said.type ? 4 : 0);
}

/* The disks that an event lists. */
static size_t listed_with(const struct fact *f, Trac__Medium *const **out)
{
	const Trac__Event *e = f->event;
	*out = NULL;
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED) {
		*out = e->identified->medium;
		return e->identified->n_medium;
	}
	if (e->body_case == TRAC__EVENT__BODY_DISMANTLED) {
		*out = e->dismantled->medium;
		return e->dismantled->n_medium;
	}
	return 0;
}

bool looks_settle(const struct looks *l, enum data_state data, const struct fact *f, bool named)
{
	Trac__Medium *const *medium;
	const size_t count = listed_with(f, &medium);
	if (data_is_left(data) || (!named && l->listed))
		return true;
	if (count > COMPARED_MAX)
		return false;
	for (size_t i = 0; i < count; i++) {
		const struct fact other = { .kind = f->kind, .medium = medium[i] };
		const struct looks said = looks_of(&other);
		if (medium[i] != f->medium && may_be_one(l, &said, true))
			return false;
	}
	return true;
}
