/* Adds imports to the history, describes undos, and finds the events that depend on an action. */
#include "cli/core/actions/history.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/act.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/sentences.h"
#include "proto/device/device.h"

#define RECENT_IMPORTS 100
#define DEVICES_AT_ONCE 500
/* Bounds a chain of undos, which could be a cycle in a damaged database. */
#define UNDOS_MAX 1000

/* --- imports --- */

static const char *worker = "";

void history_set_worker(const char *name)
{
	worker = name;
}

static void write_runs(const struct batch *b, struct buffer *out)
{
	char first[REFERENCE_MAX];
	for (const struct batch_run *run = b->result.run; run < b->result.run + b->result.runs;
	     run++) {
		member_reference(b->member, b->epoch, run->first, first);
		write_format(out, "%s%s-%" PRIu64, run > b->result.run ? "," : "", first,
			     run->first + run->count - 1);
	}
}

static void write_file_name(const char *path, bool has_more, struct buffer *out)
{
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
	if (*name && strcmp(name, "-") != 0 && text_is_clean(name, strlen(name)))
		write_format(out, "%s%s", name, has_more ? "…" : "");
}

static void make_id(char out[2 * EVENT_ID_SIZE + 1])
{
	uint8_t random[EVENT_ID_SIZE];
	random_event_id(clock_now_ms(), random);
	hex_write(out, random, EVENT_ID_SIZE);
}

/* Completes the row with the acknowledged entries of the batch, and stores it. */
static int store_batch(const struct batch *b, struct action_row row, const char *path,
		       bool has_more, struct fault *f)
{
	struct buffer entries, subject;
	if (b->result.runs > BATCH_RUNS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "other users or programs recorded too many events while yours "
				 "were being recorded");
	buffer_init(&entries, ACT_BYTES_MAX);
	buffer_init(&subject, FORM_LINE_MAX);
	write_runs(b, &entries);
	write_file_name(path, has_more, &subject);
	row.ms = clock_now_ms();
	row.worker = worker;
	row.subject = text_end(&subject);
	row.entries = text_end(&entries);
	struct private_db *db = private_open(b->client.home, PRIVATE_WRITE, f);
	int rc = -1;
	if (db && !b->result.runs && !row.is_pending)
		rc = actions_discard(db, row.id, f);
	else if (db)
		rc = (*b->action ? actions_put : actions_add_entries)(db, &row, f);
	private_close(db);
	buffer_clear(&entries);
	buffer_clear(&subject);
	return rc;
}

void history_stage_import(struct batch *b, const char *path, bool has_more)
{
	char first[NUMBER_TEXT];
	struct fault ignored; /* history_add_batch() reports an error that lasts */
	if (!*b->action)
		make_id(b->action);
	snprintf(first, sizeof first, "%" PRIu64, b->result.next);
	const struct action_row row = {
		.id = b->action,
		.kind = ACT_IMPORT,
		.answers = first,
		.events = { batch_id(b, 0), (size_t)b->count * EVENT_ID_SIZE },
		.is_pending = true,
	};
	if (store_batch(b, row, path, has_more, &ignored) < 0)
		b->listener.stage = NULL;
}

void history_add_batch(const struct batch *b, const char *kind, const char *path, bool has_more)
{
	static char answers_id[2 * EVENT_ID_SIZE + 1];
	char why[FAULT_TEXT_MAX];
	struct fault f;
	/* If tracd did not answer, the staged row is more complete. */
	if (*b->action ? b->result.unsure && b->listener.stage : !b->result.runs)
		return;
	if (!*answers_id)
		make_id(answers_id);
	const struct action_row row = { .id = *b->action ? b->action : answers_id,
					.kind = kind,
					.answers = "" };
	if (store_batch(b, row, path, has_more, &f) < 0 && b->result.runs)
		observer_notice(
			_("The events are recorded, but could not be added to the history of "
			  "recent actions: %s\n"),
			safe_sentence(lang_fault(&f, why)));
}

bool history_find_import(const char *home, const char *entries, char id[2 * EVENT_ID_SIZE + 1])
{
	struct acts all = { .home = home };
	struct fault ignored; /* the entries can be undone without their action */
	*id = '\0';
	acts_find(&all, ACTIONS_OF_KIND, ACT_IMPORT, RECENT_IMPORTS, &ignored);
	for (unsigned i = 0; i < all.count && !*id; i++) {
		if (strcmp(all.at[i].entries, entries) == 0)
			snprintf(id, 2 * EVENT_ID_SIZE + 1, "%s", all.at[i].id);
	}
	acts_clear(&all);
	return *id;
}

/* --- sentences --- */

