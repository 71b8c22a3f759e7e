/* Adds corrections to a batch. */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/recording/internal.h"
#include "proto/event/id.h"

static int add_id(struct fields *l, const char *name, const uint8_t id[EVENT_ID_SIZE],
		  struct fault *f)
{
	char text[2 * EVENT_ID_SIZE + 1];
	hex_write(text, id, EVENT_ID_SIZE);
	return fields_add(l, name, text, f);
}

int correction_add(struct batch *b, const uint8_t id[EVENT_ID_SIZE],
		   const uint8_t target[EVENT_ID_SIZE], const uint8_t *replacement, struct fault *f)
{
	struct defaults d = { .commune = b->commune, .now_ms = clock_now_ms() };
	struct fields l = { 0 };
	memcpy(d.id, id, EVENT_ID_SIZE);
	const bool is_complete =
		fields_add(&l, "kind", "corrected", f) == 0 && add_id(&l, "target", target, f) == 0
		&& fields_add(&l, "reason", replacement ? "incorrect_data" : "did_not_occur", f)
			   == 0
		&& (!replacement || add_id(&l, "replacement", replacement, f) == 0);
	const int rc = is_complete ? batch_add(b, &l, &d, 0, f) : -1;
	fields_clear(&l);
	return rc;
}

const uint8_t *correction_copy(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED)
		return NULL;
	const Trac__Corrected *c = e->corrected;
	return c->target.len == EVENT_ID_SIZE && c->replacement.len == EVENT_ID_SIZE
			       && event_id_is_copy(c->replacement.data, c->target.data)
		       ? c->replacement.data
		       : NULL;
}

Trac__Corrected *batch_correction(const struct batch *b, unsigned position)
{
	const Trac__Event *e = b->queue->event[position].opened;
	return e && e->body_case == TRAC__EVENT__BODY_CORRECTED ? e->corrected : NULL;
}

bool batch_corrects(const struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && !memcmp(c->target.data, id, EVENT_ID_SIZE))
			return true;
	}
	return false;
}
