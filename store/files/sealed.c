/* Writes and reads sealed files with libsodium's secret stream. */
#include "store/files/sealed.h"

#include <assert.h>
#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "store/files/folder.h"

#define SEALED_HEAD "tracd keys 1\n"
/* These costs are part of the format "tracd keys 1". */
#define PASSES 3
#define MEMORY_BYTES ((size_t)256 << 20)
#define SALT SEALED_SALT_SIZE
#define KEY crypto_secretstream_xchacha20poly1305_KEYBYTES
#define START crypto_secretstream_xchacha20poly1305_HEADERBYTES
#define MORE crypto_secretstream_xchacha20poly1305_ABYTES
#define LAST crypto_secretstream_xchacha20poly1305_TAG_FINAL

static_assert(SALT == crypto_pwhash_SALTBYTES && KEY == SEALED_KEY_SIZE, "of libsodium");

struct sealed {
	FILE *file;                    /* borrowed */
	uint64_t count;                /* number of messages so far */
	crypto_secretstream_xchacha20poly1305_state state;
	uint8_t bytes[4 + SEALED_BYTES_MAX + MORE];
};

static struct sealed *sealed_create(FILE *file, struct fault *f)
{
	struct sealed *s = sodium_init() < 0 ? NULL : calloc(1, sizeof *s);
	if (s)
		s->file = file;
	else
		fault_set(f, FAULT_IO, "cannot initialise libsodium");
	return s;
}

static int sealed_key(const char *passphrase, const uint8_t salt[SALT], uint8_t key[KEY],
		      struct fault *f)
{
	if (sodium_init() >= 0 &&
	    !crypto_pwhash(key, KEY, passphrase, strlen(passphrase), salt, PASSES, MEMORY_BYTES,
			   crypto_pwhash_ALG_ARGON2ID13))
		return 0;
	return fault_set(f, FAULT_LIMIT, "using a passphrase needs 256 MiB of free memory. Close "
			 "other programs, then try again");
}

static int sealed_write_fault(struct fault *f)
{
	return fault_set(f, errno == ENOSPC || errno == EDQUOT ? FAULT_FULL : FAULT_IO,
			 "the encrypted file cannot be written: %s", strerror(errno));
}

struct sealed *sealed_begin_with_key(FILE *to, const uint8_t key[KEY], struct fault *f)
{
	struct sealed *s = sealed_create(to, f);
	uint8_t start[START];
	if (!s)
		return NULL;
	crypto_secretstream_xchacha20poly1305_init_push(&s->state, start, key);
	if (fwrite(start, sizeof start, 1, to) == 1)
		return s;
	sealed_write_fault(f);
	sealed_free(s);
	return NULL;
}

struct sealed *sealed_begin(FILE *to, const char *passphrase, const uint8_t salt[SALT],
			    struct fault *f)
{
	uint8_t key[KEY];
	int rc = sealed_key(passphrase, salt, key, f);
	if (!rc && (fputs(SEALED_HEAD, to) < 0 || fwrite(salt, SALT, 1, to) != 1))
		rc = sealed_write_fault(f);
	struct sealed *s = rc ? NULL : sealed_begin_with_key(to, key, f);
	sodium_memzero(key, sizeof key);
	return s;
}

static int sealed_push(struct sealed *s, struct span secret, uint8_t tag, struct fault *f)
{
	size_t size = 4 + secret.size + MORE;
	if (secret.size > SEALED_BYTES_MAX)
		return fault_set(f, FAULT_LIMIT, "cannot encrypt a key file of %zu bytes, because "
						 "the limit for a key file is %d bytes",
				 secret.size, SEALED_BYTES_MAX);
	put_u32(s->bytes, (uint32_t)(secret.size + MORE));
	crypto_secretstream_xchacha20poly1305_push(&s->state, s->bytes + 4, NULL, secret.data,
						   secret.size, NULL, 0, tag);
	return fwrite(s->bytes, size, 1, s->file) == 1 ? 0 : sealed_write_fault(f);
}

int sealed_add(struct sealed *s, struct span secret, struct fault *f)
{
	return sealed_push(s, secret, 0, f);
}

int sealed_add_file(struct sealed *s, struct span head, FILE *from, const char *path,
		    struct fault *f)
{
	uint8_t message[SEALED_BYTES_MAX];
	memcpy(message, head.data, head.size);
	while (!feof(from)) {
		const size_t got = fread(message + head.size, 1, sizeof message - head.size, from);
		if (ferror(from))
			return folder_fault(f, path, "cannot be read");
		if (sealed_add(s, (struct span){ message, head.size + got }, f) < 0)
			return -1;
	}
	return 0;
}

int sealed_end(struct sealed *s, struct fault *f)
{
	static const uint8_t nothing[1];
	if (sealed_push(s, (struct span){ nothing, 0 }, LAST, f))
		return -1;
	return fflush(s->file) ? sealed_write_fault(f) : 0;
}

static int sealed_refused(uint64_t count, struct fault *f)
{
	if (count == 0)
		return fault_set(f, FAULT_UNPROVED, "the passphrase is wrong, or the file of "
				 "sealed keys is damaged. Try again, or use another copy");
	return fault_set(f, FAULT_UNPROVED, "the sealed keys are damaged or truncated. Use another "
					    "copy of the file keys.sealed");
}

struct sealed *sealed_open_with_key(FILE *from, const uint8_t key[KEY], struct fault *f)
{
	struct sealed *s = sealed_create(from, f);
	uint8_t start[START];
	if (!s || (fread(start, sizeof start, 1, from) == 1 &&
		   !crypto_secretstream_xchacha20poly1305_init_pull(&s->state, start, key)))
		return s;
	sealed_refused(0, f);
	sealed_free(s);
	return NULL;
}

struct sealed *sealed_open(FILE *from, const char *passphrase, struct fault *f)
{
	uint8_t head[sizeof SEALED_HEAD - 1 + SALT], key[KEY];
	int rc = 0;
	if (fread(head, sizeof head, 1, from) != 1 ||
	    memcmp(head, SEALED_HEAD, sizeof SEALED_HEAD - 1) != 0)
		rc = fault_set(f, FAULT_INPUT, "this is not a file of sealed keys that this "
			       "version can read. Use the file backup.sealed or keys.sealed of a "
			       "backup");
	if (!rc)
		rc = sealed_key(passphrase, head + sizeof SEALED_HEAD - 1, key, f);
	struct sealed *s = rc ? NULL : sealed_open_with_key(from, key, f);
	sodium_memzero(key, sizeof key);
	return s;
}

int sealed_next(struct sealed *s, uint8_t out[SEALED_BYTES_MAX], size_t *size, struct fault *f)
{
	unsigned long long got = 0;
	uint8_t tag = 0;
	size_t there = fread(s->bytes, 4, 1, s->file) == 1 ? get_u32(s->bytes) : 0;
	if (there < MORE || there > SEALED_BYTES_MAX + MORE ||
	    fread(s->bytes + 4, there, 1, s->file) != 1 ||
	    crypto_secretstream_xchacha20poly1305_pull(&s->state, out, &got, &tag, s->bytes + 4,
						       there, NULL, 0))
		return sealed_refused(s->count, f);
	s->count++;
	*size = (size_t)got;
	return tag != LAST;
}

void sealed_free(struct sealed *s)
{
	if (!s)
		return;
	sodium_memzero(s, sizeof *s);
	free(s);
}
