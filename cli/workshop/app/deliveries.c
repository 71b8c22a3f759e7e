/* Compares the recent announcements with what has arrived, and finds the incoming shipments. */
#include "cli/workshop/app/deliveries.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
#include "proto/device/device.h"
#include "proto/members/member.h"

#define RECENT_MS (60 * 86400 * INT64_C(1000))
#define NEWEST_LOTS 6

bool delivery_awaits(const struct lot_row *row)
{
	return row->match == LOT_MISSING && !row->is_given_up;
}

/* Returns the number of devices that no other delivery has: a donor and its lot have the same. */
static unsigned add_missing(struct deliveries *all, const struct lot *l, const char *title)
{
	unsigned added = 0;
	for (const struct lot_row *row = l->row; row < l->row + l->count; row++) {
		const char *device = row->announced.value;
		if (delivery_awaits(row) && !json_object_get(all->missing, device))
			added += json_object_set_new(all->missing, device, json_string(title)) == 0;
	}
	return added;
}

static void add_delivery(struct deliveries *all, const char *home, const struct lot_name *name)
{
	const struct lot_choice choice = { .lot = name->is_donor ? NULL : name->name,
					   .donor = name->is_donor ? name->name : NULL };
	struct delivery *d = &all->at[all->count];
	struct lot_report r;
	struct fault ignored;
	if (!name->is_donor || !donors_name(home, name->name, d->title))
		snprintf(d->title, sizeof d->title, "%s", name->name);
	if (lot_report_ask(&r, home, &choice, &ignored) == 0) {
		d->name = *name;
		d->missing = add_missing(all, &r.lot, d->title);
		/* A donor's earlier or unannounced devices are no part of this delivery. */
		d->arrived = r.lot.number[LOT_ARRIVED] + r.lot.number[LOT_MISMATCH];
		d->has_begun = name->is_donor ? d->arrived > 0 : lot_report_received(&r) > 0;
		all->count += d->missing > 0;
	} else {
		all->has_more = true;
	}
	lot_report_clear(&r);
}

int deliveries_find(struct deliveries *all, const char *home, struct fault *f)
{
	const int64_t since_ms = clock_now_ms() - RECENT_MS;
	struct lot_names l;
	*all = (struct deliveries){ .missing = json_object() };
	const int rc = lot_recent_ask(&l, home, NEWEST_LOTS, f);
	unsigned announced = 0;
	/* Lots come first, so that a device is listed under its lot and not under its donor. */
	for (int donors = 0; rc == 0 && donors <= 1; donors++) {
		for (unsigned i = 0; i < l.count && l.at[i].time_ms > since_ms; i++) {
			if (l.at[i].is_donor == donors && !l.at[i].is_unannounced
			    && ++announced <= DELIVERIES_MAX)
				add_delivery(all, home, &l.at[i]);
		}
	}
	all->has_more |= announced > DELIVERIES_MAX;
	free(l.at);
	return rc;
}

static void add_shipped(json_t *shipments, const char *member, const struct view *v,
			const char *device)
{
	if (!json_object_get(shipments, member))
		json_object_set_new(shipments, member,
				    json_pack("{s:s, s:[]}", "title", member_title(v, member),
					      "devices"));
	json_array_append_new(json_object_get(json_object_get(shipments, member), "devices"),
			      json_string(device));
}

static void add_shipment(struct deliveries *all, const struct view *v, const struct member *self,
			 const struct life *l)
{
	bool is_refused;
	const struct life_line *sent = life_limbo(l, &is_refused);
	const char *to = sent ? sent->input->event->transfer_sent->recipient : NULL;
	if (!to || is_refused || life_ident(l) < 0)
		return;
	const char *device = l->ident[life_ident(l)].value, *sender = sent->input->author;
	const bool is_missing = life_is_reported_missing(l);
	if (member_is_named(self, to) && !is_missing) {
		json_object_set_new(all->missing, device, json_string(member_title(v, sender)));
		add_shipped(all->incoming, sender, v, device);
	} else if (!strcmp(sender, self->name) && registry_by_name(v->bundle.registry, to)) {
		add_shipped(is_missing ? all->strayed : all->outgoing, to, v, device);
	}
}

void deliveries_add_shipments(struct deliveries *all, const char *home)
{
	char name[MEMBER_NAME_MAX + 1];
	struct query k;
	if (home_is_standalone(home))
		return;
	home_member(home, name);
	const bool is_read = limbo_ask(&k, home, &(struct fault){}) == 0;
	const struct member *self = is_read ? registry_by_name(k.view.bundle.registry, name) : NULL;
	all->incoming = json_object();
	all->outgoing = json_object();
	all->strayed = json_object();
	all->has_more |= !is_read || k.view.bundle.message->cut;
	for (unsigned i = 0; self && i < k.view.lives.count; i++)
		add_shipment(all, &k.view, self, &k.view.lives.life[i]);
	query_clear(&k);
}

void deliveries_clear(struct deliveries *all)
{
	json_decref(all->missing);
	json_decref(all->incoming);
	json_decref(all->outgoing);
	json_decref(all->strayed);
}
