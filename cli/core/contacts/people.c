/* Reads and writes the address book of the workshop. */
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "daemon/common/random.h"
#include "proto/base/array.h"
#include "proto/base/shell.h"
#include "proto/redaction/name.h"
#include "store/private/mentions.h"
#include "store/private/people.h"

#define CODE_TEXT PEOPLE_CODE_SIZE
/* So many draws all fail only if more than 99 % of the codes are used. */
#define DRAWS_MAX 5000

struct people_cache {
	struct private_db *db;
	bool is_writable;
	void *rows;                    /* a tree of struct people_row, one block each */
	const struct people_row *last; /* that keep_row() was given */
};

void people_open(struct people *p, const char *home)
{
	*p = (struct people){ .cache = calloc(1, sizeof *p->cache) };
	snprintf(p->home, sizeof p->home, "%s", home ? home : "");
}

void people_close(struct people *p)
{
	if (p->cache) {
		private_close(p->cache->db);
		tdestroy(p->cache->rows, free);
	}
	free(p->cache);
	free(p->at);
	*p = (struct people){ .home = "" };
}

/* Reading creates no database, so the first change has to open it again. */
static struct private_db *open_database(const struct people *p, bool write, struct fault *f)
{
	struct people_cache *c = p->cache;
	if (c->db && (c->is_writable || !write))
		return c->db;
	struct private_db *db = private_open(p->home, write ? PRIVATE_WRITE : PRIVATE_READ, f);
	private_close(c->db);
	c->is_writable = write;
	return c->db = db;
}

/* --- reading --- */

static int compare_rows(const void *a, const void *b)
{
	const struct people_row *left = a, *right = b;
	const int order = strcmp(left->code, right->code);
	return order ? order : strcmp(left->name, right->name);
}

/* Keeps one copy of each entry, however often it is read. */
static void keep_row(void *cache, const char *code, const char *name)
{
	struct people_cache *c = cache;
	code = code && *code ? code : PEOPLE_NOBODY;
	const size_t code_size = strlen(code) + 1, name_size = strlen(name) + 1;
	struct people_row *row = malloc(sizeof *row + code_size + name_size);
	row->code = memcpy(row + 1, code, code_size);
	row->name = memcpy(row->code + code_size, name, name_size);
	struct people_row **kept = tsearch(row, &c->rows, compare_rows);
	c->last = *kept;
	if (c->last != row)
		free(row);
}

int people_get(const struct people *p, const char *text, const struct people_row **out,
	       struct fault *f)
{
	struct private_db *db = open_database(p, false, f);
	const int found = db ? person_find(db, text, keep_row, p->cache, f) : -1;
	*out = found > 0 ? p->cache->last : NULL;
	return found;
}

const struct people_row *people_find(const struct people *p, const char *text)
{
	const struct people_row *one;
	struct fault ignored;
	people_get(p, text, &one, &ignored);
	return one;
}

static void list_row(void *people, const char *code, const char *name)
{
	struct people *p = people;
	keep_row(p->cache, code, name);
	ARRAY_MORE(p->at, p->count, p->room);
	p->at[p->count++] = *p->cache->last;
}

/* Without a test, finds the names that have all words of the text. */
static int list_matching(struct people *p, const char *text, mention_test *test, struct fault *f)
{
	struct private_db *db = open_database(p, false, f);
	struct mentions found = { 0 };
	p->count = 0;
	const int rc = !db     ? -1
		       : !text ? person_each(db, list_row, p, f)
		       : test  ? mentions_find(db, MENTION_PERSON, text, test, &found, f)
			       : mentions_find_people(db, text, &found, f);
	for (unsigned i = 0; rc == 0 && i < found.count; i++)
		list_row(p, found.at[i].about, found.at[i].text);
	mentions_clear(&found);
	return rc;
}

static bool has_part(const char *name, const char *part)
{
	return name_contains(name, part) || name_has_words(name, part);
}

