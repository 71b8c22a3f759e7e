/*
 * Finds the meaning of each status, result and donor of a register. It comes from the mapping, from
 * an earlier answer about that column, from the known words, or from the user, in that order.
 *
 * Each distinct value has an entry in r->meanings, with these members:
 *
 *   subject, cell, count   its position in subjects[], its text, and the number of its rows
 *   column                 the title under which its answer is stored
 *   word, is_answer        its meaning, and whether the user has stated that
 *   remark, lines          for a remark on a wipe, its enum remark_kind and the lines that have it
 *   shortened              that remark as version 1.4.0 asked about it
 *   example                for a pattern such as "CE-#", one of its values
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell_date.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/lists/register.h"
#include "proto/redaction/name.h"

#define KEY_SIZE_MAX (FIELD_NAME_SIZE + NAME_FOLDED_SIZE)
/* With this many unknown donors, one answer may stand for most of them. */
#define MANY_DONORS 4
/* With more plain remarks than this, one answer may stand for all. */
#define REMARKS_ASKED_MAX 10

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
	{ "ready", N_("still at the workshop, and refurbished") },
	{ 0 },
};
static const struct choice results[] = {
	{ "success", N_("the wipe succeeded") },
	{ "failure", N_("the wipe failed") },
	{ "partial", N_("the wipe is incomplete") },
	{ "none", N_("not wiped") },
	{ "no_disk", N_("no disk") },
	{ "destroyed", N_("the disk was destroyed") },
	{ "removed", N_("the disk was removed, and is not wiped") },
	{ 0 },
};
static const struct choice sales[] = {
	{ "solidarity", N_("a solidarity price") },
	{ "market", N_("a market price") },
	{ 0 },
};

static const struct choice ticks[] = {
	{ "yes", N_("yes") },
	{ "no", N_("no") },
	{ 0 },
};
#define ASK_TICK N_("Does this sign mean that the step has happened?")

enum { STATUS, RESULT, DONOR, DONOR_TYPE, TECHNIQUE, PUBLIC, RECIPIENT_TYPE, SUBJECTS = 16 };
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
	{ "refurbished_on", ASK_TICK, ticks, NULL },
	{ "left_on", ASK_TICK, ticks, NULL },
	{ "sold_on", ASK_TICK, ticks, NULL },
	{ "given_on", ASK_TICK, ticks, NULL },
	{ "lent_on", ASK_TICK, ticks, NULL },
	{ "recycled_on", ASK_TICK, ticks, NULL },
	{ "returned_on", ASK_TICK, ticks, NULL },
	{ "grade", N_("Which grade?"), NULL, &trac__grade__descriptor },
	{ "sale_kind", N_("What kind of price is this?"), sales, NULL },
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
	const char *word = find_known(&subjects[STATUS], cell);
	return word && !strcmp(word, "ready") ? statuses->word : word;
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

/* A name has many spellings. Released versions compared all values in this way. */
static const char *make_folded_key(const char *field, const char *cell, char key[KEY_SIZE_MAX])
{
	char folded[NAME_FOLDED_SIZE];
	name_fold(cell, folded);
	snprintf(key, KEY_SIZE_MAX, "%s:%s", field, *folded ? folded : cell);
	return key;
}

static const char *make_key(const char *field, const char *cell, char key[KEY_SIZE_MAX])
{
	if (!strcmp(field, "donor") || !strcmp(field, "siret"))
		return make_folded_key(field, cell, key);
	const size_t size = (size_t)snprintf(key, KEY_SIZE_MAX, "%s:", field);
	spelling_normalise(cell, key + size, KEY_SIZE_MAX - size);
	return key;
}

static const struct subject *subject_of(const json_t *entry)
{
	return &subjects[number_in(entry, "subject")];
}

static bool has_flag(const json_t *entry, const char *name)
{
	return json_is_true(json_object_get(entry, name));
}

static bool means(const json_t *entry, const char *word)
{
	return !strcmp(text_in(entry, "word"), word);
}

static bool has_reservation(const struct subject *s, const char *cell)
{
	return spelling_has_reservation(cell, s == &subjects[RESULT] || s->choices == ticks);
}

