/*
 * Finds the meaning of each unknown type of device in a list of any kind. It comes from the
 * mapping, from an earlier answer about that column, or from the user. The id of a row in a list of
 * events does not depend on it, so an answer records no row twice.
 *
 * Each distinct value has an entry in plan->types, with these members:
 *
 *   column, cell, count   the position of its column, its text, and the number of its rows
 *   word                  its meaning: a type, TYPE_COMPUTER, TYPE_UNKNOWN, or none
 *   is_answer             The user has stated that meaning.
 *   former                the answer that an earlier import has stored
 *   unclear               the number of its rows whose model does not show the type
 */
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/lists/internal.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"

#define FIELD "device_type"
#define TYPE_COMPUTER "computer"
#define TYPE_UNKNOWN "unknown"
#define VALUE_KEY_SIZE (TEXT_MAX + 16)
/* Further values are treated as if they had no answer. */
#define VALUES_MAX 2000
/* A column with more unknown values probably has models. */
#define MANY_VALUES 20
/* The rows in which the other columns are searched for types. */
#define SAMPLE_ROWS 200

static const ProtobufCEnumDescriptor *const types = &trac__device_type__descriptor;

/* Returns the type that a text names, or 0. */
static int type_of(const char *text)
{
	const int type = text ? word_value(types, cell_word(FIELD, text)) : 0;
	return type > 0 ? type : 0;
}

/* Returns the type in a text such as « Tour HP ProDesk 400 », whose first words name it, or 0. */
static int type_of_description(const char *text)
{
	char words[TEXT_MAX + 1], next[32];
	for (const char *at = text; (at = strchr(at, ' ')); at++) {
		snprintf(words, sizeof words, "%.*s", (int)(at - text), text);
		snprintf(next, sizeof next, "%.*s", (int)strcspn(at + 1, " "), at + 1);
		/* « Portable Samsung » may be a phone. */
		if (type_of(words) && cell_word("maker", next) != next
		    && !(title_equal(words, "portable")
			 && cell_answer("is_phone_maker", next) == ANSWER_YES))
			return type_of(words);
	}
	return 0;
}

static bool is_computer(const char *text)
{
	return cell_word("is_computer", text) != text;
}

static bool has_types(const struct column *c)
{
	return !strcmp(c->is.field, FIELD);
}

/* Returns true for a cell that states nothing, so that the model decides. */
static bool is_empty(const char *text)
{
	/* A short text is no identifier either, but may be an abbreviation. */
	return !*text || cell_is_unknown(text) || cell_is_error(text)
	       || (strlen(text) > 3 && !type_of(text)
		   && ident_of(TRAC__IDENTIFIER_KIND__LABEL, text, "").junk);
}

static const char *make_key(unsigned column, const char *cell, char key[VALUE_KEY_SIZE])
{
	const size_t size = (size_t)snprintf(key, VALUE_KEY_SIZE, "%u:", column);
	spelling_normalise(cell, key + size, VALUE_KEY_SIZE - size);
	return key;
}

/* --- collecting --- */

/* Returns true if another column of the current row has that type. */
static bool is_stated_elsewhere(const struct list *l, unsigned column, int type)
{
	for (unsigned i = 0; i < l->columns; i++) {
		if (i != column && has_types(&l->column[i]) && type_of(list_text(l, i)) == type)
			return true;
	}
	return false;
}

static void count_cell(struct list_plan *plan, unsigned column)
{
	const struct list *l = &plan->list;
	char copy[TEXT_MAX + 1], key[VALUE_KEY_SIZE];
	snprintf(copy, sizeof copy, "%s", list_text(l, column));
	const char *cell = cell_text(&l->column[column], copy);
	json_t *entry = json_object_get(plan->types, make_key(column, cell, key));
	if (!entry && !is_empty(cell) && !cell_is_ditto(cell)
	    && json_object_size(plan->types) < VALUES_MAX) {
		entry = json_pack("{s:i, s:o, s:i, s:i, s:i}", "column", (int)column, "cell",
				  json_text(cell), "type", type_of(cell), "count", 0, "unclear", 0);
		json_object_set_new_nocheck(plan->types, key, entry);
	}
	if (!entry)
		return;
	const int type = (int)number_in(entry, "type");
	const struct column *models = type ? NULL : list_column(l, "model");
	const char *model = models ? list_text(l, (unsigned)(models - l->column)) : "";
	json_integer_set(json_object_get(entry, "count"),
			 (json_int_t)number_in(entry, "count") + 1);
	if (!type && !found_type("", model))
		json_integer_set(json_object_get(entry, "unclear"),
				 (json_int_t)number_in(entry, "unclear") + 1);
	if (type && !is_stated_elsewhere(l, column, type))
		plan->reading.has_own_types[column] = true;
}

