/* Reads the history of acts, and takes them back. */
#include "cli/core/actions/acts.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/act_commit.h"
#include "cli/core/actions/act_kind.h"
#include "cli/core/actions/act_placement.h"
#include "cli/core/actions/act_request.h"
#include "cli/core/actions/edit_copy.h"
#include "cli/core/actions/form.h"
#include "cli/core/home/home.h"
#include "cli/core/output/body.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/sentences.h"
#include "proto/base/array.h"
#include "proto/device/device.h"
#include "proto/event/id.h"
#include "proto/event/name.h"
#include "proto/event/recipient.h"
#include "proto/wire/unpack.h"

/* Entries about which tracd is asked at once. */
#define ASKED_MAX 500
/* An event is followed through this many edits. */
#define COPIES_DEPTH_MAX 32

void act_write_answers(const char *kind, const struct fields *l, struct buffer *out)
{
	const char *results = fields_value(l, "results"), *last = "";
	struct form_step step;
	for (unsigned i = 0; !is_hand_back(l) && form_step_of(kind, i, &step); i++) {
		const char *value = fields_value(l, step.field);
		if (value && !form_is_single(step.field) && strcmp(last, step.field) != 0)
			write_format(out, "%s%s=%s", out->used ? "\t" : "", step.field, value);
		last = step.field;
	}
	if (results)
		write_format(out, "%sresults=%s", out->used ? "\t" : "", results);
}

/* --- who got the devices --- */

/* Returns a copy that ends with a zero byte and lives as long as the list. NULL: no memory. */
static const char *keep_bytes(struct acts *a, const void *data, size_t size)
{
	json_t *kept = json_stringn_nocheck(size ? data : "", size);
	if (!a->texts)
		a->texts = json_array();
	return json_array_append_new(a->texts, kept) == 0 ? json_string_value(kept) : NULL;
}

static const char *keep_text(struct acts *a, const char *text)
{
	const char *kept = keep_bytes(a, text, strlen(text));
	return kept ? kept : "";
}

static void take_recipient(struct acts *a, struct act_done *one, const Trac__Event *e)
{
	struct fields l = { 0 };
	struct buffer answers;
	struct fault ignored;                  /* then the act is told without them */
	buffer_init(&answers, FORM_TEXT_MAX);
	if (body_fields(e, &l, &ignored) == 0)
		act_write_answers("made_available", &l, &answers);
	if (*one->answers)                     /* the day, and others that no event has */
		write_format(&answers, "\t%s", one->answers);
	one->answers = keep_text(a, text_end(&answers));
	one->person = keep_text(a, recipient_name(e) ? recipient_name(e) : "");
	buffer_clear(&answers);
	fields_clear(&l);
}

/* Asks for so many acts, by the ids of their events. */
static void ask_recipients(struct acts *a, struct act_done **act, unsigned count)
{
	uint8_t id[ASKED_MAX][EVENT_ID_SIZE] = { { 0 } };
	ProtobufCBinaryData event[ASKED_MAX];
	Trac__Reply *r;
	struct fault ignored;                  /* without tracd they are told without names */
	for (unsigned i = 0; i < count; i++) {
		hex_read(id[i], EVENT_ID_SIZE, act[i]->kept);
		event[i] = (ProtobufCBinaryData){ EVENT_ID_SIZE, id[i] };
	}
	client_hand_overs(a->home, event, count, &r, &ignored);
	for (size_t k = 0; r && k < r->recipients->n_event; k++) {
		const ProtobufCBinaryData *bytes = &r->recipients->event[k];
		Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
		for (unsigned i = 0; e && e->id.len == EVENT_ID_SIZE && i < count; i++) {
			if (!memcmp(id[i], e->id.data, EVENT_ID_SIZE))
				take_recipient(a, act[i], e);
		}
		unpack_free(e);
	}
	unpack_free(r);
}

static void add_recipients(struct acts *a, unsigned from)
{
	struct act_done *kept[ASKED_MAX];
	unsigned count = 0;
	for (unsigned i = from; i < a->count; i++) {
		if (a->at[i].kept)
			kept[count++] = &a->at[i];
		if (count < ASKED_MAX && (!count || i + 1 < a->count))
			continue;
		ask_recipients(a, kept, count);
		count = 0;
	}
}

