/*
 * Encodes, decodes and validates gossip messages.
 *
 * One table for each message gives the place of every field in struct gossip, and its bounds. The
 * descriptors of protobuf-c supply the field's name and its place in the protobuf message. Only
 * the rules on two fields, and the columns of a summary, need code of their own.
 */
#include "proto/wire/gossip.h"

#include <stdlib.h>
#include <string.h>

#include "proto/wire/gossip.pb-c.h"
#include "proto/wire/unpack.h"

#define HASH_SIZE 32

/* --- the schema --- */

enum field_type {
	NUMBER,  /* uint32_t or uint64_t */
	CHOICE,  /* a number for which a newer version may know more values */
	ARRAY,   /* bytes of a fixed size */
	TEXT,    /* a char array with a terminated, clean text */
	SPAN,    /* struct span */
	HASHES,  /* a pointer to joined hashes, and their count */
	ENTRIES, /* a pointer to spans, and their count */
};

struct field {
	unsigned tag; /* the field's number in gossip.proto; 0 ends a table */
	enum field_type type;
	size_t offset, size; /* the member of struct gossip */
	size_t count_offset; /* the uint32_t that counts the items of a list */
	uint64_t min, max;   /* bounds of the value, length or count; max 0: no upper bound */
	bool is_optional;    /* An array may be absent. Any other field is omitted if it is zero. */
};

#define AT(member) \
	.offset = offsetof(struct gossip, member), .size = sizeof((struct gossip *)0)->member
#define LIST(pointer, count) \
	.offset = offsetof(struct gossip, pointer), .count_offset = offsetof(struct gossip, count)
#define OPTIONAL .is_optional = true

static const struct field greeting[] = {
	{ 1, NUMBER, AT(greeting.version) },
	{ 2, TEXT, AT(greeting.network) },
	{ 3, TEXT, AT(greeting.member) },
	{ 4, CHOICE, AT(greeting.scope), .max = TRAC__SCOPE__ALL },
	{ 5, ARRAY, AT(greeting.digest) },
	{ 6, NUMBER, AT(greeting.your_size) },
	{ 7, NUMBER, AT(greeting.members_size) },
	{ 8, NUMBER, AT(greeting.instance), OPTIONAL },
	{ 9, CHOICE, AT(greeting.twin), .max = TWIN_AFTER, OPTIONAL },
	{ 0 },
};
/* The wire has one list for each member of struct log_size: see encode_summary(). */
static const struct field summary[] = { { 0 } };
static const struct field head[] = {
	{ 1, ARRAY, AT(head.log) },
	{ 2, SPAN, AT(head.checkpoint), .min = 1, .max = CHECKPOINT_BYTES_MAX },
	{ 3, NUMBER, AT(head.held) },
	{ 0 },
};
static const struct field want[] = {
	{ 1, ARRAY, AT(want.log) },
	{ 2, NUMBER, AT(want.start) },
	{ 3, NUMBER, AT(want.end), .min = 1 },
	{ 4, NUMBER, AT(want.tree_size) },
	{ 5, NUMBER, AT(want.mark), OPTIONAL },
	{ 0 },
};
static const struct field frame[] = {
	{ 1, ARRAY, AT(frame.log) },
	{ 2, NUMBER, AT(frame.start) },
	{ 3, NUMBER, AT(frame.tree_size) },
	{ 4, ENTRIES, LIST(frame.entry, frame.count), .min = 1, .max = FRAME_ENTRIES_MAX },
	{ 5, HASHES, LIST(frame.proof, frame.proof_count), .max = PROOF_HASHES_MAX },
	{ 0 },
};
static const struct field ping[] = { { 1, NUMBER, AT(ping.nonce) }, { 0 } };
static const struct field bye[] = {
	{ 1, NUMBER, AT(bye.code) },
	{ 2, TEXT, AT(bye.text) },
	{ 0 },
};
static const struct field letter[] = {
	{ 1, CHOICE, AT(letter.kind), .min = LETTER_REQUEST, .max = LETTER_ANSWER },
	{ 2, TEXT, AT(letter.from), .min = 1 },
	{ 3, TEXT, AT(letter.to), .min = 1 },
	{ 4, ARRAY, AT(letter.sha256) },
	{ 5, NUMBER, AT(letter.nonce) },
	{ 6, NUMBER, AT(letter.offset), .max = ATTACHMENT_BYTES_MAX },
	{ 7, NUMBER, AT(letter.total), .max = ATTACHMENT_BYTES_MAX, OPTIONAL },
	{ 8, NUMBER, AT(letter.code), OPTIONAL },
	{ 9, SPAN, AT(letter.body), OPTIONAL },
	{ 10, ARRAY, AT(letter.signature), OPTIONAL }, /* A hub's refusal has none. */
	{ 0 },
};
static const struct field evidence[] = {
	{ 1, ARRAY, AT(evidence.log) },
	{ 2, SPAN, AT(evidence.bytes), .min = 1, .max = EVIDENCE_BYTES_MAX },
	{ 0 },
};
static const struct field prove[] = {
	{ 1, ARRAY, AT(prove.log) },
	{ 2, NUMBER, AT(prove.from), .min = 1 },
	{ 3, NUMBER, AT(prove.to) },
	{ 0 },
};
static const struct field proof[] = {
	{ 1, ARRAY, AT(proof.log) },
	{ 2, NUMBER, AT(proof.from), .min = 1 },
	{ 3, NUMBER, AT(proof.to) },
	{ 4, ARRAY, AT(proof.root) },
	{ 5, SPAN, AT(proof.checkpoint), .max = CHECKPOINT_BYTES_MAX, OPTIONAL },
	{ 6, HASHES, LIST(proof.proof, proof.proof_count), .max = PROOF_HASHES_MAX },
	{ 0 },
};
static const struct field ask[] = {
	{ 1, NUMBER, AT(ask.nonce) },
	{ 2, NUMBER, AT(ask.offset), OPTIONAL },
	{ 3, SPAN, AT(ask.body), .max = ASK_BYTES_MAX, OPTIONAL },
	{ 0 },
};
static const struct field answer[] = {
	{ 1, NUMBER, AT(answer.nonce) },
	{ 2, NUMBER, AT(answer.offset), OPTIONAL },
	{ 3, NUMBER, AT(answer.total), .max = ANSWER_BYTES_MAX },
	{ 4, SPAN, AT(answer.body), .max = ANSWER_PIECE_MAX, OPTIONAL },
	{ 5, ARRAY, AT(answer.signature), OPTIONAL }, /* Only the first piece has one. */
	{ 0 },
};

