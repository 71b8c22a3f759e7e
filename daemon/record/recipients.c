/* Keeps the list of who got a device, and reads it. */
#include "daemon/record/recipients.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daemon/host/clock.h"
#include "daemon/host/random.h"
#include "daemon/process/seal.h"
#include "daemon/record/hand_overs.h"
#include "daemon/record/hash_key.h"
#include "proto/event/commune.h"
#include "proto/event/recipient.h"
#include "proto/wire/array.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"
#include "store/files/folder.h"

#define FOLDER "private"
#define FILE_PATH FOLDER "/" RECIPIENTS_FILE
/* The file begins with the time of recipients_since(). Each line has the size of its ciphertext, a
 * nonce from which its key is made, and the ciphertext. The nonce begins with id_mark(), so that
 * the line of an event is found without decrypting the others; the rest of it is random. */
#define NONCE_SIZE 16
#define MARK_SIZE 8
#define HEAD_SIZE (2 + NONCE_SIZE)
#define FIRST_LINE 8
#define BODY_MAX (ENTRY_SIZE_MAX - LOCK_BYTES)
#define SALT_SIZE 16
/* Own logs and those of earlier epochs that may have an event. */
#define FOUND_MAX (EPOCHS_MAX + 2)

struct recipient_file {
	int fd;
	int64_t since_ms;
	size_t size;                   /* up to the end of the last whole line */
	bool fresh;                    /* some are not known to be on the disk */
	struct hash kept;              /* of the last event, which borrows it */
};

/* --- the file --- */

/* Programs may count in either half of an id. */
static uint64_t id_mark(const uint8_t id[EVENT_ID_SIZE])
{
	return get_u64(id) * UINT64_C(0x9e3779b97f4a7c15) ^ get_u64(id + 8);
}

/* Returns the size of the line that begins there; 0: none does. */
static size_t line_size(struct span file, size_t at)
{
	const size_t body = at + HEAD_SIZE > file.size ? 0 :
		(size_t)(file.data[at] << 8 | file.data[at + 1]);
	return body > LOCK_BYTES && at + HEAD_SIZE + body <= file.size ? HEAD_SIZE + body : 0;
}

/* Maps the whole file; one without a line is empty. file_unmap() is due after 0. */
static int file_map(const struct recipient_file *r, struct span *out, struct fault *f)
{
	struct stat st = { .st_size = 0 };
	*out = (struct span){ NULL, 0 };
	if (r->fd >= 0 && fstat(r->fd, &st) < 0)
		return folder_fault(f, FILE_PATH, "cannot be read");
	if (st.st_size < FIRST_LINE)
		return 0;
	const void *all = mmap(NULL, (size_t)st.st_size, PROT_READ, MAP_SHARED, r->fd, 0);
	if (all == MAP_FAILED)
		return folder_fault(f, FILE_PATH, "cannot be read");
	*out = (struct span){ all, (size_t)st.st_size };
	return 0;
}

static void file_unmap(struct span file)
{
	if (file.size)
		munmap((void *)file.data, file.size);
}

/* Opens the file; where there is none, without how (O_CREAT) errno is ENOENT. */
static int file_open(struct node *n, int how, struct fault *f)
{
	const int folder = folder_open(n->settings.home, FOLDER, f);
	if (folder < 0)
		return -1;
	n->recipients->fd = openat(folder, RECIPIENTS_FILE, O_RDWR | O_CLOEXEC | O_NOFOLLOW | how,
				   0600);
	int rc = n->recipients->fd < 0 && (how || errno != ENOENT) ?
		folder_fault(f, FILE_PATH, "cannot be opened") : 0;
	if (rc == 0 && how)
		rc = folder_sync(folder, FOLDER, f);
	close(folder);
	return rc;
}

int recipients_create(struct node *n, struct fault *f)
{
	struct recipient_file *r = n->recipients = calloc(1, sizeof *r);
	struct span file;
	size_t more;
	if (!r)
		return fault_set(f, FAULT_FULL, "no memory for recipients");
	r->size = FIRST_LINE;
	if (file_open(n, 0, f) < 0 || file_map(r, &file, f) < 0)
		return -1;
	if (!file.size)
		return 0;
	r->since_ms = (int64_t)get_u64(file.data);
	while ((more = line_size(file, r->size)) > 0)
		r->size += more;
	file_unmap(file);
	/* the rest of a line that a power cut has torn would hide those to come */
	return ftruncate(r->fd, (off_t)r->size) < 0 ?
		folder_fault(f, FILE_PATH, "cannot be written") : 0;
}

