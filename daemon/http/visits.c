/*
 * The public pages. Each is made here from facts that tracd tells. One question at a time is with
 * tracd, and after an answer it is left alone for three times as long as that took: however many
 * visitors there are, the pages take a quarter of its time at most. Figures are kept and shown for
 * a while. A hub with 4 million events collects them in a tenth of a second, so once somebody has
 * asked for them they are renewed before they are too old, and nobody waits for new ones.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <event2/event.h>
#include <event2/http.h>

#include "daemon/common/clock.h"
#include "daemon/http/http.h"
#include "daemon/pages/directory.h"
#include "daemon/pages/gift.h"
#include "daemon/pages/pages.h"
#include "proto/base/hashtable.h"

#define VISITS_MAX 64
#define ASK_MAX (sizeof FACTS_DEVICE + TEXT_MAX)
#define REST 3                     /* times the duration of an answer */
/* Younger figures are not asked for again; nor are those that took long, for 100 times as long. */
#define FRESH_MS 10000
#define FRESH_TIMES 100
#define STALE_MS 600000            /* older ones are not shown */
#define RENEW_S 200                /* two renewals may be left out when tracd is busy */

/* A request that waits for facts. */
struct waiting {
	struct visits *all;
	struct evhttp_request *request;  /* owned by evhttp; NULL: the slot is free */
	struct event *patience;
	uint32_t number;               /* in the order of arrival */
	char ask[ASK_MAX];             /* as facts.h has it */
};

/* The facts of a gift are kept FRESH_TIMES as long as they took to compute, up to this limit. */
#define GIFT_KEPT_MS 60000
#define GIFTS_KEPT 16

struct kept_gift {
	char ask[ASK_MAX];
	int64_t until_ms;
	struct facts_gift facts;
};

struct visits {
	struct http *http;             /* borrowed */
	struct waiting waiting[VISITS_MAX];
	uint32_t last;
	/* the question that is with tracd */
	bool is_asked;
	uint32_t id;
	char ask[ASK_MAX];
	int64_t asked_ms;
	struct event *rest;            /* pending: tracd is left alone */
	struct event *renew;           /* of the figures; pending: they were asked for once */
	struct kept_gift gift[GIFTS_KEPT];
	struct facts_figures figures;
	int64_t figures_ms;            /* when they came; 0: there are none */
	int64_t fresh_ms;              /* for how long they are */
};

/* --- waiting for facts --- */

static void refuse_busy(const struct visits *v, struct evhttp_request *r)
{
	evhttp_add_header(evhttp_request_get_output_headers(r), "Retry-After", "5");
	show_refusal(v->http, r, 503, "Le service est occupé ou vient de démarrer\u00a0: réessayez dans un "
		     "instant.", "tracd does not answer: it is busy or starting. Try again");
}

static struct evhttp_request *waiting_end(struct waiting *w)
{
	struct evhttp_request *r = w->request;
	struct evhttp_connection *c = evhttp_request_get_connection(r);
	if (c)
		evhttp_connection_set_closecb(c, NULL, NULL);
	event_del(w->patience);
	w->request = NULL;
	return r;
}

static void on_left(struct evhttp_connection *c, void *arg)
{
	struct waiting *w = arg;
	(void)c;
	event_del(w->patience);
	w->request = NULL;
}

static void on_impatient(evutil_socket_t none, short what, void *arg)
{
	struct waiting *w = arg;
	(void)none;
	(void)what;
	refuse_busy(w->all, waiting_end(w));
}

/* The request that has waited longest; NULL: none waits. */
static struct waiting *oldest(struct visits *v)
{
	struct waiting *found = NULL;
	for (unsigned i = 0; i < VISITS_MAX; i++) {
		struct waiting *w = &v->waiting[i];
		if (w->request && (!found || (int32_t)(w->number - found->number) < 0))
			found = w;
	}
	return found;
}

