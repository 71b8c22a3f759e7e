/* Reads the words of a statement. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/base/shell.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/ident/form.h"
#include "proto/input/value.h"

/* --- fields --- */

static bool is_among(const char *name, const char *list)
{
	char one[FIELD_NAME_SIZE];
	while (synonym_next(&list, one)) {
		if (!strcmp(name, one))
			return true;
	}
	return false;
}

static const ProtobufCFieldDescriptor *find_field(const struct kind *k, const char *name)
{
	const char *own = value_own_field(name);
	return form_field(k, own ? own : name);
}

/* Returns the list of values of a field, or NULL. */
static const ProtobufCEnumDescriptor *find_values(const struct kind *k, const char *name)
{
	const ProtobufCFieldDescriptor *d = form_field(k, name);
	if (k->tag == TRAC__EVENT__BODY_TESTED && !strcmp(name, "result"))
		return &trac__outcome__descriptor;
	return d && d->type == PROTOBUF_C_TYPE_ENUM ? d->descriptor : NULL;
}

bool statement_is_result(const char *name)
{
	return !strcmp(synonym_find("field", NULL, name).meaning, "result");
}

static bool is_confirmation(const char *name)
{
	return !strcmp(name, FIELD_CONFIRM) || !strcmp(name, "confirmer");
}

bool statement_is_field(const char *name)
{
	char field[FIELD_NAME_SIZE], ignored[FIELD_NAME_SIZE];
	if (strlen(name) >= sizeof field)
		return false;
	if (is_confirmation(name) || *synonym_find("field", NULL, name).meaning
	    || word_is(name, STATED_DISK) || word_is(name, ANSWER_OLD_DISK))
		return true;
	if (field_typed(NULL, name, field, &(struct fault){ 0 }) < 0)
		return true; /* The name fits two fields. */
	field[strcspn(field, ".")] = '\0';
	return vocabulary_name(field, ignored);
}

/* Replaces the name with that of the field that it stands for with this value. Returns the field
 * that the name implies, as FIELD=VALUE, or "". */
static const char *resolve_synonym(const struct action *s, char name[FIELD_NAME_SIZE],
				   const char *value)
{
	struct synonym synonym = synonym_find("field", s->kind->name, name);
	const bool is_own = find_field(s->kind, name) || !strcmp(name, "beneficiary");
	char field[FIELD_NAME_SIZE];
	while (synonym_next(&synonym.meaning, field)) {
		const ProtobufCEnumDescriptor *values = find_values(s->kind, field);
		/* Only a listed value moves from one field of the event to another. */
		if (is_own && (!values || fields_value(&s->fields, field)))
			continue;
		/* The last field takes an unknown value, so that the error lists its values. */
		if (values && (is_own || *synonym.meaning) && !synonym_value(values, value))
			continue;
		memcpy(name, field, sizeof field);
		return synonym.implied;
	}
	return "";
}

/* Returns the list to which a field belongs, and writes its name there. */
static struct fields *find_destination(struct action *s, char name[FIELD_NAME_SIZE])
{
	const struct kind *description = kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	char described[FIELD_NAME_SIZE];
	if (find_field(s->kind, name))
		return &s->fields;
	if (!strcmp(name, STATED_DEVICE))
		return &s->devices;
	if (is_among(name, STATED_NOTE "," ANSWER_SHELF "," ANSWER_DUE))
		return &s->private;
	if (s->kind->tag == TRAC__EVENT__BODY_RECEIVED
	    && is_among(name, ANSWER_DISK_COUNT ",disques"))
		return &s->inventory;
	if (word_is(name, "grade")) {
		snprintf(name, FIELD_NAME_SIZE, "grade");
		return &s->grade;
	}
	if (field_typed(description, name, described, &(struct fault){ 0 }) < 0
	    || !is_among(described, "device_type,model,year,cpu,memory,memory_bytes"))
		return &s->fields;
	memcpy(name, described, sizeof described);
	return &s->description;
}

