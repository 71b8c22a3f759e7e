/* Compares answers with what is recorded about devices, and checks the differences. */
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
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/input/value.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"

#define GIBIBYTE (UINT64_C(1) << 30)
#define FIRST_YEAR 1970

Trac__Sensitivity edit_sensitivity_named(const char *word)
{
	const int value = word_value(&trac__sensitivity__descriptor, word);
	return (Trac__Sensitivity)(value > 0 ? value : 0);
}

/* --- what is recorded --- */

struct origin edit_find_origin(const struct view *v, const struct life *l)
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
	return (unsigned)edit_find_origin(v, l).service_first / 10000;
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

void edit_read_names(const struct life *l, struct edit_values *out)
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

/* Of the two IMEIs of a phone, the one that the user has typed is edited. */
static const char *find_imei(const struct life *l, const char *typed)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__IMEI
		    && !strcmp(l->ident[i].value, typed))
			return typed;
	}
	return life_imei(l) ? life_imei(l)->value : NULL;
}

static void read_gift(const struct selection *a, const struct life *l, struct edit_values *out)
{
	const struct device_origin origin = life_origin(l, l->cycle_count - 1);
	const struct life_input *lot = cycle_lot(l, l->cycle_count - 1);
	struct donor known = { 0 };
	struct fault ignored; /* The donor is then shown as the event has it. */
	if (origin.donor_line && (origin.donor || a->count == 1))
		parties_find_donor(a->context.home, origin.donor_line, &known, &ignored);
	set_text(out->of[EDIT_DONOR], *donor_title(&known) ? donor_title(&known) : origin.donor);
	set_text(out->of[EDIT_DONOR_TYPE],
		 word_of(&trac__donor_type__descriptor, origin.donor_type, false));
	set_text(out->of[EDIT_LOT], lot ? lot->event->lot : NULL);
}

