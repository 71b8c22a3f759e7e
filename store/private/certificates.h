/* The table of certificates: when a donor's certificate for a year was last created. */
#ifndef TRAC_PRIVATE_CERTIFICATES_H
#define TRAC_PRIVATE_CERTIFICATES_H

#include "store/private/db.h"

struct certificate_row {
	unsigned year, devices;
	int64_t time_ms;
};

/* Replaces the row of that donor's number and year. */
int certificates_put(struct private_db *db, const char *donor, const struct certificate_row *row,
		     struct fault *f);
/* Reads at most `most` rows, the last year first. Returns their number, or -1. */
int certificates_list(struct private_db *db, const char *donor, struct certificate_row *out,
		      int most, struct fault *f);

#endif
