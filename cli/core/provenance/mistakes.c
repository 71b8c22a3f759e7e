/* Finds the known identifiers that a mistyped one may stand for. */
#include <stdio.h>
#include <string.h>

#include "cli/core/provenance/provenance.h"
#include "proto/base/near.h"
#include "proto/wire/unpack.h"

/* Shorter texts are similar to too many others. */
#define TYPED_LEAST 5
/* The most pages of 100 identifiers that are compared for one prefix. */
#define PAGES_MAX 5

static void add_mistake(struct mistakes *m, const char *value)
{
	for (unsigned i = 0; i < m->count; i++) {
		if (!strcmp(m->value[i], value))
			return;
	}
	if (m->count < MISTAKES_MAX && strlen(value) <= TEXT_MAX)
		snprintf(m->value[m->count++], sizeof *m->value, "%s", value);
}

static Trac__Reply *ask(struct client *c, Trac__SearchRequest *search)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	struct fault ignored;
	request.body_case = TRAC__REQUEST__BODY_SEARCH;
	request.search = search;
	return client_answer(c, &request, TRAC__REPLY__BODY_SEARCH, &ignored);
}

static void add_look_alikes(struct client *c, struct mistakes *m, char *text)
{
	Trac__SearchRequest search = TRAC__SEARCH_REQUEST__INIT;
	search.text = text;
	search.has_look_alikes = search.look_alikes = true;
	search.has_here = search.here = true;
	Trac__Reply *r = ask(c, &search);
	for (size_t i = 0; r && i < r->search->n_value; i++) {
		if (strcmp(r->search->value[i], m->typed) != 0)
			add_mistake(m, r->search->value[i]);
	}
	unpack_free(r);
}

static void add_transpositions(struct client *c, struct mistakes *m)
{
	char swapped[TEXT_MAX + 1];
	for (size_t i = 0; m->typed[i + 1]; i++) {
		if (m->typed[i] == m->typed[i + 1] || (m->typed[i] | m->typed[i + 1]) & 0x80)
			continue;
		memcpy(swapped, m->typed, sizeof swapped);
		swapped[i] = m->typed[i + 1];
		swapped[i + 1] = m->typed[i];
		add_look_alikes(c, m, swapped);
	}
}

/* Compares the identifiers that have the same first `length` characters. */
static void compare_by_prefix(struct client *c, struct mistakes *m, size_t length, bool is_local)
{
	Trac__SearchRequest search = TRAC__SEARCH_REQUEST__INIT;
	char prefix[TEXT_MAX + 1], after[TEXT_MAX + 1];
	bool has_more = true;
	snprintf(prefix, sizeof prefix, "%.*s", (int)length, m->typed);
	search.text = prefix;
	search.has_here = search.here = is_local;
	for (unsigned page = 0; has_more && page < PAGES_MAX; page++) {
		Trac__Reply *r = ask(c, &search);
		const size_t count = r ? r->search->n_value : 0;
		for (size_t i = 0; i < count; i++) {
			if (near_distance(m->typed, r->search->value[i]) == 1)
				add_mistake(m, r->search->value[i]);
		}
		has_more = count && r->search->more;
		snprintf(after, sizeof after, "%s", has_more ? r->search->value[count - 1] : "");
		search.after = after;
		unpack_free(r);
	}
}

void identifier_find_look_alikes(struct client *c, const char *typed, struct mistakes *out)
{
	*out = (struct mistakes){ 0 };
	ident_query(typed, out->typed);
	add_look_alikes(c, out, out->typed);
}

void identifier_find_mistakes(struct client *c, const char *typed, bool is_local,
			      struct mistakes *out)
{
	*out = (struct mistakes){ 0 };
	ident_query(typed, out->typed);
	const size_t size = strlen(out->typed);
	if (size < TYPED_LEAST)
		return;
	if (is_local) {
		add_look_alikes(c, out, out->typed);
		add_transpositions(c, out);
	}
	compare_by_prefix(c, out, size / 2, is_local);
	if ((is_local || !out->count) && size / 2 > 2)
		compare_by_prefix(c, out, 2, is_local);
}
