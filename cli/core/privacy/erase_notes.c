/* Offers the notes on a person's devices for deletion. They can name the person in any words. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/privacy/erase.h"
#include "proto/event/personal.h"
#include "proto/redaction/name.h"
#include "store/private/households.h"
#include "store/private/mentions.h"

struct search {
	const char *text;
	bool is_found;
};

static void find_word(void *search, const char *word)
{
	struct search *s = search;
	s->is_found |= name_length(word) >= NAME_LENGTH_MIN && name_occurs(s->text, word);
}

/* An erasure overwrites the whole name, and the contacts beside it. This looks at what remains. */
static bool is_personal(const char *note, const char *name)
{
	char rest[REMARK_MAX + 1], words[NAME_FOLDED_SIZE];
	struct search s = { .text = rest };
	snprintf(rest, sizeof rest, "%s", note);
	const bool has_name = name_cut_text(name, rest, true) > 0;
	name_fold_without(name, NAME_TITLES, words);
	name_each_whole_word(words, find_word, &s);
	return s.is_found || (!has_name && (personal_has_number(note) || strchr(note, '@')));
}

/* --- the person's devices, as the keys of an object --- */

static void add_device(json_t *devices, const char *device)
{
	if (*device)
		json_object_set_new_nocheck(devices, device, json_true());
}

static int add_gifts_and_hand_overs(const struct erase_files *e, json_t *devices, struct fault *f)
{
	struct party_matches all;
	const int rc = parties_search(&all, e->home, e->name, f);
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		if (name_occurs(all.at[i].name, e->name))
			add_device(devices, all.at[i].device);
	}
	free(all.at);
	return rc;
}

static int add_reservations(const struct erase_files *e, json_t *devices, struct fault *f)
{
	struct requests requests = { 0 };
	struct mentions placements = { 0 };
	struct private_db *db = private_open(e->home, PRIVATE_READ, f);
	int rc = db ? household_list(db, e->name, &requests, f) : -1;
	if (rc == 0)
		rc = mentions_find(db, MENTION_PLACEMENT, e->name, name_occurs, &placements, f);
	private_close(db);
	for (unsigned i = 0; i < requests.count; i++)
		add_device(devices, requests.at[i].device);
	for (unsigned i = 0; i < placements.count; i++)
		add_device(devices, placements.at[i].about);
	free(requests.at);
	mentions_clear(&placements);
	return rc < 0 ? -1 : 0;
}

/* --- their notes --- */

static int64_t id_of(const json_t *note)
{
	return json_integer_value(json_object_get(note, "id"));
}

static bool is_deleted(const json_t *note)
{
	return json_is_true(json_object_get(note, "deleted"));
}

static bool is_listed(const json_t *notes, int64_t id)
{
	for (size_t i = 0; i < json_array_size(notes); i++) {
		if (id_of(json_array_get(notes, i)) == id)
			return true;
	}
	return false;
}

static int add_notes(struct erase_files *e, const char *device, struct fault *f)
{
	const struct query_request request = { .home = e->home, .text = device, .is_local = true };
	struct remarks all = { 0 };
	struct query q;
	const int rc = query_run(&q, &request, f) < 0
			       ? -1
			       : device_remarks_read(&all, e->home, &q.view, f);
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		const struct remark *one = &all.at[i];
		if (!is_listed(e->notes, one->id))
			json_array_append_new(
				e->notes, json_pack("{s:s, s:s, s:s, s:I, s:b}", "device", device,
						    "identifier", one->ident, "text", one->text,
						    "id", (json_int_t)one->id, "deleted",
						    is_personal(one->text, e->name)));
	}
	remarks_clear(&all);
	query_clear(&q);
	return rc;
}

int erase_notes_find(struct erase_files *e, struct fault *f)
{
	json_t *devices = json_object();
	int rc = add_gifts_and_hand_overs(e, devices, f) < 0 ? -1 : add_reservations(e, devices, f);
	for (void *at = json_object_iter(devices); rc == 0 && at;
	     at = json_object_iter_next(devices, at))
		rc = add_notes(e, json_object_iter_key(at), f);
	json_decref(devices);
	return rc;
}

void erase_notes_offer(struct erase_files *e, const struct erase_request *q)
{
	for (size_t i = 0; i < json_array_size(e->notes); i++) {
		json_t *row = json_array_get(e->notes, i);
		const struct offered_note note = { text_in(row, "device"), text_in(row, "text"),
						   id_of(row), is_deleted(row) };
		if (q->choose_note)
			json_object_set_new(row, "deleted",
					    json_boolean(q->choose_note(q->context, &note)));
		else
			observer_explain(note.is_personal
						 ? _("This note on %s will be deleted: %s\n")
						 : _("This note on %s stays, unless you remove it "
						     "with trac note: %s\n"),
					 safe(note.device), safe_sentence(note.text));
	}
}

int erase_notes_delete(const struct erase_files *e, struct fault *f)
{
	for (size_t i = 0; i < json_array_size(e->notes); i++) {
		const json_t *row = json_array_get(e->notes, i);
		const struct remark note = { .ident = (char *)text_in(row, "identifier"),
					     .text = (char *)text_in(row, "text") };
		if (is_deleted(row) && remarks_remove(e->home, &note, f) < 0)
			return -1;
	}
	return 0;
}

json_t *erase_notes_json(const struct erase_files *e)
{
	json_t *notes = json_deep_copy(e->notes);
	for (size_t i = 0; i < json_array_size(notes); i++) {
		json_object_del(json_array_get(notes, i), "identifier");
		json_object_del(json_array_get(notes, i), "id");
	}
	return notes;
}
