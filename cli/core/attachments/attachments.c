/* Transfers attachments to and from tracd, in pieces. */
#include "cli/core/attachments/attachments.h"

#include <assert.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/files.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"

static_assert(ATTACH_HASH_SIZE == HASH_SIZE, "SHA-256");

static int send_request(struct client *c, Trac__AttachRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_ATTACH;
	request.attach = q;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_DONE, f);
	unpack_free(r);
	return r ? 0 : -1;
}

static int send_piece(struct client *c, const struct hash *h, struct span file, size_t offset,
		      struct fault *f)
{
	Trac__AttachRequest piece = TRAC__ATTACH_REQUEST__INIT;
	const size_t left = file.size - offset;
	piece.has_sha256 = piece.has_size_bytes = piece.has_offset = piece.has_piece = true;
	piece.sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)h->b };
	piece.size_bytes = file.size;
	piece.offset = offset;
	piece.piece.len = left < ATTACH_PIECE_MAX ? left : ATTACH_PIECE_MAX;
	piece.piece.data = (uint8_t *)file.data + offset;
	return send_request(c, &piece, f);
}

static int send_pieces(struct client *c, const struct hash *h, struct span file, struct fault *f)
{
	for (size_t at = 0; at < file.size; at += ATTACH_PIECE_MAX) {
		if (send_piece(c, h, file, at, f) < 0)
			return -1;
	}
	return 0;
}

int attach_bytes(struct client *c, const char *name, struct span bytes,
		 uint8_t sha256[ATTACH_HASH_SIZE], struct fault *f)
{
	struct hash h;
	if (!bytes.size)
		return fault_set(f, FAULT_INPUT, "cannot attach %s: the file is empty", name);
	hash_bytes(bytes.data, bytes.size, &h);
	unsigned repeated;
	int rc;
	memcpy(sha256, h.b, HASH_SIZE);
	if (!c)
		return 0;
	/* A restarted tracd has lost the earlier pieces, so all are sent again. */
	do {
		repeated = c->repeated;
		rc = send_pieces(c, &h, bytes, f);
	} while (rc < 0 && c->fd >= 0 && c->repeated > repeated);
	return rc < 0 ? fault_prefix(f, "%s", name) : 0;
}

int attach_many(struct client *c, const struct span *file, unsigned count, struct fault *f)
{
	Trac__AttachRequest all = TRAC__ATTACH_REQUEST__INIT;
	ProtobufCBinaryData whole[ATTACH_FILES_MAX];
	assert(count <= ATTACH_FILES_MAX);
	for (unsigned i = 0; i < count; i++)
		whole[i] = (ProtobufCBinaryData){ file[i].size, (uint8_t *)file[i].data };
	all.n_whole = count;
	all.whole = whole;
	return send_request(c, &all, f);
}

int attach_file(struct client *c, const char *path, uint8_t sha256[ATTACH_HASH_SIZE],
		uint64_t *size, struct fault *f)
{
	struct buffer bytes;
	buffer_init(&bytes, ATTACHMENT_BYTES_MAX);
	int rc = file_read(path, &bytes, f);
	if (rc == 0)
		rc = attach_bytes(c, path, (struct span){ bytes.data, bytes.used }, sha256, f);
	*size = bytes.used;
	buffer_clear(&bytes);
	return rc;
}

const char *attach_media_type(const char *path)
{
	static const char *const type[][2] = {
		{ ".pdf", "application/pdf" }, { ".json", "application/json" },
		{ ".xml", "application/xml" }, { ".txt", "text/plain" },
		{ ".log", "text/plain" },      { ".csv", "text/csv" },
		{ ".png", "image/png" },       { ".jpg", "image/jpeg" },
		{ ".jpeg", "image/jpeg" },     { ".zip", "application/zip" },
	};
	const char *ending = strrchr(path, '.');
	for (size_t i = 0; ending && i < sizeof type / sizeof *type; i++) {
		if (!strcasecmp(ending, type[i][0]))
			return type[i][1];
	}
	return NULL;
}

void attach_write_citation(const uint8_t sha256[ATTACH_HASH_SIZE], uint64_t size, const char *path,
			   char out[ATTACH_CITATION_SIZE])
{
	char hex[2 * HASH_SIZE + 1];
	const char *type = attach_media_type(path);
	hex_write(hex, sha256, HASH_SIZE);
	snprintf(out, ATTACH_CITATION_SIZE, "%s:%llu%s%s", hex, (unsigned long long)size,
		 type ? ":" : "", type ? type : "");
}

/* Whether the value is a hash (HEX, HEX:SIZE or HEX:SIZE:TYPE) rather than a path. */
static bool is_hash(const char *value)
{
	const size_t digits = strspn(value, "0123456789abcdefABCDEF");
	return digits == (size_t)2 * HASH_SIZE && (value[digits] == '\0' || value[digits] == ':');
}