/* Returns the field of Gossip that carries this type, whose number is its tag, or NULL. */
static const ProtobufCFieldDescriptor *describe_type(enum gossip_type type)
{
	return protobuf_c_message_descriptor_get_field(&trac__gossip__descriptor, type);
}

static const ProtobufCFieldDescriptor *describe(const struct gossip *g, const struct field *field)
{
	return protobuf_c_message_descriptor_get_field(describe_type(g->type)->descriptor,
						       field->tag);
}

const char *gossip_name(enum gossip_type type)
{
	return describe_type(type) ? describe_type(type)->name : "unknown";
}

/* --- errors --- */

/* Returns `rc`. If that is an error, names the type of the message in the fault. */
static int in_message(const struct gossip *g, int rc, struct fault *f)
{
	return rc < 0 ? fault_prefix(f, "invalid %s message from a peer", gossip_name(g->type)) : 0;
}

static int check_value(const char *name, uint64_t value, uint64_t min, uint64_t max,
		       struct fault *f)
{
	if (value < min)
		return fault_set(f, FAULT_PROTOCOL, "%s is %llu, and the minimum is %llu", name,
				 (unsigned long long)value, (unsigned long long)min);
	if (value > max)
		return fault_set(f, FAULT_PROTOCOL, "%s is %llu, and the limit is %llu", name,
				 (unsigned long long)value, (unsigned long long)max);
	return 0;
}

static int check_length(const char *name, size_t length, size_t min, size_t max, struct fault *f)
{
	if (length < min)
		return fault_set(f, FAULT_PROTOCOL, "%s has the length %zu, and the minimum is %zu",
				 name, length, min);
	if (length > max)
		return fault_set(f, FAULT_PROTOCOL, "%s has the length %zu, and the limit is %zu",
				 name, length, max);
	return 0;
}

