/* Finds everything about the device that a user names. */
#include "store/lookup/lookup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/db/row.h"
#include "store/log/emptied.h"
#include "store/lookup/internal.h"

/* Splits "name/1042" into the size of the name and the index. */
static bool reference_read(const char *query, size_t *name_size, uint64_t *index)
{
	const char *slash = strrchr(query, '/');
	if (!slash || slash == query || slash[1] == '\0' || strlen(slash + 1) > 12)
		return false;
	*index = 0;
	for (const char *at = slash + 1; *at; at++) {
		if (*at < '0' || *at > '9')
			return false;
		*index = *index * 10 + (uint64_t)(*at - '0');
	}
	*name_size = (size_t)(slash - query);
	return true;
}

/* True if the origin is "<network>/<name>". After the first epoch the name ends in "/<epoch>". */
static bool origin_names(const char *origin, const char *name, size_t size)
{
	const char *slash = strchr(origin, '/');
	return slash && strlen(slash + 1) == size && memcmp(slash + 1, name, size) == 0;
}

static unsigned reference_find(struct txn *t, const char *query, struct position *out)
{
	char origin[ORIGIN_MAX + 1];
	size_t name_size;
	uint64_t index;
	struct span bytes;
	if (!reference_read(query, &name_size, &index))
		return 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		if (!log_origin(t, log, origin) || origin_is_members(origin) ||
		    !origin_names(origin, query, name_size) ||
		    !log_entry(t, log, index, &bytes))
			continue;
		*out = (struct position){ log, emptied_copy(t, log, index) };
		return 1;
	}
	return 0;
}

/* Takes what the closure holds, in the order of positions. */
static void lookup_take(const struct closure *c, struct found *out)
{
	out->at = calloc(c->count + 1, sizeof *out->at);
	for (unsigned i = 0; i < c->count; i++)
		out->at[i] = c->tied[i].at;
	out->count = c->count;
	out->cut = c->cut;
	qsort(out->at, out->count, sizeof *out->at, position_compare);
}

/* Finds the entry, and if it is an event also its corrections: without them, a wipe that was taken
 * back would still be told. */
static void lookup_reference(struct index *x, struct txn *t, struct position at, struct found *out)
{
	struct closure c;
	Trac__Event *e;
	closure_init(&c);
	e = event_at(t, at);
	if (e)
		closure_show(&c, at, e);
	closure_run(&c, x, t);
	lookup_take(&c, out);
	closure_clear(&c);
	if (!out->count)
		out->at[out->count++] = at;
}

/* Finds the events for all readings of the typed text, so that the user sees every candidate. */
static void lookup_values(struct index *x, struct txn *t, char (*value)[TEXT_MAX + 1],
			  unsigned values, struct found *out)
{
	struct closure c;
	closure_init(&c);
	for (unsigned i = 0; i < values; i++)
		closure_add_value(&c, x, t, value[i]);
	closure_search(&c, LOOKUP_TO_SHOW, x, t);
	lookup_take(&c, out);
	closure_clear(&c);
}

void lookup_entry(struct index *x, struct txn *t, struct position at, struct found *out)
{
	struct lookup *l = lookup_open(LOOKUP_TO_SHOW, NULL);
	struct lookup_result result;
	*out = (struct found){ 0 };
	lookup_run(l, x, t, &(struct lookup_query){ at, .event = event_at(t, at) }, &result);
	lookup_take(&l->closure, out);
	lookup_close(l);
}

int lookup_text(struct index *x, struct txn *t, const char *query, struct found *out,
		 struct fault *f)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	struct position at;
	unsigned values;
	*out = (struct found){ 0 };
	values = ident_readings(query, value);
	if (reference_find(t, query, &at))
		lookup_reference(x, t, at, out);
	else if (values == 0)
		return fault_set(f, FAULT_INPUT, "'%s' contains no letter or digit to look up",
				 query);
	else
		lookup_values(x, t, value, values, out);
	if (!txn_failed(t))
		return 0;
	free(out->at);
	*out = (struct found){ 0 };
	return fault_set(f, FAULT_IO,
			 "cannot look up '%s': the database is damaged. Run 'trac store check'",
			 query);
}
