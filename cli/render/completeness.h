/* Prints how complete an answer is. */
#ifndef TRAC_RENDER_COMPLETENESS_H
#define TRAC_RENDER_COMPLETENESS_H

#include <stdio.h>

#include "cli/core/provenance/provenance.h"

/* Prints why the answer may be incomplete, or nothing. */
void reach_print(const struct reach *r, FILE *out);
/* Prints what hubs have attested, and the reference of each missing entry. */
void attested_print(const struct completeness *c, bool french, FILE *out);

#endif
