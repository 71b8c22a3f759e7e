/*
 * Distinguishes lots that have the same name.
 *
 * Workshops choose names such as "2026-01" independently of each other. This file lists the members
 * that use a name, each with the donor for whom it does. Two members mean the same lot if they have
 * the same donor, or if both have used the name for one device. A code is unique in the network, so
 * all members that use it count as one.
 */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/donation/internal.h"
#include "proto/event/keys.h"

#define NO_GROUP UINT_MAX

/* The use of one name by one member. */
struct lot_user {
	unsigned name;      /* an index into lot_scope.name */
	const char *member; /* "" for a code */
	const char *donor;  /* the first donor of its devices or announcements, or NULL */
	bool has_several_donors;
	bool is_own;        /* The choice's workshop is that member. */
	bool has_passed_on; /* The choice's workshop has had one of its devices. */
	unsigned group;     /* equal for the members that mean the same lot */
};

struct lot_scope {
	struct donor_choice choice; /* Its workshop is valid only in lot_scope_create(). */
	/* The normalised name of the chosen lot, or those of the lots that the donor announced. */
	char (*name)[TEXT_MAX + 1];
	unsigned name_count, name_room;
	struct hashtable name_hashes;
	struct lot_user *user;
	unsigned user_count, user_room;
	const char *donor; /* of the chosen lot, or NULL if it has none or several */
	unsigned group;    /* of the members that mean the chosen lot */
	bool is_ambiguous, is_mixed;
};

bool lot_is(const char *named, const char *wanted)
{
	char a[TEXT_MAX + 1], b[TEXT_MAX + 1];
	if (!named || !wanted)
		return false;
	ident_scope(named, a);
	ident_scope(wanted, b);
	return *a && strcmp(a, b) == 0;
}

bool life_names_lot(const struct life *l, const char *lot)
{
	unsigned i = 0;
	while (i < l->line_count && !lot_is(l->line[i].input->event->lot, lot))
		i++;
	return i < l->line_count;
}

bool donors_agree(const char *a, const char *b)
{
	return is_same_donor(a, b) || is_same_donor(b, a);
}

/* --- The names and their users --- */

/* Returns name_count if the scope lacks the name. */
static unsigned find_name(const struct lot_scope *s, const char *lot)
{
	char name[TEXT_MAX + 1];
	if (!lot || !s->name_count)
		return s->name_count;
	ident_scope(lot, name);
	uint32_t i = hashtable_find(&s->name_hashes, hash_text(name));
	while (i != HASHTABLE_END && strcmp(s->name[i], name) != 0)
		i = hashtable_next(&s->name_hashes, i);
	return *name && i != HASHTABLE_END ? i : s->name_count;
}

static void add_name(struct lot_scope *s, const char *lot)
{
	if (!lot || find_name(s, lot) < s->name_count)
		return;
	ARRAY_MORE(s->name, s->name_count, s->name_room);
	ident_scope(lot, s->name[s->name_count]);
	hashtable_add(&s->name_hashes, hash_text(s->name[s->name_count++]));
}

static void add_announced_names(struct lot_scope *s, const struct life_line *line, unsigned count)
{
	for (const struct life_line *end = line + count; line < end; line++) {
		const Trac__Event *e = line->input->event;
		if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED && line_counts(line)
		    && is_same_donor(event_donor(e), s->choice.donor))
			add_name(s, e->lot);
	}
}

static void add_names(struct lot_scope *s, const struct lives *lives)
{
	if (s->choice.lot) {
		add_name(s, s->choice.lot);
		return;
	}
	add_announced_names(s, lives->other, lives->other_count);
	for (unsigned i = 0; i < lives->count; i++)
		add_announced_names(s, lives->life[i].line, lives->life[i].line_count);
}

static struct lot_user *find_user(const struct lot_scope *s, unsigned name, const char *member)
{
	for (unsigned i = 0; i < s->user_count; i++) {
		if (s->user[i].name == name && strcmp(s->user[i].member, member) == 0)
			return &s->user[i];
	}
	return NULL;
}

static const char *name_user(const struct life_line *line)
{
	return line->input->has_lot_code ? "" : line->input->author;
}

static const struct lot_user *find_author(const struct lot_scope *s, const struct life_line *line)
{
	return find_user(s, find_name(s, line->input->event->lot), name_user(line));
}

