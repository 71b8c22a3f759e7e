/*
 * trac web: the work of a workshop in the browser of its own machine.
 *
 * The server runs as the person who starts it and asks tracd over the same socket as every verb,
 * so it may do what that person may do, and nothing else. Pages ask the verbs for JSON, and show
 * it.
 *
 *	web.c      the verb: opens the door and the browser, waits for the end
 *	ticket.c   one-time addresses, and the server that already runs
 *	door.c     evhttp: lets browsers in (browsers.c), but not those of other users
 *	tablets.c  tablets of the same room, over TLS or a proxy, let in by a code
 *	tablets_page.c  their card in the settings
 *	visit.c    what is asked, and its answer, which another process may write
 *	task.c     these processes, and verbs that run on their own: an import, a certificate
 *	navigation.c  the frame around every page: menu, scan field, state of sending
 *	frame.c    forms, notes, and texts of others
 *	ui.c       the components of the stylesheet: badges, cards, rows
 *	advice.c   what verbs say, in the words of these pages
 *
 * The pages are in cli/workshop/app, where pages.c lists them.
 *
 * A page is a function that reads v->args and writes HTML to v->out. enum web_where says in which
 * process. Nothing in the server waits for tracd: it would hold up everybody.
 */
#ifndef TRAC_WEB_WEB_H
#define TRAC_WEB_WEB_H

#include <jansson.h>
#include <limits.h>
#include <stdint.h>

#include "cli/core/fields/fields.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/trays/trays.h"
#include "daemon/common/guests.h"
#include "daemon/pages/html.h"

/* Browsers that are let in at a time; the one that was away for longest makes room. */
#define BROWSERS_MAX 16
/* An admission ends if it is not used for this time. */
#define ADMISSION_DAYS 90
/* Who has not asked for anything for so long has gone. Pages that are open ask for /here every
 * minute; browsers do less for pages in the background. */
#define ALONE_MS (15 * 60000)
/* Tasks that are remembered. A new one takes the place of the oldest that has ended. */
#define TASKS_MAX 32
/* Files are sent in pieces, so a request is never larger. */
#define WEB_BODY_MAX (2 * 1024 * 1024)
/* A page of 10,000 rows has 2 MiB. */
#define WEB_PAGE_MAX (16 * 1024 * 1024)
/* What was typed into a field, for verbs that read a list. */
#define PRINT_LIST "list.txt"
#define WEB_SECRET 32                  /* digits of a secret: 128 bits */
#define WHO_UNNAMED "Station "         /* begins the name of a person who has given none */
#define WHO_MAX 40                     /* the name of who works at a browser */

struct event_base;
struct evhttp;
struct evhttp_request;
struct evhttp_uri;
struct tls;
struct tablets;
struct worker;

/* The page to which the last form led. Only this page shows what that form recorded. */
struct landing {
	char address[512];             /* It is "" once the browser has shown another page. */
	int64_t sent_ms;
};

struct refused_form {
	char form_page[512]; /* the page from which the last form was posted */
	struct fault fault;  /* The next page shows it, unless it is FAULT_NONE. */
};

/* A browser that was let in. */
struct browser {
	char cookie[WEB_SECRET + 1];   /* "": the place is free */
	char form[WEB_SECRET + 1];     /* forms repeat it: no other site can know it */
	int64_t station;               /* random and positive; it outlives the admission */
	int64_t used_ms;               /* real time of the last request */
	char name[WHO_MAX + 1];        /* who works there, as they said; "": visit_who() */
	bool french;
	bool is_here;                  /* at this machine: may name its files */
	int64_t seen_ms;               /* steady clock */
	bool has_left;                 /* closed a window, and was not seen since */
	struct landing landing;
	struct refused_form refusal;
};

/* An address that is listened on (door.c). */
struct door {
	struct web *web;
	struct evhttp *server;         /* NULL: not open */
	struct tls *cert;              /* owned; NULL: without encryption, on loopback */
	struct guests guests;          /* connections of browsers that are not known yet */
};

struct web {
	const struct web_app *app;
	struct context *c;
	struct event_base *base;
	struct door here;              /* on loopback */
	uint16_t port;                 /* of that door */
	uint16_t port_before;          /* of the server before this one; open pages know it */
	int lock;                      /* held while this server runs (ticket.c); 0: none */
	char folder[PATH_MAX];         /* private: tickets, and files that were dropped on a page */
	char member[MEMBER_NAME_MAX + 1];    /* of this node; "": not known yet */
	char title[TITLE_MAX + 1];     /* of the workshop; "": it has none */
	bool is_hub;
	struct tablets *room;             /* NULL: only this machine is let in (tablets.h) */
	struct browser browser[BROWSERS_MAX];
	struct task *task[TASKS_MAX];  /* owned */
	unsigned tasks;                /* number of tasks so far: the id of the last one */
	int64_t seen_ms;               /* when anybody asked for anything; steady clock */
	bool ends_alone;               /* it was started from a menu: no terminal can stop it */
	bool was_closed;               /* by somebody, while others worked */
};

