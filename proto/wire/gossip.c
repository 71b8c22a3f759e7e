/* The bounds of a gossip message, which both codecs check before encoding and after decoding. */
#include "proto/wire/gossip.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/wire/gossip.pb-c.h"
#include "proto/wire/unpack.h"

static int gossip_refuse(struct fault *f, const char *sentence)
{
	return fault_set(f, FAULT_PROTOCOL, "invalid message from a peer: %s", sentence);
}

/* True if text ends within room characters and is clean. */
static bool text_is_good(const char *text, size_t room)
{
	const char *end = memchr(text, '\0', room);
	return end && text_is_clean(text, (size_t)(end - text));
}

static int check_greeting(const struct gossip *g, struct fault *f)
{
	if (!text_is_good(g->greeting.network, sizeof g->greeting.network))
		return gossip_refuse(f, "the network name in its hello message contains invalid "
				     "characters");
	if (!text_is_good(g->greeting.member, sizeof g->greeting.member))
		return gossip_refuse(f, "the member name in its hello message contains invalid "
				     "characters");
	if (g->greeting.scope > TRAC__SCOPE__ALL)
		return fault_set(f, FAULT_PROTOCOL, "a peer's hello message asks to replicate a "
						    "set of logs that this version does not know "
						    "(unknown scope %u; the highest known value is "
						    "%u). Update the older node",
				 g->greeting.scope, TRAC__SCOPE__ALL);
	if (g->greeting.twin > TWIN_AFTER)
		return gossip_refuse(f, "its hello message has an unknown value for duplicate "
				     "connections");
	return 0;
}

static int check_summary(const struct gossip *g, struct fault *f)
{
	if (g->summary.count > LOGS_MAX)
		return fault_set(f, FAULT_PROTOCOL, "a peer's summary of the logs that it holds "
						    "lists %u logs, and the limit is %u",
				 g->summary.count, LOGS_MAX);
	if (g->summary.count > 0 && !g->summary.item)
		return gossip_refuse(f, "its summary announces logs but lists none");
	for (uint32_t i = 0; i < g->summary.count; i++) {
		const struct log_size *s = &g->summary.item[i];
		if (s->held > s->seen)
			return gossip_refuse(f, "its summary claims more entries of a log than the "
					     "checkpoint has");
		if (i > 0 && memcmp(s[-1].log.b, s->log.b, LOG_ID_SIZE) >= 0)
			return gossip_refuse(f, "the log ids in its summary are not in ascending "
					     "order");
	}
	return 0;
}

static int check_head(const struct gossip *g, struct fault *f)
{
	size_t size = g->head.checkpoint.size;
	if (size == 0 || !g->head.checkpoint.data)
		return gossip_refuse(f, "the checkpoint is missing");
	if (size > CHECKPOINT_BYTES_MAX)
		return fault_set(f, FAULT_PROTOCOL, "a peer's checkpoint has %zu bytes, and the "
				 "limit is %u",
				 size, CHECKPOINT_BYTES_MAX);
	return 0;
}

static int check_want(const struct gossip *g, struct fault *f)
{
	if (g->want.start >= g->want.end || g->want.end > g->want.tree_size)
		return gossip_refuse(f, "the start, end and log size of its request are not in "
				     "ascending order");
	return 0;
}

static int check_evidence(const struct gossip *g, struct fault *f)
{
	size_t size = g->evidence.bytes.size;
	if (size == 0 || size > EVIDENCE_BYTES_MAX || !g->evidence.bytes.data)
		return fault_set(f, FAULT_PROTOCOL, "a peer sent evidence of a fork (a log signed "
						    "in two conflicting versions) that has %zu "
						    "bytes, but must have 1 to %u",
						    size, EVIDENCE_BYTES_MAX);
	return 0;
}

static int check_prove(const struct gossip *g, struct fault *f)
{
	if (g->prove.from == 0 || g->prove.from > g->prove.to)
		return gossip_refuse(f, "the sizes in its request for a proof are not in ascending "
				     "order");
	return 0;
}