static json_t *find_entry(const struct register_import *r, const char *field, const char *cell)
{
	char key[KEY_SIZE_MAX];
	return json_object_get(r->meanings, make_key(field, cell ? cell : "", key));
}

const char *register_meaning(const struct register_import *r, const char *field, const char *cell)
{
	const bool is_number = !strcmp(field, "siret");
	const json_t *entry = find_entry(r, is_number ? "donor" : field, cell);
	/* apply_ticks() has given such a row its declaration. */
	return means(entry, "ready") ? "stock" : text_in(entry, is_number ? "number" : "word");
}

const char *row_sale_kind(const struct register_import *r, const struct fields *cells)
{
	const char *status = row_status(cells), *kind = fields_value(cells, "sale_kind");
	if (kind)
		return register_meaning(r, "sale_kind", kind);
	return has_flag(find_entry(r, "status", status), "is_answer")
			       || strcasestr(status, "solida")
		       ? sales->word
		       : NULL;
}

json_t *register_sale_choices(void)
{
	return subject_choices(&subjects[SUBJECTS - 1], false);
}

static const char *find_mapped(const struct register_import *r, const char *field, const char *cell)
{
	char wanted[KEY_SIZE_MAX], shown[KEY_SIZE_MAX], key[KEY_SIZE_MAX];
	const struct fields *values = &r->plan->map.values;
	const size_t size = strlen(field);
	make_key(field, cell, wanted);
	make_key(field, spelling_make_key(field, cell, key) + size + 1, shown);
	for (unsigned k = values->count; k-- > 0;) {
		const char *name = values->at[k].name;
		if (strncmp(name, wanted, size + 1) != 0)
			continue;
		make_key(field, name + size + 1, key);
		if (!strcmp(key, wanted) || !strcmp(key, shown))
			return plan_use_line(r->plan, &values->at[k]);
	}
	return NULL;
}

const char *register_mapped_number(const struct register_import *r, const char *donor)
{
	return r->plan->map.values.count ? find_mapped(r, "siret", donor) : NULL;
}

/* The type of a donor holds in all lists, and any other answer in one column of one list. */
static const char *make_stored_key(const struct register_import *r, const json_t *entry,
				   char hex[2 * HASH_SIZE + 1])
{
	char key[KEY_SIZE_MAX];
	make_key(subject_of(entry)->field, text_in(entry, "cell"), key);
	if (subject_of(entry) == &subjects[DONOR] && *text_in(entry, "cell"))
		return memory_hash_key(key, hex);
	return memory_make_value_key(r->plan, text_in(entry, "column"), key, hex);
}

