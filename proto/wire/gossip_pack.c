/* Gossip between nodes: struct to protobuf. */
#include "proto/wire/gossip.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/wire/gossip.pb-c.h"
#include "proto/wire/unpack.h"

#define HASH_SIZE 32

static ProtobufCBinaryData borrow(const void *data, size_t size)
{
	return (ProtobufCBinaryData){ size, (uint8_t *)(uintptr_t)data };
}

static char *borrow_text(const char *text)
{
	return (char *)(uintptr_t)text;
}

static void pack_body(const struct gossip *g, void *body, struct buffer *b)
{
	Trac__Gossip m = TRAC__GOSSIP__INIT;
	m.body_case = (Trac__Gossip__BodyCase)g->type;
	m.greeting = body;   /* all members of the union are pointers */
	pack(&m, b);
}

static void pack_greeting(const struct gossip *g, struct buffer *b)
{
	Trac__Greeting m = TRAC__GREETING__INIT;
	m.has_version = m.has_scope = m.has_digest = true;
	m.has_your_size = m.has_members_size = true;
	m.has_instance = g->greeting.instance != 0;
	m.has_twin = g->greeting.twin != TWIN_NONE;
	m.instance = g->greeting.instance;
	m.twin = g->greeting.twin;
	m.version = g->greeting.version;
	m.network = borrow_text(g->greeting.network);
	m.member = borrow_text(g->greeting.member);
	m.scope = (Trac__Scope)g->greeting.scope;
	m.digest = borrow(g->greeting.digest, HASH_SIZE);
	m.your_size = g->greeting.your_size;
	m.members_size = g->greeting.members_size;
	pack_body(g, &m, b);
}

/* The schema has one list for each field of the items: ids, then seen, then held and the others. */
static int pack_summary(const struct gossip *g, struct buffer *b, struct fault *f)
{
	Trac__Summary m = TRAC__SUMMARY__INIT;
	size_t count = g->summary.count;
	uint64_t any = 0, marks = 0, forks = 0;
	uint64_t *seen = calloc(count + 1, 5 * sizeof *seen + LOG_ID_SIZE);
	if (!seen)
		return fault_set(f, FAULT_FULL, "not enough memory for a summary of %zu logs",
				 count);
	uint64_t *held = seen + count, *vouched = held + count;
	uint64_t *mark = vouched + count, *forked = mark + count;
	uint8_t *log = (uint8_t *)(forked + count);
	for (size_t i = 0; i < count; i++) {
		seen[i] = g->summary.item[i].seen;
		held[i] = g->summary.item[i].held;
		any |= vouched[i] = g->summary.item[i].vouched;
		marks |= mark[i] = g->summary.item[i].mark;
		forks |= forked[i] = g->summary.item[i].forked;
		memcpy(log + i * LOG_ID_SIZE, g->summary.item[i].log.b, LOG_ID_SIZE);
	}
	m.has_log = true;
	m.log = borrow(log, count * LOG_ID_SIZE);
	m.n_seen = m.n_held = count;
	m.seen = seen;
	m.held = held;
	m.n_vouched = any ? count : 0;
	m.vouched = vouched;
	m.n_mark = marks ? count : 0;
	m.mark = mark;
	m.n_forked = forks ? count : 0;
	m.forked = forked;
	pack_body(g, &m, b);
	free(seen);
	return 0;
}

static void pack_head(const struct gossip *g, struct buffer *b)
{
	Trac__Head m = TRAC__HEAD__INIT;
	m.has_log = m.has_held = m.has_checkpoint = true;
	m.log = borrow(g->head.log.b, LOG_ID_SIZE);
	m.held = g->head.held;
	m.checkpoint = borrow(g->head.checkpoint.data, g->head.checkpoint.size);
	pack_body(g, &m, b);
}

static void pack_want(const struct gossip *g, struct buffer *b)
{
	Trac__Want m = TRAC__WANT__INIT;
	m.has_log = m.has_start = m.has_end = m.has_tree_size = true;
	m.log = borrow(g->want.log.b, LOG_ID_SIZE);
	m.start = g->want.start;
	m.end = g->want.end;
	m.tree_size = g->want.tree_size;
	m.has_mark = g->want.mark != 0;
	m.mark = g->want.mark;
	pack_body(g, &m, b);
}

static void pack_frame(const struct gossip *g, struct buffer *b)
{
	Trac__Frame m = TRAC__FRAME__INIT;
	ProtobufCBinaryData entry[FRAME_ENTRIES_MAX], proof[PROOF_HASHES_MAX];
	for (uint32_t i = 0; i < g->frame.count; i++)
		entry[i] = borrow(g->frame.entry[i].data, g->frame.entry[i].size);
	for (uint32_t i = 0; i < g->frame.proof_count; i++)
		proof[i] = borrow(g->frame.proof + (size_t)i * HASH_SIZE, HASH_SIZE);
	m.has_log = m.has_start = m.has_tree_size = true;
	m.log = borrow(g->frame.log.b, LOG_ID_SIZE);
	m.start = g->frame.start;
	m.tree_size = g->frame.tree_size;
	m.n_entry = g->frame.count;
	m.entry = entry;
	m.n_proof = g->frame.proof_count;
	m.proof = proof;
	pack_body(g, &m, b);
}

static void pack_ping(const struct gossip *g, struct buffer *b)
{
	Trac__Ping m = TRAC__PING__INIT;
	m.has_nonce = true;
	m.nonce = g->ping.nonce;
	pack_body(g, &m, b);
}

