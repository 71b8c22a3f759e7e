/* The table of logs, and its cached summary. */
#include "daemon/gossip/log_table.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/fork/evidence.h"
#include "proto/members/cosign.h"
#include "proto/members/final.h"

#define COLUMNS_MAX 12
#define FIRST_CAPACITY 8

struct column {
	void *array; /* the address of the owner's pointer */
	size_t item_size;
	unsigned capacity;
};

struct log_table {
	const struct registry *registry;
	unsigned count, capacity;
	struct log_row *row;
	uint32_t *sorted; /* rows in the order of their ids */
	struct column column[COLUMNS_MAX];
	unsigned column_count;
	unsigned member_count, closed_count; /* the members and closed logs that have rows */
	unsigned fork_count;
	uint64_t cosigners;
	bool is_own_hidden;
	struct log_summary summary;
	bool is_summary_valid;
};

static void extend(struct column *c, unsigned capacity)
{
	if (c->capacity < capacity)
		array_extend(c->array, &c->capacity, capacity, c->item_size);
}

void log_table_add_column(struct log_table *t, void *array, size_t item_size)
{
	assert(t->column_count < COLUMNS_MAX);
	t->column[t->column_count] = (struct column){ array, item_size, 0 };
	extend(&t->column[t->column_count++], t->capacity);
}

static void double_capacity(struct log_table *t)
{
	for (unsigned i = 0; i < t->column_count; i++)
		extend(&t->column[i], 2 * t->capacity);
	t->capacity *= 2;
}

static int compare_at(const struct log_table *t, unsigned position, const struct log_id *id)
{
	return memcmp(t->row[t->sorted[position]].id.b, id->b, LOG_ID_SIZE);
}

