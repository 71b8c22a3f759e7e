/*
 * The runtime: what every subsystem needs from the process.
 *
 * It owns the event loop, the settings, the alerts, the scheduler of jobs, and the child processes.
 * It also defines calls, by which subsystems answer requests. It knows nothing about logs or
 * devices.
 *
 * Invariants:
 * - All delayed work is a named job. No other file creates a timer.
 * - The address of the settings never changes. A reload changes some of their values in place.
 * - Once runtime_stop() was called, no subsystem may write to a log or publish anything.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_RUNTIME_RUNTIME_H
#define TRAC_RUNTIME_RUNTIME_H

#include <event2/event.h>
#include <event2/event_struct.h>

#include "daemon/common/channel.h"
#include "daemon/runtime/spawner.h"
#include "proto/base/fault.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/topic.h"
#include "store/home/settings.h"

struct member;
struct runtime;

/* Copies the settings. The spawner is borrowed, and may be NULL if no child will be started. */
struct runtime *runtime_create(const struct settings *settings, struct spawner *spawner,
			       struct fault *f);
void runtime_destroy(struct runtime *self);

const struct settings *runtime_settings(const struct runtime *self);
/* Reads the settings file again, and ends the alerts about single incidents. `late` receives the
 * names of the changed settings that need a restart. After a failure, nothing has changed. */
int runtime_reload(struct runtime *self, char late[SETTINGS_NAMES_MAX], struct fault *f);
struct event_base *runtime_event_base(const struct runtime *self);
/* Returns the wall-clock time of runtime_create(). */
int64_t runtime_started_ms(const struct runtime *self);

/* --- running and stopping --- */

/* After this exit code, main() opens the node again under its new name. Any error overrides it. */
#define RUNTIME_REOPEN 1

/* Runs the event loop until runtime_stop(), and returns the exit code. */
int runtime_run(struct runtime *self);
/* Ends the loop. The code comes from fault_exit(), and the highest one wins. */
void runtime_stop(struct runtime *self, int exit_code);
/* Stops after a failed write, when the state on disk is unknown. The next start reads that
 * state. */
void runtime_fail(struct runtime *self, const struct fault *f);
bool runtime_is_stopping(const struct runtime *self);
int runtime_exit_code(const struct runtime *self);

/* --- jobs --- */

/* A job is a member of its owner's struct, which must not move. A zeroed job may be cancelled. */
struct job {
	const char *name; /* At the level "trace", the log names slow jobs. */
	void (*run)(void *owner);
	void *owner;
	struct event timer;
};

void job_init(struct job *j, struct runtime *rt, const char *name, void (*run)(void *owner),
	      void *owner);
/* Makes the job yield to sockets and to all other jobs. */
void job_set_idle(struct job *j);
/* Replaces any earlier schedule. With a delay of 0, the loop first polls its sockets. */
void job_schedule(struct job *j, int64_t delay_ms);
/* Runs the job in this turn of the loop, after the input that is already waiting. */
void job_activate(struct job *j);
bool job_is_scheduled(const struct job *j);
/* The owner must call this before it frees the job. */
void job_cancel(struct job *j);

/* These tasks run in this order: once before tracd reports that it is ready, then every 10 s. */
enum maintenance_task {
	MAINTAIN_IDENTITY,
	MAINTAIN_DISK_SPACE,
	MAINTAIN_PRUNED_LOGS,
	MAINTAIN_PRIVATE_DATABASE,
	MAINTAIN_REMOVALS,
	MAINTAIN_HOUSEHOLD_SUMS,
	MAINTAIN_HEALTH,
	MAINTAIN_STORE_FILE,
	MAINTAIN_REDACTIONS,
	MAINTAIN_ATTACHMENTS,
	MAINTAIN_CONTROL_SOCKET,
	MAINTAIN_SNAPSHOTS,
	MAINTAIN_MOVED_HOUSEHOLDS,
	MAINTAIN_REPORTS,
	MAINTENANCE_TASKS,
};

void runtime_set_maintenance(struct runtime *self, enum maintenance_task task,
			     void (*run)(void *owner), void *owner);
/* Runs all those tasks now, and schedules their next run. */
void runtime_maintain(struct runtime *self);

/* --- the clock --- */

/* Fails unless the wall clock is trusted. Call it before anything irreversible that depends on the
 * date: a deletion by age, a report, a dated signature. FAULT_BUSY means that the clock is still
 * being compared. The recording subsystem decides (daemon/record/clock_rule.h). */
int runtime_check_clock(const struct runtime *self, struct fault *f);
void runtime_set_clock_check(struct runtime *self, int (*check)(void *owner, struct fault *f),
			     void *owner);

/* --- observers --- */

/* A subsystem keeps the callbacks of higher ones in this list, and calls them in their order. */
#define OBSERVERS_MAX 8
#define OBSERVERS(type) \
	struct { \
		unsigned count; \
		const type *calls[OBSERVERS_MAX]; \
		void *ctx[OBSERVERS_MAX]; \
	}
#define OBSERVERS_ADD(list, observer, context) \
	do { \
		assert((list).count < OBSERVERS_MAX); \
		(list).calls[(list).count] = (observer); \
		(list).ctx[(list).count++] = (context); \
	} while (0)
#define OBSERVERS_CALL(list, event, ...) \
	do { \
		for (unsigned o = 0; o < (list).count; o++) \
			if ((list).calls[o]->event) \
				(list).calls[o]->event((list).ctx[o] __VA_OPT__(, ) __VA_ARGS__); \
	} while (0)

/* --- alerts --- */

/* An alert is a condition on which the administrator must act. It is logged when it begins and when
 * it ends, and trac status lists it meanwhile. The code that raises an alert also clears it. */
