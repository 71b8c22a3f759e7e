/* Writes a run. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/db/row.h"
#include "store/sorted/run.h"

static size_t length_write(uint8_t *to, size_t length)
{
	to[0] = length < 255 ? (uint8_t)length : 255;
	if (length >= 255)
		to[1] = (uint8_t)(length - 255);
	return 1 + (length >= 255);
}

/* Appends a string to a page. Returns its new size; 0: there is no room. */
static size_t page_add(uint8_t page[RUN_PAGE], size_t used, struct span before, struct span string)
{
	uint8_t head[4];
	size_t same = 0, size;
	while (same < before.size && same + 1 < string.size
	       && string.data[same] == before.data[same])
		same++;
	size = length_write(head, same);
	size += length_write(head + size, string.size - same);
	if (used + size + string.size - same > RUN_PAGE)
		return 0;
	memcpy(page + used, head, size);
	memcpy(page + used + size, string.data + same, string.size - same);
	return used + size + string.size - same;
}

void run_begin(struct run_writer *w, struct txn *t, unsigned level, uint64_t keys)
{
	memset(w, 0, offsetof(struct run_writer, page));
	w->txn = t;
	w->run.id = run_number(t);
	w->run.level = (uint8_t)level;
	w->run.low = UINT64_MAX;
	w->run.filters = filter_pages(keys);
	w->filter = calloc(w->run.filters, FILTER_PAGE);
}

static void page_write(struct run_writer *w)
{
	uint8_t key[4 + SORTED_MAX];
	if (w->used == 0)
		return;
	txn_put(w->txn, TABLE_SORTED, run_row(key, w->run.id, (struct span){ w->first,
									   w->first_size }),
		(struct span){ w->page, w->used });
	w->pages++;
	w->used = 0;
}

static void filter_add(struct run_writer *w, uint8_t type, uint64_t value)
{
	const struct filter_key k = filter_key(type, value);
	filter_set(w->filter + (size_t)filter_page(&k, w->run.filters) * FILTER_PAGE, &k);
	w->run.keys++;
	if (type != SORTED_TIMED && type != SORTED_TARGET)
		return;
	w->run.low = value < w->run.low ? value : w->run.low;
	w->run.high = value > w->run.high ? value : w->run.high;
}

void run_add(struct run_writer *w, struct span s)
{
	const struct span last = { w->last, w->last_size }, nothing = { NULL, 0 };
	size_t used;
	assert(s.size > 0 && s.size <= SORTED_MAX && s.data[0] < RUN_FILTER);
	assert(s.data[0] == SORTED_NAME || s.size >= SORTED_KEY);
	if (span_equal(s, last))
		return;
	if (s.data[0] != SORTED_NAME && (last.size == 0 || memcmp(s.data, last.data, SORTED_KEY)))
		filter_add(w, s.data[0], get_u64(s.data + 1));
	else if (s.data[0] == SORTED_TIMED)
		filter_add(w, SORTED_TWICE, get_u64(s.data + 1));
	used = w->used > 0 ? page_add(w->page, w->used, last, s) : 0;
	if (used == 0) {
		page_write(w);
		used = page_add(w->page, 0, nothing, s);
		memcpy(w->first, s.data, s.size);
		w->first_size = s.size;
	}
	w->used = used;
	memcpy(w->last, s.data, s.size);
	w->last_size = s.size;
}

static void filter_write(struct run_writer *w, uint32_t number)
{
	uint8_t key[4 + SORTED_MAX], name[5] = { RUN_FILTER }, page[RUN_PAGE];
	put_u32(name + 1, number);
	memcpy(page, w->filter + (size_t)number * FILTER_PAGE, FILTER_PAGE);
	const struct span row = run_row(key, w->run.id, (struct span){ name, sizeof name });
	txn_put(w->txn, TABLE_SORTED, row, guard_put(row, page, FILTER_PAGE));
}

bool run_end(struct run_writer *w, unsigned most)
{
	page_write(w);
	for (; w->filtered < w->run.filters; w->filtered++) {
		if (most-- == 0)
			return false;
		filter_write(w, w->filtered);
	}
	run_publish(w->txn, &w->run);
	return true;
}

void run_drop(struct run_writer *w)
{
	free(w->filter);
	w->filter = NULL;
}

/* --- taking one out --- */

void run_remove(struct run_reader *r)
{
	struct run_writer w = { .txn = r->txn, .run = { .id = r->id } };
	const size_t gone_size = r->size, row_size = r->row_size;
	uint8_t gone[SORTED_MAX], row[4 + SORTED_MAX], held[RUN_PAGE];
	struct run_reader again = { .txn = r->txn, .id = r->id };
	memcpy(gone, r->string, gone_size);
	memcpy(row, r->row, row_size);
	memcpy(held, r->page.data, r->page.size);
	again.page = (struct span){ held, r->page.size };
	txn_delete(r->txn, TABLE_SORTED, (struct span){ row, row_size });
	while (again.at < again.page.size) {
		run_next(&again);
		const struct span s = { again.string, again.size };

		if (!again.has)
			break;
		if (span_equal(s, (struct span){ gone, gone_size }))
			continue;
		w.used = page_add(w.page, w.used, (struct span){ w.last, w.last_size }, s);
		if (w.first_size == 0) {
			memcpy(w.first, s.data, s.size);
			w.first_size = s.size;
		}
		memcpy(w.last, s.data, s.size);
		w.last_size = s.size;
	}
	page_write(&w);
}
