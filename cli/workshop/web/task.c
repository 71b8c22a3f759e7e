/* Work of other processes: a page, or a task that runs on its own while people go on working, with
 * the page that shows how far it is. */
#include "cli/workshop/web/web.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <event2/event.h>

#include "cli/core/activity/activity.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/workshop/web/ui.h"

/* --- a child that does one piece of work: what it writes lies in a file without a name --- */

struct worker {
	struct worker_watch watch;
	struct event *heard;
	pid_t pid;
	int pipe, out;
};

/* What a child tells. It fits into PIPE_BUF, so it arrives whole. */
struct word {
	bool is_end;
	uint64_t done, total, count;
	struct fault fault;
};
static_assert(sizeof(struct word) <= 4096, "a word is written at once");

static void word_send(int pipe, const struct word *w)
{
	while (write(pipe, w, sizeof *w) < 0 && errno == EINTR)
		;
}

static int told_to;

static void tell_progress(uint64_t done, uint64_t total, uint64_t count)
{
	word_send(told_to, &(struct word){ .done = done, .total = total, .count = count });
}

static void child_run(const struct worker_watch *watch, void *arg, int out, int pipe)
{
	struct word end = { .is_end = true };
	const int none = open("/dev/null", O_RDWR);
	if (dup2(none, STDIN_FILENO) < 0 || dup2(out, STDOUT_FILENO) < 0)
		_exit(1);
	/* closes what belongs to the server, its sockets above all */
	if (pipe > 3)
		close_range(3, (unsigned)pipe - 1, 0);
	close_range((unsigned)pipe + 1, ~0u, 0);
	told_to = pipe;
	progress_tell(tell_progress);
	if (watch->work(arg, stdout, &end.fault) == 0)
		end.fault.code = FAULT_NONE;
	if (fflush(stdout) && end.fault.code == FAULT_NONE)
		fault_set(&end.fault, FAULT_IO, "%s: %s", "write", strerror(errno));
	word_send(told_to, &end);
	_exit(0);
}

/* --- in the server --- */

static void worker_free(struct worker *w)
{
	if (w->heard)
		event_free(w->heard);
	if (w->pid > 0)
		waitpid(w->pid, NULL, 0);
	if (w->pipe >= 0)
		close(w->pipe);
	if (w->out >= 0)
		close(w->out);
	free(w);
}

static void explain_early_end(const struct worker *w, struct fault *f)
{
	siginfo_t end = { 0 };
	waitid(P_PID, (id_t)w->pid, &end, WEXITED | WNOWAIT);
	if (end.si_code == CLD_EXITED && end.si_status == fault_exit(FAULT_FULL))
		fault_set(f, FAULT_FULL, "trac ran out of memory. Close other programs, and check "
					 "the history to see what was recorded");
	else
		fault_set(f, FAULT_BUG, "trac stopped unexpectedly. Check the history to see what "
					"was recorded, and please report what you were doing");
}

static void on_word(evutil_socket_t pipe, short what, void *arg)
{
	struct worker *w = arg;
	const struct worker_watch watch = w->watch;
	struct word word;
	(void)what;
	const ssize_t size = read(pipe, &word, sizeof word);
	if (size < 0 && errno == EINTR)
		return;
	if (size != sizeof word) {
		word.is_end = true;
		explain_early_end(w, &word.fault);
	}
	if (!word.is_end) {
		if (watch.told)
			watch.told(watch.ctx, word.done, word.total, word.count);
		return;
	}
	const off_t end = lseek(w->out, 0, SEEK_END);
	const size_t written = end > 0 ? (size_t)end : 0;
	void *at = written ? mmap(NULL, written, PROT_READ, MAP_PRIVATE, w->out, 0) : NULL;
	if (at == MAP_FAILED) {
		fault_set(&word.fault, FAULT_IO, "%s: %s", "mmap", strerror(errno));
		at = NULL;
	}
	watch.ended(watch.ctx, (struct span){ at, at ? written : 0 }, &word.fault);
	if (at)
		munmap(at, written);
	worker_free(w);
}

