/* Finds the devices that have had the disks of a device. */
#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "store/lookup/internal.h"

/* A disk may have both a serial number and a WWN. */
#define IDENTS_MAX (2 * DEVICE_DISKS_MAX)

/* As many devices are counted anew when a new event names their disk. */
#define DISK_EVENTS_MAX NEIGHBOURS_MAX

struct media {
	unsigned count;
	struct ident ident[IDENTS_MAX];
};

static void media_take(void *ctx, const struct ident *id)
{
	struct media *m = ctx;
	if (id->kind != TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL &&
	    id->kind != TRAC__IDENTIFIER_KIND__WWN)
		return;
	for (unsigned i = 0; i < m->count; i++) {
		if (strcmp(m->ident[i].value, id->value) == 0)
			return;
	}
	if (m->count < IDENTS_MAX)
		m->ident[m->count++] = *id;
}

/* The serials that a hub has linked with one of them, because that was erased, among the events
 * from this one on. */
static void media_take_linked(struct media *m, const struct closure *c, unsigned from)
{
	for (; from < c->count; from++) {
		if (event_links_parts(c->tied[from].event))
			event_idents(c->tied[from].event, media_take, m);
	}
}

/* The media that events of the device name. */
static struct media *media_find(struct closure *c)
{
	struct media *m = malloc(sizeof *m);
	m->count = 0;
	if (c->own == 0) {
		c->own = c->judged = c->count;
		c->own_wanted = c->wanted_count;
		/* A disk may lead to a sample of another phone, which must not join this one. */
		for (unsigned i = 0; i < c->own; i++)
			c->tied[i].is_foreign = c->tied[i].shown;
	}
	for (unsigned i = 0; i < c->own; i++) {
		if (!c->tied[i].is_foreign)
			event_idents(c->tied[i].event, media_take, m);
	}
	return m;
}

void closure_add_disks(struct closure *c, struct index *x, struct txn *t)
{
	struct media *m = media_find(c);
	for (unsigned i = 0; i < m->count; i++) {
		const unsigned from = c->count;

		closure_show_value(c, x, t, m->ident[i].value, DISK_EVENTS_MAX);
		media_take_linked(m, c, from);
	}
	closure_run(c, x, t);
	c->judged = c->count;
	c->cut = false;
	free(m);
}

void closure_add_media(struct closure *c, struct index *x, struct txn *t)
{
	struct media *m = media_find(c);
	const struct position none = { 0 };
	for (unsigned i = 0; i < m->count && !c->cut; i++) {
		const unsigned from = c->count;

		if (c->rules.stop && c->rules.stop(c->rules.stop_ctx, &m->ident[i], none))
			continue;
		closure_add_value(c, x, t, m->ident[i].value);
		closure_run(c, x, t);
		media_take_linked(m, c, from);
		if (c->cut)
			c->large = m->ident[i];
	}
	c->cut = false;
	free(m);
}

unsigned closure_own(const struct closure *c)
{
	return c->own > 0 ? c->own : c->count;
}
