/*
 * The text form of an invitation: INVITATION_PREFIX, then these bytes in Crockford's base 32:
 *
 *	u8 length of the address, 16 bytes secret, 32 bytes connection key of the inviting node,
 *	its address as HOST:PORT, the first 4 bytes of the SHA-256 of all preceding bytes
 *
 * The line has only letters and digits. It needs no quoting in a shell, and the parser can skip
 * every other character, such as the line breaks and quotation marks that e-mail adds.
 */
#ifndef TRAC_MEMBERS_INVITATION_H
#define TRAC_MEMBERS_INVITATION_H

#include "proto/members/registry.h"

#define INVITATION_PREFIX "tracdinv1"
#define INVITATION_SECRET_SIZE 16
#define INVITATION_LINE_SIZE 320
#define INVITATION_VALID_MS (INT64_C(7) * 24 * 3600 * 1000)

struct invitation {
	uint8_t secret[INVITATION_SECRET_SIZE];
	uint8_t node_key[LINK_KEY_SIZE];
	char address[ADDRESS_MAX + 1]; /* tcp://HOST:PORT */
};

/* The error for a text that ends too early, for fault_is(). */
extern const char invitation_incomplete[];

void invitation_format(const struct invitation *in, char out[INVITATION_LINE_SIZE]);
/* True if the text contains the beginning of an invitation, which may be damaged. */
bool invitation_is_in(const char *text);
/* Parses the first invitation in the text, and ignores the words around it. FAULT_INPUT. */
int invitation_parse(const char *text, struct invitation *out, struct fault *f);
/* Derives the CURVE key pair with which the holder of the invitation connects. */
int invitation_keys(const struct invitation *in, uint8_t secret[LINK_KEY_SIZE],
		    uint8_t public[LINK_KEY_SIZE], struct fault *f);

#endif