static int add_implied_word(struct action *s, const char *word, struct fault *f)
{
	return *word ? fields_add_typed(&s->fields, s->kind, word, f) : 0;
}

/* Returns true for a function of a device in a test, or for several with commas between them. */
static bool is_tested_function(const struct action *s, const char *list)
{
	char one[FIELD_NAME_SIZE];
	bool is_function = s->kind->tag == TRAC__EVENT__BODY_TESTED && *list;
	while (is_function && synonym_next(&list, one))
		is_function = synonym_value(&trac__function__descriptor, one);
	return is_function;
}

/* "broken" is a name of the field of failed functions, and "ko" is an outcome. */
static bool says_failed(const char *word)
{
	const char *outcome = synonym_value(&trac__outcome__descriptor, word);
	return (outcome
		&& word_value(&trac__outcome__descriptor, outcome) == TRAC__OUTCOME__FAILURE)
	       || !strcmp(synonym_find("field", "tested", word).meaning, STATED_FAILED);
}

int action_add_field(struct action *s, const char *typed, const char *value, struct fault *f)
{
	char name[FIELD_NAME_SIZE], size[VALUE_OWN_SIZE];
	if (strlen(typed) >= sizeof name)
		return fault_set(f, FAULT_USAGE, "unknown field \"%s\": the name is too long",
				 quote_text(typed).text);
	if (is_confirmation(typed))
		return warnings_read_codes(value, &s->confirmed, f);
	if (!strcmp(typed, FIELD_REMARK))
		return fields_add(&s->fields, typed, value, f);
	/* keyboard=failed means failed=keyboard. */
	if (is_tested_function(s, typed) && says_failed(value))
		return fields_add(&s->fields, STATED_FAILED, typed, f);
	if (is_tested_function(s, typed) && synonym_value(&trac__outcome__descriptor, value))
		return fault_set(
			f, FAULT_INPUT,
			"a test has no field \"%s\". Name only the functions that do not work, as in "
			"failed=keyboard,battery, or write passed if everything works",
			quote_text(typed).text);
	if (field_typed(s->kind, typed, name, f) < 0)
		return -1;
	const char *implied = resolve_synonym(s, name, value);
	const ProtobufCEnumDescriptor *values = find_values(s->kind, name);
	if (values && synonym_value(values, value))
		value = synonym_value(values, value);
	if (*implied && !strcmp(name, "after_bytes")) {
		if (value_own(typed, "memory_bytes", value, size, f) < 0)
			return -1;
		value = size;
	}
	if (!strcmp(name, STATED_UNIT_PRICE)) {
		s->has_unit_price = true;
		snprintf(name, sizeof name, "price");
	}
	struct fields *to = find_destination(s, name);
	if (to == &s->private && fields_value(to, name))
		return fault_set(f, FAULT_INPUT,
				 "%1s is given twice, as \"%s\" and \"%s\". Remove one of them",
				 name, quote_text(fields_value(to, name)).text,
				 quote_text(value).text);
	if (fields_add(to, name, value, f) < 0)
		return -1;
	return add_implied_word(s, implied, f);
}

/* --- the whole statement --- */

static int begin(struct action *s, const char *word, struct fault *f)
{
	s->source = FROM_WORDS;
	s->kind = statement_find_kind(word, &s->type, f);
	if (!s->kind)
		return -1;
	snprintf(s->word, sizeof s->word, "%s", word);
	if (get_u64(s->id))
		household_id(s->kind, s->id);
	return fields_add(&s->fields, "kind", kind_by_name(word) ? word : s->kind->name, f);
}

static bool is_variant(const struct action_type *action, int value)
{
	return (action->id == ACTION_PASSED_ON && value == TRAC__RECIPIENT_TYPE__PUBLIC_BODY)
	       || (action->id == ACTION_SOLD && value == TRAC__MODE__MARKET_SALE);
}

