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

static int no_memory(struct fault *f)
{
	return fault_set(f, FAULT_LIMIT, "not enough memory for a lookup");
}

/* Takes what the closure holds, in the order of positions. */
static int lookup_take(const struct closure *c, struct found *out, struct fault *f)
{
	out->at = calloc(c->count + 1, sizeof *out->at);
	if (c->failed || !out->at)
		return no_memory(f);
	for (unsigned i = 0; i < c->count; i++)
		out->at[i] = c->tied[i].at;
	out->count = c->count;
	out->cut = c->cut;
	qsort(out->at, out->count, sizeof *out->at, position_compare);
	return 0;
}

/* Finds the entry, and if it is an event also its corrections: without them, a wipe that was taken
 * back would still be told. */
static int lookup_reference(struct index *x, struct txn *t, struct position at, struct found *out,
			    struct fault *f)
{
	struct closure c;
	Trac__Event *e;
	if (closure_init(&c))
		return no_memory(f);
	e = event_at(t, at);
	if (e)
		closure_show(&c, at, e);
	closure_run(&c, x, t);
	const int rc = lookup_take(&c, out, f);
	closure_clear(&c);
	if (!rc && !out->count)
		out->at[out->count++] = at;
	return rc;
}

/* Finds the events for all readings of the typed text, so that the user sees every candidate. */
static int lookup_values(struct index *x, struct txn *t, char (*value)[TEXT_MAX + 1],
			 unsigned values, struct found *out, struct fault *f)
{
	struct closure c;
	if (closure_init(&c))
		return no_memory(f);
	for (unsigned i = 0; i < values; i++)
		closure_add_value(&c, x, t, value[i]);
	closure_search(&c, LOOKUP_TO_SHOW, x, t);
	const int rc = lookup_take(&c, out, f);
	closure_clear(&c);
	return rc;
}

int lookup_entry(struct index *x, struct txn *t, struct position at, struct found *out,
		       struct fault *f)
{
	struct lookup *l = lookup_open(LOOKUP_TO_SHOW, NULL);
	struct lookup_result result;
	*out = (struct found){ 0 };
	if (!l)
		return no_memory(f);
	const int rc = lookup_run(l, x, t, &(struct lookup_query){ at, .event = event_at(t, at) },
				  &result, f) < 0 ? -1 : lookup_take(&l->closure, out, f);
	lookup_close(l);
	return rc;
}

int lookup_text(struct index *x, struct txn *t, const char *query, struct found *out,
		 struct fault *f)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	struct position at;
	unsigned values;
	int rc;
	*out = (struct found){ 0 };
	values = ident_readings(query, value);
	if (reference_find(t, query, &at))
		rc = lookup_reference(x, t, at, out, f);
	else if (values == 0)
		return fault_set(f, FAULT_INPUT, "'%s' contains no letter or digit to look up",
				 query);
	else
		rc = lookup_values(x, t, value, values, out, f);
	if (!rc && txn_failed(t))
		rc = fault_set(f, FAULT_IO, "cannot look up '%s': the database is damaged. Run "
			       "'trac store check'", query);
	if (rc) {
		free(out->at);
		*out = (struct found){ 0 };
	}
	return rc;
}
