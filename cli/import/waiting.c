/* Reads and writes the review list. What was accepted and taken back since waits again. */
#include "cli/import/waiting.h"

#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "cli/device/known.h"
#include "cli/home/home.h"
#include "cli/output/files.h"
#include "cli/output/lang.h"
#include "proto/wire/array.h"
#include "proto/wire/limits.h"

#define BACK "its event was taken back"

static const char *const state_name[] = {
	[ITEM_WAITS] = "waits", [ITEM_ACCEPTED] = N_("accepted"),
	[ITEM_DISMISSED] = N_("dismissed"),
};

const char *item_state_name(enum item_state s)
{
	return state_name[s];
}

/* The texts of an item, by their names in the file; "" if the first ones are missing. */
static const struct {
	const char *name;
	size_t at;
} texts[] = {
	{ "file", offsetof(struct waiting_item, file) },
	{ "format", offsetof(struct waiting_item, format) },
	{ "what", offsetof(struct waiting_item, what) }, { "why", offsetof(struct waiting_item, why) },
	{ "what_parts", offsetof(struct waiting_item, what_parts) },
	{ "why_parts", offsetof(struct waiting_item, why_parts) },
	{ "likely", offsetof(struct waiting_item, likely) },
	{ "reason", offsetof(struct waiting_item, reason) },
	{ "event", offsetof(struct waiting_item, event) },
};
#define TEXTS (sizeof texts / sizeof *texts)
#define TEXTS_NEEDED 4
#define TEXTS_ADDED 7                  /* the others say what became of it */

static char **text_at(const struct waiting_item *i, size_t k)
{
	return (char **)((char *)i + texts[k].at);
}

static void item_clear(struct waiting_item *i)
{
	for (size_t k = 0; k < TEXTS; k++)
		free(*text_at(i, k));
	free(i->row);
	*i = (struct waiting_item){ 0 };
}

static int set_text(char **to, const char *from, struct fault *f)
{
	char *copy = strdup(from ? from : "");
	if (!copy)
		return fault_set(f, FAULT_IO, "no memory");
	/* file names may be any bytes, and messages may be cut inside a character */
	if (!text_is_clean(copy, strlen(copy))) {
		for (char *at = copy; *at; at++) {
			if (*at < ' ' || *at > '~')
				*at = '?';
		}
	}
	free(*to);
	*to = copy;
	return 0;
}

static int set_parts(char **to, const char *from, struct fault *f)
{
	free(*to);
	*to = from ? strdup(from) : NULL;
	return from && !*to ? fault_set(f, FAULT_IO, "no memory") : 0;
}

static struct waiting_item *item_new(struct waiting *r, struct fault *f)
{
	if (!ARRAY_MORE(r->item, r->count, r->room)) {
		fault_set(f, FAULT_IO, "no memory");
		return NULL;
	}
	struct waiting_item *i = &r->item[r->count++];
	*i = (struct waiting_item){ 0 };
	return i;
}

static int item_read(struct waiting *r, const json_t *j, struct fault *f)
{
	const char *name = json_string_value(json_object_get(j, "state"));
	int state = name ? ITEM_DISMISSED : -1;
	json_int_t number = json_integer_value(json_object_get(j, "number"));
	json_int_t line = json_integer_value(json_object_get(j, "line"));
	const char *hash = json_string_value(json_object_get(j, "sha256"));
	const json_t *row = json_object_get(j, "row");
	struct hash h;
	while (state >= 0 && strcmp(name, state_name[state]))
		state--;
	if (state < 0 || number <= (json_int_t)r->last || number > UINT_MAX || line < 0
	    || line > UINT_MAX || !hash || hex_read(h.b, sizeof h.b, hash) < 0)
		return fault_set(f, FAULT_INPUT, "is no item of a review list: move the file away "
				 "and import again");
	struct waiting_item *i = item_new(r, f);
	if (!i)
		return -1;
	i->number = r->last = (unsigned)number;
	i->state = (enum item_state)state;
	i->hash = i->kept = h;
	const char *kept = json_string_value(json_object_get(j, "kept"));
	if (kept && hex_read(h.b, sizeof h.b, kept) == 0)
		i->kept = h;
	i->line = (unsigned)line;
	/* kept as text: what it means is for trac review */
	i->row = row ? json_dumps(row, JSON_COMPACT) : NULL;
	i->at_ms = json_integer_value(json_object_get(j, "at_ms"));
	for (size_t k = 0; k < TEXTS; k++) {
		const char *text = json_string_value(json_object_get(j, texts[k].name));
		text = text || k >= TEXTS_NEEDED ? text : "";
		if (text && !(*text_at(i, k) = strdup(text)))
			return fault_set(f, FAULT_IO, "no memory");
	}
	return 0;
}

