/* Selects the questions of a form, proposes answers, and makes the event. */
#include <stdio.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/input/value.h"

static bool is_about(const struct form_step *step, const char *field)
{
	return strcmp(step->field, field) == 0;
}

/* --- which questions are asked --- */

static bool is_relevant(const struct form *form, const struct form_step *step)
{
	const struct form_known *known = &form->known;
	const char *type = fields_value(&form->event, "donor_type");
	if (form->has_no_questions)
		return false;
	/* A private donor is never named, because the whole network would read the name. */
	if (is_about(step, "donor"))
		return !type
		       || word_value(&trac__donor_type__descriptor, type)
				  != TRAC__DONOR_TYPE__INDIVIDUAL;
	if (!strcmp(form->kind->name, "medium_removed") && !is_about(step, "medium.type"))
		return is_about(step, "recipient") == known->is_loose;
	if (form->finds_disk && strncmp(step->field, "medium.", strlen("medium.")) != 0)
		return is_about(step, "device_type") && !known->status.type;
	if (is_about(step, "to_owner"))
		return false; /* a hand-back is an action of its own */
	if (is_hand_back(&form->given) || is_hand_back(&form->event))
		return is_about(step, "recipient_type") && !fields_value(&form->given, step->field);
	if (is_about(step, "before_bytes") && !strcmp(step->when, "component=ram"))
		return !form->changes_disk;
	if (is_about(step, "before_bytes"))
		return !form->changes_disk && known->status.data != DATA_NO_MEDIUM;
	if (is_about(step, "level"))
		return false; /* it follows from the technique */
	if (is_about(step, FIELD_ENCRYPTED))
		return known->status.erasure.method == METHOD_ENCRYPTED_RESET;
	if (fields_are_reset(&form->given) && !is_about(step, "result") && !is_about(step, "date"))
		return false;
	if (is_about(step, "sensitivity"))
		return known->status.state != STATE_ANNOUNCED || !known->status.erasure.sensitivity;
	if (is_about(step, "lot"))
		return form->device_count > 1 && !fields_value(form->always, "lot");
	if (is_about(step, "agreement"))
		return !fields_value(form->always, "agreement");
	if (is_about(step, "asset_tag"))
		return !known->is_tagged && !fields_value(&form->event, "scope");
	if (is_about(step, "date") && form->is_today)
		return false;
	/* The donor needs to know whether a wipe that is recorded late preceded the departure. */
	if (is_about(step, "date") && !strcmp(step->of, "data_erased"))
		return known->status.state == STATE_IN_TRANSFER
		       || known->status.state == STATE_DISTRIBUTED
		       || known->status.state == STATE_WEEE || known->status.state == STATE_LOST;
	return !is_about(step, "date") || !strcmp(known->place.early_by, form->member);
}

bool form_is_due(const struct form *form, const struct form_step *step)
{
	if (is_about(step, "medium.serial") && form_names_disk(&form->event)
	    && !form->known.is_loose)
		return false;
	if (is_about(step, ANSWER_OLD_DISK))
		return form_works_on_storage(form)
		       && (form->changes_disk || form_needs_disk(form, step->field));
	if (is_about(step, ANSWER_OLD_DESTINATION) && form_may_fit_disk(form->kind))
		return form_takes_disk_out(form);
	/* With a spare part, a repair of the storage is the fitting of a disk. */
	if (is_about(step, "part") && form->kind->tag == TRAC__EVENT__BODY_REPAIRED
	    && form_works_on_storage(form) && !strcmp(form->old_disk, DISK_NONE))
		return false;
	return form_step_applies(step, &form->event) && is_relevant(form, step)
	       && !fields_value(&form->event, is_about(step, "failed") ? "results" : step->field);
}

bool form_is_optional(const struct form *form, const struct form_step *step)
{
	if (form->changes_disk && is_about(step, "after_bytes"))
		return true;
	return step->optional && !form_needs_disk(form, step->field);
}

bool form_is_single(const char *field)
{
	return !strcmp(field, "medium.serial") || !strcmp(field, "asset_tag")
	       || !strcmp(field, "date") || !strcmp(field, "to_owner");
}

