/* Compares answers with what is recorded about devices, and records the differences. */
#include "cli/core/corrections/device.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/corrections/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/day.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/commune.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/event/value.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"
#include "store/private/certificates.h"

#define GIBIBYTE (UINT64_C(1) << 30)
#define FIRST_YEAR 1970
#define CERTIFICATES_READ 50

/* The events of one device, for action_event_id(). */
enum { ID_IDENTIFIED, ID_LINK };

/* Returns 0 for an unknown word. */
static Trac__Sensitivity sensitivity_named(const char *word)
{
	const int value = word_value(&trac__sensitivity__descriptor, word);
	return (Trac__Sensitivity)(value > 0 ? value : 0);
}

/* --- what is recorded --- */

static struct origin origin_of(const struct view *v, const struct life *l)
{
	struct origin o = { 0 };
	if (l->cycle_count)
		origin_find(&(struct judged){ .lives = &v->lives,
					      .parts = &v->parts,
					      .life = l,
					      .cycle = l->cycle_count - 1 },
			    &o);
	return o;
}

unsigned edit_service_year(const struct view *v, const struct life *l)
{
	return (unsigned)origin_of(v, l).service_first / 10000;
}

const struct life_input *edit_loan(const struct form *s)
{
	const struct life *l = form_life(s);
	return l ? life_loan(l) : NULL;
}

static void set_text(char out[TEXT_MAX + 1], const char *text)
{
	snprintf(out, TEXT_MAX + 1, "%.*s", TEXT_MAX, text ? text : "");
}

static void set_number(char out[TEXT_MAX + 1], uint64_t n)
{
	if (n)
		snprintf(out, TEXT_MAX + 1, "%" PRIu64, n);
}

static void read_names(const struct life *l, struct edit_values *out)
{
	const struct ident *name = &l->ident[life_ident(l)];
	const struct life_input *named = life_identified(l);
	const bool is_serial = name->kind == TRAC__IDENTIFIER_KIND__SERIAL;
	const char *brand = NULL, *model = NULL;
	if (named)
		event_model(named->event, &brand, &model);
	set_text(out->of[EDIT_SERIAL], is_serial ? name->value : NULL);
	set_text(out->of[EDIT_MODEL], model);
	set_text(out->of[EDIT_BRAND], brand);
	if (!brand && is_serial)
		model_name(name->scope, NULL, out->of[EDIT_BRAND]);
}

static void read_gift(const struct selection *a, const struct life *l, struct edit_values *out)
{
	const struct device_origin origin = life_origin(l, l->cycle_count - 1);
	const struct life_input *lot = cycle_lot(l, l->cycle_count - 1);
	struct event_source source = { .donor = "" };
	struct donor known = { 0 };
	struct fault ignored; /* The donor is then shown as the event has it. */
	if (origin.donor)
		donor_find(a->context.home, origin.donor, &known, &ignored);
	else if (origin.arrival && a->count == 1)
		action_find_source(&a->context, origin.arrival->input, &source);
	set_text(out->of[EDIT_DONOR], *donor_title(&known) ? donor_title(&known)
				      : origin.donor       ? origin.donor
							   : source.donor);
	set_text(out->of[EDIT_DONOR_TYPE],
		 word_of(&trac__donor_type__descriptor, origin.donor_type, false));
	set_text(out->of[EDIT_LOT], lot ? lot->event->lot : NULL);
}

static int read_present(const struct selection *a, const struct form *s, struct edit_values *out,
			struct placement *placed, struct fault *f)
{
	const struct life *l = form_life(s);
	*out = (struct edit_values){ 0 };
	if (!l || !action_can_edit(s))
		return fault_set(f, FAULT_INPUT,
				 "%s cannot be edited here. Only the last workshop that received a "
				 "device can edit it",
				 quote_text(s->typed).text);
	const struct view *v = &s->known.life->view;
	read_names(l, out);
	read_gift(a, l, out);
	set_text(out->of[EDIT_TYPE], word_of(&trac__device_type__descriptor, l->type, false));
	const struct specs specs = life_specs(&v->lives, &v->parts, (unsigned)(l - v->lives.life));
	set_text(out->of[EDIT_CPU], specs.processor);
	set_number(out->of[EDIT_MEMORY], specs.memory_bytes);
	set_number(out->of[EDIT_YEAR], edit_service_year(v, l));
	set_text(out->of[EDIT_AGREEMENT], cycle_agreement(l, l->cycle_count - 1, s->member));
	set_text(out->of[EDIT_SENSITIVITY], word_of(&trac__sensitivity__descriptor,
						    s->known.status.erasure.sensitivity, false));
	if (action_read_placement(a->context.home, s, placed, f) < 0)
		return -1;
	set_text(out->of[EDIT_DUE], life_loan(l) ? placed->due : NULL);
	return 0;
}

/* --- the answers --- */

