/* Answers to trac sync, which carries sheets between a stick and this node. */
#include "daemon/answer/answers.h"

#include "daemon/attach/wanted.h"
#include "daemon/gossip/scope.h"
#include "daemon/gossip/stick.h"
#include "daemon/gossip/stick_sign.h"
#include "daemon/host/clock.h"
#include "daemon/members/newcomers.h"
#include "daemon/members/petitions.h"
#include "daemon/process/sheet.h"
#include "daemon/upkeep/listings.h"
#include "daemon/upkeep/partners.h"
#include "proto/wire/unpack.h"

#define SET(r, field, value) ((r)->has_##field = true, (r)->field = (value))

static ProtobufCBinaryData data_of(struct span s)
{
	return (ProtobufCBinaryData){ s.size, (uint8_t *)s.data };
}

/* The workshop gets the member log as soon as that lists it. */
static void take_newcomer(struct node *n, const struct newcomer *from, struct buffer *b)
{
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	struct fault why = { 0 };
	bool admitted;
	const bool refused = newcomers_take(n, from->request, &admitted, &why) < 0;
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

static void sync_take(struct node *n, struct span sheet, struct buffer *b)
{
	struct newcomer from;
	if (newcomer_read(sheet, &from)) {
		take_newcomer(n, &from, b);
		return;
	}
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	struct stick_taken taken;
	struct buffer open;
	buffer_init(&open, SHEET_BODY_MAX);
	const uint64_t known = registry_size(n->registry);
	stick_take(n, sheet, &open, &taken);
	/* decide on the petitions of hubs at once, so that the admissions go back with the stick */
	const uint64_t before = registry_size(n->registry);
	petitions_work(n);
	const uint64_t admitted = registry_size(n->registry) - before;
	SET(&body, foreign, taken.foreign);
	/* An earlier sheet may have a listing of a member that was unknown until now. */
	SET(&body, again, taken.again || registry_size(n->registry) > known);
	SET(&body, entries, taken.entries + admitted);
	SET(&body, files, wanted_came(n));
	if (taken.lacks.data)
		SET(&body, lacks, data_of(taken.lacks));
	if (taken.word.data)
		SET(&body, word, data_of(taken.word));
	reply_body(TRAC__REPLY__BODY_SYNC, &body, b);
	buffer_clear(&open);
}

/* Signs first, if that is allowed, so that the first sheet tells of it. */
static int sync_sign(struct node *n, const Trac__SyncRequest *q, uint64_t *stick, struct fault *f)
{
	struct span word[STICK_WORDS_MAX];
	unsigned count = 0;
	if (q->confirmed && stick_confirm(n, stick, f) < 0)
		return -1;
	for (; count < q->n_word && count < STICK_WORDS_MAX; count++)
		word[count] = (struct span){ q->word[count].data, q->word[count].len };
	return stick_sign(n, stick, word, count, f);
}

/* Makes the first sheet: what this node wants, or its request for admission. */
static int make_first(struct node *n, const Trac__SyncRequest *q, uint64_t *stick,
		      struct buffer *sheet, Trac__SyncReply *body, struct fault *f)
{
	struct newcomer self;
	struct buffer letters;
	if (sync_sign(n, q, stick, f) < 0)
		return -1;
	if (!newcomer_is(n)) {
		buffer_init(&letters, SHEET_BODY_MAX);
		petitions_put(n, &letters);
		scope_apart(n);
		partners_ask(n, &letters);
		wanted_ask(n, &letters);
		listings_put(n, &letters);
		const int rc = stick_begin(n, *stick, (struct span){ letters.data, letters.used },
					   sheet, f);
		buffer_clear(&letters);
		return rc;
	}
	if (newcomer_write(n, sheet, f) < 0)
		return -1;
	if (newcomer_read((struct span){ sheet->data, sheet->used }, &self))
		SET(body, request, data_of(self.request));
	return 0;
}

static void sync_begin(struct node *n, const Trac__SyncRequest *q, struct buffer *sheet,
		       struct buffer *b)
{
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	char name[STICK_NAME_SIZE];
	struct fault f = { 0 };
	uint64_t stick = q->stick, published;
	if (make_first(n, q, &stick, sheet, &body, &f) < 0) {
		reply_refusal(&f, b);
		return;
	}
	published = core_published(n->core);
	stick_name(n, name);
	body.name = name;
	SET(&body, sheet, data_of((struct span){ sheet->data, sheet->used }));
	SET(&body, unsigned_count, n->own_held + (n->aside ? n->aside_held : 0) - published);
	SET(&body, stick, stick);
	SET(&body, quarantine, stick_is_kept(n));
	SET(&body, confirmed, stick != 0);
	SET(&body, cosigns, core_may_cosign(n->core, clock_mono_ms()));
	SET(&body, alone, n->cosigner && !body.cosigns && !body.quarantine);
	reply_body(TRAC__REPLY__BODY_SYNC, &body, b);
}

static void sync_give(struct node *n, const Trac__SyncRequest *q, struct buffer *sheet,
		      struct buffer *b)
{
	struct stick_place at = { q->log, q->start, q->answered };
	struct fault f = { 0 };
	uint64_t entries = 0;
	const struct span lacks = { q->lacks.data, q->lacks.len };
	Trac__SyncReply body = TRAC__SYNC_REPLY__INIT;
	struct buffer answers, wants;
	buffer_init(&answers, SHEET_BODY_MAX);
	buffer_init(&wants, SHEET_BODY_MAX);
	if (!q->answered)
		partners_answer(n, lacks, &answers, &wants);
	const int rc = stick_give(n, lacks, (struct span){ answers.data, answers.used }, &at, sheet,
				  &entries, &f);
	if (rc > 0)
		SET(&body, sheet, data_of((struct span){ sheet->data, sheet->used }));
	/* what the reader will lack once it has the answers in this sheet */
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

/* Makes the next sheet with files that a first sheet asks this node for. */
static void sync_files(struct node *n, const Trac__SyncRequest *q, struct buffer *sheet,
		       struct buffer *b)
{
	struct shared_place at = { q->file, q->start };
	Trac__SyncReply reply = TRAC__SYNC_REPLY__INIT;
	struct buffer body;
	struct fault f = { 0 };
	buffer_init(&body, SHEET_BODY_MAX);
	shared_put(n, (struct span){ q->lacks.data, q->lacks.len }, &at, &body);
	const struct span bytes = { body.data, body.used };
	if (body.failed)
		fault_set(&f, FAULT_FULL, "not enough memory to exchange data with the USB drive");
	else if (bytes.size > 0 && sheet_seal(n, SHEET_ALL, bytes, sheet, &f) == 0)
		SET(&reply, sheet, data_of((struct span){ sheet->data, sheet->used }));
	SET(&reply, file, at.file);
	SET(&reply, start, at.offset);
	if (f.code)
		reply_refusal(&f, b);
	else
		reply_body(TRAC__REPLY__BODY_SYNC, &reply, b);
	buffer_clear(&body);
}

void answer_sync(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__SyncRequest *q = request->sync;
	struct buffer sheet;
	buffer_init(&sheet, SHEET_BYTES_MAX);
	if (q->has_take)
		sync_take(n, (struct span){ q->take.data, q->take.len }, b);
	else if (q->has_lacks && q->has_file)
		sync_files(n, q, &sheet, b);
	else if (q->has_lacks)
		sync_give(n, q, &sheet, b);
	else
		sync_begin(n, q, &sheet, b);
	buffer_clear(&sheet);
}
