/* Names the devices of a donor, and recognises one that arrived under another serial number than
 * the donor announced. */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "proto/donation/internal.h"

/* The evidence that a missing device is one that arrived unannounced, the strongest first. */
enum clue { SAME_INVENTORY_NUMBER, SIMILAR_SERIAL, CLUES };

/* An identifier of a device that has no counterpart yet. */
struct candidate {
	char key[TEXT_MAX + 1];
	struct donor_device *device;
};

/* The value of `life` for a missing device that was merged into another. */
#define MERGED UINT_MAX

/* Returns the identifier of that kind after `last`, or the first if `last` is NULL. */
static const struct ident *next_ident(const struct life *l, Trac__IdentifierKind kind,
				      const struct ident *last)
{
	const struct ident *next = last ? last + 1 : l->ident, *end = l->ident + l->ident_count;
	while (next < end && (next->kind != kind || next->junk))
		next++;
	return next < end ? next : NULL;
}

static const struct ident *next_serial(const struct life *l, const struct ident *last)
{
	return next_ident(l, TRAC__IDENTIFIER_KIND__SERIAL, last);
}

/* --- Identifiers as they were recorded --- */

static const char *idents_find_value(Trac__Identifier *const *list, size_t count,
				     const struct ident *id)
{
	struct ident normal;
	for (size_t i = 0; i < count; i++) {
		if (!list[i] || list[i]->kind != id->kind)
			continue;
		ident_normalise(list[i], &normal);
		if (strcmp(normal.value, id->value) == 0)
			return list[i]->value;
	}
	return NULL;
}

/* Searches the event's device, the list of an announcement, an inventory, and a link. */
static const char *event_find_value(const Trac__Event *e, const struct ident *id)
{
	const char *value = idents_find_value(e->device, e->n_device, id);
	if (value)
		return value;
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return idents_find_value(e->donation_announced->announced,
					 e->donation_announced->n_announced, id);
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		return idents_find_value(e->identified->seen, e->identified->n_seen, id);
	if (e->body_case != TRAC__EVENT__BODY_IDENTITY_LINKED)
		return NULL;
	Trac__Identifier *const linked[] = { e->identity_linked->a, e->identity_linked->b };
	return idents_find_value(linked, 2, id);
}

const char *donor_spell_ident(const struct life *l, const struct ident *id)
{
	const char *value = NULL;
	for (unsigned i = 0; !value && i < l->line_count; i++)
		value = event_find_value(l->line[i].input->event, id);
	return value ? value : id->value;
}

const char *donor_spell_maker(const struct life *l)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		for (size_t k = 0; k < e->n_device; k++) {
			const Trac__Identifier *id = e->device[k];
			if (id->kind == TRAC__IDENTIFIER_KIND__SERIAL && id->maker)
				return id->maker;
		}
	}
	/* The format of some serial numbers identifies their maker. */
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__SERIAL && *l->ident[i].scope)
			return l->ident[i].scope;
	}
	return "";
}

/* --- Two histories that seem to be one device --- */

/* Returns 1 if they share an inventory number, -1 if they have different numbers in one inventory,
 * and 0 otherwise. */
static int compare_inventory_numbers(const struct life *a, const struct life *b)
{
	const Trac__IdentifierKind kind = TRAC__IDENTIFIER_KIND__ASSET_TAG;
	int result = 0;
	for (const struct ident *x = NULL; (x = next_ident(a, kind, x)) != NULL;) {
		for (const struct ident *y = NULL; (y = next_ident(b, kind, y)) != NULL;) {
			if (ident_same(x, y))
				return 1;
			if (!*x->scope || !*y->scope || strcmp(x->scope, y->scope) == 0)
				result = -1;
		}
	}
	return result;
}

static bool have_different_makers(const struct life *a, const struct life *b)
{
	const struct ident *x = next_serial(a, NULL), *y = next_serial(b, NULL);
	return x && y && *x->scope && *y->scope && strcmp(x->scope, y->scope) != 0;
}

/* Returns true if a user has recorded that they are two devices. */
static bool are_split(const struct life *a, const struct life *b)
{
	for (const struct life_line *line = a->line; line < a->line + a->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED && line_counts(line)
		    && e->identity_linked->direction == TRAC__LINK_DIRECTION__SPLIT
		    && life_line_of(b, line->input))
			return true;
	}
	return false;
}

static bool is_missing(const struct donor_device *d)
{
	return d->life != MERGED && d->announcement && d->state <= STATE_COLLECTED;
}

static bool is_unannounced(const struct donor_device *d)
{
	return !d->announcement && d->state > STATE_COLLECTED;
}

void serials_note_mismatch(struct donor_device *d, const struct life *listed)
{
	d->listed_life = listed;
	d->listed_serial = next_serial(listed, NULL);
	d->trouble |= TROUBLE_SERIAL;
}

