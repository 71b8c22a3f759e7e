/* Browsers that were let in, and how they are known again. */
#include "cli/workshop/web/web.h"

#include <string.h>
#include <strings.h>

#include <event2/http.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/workshop/web/tablets.h"
#include "proto/base/character.h"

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

/* --- after a kill --- */

static int browsers_path(const struct web *w, char out[PATH_MAX])
{
	return snprintf(out, PATH_MAX, "%s/people", w->folder) < PATH_MAX ? 0 : -1;
}

void browsers_keep(const struct web *w)
{
	char path[PATH_MAX];
	struct fault ignored;                  /* they are let in again from the menu */
	struct buffer text;
	buffer_init(&text, BROWSERS_MAX * 100);
	for (unsigned i = 0; i < BROWSERS_MAX; i++) {
		const struct browser *p = &w->browser[i];
		if (*p->cookie)
			write_format(&text, "%s %s %d %d %s\n", p->cookie, p->form, p->french, p->is_here,
				     p->name);
	}
	const struct span all = { text.data, text.used };
	if (browsers_path(w, path) == 0)
		file_write(path, all, 0600, FILE_REPLACE, &ignored);
	buffer_clear(&text);
}

void browsers_recall(struct web *w)
{
	char path[PATH_MAX];
	int french, is_here;
	FILE *in = browsers_path(w, path) == 0 ? fopen(path, "re") : NULL;
	for (unsigned i = 0; in && i < BROWSERS_MAX; i++) {
		struct browser *p = &w->browser[i];
		if (fscanf(in, "%32s %32s %d %d%*1[ ]", p->cookie, p->form, &french, &is_here) != 4) {
			*p = (struct browser){ .seen_ms = 0 };
			break;
		}
		if (fscanf(in, "%40[^\n]", p->name) != 1)
			p->name[0] = '\0';
		p->french = french;
		p->is_here = is_here;
		p->has_left = true;
	}
	if (in)
		fclose(in);
}

/* --- who comes, and goes --- */

const char *visit_who(const struct visit *v)
{
	static char out[WHO_MAX + 1];
	if (*v->who->name)
		return v->who->name;
	/* French and English: trays and acts are found by it whatever language the page has */
	snprintf(out, sizeof out, WHO_UNNAMED "%u", (unsigned)(v->who - v->web->browser) + 1);
	return out;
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

struct browser *browser_known(struct web *w, struct evhttp_request *r)
{
	const char *all = evhttp_find_header(evhttp_request_get_input_headers(r), "Cookie");
	char name[24];
	cookie_name(w, name);
	const char *at = all ? strstr(all, name) : NULL;
	for (unsigned i = 0; at && i < BROWSERS_MAX; i++) {
		struct browser *p = &w->browser[i];
		if (*p->cookie && !strncmp(at + strlen(name), p->cookie, WEB_SECRET)) {
			p->seen_ms = w->seen_ms = clock_steady_ms();
			p->has_left = false;
			return p;
		}
	}
	return NULL;
}

void browser_leave(struct web *w, struct browser *p)
{
	*p = (struct browser){ .seen_ms = 0 };
	browsers_keep(w);
	w->was_closed = true;
	web_end_if_alone(w);
}

bool browser_is_here(const struct browser *p)
{
	return *p->cookie && !p->has_left && clock_steady_ms() - p->seen_ms < ALONE_MS;
}

void browser_let_in(struct web *w, struct evhttp_request *r, bool is_here)
{
	struct evkeyvalq *out = evhttp_request_get_output_headers(r);
	struct browser *p = w->browser;
	char name[24], cookie[160];
	/* a free place, or that of who was away for longest */
	for (unsigned i = 1; i < BROWSERS_MAX && *p->cookie; i++) {
		if (!*w->browser[i].cookie || w->browser[i].seen_ms < p->seen_ms)
			p = &w->browser[i];
	}
	*p = (struct browser){ .french = browser_is_french(w, r), .is_here = is_here,
			      .seen_ms = clock_steady_ms() };
	secret_make(p->cookie);
	secret_make(p->form);
	browsers_keep(w);
	cookie_name(w, name);
	/* it outlives the browser, so that what was scanned is there when it is opened again */
	snprintf(cookie, sizeof cookie, "%s%s; Path=/; HttpOnly; SameSite=Strict; Max-Age=604800%s",
		 name, p->cookie, is_here ? "" : "; Secure");
	evhttp_add_header(out, "Set-Cookie", cookie);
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