static void visits_ask(struct visits *v, const char *what)
{
	struct http *h = v->http;
	struct buffer b;
	if (v->is_asked || event_pending(v->rest, EV_TIMEOUT, NULL))
		return;
	buffer_init(&b, ASK_MAX + 16);
	write_u8(&b, IPC_HTTP_ASK);
	write_u32(&b, ++h->turn);
	write_text(&b, what);
	write_u32(&b, 0);
	if (!b.failed && channel_send(h->channel, (struct span){ b.data, b.used }) == 0) {
		memmove(v->ask, what, strlen(what) + 1);
		v->is_asked = true;
		v->id = h->turn;
		v->asked_ms = clock_mono_ms();
	}
	buffer_clear(&b);
}

static void ask_next(struct visits *v)
{
	const struct waiting *w = oldest(v);
	if (w)
		visits_ask(v, w->ask);
}

static void on_rested(evutil_socket_t none, short what, void *arg)
{
	(void)none;
	(void)what;
	ask_next(arg);
}

static void on_renew(evutil_socket_t none, short what, void *arg)
{
	(void)none;
	(void)what;
	visits_ask(arg, FACTS_FIGURES);
}

static void rest(struct visits *v)
{
	const int64_t took = clock_mono_ms() - v->asked_ms;
	const struct timeval time = { took * REST / 1000, took * REST % 1000 * 1000 };
	if (took > 0)
		event_add(v->rest, &time);
}

static void wait_for(struct visits *v, struct evhttp_request *r, const char *start,
		     const char *code)
{
	static const struct timeval patience = { ANSWER_S, 0 };
	struct waiting *w = NULL;
	for (unsigned i = 0; i < VISITS_MAX && !w; i++) {
		if (!v->waiting[i].request)
			w = &v->waiting[i];
	}
	if (!w) {
		refuse_busy(v, r);
		return;
	}
	w->request = r;
	w->number = ++v->last;
	strncat(strncpy(w->ask, start, sizeof w->ask - 1), code, TEXT_MAX);
	event_add(w->patience, &patience);
	evhttp_connection_set_closecb(evhttp_request_get_connection(r), on_left, w);
	ask_next(v);
}

/* --- answers of tracd --- */

static void take_figures(struct visits *v, const struct answer *a)
{
	static const struct timeval time = { RENEW_S, 0 };
	struct facts_figures new;
	if (a->status != 200 || facts_figures_read(a->body, &new) < 0)
		return;
	if (!event_pending(v->renew, EV_TIMEOUT, NULL))
		event_add(v->renew, &time);
	facts_figures_clear(&v->figures);
	v->figures = new;
	v->figures_ms = clock_mono_ms();
	v->fresh_ms = (v->figures_ms - v->asked_ms) * FRESH_TIMES;
	if (v->fresh_ms < FRESH_MS)
		v->fresh_ms = FRESH_MS;
}

static const struct facts_figures *current_figures(const struct visits *v)
{
	return v->figures_ms && clock_mono_ms() - v->figures_ms <= STALE_MS ? &v->figures : NULL;
}

static void serve_gift(struct visits *v, struct evhttp_request *r, struct span bytes)
{
	const int64_t now_ms = clock_mono_ms(), kept_ms = (now_ms - v->asked_ms) * FRESH_TIMES;
	struct kept_gift new;
	if (facts_gift_read(bytes, &new.facts) < 0) {
		refuse_busy(v, r);
		return;
	}
	memcpy(new.ask, v->ask, sizeof new.ask);
	new.until_ms = now_ms + (kept_ms < GIFT_KEPT_MS ? kept_ms : GIFT_KEPT_MS);
	if (new.facts.state != GIFT_UNKNOWN)
		v->gift[hash_text(v->ask + strlen(FACTS_GIFT)) % GIFTS_KEPT] = new;
	show_gift(v->http, r, &new.facts, current_figures(v));
}

static void serve(struct visits *v, struct evhttp_request *r, const struct answer *a)
{
	const bool is_figures = !strcmp(v->ask, FACTS_FIGURES);
	if (a->status != 200 || (is_figures && !v->figures_ms))
		refuse_busy(v, r);
	else if (is_figures)
		show_figures(v->http, r, &v->figures);
	else if (!strcmp(v->ask, FACTS_DATA))
		show_data(v->http, r, a->body);
	else if (!strcmp(v->ask, FACTS_DIRECTORY))
		show_directory(v->http, r, a->body);
	else if (!strncmp(v->ask, FACTS_GIFT, strlen(FACTS_GIFT)))
		serve_gift(v, r, a->body);
	else
		show_device(v->http, r, v->ask + sizeof FACTS_DEVICE - 1, a->body);
}

