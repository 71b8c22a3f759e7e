/* Searches the files of a home for a name, and takes it out. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/home/home.h"
#include "cli/core/home/staging.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/program.h"
#include "cli/core/output/progress.h"
#include "cli/core/parties/parties.h"
#include "cli/core/privacy/erase.h"
#include "cli/core/privacy/privacy.h"
#include "cli/core/review/review.h"
#include "proto/base/array.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"
#include "proto/wire/unpack.h"
#include "store/private/households.h"
#include "store/private/inbox_reports.h"
#include "store/private/mentions.h"
#include "store/private/people.h"

/* The names of all members. */
#define READERS_BYTES_MAX (MEMBERS_MAX * (MEMBER_NAME_MAX + 1))

static void add_text(struct erase_files *e, const char *place, const char *text)
{
	if (!json_object_get(e->texts, place))
		json_object_set_new(e->texts, place, json_object());
	json_object_set_new_nocheck(json_object_get(e->texts, place), text, json_true());
}

/* --- files that events cite --- */

struct searching {
	struct erase_files *e;
	struct progress progress;
	unsigned count;
	struct client client;
	struct fault *f;
	int rc;
};

/* Returns 1 and an excerpt if a file contains the name, 0 if not, or -1 if it cannot be read. */
static int search_bytes(const char *name, const struct buffer *file, char out[NAME_EXCERPT_SIZE])
{
	char *argv[] = { "pdftotext", "-q", "-", "-", NULL };
	const struct program p = { .argv = argv, .bytes = { file->data, file->used } };
	const bool is_text = name_may_cut(file->data, file->used);
	struct buffer text;
	if (name_excerpt(name, file->data, file->used, out))
		return 1;
	if (is_text)
		return 0;
	buffer_init(&text, ATTACHMENT_BYTES_MAX);
	const int rc = program_run(&p, &text) == 0 && text.used > 1
		? name_excerpt(name, text.data, text.used - 1, out) : -1;
	buffer_clear(&text);
	return rc;
}

static void note_closed(struct erase_files *e, const struct hash *h)
{
	if (e->closed++ == 0)
		e->one_closed = *h;
}

static void note_reader(void *ctx, const char *member)
{
	struct buffer *all = ctx;
	const size_t size = strlen(member);
	for (const uint8_t *at = all->data, *end = at + all->used; all->used && at < end; at++) {
		const size_t left = (size_t)(end - at - 1);

		if (*at == ' ' && left >= size && !memcmp(at + 1, member, size) &&
		    (left == size || at[1 + size] == ' '))
			return;
	}
	write_u8(all, ' ');
	write_bytes(all, member, size);
}

static int search_file(struct searching *s, const struct hash *h, struct buffer *b)
{
	struct erase_files *e = s->e;
	char excerpt[NAME_EXCERPT_SIZE];
	const bool may_cut = name_may_cut(b->data, b->used);
	const int found = search_bytes(e->name, b, excerpt);
	if (found < 0)
		note_closed(e, h);
	if (found <= 0)
		return 0;
	if (may_cut)
		add_text(e, N_("attached file"), excerpt);
	ARRAY_MORE(e->kept, e->count, e->room);
	if (attach_readers(e->home, h->b, note_reader, &e->readers, s->f) < 0)
		return -1;
	e->cut += may_cut;
	e->kept[e->count++] = (struct kept_file){ .hash = *h, .now = *h, .may_cut = may_cut };
	return 0;
}

static void search_one(void *ctx, const Trac__HeldFile *file)
{
	struct searching *s = ctx;
	struct hash h;
	struct buffer b;
	if (s->rc < 0)
		return;
	progress_update(&s->progress, 0, 0, ++s->count);
	memcpy(h.b, file->sha256.data, HASH_SIZE);
	buffer_init(&b, ATTACHMENT_BYTES_MAX);
	s->rc = attach_read(&s->client, h.b, &b, s->f);
	if (s->rc == 0)
		s->rc = search_file(s, &h, &b);
	else if (s->f->code == FAULT_UNPROVED) {
		note_closed(s->e, &h);         /* damaged */
		s->rc = 0;
	}
	buffer_clear(&b);
}

