/* Reads and writes the review list. An accepted file waits again if its event is undone. */
#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/core/review/review.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/provenance/provenance.h"
#include "proto/base/array.h"
#include "proto/base/limits.h"
#include "store/private/review_items.h"

static const char *const state_name[] = {
	[ITEM_WAITS] = "waits", [ITEM_ACCEPTED] = N_("accepted"),
	[ITEM_DISMISSED] = N_("dismissed"),
};

const char *item_state_name(enum item_state s)
{
	return state_name[s];
}

/* The texts of an item. The first TEXTS_NEEDED are never NULL. */
static const size_t texts[] = {
	offsetof(struct waiting_item, file), offsetof(struct waiting_item, format),
	offsetof(struct waiting_item, what), offsetof(struct waiting_item, why),
	offsetof(struct waiting_item, what_parts), offsetof(struct waiting_item, why_parts),
	offsetof(struct waiting_item, likely), offsetof(struct waiting_item, reason),
	offsetof(struct waiting_item, event),
};
#define TEXTS (sizeof texts / sizeof *texts)
#define TEXTS_NEEDED 4
#define TEXTS_ADDED 7                  /* the others say what became of it */

static char **text_at(const struct waiting_item *i, size_t k)
{
	return (char **)((char *)i + texts[k]);
}

static void item_clear(struct waiting_item *i)
{
	for (size_t k = 0; k < TEXTS; k++)
		free(*text_at(i, k));
	free(i->row);
	*i = (struct waiting_item){ 0 };
}

static void set_text(char **to, const char *from)
{
	char *copy = strdup(from ? from : "");
	/* file names may be any bytes, and messages may be cut inside a character */
	if (!text_is_clean(copy, strlen(copy))) {
		for (char *at = copy; *at; at++) {
			if (*at < ' ' || *at > '~')
				*at = '?';
		}
	}
	free(*to);
	*to = copy;
}

static void set_parts(char **to, const char *from)
{
	free(*to);
	*to = from ? strdup(from) : NULL;
}

static struct waiting_item *item_new(struct waiting *r)
{
	ARRAY_MORE(r->item, r->count, r->room);
	struct waiting_item *i = &r->item[r->count++];
	*i = (struct waiting_item){ 0 };
	return i;
}

static uint64_t key_of(const struct hash *hash, unsigned line)
{
	return hash_data(hash->b, HASH_SIZE) ^ hash_number(line);
}

static const char *name_of_file(const char *path)
{
	return strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
}

static void note_path(struct waiting *r, const char *path)
{
	if (!r->paths)
		r->paths = json_object();
	if (!json_object_get(r->paths, name_of_file(path)))
		json_object_set_new_nocheck(r->paths, name_of_file(path), json_object());
	json_object_set_new_nocheck(json_object_get(r->paths, name_of_file(path)), path,
				    json_true());
}

json_t *waiting_namesakes(const struct waiting *r, const struct waiting_item *i)
{
	return json_object_get(r->paths, name_of_file(i->file));
}

static bool is_row(const struct waiting_item *i)
{
	return !strcmp(i->format, "list");
}

static int item_read(void *ctx, const struct review_row *row, struct fault *f)
{
	struct waiting *r = ctx;
	const char *const text[TEXTS] = { row->file, row->format, row->what, row->why,
					  row->what_parts, row->why_parts, row->likely, row->reason,
					  row->event };
	struct waiting_item *i = item_new(r);
	i->state = ITEM_DISMISSED;
	while (i->state > ITEM_WAITS && strcmp(row->state, state_name[i->state]))
		i->state--;
	i->number = r->last = (unsigned)row->number;
	i->hash = row->sha256;
	i->kept = row->kept;
	i->line = (unsigned)row->line;
	i->at_ms = row->ms;
	for (size_t k = 0; k < TEXTS; k++)
		set_parts(text_at(i, k), text[k]);
	set_parts(&i->row, row->row_json);
	hashtable_add(&r->by_key, key_of(&i->hash, i->line));
	note_path(r, i->file);
	i->stored_state = i->state;
	i->was_pending = i->state == ITEM_WAITS;
	i->about.causes = (unsigned)row->causes;
	snprintf(i->about.field, sizeof i->about.field, "%s", row->field);
	return *row->codes ? warnings_read_codes(row->codes, &i->about.codes, f) : 0;
}

void waiting_read_reason(const struct waiting_item *i, struct fault *out)
{
	fault_take(out, FAULT_INPUT, i->why, i->why_parts);
	out->about = i->about;
}

