/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_RUNTIME_INTERNAL_H
#define TRAC_RUNTIME_INTERNAL_H

#include "daemon/runtime/runtime.h"

struct runtime {
	struct settings settings;
	struct event_base *base;
	struct spawner *spawner;
	int64_t started_ms;
	struct alerts alerts;
	struct alerts ended; /* These are cleared, but not logged yet. */
	struct job log_ended, maintenance;
	struct {
		void (*run)(void *owner);
		void *owner;
	} task[MAINTENANCE_TASKS];
	struct {
		int (*check)(void *owner, struct fault *f);
		void *owner;
	} clock;
	bool room_low;
	bool stopping;
	int exit_code;
};
/* Sockets and jobs have the default priority of 2, and idle jobs have 3. */
#define PRIORITIES 4

/* --- alerts.c --- */

/* This is the job that logs the ends of alerts. */
void alerts_log_ended(void *runtime);
void alerts_load_incidents(struct runtime *self);
void alerts_clear_incidents(struct runtime *self);

#endif
