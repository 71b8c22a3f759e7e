/* Lists the donors of the arrivals and announcements that stand. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/parties/internal.h"
#include "proto/base/array.h"
#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"

/* tracd answers in parts of some thousand events. */
#define PARTS_MAX 800
/* The number of actions of earlier versions that are examined for each donor that is wanted. */
#define ACTIONS_PER_DONOR 10

void roster_add(json_t *texts, const char *text, int type, int64_t time_ms)
{
	const json_t *known = json_array_get(json_object_get(texts, text), 0);
	if (!known || json_integer_value(known) < time_ms)
		json_object_set_new_nocheck(texts, text,
					    json_pack("[I, i]", (json_int_t)time_ms, type));
}

static int ask_named(const char *home, unsigned parts, json_t *texts, struct fault *f)
{
	Trac__LotsRequest q = TRAC__LOTS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_donors = true;
	q.donors = UINT32_MAX;
	request.body_case = TRAC__REQUEST__BODY_LOTS;
	request.lots = &q;
	for (unsigned part = 0; part < parts && (part == 0 || q.has_log); part++) {
		Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_LOTS, f);
		if (!r)
			return -1;
		for (size_t i = 0; i < r->lots->n_donor; i++) {
			const Trac__Lot *donor = r->lots->donor[i];
			if (donor->name)
				roster_add(texts, donor->name, (int)donor->donor_type,
					   donor->time_ms);
		}
		q.has_log = q.has_before = r->lots->has_next_log;
		q.log = r->lots->next_log;
		q.before = r->lots->next_before;
		unpack_free(r);
	}
	return 0;
}

struct gift {
	const char *text;
	json_int_t time_ms;
	int type;
};

static int compare_newest_first(const void *left, const void *right)
{
	const struct gift *a = left, *b = right;
	if (a->time_ms != b->time_ms)
		return a->time_ms > b->time_ms ? -1 : 1;
	return strcmp(a->text, b->text);
}

/* `seen` has the donors of the list as its keys, because several texts may name one. */
static int add_donor(struct donor_roster *out, const char *home, const struct gift *g, json_t *seen,
		     struct fault *f)
{
	struct donor d;
	/* A name that several donors share is listed under each of their numbers. */
	if (donor_find(home, g->text, &d, f) < 0)
		return f->code == FAULT_USAGE ? 0 : -1;
	const char *key = *d.number ? d.number : d.name;
	const bool is_erased = !*d.number && (people_code_size(d.name) || alias_is(d.name));
	if (is_erased || json_object_get(seen, key))
		return 0;
	ARRAY_MORE(out->at, out->count, out->room);
	json_object_set_nocheck(seen, key, json_true());
	d.type = g->type ? g->type : d.type;
	out->at[out->count++] = (struct roster_entry){ d, g->time_ms };
	return 0;
}

static int resolve(struct donor_roster *out, const char *home, json_t *texts, unsigned most,
		   struct fault *f)
{
	struct gift *all = calloc(json_object_size(texts) + 1, sizeof *all);
	size_t count = 0;
	for (void *at = json_object_iter(texts); at; at = json_object_iter_next(texts, at)) {
		struct gift *g = &all[count++];
		g->text = json_object_iter_key(at);
		json_unpack(json_object_iter_value(at), "[I, i]", &g->time_ms, &g->type);
	}
	qsort(all, count, sizeof *all, compare_newest_first);
	json_t *seen = json_object();
	struct private_db *db = private_open(home, PRIVATE_READ, f); /* All queries share it. */
	int rc = db ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < count && out->count < most; i++)
		rc = add_donor(out, home, &all[i], seen, f);
	private_close(db);
	json_decref(seen);
	free(all);
	return rc;
}

int parties_list_donors(struct donor_roster *out, const char *home, unsigned most, bool is_quick,
			struct fault *f)
{
	json_t *texts = json_object();
	*out = (struct donor_roster){ 0 };
	int rc = ask_named(home, is_quick ? 1 : PARTS_MAX, texts, f);
	if (rc == 0)
		rc = unnamed_list_donors(home, is_quick ? most : most * ACTIONS_PER_DONOR, texts,
					 f);
	if (rc == 0)
		rc = resolve(out, home, texts, most, f);
	json_decref(texts);
	return rc;
}
