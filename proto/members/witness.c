/* The witness protocol. The quotes are from C2SP tlog-witness. */
#include "proto/members/witness.h"

#include <inttypes.h>
#include <string.h>

static int parse_old(struct span *body, uint64_t *old, struct fault *f)
{
	struct span line;
	if (!span_take_line(body, &line) || !span_take_word(&line, "old ") ||
	    checkpoint_size_read(line, old))
		return fault_set(f, FAULT_INPUT, "the first line of the cosigning request must be "
						 "the word \"old\" followed by the previous log "
						 "size, in decimal without leading zeroes");
	return 0;
}

static int parse_proof(struct span *body, struct proof *p, struct fault *f)
{
	struct span line;
	p->count = 0;
	while (span_take_line(body, &line)) {
		if (line.size == 0)
			return 0;
		/* "The client MUST NOT send more than 63 consistency proof lines." */
		if (p->count == WITNESS_HASHES_MAX)
			return fault_set(f, FAULT_INPUT, "the request has more than %d hashes, "
					 "which is too many for a consistency proof",
					 WITNESS_HASHES_MAX);
		if (base64_read(p->hash[p->count].b, HASH_SIZE, (const char *)line.data,
				line.size) != HASH_SIZE)
			return fault_set(f, FAULT_INPUT, "line %u of the request is not base64 of %d "
					 "bytes: correct it", p->count + 2, HASH_SIZE);
		p->count++;
	}
	return fault_set(f, FAULT_INPUT, "the request has no empty line before its checkpoint: it "
			 "is truncated");
}

int witness_parse(struct witness_request *q, struct span body, struct fault *f)
{
	if (body.size > WITNESS_BYTES_MAX)
		return fault_set(f, FAULT_INPUT, "the request has %zu bytes, at most %d are "
				 "accepted: send a checkpoint with fewer signatures", body.size,
				 WITNESS_BYTES_MAX);
	if (parse_old(&body, &q->old, f) || parse_proof(&body, &q->proof, f) ||
	    note_parse(&q->note, body, f) || checkpoint_read(&q->head, q->note.text, f))
		return -1;
	return 0;
}

/* Checks that the signed tree continues the one of the old size, which was cosigned last. Returns
 * the HTTP status. */
static unsigned judge_tree(const struct witness_request *q, const struct cosigned *last,
			   struct fault *f)
{
	struct hash from;
	hash_bytes("", 0, &from);
	if (last->known)
		from = last->root;
	/* "If the old size matches the checkpoint size, the witness MUST check that the root hashes
	 * are also identical. If they don't match, the witness MUST respond with a "409 Conflict"
	 * HTTP status code." That is v1.0.0; later drafts say 422. */
	if (q->old == q->head.size && q->proof.count == 0 && !hash_equal(&q->head.root, &from)) {
		fault_set(f, FAULT_UNPROVED, "the checkpoint of \"%s\" conflicts with one that "
					     "this hub has already cosigned: both cover "
					     "%" PRIu64 " entries, but their root hashes differ",
					     q->head.origin, q->old);
		return 409;
	}
	if (consistency_verify(q->old, q->head.size, &from, &q->head.root, &q->proof) == 0)
		return 200;
	fault_set(f, FAULT_UNPROVED, "the request does not prove that the log \"%s\" still begins "
				     "with the %" PRIu64 " entries that this hub has already "
				     "cosigned", q->head.origin, q->old);
	return 422;
}

unsigned witness_judge(const struct witness_request *q, const struct verifier *log,
		       const struct cosigned *last, struct fault *f)
{
	const uint64_t size = last->known ? last->size : 0;

	/* "If the checkpoint origin is unknown, the witness MUST respond with a
	 * "404 Not Found" HTTP status code." */
	if (!log) {
		fault_set(f, FAULT_ABSENT, "this hub is not configured to cosign the log \"%s\"",
			  q->head.origin);
		return 404;
	}
	/* "either no signature from a trusted key for the origin is present, or a
	 * signature line's key name and ID match a trusted key but the signature
	 * itself fails to verify" */
	if (strcmp(log->name, q->head.origin) != 0 || note_check(&q->note, log, f) <= 0) {
		fault_set(f, FAULT_UNPROVED, "the checkpoint of \"%s\" has no valid signature by "
			  "the key trusted for that log", q->head.origin);
		return 403;
	}
	/* "The old size MUST be equal to or lower than the checkpoint size" */
	if (q->old > q->head.size) {
		fault_set(f, FAULT_INPUT, "the request to cosign a checkpoint states that the log "
					  "previously had %" PRIu64 " entries, but the new "
					  "checkpoint has only %" PRIu64,
					  q->old, q->head.size);
		return 400;
	}
	/* "MUST check that the old size matches the size of the latest checkpoint
	 * it cosigned for the checkpoint's origin" */
	if (q->old != size) {
		fault_set(f, FAULT_INPUT, "the cosigning request gives %" PRIu64 " entries as the "
					  "previous size of the log, but this hub last cosigned "
					  "the log at %" PRIu64 " entries", q->old, size);
		return 409;
	}
	return judge_tree(q, last, f);
}
