/* Describes the action that has recorded an event. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/edit_field.h"
#include "proto/event/id.h"

static void find_move(const char *home, const struct life_input *event, struct event_source *out)
{
	struct activity found = { home, .is_offline = true, .ignores_undos = true };
	struct fault ignored;
	activity_find_recorder(&found, event, &ignored);
	const char *move = found.count ? fields_value(&found.at->answers, EDIT_MOVED) : NULL;
	snprintf(out->move, sizeof out->move, "%s", move ? move : "");
	activity_clear(&found);
}

void action_find_source(const struct action_context *context, const struct life_input *event,
			struct event_source *out)
{
	struct activity found = { context->home, .is_offline = true, .ignores_undos = true };
	struct buffer text = { .max = FORM_LINE_MAX };
	struct fault ignored; /* The event is then shown without its source. */
	*out = (struct event_source){ .worker = "" };
	const bool is_ours = strcmp(event->author, context->member) == 0;
	if (is_ours)
		activity_find_source(&found, event, &ignored);
	const struct activity_entry *e = found.count ? found.at : NULL;
	if (e)
		snprintf(out->worker, sizeof out->worker, "%s", e->worker);
	if (e && e->action == ACTION_EDITED) {
		action_describe_again(e, context->home, context->french, &text);
		snprintf(out->edit, sizeof out->edit, "%s", text_end(&text));
		snprintf(out->action, sizeof out->action, "%s", e->devices.number ? e->id : "");
	}
	if (is_ours && event_id_is_of_copy(event->event->id.data))
		find_move(context->home, event, out);
	buffer_clear(&text);
	activity_clear(&found);
}
