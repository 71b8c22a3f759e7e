/* Reads network addresses, for settings and command-line options alike. */
#ifndef TRAC_HOME_ADDRESS_H
#define TRAC_HOME_ADDRESS_H

#include "proto/base/limits.h"

#define ADDRESS_SCHEME "tcp://"

enum address_use {
	ADDRESS_NODE,   /* Other nodes connect to it. The result begins with ADDRESS_SCHEME. */
	ADDRESS_LISTEN, /* tracd-net binds it. The result begins with ADDRESS_SCHEME. */
	ADDRESS_HTTP,   /* An HTTP server binds it. The result has no scheme. */
};

/*
 * Reads HOST:PORT or [IPv6]:PORT, with or without ADDRESS_SCHEME, and writes it in the form that
 * its use needs. An address to bind may also have the host * and the port 0. Returns false, and
 * leaves `out` unchanged, if the text is no such address.
 */
bool address_read(const char *text, enum address_use use, char out[ADDRESS_MAX + 1]);

/* These take a result of address_read(), or an empty string. */
bool address_is_loopback(const char *address);
bool address_is_wildcard(const char *address);
/* Writes the value of the setting listen that suits a node's address: the same port, on all
 * interfaces unless the address is a loopback address. An empty address gives an empty value. */
void address_derive_listen(const char *address, char out[ADDRESS_MAX + 1]);

#endif