/* Adds the field that distinguishes the action from the others of its kind. */
static int add_action_field(struct action *s, struct fault *f)
{
	const struct action_type *action = s->type;
	if (!action || !action->field)
		return 0;
	const ProtobufCEnumDescriptor *values = find_values(s->kind, action->field);
	const char *typed = fields_value(&s->fields, action->field);
	if (!typed)
		return fields_add(&s->fields, action->field, action->word, f);
	const int value = values ? word_value(values, typed) : 0;
	if (values && (value == word_value(values, action->word) || is_variant(action, value)))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "\"%s\" already means %1s=%1s. Remove that field, or write %1s in "
			 "place of the action",
			 s->word, action->field, action->word, s->kind->name);
}

/* Refuses a field that identifies one item, or that could be meant for each device or for all. */
static int check_shared_field(const struct action *s, const char *name, struct fault *f)
{
	const char *field = value_own_field(name) ? value_own_field(name) : name;
	if (!strcmp(field, "price_cents") && !s->has_unit_price)
		return fault_set(f, FAULT_INPUT,
				 "the price could be that of each device or of all. Write "
				 "unit_price= for the price of each");
	if (word_value(&trac__identifier_kind__descriptor, name) > 0 || strstr(name, ".serial")
	    || is_among(field, "medium,medium.wwn,old_disk,installed,removed,recovered,seen,"
			       "beneficiary,need,weight_grams,cost_cents,amount_cents,minutes"))
		return fault_set(f, FAULT_INPUT,
				 "%1s cannot apply to several devices. Record each one separately",
				 name);
	return 0;
}

static int finish(struct action *s, struct fault *f)
{
	/* Two serial numbers would merge two devices. */
	if (s->devices.count && fields_value(&s->fields, "serial"))
		return fault_set(f, FAULT_USAGE, "\"%s\" is not FIELD=VALUE",
				 quote_text(s->devices.at->value).text);
	if (s->devices.count > STATED_DEVICES_MAX)
		return fault_set(
			f, FAULT_LIMIT,
			"at most %d devices can be handled at once. Split them into smaller "
			"groups",
			STATED_DEVICES_MAX);
	for (unsigned i = 0; s->devices.count > 1 && i < s->fields.count; i++) {
		if (check_shared_field(s, s->fields.at[i].name, f) < 0)
			return -1;
	}
	if (add_implied_word(s, synonym_find("action", NULL, s->word).implied, f) < 0)
		return -1;
	return add_action_field(s, f);
}

static bool is_named(const struct action *s, const char *typed, const char *field)
{
	char name[FIELD_NAME_SIZE];
	return strlen(typed) < sizeof name
	       && field_typed(s->kind, typed, name, &(struct fault){ 0 }) == 0
	       && !strcmp(name, field);
}

/* Beside a type of donor, the donor is a name even if it is a listed word, such as "mairie". */
static int add_all(struct action *s, const struct fields *all, const char *except, struct fault *f)
{
	bool has_donor_type = false;
	int rc = 0;
	for (unsigned i = 0; i < all->count; i++)
		has_donor_type |= is_named(s, all->at[i].name, "donor_type");
	for (unsigned i = 0; rc == 0 && i < all->count; i++) {
		const struct field *one = &all->at[i];
		if (has_donor_type && is_named(s, one->name, "donor"))
			rc = fields_add(&s->fields, "donor", one->value, f);
		else if (strcmp(one->name, except) != 0)
			rc = action_add_field(s, one->name, one->value, f);
	}
	return rc < 0 ? -1 : finish(s, f);
}

/* An action implies its success only if the source has no place for a result. */
static int check_result(const struct action *s, const struct fields *empty, struct fault *f)
{
	const char *result = fields_value(&s->fields, "result");
	bool has_place = result;
	if (!find_field(s->kind, "result") || (result && result[strspn(result, " ")]))
		return 0;
	for (unsigned i = 0; empty && i < empty->count; i++)
		has_place |= statement_is_result(empty->at[i].name);
	if (!has_place)
		return 0;
	fault_set(f, FAULT_INPUT,
		  "%1s is empty, and only a stated success counts. Write success or failure",
		  "result");
	return fault_add_cause(f, CAUSE_EMPTY_RESULT);
}

