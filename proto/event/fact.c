/* What an event says about disks and parts. */
#include "proto/event/fact.h"

#include <stdio.h>
#include <string.h>

#include "proto/base/hashtable.h"
#include "proto/event/wipe.h"

struct facts {
	const Trac__Event *event;
	unsigned count;
	struct fact *out;          /* FACTS_MAX */
};

static void tell_medium(struct facts *t, enum fact_kind kind, const Trac__Medium *m)
{
	if (t->count < FACTS_MAX)
		t->out[t->count++] = (struct fact){
			.kind = kind, .medium = m, .event = t->event };
}

static void tell_part(struct facts *t, enum fact_kind kind, const Trac__Part *p)
{
	if (p && t->count < FACTS_MAX)
		t->out[t->count++] = (struct fact){
			.kind = kind, .part = p, .event = t->event };
}

static void tell_identified(struct facts *t, const Trac__Identified *b)
{
	if (b->no_medium && b->n_medium == 0)
		tell_medium(t, FACT_EMPTY, NULL);
	/* events that passed event_checked() have no more; foreign ones may */
	for (size_t i = 0; i < b->n_medium && i < EVENT_LIST_MAX; i++)
		tell_medium(t, FACT_SEEN, b->medium[i]);
	for (size_t i = 0; i < b->n_part && i < EVENT_LIST_MAX; i++)
		tell_part(t, FACT_SEEN, b->part[i]);
}

Trac__PartOrigin event_part_origin(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_UPGRADED)
		return e->upgraded->part;
	return e->body_case == TRAC__EVENT__BODY_REPAIRED
		? e->repaired->part : TRAC__PART_ORIGIN__PART_ORIGIN_UNSPECIFIED;
}

static enum fact_kind came_in(Trac__PartOrigin origin)
{
	return origin == TRAC__PART_ORIGIN__PART_NEW ? FACT_NEW : FACT_USED;
}

static void tell_dismantled(struct facts *t, const Trac__Dismantled *b)
{
	for (size_t i = 0; i < b->n_medium && i < EVENT_LIST_MAX; i++)
		tell_medium(t, FACT_TAKEN, b->medium[i]);
	for (size_t i = 0; i < b->n_recovered && i < EVENT_LIST_MAX; i++)
		tell_part(t, FACT_TAKEN, b->recovered[i]);
}

/* A disk that is installed without a description is a disk all the same. */
static void tell_installed(struct facts *t, Trac__PartOrigin origin, const Trac__Part *p,
			   bool is_disk)
{
	tell_part(t, came_in(origin), p);
	if (p && p->component == TRAC__COMPONENT__DISK)
		return;
	if (is_disk)
		tell_medium(t, came_in(origin), NULL);
}

static void tell_upgraded(struct facts *t, const Trac__Upgraded *b)
{
	tell_part(t, FACT_TAKEN, b->removed);
	tell_installed(t, b->part, b->installed,
		       b->component == TRAC__COMPONENT__DISK && !b->medium);
	if (b->medium)
		tell_medium(t, came_in(b->part), b->medium);
}

unsigned event_facts(const Trac__Event *e, struct fact out[FACTS_MAX])
{
	struct facts t = { .event = e, .out = out };
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED) {
		tell_identified(&t, e->identified);
	} else if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED) {
		tell_medium(&t, erasure_succeeded(e->data_erased) ? FACT_ERASED : FACT_FAILED,
			    e->data_erased->medium);
	} else if (e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED) {
		tell_medium(&t, FACT_TAKEN, e->medium_removed->medium);
	} else if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED) {
		bool done = e->medium_destroyed->result == TRAC__OUTCOME__SUCCESS;
		tell_medium(&t, done ? FACT_DESTROYED : FACT_FAILED, e->medium_destroyed->medium);
	} else if (e->body_case == TRAC__EVENT__BODY_MEDIUM_RECEIVED) {
		tell_medium(&t, FACT_CAME, e->medium_received->medium);
	} else if (e->body_case == TRAC__EVENT__BODY_REPAIRED) {
		tell_part(&t, FACT_TAKEN, e->repaired->removed);
		tell_installed(&t, e->repaired->part, e->repaired->installed,
			       e->repaired->operation == TRAC__FUNCTION__STORAGE
			       && e->repaired->has_part);
	} else if (e->body_case == TRAC__EVENT__BODY_UPGRADED) {
		tell_upgraded(&t, e->upgraded);
	} else if (e->body_case == TRAC__EVENT__BODY_DISMANTLED) {
		tell_dismantled(&t, e->dismantled);
	}
	for (unsigned i = 0; i < t.count; i++)
		out[i].position = i;
	return t.count;
}