static bool is_undo(const struct act_done *one)
{
	return strcmp(one->kind, ACT_UNDO) == 0;
}

bool history_find_origin(const struct act_done *undo, struct acts *origin)
{
	const struct acts empty = *origin;
	struct fault ignored; /* the undo is then described by itself */
	unsigned undos = 0;
	acts_find(origin, ACTIONS_WITH_ID, undo->id, 1, &ignored);
	while (origin->count && is_undo(origin->at) && ++undos < UNDOS_MAX) {
		struct acts target = empty;
		acts_find(&target, ACTIONS_WITH_ID, origin->at->what, 1, &ignored);
		if (!target.count) {
			acts_clear(&target);
			break;
		}
		acts_clear(origin);
		*origin = target;
	}
	return undos > 0 && undos % 2 == 0;
}

static uint64_t count_entries(const char *entries)
{
	uint64_t count = 0;
	for (const char *at = entries; *at; at += *at == ',') {
		const size_t size = strcspn(at, ",");
		const char *slash = memrchr(at, '/', size);
		char *end = NULL;
		const uint64_t first = slash ? strtoull(slash + 1, &end, 10) : 0;
		count += end && *end == '-' ? strtoull(end + 1, NULL, 10) - first + 1 : 1;
		at += size;
	}
	return count;
}

static void say_import(const struct act_done *one, bool french, struct buffer *out)
{
	const uint64_t count = count_entries(one->entries);
	const bool is_answer = strcmp(one->kind, ACT_ANSWER) == 0;
	char number[NUMBER_TEXT];
	if (strcmp(one->kind, ACT_REPORT) == 0) {
		write_format(out, _("Added to the report: %s"), one->what);
		return;
	}
	if (*one->what)
		write_format(out,
			     is_answer ? _("Answer to a question about the import of %s")
				       : _("Import of %s"),
			     one->what);
	else
		write_format(out, "%s", is_answer ? _("Answer about an import") : _("Import"));
	write_format(out, dngettext("trac", ", %s record", ", %s records", count),
		     number_text(count, french, number));
}

void history_say(const struct acts *all, const struct act_done *one, struct people *book,
		 bool french, struct buffer *out)
{
	struct acts origin = { .home = all->home,
			       .with_recipients = all->with_recipients,
			       .is_offline = all->is_offline };
	if (act_is_import(one)) {
		say_import(one, french, out);
		return;
	}
	if (is_undo(one))
		history_find_origin(one, &origin);
	const struct act_done *first = origin.count ? origin.at : one;
	if (first != one && !is_undo(first))
		act_say(all, first, book, french, out);
	else
		write_format(out, "%s", *first->answers ? first->answers : first->what);
	acts_clear(&origin);
}

/* --- later events --- */

struct later {
	const struct acts *own; /* the action */
	const struct view *view;
	later_visit *visit;
	void *ctx;
};

static bool is_own(const struct later *w, const struct life_line *line)
{
	char entry[REFERENCE_MAX];
	return acts_have(w->own, bundle_reference(view_entry(w->view, line), entry));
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
	const bool is_edit = !strcmp(w->own->at->kind, ACT_EDIT); /* it has an earlier date */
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
		&k, &(struct query_request){ .home = w.own->home, .list = device, .count = count },
		f);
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

/* The keys of the object are the distinct devices. */
static int add_device(void *devices, const char *device, const struct life_line *line,
		      struct fault *f)
{
	if (is_statement(line) && json_object_set_nocheck(devices, device, json_true()) < 0)
		return fault_set(f, FAULT_IO, "no memory");
	return 0;
}

int history_each_later(const char *home, const char *what, later_visit *visit, void *ctx,
		       struct fault *f)
{
	struct act_done entries = { .entries = what, .kind = "" };
	struct acts found = { .home = home };
	char *device[DEVICES_AT_ONCE];
	json_t *devices = json_object();
	unsigned count = 0;
	int rc = acts_find(&found, ACTIONS_WITH_ID, what, 1, f);
	const struct acts own = { .home = home,
				  .count = 1,
				  .at = found.count ? found.at : &entries };
	const struct later w = { .own = &own, .visit = visit, .ctx = ctx };
	if (rc == 0)
		rc = act_each_device(home, own.at, add_device, devices, f);
	for (void *at = json_object_iter(devices); rc == 0 && at;) {
		device[count++] = (char *)json_object_iter_key(at);
		at = json_object_iter_next(devices, at);
		if (at && count < DEVICES_AT_ONCE)
			continue;
		rc = visit_devices(w, device, count, f);
		count = 0;
	}
	json_decref(devices);
	acts_clear(&found);
	return rc;
}
