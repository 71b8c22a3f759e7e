/* Selects the events that move to a corrected serial number. */
#include "cli/core/corrections/move.h"

#include <string.h>

#include "proto/device/device.h"
#include "proto/event/keys.h"

static bool is_own(const struct move *m, const struct life_line *line)
{
	return line_stands(line) && !strcmp(line->input->author, m->member);
}

struct move move_begin(const struct life *l, const char *member, const struct fields *answers)
{
	return (struct move){
		.life = l, .member = member, .answers = answers, .first = life_stay_start(l, member)
	};
}

static bool cites(const Trac__Event *e, const ProtobufCBinaryData *hash)
{
	for (size_t i = 0; i < e->n_attachment; i++) {
		const ProtobufCBinaryData *its = &e->attachment[i]->sha256;
		if (its->len == hash->len && its->len && !memcmp(its->data, hash->data, its->len))
			return true;
	}
	return false;
}

/* A report that identifies the device has read its number from the firmware. */
static bool is_read_by_tool(const struct life *l, const Trac__Event *e)
{
	for (unsigned i = 0; e->n_attachment && i < l->line_count; i++) {
		const Trac__Event *other = l->line[i].input->event;
		if (other->body_case == TRAC__EVENT__BODY_IDENTIFIED
		    && cites(other, &e->attachment[0]->sha256))
			return true;
	}
	return false;
}

/* An edit or a label has caused such a link. Others say something about the old number itself. */
static bool is_link_of_stay(const Trac__IdentityLinked *link)
{
	return link->direction == TRAC__LINK_DIRECTION__LINK
	       && (link->n_evidence == 1 || link->a->kind != link->b->kind);
}

enum move_choice move_choice_of(const struct move *m, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (!is_own(m, line) || e->body_case == TRAC__EVENT__BODY_CORRECTED
	    || !kind_by_tag(e->body_case))
		return MOVE_NEVER;
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return e->n_device && !e->donation_announced->n_announced ? MOVE_ON_REQUEST
									  : MOVE_NEVER;
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED
	    && !is_link_of_stay(e->identity_linked))
		return MOVE_NEVER;
	return line < m->first || event_reports_missing(e) || is_read_by_tool(m->life, e)
		       ? MOVE_ON_REQUEST
		       : MOVE_BY_DEFAULT;
}

bool move_is_excepted(const struct move *m, const struct life_line *line)
{
	char id[2 * EVENT_ID_SIZE + 1];
	hex_write(id, line->input->event->id.data, EVENT_ID_SIZE);
	for (unsigned i = 0; i < m->answers->count; i++) {
		const struct field *answer = &m->answers->at[i];
		if (!strcmp(answer->name, MOVE_EXCEPT) && !strcmp(answer->value, id))
			return true;
	}
	return false;
}

bool move_includes(const struct move *m, const struct life_line *line)
{
	const enum move_choice choice = move_choice_of(m, line);
	return choice != MOVE_NEVER && (choice == MOVE_BY_DEFAULT) != move_is_excepted(m, line);
}

static bool is_left(const struct move *m, const struct life_line *line)
{
	return line_stands(line) && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED
	       && !move_includes(m, line);
}

struct move_counts move_count(const struct move *m)
{
	struct move_counts n = { 0 };
	for (unsigned i = 0; i < m->life->line_count; i++) {
		const struct life_line *line = &m->life->line[i];
		n.moved += move_includes(m, line);
		n.left += is_left(m, line);
		n.foreign += is_left(m, line) && !is_own(m, line);
	}
	return n;
}

struct search {
	struct ident wanted;
	bool is_found;
};

static void compare(void *search, const struct ident *id)
{
	struct search *s = search;
	s->is_found |= ident_same(id, &s->wanted);
}

bool move_leaves_identifier(const struct move *m, const Trac__Identifier *identifier)
{
	struct search s = { .is_found = false };
	ident_normalise(identifier, &s.wanted);
	for (unsigned i = 0; !s.is_found && i < m->life->line_count; i++) {
		if (is_left(m, &m->life->line[i]))
			event_idents(m->life->line[i].input->event, compare, &s);
	}
	return s.is_found;
}
