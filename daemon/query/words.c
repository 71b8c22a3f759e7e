/* Finds devices by words about them: their maker, model, donor or lot. The catalog selects the
 * events that may match, and each of these is then compared as it was typed. */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/base/array.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"
#include "proto/wire/unpack.h"
#include "store/index/index.h"
#include "store/log/entries.h"
#include "store/private/text_search.h"
#include "store/private/texts.h"

/* One more than trac shows, so that it need not ask whether there are more. */
#define FOUND_MAX (SEARCH_VALUES_MAX + 1)
/* More words than a person types; the others are ignored. */
#define WORDS_MAX 8
/* A shorter word must begin a word: HP is not in GraPHPad. */
#define INSIDE_LEAST 4
/* A word that is in the typed texts of more codes and events is too common to select events. */
#define TYPED_KEYS_MAX 1024
/* Events with one id: an event and its copies. */
#define COPIES_MAX 8
/* Above the highest field number of an event. */
#define FIELD_NUMBERS 256

/* A code, or an event with a shortened text, whose typed text has one of the words. */
struct typed_key {
	char text[2 * EVENT_ID_SIZE + 1];
	struct position at; /* of the event; log 0 for a code */
	unsigned word;
};

/* Sets of words are bits. */
struct words {
	struct queries *queries;
	struct txn *txn;
	unsigned count;
	char word[WORDS_MAX][NAME_FOLDED_SIZE];
	bool is_long[WORDS_MAX];
	unsigned common; /* words that any event may have */
	unsigned seen;   /* in the event that is being compared */
	unsigned key_count, key_room, keys_before_word;
	struct typed_key *key;     /* owned */
	struct hashtable key_hash; /* by code, or by the first position of the event's page */
	/* The kinds of events, by field number, whose shortened texts may have a word. */
	bool has_kinds, kind[FIELD_NUMBERS];
	unsigned found;
	char *device[FOUND_MAX];
	Trac__Event *event[FOUND_MAX]; /* owned; has the texts */
};

static unsigned all_words(const struct words *w)
{
	return (1U << w->count) - 1;
}

static unsigned words_in(const struct words *w, const char *folded)
{
	unsigned seen = 0;
	for (unsigned i = 0; i < w->count; i++) {
		const char *at = strstr(folded, w->word[i]);
		while (at && !w->is_long[i] && at != folded && at[-1] != ' ')
			at = strstr(at + 1, w->word[i]);
		seen |= at ? 1U << i : 0;
	}
	return seen;
}

/* --- words that only typed texts have --- */

static bool add_key(void *ctx, const char *key, const char *text)
{
	struct words *w = ctx;
	(void)text;
	if (w->key_count - w->keys_before_word == TYPED_KEYS_MAX) {
		w->common |= w->seen;
		return false;
	}
	ARRAY_MORE(w->key, w->key_count, w->key_room);
	struct typed_key *to = &w->key[w->key_count++];
	*to = (struct typed_key){ .word = w->seen };
	strncpy(to->text, key, sizeof to->text - 1);
	return true;
}

static uint64_t page_hash(struct position at)
{
	return position_hash((struct position){ at.log, at.index / CATALOG_PAGE });
}

/* Sets the position of a key that is an event id. Returns false if several entries have the id. */
static bool locate(const struct words *w, struct typed_key *key)
{
	struct position at[COPIES_MAX];
	uint8_t id[EVENT_ID_SIZE];
	if (hex_read(id, sizeof id, key->text) < 0)
		return true;
	const unsigned count = index_find(ledger_index(w->queries->ledger), w->txn, KEY_EVENT, id,
					  sizeof id, at, COPIES_MAX);
	if (count == 1)
		key->at = at[0];
	return count <= 1;
}

