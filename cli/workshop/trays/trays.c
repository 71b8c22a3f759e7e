/* Reads and changes the trays of a workshop. */
#include "cli/workshop/trays/trays.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/text.h"
#include "proto/base/array.h"
#include "store/private/trays.h"

/* More than the answers of any form. */
#define ANSWERS_BYTES_MAX (1024 * 1024)

/* Earlier sendings of one action that a tray remembers. */
#define SENT_MAX 20

static const char *const place_name[TRAY_PLACES] = { "on", "sure", "late", "due", "seen" };

/* --- the database --- */

static struct tray *trays_more(struct trays *t, const char *act)
{
	ARRAY_MORE(t->at, t->count, t->room);
	struct tray *one = &t->at[t->count++];
	*one = (struct tray){ .count = 0 };
	snprintf(one->act, sizeof one->act, "%s", act);
	return one;
}

static int tray_add(struct tray *t, const char *code, enum tray_place place, int64_t ms,
		    struct fault *f)
{
	if (t->count >= TRAY_ITEMS_MAX)
		return fault_set(f, FAULT_LIMIT, "the list of devices to scan is too long: the "
						 "limit is %d devices",
						 TRAY_ITEMS_MAX);
	ARRAY_MORE(t->item, t->count, t->room);
	struct tray_item *i = &t->item[t->count++];
	*i = (struct tray_item){ .place = place, .ms = ms };
	snprintf(i->code, sizeof i->code, "%s", code);
	return 0;
}

static int take_tray(void *ctx, const struct tray_row *row, struct fault *f)
{
	(void)f;
	struct tray *one = trays_more(ctx, row->action);
	char *copy = strdup(row->answers), *rest = copy, *answer;
	struct fault ignored;                  /* then the form asks again */
	one->row = row->id;
	one->owner.station = row->station;
	snprintf(one->owner.name, sizeof one->owner.name, "%s", row->worker);
	while ((answer = strsep(&rest, "\t")) != NULL) {
		const char *field = strsep(&answer, "=");
		if (answer)
			fields_add(&one->answers, field, answer, &ignored);
	}
	free(copy);
	return 0;
}

static int take_item(void *ctx, const struct tray_item_row *row, struct fault *f)
{
	struct trays *t = ctx;
	struct tray *last = &t->at[t->count - 1];
	int place = 0;
	while (place < TRAY_PLACES && strcmp(row->place, place_name[place]) != 0)
		place++;
	if (place == TRAY_PLACES || last->count == TRAY_ITEMS_MAX)
		return 0;
	if (tray_add(last, row->code, (enum tray_place)place, row->ms, f) < 0)
		return -1;
	last->item[last->count - 1].row = row->id;
	return 0;
}

int trays_open_own(struct trays *t, const char *home, int64_t station, bool write, struct fault *f)
{
	const struct tray_visitor visitor = { take_tray, take_item, t };
	struct private_db *db = private_open(home, write ? PRIVATE_WRITE : PRIVATE_READ, f);
	*t = (struct trays){ .count = 0 };
	int rc = !db ? -1 : write ? private_begin(db, f) : 0;
	if (rc == 0 && write)
		t->db = db;
	if (rc == 0)
		rc = trays_select(db, station, &visitor, f);
	if (!t->db)
		private_close(db);
	return rc;
}

int trays_open(struct trays *t, const char *home, bool write, struct fault *f)
{
	return trays_open_own(t, home, 0, write, f);
}

/* A tab would begin another answer. */
static void write_cell(struct buffer *out, const char *text)
{
	for (; *text; text++)
		write_u8(out, (uint8_t)*text < ' ' ? ' ' : (uint8_t)*text);
}

/* Writes only what has changed. Saved items come first, in the order of their rows, so the rows
 * between two of them were taken off the tray. */
