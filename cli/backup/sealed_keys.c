/* Writes the keys of a home to a sealed stream, and reads them back. */
#include "cli/backup/sealed_keys.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utf8proc.h>

#include "cli/backup/backup_made.h"
#include "cli/backup/secret.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "daemon/common/random.h"
#include "store/files/folder.h"
#include "store/files/owner.h"

/* What says whose keys these are: with it the sealed file alone makes a home. */
static const char *const home_file[] = { "tracd.conf", "authority.vkey" };

struct sealing {
	struct sealed *to;
	const char *folder;
	int fd;                        /* of that folder */
	unsigned count;
	struct fault *f;
};

static bool is_name(const char *name)
{
	return *name && *name != '.' && strlen(name) <= 64 &&
	       strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789.") == strlen(name);
}

/* --- forms of a passphrase --- */

/* Canonical decomposition makes a UTF-8 text at most three times as long. */
#define FORM_SIZE (3 * SECRET_MAX + 1)

/* Writes the passphrase in a Unicode normal form: UTF8PROC_COMPOSE or UTF8PROC_DECOMPOSE. Text that
 * is not UTF-8 is copied unchanged. The caller wipes out. */
static void normalize_passphrase(const char *passphrase, utf8proc_option_t form,
				 char out[FORM_SIZE])
{
	utf8proc_int32_t work[FORM_SIZE];
	const utf8proc_option_t options = UTF8PROC_NULLTERM | UTF8PROC_STABLE | form;
	const utf8proc_ssize_t count = utf8proc_decompose((const uint8_t *)passphrase, 0, work,
							  FORM_SIZE - 1, options);
	const bool is_text = count >= 0 && count < FORM_SIZE &&
			     utf8proc_reencode(work, count, options) >= 0;
	snprintf(out, FORM_SIZE, "%.*s", FORM_SIZE - 1, is_text ? (char *)work : passphrase);
	explicit_bzero(work, sizeof work);
}

/* --- sealing --- */

/* A long file takes several messages. */
static int seal_open(const struct sealing *k, int fd, const char *name)
{
	uint8_t secret[SEALED_BYTES_MAX];
	const size_t head = (size_t)snprintf((char *)secret, sizeof secret, "%s/%s", k->folder,
					     name) + 1;
	const size_t room = sizeof secret - head;
	long got = (long)room;
	int rc = 0;
	for (size_t at = 0; rc == 0 && got == (long)room; at += room) {
		got = folder_read(fd, secret + head, room, at);
		rc = got < 0 ? folder_fault(k->f, name, "cannot be read") :
		     sealed_add(k->to, (struct span){ secret, head + (size_t)got }, k->f);
	}
	explicit_bzero(secret, sizeof secret);
	return rc;
}

