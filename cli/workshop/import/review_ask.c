/* What is asked about an item: the same at a terminal, on a page and in JSON. */
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/import/evidence.h"
#include "cli/workshop/import/machine_import.h"
#include "cli/workshop/import/remarks.h"
#include "cli/workshop/import/review.h"
#include "proto/event/kind.h"
#include "proto/ident/fold.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

const char *review_form(const struct waiting_item *i)
{
	enum report_format format = REPORT_UNKNOWN;
	while (format < REPORT_FORMAT_COUNT && strcmp(i->format, report_name(format)))
		format++;
	if (i->row)
		return "row";
	if (format == REPORT_LIST)
		return "list";
	if (format == REPORT_PDF)
		return "certificate";
	/* nothing can be recorded of a file that nobody can read */
	return format == REPORT_UNKNOWN || format == REPORT_EMPTY || format == REPORT_OTHER_TEXT
	       || format == REPORT_ERASE_TEXT ? NULL : i->line ? "wipe" : "file";
}

/* The field that a person can give after such a refusal; false: none. */
static bool review_refused(const struct fault *why, const struct kind *k, char out[FIELD_NAME_SIZE])
{
	/* a true date is no mistake, and another one would be false */
	return *why->about.field && !(why->about.causes & CAUSE_TOO_OLD)
	       && field_typed(k, why->about.field, out, &(struct fault){ 0 }) == 0;
}

bool review_may_be_other(const struct waiting_item *i)
{
	return i->row && i->about.causes & CAUSE_OTHER_TAG;
}

const char *review_likely(const struct waiting_item *i)
{
	if (remark_is_asked(i) || i->about.codes)
		return "";
	return i->state != ITEM_WAITS || !i->line || i->row ? "" : i->likely ? "own"
		: i->about.causes & CAUSE_WHOSE_DISK ? "none" : "";
}

/* s: its question; NULL: the name of the field says it. */
static void form_add(json_t *all, const char *field, const struct form_step *s, const json_t *row)
{
	const json_t *values = json_object_get(row, field);
	const char *value = row ? json_string_value(json_array_get(values, 0))
		: s ? s->value : NULL, *word;
	/* the words that the field takes, for what is a wipe */
	const ProtobufCFieldDescriptor *d = form_field(kind_by_name("data_erased"), field);
	const bool has_words = !row && d && d->type == PROTOBUF_C_TYPE_ENUM;
	const ProtobufCEnumDescriptor *e = has_words ? d->descriptor : NULL;
	json_t *choices = json_array();
	for (int v = 1; e && (word = word_of(e, v, false)); v++)
		json_array_append_new(choices, json_pack("[s, s, s]", word, word_label(e, v, false),
							 word_label(e, v, true)));
	if (json_array_size(values) > 1) {              /* which a single field cannot show */
		json_decref(choices);
		return;
	}
	json_array_append_new(all, json_pack("{s:s, s:o, s:o, s:o, s:b, s:o}", "field", field,
					     "ask", json_text(s ? s->ask : NULL),
					     "help", json_text(s ? s->help : NULL),
					     "value", json_text(value), "needed", s && !s->optional,
					     "choices", choices));
}

/* A form takes only a day, so the time that confirms the order of two wipes is a choice. */
static void offer_time(json_t *all, const struct fault *why)
{
	char time[30];
	json_t *one;
	if (!(why->about.causes & CAUSE_WIPE_ORDER) || !fault_argument(why, 4, time, sizeof time))
		return;
	for (size_t k = 0; (one = json_array_get(all, k)); k++) {
		if (!strcmp(text_in(one, "field"), "date"))
			json_object_set_new(one, "choices",
					    json_pack("[[s, s, s]]", time, time, time));
	}
}

static const struct form_step remark_step = {
	"wipe", "result", N_("Do disks with this remark count as erased, also in later imports?"),
	.help = N_("Look up the remark in the manual of the wiping tool."),
};

