/* The runs read as one. */
#include "store/sorted/sorted.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "store/sorted/run.h"

static struct span string_of(const struct run_reader *r)
{
	return (struct span){ r->string, r->size };
}

void sorted_begin_over(struct sorted_walk *w, struct run *run, unsigned count,
		       struct txn *t, struct span prefix, struct span from)
{
	const bool has_key = prefix.size >= SORTED_KEY && prefix.data[0] != SORTED_NAME;
	const struct filter_key key = has_key ?
		filter_key(prefix.data[0], get_u64(prefix.data + 1)) : (struct filter_key){ 0 };
	*w = (struct sorted_walk){ .prefix = prefix };
	if (has_key)
		filters_prefetch(t, run, count, &key);
	for (unsigned i = 0; i < count; i++) {
		if (has_key && !filter_may_have(t, &run[i], &key))
			continue;
		ARRAY_MORE(w->run, w->count, w->room);
		run_seek(&w->run[w->count++], t, run[i].id,
			 span_compare(from, prefix) > 0 ? from : prefix);
	}
}

void sorted_begin(struct sorted_walk *w, struct runs *r, struct txn *t, struct span prefix,
		  struct span from)
{
	runs_read(r, t);
	sorted_begin_over(w, r->run, r->count, t, prefix, from);
}

bool sorted_next(struct sorted_walk *w, struct span *out)
{
	struct run_reader *least = NULL;
	unsigned first = 0;
	for (unsigned i = 0; i < w->count; i++) {
		struct run_reader *r = &w->run[i];
		const int order = !r->has ? 1 : !least ? -1
			: span_compare(string_of(r), string_of(least));

		w->damaged |= r->damaged;
		r->is_next = order <= 0;
		if (order < 0) {
			least = r;
			first = i;
		}
	}
	if (!least || least->size < w->prefix.size ||
	    memcmp(least->string, w->prefix.data, w->prefix.size))
		return false;
	memcpy(w->string, least->string, least->size);
	w->size = least->size;
	*out = (struct span){ w->string, w->size };
	for (unsigned i = first; i < w->count; i++) {
		if (w->run[i].is_next)
			run_next(&w->run[i]);
	}
	return true;
}

void sorted_end(struct sorted_walk *w)
{
	free(w->run);
	w->run = NULL;
	w->count = w->room = 0;
}

bool sorted_has(struct runs *r, struct txn *t, struct span string)
{
	struct sorted_walk w;
	struct span found;
	sorted_begin(&w, r, t, string, string);
	const bool has = sorted_next(&w, &found) && found.size == string.size;
	sorted_end(&w);
	return has;
}

unsigned sorted_mentions(struct runs *r, struct txn *t, uint64_t id)
{
	const struct filter_key key = filter_key(SORTED_TIMED, id);
	unsigned found = 0;
	runs_read(r, t);
	filters_prefetch(t, r->run, r->count, &key);
	for (unsigned i = 0; i < r->count && found < 2; i++)
		found += filter_mentions(t, &r->run[i], &key);
	return found;
}

void sorted_write(struct txn *t, uint64_t keys, sorted_source *next, void *ctx)
{
	struct run_writer w;
	struct span string;
	run_begin(&w, t, 0, keys);
	while (!txn_failed(t) && next(ctx, &string))
		run_add(&w, string);
	run_end(&w, UINT32_MAX);
	run_drop(&w);
}

void sorted_remove(struct runs *r, struct txn *t, struct span string)
{
	runs_read(r, t);
	const bool has_key = string.data[0] != SORTED_NAME;
	const struct filter_key key = has_key ?
		filter_key(string.data[0], get_u64(string.data + 1)) : (struct filter_key){ 0 };
	for (unsigned i = 0; i < r->count && !txn_failed(t); i++) {
		struct run_reader at;

		if (has_key && !filter_may_have(t, &r->run[i], &key))
			continue;
		run_seek(&at, t, r->run[i].id, string);
		if (at.has && span_compare(string_of(&at), string) == 0)
			run_remove(&at);
	}
}
