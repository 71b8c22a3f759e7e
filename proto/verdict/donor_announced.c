/* Which announced device is which that came, when the list of the donor has a wrong serial. */
#include <stdlib.h>
#include <string.h>

#include "proto/device/here.h"
#include "proto/device/phone.h"
#include "proto/verdict/donor_match.h"

/* By what a device that never came may be one that came without being announced. */
enum clue { BY_NUMBER, BY_LOOKS, CLUES };

/* An identifier of a device that may be paired. */
struct trace {
	char text[TEXT_MAX + 1];
	unsigned device;               /* index in donor_year.device */
};

static const struct ident *next_ident(const struct life *l, Trac__IdentifierKind kind,
				      const struct ident *last)
{
	const struct ident *next = last ? last + 1 : l->ident, *end = l->ident + l->ident_count;
	while (next < end && (next->kind != kind || next->junk))
		next++;
	return next < end ? next : NULL;
}

/* 1: they have an inventory number in common; -1: only different ones; 0: they have none, or in
 * different inventories. */
static int compare_numbers(const struct life *a, const struct life *b)
{
	const Trac__IdentifierKind kind = TRAC__IDENTIFIER_KIND__ASSET_TAG;
	const struct ident *one = NULL, *other = NULL;
	int found = 0;
	while ((one = next_ident(a, kind, one)) != NULL) {
		while ((other = next_ident(b, kind, other)) != NULL) {
			if (ident_same(one, other))
				return 1;
			if (!*one->scope || !*other->scope || !strcmp(one->scope, other->scope))
				found = -1;
		}
	}
	return found;
}

static bool have_two_makers(const struct life *a, const struct life *b)
{
	const struct ident *one = next_ident(a, TRAC__IDENTIFIER_KIND__SERIAL, NULL);
	const struct ident *other = next_ident(b, TRAC__IDENTIFIER_KIND__SERIAL, NULL);
	return one && other && *one->scope && *other->scope && strcmp(one->scope, other->scope);
}

/* Whether a person said that they are two devices. */
static bool are_parted(const struct life *a, const struct life *b)
{
	for (unsigned i = 0; i < a->line_count; i++) {
		const struct life_input *at = a->line[i].input;
		if (at->event->body_case != TRAC__EVENT__BODY_IDENTITY_LINKED
		    || !line_counts(&a->line[i])
		    || at->event->identity_linked->direction != TRAC__LINK_DIRECTION__SPLIT)
			continue;
		for (unsigned k = 0; k < b->line_count; k++) {
			if (b->line[k].input == at)
				return true;
		}
	}
	return false;
}

static bool is_absent(const struct donor_device *d)
{
	return d->trouble & TROUBLE_ABSENT;
}

static int by_text(const void *left, const void *right)
{
	const struct trace *a = left, *b = right;
	const int c = strcmp(a->text, b->text);
	return c ? c : (a->device > b->device) - (a->device < b->device);
}

/* Lists what the devices have that are not paired yet. */
static unsigned find_traces(const struct donor_year *p, enum clue by, const bool *paired,
			    struct trace *out)
{
	const Trac__IdentifierKind kind = by == BY_NUMBER ? TRAC__IDENTIFIER_KIND__ASSET_TAG
							  : TRAC__IDENTIFIER_KIND__SERIAL;
	unsigned count = 0;
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		const struct ident *ident = NULL;
		/* announced and never came, or came and was not announced */
		if (paired[i] || is_absent(d) != d->is_announced)
			continue;
		while ((ident = next_ident(&p->lives->life[d->life], kind, ident)) != NULL) {
			memcpy(out[count].text, ident->value, sizeof ident->value);
			if (by == BY_LOOKS)
				ident_confusable(ident->value, out[count].text);
			out[count++].device = i;
		}
	}
	if (count)
		qsort(out, count, sizeof *out, by_text);
	return count;
}

