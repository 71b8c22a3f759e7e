/* Phones and tablets: how they reach trac web, and the codes that let them in. */
#include "cli/workshop/web/tablets.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include <event2/buffer.h>
#include <event2/event.h>
#include <event2/http.h>
#include <event2/keyvalq_struct.h>

#include "cli/core/output/clock.h"
#include "cli/workshop/api/tls.h"
#include "cli/workshop/web/ui.h"
#include "daemon/common/random.h"
#include "store/files/folder.h"
#include "store/home/address.h"

#define ROOM_PORT 8443
#define WRONG_MAX 5
#define WRONG_MS (10 * 60000)
#define PAIR_DIGITS 6
/* Each address may type 5 wrong codes in 10 minutes. All of these together would hit one
 * of a million codes in three weeks. */
#define GUESSERS_MAX 64

/* The QR code is replaced after this time. It works for twice as long, so that one that was just
 * scanned survives the phone's warning about the certificate. */
#define INVITATION_MS (5 * 60000)

/* The secret in a QR code. */
struct invitation {
	char secret[WEB_SECRET + 1];   /* "": none */
	int64_t made_ms;               /* real time, which also passes in standby */
};

/* An address from which wrong codes came. */
struct guesser {
	char address[46];
	unsigned wrong;                /* since since_ms */
	int64_t since_ms;              /* steady clock */
};

struct tablets {
	char host[300];                /* "192.168.1.10:8443" as browsers name it */
	struct door door;              /* not open: a proxy is in front */
	char code[PAIR_DIGITS + 1];    /* one that lets one browser in */
	struct invitation shown, before;
	struct guesser guesser[GUESSERS_MAX];
};

static void invitation_make(struct invitation *i)
{
	uint8_t random[WEB_SECRET / 2];
	random_bytes(random, sizeof random);
	hex_write(i->secret, random, sizeof random);
	i->made_ms = clock_now_ms();
}

static bool is_younger(const struct invitation *i, int64_t ms)
{
	const int64_t age_ms = clock_now_ms() - i->made_ms;
	return *i->secret && age_ms >= 0 && age_ms < ms;
}

static bool is_invited(const struct invitation *i, const char *secret)
{
	return is_younger(i, 2 * INVITATION_MS) && !strcmp(i->secret, secret);
}

/* Replaces the digits and the QR code. */
static void code_make(struct tablets *room)
{
	uint32_t number;
	invitation_make(&room->shown);
	*room->before.secret = '\0';
	random_bytes(&number, sizeof number);
	snprintf(room->code, sizeof room->code, "%06u", number % 1000000);
}

/* --- opening --- */

static struct tls *open_certificate(const char *folder, const char *address, struct fault *f)
{
	char path[PATH_MAX + 16];
	snprintf(path, sizeof path, "%s/web.pem", folder);
	/* Tablets refuse certificates that are valid for longer than 825 days. */
	const struct tls_own own = { path, "trac web", (const char *[]){ address, NULL }, 800 };
	return tls_open_own(&own, f);
}

/* Where the certificate is kept: the runtime folder is emptied when the person logs out. */
static int keep_folder(char out[PATH_MAX], struct fault *f)
{
	const char *data = getenv("XDG_DATA_HOME"), *home = getenv("HOME");
	char above[PATH_MAX / 2];
	if (data && *data) {
		snprintf(above, sizeof above, "%s", data);
	} else {
		snprintf(above, sizeof above, "%s/.local", home ? home : "");
		mkdir(above, 0700);            /* folder_open() says what is wrong */
		snprintf(above, sizeof above, "%s/.local/share", home ? home : "");
		mkdir(above, 0700);
	}
	int fd = folder_open(above, "trac-web", f);
	if (fd < 0)
		return -1;
	close(fd);
	snprintf(out, PATH_MAX, "%s/trac-web", above);
	return 0;
}

