/*
 * Files that events refer to by their hash: HOME/attachments/SHA256. They are not part of any log,
 * so that they can be deleted. They are only sent to members that the owner allows
 * (daemon/attachments/transfer.c); SHA256.readers lists these.
 *
 * A file is uploaded in consecutive pieces and hashed on the way. It gets its name when it is
 * complete, correct and on disk. Incomplete uploads are deleted at the next start, or when another
 * upload needs their slot and they have been idle for IDLE_MS.
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/attachments/internal.h"
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "proto/tree/digest.h"
#include "store/files/folder.h"

#define FOLDER "attachments"
/* Concurrent uploads of several clients that each import a folder, and the files of one request;
 * 1 KiB each. */
#define UPLOADS_MAX (32 + ATTACH_FILES_MAX)
/* An upload that did not grow for this time can be replaced by another one. */
#define IDLE_MS 60000
/* Disk space for a file of one byte. */
#define BLOCK_BYTES 4096

/* Files that are looked at with one reading of the folder. */
#define LOOK_FILES 1024

struct upload {
	bool used;
	struct hash name;
	int fd;
	uint64_t size, held;
	int64_t grown_ms;
	struct digest digest;
};

struct attachment_files {
	int folder;
	uint64_t used_bytes; /* complete files and the announced size of uploads */
	struct upload upload[UPLOADS_MAX];
	bool more;   /* further files follow, to be synced with those before */
	bool looked; /* by attachments_restored() */
};