/* --- which answers are proposed --- */

const char *form_known_answer(const struct form *form, const struct form_step *step)
{
	const struct form_known *known = &form->known;
	const struct form_disk *disk = form_disk_meant(form);
	if (is_about(step, "date") && strcmp(step->of, "data_erased") != 0)
		return known->place.early_day;
	if (is_about(step, "donor") && *known->place.donor)
		return known->place.donor;
	if (is_about(step, "donor_type") && known->place.donor_type)
		return word_of(&trac__donor_type__descriptor, (int)known->place.donor_type, false);
	if (is_about(step, "reason") && form->kind->tag == TRAC__EVENT__BODY_RETURNED
	    && known->status.state == STATE_LOST && form->device_count <= 1)
		return "found";
	if (is_about(step, "shipment") && *known->place.shipment)
		return known->place.shipment;
	if (is_about(step, "operation") && known->status.broken)
		return word_of(&trac__function__descriptor, __builtin_ctz(known->status.broken),
			       false);
	if (is_about(step, "medium.type") && disk)
		return word_of(&trac__medium_type__descriptor, disk->type, false);
	if (is_about(step, "device_type"))
		return word_of(&trac__device_type__descriptor, known->status.type, false);
	return NULL;
}

const char *form_usual_answer(const struct form *form, const struct form_step *step)
{
	if (is_about(step, "department") && *form->department)
		return form->department;
	if (is_about(step, "nature") && form->kind->tag == TRAC__EVENT__BODY_TRANSFER_SENT
	    && status_holds_data(&form->known.status))
		return "possession";
	if (is_about(step, "tool") && step->value)
		return _(step->value);
	return form->known.is_loose && is_about(step, "medium.type") ? NULL : step->value;
}

static const char *propose(const struct form *form, const struct form_step *step)
{
	if (!step->of || is_about(step, "failed"))
		return NULL;
	const char *known = form_known_answer(form, step);
	if (known || step->is_spoken)
		return known;
	/* "other" stands for an unknown type. The wipe of a loose disk must state the real one. */
	const bool is_wipe = form_is_wipe(form->kind);
	if (is_about(step, "medium.type") && form->known.is_loose != is_wipe)
		return "other";
	return step->is_chosen ? NULL : form_usual_answer(form, step);
}

/* --- answers --- */

int form_keep_typed_number(const struct form *form, struct fields *event, struct fault *f)
{
	const struct ident *wrong = form_life(form) ? life_mistyped_serial(form_life(form)) : NULL;
	if (!wrong || form->kind->tag != TRAC__EVENT__BODY_RECEIVED
	    || !ident_is(wrong, form->typed))
		return 0;
	return fields_set(event, "serial", form->typed, f);
}