/* Takes "192.168.1.10" and "192.168.1.10:9000". */
static int read_listen(const char *typed, char address[INET_ADDRSTRLEN], uint16_t *port,
		       struct fault *f)
{
	struct in_addr ignored;
	char with_port[2 * ADDRESS_MAX], whole[ADDRESS_MAX + 1] = ":0";
	snprintf(with_port, sizeof with_port, "%s:%d", typed, ROOM_PORT);
	if (!address_read(typed, ADDRESS_HTTP, whole))
		address_read(with_port, ADDRESS_HTTP, whole);
	const size_t size = strcspn(whole, ":");
	const unsigned long n = strtoul(whole + size + 1, NULL, 10);
	snprintf(address, INET_ADDRSTRLEN, "%.*s", (int)size, whole);
	if (size >= INET_ADDRSTRLEN || inet_pton(AF_INET, address, &ignored) != 1 || !n ||
	    !strcmp(address, "0.0.0.0"))
		return fault_set(f, FAULT_USAGE, "--listen needs this computer's address on the "
						 "local network, such as 192.168.1.10 (see ip "
						 "address), not %s", typed);
	*port = (uint16_t)n;
	return 0;
}

static int proxy_at(struct tablets *room, const char *typed, struct fault *f)
{
	const char *host = typed + strlen("https://");
	size_t size = strncmp(typed, "https://", 8) ? 0 : strcspn(host, "/");
	if (!size || size >= sizeof room->host || host[size + (host[size] == '/')])
		return fault_set(f, FAULT_USAGE, "--proxy needs the address that browsers use, "
						 "such as https://atelier.example, not %s", typed);
	snprintf(room->host, sizeof room->host, "%.*s", (int)size, host);
	return 0;
}

/* Whether tablets come in there already. */
static bool is_open(const struct tablets *room, const char *listen, const char *proxy)
{
	const char *host = proxy ? proxy + strlen("https://") : listen;
	const size_t size = strcspn(host, "/");
	return room && !room->door.server == !!proxy && !strncmp(room->host, host, size) &&
	       (!room->host[size] || room->host[size] == ':');
}

static int refuse_listen_with_proxy(struct fault *f)
{
	return fault_set(f, FAULT_USAGE, "use either --listen or --proxy: behind a proxy, phones "
					 "and tablets connect through the proxy");
}

int tablets_open(struct web *w, const char *listen, const char *proxy, struct fault *f)
{
	char folder[PATH_MAX], address[INET_ADDRSTRLEN] = "";
	uint16_t port = 0;
	if (!listen && !proxy)
		return 0;
	if (listen && proxy)
		return refuse_listen_with_proxy(f);
	if (is_open(w->room, listen, proxy))
		return 0;
	tablets_close(w);
	struct tablets *room = w->room = calloc(1, sizeof *room);
	code_make(room);
	if (proxy && proxy_at(room, proxy, f) == 0)
		return 0;
	if (listen && read_listen(listen, address, &port, f) == 0 && keep_folder(folder, f) == 0)
		room->door.cert = open_certificate(folder, address, f);
	if (room->door.cert && door_open(&room->door, w, address, &port, f) == 0) {
		snprintf(room->host, sizeof room->host, "%s:%u", address, port);
		return 0;
	}
	tablets_close(w);
	return -1;
}

void tablets_close(struct web *w)
{
	if (!w->room)
		return;
	door_close(&w->room->door);
	free(w->room);
	w->room = NULL;
}

void tablets_sweep(struct web *w)
{
	if (!w->room)
		return;
	guests_sweep(&w->room->door.guests);
	if (!is_younger(&w->room->shown, INVITATION_MS)) {
		w->room->before = w->room->shown;
		invitation_make(&w->room->shown);
	}
}

bool tablets_has_proxy(const struct web *w)
{
	return w->room && !w->room->door.server;
}

bool tablets_is_host(const struct web *w, const char *host)
{
	return w->room && !strcasecmp(host, w->room->host);
}

struct tablets_codes tablets_read_codes(const struct web *w)
{
	const struct tablets *room = w->room;
	return (struct tablets_codes){ room->host, room->code, room->shown.secret,
				       room->door.cert };
}

/* --- letting in --- */

