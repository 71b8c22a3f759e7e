/* Describes the action that has recorded an event. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"

static void take_entry(const struct action_context *context, const struct activity_entry *e,
		       struct event_source *out)
{
	struct buffer text = { .max = FORM_LINE_MAX };
	struct people book;
	people_open(&book, context->home);
	const char *donor = e->hand_over ? NULL : activity_person(e, &book);
	snprintf(out->worker, sizeof out->worker, "%s", e->worker);
	snprintf(out->donor, sizeof out->donor, "%s", donor ? donor : "");
	if (e->action == ACTION_EDITED) {
		action_describe_again(e, &book, context->french, &text);
		snprintf(out->edit, sizeof out->edit, "%s", text_end(&text));
		snprintf(out->action, sizeof out->action, "%s", e->devices.number ? e->id : "");
	}
	buffer_clear(&text);
	people_close(&book);
}

void action_find_source(const struct action_context *context, const struct life_input *event,
			struct event_source *out)
{
	const Trac__Event *e = event->event;
	struct activity found = { context->home, .is_offline = true, .ignores_undos = true };
	struct fault ignored; /* The event is then shown without its source. */
	struct donor named;
	*out = (struct event_source){ .worker = "" };
	if (strcmp(event->author, context->member) != 0 || e->id.len != EVENT_ID_SIZE)
		return;
	if (activity_find_source(&found, event, &ignored) == 0 && found.count)
		take_entry(context, found.at, out);
	/* An edit may have replaced the donor that was typed. */
	if (event_id_is_of_copy(e->id.data) && event_donor(e)
	    && donor_find(context->home, event_donor(e), &named, &ignored) == 0)
		snprintf(out->donor, sizeof out->donor, "%.*s", TEXT_MAX, donor_title(&named));
	activity_clear(&found);
}
