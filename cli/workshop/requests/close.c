/* Closes or reopens a request, or gives it a hand-over that is already recorded. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/workshop/requests/requests.h"
#include "proto/event/check.h"
#include "store/private/households.h"

/* Returns the hand-over of this workshop that can be given a request, or NULL. */
static const Trac__Event *find_hand_over(const struct selection *a, struct fault *f)
{
	const struct form *s = a->device;
	const struct life *life = form_life(s);
	const struct life_line *line = life && life->state == STATE_DISTRIBUTED
					       ? life_hand_over(life, life->cycle_count - 1)
					       : NULL;
	if (!line || strcmp(line->input->author, a->context.member) != 0) {
		fault_set(f, FAULT_INPUT,
			  "this workshop has not handed over a device \"%s\". Check its "
			  "number, or record its hand-over for this request",
			  quote_text(s->typed).text);
		return NULL;
	}
	const Trac__MadeAvailable *b = line->input->event->made_available;
	if (!b->need && !b->exchange)
		return line->input->event;
	fault_set(f, FAULT_INPUT,
		  "the device \"%s\" has met another request, or replaces another device. "
		  "Check its number",
		  quote_text(s->typed).text);
	return NULL;
}

int request_serve(const struct action_context *by, const char *who, const char *code,
		  const char *device, struct fault *f)
{
	struct request r = { 0 };
	struct selection a;
	if (!*device)
		return fault_set(f, FAULT_INPUT,
				 "enter the number of the device that the household got");
	if (request_load(by->home, code, &r, f) < 0)
		return -1;
	if (r.last.state == REQUEST_MET || r.last.state == REQUEST_WITH_PARTNER)
		return fault_set(f, FAULT_INPUT,
				 "this request already has the device %s. Choose another request",
				 r.device);
	const Trac__Event *hand_over = action_select(&a, by, (char *const[]){ (char *)device }, 1,
						     f) < 0
					       ? NULL
					       : find_hand_over(&a, f);
	int rc = hand_over ? 0 : -1;
	if (rc == 0 && r.last.state == REQUEST_RESERVED)
		rc = correction_release_device(by, who, r.device, f);
	if (rc == 0)
		rc = correction_set_request(by->home, hand_over, r.code, f);
	selection_clear(&a);
	return rc;
}

int request_close(const struct action_context *by, const char *who, const char *code,
		  const char *reason, struct fault *f)
{
	enum request_state state = REQUEST_MET + 1;
	struct request r = { 0 };
	while (state < REQUEST_STATES && strcmp(reason, request_states[state].word) != 0)
		state++;
	if (state == REQUEST_STATES && strcmp(reason, REQUEST_MISTAKE) != 0)
		return fault_set(f, FAULT_USAGE,
				 "\"%s\" is not a reason. Specify withdrawn, equipped_elsewhere, "
				 "unreachable or mistake",
				 quote_text(reason).text);
	if (request_load(by->home, code, &r, f) < 0)
		return -1;
	if (r.last.state == state)
		return 0;
	if (r.last.state >= REQUEST_MET)
		return fault_set(f, FAULT_INPUT, "this request is already closed");
	if (r.last.state == REQUEST_WITH_PARTNER)
		return fault_set(f, FAULT_INPUT,
				 "a partner has the device %s for this request. Record that the "
				 "household received it, or that it came back",
				 r.device);
	if (r.last.state == REQUEST_RESERVED && correction_release_device(by, who, r.device, f) < 0)
		return -1;
	return state == REQUEST_STATES ? request_retract(by->home, &r, f)
				       : request_store_closure(by->home, r.code, state, f);
}

int request_reopen(const char *home, const char *code, struct fault *f)
{
	struct request r = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	if (request_load(home, code, &r, f) < 0)
		return -1;
	if (r.last.state < REQUEST_MET)
		return 0;
	if (r.last.state == REQUEST_MET)
		return fault_set(f, FAULT_INPUT,
				 "the device %s has met this request. Undo its hand-over, which "
				 "reopens the request",
				 r.device);
	if (household_is_erased(r.text[REQUEST_PERSON]))
		return fault_set(f, FAULT_INPUT,
				 "the name of this request was erased. Record a new request");
	/* Of two people who reopen it at once, only one undoes the closure. */
	for (unsigned i = 0; i < EVENT_ID_SIZE; i++)
		id[i] = r.last.event[EVENT_ID_SIZE - 1 - i];
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, requests_correct(db, r.last.event, id, f), f);
	private_close(db);
	return rc;
}
