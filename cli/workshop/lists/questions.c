/* Builds the questions of a plan, and converts their answers to lines of a mapping. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/internal.h"
#include "proto/ident/fold.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

/* --- what the list and the answers state --- */

const struct kind *list_kind(const struct list *l)
{
	const char *name = list_fixed(l, "kind");
	return name ? kind_by_name(name) : NULL;
}

static bool is_part(const char *own, const char *field)
{
	const size_t size = strlen(field);
	return !strncmp(own, field, size) && (!own[size] || own[size] == '.');
}

bool list_has(const struct list *l, const char *field)
{
	for (unsigned i = 0; i < l->columns; i++) {
		if (!l->column[i].passed && is_part(l->column[i].is.field, field))
			return true;
	}
	for (unsigned i = 0; i < l->fixed.count; i++) {
		if (is_part(l->fixed.at[i].name, field))
			return true;
	}
	return false;
}

/* Counts the columns before `end` that have a title. */
static unsigned count_title(const struct list *l, const struct column *end, const char *title)
{
	unsigned count = 0;
	for (const struct column *c = l->column; c < end; c++)
		count += title_equal(c->title, title);
	return count;
}

bool column_shares_title(const struct list *l, const struct column *c)
{
	return *c->title && count_title(l, l->column + l->columns, c->title) > 1;
}

void column_write_name(const struct list *l, const struct column *c, struct buffer *out)
{
	write_format(out, "%s", c->title);
	if (column_shares_title(l, c))
		write_format(out, " #%u", count_title(l, c, c->title) + 1);
}

const char *plan_setting(const struct list_plan *plan, const char *name)
{
	return fields_value(&plan->map.settings, name);
}

bool plan_setting_is(const struct list_plan *plan, const char *name, const char *value)
{
	return plan_setting(plan, name) && !strcmp(plan_setting(plan, name), value);
}

const char *plan_use_line(struct list_plan *plan, const struct field *line)
{
	json_object_set_new_nocheck(plan->used_lines, line->name, json_true());
	return line->value;
}

const char *plan_use_value(struct list_plan *plan, const char *key)
{
	const char *value = fields_value(&plan->map.values, key);
	return value ? plan_use_line(plan, &(struct field){ (char *)key, (char *)value }) : NULL;
}

bool plan_maps_register_values(const struct list_plan *plan)
{
	for (unsigned i = 0; i < plan->map.values.count; i++) {
		if (strncmp(plan->map.values.at[i].name, "device_type:", strlen("device_type:"))
		    != 0)
			return true;
	}
	return false;
}

/* --- questions --- */

const char *lists_label(const char *field, bool french)
{
	const ProtobufCEnumDescriptor *e = &trac__identifier_kind__descriptor;
	static const char *const of_register[][2] = {
		{ "arrived_on", N_("date of arrival") },
		{ "wiped_on", N_("date of the wipe") },
		{ "wipe_result", N_("result of the wipe") },
		{ "wiped2_on", N_("date of the second disk's wipe") },
		{ "wipe2_result", N_("result of the second disk's wipe") },
		{ "sale_kind", N_("kind of sale") },
		{ "quantity", N_("number of devices in the row") },
		{ "screen_serial", N_("serial number of a screen") },
		{ "screen_maker", N_("maker of that screen") },
		{ "screen_model", N_("model of that screen") },
		{ "status", N_("status") },
		{ "refurbished_on", N_("date of refurbishment") },
		{ "left_on", N_("date of exit") },
		{ "donor_name", N_("name of the donor") },
		{ "donor_number", N_("SIRET of the donor") },
		{ "price", N_("price in euros") },
		{ "sold_on", N_("date of sale") },
		{ "given_on", N_("date on which it was given away") },
		{ "lent_on", N_("date of the loan") },
		{ "returned_on", N_("date of return") },
		{ "recycled_on", N_("date of recycling") },
		{ "shelf", N_("shelf") },
		{ "date", N_("date") },
		{ "kind", N_("event") },
		{ "lot", N_("lot") },
		{ MAP_NOTE, N_("a private note") },
		{ "-", N_("not recorded") },
	};
	for (size_t k = 0; k < sizeof of_register / sizeof *of_register; k++) {
		if (!strcmp(field, of_register[k][0]))
			return _(of_register[k][1]);
	}
	const int kind = word_value(e, field);
	return kind > 0 ? word_label(e, kind, french) : field_label(field, french);
}

