/*
 * Ties the private database to the hash key (store/files/hash_key.h). With another key, its
 * recipients are unreadable, and its texts are not found.
 */
#ifndef TRAC_PRIVATE_KEY_CHECK_H
#define TRAC_PRIVATE_KEY_CHECK_H

#include "store/files/hash_key.h"
#include "store/private/db.h"

/* Returns 1 if the database has this key's check value. Returns 0 if it has none, as after an
 * upgrade, and its rows do not contradict the key. Fails with FAULT_UNPROVED for another key. */
int key_check_verify(struct private_db *db, const struct hmac_key *key, struct fault *f);
/* Stores the check value of this key. */
int key_check_store(struct private_db *db, const struct hmac_key *key, struct fault *f);

/* Verifies the key of a data directory against its database, and changes nothing. A user who cannot
 * read the key gets another error than FAULT_UNPROVED. */
int key_check_verify_home(const char *home, struct fault *f);
/* Makes the database accept the present key. Rows of the former key stay, and remain unreadable. */
int key_check_accept_home(const char *home, struct fault *f);

#endif
