/* Creates the lives from the groups of entries, and reads their lines. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/history/passes.h"

struct source {
	const struct entry *entry;
	const struct groups *groups;
	size_t member, named, reason; /* the first elements of the next group */
	bool *is_placed;              /* for each entry: It is about a device. */
};

static void copy_lines(struct source *s, struct life *l)
{
	const struct group_member *member = s->groups->member + s->member;
	const unsigned count = (unsigned)(group_end(s->groups, s->member) - s->member);
	assert(count > 0);
	s->member += count;
	l->line = calloc(count, sizeof *l->line);
	l->line_count = count;
	for (unsigned i = 0; i < count; i++) {
		const struct entry *e = &s->entry[member[i].entry];
		s->is_placed[member[i].entry] = true;
		l->line[i].input = e->input;
		l->line[i].notes = e->notes;
		l->line[i].is_reception = e->counted && e->is_reception;
	}
}

static void allocate_identity(struct life *l, unsigned ident_count, unsigned evidence_count)
{
	l->ident = calloc(ident_count + 1, sizeof *l->ident);
	l->evidence = calloc(evidence_count + 1, sizeof *l->evidence);
	l->ident_count = ident_count;
	l->evidence_count = evidence_count;
}

static void create_life(struct source *s, struct life *l, uint32_t group)
{
	const struct groups *g = s->groups;
	const size_t named = s->named, reason = s->reason;
	while (s->named < g->named_count && g->named[s->named].group == group)
		s->named++;
	while (s->reason < g->reason_count && g->reason[s->reason].group == group)
		s->reason++;
	allocate_identity(l, (unsigned)(s->named - named), (unsigned)(s->reason - reason));
	for (unsigned i = 0; i < l->ident_count; i++)
		l->ident[i] = g->named[named + i].ident;
	for (unsigned i = 0; i < l->evidence_count; i++) {
		const struct group_reason *r = &g->reason[reason + i];
		l->evidence[i] = (struct join_reason){
			.a = (unsigned)(r->a - named),
			.b = (unsigned)(r->b - named),
			.how = r->how,
			.at = r->entry == NO_ENTRY ? NULL : s->entry[r->entry].input,
		};
		assert(l->evidence[i].b < l->ident_count);
	}
	l->first_version = l;
	copy_lines(s, l);
}

/* A claim has the identifiers of the version that it contradicts. */
static void create_claim(struct source *s, struct life *l, const struct life *rival)
{
	allocate_identity(l, rival->ident_count, rival->evidence_count);
	copy_lines(s, l);
	memcpy(l->ident, rival->ident, l->ident_count * sizeof *l->ident);
	memcpy(l->evidence, rival->evidence, l->evidence_count * sizeof *l->evidence);
	l->first_version = rival->first_version;
	l->line->rival = rival;
}

void lives_create(struct lives *out, const struct entry *entry, unsigned count,
		  const struct groups *g, const struct claims *claims)
{
	struct source s = { .entry = entry, .groups = g };
	s.is_placed = calloc(count, sizeof *s.is_placed);
	out->other = calloc(count, sizeof *out->other);
	out->life = calloc(g->count + claims->count + 1, sizeof *out->life);
	for (unsigned i = 0; i < g->count; i++)
		create_life(&s, &out->life[out->count++], i);
	for (unsigned i = 0; i < claims->count; i++)
		create_claim(&s, &out->life[out->count++], &out->life[claims->rival[i]]);
	for (unsigned i = 0; i < count; i++) {
		if (!s.is_placed[i])
			out->other[out->other_count++] = (struct life_line){
				.input = entry[i].input, .notes = entry[i].notes, .holder = ""
			};
	}
	free(s.is_placed);
}

void lives_clear(struct lives *l)
{
	for (unsigned i = 0; i < l->count; i++) {
		free(l->life[i].evidence);
		free(l->life[i].ident);
		free(l->life[i].line);
		free(l->life[i].cycle);
		free(l->life[i].hand_over);
		free(l->life[i].disk);
	}
	free(l->life);
	free(l->other);
	free(l->shared);
	free(l->same);
	memset(l, 0, sizeof *l);
}

bool life_was_held_by(const struct life *l, const char *member)
{
	for (unsigned i = 0; *member && i < l->line_count; i++) {
		if (strcmp(l->line[i].holder, member) == 0)
			return true;
	}
	return false;
}

bool lives_prefer(struct lives *l, const char *member)
{
	unsigned claims = l->count;
	while (claims > 0 && l->life[claims - 1].first_version != &l->life[claims - 1])
		claims--;
	for (unsigned i = claims; i < l->count; i++)
		l->life[l->life[i].first_version - l->life].is_shadowed = false;
	for (unsigned i = l->count; i-- > claims;) {
		struct life *claim = &l->life[i], *first = &l->life[claim->first_version - l->life];
		claim->is_shadowed = first->is_shadowed || !life_was_held_by(claim, member);
		first->is_shadowed |= !claim->is_shadowed;
	}
	return claims < l->count;
}

bool line_stands(const struct life_line *line)
{
	return !(line->notes & (NOTE_CORRECTED | NOTE_INVALID | NOTE_REPEATED));
}

bool line_counts(const struct life_line *line)
{
	return line_stands(line) && !(line->notes & NOTE_NOT_KEEPER);
}

bool line_is_in_dispute(const struct life_line *line)
{
	return line->notes & (NOTE_NOT_KEEPER | NOTE_DISPUTED);
}

const ProtobufCBinaryData *input_report(const struct life_input *at)
{
	return at->lacks_report ? NULL : event_cited_report(at->event);
}
