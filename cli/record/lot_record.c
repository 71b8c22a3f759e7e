/* Records one event for each device of a lot, with exceptions. */
#include "cli/record/lot_record.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/record/record_refuse.h"
#include "cli/terminal/screen.h"
#include "proto/device/device.h"
#include "proto/donation/donation.h"
#include "proto/history/history.h"
#include "proto/members/member.h"
#include "proto/tree/tree.h"

struct lot_job {
	struct context *c;
	const char *lot, *kind;
	const struct arguments *a;
	struct typed_event typed;  /* All devices get these fields. */
	struct query query;
	struct batch batch;
	char day[11];              /* the local date, part of the event ids */
	const char **why;          /* owned list; per device: why it is left out, or NULL */
	unsigned taken, left;
	json_t *events, *left_out;
};

/* Whether this kind can still be recorded for a device that has left the workshop. */
static bool is_for_gone(const char *kind)
{
	const struct kind *k = kind_by_name(kind);
	return k && (k->tag == TRAC__EVENT__BODY_RETURNED
		     || k->tag == TRAC__EVENT__BODY_WEEE_HANDED_OVER
		     || k->tag == TRAC__EVENT__BODY_TRAINING_GIVEN
		     || k->tag == TRAC__EVENT__BODY_COST_RECORDED);
}

static bool is_reception(const char *kind)
{
	const struct kind *k = kind_by_name(kind);
	return k && k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
}

static bool is_excepted(const struct lot_job *j, const struct life *l, bool *used)
{
	const char *text;
	bool found = false;
	for (unsigned i = 0; (text = given_at(j->a, "except", i)); i++) {
		if (!life_is_meant(l, text))
			continue;
		used[i] = true;
		found = true;
	}
	return found;
}

/* The reason why a device of the lot is left out; NULL: it is included. */
static const char *reason(const struct lot_job *j, const struct life *l, bool *used)
{
	bool refused;
	if (is_excepted(j, l, used))
		return N_("excepted");
	if (life_ident(l) < 0)
		return N_("the device has no identifier of its own");
	if (l->state == STATE_ANNOUNCED || l->state == STATE_UNKNOWN)
		return N_("the device has not arrived");
	if (state_has_left(l->state) && l->state != STATE_IN_TRANSFER && !is_for_gone(j->kind))
		return N_("the device was handed over, refused, dismantled, sent to waste or lost");
	if (is_reception(j->kind))
		return life_limbo(l, &refused) ? NULL : N_("no shipment of the device is waiting "
							   "to be received");
	if (l->state == STATE_IN_TRANSFER)
		return N_("the device is on its way between workshops");
	if (*l->holder && strcmp(l->holder, j->batch.member) && !is_for_gone(j->kind))
		return N_("the device is at another workshop");
	return NULL;
}

static const char not_of_lot[] = "";

/* A shipment is received under the name that its sender gave it, whatever lots exist here. */
static bool is_awaited(const struct lot_job *j, const struct life *l)
{
	const struct member *self = registry_by_name(j->query.view.bundle.registry,
						     j->batch.member);
	bool refused;
	const struct life_line *sent = life_limbo(l, &refused);
	const char *to = sent ? sent->input->event->transfer_sent->recipient : NULL;
	return life_was_held_by(l, j->batch.member) || (self && to && member_is_named(self, to));
}

/* Sets the reason of each device that is in the lot now to NULL. */
static int find_devices(struct lot_job *j, struct fault *f)
{
	const struct view *v = &j->query.view;
	const char *workshop = is_reception(j->kind) ? NULL : j->batch.member;
	const struct donor_choice choice = { .lot = j->lot, .workshop = workshop };
	struct donation lot;
	int rc = donor_collect(&v->lives, &v->parts, &choice, &lot);
	if (rc < 0)
		fault_set(f, FAULT_IO, "no memory for %u devices", v->lives.count);
	else if (workshop && lot.clash == CLASH_WORKSHOPS)
		rc = fault_set(f, FAULT_USAGE, MESSAGE_LOT_OF_WORKSHOPS, j->lot);
	for (unsigned i = 0; i < v->lives.count; i++)
		j->why[i] = not_of_lot;
	for (unsigned i = 0; rc == 0 && i < lot.count + lot.absent; i++) {
		const struct donor_device *d = &lot.device[i];
		const struct life *l = &v->lives.life[d->life];
		if (d->cycle + 1 == l->cycle_count && (workshop || is_awaited(j, l)))
			j->why[d->life] = NULL;
	}
	donor_clear(&lot);
	return rc;
}