static const char *recall(const struct register_import *r, const struct subject *s, const char *hex)
{
	struct buffer saved = { .max = ANSWER_MAX };
	struct fault ignored; /* The question is then asked again. */
	saved_answers_get(r->db, SAVED_MEANING, hex, &saved, &ignored);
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

/* Returns the meaning that a value has without an answer, or NULL. */
static const char *propose_word(const struct subject *s, const char *cell)
{
	const char *word = s->choices == ticks ? "yes" : find_known(s, cell);
	if (!word || s == &subjects[DONOR]
	    || (s == &subjects[RESULT] && strcmp(word, "success") != 0))
		return word;
	return has_reservation(s, cell) ? NULL : word;
}

static int take_mapped(json_t *entry, const char *mapped, struct fault *f)
{
	const struct subject *s = subject_of(entry);
	const char *word = find_known(s, mapped);
	if (!word)
		return fault_set(f, FAULT_INPUT,
				 "\"%.60s\" is not a valid answer for %s:%.60s. Remove that "
				 "line from the mapping to see the choices",
				 mapped, s->field, text_in(entry, "cell"));
	set_answer(entry, word);
	return 0;
}

/* Returns the entry for a value, which is added if it is new, or NULL. */
static json_t *learn(struct register_import *r, const struct subject *s,
		     const struct column *column, const char *cell, const struct fields *cells,
		     struct fault *f)
{
	char key[KEY_SIZE_MAX], hex[2 * HASH_SIZE + 1];
	json_t *entry = json_object_get(r->meanings, make_key(s->field, cell, key));
	if (entry)
		return entry;
	column = column ? column : list_column(&r->plan->list, s->field);
	column = column || s != &subjects[RESULT] ? column
						  : list_column(&r->plan->list, "wiped_on");
	entry = json_pack("{s:i, s:o, s:o, s:s?, s:i}", "subject", (int)(s - subjects), "cell",
			  json_text(cell), "column", json_text(column ? column->title : NULL),
			  "word", propose_word(s, cell), "count", 0);
	if (json_object_set_new_nocheck(r->meanings, key, entry) < 0) {
		json_refuse(f);
		return NULL;
	}
	const char *mapped = find_mapped(r, s->field, cell);
	const char *saved = mapped ? NULL : recall(r, s, make_stored_key(r, entry, hex));
	if (saved)
		set_answer(entry, saved);
	if ((mapped && take_mapped(entry, mapped, f) < 0)
	    || (s == &subjects[DONOR] && learn_donor(r, entry, cells, f) < 0))
		return NULL;
	if (s == &subjects[DONOR])
		complete_donor(r, entry);
	return entry;
}

static void add_count(json_t *entry, json_int_t rows)
{
	json_t *count = json_object_get(entry, "count");
	json_integer_set(count, json_integer_value(count) + rows);
}

/* A value that other cells imply is not counted, and so is not shown. */
static int count_value(struct register_import *r, const struct subject *s, const char *cell,
		       bool is_implied, const struct fields *cells, struct fault *f)
{
	json_t *entry = learn(r, s, NULL, cell, cells, f);
	add_count(entry, !is_implied);
	return entry ? 0 : -1;
}

/* Writes a remark with its title, on one line. */
static void write_remark(const struct column *c, const char *cell, char text[TEXT_MAX + 1])
{
	struct buffer whole = { .max = TEXT_MAX };
	write_format(&whole, "%s: ", quote_text(c->title).text);
	for (; *cell; cell++)
		write_u8(&whole, (uint8_t)*cell < ' ' ? ' ' : (uint8_t)*cell);
	snprintf(text, TEXT_MAX + 1, "%s", text_end(&whole));
	buffer_clear(&whole);
}

/* Learns the cells of the current row that may deny its wipe, as further results. */
static int learn_remarks(struct register_import *r, const struct row_wipe *wipe, struct fault *f)
{
	const struct list *l = &r->plan->list;
	const char *result = register_meaning(r, "wipe_result", wipe->result);
	const bool is_unwiped = !strcmp(result, "none");
	for (unsigned i = 0;
	     (!*result || is_unwiped || !strcmp(result, "success")) && i < l->columns; i++) {
		const char *cell = list_text(l, i);
		char text[TEXT_MAX + 1];
		const enum column_topic topic = r->plan->reading.topic[i];
		if (!*cell || r->plan->reading.doubt[i].ask)
			continue;
		enum remark_kind kind = is_unwiped ? remark_judge_unwiped(cell, topic)
						   : remark_judge(cell, topic, wipe->is_implied);
		/* The initials after the date of a wipe may also be a code for its result. */
		if (wipe->is_implied && !strcmp(l->column[i].is.field, "wiped_on")
		    && cell_find_initials(cell)) {
			kind = REMARK_PLAIN;
			cell += cell_find_initials(cell);
			cell += strspn(cell, " ");
		}
		if (kind == REMARK_NONE)
			continue;
		write_remark(&l->column[i], cell, text);
		json_t *entry = learn(r, &subjects[RESULT], &l->column[i], text, NULL, f);
		if (!entry)
			return -1;
		snprintf(text, sizeof text, "%s: %s", quote_text(l->column[i].title).text,
			 quote_text(cell).text);
		if (!number_in(entry, "remark"))
			json_object_update_new(entry,
					       json_pack("{s:i, s:[], s:o}", "remark", (int)kind,
							 "lines", "shortened", json_text(text)));
		json_array_append_new(json_object_get(entry, "lines"), json_integer(l->line));
	}
	return 0;
}

int register_learn(struct register_import *r, const struct fields *cells, struct fault *f)
{
	const char *status = row_status(cells);
	int rc = count_value(r, &subjects[STATUS], status,
			     *status && !fields_value(cells, "status"), cells, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++) {
		const struct row_wipe wipe = row_wipe(r, cells, disk);
		if (!disk || wipe.date || !wipe.is_implied)
			rc = count_value(r, &subjects[RESULT], wipe.result, wipe.is_implied, cells,
					 f);
		if (rc == 0 && !disk)
			rc = learn_remarks(r, &wipe, f);
	}
	for (const struct subject *s = &subjects[DONOR_TYPE]; rc == 0 && s < subjects + SUBJECTS;
	     s++) {
		const char *cell = fields_value(cells, s->field);
		if (cell && !(s->choices == ticks && cell_has_date(cell)))
			rc = count_value(r, s, cell, false, cells, f);
	}
	return rc;
}

int register_learn_donor(struct register_import *r, const struct fields *cells, struct fault *f)
{
	return count_value(r, &subjects[DONOR], row_donor(cells), false, cells, f);
}

/* --- meanings that depend on the other values of a column --- */

static const char *released_cell(const json_t *entry)
{
	return text_in(entry, number_in(entry, "remark") ? "shortened" : "cell");
}

/* Returns true if a line of the mapping, which spells a value otherwise, still applies to it. */
static bool is_other_spelling(const struct register_import *r, const json_t *entry,
			      const struct field *line)
{
	const struct subject *s = subject_of(entry);
	const struct map *answers = r->plan->request->answers;
	const char *cell = released_cell(entry), *typed = strchr(line->name, ':');
	const size_t size = strlen(s->field);
	char own[KEY_SIZE_MAX], other[KEY_SIZE_MAX];
	if (typed++ != line->name + size || strncmp(line->name, s->field, size) != 0
	    || (answers && fields_value(&answers->values, line->name))
	    || strcmp(make_folded_key(s->field, cell, own), make_folded_key(s->field, typed, other))
		       != 0)
		return false;
	if (has_reservation(s, cell) != has_reservation(s, typed))
		return false;
	return !find_entry(r, s->field, typed) || !spelling_has_accents(cell);
}

/* Applies the answers that were given while signs and accents were ignored. `reserved` has the
 * folded keys that a value with a reservation shares with another one. */
static int take_released_answer(const struct register_import *r, json_t *entry,
				const json_t *reserved, struct fault *f)
{
	const struct subject *s = subject_of(entry);
	const struct fields *lines = &r->plan->map.values;
	const char *cell = text_in(entry, "cell");
	char key[KEY_SIZE_MAX], hex[2 * HASH_SIZE + 1];
	if ((s == &subjects[DONOR] && *cell) || find_mapped(r, s->field, cell))
		return 0;
	for (unsigned k = lines->count; k-- > 0;) {
		if (is_other_spelling(r, entry, &lines->at[k]))
			return take_mapped(entry, plan_use_line(r->plan, &lines->at[k]), f);
	}
	make_folded_key(s->field, released_cell(entry), key);
	if (!r->plan->identity.is_released || has_flag(entry, "is_answer")
	    || json_object_get(reserved, key))
		return 0;
	const char *word = recall(r, s, memory_hash_key(key, hex));
	/* An answer that makes « Effacé: Non » a success was probably about another list. */
	if (word && !strcmp(word, "success") && !means(entry, "") && !means(entry, word)
	    && title_in_register(text_in(entry, "column"), false))
		json_object_del(entry, "word");
	else if (word)
		set_answer(entry, word);
	return 0;
}

static int take_released_answers(const struct register_import *r, struct fault *f)
{
	json_t *reserved = json_object(), *entry;
	const char *name;
	char key[KEY_SIZE_MAX];
	int rc = 0;
	json_t *seen = json_object();
	json_object_foreach(r->meanings, name, entry)
	{
		const struct subject *s = subject_of(entry);
		const json_t *other = json_object_get(
			seen, make_folded_key(s->field, text_in(entry, "cell"), key));
		if (other
		    && has_reservation(s, text_in(other, "cell"))
			       != has_reservation(s, text_in(entry, "cell")))
			json_object_set_new_nocheck(reserved, key, json_true());
		json_object_set_nocheck(seen, key, entry);
	}
	json_object_foreach(r->meanings, name, entry)
		rc = rc < 0 ? rc : take_released_answer(r, entry, reserved, f);
	json_decref(reserved);
	json_decref(seen);
	return rc;
}

/* A cross means yes by itself, but may mean no beside a tick, or where no other value means no. */
static void doubt_cross(const struct register_import *r, const struct subject *s)
{
	json_t *cross = find_entry(r, s->field, "x"), *entry;
	const char *name;
	bool has_yes = false, has_sign = false, has_no = false;
	if (!cross || has_flag(cross, "is_answer"))
		return;
	json_object_foreach(r->meanings, name, entry)
	{
		const char *cell = text_in(entry, "cell");
		if (entry == cross || subject_of(entry) != s || !number_in(entry, "count")
		    || !*cell)
			continue;
		const bool is_yes = means(entry, "success") || means(entry, "yes")
				    || means(entry, "");
		has_yes |= is_yes;
		has_sign |= is_yes && title_equal(cell, "");
		has_no |= !is_yes;
	}
	if (has_sign || (has_yes && !has_no))
		json_object_del(cross, "word");
}

/* One question stands for all results that differ only in a number, as those of certificates do. */
static int group_numbers(struct register_import *r, struct fault *f)
{
	json_t *all = json_copy(r->meanings), *entry;
	const char *name;
	char pattern[TEXT_MAX + 1];
	int rc = 0;
	json_object_foreach(all, name, entry)
	{
		if (rc < 0 || subject_of(entry) != &subjects[RESULT] || !means(entry, "")
		    || number_in(entry, "remark")
		    || !spelling_find_pattern(text_in(entry, "cell"), pattern))
			continue;
		json_t *group = learn(r, &subjects[RESULT], NULL, pattern, NULL, f);
		rc = group ? 0 : -1;
		add_count(group, (json_int_t)number_in(entry, "count"));
		json_object_set_new(group, "example", json_text(text_in(entry, "cell")));
		json_object_update_new(entry, json_pack("{s:s, s:i}", "word",
							text_in(group, "word"), "count", 0));
	}
	json_decref(all);
	return rc;
}

/* Counts a remark in its rows whose wipe is otherwise signed, and makes it their result. */
static int apply_remark(struct register_import *r, json_t *entry, struct register_row **by_line,
			struct fault *f)
{
	json_t *lines = json_object_get(entry, "lines");
	const bool skips_dates = means(entry, "")
				 && plan_setting_is(r->plan, MAP_WIPE_DATE, "unknown");
	const uint64_t kind = number_in(entry, "remark");
	if (kind == REMARK_PLAIN && means(entry, "") && !skips_dates
	    && plan_setting_is(r->plan, MAP_REMARKS, "unrelated"))
		set_answer(entry, "success");
	const bool is_result = kind >= REMARK_DENIAL
			       || (!means(entry, "") && !means(entry, "success"));
	for (size_t k = json_array_size(lines); k-- > 0;) {
		struct fields *cells =
			&by_line[json_integer_value(json_array_get(lines, k))]->cells;
		const struct row_wipe wipe = row_wipe(r, cells, 0);
		const char *word = register_meaning(r, "wipe_result", wipe.result);
		if (strcmp(word, kind == REMARK_DISK ? "none" : "success") != 0
		    || (skips_dates && wipe.is_implied && wipe.date))
			json_array_remove(lines, k);
		else if (is_result
			 && fields_set(cells, "wipe_result", text_in(entry, "cell"), f) < 0)
			return -1;
	}
	add_count(entry, (json_int_t)json_array_size(lines));
	return 0;
}

static int apply_remarks(struct register_import *r, struct register_row **by_line, struct fault *f)
{
	json_t *entry;
	const char *name;
	json_object_foreach(r->meanings, name, entry)
	{
		if (number_in(entry, "remark") && apply_remark(r, entry, by_line, f) < 0)
			return -1;
	}
	return 0;
}

/* Removes the signs that mean no, and ticks the step that a status states. */
static int apply_ticks(struct register_import *r, struct fields *cells, struct fault *f)
{
	for (const struct subject *s = subjects; s < subjects + SUBJECTS; s++) {
		const char *cell = s->choices == ticks ? fields_value(cells, s->field) : NULL;
		if (!cell || cell_has_date(cell) || !means(find_entry(r, s->field, cell), "no"))
			continue;
		fields_drop(cells, s->field);
		if (!learn(r, &subjects[STATUS], NULL, row_status(cells), cells, f))
			return -1;
	}
	if (!means(find_entry(r, "status", row_status(cells)), "ready")
	    || fields_value(cells, "refurbished_on"))
		return 0;
	return fields_add(cells, "refurbished_on", "yes", f);
}

int register_settle_values(struct register_import *r, struct fault *f)
{
	unsigned last = 0;
	for (const struct register_row *row = r->row; row < r->row + r->row_count; row++)
		last = row->line > last ? row->line : last;
	struct register_row **by_line = calloc(last + 1, sizeof(struct register_row *));
	int rc = take_released_answers(r, f) < 0 ? -1 : group_numbers(r, f);
	for (const struct subject *s = subjects; s < subjects + SUBJECTS; s++) {
		if (s == &subjects[RESULT] || s->choices == ticks)
			doubt_cross(r, s);
	}
	for (struct register_row *row = r->row; rc == 0 && row < r->row + r->row_count; row++) {
		by_line[row->line] = row;
		rc = apply_ticks(r, &row->cells, f);
	}
	if (rc == 0)
		rc = apply_remarks(r, by_line, f);
	free(by_line);
	return rc;
}

/* --- questions --- */

static bool is_open(const json_t *entry)
{
	return means(entry, "") && !*text_in(entry, "listed_type") && number_in(entry, "count");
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
	spelling_make_key("siret", cell, key);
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
	const struct subject *s = subject_of(entry);
	const char *cell = text_in(entry, "cell"), *word = text_in(entry, "word");
	const bool french = r->plan->request->french, is_donor = s == &subjects[DONOR];
	char key[KEY_SIZE_MAX], ask[6 * TEXT_MAX], subject[4 * TEXT_MAX];
	if (s == &subjects[STATUS] && !*cell && is_open(entry)
	    && !list_column(&r->plan->list, "status")
	    && doubt_lacking_field(
		    r->plan, "status",
		    N_("This column may state what became of the devices. What does it contain?")))
		return;
	spelling_make_key(s->field, cell, key);
	snprintf(subject, sizeof subject, "%s%s%s", lists_label(s->field, french), _(": "),
		 cell_label(s, cell));
	snprintf(ask, sizeof ask, "%s %s",
		 number_in(entry, "remark")
			 ? _("What is the result of the wipe in the rows with this remark?")
			 : _(s->question),
		 s->choices == ticks ? subject : cell_label(s, cell));
	if (is_open(entry))
		fault_set(
			question_refusal(r->plan), FAULT_INPUT,
			"the list has unknown values or donors (%zu). Import it in a terminal, or "
			"answer in a file for --map, with lines such as %s=%s",
			json_array_size(r->questions), key, _("ANSWER"));
	if (!*text_in(entry, "listed_type"))
		question_add(
			r->plan,
			(struct list_question){
				key, NEED_ANSWER, ask,
				_("Your answer applies to all rows with this value, also in later imports."),
				subject, .choices = subject_choices(s, french),
				.answer = *word ? word : NULL,
				.count = (unsigned)number_in(entry, "count"),
				.examples = text_in(entry, "example") });
	if (is_donor)
		ask_number(r, entry);
}

/* Version 1.3.0 gave the open values in this form. */
static json_t *released_question(const struct register_import *r, const json_t *entry)
{
	const struct subject *s = subject_of(entry);
	const char *cell = text_in(entry, "cell");
	const bool is_donor = s == &subjects[DONOR];
	return json_pack("{s:s, s:s, s:s, s:o, s:s?, s:b}", "field", s->field, "cell", cell, "ask",
			 _(s->question), "choices", subject_choices(s, r->plan->request->french),
			 "proposal", is_donor ? propose_type(cell) : NULL, "asks_siret",
			 is_donor && *cell && !*text_in(entry, "number"));
}

static bool is_plain_remark(const json_t *entry)
{
	return number_in(entry, "remark") == REMARK_PLAIN && is_open(entry);
}

/* Returns true if the question about all plain remarks is open. Its answer holds only for these
 * remarks, so that a later one is asked about. */
static bool ask_all_remarks(const struct register_import *r)
{
	struct buffer examples = { .max = 4000 };
	unsigned plain = 0;
	json_t *entry;
	const char *name;
	json_object_foreach(r->meanings, name, entry)
	{
		if (is_plain_remark(entry) && plain++ < VALUES_SHOWN_MAX)
			write_format(&examples, "%s%s", examples.used ? "; " : "",
				     quote_text(strchr(text_in(entry, "cell"), ':') + 2).text);
	}
	const bool is_asked =
		plain > REMARKS_ASKED_MAX
		&& !question_add(
			r->plan,
			(struct list_question){
				MAP_REMARKS, NEED_ANSWER,
				_("Some wipes have a remark in their row. Does any of them doubt its wipe?"),
				_("Read the remarks in the list. If you answer no, the workshop signs that "
				  "these devices are erased."),
				_("Remarks beside wipes"), .count = plain,
				.examples = text_end(&examples),
				.choices = choices_of("unrelated", _("no, none does"), "each",
						      _("ask me about each one"), NULL) });
	buffer_clear(&examples);
	return is_asked;
}

void register_ask_values(struct register_import *r)
{
	const bool omits_remarks = ask_all_remarks(r);
	json_t **all = calloc(json_object_size(r->meanings) + 1, sizeof(json_t *));
	unsigned count = 0, unknown_donors = 0, shown[SUBJECTS] = { 0 };
	for (void *at = json_object_iter(r->meanings); at;
	     at = json_object_iter_next(r->meanings, at)) {
		json_t *entry = json_object_iter_value(at);
		if (is_open(entry))
			json_array_append_new(r->questions, released_question(r, entry));
		unknown_donors += is_open(entry) && number_in(entry, "subject") == DONOR;
		all[count] = entry;
		count += number_in(entry, "count") > 0
			 && !(omits_remarks && is_plain_remark(entry));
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
static int save_donor(const struct register_import *r, json_t *entry, struct fault *f)
{
	char number[SIRET_SIZE + 2];
	const char *word = text_in(entry, "word"), *cell = text_in(entry, "cell");
	if (subject_of(entry) != &subjects[DONOR] || !*cell)
		return 0;
	const char *type = *word ? word
				 : register_meaning(r, "donor_type", text_in(entry, "listed_type"));
	struct donor d = { .type = word_value(subjects[DONOR].words, type) };
	if (d.type == TRAC__DONOR_TYPE__INDIVIDUAL) {
		json_object_del(entry, "is_answer");
		return 0;
	}
	snprintf(d.number, sizeof d.number, "%s", text_in(entry, "number"));
	found_text(d.name, cell, *donor_read_number(cell, number) ? 0 : strlen(cell));
	return donor_save(r->home, &d, false, f) < 0 && f->code != FAULT_INPUT ? -1 : 0;
}

int register_save_answers(const struct register_import *r, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1];
	const char *name;
	json_t *entry;
	int rc = private_begin(r->db, f);
	if (rc < 0)
		return -1;
	json_object_foreach(r->meanings, name, entry)
	{
		if (rc == 0)
			rc = save_donor(r, entry, f);
		if (rc == 0 && has_flag(entry, "is_answer"))
			rc = saved_answers_set(r->db, SAVED_MEANING, make_stored_key(r, entry, hex),
					       text_in(entry, "word"), f);
	}
	return private_end(r->db, rc, f);
}
