/* Reads the history of the devices of a batch, to find the warnings of its events. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/internal.h"
#include "cli/core/wording/disk_question.h"
#include "cli/core/wording/sentences.h"
#include "proto/base/near.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/redaction/erases.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"

/* The JSON of a command lists at most this many warnings. */
#define BATCH_WARNINGS_MAX 50000
#define NEAREST_MAX 3
/* Each check computes a history, so the time for one device grows with the square of its events. */
#define CHECKED_EVENTS_MAX 500

/* An event whose kind can have warnings. */
struct subject {
	unsigned position; /* in the batch */
	Trac__Event *event;
	char *device;    /* points into the event */
	bool is_unknown; /* Another workshop may know the device or its disk better. */
	bool lacks_arrival;
};

char *event_lookup_key(const Trac__Event *e)
{
	struct ident best = { .junk = true }, id;
	char *value = NULL;
	for (size_t i = 0; e && i < e->n_device; i++) {
		ident_normalise(e->device[i], &id);
		if (!id.junk && !ident_is_of_part(id.kind)
		    && (best.junk || id.strength > best.strength
			|| id.kind == TRAC__IDENTIFIER_KIND__IMEI)) {
			best = id;
			value = e->device[i]->value;
		}
	}
	if (value || !e)
		return value;
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED)
		return e->identity_linked->a ? e->identity_linked->a->value : NULL;
	return brief_medium(e) ? brief_medium(e)->serial : NULL;
}

static const struct life_input *find_input(const struct history *h, const char *author,
					   const uint8_t id[EVENT_ID_SIZE])
{
	for (const struct life_input *input = h->input; input < h->input + h->count; input++) {
		const ProtobufCBinaryData *its = &input->event->id;
		if (its->len == EVENT_ID_SIZE && !memcmp(its->data, id, EVENT_ID_SIZE)
		    && !strcmp(input->author, author))
			return input;
	}
	return NULL;
}

/* Two makers may have used one serial number. The event belongs to only one of these devices, so
 * another event of that device identifies it after the history is cut. */
static const struct life *find_life(const struct lives *all, const Trac__Event *member)
{
	const struct life_line *line;
	for (unsigned life = 0, n = 0; member && (line = lives_next(all, &life, &n));) {
		if (line->input->event == member)
			return life < all->count ? &all->life[life] : NULL;
	}
	return NULL;
}

static unsigned find_notes(const struct lives *all, const struct life_input *input)
{
	const struct life_line *line;
	unsigned notes = 0;
	for (unsigned life = 0, n = 0; (line = lives_next(all, &life, &n));)
		notes |= line->input == input ? line->notes : 0;
	return notes;
}

/* A new device from a donor is not worth the wait for a hub. */
static bool is_unknown(const Trac__Event *e, const struct device_status *device, bool is_disk_known)
{
	const struct kind *k = kind_by_tag(e->body_case);
	if (kind_movement(k) == MOVEMENT_ARRIVAL)
		return event_is_from_workshop(e) && !*device->sender;
	if (warnings_concern(k))
		return !device->has_arrived && !*device->sender && !state_has_left(device->state);
	return !device->has_arrived || (brief_medium(e) && !is_disk_known);
}

/* Lists up to three members, the most similar name first. */
static void find_nearest(const struct batch *b, const char *name, struct queued_event *out)
{
	const struct registry *all = b->queue->events.members->registry;
	const char *chosen[NEAREST_MAX] = { 0 };
	for (unsigned n = 0; n < NEAREST_MAX; n++) {
		for (unsigned i = 0; i < registry_count(all); i++) {
			const struct member *m = registry_member(all, i);
			bool is_free = member_may_link(m) && strcmp(m->name, b->member) != 0;
			for (unsigned k = 0; k < n; k++)
				is_free &= chosen[k] != m->name;
			if (is_free
			    && (!chosen[n]
				|| near_distance(name, m->name) < near_distance(name, chosen[n])))
				chosen[n] = m->name;
		}
		const size_t used = n ? strlen(out->nearest) : 0;
		snprintf(out->nearest + used, sizeof out->nearest - used, "%s%s",
			 n && chosen[n] ? ", " : "", chosen[n] ? chosen[n] : "");
	}
}

