/* Finds the announcement of an arriving device. */
#include "daemon/record/agreements.h"

#include <stdio.h>
#include <string.h>

#include "daemon/record/device_history.h"
#include "daemon/record/recorder.h"
#include "proto/device/here.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"

/* This many events with the device's identifier are searched for an announcement. */
#define SEARCHED_MAX 64
/* The establishments of one donor share these first digits of their SIRET. */
#define SIREN_DIGITS 9

static bool is_from_donor(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_COLLECTED
	       || (e->body_case == TRAC__EVENT__BODY_RECEIVED && !event_reports_missing(e)
		   && e->received->origin == TRAC__ORIGIN__EXTERNAL);
}

bool agreement_is_announced(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED && e->agreement;
}

bool agreement_is_awaited(const Trac__Event *e)
{
	return is_from_donor(e) && !e->agreement;
}

/* Most arrivals have no announcement, and this test spares them a fold. */
static bool may_be_announced(struct node *n, struct txn *t, const Trac__Event *arrival)
{
	static const enum event_key type[] = { KEY_ANNOUNCED, KEY_VALUE };
	struct position at[SEARCHED_MAX];
	bool is_found = recorder_has_announcement(n);
	for (size_t i = 0; !is_found && i < 2 * arrival->n_device; i++) {
		struct ident id;
		ident_normalise(arrival->device[i / 2], &id);
		const unsigned count = index_find(n->index, t, type[i % 2], id.value,
						  strlen(id.value), at, SEARCHED_MAX);
		is_found = count > SEARCHED_MAX;
		for (unsigned k = 0; !is_found && k < count; k++) {
			Trac__Event *e = event_stored(t, at[k]);
			is_found = e && agreement_is_announced(e);
			unpack_free(e);
		}
	}
	return is_found;
}

static bool is_same_gift(const struct life_input *announcement, const struct life_input *arrival)
{
	const char *announcer = event_donor(announcement->event);
	const char *donor = event_donor(arrival->event);
	return !strcmp(announcement->author, arrival->author)
	       && (!announcer || !donor || !strncmp(announcer, donor, SIREN_DIGITS));
}

/* An announcement is used up by the next arrival from a donor. */
static const char *find_agreement(const struct recorded_history *h)
{
	const char *agreement = NULL;
	bool is_past = false;
	for (unsigned i = 0; h->life && i < h->life->line_count; i++) {
		const struct life_input *at = h->life->line[i].input;
		if (!line_counts(&h->life->line[i]))
			continue;
		if (agreement_is_announced(at->event) && is_same_gift(at, h->added))
			agreement = at->event->agreement;
		else if (at == h->added)
			is_past = true;
		else if (is_from_donor(at->event) && is_past)
			break;
		else if (is_from_donor(at->event))
			agreement = NULL;
	}
	return agreement;
}

int agreement_inherit(struct node *n, struct txn *t, Trac__Event *e, struct fault *f)
{
	static char text[TEXT_MAX + 1];
	struct recorded_history h;
	if (!agreement_is_awaited(e) || !may_be_announced(n, t, e))
		return 0;
	const int rc = recorded_history_fold(n, t, e, &h, f);
	const char *agreement = rc == 0 ? find_agreement(&h) : NULL;
	if (agreement) {
		snprintf(text, sizeof text, "%s", agreement);
		e->agreement = text;
	}
	recorded_history_clear(&h);
	return rc < 0 ? -1 : e->agreement != NULL;
}
