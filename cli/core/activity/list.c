/* Finds actions in the private database, and asks tracd for what their rows lack. */
#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/internal.h"
#include "cli/core/fields/body.h"
#include "cli/core/output/text.h"
#include "proto/base/array.h"
#include "proto/calendar/civil.h"
#include "proto/event/id.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/private/action_of_event.h"
#include "store/private/people.h"

#define RECENT_IMPORTS 100
/* A chain of undos could be a cycle in a damaged database. */
#define UNDOS_MAX 1000
#define MINUTE_MS INT64_C(60000)

/* --- recipients --- */

/* The answers of the event precede those that only the row has, such as the day. */
static void take_recipient(struct activity *list, struct activity_entry *e,
			   const Trac__Event *event)
{
	const char *name = recipient_name(event) ? recipient_name(event) : "";
	struct fields body = { 0 }, answers = { 0 };
	struct fault ignored; /* The action is then described without these answers. */
	if (body_fields(event, &body, &ignored) == 0)
		activity_select_answers(kind_by_tag(TRAC__EVENT__BODY_MADE_AVAILABLE), &body,
					&answers, &ignored);
	fields_copy(&answers, &e->answers, &ignored);
	fields_clear(&e->answers);
	e->answers = answers;
	e->person = list_keep(list, name, strlen(name));
	fields_clear(&body);
}

static void ask_recipients(struct activity *list, struct activity_entry **entry, unsigned count)
{
	uint8_t id[ASKED_MAX][EVENT_ID_SIZE] = { { 0 } };
	ProtobufCBinaryData event[ASKED_MAX];
	Trac__Reply *r;
	struct fault ignored; /* The actions are then described without names. */
	for (unsigned i = 0; i < count; i++) {
		hex_read(id[i], EVENT_ID_SIZE, entry[i]->hand_over);
		event[i] = (ProtobufCBinaryData){ EVENT_ID_SIZE, id[i] };
	}
	client_hand_overs(list->home, event, count, &r, &ignored);
	for (size_t k = 0; r && k < r->recipients->n_event; k++) {
		const ProtobufCBinaryData *bytes = &r->recipients->event[k];
		Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
		for (unsigned i = 0; e && e->id.len == EVENT_ID_SIZE && i < count; i++) {
			if (memcmp(id[i], e->id.data, EVENT_ID_SIZE) != 0)
				continue;
			take_recipient(list, entry[i], e);
			entry[i]->is_corrected = entry[i]->devices.number && !entry[i]->undone_by
						 && k < r->recipients->n_withdrawn
						 && r->recipients->withdrawn[k];
		}
		unpack_free(e);
	}
	unpack_free(r);
}

static void add_recipients(struct activity *list, unsigned from)
{
	struct activity_entry *entry[ASKED_MAX];
	unsigned count = 0;
	for (unsigned i = from; i < list->count; i++) {
		if (list->at[i].hand_over)
			entry[count++] = &list->at[i];
		if (count < ASKED_MAX && (!count || i + 1 < list->count))
			continue;
		ask_recipients(list, entry, count);
		count = 0;
	}
}

const char *activity_person(const struct activity_entry *e, const char *home,
			    char out[DONOR_NAME_SIZE])
{
	struct donor d = { 0 };
	struct fault ignored; /* The action is then described without a name. */
	if (!e->hand_over)
		donor_find(home, e->person, &d, &ignored);
	snprintf(out, DONOR_NAME_SIZE, "%s", e->hand_over ? e->person : d.name);
	return *out && !alias_is(out) && !people_code_size(out) && !name_is_cut(out) ? out : NULL;
}

/* --- corrections --- */

static bool has_copy(struct span edit, struct span original)
{
	for (size_t at = 0; at + EVENT_ID_SIZE <= edit.size; at += EVENT_ID_SIZE) {
		for (size_t k = 0; event_id_is_of_copy(edit.data + at) && k < original.size;
		     k += EVENT_ID_SIZE) {
			if (event_id_is_copy(edit.data + at, original.data + k))
				return true;
		}
	}
	return false;
}

