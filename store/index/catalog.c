/* Writes and reads the summaries of pages of entries. */
#include <stdlib.h>
#include <string.h>

#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/facts/facts.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"
#include "proto/wire/unpack.h"
#include "store/db/guard.h"
#include "store/db/progress.h"
#include "store/db/row.h"
#include "store/db/schema.h"
#include "store/index/internal.h"
#include "store/log/entries.h"

#define KEY_SIZE_OF_PAGE (1 + ENTRY_KEY_SIZE)
/* Folding expands a text at most elevenfold. */
#define ROW_MAX ((size_t)16 * CATALOG_PAGE * ENTRY_SIZE_MAX)
/* The work of one walk is counted in pages, of which opening an event equals several. */
#define WORK_OF_EVENT 16
#define WALK_WORK_MAX 32768
/* Beyond these, one request cannot search all identifiers in about 50 ms. */
#define VALUES_PAGES_MAX 32768
#define VALUES_EVENTS_MAX 8192
#define CACHE_LINE 64
#define PREFETCH_MAX 4096

static struct span page_key(uint8_t to[KEY_SIZE_OF_PAGE], struct position first)
{
	to[0] = ROW_CATALOG_PAGE;
	entry_key(to + 1, first.log, first.index);
	return (struct span){ to, KEY_SIZE_OF_PAGE };
}

static struct span volume_key(uint8_t to[KEY_SIZE_OF_PAGE], struct position first)
{
	const struct span key = page_key(to, first);
	to[0] = ROW_CATALOG_VOLUME;
	return key;
}

static struct position volume_of(struct position at)
{
	return (struct position){ at.log, at.index - at.index % CATALOG_VOLUME };
}

static struct position page_of(struct position at)
{
	return (struct position){ at.log, at.index - at.index % CATALOG_PAGE };
}

void catalog_describe(const Trac__Event *e, catalog_text_visit *visit, void *ctx)
{
	const char *text[2] = { NULL, NULL }, *model;
	char value[TEXT_MAX + 1];
	event_model(e, &text[0], &model);
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED
	    || e->body_case == TRAC__EVENT__BODY_COLLECTED)
		text[1] = event_donor(e);
	for (size_t i = 0; i < 2 + e->n_device; i++) {
		const char *one = i < 2 ? text[i] : e->device[i - 2]->maker;
		if (one && strlen(one) <= TEXT_MAX)
			visit(ctx, one);
	}
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		if (!(fact->uses & FACT_IN_SEARCH))
			continue;
		fact->text(e, value);
		if (!*value)
			continue;
		visit(ctx, value);
		const char *family = fact->family ? fact->family(value) : NULL;
		if (family)
			visit(ctx, family);
	}
}

/* --- rows --- */

static struct span read_list(struct reader *r)
{
	const struct span list = read_span(r, ROW_MAX);
	r->failed |= list.size > 0 && list.data[list.size - 1] != 0;
	return list;
}

static bool parse_page(struct span row, struct catalog_page *out)
{
	struct reader r;
	reader_init(&r, row.data, row.size);
	out->line_of = read_bytes(&r, CATALOG_PAGE);
	out->name_entries = read_span(&r, CATALOG_PAGE);
	out->lines = read_list(&r);
	out->codes = read_list(&r);
	out->values = read_list(&r);
	out->words = read_list(&r);
	return !r.failed && r.left == GUARD_SIZE;
}

bool catalog_is_whole(struct span key, struct span row)
{
	struct catalog_page page;
	return guard_is_good(key, row)
	       && (key.data[0] == ROW_CATALOG_VOLUME ? row.size == GRAMS_SIZE + GUARD_SIZE
						     : parse_page(row, &page));
}

