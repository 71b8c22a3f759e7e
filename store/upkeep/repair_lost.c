/*
 * Handles own entries that are lost for good. Any of them may have been a failed wipe, so the
 * successful wipes of the devices that they may concern are followed by a failure. A person undoes
 * it after checking the disk. The result is ordinary events, which every reader understands.
 */
#include <stdio.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/fact.h"
#include "proto/event/wipe.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"
#include "store/log/log.h"
#include "store/upkeep/repair_internal.h"

#define TOOL "trac store repair"
/* An identifier with more damaged characters is unlikely to be valid text. */
#define DAMAGED_CHARACTERS_MAX 2

/* Appends an event, with an id that depends on the time of the repair. */
static void append(struct repairing *p, struct txn *t, uint32_t log, Trac__Event e)
{
	uint8_t seed[16], bytes[ENTRY_SIZE_MAX];
	struct hash id;
	put_u64(seed, (uint64_t)p->r->now_ms);
	put_u64(seed + 8, p->written);
	hash_bytes(seed, sizeof seed, &id);
	memcpy(id.b, seed + 2, 6); /* Ids begin with their time. */
	e.has_id = e.has_recorded_ms = true;
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id.b };
	e.recorded_ms = p->r->now_ms;
	log_append(t, log, &(struct span){ bytes, trac__event__pack(&e, bytes) }, 1, NULL);
	p->written++;
}

/* --- what a lost entry may concern --- */

static void add_identifier(struct lost_entries *lost, const char *value)
{
	if (lost->count == sizeof lost->identifier / sizeof *lost->identifier
	    || (value && !text_is_clean(value, strlen(value))))
		lost->concerns_all = true;
	else if (value)
		snprintf(lost->identifier[lost->count++], TEXT_MAX + 1, "%s", value);
}

static void note_identifiers(struct span damaged, struct lost_entries *lost)
{
	Trac__Event *e = event_open(damaged, &(struct fault){ 0 });
	const Trac__Medium *disk = e ? event_medium(e) : NULL;
	lost->concerns_all |= !e || e->n_device == 0;
	for (size_t i = 0; e && i < e->n_device; i++)
		add_identifier(lost, e->device[i]->value);
	if (disk)
		add_identifier(lost, disk->serial);
	unpack_free(e);
}

void lost_replace(struct repairing *p, struct txn *t, uint32_t log, struct span damaged,
		  struct lost_entries *lost)
{
	uint8_t nothing[EVENT_ID_SIZE] = { 0 };
	Trac__Corrected body = TRAC__CORRECTED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	body.has_target = body.has_reason = e.has_time_ms = e.has_zone_minutes = true;
	body.target = (ProtobufCBinaryData){ sizeof nothing, nothing };
	body.reason = TRAC__CORRECTION_REASON__INCORRECT_DATA;
	e.time_ms = p->r->now_ms;
	e.body_case = TRAC__EVENT__BODY_CORRECTED;
	e.corrected = &body;
	append(p, t, log, e);
	note_identifiers(damaged, lost);
	lost->until_ms = 0;
}

void lost_follow(struct lost_entries *lost, struct span entry)
{
	Trac__Event *e = lost->until_ms ? NULL : event_open(entry, &(struct fault){ 0 });
	if (e)
		lost->until_ms = e->recorded_ms;
	unpack_free(e);
}

static bool resembles(const char *a, const char *b)
{
	unsigned differences = 0;
	for (; *a && *b; a++, b++)
		differences += *a != *b;
	return !*a && !*b && differences <= DAMAGED_CHARACTERS_MAX;
}

static bool is_named(const struct lost_entries *lost, const char *value)
{
	for (unsigned i = 0; value && i < lost->count; i++) {
		if (resembles(lost->identifier[i], value))
			return true;
	}
	return false;
}

static bool names_device(const struct lost_entries *lost, const Trac__Event *e)
{
	const Trac__Medium *disk = event_medium(e);
	for (size_t i = 0; i < e->n_device; i++) {
		if (is_named(lost, e->device[i]->value))
			return true;
	}
	return disk && is_named(lost, disk->serial);
}

/* --- the wipes --- */

typedef void event_visit(void *ctx, const Trac__Event *e);

static void each_event(struct txn *t, uint32_t log, event_visit *visit, void *ctx)
{
	struct span entry;
	for (uint64_t i = 0, size = log_size(t, log); i < size && log_entry(t, log, i, &entry);
	     i++) {
		Trac__Event *e = event_open(entry, &(struct fault){ 0 });
		if (e)
			visit(ctx, e);
		unpack_free(e);
	}
}

struct suspension {
	struct repairing *p;
	struct txn *t;
	uint32_t log;
	const struct lost_entries *lost;
	struct lost_entries known; /* the same, with the other identifiers of those devices */
};

static void add_other_identifiers(void *suspension, const Trac__Event *e)
{
	struct suspension *s = suspension;
	for (size_t i = 0; names_device(s->lost, e) && i < e->n_device; i++) {
		if (!is_named(&s->known, e->device[i]->value))
			add_identifier(&s->known, e->device[i]->value);
	}
}

static const char *name_of(const Trac__Event *e)
{
	const Trac__Medium *disk = event_medium(e);
	if (e->n_device && e->device[0]->value)
		return e->device[0]->value;
	return disk && disk->serial ? disk->serial : "";
}

/* A failure at the very time of a success voids it, but not a later wipe. */
static void suspend(void *suspension, const Trac__Event *wipe)
{
	struct suspension *s = suspension;
	const struct lost_entries *lost = &s->known;
	if (wipe->body_case != TRAC__EVENT__BODY_DATA_ERASED
	    || !erasure_succeeded(wipe->data_erased)
	    || (lost->until_ms && wipe->time_ms > lost->until_ms)
	    || !(lost->concerns_all || names_device(lost, wipe)))
		return;
	Trac__DataErased body = TRAC__DATA_ERASED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	body.medium = wipe->data_erased->medium;
	body.tool = (char *)TOOL;
	body.has_result = e.has_time_ms = e.has_zone_minutes = true;
	body.result = TRAC__OUTCOME__FAILURE;
	e.time_ms = wipe->time_ms;
	e.zone_minutes = wipe->zone_minutes;
	e.commune = wipe->commune;
	e.n_device = wipe->n_device;
	e.device = wipe->device;
	e.body_case = TRAC__EVENT__BODY_DATA_ERASED;
	e.data_erased = &body;
	repair_tell(s->p,
		    FAULT_WORDS(
			    "%s does not count as erased after the repair, because a lost entry "
			    "may concern it. Check its disk. If the wipe had succeeded, undo the "
			    "failure that trac show lists for it"),
		    name_of(wipe));
	append(s->p, s->t, s->log, e);
	s->p->r->suspended++;
}

int lost_suspend_wipes(struct repairing *p, uint32_t log, uint32_t tail,
		       const struct lost_entries *lost)
{
	struct suspension s = { .p = p, .log = tail, .lost = lost, .known = *lost };
	s.t = txn_begin(p->to, true, p->f);
	if (!s.t)
		return -1;
	each_event(s.t, log, add_other_identifiers, &s);
	if (tail != log)
		each_event(s.t, tail, suspend, &s);
	each_event(s.t, log, suspend, &s);
	return txn_commit(s.t, p->f);
}
