/*
 * The keyed hashes by which the encrypted rows of recipients are found: one for each identifier,
 * and one for each word of a text that may contain a name.
 */
#ifndef TRAC_RECORD_SEARCH_KEYS_H
#define TRAC_RECORD_SEARCH_KEYS_H

#include "daemon/node.h"
#include "proto/event/event.h"
#include "store/private/db.h"

/* The key of a normalised identifier, and that of a folded word. */
int32_t search_key_of_device(const struct node *n, const char *value);
int32_t search_key_of_word(const struct node *n, const char *word);

/* Adds all keys of an event to the row that recipient_put() has just stored for it. */
int search_keys_add(const struct node *n, struct private_db *db, int64_t row, Trac__Event e,
		    struct fault *f);

#endif