static int check_proof(const struct gossip *g, struct fault *f)
{
	const struct span *note = &g->proof.checkpoint;
	if (g->proof.from == 0 || g->proof.from > g->proof.to)
		return gossip_refuse(f, "the sizes in its proof are not in ascending order");
	if (note->size > CHECKPOINT_BYTES_MAX || (note->size > 0 && !note->data))
		return fault_set(f, FAULT_PROTOCOL, "the checkpoint in a peer's proof has %zu "
				 "bytes, and the limit is %u",
				 note->size, CHECKPOINT_BYTES_MAX);
	if (g->proof.proof_count > PROOF_HASHES_MAX || (g->proof.proof_count && !g->proof.proof))
		return fault_set(f, FAULT_PROTOCOL, "a peer's proof has %u hashes, and the limit "
				 "is %u",
				 g->proof.proof_count, PROOF_HASHES_MAX);
	return 0;
}

static int check_frame(const struct gossip *g, struct fault *f)
{
	uint32_t count = g->frame.count;
	if (count < 1 || count > FRAME_ENTRIES_MAX || !g->frame.entry)
		return fault_set(f, FAULT_PROTOCOL, "a peer's message has %u entries, but must "
				 "have 1 to %u",
				 count, FRAME_ENTRIES_MAX);
	if (g->frame.start > g->frame.tree_size || count > g->frame.tree_size - g->frame.start)
		return gossip_refuse(f, "its entries extend beyond the end of the log");

	size_t total = 0;
	for (uint32_t i = 0; i < count; i++) {
		const struct span *entry = &g->frame.entry[i];
		if (entry->size < 1 || entry->size > ENTRY_SIZE_MAX || !entry->data)
			return fault_set(f, FAULT_PROTOCOL, "an entry from a peer has %zu bytes, "
					 "but must have 1 to %u",
					 entry->size, ENTRY_SIZE_MAX);
		total += entry->size;
	}
	if (total > FRAME_BYTES_MAX)
		return fault_set(f, FAULT_PROTOCOL, "a peer's message has %zu bytes of entries, "
				 "and the limit is %u",
				 total, FRAME_BYTES_MAX);
	if (g->frame.proof_count > PROOF_HASHES_MAX || (g->frame.proof_count && !g->frame.proof))
		return fault_set(f, FAULT_PROTOCOL, "the proof of a peer's entries has %u hashes, "
				 "and the limit is %u",
				 g->frame.proof_count, PROOF_HASHES_MAX);
	return 0;
}

static int check_bye(const struct gossip *g, struct fault *f)
{
	if (!text_is_good(g->bye.text, sizeof g->bye.text))
		return gossip_refuse(f, "its reason for closing contains invalid characters");
	return 0;
}

static int check_body(const struct gossip *g, struct fault *f)
{
	static const size_t most[] = {
		[LETTER_PART] = LETTER_BYTES_MAX, [LETTER_PETITION] = PETITION_BYTES_MAX,
		[LETTER_ANSWER] = FAULT_TEXT_MAX - 1,
	};
	const struct span body = g->letter.body;
	const size_t limit = most[g->letter.kind];
	const bool is_due = g->letter.kind == LETTER_PART || g->letter.kind == LETTER_PETITION;
	if (body.size > limit || (is_due && body.size == 0) || (body.size > 0 && !body.data))
		return fault_set(f, FAULT_PROTOCOL, "a relayed message has a body of %zu bytes, "
				 "and the limit for its kind is %zu", body.size,
				 limit);
	if (g->letter.kind == LETTER_ANSWER && body.size > 0 &&
	    !text_is_clean((const char *)body.data, body.size))
		return gossip_refuse(f, "the text of a relayed answer contains invalid characters");
	return 0;
}

static int check_ask(const struct gossip *g, struct fault *f)
{
	const struct span body = g->ask.body;
	if (body.size > ASK_BYTES_MAX || (body.size > 0 && !body.data))
		return fault_set(f, FAULT_PROTOCOL, "a peer's query has %zu bytes, and the limit "
				 "is %u"
				 ,
				 body.size, ASK_BYTES_MAX);
	if ((body.size > 0) != (g->ask.offset == 0))
		return gossip_refuse(f, "a query must be sent once, in the first message");
	return 0;
}

