/* Releases up to 2.0.0 stored the reason of a review item only as a sentence. */
#ifndef TRAC_UPGRADE_REVIEW_REASONS_H
#define TRAC_UPGRADE_REVIEW_REASONS_H

#include "store/private/review_items.h"

/* Holds the texts to which a row then points. */
struct old_reason {
	struct fault why;
	char codes[FAULT_TEXT_MAX];
};

/* Derives the codes, the field and the causes of an item from its sentences. */
void review_reason_derive(struct review_row *row, struct old_reason *room);
/* Does that for each item of a database that was converted from format 1, and deletes the
 * rows that accepted items have kept. */
int upgrade_review_reasons(struct private_db *db, struct fault *f);

#endif
