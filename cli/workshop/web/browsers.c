/* Browsers that were let in, and how they are known again. */
#include "cli/workshop/web/web.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <event2/http.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/workshop/web/tablets.h"
#include "daemon/common/random.h"
#include "proto/base/character.h"
#include "proto/calendar/civil.h"

static void secret_make(char out[WEB_SECRET + 1])
{
	uint8_t bytes[WEB_SECRET / 2];
	random_bytes(bytes, sizeof bytes);
	hex_write(out, bytes, sizeof bytes);
}

bool browser_is_french(const struct web *w, struct evhttp_request *r)
{
	const char *wanted = evhttp_find_header(evhttp_request_get_input_headers(r),
						"Accept-Language");
	if (wanted && !strncasecmp(wanted, "fr", 2))
		return true;
	return wanted && !strncasecmp(wanted, "en", 2) ? false : w->c->french;
}

/* A clock that was set back must not prolong an admission. */
static bool is_admitted(const struct browser *p)
{
	return *p->cookie && llabs(clock_now_ms() - p->used_ms) < ADMISSION_DAYS * DAY_MS;
}

bool browser_is_admitted_remote(const struct browser *p)
{
	return is_admitted(p) && !p->is_here;
}

/* --- after a restart --- */

#define ADMISSIONS "workstations"
/* Up to 2.0.0, this file had admissions that could not be ended. */
#define OLD_ADMISSIONS "people"

/* If the file cannot be written, it is removed, because it may still admit a removed browser. */
void browsers_keep(const struct web *w)
{
	char path[PATH_MAX];
	struct buffer text = { .max = SIZE_MAX };
	if (!home_path(w->folder, ADMISSIONS, path))
		return;
	for (unsigned i = 0; i < BROWSERS_MAX; i++) {
		const struct browser *p = &w->browser[i];
		if (is_admitted(p))
			write_format(&text, "%u %s %s %" PRId64 " %" PRId64 " %d %d %s\n", i,
				     p->cookie, p->form, p->station, p->used_ms, p->french,
				     p->is_here, p->name);
	}
	const struct span all = { text.data, text.used };
	if (file_write(path, all, 0600, FILE_REPLACE, &(struct fault){}) < 0)
		unlink(path);
	buffer_clear(&text);
}

void browsers_recall(struct web *w)
{
	char path[PATH_MAX], line[256];
	if (home_path(w->folder, OLD_ADMISSIONS, path))
		unlink(path);
	FILE *in = home_path(w->folder, ADMISSIONS, path) ? fopen(path, "re") : NULL;
	if (!in)
		return;
	while (fgets(line, sizeof line, in)) {
		struct browser p = { .has_left = true };
		unsigned i;
		int french, is_here;
		if (sscanf(line, "%u %32s %32s %" SCNd64 " %" SCNd64 " %d %d%*1[ ]%40[^\n]", &i,
			   p.cookie, p.form, &p.station, &p.used_ms, &french, &is_here, p.name) < 7
		    || i >= BROWSERS_MAX || !is_admitted(&p))
			continue;
		p.french = french;
		p.is_here = is_here;
		w->browser[i] = p;
	}
	fclose(in);
}

/* --- who comes, and goes --- */

const char *browser_worker(const struct web *w, const struct browser *p)
{
	static char out[WHO_MAX + 1];
	if (*p->name)
		return p->name;
	/* French and English: acts are found by it whatever language the page has */
	snprintf(out, sizeof out, WHO_UNNAMED "%u", (unsigned)(p - w->browser) + 1);
	return out;
}

const char *visit_who(const struct visit *v)
{
	return browser_worker(v->web, v->who);
}

struct tray_owner visit_tray_owner(const struct visit *v)
{
	struct tray_owner owner = { .station = v->who->station };
	snprintf(owner.name, sizeof owner.name, "%s", visit_who(v));
	return owner;
}

void browser_rename(struct visit *v, const char *name)
{
	size_t size = strcspn(name, "\t\r\n");         /* of one line: files have it */
	if (size > WHO_MAX)
		size = character_boundary(name, WHO_MAX);
	snprintf(v->who->name, WHO_MAX + 1, "%.*s", (int)size, name);
	if (!size)
		snprintf(v->who->name, WHO_MAX + 1, "%s", visit_who(v));
	browsers_keep(v->web);
}

/* Cookies belong to a host, not to a port, so the name has the port. */
static void cookie_name(const struct web *w, char out[24])
{
	snprintf(out, 24, "trac%u=", w->port);
}

/* This cookie admits nobody. It gives a browser its tray back when it is admitted again. */
#define STATION_COOKIE "trac-station="

