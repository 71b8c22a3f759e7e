/*
 * Finds the donors of arrivals that version 1.3.0 and earlier versions recorded at the bench.
 *
 * Without a number, such an event names no donor, or has only a short name. The name that was typed
 * is in the row of its action. The row supplies nothing else: the log decides which arrivals stand.
 */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/parties/internal.h"
#include "proto/event/keys.h"

static const enum action_id gifts[] = { ACTION_RECEIVED, ACTION_DISK_RECEIVED };

static bool is_gift(const struct activity_entry *e)
{
	return e->action == gifts[0] || e->action == gifts[1];
}

/* An edit may have moved the arrival to another donor than that of its action. */
static bool keeps_donor(const struct activity_entry *e, const Trac__Event *arrival)
{
	const char *named = event_donor(arrival), *typed = fields_value(&e->answers, "donor");
	char number[SIRET_SIZE + 2];
	return !named || (typed && !strcmp(named, typed) && !*donor_read_number(named, number));
}

int unnamed_find_donor(const char *home, const struct life_input *arrival,
		       char out[DONOR_NAME_SIZE], struct fault *f)
{
	struct activity found = { home, .is_offline = true, .ignores_undos = true };
	const int rc = activity_find_source(&found, arrival, f);
	const bool has_donor = found.count && is_gift(found.at)
			       && keeps_donor(found.at, arrival->event);
	snprintf(out, DONOR_NAME_SIZE, "%s", has_donor ? found.at->person : "");
	activity_clear(&found);
	return rc;
}

/* --- the arrivals of one donor --- */

struct arrivals {
	const struct activity_entry *action;
	activity_device_visit *visit;
	void *ctx;
};

static int visit_arrival(void *arrivals, const char *device, const struct life_line *line,
			 struct fault *f)
{
	const struct arrivals *a = arrivals;
	return keeps_donor(a->action, line->input->event) ? a->visit(a->ctx, device, line, f) : 0;
}

static int visit_action(const char *home, struct arrivals a, struct fault *f)
{
	return activity_each_device(home, a.action, visit_arrival, &a, f);
}

int unnamed_each_arrival(const char *home, const char *name, const json_t *known,
			 activity_device_visit *visit, void *ctx, struct fault *f)
{
	struct activity all = { .home = home, .ignores_undos = true };
	char first[REFERENCE_MAX];
	const struct people_row *one;
	struct people book;
	people_open(&book, home);
	int rc = people_get(&book, name, &one, f) < 0 ? -1 : 0;
	if (rc == 0 && one)
		rc = activity_find(&all, ACTIONS_OF_PERSON,
				   strcmp(one->code, PEOPLE_NOBODY) != 0 ? one->code : one->name,
				   UINT_MAX, f);
	for (unsigned i = all.count; rc == 0 && i-- > 0;) {
		const struct activity_entry *e = &all.at[i];
		const char *typed = fields_value(&e->answers, "donor");
		char number[SIRET_SIZE + 2];
		if (is_gift(e) && !(typed && *donor_read_number(typed, number))
		    && activity_first_reference(e, first) && !json_object_get(known, first))
			rc = visit_action(home, (struct arrivals){ e, visit, ctx }, f);
	}
	activity_clear(&all);
	people_close(&book);
	return rc;
}

/* --- all donors --- */

struct listing {
	json_t *texts;
	const char *person;
};

static int list_arrival(void *listing, const char *device, const struct life_line *line,
			struct fault *f)
{
	const struct listing *l = listing;
	const Trac__Event *e = line->input->event;
	(void)device;
	(void)f;
	roster_add(l->texts, l->person, (int)event_donor_type(e), e->time_ms);
	return 0;
}

/* One lookup reads the first event of each action. The others matter only if that was withdrawn. */
static int list_actions(const char *home, const struct activity_entry *const *action,
			unsigned count, json_t *texts, struct fault *f)
{
	char entry[LOOKUP_LIST_MAX][REFERENCE_MAX], *list[LOOKUP_LIST_MAX];
	const struct query_request q = {
		.home = home, .list = list, .count = count, .is_local = true
	};
	struct query k;
	for (unsigned i = 0; i < count; i++)
		activity_first_reference(action[i], list[i] = entry[i]);
	int rc = query_run(&k, &q, f) == 0 || query_awaits_admission(&k, f) ? 0 : -1;
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		const struct life_line *line = known_entry(&k.view, entry[i]);
		struct listing l = { texts, action[i]->person };
		struct arrivals a = { action[i], list_arrival, &l };
		if (line)
			rc = line_stands(line) ? visit_arrival(&a, "", line, f)
					       : visit_action(home, a, f);
	}
	query_clear(&k);
	return rc;
}

int unnamed_list_donors(const char *home, unsigned most, json_t *texts, struct fault *f)
{
	struct activity all = { home, .is_offline = true, .ignores_undos = true };
	const struct activity_entry *action[LOOKUP_LIST_MAX];
	json_t *named = json_copy(texts);
	unsigned count = 0;
	int rc = 0;
	for (size_t i = 0; rc == 0 && i < sizeof gifts / sizeof *gifts; i++)
		rc = activity_find(&all, ACTIONS_OF_KIND, activity_name(gifts[i]), most, f);
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		const struct activity_entry *e = &all.at[i];
		if (*e->person && *e->references && !json_object_get(named, e->person))
			action[count++] = e;
		if (count < LOOKUP_LIST_MAX && (!count || i + 1 < all.count))
			continue;
		rc = list_actions(home, action, count, texts, f);
		count = 0;
	}
	json_decref(named);
	activity_clear(&all);
	return rc;
}