/* Has the file wait again of which that event was made. A row is not kept, so it waits again only
 * when it is imported again. */
static void reopen(struct waiting *r, const char *reference)
{
	struct fault why;
	for (unsigned i = 0; i < r->count; i++) {
		struct waiting_item *item = &r->item[i];
		if (item->state != ITEM_ACCEPTED || !item->event || strcmp(item->event, reference))
			continue;
		item->is_undone = is_row(item);
		if (item->is_undone)
			continue;
		waiting_read_reason(item, &why);
		if (!(item->about.causes & CAUSE_UNDONE))
			fault_prefix(&why, "its event was taken back");
		item->about.causes |= CAUSE_UNDONE;
		set_text(&item->why, why.text);
		set_parts(&item->why_parts, why.parts);
		item->state = ITEM_WAITS;
		item->has_new_reason = true;
	}
}

/* Asks the tracd of home which events of accepted items were taken back. */
static void ask_back(struct waiting *r, const char *home)
{
	char *event[LOOKUP_LIST_MAX], reference[REFERENCE_MAX];
	const struct life_line *line;
	struct fault ignored;                  /* without tracd, the list tells what it knows */
	int rc = 0;
	for (unsigned next = 0; rc == 0 && next < r->count;) {
		struct query q = { 0 };
		unsigned count = 0;
		for (; next < r->count && count < LOOKUP_LIST_MAX; next++) {
			if (r->item[next].state == ITEM_ACCEPTED && r->item[next].event)
				event[count++] = r->item[next].event;
		}
		rc = count ? query_run(&q,
				       &(struct query_request){
					       .home = home, .list = event, .count = count },
				       &ignored)
			   : 0;
		for (unsigned k = 0, n = 0;
		     rc == 0 && (line = lives_next(&q.view.lives, &k, &n));) {
			if ((line->notes & NOTE_CORRECTED)
			    && !view_is_replaced(&q.view, line->input))
				reopen(r, bundle_reference(view_entry(&q.view, line), reference));
		}
		query_clear(&q);
	}
}

static int read_items(struct waiting *r, const char *home, bool only_pending, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	*r = (struct waiting){ .home = home };
	const int rc = db ? review_items_select(db, only_pending, item_read, r, f) : -1;
	private_close(db);
	r->last_stored = r->last;
	return rc;
}

int waiting_open(struct waiting *r, const char *home, struct fault *f)
{
	if (read_items(r, home, false, f) < 0)
		return -1;
	ask_back(r, home);
	return 0;
}

int waiting_open_pending(struct waiting *r, const char *home, struct fault *f)
{
	return read_items(r, home, true, f);
}

void waiting_hold_row(const struct fields *row, struct batch *b)
{
	const char *word = fields_value(row, statement_action_key(row));
	const struct action_type *action;
	backlog_hold(b, row,
		     word ? statement_find_kind(word, &action, &(struct fault){ 0 }) : NULL);
}

void waiting_hold_back(const struct waiting *r, struct batch *b)
{
	for (const struct waiting_item *i = r->item; i < r->item + r->count; i++) {
		struct fields row = { 0 };
		if (i->state == ITEM_WAITS && i->row && is_row(i)
		    && !(i->about.codes & WARNING_BIT(WARNING_BEHIND_REVIEW))
		    && fields_from_json(&row, i->row, strlen(i->row), &(struct fault){ 0 }) == 0)
			waiting_hold_row(&row, b);
		fields_clear(&row);
	}
}

int waiting_check_unchanged(const struct waiting *r, const struct waiting_item *i, struct fault *f)
{
	struct private_db *db = private_open(r->home, PRIVATE_READ, f);
	const int is_same =
		db ? review_items_have_state(db, i->number, state_name[i->stored_state], f) : -1;
	private_close(db);
	if (is_same != 0)
		return is_same < 0 ? -1 : 0;
	return fault_set(f, FAULT_BUSY, "somebody else has just decided about review item %u. Run "
					"trac review --all to see it", i->number);
}

static bool has_changed(const struct waiting_item *i)
{
	return i->has_new_reason || i->has_new_event;
}

