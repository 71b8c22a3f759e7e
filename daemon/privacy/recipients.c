/* Answers what this workshop keeps of who got a device, corrects it, and lets it go. */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/privacy/internal.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/private/wal.h"

struct asked {
	struct privacy *privacy;
	const Trac__RecipientsRequest *request;
	struct txn *txn;
	unsigned count;
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1]; /* of the device */
	bool meant;
};

/* --- which lines --- */

static void look_at(void *ctx, const struct ident *id)
{
	struct asked *a = ctx;
	for (unsigned i = 0; i < a->count; i++)
		a->meant = a->meant || !strcmp(a->value[i], id->value);
}

static const char *unchanged(void *ctx, const char *text)
{
	(void)ctx;
	return text;
}

static bool is_listed(const struct recipient_list *list, unsigned end, const struct recipient *one)
{
	for (unsigned i = 0; i < end; i++) {
		if (!memcmp(list->one[i].id, one->id, EVENT_ID_SIZE))
			return true;
	}
	return false;
}

/* Removes the rows from `first` on that the list already has before it. */
static void drop_repeated(struct recipient_list *list, unsigned first)
{
	unsigned kept = first;
	for (unsigned i = first; i < list->count; i++) {
		if (!is_listed(list, first, &list->one[i]))
			list->one[kept++] = list->one[i];
	}
	list->count = kept;
}

/* Lists the rows that the request may concern, by their indexes. */
static int list_candidates(struct asked *a, struct recipient_list *list, struct fault *f)
{
	const Trac__RecipientsRequest *q = a->request;
	int rc = privatedb_read(a->privacy->privatedb, f) ? 0 : -1;
	if (q->name)
		return recipients_of_name(a->privacy->privatedb, q->name, list, f);
	if (q->newest && !q->forget && rc == 0)
		return recipient_list_newest(privatedb_read(a->privacy->privatedb, f), q->newest,
					     list, f);
	for (size_t i = 0; rc == 0 && i < q->n_event + a->count; i++) {
		const unsigned before = list->count;
		if (i >= q->n_event)
			rc = recipients_of_device(a->privacy->privatedb, a->value[i - q->n_event],
						  list, f);
		else if (q->event[i].len == EVENT_ID_SIZE)
			rc = recipients_of_event(a->privacy->privatedb, q->event[i].data, list, f);
		drop_repeated(list, before);
	}
	return rc;
}

/* Whether a line is asked for. */
static bool is_meant(struct asked *a, const struct recipient *one, Trac__Event *e)
{
	const Trac__RecipientsRequest *q = a->request;
	if (q->name)
		return erases_name(e, 0, q->name, unchanged, NULL) > 0;
	a->meant = q->newest && !q->forget;
	for (size_t i = 0; i < q->n_event && !a->meant; i++)
		a->meant = q->event[i].len == EVENT_ID_SIZE
			   && !memcmp(q->event[i].data, one->id, EVENT_ID_SIZE);
	event_idents(e, look_at, a);
	return a->meant && !one->is_leaving;
}

/* The entry of a line; empty: it was not recorded, or waits in quarantine. */
static struct span entry_of(const struct asked *a, const uint8_t id[EVENT_ID_SIZE])
{
	struct span entry = { NULL, 0 };
	struct position at;
	if (recipients_find_event(a->privacy->privatedb, a->txn, id, &at))
		log_entry(a->txn, at.log, at.index, &entry);
	return entry;
}

/* Adds a row to the reply if it is asked for, and lets it go. */
static int answer_row(struct asked *a, const struct recipient *one, const Trac__Recipient *row,
		      Trac__RecipientsReply *to, struct fault *f)
{
	const Trac__RecipientsRequest *q = a->request;
	Trac__Event *e = recipients_event(row, f);
	int rc = e ? 0 : -1;
	const bool meant = e && is_meant(a, one, e);
	if (meant) {
		to->event[to->n_event++] = row->event;
		to->withdrawn[to->n_withdrawn++] = recipients_is_withdrawn(a->privacy->privatedb,
									   a->txn, e);
	}
	if (meant && q->device) {
		const struct span entry = entry_of(a, one->id);
		to->logged[to->n_logged++] = (ProtobufCBinaryData){ entry.size,
								    (uint8_t *)entry.data };
	}
	if (meant && q->forget && !q->name)
		rc = recipients_forget(a->privacy->privatedb, one->id, f);
	unpack_free(e);
	return rc;
}

/* Every trac erase asks for this, so its record also stands for the other places. */
static int erase_name(struct privacy *self, struct txn *t, const char *name, struct fault *f)
{
	const struct removal_key key = removal_key(self->privatedb);
	return recipients_erase_name(self->privatedb, t, name, f) < 0
		       ? -1
		       : removal_note(self->privatedb, removal_digest_of_name(&key, name), f);
}

