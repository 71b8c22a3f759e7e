/* Looks up the events of an action, and those that follow them. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/internal.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/sentences.h"
#include "store/private/action_of_event.h"

/* An event is followed through at most this many edits. */
#define COPIES_DEPTH_MAX 32

struct event_visitor {
	const char *home;
	activity_event_visit *visit;
	void *ctx;
	unsigned depth; /* the number of edits between the action and the visited copy */
};

static int visit_entry(const struct event_visitor *to, const struct activity_entry *e,
		       struct fault *f);

/* After a restore that lost the end of the log, a reference may name another event. A batch does
 * not store the ids of its events, but is added after the last of them. */
static bool is_event_of(const struct activity_entry *e, const struct life_input *at)
{
	return activity_is_batch(e->action) ? at->event->recorded_ms <= e->ms
					    : !e->event_ids.size || activity_has_event(e, at);
}

static int visit_copy(struct event_visitor to, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	char text[2 * EVENT_ID_SIZE + 1], reference[REFERENCE_MAX];
	struct batch *b = malloc(sizeof *b);
	hex_write(text, id, EVENT_ID_SIZE);
	const int found = batch_open(b, to.home, f) < 0 ? -1 : given_id_find(b, text, reference, f);
	batch_close(b);
	free(b);
	to.depth++;
	const struct activity_entry copy = { .action = ACTION_UNKNOWN, .references = reference };
	return found <= 0 ? found : visit_entry(&to, &copy, f);
}

/* The copies that edits have made of an event belong to its action too. */
static int visit_copies(const struct event_visitor *to, const struct view *v,
			const struct life_input *original, struct fault *f)
{
	int rc = 0;
	for (const struct life_input *at = v->input; rc == 0 && at < v->input + v->count; at++) {
		const uint8_t *copy = correction_copy(at->event);
		if (copy && !strcmp(at->author, original->author)
		    && !memcmp(at->event->corrected->target.data, original->event->id.data,
			       EVENT_ID_SIZE))
			rc = visit_copy(*to, copy, f);
	}
	return rc;
}

/* The range has at most ASKED_MAX events. */
static int visit_range(const struct event_visitor *to, const struct activity_entry *e,
		       const struct range *r, struct fault *f)
{
	char (*name)[REFERENCE_MAX] = calloc(ASKED_MAX, sizeof *name), *list[ASKED_MAX];
	struct query_request request = { .home = to->home, .list = list };
	bool is_visited[ASKED_MAX] = { false }; /* An event may be about two devices. */
	const struct life_line *line;
	struct query k;
	for (uint64_t i = r->first; i <= r->last; i++, request.count++) {
		list[request.count] = name[request.count];
		snprintf(name[request.count], REFERENCE_MAX, "%.*s%llu", REFERENCE_MAX - 22, r->log,
			 (unsigned long long)i);
	}
	int rc = query_run(&k, &request, f);
	const struct lives *l = &k.view.lives;
	bool has_copies = false;
	for (unsigned i = 0; i < k.view.count; i++)
		has_copies |= correction_copy(k.view.event[i]) != NULL;
	for (unsigned of = 0, n = 0; rc == 0 && (line = lives_next(l, &of, &n));) {
		const struct life_input *at = line->input;
		char reference[REFERENCE_MAX];
		if (at->index < r->first || at->index > r->last || is_visited[at->index - r->first])
			continue;
		member_reference(at->author, at->epoch, at->index, reference);
		if (strcmp(reference, name[at->index - r->first]) != 0 || !is_event_of(e, at))
			continue;
		is_visited[at->index - r->first] = true;
		rc = to->visit(to->ctx, of < l->count ? &l->life[of] : NULL, line, f);
		if (rc == 0 && has_copies && to->depth < COPIES_DEPTH_MAX
		    && at->event->id.len == EVENT_ID_SIZE)
			rc = visit_copies(to, &k.view, at, f);
	}
	query_clear(&k);
	free(name);
	return rc;
}

