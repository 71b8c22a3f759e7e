/*
 * Resolves .local names with one-shot multicast DNS queries (RFC 6762, section 5.1), for IPv4. The
 * system's resolver would ask Avahi over a Unix socket, which the sandbox of tracd-net forbids. A
 * forged answer does no harm, because the peer must then prove its key.
 */
#ifndef TRAC_COMMON_MDNS_H
#define TRAC_COMMON_MDNS_H

#include <netinet/in.h>

#include "proto/base/bytes.h"

#define MDNS_ADDRESSES_MAX 8

bool mdns_is_local(const char *host);
/* Blocks for up to three seconds. Returns the number of addresses found. */
unsigned mdns_resolve(const char *host, struct in_addr out[MDNS_ADDRESSES_MAX]);
/* Returns the number of addresses that a response contains for the host. */
unsigned mdns_parse(struct span response, const char *host, struct in_addr out[MDNS_ADDRESSES_MAX]);

#endif