static int cut_one(struct client *c, const char *name, struct kept_file *k, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, ATTACHMENT_BYTES_MAX);
	int rc = attach_read(c, k->hash.b, &b, f);
	if (rc == 0) {
		name_cut(name, b.data, b.used, true);
		rc = attach_bytes(c, "an attached file", (struct span){ b.data, b.used }, k->now.b, f);
	}
	buffer_clear(&b);
	return rc < 0 ? -1 : attach_delete(c, k->hash.b, f);
}

/* --- the private database --- */

static int erase_rows(const struct erase_files *e, struct private_db *db, struct fault *f)
{
	if (private_begin(db, f) < 0)
		return -1;
	int rc = household_erase(db, e->name, clock_now_ms(), f);
	for (unsigned i = 0; rc == 0 && i < e->count; i++)
		rc = mentions_replace_file(db, &e->kept[i].hash, &e->kept[i].now, f);
	return private_end(db, rc < 0 ? -1 : mentions_erase(db, e->name, f), f);
}

/* A PDF cannot be edited, so one in the inbox that contains the name is deleted. */
static int look_inbox_pdf(struct erase_files *e, struct private_db *db, bool cut, struct fault *f)
{
	char excerpt[NAME_EXCERPT_SIZE];
	struct inbox_reports all;
	int rc = inbox_reports_list(db, &all, f);
	for (unsigned i = 0; rc >= 0 && i < all.count; i++) {
		struct buffer body;
		buffer_init(&body, ATTACHMENT_BYTES_MAX);
		rc = inbox_reports_read(db, all.at[i].number, &body, f);
		if (rc > 0 && !name_may_cut(body.data, body.used) &&
		    search_bytes(e->name, &body, excerpt) > 0) {
			e->places++;
			add_text(e, PLACE_INBOX_PDF, excerpt);
			rc = cut ? inbox_reports_remove(db, all.at[i].number, f) : 0;
		}
		buffer_clear(&body);
	}
	free(all.at);
	return rc < 0 ? -1 : 0;
}

static int add_mention(void *files, enum mention_source source, const struct mention *m,
		       struct fault *f)
{
	static const char *const place[MENTION_SOURCES_END] = {
		[MENTION_PERSON] = N_("role (deleted)"),
		[MENTION_TEXT] = N_("typed text (deleted)"),
		[MENTION_NOTE] = N_("note"),
		[MENTION_ACTION] = N_("history"),
		[MENTION_TRAY] = N_("tray"),
		[MENTION_TRAY_ITEM] = N_("tray"),
		[MENTION_DONOR] = PLACE_DONOR,
		[MENTION_SAVED_ANSWER] = N_("saved answer"),
		[MENTION_REVIEW_ITEM] = N_("item to review"),
		[MENTION_PLACEMENT] = N_("reservation or shelf"),
		[MENTION_REPORT] = N_("report in the inbox"),
		[MENTION_REQUEST] = N_("request for equipment"),
		[MENTION_REQUEST_STEP] = N_("request for equipment"),
	};
	struct erase_files *e = files;
	char excerpt[NAME_EXCERPT_SIZE];
	(void)f;
	name_excerpt(e->name, (const uint8_t *)m->text, strlen(m->text), excerpt);
	add_text(e, place[source], excerpt);
	return 0;
}

static int look_database(struct erase_files *e, bool cut, struct fault *f)
{
	struct private_db *db = private_open(e->home, cut ? PRIVATE_WRITE : PRIVATE_READ, f);
	const int rows = !db || look_inbox_pdf(e, db, cut, f) < 0 ? -1
		: cut ? erase_rows(e, db, f) : mentions_each(db, e->name, add_mention, e, f);
	private_close(db);
	e->places += rows > 0 ? (unsigned)rows : 0;
	return rows < 0 ? -1 : 0;
}