/* An organisation's number names no member. A standalone workshop knows no other member. */
static void check_addressee(const struct batch *b, struct queued_event *one, const char *name)
{
	const struct member_log *members = b->queue->events.members;
	if (!members)
		return;
	const struct member *m = registry_by_name(members->registry, name);
	const bool is_lower_case = *name >= 'a' && *name <= 'z';
	const bool is_number = !name[strspn(name, "0123456789 ")] || rna_is_valid(name);
	const bool is_name = is_lower_case || (b->options.checks_numbers && !is_number);
	if (m && !member_may_link(m)) {
		one->warnings.text[WARNING_REVOKED_RECIPIENT] =
			N_("the addressee has left the network, and cannot record the arrival");
	} else if (!m && registry_count(members->registry) > 1 && is_name && !alias_is(name)) {
		one->warnings.text[WARNING_UNKNOWN_RECIPIENT] =
			N_("no member has the addressee's name, so nobody can record the arrival");
		one->is_tolerated[WARNING_UNKNOWN_RECIPIENT] = !is_lower_case;
		char folded[TEXT_MAX + 1];
		ident_scope(name, folded);
		find_nearest(b, folded, one);
	}
}

/* Returns true if work is recorded under a number that another device in stock has. */
static bool has_other_maker(const struct lives *all, const struct life *own, const Trac__Event *e,
			    const char *member)
{
	struct ident id;
	for (size_t i = 0; i < e->n_device; i++) {
		ident_normalise(e->device[i], &id);
		for (const struct life *l = all->life; l < all->life + all->count; l++) {
			const struct ident *its = life_serial(l, id.value, NULL);
			if (l != own && id.kind == TRAC__IDENTIFIER_KIND__SERIAL && *id.scope && its
			    && *its->scope && !life_serial(l, id.value, id.scope) && life_is_here(l)
			    && !strcmp(l->holder, member))
				return kind_movement(kind_by_tag(e->body_case)) != MOVEMENT_ARRIVAL;
		}
	}
	return false;
}

/* Returns true if the input is a hand-over that a missing declaration keeps out of I03, and
 * that no stated detail excludes. */
static bool misses_indicator(const struct life *l, const struct life_input *input)
{
	for (unsigned i = 0; l && i < l->hand_over_count; i++) {
		struct hand_over declared = l->hand_over[i];
		if (l->line[declared.line].input != input || declared.declared_at >= 0)
			continue;
		declared.declared_at = 0;
		return hand_over_is_fne(l, &declared, false)
		       || hand_over_fne_gaps(hand_over_body(l, &declared), l->type);
	}
	return false;
}

/* `before` is the history before the event. `is_open` means that the event leaves the question
 * "which disk?" open. A strict batch refuses only what could give a wrong result, and what released
 * versions refused. */
static void check_disks(const struct batch *b, struct queued_event *one, const struct life *before,
			bool is_open)
{
	const Trac__Event *e = one->opened;
	const char **text = one->warnings.text;
	const bool is_removal = e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED;
	unsigned inside = 0, candidates = 0;
	for (unsigned i = 0; before && i < before->disk_count; i++) {
		const struct disk_entry *d = &before->disk[i];
		inside += d->place <= DISK_DISPLACED;
		candidates += d->place <= (is_removal ? DISK_DISPLACED : DISK_REMOVED);
	}
	one->is_tolerated[WARNING_AMBIGUOUS_DISK] = before && candidates < 2;
	one->is_tolerated[WARNING_OLD_DISK_UNKNOWN] = true;
	if (is_removal && is_open && !medium_is_other_disk(event_medium(e))
	    && !medium_cites_entry(event_medium(e))) {
		text[WARNING_OLD_DISK_UNKNOWN] = N_(
			"the removal does not state which disk came out, so that disk counts as not "
			"wiped: give old_disk=, or run trac show to answer now");
		if (candidates < 2)
			text[WARNING_AMBIGUOUS_DISK] = NULL;
	}
	if (!inside || one->knows_old_disk || b->options.finds_effects)
		return;
	if (e->body_case == TRAC__EVENT__BODY_UPGRADED && !e->upgraded->removed
	    && e->upgraded->component == TRAC__COMPONENT__DISK && !event_fills_empty_device(e))
		text[WARNING_OLD_DISK_UNKNOWN] = N_(
			"the fitting does not state whether a disk came out: give old_disk= with "
			"that disk, or old_disk=none");
	if (e->body_case == TRAC__EVENT__BODY_REPAIRED && !e->repaired->removed
	    && e->repaired->operation == TRAC__FUNCTION__STORAGE) {
		text[WARNING_STORAGE_REPAIRED] = N_(
			"the repair does not state whether the disk was changed: if it was, record "
			"disk_changed; if not, give old_disk=none");
		/* A repair with a spare part is a fitting, which keeps the old disk open. */
		one->is_tolerated[WARNING_STORAGE_REPAIRED] = e->repaired->has_part;
	}
}