static int choose(struct lot_job *j, struct fault *f)
{
	const struct lives *lives = &j->query.view.lives;
	bool used[GIVEN_MAX] = { false };
	j->why = calloc(lives->count + 1, sizeof *j->why);
	if (!j->why)
		return fault_set(f, FAULT_IO, "no memory for %u devices", lives->count);
	if (find_devices(j, f) < 0)
		return -1;
	for (unsigned i = 0; i < lives->count; i++) {
		if (j->why[i] == not_of_lot)
			continue;
		j->why[i] = reason(j, &lives->life[i], used);
		j->taken += !j->why[i];
		j->left += j->why[i] != NULL;
	}
	const char *text;
	for (unsigned i = 0; (text = given_at(j->a, "except", i)); i++) {
		if (!used[i])
			return fault_set(f, FAULT_INPUT,
				"--except %s matches no device of lot %s. Nothing was recorded",
				text, j->lot);
	}
	if (j->query.view.bundle.message->cut)
		return fault_set(f, FAULT_LIMIT, "lot %s has too many events to process at once, "
						 "so nothing was recorded. Split it into smaller "
						 "lots", j->lot);
	if (!j->taken && !j->left)
		return fault_set(f, FAULT_ABSENT, "this node knows no device of lot %s. To list "
						  "the lots, run trac lot", j->lot);
	return 0;
}

/* Makes the event id from the content, so that repeating the command on the same day changes
 * nothing. */
static void make_id(const struct lot_job *j, const struct fields *l, struct made_id *id)
{
	struct buffer text;
	struct hash h;
	buffer_init(&text, ENTRY_SIZE_MAX * 4);
	write_text(&text, "tracd event of a lot v1");
	write_text(&text, j->batch.id_name);
	write_text(&text, j->day);
	for (unsigned i = 0; i < l->count; i++) {
		write_text(&text, l->at[i].name);
		write_text(&text, l->at[i].value);
	}
	hash_bytes(text.data, text.used, &h);
	made_id_add_timeless(id, &h);
	buffer_clear(&text);
}

/* Adds the shipment that this device arrived with; it differs between devices. */
static int cite_shipment(const struct life *l, struct fields *out, struct fault *f)
{
	char hex[2 * EVENT_ID_SIZE + 1];
	bool refused;
	const struct life_line *sent = life_limbo(l, &refused);
	if (!sent || sent->input->event->id.len != EVENT_ID_SIZE || fields_value(out, "shipment"))
		return 0;
	hex_write(hex, sent->input->event->id.data, EVENT_ID_SIZE);
	return fields_add(out, "shipment", hex, f);
}

static int make_fields(const struct lot_job *j, const struct life *l, struct fields *out,
		       struct fault *f)
{
	if (fields_add(out, "kind", j->kind, f) < 0 || life_fields(l, out, f) < 0)
		return -1;
	for (unsigned i = 1; i < j->typed.event.count; i++) { /* The first field is the kind. */
		const struct field *typed = &j->typed.event.at[i];
		if (fields_add(out, typed->name, typed->value, f) < 0)
			return -1;
	}
	if (!fields_value(out, "lot") && fields_add(out, "lot", j->lot, f) < 0)
		return -1;
	return is_reception(j->kind) ? cite_shipment(l, out, f) : 0;
}

