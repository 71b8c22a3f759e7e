/* The fence files: read at the start, written before each signature. */
#include "daemon/record/fence.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/host/log.h"
#include "daemon/record/fence_file.h"
#include "daemon/record/fence_internal.h"
#include "store/files/folder.h"
#include "store/log/cosigned.h"

const char *const fence_name[FENCES] = { "head", "members", "cosigned" };

/* --- the file --- */

static int read_one(struct node *n, enum fence_log which, struct fault *f)
{
	struct fences *e = n->fences;
	char bytes[FENCE_BYTES_MAX + 1];
	int fd = openat(e->folder, fence_name[which], O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	long size;
	if (fd < 0 && errno == ENOENT)
		return 0;
	if (fd < 0)
		return folder_fault(f, fence_name[which],
			"cannot read the high-water mark (the file that records what this node has "
			"signed)");
	size = folder_read(fd, bytes, sizeof bytes, 0);
	close(fd);
	if (size < 0)
		return folder_fault(f, fence_name[which],
			"cannot read the high-water mark (the file that records what this node has "
			"signed)");
	if (fence_parse(&e->last[which], (struct span){ (uint8_t *)bytes, (size_t)size }, f)) {
		/* It had a content, so only peers can tell how much was signed, even if the store
		 * is empty. */
		n->doubt = true;
		fault_prefix(f, "cannot use the high-water mark file '%s', which records what this "
				"node has signed", fence_name[which]);
		node_alert(n, TOPIC_OWN_LOG, f);
		return 0;
	}
	e->known[which] = true;
	return 0;
}

/* --- what was signed --- */

uint32_t fence_log_number(const struct node *n, enum fence_log which)
{
	return which == FENCE_OWN ? n->own : n->members;
}

const char *fence_log_origin(const struct node *n, enum fence_log which)
{
	if (which == FENCE_COSIGNED)
		return signer_verifier(n->cosigner)->name;
	return which == FENCE_OWN ? n->origin : registry_verifier(n->registry)->name;
}

static void fence_of(const struct node *n, enum fence_log which, const struct checkpoint *c,
		     struct fence *out)
{
	*out = (struct fence){ .size = c->size, .root = c->root };
	snprintf(out->origin, sizeof out->origin, "%s", fence_log_origin(n, which));
	memcpy(out->store, store_uuid(n->store), FENCE_STORE_SIZE);
}

/* Sets out to the fence for the largest proved head. false: nothing was signed. */
static bool signed_now(struct node *n, struct txn *t, enum fence_log which, struct fence *out)
{
	struct checkpoint c = { 0 };

	/* this fence has a sum of sizes and no root */
	if (which == FENCE_COSIGNED)
		c.size = cosigned_sum(t);
	else
		head_get(t, fence_log_number(n, which), HEAD_PROVED, &c, NULL);
	if (c.size == 0)
		return false;
	fence_of(n, which, &c, out);
	return true;
}

static int told(struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 16];
	n->fences->failed = true;
	fence_folder(path, sizeof path, n->settings.home, n->settings.fence);
	fault_prefix(f, "cannot write the high-water mark in %s. That file records what this node "
			"has signed. Events are still recorded, but not published. Check the "
			"directory's permissions and free space",
		     path);
	return -1;
}

static int write_file(int folder, enum fence_log which, const struct fence *now, struct fault *f)
{
	struct buffer b;
	int rc = 0;
	buffer_init(&b, FENCE_BYTES_MAX);
	fence_write(now, &b);
	if (b.failed)
		rc = fault_set(f, FAULT_FULL, "not enough memory to write the high-water mark (the "
					      "file that records what this node has signed)");
	else if (folder_put(folder, fence_name[which], (struct span){ b.data, b.used }) < 0)
		rc = folder_fault(f, fence_name[which],
			"cannot write the high-water mark (the file that records what this node "
			"has signed)");
	buffer_clear(&b);
	return rc;
}

static int write_one(struct node *n, enum fence_log which, const struct fence *now, struct fault *f)
{
	struct fences *e = n->fences;
	if (write_file(e->folder, which, now, f) < 0)
		return told(n, f);
	if (e->failed)
		node_can_write(n);
	e->failed = false;
	e->last[which] = *now;
	e->known[which] = true;
	return 0;
}

static int keep_one(struct node *n, struct txn *t, enum fence_log which, bool always,
		    struct fault *f)
{
	const struct fences *e = n->fences;
	struct fence now;
	if (!signed_now(n, t, which, &now))
		return 0;
	if (!always && e->known[which] && !strcmp(now.origin, e->last[which].origin) &&
	    now.size <= e->last[which].size)
		return 0;
	return write_one(n, which, &now, f);
}

