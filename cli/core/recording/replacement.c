/* Notices a hand-over that may replace a device in after-sales. As an ordinary hand-over, it would
 * count its household a second time. */
#include "cli/core/output/lang.h"
#include "cli/core/recording/internal.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"

/* Returns 1 if the device of an earlier hand-over has come back from it for a repair, 0, or -1. */
static int is_in_after_sales(struct batch *b, unsigned position, const Trac__Event *earlier,
			     struct fault *f)
{
	struct event_set *set = &b->queue->events;
	char *device = (char *)event_lookup_key(earlier);
	struct history h = { 0 };
	if (!device || earlier->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return 0;
	int rc = event_set_look_up(set, &b->client, &device, 1, false, f);
	if (rc == 0)
		event_set_fold(set, device, b->queue->first_unsent + position, &h);
	const struct life *l = rc == 0 ? life_meant(&h.lives, device) : NULL;
	if (l && l->in_repair && l->hand_over_count)
		rc = l->line[l->hand_over[l->hand_over_count - 1].line].input->event->time_ms
		     == earlier->time_ms;
	history_clear(&h);
	return rc;
}

int replacement_judge(struct batch *b, unsigned position, const struct life *before,
		      struct fault *f)
{
	const Trac__Event *e = batch_event(b, position);
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE || !recipient_is_told(e)
	    || !recipient_name(e) || e->made_available->exchange || e->made_available->to_owner
	    || (before && before->in_repair) || batch_find_replacing(b, e))
		return 0;
	q.name = (char *)recipient_name(e);
	request.body_case = TRAC__REQUEST__BODY_RECIPIENTS;
	request.recipients = &q;
	Trac__Reply *reply = client_answer(&b->client, &request, TRAC__REPLY__BODY_RECIPIENTS, f);
	int rc = reply ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < reply->recipients->n_event; i++) {
		const ProtobufCBinaryData bytes = reply->recipients->event[i];
		Trac__Event *earlier = event_open((struct span){ bytes.data, bytes.len }, f);
		rc = earlier ? is_in_after_sales(b, position, earlier, f) : -1;
		unpack_free(earlier);
	}
	if (rc > 0)
		batch_finding(b, position)->warnings.text[WARNING_MAY_REPLACE] = N_(
			"this person has a device in after-sales, and would count twice. For a "
			"replacement, use Replace on that device's page, or add exchange=yes");
	unpack_free(reply);
	return rc < 0 ? -1 : 0;
}