static int list_read(struct waiting *r, struct span text, struct fault *f)
{
	unsigned line = 0;
	while (text.size) {
		const uint8_t *end = memchr(text.data, '\n', text.size);
		size_t size = end ? (size_t)(end - text.data) : text.size;
		json_error_t e;
		json_t *j = json_loadb((const char *)text.data, size, JSON_REJECT_DUPLICATES, &e);
		int rc = r->count == WAITING_ITEMS_MAX
			? fault_set(f, FAULT_LIMIT, "more than %d items", WAITING_ITEMS_MAX)
			: item_read(r, j, f);
		json_decref(j);
		line++;
		if (rc < 0)
			return fault_prefix(f, "%s: line %u", r->path, line);
		size += end != NULL;
		text.data += size;
		text.size -= size;
	}
	return 0;
}

static int file_into(struct waiting *r, const char *path, struct fault *f)
{
	struct buffer b;
	if (access(path, F_OK) < 0 && errno == ENOENT)
		return 0;
	buffer_init(&b, WAITING_BYTES_MAX);
	int rc = file_read(path, &b, f);
	if (rc == 0)
		rc = list_read(r, (struct span){ b.data, b.used }, f);
	buffer_clear(&b);
	return rc;
}

/* Adds the items of the old list in the home itself. The user may lack the right to delete that
 * file. */
static int take_older(struct waiting *r, const char *home, struct fault *f)
{
	struct waiting old = { .lock = -1 };
	if (!home_path(home, "review.jsonl", r->older) || access(r->older, F_OK) < 0) {
		r->older[0] = '\0';
		return 0;
	}
	if (access(r->older, R_OK) < 0)
		return fault_set(f, FAULT_REFUSED, "%s: only its owner can read what waits there since "
				 "an earlier version: sudo chown --reference=%s %s", r->older, home,
				 r->older);
	snprintf(old.path, sizeof old.path, "%s", r->older);
	int rc = file_into(&old, old.path, f);
	for (unsigned i = 0; rc == 0 && i < old.count; i++) {
		struct waiting_item *from = &old.item[i], *to;
		if (waiting_find(r, &from->hash, from->line))
			continue;
		if (!(to = item_new(r, f))) {
			rc = -1;
			continue;
		}
		/* it keeps its number if that is free */
		*to = *from;
		*from = (struct waiting_item){ 0 };
		r->last = to->number = to->number > r->last ? to->number : r->last + 1;
		r->changed = true;
	}
	waiting_close(&old);
	return rc;
}

/* Has the item wait again of which that event was made. */
static void reopen(struct waiting *r, const char *reference)
{
	struct fault why, ignored;
	for (unsigned i = 0; i < r->count; i++) {
		struct waiting_item *item = &r->item[i];
		if (item->state != ITEM_ACCEPTED || !item->event || strcmp(item->event, reference))
			continue;
		fault_take(&why, FAULT_INPUT, item->why, item->why_parts);
		/* taken back once more, it says so already */
		if (strncmp(why.text, BACK, sizeof BACK - 1))
			fault_prefix(&why, BACK);
		if (set_text(&item->why, why.text, &ignored) < 0
		    || set_parts(&item->why_parts, why.parts, &ignored) < 0)
			continue;
		item->state = ITEM_WAITS;
		r->changed = true;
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
		rc = count ? query_ask_list(&q, home, event, count, &ignored) : 0;
		for (unsigned k = 0, n = 0;
		     rc == 0 && (line = lives_next(&q.view.lives, &k, &n));) {
			if ((line->notes & NOTE_CORRECTED)
			    && !view_is_replaced(&q.view, line->input))
				reopen(r, bundle_reference(view_entry(&q.view, line), reference));
		}
		query_clear(&q);
	}
}

