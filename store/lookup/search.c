/* Runs the passes of a search, and presents its closure as a result. */
#include <stdlib.h>

#include "proto/base/array.h"
#include "store/lookup/internal.h"

typedef void pass(struct closure *c, struct index *x, struct txn *t);

static void add_registered_terms(struct closure *c, struct index *x, struct txn *t)
{
	closure_add_terms(c, x, t, lookup_terms_exist(t));
}

/* A snapshot may have lists that are not registered yet. */
static void add_all_terms(struct closure *c, struct index *x, struct txn *t)
{
	closure_add_terms(c, x, t, true);
}

static pass *const passes[][5] = {
	[LOOKUP_TO_SHOW] = { closure_run, closure_add_lots, closure_add_media,
			     closure_add_reports },
	[LOOKUP_TO_COUNT] = { closure_run, add_registered_terms, closure_add_disks,
			      closure_add_media },
	[LOOKUP_AT_SNAPSHOT] = { closure_run, add_all_terms, closure_add_disks },
};

void closure_search(struct closure *c, enum lookup_purpose purpose, struct index *x, struct txn *t)
{
	for (pass *const *p = passes[purpose]; *p && (p == passes[purpose] || !c->cut); p++)
		(*p)(c, x, t);
}

struct lookup *lookup_open(enum lookup_purpose purpose, const struct contest *forks)
{
	struct lookup *l = calloc(1, sizeof *l);
	closure_init(&l->closure);
	l->purpose = purpose;
	l->closure.rules = (struct closure_rules){ .without_announced = purpose != LOOKUP_TO_SHOW,
						   .contest = forks };
	return l;
}

void lookup_close(struct lookup *l)
{
	if (!l)
		return;
	closure_clear(&l->closure);
	free(l->event);
	free(l);
}

void lookup_forget(struct lookup *l)
{
	l->closure.shared = (struct shared_serial){ 0 };
}

static void list_identifiers(const struct closure *c, struct lookup_identifiers *out)
{
	out->joining = out->count = 0;
	for (unsigned i = 0; i < (c->own > 0 ? c->own_wanted : c->wanted_count); i++) {
		out->joining |= (uint64_t)c->wanted[i].joins << i;
		if (c->wanted[i].joins && !c->wanted[i].is_shared)
			out->at[out->count++] = &c->wanted[i].ident;
	}
	out->shared_serial = closure_shared_serial(c);
}

static void list_events(struct lookup *l)
{
	const struct closure *c = &l->closure;
	for (unsigned i = 0; i < c->count; i++) {
		const struct closure_event *e = &c->tied[i];
		ARRAY_MORE(l->event, i, l->room);
		l->event[i] = (struct lookup_event){ e->at, e->event, e->shown || e->is_foreign,
						     e->alone, e->names };
	}
}

void lookup_run(struct lookup *l, struct index *x, struct txn *t, const struct lookup_query *q,
		struct lookup_result *out)
{
	struct closure *c = &l->closure;
	closure_reset(c);
	c->rules.stop = q->is_too_large;
	c->rules.stop_ctx = q->context;
	if (q->event)
		closure_add(c, t, q->at, q->event);
	closure_search(c, l->purpose, x, t);
	list_events(l);
	out->event = l->event;
	out->own_count = closure_own(c);
	out->disk_count = c->judged;
	out->count = c->count;
	out->limit = !c->cut ? LOOKUP_COMPLETE : c->is_stopped ? LOOKUP_KNOWN_LARGE : LOOKUP_CUT;
	list_identifiers(c, &out->identifiers);
	out->large_disk = *c->large.value ? &c->large : NULL;
	out->crowded_id = *c->crowded.value ? &c->crowded : NULL;
	out->forks = c->rules.contest;
	out->reads = CLOSURE_LOOKS_MAX - c->looks;
}