static int store_item(struct private_db *db, const struct waiting_item *i, bool is_new,
		      struct fault *f)
{
	const struct hash none = { .b = { 0 } };   /* a row of a list has no copy */
	struct buffer codes = { .max = FAULT_PARTS_MAX };
	warnings_write_set(i->about.codes, &codes);
	const struct review_row row = {
		.number = i->number, .state = state_name[i->state], .sha256 = i->hash,
		.kept = hash_equal(&i->kept, &none) ? i->hash : i->kept, .line = i->line,
		.ms = i->at_ms, .file = i->file, .format = i->format, .what = i->what,
		.why = i->why, .what_parts = i->what_parts, .why_parts = i->why_parts,
		.likely = i->likely, .reason = i->reason, .event = i->event, .row_json = i->row,
		.codes = text_end(&codes), .field = i->about.field, .causes = i->about.causes,
	};
	const int rc = is_new ? review_items_add(db, &row, f)
		: review_items_update(db, &row, state_name[i->stored_state], i->has_new_reason, f);
	buffer_clear(&codes);
	return rc;
}

static int store_changed(struct waiting *r, struct private_db *db, struct fault *f)
{
	const int64_t last = review_items_last(db, f);
	const unsigned known = r->last_stored, taken = last > known ? (unsigned)last - known : 0;
	if (last < 0)
		return -1;
	for (struct waiting_item *i = r->item; i < r->item + r->count; i++) {
		i->number += i->number > known ? taken : 0;
		if (has_changed(i) && store_item(db, i, i->number > known, f) < 0)
			return -1;
	}
	r->last_stored = r->last += taken;
	const bool was_pruned = r->is_pruned;
	r->is_pruned = true;
	return was_pruned ? 0 : review_items_prune(db, WAITING_DECIDED_KEPT, f);
}

int waiting_save(struct waiting *r, struct fault *f)
{
	bool is_due = false;
	for (unsigned i = 0; i < r->count; i++)
		is_due |= has_changed(&r->item[i]);
	if (!is_due)
		return 0;
	struct private_db *db = private_open(r->home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, store_changed(r, db, f), f);
	private_close(db);
	for (unsigned i = 0; rc == 0 && i < r->count; i++) {
		r->item[i].has_new_reason = r->item[i].has_new_event = false;
		r->item[i].stored_state = r->item[i].state;
	}
	return rc;
}

void waiting_close(struct waiting *r)
{
	for (unsigned i = 0; i < r->count; i++)
		item_clear(&r->item[i]);
	free(r->item);
	hashtable_clear(&r->by_key);
	json_decref(r->paths);
	*r = (struct waiting){ 0 };
}

struct waiting_item *waiting_find(struct waiting *r, const struct hash *hash, unsigned line)
{
	for (uint32_t i = hashtable_find(&r->by_key, key_of(hash, line)); i != HASHTABLE_END;
	     i = hashtable_next(&r->by_key, i)) {
		if (r->item[i].line == line && hash_equal(&r->item[i].hash, hash))
			return &r->item[i];
	}
	return NULL;
}

bool waiting_is_first(const struct waiting *r, const struct waiting_item *i)
{
	for (const struct waiting_item *other = r->item; other < i; other++) {
		if (other->state == ITEM_WAITS && hash_equal(&other->hash, &i->hash))
			return false;
	}
	return true;
}

bool waiting_is_back(const struct waiting_item *i)
{
	return i->state == ITEM_WAITS && i->event;
}

static int compare_number(const void *number, const void *item)
{
	const unsigned a = *(const unsigned *)number,
		       b = ((const struct waiting_item *)item)->number;
	return (a > b) - (a < b);
}

struct waiting_item *waiting_number(struct waiting *r, unsigned number)
{
	return r->count ? bsearch(&number, r->item, r->count, sizeof *r->item, compare_number)
			: NULL;
}

struct waiting_item *waiting_add(struct waiting *r, const struct waiting_item *like)
{
	struct waiting_item *i = waiting_find(r, &like->hash, like->line);
	/* The event of an accepted row is missing if that row is refused again. */
	if (i && i->state == ITEM_ACCEPTED && like->row
	    && (i->is_undone || (!i->event && !i->line))) {
		i->state = ITEM_WAITS;
		set_parts(&i->event, NULL);
	}
	if (i && (i->state != ITEM_WAITS || waiting_is_back(i)))
		return i;
	if (!i) {
		i = item_new(r);
		i->number = ++r->last;
		i->hash = like->hash;
		i->kept = like->kept;
		i->line = like->line;
		i->at_ms = like->at_ms;
		hashtable_add(&r->by_key, key_of(&i->hash, i->line));
	}
	if (like->row && !i->row)
		i->row = strdup(like->row);
	for (size_t k = 0; k < TEXTS_ADDED; k++) {
		const char *text = *text_at(like, k);
		if (k < TEXTS_NEEDED)
			set_text(text_at(i, k), text);
		else
			set_parts(text_at(i, k), text);
	}
	note_path(r, i->file);
	i->about = like->about;
	i->has_new_reason = true;
	return i;
}

