/* Finds identifiers that begin with a text, contain it or look like it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/ident/ident.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/name.h"
#include "proto/redaction/serial_code.h"
#include "store/index/index.h"
#include "store/private/text_search.h"

static bool is_identifier(struct queries *self, struct txn *t, const char *code)
{
	char value[TEXT_MAX + 1];
	struct position at;
	ident_query(code, value);
	const size_t size = strlen(value);
	return index_find(ledger_index(self->ledger), t, KEY_VALUE, value, size, &at, 1) > 0;
}

static bool has_shared_code(struct queries *self, struct txn *t, const char *text)
{
	struct serial_readings serial;
	serial_readings(text, &serial);
	for (unsigned i = 0; i < serial.count; i++) {
		if (is_identifier(self, t, serial.code[i].text))
			return true;
	}
	return false;
}

static bool has_value(const struct names_found *found, const char *text)
{
	for (unsigned i = 0; i < found->count; i++) {
		if (!strcmp(found->value[i], text))
			return true;
	}
	return false;
}

static void add_once(struct names_found *found, const char *text)
{
	if (!has_value(found, text))
		snprintf(found->value[found->count++], TEXT_MAX + 1, "%s", text);
}

struct typed_search {
	struct queries *queries;
	struct txn *txn;
	bool inside;
	char asked[TEXT_MAX + 1];
	struct names_found *found;
};

static bool add_if_match(void *ctx, const char *code, const char *text)
{
	const struct typed_search *s = ctx;
	char is[TEXT_MAX + 1];
	ident_query(text, is);
	const char *found = strstr(is, s->asked);
	if (found && strcmp(is, s->asked) && (s->inside || found == is)
	    && is_identifier(s->queries, s->txn, code))
		add_once(s->found, text);
	return s->found->count < SEARCH_VALUES_MAX;
}

/* An import asks for each of its serial numbers, and a query of the private database costs ten
 * system calls. Most numbers have no code, which the index shows. */
static bool may_have_code(struct queries *self, struct txn *t, const char *text)
{
	struct alias own;
	if (strlen(text) > TEXT_MAX || !leaves_as_serial(text))
		return true;
	keys_make_alias(self->keys, text, &own);
	return is_identifier(self, t, own.text);
}

/* Adds those that were typed here, where events have codes. */
static void add_typed(struct queries *self, struct txn *t, const struct names_query *q,
		      struct names_found *found)
{
	struct typed_search s = { .queries = self, .txn = t, .inside = q->inside, .found = found };
	char folded[NAME_FOLDED_SIZE];
	struct alias code;
	struct fault ignored; /* then only codes are found */
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	if (!db || *q->after || found->count == SEARCH_VALUES_MAX)
		return;
	if (q->look_alikes && !may_have_code(self, t, q->text))
		return;
	if (has_shared_code(self, t, q->text)
	    || (privatedb_find_code(self->privatedb, q->text, &code)
		&& is_identifier(self, t, code.text)))
		add_once(found, q->text);
	/* lists ask for look-alikes, of each device */
	if (q->look_alikes || found->count == SEARCH_VALUES_MAX)
		return;
	ident_query(q->text, s.asked);
	name_fold(s.asked, folded);
	texts_search(db, q->inside ? TEXT_HAS_LETTERS : TEXT_BEGINS_WITH_LETTERS, folded,
		     add_if_match, &s, &ignored);
}

static int find(struct queries *self, struct txn *t, const struct names_query *q,
		struct names_found *found, struct fault *f)
{
	if (index_search(ledger_index(self->ledger), t, q, found, f))
		return -1;
	add_typed(self, t, q, found);
	return 0;
}

/* Adds the values that look like any text of the list. */
static int find_each(struct queries *self, struct txn *t, const Trac__SearchRequest *q,
		     struct names_found *all, struct fault *f)
{
	static struct names_found found;
	all->count = 0;
	all->more = false;
	if (q->n_each > SEARCH_VALUES_MAX)
		return fault_set(f, FAULT_LIMIT, "a search may have at most %d texts",
				 SEARCH_VALUES_MAX);
	for (size_t i = 0; i < q->n_each && !all->more; i++) {
		const struct names_query one = { .text = q->each[i],
						 .after = "",
						 .look_alikes = true };
		if (find(self, t, &one, &found, f) < 0)
			return -1;
		for (unsigned k = 0; k < found.count && all->count < SEARCH_VALUES_MAX; k++)
			add_once(all, found.value[k]);
		all->more = all->count == SEARCH_VALUES_MAX;
	}
	return 0;
}

