/* Creates the next keys of a node, and removes them again if no request is written. */
#include "cli/node/next_keys.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/node/await.h"
#include "daemon/common/random.h"
#include "proto/wire/unpack.h"
#include "store/files/keyfile.h"
#include "store/files/owner.h"

#define SIGN_KEY_FILE "keys/sign.key.next"
#define LINK_KEY_FILE "keys/link.key.next"

static int ask_signed_size(const char *home, uint64_t *size, struct fault *f)
{
	Trac__RecoverRequest q = TRAC__RECOVER_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_RECOVER;
	request.recover = &q;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_RECOVER, f);
	if (!r)
		return -1;
	const bool is_known = !r->recover->quarantine || r->recover->log_complete;
	*size = r->recover->signed_size;
	unpack_free(r);
	if (is_known)
		return 0;
	return fault_set(f, FAULT_REFUSED,
			 "cannot replace the keys yet: this node is in quarantine, and other nodes "
			 "have not confirmed that its log is complete. Run trac recover to see "
			 "what it is waiting for, then repeat this command");
}

/* The node may be fetching entries that a stolen copy has just published. */
static int read_signed_size(const char *home, uint64_t *size, struct fault *f)
{
	struct await wait = { 0 };
	int rc;
	do
		rc = ask_signed_size(home, size, f);
	while (rc < 0 && f->code == FAULT_REFUSED && await_other_nodes(&wait, home));
	return rc;
}

/* Without the lock, one command could delete the keys of another command's request. */
static int lock_keys(struct next_keys *k, struct fault *f)
{
	char path[PATH_MAX];
	if (!home_path(k->home, "keys", path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", k->home);
	k->lock = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (k->lock < 0 || flock(k->lock, LOCK_EX) < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be read: %s", path, strerror(errno));
	return 0;
}

/* A new file belongs to the user of tracd, even if root creates it. */
static int read_or_create(const char *home, const char *name, uint8_t key[KEY_SIZE], bool *is_new,
			  struct fault *f)
{
	char path[PATH_MAX];
	struct owner was;
	if (!home_path(home, name, path))
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", home);
	if (access(path, F_OK) == 0)
		return home_key(home, name, key, f);
	random_bytes(key, KEY_SIZE);
	owner_enter(&was, path);
	*is_new = keyfile_create(path, key, f) == 0;
	owner_leave(&was);
	return *is_new ? 0 : -1;
}

/* A new link key would not help a hub after a theft: it must be revoked, because its cosigning key
 * cannot be replaced. */
static bool keeps_link_key(const struct home *h)
{
	return h->self.role == TRAC__ROLE__HUB && h->self.address_count > 0;
}

static int load_keys(struct next_keys *k, const struct home *h, struct fault *f)
{
	uint8_t link[KEY_SIZE], seed[KEY_SIZE];
	int rc = keeps_link_key(h)
			 ? home_key(k->home, "keys/link.key", link, f)
			 : read_or_create(k->home, LINK_KEY_FILE, link, &k->is_link_key_new, f);
	if (rc == 0)
		rc = read_or_create(k->home, SIGN_KEY_FILE, seed, &k->is_sign_key_new, f);
	if (rc == 0) {
		link_key_public(link, k->link_key);
		k->signer = signer_create(h->self.origin, KEY_ED25519, seed, f);
	}
	explicit_bzero(link, sizeof link);
	explicit_bzero(seed, sizeof seed);
	return k->signer ? 0 : -1;
}

int next_keys_open(struct next_keys *k, const char *home, const struct home *h, struct fault *f)
{
	*k = (struct next_keys){ .home = home, .lock = -1 };
	/* The size is read twice, because tracd may sign until the reload shows it the keys. */
	if (read_signed_size(home, &k->signed_size, f) == 0 && lock_keys(k, f) == 0
	    && load_keys(k, h, f) == 0 && client_reload(home, f) == 0
	    && read_signed_size(home, &k->signed_size, f) == 0)
		return 0;
	next_keys_close(k);
	return -1;
}

static void delete_new_keys(const struct next_keys *k)
{
	char path[PATH_MAX];
	struct fault ignored; /* A stopped tracd looks for the keys when it starts. */
	if (k->is_sign_key_new && home_path(k->home, SIGN_KEY_FILE, path))
		unlink(path);
	if (k->is_link_key_new && home_path(k->home, LINK_KEY_FILE, path))
		unlink(path);
	if (k->is_sign_key_new || k->is_link_key_new)
		client_reload(k->home, &ignored);
}

void next_keys_close(struct next_keys *k)
{
	if (!k->is_requested)
		delete_new_keys(k);
	signer_destroy(k->signer);
	if (k->lock >= 0)
		close(k->lock);
}