bool visits_answer(struct http *h, uint32_t id, const struct answer *a)
{
	struct visits *v = h->visits;
	if (!v || !v->is_asked || v->id != id)
		return false;
	v->is_asked = false;
	rest(v);
	if (!strcmp(v->ask, FACTS_FIGURES))
		take_figures(v, a);
	for (unsigned i = 0; i < VISITS_MAX; i++) {
		if (v->waiting[i].request && !strcmp(v->waiting[i].ask, v->ask))
			serve(v, waiting_end(&v->waiting[i]), a);
	}
	ask_next(v);
	return true;
}

/* --- requests --- */

static void visit_figures(struct visits *v, struct evhttp_request *r)
{
	const int64_t age = clock_mono_ms() - v->figures_ms;
	if (!v->figures_ms || age > STALE_MS) {
		wait_for(v, r, FACTS_FIGURES, "");
		return;
	}
	if (age > v->fresh_ms)
		visits_ask(v, FACTS_FIGURES);
	show_figures(v->http, r, &v->figures);
}

/* The code in /d/CODE, or in /d/?code=CODE, which a form sends. The caller frees it. */
static char *code_of(struct evhttp_request *r, const char *part, size_t *size)
{
	const struct evhttp_uri *uri = evhttp_request_get_evhttp_uri(r);
	const char *query = *part ? NULL : evhttp_uri_get_query(uri);
	const char *typed = query ? strstr(query, "code=") : NULL;
	char value[3 * TEXT_MAX + 1];
	if (!typed)
		return evhttp_uridecode(part, 0, size);
	snprintf(value, sizeof value, "%.*s", (int)strcspn(typed + 5, "&"), typed + 5);
	return evhttp_uridecode(value, 1, size);
}

static void refuse_guess(const struct http *h, struct evhttp_request *r, unsigned wait_s)
{
	char seconds[16];
	snprintf(seconds, sizeof seconds, "%u", wait_s);
	evhttp_add_header(evhttp_request_get_output_headers(r), "Retry-After", seconds);
	show_refusal(h, r, 429, "Trop de recherches ont été faites depuis votre connexion\u00a0: "
		     "réessayez dans une heure, ou demandez à l'atelier.",
		     "too many devices were looked up from your connection: try again in an hour");
}

static void visit_device(struct door *d, struct evhttp_request *r, const char *part)
{
	const struct http *h = d->http;
	size_t size = 0;
	char *code = code_of(r, part, &size);
	const bool clean = code && size <= TEXT_MAX && strlen(code) == size &&
			   text_is_clean(code, size);
	const unsigned wait_s = clean && size && d->is_public ? guess_wait_s(r, code) : 0;
	if (!clean)
		show_refusal(h, r, 404, "Ce n'est pas le code d'une étiquette.",
			     "that is not the code of a label");
	else if (!size)
		show_plain(h, r, page_label);
	else if (wait_s)
		refuse_guess(h, r, wait_s);
	else
		wait_for(h->visits, r, FACTS_DEVICE, code);
	free(code);
}

/* `path` is "MEMBER/CODE". Only the public listener limits attempts and uses the kept facts. */
static void visit_gift(struct door *d, struct evhttp_request *r, const char *path)
{
	struct visits *v = d->http->visits;
	const struct kept_gift *kept = &v->gift[hash_text(path) % GIFTS_KEPT];
	const unsigned wait_s = d->is_public ? guess_wait_s(r, path) : 0;
	if (wait_s) {
		refuse_guess(d->http, r, wait_s);
	} else if (strlen(path) > TEXT_MAX || !text_is_clean(path, strlen(path))) {
		show_gift(d->http, r, &(struct facts_gift){ .state = GIFT_UNKNOWN }, NULL);
	} else if (d->is_public && clock_mono_ms() < kept->until_ms
		   && !strcmp(kept->ask + strlen(FACTS_GIFT), path)) {
		show_gift(d->http, r, &kept->facts, current_figures(v));
	} else {
		/* The figures are asked for once, and then renew themselves. */
		if (!v->figures_ms && d->http->groups & GROUP_FIGURES)
			visits_ask(v, FACTS_FIGURES);
		wait_for(v, r, FACTS_GIFT, path);
	}
}

