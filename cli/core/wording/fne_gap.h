/* Names the unstated details that keep a hand-over out of the FNE indicator (I03). */
#ifndef TRAC_WORDING_FNE_GAP_H
#define TRAC_WORDING_FNE_GAP_H

#include "cli/core/fields/fields.h"
#include "proto/history/history.h"

struct fne_gap_text {
	enum fne_gap gap; /* 0 ends the table */
	const char *field, *placeholder;
	const char *label; /* N_() */
};
extern const struct fne_gap_text fne_gap_texts[];

/* `gaps` is a result of hand_over_fne_gaps(). */
void fne_gap_write_labels(unsigned gaps, struct buffer *out);
/* Appends an indented line with a trac edit command for each gap. */
void fne_gap_write_commands(unsigned gaps, const char *device, const char *reference,
			    struct buffer *out);
/* Appends whole lines of advice on an event, or nothing unless it is a hand-over with a gap. `type`
 * is 0 if it is unknown. A dry run has no `reference`, and gets no commands. */
void fne_gap_advise(const struct fields *hand_over, Trac__DeviceType type, const char *device,
		    const char *reference, struct buffer *out);

#endif
