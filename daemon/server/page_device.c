/*
 * What the public page of a device or of a gift may say. The bundle that trac show would get is
 * opened here, with the same checks, and all that stays inside tracd: the page gets a few facts
 * without identifiers, people, donors and prices.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/gift.h"
#include "daemon/server/internal.h"
#include "proto/bundle/bundle_said.h"
#include "proto/calendar/commune.h"
#include "proto/counting/counting.h"
#include "proto/device/device.h"
#include "proto/event/event.h"
#include "proto/event/kind.h"
#include "proto/ident/label.h"
#include "proto/members/policy.h"
#include "proto/note/receipt.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"

/* The opened bundle, and the history of its events. */
struct folded {
	struct opened_bundle bundle;
	struct history history;
};

static void folded_clear(struct folded *d)
{
	history_clear(&d->history);
	bundle_clear(&d->bundle);
}

static void fold(struct folded *d)
{
	history_add_bundle(&d->history, &d->bundle, NULL);
	history_compute(&d->history);
}

static void pack_bundle(void *ctx, Trac__Bundle *bundle)
{
	pack(bundle, ctx);
}

/* Sets the bundle that trac show would get, and verifies it with the node's registry. */
static int device_ask(struct server *self, const char *code, Trac__LookupScope scope,
		      struct folded *d, struct fault *f)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	struct buffer bundle;
	buffer_init(&bundle, BUNDLE_WIDE_BYTES_MAX);
	lookup.has_scope = true;
	lookup.scope = scope;
	lookup.query = (char *)code;
	int rc = query_make_bundle(self->queries, &lookup, pack_bundle, &bundle, f);
	if (rc < 0)
		fault_set(f, FAULT_UNAVAILABLE, "this device cannot be looked up at the moment");
	else
		rc = bundle_open_among(&d->bundle, (struct span){ bundle.data, bundle.used },
				       self->registry, f);
	if (rc < 0)
		d->bundle = (struct opened_bundle){ 0 };
	buffer_clear(&bundle);
	return rc;
}

/* --- the facts --- */

static int64_t civil_ms(const Trac__Event *e)
{
	return e->time_ms + (int64_t)event_zone(e) * 60000;
}

/* Whether the device itself, and not a disk in it, has one of the identifiers. */
static bool bears(const struct life *l, char (*value)[TEXT_MAX + 1], unsigned count)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		const struct ident *is = &l->ident[i];

		for (unsigned k = 0; k < count && !ident_is_of_part(is->kind); k++) {
			if (!strcmp(is->value, value[k]))
				return true;
		}
	}
	return false;
}

/* at: the last event that says it is lost; NULL: none. */
static enum facts_stage stage_of(const struct life *l, const Trac__Event *at)
{
	switch (l->state) {
	case STATE_DISTRIBUTED:
		return STAGE_GIVEN;
	case STATE_REFUSED:
	case STATE_DISMANTLED:
	case STATE_WEEE:
		return STAGE_ENDED;
	case STATE_LOST:
		return at && at->body_case == TRAC__EVENT__BODY_LOST
				       && at->lost->nature == TRAC__LOSS_NATURE__THEFT
			       ? STAGE_STOLEN
			       : STAGE_LOST;
	case STATE_IN_TRANSFER:
		return STAGE_MOVING;
	case STATE_UNKNOWN:
	case STATE_ANNOUNCED:
	case STATE_COLLECTED:
	case STATE_RECEIVED:
	case STATE_IDENTIFIED:
	case STATE_AUDITED:
	case STATE_IN_WORK:
	case STATE_REFURBISHED:
	case STATE_STOCKED:
	case STATE_RESERVED:
	case STATE_RETURNED:
		break;
	}
	return STAGE_WORKSHOP;
}

static enum facts_truth truth_of(enum truth t)
{
	return t == TRUE_ ? FACTS_YES : t == FALSE_ ? FACTS_NO : FACTS_UNKNOWN;
}

static void take_tests(const Trac__Tested *t, struct facts_device *out)
{
	out->tested = out->broken = 0;
	for (size_t i = 0; i < t->n_results && out->tested < UINT8_MAX; i++) {
		out->tested++;
		out->broken += t->results[i]->result != TRAC__OUTCOME__SUCCESS;
	}
}

/* functions: one bit for each value of enum Function. */
static void list_functions(uint32_t functions, bool french, char out[FACTS_UNTESTED_SIZE])
{
	size_t used = 0;
	*out = '\0';
	for (int i = 0; i < 32 && used < FACTS_UNTESTED_SIZE; i++) {
		if (!(functions >> i & 1))
			continue;
		const char *name = word_label(&trac__function__descriptor, i, french);
		used += (size_t)snprintf(out + used, FACTS_UNTESTED_SIZE - used, "%s%s",
					 used ? ", " : "", name);
	}
}

