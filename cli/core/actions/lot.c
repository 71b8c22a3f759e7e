/* Selects the devices of a lot for a statement, and derives the ids of their events. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/messages.h"
#include "proto/members/member.h"
#include "proto/tree/tree.h"

/* --- the devices --- */

static bool is_reception(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
}

static bool may_follow_departure(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_RETURNED || k->tag == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	       || k->tag == TRAC__EVENT__BODY_TRAINING_GIVEN
	       || k->tag == TRAC__EVENT__BODY_COST_RECORDED;
}

/* Returns the reason why a device of the lot is left out, or NULL. */
static const char *find_reason(const struct life *l, const struct kind *k, const char *member)
{
	bool refused;
	if (life_ident(l) < 0)
		return N_("the device has no identifier of its own");
	if (l->state == STATE_ANNOUNCED || l->state == STATE_UNKNOWN)
		return N_("the device has not arrived");
	if (state_has_left(l->state) && l->state != STATE_IN_TRANSFER && !may_follow_departure(k))
		return N_("the device was handed over, refused, dismantled, sent to waste or lost");
	if (is_reception(k) && !life_limbo(l, &refused))
		return N_("no shipment of the device is waiting to be received");
	if (is_reception(k))
		return NULL;
	if (l->state == STATE_IN_TRANSFER)
		return N_("the device is on its way between workshops");
	if (*l->holder && strcmp(l->holder, member) != 0 && !may_follow_departure(k))
		return N_("the device is at another workshop");
	return NULL;
}

/* A shipment is received under the name that its sender gave it, whatever lots exist here. */
static bool is_awaited(const struct selection *a, const struct life *l)
{
	const char *member = a->context.member;
	const struct member *self = registry_by_name(a->all.view.bundle.registry, member);
	bool refused;
	const struct life_line *sent = life_limbo(l, &refused);
	const char *to = sent ? sent->input->event->transfer_sent->recipient : NULL;
	return life_was_held_by(l, member) || (self && to && member_is_named(self, to));
}

/* Marks the devices that are in the lot now. */
static int find_members(const struct selection *a, const struct kind *k, const char *name,
			bool *is_member, struct fault *f)
{
	const struct view *v = &a->all.view;
	const char *workshop = is_reception(k) ? NULL : a->context.member;
	const struct donor_choice choice = { .lot = name, .workshop = workshop };
	struct donation lot;
	donor_collect(&v->lives, &v->parts, &choice, &lot);
	int rc = 0;
	if (workshop && lot.clash == CLASH_WORKSHOPS)
		rc = fault_set(f, FAULT_USAGE, MESSAGE_LOT_OF_WORKSHOPS, name);
	for (unsigned i = 0; rc == 0 && i < lot.count + lot.absent; i++) {
		const struct donor_device *d = &lot.device[i];
		const struct life *l = &v->lives.life[d->life];
		if (d->cycle + 1 == l->cycle_count && (workshop || is_awaited(a, l)))
			is_member[d->life] = true;
	}
	donor_clear(&lot);
	return rc;
}

static int apply_exception(const struct lives *all, const bool *is_member, const char *typed,
			   struct lot_selection *lot, struct fault *f)
{
	bool is_found = false;
	for (unsigned i = 0; i < all->count; i++) {
		if (is_member[i] && life_is_meant(&all->life[i], typed)) {
			lot->reason[i] = N_("excepted");
			is_found = true;
		}
	}
	if (is_found)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "--except %s matches no device of lot %s. Nothing was recorded", typed,
			 lot->name);
}

static int open_form(struct selection *a, struct form *form, const struct life *l, struct fault *f)
{
	snprintf(form->typed, sizeof form->typed, "%s", l->ident[life_ident(l)].value);
	memcpy(form->query, form->typed, sizeof form->query);
	form->is_open = true;
	form->known = (struct form_known){ 1, .life = &a->all, .is_shared = true, .chosen = l };
	form_known_read(&form->known, &a->all.view.lives, l);
	return life_fields(l, &form->known.ident, f);
}