static int read_memory(const char *typed, char out[TEXT_MAX + 1], struct fault *f)
{
	char size[VALUE_OWN_SIZE];
	struct fault ignored;
	/* A program gives the number of bytes. */
	uint64_t bytes = typed[strspn(typed, "0123456789")] ? 0 : strtoull(typed, NULL, 10);
	if (bytes >= GIBIBYTE / 1024) {
		set_number(out, bytes);
		return 0;
	}
	if (value_own("memory", "memory_bytes", typed, size, &ignored) < 0
	    || value_number("memory_bytes", size, &bytes, &ignored) < 0 || !bytes)
		return fault_set(
			f, FAULT_INPUT,
			"\"%s\" is not a clear size of memory. Enter gigabytes, such as 8, "
			"or add the unit, as in 512 MB",
			quote_text(typed).text);
	set_number(out, bytes);
	return 0;
}

static int read_year(const char *typed, char out[TEXT_MAX + 1], struct fault *f)
{
	const bool is_year = strlen(typed) == 4 && strspn(typed, "0123456789") == 4;
	if (!is_year || strtol(typed, NULL, 10) < FIRST_YEAR)
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is not a year of entry into service. Enter four digits, "
				 "such as 2019",
				 quote_text(typed).text);
	set_text(out, typed);
	return 0;
}

static int read_value(enum edit_field field, const char *typed, char out[TEXT_MAX + 1],
		      struct fault *f)
{
	struct field kind = { "kind", field >= EDIT_SENSITIVITY ? "received" : "identified" };
	if (field == EDIT_MEMORY)
		return read_memory(typed, out, f);
	if (field == EDIT_YEAR)
		return read_year(typed, out, f);
	if (field == EDIT_DUE)
		return day_read(typed, out, f);
	if (form_check_value(&(struct fields){ .count = 1, .at = &kind }, edit_name(field), typed,
			     f)
	    < 0)
		return -1;
	const ProtobufCEnumDescriptor *words = edit_words(field);
	set_text(out, words ? word_of(words, word_value(words, typed), false) : typed);
	return 0;
}

static int read_answer(struct edit *e, enum edit_field field, const char *answer, struct fault *f)
{
	char typed[FORM_LINE_MAX + 1];
	struct buffer shown;
	snprintf(typed, sizeof typed, "%s", answer + strspn(answer, " "));
	for (size_t end = strlen(typed); end && typed[end - 1] == ' ';)
		typed[--end] = '\0';
	/* A size is shown rounded, so a field that was left as it is must not be read again. */
	buffer_init(&shown, FORM_LINE_MAX);
	edit_write_typed(field, e->present.of[field], e->act->context.french, &shown);
	const bool is_kept = !*typed || !strcmp(typed, text_end(&shown));
	buffer_clear(&shown);
	return is_kept ? 0 : read_value(field, typed, e->wanted.of[field], f);
}

/* Returns true if one number names the device at its sender, and the other at its recipient. */
static bool is_transfer_between(const struct form *s, const struct form *other)
{
	const struct life *l = form_life(s);
	const Trac__Event *last = l->state == STATE_IN_TRANSFER ? life_since(l)->event : NULL;
	return *other->known.place.shipment
	       || (last && last->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
		   && !strcmp(last->transfer_sent->recipient, other->known.place.last_holder));
}

/* Looks up the new serial number, which may be invalid or belong to something else. */
static int look_up_serial(struct edit *e, struct fault *f)
{
	char *serial = e->wanted.of[EDIT_SERIAL], typed[TEXT_MAX + 10];
	struct action_context by = e->act->context;
	by.thing = "device";
	snprintf(typed, sizeof typed, "serial=%s", serial);
	if (action_select(&e->other, &by, (char *const[]){ typed }, 1, f) < 0)
		return -1;
	const struct form *other = e->other.device;
	if (!other->is_open || other->known.is_loose)
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is not a usable serial number, or belongs to a disk or to "
				 "several devices. Enter the number that is printed on this device",
				 quote_text(serial).text);
	const struct life *l = form_life(other);
	e->joins = l && !life_is_void(l) && l->state != STATE_ANNOUNCED
		   && !life_is_meant(form_life(e->act->device), other->typed);
	if (e->joins && *other->known.place.last_holder && !action_can_edit(other)
	    && !is_transfer_between(e->act->device, other))
		return fault_set(f, FAULT_INPUT,
				 "%s is the serial number of a device that another workshop has "
				 "recorded. Check the number. If it is right, ask that workshop to "
				 "record the shipment",
				 quote_text(serial).text);
	set_text(serial, strcmp(other->query, e->present.of[EDIT_SERIAL]) ? other->typed : NULL);
	return 0;
}

/* --- the date of a correction --- */

static int64_t placed_ms(const struct life_input *at)
{
	return at->event->time_ms + at->shift_ms - at->early_ms;
}

static bool is_corrected_by_edit(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	       || e->body_case == TRAC__EVENT__BODY_UPGRADED
	       || kind_movement(kind_by_tag(e->body_case)) == MOVEMENT_ARRIVAL;
}

/* Returns the last arrival or description, or else the first event that the workshop held. */
static const struct life_input *find_corrected(const struct life *l, const char *member)
{
	const struct life_input *found = NULL;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line_counts(line) && !strcmp(line->holder, member)
		    && (!found || is_corrected_by_edit(line->input->event)))
			found = line->input;
	}
	return found ? found : l->line->input;
}

