/* The lines that a user pastes into each tool to use a new token. */
#ifndef TRAC_API_TOKEN_USAGE_H
#define TRAC_API_TOKEN_USAGE_H

#include <stdio.h>

/* Prints them for the address in the settings of that home, or explains how to set one. */
void token_usage_print(FILE *out, const char *home, const char *secret, unsigned scopes);

#endif