static int visit_entry(const struct event_visitor *to, const struct activity_entry *e,
		       struct fault *f)
{
	struct range r;
	int rc = 0;
	for (const char *rest = e->references; rc == 0 && range_next(&rest, &r);) {
		const uint64_t last = r.last;
		for (; rc == 0 && r.first <= last; r.first = r.last + 1) {
			r.last = last - r.first < ASKED_MAX ? last : r.first + ASKED_MAX - 1;
			rc = visit_range(to, e, &r, f);
		}
	}
	return rc;
}

int activity_each_event(const char *home, const struct activity_entry *e,
			activity_event_visit *visit, void *ctx, struct fault *f)
{
	return visit_entry(&(struct event_visitor){ home, visit, ctx, 0 }, e, f);
}

/* --- devices --- */

const char *activity_device_name(const struct life *device, const struct life_line *line)
{
	const int at = device ? life_ident(device) : -1;
	const Trac__Medium *m = brief_medium(line->input->event);
	return at >= 0 ? device->ident[at].value : m ? m->serial : NULL;
}

struct device_visitor {
	activity_device_visit *visit;
	void *ctx;
};

static int visit_device(void *visitor, const struct life *device, const struct life_line *line,
			struct fault *f)
{
	const struct device_visitor *to = visitor;
	const char *name = activity_device_name(device, line);
	return name && line_stands(line) ? to->visit(to->ctx, name, line, f) : 0;
}

int activity_each_device(const char *home, const struct activity_entry *e,
			 activity_device_visit *visit, void *ctx, struct fault *f)
{
	return activity_each_event(home, e, visit_device, &(struct device_visitor){ visit, ctx },
				   f);
}

static int visit_unless_replaced(void *visitor, const char *device, const struct life_line *line,
				 struct fault *f)
{
	const struct device_visitor *to = visitor;
	const Trac__Event *e = line->input->event;
	const bool is_replaced = e->body_case == TRAC__EVENT__BODY_RETURNED
				 && e->returned->reason == TRAC__RETURN_REASON__REPLACED;
	return is_replaced ? 0 : to->visit(to->ctx, device, line, f);
}

int activity_select_devices(const char *home, const char *id, activity_device_visit *visit,
			    void *ctx, struct fault *f)
{
	struct activity found = { .home = home, .ignores_undos = true };
	int rc = activity_find(&found, ACTIONS_WITH_ID, id, 1, f);
	const int count = (int)found.count;
	if (rc == 0 && count)
		rc = activity_each_device(home, found.at, visit_unless_replaced,
					  &(struct device_visitor){ visit, ctx }, f);
	activity_clear(&found);
	return rc < 0 ? -1 : count;
}

static int count_down(void *count, const char *device, const struct life_line *line,
		      struct fault *f)
{
	(void)device;
	(void)line;
	(void)f;
	*(unsigned *)count -= *(unsigned *)count > 0;
	return 0;
}

/* Returns true if an event between the first and the last of the action was undone by itself. */
static bool may_be_undone(const char *home, const struct activity_entry *e)
{
	const char *rest = e->references;
	struct range first, last;
	struct fault ignored; /* The action is then described as a whole. */
	if (!range_next(&rest, &first))
		return false;
	last = first;
	while (range_next(&rest, &last))
		continue;
	const struct span log = { (const uint8_t *)first.log, strlen(first.log) };
	struct private_db *db = private_open(home, PRIVATE_READ, &ignored);
	const int found = db ? actions_undo_entry(db, log, (int64_t)first.first, (int64_t)last.last,
						  &ignored)
			     : 0;
	private_close(db);
	return found > 0;
}

unsigned activity_count_undone(const struct activity *list, const struct activity_entry *e)
{
	struct fault ignored;
	unsigned count = e->devices.total;
	if (e->undone_by || list->is_offline || e->devices.number || !may_be_undone(list->home, e))
		return 0;
	return activity_select_devices(list->home, e->id, count_down, &count, &ignored) > 0 ? count
											    : 0;
}

/* --- later events --- */

