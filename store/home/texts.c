/* Reads and writes the texts that stay at a workshop. */
#include "store/home/texts.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/event/erases.h"
#include "proto/event/leaves.h"
#include "proto/event/reflect.h"
#include "proto/wire/array.h"
#include "proto/wire/bytes.h"
#include "store/files/folder.h"

static struct text_row *texts_append(struct texts *t, const char *key, const char *text)
{
	const size_t first = strlen(key) + 1, size = first + strlen(text) + 1;
	char *both = malloc(size);
	if (!both || !ARRAY_MORE(t->at, t->count, t->room)
	    || hashtable_add(&t->by_key, hash_text(key)) < 0) {
		free(both);
		return NULL;
	}
	t->at[t->count] = (struct text_row){ both, both + first };
	memcpy(both, key, first);
	memcpy(both + first, text, size - first);
	t->bytes += size;
	return &t->at[t->count++];
}

/* A last line without an end is what a power cut has left of it. */
static int parse(struct texts *t, char *rest, struct fault *f)
{
	const char *const start = rest;
	for (char *end; (end = strchr(rest, '\n')); rest = end + 1) {
		char *text = strchr(rest, '\t');
		*end = '\0';
		if (!text || text > end)
			continue;
		*text = '\0';
		if (!texts_append(t, rest, text + 1))
			return fault_set(f, FAULT_FULL, "no memory");
	}
	t->size = (size_t)(rest - start);
	t->saved = t->count;
	return 0;
}

