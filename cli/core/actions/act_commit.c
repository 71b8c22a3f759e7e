/* Stages an action before its events are sent, and confirms it afterwards. */
#include "cli/core/actions/act_commit.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/acts.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "proto/wire/unpack.h"
#include "store/private/people.h"

bool act_has_event(struct span events, const uint8_t id[EVENT_ID_SIZE])
{
	for (size_t at = 0; at + EVENT_ID_SIZE <= events.size; at += EVENT_ID_SIZE) {
		if (memcmp(events.data + at, id, EVENT_ID_SIZE) == 0)
			return true;
	}
	return false;
}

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
	struct act_commit *c = ctx;
	(void)f;
	write_bytes(&c->events, row->events.data, row->events.size);
	c->earlier_size = c->events.used;
	return 0;
}

/* Returns the donor's code, a structure's name, or "". NULL: an error. */
static const char *register_donor(struct act_commit *c, struct fault *f)
{
	struct people *book = &c->batch->people;
	const struct people_row *known;
	if (!c->donor || !*c->donor)
		return "";
	if (people_get(book, c->donor, &known, f) < 0)
		return NULL;
	c->is_new_donor |= !known;
	if (c->is_structure && people_add_role(book, c->donor, f) < 0)
		return NULL;
	return people_code(book, c->donor, f);
}

static int stage_row(struct act_commit *c, struct private_db *db, struct fault *f)
{
	const struct batch *b = c->batch;
	const struct action_query same = { .filter = ACTIONS_WITH_ID, .value = c->row.id };
	char hand_over[2 * EVENT_ID_SIZE + 1] = "";
	if (!c->events.used && actions_select(db, &same, 1, take_earlier_events, c, f) < 0)
		return -1;
	for (unsigned i = 0; i < b->count; i++) {
		if (!act_has_event((struct span){ c->events.data, c->earlier_size },
				   batch_id(b, i)))
			write_bytes(&c->events, batch_id(b, i), EVENT_ID_SIZE);
	}
	if (c->events.failed)
		return fault_set(f, FAULT_IO, "no memory");
	if (c->is_hand_over)
		hex_write(hand_over, batch_id(b, 0), EVENT_ID_SIZE);
	struct action_row row = c->row;
	row.ms = clock_now_ms();
	row.hand_over = hand_over;
	row.entries = "";
	row.events = (struct span){ c->events.data, c->events.used };
	row.is_pending = true;
	row.person = register_donor(c, f);
	return row.person ? actions_stage(db, &row, f) : -1;
}

