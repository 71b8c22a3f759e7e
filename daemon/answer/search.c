/* Finds devices by words about them: who made or gave them, their model, their lot; and identifiers
 * by a part of them. */
#include <stdlib.h>
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/record/private_data.h"
#include "daemon/record/typed.h"
#include "proto/device/here.h"
#include "proto/event/erases.h"
#include "proto/event/keys.h"
#include "proto/event/name.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"
#include "store/derived/names.h"
#include "store/private/texts.h"

/* Events that one reply reads: about 10 ms. */
#define PART_MAX 512
#define FOUND_MAX 100
/* More words than a person types; the others are not looked at. */
#define WORDS_MAX 8
/* A shorter word is looked for where a word begins: HP is not in GraPHPad. */
#define INSIDE_LEAST 4

struct words {
	struct txn *txn;
	struct texts *typed;           /* what events have codes for */
	unsigned left;                 /* events that may still be read */
	unsigned count;
	char word[WORDS_MAX][NAME_FOLDED_SIZE];
	unsigned found;
	char *device[FOUND_MAX];
	Trac__Event *event[FOUND_MAX]; /* owned; has the texts */
};

static bool has_word(const char *text, const char *word)
{
	const bool inside = name_length(word) >= INSIDE_LEAST;
	for (const char *at = text; (at = strstr(at, word)); at++) {
		if (inside || at == text || at[-1] == ' ')
			return true;
	}
	return false;
}

/* Marks the words that the text has. */
static void mark(const struct words *w, const char *text, unsigned *seen)
{
	char all[NAME_FOLDED_SIZE];
	if (!text || strlen(text) > TEXT_MAX)
		return;
	name_fold(text, all);
	for (unsigned i = 0; i < w->count; i++)
		*seen |= has_word(all, w->word[i]) ? 1U << i : 0;
}

static bool is_meant(const struct words *w, const Trac__Event *e)
{
	const char *brand, *model;
	unsigned seen = 0;
	event_model(e, &brand, &model);
	mark(w, brand, &seen);
	mark(w, model, &seen);
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		mark(w, e->received->donor, &seen);
	else if (e->body_case == TRAC__EVENT__BODY_COLLECTED)
		mark(w, e->collected->donor, &seen);
	mark(w, e->lot, &seen);
	for (size_t i = 0; i < e->n_device; i++)
		mark(w, e->device[i]->maker, &seen);
	return seen == (1U << w->count) - 1;
}

static void words_take(struct words *w, Trac__Event *e)
{
	if (e)
		texts_return_event(w->typed, e);
	char *device = e && is_meant(w, e) ? event_device(e) : NULL;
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

/* Reads a log from its end. Returns the index before which it goes on; 0: it is done. */
static uint64_t read_log(struct words *w, uint32_t log, uint64_t before)
{
	const uint64_t size = log_size(w->txn, log);
	for (before = before < size ? before : size; before > 0; before--) {
		if (w->left == 0 || w->found == FOUND_MAX)
			break;
		w->left--;
		words_take(w, event_stored(w->txn, (struct position){ log, before - 1 }));
	}
	return before;
}

void answer_words(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__WordsRequest *q = request->words;
	const char *text = q->text ? q->text : "";
	Trac__WordsReply reply = TRAC__WORDS_REPLY__INIT;
	struct fault f;
	struct words w = { .left = PART_MAX, .typed = n->texts };
	char typed[TEXT_MAX + 1] = "", *rest = typed, *word;
	if (strlen(text) <= TEXT_MAX)
		memcpy(typed, text, strlen(text) + 1);
	while (w.count < WORDS_MAX && (word = strsep(&rest, " \t"))) {
		name_fold(word, w.word[w.count]);
		w.count += *w.word[w.count] != '\0';
	}
	w.txn = txn_begin(n->store, false, &f);
	if (!w.txn) {
		reply_refusal(&f, b);
		return;
	}
	const uint32_t last = log_last(w.txn);
	uint32_t log = q->has_log && q->log < last ? q->log : last;
	uint64_t before = q->has_before ? q->before : UINT64_MAX;
	private_data_hold(n);
	for (; log > 0 && w.count; log--) {
		before = read_log(&w, log, before);
		if (before > 0)
			break;
		before = UINT64_MAX;
	}
	private_data_unhold(n);
	reply.has_next_log = reply.has_next_before = log > 0 && w.count;
	reply.next_log = log;
	reply.next_before = before;
	reply.device = w.device;
	reply.n_device = w.found;
	reply_body(TRAC__REPLY__BODY_WORDS, &reply, b);
	txn_abort(w.txn);
	while (w.found > 0)
		unpack_free(w.event[--w.found]);
}

/* --- identifiers that begin with a text or look like it --- */

static bool is_identifier(struct node *n, struct txn *t, const char *code)
{
	char value[TEXT_MAX + 1];
	struct position at;
	ident_query(code, value);
	return index_find(n->index, t, KEY_VALUE, value, strlen(value), &at, 1) > 0;
}

struct typed_search {
	struct node *node;
	struct txn *txn;
	bool inside;
	char asked[TEXT_MAX + 1];
};

static bool is_typed_match(void *ctx, const char *code, const char *text)
{
	const struct typed_search *s = ctx;
	char is[TEXT_MAX + 1];
	ident_query(text, is);
	const char *found = strstr(is, s->asked);
	return found && strcmp(is, s->asked) && (s->inside || found == is)
	       && is_identifier(s->node, s->txn, code);
}

/* Adds those that were typed here, where events have codes. Returns how many there are then. */
static unsigned add_typed(struct node *n, struct txn *t, const struct names_query *q, char **value,
			  unsigned count)
{
	struct typed_search s = { .node = n, .txn = t, .inside = q->inside };
	struct alias code;
	if (*q->after || count == SEARCH_VALUES_MAX)
		return count;
	if (typed_code(n, q->text, &code) && is_identifier(n, t, code.text))
		value[count++] = (char *)q->text;
	ident_query(q->text, s.asked);
	/* lists ask for look-alikes, of each device */
	const struct text_row *row = q->look_alikes || !*s.asked ? NULL :
		texts_filter_codes(n->texts, is_typed_match, &s, SEARCH_VALUES_MAX - count);
	for (; row; row = row->next)
		value[count++] = row->text;
	return count;
}

void answer_search(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__SearchRequest *q = request->search;
	static struct names_found found;
	char *value[SEARCH_VALUES_MAX];
	Trac__SearchReply s = TRAC__SEARCH_REPLY__INIT;
	const struct names_query query = {
		.text = q->text ? q->text : "", .after = q->after ? q->after : "",
		.look_alikes = q->look_alikes, .inside = q->inside,
	};
	struct fault f;
	struct txn *t = txn_begin(n->store, false, &f);
	if (!t || index_search(n->index, t, &query, &found, &f)) {
		reply_refusal(&f, b);
	} else {
		for (unsigned i = 0; i < found.count; i++)
			value[i] = found.value[i];
		s.n_value = add_typed(n, t, &query, value, found.count);
		s.value = value;
		s.has_more = true;
		s.more = found.more;
		s.looked = query.inside && found.more ? found.looked : NULL;
		reply_body(TRAC__REPLY__BODY_SEARCH, &s, b);
	}
	txn_abort(t);
}
