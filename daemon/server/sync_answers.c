/* Answers to trac sync, which carries segments between a USB drive and this node. */
#include "daemon/common/clock.h"
#include "daemon/server/internal.h"
#include "proto/wire/unpack.h"

#define SET(r, field, value) ((r)->has_##field = true, (r)->field = (value))

static ProtobufCBinaryData data_of(struct span s)
{
	return (ProtobufCBinaryData){ s.size, (uint8_t *)s.data };
}

/* The workshop gets the member log as soon as that lists it. */
static void take_applicant(struct server *self, const struct applicant *from, struct buffer *b)
{
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	struct fault why = { 0 };
	bool admitted;
	const bool refused =
		admission_add_applicant(self->admission, from->request, &admitted, &why) < 0;
	if (admitted)
		SET(&body, lacks, data_of(from->lacks));
	else
		SET(&body, request, data_of(from->request));
	if (refused) {
		body.refused = why.text;
		SET(&body, refused_parts, reply_parts(&why));
	}
	reply_body(TRAC__REPLY__BODY_SYNC, &body, b);
}

static void sync_take(struct server *self, struct span segment, struct buffer *b)
{
	struct applicant from;
	if (admission_read_application(segment, &from)) {
		take_applicant(self, &from, b);
		return;
	}
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	struct usb_imported taken;
	struct buffer open;
	buffer_init(&open, SEGMENT_BODY_MAX);
	const uint64_t known = registry_size(self->registry);
	usb_import(self->usb, segment, &open, &taken);
	/* decide on the petitions of hubs at once, so that the admissions go back with the USB
	 * drive */
	const uint64_t before = registry_size(self->registry);
	admission_decide_forwarded(self->admission);
	const uint64_t admitted = registry_size(self->registry) - before;
	SET(&body, foreign, taken.foreign);
	SET(&body, for_others, taken.foreign && segment_is_for_others(self->replication, segment));
	/* An earlier segment may have a listing of a member that was unknown until now. */
	SET(&body, again, taken.again || registry_size(self->registry) > known);
	SET(&body, entries, taken.entries + admitted);
	SET(&body, files, attachments_count_arrived(self->attachments));
	if (taken.lacks.data)
		SET(&body, lacks, data_of(taken.lacks));
	if (taken.word.data)
		SET(&body, word, data_of(taken.word));
	reply_body(TRAC__REPLY__BODY_SYNC, &body, b);
	buffer_clear(&open);
}

/* Signs first, if that is allowed, so that the summary segment tells of it. */
static int sync_sign(struct server *self, const Trac__SyncRequest *q, uint64_t *drive,
		     struct fault *f)
{
	struct span word[USB_CONFIRMATIONS_MAX];
	unsigned count = 0;
	if (q->confirmed && usb_choose_signing_drive(self->usb, drive, f) < 0)
		return -1;
	for (; count < q->n_word && count < USB_CONFIRMATIONS_MAX; count++)
		word[count] = (struct span){ q->word[count].data, q->word[count].len };
	return usb_sign(self->usb, drive, word, count, f);
}

/* Makes the summary segment: what this node wants, or its request for admission. */
static int make_first(struct server *self, const Trac__SyncRequest *q, uint64_t *drive,
		      struct buffer *segment, Trac__SyncReply *body, struct fault *f)
{
	struct applicant me;
	struct buffer letters;
	if (sync_sign(self, q, drive, f) < 0)
		return -1;
	if (!admission_is_needed(self->admission)) {
		buffer_init(&letters, SEGMENT_BODY_MAX);
		admission_put_forwarded(self->admission, &letters);
		scope_begin_offline(self->replication);
		partners_put_question(self->partners, &letters);
		attachments_put_requests(self->attachments, &letters);
		partners_put_listings(self->partners, &letters);
		const int rc = usb_write_summary(self->usb, *drive,
						 (struct span){ letters.data, letters.used },
						 segment, f);
		buffer_clear(&letters);
		return rc;
	}
	if (admission_write_application(self->admission, segment, f) < 0)
		return -1;
	if (admission_read_application((struct span){ segment->data, segment->used }, &me))
		SET(body, request, data_of(me.request));
	return 0;
}