/* Replaces the fault with a list of all problems, unless the only one is an invalid field. */
static void list_problems(struct lot_job *j, const struct fields *event, struct fault *f)
{
	struct problems *problems = malloc(sizeof *problems);
	struct typed_event t = j->typed;       /* The copy borrows everything. */
	t.event = *event;
	if (problems)
		problems_find(&t, problems);
	if (problems && (problems->count > 1 || problems->missing))
		record_refuse(j->c, j->a, &t, problems, f);
	free(problems);
}

/* Builds the event of one device. send: adds it to the batch; else only checks it. */
static int one(struct lot_job *j, const struct life *l, bool send, struct fault *f)
{
	struct defaults d = { .commune = j->batch.commune, .now_ms = clock_now_ms() };
	struct fields fields = { 0 };
	struct made_id id = { 0 };
	int rc = make_fields(j, l, &fields, f);
	if (rc == 0)
		make_id(j, &fields, &id);
	if (rc == 0 && send) {
		rc = batch_add_made(&j->batch, &fields, &d, &id, 0, f);
	} else if (rc == 0) {
		struct buffer scratch;
		buffer_init(&scratch, ENTRY_SIZE_MAX + 1024);
		rc = fields_event(&fields, &d, &scratch, d.id, f);
		buffer_clear(&scratch);
		if (rc < 0)
			list_problems(j, &fields, f);
	}
	fields_clear(&fields);
	if (rc < 0 && !send) {
		int at = life_ident(l);
		fault_prefix(f, "%s: nothing was recorded", at >= 0 ? l->ident[at].value : "?");
	}
	return rc;
}

static int each(struct lot_job *j, bool send, struct fault *f)
{
	const struct lives *lives = &j->query.view.lives;
	for (unsigned i = 0; i < lives->count; i++) {
		if (!j->why[i] && one(j, &lives->life[i], send, f) < 0)
			return -1;
	}
	return send ? batch_send(&j->batch, f) : 0;
}

static void record_tell(void *ctx, const uint8_t id[EVENT_ID_SIZE], uint64_t index, bool is_new)
{
	struct lot_job *j = ctx;
	char reference[REFERENCE_MAX];
	member_reference(j->batch.member, j->batch.epoch, index, reference);
	json_array_append_new(j->events, json_pack(
		"{s:s, s:o, s:b}", "reference", reference, "id",
		json_hex((struct span){ id, EVENT_ID_SIZE }), "new", (int)is_new));
}

static void say_left_out(struct lot_job *j)
{
	const struct lives *lives = &j->query.view.lives;
	for (unsigned i = 0; i < lives->count; i++) {
		if (!j->why[i] || j->why[i] == not_of_lot)
			continue;
		int at = life_ident(&lives->life[i]);
		const char *name = at >= 0 ? lives->life[i].ident[at].value : "?";
		if (j->c->json)
			json_array_append_new(j->left_out, json_pack("{s:s, s:s}", "device", name,
								     "why", j->why[i]));
		else
			fprintf(j->c->out, _("left out: %s: %s\n"), safe(name), _(j->why[i]));
	}
}

static int report(struct lot_job *j, bool dry, int rc, struct fault *f)
{
	struct context *c = j->c;
	const struct batch *b = &j->batch;
	uint64_t before = b->result.known_before + b->result.repeated;
	say_left_out(j);
	if (c->json) {
		struct fault later;
		json_t *report = json_pack("{s:s, s:i, s:I, s:I, s:O, s:O, s:O}", "lot", j->lot,
					   "devices", (int)j->taken, "recorded",
					   (json_int_t)b->result.recorded, "repeated",
					   (json_int_t)before, "left_out", j->left_out, "events",
					   j->events, "warnings", b->result.warnings);
		return json_print(c->out, report, rc < 0 ? &later : f) < 0 ? -1 : rc;
	}
	if (dry)
		fprintf(c->out, dngettext("trac", "lot %s: %u event would be recorded\n",
					  "lot %s: %u events would be recorded\n", b->result.would_record),
			safe(j->lot), (unsigned)b->result.would_record);
	else
		fprintf(c->out, dngettext("trac", "lot %s: %llu event recorded, %llu already "
						  "recorded\n",
					  "lot %s: %llu events recorded, %llu already recorded\n",
					  b->result.recorded), safe(j->lot),
			(unsigned long long)b->result.recorded, (unsigned long long)before);
	return rc;
}