int texts_open(struct texts *t, const char *home, struct fault *f)
{
	*t = (struct texts){ 0 };
	struct stat s;
	if (asprintf(&t->path, "%s/bench/" TEXTS_FILE, home) < 0) {
		t->path = NULL;
		return fault_set(f, FAULT_FULL, "no memory");
	}
	const int fd = open(t->path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return errno == ENOENT ? 0 : folder_fault(f, t->path, "cannot be read");
	if (fstat(fd, &s) < 0 || s.st_size > TEXTS_BYTES_MAX) {
		close(fd);
		return fault_set(f, FAULT_FULL, "%s is larger than the %d bytes that are read: take out "
				 "lines that nobody needs any more", t->path, TEXTS_BYTES_MAX);
	}
	t->inode = s.st_ino;
	char *all = malloc((size_t)s.st_size + 1);
	const long got = all ? folder_read(fd, all, (size_t)s.st_size, 0) : 0;
	int rc = !all ? fault_set(f, FAULT_FULL, "no memory")
		: got < 0 ? folder_fault(f, t->path, "cannot be read") : 0;
	close(fd);
	if (rc == 0) {
		all[got] = '\0';
		rc = parse(t, all, f);
	}
	free(all);
	return rc;
}

void texts_close(struct texts *t)
{
	for (unsigned i = 0; i < t->count; i++)
		free(t->at[i].key);
	free(t->at);
	free(t->path);
	hashtable_clear(&t->by_key);
	*t = (struct texts){ 0 };
}

const struct text_row *texts_find(const struct texts *t, const char *key,
				  const struct text_row *newer)
{
	uint32_t i = newer ? hashtable_next(&t->by_key, (uint32_t)(newer - t->at))
		     : hashtable_find(&t->by_key, hash_text(key));
	while (i != HASHTABLE_END && strcmp(t->at[i].key, key))
		i = hashtable_next(&t->by_key, i);
	return i == HASHTABLE_END ? NULL : &t->at[i];
}

const struct text_row *texts_add(struct texts *t, const char *key, const char *text,
				 struct fault *f)
{
	const struct text_row *one = NULL;
	while ((one = texts_find(t, key, one))) {
		if (!strcmp(one->text, text))
			return one;
		if (alias_is(key))
			break;
	}
	if (t->bytes + strlen(key) + strlen(text) + 2 > TEXTS_BYTES_MAX)
		fault_set(f, FAULT_FULL, "%s would be larger than %d bytes: take out lines that nobody "
			  "needs any more", t->path, TEXTS_BYTES_MAX);
	else if (!(one = texts_append(t, key, text)))
		fault_set(f, FAULT_FULL, "no memory");
	return one;
}

/* --- showing --- */

unsigned texts_return(const struct texts *t, const ProtobufCMessage *m)
{
	unsigned count = 0;
	for (unsigned i = 0; t->count && i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
		const bool is_text = f->type == PROTOBUF_C_TYPE_STRING;
		if (!is_text && f->type != PROTOBUF_C_TYPE_MESSAGE)
			continue;
		for (size_t k = 0; k < field_count(m, f); k++) {
			const char **text = is_text ? (const char **)field_value(m, f, k) : NULL;
			struct alias code;
			const struct text_row *one = text && alias_read(*text, &code)
						     ? texts_find(t, code.text, NULL) : NULL;
			if (one)
				*text = one->text;
			count += is_text ? one != NULL : texts_return(t, field_message(m, f, k));
		}
	}
	return count;
}

unsigned texts_return_event(const struct texts *t, Trac__Event *e)
{
	unsigned count = texts_return(t, &e->base);
	char id[2 * EVENT_ID_SIZE + 1];
	if (!t->count || e->id.len != EVENT_ID_SIZE)
		return count;
	hex_write(id, e->id.data, EVENT_ID_SIZE);
	for (const struct text_row *one = NULL; (one = texts_find(t, id, one)); count++)
		leaves_return(e, one->text);
	return count;
}

/* --- writing --- */

/* Opens a file that the group of its folder may read. */
static int open_shared(const char *path, struct fault *f)
{
	char folder[PATH_MAX];
	struct stat up, s;
	const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	if (fd < 0)
		return folder_fault(f, path, "cannot be opened");
	snprintf(folder, sizeof folder, "%.*s", (int)(strrchr(path, '/') - path), path);
	/* the systemd unit forbids it, but its folders already have the right group */
	if (stat(folder, &up) == 0 && fstat(fd, &s) == 0 && s.st_gid != up.st_gid
	    && fchown(fd, (uid_t)-1, up.st_gid) < 0)
		errno = 0;
	return fd;
}

/* Writes the new rows behind the whole lines of the file. */
static int write_rows(struct texts *t, struct fault *f)
{
	struct buffer b;
	struct stat s;
	const int fd = open_shared(t->path, f);
	if (fd < 0)
		return -1;
	buffer_init(&b, TEXTS_BYTES_MAX);
	for (unsigned i = t->saved; i < t->count; i++)
		write_format(&b, "%s\t%s\n", t->at[i].key, t->at[i].text);
	/* what is behind it is the rest of a line that could not be written */
	bool good = !b.failed && fstat(fd, &s) == 0;
	const size_t end = good && (size_t)s.st_size < t->size ? (size_t)s.st_size : t->size;
	good = good && ((size_t)s.st_size == end || ftruncate(fd, (off_t)end) == 0)
	       && folder_write(fd, (struct span){ b.data, b.used }, end) == 0 && fsync(fd) == 0;
	const int rc = good ? 0 : b.failed ? fault_set(f, FAULT_FULL, "no memory")
		       : folder_fault(f, t->path, "cannot be written");
	if (good) {
		t->size = end + b.used;
		t->inode = s.st_ino;
		t->saved = t->count;
	}
	close(fd);
	buffer_clear(&b);
	return rc;
}

static int sync_folder(const struct texts *t, struct fault *f)
{
	char folder[PATH_MAX];
	snprintf(folder, sizeof folder, "%.*s", (int)(strrchr(t->path, '/') - t->path), t->path);
	return folder_sync_path(folder, f);
}

int texts_save(struct texts *t, struct fault *f)
{
	if (t->saved == t->count)
		return 0;
	const bool is_new = t->inode == 0;
	return write_rows(t, f) < 0 || (is_new && sync_folder(t, f) < 0) ? -1 : 0;
}

int texts_follow(struct texts *t, const char *home, struct fault *f)
{
	struct stat s;
	if (t->saved < t->count || stat(t->path, &s) < 0 || s.st_ino == t->inode)
		return 0;
	texts_close(t);
	return texts_open(t, home, f);
}
