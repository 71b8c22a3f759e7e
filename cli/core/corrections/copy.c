/* Builds the copies of an edit, and copies their private data. */
#include "cli/core/corrections/copy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/wire/unpack.h"
#include "store/private/placements.h"
#include "store/private/requests.h"

/* The event borrows from its original, and from the other members. */
struct copy {
	Trac__Event event;
	uint8_t id[EVENT_ID_SIZE];
	Trac__Identifier serial, *device[EVENT_IDENTIFIERS_MAX];
	union {
		Trac__DonationAnnounced announced;
		Trac__Received received;
		Trac__Identified identified;
		Trac__MadeAvailable hand_over;
	} body;
	Trac__Medium disk, *disks[DISK_COUNT_MAX];
};

static bool is_replaced(const Trac__Identifier *recorded, const struct amendment *a)
{
	struct ident id;
	ident_normalise(recorded, &id);
	/* Any number of the wrong device would join it to the right one. */
	if (a->move->only)
		return true;
	return id.kind == a->number->kind
	       && (!a->old_imei || !strcmp(id.value, a->old_imei)
		   || !strcmp(id.value, a->number->value));
}

static void set_device(struct copy *c, const struct amendment *a)
{
	Trac__Event *e = &c->event;
	size_t count = 1;
	trac__identifier__init(&c->serial);
	c->serial.has_kind = true;
	c->serial.kind = a->number->kind;
	c->serial.value = (char *)a->typed;
	const bool is_tag = c->serial.kind == TRAC__IDENTIFIER_KIND__LABEL
			    || c->serial.kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	if (*a->number->scope)
		*(is_tag ? &c->serial.scope : &c->serial.maker) = (char *)a->number->scope;
	c->device[0] = &c->serial;
	for (size_t i = 0; i < e->n_device && count < EVENT_IDENTIFIERS_MAX; i++) {
		if (!is_replaced(e->device[i], a) && !move_leaves_identifier(a->move, e->device[i]))
			c->device[count++] = e->device[i];
	}
	e->device = c->device;
	e->n_device = count;
}

/* Removes from the body what would tie the copy to the old number. */
static void detach_body(struct copy *c, const struct amendment *a)
{
	Trac__Event *e = &c->event;
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && a->type) {
		/* The report has described the machine that wiped the disks of this one. */
		c->body.identified = (Trac__Identified)TRAC__IDENTIFIED__INIT;
		c->body.identified.has_device_type = true;
		c->body.identified.device_type = a->type;
		c->body.identified.n_medium = e->identified->n_medium;
		c->body.identified.medium = e->identified->medium;
		e->identified = &c->body.identified;
	} else if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED) {
		c->body.identified = *e->identified;
		c->body.identified.n_seen = 0;
		e->identified = &c->body.identified;
	} else if (e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED
		   && !e->transfer_received->refused && !event_reports_missing(e)) {
		trac__received__init(&c->body.received);
		c->body.received.has_origin = true;
		c->body.received.origin = TRAC__ORIGIN__NETWORK;
		e->body_case = TRAC__EVENT__BODY_RECEIVED;
		e->received = &c->body.received;
	}
}

static bool is_same(const char *a, const char *b)
{
	return a && b && !strcmp(a, b);
}

static void set_sensitivity(struct copy *c, Trac__Sensitivity sensitivity)
{
	Trac__Event *e = &c->event;
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED) {
		c->body.received = *e->received;
		c->body.received.has_sensitivity = true;
		c->body.received.sensitivity = sensitivity;
		e->received = &c->body.received;
	} else if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED) {
		c->body.announced = *e->donation_announced;
		c->body.announced.has_sensitivity = true;
		c->body.announced.sensitivity = sensitivity;
		e->donation_announced = &c->body.announced;
	}
}

/* tracd adds the agreement of the right announcement (daemon/record/). */
static void change_announcement(struct copy *c, const Trac__Event *wrong, const Trac__Event *right)
{
	Trac__Event *e = &c->event;
	if (is_same(e->lot, wrong->lot))
		e->lot = right->lot;
	if (is_same(e->agreement, wrong->agreement))
		e->agreement = NULL;
	if (!event_donor(right) || e->body_case != TRAC__EVENT__BODY_RECEIVED
	    || !is_same(event_donor(e), event_donor(wrong)))
		return;
	c->body.received = *e->received;
	c->body.received.donor = right->donation_announced->donor;
	c->body.received.has_donor_type = right->donation_announced->has_donor_type;
	c->body.received.donor_type = right->donation_announced->donor_type;
	e->received = &c->body.received;
}

