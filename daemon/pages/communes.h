/* The names of the communes: conf/communes.txt, compiled in because tracd-http may open no file. */
#ifndef TRAC_PAGES_COMMUNES_H
#define TRAC_PAGES_COMMUNES_H

#include <stdbool.h>

#define COMMUNE_TITLE_SIZE 80

/* Returns the name for an INSEE code, or "" if no commune has that code. */
const char *commune_title(const char *code, char out[COMMUNE_TITLE_SIZE]);

/* Writes the INSEE code of the commune with that name. Returns false if there is none, or if
 * several communes have the name. */
bool commune_search(const char *name, char code[6]);

#endif
