/* Remembers which events of other members had a name that was erased here, until they have not. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/privacy/erase.h"
#include "cli/core/provenance/provenance.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/private/people.h"

int erase_also_note(const char *home, const struct erase_also *a, struct fault *f)
{
	if (json_array_size(a->also) == 0)
		return 0;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < json_array_size(a->also); i++)
		rc = erased_add(db, json_string_value(json_array_get(a->also, i)), f);
	private_close(db);
	return rc;
}

/* --- who has it --- */

/* One event of a log is enough: its author erases all at once. */
static void add(json_t *list, const char *reference)
{
	const size_t log = (size_t)(strrchr(reference, '/') - reference) + 1;
	const json_t *one;
	size_t i;
	json_array_foreach(list, i, one) {
		if (!strncmp(json_string_value(one), reference, log) &&
		    !strchr(json_string_value(one) + log, '/'))
			return;
	}
	json_array_append_new(list, json_string(reference));
}

void erase_also_take(struct erase_also *a, const Trac__EraseReply *r)
{
	for (size_t i = 0; i < r->n_also; i++)
		add(a->also, r->also[i]);
	for (size_t i = 0; i < r->n_gone; i++)
		add(a->gone, r->gone[i]);
}

void erase_also_clear(struct erase_also *a)
{
	json_decref(a->also);
	json_decref(a->gone);
}

int erase_also_find(const char *home, const char *name, struct erase_also *a, struct fault *f)
{
	Trac__SayersRequest q = TRAC__SAYERS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct client c;
	*a = (struct erase_also){ json_array(), json_array() };
	int rc = client_open(&c, home, f);
	q.name = (char *)name;
	q.has_log = rc == 0;
	request.body_case = TRAC__REQUEST__BODY_SAYERS;
	request.sayers = &q;
	while (rc == 0 && q.has_log) {
		Trac__Reply *r = client_answer(&c, &request, TRAC__REPLY__BODY_SAYERS, f);

		rc = r ? 0 : -1;
		if (rc == 0 && r->sayers->reference)
			add(r->sayers->gone ? a->gone : a->also, r->sayers->reference);
		q.has_log = q.has_index = rc == 0 && r->sayers->has_log;
		q.log = q.has_log ? r->sayers->log : 0;
		q.index = q.has_log ? r->sayers->index : 0;
		unpack_free(r);
	}
	client_close(&c);
	return rc;
}

/* --- whether they have it still --- */

static bool log_has(const Trac__ProvedLog *log, const char *reference)
{
	const char *name = log->origin ? strchr(log->origin, '/') : NULL;
	const char *slash = strrchr(reference, '/');
	if (!name || !slash || strlen(++name) != (size_t)(slash - reference) ||
	    memcmp(name, reference, (size_t)(slash - reference)) != 0)
		return false;
	for (size_t i = 0; i < log->n_entry; i++) {
		if (log->entry[i]->index == strtoull(slash + 1, NULL, 10))
			return true;
	}
	return false;
}

/* Whether the answer about a reference has that very event; else only its copy. */
static bool has_event(const Trac__Bundle *bundle, const char *reference)
{
	for (size_t i = 0; i < bundle->n_log; i++) {
		if (log_has(bundle->log[i], reference))
			return true;
	}
	return false;
}

/* What nobody can tell now counts as there. */
static bool is_left(struct client *c, const char *reference)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	struct query k;
	struct fault ignored;
	lookup.query = (char *)reference;
	const bool left = query_fetch(&k, c, &lookup, &ignored) < 0
			  || has_event(k.view.bundle.message, reference);
	query_clear(&k);
	return left;
}

static void append_reference(void *list, const char *reference)
{
	json_array_append_new(list, json_string(reference));
}

int erase_also_left(const char *home, void (*tell)(void *ctx, const char *reference), void *ctx,
		    struct fault *f)
{
	struct client c;
	if (client_open(&c, home, f) < 0)
		return -1;
	json_t *all = json_array();
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? erased_each(db, append_reference, all, f) : -1;
	for (size_t i = 0; rc == 0 && i < json_array_size(all); i++) {
		const char *reference = json_string_value(json_array_get(all, i));

		if (is_left(&c, reference))
			tell(ctx, reference);
		else
			rc = erased_remove(db, reference, f);
	}
	private_close(db);
	json_decref(all);
	client_close(&c);
	return rc;
}
