/*
 * Finds the meaning of each status, result and donor of a register. It comes from the mapping, from
 * an earlier answer, from the known words, or from the user, in that order.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/lists/register.h"
#include "proto/redaction/name.h"

#define KEY_SIZE_MAX (FIELD_NAME_SIZE + NAME_FOLDED_SIZE)
/* The most questions about the values of one field. Further open ones follow after the answers. */
#define VALUES_SHOWN_MAX 50
/* With this many unknown donors, one answer may stand for most of them. */
#define MANY_DONORS 4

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

static json_t *subject_choices(const struct subject *s, bool french)
{
	json_t *all = s->words ? choices_of_enum(s->words, french) : json_array();
	for (const struct choice *c = s->choices; c && c->word; c++)
		json_array_append_new(all, json_pack("[s, s]", c->word, _(c->label)));
	return all;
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

const char *row_tag(const struct fields *cells)
{
	return fields_value(cells, fields_value(cells, "label") ? "label" : "asset_tag");
}

bool cell_has_date(const char *text)
{
	return text && text[0] && text[1] && strpbrk(text, "0123456789");
}

struct row_wipe row_wipe(const struct register_import *r, const struct fields *cells, unsigned disk)
{
	static const char *const dates[LIST_DISKS_MAX] = { "wiped_on", "wiped2_on", "wiped3_on",
							   "wiped4_on" };
	static const char *const names[LIST_DISKS_MAX] = { "wipe_result", "wipe2_result",
							   "wipe3_result", "wipe4_result" };
	const char *text = fields_value(cells, dates[disk]),
		   *result = fields_value(cells, names[disk]);
	/* People write « non » or « échec » in place of a date. */
	const char *date = cell_has_date(text) ? text : NULL;
	if (result || (text && !date))
		return (struct row_wipe){ result ? result : text, date, false };
	if (date && list_column(&r->plan->list, names[disk]))
		return (struct row_wipe){ "", date, false };
	return (struct row_wipe){ date ? "success" : "none", date, .is_implied = true };
}

const char *row_status(const struct fields *cells)
{
	/* A loan may be followed by another exit. */
	static const char *const implied[][2] = { { "sold_on", "sold" },
						  { "given_on", "given" },
						  { "recycled_on", "recycled" },
						  { "lent_on", "lent" } };
	const char *status = fields_value(cells, "status");
	for (size_t i = 0; !status && i < sizeof implied / sizeof *implied; i++)
		status = fields_value(cells, implied[i][0]) ? implied[i][1] : NULL;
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
	const struct fields *values = &r->plan->map.values;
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

const char *register_mapped_number(const struct register_import *r, const char *donor)
{
	return r->plan->map.values.count ? find_mapped(r, "siret", donor) : NULL;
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

/* Proposes the type by the first word of a name, such as « Mairie ». */
static const char *propose_type(const char *name)
{
	char first[TEXT_MAX + 1];
	snprintf(first, sizeof first, "%.*s", (int)strcspn(name, " "), name);
	return find_known(&subjects[DONOR], cell_word("donor_kind", first));
}

/* A person sees the proposal and confirms it, whereas a script must state the type. */
static void complete_donor(const struct register_import *r, json_t *entry)
{
	const char *for_all = list_fixed(&r->plan->list, "donor_type");
	const char *word = r->plan->request->is_attended ? propose_type(text_in(entry, "cell"))
							 : NULL;
	word = word || !for_all ? word : find_known(&subjects[DONOR], for_all);
	if (word && !*text_in(entry, "word") && !*text_in(entry, "listed_type"))
		set_answer(entry, word);
}

/* Returns the entry for a cell, or NULL. */
static json_t *add_entry(struct register_import *r, const struct subject *s, const char *key,
			 const char *cell, const struct fields *cells, struct fault *f)
{
	const char *mapped = find_mapped(r, s->field, cell);
	const char *word = mapped ? find_known(s, mapped) : recall(r, s, key);
	if (mapped && !word) {
		fault_set(f, FAULT_INPUT,
			  "\"%.60s\" is not a valid answer for %s:%.60s. Remove that "
			  "line from the mapping to see the choices",
			  mapped, s->field, cell);
		return NULL;
	}
	json_t *entry = json_pack("{s:i, s:o, s:s?, s:b, s:i}", "subject", (int)(s - subjects),
				  "cell", json_text(cell), "word",
				  word ? word : find_known(s, cell), "is_answer", mapped != NULL,
				  "count", 0);
	if (json_object_set_new_nocheck(r->meanings, key, entry) < 0) {
		fault_set(f, FAULT_IO, "no memory");
		return NULL;
	}
	if (s == &subjects[DONOR] && learn_donor(r, entry, cells, f) < 0)
		return NULL;
	if (s == &subjects[DONOR])
		complete_donor(r, entry);
	r->has_loans |= s == &subjects[STATUS] && !strcmp(text_in(entry, "word"), "lent");
	return entry;
}

/* A value that other cells imply is not counted, and so is not shown. */
static int learn(struct register_import *r, const struct subject *s, const char *cell,
		 bool is_implied, const struct fields *cells, struct fault *f)
{
	char key[KEY_SIZE_MAX];
	json_t *entry = json_object_get(r->meanings, make_key(s->field, cell, key));
	entry = entry ? entry : add_entry(r, s, key, cell, cells, f);
	json_t *count = json_object_get(entry, "count");
	json_integer_set(count, json_integer_value(count) + !is_implied);
	return entry ? 0 : -1;
}

int register_learn(struct register_import *r, const struct fields *cells, struct fault *f)
{
	const char *status = row_status(cells);
	int rc = learn(r, &subjects[STATUS], status, *status && !fields_value(cells, "status"),
		       cells, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++) {
		const struct row_wipe wipe = row_wipe(r, cells, disk);
		if (!disk || wipe.date || !wipe.is_implied)
			rc = learn(r, &subjects[RESULT], wipe.result, wipe.is_implied, cells, f);
	}
	for (unsigned k = DONOR; rc == 0 && k < SUBJECTS; k++) {
		const char *cell = k == DONOR ? row_donor(cells)
					      : fields_value(cells, subjects[k].field);
		rc = cell ? learn(r, &subjects[k], cell, false, cells, f) : 0;
	}
	return rc;
}

/* --- questions --- */

static bool is_open(const json_t *entry)
{
	return !*text_in(entry, "word") && !*text_in(entry, "listed_type");
}

/* Within a subject, the open values come first, and then the most frequent ones. */
static int compare_entries(const void *left, const void *right)
{
	const json_t *a = *(json_t *const *)left, *b = *(json_t *const *)right;
	const int64_t by_subject = (int64_t)number_in(a, "subject")
				   - (int64_t)number_in(b, "subject");
	const int64_t by_count = (int64_t)number_in(b, "count") - (int64_t)number_in(a, "count");
	const int64_t order = by_subject                 ? by_subject
			      : is_open(a) != is_open(b) ? is_open(b) - is_open(a)
							 : by_count;
	return order ? (order > 0) - (order < 0) : strcmp(text_in(a, "cell"), text_in(b, "cell"));
}

static const char *cell_label(const struct subject *s, const char *cell)
{
	if (s == &subjects[STATUS] && (!*cell || !strcmp(cell, STATUS_OF_RECIPIENT)))
		return *cell ? _("(none, but a recipient)") : _("(none, but an exit date)");
	return *cell ? cell : _("(empty)");
}

static void ask_number(struct register_import *r, const json_t *entry)
{
	const char *cell = text_in(entry, "cell"), *word = text_in(entry, "word");
	char key[KEY_SIZE_MAX], ask[2 * TEXT_MAX], number[SIRET_SIZE + 2];
	if (!*cell || !strcmp(word, "individual") || *donor_read_number(cell, number)
	    || find_known(&subjects[DONOR], cell))
		return;
	snprintf(key, sizeof key, "siret:%s", cell);
	snprintf(ask, sizeof ask, "%s (%s)", _("SIRET of the donor"), quote_text(cell).text);
	question_add(
		r->plan,
		(struct list_question){
			key, NEED_NOTHING, ask,
			_("With the SIRET, the donor's certificate also covers other workshops."),
			.type = "donor",
			.answer = *text_in(entry, "number") ? text_in(entry, "number") : NULL });
}

static void ask_value(struct register_import *r, const json_t *entry)
{
	const struct subject *s = &subjects[number_in(entry, "subject")];
	const char *cell = text_in(entry, "cell"), *word = text_in(entry, "word");
	const bool french = r->plan->request->french, is_donor = s == &subjects[DONOR];
	char key[KEY_SIZE_MAX], ask[4 * TEXT_MAX], subject[4 * TEXT_MAX];
	if (s == &subjects[STATUS] && !*cell && is_open(entry)
	    && !list_column(&r->plan->list, "status")
	    && doubt_lacking_field(r->plan, "status",
				   N_("Does this column state what became of the devices?")))
		return;
	snprintf(key, sizeof key, "%s:%s", s->field, cell);
	snprintf(ask, sizeof ask, "%s %s", _(s->question), cell_label(s, cell));
	snprintf(subject, sizeof subject, "%s%s%s", lists_label(s->field, french), _(": "),
		 cell_label(s, cell));
	if (is_open(entry))
		fault_set(
			question_refusal(r->plan), FAULT_INPUT,
			"the list has unknown values or donors (%zu). Import it in a terminal, or "
			"answer in a file for --map, with lines such as %s:%.60s=%s",
			json_array_size(r->questions), s->field, cell, _("ANSWER"));
	if (!*text_in(entry, "listed_type"))
		question_add(
			r->plan,
			(struct list_question){
				key, NEED_ANSWER, ask,
				_("Your answer applies to all rows with this value, also in later imports."),
				subject, .choices = subject_choices(s, french),
				.answer = *word ? word : NULL,
				.count = (unsigned)number_in(entry, "count") });
	if (is_donor)
		ask_number(r, entry);
}

/* Version 1.3.0 gave the open values in this form. */
static json_t *released_question(const struct register_import *r, const json_t *entry)
{
	const struct subject *s = &subjects[number_in(entry, "subject")];
	const char *cell = text_in(entry, "cell");
	const bool is_donor = s == &subjects[DONOR];
	return json_pack("{s:s, s:s, s:s, s:o, s:s?, s:b}", "field", s->field, "cell", cell, "ask",
			 _(s->question), "choices", subject_choices(s, r->plan->request->french),
			 "proposal", is_donor ? propose_type(cell) : NULL, "asks_siret",
			 is_donor && *cell && !*text_in(entry, "number"));
}

void register_ask_values(struct register_import *r)
{
	json_t **all = calloc(json_object_size(r->meanings) + 1, sizeof(json_t *));
	unsigned count = 0, unknown_donors = 0, shown[SUBJECTS] = { 0 };
	for (void *at = json_object_iter(r->meanings); all && at;
	     at = json_object_iter_next(r->meanings, at)) {
		json_t *entry = json_object_iter_value(at);
		if (is_open(entry))
			json_array_append_new(r->questions, released_question(r, entry));
		unknown_donors += is_open(entry) && number_in(entry, "subject") == DONOR;
		all[count] = entry;
		count += number_in(entry, "count") > 0;
	}
	if (unknown_donors >= MANY_DONORS || list_fixed(&r->plan->list, "donor_type"))
		question_add(
			r->plan,
			(struct list_question){
				"donor_type", NEED_OFFER,
				_("Of which type are most of the donors?"),
				_("The answer applies to the donors whose type is not known. You "
				  "then see them with the largest first, and can change each."),
				_("Type of all other donors"),
				.choices = subject_choices(&subjects[DONOR],
							   r->plan->request->french) });
	if (count)
		qsort(all, count, sizeof(json_t *), compare_entries);
	for (unsigned i = 0; i < count; i++) {
		if (shown[number_in(all[i], "subject")]++ < VALUES_SHOWN_MAX)
			ask_value(r, all[i]);
	}
	free(all);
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
