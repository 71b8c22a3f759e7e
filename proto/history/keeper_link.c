/*
 * Decides which links and splits count. A member may merge two devices that both have a keeper only
 * if it has kept both, or if a shipment leads from the keeper of one to the keeper of the other. It
 * may also state which serial number the code of its own device stands for. That has the same
 * effect as recording the number itself, so the keeper rule then applies to the merged events.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/forest.h"
#include "proto/event/keys.h"
#include "proto/history/keeper.h"
#include "proto/redaction/erases.h"

/* A device as it is without any link. */
struct side {
	const struct group_member *member;
	size_t count;
};

struct links {
	struct entry *entry; /* owned; a copy of all entries, in which no link counts */
	struct groups groups;
	struct side *side;  /* owned; one for each group */
	uint32_t (*end)[2]; /* owned; the first and the last group of each entry, plus one */
	uint32_t *parent;   /* owned; the forest of the groups that links have merged */
	uint32_t *anchor;   /* owned; for each root, a group with a keeper, if it has one */
};

static bool is_link(const struct entry *e)
{
	return e->counted && entry_tag(e) == TRAC__EVENT__BODY_IDENTITY_LINKED;
}

static bool is_code(const Trac__Identifier *id)
{
	return id && id->value && alias_is(id->value);
}

/* Such a link keeps the history of a device whose identifier was redacted. */
static bool is_redaction_link(const struct entry *e)
{
	return e->input->is_by_hub && is_code(e->input->event->identity_linked->b);
}

/* Returns true if that member has kept the device. NULL stands for any member. */
static bool has_kept(const struct links *l, uint32_t group, const char *member)
{
	for (size_t i = 0; i < l->side[group].count; i++) {
		const struct entry *e = &l->entry[l->side[group].member[i].entry];
		if (e->is_by_keeper && (!member || strcmp(e->input->author, member) == 0))
			return true;
	}
	return false;
}

static bool is_shipped(const struct links *l, uint32_t from, uint32_t to)
{
	for (size_t i = 0; i < l->side[from].count; i++) {
		const struct entry *e = &l->entry[l->side[from].member[i].entry];
		const char *recipient =
			e->counted && entry_tag(e) == TRAC__EVENT__BODY_TRANSFER_SENT
				? e->input->event->transfer_sent->recipient
				: NULL;
		if (recipient && has_kept(l, to, recipient))
			return true;
	}
	return false;
}

static bool may_link(const struct links *l, uint32_t a, uint32_t b, const char *author)
{
	const bool kept_a = has_kept(l, a, author), kept_b = has_kept(l, b, author);
	if (a == b || (kept_a && kept_b) || !has_kept(l, a, NULL) || !has_kept(l, b, NULL))
		return true;
	return (kept_a || kept_b) && (is_shipped(l, a, b) || is_shipped(l, b, a));
}

/* Besides a keeper, the author of a link may undo it. */
static bool may_split(const struct links *l, const struct entry *all, uint32_t at)
{
	const uint32_t a = l->end[at][0] - 1, b = l->end[at][1] - 1;
	const char *author = all[at].input->author;
	for (size_t i = 0; i < l->side[a].count && l->side[a].member[i].entry < at; i++) {
		const uint32_t e = l->side[a].member[i].entry;
		if (is_link(&all[e]) && l->end[e][1] == l->end[at][1]
		    && strcmp(all[e].input->author, author) == 0)
			return true;
	}
	return has_kept(l, a, author) || has_kept(l, b, author)
	       || !(has_kept(l, a, NULL) || has_kept(l, b, NULL));
}

/* A merged device is judged by the side that another member has kept, so that neither an unused
 * identifier nor the author's own device can serve as a bridge between two others. */
