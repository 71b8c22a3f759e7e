/* Answers which household details other members can read in this node's logs. */
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/process/reply.h"
#include "daemon/record/hand_overs.h"
#include "proto/event/recipient.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"

/* Entries that one request examines. Other clients wait meanwhile. */
#define ENTRIES_PER_REQUEST 16384

static void count_log(struct txn *t, struct position at, Trac__ExposureReply *r)
{
	const uint64_t size = log_size(t, at.log);
	for (; at.index < size && r->examined < ENTRIES_PER_REQUEST; at.index++) {
		Trac__Event *e = event_stored(t, at);
		r->readable += e && recipient_has_details(e);
		r->examined++;
		unpack_free(e);
	}
}

void answer_exposure(struct node *n, const Trac__Request *request, struct buffer *b)
{
	Trac__ExposureReply r = TRAC__EXPOSURE_REPLY__INIT;
	uint64_t skip = request->exposure->skip;
	struct fault f;
	struct txn *t = txn_begin(n->store, false, &f);
	if (!t) {
		reply_refusal(&f, b);
		return;
	}
	for (uint32_t log = 1; log <= log_last(t); log++) {
		const struct member *m = log_author(n->registry, t, log);
		if (log != n->own && log != n->aside && (!m || strcmp(m->name, n->settings.member)))
			continue;
		const uint64_t size = log_size(t, log), first = skip < size ? skip : size;
		skip -= first;
		count_log(t, (struct position){ log, first }, &r);
	}
	r.has_examined = r.has_readable = r.has_stays = true;
	r.stays = hand_overs_stay(n, t);
	txn_abort(t);
	reply_body(TRAC__REPLY__BODY_EXPOSURE, &r, b);
}
