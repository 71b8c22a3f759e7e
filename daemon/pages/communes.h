/* The names of the communes: conf/communes.txt, compiled in because tracd-http may open no file. */
#ifndef TRAC_PAGES_COMMUNES_H
#define TRAC_PAGES_COMMUNES_H

#define COMMUNE_TITLE_SIZE 80

/* Returns the name for an INSEE code, or "" if no commune has that code. */
const char *commune_title(const char *code, char out[COMMUNE_TITLE_SIZE]);

/* Visits the INSEE code of each commune with that name, in which "St" may stand for "Saint". */
void commune_search(const char *name, void (*visit)(void *ctx, const char *code), void *ctx);

#endif
