/* Decides which questions about disks are asked, reads their answers, and signs them. */
#include "cli/core/forms/disk_ask.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "proto/base/hashtable.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/input/value.h"

/* --- what is asked --- */

static bool is_removal(const struct form *form)
{
	return form->kind->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED;
}

static bool is_repair(const struct form *form)
{
	return form->kind->tag == TRAC__EVENT__BODY_REPAIRED;
}

bool form_may_fit_disk(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_UPGRADED || k->tag == TRAC__EVENT__BODY_REPAIRED;
}

bool form_works_on_storage(const struct form *form)
{
	struct form_step step;
	return form_step_about(form->kind->name, ANSWER_OLD_DISK, &form->event, &step);
}

static bool may_answer_none(const struct form *form)
{
	return form_may_fit_disk(form->kind) && !form->changes_disk;
}

bool form_takes_disk_out(const struct form *form)
{
	if (!form_works_on_storage(form))
		return false;
	return form->changes_disk || (*form->old_disk && strcmp(form->old_disk, DISK_NONE) != 0);
}

enum disk_ask form_disk_ask(const struct form *form, const char *field)
{
	const bool is_own_disk = !strcmp(field, ANSWER_DISK);
	if (form->known.is_loose)
		return DISK_ASK_NOTHING;
	if (is_own_disk || !strcmp(field, "medium.serial")) {
		if (form_is_wipe(form->kind))
			return DISK_ASK_WHICH;
		if (is_removal(form))
			return DISK_ASK_OUT;
	}
	if (!form_works_on_storage(form))
		return DISK_ASK_NOTHING;
	if (!strcmp(field, ANSWER_OLD_DISK))
		return DISK_ASK_OUT;
	const bool fits_disk = !is_repair(form) || form_takes_disk_out(form);
	return fits_disk && (is_own_disk || !strcmp(field, "part")) ? DISK_ASK_IN
								    : DISK_ASK_NOTHING;
}

bool form_must_ask(const struct form *form, enum disk_ask ask)
{
	const struct form_storage *storage = &form->known.storage;
	if (ask == DISK_ASK_NOTHING || ask == DISK_ASK_IN)
		return ask == DISK_ASK_IN;
	if (ask == DISK_ASK_OUT && may_answer_none(form))
		return storage->inside > 0;
	if (!storage->disks)
		return false;
	if (storage->disks > 1 || storage->has_moved)
		return true;
	/* A removal must not inherit the number or the wipe of a disk that may still be inside. */
	return ask == DISK_ASK_OUT && (!storage->disk->is_unnamed || storage->disk->has_wipe);
}

bool form_needs_disk(const struct form *form, const char *field)
{
	return form_must_ask(form, form_disk_ask(form, field));
}

const char *form_disk_question(enum disk_ask ask)
{
	static const char *const question[] = {
		[DISK_ASK_WHICH] = N_("Which disk?"),
		[DISK_ASK_OUT] = N_("Which disk came out?"),
		[DISK_ASK_IN] = N_("Which disk went in?"),
	};
	return question[ask];
}

int form_refuse_disk(const struct form *form, enum disk_ask ask, struct fault *f)
{
	const struct form_storage *storage = &form->known.storage;
	struct buffer list = { .max = FORM_LINE_MAX };
	if (!form_must_ask(form, ask))
		return fault_set(f, FAULT_INPUT,
				 "enter the disk's serial number, or leave the answer empty");
	if (ask != DISK_ASK_WHICH || storage->disks < 2)
		return fault_set(
			f, FAULT_INPUT,
			"choose an answer from the list, or scan the disk's serial number");
	for (unsigned i = 0; i < storage->disks; i++)
		write_format(&list, "%s%s", i ? ", " : "", safe(storage->disk[i].serial));
	fault_set(f, FAULT_INPUT,
		  "this device has had several disks, so you must state which disk "
		  "it was. Enter one of: %s",
		  text_end(&list));
	buffer_clear(&list);
	return -1;
}

