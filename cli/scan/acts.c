/* Reads and extends the file of acts, and takes them back. */
#include "cli/scan/acts.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/device/brief.h"
#include "cli/device/known.h"
#include "cli/device/query.h"
#include "cli/home/home.h"
#include "cli/output/body.h"
#include "cli/output/clock.h"
#include "cli/output/files.h"
#include "cli/output/text.h"
#include "cli/scan/act_kind.h"
#include "cli/scan/talk_event.h"
#include "proto/device/here.h"
#include "proto/event/recipient.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"

#define ACTS_FILE "acts"
#define COLUMNS 8
/* Stands before the id of an event in the place of a person. */
#define KEPT "@"
/* Entries about which tracd is asked at once. */
#define ASKED_MAX 500

void acts_read(struct acts *a, const char *home, size_t most)
{
	char path[PATH_MAX], *line;
	struct stat s;
	*a = (struct acts){ 0 };
	shared_file(home, ACTS_FILE, path);
	FILE *in = fopen(path, "re");
	if (!in || fstat(fileno(in), &s) < 0 || !(a->text = malloc(most + 1))) {
		if (in)
			fclose(in);
		return;
	}
	const bool is_cut = (size_t)s.st_size > most;
	if (is_cut)
		fseeko(in, s.st_size - (off_t)most, SEEK_SET);
	a->text[fread(a->text, 1, most, in)] = '\0';
	fclose(in);
	char *at = a->text;
	if (is_cut)
		strsep(&at, "\n");
	while ((line = strsep(&at, "\n")) != NULL) {
		const char *cell[COLUMNS] = { "", "", "", "", "", "", "", "" };
		for (unsigned i = 0; i < COLUMNS - 1 && line; i++)
			cell[i] = strsep(&line, "\t");
		cell[COLUMNS - 1] = line ? line : "";
		if (!*cell[2] || !*cell[3])
			continue;                          /* a line that somebody has cut */
		if (!ARRAY_MORE(a->at, a->count, a->room))
			return;
		const bool is_kept = *cell[6] == *KEPT;
		a->at[a->count++] = (struct act_done){
			strtoll(cell[0], NULL, 10), cell[1], cell[2], cell[3], cell[4], cell[5],
			is_kept ? "" : cell[6], cell[7], is_kept ? cell[6] + 1 : NULL,
		};
	}
}

void act_write_answers(const char *kind, const struct fields *l, struct buffer *out)
{
	const char *results = fields_value(l, "results"), *last = "";
	struct talk_step step;
	for (unsigned i = 0; talk_step_of(kind, i, &step); i++) {
		const char *value = fields_value(l, step.field);
		if (value && !talk_is_single(step.field) && strcmp(last, step.field) != 0)
			write_format(out, "%s%s=%s", out->used ? "\t" : "", step.field, value);
		last = step.field;
	}
	if (results)
		write_format(out, "%sresults=%s", out->used ? "\t" : "", results);
}

/* --- who got the devices --- */

static const char *keep_text(struct acts *a, const char *text)
{
	json_t *kept = json_string(text);
	return json_array_append_new(a->told, kept) == 0 ? json_string_value(kept) : "";
}

static void take_recipient(struct acts *a, struct act_done *one, const Trac__Event *e)
{
	struct fields l = { 0 };
	struct buffer answers;
	struct fault ignored;                  /* then the act is told without them */
	buffer_init(&answers, TALK_TEXT_MAX);
	if (body_fields(e, &l, &ignored) == 0)
		act_write_answers("made_available", &l, &answers);
	one->answers = keep_text(a, text_end(&answers));
	one->person = keep_text(a, recipient_name(e) ? recipient_name(e) : "");
	buffer_clear(&answers);
	fields_clear(&l);
}

