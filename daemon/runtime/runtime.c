/* Owns the event loop and the settings, and runs the periodic maintenance. */
#include "daemon/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/notify.h"
#include "daemon/runtime/internal.h"

#define MAINTENANCE_INTERVAL_MS 10000

static void on_maintenance(void *runtime)
{
	notify_systemd("WATCHDOG=1");
	runtime_maintain(runtime);
}

struct runtime *runtime_create(const struct settings *settings, struct spawner *spawner,
			       struct fault *f)
{
	struct runtime *self = calloc(1, sizeof *self);
	self->base = event_base_new();
	if (!self->base || event_base_priority_init(self->base, PRIORITIES) < 0) {
		fault_set(f, FAULT_FULL, "%s: %s", "epoll", strerror(errno));
		runtime_destroy(self);
		return NULL;
	}
	self->settings = *settings;
	self->spawner = spawner;
	self->started_ms = clock_wall_ms();
	job_init(&self->log_ended, self, "log ended alerts", alerts_log_ended, self);
	job_init(&self->maintenance, self, "maintenance", on_maintenance, self);
	alerts_load_incidents(self);
	return self;
}

void runtime_destroy(struct runtime *self)
{
	if (!self)
		return;
	job_cancel(&self->log_ended);
	job_cancel(&self->maintenance);
	if (self->base)
		event_base_free(self->base);
	free(self);
}

const struct settings *runtime_settings(const struct runtime *self)
{
	return &self->settings;
}

struct event_base *runtime_event_base(const struct runtime *self)
{
	return self->base;
}

int64_t runtime_started_ms(const struct runtime *self)
{
	return self->started_ms;
}

int runtime_reload(struct runtime *self, char late[SETTINGS_NAMES_MAX], struct fault *f)
{
	struct settings fresh, *now = &self->settings;
	if (settings_load(&fresh, now->home, f) < 0)
		return -1;
	memcpy(now->listen, fresh.listen, sizeof now->listen);
	memcpy(now->address, fresh.address, sizeof now->address);
	memcpy(now->title, fresh.title, sizeof now->title);
	memcpy(now->structure, fresh.structure, sizeof now->structure);
	memcpy(now->commune, fresh.commune, sizeof now->commune);
	memcpy(now->contact, fresh.contact, sizeof now->contact);
	now->directory_contact = fresh.directory_contact;
	memcpy(now->directory_hours, fresh.directory_hours, sizeof now->directory_hours);
	memcpy(now->directory_accepts, fresh.directory_accepts, sizeof now->directory_accepts);
	memcpy(now->backup_copy, fresh.backup_copy, sizeof now->backup_copy);
	now->peer_count = fresh.peer_count;
	memcpy(now->peer, fresh.peer, sizeof now->peer);
	now->log_level = fresh.log_level;
	now->scope = fresh.scope;
	now->move_hand_overs = fresh.move_hand_overs;
	now->monthly_totals = fresh.monthly_totals;
	now->witness_policy = fresh.witness_policy;
	now->witness_log_count = fresh.witness_log_count;
	memcpy(now->witness_log, fresh.witness_log, sizeof now->witness_log);
	/* Only trac status --tell and tracd-sql read the next ones. */
	memcpy(now->alert_program, fresh.alert_program, sizeof now->alert_program);
	memcpy(now->sql, fresh.sql, sizeof now->sql);
	now->api = fresh.api;
	settings_differ(&fresh, now, late);
	if (*late)
		log_line(LOG_NOTE, "these settings take effect only after a restart: %s", late);
	log_init("tracd", now->log_level);
	alerts_clear_incidents(self);
	return 0;
}

int runtime_run(struct runtime *self)
{
	event_base_loop(self->base, EVLOOP_NO_EXIT_ON_EMPTY);
	return self->exit_code;
}

void runtime_stop(struct runtime *self, int exit_code)
{
	self->stopping = true;
	if (exit_code > self->exit_code)
		self->exit_code = exit_code;
	event_base_loopexit(self->base, NULL);
}

void runtime_fail(struct runtime *self, const struct fault *f)
{
	log_line(LOG_ALERT,
		 "%s. tracd is stopping so that nothing is published after a failed "
		 "write. Start it again",
		 f->text);
	runtime_stop(self, fault_exit(FAULT_IO));
}

bool runtime_is_stopping(const struct runtime *self)
{
	return self->stopping;
}

int runtime_exit_code(const struct runtime *self)
{
	return self->exit_code;
}

void runtime_set_maintenance(struct runtime *self, enum maintenance_task task,
			     void (*run)(void *owner), void *owner)
{
	self->task[task].run = run;
	self->task[task].owner = owner;
}

void runtime_maintain(struct runtime *self)
{
	job_schedule(&self->maintenance, MAINTENANCE_INTERVAL_MS);
	for (unsigned i = 0; i < MAINTENANCE_TASKS && !self->stopping; i++) {
		if (self->task[i].run)
			self->task[i].run(self->task[i].owner);
	}
}

void runtime_set_clock_check(struct runtime *self, int (*check)(void *owner, struct fault *f),
			     void *owner)
{
	self->clock.check = check;
	self->clock.owner = owner;
}

int runtime_check_clock(const struct runtime *self, struct fault *f)
{
	if (self->clock.check)
		return self->clock.check(self->clock.owner, f);
	return fault_set(f, FAULT_BUSY,
			 "clock: this machine has not compared its time with other nodes yet. Try "
			 "again in a few seconds");
}
