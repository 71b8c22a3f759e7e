/*
 * One-time addresses. A ticket is a file in a folder that only this person can read: who enters
 * with it uses it up. A second `trac web` finds the server by the port in the same folder, and
 * makes a ticket for it.
 */
#include "cli/workshop/web/web.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <event2/buffer.h>
#include <event2/http.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "daemon/common/random.h"

/* An address is for now: somebody may find an old one in a terminal. */
#define TICKET_S 600
#define TICKET "ticket-"

static int make_private(const char *path, struct fault *f)
{
	struct stat s;
	if (mkdir(path, 0700) < 0 && errno != EEXIST)
		return fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	if (lstat(path, &s) < 0 || !S_ISDIR(s.st_mode) || s.st_uid != getuid() || s.st_mode & 077)
		return fault_set(f, FAULT_REFUSED, "%s must be a directory that you own and that "
						   "nobody else can read. Remove it, and start "
						   "trac web again", path);
	return 0;
}

static int port_path(const struct web *w, char out[PATH_MAX])
{
	return snprintf(out, PATH_MAX, "%s/port", w->folder) < PATH_MAX ? 0 : -1;
}

int ticket_folder(struct web *w, struct fault *f)
{
	const char *run = getenv("XDG_RUNTIME_DIR");
	char all[PATH_MAX / 2], path[PATH_MAX], text[8] = "";
	if (run && *run && access(run, W_OK) == 0 && strlen(run) < 1000)
		snprintf(all, sizeof all, "%s/trac-web", run);
	else
		snprintf(all, sizeof all, "/tmp/trac-web-%u", (unsigned)getuid());
	/* a person may work with several homes */
	char *whole = realpath(w->c->home, NULL);
	uint32_t hash = 2166136261u;
	for (const char *at = whole ? whole : w->c->home; *at; at++)
		hash = (hash ^ (uint8_t)*at) * 16777619u;
	free(whole);
	snprintf(w->folder, sizeof w->folder, "%s/%08x", all, hash);
	if (make_private(all, f) < 0 || make_private(w->folder, f) < 0 || port_path(w, path) < 0)
		return -1;
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return 0;
	/* the port in the file is that of a server that runs if it holds the lock */
	const bool runs = flock(fd, LOCK_SH | LOCK_NB) < 0;
	const ssize_t size = read(fd, text, sizeof text - 1);
	close(fd);
	*(runs ? &w->port : &w->port_before) = size > 0 ? (uint16_t)strtoul(text, NULL, 10) : 0;
	return 0;
}

int ticket_serve(struct web *w, struct fault *f)
{
	char path[PATH_MAX];
	w->lock = port_path(w, path) < 0 ? -1 : open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (w->lock < 0 || flock(w->lock, LOCK_EX | LOCK_NB) < 0 || ftruncate(w->lock, 0) < 0
	    || dprintf(w->lock, "%u\n", w->port) < 0)
		return fault_set(f, FAULT_BUSY, "%s: trac web was started twice at the same time. "
						"Start it again", w->folder);
	return 0;
}

void ticket_close(struct web *w)
{
	if (w->lock > 0)
		close(w->lock);
	w->lock = 0;
}

int ticket_make(const struct web *w, char out[128], struct fault *f)
{
	uint8_t secret[WEB_SECRET / 2];
	char digits[WEB_SECRET + 1], path[PATH_MAX];
	random_bytes(secret, sizeof secret);
	hex_write(digits, secret, sizeof secret);
	int fd = snprintf(path, sizeof path, "%s/" TICKET "%s", w->folder, digits) < PATH_MAX
		 ? open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1;
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", w->folder, strerror(errno));
	close(fd);
	snprintf(out, 128, "http://127.0.0.1:%u/?ticket=%s", w->port, digits);
	return 0;
}

/* --- the way in --- */

/* For browsers: a page that goes on to an address at once. */
static void write_way(const char *address, struct buffer *out)
{
	buffer_init(out, 1024);
	write_format(out, "<!DOCTYPE html>\n<html lang=\"fr\">\n<meta charset=\"utf-8\">\n"
		     "<meta http-equiv=\"refresh\" content=\"0; url=%s\">\n"
		     "<link rel=\"icon\" href=\"data:,\">\n<title>trac</title>\n"
		     "<a href=\"%s\">trac</a>\n", address, address);
}

int ticket_file(const struct web *w, const char *address, char path[PATH_MAX], struct fault *f)
{
	struct buffer page;
	write_way(address, &page);
	int rc = snprintf(path, PATH_MAX, "%s/open.html", w->folder) < PATH_MAX && !page.failed
		 ? file_write(path, (struct span){ page.data, page.used }, 0600, FILE_REPLACE, f)
		 : fault_set(f, FAULT_IO, "cannot write the start page to %s", w->folder);
	buffer_clear(&page);
	return rc;
}

static bool is_good(const struct web *w, const char *ticket, char path[PATH_MAX])
{
	struct stat s;
	return strlen(ticket) == WEB_SECRET && strspn(ticket, "0123456789abcdef") == WEB_SECRET
	       && snprintf(path, PATH_MAX, "%s/" TICKET "%s", w->folder, ticket) < PATH_MAX
	       && stat(path, &s) == 0 && clock_now_ms() / 1000 - s.st_mtime < TICKET_S;
}

void ticket_answer(struct web *w, struct evhttp_request *r, const char *ticket)
{
	struct evkeyvalq *head = evhttp_request_get_output_headers(r);
	struct evbuffer *body = evbuffer_new();
	char path[PATH_MAX], next[80] = "/";
	struct buffer page;
	const bool good = is_good(w, ticket, path);
	if (good)
		snprintf(next, sizeof next, "/?enter=%s", ticket);
	write_way(next, &page);
	evhttp_add_header(head, "Content-Type", "text/html; charset=utf-8");
	evhttp_add_header(head, "Cache-Control", "no-store");
	evbuffer_add(body, page.data, page.used);
	evhttp_send_reply(r, good ? 200 : 403, NULL, body);
	buffer_clear(&page);
	evbuffer_free(body);
}

bool ticket_use(const struct web *w, const char *ticket)
{
	char path[PATH_MAX];
	return is_good(w, ticket, path) && unlink(path) == 0;
}

void ticket_enter(struct web *w, struct evhttp_request *r, const char *ticket)
{
	const bool good = ticket_use(w, ticket);
	const struct browser *p = browser_known(w, r);
	evhttp_add_header(evhttp_request_get_output_headers(r), "Location",
			  w->is_hub ? "/region" : "/");
	if (good && !(p && p->is_here))
		browser_let_in(w, r, true);
	else
		evhttp_send_reply(r, 303, NULL, NULL);
}
