/*
 * The registry: members in the order of admission, and four sorted indexes. A statement is first
 * turned into a struct change without modifying the registry. Applying that change cannot fail, so
 * a statement is applied completely or not at all.
 */
#include "proto/members/registry.h"

#include <assert.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/members/registry_internal.h"

static_assert(MEMBERS_MAX <= UINT16_MAX, "positions of members fit the indexes");

/* --- the indexes --- */

static int compare(enum order order, const struct member *m, const void *key)
{
	switch (order) {
	case BY_NAME:
		return strcmp(m->name, key);
	case BY_LOG:
		return memcmp(m->log.b, key, LOG_ID_SIZE);
	case BY_LINK_KEY:
		return memcmp(m->link_key, key, LINK_KEY_SIZE);
	case BY_SIGN_KEY:
		return memcmp(m->key.key, key, KEY_SIZE);
	case ORDER_COUNT:
		break;
	}
	abort();
}

static const void *key_of(enum order order, const struct member *m)
{
	switch (order) {
	case BY_NAME:
		return m->name;
	case BY_LOG:
		return m->log.b;
	case BY_LINK_KEY:
		return m->link_key;
	case BY_SIGN_KEY:
		return m->key.key;
	case ORDER_COUNT:
		break;
	}
	abort();
}

/* Index of the first place in this order whose member is not below key. */
static unsigned place_of(const struct registry *r, enum order order, const void *key)
{
	unsigned lo = 0, hi = r->count;
	while (lo < hi) {
		const unsigned mid = lo + (hi - lo) / 2;

		if (compare(order, &r->member[r->sorted[order][mid]], key) < 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo;
}

struct member *registry_find(const struct registry *r, enum order order, const void *key)
{
	const unsigned place = place_of(r, order, key);
	struct member *m;
	if (place == r->count)
		return NULL;
	m = &r->member[r->sorted[order][place]];
	return compare(order, m, key) == 0 ? m : NULL;
}

static void insert(struct registry *r, const struct member *m)
{
	assert(r->count < r->room);
	for (enum order order = 0; order < ORDER_COUNT; order++) {
		const unsigned place = place_of(r, order, key_of(order, m));
		uint16_t *at = &r->sorted[order][place];

		memmove(at + 1, at, (r->count - place) * sizeof *at);
		*at = (uint16_t)r->count;
	}
	if (m->cosigns && r->cosigners < COSIGNERS_MAX)
		r->cosigner[r->cosigners++] = (uint16_t)r->count;
	r->member[r->count++] = *m;
}

/* --- modification --- */

static void reserve(struct registry *r)
{
	if (r->count < MEMBERS_MAX)
		ARRAY_MORE(r->member, r->count, r->room);
}

static void reserve_closed(struct registry *r)
{
	ARRAY_MORE(r->closed, r->closed_count, r->closed_room);
}

/* A statement ends two keys at most. */
static void reserve_past(struct registry *r)
{
	ARRAY_MORE(r->past, r->past_count + 1, r->past_room);
}

/* Moves a member to its new place after its key in this order has changed. */
static void reorder(struct registry *r, enum order order, const struct member *m)
{
	uint16_t *sorted = r->sorted[order], number = (uint16_t)(m - r->member);
	unsigned place = 0;
	while (sorted[place] != number)
		place++;
	memmove(&sorted[place], &sorted[place + 1], (r->count - 1 - place) * sizeof *sorted);
	r->count--;
	place = place_of(r, order, key_of(order, m));
	memmove(&sorted[place + 1], &sorted[place], (r->count - place) * sizeof *sorted);
	sorted[place] = number;
	r->count++;
}

static void apply_keys(struct registry *r, const struct change *c)
{
	for (unsigned i = 0; i < c->past_count; i++)
		r->past[r->past_count++] = c->past[i];
	if (c->past_count > 0) {
		reorder(r, BY_SIGN_KEY, c->target);
		reorder(r, BY_LINK_KEY, c->target);
	}
	if (c->guards)
		r->guardians = c->guardians;
	if (c->succeeds) {
		r->succession[r->succession_count++] = c->succession;
		succession_verifier(r->network, &c->succession, &r->verifier);
		memset(&r->guardians, 0, sizeof r->guardians);
	}
}

int registry_check(const struct registry *r, struct span statement, struct fault *f)
{
	struct change c;
	return registry_change(r, statement, &c, f);
}

int registry_apply(struct registry *r, uint64_t index, struct span statement, struct fault *f)
{
	struct change c;
	if (index != r->size)
		return fault_set(f, FAULT_INPUT, "cannot apply entry %" PRIu64 " of the member "
						 "log: entries must be applied in order, and the "
						 "next one is entry %" PRIu64,
				 index, r->size);
	/* reserve memory first, because the change borrows a member */
	reserve(r);
	reserve_closed(r);
	reserve_past(r);
	if (registry_change(r, statement, &c, f))
		return -1;
	if (c.target)
		*c.target = c.member;
	else if (!c.guards)
		insert(r, &c.member);
	if (c.closes) {
		r->closed[r->closed_count++] = c.closed;
		reorder(r, BY_LOG, c.target);
	}
	if (c.is_final)
		registry_keep_final(r, &c.closed);
	apply_keys(r, &c);
	r->size++;
	return 0;
}

int registry_replay(struct registry *r, uint64_t index, struct span statement, struct fault *f)
{
	r->is_replaying = true;
	const int rc = registry_apply(r, index, statement, f);
	r->is_replaying = false;
	return rc;
}

/* --- the registry --- */

const char registry_refusal[] =
	FAULT_WORDS("the name of the network or the key of its authority is not valid");

struct registry *registry_create(const char *network, const uint8_t authority_key[KEY_SIZE])
{
	struct registry *r;
	char origin[ORIGIN_MAX + 1];
	struct fault f;
	if (!network_name_is_valid(network))
		return NULL;
	r = malloc(sizeof *r);
	/* the orders are read up to count only, and clearing them takes time */
	memset(r, 0, offsetof(struct registry, sorted));
	snprintf(r->network, sizeof r->network, "%s", network);
	snprintf(origin, sizeof origin, "%s/members", network);
	if (verifier_init(&r->verifier, origin, KEY_ED25519, authority_key, &f)) {
		free(r);
		return NULL;
	}
	log_id_of(origin, &r->log);
	return r;
}

void registry_destroy(struct registry *r)
{
	if (r) {
		free(r->member);
		free(r->closed);
		free(r->final);
		free(r->past);
	}
	free(r);
}

uint64_t registry_size(const struct registry *r)
{
	return r->size;
}

const char *registry_network(const struct registry *r)
{
	return r->network;
}

const struct verifier *registry_verifier(const struct registry *r)
{
	return &r->verifier;
}

const struct log_id *registry_log(const struct registry *r)
{
	return &r->log;
}

unsigned registry_count(const struct registry *r)
{
	return r->count;
}

const struct member *registry_member(const struct registry *r, unsigned i)
{
	assert(i < r->count);
	return &r->member[i];
}

const struct member *registry_by_name(const struct registry *r, const char *name)
{
	return r ? registry_find(r, BY_NAME, name) : NULL;
}

const struct member *registry_by_log(const struct registry *r, const struct log_id *log)
{
	return registry_find(r, BY_LOG, log->b);
}

const struct member *registry_author(const struct registry *r, const struct log_id *log,
				     const struct closed_log **closed)
{
	*closed = NULL;
	for (unsigned i = 0; i < r->closed_count; i++) {
		if (memcmp(r->closed[i].log.b, log->b, LOG_ID_SIZE) == 0) {
			*closed = &r->closed[i];
			return &r->member[r->closed[i].member];
		}
	}
	return registry_find(r, BY_LOG, log->b);
}

unsigned registry_closed_count(const struct registry *r)
{
	return r->closed_count;
}

const struct closed_log *registry_closed(const struct registry *r, unsigned i)
{
	assert(i < r->closed_count);
	return &r->closed[i];
}

const struct member *registry_by_link_key(const struct registry *r,
					  const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_find(r, BY_LINK_KEY, key);

	/* a member that does not know yet that its new keys are listed still uses the old one */
	for (unsigned i = 0; !m && r->past_count > 0 && i < r->count; i++) {
		const struct member *other = &r->member[i];

		if (member_had_link_key(other) && !memcmp(other->last_link_key, key, LINK_KEY_SIZE))
			m = other;
	}
	return m;
}

unsigned registry_cosigners(const struct registry *r)
{
	return r->cosigners;
}

const struct member *registry_cosigner(const struct registry *r, unsigned i)
{
	assert(i < r->cosigners);
	return &r->member[r->cosigner[i]];
}

bool member_may_link(const struct member *m)
{
	return m->revoked_from == REVOKED_NEVER;
}

bool member_entry_valid(const struct member *m, uint64_t index)
{
	return index < m->revoked_from;
}