static void take_workshop(const struct server *self, const struct opened_bundle *b,
			  const char *name, struct facts_device *out)
{
	const struct member *m = registry_by_name(self->registry, name);
	const char *title = m ? partners_member_title(self->partners, m) : "";
	snprintf(out->workshop, sizeof out->workshop, "%s", *title ? title : name);
	out->has_closed = m && !member_may_link(m);
	if (!out->has_closed)
		bundle_contact(b, name, out->contact);
}

/* Processor, memory, system, grade and battery, each as recorded last. */
static void take_parts(struct specs s, struct facts_device *out)
{
	const Trac__OsInstalled *o = s.system;
	const int grade = (int)s.grade;
	snprintf(out->cpu, sizeof out->cpu, "%s", s.processor ? s.processor : "");
	out->memory_bytes = s.memory_bytes;
	out->battery = (uint8_t)(s.battery_percent < 100 ? s.battery_percent : 100);
	out->grade[0] = grade > 0 && grade <= 5 ? (char)('A' + grade - 1) : '\0';
	if (o)
		snprintf(out->system, sizeof out->system, "%s%s%s", o->system ? o->system : "",
			 o->version && *o->version ? " " : "", o->version ? o->version : "");
}

static const struct life_line *later(const struct life_line *a, const struct life_line *b)
{
	return !a || (b && b > a) ? b : a;
}

/* What an earlier owner was told is not true of this one, so most facts are of the last cycle. */
static void take_stages(const struct server *self, const struct opened_bundle *b,
			const struct life *l, struct facts_device *out)
{
	const unsigned cycle = l->cycle_count - 1;
	const struct life_line *tested = life_find_last(l, cycle, EVENT_KIND(TESTED));
	const struct life_line *sent = life_find_last(l, ANY_CYCLE, EVENT_KIND(TRANSFER_SENT));
	const struct life_line *given = life_hand_over(l, ANY_CYCLE);
	const struct life_line *declared = life_find_last(l, ANY_CYCLE,
							  EVENT_KIND(REFURBISHED_DECLARED));
	const struct life_line *contact = later(later(declared, sent), given);
	life_model_name(l, out->model);
	if (tested) {
		take_tests(tested->input->event->tested, out);
		out->tested_ms = civil_ms(tested->input->event);
	}
	if (declared && declared->cycle == cycle) {
		const Trac__Event *e = declared->input->event;
		out->refurbished_ms = civil_ms(e);
		commune_department(e->commune ? e->commune : "", out->department);
	}
	out->moved_ms = sent ? civil_ms(sent->input->event) : 0;
	out->given_ms = given && given->cycle == cycle ? civil_ms(given->input->event) : 0;
	out->warranty_months = (uint16_t)warranty_months(l, cycle);
	if (contact)
		take_workshop(self, b, contact->input->author, out);
}

/* --- disks --- */

/* `by` is the event that has removed the data, or NULL. */
static void take_disk(Trac__MediumType type, uint64_t capacity, enum data_state data,
		      const struct life_line *by, struct facts_device *out)
{
	if (out->disks == FACTS_DISKS_MAX)
		return;
	struct facts_disk *k = &out->disk[out->disks++];
	const Trac__Event *e = by ? by->input->event : NULL;
	*k = (struct facts_disk){
		.type = (uint8_t)type,
		.capacity_bytes = capacity,
		.data = data == DATA_ERASED || data == DATA_DOUBTED ? DISK_ERASED
			: data == DATA_DESTROYED                    ? DISK_DESTROYED
								    : DISK_LEFT,
		.doubted = data == DATA_DOUBTED,
	};
	if (!e)
		return;
	k->day_ms = civil_ms(e);
	if (e->body_case != TRAC__EVENT__BODY_DATA_ERASED)
		return;
	k->technique = (uint8_t)e->data_erased->technique;
	k->verified = erasure_is_verified(e->data_erased);
}

static void take_disks(const struct life *l, struct facts_device *out)
{
	out->is_erased = !device_may_hold_data(l->data, l->type);
	for (const struct disk_entry *k = l->disk; k < l->disk + l->disk_count; k++) {
		if (k->place <= DISK_DISPLACED)
			take_disk(k->type, k->capacity_bytes, k->data, k->by, out);
	}
}

static void take_disks_of_hand_over(const struct judged *j, struct facts_device *out)
{
	struct media_facts media;
	media_find(j, &media);
	for (const struct medium_fact *m = media.item; m < media.item + media.count; m++) {
		const struct part_life *part = m->said ? parts_find(j->parts, m->said) : NULL;
		take_disk(m->type, part ? part->capacity_bytes : 0,
			  disk_data(m->disk->data, m->disk->by), m->disk->by, out);
	}
}

