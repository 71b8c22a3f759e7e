/* The side of the owner: sends a file to members that may read it. */
#include <string.h>

#include "daemon/attach/attachments.h"
#include "daemon/attach/transfer_internal.h"
#include "daemon/attach/wanted.h"
#include "daemon/gossip/letters.h"
#include "daemon/gossip/stick.h"
#include "daemon/host/log.h"
#include "daemon/process/seal.h"
#include "proto/note/letter.h"

/* Makes the letter with the piece that q asks for. Returns 0, or why there is none. */
static enum letter_refusal make_part(struct node *n, const struct gossip *q,
				     const struct member *to, struct gossip *g)
{
	struct transfers *l = n->transfers;
	struct fault f = { 0 };
	struct hash name;
	memcpy(name.b, q->letter.sha256, HASH_SIZE);
	/* others do not even learn whether the file exists */
	if (!attachments_may_read(n, &name, to->name))
		return LETTER_NOT_SHARED;
	const int64_t size = attachments_size(n, &name);
	if (size <= 0 || q->letter.offset >= (uint64_t)size)
		return LETTER_ABSENT;
	const long got = attachments_read(n, &name, q->letter.offset, l->piece, LETTER_PIECE_MAX,
					  &f);
	if (got <= 0 || size > ATTACHMENT_BYTES_MAX ||
	    seal_make(to->link_key, (struct span){ l->piece, (size_t)got }, l->sealed) < 0) {
		log_line(LOG_NOTE, "cannot send an attachment to %s: %s", to->name, f.text);
		return LETTER_BUSY;
	}
	*g = (struct gossip){ .type = GOSSIP_LETTER };
	g->letter.kind = LETTER_PART;
	memcpy(g->letter.to, q->letter.from, sizeof g->letter.to);
	memcpy(g->letter.sha256, q->letter.sha256, sizeof g->letter.sha256);
	g->letter.nonce = q->letter.nonce;
	g->letter.offset = q->letter.offset;
	g->letter.total = (uint64_t)size;
	g->letter.body = (struct span){ l->sealed, (size_t)got + SEAL_BYTES };
	return 0;
}

void transfer_take_request(struct node *n, uint32_t link, const struct gossip *q,
			   const struct member *from)
{
	struct gossip g;
	const enum letter_refusal code = make_part(n, q, from, &g);
	if (code)
		letters_refuse(n, link, q, code);
	else
		letters_send(n, link, &g);
}

/* --- by a stick --- */

/* Appends pieces from *offset on, or the refusal. Returns true when there are no more. */
static bool put_pieces(struct node *n, struct gossip q, const struct member *to, uint64_t *offset,
		       struct buffer *body)
{
	struct gossip g;
	while (body->used + GOSSIP_BYTES_MAX + 4 <= body->max && !body->failed) {
		q.letter.offset = *offset;
		const enum letter_refusal code = make_part(n, &q, to, &g);
		if (code && *offset > 0)
			return true;
		if (code)
			letters_refusal(&q, code, &g);
		if (letters_sign(n, &g))
			stick_put(body, &g);
		if (code)
			return true;
		*offset += g.letter.body.size - SEAL_BYTES;
		if (*offset >= g.letter.total)
			return true;
	}
	return false;
}

/* Whether it asks this node for a file; *from is set to who asks. */
static bool is_for_us(const struct node *n, const struct gossip *g, const struct member **from)
{
	struct fault f;
	if (g->type != GOSSIP_LETTER || g->letter.kind != LETTER_REQUEST ||
	    strcmp(g->letter.to, n->settings.member) != 0)
		return false;
	*from = registry_by_name(n->registry, g->letter.from);
	return *from && member_may_link(*from) &&
	       letter_check(&(*from)->key, n->settings.network, g, &f) == 0;
}

void shared_put(struct node *n, struct span lacks, struct shared_place *at, struct buffer *body)
{
	const struct member *from;
	struct reader r;
	uint32_t file = 0;
	bool full = false;
	reader_init(&r, lacks.data, lacks.size);
	while (r.left > 0 && !r.failed && !full && file < WANTED_MAX) {
		struct gossip_box box;
		struct fault f;

		if (gossip_unpack(&box, read_span(&r, GOSSIP_BYTES_MAX), &f) < 0)
			continue;
		if (is_for_us(n, &box.msg, &from) && file++ == at->file) {
			full = !put_pieces(n, box.msg, from, &at->offset, body);
			at->file += !full;
			at->offset = full ? at->offset : 0;
		}
		gossip_box_clear(&box);
	}
}
