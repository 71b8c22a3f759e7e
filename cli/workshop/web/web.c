/* trac web: opens the work of a workshop in the browser of this machine. */
#include "cli/workshop/web/web.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <event2/event.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/workshop/web/tablets.h"

/* Shows the address in the browser of the desktop, if there is one. */
static int browser_open(const struct web *w, const char *address, struct fault *f)
{
	char path[PATH_MAX];
	if (!getenv("DISPLAY") && !getenv("WAYLAND_DISPLAY"))
		return 0;
	if (ticket_file(w, address, path, f) < 0)
		return -1;
	/* browsers that are snaps may not read the folder of tickets */
	const bool is_snap = access("/snap/bin/firefox", X_OK) == 0
			     || access("/snap/bin/chromium", X_OK) == 0;
	const pid_t pid = fork();
	if (pid != 0)
		return 0;
	setsid();
	execlp("xdg-open", "xdg-open", is_snap ? address : path, (char *)NULL);
	_exit(127);
}

static int address_show(const struct web *w, const struct arguments *a, struct fault *f)
{
	char address[128];
	if (ticket_make(w, address, f) < 0)
		return -1;
	if (w->c->json)
		fprintf(w->c->out, "{\"address\": \"%s\"}\n", address);
	else
		fprintf(w->c->out, "%s\n  %s\n", _("The workshop application is at this address:"),
			address);
	fflush(w->c->out);
	return given(a, "no-browser") ? 0 : browser_open(w, address, f);
}

/* Who closed one window may have another one, which asks for /here within a minute. */
#define WINDOW_MS (90 * 1000)

void web_end_if_alone(struct web *w)
{
	const int64_t away_ms = clock_steady_ms() - w->seen_ms;
	unsigned known = 0, here = 0;
	for (unsigned i = 0; i < BROWSERS_MAX; i++) {
		known += *w->browser[i].cookie != '\0';
		here += browser_is_here(&w->browser[i]);
	}
	const bool is_closed = w->was_closed && (!known || (!here && away_ms > WINDOW_MS));
	const bool is_over = is_closed || (w->ends_alone && away_ms > ALONE_MS);
	if (!is_over || tasks_running(w))
		return;
	ticket_close(w);
	event_base_loopexit(w->base, &(struct timeval){ .tv_usec = 300000 });
}

static void on_minute(evutil_socket_t none, short what, void *arg)
{
	(void)none;
	(void)what;
	web_follow_erasure(arg);
	web_end_if_alone(arg);
}

static void on_stop(evutil_socket_t signal, short what, void *arg)
{
	struct web *w = arg;
	(void)signal;
	(void)what;

	ticket_close(w);
	event_base_loopbreak(w->base);
}

static void wait_for_end(struct web *w)
{
	struct event *minute = event_new(w->base, -1, EV_PERSIST, on_minute, w);
	struct event *stop[] = { evsignal_new(w->base, SIGINT, on_stop, w),
				 evsignal_new(w->base, SIGTERM, on_stop, w),
				 evsignal_new(w->base, SIGHUP, on_stop, w) };
	for (unsigned i = 0; i < 3; i++) {
		if (stop[i])
			event_add(stop[i], NULL);
	}
	w->seen_ms = clock_steady_ms();
	event_add(minute, &(struct timeval){ .tv_sec = 60 });
	do {
		event_base_loop(w->base, EVLOOP_ONCE);
		guests_sweep(&w->here.guests);
		tablets_sweep(w);
	} while (!event_base_got_exit(w->base) && !event_base_got_break(w->base));
	event_free(minute);
	for (unsigned i = 0; i < 3; i++) {
		if (stop[i])
			event_free(stop[i]);
	}
}

/* At the port of the server before, so that pages which are open go on; else at any. */
static int open_here(struct web *w, struct fault *f)
{
	const bool is_any = !w->port;
	if (is_any)
		w->port = w->port_before;
	browsers_recall(w);
	/* A browser sends its cookie only to the port that has admitted it. */
	if (w->port && w->port == w->port_before) {
		const int rc = door_open(&w->here, w, "127.0.0.1", &w->port, f);
		if (rc == 0 || !is_any)
			return rc;
		door_close(&w->here);
		w->port = 0;
	}
	memset(w->browser, 0, sizeof w->browser);
	browsers_keep(w);
	return door_open(&w->here, w, "127.0.0.1", &w->port, f);
}

static int serve(struct web *w, const struct arguments *a, struct fault *f)
{
	unsigned port = 0;
	w->base = event_base_new();
	if (!w->base)
		return fault_set(f, FAULT_IO, "%s: %s", "epoll", strerror(errno));
	if (given_number(a, "port", 1, 65535, &port, f) < 0)
		return -1;
	w->port = (uint16_t)port;
	/* A process cannot gain the group that trac init gives to its user. A server without access
	 * therefore does not register, so that the next call starts a new one. */
	const bool registers = home_state(w->c->home) != HOME_CLOSED;
	if (open_here(w, f) < 0 ||
	    tablets_open(w, given(a, "listen"), given(a, "proxy"), f) < 0 ||
	    (registers && ticket_serve(w, f) < 0) || address_show(w, a, f) < 0)
		return -1;
	if (!w->c->json)
		fprintf(w->c->out, "%s\n", _("Press Ctrl+C to stop the application."));
	fflush(w->c->out);
	w->ends_alone = !given(a, "no-browser") && !isatty(STDOUT_FILENO);
	wait_for_end(w);
	return 0;
}

void web_read_node(struct web *w)
{
	struct member self;
	struct fault ignored;
	if (home_member_read(w->c->home, &self, &ignored) < 0)
		return;
	clock_set_commune(self.commune);
	w->is_hub = home_is_hub(w->c->home);
	snprintf(w->member, sizeof w->member, "%s", self.name);
	snprintf(w->title, sizeof w->title, "%s", self.title);
}

int web_run(const struct web_app *app, struct context *c, const struct arguments *a,
	    struct fault *f)
{
	struct web *w = calloc(1, sizeof *w);
	w->app = app;
	w->c = c;
	web_read_node(w);
	signal(SIGPIPE, SIG_IGN);
	int rc = ticket_folder(w, f);
	const char *port = given(a, "port");
	if (rc == 0 && w->port && port && strtoul(port, NULL, 10) != w->port)
		fprintf(c->err, _("--port has no effect, because the application is already "
				  "running on port %u. To change the port, stop the application "
				  "and run this command again.\n"), w->port);
	if (rc == 0 && !w->port)
		rc = serve(w, a, f);
	else if (rc == 0)                      /* one runs already */
		rc = tablets_call(w, given(a, "listen"), given(a, "proxy"), f) < 0 ? -1
			: address_show(w, a, f);
	tasks_clear(w);
	tablets_close(w);
	door_close(&w->here);
	if (w->base)
		event_base_free(w->base);
	free(w);
	return rc;
}
