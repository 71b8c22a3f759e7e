/* Compares a bundle with the attestations of hubs. */
#include "proto/bundle/completeness.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/civil.h"
#include "proto/members/standalone.h"

/* Returns the member whose valid signature the attestation has, or NULL. */
static const struct member *find_signer(const struct attestation *a, const struct registry *r)
{
	const char *slash = strchr(a->hub, '/');
	const struct member *m = slash ? registry_by_name(r, slash + 1) : NULL;
	char name[ORIGIN_MAX + 1];
	if (!m)
		return NULL;
	member_lasting_name(m, name);
	if (strcmp(name, a->hub) != 0 || verifier_check(&m->key, a->text, a->signature) < 0)
		return NULL;
	return m;
}

static bool may_attest(const struct member *m, const struct claim *claim)
{
	return (m->role == TRAC__ROLE__HUB || m->role == TRAC__ROLE__AUTHORITY)
	       && m->revoked_from == REVOKED_NEVER && !is_standalone(m->origin)
	       && !(claim->signer && strcmp(claim->signer, m->name) == 0);
}

static const struct proved_log *find_log(const struct opened_bundle *b, const char *origin)
{
	for (unsigned i = 1; i < b->log_count; i++) {
		if (!b->log[i].branch && strcmp(b->log[i].origin, origin) == 0)
			return &b->log[i];
	}
	return NULL;
}

/* Finds a signed entry of the log, from entry[*at] on. l may be NULL. */
static const struct proved_entry *find_entry(const struct opened_bundle *b,
					     const struct proved_log *l, unsigned *at,
					     uint64_t index)
{
	if (!l)
		return NULL;
	const struct proved_entry *entry = b->entry + l->first;
	while (*at < l->count && entry[*at].index < index)
		++*at;
	const bool is_there = *at < l->count && entry[*at].index == index;
	return is_there && entry[*at].tree_size > 0 ? &entry[*at] : NULL;
}

/* Records the listed entries that the bundle lacks or has in another form. */
static void compare_entries(struct completeness *c, const struct opened_bundle *b,
			    const struct attested_log *listed)
{
	const struct proved_log *l = find_log(b, listed->origin);
	const unsigned before = c->missing_count;
	struct frontier tree;
	struct hash hash;
	frontier_init(&tree);
	for (unsigned i = 0, at = 0; i < listed->entries.count; i++) {
		const struct proved_entry *e = find_entry(b, l, &at, listed->entries.index[i]);
		if (e) {
			hash_leaf(e->bytes.data, e->bytes.size, &hash);
			frontier_append(&tree, &hash, NULL, NULL);
			continue;
		}
		ARRAY_MORE(c->missing, c->missing_count, c->missing_room);
		struct missing_entry *m = &c->missing[c->missing_count++];
		snprintf(m->log, sizeof m->log, "%s", strchr(listed->origin, '/') + 1);
		m->index = listed->entries.index[i];
	}
	frontier_root(&tree, &hash);
	c->differs |= c->missing_count == before && !hash_equal(&hash, &listed->root);
}

/* Counts the devices of the claim that the hub was asked about. */
static unsigned count_covered(const struct attestation *a, const struct opened_bundle *b,
			      const struct claim *claim)
{
	unsigned covered = 0;
	for (unsigned i = 0; i < a->log_count; i++) {
		const struct index_list *named = &a->log[i].devices;
		const struct proved_log *l = find_log(b, a->log[i].origin);
		for (unsigned k = 0, at = 0; k < named->count; k++) {
			const struct proved_entry *e = find_entry(b, l, &at, named->index[k]);
			covered += e && claim->device[e - b->entry];
		}
	}
	return covered;
}

uint64_t completeness_size_needed(const struct opened_bundle *b, const struct proved_log *l)
{
	if (l->count == 0)
		return 0;
	const struct proved_entry *last = &b->entry[l->first + l->count - 1];
	/* nodes may hold different checkpoints of a log that has ended */
	bool has_ended = last->closed;
	for (unsigned i = 0; i < b->fork_count; i++)
		has_ended |= strcmp(b->fork[i].origin, l->origin) == 0;
	return has_ended || l->size <= last->index ? last->index + 1 : l->size;
}

