/* Dates and records a forgotten shipment. */
#include "cli/actions/confirm_shipment.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/actions/batch.h"
#include "cli/device/dispute.h"
#include "cli/device/known.h"
#include "cli/output/clock.h"
#include "proto/device/here.h"
#include "proto/event/commune.h"
#include "proto/event/event.h"

#define SECOND_MS 1000

/* The shipment follows the sender's own work, and otherwise precedes all that the recipient has
 * recorded. Nodes of version 1.0.0 then also read it as an ordinary transfer. */
static int64_t choose_time(const struct dispute *d)
{
	const struct life *theirs = d->life;
	const int64_t earliest_ms = dispute_last_work(d)->input->event->time_ms;
	int64_t ms = INT64_MAX;
	for (const struct life_line *l = theirs->line; l < theirs->line + theirs->line_count; l++) {
		if (line_counts(l) && l->input->event->time_ms - SECOND_MS < ms)
			ms = l->input->event->time_ms - SECOND_MS;
	}
	return ms > earliest_ms ? ms : earliest_ms;
}

/* Nobody has stated that the ownership has changed, so only the possession is recorded. */
static int record(struct batch *b, const struct dispute *d, struct fault *f)
{
	struct defaults defaults = { .commune = b->commune, .now_ms = clock_now_ms() };
	struct fields event = { 0 };
	char date[30];
	random_event_id(defaults.now_ms, defaults.id);
	civil_format(choose_time(d), event_zone(d->line->input->event), date);
	const bool is_added = fields_add(&event, "kind", "transfer_sent", f) == 0
			      && life_fields(d->line->rival, &event, f) == 0
			      && fields_add(&event, "recipient", d->line->input->author, f) == 0
			      && fields_add(&event, "nature", "possession", f) == 0
			      && fields_add(&event, "date", date, f) == 0
			      && batch_add(b, &event, &defaults, 0, f) == 0;
	fields_clear(&event);
	return is_added ? batch_send(b, f) : -1;
}

static int confirm(struct batch *b, const struct view *v, const char *device,
		   char recipient[MEMBER_NAME_MAX + 1], struct fault *f)
{
	const struct life *meant = life_meant(&v->lives, device);
	for (struct dispute d = { 0 }; meant && dispute_next(v, b->member, &d);) {
		const char *author = d.line->input->author;
		if (!dispute_awaits_shipment(&d, b->member) || !dispute_is_about(&d, meant)
		    || (*recipient && strcmp(recipient, author) != 0))
			continue;
		snprintf(recipient, MEMBER_NAME_MAX + 1, "%s", author);
		return record(b, &d, f);
	}
	return fault_set(
		f, FAULT_ABSENT,
		"no workshop is waiting for you to confirm a shipment of \"%s\". To see the "
		"open disputes, run trac disputes",
		device);
}

int shipment_confirm(const char *home, const char *device, char recipient[MEMBER_NAME_MAX + 1],
		     struct fault *f)
{
	struct batch *b = calloc(1, sizeof *b);
	struct query q = { 0 };
	if (!b)
		return fault_set(f, FAULT_IO, "no memory");
	int rc = batch_open(b, home, f);
	if (rc == 0)
		rc = query_ask_over(&q, &b->client, device, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0)
		rc = confirm(b, &q.view, device, recipient, f);
	query_clear(&q);
	batch_close(b);
	free(b);
	return rc;
}
