/* Turns the words of trac record into the fields of an event. */
#include "cli/record/typed_event.h"

#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/home/home.h"
#include "cli/core/output/text.h"
#include "proto/base/near.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"

const struct kind *typed_event_kind(const char *word, const struct action **action, struct fault *f)
{
	const struct kind *kind = kind_by_name(word);
	struct near meant = near_to(word);
	*action = kind ? NULL : action_typed(word);
	if (*action && (*action)->id == ACTION_REPLACEMENT) {
		fault_set(f, FAULT_USAGE,
			  "a replacement concerns two devices. Run trac web, and choose Replace on "
			  "the page of the device that came back");
		return NULL;
	}
	if (kind || *action)
		return kind ? kind : action_kind((*action));
	for (unsigned i = 0; action_get(i); i++)
		near_try(&meant, activity_name(i));
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		near_try(&meant, kind_at(i)->name);
		near_try(&meant, kind_at(i)->name_fr);
	}
	if (meant.best)
		fault_set(f, FAULT_INPUT, "\"%s\" is not a kind of event. Did you mean \"%s\"?",
			  quote_text(word).text, meant.best);
	else
		fault_set(
			f, FAULT_INPUT,
			"\"%s\" is not a kind of event. To list the kinds, run trac record --help",
			quote_text(word).text);
	return NULL;
}

static int add_absent(struct fields *event, const char *name, const char *value, struct fault *f)
{
	return !value || !*value || fields_value(event, name) ? 0
							      : fields_add(event, name, value, f);
}

static int add_all_absent(struct fields *event, const struct fields *from, struct fault *f)
{
	for (unsigned i = 0; i < from->count; i++) {
		if (add_absent(event, from->at[i].name, from->at[i].value, f) < 0)
			return -1;
	}
	return 0;
}

static int add_implied(struct typed_event *t, struct fault *f)
{
	const struct action *action = t->action;
	if (!action || !action->field)
		return 0;
	const ProtobufCFieldDescriptor *d = form_field(t->kind, action->field);
	const char *typed = fields_value(&t->typed, action->field);
	const bool is_word = d->type == PROTOBUF_C_TYPE_ENUM;
	/* A partner can also pass a device on to a school, as in the form. */
	if (typed && action->id == ACTION_PASSED_ON
	    && word_value(d->descriptor, typed) == TRAC__RECIPIENT_TYPE__PUBLIC_BODY)
		return 0;
	if (typed
	    && (!is_word
		|| word_value(d->descriptor, typed) != word_value(d->descriptor, action->word)))
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" already means %1s=%1s. Remove that field, or write %1s in "
				 "place of the action",
				 t->word, action->field, action->word, t->kind->name);
	return add_absent(&t->event, action->field, action->word, f);
}

const char *typed_placeholder(const char *field, char out[FIELD_NAME_SIZE])
{
	const char *dot = strrchr(field, '.');
	snprintf(out, FIELD_NAME_SIZE, "%s", dot ? dot + 1 : field);
	for (char *c = out; *c; c++) {
		/* In UTF-8, the letters from à to ü are C3 A0 to C3 BC. */
		const bool is_accented = c > out && (uint8_t)c[-1] == 0xc3 && (uint8_t)*c >= 0xa0;
		if ((*c >= 'a' && *c <= 'z') || is_accented)
			*c = (char)(*c - ('a' - 'A'));
	}
	return out;
}

/* Refuses a command that was pasted from an error or from the help, and not completed. */
static int check_placeholders(char *const *words, int count, struct fault *f)
{
	char field[FIELD_NAME_SIZE], placeholder[FIELD_NAME_SIZE];
	for (int i = 0; i < count; i++) {
		const char *equals = strchr(words[i], '=');
		const char *value = equals ? equals + 1 : words[i];
		snprintf(field, sizeof field, "%.*s", equals ? (int)(equals - words[i]) : 0,
			 words[i]);
		const bool is_placeholder =
			equals ? *value && !strcmp(value, typed_placeholder(field, placeholder))
			       : !strcmp(value, "DEVICE") || !strcmp(value, _("DEVICE"));
		if (is_placeholder)
			return fault_set(f, FAULT_INPUT,
					 "\"%s\" is a placeholder. Replace it with the true value",
					 quote_text(value).text);
	}
	return 0;
}

