/* Names: how values are filed, and searched in the table and in the tail. */
#include "store/index/names.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/internal.h"

/* Largest number of rows that a search may skip, because a hostile member could file any number of
 * values that look similar. This takes 16 ms. */
#define SEARCH_LOOKS_MAX 16384

size_t name_key(uint8_t to[NAME_KEY_MAX], const void *value, size_t size)
{
	char text[TEXT_MAX + 1], seen[TEXT_MAX + 1];
	if (size == 0 || size > TEXT_MAX || memchr(value, '\0', size))
		return 0;
	memcpy(text, value, size);
	text[size] = '\0';
	ident_confusable(text, seen);
	const size_t first = 1 + strlen(seen);
	to[0] = SORTED_NAME;
	memcpy(to + 1, seen, first);
	memcpy(to + 1 + first, text, size);
	return 1 + first + size;
}

bool name_value(struct span key, char value[TEXT_MAX + 1])
{
	const uint8_t *end = key.size > 0 ? memchr(key.data, '\0', key.size) : NULL;
	size_t size = end ? key.size - 1 - (size_t)(end - key.data) : 0;
	if (size == 0 || size > TEXT_MAX || memchr(end + 1, '\0', size))
		return false;
	memcpy(value, end + 1, size);
	value[size] = '\0';
	return true;
}

/* --- searching --- */

static int key_compare(const void *left, const void *right)
{
	return span_compare(*(const struct span *)left, *(const struct span *)right);
}

/* A search in table and tail, merged. */
struct search {
	const struct names_query *query;     /* borrowed */
	char text[TEXT_MAX + 1];             /* normalised */
	uint8_t prefix[NAME_KEY_MAX], after[NAME_KEY_MAX];
	size_t prefix_size, after_size;
	struct names_list tail;
	unsigned tail_at;
	struct sorted_walk walk;
	bool has_row;
	struct span row;
};

static int search_begin(struct search *s, const struct names_query *q, struct fault *f)
{
	*s = (struct search){ .query = q };
	ident_query(q->text, s->text);
	s->prefix_size = name_key(s->prefix, s->text, strlen(s->text));
	if (s->prefix_size == 0)
		return fault_set(f, FAULT_INPUT, "'%.64s' contains no letter or digit to search "
				 "for",
				 q->text);
	/* compare only the look-alike form, with or without its end mark */
	s->prefix_size -= strlen(s->text) + !q->look_alikes;
	if (q->inside)
		s->prefix_size = 1;
	s->after_size = name_key(s->after, q->after, strnlen(q->after, TEXT_MAX + 1));
	return 0;
}

static void row_next(struct search *s)
{
	s->has_row = sorted_next(&s->walk, &s->row);
}

/* Returns the next key of both. false: there is none. */
static bool search_next(struct search *s, struct span *key)
{
	bool has_tail = s->tail_at < s->tail.count;
	if (!has_tail && !s->has_row)
		return false;
	int order = !has_tail ? 1 : !s->has_row ? -1 :
		key_compare(&s->tail.key[s->tail_at], &s->row);
	*key = order < 0 ? s->tail.key[s->tail_at] : s->row;
	if (order <= 0)
		s->tail_at++;
	return true;
}

static bool is_asked(const struct search *s, struct span key, char value[TEXT_MAX + 1])
{
	struct span after = { s->after, s->after_size };
	if (!name_value(key, value) || (after.size > 0 && key_compare(&key, &after) <= 0))
		return false;
	if (s->query->inside)
		return strstr(value, s->text) != NULL;
	return s->query->look_alikes || strncmp(value, s->text, strlen(s->text)) == 0;
}

static void search_run(struct search *s, struct names_found *out)
{
	char value[TEXT_MAX + 1];
	struct span key;
	out->looked[0] = '\0';
	for (unsigned looks = 0; search_next(s, &key); looks++) {
		bool of_table = s->has_row && key.data == s->row.data;
		if (out->count == SEARCH_VALUES_MAX || looks == SEARCH_LOOKS_MAX) {
			out->more = true;
			return;
		}
		if (is_asked(s, key, value))
			memcpy(out->value[out->count++], value, strlen(value) + 1);
		name_value(key, out->looked);
		if (of_table)
			row_next(s);
	}
}

static bool keep_value(void *ctx, const char *value)
{
	struct names_found *out = ctx;
	for (unsigned i = 0; i < out->count; i++) {
		if (!strcmp(out->value[i], value))
			return true;
	}
	out->more = out->count == SEARCH_VALUES_MAX;
	if (!out->more && strlen(value) <= TEXT_MAX)
		memcpy(out->value[out->count++], value, strlen(value) + 1);
	return !out->more;
}

static int value_compare(const void *left, const void *right)
{
	uint8_t a[NAME_KEY_MAX], b[NAME_KEY_MAX];
	return span_compare((struct span){ a, name_key(a, left, strlen(left)) },
			    (struct span){ b, name_key(b, right, strlen(right)) });
}

/* Searches inside all values at once. Returns false if more match than fit, because only the walk
 * over the index can continue from page to page. */
static bool search_catalog(struct index *x, struct txn *t, const char *text,
			   struct names_found *out)
{
	if (!catalog_find_values(x, t, text, keep_value, out) || out->more) {
		out->count = 0;
		out->more = false;
		return false;
	}
	qsort(out->value, out->count, sizeof *out->value, value_compare);
	return true;
}

int index_search(struct index *x, struct txn *t, const struct names_query *q,
		 struct names_found *out, struct fault *f)
{
	struct search s;
	out->count = 0;
	out->more = false;
	if (search_begin(&s, q, f))
		return -1;
	if (q->inside && !*q->after && search_catalog(x, t, s.text, out))
		return 0;
	struct span prefix = { s.prefix, s.prefix_size }, after = { s.after, s.after_size };
	names_find(index_names(x), prefix, q->inside ? s.text : "", &s.tail);
	sorted_begin(&s.walk, index_runs(x), t, prefix, after);
	row_next(&s);
	search_run(&s, out);
	sorted_end(&s.walk);
	free(s.tail.key);
	if (txn_failed(t))
		return fault_set(f, FAULT_IO, "cannot search for '%.64s': the database is damaged. "
				 "Run 'trac store check'", q->text);
	return 0;
}