json_t *choices_of(const char *word, ...)
{
	json_t *all = json_array();
	va_list arguments;
	va_start(arguments, word);
	for (; word; word = va_arg(arguments, const char *))
		json_array_append_new(all,
				      json_pack("[s, s]", word, va_arg(arguments, const char *)));
	va_end(arguments);
	return all;
}

json_t *choices_of_enum(const ProtobufCEnumDescriptor *e, bool french)
{
	json_t *all = json_array();
	for (int n = 1; word_of(e, n, false); n++)
		json_array_append_new(all, json_pack("[s, s]", word_of(e, n, false),
						     word_label(e, n, french)));
	return all;
}

enum { CHOICE_WORD, CHOICE_LABEL };

static const char *choice_text(const json_t *choices, size_t i, size_t part)
{
	return json_string_value(json_array_get(json_array_get(choices, i), part));
}

static const char *find_label(const json_t *choices, const char *word)
{
	for (size_t i = 0; word && choice_text(choices, i, CHOICE_WORD); i++) {
		if (!strcmp(choice_text(choices, i, CHOICE_WORD), word))
			return choice_text(choices, i, CHOICE_LABEL);
	}
	return NULL;
}

static json_t *question_json(const struct list_question *q, const char *state)
{
	const char *label = find_label(q->choices, q->answer);
	return json_pack("{s:o, s:s, s:o, s:o, s:o, s:s, s:o?, s:o, s:o, s:o, s:I, s:o}", "key",
			 json_text(q->key), "state", state, "ask", json_text(q->ask), "help",
			 json_text(q->help), "subject", json_text(q->subject ? q->subject : q->ask),
			 "type", q->type ? q->type : "choice", "choices", q->choices, "proposal",
			 json_text(q->proposal), "answer", json_text(q->answer), "meaning",
			 json_text(q->meaning ? q->meaning
				   : label    ? label
					      : q->answer),
			 "count", (json_int_t)q->count, "examples", json_text(q->examples));
}

static void set_refusal(struct list_plan *plan, const struct list_question *q)
{
	fault_set(question_refusal(plan), FAULT_INPUT,
		  "the list is ambiguous. Import it in a terminal, or answer in a file for --map, "
		  "with a line such as %.100s=%s",
		  q->key, _("ANSWER"));
}

const char *question_add(struct list_plan *plan, struct list_question q)
{
	const bool is_attended = plan->request->is_attended;
	const char *line = plan_setting(plan, q.key);
	line = line ? line : fields_value(&plan->map.fixed, q.key);
	q.answer = q.answer ? q.answer : line;
	/* A mistyped answer leaves its question open. */
	if (line && *line && q.choices && !find_label(q.choices, line)
	    && plan_setting(plan, q.key)) {
		q.answer = NULL;
		q.need = NEED_ANSWER;
	}
	const bool is_open = (!q.answer || !*q.answer) && q.need == NEED_ANSWER;
	if (is_open)
		set_refusal(plan, &q);
	plan->open += is_open;
	const char *state = is_open                                            ? "open"
			    : q.answer && *q.answer                            ? "settled"
			    : !q.answer && q.need == NEED_OFFER && is_attended ? "offered"
									       : "optional";
	json_array_append_new(plan->questions, question_json(&q, state));
	return q.answer && *q.answer ? q.answer : NULL;
}

struct fault *question_refusal(struct list_plan *plan)
{
	static struct fault later;
	return plan->refusal.code ? &later : &plan->refusal;
}

struct fault *plan_warning(struct list_plan *plan)
{
	struct doubts *d = &plan->found.doubts;
	return &d->at[d->count < DOUBTS_MAX ? d->count++ : DOUBTS_MAX - 1];
}

static const char *describe_field(const char *field, const char *ask)
{
	if (field && !strcmp(field, "price"))
		return FAULT_WORDS("the prices of the sales");
	if (field && !strcmp(field, "wipe_result"))
		return FAULT_WORDS("the results of the wipes");
	if (field && !strcmp(field, "device_type"))
		return FAULT_WORDS("the types of the devices");
	if (field && !strcmp(field, "screen_serial"))
		return FAULT_WORDS("further devices");
	if (field && !strcmp(field, "department"))
		return FAULT_WORDS("where the recipients live");
	if (field && ask && !strcmp(ask, ASK_RIVAL))
		return FAULT_WORDS("what another column states in other rows");
	return FAULT_WORDS("what became of the devices");
}

