/* Compares a verified certificate with the events that this node knows today. */
#include <stdlib.h>

#include "cli/core/output/json.h"
#include "cli/workshop/certificate/certificate.h"

struct comparison {
	char **name;
	unsigned *cycle;
	unsigned count, visited;
	json_t *contradicted;
};

static void add_claim(struct comparison *c, const char *name, unsigned cycle)
{
	c->name[c->count] = (char *)name;
	c->cycle[c->count++] = cycle;
}

static void compare_number(void *comparison, const struct view *v, const struct number_verdict *n)
{
	struct comparison *c = comparison;
	const unsigned cycle = c->cycle[c->visited++];
	if (n->matches != 1)
		return;
	const bool is_false =
		n->part ? !data_is_gone(n->data) && !n->device
			: cycle < n->device->cycle_count
				  && reassess_is_suspect(&v->history,
							 (unsigned)(n->device - v->lives.life),
							 cycle);
	if (is_false)
		json_array_append_new(c->contradicted, json_text(n->number));
}

json_t *certificate_find_contradicted(const char *home, const struct verified_certificate *k)
{
	const struct donation *p = k->donation;
	const size_t room = (size_t)p->count + p->loose_count + 1;
	struct comparison c = { (char **)calloc(room, sizeof *c.name),
				calloc(room, sizeof *c.cycle), .contradicted = json_array() };
	for (const struct donor_device *d = p->device; d < p->device + p->count; d++) {
		if (*d->name && (d->outcome == OUTCOME_ERASED || d->outcome == OUTCOME_NO_DISK))
			add_claim(&c, d->name, d->cycle);
	}
	for (const struct donor_loose *disk = p->loose; disk < p->loose + p->loose_count; disk++) {
		if (disk->clean)
			add_claim(&c, disk->part->ident.value, 0);
	}
	const int rc = numbers_check(home, c.name, c.count, compare_number, &c,
				     &(struct fault){ 0 });
	free((void *)c.name);
	free(c.cycle);
	if (rc == 0)
		return c.contradicted;
	json_decref(c.contradicted);
	return json_null();
}
