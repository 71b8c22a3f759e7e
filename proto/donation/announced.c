/*
 * Compares announcements with arrivals.
 *
 * An announcement can list devices, and can state a number that exceeds its list. Each listed
 * device is either missing or has arrived. The rest of the number is matched with the devices that
 * arrived without being listed, and what remains is missing without a name. The announced devices
 * are therefore always those that arrived plus those that did not.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/donation/internal.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"

struct announcements {
	struct announcement *at;
	unsigned count, room;
};

/* --- The announcements of a choice --- */

/* `l` is the history that has the line, or NULL. */
static bool is_of_choice(const struct donation *p, const struct life *l,
			 const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED || !line_counts(line)
	    || p->choice.device_count)
		return false;
	if (p->receipt)
		return strcmp(line->input->author, p->receipt->input->author) == 0;
	return p->choice.lot ? lot_scope_has(p->lots, l, line) : choice_is_named(&p->choice, line);
}

unsigned announcements_count(const struct donation *p, const struct life *l, unsigned cycle,
			     const struct life_line **first)
{
	unsigned count = 0;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (!is_of_choice(p, l, line)
		    || life_line_cycle(l, (unsigned)(line - l->line)) != cycle)
			continue;
		if (!*first)
			*first = line;
		count++;
	}
	return count;
}

static void add_announcements(struct announcements *all, const struct donation *p,
			      const struct life *l, const struct life_line *line, unsigned count)
{
	for (const struct life_line *end = line + count; line < end; line++) {
		if (!is_of_choice(p, l, line))
			continue;
		ARRAY_MORE(all->at, all->count, all->room);
		all->at[all->count++] = (struct announcement){ .line = line, .listed = l != NULL };
	}
}

static int compare_announcements(const void *left, const void *right)
{
	const struct life_input *a = ((const struct announcement *)left)->line->input;
	const struct life_input *b = ((const struct announcement *)right)->line->input;
	if (a->event->time_ms != b->event->time_ms)
		return a->event->time_ms < b->event->time_ms ? -1 : 1;
	return (a > b) - (a < b);
}

/* Lists each announcement once, the oldest first. Free out->at also after a failure. */
static void find_announcements(const struct donation *p, struct announcements *out)
{
	const struct lives *lives = p->lives;
	unsigned kept = 0;
	*out = (struct announcements){ 0 };
	add_announcements(out, p, NULL, lives->other, lives->other_count);
	for (const struct life *l = lives->life; l < lives->life + lives->count; l++)
		add_announcements(out, p, l, l->line, l->line_count);
	if (out->count)
		qsort(out->at, out->count, sizeof *out->at, compare_announcements);
	/* An announcement is in the history of each device that it lists. */
	for (unsigned i = 0; i < out->count; i++) {
		if (kept && out->at[kept - 1].line->input == out->at[i].line->input)
			out->at[kept - 1].listed += out->at[i].listed;
		else
			out->at[kept++] = out->at[i];
	}
	out->count = kept;
}

/* --- Devices that were announced only by their number --- */

/* Matches unlisted devices of the announcement's lot. If it has no lot, matches those that were
 * given in its year, or `years_later`. */
static void fill(struct donation *p, struct announcement *a, unsigned years_later)
{
	const char *lot = a->line->input->event->lot;
	const unsigned year = line_donation_year(a->line) + years_later;
	for (struct donor_device *d = p->device; a->unfilled && d < p->device + p->count; d++) {
		if (d->is_expected)
			continue;
		d->is_expected = lot ? lot_is(life_origin(&p->lives->life[d->life], d->cycle).lot,
					      lot)
				     : device_is_given_in(p, d, year);
		a->unfilled -= d->is_expected;
	}
}