static bool is_behind(const struct attestation *a, const struct opened_bundle *b)
{
	for (const struct proved_log *l = b->log + 1; l != b->log + b->log_count; l++) {
		uint64_t held = 0;
		for (unsigned i = 0; i < a->log_count; i++)
			held = strcmp(a->log[i].origin, l->origin) == 0 ? a->log[i].size : held;
		if (held < completeness_size_needed(b, l))
			return true;
	}
	return false;
}

/* Counts the attestation of this hub, or returns why it does not count. */
static enum attestation_flaw count_hub(struct completeness *c, const struct member *hub,
				       const struct attestation *a, const struct opened_bundle *b,
				       const struct claim *claim)
{
	const unsigned covered = count_covered(a, b, claim);
	/* A bundle by itself does not show which of its devices are meant. The verifier reports how
	 * many are covered. */
	const bool is_narrower = claim->signer ? covered < claim->device_count
					       : covered == 0 && !*a->donor;
	if (is_narrower || ((claim->signer || *a->donor) && strcmp(a->donor, claim->donor) != 0)
	    || (c->hub_count > 0 && (strcmp(a->donor, c->donor) != 0 || covered != c->covered)))
		return FLAW_QUESTION;
	for (unsigned i = 0; i < b->count; i++) {
		if (b->entry[i].is_forked)
			return FLAW_FORKED;
	}
	if (is_behind(a, b))
		return FLAW_BEHIND;
	if (c->hub_count > 0 && c->hub[0] == hub)
		return FLAW_INVALID;
	if (c->hub_count == 0 || a->time_s * 1000 < c->time_ms)
		c->time_ms = a->time_s * 1000;
	memcpy(c->donor, a->donor, sizeof c->donor);
	c->covered = covered;
	c->is_lagging = a->is_lagging && (c->hub_count == 0 || c->is_lagging);
	c->hub[c->hub_count++] = hub;
	if (hub->admitted_index < c->hub[0]->admitted_index) {
		c->hub[1] = c->hub[0];
		c->hub[0] = hub;
	}
	return FLAW_NONE;
}

static int missing_compare(const void *left, const void *right)
{
	const struct missing_entry *a = left, *b = right;
	const int order = strcmp(a->log, b->log);
	return order ? order : (a->index > b->index) - (a->index < b->index);
}

static void sort_missing(struct completeness *c)
{
	c->missing_count = array_sort_unique(c->missing, c->missing_count, sizeof *c->missing,
					     missing_compare);
}

void completeness_check(struct completeness *out, const struct opened_bundle *b, struct span all,
			const struct claim *claim)
{
	bool is_parsed = true;
	*out = (struct completeness){ .device_count = claim->device_count };
	for (unsigned n = 0; n < ATTESTATIONS_MAX && all.size > 0 && is_parsed; n++) {
		struct attestation a;
		is_parsed = attestation_take(&all, &a);
		const struct member *signer = is_parsed ? find_signer(&a, b->registry) : NULL;
		const struct member *hub = signer && may_attest(signer, claim) ? signer : NULL;
		out->is_damaged |= !signer;
		for (unsigned i = 0; hub && i < a.log_count; i++)
			compare_entries(out, b, &a.log[i]);
		const enum attestation_flaw flaw = hub ? count_hub(out, hub, &a, b, claim)
						       : FLAW_INVALID;
		out->flaw = out->flaw ? out->flaw : flaw;
		attestation_clear(&a);
	}
	sort_missing(out);
	if (out->is_damaged) {
		out->hub_count = 0;
		out->flaw = FLAW_INVALID;
	}
	if (out->hub_count > 0 && claim->made_ms > out->time_ms) {
		const int64_t days = (claim->made_ms - out->time_ms) / DAY_MS;
		out->days_old = days < INT_MAX ? (unsigned)days : INT_MAX;
	}
}

void completeness_read(struct completeness *out, const struct opened_bundle *b,
		       const struct claim *claim)
{
	struct buffer all;
	buffer_init(&all, ATTESTATIONS_BYTES_MAX);
	if (attestations_extract(b->message, &all))
		completeness_check(out, b, (struct span){ all.data, all.used }, claim);
	else
		*out = (struct completeness){ .flaw = FLAW_INVALID, .is_damaged = true };
	buffer_clear(&all);
}

void completeness_clear(struct completeness *c)
{
	free(c->missing);
	*c = (struct completeness){ .missing = NULL };
}
