/* The public directory of workshops: its page, its map and its files. */
#ifndef TRAC_PAGES_DIRECTORY_H
#define TRAC_PAGES_DIRECTORY_H

#include "daemon/pages/pages.h"

#define DIRECTORY_PATH "/workshops"
#define DIRECTORY_CSV_PATH "/workshops.csv"
#define DONATION_CSV_PATH "/donation.csv"
#define REQUEST_CSV_PATH "/request.csv"
#define DIRECTORY_QUERY_MAX 64
#define DIRECTORY_QUERY_SIZE (3 * DIRECTORY_QUERY_MAX + 1)
/* The page has room for FACTS_WORKSHOPS_MAX entries in which every character is escaped. */
#define DIRECTORY_BYTES_MAX ((size_t)6 * PAGE_BYTES_MAX)

/* Both sort the entries. query: what the visitor typed, which is untrusted. */
void page_directory(const struct page *p, struct facts_directory *d, const char *query);
void page_directory_csv(const struct page *p, struct facts_directory *d);
/* Writes the empty list that a donor or a prescriber fills in, with titles that trac recognises.
 * path: DONATION_CSV_PATH or REQUEST_CSV_PATH. */
void page_template_csv(const struct page *p, const char *path);

/* Writes the card of one workshop. trac web shows it to that workshop. */
void directory_write_entry(const struct page *p, const struct facts_entry *e);
#define DIRECTORY_TYPES_SIZE 192
/* Writes "Portables, fixes et écrans", or "" for none. types has one bit for each DeviceType. */
const char *directory_list_types(const struct page *p, unsigned types,
				 char out[DIRECTORY_TYPES_SIZE]);

/* --- directory_map.c --- */

enum nearness { NEAR_CHOSEN, NEAR_NEIGHBOUR, NEAR_OTHER };

/* Draws a region, or France if region is "". Each département is a link. nearness is indexed like
 * place_at(), and is NULL if no département is chosen. */
void directory_map(const struct page *p, const char *region, const enum nearness *nearness);

#endif
