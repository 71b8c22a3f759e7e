/*
 * The high-water marks record how far this node has signed this node's log
 * (`head`), the member log (`members`, at the authority) and the logs of others (`cosigned`, at a
 * hub; see proto/note/fence.h). They lie outside the home, so that no copy of the home contains
 * them. Each write replaces the whole file and syncs it.
 *
 * The mark of this node's log is written before its head is signed. The entries are durable by
 * then, so the mark is at most one signature ahead of the store and never behind. The mark of the
 * member log is written after the commit and before any peer is told: if the authority crashes
 * between the two, it must not wait for peers to show a statement that nobody has seen.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/common/log.h"
#include "daemon/ledger/internal.h"
#include "proto/members/standalone.h"
#include "proto/note/fence.h"
#include "store/files/folder.h"
#include "store/log/checked.h"
#include "store/log/cosigned.h"
#include "store/log/emptied.h"
#include "store/log/log.h"
#include "store/private/references.h"
#include "store/upkeep/aside.h"

/* The folder of the high-water marks. It must be outside the home, however its path is written. */

/* Opens the folder, and creates it durably if necessary. Returns its descriptor or -1. */
static int make(const char *path)
{
	const bool made = mkdir(path, 0700) == 0;
	const int folder = made || errno == EEXIST
				   ? open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW)
				   : -1;
	int up, bad;
	if (!made || folder < 0)
		return folder;
	up = openat(folder, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	bad = up < 0 || fsync(up) < 0;
	if (up >= 0)
		close(up);
	if (!bad)
		return folder;
	close(folder);
	return -1;
}