const char *act_person(const struct act_done *one, struct people *book)
{
	if (one->kept || !*one->person)
		return *one->person ? one->person : NULL;
	const struct people_row *row = people_find(book, one->person);
	return row ? row->name : NULL;
}

/* --- reading --- */

void acts_clear(struct acts *a)
{
	free(a->at);
	json_decref(a->texts);
	*a = (struct acts){ 0 };
}

static int take_row(void *ctx, const struct action_row *row, struct fault *f)
{
	struct acts *a = ctx;
	const char *events = keep_bytes(a, row->events.data, row->events.size);
	if (!events || !ARRAY_MORE(a->at, a->count, a->room))
		return fault_set(f, FAULT_IO, "no memory");
	a->at[a->count++] = (struct act_done){
		.ms = row->ms, .seq = row->seq, .is_pending = row->is_pending,
		.who = keep_text(a, row->worker), .id = keep_text(a, row->id),
		.kind = keep_text(a, row->kind), .entries = keep_text(a, row->entries),
		.what = keep_text(a, row->subject), .person = keep_text(a, row->person),
		.answers = keep_text(a, row->answers),
		.kept = *row->hand_over ? keep_text(a, row->hand_over) : NULL,
		.events = { (const uint8_t *)events, row->events.size },
	};
	a->query.before = row->seq;
	return 0;
}

/* Completes a pending act. Returns false if tracd has none of its events. */
static bool recover(struct acts *a, struct act_done *one)
{
	const struct action_row row = { .id = one->id, .entries = one->entries, .kind = one->kind,
					.answers = one->answers, .events = one->events };
	struct buffer entries;
	struct fault ignored;                  /* then the act stays pending */
	buffer_init(&entries, ACT_BYTES_MAX);
	one->is_pending = a->is_offline
			  || act_commit_recover(a->home, &row, &entries, &ignored) < 0;
	a->is_offline |= one->is_pending;
	if (!one->is_pending && *text_end(&entries))
		one->entries = keep_text(a, text_end(&entries));
	buffer_clear(&entries);
	return one->is_pending || *one->entries;
}

static int find_undo(struct acts *a, struct act_done *one, struct fault *f)
{
	struct acts undos = { .home = a->home, .is_offline = a->is_offline };
	const int rc = acts_find(&undos, ACTIONS_UNDOING, one->id, UINT_MAX, f);
	for (unsigned i = 0; rc == 0 && i < undos.count && !one->undone_by; i++) {
		if (*undos.at[i].entries && !undos.at[i].undone_by)
			one->undone_by = keep_text(a, undos.at[i].id);
	}
	acts_clear(&undos);
	return rc;
}

/* Adds the acts among the next `most` rows. Returns the number of rows, or -1. tracd is asked only
 * after the query has ended, because it may be waiting for the database. */
static int read_rows(struct acts *a, struct private_db *db, unsigned most, struct fault *f)
{
	const struct action_query query = a->query;
	const unsigned from = a->count;
	int rc = actions_select(db, &query, most, take_row, a, f);
	const unsigned end = a->count;
	a->count = from;
	for (unsigned i = from; rc == 0 && i < end; i++) {
		if (a->at[i].is_pending && !recover(a, &a->at[i]))
			continue;
		rc = find_undo(a, &a->at[i], f);
		a->at[a->count] = a->at[i];
		a->count += rc == 0;
	}
	return rc < 0 ? -1 : (int)(end - from);
}

int acts_find_more(struct acts *a, unsigned most, struct fault *f)
{
	const unsigned from = a->count;
	struct private_db *db = private_open(a->home, PRIVATE_READ, f);
	int rows = db ? 1 : -1;
	while (rows > 0 && a->count - from < most)
		rows = read_rows(a, db, most - (a->count - from), f);
	private_close(db);
	if (a->with_recipients && !a->is_offline)
		add_recipients(a, from);
	return rows < 0 ? -1 : 0;
}

static int compare_newest_first(const void *left, const void *right)
{
	const struct act_done *a = left, *b = right;
	return (a->seq < b->seq) - (a->seq > b->seq);
}

int acts_find(struct acts *a, enum action_filter filter, const char *value, unsigned most,
	      struct fault *f)
{
	const unsigned before = a->count;
	a->query = (struct action_query){ .filter = filter, .value = value };
	const int rc = acts_find_more(a, most, f);
	if (before && a->count > before)
		qsort(a->at, a->count, sizeof *a->at, compare_newest_first);
	return rc;
}

