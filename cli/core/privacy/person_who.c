/* Decides who is meant by a name, and which texts are certainly about that person. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/output/json.h"
#include "cli/core/parties/parties.h"
#include "cli/core/privacy/person.h"
#include "store/private/people.h"

static const char titles[] = NAME_TITLES;

/* Writes the words that identify a person. A title counts only before a single word, where it is
 * all that separates "M. Martin" from "Mme Martin". */
static void identifying_words(const char *name, char out[NAME_FOLDED_SIZE])
{
	name_fold_without(name, titles, out);
	if (!strchr(out, ' '))
		name_fold(name, out);
}

static void identity(const char *name, char out[NAME_FOLDED_SIZE])
{
	char words[NAME_FOLDED_SIZE];
	identifying_words(name, words);
	name_sort_key(words, out);
}

static bool is_same_person(const char *a, const char *b)
{
	char left[NAME_FOLDED_SIZE], right[NAME_FOLDED_SIZE];
	identity(a, left);
	identity(b, right);
	return !strcmp(left, right);
}

static const char *name_at(const struct subject *s, size_t i)
{
	return json_string_value(json_object_get(json_array_get(s->people, i), "name"));
}

/* --- people with a similar name --- */

static bool matches_query(const struct subject *s, const char *name)
{
	return name_contains(name, s->query) || name_has_words(name, s->query);
}

/* Also keeps a shorter name, because "Mme Gueguen" may be the Apolline Gueguen who asks. */
static void add_similar(struct subject *s, json_t *seen, const char *name, const char *code)
{
	char words[NAME_FOLDED_SIZE], key[2 * TEXT_MAX + 2];
	name_fold_without(name, titles, words);
	snprintf(key, sizeof key, "%s %s", code ? code : "", name);
	if (json_object_get(seen, key)
	    || !(matches_query(s, name) || name_has_words(s->query, words)))
		return;
	json_object_set_new_nocheck(seen, key, json_true());
	json_array_append_new(s->people, json_pack("{s:o, s:o}", "name", json_path(name), "code",
						   json_text(code)));
}

static int find_with_word(struct subject *s, json_t *seen, struct people *book, char *word,
			  struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	if (people_list(book, word, f) < 0)
		return -1;
	for (unsigned i = 0; i < book->count; i++) {
		if (strcmp(book->at[i].code, PEOPLE_NOBODY) != 0)
			add_similar(s, seen, book->at[i].name, book->at[i].code);
	}
	q.name = word;
	struct recipient_records found;
	const int rc = parties_ask_recipients(&found, book->home, &q, f);
	for (unsigned i = 0; i < found.total; i++) {
		if (parties_recipient_name(found.at[i].typed))
			add_similar(s, seen, parties_recipient_name(found.at[i].typed), NULL);
	}
	parties_clear_recipients(&found);
	return rc;
}

static int find_similar(struct subject *s, struct people *book, struct fault *f)
{
	char words[NAME_FOLDED_SIZE], longest[NAME_FOLDED_SIZE];
	json_t *seen = json_object();
	int rc = 0;
	memcpy(words, s->query, sizeof words);
	name_longest_word(s->query, longest);
	for (char *rest = words; rc == 0 && rest;) {
		char *word = strsep(&rest, " ");

		if (name_length(word) >= NAME_LENGTH_MIN || !strcmp(word, longest))
			rc = find_with_word(s, seen, book, word, f);
	}
	json_decref(seen);
	return rc;
}

/* --- choosing one --- */

/* A whole name selects its owner among several matches. A single word does not. */
static void choose(struct subject *s)
{
	char key[NAME_FOLDED_SIZE];
	const char *only = NULL, *exact = NULL;
	json_t *distinct = json_object();
	for (size_t i = 0; i < json_array_size(s->people); i++) {
		if (!matches_query(s, name_at(s, i)))
			continue;
		only = name_at(s, i);
		identity(only, key);
		json_object_set_new_nocheck(distinct, key, json_true());
		if (!exact && strchr(key, ' ') && is_same_person(only, s->name))
			exact = only;
	}
	s->matches = (unsigned)json_object_size(distinct);
	json_decref(distinct);
	if (s->is_known)
		return;
	s->is_ambiguous = !exact && s->matches > 1;
	s->is_known = only && !s->is_ambiguous;
	if (s->is_known)
		snprintf(s->name, sizeof s->name, "%s", exact ? exact : only);
}

