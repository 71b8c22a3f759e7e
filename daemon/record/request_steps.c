/* Turns events into steps of requests. */
#include "daemon/record/request_steps.h"

#include <string.h>

#include "daemon/record/device_history.h"
#include "daemon/record/private_data.h"
#include "proto/event/commune.h"
#include "proto/event/keys.h"
#include "store/private/requests.h"

/* Returns the request that the event names, or NULL. */
static const char *read_step(const Trac__Event *e, struct request_step *out)
{
	*out = (struct request_step){ .time_ms = e->time_ms, .zone_minutes = event_zone(e) };
	if (e->id.len != EVENT_ID_SIZE)
		return NULL;
	memcpy(out->event, e->id.data, EVENT_ID_SIZE);
	if (e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED) {
		out->device_type = (int)e->need_requested->device_type;
		out->public = (int)e->need_requested->public_;
		out->is_urgent = e->need_requested->urgent;
		return e->need_requested->need;
	}
	if (e->body_case == TRAC__EVENT__BODY_RESERVED) {
		out->state = e->reserved->cancelled ? REQUEST_WAITING : REQUEST_RESERVED;
		return e->reserved->need;
	}
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return NULL;
	out->state = e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY
			     ? REQUEST_WITH_PARTNER
			     : REQUEST_MET;
	return e->made_available->need;
}

int requests_follow(struct private_db *db, const Trac__Event *typed, struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct request_step step;
	struct request known;
	const char *need = read_step(typed, &step);
	if (!need)
		return 0;
	request_code(need, code);
	const int rc = step.device_type ? 1 : requests_get(db, code, &known, f);
	if (rc <= 0)
		return rc;
	if (step.device_type && strcmp(need, code) != 0
	    && requests_set_text(db, code, REQUEST_REFERENCE, need, f) < 0)
		return -1;
	return requests_add_step(db, code, &step,
				 step.state == REQUEST_WAITING ? NULL : event_device(typed), f);
}

static int cancel_step(struct node *n, const Trac__Event *hand_over, const Trac__Event *error,
		       struct fault *f)
{
	struct fault ignored; /* A return is recorded also if the private database is unreadable. */
	struct private_db *db = private_data(n, &ignored);
	if (!db || hand_over->id.len != EVENT_ID_SIZE
	    || requests_have_event(db, hand_over->id.data, &ignored) <= 0)
		return 0;
	db = private_data_write(n, f);
	return db ? requests_cancel_step(db, hand_over->id.data, error->id.data, f) : -1;
}

int requests_follow_return(struct node *n, struct txn *t, const Trac__Event *e, struct fault *f)
{
	struct recorded_history h;
	if (e->body_case != TRAC__EVENT__BODY_RETURNED
	    || e->returned->reason != TRAC__RETURN_REASON__DELIVERY_ERROR)
		return 0;
	int rc = recorded_history_fold(n, t, e, &h, f);
	for (unsigned i = h.life ? h.life->hand_over_count : 0; rc == 0 && i-- > 0;) {
		const struct hand_over *one = &h.life->hand_over[i];
		if (one->status_by == h.added)
			rc = cancel_step(n, h.life->line[one->line].input->event, e, f);
	}
	recorded_history_clear(&h);
	return rc;
}

/* A correction does not need the private database, so it is recorded also if that is unreadable. */
int requests_follow_correction(struct node *n, const Trac__Event *correction, struct fault *f)
{
	const ProtobufCBinaryData *target = &correction->corrected->target;
	struct fault ignored;
	struct private_db *db = private_data(n, &ignored);
	if (!db || target->len != EVENT_ID_SIZE || correction->id.len != EVENT_ID_SIZE
	    || requests_have_event(db, target->data, &ignored) <= 0)
		return 0;
	db = private_data_write(n, f);
	return db ? requests_correct(db, target->data, correction->id.data, f) : -1;
}

int requests_forget_household(struct private_db *db, const Trac__Event *typed, struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct request_step step;
	const char *need = read_step(typed, &step);
	if (step.state != REQUEST_MET && !step.device_type)
		return 0;
	int rc = requests_set_commune(db, step.event, "", f);
	if (need)
		request_code(need, code);
	for (unsigned i = 0; need && rc == 0 && i < REQUEST_TEXTS; i++)
		rc = requests_set_text(db, code, i, "", f);
	return rc;
}
