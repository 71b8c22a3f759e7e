/*
 * Sends every lookup to tracd, and verifies the answer.
 *
 * The process keeps the member log of its last answer, and names that log's root in each request.
 * tracd sends the entries only if its own log has another root. A change of the members therefore
 * takes effect with the next lookup.
 */
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/provenance/internal.h"
#include "proto/members/policy.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"
#include "store/private/copies.h"
#include "store/private/db.h"

/* This file saves tracd from sending the log to each new process, which still verifies it. */
#define MEMBERS_COPY PRIVATE_DIRECTORY "/members.cache"
/* A shorter log is not worth a file. */
#define COPY_BYTES_MIN 2048

static struct member_log *members;
static bool trusts_node = true;

void query_verify_in_full(void)
{
	member_log_release(members);
	members = NULL;
	trusts_node = false;
}

/* Returns NULL if the file is missing or malformed. */
static struct member_log *read_copy(const char *home)
{
	char path[PATH_MAX];
	struct buffer file = { .max = BUNDLE_BYTES_MAX };
	struct fault ignored;
	struct stat s;
	if (!home_path(home, MEMBERS_COPY, path))
		return NULL;
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return NULL;
	const size_t size = fstat(fd, &s) == 0 ? (size_t)s.st_size : 0;
	uint8_t *all = size ? buffer_grow(&file, size) : NULL;
	const bool is_read = all && folder_read(fd, all, size, 0) == (long)size;
	close(fd);
	struct member_log *log = is_read ? member_log_read(&file, &ignored) : NULL;
	buffer_clear(&file);
	return log;
}

static void save_copy(const char *home)
{
	char path[PATH_MAX];
	if (members->packed.used >= COPY_BYTES_MIN && home_path(home, MEMBERS_COPY, path))
		copies_put_cache(path, (struct span){ members->packed.data, members->packed.used });
}

int view_verify_own(struct view *v, const char *home, struct fault *f)
{
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	if (home_authority(home, &authority, network, f) < 0)
		return -1;
	return bundle_open_own(&v->bundle, (struct span){ v->bytes.data, v->bytes.used },
			       authority.key, trusts_node, &members, f);
}

static bool has_copy_changed(const char *home)
{
	static struct stat seen;
	const struct stat before = seen;
	char path[PATH_MAX];
	return home_path(home, MEMBERS_COPY, path) && stat(path, &seen) == 0
	       && (seen.st_size != before.st_size || seen.st_mtime != before.st_mtime);
}

void query_prepare_fork(const char *home)
{
	struct view v = { .bytes.max = BUNDLE_BYTES_MAX };
	Trac__Bundle bundle = TRAC__BUNDLE__INIT;
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	struct fault ignored; /* The child then verifies the log itself. */
	struct member_log *copy = has_copy_changed(home) ? read_copy(home) : NULL;
	if (copy && home_authority(home, &authority, network, &ignored) == 0) {
		bundle.has_version = true;
		bundle.version = BUNDLE_VERSION;
		bundle.network = network;
		bundle.members = copy->message;
		pack(&bundle, &v.bytes);
		view_verify_own(&v, home, &ignored);
	}
	view_clear(&v);
	member_log_release(copy);
}

/* A true answer about something else has valid proofs too. */
static int check_subject(const struct view *v, const char *asked, struct fault *f)
{
	const char *answered = v->bundle.message->query;
	if (answered && !strcmp(answered, asked))
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "the query was for \"%s\", but the answer is about "
			 "\"%s\", so it was rejected. The node that answered is "
			 "faulty or dishonest",
			 asked, answered ? answered : "");
}

static int fetch(struct query *k, struct client *c, Trac__LookupRequest *lookup, struct fault *f)
{
	struct view *v = &k->view;
	*k = (struct query){ .view = { .bytes.max = BUNDLE_WIDE_BYTES_MAX,
				       .home = c->home,
				       .reach.need = POLICY_DEFAULT } };
	Trac__Reply *r = client_lookup(c, lookup, members ? &members->root : NULL, &v->bytes, f);
	if (!r)
		return -1;
	v->reach = reach_of_reply(r);
	if (lookup->scope == TRAC__LOOKUP_SCOPE__LOOKUP_WATCH)
		v->reach = reach_of_list(v->reach);
	k->until_ms = r->has_until_ms ? r->until_ms : INT64_MAX;
	const bool is_refused = reply_refused(r, TRAC__REPLY__BODY_BUNDLE, f);
	unpack_free(r);
	if (is_refused)
		return -1;
	if (buffer_check(&v->bytes, FAULT_WORDS("the answer"), f) < 0)
		return -1;
	return view_verify_own(v, c->home, f);
}

int query_fetch(struct query *k, struct client *c, Trac__LookupRequest *lookup, struct fault *f)
{
	if (!members)
		members = read_copy(c->home);
	struct member_log *before = member_log_share(members);
	int rc = fetch(k, c, lookup, f);
	/* The copy was damaged, or the node has another authority now. */
	if (rc < 0 && before && !members) {
		query_clear(k);
		rc = fetch(k, c, lookup, f);
	}
	if (rc == 0 && members != before)
		save_copy(c->home);
	member_log_release(before);
	return rc == 0 && lookup->query ? check_subject(&k->view, lookup->query, f) : rc;
}
