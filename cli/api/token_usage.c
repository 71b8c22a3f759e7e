/* Prints how each tool uses a token. */
#include "cli/api/token_usage.h"

#include "cli/api/address.h"
#include "cli/api/token_benches.h"
#include "cli/home/home.h"
#include "cli/output/lang.h"
#include "cli/output/wrap.h"
#include "store/private/tokens.h"

/* What the lines assume while the setting api is empty. */
#define SUGGESTED_ADDRESS "127.0.0.1:8440"

/* How clients reach the API. */
struct endpoint {
	char url[API_URL_SIZE];
	char certificate[PATH_MAX]; /* the self-signed one, which clients must be given; or "" */
};

static void print_curl(FILE *out, const struct endpoint *e, const char *secret, const char *title,
		       const char *options, const char *path)
{
	fprintf(out, "\n%s\n  curl -H 'Authorization: Bearer %s' \\\n", title, secret);
	if (*e->certificate)
		fprintf(out, "    --cacert %s \\\n", e->certificate);
	fprintf(out, "    %s%s%s\n", options, e->url, path);
}

void token_usage_print(FILE *out, const char *home, const char *secret, unsigned scopes)
{
	struct settings s;
	struct api_address address;
	struct endpoint e = { .certificate = "" };
	struct fault ignored;
	if (settings_read(&s, home, &ignored) < 0
	    || api_address_parse(&address, *s.api.listen ? s.api.listen : SUGGESTED_ADDRESS,
				 &ignored)
		       < 0)
		return;
	const bool has_tls = api_address_has_tls(&address, &s.api);
	api_address_url(&address, has_tls, e.url);
	if (has_tls && !*s.api.certificate)
		home_path(home, API_OWN_CERTIFICATE, e.certificate);
	if (!*s.api.listen)
		wrap_format(
			out,
			_("\nThe API has no address yet. The lines below assume api = \"%s\" in "
			  "tracd.conf. To start the API, see trac help api.\n"),
			SUGGESTED_ADDRESS);
	if (scopes & TOKEN_READ)
		print_curl(out, &e, secret, _("List the devices:"), "", "/devices");
	if (scopes & TOKEN_WRITE)
		print_curl(out, &e, secret, _("Record the events of a file:"),
			   "--json @events.json ", "/events");
	if (scopes & TOKEN_UPLOAD)
		print_curl(out, &e, secret, _("Send a wipe log or an inventory:"),
			   "--data-binary @nwipe.log ", "/reports");
	if (scopes == TOKEN_UPLOAD)
		token_benches_print(out, &address, &s.api, e.certificate, secret);
}
