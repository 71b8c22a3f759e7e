/*
 * Changes of keys: which key signs a log at which size, and the statements Rotate, Guardians and
 * Succeed. Signatures made before a change stay valid.
 */
#include "proto/members/registry_internal.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "proto/members/former_keys.h"
#include "proto/wire/unpack.h"

static bool log_equal(const struct log_id *a, const struct log_id *b)
{
	return memcmp(a->b, b->b, LOG_ID_SIZE) == 0;
}

const struct verifier *registry_key(const struct registry *r, const struct log_id *log,
				    uint64_t size)
{
	const struct closed_log *closed;
	const struct member *m;
	for (unsigned i = 0; i < r->past_count; i++) {
		if (log_equal(&r->past[i].log, log) && size <= r->past[i].up_to)
			return &r->past[i].key;
	}
	if (log_equal(&r->log, log))
		return &r->verifier;
	m = registry_author(r, log, &closed);
	return !m ? NULL : closed ? &closed->key : &m->key;
}

const struct verifier *registry_past_key(const struct registry *r, const struct log_id *log,
					 unsigned i)
{
	for (unsigned k = 0; k < r->past_count; k++) {
		if (log_equal(&r->past[k].log, log) && i-- == 0)
			return &r->past[k].key;
	}
	return NULL;
}

int registry_check_head(const struct registry *r, const struct log_id *log, const struct head *h,
			struct verifier *v, struct fault *f)
{
	const struct verifier *key = registry_key(r, log, h->c.size);
	struct verifier by;
	if (!key)
		return fault_set(f, FAULT_UNPROVED, "the checkpoint belongs to \"%s\", which is "
						    "not a log of the network \"%s\"",
						    h->c.origin, r->network);
	by = *key;
	if (log_equal(&r->log, log) && key == &r->verifier)
		succession_follow(h->note.text, r->network, h->c.size, r->size, &r->guardians, &by);
	if (v)
		*v = by;
	return head_check(h, &by, f);
}

int registry_open(const struct registry *r, const struct log_id *log, struct span note,
		  struct head *h, struct fault *f)
{
	if (head_parse(h, note, f)) {
		f->code = FAULT_UNPROVED;
		return -1;
	}
	return registry_check_head(r, log, h, NULL, f);
}

bool registry_is_succeeded(const struct registry *r, const struct head *h)
{
	struct verifier by = r->verifier;
	if (strcmp(h->c.origin, r->verifier.name) || h->c.size <= r->size)
		return false;
	succession_follow(h->note.text, r->network, h->c.size, r->size, &r->guardians, &by);
	return memcmp(by.key, r->verifier.key, KEY_SIZE) != 0;
}

static bool same_key(const struct verifier *a, const struct verifier *b)
{
	return memcmp(a->key, b->key, KEY_SIZE) == 0;
}

/* Does a change by the guardians who are known here, right behind what is known, lead to the
 * key that signs? A later one may be by guardians whom who stole the key has named himself. */
static bool is_known_change(const struct registry *r, const struct head *h,
			    const struct verifier *by)
{
	struct verifier v = r->verifier;
	if (r->size == 0)
		return false;
	succession_follow(h->note.text, r->network, r->size + 1, r->size, &r->guardians, &v);
	if (same_key(&v, &r->verifier))
		return false;
	succession_follow(h->note.text, r->network, h->c.size, r->size, &r->guardians, &v);
	return same_key(&v, by);
}

bool registry_supersedes(const struct registry *r, const struct head *h, const struct head *other)
{
	struct verifier by, before;
	struct fault f;
	bool known;
	if (registry_check_head(r, &r->log, h, &by, &f))
		return false;
	if (registry_check_head(r, &r->log, other, &before, &f))
		return true;
	known = is_known_change(r, h, &by);
	if (known != is_known_change(r, other, &before))
		return known;
	if (same_key(&by, &before))
		return false;
	succession_follow(h->note.text, r->network, h->c.size, r->size, &r->guardians, &before);
	return same_key(&by, &before);
}