/* Released versions order events by their stored times, so a time that suits both is preferred. */
static int64_t find_time(const struct life *l, const struct life_input *corrected)
{
	const struct life_input *left = state_has_left(l->state) ? life_since(l) : NULL;
	const int64_t now_ms = clock_now_ms(), end_ms = left ? placed_ms(left) : now_ms;
	const int64_t stored_ms = corrected->event->time_ms, after_ms = placed_ms(corrected) + 1;
	if (stored_ms >= after_ms && stored_ms + 1 < end_ms
	    && (!left || stored_ms + 1 < left->event->time_ms))
		return stored_ms + 1;
	/* An event of today without a time of day may be placed in the future. */
	if (after_ms > now_ms && event_has_only_day(corrected->event))
		return stored_ms;
	return left && end_ms <= after_ms ? end_ms - 1 : after_ms;
}

/* --- the changes --- */

static bool is_present_donor(const struct life *l, const char *number)
{
	const char *donor = life_origin(l, l->cycle_count - 1).donor;
	return donor && !strcmp(donor, number);
}

static bool is_changed(const struct edit *e, const struct form *s,
		       const struct edit_values *present, enum edit_field field)
{
	const char *wanted = e->wanted.of[field];
	if (!*wanted || !strcmp(wanted, present->of[field]))
		return false;
	if (field == EDIT_DONOR && is_present_donor(form_life(s), wanted))
		return false;
	/* The fold takes "other" for an inventory that cannot tell, and keeps the known type. */
	if (field == EDIT_TYPE && !strcmp(wanted, "other"))
		return !*present->of[field];
	return field != EDIT_DUE || edit_loan(s);
}

static bool has_change(const struct edit *e, const struct form *s,
		       const struct edit_values *present)
{
	enum edit_field field = 0;
	while (field < EDIT_FIELDS && !is_changed(e, s, present, field))
		field++;
	return field < EDIT_FIELDS;
}

static int check_dates(const struct edit *e, const struct form *s,
		       const struct edit_values *present, struct fault *f)
{
	const Trac__Event *came = find_corrected(form_life(s), s->member)->event;
	const struct life_input *loan = edit_loan(s);
	char day[TIME_TEXT];
	date_text(came->time_ms, event_zone(came), false, day);
	if (is_changed(e, s, present, EDIT_YEAR) && strncmp(e->wanted.of[EDIT_YEAR], day, 4) > 0)
		return fault_set(f, FAULT_INPUT,
				 "%s cannot have entered service in %s, because it was already at "
				 "the workshop. Check the year",
				 quote_text(s->typed).text, e->wanted.of[EDIT_YEAR]);
	if (!loan || !is_changed(e, s, present, EDIT_DUE))
		return 0;
	date_text(loan->event->time_ms, event_zone(loan->event), false, day);
	return action_check_due(e->wanted.of[EDIT_DUE], day, f);
}

/* Returns true if the event must be replaced by one that states this sensitivity. */
static bool needs_sensitivity(const struct form *s, const struct life_line *line,
			      Trac__Sensitivity wanted)
{
	const struct life *l = form_life(s);
	const Trac__Event *e = line->input->event;
	if (!line_counts(line)
	    || life_line_cycle(l, (unsigned)(line - l->line)) + 1 != l->cycle_count)
		return false;
	return event_sensitivity(e) > wanted
	       || (e->body_case == TRAC__EVENT__BODY_RECEIVED && !event_reports_missing(e)
		   && event_sensitivity(e) != wanted && !strcmp(line->input->author, s->member));
}

static int refuse_shared_sensitivity(const struct form *s, struct fault *f)
{
	return fault_set(
		f, FAULT_INPUT,
		"the sensitivity of %s comes from an announcement of several devices. Undo "
		"that announcement, record it again with the right sensitivity, and repeat "
		"this edit",
		quote_text(s->typed).text);
}

static int check_sensitivity(const struct form *s, Trac__Sensitivity wanted, struct fault *f)
{
	const struct life *l = form_life(s);
	const struct life_input *lot;
	unsigned own = 0, others = 0, cursor = 0;
	while ((lot = device_next_lot_event(&s->known.life->view.lives, l, l->cycle_count - 1,
					    &cursor))) {
		if (event_sensitivity(lot->event) <= wanted)
			continue;
		if (strcmp(lot->author, s->member) == 0)
			return refuse_shared_sensitivity(s, f);
		others++;
	}
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (!needs_sensitivity(s, line, wanted))
			continue;
		if (strcmp(line->input->author, s->member) != 0)
			others++;
		else if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
			 && e->donation_announced->n_announced > 1)
			return refuse_shared_sensitivity(s, f);
		else
			own++;
	}
	if (own && !others)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "this workshop did not receive %s from its donor, or another workshop has "
			 "recorded its sensitivity. Ask that workshop to correct its record",
			 quote_text(s->typed).text);
}