static bool read_page(struct txn *t, struct position first, struct catalog_page *out)
{
	uint8_t key[KEY_SIZE_OF_PAGE];
	struct span row;
	out->first = first;
	if (!txn_get(t, TABLE_DEVICES, page_key(key, first), &row))
		return false;
	/* A search waits mostly for memory, so the cache lines are requested together. */
	for (size_t at = CATALOG_PAGE; at < row.size && at < PREFETCH_MAX; at += CACHE_LINE)
		__builtin_prefetch(row.data + at);
	return parse_page(row, out);
}

/* Returns NULL if the volume is not complete. */
static const uint8_t *read_filter(struct txn *t, struct position first)
{
	uint8_t key[KEY_SIZE_OF_PAGE];
	struct span row;
	const bool exists = txn_get(t, TABLE_DEVICES, volume_key(key, first), &row);
	return exists && row.size == GRAMS_SIZE + GUARD_SIZE ? row.data : NULL;
}

/* --- writing --- */

struct list {
	struct buffer strings;
	struct hashtable by_hash;
};

/* Adds a string unless the list has it, and returns its number. The hash is keyed, so nobody can
 * choose two strings that count as one. */
static unsigned list_add(struct list *l, const struct store *s, const void *text, size_t size)
{
	const uint64_t hash = key_prefix(s, KEY_VALUE, text, size);
	const uint32_t number = hashtable_find(&l->by_hash, hash);
	if (number != HASHTABLE_END)
		return number;
	write_bytes(&l->strings, text, size);
	write_u8(&l->strings, 0);
	hashtable_add(&l->by_hash, hash);
	return l->by_hash.count - 1;
}

enum { LINES, CODES, VALUES, WORDS, TEXTS, LOTS, ANNOUNCERS, DONORS, LISTS };

struct summary {
	const struct store *store;
	struct list list[LISTS];
	struct buffer line, name_entries;
	uint8_t line_of[CATALOG_PAGE];
};

static void add_text(void *ctx, const char *text)
{
	struct summary *s = ctx;
	char folded[NAME_FOLDED_SIZE];
	struct alias code;
	name_fold(text, folded);
	write_bytes(&s->line, folded, strlen(folded));
	write_u8(&s->line, ' ');
	if (alias_read(text, &code))
		list_add(&s->list[CODES], s->store, code.text, ALIAS_SIZE);
}

static void add_value(void *ctx, enum event_key type, const void *key, size_t size)
{
	struct summary *s = ctx;
	if (type == KEY_VALUE || type == KEY_ANNOUNCED)
		list_add(&s->list[VALUES], s->store, key, size);
}

static bool is_new_name(struct summary *s, struct list *l, const char *name)
{
	const unsigned count = l->by_hash.count;
	return name && list_add(l, s->store, name, strlen(name)) == count;
}

static void add_word(void *ctx, const char *word)
{
	struct summary *s = ctx;
	list_add(&s->list[WORDS], s->store, word, strlen(word));
}

static const char *add_words(void *ctx, const char *text)
{
	struct summary *s = ctx;
	if (is_new_name(s, &s->list[TEXTS], text))
		name_each_whole_word(text, add_word, s);
	return NULL;
}

/* Entries are added from the last to the first. e is NULL for an entry that is no event. */
static void add_entry(struct summary *s, unsigned offset, Trac__Event *e)
{
	const bool announces = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	buffer_reset(&s->line);
	write_u8(&s->line, ' ');
	if (e) {
		catalog_describe(e, add_text, s);
		event_keys(e, add_value, s);
		erases_texts(e, 0, add_words, s);
	}
	s->list[LINES].strings.failed |= s->line.failed;
	s->line_of[offset] = (uint8_t)list_add(&s->list[LINES], s->store, s->line.data,
					       s->line.used);
	const bool is_new_lot = e && is_new_name(s, &s->list[LOTS], e->lot);
	const bool is_new_donor =
		e && is_new_name(s, &s->list[announces ? ANNOUNCERS : DONORS], event_donor(e));
	if (is_new_lot || is_new_donor)
		write_u8(&s->name_entries, (uint8_t)offset);
}