/* Pairs two devices that nothing tells apart. */
static void pair(struct donor_year *p, enum clue by, unsigned one, unsigned other, bool *paired)
{
	const unsigned lost = is_absent(&p->device[one]) ? one : other;
	const unsigned found = lost == one ? other : one;
	const struct donor_device *absent = &p->device[lost];
	struct donor_device *came = &p->device[found];
	const struct life *a = &p->lives->life[absent->life], *b = &p->lives->life[came->life];
	if (a == b || !is_absent(absent) || is_absent(came) || paired[lost] || paired[found]
	    || are_parted(a, b))
		return;
	const int numbers = compare_numbers(a, b);
	if (by == BY_NUMBER ? numbers < 1 : numbers < 0 || have_two_makers(a, b))
		return;
	paired[lost] = paired[found] = true;
	came->announced = a;
	came->listed = next_ident(a, TRAC__IDENTIFIER_KIND__SERIAL, NULL);
	came->trouble |= TROUBLE_SERIAL;
}

/* --- serials that a person has joined --- */

static bool is_in(Trac__Identifier *const *list, size_t count, const struct ident *id)
{
	struct ident read;
	for (size_t i = 0; i < count; i++) {
		if (list[i]->kind != id->kind)
			continue;
		ident_normalise(list[i], &read);
		if (!strcmp(read.value, id->value))
			return true;
	}
	return false;
}

/* Whether an announcement names the device so, or another event that is no link of two names. */
static bool is_said(const struct life *l, const struct ident *id, bool announced)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		const bool announces = e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
		if (!line_counts(&l->line[i]) || announces != announced
		    || e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED)
			continue;
		if (is_in(e->device, e->n_device, id)
		    || (announces && is_in(e->donation_announced->announced,
					   e->donation_announced->n_announced, id)))
			return true;
	}
	return false;
}

/* Finds the serial under which the device came, and the one of the list if that is another. */
static void find_serials(const struct donor_year *p, struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	const struct ident *id = next_ident(l, TRAC__IDENTIFIER_KIND__SERIAL, NULL);
	const struct ident *listed = NULL, *right = life_corrected_serial(l);
	bool agree = false;
	d->serial = life_shared_serial(l) ? life_imei(l) : id;
	if (!id || d->serial != id || !next_ident(l, TRAC__IDENTIFIER_KIND__SERIAL, id)
	    || is_absent(d))
		return;
	for (d->serial = NULL; id; id = next_ident(l, TRAC__IDENTIFIER_KIND__SERIAL, id)) {
		const bool came = right ? !strcmp(id->value, right->value) : is_said(l, id, false);
		const bool announced = is_said(l, id, true);
		d->serial = d->serial || !came ? d->serial : id;
		listed = listed || !announced ? listed : id;
		agree |= came && announced;
	}
	if (!d->serial)
		d->serial = next_ident(l, TRAC__IDENTIFIER_KIND__SERIAL, NULL);
	if (agree || !listed || d->listed || listed == d->serial)
		return;
	d->listed = listed;
	d->announced = l;
	d->trouble |= TROUBLE_SERIAL;
}

/* Takes out those that are told with the device that came. */
static void leave_out(struct donor_year *p, const bool *paired)
{
	const unsigned count = p->count, all = p->count + p->absent;
	unsigned kept = 0;
	for (unsigned i = 0; i < all; i++) {
		if (!paired[i] || !is_absent(&p->device[i]))
			p->device[kept++] = p->device[i];
		else if (i < count)
			p->count--;
		else
			p->absent--;
	}
}

int announced_pair(struct donor_year *p)
{
	const unsigned all = p->count + p->absent;
	size_t most = 0;
	for (unsigned i = 0; i < all; i++)
		most += p->lives->life[p->device[i].life].ident_count;
	bool *paired = calloc((size_t)all + 1, sizeof *paired);
	struct trace *trace = calloc(most + 1, sizeof *trace);
	for (enum clue by = BY_NUMBER; paired && trace && by < CLUES; by++) {
		const unsigned count = find_traces(p, by, paired, trace);
		for (unsigned i = 0, end; i < count; i = end) {
			for (end = i + 1; end < count && !strcmp(trace[end].text, trace[i].text);)
				end++;
			/* of three, nobody can tell which two are one */
			if (end == i + 2)
				pair(p, by, trace[i].device, trace[i + 1].device, paired);
		}
	}
	const bool done = paired && trace;
	if (done)
		leave_out(p, paired);
	for (unsigned i = 0; done && i < p->count + p->absent; i++)
		find_serials(p, &p->device[i]);
	free(paired);
	free(trace);
	return done ? 0 : -1;
}