/* Appends the changes of the donor and of the lot that concern this event. */
static int find_gift_changes(const struct edit *e, const struct form *s,
			     const struct edit_values *present, const struct life_line *line,
			     struct fields *out, struct fault *f)
{
	const struct life *l = form_life(s);
	const Trac__Event *event = line->input->event;
	const struct kind *kind = kind_by_tag(event->body_case);
	if (!kind || !line_counts(line) || line->cycle + 1 != l->cycle_count
	    || strcmp(line->input->author, s->member) != 0
	    || kind->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    || kind->tag == TRAC__EVENT__BODY_CORRECTED
	    || kind->tag == TRAC__EVENT__BODY_IDENTITY_LINKED)
		return 0;
	const bool is_gift = event_donor_type(event) && !line->is_reception
			     && !event_reports_missing(event);
	const bool has_lot = event->lot ? !strcmp(event->lot, present->of[EDIT_LOT])
					: is_gift || line->input == life_arrival(l, s->member);
	for (enum edit_field field = EDIT_DONOR; field <= EDIT_LOT; field++) {
		if (is_changed(e, s, present, field) && (field == EDIT_LOT ? has_lot : is_gift)
		    && fields_add(out, edit_name(field), e->wanted.of[field], f) < 0)
			return -1;
	}
	return 0;
}

/* Tries these changes, and refuses one that no event of this workshop can take. */
static int check_gift(const struct edit *e, const struct form *s, const struct edit_values *present,
		      struct fault *f)
{
	const struct life *l = form_life(s);
	struct fields all = { 0 };
	struct people book;
	int rc = 0;
	people_open(&book, e->act->context.home);
	for (const struct life_line *line = l->line; rc == 0 && line < l->line + l->line_count;
	     line++) {
		const unsigned first = all.count;
		rc = find_gift_changes(e, s, present, line, &all, f);
		if (rc < 0 || all.count == first || line->input->event->has_kept)
			continue;
		const struct fields own = { .count = all.count - first, .at = all.at + first };
		Trac__Event *tried = amend_event(line->input->event, &own, &book, false, f);
		rc = tried ? 0 : -1;
		unpack_free(tried);
	}
	for (enum edit_field field = EDIT_DONOR; rc == 0 && field <= EDIT_LOT; field++) {
		if (is_changed(e, s, present, field) && !fields_value(&all, edit_name(field)))
			rc = fault_set(
				f, FAULT_INPUT,
				"this workshop did not receive %s from its donor. Ask the workshop "
				"that did to correct its arrival",
				quote_text(s->typed).text);
	}
	people_close(&book);
	fields_clear(&all);
	if (rc < 0 && f->code == FAULT_USAGE)
		f->code = FAULT_INPUT;
	return rc;
}

static bool moves_events(const struct edit *e, const struct form *s);

/* An "identified" event needs the type. Without one, only what copies can correct is edited. */
static bool is_untyped(const struct edit *e, const struct edit_values *present)
{
	return !*present->of[EDIT_TYPE] && !*e->wanted.of[EDIT_TYPE];
}

static bool needs_identification(const struct edit *e, const struct form *s,
				 const struct edit_values *present)
{
	for (enum edit_field field = 0; field <= EDIT_AGREEMENT; field++) {
		if (is_changed(e, s, present, field) && (field > EDIT_BRAND || !moves_events(e, s)))
			return true;
	}
	return is_changed(e, s, present, EDIT_DUE);
}

static int count_changes(struct edit *e, const struct form *s, struct fault *f)
{
	struct edit_values present;
	struct placement placed;
	if (read_present(e->act, s, &present, &placed, f) < 0)
		return -1;
	for (enum edit_field field = 0; field < EDIT_FIELDS; field++)
		e->changed[field] += is_changed(e, s, &present, field);
	if (is_untyped(e, &present) && needs_identification(e, s, &present))
		return fault_set(f, FAULT_INPUT,
				 "the type of %s is not known yet. Give its %1s too",
				 quote_text(s->typed).text, "device_type");
	if (is_changed(e, s, &present, EDIT_SENSITIVITY)
	    && check_sensitivity(s, sensitivity_named(e->wanted.of[EDIT_SENSITIVITY]), f) < 0)
		return -1;
	return check_gift(e, s, &present, f) < 0 ? -1 : check_dates(e, s, &present, f);
}

int edit_open(struct edit *e, struct selection *a, const struct fields *answers, struct fault *f)
{
	struct placement placed;
	*e = (struct edit){ .act = a, .answers = answers };
	int rc = a->count == 1 ? read_present(a, a->device, &e->present, &placed, f) : 0;
	for (enum edit_field field = 0; rc == 0 && field < EDIT_FIELDS; field++) {
		const char *answer = fields_value(answers, edit_name(field));
		if (answer && (field != EDIT_SERIAL || a->count == 1))
			rc = read_answer(e, field, answer, f);
	}
	if (rc == 0 && *e->wanted.of[EDIT_SERIAL])
		rc = look_up_serial(e, f);
	struct private_db *db = private_open(a->context.home, PRIVATE_READ, &(struct fault){ 0 });
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = count_changes(e, &a->device[i], f);
	private_close(db);
	return rc;
}

void edit_close(struct edit *e)
{
	action_clear(&e->other);
}

