/* Searches the files of a home for a name, and takes it out. */
#include <stdlib.h>
#include <string.h>

#include "cli/device/attach.h"
#include "cli/import/waiting.h"
#include "cli/node/erase.h"
#include "cli/output/clock.h"
#include "cli/output/lang.h"
#include "cli/output/program.h"
#include "cli/output/progress.h"
#include "proto/event/name.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/private/inbox_reports.h"
#include "store/private/mentions.h"

/* The names of all members. */
#define READERS_BYTES_MAX (MEMBERS_MAX * (MEMBER_NAME_MAX + 1))

/* --- files that events cite --- */

struct searching {
	struct erase_files *e;
	struct progress progress;
	unsigned count;
	struct client client;
	struct fault *f;
	int rc;
};

/* The text of a PDF, by a program that may be missing. */
static bool read_pdf(const struct buffer *file, struct buffer *text)
{
	char *argv[] = { "pdftotext", "-q", "-", "-", NULL };
	const struct program p = { .argv = argv, .bytes = { file->data, file->used } };
	return program_run(&p, text) == 0 && text->used > 1;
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
	struct buffer text;
	const bool may_cut = name_may_cut(b->data, b->used);
	unsigned count = name_cut(e->name, b->data, b->used, false);
	buffer_init(&text, ATTACHMENT_BYTES_MAX);
	if (!may_cut && !count && !read_pdf(b, &text))
		note_closed(e, h);
	else if (!may_cut && !count)
		count = name_cut(e->name, text.data, text.used - 1, false);
	buffer_clear(&text);
	if (!count)
		return 0;
	if (!ARRAY_MORE(e->kept, e->count, e->room))
		return fault_set(s->f, FAULT_IO, "out of memory");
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
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < e->count; i++)
		rc = mentions_replace_file(db, &e->kept[i].hash, &e->kept[i].now, f);
	return private_end(db, rc < 0 ? -1 : mentions_erase(db, e->name, true, f), f);
}

/* An import in progress holds review items in memory, and would save the name again. If any item
 * changes, the lock of the review list is therefore needed. */
static int erase_database(const struct erase_files *e, struct private_db *db, struct fault *f)
{
	struct mentions items;
	struct waiting w;
	int rc = mentions_find(db, MENTION_REVIEW_ITEM, e->name, mention_is_erasable, &items, f);
	const bool needs_lock = items.count + e->cut > 0;
	mentions_clear(&items);
	if (rc < 0 || !needs_lock)
		return rc < 0 ? -1 : erase_rows(e, db, f);
	rc = waiting_open(&w, e->home, true, f) < 0 ? -1 : erase_rows(e, db, f);
	waiting_close(&w);
	return rc;
}

/* A PDF cannot be edited, so one in the inbox that contains the name is deleted.
 * Returns their number, or -1. */
static int look_inbox_pdf(const struct erase_files *e, struct private_db *db, bool cut,
			  struct fault *f)
{
	struct inbox_reports all;
	int count = inbox_reports_list(db, &all, f);
	for (unsigned i = 0; count >= 0 && i < all.count; i++) {
		struct buffer body, text;
		buffer_init(&body, ATTACHMENT_BYTES_MAX);
		buffer_init(&text, ATTACHMENT_BYTES_MAX);
		int rc = inbox_reports_read(db, all.at[i].number, &body, f);
		const bool has_name = rc > 0 && !name_may_cut(body.data, body.used) &&
			(name_cut(e->name, body.data, body.used, false) ||
			 (read_pdf(&body, &text) &&
			  name_cut(e->name, text.data, text.used - 1, false)));
		count += has_name;
		if (has_name && cut)
			rc = inbox_reports_finish(db, all.at[i].number, clock_now_ms(), f);
		count = rc < 0 ? -1 : count;
		buffer_clear(&body);
		buffer_clear(&text);
	}
	free(all.at);
	return count;
}

static int look_database(struct erase_files *e, bool cut, struct fault *f)
{
	struct private_db *db = private_open(e->home, cut ? PRIVATE_WRITE : PRIVATE_READ, f);
	const int pdf = db ? look_inbox_pdf(e, db, cut, f) : -1;
	const int rows = pdf < 0 ? -1 : cut ? erase_database(e, db, f)
		: mentions_erase(db, e->name, false, f);
	private_close(db);
	e->places += rows >= 0 ? (unsigned)(rows + pdf) : 0;
	return rows < 0 ? -1 : 0;
}

/* Who got a device: only tracd can decrypt that. */
static int look_recipients(struct erase_files *e, bool cut, struct fault *f)
{
	Trac__RecipientsRequest body = TRAC__RECIPIENTS_REQUEST__INIT;
	body.name = (char *)e->name;
	body.has_forget = body.forget = cut;
	Trac__Reply *r = client_recipients(e->home, &body, f);
	e->places += r ? (unsigned)r->recipients->n_event : 0;
	const int rc = r ? 0 : -1;
	unpack_free(r);
	return rc;
}

/* The copies go first: if that fails, the next run still finds the name. */
static int look_home(struct erase_files *e, bool cut, struct fault *f)
{
	if (cut && erase_copies(e->home, e->name, f) < 0)
		return -1;
	return look_database(e, cut, f) < 0 ? -1 : look_recipients(e, cut, f);
}

int erase_files_search(struct erase_files *e, struct fault *f)
{
	struct searching s = { .e = e, .f = f };
	buffer_init(&e->readers, READERS_BYTES_MAX);
	if (client_open(&s.client, e->home, f) < 0)
		return -1;
	progress_start(&s.progress, _("searching attached files"), e->shows);
	if (attach_each(e->home, search_one, &s, f) < 0)
		s.rc = -1;
	progress_end(&s.progress);
	client_close(&s.client);
	return s.rc < 0 ? -1 : 0;
}

int erase_files_find(struct erase_files *e, struct fault *f)
{
	if (erase_files_search(e, f) < 0 || look_home(e, false, f) < 0)
		return -1;
	if (e->places == 0)
		e->places = erase_copies_count(e->home, e->name);
	return 0;
}

int erase_files_cut(struct erase_files *e, struct fault *f)
{
	struct client client;
	int rc = client_open(&client, e->home, f);
	if (rc < 0)
		return -1;
	for (unsigned i = 0; rc == 0 && i < e->count; i++) {
		if (e->kept[i].may_cut)
			rc = cut_one(&client, e->name, &e->kept[i], f);
	}
	client_close(&client);
	e->places = 0;
	return rc < 0 ? -1 : look_home(e, true, f);
}

void erase_files_clear(struct erase_files *e)
{
	buffer_clear(&e->readers);
	free(e->kept);
	*e = (struct erase_files){ 0 };
}
