/*
 * Publishes the indicators of a hub as a signed directory for an open-data portal. Small counts of
 * households are hidden. The files are always in French, and the same indicators give the same
 * bytes, so that another hub can reproduce a publication.
 */
#ifndef TRAC_CLI_PUBLISH_H
#define TRAC_CLI_PUBLISH_H

#include <limits.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/provenance/provenance.h"
#include "proto/publication/publication.h"

/* The most places in a table: all départements, and an unknown one. */
#define PUBLISH_PLACES_MAX 110

/* Each text is as the user typed it. NULL selects the default. */
struct publish_request {
	const char *home, *directory;
	const char *at; /* an earlier publication or its snapshot; default: the present data */
	const char *from, *to, *threshold; /* default: those of that publication, if any */
	bool shows_progress;
};

struct publish_result {
	char path[PATH_MAX], from[MONTH_SIZE], to[MONTH_SIZE];
	unsigned threshold;
	bool is_reproduced; /* The files equal those of `at`, and keep their signature. */
};

/* Writes the whole directory or nothing. It replaces only an earlier publication. */
int publish_write(const struct publish_request *q, struct publish_result *out, struct fault *f);

/* --- for other documents --- */

/* Has tracd sign the months, the threshold and the files of p, and appends the note. */
int publish_sign(const char *home, const struct publication *p, struct buffer *note,
		 struct fault *f);
/* Appends a bundle with only the member log, which proves who signed. The caller clears the lookup
 * `k`, also after a failure. */
int publish_members(const char *home, struct query *k, struct buffer *out, struct fault *f);

/* Returns the numbers that a publication would now contain, or NULL. A month is a
 * MONTH_NUMBER(). */
struct publishing *publish_compute(const char *home, unsigned from, unsigned to, struct fault *f);
void publish_destroy(struct publishing *p); /* p may be NULL */
/* Returns the published number of devices for the low-income households of a place: "31", "R76",
 * AREA_COUNTRY, or "" for an unknown one. */
struct shown publish_households(const struct publishing *p, unsigned from, unsigned to,
				const char *place);

/* --- indicator I23: devices for low-income households, compared with the population --- */

/* More than there are départements and overseas territories. */
#define TERRITORIES_MAX 128

struct territory {
	char code[4];
	uint64_t population; /* 0: not known */
	unsigned fragility;  /* the digital fragility index (IFN), in hundredths; 0: not known */
	uint64_t given;      /* indicator I03 */
	enum figure_status status; /* of `given` */
	uint64_t width;            /* of its range, or 0 */
	unsigned workshops;
};

struct territories {
	unsigned count;
	struct territory at[TERRITORIES_MAX];
	struct figure_doubts doubts; /* about a département to which nothing is attributed */
};

/* Adds the populations or indexes in a CSV file or workbook. Zero `t` before the first call. */
int territories_read(struct territories *t, const char *path, struct fault *f);
/* Adds the selected devices and the workshops, and puts the most fragile départements first. */
int territories_count(struct territories *t, const struct indicator_request *selected,
		      struct fault *f);
/* Returns true for a fragile département without a workshop. */
bool territory_is_unserved(const struct territory *t);
/* Writes the devices per 10,000 inhabitants, or "-" if that is not known. Returns out. */
const char *territory_rate(const struct territory *t, bool french, char out[NUMBER_TEXT]);

#endif
