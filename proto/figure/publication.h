/*
 * What a member signs when it publishes figures: a C2SP signed note by the key of its log, which
 * names every file of the folder by its hash. Its text cannot be mistaken for a checkpoint, because
 * the first line contains spaces and an origin cannot:
 *
 *	tracd publication v1
 *	<network>/<member>
 *	made <RFC 3339, UTC: 2026-03-02T10:04:11Z>
 *	months <YYYY-MM> <YYYY-MM>
 *	threshold <N>
 *	sha256:<hex> <file name>
 */
#ifndef TRAC_FIGURE_PUBLICATION_H
#define TRAC_FIGURE_PUBLICATION_H

#include "proto/base/limits.h"
#include "proto/note/keys.h"
#include "proto/tree/tree.h"

/* The files of its folder that trac reads again: the horizon, the note, and a bundle with the
 * member log, which proves who signed. The last two are not named in the note. */
#define HORIZON_FILE "horizon.txt"
#define PUBLICATION_FILE "publication.txt"
#define MEMBERS_FILE "members.bundle"

/* The note of an activity report names two files: the PDF without its signature, and the report's
 * numbers, whose hash is printed on the first page. */
#define REPORT_PDF_FILE "report.pdf"
#define REPORT_NUMBERS_FILE "report.json"
/* Whether a note with this first file is that of a report. The name may be NULL. */
bool publication_names_report(const char *first_file);

#define PUBLICATION_FILES_MAX 16
#define PUBLICATION_NAME_MAX 63
/* Smaller cells than this are hidden at most. */
#define PUBLICATION_THRESHOLD_MAX 1000

struct publication {
	char origin[ORIGIN_MAX + 1];
	char made[21], from[8], to[8];
	unsigned threshold;
	unsigned count;
	struct published_file {
		char name[PUBLICATION_NAME_MAX + 1];   /* letters, digits, '.', '-' and '_' */
		struct hash hash;
	} file[PUBLICATION_FILES_MAX];
};

/* Appends the text to sign to out. FAULT_INPUT when a field is malformed. */
int publication_write(const struct publication *p, struct buffer *out, struct fault *f);
/* Reads a note without checking its signature, so that the caller can find the verifier of the
 * member named in it. FAULT_INPUT when it is no such note. */
int publication_claim(struct span note, struct publication *out, struct fault *f);
/* True if bytes begin like such a note. */
bool publication_is(struct span bytes);
/* Checks the signature with the verifier of the member's log key. FAULT_UNPROVED. */
int publication_check(struct span note, const struct verifier *v, struct fault *f);

#endif
