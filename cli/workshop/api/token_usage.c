/* Composes the lines by which each tool uses a token. */
#include "cli/workshop/api/token_usage.h"

#include <stdarg.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/workshop/api/address.h"
#include "store/private/tokens.h"

/* What the lines assume while the setting api is empty. */
#define SUGGESTED_ADDRESS "127.0.0.1:8440"
/* The name under which a bench is assumed to have the certificate. */
#define CERTIFICATE "api-certificate.pem"
#define LINES_SIZE (PATH_MAX + 1024)

struct usage {
	const char *secret;
	struct api_address address;
	char url[API_URL_SIZE];
	char certificate[PATH_MAX]; /* the self-signed one, which clients must be given; or "" */
	token_usage_visit *visit;
	void *ctx;
};

__attribute__((format(printf, 3, 4))) static void give(const struct usage *u, const char *title,
						       const char *format, ...)
{
	char lines[LINES_SIZE];
	va_list args;
	va_start(args, format);
	vsnprintf(lines, sizeof lines, format, args);
	va_end(args);
	u->visit(u->ctx, title, lines);
}

static void give_curl(const struct usage *u, const char *title, const char *options,
		      const char *path)
{
	give(u, title, "curl -H 'Authorization: Bearer %s' \\\n  %s%s%s%s%s%s", u->secret,
	     *u->certificate ? "--cacert " : "", u->certificate, *u->certificate ? " \\\n  " : "",
	     options, u->url, path);
}

static void give_agent(const struct usage *u, const char *title, const char *program,
		       const char *certificate_option)
{
	give(u, title, "%s%s \\\n  --server '%s/reports?token=%s'", program,
	     *u->certificate ? certificate_option : "", u->url, u->secret);
}

static void give_benches(const struct usage *u, const struct api_settings *settings)
{
	char plain_url[API_URL_SIZE];
	if (u->address.is_loopback)
		u->visit(u->ctx,
			 _("Other machines cannot reach the API at its current address. To let "
			   "benches (wipe stations) connect, set api = \"*:8440\" in tracd.conf, "
			   "and give them the network address of this machine."),
			 NULL);
	if (*u->certificate)
		give(u, _("Copy this TLS certificate to the bench (wipe or test station):"), "%s",
		     u->certificate);
	give_agent(u, "FusionInventory", "fusioninventory-agent --tasks inventory",
		   " --ca-cert-file " CERTIFICATE);
	give_agent(u, "GLPI Agent", "glpi-agent --tasks inventory", " --ca-cert-file " CERTIFICATE);
	/* Debian's configuration sets local=, which overrides --server. */
	give_agent(u, "OCS Inventory", "ocsinventory-agent --nolocal", " --ca " CERTIFICATE);
	give(u, _("eReuse Workbench, in settings.ini:"),
	     "url = %s/reports\ntoken = %s\ndisable_qr = True", u->url, u->secret);
	if (*u->certificate)
		give(u, _("Start Workbench with this variable:"), "SSL_CERT_FILE=" CERTIFICATE);
	/* ShredOS runs the commands of lftp= after the wipe, so a node that is off cannot prevent
	 * it. The option shredos_post_wipe would: it downloads its script first. */
	api_address_url(&u->address, false, plain_url);
	give(u,
	     _("For ShredOS, add this text to the end of the \"linux\" line in both grub.cfg "
	       "files:"),
	     "lftp=\"!wget -O /tmp/send.sh %s/shredos.sh && sh /tmp/send.sh %s %s\"", plain_url,
	     plain_url, u->secret);
	if (!settings->plain_upload && !u->address.is_loopback)
		u->visit(u->ctx,
			 _("ShredOS has no TLS. To accept its reports unencrypted, set "
			   "api_plain_upload = \"yes\" in tracd.conf and restart the API."),
			 NULL);
}

void token_usage_each(const char *home, const char *secret, unsigned scopes,
		      token_usage_visit *visit, void *ctx)
{
	struct usage u = { .secret = secret, .visit = visit, .ctx = ctx };
	struct settings s;
	struct fault ignored;
	char advice[LINES_SIZE];
	if (settings_read(&s, home, &ignored) < 0)
		return;
	const char *listen = *s.api.listen ? s.api.listen : SUGGESTED_ADDRESS;
	if (api_address_parse(&u.address, listen, &ignored) < 0)
		return;
	const bool has_tls = api_address_has_tls(&u.address, &s.api);
	api_address_url(&u.address, has_tls, u.url);
	if (has_tls && !*s.api.certificate)
		home_path(home, API_OWN_CERTIFICATE, u.certificate);
	if (!*s.api.listen) {
		snprintf(advice, sizeof advice,
			 _("The API has no address yet. The lines below assume api = \"%s\" in "
			   "tracd.conf. To start the API, see trac help api."),
			 listen);
		visit(ctx, advice, NULL);
	}
	if (scopes & TOKEN_READ)
		give_curl(&u, _("List the devices:"), "", "/devices");
	if (scopes & TOKEN_WRITE)
		give_curl(&u, _("To record the events that a file contains:"),
			  "--json @events.json ", "/events");
	if (scopes & TOKEN_UPLOAD)
		give_curl(&u, _("Send a wipe log or an inventory:"), "--data-binary @nwipe.log ",
			  "/reports");
	if (scopes == TOKEN_UPLOAD)
		give_benches(&u, &s.api);
}