void recipients_destroy(struct node *n)
{
	if (n->recipients && n->recipients->fd >= 0)
		close(n->recipients->fd);
	free(n->recipients);
	n->recipients = NULL;
}

int64_t recipients_since(const struct node *n)
{
	return n->recipients->since_ms;
}

/* Notes that households stay out of the log from now on. */
static int begin(struct node *n, struct fault *f)
{
	struct recipient_file *r = n->recipients;
	uint8_t since[FIRST_LINE];
	const int64_t now_ms = clock_wall_ms();
	put_u64(since, (uint64_t)now_ms);
	if (folder_write(r->fd, (struct span){ since, FIRST_LINE }, 0) < 0)
		return folder_fault(f, FILE_PATH, "who got a device cannot be written");
	r->since_ms = now_ms;
	return 0;
}

static int append(struct node *n, const uint8_t *id, struct span body, struct fault *f)
{
	struct recipient_file *r = n->recipients;
	const size_t size = HEAD_SIZE + body.size + LOCK_BYTES;
	uint8_t key[HMAC_SIZE], *line = malloc(size);
	int rc = !line || body.size > BODY_MAX ? fault_set(f, FAULT_FULL, "no memory for recipients") :
		random_salt(line + 2 + MARK_SIZE, NONCE_SIZE - MARK_SIZE, f);
	if (rc == 0 && r->fd < 0)
		rc = file_open(n, O_CREAT, f);
	if (rc == 0) {
		line[0] = (uint8_t)((size - HEAD_SIZE) >> 8);
		line[1] = (uint8_t)(size - HEAD_SIZE);
		put_u64(line + 2, id_mark(id));
		hash_key_use(n, 'r', line + 2, key);
		lock_make(key, body, line + HEAD_SIZE);
		secret_wipe(key, sizeof key);
		if (folder_write(r->fd, (struct span){ line, size }, r->size) < 0)
			rc = folder_fault(f, FILE_PATH, "who got a device cannot be written");
	}
	if (rc == 0) {
		r->size += size;
		r->fresh = true;
	}
	free(line);
	return rc;
}

static int add_line(struct node *n, const Trac__Event *typed, bool goes, struct fault *f)
{
	Trac__Recipient one = TRAC__RECIPIENT__INIT;
	struct buffer event, line;
	buffer_init(&event, ENTRY_SIZE_MAX);
	buffer_init(&line, ENTRY_SIZE_MAX);
	pack(typed, &event);
	one.has_event = true;
	one.event = (ProtobufCBinaryData){ event.used, event.data };
	one.has_goes = one.goes = goes;
	pack(&one, &line);
	const int rc = event.failed || line.failed ? fault_set(f, FAULT_FULL, "no memory for recipients") :
		append(n, typed->id.data, (struct span){ line.data, line.used }, f);
	buffer_clear(&event);
	buffer_clear(&line);
	return rc;
}

/* Adds the line of an event, with a salt by which nobody can guess it from its hash, and takes out
 * of e what stays. */
static int keep(struct node *n, Trac__Event typed, bool goes, Trac__Event *e, enum stays what,
		struct fault *f)
{
	struct recipient_file *r = n->recipients;
	uint8_t salt[SALT_SIZE];
	struct buffer audited;
	typed.has_salt = true;
	typed.salt = (ProtobufCBinaryData){ SALT_SIZE, salt };
	if (random_salt(salt, SALT_SIZE, f) < 0 || add_line(n, &typed, goes, f) < 0 ||
	    (what > STAYS_NAME && !r->since_ms && begin(n, f) < 0))
		return -1;
	if (what > STAYS_NAME) {
		buffer_init(&audited, ENTRY_SIZE_MAX);
		recipient_audited(&typed, &audited);
		hash_bytes(audited.data, audited.used, &r->kept);
		buffer_clear(&audited);
		e->has_kept = true;
		e->kept = (ProtobufCBinaryData){ HASH_SIZE, r->kept.b };
	}
	recipient_hide(e, what);
	return 0;
}