bool edit_replaces_serial(const struct edit *e)
{
	return e->changed[EDIT_SERIAL] && *e->present.of[EDIT_SERIAL];
}

bool edit_moves_events(const struct edit *e)
{
	return edit_replaces_serial(e) && !fields_value(e->answers, EDIT_MAINBOARD);
}

struct move edit_move(const struct edit *e, const struct form *s)
{
	return move_begin(form_life(s), s->member, e->answers);
}

int edit_check(const struct edit *e, const struct fields *answers, struct fault *f)
{
	const char *confirmed = fields_value(answers, ANSWER_CONFIRMED);
	unsigned changes = 0;
	for (enum edit_field field = 0; field < EDIT_FIELDS; field++)
		changes += e->changed[field];
	if (!changes)
		return fault_set(f, FAULT_INPUT, "no value is different yet. Change a field");
	if (e->joins && (!confirmed || strcmp(confirmed, e->wanted.of[EDIT_SERIAL]) != 0))
		return fault_set(f, FAULT_INPUT,
				 "another device has this serial number. Confirm that both are the "
				 "same device, or check the number");
	const struct move m = edit_move(e, e->act->device);
	if (edit_moves_events(e) && !move_count(&m).moved)
		return fault_set(f, FAULT_INPUT,
				 "no event would move to the new number. Choose at least one");
	return 0;
}

bool edit_outdates_certificate(const struct edit *e)
{
	const struct life *l = e->changed[EDIT_SERIAL] ? form_life(e->act->device) : NULL;
	const struct device_origin origin = l ? life_origin(l, l->cycle_count - 1)
					      : (struct device_origin){ 0 };
	struct certificate_row row[CERTIFICATES_READ];
	struct fault ignored; /* the edit is valid without this reminder */
	if (!origin.donor)
		return false;
	struct private_db *db = private_open(e->act->context.home, PRIVATE_READ, &ignored);
	int count = db ? certificates_list(db, origin.donor, row, CERTIFICATES_READ, &ignored) : 0;
	private_close(db);
	while (count > 0 && row[count - 1].time_ms < origin.donor_line->input->event->recorded_ms)
		count--;
	return count > 0;
}

/* --- the events --- */

struct sending {
	struct batch batch;
	struct defaults defaults;
	const uint8_t *act;
	struct copies copies;
};

static int add_side(struct fields *l, const char *side, const struct ident *i, struct fault *f)
{
	char name[20];
	const bool is_tag = i->kind == TRAC__IDENTIFIER_KIND__LABEL
			    || i->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	snprintf(name, sizeof name, "%s.kind", side);
	const char *kind = word_of(&trac__identifier_kind__descriptor, (int)i->kind, false);
	if (fields_add(l, name, kind, f) < 0)
		return -1;
	snprintf(name, sizeof name, "%s.value", side);
	if (fields_add(l, name, i->value, f) < 0)
		return -1;
	snprintf(name, sizeof name, "%s.%s", side, is_tag ? "scope" : "maker");
	return *i->scope ? fields_add(l, name, i->scope, f) : 0;
}

int edit_add_link(struct fields *l, const struct ident *a, const struct ident *b, bool is_one,
		  struct fault *f)
{
	if (fields_add(l, "kind", "identity_linked", f) < 0 || add_side(l, "a", a, f) < 0
	    || add_side(l, "b", b, f) < 0)
		return -1;
	return fields_add(l, "direction", is_one ? "link" : "split", f);
}

static int set_known(struct fields *l, const char *name, const char *value, struct fault *f)
{
	return value && *value ? fields_set(l, name, value, f) : 0;
}

static int add_id(struct fields *l, const char *name, const struct form *s,
		  const uint8_t act[EVENT_ID_SIZE], unsigned number, struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	char text[2 * EVENT_ID_SIZE + 1];
	action_event_id(s, act, number, id);
	hex_write(text, id, sizeof id);
	return fields_add(l, name, text, f);
}

/* A serial number that is already recorded keeps its maker, or it would name a third device. */
static struct ident new_serial(const struct edit *e, const struct form *s)
{
	const struct life *own = form_life(s);
	const struct life *other = e->changed[EDIT_SERIAL] ? form_life(e->other.device) : NULL;
	const struct ident *old = &own->ident[life_ident(own)];
	const char *serial = e->changed[EDIT_SERIAL] ? e->wanted.of[EDIT_SERIAL] : old->value;
	const char *maker = e->wanted.of[EDIT_BRAND];
	for (unsigned i = 0; other && !life_is_void(other) && i < other->ident_count; i++) {
		const struct ident *id = &other->ident[i];
		if (id->kind == TRAC__IDENTIFIER_KIND__SERIAL && *id->scope && ident_is(id, serial))
			return *id;
	}
	if (!*maker && old->kind == TRAC__IDENTIFIER_KIND__SERIAL)
		maker = old->scope;
	return ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial, maker);
}

/* The maker is a part of a serial number. It stays if a list, a tool or another workshop has named
 * it too, because the device would be split in two. */