/* --- finding by name --- */

static int find_donors(struct acts *a, struct people *book, const char *question, unsigned most,
		       struct fault *f)
{
	int rc = people_search(book, question, f);
	for (unsigned i = 0; rc == 0 && i < book->count; i++) {
		const struct people_row *one = &book->at[i];
		rc = acts_find(a, ACTIONS_OF_PERSON,
			       strcmp(one->code, PEOPLE_NOBODY) ? one->code : one->name, most, f);
	}
	return rc;
}

/* Keeps the longest word that can be part of a name, unlike "ordinateur". */
static void keep_longest_word(void *ctx, const char *word)
{
	char *longest = ctx;
	if (strlen(word) > strlen(longest) && people_is_meant(word, word))
		snprintf(longest, NAME_FOLDED_SIZE, "%s", word);
}

static int find_recipients(struct acts *a, const char *question, unsigned most, struct fault *f)
{
	char word[NAME_FOLDED_SIZE] = "", id[2 * EVENT_ID_SIZE + 1];
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	const unsigned before = a->count;
	struct fault ignored;
	name_each_word(question, keep_longest_word, word);
	if (!*word)
		return 0;
	q.name = word;
	Trac__Reply *r = client_recipients(a->home, &q, f);
	int rc = r ? 0 : -1;
	size_t k = r ? r->recipients->n_event : 0;
	while (rc == 0 && a->count - before < most && k-- > 0) {
		const ProtobufCBinaryData *bytes = &r->recipients->event[k];
		Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
		const char *name = e && e->id.len == EVENT_ID_SIZE ? recipient_name(e) : NULL;
		if (name && people_is_meant(name, question)) {
			hex_write(id, e->id.data, EVENT_ID_SIZE);
			rc = acts_find(a, ACTIONS_OF_HAND_OVER, id, 1, f);
		}
		unpack_free(e);
	}
	unpack_free(r);
	return rc;
}

int acts_find_by_name(struct acts *a, struct people *book, const char *question, unsigned most,
		      struct fault *f)
{
	struct private_db *db = private_open(a->home, PRIVATE_READ, f);    /* for all queries */
	a->with_recipients = false;            /* they are asked for together */
	const bool is_read = db && find_donors(a, book, question, most, f) == 0
			     && find_recipients(a, question, most, f) == 0;
	private_close(db);
	a->with_recipients = true;
	add_recipients(a, 0);
	return is_read ? 0 : -1;
}

/* --- entries --- */

struct range {
	char log[REFERENCE_MAX];       /* "alpha/" */
	uint64_t at, last;
};

/* Reads "alpha/4410-4421" up to the next comma. false: there is none. */
static bool range_next(char **list, struct range *r)
{
	char *one = strsep(list, ","), *slash = one ? strrchr(one, '/') : NULL, *end;
	if (!slash)
		return false;
	snprintf(r->log, sizeof r->log, "%.*s", (int)(slash + 1 - one), one);
	r->at = r->last = strtoull(slash + 1, &end, 10);
	if (*end == '-')
		r->last = strtoull(end + 1, NULL, 10);
	return true;
}

bool acts_have(const struct acts *a, const char *entry)
{
	char name[REFERENCE_MAX], *one = name;
	struct range wanted, r;
	bool has = false;
	snprintf(name, sizeof name, "%s", entry);
	if (!range_next(&one, &wanted))
		return false;
	for (unsigned i = 0; !has && i < a->count; i++) {
		char *copy = strdup(a->at[i].entries), *at = copy;
		while (!has && range_next(&at, &r))
			has = r.at <= wanted.at && wanted.at <= r.last
			      && !strcmp(r.log, wanted.log);
		free(copy);
	}
	return has;
}

/* --- taking back --- */

bool act_is_import(const struct act_done *one)
{
	return one->kind && (!strcmp(one->kind, ACT_IMPORT) || !strcmp(one->kind, ACT_ANSWER) ||
			     !strcmp(one->kind, ACT_REPORT));
}

/* After a restore that lost the end of the log, the entry of an act may hold another event. An
 * import does not store the ids of its events, but is added after the last of them. */
static bool is_event_of(const struct act_done *one, const Trac__Event *e)
{
	if (act_is_import(one))
		return e->recorded_ms <= one->ms;
	return !one->events.size
	       || (e->id.len == EVENT_ID_SIZE && act_has_event(one->events, e->id.data));
}