static int check_text(const char *name, const void *text, size_t length, struct fault *f)
{
	if (length == 0 || text_is_clean(text, length))
		return 0;
	return fault_set(f, FAULT_PROTOCOL, "%s contains invalid characters", name);
}

static int reject_unknown(const char *name, uint64_t value, uint64_t max, struct fault *f)
{
	return fault_set(f, FAULT_PROTOCOL,
			 "%s is %llu, and this version knows values up to %llu. Update the older "
			 "node",
			 name, (unsigned long long)value, (unsigned long long)max);
}

/* --- the rules on two fields --- */

static int check_summary(const struct gossip *g, struct fault *f)
{
	const uint32_t count = g->summary.count;
	if (check_length("log", count, 0, g->summary.item ? LOGS_MAX : 0, f) < 0)
		return -1;
	for (uint32_t i = 0; g->summary.item && i < count; i++) {
		const struct log_size *item = &g->summary.item[i];
		if (check_value("held", item->held, 0, item->seen, f) < 0)
			return -1;
		if (i > 0 && memcmp(item[-1].log.b, item->log.b, LOG_ID_SIZE) >= 0)
			return fault_set(f, FAULT_PROTOCOL,
					 "log is not in ascending order at position %u", i);
	}
	return 0;
}

static int check_want(const struct gossip *g, struct fault *f)
{
	if (check_value("start", g->want.start, 0, g->want.end - 1, f) < 0)
		return -1;
	return check_value("end", g->want.end, 1, g->want.tree_size, f);
}

static int check_frame(const struct gossip *g, struct fault *f)
{
	const uint32_t count = g->frame.count;
	size_t total = 0;
	if (check_value("tree_size", g->frame.tree_size, count, UINT64_MAX, f) < 0
	    || check_value("start", g->frame.start, 0, g->frame.tree_size - count, f) < 0)
		return -1;
	for (const struct span *entry = g->frame.entry; entry < g->frame.entry + count; entry++) {
		if (check_length("entry", entry->data ? entry->size : 0, 1, ENTRY_SIZE_MAX, f) < 0)
			return -1;
		total += entry->size;
	}
	return check_length(FAULT_WORDS("the sum of the entries"), total, 0, FRAME_BYTES_MAX, f);
}

static int check_letter(const struct gossip *g, struct fault *f)
{
	static const struct {
		size_t min, max;
	} bounds[] = {
		[LETTER_PART] = { 1, LETTER_BYTES_MAX },
		[LETTER_PETITION] = { 1, PETITION_BYTES_MAX },
		[LETTER_ANSWER] = { 0, FAULT_TEXT_MAX - 1 },
	};
	const struct span body = g->letter.body;
	const uint32_t kind = g->letter.kind;
	if (check_length("body", body.size, bounds[kind].min, bounds[kind].max, f) < 0)
		return -1;
	if (kind == LETTER_PART)
		return check_value("total", g->letter.total, g->letter.offset + 1, UINT64_MAX, f);
	return kind == LETTER_ANSWER ? check_text("body", body.data, body.size, f) : 0;
}

static int check_prove(const struct gossip *g, struct fault *f)
{
	return check_value("from", g->prove.from, 1, g->prove.to, f);
}

static int check_proof(const struct gossip *g, struct fault *f)
{
	return check_value("from", g->proof.from, 1, g->proof.to, f);
}

/* The first message has the question, and later ones only ask for a piece of the answer. */
static int check_ask(const struct gossip *g, struct fault *f)
{
	const bool is_first = g->ask.offset == 0;
	return check_length("body", g->ask.body.size, is_first, is_first ? ASK_BYTES_MAX : 0, f);
}

static int check_answer(const struct gossip *g, struct fault *f)
{
	const uint64_t total = g->answer.total;
	if (check_value("offset", g->answer.offset, 0, total, f) < 0)
		return -1;
	return check_length("body", g->answer.body.size, total > 0, total - g->answer.offset, f);
}