int people_list(struct people *p, const char *text, struct fault *f)
{
	const struct people_row *one = NULL;
	if (text && people_get(p, text, &one, f) < 0)
		return -1;
	if (list_matching(p, text && *text ? text : NULL, has_part, f) < 0)
		return -1;
	/* an entry that was found by its code, or as "JeanDupont" */
	for (unsigned i = 0; one && i < p->count; i++) {
		if (!strcmp(p->at[i].code, one->code) && strcmp(one->code, PEOPLE_NOBODY) != 0)
			return 0;
	}
	if (one && !has_part(one->name, text))
		list_row(p, one->code, one->name);
	return 0;
}

/* Writes the folded words of a question that can be part of a name. */
static void name_in_question(const char *question, char out[NAME_FOLDED_SIZE])
{
	static const char idle[] = " ou est sont l d la le les de du des un une a ordinateur ordinateurs "
				   "appareil pc mme m mr where is the computer of ";
	name_fold_without(question, idle, out);
}

bool people_is_meant(const char *name, const char *question)
{
	char words[NAME_FOLDED_SIZE];
	name_in_question(question, words);
	return name_has_words(name, words);
}

void people_search_word(const char *question, char out[NAME_FOLDED_SIZE])
{
	char words[NAME_FOLDED_SIZE];
	name_in_question(question, words);
	name_longest_word(words, out);
}

int people_search(struct people *p, const char *question, struct fault *f)
{
	char words[NAME_FOLDED_SIZE];
	name_in_question(question, words);
	p->count = 0;
	return *words ? list_matching(p, words, NULL, f) : 0;
}

/* --- changes --- */

static int check_name(const char *name, struct fault *f)
{
	if (*name && *name != ' ' && strlen(name) <= TEXT_MAX && text_is_clean(name, strlen(name)))
		return 0;
	return fault_set(f, FAULT_INPUT, "\"%.40s\" is not a valid name. Give one line of 1 to %d "
					 "bytes", name,
			 TEXT_MAX);
}

void people_say_new(const struct people *p, const char *code)
{
	const struct people_row *one = people_find(p, code);
	if (!one)
		return;
	observer_notice(_("For privacy, other members do not see the name \"%s\": events show the "
			  "code %s instead. If this is not a person but a role or an "
			  "organisation, future events can show the name. For that, run: %s\n"),
			safe(one->name), safe(one->code),
			shell_command("trac people --role %s", one->name).text);
}

/* Draws a code that nobody has: digits, which make no word and are easily told on the telephone. */
static int draw_code(struct private_db *db, char out[CODE_TEXT], struct fault *f)
{
	for (unsigned i = 0; i < DRAWS_MAX; i++) {
		uint32_t random;

		random_bytes(&random, sizeof random);
		snprintf(out, CODE_TEXT, "p-%06u", random % 999999 + 1);
		const int is_used = person_code_is_used(db, out, f);
		if (is_used <= 0)
			return is_used;
	}
	return fault_set(f, FAULT_LIMIT, "the address book has used all of its one million codes, "
					 "so no person can be added. Enter a role, such as "
					 "\"technician\", instead of the person's name");
}

/* Adds a person, unless another process did meanwhile. */
static int add_person(struct people *p, const char *name, const struct people_row **out,
		      struct fault *f)
{
	char code[CODE_TEXT];
	struct private_db *db = open_database(p, true, f);
	if (!db || private_begin(db, f) < 0)
		return -1;
	int rc = people_get(p, name, out, f);
	const bool is_new = rc == 0;
	if (is_new)
		rc = draw_code(db, code, f) < 0 || person_insert(db, code, name, f) < 0
			? -1 : people_get(p, code, out, f);
	return private_end(db, rc, f);
}

