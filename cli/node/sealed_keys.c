/* Writes the keys of a home to a sealed file and reads them back; asks for the passphrase. */
#include "cli/node/sealed_keys.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>
#include <utf8proc.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "store/files/folder.h"
#include "store/files/sealed.h"

/* "private/" and 64 digits */
#define NAME_BYTES_MAX 80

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
#define FORM_SIZE (3 * PASSPHRASE_MAX + 1)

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

static int seal_open(const struct sealing *k, int fd, const char *name)
{
	uint8_t secret[SEALED_BYTES_MAX + 1];
	int head = snprintf((char *)secret, sizeof secret, "%s/%s", k->folder, name) + 1;
	long got = folder_read(fd, secret + head, sizeof secret - (size_t)head, 0);
	int rc = got < 0 ? folder_fault(k->f, name, "cannot be read") :
		 sealed_add(k->to, (struct span){ secret, (size_t)(head + got) }, k->f);
	explicit_bzero(secret, sizeof secret);
	return rc;
}

static int seal_file(void *ctx, const char *name)
{
	struct sealing *k = ctx;
	struct stat st;
	if (!is_name(name))
		return 0;
	int fd = openat(k->fd, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	/* deleted since the folder was listed */
	if (fd < 0 && errno == ENOENT)
		return 0;
	if (fd < 0)
		return folder_fault(k->f, name, "cannot be opened");
	bool is_file = fstat(fd, &st) == 0 && S_ISREG(st.st_mode) &&
		       st.st_size <= SEALED_BYTES_MAX - NAME_BYTES_MAX;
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
		return errno == ENOENT ? 0 : folder_fault(k->f, path, "cannot be opened");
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

static int seal(FILE *file, const char *home, const char *passphrase, struct sealed_count *out,
		struct fault *f)
{
	uint8_t salt[SEALED_SALT_SIZE];
	char composed[FORM_SIZE];
	random_bytes(salt, sizeof salt);
	normalize_passphrase(passphrase, UTF8PROC_COMPOSE, composed);
	struct sealing k = { .to = sealed_begin(file, composed, salt, f), .f = f };
	explicit_bzero(composed, sizeof composed);
	int rc = k.to ? seal_keys(&k, home) : -1;
	out->keys = k.count;
	if (rc == 0)
		rc = seal_home(&k, home);
	if (rc == 0)
		rc = sealed_end(k.to, f);
	sealed_free(k.to);
	return rc;
}

int sealed_keys_make(const char *home, const char *passphrase, struct sealed_keys *out,
		     struct fault *f)
{
	*out = (struct sealed_keys){ 0 };
	FILE *file = open_memstream(&out->bytes, &out->size);
	if (!file)
		return fault_set(f, FAULT_LIMIT, "out of memory while encrypting the keys");
	int rc = seal(file, home, passphrase, &out->count, f);
	if (fclose(file) != 0 && rc == 0)
		rc = fault_set(f, FAULT_LIMIT, "out of memory while encrypting the keys");
	return rc;
}

/* --- unsealing --- */

bool sealed_keys_find(const char *given, char out[PATH_MAX])
{
	char key[PATH_MAX];
	struct stat st;
	if (stat(given, &st) == 0 && S_ISREG(st.st_mode))
		return snprintf(out, PATH_MAX, "%s", given) < PATH_MAX;
	return home_path(given, "sign.key", key) && access(key, F_OK) < 0 &&
	       home_path(given, SEALED_KEYS, out) && access(out, F_OK) == 0;
}

/* Passes one record to each. Returns 0 without a call if the name is not that of a key file. */
static int keys_tell(uint8_t *secret, size_t size, sealed_each *each, void *ctx,
		     struct sealed_count *out, struct fault *f)
{
	const char *name = (const char *)secret;
	const uint8_t *end = memchr(secret, 0, size < NAME_BYTES_MAX ? size : NAME_BYTES_MAX);
	bool is_key = end && !strncmp(name, "keys/", 5) && is_name(name + 5);
	bool is_private = end && !strncmp(name, "private/", 8) && is_name(name + 8);
	bool is_home = false;
	for (unsigned i = 0; end && i < sizeof home_file / sizeof *home_file; i++)
		is_home |= !strncmp(name, "home/", 5) && !strcmp(name + 5, home_file[i]);
	if (!is_key && !is_private && !is_home)
		return 0;
	out->keys += is_key;
	out->beneficiaries += is_private;
	const struct span bytes = { end + 1, size - (size_t)(end + 1 - secret) };
	return !each ? 0 : each(ctx, name, bytes, f);
}

/* Sets *fits once the passphrase has opened a record. */
static int read_with(const char *path, const char *passphrase, bool *fits, sealed_each *each,
		     void *ctx, struct sealed_count *out, struct fault *f)
{
	uint8_t secret[SEALED_BYTES_MAX];
	size_t size;
	int rc = -1, more = 0;
	*out = (struct sealed_count){ 0 };
	FILE *file = fopen(path, "re");
	if (!file)
		return folder_fault(f, path, "cannot be opened");
	struct sealed *from = sealed_open(file, passphrase, f);
	if (from) {
		while ((more = sealed_next(from, secret, &size, f)) > 0) {
			*fits = true;
			if (keys_tell(secret, size, each, ctx, out, f))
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
int sealed_keys_read(const char *path, const char *passphrase, sealed_each *each, void *ctx,
		     struct sealed_count *out, struct fault *f)
{
	char form[3][FORM_SIZE];
	bool fits = false;
	normalize_passphrase(passphrase, UTF8PROC_COMPOSE, form[0]);
	normalize_passphrase(passphrase, UTF8PROC_DECOMPOSE, form[1]);
	snprintf(form[2], FORM_SIZE, "%s", passphrase);
	int rc = read_with(path, form[0], &fits, each, ctx, out, f);
	for (unsigned i = 1; i < 3 && rc < 0 && !fits && f->code == FAULT_UNPROVED; i++) {
		if (strcmp(form[i], form[0]) != 0 && strcmp(form[i], form[i - 1]) != 0)
			rc = read_with(path, form[i], &fits, each, ctx, out, f);
	}
	explicit_bzero(form, sizeof form);
	return rc;
}

/* --- the passphrase --- */

static int from_file(const char *path, char out[PASSPHRASE_MAX + 1], struct fault *f)
{
	struct buffer b;
	buffer_init(&b, PASSPHRASE_MAX + 1);
	int rc = file_read(path, &b, f);
	const uint8_t *end = b.used ? memchr(b.data, '\n', b.used) : NULL;
	size_t size = end ? (size_t)(end - b.data) : b.used;
	/* some editors end lines with CR LF */
	size -= size > 0 && b.data[size - 1] == '\r';
	if (rc == 0 && size > PASSPHRASE_MAX)
		rc = fault_set(f, FAULT_INPUT, "%s: a passphrase has at most %d bytes", path,
			       PASSPHRASE_MAX);
	if (rc == 0)
		snprintf(out, PASSPHRASE_MAX + 1, "%.*s", (int)size, size ? (char *)b.data : "");
	if (b.data)
		explicit_bzero(b.data, b.room);
	buffer_clear(&b);
	return rc;
}

/* Like glibc's getpass(): disables echo, and signals, which would leave the terminal without
 * echo. */
static void passphrase_ask(const char *question, char out[PASSPHRASE_MAX + 1])
{
	struct termios was, silent;
	bool known = tcgetattr(STDIN_FILENO, &was) == 0;
	silent = was;
	silent.c_lflag &= ~(tcflag_t)(ECHO | ISIG);
	if (known)
		tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
	fprintf(stderr, "%s ", question);
	if (!fgets(out, PASSPHRASE_MAX + 1, stdin))
		*out = '\0';
	if (known)
		tcsetattr(STDIN_FILENO, TCSAFLUSH, &was);
	fputc('\n', stderr);
	out[strcspn(out, "\n")] = '\0';
}

static int from_terminal(bool is_new, char out[PASSPHRASE_MAX + 1], struct fault *f)
{
	char again[PASSPHRASE_MAX + 1];
	if (!isatty(STDIN_FILENO))
		return fault_set(f, FAULT_USAGE, "cannot ask for the passphrase of the keys "
						 "without a terminal. Use --passphrase-file FILE");
	passphrase_ask(is_new ? _("new passphrase for the keys:") : _("passphrase of the keys:"), out);
	if (!is_new)
		return 0;
	passphrase_ask(_("repeat the passphrase:"), again);
	bool same = !strcmp(out, again);
	explicit_bzero(again, sizeof again);
	return same ? 0 : fault_set(f, FAULT_INPUT, "the two passphrases differ. Try again");
}

int passphrase_get(const char *file, bool is_new, char out[PASSPHRASE_MAX + 1], struct fault *f)
{
	int rc = file ? from_file(file, out, f) : from_terminal(is_new, out, f);
	if (rc == 0 && is_new && strlen(out) < PASSPHRASE_MIN)
		rc = fault_set(f, FAULT_INPUT, "the passphrase has fewer than %d characters. Use "
					       "several words, write them down, and keep them away "
					       "from the backup", PASSPHRASE_MIN);
	if (rc < 0)
		explicit_bzero(out, PASSPHRASE_MAX + 1);
	return rc;
}