static bool moves_events(const struct edit *e, const struct form *s)
{
	if (e->changed[EDIT_SERIAL] || !*e->wanted.of[EDIT_BRAND])
		return edit_moves_events(e);
	const struct life *l = form_life(s);
	const struct ident *old = &l->ident[life_ident(l)], serial = new_serial(e, s);
	const struct move m = edit_move(e, s);
	const struct life_input *arrival = life_arrival(l, s->member);
	if ((arrival && event_is_from_workshop(arrival->event))
	    || (l->dispute && event_is_from_workshop(l->dispute->input->event)))
		return false;
	return old->kind == TRAC__IDENTIFIER_KIND__SERIAL && *old->scope && *serial.scope
	       && strcmp(old->scope, serial.scope) != 0 && !move_count(&m).left;
}

static const char *serial_text(const struct edit *e, const struct ident *serial)
{
	return e->changed[EDIT_SERIAL] ? e->wanted.of[EDIT_SERIAL] : serial->value;
}

static int add_identifiers(const struct edit *e, struct form *s, struct fault *f)
{
	if (!e->changed[EDIT_SERIAL] && !moves_events(e, s))
		return fields_copy(&s->event, &s->known.ident, f);
	const struct ident serial = new_serial(e, s);
	if (fields_add(&s->event, "serial", serial_text(e, &serial), f) < 0)
		return -1;
	return set_known(&s->event, "maker", serial.scope, f);
}

/* Makes s->event. The last identification with a brand or a model replaces both, and gives the
 * device its name in lists. */
static int make_identified(const struct edit *e, struct form *s, const struct edit_values *present,
			   const uint8_t act[EVENT_ID_SIZE], struct fault *f)
{
	const struct life *l = form_life(s);
	const struct life_input *corrected = find_corrected(l, s->member);
	const bool is_renamed = (e->changed[EDIT_SERIAL] && !edit_moves_events(e))
				|| is_changed(e, s, present, EDIT_BRAND)
				|| is_changed(e, s, present, EDIT_MODEL);
	struct edit_values merged = { 0 };
	if (e->joins)
		read_names(form_life(e->other.device), &merged);
	if (fields_add(&s->event, "kind", "identified", f) < 0 || add_identifiers(e, s, f) < 0
	    || add_id(&s->event, "id", s, act, ID_IDENTIFIED, f) < 0)
		return -1;
	for (enum edit_field field = EDIT_BRAND; field <= EDIT_AGREEMENT; field++) {
		const bool is_repeated = field == EDIT_TYPE || (is_renamed && field <= EDIT_MODEL);
		const char *kept = *present->of[field] ? present->of[field] : merged.of[field];
		const char *value = is_changed(e, s, present, field) ? e->wanted.of[field]
				    : is_repeated                    ? kept
								     : NULL;
		if (set_known(&s->event, edit_name(field), value, f) < 0)
			return -1;
	}
	return form_add_date(&s->event, find_time(l, corrected), event_zone(corrected->event), f);
}

/* The evidence marks the new number as the right one (life_corrected_serial()). */
static int send_link(const struct edit *e, const struct form *s, struct sending *to,
		     struct fault *f)
{
	const struct life *l = form_life(s);
	const struct ident serial = new_serial(e, s);
	struct fields link = { 0 };
	const bool is_complete =
		edit_add_link(&link, &l->ident[life_ident(l)], &serial, true, f) == 0
		&& add_id(&link, "evidence", s, to->act, ID_IDENTIFIED, f) == 0
		&& add_id(&link, "id", s, to->act, ID_LINK, f) == 0
		&& (!edit_replaces_serial(e) || fields_add(&link, "mainboard", "yes", f) == 0);
	const int rc = is_complete ? batch_add(&to->batch, &link, &to->defaults, 0, f) : -1;
	to->defaults.now_ms++;
	fields_clear(&link);
	return rc;
}

/* Returns the event of this workshop that can state the year for this device alone, or NULL. */
static const Trac__Event *find_replaceable(const struct form *s, const struct life_input *stated)
{
	const struct life *l = form_life(s);
	const Trac__Event *e = stated->event;
	const bool is_of_several = e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
				   && (!e->n_device || e->donation_announced->n_announced);
	if (!is_of_several && !strcmp(stated->author, s->member))
		return e;
	const struct life_line *own = life_find_last_by(l, l->cycle_count - 1,
							EVENT_KIND(RECEIVED) | EVENT_NO_ARRIVAL,
							s->member);
	return own && own->input->event->body_case == TRAC__EVENT__BODY_RECEIVED ? own->input->event
										 : NULL;
}

/* Sets *out to the event whose year of service must be replaced, or to NULL. */
static int find_listed_year(const struct form *s, const Trac__Event **out, struct fault *f)
{
	const struct life_input *stated = origin_of(&s->known.life->view, form_life(s)).service_at;
	if (!stated || stated->event->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		return 0;
	*out = find_replaceable(s, stated);
	if (*out)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "another workshop recorded the year of service of %s from the donor's "
			 "list. Ask that workshop to correct it",
			 quote_text(s->typed).text);
}

static bool names_agreement(const struct form *s, const struct life_line *line, const char *name)
{
	return line->cycle + 1 == form_life(s)->cycle_count && line_agreement(line)
	       && !strcmp(line_agreement(line), name) && !strcmp(line->input->author, s->member);
}