static void collect_codes(struct subject *s)
{
	for (size_t i = 0; i < json_array_size(s->people); i++) {
		json_t *code = json_object_get(json_array_get(s->people, i), "code");

		if (json_is_string(code) && subject_is_named(s, name_at(s, i))
		    && !subject_has_code(s, json_string_value(code)))
			json_array_append(s->codes, code);
	}
}

static void add_spelling(void *subject, const char *code, const char *name)
{
	struct subject *s = subject;
	if (subject_has_code(s, code))
		return;
	json_array_append_new(s->codes, json_string(code));
	json_array_append_new(s->people, json_pack("{s:o, s:o}", "name", json_path(name), "code",
						   json_text(code)));
}

/* Adds the entries that are merged with those of the person. */
static int collect_spellings(struct subject *s, const char *home, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int rc = db ? 0 : -1;
	for (size_t i = json_array_size(s->codes); rc == 0 && i-- > 0;)
		rc = person_each_spelling(db, json_string_value(json_array_get(s->codes, i)),
					  add_spelling, s, f);
	private_close(db);
	return rc;
}

int subject_find(struct subject *s, const char *home, const char *typed, struct fault *f)
{
	const struct people_row *one = NULL;
	struct people book;
	*s = (struct subject){ .people = json_array(), .codes = json_array() };
	if (strlen(typed) > TEXT_MAX || name_length(typed) < NAME_LENGTH_MIN)
		return fault_set(f, FAULT_USAGE,
				 "the name is too short or too long. Give a whole name, or a code "
				 "such as p-482193");
	people_open(&book, home);
	const bool is_code = people_code_size(typed) == strlen(typed);
	int rc = is_code ? people_get(&book, typed, &one, f) : 0;
	if (is_code)
		json_array_append_new(s->codes, json_string(typed));
	s->is_known = one != NULL;
	snprintf(s->name, sizeof s->name, "%s", one ? one->name : typed);
	name_fold_without(s->name, titles, s->query);
	if (name_length(s->query) < NAME_LENGTH_MIN)
		name_fold(s->name, s->query);
	if (rc >= 0)
		rc = find_similar(s, &book, f);
	people_close(&book);
	choose(s);
	if (!is_code)
		collect_codes(s);
	return rc < 0 ? -1 : collect_spellings(s, home, f);
}

void subject_clear(struct subject *s)
{
	json_decref(s->people);
	json_decref(s->codes);
}

/* --- whose text --- */

bool subject_is_named(const struct subject *s, const char *name)
{
	return s->is_known && is_same_person(s->name, name);
}

bool subject_has_code(const struct subject *s, const char *text)
{
	for (size_t i = 0; i < json_array_size(s->codes); i++) {
		if (strstr(text, json_string_value(json_array_get(s->codes, i))))
			return true;
	}
	return false;
}

/* Counts the runs of consecutive words of a name in a text. */
struct runs {
	const char *name;
	char current[NAME_FOLDED_SIZE];
	unsigned whole, partial;
};

static void extend_run(void *runs, const char *word)
{
	struct runs *r = runs;
	const size_t used = strlen(r->current);
	if (name_has_words(r->name, word)) {
		snprintf(r->current + used, sizeof r->current - used, " %s", word);
		return;
	}
	if (used > 0 && name_has_words(r->current, r->name))
		r->whole++;
	else if (used > 0)
		r->partial++;
	r->current[0] = '\0';
}

/* Makes "Jean-Marie" one word, so that "Jean-Marie Martin" is not taken for Marie Martin. */
static void join_hyphenated(char *text)
{
	char *to = text;
	for (const char *from = text; *from; from++) {
		if (*from != '-')
			*to++ = *from;
	}
	*to = '\0';
}

static bool names_another(const struct subject *s, const char *text)
{
	char words[NAME_FOLDED_SIZE];
	for (size_t i = 0; i < json_array_size(s->people); i++) {
		identifying_words(name_at(s, i), words);
		if (name_has_words(text, words) && !name_has_words(s->name, words))
			return true;
	}
	return false;
}

bool subject_owns(const struct subject *s, const char *text)
{
	char name[TEXT_MAX + 1], words[NAME_FOLDED_SIZE];
	struct runs r = { .name = words };
	char *joined = s->is_ambiguous || names_another(s, text) ? NULL : strdup(text);
	if (!joined)
		return false;
	memcpy(name, s->name, sizeof name);
	join_hyphenated(name);
	join_hyphenated(joined);
	identifying_words(name, words);
	name_each_whole_word(joined, extend_run, &r);
	extend_run(&r, "");
	free(joined);
	if (r.partial > 0)
		return false;
	return (r.whole > 0 && strchr(words, ' ')) || subject_has_code(s, text);
}
