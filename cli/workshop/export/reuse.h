/*
 * What éco-organismes ask of a workshop each quarter: how many devices came, how many were declared
 * refurbished and what they weigh, by type and département of origin. Counted as trac indicators
 * counts I01, I02 and I21k. What nobody weighed is estimated by a table of usual weights.
 */
#ifndef TRAC_EXPORT_REUSE_H
#define TRAC_EXPORT_REUSE_H

#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/export/export.h"

enum reuse_word {
	REUSE_QUARTER, REUSE_MEMBER, REUSE_SIRET, REUSE_DEPARTMENT, REUSE_ORIGIN, REUSE_TYPE,
	REUSE_CAME, REUSE_REUSED, REUSE_KILOGRAMS, REUSE_HOW, REUSE_SOURCE, REUSE_WASTE,
	REUSE_WORDS
};
extern const char *const reuse_name[REUSE_WORDS];   /* of paths: "reuse.quarter" */

struct reuse_row {
	struct contribution key;           /* month: the first of the quarter; rest of it: 0 */
	char siret[TEXT_MAX + 1];
	uint64_t came, reused, grams, waste_grams;
	const struct weight *usual;        /* when the quarter began; NULL: not known */
	bool estimated;                    /* in part at least */
};

struct reuse;
/* Reads the usual weights. reuse_end() frees it; NULL: refused. */
struct reuse *reuse_begin(const struct export_choice *choice, const char *home, struct fault *f);
void reuse_end(struct reuse *r);
/* An export_take() for devices; ctx is the struct. */
int reuse_device(void *ctx, const struct export_row *row, struct fault *f);
/* Hands the rows to take, in order. */
int reuse_rows(const struct reuse *r, export_take *take, void *ctx, struct fault *f);
/* A workshop among them whose SIRET the member log does not say; NULL: none. */
const char *reuse_without_siret(const struct reuse *r);
/* Whether it is a sum, which spreadsheets add up. */
bool reuse_is_number(enum reuse_word word);
void reuse_write(const struct reuse_row *row, enum reuse_word word, struct buffer *out);

#endif
