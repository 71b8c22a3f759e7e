/* Converts a command line to a request for indicators. */
#include "cli/render/indicator_options.h"

#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/text.h"
#include "cli/terminal/wrap.h"
#include "store/home/settings.h"

struct indicator_request indicator_options(const struct context *c, const struct arguments *a)
{
	return (struct indicator_request){
		.home = c->home,
		.names = a->operand,
		.name_count = (unsigned)a->count,
		.from = given(a, "from"),
		.to = given(a, "to"),
		.region = given(a, "region"),
		.department = given(a, "department"),
		.origin = given(a, "origin"),
		.destination = given(a, "destination"),
		.member = given(a, "member"),
		.agreement = given(a, "agreement"),
		.by = given(a, "by"),
		.at = given(a, "at"),
		.budget = given(a, "budget"),
		.target = given(a, "target"),
		.shows_progress = !c->quiet && !c->json,
	};
}

const char *asked_default_member(const struct context *c, char out[MEMBER_NAME_MAX + 1])
{
	struct settings s;
	struct fault ignored; /* The request to tracd reports an unusable home. */
	if (settings_read(&s, c->home, &ignored) < 0 || !s.scope || s.role != TRAC__ROLE__WORKSHOP
	    || home_is_standalone(c->home))
		return NULL;
	if (!c->json)
		wrap_format(c->err,
			    _("This covers only the workshop %s. For the whole network, run "
			      "the command on a hub.\n"),
			    safe(s.member));
	return memcpy(out, s.member, sizeof s.member);
}

void asked_complete(const struct completion *request)
{
	for (const struct figure *d = figures; !request->option && d->id; d++)
		complete_offer(request, d->id);
	for (const struct dimension *d = dimensions; complete_is_option(request, "by") && d->word;
	     d++) {
		if (d == dimensions || strcmp(d->word, d[-1].word) != 0)
			complete_offer(request, d->word);
	}
}