int typed_event_read(struct typed_event *t, const struct action_context *by, const char *word,
		     char *const *words, int count, struct fault *f)
{
	*t = (struct typed_event){ .word = word, .act = { .context = *by, .count = 1 } };
	t->act.device = &t->form;
	t->form = (struct form){ .french = by->french,
				 .member = by->member,
				 .always = &t->act.always,
				 .device_count = 1 };
	buffer_init(&t->act.notes, FORM_TEXT_MAX);
	home_commune(by->home, t->form.commune);
	form_start(&t->form);
	if (!(t->kind = typed_event_kind(word, &t->action, f)))
		return -1;
	t->form.kind = t->kind;
	const bool has_device = count > 0 && !strchr(words[0], '=');
	t->device = has_device ? words[0] : NULL;
	if (check_placeholders(words, count, f) < 0
	    || fields_add_words(&t->typed, t->kind, words + has_device, count - has_device, f) < 0)
		return -1;
	/* Two serial numbers would merge two devices. */
	if (has_device && fields_value(&t->typed, "serial"))
		return fault_set(f, FAULT_USAGE, "\"%s\" is not FIELD=VALUE",
				 quote_text(t->device).text);
	if (fields_add(&t->event, "kind", t->action ? t->kind->name : word, f) < 0
	    || fields_copy(&t->event, &t->typed, f) < 0)
		return -1;
	return add_implied(t, f);
}

int typed_event_split_removal(struct typed_event *t, struct typed_event *out, struct fault *f)
{
	char *device = (char *)t->device;
	if (typed_event_read(out, &t->act.context, "disk_removed", &device, device != NULL, f) < 0)
		return -1;
	out->form.changes_disk = true;
	if (action_split_disk_change(&t->event, &out->typed, f) < 0
	    || fields_copy(&out->event, &out->typed, f) < 0)
		return -1;
	return 0;
}

void typed_event_clear(struct typed_event *t)
{
	form_clear(&t->form);
	fields_clear(&t->typed);
	fields_clear(&t->event);
	buffer_clear(&t->act.notes);
}

/* --- the device --- */

static const char *find_identifier(const struct typed_event *t)
{
	for (unsigned i = 0; !t->device && i < t->typed.count; i++) {
		if (word_value(&trac__identifier_kind__descriptor, t->typed.at[i].name) > 0)
			return t->typed.at[i].value;
	}
	return t->device;
}

/* The same serial number with another maker is another device. */
static bool has_other_maker(const struct typed_event *t, const struct form_known *known)
{
	const char *typed = fields_value(&t->typed, "maker");
	const char *maker = fields_value(&known->ident, "maker");
	if (!typed || !known->candidates)
		return false;
	const Trac__IdentifierKind serial = TRAC__IDENTIFIER_KIND__SERIAL;
	const struct ident a = ident_of(serial, t->form.typed, typed);
	const struct ident b = ident_of(serial, t->form.typed, maker ? maker : typed);
	return known->candidates > 1 || strcmp(a.scope, b.scope) != 0;
}

/* The notes of a form are sentences in the user's language. */
static int refuse_with_notes(struct typed_event *t, struct fault *f)
{
	t->act.notes.used -= t->act.notes.used > 0; /* A fault has no final newline. */
	return fault_copy(f, FAULT_INPUT, text_end(&t->act.notes));
}

