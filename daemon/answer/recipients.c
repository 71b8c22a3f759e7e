/* Answers what this workshop keeps of who got a device, corrects it, and lets it go. */
#include <stdlib.h>
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/host/clock.h"
#include "daemon/process/reply.h"
#include "daemon/record/hash_key.h"
#include "daemon/record/recipients.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/event/recipient.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"

/* Texts of one event that can lose a name at once. */
#define ALIASES_MAX 64

struct asked {
	struct node *node;
	const Trac__RecipientsRequest *request;
	struct txn *txn;
	struct recipients list;
	unsigned count;
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];   /* of the device */
	bool meant;
	unsigned aliases;
	struct alias alias[ALIASES_MAX];
};

/* --- which lines --- */

static void look_at(void *ctx, const struct ident *id)
{
	struct asked *a = ctx;
	for (unsigned i = 0; i < a->count; i++)
		a->meant = a->meant || !strcmp(a->value[i], id->value);
}

/* The same alias as in the log. */
static const char *alias_of(void *ctx, const char *text)
{
	struct asked *a = ctx;
	if (a->aliases == ALIASES_MAX)
		return NULL;
	hash_key_alias(a->node, text, &a->alias[a->aliases]);
	return a->alias[a->aliases++].text;
}

/* Whether a line is asked for. A name that is asked for is not in e any more. */
static bool is_meant(struct asked *a, const struct recipient *one, Trac__Event *e)
{
	const Trac__RecipientsRequest *q = a->request;
	if (q->name) {
		a->aliases = 0;
		a->meant = erases_name(e, 0, q->name, alias_of, a) > 0;
		e->has_erases = false;
		e->has_salt = true;
		return a->meant;
	}
	a->meant = false;
	for (size_t i = 0; i < q->n_event && !a->meant; i++)
		a->meant = q->event[i].len == EVENT_ID_SIZE &&
			!memcmp(q->event[i].data, one->id, EVENT_ID_SIZE);
	event_idents(e, look_at, a);
	return a->meant && one->month && !one->goes;
}

/* The entry of a line; empty: it was not recorded, or waits in quarantine. */
static struct span entry_of(const struct asked *a, const struct recipient *one)
{
	struct span entry = { NULL, 0 };
	struct position at;
	if (recipients_logged(a->node, a->txn, one->id, &at))
		log_entry(a->txn, at.log, at.index, &entry);
	return entry;
}

/* Tells the line if it is asked for, and lets it go, or the name in it. A line that a later one
 * has replaced goes whole. */
static int answer_line(struct asked *a, struct recipient *one, Trac__RecipientsReply *to,
		       struct fault *f)
{
	const Trac__RecipientsRequest *q = a->request;
	Trac__Event *e = recipients_event(&a->list, one);
	const bool meant = e && is_meant(a, one, e);
	int rc = 0;
	if (meant && one->month)
		to->event[to->n_event++] = (ProtobufCBinaryData){ one->event_size,
								  a->list.bytes.data + one->event };
	if (meant && q->device) {
		const struct span entry = entry_of(a, one);
		to->logged[to->n_logged++] = (ProtobufCBinaryData){ entry.size,
								    (uint8_t *)entry.data };
	}
	if (q->forget && !one->month)
		rc = recipients_forget(a->node, one, f);
	else if (q->forget && meant)
		rc = q->name ? recipients_replace(a->node, one, e, f) :
			recipients_let_go(a->node, &a->list, one, f);
	unpack_free(e);
	return rc;
}

/* --- correcting --- */

/* Whether others would read the same of both. */
static bool is_same_to_others(const Trac__Event *a, const Trac__Event *b, enum stays what)
{
	const Trac__Event *const both[2] = { a, b };
	struct recipient_draft d;
	struct buffer seen[2];
	for (unsigned i = 0; i < 2; i++) {
		buffer_init(&seen[i], ENTRY_SIZE_MAX);
		pack(recipient_hidden(both[i], what, &d), &seen[i]);
	}
	const bool is = seen[0].used == seen[1].used &&
		!memcmp(seen[0].data, seen[1].data, seen[0].used);
	buffer_clear(&seen[0]);
	buffer_clear(&seen[1]);
	return is;
}

/* Keeps a hand-over that says something else of who got the device. */
static int change(struct asked *a, struct span changed, struct fault *f)
{
	struct fault ignored;
	Trac__Event *e = event_checked(changed, clock_wall_ms(), f);
	if (!e)
		return -1;
	const struct recipient *one = e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE ?
		recipients_find(&a->list, e->id.data) : NULL;
	Trac__Event *was = one && !one->goes ? recipients_event(&a->list, one) : NULL;
	Trac__Event *logged = was ? event_open(entry_of(a, one), &ignored) : NULL;
	int rc = was ? 0 : fault_set(f, FAULT_ABSENT, "nothing is kept here of that event");
	if (was) {
		e->has_salt = true;
		e->salt = was->salt;
		rc = is_same_to_others(was, e, logged ? recipient_stays(logged) : STAYS_NAME) ?
			recipients_replace(a->node, one, e, f) :
			fault_set(f, FAULT_REFUSED, "the log has this, so it cannot be changed here: correct "
				  "the event with trac record corrected");
	}
	unpack_free(logged);
	unpack_free(was);
	unpack_free(e);
	return rc;
}

void answer_recipients(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__RecipientsRequest *q = request->recipients;
	struct asked a = { .node = n, .request = q };
	Trac__RecipientsReply body = TRAC__RECIPIENTS_REPLY__INIT;
	struct fault f = { 0 };
	if (q->device && strlen(q->device) <= TEXT_MAX)
		a.count = ident_readings(q->device, a.value);
	int rc = recipients_read(n, q->event, q->n_event, &a.list, &f);
	body.event = calloc(a.list.count + 1, sizeof *body.event);
	body.logged = calloc(a.list.count + 1, sizeof *body.logged);
	if (rc == 0 && (!body.event || !body.logged))
		rc = fault_set(&f, FAULT_FULL, "no memory for recipients");
	if (rc == 0 && !(a.txn = txn_begin(n->store, false, &f)))
		rc = -1;
	if (rc == 0 && q->has_changed)
		rc = change(&a, (struct span){ q->changed.data, q->changed.len }, &f);
	for (unsigned i = 0; rc == 0 && !q->has_changed && i < a.list.count; i++)
		rc = answer_line(&a, &a.list.one[i], &body, &f);
	if (rc == 0 && recipients_sync(n, &f) == 0)
		reply_body(TRAC__REPLY__BODY_RECIPIENTS, &body, b);
	else
		reply_refusal(&f, b);
	txn_abort(a.txn);
	free(body.event);
	free(body.logged);
	recipients_clear(&a.list);
}