/* Only the entries that name somebody are marked, because a former name must not seem current. */
static void mark_corrected(struct activity *list, unsigned from)
{
	struct activity edits = { .home = list->home, .is_offline = true };
	struct fault ignored; /* The entries then have no mark. */
	int64_t oldest = 0;
	for (const struct activity_entry *e = list->at + from; e < list->at + list->count; e++)
		oldest = *e->person ? e->seq : oldest;
	edits.query = (struct action_query){ .filter = ACTIONS_OF_KIND,
					     .value = activity_name(ACTION_EDITED),
					     .after = oldest };
	if (oldest)
		activity_find_more(&edits, UINT_MAX, &ignored);
	for (struct activity_entry *e = list->at + from; e < list->at + list->count; e++) {
		for (unsigned i = 0; *e->person && i < edits.count; i++)
			e->is_corrected |= !edits.at[i].undone_by
					   && has_copy(edits.at[i].event_ids, e->event_ids);
	}
	activity_clear(&edits);
}

/* --- reading rows --- */

void activity_clear(struct activity *list)
{
	for (unsigned i = 0; i < list->count; i++)
		fields_clear(&list->at[i].answers);
	free(list->at);
	json_decref(list->texts);
	*list = (struct activity){ 0 };
}

static int take_row(void *ctx, const struct action_row *row, struct fault *f)
{
	struct activity *list = ctx;
	ARRAY_MORE(list->at, list->count, list->room);
	list->query.before = row->seq;
	return entry_parse(list, row, &list->at[list->count++], f);
}

/* Completes a pending entry. Returns false if tracd has none of its events. */
static bool recover(struct activity *list, struct activity_entry *e)
{
	struct buffer references = { .max = ACTIVITY_BYTES_MAX };
	struct fault ignored; /* The entry then stays pending. */
	e->is_pending = list->is_offline
			|| commit_recover(list->home, e, &references, &ignored) < 0;
	list->is_offline |= e->is_pending;
	const char *text = text_end(&references);
	if (!e->is_pending && *text)
		e->references = list_keep(list, text, strlen(text));
	buffer_clear(&references);
	return e->is_pending || *e->references;
}

static int find_undo(struct activity *list, struct activity_entry *e, struct fault *f)
{
	struct activity undos = { .home = list->home, .is_offline = list->is_offline };
	const int rc = activity_find(&undos, ACTIONS_UNDOING, e->id, UINT_MAX, f);
	for (unsigned i = 0; rc == 0 && i < undos.count && !e->undone_by; i++) {
		if (*undos.at[i].references && !undos.at[i].undone_by)
			e->undone_by = list_keep(list, undos.at[i].id, strlen(undos.at[i].id));
	}
	activity_clear(&undos);
	return rc;
}

/* Adds the entries among the next `most` rows. Returns the number of rows, or -1. tracd is asked
 * only after the query has ended, because it may be waiting for the database. */
static int read_rows(struct activity *list, struct private_db *db, unsigned most, struct fault *f)
{
	const struct action_query query = list->query;
	const unsigned from = list->count;
	int rc = actions_select(db, &query, most, take_row, list, f);
	const unsigned end = list->count;
	list->count = from;
	for (struct activity_entry *e = list->at + from; from < end && e < list->at + end; e++) {
		const bool is_listed = rc == 0 && (!e->is_pending || recover(list, e));
		if (is_listed && !list->ignores_undos)
			rc = find_undo(list, e, f);
		if (is_listed && rc == 0)
			list->at[list->count++] = *e;
		else
			fields_clear(&e->answers);
	}
	return rc < 0 ? -1 : (int)(end - from);
}

int activity_find_more(struct activity *list, unsigned most, struct fault *f)
{
	const unsigned from = list->count;
	struct private_db *db = private_open(list->home, PRIVATE_READ, f);
	int rows = db ? 1 : -1;
	while (rows > 0 && list->count - from < most)
		rows = read_rows(list, db, most - (list->count - from), f);
	if (list->with_recipients && !list->is_offline)
		add_recipients(list, from);
	if (list->with_recipients && list->count > from)
		mark_corrected(list, from);
	private_close(db);
	return rows < 0 ? -1 : 0;
}