static void pack_bye(const struct gossip *g, struct buffer *b)
{
	Trac__Bye m = TRAC__BYE__INIT;
	m.has_code = true;
	m.code = g->bye.code;
	m.text = borrow_text(g->bye.text);
	pack_body(g, &m, b);
}

static void pack_letter(const struct gossip *g, struct buffer *b)
{
	Trac__Letter m = TRAC__LETTER__INIT;
	m.has_kind = m.has_sha256 = m.has_nonce = m.has_offset = m.has_signature = true;
	m.kind = (Trac__LetterKind)g->letter.kind;
	m.from = borrow_text(g->letter.from);
	m.to = borrow_text(g->letter.to);
	m.sha256 = borrow(g->letter.sha256, HASH_SIZE);
	m.nonce = g->letter.nonce;
	m.offset = g->letter.offset;
	m.has_total = g->letter.total > 0;
	m.total = g->letter.total;
	m.has_code = g->letter.code > 0;
	m.code = g->letter.code;
	m.has_body = g->letter.body.size > 0;
	m.body = borrow(g->letter.body.data, g->letter.body.size);
	m.signature = borrow(g->letter.signature, sizeof g->letter.signature);
	pack_body(g, &m, b);
}

static void pack_evidence(const struct gossip *g, struct buffer *b)
{
	Trac__Evidence m = TRAC__EVIDENCE__INIT;
	m.has_log = m.has_evidence = true;
	m.log = borrow(g->evidence.log.b, LOG_ID_SIZE);
	m.evidence = borrow(g->evidence.bytes.data, g->evidence.bytes.size);
	pack_body(g, &m, b);
}

static void pack_prove(const struct gossip *g, struct buffer *b)
{
	Trac__Prove m = TRAC__PROVE__INIT;
	m.has_log = m.has_from = m.has_to = true;
	m.log = borrow(g->prove.log.b, LOG_ID_SIZE);
	m.from = g->prove.from;
	m.to = g->prove.to;
	pack_body(g, &m, b);
}

static void pack_proof(const struct gossip *g, struct buffer *b)
{
	Trac__Proof m = TRAC__PROOF__INIT;
	ProtobufCBinaryData proof[PROOF_HASHES_MAX];
	for (uint32_t i = 0; i < g->proof.proof_count; i++)
		proof[i] = borrow(g->proof.proof + (size_t)i * HASH_SIZE, HASH_SIZE);
	m.has_log = m.has_from = m.has_to = m.has_root = true;
	m.log = borrow(g->proof.log.b, LOG_ID_SIZE);
	m.from = g->proof.from;
	m.to = g->proof.to;
	m.root = borrow(g->proof.root, HASH_SIZE);
	m.has_checkpoint = g->proof.checkpoint.size > 0;
	m.checkpoint = borrow(g->proof.checkpoint.data, g->proof.checkpoint.size);
	m.n_proof = g->proof.proof_count;
	m.proof = proof;
	pack_body(g, &m, b);
}

static void pack_ask(const struct gossip *g, struct buffer *b)
{
	Trac__Ask m = TRAC__ASK__INIT;
	m.has_nonce = true;
	m.nonce = g->ask.nonce;
	m.has_offset = g->ask.offset > 0;
	m.offset = g->ask.offset;
	m.has_body = g->ask.body.size > 0;
	m.body = borrow(g->ask.body.data, g->ask.body.size);
	pack_body(g, &m, b);
}

static void pack_answer(const struct gossip *g, struct buffer *b)
{
	Trac__Answer m = TRAC__ANSWER__INIT;
	m.has_nonce = m.has_total = true;
	m.nonce = g->answer.nonce;
	m.total = g->answer.total;
	m.has_offset = g->answer.offset > 0;
	m.offset = g->answer.offset;
	m.has_body = g->answer.body.size > 0;
	m.body = borrow(g->answer.body.data, g->answer.body.size);
	m.has_signature = m.has_body && !m.has_offset;
	m.signature = borrow(g->answer.signature, sizeof g->answer.signature);
	pack_body(g, &m, b);
}

static int pack_any(const struct gossip *g, struct buffer *b, struct fault *f)
{
	switch (g->type) {
	case GOSSIP_GREETING:
		pack_greeting(g, b);
		break;
	case GOSSIP_SUMMARY:
		return pack_summary(g, b, f);
	case GOSSIP_HEAD:
		pack_head(g, b);
		break;
	case GOSSIP_WANT:
		pack_want(g, b);
		break;
	case GOSSIP_FRAME:
		pack_frame(g, b);
		break;
	case GOSSIP_PING:
	case GOSSIP_PONG:
		pack_ping(g, b);
		break;
	case GOSSIP_BYE:
		pack_bye(g, b);
		break;
	case GOSSIP_LETTER:
		pack_letter(g, b);
		break;
	case GOSSIP_EVIDENCE:
		pack_evidence(g, b);
		break;
	case GOSSIP_PROVE:
		pack_prove(g, b);
		break;
	case GOSSIP_PROOF:
		pack_proof(g, b);
		break;
	case GOSSIP_ASK:
		pack_ask(g, b);
		break;
	case GOSSIP_ANSWER:
		pack_answer(g, b);
		break;
	}
	return 0;
}

int gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f)
{
	size_t before = b->used;
	if (gossip_check(g, f) || pack_any(g, b, f))
		return -1;
	if (b->failed)
		return fault_set(f, FAULT_FULL, "a network message of type %s does not fit into "
				 "%zu bytes",
				 gossip_name(g->type), b->max);
	assert(b->used - before <= GOSSIP_BYTES_MAX);
	return 0;
}