int typed_event_open_form(struct typed_event *t, struct fault *f)
{
	struct form *form = &t->form;
	struct form_known known;
	const char *identifier = find_identifier(t);
	if (form->is_open || !identifier)
		return form->is_open;
	if (!form_identify(form, identifier, &t->act.notes))
		return t->device ? refuse_with_notes(t, f) : 0;
	if (action_look_up(t->act.context.home, form->typed, form->french, &known, f) < 0)
		return -1;
	if (has_other_maker(t, &known)) {
		form_known_clear(&known);
		known = (struct form_known){ 0 };
	}
	if (!form_take_known(form, &known, &t->act.notes))
		return !t->device
			       ? 0
			       : fault_set(f, FAULT_INPUT,
					   "%s is a part of a device, or belongs to several "
					   "devices. Run trac show %s, and give an identifier of "
					   "one device",
					   form->typed, form->typed);
	if (form->known.candidates || form->known.is_loose)
		return 1;
	if (!form_name_new(form, &t->act.notes))
		return t->device ? refuse_with_notes(t, f) : 0;
	if (t->device && form_is_of_disk(t->kind) && form_may_be_disk(form, NULL))
		form_set_disk(form, "");
	form->known.is_device = t->kind->tag != TRAC__EVENT__BODY_MEDIUM_RECEIVED;
	return 1;
}

/* --- the answers --- */

/* Adds what the history states. form_known_answer() also proposes a date and a repair, which are
 * only guesses. */
