/*
 * Finds the meaning of each status, result and donor of a register. It comes from the mapping, from
 * an earlier answer, from the known words, or from the user, in that order.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/import/register.h"
#include "proto/event/name.h"

#define KEY_SIZE_MAX (FIELD_NAME_SIZE + NAME_FOLDED_SIZE)
/* More lines of a mapping than this are not proposed. */
#define LINES_MAX 200

struct choice {
	const char *word, *label;
};

static const struct choice statuses[] = {
	{ "stock", N_("still at the workshop") },
	{ "sold", N_("sold at a solidarity price") },
	{ "given", N_("given away") },
	{ "lent", N_("lent out") },
	{ "recycled", N_("sent for recycling") },
	{ "sold_dear", N_("sold at a market price") },
	{ "rented", N_("rented out") },
	{ "dismantled", N_("dismantled for parts") },
	{ "lost", N_("lost") },
	{ "stolen", N_("stolen") },
	{ 0 },
};
static const struct choice results[] = {
	{ "success", N_("the wipe succeeded") },
	{ "failure", N_("the wipe failed") },
	{ "partial", N_("the wipe is incomplete") },
	{ "none", N_("not wiped") },
	{ "no_disk", N_("no disk") },
	{ 0 },
};

enum { STATUS, RESULT, DONOR, DONOR_TYPE, TECHNIQUE, PUBLIC, RECIPIENT_TYPE, SUBJECTS };
static const struct subject {
	const char *field, *question;
	const struct choice *choices;
	const ProtobufCEnumDescriptor *words;
} subjects[SUBJECTS] = {
	{ "status", N_("What became of the devices with this status?"), statuses, NULL },
	{ "wipe_result", N_("What does this result of a wipe mean?"), results, NULL },
	{ "donor", N_("What type of donor is this?"), NULL, &trac__donor_type__descriptor },
	{ "donor_type", N_("What type of donor is this?"), NULL, &trac__donor_type__descriptor },
	{ "technique", N_("How was it wiped?"), NULL, &trac__erasure_technique__descriptor },
	{ "public", N_("Which target group is this?"), NULL, &trac__public__descriptor },
	{ "recipient_type", N_("What type of recipient is this?"), NULL,
	  &trac__recipient_type__descriptor },
};

/* Returns the choice with that number, from 1. Its word is NULL after the last one. */
static struct choice choice_at(const struct subject *s, int number, bool french)
{
	if (s->words) {
		const char *word = word_of(s->words, number, false);
		return (struct choice){ word, word ? word_label(s->words, number, french) : NULL };
	}
	const struct choice *c = &s->choices[number - 1];
	return (struct choice){ c->word, c->word ? _(c->label) : NULL };
}

static const char *find_known(const struct subject *s, const char *text)
{
	if (!*text)
		return NULL;
	if (s == &subjects[RESULT]) {
		text = cell_word("wipe_state", cell_result(text));
		text = !*text || cell_is_unknown(text) ? "none" : text;
	} else {
		text = cell_word(s == &subjects[DONOR] ? "donor_type" : s->field, text);
	}
	if (s->words)
		return word_value(s->words, text) > 0
			       ? word_of(s->words, word_value(s->words, text), false)
			       : NULL;
	const struct choice *c = s->choices;
	while (c->word && !title_equal(text, c->word))
		c++;
	return c->word;
}

const char *register_known_status(const char *cell)
{
	return find_known(&subjects[STATUS], cell);
}

/* --- the cells of a row --- */

const char *row_donor(const struct fields *cells)
{
	const char *donor = fields_value(cells, "donor_name");
	donor = donor ? donor : fields_value(cells, "donor_number");
	donor = donor ? donor : fields_value(cells, "donor");
	return donor ? donor : "";
}

const char *row_wipe(const struct register_import *r, const struct fields *cells, unsigned disk,
		     const char **date)
{
	char dates[FIELD_NAME_SIZE], name[FIELD_NAME_SIZE];
	snprintf(dates, sizeof dates, "wiped%.0u_on", disk ? disk + 1 : 0);
	snprintf(name, sizeof name, "wipe%.0u_result", disk ? disk + 1 : 0);
	const char *text = fields_value(cells, dates), *result = fields_value(cells, name);
	/* People write « non » or « échec » in place of a date. */
	*date = text && strpbrk(text, "0123456789") ? text : NULL;
	if (result || (text && !*date))
		return result ? result : text;
	return !*date ? "none" : list_column(&r->listing->list, name) ? "" : "success";
}