/* An announcement speaks for its own donor, and any other event for the donor of its device. */
static const char *find_donor(const struct life *l, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (!l || e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return event_donor(e);
	return life_origin(l, line->cycle).donor;
}

static struct lot_user *add_use(struct lot_scope *s, unsigned name, const char *member,
				const char *donor)
{
	struct lot_user *u = find_user(s, name, member);
	if (!u) {
		ARRAY_MORE(s->user, s->user_count, s->user_room);
		u = &s->user[s->user_count];
		*u = (struct lot_user){ .name = name, .member = member, .group = s->user_count++ };
	}
	if (!u->donor)
		u->donor = donor;
	else if (donor && !donors_agree(donor, u->donor))
		u->has_several_donors = true;
	return u;
}

static void merge_groups(struct lot_scope *s, unsigned kept, unsigned dropped)
{
	for (unsigned i = 0; kept != dropped && i < s->user_count; i++) {
		if (s->user[i].group == dropped)
			s->user[i].group = kept;
	}
}

/* `l` is the history that has these lines, or NULL. */
static void add_uses(struct lot_scope *s, const struct life *l, const struct life_line *line,
		     unsigned count)
{
	const char *workshop = s->choice.workshop;
	const struct life_line *previous = NULL;
	unsigned previous_group = NO_GROUP;
	for (const struct life_line *end = line + count; line < end; line++) {
		const unsigned name = find_name(s, line->input->event->lot);
		if (name == s->name_count || !line_counts(line))
			continue;
		struct lot_user *u = add_use(s, name, name_user(line), find_donor(l, line));
		u->is_own |= workshop && strcmp(line->input->author, workshop) == 0;
		if (!l || !s->choice.lot)
			continue;
		u->has_passed_on |= workshop && life_was_held_by(l, workshop);
		if (previous && previous->cycle == line->cycle)
			merge_groups(s, previous_group, u->group);
		previous = line;
		previous_group = u->group;
	}
}

/* --- The chosen lot --- */

static const char *only_donor(const struct lot_user *u)
{
	return u->has_several_donors ? NULL : u->donor;
}

static void merge_by_donor(struct lot_scope *s)
{
	for (const struct lot_user *a = s->user; a < s->user + s->user_count; a++) {
		for (const struct lot_user *b = s->user; b < a; b++) {
			if (a->group != b->group && donors_agree(only_donor(a), only_donor(b)))
				merge_groups(s, b->group, a->group);
		}
	}
}

/* A higher rank makes it more likely that the choice means this member's lot. */
static int rank_user(const struct donor_choice *c, const struct lot_user *u)
{
	if (c->donor && u->donor && !is_same_donor(only_donor(u), c->donor))
		return -1;
	if (u->is_own)
		return 3;
	return c->donor && u->donor ? 2 : u->has_passed_on;
}

static void choose_lot(struct lot_scope *s)
{
	const struct lot_user *best = NULL;
	int best_rank = -1;
	bool is_tied = false;
	merge_by_donor(s);
	for (const struct lot_user *u = s->user; u < s->user + s->user_count; u++) {
		const int rank = rank_user(&s->choice, u);
		if (rank > best_rank) {
			best = u;
			best_rank = rank;
			is_tied = false;
		}
		is_tied |= best && rank == best_rank && u->group != best->group;
	}
	/* Nothing connects the donor with a stranger's lot, unless no other has that name. */
	for (unsigned i = 0; best && best_rank == 0 && i < s->user_count; i++)
		is_tied |= s->user[i].group != best->group;
	s->group = best && !is_tied ? best->group : NO_GROUP;
	s->donor = s->choice.donor ? s->choice.donor : best ? only_donor(best) : NULL;
	s->is_mixed = best && best->has_several_donors;
	s->is_ambiguous = is_tied && !s->choice.donor;
}

struct lot_scope *lot_scope_create(const struct donor_choice *choice, const struct lives *lives)
{
	struct lot_scope *s = calloc(1, sizeof *s);
	s->choice = *choice;
	add_names(s, lives);
	add_uses(s, NULL, lives->other, lives->other_count);
	for (const struct life *l = lives->life; l < lives->life + lives->count; l++)
		add_uses(s, l, l->line, l->line_count);
	if (choice->lot && !choice->uses_old_rules)
		choose_lot(s);
	return s;
}

void lot_scope_destroy(struct lot_scope *s)
{
	if (!s)
		return;
	free(s->name);
	hashtable_clear(&s->name_hashes);
	free(s->user);
	free(s);
}

bool lot_scope_has(const struct lot_scope *s, const struct life *l, const struct life_line *line)
{
	const struct lot_user *u = find_author(s, line);
	if (!u || s->choice.uses_old_rules || s->is_ambiguous)
		return u != NULL;
	const char *named = find_donor(l, line);
	const char *donor = named ? named : only_donor(u);
	if (!s->donor || !u->donor)
		return u->group == s->group;
	return s->choice.donor ? is_same_donor(donor, s->donor) : donors_agree(donor, s->donor);
}

bool lot_scope_is_announced(const struct lot_scope *s, const struct life_line *line)
{
	const struct lot_user *u = find_author(s, line);
	return u && (s->choice.uses_old_rules || is_same_donor(only_donor(u), s->choice.donor));
}

bool lot_scope_is_ambiguous(const struct lot_scope *s)
{
	return s->is_ambiguous;
}

bool lot_scope_is_mixed(const struct lot_scope *s)
{
	return s->is_mixed;
}
