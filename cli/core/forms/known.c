/* Reads the facts about a device from its history. */
#include "cli/core/forms/known.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/provenance/provenance.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/wire/unpack.h"

void form_known_clear(struct form_known *k)
{
	fields_clear(&k->ident);
	free(k->storage.disk);
	if (k->life && !k->is_shared) {
		query_clear(k->life);
		free(k->life);
	}
	*k = (struct form_known){ 0 };
}

bool form_disk_same(const char *a, const char *b)
{
	return !strcmp(ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, a, "").value,
		       ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, b, "").value);
}

struct form_disk *form_disk_named(struct form_known *k, const char *serial)
{
	for (unsigned i = 0; serial && i < k->storage.disks; i++) {
		if (form_disk_same(k->storage.disk[i].serial, serial))
			return &k->storage.disk[i];
	}
	return NULL;
}

int form_check_serial(struct form_known *k, const char *name, const char *value, struct fault *f)
{
	const char *own = k->is_new ? NULL : fields_value(&k->ident, name);
	if ((own && !strcmp(own, value)) || form_disk_named(k, value))
		return 0;
	return fields_check_new_serial(name, value, f);
}

bool form_is_wipe(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_DATA_ERASED
	       || k->tag == TRAC__EVENT__BODY_MEDIUM_DESTROYED;
}

bool form_is_of_disk(const struct kind *k)
{
	return form_is_wipe(k) || k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED;
}

static void learn_work(struct form_known *k, const Trac__Event *e)
{
	switch ((unsigned)e->body_case) {
	case TRAC__EVENT__BODY_AUDITED:
		k->decision = e->audited->decision;
		break;
	case TRAC__EVENT__BODY_RETURNED:
		k->is_repaired = false;
		break;
	case TRAC__EVENT__BODY_RESERVED:
		k->place.is_reserved = !e->reserved->cancelled;
		break;
	case TRAC__EVENT__BODY_MADE_AVAILABLE:
	case TRAC__EVENT__BODY_TRANSFER_SENT:
		k->place.is_reserved = false;
		break;
	case TRAC__EVENT__BODY_REPAIRED:
		k->is_repaired = e->repaired->result != TRAC__OUTCOME__FAILURE;
		break;
	default:
		break;
	}
}

static void learn_announcement(struct form_known *k, const Trac__Event *e)
{
	const Trac__DonationAnnounced *by = e->donation_announced;
	snprintf(k->place.donor, sizeof k->place.donor, "%s", by->donor ? by->donor : "");
	k->place.donor_type = by->donor_type;
	snprintf(k->place.lot, sizeof k->place.lot, "%s", e->lot ? e->lot : "");
}

void form_known_read(struct form_known *k, const struct lives *all, const struct life *l)
{
	k->status = device_status(all, l);
	k->is_phone = life_is_phone(l);
	k->place.is_given_up = life_is_given_up(l);
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (!line_counts(line))
			continue;
		k->place.last_tag = e->body_case;
		if (*line->holder)
			snprintf(k->place.last_holder, sizeof k->place.last_holder, "%s",
				 line->holder);
		if (line->cycle + 1 == l->cycle_count)
			learn_work(k, e);
		if (l->state == STATE_ANNOUNCED
		    && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			learn_announcement(k, e);
	}
	for (unsigned i = 0; i < l->ident_count; i++)
		k->is_tagged |= l->ident[i].kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	form_read_disks(k, l);
	bool is_refused;
	const struct life_line *shipment = life_limbo(l, &is_refused);
	shipment = shipment ? shipment : life_open_shipment(l);
	k->place.is_sent_back = is_refused;
	k->place.is_missing = life_is_reported_missing(l);
	if (shipment && shipment->input->event->id.len == EVENT_ID_SIZE)
		hex_write(k->place.shipment, shipment->input->event->id.data, EVENT_ID_SIZE);
}

/* Returns the event as it will be recorded, or NULL if it is invalid. */
static Trac__Event *open_unsent(const struct fields *event, const char *commune, int64_t now_ms)
{
	struct defaults d = { .commune = commune, .now_ms = now_ms };
	struct fault ignored;
	struct buffer b;
	Trac__Event *e = NULL;
	buffer_init(&b, ENTRY_SIZE_MAX + 1024);
	if (fields_event(event, &d, &b, d.id, &ignored) == 0)
		e = event_open((struct span){ b.data, b.used }, &ignored);
	buffer_clear(&b);
	return e;
}

static const struct kind *find_lacking(const struct verdict *v)
{
	if (v->truth == TRUE_)
		return NULL;
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		if (v->lacks & VERDICT_LACKS(kind_at(i)->tag))
			return kind_at(i);
	}
	/* No event helps, so the device is stocked without being called refurbished. */
	return kind_by_tag(TRAC__EVENT__BODY_STOCKED);
}

/* Computes the history that the device will have once the unsent events are recorded. */
static void compute_history(const struct form *form, const struct unsent_events *unsent,
			    struct history *h)
{
	const struct view *view = form->known.life ? &form->known.life->view : NULL;
	for (unsigned i = 0; view && i < view->count; i++)
		history_add(h, &view->input[i]);
	for (unsigned i = 0; unsent && i < unsent->count; i++) {
		Trac__Event *e = open_unsent(&unsent->event[i], form->commune, unsent->now_ms);
		if (!e)
			continue;
		history_own(h, e);
		history_add_pending(h, e, form->member, i);
	}
	history_compute(h);
}

static bool is_wipe_void_by_unsent(const struct life *l)
{
	const struct life_line *wipe = life_find_last(l, ANY_CYCLE, EVENT_KIND(DATA_ERASED));
	const struct life_line *back = life_find_last(l, ANY_CYCLE,
						      EVENT_KIND(RETURNED) | EVENT_KIND(RECEIVED));
	if (!wipe || l->in_repair || l->data == DATA_FAILED)
		return false;
	if (back && back > wipe)
		return back->input->index >= INDEX_PENDING;
	return l->data == DATA_DOUBTED && wipe->input->index >= INDEX_PENDING;
}

void form_known_update(struct form *form, const struct unsent_events *unsent)
{
	struct form_known *k = &form->known;
	struct history h = { 0 };
	compute_history(form, unsent, &h);
	lives_prefer(&h.lives, form->member);
	const struct life *l = life_meant(&h.lives, form->typed);
	if (l) {
		k->decision = TRAC__AUDIT_DECISION__DECISION_UNSPECIFIED;
		k->place.is_reserved = k->is_repaired = false;
		k->place.shipment[0] = '\0';
		k->storage.is_wipe_void_by_unsent = is_wipe_void_by_unsent(l);
		form_known_read(k, &h.lives, l);
	}
	history_clear(&h);
}

const struct kind *form_lacks(const struct form *form, const struct unsent_events *unsent,
			      char why[VERDICT_REASON_MAX])
{
	struct history h = { 0 };
	struct verdict all[RULE_COUNT];
	const struct kind *first = NULL;
	compute_history(form, unsent, &h);
	lives_prefer(&h.lives, form->member);
	const struct life *l = life_meant(&h.lives, form->typed);
	if (l && l->cycle_count) {
		verdicts_judge(&h.lives, &h.parts, (unsigned)(l - h.lives.life), l->cycle_count - 1,
			       all);
		const struct verdict *v = &all[RULE_REFURBISHED];
		snprintf(why, VERDICT_REASON_MAX, "%.*s", form->french ? v->size_fr : v->size,
			 form->french ? v->reason_fr : v->reason);
		first = find_lacking(v);
	}
	history_clear(&h);
	return first;
}
