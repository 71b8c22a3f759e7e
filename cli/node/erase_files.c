/* Searches the files of a home for a name, and takes it out. */
#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/device/attach.h"
#include "cli/home/home.h"
#include "cli/home/people.h"
#include "cli/home/remarks.h"
#include "cli/import/waiting.h"
#include "cli/node/erase.h"
#include "cli/output/files.h"
#include "cli/output/lang.h"
#include "cli/output/program.h"
#include "cli/output/progress.h"
#include "proto/event/name.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/private/db.h"
#include "store/private/texts.h"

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
		return fault_set(s->f, FAULT_IO, "no memory");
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
		rc = attach_bytes(c, "a kept file", (struct span){ b.data, b.used }, k->now.b, f);
	}
	buffer_clear(&b);
	return rc < 0 ? -1 : attach_delete(c, k->hash.b, f);
}

/* --- what waits for review --- */

static unsigned cut_item(const char *name, struct waiting_item *i, bool cut)
{
	char *const text[] = { i->file, i->what, i->why, i->what_parts, i->why_parts, i->reason,
			       i->row };
	unsigned count = 0;
	for (size_t k = 0; k < sizeof text / sizeof *text; k++)
		count += name_cut_text(name, text[k], cut);
	return count > 0;
}

/* Its file is the one without the name now. */
static void follow_kept(const struct erase_files *e, struct waiting_item *i)
{
	for (unsigned k = 0; k < e->count; k++) {
		if (hash_equal(&i->kept, &e->kept[k].hash))
			i->kept = e->kept[k].now;
	}
}

static int look_waiting(struct erase_files *e, bool cut, struct fault *f)
{
	struct waiting w;
	int rc = waiting_open(&w, e->home, cut, f);
	for (unsigned i = 0; rc == 0 && i < w.count; i++) {
		e->places += cut_item(e->name, &w.item[i], cut);
		w.item[i].changed = cut;
		if (cut)
			follow_kept(e, &w.item[i]);
	}
	if (rc == 0 && cut)
		rc = waiting_save(&w, f);
	waiting_close(&w);
	return rc;
}

/* --- other files of the benches --- */

/* What was typed goes whole: its code is then all that is known of it. */
static void drop_lines(const char *name, struct buffer *b)
{
	size_t kept = 0, next;
	for (size_t at = 0; at < b->used; at = next) {
		const uint8_t *end = memchr(b->data + at, '\n', b->used - at);
		next = end ? (size_t)(end - b->data) + 1 : b->used;
		if (name_cut(name, b->data + at, next - at, false))
			continue;
		memmove(b->data + kept, b->data + at, next - at);
		kept += next - at;
	}
	b->used = kept;
}

static int look_file(struct erase_files *e, const char *file, bool cut, struct fault *f)
{
	char path[PATH_MAX];
	struct buffer b;
	shared_file(e->home, file, path);
	const int lock = cut ? shared_file_lock(path) : -1;
	buffer_init(&b, TEXTS_BYTES_MAX);
	int rc = file_read(path, &b, f);
	const bool is_typed = !strcmp(file, TEXTS_FILE);
	const unsigned count = rc == 0 ? name_cut(e->name, b.data, b.used, cut && !is_typed) : 0;
	e->places += count;
	if (cut && count && is_typed)
		drop_lines(e->name, &b);
	if (rc == 0 && cut && count)
		rc = file_write(path, (struct span){ b.data, b.used }, 0660, FILE_SHARED, f);
	buffer_clear(&b);
	if (lock >= 0)
		close(lock);
	return rc;
}

/* Who got a device: tracd has the file. */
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

/* The address book is where names belong: who is in it is told, and stays. */
static bool is_other(const char *file)
{
	return *file != '.' && strcmp(file, PEOPLE_FILE) != 0 && strncmp(file, PRIVATE_FILE, strlen(PRIVATE_FILE)) != 0;
}

static int look_home(struct erase_files *e, bool cut, struct fault *f)
{
	char bench[PATH_MAX];
	int rc = look_waiting(e, cut, f) < 0 ? -1 : look_recipients(e, cut, f);
	DIR *d = home_path(e->home, "bench", bench) ? opendir(bench) : NULL;
	for (struct dirent *one; d && rc == 0 && (one = readdir(d));) {
		if (one->d_type != DT_DIR && is_other(one->d_name))
			rc = look_file(e, one->d_name, cut, f);
	}
	if (d)
		closedir(d);
	return rc;
}

int erase_files_find(struct erase_files *e, struct fault *f)
{
	struct searching s = { .e = e, .f = f };
	buffer_init(&e->readers, READERS_BYTES_MAX);
	if (client_open(&s.client, e->home, f) < 0)
		return -1;
	progress_start(&s.progress, _("searching kept files"), e->shows);
	if (attach_each(e->home, search_one, &s, f) < 0)
		s.rc = -1;
	progress_end(&s.progress);
	client_close(&s.client);
	return s.rc < 0 ? -1 : look_home(e, false, f);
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