/* --- the choices --- */

static const struct general_choice {
	enum disk_ask ask;
	const char *value, *french, *label;
} general_choice[] = {
	{ DISK_ASK_WHICH, DISK_ANOTHER, "autre", N_("another disk, with its serial number") },
	{ DISK_ASK_OUT, DISK_ANOTHER, "autre", N_("another disk") },
	{ DISK_ASK_OUT, DISK_UNKNOWN, "inconnu", N_("I don't know") },
	{ DISK_ASK_OUT, DISK_NONE, "aucun", N_("no disk came out") },
	{ DISK_ASK_IN, "new", "neuf", N_("a new disk") },
	{ DISK_ASK_IN, "used", "occasion", N_("a used disk") },
};
#define GENERAL_CHOICES (sizeof general_choice / sizeof *general_choice)

static bool is_offered(const struct form *form, enum disk_ask ask, const struct general_choice *c)
{
	return c->ask == ask && (strcmp(c->value, DISK_NONE) != 0 || may_answer_none(form));
}

/* An answer in its parts. At most one of `disk` and `general` is set. */
struct disk_answer {
	const struct form_disk *disk;
	const char *general;
	const char *serial; /* "" if none was given */
	bool has_word;
};

static struct disk_answer split_answer(const struct form *form, enum disk_ask ask, const char *text)
{
	const size_t size = strcspn(text, ":");
	struct disk_answer a = { .serial = text + size + (text[size] == ':'), .has_word = true };
	char word[TEXT_MAX + 1];
	snprintf(word, sizeof word, "%.*s", (int)size, text);
	a.disk = form_disk_called(&form->known, word);
	if (a.disk && word_is(word, a.disk->word))
		return a;
	for (const struct general_choice *c = general_choice; c < general_choice + GENERAL_CHOICES;
	     c++) {
		if (is_offered(form, ask, c)
		    && (word_is(word, c->value) || word_is(word, c->french)))
			return (struct disk_answer){ NULL, c->value, a.serial, true };
	}
	a.disk = form_disk_called(&form->known, text);
	return (struct disk_answer){ a.disk, .serial = a.disk ? "" : text };
}

bool form_is_disk_word(const struct form *form, enum disk_ask ask, const char *answer)
{
	return split_answer(form, ask, answer).has_word;
}

bool form_looks_like_disk_word(const char *answer)
{
	static const char *const origin[] = { "original", "fitted", "other" };
	const size_t size = strcspn(answer, "-:");
	for (size_t i = 0; i < sizeof origin / sizeof *origin; i++) {
		if (size == strlen(origin[i]) && !strncmp(answer, origin[i], size))
			return true;
	}
	return false;
}

int form_refuse_unlisted_disk(const struct form *form, const char *answer, struct fault *f)
{
	const struct form_storage *storage = &form->known.storage;
	for (unsigned i = 0; *answer && i < storage->disks; i++) {
		const char *word = storage->disk[i].word;
		if (!strncmp(word, answer, strlen(answer)) && word[strlen(answer)] == '-')
			return form_refuse_disk(form, DISK_ASK_WHICH, f);
	}
	return fault_set(f, FAULT_INPUT,
			 "%s has no disk \"%s\". Run trac show %s, or give the number of another "
			 "disk as medium.serial",
			 form->typed, quote_text(answer).text, form->typed);
}

static bool may_have_gone_in(const struct form *form, const struct form_disk *d)
{
	/* The event of a repair has no field that cites a disk. */
	if (d->data == DATA_DESTROYED || (is_repair(form) && (d->is_unnamed || d->is_wwn)))
		return false;
	if (d->place == DISK_REMOVED)
		return true;
	/* A change may be recorded after the inventory or the wipe of the fitted disk. */
	return !d->is_fitted && (!d->is_unnamed || d->has_wipe)
	       && d != split_answer(form, DISK_ASK_OUT, form->old_disk).disk;
}