/* Where the browser is. A proxy appends the address that it sees to a list that it may have got. */
static void address_of(const struct web *w, struct evhttp_request *r, char out[46])
{
	const char *list = evhttp_find_header(evhttp_request_get_input_headers(r),
					      "X-Forwarded-For");
	char *peer = NULL;
	uint16_t port;
	evhttp_connection_get_peer(evhttp_request_get_connection(r), &peer, &port);
	const char *last = list ? strrchr(list, ',') : NULL;
	const char *at = !tablets_has_proxy(w) || !list ? peer : last ? last + 1 : list;
	snprintf(out, 46, "%s", at ? at + strspn(at, " ") : "");
}

/* The place of that address, which may be a new one; NULL: all are taken. */
static struct guesser *guesser_at(struct tablets *room, const char *address)
{
	struct guesser *free_one = NULL;
	for (unsigned i = 0; i < GUESSERS_MAX; i++) {
		struct guesser *g = &room->guesser[i];
		if (g->wrong && clock_steady_ms() - g->since_ms > WRONG_MS)
			g->wrong = 0;
		if (g->wrong && !strcmp(g->address, address))
			return g;
		if (!g->wrong)
			free_one = g;
	}
	if (free_one)
		snprintf(free_one->address, sizeof free_one->address, "%s", address);
	return free_one;
}

enum guess { GUESS_NONE, GUESS_RIGHT, GUESS_WRONG, GUESS_TOO_MANY };

static enum guess guess_take(struct tablets *room, const char *address, const char *typed,
			     const char *secret)
{
	char digits[PAIR_DIGITS + 1];
	size_t used = 0;
	struct guesser *g = guesser_at(room, address);
	if (!g || g->wrong >= WRONG_MAX)
		return GUESS_TOO_MANY;
	for (; *typed && used < PAIR_DIGITS; typed++) {
		if (*typed >= '0' && *typed <= '9')
			digits[used++] = *typed;
	}
	digits[used] = '\0';
	if (!strcmp(digits, room->code) || is_invited(&room->shown, secret)
	    || is_invited(&room->before, secret))
		return GUESS_RIGHT;
	if (g->wrong++ == 0)
		g->since_ms = clock_steady_ms();
	return g->wrong >= WRONG_MAX ? GUESS_TOO_MANY : GUESS_WRONG;
}

static void ask_code(struct visit *v, enum guess guess)
{
	frame_titled(v, _("Enter the code"));
	if (guess != GUESS_NONE)
		ui_note(v, UI_WARN, "", guess == GUESS_TOO_MANY
			? _("Too many wrong codes. Wait 10 minutes.") : *visit_arg(v, "join")
			? _("This QR code has expired or was already used. Scan the QR code that "
			    "the workshop's computer shows now.")
			: _("Wrong code. Type the code that the workshop's computer shows now."));
	form_begin(v, "/", " class=\"card\"");
	html(v, "<p>%s</p>\n", _("On the workshop's computer, open Settings. Scan the QR code there, or "
				"type its digits here."));
	html(v, "<label>%s <input name=\"code\" inputmode=\"numeric\" autocomplete=\"off\" "
		"maxlength=\"9\" autofocus required></label>\n"
		"<button class=\"primary\">%s</button>\n</form>\n", _("6-digit code"),
			_("Continue"));
	frame_end(v);
}

/* Camera applications fetch an address for a preview, so only a button uses the secret up. */
static void ask_join(struct visit *v)
{
	frame_titled(v, _("Connect this phone"));
	form_about(v, "/", " class=\"card\"", "join", visit_arg(v, "join"));
	html(v, "<p>%s</p>\n<button class=\"primary\">%s</button>\n</form>\n",
		_("Once connected, the phone can scan labels, take photos and show the workshop's "
		  "pages."),
		_("Connect this phone"));
	frame_end(v);
}

