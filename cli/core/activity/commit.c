/* Stages an action before its events are sent, and confirms it afterwards. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/internal.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"

/* Appends "alpha/4410-4421,alpha/4430". */
static void write_entries(const struct batch *b, const struct buffer *indexes, struct buffer *out)
{
	const uint64_t *index = (const uint64_t *)indexes->data;
	const size_t count = indexes->used / sizeof *index;
	char reference[REFERENCE_MAX];
	for (size_t first = 0, last = 0; first < count; first = ++last) {
		while (last + 1 < count && index[last + 1] == index[last] + 1)
			last++;
		member_reference(b->member, b->epoch, index[first], reference);
		write_format(out, "%s%s", first ? "," : "", reference);
		if (last > first)
			write_format(out, "-%" PRIu64, index[last]);
	}
}

/* Stores the entries of a row, or deletes it if it has none. After a failure the row stays pending,
 * which is as good: readers then recover it. */
static void settle_row(const char *home, const struct action_row *row)
{
	struct fault ignored;
	struct private_db *db = private_open(home, PRIVATE_WRITE, &ignored);
	if (db && *row->entries) {
		private_set_durable(db, false); /* A lost confirmation is recovered too. */
		actions_confirm(db, row, &ignored);
		private_set_durable(db, true);
	} else if (db) {
		actions_discard(db, row->id, &ignored);
	}
	private_close(db);
}

/* --- recording --- */

static int take_earlier_events(void *ctx, const struct action_row *row, struct fault *f)
{
	struct activity_commit *c = ctx;
	(void)f;
	write_bytes(&c->events, row->events.data, row->events.size);
	c->earlier_size = c->events.used;
	return 0;
}

static int stage_row(struct activity_commit *c, struct private_db *db, struct fault *f)
{
	const struct batch *b = c->batch;
	const struct action_query same = { .filter = ACTIONS_WITH_ID, .value = c->entry.id };
	char hand_over[2 * EVENT_ID_SIZE + 1] = "";
	if (!c->events.used && actions_select(db, &same, 1, take_earlier_events, c, f) < 0)
		return -1;
	for (unsigned i = 0; i < b->count; i++) {
		if (!ids_contain((struct span){ c->events.data, c->earlier_size }, batch_id(b, i)))
			write_bytes(&c->events, batch_id(b, i), EVENT_ID_SIZE);
	}
	if (buffer_check(&c->events, FAULT_WORDS("the list"), f) < 0)
		return -1;
	if (c->is_hand_over)
		hex_write(hand_over, batch_id(b, 0), EVENT_ID_SIZE);
	struct buffer subject = { .max = FORM_TEXT_MAX }, answers = subject;
	entry_format(&c->entry, &subject, &answers);
	const struct action_row row = { .ms = clock_now_ms(),
					.id = c->entry.id,
					.worker = c->entry.worker,
					.kind = activity_name(c->entry.action),
					.subject = text_end(&subject),
					.person = c->entry.person ? c->entry.person : "",
					.answers = text_end(&answers),
					.hand_over = hand_over,
					.entries = "",
					.events = { c->events.data, c->events.used },
					.is_pending = true };
	const int rc = actions_stage(db, &row, f);
	buffer_clear(&subject);
	buffer_clear(&answers);
	return rc;
}

/* The batch calls it before it sends events. */
static int stage(void *ctx, struct fault *f)
{
	struct activity_commit *c = ctx;
	if (batch_check_space(c->batch, f) < 0)
		return -1;
	struct private_db *db = private_open(c->batch->client.home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, stage_row(c, db, f), f);
	private_close(db);
	c->is_staged |= rc == 0;
	return rc;
}

void activity_commit_begin(struct activity_commit *c, struct batch *b)
{
	c->batch = b;
	buffer_init(&c->events, ACTIVITY_BYTES_MAX);
	c->first = b->result.acknowledged;
	b->listener.stage = stage;
	b->listener.owner = c;
	b->result.unsure = false;
}

void activity_commit_end(struct activity_commit *c)
{
	struct batch *b = c->batch;
	struct buffer entries;
	fields_clear(&c->entry.answers);
	if (!b)
		return;
	const struct acknowledgement *one;
	struct buffer indexes = { .max = ACTIVITY_BYTES_MAX };
	for (uint64_t i = c->first; (one = batch_acknowledgement(b, i)); i++)
		write_bytes(&indexes, &one->index, sizeof one->index);
	const size_t acknowledged = indexes.used / sizeof(uint64_t);
	const bool is_complete = acknowledged == c->events.used / EVENT_ID_SIZE;
	const bool is_refused = acknowledged == 0 && !b->result.unsure;
	buffer_init(&entries, ACTIVITY_BYTES_MAX);
	write_entries(b, &indexes, &entries);
	struct action_row row = { .id = c->entry.id, .entries = text_end(&entries) };
	row.events = (struct span){ c->events.data, c->events.used };
	/* After a repeat, only tracd knows what the earlier attempt has recorded. */
	if (c->is_staged && !c->earlier_size && !entries.failed && (is_complete || is_refused))
		settle_row(b->client.home, &row);
	buffer_clear(&entries);
	buffer_clear(&c->events);
	buffer_clear(&indexes);
	b->listener.stage = NULL;
}

/* --- recovery --- */

/* Keeps only the indexes that an import has added after the entries of its row. */
static void keep_new(const struct activity_entry *e, struct buffer *indexes)
{
	uint64_t *index = (uint64_t *)indexes->data, least = strtoull(e->summary, NULL, 10);
	size_t kept = 0;
	struct range r;
	for (const char *rest = e->references; range_next(&rest, &r);)
		least = r.last + 1;
	for (size_t i = 0; i < indexes->used / sizeof *index; i++) {
		if (index[i] < least)
			continue;
		least = index[i] + 1;
		index[kept++] = index[i];
	}
	indexes->used = kept * sizeof *index;
}

int commit_recover(const char *home, const struct activity_entry *e, struct buffer *references,
		   struct fault *f)
{
	const size_t step = (size_t)BATCH_EVENTS * EVENT_ID_SIZE;
	struct batch *b = malloc(sizeof *b);
	struct buffer indexes;
	buffer_init(&indexes, ACTIVITY_BYTES_MAX);
	int rc = batch_open(b, home, f);
	for (size_t at = 0; rc == 0 && at < e->event_ids.size; at += step) {
		const size_t left = e->event_ids.size - at;
		const struct span part = { e->event_ids.data + at, left < step ? left : step };
		rc = recording_find_indexes(&b->client, part, &indexes, f);
	}
	struct action_row settled = { .id = e->id, .events = e->event_ids };
	settled.is_pending = indexes.used / sizeof(uint64_t) < e->event_ids.size / EVENT_ID_SIZE;
	if (e->action == ACTION_IMPORTED) {
		keep_new(e, &indexes);
		write_format(references, "%s%s", e->references,
			     *e->references && indexes.used ? "," : "");
	}
	write_entries(b, &indexes, references);
	settled.entries = text_end(references);
	if (rc == 0)
		rc = buffer_check(indexes.failed ? &indexes : references, FAULT_WORDS("the list"),
				  f);
	const bool has_changed = !settled.is_pending || strcmp(settled.entries, e->references) != 0;
	if (rc == 0 && indexes.used && has_changed)
		settle_row(home, &settled);
	buffer_clear(&indexes);
	batch_close(b);
	free(b);
	return rc;
}