static void set_service_date(struct copy *c, char *date)
{
	Trac__Event *e = &c->event;
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED) {
		c->body.received = *e->received;
		c->body.received.in_service_on = date;
		e->received = &c->body.received;
	} else if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED) {
		c->body.announced = *e->donation_announced;
		c->body.announced.in_service_on = date;
		e->donation_announced = &c->body.announced;
	}
}

static void set_disk_count(struct copy *c, int count)
{
	Trac__Identified *b = &c->body.identified;
	*b = *c->event.identified;
	trac__medium__init(&c->disk);
	c->disk.has_type = true;
	c->disk.type = TRAC__MEDIUM_TYPE__MEDIUM_OTHER;
	for (int i = 0; i < count; i++)
		c->disks[i] = &c->disk;
	b->medium = c->disks;
	b->n_medium = count > 0 ? (size_t)count : 0;
	b->no_medium = b->has_no_medium = count == 0;
	c->event.identified = b;
}

static void make_copy(struct copy *c, const Trac__Event *original, const struct amendment *a)
{
	Trac__Event *e = &c->event;
	*e = *original;
	e->id = (ProtobufCBinaryData){ EVENT_ID_SIZE, c->id };
	e->has_salt = e->has_kept = e->has_moved = e->has_erases = false;
	if (a->move && a->wrong_announcement && a->right_announcement)
		change_announcement(c, a->wrong_announcement, a->right_announcement);
	if (a->agreement)
		e->agreement = (char *)a->agreement;
	if (a->move) {
		set_device(c, a);
		detach_body(c, a);
	} else if (kind_movement(kind_by_tag(e->body_case)) == MOVEMENT_ARRIVAL) {
		/* The copy is logged later, but must precede the events that share its time. */
		e->recorded_ms--;
	}
	if (a->need && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE) {
		c->body.hand_over = *e->made_available;
		c->body.hand_over.need = (char *)a->need;
		e->made_available = &c->body.hand_over;
	}
	if (a->in_service_on)
		set_service_date(c, (char *)a->in_service_on);
	if (a->sensitivity)
		set_sensitivity(c, a->sensitivity);
	if (a->disks)
		set_disk_count(c, *a->disks);
}

/* A hand-over that has lost its recipient is edited as the log has it. A forgotten one is not. */
static int check_lost(const char *home, const Trac__Event *e, struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	q.has_lost = true;
	q.lost = e->id;
	Trac__Reply *r = client_recipients(home, &q, f);
	if (!r)
		return -1;
	const bool is_lost = r->recipients->is_lost;
	unpack_free(r);
	if (is_lost)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "the recipient of this device was forgotten, so its hand-over "
			 "cannot be corrected. Undo the hand-over, edit the device, and "
			 "record the hand-over again");
}