static bool admit_device_link(struct links *l, const struct entry *all, uint32_t at)
{
	if (l->end[at][0] == l->end[at][1])
		return true;
	if (all[at].input->event->identity_linked->direction != TRAC__LINK_DIRECTION__LINK)
		return may_split(l, all, at);
	const uint32_t a = l->anchor[forest_root(l->parent, l->end[at][0] - 1)];
	const uint32_t b = l->anchor[forest_root(l->parent, l->end[at][1] - 1)];
	const char *author = all[at].input->author;
	const bool is_own_code = is_code(all[at].input->event->identity_linked->a)
				 && (has_kept(l, a, author) || has_kept(l, b, author));
	if (!is_own_code && !may_link(l, a, b, author))
		return false;
	const bool is_b_anchor = !has_kept(l, a, NULL)
				 || (has_kept(l, a, author) && has_kept(l, b, NULL));
	forest_unite(l->parent, a, b);
	l->anchor[forest_root(l->parent, a)] = is_b_anchor ? b : a;
	return true;
}

static void links_begin(struct links *l, const struct entry *all, unsigned count)
{
	struct entry *entry = calloc(count, sizeof *entry);
	for (unsigned i = 0; i < count; i++) {
		entry[i] = all[i];
		/* The edit that is the evidence of a link shows who has had the new number
		 * first. */
		entry[i].kind = kind_by_tag(all[i].input->event->body_case);
		entry[i].counted &= !is_link(&all[i]) || is_redaction_link(&all[i]);
	}
	entries_group(entry, count, &l->groups);
	keepers_judge(entry, &l->groups);
	l->entry = entry;
	l->end = calloc(count, sizeof *l->end);
	l->side = calloc(l->groups.count + 1, sizeof *l->side);
	l->anchor = calloc(l->groups.count + 1, sizeof *l->anchor);
	l->parent = forest_create(l->groups.count + 1);
	for (size_t i = 0; i < l->groups.member_count; i++) {
		const struct group_member *m = &l->groups.member[i];
		if (l->side[m->group].count++ == 0)
			l->side[m->group].member = m;
		l->anchor[m->group] = m->group;
		l->end[m->entry][1] = m->group + 1;
		if (!l->end[m->entry][0])
			l->end[m->entry][0] = m->group + 1;
	}
}

/* --- links between the serial numbers of disks --- */

struct search {
	struct ident wanted;
	bool is_found;
};

static void compare_ident(void *search, const struct ident *id)
{
	struct search *s = search;
	s->is_found |= strcmp(id->value, s->wanted.value) == 0;
}

/* Returns true if other members have recorded that disk, and the author has not. */
static bool is_others_disk(const struct entry *all, unsigned count, const Trac__Identifier *disk,
			   const char *author)
{
	bool is_others = false;
	struct search s;
	ident_normalise(disk, &s.wanted);
	for (const struct entry *e = all; e < all + count; e++) {
		s.is_found = false;
		if (e->counted && !is_link(e))
			event_idents(e->input->event, compare_ident, &s);
		if (s.is_found && strcmp(e->input->author, author) == 0)
			return false;
		is_others |= s.is_found;
	}
	return is_others;
}

static bool may_link_disks(const struct entry *all, unsigned count, const struct entry *link)
{
	const Trac__IdentityLinked *b = link->input->event->identity_linked;
	return !is_others_disk(all, count, b->a, link->input->author)
	       && (is_code(b->a) || !is_others_disk(all, count, b->b, link->input->author));
}

bool keepers_judge_links(struct entry *all, unsigned count)
{
	struct links l = { 0 };
	unsigned disk_links = 0;
	bool has_marked = false;
	for (uint32_t i = 0; i < count; i++) {
		struct entry *e = &all[i];
		if (!is_link(e) || is_redaction_link(e))
			continue;
		if (!l.entry)
			links_begin(&l, all, count);
		if (event_links_parts(e->input->event)
			    ? disk_links++ >= SAME_PARTS_MAX || !may_link_disks(all, count, e)
			    : !admit_device_link(&l, all, i)) {
			e->counted = false;
			e->notes |= NOTE_CUSTODY | NOTE_NOT_KEEPER;
			has_marked = true;
		}
	}
	groups_clear(&l.groups);
	free(l.entry);
	free(l.side);
	free(l.end);
	free(l.parent);
	free(l.anchor);
	return has_marked;
}
