/* Creates and revokes API tokens, for trac token and for the application. */
#ifndef TRAC_API_TOKEN_H
#define TRAC_API_TOKEN_H

#include "store/private/tokens.h"

/* Only the hash of the secret is stored. Refuses a name that is invalid or in use. */
int token_create(const char *home, const char *name, unsigned scopes,
		 char secret[TOKEN_SECRET_SIZE], struct fault *f);
/* Fails if no token has that name. */
int token_revoke(const char *home, const char *name, struct fault *f);

#endif
