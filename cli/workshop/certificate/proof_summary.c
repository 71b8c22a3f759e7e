/* Writes and checks the summary line of a certificate. */
#include "cli/workshop/certificate/proof_summary.h"

#include <string.h>

#include "cli/workshop/certificate/proof.h"

#define MARK "% reports "

/* In the order of enum donor_trouble. daemon/pages/verify/findings.js has a sentence for each. */
static const char *const finding[] = {
	"left",   "unknown", "failed", "doubt",   "level",  "lost",
	"absent", "on_way",  "back",   "waiting", "serial", "disputed",
};
static_assert(sizeof finding / sizeof *finding == TROUBLES, "each finding needs a name");

void proof_summary_write(const struct donation *p, unsigned claimed, struct buffer *out)
{
	write_format(out, "%sdevices=%u reused=%u claimed=%u", MARK, p->count, p->total.used,
		     claimed);
	for (unsigned i = 0; i < TROUBLES; i++) {
		const unsigned count = trouble_count(p, 1u << i);
		if (count)
			write_format(out, " %s=%u", finding[i], count);
	}
	if (p->total.loose_clean < p->loose_count)
		write_format(out, " loose=%u", p->loose_count - p->total.loose_clean);
	write_u8(out, '\n');
}

bool proof_summary_matches(const struct donation *p, unsigned claimed, struct span lines)
{
	struct buffer expected;
	struct span line;
	buffer_init(&expected, SUMMARY_BYTES_MAX);
	proof_summary_write(p, claimed, &expected);
	bool matches = !expected.failed;
	while (matches && span_take_line(&lines, &line)) {
		if (line.size >= strlen(MARK) && !memcmp(line.data, MARK, strlen(MARK)))
			matches = line.size == expected.used - 1
				  && !memcmp(line.data, expected.data, line.size);
	}
	buffer_clear(&expected);
	return matches;
}
