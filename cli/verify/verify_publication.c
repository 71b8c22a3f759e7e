/* Verifies a folder of published figures with the authority's public key: whether they are as they
 * were signed, and by whom. */
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/verify/verify.h"
#include "proto/base/shell.h"
#include "proto/bundle/bundle.h"
#include "proto/bundle/bundle_said.h"
#include "proto/note/keys.h"
#include "proto/note/note.h"
#include "proto/publication/publication.h"

#define FILE_BYTES_MAX (64 * 1024 * 1024)

struct checked {
	char dir[PATH_MAX];
	struct publication said;
	struct opened_bundle members;
	const struct member *author;      /* points into members */
};

static bool is_folder(const char *path)
{
	struct stat s;
	return stat(path, &s) == 0 && S_ISDIR(s.st_mode);
}

bool verify_is_publication(const char *path)
{
	char file[PATH_MAX];
	uint8_t start[64];
	if (is_folder(path)) {
		return snprintf(file, sizeof file, "%s/" PUBLICATION_FILE, path) < (int)sizeof file
		       && access(file, F_OK) == 0;
	}
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	const ssize_t size = fd < 0 ? -1 : read(fd, start, sizeof start);
	if (fd >= 0)
		close(fd);
	return size > 0 && publication_is((struct span){ start, (size_t)size });
}

static int read_inside(const struct checked *k, const char *name, struct buffer *out,
		       struct fault *f)
{
	char path[PATH_MAX];
	if (snprintf(path, sizeof path, "%s/%s", k->dir, name) >= (int)sizeof path)
		return fault_set(f, FAULT_USAGE, "the path is too long");
	return file_read(path, out, f) < 0 ? fault_prefix(f, "%s", path) : 0;
}

static int check_files(const struct checked *k, struct fault *f)
{
	for (unsigned i = 0; i < k->said.count; i++) {
		const struct published_file *file = &k->said.file[i];
		struct buffer b;
		struct hash h;
		buffer_init(&b, FILE_BYTES_MAX);
		const int rc = read_inside(k, file->name, &b, f);
		hash_bytes(b.data, b.used, &h);
		buffer_clear(&b);
		if (rc < 0)
			return -1;
		if (!hash_equal(&h, &file->hash))
			return fault_set(f, FAULT_UNPROVED,
				"%s/%s was changed after it was signed. Do not use its numbers",
				safe(k->dir), file->name);
	}
	return 0;
}

const struct member *verify_publisher(const struct registry *r, const char *origin,
				      struct span note, struct fault *f)
{
	const struct member *author = verify_author(r, origin, note, publication_check, f);
	if (!author || author->revoked_from == REVOKED_NEVER)
		return author;
	fault_set(f, FAULT_UNPROVED,
		  "the authority has revoked the signer \"%s\", and these indicators may have been "
		  "signed after the revocation. Ask another hub for its published indicators",
		  author->name);
	return NULL;
}

static int check_all(struct checked *k, const struct verifier *authority, struct buffer *note,
		     struct buffer *bundle, struct fault *f)
{
	if (read_inside(k, PUBLICATION_FILE, note, f) < 0)
		return -1;
	const struct span signed_note = { note->data, note->used };
	if (publication_claim(signed_note, &k->said, f) < 0)
		return fault_prefix(f, "%s/" PUBLICATION_FILE, k->dir);
	if (read_inside(k, MEMBERS_FILE, bundle, f) < 0)
		return fault_prefix(f, "cannot verify who signed the publication without the file "
				       "%s", MEMBERS_FILE);
	if (bundle_open(&k->members, (struct span){ bundle->data, bundle->used }, authority->key,
			f) < 0)
		return fault_prefix(f, "%s/" MEMBERS_FILE, k->dir);
	k->author = verify_publisher(k->members.registry, k->said.origin, signed_note, f);
	return k->author ? check_files(k, f) : -1;
}

static int publication_print(struct context *c, const struct checked *k, struct fault *f)
{
	const struct publication *p = &k->said;
	const bool hub = k->author->role == TRAC__ROLE__HUB;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:s, s:b, s:s, s:s, s:s, s:i, s:i, s:s}", "signed_by",
					    p->origin, "hub", (int)hub, "made", p->made, "from",
					    p->from, "to", p->to, "threshold", (int)p->threshold,
					    "files", (int)p->count, "network",
					    registry_network(k->members.registry)),
				  f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("signed: %s (%s) published the indicators for the period %s to %s "
			  "(publication date: %s)\n"),
		safe(*k->author->title ? k->author->title : k->author->name), safe(p->origin),
		p->from, p->to, p->made);
	fprintf(c->out, dngettext("trac", "unchanged: %u file has not been modified since it was "
					  "signed\n",
				  "unchanged: %u files have not been modified since they were "
				  "signed\n", p->count), p->count);
	fprintf(c->out, _("proved: the publisher is a member of the network %s, according to the "
			  "list of members signed by its authority\n"),
		registry_network(k->members.registry));
	if (k->author->role == TRAC__ROLE__WORKSHOP)
		fprintf(c->out, _("these indicators were published by a workshop, not a hub, so "
				  "they may cover only part of the network\n"));
	fprintf(c->out, _("any node that holds the logs can recompute the indicators: %s\n"),
		shell_command("trac indicators --at %s", k->dir).text);
	return 0;
}

int verify_publication(struct context *c, const char *path, const struct verifier *authority,
		       struct fault *f)
{
	struct checked k = { .author = NULL };
	struct buffer note, bundle;
	const char *slash = strrchr(path, '/');
	int rc;
	if (is_folder(path))
		snprintf(k.dir, sizeof k.dir, "%s", path);
	else
		snprintf(k.dir, sizeof k.dir, "%.*s", slash ? (int)(slash - path) : 1,
			 slash ? path : ".");
	buffer_init(&note, NOTE_BYTES_MAX);
	buffer_init(&bundle, BUNDLE_WIDE_BYTES_MAX);
	rc = check_all(&k, authority, &note, &bundle, f);
	if (rc == 0)
		rc = publication_print(c, &k, f);
	bundle_clear(&k.members);
	buffer_clear(&note);
	buffer_clear(&bundle);
	return rc;
}
