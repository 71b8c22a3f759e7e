/* The fold: from a set of events to devices and their lives. */
#include "proto/device/life.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/device/doubt.h"
#include "proto/device/fold.h"
#include "proto/device/keeper.h"
#include "proto/device/part.h"
#include "proto/device/same_part.h"

/* Everything that one call allocates, so that one label frees it. */
struct work {
	struct entry *entry;
	unsigned entry_count;
	struct groups groups;
	bool *placed;                   /* whether an entry is about a device */
};

static int fill_life(struct work *w, struct life *l, const struct group_member *m, unsigned count)
{
	l->line = calloc(count, sizeof *l->line);
	if (!l->line)
		return -1;
	l->line_count = count;
	for (unsigned i = 0; i < count; i++) {
		const struct entry *e = &w->entry[m[i].entry];
		w->placed[m[i].entry] = true;
		l->line[i].input = e->input;
		l->line[i].notes = e->notes;
	}
	return 0;
}

static int fill_idents(struct life *l, const struct named *n, unsigned count)
{
	l->ident = calloc(count + 1, sizeof *l->ident);
	if (!l->ident)
		return -1;
	l->ident_count = count;
	for (unsigned i = 0; i < count; i++)
		l->ident[i] = n[i].ident;
	return 0;
}

static int fill_evidence(struct work *w, struct life *l, const struct reason *r, unsigned count,
			 size_t first_named)
{
	l->evidence = calloc(count + 1, sizeof *l->evidence);
	if (!l->evidence)
		return -1;
	l->evidence_count = count;
	for (unsigned i = 0; i < count; i++) {
		l->evidence[i] = (struct join_reason){
			.a = (unsigned)(r[i].a - first_named),
			.b = (unsigned)(r[i].b - first_named),
			.how = r[i].how,
			.at = r[i].entry == NO_ENTRY ? NULL : w->entry[r[i].entry].input,
		};
		assert(l->evidence[i].b < l->ident_count);
	}
	return 0;
}

/* A claim has the identifiers of the version that it contradicts. */
static int fill_claim(struct work *w, struct life *l, const struct life *rival,
		      const struct group_member *m, unsigned count)
{
	l->first_version = rival->first_version;
	l->ident = calloc(rival->ident_count + 1, sizeof *l->ident);
	l->evidence = calloc(rival->evidence_count + 1, sizeof *l->evidence);
	if (!l->ident || !l->evidence || fill_life(w, l, m, count) < 0)
		return -1;
	l->ident_count = rival->ident_count;
	l->evidence_count = rival->evidence_count;
	memcpy(l->ident, rival->ident, l->ident_count * sizeof *l->ident);
	memcpy(l->evidence, rival->evidence, l->evidence_count * sizeof *l->evidence);
	l->line->rival = rival;
	return 0;
}

static int fill_lives(struct work *w, struct lives *out)
{
	const struct groups *g = &w->groups;
	size_t m = 0, n = 0, r = 0;
	out->life = calloc(g->count + g->claim_count + 1, sizeof *out->life);
	if (!out->life)
		return -1;
	for (; out->count < g->count; out->count++) {
		struct life *l = &out->life[out->count];
		size_t first = m, first_named = n, first_reason = r;
		while (m < g->member_count && g->member[m].group == out->count)
			m++;
		while (n < g->named_count && g->named[n].group == out->count)
			n++;
		while (r < g->reason_count && g->reason[r].group == out->count)
			r++;
		assert(m > first);
		l->first_version = l;
		if (fill_idents(l, g->named + first_named, (unsigned)(n - first_named)) < 0
		    || fill_life(w, l, g->member + first, (unsigned)(m - first)) < 0
		    || fill_evidence(w, l, g->reason + first_reason,
				     (unsigned)(r - first_reason), first_named) < 0) {
			out->count++;     /* count it, so that lives_clear() frees what is there */
			return -1;
		}
	}
	for (unsigned i = 0; i < g->claim_count; i++) {
		const size_t first = m;
		m = group_end(g, first);
		if (fill_claim(w, &out->life[out->count++], &out->life[g->claim[i]],
			       g->member + first, (unsigned)(m - first)) < 0)
			return -1;
	}
	return 0;
}

static int fill_other(struct work *w, struct lives *out)
{
	out->other = calloc(w->entry_count, sizeof *out->other);
	if (!out->other)
		return -1;
	for (unsigned i = 0; i < w->entry_count; i++) {
		if (w->placed[i])
			continue;
		struct life_line *line = &out->other[out->other_count++];
		line->input = w->entry[i].input;
		line->notes = w->entry[i].notes;
		line->holder = "";
	}
	return 0;
}

/* Groups the entries again if a stage has changed them. Returns the result of that stage. */
static int regroup(struct work *w, int changed)
{
	if (changed <= 0)
		return changed;
	groups_clear(&w->groups);
	return groups_find(w->entry, w->entry_count, &w->groups) < 0 ? -1 : changed;
}

static bool has_several_authors(const struct work *w)
{
	for (unsigned i = 1; i < w->entry_count; i++) {
		if (strcmp(w->entry[i].input->author, w->entry->input->author) != 0)
			return true;
	}
	return false;
}

static int apply_keeper_rule(struct work *w)
{
	int moved = 1;
	if (!has_several_authors(w))
		return 0;
	for (unsigned i = 0; moved > 0 && i < VERSIONS_MAX; i++)
		moved = regroup(w, order_settle_shipments(w->entry, w->entry_count, &w->groups));
	if (moved < 0 || regroup(w, keepers_judge_links(w->entry, w->entry_count)) < 0)
		return -1;
	/* The event of a stranger must not join the identifiers that it names. */
	const int marked = regroup(w, keepers_judge(w->entry, &w->groups));
	if (marked > 0)
		keepers_judge(w->entry, &w->groups);
	return marked < 0 ? -1 : keepers_split(w->entry, &w->groups);
}

int devices_fold(struct life_input *input, unsigned count, struct lives *out, struct parts *parts)
{
	struct work w = { .entry = NULL };
	int rc = -1;
	memset(out, 0, sizeof *out);
	memset(parts, 0, sizeof *parts);
	if (count == 0)
		return 0;
	if (order_entries(input, count, &w.entry, &w.entry_count) < 0)
		goto out;
	if (groups_find(w.entry, w.entry_count, &w.groups) < 0
	    || regroup(&w, order_settle(w.entry, w.entry_count, &w.groups)) < 0
	    || apply_keeper_rule(&w) < 0 || same_parts_find(w.entry, w.entry_count, &out->same) < 0)
		goto out;
	for (unsigned i = 0; i < w.entry_count; i++)
		w.entry[i].input->same = out->same;
	w.placed = calloc(w.entry_count, sizeof *w.placed);
	if (!w.placed)
		goto out;
	if (fill_lives(&w, out) < 0 || fill_other(&w, out) < 0 || lives_doubt(out) < 0)
		goto out;
	if (cycles_fold(out, w.entry, w.entry_count, &w.groups, parts) < 0)
		goto out;
	lives_prefer(out, "");
	rc = 0;
out:
	if (rc < 0)
		lives_clear(out);
	free(w.entry);
	groups_clear(&w.groups);
	free(w.placed);
	return rc;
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

void lives_clear(struct lives *l)
{
	for (unsigned i = 0; i < l->count; i++) {
		free(l->life[i].evidence);
		free(l->life[i].ident);
		free(l->life[i].line);
		free(l->life[i].cycle);
		free(l->life[i].hand_over);
	}
	free(l->life);
	free(l->other);
	free(l->shared);
	free(l->same);
	memset(l, 0, sizeof *l);
}