/* The device that is reserved for a request becomes free before the request is withdrawn. */
static int look_requests(struct erase_files *e, bool cut, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1];
	const struct action_context by = { e->home, member, lang_is_french(), .thing = "device" };
	struct requests all = { 0 };
	struct private_db *db = private_open(e->home, PRIVATE_READ, f);
	int rc = db ? household_list(db, e->name, &all, f) : -1;
	private_close(db);
	home_member(e->home, member);
	if (rc == 0 && cut)
		rc = request_verify_devices(e->home, all.at, all.count, f);
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		struct request *r = &all.at[i];
		if (!cut && *r->text[REQUEST_NOTE])
			add_text(e, N_("note of a request (deleted)"), r->text[REQUEST_NOTE]);
		if (r->last.state >= REQUEST_WITH_PARTNER || !household_loses_name(r, e->name))
			continue;
		if (!cut)
			add_text(e, N_("open request (withdrawn)"), r->text[REQUEST_PERSON]);
		else if (r->last.state == REQUEST_RESERVED)
			rc = correction_release_device(&by, "", r->device, f);
	}
	free(all.at);
	return rc;
}

/* The request that a hand-over has met is erased with it, also if it has another name. */
static int add_met_request(struct erase_files *e, const Trac__Event *event, struct fault *f)
{
	struct request r;
	struct private_db *db = private_open(e->home, PRIVATE_READ, f);
	const int found = db ? household_find_met(db, event->id.data, &r, f) : -1;
	private_close(db);
	if (found > 0 && *r.text[REQUEST_NOTE])
		add_text(e, N_("note of a request (deleted)"), r.text[REQUEST_NOTE]);
	if (found > 0 && *r.text[REQUEST_PERSON] && !name_occurs(r.text[REQUEST_PERSON], e->name))
		add_text(e, N_("request for equipment"), r.text[REQUEST_PERSON]);
	return found < 0 ? -1 : 0;
}

static const char *add_recipient_text(void *files, const char *text)
{
	add_text(files, PLACE_HAND_OVER, text);
	return NULL;
}

static int add_recipient(struct erase_files *e, const Trac__Event *event, struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1];
	const char *name = parties_recipient_name(event);
	if (event->id.len != EVENT_ID_SIZE || !name || !name_occurs(name, e->name))
		return 0;
	hex_write(id, event->id.data, EVENT_ID_SIZE);
	json_array_append_new(e->recipients, json_pack("{s:s, s:s}", "event", id, "name", name));
	return add_met_request(e, event, f);
}

/* Who got a device: only tracd can decrypt that. */
static int look_recipients(struct erase_files *e, bool cut, struct fault *f)
{
	Trac__RecipientsRequest body = TRAC__RECIPIENTS_REQUEST__INIT;
	struct recipient_records found;
	body.name = (char *)e->name;
	body.has_forget = body.forget = cut;
	int rc = parties_ask_recipients(&found, e->home, &body, f);
	for (unsigned i = 0; i < found.total; i++, e->places++) {
		if (!cut && rc == 0)
			rc = add_recipient(e, found.at[i].typed, f);
		erases_name(found.at[i].typed, 0, e->name, add_recipient_text, e);
	}
	parties_clear_recipients(&found);
	return rc;
}

static void add_entry(void *files, const char *code, const char *name)
{
	(void)code;
	add_text(files, PLACE_ADDRESS_BOOK, name);
}

static int look_entry(struct erase_files *e, const struct people_row *entry, struct fault *f)
{
	json_t *spellings = json_object();
	struct private_db *db = private_open(e->home, PRIVATE_READ, f);
	int rc = db ? person_each_spelling(db, entry->code, add_entry, e, f) : -1;
	private_close(db);
	if (rc == 0)
		rc = erase_find_spellings(e->home, entry->code, spellings, f);
	for (void *at = json_object_iter(spellings); at; at = json_object_iter_next(spellings, at))
		add_text(e, PLACE_ADDRESS_BOOK, json_string_value(json_object_iter_value(at)));
	json_decref(spellings);
	return rc;
}

static int look_address_book(struct erase_files *e, bool cut, struct fault *f)
{
	struct people book;
	people_open(&book, e->home);
	int rc = e->with_address_book ? people_list(&book, e->name, f) : 0;
	for (const struct people_row *one = book.at; rc == 0 && one && one < book.at + book.count;
	     one++) {
		if (!strcmp(one->code, PEOPLE_NOBODY) || !name_occurs(one->name, e->name))
			continue;
		e->places++;
		rc = cut ? erase_from_address_book(e->home, one->code, f) : look_entry(e, one, f);
		/* The entry has gone as the spelling of an earlier one. */
		rc = rc < 0 && cut && f->code == FAULT_ABSENT ? 0 : rc;
	}
	people_close(&book);
	return rc;
}