static const Trac__Event *find_announcement(const struct life *l)
{
	const struct life_line *last =
		l ? life_find_last(l, ANY_CYCLE, EVENT_KIND(DONATION_ANNOUNCED)) : NULL;
	return last ? last->input->event : NULL;
}

/* A line of a history, and the position at which its first version was logged. */
struct logged {
	const struct life_line *line;
	unsigned epoch;
	uint64_t index;
};

static struct logged logged_at(const struct life_line *line, const struct life_input *at)
{
	return (struct logged){ line, at->epoch,
				at->event->has_erases ? at->event->erases : at->index };
}

static int compare_logged(const void *left, const void *right)
{
	const struct logged *a = left, *b = right;
	return a->epoch != b->epoch ? (a->epoch > b->epoch) - (a->epoch < b->epoch)
				    : (a->index > b->index) - (a->index < b->index);
}

/* The order of the log places the events of one day, so copies under another number must keep it.
 * The caller frees the result. */
static struct logged *sort_as_logged(const struct life *l)
{
	struct logged *all = calloc(l->line_count, sizeof *all);
	if (!all)
		return NULL;
	for (unsigned i = 0; i < l->line_count; i++) {
		const ProtobufCBinaryData *id = &l->line[i].input->event->id;
		all[i] = logged_at(&l->line[i], l->line[i].input);
		for (unsigned k = 0; id->len == EVENT_ID_SIZE && k < l->line_count; k++) {
			const struct life_input *other = l->line[k].input;
			const struct logged at = logged_at(&l->line[i], other);
			if (other->event->id.len == EVENT_ID_SIZE
			    && event_id_is_copy(id->data, other->event->id.data)
			    && !strcmp(other->author, at.line->input->author)
			    && compare_logged(&at, &all[i]) < 0)
				all[i] = at;
		}
	}
	qsort(all, l->line_count, sizeof *all, compare_logged);
	return all;
}

static int send_copies(const struct edit *e, const struct form *s,
		       const struct edit_values *present, struct sending *to, struct fault *f)
{
	const struct life *l = form_life(s);
	const struct ident serial = new_serial(e, s);
	const struct move m = edit_move(e, s);
	const bool moves = moves_events(e, s);
	const bool has_new_agreement = is_changed(e, s, present, EDIT_AGREEMENT);
	const bool has_new_sensitivity = is_changed(e, s, present, EDIT_SENSITIVITY);
	const Trac__Sensitivity sensitivity = sensitivity_named(e->wanted.of[EDIT_SENSITIVITY]);
	const struct amendment same = {
		.move = moves ? &m : NULL,
		.serial = serial_text(e, &serial),
		.maker = serial.scope,
		.wrong_announcement = find_announcement(l),
		.right_announcement = e->changed[EDIT_SERIAL]
					      ? find_announcement(form_life(e->other.device))
					      : NULL,
	};
	const Trac__Event *listed = NULL;
	int rc = is_changed(e, s, present, EDIT_YEAR) ? find_listed_year(s, &listed, f) : 0;
	action_event_id(s, to->act, ID_IDENTIFIED, to->copies.edit);
	to->copies.count = 0;
	struct logged *order = sort_as_logged(l);
	if (!order)
		return fault_set(f, FAULT_IO, "no memory");
	for (unsigned i = 0; rc == 0 && i < l->line_count; i++) {
		const struct life_line *line = order[i].line;
		struct amendment a = same;
		if (moves && !move_includes(&m, line))
			continue;
		if (listed && line->input->event == listed)
			a.in_service_on = e->wanted.of[EDIT_YEAR];
		if (has_new_agreement && names_agreement(s, line, present->of[EDIT_AGREEMENT]))
			a.agreement = e->wanted.of[EDIT_AGREEMENT];
		if (has_new_sensitivity && needs_sensitivity(s, line, sensitivity))
			a.sensitivity = sensitivity;
		struct fields changes = { 0 };
		a.changes = &changes;
		rc = find_gift_changes(e, s, present, line, &changes, f);
		if (rc == 0
		    && (a.move || a.in_service_on || a.agreement || a.sensitivity || changes.count))
			rc = copies_add(&to->copies, line->input->event, &a, f);
		fields_clear(&changes);
	}
	free(order);
	return rc;
}

/* Lists find a placement by the serial number that they show, so it moves to the new one. */
static void change_placement(const struct edit *e, const struct form *s, bool has_new_due,
			     struct placement *p)
{
	const bool is_placed = *p->shelf || *p->due || *p->reserved_for;
	if (has_new_due)
		snprintf(p->due, sizeof p->due, "%.*s", (int)sizeof p->due - 1,
			 e->wanted.of[EDIT_DUE]);
	if (e->changed[EDIT_SERIAL] && (is_placed || has_new_due))
		set_text(p->device, new_serial(e, s).value);
	else if (!has_new_due)
		p->device[0] = '\0';
}