int waiting_open(struct waiting *r, const char *home, bool write, struct fault *f)
{
	char bench[PATH_MAX];
	*r = (struct waiting){ .lock = -1 };
	if (!home_path(home, "bench", bench) || !home_path(home, "bench/review.jsonl", r->path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	/* tracd creates this folder; it is missing if tracd has not run yet or is an older
	 * version */
	const bool shared = access(bench, F_OK) == 0;
	const char *folder = shared ? bench : home;
	if (!shared)
		home_path(home, "review.jsonl", r->path);
	if (write && (r->lock = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be opened: %s", folder, strerror(errno));
	if (write && flock(r->lock, LOCK_EX | LOCK_NB) < 0)
		return fault_set(f, FAULT_BUSY, "%s: another import or review is at work: wait for its "
				 "end", folder);
	if (file_into(r, r->path, f) < 0 || (shared && take_older(r, home, f) < 0))
		return -1;
	ask_back(r, home);
	return 0;
}

static int item_write(const struct waiting_item *i, struct buffer *b)
{
	char hash[65], kept[65];
	const struct hash none = { .b = { 0 } };   /* a row of a list has no copy */
	const bool is_cut = !hash_equal(&i->hash, &i->kept) && !hash_equal(&i->kept, &none);
	hex_write(hash, i->hash.b, sizeof i->hash.b);
	hex_write(kept, i->kept.b, sizeof i->kept.b);
	json_t *j = json_pack("{s:I, s:s, s:s, s:I, s:I, s:s*}",
			      "number", (json_int_t)i->number, "state", state_name[i->state],
			      "sha256", hash, "line", (json_int_t)i->line,
			      "at_ms", (json_int_t)i->at_ms, "kept", is_cut ? kept : NULL);
	for (size_t k = 0; j && k < TEXTS; k++) {
		if (*text_at(i, k))
			json_object_set_new(j, texts[k].name, json_string(*text_at(i, k)));
	}
	if (j && i->row)
		json_object_set_new(j, "row", json_loads(i->row, 0, NULL));
	char *text = j ? json_dumps(j, JSON_COMPACT) : NULL;
	json_decref(j);
	if (!text)
		return -1;
	write_bytes(b, text, strlen(text));
	write_u8(b, '\n');
	free(text);
	return b->failed ? -1 : 0;
}

int waiting_save(struct waiting *r, struct fault *f)
{
	struct buffer b;
	int rc = 0;
	if (!r->changed)
		return 0;
	buffer_init(&b, WAITING_BYTES_MAX);
	for (unsigned i = 0; rc == 0 && i < r->count; i++) {
		if (item_write(&r->item[i], &b) < 0)
			rc = fault_set(f, FAULT_FULL, "%s: would be larger than %d bytes: decide "
				       "about what waits, with trac review", r->path,
				       WAITING_BYTES_MAX);
	}
	if (rc == 0)
		rc = file_write(r->path, (struct span){ b.data, b.used }, 0660, FILE_SHARED, f);
	if (rc == 0) {
		r->changed = false;
		if (r->older[0])
			unlink(r->older);
	}
	buffer_clear(&b);
	return rc;
}

void waiting_close(struct waiting *r)
{
	for (unsigned i = 0; i < r->count; i++)
		item_clear(&r->item[i]);
	free(r->item);
	if (r->lock >= 0)
		close(r->lock);
	*r = (struct waiting){ .lock = -1 };
}

struct waiting_item *waiting_find(struct waiting *r, const struct hash *hash, unsigned line)
{
	for (unsigned i = 0; i < r->count; i++) {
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

struct waiting_item *waiting_number(struct waiting *r, unsigned number)
{
	for (unsigned i = 0; i < r->count; i++) {
		if (r->item[i].number == number)
			return &r->item[i];
	}
	return NULL;
}

struct waiting_item *waiting_add(struct waiting *r, const struct waiting_item *like,
				 struct fault *f)
{
	struct waiting_item *i = waiting_find(r, &like->hash, like->line);
	if (i && (i->state != ITEM_WAITS || waiting_is_back(i)))
		return i;
	if (!i) {
		/* the oldest closed item gives way */
		unsigned at = r->count == WAITING_ITEMS_MAX ? 0 : r->count;
		while (at < r->count && r->item[at].state == ITEM_WAITS)
			at++;
		if (r->count == WAITING_ITEMS_MAX && at == r->count) {
			fault_set(f, FAULT_FULL, "%s: %d items wait: decide about them first, with "
				  "trac review", r->path, WAITING_ITEMS_MAX);
			return NULL;
		}
		if (at < r->count) {
			item_clear(&r->item[at]);
			memmove(&r->item[at], &r->item[at + 1],
				(--r->count - at) * sizeof *r->item);
		}
		i = item_new(r, f);
		if (!i)
			return NULL;
		i->number = ++r->last;
		i->hash = like->hash;
		i->kept = like->kept;
		i->line = like->line;
		i->at_ms = like->at_ms;
	}
	if (like->row && !i->row && !(i->row = strdup(like->row))) {
		fault_set(f, FAULT_IO, "no memory");
		return NULL;
	}
	for (size_t k = 0; k < TEXTS_ADDED; k++) {
		const char *text = *text_at(like, k);
		if ((k < TEXTS_NEEDED ? set_text : set_parts)(text_at(i, k), text, f) < 0)
			return NULL;
	}
	r->changed = true;
	return i;
}

void waiting_done(struct waiting *r, const struct hash *hash, unsigned line)
{
	struct waiting_item *i = waiting_find(r, hash, line);
	if (i && i->state == ITEM_WAITS && !waiting_is_back(i))
		waiting_became(r, i, NULL);
}

void waiting_became(struct waiting *r, struct waiting_item *i, const char *event)
{
	i->state = ITEM_ACCEPTED;
	free(i->reason);
	free(i->event);
	i->reason = NULL;
	i->event = event ? strdup(event) : NULL;
	r->changed = true;
}

int waiting_dismiss(struct waiting *r, struct waiting_item *i, const char *reason, struct fault *f)
{
	char *why = strdup(reason);
	const char *slash = strrchr(i->file, '/');
	if (!why || set_text(&i->what, "", f) < 0 || set_text(&i->why, "", f) < 0
	    || (slash && set_text(&i->file, slash + 1, f) < 0)) {
		free(why);
		return fault_set(f, FAULT_IO, "no memory");
	}
	free(i->row);
	free(i->reason);
	set_parts(&i->what_parts, NULL, f);
	set_parts(&i->why_parts, NULL, f);
	i->row = NULL;
	i->reason = why;
	i->state = ITEM_DISMISSED;
	r->changed = true;
	return 0;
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
