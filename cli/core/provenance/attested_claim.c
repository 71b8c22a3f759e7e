/* Derives from a file the question that its attestations must answer. */
#include <stdlib.h>

#include "cli/core/provenance/provenance.h"

static int claim_begin(struct claim *c, const struct view *v, struct fault *f)
{
	*c = (struct claim){ .device = calloc(v->bundle.count + 1, sizeof *c->device) };
	return c->device ? 0 : fault_set(f, FAULT_IO, "no memory");
}

static void add_entry(struct claim *c, const struct view *v, const struct proved_entry *e)
{
	bool *is_device = &c->device[e - v->bundle.entry];
	c->device_count += !*is_device;
	*is_device = true;
}

/* A device is named by its first entry in the bundle that is about this device alone. */
static void add_life(struct claim *c, const struct view *v, const struct life *l)
{
	const struct proved_entry *first = NULL;
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct proved_entry *e = view_entry(v, &l->line[i]);
		if (l->line[i].input->event->n_device > 0 && (!first || e < first))
			first = e;
	}
	if (first)
		add_entry(c, v, first);
}

int claim_of_bundle(struct claim *out, const struct view *v, struct fault *f)
{
	const Trac__Bundle *m = v->bundle.message;
	if (claim_begin(out, v, f) < 0)
		return -1;
	out->made_ms = m->made_ms;
	donor_number(m->query ? m->query : "", out->donor);
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (v->asked[i])
			add_life(out, v, &v->lives.life[i]);
	}
	for (unsigned i = 0; v->lives.count == 0 && i < v->lives.other_count; i++) {
		const struct life_line *line = &v->lives.other[i];
		if (line->input->event->body_case == TRAC__EVENT__BODY_MEDIUM_RECEIVED)
			add_entry(out, v, view_entry(v, line));
	}
	return 0;
}

int claim_of_certificate(struct claim *out, const struct view *v, const struct donation *p,
			 const struct donor_choice *choice, struct fault *f)
{
	if (claim_begin(out, v, f) < 0)
		return -1;
	if (!choice->lot && !choice->receipt && choice->device_count == 0)
		donor_number(choice->donor, out->donor);
	for (unsigned i = 0; i < p->count + p->absent; i++)
		add_life(out, v, &v->lives.life[p->device[i].life]);
	for (unsigned i = 0; i < p->loose_count; i++)
		add_entry(out, v, view_entry(v, p->loose[i].arrival));
	return 0;
}
