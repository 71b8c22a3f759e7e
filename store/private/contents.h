/* What a private database contains, for backups and restores. */
#ifndef TRAC_PRIVATE_CONTENTS_H
#define TRAC_PRIVATE_CONTENTS_H

#include "proto/event/event.h"
#include "store/private/db.h"

/* The state of a database, from its table `history`. All fields are 0 before the first change. */
struct private_state {
	int64_t origin;  /* the mark of the first change, which all copies share */
	int64_t changes; /* the number of the last change */
	int64_t mark;    /* of the last change */
};

int contents_get_state(struct private_db *db, struct private_state *out, struct fault *f);
/* Returns 1 if the database has passed through that state, 0 if not, or -1. If it has, whatever it
 * lacks of that state was deleted on purpose. */
int contents_descend_from(struct private_db *db, const struct private_state *state,
			  struct fault *f);

struct private_counts {
	int64_t people, recipients, notes, texts, actions, review;
};

int contents_count(struct private_db *db, struct private_counts *out, struct fault *f);

/* Each returns 1, 0 if the row is absent, or -1. */
int contents_have_recipient(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			    struct fault *f);
int contents_have_text(struct private_db *db, const char *code, struct fault *f);
int contents_have_person(struct private_db *db, const char *code, struct fault *f);

#endif