/* The batch calls it before it sends events. */
static int stage(void *ctx, struct fault *f)
{
	struct act_commit *c = ctx;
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

static void note_index(void *ctx, const uint8_t id[EVENT_ID_SIZE], uint64_t index, bool is_new)
{
	struct act_commit *c = ctx;
	(void)id;
	(void)is_new;
	write_bytes(&c->indexes, &index, sizeof index);
}

void act_commit_begin(struct act_commit *c, struct batch *b)
{
	c->batch = b;
	buffer_init(&c->events, ACT_BYTES_MAX);
	buffer_init(&c->indexes, ACT_BYTES_MAX);
	b->listener.check = stage;
	b->listener.acknowledged = note_index;
	b->listener.ctx = c;
	b->result.unsure = false;
}

static int note_use(void *is_used, const struct action_row *row, struct fault *f)
{
	(void)row;
	(void)f;
	*(bool *)is_used = true;
	return 0;
}

/* Removes the donor of a refused action from the address book, unless another action has used the
 * entry meanwhile. */
static void forget_donor(const struct act_commit *c)
{
	struct fault ignored;
	bool is_used = false;
	const struct people_row *one = people_find(&c->batch->people, c->donor);
	struct private_db *db = private_open(c->batch->client.home, PRIVATE_WRITE, &ignored);
	if (one && db && private_begin(db, &ignored) == 0) {
		const struct action_query theirs = { .filter = ACTIONS_OF_PERSON,
						     .value = c->is_structure ? one->name
									      : one->code };
		int rc = actions_select(db, &theirs, 1, note_use, &is_used, &ignored);
		if (rc == 0 && !is_used)
			rc = person_remove(db, theirs.value, &ignored);
		private_end(db, rc, &ignored);
	}
	private_close(db);
}

void act_commit_end(struct act_commit *c)
{
	struct batch *b = c->batch;
	struct buffer entries;
	if (!b)
		return;
	const size_t acknowledged = c->indexes.used / sizeof(uint64_t);
	const bool is_complete = acknowledged == c->events.used / EVENT_ID_SIZE;
	const bool is_refused = acknowledged == 0 && !b->result.unsure;
	buffer_init(&entries, ACT_BYTES_MAX);
	write_entries(b, &c->indexes, &entries);
	struct action_row row = { .id = c->row.id, .entries = text_end(&entries) };
	row.events = (struct span){ c->events.data, c->events.used };
	/* After a repeat, only tracd knows what the earlier attempt has recorded. */
	if (c->is_staged && !c->earlier_size && !entries.failed && (is_complete || is_refused))
		settle_row(b->client.home, &row);
	if (c->is_staged && c->is_new_donor && is_refused)
		forget_donor(c);
	buffer_clear(&entries);
	buffer_clear(&c->events);
	buffer_clear(&c->indexes);
	b->listener.check = NULL;
	b->listener.acknowledged = NULL;
}

/* --- recovery --- */

/* Keeps only the indexes that an import has added after the entries of its row. */
static void keep_new(const struct action_row *row, struct buffer *indexes)
{
	uint64_t *index = (uint64_t *)indexes->data, least = strtoull(row->answers, NULL, 10);
	const char *last = row->entries + strlen(row->entries);
	size_t kept = 0;
	while (last > row->entries && isdigit((unsigned char)last[-1]))
		last--;
	if (*last)
		least = strtoull(last, NULL, 10) + 1;
	for (size_t i = 0; i < indexes->used / sizeof *index; i++) {
		if (index[i] < least)
			continue;
		least = index[i] + 1;
		index[kept++] = index[i];
	}
	indexes->used = kept * sizeof *index;
}

int act_commit_recover(const char *home, const struct action_row *row, struct buffer *entries,
		       struct fault *f)
{
	const size_t step = (size_t)BATCH_EVENTS * EVENT_ID_SIZE;
	struct batch *b = malloc(sizeof *b);
	struct buffer indexes;
	if (!b)
		return fault_set(f, FAULT_IO, "no memory");
	buffer_init(&indexes, ACT_BYTES_MAX);
	int rc = batch_try(b, home, f);
	for (size_t at = 0; rc == 0 && at < row->events.size; at += step) {
		const size_t left = row->events.size - at;
		const struct span part = { row->events.data + at, left < step ? left : step };
		rc = recording_find_indexes(&b->client, part, &indexes, f);
	}
	struct action_row settled = *row;
	settled.is_pending = indexes.used / sizeof(uint64_t) < row->events.size / EVENT_ID_SIZE;
	if (strcmp(row->kind, ACT_IMPORT) == 0) {
		keep_new(row, &indexes);
		write_format(entries, "%s%s", row->entries,
			     *row->entries && indexes.used ? "," : "");
	}
	write_entries(b, &indexes, entries);
	settled.entries = text_end(entries);
	if (rc == 0 && (indexes.failed || entries->failed))
		rc = fault_set(f, FAULT_IO, "no memory");
	const bool has_changed = !settled.is_pending || strcmp(settled.entries, row->entries) != 0;
	if (rc == 0 && indexes.used && has_changed)
		settle_row(home, &settled);
	buffer_clear(&indexes);
	batch_close(b);
	free(b);
	return rc;
}
