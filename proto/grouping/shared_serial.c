/*
 * Separates phones that have the same serial number and different IMEIs.
 *
 * Such a serial number is contested. An entry that has no IMEI belongs to the phone that its author
 * knew under the serial number when the entry was recorded, if there was only one. An author who
 * had recorded none is taken to mean the only phone that anybody had recorded by then.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/forest.h"
#include "proto/grouping/internal.h"

/* This value stands for several phones where a node is expected. */
#define SEVERAL (NO_NODE - 1)

/* An entry that names the serial number. */
struct use {
	struct tie *tie;
	const struct group_entry *input;
	uint32_t imei; /* NO_NODE if the entry has none */
};

struct author_phone {
	const char *author;
	uint32_t imei;
};

static uint32_t find_imei(const struct grouping *g, uint32_t entry)
{
	for (size_t i = g->first[entry]; i < g->first[entry + 1]; i++) {
		const struct join *j = &g->join[i];
		if (j->how == MENTION_DEVICE
		    && g->node[j->node].kind == TRAC__IDENTIFIER_KIND__IMEI)
			return j->node;
	}
	return NO_NODE;
}

/* Returns the phone that is known after another IMEI was seen. */
static uint32_t add_phone(const struct grouping *g, uint32_t known, uint32_t imei)
{
	if (known == NO_NODE)
		return imei;
	if (known == SEVERAL || imei == NO_NODE)
		return known;
	return forest_root(g->agree, known) == forest_root(g->agree, imei) ? known : SEVERAL;
}

static int compare_uses(const void *left, const void *right)
{
	const struct use *a = left, *b = right;
	const int64_t a_ms = a->input->event->recorded_ms, b_ms = b->input->event->recorded_ms;
	if (a_ms != b_ms)
		return a_ms < b_ms ? -1 : 1;
	if (a->imei != b->imei)
		return a->imei < b->imei ? -1 : 1;
	return (a->tie->entry > b->tie->entry) - (a->tie->entry < b->tie->entry);
}

/* Ties the entries without an IMEI to the phones that they mean. */
static void assign_uses(const struct grouping *g, const struct use *use, size_t count,
			struct author_phone *known)
{
	uint32_t anybody = NO_NODE;
	size_t authors = 0;
	for (const struct use *u = use; u < use + count; u++) {
		struct author_phone *own = known;
		while (own < known + authors && strcmp(own->author, u->input->author) != 0)
			own++;
		if (own == known + authors)
			known[authors++] = (struct author_phone){ u->input->author, NO_NODE };
		anybody = add_phone(g, anybody, u->imei);
		own->imei = add_phone(g, own->imei, u->imei);
		if (own->imei == NO_NODE && anybody != SEVERAL)
			own->imei = anybody;
		if (u->imei == NO_NODE && own->imei < SEVERAL)
			u->tie->node = own->imei;
	}
}

static int separate_phones(struct grouping *g, struct tie *tie, size_t count)
{
	struct use *use = calloc(count, sizeof *use);
	struct author_phone *known = calloc(count, sizeof *known);
	const int rc = use && known ? 0 : -1;
	g->contested[tie->node] = g->node[tie->node].is_shared = true;
	for (size_t i = 0; rc == 0 && i < count; i++)
		use[i] = (struct use){ &tie[i], &g->entry[tie[i].entry],
				       find_imei(g, tie[i].entry) };
	if (rc == 0) {
		qsort(use, count, sizeof *use, compare_uses);
		assign_uses(g, use, count, known);
	}
	free(use);
	free(known);
	return rc;
}

int shared_serials_find(struct grouping *g)
{
	bool has_changed = false;
	for (size_t i = 0, end; i < g->tie_count; i = end) {
		const uint32_t node = g->tie[i].node;
		const bool is_serial = node < g->node_count
				       && g->node[node].kind == TRAC__IDENTIFIER_KIND__SERIAL;
		uint32_t phone = NO_NODE;
		for (end = i; end < g->tie_count && g->tie[end].node == node; end++) {
			if (is_serial)
				phone = add_phone(g, phone, find_imei(g, g->tie[end].entry));
		}
		if (phone == SEVERAL && separate_phones(g, &g->tie[i], end - i) < 0)
			return -1;
		has_changed |= phone == SEVERAL;
	}
	if (has_changed)
		ties_sort(g);
	return 0;
}
