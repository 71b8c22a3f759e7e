/* Finds typed texts (texts.h) by a part of them. Only a beginning is found through an index; any
 * other part is looked for in each distinct text, however many events have it. */
#ifndef TRAC_PRIVATE_TEXT_SEARCH_H
#define TRAC_PRIVATE_TEXT_SEARCH_H

#include "store/private/db.h"

enum text_search {
	/* These two visit the keys with an empty text. */
	TEXT_HAS_WORD_START, /* keys of texts in which a word begins with the part */
	TEXT_HAS_PART,       /* keys of texts that contain the part */
	/* These two ignore spaces and punctuation, as identifiers do, and find only codes. */
	TEXT_BEGINS_WITH_LETTERS,
	TEXT_HAS_LETTERS,
	/* Visits no keys, but the names of the fields of events, such as "received", below which a
	 * shortened text contains the part. Other names may be among them. */
	TEXT_FIELDS_WITH_PART,
};

/* Visits keys with their texts, in no order, until visit() returns false. The part must be folded
 * by name_fold(). */
typedef bool text_search_visit(void *ctx, const char *key, const char *text);
int texts_search(struct private_db *db, enum text_search how, const char *part,
		 text_search_visit *visit, void *ctx, struct fault *f);

#endif