void doubt_column(struct list_plan *plan, unsigned at, const char *field, const char *ask)
{
	struct buffer name = { .max = CSV_ROW_MAX };
	column_write_name(&plan->list, &plan->list.column[at], &name);
	const char *title = text_end(&name);
	fault_set(question_refusal(plan), FAULT_INPUT,
		  "the column \"%.60s\" may state %s. If it does, write %.60s -> %s in a file for "
		  "--map. Otherwise write %.60s -> - there, which ignores the column",
		  title, describe_field(field, ask), title, field ? field : _("FIELD"), title);
	buffer_clear(&name);
	plan->reading.doubt[at] = (struct column_doubt){ ask, .proposal = field };
}

bool doubt_lacking_field(struct list_plan *plan, const char *field, const char *ask)
{
	bool has_doubts = false;
	for (unsigned i = 0; i < plan->list.columns; i++) {
		struct column_doubt *d = &plan->reading.doubt[i];
		if (!d->ask && d->candidate && !strcmp(d->candidate, field))
			doubt_column(plan, i, field, ask);
		has_doubts |= d->ask != NULL;
	}
	return has_doubts;
}

json_t *lists_questions(const struct list_plan *plan)
{
	return plan->questions;
}

json_t *lists_date_question(const char *example)
{
	char ask[200];
	snprintf(ask, sizeof ask, _("In dates such as %s, which comes first?"), example);
	return question_json(
		&(struct list_question){
			MAP_DATE_ORDER, .ask = ask,
			.help = _(
				"Every date in this file is valid with either the day or the month "
				"first. Your answer also applies to later files of this kind."),
			.choices = choices_of("day-first", _("the day (French order)"),
					      "month-first", _("the month (American order)"),
					      NULL) },
		"open");
}

/* --- answers --- */

/* A choice is typed as its number, its word or its label. Returns NULL if the text is none. */
static const char *find_choice(const json_t *choices, const char *text)
{
	char *end;
	const size_t number = strtoul(text, &end, 10);
	bool is_yes;
	for (size_t i = 0; choice_text(choices, i, CHOICE_WORD); i++) {
		if (fold_is_same(text, choice_text(choices, i, CHOICE_WORD))
		    || fold_is_same(text, choice_text(choices, i, CHOICE_LABEL)))
			return choice_text(choices, i, CHOICE_WORD);
	}
	if (end > text && !*end)
		return choice_text(choices, number - 1, CHOICE_WORD);
	if (find_label(choices, "yes") && value_yes("", text, &is_yes, &(struct fault){ 0 }) == 0)
		return is_yes ? "yes" : "no";
	return NULL;
}

static int check_value(const struct kind *k, const char *field, const char *value, struct fault *f)
{
	struct draft *d = draft_create(k ? k : kind_by_name("received"));
	const int rc = draft_set(d, field, value, f);
	draft_destroy(d);
	return rc;
}

/* Accepts yes, no, or another event with its fields, such as "stocked place=shop". */
static int answer_kind(const char *typed, struct map *answers, struct fault *f)
{
	char text[ANSWER_MAX], *word;
	struct fields event = { 0 };
	bool is_yes = false;
	snprintf(text, sizeof text, "%s", typed);
	char *rest = strchr(text, '=');
	while (rest && rest > text && *rest != ' ')
		rest--;
	if (rest)
		*rest++ = '\0';
	if (fold_is_same(text, "historique"))
		return map_set(answers, "kind", KIND_REGISTER, f);
	const bool is_plain = value_yes("", text, &is_yes, &(struct fault){ 0 }) == 0
			      || title_has_word(text, " announced annonce annonces ");
	const struct kind *k = kind_by_name(!is_plain ? text
					    : is_yes  ? "received"
						      : "donation_announced");
	if (!k)
		return fault_set(
			f, FAULT_INPUT,
			"answer yes or no, or type a kind of event from trac record --help");
	int rc = fields_add(&event, "kind", k->name, f);
	while (rc == 0 && (word = strsep(&rest, " ")))
		rc = *word ? fields_add_typed(&event, k, word, f) : 0;
	for (unsigned i = 1; rc == 0 && i < event.count; i++)
		rc = check_value(k, event.at[i].name, event.at[i].value, f);
	for (unsigned i = 0; rc == 0 && i < event.count; i++)
		rc = fields_set(&answers->fixed, event.at[i].name, event.at[i].value, f);
	fields_clear(&event);
	return rc;
}

