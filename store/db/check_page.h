/*
 * Reads the pages of data.mdb without LMDB. LMDB trusts its pages and has no checksums, so a single
 * flipped bit can make it read outside the file. This code checks each page before it uses it. A
 * check therefore never crashes, and rows can be recovered that LMDB cannot reach any more.
 *
 * Layout: LMDB 0.9 on a 64-bit little-endian machine, tables without duplicates. Used only inside
 * store/.
 */
#ifndef TRAC_DB_CHECK_PAGE_H
#define TRAC_DB_CHECK_PAGE_H

#include <stdint.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

struct pages;

/*
 * Maps the file for reading, at its newest state or at any readable one. NULL when the first pages
 * are no database or contradict each other.
 */
enum pages_state { PAGES_NEWEST, PAGES_ANY };
struct pages *pages_open(const char *file, enum pages_state state, struct fault *f);
/* The transaction id of this state. While an LMDB transaction reads the same state, its pages are
 * not reused. */
uint64_t pages_txnid(const struct pages *p);
void pages_close(struct pages *p);           /* NULL is allowed */

struct pages_sum {
	uint64_t bad;
	uint64_t used, free, lost;           /* lost: neither used nor free (harmless) */
	uint64_t rows;
	struct fault first;                  /* the first difference, if any */
};
/* Checks every page, every row and the lists of free pages. */
void pages_check(struct pages *p, struct pages_sum *out);

/* Callback for a row. Both spans are borrowed until pages_close(). Return false to stop. */
typedef bool page_row(void *ctx, struct span key, struct span value);
/* Reads the rows of a table on all pages that can be reached. Damaged pages are skipped, so rows
 * may be out of order. *whole is set to whether no row is missing. -1: stopped. */
int pages_rows(struct pages *p, const char *table, page_row *row, void *ctx, bool *whole,
	       struct fault *f);
/* Reads the rows on pages that no table leads to. Call it after pages_rows() for all tables of
 * interest. The rows may belong to any table and may be out of date. */
int pages_orphans(struct pages *p, page_row *row, void *ctx, struct fault *f);

#endif