struct later {
	const char *home;
	const struct activity_entry *own;
	json_t *devices; /* Its keys are the distinct devices of the action. */
	json_t *copies;  /* Its keys are the references of the copies that edits have made. */
	const struct view *view;
	activity_later_visit *visit;
	void *ctx;
};

static bool is_own(const struct later *w, const struct life_line *line)
{
	char entry[REFERENCE_MAX];
	bundle_reference(view_entry(w->view, line), entry);
	return activity_has_reference(w->own, entry) || json_object_get(w->copies, entry);
}

static bool is_statement(const struct life_line *line)
{
	return line_stands(line) && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED;
}

/* With `disk`, only the lines about that disk are considered. */
static bool is_about(const struct life_line *line, const char *disk)
{
	const Trac__Medium *m = brief_medium(line->input->event);
	return is_statement(line) && (!disk || (m && m->serial && strcmp(m->serial, disk) == 0));
}

/* An event is later if it is dated after the action's first one, or was recorded after it. */
static void visit_lines(const struct later *w, const struct life_line *line, unsigned count,
			const char *device, const char *disk)
{
	const bool is_edit = w->own->action == ACTION_EDITED; /* Its events have earlier dates. */
	unsigned first = 0;
	while (first < count && !(is_about(&line[first], disk) && is_own(w, &line[first])))
		first++;
	for (unsigned i = 0; first < count && i < count; i++) {
		const struct life_input *own = line[first].input, *other = line[i].input;
		const bool is_same_log = strcmp(own->author, other->author) == 0
					 && own->epoch == other->epoch;
		const bool is_later = (i > first && !is_edit)
				      || (is_same_log && other->index > own->index);
		if (is_later && is_about(&line[i], disk) && !is_own(w, &line[i]))
			w->visit(w->ctx, w->view, device, &line[i]);
	}
}

static int visit_devices(struct later w, char *const *device, unsigned count, struct fault *f)
{
	struct query k;
	const int rc = query_run(
		&k, &(struct query_request){ .home = w.home, .list = device, .count = count }, f);
	const struct lives *all = &k.view.lives;
	w.view = &k.view;
	for (unsigned i = 0; rc == 0 && i < all->count; i++) {
		const struct life *l = &all->life[i];
		const int name = life_ident(l);
		visit_lines(&w, l->line, l->line_count, name < 0 ? "" : l->ident[name].value, NULL);
	}
	for (unsigned i = 0; rc == 0 && i < count; i++)
		visit_lines(&w, all->other, all->other_count, device[i], device[i]);
	query_clear(&k);
	return rc;
}

/* An undo also withdraws the copies of the action's events, so those are no later events. */
static int add_device(void *later, const char *device, const struct life_line *line,
		      struct fault *f)
{
	(void)f;
	const struct later *w = later;
	char entry[REFERENCE_MAX];
	member_reference(line->input->author, line->input->epoch, line->input->index, entry);
	if (!activity_has_reference(w->own, entry))
		json_object_set_new_nocheck(w->copies, entry, json_true());
	if (is_statement(line))
		json_object_set_nocheck(w->devices, device, json_true());
	return 0;
}

int activity_each_later(const char *home, const char *id_or_references, activity_later_visit *visit,
			void *ctx, struct fault *f)
{
	struct activity found = { .home = home };
	char *device[ASKED_MAX];
	json_t *devices = json_object();
	unsigned count = 0;
	int rc = activity_open(&found, id_or_references, f);
	struct later w = { home, found.at, devices, json_object(), .visit = visit, .ctx = ctx };
	if (rc == 0)
		rc = activity_each_device(home, found.at, add_device, &w, f);
	for (void *at = json_object_iter(devices); rc == 0 && at;) {
		device[count++] = (char *)json_object_iter_key(at);
		at = json_object_iter_next(devices, at);
		if (at && count < ASKED_MAX)
			continue;
		rc = visit_devices(w, device, count, f);
		count = 0;
	}
	json_decref(devices);
	json_decref(w.copies);
	activity_clear(&found);
	return rc;
}