int recipients_keep(struct node *n, struct txn *t, Trac__Event *e, struct fault *f)
{
	const bool is_named = recipient_name(e) != NULL;
	enum stays what = STAYS_NAME;
	if (!is_named && !recipient_is_told(e))
		return 0;
	if (recipient_is_told(e) && hand_overs_are_read(n, t))
		what = n->settings.keep_prices ? STAYS_PRICE : STAYS_HOUSEHOLD;
	return keep(n, *e, false, e, what, f) < 0 ? -1 : is_named || what > STAYS_NAME;
}

int recipients_move(struct node *n, const struct recipients *r, Trac__Event *e, struct fault *f)
{
	const struct recipient *one = recipients_find(r, e->id.data);
	Trac__Event *typed = one ? recipients_event(r, one) : NULL;
	const int rc = keep(n, typed ? *typed : *e, one && one->goes, e, STAYS_HOUSEHOLD, f);
	unpack_free(typed);
	return rc;
}

int recipients_sync(struct node *n, struct fault *f)
{
	struct recipient_file *r = n->recipients;
	if (r->fresh && fdatasync(r->fd) < 0)
		return folder_fault(f, FILE_PATH, "who got a device cannot be written");
	r->fresh = false;
	return 0;
}

int recipients_forget(struct node *n, const struct recipient *one, struct fault *f)
{
	const int fd = n->recipients->fd;
	uint8_t size[2], *none = calloc(1, NONCE_SIZE + ENTRY_SIZE_MAX);
	if (!none)
		return fault_set(f, FAULT_FULL, "no memory to forget a recipient");
	const bool is_gone = folder_read(fd, size, 2, one->at) == 2 &&
		folder_write(fd, (struct span){ none, NONCE_SIZE + size[0] * 256u + size[1] },
			     one->at + 2) == 0;
	n->recipients->fresh = true;
	free(none);
	return is_gone ? 0 : folder_fault(f, FILE_PATH, "a recipient cannot be forgotten");
}

int recipients_replace(struct node *n, const struct recipient *one, const Trac__Event *typed,
		       struct fault *f)
{
	return add_line(n, typed, one->goes, f) < 0 || recipients_sync(n, f) < 0 ||
		recipients_forget(n, one, f) < 0 ? -1 : recipients_sync(n, f);
}

int recipients_let_go(struct node *n, const struct recipients *r, struct recipient *one,
		      struct fault *f)
{
	Trac__Event *e = recipients_event(r, one);
	if (!e)
		return fault_set(f, FAULT_FULL, "no memory to forget a recipient");
	recipient_hide(e, STAYS_NAME);
	one->goes = true;
	const int rc = recipients_replace(n, one, e, f);
	unpack_free(e);
	return rc;
}

/* --- reading --- */

struct recipient *recipients_find(const struct recipients *r, const uint8_t id[EVENT_ID_SIZE])
{
	uint32_t i = hashtable_find(&r->by_id, hash_number(id_mark(id)));
	while (i != HASHTABLE_END && memcmp(r->one[i].id, id, EVENT_ID_SIZE))
		i = hashtable_next(&r->by_id, i);
	return i == HASHTABLE_END ? NULL : &r->one[i];
}

unsigned recipients_month(const Trac__Event *e)
{
	struct civil when;
	civil_from_ms(e->time_ms, event_zone(e), &when);
	return (unsigned)(when.year * 12 + when.month - 1);
}