static void take_milestones(struct milestones p, struct facts_device *out)
{
	for (const struct milestone *m = p.milestone; m < p.milestone + p.count; m++) {
		if (m->at || !p.has_left)
			out->milestone[out->milestones++] = (struct facts_milestone){
				(uint8_t)m->kind, m->at ? civil_ms(m->at->event) : 0
			};
	}
}

/* --- the proof --- */

static void take_proof(const struct server *self, const struct opened_bundle *b,
		       struct facts_device *out)
{
	unsigned least = UINT8_MAX;
	for (unsigned i = 0; i < b->count; i++) {
		const struct proved_entry *e = &b->entry[i];

		if (e->proof == LINE_PENDING)
			out->pending++;
		else if (e->contested || bundle_members_forked(b))
			out->doubted++;
		else if (e->proof == LINE_PROVED)
			out->proved++;
		else
			out->void_++;
	}
	for (unsigned i = 0; i < b->log_count; i++) {
		const struct proved_log *l = &b->log[i];
		struct policy_word w;

		policy_judge(&w, &l->vouches, b->registry, l->origin,
			     self->settings->witness_policy);
		if (l->count > 0 && w.count < least)
			least = w.count;
	}
	out->hubs = least == UINT8_MAX ? 0 : (uint8_t)least;
}

static void take_life(const struct server *self, const struct folded *d, unsigned life,
		      struct facts_device *out)
{
	const struct life *l = &d->history.lives.life[life];
	struct cycle_truth truth = { .refurbished = UNDETERMINED };
	out->found = FOUND_ONE;
	out->type = (uint8_t)l->type;
	const struct life_line *lost = life_find_last(l, ANY_CYCLE, EVENT_KIND(LOST));
	const bool is_ready = life_is_ready(l);
	out->stage = life_is_abandoned(l) ? STAGE_ABANDONED
		     : is_ready           ? STAGE_READY
					  : stage_of(l, lost ? lost->input->event : NULL);
	take_stages(self, &d->bundle, l, out);
	take_milestones(life_milestones(l, &d->history.parts), out);
	const struct judged j = { .lives = &d->history.lives,
				  .parts = &d->history.parts,
				  .life = l,
				  .cycle = l->cycle_count - 1,
				  .hand_over = life_continued_hand_over(l),
				  .as_handed_over = true };
	if (l->cycle_count > 0)
		cycle_judge(j.lives, j.parts, life, j.cycle, j.hand_over, &truth);
	if (l->handed_back_at >= 0)
		out->repaired_ms = civil_ms(l->line[l->handed_back_at].input->event);
	out->refurbished = truth_of(life_locks(l, l->cycle_count) ? FALSE_ : truth.refurbished);
	out->works = truth_of(truth.tested);
	const uint32_t untested =
		l->cycle_count ? cycle_untested(&d->history.lives, life, l->cycle_count - 1) : 0;
	list_functions(untested, true, out->untested[0]);
	list_functions(untested, false, out->untested[1]);
	take_parts(life_specs(&d->history.lives, &d->history.parts, life), out);
	if (j.hand_over) {
		out->is_erased = truth.left_erased == TRUE_;
		take_disks_of_hand_over(&j, out);
	} else {
		take_disks(l, out);
	}
	take_proof(self, &d->bundle, out);
}

/* The life that bears the code; -1: none, or several, which found tells. */
static int life_find(const struct lives *l, const char *code, enum facts_found *found)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	const unsigned count = ident_readings(code, value);
	int life = -1;
	*found = FOUND_NONE;
	for (unsigned i = 0; i < l->count; i++) {
		if (l->life[i].is_shadowed || !bears(&l->life[i], value, count))
			continue;
		*found = life < 0 ? FOUND_ONE : FOUND_SEVERAL;
		life = (int)i;
	}
	return *found == FOUND_ONE ? life : -1;
}

int page_device_facts(struct server *self, const char *code, struct buffer *out, struct fault *f)
{
	struct facts_device facts = { .found = FOUND_NONE,
				      .own = ledger_own_log(self->ledger)->keeps_own_scope,
				      .made_ms = clock_wall_ms() };
	char value[TEXT_MAX + 1], label[LABEL_SIZE + 1];
	struct folded d = { 0 };
	int rc = 0;

	/* serials and "member/12", an event of that log, could be gone through one by one */
	if (label_typed(code, value) != TYPED_WRONG && label_read(value, label)) {
		rc = device_ask(self, label, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, &d, f);
		if (rc == 0)
			fold(&d);
		const struct lives *all = &d.history.lives;
		const int life = rc == 0 ? life_find(all, label, &facts.found) : -1;
		if (life >= 0)
			take_life(self, &d, (unsigned)life, &facts);
		folded_clear(&d);
	}
	if (rc == 0)
		facts_device_write(&facts, out);
	return rc;
}