int attach_fields(struct client *c, struct fields *l, struct fault *f)
{
	int files = 0;
	for (unsigned i = 0; i < l->count; i++) {
		char text[ATTACH_CITATION_SIZE];
		uint8_t sha256[HASH_SIZE];
		uint64_t size;
		char *path = l->at[i].value;
		if (strcmp(l->at[i].name, "attachment") != 0 || is_hash(path))
			continue;
		if (attach_file(c, path, sha256, &size, f) < 0)
			return fault_prefix(f, "attachment");
		attach_write_citation(sha256, size, path, text);
		char *copy = strdup(text);
		free(path);
		l->at[i].value = copy;
		files++;
	}
	return files;
}

static int read_piece(struct client *c, const struct hash *h, struct buffer *out, uint64_t *size,
		      struct fault *f)
{
	Trac__ReadRequest q = TRAC__READ_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_sha256 = q.has_offset = true;
	q.sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)h->b };
	q.offset = out->used;
	request.body_case = TRAC__REQUEST__BODY_READ;
	request.read = &q;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_READ, f);
	int rc = 0;
	if (!r)
		return -1;
	*size = r->read->size_bytes;
	write_bytes(out, r->read->piece.data, r->read->piece.len);
	if (out->failed || (r->read->piece.len == 0 && out->used < *size))
		rc = fault_set(f, FAULT_PROTOCOL,
			       "the file that tracd sent does not have the size "
			       "that it announced");
	unpack_free(r);
	return rc;
}

int attach_read(struct client *c, const uint8_t sha256[ATTACH_HASH_SIZE], struct buffer *out,
		struct fault *f)
{
	struct hash h, got;
	uint64_t size = 1;
	memcpy(h.b, sha256, HASH_SIZE);
	while (out->used < size) {
		if (read_piece(c, &h, out, &size, f) < 0)
			return -1;
	}
	hash_bytes(out->data, out->used, &got);
	if (hash_equal(&got, &h))
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "the stored file no longer matches its SHA-256: it was "
			 "changed or damaged in the data directory");
}

Trac__Reply *attach_share(const char *home, Trac__ShareRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_SHARE;
	request.share = q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_FETCH, f);
}

int attach_readers(const char *home, const uint8_t sha256[ATTACH_HASH_SIZE],
		   void (*visit)(void *ctx, const char *member), void *ctx, struct fault *f)
{
	Trac__ShareRequest q = TRAC__SHARE_REQUEST__INIT;
	q.has_sha256 = true;
	q.sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)sha256 };
	Trac__Reply *r = attach_share(home, &q, f);
	int rc = r ? 0 : -1;
	if (r && !r->fetch->held)
		rc = fault_set(f, FAULT_ABSENT,
			       "this node does not have that file. To list its "
			       "files, run trac attach --list");
	for (size_t i = 0; rc == 0 && i < r->fetch->n_reader; i++)
		visit(ctx, r->fetch->reader[i]);
	unpack_free(r);
	return rc;
}

int attach_delete(struct client *c, const uint8_t sha256[ATTACH_HASH_SIZE], struct fault *f)
{
	Trac__ShareRequest q = TRAC__SHARE_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_sha256 = q.has_remove = q.remove = true;
	q.sha256 = (ProtobufCBinaryData){ HASH_SIZE, (uint8_t *)sha256 };
	request.body_case = TRAC__REQUEST__BODY_SHARE;
	request.share = &q;
	Trac__Reply *r = client_answer(c, &request, TRAC__REPLY__BODY_FETCH, f);
	const int rc = r ? 0 : -1;
	unpack_free(r);
	return rc;
}

int attach_each(const char *home, void (*visit)(void *ctx, const Trac__HeldFile *file), void *ctx,
		struct fault *f)
{
	Trac__ShareRequest q = TRAC__SHARE_REQUEST__INIT;
	uint8_t after[HASH_SIZE];
	bool more = true;
	while (more) {
		Trac__Reply *r = attach_share(home, &q, f);
		if (!r)
			return -1;
		const Trac__FetchReply *a = r->fetch;
		for (size_t i = 0; i < a->n_file; i++) {
			if (a->file[i]->sha256.len == HASH_SIZE)
				visit(ctx, a->file[i]);
		}
		more = a->more && a->n_file > 0 && a->file[a->n_file - 1]->sha256.len == HASH_SIZE;
		if (more)
			memcpy(after, a->file[a->n_file - 1]->sha256.data, HASH_SIZE);
		q.has_after = true;
		q.after = (ProtobufCBinaryData){ HASH_SIZE, after };
		unpack_free(r);
	}
	return 0;
}