static int compare_newest_first(const void *left, const void *right)
{
	const struct activity_entry *a = left, *b = right;
	return (a->seq < b->seq) - (a->seq > b->seq);
}

int activity_find(struct activity *list, enum action_filter filter, const char *value,
		  unsigned most, struct fault *f)
{
	const unsigned before = list->count;
	list->query = (struct action_query){ .filter = filter, .value = value };
	const int rc = activity_find_more(list, most, f);
	if (before && list->count > before)
		qsort(list->at, list->count, sizeof *list->at, compare_newest_first);
	return rc;
}

int activity_open(struct activity *list, const char *id_or_references, struct fault *f)
{
	if (activity_find(list, ACTIONS_WITH_ID, id_or_references, 1, f) < 0)
		return -1;
	const struct action_row row = { .kind = "", .entries = id_or_references };
	return list->count ? 0 : take_row(list, &row, f);
}

/* --- finding by name --- */

static void add_code(void *codes, const char *code, const char *name)
{
	(void)name;
	json_object_set_new_nocheck(codes, code, json_true());
}

static int find_donors(struct activity *list, struct people *book, const char *text, unsigned most,
		       struct fault *f)
{
	json_t *codes = json_object();
	struct private_db *db = private_open(book->home, PRIVATE_READ, f);
	int rc = db ? people_search(book, text, f) : -1;
	for (unsigned i = 0; rc == 0 && i < book->count; i++) {
		const struct people_row *one = &book->at[i];
		add_code(codes, strcmp(one->code, PEOPLE_NOBODY) ? one->code : one->name, NULL);
		rc = person_each_spelling(db, one->code, add_code, codes, f);
	}
	private_close(db);
	for (void *at = json_object_iter(codes); rc == 0 && at;
	     at = json_object_iter_next(codes, at))
		rc = activity_find(list, ACTIONS_OF_PERSON, json_object_iter_key(at), most, f);
	json_decref(codes);
	list->query.value = NULL;
	struct donor d;
	if (rc == 0 && donor_find(book->home, text, &d, &(struct fault){ 0 }) == 0 && *d.number)
		rc = activity_find(list, ACTIONS_OF_PERSON, d.number, most, f);
	return rc;
}

static int find_recipients(struct activity *list, const char *text, unsigned most, struct fault *f)
{
	char word[NAME_FOLDED_SIZE], id[2 * EVENT_ID_SIZE + 1];
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	const unsigned before = list->count;
	struct fault ignored;
	people_search_word(text, word);
	if (!*word)
		return 0;
	q.name = word;
	Trac__Reply *r = client_recipients(list->home, &q, f);
	int rc = r ? 0 : -1;
	size_t k = r ? r->recipients->n_event : 0;
	while (rc == 0 && list->count - before < most && k-- > 0) {
		const ProtobufCBinaryData *bytes = &r->recipients->event[k];
		Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
		const char *name = e && e->id.len == EVENT_ID_SIZE ? recipient_name(e) : NULL;
		if (name && people_is_meant(name, text)) {
			hex_write(id, e->id.data, EVENT_ID_SIZE);
			rc = activity_find(list, ACTIONS_OF_HAND_OVER, id, 1, f);
		}
		unpack_free(e);
	}
	unpack_free(r);
	return rc;
}

int activity_find_by_name(struct activity *list, const char *text, unsigned most, struct fault *f)
{
	struct people book;
	people_open(&book, list->home);
	struct private_db *db = private_open(list->home, PRIVATE_READ,
					     f); /* All queries share it. */
	list->with_recipients = false;           /* tracd is asked for all of them at once. */
	const bool is_read = db && find_donors(list, &book, text, most, f) == 0
			     && find_recipients(list, text, most, f) == 0;
	private_close(db);
	people_close(&book);
	list->with_recipients = true;
	add_recipients(list, 0);
	if (list->count)
		mark_corrected(list, 0);
	return is_read ? 0 : -1;
}

/* --- finding by event --- */

