/* The départements with their names and outlines: daemon/pages/map.tsv, compiled in. */
#ifndef TRAC_PAGES_PLACES_H
#define TRAC_PAGES_PLACES_H

/* More than there are, counting the enlarged ones around Paris. */
#define PLACES_MAX 120

struct place {
	const char *code, *name;
	const char *outline;           /* as in the d of an SVG path */
	const char *region;            /* "76 Occitanie" */
	bool enlarged;                 /* drawn a second time; listed once */
};

unsigned places_number(void);
struct place place_at(unsigned i);
/* The place with this code; -1: there is none on the map. */
int place_find(const char *code);
/* The place for a postal code, or for the number or name of a département, as people type them.
 * Returns -1 if there is none. */
int place_search(const char *typed);
/* Whether there is this territory: a département, or a region such as "R76". */
bool place_exists(const char *territory);
/* Whether a territory is or has this département: "31", or "R76" for a region. */
bool place_holds(const char *territory, const char *department);
/* "Haute-Garonne (31)", "Occitanie"; the code alone if it is not on the map. Needs 64 bytes. */
const char *place_title(const char *code, char out[64]);

#endif
