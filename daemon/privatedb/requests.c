/* Keeps requests for equipment (store/private/requests.h) in step with the events. */
#include <string.h>

#include "daemon/privatedb/internal.h"
#include "proto/calendar/commune.h"
#include "proto/event/keys.h"
#include "proto/members/standalone.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/private/requests.h"

bool requests_are_concerned(const Trac__Event *typed)
{
	struct request_step step;
	return request_read_step(typed, &step) != NULL;
}

/* Version 1.0.0 stored no steps, so its requests are known only by their events. Returns 1 if the
 * request is one of these, 0 if not, or -1. */
static int is_request_without_steps(struct privatedb *self, struct private_db *db, const char *need,
				    struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct recipient_list rows = { 0 };
	request_code(need, code);
	int rc = requests_have_steps(db, code, f);
	if (rc != 0)
		return rc < 0 ? -1 : 0;
	rc = recipients_of_name(self, need, &rows, f);
	for (unsigned i = 0; rc == 0 && i < rows.count; i++) {
		Trac__Event *e;
		rc = recipients_read(self, rows.one[i].id, &e, NULL, f);
		if (rc > 0)
			rc = e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED
			     && e->need_requested->need && !strcmp(e->need_requested->need, need);
		unpack_free(e);
	}
	recipient_list_clear(&rows);
	return rc;
}

/* Marks a hand-over whose request has no step here, unless the request may exist all the same. */
static int mark_unknown(struct privatedb *self, struct private_db *db, const Trac__Event *typed,
			struct fault *f)
{
	int rc = requests_are_checked(db, is_standalone(registry_network(self->registry)), f);
	if (rc <= 0)
		return rc;
	rc = is_request_without_steps(self, db, typed->made_available->need, f);
	if (rc != 0)
		return rc < 0 ? -1 : 0;
	return requests_mark_unknown(db, typed->id.data, f);
}

int requests_follow(struct privatedb *self, struct private_db *db, const Trac__Event *typed,
		    struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct request_step step;
	struct request known;
	const char *need = request_read_step(typed, &step);
	if (!need)
		return 0;
	request_code(need, code);
	const int rc = step.device_type ? 1 : requests_get(db, code, &known, f);
	if (rc == 0 && typed->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return mark_unknown(self, db, typed, f);
	if (rc <= 0)
		return rc;
	if (step.device_type && strcmp(need, code) != 0
	    && requests_set_text(db, code, REQUEST_REFERENCE, need, f) < 0)
		return -1;
	return requests_add_step(db, code, &step,
				 step.state == REQUEST_WAITING ? NULL : event_device(typed), f);
}

int requests_forget_household(struct private_db *db, const Trac__Event *typed, struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct request_step step;
	const char *need = request_read_step(typed, &step);
	if (step.state != REQUEST_MET && !step.device_type)
		return 0;
	int rc = requests_set_commune(db, step.event, "", f);
	if (need)
		request_code(need, code);
	for (unsigned i = 0; need && rc == 0 && i < REQUEST_TEXTS; i++)
		rc = requests_set_text(db, code, i, "", f);
	return rc;
}

int requests_forget_spelling(struct private_db *db, const Trac__Event *typed, const char *name,
			     struct fault *f)
{
	static const enum request_text personal[] = { REQUEST_PERSON, REQUEST_CONTACT,
						      REQUEST_NOTE };
	struct request r;
	int rc = requests_of_event(db, typed->id.data, &r, f);
	if (rc <= 0 || !name_is_similar(r.text[REQUEST_PERSON], name))
		return rc < 0 ? -1 : 0;
	for (size_t i = 0; rc >= 0 && i < sizeof personal / sizeof *personal; i++)
		rc = requests_set_text(db, r.code, personal[i], "", f);
	return rc;
}

void requests_drop_unmet(struct privatedb *self, Trac__Event *typed, struct fault *f)
{
	struct fault why;
	if (typed->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE || !typed->made_available->need)
		return;
	struct private_db *db = privatedb_read(self, &why);
	const int is_met = db ? requests_is_met_by(db, typed->id.data, &why) : -1;
	if (is_met == 0)
		typed->made_available->need = NULL;
	if (is_met < 0)
		*f = why;
}

/* --- corrections and returns --- */

/* These events do not need the private database, so they are recorded also if it is unreadable. */
int requests_apply_link(struct privatedb *self, uint16_t tag, const uint8_t target[EVENT_ID_SIZE],
			const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	struct fault ignored;
	struct private_db *db = privatedb_read(self, &ignored);
	if (db && requests_have_event(db, target, &ignored) > 0) {
		if (!privatedb_write(self, f))
			return -1;
		const int rc = (tag == TAG_RETURN || tag == TAG_DELIVERY
					? requests_cancel_step(db, target, tag == TAG_RETURN, f)
					: requests_correct(db, target, event, f));
		if (rc < 0)
			return -1;
		if (tag == TAG_RETURN)
			self->cancelled_steps = CANCELLED_SOME;
	}
	return tag == TAG_UNDO ? reservations_undo(self, target, f) : 0;
}

/* The target may have no step yet, if its own changes are still waiting to be redone. */
static int follow_link(struct privatedb *self, uint16_t tag, ProtobufCBinaryData target,
		       const Trac__Event *e, struct fault *f)
{
	if (target.len != EVENT_ID_SIZE || e->id.len != EVENT_ID_SIZE)
		return 0;
	if (requests_apply_link(self, tag, target.data, e->id.data, f) < 0)
		return -1;
	if (self->event.has_begun || self->must_redo)
		unsaved_stage(self, tag, (struct span){ target.data, target.len });
	return 0;
}

int requests_follow_correction(struct privatedb *self, const Trac__Event *correction,
			       struct fault *f)
{
	const Trac__Corrected *c = correction->corrected;
	return follow_link(self, c->has_replacement ? TAG_CORRECTION : TAG_UNDO, c->target,
			   correction, f);
}

int privatedb_follow_delivery(struct privatedb *self, const Trac__Event *hand_over, bool is_error,
			      const Trac__Event *cause, struct fault *f)
{
	return follow_link(self, is_error ? TAG_RETURN : TAG_DELIVERY, hand_over->id, cause, f);
}

bool privatedb_may_have_cancelled_step(struct privatedb *self)
{
	if (self->cancelled_steps == CANCELLED_UNKNOWN) {
		struct fault ignored; /* The next call tries again. */
		struct private_db *db = privatedb_read(self, &ignored);
		const int rc = db ? requests_have_cancelled_step(db, &ignored) : -1;
		if (rc >= 0)
			self->cancelled_steps = rc ? CANCELLED_SOME : CANCELLED_NONE;
	}
	return self->cancelled_steps != CANCELLED_NONE;
}