static int look_notes(struct erase_files *e, bool cut, struct fault *f)
{
	return cut ? erase_notes_delete(e, f) : erase_notes_find(e, f);
}

static int look_copies(struct erase_files *e, bool cut, struct fault *f)
{
	const unsigned count = erase_copies(e->home, e->name, cut);
	(void)f;
	if (!cut)
		e->copies = count;
	return 0;
}

static int remove_staged(struct erase_files *e, bool cut, struct fault *f)
{
	(void)f;
	if (cut)
		staging_sweep(e->home);
	return 0;
}

static int look_attachments(struct erase_files *e, bool cut, struct fault *f)
{
	struct searching s = { .e = e, .f = f };
	if (client_open(&s.client, e->home, f) < 0)
		return -1;
	for (unsigned i = 0; cut && s.rc == 0 && i < e->count; i++) {
		if (e->kept[i].may_cut)
			s.rc = cut_one(&s.client, e->name, &e->kept[i], f);
	}
	if (!cut) {
		progress_start(&s.progress, _("searching attached files"), e->shows);
		if (attach_each(e->home, search_one, &s, f) < 0)
			s.rc = -1;
		progress_end(&s.progress);
	}
	client_close(&s.client);
	return s.rc < 0 ? -1 : 0;
}

/*
 * Every file of a home, and how a name is found and erased in it. The database comes last: if an
 * earlier step fails, the next run still finds the name. tests/net/private/places.sh checks that
 * no file is missing.
 */
static const struct {
	const char *files; /* shell patterns */
	int (*look)(struct erase_files *e, bool cut, struct fault *f);
} places[] = {
	{ "attachments/*", look_attachments },
	{ "bench/damaged/*", look_copies },
	{ "bench/private.db", look_notes },
	{ "bench/private.db", look_address_book },
	{ "bench/private.db", look_requests },
	{ "bench/private.db", look_recipients },
	{ "bench/private.db bench/private.db-journal bench/private.db-wal", look_database },
	/* tracd searches and redacts the events, and erase_say_left() reports the settings. */
	{ "store/* hindsight/* rescued*.mdb tracd.conf", NULL },
	/* These are a backup that is being made or read, and one on its way to another machine. */
	{ "tracd-staging-*", remove_staged },
	{ "sending/*", NULL },
	/* These hold keys, times, counts and the names of members, but no free text. */
	{ "keys/* private/* *.vkey bench/api-*.pem .ssh/* invitations/* petitions/*", NULL },
	{ "last-* copy-failed restored* reassess-due bench/reassess-done private-created", NULL },
	{ "newcomers/* wanted/* store-damaged bench/private.db-suspect tracd.sock", NULL },
	{ "told-alerts.json alerts-failed sql.state publication/* bench/*.lock", NULL },
	{ "bench/private.db-shm bench/members.cache bench/last-erasure", NULL },
	{ "recovery-confirmed restore-unfinished bench/certificates-acknowledged", NULL },
};

static int look_everywhere(struct erase_files *e, bool cut, struct fault *f)
{
	int rc = 0;
	e->places = 0;
	for (size_t i = 0; rc == 0 && i < sizeof places / sizeof *places; i++)
		rc = places[i].look ? places[i].look(e, cut, f) : 0;
	return rc;
}

int erase_files_find(struct erase_files *e, struct fault *f)
{
	buffer_init(&e->readers, READERS_BYTES_MAX);
	e->texts = json_object();
	e->recipients = json_array();
	e->notes = json_array();
	if (look_everywhere(e, false, f) < 0)
		return -1;
	e->places = e->places ? e->places : e->copies;
	return 0;
}

int erase_files_cut(struct erase_files *e, struct fault *f)
{
	const int rc = look_everywhere(e, true, f);
	home_note_erasure(e->home);
	return rc;
}

void erase_files_clear(struct erase_files *e)
{
	buffer_clear(&e->readers);
	json_decref(e->texts);
	json_decref(e->recipients);
	json_decref(e->notes);
	free(e->kept);
	*e = (struct erase_files){ 0 };
}