static int judge(struct batch *b, struct subject *s, uint32_t number, struct fault *f)
{
	const Trac__Event *e = s->event;
	struct device_status device = { 0 };
	struct history h;
	int rc = event_set_fold(&b->queue->events, s->device, number + 1, &h, f);
	const struct life_input *input = rc == 0 ? find_input(&h, b->member, e->id.data) : NULL;
	const struct life *l = input ? find_life(&h.lives, input->event) : NULL;
	const Trac__Event *first = l && l->line->input != input ? l->line->input->event : NULL;
	b->queue->event[s->position].is_retry = input && input->index != INDEX_PENDING + number;
	const unsigned notes = input ? find_notes(&h.lives, input) : 0;
	const bool leaves_again = l && warnings_leaves_again(l, life_line_of(l, input));
	const bool is_disk_open = l && disk_question_is_open(l, life_line_of(l, input));
	const unsigned broken =
		l ? obligations_broken_by(&h.lives, &h.parts, l, life_line_of(l, input)) : 0;
	b->queue->event[s->position].misses_indicator = misses_indicator(l, input);
	struct warnings *w = &b->queue->event[s->position].warnings;
	*w = (struct warnings){ 0 };
	if (input)
		numbers_check_owners(b, &b->queue->event[s->position], &h, input);
	misfit_check(b, s->position, &h.lives, input);
	if (first && history_rewind(&h, input) < 0)
		rc = fault_set(f, FAULT_IO, "no memory");
	l = rc == 0 ? find_life(&h.lives, first) : NULL;
	if (l)
		device = device_status(&h.lives, &h.parts, l);
	const struct warnings of_status =
		warnings_find(&device, b->member, kind_by_tag(e->body_case), e->made_available);
	for (enum warning i = 0; i < WARNING_COUNT; i++)
		w->text[i] = w->text[i] ? w->text[i] : of_status.text[i];
	s->lacks_arrival = !device.has_arrived || strcmp(device.holder, b->member) != 0;
	/* Only an arrival from a donor begins a new cycle. */
	if (event_reports_missing(e) || event_is_from_workshop(e))
		w->text[WARNING_ALREADY_HERE] = NULL;
	if (b->queue->event[s->position].misfit
	    != MISFIT_UNKNOWN) /* See numbers_check_arrival(). */
		warnings_add_misfit(w, b->queue->event[s->position].misfit);
	if (leaves_again)
		w->text[WARNING_LEAVES_AGAIN] =
			N_("a later departure is already recorded: check the date");
	if (e->body_case == TRAC__EVENT__BODY_RETURNED)
		warnings_add_reason(w, &device, e->returned->reason);
	/* A wipe with a number counts for that number, which may still be either of two disks. */
	const bool is_wipe_open = is_disk_open && e->body_case == TRAC__EVENT__BODY_DATA_ERASED
				  && erasure_succeeded(e->data_erased);
	warnings_add_disputes(w, notes | (is_wipe_open ? NOTE_AMBIGUOUS : 0));
	warnings_add_obligations(w, broken);
	check_disks(b, &b->queue->event[s->position], l, is_disk_open);
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT && e->transfer_sent->recipient)
		check_addressee(b, &b->queue->event[s->position], e->transfer_sent->recipient);
	if (!device.has_arrived && has_other_maker(&h.lives, l, e, b->member))
		w->text[WARNING_OTHER_MAKER] = N_(
			"this number is in stock under another maker. If that is the same "
			"device, edit its maker");
	const Trac__Medium *disk = brief_medium(e);
	const struct part_life *part = l && disk && disk->serial
					       ? parts_find(&h.parts, disk->serial)
					       : NULL;
	const bool is_inside = part && disk_stay_in(part, (int)(l - h.lives.life));
	/* A disk that was taken out is not lost with its device. */
	if (part && !is_inside && w->text[WARNING_ALREADY_GONE] == warning_still_lost)
		w->text[WARNING_ALREADY_GONE] = NULL;
	s->is_unknown = is_unknown(e, &device, is_inside);
	history_clear(&h);
	return rc;
}