static int take_line(struct recipients *r, struct span body, size_t at, struct fault *f)
{
	struct fault ignored;
	Trac__Recipient *line = unpack(&trac__recipient__descriptor, body, UNPACK_KEEP_UNKNOWN,
				       &ignored);
	const struct span typed = line ? (struct span){ line->event.data, line->event.len } :
		(struct span){ NULL, 0 };
	Trac__Event *e = typed.size ? event_open(typed, &ignored) : NULL;
	int rc = 0;
	if (e && e->id.len == EVENT_ID_SIZE) {
		struct recipient one = { .event = r->bytes.used, .event_size = typed.size, .at = at,
					 .goes = line->goes };
		one.month = (uint16_t)recipients_month(e);
		memcpy(one.id, e->id.data, EVENT_ID_SIZE);
		struct recipient *const was = recipients_find(r, one.id);
		if (was)
			was->month = 0;    /* moved, or recorded again after a commit that failed */
		write_bytes(&r->bytes, typed.data, typed.size);
		if (r->bytes.failed || !ARRAY_MORE(r->one, r->count, r->room) ||
		    hashtable_add(&r->by_id, hash_number(id_mark(one.id))) < 0)
			rc = fault_set(f, FAULT_FULL, "no memory for recipients");
		else
			r->one[r->count++] = one;
	}
	unpack_free(e);
	unpack_free(line);
	return rc;
}

int recipients_read(const struct node *n, const ProtobufCBinaryData *id, size_t count,
		    struct recipients *out, struct fault *f)
{
	static const uint8_t gone[NONCE_SIZE];
	struct hashtable wanted = { .count = 0 };
	uint8_t key[HMAC_SIZE], *line = malloc(ENTRY_SIZE_MAX);
	struct span file = { NULL, 0 };
	int rc = line ? 0 : -1;
	*out = (struct recipients){ .count = 0 };
	buffer_init(&out->bytes, RECIPIENTS_BYTES_MAX);
	for (size_t i = 0; rc == 0 && i < count; i++)
		rc = id[i].len != EVENT_ID_SIZE ? 0 :
			hashtable_add(&wanted, hash_number(id_mark(id[i].data)));
	rc = rc < 0 ? fault_set(f, FAULT_FULL, "no memory for recipients") :
		file_map(n->recipients, &file, f);
	for (size_t at = FIRST_LINE, size; rc == 0 && (size = line_size(file, at)); at += size) {
		const uint8_t *nonce = file.data + at + 2;
		const size_t body = size - HEAD_SIZE;
		const uint64_t mark = hash_number(get_u64(nonce));
		if (!memcmp(nonce, gone, NONCE_SIZE) ||
		    (count && hashtable_find(&wanted, mark) == HASHTABLE_END))
			continue;
		hash_key_use(n, 'r', nonce, key);
		if (lock_open(key, (struct span){ nonce + NONCE_SIZE, body }, line) == 0)
			rc = take_line(out, (struct span){ line, body - LOCK_BYTES }, at, f);
	}
	file_unmap(file);
	hashtable_clear(&wanted);
	secret_wipe(key, sizeof key);
	free(line);
	return rc;
}

void recipients_clear(struct recipients *r)
{
	free(r->one);
	hashtable_clear(&r->by_id);
	buffer_clear(&r->bytes);
	*r = (struct recipients){ .count = 0 };
}

Trac__Event *recipients_event(const struct recipients *r, const struct recipient *one)
{
	struct fault ignored;
	return event_open((struct span){ r->bytes.data + one->event, one->event_size }, &ignored);
}

Trac__Event *recipients_whole(void *recipients, const Trac__Event *e)
{
	const struct recipient *one = e->id.len == EVENT_ID_SIZE && e->has_kept ?
		recipients_find(recipients, e->id.data) : NULL;
	Trac__Event *whole = one ? recipients_event(recipients, one) : NULL;
	if (whole)
		recipient_complete(whole, e);
	return whole;
}

bool recipients_logged(struct node *n, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       struct position *at)
{
	struct position all[FOUND_MAX];
	const unsigned found = index_find(n->index, t, KEY_EVENT, id, EVENT_ID_SIZE, all,
					  FOUND_MAX);
	*at = (struct position){ 0, 0 };
	for (unsigned i = 0; i < found && i < FOUND_MAX; i++) {
		const struct member *m = log_author(n->registry, t, all[i].log);
		const bool is_own = all[i].log == n->own ||
			(m && !strcmp(m->name, n->settings.member));
		if (is_own && (!at->log || (at->log == all[i].log && all[i].index < at->index)))
			*at = all[i];
	}
	return at->log != 0;
}