const char *statement_action_key(const struct fields *fields)
{
	return fields_value(fields, "kind") ? "kind" : "action";
}

int action_read_fields(struct action *s, const struct fields *fields, struct fault *f)
{
	const char *key = statement_action_key(fields);
	if (!fields_value(fields, key))
		return fault_set(f, FAULT_INPUT,
				 "the event's kind is missing: add the field \"kind\". Run trac "
				 "record --help for the kinds of events");
	if (begin(s, fields_value(fields, key), f) < 0 || add_all(s, fields, key, f) < 0)
		return -1;
	if (s->devices.count > 1)
		return fault_set(f, FAULT_INPUT,
				 "%1s cannot apply to several devices. Record each one separately",
				 key);
	return check_result(s, fields->empty, f);
}

struct action action_from_dialogue(const struct fields *answers, unsigned line)
{
	return (struct action){ FROM_DIALOGUE, action_of_event(answers), *answers, .line = line,
				.kind = kind_by_name(fields_value(answers, "kind")) };
}

int action_count_row(struct hashtable *devices, const struct fields *row, struct fault *f)
{
	char device[TEXT_MAX + 1];
	unsigned count = 0;
	if (!recording_find_device(row, device))
		return 0;
	hashtable_add(devices, hash_text(device));
	for (uint32_t i = devices->count - 1; i != HASHTABLE_END; i = hashtable_next(devices, i))
		count++;
	if (count <= DEVICE_ACTIONS_MAX)
		return 0;
	return fault_set(f, FAULT_LIMIT,
			 "the device %s has more than %d events in this list. Check whether its "
			 "number was copied down a column",
			 device, DEVICE_ACTIONS_MAX);
}

void action_clear(struct action *s)
{
	fields_clear(&s->devices);
	fields_clear(&s->fields);
	fields_clear(&s->description);
	fields_clear(&s->grade);
	fields_clear(&s->inventory);
	fields_clear(&s->private);
}

/* --- the words of a command --- */

const char *statement_placeholder(const char *field, char out[FIELD_NAME_SIZE])
{
	const char *dot = strrchr(field, '.');
	struct buffer capitals = { .max = FIELD_NAME_SIZE };
	text_capitals(&capitals, dot ? dot + 1 : field);
	snprintf(out, FIELD_NAME_SIZE, "%s", text_end(&capitals));
	buffer_clear(&capitals);
	return out;
}

/* Refuses a command that was pasted from an error or from the help, and not completed. */
static int check_placeholder(const char *field, const char *value, struct fault *f)
{
	char placeholder[FIELD_NAME_SIZE];
	const bool is_workshop = is_among(field, "to,vers") && is_among(value, "WORKSHOP,ATELIER");
	if (is_workshop || (!*field && is_among(value, "DEVICE,APPAREIL,OUTCOME,RÉSULTAT"))
	    || (*value && !strcmp(value, statement_placeholder(field, placeholder))))
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is a placeholder. Replace it with the true value",
				 quote_text(value).text);
	return 0;
}

unsigned statement_find_listing(const struct kind *k, const char *value, const char *field[2])
{
	unsigned count = 0;
	*field = "result";
	if (find_values(k, *field) && synonym_value(&trac__outcome__descriptor, value))
		return 1;
	for (const struct field_rule *r = k->field; r->name && count < 2; r++) {
		const char *name = strcmp(r->name, "medium") ? r->name : "medium.type";
		const ProtobufCEnumDescriptor *values = find_values(k, name);
		if (values && synonym_value(values, value))
			field[count++] = name;
	}
	return count;
}

const char *statement_find_device_field(const char *word)
{
	if (synonym_value(&trac__device_type__descriptor, word))
		return "type";
	return !strpbrk(word, "0123456789") && form_maker_known(word) ? "maker" : NULL;
}