bool fact_is_about_disk(const struct fact *f)
{
	return !f->part || f->part->component == TRAC__COMPONENT__DISK;
}

bool fact_is_fitting(const struct fact *f)
{
	return f->kind == FACT_USED || f->kind == FACT_NEW;
}

bool fact_shows_disk_intact(const struct fact *f)
{
	return f->kind != FACT_DESTROYED && f->kind != FACT_TAKEN;
}

bool fact_is_good_news(const struct fact *f)
{
	return f->kind == FACT_ERASED || f->kind == FACT_DESTROYED || f->kind == FACT_TAKEN
	       || f->kind == FACT_EMPTY;
}

const Trac__Medium *event_medium(const Trac__Event *e)
{
	static const Trac__Medium undescribed = TRAC__MEDIUM__INIT;
	const Trac__Medium *m;
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		m = e->data_erased->medium;
	else if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		m = e->medium_destroyed->medium;
	else if (e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED)
		m = e->medium_removed->medium;
	else
		return NULL;
	return m ? m : &undescribed;
}

bool event_returns_disk(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED
	       && e->medium_removed->destination == TRAC__MEDIUM_DESTINATION__BACK_TO_DONOR;
}

bool event_fills_empty_device(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_UPGRADED && e->upgraded->has_before_bytes
	       && e->upgraded->before_bytes == 0;
}

Trac__DeviceType event_device_type(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		return e->received->device_type;
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		return e->identified->device_type;
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return e->donation_announced->device_type;
	return TRAC__DEVICE_TYPE__DEVICE_UNSPECIFIED;
}

bool medium_cites_entry(const Trac__Medium *m)
{
	return m && (m->original || m->has_entry);
}

void wwn_write_other_disk(uint64_t seed, char out[TEXT_MAX + 1])
{
	const uint64_t hash = hash_number(seed);
	/* The letters keep the filter for names from taking the digits for a telephone number. */
	snprintf(out, TEXT_MAX + 1, WWN_OTHER_DISK "%05uX%05uX%05u", (uint16_t)hash,
		 (uint16_t)(hash >> 16), (uint16_t)(hash >> 32));
}

static bool has_wwn_prefix(const Trac__Medium *m, const char *prefix)
{
	return m && m->wwn && !strncmp(m->wwn, prefix, strlen(prefix));
}

bool medium_is_other_disk(const Trac__Medium *m)
{
	return has_wwn_prefix(m, WWN_OTHER_DISK);
}

const char *medium_wwn(const Trac__Medium *m)
{
	if (!m || has_wwn_prefix(m, WWN_PLACEHOLDER) || medium_is_other_disk(m))
		return NULL;
	return m->wwn;
}

bool medium_is_flash(Trac__MediumType t)
{
	return t == TRAC__MEDIUM_TYPE__SSD || t == TRAC__MEDIUM_TYPE__NVME
	       || t == TRAC__MEDIUM_TYPE__EMMC || t == TRAC__MEDIUM_TYPE__FLASH;
}

bool size_agrees(uint64_t a, uint64_t b)
{
	return (a > b ? a - b : b - a) <= (a > b ? a : b) / 8;
}
