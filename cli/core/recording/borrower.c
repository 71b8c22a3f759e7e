/* Only its borrower can keep a lent device without bringing it back. Anybody else would get the
 * borrower's files. */
#include "cli/core/output/lang.h"
#include "cli/core/recording/internal.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"

int hand_over_read_whole(const struct batch *b, const struct life_input *input, Trac__Event **out,
			 struct fault *f)
{
	ProtobufCBinaryData id = input->event->id;
	Trac__Reply *r = nullptr;
	if (input->index < INDEX_PENDING && client_hand_overs(b->client.home, &id, 1, &r, f) < 0)
		return -1;
	const ProtobufCBinaryData *kept = r && r->recipients->n_event ? r->recipients->event
								      : nullptr;
	*out = kept ? event_open((struct span){ kept->data, kept->len }, f)
		    : event_copy(input->event, f);
	unpack_free(r);
	return *out ? 0 : -1;
}

int borrower_judge(struct batch *b, unsigned position, const struct life *before, struct fault *f)
{
	const Trac__Event *e = batch_event(b, position);
	const struct life_input *loan = before ? life_loan(before) : nullptr;
	Trac__Event *whole;
	if (!loan || e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE || !recipient_name(e)
	    || event_goes_to_intermediary(loan->event) || batch_find_replacing(b, e))
		return 0;
	if (hand_over_read_whole(b, loan, &whole, f) < 0)
		return -1;
	struct finding *found = batch_finding(b, position);
	if (recipient_name(whole) && !name_is_similar(recipient_name(whole), recipient_name(e))) {
		found->warnings.text[WARNING_ALREADY_GONE] = N_(
			"lent to another person, whose files it may hold: record its return first");
		found->reason = REASON_UNKNOWN;
	}
	unpack_free(whole);
	return 0;
}