static bool is_listed(const struct form *form, enum disk_ask ask, const struct form_disk *d)
{
	if (ask == DISK_ASK_IN)
		return may_have_gone_in(form, d);
	/* A second removal states where a removed disk went. */
	return ask == DISK_ASK_WHICH || d->place != DISK_REMOVED
	       || (is_removal(form) && !form->changes_disk);
}

static bool find_general_choice(const struct form *form, enum disk_ask ask, unsigned *position,
				struct disk_choice *out)
{
	for (const struct general_choice *c = general_choice; c < general_choice + GENERAL_CHOICES;
	     c++) {
		if (!is_offered(form, ask, c) || (*position)-- > 0)
			continue;
		out->value = c->value;
		snprintf(out->label, sizeof out->label, "%s", _(c->label));
		return true;
	}
	return false;
}

static bool find_listed_choice(const struct form *form, enum disk_ask ask, unsigned *position,
			       struct disk_choice *out)
{
	const struct form_storage *storage = &form->known.storage;
	for (unsigned i = 0; i < storage->disks; i++) {
		const struct form_disk *d = &storage->disk[i];
		struct buffer label = { .max = FORM_LINE_MAX };
		if (!is_listed(form, ask, d) || (*position)-- > 0)
			continue;
		form_append_disk(d, form->french, &label);
		out->value = d->serial;
		snprintf(out->label, sizeof out->label, "%s", text_end(&label));
		buffer_clear(&label);
		return true;
	}
	return false;
}

bool form_disk_choice(const struct form *form, enum disk_ask ask, unsigned position,
		      struct disk_choice *out)
{
	if (ask == DISK_ASK_IN)
		return find_general_choice(form, ask, &position, out)
		       || find_listed_choice(form, ask, &position, out);
	return find_listed_choice(form, ask, &position, out)
	       || find_general_choice(form, ask, &position, out);
}

/* --- reading an answer --- */

static bool lists_unnamed_disk(const struct form *form, enum disk_ask ask)
{
	const struct form_storage *storage = &form->known.storage;
	for (unsigned i = 0; i < storage->disks; i++) {
		if (storage->disk[i].is_unnamed && is_listed(form, ask, &storage->disk[i]))
			return true;
	}
	return false;
}

/* A new serial number may belong to a listed disk that has none, or to another disk. */
static bool needs_choice(const struct form *form, enum disk_ask ask, const char *scanned)
{
	const struct disk_answer a = split_answer(form, ask, scanned);
	return *scanned && !a.disk && !a.general && ask != DISK_ASK_IN && form_must_ask(form, ask)
	       && lists_unnamed_disk(form, ask);
}

static void join_answer(const struct form *form, const char *choice, const char *scanned,
			char out[FORM_LINE_MAX + 1])
{
	const struct form_disk *d = form_disk_called(&form->known, choice);
	snprintf(out, FORM_LINE_MAX + 1, "%s%s%s", d ? d->word : choice,
		 *choice && *scanned ? ":" : "", scanned);
}

int form_read_disk(const struct form *form, enum disk_ask ask, const char *line,
		   char out[FORM_LINE_MAX + 1], struct fault *f)
{
	const size_t digits = strspn(line, "0123456789");
	const bool has_position = digits && digits <= 3 && (!line[digits] || line[digits] == ' ');
	const char *scanned = has_position ? line + digits + strspn(line + digits, " ") : line;
	struct disk_choice choice = { .value = "" };
	bool is_yes;
	if (!has_position && value_yes("", line, &is_yes, &(struct fault){ 0 }) == 0)
		return form_refuse_disk(form, ask, f);
	if (has_position
	    && (!form_must_ask(form, ask)
		|| !form_disk_choice(form, ask, (unsigned)strtoul(line, NULL, 10) - 1, &choice)))
		return fault_set(f, FAULT_INPUT, _("\"%s\" is not in the list"), line);
	if (form->device_count > 1 && *scanned && form_must_ask(form, ask)
	    && (has_position || strpbrk(scanned, "0123456789:")))
		return fault_set(f, FAULT_INPUT,
				 "%1s cannot apply to several devices. Record each one separately",
				 "medium.serial");
	if (!has_position && needs_choice(form, ask, scanned))
		return fault_set(f, FAULT_INPUT,
				 "no listed disk has this serial number. Type the disk's number in "
				 "the list and a space, then scan it again");
	join_answer(form, choice.value, scanned, out);
	return 0;
}

