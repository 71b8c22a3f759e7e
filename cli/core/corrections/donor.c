/* Corrects the name, the number and the type of a donor for all of its devices, or merges two. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "proto/event/keys.h"
#include "store/private/people.h"

/* --- the name and the number, which are only in the private database --- */

/* A new name must not be that of another donor, whose devices it would then find. */
static int check_name(const char *home, const struct donor *after, struct fault *f)
{
	struct donor_numbers known;
	if (donors_find(home, after->name, &known, f) < 0)
		return -1;
	for (unsigned i = 0; i < known.count; i++) {
		if (strcmp(known.number[i], after->number) == 0)
			return 0;
	}
	if (!known.count)
		return 0;
	return fault_set(
		f, FAULT_INPUT,
		"\"%s\" is already the name of the donor %s. Add a word to the name, so that the "
		"two donors can be told apart",
		after->name, known.number[0]);
}

static int save_numbered(const char *home, const struct donor *before, const struct donor *after,
			 struct fault *f)
{
	struct donor known, former = *after;
	if (*before->number)
		return donor_save(home, after, true, f);
	if (fields_check_structure("donor", after->number, f) < 0
	    || donor_find(home, after->number, &known, f) < 0)
		return -1;
	/* A number that has a name can get a second one only if the user confirms the first. */
	if (*known.name && donor_find_both(home, after->name, after->number, &known, f) < 0)
		return -1;
	/* Its earlier arrivals are found by the name under which they were recorded. */
	memcpy(former.name, before->name, sizeof former.name);
	known = *before;
	known.type = after->type;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		const bool is_saved = donor_save(home, &known, true, f) == 0
				      && donor_save(home, &former, true, f) == 0
				      && donor_save(home, after, true, f) == 0;
		rc = private_end(db, is_saved ? 0 : -1, f);
	}
	private_close(db);
	return rc;
}

/* The former name is kept only if events have it as a text, as those of an imported list may. */
static int save_named(const char *home, const struct donations *gifts, struct donor *after,
		      struct fault *f)
{
	const char *former = gifts->donor.name;
	struct people book;
	people_open(&book, home);
	const char *code = people_code_any(&book, former, f);
	snprintf(after->code, sizeof after->code, "%s", code ? code : "");
	int rc = code ? people_set_name(&book, after->code, after->name, f) : -1;
	people_close(&book);
	if (rc == 0 && gifts->is_named_by_text)
		rc = donor_add_alias(home, after->code, former, f);
	return rc < 0 ? -1 : donor_save(home, after, true, f);
}

/* --- the type, which is in the events --- */

struct retyping {
	const char *home;
	const struct donor *donor;
	struct batch batch;
	struct copies copies;
	struct fields changes;
	json_t *done; /* Its keys are the ids of the copied events. */
};

static int retype_event(struct retyping *r, const struct life_line *line, struct fault *f)
{
	const Trac__Event *e = line->input->event;
	char id[2 * EVENT_ID_SIZE + 1];
	struct donor named;
	if (!line_stands(line) || !event_is_donation(e)
	    || (int)event_donor_type(e) == r->donor->type
	    || strcmp(line->input->author, r->batch.member) != 0 || !correction_can_edit(e))
		return 0;
	hex_write(id, e->id.data, EVENT_ID_SIZE);
	if (parties_find_donor(r->home, line, &named, f) < 0)
		return -1;
	if (json_object_get(r->done, id) || !donor_matches(r->home, r->donor, donor_title(&named)))
		return 0;
	json_object_set_new(r->done, id, json_true());
	/* A copy and its correction must be sent together. */
	if (batch_reserve(&r->batch, 3, f) < 0)
		return -1;
	return copies_add(&r->copies, e, &(struct amendment){ .changes = &r->changes }, f);
}

static int retype_devices(struct retyping *r, const struct donations *gifts, struct fault *f)
{
	char *device[LOOKUP_LIST_MAX];
	struct query_request q = { .home = r->home, .list = device, .is_local = true };
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < gifts->count; i++) {
		const struct life_line *line;
		struct query k;
		device[q.count++] = gifts->at[i].device;
		if (q.count < LOOKUP_LIST_MAX && i + 1 < gifts->count)
			continue;
		rc = query_run(&k, &q, f);
		for (unsigned of = 0, n = 0;
		     rc == 0 && (line = lives_next(&k.view.lives, &of, &n));)
			rc = retype_event(r, line, f);
		query_clear(&k);
		q.count = 0;
	}
	return rc < 0 || !r->batch.count ? rc : batch_send(&r->batch, f);
}

/* All copies form one action of the history. */
static int retype(const struct correction_request *q, const struct donations *gifts,
		  const struct donor *after, struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1];
	struct retyping *r = malloc(sizeof *r);
	*r = (struct retyping){ q->by.home, after, .done = json_object(),
				.copies = { .batch = &r->batch } };
	random_event_id(clock_now_ms(), r->copies.edit);
	hex_write(id, r->copies.edit, EVENT_ID_SIZE);
	struct activity_commit commit = { .entry = { ACTION_EDITED, id, .worker = q->worker,
						     .devices = { gifts->count,
								  .of_type = { gifts->count } } } };
	const char *type = word_of(&trac__donor_type__descriptor, after->type, false);
	struct fields *answers = &commit.entry.answers;
	const bool is_open = batch_open(&r->batch, r->home, f) == 0
			     && fields_add(answers, EDIT_EVENT_FIELD, "donor_type", f) == 0
			     && fields_add(&r->changes, "donor_type", type, f) == 0;
	activity_commit_begin(&commit, &r->batch);
	int rc = is_open ? retype_devices(r, gifts, f) : -1;
	activity_commit_end(&commit);
	if (rc == 0)
		rc = follow_ups_finish(r->home, f);
	batch_close(&r->batch);
	fields_clear(&r->changes);
	json_decref(r->done);
	free(r);
	return rc;
}