static int visit_event(const char *home, const uint8_t id[EVENT_ID_SIZE], unsigned depth,
		       entry_visit *visit, void *ctx, struct fault *f)
{
	char text[2 * EVENT_ID_SIZE + 1], entry[REFERENCE_MAX];
	struct batch *b = malloc(sizeof *b);
	if (!b)
		return fault_set(f, FAULT_IO, "no memory");
	hex_write(text, id, EVENT_ID_SIZE);
	const int found = batch_try(b, home, f) < 0 ? -1 : given_id_find(b, text, entry, f);
	batch_close(b);
	free(b);
	const struct act_done copy = { .entries = entry, .depth = depth };
	return found <= 0 ? found : act_each_event(home, &copy, visit, ctx, f);
}

/* The copies that edits have made of an event belong to its action too. */
static int visit_copies(const char *home, const struct view *v, const struct life_input *original,
			unsigned depth, entry_visit *visit, void *ctx, struct fault *f)
{
	int rc = 0;
	for (const struct life_input *at = v->input; rc == 0 && at < v->input + v->count; at++) {
		const uint8_t *copy = correction_copy(at->event);
		if (copy && !strcmp(at->author, original->author)
		    && !memcmp(at->event->corrected->target.data, original->event->id.data,
			       EVENT_ID_SIZE))
			rc = visit_event(home, copy, depth, visit, ctx, f);
	}
	return rc;
}

/* r has at most ASKED_MAX entries. */
static int visit_range(const char *home, const struct act_done *one, const struct range *r,
		       entry_visit *visit, void *ctx, struct fault *f)
{
	char (*name)[REFERENCE_MAX] = calloc(ASKED_MAX, sizeof *name), *list[ASKED_MAX];
	bool done[ASKED_MAX] = { false };      /* an event may be about two devices */
	const struct life_line *line;
	struct query k = { 0 };
	unsigned count = 0;
	int rc = name ? 0 : fault_set(f, FAULT_IO, "no memory");
	for (uint64_t i = r->at; rc == 0 && i <= r->last; i++, count++) {
		list[count] = name[count];
		snprintf(name[count], REFERENCE_MAX, "%.*s%llu", REFERENCE_MAX - 22, r->log,
			 (unsigned long long)i);
	}
	if (rc == 0)
		rc = query_run(
			&k, &(struct query_request){ .home = home, .list = list, .count = count },
			f);
	const struct lives *l = &k.view.lives;
	bool has_copies = false;
	for (unsigned i = 0; i < k.view.count; i++)
		has_copies |= correction_copy(k.view.event[i]) != NULL;
	for (unsigned of = 0, n = 0; rc == 0 && (line = lives_next(l, &of, &n));) {
		const struct life_input *at = line->input;
		char entry[REFERENCE_MAX];
		if (at->index < r->at || at->index > r->last || done[at->index - r->at])
			continue;
		member_reference(at->author, at->epoch, at->index, entry);
		if (strcmp(entry, name[at->index - r->at]) || !is_event_of(one, at->event))
			continue;
		done[at->index - r->at] = true;
		rc = visit(ctx, of < l->count ? &l->life[of] : NULL, line, f);
		if (rc == 0 && has_copies && one->depth < COPIES_DEPTH_MAX
		    && at->event->id.len == EVENT_ID_SIZE)
			rc = visit_copies(home, &k.view, at, one->depth + 1, visit, ctx, f);
	}
	query_clear(&k);
	free(name);
	return rc;
}

int act_each_event(const char *home, const struct act_done *one, entry_visit *visit,
		   void *ctx, struct fault *f)
{
	char *copy = strdup(one->entries), *at = copy;
	struct range r;
	int rc = copy ? 0 : fault_set(f, FAULT_IO, "no memory");
	while (rc == 0 && range_next(&at, &r)) {
		const uint64_t last = r.last;
		for (; rc == 0 && r.at <= last; r.at = r.last + 1) {
			r.last = last - r.at < ASKED_MAX ? last : r.at + ASKED_MAX - 1;
			rc = visit_range(home, one, &r, visit, ctx, f);
		}
	}
	free(copy);
	return rc;
}

/* The identifier of its device or disk; NULL: it has none. */
static const char *name_of(const struct life *of, const struct life_line *line)
{
	const int at = of ? life_ident(of) : -1;
	const Trac__Medium *m = brief_medium(line->input->event);
	return at >= 0 ? of->ident[at].value : m ? m->serial : NULL;
}