const char *form_disk_scan_field(enum disk_ask ask)
{
	return ask == DISK_ASK_IN ? "medium.serial" : "scanned";
}

const char *form_own_field(const struct form *form, const char *field, char out[FIELD_NAME_SIZE])
{
	snprintf(out, FIELD_NAME_SIZE, "%s_%08x", field,
		 (uint32_t)hash_text(form->query) ^ form->known.mark);
	return out;
}

const char *form_own_answer(const struct form *form, const struct fields *answers,
			    const char *field)
{
	char name[FIELD_NAME_SIZE];
	const char *answer = fields_value(answers, form_own_field(form, field, name));
	if (!answer)
		answer = fields_value(answers, field);
	return answer ? answer + strspn(answer, " ") : "";
}

int form_find_disk_answer(const struct form *form, const struct fields *answers, const char *field,
			  char out[FORM_LINE_MAX + 1], struct fault *f)
{
	const enum disk_ask ask = form_disk_ask(form, field);
	const char *choice = form_own_answer(form, answers, field);
	const char *scanned = form_own_answer(form, answers, form_disk_scan_field(ask));
	if (!*choice && needs_choice(form, ask, scanned))
		return fault_set(f, FAULT_INPUT,
				 "no listed disk has this serial number. Also choose from the list "
				 "which disk it is");
	join_answer(form, choice, scanned, out);
	return 0;
}

/* --- what an answer signs --- */

static int add_serial(struct form *form, const char *serial, struct fault *f)
{
	const char *given = fields_value(&form->event, "medium.serial");
	if (!*serial || (given && form_disk_same(given, serial)))
		return 0;
	if (form_looks_like_disk_word(serial))
		return form_refuse_unlisted_disk(form, serial, f);
	struct field kind = { "kind", "medium_removed" };
	if (form_refuse_number("medium.serial", serial, f) < 0
	    || form_check_value(&(struct fields){ .count = 1, .at = &kind }, "medium.serial",
				serial, f)
		       < 0
	    || form_check_serial(&form->known, "medium.serial", serial, f) < 0)
		return -1;
	if (given)
		return fault_set(f, FAULT_INPUT,
				 "that disk has the serial number %s. Check the number, or "
				 "choose another disk",
				 safe(given));
	if (is_repair(form))
		return fields_say(&form->event, f, "installed.component", "disk",
				  "installed.serial", serial, NULL);
	return fields_add(&form->event, "medium.serial", serial, f);
}

/* Refuses a serial number that contradicts the choice. */
static int check_answer(const struct form *form, enum disk_ask ask, const struct disk_answer *a,
			struct fault *f)
{
	const struct form_disk *owner = *a->serial ? form_disk_called(&form->known, a->serial)
						   : NULL;
	if (a->general && ask == DISK_ASK_WHICH && !*a->serial)
		return fault_set(f, FAULT_INPUT,
				 "scan or type the serial number of the other disk");
	if (owner && owner != a->disk && (a->disk || ask != DISK_ASK_IN))
		return fault_set(f, FAULT_INPUT,
				 "%s is the serial number of a listed disk. Choose that disk, or "
				 "check the number",
				 quote_text(a->serial).text);
	if (*a->serial && a->general && !strcmp(a->general, DISK_NONE))
		return fault_set(f, FAULT_INPUT,
				 "a serial number is given although no disk came out. Remove the "
				 "number, or choose another answer");
	return 0;
}