#define ALERTS_MAX 16

struct alert {
	uint64_t topic;
	struct fault fault;
	int64_t since_ms; /* This is wall-clock time. */
	bool mild;        /* GET /health ignores the alert. */
	bool is_saved;    /* The alert is an incident that outlasts a restart. */
};

struct alerts {
	unsigned count;
	struct alert item[ALERTS_MAX]; /* The oldest comes first. */
};

const struct alerts *runtime_alerts(const struct runtime *self);
/* Raises an alert that makes GET /health fail, unless one has the same text. */
void alert_raise(struct runtime *self, uint64_t topic, const struct fault *f);
void alert_raise_text(struct runtime *self, uint64_t topic, const char *words);
/* Raises a mild alert, or replaces the text of that topic's alert and keeps its time. */
void alert_warn(struct runtime *self, uint64_t topic, const struct fault *f);
/* The same without a line in the log, for an alert that repeats the cause of another. */
void alert_warn_quietly(struct runtime *self, uint64_t topic, const struct fault *f);
/* Reports something that happened once, as alert_raise() does with TOPIC_PAST. The alert lasts
 * until the next reload, even across restarts. */
void alert_incident(struct runtime *self, const struct fault *f);
void alert_incident_text(struct runtime *self, const char *words);
/* The same for an incident of the open connections, which a restart ends too. */
void alert_passing_incident(struct runtime *self, const struct fault *f);
/* Reports the result of a repeated attempt: its error, or NULL after a success. */
void alert_update(struct runtime *self, uint64_t topic, const struct fault *f);
void alert_clear(struct runtime *self, uint64_t topic);
bool alert_is_raised(struct runtime *self, uint64_t topic);
/* Ends the alerts about failed writes, because writing works again. */
void alerts_clear_write_errors(struct runtime *self);
/* Returns the text of the latest alert that makes GET /health fail, or NULL. */
const char *alerts_find_grave(const struct alerts *a);
/* While space is short, alert_update() keeps alerts about a full disk, because small writes may
 * still succeed. They all end when space returns. */
void runtime_set_disk_low(struct runtime *self, bool is_low);
bool runtime_is_disk_low(const struct runtime *self);

/* --- child processes --- */

/* A child that ends is restarted, after a delay that doubles while it keeps ending within a minute.
 * Its standard error is copied to the log. */
struct child_calls {
	void (*started)(void *owner); /* The owner must now send its configuration. */
	void (*message)(void *owner, struct span bytes);
	void (*ended)(void *owner, const char *why); /* This may be NULL. */
};

struct child {
	struct runtime *runtime;
	void *owner;
	enum spawn_program program;
	const char *name;
	struct child_calls calls;
	struct channel *channel; /* This is NULL while the child is down. */
	unsigned restarts;
	unsigned ends; /* This counts consecutive early ends. */
	int64_t wait_ms;
	struct job timer;          /* It resets `ends`, or restarts the child. */
	struct event *hearing;     /* It reads the child's standard error. */
	char last[FAULT_TEXT_MAX]; /* This is the last line from there. */
};

void child_init(struct child *c, struct runtime *rt, enum spawn_program program, const char *name,
		const struct child_calls *calls, void *owner);
int child_start(struct child *c, struct fault *f);
void child_restart(struct child *c, const char *why);
void child_destroy(struct child *c);
/* Returns -1 if the child is down or its queue is full. */
int child_send(struct child *c, const struct buffer *b);

/* --- calls --- */

/* A subsystem defines these functions for each kind of work that continues after its handler. */
struct call_work {
	void (*destroy)(void *work); /* It first stops the work, if that is unfinished. */
	void (*read_progress)(const void *work, Trac__Progress *out); /* This may be NULL. */
};

/*
 * A call is a request that is being answered. Its owner sets the first five members, and passes it
 * to a handler. The handler either writes the reply at once, or makes the call pending with
 * call_defer(). The owner must then keep the call and its request in place, and leave the reply
 * alone, until done() is called or the owner cancels the call.
 */
struct call {
	const Trac__Request *request;
	const struct member *asker; /* NULL: this node. It is valid until the handler returns. */
	struct buffer reply;        /* This receives a packed Reply. The owner frees it. */
	void (*done)(void *ctx, const struct fault *error); /* The reply is void after an error. */
	void *ctx;
	/* Work in the worker thread sets these two. */
	int64_t work_us;       /* This is the processor time that it has used. */
	uint64_t members_size; /* This is the size of the member log in its snapshot. */
	const struct call_work *work_type;
	void *work; /* This is NULL unless the call is pending. */
};

/* Takes over the work, and destroys any earlier work of the call. */
void call_defer(struct call *c, const struct call_work *type, void *work);
/* Destroys the work, and calls done(). The handler must have returned. `error` may be NULL. */
void call_finish(struct call *c, const struct fault *error);
bool call_is_pending(const struct call *c);
/* The call must be pending. */
void call_read_progress(const struct call *c, Trac__Progress *out);
/* Destroys the work, if there is any, without calling done(). */
void call_cancel(struct call *c);

/* --- replies --- */

/* Each function that takes a buffer replaces its content with one packed Reply of control.proto. */
void reply_write(const Trac__Reply *r, struct buffer *b);
void reply_body(Trac__Reply__BodyCase which, const void *body, struct buffer *b);
void reply_refusal(const struct fault *f, struct buffer *b);
void reply_done(struct buffer *b);
/* These two return values that borrow from the fault. */
void reply_fill_refusal(const struct fault *f, Trac__Refusal *out);
ProtobufCBinaryData reply_parts(const struct fault *f);

#endif
