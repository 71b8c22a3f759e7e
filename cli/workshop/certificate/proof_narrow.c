/* Removes from the bundle of a lot the events of other lots that have the same name. */
#include <stdlib.h>

#include "cli/workshop/certificate/proof_work.h"
#include "proto/wire/unpack.h"

/* An event can be in several histories. The highest need among them decides. */
enum need { NEED_UNKNOWN, NEED_NOT, NEED_KEPT };

static void set_need(const struct view *v, const struct life_line *line, enum need need,
		     enum need *of_entry)
{
	enum need *to = &of_entry[view_entry(v, line) - v->bundle.entry];
	*to = need > *to ? need : *to;
}

static void find_needs(const struct view *v, const struct donation *p, enum need *of_entry)
{
	bool *is_chosen = calloc(v->lives.count + 1, sizeof *is_chosen);
	donor_mark_lives(p, is_chosen);
	for (unsigned i = 0; i < v->lives.count; i++) {
		const struct life *l = &v->lives.life[i];
		const bool is_kept = is_chosen[i] || !life_names_lot(l, p->choice.lot);
		for (unsigned k = 0; k < l->line_count; k++)
			set_need(v, &l->line[k], is_kept ? NEED_KEPT : NEED_NOT, of_entry);
	}
	for (unsigned i = 0; i < v->lives.other_count; i++) {
		const struct life_line *line = &v->lives.other[i];
		set_need(v, line, donor_has_event(p, line) ? NEED_KEPT : NEED_NOT, of_entry);
	}
	free(is_chosen);
}

/* Each entry has its own proof, so the others remain valid. Returns how many were dropped. */
static unsigned drop_entries(Trac__Bundle *b, const enum need *of_entry)
{
	unsigned dropped = 0;
	for (size_t i = 0; i < b->n_log; i++) {
		Trac__ProvedLog *log = b->log[i];
		size_t kept = 0;
		for (size_t k = 0; k < log->n_entry; k++) {
			if (*of_entry++ != NEED_NOT)
				log->entry[kept++] = log->entry[k];
		}
		dropped += (unsigned)(log->n_entry - kept);
		log->n_entry = kept;
	}
	return dropped;
}

bool proof_narrow(struct view *v, const struct donation *p, struct buffer *out)
{
	enum need *of_entry = calloc(v->bundle.count + 1, sizeof *of_entry);
	find_needs(v, p, of_entry);
	const bool is_narrower = drop_entries(v->bundle.message, of_entry) > 0;
	if (is_narrower)
		pack(v->bundle.message, out);
	free(of_entry);
	return is_narrower;
}
