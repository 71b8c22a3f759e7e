/* Fuzz target for the attestations of hubs: what was parsed must survive being written and parsed
 * again, and any text must survive being carried in a bundle. */
#include "proto/bundle/attestation.h"
#include "tests/fuzz/fuzz.h"

static void write_again(const struct attestation *a)
{
	struct attestation again;
	struct buffer text, second;
	buffer_init(&text, SIZE_MAX);
	buffer_init(&second, SIZE_MAX);
	attestation_write(a, &text);
	write_format(&text, "signature %085dA==\n", 0);
	struct span rest = { text.data, text.used };
	REQUIRE(attestation_take(&rest, &again) && rest.size == 0);
	attestation_write(&again, &second);
	REQUIRE(span_equal(again.text, (struct span){ second.data, second.used }));
	attestation_clear(&again);
	buffer_clear(&text);
	buffer_clear(&second);
}

static void carry(struct span text)
{
	struct buffer packed, out;
	struct fault f;
	buffer_init(&packed, SIZE_MAX);
	buffer_init(&out, SIZE_MAX);
	attestations_attach(text, &packed);
	Trac__Bundle *b = unpack(&trac__bundle__descriptor,
				 (struct span){ packed.data, packed.used }, UNPACK_STRICT, &f);
	REQUIRE(b && attestations_extract(b, &out));
	REQUIRE(span_equal(text, (struct span){ out.data, out.used }));
	unpack_free(b);
	buffer_clear(&packed);
	buffer_clear(&out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct span rest = { data, size };
	struct attestation a;
	if (size > 0)
		carry(rest);
	if (attestation_take(&rest, &a))
		write_again(&a);
	attestation_clear(&a);
	return 0;
}
