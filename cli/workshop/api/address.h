/* Where the API listens, and how clients reach it. */
#ifndef TRAC_API_ADDRESS_H
#define TRAC_API_ADDRESS_H

#include "store/home/settings.h"
#include "store/private/db.h"

/* In the home: the key of the self-signed certificate, and that certificate for clients. */
#define API_OWN_KEY PRIVATE_DIRECTORY "/api-key.pem"
#define API_OWN_CERTIFICATE PRIVATE_DIRECTORY "/api-certificate.pem"

#define API_HOSTS_MAX 16
#define API_URL_SIZE (ADDRESS_MAX + 40)

struct api_address {
	char bind[ADDRESS_MAX + 1]; /* the host, without brackets; "*" for all interfaces */
	unsigned port;
	bool is_loopback;
	/* The addresses and names of this machine that reach it. URLs use the first one. */
	unsigned host_count;
	char host[API_HOSTS_MAX][ADDRESS_MAX + 1];
};

/* Parses HOST:PORT, where HOST is a name, an IPv4 address, [IPv6] or *. FAULT_USAGE. */
int api_address_parse(struct api_address *a, const char *text, struct fault *f);
/* Returns a non-blocking socket that listens there, and sets the port if it was 0. */
int api_address_listen(struct api_address *a, struct fault *f);
/* Writes the URL of the API, such as https://192.168.1.20:8443/api/v1. Returns out. */
const char *api_address_url(const struct api_address *a, bool has_tls, char out[API_URL_SIZE]);
/* On loopback, TLS is offered only with a configured certificate. */
bool api_address_has_tls(const struct api_address *a, const struct api_settings *s);

#endif
