/* The only user of OpenSSL in trac. */
#include "cli/workshop/api/tls.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "daemon/common/random.h"

#define DAY_S (24L * 3600)
/* A certificate is replaced this long before it expires. */
#define RENEW_DAYS 30
#define NAMES_MAX 4096

struct tls {
	SSL_CTX *ctx;
};

/* --- self-signed certificates --- */

static bool is_ip_address(const char *host)
{
	struct in6_addr ignored;
	return inet_pton(AF_INET, host, &ignored) == 1 || inet_pton(AF_INET6, host, &ignored) == 1;
}

static bool add_extension(X509 *x, int nid, const char *value)
{
	X509V3_CTX ctx;
	X509V3_set_ctx(&ctx, x, x, NULL, NULL, 0);
	X509_EXTENSION *e = X509V3_EXT_conf_nid(NULL, &ctx, nid, value);
	const bool good = e && X509_add_ext(x, e, -1);
	X509_EXTENSION_free(e);
	return good;
}

static bool add_hosts(X509 *x, const char *const *host)
{
	struct buffer names;
	buffer_init(&names, NAMES_MAX);
	for (; *host; host++)
		write_format(&names, "%s%s:%s", names.used ? "," : "",
			     is_ip_address(*host) ? "IP" : "DNS", *host);
	write_u8(&names, '\0');
	const bool good = !names.failed
			  && add_extension(x, NID_subject_alt_name, (const char *)names.data);
	buffer_clear(&names);
	return good;
}

/* Browsers reject two certificates with the same issuer and serial number, so it is random. */
static bool sign(X509 *x, EVP_PKEY *key, const struct tls_own *own)
{
	X509_NAME *name = X509_get_subject_name(x);
	uint64_t serial;
	random_bytes(&serial, sizeof serial);
	return X509_set_version(x, 2)
	       && ASN1_INTEGER_set_uint64(X509_get_serialNumber(x), serial >> 1)
	       && X509_gmtime_adj(X509_getm_notBefore(x), -3600)
	       && X509_gmtime_adj(X509_getm_notAfter(x), own->days * DAY_S)
	       && X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC,
					     (const unsigned char *)own->subject, -1, -1, 0)
	       && X509_set_issuer_name(x, name) && X509_set_pubkey(x, key)
	       && add_hosts(x, own->host) && add_extension(x, NID_ext_key_usage, "serverAuth")
	       && X509_sign(x, key, EVP_sha256());
}

static bool create_own(const struct tls_own *own)
{
	EVP_PKEY *key = EVP_EC_gen("P-256");
	X509 *x = X509_new();
	bool good = key && x && sign(x, key, own);
	const mode_t before = umask(077);
	unlink(own->path); /* an old file may have another mode */
	FILE *out = good ? fopen(own->path, "wxe") : NULL;
	umask(before);
	good = out && PEM_write_PrivateKey(out, key, NULL, NULL, 0, NULL, NULL)
	       && PEM_write_X509(out, x) && fflush(out) == 0 && fsync(fileno(out)) == 0;
	if (out && fclose(out) != 0)
		good = false;
	X509_free(x);
	EVP_PKEY_free(key);
	return good;
}

static bool is_usable(const struct tls *t, const char *host)
{
	X509 *x = SSL_CTX_get0_certificate(t->ctx);
	time_t soon = (time_t)(clock_now_ms() / 1000 + RENEW_DAYS * DAY_S);
	const int matches = is_ip_address(host) ? X509_check_ip_asc(x, host, 0)
						: X509_check_host(x, host, 0, 0, NULL);
	return matches == 1 && X509_cmp_time(X509_get0_notAfter(x), &soon) > 0;
}

struct tls *tls_open_own(const struct tls_own *own, struct fault *f)
{
	/* Clients trust the existing certificate, so one of another user is not replaced. */
	if (access(own->path, R_OK) < 0 && errno == EACCES) {
		fault_set(f, FAULT_CONFIG,
			  "the TLS certificate file %s belongs to another user. Run the command as "
			  "that user. Or delete the file, and the command will create a new "
			  "certificate",
			  own->path);
		return NULL;
	}
	struct fault ignored;
	struct tls *t = tls_open_files(own->path, own->path, &ignored);
	if (t && is_usable(t, own->host[0]))
		return t;
	tls_close(t);
	if (create_own(own))
		return tls_open_files(own->path, own->path, f);
	fault_set(f, FAULT_IO, "cannot create the certificate %s: %s", own->path, strerror(errno));
	return NULL;
}

