/* Asks for the stock of the network, and orders the workshops by their distance. */
#include "cli/workshop/requests/requests.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/indicators/indicators.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/neighbours.h"
#include "proto/wire/unpack.h"

static bool is_offline(const char *home)
{
	struct fault ignored;
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, &ignored);
	const bool is = !r || !r->status->nodes;
	unpack_free(r);
	return is;
}

static void ask_network(struct nearby *n)
{
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__GroupBy type = TRAC__GROUP_BY__BY_TYPE;
	char *id = "I28";
	struct fault ignored; /* the caller only tells that there is no answer */
	q.has_by = true;
	q.by = TRAC__GROUP_BY__BY_STRUCTURE;
	q.n_then_by = q.n_figure = 1;
	q.then_by = &type;
	q.figure = &id;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &q;
	n->was_asked = true;
	n->stock = client_ask_once(n->home, &request, TRAC__REPLY__BODY_INDICATORS, &ignored);
	if (n->stock)
		n->members = client_ask_plain(n->home, TRAC__REQUEST__BODY_MEMBERS,
					      TRAC__REPLY__BODY_MEMBERS, &ignored);
}

static void read_stock(const Trac__IndicatorReply *r, int device_type, struct supplier *s)
{
	char group[MEMBER_NAME_MAX + 40];
	snprintf(group, sizeof group, "%s%c%s", s->member, GROUP_SEPARATOR,
		 word_of(&trac__device_type__descriptor, device_type, false));
	for (size_t i = 0; i < r->n_figure; i++) {
		if (r->figure[i]->group && !strcmp(r->figure[i]->group, group))
			s->count = r->figure[i]->numerator;
	}
	for (size_t i = 0; s->count && i < r->n_supplier; i++) {
		const Trac__Supplier *one = r->supplier[i];
		if (!one->member || strcmp(one->member, s->member) != 0)
			continue;
		s->contact = one->contact ? one->contact : "";
		s->counted_ms = one->recorded_ms;
	}
}

/* Inserts a supplier in order, and returns the new length of the list. */
static int insert(struct supplier list[NEARBY_MAX], int count, const struct supplier *s)
{
	int at = count;
	for (; at > 0
	       && (s->distance != list[at - 1].distance ? s->distance < list[at - 1].distance
							: s->count > list[at - 1].count);
	     at--) {
		if (at < NEARBY_MAX)
			list[at] = list[at - 1];
	}
	if (at < NEARBY_MAX)
		list[at] = *s;
	return count < NEARBY_MAX ? count + 1 : count;
}

int nearby_find(struct nearby *n, int device_type, struct supplier out[NEARBY_MAX])
{
	char self[MEMBER_NAME_MAX + 1], commune[COMMUNE_SIZE + 1], here[4];
	struct distances distances;
	int count = 0;
	if (!n->was_asked)
		ask_network(n);
	if (!n->members)
		return -1;
	home_member(n->home, self);
	home_commune(n->home, commune);
	commune_department(commune, here);
	distances_measure(here, &distances);
	for (size_t i = 0; i < n->members->members->n_member; i++) {
		const Trac__MemberRow *row = n->members->members->member[i];
		const Trac__Member *m = row->member;
		if (!m || !m->name || row->revoked || !strcmp(m->name, self))
			continue;
		struct supplier s = { .member = m->name, .contact = "" };
		s.title = m->title && *m->title ? m->title : m->name;
		read_stock(n->stock->indicators, device_type, &s);
		commune_department(m->commune ? m->commune : "", s.department);
		s.distance = distances_get(&distances, s.department);
		count = s.count ? insert(out, count, &s) : count;
	}
	/* A node that keeps all logs counts by itself, but its copies may be old. */
	return count || !is_offline(n->home) ? count : -1;
}

void nearby_clear(struct nearby *n)
{
	unpack_free(n->stock);
	unpack_free(n->members);
}
