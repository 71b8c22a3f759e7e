/* Looks up the action of an event in the private database. */
#include "cli/core/actions/event_source.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/actions/act_commit.h"
#include "cli/core/output/text.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "store/private/action_of_event.h"

#define MINUTE_MS INT64_C(60000)
#define DAY_MS (1440 * MINUTE_MS)

struct source_search {
	char entry[REFERENCE_MAX];
	const uint8_t *copy; /* It is the id of the event if an edit has made it as a copy. */
	bool french;
	struct event_source *out;
};

static void take_edit(const struct source_search *s, const struct action_row *row)
{
	struct buffer text;
	buffer_init(&text, FORM_LINE_MAX);
	act_say_again(
		&(struct act_done){ .kind = row->kind, .person = "", .answers = row->answers },
		NULL, s->french, &text);
	snprintf(s->out->edit, sizeof s->out->edit, "%s", text_end(&text));
	buffer_clear(&text);
	if (strchr(row->subject, '='))
		snprintf(s->out->action, sizeof s->out->action, "%s", row->id);
}

/* Any id may look like that of a copy. An edit's own events have ids that begin like its id. */
static bool is_made_by_edit(const struct action_row *row, const uint8_t id[EVENT_ID_SIZE])
{
	uint8_t edit[EVENT_ID_SIZE];
	return !strcmp(row->kind, ACT_EDIT) && act_has_event(row->events, id)
	       && hex_read(edit, sizeof edit, row->id) == 0 && memcmp(edit, id, COPY_ID_HEAD) != 0;
}

static int take_action(void *ctx, const struct action_row *row, struct fault *f)
{
	const struct source_search *s = ctx;
	const struct acts one = { .count = 1, .at = &(struct act_done){ .entries = row->entries } };
	(void)f;
	if (!row->events.size && !acts_have(&one, s->entry))
		return 0;
	/* The source of a copy is that of its original, not the edit that has made it. */
	if (s->copy && is_made_by_edit(row, s->copy))
		return 0;
	snprintf(s->out->worker, sizeof s->out->worker, "%s", row->worker);
	snprintf(s->out->donor, sizeof s->out->donor, "%s", row->person);
	if (!strcmp(row->kind, ACT_EDIT))
		take_edit(s, row);
	return 0;
}

void event_source_find(const struct act_by *by, const struct life_input *at,
		       struct event_source *out)
{
	const Trac__Event *e = at->event;
	struct source_search search = { .french = by->french, .out = out };
	struct fault ignored; /* the event is then shown without its source */
	struct people book;
	*out = (struct event_source){ .worker = "" };
	if (strcmp(at->author, by->member) != 0 || e->id.len != EVENT_ID_SIZE)
		return;
	search.copy = event_id_is_of_copy(e->id.data) ? e->id.data : NULL;
	/* An event about a household has only the day of its recording. */
	const bool is_coarse = e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
			       || e->body_case == TRAC__EVENT__BODY_RETURNED;
	struct private_db *db = private_open(by->home, PRIVATE_READ, &ignored);
	member_reference(at->author, at->epoch, at->index, search.entry);
	if (db)
		actions_of_event(db, e->id.data, e->recorded_ms - MINUTE_MS,
				 e->recorded_ms + (is_coarse ? DAY_MS : MINUTE_MS), take_action,
				 &search, &ignored);
	people_open(&book, by->home);
	const struct people_row *person = *out->donor ? people_find(&book, out->donor) : NULL;
	snprintf(out->donor, sizeof out->donor, "%s", person ? person->name : "");
	/* An edit may have replaced the donor that was typed. */
	struct donor named;
	if (search.copy && event_donor(e)
	    && donor_find(by->home, event_donor(e), &named, &ignored) == 0)
		snprintf(out->donor, sizeof out->donor, "%.*s", TEXT_MAX, donor_title(&named));
	people_close(&book);
	private_close(db);
}
