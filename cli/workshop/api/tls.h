/* The server side of TLS, for trac web and trac api: certificates and sessions. */
#ifndef TRAC_API_TLS_H
#define TRAC_API_TLS_H

#include <stddef.h>
#include <sys/types.h>

#include "proto/base/fault.h"

struct tls;
struct ssl_st;

/* A self-signed certificate. It is kept, so that a client has to accept it only once. */
struct tls_own {
	const char *path; /* of the key and the certificate; only its owner can read it */
	const char *subject;
	const char *const *host; /* IP addresses and DNS names; ends with NULL */
	unsigned days;           /* of validity */
};

/* Reads the certificate. Creates a new one if it is missing, expires soon, or is not valid for
 * host[0]. Returns NULL with a fault. */
struct tls *tls_open_own(const struct tls_own *own, struct fault *f);
/* Reads a certificate chain and its unencrypted key from PEM files. FAULT_CONFIG. */
struct tls *tls_open_files(const char *certificate, const char *key, struct fault *f);
void tls_close(struct tls *t); /* accepts NULL */

#define TLS_FINGERPRINT_SIZE 96
/* Writes the SHA-256 of the certificate as browsers show it, "12:AB:...". Returns out. */
const char *tls_fingerprint(const struct tls *t, char out[TLS_FINGERPRINT_SIZE]);
/* Writes the certificate, without its key, to a file that everybody can read. */
int tls_save_certificate(const struct tls *t, const char *path, struct fault *f);

/* Starts the session of one client. With fd -1, the caller sets the socket. NULL: OpenSSL has
 * failed. */
struct ssl_st *tls_accept(const struct tls *t, int fd);
/* Like recv() and send() on a non-blocking socket. After -1, *wait has the events of poll() after
 * which to try again, or 0 if the session has failed. */
ssize_t tls_read(struct ssl_st *session, void *to, size_t size, short *wait);
ssize_t tls_write(struct ssl_st *session, const void *from, size_t size, short *wait);
/* Notifies the client and frees the session. Accepts NULL. */
void tls_end(struct ssl_st *session);

#endif
