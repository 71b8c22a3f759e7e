/* Collects the events of one device from the store and from the recorder. */
#include "daemon/record/device_history.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/record/recorder.h"
#include "daemon/standing.h"
#include "proto/device/fold.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"

static void add_stored(struct node *n, struct txn *t, struct position at,
		       struct recorded_history *h)
{
	const struct figures_rules rules = node_figures_rules(n);
	char origin[ORIGIN_MAX + 1], *author = h->author[h->count];
	const Trac__Event *e = log_origin(t, at.log, origin) ? event_stored(t, at) : NULL;
	if (!e)
		return;
	const bool is_valid = rules.author(rules.ctx, origin, at.index, author);
	h->input[h->count++] = (struct life_input){
		.event = e, .author = author, .index = at.index, .valid = is_valid
	};
}

static const struct life_input *add_own(const struct node *n, const Trac__Event *e,
					struct recorded_history *h)
{
	h->input[h->count] = (struct life_input){ .event = e,
						  .author = n->settings.member,
						  .index = n->own_held + h->count,
						  .valid = true };
	return &h->input[h->count++];
}

static void add_waiting(const struct node *n, const char *value, struct recorded_history *h)
{
	struct fault ignored; /* The recorder has checked the event. */
	for (unsigned i = 0; i < recorder_count(n); i++) {
		const struct span bytes = recorder_event(n, i);
		const Trac__Event *e = memmem(bytes.data, bytes.size, value, strlen(value))
					       ? event_open(bytes, &ignored)
					       : NULL;
		if (e)
			add_own(n, e, h);
	}
}

static const struct life *find_life(const struct recorded_history *h)
{
	for (const struct life *l = h->lives.life; l < h->lives.life + h->lives.count; l++) {
		for (unsigned i = 0; i < l->line_count; i++) {
			if (l->line[i].input == h->added)
				return l;
		}
	}
	return NULL;
}

int recorded_history_fold(struct node *n, struct txn *t, const Trac__Event *e,
			  struct recorded_history *out, struct fault *f)
{
	const char *value = event_device(e);
	struct found found;
	*out = (struct recorded_history){ 0 };
	if (!value)
		return 0;
	if (index_lookup(n->index, t, value, &found, f) < 0)
		return -1;
	const size_t room = (size_t)found.count + recorder_count(n) + 1;
	out->input = calloc(room, sizeof *out->input);
	out->author = calloc(room, sizeof *out->author);
	const bool has_room = out->input && out->author;
	for (unsigned i = 0; has_room && i < found.count; i++)
		add_stored(n, t, found.at[i], out);
	free(found.at);
	if (has_room) {
		add_waiting(n, value, out);
		out->added = add_own(n, e, out);
	}
	if (!has_room || devices_fold(out->input, out->count, &out->lives, &out->parts) < 0)
		return fault_set(f, FAULT_FULL, "not enough memory");
	out->life = find_life(out);
	return 0;
}

void recorded_history_clear(struct recorded_history *h)
{
	parts_clear(&h->parts);
	lives_clear(&h->lives);
	for (unsigned i = 0; i < h->count; i++) {
		if (&h->input[i] != h->added)
			unpack_free((Trac__Event *)h->input[i].event);
	}
	free(h->input);
	free(h->author);
}