/* Returns true for a known type, and for a text such as « Ordi portable », but not « PC 12 ». */
static bool looks_like_type(const char *text)
{
	char word[16];
	snprintf(word, sizeof word, "%.*s", (int)strcspn(text, " "), text);
	return *text && !strpbrk(text, "0123456789") && (type_of(text) || is_computer(word));
}

void types_count_row(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	for (unsigned i = 0; i < l->columns; i++) {
		if (has_types(&l->column[i]))
			count_cell(plan, i);
		else if (l->column[i].rows <= SAMPLE_ROWS)
			plan->reading.like_types[i] += looks_like_type(list_text(l, i));
	}
}

/* --- meanings --- */

/* Returns the meaning that an answer names, or NULL. */
static const char *parse_answer(const char *text)
{
	if (type_of(text))
		return word_of(types, type_of(text), false);
	if (is_computer(text))
		return TYPE_COMPUTER;
	return cell_is_unknown(text) ? TYPE_UNKNOWN : NULL;
}

/* A line for this very spelling wins over one that differs in accents or punctuation. */
static const char *find_mapped(struct list_plan *plan, const char *cell)
{
	const struct fields *lines = &plan->map.values;
	const struct field *found = NULL;
	char key[SHOWN_KEY_SIZE], wanted[VALUE_KEY_SIZE], own[VALUE_KEY_SIZE];
	make_key(0, spelling_make_key(FIELD, cell, key), wanted);
	for (const struct field *line = lines->at; line < lines->at + lines->count; line++) {
		if (parse_answer(line->value)
		    && (!strcmp(make_key(0, line->name, own), wanted)
			|| (!found && title_equal(line->name, key))))
			found = line;
	}
	return found ? parse_answer(plan_use_line(plan, found)) : NULL;
}

static const struct column *column_of(const struct list_plan *plan, const json_t *entry)
{
	return &plan->list.column[number_in(entry, "column")];
}

static const char *make_stored_key(const struct list_plan *plan, const json_t *entry,
				   char hex[2 * HASH_SIZE + 1])
{
	char key[VALUE_KEY_SIZE];
	return memory_make_value_key(plan, column_of(plan, entry)->title,
				     make_key(0, text_in(entry, "cell"), key), hex);
}

static void find_meaning(struct list_plan *plan, struct private_db *db, json_t *entry)
{
	const char *cell = text_in(entry, "cell");
	struct buffer saved = { .max = ANSWER_MAX };
	char hex[2 * HASH_SIZE + 1];
	/* After a failure, the question is asked again. */
	if (db)
		saved_answers_get(db, SAVED_MEANING, make_stored_key(plan, entry, hex), &saved,
				  &(struct fault){ 0 });
	const char *former = saved.used ? parse_answer(text_end(&saved)) : NULL;
	const char *answer = find_mapped(plan, cell);
	answer = answer ? answer : former;
	const char *word = answer ? answer : parse_answer(cell);
	/* « Ordinateur » is a question unless a model shows which. */
	if (!answer && is_computer(cell)
	    && number_in(entry, "unclear") == number_in(entry, "count"))
		word = NULL;
	word = word ? word : word_of(types, type_of_description(cell), false);
	json_object_update_new(entry, json_pack("{s:s?, s:b, s:s?}", "word", word, "is_answer",
						answer != NULL, "former", former));
	buffer_clear(&saved);
}