static void write_list(struct buffer *row, const struct buffer *list)
{
	write_span(row, (struct span){ list->data, list->used });
	row->failed |= list->failed;
}

static void write_page(const struct store *store, struct txn *t, struct position first)
{
	struct summary s = { .store = store, .line.max = ROW_MAX };
	struct buffer row = { .max = ROW_MAX };
	uint8_t room[KEY_SIZE_OF_PAGE];
	const struct span key = page_key(room, first);
	struct fault f;
	s.name_entries.max = CATALOG_PAGE;
	for (unsigned i = 0; i < LISTS; i++)
		buffer_init(&s.list[i].strings, ROW_MAX);
	for (unsigned i = CATALOG_PAGE; i-- > 0;) {
		Trac__Event *e = event_stored(t, (struct position){ first.log, first.index + i });
		add_entry(&s, i, e);
		unpack_free(e);
	}
	write_bytes(&row, s.line_of, CATALOG_PAGE);
	write_list(&row, &s.name_entries);
	for (unsigned i = 0; i < LISTS; i++) {
		if (i <= WORDS)
			write_list(&row, &s.list[i].strings);
		row.failed |= s.list[i].strings.failed;
		buffer_clear(&s.list[i].strings);
		hashtable_clear(&s.list[i].by_hash);
	}
	write_u64(&row, 0);
	if (row.failed) {
		buffer_check(&row, FAULT_WORDS("the row of the database"), &f);
		txn_fail(t, &f);
	} else {
		txn_put(t, TABLE_DEVICES, key, guard_put(key, row.data, row.used - GUARD_SIZE));
	}
	buffer_clear(&s.line);
	buffer_clear(&s.name_entries);
	buffer_clear(&row);
}

/* Writes the filter of a volume, if all its pages have a summary. */
static void write_volume(struct txn *t, struct position first)
{
	uint8_t filter[GRAMS_SIZE + GUARD_SIZE] = { 0 }, room[KEY_SIZE_OF_PAGE];
	const struct span key = volume_key(room, first);
	struct catalog_page page;
	txn_delete(t, TABLE_DEVICES, key);
	for (uint64_t i = CATALOG_VOLUME; i > 0; i -= CATALOG_PAGE) {
		const struct position at = { first.log, first.index + i - CATALOG_PAGE };
		if (!read_page(t, at, &page))
			return;
		struct span list[] = { page.lines, page.codes, page.values, page.words };
		for (size_t k = 0; k < sizeof list / sizeof *list; k++) {
			for (const char *string; (string = catalog_next_string(&list[k]));)
				grams_add(filter, string);
		}
	}
	txn_put(t, TABLE_DEVICES, key, guard_put(key, filter, GRAMS_SIZE));
}

/* The number of entries of a log that have a summary. */
static uint64_t summarised(struct txn *t, uint32_t log)
{
	uint8_t room[KEY_SIZE_OF_PAGE];
	const struct span last = page_key(room, (struct position){ log, ENTRY_INDEX_MAX });
	struct row below, above;
	txn_around(t, TABLE_DEVICES, last, &below, &above);
	if (below.key.size != last.size || memcmp(below.key.data, last.data, 1 + 3) != 0)
		return 0;
	return get_u40(below.key.data + 1 + 3) + CATALOG_PAGE;
}

/* Finds the next page that lacks a summary, from that log on. */
static bool find_due(struct txn *t, struct position *first)
{
	for (const uint32_t last = log_last(t); first->log <= last; first->log++) {
		first->index = summarised(t, first->log);
		if (first->index + CATALOG_PAGE <= progress_get(t, PROGRESS_FOLDED, first->log))
			return true;
	}
	return false;
}

