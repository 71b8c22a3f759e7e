/* The table of answers that are proposed again. */
#ifndef TRAC_PRIVATE_SAVED_ANSWERS_H
#define TRAC_PRIVATE_SAVED_ANSWERS_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* The key is a hash of the column titles; the value has the format of trac import --map. */
#define SAVED_MAP "map"
/* The same for the columns and settings that were confirmed. Version 1.3.0 cannot read these. */
#define SAVED_READING "reading"
/* The key is a hash of the kind of file; the value is that of --date-order. */
#define SAVED_DATES "dates"
/* The key is a hash of a field and of a cell in a workshop's register; the value is its meaning. */
#define SAVED_MEANING "meaning"
/* The key is a hash of a wiping tool's remark; the value is the id of the wipe that answers it. */
#define SAVED_REMARK "remark"
/* The key is a hash of the titles of a register; the value has hashes of its rows. */
#define SAVED_REGISTER "register"
/* The key is empty; the value is the number of labels on a sheet and the next free one: "24 5". */
#define SAVED_LABEL_SHEET "label-sheet"
/* By the number of a donor: the name that a user chose, and its enum DonorType (donors.h). */
#define SAVED_DONOR_NAME "donor-name"
#define SAVED_DONOR_TYPE "donor-type"
/* The key is a code of the address book, a slash and a number. The value is another text by which
 * events name that donor. SAVED_DONOR_TYPE also takes such a code. */
#define SAVED_DONOR_ALIAS "donor-alias"
/* By the reference of a receipt: its line about things without a serial number. */
#define SAVED_RECEIPT_EXTRAS "receipt-extras"
/* By the key of an agreement: its name. By that key and a year: its terms (cli/report). */
#define SAVED_AGREEMENT "agreement"
#define SAVED_AGREEMENT_TERMS "agreement-terms"

/* Appends the value to `out`, if there is one. */
int saved_answers_get(struct private_db *db, const char *topic, const char *key, struct buffer *out,
		      struct fault *f);
/* Appends at most `limit` values of a topic in alphabetical order, each followed by a NUL. */
int saved_answers_list(struct private_db *db, const char *topic, unsigned limit, struct buffer *out,
		       struct fault *f);
int saved_answers_set(struct private_db *db, const char *topic, const char *key, const char *value,
		      struct fault *f);

#endif