static bool is_answer(const json_t *entry)
{
	return json_is_true(json_object_get(entry, "is_answer"));
}

static bool means(const json_t *entry, const char *word)
{
	return !strcmp(text_in(entry, "word"), word);
}

/* Returns true if the value is read as it is written. A row may also be of a loose disk. */
static bool is_known(const json_t *entry)
{
	return !is_answer(entry)
	       && (number_in(entry, "type") || cell_is_disk_type(text_in(entry, "cell")));
}

/* --- questions --- */

static void ask(struct list_plan *plan, const json_t *entry)
{
	const char *cell = text_in(entry, "cell"), *word = text_in(entry, "word");
	const bool french = plan->request->french;
	char key[SHOWN_KEY_SIZE], text[3 * TEXT_MAX], subject[2 * TEXT_MAX];
	json_t *choices = choices_of_enum(types, french);
	json_array_append_new(choices, json_pack("[s, s]", TYPE_COMPUTER,
						 _("a computer; the model says which")));
	json_array_append_new(choices, json_pack("[s, s]", TYPE_UNKNOWN, _("not known yet")));
	snprintf(text, sizeof text, "%s %s", _("What type of device is this?"), cell);
	snprintf(subject, sizeof subject, "%s%s%s", lists_label(FIELD, french), _(": "), cell);
	question_add(
		plan,
		(struct list_question){
			spelling_make_key(FIELD, cell, key), NEED_ANSWER, text,
			_("Your answer applies to all rows with this value, also in later imports."),
			subject, .choices = choices, .answer = *word ? word : NULL,
			.count = (unsigned)number_in(entry, "count") });
}

static void warn(struct list_plan *plan, const json_t *entry)
{
	const char *cell = text_in(entry, "cell");
	const uint64_t unclear = means(entry, TYPE_COMPUTER) ? number_in(entry, "unclear") : 0;
	if (unclear)
		fault_set(
			plan_warning(plan), FAULT_INPUT,
			"rows with the type \"%s\" whose model does not show which computer it is: "
			"%u. A device without a type does not count in the FNE indicator. Write "
			"\"laptop\" or \"desktop\" in these cells",
			quote_text(cell).text, (unsigned)unclear);
}

/* Asks about a second column of types if the one that is read lacks some of them. */
static void doubt_second_columns(struct list_plan *plan, const struct column *read)
{
	for (unsigned i = 0; !read->is.is_mapped && i < plan->list.columns; i++) {
		if (plan->list.column[i].passed == PASSED_TWICE && plan->reading.has_own_types[i])
			doubt_column(plan, i, FIELD, ASK_RIVAL);
	}
}

/* Asks about an unread column that seems to have the types, which the models would overrule. */
static void doubt_unread_columns(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	const struct kind *k = list_kind(l);
	if (list_fixed(l, FIELD) || !(plan->reading.is_register || (k && cell_rule(k, FIELD))))
		return;
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		const unsigned like = plan->reading.like_types[i];
		/* The title « Nature » is also the name of a field of losses and transfers. */
		const bool is_unread = c->passed == PASSED_UNKNOWN || c->passed == PASSED_TWICE
				       || !strcmp(c->is.field, "nature");
		if (is_unread && !c->is.is_mapped && like
		    && 3 * like >= (c->rows < SAMPLE_ROWS ? c->rows : SAMPLE_ROWS))
			doubt_column(plan, i, FIELD,
				     N_("This column may have the types of the devices. What does "
					"it contain?"));
	}
}

