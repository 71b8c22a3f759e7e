/*
 * The table of who received a device. Its rows are encrypted and its search keys are keyed hashes,
 * so this module cannot interpret either; daemon/privatedb/recipients.c does.
 */
#ifndef TRAC_PRIVATE_RECIPIENTS_H
#define TRAC_PRIVATE_RECIPIENTS_H

#include "proto/event/event.h"
#include "store/private/db.h"

/* The part of a row that is not encrypted. */
struct recipient {
	uint8_t id[EVENT_ID_SIZE]; /* of the event */
	uint16_t month;            /* MONTH_NUMBER(), in the workshop's time zone */
	bool is_leaving;           /* the row only counts until its month has been reported */
};

/* Start with a zeroed list, and clear it also after a failure. */
struct recipient_list {
	unsigned count, room;
	struct recipient *one;
	int64_t last_number; /* of the row that was appended last */
};
void recipient_list_clear(struct recipient_list *list);

/* These append rows to a list, in the order in which the rows were stored. */
int recipient_list_all(struct private_db *db, struct recipient_list *list, struct fault *f);
/* At most `most` rows that follow the last one of the list. A replaced row comes a second time. */
int recipient_list_more(struct private_db *db, unsigned most, struct recipient_list *list,
			struct fault *f);
int recipient_list_newest(struct private_db *db, unsigned most, struct recipient_list *list,
			  struct fault *f);
/* Lists the rows that may be of that event, of its original or of its copies (proto/event/id.h). */
int recipient_list_versions(struct private_db *db, const uint8_t id[EVENT_ID_SIZE],
			    struct recipient_list *list, struct fault *f);
int recipient_list_by_key(struct private_db *db, int32_t key, struct recipient_list *list,
			  struct fault *f);
/* The rows that recipient_add_word_key() or recipient_add_common_key() gave that key. */
int recipient_list_by_word(struct private_db *db, int32_t key, struct recipient_list *list,
			   struct fault *f);
int recipient_list_by_id(struct private_db *db, const uint8_t id[EVENT_ID_SIZE],
			 struct recipient_list *list, struct fault *f);

/* Appends the encrypted part of an event's row to `out`. Returns 1, 0 if there is none, or -1. */
int recipient_get_sealed(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct buffer *out,
			 struct fault *f);

/* These need an open transaction, and a failed insertion rolls all of it back. */
/* Stores a row in place of any row of the same event. Returns its number for the keys, or -1. */
int64_t recipient_put(struct private_db *db, const struct recipient *row, struct span sealed,
		      struct fault *f);
/* Adds the key of a device, for recipient_list_by_key(). */
int recipient_add_key(struct private_db *db, int64_t row, int32_t key, struct fault *f);
int recipient_add_word_key(struct private_db *db, int64_t row, int32_t key, struct fault *f);
/* Adds a word that many rows have. A transaction stores it once for a block of neighbouring rows.
 * It finds the whole block and remains while the block has a row, so it must not stand for a
 * name. */
int recipient_add_common_key(struct private_db *db, int64_t row, int32_t key, struct fault *f);

int recipient_delete(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f);

#endif