bool lookup_is_unavailable(const struct batch *b, const struct fault *f)
{
	return b->client.fd >= 0 && f->code != FAULT_IO;
}

/* `first` is the number in b->queue->events of the first event of the batch. */
static int judge_all(struct batch *b, struct subject *s, unsigned count, uint32_t first,
		     bool asks_hubs, struct fault *f)
{
	char *device[BATCH_EVENTS] = { 0 };
	for (unsigned i = 0; i < count; i++)
		device[i] = s[i].device;
	int rc = event_set_look_up(&b->queue->events, &b->client, device, count, asks_hubs, f);
	if (rc < 0 && lookup_is_unavailable(b, f)) {
		for (unsigned i = 0; !asks_hubs && i < count; i++) {
			if (warnings_concern(b->queue->event[s[i].position].kind))
				b->queue->event[s[i].position]
					.warnings.text[WARNING_NOT_CHECKED] = N_(
					"the device's history could not be read, so nothing was checked");
		}
		return 0;
	}
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		const struct kind *k = b->queue->event[s[i].position].kind;
		if (kind_movement(k) != MOVEMENT_WORK || warnings_concern(k)
		    || !event_set_exceeds(&b->queue->events, s[i].device, CHECKED_EVENTS_MAX))
			rc = judge(b, &s[i], first + s[i].position, f);
	}
	return rc;
}

/* Only a device or a disk that this node does not know is worth the wait for a hub. */
static int judge_subjects(struct batch *b, struct subject *s, unsigned count, uint32_t first,
			  struct fault *f)
{
	unsigned unknown = 0;
	if (judge_all(b, s, count, first, false, f) < 0)
		return -1;
	for (unsigned i = 0; i < count; i++) {
		const struct subject one = s[i];
		if (!one.is_unknown)
			continue;
		s[i] = s[unknown];
		s[unknown++] = one;
	}
	if (unknown && judge_all(b, s, unknown, first, true, f) < 0)
		return -1;
	for (unsigned i = 0; i < count; i++) {
		if (s[i].lacks_arrival)
			numbers_check_arrival(b, &b->queue->event[s[i].position]);
	}
	return 0;
}