const char *row_status(const struct fields *cells)
{
	char name[FIELD_NAME_SIZE];
	const char *status = fields_value(cells, "status");
	for (const struct choice *c = statuses; !status && c->word; c++) {
		snprintf(name, sizeof name, "%s_on", c->word);
		status = fields_value(cells, name) ? c->word : NULL;
	}
	return status ? status : fields_value(cells, "left_on") ? "" : "stock";
}

/* --- meanings --- */

static const char *make_key(const char *field, const char *cell, char key[KEY_SIZE_MAX])
{
	char folded[NAME_FOLDED_SIZE];
	name_fold(cell, folded);
	snprintf(key, KEY_SIZE_MAX, "%s:%s", field, *folded ? folded : cell);
	return key;
}

static json_t *find_entry(const struct register_import *r, const char *field, const char *cell)
{
	char key[KEY_SIZE_MAX];
	return json_object_get(r->meanings, make_key(field, cell ? cell : "", key));
}

const char *register_meaning(const struct register_import *r, const char *field, const char *cell)
{
	const bool is_number = !strcmp(field, "siret");
	return text_in(find_entry(r, is_number ? "donor" : field, cell),
		       is_number ? "number" : "word");
}

static const char *find_mapped(const struct register_import *r, const char *field, const char *cell)
{
	char wanted[KEY_SIZE_MAX], key[KEY_SIZE_MAX];
	const struct fields *values = &r->listing->map.values;
	const size_t size = strlen(field);
	make_key(field, cell, wanted);
	for (unsigned k = values->count; k-- > 0;) {
		const char *name = values->at[k].name;
		if (!strncmp(name, wanted, size + 1)
		    && !strcmp(make_key(field, name + size + 1, key), wanted))
			return values->at[k].value;
	}
	return NULL;
}

/* An answer is stored under a hash, because its cell may contain a name. */
static const char *hash_key(const char *key, char hex[2 * HASH_SIZE + 1])
{
	struct hash h;
	hash_bytes(key, strlen(key), &h);
	hex_write(hex, h.b, HASH_SIZE / 2);
	return hex;
}

static const char *recall(const struct register_import *r, const struct subject *s, const char *key)
{
	char hex[2 * HASH_SIZE + 1];
	struct buffer saved = { .max = ANSWER_MAX };
	struct fault ignored; /* The question is then asked again. */
	answer_recall(r->home, SAVED_MEANING, hash_key(key, hex), &saved, &ignored);
	const char *word = find_known(s, text_end(&saved));
	buffer_clear(&saved);
	return word;
}

static void set_answer(json_t *entry, const char *word)
{
	json_object_set_new(entry, "word", json_text(word));
	json_object_set_new(entry, "is_answer", json_true());
}

static int set_number(const struct register_import *r, json_t *entry, const char *typed,
		      struct fault *f)
{
	char number[SIRET_SIZE + 1];
	if (donor_typed(r->home, typed, number, f) < 0)
		return -1;
	json_object_set_new(entry, "number", json_string(number));
	return 0;
}

/* Adds what the row, the mapping and the workshop's contacts state about a donor. */
static int learn_donor(struct register_import *r, json_t *entry, const struct fields *cells,
		       struct fault *f)
{
	const char *name = text_in(entry, "cell"), *mapped = find_mapped(r, "siret", name);
	const char *listed = fields_value(cells, "donor_number"),
		   *type = fields_value(cells, "donor_type");
	struct fault ignored; /* A wrong number refuses its row later. */
	struct donor known;
	if (mapped && *mapped && set_number(r, entry, mapped, f) < 0)
		return fault_prefix(f, "%s", name);
	if (donor_find(r->home, mapped ? mapped : listed ? listed : name, &known, &ignored) == 0)
		json_object_set_new(entry, "number", json_string(known.number));
	if (!known.type && *known.code)
		known.type = TRAC__DONOR_TYPE__INDIVIDUAL;
	if (known.type && !*text_in(entry, "word"))
		json_object_set_new(entry, "word",
				    json_text(word_of(subjects[DONOR].words, known.type, false)));
	if (type)
		json_object_set_new(entry, "listed_type", json_text(type));
	return 0;
}