static const struct {
	const struct field *fields;
	int (*check)(const struct gossip *g, struct fault *f); /* runs if all fields are valid */
} schema[] = {
	[GOSSIP_GREETING] = { greeting, NULL },
	[GOSSIP_SUMMARY] = { summary, check_summary },
	[GOSSIP_HEAD] = { head, NULL },
	[GOSSIP_WANT] = { want, check_want },
	[GOSSIP_FRAME] = { frame, check_frame },
	[GOSSIP_PING] = { ping, NULL },
	[GOSSIP_PONG] = { ping, NULL },
	[GOSSIP_BYE] = { bye, NULL },
	[GOSSIP_LETTER] = { letter, check_letter },
	[GOSSIP_EVIDENCE] = { evidence, NULL },
	[GOSSIP_PROVE] = { prove, check_prove },
	[GOSSIP_PROOF] = { proof, check_proof },
	[GOSSIP_ASK] = { ask, check_ask },
	[GOSSIP_ANSWER] = { answer, check_answer },
};

/* --- validation --- */

/* A field of struct gossip, whatever its type. */
struct value {
	uint64_t size;    /* the number itself, the length in bytes, or the count of a list */
	const void *data; /* the bytes or the items; a number has none */
};

static struct value read_field(const struct gossip *g, const struct field *field)
{
	const void *at = (const char *)g + field->offset;
	const struct span *span = at;
	switch (field->type) {
	case NUMBER:
	case CHOICE:
		return (struct value){ field->size == sizeof(uint32_t) ? *(const uint32_t *)at
								       : *(const uint64_t *)at,
				       NULL };
	case ARRAY:
		return (struct value){ field->size, at };
	case TEXT:
		return (struct value){ strnlen(at, field->size), at };
	case SPAN:
		return (struct value){ span->size, span->data };
	case HASHES:
	case ENTRIES:
		break;
	}
	struct value list = { *(const uint32_t *)((const char *)g + field->count_offset), NULL };
	memcpy((void *)&list.data, at, sizeof list.data);
	return list;
}

static int check_field(const struct gossip *g, const struct field *field, struct fault *f)
{
	const char *name = describe(g, field)->name;
	const struct value v = read_field(g, field);
	const uint64_t max = field->max ? field->max : UINT64_MAX;
	if (field->type == CHOICE && v.size > max)
		return reject_unknown(name, v.size, max, f);
	if (field->type == NUMBER || field->type == CHOICE)
		return check_value(name, v.size, field->min, max, f);
	if (field->type != TEXT)
		return check_length(name, v.size, field->min, v.data || !v.size ? max : 0, f);
	if (check_length(name, v.size, field->min, field->size - 1, f) < 0)
		return -1;
	return check_text(name, v.data, v.size, f);
}

int gossip_check(const struct gossip *g, struct fault *f)
{
	if (!describe_type(g->type))
		return in_message(g, reject_unknown("type", g->type, GOSSIP_ANSWER, f), f);
	int rc = 0;
	for (const struct field *field = schema[g->type].fields; rc == 0 && field->tag; field++)
		rc = check_field(g, field, f);
	if (rc == 0 && schema[g->type].check)
		rc = schema[g->type].check(g, f);
	return in_message(g, rc, f);
}

/* --- encoding --- */

/* The protobuf form of a message. It borrows all bytes and texts from struct gossip. */
struct encoding {
	union {
		Trac__Greeting greeting;
		Trac__Summary summary;
		Trac__Head head;
		Trac__Want want;
		Trac__Frame frame;
		Trac__Ping ping;
		Trac__Bye bye;
		Trac__Letter letter;
		Trac__Evidence evidence;
		Trac__Prove prove;
		Trac__Proof proof;
		Trac__Ask ask;
		Trac__Answer answer;
	} body;
	ProtobufCBinaryData entries[FRAME_ENTRIES_MAX], hashes[PROOF_HASHES_MAX];
};

static ProtobufCBinaryData borrow(const void *data, size_t size)
{
	return (ProtobufCBinaryData){ size, (uint8_t *)(uintptr_t)data };
}

static ProtobufCBinaryData *encode_list(enum field_type type, struct value v, struct encoding *e)
{
	const struct span *entry = v.data;
	const uint8_t *hash = v.data;
	for (size_t i = 0; i < v.size; i++) {
		if (type == ENTRIES)
			e->entries[i] = borrow(entry[i].data, entry[i].size);
		else
			e->hashes[i] = borrow(hash + i * HASH_SIZE, HASH_SIZE);
	}
	return type == ENTRIES ? e->entries : e->hashes;
}