/* The result, and its label in English and in French, as review_questions() returns a choice. */
#define REMARK_CHOICES 2
static const char *const remark_choice[REMARK_CHOICES][3] = {
	{ "success", "Yes, this remark only informs", "Oui, cette remarque est une simple information" },
	{ "partial", "No, data may remain", "Non, il peut rester des données" },
};

static void offer_remark_choices(json_t *all)
{
	json_t *choices = json_array();
	for (unsigned k = 0; k < REMARK_CHOICES; k++)
		json_array_append_new(choices, json_pack("[s, s, s]", remark_choice[k][0],
							 remark_choice[k][1], remark_choice[k][2]));
	form_add(all, remark_step.field, &remark_step, NULL);
	json_object_set_new(json_array_get(all, json_array_size(all) - 1), "choices", choices);
}

json_t *review_questions(const struct waiting_item *i, const json_t *row)
{
	const char *form = i->state == ITEM_WAITS ? review_form(i) : NULL;
	char refused[FIELD_NAME_SIZE] = "";
	struct form_step s;
	struct fault why;
	json_t *all = json_array();
	if (!form)
		return all;
	if (remark_is_asked(i))
		offer_remark_choices(all);
	if (remark_is_only_question(i))
		return all;
	waiting_read_reason(i, &why);
	if ((row || i->line) && review_refused(&why, review_kind(i), refused)
	    && !form_step_about(form, refused, &(struct fields){ 0 }, &s))
		form_add(all, refused, NULL, row);
	for (unsigned k = 0; strcmp(form, "list") && form_step_of(form, k, &s); k++)
		form_add(all, s.field, &s, row);
	offer_time(all, &why);
	return all;
}

/* --- to the person at the terminal --- */

/* Nobody knows enough yet: the item goes on waiting. */
static int leave(struct acceptance *a, struct fault *f)
{
	a->is_left = true;
	return fault_set(f, FAULT_USAGE, "nothing was recorded: item %u still needs a decision",
					 a->item->number);
}

/* Names the item above its first question: several are asked about one after the other. */
static void name_item(struct acceptance *a)
{
	char name[REVIEW_NAME_SIZE];
	review_name(&a->i->review, a->item, name);
	if (!a->is_named)
		observer_explain("\n%s\n", name);
	a->is_named = true;
}

/* The question of the table, with what Enter means behind it. */
static struct question question_of(const struct acceptance *a, const struct form_step *s,
				   const char *by, char line[300])
{
	snprintf(line, 300, "%s (%s)%s", _(s->ask), by, _(": "));
	return (struct question){
		.ask = line, .help = _(s->help), .item = a->item->number,
	};
}

/* --- whether a remark matters --- */

int review_ask_remark(struct acceptance *a, struct fault *f)
{
	char above[2 * FAULT_TEXT_MAX], line[300], answer[ANSWER_MAX];
	struct question q = question_of(a, &remark_step, _("Enter: not known yet"), line);
	int used = snprintf(above, sizeof above,
			    _("The report states a success, with this remark:\n  %s\n"),
			    safe(a->wipe->remark));
	for (unsigned k = 0; k < REMARK_CHOICES && (size_t)used < sizeof above; k++)
		used += snprintf(above + used, sizeof above - used, "%u %s\n", k + 1,
				 remark_choice[k][1 + a->i->c->french]);
	q.above = above;
	name_item(a);
	while (observer_ask(&q, answer, f) == 0) {
		bool is_erased = !strcmp(answer, "1");
		if (!*answer || answer_is_unknown(answer))
			return leave(a, f);
		if (is_erased || !strcmp(answer, "2") || value_yes("", answer, &is_erased, f) == 0)
			return fields_add(&a->said, "result", remark_choice[!is_erased][0], f);
		fault_set(f, FAULT_INPUT, "answer with a number from 1 to %d", REMARK_CHOICES);
		observer_refuse_answer(f);
	}
	return -1;
}

/* --- which disk --- */