void types_plan(struct list_plan *plan)
{
	const struct column *read = list_column(&plan->list, FIELD);
	unsigned unknown = 0, asked = 0;
	const char *key;
	json_t *entry;
	if (!read) {
		doubt_unread_columns(plan);
		return;
	}
	doubt_second_columns(plan, read);
	struct private_db *db = private_open(plan->request->home, PRIVATE_READ,
					     &(struct fault){ 0 });
	json_object_foreach(plan->types, key, entry)
	{
		if (column_of(plan, entry)->passed)
			continue;
		find_meaning(plan, db, entry);
		unknown += means(entry, "") && !is_known(entry);
	}
	private_close(db);
	if (unknown > MANY_VALUES && !read->is.is_mapped) {
		doubt_column(plan, (unsigned)(read - plan->list.column), FIELD,
			     N_("This column has many unknown types. What does it contain?"));
		return;
	}
	json_object_foreach(plan->types, key, entry)
	{
		if (column_of(plan, entry)->passed || is_known(entry)
		    || (!is_answer(entry) && type_of_description(text_in(entry, "cell"))))
			continue;
		warn(plan, entry);
		asked += means(entry, "");
		if (!means(entry, "") || asked <= VALUES_SHOWN_MAX)
			ask(plan, entry);
	}
}

void types_store(const struct list_plan *plan)
{
	char hex[2 * HASH_SIZE + 1];
	const char *key;
	json_t *entry;
	json_object_foreach(plan->types, key, entry)
	{
		if (is_answer(entry) && !means(entry, text_in(entry, "former")))
			answer_save(plan->request->home, SAVED_MEANING,
				    make_stored_key(plan, entry, hex), text_in(entry, "word"),
				    &(struct fault){ 0 });
	}
}

/* --- the current row --- */

/* Returns true if the row's type is not read as it is written. Its entry is NULL beyond
 * VALUES_MAX. */
static bool find_unknown_word(const struct list_plan *plan, const json_t **entry)
{
	const struct list *l = &plan->list;
	char key[VALUE_KEY_SIZE];
	*entry = NULL;
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (c->passed || !has_types(c))
			continue;
		*entry = json_object_get(plan->types, make_key(i, c->last, key));
		if (*entry)
			return !is_known(*entry);
		if (!is_empty(c->last) && !type_of(c->last))
			return true;
	}
	return false;
}

bool types_has_unknown_word(const struct list_plan *plan)
{
	const json_t *entry;
	return find_unknown_word(plan, &entry);
}

bool types_lacks_answer(const struct list_plan *plan)
{
	const json_t *entry;
	return find_unknown_word(plan, &entry) && (means(entry, "") || means(entry, TYPE_UNKNOWN));
}

const char *row_guess_type(const struct fields *row)
{
	const char *stated = fields_value(row, FIELD), *model = fields_value(row, "model");
	if (stated || !model)
		return stated;
	const int type = type_of_description(model);
	return word_of(types, type ? type : (int)found_type("", model), false);
}

int row_take_type(const struct list_plan *plan, struct fields *row, struct fault *f)
{
	const json_t *entry;
	if (find_unknown_word(plan, &entry)) {
		if (means(entry, ""))
			return 0;
		if (!fields_value(row, "model") && type_of_description(text_in(entry, "cell"))
		    && fields_add(row, "model", text_in(entry, "cell"), f) < 0)
			return -1;
		/* Only an answer overrides a type that the mapping gives to all rows. */
		if (is_answer(entry) || !type_of(fields_value(row, FIELD)))
			fields_drop(row, FIELD);
		if (!means(entry, TYPE_COMPUTER))
			return means(entry, TYPE_UNKNOWN)
				       ? 0
				       : fields_add(row, FIELD, text_in(entry, "word"), f);
	}
	return fields_value(row, FIELD) ? 0 : fields_say(row, f, FIELD, row_guess_type(row), NULL);
}

/* --- correcting a list of events; a register edits all its fields by itself --- */

/* Returns a bit for each type that an import without the present answers has given to the row. */
static unsigned find_former_types(const struct list_plan *plan, const json_t *entry,
				  const struct fields *row)
{
	const struct list *l = &plan->list;
	const char *model = fields_value(row, "model");
	if (!is_answer(entry) && !list_column(l, FIELD)->is.is_mapped)
		return 0;
	unsigned bits = 1u | 1u << found_type("", model ? model : "")
			| 1u << type_of(text_in(entry, "former"));
	for (unsigned i = 0; i < l->columns; i++)
		bits |= has_types(&l->column[i]) ? 1u << type_of(l->column[i].last) : 0;
	return bits;
}

