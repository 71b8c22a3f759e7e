/*
 * Gossip between nodes: protobuf to struct. Fields that a peer leaves out are zero or empty, except
 * log ids, digests and hashes, which must have their fixed size.
 */
#include "proto/wire/gossip.h"

#include <stdlib.h>
#include <string.h>

#include "proto/wire/gossip.pb-c.h"
#include "proto/wire/unpack.h"

#define HASH_SIZE 32

static int take_fixed(void *to, size_t size, ProtobufCBinaryData from,
		      const char *name, struct fault *f)
{
	if (from.len != size)
		return fault_set(f, FAULT_PROTOCOL, "invalid message from a peer: %s has %zu bytes "
						    "instead of %zu",
				 name, from.len, size);
	memcpy(to, from.data, size);
	return 0;
}

static int take_log(struct log_id *to, ProtobufCBinaryData from, struct fault *f)
{
	return take_fixed(to->b, LOG_ID_SIZE, from, FAULT_WORDS("a log id"), f);
}

static int take_text(char *to, size_t room, const char *from,
		     const char *name, struct fault *f)
{
	size_t size = from ? strlen(from) : 0;
	if (size >= room)
		return fault_set(f, FAULT_PROTOCOL, "invalid message from a peer: %s has %zu "
				 "bytes, and the limit is %zu",
				 name, size, room - 1);
	if (size > 0)
		memcpy(to, from, size);
	to[size] = '\0';
	return 0;
}

static struct span span_of(ProtobufCBinaryData from)
{
	return (struct span){ from.data, from.len };
}

static int take_greeting(struct gossip *g, const Trac__Greeting *m, struct fault *f)
{
	g->greeting.version = m->version;
	g->greeting.scope = (uint32_t)m->scope;
	g->greeting.your_size = m->your_size;
	g->greeting.members_size = m->members_size;
	g->greeting.instance = m->instance;
	g->greeting.twin = m->twin;
	if (take_text(g->greeting.network, sizeof g->greeting.network, m->network,
		      FAULT_WORDS("the network's name"), f))
		return -1;
	if (take_text(g->greeting.member, sizeof g->greeting.member, m->member,
		      FAULT_WORDS("the member's name"), f))
		return -1;
	return take_fixed(g->greeting.digest, HASH_SIZE, m->digest, FAULT_WORDS("the digest"), f);
}

static int take_summary(struct gossip_box *box, const Trac__Summary *m, struct fault *f)
{
	size_t count = m->log.len / LOG_ID_SIZE;
	if (count > LOGS_MAX)
		return fault_set(f, FAULT_PROTOCOL, "a peer's summary of the logs that it holds "
						    "lists %zu logs, and the limit is %u",
				 count, LOGS_MAX);
	if (m->log.len % LOG_ID_SIZE || m->n_seen != count || m->n_held != count)
		return fault_set(f, FAULT_PROTOCOL,
				 "a peer sent a malformed summary of its logs: the number of sizes "
				 "differs from the number of logs");
	if ((m->n_vouched && m->n_vouched != count) || (m->n_mark && m->n_mark != count) ||
	    (m->n_forked && m->n_forked != count))
		return fault_set(f, FAULT_PROTOCOL, "a peer sent a malformed summary of its logs: "
						    "a field that needs one value per log has too "
						    "many or too few values");
	if (count == 0)
		return 0;
	struct log_size *item = calloc(count, sizeof *item);
	if (!item)
		return fault_set(f, FAULT_FULL, "not enough memory for a summary of %zu logs",
				 count);
	box->memory = item;
	for (size_t i = 0; i < count; i++) {
		memcpy(item[i].log.b, m->log.data + i * LOG_ID_SIZE, LOG_ID_SIZE);
		item[i].seen = m->seen[i];
		item[i].held = m->held[i];
		item[i].vouched = m->n_vouched ? m->vouched[i] : 0;
		item[i].mark = m->n_mark ? m->mark[i] : 0;
		item[i].forked = m->n_forked ? m->forked[i] : 0;
	}
	box->msg.summary.count = (uint32_t)count;
	box->msg.summary.item = item;
	return 0;
}

