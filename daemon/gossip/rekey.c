/*
 * Replaces the keys of this node. The link key is replaced and synced first. After a crash between
 * the two steps the next signing key still exists, and the next start completes the change.
 */
#include "daemon/gossip/rekey.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/gossip/engine.h"
#include "daemon/host/log.h"
#include "daemon/process/transport.h"
#include "daemon/record/derive.h"
#include "daemon/record/writer.h"
#include "proto/note/secret.h"
#include "store/files/folder.h"
#include "store/files/keyfile.h"

static void key_path(const struct node *n, const char *name, char *out, size_t room)
{
	snprintf(out, room, "%s/keys/%s", n->settings.home, name);
}

static bool is_there(const struct node *n, const char *name)
{
	char path[sizeof n->settings.home + 32];
	key_path(n, name, path, sizeof path);
	return access(path, F_OK) == 0;
}

static struct signer *read_signer(const struct node *n, const char *file, const char *name,
				  struct fault *f)
{
	char path[sizeof n->settings.home + 32];
	struct signer *s;
	uint8_t seed[32];
	key_path(n, file, path, sizeof path);
	if (keyfile_read(path, seed, f) < 0)
		return NULL;
	s = signer_create(name, KEY_ED25519, seed, f);
	secret_wipe(seed, sizeof seed);
	return s;
}

struct signer *rekey_next(const struct node *n, const char *name, struct fault *f)
{
	return read_signer(n, "sign.key.next", name, f);
}

/* True if the member log has another signing key for this name. Either keys/ is an old copy, or the
 * name belongs to another member. Others would refuse what this node signs. */
static bool is_other_key(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	return m && memcmp(m->key.key, signer_verifier(n->signer)->key, KEY_SIZE);
}

static bool was_replaced(const struct node *n)
{
	const struct verifier *v;
	for (unsigned i = 0; (v = registry_past_key(n->registry, &n->log, i)) != NULL; i++) {
		if (!memcmp(v->key, signer_verifier(n->signer)->key, KEY_SIZE))
			return true;
	}
	return false;
}

static bool is_other_link_key(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	uint8_t key[LINK_KEY_SIZE];
	struct fault f;
	return m && transport_public_key(n, key, &f) == 0 &&
	       memcmp(m->link_key, key, sizeof key) && memcmp(m->last_link_key, key, sizeof key);
}

/* Returns the member with the link key of this node and another name. NULL: none. */
static const struct member *admitted_as(const struct node *n)
{
	uint8_t key[LINK_KEY_SIZE];
	const struct member *m;
	struct fault f;
	if (transport_public_key(n, key, &f) < 0)
		return NULL;
	m = registry_by_link_key(n->registry, key);
	return m && strcmp(m->name, n->settings.member) ? m : NULL;
}

bool rekey_is_misnamed(const struct node *n)
{
	if (admitted_as(n))
		return true;
	return !n->restored && is_other_key(n) && is_other_link_key(n) && !was_replaced(n) &&
	       !rekey_is_named(n);
}

/* Only the operator knows which name is right. */
static void tell_misnamed(struct node *n)
{
	const struct member *m = admitted_as(n);
	struct fault f;
	if (m)
		fault_set(&f, FAULT_CONFIG, "tracd.conf names this node \"%s\", but it was "
			  "admitted as \"%s\". Events are recorded but not published. Write member "
			  "= \"%s\" in tracd.conf and restart tracd",
			  n->settings.member, m->name, m->name);
	else
		fault_set(&f, FAULT_CONFIG, "the name in tracd.conf, \"%s\", belongs to another "
			  "member. Events are recorded but not published. Choose another name "
			  "(member in tracd.conf). If you are reinstalling that member, restore "
			  "its keys with trac restore", n->settings.member);
	node_alert(n, TOPIC_NAME, &f);
}

bool rekey_may_sign(const struct node *n)
{
	return !n->rotating && !is_other_key(n);
}

/* words: NULL when that key is right. */
static void tell_key(struct node *n, enum topic key, const char *words)
{
	struct fault f;
	if (words)
		fault_words(&f, FAULT_REFUSED, words);
	node_tried(n, key, words ? &f : NULL);
}

/* Updates the alerts about wrong keys. Recording and lookups continue, since only the operator can
 * provide the right keys. */
