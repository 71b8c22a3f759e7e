/* Collects the devices of a donor. Events may name it by its number, its names or its code, and the
 * arrivals of earlier versions not at all (unnamed.c). */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/parties/internal.h"
#include "cli/core/provenance/provenance.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/redaction/erases.h"

#define SOURCE_ACTIONS UINT_MAX

struct collection {
	struct donations *out;
	const char *home;
	unsigned source;
	int64_t typed_ms; /* the time of the event from which the donor's type was read */
	char member[MEMBER_NAME_MAX + 1];
	json_t *known;   /* keys: the devices of earlier sources, with the entry of their arrival */
	json_t *entries; /* keys: these entries alone */
	json_t *arrivals; /* keys: the same for the arrivals of the actions */
	json_t *devices;  /* keys: the devices of these arrivals */
};

static int64_t civil_ms(const struct life_line *line)
{
	return line->input->event->time_ms + event_zone(line->input->event) * INT64_C(60000);
}

static const char *entry_name(const struct life_line *line, char out[REFERENCE_MAX])
{
	member_reference(line->input->author, line->input->epoch, line->input->index, out);
	return out;
}

/* `first` is the arrival, or else the announcement. */
static void add_row(struct collection *c, struct donor_row *row, const struct life_line *first)
{
	struct donations *d = c->out;
	char key[TEXT_MAX + 1 + REFERENCE_MAX], entry[REFERENCE_MAX];
	snprintf(key, sizeof key, "%s %s", row->device, entry_name(first, entry));
	if (c->source == SOURCE_ACTIONS) {
		if (!json_object_get(c->arrivals, entry))
			return;
		row->is_in_year = line_year(first) == d->year;
	}
	memcpy(row->entry, entry, sizeof entry);
	row->day_ms = civil_ms(first);
	if (!row->listed_ms)
		row->listed_ms = row->day_ms;
	row->source = c->source;
	if (json_object_get(c->known, key))
		return;
	if (event_donor_type(first->input->event) && row->day_ms >= c->typed_ms) {
		d->donor.type = (int)event_donor_type(first->input->event);
		c->typed_ms = row->day_ms;
	}
	json_object_set_nocheck(c->known, key, json_true());
	json_object_set_nocheck(c->entries, entry, json_true());
	ARRAY_MORE(d->at, d->count, d->room);
	d->at[d->count++] = *row;
}

/* Reads the lot and the donor's type, and returns the arrival, or else the announcement. */
static const struct life_line *read_origin(const struct life *l, const struct donor_device *d,
					   struct donor_row *row, int *type)
{
	/* The announcement of a missing device may be for a cycle that has not begun. */
	const bool is_next = d->state <= STATE_COLLECTED
			     && l->cycle[d->cycle].fate > STATE_COLLECTED;
	const struct device_origin o = life_origin(l, d->cycle + is_next);
	const struct life_line *received = life_find_first(l, d->cycle, EVENT_KIND(RECEIVED));
	row->is_expected_again = is_next;
	if (o.announcement || d->announcement)
		row->listed_ms = civil_ms(o.announcement ? o.announcement : d->announcement);
	snprintf(row->lot, sizeof row->lot, "%s", o.lot ? o.lot : "");
	if (!*type && o.donor)
		*type = (int)o.donor_type;
	/* An action records the reception, even of a device that was collected before. */
	if (received && !is_next && event_is_donation(received->input->event))
		return received;
	return o.arrival ? o.arrival : o.announcement;
}

static void add_device(struct collection *c, const struct donation *year,
		       const struct donor_device *d)
{
	const struct life *l = &year->lives->life[d->life];
	const struct life_input *named = life_identified(l);
	const char *brand = NULL, *model = NULL;
	struct donor_row row = {
		.summary = donor_summary(year, d),
		.trouble = d->trouble,
		.locks = d->locks,
		.has_arrived = d->fate != DONOR_NOT_ARRIVED,
		.is_given_up = life_is_given_up(l),
		.is_in_year = d->is_in_year,
		.is_current = d->cycle + 1 == l->cycle_count,
	};
	if (named)
		event_model(named->event, &brand, &model);
	snprintf(row.device, sizeof row.device, "%s", d->name);
	snprintf(row.model, sizeof row.model, "%s", model ? model : "");
	const struct life_line *first = read_origin(l, d, &row, &c->out->donor.type);
	add_row(c, &row, first ? first : l->line);
}

static void add_disk(struct collection *c, const struct donor_loose *disk)
{
	const char *lot = disk->arrival->input->event->lot;
	struct donor_row row = {
		.summary = donor_loose_summary(disk),
		.trouble = disk->trouble,
		.has_arrived = true,
		.is_in_year = disk->is_in_year,
		.is_current = true,
	};
	snprintf(row.device, sizeof row.device, "%s", disk->part->said);
	snprintf(row.lot, sizeof row.lot, "%s", lot ? lot : "");
	add_row(c, &row, disk->arrival);
}

