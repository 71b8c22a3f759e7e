/* Events as an EPCIS 2.0 document of GS1, in JSON-LD. What has no word in GS1's vocabulary becomes
 * an address of this network. Signatures and verdicts do not fit: a link to the event is left. */
#ifndef TRAC_EXPORT_EPCIS_H
#define TRAC_EXPORT_EPCIS_H

#include <stdio.h>

#include "cli/workshop/export/export.h"
#include "proto/ident/code.h"

struct epcis {
	FILE *out;
	char base[NETWORK_MAX + PUBLIC_URL_MAX];   /* where labels lead to, else the network */
	uint64_t count;
};

/* Writes what stands before the events. */
int epcis_begin(struct epcis *e, FILE *out, const char *home, struct fault *f);
/* An export_take(); ctx is the struct. Events about no device, and those that GS1 has no place for,
 * are left out. */
int epcis_row(void *ctx, const struct export_row *row, struct fault *f);
/* Ends the document. */
void epcis_finish(struct epcis *e);

#endif
