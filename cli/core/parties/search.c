/* Finds the devices that somebody has given or received, by a part of their name. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/parties/parties.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/event/keys.h"
#include "proto/redaction/name.h"

#define FOUND_MAX 100

static struct party_match *add_match(struct party_matches *all, const char *device,
				     const char *name, int64_t day_ms)
{
	ARRAY_MORE(all->at, all->count, all->room);
	struct party_match *m = &all->at[all->count++];
	*m = (struct party_match){ .day_ms = day_ms };
	snprintf(m->device, sizeof m->device, "%s", device);
	snprintf(m->name, sizeof m->name, "%s", name);
	return m;
}

static int add_gifts(struct party_matches *out, const char *home, const char *name, struct fault *f)
{
	struct donations all = { 0 };
	struct donor d;
	if (donor_find(home, name, &d, f) < 0)
		return f->code == FAULT_USAGE ? 0 : -1;
	/* The page of an organisation lists its many devices better. */
	const int rc = *d.number ? 0 : donations_ask(&all, home, &d, 0, f);
	for (const struct donor_row *row = all.at; row && row < all.at + all.count; row++) {
		struct party_match *m = row->has_arrived
						? add_match(out, row->device, d.name, row->day_ms)
						: NULL;
		if (m)
			m->is_donor = true;
	}
	donations_clear(&all);
	return rc;
}

static int find_donors(struct party_matches *out, const char *home, const char *text,
		       struct fault *f)
{
	struct people book;
	people_open(&book, home);
	int rc = people_search(&book, text, f);
	out->has_more |= book.count > FOUND_MAX;
	json_t *seen = json_object(); /* Merged entries are one donor. */
	for (unsigned i = 0; rc == 0 && i < book.count && i < FOUND_MAX; i++) {
		const struct people_row *one = people_find(&book, book.at[i].name);
		if (!one || json_object_get(seen, one->name))
			continue;
		json_object_set_new_nocheck(seen, one->name, json_true());
		rc = add_gifts(out, home, one->name, f);
	}
	json_decref(seen);
	people_close(&book);
	return rc;
}

static int find_recipients(struct party_matches *out, const char *home, const char *text,
			   struct fault *f)
{
	char word[NAME_FOLDED_SIZE];
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	struct recipient_records all = { 0 };
	people_search_word(text, word);
	q.name = word;
	const int rc = *word ? parties_ask_recipients(&all, home, &q, f) : 0;
	for (unsigned i = 0; i < all.count; i++) {
		const Trac__Event *e = all.at[i].typed;
		const char *name = parties_recipient_name(e);
		struct party_match *m =
			name && event_device(e) && people_is_meant(name, text)
				? add_match(out, event_device(e), name,
					    e->time_ms + event_zone(e) * INT64_C(60000))
				: NULL;
		if (m)
			m->mode = e->made_available->mode;
	}
	parties_clear_recipients(&all);
	return rc;
}

static int compare_newest_first(const void *left, const void *right)
{
	const struct party_match *a = left, *b = right;
	if (a->day_ms != b->day_ms)
		return a->day_ms > b->day_ms ? -1 : 1;
	return strcmp(a->device, b->device);
}

static void keep_newest(struct party_matches *all)
{
	if (all->count)
		qsort(all->at, all->count, sizeof *all->at, compare_newest_first);
	all->has_more |= all->count > FOUND_MAX;
	all->count = all->count < FOUND_MAX ? all->count : FOUND_MAX;
}

int parties_search(struct party_matches *out, const char *home, const char *text, struct fault *f)
{
	*out = (struct party_matches){ 0 };
	if (find_donors(out, home, text, f) < 0 || find_recipients(out, home, text, f) < 0)
		return -1;
	keep_newest(out);
	return 0;
}

int parties_search_recipients(struct party_matches *out, const char *home, const char *text,
			      struct fault *f)
{
	*out = (struct party_matches){ 0 };
	const int rc = find_recipients(out, home, text, f);
	keep_newest(out);
	return rc;
}
