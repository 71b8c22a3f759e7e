/* The syntax of network addresses. Host names are not resolved. */
#include "store/home/address.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/bytes.h"

#define DIGITS "0123456789"
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS ".-_"

static const char *skip_scheme(const char *text)
{
	return text_starts_with(text, ADDRESS_SCHEME) ? text + strlen(ADDRESS_SCHEME) : text;
}

/* Returns the length of the host with which the text begins, or 0. */
static size_t measure_host(const char *text)
{
	if (*text != '[')
		return *text == '*' ? 1 : strspn(text, NAME_CHARACTERS);
	const size_t size = strspn(text + 1, DIGITS "abcdefABCDEF:.");
	return size > 0 && text[1 + size] == ']' ? size + 2 : 0;
}

/* Returns -1 if the text is not a port. */
static long read_port(const char *text)
{
	const size_t digits = strspn(text, DIGITS);
	const long port = digits > 0 && digits <= 5 && !text[digits] ? strtol(text, NULL, 10) : -1;
	return port <= UINT16_MAX ? port : -1;
}

bool address_read(const char *text, enum address_use use, char out[ADDRESS_MAX + 1])
{
	char address[ADDRESS_MAX + 1];
	const char *host = skip_scheme(text);
	const size_t size = measure_host(host);
	const long port = size > 0 && size <= ADDRESS_MAX && host[size] == ':'
				  ? read_port(host + size + 1)
				  : -1;
	if (port < 0 || (use == ADDRESS_NODE && (port == 0 || *host == '*')))
		return false;
	/* ZeroMQ binds no host name. */
	if (use == ADDRESS_LISTEN && text_starts_with(host, "localhost:"))
		host = "127.0.0.1:";
	if (snprintf(address, sizeof address, "%s%.*s:%ld",
		     use == ADDRESS_HTTP ? "" : ADDRESS_SCHEME, (int)measure_host(host), host, port)
	    > ADDRESS_MAX)
		return false;
	memcpy(out, address, strlen(address) + 1);
	return true;
}

bool address_is_loopback(const char *address)
{
	const char *host = skip_scheme(address);
	return (text_starts_with(host, "127.") && host[strspn(host, DIGITS ".")] == ':')
	       || text_starts_with(host, "[::1]:") || text_starts_with(host, "localhost:");
}

bool address_is_wildcard(const char *address)
{
	const char *host = skip_scheme(address);
	return text_starts_with(host, "*:") || text_starts_with(host, "0.0.0.0:")
	       || text_starts_with(host, "[::]:");
}

void address_derive_listen(const char *address, char out[ADDRESS_MAX + 1])
{
	const char *port = strrchr(address, ':');
	*out = '\0';
	if (address_is_loopback(address))
		address_read(address, ADDRESS_LISTEN, out);
	else if (port)
		snprintf(out, ADDRESS_MAX + 1, ADDRESS_SCHEME "*%s", port);
}
