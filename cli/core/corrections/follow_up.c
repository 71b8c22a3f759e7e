/*
 * Notes, photos and the names in requests follow a correction after its events are recorded. The
 * private database notes up to which action they have done so, and the next correction completes
 * one that was interrupted.
 */
#include <stdio.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "store/private/facts.h"
#include "store/private/notes.h"
#include "store/private/photos.h"

/* More corrections than this are never unfinished at once. */
#define UNFINISHED_MAX 100

/* --- notes and photos --- */

/* `pair` is "OLD -> NEW". */
static int move_notes(const char *home, const char *pair, bool is_undone, struct fault *f)
{
	const char *arrow = strstr(pair, EDIT_BECOMES);
	char old[TEXT_MAX + 1];
	if (!arrow)
		return 0;
	snprintf(old, sizeof old, "%.*s", (int)(arrow - pair), pair);
	const char *now = arrow + strlen(EDIT_BECOMES);
	const char *from = is_undone ? now : old, *to = is_undone ? old : now;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(
			db, notes_move(db, from, to, f) < 0 ? -1 : photos_move(db, from, to, f), f);
	private_close(db);
	return rc;
}

static int follow_notes(const char *home, const struct activity_entry *e, bool is_undone,
			struct fault *f)
{
	const char *pair = fields_value(&e->answers, EDIT_NOTES_MOVED);
	struct activity subject = { .home = home };
	if (pair)
		return move_notes(home, pair, is_undone, f);
	int rc = e->action == ACTION_UNDO
			 ? activity_find(&subject, ACTIONS_WITH_ID, e->subject, 1, f)
			 : 0;
	if (rc == 0 && subject.count)
		rc = follow_notes(home, subject.at, !is_undone, f);
	activity_clear(&subject);
	return rc;
}

/* --- names --- */

static int add_target(void *targets, const struct life *of, const struct life_line *line,
		      struct fault *f)
{
	const Trac__Event *e = line->input->event;
	(void)of;
	(void)f;
	if (e->body_case == TRAC__EVENT__BODY_CORRECTED)
		write_bytes(targets, e->corrected->target.data, EVENT_ID_SIZE);
	return 0;
}

static int follow_action(struct private_db *db, const char *home, const struct activity_entry *e,
			 struct fault *f)
{
	const char *merged = fields_value(&e->answers, EDIT_NOTES_MERGED);
	struct buffer targets = { .max = ACTIVITY_BYTES_MAX };
	int rc = requests_exist(db, f);
	if (rc > 0)
		rc = activity_each_event(home, e, add_target, &targets, f) < 0
			     ? -1
			     : requests_follow_names(home, &targets, f);
	buffer_clear(&targets);
	if (rc < 0)
		return -1;
	return merged ? move_notes(home, merged, false, f) : follow_notes(home, e, false, f);
}

/* --- the unfinished corrections --- */

/* Lists them, the newest first. Returns 1, 0 if no correction has begun yet, or -1. */
static int list_unfinished(struct private_db *db, struct activity *list, int64_t *done,
			   struct fault *f)
{
	const int is_known = fact_get_number(db, FACT_FOLLOWED_UP, done, f);
	list->query = (struct action_query){ .filter = ACTIONS_CORRECTING, .after = *done };
	if (is_known < 0 || activity_find_more(list, is_known ? UNFINISHED_MAX : 1, f) < 0)
		return -1;
	return is_known;
}

static int mark_done(const char *home, int64_t seq, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? fact_note_number(db, FACT_FOLLOWED_UP, seq, f) : -1;
	private_close(db);
	return rc;
}

int follow_ups_finish(const char *home, struct fault *f)
{
	struct activity list = { home, .ignores_undos = true };
	int64_t done = 0;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int is_known = db ? list_unfinished(db, &list, &done, f) : -1;
	int rc = is_known < 0 ? -1 : 0;
	for (unsigned i = list.count; is_known && rc == 0 && i-- > 0;)
		rc = follow_action(db, home, &list.at[i], f);
	private_close(db);
	/* The rest of an interrupted undo is recorded under the same action. */
	if (list.count)
		done = list.at->seq - list.at->is_pending;
	if (rc == 0 && (list.count || !is_known))
		rc = mark_done(home, done, f);
	activity_clear(&list);
	return rc;
}

int follow_ups_find_last(struct activity *list, struct fault *f)
{
	int64_t done = 0;
	struct private_db *db = private_open(list->home, PRIVATE_READ, f);
	const int is_known = db ? list_unfinished(db, list, &done, f) : -1;
	private_close(db);
	return is_known <= 0 ? is_known : list->count > 0;
}