static int save_items(struct private_db *db, const struct tray *t, struct fault *f)
{
	int64_t previous = 0;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < t->count && t->item[i].row; i++) {
		if (t->item[i].row > previous + 1)
			rc = trays_remove_items(db, t->row, previous, t->item[i].row, f);
		previous = t->item[i].row;
	}
	if (rc == 0)
		rc = trays_remove_items(db, t->row, previous, INT64_MAX, f);
	for (unsigned i = 0; rc == 0 && i < t->count; i++) {
		const struct tray_item *item = &t->item[i];
		struct tray_item_row row = { item->row, t->row, place_name[item->place], item->ms,
					     item->code };
		if (!item->row || item->has_moved)
			rc = trays_store_item(db, &row, f);
	}
	return rc;
}

static int save_tray(struct private_db *db, struct tray *t, struct fault *f)
{
	struct buffer answers;
	if (!t->count && !*t->act)
		return trays_remove(db, t->row, f);
	buffer_init(&answers, ANSWERS_BYTES_MAX);
	for (unsigned i = 0; i < t->answers.count; i++) {
		write_format(&answers, "%s%s=", i ? "\t" : "", t->answers.at[i].name);
		write_cell(&answers, t->answers.at[i].value);
	}
	struct tray_row row = { t->row, t->owner.station, t->owner.name, t->act,
				text_end(&answers) };
	const int rc = buffer_check(&answers, FAULT_WORDS("the text"), f) < 0
			       ? -1
			       : trays_store(db, &row, f);
	buffer_clear(&answers);
	t->row = row.id;
	return rc < 0 ? -1 : save_items(db, t, f);
}

static int end_transaction(struct trays *t, int rc, struct fault *f)
{
	rc = private_end(t->db, rc, f);
	private_close(t->db);
	t->db = NULL;
	return rc;
}

int trays_save(struct trays *t, struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < t->count; i++)
		rc = save_tray(t->db, &t->at[i], f);
	return end_transaction(t, rc, f);
}

void trays_close(struct trays *t)
{
	for (unsigned i = 0; i < t->count; i++) {
		free(t->at[i].item);
		fields_clear(&t->at[i].answers);
	}
	free(t->at);
	if (t->db)
		end_transaction(t, -1, &(struct fault){ 0 });
	*t = (struct trays){ .count = 0 };
}

/* --- one tray --- */

struct tray *tray_of(const struct trays *t, int64_t station)
{
	for (unsigned i = 0; station && i < t->count; i++) {
		if (t->at[i].owner.station == station)
			return &t->at[i];
	}
	return NULL;
}

struct tray *tray_for(struct trays *t, struct tray_owner owner)
{
	struct tray *is = tray_of(t, owner.station);
	if (!is)
		is = trays_more(t, "");
	is->owner = owner;
	return is;
}

struct tray *tray_with(const struct trays *t, const char *code, int64_t but)
{
	for (unsigned i = 0; i < t->count; i++) {
		const struct tray_item *is = tray_find(&t->at[i], code, false);
		const int64_t station = t->at[i].owner.station;
		if (is && is->place <= TRAY_SURE && station && station != but)
			return &t->at[i];
	}
	return NULL;
}

unsigned tray_count(const struct tray *t, enum tray_place place)
{
	unsigned count = 0;
	for (unsigned i = 0; t && i < t->count; i++)
		count += t->item[i].place == place;
	return count;
}

unsigned tray_load(const struct tray *t)
{
	return tray_count(t, TRAY_ON) + tray_count(t, TRAY_SURE);
}

bool tray_is_begun(const struct tray *t)
{
	return t && (*t->act || tray_count(t, TRAY_SEEN) < t->count);
}

bool tray_sleeps(const struct tray *t, int64_t now_ms)
{
	int64_t last_ms = 0;
	for (unsigned i = 0; t && i < t->count; i++) {
		if (t->item[i].place <= TRAY_SURE && t->item[i].ms > last_ms)
			last_ms = t->item[i].ms;
	}
	return last_ms && now_ms - last_ms > TRAY_SLEEPS_MS;
}

