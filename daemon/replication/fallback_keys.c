/*
 * The fallback link keys of this node: the next one, and the last two that were replaced. Nodes
 * learn of a replacement at different times, and stored reports remain encrypted for the key of
 * their time. The node therefore decrypts with all these keys, and tracd-net answers to them.
 */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/note/secret.h"
#include "store/files/keyfile.h"

#define PREVIOUS_FILE "link.1.key"
#define OLDEST_FILE "link.2.key"

static const char *const files[FALLBACK_KEY_FILES] = { "link.key.next", PREVIOUS_FILE,
						       OLDEST_FILE };

static void make_path(const struct replication *self, const char *file, char path[PATH_MAX])
{
	snprintf(path, PATH_MAX, "%s/keys/%s", self->settings->home, file);
}

static bool has_file(const struct replication *self, const char *file)
{
	char path[PATH_MAX];
	make_path(self, file, path);
	return access(path, F_OK) == 0;
}

static void read_key(struct replication *self, const char *file, struct fallback_key *out)
{
	uint8_t secret[LINK_KEY_SIZE];
	struct fault f;
	if (!has_file(self, file))
		return;
	if (keys_read(self->keys, file, secret, &f) < 0)
		log_line(LOG_ALERT, "%s", f.text);
	else if (secret_link_public(secret, out->public) == 0)
		out->secret = secret_copy(secret, sizeof secret);
	secret_wipe(secret, sizeof secret);
}

void fallback_keys_clear(struct replication *self)
{
	/* The counting thread decrypts reports. */
	ledger_pause(self->ledger);
	for (unsigned i = 0; i < FALLBACK_KEY_FILES; i++) {
		secret_free(self->fallback_key[i].secret);
		self->fallback_key[i].secret = NULL;
	}
}

void fallback_keys_read(struct replication *self)
{
	fallback_keys_clear(self);
	for (unsigned i = 0; i < FALLBACK_KEY_FILES; i++)
		read_key(self, files[i], &self->fallback_key[i]);
	transport_send_fallback_keys(self);
}

int fallback_keys_decrypt(const struct replication *self, struct span sealed, uint8_t *out)
{
	for (unsigned i = 0; i < FALLBACK_KEY_FILES; i++) {
		const struct fallback_key *k = &self->fallback_key[i];
		if (k->secret && seal_open(k->public, k->secret, sealed, out) == 0)
			return 0;
	}
	return -1;
}

/* After a crash, the first step or both may be done already. */
static int retain(const struct replication *self, const uint8_t secret[LINK_KEY_SIZE],
		  struct fault *f)
{
	char previous[PATH_MAX], oldest[PATH_MAX];
	uint8_t stored[LINK_KEY_SIZE];
	struct fault unread;
	make_path(self, PREVIOUS_FILE, previous);
	make_path(self, OLDEST_FILE, oldest);
	const bool is_valid = keyfile_read(previous, stored, &unread) == 0;
	const bool is_done = is_valid && memcmp(stored, secret, sizeof stored) == 0;
	secret_wipe(stored, sizeof stored);
	if (is_done)
		return 0;
	if (rename(previous, oldest) < 0 && errno != ENOENT)
		return fault_set(f, FAULT_IO, "cannot rename %s to %s", previous, oldest);
	return keyfile_create(previous, secret, f);
}

int fallback_keys_retain_current(const struct replication *self, struct fault *f)
{
	uint8_t secret[LINK_KEY_SIZE];
	if (self->settings->role == TRAC__ROLE__WORKSHOP && !*self->settings->listen)
		return 0;
	const int rc = keys_read(self->keys, "link.key", secret, f) < 0 ? -1
									: retain(self, secret, f);
	secret_wipe(secret, sizeof secret);
	return rc;
}