/* Writes the reply, unless it fails. */
static int answer_rows(struct asked *a, const struct recipient_list *list, struct buffer *b,
		       struct fault *f)
{
	Trac__RecipientsReply body = TRAC__RECIPIENTS_REPLY__INIT;
	Trac__Recipient **row = calloc(list->count + 1, sizeof *row);
	body.event = calloc(list->count + 1, sizeof *body.event);
	body.logged = calloc(list->count + 1, sizeof *body.logged);
	body.withdrawn = calloc(list->count + 1, sizeof *body.withdrawn);
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < list->count; i++) {
		row[i] = recipients_open(a->privacy->privatedb, list->one[i].id, f);
		if (row[i])
			rc = answer_row(a, &list->one[i], row[i], &body, f);
		else if (f->code != FAULT_ABSENT)
			rc = -1;
	}
	if (rc == 0 && a->request->forget && a->request->name)
		rc = erase_name(a->privacy, a->txn, a->request->name, f);
	rc = privatedb_commit(a->privacy->privatedb, rc, f);
	/* trac erase has more to delete, and checks this at its end. */
	if (rc == 0 && a->request->forget && !a->request->name)
		rc = wal_purge_deleted(privatedb_read(a->privacy->privatedb, f), WAL_WAIT_MS, f);
	if (rc == 0)
		reply_body(TRAC__REPLY__BODY_RECIPIENTS, &body, b);
	for (unsigned i = 0; i < list->count; i++)
		unpack_free(row[i]);
	free(row);
	free(body.event);
	free(body.logged);
	free(body.withdrawn);
	return rc;
}

/* Writes the reply, unless it fails. */
static int answer_lost(struct asked *a, ProtobufCBinaryData id, struct buffer *b, struct fault *f)
{
	Trac__RecipientsReply body = TRAC__RECIPIENTS_REPLY__INIT;
	Trac__Event *e = id.len == EVENT_ID_SIZE
				 ? event_open(entry_of(a, id.data), &(struct fault){ 0 })
				 : NULL;
	const int is_lost = e ? recipients_is_lost(a->privacy->privatedb, e, f) : 0;
	unpack_free(e);
	if (is_lost < 0)
		return -1;
	body.has_is_lost = body.is_lost = is_lost;
	reply_body(TRAC__REPLY__BODY_RECIPIENTS, &body, b);
	return 0;
}

/* --- correcting --- */

static bool is_same_but_for_name(const Trac__Event *a, const Trac__Event *b)
{
	const Trac__Event *const both[2] = { a, b };
	struct recipient_draft d;
	struct buffer seen[2];
	for (unsigned i = 0; i < 2; i++) {
		buffer_init(&seen[i], ENTRY_SIZE_MAX);
		pack(recipient_hidden(both[i], STAYS_NAME, &d), &seen[i]);
	}
	const bool is = seen[0].used == seen[1].used
			&& !memcmp(seen[0].data, seen[1].data, seen[0].used);
	buffer_clear(&seen[0]);
	buffer_clear(&seen[1]);
	return is;
}

/* Renames the recipient of a hand-over. Hubs must see any other change, as it changes totals. */
static int change(struct asked *a, struct span changed, struct fault *f)
{
	Trac__Event *e = event_checked(changed, clock_wall_ms(), f);
	if (!e)
		return -1;
	Trac__Recipient *row = recipients_open(a->privacy->privatedb, e->id.data, f);
	const bool is_kept = row && !row->goes && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
	if (row && !is_kept)
		fault_set(f, FAULT_ABSENT, "this node keeps no recipient data for that event");
	Trac__Event *was = is_kept ? recipients_event(row, f) : NULL;
	int rc = -1;
	if (was) {
		e->has_salt = true;
		e->salt = was->salt;
		const struct recipient_flags flags = { .is_retained = row->retained };
		rc = is_same_but_for_name(was, e)
			     ? recipients_replace(a->privacy->privatedb, e, flags, f)
			     : fault_set(
				       f, FAULT_REFUSED,
				       "only the recipient's name can be changed without an entry "
				       "in the log. Correct the event with trac edit");
	}
	unpack_free(was);
	unpack_free(row);
	unpack_free(e);
	return privatedb_commit(a->privacy->privatedb, rc, f);
}

void privacy_answer_recipients(struct privacy *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__RecipientsRequest *q = request->recipients;
	struct asked a = { .privacy = self, .request = q };
	struct recipient_list list = { .count = 0 };
	struct fault f = { 0 };
	if (q->device && strlen(q->device) <= TEXT_MAX)
		a.count = ident_readings(q->device, a.value);
	a.txn = txn_begin(self->store, false, &f);
	int rc = a.txn ? 0 : -1;
	if (rc == 0)
		rc = q->has_changed
			     ? change(&a, (struct span){ q->changed.data, q->changed.len }, &f)
			     : list_candidates(&a, &list, &f);
	if (rc == 0 && q->has_lost)
		rc = answer_lost(&a, q->lost, b, &f);
	else if (rc == 0)
		rc = answer_rows(&a, &list, b, &f);
	if (rc < 0)
		reply_refusal(&f, b);
	txn_abort(a.txn);
	recipient_list_clear(&list);
	if (q->forget)
		replay_reconcile(self);
}