static int add_facts(struct typed_event *t, struct fault *f)
{
	struct form *form = &t->form;
	const bool has_donor = fields_value(&t->typed, "donor")
			       || fields_value(&t->typed, "donor_type");
	struct form_step step;
	for (unsigned i = 0; form_step_of(form->kind->name, i, &step); i++) {
		const bool is_donor = !strncmp(step.field, "donor", strlen("donor"))
				      || !strcmp(step.field, "origin");
		if (!strcmp(step.field, "date") || !strcmp(step.field, "operation")
		    || (is_donor && has_donor)
		    || !strncmp(step.field, "medium.", strlen("medium.")))
			continue;
		if (add_absent(&form->event, step.field, form_known_answer(form, &step), f) < 0)
			return -1;
	}
	if (form->kind->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return add_absent(&form->event, "shipment", form->known.place.shipment, f);
	return add_absent(&form->event, "lot", form->known.place.lot, f);
}

/* Finds the disk that was typed, or that is certainly meant. *out is NULL if there is none. */
static int find_disk(struct form *form, const struct form_disk **out, struct fault *f)
{
	const char *word = fields_value(&form->event, TYPED_DISK);
	const char *serial = fields_value(&form->event, "medium.serial");
	const struct form_disk *old = action_find_old_disk(&form->known, 0);
	*out = NULL;
	if (word || serial)
		*out = form_disk_called(&form->known, word ? word : serial);
	if (word && !*out)
		return fault_set(
			f, FAULT_INPUT,
			"%s has no disk \"%s\". Run trac show %s, or give the number of another "
			"disk as medium.serial",
			form->typed, quote_text(word).text, form->typed);
	if (*out && (word || (*out)->is_unnamed || word_is(serial, (*out)->word)))
		fields_drop(&form->event, word ? TYPED_DISK : "medium.serial");
	if (*out || form_names_disk(&form->event) || fields_value(&form->event, "medium"))
		return 0;
	if (form_is_disk_certain(form))
		*out = form_disk_meant(form);
	else if (form->changes_disk && old && old->is_unnamed
		 && !action_find_old_disk(&form->known, 1))
		*out = old;
	return 0;
}

/* Completes the disk of an event. A type that nobody has stated is "other". */
static int add_disk(struct form *form, struct fault *f)
{
	const bool is_removal = form->kind->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED;
	const bool has_choice = is_removal || form_is_wipe(form->kind);
	const struct form_disk *disk = NULL;
	if (is_removal && form->changes_disk && action_check_old_disk(form, f) < 0)
		return -1;
	if (has_choice
	    && (find_disk(form, &disk, f) < 0 || (disk && form_cite_disk(form, disk, f) < 0)))
		return -1;
	if (!disk && form_names_disk(&form->event))
		disk = form_disk_meant(form);
	const char *type = disk ? word_of(&trac__medium_type__descriptor, disk->type, false) : NULL;
	if (!type && has_choice && form->known.storage.disks && !form_names_disk(&form->event)
	    && !fields_value(&form->event, "medium"))
		type = "other";
	if (add_absent(&form->event, "medium.type", type, f) < 0)
		return -1;
	return form->changes_disk ? form_describe_changed_disk(form, f) : 0;
}

/* A device that is reserved for a request serves that request, unless another one is typed. An
 * empty "need=" means no request. */
static int add_request(struct typed_event *t, const struct action *action, struct fault *f)
{
	static const char *const from_request[] = { "mode", "public", ANSWER_PERSON };
	struct action_request said = { .action = action, .answers = &t->form.event };
	struct fields answers = { 0 };
	const char *need = fields_value(&t->typed, "need");
	if (need && !*need)
		fields_drop(&t->form.event, "need");
	if (need)
		return 0;
	memcpy(said.id, action_now().id, sizeof said.id);
	int rc = action_complete_request(&t->act, 0, &said, &answers, f);
	said.answers = &answers;
	if (rc == 0)
		rc = action_give_fields(&t->form, &said, f);
	for (size_t i = 0; rc == 0 && i < sizeof from_request / sizeof *from_request; i++)
		rc = add_absent(&t->form.event, from_request[i],
				fields_value(&answers, from_request[i]), f);
	fields_clear(&answers);
	return rc;
}

static int choose(struct typed_event *t, const struct action *action, struct fault *f)
{
	struct form *form = &t->form;
	buffer_reset(&t->act.notes);
	if (!action_choose(&t->act, form, action))
		return fault_set(f, FAULT_INPUT,
				 form->known.is_loose
					 ? _("\"%s\" does not apply to %s, which is a loose disk")
					 : _("\"%s\" does not apply to %s, which is a device"),
				 t->word, form->typed);
	/* A device from a workshop that recorded no shipment is recorded as received. */
	if (t->kind->tag != TRAC__EVENT__BODY_TRANSFER_RECEIVED
	    || fields_value(&t->typed, "shipment"))
		form->kind = t->kind;
	if (form->kind == t->kind)
		return 0;
	if (!form_is_elsewhere(form))
		return fault_set(f, FAULT_INPUT,
				 "no shipment of %s is known here. If it came from another "
				 "workshop, run: trac record received %s origin=network",
				 form->typed, form->typed);
	t->kind = form->kind;
	return fields_set(&t->event, "kind", t->kind->name, f);
}

static int add_test(struct typed_event *t, struct fault *f)
{
	char functions[FORM_LINE_MAX + 1];
	const char *failed = fields_value(&t->typed, TYPED_FAILED);
	if (t->kind->tag != TRAC__EVENT__BODY_TESTED || fields_value(&t->typed, "results"))
		return 0;
	if (form_lacks_type(&t->form, t->kind))
		return fault_set(f, FAULT_INPUT,
				 "a test depends on the type of device, which is unknown. First "
				 "record it with: trac record described %s device_type=TYPE",
				 t->form.typed);
	fields_drop(&t->form.event, TYPED_FAILED);
	return failed ? form_set_test(&t->form, failed, functions, f) : 0;
}

static int add_identifiers(struct typed_event *t, struct fault *f)
{
	const struct fields *identifiers = &t->form.known.ident;
	return t->device ? add_all_absent(&t->form.event, identifiers, f) : 0;
}

int typed_event_complete(struct typed_event *t, struct fault *f)
{
	struct form *form = &t->form;
	const struct action *action = t->action ? t->action : action_named(t->kind->name);
	const int is_open = t->action || t->device ? typed_event_open_form(t, f) : 0;
	if (is_open <= 0)
		return is_open;
	if ((action && choose(t, action, f) < 0) || fields_copy(&form->event, &t->event, f) < 0
	    || add_identifiers(t, f) < 0 || add_facts(t, f) < 0 || add_disk(form, f) < 0
	    || add_test(t, f) < 0 || (action && add_request(t, action, f) < 0)
	    || add_all_absent(&form->event, &form->given, f) < 0 || form_scope_tag(form, f) < 0)
		return -1;
	t->is_ambiguous = form_is_ambiguous(form, action_now().ms);
	t->lacks_disk = !form_names_disk(&form->event)
			&& form_script_needs_disk(form, "medium.serial");
	fields_clear(&t->event);
	t->event = form->event;
	form->event = (struct fields){ 0 };
	return 0;
}