int batch_find_warnings(struct batch *b, struct fault *f)
{
	struct subject subject[BATCH_EVENTS];
	unsigned count = 0;
	for (unsigned i = 0; i < b->count; i++) {
		Trac__Event *e = b->queue->event[i].opened;
		if (e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			warnings_add_obligations(&b->queue->event[i].warnings,
						 obligations_broken_alone(e));
		else if (e && e->body_case != TRAC__EVENT__BODY_CORRECTED && event_lookup_key(e))
			subject[count++] = (struct subject){ i, e, event_lookup_key(e), false,
							     false };
	}
	return count ? judge_subjects(b, subject, count, b->queue->first_unsent, f) : 0;
}

bool batch_is_confirmed(const struct batch *b, enum warning w)
{
	return b->options.confirmed && strstr(b->options.confirmed, warning_code(w));
}

static void name_device(const struct batch *b, unsigned position, char out[TEXT_MAX + 1])
{
	struct fault ignored;
	Trac__Event *e = event_open(batch_event(b, position), &ignored);
	const char *device = event_lookup_key(e);
	snprintf(out, TEXT_MAX + 1, "%s", device ? device : "");
	unpack_free(e);
}

static json_t *split_names(const char *list)
{
	json_t *names = json_array();
	for (size_t size; *list; list += size + strspn(list + size, ", ")) {
		size = strcspn(list, ",");
		json_array_append_new(names, json_stringn(list, size));
	}
	return names;
}

static json_t *list_nearest(const struct queued_event *one, enum warning w)
{
	if (w == WARNING_UNKNOWN_RECIPIENT)
		return split_names(one->nearest);
	if ((w == WARNING_NOT_ARRIVED || w == WARNING_NEVER_RECEIVED) && *one->similar)
		return json_pack("[o]", json_path(one->similar));
	return NULL;
}

static void tell_warning(const struct queued_event *one, enum warning w, const char *device)
{
	const char *unnamed = w == WARNING_OVER_VALUE_LIMIT ? one->kind->name : _("correction");
	if (w == WARNING_NOT_ARRIVED && *one->similar)
		observer_notice(_("warning: %s has not arrived here. Did you mean %s?\n"),
				safe(device), safe(one->similar));
	else if (w == WARNING_NOT_ARRIVED)
		observer_notice(
			_("warning: %s has not arrived here. Check the number, or record its arrival.\n"),
			safe(device));
	else
		observer_notice(_("warning: %s: %s\n"), *device ? safe(device) : unnamed,
				_(one->warnings.text[w]));
	if (one->warnings.text[w] == warning_still_lost)
		observer_notice(
			_("If it was found, undo this event, run this command, and record the work again:\n"
			  "  trac record returned %s reason=found\n"),
			safe(device));
	if (w == WARNING_WRONG_REASON)
		observer_notice(_("To correct it, run: trac edit REFERENCE reason=REASON\n"));
	if (w == WARNING_NEVER_RECEIVED && *one->similar)
		observer_notice(_("Did you mean %s?\n"), safe(one->similar));
	if (w == WARNING_FOREIGN_DISK && *one->owner)
		observer_notice(_("That device is %s.\n"), safe(one->owner));
	if (w == WARNING_UNKNOWN_RECIPIENT)
		observer_notice(_("The nearest names of members: %s\n"), one->nearest);
}

void batch_report_warnings(struct batch *b, unsigned position, uint64_t index)
{
	const struct queued_event *one = &b->queue->event[position];
	const struct warnings *w = &one->warnings;
	char device[TEXT_MAX + 1];
	if (b->options.reports_warnings && b->count == 1 && one->misses_indicator)
		observer_notice(_(
			"This hand-over does not count in the FNE indicator (I03), because the device is not declared\n"
			"refurbished. If it was ready, record \"tested\" and \"refurbished\" with their "
			"dates.\n"));
	if (warnings_first(w) == WARNING_COUNT)
		return;
	name_device(b, position, device);
	for (enum warning i = 0; i < WARNING_COUNT; i++) {
		if (!w->text[i])
			continue;
		json_t *advice = misfit_advise(b, position, i);
		const bool was_asked = batch_is_confirmed(b, i)
				       || (advice && b->options.is_attended);
		if (b->options.reports_warnings && !was_asked) {
			tell_warning(one, i, device);
			misfit_tell(b, position, i, advice);
		}
		const bool has_owner = i == WARNING_FOREIGN_DISK && *one->owner;
		if (json_array_size(b->result.warnings) >= BATCH_WARNINGS_MAX) {
			json_decref(advice);
			continue;
		}
		json_t *entry = json_pack("{s:I, s:o, s:o, s:s, s:s, s:o*, s:o*, s:o*}", "index",
					  (json_int_t)index, "line",
					  one->line ? json_integer(one->line) : json_null(),
					  "device", json_path(device), "code", warning_code(i),
					  "detail", w->text[i], "nearest", list_nearest(one, i),
					  "other_device", has_owner ? json_path(one->owner) : NULL,
					  "advice", advice);
		json_array_append_new(b->result.warnings, entry);
	}
}
