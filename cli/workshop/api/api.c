/* trac api: the HTTP service for programs and benches. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/workshop/api/address.h"
#include "cli/workshop/api/listener.h"

/* Clients are configured with this very certificate, so each renewal is manual work for them. */
#define OWN_CERTIFICATE_DAYS 3650

static struct tls *open_own_certificate(const char *home, const struct api_address *a,
					struct fault *f)
{
	char key[PATH_MAX], certificate[PATH_MAX];
	const char *host[API_HOSTS_MAX + 2] = { 0 };
	/* With all interfaces, a new address must not replace a certificate in use. */
	unsigned count = 0;
	if (strcmp(a->host[0], a->bind))
		host[count++] = "localhost";
	for (unsigned i = 0; i < a->host_count; i++)
		host[count++] = a->host[i];
	home_path(home, API_OWN_KEY, key);
	home_path(home, API_OWN_CERTIFICATE, certificate);
	const struct tls_own own = { key, "trac api", host, OWN_CERTIFICATE_DAYS };
	struct tls *tls = tls_open_own(&own, f);
	if (!tls || tls_save_certificate(tls, certificate, f) == 0)
		return tls;
	tls_close(tls);
	return NULL;
}

static int open_tls(struct api_service *service, const struct api_settings *s,
		    const struct api_address *a, struct fault *f)
{
	if (*s->key && !*s->certificate)
		return fault_set(f, FAULT_CONFIG,
				 "api_key is set in tracd.conf, but api_certificate is not");
	if (!api_address_has_tls(a, s))
		return 0;
	service->tls = *s->certificate ? tls_open_files(s->certificate,
							*s->key ? s->key : s->certificate, f)
				       : open_own_certificate(service->context.home, a, f);
	return service->tls ? 0 : -1;
}

static int announce(struct context *c, const struct api_address *a, const struct tls *tls,
		    struct fault *f)
{
	char url[API_URL_SIZE], fingerprint[TLS_FINGERPRINT_SIZE] = "";
	api_address_url(a, tls, url);
	if (tls)
		tls_fingerprint(tls, fingerprint);
	int rc = 0;
	if (c->json)
		rc = json_print(c->out,
				json_pack("{s:s, s:o}", "url", url, "fingerprint",
					  json_text(fingerprint)),
				f);
	else
		fprintf(c->out, _("The API is at %s\n"), url);
	if (tls && !c->json)
		fprintf(c->out,
			_("SHA-256 fingerprint of the API's certificate:\n"
			  "  %s\n"),
			fingerprint);
	fflush(c->out);
	return rc;
}

static int read_settings(const struct context *c, const struct arguments *a, struct settings *s,
			 struct api_address *address, struct fault *f)
{
	if (home_check(c->home, f) < 0 || settings_read(s, c->home, f) < 0)
		return -1;
	if (s->role == TRAC__ROLE__AUTHORITY && !*s->standalone) {
		fault_set(
			f, FAULT_CONFIG,
			"the API does not run on the authority, because a flaw in it would expose "
			"the whole network. Run it on a workshop or a hub");
		return -1;
	}
	const char *listen = given(a, "listen");
	if (listen || *s->api.listen)
		return api_address_parse(address, listen ? listen : s->api.listen, f);
	fault_set(f, FAULT_CONFIG,
		  "the API has no address. Add api = \"127.0.0.1:8440\" to %s/tracd.conf, or use "
		  "--listen",
		  c->home);
	return -1;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct api_service service = { .context = *c };
	struct api_address address;
	struct settings s;
	if (read_settings(c, a, &s, &address, f) < 0)
		return -1;
	/* Fails now if this user cannot read the tokens. A connection must not survive fork(). */
	struct private_db *db = private_open(c->home, PRIVATE_WRITE, f);
	if (!db)
		return -1;
	private_close(db);
	service.context.json = service.context.quiet = true;
	service.context.french = false;
	service.allows_plain_upload = s.api.plain_upload;
	service.limits = limits_create(s.api.rate);
	const int fd = service.limits ? api_address_listen(&address, f)
				      : fault_set(f, FAULT_IO, "%s: %s", "mmap", strerror(errno));
	int rc = -1;
	if (fd >= 0 && open_tls(&service, &s.api, &address, f) == 0
	    && announce(c, &address, service.tls, f) == 0) {
		lang_english();
		rc = listener_run(&service, fd, f);
	}
	if (fd >= 0)
		close(fd);
	tls_close(service.tls);
	limits_destroy(service.limits);
	return rc;
}

static const struct option_row option[] = {
	{ "listen", 'l', "HOST:PORT", false,
	  N_("listen at this address, and ignore the setting \"api\" in tracd.conf") },
	{ 0 },
};

const struct verb verb_api = {
	.name = "api",
	.operands = "",
	.summary = N_("serve the HTTP API for programs and wipe stations"),
	.manual = N_(
		"Through the API, programs record events, look up devices and follow new events.\n"
		"Benches (wipe or test stations) upload their reports. Each client needs a token\n"
		"from trac token add. Clients on other machines must use TLS, except for\n"
		"uploads if api_plain_upload is set to yes.\n"
		"/api/v1/openapi.json describes all requests.\n\n"
		"To run the API as a service, set api in tracd.conf, then:\n"
		"  sudo systemctl enable --now tracd-api\n\n"
		"Example:\n"
		"  trac api --listen 127.0.0.1:8440"),
	.json = "{\"url\", \"fingerprint\": SHA-256 of the certificate, or null}, once it listens",
	.option = option,
	.serves = true,
	.run = run,
};