/* Returns the text that follows the name of a cookie, or "". */
static const char *cookie_read(struct evhttp_request *r, const char *name)
{
	const char *all = evhttp_find_header(evhttp_request_get_input_headers(r), "Cookie");
	const char *at = all ? strstr(all, name) : NULL;
	return at ? at + strlen(name) : "";
}

/* The cookies outlive the browser, so that what was scanned is there when it is opened again. */
static void cookies_send(const struct web *w, const struct browser *p, struct evhttp_request *r)
{
	struct evkeyvalq *out = evhttp_request_get_output_headers(r);
	char name[24], terms[80], cookie[160];
	cookie_name(w, name);
	snprintf(terms, sizeof terms, "Path=/; HttpOnly; SameSite=Strict; Max-Age=%d%s",
		 (int)(ADMISSION_DAYS * DAY_MS / 1000), p->is_here ? "" : "; Secure");
	snprintf(cookie, sizeof cookie, "%s%s; %s", name, p->cookie, terms);
	evhttp_add_header(out, "Set-Cookie", cookie);
	snprintf(cookie, sizeof cookie, STATION_COOKIE "%" PRId64 "; %s", p->station, terms);
	evhttp_add_header(out, "Set-Cookie", cookie);
}

/* The first request of each day prolongs the admission, in the file and in the browser. */
static void note_use(struct web *w, struct browser *p, struct evhttp_request *r)
{
	const int64_t last_day = p->used_ms / DAY_MS;
	p->used_ms = clock_now_ms();
	p->seen_ms = w->seen_ms = clock_steady_ms();
	p->has_left = false;
	if (p->used_ms / DAY_MS == last_day)
		return;
	browsers_keep(w);
	cookies_send(w, p, r);
}

struct browser *browser_known(struct web *w, struct evhttp_request *r)
{
	char name[24];
	cookie_name(w, name);
	const char *cookie = cookie_read(r, name);
	for (struct browser *p = w->browser; p < w->browser + BROWSERS_MAX; p++) {
		if (is_admitted(p) && !strncmp(cookie, p->cookie, WEB_SECRET)) {
			note_use(w, p, r);
			return p;
		}
	}
	return NULL;
}

void browser_remove(struct web *w, struct browser *p)
{
	*p = (struct browser){};
	browsers_keep(w);
}

void browser_leave(struct web *w, struct browser *p)
{
	browser_remove(w, p);
	w->was_closed = true;
	web_end_if_alone(w);
}

bool browser_is_here(const struct browser *p)
{
	return *p->cookie && !p->has_left && clock_steady_ms() - p->seen_ms < ALONE_MS;
}

/* Returns the workstation that a browser had before, or a new one. */
static int64_t read_station(struct evhttp_request *r)
{
	int64_t station = strtoll(cookie_read(r, STATION_COOKIE), NULL, 10);
	while (station <= 0)
		random_bytes(&station, sizeof station);
	return station;
}

/* A workstation has one admission. A new one takes a free place, or that which was used least
 * recently. */
static struct browser *choose_place(struct web *w, int64_t station)
{
	struct browser *oldest = w->browser;
	for (struct browser *p = w->browser; p < w->browser + BROWSERS_MAX; p++) {
		if (p->station == station)
			return p;
		if (p->used_ms < oldest->used_ms)
			oldest = p;
	}
	return oldest;
}

void browser_let_in(struct web *w, struct evhttp_request *r, bool is_here)
{
	struct evkeyvalq *out = evhttp_request_get_output_headers(r);
	const int64_t station = read_station(r);
	struct browser *p = choose_place(w, station);
	*p = (struct browser){ .french = browser_is_french(w, r), .is_here = is_here,
			       .station = station, .used_ms = clock_now_ms(),
			       .seen_ms = clock_steady_ms() };
	secret_make(p->cookie);
	secret_make(p->form);
	browsers_keep(w);
	cookies_send(w, p, r);
	if (!evhttp_find_header(out, "Location"))      /* the caller may have chosen a page */
		evhttp_add_header(out, "Location", "/");
	evhttp_send_reply(r, 303, NULL, NULL);
}

bool host_is_ours(const struct web *w, const char *host)
{
	char ip[32], name[32];
	snprintf(ip, sizeof ip, "127.0.0.1:%u", w->port);
	snprintf(name, sizeof name, "localhost:%u", w->port);
	return !strcmp(host, ip) || !strcmp(host, name) || tablets_is_host(w, host);
}

/* Whether the request comes from a page of ours: a browser names the site of a form. */
bool origin_is_ours(const struct web *w, struct evhttp_request *r)
{
	const char *origin = evhttp_find_header(evhttp_request_get_input_headers(r), "Origin");
	if (!origin)
		return true;
	if (!strncmp(origin, "https://", 8))
		return tablets_is_host(w, origin + 8);
	return !strncmp(origin, "http://", 7) && host_is_ours(w, origin + 7);
}
