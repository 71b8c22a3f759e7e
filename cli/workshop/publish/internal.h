/* The table of a publication, its files and its directory. Used only in this module. */
#ifndef TRAC_PUBLISH_INTERNAL_H
#define TRAC_PUBLISH_INTERNAL_H

#include "cli/core/indicators/indicators.h"
#include "cli/workshop/publish/publish.h"
#include "proto/indicators/indicators.h"
#include "proto/publication/publication.h"

struct publishing {
	char from[8], to[8]; /* YYYY-MM, included */
	unsigned threshold;
	char network[NETWORK_MAX + 1], counted[HORIZON_TIME];
	struct buffer horizon, note; /* the text, and the note of an earlier one */
	/* months are MONTH_NUMBER(): those of all years that are published in part */
	unsigned first, months;
	unsigned places;
	char place[PUBLISH_PLACES_MAX][4]; /* "": not known */
	uint8_t order[PUBLISH_PLACES_MAX]; /* of place, by their codes */
	uint64_t *value;                   /* owned; of a number, month and place */
	struct backlog backlog;            /* owned */
	bool omits_devices;                /* some have too many events to be counted */
	struct published_tables tables;    /* as they were when it was counted */
	unsigned told_count, told_room, reporting_count, reporting_room;
	struct household_told *household; /* owned, like the next */
	struct reporting_in {
		uint16_t first, last;
		char place[4];
		uint32_t workshops;
	} *reporting;
};

/* A line of the tables: one period in one place. */
struct published_line {
	const struct publishing *all;
	unsigned from, to; /* months, included */
	bool is_quarter;
	char first[11], last[11];
	char period[16];          /* "2026-03", "2026-T1", "2026" or "2026-01/2026-06" */
	const char *level, *name; /* of the place */
	char code[4];             /* "31", "R76", "FR", "ND" */
	const char *region;       /* "76 Occitanie"; "": none */
	int64_t reporting;        /* workshops; or as published_value() */
};
/* Calls visit for each line, in their order. */
void publish_lines(const struct publishing *p,
		   void (*visit)(void *ctx, const struct published_line *line), void *ctx);
/* The number in this column, or one of these. */
#define PUBLISHED_SECRET (-1)
#define PUBLISHED_NEVER (-2) /* The number is not published for this line, or not yet. */
int64_t published_value(const struct published_line *line, unsigned column,
			enum figure_status *status);
/* The hand-overs of the line's period, in the whole network, that are not yet attributed. */
uint64_t published_unattributed(const struct published_line *line);
/* Returns the word that replaces a negative value. */
const char *published_word(int64_t value);

/* Fills the table from tracd. publish_clear() frees it. */
int publish_table(const char *home, bool shows_progress, struct publishing *p, struct fault *f);
void publish_clear(struct publishing *p);

#define PUBLISH_BYTES_MAX ((size_t)64 * 1024 * 1024)
#define PUBLISH_SOURCE "tracd, réseau %s, état du %.10s"
#define PUBLISH_LICENCE "Licence Ouverte 2.0"
void publish_csv(const struct publishing *p, struct buffer *out);
int publish_schema(const struct publishing *p, struct buffer *out, struct fault *f);
void publish_readme(const struct publishing *p, struct buffer *out);
void publish_french_csv(const struct publishing *p, struct buffer *out);
int publish_book(const struct publishing *p, struct buffer *out, struct fault *f);

struct publish_file {
	const char *name;
	struct buffer bytes;
};
/* Refuses a folder that holds anything but an earlier publication, all of whose months are in this
 * one. */
int publish_folder_check(const char *dir, const char *from, const char *to, struct fault *f);
/* Writes the folder, in place of the earlier one if there is one. */
int publish_folder_write(const char *dir, const struct publish_file *file, unsigned count,
			 struct fault *f);

#endif