static int ask_disk(struct acceptance *a, const struct form_step *s, struct fault *f)
{
	const struct import_caller *c = a->i->c;
	const struct report_disk *m = a->disk;
	char above[400], line[300], answer[ANSWER_MAX], size[NUMBER_TEXT];
	struct question q = question_of(a, s, _("Enter: not known"), line);
	if (m->serial[0] || m->wwn[0] || fields_value(&a->said, "medium.serial"))
		return 0;
	snprintf(above, sizeof above, _("The wipe log has no serial number for the disk %s (%s, "
					"%s).\n"),
				      safe(m->name),
		 m->model[0] ? m->model : "?", size_text(m->capacity_bytes, c->french, size));
	q.above = above;
	name_item(a);
	if (observer_ask(&q, answer, f) < 0)
		return -1;
	if (!*answer || answer_is_unknown(answer))
		return 0;
	return fields_add(&a->said, "medium.serial", answer, f);
}

/* --- which device --- */

/* Adds the identifiers of the device that was scanned or typed. */
static int review_take_device(struct acceptance *a, const char *code, struct fault *f)
{
	struct fields one = { 0 };
	const int rc = fields_add(&one, "device", code, f) < 0
		|| named_device_find(a->i, a->item->likely, &one, f) < 0
		|| fields_join(&a->said, &one, f) < 0 ? -1 : 0;
	fields_clear(&one);
	return rc;
}

bool answer_is_none(const char *answer)
{
	return !strcmp(answer, "0") || fold_is_same(answer, "none") || fold_is_same(answer, "aucun");
}

/* Says which device had the other disks of the log, if it was one. */
static void say_neighbours(const struct acceptance *a)
{
	char one[TEXT_MAX + 1] = "";
	bool several = false;
	for (unsigned k = 0; k < a->file.found.wipe_count; k++) {
		const struct report_disk *m = wiped_disk(&a->file.found,
							 &a->file.found.wipe[k]);
		struct disk_holder other = { 0 };
		struct fault ignored;
		if (m->serial[0])
			disk_holder_ask(a->i, m, NULL, &other, &ignored);
		const char *name = fields_device(&other.identity);
		several |= name && *one && strcmp(name, one) != 0;
		if (name)
			snprintf(one, sizeof one, "%s", name);
		fields_clear(&other.identity);
	}
	if (*one && !several)
		observer_explain(_("This wipe report also lists other disks, which are in the "
					"device %s.\n"),
				      safe(one));
}

static int ask_device(struct acceptance *a, const struct form_step *s, struct fault *f)
{
	/* the wipe of a disk that has a name can do without a device */
	const bool is_open = a->wipe && a->asked.is_assumed
		&& !disk_is_own(&a->file.found, a->disk);
	const bool is_free = a->wipe && (a->asked.count == 0 || is_open)
		&& (a->disk->serial[0] || fields_value(&a->said, "medium.serial"));
	const char *likely = a->item->likely;
	char line[300], answer[ANSWER_MAX], by[200] = "";
	if (likely)
		snprintf(by, sizeof by, _("1: %s, "), safe(likely));
	snprintf(by + strlen(by), sizeof by - strlen(by), "%s", is_free
		 ? _("0: the disk is not in a device, Enter: not known yet")
		 : _("Enter: not known yet"));
	struct question q = question_of(a, s, by, line);
	const struct report *found = &a->file.found;
	const bool is_known = a->wipe ? a->asked.count == 1 && !is_open
		: !a->file.good || (!found->has_device && !found->disk_count)
		  || device_is_named(&found->device);
	if (is_known || fields_device(&a->said) || fields_value(&a->said, "kind"))
		return 0;
	name_item(a);
	if (a->wipe && !a->disk->serial[0])
		say_neighbours(a);
	for (;;) {
		if (observer_ask(&q, answer, f) < 0)
			return -1;
		if (is_free && answer_is_none(answer)) {
			accept_without_holder(a);
			return 0;
		}
		if (!*answer || answer_is_unknown(answer))
			return leave(a, f);
		if (review_take_device(a, likely && !strcmp(answer, "1") ? likely : answer, f) == 0)
			return 0;
		observer_refuse_answer(f);
	}
}