int copies_read_whole(const char *home, const Trac__Event *e, Trac__Event **out, struct fault *f)
{
	ProtobufCBinaryData id = e->id;
	Trac__Reply *r = NULL;
	*out = NULL;
	if (!e->has_kept && e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return 0;
	if (client_hand_overs(home, &id, 1, &r, f) < 0)
		return -1;
	const ProtobufCBinaryData *bytes = r && r->recipients->n_event ? r->recipients->event
								       : NULL;
	*out = bytes ? event_open((struct span){ bytes->data, bytes->len }, f) : NULL;
	unpack_free(r);
	if (bytes)
		return *out ? 0 : -1;
	return e->has_kept ? check_lost(home, e, f) : 0;
}

/* The placement of a copy becomes the newest, so it must not bring back a former shelf or due date.
 * Without one, the placement of the original keeps its rank. */
static int drop_superseded(struct private_db *db, struct placement *p, struct fault *f)
{
	struct placement now;
	if (placements_get(db, p->device, &now, f) < 0)
		return -1;
	if (strcmp(now.shelf, p->shelf) != 0 || strcmp(now.due, p->due) != 0
	    || strcmp(now.reserved_for, p->reserved_for) != 0)
		p->device[0] = '\0';
	return 0;
}

/* Reads the placement and the household's commune, which the copy gets too. */
static int read_private_data(const char *home, const uint8_t original[EVENT_ID_SIZE],
			     const struct amendment *a, struct private_data *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int rc = db ? placements_of_event(db, original, &out->placement, f) : -1;
	if (rc > 0 && a->move)
		snprintf(out->placement.device, sizeof out->placement.device, "%s", a->typed);
	else if (rc > 0)
		rc = drop_superseded(db, &out->placement, f);
	if (a->due)
		snprintf(out->placement.due, sizeof out->placement.due, "%s", a->due);
	if (rc >= 0)
		rc = requests_get_commune(db, original, out->household_commune, f);
	private_close(db);
	return rc;
}

static int add_copy(struct copies *all, const Trac__Event *original, const struct amendment *a,
		    struct copy *c, struct fault *f)
{
	const char *home = all->batch->client.home;
	const bool is_real = !all->batch->options.is_dry_run;
	struct private_data data = { 0 };
	Trac__Event *whole;
	if (copies_read_whole(home, original, &whole, f) < 0)
		return -1;
	if (a->changes && a->changes->count) {
		Trac__Event *amended = amend_event(whole ? whole : original, a->changes,
						   &all->batch->people, is_real, f);
		unpack_free(whole);
		whole = amended;
		if (!whole)
			return -1;
	}
	event_id_of_copy(original->id.data, all->edit, c->id);
	make_copy(c, whole ? whole : original, a);
	int rc = c->event.time_ms != original->time_ms ? household_hide(all->batch, &c->event, f)
						       : 0;
	if (rc == 0 && is_real)
		rc = read_private_data(home, original->id.data, a, &data, f);
	const struct event_context context = {
		.line = all->line,
		.keeps_request = !a->need && !(a->move && a->move->only)
				 && !(a->changes && fields_value(a->changes, "need")),
		.private_data = &data,
	};
	Trac__Event *e = rc == 0 ? event_copy_checked(&c->event, f) : NULL;
	unpack_free(whole);
	return e ? batch_add_event(all->batch, e, context, f) : -1;
}

int correction_add(struct batch *b, struct correction c, struct fault *f)
{
	char target[2 * EVENT_ID_SIZE + 1], replacement[2 * EVENT_ID_SIZE + 1];
	struct field field[] = { { "kind", "corrected" },
				 { "target", target },
				 { "reason", c.replacement ? "incorrect_data" : "did_not_occur" },
				 { "replacement", replacement } };
	struct action a = { FROM_EVENT, .fields = { .count = c.replacement ? 4 : 3, .at = field },
			    .line = c.line };
	hex_write(target, c.target, EVENT_ID_SIZE);
	if (c.replacement)
		hex_write(replacement, c.replacement, EVENT_ID_SIZE);
	if (c.id)
		memcpy(a.id, c.id, EVENT_ID_SIZE);
	if (c.is_derived && made_id_add_fields(b->id_name, &a.fields, &a.made, f) < 0)
		return -1;
	return batch_add_action(b, &a, f);
}

int copies_add(struct copies *c, const Trac__Event *original, const struct amendment *a,
	       struct fault *f)
{
	const struct life_line *moved = a->move ? a->move->only : NULL;
	const bool has_copy = original->body_case != TRAC__EVENT__BODY_IDENTITY_LINKED
			      && !(moved && event_implies(moved->input->event, original));
	uint8_t correction[EVENT_ID_SIZE];
	struct copy copy;
	if (has_copy && add_copy(c, original, a, &copy, f) < 0)
		return -1;
	/* action_find_recorded() compares the second half of an id, and so finds this correction
	 * under the old number. The first half has room for the LOOKUP_EVENTS_MAX events of a
	 * device. */
	memcpy(correction, c->edit, EVENT_ID_SIZE);
	put_u64(correction, get_u64(correction) ^ ++c->count);
	return correction_add(c->batch,
			      (struct correction){ original->id.data, has_copy ? copy.id : NULL,
						   correction, .line = c->line },
			      f);
}

int correction_set_request(const char *home, const Trac__Event *hand_over, const char *code,
			   struct fault *f)
{
	struct copies copies = { .batch = malloc(sizeof *copies.batch) };
	const struct buffer target = { .data = hand_over->id.data, .used = EVENT_ID_SIZE };
	random_event_id(hand_over->time_ms, copies.edit);
	const bool is_done =
		batch_open(copies.batch, home, f) == 0
		&& copies_add(&copies, hand_over, &(struct amendment){ .need = code }, f) == 0
		&& batch_send(copies.batch, f) == 0 && requests_follow_names(home, &target, f) == 0;
	batch_close(copies.batch);
	free(copies.batch);
	return is_done ? 0 : -1;
}