void registry_successions(const struct registry *r, struct buffer *out)
{
	for (unsigned i = 0; i < r->succession_count; i++)
		succession_line(&r->succession[i], out);
}

const struct guardians *registry_guardians(const struct registry *r)
{
	return &r->guardians;
}

bool member_had_link_key(const struct member *m)
{
	static const uint8_t none[LINK_KEY_SIZE];
	return memcmp(m->last_link_key, none, LINK_KEY_SIZE) != 0;
}

const struct member *registry_by_any_link_key(const struct registry *r,
					      const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(r, key);
	const struct closed_log *closed;
	for (unsigned i = 0; !m && i < r->past_count; i++) {
		if (!memcmp(r->past[i].link_key, key, LINK_KEY_SIZE))
			m = registry_author(r, &r->past[i].log, &closed);
	}
	return m;
}

/* --- uniqueness --- */

static const struct member *owner_of_sign_key(const struct registry *r, const uint8_t *key)
{
	const struct closed_log *closed;
	for (unsigned i = 0; i < r->past_count; i++) {
		if (!memcmp(r->past[i].key.key, key, KEY_SIZE) &&
		    !log_equal(&r->past[i].log, &r->log))
			return registry_author(r, &r->past[i].log, &closed);
	}
	return registry_find(r, BY_SIGN_KEY, key);
}

int check_keys_free(const struct registry *r, const struct member *m, struct fault *f)
{
	const struct member *other = owner_of_sign_key(r, m->key.key);
	if (other)
		return fault_set(f, FAULT_INPUT, "the signing key of \"%s\" is already used by "
				 "\"%s\". Create a new key", m->name, other->name);
	other = registry_by_link_key(r, m->link_key);
	/* a member that others dial keeps its link key when its signing key changes */
	if (other && (strcmp(other->name, m->name) ||
		      memcmp(other->link_key, m->link_key, LINK_KEY_SIZE)))
		return fault_set(f, FAULT_INPUT, "the link key of \"%s\" is already used by "
						 "\"%s\". Each member needs its own key for "
						 "connections: create a new key",
						 m->name, other->name);
	return 0;
}

static bool is_zero(const ProtobufCBinaryData *key)
{
	uint8_t any = 0;
	for (size_t i = 0; i < key->len; i++)
		any |= key->data[i];
	return any == 0;
}

/* --- changes --- */

/* The largest size that is signed by a key before the current one. */
static uint64_t rotated_at(const struct registry *r, const struct log_id *log)
{
	uint64_t size = 0;
	for (unsigned i = 0; i < r->past_count; i++) {
		if (log_equal(&r->past[i].log, log))
			size = r->past[i].up_to;
	}
	return size;
}

static void push_past(struct change *c, const struct log_id *log, uint64_t up_to,
		      const struct verifier *key)
{
	struct past_key *past = &c->past[c->past_count++];
	*past = (struct past_key){ .log = *log, .up_to = up_to, .key = *key };
	memcpy(past->link_key, c->target->link_key, LINK_KEY_SIZE);
}

/* Gives c->target new keys, which sign its log beyond size `from`. */
static int rekey(const struct registry *r, struct change *c, uint64_t from,
		 const uint8_t sign_key[KEY_SIZE], const uint8_t link_key[LINK_KEY_SIZE],
		 struct fault *f)
{
	const struct member *now = c->target;
	struct member *m = &c->member;
	if (now->rotations >= ROTATIONS_MAX || r->past_count + 2 > MEMBERS_MAX)
		return fault_set(f, FAULT_LIMIT, "the keys of \"%s\" cannot be changed again: the "
						 "limits are %d changes per member and %d in the "
						 "network. Admit the member under another name",
						 now->name, ROTATIONS_MAX, MEMBERS_MAX);
	if (from < rotated_at(r, &now->log))
		return fault_set(f, FAULT_INPUT, "the keys of \"%s\" were last changed at entry "
						 "%" PRIu64 " of its log. New keys cannot take "
						 "effect from an earlier entry (%" PRIu64 " was "
						 "requested)",
				 now->name,
				 rotated_at(r, &now->log), from);
	if (verifier_init(&m->key, now->origin, KEY_ED25519, sign_key, f))
		return -1;
	memcpy(m->link_key, link_key, LINK_KEY_SIZE);
	if (now->cosigns && !memcmp(now->cosign_key, sign_key, KEY_SIZE))
		return fault_set(f, FAULT_INPUT, "the new key of \"%s\" is the same as its "
				 "cosigning key. Create a separate key for each use", now->name);
	if (check_keys_free(r, m, f))
		return -1;
	if (memcmp(link_key, now->link_key, LINK_KEY_SIZE))
		memcpy(m->last_link_key, now->link_key, LINK_KEY_SIZE);
	m->rotations++;
	push_past(c, &now->log, from, &now->key);
	return 0;
}

