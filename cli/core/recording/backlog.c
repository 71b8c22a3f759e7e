/* Keeps new events from overtaking what the node holds, but has not recorded. */
#include "cli/core/recording/backlog.h"

#include <fcntl.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/core/output/text.h"
#include "cli/core/recording/internal.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"
#include "proto/event/wipe.h"
#include "store/files/beside.h"
#include "store/private/inbox_reports.h"
#include "store/private/review_items.h"

/* The numbers of the items must fit one argument of a command. */
#define NUMBERS_BYTES_MAX 100000

/* --- devices --- */

static void add_key(json_t *keys, const char *identifier)
{
	char key[TEXT_MAX + 1];
	if (!identifier || strlen(identifier) > TEXT_MAX)
		return;
	ident_query(identifier, key);
	if (*key)
		json_object_set_new(keys, key, json_true());
}

void backlog_add_keys(const struct fields *row, json_t *keys)
{
	for (const struct field *one = row->at; one < row->at + row->count; one++) {
		if (word_value(&trac__identifier_kind__descriptor, one->name) > 0
		    || !strcmp(one->name, "device"))
			add_key(keys, one->value);
	}
}

void backlog_add_item_keys(const char *row_json, const char *likely, json_t *keys)
{
	struct fields row = {};
	if (row_json && fields_from_json(&row, row_json, strlen(row_json), &(struct fault){}) == 0)
		backlog_add_keys(&row, keys);
	fields_clear(&row);
	add_key(keys, likely);
}

void backlog_add_event_keys(const Trac__Event *e, json_t *keys)
{
	for (size_t i = 0; i < e->n_device; i++)
		add_key(keys, e->device[i]->value);
}

bool backlog_keys_meet(json_t *few, const json_t *many)
{
	for (void *at = json_object_iter(few); at; at = json_object_iter_next(few, at)) {
		if (json_object_get(many, json_object_iter_key(at)))
			return true;
	}
	return false;
}

/* --- later rows wait behind earlier ones --- */

/* It takes `keys`. */
static void hold(struct batch *b, json_t *keys, const struct kind *k, int day)
{
	json_t *all = b->queue->waiting_rows;
	for (void *at = json_object_iter(keys); at; at = json_object_iter_next(keys, at)) {
		const char *key = json_object_iter_key(at);
		if (!json_object_get(all, key))
			json_object_set_new(all, key, json_array());
		json_array_append_new(json_object_get(all, key),
				      json_pack("[ii]", k ? (int)k->tag : 0, day));
	}
	json_decref(keys);
}

void backlog_hold(struct batch *b, const struct fields *row, const struct kind *k)
{
	json_t *keys = json_object();
	struct civil c;
	const bool is_dated = civil_parse(fields_text(row, "date"), 0, &c) >= 0;
	const Trac__Event dated = { .time_ms = is_dated ? civil_to_ms(&c) : 0,
				    .zone_minutes = is_dated ? c.zone_minutes : 0 };
	backlog_add_keys(row, keys);
	hold(b, keys, k, event_day(&dated));
}

void backlog_hold_event(struct batch *b, const struct queued_event *one)
{
	json_t *keys = json_object();
	backlog_add_event_keys(one->event, keys);
	hold(b, keys, one->kind, event_day(one->event));
}

/* A row of the same kind repeats or corrects the one that waits. */
static bool follows_one(const json_t *rows, const Trac__Event *e)
{
	for (size_t i = 0; i < json_array_size(rows); i++) {
		int tag, day;
		json_unpack(json_array_get(rows, i), "[ii]", &tag, &day);
		if (tag != (int)e->body_case && day <= event_day(e))
			return true;
	}
	return false;
}

/* An arrival may be what the earlier row lacks. */
bool backlog_holds_back(const struct batch *b, const struct queued_event *one, const struct life *l)
{
	const json_t *all = b->queue->waiting_rows;
	if (!b->options.keeps_order || !json_object_size(all)
	    || event_counts_despite_fork(one->event)
	    || kind_movement(one->kind) == MOVEMENT_ARRIVAL)
		return false;
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (follows_one(json_object_get(all, l->ident[i].value), one->event))
			return true;
	}
	return false;
}

/* --- failed wipes in the inbox --- */

int backlog_check_inbox(const struct batch *b, struct fault *f)
{
	unsigned i = 0;
	while (i < b->count && batch_event(b, i)->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		i++;
	if (i == b->count || b->options.is_correction || !b->queue->private_db)
		return 0;
	const int has_urgent = inbox_reports_have_urgent(b->queue->private_db, f);
	if (has_urgent <= 0)
		return has_urgent;
	return fault_set(f, FAULT_BUSY,
			 "no device is handed over while the inbox has a failed wipe that is not "
			 "recorded. Record the inbox first: trac inbox record");
}

/* --- judging again --- */

struct search {
	const json_t *devices;
	struct buffer numbers;
};

static int add_if_concerned(void *search, const struct review_row *row, struct fault *)
{
	struct search *s = search;
	json_t *keys = json_object();
	if (*row->codes && s->numbers.used < NUMBERS_BYTES_MAX)
		backlog_add_item_keys(row->row_json, row->likely, keys);
	if (backlog_keys_meet(keys, s->devices))
		write_format(&s->numbers, "%s%lld", s->numbers.used ? "," : "",
			     (long long)row->number);
	json_decref(keys);
	return 0;
}

/* Only trac-all can read the reports among the items. */
static void run_review(const char *home, const char *numbers, bool tells)
{
	char program[PATH_MAX];
	const char *const argv[] = {
		program, "--home", home, "review", "--retry", numbers, nullptr
	};
	posix_spawn_file_actions_t files;
	pid_t child;
	if (!beside_program("trac-all", program))
		return;
	posix_spawn_file_actions_init(&files);
	posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
	if (!tells)
		posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
	posix_spawn_file_actions_adddup2(&files, STDERR_FILENO, STDOUT_FILENO);
	if (posix_spawn(&child, program, &files, nullptr, (char *const *)argv, environ) == 0)
		waitpid(child, nullptr, 0);
	posix_spawn_file_actions_destroy(&files);
}

void backlog_judge_again(const char *home, const json_t *devices, bool tells)
{
	struct fault ignored; /* The items then go on waiting. */
	struct search s = { devices, { .max = SIZE_MAX / 2 } };
	if (!json_object_size(devices))
		return;
	struct private_db *db = private_open(home, PRIVATE_READ, &ignored);
	if (db)
		review_items_select(db, true, add_if_concerned, &s, &ignored);
	private_close(db);
	if (s.numbers.used)
		run_review(home, text_end(&s.numbers), tells);
	buffer_clear(&s.numbers);
}