void waiting_action_key(const struct fields *action, struct hash *out)
{
	const char *id = fields_value(action, "id");
	const int64_t now_ms = clock_now_ms();
	char today[TIME_TEXT], *row = fields_row(action);
	struct buffer text = { .max = SIZE_MAX / 2 };
	write_format(&text, "%s", id ? id : row);
	if (!id && !fields_value(action, "date"))
		write_format(&text, "%s", date_text(now_ms, clock_zone(now_ms), false, today));
	hash_bytes(text.data, text.used, out);
	buffer_clear(&text);
	free(row);
}

struct waiting_item *waiting_add_action(struct waiting *r, const char *source,
					const struct fields *action, const struct fault *why,
					struct fault *f)
{
	const char *device = fields_device(action);
	const char *word = fields_value(action, "action");
	struct waiting_item like = { .file = (char *)source, .format = (char *)"list",
				     .why = (char *)why->text, .why_parts = (char *)why->parts,
				     .about = why->about,
				     .at_ms = clock_now_ms() };
	struct fields row = { 0 };
	char now[30];
	like.what = (char *)(device ? device : fields_value(action, "device"));
	waiting_action_key(action, &like.hash);
	civil_format(like.at_ms, clock_zone(like.at_ms), now);
	if (fields_copy(&row, action, f) == 0
	    && fields_say(&row, f, "kind", fields_value(action, "kind") ? NULL : word, "date",
			  fields_value(action, "date") ? NULL : now, NULL) == 0) {
		fields_drop(&row, "action");
		like.row = fields_row(&row);
	}
	struct waiting_item *item = like.row ? waiting_add(r, &like) : NULL;
	free(like.row);
	fields_clear(&row);
	return item;
}

int waiting_keep_action(const char *home, const char *source, const struct fields *action,
			const struct fault *why, struct fault *f)
{
	struct waiting r;
	const bool is_kept = waiting_open(&r, home, f) == 0
			     && waiting_add_action(&r, source, action, why, f)
			     && waiting_save(&r, f) == 0;
	waiting_close(&r);
	return is_kept ? 0 : -1;
}

void waiting_done(struct waiting *r, const struct hash *hash, unsigned line)
{
	struct waiting_item *i = waiting_find(r, hash, line);
	if (i && i->state == ITEM_WAITS && !waiting_is_back(i))
		waiting_became(i, NULL);
}

/* A row may name a household, whose data must exist only where they are encrypted and can be
 * deleted. Its description has its first value if it names no device. */
static void drop_row(struct waiting_item *i)
{
	json_t *device = json_object();
	backlog_add_item_keys(i->row, NULL, device);
	if (!json_object_size(device))
		set_text(&i->what, "");
	json_decref(device);
	set_text(&i->why, "");
	set_parts(&i->why_parts, NULL);
	set_parts(&i->row, NULL);
	i->about = (struct refusal){ 0 };
	i->has_new_reason = true;
}

void waiting_became(struct waiting_item *i, const char *event)
{
	if (i->row && is_row(i))
		drop_row(i);
	i->state = ITEM_ACCEPTED;
	free(i->reason);
	free(i->event);
	i->reason = NULL;
	i->event = event ? strdup(event) : NULL;
	i->has_new_event = true;
}

void waiting_dismiss(struct waiting_item *i, const char *reason)
{
	char *why = strdup(reason);
	const char *slash = strrchr(i->file, '/');
	set_text(&i->what, "");
	set_text(&i->why, "");
	if (slash)
		set_text(&i->file, slash + 1);
	free(i->row);
	free(i->reason);
	set_parts(&i->what_parts, NULL);
	set_parts(&i->why_parts, NULL);
	i->row = NULL;
	i->reason = why;
	i->state = ITEM_DISMISSED;
	i->about = (struct refusal){ 0 };
	i->has_new_reason = true;
}

bool waiting_is_whole(const struct waiting *r, const struct waiting_item *i)
{
	for (unsigned k = 0; k < r->count; k++) {
		const struct waiting_item *other = &r->item[k];
		if (hash_equal(&other->hash, &i->hash) && other->state != ITEM_DISMISSED)
			return false;
	}
	/* a part of a file: events of other parts may cite it */
	return i->line == 0;
}

unsigned waiting_count(const struct waiting *r)
{
	unsigned waiting = 0;
	for (unsigned i = 0; i < r->count; i++)
		waiting += r->item[i].state == ITEM_WAITS;
	return waiting;
}