int change_rotate(const struct registry *r, const Trac__Statement *s, struct change *c,
		  struct fault *f)
{
	const Trac__Rotate *rotate = s->rotate;
	if (change_target(r, rotate->name, c, f))
		return -1;
	if (!member_may_link(c->target))
		return fault_set(f, FAULT_INPUT, "\"%s\" is revoked, so its keys cannot be changed",
				 c->target->name);
	if (c->target->role == TRAC__ROLE__AUTHORITY)
		return fault_set(f, FAULT_INPUT, "\"%s\" is the authority. Only the guardians (the "
						 "people that it named for this purpose) can "
						 "replace its key",
						 c->target->name);
	if (!rotate->has_from_index || rotate->from_index > ENTRIES_MAX ||
	    rotate->sign_key.len != KEY_SIZE || rotate->link_key.len != LINK_KEY_SIZE ||
	    is_zero(&rotate->link_key))
		return fault_set(f, FAULT_INPUT, "the request of \"%s\" for new keys is "
						 "incomplete: it must contain keys of %d bytes, "
						 "and the log entry from which they apply. Ask the "
						 "member for a new request",
				 c->target->name, KEY_SIZE);
	return rekey(r, c, rotate->from_index, rotate->sign_key.data, rotate->link_key.data, f);
}

int change_guardians(const struct registry *r, const Trac__Statement *s, struct change *c,
		     struct fault *f)
{
	if (r->succession_count >= SUCCESSIONS_MAX)
		return fault_set(f, FAULT_LIMIT, "no guardians can be appointed. Their role is to "
						 "replace the authority's key, which is no longer "
						 "possible: the key has already been replaced %d "
						 "times, and that is the limit",
				 SUCCESSIONS_MAX);
	c->guards = true;
	return guardians_from(&c->guardians, s->guardians, r->network, &r->verifier, f);
}

/* The authority, which is always the first member. */
static struct member *authority_of(const struct registry *r)
{
	assert(r->count > 0 && r->member[0].role == TRAC__ROLE__AUTHORITY);
	return &r->member[0];
}

int change_succeed(const struct registry *r, const Trac__Statement *s, struct change *c,
		   struct fault *f)
{
	const Trac__Succeed *succeed = s->succeed;
	if (succession_from(&c->succession, succeed, r->network, &r->guardians, f))
		return -1;
	if (c->succession.from != r->size)
		return fault_set(f, FAULT_INPUT, "the document that replaces the authority's key "
						 "(the succession) is out of date. It was signed "
						 "when the member log had %" PRIu64 " entries, and "
						 "that log now has %" PRIu64 " entries. Create the "
						 "succession again and have it signed",
				 c->succession.from, r->size);
	if (is_zero(&succeed->link_key))
		return fault_set(f, FAULT_INPUT, "the document that replaces the authority's key "
						 "(the succession) is invalid: its new key for "
						 "connections consists only of zeros. Create the "
						 "succession again");
	c->target = authority_of(r);
	c->member = *c->target;
	if (rekey(r, c, c->succession.own, c->succession.sign_key, c->succession.link_key, f))
		return -1;
	push_past(c, &r->log, r->size, &r->verifier);
	c->succeeds = true;
	return 0;
}
