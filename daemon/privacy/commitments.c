/*
 * Pseudonyms for beneficiaries. A person is represented by a random token, which the workshop keeps
 * in its own papers. An event contains half of HMAC-SHA-256(key, token) with a key of its own, so
 * that nobody can tell whether two events concern the same person, and a mark that only this home
 * can make (daemon/keys/keys.c). The keys are in HOME/private, one file for each token, and
 * nowhere else: the store would keep old bytes in freed pages and in backups. Without its key a
 * commitment is random noise.
 *
 * A second file, the receipt, lets a retry of the token's first event get the same token.
 *
 * Forgetting a person overwrites and removes both files. Flash storage and snapshots may
 * keep the old bytes until they are reused, so the folder belongs on an encrypted disk.
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/common/random.h"
#include "daemon/privacy/internal.h"
#include "proto/note/secret.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"

#define FOLDER "private"
/* A key on disk: the id of its event, then the key. Records are only appended. Rewriting the file
 * would leave the old copy on the disk. */
#define RECORD_SIZE (EVENT_ID_SIZE + HMAC_KEY_SIZE)
#define FILE_NAME_SIZE (2 * HASH_SIZE + 1)
#define RECEIPT_NAME_SIZE (2 * EVENT_ID_SIZE + 1)

static_assert(COMMITMENT_SIZE == HMAC_SIZE, "HMAC-SHA-256");

struct commitments {
	int folder;
	long tokens; /* number of files; -1: not counted yet */
};

int commitments_create(struct privacy *self, struct fault *f)
{
	struct commitments *c = calloc(1, sizeof *c);
	self->commitments = c;
	c->tokens = -1;
	c->folder = folder_open(self->settings->home, FOLDER, f);
	return c->folder < 0 ? -1 : 0;
}

void commitments_destroy(struct privacy *self)
{
	struct commitments *c = self->commitments;
	if (!c)
		return;
	if (c->folder >= 0)
		close(c->folder);
	free(c);
	self->commitments = NULL;
}

/* The name of the file of a token is a hash, so that the disk does not reveal the token. */
static void file_name(const uint8_t token[TOKEN_SIZE], char out[FILE_NAME_SIZE])
{
	static const char domain[] = "tracd beneficiary token\n";
	uint8_t text[sizeof domain - 1 + TOKEN_SIZE];
	struct hash h;
	memcpy(text, domain, sizeof domain - 1);
	memcpy(text + sizeof domain - 1, token, TOKEN_SIZE);
	hash_bytes(text, sizeof text, &h);
	secret_wipe(text, sizeof text);
	hex_write(out, h.b, HASH_SIZE);
}

/* --- receipts --- */

/* A receipt has the token that was created for an event, so that a retry gets it again. The name of
 * the file and the mask of its content both derive from the event's id and the node's hash key. */
struct receipt {
	char name[RECEIPT_NAME_SIZE];
	uint8_t mask[TOKEN_SIZE];
};

static void receipt_locate(const struct privacy *self, const uint8_t event[EVENT_ID_SIZE],
			   struct receipt *out)
{
	uint8_t hash[HMAC_SIZE];
	keys_hash(self->keys, 'b', event, hash);
	hex_write(out->name, hash, EVENT_ID_SIZE);
	memcpy(out->mask, hash + EVENT_ID_SIZE, TOKEN_SIZE);
}

static void receipt_mask(const struct receipt *r, const uint8_t *in, uint8_t out[TOKEN_SIZE])
{
	for (unsigned i = 0; i < TOKEN_SIZE; i++)
		out[i] = in[i] ^ r->mask[i];
}

static int receipt_write(const struct privacy *self, const uint8_t event[EVENT_ID_SIZE],
			 const uint8_t token[TOKEN_SIZE], struct fault *f)
{
	struct receipt r;
	uint8_t masked[TOKEN_SIZE];
	receipt_locate(self, event, &r);
	receipt_mask(&r, token, masked);
	if (folder_put(self->commitments->folder, r.name, (struct span){ masked, TOKEN_SIZE }) == 0)
		return 0;
	return folder_fault(f, FOLDER, "cannot write the key file for a beneficiary's pseudonym");
}

