/* The address of the public pages, to which labels and certificates lead. */
#ifndef TRAC_HOME_PUBLIC_ADDRESS_H
#define TRAC_HOME_PUBLIC_ADDRESS_H

#include "proto/base/fault.h"
#include "proto/ident/code.h"

/* Writes the setting public_url or, if that is empty, the address that tracd has learned from the
 * hubs. Writes "" if there is neither. Returns 1 if the address was learned, 0 if it was not, and
 * -1 if the settings are invalid. */
int public_address_read(const char *home, char out[PUBLIC_URL_MAX + 1], struct fault *f);

#endif