/* --- the gift of a receipt --- */

static void move_fate(struct donor_summary *s, enum donor_fate from, enum donor_fate to)
{
	s->fate[to] += s->fate[from];
	s->fate[from] = 0;
}

static void describe_gift(const struct server *self, const struct donation *p,
			  struct facts_gift *out)
{
	struct cycle_use use = { 0 };
	out->total = p->total;
	out->withdrawn = p->withdrawn;
	out->shortfall = p->shortfall;
	for (unsigned i = 0; i < p->loose_count; i++) {
		const struct donor_loose *disk = &p->loose[i];
		if (disk->trouble & (TROUBLE_FAILED | TROUBLE_DOUBT))
			out->line[disk->receipt_line - 1] = disk->trouble & TROUBLE_FAILED
								    ? GIFT_DISK_FAILED
								    : GIFT_DISK_DOUBTED;
	}
	donor_arrival_period(p, &out->first_ms, &out->last_ms);
	out->sensitivity = p->count ? p->device->sensitivity : 0;
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		if (d->trouble & TROUBLE_ABSENT) {
			out->line[d->receipt_line - 1] = GIFT_MISSING;
			continue;
		}
		out->line[d->receipt_line - 1] = d->locks ? GIFT_LOCKED : 0;
		if (d->sensitivity != out->sensitivity)
			out->sensitivity = 0;
		cycle_use_add(&p->lives->life[d->life], d->cycle, &use);
	}
	/* The page must not show who got a device or returned it, nor date one of a few
	 * hand-overs. */
	move_fate(&out->total, DONOR_WITH_ORGANISATION, DONOR_WITH_USER);
	move_fate(&out->total, DONOR_RETURNED, DONOR_IN_WORK);
	out->is_small = p->total.used < self->settings->publish_threshold;
	if (out->is_small) {
		move_fate(&out->total, DONOR_WITH_USER, DONOR_READY);
		out->total.distributed = 0;
	} else if (use.with_factor) {
		out->carbon_grams = donor_round_estimate(use.carbon_grams);
		out->carbon_devices = use.with_factor;
		snprintf(out->carbon_source, sizeof out->carbon_source, "%s", use.carbon_source);
	}
}

static int evaluate_gift(struct server *self, const char *member, const char *reference,
			 struct facts_gift *out, struct fault *f)
{
	const struct donor_choice choice = { .receipt = reference };
	struct facts_device shared = { 0 };
	struct donation gift = { 0 };
	struct folded d = { 0 };
	int rc = device_ask(self, reference, TRAC__LOOKUP_SCOPE__LOOKUP_RECEIPT, &d, f);
	if (rc == 0)
		fold(&d);
	if (rc == 0)
		donor_collect(&d.history.lives, &d.history.parts, &choice, &gift);
	if (rc < 0 || !gift.receipt)
		goto out;
	take_workshop(self, &d.bundle, member, &shared);
	take_proof(self, &d.bundle, &shared);
	memcpy(out->workshop, shared.workshop, sizeof out->workshop);
	memcpy(out->contact, shared.contact, sizeof out->contact);
	out->has_closed = shared.has_closed;
	out->pending = shared.pending;
	out->void_ = shared.void_;
	out->doubted = shared.doubted;
	out->state = gift.receipt->notes & NOTE_CORRECTED ? GIFT_CLOSED : GIFT_UNCOUNTED;
	if (line_stands(gift.receipt) && !d.bundle.message->cut
	    && !ledger_own_log(self->ledger)->keeps_own_scope) {
		out->state = GIFT_OPEN;
		describe_gift(self, &gift, out);
	}
out:
	donor_clear(&gift);
	folded_clear(&d);
	return rc;
}

int page_gift_facts(struct server *self, const char *path, struct buffer *out, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1], reference[REFERENCE_MAX];
	const char *slash = strchr(path, '/');
	uint8_t id[EVENT_ID_SIZE];
	struct facts_gift facts;
	int rc = 0;
	memset(&facts, 0, sizeof facts); /* Its padding is sent too. */
	/* A wrong code costs one hash and a search of the index. */
	if (slash && slash - path <= MEMBER_NAME_MAX && receipt_derive_id(slash + 1, id)) {
		snprintf(member, sizeof member, "%.*s", (int)(slash - path), path);
		rc = query_find_reference(self->queries, member, id, reference, f);
	}
	if (rc > 0)
		rc = evaluate_gift(self, member, reference, &facts, f);
	write_bytes(out, &facts, sizeof facts);
	return rc;
}