static bool add_kind(void *ctx, const char *name, const char *text)
{
	struct words *w = ctx;
	const ProtobufCFieldDescriptor *field =
		protobuf_c_message_descriptor_get_field_by_name(&trac__event__descriptor, name);
	(void)text;
	if (field && (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) && field->id < FIELD_NUMBERS)
		w->kind[field->id] = true;
	else if (field)
		w->has_kinds = false; /* every kind has this field */
	return w->has_kinds;
}

/* A common word has every event compared, and most kinds need no query for shortened texts. */
static void find_kinds(struct words *w, struct private_db *db)
{
	struct fault ignored;
	w->has_kinds = true;
	for (unsigned i = 0; w->has_kinds && i < w->count; i++) {
		if (texts_search(db, TEXT_FIELDS_WITH_PART, w->word[i], add_kind, w, &ignored) < 0)
			w->has_kinds = false;
	}
}

/* If the private database is damaged, only codes are compared, as in a device's history. */
static void find_typed_keys(struct words *w)
{
	struct fault ignored;
	struct private_db *db = privatedb_read(w->queries->privatedb, &ignored);
	for (unsigned i = 0; db && i < w->count; i++) {
		w->seen = 1U << i;
		w->keys_before_word = w->key_count;
		texts_search(db, w->is_long[i] ? TEXT_HAS_PART : TEXT_HAS_WORD_START, w->word[i],
			     add_key, w, &ignored);
		if (w->common & w->seen)
			w->key_count = w->keys_before_word;
	}
	for (unsigned i = 0; i < w->key_count; i++) {
		struct typed_key *key = &w->key[i];
		w->common |= locate(w, key) ? 0 : key->word;
		hashtable_add(&w->key_hash,
			      key->at.log ? page_hash(key->at) : hash_text(key->text));
	}
	if (db && w->common)
		find_kinds(w, db);
}

static unsigned words_of_keys(const struct words *w, uint64_t hash)
{
	unsigned seen = 0;
	for (uint32_t i = hashtable_find(&w->key_hash, hash); i != HASHTABLE_END;
	     i = hashtable_next(&w->key_hash, i))
		seen |= w->key[i].word;
	return seen;
}

/* --- selecting events --- */

static bool may_have_key(const struct typed_key *key, struct position first, const uint8_t *filter)
{
	if (!key->at.log)
		return grams_may_have(filter, key->text);
	return key->at.log == first.log && key->at.index - first.index < CATALOG_VOLUME;
}

static bool wants_volume(void *ctx, struct position first, const uint8_t *filter)
{
	const struct words *w = ctx;
	unsigned seen = w->common;
	for (unsigned i = 0; i < w->count; i++)
		seen |= grams_may_have(filter, w->word[i]) ? 1U << i : 0;
	for (unsigned i = 0; i < w->key_count; i++) {
		const struct typed_key *key = &w->key[i];
		if (!(seen & key->word) && may_have_key(key, first, filter))
			seen |= key->word;
	}
	return seen == all_words(w);
}

/* The words in the texts of the page's codes that a line contains; line NULL: of all its codes. */
static unsigned words_of_codes(const struct words *w, const struct catalog_page *page,
			       const char *line)
{
	struct span codes = page->codes;
	unsigned seen = 0;
	for (const char *code; w->key_count > 0 && (code = catalog_next_string(&codes));) {
		const unsigned words = words_of_keys(w, hash_text(code));
		if (words && (!line || strcasestr(line, code + strcspn(code, "-") + 1)))
			seen |= words;
	}
	return seen;
}

static bool may_match(const struct words *w, const struct catalog_page *page)
{
	const unsigned typed = w->common | words_of_codes(w, page, NULL)
			       | words_of_keys(w, page_hash(page->first));
	for (unsigned i = 0; i < w->count; i++) {
		if (!(typed & 1U << i) && !catalog_find_text(page->lines, w->word[i]))
			return false;
	}
	return true;
}