/* Reads the fields, and refuses what was typed twice: of one device, no field says so. */
static int read_typed(struct lot_job *j, struct fault *f)
{
	const struct action_context by = { j->c->home, j->batch.member, j->c->french, .thing = "" };
	if (typed_event_read(&j->typed, &by, j->kind, j->a->operand, j->a->count, f) < 0
	    || fields_check_typed(&j->typed.event, NULL, f) < 0)
		return -1;
	j->kind = fields_value(&j->typed.event, "kind");
	if (j->typed.device)
		return fault_set(f, FAULT_USAGE, "give either a device or --lot, not both");
	if (fields_value(&j->typed.event, "id"))
		return fault_set(f, FAULT_USAGE, "the field id cannot be used with --lot, because "
						 "each device gets its own event. Omit the id. "
						 "Repeating the command on the same day will not "
						 "create duplicates");
	return 0;
}

static int work(struct lot_job *j, struct fault *f)
{
	bool dry = given(j->a, "dry-run") != NULL;
	if (read_typed(j, f) < 0 || batch_open(&j->batch, j->c->home, f) < 0)
		return -1;
	j->batch.listener.acknowledged = record_tell;
	j->batch.listener.ctx = j;
	j->batch.options.no_names = given(j->a, "no-names") ? 2 : 0;
	j->batch.options.checks_numbers = true;
	j->batch.options.reports_names = j->batch.options.reports_warnings = !j->c->quiet
									     && !j->c->json;
	j->batch.options.is_strict = given(j->a, "strict");
	j->batch.options.is_dry_run = dry;
	if (query_run(&j->query,
		      &(struct query_request){ .client = &j->batch.client,
					       .text = j->lot,
					       .scope = TRAC__LOOKUP_SCOPE__LOOKUP_LOT },
		      f)
		    < 0
	    || choose(j, f) < 0)
		return -1;
	if (!j->c->json && !j->c->quiet)
		fprintf(j->c->out, dngettext("trac", "lot %s: %u device, of which %u will not get "
			"the new event\n",
					     "lot %s: %u devices, of which %u will not get the new "
					     "event\n", j->taken + j->left),
			safe(j->lot), j->taken + j->left, j->left);
	int rc = each(j, false, f);
	if (rc == 0)
		rc = each(j, true, f);
	if (rc < 0 && !j->batch.result.recorded)
		return -1;
	rc = report(j, dry, rc, f);
	const struct batch *b = &j->batch;
	char first[REFERENCE_MAX], range[2 * REFERENCE_MAX];
	snprintf(range, sizeof range, "%s-%" PRIu64,
		 member_reference(b->member, b->epoch, b->result.run->first, first),
		 b->result.next - 1);
	if (b->result.runs == 1 && !j->c->json && !j->c->quiet && screen_columns(j->c->out))
		fprintf(j->c->out, _("To undo this: trac undo %s\n"), range);
	return rc;
}

int lot_record(struct context *c, const char *kind, const struct arguments *a, struct fault *f)
{
	struct lot_job *j = calloc(1, sizeof *j);
	char now[30];
	if (!j)
		return fault_set(f, FAULT_IO, "no memory");
	int64_t ms = clock_now_ms();
	civil_format(ms, clock_zone(ms), now);
	snprintf(j->day, sizeof j->day, "%.10s", now);
	j->c = c;
	j->a = a;
	j->kind = kind;
	j->lot = given(a, "lot");
	j->events = json_array();
	j->left_out = json_array();
	j->batch.client.fd = -1;
	int rc = work(j, f);
	json_decref(j->events);
	json_decref(j->left_out);
	free(j->why);
	typed_event_clear(&j->typed);
	query_clear(&j->query);
	activity_add_command(&j->batch, "trac record --lot");
	batch_close(&j->batch);
	free(j);
	return rc;
}