int review_ask_other(struct acceptance *a, struct fault *f)
{
	char answer[ANSWER_MAX];
	struct question q = {
		.ask = _("Is it the same device, or another one? 1: the same, 2: another, Enter: not known yet: "),
		.help = _("Some makers give the same serial number to several monitors. If you "
			  "answer that this is another device, the device is recorded under its "
			  "inventory number only."),
		.item = a->item->number,
	};
	if (!review_may_be_other(a->item) || fields_value(&a->said, "serial") || a->is_other
	    || !observer_can_ask())
		return 0;
	name_item(a);
	while (observer_ask(&q, answer, f) == 0) {
		if (!*answer || answer_is_unknown(answer))
			return leave(a, f);
		a->is_other = !strcmp(answer, "2");
		if (a->is_other || !strcmp(answer, "1"))
			return 0;
		fault_set(f, FAULT_INPUT, "answer with a number from 1 to %d", 2);
		observer_refuse_answer(f);
	}
	return -1;
}

/* --- when --- */

/* Writes the folder of the item. */
static const char *folder_of(const struct waiting_item *i, char out[PATH_MAX])
{
	const char *end = strrchr(i->file, '/');
	snprintf(out, PATH_MAX, "%.*s", end ? (int)(end - i->file) : 0, i->file);
	return out;
}

/* The day of the item before, if that came from the same folder; NULL: none was given. */
static const char *day_before(const struct acceptance *a)
{
	char own[PATH_MAX];
	return *a->before->date && !strcmp(a->before->folder, folder_of(a->item, own))
		? a->before->date : NULL;
}

static int take_date(struct acceptance *a, const char *date, struct fault *f)
{
	a->is_day_said = true;
	return fields_set(&a->said, "date", date, f);
}

void review_keep_day(const struct acceptance *a)
{
	if (!a->is_day_said)
		return;
	snprintf(a->before->date, sizeof a->before->date, "%s", fields_value(&a->said, "date"));
	folder_of(a->item, a->before->folder);
}

static int ask_date(struct acceptance *a, const struct form_step *s, struct fault *f)
{
	const struct import_caller *c = a->i->c;
	const struct found_time *t = a->wipe ? &a->wipe->ended : &a->file.found.time;
	const int zone = clock_zone(a->file.mtime_ms);
	const char *before = day_before(a);
	char by[100], line[300], answer[ANSWER_MAX], day[TIME_TEXT], time[30];
	struct civil read;
	if (t->known || !a->file.good || fields_value(&a->said, "date")
	    || fields_value(&a->said, "kind"))
		return 0;
	time_text(a->file.mtime_ms, zone, c->french, day);
	snprintf(by, sizeof by, before ? _("press Enter to use %.40s, as for the previous item")
		 : a->file.mtime_ms ? _("press Enter to use %s, the file's modification time")
		 : _("Enter: not known yet"), before ? safe(before) : day);
	struct question q = question_of(a, s, by, line);
	name_item(a);
	for (;;) {
		if (observer_ask(&q, answer, f) < 0)
			return -1;
		if (answer_is_unknown(answer))
			return leave(a, f);
		if (*answer && civil_read("date", answer, &read, f) >= 0)
			return take_date(a, answer, f);
		if (*answer) {
			observer_refuse_answer(f);
			continue;
		}
		if (before)
			return take_date(a, before, f);
		if (!a->file.mtime_ms)
			return leave(a, f);
		civil_format(a->file.mtime_ms, zone, time);
		return fields_add(&a->said, "date", time, f);
	}
}

/* --- about a certificate that is kept, not read, such as a PDF --- */