struct device_visitor {
	act_device_visit *visit;
	void *ctx;
};

static int visit_device(void *ctx, const struct life *of, const struct life_line *line,
			struct fault *f)
{
	const struct device_visitor *to = ctx;
	const char *name = name_of(of, line);
	return name && line_stands(line) ? to->visit(to->ctx, name, line, f) : 0;
}

int act_each_device(const char *home, const struct act_done *one, act_device_visit *visit,
		    void *ctx, struct fault *f)
{
	return act_each_event(home, one, visit_device, &(struct device_visitor){ visit, ctx }, f);
}

/* Adds a line with its device, or disk. */
static int write_device(void *ctx, const struct life *of, const struct life_line *line,
			struct fault *f)
{
	struct buffer *out = ctx;
	const char *name = name_of(of, line);
	const Trac__Event *e = line->input->event;
	const bool is_replaced = e->body_case == TRAC__EVENT__BODY_RETURNED
				 && e->returned->reason == TRAC__RETURN_REASON__REPLACED;
	(void)f;
	if (name && line_stands(line) && !is_replaced)  /* it stays, and is on no delivery note */
		write_format(out, "%s\n", name);
	return 0;
}

int act_write_devices(const char *home, const struct act_done *one, struct buffer *out,
		      struct fault *f)
{
	return act_each_event(home, one, write_device, out, f);
}

struct undoing {
	struct batch batch;
	struct act_commit commit;
	char id[2 * EVENT_ID_SIZE + 1];
	const char *entries;           /* all that are undone */
	bool is_of_act;                /* which then describes the undo */
	struct buffer devices;
	struct buffer corrected;       /* for act_placements_correct() */
	struct buffer versions;        /* It has the ids of one event and of its copies. */
	bool is_standing;              /* One of those versions stands. */
	char summary[TEXT_MAX + 5];    /* the first device, for an undo of entries */
};

static int take_pending_id(void *ctx, const struct action_row *row, struct fault *f)
{
	struct undoing *u = ctx;
	(void)f;
	if (row->is_pending)
		snprintf(u->id, sizeof u->id, "%s", row->id);
	return 0;
}

/* An interrupted undo keeps its id, so that its corrections are recorded only once. */
static int choose_undo_id(struct undoing *u, const char *home, const char *what, struct fault *f)
{
	const struct action_query earlier = { .filter = ACTIONS_UNDOING, .value = what };
	uint8_t id[EVENT_ID_SIZE];
	random_event_id(clock_now_ms(), id);
	hex_write(u->id, id, EVENT_ID_SIZE);
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? actions_select(db, &earlier, 1, take_pending_id, u, f) : -1;
	private_close(db);
	return rc;
}

/* The time and version of the undo's id, then a hash of that id and the target's. */
static void derive_correction_id(const struct undoing *u, const uint8_t target[EVENT_ID_SIZE],
				 uint8_t id[EVENT_ID_SIZE])
{
	enum { KEPT_BYTES = 7 };
	uint8_t both[2 * EVENT_ID_SIZE] = { 0 };
	struct hash h;
	hex_read(both, EVENT_ID_SIZE, u->id);
	memcpy(both + EVENT_ID_SIZE, target, EVENT_ID_SIZE);
	hash_bytes(both, sizeof both, &h);
	memcpy(id, both, KEPT_BYTES);
	memcpy(id + KEPT_BYTES, h.b, EVENT_ID_SIZE - KEPT_BYTES);
}

static void summarise_devices(struct undoing *u)
{
	const char *first = (const char *)u->devices.data;
	const char *end = first ? memchr(first, '\n', u->devices.used) : NULL;
	if (end)
		snprintf(u->summary, sizeof u->summary, "%.*s%s", (int)(end - first), first,
			 end + 1 < first + u->devices.used ? "…" : "");
}

/* All versions of an event are withdrawn together. Otherwise, to undo or restore the edit that has
 * copied it would bring one of them back. */