struct worker *worker_start(struct event_base *base, const struct worker_watch *watch, void *arg,
			    struct fault *f)
{
	struct worker *w = calloc(1, sizeof *w);
	int ends[2] = { -1, -1 };
	sigset_t all, was;
	if (pipe2(ends, O_CLOEXEC) < 0) {
		fault_set(f, FAULT_IO, "%s: %s", "pipe", strerror(errno));
		free(w);
		return NULL;
	}
	*w = (struct worker){ .watch = *watch, .pipe = ends[0] };
	w->out = memfd_create("trac-web", MFD_CLOEXEC);
	w->heard = event_new(base, w->pipe, EV_READ | EV_PERSIST, on_word, w);
	fflush(NULL);                          /* or the child prints it again */
	/* no signal reaches the child before it has let go of the handlers of the server: they
	 * would tell the server to end itself */
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &was);
	w->pid = w->out >= 0 && event_add(w->heard, NULL) == 0 ? fork() : -1;
	if (w->pid == 0) {
		signal(SIGINT, SIG_IGN);       /* the server ends its children */
		signal(SIGTERM, SIG_DFL);
		signal(SIGHUP, SIG_DFL);
	}
	sigprocmask(SIG_SETMASK, &was, NULL);
	if (w->pid == 0)
		child_run(watch, arg, w->out, ends[1]);
	close(ends[1]);
	if (w->pid > 0)
		return w;
	fault_set(f, FAULT_IO, "%s: %s", "fork", strerror(errno));
	worker_free(w);
	return NULL;
}

void worker_stop(struct worker *w)
{
	if (!w)
		return;
	kill(w->pid, SIGTERM);
	worker_free(w);
}

/* --- tasks --- */

struct job {
	const struct visit *visit;
	task_work *work;
	void *arg;
};

/* A task may wait for tracd as long as a command does. */
static int run_job(void *arg, FILE *out, struct fault *f)
{
	const struct job *job = arg;
	activity_set_worker(visit_who(job->visit));
	client_await_derived(CLIENT_DERIVE_COMMAND_MS, false);
	client_commit_journal(job->visit->web->c->home, &(struct fault){ 0 });
	client_begin_operation();
	return client_end_operation(job->work(job->arg, out, f), f);
}

static void on_progress(void *ctx, uint64_t done, uint64_t total, uint64_t count)
{
	struct task *t = ctx;
	t->done = done;
	t->total = total;
	t->count = count;
}

static void on_end(void *ctx, struct span out, const struct fault *f)
{
	struct task *t = ctx;
	t->worker = NULL;
	t->fault = *f;
	t->state = f->code == FAULT_NONE ? TASK_DONE : TASK_REFUSED;
	write_bytes(&t->out, out.data, out.size);
}

static int remove_one(const char *path, const struct stat *s, int type, struct FTW *at)
{
	(void)s;
	(void)type;
	(void)at;
	return remove(path);
}

