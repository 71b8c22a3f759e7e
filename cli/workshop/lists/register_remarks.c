/* Judges whether a cell that is not read as a result may deny the wipe of its row. */
#include <string.h>

#include "cli/workshop/lists/register.h"
#include "proto/redaction/name.h"

/* These words deny a wipe in any remark that is not about another part of the device. */
#define DEFECT_WORDS " ko nok refaire impossible interrompu incomplet "
/* These deny it beside a word for the wipe or the disk. */
#define NEGATIONS " non pas not effacer "
/* Beside a word for the disk, these may state that the device no longer has it. */
#define GONE_WORDS \
	" detruit perce broye retire enleve absent sans aucun destroyed drilled shredded removed no "

/* Writes the words of a clause, without a negated failure such as « sans erreur ». */
static void fold_clause(const char *clause, char out[NAME_FOLDED_SIZE])
{
	char *before = NULL;
	name_fold(clause, out);
	for (char *word = out; *word; word += strspn(word, " ")) {
		char one[TEXT_MAX + 1];
		const size_t size = strcspn(word, " ");
		snprintf(one, sizeof one, "%.*s", (int)size, word);
		if (before && title_has_word(one, FAILURE_WORDS))
			memset(before, ' ', (size_t)(word + size - before));
		if (title_has_word(one, " sans aucun aucune pas no without 0 "))
			before = word;
		else if (strcmp(one, "d") != 0)
			before = NULL;
		word += size;
	}
}

static enum remark_kind judge_clause(const char *clause, enum column_topic topic, bool is_implied)
{
	char words[NAME_FOLDED_SIZE];
	/* Most cells have none of these words. */
	if (!title_has_word(clause, FAILURE_WORDS DEFECT_WORDS NEGATIONS))
		return REMARK_NONE;
	fold_clause(clause, words);
	const bool has_failure = title_has_word(words, FAILURE_WORDS);
	if (!has_failure && !title_has_word(words, DEFECT_WORDS NEGATIONS))
		return REMARK_NONE;
	if (topic != TOPIC_IGNORED && title_has_word(words, WIPE_WORDS))
		return REMARK_DENIAL;
	if (topic == TOPIC_STATUS)
		return has_failure && is_implied ? REMARK_DENIAL : REMARK_NONE;
	if (topic == TOPIC_REMARKS && title_has_word(words, DISK_WORDS))
		return REMARK_DENIAL;
	if (!has_failure && !title_has_word(words, DEFECT_WORDS))
		return REMARK_NONE;
	return topic == TOPIC_DISK
			       || (topic == TOPIC_REMARKS
				   && (has_failure || !title_has_word(words, OTHER_WORDS)))
		       ? REMARK_DENIAL
		       : REMARK_FAILURE;
}

enum remark_kind remark_judge(const char *text, enum column_topic topic, bool is_implied)
{
	enum remark_kind kind = topic == TOPIC_REMARKS ? REMARK_PLAIN : REMARK_NONE;
	const char *whole = text;
	while (topic != TOPIC_NONE && *text) {
		char clause[2 * TEXT_MAX];
		const size_t size = strnlen(text, sizeof clause - 1), end = strcspn(text, ",;.");
		snprintf(clause, sizeof clause, "%.*s", (int)(end < size ? end : size), text);
		const enum remark_kind found = judge_clause(clause, topic, is_implied);
		if (found > kind)
			kind = found;
		text += end < size ? end + 1 : size;
	}
	return kind && topic == TOPIC_STATUS && register_known_status(whole) ? REMARK_NONE : kind;
}

enum remark_kind remark_judge_unwiped(const char *text, enum column_topic topic)
{
	return topic == TOPIC_REMARKS && title_has_word(text, DISK_WORDS)
			       && title_has_word(text, GONE_WORDS)
		       ? REMARK_DISK
		       : REMARK_NONE;
}

/* « Remarques atelier » has remarks as « Remarques » does. */
static bool names_remarks(const char *title)
{
	char words[NAME_FOLDED_SIZE], *rest = words, *word;
	struct meaning is;
	name_fold(title, words);
	while ((word = strsep(&rest, " "))) {
		if (title_find_typed(word, &is) && is.how == HOW_NOTE)
			return true;
	}
	return false;
}

enum column_topic column_find_topic(const struct column *c)
{
	if (!c->passed)
		return strcmp(c->is.field, "status") ? TOPIC_NONE : TOPIC_STATUS;
	if (c->passed == PASSED_NOTE || names_remarks(c->title))
		return TOPIC_REMARKS;
	if (c->passed == PASSED_MAP)
		return TOPIC_IGNORED;
	return c->passed == PASSED_DISK || title_has_word(c->title, WIPE_WORDS DISK_WORDS)
		       ? TOPIC_DISK
		       : TOPIC_OTHER;
}