static int check_answer(const struct gossip *g, struct fault *f)
{
	const uint64_t total = g->answer.total, offset = g->answer.offset;
	const size_t size = g->answer.body.size;
	if (total > ANSWER_BYTES_MAX || size > ANSWER_PIECE_MAX)
		return gossip_refuse(f, "its answer is larger than the limit");
	if (offset > total || size > total - offset)
		return gossip_refuse(f, "a part of its answer extends beyond the end");
	if (total > 0 && (size == 0 || !g->answer.body.data))
		return gossip_refuse(f, "a part of its answer is empty");
	return 0;
}

static int check_letter(const struct gossip *g, struct fault *f)
{
	const bool is_part = g->letter.kind == LETTER_PART;
	if (g->letter.kind < LETTER_REQUEST || g->letter.kind > LETTER_ANSWER)
		return gossip_refuse(f, "unknown kind of relayed message. Update the older node");
	if (!text_is_good(g->letter.from, sizeof g->letter.from) || !g->letter.from[0] ||
	    !text_is_good(g->letter.to, sizeof g->letter.to) || !g->letter.to[0])
		return gossip_refuse(f, "a member name in a relayed message is missing or invalid");
	if (check_body(g, f))
		return -1;
	if (g->letter.total > ATTACHMENT_BYTES_MAX ||
	    g->letter.offset > ATTACHMENT_BYTES_MAX ||
	    (is_part && g->letter.offset >= g->letter.total))
		return gossip_refuse(f, "the offset or size in a relayed message exceeds the "
				     "largest attachment");
	return 0;
}

int gossip_check(const struct gossip *g, struct fault *f)
{
	switch (g->type) {
	case GOSSIP_GREETING:
		return check_greeting(g, f);
	case GOSSIP_SUMMARY:
		return check_summary(g, f);
	case GOSSIP_HEAD:
		return check_head(g, f);
	case GOSSIP_WANT:
		return check_want(g, f);
	case GOSSIP_FRAME:
		return check_frame(g, f);
	case GOSSIP_PING:
	case GOSSIP_PONG:
		return 0;
	case GOSSIP_BYE:
		return check_bye(g, f);
	case GOSSIP_LETTER:
		return check_letter(g, f);
	case GOSSIP_EVIDENCE:
		return check_evidence(g, f);
	case GOSSIP_PROVE:
		return check_prove(g, f);
	case GOSSIP_PROOF:
		return check_proof(g, f);
	case GOSSIP_ASK:
		return check_ask(g, f);
	case GOSSIP_ANSWER:
		return check_answer(g, f);
	}
	return gossip_refuse(f, "unknown kind of message. Update the older node");
}

void gossip_box_clear(struct gossip_box *box)
{
	free(box->memory);
	unpack_free(box->memory2);
	*box = (struct gossip_box){ .memory = NULL };
}

uint64_t root_mark(const uint8_t root[32])
{
	uint64_t mark = get_u64(root);
	return mark ? mark : 1;
}

/* The lowest bit is 0, three bits are the level, one says "own", and one keeps the number above
 * 0. */
uint64_t instance_of(uint64_t random, bool own)
{
	return (random & ~UINT64_C(63)) | 32 | (own ? 16 : 0) | GREETING_LEVEL << 1;
}

unsigned instance_level(uint64_t instance)
{
	return instance & 1 ? 0 : instance >> 1 & 7;
}

bool instance_is_own(uint64_t instance)
{
	return instance_level(instance) > 0 && (instance & 16);
}

const char *gossip_name(enum gossip_type type)
{
	switch (type) {
	case GOSSIP_GREETING:
		return "greeting";
	case GOSSIP_SUMMARY:
		return "summary";
	case GOSSIP_HEAD:
		return "head";
	case GOSSIP_WANT:
		return "want";
	case GOSSIP_FRAME:
		return "frame";
	case GOSSIP_PING:
		return "ping";
	case GOSSIP_PONG:
		return "pong";
	case GOSSIP_BYE:
		return "bye";
	case GOSSIP_LETTER:
		return "letter";
	case GOSSIP_EVIDENCE:
		return "evidence";
	case GOSSIP_PROVE:
		return "prove";
	case GOSSIP_PROOF:
		return "proof";
	case GOSSIP_ASK:
		return "ask";
	case GOSSIP_ANSWER:
		return "answer";
	}
	return "unknown";
}