void announcements_fill(struct donation *p)
{
	struct announcements all;
	find_announcements(p, &all);
	for (unsigned i = 0; i < p->count; i++)
		p->device[i].is_expected = p->device[i].announcement != NULL;
	for (struct announcement *a = all.at; a < all.at + all.count; a++) {
		const unsigned count = a->line->input->event->donation_announced->count;
		a->unfilled = count > a->listed ? count - a->listed : 0;
		if (a->line->input->event->lot)
			fill(p, a, 0);
	}
	for (unsigned i = 0; i < all.count; i++)
		fill(p, &all.at[i], 0);
	for (struct announcement *a = all.at; a < all.at + all.count; a++) {
		fill(p, a, 1);
		if (!choice_has_year(&p->choice) || line_donation_year(a->line) == p->choice.year)
			p->unlisted += a->unfilled;
	}
	p->list = all.at;
	p->list_count = all.count;
}

/* --- The reconciliation of a lot --- */

/* Adds the numbers by type of an announcement, or else that of the devices that it omits. */
static void count_unlisted(const Trac__Event *e, struct lot *out)
{
	const Trac__DonationAnnounced *b = e->donation_announced;
	const size_t listed = b->n_announced ? b->n_announced : e->n_device > 0;
	if (!b->n_types && (unsigned)b->device_type < LOT_TYPES && b->count > listed)
		out->unlisted[b->device_type] += b->count - listed;
	for (size_t i = 0; i < b->n_types; i++) {
		const Trac__TypeCount *t = b->types[i];
		if (t->type > 0 && (unsigned)t->type < LOT_TYPES)
			out->unlisted[t->type] += t->count;
	}
}

static struct ident choose_name(const struct ident *serial, const struct life *l)
{
	if (serial)
		return *serial;
	return l->ident_count ? l->ident[0] : (struct ident){ 0 };
}

static enum lot_match find_match(const struct donor_device *d)
{
	if (d->trouble & TROUBLE_ABSENT)
		return LOT_MISSING;
	if (d->listed_life)
		return LOT_MISMATCH;
	return d->announcement ? LOT_ARRIVED : LOT_UNEXPECTED;
}

static struct lot_row make_row(const struct donation *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	struct lot_row row = { .match = find_match(d), .life = l };
	if (row.match != LOT_UNEXPECTED) {
		row.announced = choose_name(d->listed_serial ? d->listed_serial : d->serial,
					    d->listed_life ? d->listed_life : l);
		row.announcement = d->announcement ? d->announcement->input : NULL;
	}
	if (row.match == LOT_MISSING) {
		row.is_given_up = life_find_first(l, d->cycle, EVENT_NO_ARRIVAL) != NULL;
		return row;
	}
	const struct life_line *reception = life_find_first(l, d->cycle, EVENT_KIND(RECEIVED));
	row.received = choose_name(d->serial, l);
	row.reception = reception ? reception->input : NULL;
	return row;
}

static int compare_rows(const void *left, const void *right)
{
	const struct lot_row *a = left, *b = right;
	if (a->match != b->match)
		return a->match < b->match ? -1 : 1;
	const int by_name = strcmp(*a->announced.value ? a->announced.value : a->received.value,
				   *b->announced.value ? b->announced.value : b->received.value);
	return by_name ? by_name : (a->life > b->life) - (a->life < b->life);
}

static void add_rows(const struct donation *p, struct lot *out)
{
	out->row = calloc((size_t)p->count + p->absent + 1, sizeof *out->row);
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		/* Nobody misses an unannounced device that is still being collected. */
		if (d->trouble & TROUBLE_ABSENT && !d->announcement)
			continue;
		out->row[out->count] = make_row(p, d);
		out->number[out->row[out->count++].match]++;
	}
	qsort(out->row, out->count, sizeof *out->row, compare_rows);
}

void lot_reconcile(const struct lives *lives, const struct parts *parts,
		   const struct lot_choice *choice, struct lot *out)
{
	const struct donor_choice wanted = { .donor = choice->donor,
					     .lot = choice->lot,
					     .workshop = choice->workshop };
	struct donation p;
	*out = (struct lot){ 0 };
	donor_collect(lives, parts, &wanted, &p);
	add_rows(&p, out);
	for (unsigned i = 0; i < p.list_count; i++)
		count_unlisted(p.list[i].line->input->event, out);
	out->promised = p.total.announced;
	out->clash = p.clash;
	donor_clear(&p);
}

void lot_clear(struct lot *l)
{
	free(l->row);
	*l = (struct lot){ 0 };
}
