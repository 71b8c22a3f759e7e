/* Supplies the open data and the directory to the public pages. */
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/html.h"
#include "daemon/server/internal.h"
#include "proto/calendar/commune.h"
#include "proto/note/note.h"
#include "proto/publication/publication.h"
#include "store/counters/counters.h"
#include "store/files/folder.h"

/*
 * The newest publication, for anybody: what trac indicators --publish has put into
 * HOME/publication. Only the files that its note names, the note and the members are given.
 */

#define FOLDER "publication"

static int file_open(const struct server *self, const char *name)
{
	char path[PATH_MAX];
	if (snprintf(path, sizeof path, "%s/" FOLDER "/%s", self->settings->home, name)
	    >= (int)sizeof path)
		return -1;
	return open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
}

/* false: there is no publication. */
static bool note_read(const struct server *self, struct publication *out)
{
	uint8_t note[NOTE_BYTES_MAX];
	struct fault ignored;
	const int fd = file_open(self, PUBLICATION_FILE);
	const long size = fd < 0 ? -1 : folder_read(fd, note, sizeof note, 0);
	if (fd >= 0)
		close(fd);
	return size > 0
	       && publication_claim((struct span){ note, (size_t)size }, out, &ignored) == 0;
}

void page_data_facts(const struct server *self, struct buffer *out)
{
	struct facts_open d = { .made = "" };
	struct publication said;
	if (note_read(self, &said)) {
		const struct member *m = NULL;
		for (unsigned i = 0; i < registry_count(self->registry) && !m; i++) {
			if (!strcmp(registry_member(self->registry, i)->origin, said.origin))
				m = registry_member(self->registry, i);
		}
		snprintf(d.signer, sizeof d.signer, "%.127s",
			 m && *m->title ? m->title : said.origin);
		snprintf(d.made, sizeof d.made, "%s", said.made);
		snprintf(d.from, sizeof d.from, "%s", said.from);
		snprintf(d.to, sizeof d.to, "%s", said.to);
	}
	facts_open_write(&d, out);
}

static const char *type_of(const char *name)
{
	static const char *const type[][2] = {
		{ ".csv", "text/csv; charset=utf-8" },
		{ ".json", "application/json" },
		{ ".xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet" },
		{ ".bundle", "application/octet-stream" },
	};
	const char *end = strrchr(name, '.');
	for (unsigned i = 0; end && i < sizeof type / sizeof *type; i++) {
		if (!strcmp(end, type[i][0]))
			return type[i][1];
	}
	return "text/plain; charset=utf-8";
}

void page_data_file(const struct server *self, const char *name, uint32_t from,
		    struct web_answer *out)
{
	struct publication said;
	struct stat is;
	uint8_t part[4096];
	bool named = false;
	if (note_read(self, &said)) {
		named = !strcmp(name, PUBLICATION_FILE) || !strcmp(name, MEMBERS_FILE);
		for (unsigned i = 0; i < said.count; i++)
			named = named || !strcmp(name, said.file[i].name);
	}
	const int fd = named ? file_open(self, name) : -1;
	if (fd < 0 || fstat(fd, &is) < 0 || !S_ISREG(is.st_mode) || is.st_size > UINT32_MAX
	    || from > is.st_size) {
		write_format(&out->body, "there is no such open data file\n");
		out->status = 404;
	} else {
		const size_t left = (size_t)is.st_size - from;
		const size_t most = left < WEB_PIECE_MAX ? left : WEB_PIECE_MAX;
		long got = 1;
		while (out->body.used < most && got > 0) {
			const size_t room = most - out->body.used;
			got = folder_read(fd, part, room < sizeof part ? room : sizeof part,
					  from + out->body.used);
			if (got > 0)
				write_bytes(&out->body, part, (size_t)got);
		}
		out->type = type_of(name);
		out->cache = IPC_CACHE_SHORT;
		out->total = (size_t)is.st_size;
		out->more = most < left ? from + (unsigned)most : 0;
	}
	if (fd >= 0)
		close(fd);
}

static void describe_workshop(const struct server *self, struct txn *t, const struct member *m,
			      struct facts_entry *e)
{
	const int64_t now_ms = clock_wall_ms(), last_ms = coverage_last_recorded(t, m, NULL);
	const Trac__Listing *l = partners_find_listing(self->partners, m);
	const char *title = partners_member_title(self->partners, m);
	snprintf(e->title, sizeof e->title, "%s", *title ? title : m->name);
	snprintf(e->commune, sizeof e->commune, "%s", partners_member_commune(self->partners, m));
	commune_department(e->commune, e->department);
	e->is_active = last_ms > now_ms - FACTS_SILENT_MS;
	if (last_ms > 0)
		e->last_month = (uint16_t)month_at(last_ms < now_ms ? last_ms : now_ms, 0);
	if (l) {
		snprintf(e->contact, sizeof e->contact, "%s", l->contact);
		snprintf(e->hours, sizeof e->hours, "%s", l->hours);
		e->accepts = (uint16_t)l->accepts;
	}
}

int page_directory_facts(struct server *self, struct buffer *out, struct fault *f)
{
	const unsigned members = registry_count(self->registry);
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	struct facts_directory d = { .entry = calloc(members + 1, sizeof *d.entry) };
	if (me && *me->region)
		snprintf(d.region, sizeof d.region, "R%s", me->region);
	struct txn *t = txn_begin(ledger_store(self->ledger), false, f);
	for (unsigned i = 0; t && i < members && d.count < FACTS_WORKSHOPS_MAX; i++) {
		const struct member *m = registry_member(self->registry, i);
		if (m->role == TRAC__ROLE__WORKSHOP && member_may_link(m))
			describe_workshop(self, t, m, &d.entry[d.count++]);
	}
	if (t)
		facts_directory_write(&d, out);
	txn_abort(t);
	free(d.entry);
	return t ? 0 : -1;
}
