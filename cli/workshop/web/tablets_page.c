/* The card of the settings that admits phones and other computers, and removes them. */
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <inttypes.h>
#include <net/if.h>
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/api/tls.h"
#include "cli/workshop/documents/qr.h"
#include "cli/workshop/web/tablets.h"
#include "cli/workshop/web/ui.h"

/* A button for each network in which this machine is. */
static void offer(struct visit *v)
{
	struct ifaddrs *all = NULL;
	char address[INET_ADDRSTRLEN] = "";
	html(v, "<p>%s</p>\n", _("Only this computer can open these pages."));
	getifaddrs(&all);
	form_begin(v, "/room", " class=\"actions\"");
	for (const struct ifaddrs *at = all; at; at = at->ifa_next) {
		const struct sockaddr_in *in = (const void *)at->ifa_addr;
		if (!(at->ifa_flags & IFF_UP) || at->ifa_flags & IFF_LOOPBACK || !in
		    || in->sin_family != AF_INET)
			continue;
		inet_ntop(AF_INET, &in->sin_addr, address, sizeof address);
		html(v, "<button name=\"listen\" value=\"%s\"" ICON("phone") ">%s (%s)</button>\n",
		     address, _("Allow phones"), address);
	}
	if (!*address)
		html(v, "<p>%s</p>\n",
		     _("To allow phones, first connect this computer to the "
		       "workshop's network."));
	html(v, "</form>\n");
	freeifaddrs(all);
}

void tablets_write_code(struct visit *v, const char *address)
{
	struct fault ignored;
	struct qr code;
	int run;
	if (qr_make(&code, address, &ignored) < 0)
		return;
	const unsigned side = code.size + 2 * QR_MARGIN;
	html(v,
	     "<svg aria-hidden=\"true\" viewBox=\"-%d -%d %u %u\">"
	     "<path fill=\"#fff\" d=\"M-9-9h99v99h-99z\"/>"
	     "<path shape-rendering=\"crispEdges\" d=\"",
	     QR_MARGIN, QR_MARGIN, side, side);
	for (int y = 0; y < (int)code.size; y++) {
		for (int x = 0; (run = qr_run(&code, &x, y)); x += run)
			html(v, "M%d %dh%dv1h-%dz", x, y, run, run);
	}
	html(v, "\"/></svg>\n");
	qr_clear(&code);
}

/* join.js replaces this element when the codes have changed. */
static void write_codes(struct visit *v)
{
	const struct tablets_codes codes = tablets_read_codes(v->web);
	html(v, "<div class=\"join\" data-join=\"%s\">\n", codes.secret);
	tablets_write_code(v, ui_text("https://%s/camera?join=%s", codes.host, codes.secret));
	html(v, "<ol>\n<li>%s</li>\n<li>%s <small>%s</small></li>\n",
	     _("Connect the phone to the workshop's Wi-Fi."),
	     _("Scan this QR code with the phone's camera."),
	     _("The code works once, within 10 minutes."));
	if (codes.cert)
		html(v, "<li>%s <small>%s</small></li>\n", _("Accept the browser's warning."),
		     _("The browser warns you because this computer uses a self-signed TLS "
		       "certificate."));
	html(v,
	     "</ol>\n<p>%s <strong>https://%s</strong> <br>%s <strong class=\"big\">%.3s %.3s</strong>"
	     "</p>\n</div>\n",
	     _("Without a camera, open"), foreign(codes.host), _("and type this code:"),
	     codes.digits, codes.digits + 3);
}

static void write_encryption(struct visit *v)
{
	const struct tls *cert = tablets_read_codes(v->web).cert;
	char print[TLS_FINGERPRINT_SIZE];
	if (cert)
		html(v, "<details><summary>%s</summary>\n<pre class=\"paste\">%s</pre></details>\n",
		     _("Fingerprint of the certificate"), tls_fingerprint(cert, print));
	else
		html(v, "<p>%s</p>\n", _("The proxy encrypts the connection."));
}

/* The list is also shown while phones are not allowed, because admissions outlive a restart. */
static void write_admitted(struct visit *v)
{
	bool has_any = false;
	for (const struct browser *p = v->web->browser; p < v->web->browser + BROWSERS_MAX; p++) {
		if (!browser_is_admitted_remote(p))
			continue;
		if (!has_any)
			html(v, "<h3>%s</h3>\n<ul class=\"rows\">\n", _("Admitted workstations"));
		has_any = true;
		ui_row_begin(v, ui_tile(UI_PLAIN, ICON("phone")), nullptr,
			     foreign(ui_worker(browser_worker(v->web, p))),
			     ui_text(_("Last used: %s"), ui_time(p->used_ms)));
		form_about(v, "/room", FORM_ONE, "remove", ui_text("%" PRId64, p->station));
		html(v, "<button>%s</button></form>\n", _("Remove this workstation"));
		ui_row_end(v);
	}
	if (has_any)
		html(v, "</ul>\n");
}

static void write_controls(struct visit *v)
{
	if (!v->web->room) {
		offer(v);
		write_admitted(v);
		return;
	}
	write_codes(v);
	write_encryption(v);
	write_admitted(v);
	html(v, "<p>%s</p>\n",
	     _("If you stop allowing phones, each of them needs a new code afterwards."));
	form_begin(v, "/room", "");
	html(v, "<button>%s</button>\n</form>\n", _("Stop allowing phones"));
}

void tablets_say(struct visit *v)
{
	html(v, "<section id=\"room\" class=\"card\">\n<header><h2>%s</h2></header>\n",
	     _("Phones and tablets"));
	if (v->who->is_here)
		write_controls(v);
	else
		html(v, "<p>%s</p>\n",
		     _("To admit or remove a phone, use the workshop's computer."));
	ui_card_end(v);
}

/* Removes one workstation, or all if `station` is "". */
static void remove_admitted(struct web *w, const char *station)
{
	for (struct browser *p = w->browser; p < w->browser + BROWSERS_MAX; p++) {
		if (*p->cookie && !p->is_here
		    && (!*station || p->station == strtoll(station, nullptr, 10)))
			browser_remove(w, p);
	}
}

int tablets_page(struct visit *v, struct fault *f)
{
	const char *listen = visit_arg(v, "listen"), *removed = visit_arg(v, "remove");
	if (!v->who->is_here)
		return fault_set(f, FAULT_REFUSED,
				 "access to this application from phones and tablets can be turned "
				 "on or off only on the workshop's computer");
	if (!strcmp(v->rest, "codes")) {
		if (v->web->room)
			write_codes(v);
		return 0;
	}
	if (v->is_post && *listen) {
		if (tablets_open(v->web, listen, nullptr, f) < 0)
			return -1;
	} else if (v->is_post) {
		remove_admitted(v->web, removed);
		if (!*removed)
			tablets_close(v->web);
	}
	return visit_go(v, "/node#room");
}
