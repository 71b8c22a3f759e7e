/* Attachments: files that events cite by hash, written to and read from tracd's store. */
#ifndef TRAC_DEVICE_ATTACH_H
#define TRAC_DEVICE_ATTACH_H

#include "cli/home/client.h"
#include "cli/output/fields.h"
#include "cli/verb.h"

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

/* Calls tell() for each stored file. */
int attach_each(const char *home, void (*tell)(void *ctx, const Trac__HeldFile *file), void *ctx,
		struct fault *f);

/* Calls tell() for each member that may ask for the file. FAULT_ABSENT: it is not here. */
int attach_readers(const char *home, const uint8_t sha256[ATTACH_HASH_SIZE],
		   void (*tell)(void *ctx, const char *member), void *ctx, struct fault *f);

/* Deletes the stored file for good. */
int attach_delete(struct client *c, const uint8_t sha256[ATTACH_HASH_SIZE], struct fault *f);

/* Says that a file was kept with the people in it, and how it goes again. */
void attach_say_kept(const struct context *c);

/* The media type by the extension of the path ("application/pdf"), or NULL. */
const char *attach_media_type(const char *path);

/* Writes HEX:SIZE[:TYPE], the value by which an event cites a file. */
#define ATTACH_CITATION_SIZE (2 * ATTACH_HASH_SIZE + 80)
void attach_write_citation(const uint8_t sha256[ATTACH_HASH_SIZE], uint64_t size, const char *path,
			   char out[ATTACH_CITATION_SIZE]);

/* Stores the file of each attachment=PATH and replaces the value by HEX:SIZE[:TYPE]. A value
 * that is already a hash stays. Returns the number of files. If c is NULL, they are only read. */
int attach_fields(struct client *c, struct fields *l, struct fault *f);

#endif
