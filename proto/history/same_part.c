/* Finds the serials that hubs have linked, and the one that stands for all of them. */
#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/history/passes.h"

struct same_part {
	char said[TEXT_MAX + 1], is[TEXT_MAX + 1];
};

struct same_parts {
	unsigned count;
	struct same_part at[];
};

const char *part_serial(const struct same_parts *p, const char *serial)
{
	for (unsigned i = 0; p && i < p->count; i++) {
		if (!strcmp(p->at[i].said, serial))
			return p->at[i].is;
	}
	return serial;
}

/* From now on the second stands for all that the first stood for. */
static void link_part(struct same_parts *p, const Trac__IdentityLinked *l)
{
	char from[TEXT_MAX + 1], to[TEXT_MAX + 1];
	struct ident a, b;
	ident_normalise(l->a, &a);
	ident_normalise(l->b, &b);
	if (a.junk || b.junk)
		return;
	memcpy(from, part_serial(p, a.value), sizeof from);
	memcpy(to, part_serial(p, b.value), sizeof to);
	for (unsigned i = 0; i < p->count; i++) {
		if (!strcmp(p->at[i].is, from))
			memcpy(p->at[i].is, to, sizeof to);
	}
	for (unsigned i = 0; i < 2; i++) {
		const char *said = i ? b.value : a.value;

		if (part_serial(p, said) != said)
			continue;
		memcpy(p->at[p->count].said, said, sizeof to);
		memcpy(p->at[p->count++].is, to, sizeof to);
	}
}

void same_parts_find(const struct entry *entry, unsigned count, struct same_parts **out)
{
	unsigned links = 0;
	*out = NULL;
	for (unsigned i = 0; i < count; i++)
		links += entry[i].counted && event_links_parts(entry[i].input->event);
	if (!links)
		return;
	links = links < SAME_PARTS_MAX ? links : SAME_PARTS_MAX;
	struct same_parts *p = *out = calloc(1, sizeof *p + 2 * links * sizeof *p->at);
	for (unsigned i = 0; i < count && links > 0; i++) {
		const Trac__Event *e = entry[i].input->event;

		if (!entry[i].counted || !event_links_parts(e))
			continue;
		link_part(p, e->identity_linked);
		links--;
	}
}