static void add_list(struct donations *d, const struct announcement *a)
{
	const char *lot = a->line->input->event->lot;
	ARRAY_MORE(d->list, d->list_count, d->list_room);
	struct donor_row *row = &d->list[d->list_count++];
	*row = (struct donor_row){ .listed_ms = civil_ms(a->line),
				   .summary.announced = a->unfilled };
	snprintf(row->lot, sizeof row->lot, "%s", lot ? lot : "");
	entry_name(a->line, row->entry);
}

static void add_view(struct collection *c, const struct view *v, struct donor_choice choice)
{
	struct donation all;
	choice.year = c->out->year;
	choice.keeps_other_years = true;
	choice.workshop = c->member;
	donor_collect(&v->lives, &v->parts, &choice, &all);
	for (unsigned i = 0; i < all.count + all.absent; i++)
		add_device(c, &all, &all.device[i]);
	for (unsigned i = 0; i < all.loose_count; i++)
		add_disk(c, &all.loose[i]);
	for (unsigned i = 0; i < all.list_count; i++) {
		if (all.list[i].unfilled)
			add_list(c->out, &all.list[i]);
	}
	const struct donor_summary unlisted = donor_summary(&all, NULL);
	donor_summary_add(&c->out->unlisted, &unlisted);
	c->out->is_cut |= v->bundle.message->cut;
	reach_add(&c->out->reach, &v->reach);
	donor_clear(&all);
}

/* Keeps `key` only while one source has all devices of the year. */
static void note_key(struct collection *c, const char *key)
{
	struct donations *d = c->out;
	bool has_own = false, has_others = false;
	for (unsigned i = 0; i < d->count; i++) {
		has_own |= d->at[i].is_in_year && d->at[i].source == c->source;
		has_others |= d->at[i].is_in_year && d->at[i].source != c->source;
	}
	if (has_own || c->source == 0)
		snprintf(d->key, sizeof d->key, "%s", has_others ? "" : key);
}

static int add_events(struct collection *c, const char *key, struct fault *f)
{
	struct query k;
	if (strlen(key) > TEXT_MAX)
		return 0;
	int rc = query_ask(&k, c->home, key, TRAC__LOOKUP_SCOPE__LOOKUP_DONOR, f);
	if (rc == 0)
		add_view(c, &k.view, (struct donor_choice){ .donor = key });
	query_clear(&k);
	note_key(c, key);
	c->source++;
	return rc;
}

/* Events contain a private donor as a code of the address book. */
static int add_named_events(struct collection *c, const char *name, struct fault *f)
{
	struct people book;
	people_open(&book, c->home);
	const struct people_row *one = people_find(&book, name);
	const unsigned before = c->out->count;
	int rc = add_events(c, name, f);
	c->out->is_named_by_text |= c->out->count > before && !strcmp(name, c->out->donor.name);
	if (rc == 0 && one && strcmp(one->code, PEOPLE_NOBODY) != 0)
		rc = add_events(c, one->code, f);
	people_close(&book);
	return rc;
}

static int note_arrival(void *ctx, const char *device, const struct life_line *line,
			struct fault *f)
{
	(void)f;
	struct collection *c = ctx;
	char entry[REFERENCE_MAX];
	json_object_set_nocheck(c->arrivals, entry_name(line, entry), json_true());
	json_object_set_nocheck(c->devices, device, json_true());
	return 0;
}

static int add_actions(struct collection *c, struct fault *f)
{
	char *device[LOOKUP_LIST_MAX];
	struct donor_choice choice = { .donor = "", .device = device };
	int rc = 0;
	c->source = SOURCE_ACTIONS;
	for (void *at = json_object_iter(c->devices); rc == 0 && at;) {
		struct query k;
		device[choice.device_count++] = (char *)json_object_iter_key(at);
		at = json_object_iter_next(c->devices, at);
		if (at && choice.device_count < LOOKUP_LIST_MAX)
			continue;
		rc = query_run(&k,
			       &(struct query_request){ .home = c->home,
							.list = device,
							.count = choice.device_count },
			       f);
		if (rc == 0)
			add_view(c, &k.view, choice);
		query_clear(&k);
		choice.device_count = 0;
	}
	note_key(c, "");
	return rc;
}

int donations_ask(struct donations *d, const char *home, const struct donor *donor, unsigned year,
		  struct fault *f)
{
	struct collection c = { .out = d,
				.home = home,
				.known = json_object(),
				.entries = json_object(),
				.arrivals = json_object(),
				.devices = json_object() };
	struct donor_names names;
	*d = (struct donations){ .donor = *donor, .year = year };
	home_member(home, c.member);
	int rc = donor_list_names(home, donor, &names, f);
	if (rc == 0 && *donor->number)
		rc = add_events(&c, donor->number, f);
	for (unsigned i = 0; rc == 0 && i < names.count; i++)
		rc = add_named_events(&c, names.name[i], f) < 0
			     ? -1
			     : unnamed_each_arrival(home, names.name[i], c.entries, note_arrival,
						    &c, f);
	if (rc == 0)
		rc = add_actions(&c, f);
	json_decref(c.known);
	json_decref(c.entries);
	json_decref(c.arrivals);
	json_decref(c.devices);
	return rc;
}

void donations_clear(struct donations *d)
{
	free(d->at);
	free(d->list);
	*d = (struct donations){ 0 };
}
