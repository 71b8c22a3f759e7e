/* The file has the SHA-256 of its other parts, the log's root, and the packed entries. */
#include "cli/core/client/members_copy.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "proto/base/limits.h"
#include "proto/note/checkpoint.h"
#include "proto/wire/value.h"
#include "store/files/folder.h"
#include "store/private/copies.h"

/* These are field numbers of bundle.proto. */
enum { BUNDLE_MEMBERS = 3, LOG_CHECKPOINT = 2, LOG_ENTRY = 3 };

#define HEADER_SIZE ((size_t)2 * HASH_SIZE)
/* A shorter log is not worth a file. */
#define ENTRIES_BYTES_MIN 2048

static void hash_file(const struct buffer *file, struct hash *out)
{
	hash_bytes(file->data + HASH_SIZE, file->used - HASH_SIZE, out);
}

void members_copy_read(struct members_copy *c, const char *home)
{
	char path[PATH_MAX];
	struct stat s;
	struct hash hash;
	*c = (struct members_copy){ .file.max = BUNDLE_BYTES_MAX };
	const int fd = home_path(home, MEMBERS_COPY, path)
			       ? open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
			       : -1;
	if (fd < 0)
		return;
	const size_t size = fstat(fd, &s) == 0 ? (size_t)s.st_size : 0;
	uint8_t *all = size > HEADER_SIZE ? buffer_grow(&c->file, size) : NULL;
	const bool is_read = all && folder_read(fd, all, size, 0) == (long)size;
	close(fd);
	if (!is_read)
		return;
	hash_file(&c->file, &hash);
	if (memcmp(all, hash.b, HASH_SIZE) != 0)
		return;
	c->root = (struct span){ all + HASH_SIZE, HASH_SIZE };
	c->entries = (struct span){ all + HEADER_SIZE, size - HEADER_SIZE };
}

void members_copy_clear(struct members_copy *c)
{
	buffer_clear(&c->file);
	*c = (struct members_copy){ 0 };
}

/* Finds the first field with that number. Returns the address of its tag, or NULL. */
static const uint8_t *find_field(struct span message, unsigned number, struct value *out)
{
	struct reader r;
	reader_init(&r, message.data, message.size);
	for (const uint8_t *tag = r.data; r.left > 0 && value_read(&r, out); tag = r.data) {
		if (out->number == number && out->wire == WIRE_SIZED)
			return tag;
	}
	return NULL;
}

static void save(const char *home, const struct hash *root, struct span entries)
{
	char path[PATH_MAX];
	struct buffer file;
	struct hash hash = { 0 };
	buffer_init(&file, BUNDLE_BYTES_MAX);
	write_bytes(&file, hash.b, HASH_SIZE);
	write_bytes(&file, root->b, HASH_SIZE);
	write_bytes(&file, entries.data, entries.size);
	if (!file.failed && home_path(home, MEMBERS_COPY, path)) {
		hash_file(&file, &hash);
		memcpy(file.data, hash.b, HASH_SIZE);
		copies_put_cache(path, (struct span){ file.data, file.used });
	}
	buffer_clear(&file);
}

/* Appends the entries to the field `members`, which is in the bundle. */
static void insert(struct buffer *bundle, const struct value *members, struct span entries)
{
	const uint8_t *const end = members->bytes.data + members->bytes.size;
	struct buffer whole;
	buffer_init(&whole, bundle->max);
	write_bytes(&whole, bundle->data, (size_t)(members->raw - bundle->data));
	size_t length = members->bytes.size + entries.size;
	for (; length >= 0x80; length >>= 7)
		write_u8(&whole, (uint8_t)(length | 0x80));
	write_u8(&whole, (uint8_t)length);
	write_bytes(&whole, members->bytes.data, members->bytes.size);
	write_bytes(&whole, entries.data, entries.size);
	write_bytes(&whole, end, (size_t)(bundle->data + bundle->used - end));
	buffer_clear(bundle);
	*bundle = whole;
}

void members_copy_apply(const struct members_copy *c, const char *home, struct buffer *bundle)
{
	struct value members, checkpoint, entry;
	struct head head;
	struct fault ignored; /* The verification of the bundle reports it. */
	if (!find_field((struct span){ bundle->data, bundle->used }, BUNDLE_MEMBERS, &members))
		return;
	const uint8_t *first = find_field(members.bytes, LOG_ENTRY, &entry);
	if (!first) {
		insert(bundle, &members, c->entries);
		return;
	}
	/* The entries are the last field of a member log. */
	const struct span entries = { first,
				      (size_t)(members.bytes.data + members.bytes.size - first) };
	if (entries.size >= ENTRIES_BYTES_MIN && !span_equal(entries, c->entries)
	    && find_field(members.bytes, LOG_CHECKPOINT, &checkpoint)
	    && head_parse(&head, checkpoint.bytes, &ignored) == 0)
		save(home, &head.c.root, entries);
}