static void sync_begin(struct server *self, const Trac__SyncRequest *q, struct buffer *segment,
		       struct buffer *b)
{
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	char name[USB_NAME_SIZE];
	struct fault f = { 0 };
	uint64_t drive = q->stick, published;
	if (make_first(self, q, &drive, segment, &body, &f) < 0) {
		reply_refusal(&f, b);
		return;
	}
	if (drive != 0)
		health_note_server(self);
	published = gossip_signed_size(replication_gossip(self->replication));
	usb_name_file(self->usb, name);
	body.name = name;
	SET(&body, sheet, data_of((struct span){ segment->data, segment->used }));
	SET(&body, unsigned_count,
	    ledger_own_log(self->ledger)->size
		    + (ledger_own_log(self->ledger)->holding_log
			       ? ledger_own_log(self->ledger)->holding_size
			       : 0)
		    - published);
	SET(&body, stick, drive);
	SET(&body, quarantine, usb_must_keep_file(self->usb));
	SET(&body, confirmed, drive != 0);
	SET(&body, cosigns,
	    gossip_may_cosign(replication_gossip(self->replication), clock_mono_ms()));
	SET(&body, alone, keys_cosigner(self->keys) && !body.cosigns && !body.quarantine);
	reply_body(TRAC__REPLY__BODY_SYNC, &body, b);
}

static void sync_give(struct server *self, const Trac__SyncRequest *q, struct buffer *segment,
		      struct buffer *b)
{
	struct usb_position at = { q->log, q->start, q->answered };
	struct fault f = { 0 };
	uint64_t entries = 0;
	const struct span lacks = { q->lacks.data, q->lacks.len };
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	struct buffer answers, wants;
	buffer_init(&answers, SEGMENT_BODY_MAX);
	buffer_init(&wants, SEGMENT_BODY_MAX);
	if (!q->answered)
		partners_put_answer(self->partners, lacks, &answers, &wants);
	const int rc = usb_export(self->usb, lacks, (struct span){ answers.data, answers.used },
				  &at, segment, &entries, &f);
	if (rc > 0)
		SET(&body, sheet, data_of((struct span){ segment->data, segment->used }));
	/* what the reader will lack once it has the answers in this segment */
	if (wants.used > 0)
		SET(&body, lacks, data_of((struct span){ wants.data, wants.used }));
	SET(&body, entries, entries);
	SET(&body, log, at.log);
	SET(&body, start, at.start);
	SET(&body, answered, at.answered);
	if (rc < 0)
		reply_refusal(&f, b);
	else
		reply_body(TRAC__REPLY__BODY_SYNC, &body, b);
	buffer_clear(&answers);
	buffer_clear(&wants);
}

/* Makes the next segment with files that a summary segment asks this node for. */
static void sync_files(struct server *self, const Trac__SyncRequest *q, struct buffer *segment,
		       struct buffer *b)
{
	struct shared_place at = { q->file, q->start };
	Trac__SyncReply reply = TRAC__SYNC_REPLY__INIT;
	struct buffer body;
	struct fault f = { 0 };
	buffer_init(&body, SEGMENT_BODY_MAX);
	attachments_put_pieces(self->attachments, (struct span){ q->lacks.data, q->lacks.len }, &at,
			       &body);
	const struct span bytes = { body.data, body.used };
	if (body.failed)
		buffer_check(&body, FAULT_WORDS("the file for the USB drive"), &f);
	else if (bytes.size > 0
		 && segment_seal(self->replication, SEGMENT_ALL, bytes, segment, &f) == 0)
		SET(&reply, sheet, data_of((struct span){ segment->data, segment->used }));
	SET(&reply, file, at.file);
	SET(&reply, start, at.offset);
	if (f.code)
		reply_refusal(&f, b);
	else
		reply_body(TRAC__REPLY__BODY_SYNC, &reply, b);
	buffer_clear(&body);
}

void answer_sync(struct server *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__SyncRequest *q = request->sync;
	struct buffer segment;
	buffer_init(&segment, SEGMENT_BYTES_MAX);
	if (q->has_take)
		sync_take(self, (struct span){ q->take.data, q->take.len }, b);
	else if (q->has_lacks && q->has_file)
		sync_files(self, q, &segment, b);
	else if (q->has_lacks)
		sync_give(self, q, &segment, b);
	else
		sync_begin(self, q, &segment, b);
	buffer_clear(&segment);
}
