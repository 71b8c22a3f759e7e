/* The list of alerts. */
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/runtime/internal.h"
#include "store/home/state_file.h"

#define INCIDENTS_BYTES_MAX (ALERTS_MAX * sizeof(struct alert))

/* Whether the alert is of that topic, or of one that a bare topic stands for. */
static bool is_about(const struct alert *a, uint64_t topic)
{
	return a->topic == topic || (topic <= UINT8_MAX && (a->topic & UINT8_MAX) == topic);
}

static struct alert *alerts_find(struct alerts *a, uint64_t topic)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (is_about(&a->item[i], topic))
			return &a->item[i];
	}
	return NULL;
}

static void take_out(struct alerts *a, unsigned i)
{
	a->count--;
	memmove(&a->item[i], &a->item[i + 1], (a->count - i) * sizeof a->item[0]);
}

/* If the list is full, removes the oldest alert of alert_incident(), or else the oldest one. */
static void make_room(struct alerts *a)
{
	const struct alert *past = alerts_find(a, TOPIC_PAST);
	if (a->count == ALERTS_MAX)
		take_out(a, past ? (unsigned)(past - a->item) : 0);
}

/* Returns false if an alert already has the same text. */
static bool add(struct alerts *a, uint64_t topic, const struct fault *f, bool mild)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (!strcmp(a->item[i].fault.text, f->text))
			return false;
	}
	make_room(a);
	a->item[a->count++] = (struct alert){
		.topic = topic,
		.fault = *f,
		.since_ms = clock_wall_ms(),
		.mild = mild,
	};
	return true;
}

/* If the file cannot be written, the incidents last only until the next start. */
static void save_incidents(const struct runtime *self)
{
	struct buffer file = { .max = INCIDENTS_BYTES_MAX };
	for (unsigned i = 0; i < self->alerts.count; i++) {
		const struct alert *a = &self->alerts.item[i];
		if (a->is_saved)
			incident_write(&file, &a->fault, a->since_ms);
	}
	state_file_write(self->settings.home, STATE_INCIDENTS,
			 (struct span){ file.data, file.used });
	buffer_clear(&file);
}

/* The loaded incidents are mild. Otherwise a supervisor that restarts tracd when /health fails
 * would do so for ever. */
void alerts_load_incidents(struct runtime *self)
{
	struct buffer file = { .max = INCIDENTS_BYTES_MAX };
	struct alert a = { TOPIC_PAST, .mild = true, .is_saved = true };
	struct reader r;
	state_file_read(self->settings.home, STATE_INCIDENTS, &file);
	reader_init(&r, file.data, file.used);
	while (self->alerts.count < ALERTS_MAX && incident_read(&r, &a.fault, &a.since_ms))
		self->alerts.item[self->alerts.count++] = a;
	buffer_clear(&file);
}

/* Logs the alert that was just added, and saves it if it is an incident. */
static void record_newest(struct runtime *self)
{
	struct alert *a = &self->alerts.item[self->alerts.count - 1];
	log_line(LOG_ALERT, "%s", a->fault.text);
	a->is_saved = is_about(a, TOPIC_PAST);
	if (a->is_saved)
		save_incidents(self);
}

void alert_raise(struct runtime *self, uint64_t topic, const struct fault *f)
{
	if (add(&self->alerts, topic, f, false))
		record_newest(self);
}

void alert_raise_text(struct runtime *self, uint64_t topic, const char *words)
{
	struct fault f;
	fault_words(&f, FAULT_REFUSED, words);
	alert_raise(self, topic, &f);
}

/* Returns true if the alert is new. */
static bool set_mild(struct alerts *a, uint64_t topic, const struct fault *f)
{
	struct alert *old = alerts_find(a, topic);
	if (old)
		old->fault = *f;
	return !old && add(a, topic, f, true);
}

void alert_warn(struct runtime *self, uint64_t topic, const struct fault *f)
{
	if (set_mild(&self->alerts, topic, f))
		record_newest(self);
}

void alert_warn_quietly(struct runtime *self, uint64_t topic, const struct fault *f)
{
	set_mild(&self->alerts, topic, f);
}

void alert_incident(struct runtime *self, const struct fault *f)
{
	alert_raise(self, TOPIC_PAST, f);
}

void alert_incident_text(struct runtime *self, const char *words)
{
	alert_raise_text(self, TOPIC_PAST, words);
}

void alert_passing_incident(struct runtime *self, const struct fault *f)
{
	if (add(&self->alerts, TOPIC_PAST, f, false))
		log_line(LOG_ALERT, "%s", f->text);
}

bool alert_is_raised(struct runtime *self, uint64_t topic)
{
	return alerts_find(&self->alerts, topic) != NULL;
}

/* An alert that was only reworded is raised again before this runs. */
void alerts_log_ended(void *runtime)
{
	struct runtime *self = runtime;
	for (unsigned i = 0; i < self->ended.count; i++) {
		if (!alerts_find(&self->alerts, self->ended.item[i].topic))
			log_line(LOG_NOTE, "alert ended: %s", self->ended.item[i].fault.text);
	}
	self->ended.count = 0;
}

static void note_ended(struct runtime *self, const struct alert *ended)
{
	job_activate(&self->log_ended);
	if (self->ended.count < ALERTS_MAX)
		self->ended.item[self->ended.count++] = *ended;
}

void alert_clear(struct runtime *self, uint64_t topic)
{
	struct alerts *a = &self->alerts;
	for (unsigned i = a->count; i-- > 0;) {
		if (!is_about(&a->item[i], topic))
			continue;
		note_ended(self, &a->item[i]);
		take_out(a, i);
	}
}

void alert_update(struct runtime *self, uint64_t topic, const struct fault *f)
{
	const struct alert *last = alerts_find(&self->alerts, topic);

	/* On a full disk small writes may succeed: keep the alert until space returns. */
	if (last && !(last->fault.code == FAULT_FULL && self->room_low)
	    && (!f || strcmp(f->text, last->fault.text)))
		alert_clear(self, topic);
	if (f)
		alert_raise(self, topic, f);
}

void alerts_clear_write_errors(struct runtime *self)
{
	for (enum topic t = TOPIC_COMMIT; t <= TOPIC_SIGN; t++)
		alert_clear(self, t);
}

void runtime_set_disk_low(struct runtime *self, bool is_low)
{
	if (self->room_low && !is_low)
		alerts_clear_write_errors(self);
	self->room_low = is_low;
}

bool runtime_is_disk_low(const struct runtime *self)
{
	return self->room_low;
}

const struct alerts *runtime_alerts(const struct runtime *self)
{
	return &self->alerts;
}

void alerts_clear_incidents(struct runtime *self)
{
	struct alerts *a = &self->alerts;
	for (unsigned i = a->count; i-- > 0;) {
		if (is_about(&a->item[i], TOPIC_PAST))
			take_out(a, i);
	}
	save_incidents(self);
}

const char *alerts_find_grave(const struct alerts *a)
{
	for (unsigned i = a->count; i-- > 0;) {
		if (!a->item[i].mild)
			return a->item[i].fault.text;
	}
	return NULL;
}
