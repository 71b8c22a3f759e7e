/* Reads and writes the table of certificates. */
#include "store/private/certificates.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/redaction/name.h"
#include "proto/tree/tree.h"
#include "store/private/sql.h"

#define CLAIM_SIZE sizeof(uint64_t)

void certificate_key(const char *code, const char *name, char out[CERTIFICATE_KEY_SIZE])
{
	char folded[NAME_FOLDED_SIZE];
	struct hash hash;
	name_sort_key(name, folded);
	hash_bytes(folded, strlen(folded), &hash);
	if (*code)
		snprintf(out, CERTIFICATE_KEY_SIZE, "%s", code);
	else
		hex_write(out, hash.b, sizeof(uint64_t));
}

int certificates_put(struct private_db *db, const struct issued_certificate *row, struct fault *f)
{
	const int rc = sql_run(
		db,
		"INSERT OR REPLACE INTO certificates "
		"(selection, donor, donor_number, year, is_of_lot, time_ms, devices, claims) "
		"VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
		SQL_ARGS(sql_text(row->selection), sql_text(row->year ? row->key : NULL),
			 sql_text(row->donor), sql_int(row->year), sql_int(row->is_of_lot),
			 sql_int(row->time_ms), sql_int(row->devices),
			 sql_blob(row->claims.data, row->claims.size)),
		f);
	return rc < 0 ? -1 : 0;
}

int certificates_each(struct private_db *db, certificate_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db,
		   "SELECT selection, donor_number, year, is_of_lot, time_ms, devices, claims "
		   "FROM certificates ORDER BY selection NULLS LAST",
		   NULL);
	while (sql_next(&r)) {
		const struct issued_certificate row = {
			.selection = sql_column_is_null(&r, 0) ? NULL : sql_column_text(&r, 0),
			.donor = sql_column_text(&r, 1),
			.year = (unsigned)sql_column_int(&r, 2),
			.is_of_lot = sql_column_int(&r, 3),
			.time_ms = sql_column_int(&r, 4),
			.devices = (unsigned)sql_column_int(&r, 5),
			.claims = sql_column_blob(&r, 6),
		};
		visit(ctx, &row);
	}
	return sql_finish(&r, f);
}

int certificates_list(struct private_db *db, const char *key, struct certificate_row *out, int most,
		      struct fault *f)
{
	struct sql_rows r;
	int count = 0;
	sql_select(&r, db,
		   "SELECT year, devices, time_ms FROM certificates WHERE donor = ? "
		   "ORDER BY year DESC",
		   SQL_ARGS(sql_text(key)));
	while (count < most && sql_next(&r))
		out[count++] = (struct certificate_row){ (unsigned)sql_column_int(&r, 0),
							 (unsigned)sql_column_int(&r, 1),
							 sql_column_int(&r, 2) };
	return sql_finish(&r, f) < 0 ? -1 : count;
}

/* --- claims --- */

static int compare_claims(const void *left, const void *right)
{
	return memcmp(left, right, CLAIM_SIZE);
}

static bool has_claim(struct span sorted, const uint8_t *claim)
{
	return sorted.size
	       && bsearch(claim, sorted.data, sorted.size / CLAIM_SIZE, CLAIM_SIZE, compare_claims);
}

bool certificate_has_claim(const struct issued_certificate *row, uint64_t hash)
{
	uint8_t claim[CLAIM_SIZE];
	put_u64(claim, hash);
	return has_claim(row->claims, claim);
}

static void write_without(struct span all, struct span withdrawn, struct buffer *out)
{
	for (size_t at = 0; at + CLAIM_SIZE <= all.size; at += CLAIM_SIZE) {
		if (!has_claim(withdrawn, all.data + at))
			write_bytes(out, all.data + at, CLAIM_SIZE);
	}
}

/* An update that keeps the id does not disturb the query. */
int certificates_withdraw(struct private_db *db, struct buffer *claims, struct fault *f)
{
	struct buffer kept = { .max = SIZE_MAX };
	struct sql_rows r;
	int rc = 0;
	if (!claims->used)
		return 0;
	qsort(claims->data, claims->used / CLAIM_SIZE, CLAIM_SIZE, compare_claims);
	sql_select(&r, db, "SELECT id, claims FROM certificates", NULL);
	while (rc >= 0 && sql_next(&r)) {
		const struct span all = sql_column_blob(&r, 1);
		buffer_reset(&kept);
		write_without(all, (struct span){ claims->data, claims->used }, &kept);
		if (kept.used < all.size)
			rc = sql_run(db, "UPDATE certificates SET claims = ? WHERE id = ?",
				     SQL_ARGS(sql_blob(kept.data, kept.used),
					      sql_int(sql_column_int(&r, 0))),
				     f);
	}
	buffer_clear(&kept);
	return sql_finish(&r, rc < 0 ? &(struct fault){ 0 } : f) < 0 || rc < 0 ? -1 : 0;
}
