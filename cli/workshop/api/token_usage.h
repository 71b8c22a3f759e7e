/* The lines that a user pastes into each tool to use a new token. */
#ifndef TRAC_API_TOKEN_USAGE_H
#define TRAC_API_TOKEN_USAGE_H

/* Receives a title and the lines to paste, without a final newline. If `lines` is NULL, the text is
 * advice on a setting. */
typedef void token_usage_visit(void *ctx, const char *text, const char *lines);

/* Visits the lines for the address in the settings of that home. */
void token_usage_each(const char *home, const char *secret, unsigned scopes,
		      token_usage_visit *visit, void *ctx);

#endif