/* Asks for so many acts, by the ids of their events. */
static void ask_recipients(struct acts *a, const char *home, struct act_done **act, unsigned count)
{
	uint8_t id[ASKED_MAX][EVENT_ID_SIZE] = { { 0 } };
	ProtobufCBinaryData event[ASKED_MAX];
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	struct fault ignored;                  /* without tracd they are told without names */
	for (unsigned i = 0; i < count; i++) {
		hex_read(id[i], EVENT_ID_SIZE, act[i]->kept);
		event[i] = (ProtobufCBinaryData){ EVENT_ID_SIZE, id[i] };
	}
	q.event = event;
	q.n_event = count;
	Trac__Reply *r = client_recipients(home, &q, &ignored);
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

void acts_complete(struct acts *a, const char *home, const struct act_done *from)
{
	struct act_done *kept[ASKED_MAX];
	unsigned count = 0;
	a->told = json_array();
	for (unsigned i = from ? (unsigned)(from - a->at) : 0; i < a->count; i++) {
		if (a->at[i].kept)
			kept[count++] = &a->at[i];
		if (count < ASKED_MAX && (!count || i + 1 < a->count))
			continue;
		ask_recipients(a, home, kept, count);
		count = 0;
	}
}

const char *act_person(const struct act_done *one, const struct people *book)
{
	if (one->kept || !*one->person)
		return *one->person ? one->person : NULL;
	const struct people_row *row = people_find(book, one->person);
	return row ? row->name : NULL;
}

/* --- the file --- */

void acts_clear(struct acts *a)
{
	free(a->at);
	free(a->text);
	json_decref(a->told);
	*a = (struct acts){ 0 };
}

int acts_add(const char *home, const struct act_done *one, struct fault *f)
{
	char path[PATH_MAX];
	struct acts last;
	struct buffer b;
	struct stat s;
	shared_file(home, ACTS_FILE, path);
	const int file = shared_file_lock(path);
	if (file < 0)
		return fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	acts_read(&last, home, ACTS_LAST);
	buffer_init(&b, ACTS_LAST / 2);
	if (!acts_find(&last, one->id))
		write_format(&b, "%lld\t%s\t%s\t%s\t%s\t%s\t%s%s\t%s\n", (long long)one->ms,
			     one->who, one->id, one->kind, one->entries, one->what,
			     one->kept ? KEPT : "", one->kept ? one->kept : one->person,
			     one->answers);
	int rc = b.failed || fstat(file, &s) < 0 ? -1 : 0;
	if (rc == 0 && !s.st_size)
		rc = file_write(path, (struct span){ b.data, b.used }, 0660, FILE_SHARED, f);
	else if (rc == 0 && b.used && (lseek(file, 0, SEEK_END) < 0
				       || write(file, b.data, b.used) != (ssize_t)b.used))
		rc = fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	buffer_clear(&b);
	acts_clear(&last);
	close(file);
	return rc;
}

const struct act_done *acts_find(const struct acts *a, const char *id)
{
	for (unsigned i = a->count; i-- > 0;) {
		if (!strcmp(a->at[i].id, id))
			return &a->at[i];
	}
	return NULL;
}

const struct act_done *acts_last(const struct acts *a, const char *who, const char *kind)
{
	for (unsigned i = a->count; i-- > 0;) {
		if ((!who || !strcmp(a->at[i].who, who)) && (!kind || !strcmp(a->at[i].kind, kind)))
			return &a->at[i];
	}
	return NULL;
}

const struct act_done *acts_undone(const struct acts *a, const struct act_done *one)
{
	for (unsigned i = a->count; i-- > 0 && &a->at[i] != one;) {
		if (!strcmp(a->at[i].kind, ACT_UNDO) && !strcmp(a->at[i].what, one->id)
		    && !acts_undone(a, &a->at[i]))
			return &a->at[i];
	}
	return NULL;
}

/* --- entries --- */

void act_entries(const struct batch *b, char out[ACT_ENTRIES_MAX])
{
	char first[REFERENCE_MAX];
	size_t used = 0;
	*out = '\0';
	for (unsigned i = 0; i < b->runs && i < BATCH_RUNS_MAX; i++) {
		const struct batch_run *run = &b->run[i];
		if (used >= ACT_ENTRIES_MAX - REFERENCE_MAX)
			break;
		member_reference(b->member, b->epoch, run->first, first);
		used += (size_t)snprintf(out + used, ACT_ENTRIES_MAX - used, "%s%s", i ? "," : "", first);
		if (run->count > 1)
			used += (size_t)snprintf(out + used, ACT_ENTRIES_MAX - used, "-%llu",
						 (unsigned long long)(run->first + run->count - 1));
	}
}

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
	char name[ACT_ENTRIES_MAX], *one = name;
	struct range wanted, r;
	snprintf(name, sizeof name, "%s", entry);
	if (!range_next(&one, &wanted))
		return false;
	for (unsigned i = a->count; i-- > 0;) {
		char copy[ACT_ENTRIES_MAX], *at = copy;
		snprintf(copy, sizeof copy, "%s", a->at[i].entries);
		while (range_next(&at, &r)) {
			if (r.at <= wanted.at && wanted.at <= r.last && !strcmp(r.log, wanted.log))
				return true;
		}
	}
	return false;
}

/* --- taking back --- */

/* Takes an event, and its device; NULL: it is of none. */
typedef int entry_visit(void *ctx, const struct life *of, const struct life_line *line,
			struct fault *f);

/* r has at most ASKED_MAX entries. */
static int visit_range(const char *home, const struct range *r, entry_visit *visit, void *ctx,
		       struct fault *f)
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
		rc = query_ask_list(&k, home, list, count, f);
	const struct lives *l = &k.view.lives;
	for (unsigned of = 0, n = 0; rc == 0 && (line = lives_next(l, &of, &n));) {
		const struct life_input *at = line->input;
		char entry[REFERENCE_MAX];
		if (at->index < r->at || at->index > r->last || done[at->index - r->at])
			continue;
		member_reference(at->author, at->epoch, at->index, entry);
		if (strcmp(entry, name[at->index - r->at]))
			continue;
		done[at->index - r->at] = true;
		rc = visit(ctx, of < l->count ? &l->life[of] : NULL, line, f);
	}
	query_clear(&k);
	free(name);
	return rc;
}

