/* Collects the facts of the public directory: the member log, listings, and the last activity. */
#include "daemon/answer/web.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/html.h"
#include "daemon/upkeep/listings.h"
#include "proto/event/commune.h"
#include "store/derived/coverage.h"

static void describe_workshop(const struct node *n, struct txn *t, const struct member *m,
			      struct facts_entry *e)
{
	const int64_t now_ms = clock_wall_ms(), last_ms = coverage_last_recorded(t, m, NULL);
	const Trac__Listing *l = listing_of(n, m);
	snprintf(e->title, sizeof e->title, "%s", *m->title ? m->title : m->name);
	snprintf(e->commune, sizeof e->commune, "%s", m->commune);
	commune_department(m->commune, e->department);
	e->is_active = last_ms > now_ms - FACTS_SILENT_MS;
	if (last_ms > 0)
		e->last_month = (uint16_t)month_of(last_ms < now_ms ? last_ms : now_ms);
	if (l) {
		snprintf(e->contact, sizeof e->contact, "%s", l->contact);
		snprintf(e->hours, sizeof e->hours, "%s", l->hours);
		e->accepts = (uint16_t)l->accepts;
	}
}

int page_directory_facts(struct node *n, struct buffer *out, struct fault *f)
{
	const unsigned members = registry_count(n->registry);
	const struct member *self = registry_by_name(n->registry, n->settings.member);
	struct facts_directory d = { .entry = calloc(members + 1, sizeof *d.entry) };
	if (!d.entry)
		return fault_set(f, FAULT_FULL, "not enough memory for the workshops");
	if (self && *self->region)
		snprintf(d.region, sizeof d.region, "R%s", self->region);
	struct txn *t = txn_begin(n->store, false, f);
	for (unsigned i = 0; t && i < members && d.count < FACTS_WORKSHOPS_MAX; i++) {
		const struct member *m = registry_member(n->registry, i);
		if (m->role == TRAC__ROLE__WORKSHOP && member_may_link(m))
			describe_workshop(n, t, m, &d.entry[d.count++]);
	}
	if (t)
		facts_directory_write(&d, out);
	txn_abort(t);
	free(d.entry);
	return t ? 0 : -1;
}