/* Adds the answer as a value of the field. */
static int take_answer(struct acceptance *a, const struct form_step *s, const char *answer,
		       struct fault *f)
{
	const struct form reads = { .french = a->i->c->french,
				    .kind = kind_by_name("data_erased") };
	char value[FORM_LINE_MAX + 1];
	struct civil day;
	if (!strcmp(s->field, "device"))
		return review_take_device(a, answer, f);
	if (!strcmp(s->field, "date"))
		return civil_read("date", answer, &day, f) < 0 ? -1
			: fields_add(&a->said, "date", answer, f);
	if (form_read(&reads, s->field, answer, value, f) < 0
	    || form_check_value(&a->said, s->field, value, f) < 0)
		return -1;
	return fields_add(&a->said, s->field, value, f);
}

/* Asks a question of the table, with the choices above it and what Enter means behind it. Returns 1
 * when the person does not know enough yet. */
static int ask_certified(struct acceptance *a, const struct form_step *s, struct fault *f)
{
	const bool french = a->i->c->french;
	const ProtobufCFieldDescriptor *d = form_field(kind_by_name("data_erased"), s->field);
	const bool has_words = d && d->type == PROTOBUF_C_TYPE_ENUM;
	char line[300], answer[ANSWER_MAX];
	struct buffer above, by;
	buffer_init(&above, 1024);
	buffer_init(&by, TEXT_MAX + 1);
	if (has_words) {
		write_format(&above, "  ");
		form_append_words(d->descriptor, french, &above);
		write_format(&above, "\n");
	}
	if (s->value && has_words)
		form_append_value(d, s->value, french, &by);
	else
		write_format(&by, "%s", s->value ? s->value : s->optional ? _("not known")
			     : _("not known yet"));
	snprintf(line, sizeof line, "%s", _(s->ask));
	snprintf(line + strlen(line), sizeof line - strlen(line), _(" (Enter: %s)"), text_end(&by));
	snprintf(line + strlen(line), sizeof line - strlen(line), "%s", _(": "));
	struct question q = { .above = above.used ? text_end(&above) : NULL, .ask = line,
			      .help = _(s->help), .item = a->item->number };
	int rc;
	while ((rc = observer_ask(&q, answer, f)) == 0) {
		const bool unknown = answer_is_unknown(answer);
		if ((!*answer || unknown) && s->optional)
			break;
		if (unknown || (!*answer && !s->value)) {
			rc = 1;
			break;
		}
		if (take_answer(a, s, *answer ? answer : s->value, f) == 0)
			break;
		observer_refuse_answer(f);
	}
	buffer_clear(&above);
	buffer_clear(&by);
	return rc;
}

/* --- all questions --- */

static int ask_one(struct acceptance *a, const struct form_step *s, struct fault *f)
{
	char line[300], answer[ANSWER_MAX];
	if (!strcmp(s->field, "medium.serial"))
		return ask_disk(a, s, f) < 0 ? -1 : accept_look(a, f);
	if (!strcmp(s->field, "device"))
		return ask_device(a, s, f);
	if (!strcmp(s->field, "date"))
		return ask_date(a, s, f);
	/* one that needs nothing of its own */
	struct question q = question_of(a, s, _("Enter: not known yet"), line);
	if (fields_value(&a->said, s->field))
		return 0;
	name_item(a);
	if (observer_ask(&q, answer, f) < 0)
		return -1;
	if (*answer && !answer_is_unknown(answer))
		return fields_add(&a->said, s->field, answer, f);
	return s->optional ? 0 : leave(a, f);
}