static int seal_file(void *ctx, const char *name)
{
	struct sealing *k = ctx;
	struct stat st;
	if (!is_name(name))
		return 0;
	/* The settings may be a link to /etc. */
	int fd = openat(k->fd, name, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	/* deleted since the folder was listed */
	if (fd < 0 && errno == ENOENT)
		return 0;
	if (fd < 0)
		return folder_fault(k->f, name, "cannot be opened");
	bool is_file = fstat(fd, &st) == 0 && S_ISREG(st.st_mode);
	int rc = is_file ? seal_open(k, fd, name) : 0;
	k->count += is_file && rc == 0;
	close(fd);
	return rc;
}

static int seal_keys(struct sealing *k, const char *home)
{
	char path[PATH_MAX];
	if (!home_path(home, "keys", path))
		return fault_set(k->f, FAULT_USAGE, "%.100s...: the path is too long", home);
	k->folder = "keys";
	k->fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
	if (k->fd < 0)
		return folder_fault(k->f, path, "cannot be opened");
	*k->f = (struct fault){ 0 };
	int rc = folder_each(k->fd, seal_file, k);
	if (rc < 0 && k->f->code == FAULT_NONE)
		folder_fault(k->f, path, "cannot be read");
	close(k->fd);
	return rc;
}

static int seal_home(struct sealing *k, const char *home)
{
	int rc = 0;
	k->folder = "home";
	k->fd = open(home, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	for (unsigned i = 0; rc == 0 && k->fd >= 0 && i < sizeof home_file / sizeof *home_file; i++)
		rc = seal_file(k, home_file[i]);
	if (k->fd >= 0)
		close(k->fd);
	return rc;
}

int sealed_keys_pack(struct sealed *to, const char *home, unsigned *count, struct fault *f)
{
	char inside[PATH_MAX];
	struct sealing k = { .to = to, .f = f };
	struct owner was;
	if (made_path(home, "keys", inside, f) < 0)
		return -1;
	owner_enter(&was, inside);
	int rc = seal_keys(&k, home);
	*count = k.count;
	if (rc == 0)
		rc = seal_home(&k, home);
	owner_leave(&was);
	return rc;
}

static int seal(FILE *file, const char *home, const char *passphrase, struct fault *f)
{
	uint8_t salt[SEALED_SALT_SIZE];
	char composed[FORM_SIZE];
	unsigned count;
	random_bytes(salt, sizeof salt);
	normalize_passphrase(passphrase, UTF8PROC_COMPOSE, composed);
	struct sealed *to = sealed_begin(file, composed, salt, f);
	explicit_bzero(composed, sizeof composed);
	const int rc = !to || sealed_keys_pack(to, home, &count, f) < 0 ? -1 : sealed_end(to, f);
	sealed_free(to);
	return rc;
}

int sealed_keys_write(const char *home, const char *passphrase, const char *path, struct fault *f)
{
	char *bytes = NULL;
	size_t size = 0;
	FILE *file = open_memstream(&bytes, &size);
	int rc = seal(file, home, passphrase, f);
	fclose(file);
	if (rc == 0)
		rc = made_replace(path, (struct span){ (uint8_t *)bytes, size }, f);
	free(bytes);
	return rc;
}

/* --- unsealing --- */

/* Returns the folder of a home to which a message belongs, or NULL. */
static const char *find_folder(const char *name)
{
	if (!strncmp(name, "keys/", 5) && is_name(name + 5))
		return "keys";
	if (!strncmp(name, "private/", 8) && is_name(name + 8))
		return "private";
	for (unsigned i = 0; i < sizeof home_file / sizeof *home_file; i++) {
		if (!strncmp(name, "home/", 5) && !strcmp(name + 5, home_file[i]))
			return ".";
	}
	return NULL;
}

int sealed_keys_unpack(struct span message, const char *to, struct fault *f)
{
	const char *name = (const char *)message.data;
	const size_t head = strnlen(name, message.size) + 1;
	const char *kind = head <= message.size ? find_folder(name) : NULL;
	char folder[PATH_MAX], path[PATH_MAX];
	if (!kind)
		return 0;
	if (made_path(to, kind, folder, f) < 0 || made_folder(NULL, folder, f) < 0 ||
	    made_path(folder, strchr(name, '/') + 1, path, f) < 0)
		return -1;
	return made_append(path, (struct span){ message.data + head, message.size - head }, f);
}

static int count_file(void *count, const char *name)
{
	*(unsigned *)count += is_name(name);
	return 0;
}

static unsigned count_files(const char *directory, const char *name)
{
	char path[PATH_MAX];
	unsigned count = 0;
	const int fd = home_path(directory, name, path) ?
		open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
	if (fd >= 0) {
		folder_each(fd, count_file, &count);
		close(fd);
	}
	return count;
}

struct sealed_count sealed_keys_count(const char *directory)
{
	return (struct sealed_count){ count_files(directory, "keys"),
				      count_files(directory, "private") };
}

/* Sets *fits once the passphrase has opened a record. */
static int read_with(const char *path, const char *passphrase, bool *fits, const char *to,
		     struct fault *f)
{
	uint8_t secret[SEALED_BYTES_MAX];
	size_t size;
	int rc = -1, more = 0;
	FILE *file = fopen(path, "re");
	if (!file)
		return folder_fault(f, path, "cannot be opened");
	struct sealed *from = sealed_open(file, passphrase, f);
	if (from) {
		while ((more = sealed_next(from, secret, &size, f)) > 0) {
			*fits = true;
			if (sealed_keys_unpack((struct span){ secret, size }, to, f))
				break;
		}
		rc = more == 0 ? 0 : -1;
	}
	explicit_bzero(secret, sizeof secret);
	sealed_free(from);
	fclose(file);
	return rc < 0 ? fault_prefix(f, "%s", path) : 0;
}

/* Keys are sealed with the composed form. Released versions used the passphrase as it was typed,
 * so the other forms are tried too. */
int sealed_keys_read(const char *path, const char *passphrase, const char *to, struct fault *f)
{
	char form[3][FORM_SIZE];
	bool fits = false;
	normalize_passphrase(passphrase, UTF8PROC_COMPOSE, form[0]);
	normalize_passphrase(passphrase, UTF8PROC_DECOMPOSE, form[1]);
	snprintf(form[2], FORM_SIZE, "%s", passphrase);
	int rc = read_with(path, form[0], &fits, to, f);
	for (unsigned i = 1; i < 3 && rc < 0 && !fits && f->code == FAULT_UNPROVED; i++) {
		if (strcmp(form[i], form[0]) != 0 && strcmp(form[i], form[i - 1]) != 0)
			rc = read_with(path, form[i], &fits, to, f);
	}
	explicit_bzero(form, sizeof form);
	return rc;
}
