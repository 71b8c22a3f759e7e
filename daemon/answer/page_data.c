/*
 * The newest publication, for anybody: what trac indicators --publish has put into
 * HOME/publication. Only the files that its note names, the note and the members are given.
 */
#include "daemon/answer/web.h"

#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/pages/facts.h"
#include "proto/figure/publication.h"
#include "proto/note/note.h"
#include "store/files/folder.h"

#define FOLDER "publication"

static int file_open(const struct node *n, const char *name)
{
	char path[PATH_MAX];
	if (snprintf(path, sizeof path, "%s/" FOLDER "/%s", n->settings.home, name) >= (int)sizeof path)
		return -1;
	return open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
}

/* false: there is no publication. */
static bool note_read(const struct node *n, struct publication *out)
{
	uint8_t note[NOTE_BYTES_MAX];
	struct fault ignored;
	const int fd = file_open(n, PUBLICATION_FILE);
	const long size = fd < 0 ? -1 : folder_read(fd, note, sizeof note, 0);
	if (fd >= 0)
		close(fd);
	return size > 0 &&
		publication_claim((struct span){ note, (size_t)size }, out, &ignored) == 0;
}

void page_data_facts(const struct node *n, struct buffer *out)
{
	struct facts_open d = { .made = "" };
	struct publication said;
	if (note_read(n, &said)) {
		const struct member *m = NULL;
		for (unsigned i = 0; i < registry_count(n->registry) && !m; i++) {
			if (!strcmp(registry_member(n->registry, i)->origin, said.origin))
				m = registry_member(n->registry, i);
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
		{ ".csv", "text/csv; charset=utf-8" }, { ".json", "application/json" },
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

void page_data_file(const struct node *n, const char *name, uint32_t from, struct web_answer *out)
{
	struct publication said;
	struct stat is;
	uint8_t part[4096];
	bool named = false;
	if (note_read(n, &said)) {
		named = !strcmp(name, PUBLICATION_FILE) || !strcmp(name, MEMBERS_FILE);
		for (unsigned i = 0; i < said.count; i++)
			named = named || !strcmp(name, said.file[i].name);
	}
	const int fd = named ? file_open(n, name) : -1;
	if (fd < 0 || fstat(fd, &is) < 0 || !S_ISREG(is.st_mode) || is.st_size > UINT32_MAX ||
	    from > is.st_size) {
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
