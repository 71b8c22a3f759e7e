/* Finds the devices that a change to an entry concerns, and queues their events for a recount. */
#include <stdio.h>
#include <string.h>

#include "proto/wire/unpack.h"
#include "store/db/progress.h"
#include "store/db/stale.h"
#include "store/fold/fold.h"

/* This bounds the rows that one shared serial number adds to the queue. */
#define PHONE_EVENTS_MAX 65536

void concerned_begin(struct concerned *c, struct index *x, struct txn *to, bool reads_apart)
{
	/* Without the forks, a closure contains both the old device and the new ones. */
	*c = (struct concerned){ .index = x,
				 .to = to,
				 .lookup = lookup_open(LOOKUP_TO_COUNT, NULL) };
	c->from = reads_apart ? txn_begin(index_store(x), false, &(struct fault){ 0 }) : to;
	c->is_unbounded = !c->from;
}

void concerned_end(struct concerned *c)
{
	if (c->is_unbounded || txn_failed(c->from))
		progress_disown_figures(c->to);
	if (c->from != c->to)
		txn_abort(c->from);
	lookup_close(c->lookup);
	hashtable_clear(&c->queued);
	hashtable_clear(&c->searched);
}

/* Adds a position to a set. Returns false if it was there already. */
static bool insert(struct hashtable *set, struct position at)
{
	if (hashtable_find(set, position_hash(at)) != HASHTABLE_END)
		return false;
	hashtable_add(set, position_hash(at));
	return true;
}

static int queue_event(void *concerned, struct position at)
{
	struct concerned *c = concerned;
	if (!insert(&c->queued, at))
		return 0;
	stale_add(c->to, (struct stale_range){ STALE_REMOVE, at.log, at.index, at.index + 1 });
	c->work++;
	return 0;
}

/* Each phone decides whether the serial number is shared, and who owns its other events. */
static void queue_phones(struct concerned *c, const char *serial)
{
	const uint64_t prefix = key_prefix(index_store(c->index), KEY_VALUE, serial,
					   strlen(serial));
	struct candidates found;
	struct position at;
	snprintf(c->serial, sizeof c->serial, "%s", serial);
	candidates_begin(&found, c->index, c->from, KEY_VALUE, prefix, 0);
	found.left = PHONE_EVENTS_MAX;
	while (candidates_next(&found, &at))
		queue_event(c, at);
	c->is_unbounded |= found.cut;
	candidates_end(&found);
}

/* Queues the events of the entry's device, and of the devices that have had its disks. */
static void queue_closure(struct concerned *c, struct position at)
{
	const struct lookup_query q = { at, event_at(c->from, at), stop_at_large, c->from };
	struct lookup_result found;
	lookup_run(c->lookup, c->index, c->from, &q, &found);
	if (found.limit) {
		c->is_unbounded = true;
		return;
	}
	c->work += found.reads;
	for (unsigned i = 0; i < found.count; i++) {
		if (found.event[i].is_context)
			continue;
		queue_event(c, found.event[i].at);
		if (i < found.own_count)
			insert(&c->searched, found.event[i].at);
	}
	const char *serial = found.identifiers.shared_serial;
	if (serial && strcmp(serial, c->serial) != 0)
		queue_phones(c, serial);
}

/* Queues the devices of a list with terms that the entry is, or corrects. */
static void queue_listed(struct concerned *c, struct position at)
{
	Trac__Event *list = lookup_terms_find(c->index, c->from, &at);
	if (list)
		lookup_terms_visit(c->index, c->from, list, at.log, queue_event, c);
	unpack_free(list);
}

void concerned_queue(struct concerned *c, struct position at)
{
	if (c->is_unbounded)
		return;
	c->work++;
	if (insert(&c->searched, at))
		queue_closure(c, at);
	if (lookup_terms_exist(c->from))
		queue_listed(c, at);
}