/* Returns the open receipt of an event and writes its token, or returns -1 with errno. */
static int receipt_open(const struct privacy *self, const struct receipt *r,
			uint8_t token[TOKEN_SIZE])
{
	uint8_t masked[TOKEN_SIZE] = { 0 };
	const int fd = openat(self->commitments->folder, r->name, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	if (fd >= 0 && folder_read(fd, masked, TOKEN_SIZE, 0) < 0) {
		const int error = errno;
		close(fd);
		errno = error;
		return -1;
	}
	receipt_mask(r, masked, token);
	return fd;
}

/* Overwrites and removes the receipt of an event, if it has this token. Returns -1 with errno. */
static int receipt_erase(const struct privacy *self, const uint8_t event[EVENT_ID_SIZE],
			 const uint8_t token[TOKEN_SIZE])
{
	static const uint8_t zeros[TOKEN_SIZE];
	uint8_t stored[TOKEN_SIZE];
	struct receipt r;
	receipt_locate(self, event, &r);
	const int fd = receipt_open(self, &r, stored);
	if (fd < 0)
		return errno == ENOENT ? 0 : -1;
	const bool has_failed = !memcmp(stored, token, TOKEN_SIZE)
				&& (folder_write(fd, (struct span){ zeros, TOKEN_SIZE }, 0) < 0
				    || fsync(fd) < 0
				    || unlinkat(self->commitments->folder, r.name, 0) < 0);
	close(fd);
	return has_failed ? -1 : 0;
}

/* --- the file of a token --- */

struct key_file {
	int fd;
	unsigned count;
	uint8_t record[TOKEN_KEYS_MAX * RECORD_SIZE];
};

static void key_file_close(struct key_file *k)
{
	if (k->fd >= 0)
		close(k->fd);
	secret_wipe(k->record, sizeof k->record);
}

/* Overwrites the keys with zeros, then removes the file. */
static int key_file_erase(const struct privacy *self, const uint8_t token[TOKEN_SIZE],
			  struct key_file *k, struct fault *f)
{
	char name[FILE_NAME_SIZE];
	struct stat st;
	/* The first key is that of the event for which the token was created. */
	const int rc = k->count ? receipt_erase(self, k->record, token) : 0;
	file_name(token, name);
	secret_wipe(k->record, sizeof k->record);
	if (rc < 0 || fstat(k->fd, &st) < 0 || st.st_size > (off_t)sizeof k->record
	    || folder_write(k->fd, (struct span){ k->record, (size_t)st.st_size }, 0) < 0
	    || fsync(k->fd) < 0 || unlinkat(self->commitments->folder, name, 0) < 0)
		return folder_fault(f, FOLDER,
				    "cannot erase the key file that links a beneficiary "
				    "to their events");
	if (self->commitments->tokens > 0)
		self->commitments->tokens--;
	return folder_sync(self->commitments->folder, FOLDER, f);
}

/* True if the node stopped during key_file_erase(). Real keys are never all zeros. */
static bool is_half_erased(const struct key_file *k)
{
	static const uint8_t zeros[HMAC_KEY_SIZE];
	for (unsigned i = 0; i < k->count; i++) {
		if (!memcmp(k->record + (size_t)i * RECORD_SIZE + EVENT_ID_SIZE, zeros,
			    sizeof zeros))
			return true;
	}
	return false;
}

static int unknown_token(struct fault *f)
{
	return fault_set(f, FAULT_ABSENT,
			 "this beneficiary token (the code that stands for a "
			 "person who receives devices) is unknown here, or was "
			 "deleted with trac privacy forget. To create a token, use "
			 "beneficiary=new");
}

/* Opens the file of a token. A record cut by a crash is ignored, because its commitment was never
 * given out. */
static int key_file_open(const struct privacy *self, const uint8_t token[TOKEN_SIZE],
			 struct key_file *k, struct fault *f)
{
	char name[FILE_NAME_SIZE];
	long got;
	*k = (struct key_file){ .count = 0 };
	file_name(token, name);
	k->fd = openat(self->commitments->folder, name, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	if (k->fd < 0 && errno == ENOENT)
		return unknown_token(f);
	got = k->fd < 0 ? -1 : folder_read(k->fd, k->record, sizeof k->record, 0);
	if (got < 0) {
		folder_fault(f, FOLDER,
			     "cannot read the key file that links a beneficiary to "
			     "their events");
		key_file_close(k);
		return -1;
	}
	k->count = (unsigned)got / RECORD_SIZE;
	if (!is_half_erased(k))
		return 0;
	if (key_file_erase(self, token, k, f) == 0)
		unknown_token(f);
	key_file_close(k);
	return -1;
}

/* Keys that begin so make commitments with a mark of this home. Those of the first releases are
 * random from the first byte on, and make commitments without one. */
static const uint8_t marking[4];

static void key_tie(const struct privacy *self, const struct key_file *k, unsigned i,
		    const uint8_t token[TOKEN_SIZE], struct tied *out)
{
	const uint8_t *at = k->record + (size_t)i * RECORD_SIZE, *key = at + EVENT_ID_SIZE;
	memcpy(out->event, at, EVENT_ID_SIZE);
	secret_hmac(key, token, TOKEN_SIZE, out->commitment);
	if (!memcmp(key, marking, sizeof marking))
		keys_mark_commitment(self->keys, out->commitment,
				     out->commitment + COMMITMENT_HALF);
}

/* --- creating a token --- */

static int count_file(void *ctx, const char *name)
{
	*(long *)ctx += strlen(name) == FILE_NAME_SIZE - 1;
	return 0;
}

static int check_room(struct commitments *c, struct fault *f)
{
	if (c->tokens < 0) {
		long count = 0;

		if (folder_each(c->folder, count_file, &count) < 0)
			return folder_fault(f, FOLDER, "cannot read this directory");
		c->tokens = count;
	}
	if (c->tokens < TOKENS_MAX)
		return 0;
	return fault_set(
		f, FAULT_LIMIT,
		"this node has %d beneficiaries, which is the limit. "
		"Remove those whose retention period has ended with trac privacy forget TOKEN",
		TOKENS_MAX);
}

int commitments_draw(struct privacy *self, uint8_t token[TOKEN_SIZE], struct fault *f)
{
	struct commitments *c = self->commitments;
	char name[FILE_NAME_SIZE];
	int fd;
	if (check_room(c, f) < 0)
		return -1;
	random_bytes(token, TOKEN_SIZE);
	file_name(token, name);
	fd = openat(c->folder, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return folder_fault(f, FOLDER,
				    "cannot create the file for a new beneficiary token "
				    "(a person's pseudonym)");
	close(fd);
	c->tokens++;
	return folder_sync(c->folder, FOLDER, f);
}

/* --- keys --- */

static int append_key(struct key_file *k, const uint8_t event[EVENT_ID_SIZE], struct fault *f)
{
	const size_t offset = (size_t)k->count * RECORD_SIZE;
	uint8_t *at = k->record + offset;
	if (k->count == TOKEN_KEYS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "this beneficiary token already has %d events, "
				 "which is the limit for one person. Use beneficiary=new to create "
				 "another",
				 TOKEN_KEYS_MAX);
	memcpy(at, event, EVENT_ID_SIZE);
	random_bytes(at + EVENT_ID_SIZE, HMAC_KEY_SIZE);
	memcpy(at + EVENT_ID_SIZE, marking, sizeof marking);
	if (folder_write(k->fd, (struct span){ at, RECORD_SIZE }, offset) < 0 || fsync(k->fd) < 0)
		return folder_fault(f, FOLDER,
				    "cannot write the key file for a beneficiary's "
				    "pseudonym");
	k->count++;
	return 0;
}

int commitments_make(struct privacy *self, const uint8_t token[TOKEN_SIZE], struct tied *t,
		     struct fault *f)
{
	static const uint8_t none[EVENT_ID_SIZE];
	struct key_file k;
	unsigned i = 0;
	int rc = 0;
	if (key_file_open(self, token, &k, f) < 0)
		return -1;
	while (i < k.count && memcmp(k.record + (size_t)i * RECORD_SIZE, t->event, EVENT_ID_SIZE))
		i++;
	/* events without an id are always different */
	if (i == k.count || !memcmp(t->event, none, EVENT_ID_SIZE)) {
		i = k.count;
		rc = append_key(&k, t->event, f);
	}
	if (rc == 0)
		key_tie(self, &k, i, token, t);
	key_file_close(&k);
	return rc;
}

int commitments_list(const struct privacy *self, const uint8_t token[TOKEN_SIZE], struct tied *out,
		     unsigned room, struct fault *f)
{
	struct key_file k;
	if (key_file_open(self, token, &k, f) < 0)
		return -1;
	for (unsigned i = 0; i < k.count && i < room; i++)
		key_tie(self, &k, i, token, &out[i]);
	key_file_close(&k);
	return (int)k.count;
}

int commitments_forget(struct privacy *self, const uint8_t token[TOKEN_SIZE], struct fault *f)
{
	struct key_file k;
	int rc;
	if (key_file_open(self, token, &k, f) < 0)
		return -1;
	rc = key_file_erase(self, token, &k, f);
	key_file_close(&k);
	return rc < 0 ? -1 : (int)k.count;
}

/* --- answers to trac; tokens are not logged --- */

static int read_token(bool given, const ProtobufCBinaryData *bytes, uint8_t token[TOKEN_SIZE],
		      struct fault *f)
{
	if (!given || bytes->len != TOKEN_SIZE)
		return fault_set(f, FAULT_INPUT,
				 "invalid beneficiary token: give all 32 "
				 "hexadecimal digits, as trac printed them");
	memcpy(token, bytes->data, TOKEN_SIZE);
	return 0;
}

static void answer_list(struct privacy *self, const uint8_t token[TOKEN_SIZE], struct buffer *b)
{
	Trac__CommitReply body = TRAC__COMMIT_REPLY__INIT;
	ProtobufCBinaryData event[TOKEN_KEYS_MAX], commitment[TOKEN_KEYS_MAX];
	char place[TOKEN_KEYS_MAX][REFERENCE_MAX], *reference[TOKEN_KEYS_MAX];
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	const unsigned epoch = m ? m->epoch : 1;
	struct tied tied[TOKEN_KEYS_MAX];
	struct fault f = { 0 };
	int count = commitments_list(self, token, tied, TOKEN_KEYS_MAX, &f);
	struct txn *t = count < 0 ? NULL : txn_begin(self->store, false, &f);
	if (!t) {
		reply_refusal(&f, b);
		return;
	}
	for (int i = 0; i < count; i++) {
		uint64_t index;

		place[i][0] = '\0';
		if (record_find_event(self->record, t, tied[i].event, &index))
			member_reference(self->settings->member, epoch, index, place[i]);
		reference[i] = place[i];
		event[i] = (ProtobufCBinaryData){ EVENT_ID_SIZE, tied[i].event };
		commitment[i] = (ProtobufCBinaryData){ COMMITMENT_SIZE, tied[i].commitment };
	}
	txn_abort(t);
	body.n_reference = body.n_event = body.n_tied = (size_t)count;
	body.reference = reference;
	body.event = event;
	body.tied = commitment;
	reply_body(TRAC__REPLY__BODY_COMMIT, &body, b);
}

/* Fails if the event is recorded, because a new token would not be the one that it was given. */
static int check_unrecorded(struct privacy *self, const uint8_t event[EVENT_ID_SIZE],
			    struct fault *f)
{
	uint64_t index;
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const bool is_recorded = record_find_event(self->record, t, event, &index);
	txn_abort(t);
	return is_recorded ? unknown_token(f) : 0;
}

/* Makes a commitment with the token that was created for this event, or else with a new one. */
static int commit_new(struct privacy *self, uint8_t token[TOKEN_SIZE], struct tied *t,
		      struct fault *f)
{
	struct receipt r;
	receipt_locate(self, t->event, &r);
	const int fd = receipt_open(self, &r, token);
	if (fd < 0 && errno != ENOENT)
		return folder_fault(f, FOLDER,
				    "cannot read the key file that links a beneficiary "
				    "to their events");
	if (fd >= 0) {
		close(fd);
		const int rc = commitments_make(self, token, t, f);
		if (rc == 0 || f->code != FAULT_ABSENT)
			return rc;
	}
	if (check_unrecorded(self, t->event, f) < 0 || commitments_draw(self, token, f) < 0
	    || commitments_make(self, token, t, f) < 0)
		return -1;
	return receipt_write(self, t->event, token, f);
}

void privacy_answer_commit(struct privacy *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__CommitRequest *q = request->commit;
	Trac__CommitReply body = TRAC__COMMIT_REPLY__INIT;
	uint8_t token[TOKEN_SIZE];
	struct fault f = { 0 };
	struct tied t = { 0 };
	int rc = 0;
	if (q->has_token || q->list)
		rc = read_token(q->has_token, &q->token, token, &f);
	if (rc == 0 && q->list) {
		answer_list(self, token, b);
		return;
	}
	if (rc == 0 && q->has_event && q->event.len != EVENT_ID_SIZE)
		rc = fault_set(&f, FAULT_INPUT,
			       "invalid request for a beneficiary code: an event "
			       "id must have %d bytes",
			       EVENT_ID_SIZE);
	if (rc == 0 && q->has_event)
		memcpy(t.event, q->event.data, EVENT_ID_SIZE);
	if (rc == 0 && !q->has_token && !q->has_event)
		rc = commitments_draw(self, token, &f);
	if (rc == 0)
		rc = q->has_token || !q->has_event ? commitments_make(self, token, &t, &f)
						   : commit_new(self, token, &t, &f);
	if (rc < 0) {
		reply_refusal(&f, b);
		return;
	}
	body.has_token = body.has_commitment = true;
	body.token = (ProtobufCBinaryData){ TOKEN_SIZE, token };
	body.commitment = (ProtobufCBinaryData){ COMMITMENT_SIZE, t.commitment };
	reply_body(TRAC__REPLY__BODY_COMMIT, &body, b);
}

/* Has what the list of recipients says of these events go. */
static int let_go(struct privacy *self, const uint8_t token[TOKEN_SIZE], struct fault *f)
{
	struct tied tied[TOKEN_KEYS_MAX];
	const int count = commitments_list(self, token, tied, TOKEN_KEYS_MAX, f);
	int rc = count < 0 ? -1 : 0;
	for (int i = 0; rc == 0 && i < count; i++)
		rc = recipients_forget(self->privatedb, tied[i].event, f);
	if (privatedb_commit(self->privatedb, rc, f) < 0)
		return -1;
	replay_reconcile(self);
	return 0;
}

void privacy_answer_forget(struct privacy *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__ForgetRequest *q = request->forget;
	Trac__ForgetReply body = TRAC__FORGET_REPLY__INIT;
	uint8_t token[TOKEN_SIZE];
	struct fault f = { 0 };
	int destroyed = -1;
	if (read_token(q->has_token, &q->token, token, &f) == 0 && let_go(self, token, &f) == 0)
		destroyed = commitments_forget(self, token, &f);
	if (destroyed < 0) {
		reply_refusal(&f, b);
		return;
	}
	body.has_destroyed = true;
	body.destroyed = (uint32_t)destroyed;
	reply_body(TRAC__REPLY__BODY_FORGET, &body, b);
}
