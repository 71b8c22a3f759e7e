/*
 * Limits the closure of a phone whose serial number many phones share. Such a number leads to no
 * other phone, so each phone is evaluated by its IMEI, at a cost that the others do not raise.
 *
 * Events that name only the serial number are assigned within their log, as grouping assigns them
 * for each author (proto/grouping/shared_serial.c). Those between the log's first phone
 * and its second belong to the first. All the others of a log form one closure.
 */
#include <limits.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/event/join_keys.h"
#include "proto/event/keys.h"
#include "proto/event/mention.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "store/lookup/internal.h"

#define NO_INDEX UINT64_MAX

/* The identifiers that distinguish phones, the most reliable first. */
enum name { NAME_IMEI, NAME_ASSET_TAG, NAME_LABEL, NAMES };

/* What an event states together with the serial number. */
struct naming {
	const char *serial;
	bool has_serial;
	bool has_other;       /* another identifier joins the event to a device */
	uint64_t hash[NAMES]; /* 0: none */
};

static int note_mention(void *naming, const struct ident *id, enum mention how)
{
	struct naming *n = naming;
	if (how == MENTION_ANNOUNCED)
		return 0;
	if (id->kind == TRAC__IDENTIFIER_KIND__SERIAL && strcmp(id->value, n->serial) == 0) {
		n->has_serial = true;
		return 0;
	}
	n->has_other |= how == MENTION_LINKED || join_is_sufficient(id);
	const enum name name = id->kind == TRAC__IDENTIFIER_KIND__IMEI        ? NAME_IMEI
			       : id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG ? NAME_ASSET_TAG
			       : id->kind == TRAC__IDENTIFIER_KIND__LABEL     ? NAME_LABEL
									      : NAMES;
	if (name == NAMES || how != MENTION_DEVICE || id->strength != STRONG || n->hash[name])
		return 0;
	if (name == NAME_IMEI || ident_is_phone_placeholder(n->serial, ""))
		n->hash[name] = (hash_text(id->value) + 31 * hash_text(id->scope)) | 1;
	return 0;
}

static struct naming read_naming(const char *serial, const Trac__Event *e, struct txn *t,
				 uint32_t log)
{
	struct naming n = { .serial = serial };
	if (e && !event_is_mere_announcement(e))
		entry_mentions(e, t, log, note_mention, &n);
	if (!n.has_serial)
		memset(n.hash, 0, sizeof n.hash);
	return n;
}

/* Returns the hash of the most reliable identifier, or 0. */
static uint64_t phone_of(const struct naming *n)
{
	for (enum name k = 0; k < NAMES; k++) {
		if (n->hash[k])
			return n->hash[k];
	}
	return 0;
}

static void begin_search(struct candidates *found, struct index *x, struct txn *t,
			 const char *serial, uint32_t log)
{
	const uint64_t prefix = key_prefix(index_store(x), KEY_VALUE, serial, strlen(serial));
	candidates_begin(found, x, t, KEY_VALUE, prefix, log);
}

/* --- whether a serial number is shared --- */

/* The distinct phones that events name together with one serial number. */
struct phone_count {
	unsigned count; /* It stops at SHARED_PHONES_MAX + 1. */
	uint64_t hash[SHARED_PHONES_MAX + 1];
};

/* Counts the phone that an event of that log names with the serial number. True if it is new. */
static bool phone_count_add(struct phone_count *p, const char *serial, const Trac__Event *e,
			    struct txn *t, uint32_t log)
{
	const struct naming n = read_naming(serial, e, t, log);
	const uint64_t phone = phone_of(&n);
	if (!phone || p->count > SHARED_PHONES_MAX)
		return false;
	for (unsigned i = 0; i < p->count; i++) {
		if (p->hash[i] == phone)
			return false;
	}
	p->hash[p->count++] = phone;
	return true;
}

int lookup_phones(const struct lookup *l, struct index *x, struct txn *t, const char *serial,
		  bool (*is_counted)(void *context, struct txn *t, struct position at),
		  void *context, struct found *out)
{
	struct phone_count phones = { 0 };
	struct candidates found;
	struct position at;
	unsigned room = 0;
	bool has_room = true;
	*out = (struct found){ 0 };
	begin_search(&found, x, t, serial, 0);
	found.left = UINT_MAX;
	while (has_room && phones.count <= SHARED_PHONES_MAX && candidates_next(&found, &at)) {
		Trac__Event *e = is_counted(context, t, at) ? closure_read(&l->closure, t, at)
							    : NULL;
		if (e && !event_is_mere_announcement(e)) {
			phone_count_add(&phones, serial, e, t, at.log);
			ARRAY_MORE(out->at, out->count, room);
			out->at[out->count++] = at;
		}
		unpack_free(e);
	}
	candidates_end(&found);
	if (phones.count > SHARED_PHONES_MAX)
		out->count = 0;
	return phones.count > SHARED_PHONES_MAX;
}

