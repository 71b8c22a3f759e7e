/*
 * The table `certificates` lists the yearly ones. Each certificate is also a row of `facts`, which
 * keeps the schema that released versions open. Its name is "certificate/" and the selection. Its
 * value has the time, the devices, the year and a flag for a lot, then the donor and the claims.
 */
#include "store/private/certificates.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/redaction/name.h"
#include "proto/tree/tree.h"
#include "store/private/sql.h"

#define HEADER_SIZE 17
#define CLAIM_SIZE sizeof(uint64_t)
#define SELECT_CERTIFICATES \
	"SELECT substr(name, 13), value FROM facts " \
	"WHERE name > 'certificate/' AND name < 'certificate0'"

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
	struct buffer value = { .max = SIZE_MAX };
	write_u64(&value, (uint64_t)row->time_ms);
	write_u32(&value, row->devices);
	write_u32(&value, row->year);
	write_u8(&value, row->is_of_lot);
	write_bytes(&value, row->donor, strlen(row->donor) + 1);
	write_bytes(&value, row->claims.data, row->claims.size);
	int rc = sql_run(db, "INSERT OR REPLACE INTO facts VALUES ('certificate/' || ?, ?)",
			 SQL_ARGS(sql_text(row->selection), sql_blob(value.data, value.used)), f);
	buffer_clear(&value);
	if (rc >= 0 && row->key && row->year)
		rc = sql_run(db,
			     "INSERT OR REPLACE INTO certificates (donor, year, time_ms, devices) "
			     "VALUES (?, ?, ?, ?)",
			     SQL_ARGS(sql_text(row->key), sql_int(row->year), sql_int(row->time_ms),
				      sql_int(row->devices)),
			     f);
	return rc < 0 ? -1 : 0;
}

static bool parse_value(struct span value, struct issued_certificate *out)
{
	const uint8_t *end = value.size > HEADER_SIZE
				     ? memchr(value.data + HEADER_SIZE, 0, value.size - HEADER_SIZE)
				     : NULL;
	if (!end)
		return false;
	out->time_ms = (int64_t)get_u64(value.data);
	out->devices = get_u32(value.data + 8);
	out->year = get_u32(value.data + 12);
	out->is_of_lot = value.data[16];
	out->donor = (const char *)value.data + HEADER_SIZE;
	out->claims = (struct span){ end + 1, (size_t)(value.data + value.size - end - 1) };
	return true;
}

int certificates_each(struct private_db *db, certificate_visit *visit, void *ctx, struct fault *f)
{
	struct sql_rows r;
	sql_select(&r, db, SELECT_CERTIFICATES, NULL);
	while (sql_next(&r)) {
		struct issued_certificate row = { .selection = sql_column_text(&r, 0) };
		if (parse_value(sql_column_blob(&r, 1), &row))
			visit(ctx, &row);
	}
	if (sql_finish(&r, f) < 0)
		return -1;
	sql_select(&r, db,
		   "SELECT donor, year, devices, time_ms FROM certificates WHERE NOT EXISTS "
		   "(SELECT 1 FROM facts WHERE name = 'certificate/' || donor || '/' || year)",
		   NULL);
	while (sql_next(&r))
		visit(ctx, &(struct issued_certificate){ .donor = sql_column_text(&r, 0),
							 .year = (unsigned)sql_column_int(&r, 1),
							 .devices = (unsigned)sql_column_int(&r, 2),
							 .time_ms = sql_column_int(&r, 3) });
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

/* Appends the value of a certificate without those claims. */
static void write_without(struct span value, struct span claims, struct buffer *out)
{
	struct issued_certificate row;
	const size_t header = parse_value(value, &row) ? value.size - row.claims.size : value.size;
	write_bytes(out, value.data, header);
	for (size_t at = header; at + CLAIM_SIZE <= value.size; at += CLAIM_SIZE) {
		if (!has_claim(claims, value.data + at))
			write_bytes(out, value.data + at, CLAIM_SIZE);
	}
}

/* An update that keeps the name does not disturb the query. */
int certificates_withdraw(struct private_db *db, struct buffer *claims, struct fault *f)
{
	struct buffer kept = { .max = SIZE_MAX };
	struct sql_rows r;
	int rc = 0;
	if (!claims->used)
		return 0;
	qsort(claims->data, claims->used / CLAIM_SIZE, CLAIM_SIZE, compare_claims);
	sql_select(&r, db, SELECT_CERTIFICATES, NULL);
	while (rc >= 0 && sql_next(&r)) {
		const struct span value = sql_column_blob(&r, 1);
		char selection[SELECTION_SIZE];
		snprintf(selection, sizeof selection, "%s", sql_column_text(&r, 0));
		buffer_reset(&kept);
		write_without(value, (struct span){ claims->data, claims->used }, &kept);
		if (kept.used < value.size)
			rc = sql_run(db,
				     "UPDATE facts SET value = ? WHERE name = 'certificate/' || ?",
				     SQL_ARGS(sql_blob(kept.data, kept.used), sql_text(selection)),
				     f);
	}
	buffer_clear(&kept);
	return sql_finish(&r, rc < 0 ? &(struct fault){ 0 } : f) < 0 || rc < 0 ? -1 : 0;
}