void tablets_answer(struct web *w, struct evhttp_request *r)
{
	struct browser nobody = { .french = browser_is_french(w, r) };
	enum guess guess = GUESS_NONE;
	struct fault f = { 0 };
	char address[46];
	struct visit v;
	visit_begin(&v, w, &nobody);
	if (visit_read(&v, r, evhttp_request_get_evhttp_uri(r), &f) == 0) {
		address_of(w, r, address);
		const char *secret = visit_arg(&v, "join");
		if (v.is_post && (*secret || fields_value(&v.args, "code")))
			guess = guess_take(w->room, address, visit_arg(&v, "code"), secret);
		/* A bench takes any 2xx to mean that its report is stored. */
		if (v.is_post && guess == GUESS_NONE)
			v.status = 403;
		if (guess == GUESS_RIGHT && *secret)
			evhttp_add_header(evhttp_request_get_output_headers(r), "Location",
					  "/camera");
		else if (*secret && !v.is_post)
			ask_join(&v);
		else if (guess != GUESS_RIGHT)
			ask_code(&v, guess);
	}
	if (guess == GUESS_RIGHT) {
		code_make(w->room);
		browser_let_in(w, r, false);
	} else {
		answer_send(r, &v, &f);
	}
	visit_end(&v);
}

/* --- trac web --listen while the pages run: asks their server to let tablets in --- */

struct reply {
	int status;                    /* 0: none came */
	char words[FAULT_TEXT_MAX];
};

static void on_reply(struct evhttp_request *r, void *arg)
{
	struct reply *reply = arg;
	if (!r)
		return;
	struct evbuffer *body = evhttp_request_get_input_buffer(r);
	const int size = evbuffer_remove(body, reply->words, sizeof reply->words - 1);
	reply->words[size > 0 ? size : 0] = '\0';
	reply->status = evhttp_request_get_response_code(r);
}

int tablets_call(const struct web *w, const char *listen, const char *proxy, struct fault *f)
{
	struct reply reply = { 0 };
	struct evhttp_connection *c = NULL;
	char path[1024], ticket[128], host[32];
	if (!listen && !proxy)
		return 0;
	if (listen && proxy)
		return refuse_listen_with_proxy(f);
	if (ticket_make(w, ticket, f) < 0)     /* it shows that this person asks */
		return -1;
	snprintf(path, sizeof path, "/?call=%s&%s=%s", strrchr(ticket, '=') + 1, proxy ? "proxy" : "listen",
		 coded(proxy ? proxy : listen));
	struct event_base *base = event_base_new();
	if (base)
		c = evhttp_connection_base_new(base, NULL, "127.0.0.1", w->port);
	struct evhttp_request *r = c ? evhttp_request_new(on_reply, &reply) : NULL;
	snprintf(host, sizeof host, "127.0.0.1:%u", w->port);
	if (r && evhttp_add_header(evhttp_request_get_output_headers(r), "Host", host) == 0 &&
	    /* or the loop would wait until the idle connection times out */
	    evhttp_add_header(evhttp_request_get_output_headers(r), "Connection", "close") == 0 &&
	    evhttp_make_request(c, r, EVHTTP_REQ_POST, path) == 0)
		event_base_dispatch(base);
	if (c)
		evhttp_connection_free(c);
	if (base)
		event_base_free(base);
	if (reply.status == HTTP_OK)
		return 0;
	if (*reply.words)
		return fault_set(f, FAULT_BUSY, "%s", reply.words);
	return fault_set(f, FAULT_BUSY, "trac web is already running, but does not answer. Stop "
					"it, and start it again");
}

void tablets_called(struct web *w, struct evhttp_request *r)
{
	const char *query = evhttp_uri_get_query(evhttp_request_get_evhttp_uri(r));
	struct evbuffer *body = evbuffer_new();
	struct evkeyvalq all = { 0 };
	char words[FAULT_TEXT_MAX];
	struct fault f;
	int rc = evhttp_parse_query_str(query, &all);
	const char *ticket = rc == 0 ? evhttp_find_header(&all, "call") : NULL;
	if (!ticket || !ticket_use(w, ticket))
		rc = fault_set(&f, FAULT_REFUSED, "request refused: only the user who started trac "
						  "web can allow phones and tablets");
	else
		rc = tablets_open(w, evhttp_find_header(&all, "listen"),
				  evhttp_find_header(&all, "proxy"), &f);
	if (rc < 0)
		evbuffer_add_printf(body, "%s", lang_fault(&f, words));
	evhttp_send_reply(r, rc < 0 ? HTTP_BADREQUEST : HTTP_OK, NULL, body);
	evhttp_clear_headers(&all);
	evbuffer_free(body);
}
