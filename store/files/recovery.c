/* Formats, parses and stores the recovery code. */
#include "store/files/recovery.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "store/files/folder.h"
#include "store/files/hash_key.h"
#include "store/files/keyfile.h"
#include "store/files/owner.h"

/* The text is in Crockford's base 32: 24 characters of secret, and 4 that detect typing errors. */
static const char alphabet[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
#define CHARACTER_BITS 5
#define CHARACTERS 28
#define GROUP 4
#define PATH_SIZE (PATH_MAX + 32)

void recovery_derive(const struct recovery_code *code, struct span context, uint8_t out[HMAC_SIZE])
{
	secret_hmac(code->key, context.data, context.size, out);
}

static void hash_for(const struct recovery_code *code, const char *use, uint8_t out[HMAC_SIZE])
{
	recovery_derive(code, (struct span){ (const uint8_t *)use, strlen(use) }, out);
}

void recovery_id(const struct recovery_code *code, char out[RECOVERY_ID_SIZE])
{
	uint8_t hash[HMAC_SIZE];
	hash_for(code, "id", hash);
	hex_write(out, hash, RECOVERY_ID_SIZE / 2);
}

/* --- text --- */

static void encode(const struct recovery_code *code, char out[CHARACTERS])
{
	uint8_t bytes[RECOVERY_BYTES + HMAC_SIZE];
	memcpy(bytes, code->key, RECOVERY_BYTES);
	hash_for(code, "check", bytes + RECOVERY_BYTES);
	for (unsigned i = 0; i < CHARACTERS; i++) {
		const unsigned bit = i * CHARACTER_BITS;
		const unsigned pair = (unsigned)bytes[bit / 8] << 8 | bytes[bit / 8 + 1];
		out[i] = alphabet[pair >> (16 - CHARACTER_BITS - bit % 8) & 31];
	}
	secret_wipe(bytes, sizeof bytes);
}

static void decode(const char text[CHARACTERS], struct recovery_code *out)
{
	*out = (struct recovery_code){ 0 };
	for (unsigned bit = 0; bit < RECOVERY_BYTES * 8; bit++) {
		const char *digit = strchr(alphabet, text[bit / CHARACTER_BITS]);
		const unsigned value = digit ? (unsigned)(digit - alphabet) : 0;
		if (value >> (CHARACTER_BITS - 1 - bit % CHARACTER_BITS) & 1)
			out->key[bit / 8] |= (uint8_t)(0x80 >> bit % 8);
	}
}

void recovery_format(const struct recovery_code *code, char out[RECOVERY_TEXT_SIZE])
{
	char text[CHARACTERS];
	encode(code, text);
	memset(out, '-', RECOVERY_TEXT_SIZE);
	for (unsigned i = 0; i < CHARACTERS; i++)
		out[i + i / GROUP] = text[i];
	out[RECOVERY_TEXT_SIZE - 1] = '\0';
	secret_wipe(text, sizeof text);
}

static char normalize(char c)
{
	const char upper = (char)toupper(c);
	if (upper == 'O')
		return '0';
	return upper == 'I' || upper == 'L' ? '1' : upper;
}

int recovery_parse(const char *text, struct recovery_code *out, struct fault *f)
{
	char typed[CHARACTERS], expected[CHARACTERS];
	unsigned count = 0;
	for (; *text; text++) {
		if (isascii(*text) && isalnum(*text) && count++ < CHARACTERS)
			typed[count - 1] = normalize(*text);
	}
	if (count != CHARACTERS)
		return fault_set(f, FAULT_INPUT,
				 "a recovery code has %d letters and digits, and this text has %u. "
				 "Compare it with the sheet",
				 CHARACTERS, count);
	decode(typed, out);
	encode(out, expected);
	const bool is_same = memcmp(typed, expected, CHARACTERS) == 0;
	secret_wipe(typed, sizeof typed);
	secret_wipe(expected, sizeof expected);
	return is_same ? 0
		       : fault_set(f, FAULT_INPUT,
				   "this recovery code has a typing error. Compare it with the "
				   "sheet");
}

bool recovery_resembles(const char *text)
{
	unsigned groups = 0;
	for (size_t size; *text; text += size + (text[size] != '\0')) {
		size = strcspn(text, "- ");
		groups += size == GROUP;
	}
	return groups >= CHARACTERS / GROUP - 2;
}

/* --- files --- */

static const char *path_of(const char *home, const char *name, char out[PATH_SIZE])
{
	snprintf(out, PATH_SIZE, "%s/%s", home, name);
	return out;
}

static int derive_first(const char *home, struct recovery_code *out, struct fault *f)
{
	struct hmac_key *key = hash_key_open(home, false, f);
	if (!key)
		return -1;
	hash_key_compute(key, 'R', (const uint8_t[HASH_KEY_INPUT_SIZE]){ 0 }, out->key);
	memset(out->key + RECOVERY_BYTES, 0, sizeof out->key - RECOVERY_BYTES);
	hmac_key_free(key);
	return 0;
}

int recovery_read(const char *home, struct recovery_code *out, struct fault *f)
{
	char path[PATH_SIZE];
	if (access(path_of(home, RECOVERY_KEY_PATH, path), F_OK) < 0 && errno == ENOENT)
		return derive_first(home, out, f);
	return keyfile_read_copy(path, out->key, f);
}

/* The confirmation is removed first, so that it never applies to another code. */
static int store_code(const char *home, const struct recovery_code *code, struct fault *f)
{
	char path[PATH_SIZE], temporary[PATH_SIZE], keys[PATH_SIZE];
	struct owner was;
	if (unlink(path_of(home, RECOVERY_CONFIRMED, path)) < 0 && errno != ENOENT)
		return folder_fault(f, path, "cannot be removed");
	owner_enter(&was, path_of(home, RECOVERY_KEY_PATH, path));
	unlink(path_of(home, RECOVERY_KEY_PATH ".new", temporary));
	int rc = folder_sync_path(home, f) < 0 ? -1 : keyfile_create(temporary, code->key, f);
	if (rc == 0 && rename(temporary, path) < 0)
		rc = folder_fault(f, path, "cannot be written");
	owner_leave(&was);
	return rc < 0 ? -1 : folder_sync_path(path_of(home, "keys", keys), f);
}

int recovery_create(const char *home, struct fault *f)
{
	char path[PATH_SIZE];
	struct recovery_code code;
	if (access(path_of(home, RECOVERY_KEY_PATH, path), F_OK) == 0)
		return 0;
	const int rc = derive_first(home, &code, f) < 0 ? -1 : store_code(home, &code, f);
	secret_wipe(&code, sizeof code);
	return rc;
}

int recovery_replace(const char *home, const uint8_t random[RECOVERY_BYTES], struct fault *f)
{
	struct recovery_code code = { 0 };
	memcpy(code.key, random, RECOVERY_BYTES);
	const int rc = store_code(home, &code, f);
	secret_wipe(&code, sizeof code);
	return rc;
}

static int write_confirmation(const char *home, struct fault *f)
{
	char path[PATH_SIZE];
	struct owner was;
	owner_enter(&was, path_of(home, RECOVERY_CONFIRMED, path));
	const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	const int rc = fd < 0 ? folder_fault(f, path, "cannot be created") : close(fd);
	owner_leave(&was);
	return rc;
}

int recovery_confirm(const char *home, const struct recovery_code *typed, struct fault *f)
{
	struct recovery_code code;
	if (recovery_create(home, f) < 0 || recovery_read(home, &code, f) < 0)
		return -1;
	const bool is_same = memcmp(&code, typed, sizeof code) == 0;
	secret_wipe(&code, sizeof code);
	if (is_same)
		return write_confirmation(home, f);
	return fault_set(f, FAULT_INPUT,
			 "this is the recovery code of another node, or one that has been "
			 "replaced. Print the current sheet again");
}

bool recovery_is_confirmed(const char *home)
{
	char path[PATH_SIZE];
	return access(path_of(home, RECOVERY_CONFIRMED, path), F_OK) == 0;
}