/* A request, and the answer that a page writes. */
struct visit {
	struct web *web;
	struct browser *who;
	const char *path;              /* of the page, without what follows */
	const char *rest;              /* "5CG8123ABC" of /device/5CG8123ABC; "" */
	bool is_post;                  /* a form was sent, and it was ours */
	bool may_wait;                 /* for tracd: the page is written in a child */
	struct fields args;            /* of the address and the form */
	struct span body;              /* of a request that is no form */

	struct page page;              /* for html_number() and its like */
	struct buffer out;
	unsigned status;               /* 200 unless the page says otherwise */
	char type[80];                 /* HTML unless the page says otherwise */
	char file[160];                /* name under which a browser saves it; "": it shows it */
	char go[512];                  /* another page to go to; "": none */
	bool is_cached;                /* the browser may keep the answer for a day */
	unsigned on_tray;              /* devices on the tray of who asks; set by frame_begin() */
	int64_t sent_ms;               /* This page follows a form sent at that time, if not 0. */
	bool has_frame;                /* The answer is a whole page, with the menu. */
	bool leaves;                   /* who asks has done with these pages */
};

/* In which process a page is written. */
enum web_where {
	WEB_HERE,                      /* in the server: it keeps something, and must be quick */
	WEB_APART,                     /* in a child, which may wait; what it keeps is lost */
};

/* A page returns -1 with a fault that people can read; what it has written is dropped then. */
struct web_page {
	const char *path;              /* "/device", also for what is below it */
	enum web_where where;
	int (*show)(struct visit *v, struct fault *f);
};

/* The callbacks through which the server reaches the application. */
struct web_app {
	const struct web_page *(*page_at)(unsigned i);  /* returns NULL past the last page */
	void (*write_last)(struct visit *v);            /* writes the browser's last action */
};
/* Serves the application until it is closed, or opens a window of a server that already runs. */
int web_run(const struct web_app *app, struct context *c, const struct arguments *a,
	    struct fault *f);

/* Returns NULL past the end (pages.c). */
const struct web_page *web_page_at(unsigned i);

/* --- what pages use --- */

/* Who works at this browser, as acts have it. Who gives no name is called after the browser: two of
 * them must not be one. */
const char *visit_who(const struct visit *v);
/* The same for any browser. The result is valid until the next call. */
const char *browser_worker(const struct web *w, const struct browser *p);
struct tray_owner visit_tray_owner(const struct visit *v);
/* Sets that name; "": the person works without one, and is not asked again. */
void browser_rename(struct visit *v, const char *name);
/* A card that asks for it (navigation.c). */
void who_ask(struct visit *v);
/* An argument of the request; "": it was not given. */
const char *visit_arg(const struct visit *v, const char *name);
/* Why a verb refused, for people who see a form and no command line: options are called like the
 * fields, and the paths of files that trac web keeps are left out. Returns out. */