static int take_head(struct gossip *g, const Trac__Head *m, struct fault *f)
{
	g->head.held = m->held;
	g->head.checkpoint = span_of(m->checkpoint);
	return take_log(&g->head.log, m->log, f);
}

static int take_want(struct gossip *g, const Trac__Want *m, struct fault *f)
{
	g->want.start = m->start;
	g->want.end = m->end;
	g->want.tree_size = m->tree_size;
	g->want.mark = m->mark;
	return take_log(&g->want.log, m->log, f);
}

static int take_frame(struct gossip_box *box, const Trac__Frame *m, struct fault *f)
{
	struct gossip *g = &box->msg;
	if (m->n_entry > FRAME_ENTRIES_MAX || m->n_proof > PROOF_HASHES_MAX)
		return fault_set(f, FAULT_PROTOCOL,
				 "a peer's message has %zu entries and %zu hashes, and the limits "
				 "are %u and %u",
				 m->n_entry, m->n_proof, FRAME_ENTRIES_MAX, PROOF_HASHES_MAX);
	/* one block: the spans, then the hashes one after another as the struct needs them */
	size_t spans = (m->n_entry + 1) * sizeof(struct span);
	box->memory = calloc(1, spans + m->n_proof * HASH_SIZE);
	if (!box->memory)
		return fault_set(f, FAULT_FULL, "not enough memory for %zu entries from a peer",
				 m->n_entry);
	struct span *entry = box->memory;
	uint8_t *proof = (uint8_t *)box->memory + spans;
	for (size_t i = 0; i < m->n_entry; i++)
		entry[i] = span_of(m->entry[i]);
	for (size_t i = 0; i < m->n_proof; i++) {
		if (take_fixed(proof + i * HASH_SIZE, HASH_SIZE, m->proof[i],
			       FAULT_WORDS("a hash of a proof"), f))
			return -1;
	}
	g->frame.start = m->start;
	g->frame.tree_size = m->tree_size;
	g->frame.count = (uint32_t)m->n_entry;
	g->frame.entry = entry;
	g->frame.proof_count = (uint32_t)m->n_proof;
	g->frame.proof = proof;
	return take_log(&g->frame.log, m->log, f);
}

static int take_letter(struct gossip *g, const Trac__Letter *m, struct fault *f)
{
	g->letter.kind = (uint32_t)m->kind;
	g->letter.nonce = m->nonce;
	g->letter.offset = m->offset;
	g->letter.total = m->total;
	g->letter.code = m->code;
	g->letter.body = span_of(m->body);
	if (take_text(g->letter.from, sizeof g->letter.from, m->from,
		      FAULT_WORDS("a member's name"), f) ||
	    take_text(g->letter.to, sizeof g->letter.to, m->to,
		      FAULT_WORDS("a member's name"), f) ||
	    take_fixed(g->letter.sha256, HASH_SIZE, m->sha256,
		       FAULT_WORDS("the hash of a file"), f))
		return -1;
	if (!m->has_signature)   /* a refusal made by a hub has none */
		return 0;
	return take_fixed(g->letter.signature, sizeof g->letter.signature, m->signature,
			  FAULT_WORDS("a signature"), f);
}

static int take_evidence(struct gossip *g, const Trac__Evidence *m, struct fault *f)
{
	g->evidence.bytes = span_of(m->evidence);
	return take_log(&g->evidence.log, m->log, f);
}

static int take_proof(struct gossip_box *box, const Trac__Proof *m, struct fault *f)
{
	struct gossip *g = &box->msg;
	if (m->n_proof > PROOF_HASHES_MAX)
		return fault_set(f, FAULT_PROTOCOL, "a peer's proof has %zu hashes, and the limit "
				 "is %u",
				 m->n_proof, PROOF_HASHES_MAX);
	uint8_t *proof = box->memory = calloc(m->n_proof + 1, HASH_SIZE);
	if (!proof)
		return fault_set(f, FAULT_FULL, "not enough memory for a proof of %zu hashes from "
				 "a peer", m->n_proof);
	for (size_t i = 0; i < m->n_proof; i++) {
		if (take_fixed(proof + i * HASH_SIZE, HASH_SIZE, m->proof[i],
			       FAULT_WORDS("a hash of a proof"), f))
			return -1;
	}
	g->proof.from = m->from;
	g->proof.to = m->to;
	g->proof.checkpoint = span_of(m->checkpoint);
	g->proof.proof_count = (uint32_t)m->n_proof;
	g->proof.proof = proof;
	if (take_fixed(g->proof.root, HASH_SIZE, m->root, FAULT_WORDS("the root of a proof"), f))
		return -1;
	return take_log(&g->proof.log, m->log, f);
}