void folder_remove(const char *path)
{
	nftw(path, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

static void task_free(struct task *t)
{
	if (!t)
		return;
	worker_stop(t->worker);
	if (*t->folder)
		folder_remove(t->folder);
	buffer_clear(&t->out);
	free(t);
}

void tasks_clear(struct web *w)
{
	for (unsigned i = 0; i < TASKS_MAX; i++) {
		task_free(w->task[i]);
		w->task[i] = NULL;
	}
}

void tasks_clear_ended(struct web *w)
{
	for (unsigned i = 0; i < TASKS_MAX; i++) {
		if (!w->task[i] || w->task[i]->state == TASK_RUNS)
			continue;
		task_free(w->task[i]);
		w->task[i] = NULL;
	}
}

unsigned tasks_running(const struct web *w)
{
	unsigned count = 0;
	for (unsigned i = 0; i < TASKS_MAX; i++)
		count += w->task[i] && w->task[i]->state == TASK_RUNS;
	return count;
}

const struct task *task_running(const struct web *w, task_show *show)
{
	for (unsigned i = 0; i < TASKS_MAX; i++) {
		if (w->task[i] && w->task[i]->show == show && w->task[i]->state == TASK_RUNS)
			return w->task[i];
	}
	return NULL;
}

int task_start_work(struct visit *v, const char *title, task_work *work, void *arg,
		    const char *folder, const char *again, task_show *show, struct fault *f)
{
	struct web *w = v->web;
	struct task **place = NULL, *t = NULL;
	/* a free one, or that of the oldest task that has ended */
	for (struct task **at = w->task; at < w->task + TASKS_MAX && !(place && !*place); at++) {
		if (!*at || ((*at)->state != TASK_RUNS && (!place || (*at)->id < (*place)->id)))
			place = at;
	}
	if (place)
		t = calloc(1, sizeof *t);
	if (!t)
		return fault_set(f, FAULT_LIMIT, "%u tasks are already running. Wait until one has "
						 "finished",
				 TASKS_MAX);
	*t = (struct task){ .id = w->tasks + 1, .title = title, .show = show };
	snprintf(t->folder, sizeof t->folder, "%s", folder);
	snprintf(t->again, sizeof t->again, "%s", again);
	buffer_init(&t->out, WEB_PAGE_MAX);
	const struct worker_watch watch = { run_job, on_progress, on_end, t };
	t->worker = worker_start(w->base, &watch, &(struct job){ v, work, arg }, f);
	if (!t->worker) {
		task_free(t);
		return -1;
	}
	for (unsigned i = 0; i < TASKS_MAX; i++) {     /* the folder goes with its newest task */
		if (w->task[i] && !strcmp(w->task[i]->folder, folder))
			*w->task[i]->folder = '\0';
	}
	task_free(*place);
	*place = t;
	w->tasks = t->id;
	return visit_go(v, "/task/%u", t->id);
}

/* --- its page --- */

const struct task *task_find(const struct web *w, const char *id)
{
	const unsigned long wanted = strtoul(id, NULL, 10);
	for (unsigned i = 0; i < TASKS_MAX; i++) {
		if (w->task[i] && w->task[i]->id == wanted)
			return w->task[i];
	}
	return NULL;
}

json_t *task_json(const struct task *t)
{
	return json_loadb((const char *)t->out.data, t->out.used, 0, NULL);
}

void task_refusal(struct visit *v, const struct task *t)
{
	frame_note(v, UI_WARN, visit_fault(v, &t->fault));
	if (*t->again)
		html(v, "<p>%s</p>\n", ui_link("primary", "", t->again, _("Try again")));
}

int web_task(struct visit *v, struct fault *f)
{
	const struct task *t = task_find(v->web, v->rest);
	char number[NUMBER_TEXT];
	if (!t)
		return fault_set(f, FAULT_ABSENT, "the result of this task is no longer available. "
						  "The history shows what was recorded");
	const bool has_failed = t->state == TASK_REFUSED && !t->out.used;
	if (has_failed && (!*t->again || fault_is_of_form(&t->fault))) {
		*f = t->fault;
		return -1;
	}
	json_t *said = t->state == TASK_RUNS || has_failed ? NULL : task_json(t);
	frame_titled(v, _(t->title));
	if (t->state == TASK_RUNS) {
		/* the script asks for this page until the task has ended */
		html(v, "<div class=\"card\" data-task=\"/task/%u\">\n<p>%s</p>\n"
			"<progress aria-label=\"%s\"", t->id,
			_("This task is in progress. You can continue to work."), _("Progress"));
		if (t->total)
			html(v, " max=\"%llu\" value=\"%llu\"", (unsigned long long)t->total,
				(unsigned long long)t->done);
		html(v, "></progress>\n<p class=\"total\"><strong>%s</strong></p>\n"
			"<noscript><p><a href=\"/task/%u\">%s</a></p></noscript>\n</div>\n",
			t->count ? number_text(t->count, v->who->french, number) : "", t->id,
				_("Refresh the progress"));
	} else if (has_failed) {
		task_refusal(v, t);
	} else if (said) {
		t->show(v, t, said);
	} else {
		return fault_set(f, FAULT_BUG, "trac returned no result. Please report this bug");
	}
	json_decref(said);
	frame_end(v);
	return 0;
}
