/*
 * Separates phones that have the same serial number and different IMEIs. If the serial number is a
 * known placeholder, inventory numbers and labels separate them too, as tablets may lack an IMEI.
 *
 * Such a serial number is contested. An entry that has none of these identifiers belongs to the
 * phone that its author knew under the serial number when the entry was recorded, if there was only
 * one. An author who had recorded none is taken to mean the only phone that anybody had recorded by
 * then.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/forest.h"
#include "proto/grouping/internal.h"

/* The kinds of identifiers that distinguish phones, the most reliable first. */
static const Trac__IdentifierKind name_kind[] = {
	TRAC__IDENTIFIER_KIND__IMEI,
	TRAC__IDENTIFIER_KIND__ASSET_TAG,
	TRAC__IDENTIFIER_KIND__LABEL,
};
#define NAME_KINDS (sizeof name_kind / sizeof *name_kind)

/* The phone that one or more entries name. */
struct phone {
	uint32_t name[NAME_KINDS]; /* a node of each kind, or NO_NODE */
	bool is_several;           /* the entries name different phones */
};

static const struct phone no_phone = { { NO_NODE, NO_NODE, NO_NODE }, false };

/* An entry that names the serial number. */
struct use {
	struct tie *tie;
	const struct group_entry *input;
	struct phone phone;
};

struct author_phone {
	const char *author;
	struct phone phone;
};

/* Returns the most reliable identifier of a phone, or NO_NODE. */
static uint32_t name_of(const struct phone *p)
{
	for (size_t k = 0; k < NAME_KINDS; k++) {
		if (p->name[k] != NO_NODE)
			return p->name[k];
	}
	return NO_NODE;
}

static bool is_placeholder(const struct grouping *g, uint32_t serial)
{
	struct ident id;
	/* The value follows one letter for the kind. Most serial numbers fail this quick test. */
	if (node_text(g, serial)[1] != '0')
		return false;
	node_ident(g, serial, &id);
	return ident_is_phone_placeholder(id.value, "");
}

/* Reads an entry's identifiers of the first `kinds` kinds. */
static struct phone find_phone(const struct grouping *g, uint32_t entry, size_t kinds)
{
	struct phone p = no_phone;
	for (size_t i = g->first[entry]; i < g->first[entry + 1]; i++) {
		const struct join *j = &g->join[i];
		const struct node *n = &g->node[j->node];
		for (size_t k = 0; k < kinds; k++) {
			if (n->kind == name_kind[k] && n->strength == STRONG
			    && j->how == MENTION_DEVICE && p.name[k] == NO_NODE)
				p.name[k] = j->node;
		}
	}
	return p;
}

/* Adds the identifiers of another entry. The best kind that both have decides if they agree. */
static void add_phone(const struct grouping *g, struct phone *known, const struct phone *seen)
{
	bool is_compared = false;
	for (size_t k = 0; k < NAME_KINDS; k++) {
		if (known->name[k] == NO_NODE) {
			known->name[k] = seen->name[k];
		} else if (seen->name[k] != NO_NODE && !is_compared) {
			is_compared = true;
			known->is_several |= forest_root(g->agree, known->name[k])
					     != forest_root(g->agree, seen->name[k]);
		}
	}
}

static int compare_uses(const void *left, const void *right)
{
	const struct use *a = left, *b = right;
	const int64_t a_ms = a->input->event->recorded_ms, b_ms = b->input->event->recorded_ms;
	if (a_ms != b_ms)
		return a_ms < b_ms ? -1 : 1;
	if (name_of(&a->phone) != name_of(&b->phone))
		return name_of(&a->phone) < name_of(&b->phone) ? -1 : 1;
	return (a->tie->entry > b->tie->entry) - (a->tie->entry < b->tie->entry);
}

/* Ties the entries that name no phone to the phones that they mean. */
static void assign_uses(const struct grouping *g, const struct use *use, size_t count,
			struct author_phone *known)
{
	struct phone anybody = no_phone;
	size_t authors = 0;
	for (const struct use *u = use; u < use + count; u++) {
		struct author_phone *own = known;
		while (own < known + authors && strcmp(own->author, u->input->author) != 0)
			own++;
		if (own == known + authors)
			known[authors++] = (struct author_phone){ u->input->author, no_phone };
		add_phone(g, &anybody, &u->phone);
		add_phone(g, &own->phone, &u->phone);
		if (name_of(&own->phone) == NO_NODE && !anybody.is_several)
			own->phone = anybody;
		if (name_of(&u->phone) == NO_NODE && name_of(&own->phone) != NO_NODE
		    && !own->phone.is_several)
			u->tie->node = name_of(&own->phone);
	}
}

static void separate_phones(struct grouping *g, struct tie *tie, size_t count, size_t kinds)
{
	struct use *use = calloc(count, sizeof *use);
	struct author_phone *known = calloc(count, sizeof *known);
	g->contested[tie->node] = g->node[tie->node].is_shared = true;
	for (size_t i = 0; i < count; i++)
		use[i] = (struct use){ &tie[i], &g->entry[tie[i].entry],
				       find_phone(g, tie[i].entry, kinds) };
	qsort(use, count, sizeof *use, compare_uses);
	assign_uses(g, use, count, known);
	free(use);
	free(known);
}

/* Examines the ties of one serial number. Returns whether it has changed them. */
static bool examine_serial(struct grouping *g, struct tie *tie, size_t count)
{
	const size_t kinds = is_placeholder(g, tie->node) ? NAME_KINDS : 1;
	struct phone all = no_phone;
	for (size_t i = 0; i < count; i++) {
		const struct phone one = find_phone(g, tie[i].entry, kinds);
		if (name_of(&one) != NO_NODE)
			add_phone(g, &all, &one);
	}
	/* Other nodes know other phones with a placeholder, so it must not name even the first. */
	g->node[tie->node].is_shared = kinds > 1 && name_of(&all) != NO_NODE;
	if (!all.is_several)
		return false;
	separate_phones(g, tie, count, kinds);
	return true;
}

void shared_serials_find(struct grouping *g)
{
	bool has_changed = false;
	for (size_t i = 0, end; i < g->tie_count; i = end) {
		const uint32_t node = g->tie[i].node;
		for (end = i; end < g->tie_count && g->tie[end].node == node;)
			end++;
		if (node >= g->node_count || g->node[node].kind != TRAC__IDENTIFIER_KIND__SERIAL)
			continue;
		has_changed |= examine_serial(g, &g->tie[i], end - i);
	}
	if (has_changed)
		ties_sort(g);
}