static int send_device(const struct edit *e, struct form *s, struct placement *placed,
		       struct sending *to, struct fault *f)
{
	struct edit_values present;
	if (read_present(e->act, s, &present, placed, f) < 0
	    || make_identified(e, s, &present, to->act, f) < 0
	    || (!is_untyped(e, &present)
		&& batch_add(&to->batch, &s->event, &to->defaults, 0, f) < 0))
		return -1;
	to->defaults.now_ms++;
	change_placement(e, s, is_changed(e, s, &present, EDIT_DUE), placed);
	if (is_untyped(e, &present))
		placed->device[0] = '\0';
	if (e->changed[EDIT_SERIAL] && !edit_moves_events(e) && send_link(e, s, to, f) < 0)
		return -1;
	return send_copies(e, s, &present, to, f);
}

static int drop_unchanged(struct edit *e, struct fault *f)
{
	struct edit_values present;
	struct placement placed;
	for (unsigned i = e->act->count; i-- > 0;) {
		if (read_present(e->act, &e->act->device[i], &present, &placed, f) < 0)
			return -1;
		if (!has_change(e, &e->act->device[i], &present))
			action_deselect(e->act, i);
	}
	return 0;
}

/* Notes and photos move only if no event of this workshop stays, except an announcement. */
static bool moves_notes(const struct edit *e)
{
	const struct move m = edit_move(e, e->act->device);
	for (unsigned i = 0; i < m.life->line_count; i++) {
		const struct life_line *line = &m.life->line[i];
		if (move_choice_of(&m, line) != MOVE_NEVER && !move_includes(&m, line)
		    && line->input->event->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			return false;
	}
	return edit_moves_events(e);
}

static int add_change(struct fields *out, const char *name, const char *before, const char *after,
		      struct fault *f)
{
	char text[2 * TEXT_MAX + sizeof EDIT_BECOMES];
	snprintf(text, sizeof text, "%s%s%s", before, *before ? EDIT_BECOMES : "", after);
	return fields_add(out, name, text, f);
}

/* Adds the answers with which the history describes the edit. */
static int add_answers(const struct edit *e, struct fields *out, struct fault *f)
{
	int rc = 0;
	for (enum edit_field field = 0; rc == 0 && field < EDIT_FIELDS; field++) {
		if (e->changed[field] && field == EDIT_DONOR) /* The donor may be a person. */
			rc = fields_add(out, EDIT_EVENT_FIELD, edit_name(field), f);
		else if (e->changed[field])
			rc = add_change(out, edit_name(field), e->present.of[field],
					e->wanted.of[field], f);
	}
	if (rc == 0 && e->act->count == 1 && moves_events(e, e->act->device))
		rc = fields_add(out, EDIT_EVENTS_MOVED, "yes", f);
	/* After a merge, an undo could not tell the notes of the two devices apart. */
	if (rc == 0 && moves_notes(e) && !e->joins)
		rc = add_change(out, EDIT_NOTES_MOVED, e->present.of[EDIT_SERIAL],
				new_serial(e, e->act->device).value, f);
	return rc;
}

static int send_all(struct edit *e, struct placement *placed, struct sending *to, struct fault *f)
{
	const struct selection *a = e->act;
	int rc = 0;
	to->defaults = (struct defaults){ .now_ms = clock_now_ms(), .commune = to->batch.commune };
	to->copies = (struct copies){ .batch = &to->batch, .corrected.max = ACTIVITY_BYTES_MAX };
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = send_device(e, &a->device[i], &placed[i], to, f);
	e->no_names &= !to->copies.corrected.used;
	to->batch.options.no_names = e->no_names ? 2 : 0;
	if (rc == 0)
		rc = action_send(a, placed, &to->batch, f);
	if (rc == 0 && to->copies.corrected.used)
		rc = copies_correct_placements(a->context.home, &to->copies.corrected, f);
	if (rc == 0 && moves_notes(e))
		rc = device_move_notes(a->context.home, e->present.of[EDIT_SERIAL],
				       new_serial(e, a->device).value, f);
	buffer_clear(&to->copies.corrected);
	return rc;
}

int edit_record(struct edit *e, const struct action_request *said, struct fault *f)
{
	struct selection *a = e->act;
	char id[2 * EVENT_ID_SIZE + 1];
	if (edit_check(e, said->answers, f) < 0 || drop_unchanged(e, f) < 0)
		return -1;
	struct sending *to = malloc(sizeof *to);
	struct placement *placed = calloc(a->count + 1, sizeof *placed);
	int rc = -1;
	if (!to || !placed) {
		fault_set(f, FAULT_IO, "no memory");
		goto out;
	}
	struct action_request plain = *said;
	plain.answers = &(const struct fields){ 0 };
	struct activity_commit commit = action_prepare_commit(a, &plain, id);
	to->act = said->id;
	rc = batch_try(&to->batch, a->context.home, f) < 0
		     ? -1
		     : add_answers(e, &commit.entry.answers, f);
	to->batch.options.is_atomic = true;
	to->batch.options.is_strict = e->is_strict;
	activity_commit_begin(&commit, &to->batch);
	if (rc == 0)
		rc = send_all(e, placed, to, f);
	activity_commit_end(&commit);
	batch_close(&to->batch);
out:
	free(placed);
	free(to);
	return rc;
}