const char *visit_fault(const struct visit *v, const struct fault *f);
/* What a form calls the field of that name, in the language of the page; NULL: not known. */
const char *form_label(const char *name);
/* Goes to another page instead of showing this one: a form must not be sent again by a reload. */
int visit_go(struct visit *v, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* Writes HTML. %s is for our own texts; one that somebody else wrote goes through foreign(), or
 * through coded() into an address. What these return lives until the request ends. */
#define html(v, ...) write_format(&(v)->out, __VA_ARGS__)
struct buffer *text_new(void);         /* an empty one, to be written */
void text_free_all(void);              /* answer_send() calls this function. */
const char *foreign(const char *text);
const char *coded(const char *text);
/* A link to the page of a device. text "": the identifier is shown. */
const char *device_link(const char *ident, const char *text);

/* Everything up to the content, and from there to the end. title: foreign; frame_titled() also
 * writes it on top of the content. */
void frame_begin(struct visit *v, const char *title);
void frame_titled(struct visit *v, const char *title);
void frame_end(struct visit *v);
/* What was recorded last at this browser, with its way back (act.c). */
void act_last_write(struct visit *v);
/* Writes a foreign text. */
void frame_sentence(struct visit *v, const char *text);
/* All that a verb has printed, a paragraph for each line, which it takes apart. */
void frame_lines(struct visit *v, char *text);
/* A fold with text that may name commands. details: foreign. */
void frame_admin(struct visit *v, const char *details);
/* Tells why a verb refused. A page that could not ask tracd asks again by itself (away.js). */
void frame_fault(struct visit *v, const struct fault *f);
/* A note in a frame; level "good", "warn" or "". text: foreign. */
void frame_note(struct visit *v, const char *level, const char *text);
/* A number in large letters, and what it counts. */
void frame_count(struct visit *v, uint64_t count, const char *text);
/* The same without the paragraph. In both, text has one %s, which stands for the count. */
void frame_count_text(struct visit *v, uint64_t count, const char *text);
/* The head of a table, and the beginning of its body. title: N_(), ends with NULL. */
void frame_columns(struct visit *v, const char *const *title);

/* Begins a form that is sent to path; end it with "</form>". more: other attributes of it. */
void form_begin(struct visit *v, const char *path, const char *more);
/* A form that is one button, among others in a line. */
#define FORM_ONE " class=\"one\""
void form_hidden(struct visit *v, const char *name, const char *value);        /* value: foreign */
/* Both, for a form about one thing. */
void form_about(struct visit *v, const char *path, const char *more, const char *name,
		const char *value);
void form_check(struct visit *v, const char *name, const char *label);
/* The donors whose names are known, for an <input list="donors"> (form.c). */
#define DONORS_LIST "donors"
void donors_offer(struct visit *v);
/* Offers each stick by a button. Without one: says that, or nothing if none is NULL. The page is
 * loaded again when one comes or goes (stick.js). */
void stick_offer(struct visit *v, const char *none);

/* --- wrong values (refusal.c) --- */

/* Returns true if the user can avoid the fault by changing a value. */
bool fault_is_of_form(const struct fault *f);
/* Call it for every answer. Returns true if it has redirected the visit to the refused form. */
bool refusal_send_back(struct visit *v, struct evhttp_request *r, const struct fault *f);
/* Writes why the last form was refused, if it was. */
void refusal_write(struct visit *v);

/* --- tasks (task.c) --- */

enum task_state { TASK_RUNS, TASK_DONE, TASK_REFUSED };

struct task;
/* Writes what came out of a task, between frame_titled() and frame_end(), in a process of its own.
 * done: the JSON of the work. It may print and refuse, as an import does when files wait for a
 * decision: t->fault then says why. */
typedef void task_show(struct visit *v, const struct task *t, const json_t *done);

/* Work that runs on its own. */
struct task {
	unsigned id;
	const char *title;             /* N_() */
	enum task_state state;
	uint64_t done, total, count;   /* as in progress_update() */
	struct fault fault;            /* why it refused */
	char folder[PATH_MAX];         /* made for it, and removed with it; "": none */
	char again[64];                /* the page to try it again from, if it fails; "": none */
	struct buffer out;             /* what the work printed */
	task_show *show;
	struct worker *worker;
};

/* The work of a task. It runs in a child process, and prints JSON to out. */
typedef int task_work(void *arg, FILE *out, struct fault *f);
/* Starts the work and goes to the page of the task, which shows its progress and then calls show().
 * folder, again: as above. Only for pages that are not apart. */
int task_start_work(struct visit *v, const char *title, task_work *work, void *arg,
		    const char *folder, const char *again, task_show *show, struct fault *f);
/* Returns a task of that kind that has not ended, or NULL. A second click goes to its page. */
const struct task *task_running(const struct web *w, task_show *show);
/* id: as text; NULL: it is no longer remembered. */
const struct task *task_find(const struct web *w, const char *id);
/* What it printed, which the caller frees; NULL: no JSON. */
json_t *task_json(const struct task *t);
/* Tells why the task refused, and where to try again. */
void task_refusal(struct visit *v, const struct task *t);
void tasks_clear(struct web *w);
void tasks_clear_ended(struct web *w);
/* Removes the files and names of the runtime folder, if a name was erased since the last call. */
void web_follow_erasure(struct web *w);
unsigned tasks_running(const struct web *w);
/* Removes a folder with all that is in it. */
void folder_remove(const char *path);

/* --- the server --- */

/* Reads the name, title and role of the node, which change when it is created or joins a network
 * (web.c). */
void web_read_node(struct web *w);
/* Ends trac web once the answer of this moment is sent, if nobody works there any more (web.c). */
void web_end_if_alone(struct web *w);

/* A new person for this browser, and its cookie (browsers.c). is_here: it is on this machine. */
void browser_let_in(struct web *w, struct evhttp_request *r, bool is_here);
/* The language that the browser asks for, else that of trac. */
bool browser_is_french(const struct web *w, struct evhttp_request *r);
/* Knows those again who were let in before this server was killed, so that their pages go on. */
void browsers_recall(struct web *w);
void browsers_keep(const struct web *w);
/* Ends an admission for good. Forms that the browser still has are refused. */
void browser_remove(struct web *w, struct browser *p);
/* Returns true for a phone or another computer whose admission has not ended. */
bool browser_is_admitted_remote(const struct browser *p);
/* Lets the person go. The others work on. */
void browser_leave(struct web *w, struct browser *p);
/* Whether that place is of somebody whose pages are open, by all that is known. */
bool browser_is_here(const struct browser *p);
/* Who asks, by the cookie; NULL: nobody that was let in. */
struct browser *browser_known(struct web *w, struct evhttp_request *r);
/* Whether a Host header names this server, and whether a form comes from a page of it. */
bool host_is_ours(const struct web *w, const char *host);
bool origin_is_ours(const struct web *w, struct evhttp_request *r);

/* visit_end() is due for each visit that has begun. */
void visit_begin(struct visit *v, struct web *w, struct browser *p);
void visit_end(struct visit *v);
/* Reads the address and the form. Refuses forms of other sites. */
int visit_read(struct visit *v, struct evhttp_request *r, const struct evhttp_uri *uri,
	       struct fault *f);
/* The page that the path begins with; what follows is v->rest, which points into path. */
const struct web_page *visit_page(struct visit *v, const char *path);

/* Listens at that address of this machine; with d->cert, encrypted. Sets *port if it was 0
 * (door.c). After a fault, door_close() is due, too. */
int door_open(struct door *d, struct web *w, const char *host, uint16_t *port, struct fault *f);
void door_close(struct door *d);
/* Sends what the page has written, or the page of the fault. */
void answer_send(struct evhttp_request *r, struct visit *v, const struct fault *f);
/* Lets another process write the page. Takes over what v owns, unless it fails. */
int answer_apart(struct evhttp_request *r, struct visit *v, const struct web_page *page,
		 struct fault *f);

/* Makes a one-time address in the folder of w, for w->port (ticket.c). */
int ticket_make(const struct web *w, char out[128], struct fault *f);
/* Writes a private file that leads a browser to the address, which the list of processes would show
 * to everybody. */
int ticket_file(const struct web *w, const char *address, char path[PATH_MAX], struct fault *f);
/* Answers a browser that comes with a ticket. It is led on to the same site, and enters from there:
 * only then does it show the cookie that it may have already. */
void ticket_answer(struct web *w, struct evhttp_request *r, const char *ticket);
void ticket_enter(struct web *w, struct evhttp_request *r, const char *ticket);
/* Whether it is one that was not used before; now it is. */
bool ticket_use(const struct web *w, const char *ticket);
/* Finds w->folder and tells whether a server of this person and home runs already: w->port is its
 * port then, else 0. w->port_before is that of the last one, or 0. */
int ticket_folder(struct web *w, struct fault *f);
/* Tells later calls of ticket_folder() that this server runs. */
int ticket_serve(struct web *w, struct fault *f);
/* This server ends: a later call starts a new one, which need not wait for it. */
void ticket_close(struct web *w);

/*
 * Runs work(arg, out, f) in a child process. What it writes to out, and its fault, are given to
 * ended() in the server. Progress (cli/core/output/progress.h) is given to told().
 */
struct worker_watch {
	int (*work)(void *arg, FILE *out, struct fault *f);
	void (*told)(void *ctx, uint64_t done, uint64_t total, uint64_t count);   /* or NULL */
	/* f->code is FAULT_NONE if the work was done. out is the worker's. */
	void (*ended)(void *ctx, struct span out, const struct fault *f);
	void *ctx;
};
struct worker *worker_start(struct event_base *base, const struct worker_watch *watch, void *arg,
			    struct fault *f);
/* Ends the child, and calls nothing more. */
void worker_stop(struct worker *w);

/* --- the pages --- */

/* Those of the menu, each in its page_*.c; a table ends with a NULL path. */
extern const struct web_page pages_todo[], pages_tray[], pages_act[], pages_look[],
	pages_import[], pages_devices[], pages_lots[],
	pages_print[], pages_region[], pages_node[], pages_privacy[], pages_frame[];
int web_task(struct visit *v, struct fault *f);

#endif