int review_ask(struct acceptance *a, struct fault *f)
{
	struct form_step s;
	/* a certificate that a person reads, or that the item is said to be */
	const char *form = review_form(a->item), *kind = fields_value(&a->said, "kind");
	const struct kind *said = kind ? kind_by_name(kind) : NULL;
	const bool is_certificate = !a->wipe && !a->item->row
		&& (said ? !strcmp(said->name, "data_erased") : form && !strcmp(form, "certificate"));
	char hex[2 * HASH_SIZE + 1];
	hex_write(hex, a->file.kept.b, HASH_SIZE);
	/* of the event it says that it is a wipe, which this file certifies */
	const char *const implied[][2] = {
		{ "kind", "data_erased" }, { "certificate_sha256", hex },
	};
	for (size_t k = 0; is_certificate && k < sizeof implied / sizeof *implied; k++) {
		if (!fields_value(&a->said, implied[k][0])
		    && fields_add(&a->said, implied[k][0], implied[k][1], f) < 0)
			return -1;
	}
	if (!observer_can_ask() || remark_is_only_question(a->item))
		return accept_look(a, f);
	if (is_certificate) {
		name_item(a);
		int rc = 0;
		for (unsigned k = 0; rc == 0 && form_step_of("certificate", k, &s); k++) {
			const bool is_device = !strcmp(s.field, "device");
			if (!(is_device ? fields_device(&a->said)
					: fields_value(&a->said, s.field)))
				rc = ask_certified(a, &s, f);
		}
		return rc > 0 ? leave(a, f) : rc;
	}
	for (unsigned k = 0; form_step_of(a->wipe ? "wipe" : "file", k, &s); k++) {
		if (ask_one(a, &s, f) < 0)
			return -1;
	}
	return 0;
}

/* --- what was refused --- */

bool review_ask_again(struct acceptance *a, const struct kind *k, struct fault *f)
{
	const struct import_caller *c = a->i->c;
	char name[FIELD_NAME_SIZE], by[100], line[300], answer[ANSWER_MAX];
	struct form_step s;
	if (!observer_can_ask() || a->i->batch.client.fd < 0 || !review_refused(f, k, name))
		return false;
	if (!form_step_about("row", name, &a->said, &s)) {
		form_step_of("row", 0, &s);                    /* its help holds for any field */
		s.ask = field_label(name, c->french);
	}
	const char *before = strcmp(name, "date") ? NULL : day_before(a);
	snprintf(by, sizeof by, before ? _("press Enter to use %.40s, as for the previous item")
		 : _("Enter: not known yet"), before ? safe(before) : "");
	struct question q = question_of(a, &s, by, line);
	name_item(a);
	observer_refuse_answer(f);
	if (observer_ask(&q, answer, f) < 0)
		return false;
	if ((!*answer && !before) || answer_is_unknown(answer)) {
		leave(a, f);
		return false;
	}
	if (!strcmp(name, "date"))
		return take_date(a, *answer ? answer : before, f) == 0;
	return fields_set(&a->said, name, answer, f) == 0;
}

bool review_ask_anyway(const struct fault *why)
{
	struct question q = { .ask = _("Record it anyway? yes or no: "),
			      .help = _("Answer yes only if the event is true as it stands.") };
	char answer[ANSWER_MAX];
	struct fault ignored; /* The refusal is the error. */
	bool is_yes = false;
	if (!observer_can_ask())
		return false;
	observer_refuse_answer(why);
	return observer_ask(&q, answer, &ignored) == 0
	       && value_yes("", answer, &is_yes, &ignored) == 0 && is_yes;
}

/* --- why not --- */

const char *review_ask_reason(const struct waiting *r,
			      const struct waiting_item *i, struct fault *f)
{
	char name[REVIEW_NAME_SIZE], answer[ANSWER_MAX], above[400] = "";
	struct question q = {
		.above = above, .ask = _("Why do you dismiss this item? "), .item = i->number,
		.help = _("A dismissed item is not recorded, and is removed from the review list. "
			  "The reason is kept for statistics."),
	};
	for (unsigned k = 0; k < REVIEW_REASONS; k++)
		snprintf(above + strlen(above), sizeof above - strlen(above), "%u %s\n", k + 1,
			 _(review_reason[k].text));
	review_name(r, i, name);
	observer_explain("\n%s\n", name);
	while (observer_ask(&q, answer, f) == 0) {
		const unsigned number = (unsigned)(answer[0] - '1');
		if (number < REVIEW_REASONS && !answer[1])
			return review_reason[number].word;
		fault_set(f, FAULT_INPUT, "answer with a number from 1 to %d", REVIEW_REASONS);
		observer_refuse_answer(f);
	}
	return NULL;
}
