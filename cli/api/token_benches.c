/* Prints how each bench tool uses a token. */
#include "cli/api/token_benches.h"

#include "cli/output/lang.h"
#include "cli/output/wrap.h"

/* The name under which a bench is assumed to have the certificate. */
#define CERTIFICATE "api-certificate.pem"

static void print_agent(FILE *out, const char *program, const char *certificate_option,
			const char *url, const char *secret)
{
	fprintf(out, "  %s%s \\\n    --server '%s/reports?token=%s'\n", program, certificate_option,
		url, secret);
}

/* ShredOS runs the commands of lftp= after the wipe, so a node that is off cannot prevent it. The
 * option shredos_post_wipe would: it downloads its script first. */
static void print_shredos(FILE *out, const struct api_address *address,
			  const struct api_settings *settings, const char *secret)
{
	char url[API_URL_SIZE];
	api_address_url(address, false, url);
	fprintf(out, "\n%s\n",
		_("ShredOS, at the end of the line \"linux\" in both grub.cfg files:"));
	fprintf(out, "  lftp=\"!wget -O /tmp/send.sh %s/shredos.sh && sh /tmp/send.sh %s %s\"\n",
		url, url, secret);
	if (!settings->plain_upload && !address->is_loopback)
		wrap_format(out,
			    _("ShredOS has no TLS. For that line to work, set api_plain_upload = "
			      "\"yes\" in tracd.conf and restart the API.\n"));
}

void token_benches_print(FILE *out, const struct api_address *address,
			 const struct api_settings *settings, const char *certificate,
			 const char *secret)
{
	char url[API_URL_SIZE];
	const char *glpi_option = *certificate ? " --ca-cert-file " CERTIFICATE : "";
	api_address_url(address, api_address_has_tls(address, settings), url);
	if (address->is_loopback)
		wrap_format(out,
			    _("\nOther machines cannot reach this address. For benches, set api = "
			      "\"*:8440\" in tracd.conf, and use the address of this machine.\n"));
	if (*certificate)
		fprintf(out, "\n%s\n  %s\n", _("Copy this certificate to the bench:"), certificate);
	fprintf(out, "\n%s\n", _("Inventory agents:"));
	print_agent(out, "fusioninventory-agent", glpi_option, url, secret);
	print_agent(out, "glpi-agent", glpi_option, url, secret);
	print_agent(out, "ocsinventory-agent", *certificate ? " --ca " CERTIFICATE : "", url,
		    secret);
	fprintf(out, "\n%s\n  url = %s/reports\n  token = %s\n  disable_qr = True\n",
		_("eReuse Workbench, in settings.ini:"), url, secret);
	if (*certificate)
		fprintf(out, "%s SSL_CERT_FILE=" CERTIFICATE "\n", _("Start it with"));
	print_shredos(out, address, settings, secret);
}