/* Such an event raises no alarm, so it can be shown without the rest of its device. */
static bool is_sample(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_RECEIVED
	       || e->body_case == TRAC__EVENT__BODY_COLLECTED
	       || e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	       || e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
}

bool closure_finds_shared(struct closure *c, struct index *x, struct txn *t, const char *serial)
{
	struct shared_serial shared = { 0 };
	struct phone_count phones = { 0 };
	struct candidates found;
	struct position at;
	if (strcmp(c->shared.value, serial) == 0)
		return true;
	begin_search(&found, x, t, serial, 0);
	while (phones.count <= SHARED_PHONES_MAX && candidates_next(&found, &at)) {
		Trac__Event *e = closure_read(c, t, at);
		if (e && phone_count_add(&phones, serial, e, t, at.log) && is_sample(e)) {
			shared.sample[1] = shared.sample[0];
			shared.sample[0] = at;
		}
		unpack_free(e);
	}
	candidates_end(&found);
	if (phones.count <= SHARED_PHONES_MAX)
		return false;
	memcpy(shared.value, serial, strlen(serial) + 1);
	c->shared = shared;
	return true;
}

const char *closure_shared_serial(const struct closure *c)
{
	const unsigned count = c->own > 0 ? c->own_wanted : c->wanted_count;
	for (unsigned i = 0; i < count; i++) {
		if (c->wanted[i].is_shared)
			return c->wanted[i].ident.value;
	}
	return NULL;
}

/* --- events that name only the serial number --- */

/* Adds the identifiers of an event to those of a phone. Returns false if they contradict it. */
static bool merge_names(uint64_t known[NAMES], const uint64_t seen[NAMES])
{
	bool is_compared = false;
	for (enum name k = 0; k < NAMES; k++) {
		if (!is_compared && known[k] && seen[k] && known[k] != seen[k])
			return false;
		is_compared |= known[k] && seen[k];
		known[k] = known[k] ? known[k] : seen[k];
	}
	return true;
}

static void find_first_phones(struct closure *c, struct index *x, struct txn *t, uint32_t log)
{
	struct shared_serial *s = &c->shared;
	uint64_t known[NAMES] = { 0 };
	struct candidates found;
	struct position at;
	s->log = log;
	s->first = s->second = NO_INDEX;
	begin_search(&found, x, t, s->value, log);
	while (s->second == NO_INDEX && candidates_next(&found, &at)) {
		Trac__Event *e = closure_read(c, t, at);
		const struct naming n = read_naming(s->value, e, t, log);
		if (s->first == NO_INDEX && phone_of(&n))
			s->first = at.index;
		if (!merge_names(known, n.hash))
			s->second = at.index;
		unpack_free(e);
	}
	candidates_end(&found);
}

static bool is_of_first_phone(const struct shared_serial *s, uint64_t index)
{
	return index >= s->first && index < s->second;
}

/* Adds the events of the log's first phone, or else the events that belong to no phone. */
static void add_events(struct closure *c, struct index *x, struct txn *t, bool of_first_phone)
{
	const struct shared_serial *s = &c->shared;
	struct candidates found;
	struct position at;
	begin_search(&found, x, t, s->value, s->log);
	while (!c->cut && candidates_next(&found, &at)
	       && !(of_first_phone && at.index >= s->second)) {
		Trac__Event *e = is_of_first_phone(s, at.index) == of_first_phone
					 ? closure_read(c, t, at)
					 : NULL;
		const struct naming n = read_naming(s->value, e, t, at.log);
		if (!n.has_serial || (!of_first_phone && n.has_other)) {
			unpack_free(e);
			continue;
		}
		closure_add(c, t, at, e);
		const uint32_t number = hashtable_find(&c->by_position, position_hash(at));
		if (number != HASHTABLE_END)
			c->tied[number].is_assigned = true;
	}
	c->cut |= found.cut;
	candidates_end(&found);
}

static void show(struct closure *c, struct txn *t, struct position at)
{
	Trac__Event *e = at.log && at.index != NO_INDEX ? closure_read(c, t, at) : NULL;
	if (e)
		closure_show(c, at, e);
}

void closure_follow_shared(struct closure *c, struct index *x, struct txn *t, const char *serial,
			   unsigned n)
{
	const struct shared_serial *s = &c->shared;
	const struct position at = c->tied[n].at;
	if (!closure_finds_shared(c, x, t, serial))
		return;
	if (s->log != at.log)
		find_first_phones(c, x, t, at.log);
	/* Other phones show grouping that the serial number is shared. */
	show(c, t, s->sample[0]);
	show(c, t, s->sample[1]);
	if (is_of_first_phone(s, at.index)) {
		add_events(c, x, t, true);
	} else if (!read_naming(serial, c->tied[n].event, t, at.log).has_other) {
		add_events(c, x, t, false);
		/* Without these two, grouping could assign the events to a sample. */
		show(c, t, (struct position){ at.log, s->first });
		show(c, t, (struct position){ at.log, s->second });
	}
}