static bool choose(void *ctx, const struct catalog_page *page, bool chosen[CATALOG_PAGE])
{
	const struct words *w = ctx;
	if (!may_match(w, page))
		return false;
	unsigned of_line[CATALOG_PAGE] = { 0 }, seen[CATALOG_PAGE];
	struct span lines = page->lines;
	const char *line;
	for (unsigned i = 0; i < CATALOG_PAGE && (line = catalog_next_string(&lines)); i++)
		of_line[i] = w->common | words_in(w, line) | words_of_codes(w, page, line);
	for (unsigned i = 0; i < CATALOG_PAGE; i++)
		seen[i] = of_line[page->line_of[i]];
	for (uint32_t i = hashtable_find(&w->key_hash, page_hash(page->first)); i != HASHTABLE_END;
	     i = hashtable_next(&w->key_hash, i))
		seen[w->key[i].at.index % CATALOG_PAGE] |= w->key[i].word;
	for (unsigned i = 0; i < CATALOG_PAGE; i++)
		chosen[i] = seen[i] == all_words(w);
	return true;
}

/* --- comparing events --- */

static void mark_words(void *ctx, const char *text)
{
	struct words *w = ctx;
	char folded[NAME_FOLDED_SIZE];
	name_fold(text, folded);
	w->seen |= words_in(w, folded);
}

static void compare_event(struct words *w, struct position at)
{
	Trac__Event *e = event_stored(w->txn, at);
	if (!e)
		return;
	if (w->has_kinds && e->body_case < FIELD_NUMBERS && !w->kind[e->body_case])
		texts_return(privatedb_texts(w->queries->privatedb), &e->base);
	else
		texts_return_event(privatedb_texts(w->queries->privatedb), e);
	w->seen = 0;
	catalog_describe(e, mark_words, w);
	char *device = w->seen == all_words(w) ? event_device(e) : NULL;
	for (unsigned i = 0; device && i < w->found; i++) {
		if (!strcmp(w->device[i], device))
			device = NULL;
	}
	if (!device) {
		unpack_free(e);
		return;
	}
	w->device[w->found] = device;
	w->event[w->found++] = e;
}

static void split_words(struct words *w, const char *text)
{
	char typed[TEXT_MAX + 1] = "", *rest = typed, *word;
	if (strlen(text) <= TEXT_MAX)
		memcpy(typed, text, strlen(text) + 1);
	while (w->count < WORDS_MAX && (word = strsep(&rest, " \t"))) {
		name_fold(word, w->word[w->count]);
		w->is_long[w->count] = name_length(word) >= INSIDE_LEAST;
		w->count += *w->word[w->count] != '\0';
	}
}

void query_answer_words(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__WordsRequest *q = request->words;
	Trac__WordsReply reply = TRAC__WORDS_REPLY__INIT;
	struct position at;
	struct fault f;
	struct words w = { .queries = self, .txn = txn_begin(self->store, false, &f) };
	if (!w.txn) {
		reply_refusal(&f, b);
		return;
	}
	split_words(&w, q->text ? q->text : "");
	const uint32_t log = q->has_log ? q->log : UINT32_MAX;
	struct catalog_walk walk = {
		.txn = w.txn,
		.before = { w.count ? log : 0, q->has_before ? q->before : UINT64_MAX },
		.wants_volume = wants_volume,
		.choose = choose,
		.ctx = &w,
	};
	privatedb_hold(self->privatedb);
	find_typed_keys(&w);
	while (w.found < FOUND_MAX && catalog_previous(&walk, &at))
		compare_event(&w, at);
	privatedb_release(self->privatedb);
	reply.has_next_log = reply.has_next_before = walk.before.log > 0;
	reply.next_log = walk.before.log;
	reply.next_before = walk.before.index;
	reply.device = w.device;
	reply.n_device = w.found;
	reply_body(TRAC__REPLY__BODY_WORDS, &reply, b);
	txn_abort(w.txn);
	while (w.found > 0)
		unpack_free(w.event[--w.found]);
	hashtable_clear(&w.key_hash);
	free(w.key);
}
