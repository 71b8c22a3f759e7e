/* Looks up the words for actions, fields and values in conf/data/synonyms.tsv. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/base/known_good.h"
#include "proto/base/near.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"

enum { CELL_CLASS, CELL_SCOPE, CELL_WORDS, CELL_MEANING, CELL_IMPLIED };

bool synonym_next(const char **list, char out[FIELD_NAME_SIZE])
{
	const size_t size = strcspn(*list, ",");
	if (!**list)
		return false;
	const size_t kept = size < FIELD_NAME_SIZE ? size : FIELD_NAME_SIZE - 1;
	memcpy(out, *list, kept);
	out[kept] = '\0';
	*list += size + ((*list)[size] == ',');
	return true;
}

/* Returns the number of the row, or -1. */
static int find_row(const char *class, const char *scope, const char *word)
{
	char one[FIELD_NAME_SIZE];
	for (unsigned i = 0; i < data_synonyms.count; i++) {
		const struct data_row row = data_row(&data_synonyms, i);
		const char *words = row.cell[CELL_WORDS];
		if (strcmp(row.cell[CELL_CLASS], class) != 0
		    || (scope && *row.cell[CELL_SCOPE] && strcmp(row.cell[CELL_SCOPE], scope) != 0))
			continue;
		while (synonym_next(&words, one)) {
			if (word_is(word, one))
				return (int)i;
		}
	}
	return -1;
}

struct synonym synonym_find(const char *class, const char *scope, const char *word)
{
	char text[4 * FIELD_NAME_SIZE];
	int at;
	snprintf(text, sizeof text, "%s %s %s", class, scope ? scope : "*", word);
	const struct span key = { (const uint8_t *)text, strlen(text) };
	if (!known_answer(&data_synonyms, key, &at)) {
		at = find_row(class, scope, word);
		now_known_answer(&data_synonyms, key, at);
	}
	if (at < 0)
		return (struct synonym){ "", "" };
	const struct data_row row = data_row(&data_synonyms, (unsigned)at);
	return (struct synonym){ row.cell[CELL_MEANING], row.cell[CELL_IMPLIED] };
}

const char *synonym_value(const ProtobufCEnumDescriptor *e, const char *word)
{
	if (word_value(e, word) > 0)
		return word;
	const char *meaning = synonym_find("value", e->short_name, word).meaning;
	return *meaning ? meaning : NULL;
}

bool statement_is_failure(const char *word)
{
	const char *outcome = synonym_value(&trac__outcome__descriptor, word);
	return outcome && word_value(&trac__outcome__descriptor, outcome) != TRAC__OUTCOME__SUCCESS;
}

const struct action_type *action_typed(const char *word)
{
	const struct action_type *a;
	for (enum action_id id = 0; (a = action_get(id)); id++) {
		if (word_is(word, activity_name(id)) || word_is(word, a->verb)
		    || word_is(word, a->one))
			return a;
	}
	return action_get(activity_parse_name(synonym_find("action", NULL, word).meaning));
}

const char *action_word(enum action_id id)
{
	return id == ACTION_READY ? "refurbished" : activity_name(id);
}

static void refuse_action(const char *word, struct fault *f)
{
	struct near meant = near_to(word);
	for (enum action_id id = 0; action_get(id); id++)
		near_try(&meant, action_word(id));
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		near_try(&meant, kind_at(i)->name);
		near_try(&meant, kind_at(i)->name_fr);
	}
	if (near_is_close(&meant)) {
		fault_set(f, FAULT_INPUT, "\"%s\" is not a kind of event. Did you mean \"%s\"?",
			  quote_text(word).text, meant.best);
		return;
	}
	/* The table begins with the usual actions. */
	struct buffer usual = { .max = FAULT_TEXT_MAX };
	for (enum action_id id = 0; id <= ACTION_LOST; id++)
		write_format(&usual, "%s%s", id ? ", " : "", action_word(id));
	fault_set(
		f, FAULT_INPUT,
		"\"%s\" is not a kind of event. The usual actions are %s. For the others, run: trac record --help all",
		quote_text(word).text, text_end(&usual));
	buffer_clear(&usual);
}

const struct kind *statement_find_kind(const char *word, const struct action_type **action,
				       struct fault *f)
{
	const struct kind *kind = kind_by_name(word);
	*action = kind ? NULL : action_typed(word);
	if (*action && (*action)->id == ACTION_REPLACEMENT) {
		fault_set(f, FAULT_USAGE,
			  "a replacement concerns two devices. Run trac web, and choose Replace on "
			  "the page of the device that came back");
		return NULL;
	}
	if (*action)
		return action_kind(*action);
	if (!kind)
		kind = kind_by_name(synonym_find("action", NULL, word).meaning);
	if (!kind)
		refuse_action(word, f);
	return kind;
}