int correction_edit_donor(const struct correction_request *q, struct donor *after, struct fault *f)
{
	const char *home = q->by.home;
	struct donations gifts = { 0 };
	struct donor before;
	if (donor_find(home, q->target, &before, f) < 0)
		return -1;
	if (*before.number)
		memcpy(after->number, before.number, sizeof after->number);
	if (!*after->name || after->type <= 0)
		return fault_set(f, FAULT_INPUT,
				 "a donor needs a name and a type. Go back and complete the form");
	if (*after->number && after->type == TRAC__DONOR_TYPE__INDIVIDUAL)
		return fault_set(
			f, FAULT_INPUT,
			"a private person has no SIRET or RNA. Go back and choose another type");
	int rc = check_name(home, after, f) < 0 ? -1 : donations_ask(&gifts, home, &before, 0, f);
	if (rc == 0)
		rc = *after->number ? save_numbered(home, &before, after, f)
				    : save_named(home, &gifts, after, f);
	if (rc == 0 && gifts.count && gifts.donor.type != after->type)
		rc = retype(q, &gifts, after, f);
	donations_clear(&gifts);
	return rc;
}

/* --- two spellings of one donor --- */

/* Returns true if the entry with that code has a name of its own, and leads to the other one. */
static bool is_merged(const char *home, const char *code, const struct donor *own, const char *name)
{
	const struct people_row *entry = NULL;
	struct people book;
	people_open(&book, home);
	const bool is_own_name = people_get(&book, name, &entry, &(struct fault){ 0 }) > 0
				 && !strcmp(entry->code, code);
	people_close(&book);
	return !is_own_name && (entry || *own->number) && donor_matches(home, own, name);
}

int correction_can_merge_donor(const struct correction_request *q, const char *name,
			       struct fault *f)
{
	const struct people_row *entry = NULL;
	struct donor own, other;
	struct people book;
	if (donor_find(q->by.home, q->target, &own, f) < 0)
		return -1;
	if (donor_find(q->by.home, name, &other, f) < 0)
		return f->code == FAULT_USAGE ? 0 : -1;
	/* A command whose end was not seen may be repeated. */
	if (people_code_size(q->target) && is_merged(q->by.home, q->target, &own, name))
		return 1;
	/* Two numbers are two donors, and a donor with a number finds its other names itself. */
	if (*own.number || *other.number)
		return !*own.number;
	people_open(&book, q->by.home);
	int rc = people_get(&book, name, &entry, f);
	if (rc > 0)
		rc = strcmp(entry->code, *own.code ? own.code : PEOPLE_NOBODY) != 0
		     || !donor_matches(q->by.home, &own, name);
	people_close(&book);
	return rc;
}

/* A lookup follows a limited number of names, and must not lose the gifts of one. */
static int check_name_count(const char *home, const struct donor *own, const struct donor *other,
			    struct fault *f)
{
	struct donor_names first, second;
	if (donor_list_names(home, own, &first, f) < 0
	    || donor_list_names(home, other, &second, f) < 0)
		return -1;
	if (first.count + second.count <= DONORS_SAME_MAX || !strcmp(own->name, other->name))
		return 0;
	return fault_set(f, FAULT_LIMIT,
			 "a donor can have at most %d spellings. Edit the donor of each device "
			 "instead",
			 DONORS_SAME_MAX);
}

static int merge_entries(const char *home, const char *former, const char *name, struct fault *f)
{
	struct people book;
	people_open(&book, home);
	const char *code = people_code_any(&book, former, f);
	const char *main_code = code ? people_code_any(&book, name, f) : NULL;
	struct private_db *db = main_code ? private_open(home, PRIVATE_WRITE, f) : NULL;
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, person_merge(db, code, main_code, f), f);
	private_close(db);
	people_close(&book);
	return rc;
}

int correction_merge_donor(const struct correction_request *q, const char *name, struct fault *f)
{
	const char *home = q->by.home;
	struct donations gifts = { 0 }, others = { 0 };
	struct donor own, other;
	if (donor_find(home, q->target, &own, f) < 0 || donor_find(home, name, &other, f) < 0)
		return -1;
	if (people_code_size(q->target) && is_merged(home, q->target, &own, name))
		return 0;
	int rc = check_name_count(home, &own, &other, f);
	if (rc == 0)
		rc = donations_ask(&gifts, home, &own, 0, f);
	if (rc == 0)
		rc = donations_ask(&others, home, &other, 0, f);
	/* The names are merged last, because only they tell which events are left to correct. */
	struct donor retyped = own;
	retyped.type = others.donor.type;
	if (rc == 0 && gifts.count && retyped.type)
		rc = retype(q, &gifts, &retyped, f);
	other.type = others.donor.type ? others.donor.type : gifts.donor.type;
	if (rc == 0)
		rc = *other.number ? save_numbered(home, &own, &other, f)
				   : merge_entries(home, own.name, name, f);
	donations_clear(&gifts);
	donations_clear(&others);
	return rc;
}