static void add_question(struct register_import *r, const struct subject *s, const json_t *entry)
{
	const char *cell = text_in(entry, "cell");
	const bool is_donor = s == &subjects[DONOR];
	char first[TEXT_MAX + 1];
	json_t *choices = json_array();
	struct choice c;
	for (int n = 1; (c = choice_at(s, n, r->listing->c->french)).word; n++)
		json_array_append_new(choices, json_pack("[s, s]", c.word, c.label));
	snprintf(first, sizeof first, "%.*s", (int)strcspn(cell, " "), cell);
	json_array_append_new(
		r->questions,
		json_pack("{s:s, s:s, s:s, s:o, s:s?, s:b}", "field", s->field, "cell", cell, "ask",
			  _(s->question), "choices", choices, "proposal",
			  is_donor ? find_known(s, cell_word("donor_kind", first)) : NULL,
			  "asks_siret", is_donor && *cell && !*text_in(entry, "number")));
}

static int learn(struct register_import *r, const struct subject *s, const char *cell,
		 const struct fields *cells, struct fault *f)
{
	char key[KEY_SIZE_MAX];
	if (!cell || json_object_get(r->meanings, make_key(s->field, cell, key)))
		return 0;
	const char *mapped = find_mapped(r, s->field, cell);
	const char *word = mapped ? find_known(s, mapped) : recall(r, s, key);
	if (mapped && !word)
		return fault_set(f, FAULT_INPUT,
				 "\"%.60s\" is not a valid answer for %s:%.60s. Remove that "
				 "line from the mapping to see the choices",
				 mapped, s->field, cell);
	json_t *entry = json_pack("{s:o, s:s?, s:b}", "cell", json_text(cell), "word",
				  word ? word : find_known(s, cell), "is_answer", mapped != NULL);
	if (json_object_set_new_nocheck(r->meanings, key, entry) < 0)
		return fault_set(f, FAULT_IO, "no memory");
	if (s == &subjects[DONOR] && learn_donor(r, entry, cells, f) < 0)
		return -1;
	if (*text_in(entry, "word") || *text_in(entry, "listed_type"))
		return 0;
	const char *for_all = s == &subjects[DONOR] ? list_fixed(&r->listing->list, "donor_type")
						    : NULL;
	if (for_all && find_known(s, for_all))
		set_answer(entry, find_known(s, for_all));
	else
		add_question(r, s, entry);
	return 0;
}

int register_learn(struct register_import *r, const struct fields *cells, struct fault *f)
{
	const char *date;
	int rc = learn(r, &subjects[STATUS], row_status(cells), cells, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++)
		rc = learn(r, &subjects[RESULT], row_wipe(r, cells, disk, &date), cells, f);
	for (unsigned k = DONOR; rc == 0 && k < SUBJECTS; k++)
		rc = learn(r, &subjects[k],
			   k == DONOR ? row_donor(cells) : fields_value(cells, subjects[k].field),
			   cells, f);
	return rc;
}

/* --- questions --- */

static const struct subject *subject_of(const json_t *question)
{
	const struct subject *s = subjects;
	while (strcmp(s->field, text_in(question, "field")) != 0)
		s++;
	return s;
}

static const char *choice_text(const json_t *question, size_t k, size_t part)
{
	return json_string_value(
		json_array_get(json_array_get(json_object_get(question, "choices"), k), part));
}

/* Returns the word that the user has chosen, or NULL. A final "*" sets *is_for_rest. */
static const char *ask_choice(const json_t *question, bool *is_for_rest, struct fault *f)
{
	const struct subject *s = subject_of(question);
	const char *cell = text_in(question, "cell"), *proposal = text_in(question, "proposal"),
		   *word = NULL;
	char answer[ANSWER_MAX], prompt[200] = ": ", *end;
	struct buffer above = { .max = 4000 };
	write_format(&above, "\n%s %s\n ", text_in(question, "ask"),
		     *cell ? safe(cell) : _("(empty)"));
	for (size_t k = 0; choice_text(question, k, 0); k++) {
		write_format(&above, "%s %zu %s",
			     !k      ? ""
			     : k % 4 ? ","
				     : ",\n ",
			     k + 1, choice_text(question, k, 1));
		if (!strcmp(proposal, choice_text(question, k, 0)))
			snprintf(prompt, sizeof prompt, _("(Enter: %d %s): "), (int)k + 1,
				 choice_text(question, k, 1));
	}
	write_format(&above, "\n");
	struct question q = {
		.above = text_end(&above),
		.ask = prompt,
		.help = _("Your answer applies to all rows with this value, also in later imports. "
			  "For a donor, add * to give the same type to all remaining donors.")
	};
	while (!word && observer_ask(&q, answer, f) == 0) {
		*is_for_rest = s == &subjects[DONOR] && strchr(answer, '*');
		answer[strcspn(answer, "*")] = '\0';
		const size_t number = strtoul(answer, &end, 10);
		word = find_known(s, *answer ? answer : proposal);
		if (end > answer)
			word = end[strspn(end, " ")] ? NULL : choice_text(question, number - 1, 0);
		if (!word && fault_set(f, FAULT_INPUT, "answer with a number from the list") < 0)
			observer_refuse_answer(f);
	}
	buffer_clear(&above);
	return word;
}