static void encode_field(const struct gossip *g, const struct field *field, struct encoding *e)
{
	const ProtobufCFieldDescriptor *d = describe(g, field);
	const struct value v = read_field(g, field);
	void *to = (char *)&e->body + d->offset;
	void *quantifier = (char *)&e->body + d->quantifier_offset;
	switch (field->type) {
	case NUMBER:
	case CHOICE:
		memcpy(to, (const char *)g + field->offset, field->size);
		break;
	case ARRAY:
	case SPAN:
		*(ProtobufCBinaryData *)to = borrow(v.data, v.size);
		break;
	case TEXT:
		*(char **)to = (char *)(uintptr_t)v.data;
		return;
	case HASHES:
	case ENTRIES:
		*(ProtobufCBinaryData **)to = encode_list(field->type, v, e);
		*(size_t *)quantifier = v.size;
		return;
	}
	*(protobuf_c_boolean *)quantifier = v.size > 0 || !field->is_optional;
}

/* All lists share one allocation, m->seen. The last three are omitted if they have only zeros. */
static void encode_summary(const struct gossip *g, Trac__Summary *m)
{
	const size_t count = g->summary.count;
	m->seen = calloc(count + 1, 5 * sizeof *m->seen + LOG_ID_SIZE);
	m->held = m->seen + count;
	m->vouched = m->held + count;
	m->mark = m->vouched + count;
	m->forked = m->mark + count;
	m->has_log = true;
	m->log = borrow(m->forked + count, count * LOG_ID_SIZE);
	m->n_seen = m->n_held = count;
	for (size_t i = 0; i < count; i++) {
		const struct log_size *item = &g->summary.item[i];
		memcpy(m->log.data + i * LOG_ID_SIZE, item->log.b, LOG_ID_SIZE);
		m->seen[i] = item->seen;
		m->held[i] = item->held;
		m->vouched[i] = item->vouched;
		m->mark[i] = item->mark;
		m->forked[i] = item->forked;
		m->n_vouched = item->vouched ? count : m->n_vouched;
		m->n_mark = item->mark ? count : m->n_mark;
		m->n_forked = item->forked ? count : m->n_forked;
	}
}

int gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f)
{
	Trac__Gossip m = TRAC__GOSSIP__INIT;
	struct encoding e;
	if (gossip_check(g, f) < 0)
		return -1;
	protobuf_c_message_init(describe_type(g->type)->descriptor, &e.body);
	for (const struct field *field = schema[g->type].fields; field->tag; field++)
		encode_field(g, field, &e);
	if (g->type == GOSSIP_SUMMARY)
		encode_summary(g, &e.body.summary);
	if (g->type == GOSSIP_ANSWER)
		e.body.answer.has_signature = g->answer.body.size > 0 && g->answer.offset == 0;
	m.body_case = (Trac__Gossip__BodyCase)g->type;
	m.letter = &e.body.letter; /* All members of the oneof are pointers. */
	pack(&m, b);
	if (g->type == GOSSIP_SUMMARY)
		free(e.body.summary.seen);
	if (b->failed)
		return fault_set(f, FAULT_FULL,
				 "a network message of type %s does not fit into %zu bytes",
				 gossip_name(g->type), b->max);
	return 0;
}

/* --- decoding: an absent field is zero or empty, except that an array must be complete --- */

/* The lists of a decoded frame or proof, in gossip_box.memory. */
struct lists {
	struct span entries[FRAME_ENTRIES_MAX];
	uint8_t hashes[PROOF_HASHES_MAX][HASH_SIZE];
};

static int copy_bytes(const char *name, ProtobufCBinaryData from, void *to, size_t min, size_t max,
		      struct fault *f)
{
	if (check_length(name, from.len, min, max, f) < 0)
		return -1;
	if (from.len > 0)
		memcpy(to, from.data, from.len);
	return 0;
}

