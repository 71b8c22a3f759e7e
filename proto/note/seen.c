/* The signed word of a hub about a log. */
#include "proto/note/seen.h"

#include <inttypes.h>
#include <string.h>

#define TITLE "tracd seen v1"
#define NONCE_DIGITS 16

int seen_sign(const struct seen *e, const struct signer *s, struct buffer *out, struct fault *f)
{
	struct buffer text;
	int rc;
	buffer_init(&text, SEEN_BYTES_MAX);
	write_format(&text, TITLE "\n");
	checkpoint_write(&e->head, &text);
	write_format(&text, "by %s\nanswers %016" PRIx64 "\nmade %" PRIu64 "\n",
		     signer_verifier(s)->name, e->nonce, e->made_s);
	if (text.failed)
		rc = buffer_check(&text, FAULT_WORDS("the signed text"), f);
	else
		rc = note_sign(out, (struct span){ text.data, text.used }, s, f);
	buffer_clear(&text);
	return rc;
}

static bool take_nonce(struct span *text, uint64_t *out)
{
	char digits[NONCE_DIGITS + 1];
	uint8_t bytes[NONCE_DIGITS / 2];
	if (!span_take_field(text, "answers ", '\n', digits, sizeof digits) ||
	    hex_read(bytes, sizeof bytes, digits) < 0)
		return false;
	*out = get_u64(bytes);
	return true;
}

static bool take_text(struct span text, struct seen *out)
{
	struct span line;
	struct fault ignored;
	if (!span_take_line(&text, &line) || !span_take_word(&line, TITLE) || line.size > 0 ||
	    checkpoint_parse(&out->head, text, &ignored) < 0)
		return false;
	for (int i = 0; i < 3; i++)
		span_take_line(&text, &line);
	return span_take_field(&text, "by ", '\n', out->by, sizeof out->by) &&
	       take_nonce(&text, &out->nonce) && span_take_line(&text, &line) &&
	       span_take_word(&line, "made ") && checkpoint_size_read(line, &out->made_s) == 0 &&
	       text.size == 0;
}

int seen_claim(struct span note, struct seen *out, struct fault *f)
{
	struct note n;
	*out = (struct seen){ .nonce = 0 };
	if (note.size > SEEN_BYTES_MAX)
		return fault_set(f, FAULT_INPUT, "a hub's signed statement about the state of a "
						 "log has %zu bytes, and the limit is %d",
						 note.size,
				 SEEN_BYTES_MAX);
	if (note_parse(&n, note, f) < 0)
		return -1;
	if (take_text(n.text, out))
		return 0;
	return fault_set(f, FAULT_INPUT, "this text is not a hub's signed statement about the "
					 "state of a log");
}

int seen_check(struct span note, const struct verifier *v, struct fault *f)
{
	struct seen e;
	struct note n;
	if (seen_claim(note, &e, f) < 0 || note_parse(&n, note, f) < 0)
		return -1;
	if (strcmp(e.by, v->name) == 0 && note_check(&n, v, f) > 0)
		return 0;
	return fault_set(f, FAULT_UNPROVED, "a hub's statement of the latest checkpoint of a log "
					    "has no valid signature from that hub");
}