int catalog_catch_up(struct index *x, unsigned most, struct fault *f)
{
	struct position first = { 1, 0 };
	struct txn *t = txn_begin(index_store(x), true, f);
	unsigned written = 0;
	if (!t)
		return -1;
	for (; written < most && find_due(t, &first); written++) {
		write_page(index_store(x), t, first);
		if ((first.index + CATALOG_PAGE) % CATALOG_VOLUME == 0)
			write_volume(t, volume_of(first));
	}
	if (written == 0) {
		txn_abort(t);
		return 0;
	}
	return txn_commit_derived(t, f) < 0 ? -1 : written == most;
}

void catalog_renew(const struct store *s, struct txn *t, struct position at)
{
	if (at.index >= summarised(t, at.log))
		return;
	write_page(s, t, page_of(at));
	write_volume(t, volume_of(at));
}

void catalog_forget(struct txn *t, struct position from)
{
	const uint64_t end = summarised(t, from.log);
	uint8_t key[KEY_SIZE_OF_PAGE];
	for (from = page_of(from); from.index < end; from.index += CATALOG_PAGE) {
		txn_delete(t, TABLE_DEVICES, page_key(key, from));
		txn_delete(t, TABLE_DEVICES, volume_key(key, volume_of(from)));
	}
}

/* --- reading --- */

const char *catalog_next_string(struct span *list)
{
	const char *first = (const char *)list->data;
	const size_t size = list->size ? strlen(first) + 1 : 0;
	if (size == 0)
		return NULL;
	*list = (struct span){ list->data + size, list->size - size };
	return first;
}

/* Compares the first and the last byte of the text at 16 places at once. */
const char *catalog_find_text(struct span list, const char *text)
{
	typedef uint8_t bytes __attribute__((vector_size(16)));
	const size_t size = strlen(text);
	size_t at = 0;
	for (; size > 0 && at + size - 1 + sizeof(bytes) <= list.size; at += sizeof(bytes)) {
		bytes first, last;
		uint64_t hits[2];
		memcpy(&first, list.data + at, sizeof first);
		memcpy(&last, list.data + at + size - 1, sizeof last);
		first = (bytes)((first == (uint8_t)text[0]) & (last == (uint8_t)text[size - 1]));
		memcpy(hits, &first, sizeof hits);
		for (size_t i = 0; (hits[0] | hits[1]) && i < sizeof(bytes); i++) {
			if (first[i] && !memcmp(list.data + at + i, text, size))
				return (const char *)list.data + at + i;
		}
	}
	return memmem(list.data + at, list.size - at, text, size);
}

/* Moves to the end of the next wanted log if this one is finished. */
static bool has_entries(struct catalog_walk *w)
{
	if (w->page.log == w->before.log && w->before.index > 0)
		return w->before.log > 0;
	const uint32_t last = log_last(w->txn);
	if (w->before.log > last)
		w->before = (struct position){ last, UINT64_MAX };
	for (; w->before.log > 0; w->before = (struct position){ w->before.log - 1, UINT64_MAX }) {
		const bool is_wanted = !w->wants_log || w->wants_log(w->ctx, w->before.log);
		const uint64_t size = is_wanted ? log_size(w->txn, w->before.log) : 0;
		w->before.index = w->before.index < size ? w->before.index : size;
		if (w->before.index > 0)
			return true;
	}
	return false;
}

/* Returns false if no entry of the page is wanted. */
static bool enter_page(struct catalog_walk *w, struct position first)
{
	struct catalog_page page;
	const bool is_summarised = read_page(w->txn, first, &page);
	w->page = first;
	w->work++;
	memset(w->chosen, !is_summarised, sizeof w->chosen);
	return !is_summarised || w->choose(w->ctx, &page, w->chosen);
}

static bool skips_volume(struct catalog_walk *w, struct position first)
{
	if (!w->wants_volume || (first.log == w->volume.log && first.index == w->volume.index))
		return false;
	const uint8_t *filter = read_filter(w->txn, first);
	w->volume = first;
	w->work++;
	return filter && !w->wants_volume(w->ctx, first, filter);
}