/* Refuses a word without a field, and names the fields that it may be a value of. */
static int refuse_bare_word(const struct action *s, const char *word, bool follows_text,
			    struct fault *f)
{
	const char *field[2] = { 0 };
	if (is_tested_function(s, word) && !follows_text)
		return fault_set(
			f, FAULT_USAGE,
			"\"%s\" is not FIELD=VALUE. If it does not work, write %s. If everything "
			"works, write only passed",
			quote_text(word).text, shell_command("failed=%s", word).text);
	if (!statement_find_listing(s->kind, word, field) || !strcmp(*field, "device_type"))
		*field = statement_find_device_field(word);
	if (!*field && strchr(word, ' ')) {
		field[0] = "model";
		field[1] = STATED_NOTE;
	}
	if (*field && follows_text && !strchr(word, ' '))
		return fault_set(
			f, FAULT_USAGE,
			"\"%s\" is not FIELD=VALUE. Put quotes around a value with spaces, or write %s",
			quote_text(word).text, shell_command("%s=%s", *field, word).text);
	if (field[1])
		return fault_set(f, FAULT_USAGE,
				 "\"%s\" is not FIELD=VALUE. Did you mean %s or %s?",
				 quote_text(word).text, shell_command("%s=%s", field[0], word).text,
				 shell_command("%s=%s", field[1], word).text);
	if (*field)
		return fault_set(f, FAULT_USAGE, "\"%s\" is not FIELD=VALUE. Did you mean %s?",
				 quote_text(word).text, shell_command("%s=%s", *field, word).text);
	return fault_set(f, FAULT_USAGE,
			 "\"%s\" is not FIELD=VALUE. Put quotes around a value with spaces, and "
			 "write devices and outcomes before the first field",
			 quote_text(word).text);
}

/* A word that follows a free text may be the rest of that text, so it is never interpreted.
 * `has_failed`: a word of the command says that the action failed. */
static int name_bare_word(const struct action *s, const char *word, const char *last_field,
			  bool has_failed, struct fields *out, struct fault *f)
{
	const char *field[2];
	const unsigned listings = statement_find_listing(s->kind, word, field);
	if (*last_field && !find_values(s->kind, last_field))
		return refuse_bare_word(s, word, true, f);
	if (listings == 1)
		return fields_add(out, *field, word, f);
	if (s->kind->tag == TRAC__EVENT__BODY_TESTED && says_failed(word))
		return fields_add(out, "result", "failure", f);
	if (is_tested_function(s, word) && has_failed)
		return fields_add(out, STATED_FAILED, word, f);
	if (listings || *last_field || is_tested_function(s, word)
	    || statement_find_device_field(word))
		return refuse_bare_word(s, word, false, f);
	return fields_add_text(out, STATED_DEVICE, word, f);
}

int action_read_words(struct action *s, const char *action, char *const *words, int count,
		      struct fault *f)
{
	char name[FIELD_NAME_SIZE + 1];
	const char *last_field = "";
	struct fields named = { 0 };
	bool has_failed = false;
	for (int i = 0; i < count; i++)
		has_failed |= says_failed(words[i]);
	int rc = begin(s, action, f);
	for (int i = 0; rc == 0 && i < count; i++) {
		const char *equals = strchr(words[i], '=');
		snprintf(name, sizeof name, "%.*s", equals ? (int)(equals - words[i]) : 0,
			 words[i]);
		if (check_placeholder(name, equals ? equals + 1 : words[i], f) < 0)
			rc = -1;
		else if (!equals)
			rc = name_bare_word(s, words[i], last_field, has_failed, &named, f);
		else if ((rc = fields_add_typed(&named, s->kind, words[i], f)) == 0)
			last_field = named.at[named.count - 1].name;
	}
	if (rc == 0)
		rc = add_all(s, &named, "", f);
	fields_clear(&named);
	return rc;
}