struct event_search {
	const struct life_input *event;
	bool wants_original;
	char id[2 * EVENT_ID_SIZE + 1]; /* the result, or "" */
};

/* Any id may look like that of a copy. An edit's own events have ids that begin like its id. */
static bool has_made_copy(const struct action_row *row, const uint8_t id[EVENT_ID_SIZE])
{
	uint8_t edit[EVENT_ID_SIZE];
	return activity_parse_name(row->kind) == ACTION_EDITED && event_id_is_of_copy(id)
	       && ids_contain(row->events, id) && hex_read(edit, sizeof edit, row->id) == 0
	       && memcmp(edit, id, COPY_ID_HEAD) != 0;
}

static int match_row(void *search, const struct action_row *row, struct fault *f)
{
	struct event_search *s = search;
	const struct activity_entry e = { .action = activity_parse_name(row->kind),
					  .references = row->entries,
					  .event_ids = row->events };
	(void)f;
	/* actions_of_event() selects the rows that have an id by the part that its copies share. */
	if (s->wants_original && row->events.size ? !has_made_copy(row, s->event->event->id.data)
						  : activity_has_event(&e, s->event))
		snprintf(s->id, sizeof s->id, "%s", row->id);
	return 0;
}

static int find_by_event(struct activity *list, struct event_search *s, struct fault *f)
{
	const Trac__Event *e = s->event->event;
	const struct action_query edits = { .filter = ACTIONS_OF_KIND,
					    .value = activity_name(ACTION_EDITED) };
	if (e->id.len != EVENT_ID_SIZE)
		return 0;
	struct private_db *db = private_open(list->home, PRIVATE_READ, f);
	/* An event about a household has only the day of its recording. */
	int rc = db ? actions_of_event(db, e->id.data, e->recorded_ms - MINUTE_MS,
				       e->recorded_ms + DAY_MS, match_row, s, f)
		    : -1;
	/* A copy has the time of recording of its original, so any later edit may have made it. */
	if (rc == 0 && !*s->id && !s->wants_original && event_id_is_of_copy(e->id.data))
		rc = actions_select(db, &edits, UINT_MAX, match_row, s, f);
	if (rc == 0 && *s->id)
		rc = activity_find(list, ACTIONS_WITH_ID, s->id, 1, f);
	private_close(db);
	return rc;
}

int activity_find_recorder(struct activity *list, const struct life_input *event, struct fault *f)
{
	return find_by_event(list, &(struct event_search){ .event = event }, f);
}

int activity_find_source(struct activity *list, const struct life_input *event, struct fault *f)
{
	return find_by_event(list, &(struct event_search){ event, .wants_original = true }, f);
}

/* --- finding by another action --- */

bool activity_find_origin(struct activity *list, const struct activity_entry *undo)
{
	assert(!list->at);
	const struct activity empty = *list;
	struct fault ignored; /* The undo is then described by itself. */
	unsigned undos = 0;
	activity_find(list, ACTIONS_WITH_ID, undo->id, 1, &ignored);
	while (list->count && list->at->action == ACTION_UNDO && ++undos < UNDOS_MAX) {
		struct activity target = empty;
		activity_find(&target, ACTIONS_WITH_ID, list->at->subject, 1, &ignored);
		if (!target.count) {
			activity_clear(&target);
			break;
		}
		activity_clear(list);
		*list = target;
	}
	return undos > 0 && undos % 2 == 0;
}

bool activity_find_import(const char *home, const char *references, char id[2 * EVENT_ID_SIZE + 1])
{
	struct activity all = { .home = home, .ignores_undos = true };
	struct fault ignored; /* The events can be undone without their action. */
	*id = '\0';
	activity_find(&all, ACTIONS_OF_KIND, activity_name(ACTION_IMPORTED), RECENT_IMPORTS,
		      &ignored);
	for (unsigned i = 0; i < all.count && !*id; i++) {
		if (strcmp(all.at[i].references, references) == 0)
			snprintf(id, 2 * EVENT_ID_SIZE + 1, "%s", all.at[i].id);
	}
	activity_clear(&all);
	return *id;
}
