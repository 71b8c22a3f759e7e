/* Phrases about the devices and events of a view, for commands and pages alike. */
#ifndef TRAC_WORDING_SENTENCES_H
#define TRAC_WORDING_SENTENCES_H

#include <stdio.h>

#include "cli/core/output/lang.h"
#include "cli/core/provenance/provenance.h"

/* A longer sentence is cut, and ends with "...". */
#define BRIEF_TEXT_MAX 2000

struct brief {
	const struct view *view;
	bool french;
	/* Only cli/render uses the other members, which say where its lines go. */
	FILE *out;
	const struct brief_sink *sink; /* It replaces `out` unless it is NULL. */
	void *ctx;
};

/* Writes the day of an event in its author's time zone, and returns `out`. */
const char *brief_day(const struct brief *b, const struct life_input *at, char out[TIME_TEXT]);
/* Appends "LAPTOP HP EliteBook 840 G5, serial 5CG8123ABC". */
void brief_title(const struct brief *b, const struct life *l, struct buffer *out);
/* Appends "In stock at Atelier Garonne". */
void brief_place(const struct brief *b, const struct life *l, struct buffer *out);
/* Appends "erased on 2026-03-13". `by` is the erasure, or NULL. */
void brief_data_state(const struct brief *b, enum data_state data, const struct life_line *by,
		      struct buffer *out);
/* The same for a disk at the end of one of its stays. */
void brief_data(const struct brief *b, const struct part_life *p, const struct stay *s,
		struct buffer *out);
/* Returns the disk that an event is about, or NULL. */
const Trac__Medium *brief_medium(const Trac__Event *e);
/* Appends event_sentence(), with the other party of a transfer, and the disk if there are
 * several. */
void brief_event(const struct brief *b, const struct life_input *at, struct buffer *out);
/* Appends the last events that have one author and one day. Returns the index of the first of
 * them. */
unsigned brief_last_events(const struct brief *b, const struct life_line *line, unsigned count,
			   struct buffer *out);

/* Appends "2026-03-12, serial 5CG8123ABC (HP), received from a company". `of` may be NULL. */
void brief_entry(const struct brief *b, const struct life_line *line, const struct life *of,
		 struct buffer *out);

#endif
