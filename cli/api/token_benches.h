/* The lines that connect each bench tool, for trac token add. doc/benches.md explains them. */
#ifndef TRAC_API_TOKEN_BENCHES_H
#define TRAC_API_TOKEN_BENCHES_H

#include <stdio.h>

#include "cli/api/address.h"

/* Prints them for a token whose sole scope is upload. certificate: the path of the self-signed
 * certificate that clients need, or "". */
void token_benches_print(FILE *out, const struct api_address *address,
			 const struct api_settings *settings, const char *certificate,
			 const char *secret);

#endif
