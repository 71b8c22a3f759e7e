/* What an event says about disks and parts, and the names of the data states. */
#include <assert.h>

#include "proto/device/looks.h"
#include "proto/device/part.h"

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

const ProtobufCBinaryData *event_cited_report(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED && e->data_erased->has_certificate_sha256)
		return &e->data_erased->certificate_sha256;
	return e->n_attachment && e->attachment[0]->has_sha256 ? &e->attachment[0]->sha256 : NULL;
}

const ProtobufCBinaryData *input_report(const struct life_input *at)
{
	return at->lacks_report ? NULL : event_cited_report(at->event);
}

bool erasure_is_verified(const Trac__DataErased *b)
{
	return b->verification == TRAC__VERIFICATION_TYPE__SAMPLED
	       || b->verification == TRAC__VERIFICATION_TYPE__FULL;
}

bool event_is_unverified(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED
	       && !erasure_is_verified(e->data_erased);
}

static void tell_identified(struct facts *t, const Trac__Identified *b)
{
	if (b->no_medium && b->n_medium == 0)
		tell_medium(t, FACT_EMPTY, NULL);
	/* events that passed event_check() have no more; foreign ones may */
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

/* A disk that is installed without a description may still hold data, unless it is new. */
static void tell_installed(struct facts *t, Trac__PartOrigin origin, const Trac__Part *p,
			   bool is_disk)
{
	tell_part(t, came_in(origin), p);
	if (p && p->component == TRAC__COMPONENT__DISK)
		return;
	if (is_disk && came_in(origin) == FACT_USED)
		tell_medium(t, FACT_USED, NULL);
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
	return t.count;
}

static const struct {
	const char *name, *label, *label_fr;
} names[] = {
	[DATA_UNKNOWN] = { "unknown", "unknown", "à vérifier" },
	[DATA_NO_MEDIUM] = { "no_medium", "no storage medium", "sans disque" },
	[DATA_TO_ERASE] = { "to_erase", "to be erased", "à effacer" },
	[DATA_ERASED] = { "erased", "erased", "effacé" },
	[DATA_DESTROYED] = { "destroyed", "destroyed", "détruit" },
	[DATA_DOUBTED] = { "doubtful", "ERASURE IN DOUBT", "EFFACEMENT DOUTEUX" },
	[DATA_FAILED] = { "failed", "erasure failed", "échec de l'effacement" },
};

const char *data_state_name(enum data_state s)
{
	assert(s < sizeof names / sizeof *names);
	return names[s].name;
}

const char *data_state_label(enum data_state s, bool fr)
{
	assert(s < sizeof names / sizeof *names);
	return fr ? names[s].label_fr : names[s].label;
}