static int correct_versions(struct undoing *u, struct fault *f)
{
	int rc = u->versions.failed ? fault_set(f, FAULT_IO, "no memory") : 0;
	const size_t size = u->is_standing ? u->versions.used : 0;
	for (size_t at = 0; rc == 0 && at < size; at += EVENT_ID_SIZE) {
		const uint8_t *target = u->versions.data + at;
		uint8_t id[EVENT_ID_SIZE];
		derive_correction_id(u, target, id);
		write_bytes(&u->corrected, target, EVENT_ID_SIZE);
		write_bytes(&u->corrected, id, EVENT_ID_SIZE);
		rc = correction_add(&u->batch, id, target, NULL, f);
	}
	buffer_reset(&u->versions);
	u->is_standing = false;
	return rc;
}

/* Returns 1 for a correction whose target is undone with it: to withdraw it would revive that
 * target. A copy cannot come back, because all its versions are withdrawn. */
static int corrects_within(struct undoing *u, const Trac__Event *e, struct fault *f)
{
	const struct acts undone = { .count = 1,
				     .at = &(struct act_done){ .entries = u->entries } };
	char id[2 * EVENT_ID_SIZE + 1], entry[REFERENCE_MAX];
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || e->corrected->target.len != EVENT_ID_SIZE
	    || (correction_copy(e) && event_id_is_of_copy(e->corrected->target.data)))
		return 0;
	hex_write(id, e->corrected->target.data, EVENT_ID_SIZE);
	const int found = given_id_find(&u->batch, id, entry, f);
	return found <= 0 ? found : acts_have(&undone, entry);
}

static int correct(void *ctx, const struct life *of, const struct life_line *line, struct fault *f)
{
	struct undoing *u = ctx;
	const ProtobufCBinaryData *target = &line->input->event->id;
	if (target->len != EVENT_ID_SIZE || !kind_by_tag(line->input->event->body_case))
		return 0;
	const int is_kept = corrects_within(u, line->input->event, f);
	if (is_kept)
		return is_kept < 0 ? -1 : 0;
	if (u->versions.used && !event_id_is_copy(target->data, u->versions.data)
	    && correct_versions(u, f) < 0)
		return -1;
	write_bytes(&u->versions, target->data, EVENT_ID_SIZE);
	u->is_standing |= line_stands(line);
	if (!u->is_of_act) {
		write_device(&u->devices, of, line, f);
		summarise_devices(u);
	}
	return batch_cite(&u->batch, line->input, f);
}

int undo_act(const char *home, const char *who, const char *what, struct fault *f)
{
	const struct act_done entries = { .entries = what };
	struct undoing *u = calloc(1, sizeof *u);
	struct acts found = { .home = home };
	if (!u)
		return fault_set(f, FAULT_IO, "no memory");
	buffer_init(&u->devices, FORM_TEXT_MAX);
	buffer_init(&u->corrected, 2 * ACT_BYTES_MAX);
	buffer_init(&u->versions, ACT_BYTES_MAX);
	u->commit.row = (struct action_row){ .id = u->id, .worker = who, .kind = ACT_UNDO,
					     .subject = what, .answers = u->summary };
	int rc = batch_try(&u->batch, home, f);
	if (rc == 0)
		rc = choose_undo_id(u, home, what, f);
	if (rc == 0)
		rc = acts_find(&found, ACTIONS_WITH_ID, what, 1, f);
	u->is_of_act = found.count > 0;
	if (rc == 0 && u->is_of_act && found.at->is_pending)
		rc = fault_set(f, FAULT_UNAVAILABLE, "tracd did not report what this action has "
			       "recorded, so nothing was undone. Try again");
	const struct act_done *undone = u->is_of_act ? found.at : &entries;
	u->entries = undone->entries;
	u->batch.options.is_atomic = true;
	act_commit_begin(&u->commit, &u->batch);
	if (rc == 0)
		rc = act_each_event(home, undone, correct, u, f);
	if (rc == 0)
		rc = correct_versions(u, f) < 0 ? -1 : batch_send(&u->batch, f);
	act_commit_end(&u->commit);
	if (rc == 0)
		rc = act_placements_correct(home, (struct span){ u->corrected.data,
								 u->corrected.used }, f);
	if (rc == 0 && u->is_of_act && u->batch.result.recorded)
		rc = edit_follow_undo(home, found.at, true, f);
	buffer_clear(&u->corrected);
	buffer_clear(&u->versions);
	const int count = rc < 0 ? -1 : (int)u->batch.result.recorded;
	buffer_clear(&u->devices);
	acts_clear(&found);
	batch_close(&u->batch);
	free(u);
	return count;
}
