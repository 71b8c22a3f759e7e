/* What an event says, in a few plain words for a list of events: "data erased, verified". All that
 * it says is printed by body_words(). */
#ifndef TRAC_WORDING_EVENT_SENTENCE_H
#define TRAC_WORDING_EVENT_SENTENCE_H

#include "proto/base/bytes.h"
#include "proto/history/history.h"
#include "proto/wire/event.pb-c.h"

/*
 * Appends the words, safe for a terminal. other is the title of the member to whom a device was
 * sent or from whom it came, or the name of the event that a correction is about; "" if it is not
 * known. Pure but for the language, which lang_start() selects.
 */
void event_sentence(const Trac__Event *e, const char *other, bool french, struct buffer *out);
/* The same for an event of a view, which may know that a cited report is missing. */
void input_sentence(const struct life_input *input, const char *other, bool french,
		    struct buffer *out);

/* "from a company". */
const char *donor_text(Trac__DonorType d);

#endif