static bool is_of_figures(const char *path)
{
	static const char *const paths[] = {
		"/", "/years.csv", "/months.csv", "/departments.csv", "/figures.json",
	};
	for (unsigned i = 0; i < sizeof paths / sizeof paths[0]; i++) {
		if (!strcmp(path, paths[i]))
			return true;
	}
	return false;
}

bool visit(struct door *d, struct evhttp_request *r, const char *path)
{
	const struct http *h = d->http;
	const bool is_figures = h->groups & GROUP_FIGURES && is_of_figures(path);
	const bool device = h->groups & GROUP_DEVICES && !strncmp(path, "/d/", 3);
	const bool gift = h->groups & GROUP_DEVICES && !strncmp(path, GIFT_PATH, strlen(GIFT_PATH));
	const bool verify = h->groups & GROUP_VERIFY && !strcmp(path, "/verify");
	const bool data = h->groups & GROUP_FIGURES && !strcmp(path, DATA_PATH);
	const bool legal = !strcmp(path, "/legal"), access = !strcmp(path, "/accessibility");
	const bool list = h->groups & GROUP_WORKSHOPS && !strcmp(path, DIRECTORY_CSV_PATH);
	const bool directory = list ||
			       (h->groups & GROUP_WORKSHOPS && !strcmp(path, DIRECTORY_PATH));
	const bool blank = h->groups & GROUP_WORKSHOPS &&
			   (!strcmp(path, DONATION_CSV_PATH) || !strcmp(path, REQUEST_CSV_PATH));
	if (!h->visits
	    || !(is_figures || device || gift || verify || data || legal || access || directory
		 || blank))
		return false;
	/* programs of other sites may read these; the local door is for this machine alone */
	if (d->is_public && (list || (is_figures && path[1])))
		evhttp_add_header(evhttp_request_get_output_headers(r),
				  "Access-Control-Allow-Origin", "*");
	if (!(evhttp_request_get_command(r) & (EVHTTP_REQ_GET | EVHTTP_REQ_HEAD)))
		show_methods(h, r, "GET, HEAD");
	else if (is_figures)
		visit_figures(h->visits, r);
	else if (device)
		visit_device(d, r, path + 3);
	else if (gift)
		visit_gift(d, r, path + strlen(GIFT_PATH));
	else if (verify)
		show_verify(h, r);
	else if (data)
		wait_for(h->visits, r, FACTS_DATA, "");
	else if (directory)
		wait_for(h->visits, r, FACTS_DIRECTORY, "");
	else if (blank)
		show_template(h, r);
	else
		show_plain(h, r, legal ? page_legal : page_accessibility);
	return true;
}

/* --- opening --- */

void visits_open(struct http *h)
{
	struct visits *v = h->visits = calloc(1, sizeof *v);
	v->http = h;
	v->rest = evtimer_new(h->base, on_rested, v);
	v->renew = event_new(h->base, -1, EV_PERSIST, on_renew, v);
	for (unsigned i = 0; i < VISITS_MAX; i++) {
		struct waiting *w = &v->waiting[i];
		w->all = v;
		w->patience = evtimer_new(h->base, on_impatient, w);
	}
}

void visits_close(struct http *h)
{
	struct visits *v = h->visits;
	if (!v)
		return;
	for (unsigned i = 0; i < VISITS_MAX; i++) {
		if (v->waiting[i].request)
			waiting_end(&v->waiting[i]);
		if (v->waiting[i].patience)
			event_free(v->waiting[i].patience);
	}
	if (v->rest)
		event_free(v->rest);
	if (v->renew)
		event_free(v->renew);
	facts_figures_clear(&v->figures);
	free(v);
	h->visits = NULL;
}