static int decode_list(struct gossip_box *box, const struct field *field,
		       const ProtobufCBinaryData *item, size_t count, struct fault *f)
{
	const char *name = describe(&box->msg, field)->name;
	if (check_length(name, count, 0, field->max, f) < 0)
		return -1;
	struct lists *lists = box->memory = box->memory ? box->memory : malloc(sizeof *lists);
	for (size_t i = 0; i < count; i++) {
		const char *const what = FAULT_WORDS("a hash of a proof");
		if (field->type == ENTRIES)
			lists->entries[i] = (struct span){ item[i].data, item[i].len };
		else if (copy_bytes(what, item[i], lists->hashes[i], HASH_SIZE, HASH_SIZE, f) < 0)
			return -1;
	}
	const void *first = field->type == ENTRIES ? (void *)lists->entries : lists->hashes;
	memcpy((char *)&box->msg + field->offset, (const void *)&first, sizeof first);
	*(uint32_t *)((char *)&box->msg + field->count_offset) = (uint32_t)count;
	return 0;
}

static int decode_field(struct gossip_box *box, const struct field *field, const void *body,
			struct fault *f)
{
	const ProtobufCFieldDescriptor *d = describe(&box->msg, field);
	const void *from = (const char *)body + d->offset;
	const void *quantifier = (const char *)body + d->quantifier_offset;
	const ProtobufCBinaryData *bytes = from;
	char *const *text = from;
	void *to = (char *)&box->msg + field->offset;
	switch (field->type) {
	case NUMBER:
	case CHOICE:
		memcpy(to, from, field->size);
		return 0;
	case ARRAY:
		if (field->is_optional && !*(const protobuf_c_boolean *)quantifier)
			return 0;
		return copy_bytes(d->name, *bytes, to, field->size, field->size, f);
	case TEXT:
		return copy_bytes(d->name, borrow(*text, *text ? strlen(*text) : 0), to, 0,
				  field->size - 1, f);
	case SPAN:
		*(struct span *)to = (struct span){ bytes->data, bytes->len };
		return 0;
	case HASHES:
	case ENTRIES:
		break;
	}
	return decode_list(box, field, *(ProtobufCBinaryData *const *)from,
			   *(const size_t *)quantifier, f);
}

static int decode_summary(struct gossip_box *box, const Trac__Summary *m, struct fault *f)
{
	const size_t count = m->n_seen, id_bytes = count * LOG_ID_SIZE;
	if (check_length("seen", count, 0, LOGS_MAX, f) < 0
	    || check_length("log", m->log.len, id_bytes, id_bytes, f) < 0
	    || check_length("held", m->n_held, count, count, f) < 0
	    || check_length("vouched", m->n_vouched, m->n_vouched ? count : 0, count, f) < 0
	    || check_length("mark", m->n_mark, m->n_mark ? count : 0, count, f) < 0
	    || check_length("forked", m->n_forked, m->n_forked ? count : 0, count, f) < 0)
		return -1;
	struct log_size *item = box->memory = calloc(count + 1, sizeof *item);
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

static int decode(struct gossip_box *box, const Trac__Gossip *m, struct fault *f)
{
	struct gossip *g = &box->msg;
	g->type = (enum gossip_type)m->body_case;
	if (!describe_type(g->type))
		return fault_set(f, FAULT_PROTOCOL, "a peer sent an empty message");
	int rc = g->type == GOSSIP_SUMMARY ? decode_summary(box, m->summary, f) : 0;
	for (const struct field *field = schema[g->type].fields; rc == 0 && field->tag; field++)
		rc = decode_field(box, field, m->letter, f);
	return in_message(g, rc, f);
}

int gossip_unpack(struct gossip_box *box, struct span bytes, struct fault *f)
{
	memset(box, 0, sizeof *box);
	if (bytes.size > GOSSIP_BYTES_MAX)
		return fault_set(f, FAULT_PROTOCOL,
				 "a peer's message has %zu bytes, and the limit is %u", bytes.size,
				 GOSSIP_BYTES_MAX);
	box->memory2 = unpack(&trac__gossip__descriptor, bytes, UNPACK_DROP_UNKNOWN, f);
	if (!box->memory2) {
		f->code = FAULT_PROTOCOL;
		return -1;
	}
	if (decode(box, box->memory2, f) < 0 || gossip_check(&box->msg, f) < 0) {
		gossip_box_clear(box);
		return -1;
	}
	return 0;
}

void gossip_box_clear(struct gossip_box *box)
{
	free(box->memory);
	unpack_free(box->memory2);
	*box = (struct gossip_box){ .memory = NULL };
}