int form_start_event(struct form *form, struct fault *f)
{
	struct fields *event = &form->event;
	fields_clear(event);
	form->old_disk[0] = form->destination[0] = '\0';
	if (fields_add(event, "kind", form->kind->name, f) < 0
	    || fields_copy(event, &form->known.ident, f) < 0
	    || form_keep_typed_number(form, event, f) < 0
	    || fields_copy(event, &form->given, f) < 0)
		return -1;
	for (unsigned i = 0; i < form->always->count; i++) {
		const struct field *one = &form->always->at[i];
		if (!fields_value(&form->given, one->name)
		    && fields_add(event, one->name, one->value, f) < 0)
			return -1;
	}
	if (form->kind->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return fields_add(event, "shipment", form->known.place.shipment, f);
	return 0;
}

int form_set(struct form *form, const char *field, const char *value, struct fault *f)
{
	if (form_disk_ask(form, field))
		return form_answer_disk(form, form_disk_ask(form, field), value, f);
	if (!strcmp(field, ANSWER_OLD_DESTINATION) && form_may_fit_disk(form->kind)) {
		struct field kind = { "kind", "medium_removed" };
		snprintf(form->destination, sizeof form->destination, "%s", value);
		return form_check_value(&(struct fields){ .count = 1, .at = &kind }, field, value,
					f);
	}
	if (form_check_value(&form->event, field, value, f) < 0
	    || form_check_serial(&form->known, field, value, f) < 0)
		return -1;
	return fields_add(&form->event, field, value, f);
}

static bool is_in_grid(Trac__DeviceType type, const char *function)
{
	const char *word;
	for (unsigned i = 0; (word = form_grid_at(type, i)); i++) {
		if (!strcmp(word, function))
			return true;
	}
	return false;
}

int form_set_test(struct form *form, const char *typed, char failed[FORM_LINE_MAX + 1],
		  struct fault *f)
{
	const ProtobufCEnumDescriptor *e = &trac__function__descriptor;
	char list[FORM_LINE_MAX + 1], results[1024] = "", count_text[12];
	const char *word;
	bool has_failed[64] = { false };
	unsigned count = 0;
	if (!typed && form->known.status.broken)
		return fault_set(
			f, FAULT_INPUT,
			"the device was found broken and has not been repaired. Enter what "
			"does not work, or - if everything works");
	const int rc = form_read_words(form, "results", e,
				       typed && strcmp(typed, "0") != 0 ? typed : "", failed,
				       FORM_LINE_MAX + 1, f);
	if (rc < 0)
		return -1;
	snprintf(list, sizeof list, "%s", failed);
	for (char *rest = list, *one; (one = strsep(&rest, ",")) != NULL;)
		has_failed[*one ? word_value(e, one) & 63 : 0] = true;
	for (int v = 1; v < 64 && (word = word_of(e, v, false)); v++) {
		const size_t used = strlen(results);
		if (has_failed[v] || is_in_grid(form->known.status.type, word))
			snprintf(results + used, sizeof results - used, "%s%s:%s",
				 count++ ? "," : "", word, has_failed[v] ? "failure" : "success");
	}
	if (!count)
		return fault_set(f, FAULT_INPUT,
				 "the type of this device is unknown. First record the event "
				 "\"identified\", which sets the type");
	snprintf(count_text, sizeof count_text, "%u", count);
	if (fields_add(&form->event, "grid", "standard", f) < 0
	    || fields_add(&form->event, "grid_version", "1", f) < 0
	    || fields_add(&form->event, "functions_expected", count_text, f) < 0)
		return -1;
	return fields_add(&form->event, "results", results, f);
}

int form_refuse_empty(const struct form *form, const struct form_step *step, struct fault *f)
{
	const ProtobufCFieldDescriptor *d = form_answer_field(form->kind, step->field);
	if (form_needs_disk(form, step->field))
		return form_refuse_disk(form, form_disk_ask(form, step->field), f);
	if (strstr(step->field, "_cents"))
		return fault_set(f, FAULT_INPUT, "type a price, such as 80");
	if (d && d->type != PROTOBUF_C_TYPE_ENUM)
		return fault_set(f, FAULT_INPUT, "type an answer: this question has no default");
	return fault_set(f, FAULT_INPUT, "an answer is needed here");
}

int form_check_extras(const char *text, struct fault *f)
{
	if (!text || (strlen(text) <= EXTRAS_MAX && text_is_clean(text, strlen(text))))
		return 0;
	return fault_set(
		f, FAULT_INPUT,
		"the things without a serial number must fit on one line of %d bytes. Shorten the text",
		EXTRAS_MAX);
}

/* --- the complete event --- */

int form_scope_tag(struct form *form, struct fault *f)
{
	const char *donor = fields_value(&form->event, "donor");
	if (!donor || !fields_value(&form->event, "asset_tag")
	    || fields_value(&form->event, "scope"))
		return 0;
	return fields_add(&form->event, "scope", donor, f);
}

/* An arrival that is entered after today's work on the device is dated before that work. */
static int64_t find_time(const struct form *form, const struct form_now *now)
{
	const bool arrives = kind_movement(form->kind) == MOVEMENT_ARRIVAL
			     || form->kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED;
	if (!form->known.life || !arrives)
		return now->ms;
	const struct view *v = &form->known.life->view;
	const struct part_life *disk = form->known.is_loose ? parts_find(&v->parts, form->typed)
							    : NULL;
	const struct life *l = life_meant(&v->lives, form->typed);
	int64_t worked_ms = 0;
	if (disk)
		worked_ms = part_worked_ms(disk, form->member, now->ms, now->zone_minutes);
	else if (l)
		worked_ms = life_worked_ms(l, form->member, now->ms, now->zone_minutes);
	return worked_ms ? worked_ms - 1000 : now->ms;
}

/* The date has milliseconds, so that it follows an event that a program recorded in the same
 * second. */
int form_add_date(struct fields *event, int64_t ms, int zone_minutes, struct fault *f)
{
	const int seconds_end = sizeof "2026-03-12T10:00:00" - 1;
	char seconds[30], date[40];
	civil_format(ms, zone_minutes, seconds);
	snprintf(date, sizeof date, "%.*s.%03d%s", seconds_end, seconds, (int)(ms % 1000),
		 seconds + seconds_end);
	return fields_add(event, "date", date, f);
}

int form_complete(struct form *form, const struct form_now *now, struct fault *f)
{
	struct defaults d = { .commune = form->commune, .now_ms = now->ms };
	struct fields *event = &form->event;
	char id_text[2 * EVENT_ID_SIZE + 1];
	uint8_t id[EVENT_ID_SIZE];
	struct buffer bytes;
	if (form_needs_disk_description(form) && form_describe_changed_disk(form, f) < 0)
		return -1;
	if (form->finds_disk && form_list_found_disk(form, f) < 0)
		return -1;
	memcpy(d.id, now->id, sizeof d.id);
	buffer_init(&bytes, ENTRY_SIZE_MAX + 1024);
	const int rc = fields_event(event, &d, &bytes, d.id, f);
	buffer_clear(&bytes);
	if (rc < 0
	    || (!fields_value(event, "date")
		&& form_add_date(event, find_time(form, now), now->zone_minutes, f) < 0))
		return -1;
	if (*form->commune && !fields_value(event, "commune")
	    && fields_add(event, "commune", form->commune, f) < 0)
		return -1;
	memcpy(id, now->id, sizeof id);
	household_id(form->kind, id);
	hex_write(id_text, id, sizeof id);
	return fields_add(event, "id", id_text, f) < 0 ? -1 : form_make_removal(form, id, f);
}

/* --- all answers at once --- */

/* Joins the answers to one question with commas. Returns false if the field is absent. */
static bool find_answer(const struct fields *answers, const char *field,
			char out[FORM_LINE_MAX + 1])
{
	bool found = false;
	size_t used = 0;
	out[0] = '\0';
	for (unsigned i = 0; i < answers->count; i++) {
		const char *value = answers->at[i].value;
		if (strcmp(answers->at[i].name, field) != 0)
			continue;
		found = true;
		if (*value && used + strlen(value) + 2 < FORM_LINE_MAX)
			used += (size_t)snprintf(out + used, FORM_LINE_MAX + 1 - used, "%s%s",
						 used ? "," : "", value);
	}
	return found;
}

static struct form_step owner_step(const struct form *form)
{
	return (struct form_step){ .field = form->owner,
				   .ask = form_owner_ask(form),
				   .optional = true };
}

unsigned form_questions(const struct form *form, const struct fields *answers,
			struct form_question out[FORM_QUESTIONS_MAX])
{
	struct fields earlier = { 0 };
	struct fault ignored;
	unsigned n = 0;
	if (form->owner)
		out[n++].step = owner_step(form);
	for (unsigned i = 0;
	     n < FORM_QUESTIONS_MAX && form_step_of(form->kind->name, i, &out[n].step); i++)
		n += is_relevant(form, &out[n].step)
		     && !fields_value(&form->known.ident, out[n].step.field);
	for (struct form_question *q = out; q < out + n; q++) {
		const char *proposed = propose(form, &q->step);
		if (form->changes_disk && is_about(&q->step, "after_bytes"))
			q->step.ask = N_("Size of the fitted disk, such as 256 GB");
		if (!find_answer(answers, q->step.field, q->value))
			snprintf(q->value, sizeof q->value, "%s", proposed ? proposed : "");
		q->is_asked = form_step_applies(&q->step, &earlier);
		if (q->is_asked && *q->value)
			fields_add(&earlier, q->step.field, q->value, &ignored);
	}
	fields_clear(&earlier);
	return n;
}

static int take_owner(struct form *form, const struct fields *answers, struct fault *f)
{
	char typed[FORM_LINE_MAX + 1];
	if (!form->owner || !find_answer(answers, form->owner, typed) || !*typed)
		return 0;
	const char *name = form_read_owner(form, typed, f);
	return name ? fields_add(&form->known.ident, form->owner, name, f) : -1;
}

static int take_disk(struct form *form, const struct form_step *step, const struct fields *answers,
		     struct fault *f)
{
	char answer[FORM_LINE_MAX + 1];
	if (form_find_disk_answer(form, answers, step->field, answer, f) < 0)
		return -1;
	if (!*answer)
		return form_is_optional(form, step) ? 0 : form_refuse_empty(form, step, f);
	if (form_set(form, step->field, answer, f) < 0)
		return -1;
	/* The user may know a type that the records lack. */
	const struct form_disk *d = form_disk_meant(form);
	return d && d->type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER ? form_add_disk_type(form, f) : 0;
}

static int take_answer(struct form *form, const struct form_step *step,
		       const struct fields *answers, struct fault *f)
{
	char typed[FORM_LINE_MAX + 1], value[FORM_LINE_MAX + 1];
	const char *proposed = propose(form, step);
	const bool is_given = find_answer(answers, step->field, typed);
	form->asked = step->field;
	if (form_disk_ask(form, step->field))
		return take_disk(form, step, answers, f);
	if (is_about(step, "failed"))
		return form_set_test(form, is_given ? typed : NULL, value, f);
	const bool is_emptied = proposed && is_given && !*typed;
	if (step->may_be_unstated && (is_emptied || !strcmp(typed, FORM_NOT_STATED)))
		return 0;
	if (proposed && (!is_given || (*typed && !strcmp(typed, proposed))))
		return form_set(form, step->field, proposed, f);
	if (!*typed)
		return form_is_optional(form, step) ? 0 : form_refuse_empty(form, step, f);
	return form_read(form, step->field, typed, value, f) < 0
		       ? -1
		       : form_set(form, step->field, value, f);
}

/* The sentence repeats its question, so that it can be read on its own. */
static void add_error(const struct form *form, struct fields *errors, const struct form_step *step,
		      const struct fault *f)
{
	char reason[FAULT_TEXT_MAX];
	struct buffer sentence = { .max = (size_t)2 * FAULT_TEXT_MAX };
	struct fault ignored; /* form_fill() fails all the same */
	const enum disk_ask ask = step ? form_disk_ask(form, step->field) : DISK_ASK_NOTHING;
	if (ask && form->device_count > 1)
		write_format(&sentence, "%s%s", safe(form->typed), _(": "));
	if (step)
		write_format(&sentence, "%s ",
			     _(form_must_ask(form, ask) ? form_disk_question(ask) : step->ask));
	write_format(&sentence, "%s", safe_sentence(lang_fault(f, reason)));
	fields_add(errors, step ? step->field : "event", text_end(&sentence), &ignored);
	buffer_clear(&sentence);
}

int form_fill(struct form *form, const struct fields *answers, const struct form_now *now,
	      struct fields *errors)
{
	const unsigned identifiers = form->known.ident.count;
	struct form_step step;
	struct fault f;
	bool is_valid = take_owner(form, answers, &f) == 0;
	if (!is_valid) {
		step = owner_step(form);
		add_error(form, errors, &step, &f);
	}
	int rc = form_start_event(form, &f);
	fields_cut(&form->known.ident, identifiers);
	for (unsigned i = 0; rc == 0 && form_step_of(form->kind->name, i, &step); i++) {
		if (form_is_due(form, &step) && take_answer(form, &step, answers, &f) < 0) {
			add_error(form, errors, &step, &f);
			is_valid = false;
		}
	}
	if (rc == 0 && is_valid)
		rc = form_scope_tag(form, &f) < 0 ? -1 : form_complete(form, now, &f);
	if (rc < 0)
		add_error(form, errors, NULL, &f);
	if (rc == 0 && is_valid)
		return 0;
	fields_clear(&form->event);
	return -1;
}