static int open_forms(struct selection *a, const struct kind *k, const bool *is_member,
		      struct lot_selection *lot, struct fault *f)
{
	const struct lives *all = &a->all.view.lives;
	unsigned members = 0;
	for (unsigned i = 0; i < all->count; i++) {
		if (is_member[i] && !lot->reason[i])
			lot->reason[i] = find_reason(&all->life[i], k, a->context.member);
		members += is_member[i];
		lot->left_out += lot->reason[i] != NULL;
	}
	if (a->all.view.bundle.message->cut)
		return fault_set(f, FAULT_LIMIT,
				 "lot %s has too many events to process at once, so nothing was "
				 "recorded. Split it into smaller lots",
				 lot->name);
	if (!members)
		return fault_set(
			f, FAULT_ABSENT,
			"this node knows no device of lot %s. To list the lots, run trac lot",
			lot->name);
	selection_make_forms(a, members - lot->left_out);
	struct form *form = a->device;
	for (unsigned i = 0; i < all->count; i++) {
		if (is_member[i] && !lot->reason[i] && open_form(a, form++, &all->life[i], f) < 0)
			return -1;
	}
	return 0;
}

int action_select_lot(struct selection *a, const struct action *s, struct batch *b,
		      struct lot_selection *lot, struct fault *f)
{
	const struct query_request request = { .client = &b->client,
					       .text = lot->name,
					       .scope = TRAC__LOOKUP_SCOPE__LOOKUP_LOT };
	const struct lives *all = &a->all.view.lives;
	selection_begin_stated(a, b);
	a->lot = lot->name;
	if (query_run(&a->all, &request, f) < 0)
		return -1;
	bool *is_member = calloc(all->count + 1, sizeof *is_member);
	lot->reason = calloc(all->count + 1, sizeof *lot->reason);
	int rc = find_members(a, s->kind, lot->name, is_member, f);
	for (const char *const *typed = lot->except; rc == 0 && *typed; typed++)
		rc = apply_exception(all, is_member, *typed, lot, f);
	if (rc == 0)
		rc = open_forms(a, s->kind, is_member, lot, f);
	free(is_member);
	return rc;
}

/* --- the ids --- */

static void write_fields(struct buffer *out, const struct fields *l, unsigned from)
{
	for (unsigned i = from; i < l->count; i++) {
		write_text(out, l->at[i].name);
		write_text(out, l->at[i].value);
	}
}

static void write_absent(struct buffer *out, const struct action *s, const char *name,
			 const char *value)
{
	if (fields_value(&s->fields, name))
		return;
	write_text(out, name);
	write_text(out, value);
}

/* The text must stay that of released versions, so that their commands can be repeated. */
void lot_make_id(const struct selection *a, const struct form *device, const struct action *s,
		 const char *id_name, struct made_id *out)
{
	const int64_t now_ms = clock_now_ms();
	struct buffer text = { .max = ENTRY_SIZE_MAX * 4 };
	char day[TIME_TEXT];
	struct hash hash;
	write_text(&text, "tracd event of a lot v1");
	write_text(&text, id_name);
	write_text(&text, date_text(now_ms, clock_zone(now_ms), false, day));
	write_text(&text, "kind");
	write_text(&text, fields_value(&s->fields, "kind"));
	write_fields(&text, &device->known.ident, 0);
	write_fields(&text, &s->fields, 1);
	write_absent(&text, s, "lot", a->lot);
	if (is_reception(s->kind))
		write_absent(&text, s, "shipment", device->known.place.shipment);
	write_fields(&text, &s->description, 0);
	write_fields(&text, &s->grade, 0);
	write_fields(&text, &s->private, 0);
	hash_bytes(text.data, text.used, &hash);
	made_id_add_timeless(out, &hash);
	buffer_clear(&text);
}
