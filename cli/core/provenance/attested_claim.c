/* Derives from a file the question that its attestations must answer. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/provenance/provenance.h"

static void claim_begin(struct claim *c, const struct view *v)
{
	*c = (struct claim){ .device = calloc(v->bundle.count + 1, sizeof *c->device) };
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

/* A bundle without devices is about its loose disks. */
static void add_loose_disks(struct claim *c, const struct view *v)
{
	for (unsigned i = 0; v->lives.count == 0 && i < v->lives.other_count; i++) {
		const struct life_line *line = &v->lives.other[i];
		if (line->input->event->body_case == TRAC__EVENT__BODY_MEDIUM_RECEIVED)
			add_entry(c, v, view_entry(v, line));
	}
}

void claim_of_lookup(struct claim *out, const struct view *v)
{
	claim_begin(out, v);
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (v->asked[i])
			add_life(out, v, &v->lives.life[i]);
	}
	add_loose_disks(out, v);
}

/* Adds those entries of the bundle's log by which the attestation names devices. */
static void add_named(struct claim *c, const struct view *v, const struct proved_log *l,
		      const struct index_list *named)
{
	unsigned at = 0;
	for (const struct proved_entry *e = v->bundle.entry + l->first;
	     e < v->bundle.entry + l->first + l->count; e++) {
		while (at < named->count && named->index[at] < e->index)
			at++;
		if (at < named->count && named->index[at] == e->index)
			add_entry(c, v, e);
	}
}

static void add_attested(struct claim *c, const struct view *v, const struct attestation *a)
{
	const struct opened_bundle *b = &v->bundle;
	memcpy(c->donor, a->donor, sizeof c->donor);
	for (const struct proved_log *l = b->log + 1; l < b->log + b->log_count; l++) {
		for (unsigned i = 0; !l->branch && i < a->log_count; i++) {
			if (strcmp(a->log[i].origin, l->origin) == 0)
				add_named(c, v, l, &a->log[i].devices);
		}
	}
}

void claim_of_file(struct claim *out, const struct view *v)
{
	struct buffer all = { .max = ATTESTATIONS_BYTES_MAX };
	struct attestation first = { .log = NULL };
	claim_begin(out, v);
	/* completeness_read() verifies the signature, and reports any damage. */
	if (attestations_extract(v->bundle.message, &all) && all.used > 0
	    && attestation_take(&(struct span){ all.data, all.used }, &first))
		add_attested(out, v, &first);
	attestation_clear(&first);
	buffer_clear(&all);
	if (out->device_count > 0)
		return;
	for (unsigned i = 0; i < v->lives.count; i++)
		add_life(out, v, &v->lives.life[i]);
	add_loose_disks(out, v);
}

bool claim_has_life(const struct claim *c, const struct view *v, const struct life *l)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		if (l->line[i].input->event->n_device > 0
		    && c->device[view_entry(v, &l->line[i]) - v->bundle.entry])
			return true;
	}
	return false;
}

void claim_of_certificate(struct claim *out, const struct view *v, const struct donation *p,
			  const struct donor_choice *choice)
{
	claim_begin(out, v);
	if (!choice->lot && !choice->receipt && choice->device_count == 0)
		donor_number(choice->donor, out->donor);
	for (unsigned i = 0; i < p->count + p->absent; i++)
		add_life(out, v, &v->lives.life[p->device[i].life]);
	for (unsigned i = 0; i < p->loose_count; i++)
		add_entry(out, v, view_entry(v, p->loose[i].arrival));
}