/* An arrival needs the type of its donor, and nobody should invent one. */
static int answer_unknown_donor(struct map *answers, struct fault *f)
{
	observer_explain("  %s\n", _("Without a donor, the devices are recorded as \"identified\" "
				     "(described), not as \"received\". When you know the donor, "
				     "import the list again."));
	return map_set(answers, "kind", "identified", f);
}

/* Drops the answers about the values of a field, which were given for another column. */
static void drop_values(struct fields *values, const char *field)
{
	const size_t size = strlen(field);
	for (unsigned i = values->count; i-- > 0;) {
		if (!strncmp(values->at[i].name, field, size) && values->at[i].name[size] == ':')
			fields_drop_at(values, i);
	}
}

static int answer_column(const json_t *question, const char *field, struct map *answers,
			 struct fault *f)
{
	if (strcmp(field, text_in(question, "answer")) != 0) {
		drop_values(&answers->values, text_in(question, "answer"));
		drop_values(&answers->values, field);
	}
	return map_set(answers, text_in(question, "key"), field, f);
}

static int answer_choice(const json_t *question, const char *text, struct map *answers,
			 struct fault *f)
{
	const json_t *choices = json_object_get(question, "choices");
	const char *key = text_in(question, "key"), *word = find_choice(choices, text);
	const bool is_type = !strcmp(key, "donor_type")
			     || !strncmp(key, "donor:", strlen("donor:"));
	if (is_type && find_label(choices, "unknown")
	    && (word ? !strcmp(word, "unknown") : answer_is_unknown(text)))
		return answer_unknown_donor(answers, f);
	if (!word && is_type)
		word = word_of(&trac__donor_type__descriptor,
			       word_value(&trac__donor_type__descriptor, text), false);
	if (!strncmp(key, MAP_COLUMN, strlen(MAP_COLUMN)))
		return answer_column(question, word ? word : text, answers, f);
	if (word)
		return map_set(answers, key, word, f);
	if (!strcmp(key, "kind"))
		return answer_kind(text, answers, f);
	return fault_set(f, FAULT_INPUT, "answer with a number or a word from the list");
}

/* The answer is read like a cell, and must suit the kind of event if that is known. */
static int answer_field(const char *field, const char *text, struct map *answers, struct fault *f)
{
	const char *kind = fields_value(&answers->fixed, "kind");
	const struct kind *k = kind ? kind_by_name(kind) : NULL;
	struct column c = { .holds = cell_holds(field) };
	char room[CELL_VALUE_SIZE];
	snprintf(c.is.field, sizeof c.is.field, "%s", field);
	const char *value = cell_value(&c, text, room, f);
	if (!strcmp(field, "price"))
		k = kind_by_name("made_available");
	if (!value || ((k || is_field_of_all(field)) && check_value(k, field, value, f) < 0))
		return -1;
	return map_set(answers, field, value, f);
}

int lists_answer(const char *home, const json_t *question, const char *text, struct map *answers,
		 struct fault *f)
{
	const char *key = text_in(question, "key"), *type = text_in(question, "type");
	const bool is_open = !strcmp(text_in(question, "state"), "open");
	char number[SIRET_SIZE + 1];
	int rc;
	text = *text ? text : text_in(question, "proposal");
	if (!*text && is_open)
		return fault_set(
			f, FAULT_INPUT,
			"this question needs an answer. Type ? for help, or quit to leave");
	/* An offered question is not asked again, whereas a field cannot be empty. */
	if (!*text
	    || (!is_open && answer_is_unknown(text)
		&& !find_choice(json_object_get(question, "choices"), text))) {
		fields_drop(&answers->fixed, key);
		fields_drop(&answers->values, key);
		return fields_set(&answers->settings, key, "", f) < 0 ? -1 : 0;
	}
	fields_drop(&answers->settings, key);
	if (!strcmp(type, "choice"))
		rc = answer_choice(question, text, answers, f);
	else if (!strcmp(type, "donor"))
		rc = donor_typed(home, text, number, f) < 0 ? -1 : map_set(answers, key, number, f);
	else
		rc = is_field(key) ? answer_field(key, text, answers, f)
				   : map_set(answers, key, text, f);
	return rc < 0 ? -1 : !strchr(key, ':') || !strncmp(key, MAP_COLUMN, strlen(MAP_COLUMN));
}