/* An edit of the device and a list of its disks repeat the type. An inventory has seen it. */
static bool may_have_listed_type(const struct list_plan *plan, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	return line_stands(line) && !strcmp(line->input->author, plan->batch->member)
	       && !e->n_attachment
	       && (e->body_case == TRAC__EVENT__BODY_RECEIVED
		   || e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
		   || (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && event_device_type(e)));
}

static bool has_had_type(const struct list_plan *plan, const struct life *life, int type)
{
	for (const struct life_line *line = life->line; line < life->line + life->line_count;
	     line++) {
		const Trac__Event *e = line->input->event;
		/* A list of disks has the type "other" if it has none. */
		const bool is_placeholder = type == TRAC__DEVICE_TYPE__DEVICE_OTHER
					    && e->body_case == TRAC__EVENT__BODY_IDENTIFIED;
		if ((int)event_device_type(e) == type && !is_placeholder && !e->n_attachment
		    && !strcmp(line->input->author, plan->batch->member))
			return true;
	}
	return false;
}

static int correct_device(struct list_plan *plan, struct copies *copies, const struct life *life,
			  const char *type, unsigned former, struct fault *f)
{
	struct field change = { FIELD, (char *)type };
	const struct amendment a = { .changes = &(struct fields){ .count = 1, .at = &change } };
	bool is_corrected = false;
	for (const struct life_line *line = life->line; line < life->line + life->line_count;
	     line++) {
		const Trac__Event *e = line->input->event;
		if (!may_have_listed_type(plan, line) || !(former >> event_device_type(e) & 1))
			continue;
		is_corrected = true;
		if (batch_reserve(plan->batch, 2, f) < 0
		    || batch_cite(plan->batch, line->input, f) < 0
		    || copies_add(copies, e, &a, f) < 0)
			return -1;
	}
	plan->count.retyped += is_corrected;
	return 0;
}

static int correct_row(struct list_plan *plan, struct copies *copies, struct fields *row,
		       struct fault *f)
{
	struct view v = { 0 };
	const json_t *entry;
	row_make_plain(row);
	find_unknown_word(plan, &entry);
	const unsigned former = find_former_types(plan, entry, row);
	const bool has_new_answer = is_answer(entry) && *text_in(entry, "former")
				    && !means(entry, text_in(entry, "former"));
	if (row_take_type(plan, row, f) < 0 || lists_take_imeis(&plan->list, row, f) < 0)
		return -1;
	const int type = type_of(fields_value(row, FIELD));
	const char *name = fields_device(row);
	if (!former || !type || !name)
		return 0;
	int rc = batch_look_fields(plan->batch, row, name, &v, f);
	const struct life *life = rc == 0 ? life_of_fields(&v.lives, row, name) : NULL;
	/* An answer applies once, so that a later edit or undo stays. */
	if (life && (has_new_answer || plan->option.again || !has_had_type(plan, life, type)))
		rc = correct_device(plan, copies, life, word_of(types, type, false),
				    former & ~(1u << type), f);
	view_clear(&v);
	return rc;
}

static bool has_answers(const struct list_plan *plan)
{
	const struct column *read = list_column(&plan->list, FIELD);
	const char *key;
	json_t *entry;
	json_object_foreach(plan->types, key, entry)
	{
		if (is_answer(entry))
			return true;
	}
	return read && read->is.is_mapped;
}

int types_correct(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	struct copies copies = { .batch = plan->batch };
	if (!has_answers(plan))
		return 0;
	if (q->connect(q->context, f) < 0)
		return -1;
	random_event_id(clock_now_ms(), copies.edit);
	int rc = known_announce(plan, f) < 0 ? -1 : list_again(&plan->list, f);
	for (int got = 1; rc == 0 && got != 0;) {
		struct fields row = { 0 };
		got = list_next(&plan->list, &row, f);
		if (got > 0)
			rc = correct_row(plan, &copies, &row, f);
		else if (got < 0 && f->code != FAULT_INPUT)
			rc = -1;
		fields_clear(&row);
	}
	plan->count.retyping = 2 * copies.count;
	return rc < 0 ? rc : batch_send(plan->batch, f);
}