static int ask_number(const struct register_import *r, json_t *entry, struct fault *f)
{
	char answer[ANSWER_MAX];
	struct question q = {
		.ask = _("SIRET (Enter: not known): "),
		.help = _("With the SIRET, the donor's certificate also covers other workshops.")
	};
	while (observer_ask(&q, answer, f) == 0) {
		if (!*answer || answer_is_unknown(answer) || set_number(r, entry, answer, f) == 0)
			return 0;
		observer_refuse_answer(f);
	}
	return -1;
}

static int refuse_unanswered(const struct register_import *r, struct fault *f)
{
	const json_t *q;
	observer_explain("\n");
	for (const struct subject *s = subjects; s < subjects + SUBJECTS; s++) {
		unsigned lines = 0;
		for (size_t k = 0; lines < LINES_MAX && (q = json_array_get(r->questions, k));
		     k++) {
			if (subject_of(q) != s)
				continue;
			for (size_t n = 0; !lines && choice_text(q, n, 0); n++)
				observer_explain("%s %s%s", n ? "" : "#", choice_text(q, n, 0),
						 choice_text(q, n + 1, 0) ? "" : "\n");
			observer_explain("%s:%s=%s\n", s->field, safe(text_in(q, "cell")),
					 _("ANSWER"));
			lines++;
		}
	}
	q = json_array_get(r->questions, 0);
	return fault_set(f, FAULT_INPUT,
			 "the list has unknown values or donors (%zu). Import it in a terminal, or "
			 "answer in a file for --map, with lines such as %s:%.60s=%s",
			 json_array_size(r->questions), text_in(q, "field"), text_in(q, "cell"),
			 _("ANSWER"));
}

int register_ask(struct register_import *r, struct fault *f)
{
	const char *rest = NULL;
	const json_t *q;
	if (json_array_size(r->questions) && !r->listing->asks)
		return refuse_unanswered(r, f);
	for (size_t k = 0; (q = json_array_get(r->questions, k)); k++) {
		json_t *entry = find_entry(r, text_in(q, "field"), text_in(q, "cell"));
		bool is_for_rest = rest && subject_of(q) == &subjects[DONOR];
		const char *word = is_for_rest ? rest : ask_choice(q, &is_for_rest, f);
		if (!word)
			return -1;
		set_answer(entry, word);
		rest = is_for_rest ? word : rest;
		if (!is_for_rest && json_is_true(json_object_get(q, "asks_siret"))
		    && strcmp(word, "individual") != 0 && ask_number(r, entry, f) < 0)
			return -1;
	}
	json_array_clear(r->questions);
	return 0;
}

/* The address book alone remembers a private donor, so that forgetting them leaves nothing. */
static int save_entry(const struct register_import *r, const char *key, const json_t *entry,
		      struct fault *f)
{
	char hex[2 * HASH_SIZE + 1], number[SIRET_SIZE + 2];
	const char *word = text_in(entry, "word"), *cell = text_in(entry, "cell");
	if (!strncmp(key, "donor:", strlen("donor:")) && *cell) {
		const char *type = *word ? word
					 : register_meaning(r, "donor_type",
							    text_in(entry, "listed_type"));
		struct donor d = { .type = word_value(subjects[DONOR].words, type) };
		if (d.type == TRAC__DONOR_TYPE__INDIVIDUAL)
			return 0;
		snprintf(d.number, sizeof d.number, "%s", text_in(entry, "number"));
		found_text(d.name, cell, *donor_read_number(cell, number) ? 0 : strlen(cell));
		if (donor_save(r->home, &d, false, f) < 0 && f->code != FAULT_INPUT)
			return -1;
	}
	return json_is_true(json_object_get(entry, "is_answer"))
		       ? answer_save(r->home, SAVED_MEANING, hash_key(key, hex), word, f)
		       : 0;
}

int register_save_answers(const struct register_import *r, struct fault *f)
{
	for (void *at = json_object_iter(r->meanings); at;
	     at = json_object_iter_next(r->meanings, at)) {
		if (save_entry(r, json_object_iter_key(at), json_object_iter_value(at), f) < 0)
			return -1;
	}
	return 0;
}
