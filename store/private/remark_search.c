/* Searches notes and reservations through the index of words. */
#include "store/private/remark_search.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/redaction/name.h"
#include "store/private/mentions.h"
#include "store/private/sql.h"

/* Rows with the longest word that are compared with the other words. */
#define CANDIDATES_MAX 2000
#define WITH_WORD(table) \
	" FROM name_word w CROSS JOIN " table " t ON t.id = w.row WHERE w.source = ?1" \
	" AND w.word BETWEEN ?2 AND ?2 || char(0x10ffff)"
#define NEWEST_FIRST " ORDER BY w.word DESC, w.row DESC LIMIT ?3"

struct match {
	const char *text, *word;
	bool has_word, lacks_word;
};

static void compare_word(void *ctx, const char *word)
{
	struct match *m = ctx;
	m->has_word |= strncmp(word, m->word, strlen(m->word)) == 0;
}

static void find_word(void *ctx, const char *word)
{
	struct match *m = ctx;
	m->word = word;
	m->has_word = false;
	name_each_word(m->text, compare_word, m);
	m->lacks_word |= !m->has_word;
}

static bool is_new_match(const struct found_remarks *out, const char *device, const char *text,
			 const char *question)
{
	struct match m = { .text = text };
	for (unsigned i = 0; i < out->count; i++) {
		if (out->device[i] && strcmp(out->device[i], device) == 0)
			return false;
	}
	name_each_whole_word(question, find_word, &m);
	return !m.lacks_word;
}

static int search(struct private_db *db, enum mention_source source, const char *question,
		  struct found_remarks *out, struct fault *f)
{
	static const char notes[] = "SELECT t.device, t.text" WITH_WORD("notes") NEWEST_FIRST;
	static const char reservations[] = "SELECT t.device, t.reserved_for" WITH_WORD(
		"placements") " AND t.reserved_for <> '' AND t.id = (SELECT max(id) FROM placements"
			      " WHERE device = t.device AND NOT is_undone)" NEWEST_FIRST;
	char word[NAME_FOLDED_SIZE];
	struct sql_rows r;
	unsigned seen = 0;
	int rc = 0;
	name_longest_word(question, word);
	if (strlen(word) < 2)
		return 0;
	sql_select(&r, db, source == MENTION_NOTE ? notes : reservations,
		   SQL_ARGS(sql_int(source), sql_text(word), sql_int(CANDIDATES_MAX)));
	while (!out->has_more && sql_next(&r)) {
		const char *device = sql_column_text(&r, 0), *text = sql_column_text(&r, 1);
		const unsigned i = out->count;
		out->has_more = ++seen == CANDIDATES_MAX || i == REMARKS_FOUND_MAX;
		if (out->has_more || !is_new_match(out, device, text, question))
			continue;
		out->device[i] = strdup(device);
		out->text[i] = strdup(text);
		out->is_reservation[out->count++] = source != MENTION_NOTE;
	}
	return sql_finish(&r, f) < 0 ? -1 : rc;
}

int remarks_search(const char *home, const char *question, struct found_remarks *out,
		   struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	*out = (struct found_remarks){ 0 };
	int rc = db ? search(db, MENTION_PLACEMENT, question, out, f) : -1;
	if (rc == 0)
		rc = search(db, MENTION_NOTE, question, out, f);
	private_close(db);
	return rc;
}

void found_remarks_clear(struct found_remarks *found)
{
	for (unsigned i = 0; i < found->count; i++) {
		free(found->device[i]);
		free(found->text[i]);
	}
	found->count = 0;
}
