/* trac indicators declare: the authority closes the remainder of a revoked member. */
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"

static int read_number(const char *name, const char *text, uint32_t *out, struct fault *f)
{
	uint64_t number;
	if (value_number(name, text, &number, f) < 0)
		return -1;
	*out = number < UINT32_MAX ? (uint32_t)number : UINT32_MAX;
	return 0;
}

static int print_result(struct context *c, const Trac__Declaration *q, uint64_t hand_overs,
			struct fault *f)
{
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:o, s:i, s:I, s:I}", "member", json_text(q->member),
					    "year", (int)q->year, "households",
					    (json_int_t)q->households, "hand_overs",
					    (json_int_t)hand_overs),
				  f);
	if (!c->quiet)
		wrap_format(c->out,
			    _("Declared for %s in %u: low-income households received %u of its %u "
			      "unreported devices.\n"),
			    safe(q->member), q->year, q->households, (unsigned)hand_overs);
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__Declaration declaration = TRAC__DECLARATION__INIT;
	Trac__EarlyReportRequest q = TRAC__EARLY_REPORT_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	declaration.member = a->operand[0];
	declaration.has_year = declaration.has_households = true;
	if (read_number("YEAR", a->operand[1], &declaration.year, f) < 0
	    || read_number("HOUSEHOLDS", a->operand[2], &declaration.households, f) < 0)
		return -1;
	q.declare = &declaration;
	request.body_case = TRAC__REQUEST__BODY_EARLY_REPORT;
	request.early_report = &q;
	Trac__Reply *r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_EARLY_REPORT, f);
	const int rc = r ? print_result(c, &declaration, r->early_report->households, f) : -1;
	unpack_free(r);
	return rc;
}

const struct verb verb_indicators_declare = {
	.name = "indicators declare",
	.operands = "MEMBER YEAR HOUSEHOLDS",
	.summary = N_("at the authority: count what a revoked workshop has not reported"),
	.manual = N_(
		"A workshop that has lost its node cannot send its last totals, so I03 stays a\n"
		"range. trac indicators I03 --member MEMBER --year YEAR tells how many hand-overs\n"
		"are in no total. Count from the workshop's papers how many of those went to\n"
		"low-income households, and declare that number.\n\n"
		"The households count in the workshop's département, and are shown as declared by\n"
		"the authority. To correct the number, repeat the command.\n\n"
		"Example:\n"
		"  trac indicators declare atelier-a 2026 7"),
	.json = "{\"member\", \"year\": N, \"households\": N, \"hand_overs\": N that it covers}",
	.least = 3,
	.most = 3,
	.run = run,
};
