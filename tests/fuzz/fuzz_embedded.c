/* Fuzz target for the bundle in a certificate and the signature in a report: the result is always
 * smaller than the PDF, or than the limit for an expanded bundle. */
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/documents/signature.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct buffer bundle;
	buffer_init(&bundle, PDF_BYTES_MAX);
	if (size > 0 && pdf_extract_bundle((struct span){ data, size }, EMBEDDED_PLAIN, &bundle))
		REQUIRE(bundle.used > 0 && bundle.used < size);
	buffer_clear(&bundle);
	bundle.max = 100000;
	pdf_expand_bundle((struct span){ data, size }, &bundle);
	REQUIRE(bundle.used <= bundle.max);
	buffer_clear(&bundle);
	if (size == 0)
		return 0;
	struct pdf_signature s;
	pdf_signature_read(&s, (struct span){ data, size });
	REQUIRE(s.note.size + s.members.size < size);
	pdf_signature_clear(&s);
	return 0;
}