const char *people_code(void *book, const char *name, struct fault *f)
{
	const struct people_row *one = NULL;
	int rc = check_name(name, f) < 0 ? -1 : people_get(book, name, &one, f);
	if (rc == 0)
		rc = add_person(book, name, &one, f);
	return rc <= 0 ? NULL : strcmp(one->code, PEOPLE_NOBODY) ? one->code : name;
}

const char *people_code_any(struct people *p, const char *name, struct fault *f)
{
	char code[CODE_TEXT];
	const struct people_row *one = NULL;
	if (!people_code(p, name, f) || people_get(p, name, &one, f) <= 0)
		return NULL;
	if (strcmp(one->code, PEOPLE_NOBODY) != 0)
		return one->code;
	struct private_db *db = open_database(p, true, f);
	if (!db || private_begin(db, f) < 0)
		return NULL;
	const int rc = draw_code(db, code, f) < 0 ? -1 : person_give_code(db, one->name, code, f);
	return private_end(db, rc, f) < 0 || people_get(p, code, &one, f) <= 0 ? NULL : one->code;
}

int people_discard(struct people *p, const char *code, struct fault *f)
{
	struct private_db *db = open_database(p, true, f);
	return !db || person_remove(db, code, f) < 0 ? -1 : 0;
}

int people_add_role(struct people *p, const char *text, struct fault *f)
{
	const struct people_row *one;
	if (check_name(text, f) < 0 || people_get(p, text, &one, f) < 0)
		return -1;
	if (one && !strcmp(one->code, PEOPLE_NOBODY) && !strcmp(one->name, text))
		return 0;
	struct private_db *db = open_database(p, true, f);
	if (!db || private_begin(db, f) < 0)
		return -1;
	const int rc = person_remove(db, text, f) < 0 ? -1 : person_insert(db, NULL, text, f);
	return private_end(db, rc, f);
}

int people_set_name(struct people *p, const char *code, const char *name, struct fault *f)
{
	const struct people_row *one;
	if (!*code || people_code_size(code) != strlen(code))
		return fault_set(f, FAULT_INPUT, "\"%.40s\" is not a code of a person, such as "
						 "p-482193", code);
	struct private_db *db = check_name(name, f) < 0 ? NULL : open_database(p, true, f);
	if (!db || private_begin(db, f) < 0)
		return -1;
	int rc = people_get(p, name, &one, f);
	if (rc > 0 && strcmp(one->code, code) != 0)
		rc = fault_set(f, FAULT_INPUT, "the address book already has \"%s\". If both are the "
			       "same person, add --merge. If not, add a word that tells the two "
			       "apart", name);
	if (rc >= 0)
		rc = person_separate(db, code, f);
	if (rc >= 0)
		rc = person_remove(db, code, f) < 0 ? -1 : person_insert(db, code, name, f);
	return private_end(db, rc, f);
}

int people_remove(struct people *p, const char *text, struct fault *f)
{
	struct private_db *db = open_database(p, true, f);
	const int count = db ? person_forget(db, text, f) : -1;
	if (count == 0)
		return fault_set(f, FAULT_ABSENT, "\"%s\" is not in the address book. Give the "
						  "code or the whole name, as trac people lists "
						  "them", text);
	return count < 0 ? -1 : 0;
}

#define CODE_SIZE 8

size_t people_code_size(const char *at)
{
	return !strncmp(at, "p-", 2) && strspn(at + 2, "0123456789") == CODE_SIZE - 2 ? CODE_SIZE
										      : 0;
}

void people_write(struct people *p, const char *text, struct buffer *out)
{
	char code[CODE_SIZE + 1];
	for (const char *at = text; *at; at++) {
		write_u8(out, (uint8_t)*at);
		if (!people_code_size(at))
			continue;
		memcpy(code, at, CODE_SIZE);
		code[CODE_SIZE] = '\0';
		write_format(out, "%s", code + 1);
		at += CODE_SIZE - 1;
		const struct people_row *one = people_find(p, code);
		if (one)
			write_format(out, " (%s)", safe(one->name));
	}
}