static uint64_t on_disk(uint64_t size)
{
	return (size + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
}

void files_write_name(const struct hash *h, const char *ending, char out[NAME_MAX_BYTES])
{
	hex_write(out, h->b, HASH_SIZE);
	snprintf(out + 2 * HASH_SIZE, NAME_MAX_BYTES - 2 * HASH_SIZE, "%s", ending);
}

/* --- start and end --- */

/* Deletes incomplete uploads of the last run and counts the space of all other files. */
static int take_stock(void *ctx, const char *name)
{
	struct attachment_files *a = ctx;
	const size_t size = strlen(name);
	struct stat st;
	if (size > 5 && !strcmp(name + size - 5, ".part"))
		unlinkat(a->folder, name, 0);
	else if (fstatat(a->folder, name, &st, AT_SYMLINK_NOFOLLOW) == 0)
		a->used_bytes += on_disk((uint64_t)st.st_size);
	return 0;
}

int files_open(struct attachments *self, struct fault *f)
{
	struct attachment_files *a = calloc(1, sizeof *a);
	self->files = a;
	a->folder = folder_open(self->settings->home, FOLDER, f);
	if (a->folder < 0)
		return -1;
	if (folder_each(a->folder, take_stock, a) < 0)
		return folder_fault(f, FOLDER, "cannot read from this directory");
	return 0;
}

static void upload_end(struct attachment_files *a, struct upload *u, bool is_whole)
{
	char part[NAME_MAX_BYTES];
	close(u->fd);
	files_write_name(&u->name, ".part", part);
	if (!is_whole) {
		unlinkat(a->folder, part, 0);
		a->used_bytes -= on_disk(u->size);
	}
	u->used = false;
}

void files_close(struct attachments *self)
{
	struct attachment_files *a = self->files;
	if (!a)
		return;
	for (unsigned i = 0; i < UPLOADS_MAX; i++) {
		if (a->upload[i].used)
			upload_end(a, &a->upload[i], false);
	}
	if (a->folder >= 0)
		close(a->folder);
	free(a);
	self->files = NULL;
}

int attachments_folder(const struct attachments *self)
{
	return self->files->folder;
}

/* --- reading --- */

int64_t attachments_size(const struct attachments *self, const struct hash *name)
{
	char file[NAME_MAX_BYTES];
	struct stat st;
	files_write_name(name, "", file);
	if (fstatat(self->files->folder, file, &st, AT_SYMLINK_NOFOLLOW) < 0
	    || !S_ISREG(st.st_mode))
		return -1;
	return st.st_size;
}

static struct upload *find_upload(struct attachment_files *a, const struct hash *name)
{
	for (unsigned i = 0; i < UPLOADS_MAX; i++) {
		if (a->upload[i].used && hash_equal(&a->upload[i].name, name))
			return &a->upload[i];
	}
	return NULL;
}

uint64_t attachments_held(const struct attachments *self, const struct hash *name)
{
	const struct upload *u = find_upload(self->files, name);
	const int64_t whole = attachments_size(self, name);
	return whole >= 0 ? (uint64_t)whole : u ? u->held : 0;
}

long attachments_read(const struct attachments *self, const struct hash *name, uint64_t offset,
		      void *to, size_t room, struct fault *f)
{
	char file[NAME_MAX_BYTES];
	long got;
	int fd;
	files_write_name(name, "", file);
	fd = openat(self->files->folder, file, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return fault_set(f, FAULT_ABSENT,
				 "attachment %.64s is not on this node. Request "
				 "it from the member that recorded it with trac attach --fetch",
				 file);
	got = offset > ATTACHMENT_BYTES_MAX ? 0 : folder_read(fd, to, room, (size_t)offset);
	if (got < 0)
		folder_fault(f, FOLDER, "cannot read from this directory");
	close(fd);
	return got;
}

/* --- deleting --- */

static int delete_file(struct attachments *self, const struct hash *name, struct fault *f)
{
	struct attachment_files *a = self->files;
	const int64_t size = attachments_size(self, name);
	char file[NAME_MAX_BYTES], readers[NAME_MAX_BYTES], mark[NAME_MAX_BYTES];
	if (size < 0)
		return fault_set(f, FAULT_ABSENT,
				 "this node does not have that file. Run trac "
				 "attach --list to see its files");
	files_write_name(name, "", file);
	files_write_name(name, ".readers", readers);
	files_write_name(name, ".deleted", mark);
	const int fd = openat(a->folder, mark, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0 || close(fd) < 0 || unlinkat(a->folder, file, 0) < 0)
		return folder_fault(f, FOLDER, "cannot write to this directory");
	unlinkat(a->folder, readers, 0);
	a->used_bytes -= on_disk((uint64_t)size);
	return folder_sync(a->folder, FOLDER, f);
}

/* What this node's log calls a file that was deleted: a hash that only this home can make. */
static void deleted_name(const struct attachments *self, const struct hash *name,
			 char out[ORIGIN_MAX + 1])
{
	uint8_t mark[HASH_KEY_MARK];
	keys_mark_file(self->keys, name->b, mark);
	memcpy(out, "file/", sizeof "file/");
	hex_write(out + 5, mark, sizeof mark);
}

int attachments_delete(struct attachments *self, const struct hash *name, struct fault *f)
{
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Cleared body = TRAC__CLEARED__INIT, *cleared = &body;
	char origin[ORIGIN_MAX + 1];
	struct fault unsaid;
	uint64_t index = 0;
	if (delete_file(self, name, f) < 0)
		return -1;
	deleted_name(self, name, origin);
	body.origin = origin;
	body.n_index = 1;
	body.index = &index;
	e.n_cleared = 1;
	e.cleared = &cleared;
	if (record_own_event(self->record, &e, &unsaid) < 0)
		log_line(LOG_ALERT,
			 "cannot record that a file was deleted, so restoring an older "
			 "backup would bring it back: %s",
			 unsaid.text);
	return 0;
}

static bool was_deleted(struct attachments *self, struct txn *t, const struct hash *name)
{
	char origin[ORIGIN_MAX + 1], key[CLEARED_KEY_MAX], mark[NAME_MAX_BYTES];
	struct position at;
	struct stat st;
	/* with the mark beside it, it was stored again since */
	files_write_name(name, ".deleted", mark);
	if (fstatat(self->files->folder, mark, &st, AT_SYMLINK_NOFOLLOW) == 0)
		return false;
	deleted_name(self, name, origin);
	const size_t size = cleared_key(origin, 0, key);
	return index_find(ledger_index(self->ledger), t, KEY_CLEARED, key, size, &at, 1) > 0;
}

void attachments_restored(struct attachments *self)
{
	struct attachment_files *a = self->files;
	struct hash name[LOOK_FILES], after = { { 0 } };
	struct fault f;
	int files = LOOK_FILES;
	unsigned count = 0;
	if (a->looked || !ledger_is_complete(self->ledger))
		return;
	struct txn *t = txn_begin(self->store, false, &f);
	while (t && files == LOOK_FILES) {
		files = attachments_list(self, &after, name, LOOK_FILES, &f);
		for (int i = 0; i < files; i++)
			count += was_deleted(self, t, &name[i])
				 && delete_file(self, &name[i], &f) == 0;
		if (files > 0)
			after = name[files - 1];
	}
	txn_abort(t);
	a->looked = t != NULL;
	if (count > 0)
		log_line(LOG_NOTE, "deleted %u attachments again that a backup had brought back",
			 count);
}

/* --- uploads --- */

/* Returns a free slot, or that of the upload that is idle for longest. NULL: all are active. */
static struct upload *free_upload(struct attachment_files *a, struct fault *f)
{
	struct upload *oldest = &a->upload[0];
	for (unsigned i = 0; i < UPLOADS_MAX; i++) {
		if (!a->upload[i].used)
			return &a->upload[i];
		if (a->upload[i].grown_ms < oldest->grown_ms)
			oldest = &a->upload[i];
	}
	if (clock_mono_ms() - oldest->grown_ms < IDLE_MS) {
		fault_set(f, FAULT_BUSY, "%d files are being stored at once: try again in a minute",
			  UPLOADS_MAX);
		return NULL;
	}
	upload_end(a, oldest, false);
	return oldest;
}

static int check_size(const struct attachment_files *a, uint64_t size, struct fault *f)
{
	if (size == 0)
		return fault_set(f, FAULT_INPUT, "the file is empty: there is nothing to attach");
	if (size > ATTACHMENT_BYTES_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "the file has %llu bytes, but an attachment can "
				 "have at most %d. Split the file, or lower the resolution of its "
				 "pictures",
				 (unsigned long long)size, ATTACHMENT_BYTES_MAX);
	/* files copied here manually and lists of readers may exceed the limit already */
	if (a->used_bytes > ATTACHMENTS_BYTES_MAX
	    || on_disk(size) > ATTACHMENTS_BYTES_MAX - a->used_bytes)
		return fault_set(f, FAULT_FULL,
				 "the attachments of this node have reached their "
				 "limit of %llu bytes. Move old files out of " FOLDER "/ in the "
				 "data directory, then restart tracd",
				 (unsigned long long)ATTACHMENTS_BYTES_MAX);
	return 0;
}

static struct upload *attachments_begin(struct attachment_files *a, const struct hash *name,
					uint64_t size, struct fault *f)
{
	char part[NAME_MAX_BYTES];
	struct upload *u;
	int fd;
	if (check_size(a, size, f) < 0)
		return NULL;
	u = free_upload(a, f);
	if (!u)
		return NULL;
	files_write_name(name, ".part", part);
	fd = openat(a->folder, part, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0) {
		folder_fault(f, FOLDER, "cannot write to this directory");
		return NULL;
	}
	*u = (struct upload){ .used = true, .name = *name, .fd = fd, .size = size };
	digest_init(&u->digest);
	a->used_bytes += on_disk(size);
	return u;
}

/* Gives the file its name when it is on disk. */
static int name_file(struct attachment_files *a, struct upload *u, struct fault *f)
{
	char part[NAME_MAX_BYTES], file[NAME_MAX_BYTES];
	int rc = 0;
	files_write_name(&u->name, ".part", part);
	files_write_name(&u->name, "", file);
	if (fsync(u->fd) < 0 || renameat(a->folder, part, a->folder, file) < 0)
		rc = folder_fault(f, FOLDER, "cannot write to this directory");
	upload_end(a, u, rc == 0);
	return rc;
}

/* Names all files whose bytes have arrived. */
static int name_files(struct attachment_files *a, struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; i < UPLOADS_MAX; i++) {
		struct upload *u = &a->upload[i];

		if (u->used && u->held == u->size && name_file(a, u, f) < 0)
			rc = -1;
	}
	return rc < 0 ? -1 : folder_sync(a->folder, FOLDER, f);
}

/* All bytes have arrived. */
static int finish(struct attachment_files *a, struct upload *u, struct fault *f)
{
	char hex[2 * HASH_SIZE + 1];
	struct hash got;
	digest_end(&u->digest, &got);
	if (!hash_equal(&got, &u->name)) {
		hex_write(hex, u->name.b, HASH_SIZE);
		upload_end(a, u, false);
		return fault_set(f, FAULT_INPUT,
				 "the data received for attachment %.64s does not "
				 "match its SHA-256. The file may have changed during the "
				 "transfer. Send it again",
				 hex);
	}
	if (!a->more)
		return name_files(a, f);
	/* has the disk begin, so that no later sync waits for long */
	sync_file_range(u->fd, 0, 0, SYNC_FILE_RANGE_WRITE);
	return 0;
}

static int check_piece(const struct upload *u, uint64_t size, uint64_t offset, struct span piece,
		       struct fault *f)
{
	if (!u || offset != u->held || size != u->size)
		return fault_set(f, FAULT_INPUT,
				 "a part of an attachment arrived out of order: it "
				 "starts at byte %llu of %llu, but byte %llu of "
				 "%llu was expected. Send the file again from the "
				 "start",
				 (unsigned long long)offset, (unsigned long long)size,
				 u ? (unsigned long long)u->held : 0,
				 u ? (unsigned long long)u->size : size);
	if (piece.size == 0 || piece.size > ATTACH_PIECE_MAX || piece.size > size - offset)
		return fault_set(f, FAULT_INPUT,
				 "invalid part of an attachment (%zu bytes at "
				 "offset %llu of %llu): a part must have 1 to %d bytes and end "
				 "within the file",
				 piece.size, (unsigned long long)offset, (unsigned long long)size,
				 ATTACH_PIECE_MAX);
	return 0;
}

int attachments_add(struct attachments *self, const struct hash *name, uint64_t size,
		    uint64_t offset, struct span piece, struct fault *f)
{
	struct attachment_files *a = self->files;
	struct upload *u = find_upload(a, name);
	if (attachments_size(self, name) >= 0)
		return 0;
	if (offset == 0) {
		if (u)
			upload_end(a, u, false);
		u = attachments_begin(a, name, size, f);
		if (!u)
			return -1;
	}
	if (check_piece(u, size, offset, piece, f) < 0) {
		if (u && offset == 0)
			upload_end(a, u, false);
		return -1;
	}
	if (folder_write(u->fd, piece, (size_t)offset) < 0) {
		folder_fault(f, FOLDER, "cannot write to this directory");
		upload_end(a, u, false);
		return -1;
	}
	digest_add(&u->digest, piece.data, piece.size);
	u->held += piece.size;
	u->grown_ms = clock_mono_ms();
	assert(u->held <= u->size);
	return u->held == u->size ? finish(a, u, f) : 0;
}

int attachments_add_all(struct attachments *self, const struct span *file, unsigned count,
			struct fault *f)
{
	struct attachment_files *a = self->files;
	struct fault later;
	int rc = 0;
	a->more = true;
	for (unsigned i = 0; i < count && rc == 0; i++) {
		struct hash name;

		hash_bytes(file[i].data, file[i].size, &name);
		rc = attachments_add(self, &name, file[i].size, 0, file[i], f);
	}
	a->more = false;
	return name_files(a, rc < 0 ? &later : f) < 0 ? -1 : rc;
}