static void try_to_merge(const struct donation *p, enum clue clue, struct donor_device *missing,
			 struct donor_device *arrived)
{
	if (!is_missing(missing) || !is_unannounced(arrived))
		return;
	const struct life *a = &p->lives->life[missing->life], *b = &p->lives->life[arrived->life];
	const int numbers = compare_inventory_numbers(a, b);
	/* Two histories cannot have the same IMEI, but phones can share a serial number. */
	const bool are_two_phones = life_imei(a) && life_imei(b) && !p->choice.uses_old_rules;
	const bool is_plausible = clue == SAME_INVENTORY_NUMBER
					  ? numbers > 0
					  : numbers >= 0 && !are_two_phones
						    && !have_different_makers(a, b);
	if (a == b || !is_plausible || are_split(a, b))
		return;
	arrived->announcement = missing->announcement;
	arrived->listings = missing->listings;
	serials_note_mismatch(arrived, a);
	missing->life = MERGED;
}

static int compare_candidates(const void *left, const void *right)
{
	const struct candidate *a = left, *b = right;
	return strcmp(a->key, b->key);
}

/* Returns the number of candidates, which are sorted. */
static unsigned find_candidates(const struct donation *p, enum clue clue, struct candidate *out)
{
	const Trac__IdentifierKind kind = clue == SIMILAR_SERIAL ? TRAC__IDENTIFIER_KIND__SERIAL
								 : TRAC__IDENTIFIER_KIND__ASSET_TAG;
	unsigned count = 0;
	for (struct donor_device *d = p->device; d < p->device + p->count; d++) {
		if (!is_missing(d) && !is_unannounced(d))
			continue;
		const struct life *l = &p->lives->life[d->life];
		for (const struct ident *id = NULL; (id = next_ident(l, kind, id)) != NULL;) {
			memcpy(out[count].key, id->value, sizeof id->value);
			if (clue == SIMILAR_SERIAL)
				ident_confusable(id->value, out[count].key);
			out[count++].device = d;
		}
	}
	qsort(out, count, sizeof *out, compare_candidates);
	return count;
}

static void merge_by_clue(const struct donation *p, enum clue clue, struct candidate *all)
{
	const unsigned count = find_candidates(p, clue, all);
	for (unsigned first = 0, end = 0; first < count; first = end) {
		while (end < count && strcmp(all[end].key, all[first].key) == 0)
			end++;
		/* Among three candidates, nothing shows which two are one device. */
		if (end != first + 2)
			continue;
		try_to_merge(p, clue, all[first].device, all[first + 1].device);
		try_to_merge(p, clue, all[first + 1].device, all[first].device);
	}
}

/* --- One history with several serial numbers --- */

/* Returns true if the identifier is used by an announcement, or else by another event that is not
 * a link. */
static bool is_used(const struct life *l, const struct ident *id, bool by_announcement)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		const bool is_announcement = e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
		if (!line_counts(line) || is_announcement != by_announcement
		    || e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED)
			continue;
		if (idents_find_value(e->device, e->n_device, id))
			return true;
		const Trac__DonationAnnounced *b = is_announcement ? e->donation_announced : NULL;
		if (b && idents_find_value(b->announced, b->n_announced, id))
			return true;
	}
	return false;
}

/* Among linked serial numbers, finds the one on the device and the one in the donor's list. */
static void choose_serials(const struct life *l, struct donor_device *d)
{
	const struct ident *corrected = life_corrected_serial(l), *real = NULL, *listed = NULL;
	bool is_listed_correctly = false;
	for (const struct ident *id = NULL; (id = next_serial(l, id)) != NULL;) {
		const bool is_real = corrected ? strcmp(id->value, corrected->value) == 0
					       : is_used(l, id, false);
		const bool is_listed = is_used(l, id, true);
		real = !real && is_real ? id : real;
		listed = !listed && is_listed ? id : listed;
		is_listed_correctly |= is_real && is_listed;
	}
	d->serial = real ? real : d->serial;
	if (is_listed_correctly || !listed || d->listed_serial || listed == d->serial)
		return;
	d->listed_serial = listed;
	d->listed_life = l;
	d->trouble |= TROUBLE_SERIAL;
}

static void name_device(const struct life *l, struct donor_device *d)
{
	const struct ident *first = next_serial(l, NULL);
	d->serial = life_shared_serial(l) ? life_imei(l) : first;
	if (first && d->serial == first && next_serial(l, first) && d->state > STATE_COLLECTED)
		choose_serials(l, d);
	if (d->serial)
		d->name = d->serial->value;
	else
		d->name = l->ident_count ? l->ident[0].value : "";
}

void serials_resolve(struct donation *p)
{
	size_t identifiers = 0;
	unsigned kept = 0;
	for (unsigned i = 0; i < p->count; i++)
		identifiers += p->lives->life[p->device[i].life].ident_count;
	struct candidate *candidates = calloc(identifiers + 1, sizeof *candidates);
	for (enum clue clue = 0; clue < CLUES; clue++)
		merge_by_clue(p, clue, candidates);
	free(candidates);
	for (struct donor_device *d = p->device; d < p->device + p->count; d++) {
		if (d->life == MERGED)
			continue;
		name_device(&p->lives->life[d->life], d);
		p->device[kept++] = *d;
	}
	p->count = kept;
}