static int take_ask(struct gossip *g, const Trac__Ask *m)
{
	g->ask.nonce = m->nonce;
	g->ask.offset = m->offset;
	g->ask.body = span_of(m->body);
	return 0;
}

static int take_answer(struct gossip *g, const Trac__Answer *m, struct fault *f)
{
	g->answer.nonce = m->nonce;
	g->answer.offset = m->offset;
	g->answer.total = m->total;
	g->answer.body = span_of(m->body);
	if (!m->has_signature)   /* only the first piece has one */
		return 0;
	return take_fixed(g->answer.signature, sizeof g->answer.signature, m->signature,
			  FAULT_WORDS("a signature"), f);
}

static int take_body(struct gossip_box *box, const Trac__Gossip *m, struct fault *f)
{
	struct gossip *g = &box->msg;
	/* gossip.proto uses the numbers of enum gossip_type */
	g->type = (enum gossip_type)m->body_case;
	switch (m->body_case) {
	case TRAC__GOSSIP__BODY_GREETING:
		return take_greeting(g, m->greeting, f);
	case TRAC__GOSSIP__BODY_SUMMARY:
		return take_summary(box, m->summary, f);
	case TRAC__GOSSIP__BODY_HEAD:
		return take_head(g, m->head, f);
	case TRAC__GOSSIP__BODY_WANT:
		return take_want(g, m->want, f);
	case TRAC__GOSSIP__BODY_FRAME:
		return take_frame(box, m->frame, f);
	case TRAC__GOSSIP__BODY_PING:
		g->ping.nonce = m->ping->nonce;
		return 0;
	case TRAC__GOSSIP__BODY_PONG:
		g->ping.nonce = m->pong->nonce;
		return 0;
	case TRAC__GOSSIP__BODY_BYE:
		g->bye.code = m->bye->code;
		return take_text(g->bye.text, sizeof g->bye.text, m->bye->text,
				 FAULT_WORDS("the reason for closing"), f);
	case TRAC__GOSSIP__BODY_LETTER:
		return take_letter(g, m->letter, f);
	case TRAC__GOSSIP__BODY_EVIDENCE:
		return take_evidence(g, m->evidence, f);
	case TRAC__GOSSIP__BODY_PROVE:
		g->prove.from = m->prove->from;
		g->prove.to = m->prove->to;
		return take_log(&g->prove.log, m->prove->log, f);
	case TRAC__GOSSIP__BODY_PROOF:
		return take_proof(box, m->proof, f);
	case TRAC__GOSSIP__BODY_ASK:
		return take_ask(g, m->ask);
	case TRAC__GOSSIP__BODY_ANSWER:
		return take_answer(g, m->answer, f);
	case TRAC__GOSSIP__BODY__NOT_SET:
	case _TRAC__GOSSIP__BODY__CASE_IS_INT_SIZE:
		break;
	}
	return fault_set(f, FAULT_PROTOCOL, "a peer sent an empty message");
}

int gossip_unpack(struct gossip_box *box, struct span bytes, struct fault *f)
{
	*box = (struct gossip_box){ .memory = NULL };
	if (bytes.size > GOSSIP_BYTES_MAX)
		return fault_set(f, FAULT_PROTOCOL, "a peer's message has %zu bytes, and the limit "
				 "is %u",
				 bytes.size, GOSSIP_BYTES_MAX);
	Trac__Gossip *m = unpack(&trac__gossip__descriptor, bytes, UNPACK_STRICT, f);
	if (!m) {
		f->code = FAULT_PROTOCOL;
		return -1;
	}
	box->memory2 = m;
	if (take_body(box, m, f) || gossip_check(&box->msg, f)) {
		gossip_box_clear(box);
		return -1;
	}
	return 0;
}