static int answer_in(struct form *form, struct disk_answer a, struct fault *f)
{
	const struct form_disk *d = a.disk ? a.disk : form_disk_called(&form->known, a.serial);
	const char *part = a.general ? a.general : "used";
	if (d && d == split_answer(form, DISK_ASK_OUT, form->old_disk).disk)
		return fault_set(f, FAULT_INPUT,
				 "the disk that came out cannot also be the disk that went in. "
				 "Check both answers");
	if (d && is_repair(form) && (d->is_unnamed || d->is_wwn))
		return fault_set(f, FAULT_INPUT,
				 "a repair can name a disk only by its serial number. Record a "
				 "change of the disk instead");
	if ((a.general || d) && !fields_value(&form->event, "part")
	    && fields_add(&form->event, "part", part, f) < 0)
		return -1;
	if (is_repair(form))
		return add_serial(form, d ? d->serial : a.serial, f);
	if (add_serial(form, a.serial, f) < 0 || (d && form_cite_disk(form, d, f) < 0))
		return -1;
	return form_add_disk_type(form, f);
}

static int answer_own_disk(struct form *form, enum disk_ask ask, struct disk_answer a,
			   struct fault *f)
{
	if (add_serial(form, a.serial, f) < 0)
		return -1;
	if (a.disk)
		return form_cite_disk(form, a.disk, f);
	if (ask == DISK_ASK_OUT && a.general && !strcmp(a.general, DISK_ANOTHER))
		return form_mark_other_disk(form, f);
	return 0;
}

/* Makes the removal of a fitting or a repair, without its id. */
static int make_removal(const struct form *form, const char *answer, struct fields *out,
			struct fault *f)
{
	struct form removal = *form; /* The copy borrows everything but its event. */
	removal.kind = kind_by_tag(TRAC__EVENT__BODY_MEDIUM_REMOVED);
	removal.changes_disk = true;
	removal.event = (struct fields){ 0 };
	const struct disk_answer a = split_answer(form, DISK_ASK_OUT, answer);
	const bool is_made = fields_say(&removal.event, f, "kind", removal.kind->name, "lot",
					fields_value(&form->event, "lot"), "agreement",
					fields_value(&form->event, "agreement"),
					ANSWER_OLD_DESTINATION,
					*form->destination ? form->destination : NULL, NULL)
				     == 0
			     && form_copy_envelope(&form->event, &removal.event, f) == 0
			     && answer_own_disk(&removal, DISK_ASK_OUT, a, f) == 0
			     && form_add_disk_type(&removal, f) == 0
			     && form_describe_changed_disk(&removal, f) == 0;
	fields_clear(out);
	*out = removal.event;
	return is_made ? 0 : -1;
}

int form_answer_disk(struct form *form, enum disk_ask ask, const char *answer, struct fault *f)
{
	const struct disk_answer a = split_answer(form, ask, answer);
	struct fields tried = { 0 };
	if (check_answer(form, ask, &a, f) < 0)
		return -1;
	if (ask == DISK_ASK_IN)
		return answer_in(form, a, f);
	if (!form_may_fit_disk(form->kind))
		return answer_own_disk(form, ask, a, f);
	const int rc = make_removal(form, answer, &tried, f);
	fields_clear(&tried);
	if (rc == 0)
		snprintf(form->old_disk, sizeof form->old_disk, "%s",
			 a.general && !*a.serial ? a.general : answer);
	return rc;
}

int form_make_removal(struct form *form, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	char text[2 * EVENT_ID_SIZE + 1];
	uint8_t own[EVENT_ID_SIZE];
	fields_clear(&form->removal);
	if (!form_takes_disk_out(form))
		return 0;
	memcpy(own, id, sizeof own);
	own[8] ^= FORM_ID_REMOVAL;
	hex_write(text, own, sizeof own);
	if (make_removal(form, form->old_disk, &form->removal, f) < 0)
		return -1;
	return fields_add(&form->removal, "id", text, f);
}
