/* Prints the reach of an answer, and its attestations. */
#include "cli/render/completeness.h"

#include <inttypes.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/attested_text.h"
#include "cli/terminal/wrap.h"

/* Missing entries that are printed as one paragraph. */
#define REFERENCES_AT_ONCE 16

void reach_print(const struct reach *r, FILE *out)
{
	struct buffer text;
	buffer_init(&text, SAID_ROOM);
	reach_write(r, &text);
	if (text.used)
		wrap_print(out, text_end(&text), 0, 2);
	buffer_clear(&text);
}

void attested_print(const struct completeness *c, bool french, FILE *out)
{
	char text[ATTESTED_TEXT];
	struct buffer line;
	said_print(out, _("Attestation: "), attested_sentence(c, french, text));
	buffer_init(&line, SAID_ROOM);
	for (unsigned i = 0; i < c->missing_count; i++) {
		write_format(&line, "%s%s/%" PRIu64, line.used ? " " : "", safe(c->missing[i].log),
			     c->missing[i].index);
		if ((i + 1) % REFERENCES_AT_ONCE == 0 || i + 1 == c->missing_count) {
			said_print(out, _("             "), text_end(&line));
			buffer_reset(&line);
		}
	}
	buffer_clear(&line);
}