const struct tray_item *tray_find(const struct tray *t, const char *code, bool due)
{
	for (unsigned i = 0; t && i < t->count; i++) {
		if ((t->item[i].place == TRAY_DUE) == due && !strcasecmp(t->item[i].code, code))
			return &t->item[i];
	}
	return NULL;
}

static void take_out(struct tray *t, const struct tray_item *at)
{
	const size_t place = (size_t)(at - t->item);
	memmove(t->item + place, t->item + place + 1, (--t->count - place) * sizeof *at);
}

int tray_put(struct tray *t, const char *code, enum tray_place place, int64_t ms, struct fault *f)
{
	const struct tray_item *before = tray_find(t, code, place == TRAY_DUE);
	if (before)
		take_out(t, before);
	else if (place <= TRAY_SURE && tray_load(t) >= LOOKUP_LIST_MAX)
		return fault_set(f, FAULT_LIMIT, "the tray is full: you can scan at most %d "
						 "devices as one group. Record these devices first",
						 LOOKUP_LIST_MAX);
	return tray_add(t, code, place, ms, f);
}

void tray_move(struct tray *t, enum tray_place from, enum tray_place to, int64_t ms)
{
	for (unsigned i = 0; i < t->count; i++) {
		if (t->item[i].place != from)
			continue;
		t->item[i].place = to;
		t->item[i].ms = ms;
		t->item[i].has_moved = true;
	}
}

void tray_drop(struct tray *t, const char *code)
{
	const struct tray_item *is = tray_find(t, code, false);
	if (is)
		take_out(t, is);
}

int tray_see(struct tray *t, const char *code, int64_t ms, struct fault *f)
{
	int64_t last_ms = ms;
	if (tray_find(t, code, false))
		return 0;
	for (unsigned i = 0; i < t->count; i++)
		last_ms = t->item[i].place == TRAY_SEEN ? t->item[i].ms : last_ms;
	for (unsigned i = ms - last_ms > TRAY_SLEEPS_MS ? t->count : 0; i-- > 0;) {
		if (t->item[i].place == TRAY_SEEN)
			take_out(t, &t->item[i]);
	}
	return tray_put(t, code, TRAY_SEEN, ms, f);
}

void tray_forget_answers(struct tray *t)
{
	for (unsigned i = t->answers.count; i-- > 0;) {
		if (strcmp(t->answers.at[i].name, TRAY_SENT) != 0)
			fields_drop_at(&t->answers, i);
	}
}

const char *tray_sent_id(const struct field *answer, const char *action)
{
	const size_t size = strlen(action);
	return !strcmp(answer->name, TRAY_SENT) && !strncmp(answer->value, action, size)
	       && answer->value[size] == ' ' ? answer->value + size + 1 : NULL;
}

int tray_note_sent(struct tray *t, const char *action, const char *id, struct fault *f)
{
	char value[TEXT_MAX + 1];
	unsigned kept = 0;
	for (unsigned i = t->answers.count; i-- > 0;) {
		const char *earlier = tray_sent_id(&t->answers.at[i], action);
		if (!strcmp(t->answers.at[i].name, TRAY_SENT)
		    && (!earlier || !strcmp(earlier, id) || ++kept >= SENT_MAX))
			fields_drop_at(&t->answers, i);
	}
	snprintf(value, sizeof value, "%s %s", action, id);
	return fields_add(&t->answers, TRAY_SENT, value, f);
}

void tray_next(struct tray *t)
{
	for (unsigned i = t->count; i-- > 0;) {
		if (t->item[i].place == TRAY_DUE)
			take_out(t, &t->item[i]);
	}
	t->act[0] = '\0';
	tray_forget_answers(t);
}

void tray_empty(struct tray *t)
{
	t->count = 0;
	tray_next(t);
	fields_clear(&t->answers);
}

void tray_set_aside(struct tray *t)
{
	if (!tray_load(t))
		tray_empty(t);
	t->owner.station = 0;
}
