/* Checkpoints. The quotes are from C2SP tlog-checkpoint v1.0.0. */
#include "proto/note/checkpoint.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define CONTACT "tracd-contact "

/* "the ASCII decimal representation of the number of leaves in the tree, with
 * no leading zeroes (unless the tree is empty, in which case the tree size is
 * `0`)" */
int checkpoint_size_read(struct span s, uint64_t *out)
{
	uint64_t n = 0;
	if (s.size == 0 || (s.size > 1 && s.data[0] == '0'))
		return -1;
	for (size_t i = 0; i < s.size; i++) {
		const unsigned digit = (unsigned)s.data[i] - '0';

		if (digit > 9 || n > (UINT64_MAX - digit) / 10)
			return -1;
		n = 10 * n + digit;
	}
	*out = n;
	return 0;
}

/* "Extension lines, if any, MUST be non-empty." */
static int skip_extensions(struct span *text)
{
	struct span line;
	while (text->size > 0) {
		if (!span_take_line(text, &line) || line.size == 0)
			return -1;
	}
	return 0;
}

int checkpoint_read(struct checkpoint *c, struct span text, struct fault *f)
{
	struct span origin, size, root;
	if (!span_take_line(&text, &origin) || !span_take_line(&text, &size) ||
	    !span_take_line(&text, &root))
		return fault_set(f, FAULT_INPUT, "the checkpoint is truncated or invalid: it has "
				 "fewer than three lines");
	if (origin.size == 0 || origin.size > ORIGIN_MAX ||
	    !text_is_clean((const char *)origin.data, origin.size))
		return fault_set(f, FAULT_INPUT, "the checkpoint is damaged: its log name is not 1 "
				 "to %d bytes of printable text", ORIGIN_MAX);
	memset(c, 0, sizeof *c);
	memcpy(c->origin, origin.data, origin.size);
	if (checkpoint_size_read(size, &c->size))
		return fault_set(f, FAULT_INPUT, "the size in the checkpoint of \"%s\" is not a "
				 "decimal number without leading zeroes: it is damaged", c->origin);
	if (base64_read(c->root.b, HASH_SIZE, (const char *)root.data, root.size) != HASH_SIZE)
		return fault_set(f, FAULT_INPUT, "the checkpoint of \"%s\" is damaged: its root "
				 "hash is not a 32-byte value in base64", c->origin);
	if (skip_extensions(&text))
		return fault_set(f, FAULT_INPUT, "the checkpoint of \"%s\" is damaged: it has an "
						 "empty line after its root hash", c->origin);
	return 0;
}

int checkpoint_parse(struct checkpoint *c, struct span text, struct fault *f)
{
	struct hash empty;
	if (checkpoint_read(c, text, f))
		return -1;
	hash_bytes("", 0, &empty);
	/* RFC 6962 2.1: "The hash of an empty list is the hash of an empty
	 * string" */
	if (c->size == 0 && !hash_equal(&c->root, &empty))
		return fault_set(f, FAULT_INPUT, "the checkpoint of \"%s\" is invalid: its size is "
				 "0, but its root hash is not that of an empty log", c->origin);
	return 0;
}

void checkpoint_write(const struct checkpoint *c, struct buffer *out)
{
	char root[4 * ((HASH_SIZE + 2) / 3) + 1];
	base64_write(root, c->root.b, HASH_SIZE);
	write_format(out, "%s\n%" PRIu64 "\n%s\n", c->origin, c->size, root);
}

int checkpoint_sign(const struct checkpoint *c, const struct signer *s,
		    struct buffer *out, struct fault *f)
{
	return checkpoint_sign_contact(c, "", s, out, f);
}

void checkpoint_contact(struct span text, char out[NOTICE_MAX + 1])
{
	const size_t word = sizeof CONTACT - 1;
	struct span line;
	*out = '\0';
	while (span_take_line(&text, &line)) {
		const char *said = (const char *)line.data + word;
		if (line.size <= word || line.size - word > NOTICE_MAX ||
		    memcmp(line.data, CONTACT, word) != 0 || !text_is_clean(said, line.size - word))
			continue;
		memcpy(out, said, line.size - word);
		out[line.size - word] = '\0';
	}
}

int checkpoint_sign_contact(const struct checkpoint *c, const char *contact,
			    const struct signer *s, struct buffer *out, struct fault *f)
{
	struct buffer text;
	int rc = -1;

	/* "The log's key name in its signature line SHOULD match the origin line." Here it must. */
	assert(strcmp(signer_verifier(s)->name, c->origin) == 0);
	buffer_init(&text, CHECKPOINT_BYTES_MAX);
	checkpoint_write(c, &text);
	if (*contact)
		write_format(&text, CONTACT "%s\n", contact);
	if (text.failed) {
		buffer_check(&text, FAULT_WORDS("the signed text"), f);
		goto out;
	}
	rc = note_sign(out, (struct span){ text.data, text.used }, s, f);
out:
	buffer_clear(&text);
	return rc;
}

int head_parse(struct head *h, struct span bytes, struct fault *f)
{
	h->bytes = bytes;
	return note_parse(&h->note, bytes, f) || checkpoint_parse(&h->c, h->note.text, f) ? -1 : 0;
}

int head_check(const struct head *h, const struct verifier *v, struct fault *f)
{
	int known;
	if (strcmp(h->c.origin, v->name))
		return fault_set(f, FAULT_UNPROVED, "the checkpoint belongs to \"%s\", but a "
						    "checkpoint of \"%s\" was expected",
						    h->c.origin, v->name);
	known = note_check(&h->note, v, f);
	if (known == 0)
		return fault_set(f, FAULT_UNPROVED, "the checkpoint of \"%s\" is not signed by its "
				 "key. Do not trust the sender", v->name);
	return known < 0 ? -1 : 0;
}

bool head_is_of_other_key(const struct head *h, const struct verifier *v)
{
	const struct note *n = &h->note;
	bool other = false;
	for (unsigned i = 0; i < n->count; i++) {
		const struct span *name = &n->line[i].name;

		if (note_line_is(&n->line[i], v))
			return false;
		if (name->size == strlen(v->name) && !memcmp(name->data, v->name, name->size))
			other = true;
	}
	return other;
}

int checkpoint_open(struct checkpoint *c, struct span note,
		    const struct verifier *v, struct fault *f)
{
	struct head h;
	if (head_parse(&h, note, f) || head_check(&h, v, f)) {
		f->code = FAULT_UNPROVED;
		return -1;
	}
	*c = h.c;
	return 0;
}

void log_id_of(const char *origin, struct log_id *out)
{
	struct hash h;
	hash_bytes(origin, strlen(origin), &h);
	memcpy(out->b, h.b, sizeof out->b);
}
