/* Formats and parses the line that trac invite prints. */
#include "proto/members/invitation.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "proto/note/secret.h"
#include "proto/tree/tree.h"

#define SCHEME "tcp://"
#define SCHEME_SIZE (sizeof SCHEME - 1)
#define CHECKSUM_SIZE 4
#define SECRET_AT 1
#define KEY_AT (SECRET_AT + INVITATION_SECRET_SIZE)
#define ADDRESS_AT (KEY_AT + LINK_KEY_SIZE)
#define BYTES_MAX (ADDRESS_AT + ADDRESS_MAX - SCHEME_SIZE + CHECKSUM_SIZE)

static_assert(sizeof INVITATION_PREFIX + (BYTES_MAX * 8 + 4) / 5 <= INVITATION_LINE_SIZE,
	      "the longest invitation fits");

static const char alphabet[] = "0123456789abcdefghjkmnpqrstvwxyz";

const char invitation_incomplete[] = FAULT_WORDS(
	"the invitation is incomplete: copy all of it again. If it spans several lines, "
	"put it between quotes");

void invitation_format(const struct invitation *in, char out[INVITATION_LINE_SIZE])
{
	uint8_t bytes[BYTES_MAX + 1] = { 0 };
	struct hash checksum;
	assert(strncmp(in->address, SCHEME, SCHEME_SIZE) == 0);
	const size_t length = strlen(in->address) - SCHEME_SIZE;
	bytes[0] = (uint8_t)length;
	memcpy(bytes + SECRET_AT, in->secret, INVITATION_SECRET_SIZE);
	memcpy(bytes + KEY_AT, in->node_key, LINK_KEY_SIZE);
	memcpy(bytes + ADDRESS_AT, in->address + SCHEME_SIZE, length + 1);
	hash_bytes(bytes, ADDRESS_AT + length, &checksum);
	memcpy(bytes + ADDRESS_AT + length, checksum.b, CHECKSUM_SIZE);

	out += snprintf(out, INVITATION_LINE_SIZE, INVITATION_PREFIX);
	for (size_t bit = 0; bit < (ADDRESS_AT + length + CHECKSUM_SIZE) * 8; bit += 5) {
		const unsigned pair = (unsigned)bytes[bit / 8] << 8 | bytes[bit / 8 + 1];
		*out++ = alphabet[pair >> (11 - bit % 8) & 31];
	}
	*out = '\0';
	secret_wipe(bytes, sizeof bytes);
}

/* Returns a letter or digit in lower case, and 0 for any other character. */
static char significant(char c)
{
	if (c >= 'A' && c <= 'Z')
		return (char)(c - 'A' + 'a');
	if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
		return c;
	return '\0';
}

/* Consumes the text up to its next letter or digit, and returns that. 0: the text has ended. */
static char next_character(const char **text)
{
	char c = '\0';
	while (!c && **text)
		c = significant(*(*text)++);
	return c;
}

/* Returns the position after the first prefix in the text, or NULL. */
static const char *skip_prefix(const char *text)
{
	while (*text) {
		const char *at = text;
		const char *wanted = INVITATION_PREFIX;
		while (*wanted && next_character(&at) == *wanted)
			wanted++;
		if (!*wanted)
			return at;
		next_character(&text);
	}
	return NULL;
}

bool invitation_is_in(const char *text)
{
	return skip_prefix(text) != NULL;
}

static int refuse_damaged(struct fault *f)
{
	return fault_set(f, FAULT_INPUT,
			 "the invitation is damaged: a character is wrong, missing or extra. "
			 "Copy it again from the original message");
}

/* Returns the value of a digit, or -1. Letters that resemble 0 and 1 are read as those. */
static int digit_value(char c)
{
	const char *at = strchr(alphabet, c == 'o' ? '0' : c == 'i' || c == 'l' ? '1' : c);
	return at ? (int)(at - alphabet) : -1;
}

/* Decodes as many bytes as the first one announces. */
static int decode(const char *text, uint8_t bytes[BYTES_MAX], struct fault *f)
{
	unsigned pending = 0, bits = 0;
	for (size_t used = 0; used < (size_t)ADDRESS_AT + bytes[0] + CHECKSUM_SIZE;) {
		const char c = next_character(&text);
		if (!c)
			return fault_words(f, FAULT_INPUT, invitation_incomplete);
		const int value = digit_value(c);
		if (value < 0 || bytes[0] > ADDRESS_MAX - SCHEME_SIZE)
			return refuse_damaged(f);
		pending = pending << 5 | (unsigned)value;
		bits += 5;
		if (bits < 8)
			continue;
		bits -= 8;
		bytes[used++] = (uint8_t)(pending >> bits);
		pending &= (1u << bits) - 1;
	}
	return pending || significant(*text) ? refuse_damaged(f) : 0;
}

int invitation_parse(const char *text, struct invitation *out, struct fault *f)
{
	uint8_t bytes[BYTES_MAX] = { 0 };
	struct hash checksum;
	text = skip_prefix(text);
	if (!text)
		return refuse_damaged(f);
	if (decode(text, bytes, f) < 0)
		return -1;
	const size_t length = bytes[0];
	hash_bytes(bytes, ADDRESS_AT + length, &checksum);
	if (memcmp(checksum.b, bytes + ADDRESS_AT + length, CHECKSUM_SIZE) != 0)
		return refuse_damaged(f);
	*out = (struct invitation){ .address = SCHEME };
	memcpy(out->secret, bytes + SECRET_AT, INVITATION_SECRET_SIZE);
	memcpy(out->node_key, bytes + KEY_AT, LINK_KEY_SIZE);
	memcpy(out->address + SCHEME_SIZE, bytes + ADDRESS_AT, length);
	secret_wipe(bytes, sizeof bytes);
	return address_is_valid(out->address) ? 0 : refuse_damaged(f);
}

int invitation_keys(const struct invitation *in, uint8_t secret[LINK_KEY_SIZE],
		    uint8_t public[LINK_KEY_SIZE], struct fault *f)
{
	/* With the node's key as HMAC key, a guessed secret can be tested against one node only. */
	secret_hmac(in->node_key, in->secret, INVITATION_SECRET_SIZE, secret);
	if (secret_link_public(secret, public) < 0)
		return fault_set(f, FAULT_BUG, "no key can be derived from the invitation");
	return 0;
}