/* Compares inodes instead of paths, because a symbolic link may lead into the home. */
static bool is_in_home(int folder, const char *home)
{
	struct stat at, above, wanted;
	bool in = false, top = false;
	int fd = dup(folder), up;
	if (fd < 0 || stat(home, &wanted) < 0 || fstat(fd, &at) < 0)
		top = true;
	while (!top && !in) {
		in = at.st_dev == wanted.st_dev && at.st_ino == wanted.st_ino;
		up = openat(fd, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
		close(fd);
		fd = up;
		top = fd < 0 || fstat(fd, &above) < 0
		      || (above.st_dev == at.st_dev && above.st_ino == at.st_ino);
		at = above;
	}
	if (fd >= 0)
		close(fd);
	return in;
}

/* Opens the folder and creates it if necessary. Returns its descriptor. -1: FAULT_CONFIG, also if
 * the folder is inside the home, since copies of the home would contain it. */
static int watermark_folder_open(const struct settings *s, struct fault *f)
{
	char path[sizeof s->home + 16];
	int folder;
	fence_folder(path, sizeof path, s->home, s->fence);
	folder = make(path);
	if (folder < 0)
		return fault_set(f, FAULT_CONFIG,
				 "cannot create the directory %s: %s. tracd needs "
				 "it for the high-water mark, a file that records "
				 "what this node has signed. Create the directory "
				 "for the user who runs tracd, or choose another "
				 "with the setting fence",
				 path, strerror(errno));
	if (!is_in_home(folder, s->home))
		return folder;
	close(folder);
	return fault_set(f, FAULT_CONFIG,
			 "the directory %s must be outside the data directory. "
			 "tracd records there what this node has signed, in order "
			 "to detect when the data is restored from an old copy. "
			 "Set \"fence\" in tracd.conf to another directory",
			 path);
}

/* Can be called before the folder is opened. True if that high-water mark says that entries of the
 * log with this origin were signed, or cannot be read. */
static bool watermark_may_know(const struct settings *s, const char *name, const char *origin)
{
	char folder[sizeof s->home + 16], path[sizeof folder + 16], bytes[FENCE_BYTES_MAX + 1];
	struct fence e;
	struct fault f;
	long size;
	int fd;
	fence_folder(folder, sizeof folder, s->home, s->fence);
	snprintf(path, sizeof path, "%s/%s", folder, name);
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return errno != ENOENT;
	size = folder_read(fd, bytes, sizeof bytes, 0);
	close(fd);
	return size < 0 || fence_parse(&e, (struct span){ (uint8_t *)bytes, (size_t)size }, &f)
	       || (!strcmp(e.origin, origin) && e.size > 0);
}

const char *const watermark_name[WATERMARKS] = { "head", "members", "cosigned" };

/* --- the file --- */

static int read_one(struct ledger *self, enum watermark_log which, struct fault *f)
{
	struct watermarks *e = self->watermarks;
	char bytes[FENCE_BYTES_MAX + 1];
	int fd = openat(e->folder, watermark_name[which], O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	long size;
	if (fd < 0 && errno == ENOENT)
		return 0;
	if (fd < 0)
		return folder_fault(
			f, watermark_name[which],
			"cannot read the high-water mark (the file that records what this node has "
			"signed)");
	size = folder_read(fd, bytes, sizeof bytes, 0);
	close(fd);
	if (size < 0)
		return folder_fault(
			f, watermark_name[which],
			"cannot read the high-water mark (the file that records what this node has "
			"signed)");
	if (fence_parse(&e->last[which], (struct span){ (uint8_t *)bytes, (size_t)size }, f)) {
		/* It had a content, so only peers can tell how much was signed, even if the store
		 * is empty. */
		self->own.is_suspect = true;
		fault_prefix(f,
			     "cannot use the high-water mark file '%s', which records what this "
			     "node has signed",
			     watermark_name[which]);
		alert_raise(self->runtime, TOPIC_OWN_LOG, f);
		return 0;
	}
	e->known[which] = true;
	return 0;
}

/* --- what was signed --- */

static uint32_t watermark_log_number(const struct ledger *self, enum watermark_log which)
{
	return which == WATERMARK_OWN ? self->own.number : self->members;
}

static const char *watermark_log_origin(const struct ledger *self, enum watermark_log which)
{
	if (which == WATERMARK_COSIGNED)
		return signer_verifier(keys_cosigner(self->keys))->name;
	return which == WATERMARK_OWN ? self->own.origin : registry_verifier(self->registry)->name;
}

static void watermark_of(const struct ledger *self, enum watermark_log which,
			 const struct checkpoint *c, struct fence *out)
{
	*out = (struct fence){ .size = c->size, .root = c->root };
	snprintf(out->origin, sizeof out->origin, "%s", watermark_log_origin(self, which));
	memcpy(out->store, store_uuid(self->store), FENCE_STORE_SIZE);
}

/* Sets out to the high-water mark for the largest proved head. false: nothing was signed. */
static bool signed_now(struct ledger *self, struct txn *t, enum watermark_log which,
		       struct fence *out)
{
	struct checkpoint c = { 0 };

	/* this high-water mark has a sum of sizes and no root */
	if (which == WATERMARK_COSIGNED)
		c.size = cosigned_sum(t);
	else
		head_get(t, watermark_log_number(self, which), HEAD_PROVED, &c, NULL);
	if (c.size == 0)
		return false;
	watermark_of(self, which, &c, out);
	return true;
}

static int told(struct ledger *self, struct fault *f)
{
	char path[sizeof self->settings->home + 16];
	self->watermarks->failed = true;
	fence_folder(path, sizeof path, self->settings->home, self->settings->fence);
	fault_prefix(f,
		     "cannot write the high-water mark in %s. That file records what this node "
		     "has signed. Events are still recorded, but not published. Check the "
		     "directory's permissions and free space",
		     path);
	return -1;
}

static int write_file(int folder, enum watermark_log which, const struct fence *now,
		      struct fault *f)
{
	struct buffer b;
	int rc = 0;
	buffer_init(&b, FENCE_BYTES_MAX);
	fence_write(now, &b);
	if (b.failed)
		rc = buffer_check(&b, FAULT_WORDS("the file"), f);
	else if (folder_put(folder, watermark_name[which], (struct span){ b.data, b.used }) < 0)
		rc = folder_fault(
			f, watermark_name[which],
			"cannot write the high-water mark (the file that records what this node "
			"has signed)");
	buffer_clear(&b);
	return rc;
}

static int write_one(struct ledger *self, enum watermark_log which, const struct fence *now,
		     struct fault *f)
{
	struct watermarks *e = self->watermarks;
	if (write_file(e->folder, which, now, f) < 0)
		return told(self, f);
	if (e->failed)
		alerts_clear_write_errors(self->runtime);
	e->failed = false;
	e->last[which] = *now;
	e->known[which] = true;
	return 0;
}

static int keep_one(struct ledger *self, struct txn *t, enum watermark_log which, bool always,
		    struct fault *f)
{
	const struct watermarks *e = self->watermarks;
	struct fence now;
	if (!signed_now(self, t, which, &now))
		return 0;
	if (!always && e->known[which] && !strcmp(now.origin, e->last[which].origin)
	    && now.size <= e->last[which].size)
		return 0;
	return write_one(self, which, &now, f);
}

static int keep(struct ledger *self, bool always, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	int rc;
	if (!t)
		return -1;
	rc = keep_one(self, t, WATERMARK_OWN, always, f);
	if (rc == 0 && keys_member_signer(self->keys))
		rc = keep_one(self, t, WATERMARK_MEMBERS, always, f);
	if (rc == 0 && keys_cosigner(self->keys)
	    && (always || self->cosigned != self->watermarks->cosigned)) {
		rc = keep_one(self, t, WATERMARK_COSIGNED, always, f);
		if (rc == 0)
			self->watermarks->cosigned = self->cosigned;
	}
	txn_abort(t);
	return rc;
}

int watermark_before_signing(struct ledger *self, const struct checkpoint *c, struct fault *f)
{
	struct fence now;
	watermark_of(self, WATERMARK_OWN, c, &now);
	return write_one(self, WATERMARK_OWN, &now, f);
}

int watermark_check_writable(struct ledger *self, struct fault *f)
{
	struct txn *t = self->own.is_suspect ? NULL : txn_begin(self->store, false, f);
	int rc;
	if (!t)
		return self->own.is_suspect ? 0 : -1;
	rc = keep_one(self, t, WATERMARK_MEMBERS, true, f);
	txn_abort(t);
	return rc;
}

int watermark_update(struct ledger *self, struct fault *f)
{
	/* In quarantine nothing new is signed; heads that return from peers were fenced before. */
	return self->own.is_suspect ? 0 : keep(self, false, f);
}

static void restored_path(const struct ledger *self, char *out, size_t room)
{
	snprintf(out, room, "%s/restored", self->settings->home);
}

bool watermark_is_restored(const struct ledger *self)
{
	char path[sizeof self->settings->home + 16];
	restored_path(self, path, sizeof path);
	return access(path, F_OK) == 0;
}

/* Warns a hub whose store was an old copy. Its cosignatures for logs of the network have returned
 * from peers; those for other logs are lost. */
static int report_forgotten(struct ledger *self, struct fault *f)
{
	const struct watermarks *e = self->watermarks;
	struct txn *t;
	if (!keys_cosigner(self->keys) || !e->known[WATERMARK_COSIGNED]
	    || self->settings->witness_log_count == 0)
		return 0;
	t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	if (cosigned_sum(t) < e->last[WATERMARK_COSIGNED].size)
		alert_incident_text(
			self->runtime,
			"this hub was restored from an old copy, so it no longer knows "
			"what it last cosigned for the logs in the setting witness_log. "
			"It could now cosign two conflicting versions of the same log. "
			"Remove those logs from tracd.conf, or have the hub admitted "
			"again with new keys");
	txn_abort(t);
	return 0;
}

int watermark_renew(struct ledger *self, struct fault *f)
{
	char path[sizeof self->settings->home + 16];
	if (report_forgotten(self, f) < 0)
		return -1;
	if (keep(self, true, f) < 0)
		return -1;
	restored_path(self, path, sizeof path);
	if (self->own.awaits_restore && unlink(path) < 0 && errno != ENOENT)
		return folder_fault(f, path, "cannot remove this file");
	self->own.awaits_restore = false;
	return 0;
}

/* --- start --- */

static bool is_new(struct ledger *self, struct txn *t)
{
	return !self->own.awaits_restore && !log_find(t, self->settings->authority.name)
	       && !log_find(t, self->own.origin);
}

int watermark_begin(struct ledger *self, struct fault *f)
{
	struct fence none = { .size = 0 };
	struct txn *t;
	int folder, rc = 0;
	bool begins;
	if (!keys_member_signer(self->keys))
		return 0;
	t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	begins = is_new(self, t);
	txn_abort(t);
	folder = begins ? watermark_folder_open(self->settings, f) : -1;
	if (folder < 0)
		return begins ? -1 : 0;
	snprintf(none.origin, sizeof none.origin, "%s", self->settings->authority.name);
	memcpy(none.store, store_uuid(self->store), FENCE_STORE_SIZE);
	hash_bytes("", 0, &none.root);
	if (faccessat(folder, watermark_name[WATERMARK_MEMBERS], F_OK, AT_SYMLINK_NOFOLLOW) < 0
	    && errno == ENOENT)
		rc = write_file(folder, WATERMARK_MEMBERS, &none, f);
	close(folder);
	return rc;
}

bool watermark_may_know_members(const struct ledger *self)
{
	return watermark_may_know(self->settings, watermark_name[WATERMARK_MEMBERS],
				  watermark_log_origin(self, WATERMARK_MEMBERS));
}

int watermark_open(struct ledger *self, struct fault *f)
{
	struct watermarks *e = calloc(1, sizeof *e);
	self->watermarks = e;
	e->cosigned = UINT64_MAX; /* not counted yet */
	e->folder = watermark_folder_open(self->settings, f);
	if (e->folder < 0)
		return -1;
	if (read_one(self, WATERMARK_OWN, f) < 0)
		return -1;
	if (keys_member_signer(self->keys) && read_one(self, WATERMARK_MEMBERS, f) < 0)
		return -1;
	return keys_cosigner(self->keys) ? read_one(self, WATERMARK_COSIGNED, f) : 0;
}

void watermark_close(struct ledger *self)
{
	if (self->watermarks && self->watermarks->folder >= 0)
		close(self->watermarks->folder);
	free(self->watermarks);
	self->watermarks = NULL;
}

int watermark_directory(const struct ledger *self)
{
	return self->watermarks->folder;
}

/* Checks at each start whether this store may be an older copy of the one that signed last. */

struct held_tree {
	struct txn *txn;
	uint32_t log, aside;
};

static int root_of(void *ctx, uint64_t size, struct hash *out)
{
	const struct held_tree *h = ctx;
	struct tree_reader reader;
	struct log_tree tree;
	if (size > log_size(h->txn, h->log))
		return aside_root(NULL, h->txn, h->log, h->aside, size, out);
	log_tree(&tree, &reader, h->txn, h->log);
	return tree_root(&reader, size, out);
}

static bool is_earlier(const struct ledger *self, const struct fence *e)
{
	const struct closed_log *closed;
	const struct member *m;
	struct log_id log;
	log_id_of(e->origin, &log);
	m = registry_author(self->registry, &log, &closed);
	return m && closed && !strcmp(m->name, self->settings->member)
	       && strcmp(e->origin, self->own.origin);
}

enum fence_word watermark_compare(const struct ledger *self, struct txn *t,
				  enum watermark_log which)
{
	const struct watermarks *e = self->watermarks;
	struct held_tree held = { t, watermark_log_number(self, which),
				  which == WATERMARK_OWN ? aside_find(t, self->own.origin) : 0 };
	struct fence_store s = { .origin = watermark_log_origin(self, which),
				 .held = log_size(t, held.log),
				 .root = root_of,
				 .ctx = &held };
	struct checkpoint c;
	memcpy(s.store, store_uuid(self->store), FENCE_STORE_SIZE);
	if (head_get(t, held.log, HEAD_PROVED, &c, NULL))
		s.signed_size = c.size;
	/* the high-water mark of an earlier epoch does not apply to this one */
	return fence_judge(e->known[which] && !is_earlier(self, &e->last[which]) ? &e->last[which]
										 : NULL,
			   &s);
}

static void check_mark(struct ledger *self, struct txn *t, enum watermark_log which)
{
	struct watermarks *e = self->watermarks;
	const enum fence_word word = watermark_compare(self, t, which);
	e->met[which] = word == FENCE_GOOD;
	if (word == FENCE_FRESH || word == FENCE_GOOD)
		return;
	self->own.is_suspect = true;
	alert_raise_text(self->runtime, TOPIC_OWN_LOG, fence_sentence(word));
}

/* More cosignatures than in the high-water mark are no problem: older versions did not update
 * it. */
static void check_cosigned(struct ledger *self, struct txn *t)
{
	const struct watermarks *e = self->watermarks;
	if (!e->known[WATERMARK_COSIGNED] || cosigned_sum(t) >= e->last[WATERMARK_COSIGNED].size)
		return;
	self->own.is_suspect = true;
	alert_raise_text(self->runtime, TOPIC_OWN_LOG,
			 "the database is an old copy: it lacks the latest "
			 "signatures that this hub added to other logs. Nothing "
			 "is published or cosigned until the hub has compared its "
			 "data with that of its peers");
}

/* The size below which quarantine must not end. The high-water mark of another log does not count.
 * Neither does one that the store met at the start: its last signature may never have been sent, so
 * do not wait for peers because of it. */
static uint64_t size_of(const struct ledger *self, enum watermark_log which)
{
	const struct watermarks *e = self->watermarks;
	if (!e->known[which] || e->met[which]
	    || strcmp(e->last[which].origin, watermark_log_origin(self, which)))
		return 0;
	return e->last[which].size;
}

uint64_t watermark_own_size(const struct ledger *self)
{
	return size_of(self, WATERMARK_OWN);
}

uint64_t watermark_members_size(const struct ledger *self)
{
	return keys_member_signer(self->keys) ? size_of(self, WATERMARK_MEMBERS) : 0;
}

/* An authority that is the only member may have nobody to end its quarantine. */
static void report_alone(struct ledger *self)
{
	if (self->own.is_suspect && keys_member_signer(self->keys)
	    && registry_count(self->registry) == 1 && self->settings->peer_count == 0)
		alert_raise_text(
			self->runtime, TOPIC_OWN_LOG,
			"this node was alone in its member list at its start, so the list "
			"may be incomplete. If other members exist, the first that connects brings "
			"the full list. If this node has always been the "
			"only member, confirm it with trac recover "
			"--consent");
}

int watermark_check_store(struct ledger *self, bool is_founding, bool is_misnamed, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	self->own.is_suspect |= aside_doubt(t, aside_find(t, self->own.origin));
	self->own.is_suspect |= aside_doubt(t, self->own.number) || self->own.awaits_restore;
	if (self->own.awaits_restore)
		alert_raise_text(self->runtime, TOPIC_OWN_LOG,
				 "this node was restored. Nothing "
				 "is published until its peers have reported how "
				 "much of this node's log they hold");
	/* the log of that name belongs to another member */
	if (is_misnamed)
		self->own.is_suspect = true;
	else
		check_mark(self, t, WATERMARK_OWN);
	if (keys_member_signer(self->keys)
	    && (!is_founding || self->watermarks->known[WATERMARK_MEMBERS]))
		check_mark(self, t, WATERMARK_MEMBERS);
	if (keys_cosigner(self->keys))
		check_cosigned(self, t);
	txn_abort(t);
	report_alone(self);
	return watermark_update(self, f);
}

/* The marks of the standalone network would put the renamed log in quarantine. */
int watermark_remove(const struct ledger *self, struct fault *f)
{
	const int folder = watermark_folder_open(self->settings, f);
	int rc = folder < 0 ? -1 : 0;
	for (unsigned i = WATERMARK_OWN; rc == 0 && i <= WATERMARK_MEMBERS; i++) {
		if (unlinkat(folder, watermark_name[i], 0) < 0 && errno != ENOENT)
			rc = folder_fault(
				f, watermark_name[i],
				"cannot write the high-water mark (the file that records what this "
				"node has signed)");
	}
	if (rc == 0)
		rc = folder_sync(folder, "fence", f);
	if (folder >= 0)
		close(folder);
	return rc;
}

int watermark_check_standalone(struct ledger *self, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const struct fence *last = &self->watermarks->last[WATERMARK_OWN];
	const uint64_t held = log_size(t, self->own.number);
	/* the core ends this quarantine as soon as the entries in the holding log are back */
	self->own.is_suspect |= aside_doubt(t, aside_find(t, self->own.origin));
	txn_abort(t);
	if (self->watermarks->known[WATERMARK_OWN] && last->size > held) {
		fault_set(f, FAULT_ABSENT,
			  "this database is an older copy. Record the missing events again, or "
			  "restore a newer backup. Missing events: %llu",
			  (unsigned long long)(last->size - held));
		alert_incident(self->runtime, f);
	}
	/* A full disk must not prevent the start. The next signature writes the mark first. */
	if (watermark_renew(self, f) == 0 || (f->code == FAULT_FULL && !self->own.awaits_restore))
		return 0;
	return -1;
}
