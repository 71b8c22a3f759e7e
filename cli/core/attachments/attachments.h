/*
 * An attachment is a file that an event cites by its SHA-256, such as the report of a wipe.
 *
 * tracd stores the file outside the log, so it can be deleted, and sends it only to the members
 * with which it is shared. This module checks the hash of every file that it reads.
 */
#ifndef TRAC_CLI_ATTACHMENTS_H
#define TRAC_CLI_ATTACHMENTS_H

#include "cli/core/client/client.h"
#include "cli/core/fields/fields.h"

#define ATTACH_HASH_SIZE 32

/* Stores the file in tracd; on return of 0 it is complete and on disk. Storing it again is
 * harmless. Sets sha256 and size. The client is closed if tracd did not answer. */
int attach_file(struct client *c, const char *path, uint8_t sha256[ATTACH_HASH_SIZE],
		uint64_t *size, struct fault *f);

/* Like attach_file(), from memory; name is used in errors. */
int attach_bytes(struct client *c, const char *name, struct span bytes,
		 uint8_t sha256[ATTACH_HASH_SIZE], struct fault *f);

/* Stores at most ATTACH_FILES_MAX files of at most ATTACH_PIECE_MAX bytes each, much faster than
 * one by one. On return of 0 all are on disk; else some may be. */
int attach_many(struct client *c, const struct span *file, unsigned count, struct fault *f);

/* Appends the stored file to out, which must be empty; out->max limits its size. */
int attach_read(struct client *c, const uint8_t sha256[ATTACH_HASH_SIZE], struct buffer *out,
		struct fault *f);

/* Calls visit() for each stored file. */
int attach_each(const char *home, void (*visit)(void *ctx, const Trac__HeldFile *file), void *ctx,
		struct fault *f);

/* Calls visit() for each member that may ask for the file. FAULT_ABSENT: it is not here. */
int attach_readers(const char *home, const uint8_t sha256[ATTACH_HASH_SIZE],
		   void (*visit)(void *ctx, const char *member), void *ctx, struct fault *f);

/* Deletes the stored file permanently. */
int attach_delete(struct client *c, const uint8_t sha256[ATTACH_HASH_SIZE], struct fault *f);

/* The media type by the extension of the path ("application/pdf"), or NULL. */
const char *attach_media_type(const char *path);

/* Writes HEX:SIZE[:TYPE], the value by which an event cites a file. */
#define ATTACH_CITATION_SIZE (2 * ATTACH_HASH_SIZE + 80)
void attach_write_citation(const uint8_t sha256[ATTACH_HASH_SIZE], uint64_t size, const char *path,
			   char out[ATTACH_CITATION_SIZE]);

/* Stores the file of each attachment=PATH and replaces the value by HEX:SIZE[:TYPE]. A value
 * that is already a hash stays. Returns the number of files. If c is NULL, they are only read. */
int attach_fields(struct client *c, struct fields *l, struct fault *f);

/* Changes or lists the members that may read a file. Free the reply with unpack_free(). */
Trac__Reply *attach_share(const char *home, Trac__ShareRequest *q, struct fault *f);

#endif