static void search_locally(struct queries *self, const Trac__SearchRequest *q,
			   struct names_found *found, struct buffer *b)
{
	char *value[SEARCH_VALUES_MAX];
	Trac__SearchReply s = TRAC__SEARCH_REPLY__INIT;
	const struct names_query query = {
		.text = q->text ? q->text : "",
		.after = q->after ? q->after : "",
		.look_alikes = q->look_alikes,
		.inside = q->inside,
	};
	struct fault f;
	struct txn *t = txn_begin(self->store, false, &f);
	if (!t
	    || (q->n_each ? find_each(self, t, q, found, &f) : find(self, t, &query, found, &f))) {
		found->count = 0;
		reply_refusal(&f, b);
	} else {
		for (unsigned i = 0; i < found->count; i++)
			value[i] = found->value[i];
		s.n_value = found->count;
		s.value = value;
		s.has_more = true;
		s.more = found->more;
		s.looked = query.inside && found->more ? found->looked : NULL;
		reply_body(TRAC__REPLY__BODY_SEARCH, &s, b);
	}
	txn_abort(t);
}

/* --- merging the list of a hub. Each list is sorted by the look-alike form, then by value. --- */

#define LISTS_MAX (1 + HUBS_TRIED_MAX)

static int compare_values(const char *a, const char *b)
{
	char x[TEXT_MAX + 1], y[TEXT_MAX + 1];
	ident_confusable(a, x);
	ident_confusable(b, y);
	const int order = strcmp(x, y);
	return order ? order : strcmp(a, b);
}

static int compare_rows(const void *a, const void *b)
{
	return compare_values(*(char *const *)a, *(char *const *)b);
}

/* Returns the last value up to which all lists are complete, or NULL if none continues. */
static const char *find_common_end(const Trac__SearchReply *const *list, unsigned count)
{
	const char *end = NULL;
	for (unsigned i = 0; i < count; i++) {
		if (!list[i]->more || list[i]->n_value == 0)
			continue;
		const char *last = list[i]->value[list[i]->n_value - 1];
		if (!end || compare_values(last, end) < 0)
			end = last;
	}
	return end;
}

static void merge_lists(const Trac__SearchReply *const *list, unsigned count,
			Trac__SearchReply *out)
{
	const char *end = find_common_end(list, count);
	size_t kept = 0;
	for (unsigned i = 0; i < count; i++) {
		for (size_t k = 0; k < list[i]->n_value; k++)
			out->value[out->n_value++] = list[i]->value[k];
	}
	qsort(out->value, out->n_value, sizeof *out->value, compare_rows);
	for (size_t i = 0; i < out->n_value && kept < SEARCH_VALUES_MAX; i++) {
		if ((!end || compare_values(out->value[i], end) <= 0)
		    && (kept == 0 || strcmp(out->value[i], out->value[kept - 1])))
			out->value[kept++] = out->value[i];
	}
	out->has_more = true;
	out->more = end || kept == SEARCH_VALUES_MAX;
	out->n_value = kept;
}

static void merge_searches(void *ctx, const struct hub_replies *all, struct buffer *out)
{
	const Trac__SearchReply *list[LISTS_MAX] = { all->local->search };
	char *value[LISTS_MAX * SEARCH_VALUES_MAX];
	struct hub_replies valid = { .shortfall = all->shortfall };
	Trac__SearchReply search = TRAC__SEARCH_REPLY__INIT;
	Trac__Reply reply = *all->local;
	(void)ctx;
	for (unsigned i = 0; i < all->count; i++) {
		const Trac__SearchReply *r = all->answer[i].reply->reply->search;
		if (r->n_value > SEARCH_VALUES_MAX)
			continue;
		valid.answer[valid.count++] = all->answer[i];
		list[valid.count] = r;
	}
	search.value = value;
	search.looked = all->local->search->looked;
	merge_lists(list, 1 + valid.count, &search);
	reply.search = &search;
	query_write_merged(&valid, 1, &reply, out);
}

/* Leaves in the list only what a hub may read and this node does not know. Returns true if the
 * request then has something to ask. */
static bool narrow_for_hubs(Trac__SearchRequest *q, const struct names_found *found)
{
	size_t kept = 0;
	if (!q->n_each)
		return q->text && query_may_send_text(q->text);
	for (size_t i = 0; i < q->n_each; i++) {
		if (query_may_send_text(q->each[i]) && !has_value(found, q->each[i]))
			q->each[kept++] = q->each[i];
	}
	q->n_each = kept;
	return kept && !q->text;
}

void query_start_search(struct queries *self, struct call *c)
{
	static const struct hub_merger merger = {
		.hubs = 1,
		.is_urgent = true,
		.merge = merge_searches,
	};
	static struct names_found found;
	Trac__SearchRequest *q = c->request->search;
	search_locally(self, q, &found, &c->reply);
	if (c->asker)
		return;
	if (!self->own->keeps_own_scope)
		query_append_contact(self, &c->reply);
	else if (!query_has_server(self))
		contact_append(self, (struct contact){ .is_short = true }, &c->reply);
	else if (!q->inside && !q->here && narrow_for_hubs(q, &found))
		query_ask_hubs(self, c, &merger, NULL);
}
