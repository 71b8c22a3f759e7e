/*
 * Announcements that raise the sensitivity of the data, which decides whether a device is ready.
 * The stock and the indicators read nothing else from them. The announcement of one device is an
 * event of that device. A list of several devices is only shown in the closure of each.
 */
#include "store/derived/closure.h"

#include <string.h>

#include "proto/event/keys.h"
#include "proto/wire/unpack.h"

/* Limits chains of corrections, which may be circular. */
#define CORRECTIONS_MAX 16
/* This many events with a listed identifier are visited. */
#define VISITS_MAX 64

static bool is_sensitive_list(const Trac__Event *e)
{
	return event_is_mere_announcement(e) && event_sensitivity(e) > TRAC__SENSITIVITY__STANDARD;
}

/* --- from a device to its lists --- */

static bool is_only_sensitive(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    || event_sensitivity(e) <= TRAC__SENSITIVITY__STANDARD)
		return false;
	Trac__Event standard = *e;
	Trac__DonationAnnounced body = *e->donation_announced;
	body.sensitivity = TRAC__SENSITIVITY__STANDARD;
	standard.donation_announced = &body;
	return event_is_mere_announcement(&standard);
}

/* The event lies in one arena, so its fields need not be freed. */
static void keep_only_sensitivity(Trac__Event *e)
{
	const Trac__DonationAnnounced stated = *e->donation_announced;
	trac__donation_announced__init(e->donation_announced);
	e->donation_announced->has_sensitivity = true;
	e->donation_announced->sensitivity = stated.sensitivity;
	e->donation_announced->n_announced = stated.n_announced;
	e->donation_announced->announced = stated.announced;
	e->lot = e->agreement = NULL;
}

static bool is_wanted_value(const struct closure *c, const Trac__Identifier *listed)
{
	struct ident id;
	ident_normalise(listed, &id);
	for (unsigned i = 0; i < c->wanted_count; i++) {
		if (strcmp(c->wanted[i].ident.value, id.value) == 0)
			return true;
	}
	return false;
}

/* Each other device of a list would get a history, and a list may have hundreds. */
static void drop_other_devices(const struct closure *c, Trac__Event *list)
{
	Trac__DonationAnnounced *b = list->donation_announced;
	size_t kept = 0;
	for (size_t i = 0; i < b->n_announced && i < EVENT_LIST_MAX; i++) {
		if (is_wanted_value(c, b->announced[i]))
			b->announced[kept++] = b->announced[i];
	}
	b->n_announced = kept;
	list->n_device = 0;
}

static void show_lists(struct closure *c, struct index *x, struct txn *t, const char *value)
{
	const uint64_t prefix = key_prefix(index_store(x), KEY_ANNOUNCED, value, strlen(value));
	struct candidates found;
	struct position at;
	candidates_begin(&found, x, t, KEY_ANNOUNCED, prefix, 0);
	while (c->looks > 0 && !c->cut && !c->failed && candidates_next(&found, &at)) {
		Trac__Event *e = closure_read(c, t, at);
		c->looks--;
		if (!e || !is_sensitive_list(e)) {
			unpack_free(e);
			continue;
		}
		drop_other_devices(c, e);
		closure_show(c, at, e);
	}
	c->cut = c->cut || found.cut || c->looks == 0;
	candidates_end(&found);
}

void closure_add_sensitivity(struct closure *c, struct index *x, struct txn *t, bool with_lists)
{
	const unsigned count = c->count;
	for (unsigned i = 0; with_lists && i < c->wanted_count; i++) {
		if (c->wanted[i].joins && !c->wanted[i].is_shared)
			show_lists(c, x, t, c->wanted[i].ident.value);
	}
	if (c->count > count)
		closure_run(c, x, t); /* This adds their corrections. */
	for (unsigned i = 0; i < c->count; i++) {
		if (is_only_sensitive(c->tied[i].event))
			keep_only_sensitivity(c->tied[i].event);
	}
}

/* --- from a list to its devices --- */

Trac__Event *sensitive_list_find(struct index *x, struct txn *t, struct position *at)
{
	Trac__Event *e = event_at(t, *at);
	for (unsigned i = 0; e && e->body_case == TRAC__EVENT__BODY_CORRECTED; i++) {
		const ProtobufCBinaryData *id = &e->corrected->target;
		const bool has_target = i < CORRECTIONS_MAX && id->len == EVENT_ID_SIZE
					&& index_find(x, t, KEY_EVENT, id->data, id->len, at, 1);
		unpack_free(e);
		e = has_target ? event_at(t, *at) : NULL;
	}
	if (e && is_sensitive_list(e))
		return e;
	unpack_free(e);
	return NULL;
}

struct listed_walk {
	struct index *index;
	struct txn *txn;
	listed_visit *visit;
	void *ctx;
	int rc;
};

static int visit_listed(void *ctx, const struct ident *id, enum mention how)
{
	struct listed_walk *w = ctx;
	struct position at[VISITS_MAX] = { 0 };
	if (how != MENTION_ANNOUNCED)
		return 0;
	const unsigned count = index_find(w->index, w->txn, KEY_VALUE, id->value, strlen(id->value),
					  at, VISITS_MAX);
	for (unsigned i = 0; w->rc == 0 && i < count && i < VISITS_MAX && at[i].log; i++)
		w->rc = w->visit(w->ctx, at[i]);
	return w->rc;
}

int sensitive_list_visit(struct index *x, struct txn *t, const Trac__Event *list, uint32_t log,
			 listed_visit *visit, void *ctx)
{
	struct listed_walk w = { x, t, visit, ctx, 0 };
	entry_mentions(list, t, log, visit_listed, &w);
	return w.rc;
}