int edit_read_present(const struct selection *a, const struct form *s, struct edit_values *out,
		      struct placement *placed, struct fault *f)
{
	const struct life *l = form_life(s);
	*out = (struct edit_values){ 0 };
	if (!l || !action_can_edit(s))
		return fault_set(
			f, FAULT_INPUT,
			"%s cannot be edited here. Only a workshop that has had a device since its "
			"last donation can edit it",
			quote_text(s->typed).text);
	const struct view *v = &s->known.life->view;
	edit_read_names(l, out);
	set_text(out->of[EDIT_IMEI], find_imei(l, s->query));
	read_gift(a, l, out);
	set_text(out->of[EDIT_TYPE], word_of(&trac__device_type__descriptor, l->type, false));
	const struct specs specs = life_specs(&v->lives, &v->parts, (unsigned)(l - v->lives.life));
	set_text(out->of[EDIT_CPU], specs.processor);
	set_number(out->of[EDIT_MEMORY], specs.memory_bytes);
	set_number(out->of[EDIT_YEAR], edit_service_year(v, l));
	set_text(out->of[EDIT_AGREEMENT], cycle_agreement(l, l->cycle_count - 1, s->member));
	set_text(out->of[EDIT_SENSITIVITY], word_of(&trac__sensitivity__descriptor,
						    s->known.status.erasure.sensitivity, false));
	set_text(out->of[EDIT_DISKS], DISK_UNKNOWN);
	if (disk_count_find(s).count >= 0)
		snprintf(out->of[EDIT_DISKS], TEXT_MAX + 1, "%d", disk_count_find(s).count);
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

static int read_disk_count(const char *typed, char out[TEXT_MAX + 1], struct fault *f)
{
	int count;
	if (disk_count_read(typed, &count, f) < 0)
		return -1;
	set_text(out, disk_count_value(count));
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
	if (field == EDIT_DISKS)
		return read_disk_count(typed, out, f);
	const int rc = form_check_value(&(struct fields){ .count = 1, .at = &kind },
					edit_name(field), typed, f);
	if (rc < 0)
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

static bool is_corrected_by_edit(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	       || e->body_case == TRAC__EVENT__BODY_UPGRADED
	       || kind_movement(kind_by_tag(e->body_case)) == MOVEMENT_ARRIVAL;
}

const struct life_input *edit_find_corrected(const struct life *l, const char *member)
{
	const struct life_input *found = NULL;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const bool is_own_edit = event_is_edit(line->input->event)
					 && !strcmp(line->input->author, member);
		if (line_counts(line) && (is_own_edit || !strcmp(line->holder, member))
		    && (!found || is_corrected_by_edit(line->input->event)))
			found = line->input;
	}
	return found ? found : l->line->input;
}

/* --- the changes --- */

static bool is_present_donor(const struct life *l, const char *number)
{
	const char *donor = life_origin(l, l->cycle_count - 1).donor;
	return donor && !strcmp(donor, number);
}

bool edit_is_changed(const struct edit *e, const struct form *s, const struct edit_values *present,
		     enum edit_field field)
{
	const char *wanted = e->wanted.of[field];
	if (!*wanted || !strcmp(wanted, present->of[field]))
		return false;
	if (field == EDIT_DONOR && is_present_donor(form_life(s), wanted))
		return false;
	/* An edit of several devices may include screens and phones. */
	if (field == EDIT_DISKS && e->act->count > 1)
		return disk_count_applies(s->known.status.type);
	return field != EDIT_DUE || edit_loan(s);
}

bool edit_has_change(const struct edit *e, const struct form *s, const struct edit_values *present)
{
	enum edit_field field = 0;
	while (field < EDIT_FIELDS && !edit_is_changed(e, s, present, field))
		field++;
	return field < EDIT_FIELDS;
}

static int check_dates(const struct edit *e, const struct form *s,
		       const struct edit_values *present, struct fault *f)
{
	const Trac__Event *came = edit_find_corrected(form_life(s), s->member)->event;
	const struct life_input *loan = edit_loan(s);
	char day[TIME_TEXT];
	date_text(came->time_ms, event_zone(came), false, day);
	if (edit_is_changed(e, s, present, EDIT_YEAR)
	    && strncmp(e->wanted.of[EDIT_YEAR], day, 4) > 0)
		return fault_set(f, FAULT_INPUT,
				 "%s cannot have entered service in %s, because it was already at "
				 "the workshop. Check the year",
				 quote_text(s->typed).text, e->wanted.of[EDIT_YEAR]);
	if (!loan || !edit_is_changed(e, s, present, EDIT_DUE))
		return 0;
	date_text(loan->event->time_ms, event_zone(loan->event), false, day);
	return action_check_due(e->wanted.of[EDIT_DUE], day, f);
}

bool edit_needs_sensitivity(const struct form *s, const struct life_line *line,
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
		if (!edit_needs_sensitivity(s, line, wanted))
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

static bool states_type(const Trac__Event *e)
{
	const Trac__DeviceType type = e->body_case == TRAC__EVENT__BODY_IDENTIFIED
					      ? e->identified->device_type
				      : e->body_case == TRAC__EVENT__BODY_RECEIVED
					      ? e->received->device_type
					      : 0;
	return type && type != TRAC__DEVICE_TYPE__DEVICE_OTHER;
}

int edit_find_event_changes(const struct edit *e, const struct form *s,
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
	/* The fold takes the type "other" in an identification for an inventory that cannot
	 * tell. */
	if (edit_is_changed(e, s, present, EDIT_TYPE) && !strcmp(e->wanted.of[EDIT_TYPE], "other")
	    && states_type(event) && fields_add(out, edit_name(EDIT_TYPE), "other", f) < 0)
		return -1;
	const bool is_gift = event_is_donation(event) && !line->is_reception
			     && !event_reports_missing(event);
	const bool has_lot = event->lot ? !strcmp(event->lot, present->of[EDIT_LOT])
					: is_gift || line->input == life_arrival(l, s->member);
	for (enum edit_field field = EDIT_DONOR; field <= EDIT_LOT; field++) {
		if (edit_is_changed(e, s, present, field) && (field == EDIT_LOT ? has_lot : is_gift)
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
		rc = edit_find_event_changes(e, s, present, line, &all, f);
		if (rc < 0 || all.count == first || line->input->event->has_kept)
			continue;
		const struct fields own = { .count = all.count - first, .at = all.at + first };
		Trac__Event *tried = amend_event(line->input->event, &own, &book, false, f);
		rc = tried ? 0 : -1;
		unpack_free(tried);
	}
	for (enum edit_field field = EDIT_DONOR; rc == 0 && field <= EDIT_LOT; field++) {
		if (edit_is_changed(e, s, present, field) && !fields_value(&all, edit_name(field)))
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

bool edit_is_untyped(const struct edit *e, const struct edit_values *present)
{
	return !*present->of[EDIT_TYPE] && !*e->wanted.of[EDIT_TYPE];
}

static bool needs_identification(const struct edit *e, const struct form *s,
				 const struct edit_values *present)
{
	for (enum edit_field field = 0; field <= EDIT_AGREEMENT; field++) {
		if (edit_is_changed(e, s, present, field)
		    && (field > EDIT_BRAND || identity_change(e, s) != IDENTITY_MOVED))
			return true;
	}
	return edit_is_changed(e, s, present, EDIT_DUE)
	       || edit_is_changed(e, s, present, EDIT_DISKS);
}

/* The description of a later holder outweighs an edit, and "other" outweighs no other type. */
static int check_description(const struct edit *e, const struct form *s,
			     const struct edit_values *present, struct fault *f)
{
	static const enum edit_field holders[] = { EDIT_MODEL, EDIT_TYPE, EDIT_CPU, EDIT_MEMORY,
						   EDIT_DUE };
	const struct life *l = form_life(s);
	const char *holder = s->known.place.last_holder;
	for (size_t i = 0; i < sizeof holders / sizeof *holders; i++) {
		if (strcmp(holder, s->member) != 0 && edit_is_changed(e, s, present, holders[i]))
			return fault_set(
				f, FAULT_INPUT,
				"%s has gone to the workshop %s. Ask that workshop to correct %1s",
				quote_text(s->typed).text, holder, edit_name(holders[i]));
	}
	if (!edit_is_changed(e, s, present, EDIT_TYPE)
	    || strcmp(e->wanted.of[EDIT_TYPE], "other") != 0)
		return 0;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const struct life_input *at = line->input;
		char reference[REFERENCE_MAX];
		if (line_counts(line) && states_type(at->event)
		    && (strcmp(at->author, s->member) != 0 || line->cycle + 1 != l->cycle_count))
			return fault_set(
				f, FAULT_INPUT,
				"an earlier event states the type of %s. The workshop %s can "
				"correct it with: trac edit %s type=TYPE",
				quote_text(s->typed).text, at->author,
				member_reference(at->author, at->epoch, at->index, reference));
	}
	return 0;
}

int edit_disk_count(const struct edit *e)
{
	int count = DISK_COUNT_UNKNOWN;
	disk_count_read(e->wanted.of[EDIT_DISKS], &count, &(struct fault){ 0 });
	return count;
}

static int count_changes(struct edit *e, const struct form *s, struct fault *f)
{
	struct edit_values present;
	struct placement placed;
	if (edit_read_present(e->act, s, &present, &placed, f) < 0)
		return -1;
	for (enum edit_field field = 0; field < EDIT_FIELDS; field++)
		e->changed[field] += edit_is_changed(e, s, &present, field);
	if (check_description(e, s, &present, f) < 0)
		return -1;
	if (edit_is_untyped(e, &present) && needs_identification(e, s, &present))
		return fault_set(f, FAULT_INPUT,
				 "the type of %s is not known yet. Give its %1s too",
				 quote_text(s->typed).text, "device_type");
	if (edit_is_changed(e, s, &present, EDIT_SENSITIVITY)
	    && check_sensitivity(s, edit_sensitivity_named(e->wanted.of[EDIT_SENSITIVITY]), f) < 0)
		return -1;
	if (edit_is_changed(e, s, &present, EDIT_DISKS)
	    && disk_count_check(s, edit_disk_count(e), f) < 0)
		return -1;
	return check_gift(e, s, &present, f) < 0 ? -1 : check_dates(e, s, &present, f);
}

int edit_open(struct edit *e, struct selection *a, const struct fields *answers, struct fault *f)
{
	struct placement placed;
	*e = (struct edit){ .act = a, .answers = answers, .effects = json_array() };
	int rc = a->count == 1 ? edit_read_present(a, a->device, &e->present, &placed, f) : 0;
	for (enum edit_field field = 0; rc == 0 && field < EDIT_FIELDS; field++) {
		const char *answer = fields_value(answers, edit_name(field));
		if (answer && (field > EDIT_SERIAL || a->count == 1))
			rc = read_answer(e, field, answer, f);
	}
	e->number = *e->wanted.of[EDIT_IMEI] ? EDIT_IMEI : EDIT_SERIAL;
	if (rc == 0 && a->count == 1)
		rc = identity_look_up(e, f);
	struct private_db *db = private_open(a->context.home, PRIVATE_READ, &(struct fault){ 0 });
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = count_changes(e, &a->device[i], f);
	private_close(db);
	return rc;
}

void edit_close(struct edit *e)
{
	selection_clear(&e->other);
	json_decref(e->effects);
	json_decref(e->reports);
	e->effects = e->reports = NULL;
}

int edit_check(const struct edit *e, const struct fields *answers, struct fault *f)
{
	const char *confirmed = fields_value(answers, ANSWER_CONFIRMED);
	unsigned changes = 0;
	for (enum edit_field field = 0; field < EDIT_FIELDS; field++)
		changes += e->changed[field];
	if (!changes)
		return fault_set(f, FAULT_INPUT, "no value is different yet. Change a field");
	if (e->joins && (!confirmed || strcmp(confirmed, edit_new_number(e)) != 0))
		return fault_set(f, FAULT_INPUT,
				 "another device has this serial number. Confirm that both are the "
				 "same device, or check the number");
	return identity_check(e, f);
}