static int visit_entries(const char *home, const char *entries, entry_visit *visit, void *ctx,
			 struct fault *f)
{
	char *copy = strdup(entries), *at = copy;
	struct range r;
	int rc = copy ? 0 : fault_set(f, FAULT_IO, "no memory");
	while (rc == 0 && range_next(&at, &r)) {
		const uint64_t last = r.last;
		for (; rc == 0 && r.at <= last; r.at = r.last + 1) {
			r.last = last - r.at < ASKED_MAX ? last : r.at + ASKED_MAX - 1;
			rc = visit_range(home, &r, visit, ctx, f);
		}
	}
	free(copy);
	return rc;
}

/* Adds a line with its device, or disk. */
static int write_device(void *ctx, const struct life *of, const struct life_line *line,
			struct fault *f)
{
	struct buffer *out = ctx;
	const int at = of ? life_ident(of) : -1;
	const Trac__Medium *m = brief_medium(line->input->event);
	const char *name = at >= 0 ? of->ident[at].value : m && m->serial ? m->serial : NULL;
	(void)f;
	if (name && line_counts(line))
		write_format(out, "%s\n", name);
	return 0;
}

struct undoing {
	struct batch *batch;
	struct buffer devices;
};

static int correct(void *ctx, const struct life *of, const struct life_line *line, struct fault *f)
{
	struct undoing *u = ctx;
	struct defaults d = { .commune = u->batch->commune, .now_ms = clock_now_ms() };
	char hex[2 * EVENT_ID_SIZE + 1];
	struct fields l = { 0 };
	write_device(&u->devices, of, line, f);
	if (!line_counts(line) || line->input->event->id.len != EVENT_ID_SIZE)
		return 0;
	hex_write(hex, line->input->event->id.data, EVENT_ID_SIZE);
	random_event_id(d.now_ms, d.id);
	const bool is_whole = fields_add(&l, "kind", "corrected", f) == 0
			      && fields_add(&l, "target", hex, f) == 0
			      && fields_add(&l, "reason", "did_not_occur", f) == 0;
	const int rc = is_whole ? batch_add(u->batch, &l, &d, 0, f) : -1;
	fields_clear(&l);
	return rc;
}

int undo_act(const char *home, const char *who, const char *what, struct fault *f)
{
	struct batch *b = malloc(sizeof *b);
	char id[2 * EVENT_ID_SIZE + 1], entries[ACT_ENTRIES_MAX], said[TEXT_MAX + 5] = "";
	struct undoing u = { .batch = b };
	uint8_t raw[EVENT_ID_SIZE];
	struct acts all;
	struct fault ignored;                  /* it is taken back: the log can tell as well */
	if (!b)
		return fault_set(f, FAULT_IO, "no memory");
	acts_read(&all, home, ACTS_BYTES_MAX);
	const struct act_done *one = acts_find(&all, what);
	buffer_init(&u.devices, ACTS_LAST);
	int rc = batch_try(b, home, f);
	if (rc == 0)
		rc = visit_entries(home, one ? one->entries : what, correct, &u, f);
	if (rc == 0)
		rc = batch_send(b, f);
	const int count = rc < 0 ? -1 : (int)b->recorded;
	const char *first = text_end(&u.devices), *more = strchr(first, '\n');
	if (more && !one)                      /* an act is told by what it was */
		snprintf(said, sizeof said, "%.*s%s", (int)(more - first), first, more[1] ? "…" : "");
	act_entries(b, entries);
	random_event_id(clock_now_ms(), raw);
	hex_write(id, raw, EVENT_ID_SIZE);
	if (count > 0)
		acts_add(home, &(struct act_done){ clock_now_ms(), who, id, ACT_UNDO, entries, what,
						   "", said, NULL }, &ignored);
	buffer_clear(&u.devices);
	acts_clear(&all);
	batch_close(b);
	free(b);
	return count;
}

/* --- papers --- */

int act_devices(const char *home, const char *id, struct buffer *out, char name[TEXT_MAX + 1],
		struct fault *f)
{
	struct people book;
	struct acts all;
	struct fault ignored;                  /* then the paper has no name */
	acts_read(&all, home, ACTS_BYTES_MAX);
	people_open(&book, home);
	people_read(&book, &ignored);
	const struct act_done *one = acts_find(&all, id);
	if (one && one->kept)
		acts_complete(&all, home, one);
	const char *person = one ? act_person(one, &book) : NULL;
	int rc = one ? 0 : fault_set(f, FAULT_ABSENT, "this act is not in the list any more: name its "
				     "devices");
	snprintf(name, TEXT_MAX + 1, "%s", person ? person : "");
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		const struct act_done *at = &all.at[i];
		const struct act_kind *k = act_kind_named(at->kind);
		const bool is_same_gift = person && k && act_is_gift(k)
			&& act_is_gift(act_kind_named(one->kind))
					  && !strcmp(at->person, one->person);
		if ((at == one || is_same_gift) && !acts_undone(&all, at))
			rc = visit_entries(home, at->entries, write_device, out, f);
	}
	people_close(&book);
	acts_clear(&all);
	return rc;
}
