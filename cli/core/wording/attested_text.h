/* Describes what the attestations of hubs establish. */
#ifndef TRAC_WORDING_ATTESTED_TEXT_H
#define TRAC_WORDING_ATTESTED_TEXT_H

#include "cli/core/provenance/provenance.h"

#define ATTESTED_TEXT 1024
/* "complete as of DATE, according to hubs A and B", or why it is not attested. The result depends
 * only on c and the language, so that a certificate can print it. Returns out. */
const char *attested_sentence(const struct completeness *c, bool french, char out[ATTESTED_TEXT]);
json_t *attested_json(const struct completeness *c);
#define ATTESTED_JSON \
	"\"attestation\": {\"state\": \"complete\", \"incomplete\" or \"none\", \"hubs\": [name],\n" \
	" \"time\": time or null, \"days_old\": N, \"lagging\": bool (no attesting hub was up to date),\n" \
	" \"donor\": string or null (the named devices only),\n" \
	" \"devices\": N, \"devices_covered\": N, \"missing\": [reference], \"differs\": bool}"

#endif