static void weigh_keys(struct node *n)
{
	if (rekey_is_misnamed(n)) {
		tell_misnamed(n);
		return;
	}
	node_alert_clear(n, TOPIC_NAME);
	tell_key(n, TOPIC_SIGN_KEY, !is_other_key(n) ? NULL : was_replaced(n) ?
		 FAULT_WORDS("keys/sign.key is an old key of this node. Events are recorded but "
			     "not published. Replace the directory keys/ with its most recent "
			     "backup, then restart tracd") :
		 FAULT_WORDS("keys/sign.key is not the key that the member log lists for this "
			     "node. Events are recorded but not published. If you just changed the "
			     "keys, wait for the member log to update. If not, restore the correct "
			     "keys/ and restart tracd"));
	tell_key(n, TOPIC_LINK_KEY, !is_other_link_key(n) ? NULL :
		 FAULT_WORDS("keys/link.key does not match this node's key in the member log, so "
			     "other nodes refuse its connections. Restore the newest copy of keys/ "
			     "and restart tracd"));
}

static int sync_keys(const struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 32];
	key_path(n, "", path, sizeof path);
	return folder_sync_path(path, f);
}

static int take_file(const struct node *n, const char *from, const char *to, struct fault *f)
{
	char old[sizeof n->settings.home + 32], path[sizeof n->settings.home + 32];
	key_path(n, from, old, sizeof old);
	key_path(n, to, path, sizeof path);
	if (!is_there(n, from))
		return 0;
	if (rename(old, path) < 0)
		return fault_set(f, FAULT_IO, "cannot rename %s to %s", old, path);
	return sync_keys(n, f);
}

static int take_signers(struct node *n, struct fault *f)
{
	struct signer *own = read_signer(n, "sign.key", n->origin, f);
	struct signer *members = NULL;
	if (own && n->member_signer)
		members = read_signer(n, "sign.key", registry_verifier(n->registry)->name, f);
	if (!own || (n->member_signer && !members)) {
		signer_destroy(own);
		return -1;
	}
	signer_destroy(n->signer);
	n->signer = own;
	if (members) {
		signer_destroy(n->member_signer);
		n->member_signer = members;
	}
	return 0;
}

static int rekey_take(struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 32];
	uint8_t secret[32];
	int rc;
	if (take_file(n, "link.key.next", "link.key", f) < 0 ||
	    take_file(n, "sign.key.next", "sign.key", f) < 0 || take_signers(n, f) < 0)
		return -1;
	key_path(n, "link.key", path, sizeof path);
	rc = keyfile_read(path, secret, f);
	derive_pause(n);
	if (rc == 0)
		rc = transport_rekey(n, secret, f);
	secret_wipe(secret, sizeof secret);
	if (rc < 0)
		return -1;
	n->rotating = false;
	node_alert_clear(n, TOPIC_NEXT_KEYS);
	log_line(LOG_NOTE, "the member log now lists this node's new keys, which are used from now "
		 "on");
	return 0;
}

bool rekey_is_named(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	struct fault f;
	struct signer *next = m && is_there(n, "sign.key.next") ?
		rekey_next(n, n->origin, &f) : NULL;
	bool is = next && !memcmp(signer_verifier(next)->key, m->key.key, KEY_SIZE);
	signer_destroy(next);
	return is;
}

void rekey_look(struct node *n)
{
	if (n->writer)
		writer_settle(n);
	n->rotating = is_there(n, "sign.key.next");
	if (!n->rotating)
		node_alert_clear(n, TOPIC_NEXT_KEYS);
	else
		node_alert_text(n, TOPIC_NEXT_KEYS, "the new keys in keys/ await the authority's "
						    "approval (trac member rotate writes the "
						    "request). Until the keys are approved, events "
						    "are recorded but not published");
	weigh_keys(n);
}

int rekey_open(struct node *n, struct fault *f)
{
	if (rekey_is_named(n) && rekey_take(n, f) < 0)
		return -1;
	rekey_look(n);
	return 0;
}

static void on_rest(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	struct fault f = { 0 };
	(void)fd;
	(void)what;
	if (n->stopping)
		return;
	node_set_dials(n);
	transport_update(n);
	if (n->rotating && rekey_is_named(n) && rekey_take(n, &f) < 0) {
		node_die(n, &f);
		return;
	}
	weigh_keys(n);
	core_hold(n->core, !rekey_may_sign(n));
	engine_log_changed(n, &n->log);
}

void rekey_follow(struct node *n)
{
	static const struct timeval now = { 0, 0 };

	/* not directly, because this may be called from a step of the core, and it closes links
	 * before their last messages are sent */
	event_base_once(n->base, -1, EV_TIMEOUT, on_rest, n, &now);
}