static int keep(struct node *n, bool always, struct fault *f)
{
	struct txn *t = txn_begin(n->store, false, f);
	int rc;
	if (!t)
		return -1;
	rc = keep_one(n, t, FENCE_OWN, always, f);
	if (rc == 0 && n->member_signer)
		rc = keep_one(n, t, FENCE_MEMBERS, always, f);
	if (rc == 0 && n->cosigner && (always || n->cosigned != n->fences->cosigned)) {
		rc = keep_one(n, t, FENCE_COSIGNED, always, f);
		if (rc == 0)
			n->fences->cosigned = n->cosigned;
	}
	txn_abort(t);
	return rc;
}

int fence_sign(struct node *n, const struct checkpoint *c, struct fault *f)
{
	struct fence now;
	fence_of(n, FENCE_OWN, c, &now);
	return write_one(n, FENCE_OWN, &now, f);
}

int fence_try(struct node *n, struct fault *f)
{
	struct txn *t = n->doubt ? NULL : txn_begin(n->store, false, f);
	int rc;
	if (!t)
		return n->doubt ? 0 : -1;
	rc = keep_one(n, t, FENCE_MEMBERS, true, f);
	txn_abort(t);
	return rc;
}

int fence_keep(struct node *n, struct fault *f)
{
	/* In quarantine nothing new is signed; heads that return from peers were fenced before. */
	return n->doubt ? 0 : keep(n, false, f);
}

static void restored_path(const struct node *n, char *out, size_t room)
{
	snprintf(out, room, "%s/restored", n->settings.home);
}

bool fence_is_restored(const struct node *n)
{
	char path[sizeof n->settings.home + 16];
	restored_path(n, path, sizeof path);
	return access(path, F_OK) == 0;
}

/* Warns a hub whose store was an old copy. Its cosignatures for logs of the network have returned
 * from peers; those for other logs are lost. */
static int tell_forgotten(struct node *n, struct fault *f)
{
	const struct fences *e = n->fences;
	struct txn *t;
	if (!n->cosigner || !e->known[FENCE_COSIGNED] || n->settings.witness_log_count == 0)
		return 0;
	t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	if (cosigned_sum(t) < e->last[FENCE_COSIGNED].size)
		node_tell_text(n, "this hub was restored from an old copy, so it no longer knows "
				  "what it last cosigned for the logs in the setting witness_log. "
				  "It could now cosign two conflicting versions of the same log. "
				  "Remove those logs from tracd.conf, or have the hub admitted "
				  "again with new keys");
	txn_abort(t);
	return 0;
}

int fence_renew(struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 16];
	if (tell_forgotten(n, f) < 0)
		return -1;
	if (keep(n, true, f) < 0)
		return -1;
	restored_path(n, path, sizeof path);
	if (n->restored && unlink(path) < 0 && errno != ENOENT)
		return folder_fault(f, path, "cannot remove this file");
	n->restored = false;
	return 0;
}

/* --- start --- */

static bool is_new(struct node *n, struct txn *t)
{
	return !n->restored && !log_find(t, n->settings.authority.name) && !log_find(t, n->origin);
}

int fence_begin(struct node *n, struct fault *f)
{
	struct fence none = { .size = 0 };
	struct txn *t;
	int folder, rc = 0;
	bool begins;
	if (!n->member_signer)
		return 0;
	t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	begins = is_new(n, t);
	txn_abort(t);
	folder = begins ? fence_folder_open(&n->settings, f) : -1;
	if (folder < 0)
		return begins ? -1 : 0;
	snprintf(none.origin, sizeof none.origin, "%s", n->settings.authority.name);
	memcpy(none.store, store_uuid(n->store), FENCE_STORE_SIZE);
	hash_bytes("", 0, &none.root);
	if (faccessat(folder, fence_name[FENCE_MEMBERS], F_OK, AT_SYMLINK_NOFOLLOW) < 0 &&
	    errno == ENOENT)
		rc = write_file(folder, FENCE_MEMBERS, &none, f);
	close(folder);
	return rc;
}

bool fence_may_know_members(const struct node *n)
{
	return fence_may_know(&n->settings, fence_name[FENCE_MEMBERS],
			      fence_log_origin(n, FENCE_MEMBERS));
}

int fence_open(struct node *n, struct fault *f)
{
	struct fences *e = calloc(1, sizeof *e);
	if (!e)
		return fault_set(f, FAULT_FULL, "not enough memory to write the high-water mark "
						"(the file that records what this node has "
						"signed)");
	n->fences = e;
	e->cosigned = UINT64_MAX;   /* not counted yet */
	e->folder = fence_folder_open(&n->settings, f);
	if (e->folder < 0)
		return -1;
	if (read_one(n, FENCE_OWN, f) < 0)
		return -1;
	if (n->member_signer && read_one(n, FENCE_MEMBERS, f) < 0)
		return -1;
	return n->cosigner ? read_one(n, FENCE_COSIGNED, f) : 0;
}

void fence_close(struct node *n)
{
	if (n->fences && n->fences->folder >= 0)
		close(n->fences->folder);
	free(n->fences);
	n->fences = NULL;
}
