/* Fuzz target for the text of an invitation, and for the messages that use one. */
#include "proto/members/invitation.h"
#include "proto/wire/invitation.pb-c.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char line[INVITATION_LINE_SIZE];
	struct invitation in, again;
	struct fault f;
	fuzz_turn(&trac__join_request__descriptor, (struct span){ data, size }, UNPACK_STRICT);
	fuzz_turn(&trac__join_reply__descriptor, (struct span){ data, size }, UNPACK_STRICT);
	char *text = strndup(size ? (const char *)data : "", size);
	REQUIRE(text);
	if (invitation_parse(text, &in, &f) < 0) {
		REQUIRE(f.code == FAULT_INPUT);
	} else {
		REQUIRE(invitation_is_in(text) && address_is_valid(in.address));
		invitation_format(&in, line);
		REQUIRE(invitation_parse(line, &again, &f) == 0);
		REQUIRE(memcmp(in.secret, again.secret, sizeof in.secret) == 0);
		REQUIRE(memcmp(in.node_key, again.node_key, sizeof in.node_key) == 0);
		REQUIRE(strcmp(in.address, again.address) == 0);
	}
	free(text);
	return 0;
}
