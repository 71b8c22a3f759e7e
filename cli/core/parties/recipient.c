/* Reads the private records of who has received a device. tracd keeps one for each version. */
#include <stdlib.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/parties/parties.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"

static Trac__Event *open_event(const ProtobufCBinaryData *bytes)
{
	struct fault ignored;
	return bytes->len ? event_open((struct span){ bytes->data, bytes->len }, &ignored) : NULL;
}

static void read_reply(struct recipient_records *out, const Trac__RecipientsReply *r)
{
	out->at = calloc(r->n_event + 1, sizeof *out->at);
	/* The first pass takes the records that stand. */
	for (int pass = 0; pass < 2; pass++) {
		for (size_t i = 0; i < r->n_event; i++) {
			const bool is_withdrawn = i < r->n_withdrawn && r->withdrawn[i];
			Trac__Event *typed = is_withdrawn == pass ? open_event(&r->event[i]) : NULL;
			if (!typed)
				continue;
			out->at[out->total++] = (struct recipient_record){
				typed, i < r->n_logged ? open_event(&r->logged[i]) : NULL
			};
			out->count += !is_withdrawn;
		}
	}
}

int parties_ask_recipients(struct recipient_records *out, const char *home,
			   Trac__RecipientsRequest *q, struct fault *f)
{
	*out = (struct recipient_records){ 0 };
	Trac__Reply *r = client_recipients(home, q, f);
	int rc = r ? 0 : -1;
	if (r)
		read_reply(out, r->recipients);
	unpack_free(r);
	if (rc == 0 && q->forget && out->total)
		home_note_erasure(home);
	return rc;
}

void parties_clear_recipients(struct recipient_records *r)
{
	for (unsigned i = 0; i < r->total; i++) {
		unpack_free(r->at[i].typed);
		unpack_free(r->at[i].logged);
	}
	free(r->at);
	*r = (struct recipient_records){ 0 };
}

int parties_read_record(const char *home, ProtobufCBinaryData id, Trac__Event **out,
			struct fault *f)
{
	Trac__Reply *r = NULL;
	*out = NULL;
	if (client_hand_overs(home, &id, 1, &r, f) < 0)
		return -1;
	const ProtobufCBinaryData *bytes = r && r->recipients->n_event ? r->recipients->event
								       : NULL;
	*out = bytes ? event_open((struct span){ bytes->data, bytes->len }, f) : NULL;
	const int rc = bytes && !*out ? -1 : 0;
	unpack_free(r);
	return rc;
}

int parties_read_hand_over(const char *home, const Trac__Event *logged, Trac__Event **out,
			   struct fault *f)
{
	*out = NULL;
	return logged->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
		       ? parties_read_record(home, logged->id, out, f)
		       : 0;
}

Trac__Mode parties_read_mode(const char *home, const Trac__Event *hand_over)
{
	Trac__Event *typed = NULL;
	struct fault ignored;
	if (!hand_over->made_available->has_mode && hand_over->has_kept)
		parties_read_hand_over(home, hand_over, &typed, &ignored);
	const Trac__Mode mode = (typed ? typed : hand_over)->made_available->mode;
	unpack_free(typed);
	return mode;
}

const char *parties_recipient_name(const Trac__Event *typed)
{
	const char *name = typed ? recipient_name(typed) : NULL;
	return name && !alias_is(name) ? name : NULL;
}

const char *parties_recipient_label(const Trac__Event *typed)
{
	const char *name = typed ? recipient_name(typed) : NULL;
	return name && alias_is(name) ? _("name removed") : name;
}
