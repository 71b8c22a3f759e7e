/* Makes a proof again from the events of its bundle, and compares the pages. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/certificate/proof.h"
#include "cli/workshop/certificate/proof_summary.h"

/* Takes the next piece of text, with its page. false: there is none. */
static bool next_words(struct span *text, unsigned *page, char out[200])
{
	struct span line;
	while (text->size && *text->data == '\f') {
		text->data++;
		text->size--;
		++*page;
	}
	if (!span_take_line(text, &line))
		return false;
	const int size = line.size < 199 ? (int)line.size : 199;
	snprintf(out, 200, "%.*s", size, (const char *)line.data);
	return true;
}

/* Refuses the first piece of text that differs. */
static int compare_words(struct span said, struct span known, struct fault *f)
{
	unsigned page = 1, ours = 1;
	char one[200], other[200];
	if (said.size == known.size && !memcmp(said.data, known.data, said.size))
		return 0;
	for (;;) {
		const bool more = next_words(&said, &page, one);
		const bool known_more = next_words(&known, &ours, other);
		if (!more && !known_more)
			return fault_set(f, FAULT_UNPROVED,
				"the document does not match the signed events: its pages differ "
				"from those that trac generates from the events");
		if (!more || !known_more || strcmp(one, other) || page != ours)
			return fault_set(f, FAULT_UNPROVED,
				"page %u contains \"%s\", but the signed events give \"%s\". Do "
				"not trust this document or its sender", page,
					 more ? safe(one) : "", known_more ? safe(other) : "");
	}
}

static int compare_text(struct span document, struct span again, struct fault *f)
{
	struct buffer said, known;
	buffer_init(&said, PDF_BYTES_MAX);
	buffer_init(&known, PDF_BYTES_MAX);
	pdf_words(document, &said);
	pdf_words(again, &known);
	int rc = buffer_check(said.failed ? &said : &known, FAULT_WORDS("the document"), f) < 0
			 ? -1
			 : compare_words((struct span){ said.data, said.used },
					 (struct span){ known.data, known.used }, f);
	buffer_clear(&said);
	buffer_clear(&known);
	return rc;
}

int proof_compare(const struct donation *p, const struct proof_shape *s, struct span document,
		  enum proof_match *out, struct fault *f)
{
	const struct span pages = { document.data, s->document };
	struct buffer again;
	*out = MATCH_ALL;
	buffer_init(&again, PDF_BYTES_MAX);
	int rc = proof_page(p, &s->frame, &again, f);
	if (rc == 0 && again.data[again.used - 1] != '\n')
		write_u8(&again, '\n');
	const struct span made = { again.data, again.used };
	if (rc == 0 && (made.size != pages.size || memcmp(made.data, pages.data, made.size))) {
		*out = MATCH_TEXT;
		rc = compare_text(pages, made, f);
	}
	const struct span lines = { document.data + s->document, document.size - s->document };
	if (rc == 0 && !proof_summary_matches(p, s->frame.attested.device_count, lines))
		rc = fault_set(f, FAULT_UNPROVED, "this donor's certificate contains a false "
						  "summary: the /verify web page would show "
						  "results that differ from the signed events. Do "
						  "not trust the member that issued it");
	if (rc < 0 && f->code == FAULT_UNPROVED && !proof_shape_is_ours(s)) {
		*out = MATCH_UNKNOWN;
		*f = (struct fault){ 0 };
		rc = 0;
	}
	buffer_clear(&again);
	return rc;
}
