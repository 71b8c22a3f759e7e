/* Describes the action that has recorded an event. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"

void action_find_source(const struct action_context *context, const struct life_input *event,
			struct event_source *out)
{
	struct activity found = { context->home, .is_offline = true, .ignores_undos = true };
	struct buffer text = { .max = FORM_LINE_MAX };
	struct fault ignored; /* The event is then shown without its source. */
	*out = (struct event_source){ .worker = "" };
	if (strcmp(event->author, context->member) == 0)
		activity_find_source(&found, event, &ignored);
	const struct activity_entry *e = found.count ? found.at : NULL;
	if (e)
		snprintf(out->worker, sizeof out->worker, "%s", e->worker);
	if (e && e->action == ACTION_EDITED) {
		action_describe_again(e, context->home, context->french, &text);
		snprintf(out->edit, sizeof out->edit, "%s", text_end(&text));
		snprintf(out->action, sizeof out->action, "%s", e->devices.number ? e->id : "");
	}
	buffer_clear(&text);
	activity_clear(&found);
}