/* --- certificates in files --- */

static int load(SSL_CTX *ctx, const char *certificate, const char *key, struct fault *f)
{
	const char *unreadable = access(certificate, R_OK) < 0 ? certificate
				 : access(key, R_OK) < 0       ? key
							       : NULL;
	if (unreadable)
		return fault_set(f, FAULT_CONFIG, "cannot read %s: %s", unreadable,
				 strerror(errno));
	if (SSL_CTX_use_certificate_chain_file(ctx, certificate) != 1)
		return fault_set(f, FAULT_CONFIG, "%s contains no certificate in PEM format",
				 certificate);
	SSL_CTX_set_default_passwd_cb_userdata(ctx, ""); /* never ask for a passphrase */
	if (SSL_CTX_use_PrivateKey_file(ctx, key, SSL_FILETYPE_PEM) != 1
	    || SSL_CTX_check_private_key(ctx) != 1)
		return fault_set(f, FAULT_CONFIG,
				 "%s does not contain the unencrypted key of the certificate %s",
				 key, certificate);
	return 0;
}

struct tls *tls_open_files(const char *certificate, const char *key, struct fault *f)
{
	struct tls *t = calloc(1, sizeof *t);
	if (!(t->ctx = SSL_CTX_new(TLS_server_method()))
	    || !SSL_CTX_set_min_proto_version(t->ctx, TLS1_2_VERSION))
		fault_set(f, FAULT_IO, "%s: %s", "OpenSSL",
			  ERR_error_string(ERR_get_error(), NULL));
	else if (load(t->ctx, certificate, key, f) == 0)
		return t;
	ERR_clear_error();
	tls_close(t);
	return NULL;
}

void tls_close(struct tls *t)
{
	if (t)
		SSL_CTX_free(t->ctx);
	free(t);
}

const char *tls_fingerprint(const struct tls *t, char out[TLS_FINGERPRINT_SIZE])
{
	unsigned char digest[32];
	unsigned size = 0;
	X509_digest(SSL_CTX_get0_certificate(t->ctx), EVP_sha256(), digest, &size);
	for (unsigned i = 0; i < size; i++)
		snprintf(out + 3 * i, TLS_FINGERPRINT_SIZE - 3 * i, "%02X%s", digest[i],
			 i + 1 < size ? ":" : "");
	return out;
}

int tls_save_certificate(const struct tls *t, const char *path, struct fault *f)
{
	BIO *pem = BIO_new(BIO_s_mem());
	char *text = NULL;
	const bool good = PEM_write_bio_X509(pem, SSL_CTX_get0_certificate(t->ctx));
	const long size = good ? BIO_get_mem_data(pem, &text) : 0;
	const int rc = good ? file_write(path, (struct span){ (uint8_t *)text, (size_t)size }, 0644,
					 FILE_SHARED, f)
			    : fault_set(f, FAULT_IO, "%s: %s", "OpenSSL",
					ERR_error_string(ERR_get_error(), NULL));
	BIO_free(pem);
	return rc;
}

/* --- sessions --- */

SSL *tls_accept(const struct tls *t, int fd)
{
	SSL *session = SSL_new(t->ctx);
	if (session && fd >= 0 && !SSL_set_fd(session, fd)) {
		SSL_free(session);
		return NULL;
	}
	if (session)
		SSL_set_accept_state(session);
	return session;
}

static ssize_t failure(const SSL *session, short *wait)
{
	const int error = SSL_get_error(session, 0);
	*wait = error == SSL_ERROR_WANT_READ ? POLLIN : error == SSL_ERROR_WANT_WRITE ? POLLOUT : 0;
	return error == SSL_ERROR_ZERO_RETURN ? 0 : -1;
}

ssize_t tls_read(SSL *session, void *to, size_t size, short *wait)
{
	size_t done;
	ERR_clear_error();
	return SSL_read_ex(session, to, size, &done) ? (ssize_t)done : failure(session, wait);
}

ssize_t tls_write(SSL *session, const void *from, size_t size, short *wait)
{
	size_t done;
	ERR_clear_error();
	return SSL_write_ex(session, from, size, &done) ? (ssize_t)done : failure(session, wait);
}

void tls_end(SSL *session)
{
	if (session && SSL_is_init_finished(session))
		SSL_shutdown(session);
	SSL_free(session);
}