/* Returns the position of the first log whose id is not smaller than the given one. */
static unsigned search(const struct log_table *t, const struct log_id *id)
{
	unsigned low = 0, high = t->count;
	while (low < high) {
		const unsigned middle = low + (high - low) / 2;
		if (compare_at(t, middle, id) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

uint32_t log_table_find(const struct log_table *t, const struct log_id *id)
{
	const unsigned position = search(t, id);
	return position < t->count && compare_at(t, position, id) == 0 ? t->sorted[position]
								       : NO_ROW;
}

/* Sets the author of a log, and adds its row if necessary. */
static void add_log(struct log_table *t, const struct log_id *id, uint32_t author)
{
	const uint32_t existing = log_table_find(t, id);
	if (existing != NO_ROW) {
		t->row[existing].author = author;
		return;
	}
	if (t->count == t->capacity)
		double_capacity(t);
	const unsigned position = search(t, id);
	memmove(&t->sorted[position + 1], &t->sorted[position],
		(t->count - position) * sizeof *t->sorted);
	t->sorted[position] = t->count;
	t->row[t->count++] =
		(struct log_row){ .id = *id, .author = author, .other_branch = NO_ROW };
}

struct log_table *log_table_create(struct context *ctx)
{
	struct log_table *t = arena_calloc(ctx->memory, sizeof *t);
	t->registry = ctx->registry;
	t->capacity = FIRST_CAPACITY;
	LOG_TABLE_ADD_COLUMN(t, t->row);
	LOG_TABLE_ADD_COLUMN(t, t->sorted);
	LOG_TABLE_ADD_COLUMN(t, t->summary.item);
	add_log(t, registry_log(t->registry), NO_MEMBER);
	add_log(t, &ctx->own_log, NO_MEMBER);
	assert(log_table_find(t, &ctx->own_log) == ROW_OWN);
	return t;
}

void log_table_destroy(struct log_table *t)
{
	for (unsigned i = 0; t && i < t->column_count; i++) {
		void *items;
		memcpy(&items, t->column[i].array, sizeof items);
		free(items);
	}
}

bool log_table_add_members(struct log_table *t)
{
	const struct registry *r = t->registry;
	bool is_fork_closed = false;
	t->cosigners = cosign_marks_all(r);
	t->is_summary_valid = false;
	for (; t->member_count < registry_count(r); t->member_count++)
		add_log(t, &registry_member(r, t->member_count)->log, t->member_count);
	for (; t->closed_count < registry_closed_count(r); t->closed_count++) {
		const struct closed_log *closed = registry_closed(r, t->closed_count);
		add_log(t, &closed->log, closed->member);
		add_log(t, &registry_member(r, closed->member)->log, closed->member);
		is_fork_closed |= t->row[log_table_find(t, &closed->log)].other_branch != NO_ROW;
	}
	return is_fork_closed || log_table_lacks_any_final(t);
}

static void add_second_branch(struct log_table *t, uint32_t row)
{
	struct log_id id;
	evidence_branch_id(&t->row[row].id, &id);
	/* The id may have its row already, or be that of a real log by chance. */
	if (log_table_find(t, &id) != NO_ROW)
		return;
	add_log(t, &id, t->row[row].author);
	t->row[row].other_branch = t->count - 1;
	t->row[t->count - 1].other_branch = row;
	t->row[t->count - 1].is_second_branch = true;
}

void log_table_update(struct log_table *t, uint32_t row, const struct gossip_log_state *state)
{
	struct log_row *log = &t->row[row];
	const uint64_t old_level = log->state.fork_level;
	log->state = *state;
	t->is_summary_valid = false;
	if (state->fork_level > old_level) {
		t->fork_count += old_level == 0;
		add_second_branch(t, row);
	} else if (state->fork_level > 0) {
		log->state.fork_level = old_level;
	} else if (old_level > 0) {
		t->fork_count--;
		if (log->other_branch != NO_ROW)
			t->row[log->other_branch].state = (struct gossip_log_state){ 0 };
	}
}

void log_table_hide_own(struct log_table *t, bool is_hidden)
{
	t->is_own_hidden = is_hidden;
	t->is_summary_valid = false;
}

bool log_table_is_own_hidden(const struct log_table *t)
{
	return t->is_own_hidden;
}

unsigned log_table_count(const struct log_table *t)
{
	return t->count;
}

unsigned log_table_count_forks(const struct log_table *t)
{
	return t->fork_count;
}

const struct log_row *log_table_row(const struct log_table *t, uint32_t row)
{
	assert(row < t->count);
	return &t->row[row];
}

const struct gossip_log_state *log_table_state(const struct log_table *t, uint32_t row)
{
	return &log_table_row(t, row)->state;
}

uint32_t log_table_sorted(const struct log_table *t, unsigned position)
{
	assert(position < t->count);
	return t->sorted[position];
}

const struct closed_log *log_table_final(const struct log_table *t, uint32_t row)
{
	const struct log_row *log = &t->row[row];
	if (log->other_branch == NO_ROW)
		return NULL;
	return registry_final(t->registry,
			      &t->row[log->is_second_branch ? log->other_branch : row].id);
}

bool log_table_holds_final(const struct log_table *t, uint32_t row)
{
	const struct closed_log *final = log_table_final(t, row);
	const struct gossip_log_state *s = &t->row[row].state;
	return final && s->proved == final->size && s->seen == final->size
	       && s->seen_mark == root_mark(final->root.b);
}

bool log_table_lacks_final(const struct log_table *t, uint32_t row)
{
	const uint32_t other = t->row[row].other_branch;
	return log_table_final(t, row) && row != ROW_OWN && other != ROW_OWN
	       && !log_table_holds_final(t, row) && !log_table_holds_final(t, other);
}

bool log_table_lacks_any_final(const struct log_table *t)
{
	for (uint32_t row = 0; t->fork_count > 0 && row < t->count; row++) {
		if (log_table_lacks_final(t, row))
			return true;
	}
	return false;
}

struct log_size log_table_advertise(const struct log_table *t, uint32_t row)
{
	const struct log_row *log = &t->row[row];
	const struct gossip_log_state *s = &log->state;
	if (row == ROW_OWN && t->is_own_hidden)
		return (struct log_size){ .log = log->id };
	const uint64_t held = row == ROW_OWN ? s->proved : s->held;
	return (struct log_size){
		.log = log->id,
		.seen = s->seen,
		.held = held < s->seen ? held : s->seen,
		.vouched = s->cosigners & t->cosigners,
		.mark = s->seen_mark,
		.forked = t->row[log->is_second_branch ? log->other_branch : row].state.fork_level,
	};
}

uint64_t log_table_cosigners(const struct log_table *t)
{
	return t->cosigners;
}

/* Nodes may hold the branches of a forked log in either order. Its digest therefore covers only
 * what they can agree on: the level of the evidence, and whether the log is complete. */
static void write_digest_input(struct buffer *b, const struct log_size *s)
{
	const bool is_complete = s->seen > 0 && s->held == s->seen;
	write_bytes(b, s->log.b, LOG_ID_SIZE);
	write_u64(b, s->forked ? UINT64_MAX : s->seen);
	write_u64(b, s->forked ? is_complete : s->held);
	write_u64(b, s->forked ? s->forked : s->vouched);
	write_u64(b, s->forked ? 0 : s->mark);
}

const struct log_summary *log_table_summarise(struct log_table *t)
{
	struct log_summary *summary = &t->summary;
	if (t->is_summary_valid)
		return summary;
	const bool do_branches_fit = t->count <= LOGS_MAX;
	struct buffer input;
	buffer_init(&input, (LOGS_MAX + 1) * (LOG_ID_SIZE + 32));
	summary->count = 0;
	for (unsigned i = 0; i < t->count && summary->count < LOGS_MAX; i++) {
		const uint32_t row = t->sorted[i];
		const struct log_size s = log_table_advertise(t, row);
		if ((s.seen == 0 && !s.forked)
		    || (t->row[row].is_second_branch && !do_branches_fit))
			continue;
		summary->item[summary->count++] = s;
		write_digest_input(&input, &s);
	}
	hash_bytes(input.data ? input.data : (const uint8_t *)"", input.used, &summary->digest);
	t->is_summary_valid = !input.failed;
	buffer_clear(&input);
	return summary;
}