bool catalog_previous(struct catalog_walk *w, struct position *at)
{
	while (has_entries(w) && w->work < WALK_WORK_MAX) {
		*at = (struct position){ w->before.log, --w->before.index };
		const struct position first = page_of(*at);
		const bool is_entered = first.log == w->page.log && first.index == w->page.index;
		if (skips_volume(w, volume_of(first))) {
			w->before = volume_of(first);
		} else if (!is_entered && !enter_page(w, first)) {
			w->before = first;
		} else if (w->chosen[at->index - first.index]) {
			w->work += WORK_OF_EVENT;
			return true;
		}
	}
	return false;
}

uint64_t catalog_count_without(struct txn *t, struct position at, const char *const *word,
			       unsigned count)
{
	const uint8_t *filter = at.index % CATALOG_VOLUME == 0 ? read_filter(t, at) : NULL;
	struct catalog_page page;
	unsigned i = 0;
	while (filter && i < count && !grams_may_have(filter, word[i]))
		i++;
	if (filter && i == count)
		return CATALOG_VOLUME;
	if (at.index % CATALOG_PAGE != 0 || !read_page(t, at, &page))
		return 0;
	while (i < count && !catalog_find_text(page.words, word[i]))
		i++;
	return i == count ? CATALOG_PAGE : 0;
}

/* --- identifiers --- */

struct value_search {
	const char *text;
	catalog_value_visit *visit;
	void *ctx;
	bool is_done;
};

static void search_list(struct value_search *s, struct span list)
{
	const char *at = (const char *)list.data, *const end = at + list.size, *hit;
	while (!s->is_done && at < end
	       && (hit = catalog_find_text((struct span){ (const uint8_t *)at, (size_t)(end - at) },
					   s->text))) {
		while (hit > at && hit[-1])
			hit--;
		s->is_done = !s->visit(s->ctx, hit);
		at = hit + strlen(hit) + 1;
	}
}

static void search_key(void *ctx, enum event_key type, const void *key, size_t size)
{
	char value[TEXT_MAX + 1];
	if ((type != KEY_VALUE && type != KEY_ANNOUNCED) || size > TEXT_MAX)
		return;
	memcpy(value, key, size);
	value[size] = '\0';
	search_list(ctx, (struct span){ (const uint8_t *)value, size + 1 });
}

static bool search_page(void *ctx, const struct catalog_page *page, bool chosen[CATALOG_PAGE])
{
	(void)chosen;
	search_list(ctx, page->values);
	return false;
}

static bool may_have_value(void *ctx, struct position first, const uint8_t *filter)
{
	const struct value_search *s = ctx;
	(void)first;
	return grams_may_have(filter, s->text);
}

static bool is_quick_to_search(struct index *x, struct txn *t)
{
	uint64_t pages = 0, events = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const uint64_t done = summarised(t, log), all = index_told(x, log);
		pages += done / CATALOG_PAGE;
		events += all > done ? all - done : 0;
	}
	return pages <= VALUES_PAGES_MAX && events <= VALUES_EVENTS_MAX;
}

bool catalog_find_values(struct index *x, struct txn *t, const char *text,
			 catalog_value_visit *visit, void *ctx)
{
	struct value_search s = { text, visit, ctx, false };
	struct catalog_walk w = {
		.txn = t,
		.before = { UINT32_MAX, UINT64_MAX },
		.wants_volume = may_have_value,
		.choose = search_page,
		.ctx = &s,
	};
	struct position at;
	if (!is_quick_to_search(x, t))
		return false;
	for (; !s.is_done && w.before.log > 0; w.work = 0) {
		Trac__Event *e = catalog_previous(&w, &at) ? event_stored(t, at) : NULL;
		if (e && at.index < index_told(x, at.log))
			event_keys(e, search_key, &s);
		unpack_free(e);
	}
	return true;
}
